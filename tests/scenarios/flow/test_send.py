"""`send` slows its caller down to the recipient's pace, and delivers or raises."""

import asyncio

import pytest

from node import (
    ActorSystem,
    Broadcast,
    DeadActorError,
    MailboxFullError,
    PersistentActor,
    Pool,
    Resume,
    RoundRobin,
    Router,
    SendTimeoutError,
    SettingsError,
    on,
)
from tests.scenarios.flow.jobs import KINDS, Job, Jobs, Producer, Worker, outcome
from tests.support.marks import slow, slow_after_first

SMALL = {"send_window_bytes": 64 * 1024}  # about 60 small messages
WINDOW = 64


class Saver(Worker):
    async def post_stop(self, reason):
        await asyncio.sleep(1.0)


@pytest.mark.parametrize("node", [slow("a"), "b"])
@pytest.mark.parametrize("kind", [*KINDS, "plain"])
def test_slow_recipient_holds_about_one_window_with_default_settings(kind, node):
    with Jobs("a b") as world:
        name, ref_on = world.target(kind)
        producer = Producer(world, node, ref_on(node), 10**5, wait_s=0.1, data=bytes(10_000))
        world.run_for(s=8)
        done = world.done[name, node]
        assert done == list(range(len(done)))
        assert len(done) >= 78
        assert 10 < producer.sent - len(done) <= 100
        assert world.lost() == {}
        assert world.count(node, "sends delayed") > 0
        assert world.count(node, "sends unconfirmed") == 0


def test_router_passes_the_backpressure_of_its_routees_on():
    with Jobs("a b", settings=SMALL) as world:
        pool = Pool(Worker, ("routee", world), count=2)
        address = world.spawn(Router, pool, RoundRobin(), name="pool", node="a").address
        producer = Producer(world, "b", world.system("b").resolve(address), 10**5, wait_s=0.1)
        world.run_for(s=3)
        assert 50 < len(world.done["routee", "b"]) >= producer.sent - WINDOW - 2


@pytest.mark.parametrize("node", ["a", "b"])
def test_persistent_parent_passes_on_the_backpressure_of_its_child(node):
    class Parent(PersistentActor[None]):
        def pre_start(self):
            self.child = self.context.spawn(Worker, "child", world)

        def receive(self, msg):
            self.context.forward(self.child)
            if msg.number < 2 * WINDOW:
                raise ValueError("the forward is discarded, and must give its credit back")

    with Jobs("a b", settings=SMALL) as world:
        address = world.spawn(Parent, persistence_id="p", supervision=Resume(), node="a").address
        world.run_for(s=0.1)
        producer = Producer(world, node, world.system(node).resolve(address), 3000, wait_s=0.1)
        world.run_for(s=3)
        done = world.done["child", node]
        assert done == list(range(2 * WINDOW, 2 * WINDOW + len(done)))
        assert 20 < len(done) >= producer.sent - 3 * WINDOW - 2


@pytest.mark.parametrize("order", ["slow fast", "fast slow"])
def test_broadcast_passes_on_the_backpressure_of_its_slowest_routee(order):
    class Routee(Worker):
        def __init__(self, world):
            super().__init__(names.pop(0), world)

        @on(Job)
        async def job(self, msg):
            await asyncio.sleep(0.1 if self.name == "slow" else 0.001)
            await super().job(msg)

    names = order.split()
    with Jobs("a b", settings=SMALL) as world:
        pool = Pool(Routee, (world,), count=2)
        address = world.spawn(Router, pool, Broadcast(), name="pool", node="a").address
        producer = Producer(world, "b", world.system("b").resolve(address), 300)
        world.run_for(s=3)
        assert 25 < len(world.done["slow", "b"]) >= producer.sent - WINDOW - 2
        assert producer.sent > WINDOW + 20


@pytest.mark.parametrize("kind", KINDS)
def test_nothing_is_lost_or_reordered_while_the_host_leaves(kind):
    with Jobs(actor=Saver, buffer_size=5, settings=SMALL) as world:
        name, ref_on = world.target(kind)
        producers = [Producer(world, node, ref_on(node), 400, wait_s=0.002) for node in "bc"]
        world.run_for(s=0.1)
        world.leave("a")
        world.run_for(s=5)
        assert [each.task.result() for each in producers] == [None, None]
        assert world.done[name, "b"] == world.done[name, "c"] == list(range(400))
        assert world.lost() == {}


def test_burst_to_cold_remembered_entities_waits_for_the_store():
    url = "sqlite:entities.db"
    window = {"send_window_bytes": 4096}
    with Jobs("a b", remember=url, buffer_size=5, settings=window) as world:
        store, sent = world.entity_store_at(url), []
        update = store.update

        async def slow_update(*args, **changes):
            await asyncio.sleep(2.0)
            await update(*args, **changes)

        async def burst():
            for number in range(400):
                await world.many["b"][str(number)].send(Job())
                sent.append(number)

        store.update = slow_update
        task = world.begin("b", burst())
        world.run_for(s=1.5)
        assert 100 < len(sent) <= 128, "the type's budget bounds the messages to distinct entities"
        world.run_until(task.done)
        world.run_for(s=5)
        assert len(world.done) == 400
        assert world.lost() == {}


