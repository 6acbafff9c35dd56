"""A datetime arrives with its regional zone, and stays readable whatever zones its reader has."""

import copy
import dataclasses
import datetime as dt
import importlib.resources
import json
import pickle
from collections import defaultdict, deque
from collections.abc import Sequence
from zoneinfo import ZoneInfo

import msgpack
import pydantic
import pytest
from pydantic import AwareDatetime
from typing_extensions import TypeAliasType

from node import MessageError, message
from node.actors.calls.digests import digest_of
from node.serialization.schema import value_schema
from node.storage.formats.state_forms import StateForm
from node.storage.receipts.fingerprints import fingerprint_of
from tests.node.serialization.edits import read
from tests.node.serialization.sending import sent

BERLIN = ZoneInfo("Europe/Berlin")
WINTER = dt.datetime(2027, 3, 22, 9, tzinfo=BERLIN)
REPEATED = dt.datetime(2027, 10, 31, 2, 30, tzinfo=BERLIN)
SKIPPED = dt.datetime(2027, 3, 28, 2, 30, tzinfo=BERLIN)
TIMES = [WINTER, *(at.replace(fold=fold) for at in (REPEATED, SKIPPED) for fold in (0, 1))]
WINTER_BYTES = bytes.fromhex("00066a46da1f4000 00000000d693a400")
SCHEMA = value_schema(dt.datetime, "value")


class Lesson(pydantic.BaseModel):
    at: AwareDatetime


class Holiday(pydantic.BaseModel):
    days: int


class LocalLesson(pydantic.BaseModel):
    at: dt.datetime

    @pydantic.field_validator("at")
    @classmethod
    def in_berlin(cls, at):
        return at.astimezone(BERLIN)


@message("zones.meeting")
class Meeting:
    at: dt.datetime


def with_offset(at):
    return at.replace(tzinfo=dt.timezone(at.utcoffset()), fold=0)


def unpacked(data):
    return SCHEMA.unpack(msgpack.ExtType(16, data))


def model(annotation, value):
    return pydantic.create_model("Model", value=(annotation, ...))(value=value)


def test_the_packed_form_is_pinned():
    assert SCHEMA.pack(with_offset(WINTER)) == (16, WINTER_BYTES)
    assert SCHEMA.pack(WINTER) == (16, WINTER_BYTES + b"\0Europe/Berlin")
    assert SCHEMA.pack(WINTER.replace(fold=1)) == (16, WINTER_BYTES + b"\1Europe/Berlin")
    assert repr(unpacked(WINTER_BYTES)) == repr(with_offset(WINTER))


def test_the_form_in_a_model_is_pinned():
    form = value_schema(Lesson, "value")
    assert form.pack(Lesson(at=with_offset(WINTER)))[0] == "2027-03-22T09:00:00+01:00"
    exact = b"\x92\xc4\x0c\x93\x01\xa8datetime\x90\xc7\x1e\x10" + WINTER_BYTES + b"\0Europe/Berlin"
    assert form.pack(Lesson(at=WINTER))[0] == exact


@pytest.mark.parametrize("key", ["UTC", "Etc/UTC", "GMT", "Etc/GMT+3"])
def test_a_zone_with_a_fixed_offset_keeps_the_bytes_of_earlier_releases(key):
    at = dt.datetime(2027, 1, 1, tzinfo=ZoneInfo(key))
    assert SCHEMA.pack(at) == SCHEMA.pack(with_offset(at))
    assert type(value_schema(Lesson, "value").pack(Lesson(at=at))[0]) is str


@pytest.mark.parametrize("key", ["local", "/etc/localtime", "Europe", None])
def test_a_zone_from_a_file_keeps_only_its_offset(key):
    with importlib.resources.files("tzdata").joinpath("zoneinfo/Europe/Berlin").open("rb") as file:
        zone = ZoneInfo.from_file(file, key=key)
    assert SCHEMA.pack(WINTER.replace(tzinfo=zone)) == (16, WINTER_BYTES)


