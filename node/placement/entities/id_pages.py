"""A member's side of `ids()`.

A member that hosts the type replies from its journal. Any other forwards the request to the
coordinator, which hosts the type too.
"""

from __future__ import annotations

import functools
from typing import TYPE_CHECKING, cast

from node.actors.calls.ask import Asker
from node.actors.declaring.spawning import is_persistent
from node.actors.mailbox import Delivery
from node.control.core import NodeCore
from node.journal.errors import JournalUnavailableError
from node.placement.entities.listing import IdPage, ListIds
from node.placement.entities.region import HOPS_MAX, Region
from sharding.settings import COORDINATOR_PREFIX

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.journal.store import Head, Journal
    from node.persistence.service import Persistence

PAGE_STREAMS = 1000
VALUES_TOGETHER = 50  # each may have 1 MiB
FEED_KEYS = b"F", b"G"  # the range of the values of `node.services.feeds.host.stored`
PAGE_BYTES = 32 << 10  # fits the smallest frame


def list_ids(runtime: Runtime, core: NodeCore, region: Region, delivery: Delivery) -> None:
    """Reply to a `ListIds`, or forward it."""
    asker, kind, name = delivery.asker, region.lifecycle.kind, region.type_name
    if asker is None:
        return
    if kind is not None and not is_persistent(kind.actor):
        why = f"{kind.actor.__qualname__} stores nothing; derive it from DurableActor"
        asker.answer(IdPage(problem=why, is_final=True))
        return
    if kind is not None and region.settings.hosts:
        persistence = cast("Persistence", runtime.persistence())
        if persistence.is_hosting(COORDINATOR_PREFIX + name):
            after = cast(ListIds, delivery.message).after
            persistence.client.start(functools.partial(_reply, persistence, name, after, asker))
            return
    host = core.regions[name].coordinator if name in core.regions else None
    if host is None or host == runtime.here or delivery.hops >= HOPS_MAX:
        asker.answer(IdPage(problem=runtime.journal_problem() or "no member hosts the type"))
    else:
        runtime.forward(delivery, host)


async def _reply(persistence: Persistence, type_name: str, after: bytes, asker: Asker) -> None:
    from node.journal.store import Name

    cluster = persistence.cluster
    journal = persistence.client.journal
    try:
        heads = await journal.streams(
            cluster, type_name, after=Name(cluster, type_name, after), limit=PAGE_STREAMS
        )
        with_feeds = await _with_feeds(journal, heads)
    except Exception as error:  # noqa: BLE001 - a custom journal may raise anything
        is_final = not isinstance(error, JournalUnavailableError)
        asker.answer(IdPage(problem=str(error) or repr(error), is_final=is_final))
        return
    ids, size, is_last = [], 0, len(heads) < PAGE_STREAMS
    for head in heads:
        if size >= PAGE_BYTES:
            is_last = False
            break
        after = head.name.entity_id
        if (
            head.seq > head.erased or head.id in with_feeds
        ):  # a claim creates a stream, and so does a read
            ids.append(after.decode(errors="replace"))
            size += len(after)
    asker.answer(IdPage(tuple(ids), None if is_last else after))


async def _with_feeds(journal: Journal, heads: list[Head]) -> set[int]:
    """Return the ids of the streams that have no events, but items or names of a feed."""
    from node.journal.store import Range

    heads = [head for head in heads if head.version and head.seq == head.erased]
    if not heads:
        return set()
    found: set[int] = set()
    for start in range(0, len(heads), VALUES_TOGETHER):
        part = heads[start : start + VALUES_TOGETHER]
        rows = await journal.values([Range(head, *FEED_KEYS, limit=1) for head in part])
        found.update(head.id for head, first in zip(part, rows, strict=True) if first)  # or damaged
    return found
