"""The journal contract as a test suite. Subclass it and run pytest:

    class TestMyJournal(JournalContract):
        async def connect(self, *, read_only: bool = False) -> Journal:
            return MyJournal(self.folder / "journal", read_only=read_only)

The tests run in real time and need pytest and pytest-asyncio. Production code never imports this
module.
"""

from __future__ import annotations

import asyncio
import contextlib
import random
from collections.abc import AsyncIterator, Sequence
from pathlib import Path
from typing import Any, ClassVar

import pytest
import pytest_asyncio

from node.journal.errors import JournalDamagedError, JournalReadOnlyError, JournalUnavailableError
from node.journal.store import (
    DELAY_MAX_S,
    KEY_BYTES_MAX,
    NAME_BYTES_MAX,
    PAGE_BYTES,
    Commit,
    Entry,
    Head,
    Journal,
    Kind,
    Loaded,
    Name,
    Outcome,
    Receipt,
    Reminder,
    Snapshot,
    Span,
    WorkScan,
)

PATIENCE_S = 120.0
DONE, FENCED, BUSY = Outcome.DONE, Outcome.FENCED, Outcome.BUSY
KIND = Kind("cart.added", b"item: str")
NAME = Name("shop", "cart", b"1")
RECEIPT = Receipt(b"digest", b"answer")
DUE = Reminder(KIND, b"due", 0.0)


def names(count: int) -> list[Name]:
    """Return `count` stream names of one type."""
    return [NAME._replace(entity_id=b"%d" % number) for number in range(1, count + 1)]


def commit(head: Head, *data: bytes, **extras: Any) -> Commit:
    """Build the commit that follows `head`."""
    events = [(KIND, each) for each in data]
    return Commit(head.id, head.epoch, head.version, head.seq, events, **extras)


def check(head: Head) -> Commit:
    """Build a check of the epoch of `head`."""
    return Commit(head.id, head.epoch)


def advanced(head: Head, events: int) -> Head:
    """Return the head after one commit of `events` events."""
    return head._replace(version=head.version + 1, seq=head.seq + events)


async def claim(journal: Journal, name: Name = NAME) -> Head:
    """Claim one stream, and repeat while it is busy."""
    async with asyncio.timeout(PATIENCE_S):
        while (head := (await journal.claim([name]))[0]) is None:  # noqa: ASYNC110
            await asyncio.sleep(0.001)
    return head


async def claim_all(journal: Journal, wanted: Sequence[Name]) -> list[Head]:
    """Claim streams in one batch, and the busy ones again."""
    found = zip(wanted, await journal.claim(wanted), strict=True)
    return [head or await claim(journal, name) for name, head in found]


async def settle(journal: Journal, each: Commit) -> Outcome:
    """Append one commit, and repeat while it is busy."""
    async with asyncio.timeout(PATIENCE_S):
        while (outcome := (await journal.append([each]))[0]) is BUSY:  # noqa: ASYNC110
            await asyncio.sleep(0.001)
    return outcome


async def write(journal: Journal, head: Head, *data: bytes, **extras: Any) -> Head:
    """Store one commit and return the new head."""
    assert await settle(journal, commit(head, *data, **extras)) is DONE
    return advanced(head, len(data))


async def load(journal: Journal, span: Span) -> Loaded:
    """Load one page that must be intact."""
    (loaded,) = await journal.load([span])
    assert isinstance(loaded, Loaded), loaded
    return loaded


async def replay(journal: Journal, head: Head | None) -> list[bytes]:
    """Return the data of all events up to `head`."""
    assert head is not None
    found: list[bytes] = []
    seq = head.erased
    while seq < head.seq:
        page = await load(journal, Span(head, seq))
        assert page.seq == seq + len(page.events) > seq
        found += [data for _, data in page.events]
        seq = page.seq
    return found


async def read_all(journal: Journal, after: int = 0, limit: int = 1000) -> list[Entry]:
    """Read the type of `NAME` from a position to its end."""
    found: list[Entry] = []
    while (page := await journal.read(NAME.cluster, NAME.type_name, after, limit)).entries:
        positions = [after, *(entry.position for entry in page.entries)]
        assert positions == sorted(set(positions))
        assert page.position >= positions[-1]
        assert len(page.entries) <= limit
        found += page.entries
        after = page.position
    assert page.position >= after
    return found


