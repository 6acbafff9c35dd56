"""The run queue of a system's actors, and the check that only its event loop's thread uses them.

A *turn* is a callback in which one actor handles some messages. Turns run in order, never inside
each other, and give way to the event loop after `PUMP_S`.

The queue has two priorities. Turns for which no caller waits run in the *background*: when there
are no others, and for a share of the time however many there are. Each kind of them has a queue,
and those queues take turns.

Code is blamed for a block by its *own time*: the time that it took, less the *delays* that
`node.system.delays` measures.
"""

import asyncio
import contextvars
import logging
import math
from collections import OrderedDict, deque
from collections.abc import Callable
from threading import get_ident

from node.actors.parts import OutputGate
from node.actors.reporting.diagnostics import Diagnostics
from node.errors import WrongProcessError, WrongThreadError

PUMP_S = 0.001  # how long actors may run before the event loop gets control back
ITERATION_S = 0.016  # the same for all slices of one iteration
LONG_SLICE_S = 0.032  # see `lengthen_slice`
BACKGROUND_SHARE = 0.25  # of the time that other turns get
CREDIT_MAX_S = 0.25  # for which the background may then run without a break
# One reading of the delays serves all code that begins within this time, so that no message pays
# for its own. A delay in between is credited to that code too.
READING_LASTS_S = 0.02
THREAD_CHECKS_UNCACHED = 4
SENDS_TOGETHER = 32  # calls of `send` before other tasks get a turn
FORKED = (
    "this process was forked after the system started, so the event loop and sockets belong to "
    "its parent; start child processes with spawn or forkserver, and a new system in each"
)

BackgroundKey = str | tuple[type, type] | None
"""Names a background queue: a job, or an actor's and a message's class. None is the foreground."""


