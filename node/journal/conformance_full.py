"""The tests of the whole journal contract: values, holds, retention, readers and lost commits.

Production code never imports this module.
"""

from __future__ import annotations

import asyncio
import random
from collections.abc import Awaitable, Callable
from dataclasses import replace

import pytest

from node.journal.conformance import (
    DONE,
    DUE,
    FENCED,
    KIND,
    NAME,
    PATIENCE_S,
    RECEIPT,
    JournalContract,
    advanced,
    check,
    claim,
    claim_all,
    commit,
    load,
    names,
    read_all,
    settle,
    write,
)
from node.journal.errors import (
    JournalDamagedError,
    JournalReadOnlyError,
    JournalTrimmedError,
    JournalWentBackError,
)
from node.journal.store import (
    KEPT_PREFIX,
    KEY_BYTES_MAX,
    PAGE_BYTES,
    Claimed,
    ClaimRequest,
    Commit,
    Head,
    Hold,
    Journal,
    Loaded,
    Outcome,
    Range,
    Receipt,
    Snapshot,
    Span,
)

WENT_BACK = Outcome.WENT_BACK
TYPE = NAME.cluster, NAME.type_name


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


class FullJournalContract(JournalContract):
    """The tests that a journal with revision 2 or 3 must pass. `damage` also gets a "value"."""

    async def backup(self) -> Callable[[], Awaitable[None]]:
        """Back up the journal, and return a function that restores it.

        That function may replace `self.journal`. Without this method the tests of loss are skipped.
        """
        pytest.skip("this journal's tests do not implement backup()")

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

    # Revision 3

    def _require_revision_3(self) -> None:
        if self.journal.revision < 3:
            pytest.skip("the journal has revision 2")

    async def test_heads_looks_up_many_streams(self) -> None:
        """Without claiming them."""
        known, unknown = names(2)
        head = await write(self.journal, await claim(self.journal, known), b"1")
        assert await self.journal.heads([unknown, known, known]) == [None, head, head]
        assert await self.journal.heads([]) == []

    @pytest.mark.parametrize("count", [1, 1500])
    async def test_a_commit_erases_only_events_and_the_snapshot(self, count: int) -> None:
        """Readers get one notice, however often the commit is sent, and the writer can go on."""
        self._require_revision_3()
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
        self._require_revision_3()
        stale, other = await claim_all(self.journal, names(2))
        stale = await write(self.journal, stale, b"1")
        head = await claim(self.journal, stale.name)
        batch = [commit(stale, erases=True), commit(other, erases=True)]
        assert await self.journal.append(batch) == [FENCED, DONE]
        assert await self.journal.head(head.name) == head
        assert not (await self.journal.read(*TYPE)).erasures

    async def test_prune_removes_only_streams_that_hold_nothing(self) -> None:
        """Their writers are fenced, and are not told of a loss."""
        self._require_revision_3()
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
