"""The list of downed members that a side keeps in the lease store when it wins by the lease.

The lease only says which side decides now. It expires or is released, so a downed member could
acquire it later. The list makes each decision permanent: the winner adds members before it marks
them down, and a member that finds itself listed exits.

The list is the holder field of the record `CLUSTER/downed`: uids in hexadecimal, separated by
commas, oldest first. Used by `node.control.leases.arbiter`.
"""

from collections.abc import Iterable

from gossip.membership import NodeId
from lease import LeaseRecord, LeaseStore, LeaseUnavailableError, WriteConflict
from lease.record import MAX_TTL_S

ENTRIES_MAX = 1024
CONFLICTS_MAX = 8


async def update_downed_list(
    store: LeaseStore, cluster_name: str, self_id: NodeId, add: Iterable[NodeId] = ()
) -> bool:
    """Add members to the list, unless `self_id` is on it. Return True if `self_id` is on it.

    Raises:
        LeaseUnavailableError: the result is unknown. The call is safe to repeat.
    """
    name, own = f"{cluster_name}/downed", _entry(self_id)
    wanted = [_entry(node) for node in add]
    for _ in range(CONFLICTS_MAX):
        record = await store.read(name)
        entries = record.holder.split(",") if record is not None and record.holder else []
        if own in entries:
            return True
        missing = [entry for entry in wanted if entry not in entries]
        if not missing:
            return False
        updated = LeaseRecord(
            name=name,
            holder=",".join([*entries, *missing][-max(ENTRIES_MAX, len(missing)) :]),
            token=None,
            ttl_s=MAX_TTL_S,  # etcd deletes records with a shorter one
            write_id=f"{own}-{missing[0]}",
        )
        try:
            await store.write(updated, if_version=None if record is None else record.version)
        except WriteConflict:
            continue
        return False
    raise LeaseUnavailableError(f"{name} was changed by other members {CONFLICTS_MAX} times")


def _entry(node: NodeId) -> str:
    return f"{node.uid:016x}"
