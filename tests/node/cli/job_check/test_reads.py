"""Which streams the check `jobs` reads, and how it copes with a cluster that is using them."""

import pytest

from node.cli.job_check.review import review_jobs
from node.cli.job_check.verdicts import Result, Verdict
from node.jobs.steps import log as step_log
from node.journal.memory import MemoryJournal
from node.journal.scratch import StreamCopy, copy_streams
from node.journal.store import PAGE_EVENTS, Commit, Kind, Name, Reminder
from node.storage.formats.job_rows import JOB_PREFIX, WITH_STEPS, JobRow
from node.storage.work import payloads

KIND = Kind("order.checkout", b"")
ROW_KEY = JOB_PREFIX + b"12345678"
ROW = Reminder(KIND, JobRow(b"checkout", WITH_STEPS, (), b"").encode(), 60.0)


class Watched(MemoryJournal):
    """Notes the streams that are read, and awaits `meanwhile` after each page of values."""

    def __init__(self):
        super().__init__()
        self.read_ids = set()
        self.meanwhile = None

    async def load(self, spans):
        self.read_ids |= {span.head.name.entity_id for span in spans}
        return await super().load(spans)

    async def values(self, ranges):
        self.read_ids |= {each.head.name.entity_id for each in ranges}
        pages = await super().values(ranges)
        if self.meanwhile:
            await self.meanwhile()
        return pages

    async def commit(self, entity_id, **changes):
        (head,) = await self.claim([Name("tenure", "order", entity_id)])
        commit = Commit(head.id, head.epoch, head.version, head.seq, [(KIND, b"")], **changes)
        commit.superseded = head.seq
        await self.append([commit])
        return head

    async def start_job(self, entity_id, steps):
        head = await self.commit(entity_id, reminders={ROW_KEY: ROW})
        start = step_log.range_of(head, ROW_KEY).start
        values = {start + n.to_bytes(4): payloads.join(str(n), b"", 0, n) for n in range(steps)}
        await self.commit(entity_id, values=values)
        return head


class Passing:
    """In place of the process that replays."""

    async def verdict(self, job, copy):
        return Verdict(Result.KEEPS, needed=frozenset())


async def review(journal):
    return await review_jobs(journal, "tenure", Passing(), {}, (), print)


async def test_only_the_entities_with_jobs_are_read():
    journal = Watched()
    for number in range(50):
        await journal.commit(b"idle %d" % number)
        await journal.commit(b"reminded %d" % number, reminders={b"later": ROW})
    await journal.start_job(b"waiting", steps=2)
    await journal.start_job(b"new", steps=0)
    text = "1 of 1 job with stored steps would keep to them, and 1 job had stored none"
    assert await review(journal) == ("ok", text)
    assert journal.read_ids == {b"waiting", b"new"}


async def test_job_behind_a_page_of_reminders_is_replayed():
    """Covers I-2040."""
    journal = Watched()
    await journal.commit(b"show", reminders={b"%d" % n: ROW for n in range(PAGE_EVENTS)})
    head = await journal.start_job(b"show", steps=2)
    assert await review(journal) == ("ok", "1 of 1 job with stored steps would keep to them")
    assert len((await copy_streams(journal, [head.name]))[head.name].reminders) == PAGE_EVENTS + 1


async def test_job_that_ends_between_two_pages_is_not_judged_by_half_of_its_steps():
    journal = Watched()
    head = await journal.start_job(b"ending", steps=PAGE_EVENTS + 1)

    async def end():
        cleared = [step_log.range_of(head, ROW_KEY)[1:3]]
        await journal.commit(b"ending", reminders={ROW_KEY: None}, cleared=cleared)

    journal.meanwhile = end
    assert await review(journal) == ("ok", "there is no unfinished job")


async def test_entity_that_never_pauses_is_copied_with_all_steps():
    journal = Watched()
    head = await journal.start_job(b"busy", steps=PAGE_EVENTS + 1)
    journal.meanwhile = lambda: journal.commit(b"busy")
    copy = (await copy_streams(journal, [head.name]))[head.name]
    assert isinstance(copy, StreamCopy)
    assert (list(copy.reminders), len(copy.values)) == ([ROW_KEY], PAGE_EVENTS + 1)


@pytest.mark.parametrize("part", ["reminder", "value"])
async def test_damaged_entity_is_reported_as_not_checked(part):
    journal = Watched()
    head = await journal.start_job(b"damaged", steps=1)
    key = ROW_KEY if part == "reminder" else step_log.range_of(head, ROW_KEY).start + bytes(4)
    getattr(journal, f"damage_{part}")(head.name, key)
    status, text = await review(journal)
    assert status == "skipped"
    assert "could not be checked" in text
    assert "(order/damaged)" in text
