"""The model's run, where each seed draws the strategy, the timings and the entity's features.

A feature adds its own users or operator commands, and a check. All checks compare with one account:
the steps in each entity's final state.
"""

import asyncio
import contextlib
import json
import random
import sys
from itertools import pairwise
from types import SimpleNamespace

import pytest

from node import FeedGapError, Limit, TenureError
from node.storage.state.history import time_text
from tests.scenarios.persistence.model.app import IDS, OPERATIONS, WORK_OPERATIONS, Log, Step
from tests.scenarios.persistence.model.cluster import FAULTS, MEMBERS, Boxes, check, check_work
from tests.scenarios.persistence.model.features import FEATURES, Extras, FullBox, release
from tests.scenarios.persistence.model.plain import Model
from tests.support.drawn_settings import SURVIVE_A_CRASH, draw_for_process, draw_settings
from tests.support.marks import seeds
from tests.support.work_commands import Operator

TYPE = "model-full-box"
CI_SEEDS = 8
CLOCK_ERROR_S = 0.2  # a member reads the journal's clock with a request
FINISHED_WITHIN_S = 120


def draw_features(seed):
    dice = random.Random(f"features {seed}")
    return {each for each in FEATURES if dice.random() < 0.7}


def journal_time(at_s):
    return time_text(int(at_s * 1e6))


