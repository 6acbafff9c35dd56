"""Generated jobs that meet a deploy or a misleading replay, and are interrupted twice.

    python -m tests.scenarios.jobs.repeats.generated FIRST_SEED WORLDS [GROUP ...]

Each world runs 40 jobs, and each job notes its faults:

- repeat: a step was called again after the job had got its outcome.
- both: it has called steps of both branches of a decision, after an outcome in the first.
- begun: the same, but no step of the first branch had ended, which no stored step can show.
- undone: it has tried a step again after its undo.
"""

import asyncio
import copy
import logging
import random
import sys
from collections import Counter, defaultdict
from types import SimpleNamespace

from node import DomainError, Entity, JobEnded, Run, command, job, on
from node.testkit import World

JOBS = 40
MISLED = ["clock", "state", "attribute", "class", "cancel"]
UNDECLARED = ["add", "remove", "rename", "wrap", "reorder", "branch", "undo"]
DECLARED = ["declared add", "declared remove", "declared reorder"]
RIGHT = ["correct"] * 4 + DECLARED
GROUPS = RIGHT + MISLED + UNDECLARED


class RefusedError(DomainError, name="generated.refused"):
    pass


class ClientError(Exception):
    def __init__(self, connection=None):
        self.connection = connection


class Errors:
    NoSuchKey = type("NoSuchKey", (ClientError,), {})


class Program:
    """The body of one job, before and after the deploy."""

    def __init__(self, number, seed, group):
        self.rng, self.number, self.ids = random.Random(seed), number, 0
        self.kind = group.removeprefix("declared ")
        self.reports, self.changed = [], []
        self.old = [*self.block(2, 3), self.node("sleep", s=self.rng.choice([1, 40])), self.step()]
        if self.kind in MISLED or self.kind == "branch":
            source = "step" if self.kind == "branch" else self.kind
            self.old.insert(self.rng.randint(0, 2), self.decision(source, 1))
        elif self.kind == "undo":
            blocks = [[*self.block(1), self.step(1)], [self.step(0.3)]]
            self.old.insert(self.rng.randint(0, 2), self.node("undo", blocks=blocks))
        is_changed = self.kind in UNDECLARED and self.kind != "undo"
        self.new = self.deployed() if is_changed else self.old
        self.declared = self.changed if group in DECLARED else []

    def node(self, kind, **fields):
        self.ids += 1
        return SimpleNamespace(kind=kind, id=self.ids, name=f"{self.number}.{self.ids}", **fields)

    def step(self, flaky=0.06):
        takes_s = self.rng.choice([0.1, 0.5, 1, 2])
        return self.node("step", s=takes_s, fails=self.rng.random() < flaky)

    def block(self, depth, most=2):
        return [self.statement(depth) for _ in range(self.rng.randint(1, most))]

    def decision(self, source, depth):
        blocks = [[self.step(), *self.block(depth - 1)[1:]] for _ in "ab"]
        value = self.rng.random() < 0.5
        return self.node("if", source=source, value=value, first=self.step(0), blocks=blocks)

    def statement(self, depth):
        rng = self.rng
        nested = ["if", "if", "if", "parallel", "parallel", "outer", "collect", "report"]
        match kind := rng.choice(["step"] * 6 + ["sleep", "pause"] + nested * (depth > 0)):
            case "step":
                return self.step()
            case "sleep" | "pause":
                return self.node(kind, s=rng.choice([0.3, 2]))
            case "if":
                sources = ["step", "error", "timeout", "refusal", "race"]
                return self.decision(rng.choice(sources), depth)
            case "parallel":
                blocks = [self.block(depth - 1) for _ in range(rng.randint(2, 3))]
                slots = rng.choice([1, 2, 9, 9])
                return self.node(kind, blocks=blocks, is_group=rng.random() < 0.4, slots=slots)
            case "outer":
                return self.node(kind, blocks=[self.block(depth - 1)])
            case "collect":
                return self.node(kind, blocks=[[self.step(0.4), self.step(0.2)] for _ in "ab"])
        report = self.step(0)
        self.reports.append(report.name)
        return self.node(kind, blocks=[[self.step(0.7)], [report]])

    def deployed(self):
        def places(block):
            for at, each in enumerate(block):
                yield block, at, each
                if each.kind != "report":
                    for inner in getattr(each, "blocks", ()):
                        yield from places(inner)

        def fits(place):
            _, at, node = place
            if self.kind == "branch":
                return getattr(node, "source", "") == "step"
            if self.kind == "reorder":  # a step that fails would also remove the one behind it
                return node.kind == "step" and at and not node.fails
            return node.kind == "step"

        body = copy.deepcopy(self.old)
        block, at, old = self.rng.choice([*filter(fits, places(body))] or [(body, -1, body[-1])])
        self.changed = [old.name]
        match self.kind:
            case "add":
                block.insert(at, self.step(0))
                self.changed = [block[at].name]
            case "remove":
                del block[at]
            case "rename":
                old.name += "b"
            case "wrap":
                block[at] = self.node("outer", blocks=[[old]])
            case "reorder":
                block.insert(at - 1, block.pop(at))
            case "branch":
                old.is_negated = True
        return body


