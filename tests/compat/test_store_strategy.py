"""Members of this release and of the latest share one membership record."""

import os
import signal
from unittest import mock

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from tests.compat import release
from tests.support.rolling_upgrade import old_source

__all__ = ["old_source"]

pytestmark = pytest.mark.postgresql

WAIT_S = 120.0


@pytest.mark.parametrize("how", [pytest.param("SIGTERM", marks=pytest.mark.core), "SIGSTOP"])
def test_each_release_takes_over_from_the_other(old_source, server, tmp_path, how):
    """A paused member proves no crash, so only its eviction lets the other one continue."""
    url = server.url(f"schema=mixed_{how.lower()}")

    def start(name, source, seeds):
        flags = [f"--lease={url}", "--protection=downing", "--downing=store"]
        flags += ["--cluster-name=tenure"] if source == release.ROOT else []  # the former default
        with mock.patch.dict(os.environ, release.environment(source)):
            return members.start(name, port=free_port(), seeds=seeds, arguments=flags)

    with Members(tmp_path) as members:
        host = start("old", old_source, [])
        members.host_of("counter")
        for name, source in (("new", release.ROOT), ("back", old_source)):
            successor = start(name, source, [host.port])
            members.wait_all_up([host, successor])
            assert not successor.seen("started")
            host.signal(signal.Signals[how])
            members.wait("it takes over", lambda it=successor: it.seen("started"), WAIT_S)
            if how == "SIGSTOP":
                host.signal(signal.SIGCONT)
            assert members.wait_end(host, WAIT_S) in ((10, 12) if how == "SIGSTOP" else (0,))
            host = successor
