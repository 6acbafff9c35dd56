"""Another member answers for a silent host, and a false alarm loses and repeats nothing."""

import asyncio
import contextlib
from dataclasses import dataclass, field

import pytest

from node import (
    Actor,
    ActorFailedError,
    Ask,
    DomainError,
    DurableActor,
    DurableMap,
    Entity,
    Feed,
    HostLostError,
    JobEnded,
    Resume,
    Settings,
    SettingsError,
    Singleton,
    command,
    job,
    message,
    on,
    query,
)
from node.placement.stand_ins import instances
from node.testkit import World
from tests.docs.pages import load
from tests.support.sim_cluster import SimCluster

LIMIT_S = 1.0
both_kinds = pytest.mark.parametrize("kind", ["singleton", "entity"])


@message("stand-ins.add", idempotency_key="text")
class Add(Ask[str]):
    """The reply names the member that has handled it."""

    text: str


@message("stand-ins.note")
class Note(Ask[int]):
    text: str
    needs: str = ""


@message("stand-ins.replace")
class Replace:
    lines: list[str]


@message("stand-ins.get", read_only=True)
class Get(Ask[list[str]]):
    pass


@message("stand-ins.toil")
class Toil:
    for_s: float


@dataclass
class Lines:
    lines: list[str] = field(default_factory=list)


class Diary(DurableActor[Lines]):
    stand_in = True
    added = Feed[str]()

    def __init__(self, *args):
        self.world = args[-1]

    @on(Add)
    async def add(self, add):
        if add.text == "slow":
            await asyncio.sleep(2.5)
        elif add.text == "poison":
            self.world.after(0, self.world.lose, self.world.here().name)
            await asyncio.sleep(1)
        elif add.text == "work":
            self.reminders.once("later", 0.1, Note("reminder"))
            self.outbox.send(self.world.ref(self.world.here().name), Note("post"))
            self.jobs.start("short", Toil(0))
        elif add.text == "long job":
            self.jobs.start("long", Toil(12))
        elif add.text == "cancel":
            self.jobs.cancel("long")
        self.state.lines.append(add.text)
        self.added.publish(add.text)
        self.world.subscribers = self.added.subscribers()
        return self.world.here().name

    @on(Note)
    def note(self, note):
        if note.needs and note.needs not in self.state.lines:
            if note.text == "refused":
                raise DomainError
            return 0
        if note.text == "passivate":
            self.context.passivate()
        self.world.seen.append((note.text, self.world.here().name))
        self.state.lines.append(note.text)
        return len(self.state.lines)

    @on(Replace)
    def replace(self, replace):
        self.state.lines = replace.lines

    @on(Get)
    def get(self, _):
        return self.state.lines

    @job(Toil, attempts=1)
    async def toil(self, toil, run):
        self.world.seen.append((f"attempt {run.attempt}", self.world.here().name))
        self.world.jobs += 1
        try:
            await asyncio.sleep(toil.for_s)
        finally:
            self.world.jobs -= 1

    @on(JobEnded)
    def ended(self, ended):
        self.state.lines.append(ended.outcome)


class PlainDiary(Diary):
    stand_in = False


class Diaries(SimCluster):
    """One diary, with the line "first". `classes` has another class for a member, or None."""

    def __init__(self, kind="singleton", nodes=3, level="downing", classes=None):
        self.kind, self.classes, self.seen, self.jobs = kind, classes or {}, [], 0
        lease = {"lease": "sqlite:leases.db"} if "lease" in level else {}
        settings = Settings(protection=level, **lease)
        super().__init__(1, "a b c d e"[: 2 * nodes], settings=settings, setup=self._set_up)
        self.until_all_up().run_for(s=0.5)
        self.host = self.ask(Add("first"), "a", 20)
        self.others = [node.name for node in self.nodes if node.name != self.host]
        self.caller = self.others[-1]

    def _set_up(self, system):
        if actor := self.classes.get(system.settings.name, Diary):
            options = {"type_name": "diary", "actor": actor, "args": (self,)}
            if self.kind == "singleton":
                system.cluster.singleton.start(**options)
            else:
                system.cluster.sharding.start(shard_count=1, **options)

    def ref(self, name):
        cluster = self[name].system.cluster
        if self.kind == "singleton":
            return cluster.singleton.start_proxy(type_name="diary")
        return cluster.sharding.get("diary")["x/y"]

    def begin(self, request, name=None, timeout_s=30):
        node = self[name or self.caller]
        ask = node.call(self.ref, node.name).ask(request, timeout_s)
        return self.start_task(ask, node)

    def result(self, task):
        self.run_until(task.done)
        return task.result()

    def ask(self, request, name=None, timeout_s=LIMIT_S):
        return self.result(self.begin(request, name, timeout_s))

    def tell(self, *notes, name=None):
        node = self[name or self.caller]
        for note in notes:
            node.call(node.call(self.ref, node.name).tell, note)

    @contextlib.contextmanager
    def false_alarm(self, text="second"):
        """The block runs while the host is paused, after a stand-in has added `text`."""
        self.pause(self.host, s=1.0)
        deputy = self.ask(Add(text))
        assert deputy != self.host
        yield deputy
        self.run_until(lambda: not self[self.host].paused)
        self.run_for(s=0.5)

    def subscribe(self, name):
        items = []

        async def read():
            async with self.ref(name).subscribe(Diary.added, name="ann") as feed:
                async for _, item in feed:
                    items.extend([item])

        self.reader = self.start_task(read(), name)
        self.run_until(lambda: bool(items))
        return items


