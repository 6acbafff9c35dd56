"""Generated jobs have the same effects in memory, through replays and through crashes.

Each delay of a job is another power of two, so no two of its events are near each other. The name
of each effect has all that the job has seen, so a replay that sees anything else adds an effect.

A second kind of job takes another path in a replay, and makes calls that fail. It must end, and
call no more often than its attempts allow.
"""

import asyncio
import random
import zlib
from collections import Counter, defaultdict

import pytest

from node import DomainError, Entity, JobEnded, Run, command, job, on
from tests.scenarios.jobs.repeats.rig import ClosedError, cluster

UNIT_S, DELAYS, JOBS = 100, 10, 6
LEAVES = "sleep", "wait", "retry", "child", "refused child"
GROUPS = "race", "race and cancel", "as they end", "gather", "chain"
SKIPPED = "sleep unless due", "wait unless signalled", "poll the clock", "poll the state"
CALLS = "plain call", "step call"


def generate(rng, delays, name="p", leaves=LEAVES, groups=GROUPS):
    """Return a tree of (kind, name, delays or subtrees)."""
    if len(delays) <= 3:
        return rng.choice(leaves), name, delays
    cut = rng.randint(2, len(delays) - 2)
    halves = enumerate((delays[:cut], delays[cut:]))
    parts = [generate(rng, half, f"{name}{n}", leaves, groups) for n, half in halves]
    return rng.choice(groups), name, parts


class Outside:
    def __init__(self, seed):
        rng, delays = random.Random(seed), [UNIT_S << n for n in range(DELAYS)]
        self.programs = {str(n): generate(rng, rng.sample(delays, DELAYS)) for n in range(JOBS)}
        self.effects = defaultdict(list)
        self.ends = {}
        self.calls = Counter()


