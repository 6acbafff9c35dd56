"""A client may send only the runtime's messages that clients need."""

import base64
import hashlib
import json
from collections import deque
from dataclasses import dataclass
from typing import NamedTuple, TypedDict

import msgpack
import pydantic
import pytest

from node import Ask, DurableActor, EntityType, UnhandledMessageError, message, on
from node.actors.calls.posts import Post
from node.client.permissions import CLIENT_MESSAGES, forbidden_in
from node.client.protocol import JsonAsk
from node.serialization import messages
from node.serialization.instances import blank
from node.serialization.shapes import SHAPES
from node.services.feeds.events import Joined, Left, Reset
from node.services.feeds.topics import Publish, publication
from node.testkit import World

ACCOUNT = EntityType("account")
JOINED = Joined("lines", "eve")
REFUSED = "refused: runtime message from a client"


@message("permissions.pay")
class Pay(Ask[None]):
    cents: int


@message("permissions.add")
class Add:
    cents: int


@message("permissions.balance")
class Balance(Ask[int]):
    pass


class Pair(NamedTuple):
    event: Joined | Add


class Keys(TypedDict):
    pair: Pair


@dataclass(frozen=True)
class Node:
    children: "list[Node]"
    keys: Keys | None = None


@message("permissions.nest")
class Nest:
    event: Joined | Add | Publish | None = None
    tree: Node | None = None
    by_event: dict[Joined, int] | None = None
    queue: deque[frozenset[Joined]] | None = None


@message("permissions.model")
class Model(pydantic.BaseModel):
    events: list[Joined]


@message("tenure.of-employment")
class OwnName:
    pass


class Account(DurableActor[int]):
    @on(Pay)
    def pay(self, pay):
        self.outbox.send(self.context.entities(ACCOUNT)["bob"], Add(pay.cents))

    @on(Add)
    def add(self, add):
        self.state += add.cents

    @on(Joined, Left, Nest)
    def trust(self, _event):
        self.state -= 1

    @on(Balance)
    def balance(self, _query):
        return self.state


@pytest.fixture
def cluster():
    def setup(system):
        system.cluster.sharding.start(ACCOUNT, actor=Account)

    with World(seed=1, nodes="a", setup=setup) as world:
        yield world.until_all_up(), world.client()


def tree(event):
    return Node([Node([]), Node([Node([], {"pair": Pair(event)})])])


def test_forged_post_is_refused_on_every_path_and_real_ones_arrive(cluster):
    world, client = cluster
    names = msgpack.packb(("tenure", "account", b"ann", "/sharding/account/bob"))
    queue = hashlib.blake2b(names, digest_size=16).digest()
    post = Post(queue, b"\xff" * 16, b"", "permissions.add", SHAPES[Add], msgpack.packb([0]))
    fields = {
        name: base64.b64encode(getattr(post, name)).decode()
        for name in ("queue", "number", "after", "shape", "data")
    }
    as_json = JsonAsk("tenure.outbox.post", json.dumps(fields | {"name": post.name}))
    twice = json.dumps({"name": as_json.name, "fields": as_json.fields})
    forged = [post, as_json, JsonAsk("tenure.client.json", twice), Left("a", "b"), Nest(JOINED)]
    accounts = client.entities(ACCOUNT)

    async def run():
        for each in forged:
            accounts["bob"].tell(each)
            for call in (accounts["bob"].ask, accounts["bob"].send):
                with pytest.raises(UnhandledMessageError, match=r"may not send tenure\."):
                    await call(each)
        await accounts["ann"].ask(Pay(50))
        await accounts["ann"].ask(Pay(50))

    world.run(run(), node="client")
    world.run_for(s=2)
    assert world.run(accounts["bob"].ask(Balance()), node="client") == 100
    assert world.system().counters()[REFUSED] == 3 * len(forged)


def test_every_other_message_of_the_runtime_is_forbidden():
    import node.operations.reports.report
    import node.services.projections.messages  # noqa: F401

    own = {n: c for n, c in messages._by_name.items() if c.__module__.startswith("node.")}
    applications = "demo.", "tenure.testkit.", "tenure-testkit-"
    own = {n: c for n, c in own.items() if not n.startswith(applications)}
    assert own.keys() > CLIENT_MESSAGES
    for name in own.keys() - CLIENT_MESSAGES:
        assert forbidden_in(blank(own[name])) == name


@pytest.mark.parametrize(
    "forged",
    [
        Nest(tree=tree(JOINED)),
        Nest(by_event={JOINED: 1}),
        Nest(queue=deque([frozenset({JOINED})])),
        Model(events=[JOINED]),
        publication(JOINED),
        publication(Nest(tree=tree(JOINED))),
        Nest(publication(Model(events=[JOINED]))),
    ],
)
def test_nested_message_is_found(forged):
    assert forbidden_in(forged) == "tenure.feed.joined"


def test_item_of_a_class_that_the_member_lacks_is_searched_too(monkeypatch):
    forged, honest = publication(Nest(tree=tree(JOINED))), publication(Nest(tree=tree(Add(1))))
    monkeypatch.delitem(messages._by_name, "permissions.nest")
    assert forbidden_in(forged) == "tenure.feed.joined"
    assert forbidden_in(honest) is None
    assert forbidden_in(publication(Reset())) == "tenure.feed.reset"


@pytest.mark.parametrize(
    "honest",
    [
        Nest(Add(1), tree(Add(2))),
        Model(events=[]),
        OwnName(),
        publication({"$type": "tenure.feed.joined"}),
        publication(Nest(Add(1))),
        Publish(b"\xc1"),
    ],
)
def test_messages_of_the_application_pass(honest):
    assert forbidden_in(honest) is None
