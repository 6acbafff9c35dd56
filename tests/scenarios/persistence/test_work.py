"""Jobs and the outbox of entities and singletons, through crashes, leaves and rebalancing."""

import asyncio
import contextlib
import dataclasses
import itertools
import random

import pytest

from node import (
    AuthorityLost,
    AuthorityLostError,
    EntityType,
    PersistError,
    Settings,
    SingletonType,
)
from node.journal.memory import MemoryJournal
from node.management import metrics
from node.testkit import World
from sharding.settings import shard_of
from tests.node.persistence.workers import Do, Durable, Endless, Note, Script, Task
from tests.scenarios.persistence.workers import IDS, WORKER, do
from tests.support.marks import slow_after_first

STEPS = {
    "start": lambda actor: actor.jobs.start("k", Task()),
    "start endless": lambda actor: actor.jobs.start("k", Endless()),
    "texts": lambda actor: list(actor.state.texts),
}


def cluster(script, nodes="a b", absent="", **options):
    script.steps |= STEPS
    settings = options.pop("settings", Settings(downing="none"))

    def setup(system):
        system.cluster.sharding.start(WORKER, actor=Durable, args=(script,), **options)

    return World(1, nodes, settings=settings, setup=setup, absent=absent)


def shards_at(world, node):
    return set(world[node].system.cluster.sharding.state()[0]["here"])


def id_at(world, node):
    world.run_until(lambda: len(shards_at(world, node)) >= 2)
    return next(each for each in IDS if shard_of(each, 8) in shards_at(world, node))


def ticking(runs, steps):
    async def work(actor, _request, run):
        runs.append((actor.context.self.node.address, run.attempt))
        for _ in range(steps):
            await asyncio.sleep(1.0)

    return work


def test_a_job_resumes_as_soon_as_its_shard_opens_and_prevents_passivation():
    runs = []
    script = Script(ticking(runs, 30))
    with cluster(script, idle_s=1.0) as world:
        world.until_all_up()
        entity_id = id_at(world, "b")
        do(world, entity_id, "start")
        world.run_for(s=10.0)
        assert runs == [(world["b"].address, 1)]
        world.crash("b")
        world.run_until(lambda: shard_of(entity_id, 8) in shards_at(world, "a"))
        world.run_for(s=0.2)
        assert runs[1:] == [(world["a"].address, 2)]
        world.run_for(s=40.0)
        assert [each.outcome for each in script.ended] == ["done"]
        assert world.system("a").journal_state()["actors"] == 0


@pytest.mark.parametrize(("steps", "hosts"), [(6, "b"), (20, "ba")])
def test_a_leave_waits_for_a_job_within_drain_s_and_costs_no_attempt(steps, hosts):
    runs = []
    script = Script(ticking(runs, steps))
    with cluster(script) as world:
        world.until_all_up()
        entity_id, answers = id_at(world, "b"), []
        do(world, entity_id, "start")
        ref = world["a"].call(lambda: world["a"].system.cluster.sharding.get(WORKER)[entity_id])

        async def ask():
            await asyncio.sleep(3.0)
            answers.append(await ref.ask(Note("served"), 0.5))

        world["a"].call(world["a"].loop.create_task, ask())
        began = world.now
        assert world.leave("b").exit_code == 0
        assert min(steps, 8) <= world.now - began + 0.1 < min(steps, 8) + 3
        world.run_for(s=25.0)
        assert (runs, answers) == ([(world[each].address, 1) for each in hosts], [1])
        assert do(world, entity_id, "texts") == ["served", "k done"]


def test_jobs_leave_a_shutdown_enough_time():
    settings = Settings(downing="none", shutdown_timeout_s=6.0, stop_timeout_s=1.0)
    with cluster(Script(ticking([], 100)), settings=settings) as world:
        world.until_all_up()
        do(world, id_at(world, "b"), "start")
        began = world.now
        assert world.leave("b").exit_code == 0
        assert 2.4 <= world.now - began < 6.0  # the drain gets two fifths


@pytest.mark.parametrize("host", "ab")  # the coordinator's member, and another
def test_a_rebalance_moves_the_shards_without_jobs(host):
    runs = []
    with cluster(Script(ticking(runs, 1000)), "a b c", absent="c") as world:
        world.until_all_up()
        world.run_until(lambda: len(shards_at(world, "a")) == len(shards_at(world, "b")) == 4)
        busy = sorted(shards_at(world, host))[2:]  # those that would move first
        for shard in busy:
            do(world, next(each for each in IDS if shard_of(each, 8) == shard), "start endless")
        world.run_for(s=2.0)
        world.start("c")
        world.run_until(lambda: world["c"].opened and len(shards_at(world, "c")) == 2)
        world.run_for(s=3.0)
        assert len(shards_at(world, host)) == 3
        assert len(runs) == 2


