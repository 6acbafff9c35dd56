"""The injectable faults of the memory journal."""

import asyncio

import pytest

from node.journal.errors import JournalFullError, JournalReplacedError, JournalUnavailableError
from node.journal.memory import MemoryJournal
from node.journal.store import Commit, Kind, Name, Outcome, Receipt, Reminder, Span

NAME = Name("shop", "cart", b"1")
KIND = Kind("added", b"item")


def commit(head, data=b"x", **extras):
    return Commit(head.id, head.epoch, head.version, head.seq, [(KIND, data)], **extras)


async def stored(journal):
    (loaded,) = await journal.load([Span(await journal.head(NAME))])
    return [data for _, data in loaded.events]


@pytest.mark.parametrize(("fault", "after"), [("lost_requests", []), ("lost_replies", [b"x"])])
async def test_lost_call_is_stored_once_when_repeated(fault, after):
    journal = MemoryJournal()
    setattr(journal.faults, fault, 1)
    journal.faults.only = "append"
    (head,) = await journal.claim([NAME])
    with pytest.raises(JournalUnavailableError, match="lost"):
        await journal.append([commit(head)])
    assert await stored(journal) == after
    assert await journal.append([commit(head)]) == [Outcome.DONE]
    assert await stored(journal) == [b"x"]


async def test_connections_share_data_but_not_faults():
    first = MemoryJournal(identity="one")
    second = first.connect()
    first.faults.unavailable = True
    with pytest.raises(JournalUnavailableError):
        await first.identity()
    assert await second.identity() == "one"
    first.delete()
    with pytest.raises(JournalReplacedError):
        await second.identity()


async def test_full_journal_refuses_writes_and_serves_reads():
    journal = MemoryJournal()
    (head,) = await journal.claim([NAME])
    journal.faults.full = True
    with pytest.raises(JournalFullError):
        await journal.append([commit(head)])
    assert await journal.append([Commit(head.id, head.epoch)]) == [Outcome.DONE]
    assert await stored(journal) == []


async def test_busy_stream_is_neither_claimed_nor_written():
    journal = MemoryJournal()
    (head,) = await journal.claim([NAME])
    journal.faults.busy.add(NAME)
    assert await journal.claim([NAME]) == [None]
    assert await journal.append([commit(head)]) == [Outcome.BUSY]
    assert await journal.erase(head) is Outcome.BUSY
    journal.faults.busy.clear()
    assert await journal.append([commit(head)]) == [Outcome.DONE]


@pytest.mark.parametrize(
    ("delay", "outcome"), [("delay_s", Outcome.FENCED), ("reply_delay_s", Outcome.DONE)]
)
async def test_claim_overtakes_a_delayed_request_but_not_a_delayed_reply(delay, outcome):
    slow = MemoryJournal()
    (head,) = await slow.claim([NAME])
    setattr(slow.faults, delay, 0.05)
    outcomes, _ = await asyncio.gather(slow.append([commit(head)]), slow.connect().claim([NAME]))
    assert outcomes == [outcome]


async def test_no_fencing_accepts_a_stale_writer():
    journal = MemoryJournal()
    (old,), (new,) = await journal.claim([NAME]), await journal.claim([NAME])
    journal.faults.no_fencing = True
    for each in (commit(new, b"new"), commit(old, b"old"), Commit(old.id, old.epoch)):
        assert await journal.append([each]) == [Outcome.DONE]
    assert await stored(journal) == [b"new", b"old"]


async def test_reminders_and_receipts_follow_the_given_clock():
    now = [0.0]
    journal = MemoryJournal(lambda: now[0])
    (head,) = await journal.claim([NAME])
    reminders, receipts = {b"r": Reminder(KIND, b"", 60.0)}, {b"k": Receipt(b"d", b"a")}
    await journal.append([commit(head, reminders=reminders, receipts=receipts)])
    assert await journal.due("shop", "cart") == []
    now[0] = 24 * 3600 - 1
    assert [due.name for due in await journal.due("shop", "cart")] == [NAME]
    assert await journal.expire_receipts() == 0
    now[0] += 1
    assert await journal.expire_receipts() == 1


@pytest.mark.parametrize("fault", ["busy", "no_fencing"])
async def test_fault_that_begins_during_the_delay_applies_to_the_call(fault):
    journal = MemoryJournal()
    (old,), (new,) = await journal.claim([NAME]), await journal.claim([NAME])
    append = asyncio.create_task(journal.append([commit(new if fault == "busy" else old)]))
    await asyncio.sleep(0)
    setattr(journal.faults, fault, {NAME} if fault == "busy" else True)
    assert await append == [Outcome.BUSY if fault == "busy" else Outcome.DONE]


async def test_stale_writer_of_a_busy_stream_is_fenced():
    journal = MemoryJournal()
    (old,), _ = await journal.claim([NAME]), await journal.claim([NAME])
    journal.faults.busy.add(NAME)
    assert await journal.append([commit(old)]) == [Outcome.FENCED]
    assert await journal.erase(old) is Outcome.FENCED


@pytest.mark.parametrize("loss", ["discard", "restore"])
async def test_reused_stream_id_fences_its_former_writer_while_the_clock_is_stopped(loss):
    journal = MemoryJournal(lambda: 0.0)
    empty = journal.backup()
    (old,) = await journal.claim([NAME])
    if loss == "discard":
        await journal.discard([old])
    else:
        journal.restore(empty)
    (new,) = await journal.claim([NAME._replace(entity_id=b"other")])
    assert new.id == old.id
    assert await journal.append([commit(old)]) == [Outcome.FENCED]


async def test_one_backup_can_be_restored_twice_and_into_another_journal():
    journal, other = MemoryJournal(), MemoryJournal(identity="other")
    await journal.append([commit(*await journal.claim([NAME]), b"kept")])
    backup = journal.backup()
    for each in (journal, journal, other):
        await each.append([commit(*await each.claim([NAME]), b"lost")])
        each.restore(backup)
        assert await stored(each) == [b"kept"]
    assert await other.identity() == "other"


def test_damaging_a_missing_row_raises():
    with pytest.raises(LookupError, match="no such row"):
        MemoryJournal().damage_snapshot(NAME)
