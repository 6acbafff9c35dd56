"""An account with queries that are slow or misbehave, and its cluster."""

import asyncio

from node import Actor, Ask, Settings, message, on
from node.testkit import World
from tests.node.persistence.accounts import Deposit, Deposited, Ring


@message("query.look", read_only=True)
class Look(Ask[int]):
    misdeed: str = ""


@message("query.slow")
class Slow(Ask[None]):
    for_s: float


MISDEEDS = {
    "": lambda actor: None,
    "persist": lambda actor: actor.persist(Deposited(1)),
    "remind": lambda actor: actor.reminders.once("r", 1, Ring("r")),
    "change": lambda actor: setattr(actor.state, "balance", 99),
    "publish": lambda actor: actor.news.publish(Ring("r")),
    "start": lambda actor: actor.jobs.start("j", Ring("r")),
    "send": lambda actor: actor.outbox.send(actor.context.self, Ring("r")),
    "raise": lambda actor: 1 / 0,
}


class Looking(Actor):
    @on(Look)
    def look(self, query):
        self.log.append("look")
        MISDEEDS[query.misdeed](self)
        return self.state.balance

    @on(Slow)
    async def slow(self, command):
        await asyncio.sleep(command.for_s)
        self.deposit(Deposit(10))


def cluster(cls, log, refs):
    def setup(system):
        singletons = system.cluster.singleton
        refs[system.settings.name] = singletons.start(type_name="s", actor=cls, args=("", log))

    settings = Settings(downing="keep-majority")
    return World(seed=1, nodes="a b c", setup=setup, settings=settings)


def refer(world, refs, caller):
    return world.client().singleton("s") if caller == "client" else refs[caller]
