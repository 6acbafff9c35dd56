"""An entity with a reminder for every deadline. Its costs are counted in steps of Python code."""

import asyncio
import contextlib
import sys
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest

from node import ActorFailedError, DurableMap, Entity, command, query
from node.journal.memory import MemoryJournal
from node.journal.sqlite import SqliteJournal
from node.journal.sqlite_operations import SqliteOperations
from node.journal.store import Name, Span
from node.storage.maps import contents
from node.storage.work import reminders
from node.storage.work.alarms import UNDER_WAY_MAX
from node.storage.work.attempts import read_record, record_key
from node.storage.work.life_cycle import NEW
from node.testkit import World
from tests.support.many_reminders import check_erasure, check_pages
from tests.support.work_commands import Operator

NAME = Name("tenure", "many-show", b"final")
FEW, MANY = 2500, 10_000
app = SimpleNamespace()


class Show(Entity[int], name="many-show", shard_count=1):
    holds = DurableMap[int, str]()

    def pre_start(self):
        app.starts += 1

    @command
    def hold(self, first: int, count: int, delay_s: float, note: str = "") -> None:
        self.state += 1
        for seat in range(first, first + count):
            self.reminders.once(f"hold/{seat}", delay_s, self.release.message(seat, note))

    @command
    def move(self, old: int, new: int) -> None:
        self.reminders.cancel(f"hold/{old}")
        self.reminders.once(f"hold/{new}", 900, self.release.message(new, ""))

    @command
    def note(self, seat: int) -> None:
        self.holds[seat] = "buyer"

    @command
    def buy(self, seat: int) -> None:
        self.reminders.cancel(f"hold/{seat}")

    @command(internal=True)
    def release(self, seat: int, note: str) -> None:
        if seat in app.broken:
            raise ValueError("broken")
        app.fired.append(seat)

    @command
    def notify_all(self, count: int) -> None:
        for seat in range(count):
            self.reminders.once(f"notify/{seat}", 1, self.notify.message(seat))

    @command(internal=True)
    async def notify(self, seat: int) -> None:
        await asyncio.sleep(0.02)
        app.fired.append(seat)

    @command
    def close(self) -> None:
        self.erase()

    @query
    def changes(self) -> int:
        return self.state


@contextlib.contextmanager
def site(count, delay_s=900.0):
    vars(app).update(starts=0, fired=[], broken=set())
    with World(seed=1, nodes="a", setup=lambda system: system.host(Show, idle_s=30)) as world:
        show = world.until_all_up().client("web").entities(Show)["final"]
        world.call = lambda call: world.run(call, node="web")
        for first in range(0, count, 500):
            world.call(show.hold(first, min(500, count - first), delay_s))
        yield world, show


def stored(world):
    head = world.run(world.journal.head(NAME))
    return world.run(world.journal.load([Span(head, head.seq)]))[0].reminders


@contextlib.contextmanager
def steps():
    """Count calls, resumptions and jumps: the `total`, and the `most` in one callback of a loop."""
    found, monitoring = SimpleNamespace(total=0, most=0, began=0), sys.monitoring
    events = monitoring.events
    counted, tool = (events.PY_START, events.PY_RESUME, events.JUMP), 4

    def count(code, *_):
        found.total += 1
        if code is asyncio.Handle._run.__code__:
            found.began = found.total
        elif found.total - found.began > found.most:
            found.most += 1

    monitoring.use_tool_id(tool, "steps")
    try:
        for event in counted:
            monitoring.register_callback(tool, event, count)
        monitoring.set_events(tool, sum(counted))
        yield found
    finally:
        monitoring.free_tool_id(tool)


@pytest.fixture(scope="module")
def costs():
    """The steps of each operation, with few and with many reminders."""

    def measure(count):
        found = {}
        with site(count) as (world, show):
            world.call(show.hold(count, 1, 1))
            world.run_for(s=2)
            with steps() as found["set"]:
                world.call(show.hold(count, 1, 1))
            with steps() as found["fire"]:
                world.run_for(s=2)
            with steps() as found["cancel"]:
                world.call(show.buy(7))
            with steps() as found["passivate"]:
                world.run_for(s=90)
            with steps() as found["start"]:
                world.call(show.hold(7, 1, 900))
            assert (app.starts, app.fired) == (2, [count, count])
            with steps() as found["erase"]:
                world.call(show.close())
                world.run_for(s=1)
            assert stored(world) == {}
        return found

    return measure(FEW), measure(MANY)


