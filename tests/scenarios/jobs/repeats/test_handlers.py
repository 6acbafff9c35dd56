"""The inner calls of a handler that runs again."""

import asyncio
import contextlib

import pytest

from node import (
    Actor,
    ActorFailedError,
    Ask,
    AskTimeoutError,
    Entity,
    command,
    current_key,
    in_retry,
    message,
    on,
    ref_of,
)
from tests.scenarios.jobs.repeats.handlers import WAYS, Handler, handling, send
from tests.scenarios.jobs.repeats.rig import ClosedError, Wallet, cluster
from tests.support.marks import slow_after_first


@pytest.mark.parametrize("fault", slow_after_first(["leave", "crash"]))
@pytest.mark.parametrize("way", slow_after_first(["call", *WAYS]))
def test_an_interrupted_handler_repeats_no_call_and_does_not_clean_up(way, fault):
    keys = []

    async def body(actor):
        keys.append(current_key())
        amounts = [1, 1, 2] if len(keys) == 1 else [2, 1, 1]
        await asyncio.gather(*map(actor.wallet.add, amounts))
        try:
            await asyncio.sleep(8)
        except asyncio.CancelledError:
            await actor.wallet.add(-4)
            raise

    with handling(body) as rig:
        send(rig, way)
        rig.world.run_for(s=1)
        rig.restart(fault)
        rig.world.run_for(s=30)
        assert (rig.entries(), rig.entries(cls=Handler)) == ([1, 1, 2], [0])
    assert keys == [keys[0]] * 2


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["leave", "crash", "pause", "pause with tells"])
def test_calls_count_once_when_one_of_three_members_fails(fault):
    runs, names = [], [str(number) for number in range(12)]

    async def body(actor):
        runs.append(actor.context.entity_id)
        await actor.wallet.add(1)
        try:
            await asyncio.sleep(8 if fault == "leave" else 0.5)
        except asyncio.CancelledError:
            await actor.wallet.add(-1)
            raise

    with handling(body, nodes="a b c") as rig:
        handlers = [rig.of(Handler, name) for name in names]
        for name in names:
            assert rig.entries(name) == rig.entries(name, Handler) == []
        rig.world.run_for(s=3)
        for each in handlers:
            if "tells" in fault:
                rig.world["web"].call(ref_of(each).tell, each.handle.message())
            rig.start(each.add(0) if "tells" in fault else each.handle())
        rig.world.run_for(s=0.2)
        rig.world.pause("b", s=1) if "pause" in fault else getattr(rig.world, fault)("b")
        rig.world.run_for(s=20)
        assert len(runs) > len(names)
        assert [rig.entries(name) for name in names] == [[1]] * len(names)


def test_a_caller_that_repeats_its_own_key_continues_the_execution():
    async def body(actor):
        with contextlib.suppress(ClosedError):
            await actor.wallet.add(-1)  # it stays refused, although the wallet is filled next
        await actor.wallet.add(5)
        await asyncio.sleep(8)

    with handling(body) as rig:
        with pytest.raises(AskTimeoutError):
            rig.call(rig.of(Handler).handle.options(key="k", timeout_s=1)())
        rig.restart()
        rig.call(rig.of(Handler).handle.options(key="k")())
        assert rig.entries() == [5]


@pytest.mark.parametrize("way", slow_after_first([*WAYS, "own key"]))
def test_a_retry_repeats_the_calls_of_a_block_also_on_its_next_host(way):
    runs = []

    async def body(actor):
        runs.append(await actor.wallet.add.options(key=current_key())(100))
        with in_retry("repeat"):
            await actor.wallet.add(1)
            if len(runs) == 1:
                await actor.wallet.add(-1)
                raise ConnectionError

    with handling(body) as rig:
        keyed = rig.of(Handler).handle.options(key="k")
        if way == "own key":
            with pytest.raises(ActorFailedError):
                rig.call(keyed())
        else:
            send(rig, way)
            rig.world.run_until(lambda: rig.world.failures)
        rig.world.run_for(s=0.1)
        rig.restart("crash")
        rig.call(keyed()) if way == "own key" else rig.world.run_for(s=20)
        assert rig.entries() == [100, 1, -1, 1]


def test_each_run_of_a_reminder_makes_its_own_calls():
    with handling(lambda actor: actor.wallet.add(1)) as rig:
        send(rig, "every")
        rig.world.run_for(s=25)
        rig.restart()
        rig.world.run_for(s=22)
        assert len(rig.entries()) == len(rig.entries(cls=Handler)) >= 4


@pytest.mark.slow
def test_the_key_of_a_handler_holds_for_as_long_as_it_is_retried(short_receipts):
    async def body(actor):
        await actor.wallet.add.options(key=current_key())(1)
        if rig.world.now < 250:
            raise ClosedError

    with handling(body) as rig:
        send(rig, "reminder")
        rig.world.run_for(s=320)
        assert (rig.entries(), rig.entries(cls=Handler)) == ([1], [0])


def test_a_stashed_message_gets_new_replies_in_a_block():
    async def body(actor):
        with in_retry("repeat"):
            total = await actor.wallet.add(1)
        if total < 3:
            actor.context.stash()
            actor.context.unstash_all()

    with handling(body) as rig:
        rig.call(rig.of(Handler).handle.options(timeout_s=1)())
        assert rig.entries() == [1, 1, 1]


def test_there_is_no_key_outside_an_execution():
    with pytest.raises(RuntimeError, match="in a command"):
        current_key()


def test_an_actor_without_a_journal_is_warned():
    @message("repeats.buy", idempotency_key="order")
    class Buy(Ask[int]):
        order: str

    class Plain(Actor):
        @on(Buy)
        async def buy(self, _buy):
            return await self.context.entities(Wallet)["x"].add(1)

    with cluster(
        lambda system: system.cluster.singleton.start(type_name="plain", actor=Plain)
    ) as rig:
        assert rig.call(rig.client.singleton("plain").ask(Buy("7"), 30)) == 1
        assert rig.warned("Plain", "Wallet.add", "key=") == 1


def test_a_declared_rename_keeps_the_key_of_an_inner_call():
    def release(is_new):
        class Meter(Entity[int], name="repeats-meter"):
            if is_new:

                @command(former={"count": "units"})
                def add(self, units: int) -> int:
                    self.state += units
                    return self.state
            else:

                @command
                def add(self, count: int) -> int:
                    self.state += count
                    return self.state

            @command
            async def use(self) -> int:
                return await asyncio.sleep(8, await self.context.entities(Meter)["total"].add(5))

        return Meter

    with cluster(release(False)) as rig:
        using = rig.start(rig.of(rig.classes[0]).use())
        rig.world.run_for(s=1)
        rig.classes = [release(True)]
        rig.restart()
        rig.world.run_until(using.done, within_s=30)
        assert using.result() == 5


def test_entities_that_get_the_same_key_make_different_inner_calls():
    async def body(self):
        await self.context.entities(Wallet)["shared"].add(1)

    with handling(body) as rig:
        for name in "xy":
            rig.call(rig.of(Handler, name).handle.options(key="checkout")())
        assert rig.entries("shared") == [1, 1]
