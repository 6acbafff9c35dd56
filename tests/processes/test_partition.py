"""Partitions between three real members: the losing side exits, restarts and rejoins.

As root, each member runs in its own network namespace. Otherwise the members talk through proxies
that buffer the traffic and release it when the partition heals. The tests check the singleton's own
step log.
"""

from __future__ import annotations

import signal
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from bench.harness.cluster import NO_PROOF, Cluster, LoopbackNetwork, NamespaceNetwork
from bench.harness.namespaces import Hosts
from bench.harness.ports import free_ports
from bench.harness.proxies import OneWayProxies, ProxyNetwork
from downing.state import DOWNED_EXIT
from tests.conftest import loop_name

pytestmark = pytest.mark.slow

COUNT = 3
TIMEOUT_S = 60.0
DOWN_AFTER_S, CONTACT_S = 5.0, 2.5
GRACE_S = 2.2  # the time for cleanup that the manual promises with these timings
TIMINGS = (f"--down-after-s={DOWN_AFTER_S}", f"--contact-s={CONTACT_S}")
STRATEGY = "--downing=keep-majority"
FLAGS = (STRATEGY, *TIMINGS)


def _on_hosts(directory: Path) -> Iterator[Cluster]:
    with Hosts(COUNT) as hosts:
        network = NamespaceNetwork(hosts)
        with Cluster(directory, network, FLAGS, loop=loop_name()) as cluster:
            yield cluster


def _behind_proxies(directory: Path) -> Iterator[Cluster]:
    free = free_ports(2 * COUNT)
    ports = [free[2 * number : 2 * number + 2] for number in range(COUNT)]
    with OneWayProxies(ports) as proxies:
        network = ProxyNetwork(ports, proxies)
        with Cluster(directory, network, FLAGS, loop=loop_name()) as cluster:
            yield cluster


KINDS = {"namespaces": _on_hosts, "proxies": _behind_proxies}


@pytest.fixture(params=[pytest.param("namespaces", marks=pytest.mark.namespaces), "proxies"])
def three(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Cluster]:
    """Three members, in each kind of network."""
    yield from KINDS[request.param](tmp_path)


def test_isolated_host_is_suspended_exits_and_rejoins(three: Cluster) -> None:
    """I-89, I-99: it runs no step after its successor has started, and exits with code 10."""
    three.start()
    three.restarts = False
    old = three.settle()
    loser = three.life_of(old)
    others = [life for life in three.running if life is not loser]
    rest = [life.host for life in others]
    at_s = three.cut_apart([loser.host], rest)
    first_s = three.wait(
        "another instance acts", lambda: three.steps.first_of_another(old, at_s), TIMEOUT_S
    )
    # The wait runs from the last grant, which can precede the cut by a round of pings.
    _, contact_ended_s = old.held[-1]
    assert first_s - contact_ended_s > GRACE_S, "the takeover came within the grace period"
    three.wait("the loser exits", lambda: not loser.running, TIMEOUT_S)
    assert loser.process.returncode == DOWNED_EXIT, loser.member.log()
    assert "keep-majority" in loser.lines("downing_decided", at_s)[-1].detail
    assert three.steps.overlap_s(at_s) == 0.0
    assert old.steps[-1] < first_s
    assert all(life.running for life in others)

    again = three.start_one(loser.host)
    for other in rest:
        three.network.heal(loser.host, other)
        three.network.heal(other, loser.host)
    acting = three.settle(TIMEOUT_S)
    assert three.running == sorted([again, *others], key=lambda life: life.host)
    assert three.life_of(acting) in others
    assert three.steps.overlap_s(at_s) == 0.0