@pytest.mark.slow
@pytest.mark.core
def test_one_reminder_costs_the_same_among_many_and_nothing_blocks_the_loop(costs):
    """Covers I-1900."""
    few, many = costs
    for what in ("set", "cancel", "fire"):
        assert many[what].total < 1.2 * few[what].total, what
    for what in ("start", "passivate", "erase"):
        assert many[what].total < MANY / FEW * few[what].total, what
        assert many[what].most < 1.2 * few[what].most, what


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize("how", ["running", "passivated", "held"])
def test_a_burst_fires_each_reminder_once_in_order_and_lets_callers_in(how):
    """Covers I-1901."""
    with site(0) as (world, show):
        if how == "held":
            until = world.wall_time + timedelta(seconds=20)
            world.settings = replace(world.settings, hold_timers_until=until.isoformat())
            world.deploy(lambda system: system.host(Show))
        world.journal_faults().delay_s = 0.02  # so that due reminders pile up
        for first in range(2000, -1, -500):  # which is not the order of their keys
            world.call(show.hold(first, 500, 200 if how == "passivated" else 5))
        world.run_until(lambda: app.fired, within_s=300)
        assert how != "held" or world.wall_time >= until
        world.run_for(s=5)
        before = len(app.fired)
        world.call(show.buy(0))
        assert len(app.fired) - before < 2 * UNDER_WAY_MAX
        world.run_for(s=200)
        assert sorted(app.fired) == list(range(1, 2500))
        batches = [seat // 500 for seat in app.fired]
        assert batches == sorted(batches, reverse=True)
        assert stored(world) == {}


def test_a_caller_does_not_wait_for_a_whole_burst_of_slow_handlers():
    with site(0) as (world, show):
        world.call(show.notify_all(600))
        world.run_for(s=4)
        before = len(app.fired)
        world.call(show.buy(0))
        assert 0 < len(app.fired) - before <= UNDER_WAY_MAX + 1
        world.run_for(s=20)
        assert app.fired == list(range(600))


def test_each_entry_of_a_map_may_have_a_reminder():
    assert reminders.REMINDERS_MAX == contents.ENTRIES_MAX
    assert reminders.BYTES_MAX == contents.BYTES_MAX


@pytest.mark.parametrize("limit", ["reminders", "bytes", "entries"])
def test_a_full_entity_refuses_the_command_without_a_restart(monkeypatch, limit):
    """Covers I-1902."""
    with site(5) as (world, show):
        before = stored(world).keys()
        size = sum(len(key) + len(row.data) for key, row in stored(world).items())
        module, name, value, text = {
            "reminders": (reminders, "REMINDERS_MAX", 6, "has 6 reminders"),
            "bytes": (reminders, "BYTES_MAX", size * 6 // 5, f"the limit is {size * 6 // 5}"),
            "entries": (contents, "ENTRIES_MAX", 0, "would have 1 entries"),
        }[limit]
        monkeypatch.setattr(module, name, value)
        with pytest.raises(ActorFailedError, match=text) as refusal:
            world.call(show.note(1) if limit == "entries" else show.hold(5, 2, 1))
        assert refusal.value.type_name == "PersistError"
        world.run_for(s=5)
        assert (world.call(show.changes()), stored(world).keys(), app.fired) == (1, before, [])
        world.call(show.hold(5, 1, 900))  # it is full now
        world.call(show.hold(0, 6, 900))
        world.call(show.move(0, 9))
        assert (len(stored(world)), app.starts) == (6, 1)


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize("is_custom", [False, True])
def test_an_erasure_leaves_no_reminder_and_no_history(monkeypatch, tmp_path, capsys, is_custom):
    """A custom journal has neither pages nor ranges. Covers I-1903."""
    if is_custom:
        load = SqliteOperations._load
        monkeypatch.setattr(MemoryJournal, "_can_erase_reminders", False)
        monkeypatch.setattr(
            MemoryJournal, "_load", lambda it, span: load(it, span._replace(reminders_from=None))
        )
    with site(FEW, 5000) as (world, show):
        operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
        app.broken.add(999)
        world.call(show.hold(999, 1, 0))
        world.run_for(s=5)
        assert [row["key"] for row in operator.items()] == ["hold/999"]
        world.call(show.close())
        assert (stored(world), operator.items()) == ({}, [])
        # The next reminder under this key would inherit its failures.
        head = world.run(world.journal.head(NAME))
        (record,) = world.run(world.journal.receipts([(head, record_key(b"hold/999"))]))
        assert read_record(record).status == NEW


@pytest.mark.slow
@pytest.mark.core
def test_an_operator_finds_one_failing_reminder_among_many(monkeypatch, tmp_path, capsys):
    """Covers I-1904."""
    with site(18_000, 5000) as (world, show):
        app.broken.add(9999)  # its key is the last
        world.call(show.hold(9999, 1, 0))
        world.run_for(s=0.5)
        world.deploy(lambda system: system.host(Show))
        operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
        (row,) = operator.items()
        assert (row["key"], row["status"]) == ("hold/9999", "failing")
        operator.act("discard", row)
        assert (operator.items(), len(stored(world))) == ([], 17_999)


def test_an_erasure_that_shares_its_commit_leaves_no_reminder():
    with site(1100) as (world, show):
        world.journal_faults().delay_s = 0.1  # the calls behind the first are committed together

        async def calls():
            await asyncio.gather(*(show.hold(2000 + n, 1, 900) for n in range(9)), show.close())

        world.call(calls())
        assert stored(world) == {}


def test_damage_on_a_later_page_stops_the_start():
    with site(1100) as (world, show):
        world.run_for(s=90)
        world.journal.damage_reminder(NAME, b"hold/999")
        with pytest.raises(ActorFailedError, match="hold/999"):
            world.call(show.buy(1))


@pytest.mark.parametrize("check", [check_pages, check_erasure])
async def test_many_reminders_in_sqlite(tmp_path, check):
    journal = SqliteJournal(tmp_path / "journal.db")
    try:
        await check(journal)
    finally:
        await journal.close()
