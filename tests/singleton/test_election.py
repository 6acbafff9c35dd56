"""Eligibility, election, the ask set and invalid settings. Covers I-34, I-35, I-37 and I-38."""

from __future__ import annotations

import random
from dataclasses import replace
from typing import Any

import pytest

from gossip.membership import STORE_LABEL, Cause, Member, MembershipView, NodeId, Status
from singleton.election import (
    Hosted,
    concerned,
    elected,
    eligible,
    hosted,
    hosted_type,
    in_reach,
    peers_to_ask,
    preference_label,
)
from singleton.messages import NoticeKind
from singleton.settings import SingletonSettings, differing, terms_of
from singleton.state import State
from tests.singleton.worlds import TYPE, A, B, C, machine, member, node, notice_from, view

WORKER: dict[str, Any] = {"roles": ("worker",), "types": (hosted_type(TYPE, "worker"),)}
WORKERS = [member("a", types=()), member("b", **WORKER), member("c", **WORKER)]
ALIKE = [member(name) for name in "abc"]


def host(
    members: list[Member],
    *,
    unreachable: str = "",
    holders: tuple[NodeId, ...] = (),
    withdrawn: tuple[NodeId, ...] = (),
    me: str = "c",
) -> NodeId | None:
    """The member that the view of `me` elects."""
    reach = in_reach(view(me, members, unreachable=unreachable))
    candidates = eligible(reach, TYPE, holders=holders, withdrawn=withdrawn)
    found = elected(candidates, holders)
    return None if found is None else found.id


@pytest.mark.parametrize(
    ("expected", "case"),
    [
        (A, {}),  # the oldest
        (B, {"unreachable": "a"}),
        (C, {"unreachable": "a b c"}),  # reports about this member do not exclude it
        (B, {"withdrawn": (A,)}),
        (C, {"holders": (C,)}),  # a running host is not displaced
        (B, {"holders": (C, B)}),  # the older of two hosts
        (A, {"holders": (C,), "withdrawn": (C,)}),
        (B, {"holders": (A, B), "unreachable": "a"}),
        (A, {"holders": (C,), "unreachable": "c", "me": "a"}),
    ],
)
def test_elected(expected: NodeId | None, case: dict[str, Any]) -> None:
    assert host(ALIKE, **case) == expected


def test_oldest_member_with_the_role_is_elected() -> None:
    """Covers I-35."""
    assert host(WORKERS) == B
    assert host(WORKERS, unreachable="b c", me="a") is None
    assert host(WORKERS, holders=(C,)) == C


@pytest.mark.parametrize("holder", [A, B, C])
def test_one_member_is_elected_when_roles_differ(holder: NodeId) -> None:
    """Covers I-43."""
    roles = [member("a", **WORKER), member("b"), member("c", **WORKER)]
    for me in "abc":
        assert host(roles, me=me) == A
        assert host(roles, me=me, holders=(holder,)) == holder


def test_age_decides_rather_than_address() -> None:
    assert host([member("a", 3), member("b", 2), member("c", 2)]) == B


@pytest.mark.parametrize("status", [each for each in Status if each is not Status.UP])
def test_only_members_that_are_up_are_elected(status: Status) -> None:
    assert host([member("a", status=status), member("b")]) == B


def test_member_without_an_up_number_is_not_elected() -> None:
    assert host([member("a", 0), member("b")]) == B


def test_only_hosts_and_members_that_offer_the_type_are_elected() -> None:
    members = [replace(member("a"), types=("singleton:other",)), member("b")]
    assert host(members) == B
    assert host(members, holders=(A,)) == A


def test_record_label_round_trips() -> None:
    for terms in ("", "worker", "worker;1;2;15"):
        for reaches_store in (True, False):
            label = hosted_type(TYPE, terms, reaches_store=reaches_store)
            shown = hosted(member("a", types=(f"singleton:{TYPE}r", label, "shard:x")), TYPE)
            assert shown == Hosted(terms, reaches_store)
    assert hosted(member("a", types=("singleton:ledge", "ledger")), TYPE) is None


@pytest.mark.parametrize(
    ("terms", "holders", "expected"),
    [
        ("x x x", (), "a b c"),
        ("x y x", (), "a c"),
        ("x y y", (B,), "b c"),  # the host's configuration wins over an older member's
        ("x y y", (A, B), "a"),
        ("- y x", (), "b"),
        ("- y x", (A,), "a b"),  # a host whose record lags does not count as different
    ],
)
def test_member_with_a_different_configuration_is_not_eligible(
    terms: str, holders: tuple[NodeId, ...], expected: str
) -> None:
    members = [
        member(name, types=() if each == "-" else (hosted_type(TYPE, each),))
        for name, each in zip("abc", terms.split(), strict=True)
    ]
    found = eligible(in_reach(view("c", members)), TYPE, holders=holders)
    assert [each.name for each in found] == expected.split()


def configured(name, terms, preferred):
    """A member's record. "-" leaves a label out."""
    labels = {hosted_type(TYPE, terms): terms, preference_label(TYPE, preferred): preferred}
    return member(name, types=tuple(label for label, each in labels.items() if each != "-"))


@pytest.mark.parametrize(
    ("terms", "preferred", "expected"),
    [("xyy", "---", A), ("xyy", "--y", B), ("xyy", "xyy", A), ("xyy", "zy-", B), ("-xy", "yxx", C)],
)
def test_oldest_preference_that_a_member_meets_decides(terms, preferred, expected):
    members = list(map(configured, "abc", terms, preferred, strict=False))
    assert host(members) == expected
    assert host(members, holders=(C,)) == C


