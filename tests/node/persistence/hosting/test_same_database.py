"""The rules of `SameDatabase`, with reads and gossip in a seeded order."""

import random

import pytest

from gossip.membership import Cause, Member, MembershipView, NodeId, Status
from node.persistence.hosting.agreement import CONVERGE_S
from node.persistence.hosting.same_database import Role, SameDatabase

SEEDS = range(12)


def id_of(name):
    return NodeId(name, 1, 1)


class Rounds:
    """In a round, each member reads once and hears once from each other member."""

    def __init__(self, hosts, seed=0):
        self.rng, self.now = random.Random(seed), 0
        self.machines, self.leads_to, self.heard, self.gone = {}, {}, {}, {}
        self.can_commit = True
        for name in hosts:
            self.start(name, "blue")
        assert self.run(4) == hosts

    def start(self, name, database):
        self.machines[name] = SameDatabase(database)
        self.leads_to[name] = database
        self.heard[name] = {each: machine.label for each, machine in self.machines.items()}

    def point(self, names, database):
        self.leads_to |= dict.fromkeys(names, database)

    def remove(self, names, cause):
        for name in names:
            del self.machines[name]
            self.gone[id_of(name)] = cause

    def hear(self, name, other):
        self.heard[name][other] = self.machines[other].label
        members = tuple(
            Member(id_of(each), status=Status.UP, up_number=ord(each), types=(label,))
            for each, label in self.heard[name].items()
            if each in self.machines
        )
        view = MembershipView(id_of(name), 1, members, gone=self.gone)
        self.machines[name].update(view, self.now, has_id=True)

    def read(self, name):
        machine = self.machines[name]
        has_committed = machine.read_began() and self.can_commit
        machine.read_ended(self.leads_to[name], has_committed=has_committed)

    def having(self, role):
        return "".join(name for name, machine in self.machines.items() if machine.role is role)

    def run(self, rounds):
        """Return the hosts."""
        for _ in range(rounds):
            self.now += CONVERGE_S / 2
            pairs = [(name, other) for name in self.machines for other in self.machines]
            for name, other in self.rng.sample(pairs, len(pairs)):
                if name == other:
                    self.read(name)
                self.hear(name, other)
        return self.having(Role.HOST)


def with_copies(seed=0):
    cluster = Rounds("ab", seed)
    for name in "xyz":
        cluster.start(name, "green")
    assert cluster.run(6) == "ab"
    assert cluster.having(Role.COPY) == "xyz"
    return cluster


def test_hosts_settle_on_one_database_and_all_return_when_their_addresses_agree(how_many):
    for seed in range(how_many(short=25, long=1500)):
        names = "abcde"[: 2 + seed % 4]
        cluster = Rounds(names, seed)
        rng = cluster.rng
        for _ in range(4):
            cluster.point(rng.choices(names, k=3), rng.choice(["blue", "green", "red"]))
            cluster.run(rng.randrange(4))
        assert len({cluster.leads_to[name] for name in cluster.run(14)}) == 1, seed
        cluster.point(names, rng.choice(["blue", "green"]))
        assert cluster.run(10) == names, seed


@pytest.mark.parametrize("lead", [1, 2, 3])
def test_a_switch_just_after_one_member_has_reached_green_leaves_all_hosting(lead):
    for seed in SEEDS:
        cluster = Rounds("abc", seed)
        cluster.start("d", "green")
        cluster.run(lead)
        cluster.point("abc", "green")
        assert cluster.run(1), seed
        assert cluster.run(10) == "abcd", seed


def test_restarts_and_outages_of_one_database_make_no_member_a_copy():
    for seed in SEEDS:
        cluster = Rounds("ab", seed)
        for name in "cde":
            cluster.start(name, f"run-{name}")
            cluster.point(cluster.machines, f"run-{name}")
            cluster.point(cluster.rng.choice("ab"), None)
            cluster.run(cluster.rng.randrange(3))
            assert not cluster.having(Role.COPY), seed
        cluster.point("abcde", "last")
        assert cluster.run(4) == "abcde", seed


@pytest.mark.parametrize("cause", [Cause.LEFT, Cause.CRASHED, Cause.DOWNED, Cause.ORDERED])
def test_a_known_copy_does_not_take_over_however_the_hosts_stop(cause):
    cluster = with_copies()
    assert "stop all members that have the old URL" in cluster.machines["x"].problem("")
    cluster.remove("a", Cause.LEFT)
    assert cluster.run(6) == "b"
    cluster.remove("b", cause)
    cluster.start("c", "green")
    assert cluster.run(8) == ""
    assert all("restart" in cluster.machines[name].problem("") for name in "cx")
    cluster.start("d", "blue")
    assert cluster.run(8) == "d"


@pytest.mark.parametrize("cause", [Cause.LEFT, Cause.CRASHED])
def test_restarting_each_member_on_a_copy_moves_a_cluster_whose_hosts_have_stopped(cause):
    cluster = with_copies()
    cluster.remove("ab", cause)
    for old, new in zip("xyz", "cde", strict=True):
        assert cluster.run(6) == ""
        cluster.remove(old, Cause.LEFT)
        cluster.start(new, "green")
    assert cluster.run(8) == "cde"


def test_a_member_that_has_left_its_copy_keeps_no_member_off_the_original():
    cluster = with_copies()
    cluster.remove("ab", Cause.CRASHED)
    cluster.point("x", "blue")
    cluster.run(1)
    cluster.start("c", "blue")
    assert cluster.run(8) == "xc"


def test_hosts_that_cannot_commit_reject_no_successor():
    cluster = Rounds("abc")
    cluster.can_commit = False
    cluster.point("c", "green")
    assert cluster.run(8) == "abc"


def test_a_read_that_began_before_a_rejection_does_not_confirm_it():
    cluster = Rounds("ab")
    slow = cluster.machines["b"]
    slow.read_began()
    cluster.point("a", "restarted")
    cluster.read("a")
    cluster.read("a")
    cluster.hear("b", "a")
    slow.read_ended("blue", has_committed=False)
    assert slow.role is Role.HOST


def test_a_member_on_a_copy_recovers_after_it_could_not_read_its_fingerprint():
    cluster = with_copies()
    cluster.point("x", "")
    assert cluster.run(4) == "ab"
    assert cluster.machines["x"].label == "database! was green"
    cluster.point("x", "blue")
    assert cluster.run(4) == "abx"
