"""The journal contract as a test suite. Subclass it and run pytest:

    class TestMyJournal(JournalContract):
        async def connect(self, *, read_only: bool = False) -> Journal:
            return MyJournal(self.folder / "journal", read_only=read_only)

The tests run in real time and need pytest and pytest-asyncio. Production code never imports this
module.
"""

import asyncio
import contextlib
import random
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, ClassVar

import pytest
import pytest_asyncio

from node.journal.errors import (
    JournalDamagedError,
    JournalReadOnlyError,
    JournalTrimmedError,
    JournalUnavailableError,
    JournalWentBackError,
)
from node.journal.store import (
    DELAY_MAX_S,
    KEPT_PREFIX,
    KEY_BYTES_MAX,
    NAME_BYTES_MAX,
    PAGE_BYTES,
    Claimed,
    ClaimRequest,
    Commit,
    Entry,
    Head,
    Hold,
    Journal,
    Kind,
    Loaded,
    Name,
    Outcome,
    Range,
    Receipt,
    Reminder,
    Snapshot,
    Span,
    WorkScan,
)

PATIENCE_S = 120.0
DONE, FENCED, BUSY, WENT_BACK = Outcome.DONE, Outcome.FENCED, Outcome.BUSY, Outcome.WENT_BACK
KIND = Kind("cart.added", b"item: str")
NAME = Name("shop", "cart", b"1")
TYPE = NAME.cluster, NAME.type_name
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


async def values(journal: Journal, head: Head) -> dict[bytes, bytes]:
    """Return the first page of a stream's values, which must be intact."""
    (found,) = await journal.values([Range(head, b"", b"\xff" * (KEY_BYTES_MAX + 1))])
    assert isinstance(found, list), found
    return dict(found)


async def compact(journal: Journal, limit: int = 1000) -> None:
    """Compact until nothing is left to do."""
    async with asyncio.timeout(PATIENCE_S):
        while await journal.compact(limit) >= limit:
            pass


async def release(journal: Journal, head: Head, *data: bytes) -> Head:
    """Store events with a snapshot that releases them."""
    seq = head.seq + len(data)
    return await write(journal, head, *data, snapshot=Snapshot(seq, b"s", b"state"), released=seq)


