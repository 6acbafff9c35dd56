"""`history=`, `tenure state history` and `state get --at` in a simulated cluster."""

import asyncio
from dataclasses import dataclass
from datetime import timedelta

import pytest

from node import DurableActor, PersistentActor, message, on
from node.journal.memory import MemoryJournal
from node.journal.store import Name, Range
from node.operations.states.differences import differences
from node.storage.state.history import time_text
from node.testkit import World
from tests.node.operations.parcels import IN_KILOS, PARCELS, WITHOUT, Depot

DAY_S = 86_400


@pytest.fixture
def depot(tmp_path, monkeypatch, capsys):
    with World(seed=1, nodes="a") as world:
        made = Depot(world, tmp_path, monkeypatch, capsys)
        made.deploy(PARCELS)
        yield made


def test_the_listing_has_each_call_with_its_differences_and_no_hidden_field(depot, monkeypatch):
    """Covers I-1012."""
    depot.call("ann", "reweigh", 987654)
    depot.call("ann", "reweigh", 3)
    depot.call("ann", "sign_in", "\x1b[2J\u202e", depot.app.Login("ann", "sesame"))
    depot.call("ann", "note", "\x1b[2J\u202e", "bob")
    depot.call("ann", "show")
    text = depot.run("state", "history", "migrated/ann")
    assert "migrated.reweigh(grams=3)  by client\n    state.grams: 987654 -> 3\n" in text
    assert 'state.login.user: "" -> "ann"' in text
    assert 'notes["\\u001b[2J\\u202e"].user: "ann" -> "bob"' in text
    assert not {"\x1b", "\u202e"} & set(text)
    assert "sesame" not in text
    assert depot.at("ann", depot.now())["state"]["login"]["password"] == "sesame"
    changes = depot.changes("ann")
    assert [each["call"][9:] for each in changes] == ["note", "sign_in", "reweigh", "reweigh"]
    monkeypatch.setattr("node.cli.state_history.PAGE", 1)
    assert depot.changes("ann") == changes
    assert depot.changes("ann", "--limit", "2") == changes[:2]
    assert "needs the token" in depot.run("state", "history", "migrated/ann", token=False, code=1)
    depot.call("ann", "sign_in", "\x1b[2J\u202e", depot.app.Login())
    depot.deploy(PARCELS.replace("sign_in", "log_in"))
    text = depot.run("state", "history", "migrated/ann")
    assert ("cannot read it" in text, "sesame" in text) == (True, False)


MODEL = """
from datetime import timedelta
from ipaddress import IPv4Address
from typing import Annotated
from pydantic import BaseModel, Field, PlainSerializer, SecretStr

class Profile(BaseModel, extra="allow"):
    token: Annotated[SecretStr, PlainSerializer(SecretStr.get_secret_value, return_type=str)]
    address: IPv4Address
    pin: str = Field(repr=False)

@dataclass
class Card:
    number: str = field(repr=False)

class T(Entity[Profile | None], name="migrated", history=timedelta(days=7)):
    cards = DurableMap[str, list[Card]]()

    def __init__(self, entity_id):
        self.state = None

    @command
    def edit(self, size: int, pin: str, number: str) -> None:
        self.state = Profile(token=f"sesame{size}", address=f"10.0.0.{size}", pin=pin, size=size)
        self.cards["own"] = [Card(number)]
"""


def test_the_listing_opens_no_secret_and_hides_the_arguments_of_hidden_fields(depot):
    """Covers I-1012."""
    depot.deploy(MODEL)
    for size in (1, 2):
        depot.call("ann", "edit", size, f"sesame{size}", f"sesame{size}")
    text = depot.run("state", "history", "migrated/ann")
    assert "sesame" not in text
    assert 'edit(size=2, pin="<hidden>", number="<hidden>")' in text
    assert 'state.address: "10.0.0.1" -> "10.0.0.2"\n    state.size: 1 -> 2' in text


def test_a_message_is_listed_as_it_has_arrived(depot):
    handler = "    @on(Scans)\n    def take(self, m): self.state.scans = [m.places.pop()]\n"
    scans = '@message("history.scans")\nclass Scans:\n    places: list[str]\n\nclass T('
    depot.deploy(PARCELS.replace("class T(", scans).replace("    @query", handler + "    @query"))
    parcel = depot.world.system().entities(depot.app.T)["ann"]
    depot.world["a"].call(parcel._tenure_ref.tell, depot.app.Scans(["depot"]))
    depot.world.run_for(s=1)
    assert depot.changes("ann")[0]["arguments"] == {"places": ["depot"]}


