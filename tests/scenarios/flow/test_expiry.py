"""An ask that has timed out becomes a dead letter wherever it waits, and frees its space."""

import asyncio
import logging

import pytest

from node import AskTimeoutError, Broadcast, PersistentActor, Pool, Router, message, on
from node.serialization.registry import Ask
from tests.scenarios.flow.jobs import KINDS, Job, Jobs, Worker, outcome
from tests.support.marks import slow


def ask_all(world, node, ref, count, timeout_s, **fields):
    async def run():
        asks = (ref.ask(Job(number, **fields), timeout_s) for number in range(count))
        return await asyncio.gather(*map(outcome, asks))

    return world.run(run(), node=node)


@pytest.mark.parametrize(("wait_s", "timeout_s"), [slow(0.01, 1.0), (0.1, 1.0), slow(0.02, 0.2)])
def test_overloaded_entity_stays_useful_and_recovers_at_once(wait_s, timeout_s):
    async def load(part, for_s):
        asks = []
        for _ in range(round(part * for_s / wait_s)):
            asks.append(asyncio.ensure_future(outcome(ref.ask(Job(0, wait_s), timeout_s))))
            await asyncio.sleep(wait_s / part)
        return asks

    with Jobs("a b") as world:
        ref = world.target("entity")[1]("b")
        during = world.run(load(2.0, 6), node="b")
        after = world.run(load(0.9, 4), node="b")
        world.run_for(s=2)
        answered = sum(ask.result() == "a" for ask in during)
        assert answered * wait_s >= 0.9 * 6
        assert all(ask.result() == "a" for ask in after[len(after) // 2 :])
        assert world.lost().keys() == {"EXPIRED"}


@pytest.mark.parametrize("node", ["a", "b"])
@pytest.mark.parametrize("kind", KINDS)
def test_asks_expire_behind_a_stuck_handler_and_free_the_mailbox(kind, node):
    with Jobs("a b", mailbox_max=3) as world:
        name, ref_on = world.target(kind)
        world["a"].call(ref_on("a").tell, Job(0, 10.0))
        world.run_for(s=0.1)
        failed = ask_all(world, node, ref_on(node), 3, 1.0, source="late")
        assert [type(each) for each in failed] == [AskTimeoutError] * 3
        world.run_for(s=0.3)
        assert world.lost() == {"EXPIRED": 3}
        assert ask_all(world, node, ref_on(node), 3, 20.0) == ["a"] * 3
        assert world.done[name, "late"] == []


def test_time_spent_in_a_buffer_counts_at_the_host():
    class Late(Worker):
        async def post_stop(self, reason):
            await asyncio.sleep(2.0)

    with Jobs(actor=Late) as world:
        world.target("singleton")
        world.begin_leave("a")
        world.run_for(s=0.2)
        ask_all(world, "c", world.one["c"], 5, 3.3, wait_s=1.0)
        world.run_for(s=6)
        assert world.done["one", ""] == [0, 1]
        assert world.lost() == {"EXPIRED": 3}


@pytest.mark.parametrize("kind", KINDS)
def test_asks_expire_in_a_buffer_and_free_it(kind):
    with Jobs("a", role="absent", buffer_size=3) as world:
        ref = world.one["a"] if kind == "singleton" else world.many["a"]["x"]
        for _ in range(2):
            assert {type(each) for each in ask_all(world, "a", ref, 3, 1.0)} == {AskTimeoutError}
        world.run_for(s=0.3)
        assert world.lost() == {"EXPIRED": 6}


def test_asks_expire_while_their_entity_waits_for_the_store():
    url = "sqlite:entities.db"
    with Jobs("a", remember=url) as world:
        world.entity_store_at(url).update = lambda *_, **__: asyncio.sleep(3600)
        ask_all(world, "a", world.many["a"]["x"], 3, 1.0)
        world.run_for(s=0.3)
        assert world.lost() == {"EXPIRED": 3}
        assert world.system("a").cluster.sharding.state()[0]["held"] == 0


def test_stashed_ask_expires_unless_it_has_been_answered():
    class Stasher(Worker):
        is_open = False

        async def job(self, msg):
            if msg.source == "open":
                self.is_open = True
                self.context.unstash_all()
            elif not self.is_open:
                if msg.source == "accepted":
                    self.context.reply("accepted")
                self.context.stash()
                return None
            return await super().job(msg)

    with Jobs("a b", actor=Stasher) as world:
        ref = world.target("plain")[1]("b")
        ask_all(world, "b", ref, 2, 1.0, source="late")
        assert ask_all(world, "b", ref, 1, 1.0, source="accepted") == ["accepted"]
        world.run_for(s=2)
        assert world.lost() == {"EXPIRED": 2}
        ask_all(world, "b", ref, 1, 1.0, source="open")
        world.run_for(s=0.1)
        assert (world.done["plain", "late"], world.done["plain", "accepted"]) == ([], [0])


@pytest.mark.parametrize("size", [1_000, 40_000, 400_000])
def test_asks_expire_in_the_send_queue_without_harming_other_messages(size, monkeypatch):
    monkeypatch.setattr("node.testkit.transport.FLYING_BYTES_MAX", 1)
    with Jobs("a b") as world:
        name, ref_on = world.target("plain")
        other = world.target("entity")[1]("b")
        assert world.run(world.one["b"].ask(Job()), node="b") == "a"
        world.pause("a", s=1.0)
        world["b"].call(other.tell, Job())  # fills the socket
        world.run_for(s=0.05)
        ask_all(world, "b", ref_on("b"), 5, 0.2, source="late", data=bytes(size))
        world["b"].call(ref_on("b").tell, Job(7))  # uses the names that the first ask defined
        world.run_for(s=0.4)
        assert world.lost() == {"EXPIRED": 5}
        lanes = world.system("b").cluster.state()["lanes"]
        assert sum(lane["waiting_bytes"] for lane in lanes if lane["lane"] == "data") < 1_000
        world.run_for(s=1.0)
        assert (world.done[name, "late"], world.done[name, ""]) == ([], [7])


def test_expired_asks_are_handled_with_the_opt_out():
    with Jobs("a b", settings={"keep_expired_asks": True}) as world:
        name, ref_on = world.target("entity")
        ask_all(world, "b", ref_on("b"), 5, 1.0, wait_s=0.6)
        world.run_for(s=3)
        assert world.done[name, ""] == list(range(5))
        assert world.lost() == {}


@message("flow.deposit", idempotency_key="key")
class Deposit(Ask[int]):
    key: str


@message("flow.deposited")
class Deposited:
    pass


class Account(PersistentActor[int]):
    def __init__(self, name, world):
        self.state = 0

    def apply(self, event: Deposited):
        self.state += 1

    @on(Job)
    async def job(self, msg):
        await asyncio.sleep(msg.wait_s)
        return "a"

    @on(Deposit)
    def deposit(self, msg):
        self.persist(Deposited())
        return self.state


def test_expired_ask_and_its_copies_do_not_use_up_their_idempotency_key():
    with Jobs("a b", actor=Account) as world:
        ref = world.one["b"]
        world.run(ref.ask(Job()), node="b")
        world["b"].call(ref.tell, Job(0, 4.0))
        late = world.run(outcome(ref.ask(Deposit("late"), 3.0)), node="b")
        assert isinstance(late, AskTimeoutError)
        world.run_for(s=2)
        assert world.lost() == {"EXPIRED": 2}
        keys = ("other", "late", "late")
        assert [world.run(ref.ask(Deposit(key)), node="b") for key in keys] == [1, 2, 2]


def test_growing_mailbox_is_logged_and_counted_as_it_doubles(caplog):
    with Jobs("a b") as world, caplog.at_level(logging.WARNING):
        ref = world.target("entity")[1]("b")
        for _ in range(5):
            world["b"].call(lambda: [ref.tell(Job(0, 3600)) for _ in range(600)])
            world.run_for(s=6)
        lines = [each for each in caplog.records if "mailbox is growing" in each.getMessage()]
        assert [(each.path, each.messages) for each in lines] == [
            (ref.path, 1199),
            (ref.path, 2399),
        ]
        assert world.count("a", "long mailboxes") == 2


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_overloaded_recipient_stays_useful_through_a_rolling_restart(kind):
    async def load():
        for number in range(3_000):
            asks.append(asyncio.ensure_future(outcome(ref.ask(Job(number, 0.02), 1.0))))
            await asyncio.sleep(0.01)

    with Jobs() as world:
        name, ref_on = world.target(kind)
        ref, asks, began = ref_on("c"), [], world.now
        task = world.begin("c", load())
        for node in "ab":
            world.run_for(s=4)
            assert world.leave(node).exit_code == 0
            world.restart(node)
            world.until_all_up()
        assert world.now - began < 30
        world.run_until(task.done)
        world.run_for(s=2)
        assert sum(isinstance(ask.result(), str) for ask in asks) >= 0.95 * 1_500
        dead = [letter.message.number for letter in world.dead_letters]
        assert sorted(world.done[name, ""] + dead) == list(range(3_000))


@pytest.mark.parametrize("node", ["a", "b"])
def test_answered_broadcast_still_reaches_a_slow_routee(node):
    class Routee(Worker):
        def __init__(self, world):
            super().__init__(names.pop(), world)

        async def pre_start(self):
            await asyncio.sleep(3.0 if self.name == "slow" else 0.0)

    names = ["slow", "fast"]
    with Jobs("a b") as world:
        pool = Pool(Routee, (world,), count=2)
        address = world.spawn(Router, pool, Broadcast(), name="pool", node="a").address
        assert ask_all(world, node, world.system(node).resolve(address), 1, 1.0) == ["a"]
        world.run_for(s=4)
        assert world.done["slow", ""] == world.done["fast", ""] == [0]
        assert world.lost() == {}