def test_members_with_one_view_elect_one_host_whatever_they_remember(how_many):
    for seed in range(how_many(short=30, long=5_000)):
        rng = random.Random(seed)
        terms = {name: rng.choice("xyz") for name in "bcde"[: rng.randint(2, 4)]}
        members = [configured(name, each, rng.choice("xyz--")) for name, each in terms.items()]
        choices = set()
        for me, own in terms.items():
            made, _ = machine(me, settings=SingletonSettings(terms=own))
            if rng.random() < 0.7:  # otherwise the process is new
                made.handle(view(me, [configured("a", rng.choice("xyz"), "-"), *members]), 0.0)
                made.handle(notice_from("a", NoticeKind.HOLDS), 0.0)
            made.handle(view(me, members, gone={A: Cause.CRASHED}), 1.0)
            choices.add(node(me) if made.state is State.ASKING else made.host)
        assert choices == {host(members)}, f"seed {seed}"


@pytest.mark.parametrize(
    ("ours", "theirs", "words"),
    [
        (terms_of("a"), terms_of("a"), ""),
        (terms_of("a"), terms_of(None), "role (a here, none there)"),
        (
            terms_of(None),
            terms_of(None, store="s", lease="n", ttl_s=15.0),
            "under a lease there, not here",
        ),
        (
            terms_of(None, store="s", lease="n", ttl_s=15.0),
            terms_of("a", store="t", lease="m", ttl_s=0.5),
            "role (none here, a there) and lease store and lease name and "
            "lease ttl (15 here, 0.5 there)",
        ),
        (
            terms_of("a;b", store="s", lease="n", ttl_s=15.0),
            terms_of("a;b", store="s", lease="n", ttl_s=3.0),
            "lease ttl (15 here, 3 there)",
        ),
    ],
)
def test_configuration_differences_are_named(ours: str, theirs: str, words: str) -> None:
    assert differing(ours, theirs) == words


def test_every_member_that_may_run_an_instance_is_asked() -> None:
    members = [
        member("a"),
        member("b", types=()),
        member("c", status=Status.LEAVING),
        member("d", status=Status.EXITING),
        member("e", status=Status.WEAKLY_UP, up_number=0),
        member("f", status=Status.DOWN),
        member("g"),
    ]
    seen = view("a", members, unreachable="b g")
    assert peers_to_ask(seen, TYPE, None, [node("z")]) == {node(name) for name in "bcdgz"}
    assert peers_to_ask(seen, "other", "worker", []) == set()
    # b lacks this role, and the others offer the type under another one.
    assert peers_to_ask(seen, TYPE, "worker", []) == {node(name) for name in "cdg"}


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("hand_over_timeout_s", 0.0),
        ("hand_over_timeout_s", float("nan")),
        ("hand_over_timeout_s", float("inf")),
        ("ask_resend_s", 10.0),
        ("restart_backoff_s", 0.5),
        ("restart_backoff_s", 31.0),
        ("claim_timeout_s", 2.0),
        ("buffer_size", 0),
        ("former_max", -1),
        ("lease_ttl_s", 0.0),
    ],
)
def test_invalid_setting_is_rejected_by_name(field: str, value: float) -> None:
    wrong: dict[str, Any] = {field: value}
    with pytest.raises(ValueError, match=f"{field}={value}"):
        SingletonSettings(**wrong)


def test_on_lease_lost_accepts_two_values() -> None:
    with pytest.raises(ValueError, match="on_lease_lost='go on' must be 'stop' or 'drain'"):
        SingletonSettings(on_lease_lost="go on")


@pytest.mark.parametrize(
    ("types", "names"),
    [
        ((hosted_type(TYPE), hosted_type("other")), {"other"}),
        ((hosted_type(TYPE, reaches_store=False),), {TYPE}),
        ((hosted_type(TYPE, "worker"),), {TYPE}),
        ((), {TYPE}),
        ((hosted_type(TYPE), preference_label("other", "x")), {"other"}),
    ],
)
def test_record_change_affects_only_its_types(types: tuple[str, ...], names: set[str]) -> None:
    """I-34: Any other change affects all types."""
    before, b = view("a", "a b"), member("b", types=types, record_version=7)
    after = view("a", [member("a"), b])
    assert concerned(before, after) == names
    for more in (
        replace(after, unreachable=frozenset({B})),
        replace(after, suspects=frozenset({B})),
        replace(after, gone={C: Cause.CRASHED}),
        view("a", [member("a"), b, member("c")]),
        view("a", [member("a", status=Status.LEAVING), b]),
    ):
        assert concerned(before, more) is None


def test_convergence_affects_no_type_while_all_members_are_reachable() -> None:
    healthy = view("a", "a b")
    assert concerned(healthy, replace(healthy, converged=not healthy.converged)) == set()
    split = replace(healthy, unreachable=frozenset({B}))
    assert concerned(split, replace(split, converged=not split.converged)) is None


def test_hand_over_asks_joiners_only_under_the_strategy_store():
    """There a member can have contact while this view still lacks its promotion."""
    me, joiner = NodeId("h", 1, 1), NodeId("h", 2, 2)
    for types, asked in [((STORE_LABEL,), {joiner}), ((), set())]:
        members = (Member(me, status=Status.UP, up_number=1), Member(joiner, types=types))
        assert peers_to_ask(MembershipView(me, 1, members), "subject", None, ()) == asked
