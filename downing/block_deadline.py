"""When a member must exit because an actor blocks its event loop, as a pure state machine.

There is one deadline: shortly before the grace period after the member's contact ends. No peer
takes over sooner, so it does not matter why the grants have stopped.
"""

import math
from collections.abc import Callable

from downing.settings import DowningSettings

CHECK_S = 0.1
HURRIED_S = 0.02
AHEAD_MAX_S = 1.0
STALL_S = 0.4  # a check that is later than this has met a pause, or a held GIL


class BlockDeadline:
    """Call `check` every `wait_s`. Each `until` is the end of the member's contact.

    With `can_hold`, an alarm keeps Python code from running beyond the deadline. After a stall, the
    member can then wait for new grants instead of exiting.
    """

    def __init__(self, settings: DowningSettings, now: float, *, can_hold: bool) -> None:
        self.ahead_s = min(AHEAD_MAX_S, settings.grace_s / 2)  # of the grace period's end
        self.exit_at = math.inf  # known only shortly before
        self.wait_s = CHECK_S
        self._settings = settings
        self._can_hold = can_hold
        self._ran_at = now  # when the loop was last seen running, or with contact
        self._checked_at = now
        self._woke_at = -math.inf  # the first check after a stall
        self._seen_at = math.inf  # when an actor was first seen to block near the deadline

    def loop_ran(self, now: float) -> None:
        """Note that the loop is not blocked."""
        self._ran_at = now

    def at(self, until: float) -> float:
        """Return the deadline. `post_stop` needs no contact, so a block can begin after its end."""
        return max(until, self._ran_at) + self._settings.grace_s - self.ahead_s

    def check(self, until: float, actor_blocks: Callable[[], bool], now: float) -> bool:
        """Return whether the process must exit now."""
        if now < until:
            self._ran_at = now  # a new view can end that contact early, but only if the loop runs
        settings, deadline = self._settings, self.at(until)
        if now > self._checked_at + self.wait_s + STALL_S and self._woke_at < deadline:
            self._woke_at = now  # so only one stall can postpone a missed deadline
        self._checked_at = now
        reply_s = settings.ack_timeout_s
        if now < deadline - 2 * reply_s:
            self._seen_at = self.exit_at = math.inf
            is_calm = now < until - settings.contact_s / 2
            self.wait_s = max(CHECK_S, reply_s) if is_calm else CHECK_S
            return False
        if not actor_blocks():
            self.wait_s = CHECK_S
            return False
        self.wait_s = HURRIED_S
        self._seen_at = min(self._seen_at, now)
        is_held = self._can_hold and self._woke_at >= deadline
        asked_until = self._woke_at + (settings.contact_s if is_held else reply_s)
        self.exit_at = max(deadline, self._seen_at + reply_s, asked_until)
        return now >= self.exit_at
