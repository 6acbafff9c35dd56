"""Stalls of real members with default timings: which end no process, and that none overlaps.

Member 0 hosts the subject. CI plays one scene for each rule; `tests/extended.toml` has the others.
"""

import random
import time
from contextlib import contextmanager
from pathlib import Path
from signal import SIGKILL, SIGTERM

import pytest

from bench.harness.facts import boottime_s
from node.base.exit_codes import DOWNED_BY_STRATEGY, OK, SELF_FENCED
from tests.support.stalls import ACTS, Event, StallingCluster, late_acts

pytestmark = [pytest.mark.namespaces, pytest.mark.linux("the kernel's timers fence")]

FOR_EVER_S = 600
WATCH_S = 1.0  # for late acts of what an exit may have left behind
SEEDS = {"store": None}
SHORT_RECORD = {"size": 1, "run_without_store_s": 15}


@contextmanager
def formed(directory, *, embedded=False, **options):
    with StallingCluster(directory, **options) as cluster:
        cluster.form(embedded=embedded)
        assert cluster.host_of(cluster.subjects[0]) == 0
        yield cluster


def scenes(table):
    """A scene is the cluster's options and then its steps, which are functions of the cluster."""
    rows = [pytest.param(options, steps, id=name) for name, (options, *steps) in table.items()]
    return pytest.mark.parametrize(("options", "steps"), rows)


def stall(where, how="work", seconds=FOR_EVER_S, *, on=(0,)):
    def step(cluster):
        for number in on:
            cluster.stall(number, where, how, seconds)

    return step


def during(seconds, fault, *arguments):
    return lambda cluster: cluster.hold(getattr(cluster, fault)(*arguments), seconds)


def from_now(fault, *arguments):
    return lambda cluster: cluster.stack.enter_context(getattr(cluster, fault)(*arguments))


def send(signal, number):
    return lambda cluster: cluster.members[number].signal(signal)


def tight_quota(cluster):
    """It runs for 50 ms of each second. Time in which it waits for a busy core does not count."""
    schedstat = Path(f"/proc/{cluster.members[0].process.pid}/schedstat")

    def own_time_s():
        return boottime_s() - int(schedstat.read_text().split()[1]) / 1e9

    for _ in range(15):
        cluster.hold(cluster.paused(0), 0.95)
        until_s = own_time_s() + 0.05
        while (left_s := until_s - own_time_s()) > 0:
            time.sleep(left_s)


def many_short_blocks(cluster):
    """The loops often resume in the middle of a renewal."""
    rng = random.Random(1)
    for _ in range(50):
        for number, where in enumerate(("task", "route", "route")):
            cluster.order(number, where, "work", rng.uniform(0.3, 1.5))
        cluster.wait_until(boottime_s() + 0.5)


def pause_until_replaced(cluster):
    with cluster.paused(0):
        cluster.until_successor(0, boottime_s())


ALL_LINKS = [(a, b) for a in range(3) for b in range(3) if a != b]
HARMLESS = {
    "a block among two": ({"size": 2}, stall("handler", "work", 8)),
    "a block while one of three is killed": (SEEDS, stall("task", "work", 6.5), send(SIGKILL, 2)),
    "a block among twelve": ({"size": 12}, stall("task", "work", 10)),
    "a block under the strategy store": ({"downing": "store"}, stall("handler", "work", 4.5)),
    "a block with a cluster key": ({"key": True}, stall("task", "work", 10)),
    "a block that forks with a cluster key": ({"key": True}, stall("task", "fork", 6)),
    "a call of a driver": ({}, stall("task", "call", 10)),
    "a slow route": ({}, stall("route", "call", 10)),
    "all members block": ({}, stall("route", "call", 8, on=(1, 2)), stall("task", "call", 8)),
    "the peers block beside cleanup": (
        {"subjects": "tidy/0"},
        stall("route", "call", 8, on=(1, 2)),
    ),
    "many short blocks": ({"key": True}, many_short_blocks),
    "a sole member loads slowly": (SHORT_RECORD, stall("task", "call", 25)),
    "a sole member under the strategy store": (
        {"size": 1, "downing": "store"},
        stall("task", "work", 12),
    ),
    "a long collection": ({}, stall("task", "gil", 8)),
    # A leader stops 12.5 s after its last renewal, which can be 5 s old when the stall begins.
    "a long collection in a leader": ({"subjects": "leader"}, stall("task", "gil", 5)),
    "a long collection in an embedded member": ({"embedded": True}, stall("task", "gil", 8)),
    "a short pause in a handler": ({}, stall("handler", "work", 4), during(3, "paused", 0)),
    "a pause in a handler": ({}, stall("handler", "work", 6), during(5, "paused", 0)),
    "a pause in a handler among two with a key": (
        {"size": 2, "key": True},
        stall("handler", "work", 6),
        during(5, "paused", 0),
    ),
    "a laptop sleeps in a handler": (
        SEEDS,
        stall("handler", "work", 24),
        during(20, "paused", 0, 1, 2),
    ),
    "an idle laptop sleeps": (SEEDS, during(12, "paused", 0, 1, 2)),
    "a tight quota beside a thread": ({}, stall("thread", "work", 15), tight_quota),
    "the network stalls beside a thread": (
        {},
        stall("thread", "work", 12),
        during(5, "cut", *ALL_LINKS),
    ),
    "the peer stalls beside a thread": (
        {"size": 2},
        stall("thread", "work", 12),
        during(6, "paused", 1),
    ),
}


