"""State, maps, reminders, job queues and the outbox agree with the model while members fail."""

import asyncio
import contextlib
import random
from collections import Counter

import pytest

from node import ActorFailedError, Settings, TenureError
from node.persistence.state.maps.contents import Contents
from node.simulation.sabotage import sabotage
from node.testkit import World
from tests.scenarios.persistence.model.app import IDS, OPERATIONS, Box, Recording, RefusedError
from tests.scenarios.persistence.model.plain import Model

MEMBERS = "abc"
FAULTS = ("crash", "leave", "lost replies", "outage", "pause")
CAUSES = {"call", "ring", "progress", "ended", "post", "returned"}
PLANNED_FAILURES = {"ZeroDivisionError", "RefusedError", "TimeoutError", "ActorFailedError"}


class Cluster(World):
    def __init__(self, seed, level):
        self.recording = Recording(seed, lambda: self.now)
        self.dice = random.Random(f"callers and faults {seed}")
        self.commands = []
        self.reads = []
        self.acknowledged = Counter()
        super().__init__(
            seed, " ".join(MEMBERS), settings=Settings(protection=level), setup=self.host_boxes
        )
        self.boxes = self.until_all_up().client("web").entities(Box)

    def host_boxes(self, system):
        system.host(Box, self.recording, idle_s=2)

    async def read(self, name, method):
        """A read from memory may be stale, but it too must show a commit."""
        least = self.acknowledged[name] if method == "read" else 0
        state, rows = await getattr(self.boxes[name], method)()
        self.reads.append((name, least, state, rows))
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

    def call_through(self, faults):
        """Return the final state of each entity, after its stored work has had time to end."""
        callers = [self["web"].call(asyncio.ensure_future, self.keep_calling()) for _ in range(6)]
        for fault in self.dice.sample(faults, len(faults)):
            for name in MEMBERS:
                self.journal_faults(name).delay_s = self.dice.choice([0, 0.002, 0.05])
                self.journal_faults(name).reply_delay_s = self.dice.choice([0, 0.002, 0.05])
            self.run_for(s=self.dice.uniform(0.5, 5))
            self.suffer(fault, self.dice.choice(MEMBERS))
        self.recording.is_calm = True
        self.run_until(lambda: all(each.done() for each in callers), within_s=100)
        for each in callers:
            each.result()
        self.skip(s=2000)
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
        assert model.unfinished == []
        assert model.job_results <= recording.job_results
        assert len(set(model.returned)) == len(model.returned), "a message was returned twice"
        for recipient in IDS:
            accepted = [each for each in model.sent[recipient] if each not in model.returned]
            assert models[recipient].received[name] == accepted, "the outbox differs"
    assert {len(keys) for keys in recording.run_keys.values()} == {1}


def play(seed, level="downing", faults=FAULTS):
    """Check one run, and return the kinds of handlers and operations that it committed."""
    with Cluster(seed, level) as world:
        states = world.call_through(faults)
        unplanned = [each for each in world.failures if each.type_name not in PLANNED_FAILURES]
    models = {name: Model([world.recording.steps[n] for n in states[name]]) for name in IDS}
    check_commands(world.commands, models)
    check_work(world.recording, models)
    for name, least, state, rows in world.reads:
        assert len(state) >= least, "a query missed an acknowledged command"
        assert state == states[name][: len(state)], "a read saw an uncommitted state"
        assert rows == models[name].maps[len(state)], "a read saw an uncommitted map"
    assert [each for each in unplanned if "run.commit failed" not in str(each)] == []
    steps = [step for model in models.values() for step in model.steps]
    return {kind for step in steps for kind, *_ in (step.cause, *step.operations)}


def test_entities_agree_with_the_model():
    assert play(0) >= {*OPERATIONS, *CAUSES} - {"returned"}


@pytest.mark.slow
@pytest.mark.parametrize("stand_in", [False, True])
@pytest.mark.parametrize(("level", "extra"), [("downing", "crash"), ("none", "partition")])
def test_they_agree_with_stand_ins_and_in_a_split_brain(
    level, extra, stand_in, how_many, monkeypatch
):
    monkeypatch.setattr(Box, "stand_in", stand_in)
    seeds = range(1, 1 + how_many(short=2, long=100))
    covered = [play(seed, level, [*FAULTS, extra]) for seed in seeds]
    assert set().union(*covered) == {*OPERATIONS, *CAUSES}


def search():
    for seed in range(20):
        play(seed)


@pytest.mark.slow
def test_a_read_of_an_unconfirmed_map_is_found(monkeypatch):
    monkeypatch.setattr(Contents, "seen_by", lambda self, transaction: self.table)
    with pytest.raises(AssertionError, match="a read saw an uncommitted map"):
        search()


@pytest.mark.slow
def test_a_repeated_outbox_message_is_found():
    with (
        sabotage("outbox-without-deduplication"),
        pytest.raises(AssertionError, match="the outbox differs"),
    ):
        search()
