"""kubernetes-asyncio's leader election, on a Lease of a real API server.

The library sets no timeout on its requests, and cancels the leader's task only after renewals have
failed for the whole deadline. The checked variant adds a timeout, and reads the clock before each
act. A replica exits when it stops leading, and is then restarted under the same identity.
"""

from __future__ import annotations

import asyncio
import sys
import time
from pathlib import Path
from typing import TYPE_CHECKING

from bench.failover.contest import acts
from bench.failover.contest.contestants.base import Contestant
from bench.harness.environments import Peer

if TYPE_CHECKING:
    from bench.failover.contest.deployment import Deployment

# These are the defaults of Kubernetes' own controllers, whose TTL equals tenure's.
TTL_S, RENEW_DEADLINE_S, RETRY_S = 15, 10, 2
REQUEST_TIMEOUT_S = RENEW_DEADLINE_S / 2
VALID_S = TTL_S * 0.9


class KubernetesElection(Contestant):
    """The election as it comes, or with `is_checked` the variant."""

    peer = Peer(name="kubernetes")  # tenure depends on the library, so it is installed.
    library = "kubernetes-asyncio"
    servers = ("etcd", "kube-apiserver")
    renewal_s = RETRY_S

    def __init__(self, label: str, *, is_checked: bool = False) -> None:
        super().__init__(label)
        self._variant = "checked" if is_checked else "plain"

    def start(self, deployment: Deployment) -> None:
        from tests.support.servers.apiserver import NAMESPACE, ApiServer

        with deployment.on_store_host():
            server = ApiServer(deployment.directory, deployment.store_address)
            deployment.resources.enter_context(server)
            token_file = server.token_file("replica", server.service_token())
        processes = (server.process, server.etcd.servers[0].process)
        deployment.store_pids.extend(process.pid for process in processes if process)
        program = [deployment.python, "-m", __name__, self._variant, server.url]
        program += [str(server.ca_file), str(token_file), NAMESPACE]
        for replica in deployment.addresses:
            deployment.deploy(replica, [*program, replica])


async def run_replica(
    variant: str, url: str, ca_file: str, token_file: str, namespace: str, identity: str
) -> None:
    """Take part in one election, and act while leading."""
    from kubernetes_asyncio.client import ApiClient, Configuration
    from kubernetes_asyncio.leaderelection.electionconfig import Config
    from kubernetes_asyncio.leaderelection.leaderelection import LeaderElection
    from kubernetes_asyncio.leaderelection.resourcelock.leaselock import LeaseLock

    class CheckedElection(LeaderElection):
        valid_until_s = 0.0

        async def try_acquire_or_renew(self) -> bool:
            asked_s = time.monotonic()
            try:
                is_held = await asyncio.wait_for(super().try_acquire_or_renew(), REQUEST_TIMEOUT_S)
            except TimeoutError:
                return False
            if is_held:
                self.valid_until_s = asked_s + VALID_S
            return is_held

    async def lead() -> None:
        recorder = acts.Recorder()
        while True:
            if (
                not isinstance(election, CheckedElection)
                or time.monotonic() < election.valid_until_s
            ):
                recorder.act()
            await asyncio.sleep(acts.TICK_S)

    async def log_end() -> None:
        print("stopped leading")

    token = await asyncio.to_thread(Path(token_file).read_text)
    settings = Configuration(host=url, ssl_ca_cert=ca_file)
    # From Python 3.13, the strict check would refuse the test server's certificate.
    settings.disable_strict_ssl_verification = True
    async with ApiClient(settings, "authorization", f"Bearer {token}") as api:
        lock = LeaseLock("scheduler", namespace, identity, api)
        config = Config(lock, TTL_S, RENEW_DEADLINE_S, RETRY_S, lead, log_end)
        election = CheckedElection(config) if variant == "checked" else LeaderElection(config)
        acts.report_ready()
        await election.run()


if __name__ == "__main__":
    asyncio.run(run_replica(*sys.argv[1:]))
