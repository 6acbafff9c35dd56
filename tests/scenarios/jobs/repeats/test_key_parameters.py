"""A command with `key=` takes effect once per key, whichever way it is called."""

import asyncio

import pytest

from node import Entity, PersistentEntity, Run, command, job, query
from tests.scenarios.jobs.repeats.rig import Unkeyed, Wallet, cluster
from tests.support.marks import slow_after_first

WAYS = ["inline", "async inline", "reminder", "every", "timer", "outbox", "commit", "later inline"]


class Ways:
    @command(key="invoice")
    def settle(self, invoice: str) -> int:
        self.count()
        return self.state

    @command(key="invoice")
    def remind(self, invoice: str) -> None:
        self.count()

    @command
    async def awaiting(self, invoice: str) -> int:
        await asyncio.sleep(0.1)
        return self.settle.inline(invoice)

    @command
    def again(self, way: str, invoice: str) -> None:
        call = self.settle.message(invoice)
        if way == "inline":
            assert self.settle.inline(invoice) == self.settle.inline(invoice)
        elif way == "later inline":
            self.reminders.once("due", 1, self.again.message("inline", invoice))
        elif way in ("reminder", "every"):
            (self.reminders.every if way == "every" else self.reminders.once)("due", 1, call)
        elif way == "timer":
            self.context.timers.once("due", 1, call)
        elif way == "outbox":
            self.outbox.send(self.context.entities(type(self))["x"], call)
        else:
            self.later.start("later", invoice)

    @job
    async def later(self, run: Run, invoice: str) -> None:
        await run.commit(self.settle.message(invoice))

    @query
    def payments(self) -> int:
        return self.state


class Billing(Ways, Entity[int], name="repeats-billing"):
    def count(self):
        self.state += 1


class Sourced(Ways, PersistentEntity[int], name="repeats-sourced"):
    def __init__(self, entity_id):
        self.state = 0

    def apply(self, event):
        self.state += 1

    def count(self):
        self.persist(Unkeyed(1))


def settle(rig, billing, way, invoice):
    rig.call(billing.awaiting(invoice) if way == "async inline" else billing.again(way, invoice))
    rig.world.run_for(s=2.5)


@pytest.mark.parametrize("cls", slow_after_first([Billing, Sourced]))
@pytest.mark.parametrize("restarts", slow_after_first([False, True]))
@pytest.mark.parametrize("way", WAYS)
def test_a_key_holds_in_either_order(way, restarts, cls):
    with cluster(cls) as rig:
        billing = rig.of(cls)
        assert rig.call(billing.settle("first")) == 1
        if restarts:
            rig.restart()
        settle(rig, billing, way, "first")
        settle(rig, billing, way, "second")
        assert rig.call(billing.payments()) == 2
        assert (rig.call(billing.settle("second")), rig.world.failures) == (2, [])


@pytest.mark.parametrize("way", ["inline", "reminder", "timer"])
def test_two_commands_may_still_share_a_key_if_one_has_no_caller(way):
    with cluster(Billing) as rig:
        billing = rig.of(Billing)
        rig.call(billing.remind("first"))
        settle(rig, billing, way, "first")
        settle(rig, billing, way, "second")
        for invoice in ("second", "second", "first"):
            rig.call(billing.remind(invoice))
        assert (rig.call(billing.payments()), rig.warned("settle", "key=")) == (4, 1)


def test_two_commands_that_share_a_key_do_not_share_their_inner_calls():
    class Dunning(Entity[None], name="repeats-dunning"):
        @command
        def begin(self) -> None:
            self.reminders.once("due", 0, self.remind.message("7"))

        @command(key="invoice")
        async def remind(self, invoice: str) -> None:
            await self.context.entities(Wallet)["x"].add(1)

        @command(key="invoice")
        async def close(self, invoice: str) -> None:
            await self.context.entities(Wallet)["x"].add(1)

    with cluster(Dunning) as rig:
        rig.call(rig.of(Dunning).begin())
        rig.world.run_for(s=1)
        rig.call(rig.of(Dunning).close("7"))
        assert rig.entries() == [1, 1]
