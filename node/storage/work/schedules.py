"""The calendar of `reminders.at` and `reminders.cron`. It reads no clock: times are Unix times.

cronsim, imported on first use, finds the matching local times. This module maps them to instants,
because cronsim follows Debian, which skips or repeats `0 */2 * * *` when the clocks change.

Two times of different schedules are *twins* if each is the other's nearest. They are the same
period's run, as 02:00 and 03:00 of one night are. Most times of an hourly schedule have no twin in
a daily one.
"""

import functools
import math
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from typing import NamedTuple

from node.errors import MessageError
from node.serialization.zones import dateutil_key_of
from node.storage.formats.records import unpack

EXPRESSION_MAX = 256
SHIFT_MAX_S = 3 * 3600.0  # the largest change of a zone's rules that is recognised without offset
NEVER = -math.inf  # the `ran_at` of a schedule that has had no run

_MINUTE = timedelta(minutes=1)


class Schedule(NamedTuple):
    """The next run of a reminder, stored with it. `zone` is a name, or an offset in seconds."""

    at: float
    zone: str | float
    expression: str | None = None  # None for a single run
    offset_s: float | None = None  # of the zone at `at`, by the rules when this was stored
    # Set if the run was kept from another expression or zone: it uses up the times until this one.
    counts_as: float | None = None
    # The latest time that the previous run has used up, or `NEVER`. Release 0.14 stored none.
    ran_at: float | None = None

    @property
    def stored(self) -> list[object]:
        """The fields as `stored_schedule` reads them. Earlier releases ignore the last two."""
        if self.ran_at is not None:
            return list(self)
        return list(self[:4] if self.counts_as is None else self[:5])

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
        return self._replace(at=at, offset_s=_offset_s(local), counts_as=None)

    def check(self) -> None:
        """Raise `MessageError` if this member does not know the zone."""
        try:
            _zone_of(self.zone)
        except ValueError as error:
            raise MessageError(str(error)) from None

    @property
    def has_known_zone(self) -> bool:
        """Whether `check` passes."""
        try:
            self.check()
        except MessageError:
            return False
        return True

    def repeats_like(self, other: Schedule | None) -> bool:
        """Return whether both have the same cron expression and zone."""
        return self.expression is not None and other is not None and self[1:3] == other[1:3]

    def twin_of(self, old: Schedule) -> float | None:
        """Return the time of this schedule that is the twin of the run of `old`, if it has one."""
        if not old.has_known_zone:
            return None  # the change may be the remedy for that
        # Of two times that are equally near, the twin is that of the same month, day or hour.
        twin = min(
            sorted(self._nearest(old.at)),
            key=lambda at: _calendar_distance(self.moved_to(at).due_at, old.due_at),
            default=None,
        )
        # The run's own time is not one of its expression after an earlier change.
        own = old._nearest(old.at) if old.counts_as is None else {old.counts_as}
        return twin if twin is not None and own & old._nearest(twin) else None

    def with_run_of(self, old: Schedule, twin: float | None) -> Schedule:
        """Return this schedule with the run of `old`, which uses up `twin`.

        The run keeps its `due_at`, offset included, because an attempt may have used that as a key.
        """
        return self._replace(at=old.at, offset_s=old.offset_s, counts_as=twin or old.at)

    def following(self, now: float) -> Schedule | None:
        """Return the first run after this one and `now`, so that missed runs become one."""
        if self.expression is None:
            return None
        used_up = self._used_up(self.expression)
        zone = _zone_of(self.zone)
        if (at := _next_run(self.expression, zone, max(now, self.at, used_up))) is None:
            return None
        last_missed = _previous_run(self.expression, zone, at) or used_up
        return self.moved_to(at)._replace(ran_at=max(used_up, last_missed))

    def after_run_of(self, old: Schedule) -> Schedule:
        """Return this schedule without the twin of the last run of `old`, which has taken place."""
        ran_at = old.last_run()
        if ran_at == NEVER or not old.has_known_zone:
            return self
        twin = self.twin_of(old.moved_to(ran_at)._replace(counts_as=ran_at))
        if twin == self.at:
            return self.following(twin) or self
        return self._replace(ran_at=NEVER if twin is None else twin)

    def in_place_of(self, old: Schedule) -> Schedule:
        """Return this schedule, with the twin of the run of `old` if that precedes its own run."""
        twin = self.twin_of(old)
        run = self if twin is None or twin >= self.at else self.moved_to(twin)
        return run.after_run_of(old)

    def in_place_of_interval(self, at: float, interval_s: float) -> Schedule:
        """Like `in_place_of`, for a run at `at` that follows the last one by `interval_s`."""
        twin = min(self._nearest(at), default=self.at)
        if twin < self.at and abs(twin - at) <= interval_s / 2:
            return self.moved_to(twin)
        last = at - interval_s
        used_up = [each for each in self._nearest(last) if abs(each - last) < interval_s / 2]
        if self.at in used_up:
            return self.following(self.at) or self
        return self._replace(ran_at=min(used_up, default=NEVER))

    def last(self) -> float | None:
        """Return the time that precedes this run, whether or not a run took place then."""
        if self.ran_at not in (None, NEVER):
            return self.ran_at
        if self.expression is None or not self.has_known_zone:
            return None
        return _previous_run(self.expression, _zone_of(self.zone), self._used_up(self.expression))

    def last_run(self) -> float:
        """Return the time of the previous run, or `NEVER`.

        A row that does not say counts as having run at its expression's previous time.
        """
        if self.ran_at is not None:
            return self.ran_at
        if self.expression is None or not self.has_known_zone:
            return NEVER
        # A run between the expression's times was kept from another timing, so none preceded it.
        used_up = self._used_up(self.expression)
        last = self.last() if used_up in self._nearest(used_up) else None
        return NEVER if last is None else last

    def overtaken_by(self, now: float) -> Schedule | None:
        """Return the run directly after this one, if that is due too."""
        run = self.following(self.at)
        return run if run is not None and run.at <= now else None

    def _nearest(self, at: float) -> set[float]:
        """Return the time of the expression that is nearest to `at`, or both in a tie."""
        assert self.expression is not None
        zone = _zone_of(self.zone)
        around = _previous_run(self.expression, zone, at), _next_run(self.expression, zone, at - 1)
        distances = {each: abs(each - at) for each in around if each is not None}
        return {each for each in distances if distances[each] == min(distances.values())}

    def _used_up(self, expression: str) -> float:
        """Return the time of the expression for which this run stands."""
        return self.counts_as or self._at_by_current_rules(expression)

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
            optional = [each if type(each) is float else None for each in more[:3]]
            return Schedule(at, zone, expression, *optional)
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
        name = _zone_name(when.tzinfo) or dateutil_key_of(when)
        schedule = Schedule(when.timestamp(), name or offset.total_seconds())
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
    return Schedule(at, name, fields, ran_at=NEVER).moved_to(at)


