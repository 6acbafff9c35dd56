"""The actor of a projection. It handles one page per message, so a move waits for one page at most.

It is a `DurableActor` even if its position is in a database, so that only members that share the
cluster's journal host it. The journal's record of this reader never gets ahead of the stored
position, which is what keeps retention from deleting unread events.

After a page has failed, the next has one item, and each success doubles the size. So the projection
stops exactly at the item that it cannot handle, which an operator can then skip.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import math
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, cast

from lease.backoff import doubled_s
from node.actors.actor import on
from node.actors.gating.authority import is_loss
from node.actors.supervision import StopReason, describe
from node.journal.errors import JournalError
from node.journal.store import DELAY_MAX_S
from node.journal.stored_format import lineage_of
from node.persistence.actor import DurableActor
from node.persistence.instance.stops import with_note
from node.serialization.lazy_imports import resolve_in_function
from node.services.projections.crashes import Crashes
from node.services.projections.entities import Update
from node.services.projections.errors import ProjectionError
from node.services.projections.executions import HOLDER, Executions, PageInterruptedError
from node.services.projections.handled import HandledStates
from node.services.projections.handlers import Callback
from node.services.projections.marks import SKIPPED, Marks
from node.services.projections.messages import (
    GetStatus,
    Nudge,
    Page,
    Rebuild,
    Retry,
    Skip,
    Status,
    describe_item,
)
from node.services.projections.positions import (
    DatabasePositions,
    Positions,
    Progress,
    StatePositions,
)
from node.services.projections.review import Writers
from node.services.projections.source import Batch, Item, Source, identify
from node.services.projections.sweeps import Sweeps
from node.services.projections.tables import Table, TablePage
from node.storage.errors import RecoveryError
from node.storage.formats.state_forms import Changed

if TYPE_CHECKING:
    from node.persistence.service import Persistence

POLL_S = 1.0  # finds what no member announced: erasures, and the commits of other processes
PAUSE_S = 0.02  # between two reads at the end of the log, so that busy writers fill pages
RETRY_S, RETRY_MAX_S = 0.25, 15.0
REGISTER_EVERY_S = 5.0
RELOAD_EVERY_S = 5.0  # finds a restored store, or the rebuild of a second instance, while idle
ERROR_MAX = 1000
RELEASE_S = 1.0  # the longest that the journal can delay a stop

logger = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Plan:
    """The arguments of `Projections.start`."""

    name: str
    source: str
    handler: Callback
    reset: Callback | None
    store: str | None
    page_size: int
    timeout_s: float
    skip_deleted: bool
    maps: bool
    actor: type | None  # the source, if it was given as a class

    @property
    def table(self) -> Table | None:
        """The handler, if it is that of an SQL table."""
        return self.handler if isinstance(self.handler, Table) else None


class _Advance:
    pass


class Runner(DurableActor[Progress]):
    """Lists itself in `running`. `open_store` returns the positions of a plan that has a store,
    `doubt` the warning about a source that has no events, and `writers` who may write it."""

    _tenure_is_unfenced = True  # self-fencing is for the application's own singletons
    # A new instance finds all of these out again.
    __transient__ = (
        "_attempted", "_complete_at", "_crashes", "_earliest", "_error", "_failures", "_handled",
        "_origin", "_page_size", "_position", "_positions", "_progress", "_registered",
        "_reload_at", "_source", "_started_at", "_step_at", "_stuck_at", "_sweeps",
        "failing_since",
    )  # fmt: skip

    def __init__(
        self,
        plan: Plan,
        open_store: Callable[[Plan], Positions],
        doubt: Callable[[str], str],
        writers: Callable[[Plan], Writers],
        running: dict[str, Runner],
    ) -> None:
        resolve_in_function(plan.handler)
        self.state = Progress()
        self._plan = plan
        self._open_store = open_store
        self._doubt = doubt
        self._writers = writers
        self._sweeps: Sweeps | None = None
        self._running = running
        self._runtime = self.context._cell.runtime
        self._persistence = cast("Persistence", self._runtime.persistence())
        self._journal = self._persistence.client.journal
        self._source = Source(self._persistence, plan.source, skip_deleted=plan.skip_deleted)
        self._executions = Executions(self._tenure_executor, plan.name)
        self._crashes = Crashes(self._persistence, plan.name)
        self._handled = HandledStates(
            self._tenure_executor,
            Source(self._persistence, plan.source, skip_deleted=True),
            is_needed=plan.table is None,
        )
        self._page_size = plan.page_size
        self._attempted: list[Item] = []  # what a failure of the current step is blamed on
        self._stuck_at: Item | None = None
        self._positions: Positions | None = None
        self._origin = self._error = ""
        self._progress: Progress | None = None  # as stored; None if that is unknown
        self._position = self._failures = 0
        self.failing_since = 0.0
        self._registered: tuple[int, float] | None = None  # the journal's record, and its time
        self._started_at = self.context.now()
        self._complete_at: float | None = None  # every earlier commit has been handled
        self._step_at = math.inf
        self._earliest = -math.inf
        self._reload_at = -math.inf

    def pre_start(self) -> None:
        """Begin to read."""
        self._running[self._plan.name] = self
        self._step_soon(0.0)

    async def post_stop(self, reason: StopReason) -> None:
        """Close the store, and record that the host has survived."""
        if self._running.get(self._plan.name) is self:
            del self._running[self._plan.name]
        if self._positions is not None:
            await self._positions.close()
        with contextlib.suppress(JournalError, TimeoutError):
            async with asyncio.timeout(RELEASE_S):
                await self._crashes.end()

    def status(self) -> Status:
        """Return the projection's progress."""
        plan, since = self._plan, self._complete_at
        lag_s = self.context.now() - (self._started_at if since is None else since)
        error = self._error or _sendable(self._sweeps.failures.summary() if self._sweeps else "")
        values = self._position, lag_s, since is not None, self._failures, error
        is_empty = since is not None and not self._position
        warning = self._doubt(plan.source) if is_empty else ""
        stuck_at = ("", 0, False) if self._stuck_at is None else identify(self._stuck_at)
        return Status(plan.name, plan.source, *values, warning, *stuck_at)

    @property
    def is_idle(self) -> bool:
        """Whether it has caught up, and its next step is only a poll."""
        return not self._failures and POLL_S / 2 < self._step_at - self._earliest < math.inf

    @on(GetStatus)
    def _get_status(self, _query: GetStatus) -> Status:
        return self.status()

    @on(Nudge)
    def _nudged(self, _nudge: Nudge) -> None:
        self._step_soon(max(0.0, self._earliest - self.context.now()))

    def _step_soon(self, delay_s: float) -> None:
        if (at := self.context.now() + delay_s) < self._step_at - 0.001:
            self._step_at = at
            self.context.timers.once("step", delay_s, _Advance())

    @on(_Advance)
    async def _step(self, _step: _Advance) -> None:
        self._step_at = math.inf
        limit = self._executions.limit = asyncio.timeout(self._plan.timeout_s)
        self._attempted = []
        self._executions.has_logs = False
        self._executions.note = ""
        self._step_soon(POLL_S)  # in case this step is interrupted, and the instance continues
        try:
            async with limit:
                delay_s = await self._advance()
        except BaseException as error:
            self._progress = None
            self._source.forget()
            if _is_interruption(error):
                raise
            self._failed(self._timeout_error(error) if limit.expired() else error)
            delay_s = pause_s = doubled_s(RETRY_S, self._failures - 1, RETRY_MAX_S)
        else:
            self._clear_failure()
            pause_s = min(delay_s, PAUSE_S)
        self._hold_logs(has_caught_up=not self._failures and delay_s == POLL_S)
        self._step_at = math.inf
        self._earliest = self.context.now() + pause_s
        self._step_soon(delay_s)

    def _hold_logs(self, *, has_caught_up: bool) -> None:
        is_held = self.reminders.is_active(HOLDER)
        if self._executions.has_logs and not is_held:
            self.reminders.once(HOLDER, DELAY_MAX_S, Nudge())
        elif has_caught_up and is_held:
            self.reminders.cancel(HOLDER)

    def _timeout_error(self, cause: BaseException) -> ProjectionError:
        error = ProjectionError(
            f"a page took more than timeout_s={self._plan.timeout_s:g}: check the store and the "
            "handler, raise timeout_s or lower page_size"
        )
        error.__cause__ = cause
        return error

    def _failed(self, error: BaseException) -> None:
        if not self._failures:
            self.failing_since = self.context.now()
        self._failures += 1
        self._error = _sendable(with_note(describe(error), self._executions.note))
        self._runtime.count("projection failures")
        self._runtime.diagnostics.actor_failed(self.context.path, error, "projection", "resume")
        if self._attempted:
            self._page_size = 1
        self._stuck_at = self._attempted[0] if len(self._attempted) == 1 else None
        if self._stuck_at is not None and self._failures > 1:
            at = describe_item(*identify(self._stuck_at))
            self._runtime.log("a projection is stuck at an entry", self.context.path, at=at)

    def _clear_failure(self) -> None:
        self._failures = 0
        self._error = ""
        self._stuck_at = None

    async def _advance(self) -> float:
        """Handle at most one page, and return the delay until the next."""
        plan, positions = self._plan, self._opened()
        # A wrong value in the read model, or its effect, would outlast the correction of the code.
        if (why := self._persistence.types.why_misread(plan.source)) is None:
            return RETRY_S
        if why:
            raise ProjectionError(why)
        old = self._progress
        if old is None or self.context.now() >= self._reload_at:
            old = await self._load()
        await self._crashes.load()
        if not old.origin:
            await self._register(0)
            self._check_not_postponed()
            if plan.reset is not None:
                await self._crashes.begin(0)
            await self._executions.renew()
            new = Progress(self._origin)
            self._sweeps = None
            is_stored = await positions.replace(old, new, plan.reset, [])
            self._progress = new if is_stored else None
            return 0.0
        self._position = old.position
        began_at = self.context.now()
        await self._register(min(old.position, self._registered[0] if self._registered else 0))
        if not await self._handled.catch_up(await self._executions.load(), old.position):
            return 0.0
        if plan.maps and not await self._swept().prepare(old, self._writers(plan)):
            self._progress = None
            return PAUSE_S
        size = 1 if self._crashes.is_suspect else self._page_size
        batch = await self._source.read(old.position, size)
        await self._register(old.position)  # only the read shows that the journal has not lost it
        await self._crashes.reached(old.position, is_end=not batch.items)
        if batch.items:
            handled = await self._handle(old, batch)
            if handled is None:
                return PAUSE_S
            if not handled.is_last:
                return 0.0
        complete_at: float | None = began_at
        if plan.maps:
            assert self._progress is not None
            complete_at = await self._swept().advance(self._progress, began_at)
        if complete_at is None:
            return 0.0
        is_first = self._complete_at is None
        self._complete_at = complete_at
        if is_first and (why := self.status().warning):
            self._runtime.log("a projection has nothing to read", self.context.path, why=why)
        return POLL_S

    def _swept(self) -> Sweeps:
        if self._sweeps is None:
            positions = self._opened()
            assert isinstance(positions, DatabasePositions)
            own_type = self._tenure_executor.name.type_name
            self._sweeps = Sweeps(
                self._persistence, self._plan, own_type, positions, self._handle_swept
            )
        return self._sweeps

    async def _handle_swept(self, progress: Progress, items: list[Item]) -> Batch | None:
        return await self._handle(progress, Batch(items[: self._page_size], progress.position))

    async def _decode(self, old: Progress, batch: Batch) -> tuple[object, Update]:
        """Return what the handler gets. Raises `RecoveryError` if the first item is unreadable."""
        if not self._plan.maps:
            page, batch = self._source.decode(batch)
            return page, Update(batch, page)
        reader = self._swept().reader()
        update = await reader.read(batch)
        if (table := self._plan.table) is not None:
            failed, entities = self._swept().failures, await table.prepare(update, reader)
            is_retry = bool(failed.waiting) and batch.position == old.position
            return TablePage(entities, update.marks, failed, is_retry), update
        if update.errors:
            count = [*map(identify, batch.items)].index(identify(update.errors[0]))
            if not count:
                raise update.errors[0].error
            return await self._decode(old, batch.first(count))
        if batch.position == old.position:  # a review, whose states the handler has had
            update.page.clear()
        return update.page, update

    async def _handle(self, old: Progress, batch: Batch) -> Batch | None:
        """Return the part of `batch` that is now handled, or None if another instance was first."""
        first = batch.items[:1]
        if self._crashes.wait_s and self._crashes.blames(first[0].position):
            self._attempted = first
        self._check_not_postponed()
        await self._crashes.begin(batch.position)
        try:
            page, update = await self._decode(old, batch)
        except RecoveryError:
            self._attempted = first
            raise
        batch = update.batch
        is_wanted = await self._treat_rewrites(update.page, batch)
        handler = self._plan.handler if is_wanted else None
        self._attempted = batch.items
        count = len(update.page)  # the handler may change the list
        new = Progress(old.origin, batch.position)
        try:
            with self._executions.handling(update.page):
                is_stored = await self._opened().replace(old, new, handler, [page], update.marks)
        except PageInterruptedError:
            self._source.forget()
            is_stored = False
        self._attempted = []
        if not is_stored:
            self._progress = None
            return None
        self._handled.add(old.position, batch)
        self._progress = new
        self._position = new.position
        self._page_size = min(2 * self._page_size, self._plan.page_size)
        self._runtime.count("projection entries", count)
        return batch

    async def _treat_rewrites(self, page: Page[Any], batch: Batch) -> bool:
        """Flag the rewrites, or without a store remove them. Return whether anything is left."""
        if not (rewrites := await self._handled.rewrites(batch.items)):
            return True
        if self._plan.store is None:
            page[:] = [entry for entry in page if entry[:2] not in rewrites]
            return bool(page or page.erasures)
        for at, entry in enumerate(page):
            if entry[:2] in rewrites:
                page[at] = entry._replace(event=Changed(entry.event.state, is_rewrite=True))
        return True

    def _check_not_postponed(self) -> None:
        if wait_s := self._crashes.wait_s:
            raise ProjectionError(
                f"it is postponed for {wait_s:.0f} s, because {self._crashes.lost} members in a "
                "row were lost while they ran it: check whether its handler blocks the event loop "
                "or ends the process, and then retry it or skip the entry"
            )

    def _opened(self) -> Positions:
        if self._positions is None:
            has_store = self._plan.store is not None
            self._positions = self._open_store(self._plan) if has_store else StatePositions(self)
        return self._positions

    async def _load(self) -> Progress:
        plan = self._plan
        if not self._origin:  # register first, because the store may be down for long
            readers = await self._journal.readers(self._persistence.cluster, plan.source)
            if plan.name in readers:
                self._registered = readers[plan.name], -math.inf
            else:
                await self._register(0)
            self._origin = f"{plan.source} in journal {await self._journal.identity()}"
        found = await self._opened().load()
        if found.origin and not _has_same_positions(found.origin, self._origin):
            if found.position or not found.origin.startswith(f"{plan.source} in journal "):
                raise ProjectionError(
                    f"its position belongs to {found.origin}, but it reads {self._origin}: rebuild "
                    "it, or give it another name"
                )
            await self._opened().forget()  # it has read nothing, as when a database was only tried
            found = Progress()
        if self._sweeps is not None and await self._sweeps.is_outdated():
            self._sweeps = None
        self._progress = found
        self._reload_at = self.context.now() + RELOAD_EVERY_S
        return found

    async def _register(self, position: int) -> None:
        """Tell the journal what it must keep. Telling it less can wait."""
        known, now = self._registered, self.context.now()
        if known and known[0] <= position and (known[0] == position or now < known[1]):
            return
        self._registered = None
        plan = self._plan
        await self._journal.set_reader(self._persistence.cluster, plan.source, plan.name, position)
        self._registered = position, now + REGISTER_EVERY_S

    @on(Retry)
    async def _retry(self, _request: Retry) -> str:
        """End a backoff or a postponement. Return why not."""
        try:
            async with asyncio.timeout(self._plan.timeout_s):
                await self._crashes.load()
                await self._crashes.resume()
        except (JournalError, TimeoutError) as error:
            return describe(error)
        logger.info("a projection is retried on command", extra={"projection": self._plan.name})
        if self._sweeps is not None:
            self._sweeps.failures.hurry()
        self._step_now()
        return ""

    @on(Skip)
    async def _skip(self, request: Skip) -> str:
        """Store the position after the named item, if that comes next. Return why not."""
        named = request.entity_id, request.seq, request.is_erasure
        try:
            async with asyncio.timeout(self._plan.timeout_s):
                if why := await self._pass(named):
                    return why
        except Exception as error:  # noqa: BLE001 - the errors of a store have no common base
            return f"{describe(error)}; check its status before you repeat the command"
        finally:
            self._progress = None
        # Not through the runtime's log, whose rate limit could drop this line.
        fields = {"projection": self._plan.name, "entry": describe_item(*named)}
        logger.warning("a projection has skipped an entry on command", extra=fields)
        self._runtime.count("projection skips")
        self._clear_failure()
        self._step_now()
        return ""

    async def _pass(self, named: tuple[str, int, bool]) -> str:
        old = await self._load()
        self._source.forget()
        items = (await self._source.read(old.position, 1)).items if old.origin else []
        if self._stuck_at is not None and self._stuck_at.position == old.position:
            items = [self._stuck_at]  # of a review
        if not items:
            return "no entry is waiting"
        if identify(items[0]) != named:
            return (
                f"only the next one can be skipped, which is {describe_item(*identify(items[0]))}"
            )
        await self._crashes.load()
        await self._crashes.resume()
        new = Progress(old.origin, items[0].position)
        marks: Marks = {items[0].entity_id: SKIPPED}
        if not await self._opened().replace(old, new, None, [], marks):
            return "another instance has moved its position"
        self._handled.add(old.position, Batch([], new.position))  # a rewrite of it will be new
        self._position = new.position
        return ""

    def _step_now(self) -> None:
        self._earliest = -math.inf
        self._step_soon(0.0)

    @on(Rebuild)
    async def _rebuild(self, _request: Rebuild) -> str:
        """Forget the position, unless the projection could not begin again. Return why not."""
        self._progress = None
        try:
            async with asyncio.timeout(self._plan.timeout_s):
                await self._register(0)
                self._source.forget()
                first = await self._source.read(0, 1)
                if self._plan.table is None:
                    self._source.decode(first)
                else:  # Once the position is gone, a `reset` that fails stops the table.
                    positions = cast("DatabasePositions", self._opened())
                    await positions.load()  # This creates the schema if it is missing.
                    async with positions.transaction() as database:
                        await self._plan.table.prepare_reset(database)
                await self._crashes.load()
                await self._crashes.reset()
                self._complete_at = None
                self._started_at = self.context.now()
                source = (await self._opened().load()).origin.partition(" ")[0]
                if source not in ("", self._plan.source):  # retention must not wait for it there
                    cluster = self._persistence.cluster
                    await self._journal.set_reader(cluster, source, self._plan.name, None)
                await self._opened().forget()
        except Exception as error:  # noqa: BLE001 - the errors of a store have no common base
            return describe(error)
        self._position = 0
        self._step_now()
        return ""


def _sendable(error: str) -> str:
    return error[:ERROR_MAX].encode(errors="replace").decode()


def _has_same_positions(first: str, second: str) -> bool:
    """Return whether two origins name one type, in one journal or in copies of it."""
    parts = [origin.partition(" in journal ") for origin in (first, second)]
    return len({(source, lineage_of(identity)) for source, _, identity in parts}) == 1


def _is_interruption(error: BaseException) -> bool:
    """Return whether a step was ended from outside. A handler may also raise a cancellation."""
    task = asyncio.current_task() if isinstance(error, asyncio.CancelledError) else None
    is_cancelled = task is not None and task.cancelling() > 0
    return is_cancelled or is_loss(error) or isinstance(error, GeneratorExit | KeyboardInterrupt)
