"""Members are lost and block in a cluster of both releases, under load and with default timings."""

from contextlib import nullcontext
from signal import SIGKILL, SIGTERM

import pytest

from bench.harness.facts import boottime_s
from node.base.exit_codes import DOWNED_BY_STRATEGY, OK, SELF_FENCED
from tests.compat import release
from tests.support.rolling_upgrade import old_source
from tests.support.stalls import StallingCluster

__all__ = ["old_source"]

pytestmark = [pytest.mark.namespaces, pytest.mark.linux("the kernel's timers fence")]


def leaves(cluster, host):
    cluster.members[host].signal(SIGTERM)
    assert cluster.until_exit(host) == OK


def is_lost(cluster, host):
    with cluster.unplugged(host):
        cluster.members[host].signal(SIGKILL)
        cluster.until_exit(host)
        cluster.until_calm()


def blocks(cluster, host, fault=None):
    """It survives a short block first."""
    since_s = boottime_s()
    cluster.stall(host, "handler", "work", 6)
    cluster.until_resumed(since_s)
    cluster.until_calm()
    assert cluster.exits() == {}
    cluster.stall(host, "handler", "work", 600)
    with fault or nullcontext():
        cluster.until_successor(host, since_s)
        assert cluster.until_exit(host) == SELF_FENCED


def blocks_cut_off(cluster, host):
    blocks(cluster, host, cluster.isolated(host))


def holds_the_gil_cut_off(cluster, host):
    """The older release has no alarm, so its peers must not take over early."""
    cluster.stall(host, "task", "gil", 6.5)
    with cluster.isolated(host):
        assert cluster.until_exit(host) in (SELF_FENCED, DOWNED_BY_STRATEGY)


# Each step ends the oldest member, which hosts the singleton, and replaces it with this version.
# The comments give the versions before the step, from the oldest member on.
SHORT = [
    (leaves, "new"),  # old old old
    (is_lost, "new"),  # old old new
    (holds_the_gil_cut_off, "old"),  # old new new
]
WHOLE = [
    *SHORT,
    (is_lost, "new"),  # new new old
    (blocks_cut_off, "new"),  # new old new
    (blocks_cut_off, "new"),  # old new new
    (leaves, "old"),  # new new new
    (blocks, "new"),  # new new old
    (leaves, "old"),  # new old new
    (blocks, "old"),  # old new old
    (is_lost, "old"),  # new old old
]


@pytest.mark.parametrize(
    ("store", "steps"),
    [
        pytest.param("sqlite", SHORT, marks=pytest.mark.core, id="short"),
        pytest.param(None, WHOLE, id="seeds"),
        pytest.param("postgresql", WHOLE, marks=pytest.mark.postgresql, id="postgresql"),
    ],
)
def test_no_instance_overlaps_in_an_upgrade_and_rollback(tmp_path, old_source, store, steps):
    """Covers I-1864."""
    sources = {"old": old_source, "new": release.ROOT}
    subjects = "unleased plain/0 plain/1 plain/2 tidy/0"
    with StallingCluster(tmp_path, store=store, subjects=subjects) as cluster:
        for number in range(3):
            cluster.start(number, source=old_source)
            cluster.until_served()
        cluster.until_calm()
        for turn, (end, version) in enumerate(steps):
            host = turn % 3
            assert cluster.host_of("unleased") == host
            end(cluster, host)
            cluster.until_calm()
            assert list(cluster.exits()) == [host]
            cluster.start(host, source=sources[version])
            cluster.until_calm()
            assert cluster.exits() == {}
            assert cluster.late_acts() == []
        versions = ["old"] * 3 + [version for _, version in steps]
        loaded = [each.detail for each in cluster.since(0, "loaded")]
        assert loaded == [str(sources[each]) for each in versions]
