"""The examples in docs/methods.md run, and it and docs/actors.md name public errors."""

import asyncio
import re
from dataclasses import make_dataclass
from decimal import Decimal

import pytest

import node
from node.serialization.shapes import Shape, describe
from node.testkit import World
from tests.docs.pages import blocks, load, page, type_check

PAGE = "docs/actors.md"
TYPES = "docs/methods.md"


def test_a_send_checks_nested_fields_and_a_model_validates_when_it_is_created():
    examples = load(TYPES)
    invoice = examples.Invoice([examples.Line("tea", Decimal("2.5"))])
    with World(seed=1) as world:
        probe = world.probe()
        with pytest.raises(node.MessageError, match="price"):
            probe.ref.tell(examples.Invoice([examples.Line("tea", 2.5)]))
        probe.ref.tell(invoice)
        world.run_for(s=1)
        assert probe.messages == [invoice]
    with pytest.raises(ValueError, match="count"):
        examples.Restock(item="tea", count=0)


def test_renamed_field_is_read_from_the_former_class():
    examples = load(TYPES)
    former = make_dataclass("Pay", [("account", str), ("cents", int), ("fee", int)])
    assert Shape(describe(former)).read(["a", 500, 30], examples.Pay) == examples.Pay("a", 500)


async def test_a_thread_hands_a_method_call_to_the_loop():
    class Shelf(node.Entity[int], name="threads-shelf"):
        @node.command
        def restock(self, count: int) -> int:
            self.state += count
            return self.state

    def restock():
        return asyncio.run_coroutine_threadsafe(shelf.restock(5), loop).result()

    async with node.ActorSystem(port=0, found=True, journal="memory:") as system:
        shelf = system.host(Shelf)["tea"]
        loop = asyncio.get_running_loop()
        assert await asyncio.to_thread(restock) == 5


def test_named_errors_are_public():
    errors = set(re.findall(r"`([A-Z][A-Za-z]+Error)`", page(PAGE) + page(TYPES)))
    assert errors >= {"MessageError", "WrongThreadError"}
    assert errors <= {*node.__all__, "TypeError"}


@pytest.mark.slow
def test_examples_type_check(tmp_path):
    type_check(tmp_path, "\n".join(blocks(TYPES, "python")))
