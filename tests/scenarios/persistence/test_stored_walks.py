"""Walks over all entities are not repeated at a restart, and still find all that they must."""

import asyncio
from datetime import timedelta

import pytest

from node.journal.memory import MemoryJournal
from node.journal.store import Name, Range
from node.persistence.hosting import history_upkeep
from node.services.projections import sweeps, upkeep
from node.storage.formats.history import Record
from node.testkit import World
from tests.scenarios.persistence.orders import TYPE, Order, Plain, change, count_reads, hosting, ids

DAY_S = 86_400
IDS = ids(30)
SAMPLES = 2  # the entities that a start reads: one for the check of the map, and one for the audit
FACTOR = 10


def scaled(old: int) -> int:
    return FACTOR * old


class Scaled(Order, upgrades=[scaled]):
    pass


def corrected(old: int) -> int:
    return 10 * FACTOR * old


class Corrected(Order, upgrades=[corrected]):
    pass


class Shop(World):
    def __init__(self, setup, nodes="a", note="new"):
        super().__init__(1, nodes, setup=setup, one_host=True)
        self.until_all_up().change(IDS, note=note)
        self.run_for(s=3)

    def change(self, entity_ids, **values):
        self.run(change(self.system("a"), entity_ids, **values), node="a")

    def column(self, query="SELECT state FROM orders"):
        self.run(self.system("a").cluster.projections.get("table.orders").caught_up(), node="a")
        return [value for (value,) in self.database().execute(query)]

    def records(self, entity_id):
        """Return the history, newest first, as "mark" or "change"."""
        head = self.run(self.journal.head(Name("tenure", TYPE, entity_id.encode())))
        (rows,) = self.run(self.journal.values([Range(head, b"Ur", b"Us")]))
        return ["change" if Record.decode(data).cause else "mark" for _, data in rows]

    def pass_days(self, count):
        self.skip(s=count * DAY_S)
        self.run_for(s=5)


@pytest.fixture
def reads(monkeypatch):
    return count_reads(monkeypatch, MemoryJournal)


@pytest.mark.parametrize("how", ["rolling", "full stop", "crash"])
def test_a_restart_reads_no_dormant_entity(how, reads):
    with Shop(hosting(), "a b c") as world:
        reads.clear()
        if how == "crash":
            world.crash("a")
            world.restart("a")
        else:
            world.deploy(hosting(), rolling=how == "rolling")
        world.until_all_up().run_for(s=5)
        assert world.column() == ["1"] * len(IDS)
        assert len(reads) <= SAMPLES


def test_a_map_without_entries_is_searched_once(reads, monkeypatch):
    monkeypatch.setattr("node.storage.maps.samples.SCANS_PER_READ", 5)
    with Shop(hosting(Plain, None), note="") as world:
        for expected in (len(IDS), 0):
            reads.clear()
            world.deploy(hosting(Plain, None))
            world.run_for(s=1)
            assert len(reads) == expected


def test_a_migration_is_followed_once_and_again_when_it_is_corrected(reads):
    with Shop(hosting()) as world:
        world.deploy(hosting(Scaled))
        assert set(world.column()) == {"10"}
        reads.clear()
        world.deploy(hosting(Scaled))
        assert set(world.column()) == {"10"}
        assert len(reads) <= SAMPLES
        world.deploy(hosting(Corrected))
        assert set(world.column()) == {"100"}


def test_a_rebuild_follows_a_corrected_constant_of_a_migration(monkeypatch):
    with Shop(hosting()) as world:
        world.deploy(hosting(Scaled))
        assert set(world.column()) == {"10"}
        monkeypatch.setitem(globals(), "FACTOR", 100)
        world.deploy(hosting(Scaled))
        world.run(world.system().cluster.projections.get("table.orders").rebuild())
        assert world.column() == ["100"] * len(IDS)


@pytest.mark.parametrize("has_file", [False, True])
def test_a_migration_is_followed_if_only_its_body_changes(has_file, tmp_path):
    file = tmp_path / "migrations.py"
    with Shop(hosting()) as world:
        for factor in ("7", "70"):
            text = f"def scale(old: int) -> int:\n    return {factor} * old\n"
            if has_file:
                file.write_text(text)
            exec(compile(text, file, "exec"), scope := {"__name__": "migrations"})
            world.deploy(hosting(type("Release", (Order,), {}, upgrades=[scope["scale"]])))
            assert set(world.column()) == {factor}


