"""`downing="store"` with real members on each kind of store, judged by the singleton's steps."""

import contextlib
import json
import signal
import subprocess
import sys

import pytest

from bench.harness.cluster import (
    NO_SEEDS,
    Cluster,
    LoopbackNetwork,
    NamespaceNetwork,
    links_between,
)
from bench.harness.facts import boottime_s
from bench.harness.namespaces import Hosts
from bench.harness.ports import free_ports
from bench.harness.processes import ROOT, clean_environment
from bench.harness.stores import SingleEtcd, SqliteFile
from downing.state import BY_OPERATOR_EXIT, DOWNED_EXIT
from lease.connections.file_locks import FileLocks
from tests.api.observed import request
from tests.conftest import loop_name
from tests.processes.store_records import RECORD, damage_record, store_flags
from tests.support.checklist import check, shows
from tests.support.servers.apiserver import ApiServer
from tests.support.servers.postgresql import Postgresql
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.slow

COUNT = 5
SERVERS = [
    pytest.param(kind, marks=getattr(pytest.mark, kind))
    for kind in ("postgresql", "etcd", "kubernetes")
]


@pytest.fixture(params=SERVERS)
def five(request, tmp_path):
    """Five members and their store, each on its own host. Kubernetes grants the chart's role."""
    with Hosts(COUNT + 1) as hosts, contextlib.ExitStack() as stack:
        address = hosts.addresses[COUNT]
        with hosts.inside(COUNT):
            if request.param == "postgresql":
                url = stack.enter_context(Postgresql(tcp=True, address=address)).url()
            elif request.param == "etcd":
                url = stack.enter_context(SingleEtcd(tmp_path, hosts, COUNT, free_ports(2))).url
            else:
                api = stack.enter_context(ApiServer(tmp_path, address))
                url = api.store_url(api.token_file("pod", api.service_token()))
        network = NamespaceNetwork(hosts, range(COUNT))
        flags = [*store_flags(url), NO_SEEDS]
        yield stack.enter_context(Cluster(tmp_path, network, flags, loop=loop_name()))


def successor(cluster, old, since_s):
    """Wait for another instance to act, and return its process."""
    cluster.wait("a successor acts", lambda: cluster.steps.first_of_another(old, since_s))
    return cluster.life_of(cluster.steps.acting(since_s)[0])


def exit_codes(cluster, lives):
    cluster.wait("the members exit", lambda: not any(life.running for life in lives))
    return {life.process.returncode for life in lives}


@pytest.mark.namespaces
def test_the_larger_side_continues_and_then_the_only_member_with_the_store(five):
    five.restarts = False
    five.start()
    old = five.settle()
    host = five.life_of(old)
    companion, *larger = (life for life in five.running if life is not host)
    links = links_between([host.host, companion.host], [life.host for life in larger])
    assert successor(five, old, five.cut(links)) in larger
    assert exit_codes(five, [host, companion]) == {DOWNED_EXIT}
    assert five.running == larger
    five.heal(links)
    for life in (host, companion):
        five.start_one(life.host)

    old = five.settle()
    survivor = next(life for life in five.running if life is not five.life_of(old))
    majority = [life for life in five.running if life is not survivor]
    links = links_between([life.host for life in majority], [survivor.host, COUNT])
    for link in links:
        five.network.hosts.cut(*link)
    assert successor(five, old, old.steps[-1]) is survivor
    for link in links:
        five.network.hosts.heal(*link)
    assert exit_codes(five, majority) == {DOWNED_EXIT}
    assert five.life_of(five.wait("the survivor acts", five.acting)) is survivor
    assert five.steps.overlap_s() == 0.0