# A lost machine


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "level"),
    [("singleton", "none"), ("singleton", "downing+lease"), ("entity", "downing")],
)
def test_every_ask_is_answered_within_a_second_until_the_successor_runs(kind, level):
    with Diaries(kind, level=level) as world:
        world.lose(world.host)
        texts = ["work", *map(str, range(36))]
        for number, text in enumerate(texts):
            world.ask(Add(text), world.others[number % 2])
            world.run_for(s=0.5)
        assert sorted(world.ask(Get())) == sorted(["first", *texts, "reminder", "post", "done"])
        assert not any(each.system.runtime.stand_ins.running() for each in world.running)


def test_the_guide_prints_what_it_says(capsys):
    load("docs/faster-failover.md", "lost-machine")
    assert capsys.readouterr().out == "5\n12\n"


def test_the_host_and_the_member_that_would_stand_in_are_lost_together():
    with Diaries(nodes=5) as world:
        with world.false_alarm() as deputy:
            world.others.remove(deputy)
        world.lose([world.host, deputy])
        assert world.ask(Add("third"), world.others[0], 0.7) in world.others


def test_a_proxy_that_starts_after_the_loss_knows_a_host_that_is_not_the_oldest():
    with Diaries(classes={"c": None}) as world:
        singleton = world["a"].system.cluster.singleton
        world.run(singleton.move(type_name="diary", to=world["b"].address), node="a")
        world.run_for(s=0.2)
        world.lose("b")
        assert world.ask(Add("second"), "c") == "a"


@pytest.mark.slow
def test_a_message_that_ends_its_host_ends_only_two_members():
    with Diaries(nodes=5, classes={"e": None}) as world:
        with pytest.raises(HostLostError):
            world.ask(Add("poison"), "e", 40)
        assert len(world.running) == 3


@pytest.mark.slow
def test_a_backlog_longer_than_one_check_moves_to_the_stand_in():
    with Diaries() as world:
        world.lose(world.host)
        tasks = [world.begin(Get(), timeout_s=LIMIT_S) for _ in range(700)]
        world.run_for(s=LIMIT_S)
        assert all(task.result() == ["first"] for task in tasks)


def test_asks_beyond_the_limit_of_stand_ins_wait_for_the_host(monkeypatch, caplog):
    monkeypatch.setattr(instances, "RUNNING_MAX", 0)
    with Diaries() as world:
        world.pause(world.host, s=1.0)
        assert world.ask(Add("second"), timeout_s=3) == world.host
        assert "too many stand-ins" in caplog.text


# No stand-in


def test_a_slow_handler_and_a_failed_link_start_none():
    with Diaries() as world:
        assert world.ask(Add("slow"), timeout_s=5) == world.host
        world.cut(world.caller, from_=world.host)
        world.after(1.5, world.heal_all)
        assert world.ask(Add("second"), timeout_s=5) == world.host
        assert world.total("stand-ins: started") == 0


def test_a_minority_starts_none_even_without_downing():
    with Diaries(nodes=5, level="none") as world:
        world.cut(world.others[-2:], from_=[world.host, *world.others[:-2]])
        task = world.begin(Get())
        world.run_for(s=7)
        assert not task.done()
        assert world.total("stand-ins: started") == 0


@pytest.mark.slow
@both_kinds
def test_a_type_has_them_only_between_the_end_of_a_deploy_and_the_start_of_a_rollback(kind):
    with Diaries(kind, classes={"b": PlainDiary}) as world:
        for step, actor in enumerate([PlainDiary, Diary, PlainDiary]):
            if step:
                world.classes["b"] = actor
                world.leave("b")
                world.start("b")
                world.until_all_up().run_for(s=1)
            host = world.ask(Add(f"before {step}"))
            world.pause(host, s=1.0)
            is_stand_in = world.ask(Add(f"during {step}"), "c" if host == "a" else "a", 3) != host
            assert is_stand_in == actor.stand_in
            world.run_for(s=1)


