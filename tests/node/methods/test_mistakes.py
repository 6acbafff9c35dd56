"""A mistake inside an actor fails at once, and its error gives the remedy."""

import asyncio

import pytest

from node import ActorFailedError, Entity, JobEnded, Run, command, job, on, query
from node.client.protocol import JsonCall
from node.testkit import World
from tests.node.methods.app import Log

ELSEWHERE = "proxy of /sharding/sloppy/other, but would go to /sharding/sloppy/x"
NO_MESSAGE = r"METHOD\.message\(…\)"
MISTAKES = {
    "reminder": (lambda a, _, o: a.reminders.once("k", 1, o.note.message("")), ELSEWHERE),
    "cron": (lambda a, _, o: a.reminders.cron("k", "* * * * *", o.note.message("")), ELSEWHERE),
    "timer": (lambda a, _, o: a.context.timers.once("k", 1, o.note.message("")), ELSEWHERE),
    "outbox": (lambda a, own, o: a.outbox.send(own, o.note.message("")), ELSEWHERE),
    "method as reminder": (lambda a, *_: a.reminders.once("k", 1, a.note), NO_MESSAGE),
    "method as timer": (lambda a, *_: a.context.timers.once("k", 1, a.note), NO_MESSAGE),
    "call in outbox": (lambda a, _, o: a.outbox.send(o, o.note("")), NO_MESSAGE),
    "start": (lambda a, *_: a.relay.start("x"), r"self\.relay\.start\(key, to\)"),
    "enqueue": (lambda a, *_: a.relay.enqueue("x"), r"self\.relay\.enqueue\(key, to\)"),
    "own command": (lambda _, own, __: own.note(""), "deadlock"),
}


class Sloppy(Entity[list[str]], name="sloppy", shard_count=1):
    @command
    def note(self, text: str) -> None:
        self.state.append(text)

    @query
    def notes(self) -> list[str]:
        return self.state

    @command
    async def make(self, mistake: str) -> None:
        proxies = self.context.entities(Sloppy)
        result = MISTAKES[mistake][0](self, proxies["x"], proxies["other"])
        if asyncio.iscoroutine(result):
            await result

    @command
    async def begin(self) -> None:
        own = self.context.entities(Sloppy)["x"]
        assert await own.notes() == []  # a query overtakes a waiting handler
        self.context.create_task(own.note("task"))
        self.reminders.once("k", 1, own.note.message("reminder"))
        self.relay.start("own", "x")
        self.relay.start("other", "other")

    @job(attempts=1)
    async def relay(self, run: Run, to: str) -> None:
        await run.commit(self.context.entities(Sloppy)[to].note.message(to))

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.state.append(ended.outcome)


@pytest.fixture
def world():
    with World(1, "a", setup=[Sloppy, Log]) as started:
        yield started.until_all_up()


@pytest.mark.parametrize("mistake", MISTAKES)
def test_a_mistake_is_refused_with_its_remedy(world, mistake):
    sloppy = world.system("a").entities(Sloppy)["x"]
    with pytest.raises(ActorFailedError, match=MISTAKES[mistake][1]):
        world.run(sloppy.make.options(timeout_s=5)(mistake))


def test_background_work_may_use_its_own_proxy_but_commits_no_call_of_another(world):
    sloppy = world.system("a").entities(Sloppy)["x"]
    world.run(sloppy.begin())
    world.run_for(s=3)
    assert sorted(world.run(sloppy.notes())) == ["done", "failed", "reminder", "task", "x"]


def test_a_json_call_reaches_a_message_whose_name_has_no_dot(world):
    log = world.client("web").singleton("purse-log")
    assert world.run(log.ask(JsonCall("purse_log_length", "{}", "key")), node="web") == "0"
    assert not world.dead_letters
