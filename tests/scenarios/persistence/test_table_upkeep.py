"""An SQL table resolves false conflicts, retries refused rows, and restores lost ones."""

import random

import pytest

from node.management.metrics import exposition
from node.persistence.reader import erase_stream
from node.services.projections import entities, sweeps
from node.services.projections.source import Source
from tests.scenarios.persistence.billing import FILL, Billing, migrated, name_of
from tests.scenarios.persistence.tenants import Tenant, with_table
from tests.support.marks import slow_after_first

SEAT = "json_extract(state, '$.old.seat')"


class Seating(Billing):
    def __init__(self, **seats):
        super().__init__()
        self.rows(f"CREATE UNIQUE INDEX seats ON tenants ({SEAT})")
        self.sit(**seats)
        self.catch_up()

    def sit(self, **seats):
        for entity_id, seat in seats.items():
            self.do(entity_id, f"self.state.old['seat'] = {seat!r}")

    def seats(self):
        """Return each entity's seat, with a `!` if it has an error."""
        query = f"SELECT id, coalesce({SEAT}, '') || iif(error IS NULL, '', '!') FROM tenants"
        return dict(self.rows(query))

    def error(self):
        return self.run(self.system().cluster.projections.get("table.tenants").status()).error

    def reports(self):
        return self.system().counters().get("projection row errors", 0)


def limit_pages(monkeypatch, size):
    read = Source.read
    monkeypatch.setattr(Source, "read", lambda source, after, _: read(source, after, size))
    monkeypatch.setattr(sweeps, "STATES_TOGETHER", size)


@pytest.mark.parametrize("together", [1, *slow_after_first([2, 100])])
def test_entities_that_exchange_values_in_a_backlog_are_no_conflict(together, monkeypatch):
    """Covers I-991."""
    limit_pages(monkeypatch, together)
    with Seating(a="1", b="2", c="3", d="4", e="5") as world:
        world.deploy(Tenant)
        world.sit(a="free", e="1")
        world.sit(a="5", b="free", c="2", d="3")
        world.sit(b="4")
        world.do("c", FILL % 1)
        world.deploy(with_table)
        assert world.seats() == {"a": "5", "b": "4", "c": "2", "d": "3", "e": "1"}
        assert (world.maps()["c"], world.error(), world.reports()) == ({"0": "open"}, "", 0)


def test_two_entities_that_were_refused_apart_are_written_together(monkeypatch):
    limit_pages(monkeypatch, 1)
    with Seating(a="1", b="2") as world:
        world.sit(a="2")
        assert world.seats() == {"a": "1!", "b": "2"}
        world.sit(b="1")
        assert (world.seats(), world.error()) == ({"a": "2", "b": "1"}, "")


def test_the_previous_map_entries_of_a_refused_entity_give_way():
    with Seating() as world:
        world.rows("CREATE UNIQUE INDEX invoices ON tenants_map (value)")
        for entity_id, value in ("a1", "b2", "b1", "c2"):
            world.do(entity_id, f"self.invoices['k'] = {value!r}")
            world.catch_up()
        assert world.maps() == {"a": {"k": "1"}, "b": {}, "c": {"k": "2"}}


def test_a_real_conflict_is_reported_until_the_other_entity_ends_it():
    """Covers I-991."""
    with Seating(a="1", b="2") as world:
        world.sit(b="1", c="3")
        assert world.seats() == {"a": "1", "b": "2!", "c": "3"}
        world.run_for(s=40)
        assert ("'b'" in world.error(), world.reports()) == (True, 1)
        assert 'failing{projection="table.tenants"} 1' in str(
            world["a"].call(exposition, world.system())
        )
        world.deploy(with_table)
        assert (world.seats()["b"], "'b'" in world.error()) == ("2!", True)
        world.sit(a="4")
        assert (world.seats(), world.error()) == ({"a": "4", "b": "1", "c": "3"}, "")