def test_stuck_entities_do_not_delay_the_others():
    with Jobs("a b", settings=SMALL) as world:
        many = world.many["b"]
        for number in range(60):
            Producer(world, "b", many[f"stuck-{number}"], 10**5, wait_s=3600)
            world.run_for(s=0.01)
        producer = Producer(world, "b", many["quick"], 200)
        world.run_for(s=1)
        assert producer.task.done()
        assert world.done["quick", "b"] == list(range(200))


@pytest.mark.parametrize("kind", slow_after_first(reversed(KINDS)))
def test_mailbox_max_refuses_tells_and_asks_and_delays_sends(kind):
    with Jobs("a b", mailbox_max=3) as world:
        name, ref_on = world.target(kind)
        ref = ref_on("b")
        for number in range(6):
            world["b"].call(ref.tell, Job(number, 1.0, "told"))
            world.run_for(s=0.01)
        assert isinstance(world.run(outcome(ref.ask(Job())), node="b"), MailboxFullError)
        assert world.lost() == {"MAILBOX_FULL": 3}
        local = Producer(world, "a", ref_on("a"), 20, wait_s=0.01)
        remote = Producer(world, "b", ref, 1_100, wait_s=0.01)
        world.run_for(s=0.5)
        assert local.sent == 3
        world.run_until(remote.task.done)
        assert len(world.done[name, "b"]) >= 1_100 - 4, "the sender has learnt the limit"
        world.run_for(s=1)
        assert world.done[name, "a"] == list(range(20))
        assert world.done[name, "b"] == list(range(1_100))
        assert world.lost() == {"MAILBOX_FULL": 3}


@pytest.mark.parametrize("limit", slow_after_first([0, -1, 1.5, True, "3"]))
def test_invalid_mailbox_max_is_refused_at_the_start(limit):
    with Jobs("a") as world:
        cluster = world.system("a").cluster
        for start, args in (
            (cluster.singleton.start, ("x", world)),
            (cluster.sharding.start, (world,)),
        ):
            with pytest.raises(SettingsError, match=f"mailbox_max={limit!r}"):
                world["a"].call(start, type_name="x", actor=Worker, args=args, mailbox_max=limit)


@pytest.mark.parametrize("kind", KINDS)
def test_send_without_a_host_times_out_and_sends_nothing(kind):
    with Jobs("a", role="absent", buffer_size=2, settings=SMALL) as world:
        ref = world.one["a"] if kind == "singleton" else world.many["a"]["x"]
        producer = Producer(world, "a", ref, 10**5)
        world.run_for(s=1)
        late = world.run(outcome(ref.send(Job(-1), timeout_s=10)), node="a")
        assert isinstance(late, SendTimeoutError)
        assert 2 < producer.sent <= WINDOW
        assert world.lost() == {}


@pytest.mark.parametrize("node", ["a", "b"])
def test_send_raises_once_its_recipient_has_stopped(node):
    with Jobs("a b", settings=SMALL) as world:
        name, ref_on = world.target("plain")
        producer = Producer(world, node, ref_on(node), 10**5, wait_s=0.01)
        world.run_for(s=0.2)
        world.stop(ref_on("a"), node="a")
        world.run_for(s=3)
        assert isinstance(producer.task.exception(), DeadActorError)
        assert len(world.done[name, node]) + len(world.dead_letters) - producer.sent in (0, 1)


@pytest.mark.parametrize("silent", [slow(False), True])
@pytest.mark.parametrize("kind", slow_after_first(reversed(KINDS)))
def test_sender_continues_after_the_host_crashed_with_its_credits(kind, silent):
    with Jobs(settings=SMALL) as world:
        name, ref_on = world.target(kind)
        producer = Producer(world, "c", ref_on("c"), 300, wait_s=0.01)
        world.run_for(s=0.2)
        world.crash("a", silent=silent)
        world.run_until(producer.task.done)
        world.run_for(s=30)
        done = world.done[name, "c"]
        assert done[-1] == 299
        assert len(done) >= 300 - 2 * WINDOW - 1


def test_credits_whose_reports_were_lost_are_recovered(monkeypatch):
    with Jobs("a b", settings=SMALL) as world:
        name, ref_on = world.target("plain")
        with monkeypatch.context() as patch:
            patch.setattr("node.network.remote.links.Links.notify", lambda *_: False)
            producer = Producer(world, "b", ref_on("b"), 200)
            world.run_for(s=0.5)
            assert producer.sent <= WINDOW
        world.run_for(s=3)
        assert world.done[name, "b"] == list(range(200))


def test_paused_host_keeps_its_senders_waiting_until_it_is_unreachable():
    with Jobs("a b", settings={**SMALL, "protection": "none"}) as world:
        name, ref_on = world.target("plain")
        world.run(ref_on("b").ask(Job()), node="b")
        world.pause("a", s=20)
        producer = Producer(world, "b", ref_on("b"), 300)
        world.run_for(s=2.5)
        assert not producer.task.done()
        world.run_for(s=20)
        assert isinstance(producer.task.exception(), DeadActorError)
        assert producer.sent <= WINDOW
        assert world.done[name, "b"] == list(range(producer.sent))


