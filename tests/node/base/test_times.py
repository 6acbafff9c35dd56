"""Each reader of a typed time reads it correctly or refuses it."""

import json
from datetime import UTC, datetime, time

import pytest

from node import Settings, SettingsError, message
from node.cli import state
from node.errors import MessageError
from node.management import states
from node.serialization.json_messages import message_from_json
from node.settings.loader import load_settings
from tests.node.serialization import edits


@message("times.meeting")
class Meeting:
    at: datetime | None = None
    daily: time | None = None


def meeting(**fields):
    return message_from_json("times.meeting", json.dumps(fields))


READERS = {
    "flag": lambda text: datetime.fromisoformat(state._time(text)).timestamp(),
    "route": lambda text: states._time_us(text) / 1e6,
    "setting": lambda text: Settings(hold_timers_until=text)._held_until(),
    "call": lambda text: meeting(at=text).at.timestamp(),
    "edited state": lambda text: edits.read(datetime, text).timestamp(),
}
CLEAR = ["T09:30Z", " 09:30:00.000Z", " 11:30+02:00", "T0930Z", " 11:30:00 +0200", "T04:30-05"]
UNCLEAR = [" 09.30+02:00", "T09,30Z", "T09:30.15Z", "T09:30:15:20Z", "T09:30+05.30", " 09-15"]
UNCLEAR += ["T09:30+02:75", "T09:30pZ", "T130Z", "T09:30", "+02:00", ""]


@pytest.mark.parametrize("reader", READERS)
def test_a_time_is_read_as_it_was_meant_or_refused(reader):
    read, meant = READERS[reader], datetime(2026, 3, 1, 9, 30, tzinfo=UTC).timestamp()
    assert {read(f"2026-03-01{each}") for each in CLEAR} == {meant}
    for each in UNCLEAR:
        with pytest.raises(Exception, match=r"invalid|expected|zone"):
            read(f"2026-03-01{each}")


def test_a_time_of_day_needs_a_colon():
    assert meeting(daily="09:30").daily == time(9, 30)
    with pytest.raises(MessageError, match="daily"):
        meeting(daily="09.30")


def test_a_hold_in_a_file_may_be_a_toml_time_with_an_offset(tmp_path):
    def held_until(text):
        (path := tmp_path / "cluster.toml").write_text(f"hold_timers_until = {text}")
        return load_settings({}, {}, str(path))._held_until()

    for text in ("2026-03-01T09:30:00Z", "2026-03-01 10:30:00+01:00", "2026-03-01T09:30Z"):
        assert held_until(text) == held_until('"2026-03-01T09:30Z"') == 1772357400
    for text in ("2026-03-01T09:30:00", "2026-03-01", "09:30:00"):
        with pytest.raises(SettingsError, match=r"hold_timers_until.*an offset"):
            held_until(text)
