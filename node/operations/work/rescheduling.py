"""`tenure reschedule`: start a page of a type's entities, so that they get its declared schedules.

Each entity is called like any other, so the call reaches its host also through a move or a crash.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from typing import TYPE_CHECKING, Any, NotRequired, TypedDict

from node.actors.calls.pending_call import ask_with_retries
from node.actors.supervision import describe
from node.errors import TenureError
from node.journal.store import Name
from node.operations.inspection.stored import is_stored
from node.operations.inspection.topics import Topic
from node.operations.reports.target import parse_target
from node.storage.work.declared import Reschedule

if TYPE_CHECKING:
    from node.persistence.service import Persistence

PAGE_STREAMS = 100


class RescheduleRequest(TypedDict):
    """Without a `timeout_s` for each entity, it only asks whether the member hosts the type."""

    type_name: str
    after: str
    timeout_s: float
    is_private: bool


class Rescheduled(TypedDict):
    """What a page of entities has replied."""

    started: int
    # The number of entities that have each schedule, by its command's wire name.
    schedules: dict[str, int]
    # Why an entity has not confirmed its schedules, by its id.
    failed: dict[str, str]
    next: str | None


class RescheduleReply(TypedDict):
    """A member that `is_host` of the type adds the `page` that it was asked for."""

    is_host: bool
    page: NotRequired[Rescheduled]


RESCHEDULE = Topic[RescheduleRequest, RescheduleReply]("reschedule")


async def reschedule_page(
    persistence: Persistence, type_name: str, after: str, timeout_s: float
) -> Rescheduled:
    """Call the stored entities whose ids follow `after`."""
    await persistence.journal_choice.check_shared()
    runtime = persistence.client.runtime
    start = Name(persistence.cluster, type_name, after.encode())
    journal = persistence.client.journal
    heads = await journal.streams(start.cluster, type_name, after=start, limit=PAGE_STREAMS)
    ids = [head.name.entity_id.decode() for head in heads if is_stored(head)]
    schedules = Counter[str]()
    failed: dict[str, str] = {}

    async def call(entity_id: str) -> None:
        ref: Any = runtime.ref_at(None, parse_target(f"{type_name}/{entity_id}").path)
        try:
            schedules.update(await ask_with_retries(runtime, ref, Reschedule(), timeout_s))
        except TenureError as error:
            failed[entity_id] = f"{describe(error):.500}"

    await asyncio.gather(*map(call, ids))
    return {
        "started": len(ids) - len(failed),
        "schedules": dict(schedules),
        "failed": failed,
        "next": heads[-1].name.entity_id.decode() if len(heads) == PAGE_STREAMS else None,
    }
