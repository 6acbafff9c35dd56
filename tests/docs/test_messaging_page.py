"""The examples in docs/messaging.md and docs/message-types.md run and type-check."""

import asyncio
import re
from dataclasses import make_dataclass

import pytest

import node
from node.serialization.shapes import Shape, describe
from node.testkit import World
from tests.docs.pages import blocks, load, page, type_check

PAGE = "docs/messaging.md"
TYPES = "docs/message-types.md"


@pytest.fixture(scope="module")
def examples():
    return load(PAGE)


def test_first_example_returns_the_remaining_stock(examples):
    assert asyncio.run(examples.buy()) == 7


def test_domain_error_is_caught_by_class(examples):
    assert asyncio.run(examples.buy_too_much()) == 10


def test_address_resolves_to_a_remote_ref(examples):
    with World(seed=1) as world:
        ref = world[0].call(examples.remote_shop, world.system())
        assert (ref.node[:2], ref.path) == (("127.0.0.1", 25521), "/user/shop")
        assert not ref.is_local


def test_renamed_field_is_read_from_the_former_class():
    examples = load(TYPES)
    former = make_dataclass("Pay", [("account", str), ("cents", int), ("fee", int)])
    assert Shape(describe(former)).read(["a", 500, 30], examples.Pay) == examples.Pay("a", 500)


async def test_thread_hands_its_calls_to_the_loop(examples):
    async with node.ActorSystem() as system:
        shop = system.spawn(examples.Shop, 10)
        loop = asyncio.get_running_loop()
        assert await asyncio.to_thread(examples.order_from_thread, loop, shop) == 7


def test_named_errors_are_public():
    errors = set(re.findall(r"`([A-Z][A-Za-z]+Error)`", page(PAGE) + page(TYPES)))
    assert errors >= {"AskTimeoutError", "SendTimeoutError"}
    assert errors <= set(node.__all__)


@pytest.mark.slow
def test_examples_type_check(tmp_path):
    type_check(tmp_path, *("\n".join(blocks(path, "python")) for path in (PAGE, TYPES)))
