"""The control messages of the membership protocol. `node.network.transport.wire` assigns their
tags."""

import enum

from gossip.fingerprint import NO_FINGERPRINT, Fingerprint
from gossip.frozen import frozen
from gossip.lineage import NO_LINEAGE, Lineage
from gossip.membership import NOBODY, NUMBER_MAX, Member, NodeId, Tombstone
from gossip.reachability import Record


@frozen
class Head:
    """The summary of its sender's view that every control frame carries.

    `counter` grows whenever a digest changes, so a late frame never replaces a newer report.
    """

    cluster_id: int = 0
    members_digest: int = 0
    reach_digest: int = 0
    counter: int = 0


@frozen
class Ping:
    """A direct probe, answered by `Ack(seq)`. `target` guards against a reused address."""

    seq: int
    target: NodeId


@frozen
class Ack:
    """The reply to a `Ping`, or to a `PingRequest` through its helper."""

    seq: int


@frozen
class PingRequest:
    """An indirect probe: asks a helper to ping `target` and relay the ack."""

    seq: int
    target: NodeId


@frozen
class Nack:
    """The helper is alive, but the target did not reply to it in time."""

    seq: int


@frozen
class Suspicion:
    """`accuser` suspects `subject` at this incarnation."""

    subject: NodeId
    incarnation: int
    accuser: NodeId


@frozen
class Gossip:
    """A batch of updates, and the sender's pruning floor."""

    members: tuple[Member, ...] = ()
    tombstones: tuple[Tombstone, ...] = ()
    records: tuple[Record, ...] = ()
    suspicions: tuple[Suspicion, ...] = ()
    floor: int = 0


@frozen
class Notice:
    """Updates that their originator sends directly to all peers. They are not relayed."""

    news: Gossip


@frozen
class ViewSeen:
    """Reports the digests in this frame's head to the leader. `counter` repeats the head's."""

    counter: int


@frozen
class ViewSeenAck:
    """The leader's confirmation that the reported digests equal its own."""

    counter: int


@frozen
class Agreed:
    """The leader's announcement, if downing is enabled, that all counted members hold this list."""

    members_digest: int


@frozen
class SyncOffer:
    """Starts anti-entropy: the hashes of members and tombstones, and the versions of records."""

    members: tuple[tuple[NodeId, int], ...]
    tombstones: tuple[tuple[NodeId, int], ...]
    records: tuple[tuple[NodeId, NodeId, int], ...]
    floor: int


@frozen
class SyncReply:
    """The items that the receiver lacks, and those that the sender wants in return."""

    news: Gossip
    want_members: tuple[NodeId, ...] = ()
    want_tombstones: tuple[NodeId, ...] = ()
    want_records: tuple[tuple[NodeId, NodeId], ...] = ()


@frozen
class JoinRequest:
    """Asks a seed or a remembered member for admission.

    `agreement` holds the settings that all members must share. `remembered` and `lineage` describe
    the sender's previous cluster. `is_seed` is True if it is its own seed and so may bootstrap.
    `floor` is the pruning floor of a member that replies to an `Invite`.
    """

    member: Member
    cluster_name: str
    agreement: tuple[tuple[str, str], ...]
    remembered: tuple[str, ...]
    lineage: Lineage = NO_LINEAGE
    is_seed: bool = False
    floor: int = 0


@frozen
class LookingToo:
    """Reply to a `JoinRequest` from a process that has no cluster either.

    `candidates` are the addresses of processes that asked it recently and may bootstrap.
    """

    cluster_name: str
    remembered: tuple[str, ...]
    lineage: Lineage = NO_LINEAGE
    candidates: tuple[str, ...] = ()


@frozen
class JoinChallenge:
    """Asks a joiner to echo a nonce, which proves that it can receive from this member.

    The joiner first checks that it can connect to `data_port`, unless that is 0.
    `fingerprint` is that of the member's lease store, here and in the messages below.
    """

    nonce: int
    data_port: int = 0
    fingerprint: Fingerprint = NO_FINGERPRINT


