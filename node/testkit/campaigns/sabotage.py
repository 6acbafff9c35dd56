"""Injected bugs that the simulation's checks must detect. Each patches out one safety rule."""

import contextlib
import math
from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from typing import Any

import downing.pings
from downing.block_deadline import BlockDeadline
from downing.contact import Contact
from downing.crashes import Crashes
from downing.messages import ContactAck, Grant
from downing.renewal import Renewal
from downing.settings import DowningSettings
from gossip.effects import PeerMessage
from gossip.evidence import LinkEvidence
from gossip.lineage import Memory
from gossip.membership import Member, MembershipView, NodeId
from gossip.table import MembershipTable
from lease.machine import LeaseMachine
from lease.record import LeaseRecord
from node.actors.gating.authority import Authority, Gate, LeasedAuthority
from node.actors.gating.guard import Guard
from node.actors.gating.scope import TaskScope
from node.control.discovery.state_dir import MemoryStateStore
from node.testkit.campaigns import (
    durability_sabotage,
    feeds_sabotage,
    liveness_sabotage,
    persistence_sabotage,
    repeats_sabotage,
    stand_in_sabotage,
)
from node.testkit.guard_directory import SimGuardFile
from sharding.coordinator import CoordinatorMachine
from singleton.machine import SingletonMachine
from singleton.messages import AnswerKind, HandOverAsk
from singleton.state import CANDIDATE


@contextlib.contextmanager
def sabotage(name: str) -> Iterator[None]:
    """Inject the named bug for the duration of the block. An unknown name raises `KeyError`."""
    patches = SABOTAGES[name][1]()
    before = [(owner, attribute, vars(owner)[attribute]) for owner, attribute, _ in patches]
    try:
        for owner, attribute, value in patches:
            setattr(owner, attribute, value)
        yield
    finally:
        for owner, attribute, value in before:
            setattr(owner, attribute, value)


Patches = list[tuple[object, str, Any]]


def _no_contact() -> Patches:
    def refresh(self: Contact, now: float) -> None:
        self.until = math.inf

    return [(Contact, "refresh", refresh), (Contact, "_count_newest", lambda self: None)]


def _no_joint() -> Patches:
    def survives(self: Contact, present: Collection[NodeId], *, with_lease: bool = False) -> bool:
        rule = self._strategy.survives_with_lease if with_lease else self._strategy.survives
        return self._view is not None and rule(self._view.members, present)

    return [(Contact, "survives", survives)]


def _no_quiet() -> Patches:
    return [(DowningSettings, "quiet_needed_s", property(lambda self: 0.0))]


def _block_without_grants() -> Patches:
    handle = Renewal.handle

    def any_reply_grants(self: Renewal, event: PeerMessage, *times: float) -> list[object]:
        if isinstance(event.message, ContactAck):
            event = replace(event, message=replace(event.message, grant=Grant.GIVEN))
        return handle(self, event, *times)

    return [(Renewal, "handle", any_reply_grants)]


def _block_without_deadline() -> Patches:
    return [(BlockDeadline, "at", lambda self, until: math.inf)]


def _refusal_is_proof() -> Patches:
    return [(LinkEvidence, "_is_proof", lambda self, node, case: bool(case.both_refused_at))]


def _crash_is_a_vote() -> Patches:
    return [(Crashes, "members_changed", lambda self, before, view, grantors: None)]


def _pause_is_an_exit() -> Patches:
    is_locked = SimGuardFile.is_locked
    return [(SimGuardFile, "is_locked", lambda self: is_locked(self) and not self._node.paused)]


def _silence_is_contact() -> Patches:
    # A member that hosts nothing sends no pings, and trusts every member that seems reachable.
    grantors = Contact._grantors

    def or_reachable(self: Contact, view: MembershipView, now: float) -> Collection[NodeId]:
        if self.pings.is_active:
            return grantors(self, view, now)
        return view.by_id.keys() - view.unreachable

    return [
        (Contact, "_grantors", or_reachable),
        (downing.pings, "can_prove_crashes", lambda members: False),
    ]


def _found_by_seeds_only() -> Patches:
    return [(MemoryStateStore, "recall", lambda self: Memory())]


def _no_store_limit() -> Patches:
    renewed = Contact.record_renewed
    return [
        (Contact, "record_renewed", lambda self, until: renewed(self, math.inf)),
        (DowningSettings, "store_quiet_s", property(lambda self: 0.0)),
    ]


def _no_gate() -> Patches:
    return [
        (Gate, "is_open", lambda self, now: True),
        (Gate, "is_open_now", property(lambda self: True)),
        (Authority, "held", property(lambda self: True)),
        (Authority, "is_open", property(lambda self: True)),
        (Authority, "open_until", property(lambda self: math.inf)),
        *_without_lease(),
    ]


def _without_lease() -> Patches:
    return [
        (LeasedAuthority, "held", property(lambda self: True)),
        (LeasedAuthority, "is_open", property(lambda self: True)),
        (LeasedAuthority, "valid_until", property(lambda self: math.inf)),
        (LeasedAuthority, "open_until", property(lambda self: math.inf)),
    ]


def _gate_per_message() -> Patches:
    return [
        (TaskScope, "may_resume", lambda self, lead_s: True),
        (TaskScope, "cancel_without_authority", lambda self: None),
    ]


def _ungated_children() -> Patches:
    return [
        (Guard, "claim", lambda self, child: None),
        (TaskScope, "find_tasks", lambda self: None),
        (TaskScope, "add_call", lambda self, guard, outer: None),
    ]


