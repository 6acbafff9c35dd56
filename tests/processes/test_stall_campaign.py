"""Seeded blocks, held GILs, pauses and network faults among three real members, on each store."""

import random
from collections import Counter
from contextlib import nullcontext
from signal import SIGKILL
from typing import NamedTuple

import pytest

from bench.harness.facts import boottime_s
from gossip.watching import FLAP_WINDOW_S
from node.base.exit_codes import DOWNED_BY_STRATEGY, REMOVED, SELF_FENCED
from tests.support.stalls import StallingCluster

pytestmark = [pytest.mark.namespaces, pytest.mark.linux("the kernel's timers fence")]

SUBJECTS = "leader unleased plain/0 plain/1 plain/2 tidy/0"
FAULTS_PER_SEED = 25
# The longest stall of each kind that ends no process, if it comes alone.
HARMLESS_S = {"work": 8, "call": 8, "gil": 7, "pause": 5, "network": 2}
NETWORKS = {
    "isolated": lambda cluster, host, _: cluster.isolated(host),
    "unplugged": lambda cluster, host, _: cluster.unplugged(host),
    "undialable": lambda cluster, host, _: cluster.undialable(host),
    "deaf": lambda cluster, host, _: cluster.cut(*((each, host) for each in cluster.others(host))),
    "mute": lambda cluster, host, _: cluster.cut(*((host, each) for each in cluster.others(host))),
    "link out": lambda cluster, host, peer: cluster.cut((host, peer)),
    "link in": lambda cluster, host, peer: cluster.cut((peer, host)),
    "dials out": lambda cluster, host, peer: cluster.firewalled((host, peer)),
}
OF_ONE_LINK = ("link out", "link in", "dials out")  # either end may be downed


class Fault(NamedTuple):
    """It strikes the subject's host. A `pause` finds the subject at work."""

    subject: str
    where: str
    stall: str | None
    network: str | None
    seconds: float
    peer: int

    @property
    def is_harmless(self):
        is_alone = not (self.stall and self.network)
        return is_alone and self.seconds <= HARMLESS_S[self.stall or "network"]


def draw(rng):
    stall = rng.choice(["work", "work", "call", "gil", "gil", "pause", "pause", None])
    network = rng.choice(list(NETWORKS)) if stall is None or rng.random() < 0.45 else None
    limit_s = HARMLESS_S[stall or "network"]
    if stall and network:
        seconds = rng.uniform(3, 14)
    else:
        seconds = limit_s * rng.uniform(0.5, 1) if rng.random() < 0.55 else rng.uniform(limit_s, 20)
    subject, where = rng.choice(SUBJECTS.split()), rng.choice(["handler", "task"])
    return Fault(subject, where, stall, network, round(seconds, 1), rng.randrange(2))


def inject(cluster, fault):
    """Return the hosts whose member the fault may end."""
    host, since_s = cluster.host_of(fault.subject), boottime_s()
    peer, is_pause = cluster.others(host)[fault.peer], fault.stall == "pause"
    if fault.stall:
        how, more_s = ("work", 1) if is_pause else (fault.stall, 0)
        cluster.stall(host, fault.where, how, fault.seconds + more_s, subject=fault.subject)
    began_s = boottime_s()
    with NETWORKS[fault.network](cluster, host, peer) if fault.network else nullcontext():
        cluster.hold(cluster.paused(host) if is_pause else nullcontext(), fault.seconds)
    if is_pause or fault.network:  # a busy machine makes it longer
        fault = fault._replace(seconds=boottime_s() - began_s)
    cluster.until_resumed(since_s)
    if fault.is_harmless and not (is_pause and may_flap(cluster, host, since_s)):
        return []
    return [host, peer] if fault.network in OF_ONE_LINK else [host]


def may_flap(cluster, host, at_s):
    """A pause makes a member unreachable, and the second time in a row it is quarantined."""
    member, address = cluster.members[host].name, cluster.hosts.addresses[host]
    (started_s,) = [each.at_s for each in cluster.since(0, "loaded") if each.member == member]
    doubts = cluster.since(max(started_s, at_s - FLAP_WINDOW_S), "unreachable")
    return any(each.subject == address and each.at_s < at_s for each in doubts)


def play(directory, store, faults):
    outcomes = Counter()
    with StallingCluster(directory, store=store, subjects=SUBJECTS) as cluster:
        cluster.form()
        for fault in faults:
            print(f"{boottime_s():.1f} {fault}", flush=True)  # noqa: T201 - shown on failure
            exposed = inject(cluster, fault)
            cluster.until_calm()
            exits = cluster.exits()
            print(f"  harmless: {not exposed}, exits: {exits}")  # noqa: T201
            assert cluster.late_acts() == []
            assert len(exits) <= 1
            for host, code in exits.items():
                assert host in exposed
                assert code in (SELF_FENCED, -SIGKILL, DOWNED_BY_STRATEGY, REMOVED)
                cluster.start(host)
                cluster.until_calm()
                assert cluster.exits() == {}
            outcomes[bool(exits)] += 1
        assert cluster.late_acts() == []
    return outcomes


@pytest.mark.core
@pytest.mark.postgresql
def test_a_few_faults_cause_no_overlap(tmp_path):
    """Covers I-1860 and I-1861."""
    rng = random.Random(219)  # a pause, a held GIL, and a block behind one-way links
    play(tmp_path, "postgresql", [draw(rng) for _ in range(3)])


@pytest.mark.long
@pytest.mark.parametrize("seed", [1, 2])
@pytest.mark.parametrize(
    "store",
    [
        pytest.param(each, marks=[] if each == "sqlite" else getattr(pytest.mark, each))
        for each in ("sqlite", "postgresql", "etcd", "kubernetes")
    ],
)
def test_many_faults_cause_no_overlap(tmp_path, store, seed):
    rng = random.Random(f"{store} {seed}")
    outcomes = play(tmp_path, store, [draw(rng) for _ in range(FAULTS_PER_SEED)])
    assert set(outcomes) == {False, True}, "the faults were all too mild, or all too severe"
