"""What the tests of `tenure journal copy` share: a journal with every kind of row, and checks."""

import asyncio
import contextlib
import json

import pytest

from node.cli import entry as cli
from node.cli.journal_copy import copy
from node.entity_stores.urls import entity_store_of
from node.errors import EntityStoreFullError
from node.journal import errors
from node.journal.conformance import (
    DONE,
    FENCED,
    KIND,
    NAME,
    RECEIPT,
    TYPE,
    claim,
    claim_all,
    commit,
    compact,
    names,
    read_all,
    release,
    values,
    write,
)
from node.journal.copying import copier
from node.journal.copying.postgresql import PostgresRows
from node.journal.copying.sqlite import SqliteRows
from node.journal.store import Hold, Name, Reminder, Span
from node.journal.stored_format import lineage_of
from node.journal.urls import journal_from_url

METER, STATE = Name("shop", "meter", b"m"), Name("other", "zähler", b"\xff\0")
LONG = bytes(range(256)) * 100  # more than a cursor on PostgreSQL returns in its rows


def opened(url, **options):
    return closing(journal_from_url(url, **options))


@contextlib.asynccontextmanager
async def closing(store):
    try:
        yield store
    finally:
        await store.close()


async def fill(url):
    """Store every kind of row. Returns a reader's position, after which there is more."""
    async with opened(url) as journal:
        first, second, erased, _empty = await claim_all(journal, names(4))
        meter, state = await claim(journal, METER), await claim(journal, STATE)
        erased = await write(journal, erased, b"gone", values={b"#kept": b"1", b"lost": b""})
        for number in range(3):  # the types alternate
            first = await write(journal, first, b"a%d" % number, LONG)
            meter = await release(journal, meter, b"m%d" % number)
            state = await write(journal, state, b"old", b"new", superseded=state.seq + 1)
        await compact(journal)
        meter = await release(journal, await write(journal, meter, b"unread"), b"released")
        position = (await journal.read(*TYPE)).position
        await journal.set_reader(*TYPE, "prüfer", position)
        await journal.erase(erased)
        reminders = {b"\xffjob": Reminder(KIND, LONG, 0.0, 7), b"later": Reminder(KIND, b"", 1e6)}
        first = await write(journal, first, reminders=reminders, values={b"k": LONG})
        receipts, holds = {b"free": RECEIPT, b"held": RECEIPT}, {b"held": Hold(first.id, b"later")}
        await journal.append(
            [commit(first, b"b"), commit(second, *[b"c"] * 1100, receipts=receipts, holds=holds)]
        )
        await write(journal, await claim(journal, erased.name), b"again")
    return position


async def observed(url):
    """Return everything that the contract shows of a journal, other than positions."""
    async with opened(url, read_only=True) as journal:
        seen = {}
        for head in await journal.streams():
            (page,) = await journal.load([Span(head, shape=b"s", limit=2000)])
            reminders = {key: (*r[:2], r.delay_s > 0, r.shard) for key, r in page.reminders.items()}
            keys = sorted((await journal.receipt_keys([head], 100))[0])
            receipts = await journal.receipts([(head, key) for key in keys])
            seen[head] = (page[:3], reminders, keys, receipts, await values(journal, head))
            seen[head.name[:2]] = (
                [each[1:] for each in await read_rest(journal, head.name, 0)],
                await journal.due(*head.name[:2]),
                sorted(await journal.readers(*head.name[:2])),
            )
        return seen


async def read_rest(journal, name, after):
    """Return a type's erasures and entries in order of position, in small pages."""
    found = []
    for _ in range(100):
        page = await journal.read_remaining(*name[:2], after, 300)
        found += sorted([*page.erasures, *page.entries], key=lambda each: each.position)
        if not page.entries:
            return found
        after = page.position
    pytest.fail("the pages do not end")


def rows_class(url):
    return SqliteRows if url.startswith("sqlite") else PostgresRows


def after_step(monkeypatch, url, method, action):
    """Run `action` once, after the first call of a method of the store at `url`."""
    location, original, done = journal_from_url(url).location, getattr(rows_class(url), method), []

    async def patched(self, *arguments):
        result = await original(self, *arguments)
        if self.location == location and not done:
            done.append(True)
            await action(self)
        return result

    monkeypatch.setattr(rows_class(url), method, patched)


