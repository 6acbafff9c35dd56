"""`tenure check` reads all work, and then entities from across the range of ids."""

import random
import re
import uuid

import pytest

from node.journal.memory import MemoryJournal
from node.journal.store import Commit, Name, Reminder
from node.management.checklist import id_blocks, stored_data
from node.management.checklist.stored_data import check_stored_data
from node.storage.formats.records import encode_reminder
from node.testkit import World
from tests.node.management.large_journal import (
    CODE,
    NUMBERED,
    TYPE,
    Order,
    check_work_comes_first,
    store,
)


async def test_all_work_is_read_at_a_cost_that_dormant_entities_do_not_raise(tmp_path):
    await check_work_comes_first(f"sqlite://{tmp_path}/j.db")


async def test_the_work_of_a_journal_that_cannot_list_it_is_read_with_its_entities():
    class Custom(MemoryJournal):
        async def _scan_work(self, scan):
            return None

    journal = Custom()
    await store(journal, NUMBERED[:70], has_work=True)
    found, _ = await check_stored_data(journal, "tenure", CODE, 600)
    assert found.status == "ok"
    assert "read 140 reminders" in found.explain


@pytest.mark.parametrize("has_pages", [True, False])
async def test_a_trial_can_end_among_the_reminders_of_one_entity(monkeypatch, has_pages):
    """Covers I-2041."""

    class Unpaged(MemoryJournal):
        async def load(self, spans):
            return await super().load([each._replace(reminders_from=None) for each in spans])

    journal = MemoryJournal() if has_pages else Unpaged()
    await store(journal, ["show"])
    (head,) = await journal.claim([Name("tenure", TYPE, b"show")])
    row = Reminder(*encode_reminder(Order._tenure_methods["expire"].cls(), None), 60)
    rows = {b"%04d" % number: row for number in range(3500)}
    await journal.append([Commit(head.id, head.epoch, head.version, head.seq, reminders=rows)])
    found, _ = await check_stored_data(journal, "tenure", CODE, 600)
    assert (found.status, "read 3500 reminders" in found.explain) == ("ok", True)
    journal.damage_reminder(head.name, b"3499")
    assert (await check_stored_data(journal, "tenure", CODE, 600))[0].status == "failed"

    monkeypatch.setattr(stored_data, "WORK_S_MIN", 0)
    head = await journal.head(head.name)
    repair = Commit(head.id, head.epoch, head.version, head.seq, reminders={b"3499": row})
    await journal.append([repair])
    found, _ = await check_stored_data(journal, "tenure", CODE, 1e-9)
    assert found.status == "skipped"
    assert re.search(r"read 2000 reminders.*only a part of the stored work", found.explain)


def short_trial(unreadable, duration_s):
    """Each request takes 10 ms of virtual time."""
    journal = MemoryJournal()
    with World(1, "a") as world:
        world.run(store(journal, NUMBERED))
        world.run(store(journal, unreadable, state="text"))
        journal.faults.delay_s = 0.01
        return world.run(check_stored_data(journal, "tenure", CODE, duration_s)).stored_data


@pytest.mark.core
@pytest.mark.slow
@pytest.mark.parametrize("unreadable", [NUMBERED[-1:], NUMBERED[1600:1900], NUMBERED[2400:2700]])
def test_a_short_trial_meets_every_part_of_the_range_and_states_its_share(unreadable):
    found = short_trial(unreadable, 1.5)
    assert found.status == "failed"
    pattern = rf"(\d+) states .* ([\d.]+) % of {TYPE}: (\d+) of 3000 entities"
    states, share, read = map(float, re.search(pattern, found.explain).groups())
    assert 0 < read == states < 1500
    assert share == pytest.approx(read / 30, abs=0.01)


def test_an_unfinished_count_is_not_given_as_the_total():
    found = short_trial([], 0.1)
    assert found.status == "skipped"
    assert re.search(r"at most .* of 2048 or more entities", found.explain)


RNG = random.Random(1)
IDS = {
    "padded": NUMBERED[:1000],
    "unpadded": [str(number) for number in range(1000)],
    "random": [str(uuid.UUID(int=RNG.getrandbits(128))) for _ in range(1000)],
    "outliers": ["\0", "a", "a\0", *NUMBERED[:1000], "ü", "\U0010ffff" * 256],
}


@pytest.mark.parametrize("pages", [25, 1000])
@pytest.mark.parametrize("form", IDS)
async def test_each_id_comes_once_and_even_a_short_listing_spans_them(form, pages, monkeypatch):
    monkeypatch.setattr(id_blocks, "STREAMS_PER_LIST", 10)
    monkeypatch.setattr(id_blocks, "STREAMS_PER_BLOCK", 4)
    journal = MemoryJournal()
    ids = sorted(each.encode() for each in IDS[form])
    await journal.claim([Name("tenure", TYPE, each) for each in (b"", *ids)])
    blocks = id_blocks.IdBlocks(journal, "tenure", TYPE)
    listing = blocks.list_ids()
    for _ in range(pages):
        await anext(listing, None)
    assert blocks.is_listed == (blocks.count == len(ids)) == (pages == 1000)
    found = [head.name.entity_id async for heads in blocks.heads() for head in heads]
    assert sorted(found) == ids
    assert {4 * ids.index(each) // len(ids) for each in found[:100]} == {0, 1, 2, 3}
