"""SQL tables and the map changes of projections, through deploys and crashes."""

import json
import random
import re

import pytest

from node import DurableMap, SettingsError
from node.journal.store import Range
from node.services.projections import entities
from tests.scenarios.persistence import billing
from tests.scenarios.persistence.billing import (
    FILL,
    Billing,
    Forget,
    Migrated,
    migrated,
    name_of,
    to_cents,
)
from tests.scenarios.persistence.erasers import Board, Tally
from tests.scenarios.persistence.tenants import Tenant, with_table
from tests.support.marks import slow_after_first


def test_a_table_begins_with_existing_data_and_follows_changes_and_erasures():
    with Billing(Tenant) as world:
        for each in "abc":
            world.do(each, FILL % 2)
        world.deploy(with_table)
        assert world.maps() == {each: {"0": "open", "1": "open"} for each in "abc"}
        world.do("a", "self.invoices['0'] = 'paid'; del self.invoices['1']")
        world.do("b", "self.erase()")
        world.run(world.system().journal.erase("tables.tenant", "c"))
        assert world.maps() == {"a": {"0": "paid"}}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
def test_it_equals_the_entities_after_any_mix_of_changes_and_faults(seed, monkeypatch, caplog):
    """Members `b` and `c` switch the option on and off, so some changes have no event."""
    monkeypatch.setattr(entities, "PAGE_ENTRIES", 20)
    monkeypatch.setattr(entities, "STATES_TOGETHER", 2)
    rng = random.Random(seed)
    with Billing(nodes="a b c", seed=seed) as world:
        for step in range(400):
            key = str(rng.randrange(40))
            weights = {
                f"self.invoices[{key!r}] = '{step:03}'": 20,
                f"self.invoices.pop({key!r}, 0)": 8,
                FILL % int(key): 4,
                "self.state.price += 1": 3,
                f"self.invoices.clear(); self.invoices[{key!r}] = ''": 1,
                "self.erase()": 1,
                "self.context.passivate()": 2,
            }
            world.do(rng.choice("uvwxyz"), *rng.choices([*weights], weights.values()))
            world.run_for(s=rng.choice([0, 0, 0.02]))
            if step % 70 == 30:
                node = rng.choice("abc")
                world.setup = with_table if node == "a" else rng.choice([with_table, Tenant])
                rng.choice([world.crash, world.leave])(node)
                world.restart(node)
                world.until_all_up().run_for(s=12)
            if step % 40 == 39:
                found = world.maps()
                for each in "uvwxyz":
                    assert found.get(each) == world.run(world.tenants[each].entries(), node="web")
    assert not re.search("lost rows|cannot follow", caplog.text)


@pytest.mark.slow
def test_it_finds_the_last_changes_of_a_member_without_the_option():
    with Billing(nodes="a b") as world:
        world.replace("b", Tenant)
        world.run_for(s=30)
        for status in ("open", "paid"):
            for each in "uvwxyz":
                world.do(each, f"self.invoices['0'] = {status!r}")
            if status == "paid":
                assert world.system("b").journal_state()["actors"]
                world.crash("b")
                world.run_for(s=1)
            assert world.maps() == {each: {"0": status} for each in "uvwxyz"}


def test_it_shows_dormant_entities_as_each_release_reads_them():
    with Billing() as world:
        world.do("a", "self.state.price += 2; self.state.old['x'] = 'due';" + FILL % 1)
        world.do("b", "self.state.price -= 1")
        before = world.rows("SELECT state, error FROM tenants ORDER BY id"), world.maps()
        world.deploy(migrated)
        good, bad = world.rows("SELECT state, error FROM tenants ORDER BY id")
        assert (good, world.maps()) == (("200", None), {"a": {"0": 4, "x": 3}, "b": {}})
        assert json.loads(bad[0])["price"] == "-1"
        assert "a negative price" in bad[1]
        world.deploy(with_table)
        assert (world.rows("SELECT state, error FROM tenants ORDER BY id"), world.maps()) == before


@pytest.mark.slow
@pytest.mark.parametrize("limit", [None, "ENTRIES_MAX", "COMMIT_BYTES_MAX"])
def test_a_row_has_an_error_whenever_a_recovery_cannot_migrate_its_entity(limit, monkeypatch):
    with Billing() as world:
        world.do("a", f"self.state.old[{'x' if limit else '0'!r}] = 'due';" + FILL % 1)
        if limit:
            monkeypatch.setattr(f"node.storage.state.rewriting.{limit}", 1)
        world.deploy(migrated)
        ((error,),) = world.rows("SELECT error FROM tenants")
        assert re.search("exceed 1 |limit is 1;" if limit else "exists already", error)


def test_it_stays_right_when_a_migration_is_stored():
    with Billing() as world:
        world.do("a", "self.state.old['x'] = 'due';" + FILL % 1)
        world.deploy(migrated)
        world.catch_up()
        entity = world.system().cluster.sharding.get("tables.tenant")["a"]
        world.run(entity.ask(Forget("x"), 30))
        assert world.maps() == {"a": {"0": 4}}