async def directly(sends):
    for each in sends:
        await each


async def with_wait_for(sends):
    for each in sends:
        await asyncio.wait_for(each, 3600)


async def with_gather(sends):
    await asyncio.gather(*sends)


async def with_task_group(sends):
    async with asyncio.TaskGroup() as group:
        for each in sends:
            group.create_task(each)


@pytest.mark.parametrize(
    "style", slow_after_first([directly, with_wait_for, with_gather, with_task_group])
)
@pytest.mark.parametrize(("kind", "host"), [("plain", "a"), ("entity", "b")])
def test_handlers_that_send_to_each_other_do_not_deadlock(kind, host, style):
    class Player(Worker):
        async def job(self, msg):
            if msg.source == "serve":
                await style(other("a").send(Job(n, source="ping")) for n in range(300))
            elif msg.source == "ping":
                await style([first(host).send(Job(msg.number, source="pong"))])
            return await super().job(msg)

    with Jobs("a b", actor=Player, settings=SMALL) as world:
        _, first = world.target("singleton")
        _, other = world.target(kind, host)
        world["a"].call(first("a").tell, Job(source="serve"))
        world.run_for(s=3)
        assert world.done["one", "pong"] == list(range(300))
        assert world.count("a", "send deadlocks") + world.count("b", "send deadlocks") > 0


def test_pipeline_behind_a_very_slow_actor_is_not_taken_for_a_deadlock():
    class Relay(Worker):
        async def job(self, msg):
            if self.name != "one" or msg.source == "setup":
                return await super().job(msg)
            return await last("a").send(msg)

    with Jobs("a b", actor=Relay, settings=SMALL) as world:
        _, first = world.target("singleton")
        _, last = world.target("entity", "b")
        producer = Producer(world, "b", first("b"), 10**5, wait_s=10)
        world.run_for(s=25)
        assert producer.sent <= 2 * WINDOW + 4
        assert world.count("a", "send deadlocks") + world.count("b", "send deadlocks") == 0


def test_entities_that_wait_for_their_types_budget_do_not_deadlock():
    class Fan(Worker):
        async def job(self, msg):
            if msg.source == "in":
                await asyncio.sleep(0.1)
                await world.many["a"][f"out-{self.name}"].send(Job(source="out"))
            return await super().job(msg)

    async def burst():
        for number in range(200):
            for _ in range(2):
                await world.many["a"][str(number)].send(Job(source="in"))

    with Jobs("a", actor=Fan, settings={"send_window_bytes": 2048}) as world:
        world.run(burst(), node="a")
        world.run_for(s=5)
        assert sum(len(each) for (_, source), each in world.done.items() if source == "out") == 400


def test_handler_may_send_to_an_actor_that_asks_it_back():
    class Asker(Worker):
        async def job(self, msg):
            if msg.source == "serve":
                await directly(other("a").send(Job(n, source="ping")) for n in range(300))
            elif msg.source == "ping":
                await first("b").ask(Job(msg.number, source="pong"))
            return await super().job(msg)

    with Jobs("a b", actor=Asker, settings=SMALL) as world:
        _, first = world.target("singleton")
        _, other = world.target("entity", "b")
        world["a"].call(first("a").tell, Job(source="serve"))
        world.run_for(s=3)
        assert world.done["one", "pong"] == list(range(300))


def test_draining_entity_may_send_to_a_neighbour_in_its_moving_shard():
    class Neighbour(Worker):
        async def job(self, msg):
            if msg.source == "b" and self.name != "next":
                await world.many[world.here().name]["next"].send(Job(msg.number, source="relayed"))
            return await super().job(msg)

    with Jobs("a b", actor=Neighbour, shard_count=1, settings=SMALL) as world:
        host = world.run(world.many["b"]["first"].ask(Job()), node="b")
        world["b"].call(
            lambda: [world.many["b"]["first"].tell(Job(n, 0.01, "b")) for n in range(200)]
        )
        world.run_for(s=0.1)
        world.leave(host)
        world.run_for(s=3)
        assert world.done["next", "relayed"] == list(range(200))
        assert world.lost() == {}


@pytest.mark.parametrize("kind", slow_after_first(reversed(KINDS)))
def test_waiting_sender_raises_when_its_own_member_stops(kind):
    async def run():
        async with ActorSystem(port=0, found=True, **SMALL) as system:
            if kind == "singleton":
                ref = system.cluster.singleton.start_proxy(type_name="nowhere")
            else:
                ref = system.cluster.sharding.start_proxy(type_name="nowhere")["x"]
            sending = asyncio.ensure_future(directly(ref.send(Job(n)) for n in range(10**4)))
            await asyncio.sleep(0)
        with pytest.raises(DeadActorError):
            await sending

    asyncio.run(run())
