"""Describe an actor's feeds: their declarations, their subscribers and their stored items."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from node.errors import MessageError
from node.operations.inspection.actor_inquiries import FeedRow
from node.operations.inspection.preview import preview
from node.operations.inspection.stored import DECODED_BYTES_MAX, MESSAGE_BYTES
from node.services.feeds import inspection
from node.services.feeds.feed import Feed
from node.services.feeds.host.stored import stored_feed
from node.services.feeds.items import STAMPS

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.journal.store import Head, Journal

FEEDS_MAX = 20


def _declared(actor: type | None) -> dict[str, Feed[Any]]:
    classes = reversed(actor.__mro__ if actor else ())
    values = {name: value for cls in classes for name, value in vars(cls).items()}
    return {name: value for name, value in values.items() if isinstance(value, Feed)}


def served_feeds(
    runtime: Runtime, actor: type | None, path: str, *, is_private: bool
) -> dict[str, FeedRow]:
    """Return what this member knows of each feed, by name. Subscribers outlast a passivation."""
    found: dict[str, FeedRow] = {
        name: {"durable": feed.durable} for name, feed in _declared(actor).items()
    }
    for row in inspection.served_feeds(runtime, path):
        feed = _offsets(row)
        feed["processes"] = row["processes"]
        if is_private:
            feed["names"] = preview(row["names"], MESSAGE_BYTES)
        found[row["name"]] = feed
    return found


async def stored_feeds(
    journal: Journal, head: Head, actor: type | None, *, is_private: bool
) -> dict[str, FeedRow]:
    """Return the offsets and the last item of each durable feed, by name."""
    found = {}
    declared = _declared(actor)
    for stored in await inspection.stored_feeds(journal, head, FEEDS_MAX):
        row = _offsets(stored)  # The stored subscribers may have left since.
        found[row["name"]] = row
        feed = declared.get(row["name"])
        last = row["last"]
        if is_private and feed is not None and row["first"] <= last:
            page = await stored_feed(feed.name).read(
                journal.values, head, last - 1, last, DECODED_BYTES_MAX
            )
            for record in page.records:
                row["data"] = preview(_item(feed, record[STAMPS.size :]), MESSAGE_BYTES)
    return found


def _offsets(row: inspection.Row) -> FeedRow:
    return {
        "name": row["name"],
        "durable": row["durable"],
        "first": row["first"],
        "last": row["last"],
    }


def _item(feed: Feed[Any], body: bytes) -> object:
    try:
        return feed.decode(body) if len(body) <= DECODED_BYTES_MAX else f"<{len(body)} bytes>"
    except MessageError as error:
        return f"<unreadable: {error}>"