class CopyContract:
    """The tests for one direction. A subclass has the fixtures `source` and `target`."""

    keeps_positions = True

    async def test_copy_has_everything_and_goes_on_working(self, source, target):
        position = await fill(source)
        result = await copy(source, target)
        assert (result["positions_kept"], result["damaged_rows"]) == (self.keeps_positions, 0)
        assert all(count for table, count in result["rows"].items() if table != "gaps")
        assert (await copy(source, target))["id"] == result["id"]  # a repeat changes nothing
        was, now = await observed(source), await observed(target)
        async with opened(source) as old, opened(target) as new:
            ids = await old.identity(), await new.identity()
            assert ids[0] != ids[1] == result["id"]
            assert (lineage_of(ids[1]) == ids[0]) == self.keeps_positions
            if self.keeps_positions:
                rests = [await read_rest(each, NAME, position) for each in (old, new)]
                assert [each[1:] for each in rests[0]] == [each[1:] for each in rests[1]]
                assert (len(rests[1]), await new.readers(*TYPE)) == (1103, {"prüfer": position})
            else:
                with pytest.raises(errors.JournalWentBackError) as raised:
                    await new.read(*TYPE, position)
                assert (raised.value.position, await new.readers(*TYPE)) == (0, {"prüfer": 0})
                for each in (was, now):  # erasures have moved to the start
                    each[TYPE][0].sort(key=len)
            assert was == now
            await self.check_it_goes_on(new)

    async def check_it_goes_on(self, journal):
        with pytest.raises(errors.JournalTrimmedError):
            await journal.read(*METER[:2])
        await compact(journal)
        assert await read_rest(journal, METER, 0) == []  # the released events go
        assert await journal.expire_receipts(-60) == 1  # the held one stays
        before = await journal.streams()
        second, fresh = await claim_all(journal, names(5)[1::3])
        assert fresh.id > max(head.id for head in before)
        assert second.epoch > max(head.epoch for head in before if head.id == second.id)
        used = commit(second, receipts={b"held": RECEIPT}, unused_keys=[b"held"])
        assert await journal.append([used]) == [FENCED]
        end = (await read_all(journal))[-1].position
        assert await journal.append([commit(second, b"x"), commit(fresh, b"x")]) == [DONE] * 2
        assert [entry.data for entry in await read_all(journal, end)] == [b"x"] * 2

    async def test_remembered_entities_are_copied_and_counted(self, source, target, monkeypatch):
        for kind in ("sqlite", "postgresql"):
            monkeypatch.setattr(f"node.entity_stores.{kind}.IDS_MAX", 2)
        async with opened(source) as journal, closing(entity_store_of(source)) as store:
            await claim(journal)
            await store.update("cart", 3, add=["a", "\udc80"])
        assert (await copy(source, target))["rows"]["entities"] == 2
        async with closing(entity_store_of(target)) as store:
            with pytest.raises(EntityStoreFullError):
                await store.update("cart", 3, add=["b"])
            await store.update("cart", 3, add=["b"], remove=["a"])
            assert await store.load("cart", 3) == {"b", "\udc80"}


class RefusalContract:
    """The tests that need to run only once for each kind of store."""

    @pytest.fixture
    def impatient(self, monkeypatch):
        """Refuse a journal that is in use without waiting for its users to leave."""
        monkeypatch.setattr(copier, "USERS_WAIT_S", 0.4)

    @pytest.mark.parametrize("step", ["reserve", "write", "publish"])
    async def test_interrupted_copy_admits_no_member_and_can_be_repeated(
        self, source, target, monkeypatch, step
    ):
        async def interrupt(_store):
            raise asyncio.CancelledError

        await fill(source)
        after_step(monkeypatch, target, step, interrupt)
        with pytest.raises(asyncio.CancelledError):
            await copy(source, target)
        if step != "publish":
            for read_only in (False, True):
                async with opened(target, read_only=read_only) as journal:
                    with pytest.raises(errors.JournalFormatError, match="copy that has not"):
                        await journal.streams()
        await copy(source, target)
        assert await observed(target) == await observed(source)

    @pytest.mark.parametrize("which", ["source", "target"])
    async def test_journal_in_use_is_refused(self, source, target, impatient, which):
        async with opened(source) as journal:
            await claim(journal)
        async with opened(source if which == "source" else target) as journal:
            await journal.identity()
            with pytest.raises(errors.JournalError, match="is in use") as raised:
                await copy(source, target)
            assert journal.location in str(raised.value)
            await write(journal, await claim(journal), b"it still works")

    @pytest.mark.parametrize("data", ["another journal", "a used copy", "entities"])
    async def test_target_with_other_data_is_refused_and_unchanged(self, source, target, data):
        async with opened(source) as journal, closing(entity_store_of(source)) as store:
            await write(journal, await claim(journal), b"a")
            await store.update("cart", 0, add=["a"])
        if data == "a used copy":
            await copy(source, target)
        async with opened(target) as journal, closing(entity_store_of(target)) as store:
            await journal.identity()
            if data == "entities":
                await store.update("cart", 0, add=["b"])
            else:
                await write(journal, await claim(journal), b"b")
        before = await observed(target)
        with pytest.raises(errors.JournalError, match="already has"):
            await copy(source, target)
        assert await observed(target) == before

    async def test_source_that_is_written_meanwhile_is_noticed(self, source, target, monkeypatch):
        async def commit_and_leave(_store):
            async with opened(source) as journal:
                await write(journal, await claim(journal), b"late")

        await fill(source)
        after_step(monkeypatch, target, "write", commit_and_leave)
        with pytest.raises(errors.JournalError, match="written during the copy"):
            await copy(source, target)
        async with opened(target) as journal:
            with pytest.raises(errors.JournalFormatError):
                await journal.identity()
        await copy(source, target)
        assert await observed(target) == await observed(source)

    async def test_commit_without_events_is_noticed_too(self, source, target, monkeypatch):
        async def set_reminder(_store):
            async with opened(source) as journal:
                await write(journal, head, reminders={b"late": Reminder(KIND, b"", 60.0, 0)})

        async with opened(source) as journal:
            head = await claim(journal)
        after_step(monkeypatch, target, "write", set_reminder)
        with pytest.raises(errors.JournalError, match="written during the copy"):
            await copy(source, target)

    async def test_verification_finds_a_row_that_the_target_has_changed(
        self, source, target, monkeypatch
    ):
        original = rows_class(target).write

        async def corrupting(self, table, rows):
            await original(
                self, table, [(*r[:-1], b"?") for r in rows] if table == "values" else rows
            )

        await fill(source)
        monkeypatch.setattr(rows_class(target), "write", corrupting)
        with pytest.raises(errors.JournalError, match="verification failed: the values"):
            await copy(source, target)


def run_copy(capsys, *words):
    """Run the command. Returns its exit code, its result and its stderr."""
    try:
        code = cli.main(["journal", "copy", *words])
    except SystemExit as stopped:
        code = stopped.code
    out, error = capsys.readouterr()
    return code, out and json.loads(out), error
