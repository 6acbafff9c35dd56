"""Each message has its own copy of the actor's context variables."""

import asyncio
from contextvars import ContextVar

import pytest

from node import Actor, Ask, DurableActor, Settings, message, on
from node.testkit import World

user = ContextVar("user", default="guest")
tenant = ContextVar("tenant", default="none")


@message("variables.visit")
class Visit(Ask[str]):
    name: str
    how: str


@message("variables.look", read_only=True)
class Look(Ask[str]):
    name: str


def sign_in(name):
    if name:
        user.set(name)
        tenant.set("own")


def seen():
    return f"{user.get()}@{tenant.get()}"


class Visited:
    async def pre_start(self):
        tenant.set("hook")

    @on(Visit)
    def visit(self, visit):
        if visit.how != "async":
            sign_in(visit.name)
        return seen() if visit.how == "plain" else self.later(visit)

    async def later(self, visit):
        if visit.how == "async":
            sign_in(visit.name)
        await asyncio.sleep(0.01)
        return await asyncio.create_task(self.in_a_task())

    async def in_a_task(self):
        return seen()

    @on(Look)
    def look(self, look):
        sign_in(look.name)
        return seen()


class Plain(Visited, Actor):
    pass


class Durable(Visited, DurableActor[int]):
    state = 0


@pytest.mark.parametrize("cls", [Plain, Durable])
def test_no_message_sees_the_values_of_another(cls):
    """Covers I-953. The queries of a persistent actor overtake its suspended handlers."""
    hows = ["plain", "async", "wrapped"]
    asks = [
        Visit(name, how)
        for first in hows
        for then in hows
        for name, how in (("ann", first), ("", then))
    ]
    asks += [Look("ann"), Look("")] * 2

    async def visit(system):
        ref = system.cluster.singleton.start(type_name="page", actor=cls)
        await ref.ask(Look(""), 30)
        return await asyncio.gather(*map(ref.ask, asks))

    with World(1, "a", settings=Settings()) as world:
        replies = world.run(visit(world.until_all_up().system("a")), node="a")
    assert replies == ["ann@own" if each.name else "guest@hook" for each in asks]
