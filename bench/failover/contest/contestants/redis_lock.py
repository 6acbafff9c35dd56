# mypy: disable-error-code="import-not-found"
"""redis-py's `Lock` on one Redis server, with the library's default polling and timeouts.

A replica exits at any error, and is then restarted.
"""

from __future__ import annotations

import signal
import sys
import time
from typing import TYPE_CHECKING

from bench.failover.contest import acts
from bench.failover.contest.contestants.base import Contestant
from bench.harness import programs
from bench.harness.environments import Peer

if TYPE_CHECKING:
    from bench.failover.contest.deployment import Deployment


class RedisLock(Contestant):
    """A key that expires after `ttl_s`."""

    peer = Peer(name="redis", requirement="redis[hiredis]>=8,<9")
    library = "redis"
    servers = ("redis-server",)

    def __init__(self, label: str, ttl_s: int) -> None:
        super().__init__(label)
        self._ttl_s = ttl_s

    def start(self, deployment: Deployment) -> None:
        address = deployment.store_address
        flags = ["--bind", address, "--protected-mode", "no", "--appendonly", "yes"]
        flags += ["--dir", str(deployment.directory)]
        with deployment.on_store_host():
            server = deployment.spawn("redis", [str(programs.find("redis-server")), *flags])
        deployment.store_pids.append(server.process.pid)
        deployment.wait("Redis listens", lambda: "Ready to accept" in server.log())
        program = [deployment.python, "-m", __name__, address, str(self._ttl_s)]
        for replica in deployment.addresses:
            deployment.deploy(replica, program)


def run_replica(address: str, ttl_s: int) -> None:
    """Wait for the lock, renew it before each act, and release it at SIGTERM."""
    import redis

    recorder = acts.Recorder()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    client = redis.Redis(address)
    client.ping()
    acts.report_ready()
    with client.lock("scheduler", timeout=ttl_s) as lock:
        while True:
            asked_s = time.monotonic()
            lock.reacquire()
            # A reply that was delayed, as by a pause, says nothing about the present.
            if time.monotonic() - asked_s < ttl_s / 2:
                recorder.act()
            time.sleep(acts.TICK_S)


if __name__ == "__main__":
    run_replica(sys.argv[1], int(sys.argv[2]))
