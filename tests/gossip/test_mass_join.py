"""The frames that a member sends during a mass join do not grow with the cluster."""

from __future__ import annotations

import pytest

from bench.gossip.network import Network
from gossip.membership import Status


def is_correct(network, index, ids):
    """Return whether a member's view contains exactly `ids`, all up and reachable."""
    view = network.machine(index).view
    return (
        view is not None
        and not view.unreachable
        and len(view.members) == len(ids)
        and all(member.status is Status.UP and member.id in ids for member in view.members)
    )


def frames_per_member(members: int, within_s: float = 1.0) -> float:
    """Start the members within this time, and count until a second after all are up."""
    network = Network(members, seed=1)
    for index in range(members):
        network.run_until_time(within_s * index / members)
        network.start(index, (0,))
    ids = frozenset(network.ids)
    assert network.run_until(
        lambda: all(is_correct(network, index, ids) for index in range(members)),
        within_s=30,
        step_s=0.1,
    )
    network.run_until_time(network.now + 1)
    return sum(network.frames_sent) / members


@pytest.mark.slow
def test_a_large_join_costs_each_member_no_more_frames_than_a_small_one() -> None:
    assert frames_per_member(150) < frames_per_member(30)


def test_members_that_start_at_once_are_promoted_in_few_rounds() -> None:
    assert frames_per_member(30, within_s=0) < 20


@pytest.mark.slow
@pytest.mark.core
def test_joiners_of_different_seeds_do_not_wait_for_anti_entropy() -> None:
    network = Network(50, seed=1)
    for index in range(3):
        network.start(index, (0,))
    for index in range(3, 50):
        network.run_until_time(3 + index / 50)
        network.start(index, (index % 3,))
    ids = frozenset(network.ids)
    assert network.run_until(lambda: is_correct(network, 0, ids), within_s=0.6, step_s=0.1)