def test_each_cause_is_stored(depot):
    depot.call("ann", "plan")
    depot.world.run_for(s=5)
    depot.call("bob", "pass_on", "ann")
    depot.world.run_for(s=1)
    depot.set("ann", depot.get("ann"))
    depot.deploy(IN_KILOS)
    depot.call("ann", "show")
    changes = depot.changes("ann")[::-1]
    causes = ["client", "reminder", "job", "job", "outbox", "operator", "migration"]
    assert [each["cause"] for each in changes] == causes
    assert changes[1]["detail"] == "weigh"
    assert changes[-1]["diff"] == [{"path": "state.grams", "old": 4, "new": 40}]


def test_an_earlier_state_comes_in_todays_version_and_can_be_set(depot):
    times = [depot.now()]
    for grams in (1, 2, 3):
        depot.call("ann", "reweigh", grams)
        times.append(depot.now())
        depot.world.skip(s=100**grams / 10)
    depot.deploy(IN_KILOS)
    assert "no stored state at that time" in depot.at("ann", times[0], code=66)
    assert [depot.at("ann", each)["state"]["grams"] for each in times[1:]] == [10, 20, 30]
    assert depot.at("ann", depot.changes("ann")[1]["at"])["state"]["grams"] == 20
    depot.set("ann", depot.at("ann", times[1]))
    assert depot.call("ann", "show") == (10, 0)
    assert "in the future" in depot.at("ann", "2999-01-01T00:00Z", code=2)
    assert "get takes NAME" in depot.run("state", "get", "migrated/ann", "--dry-run", code=2)
    with pytest.raises(SystemExit):
        depot.at("ann", "2026-03-01T09:30")


def test_a_change_without_history_is_a_gap_and_a_dormant_state_is_not(depot):
    """Covers I-1010."""
    depot.call("ann", "reweigh", 1)
    depot.call("map", "note", "key", "a")
    depot.deploy(WITHOUT)
    before = depot.now()
    depot.call("ann", "reweigh", 2)
    depot.call("old", "reweigh", 2)
    depot.call("map", "note", "key", "b")
    during = depot.now()
    assert "has a gap" in depot.at("ann", during, code=1)
    assert "has no history=" in depot.at("old", during, code=1)
    depot.deploy(PARCELS)
    after = depot.now()
    assert depot.app.starts == []
    for name in ("ann", "old", "map"):
        depot.call(name, "reweigh", 3)
    assert [depot.at(name, after)["state"]["grams"] for name in ("ann", "old")] == [2, 2]
    for time in (before, during):
        assert "has a gap" in depot.at("ann", time, code=1)
        assert "it began later" in depot.at("old", time, code=1)
    for name in ("ann", "map"):
        assert ["gap" in each for each in depot.changes(name)] == [False, True, False]


def test_history_expires_for_dormant_entities_and_after_the_option_is_removed(depot, monkeypatch):
    """Covers I-1011."""
    monkeypatch.setattr("node.persistence.hosting.history_upkeep.PAGE_EVENTS", 2)
    first = depot.now()
    for number, name in enumerate(("ann", "bob") * 5):
        depot.call(name, "sign_in", str(number), depot.app.Login("secret"))
    depot.deploy(PARCELS)
    depot.world.skip(s=6.9 * DAY_S)
    depot.call("bob", "reweigh", 1)
    depot.world.run_for(s=100)
    assert len(depot.changes("ann")) == 5
    depot.world.skip(s=2 * DAY_S)
    depot.world.run_for(s=100)
    assert (len(depot.changes("ann")), len(depot.changes("bob"))) == (0, 1)
    assert b"secret" not in b"".join(depot.values("ann"))
    assert depot.app.starts == ["/sharding/migrated/bob"]
    assert "has expired" in depot.at("ann", first, code=1)
    slept = depot.now()
    depot.call("ann", "reweigh", 2)
    assert depot.at("ann", slept)["state"]["login"]["user"] == "secret"
    depot.deploy(WITHOUT)
    depot.world.skip(s=8 * DAY_S)
    depot.world.run_for(s=100)
    assert depot.values("ann") == depot.values("bob") == []


@pytest.mark.parametrize("uptime_s", [0, 4])
def test_a_slow_reading_of_the_journals_clock_does_not_shift_the_times(
    depot, monkeypatch, uptime_s
):
    """A simulated member's own clock is decades ahead of the journal's."""

    async def late(journal):
        await asyncio.sleep(3)
        return await read(journal)

    read = MemoryJournal._clock_us
    monkeypatch.setattr(MemoryJournal, "_clock_us", late)
    depot.deploy(PARCELS)
    depot.world.run_for(s=uptime_s)
    depot.call("ann", "reweigh", 1)
    time = time_text(depot.world.run(read(depot.world.journal)) + 1000)
    depot.world.run_for(s=1)
    depot.call("ann", "reweigh", 2)
    assert depot.at("ann", time)["state"]["grams"] == 1


