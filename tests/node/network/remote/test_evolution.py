"""Members whose message classes differ exchange messages and replies by field name."""

import asyncio

import msgpack
import pytest

from node import Actor, ActorFailedError, PersistentActor, UnhandledMessageError
from node.actors.events import Why
from node.network.remote.codec import DEFINE_SHAPE, DEFINE_TAG, DEFINE_TARGET, SHORT_TELL
from node.network.transport.interface import LinkMemory
from node.serialization import shape_tables
from node.serialization.shapes import describe
from node.testkit import World
from tests.node.network.remote.releases import releases
from tests.support.marks import slow_after_first, slow_after_first_row
from tests.support.runtimes import A, Collector, Greet, Pair

TEMPLATE = """
@message("evolution.receipt")
class Receipt: {receipt}; blob: bytes = b""
@message("evolution.pay")
class Pay(Ask[Receipt]): {pay}; blob: bytes = b""
@message("evolution.any")
class PayAny(Ask[Any]): {pay}; blob: bytes = b""
@message("evolution.strict")
class Strict(Ask[int]): {strict}
@message("evolution.quote")
class Quote(Ask[Price]): pass
"""
OLD = "@dataclass\nclass Price: net: int" + TEMPLATE.format(
    receipt="tip: int; cents: int", pay="fee: int; cents: int; tip: int = -1", strict="a: int"
)
NEW = "@dataclass\nclass Price: gross: int" + TEMPLATE.format(
    receipt="cents: int; tip: int", pay="cents: int; fee: int = 0", strict="b: int"
)
SIZES = [0, 40_000, 700_000]  # inline, one chunk, several chunks


class Bank(Actor):
    def __init__(self, *args):
        *_entity_id, self.app, self.seen = args

    async def receive(self, msg):
        name = type(msg).__name__
        if name == "Quote":
            return self.app.Price(1)
        self.seen.append(msg)
        await asyncio.sleep(0.01)
        return self.app.Receipt(cents=msg.cents, tip=getattr(msg, "tip", 0), blob=msg.blob)


class Forwarder(Actor):
    def __init__(self, target):
        self.target = target

    def receive(self, _msg):
        self.context.forward(self.target)


class PersistentForwarder(Forwarder, PersistentActor[None]):
    pass


@pytest.fixture
def cluster():
    """Members a and c run the old release of the application, and b runs the new one."""
    with releases() as registry, World(seed=1, nodes="a b c") as world:
        world.until_all_up()
        old, new = registry.load(OLD), registry.load(NEW)
        world.apps = {"a": old, "b": new, "c": old}
        for name, app in world.apps.items():
            registry.by_loop[world[name].loop] = app
        world.seen = {name: [] for name in world.apps}
        for name, app in world.apps.items():
            world.spawn(Bank, app, world.seen[name], name="bank", node=name)
        yield world


def ref_to(world, source, target, path="/user/bank"):
    return world[source].system.resolve(world[target].address + path)


@pytest.mark.parametrize(
    "table_size", slow_after_first([4096, 1, 0]), ids=["numbered", "table fills", "inline"]
)
@pytest.mark.parametrize(("source", "target"), slow_after_first_row([("a", "b"), ("b", "a")]))
def test_every_form_of_message_and_reply_is_matched_by_name(
    cluster, monkeypatch, source, target, table_size
):
    monkeypatch.setattr(shape_tables, "SHAPES_MAX", table_size)
    app, bank = cluster.apps[source], ref_to(cluster, source, target)

    async def talk():
        # The largest comes first, so the later shapes are defined while its chunks are sent.
        messages = [
            cls(fee=30, cents=size + 1, blob=bytes(size))
            for cls in (app.Pay, app.PayAny)
            for size in reversed(SIZES)
        ]
        replies = await asyncio.gather(*(bank.ask(each) for each in messages))
        for each in messages:
            replies.append(await bank.ask(each))
            bank.tell(each)
        await asyncio.sleep(1)
        return [(reply.cents, len(reply.blob)) for reply in replies]

    assert cluster.run(talk(), node=source) == [(size + 1, size) for size in reversed(SIZES)] * 4
    seen = cluster.seen[target]
    assert [(msg.fee, msg.cents - len(msg.blob)) for msg in seen] == [(30, 1)] * 18
    assert cluster.dead_letters == []


