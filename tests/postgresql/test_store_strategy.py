"""Members with `downing="store"` while their database fails over. Each host is a namespace."""

import contextlib
import json
from collections import Counter

import pytest

from bench.harness.cluster import NO_SEEDS, Cluster, NamespaceNetwork
from bench.harness.facts import boottime_s
from bench.harness.namespaces import Hosts
from bench.harness.processes import Tail
from tests.conftest import loop_name
from tests.postgresql import payments_app
from tests.support.servers.postgresql import Postgresql

pytestmark = [pytest.mark.postgresql, pytest.mark.namespaces]

MEMBERS = range(3)
PRIMARY, STANDBY = 3, 4
CALLERS = len(MEMBERS) * payments_app.CALLERS
RESUME_S = 2.0


@pytest.fixture
def hosts():
    with Hosts(STANDBY + 1) as made:
        yield made


@pytest.fixture
def servers(hosts, monkeypatch):
    """A primary, its synchronous standby, and the URL of both."""
    monkeypatch.delenv("PGCONNECT_TIMEOUT")
    with contextlib.ExitStack() as stack:
        with hosts.inside(PRIMARY):
            primary = stack.enter_context(Postgresql(tcp=True, address=hosts.addresses[PRIMARY]))
        with hosts.inside(STANDBY):
            standby = Postgresql(tcp=True, address=hosts.addresses[STANDBY], standby_of=primary)
            stack.enter_context(standby)
        primary.require_standby()
        yield primary, standby, primary.url(f"host={','.join(hosts.addresses[PRIMARY:])}")


class Payments(Cluster):
    """Three members that run `payments_app`, with everything in one database."""

    def __init__(self, directory, hosts, url):
        flags = ["--downing=store", f"--store={url}", NO_SEEDS]
        flags += ["--app", f"{payments_app.__name__}:setup"]
        network, variables = NamespaceNetwork(hosts, MEMBERS), {"DIRECTORY": str(directory)}
        super().__init__(directory, network, flags, loop=loop_name(), environment=variables)
        self.restarts = False
        self._tail = Tail(directory / "notes")

    def next_notes(self, kind, since_s):
        """Wait for each caller's first note of this kind from that time on."""
        first = {}

        def have_all():
            for note in map(json.loads, self._tail.read()):
                if note["kind"] == kind and note["at_s"] >= since_s:
                    first.setdefault(note["caller"], note)
            return len(first) == CALLERS

        self.wait(f"each caller notes {kind!r}", have_all)
        return list(first.values())


@pytest.mark.alone
@pytest.mark.parametrize(
    ("fault", "outage_s"),
    [("crash", 7), ("silent crash", 4), ("silent crash", 35), ("silence", 7)],
)
def test_a_failover_under_load_ends_no_member_and_no_job(hosts, servers, tmp_path, fault, outage_s):
    """The longest outage outlasts the singleton's lease, and the timeout of a call."""
    primary, standby, url = servers
    with Payments(tmp_path, hosts, url) as cluster:
        cluster.start()
        cluster.next_notes("paid", boottime_s() + 3)
        began_s = boottime_s()
        hosts.plug(PRIMARY, connected=fault == "crash")
        if fault != "silence":
            primary.crash()
        cluster.wait_until(began_s + outage_s)
        assert cluster.acting() is None
        if fault == "silence":
            hosts.plug(PRIMARY, connected=True)
        else:
            standby.ask("SELECT pg_promote()")
        ended_s = boottime_s()
        paid_s = max(note["at_s"] for note in cluster.next_notes("paid", ended_s))
        acted_s = cluster.settle().steps_from(ended_s)[0]

        (tmp_path / "audit").touch()
        for audit in cluster.next_notes("audit", ended_s):
            assert Counter(audit["outcomes"]) == {"done": audit["paid"]}
            assert audit["booked"] == audit["paid"]
        assert len(cluster.running) == len(MEMBERS)
        assert cluster.steps.overlap_s() == 0.0
        assert paid_s - ended_s < RESUME_S
        assert acted_s - ended_s < RESUME_S


def test_a_site_that_is_isolated_with_the_primary_stops_acting(hosts, servers, tmp_path):
    """The old primary still replies to its two members, and never sees their eviction."""
    _, standby, url = servers
    flags = ["--downing=store", f"--lease={url}"]
    with Cluster(tmp_path, NamespaceNetwork(hosts, MEMBERS), flags, loop=loop_name()) as cluster:
        cluster.start()
        cluster.restarts = False
        old = cluster.settle()
        survivor = next(life for life in cluster.running if life is not cluster.life_of(old))
        at_s = boottime_s()
        for here in {*MEMBERS, PRIMARY} - {survivor.host}:
            for there in (survivor.host, STANDBY):
                hosts.cut(here, there)
                hosts.cut(there, here)
        standby.ask("SELECT pg_promote()")
        first_s = cluster.wait("a successor", lambda: cluster.steps.first_of_another(old, at_s))
        cluster.wait("it keeps acting", lambda: cluster.steps.first_of_another(old, first_s + 3))
        assert cluster.life_of(cluster.acting()) is survivor
        assert cluster.steps.overlap_s() == 0.0
