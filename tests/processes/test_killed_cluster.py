"""Real clusters start again after `kill -9` of all members, and not while one is only paused.

A member that waited for the record or a lease here would wait for longer than the test.
"""

from __future__ import annotations

import json
import signal

import pytest

from bench.harness.databases import open_store
from bench.harness.restarts import Restarts
from examples.tally import Tally
from node import Actor
from tests.support.guard_directory import local_tmp_path

__all__ = ["local_tmp_path"]

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.linux("the lock gives the proof")]

NO_EXPIRY = ["--run-without-store-s=inf", "--lease-ttl-s=600"]


def on_sqlite(directory, count, *flags):
    stores = [f"--store=sqlite://{directory}/store.db", f"--journal=sqlite://{directory}/data.db"]
    return Restarts(directory, count, [*stores, *NO_EXPIRY, *flags])


def test_members_of_an_sqlite_store_restart_without_an_option(local_tmp_path):
    """Covers I-2001."""
    with on_sqlite(local_tmp_path, 2) as cluster:
        cluster.start()
        cluster.kill()
        cluster.start()
        assert len(cluster.seen("founded")) == 1
        cluster.stop()
    assert list(local_tmp_path.glob("*.guard")) == []


@pytest.mark.postgresql
@pytest.mark.parametrize("guard", ["directory", "supervisor"])
def test_guarded_members_of_postgresql_restart(guard, local_tmp_path):
    """Covers I-2001."""
    with open_store("postgresql", local_tmp_path) as store:
        flags = [f"--store={store.new_url()}", *NO_EXPIRY]
        if guard == "directory":
            flags.append(f"--crash-guard-dir={local_tmp_path}/guards")
        with Restarts(local_tmp_path, 2, flags, is_supervised=guard == "supervisor") as cluster:
            cluster.start()
            cluster.kill()
            cluster.start()
            assert len(cluster.seen("founded")) == 1


def test_a_paused_member_keeps_its_cluster_until_it_is_killed_too(local_tmp_path):
    """Covers I-2000."""
    with on_sqlite(local_tmp_path, 2) as cluster:
        cluster.start()
        killed, paused = cluster.running
        paused.signal(signal.SIGSTOP)
        killed.signal(signal.SIGKILL)
        killed.reap()
        cluster.forget_events()
        new = cluster.launch()
        cluster.wait("the proof of one exit", lambda: "a guarded member has exited" in new.log())
        cluster.wait("a wait of 10 s", lambda: "bootstrap is blocked" in new.log())
        assert cluster.seen("founded") == []
        paused.signal(signal.SIGKILL)
        cluster.call()


def test_a_singletons_lease_still_expires_without_the_option(local_tmp_path):
    """Covers I-2002."""
    with on_sqlite(local_tmp_path, 1, f"--app={__name__}:host_both") as cluster:
        cluster.start()
        cluster.wait("the singleton", lambda: "leader" in started(cluster))
        (file,) = local_tmp_path.glob("store.db-*.guard")
        (lease,) = json.loads(file.read_text())["leases"]
        assert "tally" in lease[0]
        cluster.kill()
        cluster.start()
        cluster.call()
        assert "leader" not in started(cluster)


def started(cluster):
    return [line.singleton for line in cluster.seen("started")]


def host_both(system):
    system.host(Tally)
    system.cluster.singleton.start(type_name="leader", actor=Actor)