def test_new_message_type_overtakes_a_large_message_with_its_shape(cluster):
    app, seen = cluster.apps["a"], []
    cluster.spawn(Collector, seen, name="other", node="b")

    def send():
        ref_to(cluster, "a", "b").tell(app.Pay(1, 2, blob=bytes(7_000_000)))
        ref_to(cluster, "a", "b").tell(app.PayAny(3, 4))  # waits behind the large one
        ref_to(cluster, "a", "b", "/user/other").tell(app.PayAny(5, 6))

    cluster["a"].call(send)
    cluster.run_for(s=2)
    assert cluster.dead_letters == []
    assert [(msg.fee, msg.cents) for msg in cluster.seen["b"] + seen] == [(1, 2), (3, 4), (5, 6)]


def test_incompatible_message_fails_the_ask_and_logs_the_tell(cluster, caplog):
    app, bank = cluster.apps["a"], ref_to(cluster, "a", "b")
    cluster["a"].call(bank.tell, app.Strict(1))
    cluster.run_for(s=1)
    assert [letter.why for letter in cluster.dead_letters] == [Why.UNREADABLE]
    (error,) = [r.error for r in caplog.records if r.message == "cannot read a message"]
    assert "evolution.strict: Strict.b is missing" in error
    with pytest.raises(UnhandledMessageError, match=r"evolution\.strict: Strict\.b is missing"):
        cluster.run(bank.ask(app.Strict(1)), node="a")
    with pytest.raises(ActorFailedError, match=r"answer to Quote: Price\.net is missing"):
        cluster.run(bank.ask(app.Quote()), node="a")


def test_shapes_are_sent_once_and_again_after_a_reconnect(cluster):
    app, bank = cluster.apps["a"], ref_to(cluster, "a", "b")
    for _ in range(2):
        for _ in range(3):
            assert cluster.run(bank.ask(app.Pay(30, 5)), node="a").cents == 5
        assert list(bank.link.names.shapes.numbers) == [describe(app.Pay)]
        link = bank.link
        transport = cluster.system("a")._node.transport
        cluster["a"].call(transport.close_links, cluster.system("b").cluster.self_id)
        assert link.is_ended
        cluster.run_for(s=1)


def start(world, name, kind, *, hosts):
    cluster, args = world.system(name).cluster, (world.apps[name], world.seen[name])
    if kind == "singleton" and hosts:
        return world[name].call(cluster.singleton.start, type_name="bank", actor=Bank, args=args)
    if kind == "singleton":
        return world[name].call(cluster.singleton.start_proxy, type_name="bank")
    options = {"actor": Bank, "args": args} if hosts else {}
    begin = cluster.sharding.start if hosts else cluster.sharding.start_proxy
    return world[name].call(begin, type_name="bank", shard_count=1, **options)["1"]


@pytest.mark.parametrize(
    "kind", slow_after_first(["singleton", "entity", "actor", "persistent actor"])
)
def test_member_in_between_forwards_fields_that_it_does_not_know(cluster, kind):
    """For a singleton or an entity, b buffers the message until c hosts it."""
    if kind == "actor":
        path = cluster.spawn(Forwarder, ref_to(cluster, "b", "c"), node="b").path
    elif kind == "persistent actor":
        target = ref_to(cluster, "b", "c")
        path = cluster.spawn(PersistentForwarder, target, node="b", persistence_id="via").path
    else:
        path = start(cluster, "b", kind, hosts=False).path
    via_b, app = ref_to(cluster, "a", "b", path), cluster.apps["a"]
    early = cluster["a"].loop.create_task(via_b.ask(app.Pay(30, 5, tip=7), 30))
    cluster.run_for(s=1)
    if "actor" not in kind:
        start(cluster, "c", kind, hosts=True)
    cluster.run_until(early.done)
    assert early.result() == app.Receipt(tip=7, cents=5)
    for size in SIZES:
        reply = cluster.run(via_b.ask(app.Pay(30, 5, tip=8, blob=bytes(size))), node="a")
        assert reply == app.Receipt(tip=8, cents=5, blob=bytes(size))