@pytest.mark.parametrize(
    ("annotation", "wrap"),
    [
        (dt.datetime, lambda at: at),
        (dict[dt.datetime, int], lambda at: {at: 1}),
        (AwareDatetime | None, lambda at: at),
        (dict[AwareDatetime, int], lambda at: {at: 1}),
        (list[Lesson | Holiday], lambda at: [Holiday(days=1), Lesson(at=at)]),
        (LocalLesson | Holiday, lambda at: LocalLesson(at=at)),
        (Sequence[LocalLesson], lambda at: [LocalLesson(at=at)]),
        (Sequence[AwareDatetime], lambda at: [at, WINTER]),
        (deque[dt.datetime], lambda at: deque([at])),
        (TypeAliasType("Times", list[dt.datetime]), lambda at: [at]),
        (tuple[pydantic.HttpUrl, dt.datetime], lambda at: ("http://localhost/", at)),
    ],
)
def test_a_model_keeps_zone_and_fold_when_it_is_sent_or_exported(annotation, wrap):
    cls = pydantic.create_model("Model", value=(annotation, ...))
    for at in TIMES:
        value = cls(value=wrap(at))
        assert repr(sent(value)) == repr(value)
        exported = json.loads(json.dumps(StateForm(cls, __name__).json(value, with_zones=True)))
        assert repr(read(cls, exported)) == repr(value)


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (dt.time, dt.time(9, tzinfo=BERLIN)),
        (defaultdict[str, list[dt.datetime]], defaultdict(list, a=[WINTER])),
    ],
)
def test_a_type_that_cannot_keep_a_zone_refuses_it(annotation, value):
    with pytest.raises(MessageError, match=r"Model\.value: .* time zone Europe/Berlin"):
        sent(model(annotation, value))


def test_a_reader_without_the_zone_keeps_the_offset_and_passes_the_key_on(caplog):
    data = WINTER_BYTES + b"\0Europe/Atlantis"
    found = unpacked(data)
    assert found.isoformat() == WINTER.isoformat()
    for same in (found, unpacked(data), copy.deepcopy(found), pickle.loads(pickle.dumps(found))):
        assert SCHEMA.pack(same).data == data
    assert WINTER.astimezone(found.tzinfo).hour == 9
    assert [record.zone for record in caplog.records] == ["Europe/Atlantis"]


def test_changed_rules_keep_the_instant_and_the_zone():
    written = WINTER.astimezone(dt.timezone(dt.timedelta(hours=2)))
    assert repr(unpacked(SCHEMA.pack(written).data + b"\0Europe/Berlin")) == repr(WINTER)
    last = dt.datetime.max.replace(tzinfo=dt.UTC)  # beyond the range in Berlin
    assert unpacked(SCHEMA.pack(last).data + b"\0Europe/Berlin") == last


@pytest.mark.parametrize("rest", [b"\0", b"\2Europe/Berlin", b"\0../UTC", b"\0\xff", b"\0" * 300])
def test_a_malformed_zone_is_refused(rest):
    with pytest.raises(MessageError, match="invalid datetime"):
        unpacked(WINTER_BYTES + rest)


def test_the_zone_does_not_count_for_an_idempotency_key():
    zoned, fixed = Meeting(WINTER), Meeting(with_offset(WINTER))
    assert digest_of(zoned) == digest_of(fixed)
    assert fingerprint_of(zoned, None) == fingerprint_of(fixed, None)


def test_a_hook_restores_the_zone_of_older_data_but_replaces_no_zone():
    @dataclasses.dataclass
    class Record:
        at: dt.datetime

        def __post_init__(self):
            self.at = self.at.astimezone(BERLIN)

    class Model(pydantic.BaseModel):
        at: AwareDatetime

        def model_post_init(self, _):
            self.at = self.at.astimezone(BERLIN)

    in_paris = WINTER.replace(tzinfo=ZoneInfo("Europe/Paris"))
    for value in (Record(WINTER), Model(at=WINTER)):
        value.at = with_offset(WINTER)
        assert repr(sent(value).at) == repr(WINTER)
        value.at = in_paris
        assert repr(sent(value).at) == repr(in_paris)


def test_only_an_export_shows_the_zone():
    form = StateForm(dt.datetime, __name__)
    assert form.json(WINTER) == "2027-03-22T09:00:00+01:00"
    assert form.json(WINTER, with_zones=True) == "2027-03-22T09:00:00+01:00[Europe/Berlin]"


def test_an_edit_has_the_zone_that_it_names():
    summer = read(dt.datetime, "2027-07-01T09:00:00+02:00[Europe/Berlin]", WINTER)
    assert repr(summer) == repr(WINTER.replace(month=7, day=1))
    assert repr(read(dt.datetime, WINTER.isoformat(), WINTER)) == repr(with_offset(WINTER))


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("2027-07-01T09:00:00+01:00[Europe/Berlin]", r"write 2027-07-01T09:00:00\+02:00\["),
        ("2027-07-01T09:00:00+02:00[Europe/Berlim]", "unknown time zone 'Europe/Berlim'"),
    ],
)
def test_an_edit_with_a_wrong_offset_or_zone_is_refused(text, error):
    with pytest.raises(MessageError, match=f"state: .*{error}"):
        read(dt.datetime, text, WINTER)
