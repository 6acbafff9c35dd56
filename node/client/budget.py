"""Bound the bytes that clients' messages take in the cluster, by pausing the client that sends.

A tell counts until its actor dequeues it, on whichever member: it carries a credit, as a `send`
does. An ask or a `send` counts until it has its outcome.
"""

from collections.abc import Callable

from node.actors.flow.window import Window
from node.actors.flow.windows import OwnCredit
from node.actors.runtime import Runtime

ASKS_MAX = 32_768  # of all clients; half of what a member may have pending
RESERVED_ASKS, FEW_ASKS = 8192, 256  # beyond that, for the clients that have few
TELL_BYTES = 512  # charged besides a tell's content; the number of asks has a limit of its own
CROWDED_BUDGETS = 2  # above this total, each client has only `CROWDED_PART` of its budget
CROWDED_PART = 1 / 64
TOTAL_BUDGETS = 4  # above this total, tells are refused
IN_FLIGHT_BYTES = 16 * 1024 * 1024  # what a client's window of the smallest tells is charged


class Budgets:
    """The budget of each client of one member, and what all have `used`, also departed ones.

    `slack` is what can arrive from a client before it has learned of a pause.
    """

    def __init__(self, size: int, frame_bytes_max: int) -> None:
        self.size = size
        self.slack = IN_FLIGHT_BYTES + frame_bytes_max
        self.used = 0
        self.asks = 0


class Budget:
    """The account of one connection. `pause(is_paused)` reports each change of that state."""

    def __init__(self, shared: Budgets, runtime: Runtime, pause: Callable[[bool], None]) -> None:
        self._shared = shared
        self._runtime = runtime
        self._pause = pause
        self._used = 0
        self._is_paused = False
        self._window: Window | None = None  # of the last tell; it only names the recipient

    def accepts_tell(self) -> bool:
        """Return False if the client has ignored a pause, or if all clients have told too much."""
        shared = self._shared
        is_full = shared.used > TOTAL_BUDGETS * shared.size + shared.slack
        return not is_full and self._used <= shared.size + shared.slack

    def take_ask(self, size: int, own: int) -> bool:
        """Count an ask beside the client's `own`, unless it ignored a pause or has too many."""
        shared = self._shared
        most = ASKS_MAX + RESERVED_ASKS if own < FEW_ASKS else ASKS_MAX
        if shared.asks >= most or self._used > shared.size + shared.slack:
            return False
        shared.asks += 1
        self._used += size
        shared.used += size
        if shared.used > shared.size or self._is_paused:
            self.review()
        return True

    def end_ask(self, size: int) -> None:
        """Undo `take_ask`."""
        shared = self._shared
        shared.asks -= 1
        self._used -= size
        shared.used -= size
        if shared.used > shared.size or self._is_paused:
            self.review()

    def _add(self, size: int) -> None:
        self._used += size
        self._shared.used += size
        self.review()

    def review(self) -> None:
        """Pause or resume the client, after a change of its own or of the others."""
        shared = self._shared
        is_crowded = shared.used > CROWDED_BUDGETS * shared.size
        limit = shared.size * (CROWDED_PART if is_crowded else 1)
        is_paused = self._used > (limit * 0.9 if self._is_paused else limit)
        if is_paused != self._is_paused:
            self._is_paused = is_paused
            self._pause(is_paused)

    def credit(self, path: str, size: int) -> OwnCredit:
        """Count a tell of `size` bytes until the returned credit ends."""
        if self._window is None or self._window.key[1] != path:
            self._window = Window((None, path, 0), self._runtime.ref_at(None, path), None)
        self._add(size + TELL_BYTES)
        return OwnCredit(self, self._window, size + TELL_BYTES, is_exempt=False)

    def give_back(self, window: Window, cost: int, mailbox_max: int) -> None:
        self._add(-cost)

    def note_loss(self, window: Window, why: str) -> None:
        """See `Lender`. A tell reports no failure to its sender."""
