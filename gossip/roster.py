"""Apply accepted membership changes to the table, and inform the components that they affect."""

import math
from dataclasses import replace
from operator import attrgetter

from gossip.admission import Admission
from gossip.convergence import Convergence
from gossip.corroboration import Claim, Corroborator, Departure, Promotion
from gossip.dissemination import Rumour
from gossip.events import (
    CloseLinks,
    MemberChanged,
    MemberRemoved,
    MembersDowned,
    ProcessEnded,
    TypesHosted,
    UnwatchProcess,
)
from gossip.evidence import LinkEvidence
from gossip.leader_steps import JoinTimers
from gossip.membership import NUMBER_MAX, Cause, Member, NodeId, Status, Tombstone
from gossip.probing import Prober
from gossip.state import GossipState
from gossip.survivors import SurvivorSearch
from gossip.validation import Validator

CLOSE_DELAY_S = 1.0  # the message that a member is gone may still be queued for it
_NUMBER = attrgetter("number")


class Roster:
    """Adds, updates and removes members. Its callers have validated each change."""

    def __init__(
        self, state: GossipState, prober: Prober, evidence: LinkEvidence, admission: Admission,
        validator: Validator, corroborator: Corroborator, convergence: Convergence,
        timers: JoinTimers, survivors: SurvivorSearch,
    ) -> None:  # fmt: skip
        self._state = state
        self._prober = prober
        self._evidence = evidence
        self._admission = admission
        self._validator = validator
        self._corroborator = corroborator
        self._convergence = convergence
        self._timers = timers
        self._survivors = survivors
        self._closing: dict[NodeId, float] = {}
        self._buried_at: dict[NodeId, float] = {}

    def take_member(
        self, member: Member, now: float, *, origin: bool = False, first_hand: bool = False,
        spread: bool = True,
    ) -> None:  # fmt: skip
        """Merge a validated member record, spread it, and act on a status change."""
        state = self._state
        before = state.table.members.get(member.id)
        if not state.table.put_member(member, first_hand=first_hand):
            return
        merged = state.table.members[member.id]
        if spread:
            self._spread(merged, origin)
        if before is not None and merged.incarnation > before.incarnation:
            self._prober.suspicions.refuted(member.id, merged.incarnation)
            state.note_delay(is_slow=True)
            state.has_new_verdict |= spread  # a refutation is urgent too
        if before is None or before.status is not merged.status:
            state.publish(MemberChanged(merged, before.status if before else None))
            self._status_moved(merged, before, now)

    def _status_moved(self, member: Member, before: Member | None, now: float) -> None:
        state, node = self._state, member.id
        if node == state.self_id:
            if member.status is Status.UP:
                self._timers.promoted(node, now)
            return
        if member.status >= Status.LEAVING:
            self.apply_claims(self._corroborator.leaves(node), now)
        if before is None:
            self._prober.add(node, now)
            self._evidence.member_appeared(member)
        self._timers.status_moved(member, now)
        if member.status is Status.DOWN:
            self._admission.free_address(node)
            self._prober.remove(node)
            self._evidence.forget(node)
            self._convergence.void(node)
            if member.cause.is_proof:
                state.out.append(UnwatchProcess(node))
                self._closing.setdefault(node, now + CLOSE_DELAY_S)

    def take_tombstone(self, tombstone: Tombstone, now: float, *, origin: bool = False) -> None:
        """Merge a validated removal, spread it, and forget the member."""
        state, node = self._state, tombstone.id
        was_member = state.table.members.get(node)
        if not state.table.bury(tombstone):
            return
        self._spread(state.table.tombstones.get(node, tombstone), origin)
        self._note_burial(node, now)
        if not tombstone.cause.is_proof:
            self._survivors.member_removed(now)
        if was_member is None:
            return
        self._validator.forget(node)
        self._corroborator.forget(node)
        self._prober.remove(node)
        self._evidence.forget(node)
        self._convergence.void(node)
        self._timers.forget(node)
        self._closing.setdefault(node, now + CLOSE_DELAY_S)
        if tombstone.cause.is_proof:
            state.out.append(UnwatchProcess(node))
        if tombstone.cause is not Cause.LEFT:
            self._admission.removed(node, now)
        state.publish(MemberRemoved(node, tombstone.cause))

    def move(
        self, member: Member, status: Status, now: float, up_number: int = 0,
        cause: Cause = Cause.NONE,
    ) -> None:  # fmt: skip
        """Change a member's status on our own authority, and spread the change."""
        moved = replace(
            member,
            status=max(member.status, status),
            up_number=member.up_number or up_number,
            cause=max(member.cause, cause),
        )
        self.take_member(moved, now, origin=True)

    def apply_claims(self, claims: list[Claim], now: float) -> None:
        """Apply claims that have been confirmed."""
        for claim in claims:
            ours = self._state.table.members.get(claim.subject)
            if ours is None:
                continue
            match claim:
                case Promotion():
                    up_number = min(claim.up_number, ours.up_number or claim.up_number)
                    status = max(ours.status, Status.UP)
                    self.take_member(replace(ours, status=status, up_number=up_number), now)
                case Departure(status=Status.REMOVED):
                    self.take_tombstone(Tombstone(ours.id, claim.number, claim.cause), now)
                case Departure():
                    status, cause = max(ours.status, claim.status), max(ours.cause, claim.cause)
                    self.take_member(replace(ours, status=status, cause=cause), now)

    def process_ended(self, event: ProcessEnded, now: float) -> None:
        """Down a member whose kernel proved its exit. One that was leaving counts as left."""
        state = self._state
        self._admission.free_address(event.peer)
        stone = state.table.tombstones.get(event.peer)
        if stone is not None:
            if stone.cause is not Cause.LEFT and state.table.bury(
                replace(stone, cause=Cause.CRASHED)
            ):
                state.originate(state.table.tombstones[event.peer])
            return
        member = state.table.members.get(event.peer)
        if member is not None and not (member.status is Status.DOWN and member.cause is Cause.LEFT):
            leaves = member.status in (Status.LEAVING, Status.EXITING)
            cause = Cause.LEFT if leaves else Cause.CRASHED
            self.move(member, Status.DOWN, now, cause=cause)

    def members_downed(self, event: MembersDowned, now: float) -> None:
        """Apply a downing decision at once, and notify all members."""
        with self._state.notifying():
            for node in sorted(event.members):
                member = self._state.table.live(node)
                if member is not None:
                    self.move(member, Status.DOWN, now, cause=event.cause)

    def superseded(self, occupant: NodeId, now: float) -> None:
        """Handle a member that does not reply and whose address a joiner now has.

        This does not prove its exit: a hand-over still waits, and so may the joiner.
        """
        member = self._state.table.live(occupant)
        if member is not None:
            self._prober.unreachable.mark(occupant, member.incarnation, now)
            if self._state.settings.downing or not self._state.is_confirmed:
                return
            self.move(member, Status.DOWN, now, cause=Cause.SUPERSEDED)

    def types_hosted(self, event: TypesHosted, now: float) -> None:
        """Update the types in our own record."""
        me = self._state.me
        types = tuple(sorted(event.types))
        if types != me.types:
            later = replace(me, types=types, record_version=min(me.record_version + 1, NUMBER_MAX))
            self.take_member(later, now, origin=True, first_hand=True)

    def _spread(self, rumour: Rumour, origin: bool) -> None:
        if origin:
            self._state.originate(rumour)
        else:
            self._state.relay(rumour)

    @property
    def deadline(self) -> float:
        """When `close_links_due` is due."""
        return min(self._closing.values()) if self._closing else math.inf

    def close_links_due(self, now: float) -> None:
        """Close the links to members that have been gone for `CLOSE_DELAY_S`."""
        for node in sorted(n for n, at in self._closing.items() if now >= at):
            del self._closing[node]
            self._state.out.append(CloseLinks(node))

    def _note_burial(self, node: NodeId, now: float) -> None:
        """Any member may raise the floor, so the times of pruned tombstones are dropped here."""
        stones = self._state.table.tombstones
        self._buried_at[node] = now
        if len(self._buried_at) > len(stones):
            self._buried_at = {each: at for each, at in self._buried_at.items() if each in stones}

    def _expires_at(self, stone: Tombstone) -> float:
        return self._buried_at.get(stone.id, math.inf) + self._state.settings.tombstone_ttl_s

    @property
    def prune_at(self) -> float:
        """When the lowest tombstone expires, which may have arrived after higher ones."""
        lowest = min(self._state.table.tombstones.values(), key=_NUMBER, default=None)
        return math.inf if lowest is None else self._expires_at(lowest)

    def prune(self, now: float) -> bool:
        """Raise the floor above old or excess tombstones; return True if it has risen."""
        state, table = self._state, self._state.table
        stones = sorted(table.tombstones.values(), key=_NUMBER)
        excess = len(stones) - state.settings.tombstones_max
        floor = 0
        for index, stone in enumerate(stones):
            if index >= excess and now < self._expires_at(stone):
                break
            floor = stone.number
        return table.raise_floor(floor)