@pytest.mark.parametrize("allocation", slow_after_first(["least-shard", "rendezvous"]))
@pytest.mark.parametrize("steps", slow_after_first([7, 30]))
def test_a_rebalance_waits_for_drain_s_if_every_shard_has_a_job(allocation, steps):
    runs = []
    with cluster(Script(ticking(runs, steps)), absent="b", allocation=allocation) as world:
        world.until_all_up()
        for entity_id in IDS:
            do(world, entity_id, "start")
        world.run_for(s=1.5)
        world.start("b")
        world.run_for(s=15.0)
        assert shards_at(world, "b")
        assert (len(runs) == len(IDS)) == (steps < 8)
        assert {attempt for _, attempt in runs} == {1}


@pytest.mark.slow
def test_a_job_is_suspended_without_authority_and_never_runs_twice_at_once():
    ticks = []

    async def work(actor, _request, _run):
        for _ in range(600):
            ticks.append(actor.context.self.node.address)
            await asyncio.sleep(0.1)

    script = Script(work)
    with cluster(script, "a b c", settings=Settings(downing="keep-majority")) as world:
        world.until_all_up()
        do(world, id_at(world, "c"), "start")
        world.partition("a b | c")
        world.run_until(lambda: bool(script.ended), within_s=120.0)
        assert sum(one != other for one, other in itertools.pairwise(ticks)) == 1
        assert [each.outcome for each in script.ended] == ["done"]


@pytest.mark.parametrize("survives", [(), (asyncio.CancelledError, AuthorityLost)])
def test_a_job_runs_again_once_its_host_has_regained_authority(survives):
    runs = []

    async def work(_actor, _request, run):
        runs.append(run.attempt)
        try:
            for _ in range(300 if len(runs) == 1 else 0):
                with contextlib.suppress(*survives):
                    await asyncio.sleep(1.0)
        finally:
            runs.append("end")

    script, settings = Script(work), Settings(downing="keep-majority")
    with cluster(script, "a b c", settings=settings) as world:
        world.until_all_up()
        do(world, id_at(world, "c"), "start")
        world.partition("a b | c")
        world.run_until(lambda: "end" in runs)
        world.heal_all()
        world.run_until(lambda: bool(script.ended), within_s=30.0)
        assert (runs, script.ended[0].outcome) == ([1, "end", 1, "end"], "done")


def test_the_sides_of_a_partition_without_downing_do_not_use_up_a_job():
    script = Script(ticking([], 1000))
    with cluster(script) as world:
        world.until_all_up()
        entity_id = id_at(world, "b")
        do(world, entity_id, "start")
        world.partition("a | b")
        world.run_until(lambda: len(shards_at(world, "a")) == len(shards_at(world, "b")) == 8)
        for node in "ab" * 4:  # each write fences the other side
            with contextlib.suppress(AuthorityLostError):
                do(world, entity_id, "texts", node)
            world.run_for(s=3.0)
        counters = [world.system(node).counters() for node in "ab"]
        assert sum(each["jobs: attempts"] for each in counters) > 4
        assert script.ended == []


def test_the_rows_of_running_jobs_are_not_read_at_every_poll(monkeypatch):
    due, rows = MemoryJournal.due, []

    async def counted(*args, **kwargs):
        rows.extend(page := await due(*args, **kwargs))
        return page

    def start_many(actor):
        actor.jobs.start(str(actor.sequence_number), Endless())
        actor.add("started")

    def remind(actor):
        actor.reminders.once("r", 3.0, Note("reminded"))
        actor.context.passivate()

    async def work(*_):
        await asyncio.Event().wait()

    monkeypatch.setattr(MemoryJournal, "due", counted)
    monkeypatch.setattr("node.storage.due.poller.RESCAN_ROWS_PER_S", 1.0)
    notes = []
    script = Script(work, lambda _, note: notes.append(note), {"many": start_many, "r": remind})
    with cluster(script, "a") as world:
        world.until_all_up()
        for _ in range(40):
            do(world, "busy", "many")
            world.run_for(s=0.001)
        world.run_for(s=2.0)
        rows.clear()
        do(world, "idle", "r")
        world.run_for(s=4.1)
        assert notes == [Note("reminded")]
        world.run_for(s=15.0)
        assert len(rows) <= 2