# A false alarm


@both_kinds
def test_tells_and_plain_asks_take_effect_once_and_in_order(kind):
    with Diaries(kind) as world:
        with world.false_alarm():
            # On the host's stale state, one changes nothing and one fails.
            world.tell(Note("ignored", "second"), Note("refused", "second"), Note("told"))
            task = world.begin(Note("asked"))
        assert world.result(task) == 6
        assert world.ask(Get()) == ["first", "second", "ignored", "refused", "told", "asked"]
        assert not any(view.gone or view.unreachable for view in world.views().values())


@pytest.mark.parametrize("text", ["ignored", "refused"])
def test_a_tell_that_a_stale_state_declines_is_handled_again(text):
    with Diaries() as world:
        fence_unnoticed(world)
        world.tell(Note(text, "second"), name=world.host)
        world.run_for(s=0.1)
        assert world.ask(Get(), world.host) == ["first", "second", text]


def fence_unnoticed(world):
    """The copy of the ask does not reach the host, which therefore stays idle."""
    world.cut(world.host)
    assert world.ask(Add("second")) != world.host


def test_a_repeated_tell_is_not_changed_by_its_first_run():
    with Diaries() as world:
        fence_unnoticed(world)
        world.tell(Replace(["new"]), Note("told"), name=world.host)
        world.run_for(s=0.1)
        assert world.ask(Get(), world.host) == ["new", "told"]


def test_a_fenced_tell_survives_a_passivation():
    with Diaries("entity") as world:
        fence_unnoticed(world)
        world.tell(Note("passivate"), Note("told"), name=world.host)
        world.run_for(s=0.1)
        assert world.ask(Get(), world.host) == ["first", "second", "passivate", "told"]


@both_kinds
def test_fenced_tells_survive_a_leave(kind):
    with Diaries(kind) as world:
        world.journal_faults(world.host).delay_s = 1.2
        world.tell(Note("one"), Note("two"))
        world.run_for(s=0.01)
        fence_unnoticed(world)
        world.heal_all()
        world.journal_faults(world.host).delay_s = 0
        world.leave(world.host)
        assert world.ask(Get(), timeout_s=5) == ["first", "second", "one", "two"]


@pytest.mark.parametrize("is_stored", [False, True])
def test_a_tell_whose_commit_had_no_outcome_takes_effect_once(is_stored):
    with Diaries() as world:
        faults = world.journal_faults(world.host)
        faults.lost_replies, faults.unavailable = 100 * is_stored, not is_stored
        world.tell(Note("told"))
        world.run_for(s=0.01)
        with world.false_alarm():
            faults.lost_replies, faults.unavailable = 0, False
        lines = ["told", "second"] if is_stored else ["second", "told"]
        assert world.ask(Get()) == ["first", *lines]
        repeats = world.system(world.host).counters().get("stand-ins: messages repeated")
        assert repeats == (None if is_stored else 1)


def test_tells_that_share_a_commit_without_an_outcome_take_effect_once():
    with Diaries() as world:
        faults = world.journal_faults(world.host)
        faults.lost_replies = 100
        world.tell(Note("one"), Note("two"), name=world.host)
        world.run_for(s=0.01)
        with world.false_alarm():
            faults.lost_replies = 0
        assert world.ask(Get()) == ["first", "one", "two", "second"]


def test_a_tell_whose_commit_had_no_outcome_survives_the_stop_of_its_entity():
    with Diaries("entity") as world:
        faults = world.journal_faults(world.host)
        faults.unavailable = True
        world.tell(Note("passivate"))
        world.run_for(s=0.01)
        with world.false_alarm():
            faults.unavailable = False
            faults.lost_requests, faults.only = 1, "receipts"
        assert world.ask(Get()) == ["first", "second", "passivate"]


@both_kinds
def test_the_host_runs_the_work_and_sends_the_items_that_a_stand_in_has_stored(kind):
    with Diaries(kind) as world:
        items = world.subscribe(world.caller)
        with world.false_alarm("work"):
            world.run_for(s=0.3)
            assert (world.seen, world.subscribers) == ([], ["ann"])
        world.run_for(s=4)
        assert items == ["first", "work"]
        assert sorted(world.seen) == [
            (each, world.host) for each in ("attempt 1", "post", "reminder")
        ]


