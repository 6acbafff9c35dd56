"""Helpers shared by the tests of the SQLite and PostgreSQL journals."""

import asyncio
import contextlib
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

from node.journal.conformance import (
    DONE,
    DUE,
    FENCED,
    NAME,
    RECEIPT,
    TYPE,
    advanced,
    claim,
    claim_all,
    commit,
    compact,
    names,
    replay,
    write,
)
from node.journal.errors import JournalFullError
from node.journal.store import Hold, Receipt, Snapshot
from tests.docs.pages import block

PAGE = "docs/journal-stores.md"


def run_documented(marker, directory, *, page=PAGE, path=(), **environment):
    """Run a shell block of the guide."""
    search = os.pathsep.join([str(Path(sys.executable).parent), *path, os.environ["PATH"]])
    command = ["bash", "-e", "-o", "pipefail", "-c", block(page, marker)]
    environment = os.environ | environment | {"PATH": search}
    subprocess.run(command, cwd=directory, env=environment, check=True, timeout=120)


@contextlib.contextmanager
def small_disk():
    """Mount a 3 MiB file system, of which the file `ballast` takes 1 MiB."""
    with tempfile.TemporaryDirectory(prefix="tenure-disk-") as directory:
        mount = ["mount", "-t", "tmpfs", "-o", "size=3m", "tmpfs", directory]
        done = subprocess.run(mount, capture_output=True, text=True, timeout=60)
        if done.returncode != 0:
            pytest.skip(f"cannot mount a tmpfs: {done.stderr.strip()}")
        try:
            Path(directory, "ballast").write_bytes(bytes(1 << 20))
            yield Path(directory)
        finally:
            subprocess.run(["umount", "--lazy", directory], check=True, timeout=60)


async def sizes_under_retention(journal, measure, *, supersedes):
    """Write 4,000 events to 20 streams that keep only their last. Measure after each 1,000."""
    heads, sizes = await claim_all(journal, names(20)), []
    for _ in range(4):
        for _ in range(10):
            batch = [commit(head, *[b"x" * 200] * 5) for head in heads]
            for each in batch:
                if supersedes:
                    each.superseded = each.seq + 4
                else:
                    each.snapshot, each.released = Snapshot(each.seq + 4, b"", b""), each.seq + 4
            assert set(await journal.append(batch)) == {DONE}
            heads = [advanced(head, 5) for head in heads]
        await compact(journal, 300)
        sizes.append(measure())
    return sizes


async def fill_and_recover(journal, disk):
    """A full disk refuses a commit, loses none, and accepts the same commit once there is space."""
    head, acknowledged = await claim(journal), []
    for _ in range(200):
        data = os.urandom(50_000)
        try:
            head = await write(journal, head, data)
        except JournalFullError as error:
            message = str(error)
            break
        acknowledged.append(data)
    else:
        pytest.fail("the disk did not fill up")
    assert "no space left" in message
    assert await replay(journal, await journal.head(NAME)) == acknowledged != []
    (disk / "ballast").unlink()
    assert await journal.append([commit(head, data)]) == [DONE]
    assert await replay(journal, advanced(head, 1)) == [*acknowledged, data]


async def check_expiry_by_digest(journal):
    head, began_us = await claim(journal), await journal._clock_us() - 1
    digests = [b"d1", b"c9", b"d2", b"d1 longer", b"d5", b"d3", b"d4"]
    for digest in digests:
        until_us = await journal._clock_us()
        await asyncio.sleep(0.002)  # so that each commit has its own time
        head = await write(journal, head, receipts={digest: Receipt(digest, b"")})

    async def deleted():
        return set(digests) - set((await journal.receipt_keys([head], 100))[0])

    reached_us = await journal._expire_digests(b"d", b"d5", began_us, until_us, 2)
    assert await deleted() == {b"d1"}
    assert await journal._expire_digests(b"d", b"d5", reached_us, until_us, 100) == until_us
    assert await deleted() == {b"d1", b"d2", b"d3"}


async def check_expiry_of_holds(journal, sql, limit):
    """A clean-up leaves no old hold for the next one to examine, and misses no ended one."""

    async def clean_up():
        counts = [await journal.expire_receipts(limit=limit)]
        while counts[-1] == limit:
            counts.append(await journal.expire_receipts(limit=limit))
        assert max(counts) <= limit
        return sum(counts)

    head = await write(journal, await claim(journal), reminders={b"waiting": DUE})
    waiting = []
    for group, (job, count) in enumerate([(b"waiting", 23), (b"ended", 6)] * 3):
        holds = {b"%d %d" % (group, number): Hold(head.id, job) for number in range(count)}
        head = await write(journal, head, receipts=dict.fromkeys(holds, RECEIPT), holds=holds)
        waiting += holds if job == b"waiting" else ()
    pass_a_day = "UPDATE tenure_journal_holds SET at_us = at_us - 86400000000"
    sql(pass_a_day)
    assert await clean_up() == 18
    assert sorted((await journal.receipt_keys([head], 100))[0]) == sorted(waiting)
    await write(journal, head, reminders={b"waiting": None})
    assert await clean_up() == 0  # it would delete any hold that it examined
    sql(pass_a_day)
    assert await clean_up() == len(waiting)


async def check_pruning_of_erased_streams(journal):
    """Only a compacted stream without rows goes. Its writer is fenced, and its name is free."""
    heads = await claim_all(journal, names(5))
    assert set(await journal.append([commit(head, b"old") for head in heads])) == {DONE}
    heads = [advanced(head, 1) for head in heads]
    await write(journal, await write(journal, heads[1], erases=True), b"again")
    await write(journal, heads[2], erases=True, receipts={b"k": RECEIPT})
    await write(journal, heads[3], erases=True)
    stale = await write(journal, heads[4], erases=True)
    heads = await journal.streams()
    await claim(journal, heads[3].name)
    assert await journal._prune_erased(heads) == 0
    await compact(journal)
    assert (await journal.prune(heads), await journal._prune_erased(heads)) == (0, 1)
    assert [head.name for head in await journal.streams()] == names(4)
    assert await journal.append([commit(stale, b"late", confirmed=2)]) == [FENCED]
    await write(journal, await claim(journal, stale.name), b"new")
    assert await journal.append([commit(stale, b"late", confirmed=2)]) == [FENCED]
    page = await journal.read(*TYPE)
    assert [each.data for each in page.entries] == [b"old", b"again", b"new"]
    assert [each.entity_id for each in page.erasures] == [each.entity_id for each in names(4)[1:]]


DAMAGE = {
    "event": "UPDATE tenure_journal_events SET data = {0} WHERE stream = {1} AND seq = {2}",
    "snapshot": "UPDATE tenure_journal_snapshots SET data = {0} WHERE stream = {1}",
    "receipt": "UPDATE tenure_journal_receipts SET answer = {0} WHERE stream = {1} AND key = {2}",
    "reminder": "UPDATE tenure_journal_reminders SET data = {0} WHERE stream = {1} AND key = {2}",
    "value": "UPDATE tenure_journal_values SET data = {0} WHERE stream = {1} AND key = {2}",
}
