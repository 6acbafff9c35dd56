"""Job queues in a PostgreSQL journal."""

import asyncio

import pytest

from node import ActorSystem
from tests.node.jobs.scripts import adding, ended
from tests.node.persistence.accounts import Run
from tests.node.persistence.workers import Durable, Script
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


async def test_a_queue_goes_on_in_order_in_the_next_process_and_leaves_no_value(url, sql):
    async def work(_actor, request, _run):
        started.append(request.name)
        if request.name == "005" and started.count("005") == 1:
            await asyncio.Event().wait()

    def spawn(system):
        return system.spawn(Durable, "a", script, persistence_id="worker/a")

    def refill(actor):
        adding(["cleared"] * 3)(actor)
        assert actor.jobs.clear("q") == 3
        return adding(names[1:])(actor)

    def values():
        return int(*sql("SELECT count(*) FROM tenure_journal_values"))

    started, names, script = [], [f"{number:03}" for number in range(20)], Script(work)
    async with ActorSystem(journal=url) as system:
        first = Run(lambda actor: [adding(names[:1])(actor), refill(actor)])
        assert await spawn(system).ask(first, PATIENCE_S) == [1, 20]
        await until(lambda: "005" in started)
    assert (ended(script), values()) == (names[:5], 14)
    async with ActorSystem(journal=url) as system:
        ref = spawn(system)
        await until(lambda: len(script.ended) == len(names))
        assert await ref.ask(Run(lambda actor: len(actor.state.texts)), PATIENCE_S) == 20
    assert started == names[:6] + names[5:]
    assert (ended(script), values()) == (names, 0)
