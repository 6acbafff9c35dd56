"""Describe the feeds of a singleton or entity without starting it.

Each row has `name`, `durable`, `first` and `last`. `names` lists subscribers, which is the
application's data.
"""

from collections.abc import Iterable
from typing import Any

from node.actors.runtime import Runtime
from node.journal.store import Head, Journal
from node.services.feeds.host.service import host_of
from node.services.feeds.host.stored import StoredFeed, feed_names
from node.services.feeds.protocol import Position

Row = dict[str, Any]


def served_feeds(runtime: Runtime, path: str) -> list[Row]:
    """Return the feeds that this member serves for an actor, which may be passivated.

    `processes` is the number of subscribing processes. A durable feed without any is left out.
    """
    host = host_of(runtime, path)
    return [
        _row(each.name, each.position, each.presence.names(), is_durable=each.stored is not None)
        | {"processes": len(each.subscriptions)}
        for each in sorted(host.feeds_at(path) if host else (), key=lambda each: each.name)
    ]


async def stored_feeds(journal: Journal, head: Head, limit: int = 100) -> list[Row]:
    """Return the durable feeds in a stream, without claiming it. Raises `JournalError`."""
    rows = []
    for name in await feed_names(journal.values, head, limit):
        found = await StoredFeed(name).load(journal.values, head)
        rows.append(_row(name, found.position, found.roster, is_durable=True))
    return rows


def _row(name: str, position: Position, names: Iterable[str], *, is_durable: bool) -> Row:
    first, last, _ = position
    return {
        "name": name,
        "durable": is_durable,
        "first": first,
        "last": last,
        "names": sorted(names),
    }