class Job:
    """Runs a program, and judges its effects."""

    def __init__(self, number, seed, group):
        self.name, self.group = f"{seed}/{number}", group
        self.program = Program(number, self.name, group)
        self.calls, self.got, self.branches = Counter(), set(), defaultdict(dict)
        self.faults, self.outcome, self.is_late = set(), "parked", False

    async def effect(self, node, within, error):
        self.calls[node.id] += 1
        if node.id in self.got:
            self.faults.add("repeat")
        for decision, branch in within:
            taken = self.branches[decision]
            taken.setdefault(branch, set()).add(node.id)
            if (other := taken.get(1 - branch)) and decision > 0:
                self.faults.add("both" if other & self.got else "begun")
            elif other and branch == 0:
                self.faults.add("undone")
        is_first = self.calls[node.id] == 1
        await asyncio.sleep(30 if is_first and error == "slow" else node.s)
        if is_first and (error or node.fails) and error != "slow":
            raise error or ConnectionError

    async def call(self, run, node, within, error=None):
        await run.step(node.name, self.effect, node, within, error)
        self.got.add(node.id)

    async def decide(self, actor, run, node, within):
        def first(error):
            return self.call(run, node.first, within, error if node.value else None)

        match node.source:
            case "step":
                return await run.step(node.name, lambda: node.value) != hasattr(node, "is_negated")
            case "clock":
                return node.value != self.is_late
            case "state":
                return node.value != actor.state
            case "race":
                return await self.race(first("slow"), run.sleep(node.name, 2.5))
            case "cancel":
                return await self.give_up_on(first("slow"))
        errors = {
            "error": KeyError(),
            "timeout": "slow",
            "refusal": RefusedError(),
            "attribute": ClientError(iter(())),
            "class": Errors.NoSuchKey(),
        }
        try:
            async with asyncio.timeout(2.5 if node.source == "timeout" else None):
                await first(errors[node.source])
        except KeyError, TimeoutError, RefusedError, Errors.NoSuchKey:
            return True
        except ClientError as error:
            return bool(error.connection)
        return False

    async def race(self, *racers):
        async with asyncio.TaskGroup() as group:
            tasks = [*map(group.create_task, racers)]
            await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            has_lost = not tasks[0].done()
            group.cancel()
        return has_lost

    async def give_up_on(self, step):
        async with asyncio.TaskGroup() as group:
            timer = asyncio.get_running_loop().call_later(2.5, group.cancel)
            await step
            timer.cancel()
            return False
        return True

    async def run(self, actor, run, block, within=()):
        for node in block:
            await self.run_node(actor, run, node, within)

    async def run_node(self, actor, run, node, within):
        def part(at, *more):
            return self.run(actor, run, node.blocks[at], (*within, *more))

        match node.kind:
            case "step":
                await self.call(run, node, within)
            case "sleep":
                await run.sleep(node.name, node.s)
            case "pause":
                await asyncio.sleep(node.s)
            case "outer":
                await run.step(node.name, part, 0)
            case "if":
                branch = int(await self.decide(actor, run, node, within))
                await part(branch, (node.id, branch))
            case "report" | "undo":
                sides = [[(-node.id, side)] * (node.kind == "undo") for side in (0, 1)]
                try:
                    await part(0, *sides[0])
                except* ConnectionError:
                    await part(1, *sides[1])
                    raise
            case "collect":
                await self.collect(part)
            case "parallel":
                await self.in_parallel(run, node, part)

    async def collect(self, part):
        errors = []
        for at in range(2):
            try:
                await part(at)
            except ConnectionError as error:
                errors.append(error)
        if errors:
            raise errors[0]

    async def in_parallel(self, run, node, part):
        async def branch(at):
            async with slots:
                await part(at)

        slots = asyncio.Semaphore(node.slots)
        branches = map(branch, range(len(node.blocks)))
        if node.is_group:
            async with asyncio.TaskGroup() as group:
                for each in branches:
                    group.create_task(each)
        else:
            await run.gather(*branches)