@pytest.mark.namespaces
@pytest.mark.alone
def test_the_same_instance_resumes_promptly_after_a_silent_outage(five):
    five.restarts = False
    five.start()
    old = five.settle()
    five.network.hosts.plug(COUNT, connected=False)
    five.wait_until(boottime_s() + 12)  # longer than an eviction takes
    assert five.acting() is None
    five.network.hosts.plug(COUNT, connected=True)
    ended_s = boottime_s()
    assert five.settle() is old
    assert old.steps_from(ended_s)[0] - ended_s < 2.0


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.parametrize("guarded", [pytest.param(False, marks=pytest.mark.core), True])
def test_one_of_four_outlives_a_kill_a_leave_and_a_freeze(tmp_path, guarded):
    """With `guarded`, each member runs under `--processes`."""
    path = tmp_path / "leases.db"
    store, network = SqliteFile(path), LoopbackNetwork(free_ports(4))
    with Cluster(
        tmp_path, network, store_flags(store.url), loop=loop_name(), guarded=guarded
    ) as cluster:
        cluster.restarts = False
        cluster.start()
        for ending in (signal.SIGKILL, signal.SIGTERM):
            old = cluster.wait("an instance acts", cluster.acting)
            host = cluster.life_of(old)
            successor(cluster, old, cluster.signal(host, ending))
            assert (exit_codes(cluster, [host]) == {0}) is (ending is signal.SIGTERM)
        assert not any(life.lines("downing_decided", 0) for life in cluster.lives)

        old = cluster.wait("an instance acts", cluster.acting)
        host = cluster.life_of(old)
        # A process that freezes during a write would keep the file locked.
        with contextlib.closing(FileLocks(str(path))) as locks, locks.exclusive(PATIENCE_S):
            at_s = cluster.signal(host, signal.SIGSTOP)
        survivor = successor(cluster, old, at_s)
        cluster.signal(host, signal.SIGCONT)
        assert exit_codes(cluster, [host]) == {DOWNED_EXIT}
        assert cluster.running == [survivor]
        assert cluster.steps.overlap_s() == 0.0


def run(module, *words):
    done = subprocess.run(
        [sys.executable, "-m", module, *words], cwd=ROOT, env=clean_environment(),
        capture_output=True, text=True, timeout=2 * PATIENCE_S, check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout + done.stderr
    return " ".join(done.stdout.split())


def test_an_operator_inspects_the_cluster_repairs_its_record_and_downs_members(members, capsys):
    def exports(*samples):
        def has_all():
            lines = request(a, "GET /metrics")[1].splitlines()
            return {f"tenure_{each}.0" for each in samples} <= set(lines)

        members.wait(f"the metrics have {samples}", has_all)

    path = members.directory / "leases.db"
    store, members.poll_s = SqliteFile(path), 0.1
    a, b, c = three = members.start_three(http=True, arguments=store_flags(store.url))
    members.wait_all_up(three)
    http = ("--http", a.http, "--timeout-s", str(PATIENCE_S))
    exports("contact_wanted 1", "contact_held 1", "downing_doomed 0")
    assert "downing store: the membership record lists" in run("node", "status", *http)
    rows = check(capsys, *http)
    assert shows(rows["protection"], "ok", "with store")
    assert shows(rows["members"], "ok", "3 members survive")
    shown = run("lease", "show", store.url, RECORD)
    for row in json.loads(run("node", "status", "--json", *http))["members"]:
        assert row["uid"] in shown

    damage_record(path)
    exports("contact_wanted 1", "contact_held 0")  # the condition of TenureContactLost
    assert "contact lost" in run("node", "status", *http)
    assert shows(check(capsys, *http)["lease-store"], "failed", "damaged")
    token = json.loads(run("lease", "show", store.url, RECORD, "--json"))["token"]
    run("lease", "release", store.url, RECORD, "--token", token)
    exports("contact_held 1")

    assert "is down" in run("node", "down", b.address, *http)
    assert members.wait_end(b) == BY_OPERATOR_EXIT
    store.freeze(c.process.pid)
    assert "is down" in run("node", "down", c.address, *http)
    exports("contact_held 1", "ready 1", 'singleton_running{singleton="counter"} 1')


def test_two_planned_members_pass_the_check_and_the_simulated_failover(tmp_path, capsys):
    planned = [*store_flags(f"sqlite://{tmp_path}/leases.db"), "--members", "2"]
    assert shows(check(capsys, "--found", *planned)["members"], "ok", "2 planned members survive")
    windows = json.loads(run("node", "failover", "--json", "--timeout-s=100", *planned))["windows"]
    protected = [each for each in windows if each["level"] != "none"]
    assert {each["overlap_s"] for each in protected} == {0}
    assert None not in {each["worst_gap_s"] for each in protected}
