"""`World(interrupt=True)` exposes code that is unsafe to repeat, and nothing else."""

import asyncio

import pytest

from examples.shop import actors as shop
from node import Entity, command
from tests.scenarios.persistence.repeats.rig import Scripted, Wallet, cluster
from tests.scenarios.persistence.repeats.test_handlers import WAYS, Handler, handling, send
from tests.support.marks import slow_after_first


async def reads_again(actor, run):
    if cents := sum(await actor.wallet.entries()):
        await actor.wallet.add.options(key=f"{run.key}/take")(-cents)
        await run.commit(actor.add.options(key=f"{run.key}/give").message(cents))


async def commits_again(actor, run):
    await run.commit(actor.add.message(100))


async def changes_arguments(actor, run):
    await run.step("give", lambda: run.commit(actor.add.message(100, str(actor.context.now()))))


async def with_steps(actor, run):
    if cents := sum(await run.step("read", actor.wallet.entries)):
        async with asyncio.TaskGroup() as group:
            group.create_task(run.step("take", actor.wallet.add, -cents))
            group.create_task(run.step("give", run.commit, actor.add.message(cents)))


@pytest.mark.parametrize("seed", slow_after_first(range(3)))
@pytest.mark.parametrize("script", [reads_again, commits_again, changes_arguments, with_steps])
def test_only_a_safe_job_gives_the_same_result(script, seed):
    for interrupt in (False, True):
        with cluster(script=script, seed=seed, interrupt=interrupt) as rig:
            rig.call(rig.of(Wallet).add(100))
            rig.begin("limited")
            assert (rig.end().outcome, rig.world.failures) == ("done", [])
            assert (rig.entries(cls=Scripted) == [100]) == (script is with_steps or not interrupt)


@pytest.mark.parametrize("way", ["call", *WAYS])
@pytest.mark.parametrize("is_safe", [True, False])
def test_only_a_safe_handler_gives_the_same_result(is_safe, way):
    async def body(actor):
        note = "" if is_safe else str(actor.context.now())
        try:
            await asyncio.gather(*(actor.wallet.add(1, note) for _ in range(3)))
        finally:
            await actor.wallet.add(2)

    with handling(body, interrupt=True) as rig:
        faults = rig.world.journal_faults("a")
        faults.delay_s = faults.reply_delay_s = 0  # so that only the interruption takes time
        send(rig, way)
        rig.world.run_for(s=2)
        assert (rig.entries(cls=Handler), rig.world.failures) == ([0], [])
        assert (rig.entries() == [1, 1, 1, 2]) == is_safe


def test_a_plain_handler_runs_in_two_instances_and_commits_once():
    mails = []

    class Greeter(Entity[int], name="repeats-greeter"):
        @command
        def greet(self) -> int:
            mails.append(self)
            self.state += 1
            return self.state

    with cluster(Greeter, interrupt=True) as rig:
        assert (rig.call(rig.of(Greeter).greet()), len(set(mails))) == (1, 2)


def test_the_shop_charges_an_order_once(monkeypatch, tmp_path):
    monkeypatch.setenv("GATEWAY_DB", str(tmp_path / "gateway.db"))
    with cluster(shop.setup, interrupt=True) as rig:
        cart = rig.of(shop.Cart)
        for number in (1, 2):
            rig.call(cart.add_item(next(iter(shop.PRICES)), 2))
            order = rig.call(cart.check_out())
            rig.world.run_for(s=2)
            assert rig.call(rig.of(shop.Payment, order.order_id).charge.result("charge")) == number
        assert (rig.world.failures, rig.warned()) == ([], 0)
