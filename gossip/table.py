"""The replicated state: members, tombstones, reachability records and their two digests.

The table is a CRDT: updates give the same result in any order and with any repetition.
"""

from bisect import bisect_left, insort
from collections.abc import Iterable

from gossip import digest, membership
from gossip.membership import NUMBER_MAX, Cause, Member, NodeId, Status, Tombstone
from gossip.messages import Gossip, SyncOffer, SyncReply
from gossip.reachability import HOLDERS_MIN, Record, merge_records

RecordKey = tuple[NodeId, NodeId]  # observer, subject


class MembershipTable:
    """One node's copy of the state. Items that exceed a bound are counted in `dropped`.

    Three numbers let callers cache derived data: `version` grows with every change, `counter` when
    a digest changes, and `roster` when a member is added or removed or changes its status.
    """

    def __init__(
        self,
        members_max: int = 8192,
        records_max: int = 65_536,
        tombstones_max: int = 8192,
        incarnation_jump_max: int = 1 << 20,
    ) -> None:
        self.members: dict[NodeId, Member] = {}
        self.tombstones: dict[NodeId, Tombstone] = {}
        self.records: dict[RecordKey, Record] = {}
        self.floor = 0
        self.members_digest = 0
        self.reach_digest = 0
        self.counter = 0
        self.version = 0
        self.roster = 0
        self.dropped = 0
        self.nodes: list[NodeId] = []  # the ids of all members, sorted
        self.unreachable: frozenset[NodeId] = frozenset()  # the subjects of records in force
        self.gone: dict[NodeId, Cause] = {}
        self._members_max = members_max
        self._records_max = records_max
        self._tombstones_max = tombstones_max
        self._incarnation_jump_max = incarnation_jump_max
        self.orphans: set[NodeId] = set()  # lost their last accuser without having replied
        self._said_incarnations: dict[NodeId, int] = {}
        self._hashes: dict[NodeId, int] = {}
        self._records_of: dict[NodeId, dict[NodeId, Record]] = {}  # subject → observer → record
        self._records_by: dict[NodeId, set[NodeId]] = {}  # observer → subjects

    # merging

    def put_member(self, member: Member, *, first_hand: bool = False) -> bool:
        """Merge a member record; return True if anything changed.

        A `first_hand` record, from the member itself, wins unless ours has a later version.
        """
        if member.id in self.tombstones or member.status is Status.REMOVED:
            return False
        ours = self.members.get(member.id)
        if ours is None:
            if len(self.members) >= self._members_max:
                self.dropped += 1
                return False
            merged = member
        else:
            merged = membership.merge_members(ours, member)
            if first_hand and member.record_version >= ours.record_version:
                merged = membership.with_progress(member, merged)
            if merged == ours:
                return False
        self.members[member.id] = merged
        self.version += 1
        before, after = self._hashes.get(member.id, 0), digest.member_hash(merged)
        if before != after:
            self._hashes[member.id] = after
            self._members_moved(after - before)
        if ours is None:
            insort(self.nodes, member.id)
            self.roster += 1
        elif ours.status is not merged.status:
            self.roster += 1
            if merged.status is Status.DOWN:
                for subject in self._records_by.get(member.id, ()):
                    self._observer_gone(subject)
        if ours is not None and ours.incarnation != merged.incarnation:
            self._update_unreachable(member.id)
        return True

    def bury(self, tombstone: Tombstone) -> bool:
        """Merge a removal; return True if it is new. Below the floor, no tombstone is kept."""
        known = self.tombstones.get(tombstone.id)
        if known is not None:
            merged = Tombstone(
                known.id, max(known.number, tombstone.number), max(known.cause, tombstone.cause)
            )
            if merged == known:
                return False
            self._members_moved(digest.tombstone_hash(merged) - digest.tombstone_hash(known))
            self.tombstones[tombstone.id] = merged
            self.gone = {**self.gone, merged.id: merged.cause}
            return True
        had = self._take_out(tombstone.id)
        if tombstone.number <= self.floor:
            return had
        if len(self.tombstones) >= self._tombstones_max:
            self.dropped += 1
            return had
        self.tombstones[tombstone.id] = tombstone
        self.gone = {**self.gone, tombstone.id: tombstone.cause}
        self._members_moved(digest.tombstone_hash(tombstone))
        return True

    def put_record(self, record: Record) -> bool:
        """Merge a reachability record; return True if it is new.

        A record by or about a non-member is dropped; anti-entropy can bring it again.
        """
        if record.observer not in self.members or record.subject not in self.members:
            return False
        ours = self.records.get(record.key)
        if ours is None and len(self.records) >= self._records_max:
            self.dropped += 1
            return False
        merged = record if ours is None else merge_records(ours, record)
        if merged == ours:
            return False
        before = digest.record_hash(ours) if ours is not None else 0
        self.records[record.key] = merged
        self._records_of.setdefault(record.subject, {})[record.observer] = merged
        self._records_by.setdefault(record.observer, set()).add(record.subject)
        self._reach_moved(digest.record_hash(merged) - before)
        self._update_unreachable(record.subject)
        return True

    def raise_floor(self, floor: int) -> bool:
        """Drop the tombstones up to this number; return True if the floor has risen."""
        if floor <= self.floor:
            return False
        self._members_moved(digest.floor_hash(floor) - digest.floor_hash(self.floor))
        self.floor = floor
        for node in [node for node, stone in self.tombstones.items() if stone.number <= floor]:
            self._members_moved(-digest.tombstone_hash(self.tombstones.pop(node)))
        self.gone = {node: stone.cause for node, stone in self.tombstones.items()}
        return True

    def _take_out(self, node: NodeId) -> bool:
        if self.members.pop(node, None) is None:
            return False
        del self.nodes[bisect_left(self.nodes, node)]
        self.roster += 1
        self._members_moved(-self._hashes.pop(node))
        self._said_incarnations.pop(node, None)
        for observer in list(self._records_of.get(node, ())):
            self._drop_record(observer, node)
        for subject in list(self._records_by.get(node, ())):
            self._drop_record(node, subject)
            self._observer_gone(subject)
        self.unreachable -= {node}
        self.orphans.discard(node)
        return True

    def _drop_record(self, observer: NodeId, subject: NodeId) -> None:
        self._reach_moved(-digest.record_hash(self.records.pop((observer, subject))))
        of, by = self._records_of[subject], self._records_by[observer]
        del of[observer]
        by.discard(subject)
        if not of:
            del self._records_of[subject]
        if not by:
            del self._records_by[observer]

    def _observer_gone(self, subject: NodeId) -> None:
        was_unreachable = subject in self.unreachable
        self._update_unreachable(subject)
        if was_unreachable and subject not in self.unreachable:
            self.orphans.add(subject)

    def _update_unreachable(self, subject: NodeId) -> None:
        is_unreachable = bool(self.standing(subject))
        if is_unreachable is not (subject in self.unreachable):
            self.unreachable ^= {subject}

    def standing(self, subject: NodeId) -> list[Record]:
        """Return the records in force that mark this member unreachable."""
        heeded = [
            record
            for record in self._records_of.get(subject, {}).values()
            if record.unreachable and self._has_live_observer(record)
        ]
        is_held = sum(record.held for record in heeded) >= HOLDERS_MIN
        return [r for r in heeded if (is_held and r.held) or not self.is_void(r)]

    def _has_live_observer(self, record: Record) -> bool:
        return self.members[record.observer].status is not Status.DOWN

    def _members_moved(self, delta: int) -> None:
        self.members_digest = (self.members_digest + delta) & digest.MASK
        self.counter += 1
        self.version += 1

    def _reach_moved(self, delta: int) -> None:
        self.reach_digest = (self.reach_digest + delta) & digest.MASK
        self.counter += 1
        self.version += 1

    # reading

    def live(self, node: NodeId) -> Member | None:
        """Return the member with this id, unless there is none or it is down."""
        member = self.members.get(node)
        return member if member is not None and member.status < Status.DOWN else None

    def next_removal(self) -> int:
        """Return the number for the next tombstone."""
        highest = max((stone.number for stone in self.tombstones.values()), default=0)
        return min(1 + max(self.floor, highest), NUMBER_MAX)

    def said_incarnation(self, node: NodeId, incarnation: int) -> None:
        """Record an incarnation that the member has stated directly."""
        if node in self.members and incarnation > self._said_incarnations.get(node, 0):
            self._said_incarnations[node] = incarnation
            self._update_unreachable(node)
            self.version += 1

    def incarnation_limit(self, node: NodeId) -> int:
        """Return the greatest incarnation at which the member can still refute an accusation."""
        return self._said_incarnations.get(node, 0) + self._incarnation_jump_max

    def is_void(self, record: Record) -> bool:
        """Return True if the observer is down, or the record is refuted or cannot be refuted."""
        subject, incarnation = self.members[record.subject], record.subject_incarnation
        return (
            not self._has_live_observer(record)
            or subject.incarnation > incarnation
            or incarnation > self.incarnation_limit(record.subject)
        )

    def accusers(self, subject: NodeId) -> list[NodeId]:
        """Return the observers of the records in force against this member, sorted."""
        return sorted(record.observer for record in self.standing(subject))

    # anti-entropy

    def everything(self) -> Gossip:
        """Return the whole table, for a welcome or as the last resort of anti-entropy."""
        return self.pick(self.nodes, sorted(self.tombstones), sorted(self.records))

    def offer(self) -> SyncOffer:
        """Return the hashes and versions of all items."""
        return SyncOffer(
            members=tuple((node, self._hashes[node]) for node in self.nodes),
            tombstones=tuple(
                (node, digest.tombstone_hash(self.tombstones[node]))
                for node in sorted(self.tombstones)
            ),
            records=tuple((*key, self.records[key].version) for key in sorted(self.records)),
            floor=self.floor,
        )

    def answer(self, offer: SyncOffer) -> SyncReply:
        """Return the items that the peer lacks, and ask for those that we lack.

        Hashes have no order, so both sides send their copy of an item that differs.
        """
        members, stones = dict(offer.members), dict(offer.tombstones)
        versions = {(observer, subject): version for observer, subject, version in offer.records}
        differ = [node for node in self.nodes if self._hashes[node] != members.get(node)]
        stone_hashes = {
            node: digest.tombstone_hash(stone) for node, stone in self.tombstones.items()
        }
        stones_differ = [
            node for node in sorted(self.tombstones) if stone_hashes[node] != stones.get(node)
        ]
        newer = [key for key, ours in self.records.items() if ours.version > versions.get(key, -1)]
        return SyncReply(
            news=self.pick(differ, stones_differ, sorted(newer)),
            want_members=tuple(
                node
                for node, value in offer.members
                if node not in self.tombstones and self._hashes.get(node) != value
            ),
            want_tombstones=tuple(
                node for node, value in offer.tombstones if stone_hashes.get(node) != value
            ),
            want_records=tuple(
                key for key, version in versions.items() if self._version_of(key) < version
            ),
        )

    def pick(
        self, members: Iterable[NodeId], tombstones: Iterable[NodeId], records: Iterable[RecordKey]
    ) -> Gossip:
        """Return those of the requested items that the table holds."""
        return Gossip(
            members=tuple(self.members[node] for node in members if node in self.members),
            tombstones=tuple(
                self.tombstones[node] for node in tombstones if node in self.tombstones
            ),
            records=tuple(self.records[key] for key in records if key in self.records),
            floor=self.floor,
        )

    def _version_of(self, key: RecordKey) -> int:
        record = self.records.get(key)
        return -1 if record is None else record.version