@pytest.mark.slow
def test_entities_that_pay_each_other_neither_deadlock_nor_lose_a_message_in_a_crash():
    """The handlers of a cycle wait for nothing, and an acknowledged message arrives once."""
    dice, sent, acknowledged = random.Random(1), [], []

    def pay(actor):
        sent.append(text := f"{actor.context.entity_id} {len(sent)}")
        actor.outbox.send(actor.context.entities(WORKER)[str(dice.randrange(8))], Note(text))
        return text

    async def call(entities):
        for _ in range(40):
            try:
                acknowledged.append(await entities[str(dice.randrange(8))].ask(Do("pay"), 1.0))
            except Exception:  # noqa: BLE001 - its outcome is open
                continue

    with cluster(Script(steps={"pay": pay})) as world:
        world.until_all_up()
        for name in "ab":
            world.journal_faults(name).delay_s = 0.005
        entities = world.system("a").cluster.sharding.get(WORKER)
        calls = [world["a"].call(world["a"].loop.create_task, call(entities)) for _ in range(8)]
        world.run_until(lambda: len(acknowledged) >= 160, within_s=2.0)
        world.crash("b")
        world.run_until(lambda: all(each.done() for each in calls))
        world.run_until(lambda: len(shards_at(world, "a")) == 8)
        world.run_for(s=1.0)
        got = [do(world, str(number), "texts") for number in range(8)]
    arrived = [text for texts in got for text in texts]
    assert len(arrived) == len(set(arrived))
    assert set(acknowledged) <= set(arrived) <= set(sent)
    for texts in got:
        for sender in range(8):
            own = [text for text in texts if text.startswith(f"{sender} ")]
            assert own == sorted(own, key=sent.index)


@pytest.mark.parametrize("kind", ["entity", "singleton"])
def test_the_next_host_of_a_sender_finds_a_recipient_that_it_has_never_used(kind):
    peers, peer = EntityType("peer", shard_count=3, role="peer"), SingletonType("one", role="peer")
    sender, got = EntityType("worker", shard_count=8, role="sender"), []

    def send(actor):
        context = actor.context
        recipient = context.entities(peers)["x"] if kind == "entity" else context.singleton(peer)
        with pytest.raises(PersistError, match="entity or a singleton"):
            actor.outbox.send(context.spawn(Durable, "", None, persistence_id="child"), Note("x"))
        actor.outbox.send(recipient, Note("kept"))

    script = Script(check=lambda _, note: got.append(note.text), steps={"send": send})

    def setup(system):
        if "sender" in system.settings.roles:
            system.cluster.sharding.start(sender, actor=Durable, args=(script,))
        else:
            system.cluster.sharding.start(peers, actor=Durable, args=(script,))
            system.cluster.singleton.start(peer, actor=Durable, args=("", script))

    class WithRoles(World):
        def settings_of(self, where):
            roles = ("peer" if self[where].name == "c" else "sender",)
            return dataclasses.replace(super().settings_of(where), roles=roles)

    with WithRoles(1, "a b c", settings=Settings(downing="none"), setup=setup, absent="c") as world:
        world.until_all_up()
        do(world, id_at(world, "b"), "send")
        world.leave("b")
        world.start("c")
        world.run_until(lambda: got == ["kept"], within_s=20.0)


def test_pending_and_failing_work_shows_in_the_metrics():
    def send(actor):
        actor.jobs.start("k", Endless())
        for text in "12":
            actor.outbox.send(actor.context.entities(WORKER)["other"], Note(text))

    async def work(*_):
        await asyncio.Event().wait()

    with cluster(Script(work, lambda *_: 1 / 0, {"send": send}), "a") as world:
        world.until_all_up()
        do(world, "1", "send")
        world.run_for(s=10.0)
        families = world["a"].call(lambda: list(metrics._own(world["a"].system)))
    shown = {
        (each.name.removeprefix("tenure_work_"), *each.labels.values()): round(each.value)
        for family in families
        for each in family.samples
        if each.value and "_work_" in each.name
    }
    assert shown == {
        ("pending", "job"): 1,
        ("pending", "outbox"): 2,
        ("failing", "outbox"): 1,
        ("oldest_seconds", "job"): 10,
        ("oldest_seconds", "outbox"): 10,
    }


def test_a_job_that_never_commits_ends_when_another_member_erases_its_entity():
    async def work(*_):
        for _ in range(100):
            await asyncio.sleep(1.0)
            ticks.append(1)

    ticks = []
    script = Script(work)
    with cluster(script) as world:
        world.until_all_up()
        entity_id = id_at(world, "b")
        do(world, entity_id, "start")
        world.run_for(s=15.0)
        assert world.run(world.system("a").journal.erase("worker", entity_id), node="a")
        world.run_for(s=15.0)
        assert 15 <= len(ticks) <= 20
        assert (script.ended, world.system("b").journal_state()["actors"]) == ([], 0)