class Drawn(Boxes):
    box = FullBox

    def __init__(self, seed, tmp_path, monkeypatch, capsys):
        self.features = draw_features(seed)
        self.release = release(self.features, is_new=False)
        self.idle_s = random.Random(f"idle {seed}").choice([0.3, 2, 60])
        self.monkeypatch = monkeypatch
        self.subscribers = []
        self.fixtures = tmp_path, monkeypatch, capsys
        limit = Limit("model", running=1) if "limit" in self.features else None
        self.extras = Extras(self.features, limit)
        self.corrected = {}  # by entity: how many of its first steps a repaired period includes
        self.followers = []  # of each subscriber: its entity, and each state that it has derived
        self.repairs = {}  # by label: the entities that existed before
        self.moments = []  # a time, and the number of steps that each entity had acknowledged
        super().__init__(seed, draw_settings(seed, (*SURVIVE_A_CRASH, "none")))
        self.recording.operations = dict(OPERATIONS if "map" in self.features else WORK_OPERATIONS)
        if "waits" in self.features:
            self.recording.operations["wait"] = 1
        if "limit" in self.features:
            self.recording.operations["limit"] = 2

    def settings_of(self, where):
        return draw_for_process(super().settings_of(where), self.seed, self[where])

    def host_boxes(self, system):
        options = {"table": "boxes"} if "table" in self.features else {}
        system.host(self.release, self.recording, self.extras, idle_s=self.idle_s, **options)

    def play(self):
        """Return the final state of each entity."""
        followed = IDS * 2 if "feed" in self.features else ""
        self.subscribers = [self.start_task(self.follow(name), "web") for name in followed]
        changes = [each for each in ("repair", "migration") if each in self.features]
        if self.features >= {"repair", "history"}:
            changes += ["correction"] * 2
        return self.call_through([*self.dice.sample(FAULTS, 2), *changes], callers=3)

    def finish_work(self):
        """Wait until the stored states show no work. Reading them starts no entity."""
        for _ in range(FINISHED_WITHIN_S // 4):
            with contextlib.suppress(AssertionError):  # `check` reports it if it lasts
                check_work(self.recording, {name: self.stored_model(name) for name in IDS})
                break
            self.run_for(s=4)

    def stored_model(self, name):
        return Model([self.recording.steps[n] for n in self.stored(name)["steps"]])

    def stored(self, name, *options):
        text = self.tenure("state", "get", f"{TYPE}/{name}", *options)
        return json.JSONDecoder().raw_decode(text)[0]["state"]  # a note may follow

    async def follow(self, name):
        """Keep a copy of the state as the guide does, but sometimes go away with the cursor."""
        box, views, cursor = self.boxes[name], [[]], None
        self.followers.append((name, views))
        for _ in range(10_000):
            try:
                if cursor is None:
                    state, cursor = await box.snapshot()
                    views.append(state)
                await asyncio.sleep(self.dice.choice([0, 0, 1, 5]))
                async with box.subscribe(FullBox.items, after=cursor) as items:
                    async for _, item in items:
                        views.append([*views[-1], item])
                        cursor = items.cursor
                        if self.dice.random() < 0.05:
                            break
            except FeedGapError:
                assert self.repairs or self.corrected, "a subscriber got a gap without a repair"
                cursor = None
            except TenureError:
                await asyncio.sleep(1)

    def suffer(self, fault, name):
        self.moments.append((self.now, self.acknowledged.copy()))
        if fault == "repair":
            self.repair()
        elif fault == "correction":
            self.correct()
        elif fault == "migration":
            self.release = release(self.features, is_new=True)
            self.deploy(self.host_boxes, rolling=True)
        else:
            super().suffer(fault, name)

    def tenure(self, *arguments):
        return Operator(self, self.dice.choice(MEMBERS), *self.fixtures).run(*arguments)

    def repair(self):
        """Add a step to each state while the callers go on, and then repeat the command."""

        def add(state: Log) -> Log:
            state.steps.append(len(steps))
            steps.append(Step(("repair", label), self.now, [], None, None, state.version))
            self.run_for(s=self.dice.choice([0, 0.1]))
            return state

        steps, label = self.recording.steps, str(len(self.repairs))
        self.repairs[label] = set(self.acknowledged)
        self.monkeypatch.setitem(sys.modules, "repairs", SimpleNamespace(add=add))
        for _ in range(2):
            self.tenure(
                "state", "repair", TYPE, "repairs:add", "--label", label, "--include-changed"
            )

    def correct(self):
        """Repair all calls so far. The periods of two such commands overlap."""

        def note(state: Log, before: Log | None, after: Log) -> Log:
            state.corrected += after.steps[len(before.steps) if before else 0 :]
            return state

        self.corrected = self.acknowledged.copy()
        self.run_for(s=2 * CLOCK_ERROR_S)
        period = "--since", journal_time(0), "--until", journal_time(self.now - CLOCK_ERROR_S)
        methods = "--method", "plain", "--method", "suspending"
        self.monkeypatch.setitem(sys.modules, "repairs", SimpleNamespace(note=note))
        # The command cannot know that the other repair has corrected something else.
        flags = ["--include-changed"] if self.repairs else []
        self.tenure("state", "repair", TYPE, "repairs:note", *period, *methods, *flags)


def check_feeds(world, states):
    def have_caught_up():
        return all(views[-1] == states[name] for name, views in world.followers)

    world.timeline.run(world.now + 30, have_caught_up)
    assert [task.exception() for task in world.subscribers if task.done()] == []
    for name, views in world.followers:
        for view in views:
            assert view == states[name][: len(view)], "a subscriber missed or repeated a change"
    assert have_caught_up()


def check_repairs(world, models):
    for label, existing in world.repairs.items():
        for name, model in models.items():
            count = [step.cause for step in model.steps].count(("repair", label))
            assert (name in existing) <= count <= 1, "a repair was lost or repeated"


def check_corrections(world, states):
    for name, count in world.corrected.items():
        calls = [n for n in states[name] if world.recording.steps[n].cause[0] == "call"]
        corrected = sorted(world.stored(name)["corrected"])
        assert corrected == calls[: len(corrected)], "a commit was skipped or repaired twice"
        assert set(calls) & set(states[name][:count]) <= set(corrected), "a commit was skipped"


def check_limit(world):
    assert world.extras.uses
    for earlier, later in pairwise(world.extras.uses):
        assert earlier[-1] <= later[0], "two steps had the only permit"


def check_waits(world, models):
    for wait in (each for job in world.extras.waits.values() for each in job if each.outcomes):
        outcome, ended_s = wait.outcomes[0]
        assert {each for each, _ in wait.outcomes} == {outcome}, f"a replay differs: {wait}"
        steps = models[wait.entity_id].steps
        deadline_s = wait.began_s[0] + wait.timeout_s
        if outcome:
            first_true = {max(wait.target, count) for count in wait.first_seen}
            assert outcome in first_true, f"a commit was not checked: {wait}"
            assert outcome <= len(steps), f"a wait saw an uncommitted state: {wait}"
        else:
            assert ended_s >= deadline_s - 0.01, f"a wait ended early: {wait}"
            in_time = sum(step.at_s < deadline_s - 1 for step in steps)
            assert in_time < wait.target, f"a wait missed its condition: {wait}"


def check_history(world, states):
    for name, state in states.items():
        text = world.tenure("state", "history", f"{TYPE}/{name}", "--json", "--limit", "10000")
        changes = [json.loads(line) for line in text.splitlines() if line.startswith("{")]
        assert [each for each in changes if "gap" in each] == []
        handled = [n for n in state if world.recording.steps[n].cause[0] != "repair"]
        listed = [each for each in changes if each["cause"] not in ("migration", "operator")]
        assert len(listed) == len(handled)
        for at_s, acknowledged in world.moments:
            if acknowledged[name]:
                past = world.stored(name, "--at", journal_time(at_s))["steps"]
                assert past == state[: len(past)], "the history has an uncommitted state"
                assert len(past) >= acknowledged[name], "the history shows an earlier state"
                last = world.recording.steps[past[-1]]
                assert last.at_s < at_s + CLOCK_ERROR_S, "the history shows a later state"


def check_table(world, states):
    world.run(world.system().cluster.projections.get("table.boxes").caught_up())
    rows = world.database().execute("SELECT id, state FROM boxes")
    assert {name: json.loads(state)["steps"] for name, state in rows} == states


@pytest.mark.parametrize("seed", seeds(ci=CI_SEEDS, test_all=30, long=300))
def test_drawn_features_agree_with_the_model(seed, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr("node.cli.migrate.PAUSE_MAX_S", 0)
    with Drawn(seed, tmp_path, monkeypatch, capsys) as world:
        states = world.play()
        models = check(world, states)
        check_feeds(world, states)
        check_repairs(world, models)
        check_corrections(world, states)
        check_waits(world, models)
        if "limit" in world.features and world.settings.strategy():  # or two instances may run
            check_limit(world)
        if "history" in world.features:
            check_history(world, states)
        if "table" in world.features:
            check_table(world, states)


def test_the_seeds_of_ci_combine_every_two_features():
    drawn = [draw_features(seed) for seed in range(CI_SEEDS)]
    pairs = {(one, other) for features in drawn for one in features for other in features}
    assert len(pairs) == len(FEATURES) ** 2
