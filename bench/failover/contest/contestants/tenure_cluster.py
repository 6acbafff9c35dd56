"""A singleton or an entity of tenure, with the default protection and the supervisor."""

from __future__ import annotations

import asyncio
import contextlib
import http.client
import secrets
import subprocess
from collections.abc import Callable

from bench.failover.config import Config
from bench.failover.contest import acts
from bench.failover.contest.contestants.base import START_TIMEOUT_S, Contestant
from bench.failover.contest.deployment import Deployment
from bench.failover.hosts_cluster import CrashGuard
from bench.harness.environments import Peer
from node import BlockingClient, Entity, Singleton, command
from node.testkit.campaigns.failover import SETTLE_PROBES

CLUSTER_NAME = "scheduler"
HTTP_PORT = 8550


async def _schedule() -> None:
    recorder = acts.Recorder()
    while True:
        recorder.act()
        await asyncio.sleep(acts.TICK_S)


class Scheduler(Singleton[int], name="scheduler"):
    """Acts in a task, as the holder of a lock does."""

    def pre_start(self) -> None:
        self.context.create_task(_schedule())

    @command
    def add(self, amount: int) -> int:
        self.state += amount
        return self.state


class EntityScheduler(Entity[int], name="entity-scheduler"):
    """Acts in a task too. The client's calls start it on each host, and keep it awake."""

    def pre_start(self) -> None:
        self.context.create_task(_schedule())

    @command
    def add(self, amount: int) -> int:
        self.state += amount
        return self.state


class StoredScheduler(Singleton[int], name="stored-scheduler"):
    """Acts on a reminder, which is stored work that a stand-in takes over."""

    stand_in = True

    def pre_start(self) -> None:
        self._recorder = acts.Recorder()

    @command
    def begin(self) -> None:
        self.reminders.every("tick", acts.TICK_S, self.tick.message())

    @command(internal=True)
    def tick(self) -> None:
        self._recorder.act()

    @command
    def add(self, amount: int) -> int:
        self.state += amount
        return self.state


class TenureCluster(Contestant):
    """Three members on PostgreSQL."""

    peer = Peer(name="tenure")
    library = "asyncpg"
    servers = ("postgresql",)
    has_calls = True
    is_supervised = True

    def __init__(
        self,
        label: str,
        preset: str | None = None,
        *,
        actor: type[Scheduler | EntityScheduler | StoredScheduler] = Scheduler,
        crash_guard: CrashGuard | None = None,
    ) -> None:
        super().__init__(label)
        settings = Config(values={"preset": preset} if preset else {}).settings()
        self._preset = preset
        self._actor = actor
        self.crash_guard = crash_guard
        self.renewal_s = settings.lease_ttl_s / 3
        self.settle_s = SETTLE_PROBES * settings.gossip().probe_interval_s
        self.handover_s = settings.lease_ttl_s if actor is StoredScheduler else 0.0

    def is_guarded(self, fault: str) -> bool:
        """Stand-ins allow two instances, so self-fencing does not cover them."""
        return self._actor is not StoredScheduler

    def start(self, deployment: Deployment) -> None:
        tenure = [deployment.python, "-m", "node"]
        cluster_key = ["--cluster-key", str(deployment.directory / "cluster.key")]
        client_key = ["--client-key", str(deployment.directory / "client.key")]
        for keys in (cluster_key, cluster_key + client_key):
            subprocess.run([*tenure, "keygen", *keys], check=True, timeout=START_TIMEOUT_S)
        token_file = deployment.directory / "http.token"
        token_file.touch(0o600)
        token_file.write_text(secrets.token_hex(32))
        url = deployment.start_postgresql()
        flags = [
            *("--app", f"{__name__}:{self._actor.__name__}", "--store", f"{url}&schema=tenure"),
            *("--cluster-name", CLUSTER_NAME, "--processes", "1", *cluster_key),
            *("--port", "25520", "--data-port", "25521", "--http-token-file", str(token_file)),
            *(["--preset", self._preset] if self._preset else []),
        ]
        for replica, address in deployment.addresses.items():
            own = ["--host", address, "--http", f"{address}:{HTTP_PORT}"]
            machine = "siblings" if self.crash_guard == "sibling" else replica
            if self.crash_guard is not None:
                own += ["--crash-guard-dir", str(deployment.directory / machine)]
            if self.crash_guard == "sidecar":
                deployment.deploy_crash_guard(replica, [*tenure, "crash-guard", *flags, *own])
            deployment.deploy(replica, [*tenure, *flags, *own], machine=machine)

    def is_ready(self, deployment: Deployment) -> bool:
        return all(map(_is_member_ready, deployment.addresses.values()))

    def connect(self, deployment: Deployment) -> Callable[[], int]:
        key = str(deployment.directory / "client.key")
        seeds = list(deployment.addresses.values())
        client = BlockingClient(seeds=seeds, cluster_name=CLUSTER_NAME, client_key=key)
        deployment.resources.callback(client.close)
        if self._actor is EntityScheduler:
            return lambda: client.entities(EntityScheduler)["one"].add(1)
        if self._actor is StoredScheduler:
            client.singleton(StoredScheduler).begin()
            return lambda: client.singleton(StoredScheduler).add(1)
        return lambda: client.singleton(Scheduler).add(1)


def _is_member_ready(address: str) -> bool:
    connection = http.client.HTTPConnection(address, HTTP_PORT, timeout=5.0)
    with contextlib.closing(connection), contextlib.suppress(OSError, http.client.HTTPException):
        connection.request("GET", "/health/ready")
        return connection.getresponse().status == 200
    return False