@frozen
class JoinConfirm:
    """The echo of a challenge, which completes the admission."""

    nonce: int


class RefusalKind(enum.IntEnum):
    """Why a join failed. `TOMBSTONE` needs a new uid, `LATER` a retry; the others are fatal."""

    CLUSTER_NAME = 0
    PROTOCOL = 1
    AGREEMENT = 2
    ADDRESS_IN_USE = 3
    TOMBSTONE = 4
    LATER = 5


@frozen
class JoinRefused:
    """The refusal of a join request, with a human-readable reason."""

    kind: RefusalKind
    reason: str
    fingerprint: Fingerprint = NO_FINGERPRINT


@frozen
class Welcome:
    """Admits a process as joining, and carries the whole view."""

    cluster_id: int
    view: Gossip


@frozen
class WhoAreYou:
    """Asks a process for its cluster. `cluster_size` is the number of reachable counted members.

    `store` identifies the sender's lease store, and `is_recorded` says that the store records its
    cluster. See `Agreement.is_unrelated`.
    """

    cluster_name: str
    cluster_id: int
    cluster_size: int
    nonce: int
    store: str = ""
    is_recorded: bool = False
    fingerprint: Fingerprint = NO_FINGERPRINT


class Standing(enum.IntEnum):
    """The asker's membership, as the replying process sees it."""

    MEMBER = 0
    GONE = 1
    UNKNOWN = 2


@frozen
class IAm:
    """The reply to `WhoAreYou`. `cluster_id` is 0 if the sender has no cluster.

    `oldest_number` and `oldest` identify the oldest member that the sender can reach. `replaced`
    lists the clusters that the sender's has succeeded in the lease store. `floor` is its pruning
    floor, and `is_converged` describes its view.
    """

    cluster_name: str
    cluster_id: int
    cluster_size: int
    nonce: int
    oldest_number: int = 0
    oldest: NodeId = NOBODY
    you_are: Standing = Standing.UNKNOWN
    replaced: tuple[int, ...] = ()
    floor: int = 0
    is_converged: bool = True


@frozen
class Invite:
    """Invites a process to send a join request to this member.

    A process that has the cluster id gets the sender's pruning `floor`. The default keeps a process
    that has joined since it was invited from introducing itself unchecked.
    """

    cluster_name: str
    floor: int = NUMBER_MAX


@frozen
class Dissolve:
    """Tells peers to stop, because `other_member` is in a larger cluster of the same name."""

    other_cluster_id: int
    other_member: NodeId
    reason: str


@frozen
class YouAreGone:
    """Tells a process that it has been downed or removed and must exit."""

    uid: int
    cause: int


@frozen
class LinkQuestion:
    """Asks a peer to dial `subject`, whose link was lost and whose port refuses the sender."""

    subject: NodeId
    attempt: int


@frozen
class LinkAnswer:
    """The reply to `LinkQuestion`: whether the peer's dial was refused too."""

    subject: NodeId
    attempt: int
    refused: bool


@frozen
class DataPortBlocked:
    """The sender cannot connect to the receiver's data port. It repeats this while that lasts."""


@frozen
class Exited:
    """The sender's process has exited. Its supervisor sends this in its name, after reaping it.

    It has no subject: it can concern only the uid that its connection was authenticated for.
    """


@frozen
class Relay:
    """Asks a peer to forward an encoded control message to `target`."""

    target: NodeId
    payload: bytes


@frozen
class Relayed:
    """A forwarded message. The forwarding member sets `origin` from the connection it came on."""

    origin: NodeId
    payload: bytes


JOIN_MESSAGES = frozenset(
    {
        JoinRequest, LookingToo, JoinChallenge, JoinConfirm, JoinRefused, Welcome, WhoAreYou, IAm,
        Invite,
    }
)  # fmt: skip
"""The messages that are accepted from a process with another cluster id."""