class Interpreter:
    def __init__(self, actor, run):
        self.actor, self.run, self.seen = actor, run, []
        self.id = actor.context.entity_id

    async def note(self, text):
        self.seen.append(text)
        name = f"{text} after {zlib.crc32(repr(self.seen).encode())}"
        await self.run.step(name, self.actor.outside.effects[self.id].append, name)

    async def play(self, tree):
        kind, name, parts = tree
        found = await (self.leaf if kind in LEAVES else self.group)(kind, name, parts)
        await self.note(f"{name}: {found}")
        return name

    async def leaf(self, kind, name, delays):
        run, actor = self.run, self.actor
        if kind == "sleep":
            return await run.sleep(name, delays[0])
        if kind == "wait":
            await run.step(f"ask {name}", run.commit, actor.signal_in.message(name, delays[0]))
            return await run.wait(name, lambda: name in actor.state, delays[1])
        if kind == "retry":
            for number, delay_s in enumerate(delays):
                await run.sleep(f"{name} pause {number}", delay_s)
                try:
                    return await run.step(name, divmod, 1, number // (len(delays) - 1))
                except ZeroDivisionError:
                    await self.note(f"{name} failed")
        child = actor.context.entities(Player)[f"{self.id} {name}"]
        await run.step(f"start {name}", child.begin_child, delays[0], kind != "child")
        await run.sleep(f"before {name}", delays[1])
        try:
            return await run.result(name, child.child, "child")
        except DomainError as refusal:
            return type(refusal).__name__

    async def group(self, kind, name, parts):
        if kind == "chain":
            return [await self.play(each) for each in parts]
        tasks = [asyncio.create_task(self.play(each)) for each in parts]
        if kind == "gather":
            return await asyncio.gather(*tasks)
        done, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        found = sorted(each.result() for each in done)
        for task in pending:
            if kind == "race and cancel":
                task.cancel()
            elif kind == "as they end":
                found.append(await task)
        return found


class Skipping(Interpreter):
    """Also plays the waits that a replay skips, and then a call that fails."""

    async def note(self, text):
        """Store nothing, so that the failing call directly follows a wait."""

    async def play(self, tree):
        kind, name, delays = tree
        if kind not in SKIPPED:
            return await super().play(tree)
        run, actor, now = self.run, self.actor, self.actor.context.wall_time
        began = await run.step(f"time {name}", now)
        await run.step(f"ask {name}", run.commit, actor.signal_in.message(name, delays[0]))
        for turn in range(4 if kind.startswith("poll") else 1):
            is_due = (now() - began).total_seconds() >= delays[0]
            if is_due if kind in ("sleep unless due", "poll the clock") else name in actor.state:
                break
            if kind == "wait unless signalled":
                await run.wait(name, lambda: name in actor.state)
            else:
                await run.sleep(f"{name} {turn}", delays[0] * (0.4 if "poll" in kind else 1))
        return name

    async def heartbeat(self, every_s):
        for _ in range(1000 if every_s else 0):
            await asyncio.sleep(every_s)

    def call(self, failures):
        calls = self.actor.outside.calls
        calls[self.id] += 1
        if calls[self.id] <= failures:
            raise ConnectionError

    async def main(self):
        tree, every_s, how, failures = self.actor.outside.programs[self.id]
        beating = asyncio.create_task(self.heartbeat(every_s))
        try:
            async with self.run.parallel():
                await self.play(tree)
            if how == "step call":
                await self.run.step("call", self.call, failures)
            else:
                self.call(failures)
        finally:
            beating.cancel()


class Player(Entity[list[str]], name="waits-player", shard_count=2):
    def __init__(self, entity_id, outside):
        self.outside = outside

    @command
    def begin(self) -> None:
        self.main.start("main")

    @command
    def begin_skipping(self, attempts: int) -> None:
        {1: self.once, 3: self.thrice}[attempts].start("main")

    @job(attempts=1)
    async def once(self, run: Run) -> None:
        await Skipping(self, run).main()

    @job(attempts=3)
    async def thrice(self, run: Run) -> None:
        await Skipping(self, run).main()

    @command
    def begin_child(self, delay_s: int, is_refused: bool) -> None:
        self.child.start("child", delay_s, is_refused)

    @command
    def signal_in(self, name: str, delay_s: int) -> None:
        self.child.start(name, delay_s, False)

    @job(attempts=1)
    async def main(self, run: Run) -> list[str]:
        interpreter = Interpreter(self, run)
        end = run.sleep("end", UNIT_S << DELAYS)
        async with run.parallel():
            await asyncio.gather(interpreter.play(self.outside.programs[interpreter.id]), end)
        return interpreter.seen

    @job(attempts=1)
    async def child(self, run: Run, delay_s: int, is_refused: bool) -> int:
        await run.sleep("work", delay_s)
        if is_refused:
            raise ClosedError
        return delay_s

    @on(JobEnded)
    def ended(self, ended):
        if ended.key == "main":
            self.outside.ends[self.context.entity_id] = ended.outcome, ended.result
        elif ended.key == "child":
            self.erase()
        else:
            self.state.append(ended.key)


def play(seed, *, idle_s=10**6, crashes=0):
    outside, rng = Outside(seed), random.Random(seed)
    with cluster(lambda system: system.host(Player, outside, idle_s=idle_s), seed=seed) as rig:
        for name in outside.programs:
            rig.call(rig.of(Player, name).begin())
        for unit in sorted(rng.sample(range(1 << DELAYS), crashes)):
            rig.world.skip(s=UNIT_S * (unit + 0.5) - rig.world.now)
            rig.restart("crash")
        rig.world.skip(s=(UNIT_S << DELAYS) + UNIT_S - rig.world.now)
        return outside.effects, outside.ends, rig.warned()


@pytest.mark.slow
def test_effects_do_not_depend_on_replays(how_many):
    for seed in range(how_many(short=2, long=40)):
        _, ends, warnings = expected = play(seed)
        assert ([outcome for outcome, _ in ends.values()], warnings) == (["done"] * JOBS, 0), seed
        assert play(seed, idle_s=1) == expected, seed
        assert play(seed, crashes=6) == expected, seed


@pytest.mark.slow
def test_jobs_end_and_call_no_more_often_than_their_attempts_allow(how_many):
    for seed in range(how_many(short=2, long=40)):
        outside, rng, expected = Outside(seed), random.Random(seed), {}
        with cluster(lambda s, o=outside: s.host(Player, o, idle_s=1), seed=seed) as rig:
            for name in map(str, range(16)):
                delays = rng.sample([UNIT_S << n for n in range(6)], rng.randint(2, 6))
                tree = generate(rng, delays, "p", 2 * SKIPPED + LEAVES, ("gather", "chain"))
                attempts, failures = rng.choice([1, 3]), rng.choice([0, 2, 1000, 1000])
                outside.programs[name] = tree, rng.choice([0, 0, 300]), rng.choice(CALLS), failures
                is_done = failures < attempts
                expected[name] = ("done", failures + 1) if is_done else ("failed", attempts)
                rig.call(rig.of(Player, name).begin_skipping(attempts))
            rig.world.skip(s=80 * UNIT_S)
        found = {name: (end[0], outside.calls[name]) for name, end in outside.ends.items()}
        assert found == expected, seed
