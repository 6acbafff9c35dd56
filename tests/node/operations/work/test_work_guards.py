"""What `tenure work` refuses, and what becomes of a command that races with its actor."""

import asyncio
import json
import logging

import pytest

from node import Settings, message, on
from node.entity_stores.store import MemoryEntityStore
from node.errors import MessageError
from node.jobs.queues import QueueEntry
from node.management.routes import Routes
from node.operations.work import commanding
from node.placement.entities import lifecycle
from node.storage.commits.cleaning import CLEAN_EVERY_S
from node.testkit import World
from tests.support.work_commands import Call, Do, Operator, Shop, app


@message("work-guards.enqueue-slowly")
class EnqueueSlowly:
    pass


class SlowShop(Shop):
    @on(EnqueueSlowly)
    async def enqueue_slowly(self, _request):
        self.jobs.enqueue("key", Call("second"))
        await asyncio.sleep(10)


@pytest.fixture
def operator(tmp_path, monkeypatch, capsys, caplog):
    caplog.set_level(logging.CRITICAL)
    vars(app).update(starts=[], seen=[], attempts=0, is_broken=True, cannot_start=False)
    store = MemoryEntityStore()

    def setup(system):
        sharding = system.cluster.sharding
        sharding.start(type_name="shop", actor=SlowShop, shard_count=4, idle_s=5)
        sharding.start(type_name="kept", actor=SlowShop, shard_count=1, remember=store)

    settings = Settings(downing="keep-majority")
    with World(seed=1, nodes="a", setup=setup, settings=settings) as world:
        yield Operator(world.until_all_up(), "a", tmp_path, monkeypatch, capsys)


def postponed_reminder(operator):
    """Return the row of a postponed reminder, whose entity has stopped."""
    operator.do("bill", "once", then_s=1.5)
    (work,) = operator.world.system("a").reporter.sources.persistence().work_tables.working
    operator.world["a"].call(lambda: work.lost(*work.failing.values(), 0, count=2))
    operator.world.run_for(s=10)
    (row,) = operator.items()
    assert row["member"] is None
    return row


def send(operator, action, row):
    """Begin a command, and return the task that gets its answer."""

    async def begin():
        order = {"name": row["name"], "item": row["item"]}
        return [asyncio.ensure_future(operator.post(f"/work/{action}", order))]

    return operator.world.run(begin(), node="a")[0]


def test_whole_job_queue_is_discarded_only_by_force(operator, monkeypatch):
    def check(self):
        raise MessageError("unknown format")

    operator.do("hook", "queue", then_s=10)
    (head,) = operator.items()
    monkeypatch.setattr(QueueEntry, "check", check)
    operator.do("hook", "nothing", then_s=1)
    (queue,) = operator.items("--status", "parked")
    assert "whole job queue" in operator.act("discard", queue, code=1)
    assert operator.items("--status", "failing")[0]["pending"] == 3
    operator.act("discard", queue, "--force")
    assert [(row["item"], row["pending"]) for row in operator.items()] == [(head["item"], 1)]
    app.is_broken = False
    operator.act("retry", head)
    assert (app.seen, operator.items()) == (["done"], [])


@pytest.mark.parametrize(("action", "seen"), [("cancel", ["cancelled"]), ("discard", [])])
def test_head_stays_while_a_suspended_handler_has_enqueued_behind_it(operator, action, seen):
    operator.do("hook", "call", then_s=1)
    (row,) = operator.items()
    operator.ask("shop/hook", EnqueueSlowly())
    operator.world.run_for(s=1)
    assert "has not returned" in operator.act(action, row, code=1)
    operator.world.run_for(s=10)
    assert app.seen == []
    operator.act(action, row)
    assert (app.seen, operator.items()) == ([*seen, "done"], [])


@pytest.mark.slow
def test_reminder_that_is_replaced_during_a_command_is_left_alone(operator, monkeypatch):
    async def read_slowly(*arguments):
        rows = await read_rows(*arguments)
        await asyncio.sleep(5)
        return rows

    read_rows = commanding.read_rows
    monkeypatch.setattr(commanding, "read_rows", read_slowly)
    answer = send(operator, "discard", postponed_reminder(operator))
    operator.world.run_for(s=1)
    operator.do("bill", "other", then_s=5)
    assert "has no such item" in json.loads(answer.result().body)["error"]
    app.is_broken = False
    operator.world.run_for(s=10)
    assert app.seen == ["other"]


@pytest.mark.slow
def test_confirmed_retry_survives_a_crash_before_its_attempt(operator):
    operator.do("hook", "call", then_s=10)
    (row,) = operator.items()
    app.cannot_start = True
    operator.act("retry", row)
    operator.world.crash("a")
    vars(app).update(is_broken=False, cannot_start=False)
    operator.world.start("a")
    operator.world.run_for(s=20)
    assert app.seen == ["done"]


def test_remembered_entity_that_a_command_starts_goes_on_running(operator, monkeypatch):
    monkeypatch.setattr(lifecycle, "RESTORED_TOGETHER", 1)
    monkeypatch.setattr(lifecycle, "RESTORE_PAUSE_S", 600.0)
    for name in ("first", "second"):
        operator.ask(f"kept/{name}", Do("call"))
    operator.world.run_for(s=1)
    operator.world.restart("a")
    operator.routes = Routes(operator.world.until_all_up().system("a"), str(operator.token_file))
    operator.world.run_for(s=1)
    app.starts.clear()
    operator.act("discard", *operator.items("kept/second"))
    assert app.starts == ["second"]


def test_stored_backoff_stays_listed_after_the_markers_are_swept(operator):
    operator.do("hook", "call", then_s=10)
    (row,) = operator.items()
    operator.world.skip(s=4 * CLEAN_EVERY_S)
    assert [each["item"] for each in operator.items()] == [row["item"]]