def _candidate_answers() -> Patches:
    # Gossip repairs views, so two candidates meet only if one missed a notice (scenario "move").
    answer = SingletonMachine._answer_ask

    def yield_and_continue(
        self: SingletonMachine, asker: Member, ask: HandOverAsk, now: float
    ) -> None:
        if self.state not in CANDIDATE:
            answer(self, asker, ask, now)
            return
        self._answer(asker.id, ask.round, AnswerKind.NONE)

    return [(SingletonMachine, "_answer_ask", yield_and_continue)]


def _digest_without_reachability() -> Patches:
    # Instances cannot overlap, because contact and promises do not use the digest. But after a
    # one-way cut, the accused member appears to have seen the accusation, and its accusers exit.
    def moved(self: MembershipTable, delta: int) -> None:
        self.counter += 1
        self.version += 1

    return [(MembershipTable, "_reach_moved", moved)]


def _nonce_per_process() -> Patches:
    # A renewal whose reply was lost is dated from the next attempt. No other member asks for the
    # lease while contact lasts, so the check finds a step after expiry rather than an overlap.
    def landed(self: LeaseMachine, record: LeaseRecord | None) -> float | None:
        mine = record is not None and record.holder == self.holder
        return self._written_at if mine else None

    return [(LeaseMachine, "_landed", landed)]


def _early_release() -> Patches:
    def and_release(name: str) -> tuple[object, str, Any]:
        stop = getattr(SingletonMachine, name)
        return SingletonMachine, name, lambda self, now: (stop(self, now), self._drop_lease(now))

    return [
        *map(and_release, ("_stand_down", "_withdraw_and_stop", "_lose_lease")),
        *_without_lease(),  # otherwise releasing the lease would close the gate
    ]


def _term_from_up_number() -> Patches:
    begin = CoordinatorMachine._begin_term

    def from_up_number(self: CoordinatorMachine, now: float, why: str) -> None:
        me = None if self._view is None else self._view.by_id.get(self.self_id)
        self._number = (0 if me is None else me.up_number) - 1
        begin(self, now, why)

    return [(CoordinatorMachine, "_begin_term", from_up_number)]


def _rebuild_without_report() -> Patches:
    check = CoordinatorMachine._check_complete

    def at_once(self: CoordinatorMachine, now: float) -> None:
        self._waiting.clear()
        check(self, now)

    return [(CoordinatorMachine, "_check_complete", at_once)]


SABOTAGES: dict[str, tuple[str, Callable[[], Patches]]] = {
    "no-contact": ("singletons and entities run without contact", _no_contact),
    "no-joint": ("only the current view counts, not the last converged one", _no_joint),
    "no-quiet": ("downing does not wait for contact to expire", _no_quiet),
    "block-without-grants": ("a blocked member takes a refusal for a grant", _block_without_grants),
    "block-without-deadline": ("a block may outlast the member's contact", _block_without_deadline),
    "refusal-is-proof": ("refused ports on another host prove a crash", _refusal_is_proof),
    "crash-is-a-vote": ("a member continues after any proven crash", _crash_is_a_vote),
    "pause-is-an-exit": ("a crash guard takes a pause for an exit", _pause_is_an_exit),
    "silence-is-contact": (
        "after a proven crash, a member that hosts nothing assumes that it had contact",
        _silence_is_contact,
    ),
    "found-by-seeds-only": ("a restarted process asks only its seeds", _found_by_seeds_only),
    "no-store-limit": (
        "with discovery through the store: a cluster without it runs on, and is replaced",
        _no_store_limit,
    ),
    "no-gate": ("user code runs without authority", _no_gate),
    "gate-per-message": ("a started coroutine resumes without authority", _gate_per_message),
    "ungated-children": ("the tasks that a handler awaits are not gated", _ungated_children),
    "candidate-answers": (
        "a candidate yields to another one but remains a candidate",
        _candidate_answers,
    ),
    "digest-without-reachability": (
        "views that differ in reachability are treated as equal",
        _digest_without_reachability,
    ),
    "nonce-per-process": (
        "with downing+lease: any own record is mistaken for the latest write",
        _nonce_per_process,
    ),
    "early-release": (
        "with downing+lease: the lease is released before the instance has stopped",
        _early_release,
    ),
    "term-from-up-number": (
        "with sharding: a term's number is its member's up number, so it can decrease",
        _term_from_up_number,
    ),
    "rebuild-without-report": (
        "with sharding: shards are allocated before all regions have reported",
        _rebuild_without_report,
    ),
    **liveness_sabotage.SABOTAGES,
    **persistence_sabotage.SABOTAGES,
    **durability_sabotage.SABOTAGES,
    **repeats_sabotage.SABOTAGES,
    **feeds_sabotage.SABOTAGES,
    **stand_in_sabotage.SABOTAGES,
}
"""Name → (description, function that returns the patches)."""

UNDER_A_LEASE = frozenset({"nonce-per-process", "early-release", "elect-from-memory"})
"""The bugs that need a lease."""

OF_DISCOVERY = frozenset({"no-store-limit"})
"""The bugs that need discovery through the lease store."""

OF_SHARDING = frozenset({"term-from-up-number", "rebuild-without-report"})
"""The bugs that need sharded entities."""

OF_STAND_INS = frozenset(stand_in_sabotage.SABOTAGES)
"""The bugs that need the stand-in mode."""

OF_FEEDS = frozenset(feeds_sabotage.SABOTAGES) | stand_in_sabotage.OF_FEEDS
"""The bugs that need feeds."""

OF_PERSISTENCE = (OF_STAND_INS - OF_FEEDS).union(
    persistence_sabotage.SABOTAGES, durability_sabotage.SABOTAGES, repeats_sabotage.SABOTAGES
) | {"unfit-keeps-actors"}
"""The bugs that need persistent actors. Level none exposes them soonest."""
