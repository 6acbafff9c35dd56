"""The list of downed members, in a real SQLite store."""

from __future__ import annotations

import asyncio

import pytest

from gossip.membership import NodeId
from lease import SqliteStore
from node.control.leases.downed_list import ENTRIES_MAX, update_downed_list
from tests.support.waiting import PATIENCE_S


def member(uid):
    return NodeId("127.0.0.1", 25520, uid)


@pytest.fixture
async def store(tmp_path):
    store = SqliteStore(tmp_path / "leases.db", request_timeout_s=PATIENCE_S)
    yield store
    await store.close()


async def test_only_added_members_of_this_cluster_are_listed(store):
    assert not await update_downed_list(store, "shop", member(1), [member(2), member(3)])
    listed = [await update_downed_list(store, "shop", member(uid)) for uid in (1, 2, 3, 4)]
    assert listed == [False, True, True, False]
    assert not await update_downed_list(store, "other", member(2))


async def test_of_two_members_that_down_each_other_exactly_one_is_listed(store):
    one, other = member(1), member(2)
    results = await asyncio.gather(
        update_downed_list(store, "shop", one, [other]),
        update_downed_list(store, "shop", other, [one]),
    )
    assert sorted(results) == [False, True]
    assert [await update_downed_list(store, "shop", each) for each in (one, other)] == results


async def test_the_oldest_entry_is_dropped_when_the_list_is_full(store):
    await update_downed_list(store, "shop", member(1), map(member, range(2, ENTRIES_MAX + 2)))
    assert await update_downed_list(store, "shop", member(2))
    await update_downed_list(store, "shop", member(1), [member(5000)])
    listed = [await update_downed_list(store, "shop", member(uid)) for uid in (2, 3, 5000)]
    assert listed == [False, True, True]