@pytest.mark.parametrize("setup", [hosting(Order, None), hosting(Plain)], ids=["history", "table"])
def test_an_interrupted_walk_resumes(setup, reads, monkeypatch):
    async def slowly(*arguments, **options):
        await asyncio.sleep(0.05)
        return await streams(*arguments, **options)

    streams = MemoryJournal.streams
    monkeypatch.setattr(MemoryJournal, "streams", slowly)
    for module in (history_upkeep, sweeps):
        monkeypatch.setattr(module, "PAGE_EVENTS", 2)
    monkeypatch.setattr(history_upkeep, "SAVE_EVERY_S", 0)
    with Shop(setup) as world:
        world.deploy(hosting(Plain, None))
        world.leave("a")
        reads.clear()
        world.setup = setup
        world.restart("a")
        world.run_until(lambda: reads["014"] and reads["016"])
        world.crash("a")
        assert not reads["028"]
        reads.clear()
        world.restart("a")
        world.until_all_up().run_for(s=10)
        assert reads.keys() >= set(IDS[18:])
        assert len(reads.keys() & IDS[:14]) <= SAMPLES


@pytest.mark.parametrize("rolling", [False, True])
def test_the_changes_of_a_release_without_the_options_are_found(rolling, reads):
    """Covers I-993."""
    with Shop(hosting(), "a b") as world:
        world.deploy(hosting(Plain, None), rolling=rolling)
        world.change(IDS[:10])
        world.change(IDS, amount=0, note="silent")
        world.deploy(hosting(), rolling=rolling)
        world.run_for(s=3)
        assert world.column("SELECT value FROM orders_map") == ['"silent"'] * len(IDS)
        assert [world.records(each) for each in IDS[:10]] == [["mark", "change"]] * 10


def test_a_new_instance_tries_only_the_failed_rows_again(reads):
    with Shop(hosting()) as world:
        world.column("CREATE UNIQUE INDEX large ON orders (state) WHERE state <> '1'")
        world.change(["020", "021"])
        assert len(world.column("SELECT id FROM orders WHERE error IS NOT NULL")) == 1
        world.leave("a")
        world.database().execute("DROP INDEX large")
        reads.clear()
        world.restart("a")
        assert world.until_all_up().column().count("2") == 2
        assert len(reads) <= SAMPLES + 1
        assert not world.column("SELECT 1 FROM tenure_projections_marks WHERE form = '[]'")


def test_frequent_restarts_do_not_keep_the_audit_from_the_last_rows(reads, monkeypatch):
    monkeypatch.setattr(sweeps, "PAGE_EVENTS", 12)
    monkeypatch.setattr(upkeep, "AUDIT_PAUSE_S", 5)
    with Shop(hosting()) as world:
        world.column("DELETE FROM orders WHERE id = '029'")
        for _ in range(3):
            world.deploy(hosting())
            world.run_for(s=8)
        assert len(world.column()) == len(IDS)


def test_history_expires_without_reading_the_entities_that_have_none_left(reads):
    with Shop(hosting(table=None)) as world:
        for days in (9, 2, 2):
            world.deploy(hosting(table=None))
            world.pass_days(days)
        assert [world.records(each) for each in IDS] == [["mark"]] * len(IDS)
        reads.clear()
        world.change(["007"], amount=0, note="late")
        for days in (3, 3, 3):
            assert world.records("007") == ["change", "mark"]
            world.pass_days(days)
        assert (world.records("007"), [*reads]) == (["mark"], ["007"])


def test_history_expires_for_an_entity_that_has_run_for_longer_than_the_period():
    def setup(system):
        system.cluster.sharding.start(type_name=TYPE, actor=Order, idle_s=None)

    with Shop(setup) as world:
        for days in (9, 2):
            world.pass_days(days)
        assert world.system().journal_state()["actors"] == len(IDS)
        world.change(["007"])
        world.pass_days(9)
        assert world.records("007") == ["mark"]


def test_a_shorter_period_applies_to_dormant_entities_at_once():
    class Brief(Plain, history=timedelta(days=1)):
        pass

    with Shop(hosting(table=None)) as world:
        world.skip(s=timedelta(hours=25))  # the daily walk has just ended
        world.run_for(s=70)
        assert world.records("007") == ["change"]
        world.deploy(hosting(Brief, None))
        world.run_for(s=5)
        assert world.records("007") == ["mark"]


def test_history_expires_again_after_a_restore():
    with Shop(hosting(table=None)) as world:
        backup = world.journal.backup()
        for days in (9, 2, 2):
            world.pass_days(days)
        world.journal.restore(backup)
        assert world.records("007") == ["change"]
        world.run_for(s=100)
        assert world.records("007") == ["mark"]


def test_a_table_that_is_restored_from_before_a_migration_follows_it_again(reads):
    with Shop(hosting()) as world:
        backup = world.database("sqlite:backup.db")
        world.database().backup(backup)
        world.deploy(hosting(Scaled))
        assert set(world.column()) == {"10"}
        backup.backup(world.database())
        world.run_for(s=7)
        assert set(world.column()) == {"10"}
