"""The schedule that a `@command` declares with `cron=` or `every_s=`."""

import enum
from datetime import tzinfo
from typing import NamedTuple

from lease.delays import Delay, seconds
from node.journal.store import DELAY_MAX_S, INTERVAL_MIN_S


class Unstated(enum.Enum):
    """The default of `cron=` and `every_s=`. It differs from None, which ends an inherited one."""

    INHERITED = enum.auto()


class Timing(NamedTuple):
    """The options of one decorator. Without `cron` and `every_s`, the method has no schedule."""

    cron: str | None
    zone: str | tzinfo | None
    every_s: Delay | None

    def checked(self, where: str) -> Timing:
        """Return it with seconds and a zone's name. Raises `TypeError` or `ValueError`."""
        if self.cron is not None and self.every_s is not None:
            raise TypeError(f"{where} has both cron= and every_s=: keep one")
        if self.cron is not None:
            return self._checked_cron(where, self.cron)
        if self.zone is not None and self.every_s is not None:
            raise TypeError(f"{where}: every_s= follows elapsed time, so it takes no zone=")
        every_s = seconds(self.every_s)
        is_number = isinstance(every_s, int | float) and not isinstance(every_s, bool)
        if every_s is not None and not (is_number and INTERVAL_MIN_S <= every_s <= DELAY_MAX_S):
            raise ValueError(
                f"{where}: invalid every_s={self.every_s!r:.80}: expected a timedelta, or "
                f"{INTERVAL_MIN_S:g} to {DELAY_MAX_S:g} seconds"
            )
        return Timing(None, None, None if every_s is None else float(every_s))

    def _checked_cron(self, where: str, cron: str) -> Timing:
        from node.storage.work.schedules import recurring

        try:
            schedule = recurring(cron, "UTC" if self.zone is None else self.zone, now=0.0)
        except (TypeError, ValueError) as error:
            raise type(error)(f"{where}: {error}") from None
        return Timing(schedule.expression, str(schedule.zone), None)


def timing_of(
    cron: str | Unstated | None, zone: str | tzinfo | None, every_s: Delay | Unstated | None
) -> Timing | None:
    """Return what a decorator states, or None if it leaves that to an overridden method."""
    if isinstance(cron, Unstated) and isinstance(every_s, Unstated):
        if zone is not None:
            raise TypeError(f"@command has zone={zone!r:.80} without cron=: pass both")
        return None
    return Timing(
        None if isinstance(cron, Unstated) else cron,
        zone,
        None if isinstance(every_s, Unstated) else every_s,
    )
