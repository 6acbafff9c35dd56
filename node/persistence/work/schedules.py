"""The calendar of `reminders.at` and `reminders.cron`. It reads no clock: times are Unix times.

cronsim, imported on first use, finds the matching local times. This module maps them to instants,
because cronsim follows Debian, which skips or repeats `0 */2 * * *` when the clocks change.
"""

from __future__ import annotations

import functools
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from typing import NamedTuple

from node.errors import MessageError
from node.persistence.formats.records import unpack

EXPRESSION_MAX = 256
SHIFT_MAX_S = 3 * 3600.0  # the largest change of a zone's rules that is recognised without offset

_MINUTE = timedelta(minutes=1)


class Schedule(NamedTuple):
    """The next run of a reminder, stored with it. `zone` is a name, or an offset in seconds."""

    at: float
    zone: str | float
    expression: str | None = None  # None for a single run
    offset_s: float | None = None  # of the zone at `at`, by the rules when this was stored

    @property
    def due_at(self) -> datetime:
        """The time of the run in the schedule's zone, as it was when the run was stored."""
        local = datetime.fromtimestamp(self.at, _zone_of(self.zone))
        if self.offset_s is None or self.offset_s == _offset_s(local):
            return local
        return local.astimezone(_zone_of(self.offset_s))

    def moved_to(self, at: float) -> Schedule:
        """Return this schedule with another next run."""
        local = datetime.fromtimestamp(at, _zone_of(self.zone))
        return self._replace(at=at, offset_s=_offset_s(local))

    def check(self) -> None:
        """Raise `MessageError` if this member does not know the zone."""
        try:
            _zone_of(self.zone)
        except ValueError as error:
            raise MessageError(str(error)) from None

    def repeats_like(self, other: Schedule | None) -> bool:
        """Return whether both have the same cron expression and zone."""
        return self.expression is not None and other is not None and self[1:3] == other[1:3]

    def following(self, now: float) -> Schedule | None:
        """Return the first run after this one and `now`, so that missed runs become one."""
        if self.expression is None:
            return None
        after = max(now, self.at, self._at_by_current_rules(self.expression))
        at = _next_run(self.expression, _zone_of(self.zone), after)
        return None if at is None else self.moved_to(at)

    def _at_by_current_rules(self, expression: str) -> float:
        """Return the Unix time of this run's local time, by the zone's present rules."""
        zone = _zone_of(self.zone)
        if _is_hourly(expression):
            return self.at
        if self.offset_s is not None:
            return _next_valid(self.due_at.replace(tzinfo=zone)).timestamp()
        # Release 0.3 stored no offset. A time that no longer matches stands for the nearest match.
        later = _next_run(expression, zone, self.at - 1)
        if later is None or later - self.at > SHIFT_MAX_S:
            return self.at
        is_nearest = _next_run(expression, zone, 2 * self.at - later - 1) == later
        return later if is_nearest else self.at


def stored_schedule(data: bytes) -> Schedule | None:
    """Return the schedule in a reminder's data, if it has one. Raises `MessageError`."""
    match unpack(data)[2:]:
        case []:
            return None
        case [[float(at), str() | float() as zone, str() | None as expression, *more], *_]:
            offset_s = more[0] if more and type(more[0]) is float else None
            return Schedule(at, zone, expression, offset_s)
    raise MessageError("the stored data is not a schedule")


def single(when: datetime) -> Schedule:
    """Return the schedule of `reminders.at`. Raises `TypeError` or `ValueError`."""
    if not isinstance(when, datetime):
        raise TypeError(f"invalid when={when!r:.80}: expected a datetime with a time zone")
    if when.tzinfo is None or when.utcoffset() is None:
        raise ValueError(
            f"invalid when={when}: it has no time zone, so members could disagree on its meaning; "
            "pass tzinfo=UTC or tzinfo=ZoneInfo('Europe/Berlin')"
        )
    try:
        when = _next_valid(when)
        offset = when.utcoffset() or timedelta()
        schedule = Schedule(when.timestamp(), _zone_name(when.tzinfo) or offset.total_seconds())
        schedule = schedule.moved_to(schedule.at)
    except (OverflowError, ValueError) as error:
        raise ValueError(f"invalid when={when}: {error}") from None
    return schedule


def recurring(expression: str, zone: str | tzinfo, now: float) -> Schedule:
    """Return the schedule of `reminders.cron`. Raises `TypeError` or `ValueError`."""
    from cronsim import CronSimError

    name = zone if isinstance(zone, str) else "UTC" if zone is UTC else _zone_name(zone)
    if not isinstance(expression, str) or name is None:
        raise TypeError(
            f"invalid cron expression {expression!r:.80} or zone={zone!r:.80}: expected strings "
            "such as '0 2 * * *' and 'Europe/Berlin'"
        )
    place, fields = _zone_of(name), " ".join(expression.upper().split())
    try:
        if len(fields) > EXPRESSION_MAX:
            raise CronSimError(f"It has more than {EXPRESSION_MAX} characters")
        if (at := _next_run(fields, place, now)) is None:
            raise CronSimError("It matches no time in the next 50 years")
    except (CronSimError, TypeError) as error:
        raise ValueError(
            f"invalid cron expression {expression!r:.80}: {error}. Expected minute, hour, day of "
            "month, month and day of week, as in '0 2 * * *'"
        ) from None
    return Schedule(at, name, fields).moved_to(at)


def _next_run(expression: str, zone: tzinfo, after: float) -> float | None:
    from cronsim import CronSim

    start = datetime.fromtimestamp(after, zone)
    is_hourly = _is_hourly(expression)
    for local in CronSim(expression, start if is_hourly else start.replace(tzinfo=None)):
        at = (local if is_hourly else _next_valid(local.replace(tzinfo=zone, fold=0))).timestamp()
        if at > after:
            return at
    return None


def _is_hourly(expression: str) -> bool:
    """Return whether the hour field is `*`. Such a schedule ignores a change of the clocks."""
    return expression.split()[-4:-3] == ["*"]


def _offset_s(local: datetime) -> float:
    return (local.utcoffset() or timedelta()).total_seconds()


def _next_valid(local: datetime) -> datetime:
    """Return `local`, or the end of the gap if the clocks skip it."""
    while local != local.astimezone(UTC).astimezone(local.tzinfo):
        local = local.replace(second=0, microsecond=0) + _MINUTE
    return local


def _zone_name(zone: object) -> str | None:
    from zoneinfo import ZoneInfo

    return zone.key if isinstance(zone, ZoneInfo) else None


@functools.lru_cache(maxsize=1024)
def _zone_of(zone: str | float) -> tzinfo:
    from zoneinfo import ZoneInfo

    if not isinstance(zone, str):
        return timezone(timedelta(seconds=zone))
    try:
        return UTC if zone == "UTC" else ZoneInfo(zone)
    except (KeyError, ValueError, OSError):
        raise ValueError(
            f"unknown time zone {zone!r:.80}: expected a name such as 'Europe/Berlin'"
        ) from None
