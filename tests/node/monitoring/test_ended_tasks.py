"""The end of one of tenure's own tasks is shown on every member, and stops nothing else."""

import asyncio

import pytest

from bench.harness.ports import free_port
from node import Actor, Ask, Entity, Settings, command, embed, message, on
from node.entity_stores.store import MemoryEntityStore
from node.management.metrics import exposition
from node.testkit import World
from tests.support.checklist import check, shows
from tests.support.member_routes import get, readiness
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.slow, pytest.mark.core]

STORE = Settings(store="sqlite:store.db")


class Tally(Entity[int], name="ended_tasks.tally"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


@message("ended_tasks.ping")
class Ping(Ask[str]):
    pass


class Echo(Actor):
    @on(Ping)
    def ping(self, _):
        return "pong"


def task_of(node, name):
    return next((each for each in asyncio.all_tasks(node.loop) if each.get_name() == name), None)


def counted(node):
    lines = node.call(exposition, node.system).decode().splitlines()
    return next(float(each.split()[1]) for each in lines if each.startswith("tenure_tasks_ended_t"))


@pytest.mark.parametrize("name", ["DuePoller.run", "StoreFingerprint.follow", "Remembering._watch"])
def test_it_is_a_problem_a_warning_and_a_count_until_its_member_restarts(name):
    def setup(system):
        system.host(Tally, remember=remembered)

    remembered = MemoryEntityStore()
    with World(1, "a b", settings=STORE, setup=setup) as world:
        tallies = world.until_all_up().system("a").entities(Tally)
        for key in "abcdefgh":
            world.run(tallies[key].add(), node="a")
        assert get(world, "a", "/problems")["problems"] == []
        world["b"].call(task_of(world["b"], name).cancel)
        world.run_for(s=5)
        address = world.system("b").cluster.self_id.address
        for node in "ab":
            [row] = get(world, node, "/problems")["problems"]
            assert (row["kind"], row["names"]) == ("ended-task", [address])
            assert f"on {address} ({name}): restart" in row["explain"]
            assert readiness(world, node) == f"warning {row['explain']}"
            assert world.system(node).ready() == (True, "up")
        assert [counted(world[node]) for node in "ab"] == [0, 1]
        world.leave("b")
        world.restart("b")
        world.until_all_up().run_for(s=5)
        assert get(world, "a", "/problems")["problems"] == []


def test_a_member_that_is_never_admitted_to_the_journal_stays_ready_and_calls_its_peer():
    with World(1, "a b", settings=STORE, setup=[Tally]) as world:
        world.run_until(lambda: world["b"].running and task_of(world["b"], "Persistence._agree"))
        world["b"].call(task_of(world["b"], "Persistence._agree").cancel)
        world.until_all_up().run_for(s=5)
        tallies = world.system("b").entities(Tally)
        assert [world.run(tallies[key].add(), node="b") for key in "abcdef"] == [1] * 6
        assert [get(world, node, "/journal")["actors"] for node in "ab"] == [6, 0]
        assert world.system("b").ready()[0]
        assert readiness(world, "a").startswith("warning tenure's own tasks have ended")


async def test_a_service_that_cancels_all_other_tasks_keeps_serving(tmp_path, capsys):
    async def call():
        tally = system.entities(Tally)["a"].add.options(timeout_s=PATIENCE_S)
        return await tally(), await echo.ask(Ping(), PATIENCE_S)

    http, ends, others = f"127.0.0.1:{free_port()}", [], asyncio.all_tasks()
    store = f"sqlite:{tmp_path}/store.db"
    settings = Settings(port=0, store=store, protection="downing+lease", http=http)
    flags = [f"--http={http}", f"--timeout-s={PATIENCE_S}"]
    async with embed(settings, setup=[Tally], on_end=ends.append) as system:
        echo = system.cluster.singleton.start(type_name="echo", actor=Echo)
        assert await call() == (1, "pong")
        await asyncio.to_thread(check, capsys, *flags)  # The HTTP server has then started.
        for task in asyncio.all_tasks() - others:
            task.cancel()
        await until(lambda: "DuePoller.run" in system.reporter.report().ended_tasks)
        assert await call() == (2, "pong")
        rows = await asyncio.to_thread(check, capsys, *flags)
        assert shows(rows["readiness"], "warning", "own tasks have ended")
        assert (system.ready()[0], ends) == (True, [])
    assert (await system.terminated).exit_code == 0
