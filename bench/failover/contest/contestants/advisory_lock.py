"""A session-level advisory lock in PostgreSQL, through psycopg.

`idle_session_timeout` is the TTL, because it ends the session of a silent holder. A session that
waits for the lock is not idle. A replica exits at any error, and is then restarted.
"""

from __future__ import annotations

import sys
import time
from importlib.util import find_spec
from typing import TYPE_CHECKING

from bench.failover.contest import acts
from bench.failover.contest.contestants.base import Contestant
from bench.harness.environments import Peer

if TYPE_CHECKING:
    from bench.failover.contest.deployment import Deployment


class AdvisoryLock(Contestant):
    """With `is_planted`, a holder acts on without its session, which the run must report."""

    # The development environment has psycopg, so the tests install nothing.
    peer = Peer(name="psycopg", requirement="" if find_spec("psycopg") else "psycopg[binary]>=3.3")
    library = "psycopg"
    servers = ("postgresql",)

    def __init__(self, label: str, ttl_s: int, *, is_planted: bool = False) -> None:
        super().__init__(label)
        self._is_planted = is_planted
        self._arguments = (str(ttl_s), "planted" if is_planted else "sound")

    def is_guarded(self, fault: str) -> bool:
        return self._is_planted

    def start(self, deployment: Deployment) -> None:
        url = deployment.start_postgresql()
        for replica in deployment.addresses:
            deployment.deploy(replica, [deployment.python, "-m", __name__, url, *self._arguments])


def run_replica(url: str, ttl_s: int, *, is_planted: bool) -> None:
    """Wait for the lock, and then confirm the session before each act."""
    import psycopg

    recorder = acts.Recorder()
    session = psycopg.connect(
        url, autocommit=True, connect_timeout=5, tcp_user_timeout=ttl_s * 1000
    )
    session.execute("SELECT set_config('idle_session_timeout', %s, false)", [f"{ttl_s}s"])
    acts.report_ready()
    session.execute("SELECT pg_advisory_lock(1)")
    while True:
        asked_s = time.monotonic()
        try:
            session.execute("SELECT 1")
        except psycopg.Error:
            if not is_planted:
                raise
        # A reply that was delayed, as by a pause, says nothing about the present.
        if time.monotonic() - asked_s < ttl_s / 2:
            recorder.act()
        time.sleep(acts.TICK_S)


if __name__ == "__main__":
    run_replica(sys.argv[1], int(sys.argv[2]), is_planted=sys.argv[3] == "planted")
