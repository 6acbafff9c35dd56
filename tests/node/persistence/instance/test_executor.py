"""A new kind of effect, or of scheduling, needs only a `Call` and an `Executor`."""

import asyncio
import functools

import pytest

from node import ActorFailedError
from node.actors.call import Call
from node.persistence import service
from node.persistence.instance.executor import PersistentExecutor
from tests.node.persistence.accounts import Balance, Deposited, Run, RunAsync, account, ask, start


@pytest.mark.parametrize("amount", [5, 13])  # `apply` raises for 13
def test_an_emitted_effect_waits_for_the_commit_or_is_undone(world, amount):
    log, ref = [], account(world)

    def work(actor):
        Call.of(actor.context._cell).emit(lambda: log.append("done"), lambda: log.append("undone"))
        actor.persist(Deposited(amount))

    ask(world, ref, Balance())
    world.journal_faults().delay_s = 1.0
    asking = start(world, ref, Run(work))
    world.run_for(s=0.5)
    assert "done" not in log
    world.run_until(asking.done)
    assert log == ["undone" if amount == 13 else "done"]
    assert isinstance(asking.exception(), ActorFailedError) is (amount == 13)


def test_an_executor_can_run_an_ask_while_a_handler_is_suspended(world, monkeypatch):
    class Overtaking(PersistentExecutor):
        def ask_waits(self, delivery):
            if type(delivery.message) is Balance and self.transaction is not None:
                self.cell.runtime.ready(functools.partial(self.overtake, delivery))

        def overtake(self, delivery):
            cell, suspended = self.cell, self.transaction
            cell.mailbox.remove(delivery)
            self.run(delivery)
            cell.current, cell.reply_to, self.transaction = suspended.item, suspended, suspended

    async def work(actor):
        await asyncio.sleep(2)
        actor.persist(Deposited(5))
        actor.context.reply("slow")

    monkeypatch.setattr(service, "PersistentExecutor", Overtaking)
    ref = account(world)
    slow = start(world, ref, RunAsync(work))
    world.run_for(s=0.5)
    assert ask(world, ref, Balance(), timeout_s=1.0) == 0
    world.run_until(slow.done)
    assert (slow.result(), ask(world, ref, Balance())) == ("slow", 5)