def _comparable(result: object) -> object:
    if isinstance(result, Loaded):
        return *result[:3], {
            key: each._replace(delay_s=0) for key, each in result.reminders.items()
        }
    return repr(result) if isinstance(result, Exception) else result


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
        """Change the stored data of an "event", "snapshot", "receipt", "reminder" or "value".

        `which` is the sequence number or key. Without this method the tests of damage are skipped.
        """
        pytest.skip("this journal's tests do not implement damage()")

    async def backup(self) -> Callable[[], Awaitable[None]]:
        """Back up the journal, and return a function that restores it.

        That function may replace `self.journal`. Without this method the tests of loss are skipped.
        """
        pytest.skip("this journal's tests do not implement backup()")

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

    # Claims with reads

    async def _claim_and_compare(self, requests: list[ClaimRequest]) -> list[Claimed]:
        """Check each read that came with a claim against the separate one."""
        journal = self.journal
        found = [each for each in await journal.claim_and_load(requests) if each is not None]
        for request, claimed in zip(requests, found, strict=True):
            head = claimed.head
            assert head == await journal.head(request.name)
            receipts = await journal.receipts([(head, key) for key in claimed.receipts])
            ranges = await journal.values([Range(head, *bounds) for bounds in claimed.values])
            (page,) = [None] if claimed.page is None else await journal.load([request.span(head)])
            combined = [*claimed.receipts.values(), *claimed.values.values(), claimed.page]
            assert [*map(_comparable, combined)] == [*map(_comparable, (*receipts, *ranges, page))]
        return found

    @pytest.mark.parametrize("shape", [None, b"s", b"other"])
    async def test_reads_with_a_claim_equal_separate_ones(self, shape: bytes | None) -> None:
        """One batch has new, long, erased, superseded and released streams."""
        journal, heads = self.journal, []
        for head in await claim_all(journal, names(6)):
            own = head.name.entity_id
            stored = {"receipts": {b"k": Receipt(b"", own)}, "values": {b"a": own, b"b": b""}}
            heads.append(await write(journal, head, own, b"x", reminders={own: DUE}, **stored))
        await write(journal, heads[0], *[b"x"] * 1100, snapshot=Snapshot(3, b"s", b"state"))
        await write(journal, heads[1], b"state", superseded=2)
        await release(journal, heads[2], b"x")
        await journal.erase(heads[3])
        ranges = [(b"a", b"z", 1), (b"", b"z", 9), (b"x", b"z", 9)]
        requests = [ClaimRequest(name, shape, [b"new", b"k"], ranges) for name in names(7)[::-1]]
        requests[1] = ClaimRequest(requests[1].name, page=False)
        await self._claim_and_compare(requests)
        assert await journal.append([check(head) for head in heads]) == [FENCED] * 6
        first, last = await journal.claim_and_load([ClaimRequest(NAME)] * 2)
        assert (first, last and last.head) == (None, await journal.head(NAME))
        assert await journal.claim_and_load([]) == []

    async def test_damage_fails_no_claim(self) -> None:
        """It is reported as by the separate reads."""
        stored = {"receipts": {b"k": RECEIPT}, "values": {b"k": b"v"}}
        for head in await claim_all(self.journal, names(2)):
            await write(self.journal, head, b"x", **stored)
        await self.damage("event", head, 1)
        await self.damage("receipt", head, b"k")
        await self.damage("value", head, b"k")
        await self._claim_and_compare(
            [ClaimRequest(name, None, [b"k"], [(b"", b"z", 9)]) for name in names(2)[::-1]]
        )

    @pytest.mark.parametrize("large", ["event", "receipt", "value"])
    async def test_the_reply_to_a_claim_is_bounded(self, large: str) -> None:
        """All streams are claimed all the same."""
        data = {"event": b"", "receipt": b"", "value": b"", large: b"x" * (PAGE_BYTES * 2 // 3)}
        stored = {
            "receipts": {b"k": Receipt(b"", data["receipt"])},
            "values": {b"k": data["value"]},
        }
        for head in await claim_all(self.journal, names(3)):
            await write(self.journal, head, data["event"], **stored)
        found = await self._claim_and_compare(
            [ClaimRequest(name, None, [b"k"], [(b"", b"z", 9)]) for name in names(3)]
        )
        assert repr(found).count(repr(data[large])) <= 2

    # Values

    async def test_values_are_set_cleared_and_read_in_order(self) -> None:
        """A commit clears before it stores, and touches only its own stream."""
        head, other = await claim_all(self.journal, names(2))
        first = {key: key for key in (b"d", b"", b"a", b"a\0", b"\xff", b"b", b"c")}
        await self.journal.append([commit(each, values=first) for each in (head, other)])
        changed = {b"a": None, b"c": b"", b"d": b"new", b"z": None}
        head = await write(self.journal, advanced(head, 0), values=changed, cleared=[(b"b", b"d")])
        ranges = [Range(head, b"", b"\xff"), Range(head, b"a", b"z", 2), Range(head, b"z", b"a")]
        kept = [(b"", b""), (b"a\0", b"a\0"), (b"c", b""), (b"d", b"new")]
        reader = await self.another(read_only=True)
        assert await reader.values(ranges) == [kept, kept[1:3], []]
        assert await values(reader, other) == first
        assert await reader.values([]) == []

    async def test_a_page_of_large_values_is_short(self) -> None:
        """`PAGE_BYTES` bounds it."""
        large = dict.fromkeys((b"a", b"b", b"c"), b"x" * (PAGE_BYTES // 2))
        head = await write(self.journal, await claim(self.journal), values=large)
        assert [*await values(self.journal, head)] == [b"a", b"b"]

    async def test_a_damaged_value_is_reported(self) -> None:
        """Other ranges are not affected."""
        stored = {b"a": b"1", b"b": b"2"}
        head = await write(self.journal, await claim(self.journal), values=stored)
        await self.damage("value", head, b"a")
        error, rest = await self.journal.values([Range(head, b"a", b"z"), Range(head, b"b", b"z")])
        assert isinstance(error, JournalDamagedError)
        assert (error.name, error.key, rest) == (NAME, b"a", [(b"b", b"2")])

    async def test_a_stale_or_invalid_commit_stores_none_of_the_later_fields(self) -> None:
        """A valid commit in the same batch as the stale one is stored."""
        stale, other = await claim_all(self.journal, names(2))
        stale = await write(self.journal, stale, b"1", b"2", values={b"k": b"old"})
        head = await claim(self.journal)
        late = commit(stale, values={b"x": b""}, cleared=[(b"", b"z")], superseded=1)
        assert await self.journal.append([late, commit(other, values={b"k": b""})]) == [
            FENCED,
            DONE,
        ]
        for invalid in (
            commit(head, superseded=2),
            commit(head, released=-1),
            commit(head, values={b"k" * (KEY_BYTES_MAX + 1): b""}),
            commit(head, holds={b"no receipt": Hold(head.id, b"")}),
            commit(head, receipts={b"k": RECEIPT}, unused_keys=[b"no receipt"]),
            replace(check(head), values={b"k": None}),
        ):
            with pytest.raises(ValueError):
                await self.journal.append([invalid])
        assert await values(self.journal, head) == {b"k": b"old"}
        assert len(await read_all(self.journal)) == 2

    async def test_a_read_only_connection_refuses_the_later_writes(self) -> None:
        """It can still list the stored readers."""
        head, reader = await claim(self.journal), await self.another(read_only=True)
        for call in (reader.compact(), reader.discard([head]), reader.set_reader(*TYPE, "r", 0)):
            with pytest.raises(JournalReadOnlyError):
                await call
        assert await reader.readers(*TYPE) == {}

    async def test_the_first_reminders_of_a_range_are_listed_and_all_are_counted(self) -> None:
        """Other streams and ranges do not count."""
        head, other = await claim_all(self.journal, names(2))
        await write(self.journal, other, reminders={b"a0": DUE})
        keys = [b"a3", b"a1", b"a2", b"b", b"c"]
        head = await write(self.journal, head, reminders=dict.fromkeys(keys, DUE))
        ranges = [(b"", b"b"), (b"b", b"c"), (b"d", b"e")]
        found = await self.journal.first_reminders(head, ranges, 2)
        expected = [(3, [b"a1", b"a2"]), (1, [b"b"]), (0, [])]
        assert [(count, sorted(first)) for count, first in found] == expected
        assert found[1][1][b"b"][:2] == DUE[:2]

    # Receipts

    async def test_receipt_keys_are_listed_up_to_a_limit(self) -> None:
        """A stream with more keys gives None."""
        few, many, none = await claim_all(self.journal, names(3))
        await write(self.journal, few, receipts=dict.fromkeys((b"a", b""), RECEIPT))
        await write(self.journal, many, receipts=dict.fromkeys((b"a", b"b", b"c"), RECEIPT))
        first, *others = await self.journal.receipt_keys([few, many, none], 2)
        assert (sorted(first or ()), others) == ([b"", b"a"], [None, []])

    async def test_a_commit_refuses_a_used_key_unless_it_is_a_repeat(self) -> None:
        """The refusal leaves the claim and the other commits of the batch alone."""
        head, other = await claim_all(self.journal, names(2))
        keyed = {"receipts": {b"k": RECEIPT}, "unused_keys": [b"k"]}
        first = commit(head, b"1", **keyed)
        assert [await settle(self.journal, first) for _ in range(2)] == [DONE, DONE]
        second = commit(advanced(head, 1), b"2", confirmed=1, **keyed)
        assert await self.journal.append([second]) == [FENCED]
        assert await self.journal.append([second, commit(other, **keyed)]) == [FENCED, DONE]
        assert await self.journal.head(NAME) == advanced(head, 1)
        await self.journal.expire_receipts(0)
        assert await self.journal.append([second]) == [DONE]

    async def test_a_held_receipt_expires_only_after_its_reminder_is_gone(self) -> None:
        """A receipt that replaces it has no hold."""
        head, holder = await claim_all(self.journal, names(2))
        holder = await write(self.journal, holder, reminders={b"\xffjob": DUE})
        keys = (b"held", b"replaced", b"orphan", b"plain")
        holds = dict.fromkeys(keys[:2], Hold(holder.id, b"\xffjob"))
        holds[b"orphan"] = Hold(holder.id, b"other")
        head = await write(self.journal, head, receipts=dict.fromkeys(keys, RECEIPT), holds=holds)
        head = await write(self.journal, head, receipts={b"replaced": RECEIPT})
        assert [await self.journal.expire_receipts(age_s) for age_s in (3600, 0)] == [0, 3]
        assert await self.journal.receipt_keys([head], 9) == [[b"held"]]
        assert [*(await load(self.journal, Span(holder))).reminders] == [b"\xffjob"]
        await write(self.journal, holder, reminders={b"\xffjob": None})
        assert [await self.journal.expire_receipts(age_s) for age_s in (3600, 0)] == [0, 1]

    # Superseded and released events

    async def test_superseded_events_are_skipped(self) -> None:
        """That includes events of the same commit. A reader's position stays valid."""
        head, other = await claim_all(self.journal, names(2))
        old = await write(self.journal, head, b"1")
        position = (await self.journal.read(*TYPE)).position
        await write(self.journal, other, b"x")
        each = commit(old, b"2", b"3", superseded=2)
        assert [await settle(self.journal, each) for _ in range(2)] == [DONE, DONE]
        head = await write(self.journal, advanced(old, 2), b"4")
        for _ in range(2):
            found = await self.journal.load([Span(head), Span(old)])
            assert found == [Loaded(None, [(KIND, b"3"), (KIND, b"4")], 4, {}), None]
            for after in (0, position):
                entries = await read_all(self.journal, after, limit=1)
                assert [entry[2::2] for entry in entries] == [(1, b"x"), (3, b"3"), (4, b"4")]
            await compact(self.journal)

    async def test_a_snapshot_that_covers_released_events_is_never_ignored(self) -> None:
        """Its shape does not matter, and its damage fails the load."""
        old = await write(self.journal, await claim(self.journal), b"1")
        snapshot = Snapshot(2, b"shape", b"state")
        head = await write(self.journal, old, b"2", b"3", snapshot=snapshot, released=3)
        for _ in range(2):
            spans = [Span(head, shape=b"other"), Span(head, 2), Span(old, shape=b"s"), Span(head)]
            *found, error = await self.journal.load(spans)
            rest = Loaded(None, [(KIND, b"3")], 3, {})
            assert found == [rest._replace(snapshot=snapshot), rest, None]
            assert isinstance(error, JournalTrimmedError)
            assert (error.name, error.seq) == (NAME, 2)
            await compact(self.journal)
        await self.damage("snapshot", head, None)
        (error,) = await self.journal.load([Span(head, shape=b"shape")])
        assert type(error) is JournalDamagedError

    async def test_events_without_a_snapshot_are_not_released(self) -> None:
        """Deleting them would lose the state."""
        head = await write(self.journal, await claim(self.journal), b"1", released=1)
        await compact(self.journal)
        assert (await load(self.journal, Span(head))).events == [(KIND, b"1")]
        assert len(await read_all(self.journal)) == 1

    async def test_compaction_waits_for_stored_readers_and_fails_other_late_ones(self) -> None:
        """The error says where to continue, and `read_remaining` returns what is left."""
        head, other = await claim_all(self.journal, names(2))
        await write(self.journal, other, b"kept")
        head = await release(self.journal, head, b"1", b"2", b"3")
        at = [entry.position for entry in await read_all(self.journal)]
        await self.journal.set_reader(*TYPE, "slow", 0)
        await self.journal.set_reader(*TYPE, "fast", at[3])
        await self.journal.set_reader(NAME.cluster, "other", "slow", 0)
        await compact(self.journal)
        assert await self.journal.backlog(*TYPE, 0) == len(await read_all(self.journal)) == 4
        assert [await self.journal.backlog(*TYPE, at[n], 2) for n in (0, 2, 3)] == [2, 1, 0]
        await self.journal.set_reader(*TYPE, "slow", at[2])
        assert await self.journal.readers(*TYPE) == {"slow": at[2], "fast": at[3]}
        await compact(self.journal, 1)
        for after in (0, at[1]):
            with pytest.raises(JournalTrimmedError) as raised:
                await self.journal.read(*TYPE, after)
            assert raised.value.position == at[2]
        assert [entry.data for entry in await read_all(self.journal, at[2])] == [b"3"]
        await self.journal.set_reader(*TYPE, "slow", None)
        await compact(self.journal)
        await write(self.journal, head, b"4")
        page = await self.journal.read_remaining(*TYPE)
        assert [entry.data for entry in page.entries] == [b"kept", b"4"]
        assert [entry.data for entry in await read_all(self.journal, at[3])] == [b"4"]

    async def test_a_reader_that_races_with_compaction_never_sees_a_gap(self) -> None:
        """A stored reader gets every event. Another one may get an error instead."""
        await self.journal.set_reader(*TYPE, "stored", 0)

        async def produce() -> None:
            head = await claim(self.journal)
            for _ in range(self.rounds):
                head = await release(self.journal, head, b"x", b"y")
                await self.journal.compact(3)

        async def follow(is_stored: bool) -> None:
            journal, position, seq = await self.another(), 0, 0
            while seq < 2 * self.rounds:
                try:
                    entries, position = await journal.read(*TYPE, position, 3 if is_stored else 1)
                except JournalTrimmedError:
                    assert not is_stored
                    return
                assert [entry.seq - seq for entry in entries] == [1, 2, 3][: len(entries)]
                seq += len(entries)
                if is_stored:
                    await journal.set_reader(*TYPE, "stored", position)

        async with asyncio.timeout(PATIENCE_S):
            await asyncio.gather(produce(), follow(True), follow(False))

    @pytest.mark.parametrize("seed", [1, 2])
    async def test_a_stored_reader_mirrors_streams_under_every_kind_of_deletion(
        self, seed: int
    ) -> None:
        """Shared batches are superseded, released, erased and compacted at random."""
        journal, chance = self.journal, random.Random(seed)
        heads = await claim_all(journal, names(6))
        mirror: dict[bytes, int] = {}
        position, floors = 0, [0] * len(heads)
        await journal.set_reader(*TYPE, "mirror", 0)

        def following(number: int) -> Commit:
            """Streams 0 and 1 keep their events, 2 and 3 supersede, and 4 and 5 release."""
            head, count = heads[number], chance.randint(1, 3)
            heads[number] = advanced(head, count)
            each = commit(head, *[b"x"] * count)
            if number in (2, 3):
                floors[number] = each.superseded = head.seq + count - 1
            elif number > 3 and chance.random() < 0.5:
                floors[number] = each.released = head.seq + chance.randint(0, count)
                each.snapshot = Snapshot(each.released, b"", b"")
            return each

        async def follow(limit: int) -> bool:
            nonlocal position
            page = await journal.read(*TYPE, position, limit)
            mirror.update({each.entity_id: each.seq for each in page.erasures})
            for _, entity_id, seq, *_ in page.entries:
                step = seq - mirror.get(entity_id, 0)
                assert step == 1 or (step > 1 and entity_id in (b"3", b"4"))
                mirror[entity_id] = seq
            await journal.set_reader(*TYPE, "mirror", position := page.position)
            return bool(page.entries)

        for _ in range(4 * self.rounds):
            batch = [following(number) for number in chance.sample(range(6), 3)]
            assert await journal.append(batch) == [DONE] * 3
            if chance.random() < 0.1:
                number = chance.randrange(6)
                assert await journal.erase(heads[number]) is DONE
                heads[number] = await claim(journal, heads[number].name)
            await journal.compact(chance.choice([1, 20, 1000]))
            await follow(chance.randint(1, 8))
        while await follow(100):
            pass
        assert mirror == {head.name.entity_id: head.seq for head in heads}
        for limit in (1000, 1000, 7):
            await compact(journal, limit)
        left = [entry[1:3] for entry in (await journal.read_remaining(*TYPE)).entries]
        assert sorted(left) == [
            (head.name.entity_id, seq + 1)
            for head, floor in zip(heads, floors, strict=True)
            for seq in range(max(head.erased, floor), head.seq)
        ]

    # Erasing

    async def test_erase_deletes_values_and_ends_retention(self) -> None:
        """Only values under `KEPT_PREFIX` remain."""
        head = await release(self.journal, await claim(self.journal), b"1")
        stored = dict.fromkeys((b"", b"k", KEPT_PREFIX + b"count"), b"1")
        assert await self.journal.erase(await write(self.journal, head, values=stored)) is DONE
        head = await write(self.journal, await claim(self.journal), b"2")
        await compact(self.journal)
        assert await values(self.journal, head) == {KEPT_PREFIX + b"count": b"1"}
        assert await load(self.journal, Span(head)) == Loaded(None, [(KIND, b"2")], 2, {})
        assert [entry.data for entry in await read_all(self.journal)] == [b"2"]

    async def test_readers_learn_of_an_erasure_before_the_later_events(self) -> None:
        """Erasures do not count as entries, so only the last page lacks entries."""
        heads = await claim_all(self.journal, names(3))
        heads = [await write(self.journal, head, b"old") for head in heads]
        _, position = await self.journal.read(*TYPE)
        for head in heads[:2]:
            assert await self.journal.erase(head) is DONE
        await write(self.journal, await claim(self.journal), b"a", b"b")
        assert await self.journal.erase(heads[2]) is DONE
        entries, erased, is_last = [], [], False
        while not is_last:
            page = await self.journal.read(*TYPE, position, 1)
            erased += [each[1:] for each in page.erasures]
            assert (b"1", 1) in erased
            entries += [entry.data for entry in page.entries]
            position, is_last = page.position, not page.entries
        assert (entries, sorted(erased)) == ([b"a", b"b"], [(b"1", 1), (b"2", 1), (b"3", 1)])
        assert not (await self.journal.read(*TYPE, position)).erasures
        assert await self.journal.erase(await claim(self.journal)) is DONE
        page = await self.journal.read(*TYPE, position)
        assert (page.entries, [each[1:] for each in page.erasures]) == ([], [(b"1", 3)])

    async def test_only_a_page_that_reaches_the_end_is_the_last(self) -> None:
        """A full page may not know that it does."""
        await write(self.journal, await claim(self.journal), b"1", b"2")
        assert [(await self.journal.read(*TYPE, 0, n)).is_last for n in (1, 3)] == [False, True]

    async def test_discard_removes_only_an_empty_stream_that_is_still_claimed(self) -> None:
        """Its earlier writers stay fenced, also when its id or name is used again."""
        used, stale, first = await claim_all(self.journal, names(3))
        await write(self.journal, used)
        _, empty = await claim_all(self.journal, [stale.name, first.name])
        await self.journal.discard([used, stale, empty])
        assert [head.name for head in await self.journal.streams()] == [used.name, stale.name]
        for _ in range(2):
            for head in (first, empty):
                assert await self.journal.append([commit(head, b"x", confirmed=0)]) == [FENCED]
            await claim(self.journal, empty.name)

    # Lookups, erasing commits and pruning

    async def test_heads_looks_up_many_streams(self) -> None:
        """Without claiming them."""
        known, unknown = names(2)
        head = await write(self.journal, await claim(self.journal, known), b"1")
        assert await self.journal.heads([unknown, known, known]) == [None, head, head]
        assert await self.journal.heads([]) == []

    @pytest.mark.parametrize("count", [1, 1500])
    async def test_a_commit_erases_only_events_and_the_snapshot(self, count: int) -> None:
        """Readers get one notice, however often the commit is sent, and the writer can go on."""
        head, other = await claim_all(self.journal, names(2))
        head = await write(self.journal, head, *[b"old"] * count, values={b"v": b"1"})
        erasing = commit(head, b"last", receipts={b"k": RECEIPT}, reminders={b"r": DUE})
        erasing = replace(erasing, erases=True, snapshot=Snapshot(count + 1, b"s", b"state"))
        position, seen = 0, []
        for _ in range(2):
            assert await self.journal.append([erasing, commit(other, b"other")]) == [DONE, DONE]
            page = await self.journal.read(*TYPE, position)
            position = page.position
            seen += [*(each.data for each in page.entries), *(each[1:] for each in page.erasures)]
        assert seen == [b"other", (head.name.entity_id, count + 1)]
        head = head._replace(version=2, seq=count + 1, erased=count + 1)
        assert await self.journal.head(head.name) == head
        head = await write(self.journal, head, b"new")
        await compact(self.journal)
        (found,) = await self.journal.load([Span(head, shape=b"s")])
        assert isinstance(found, Loaded)
        assert (found.snapshot, found.events, [*found.reminders]) == (
            None,
            [(KIND, b"new")],
            [b"r"],
        )
        assert await self.journal.receipts([(head, b"k")]) == [RECEIPT]
        assert await values(self.journal, head) == {b"v": b"1"}
        assert [e.data for e in (await self.journal.read(*TYPE, position)).entries] == [b"new"]

    async def test_a_fenced_commit_erases_nothing(self) -> None:
        """Also in a batch whose other commits are stored."""
        stale, other = await claim_all(self.journal, names(2))
        stale = await write(self.journal, stale, b"1")
        head = await claim(self.journal, stale.name)
        batch = [commit(stale, erases=True), commit(other, erases=True)]
        assert await self.journal.append(batch) == [FENCED, DONE]
        assert await self.journal.head(head.name) == head
        assert not (await self.journal.read(*TYPE)).erasures

    async def test_prune_removes_only_streams_that_hold_nothing(self) -> None:
        """Their writers are fenced, and are not told of a loss."""
        heads = await claim_all(self.journal, names(7))
        heads[0] = await write(self.journal, heads[0], b"1", erases=True)
        heads[1] = await write(self.journal, heads[1], values={b"v": b""})
        heads[2] = await write(self.journal, heads[2], reminders={b"r": DUE})
        await claim(self.journal, heads[3].name)
        await write(self.journal, heads[4])
        heads[5] = await write(self.journal, heads[5], receipts={b"k": RECEIPT})
        await compact(self.journal)
        assert await self.journal.prune(heads) == 1
        await self.journal.expire_receipts(0)
        assert await self.journal.prune(heads) == 1
        assert [head.name for head in await self.journal.streams()] == names(5)
        for _ in range(2):
            assert await self.journal.append([commit(heads[5], b"x", confirmed=1)]) == [FENCED]
            assert (await claim(self.journal, heads[5].name)).epoch > heads[5].epoch

    # A journal that goes back

    async def test_a_writer_that_another_has_fenced_is_not_told_of_a_loss(self) -> None:
        """Neither a claim nor an erasure is one."""
        head = await write(self.journal, await claim(self.journal), b"1")
        assert await self.journal.append([replace(check(head), confirmed=1)]) == [DONE]
        for _ in range(2):
            later = await claim(self.journal)
            assert await self.journal.erase(later) is DONE
            for stale in (check(head), commit(head, b"2"), check(later)):
                assert await self.journal.append([replace(stale, confirmed=1)]) == [FENCED]

    async def test_writers_learn_of_a_lost_commit_claim_or_stream(self) -> None:
        """They still do after other writers have passed the lost version."""
        kept, shortened, reclaimed = await claim_all(self.journal, names(3))
        kept = await write(self.journal, kept, b"x")
        restore = await self.backup()
        lost = [await write(self.journal, shortened), await claim(self.journal, reclaimed.name)]
        lost += await claim_all(self.journal, names(5)[3:])
        lost[-1] = await write(self.journal, lost[-1], b"x")
        await restore()
        assert await self.journal.load([Span(head) for head in lost[1:]]) == [None] * 3
        for _ in range(3):
            for make in (check, commit):
                batch = [replace(make(head), confirmed=head.version) for head in lost]
                assert await self.journal.append(batch) == [WENT_BACK] * 4
                assert await self.journal.append(batch[:1]) == [WENT_BACK]
            assert await self.journal.append([commit(head) for head in lost]) == [FENCED] * 4
            assert await self.journal.append([replace(check(kept), confirmed=1)]) == [DONE]
            for head in await claim_all(self.journal, [*names(3)[1:], *names(9)[5:]]):
                await write(self.journal, head, b"x")

    @pytest.mark.parametrize("was_read", [False, True])
    async def test_a_reader_in_the_lost_part_is_told_where_to_continue(
        self, was_read: bool
    ) -> None:
        """It still is after the journal has grown past its position."""
        head = await write(self.journal, await claim(self.journal), b"kept")
        valid = (await self.journal.read(*TYPE)).position if was_read else 0
        restore = await self.backup()
        await write(self.journal, head, *[b"lost"] * 3)
        lost = (await self.journal.read(*TYPE)).position
        await restore()
        for count in (0, 9):
            with pytest.raises(JournalWentBackError) as raised:
                await self.journal.read(*TYPE, lost)
            assert raised.value.position >= valid
            for after in (valid, raised.value.position):
                found = [entry.data for entry in await read_all(self.journal, after, limit=4)]
                assert found[found[:1] == [b"kept"] :] == [b"new"] * count
            await write(self.journal, await claim(self.journal), *[b"new"] * 9)