def release(jobs, *, is_new):
    programs = [each.program for each in jobs]
    optional = [name for each in programs for name in each.reports + each.declared * is_new]

    class Order(Entity[bool], name="generated-order", shard_count=2):
        @command
        def begin(self) -> None:
            self.work.start("work")

        @command
        def flip(self) -> None:
            self.state = True

        @job(drain_s=0.5, optional=optional)
        async def work(self, run: Run) -> None:
            own = jobs[int(self.context.entity_id)]
            await own.run(self, run, own.program.new if is_new else own.program.old)

        @on(JobEnded)
        def ended(self, ended):
            jobs[int(self.context.entity_id)].outcome = ended.outcome

    return Order


def play(seed, groups=GROUPS, only=None):
    """Run one world, and return its jobs."""
    rng = random.Random(seed)
    jobs = [Job(n, seed, groups[(seed * JOBS + n) % len(groups)]) for n in range(JOBS)]
    numbers = range(JOBS) if only is None else [only]
    old = release(jobs, is_new=False)
    with World(seed=seed, nodes="a", setup=[old]) as world:
        orders = world.until_all_up().system().entities(old)
        for number in numbers:
            world.run(orders[str(number)].begin())
        world.run_for(s=rng.uniform(2, 12))
        for number in numbers:
            if jobs[number].group == "state":
                world.run(orders[str(number)].flip())
        world.crash("a") if seed % 2 else world.leave("a")
        for each in jobs:
            each.is_late = True
        world.setup = [release(jobs, is_new=True)]
        world.restart("a")
        world.until_all_up().run_for(s=rng.uniform(2, 15))
        world.crash("a")
        world.restart("a")
        world.until_all_up().skip(s=500)
    return [jobs[number] for number in numbers]


def findings_of(each):
    """Return what is wrong with a job. Only a correct or declared one has to end."""
    stopped = {each.outcome} - {"done"} if each.group in RIGHT else set()
    return sorted(stopped | each.faults - (set() if each.group in RIGHT else {"begun"}))


def main(first, worlds, *groups):
    logging.disable(logging.CRITICAL)
    counts = defaultdict(Counter)
    for seed in range(int(first), int(first) + int(worlds)):
        for each in play(seed, groups or GROUPS):
            counts[each.group].update(["jobs", each.outcome, *each.faults])
            if found := findings_of(each):
                print(each.name, each.group, *found, flush=True)  # noqa: T201
    for group, count in counts.items():
        print(f"{group:18}", dict(count))  # noqa: T201


if __name__ == "__main__":
    main(*sys.argv[1:])
