"""Rebuild a stopped entity's state in a copy of its actor that can send nothing and has no task.

This runs the application's constructor and `apply`, so it is done only on an explicit request.
"""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, NoReturn

from node.errors import TenureError
from node.journal.store import Head, Journal, Loaded, Span
from node.operations.reports.target import Target
from node.storage.formats import records
from node.storage.state import retention
from node.storage.state.ownership import own_state
from node.storage.state.recovery import reader_for
from node.storage.state.snapshots import snapshots_of

if TYPE_CHECKING:
    from node.actors.runtime import Runtime

# At most this many events are applied between two awaits.
PAGE_EVENTS = 100
LIMIT_S = 20.0


class _Detached:
    """The copy's context, cell, executor and output gate. It knows only the actor's identity."""

    def __init__(self, target: Target) -> None:
        self.path = target.path
        self.entity_id = target.entity_id
        self.sequence_number = 0

    @property
    def _cell(self) -> _Detached:
        return self

    executor = _cell

    def __getattr__(self, name: str) -> NoReturn:
        what = "send a message" if name in ("hold", "before_await") else f"use context.{name}"
        raise TenureError(f"the constructor or apply() tried to {what}, which a copy must not do")


@contextlib.contextmanager
def _without_output(runtime: Runtime, gate: Any) -> Iterator[None]:
    thread = runtime.hold_output(gate)
    try:
        yield
    finally:
        runtime.release_output(thread)


def _construct(runtime: Runtime, actor: Any, args: tuple[object, ...]) -> None:
    asyncio._set_running_loop(None)  # a task that it started would outlive the copy
    try:
        with _without_output(runtime, actor.context):
            actor.__init__(*args)
    finally:
        asyncio._set_running_loop(runtime.loop)


async def replay(
    runtime: Runtime,
    journal: Journal,
    head: Head,
    target: Target,
    cls: type[Any],
    args: tuple[object, ...],
) -> object:
    """Return the state after `head.seq`. Raises what the journal or the application raises."""
    actor = object.__new__(cls)
    until = runtime.clock() + LIMIT_S
    cursor = _Detached(target)
    actor.context = cursor
    _construct(runtime, actor, args)
    own_state(actor, keeps_aliases=True)
    snapshots = snapshots_of(actor)
    shape = retention.RETAINED if isinstance(snapshots, str) else snapshots.shape
    span = Span(head, shape=shape, reminders=False, limit=PAGE_EVENTS)
    while span.after < head.seq:
        if runtime.clock() > until:
            raise TenureError(f"it reached event {span.after} of {head.seq} in {LIMIT_S:g} s")
        (page,) = await journal.load([span])
        if not isinstance(page, Loaded):
            raise page or TenureError("the stream has changed meanwhile; try again")
        with _without_output(runtime, cursor):
            if (snapshot := page.snapshot) is not None:
                if isinstance(snapshots, str) or snapshot.shape != shape:
                    actor.state = retention.restore(cls, snapshot)
                else:
                    actor.state = snapshots.restore(snapshot)
            for seq, (kind, data) in enumerate(page.events, page.seq - len(page.events) + 1):
                cursor.sequence_number = seq
                actor.apply(reader_for(cls, kind)(records.unpack(data)))
        span = span._replace(after=page.seq, shape=None)
        await asyncio.sleep(0)
    return getattr(actor, "state", None)