@pytest.mark.core
@scenes(HARMLESS)
def test_a_harmless_stall_ends_no_process_and_no_instance(tmp_path, options, steps):
    """Covers I-1861."""
    with formed(tmp_path, **options) as cluster:
        since_s = boottime_s()
        for step in steps:
            step(cluster)
        cluster.until_resumed(since_s)
        killed = {number: -SIGKILL for number, each in cluster.members.items() if each.was_stopped}
        assert cluster.exits() == killed
        cluster.until_calm()
        assert cluster.exits() == killed
        assert len(cluster.since(since_s, "began")) == len(cluster.since(since_s, "ended"))
        assert len({each.instance for each in cluster.since(since_s, *ACTS, "post_stop")}) == 1
        for member in cluster.processes:
            assert "a bug" not in member.log()
            assert "malformed" not in member.log()


CUT_OFF = from_now("isolated", 0)
FATAL = {
    "a block": ({}, stall("handler")),
    "a block that swallows every exception": ({}, stall("task", "stubborn")),
    "a block in a callback": ({}, stall("callback")),
    "a block in a cut-off callback": (SEEDS, stall("callback"), CUT_OFF),
    "a block while cut off": ({}, stall("handler"), CUT_OFF),
    "a block under the strategy store": ({"downing": "store"}, stall("handler")),
    "a block behind a one-way firewall": ({}, stall("task"), from_now("undialable", 0)),
    "a block behind a one-way firewall among two": (
        {"size": 2},
        stall("task"),
        from_now("undialable", 0),
    ),
    "a block behind a refusing firewall": ({}, stall("task"), from_now("refused", 0)),
    "a block behind a mesh": (SEEDS, stall("task"), from_now("behind_a_mesh", 0)),
    "a block with a failed link": ({}, stall("task"), from_now("cut", (0, 1), (1, 0))),
    "a block of a sole member beside a newcomer": (
        SHORT_RECORD,
        stall("task"),
        lambda cluster: cluster.start(1),
    ),
    "a call of a leader with a subprocess": (
        {"subjects": "leader"},
        stall("child"),
        stall("task", "call"),
    ),
    "a held GIL": ({}, stall("task", "gil", 26)),
    "a held GIL while cut off": ({}, stall("task", "gil", 8), CUT_OFF),
    "a held GIL in a cut-off callback": ({}, stall("callback", "gil", 7), CUT_OFF),
    "a held GIL in a cut-off leader": (
        {"subjects": "leader"},
        stall("task", "gil_in_turns"),
        from_now("unplugged", 0),
    ),
    "a pause in a handler": ({}, stall("handler"), pause_until_replaced),
    "a thread at a leave": ({"size": 2}, stall("thread"), send(SIGTERM, 0)),
}


@pytest.mark.core
@scenes(FATAL)
def test_code_that_cannot_stop_never_acts_beside_its_successor(tmp_path, options, steps):
    """Covers I-1860, and with the thread I-1863."""
    with formed(tmp_path, **options) as cluster:
        since_s = boottime_s()
        for step in steps:
            step(cluster)
        cluster.until_successor(0, since_s)
        cluster.until("a late act, or the exit", lambda: cluster.late_acts() or cluster.exits())
        cluster.wait_until(boottime_s() + WATCH_S)
        assert cluster.late_acts() == []
        cluster.until_served()
        # The second timer of a leased singleton can overtake the first.
        codes = [SELF_FENCED, -SIGKILL] if cluster.subjects == ["leader"] else [SELF_FENCED]
        assert cluster.exits() in [{0: code} for code in codes]