@pytest.mark.parametrize("kind", slow_after_first(["singleton", "entity"]))
def test_messages_handed_back_by_a_leaving_host_keep_all_fields(cluster, kind):
    start(cluster, "b", kind, hosts=True)
    ref, app = start(cluster, "a", kind, hosts=False), cluster.apps["a"]
    cluster.run(ref.ask(app.Pay(0, 0), 30), node="a")
    start(cluster, "c", kind, hosts=True)
    cluster.run_for(s=2)
    count = 1400  # more than b can handle before its stop timeout
    cluster["a"].call(lambda: [ref.tell(app.Pay(30, n, tip=n)) for n in range(1, count)])
    cluster.run_for(s=0.1)
    cluster.leave("b")
    cluster.run_for(s=30)
    moved = cluster.seen["c"]
    assert moved
    assert all((msg.fee, msg.tip) == (30, msg.cents) for msg in moved)
    assert sorted(msg.cents for msg in cluster.seen["b"] + moved) == list(range(count))


def receive(*values, skipped=()):
    pair, got, memory = Pair(), [], LinkMemory(1 << 20)
    pair.far.spawn(Collector, got, name="x")
    pair.far.remote.inbound.skip(A, b"".join(map(msgpack.packb, skipped)), memory)
    for value in values:
        pair.far.remote.inbound.frame(A, msgpack.packb(value), memory)
    pair.settle()
    return got, [detail for _, detail in pair.refused]


TARGET, TAG = [DEFINE_TARGET, 1, "/user/x", 0], [DEFINE_TAG, 2, "test.greet", 0]
WIDER = msgpack.packb([1, 0, [["class", "Greet", None, [["age", "int"], ["name", "str"]], {}]]])


def test_shape_in_a_refused_frame_is_kept_for_later_frames():
    chunks = [[DEFINE_SHAPE, 0, WIDER[:9], False], [DEFINE_SHAPE, 0, WIDER[9:], True]]
    got = receive([SHORT_TELL, 1, 2, [7, "ann"]], skipped=[*chunks, TARGET, TAG])
    assert got == ([Greet("ann")], [])


@pytest.mark.parametrize(
    "values",
    [
        [TARGET, TAG, [SHORT_TELL, 1, 2, ["ann"]]],
        [TARGET, TAG[:3], [SHORT_TELL, 1, 2, ["ann"]]],
        [[0, "/user/x", 0, None, 0, "test.greet", ["ann"], 0]],
    ],
)
def test_message_with_an_undefined_or_missing_shape_is_never_read_by_position(values):
    got, (error,) = receive(*values)
    assert got == []
    assert "shape is unreadable" in error


@pytest.mark.parametrize(
    ("values", "error"),
    [
        ([[DEFINE_SHAPE, 4096, WIDER, True]], "a number below 4096"),
        ([[DEFINE_SHAPE, 0, "text", True]], "needs bytes"),
        ([[DEFINE_SHAPE, 0, WIDER, True]] * 2, "already defined"),
        ([[DEFINE_SHAPE, n, bytes(2**20), False] for n in range(3)], "exceed 2097152 bytes"),
        ([[DEFINE_TAG, 2, "test.greet", WIDER]], "by number"),
    ],
)
def test_receiver_bounds_the_shapes_that_it_stores(values, error):
    _, (detail,) = receive(*values)
    assert error in detail