@pytest.mark.parametrize("is_lost", [False, True])
def test_an_idle_host_learns_of_a_stand_in_even_if_that_is_lost(is_lost):
    with Diaries("entity") as world:
        items = world.subscribe(world.host)
        world.ask(Add("long job"))
        world.pause(world.host, s=1.0)
        other = world[world.caller].system.cluster.sharding.get("diary")["other"]
        world.run(other.ask(Get()), node=world.caller)  # so the host gets no copy of the next
        deputy = world.ask(Add("cancel"))
        assert deputy != world.host
        if is_lost:
            world.lose(deputy)
        world.run_until(lambda: "cancel" in items and not world.jobs, within_s=7)


@pytest.mark.slow
def test_false_alarms_use_no_attempt_of_a_job_and_lengthen_the_threshold():
    with Diaries() as world:
        world.ask(Add("long job"))
        waits_s = []
        for number in range(4):
            world.pause(world.host, s=1.1)
            began_s = world.now
            is_stand_in = world.ask(Add(str(number)), timeout_s=2) != world.host
            waits_s += [world.now - began_s] * is_stand_in
            world.run_for(s=1.5)
        assert len(waits_s) == world.total("stand-ins: false alarms") / len(world.others) == 3
        assert waits_s[2] > waits_s[0] + 0.25
        world.run_for(s=12)
        assert world.ask(Get())[-1] == "done"
        assert set(world.seen) == {("attempt 1", world.host)}


class Fragile(Singleton[int], name="stand-ins-fragile"):
    stand_in = True
    __transient__ = ("calls",)
    calls = 0

    @command
    def count(self, fails: bool = False) -> int:
        self.calls += 1
        if fails:
            raise RuntimeError("planned")
        return self.calls


def test_a_stand_in_has_the_supervision_of_its_type():
    def setup(system):
        system.host(Fragile, supervision=Resume())

    with World(1, "a b c", settings=Settings(protection="downing"), setup=setup) as world:
        world.until_all_up().run_for(s=3)
        fragile = world["c"].call(world.system("c").singleton, Fragile)
        world.crash("a", silent=True)
        assert world.run(fragile.count.options(timeout_s=LIMIT_S)(), node="c") == 1
        with pytest.raises(ActorFailedError):
            world.run(fragile.count(fails=True), node="c")
        assert world.run(fragile.count(), node="c") == 3  # a restart would reset the count


class Shelf(Entity[int], name="stand-ins-shelf", shard_count=1):
    stand_in = True
    books = DurableMap[int, str]()

    @command
    def add(self, title: str) -> None:
        self.state += 1
        self.books[self.state] = title

    @query(from_memory=True)
    def titles(self) -> list[str]:
        return list(self.books.values())


def test_method_calls_maps_and_reads_from_memory_work_on_a_stand_in_and_after_it():
    with World(1, "a b c", setup=lambda system: system.host(Shelf)) as world:
        world.until_all_up().run_for(s=1)
        (host,) = [n for n in world.nodes if n.system.cluster.sharding.state()[0]["here"]]
        caller = next(node for node in world.nodes if node is not host)

        async def add(title):
            shelf = caller.system.entities(Shelf)["x"]
            async with asyncio.timeout(LIMIT_S):
                if title:
                    await shelf.add(title)
                return await shelf.titles()

        assert world.run(add("a"), node=caller) == ["a"]
        world.pause(host, s=1.5)
        assert world.run(add("b"), node=caller) == ["a", "b"]
        world.run_for(s=2.5)
        assert world.run(add(""), node=caller) == ["a", "b"]
        assert world.run(add("c"), node=caller) == ["a", "b", "c"]


# Refusals


class Volatile(Actor):
    stand_in = True

    def __init__(self, *_):
        pass


class Typing(Diary):
    typing = Feed[str](durable=False)


class Misspelt(Diary):
    stand_in = "yes"


@pytest.mark.parametrize(
    ("actor", "options", "reason"),
    [
        (Volatile, {}, "only a journal"),
        (Typing, {}, "'typing' is not durable"),
        (Misspelt, {}, "stand_in='yes'"),
        (Diary, {"remember": "sqlite:ids.db"}, "would not be remembered"),
    ],
)
def test_a_class_that_cannot_be_safe_is_refused(actor, options, reason):
    with World(1, "a") as world:
        cluster = world.system().cluster
        for api in [cluster.sharding] if options else [cluster.sharding, cluster.singleton]:
            with pytest.raises(SettingsError, match=reason):
                world[0].call(lambda api=api: api.start(type_name="t", actor=actor, **options))
