"""Scenarios and helpers that the etcd and Kubernetes tests share."""

from __future__ import annotations

import asyncio
import itertools
import json
import os
import sys

import pytest

from lease import Lease, LeaseRecord, LeaseSettings, from_url
from lease.connections.http_pool import REQUESTS_MAX, Priority
from tests.compat import release
from tests.support.waiting import until

PATIENCE_S = 60.0
_write_ids = itertools.count()


def record(name, **fields):
    plain = {"holder": "o#n", "token": None, "ttl_s": 15.0, "write_id": f"w{next(_write_ids)}"}
    return LeaseRecord(name=name, **plain | fields)


async def renew(store, held):
    return await store.write(
        record(held.name, token=held.token, ttl_s=held.ttl_s), if_version=held.version
    )


class Opened:
    """Opens stores and leases, and closes them at the end of a test."""

    def __init__(self, stack):
        self._stack = stack
        self.losses = []

    def store(self, url):
        store = from_url(url)
        self._stack.push_async_callback(store.close)
        return store

    def lease(self, store, name, owner="a", ttl_s=15.0):
        store = self.store(store) if isinstance(store, str) else store
        lease = Lease(store, LeaseSettings(name=name, owner=owner, ttl_s=ttl_s))
        lease.on_lost(self.losses.append)
        self._stack.push_async_callback(lease.close)
        return lease

    def on_close(self, callback):
        self._stack.push_async_callback(callback)

    def task(self, coroutine):
        task = asyncio.create_task(coroutine)
        self._stack.push_async_callback(lambda: asyncio.gather(task, return_exceptions=True))
        self._stack.callback(task.cancel)
        return task


async def check_many_watches_leave_room_for_renewals(opened, url):
    theirs, ours = opened.store(url), opened.store(url)
    others = [
        await theirs.write(record(f"other-{n}", ttl_s=600), if_version=None) for n in range(120)
    ]
    own = await ours.write(record("own", ttl_s=600), if_version=None)
    for each in others:
        await ours.read(each.name)
    before, watches = ours.requests, []
    for each in others:  # in turn: a watch first reads, and a read that queues too long fails
        watches.append(opened.task(ours.changed(each.name, each.version)))
        await until(lambda: ours.requests >= before + len(watches))
    await renew(ours, own)
    await renew(theirs, others[7])
    await asyncio.wait_for(watches[7], PATIENCE_S)
    assert [watch for watch in watches if watch.done()] == [watches[7]]


async def check_a_watch_delivers_records_without_reads(opened, url, delete):
    theirs, ours = opened.store(url), opened.store(url)
    held = await theirs.write(record("delivered"), if_version=None)
    for turn in range(5):
        before = ours.requests
        watch = opened.task(ours.changed(held.name, held.version))
        held = await renew(theirs, held)
        delivered = await asyncio.wait_for(watch, PATIENCE_S)
        if turn == 0:  # the stream was still opening
            await ours.read(held.name)
            watch = opened.task(ours.changed(held.name, held.version))
            assert not (await asyncio.wait([watch], timeout=0.5))[0]
            watch.cancel()
    assert (delivered, ours.requests) == (held, before)
    await delete(held.name)
    assert await asyncio.wait_for(ours.changed(held.name, held.version), PATIENCE_S) is None


async def check_stalled_requests_leave_room_for_renewals(opened, store, held, stalled):
    """`stalled` counts the reads and acquisitions that the server has received and not answered."""
    for n in range(60):
        opened.task(store.read(f"stalled-{n}"))
        opened.task(store.write(record(f"stalled-{n}"), if_version=None))
    await until(lambda: stalled() >= REQUESTS_MAX[Priority.OTHER])
    assert (await renew(store, held)).token == held.token
    assert stalled() == REQUESTS_MAX[Priority.OTHER]


async def check_200_leases_on_three_members(opened, url):
    """As with singletons, one member holds every lease and the others watch.

    The ttl is twice the default, because the server and all three members share a busy machine.
    """
    stores = [opened.store(url) for _ in range(3)]
    leases = [
        opened.lease(store, f"many-{n}", f"member-{index}", ttl_s=30.0)
        for n in range(200)
        for index, store in enumerate(stores)
    ]
    opened.on_close(lambda: asyncio.gather(*(lease.close() for lease in leases)))
    for lease in leases:
        if lease.store is stores[0]:
            lease.want()
        else:
            lease.watch()
    await until(
        lambda: sum(lease.counts["renewals"] >= 1 for lease in leases) == 200 or opened.losses
    )
    assert not opened.losses
    held = [lease.settings.name for lease in leases if lease.check_alive()]
    assert len(held) == len(set(held)) == 200


async def check_contention_with_the_latest_release(url, folder):
    """A process of each release takes turns at one lease."""
    try:
        source = release.extract(folder)
    except release.ReleaseMissingError as error:
        pytest.skip(str(error))
    processes = [
        await asyncio.create_subprocess_exec(
            *(sys.executable, "-m", "tests.lease.take_turns", url),
            env=os.environ | release.environment(tree),
            stdin=asyncio.subprocess.PIPE,
            stdout=asyncio.subprocess.PIPE,
        )
        for tree in (source, release.ROOT)
    ]
    try:
        async with asyncio.timeout(2 * PATIENCE_S):
            old, new = [json.loads(await each.stdout.readline()) for each in processes]
            outputs = await asyncio.gather(*(each.communicate(b"\n") for each in processes))
    finally:
        for each in processes:
            if each.returncode is None:
                each.kill()
            await each.wait()
    assert (old["source"], new["source"]) == (str(source), str(release.ROOT))
    assert old["identity"] == new["identity"]
    turns = sorted(turn for output, _ in outputs for turn in json.loads(output))
    assert len(turns) == 40
    for (_, ended, token), (began, _, later_token) in itertools.pairwise(turns):
        assert ended <= began
        assert token < later_token
