"""One fault in a new cluster: three throttled members with the production settings, and a client.

Coordinators are observed through the history files, because a scrape would use up the quota.
"""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import random
import signal
import sys
import urllib.request
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from bench.harness.facts import boottime_s
from bench.harness.ports import free_ports
from bench.harness.processes import Member, Members, NotSeenError
from bench.recovery import app
from bench.recovery.quota import Quota, used_s
from node import Client, TenureError
from sharding.settings import COORDINATOR_PREFIX

if TYPE_CHECKING:
    from tests.support.servers.postgresql import Postgresql

OUTAGES_S = {"restart": 5.0, "outage": 30.0}
FAULTS = (*OUTAGES_S, "lost-member")
ENTITIES_PER_TYPE = 3
CALLS_PER_S = 3
PROMPT_S = 2.0
IDLE_S = 10.0  # two renewals of each lease
CALM_S = 20.0  # longer than a lease's ttl, so that a late loss is seen
TIMEOUT_S = 120.0


class Trial:
    """Starts the cluster in `members`, which ends its processes."""

    def __init__(self, members: Members, server: Postgresql, types: int) -> None:
        self._members = members
        self._server = server
        self._types = types
        self._calls: dict[asyncio.Task[None], float] = {}  # in progress, with their start times
        self._late_at_s = 0.0
        folder = members.directory
        (folder / "types").write_text(str(types))
        self._client_key = folder / "client.key"
        key = f"--cluster-key={folder}/cluster.key"
        for keys in ([key], [key, f"--client-key={self._client_key}"]):
            members.wait_end(
                members.spawn("keygen", [sys.executable, "-m", "node", "keygen", *keys])
            )
        flags = [key, f"--store={server.url()}", "--cluster-name=tenure"]
        self._alive = [
            members.start(name, port=port, seeds=None, app=app.__name__, http=True, arguments=flags)
            for name, port in zip("abc", free_ports(3), strict=True)
        ]
        members.wait_all_up(self._alive)
        members.wait("every coordinator runs", self._all_coordinators_run, TIMEOUT_S)

    async def measure(self, fault: str, cores: float) -> dict[str, float]:
        """Return the figures by metric. Raises `NotSeenError` if the cluster does not recover."""
        seeds = [member.address for member in self._alive]
        async with contextlib.AsyncExitStack() as stack:
            client = Client(seeds=seeds, client_key=str(self._client_key))
            await stack.enter_async_context(client)
            counters: list[Any] = [
                client.entities(app.counter_type(number))[f"{number}-{entity}"]
                for entity, number in itertools.product(
                    range(ENTITIES_PER_TYPE), range(self._types)
                )
            ]
            for counter in counters:
                await counter.add()
            await self._wait_for_balance()
            idle_m = await self._idle_m()
            quotas = {member: Quota(member, cores) for member in self._alive}
            for quota in quotas.values():
                stack.callback(quota.end)
            stack.callback(asyncio.create_task(self._keep_calling(counters)).cancel)
            await self._recovery("the quota", calm_s=IDLE_S / 2)
            await self._strike(fault, lambda member: quotas[member].end())
            return {"idle_cpu": idle_m, **await self._recovery("the fault", calm_s=CALM_S)}

    async def _wait_for_balance(self) -> None:
        until_s = boottime_s() + TIMEOUT_S
        while boottime_s() < until_s:
            hosted = [await asyncio.to_thread(_shard_counts, member) for member in self._alive]
            by_type = [[counts.get(name, 0) for counts in hosted] for name in hosted[0]]
            if len(by_type) >= self._types and all(max(it) - min(it) <= 1 for it in by_type):
                return
            await asyncio.sleep(2)
        raise NotSeenError(f"the shards were not balanced within {TIMEOUT_S:g} s")

    async def _idle_m(self) -> float:
        before_s = sum(map(used_s, self._alive))
        await asyncio.sleep(IDLE_S)
        return 1000 * (sum(map(used_s, self._alive)) - before_s) / len(self._alive) / IDLE_S

    async def _strike(self, fault: str, end_quota: Callable[[Member], None]) -> None:
        if fault in OUTAGES_S:
            await asyncio.to_thread(self._server.crash)
            await asyncio.sleep(OUTAGES_S[fault])
            await asyncio.to_thread(self._server.start)
            return
        host = max(self._alive, key=lambda member: len(_coordinators(member)))
        self._alive.remove(host)
        end_quota(host)
        host.signal(signal.SIGSTOP)  # a kill would be proven at once, unlike a lost machine

    async def _keep_calling(self, counters: Sequence[Any]) -> None:
        rng = random.Random(1)
        async with asyncio.TaskGroup() as calls:
            while True:
                call = calls.create_task(self._call(rng.choice(counters)))
                self._calls[call] = boottime_s()
                call.add_done_callback(self._calls.pop)
                await asyncio.sleep(1 / CALLS_PER_S)

    async def _call(self, counter: Any) -> None:
        try:
            await counter.add()
        except TenureError, TimeoutError:
            self._late_at_s = boottime_s()

    async def _recovery(self, cause: str, *, calm_s: float) -> dict[str, float]:
        """Return when a coordinator was last absent and a call last late, once `calm_s` follow."""
        began_s = absent_at_s = self._late_at_s = boottime_s()
        while (now_s := boottime_s()) < began_s + TIMEOUT_S:
            if not all(member.running for member in self._alive):
                raise NotSeenError(f"a member exited after {cause}")
            if not self._all_coordinators_run():
                absent_at_s = now_s
            if now_s - min(self._calls.values(), default=now_s) > PROMPT_S:
                self._late_at_s = now_s
            if now_s >= max(absent_at_s, self._late_at_s) + calm_s:
                return {"coordinators": absent_at_s - began_s, "calls": self._late_at_s - began_s}
            await asyncio.sleep(0.25)
        count = len(self._running_coordinators())
        raise NotSeenError(f"not calm {TIMEOUT_S:g} s after {cause}, with {count} coordinators")

    def _running_coordinators(self) -> set[str]:
        return {name for member in self._alive for name in _coordinators(member)}

    def _all_coordinators_run(self) -> bool:
        return len(self._running_coordinators()) == self._types


def _coordinators(member: Member) -> set[str]:
    latest = {
        line.singleton: line.event
        for line in member.history()
        if line.singleton is not None and line.singleton.startswith(COORDINATOR_PREFIX)
        if line.event in ("started", "stopped")
    }
    return {name for name, event in latest.items() if event == "started"}


def _shard_counts(member: Member) -> dict[str, float]:
    with urllib.request.urlopen(f"http://{member.http}/metrics", timeout=30) as reply:
        samples = (line.rpartition(" ") for line in reply.read().decode().splitlines())
    return {name: float(value) for name, _, value in samples if name.startswith("tenure_shards{")}