def test_finding_an_earlier_state_does_not_read_all_later_ones(depot, monkeypatch):
    async def counted(journal, ranges):
        pages = await read(journal, ranges)
        rows.extend(row for page in pages for row in page)
        return pages

    depot.call("ann", "reweigh", -1)
    time, read, rows = depot.now(), MemoryJournal.values, []
    depot.world.skip(s=DAY_S)
    for grams in range(200):
        depot.call("ann", "reweigh", grams)
    changes = depot.changes("ann")
    monkeypatch.setattr(MemoryJournal, "values", counted)
    assert depot.at("ann", time)["state"]["grams"] == -1
    assert 0 < len(rows) < 50
    for change in changes[:-1:37]:
        assert depot.at("ann", change["at"])["state"]["grams"] == change["arguments"]["grams"]


def test_an_erasure_deletes_the_history(depot):
    """Covers I-1011."""
    depot.call("ann", "reweigh", 1)
    time = depot.now()
    depot.call("ann", "reweigh", 2)
    depot.call("ann", "forget")
    assert depot.values("ann") == []
    depot.call("ann", "reweigh", 3)
    assert len(depot.changes("ann")) == 1
    assert "no stored state at that time" in depot.at("ann", time, code=66)


def test_without_the_option_nothing_is_stored(depot):
    depot.deploy(WITHOUT)
    depot.call("ann", "reweigh", 1)
    assert depot.values("ann") == []
    assert "add history=" in depot.run("state", "history", "migrated/ann")


@message("history.append")
class Append:
    text: str


class Large(DurableActor[str], history=timedelta(hours=1)):
    @on(Append)
    def append(self, msg):
        self.state += msg.text


def test_a_record_does_not_count_towards_the_limit_and_a_spawned_actor_expires_its_own():
    def records():
        head = world.run(world.journal.head(Name("tenure", "large", b"")))
        return head.seq, world.run(world.journal.values([Range(head, b"Ur", b"Us", 1)]))[0][0][1]

    with World(seed=1, nodes="a") as world:
        system = world.system()
        ref = world["a"].call(lambda: system.spawn(Large, persistence_id="large"))
        for text in ("x" * 900_000, "y"):
            world["a"].call(ref.tell, Append(text))
        world.run_for(s=1)
        seq, newest = records()
        assert (seq, len(newest) > 900_000) == (2, True)
        world.skip(s=7200)
        world.run_for(s=100)
        assert len(records()[1]) < 20


def test_the_expiry_gives_up_an_actor_that_stops_meanwhile(monkeypatch):
    async def stopping(journal, ranges):
        if world.now > 3600:
            reads.append(ranges)
            system.stop(ref)
            await asyncio.sleep(0.1)
        return await read(journal, ranges)

    monkeypatch.setattr("node.persistence.hosting.history_upkeep.PAGE_EVENTS", 2)
    read, reads = MemoryJournal.values, []
    monkeypatch.setattr(MemoryJournal, "values", stopping)
    with World(seed=1, nodes="a") as world:
        system = world.system()
        ref = world["a"].call(lambda: system.spawn(Large, persistence_id="large"))
        for text in "abcdef":
            world["a"].call(ref.tell, Append(text))
        world.run_for(s=1)
        world.skip(s=7200)
        world.run_for(s=100)
        assert 0 < len(reads) < 10


@pytest.mark.parametrize(
    ("base", "kept", "error"),
    [
        (DurableActor, 7, "history=7"),
        (DurableActor, timedelta(0), "positive"),
        (PersistentActor, timedelta(1), "remove history="),
    ],
)
def test_an_invalid_option_is_refused(base, kept, error):
    with pytest.raises(TypeError, match=error):
        type("Wrong", (base,), {}, history=kept)


@dataclass
class Cash:
    cents: int


@dataclass
class Card:
    cents: int


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ([*range(500)], [*range(499), 0], [{"path": "s[499]", "old": 499, "new": 0}]),
        ([1, 2, 3], [2, 3], [{"path": "s[0]", "old": 1}]),
        ({"a": {1}}, {"a": {1, 2}}, [{"path": 's["a"]', "new": 2}]),
        ([float("nan"), 1], [float("nan"), 2], [{"path": "s[1]", "old": 1, "new": 2}]),
        (Cash(1), Card(1), [{"path": "s.__class__", "old": "Cash", "new": "Card"}]),
    ],
)
def test_differences_name_only_what_has_changed(old, new, expected):
    assert list(differences(old, new, "s")) == expected