def test_paused_host_runs_no_step_before_it_exits(tmp_path: Path) -> None:
    """I-86: on resuming it finds its contact expired, and exits when it learns that it is down."""
    network = LoopbackNetwork(free_ports(COUNT))
    flags = [*FLAGS, *NO_PROOF]
    with Cluster(tmp_path, network, flags, loop=loop_name()) as cluster:
        cluster.start()
        cluster.restarts = False
        old = cluster.settle()
        sleeper = cluster.life_of(old)
        at_s = cluster.signal(sleeper, signal.SIGSTOP)
        try:
            cluster.wait(
                "another instance acts",
                lambda: cluster.steps.first_of_another(old, at_s),
                TIMEOUT_S,
            )
        finally:
            woken_s = cluster.signal(sleeper, signal.SIGCONT)
        cluster.wait("the sleeper exits", lambda: not sleeper.running, TIMEOUT_S)
        assert sleeper.process.returncode == DOWNED_EXIT, sleeper.member.log()
        assert old.steps_from(woken_s) == []
        assert cluster.steps.overlap_s(at_s) == 0.0


@pytest.mark.linux("the kernel must prove a crash")
def test_crash_proven_by_the_kernel_fails_over_at_once(tmp_path: Path) -> None:
    """The successor starts before `contact_s` and `down_after_s`, and no other member exits."""
    network = LoopbackNetwork(free_ports(COUNT))
    flags = [STRATEGY, f"--contact-s={2 * TIMEOUT_S}", f"--down-after-s={3 * TIMEOUT_S}"]
    with Cluster(tmp_path, network, flags, loop=loop_name()) as cluster:
        cluster.start()
        cluster.restarts = False
        old = cluster.settle()
        victim = cluster.life_of(old)
        at_s = cluster.signal(victim, signal.SIGKILL)
        cluster.wait(
            "another instance acts", lambda: cluster.steps.first_of_another(old, at_s), TIMEOUT_S
        )
        assert cluster.steps.overlap_s(at_s) == 0.0
        assert cluster.proven_crashes(at_s)
        cluster.start_one(victim.host)
        cluster.settle(TIMEOUT_S)
        assert [life.host for life in cluster.lives if not life.running] == [victim.host]


@pytest.mark.linux("the kernel must prove a crash")
def test_lease_majority_waits_for_the_store_without_hosting_or_exiting(tmp_path: Path) -> None:
    """The host is killed during a store outage. A successor starts when the store returns."""
    store = tmp_path / "leases.db"
    network = LoopbackNetwork(free_ports(COUNT))
    by_lease = ("--downing", "lease-majority", "--lease", f"sqlite:///{store}")
    flags = [*by_lease, *TIMINGS, *NO_PROOF]
    with Cluster(tmp_path, network, flags, loop=loop_name()) as cluster:
        cluster.start()
        cluster.restarts = False
        old = cluster.settle()
        host = cluster.life_of(old)
        others = [life for life in cluster.running if life is not host]
        with closing(sqlite3.connect(store, isolation_level=None)) as lock:
            lock.execute("BEGIN EXCLUSIVE")
            at_s = cluster.signal(host, signal.SIGKILL)
            cluster.wait(
                "both see it",
                lambda: all(one.lines("unreachable", at_s) for one in others),
                TIMEOUT_S,
            )
            cluster.wait_until(
                others[0].lines("unreachable", at_s)[0].at_s + 2 * DOWN_AFTER_S + 2.0
            )
            assert cluster.steps.first_of_another(old, at_s) is None
            assert all(life.running for life in others)
            lock.execute("ROLLBACK")
        cluster.wait(
            "another instance acts", lambda: cluster.steps.first_of_another(old, at_s), TIMEOUT_S
        )
        assert all(life.running for life in others)
        assert cluster.steps.overlap_s(at_s) == 0.0


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.namespaces
def test_between_namespaces_no_crash_is_proven(tmp_path: Path) -> None:
    """Namespaces share a kernel, but its proof of a crash must not be used between them.

    Otherwise benchmarks would measure a faster failover than real hosts can achieve.
    """
    with Hosts(COUNT) as hosts:
        network = NamespaceNetwork(hosts)
        with Cluster(tmp_path, network, FLAGS, loop=loop_name()) as cluster:
            cluster.start()
            cluster.restarts = False
            old = cluster.settle()
            at_s = cluster.signal(cluster.life_of(old), signal.SIGKILL)
            first_s = cluster.wait(
                "another instance acts",
                lambda: cluster.steps.first_of_another(old, at_s),
                TIMEOUT_S,
            )
            assert first_s - at_s > CONTACT_S  # a refused port shortens the wait to this
            assert cluster.proven_crashes(at_s) == []
