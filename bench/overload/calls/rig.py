"""Members whose link to PostgreSQL can be slowed or stopped, and a check of their calls."""

from __future__ import annotations

import asyncio
import math
import re
import time
import urllib.request
from collections import Counter
from contextlib import AsyncExitStack
from pathlib import Path
from urllib.parse import urlsplit

from bench.harness.ports import free_ports
from bench.harness.processes import Member, Members
from bench.harness.relays import RelayThread
from bench.overload.calls.app import Basket
from bench.overload.calls.loops import Call
from node import Client, OverloadedError

COST_S = 0.02
ENTITIES = 1000


class Rig:
    """`bytes_per_s` limits the requests to the database, and none pass before `down_until`."""

    def __init__(self, stack: AsyncExitStack, directory: Path, url: str) -> None:
        self.members: list[Member] = []
        self.bytes_per_s = math.inf
        self.down_until = 0.0
        self._stack = stack
        self._group = stack.enter_context(Members(directory))
        self._url = url
        self._free_at = 0.0
        self._answered = Counter[int]()  # by entity
        self._possible = Counter[int]()  # all calls but those that ended as not handled

    async def start(self, count: int = 1, *, is_relayed: bool = False) -> Client:
        """Start members, and return a client. Several have leases and `witness-majority`."""
        url = self._relayed() if is_relayed else self._url
        flags = ["--journal", url]
        if count > 1:
            flags = ["--store", url, "--cluster-name", "tenure"]
        for index, port in enumerate(free_ports(count)):
            seeds = None if count > 1 else ()
            app = "bench.overload.calls.app:setup"
            self.members.append(
                self._group.start(
                    f"m{index}", port=port, seeds=seeds, app=app, http=True, arguments=flags
                )
            )
        if count > 1:
            await asyncio.to_thread(self._group.wait_all_up, self.members)
        client = await self.client()
        await asyncio.gather(*map(self.adder(client, 0.0), range(ENTITIES)))
        return client

    async def client(self) -> Client:
        seeds = [member.address for member in self.members if member.running]
        return await self._stack.enter_async_context(Client(seeds=seeds, connect_timeout_s=60))

    def _relayed(self) -> str:
        thread, port = RelayThread(), urlsplit(self._url).port or 0
        self._stack.callback(thread.close)
        gates = self._throttle, _pass
        own = thread.call(
            thread.relays.listen(("127.0.0.1", 0), ("127.0.0.1", port), lambda: gates)
        )
        return self._url.replace(f":{port}", f":{own}")

    async def _throttle(self, data: bytes) -> None:
        now = time.monotonic()
        self._free_at = max(now, self._free_at, self.down_until) + len(data) / self.bytes_per_s
        await asyncio.sleep(self._free_at - now)

    def adder(self, client: Client, cost_s: float = COST_S, timeout_s: float = 60.0) -> Call:
        """Return a command whose outcomes `wrong_totals` checks."""
        baskets = client.entities(Basket)

        async def add(number: int) -> None:
            entity = number % ENTITIES
            self._possible[entity] += 1
            try:
                await baskets[str(entity)].add.options(timeout_s=timeout_s)(cost_s)
            except OverloadedError:
                self._possible[entity] -= 1
                raise
            self._answered[entity] += 1

        return add

    async def wrong_totals(self) -> int:
        """Count the entities that lack an answered call, or have one that was not handled."""
        self.bytes_per_s = math.inf
        baskets = (await self.client()).entities(Basket)
        totals = await asyncio.gather(*(baskets[str(each)].total() for each in range(ENTITIES)))
        return sum(not self._answered[n] <= v <= self._possible[n] for n, v in enumerate(totals))

    def losses(self) -> int:
        """Return how often a member has lost its authority."""
        return sum(len(member.seen("authority_lost")) for member in self.members)

    async def metric(self, pattern: str) -> float:
        """Return the sum of the running members' metrics whose names match."""

        def read(member: Member) -> str:
            opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
            with opener.open(f"http://{member.http}/metrics", timeout=30) as response:
                return str(response.read().decode())

        reads = (asyncio.to_thread(read, each) for each in self.members if each.running)
        text = "".join(await asyncio.gather(*reads))
        return sum(map(float, re.findall(rf"(?m)^(?:{pattern}) (\S+)$", text)))


async def _pass(_data: bytes) -> None:
    pass
