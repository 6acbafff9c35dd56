"""The wrappers, each on three replicas and its own etcd."""

from __future__ import annotations

import sys
from abc import abstractmethod
from pathlib import Path

from bench.failover.contest import usage
from bench.failover.contest.contestants.base import Contestant
from bench.failover.contest.deployment import Deployment
from bench.harness import etcd
from bench.harness.etcd import EtcdServer

TTL_S = 10  # This is the default of `etcdctl lock`.
LOCK, CLIENT_PORT, PEER_PORT = "scheduler", 2379, 2380
PROGRAM = (sys.executable, "-m", "bench.failover.wrappers.program")
# A container that ended with its wrapper would take the program with it, and so hide an orphan.
RESTARTER = ("sh", "-c", 'while :; do "$@"; sleep 1; done', "restarter")


class Wrapper(Contestant):
    """A command that runs `PROGRAM` while it holds a lock. `store` exists after `start`."""

    store: EtcdServer
    forwards_sigterm = True
    settle_s = 2.0  # A standby reports nothing, so it gets this long to reach the store.

    @abstractmethod
    def command(self, endpoint: str) -> list[str]:
        """Return the command line of a replica."""

    def start(self, deployment: Deployment) -> None:
        address = deployment.store_address
        self.store = EtcdServer(
            deployment.directory, "etcd", CLIENT_PORT, PEER_PORT, address=address
        )
        deployment.resources.callback(self.store.kill)
        self.start_store(deployment)
        for replica in deployment.addresses:
            deployment.deploy(replica, [*RESTARTER, *self.command(f"{address}:{CLIENT_PORT}")])

    def start_store(self, deployment: Deployment) -> None:
        """Start etcd on its existing data, and wait until it serves."""
        with deployment.on_store_host():
            self.store.start([self.store])
            self.store.wait()

    def is_ready(self, deployment: Deployment) -> bool:
        return bool(deployment.acts)


class Acquire(Wrapper):
    """With `is_planted`, the program leaves the process group that `acquire` would kill."""

    renewal_s = TTL_S / 3

    def __init__(self, label: str, *, is_planted: bool = False) -> None:
        super().__init__(label)
        self._escape = ("setsid", "--fork", "--wait") if is_planted else ()

    def command(self, endpoint: str) -> list[str]:
        command = [sys.executable, "-m", "lease", "acquire", f"etcd://{endpoint}", LOCK]
        return [*command, "--ttl-s", str(TTL_S), "--wait-s", "inf", "--", *self._escape, *PROGRAM]

    def is_guarded(self, fault: str) -> bool:
        return True


class EtcdctlLock(Wrapper):
    """`etcdctl lock NAME COMMAND`, as its manual shows it."""

    forwards_sigterm = False
    renewal_s = 3.5  # Its client renews after a third of the TTL, at its next half-second tick.

    def command(self, endpoint: str) -> list[str]:
        command = [str(find_etcdctl()), "--endpoints", endpoint, "lock", "--ttl", str(TTL_S)]
        return [*command, LOCK, "--", *PROGRAM]


def find_etcdctl() -> Path:
    """Return the path that the client of the installed etcd has. The file may be missing."""
    return Path(etcd.program()).with_name("etcdctl")


def processes_of_holder(deployment: Deployment) -> tuple[list[int], int]:
    """Return the acting replica's wrapper followed by its helpers, and its program."""
    last = deployment.acts[-1]
    _restarter, *pids = deployment.pids(last.replica)
    [program] = [pid for pid in pids if usage.inner_pid(pid) == last.pid]
    return [pid for pid in pids if pid != program], program


PLANTED = "planted"  # It tests the checker.
WRAPPERS: dict[str, Wrapper] = {
    "acquire": Acquire("`lease acquire`"),
    "etcdctl": EtcdctlLock("`etcdctl lock`"),
    PLANTED: Acquire("`lease acquire` with a planted overlap", is_planted=True),
}
