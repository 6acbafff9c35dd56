"""The requests of `downing="store"`, as tests for each store's `LeaseStoreContract` to inherit."""

import asyncio
import random
from dataclasses import replace

from downing.store.record import EVICTED_KEPT, MembershipRecord, RequestRecord
from lease.record import freed
from node.control.leases.membership_record import RecordRequests
from tests.support.waiting import PATIENCE_S, until

FIRST = MembershipRecord(revision=1, cluster_id=2**64 - 1, wait_s=3.5, members=(2**64 - 1,))
SECOND = replace(FIRST, revision=2, members=(*FIRST.members, 7))


async def request(store, cluster, write=None, after=None):
    """Return the reply to one request, or else the problem that the member would report."""
    replies = []
    requests = RecordRequests(store, cluster, PATIENCE_S, replies.append)
    requests.start(RequestRecord(0.0, write, after and after.version))
    await until(lambda: replies or requests.problem)
    await requests.close()
    return replies[0] if replies else requests.problem


class MembershipRecordTests:
    @property
    def record_name(self):
        return f"{self.name}/membership"

    async def test_one_of_several_writers_of_the_membership_record_wins(self):
        stores = [await self._store() for _ in range(3)]
        base = await request(stores[0], self.name)
        assert (base.record, base.version) == (MembershipRecord(), None)
        for revision in (1, 2):
            wanted = {
                store: replace(FIRST, revision=revision, members=(uid,))
                for uid, store in enumerate(stores)
            }
            writes = (request(store, self.name, wanted[store], base) for store in stores)
            replies = await asyncio.gather(*writes)
            base = await request(stores[0], self.name)
            assert base.record in wanted.values()
            assert {each.record for each in replies} - {MembershipRecord()} == {base.record}

    async def test_a_deleted_membership_record_is_written_only_after_a_new_read(self):
        store = await self._store()
        old = await request(store, self.name, FIRST)
        await self.delete_record(self.record_name)
        assert (await request(store, self.name, SECOND, old)).record == MembershipRecord()
        missing = await request(store, self.name)
        assert (await request(store, self.name, FIRST, missing)).record == FIRST
        assert (await request(store, self.name, SECOND, old)).record == FIRST

    async def test_a_damaged_membership_record_is_unavailable_until_it_is_released(self):
        store = await self._store()
        first = await request(store, self.name, FIRST)
        stored = await store.read(self.record_name)
        truncated = replace(stored, holder=stored.holder[:-1], write_id="by hand")
        stored = await store.write(truncated, if_version=stored.version)
        assert "damaged" in await request(store, self.name)
        assert "damaged" in await request(store, self.name, SECOND, first)
        await store.write(freed(stored, "operator"), if_version=stored.version)
        empty = await request(store, self.name)
        assert (await request(store, self.name, SECOND, empty)).record == SECOND

    async def test_damage_in_the_store_never_empties_the_membership_record(self):
        store = await self._store()
        await request(store, self.name, FIRST)
        await self.damage_record(self.record_name)
        reply = await request(store, self.name)
        assert "damaged" in reply if isinstance(reply, str) else reply.record == FIRST

    async def test_a_membership_record_holds_500_members(self):
        rng = random.Random(1)
        uids = tuple(rng.getrandbits(64) for _ in range(1000 + EVICTED_KEPT))
        large = replace(SECOND, members=uids[:500], evicted=uids[500:])
        large = large.marking(uids[1:500], uids[0], 1)
        store = await self._store()
        await request(store, self.name, large, await request(store, self.name, FIRST))
        assert (await request(await self._store(), self.name)).record == large
