"""The times of dateutil and pendulum arrive with their instant and their regional zone."""

import datetime as dt
from zoneinfo import ZoneInfo

import pytest
from pydantic import AwareDatetime, BaseModel
lazy import pendulum
lazy from dateutil import parser, tz

from node.serialization.schema import value_schema
from node.storage.work import schedules

pytestmark = [pytest.mark.dev_extra, pytest.mark.core]

BERLIN = "Europe/Berlin"
NINE = dt.datetime(2030, 3, 28, 9)


class Lesson(BaseModel):
    at: AwareDatetime


def stored(value, kind=dt.datetime):
    schema = value_schema(kind, "value")
    return schema.unpack(schema.pack(schema.accept(value)))


def weeks(at):
    return [each.isoformat() for each in (at, at + dt.timedelta(days=7))]


@pytest.mark.parametrize(
    "make", [lambda: NINE.replace(tzinfo=tz.gettz(BERLIN)), lambda: pendulum.instance(NINE, BERLIN)]
)
def test_a_week_after_nine_in_berlin_is_nine_in_summer_time(make):
    at = make()
    for got in stored(at), stored(Lesson(at=at), Lesson).at, schedules.single(at).due_at:
        assert weeks(got) == ["2030-03-28T09:00:00+01:00", "2030-04-04T09:00:00+02:00"]
        assert got.tzinfo is ZoneInfo(BERLIN)


def test_other_times_of_dateutil_give_the_results_that_they_give_in_python():
    zones = [
        tz.tzutc(),
        tz.tzoffset(None, 3600),
        *map(tz.gettz, ("UTC", "Etc/GMT+3", "Asia/Tokyo")),
    ]
    times = [NINE.replace(tzinfo=each) for each in zones]
    times += [dt.datetime(2030, 6, 1, tzinfo=each) for each in (tz.tzlocal(), tz.tzstr("EST5EDT"))]
    times += [
        parser.parse("2030-03-28 09:00 UTC"),
        dt.datetime(2030, 10, 27, 2, 30, fold=1, tzinfo=tz.gettz(BERLIN)),
        dt.datetime(2050, 7, 1, 9, tzinfo=tz.gettz(BERLIN)),  # its rules have ended by then
    ]
    assert [weeks(stored(each)) for each in times] == [weeks(each) for each in times]


def test_the_other_classes_of_pendulum_arrive_as_their_bases():
    backwards = pendulum.datetime(2030, 1, 1) - pendulum.datetime(2030, 1, 2, 3)
    for value, expected in [
        (pendulum.datetime(2030, 3, 28, 9), NINE.replace(tzinfo=dt.UTC)),
        (pendulum.date(2030, 3, 28), NINE.date()),
        (pendulum.time(9), NINE.time()),
        (pendulum.duration(weeks=1, hours=3), dt.timedelta(days=7, hours=3)),
        (pendulum.duration(hours=-3, microseconds=-5), -dt.timedelta(hours=3, microseconds=5)),
        (backwards, dt.timedelta(hours=-27)),
    ]:
        assert repr(stored(value, type(expected))) == repr(expected)
