"""A repair of a period passes over the entities that have not changed since its start."""

import re

import pytest

from node.journal.memory import MemoryJournal
from node.journal.store import Commit, Journal, Range
from node.operations.states import touched
from node.storage.formats.history import next_seq_of
from node.storage.state.rewriting import last_of
from tests.node.operations.parcels import WITHOUT
from tests.node.operations.states.periods import SOURCE, undo
from tests.node.operations.states.periods import depot as depot
from tests.support.marks import slow_after_first


async def copy_entity(journal, name, ids):
    """Copy an entity that has had one commit, with its history."""
    head = await journal.head(name)
    (page,) = await journal.load([last_of(head)])
    (values,) = await journal.values([Range(head, b"", b"\xff")])
    for first in range(0, len(ids), 1000):
        names = [name._replace(entity_id=each.encode()) for each in ids[first : first + 1000]]
        heads = await journal.claim(names)
        await journal.append(
            [Commit(each.id, each.epoch, 0, 0, page.events, values=dict(values)) for each in heads]
        )


@pytest.mark.parametrize("function", slow_after_first([[], ["undo:hundredth"]]))
def test_500_dormant_entities_cost_less_than_one_request(depot, function):
    def requests(unchanged):
        before = journal.calls
        text = undo(depot, since, until, "add", *function, "--dry-run")
        assert f"3 would be repaired, {unchanged} unchanged" in text
        return journal.calls - before

    journal = depot.world.system("a")._runtime.persistence().client.journal
    scattered = "0x", "5x", "9x"
    for name in scattered:
        depot.call(name, "reweigh", 1)
    since = depot.now()
    for name in scattered:
        depot.call(name, "add", 100)
    until = depot.now()
    few = requests(3)
    ids = [f"{number:04}" for number in range(8500)]
    depot.world.run(copy_entity(depot.world.journal, depot.name("ann"), ids))
    assert requests(3 + len(ids)) - few <= len(ids) / 1000


@pytest.mark.parametrize("is_custom", [False, True])
@pytest.mark.parametrize(("scanned", "listed"), [(1, 1), (3, 2), (100, 100)])
def test_no_touched_entity_is_passed_over(depot, monkeypatch, is_custom, scanned, listed):
    monkeypatch.setattr(touched, "SCANNED_STREAMS", scanned)
    monkeypatch.setattr(touched, "PAGE_STREAMS", listed)
    if is_custom:
        monkeypatch.setattr(MemoryJournal, "_peek_values", Journal._peek_values)
    for name in ("first", "map", "later", "gap", "erased", "zzz"):
        depot.call(name, "reweigh", 7)
    depot.call("first", "add", 1)
    since = depot.changes("first")[0]["at"]
    depot.call("map", "note", "key", "bad")
    depot.call("later", "add", 1)
    depot.call("erased", "forget")
    depot.deploy(WITHOUT)
    for name in ("gap", "unrecorded"):
        depot.call(name, "reweigh", 1)
    until = depot.now()
    text = undo(depot, since, until, "*", "--dry-run", code=1)
    assert "3 would be repaired, 4 unchanged, 0 repaired before, 2 skipped" in text
    depot.deploy(SOURCE)
    depot.call("later", "scan")
    text = undo(depot, since, depot.now(), "add note", code=1)
    assert "3 repaired, 4 unchanged, 0 repaired before, 2 skipped" in text
    assert [depot.call(name, "show") for name in ("first", "later")] == [(7, 0), (7, 1)]
    assert depot.call("map", "noted") == (0, {})


@pytest.mark.parametrize("beginning", [b"", b"\xc1", b"\x94\x01", b"\x94\xc1\1\1", b"\x94\1\1\xa0"])
def test_a_damaged_record_leads_to_no_state(beginning):
    assert next_seq_of(beginning) is None


def test_continuing_from_any_report_misses_no_gathered_entity(depot, monkeypatch):
    monkeypatch.setattr(touched, "SCANNED_STREAMS", 2)
    monkeypatch.setattr("node.cli.migrate.PROGRESS_EVERY_S", 0)
    monkeypatch.setattr("node.cli.state_repair.GATHERED_PAGES_MAX", 3)
    for name in "0123456789":
        depot.call(name, "reweigh", 1)
    since = depot.now()
    for name in "27":
        depot.call(name, "add", 100)
    order = since, depot.now(), "add", "--dry-run"
    reports = set(re.findall(r"(\d) would be repaired.* (--after=\S+)", undo(depot, *order)))
    assert {done for done, _ in reports} == {"0", "1", "2"}
    for done, flag in sorted(reports):
        assert f": {2 - int(done)} would be" in undo(depot, *order, flag).rpartition("migrated")[2]


def test_a_first_repair_without_a_period_does_not_read_the_whole_type_first(depot):
    journal = depot.world.system("a")._runtime.persistence().client.journal

    def requests(label):
        before = journal.calls
        depot.repair("add", "--after=zzz", "--label", label)
        return journal.calls - before

    few = requests("small")
    ids = [f"{number:04}" for number in range(8500)]
    depot.world.run(copy_entity(depot.world.journal, depot.name("ann"), ids))
    assert requests("large") - few < 4
