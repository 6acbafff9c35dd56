"""Decide whether this member admits a call to one of its entities, singletons or stand-ins.

A call must fit the limit of the member's shared queues, and that of its recipient if the mailbox is
long, and that of its method if its inner calls are late. The routers ask just before the mailbox,
so nothing has been started for a refused call.
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import islice
from sys import maxsize
from typing import TYPE_CHECKING, Any, NamedTuple

from gossip.membership import NodeId
from node.actors.calls.ask import WITHDRAWN, Asker, RemoteAsk, time_left_s
from node.actors.calls.pending_call import outer_call
from node.actors.cell import Cell
from node.actors.declaring.spawning import is_persistent
from node.actors.mailbox import Delivery
from node.actors.overload.chains import QUEUED_MIN, MethodLimit
from node.actors.overload.limit import BURST, CALLS_MIN, ConcurrencyLimit
from node.actors.overload.queues import WAIT_S, SharedQueues
from node.actors.overload.tickets import (
    SERIES_BITS,
    SERIES_MASK,
    UNORDERED,
    NotAdmittedError,
    Recipient,
)
from node.serialization.messages import FROM_MEMORY, READ_ONLY

if TYPE_CHECKING:
    from node.actors.runtime import Runtime

RECIPIENT_WAIT_S = WAIT_S / 2  # so that hot recipients leave half of the member's limit to others
SERIES_KEPT_S = 2.0
CAUSES = {
    "cpu": "its CPU is saturated",
    "database": "its database is saturated",
    "recipient": "this recipient gets more calls than it can handle",
    "inner calls": "the calls that this method makes wait too long",
}


class _Refused(NamedTuple):
    ticket: int
    refusal: NotAdmittedError
    cause: str
    at: float


class AdmissionControl:
    """One per runtime. It implements `node.actors.flow.sweeps.Queue`."""

    def __init__(self, runtime: Runtime) -> None:
        self.queues = SharedQueues(runtime, lambda: runtime.gate.is_open_now)
        self.notify: Callable[[NodeId, int, float], None] = lambda _node, _corr, _waited_s: None
        self._methods: dict[type, MethodLimit] = {}
        self._runtime = runtime
        self._clock = runtime.clock
        self._recipients: dict[Recipient, ConcurrencyLimit] = {}
        self._refused: dict[tuple[int, Recipient], _Refused] = {}  # the last series, by caller

    def admits(self, delivery: Delivery, actor: type[Any], cell: Cell | None) -> bool:
        """Admit a call that has a ticket, or else fail it. `cell` is None before a start."""
        asker, cls, queues = delivery.asker, type(delivery.message), self.queues
        assert asker is not None
        now, caller = self._clock(), asker.ticket >> SERIES_BITS

        # Calls that need no journal have a limit of their own, so that they go on in an outage.
        executor = None if cell is None else cell.executor
        if executor is None:
            is_stored = is_persistent(actor)
        else:
            is_stored = not (cls in FROM_MEMORY and executor.reads_from_memory)
        shared = queues.stored if is_stored else queues.unstored
        count = len(shared.calls)
        if count >= shared.probed_from and not queues.is_probing:
            queues.start_round()

        # No limit can refuse the call while few are pending, its mailbox is short, no recipient or
        # method has a limit, and no series was refused. Most calls therefore skip `_check`.
        is_crowded = count >= shared.checked_from or now < shared.overloaded_until
        is_queued = cell is not None and cell.mailbox and len(cell.mailbox) >= BURST
        is_doubtful = is_crowded or is_queued or self._recipients or self._refused or self._methods
        if is_doubtful and (refusal := self._check(delivery, shared, cell, now)):
            asker.fail(refusal)
            return False
        asker.ticket = 0  # no host may refuse this copy from now on
        shared.add(asker, caller, cls, now)
        return True

    def _check(
        self, delivery: Delivery, shared: ConcurrencyLimit, cell: Cell | None, now: float
    ) -> NotAdmittedError | None:
        """Return the refusal of a call, or else count it for its recipient and its method."""
        asker, cls = delivery.asker, type(delivery.message)
        assert asker is not None
        caller, life_s = asker.ticket >> SERIES_BITS, time_left_s(asker, now)
        recipient = delivery.path, cls in READ_ONLY
        own, method = self._recipients.get(recipient), self._methods.get(cls)

        # A recipient gets its own limit once its mailbox alone would fill the smallest shared one.
        depth = 0 if cell is None else cell.waiting_count
        is_long = depth >= (CALLS_MIN if now < shared.overloaded_until else BURST)
        if own is None and cell is not None and is_long:
            own = self._limit_for(recipient, cell, shared, now)
        # That limit applies only while calls wait in the mailbox. The 1 is the running call.
        is_queued = own is not None and (depth >= CALLS_MIN or depth + 1 >= own.fitting(life_s))

        # The rest of a refused series is refused too, so that no call overtakes an earlier one.
        # For any other call, the narrowest limit that is full gives the cause.
        is_ordered = asker.ticket & SERIES_MASK != UNORDERED
        earlier = self._refused.pop((caller, recipient), None) if is_ordered else None
        if earlier is not None and earlier.ticket == asker.ticket:
            refusal, cause = earlier.refusal, earlier.cause
        elif own is not None and is_queued and not own.has_room(caller, cls, life_s, now):
            refusal, cause = self._refuse(delivery, own, shared, caller, now)
        elif method is not None and not method.has_room(caller, cls, life_s, now):
            refusal, cause = self._refuse(delivery, method, shared, caller, now)
        elif not shared.has_room(caller, cls, life_s, now):
            refusal, cause = self._refuse(delivery, shared, shared, caller, now)
        else:
            if own is not None:
                own.add(asker, caller, cls, now)
            if method is not None:
                method.add(asker, caller, cls, now)
            return None

        if is_ordered:
            self._refused[caller, recipient] = _Refused(asker.ticket, refusal, cause, now)
            self._runtime.sweeper.watch(self)
        self._runtime.count(f"calls refused: {cause}" if cause else "calls deferred")
        return refusal

    def _refuse(
        self,
        delivery: Delivery,
        full: ConcurrencyLimit,
        shared: ConcurrencyLimit,
        caller: int,
        now: float,
    ) -> tuple[NotAdmittedError, str]:
        """Count a refusal by the limit `full`, and return it with its cause.

        The cause is empty for a burst or an outage. The *scope* names the limit to callers, which
        keep one retry budget for each.
        """
        queues, cls, path = self.queues, type(delivery.message), ""
        excused_until = queues.excused_until(shared, now)
        is_overload = full.refuse(caller, now, queues.outage_since(shared, now), excused_until)
        if full is shared:
            scope = f"{self._runtime.here.address} {shared is queues.stored}"
            cause = queues.cause(shared, now)
        elif isinstance(full, MethodLimit):
            scope = f"{self._runtime.here.address} {cls.__qualname__}"
            cause = "inner calls"
        else:
            path = delivery.path
            scope = f"{path} {cls in READ_ONLY}"
            cause = "recipient"
        if not is_overload:
            cause = ""
        return self._refusal(scope, cause, path), cause

    def expired(self, delivery: Delivery, cell: Cell) -> None:
        """Learn from a call that has expired in a mailbox, for the queue that has held it up."""
        asker, queues, now = delivery.asker, self.queues, self._clock()
        if asker is None or not asker.tallies or asker.late_at == WITHDRAWN:
            return
        is_stored = any(each is queues.stored.calls for each in asker.tallies)
        shared = queues.stored if is_stored else queues.unstored
        if now < queues.excused_until(shared, now):
            return
        queues.expired(shared, asker, now)
        if cell.waiting_count:
            recipient = delivery.path, type(delivery.message) in READ_ONLY
            own = self._recipients.get(recipient) or self._limit_for(recipient, cell, shared, now)
            if own is not None:
                own.expired(asker, cell.waiting_count + 1, now)

    def began_late(self, asker: Asker, cell: Cell, waited_s: float) -> None:
        """Take an inner call that has waited long for its handler, and report it if it queued."""
        queues, now = self.queues, self._clock()
        is_queued = queues.explains(WAIT_S, now) or cell.waiting_count >= QUEUED_MIN
        if is_queued and waited_s >= queues.stored.wait_s:
            self.report_late(asker, waited_s)

    def report_late(self, inner: Asker, waited_s: float) -> None:
        """Take the notice of a late call one step towards the admitted call that has caused it."""
        if isinstance(inner, RemoteAsk):
            self.notify(inner.node, inner.corr, waited_s)
            return
        outer = outer_call(inner)
        if outer is None or outer.asker is None:
            return
        if not outer.asker.tallies:
            self.report_late(outer.asker, waited_s)
            return
        cls, queues, now = type(outer.message), self.queues, self._clock()
        if cls not in self._methods:
            self._methods[cls] = MethodLimit(now)
            self._runtime.sweeper.watch(self)
        ended = queues.stored.ended(cls, now) + queues.unstored.ended(cls, now)
        self._methods[cls].notice(outer.asker, waited_s, ended, now)

    def _refusal(self, scope: str, cause: str, path: str) -> NotAdmittedError:
        if cause:
            self._runtime.log("calls are refused because of overload", path, cause=cause)
        why = (
            CAUSES.get(cause)
            or self._runtime.journal_problem()
            or "too many earlier calls are pending"
        )
        return NotAdmittedError(
            f"{self._runtime.here.address} did not admit it: {why}", scope, bool(cause)
        )

    def _limit_for(
        self, recipient: Recipient, cell: Cell, shared: ConcurrencyLimit, now: float
    ) -> ConcurrencyLimit | None:
        """Give a recipient its own limit, unless `mailbox_max` takes its place."""
        if cell.bounds.mailbox_max != maxsize:
            return None
        limit = self._recipients[recipient] = ConcurrencyLimit(RECIPIENT_WAIT_S)
        limit.overloaded_until = shared.overloaded_until
        for item in islice(reversed(cell.ensure_mailbox()), BURST):
            if type(item) is not Delivery or item.asker is None or not item.asker.tallies:
                continue
            if (type(item.message) in READ_ONLY) == recipient[1]:
                limit.add(item.asker, 0, type(item.message), now)
        self._runtime.sweeper.watch(self)
        return limit

    def saturation(self) -> dict[str, float]:
        """Return the used part of the fullest limit, by cause. It is 1 during an overload."""
        now, queues, found = self._clock(), self.queues, dict.fromkeys(CAUSES, 0.0)
        limits = [(queues.cause(each, now), each) for each in (queues.stored, queues.unstored)]
        limits += [("inner calls", each) for each in self._methods.values()]
        for cause, limit in limits + [("recipient", each) for each in self._recipients.values()]:
            limit.age(now)
            part = 1.0 if now < limit.overloaded_until else len(limit.calls) / limit.size(now)
            found[cause] = max(found[cause], min(part, 1.0))
        return found

    def sweep(self, now: float) -> int:
        self._refused = {
            key: each for key, each in self._refused.items() if now < each.at + SERIES_KEPT_S
        }
        self._recipients = {
            recipient: limit
            for recipient, limit in self._recipients.items()
            if limit.is_needed(now) or (limit.calls and self._is_busy(recipient[0]))
        }
        self._methods = {cls: each for cls, each in self._methods.items() if each.is_needed(now)}
        return len(self._refused) + len(self._recipients) + len(self._methods)

    def _is_busy(self, path: str) -> bool:
        cell = self._runtime.cell_at(path, 0)
        return cell is not None and cell.waiting_count > 0