class TurnQueue:
    """Knows nothing of actors. `Runtime` extends it rather than holding one, because every message
    reads these fields, and would pay for a second lookup."""

    __slots__ = (
        "_background",
        "_credit_s",
        "_credited_at",
        "_is_forked",
        "_is_pumping",
        "_is_spent",
        "_long_until",
        "_pump_context",
        "_read_delays",
        "_reading_s",
        "_reading_until",
        "_send_count",
        "_slice_reading_until",
        "_slices",
        "_thread",
        "_thread_checks",
        "clock",
        "diagnostics",
        "is_idle",
        "is_in_background",
        "looked_at",
        "loop",
        "output",
        "resume_until",
        "running_turn",
        "slice_delays_s",
        "turns",
        "until",
    )

    def __init__(self, loop: asyncio.AbstractEventLoop, clock: Callable[[], float]) -> None:
        self.loop = loop
        self.clock = clock
        self.diagnostics = Diagnostics(loop, clock)
        # Set while a persistent actor's code runs, and never across an `await`.
        self.output: OutputGate | None = None
        self.looked_at = 0.0  # the latest clock reading in this loop iteration
        self.until = 0.0  # when the event loop must get control back
        self.resume_until = -math.inf  # the same for coroutines; see `Resumptions`
        self.turns: deque[Callable[[], None]] = deque()  # the run queue
        self.running_turn: Callable[[], None] | None = None  # for the report of a blocked loop
        self.is_idle = True  # the pump is neither running nor scheduled
        self.is_in_background = False  # the running turn came from a background queue
        # While this has a queue, one `_background_turn` is in `turns` or is running.
        self._background = OrderedDict[BackgroundKey, deque[Callable[[], None]]]()
        self._credit_s = 0.0  # how long the background may run although other turns wait
        self._credited_at = 0.0
        self._is_pumping = False
        self._is_spent = False  # one slice has taken the time of a whole iteration
        self._thread = 0  # the loop's thread while it is cached; see `check_thread`
        self._thread_checks = 0
        self._is_forked = False
        self._pump_context = contextvars.copy_context()
        self._long_until = 0.0  # the end of the latest slice that was lengthened
        self._send_count = 0
        self._slices = 0  # scheduled for the turns that earlier ones have left
        self._read_delays: Callable[[], float] = float  # a simulation has none
        self._reading_s = 0.0
        self._reading_until = math.inf
        # A slice keeps its reading, although code within it may take a newer one.
        self.slice_delays_s = 0.0
        self._slice_reading_until = math.inf

    @property
    def is_in_turn(self) -> bool:
        """Whether the loop's thread is running a turn."""
        return self._is_pumping

    def ready(self, turn: Callable[[], None]) -> None:
        """Append a cell's turn to the run queue."""
        if self.is_idle:
            self.pump_soon()
        self.turns.append(turn)

    def ready_in_background(self, key: BackgroundKey, turn: Callable[[], None]) -> None:
        """Append a turn to the background queue with this key."""
        if not (self._background or self.is_in_background):
            self.ready(self._background_turn)
            self._credited_at = self.clock()
            self._credit_s = min(self._credit_s, 0.0)
        self._background.setdefault(key, deque()).append(turn)

    def _background_turn(self) -> None:
        began_at = self.clock()
        earned_s = BACKGROUND_SHARE * (began_at - self._credited_at)
        self._credit_s = min(self._credit_s + earned_s, CREDIT_MAX_S)
        try:
            if self._credit_s >= 0 or not self.turns:
                self._credit_s = max(self._credit_s, 0.0)  # idle time is free
                self.is_in_background = True
                self._next_in_background()()
        finally:
            self.is_in_background = False
            self.looked_at = self._credited_at = self.clock()
            self._credit_s -= self._credited_at - began_at
            if self._background and self._credit_s > 0:
                self.turns.appendleft(self._background_turn)
            elif self._background:
                self.turns.append(self._background_turn)

    def _next_in_background(self) -> Callable[[], None]:
        key, turns = self._background.popitem(last=False)
        if len(turns) > 1:
            self._background[key] = turns
        return turns.popleft()

    def pump(self) -> None:
        """Run queued turns in order until the queue is empty or `PUMP_S` has passed.

        Remaining turns run in a later loop iteration, after sockets and timers. The transport also
        calls this after a batch of frames. A call from inside a turn does nothing.
        """
        if self._is_pumping or self._is_spent:
            return
        turns = self.turns
        if not turns:  # the frames held only replies
            self.is_idle = True
            return
        self._is_pumping = True
        self.is_idle = False
        self.looked_at = now = self.clock()  # `start_slice`, inlined
        if now >= self._slice_reading_until:
            self.looked_at = now = self._renew_slice_reading()
        self.until = now + PUMP_S
        round_left = len(turns)
        try:
            while turns:
                turn = self.running_turn = turns.popleft()
                try:
                    turn()
                # one failed turn must not stop the others
                except Exception as error:  # noqa: BLE001
                    self.turn_failed(turn, error)
                round_left -= 1
                looked_at = self.looked_at
                # A virtual clock does not advance here, so the pump stops after one round.
                if looked_at >= self.until or (looked_at == now and round_left <= 0):
                    break
        finally:
            self._is_pumping = False
            self.running_turn = None
            took_s = self.looked_at - now
            self.resume_until += took_s  # or a cheap resumption would queue behind each turn
            if took_s >= ITERATION_S:
                # Otherwise each frame would run a handler, and hide the backlog from admission.
                self._is_spent = True
                self.loop.call_soon(self._next_iteration, context=self._pump_context)
            elif not turns:
                self.is_idle = True
            # Each call by the transport adds a slice to all later iterations. A few let the actors
            # keep up with a flood, and more would starve the timers and the journal.
            elif self._slices * took_s < ITERATION_S:
                self._slices += 1
                self.loop.call_soon(self._next_slice, context=self._pump_context)

    def _next_slice(self) -> None:
        self._slices -= 1
        self.pump()

    def _next_iteration(self) -> None:
        self._is_spent = False
        self.pump()

    def turn_failed(self, turn: Callable[[], None], error: Exception) -> None:
        """Report an exception that escaped a turn, which is a bug in the runtime."""
        self.looked_at = self.clock()  # the failed turn may not have read the clock
        self.diagnostics.count("failed turns")
        path = str(getattr(getattr(turn, "__self__", None), "path", ""))
        text = "a bug in tenure: an actor's turn failed. Other actors continue; please report it"
        self.diagnostics.log(text, path, level=logging.ERROR, exc_info=error)

    def begin_turn(self) -> None:
        """Announce a `pump` call later in this callback, so that none has to be scheduled."""
        self._thread_checks = 0  # sequential remote asks gain nothing from caching the thread
        if not self.turns:
            self.is_idle = False

    def pump_soon(self) -> None:
        """Schedule the pump. Callers do this if `is_idle`, before they queue a turn."""
        if get_ident() != self._thread:
            self.check_thread()
        self.loop.call_soon(self.pump, context=self._pump_context)
        self.is_idle = False

    def lengthen_slice(self) -> None:
        """Lengthen the current time slice, at most once, for an actor that many others wait for."""
        if self.until != self._long_until:
            self.until = self._long_until = self.until + LONG_SLICE_S

    def start_slice(self) -> None:
        """Start a new time slice, because the event loop has just resumed an actor."""
        self.looked_at = now = self.clock()
        if now >= self._slice_reading_until:
            self.looked_at = now = self._renew_slice_reading()
        self.until = now + PUMP_S

    def _renew_slice_reading(self) -> float:
        """Return the time afterwards, so that no handler is charged for the reading."""
        self.slice_delays_s = self.recent_delays_s()
        self._slice_reading_until = self._reading_until
        return self.clock()

    def excuse_delays(self, read_total_s: Callable[[], float]) -> None:
        """From now on, blame no code for the time by which this running total grows."""
        self._read_delays = read_total_s
        self._reading_until = self._slice_reading_until = -math.inf

    def recent_delays_s(self) -> float:
        """Return the total of the delays, for code that is about to begin.

        This may release the GIL, so call it before a check of authority, and not after.
        """
        if self.clock() >= self._reading_until:
            self._reading_s = self._read_delays()
            self._reading_until = self.clock() + READING_LASTS_S
        return self._reading_s

    def own_time_s(self, took_s: float, delays_before_s: float) -> float:
        """Return the own time of the code that has just run for `took_s`."""
        return took_s - (self._read_delays() - delays_before_s)

    def should_yield(self) -> bool:
        """Return whether a `send` that did not wait should let the event loop run once."""
        self._send_count += 1
        return self._send_count % SENDS_TOGETHER == 0

    def interrupt(self, error: KeyboardInterrupt) -> None:
        """Raise `error` in the event loop before any other message is handled."""
        self.diagnostics.raise_in_loop(error)
        self.until = -math.inf

    def check_thread(self, awaits: bool = False) -> OutputGate | None:
        """Raise `WrongThreadError` off the event loop's thread, and `WrongProcessError` in a forked
        child. Hot paths inline the first comparison. A caller that `awaits` must be on that loop.

        Returns the gate that outgoing messages must pass, if there is one.
        """
        if get_ident() == self._thread:
            return None
        if self._is_forked:
            raise WrongProcessError(FORKED)
        if asyncio._get_running_loop() is self.loop:
            # That lookup is slow, so a burst of calls caches the thread id. The cache lasts for
            # one iteration only, because a stopped loop may be run again on another thread.
            self._thread_checks += 1
            if self._thread_checks % THREAD_CHECKS_UNCACHED == 0 and self.output is None:
                self._thread = get_ident()
                self.loop.call_soon(setattr, self, "_thread", 0)
        elif self.loop.is_running():
            raise WrongThreadError(
                "an actor system and its refs work only on the thread of its event loop: "
                "write loop.call_soon_threadsafe(ref.tell, message), or "
                "asyncio.run_coroutine_threadsafe(ref.ask(message), loop).result()"
            )
        elif awaits:
            self.check_loop()
        return self.output

    def check_loop(self) -> None:
        """Raise `WrongThreadError` on another event loop, where no reply could ever arrive."""
        if asyncio._get_running_loop() not in (None, self.loop):
            raise WrongThreadError(
                "this client or system was opened on another event loop, which "
                f"{'is closed' if self.loop.is_closed() else 'does not run now'}: open one in each "
                "event loop, or use a BlockingClient, which works from any loop and thread"
            )

    def hold_output(self, gate: OutputGate) -> int:
        """Send all messages through `gate`, and return the argument for `release_output`.

        Clearing the cached thread makes every sender call `check_thread`, so other actors pay
        nothing for this feature.
        """
        thread = self._thread
        self._thread = 0
        self.output = gate
        return thread

    def release_output(self, thread: int) -> None:
        """Undo `hold_output`, within the same callback of the event loop."""
        self._thread = thread
        self.output = None

    def forked(self) -> None:
        """Run nothing more in this forked child."""
        self._is_forked = True
        self.is_idle = True
        self._thread = 0
        self.turns.clear()
        self._background.clear()
