"""The scenarios. Each measures its own capacity, and `scale` shortens its phases."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import random
import signal
import statistics
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from unittest import mock

from bench.overload.calls.app import Basket
from bench.overload.calls.loops import Call, closed_loop, impatient, open_loop
from bench.overload.calls.rig import COST_S, ENTITIES, Rig
from bench.reporting.report import Metric
from node import Client, fail_fast

Figures = AsyncIterator[tuple[Metric, float]]

LOADS = (0.5, 0.8, 1.2, 2.0, 5.0)
GOODPUT_MIN = 0.85
DATABASE_BYTES_PER_S = 25_000
NORMAL_S = 0.5  # a slower call shows that an overload is not over
CALM_S = 3.0
BULK_CALLS = 20_000
BURST, LIGHT_PER_S = 3000, 10
CHAIN_CALM_S = 10.0
WORK = "tenure_bench_work_total"
NOT_ADMITTED = r"tenure_calls_(?:deferred|refused_\w+)_total"
CAPACITY = Metric("capacity", "/s", "of a closed loop")


async def _capacity(call: Call, scale: float, callers: int = 64) -> float:
    await asyncio.sleep(CALM_S)
    return await closed_loop(call, callers, 8 * scale)


def _goodput(name: str, note: str, target: float | None = GOODPUT_MIN) -> Metric:
    return Metric(name, "×", f"of the capacity; {note}", target, at_least=True)


async def goodput(rig: Rig, scale: float, *, is_database: bool) -> Figures:
    client = await rig.start(is_relayed=is_database)
    call = rig.adder(client, 0.0 if is_database else COST_S, timeout_s=5.0)
    if is_database:
        rig.bytes_per_s = DATABASE_BYTES_PER_S
    before, for_s = await rig.metric(NOT_ADMITTED), 20 * scale
    capacity = await _capacity(call, scale)
    yield CAPACITY, capacity
    for load in LOADS:
        target = GOODPUT_MIN if load > 1 else None
        phases = [(for_s, load * capacity)]
        if load > 1:
            phases.append((8 * scale, capacity / 2))
        with fail_fast():
            found = await open_loop(call, *phases)
        rate = found.goodput(for_s / 4, for_s)
        yield _goodput(f"fast_{load:g}", "callers fail fast", target), rate / capacity
        if load == LOADS[1]:
            metric = Metric("not_admitted", "", "with 64 callers, and up to 80 % load", 0)
            yield metric, await rig.metric(NOT_ADMITTED) - before
        if load > 1:
            yield Metric(f"p99_{load:g}", "s", "of their answered calls", 1.5), found.p99_s()
            metric = Metric(f"recovery_{load:g}", "s", f"until none takes {NORMAL_S} s", 5.0)
            yield metric, found.recovery_s(for_s, NORMAL_S)
            found = await open_loop(call, phases[0])
            rate = found.goodput(for_s / 4, for_s)
            yield _goodput(f"waiting_{load:g}", "callers wait for 5 s"), rate / capacity
            await asyncio.sleep(CALM_S)


async def outage(rig: Rig, scale: float) -> Figures:
    call = rig.adder(await rig.start(is_relayed=True))
    capacity = await _capacity(call, scale)
    yield CAPACITY, capacity
    rig.down_until = time.monotonic() + 20 * scale
    found = await open_loop(impatient(call), (70 * scale, 0.6 * capacity))
    note = f"until no request takes {NORMAL_S} s; each is tried three times for 5 s"
    yield Metric("recovery", "s", note, 30.0), found.recovery_s(20 * scale, NORMAL_S)


async def fairness(rig: Rig, scale: float) -> Figures:
    greedy = await rig.start()
    light, hung = rig.adder(await rig.client()), greedy.entities(Basket)["hung"]
    capacity = await _capacity(light, scale)
    yield CAPACITY, capacity
    neighbours: dict[str, Call] = {"greedy": rig.adder(greedy), "hung": lambda _: hung.fetch(30.0)}
    for name, call in neighbours.items():
        found, _ = await asyncio.gather(
            open_loop(light, (45 * scale, capacity / 5)),
            open_loop(call, (45 * scale, 5 * capacity), drain_s=0.1),
        )
        yield Metric(f"p99_beside_{name}", "s", "of a client at 20 % load", 2.0), found.p99_s()
        yield Metric(f"failed_beside_{name}", "", "its calls", 0), len(found.errors())
        await asyncio.sleep(CALM_S)


async def loss(rig: Rig, scale: float) -> Figures:
    client = await _three(rig, scale)
    lost, *survivors = rig.members
    capacity = await _capacity(rig.adder(client), scale, 96)
    yield CAPACITY, capacity
    asyncio.get_running_loop().call_later(5, lost.signal, signal.SIGSTOP)
    call, end_s = rig.adder(client, timeout_s=5.0), 30 + 30 * scale
    found = await open_loop(call, (end_s, 0.8 * capacity))
    lost.signal(signal.SIGKILL)
    left = await _capacity(rig.adder(client), scale)
    yield Metric("capacity_left", "/s", "of the two survivors"), left
    yield _goodput("after_failover", "from 25 s after the loss"), found.goodput(30, end_s) / left
    yield _goodput("with_failover", "from the loss"), found.goodput(5, end_s) / left
    yield Metric("downed", "", "healthy members", 0), sum(not each.running for each in survivors)


async def memory(rig: Rig, scale: float) -> Figures:
    call = rig.adder(await rig.start())
    capacity = await _capacity(call, scale)
    yield CAPACITY, capacity
    for_s, sizes = 300 * scale, []
    load = asyncio.create_task(open_loop(call, (for_s, 5 * capacity), drain_s=0.1))
    for _ in range(5):
        await asyncio.sleep(for_s / 5)
        sizes.append(await rig.metric("process_resident_memory_bytes") / 1e6)
    rate = (await load).goodput(for_s / 5, for_s)
    yield _goodput("waiting_5", "callers wait for 60 s"), rate / capacity
    yield Metric("member_mb", "MB", "resident, at the end"), sizes[-1]
    yield Metric("growth", "×", "since the first fifth of the time", 1.1), sizes[-1] / sizes[0]


async def cost(rig: Rig, scale: float) -> Figures:
    call, ratios, bulk = rig.adder(await rig.start(), 0.0), [], []

    async def rate(has_tickets: bool) -> float:
        if has_tickets:
            return await closed_loop(call, 64, 0.25)
        with mock.patch("node.actors.calls.pending_call.FIRST_SERIES", 0):  # these bypass admission
            return await closed_loop(call, 64, 0.25)

    await asyncio.sleep(CALM_S)
    for _ in range(max(1, int(60 * scale))):
        first, second, third, fourth = [await rate(each) for each in (True, False, False, True)]
        ratios.append((first + fourth) / (second + third))
    note = "of the rate without admission; 64 callers of an empty command"
    yield Metric("admission", "×", note, 0.97, at_least=True), statistics.median(ratios)
    for _ in range(max(1, int(5 * scale))):
        capacity, count = await _capacity(call, scale / 3), int(BULK_CALLS * scale)
        began_at = time.monotonic()
        await asyncio.gather(*map(call, range(count)))
        bulk.append(count / (time.monotonic() - began_at) / capacity)
    yield _goodput("gather", f"{count:,} such calls at once"), statistics.median(bulk)


async def _three(rig: Rig, scale: float) -> Client:
    client = await rig.start(3)
    await _capacity(rig.adder(client), 2 * scale, 96)  # while the shards are balanced
    return client


async def bursts(rig: Rig, scale: float) -> Figures:
    client, count = await _three(rig, scale), int(BURST * scale)
    baskets, light = client.entities(Basket), rig.adder(client, 0.0)

    async def burst(kind: str, calls_per_s: float) -> tuple[float, float]:
        """Return the rate of the burst, and the p99 of the calls beside it."""
        due_at = time.time() + 5 + 10 * scale
        await asyncio.gather(*(baskets[f"due{n}"].at(due_at, kind, COST_S) for n in range(count)))
        goal, for_s = await rig.metric(WORK) + count, count * COST_S / 3
        await asyncio.sleep(due_at - time.time())
        calls = asyncio.create_task(open_loop(light, (for_s, calls_per_s)))
        async with asyncio.timeout(60 + 10 * for_s):
            while await rig.metric(WORK) < goal:  # noqa: ASYNC110 - other processes count
                await asyncio.sleep(0.25)
        return count / (time.time() - due_at), (await calls).p99_s()

    before = rig.losses()  # a member's contact also ends for a moment when another joins
    await burst("jobs", 0)  # the first one is slower, because it starts the entities
    for kind in ("jobs", "reminders"):
        alone, _ = await burst(kind, 0)
        rate, p99_s = await burst(kind, LIGHT_PER_S)
        yield Metric(f"{kind}_alone", "/s", f"{count:,} are due at once"), alone
        note = f"of that rate, beside {LIGHT_PER_S} empty calls per second"
        yield Metric(f"{kind}_rate", "×", note, 0.85, at_least=True), rate / alone
        yield Metric(f"{kind}_p99", "s", "of those calls", 2.0), p99_s
    losses = rig.losses()
    yield Metric("losses", "", "of authority, in these bursts", 0), losses - before
    back_at = time.time() + 30 * scale
    waiting = (baskets[f"due{n}"].fetch_until.options(timeout_s=120) for n in range(count))
    await asyncio.gather(*(call(back_at, COST_S) for call in waiting))
    note = f"of authority, when {count:,} handlers resume after {30 * scale:g} s"
    yield Metric("losses_after_hang", "", note, 0), rig.losses() - losses


async def chains(rig: Rig, scale: float) -> Figures:
    baskets, rng = (await _three(rig, scale)).entities(Basket), random.Random(1)
    items: dict[str, Callable[[], list[str]]] = {
        "ten": lambda: [f"item{each}" for each in rng.sample(range(ENTITIES), 10)],
        "popular": lambda: ["popular"],
    }

    def buy(name: str, timeout_s: float, number: int) -> Awaitable[None]:
        basket = baskets[str(number % ENTITIES)]
        return basket.buy.options(timeout_s=timeout_s)(items[name](), COST_S)

    for name in items:
        call, for_s = functools.partial(buy, name, 5.0), 30 * scale
        capacity = await _capacity(functools.partial(buy, name, 60.0), 2 * scale, 16)
        yield Metric(f"{name}_capacity", "/s", "of a closed loop"), capacity
        await asyncio.sleep(CHAIN_CALM_S * scale)
        with fail_fast():
            found = await open_loop(call, (for_s, 0.7 * capacity))
        yield Metric(f"{name}_failed", "", "callers fail fast at 70 % load", 0), len(found.errors())
        for way, block in (("fast", fail_fast), ("waiting", contextlib.nullcontext)):
            with block():
                found = await open_loop(call, (for_s, 2 * capacity))
            note = f"callers {'fail fast' if way == 'fast' else 'wait for 5 s'}, at twice that"
            yield _goodput(f"{name}_{way}", note, 0.8), found.goodput(for_s / 4, for_s) / capacity
            await asyncio.sleep(CHAIN_CALM_S * scale)


SCENARIOS: dict[str, tuple[str, Callable[[Rig, float], Figures]]] = {
    "cpu": ("The CPU is the limit", functools.partial(goodput, is_database=False)),
    "database": ("The database is the limit", functools.partial(goodput, is_database=True)),
    "outage": ("A database outage at 60 % load", outage),
    "fairness": ("A greedy client and a hung entity", fairness),
    "loss": ("Three members at 80 % load lose one", loss),
    "bursts": ("Bursts of background work on three members", bursts),
    "chains": ("Calls with ten inner calls, or one to a popular entity", chains),
    "memory": ("Five minutes at five times the capacity", memory),
    "cost": ("The cost of admission", cost),
}