def test_a_member_without_an_alarm_gets_the_longer_wait(tmp_path):
    """It is embedded in another thread, so nothing holds its code after a held GIL."""
    with formed(tmp_path, embedded=True) as cluster:
        cluster.stall(0, "task", "gil", 7)
        CUT_OFF(cluster)
        cluster.until_successor(0, boottime_s())
        cluster.until_resumed(0)
        assert cluster.late_acts() == []


@pytest.mark.core
def test_a_cut_off_instance_cleans_up_before_its_successor_starts(tmp_path):
    """Covers I-1862. Its subprocess acts until `post_stop` kills it."""
    with formed(tmp_path, **SEEDS, subjects="tidy/0") as cluster:
        since_s = boottime_s()
        cluster.stall(0, "child")
        cluster.until("the subprocess", lambda: cluster.since(since_s, "child"))
        CUT_OFF(cluster)
        replaced_s = cluster.until_successor(0, since_s)
        cluster.wait_until(boottime_s() + WATCH_S)
        assert [each.at_s < replaced_s for each in cluster.since(since_s, "post_stop")] == [True]
        assert cluster.late_acts() == []


@pytest.mark.core
def test_a_downed_member_exits_without_waiting_for_a_thread(tmp_path):
    """Covers I-1863. Until it is downed, the thread goes on."""
    limits = {"stop_timeout_s": FOR_EVER_S, "shutdown_timeout_s": 2 * FOR_EVER_S}
    with formed(tmp_path, **SEEDS, **limits) as cluster:
        cluster.stall(0, "thread", "work", FOR_EVER_S)
        CUT_OFF(cluster)
        replaced_s = cluster.until_successor(0, boottime_s())
        assert cluster.until_exit(0) == DOWNED_BY_STRATEGY
        assert cluster.since(replaced_s, "thread")
        assert {each.kind for each in cluster.late_acts()} == {"thread"}


@pytest.mark.alone
@pytest.mark.parametrize(
    ("options", "steps", "within_s"),
    [
        pytest.param({}, [stall("task", "hang")], 25, id="a hang"),
        pytest.param({"size": 2}, [stall("task", "hang")], 25, id="a hang among two"),
        pytest.param(
            {"size": 2}, [stall("thread", "call"), send(SIGTERM, 0)], 12, id="a call at a leave"
        ),
    ],
)
def test_a_stuck_host_is_replaced_in_time(tmp_path, options, steps, within_s):
    with formed(tmp_path, **options) as cluster:
        since_s = boottime_s()
        for step in steps:
            step(cluster)
        assert cluster.until_successor(0, since_s) - since_s < within_s
        assert cluster.until_exit(0) == SELF_FENCED
        cluster.until_served()


def test_a_slow_constructor_after_a_takeover_ends_no_process(tmp_path):
    with formed(tmp_path, **SEEDS, subjects="leader") as cluster:
        for number in (1, 2):
            cluster.order(number, "constructor", "call", 8)
        cluster.members[0].signal(SIGKILL)
        cluster.until("the constructor", lambda: cluster.since(0, "began"))
        cluster.until_resumed(0)
        cluster.until_calm()
        assert cluster.exits() == {0: -SIGKILL}
        assert len(cluster.since(0, "began")) == 1


def test_a_daemon_survives_a_leave(tmp_path):
    with formed(tmp_path, size=1) as cluster:
        cluster.stall(0, "daemon")
        cluster.members[0].signal(SIGTERM)
        assert cluster.until_exit(0) == OK
        left_s = boottime_s()
        cluster.until("the daemon acts", lambda: cluster.since(left_s + WATCH_S, "daemon"))


@pytest.mark.core
def test_the_check_finds_a_late_act():
    def acts(*instances):
        return [Event(at, "task", "m", each[0], each, "-") for at, each in enumerate(instances)]

    assert late_acts(acts("a1", "b1", "a1", "a2", "b1", "a2")) == []
    assert [each.at_s for each in late_acts(acts("a1", "a2", "a1", "a2"))] == [2]
