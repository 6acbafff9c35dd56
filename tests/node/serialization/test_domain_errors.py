"""A declared error reaches the asker as its own class, and does not restart the actor."""

import copy
import logging
from decimal import Decimal

import msgpack
import pytest

from node import (
    Actor,
    ActorFailed,
    ActorFailedError,
    Ask,
    DomainError,
    MessageError,
    PersistentActor,
    message,
    on,
)
from node.serialization.domain_errors import decode_error, encode_error, for_asker
from node.testkit import World


class ShopError(DomainError, name="errors.shop"):
    pass


class OutOfStockError(ShopError, name="errors.out-of-stock"):
    left: int
    price: Decimal = Decimal("1.50")


class UnknownItemError(DomainError, KeyError):
    item: str

    def __init__(self, item):
        super().__init__(f"no {item}")
        self.item = item


@message("errors.take", idempotency_key="key")
class Take(Ask[int]):
    count: int
    how: str = "raise"
    key: str | None = None


@message("errors.taken")
class Taken:
    count: int


class Stock(Actor):
    left = 10

    @on(Take)
    async def take(self, msg):
        if msg.count > self.left:
            raise OutOfStockError(self.left)
        self.left -= msg.count
        return self.left


class DurableStock(PersistentActor[int]):
    def __init__(self):
        self.state = 10

    def apply(self, event):
        self.state -= event.count

    @on(Take)
    def take(self, msg):
        if msg.how == "raise" and msg.count > self.state:
            raise OutOfStockError(self.state)
        before = self.state
        self.persist(Taken(msg.count))
        if msg.how == "fail":
            self.context.fail(OutOfStockError(self.state))
        elif self.state < 0:
            raise OutOfStockError(before)
        return self.state


def cluster(actor):
    refs, failures = {}, []

    def setup(system):
        system.events.subscribe(ActorFailed, failures.append)
        refs[system] = system.cluster.singleton.start(type_name="stock", actor=actor)

    def take(node, *arguments):
        return world.run(refs[world[node].system].ask(Take(*arguments)), node=node)

    world = World(seed=1, nodes="a b", setup=setup)
    return world, take, refs, failures


@pytest.mark.parametrize("actor", [Stock, DurableStock])
def test_every_member_catches_the_class_and_the_actor_keeps_its_state(actor, caplog):
    world, take, refs, failures = cluster(actor)
    with world:
        world.until_all_up()
        assert take("a", 4) == 6
        caplog.clear()
        for node in "ab" * 7:
            with pytest.raises(OutOfStockError) as caught:
                take(node, 99)
            assert (caught.value.left, caught.value.price) == (6, Decimal("1.50"))
        assert take("b", 0) == 6
        assert failures == []
        assert [each for each in caplog.records if each.levelno >= logging.WARNING] == []
        world["b"].call(refs[world["b"].system].tell, Take(99))
        assert take("b", 0) == 6
        assert [each.outcome for each in failures] == ["resume"]


def test_raising_after_persist_commits_nothing_and_fail_commits_the_error():
    world, take, _, _ = cluster(DurableStock)
    with world:
        world.until_all_up()
        with pytest.raises(OutOfStockError, match="left=10"):
            take("b", 11, "late")
        for node in "abab":
            with pytest.raises(OutOfStockError, match="left=7"):
                take(node, 3, "fail", "once")
        assert take("a", 0) == 7


def test_text_and_custom_constructors_survive():
    assert str(for_asker(ShopError("closed"))) == "closed"
    unknown = for_asker(UnknownItemError("tea"))
    assert (type(unknown), unknown.item) == (UnknownItemError, "tea")
    assert copy.deepcopy(OutOfStockError(left=3)).left == 3


def test_an_unknown_class_becomes_its_known_base_and_is_passed_on_whole():
    form = encode_error(OutOfStockError(3))
    form[2] = ["errors.newer", "errors.shop"]
    error = decode_error(form)
    assert (type(error), str(error)) == (ShopError, "left=3, price=Decimal('1.50')")
    assert encode_error(error) == form
    form[2] = ["os.system"]
    assert type(decode_error(form)) is DomainError


@pytest.mark.parametrize("data", [b"", b"\xc1", msgpack.packb(["three", 1]), msgpack.packb(7)])
def test_damaged_fields_still_fail_the_ask(data):
    error = decode_error([*encode_error(OutOfStockError(3))[:4], data])
    assert isinstance(error, DomainError)
    assert not isinstance(error, OutOfStockError)


def test_an_error_that_cannot_be_sent_says_why():
    extra = ShopError()
    extra.code = 7
    for error, text in [
        (OutOfStockError("three"), "OutOfStockError.left: expected int"),
        (extra, "ShopError.code is not a field"),
        (UnknownItemError("x" * 40_000), "the limit of an error is 32768"),
    ]:
        sent = for_asker(error)
        assert type(sent) is ActorFailedError
        assert text in str(sent)


def test_a_wire_name_belongs_to_one_error_class():
    with pytest.raises(MessageError, match="is used by"):
        type("Other", (DomainError,), {}, name="errors.shop")
    with pytest.raises(MessageError, match="without @message"):
        message("errors.decorated")(ShopError)
