"""A step's calls to the ledger of its limit."""

import asyncio
import contextlib
from collections.abc import Iterator
from typing import Any

from node.actors.calls.ask import LocalAsk
from node.actors.calls.dated_keys import new_key
from node.actors.calls.execution import hash_of
from node.actors.calls.pending_call import start_ask
from node.actors.cell import Cell
from node.jobs.steps.labels import WITHIN
from node.methods.proxies import ref_of
from node.services.limits.bounds import Bounds
from node.services.limits.ledger import CHECK_S, Ledger
from node.services.limits.line import Line, Turn
from node.services.limits.queue import Override, Ticket
from node.storage.errors import PersistError

LATE_S, LATE_PART = 0.1, 0.05  # by which a start may miss its time, or that part of the interval


class Request:
    """The `Issuer` of one step. Raises `PersistError` if the ledger could not reach its actor."""

    def __init__(
        self, cell: Cell, limit_id: str, bounds: Bounds, tenant: str, priority: int
    ) -> None:
        self.name = f"limit {limit_id}".replace(WITHIN, 2 * WITHIN)
        self._runtime: Any = cell.runtime
        router = self._runtime.router(cell.path, 0)
        if router is None or router.stream_at(cell.path) is None:
            raise PersistError(
                f"{cell.path} cannot use the {self.name}, which could not reach a spawned actor: "
                f"run the job in an entity or a singleton, or use running_max"
            )
        persistence: Any = self._runtime.persistence()
        self._runtime.context.copy().run(persistence.host_limits)  # if it was declared late
        ledgers = Ledger._tenure_handle(self._runtime.router(Ledger._tenure_prefix, 0))
        name, _, key = limit_id.partition("/")
        self._ledger = ledgers[limit_id]
        self._parent = ledgers[name] if key else None
        self._address = cell.path, router.directions_to(cell.path)
        self._place = str.__str__(tenant), int(priority)
        self._bounds = bounds
        self._limit_id = limit_id
        self._lines = persistence.limit_lines
        self._turn: Turn | None = None
        self.limit_name = name
        self.has_rate = bounds.per_second is not None
        self._token = 0
        self._tolerance = 1

    async def enter(self, row_key: bytes, wait: str, *, is_resumed: bool, is_new: bool) -> bool:
        """Return True when the step may start, or False if it has to wait. Raises `TenureError`.

        A step `is_new` unless it is known to have been granted a permit.
        """
        slot, clock = self._slot(row_key, wait), self._runtime.clock
        late_before = 0.0  # like the tolerance, in multiples of the usual allowance
        while True:
            self._token = self._runtime.rng.getrandbits(63)
            ticket = Ticket(slot, self._token, *self._address, row_key, wait, *self._place)
            with self._in_line(is_new=is_new) as turn:
                await turn
                inherited = await self._inherited()
                arguments = ticket, self._bounds, inherited, is_resumed, self._tolerance
                sent_at = clock()
                entry = await _reply(self._send(self._ledger.enter, *arguments))
            is_new = False
            if entry.delay_s is None:
                # The ledger cannot do this itself: a late request may be of a step that now runs.
                if entry.is_granted:
                    await _reply(self._send(self._ledger.leave, slot, self._token, True))
                return False
            if entry.per_second is None:
                return True
            self.has_rate = True  # an operator may have set it
            await asyncio.sleep(entry.delay_s)
            # Starts that a stall has delayed would come all at once, so they ask again.
            late = (clock() - sent_at - entry.delay_s) / max(LATE_S, LATE_PART / entry.per_second)
            if late <= entry.tolerance:
                return True
            self._tolerance *= 2  # a journal that is always slow must not stop all steps
            # A delay that recurs is not a stall, and doubling up to it would waste many turns.
            self._tolerance = max(self._tolerance, int(2 * min(late, late_before)))
            late_before = late

    def hurry(self) -> None:
        """Let the step skip the line, where it would leave a granted permit unused."""
        if self._turn is not None and not self._turn.done():
            self._turn.set_result(None)

    def leave(self, row_key: bytes, wait: str, *, is_done: bool) -> None:
        """Free the permit of a step that `is_done`, or else have the ledger ask about it."""
        slot = self._slot(row_key, wait)
        call = (self._ledger.leave, slot, self._token) if is_done else (self._ledger.doubt, slot)
        self._send(*call)

    @contextlib.contextmanager
    def _in_line(self, *, is_new: bool) -> Iterator[Turn]:
        # Only this frame keeps the line alive, because a stored traceback may keep the request.
        line: Line = self._lines.setdefault(self._limit_id, Line())
        turn = self._turn = self._runtime.loop.create_future()
        if is_new:
            line.join(turn, *self._place)
        else:
            self.hurry()
        try:
            yield turn
        finally:
            line.leave(turn)

    def _slot(self, row_key: bytes, wait: str) -> str:
        return hash_of(self._address[0].encode(), row_key, wait.encode()).hex()

    async def _inherited(self) -> Any:
        """Read the override of a key's limit, which has no list of keys to notify."""
        if self._parent is None:
            return Override()
        return await _reply(self._ask(self._parent, self._parent.override.message()))

    def _send(self, method: Any, *args: object) -> LocalAsk:
        key = new_key(self._runtime.rng, self._runtime.key_time_s())
        return self._ask(self._ledger, method.options(key=key).message(*args))

    def _ask(self, ledger: Ledger, call: object) -> LocalAsk:
        """Call outside the job's execution, which would give each attempt the first one's reply."""
        runtime = self._runtime
        ref = ref_of(ledger)
        ask: LocalAsk = runtime.context.copy().run(start_ask, runtime, ref, call, CHECK_S, _ignore)
        return ask


async def _reply(ask: LocalAsk) -> Any:
    await ask.future
    if ask.error is not None:
        raise ask.error
    return ask.value


def _ignore(ask: LocalAsk) -> None:
    """Accept any outcome, because the ledger's next check makes up for a lost call."""
