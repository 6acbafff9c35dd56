"""Decide when a member that keeps stalling gives up its place.

Such a member replies between two pauses, so its peers withdraw their mark and never evict it. But
it pauses again before a read gives it contact, so its singletons and entities never run. Its exit
is like any crash, and needs no rule in the safety argument.
"""

from downing.settings import DowningSettings

LONG_PAUSES_MAX = 2

STALLING = (
    "this process paused again and again, and its singletons and entities could not run in "
    "between: move blocking calls off the event loop, or give the process more CPU"
)


class Stalls:
    """Adds up the pauses that began before the member had regained its contact."""

    def __init__(self, settings: DowningSettings) -> None:
        self._long_pause_s = settings.down_after_s
        self._paused_s = 0.0
        # These two describe the time since the latest pause.
        self._had_contact = False
        self._store_worked = False

    def contact_held(self) -> None:
        """Note that singletons and entities may run now."""
        self._had_contact = True
        self._paused_s = 0.0

    def store_replied(self) -> None:
        """Note that the store replies, to this member or to a peer."""
        self._store_worked = True

    def paused(self, gap_s: float) -> None:
        """Note a pause that has just ended."""
        # During an outage of the store no member has contact, and an exit would help no actor.
        if self._store_worked and not self._had_contact:
            # The cap keeps a single pause, however long, below the limit.
            self._paused_s += min(gap_s, self._long_pause_s)
        self._had_contact = False
        self._store_worked = False

    @property
    def must_exit(self) -> bool:
        """True once the pauses amount to `LONG_PAUSES_MAX` times `down_after_s`."""
        return self._paused_s >= LONG_PAUSES_MAX * self._long_pause_s