def _next_run(expression: str, zone: tzinfo, after: float) -> float | None:
    runs = _runs(expression, datetime.fromtimestamp(after, zone), reverse=False)
    return next((at for at in runs if at > after), None)


def _previous_run(expression: str, zone: tzinfo, before: float) -> float | None:
    # In an hour that the clocks repeat, later local times have had their run already.
    local = datetime.fromtimestamp(before, zone)
    repeated_s = _offset_s(local.replace(fold=0)) - _offset_s(local)
    runs = _runs(expression, datetime.fromtimestamp(before + repeated_s, zone), reverse=True)
    return next((at for at in runs if at < before), None)


def _runs(expression: str, start: datetime, *, reverse: bool) -> Iterator[float]:
    """Yield the runs from a local time on. The first ones may lie on the wrong side of it."""
    from cronsim import CronSim

    if _is_hourly(expression):
        fields = expression.split()
        fields[-4] = "*"  # for any other spelling, cronsim skips the repeated hour
        yield from (local.timestamp() for local in CronSim(" ".join(fields), start, reverse))
    else:
        for local in CronSim(expression, start.replace(tzinfo=None), reverse):
            yield _next_valid(local.replace(tzinfo=start.tzinfo, fold=0)).timestamp()


def _calendar_distance(one: datetime, other: datetime) -> list[bool]:
    """Return whether the year, month, day, hour and minute differ, as a key for sorting."""
    return [a != b for a, b in zip(one.timetuple()[:5], other.timetuple()[:5], strict=True)]


@functools.lru_cache(maxsize=1024)
def _is_hourly(expression: str) -> bool:
    """Return whether all hours match. Such a schedule ignores a change of the clocks."""
    from cronsim import CronSim

    return len(CronSim(expression, datetime.min).hours) == 24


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
    except KeyError, ValueError, OSError:
        raise ValueError(
            f"unknown time zone {zone!r:.80}: expected a name such as 'Europe/Berlin'"
        ) from None
