"""Callers and faults around the entities, and the comparison of a run with the model."""

import asyncio
import contextlib
import random
from collections import Counter

from node import ActorFailedError, TenureError
from tests.scenarios.persistence.model.app import IDS, Box, Recording, RefusedError
from tests.scenarios.persistence.model.plain import Model
from tests.support.sim_cluster import SimCluster

MEMBERS = "abc"
FAULTS = ("crash", "leave", "lost replies", "outage", "pause")
PLANNED_FAILURES = {"ZeroDivisionError", "RefusedError", "TimeoutError", "ActorFailedError"}


class Boxes(SimCluster):
    box = Box

    def __init__(self, seed, settings):
        self.recording = Recording(seed, lambda: self.now)
        self.dice = random.Random(f"callers and faults {seed}")
        self.commands = []
        self.reads = []
        self.acknowledged = Counter()
        super().__init__(seed, " ".join(MEMBERS), settings=settings, setup=self.host_boxes)
        self.boxes = self.until_all_up().client("web").entities(self.box)

    def host_boxes(self, system):
        system.host(Box, self.recording, idle_s=2)

    async def read(self, name, method):
        """A read from memory may be stale, but it too must show a commit."""
        least = self.acknowledged[name] if method == "read" else 0
        state, version, rows = await getattr(self.boxes[name], method)()
        self.reads.append((name, least, state, version, rows))
        return state

    async def write(self, name, method):
        token = next(self.recording.tokens)
        try:
            outcome = await getattr(self.boxes[name], method)(token)
            self.acknowledged[name] = max(self.acknowledged[name], outcome)
        except TenureError as error:
            outcome = error
        self.commands.append((name, token, outcome))

    async def keep_calling(self):
        while not self.recording.is_calm:
            name = self.dice.choice(IDS)
            method = self.dice.choice(["plain", "plain", "plain", "suspending", "read", "peek"])
            if method in ("read", "peek"):
                with contextlib.suppress(TenureError):
                    await self.read(name, method)
            else:
                await self.write(name, method)
            await asyncio.sleep(self.dice.choice([0, 0, 0, 0, 0.005, 0.3, 6]))

    def suffer(self, fault, name):
        match fault:
            case "crash" | "leave":
                getattr(self, fault)(name)
                self.run_for(s=self.dice.uniform(0, 4))
                self.restart(name)
            case "lost replies":
                self.journal_faults(name).lost_replies = 3
            case "outage":
                self.journal_faults(name).unavailable = True
                self.run_for(s=self.dice.uniform(0, 4))
                self.journal_faults(name).unavailable = False
            case "pause":
                self.pause(name, s=1.5)
                self.run_for(s=2)
            case "partition":
                self.cut(name)
                self.run_for(s=20)
                self.heal_all()
        self.until_all_up(within_s=120)

    def finish_work(self):
        self.skip(s=2000)

    def call_through(self, faults, callers=6):
        """Return the final state of each entity, after its stored work has had time to end."""
        tasks = [self.start_task(self.keep_calling(), "web") for _ in range(callers)]
        for fault in self.dice.sample(faults, len(faults)):
            for name in MEMBERS:
                self.journal_faults(name).delay_s = self.dice.choice([0, 0.002, 0.05])
                self.journal_faults(name).reply_delay_s = self.dice.choice([0, 0.002, 0.05])
            self.run_for(s=self.dice.uniform(0.5, 5))
            self.suffer(fault, self.dice.choice(MEMBERS))
        self.recording.is_calm = True
        self.run_until(lambda: all(each.done() for each in tasks), within_s=100)
        for each in tasks:
            each.result()
        self.finish_work()
        return {name: self.run(self.read(name, "read"), node="web") for name in IDS}


def check_commands(commands, models):
    for name, token, outcome in commands:
        steps = enumerate(models[name].steps, 1)
        commits = [number for number, step in steps if step.cause == ("call", token)]
        if isinstance(outcome, int):
            assert commits == [outcome], "an acknowledged command was lost or repeated"
        elif isinstance(outcome, RefusedError | ActorFailedError):
            assert commits == [], "a failed command was committed"
        else:
            assert len(commits) <= 1, "a command without an outcome was repeated"


def check_work(recording, models):
    for name, model in models.items():
        assert not model.unfinished, model.unfinished
        assert model.job_results <= recording.job_results
        assert len(set(model.returned)) == len(model.returned), "a message was returned twice"
        for recipient in IDS:
            accepted = [each for each in model.sent[recipient] if each not in model.returned]
            assert models[recipient].received[name] == accepted, "the outbox differs"
    assert {len(keys) for keys in recording.run_keys.values()} == {1}


def is_planned(failure):
    if failure.during == "projection":
        return "injected fault" in failure.text
    return failure.type_name in PLANNED_FAILURES or "run.commit failed" in str(failure)


def check(world, states):
    """Compare a run that has ended in `states` with the model, and return each entity's model."""
    models = {name: Model([world.recording.steps[n] for n in states[name]]) for name in IDS}
    check_commands(world.commands, models)
    check_work(world.recording, models)
    for name, least, state, version, rows in world.reads:
        assert len(state) >= least, "a query missed an acknowledged command"
        assert state == states[name][: len(state)], "a read saw an uncommitted state"
        assert rows == models[name].maps[len(state), version], "a read saw an uncommitted map"
    unplanned = [each for each in world.failures if not is_planned(each)]
    assert not unplanned, unplanned
    return models