@pytest.mark.asyncio
class JournalContract:
    """The tests that every journal must pass. `folder` is an empty directory for each test."""

    rounds: ClassVar[int] = 25
    """The number of repetitions in each race."""
    folder: Path
    journal: Journal

    async def connect(self, *, read_only: bool = False) -> Journal:
        """Return a new connection to this test's journal, which is empty at first."""
        raise NotImplementedError

    async def damage(self, row: str, head: Head, which: int | bytes | None) -> None:
        """Change the stored data of an "event", "snapshot", "receipt" or "reminder".

        `which` is the sequence number or key. Without this method the tests of damage are skipped.
        """
        pytest.skip("this journal's tests do not implement damage()")

    async def another(self, *, read_only: bool = False) -> Journal:
        """Return a connection that is closed when the test ends."""
        journal = await self.connect(read_only=read_only)
        self._open.push_async_callback(journal.close)
        return journal

    @pytest_asyncio.fixture(autouse=True)
    async def _journal(self, tmp_path: Path) -> AsyncIterator[None]:
        self.folder = tmp_path
        async with contextlib.AsyncExitStack() as self._open:
            self.journal = await self.another()
            yield

    # Claims and commits

    async def test_connections_that_start_together_agree_on_the_identity(self) -> None:
        """Concurrent first calls create one journal."""
        journals = [self.journal, await self.another(), await self.another()]
        (identity,) = set(await asyncio.gather(*(each.identity() for each in journals)))
        assert identity

    async def test_commits_survive_their_connection(self) -> None:
        """Version counts commits, and seq counts events."""
        first = await claim(self.journal)
        assert (first.name, first.version, first.seq, first.erased) == (NAME, 0, 0, 0)
        await write(self.journal, await write(self.journal, first, b"a", b"b"))
        await self.journal.close()
        other = await self.another()
        head = await claim(other)
        assert (head.id, head.version, head.seq) == (first.id, 2, 2)
        assert head.epoch > first.epoch
        assert await load(other, Span(head)) == Loaded(None, [(KIND, b"a"), (KIND, b"b")], 2, {})

    async def test_any_bytes_and_names_are_kept_apart(self) -> None:
        """Names, keys and kinds may be empty, binary, non-ASCII or of the greatest length."""
        longest = random.Random(1).randbytes(KEY_BYTES_MAX)
        wanted = [NAME._replace(entity_id=raw) for raw in (b"", b"\0", b"\xff'\\", b"1", longest)]
        wanted += [Name(*pair, b"1") for pair in (("", ""), ("a", "b"), ("ab", ""), ("é'{", "✓%"))]
        wanted.append(Name("c" * NAME_BYTES_MAX, "t" * NAME_BYTES_MAX, longest))
        kinds = [KIND, KIND._replace(shape=b""), Kind("é", b"\0\xff")]
        for head in await claim_all(self.journal, wanted):
            key = head.name.entity_id
            events = [(kind, key) for kind in kinds]
            reminders, receipts = {key: DUE}, {key: Receipt(b"", key)}
            each = Commit(head.id, head.epoch, 0, 0, events, receipts, reminders)
            assert await settle(self.journal, each) is DONE
        other = await self.another()
        heads = await other.streams()
        assert [head.name for head in heads] == sorted(wanted)
        for head in heads:
            key, loaded = head.name.entity_id, await load(other, Span(head))
            assert (loaded.events, [*loaded.reminders]) == ([(kind, key) for kind in kinds], [key])
            assert await other.receipts([(head, key)]) == [Receipt(b"", key)]

    async def test_only_the_last_of_equal_names_is_claimed(self) -> None:
        """One batch never gives the same epoch to two claimants."""
        first, other, last = await self.journal.claim([*names(2), NAME])
        assert first is None
        assert other is not None
        assert last is not None
        assert await self.journal.append([check(last), check(other)]) == [DONE, DONE]

    async def test_a_claim_fences_every_part_of_a_stale_commit(self) -> None:
        """A fenced commit changes no event, receipt, reminder or snapshot."""
        stale = await write(self.journal, await claim(self.journal), reminders={b"kept": DUE})
        head = await claim(await self.another())
        late = commit(stale, b"x", receipts={b"k": RECEIPT}, snapshot=Snapshot(0, b"s", b"x"))
        late.reminders = {b"kept": None, b"new": DUE}
        assert await self.journal.append([late]) == [FENCED]
        assert await self.journal.append([check(stale)]) == [FENCED]
        assert await self.journal.head(NAME) == head
        loaded = await load(self.journal, Span(head, shape=b"s"))
        assert (loaded.snapshot, [*loaded.reminders]) == (None, [b"kept"])
        assert await self.journal.receipts([(head, b"k")]) == [None]
        assert await read_all(self.journal) == []

    async def test_a_repeated_commit_is_done_and_stored_once(self) -> None:
        """The repeat may use another connection and overlap the original."""
        head, other = await claim(self.journal), await self.another()
        each = commit(head, b"a", b"b", receipts={b"k": RECEIPT})
        assert {*await asyncio.gather(settle(self.journal, each), settle(other, each))} == {DONE}
        assert await settle(other, each) is DONE
        assert await other.head(NAME) == advanced(head, 2)
        assert [entry.data for entry in await read_all(other)] == [b"a", b"b"]

    async def test_a_lost_commit_is_not_mistaken_for_that_of_the_next_writer(self) -> None:
        """The stream is one commit ahead, but in another epoch."""
        lost = commit(await claim(self.journal), b"lost")
        await write(self.journal, await claim(self.journal), b"other")
        assert await self.journal.append([lost]) == [FENCED]

    async def test_a_commit_that_does_not_follow_the_head_is_fenced(self) -> None:
        """The right epoch is not enough: stream, version and seq must match too."""
        first = await claim(self.journal)
        head = await write(self.journal, await write(self.journal, first, b"a"), b"b")
        for wrong in (first, advanced(head, 0), head._replace(seq=3), head._replace(id=10**9)):
            assert await self.journal.append([commit(wrong, b"x")]) == [FENCED]
        assert await self.journal.head(NAME) == head

    async def test_each_commit_of_a_batch_has_its_own_outcome(self) -> None:
        """Fresh, stale and repeated commits and checks can share a batch."""
        heads = await claim_all(self.journal, names(5))
        fresh, stale, repeated, checked, stale_check = heads
        await self.journal.claim([stale.name, stale_check.name])
        await write(self.journal, repeated, b"x")
        batch = [commit(each, b"x") for each in (fresh, stale, repeated)]
        outcomes = await self.journal.append([*batch, check(checked), check(stale_check)])
        assert outcomes == [DONE, FENCED, DONE, DONE, FENCED]
        assert [head.version for head in await self.journal.streams()] == [1, 0, 1, 0, 0]
        assert [entry.entity_id for entry in await read_all(self.journal)] == [b"3", b"1"]

    async def test_batches_may_be_empty_or_large(self) -> None:
        """Results keep the order of the items."""
        journal = self.journal
        assert [await journal.claim([]), await journal.append([])] == [[], []]
        assert [await journal.load([]), await journal.receipts([])] == [[], []]
        heads = await claim_all(journal, names(600))
        batch = [commit(head, b"%d" % head.id, receipts={b"k": RECEIPT}) for head in heads]
        assert await journal.append(batch) == [DONE] * 600
        assert await journal.receipts([(head, b"k") for head in heads]) == [RECEIPT] * 600
        pages = await journal.load([Span(advanced(head, 1)) for head in heads])
        assert pages == [Loaded(None, [(KIND, b"%d" % head.id)], 1, {}) for head in heads]

    async def test_an_invalid_batch_writes_nothing(self) -> None:
        """One invalid item rejects the valid ones too."""
        good, bad = await claim_all(self.journal, names(2))
        for invalid in (
            commit(good, b"twice"),
            Commit(bad.id, bad.epoch, events=[(KIND, b"no version")]),
            commit(bad, receipts={b"k" * (KEY_BYTES_MAX + 1): RECEIPT}),
            commit(bad, reminders={b"k": DUE._replace(delay_s=float("nan"))}),
            commit(bad, b"x", snapshot=Snapshot(2, b"", b"")),
        ):
            with pytest.raises(ValueError):
                await self.journal.append([commit(good, b"x"), invalid])
        for name in (Name("a\0", "b", b""), NAME._replace(entity_id=b"x" * (KEY_BYTES_MAX + 1))):
            with pytest.raises(ValueError):
                await self.journal.claim([NAME, name])
        assert await self.journal.streams() == [good, bad]

    # Loading

    async def test_pages_end_at_the_limit_and_at_the_head(self) -> None:
        """Events that were committed after the head was obtained are left out."""
        head = await write(self.journal, await claim(self.journal), b"1", b"2", b"3")
        await write(self.journal, head, b"later")
        pages = [await load(self.journal, Span(head, after, limit=2)) for after in (0, 2, 3)]
        found = [([data for _, data in page.events], page.seq) for page in pages]
        assert found == [([b"1", b"2"], 2), ([b"3"], 3), ([], 3)]

    async def test_pages_of_large_events_are_short(self) -> None:
        """`PAGE_BYTES` bounds both loading and reading."""
        data = [b"a" * PAGE_BYTES, b"b" * (PAGE_BYTES // 2), b"c" * (PAGE_BYTES // 2), b"d"]
        head = await write(self.journal, await claim(self.journal), *data)
        assert [(await load(self.journal, Span(head, after))).seq for after in (0, 1)] == [1, 3]
        assert len((await self.journal.read(*NAME[:2])).entries) == 1
        assert await replay(self.journal, head) == data
        assert [entry.data for entry in await read_all(self.journal)] == data

    async def test_a_load_starts_from_the_latest_snapshot_if_it_is_usable(self) -> None:
        """A snapshot with another shape, or outside the span, is ignored."""
        old = await claim(self.journal)
        old = await write(self.journal, old, b"1", snapshot=Snapshot(1, b"shape", b"old"))
        snapshot = Snapshot(2, b"shape", b"state")
        head = await write(self.journal, old, b"2", b"3", snapshot=snapshot)
        loaded = await load(self.journal, Span(head, shape=b"shape", limit=1))
        assert loaded == Loaded(snapshot, [(KIND, b"3")], 3, {})
        for span, count in (
            (Span(head), 3),
            (Span(head, shape=b"other"), 3),
            (Span(head, 3, b"shape"), 0),
            (Span(old, shape=b"shape"), 1),
        ):
            loaded = await load(self.journal, span)
            assert (loaded.snapshot, len(loaded.events)) == (None, count)

    # Receipts and reminders

    async def test_receipts_belong_to_their_stream_and_expire_by_age(self) -> None:
        """A receipt can be replaced, and expiry respects its limit."""
        head, other = await claim_all(self.journal, names(2))
        head = await write(self.journal, head, receipts={b"a": Receipt(b"", b""), b"b": RECEIPT})
        await write(self.journal, head, receipts={b"a": RECEIPT, b"c": RECEIPT})
        keys = [(head, b"a"), (other, b"a"), (head, b"z"), (head, b"a")]
        assert await self.journal.expire_receipts() == 0
        assert await self.journal.receipts(keys) == [RECEIPT, None, None, RECEIPT]
        assert [await self.journal.expire_receipts(0, limit=2) for _ in range(3)] == [2, 1, 0]
        assert await self.journal.receipts(keys) == [None] * 4

    async def test_reminders_are_set_replaced_and_deleted(self) -> None:
        """A load reports the remaining delay of each reminder."""
        later = Reminder(Kind("cart.expired", b""), b"later", 3600.0, 7)
        head = await claim(self.journal)
        head = await write(self.journal, head, reminders={b"a": DUE, b"b": DUE, b"c": DUE})
        head = await write(self.journal, head, reminders={b"a": later, b"b": None, b"z": None})
        found = (await load(await self.another(), Span(head))).reminders
        assert sorted(found) == [b"a", b"c"]
        assert found[b"a"]._replace(delay_s=3600.0) == later
        assert -PATIENCE_S < found[b"c"].delay_s <= 0 < 3600 - found[b"a"].delay_s + 1 < PATIENCE_S
        assert (await load(self.journal, Span(head, reminders=False))).reminders == {}
        await write(self.journal, head, reminders={b"c": None})
        assert await self.journal.due(*NAME[:2]) == []

    async def test_a_reminder_becomes_due_although_its_commit_is_repeated(self) -> None:
        """The delay starts when the commit is first stored."""
        each = commit(await claim(self.journal), reminders={b"r": DUE._replace(delay_s=0.05)})
        async with asyncio.timeout(PATIENCE_S):
            while not await self.journal.due(*NAME[:2]):
                assert await settle(self.journal, each) is DONE
                await asyncio.sleep(0.002)
        loaded = await load(self.journal, Span(await claim(self.journal)))
        assert loaded.reminders[b"r"].delay_s <= 0

    async def test_due_selects_by_type_and_shard_and_pages_oldest_first(self) -> None:
        """Reminders of one stream with the same due time are reported once."""
        wanted = [*names(4), NAME._replace(cluster="other"), NAME._replace(type_name="other")]
        for shard, head in enumerate(await claim_all(self.journal, wanted)):
            reminder = Reminder(KIND, b"", -1000.0 * shard, shard)
            await write(self.journal, head, reminders={b"a": reminder, b"b": reminder})

        async def due(*shards: Any, **options: Any) -> bytes:
            found = await self.journal.due(NAME.cluster, NAME.type_name, *shards, **options)
            return b"".join(each.name.entity_id for each in found)

        assert [await due(), await due([0, 2, 9]), await due([])] == [b"4321", b"31", b""]
        assert await due([1], shard_count=2) == b"42"
        _, second = await self.journal.due(*NAME[:2], limit=2)
        assert await due(after=second) == b"21"

    async def test_the_kinds_of_due_reminders_are_exact_or_unknown(self) -> None:
        """Only the built-in stores know them."""
        first, second = await claim_all(self.journal, names(2))
        early, other = DUE._replace(delay_s=-1000.0), DUE._replace(kind=KIND._replace(name="é"))
        await write(self.journal, first, reminders={b"a": early, b"b": early, b"\xffJ1": early})
        await write(
            self.journal, second, reminders={b"\xffO": other, b"c": DUE._replace(delay_s=1e6)}
        )
        found = await self.journal._due_kinds(await self.journal.due(*NAME[:2]))
        assert found in (None, [[(b"", KIND.name), (b"\xffJ", KIND.name)], [(b"\xffO", "é")]])

    async def test_a_scan_finds_the_streams_with_reminders_due_or_not(self) -> None:
        """Only the built-in stores can scan."""
        everything = WorkScan(*NAME[:2])
        if type(self.journal)._scan_work is Journal._scan_work:
            return
        *heads, other = await claim_all(self.journal, [*names(5), NAME._replace(type_name="other")])
        await write(self.journal, other, reminders={b"a": DUE})
        stored = [(b"a", DELAY_MAX_S), (b"\xffJ1", 1e6), (b"a", 1000.0), (b"\xffJ2", -1000.0)]
        for place, (key, delay_s) in enumerate(stored):
            row = DUE._replace(delay_s=delay_s)
            heads[place] = await write(self.journal, heads[place], reminders={key: row, b"b": row})

        async def found(scan: WorkScan) -> list[int]:
            page = await self.journal._scan_work(scan)
            assert page is not None
            return [*map(heads.index, page.heads), *(await found(page.rest) if page.rest else ())]

        for limit in (1, 2, 1000):
            scan = everything._replace(limit=limit)
            assert await found(scan) == [3, 2, 1, 0]
            assert await found(scan._replace(start=b"\xffJ", end=b"\xffK")) == [3, 1]
            assert await found(scan._replace(within_s=2000.0)) == [3, 2]

    # Reading, listing and erasing

    async def test_a_reader_sees_its_type_in_order_at_any_page_size(self) -> None:
        """Positions are the same for every reader."""
        others = [NAME._replace(cluster="other"), NAME._replace(type_name="other")]
        heads = await claim_all(self.journal, [*names(2), *others])
        for _ in range(2):
            assert await self.journal.append([commit(h, b"x", b"y") for h in heads]) == [DONE] * 4
            heads = [advanced(head, 2) for head in heads]
        entries = await read_all(self.journal, limit=3)
        assert len(entries) == 8
        for entity_id in (b"1", b"2"):
            found = [entry[2:] for entry in entries if entry.entity_id == entity_id]
            assert found == [(1, KIND, b"x"), (2, KIND, b"y"), (3, KIND, b"x"), (4, KIND, b"y")]
        assert await read_all(await self.another(), entries[2].position) == entries[3:]

    async def test_listing_filters_pages_and_claims_nothing(self) -> None:
        """Listing and lookup leave every epoch unchanged."""
        wanted = [Name(c, t, i) for c in "ab" for t in "xy" for i in (b"", b"1")]
        heads = await claim_all(self.journal, wanted)
        reader = await self.another(read_only=True)
        assert await reader.streams("b") == heads[4:]
        assert await reader.streams(None, "y") == heads[2:4] + heads[6:]
        for at, name in enumerate(wanted):
            assert await reader.streams(after=name, limit=3) == heads[at + 1 : at + 4]
            assert await reader.head(name) == heads[at]
        assert await reader.head(Name("a", "x", b"0")) is None
        assert await self.journal.streams() == heads

    async def test_a_read_only_connection_refuses_writes(self) -> None:
        """It can still look up and load a stream."""
        head = await write(self.journal, await claim(self.journal), b"a")
        reader = await self.another(read_only=True)
        calls = (reader.claim([NAME]), reader.append([commit(head)]), reader.erase(head))
        for call in (*calls, reader.expire_receipts()):
            with pytest.raises(JournalReadOnlyError):
                await call
        assert await replay(reader, await reader.head(NAME)) == [b"a"]

    async def test_a_closed_connection_is_unavailable(self) -> None:
        """It does not reconnect."""
        await claim(self.journal)
        await self.journal.close()
        with pytest.raises(JournalUnavailableError):
            await self.journal.claim([NAME])

    async def test_erase_deletes_all_data_of_one_stream(self) -> None:
        """The stream keeps its id and seq, and other streams keep their data."""
        extras = {"receipts": {b"k": RECEIPT}, "reminders": {b"r": DUE}}
        gone, kept = [
            await write(self.journal, head, b"x", snapshot=Snapshot(1, b"", b"x"), **extras)
            for head in await claim_all(self.journal, names(2))
        ]
        assert await self.journal.erase(gone) is DONE
        assert await self.journal.load([Span(gone)]) == [None]
        head = await claim(self.journal)
        assert (head.id, head.seq, head.erased) == (gone.id, 1, 1)
        assert await load(self.journal, Span(head, shape=b"")) == Loaded(None, [], 1, {})
        assert await self.journal.receipts([(head, b"k"), (kept, b"k")]) == [None, RECEIPT]
        assert [due.name for due in await self.journal.due(*NAME[:2])] == [kept.name]
        assert [entry.entity_id for entry in await read_all(self.journal)] == [b"2"]

    async def test_erase_fences_writers_and_their_repeated_commits(self) -> None:
        """A commit that was erased is never reported as done."""
        first = await claim(self.journal)
        head = await write(self.journal, first, b"a")
        assert await self.journal.erase(head) is DONE
        for each in (commit(first, b"a"), commit(head, b"b"), check(head)):
            assert await self.journal.append([each]) == [FENCED]

    async def test_a_stale_or_repeated_erase_deletes_nothing(self) -> None:
        """Events that were written after the erase survive."""
        stale, eraser = await claim(self.journal), await claim(self.journal)
        assert await self.journal.erase(eraser) is DONE
        head = await write(self.journal, await claim(self.journal), b"new")
        assert [await self.journal.erase(each) for each in (stale, eraser)] == [FENCED, DONE]
        assert await self.journal.head(NAME) == head
        assert await replay(self.journal, head) == [b"new"]

    async def test_positions_are_not_reused_after_an_erase(self) -> None:
        """A reader that is at the end of the journal sees the next event."""
        position = 0
        for seq in (1, 2, 3):
            head = await write(self.journal, await claim(self.journal), b"x")
            (entry,) = await read_all(self.journal, position)
            assert entry.seq == seq
            position = entry.position
            assert await self.journal.erase(head) is DONE

    # Damage

    async def test_a_damaged_event_is_reported_and_never_skipped(self) -> None:
        """Other streams load, and a reader can pass the event only on purpose."""
        head, other = await claim_all(self.journal, names(2))
        head = await write(self.journal, head, b"1", b"2", b"3")
        other = await write(self.journal, other, b"x")
        await self.damage("event", head, 2)
        error, intact = await self.journal.load([Span(head), Span(other)])
        assert isinstance(error, JournalDamagedError)
        assert (error.name, error.seq, intact) == (NAME, 2, Loaded(None, [(KIND, b"x")], 1, {}))
        assert f"event 2 of stream {NAME}" in str(error)
        page = await self.journal.read(*NAME[:2])
        assert [entry.data for entry in page.entries] == [b"1"]
        with pytest.raises(JournalDamagedError) as raised:
            await self.journal.read(*NAME[:2], page.position)
        assert (raised.value.name, raised.value.seq) == (NAME, 2)
        assert raised.value.position is not None
        rest = await read_all(self.journal, raised.value.position)
        assert [entry.data for entry in rest] == [b"3", b"x"]

    async def test_a_damaged_snapshot_is_ignored(self) -> None:
        """The load falls back to the events and reports the damage."""
        head = await claim(self.journal)
        head = await write(self.journal, head, b"1", snapshot=Snapshot(1, b"shape", b"state"))
        await self.damage("snapshot", head, None)
        loaded = await load(self.journal, Span(head, shape=b"shape"))
        assert (loaded.snapshot, loaded.events) == (None, [(KIND, b"1")])
        assert isinstance(loaded.snapshot_error, JournalDamagedError)

    async def test_a_damaged_receipt_or_reminder_is_reported(self) -> None:
        """The error names the stream and the key."""
        head = await claim(self.journal)
        receipts = {b"k": RECEIPT, b"intact": RECEIPT}
        head = await write(self.journal, head, receipts=receipts, reminders={b"k": DUE})
        await self.damage("receipt", head, b"k")
        await self.damage("reminder", head, b"k")
        receipt, intact = await self.journal.receipts([(head, b"k"), (head, b"intact")])
        assert intact == RECEIPT
        for error in (receipt, *await self.journal.load([Span(head)])):
            assert isinstance(error, JournalDamagedError)
            assert (error.name, error.key) == (NAME, b"k")

    # Races

    async def test_a_racing_claim_sees_the_commit_or_fences_it(self) -> None:
        """A commit is DONE exactly if the next writer loads it."""
        rival = await self.another()
        for name in names(self.rounds):
            old = await claim(self.journal, name)
            outcome, new = await asyncio.gather(
                settle(self.journal, commit(old, b"x")), claim(rival, name)
            )
            assert await replay(rival, new) == ([b"x"] if outcome is DONE else [])
            assert await rival.head(name) == new

    async def test_racing_claims_of_new_streams_have_one_winner_each(self) -> None:
        """The claimants create one stream and get different epochs."""
        rival, wanted = await self.another(), names(self.rounds * 4)
        ours, theirs = await asyncio.gather(
            claim_all(self.journal, wanted), claim_all(rival, wanted[::-1])
        )
        for pair in zip(ours, reversed(theirs), strict=True):
            loser, winner = sorted(pair)
            assert loser.id == winner.id
            assert [await settle(rival, check(each)) for each in (loser, winner)] == [FENCED, DONE]

    async def test_a_racing_erase_leaves_no_event_behind(self) -> None:
        """The commit is either erased or fenced."""
        rival = await self.another()
        for name in names(self.rounds):
            head = await claim(self.journal, name)
            _, erased = await asyncio.gather(
                settle(self.journal, commit(head, b"x")), rival.erase(head)
            )
            assert erased is DONE or (erased is BUSY and await rival.erase(head) is DONE)
            assert await replay(rival, await rival.head(name)) == []
        assert await read_all(rival) == []

    async def test_competing_writers_leave_one_history_that_readers_see_whole(self) -> None:
        """Three writers take streams from each other while two readers follow."""
        acknowledged: dict[tuple[bytes, int], bytes] = {}

        async def compete(number: int) -> None:
            journal, chance = await self.another(), random.Random(number)
            heads: dict[Name, Head] = {}
            for step in range(self.rounds):
                for name in chance.sample(names(8), 2):
                    heads[name] = await claim(journal, name)
                data, batch = b"%d.%d" % (number, step), list(heads.values())
                outcomes = await journal.append([commit(head, data) for head in batch])
                for head, outcome in zip(batch, outcomes, strict=True):
                    if outcome is DONE:
                        key = (head.name.entity_id, head.seq + 1)
                        assert acknowledged.setdefault(key, data) == data
                        heads[head.name] = advanced(head, 1)

        async def follow() -> list[Entry]:
            journal, is_last = await self.another(), False
            seen: list[Entry] = []
            while not is_last:
                is_last = writers.done()
                seen += await read_all(journal, seen[-1].position if seen else 0, limit=7)
            return seen

        async with asyncio.timeout(PATIENCE_S):
            writers = asyncio.gather(*(compete(number) for number in range(3)))
            first, second, _ = await asyncio.gather(follow(), follow(), writers)
        assert first == second
        assert len(first) == len(acknowledged) > 0
        for head in await self.journal.streams():
            entity_id = head.name.entity_id
            history = [acknowledged[entity_id, seq + 1] for seq in range(head.seq)]
            assert await replay(self.journal, head) == history
            assert [entry.data for entry in first if entry.entity_id == entity_id] == history
