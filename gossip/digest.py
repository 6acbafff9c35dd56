"""View digests with O(1) updates: the sum, modulo 2**64, of a hash of each item.

Digests are the same in every process and Python version. The chance of a collision is about 2**-64.
"""

from hashlib import blake2b

from gossip.membership import Member, NodeId, Tombstone
from gossip.reachability import Record

MASK = (1 << 64) - 1


def _hash(*parts: object) -> int:
    text = "\x1f".join(map(str, parts))
    return int.from_bytes(blake2b(text.encode(), digest_size=8).digest(), "big")


def _of_id(node: NodeId) -> str:
    return f"{node.host}\x1e{node.port}\x1e{node.uid}"


def member_hash(member: Member) -> int:
    """Hash a member without its incarnation, because a refutation does not change membership."""
    return _hash(
        "m", _of_id(member.id), int(member.status), member.up_number, member.record_version,
        int(member.cause),
    )  # fmt: skip


def tombstone_hash(tombstone: Tombstone) -> int:
    """Hash a removal. It adds to the digest, so a view never returns to an earlier value."""
    return _hash("t", _of_id(tombstone.id), tombstone.number, int(tombstone.cause))


def record_hash(record: Record) -> int:
    """Hash a reachability record."""
    return _hash(
        "r", _of_id(record.observer), _of_id(record.subject), int(record.unreachable),
        record.version, record.subject_incarnation, int(record.held),
    )  # fmt: skip


def floor_hash(floor: int) -> int:
    """Hash the pruning floor. A floor of 0 adds nothing."""
    return _hash("f", floor) if floor else 0
