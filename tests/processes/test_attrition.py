"""A majority of real members outlasts losses in turn and a crash loop.

A process that is stopped for good stands for a lost machine: it neither replies nor refuses.
"""

import signal

import pytest

from bench.harness.cluster import NO_PROOF
from bench.harness.facts import boottime_s
from bench.harness.ports import free_port, free_ports

pytestmark = pytest.mark.long

COUNTER = "counter"
FLAGS = ["--protection=downing", *NO_PROOF]


def start(members, count):
    ports = free_ports(count)
    cluster = [members.start(f"m{p}", port=p, seeds=ports[:1], arguments=FLAGS) for p in ports]
    members.wait_all_up(cluster)
    host = members.host_of(COUNTER)
    return host, [each for each in cluster if each is not host]


def test_four_of_seven_outlast_three_losses_in_turn(members):
    host, others = start(members, 7)
    lost, healthy = [host, *others[:2]], others[2:]
    for each in lost:
        members.wait_until(each.signal(signal.SIGSTOP) + 3.0)
    members.wait(
        "the others remove all three",
        lambda: all(len(each.seen("member_removed")) == 3 for each in healthy),
        60.0,
    )
    assert members.host_of(COUNTER, but=lost) in healthy
    assert all(each.running for each in healthy)


@pytest.mark.linux("the kernel must prove a crash")
def test_singleton_moves_while_a_joiner_keeps_crashing(members):
    host, healthy = start(members, 5)
    seeds = [each.address for each in healthy]
    end_s = host.signal(signal.SIGSTOP) + 40.0
    while not members.host_now(COUNTER, but=[host]):
        assert boottime_s() < end_s
        port = free_port()
        pod = members.start(f"pod{port}", port=port, seeds=seeds, arguments=FLAGS)
        members.wait("the pod joins", lambda pod=pod: pod.seen("joined"))
        pod.signal(signal.SIGKILL)
    assert all(each.running for each in healthy)
