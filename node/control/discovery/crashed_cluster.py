"""A crash guard's write to the discovery record after all members of its cluster have exited."""

from collections.abc import Collection

from gossip.membership import NodeId
from lease.record import LeaseRecord
from lease.store import LeaseStore
from node.control.discovery.driver import mark_stopped
from node.control.discovery.machine import WriteRecord
from node.control.discovery.record import ClusterRecord, decode, encode, record_name


async def record_crash(
    store: LeaseStore, cluster_name: str, cluster_id: int, members: Collection[NodeId]
) -> None:
    """Mark the cluster as stopped if the record names only `members`, so that none waits for it.

    Their processes must be gone, and their last views must have had no other member.
    """
    name = record_name(cluster_name)
    addresses = {member.address for member in members}
    writers = tuple(f"{member.uid:016x}." for member in members)

    def last_write(stored: LeaseRecord | None) -> WriteRecord | None:
        record = decode(stored) or ClusterRecord()
        if stored is None or record.cluster_id != cluster_id:
            return None
        if not record.members or not addresses.issuperset(record.members):
            return None
        if not stored.write_id.startswith(writers):
            return None  # a late report must not concern a successor at the same address
        stopped = ClusterRecord(cluster_id, is_stopped=True)
        write_id = f"guard.{min(members).uid:016x}"
        return WriteRecord(encode(name, stopped, write_id, stored.token), stored.version)

    await mark_stopped(store, name, last_write)
