"""Asks that wait in a backlog do not add to it, and a lost one is still repeated."""

import asyncio

from node import Actor, Ask, message, on
from node.actors.calls import retrying
from node.actors.calls import slow_replies as backlog
from node.actors.calls.copies import Copy
from node.actors.calls.pending_call import PendingCall
from node.testkit import World
from tests.node.persistence.accounts import start

WORK_S = 0.02


@message("repeats.look", read_only=True)
class Look(Ask[int]):
    number: int


@message("repeats.report", read_only=True)
class Report(Ask[None]):
    pass


@message("repeats.stall")
class Stall:
    s: float


class Shelf(Actor):
    """Leaves the first copy of a negative number unanswered."""

    def __init__(self, handled):
        self.handled = handled

    @on(Stall)
    async def stall(self, stall):
        await asyncio.sleep(stall.s)

    @on(Report)
    async def report(self, _report):
        await asyncio.sleep(1.5)

    @on(Look)
    async def look(self, look):
        self.handled.append(look.number)
        await asyncio.sleep(WORK_S)
        if look.number < 0 and self.handled.count(look.number) == 1:
            return self.context.forward(self.context.spawn(Mute))
        return look.number


class Mute(Actor):
    async def receive(self, _message):
        await asyncio.sleep(3600)


def shelf(world, handled):
    return world.system("a").resolve(world.spawn(Shelf, handled, node="b").address)


def offer(world, ref, per_s, for_s):
    asks = []
    for number in range(int(per_s * for_s)):
        asks.append(start(world, ref, Look(number), "a", 60))
        world.run_for(s=1 / per_s)
    return asks


def test_asks_are_repeated_during_a_stall_but_not_while_its_backlog_drains(monkeypatch):
    """The simulator does not charge for a copy, so the test counts them."""
    copies, send = [], Copy.send
    monkeypatch.setattr(Copy, "send", lambda *args: copies.append(send(*args)))
    with World(1, 2).until_all_up() as world:
        ref, per_s, stall_s = shelf(world, []), 0.8 / WORK_S, 4.0
        world["a"].call(ref.tell, Stall(stall_s))
        asks = offer(world, ref, per_s, for_s=12)
        world.run_until(lambda: all(each.done() for each in asks))
        assert [each.result() for each in asks] == list(range(len(asks)))
        assert 0 < len(copies) - len(asks) <= 1.1 * per_s * (stall_s - retrying.SILENCE_S)


def test_a_lost_ask_is_repeated_in_time_beside_a_slow_handler_and_after_a_backlog():
    with World(1, 2).until_all_up() as world:
        ref, other = shelf(world, []), shelf(world, [])
        world["a"].call(ref.tell, Stall(10.0))
        asks = offer(world, ref, per_s=20, for_s=1)
        world.run_until(lambda: all(each.done() for each in asks))
        for _ in range(20):
            start(world, other, Report(), "a", 60)
        world.run_for(s=15)
        lost = start(world, ref, Look(-1), "a", 60)
        world.run_for(s=retrying.SILENCE_S + 0.5)
        assert lost.result() == -1


def test_waiting_asks_check_their_routes_at_a_bounded_rate(monkeypatch):
    monkeypatch.setattr(backlog, "CHECKS_PER_S_MAX", 100)
    checks, expire = [], PendingCall.expire
    monkeypatch.setattr(PendingCall, "expire", lambda ask: checks.append(expire(ask)))
    with World(1, 2).until_all_up() as world:
        ref = shelf(world, [])
        world["a"].call(ref.tell, Stall(10.0))
        asks = [start(world, ref, Look(number), "a", 8) for number in range(200)]
        world.run_for(s=2)
        checks.clear()
        world.run_for(s=4)
        assert 0 < len(checks) <= 4 * 100
        world.run_for(s=2.2)
        assert all(each.exception() for each in asks)
        assert world.system("a").runtime.backlog.check_s() == backlog.CHECK_S