def test_the_previous_row_of_a_refused_entity_stays_until_another_needs_its_value():
    with Seating(a="1", b="2", c="3", d="4") as world:
        world.deploy(Tenant)
        world.sit(b="1", c="4", d="3")
        world.deploy(with_table)
        assert world.seats() == {"a": "1", "b": "2!", "c": "4", "d": "3"}
        world.sit(c="2")
        assert world.seats() == {"a": "1", "b": "!", "c": "2", "d": "3"}


@pytest.mark.parametrize("is_commanded", slow_after_first([False, True]))
def test_a_refused_row_is_written_after_its_index_is_dropped(is_commanded):
    with Seating(a="1", b="1") as world:
        world.run_for(s=5)
        world.rows("DROP INDEX seats")
        if is_commanded:
            world.run(world.system().cluster.projections.get("table.tenants").retry())
        else:
            world.run_for(s=31)
        assert (world.seats(), world.error()) == ({"a": "1", "b": "1"}, "")


def test_an_unreadable_entity_is_an_error_of_the_table_until_it_is_erased():
    with Seating() as world:
        world.do("a", "self.state.price -= 1")
        world.deploy(migrated)
        world.catch_up()
        assert "'a'" in world.error()
        world.run(world.system().journal.erase("tables.tenant", "a"))
        assert (world.seats(), world.error()) == ({}, "")


@pytest.mark.long
@pytest.mark.parametrize("seed", range(3))
def test_random_moves_without_a_conflict_leave_no_error(seed, monkeypatch):
    limit_pages(monkeypatch, seed + 1)
    rng, seats = random.Random(seed), dict(zip("stuvwxyz", "01234567", strict=True))
    with Seating(**seats) as world:
        for _ in range(8):
            world.deploy(rng.choice([Tenant, with_table]))
            for entity_id in rng.choices([*seats], k=30):
                (seats[entity_id],) = set("012345678") - set(seats.values())
                world.sit(**{entity_id: seats[entity_id]})
            assert not world.reports()
            world.deploy(with_table)
            assert (world.seats(), world.reports()) == (seats, 0)


LOSSES = [
    "DELETE FROM tenants; DELETE FROM tenants_map",
    "DELETE FROM tenants",
    "DELETE FROM tenants_map",
    "DELETE FROM tenants_map WHERE id = 'c' AND key = '0'",
]


@pytest.mark.parametrize("loss", slow_after_first(LOSSES))
@pytest.mark.parametrize("restarts", [False, True])
def test_lost_rows_are_written_again(loss, restarts, monkeypatch, caplog):
    """Covers I-992."""
    monkeypatch.setattr(entities, "AUDIT_ENTRIES", 3)
    with Billing() as world:
        for each in "abcde":
            world.do(each, FILL % 2)
        expected = world.maps()
        world.run_for(s=20)
        assert "lost rows" not in caplog.text
        world.database().executescript(loss)
        world.do("c", "self.invoices['1'] = 'paid'")
        expected["c"]["1"] = "paid"
        if restarts:
            world.deploy(with_table)
        else:
            world.run_for(s=20 if "WHERE" in loss else 6)
        assert world.maps() == expected
        assert "a table has lost rows" in caplog.text


def test_a_table_that_is_dropped_while_nothing_changes_is_reported():
    with Seating(a="1") as world:
        world.rows("DROP TABLE tenants")
        world.run_for(s=7)
        assert "no such table" in world.error()


def test_an_erasure_between_two_reads_of_a_map_is_not_damage(monkeypatch):
    fetch, erased = entities.EntityReader._fetch, []

    async def fetch_and_erase(reader, wanted):
        await fetch(reader, wanted)
        if not erased and any(request.start == b"Mk" for _, request in wanted):
            erased.append(await erase_stream(world.journal, name_of("a")))

    monkeypatch.setattr(entities.EntityReader, "_fetch", fetch_and_erase)
    with Seating() as world:
        world.do("a", FILL % 1)
        assert (world.maps(), erased, world.reports()) == ({}, [True], 0)