def test_damage_affects_only_its_row_also_in_a_rebuild():
    with Billing() as world:
        for each in "abc":
            world.do(each, FILL % 1)
        world.rows("CREATE INDEX prices ON tenants (json_extract(state, '$.price'))")
        world.journal.damage_event(name_of("a"), 1)
        world.journal.damage_value(name_of("b"), b"Mk0\0\0")
        world.run(world.system().cluster.projections.get("table.tenants").rebuild())
        found = world.rows("SELECT id, state IS NULL, error IS NULL FROM tenants ORDER BY id")
        assert found == [("a", 1, 0), ("b", 1, 0), ("c", 0, 1)]
        assert world.rows("SELECT 1 FROM sqlite_schema WHERE name = 'prices'")
        assert world.system().counters()["projection row errors"]


def test_a_singleton_has_the_empty_id():
    with Billing(lambda system: system.host(Board, table="tenants")) as world:
        assert world.run(world.system().singleton(Board).get()) == 1
        assert world.rows("SELECT * FROM tenants") == [("", 1, "1", None)]


@pytest.mark.parametrize(
    ("cls", "name", "text"),
    [
        *((Tenant, each, "invalid table name") for each in ("", 'a"b', "A", "tenure_leases", True)),
        (Tally, "tallies", "stores no state"),
        (Board, "tenants", "other arguments"),
    ],
)
def test_an_invalid_table_is_refused(cls, name, text):
    with Billing() as world:

        async def host(system):
            with_table(system)
            system.host(cls, table=name)

        with pytest.raises(SettingsError, match=text):
            world.run(host(world.system()))


class Follower:
    def __init__(self):
        self.changes, self.seqs, self.refused = [], [], None

    def handle(self, page, database):
        assert all(each.entity_id != self.refused for each in page.maps)
        self.changes += page.maps
        self.seqs += [entry.seq for entry in page]

    def setup(self, system, maps=True):
        system.host(Tenant)
        system.cluster.projections.start(
            name="view", source=Tenant, handler=self.handle, store="sqlite:view.db", maps=maps
        )


@pytest.mark.parametrize("size", slow_after_first([10, 2500]))
def test_a_handler_gets_only_the_changed_entries_also_after_a_restart(size):
    follower = Follower()
    with Billing(follower.setup) as world:
        for code in (FILL % size, "del self.invoices['1']; self.invoices['2'] = 'paid'"):
            world.do("a", code)
            world.catch_up("view")
            world.deploy(follower.setup)
        world.do("a", "self.state.price += 1")
        world.catch_up("view")
        whole = ("a", True, {str(n): "open" for n in range(size)}, [])
        assert follower.changes == [whole, ("a", False, {"2": "paid"}, ["1"])]
        assert follower.seqs == [1, 2, 3]


@pytest.mark.slow
def test_the_log_stays_short():
    with Billing() as world:
        for number in range(300):
            world.do("a", f"self.invoices['{number % 5}'] = '{number}'")
        head = world.run(world.journal.head(name_of("a")))
        (log,) = world.run(world.journal.values([Range(head, b"Mc", b"Md")]))
        assert 5 <= len(log) <= 70


@pytest.mark.slow
def test_an_existing_projection_gets_the_maps_and_can_skip_one_for_good():
    follower = Follower()
    with Billing(lambda system: follower.setup(system, maps=False)) as world:
        for each in "abc":
            world.do(each, FILL % 1)
        world.catch_up("view")
        follower.refused = "b"
        world.deploy(follower.setup)
        world.run_for(s=10)
        projection = world.system().cluster.projections.get("view")
        status = world.run(projection.status())
        assert (status.entity_id, status.seq, status.has_caught_up) == ("b", 1, False)
        world.run(projection.skip("b", 1))
        world.deploy(follower.setup)
        world.catch_up("view")
        assert ([each.entity_id for each in follower.changes], follower.seqs) == (
            ["a", "c"],
            [1] * 3,
        )


def test_it_follows_a_corrected_migration(monkeypatch):
    def to_length(old: str) -> int:
        return 2 * len(old)

    class Corrected(Migrated, upgrades=[to_cents, DurableMap.upgrade(to_length)]):
        invoices = DurableMap[str, int]()

    with Billing() as world:
        world.do("a", FILL % 1)
        world.deploy(migrated)
        assert world.maps() == {"a": {"0": 4}}
        monkeypatch.setattr(billing, "Migrated", Corrected)
        world.deploy(migrated)
        assert world.maps() == {"a": {"0": 8}}


@pytest.mark.parametrize("nodes", ["a", "a b"])
def test_two_tables_share_a_database_on_one_member_or_on_two(nodes):
    def setup(system):
        system.host(Tenant)
        for name, node in (("first", nodes[0]), ("second", nodes[-1])):
            if system.settings.name == node:
                system.cluster.projections.table(name=name, source=Tenant)

    with Billing(setup, nodes) as world:
        for each in "uvwxyz":
            world.do(each, FILL % 1)
        world.run_for(s=3)
        both = world.database().execute("SELECT id FROM first JOIN second USING (id)").fetchall()
        assert (len(both), world.failures) == (6, [])


def test_a_table_waits_for_the_transaction_of_another_process():
    with Billing() as world:
        world.rows("BEGIN IMMEDIATE")
        world.do("a", FILL % 1)
        world.run_for(s=2)
        world.database().execute("COMMIT")
        assert (world.maps(), world.failures) == ({"a": {"0": "open"}}, [])
