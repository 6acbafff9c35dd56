"""The examples in docs/testing.md run, are well typed and report what is described."""

import asyncio
import re
import sys
import threading
import uuid

import pytest

from node import Run, Why, job
from node.testkit import World, WorldError
from tests.docs.pages import block, blocks, load, type_check

PAGE = "docs/testing.md"
PROGRAM = "\n\n".join(blocks(PAGE, "python"))
# The files that a reader has saved from other pages.
SAVED = {"auctions": ("docs/state.md", "auction"), "orders": ("docs/jobs.md", "order")}
WARNINGS = {
    "test_an_auction_closes_despite_crashes": "unreachable",
    "test_one_member_writes_at_a_time": "unreachable",
}


@pytest.fixture
def examples(monkeypatch):
    for name, source in SAVED.items():
        monkeypatch.setitem(sys.modules, name, load(*source))
    return load(PAGE)


def test_every_block_has_a_test() -> None:
    assert [each.count("def test_") for each in blocks(PAGE, "python")] == [1] * 4


@pytest.mark.slow
@pytest.mark.parametrize("name", re.findall(r"(?m)^def (test_\w+)", PROGRAM))
def test_the_shown_tests_pass(examples, name: str, expect_warning) -> None:
    expect_warning(WARNINGS.get(name, ""))
    getattr(examples, name)()


def test_the_shown_test_finds_a_random_key(examples) -> None:
    async def collect(self, run: Run, cents: int) -> None:
        await self.charge(cents, str(uuid.uuid4()))

    examples.Order = type("Order", (examples.Order,), {"collect": job(collect)})
    with pytest.raises(AssertionError) as failure:
        examples.test_a_card_is_charged_once()
    assert len(failure.traceback[-1].locals["charges"]) > 1


def test_a_failed_expectation_has_the_failures_and_dead_letters(examples, expect_warning) -> None:
    expect_warning("dead letter")
    with World(seed=1) as world:
        bank, customer = world.probe("bank"), world.probe("customer")
        till = world.spawn(examples.Till, bank.ref, name="till")
        world.stop(bank.ref)
        world.run_for(s=1.0)
        till.tell(examples.Charge("7"))
        with pytest.raises(WorldError) as caught:
            customer.expect(examples.Charge, within_s=4.0)
    for part in (
        "expected a Charge within 4 s, but received nothing (at 5.000000 virtual s)",
        "Charge(order='7') to local:0/user/bank",
        "/user/till, Charge: DeadActorError",
    ):
        assert part in str(caught.value)
    (failure,) = world.failures
    assert failure.type_name == "DeadActorError"
    assert (failure.during, failure.outcome) == ("Charge", "restart")
    (letter,) = world.dead_letters
    assert (letter.message, letter.why) == (examples.Charge("7"), Why.STOPPED)


def test_threads_are_refused_only_through_the_loop() -> None:

    async def by_the_loop() -> None:
        await asyncio.to_thread(print)

    async def past_the_loop() -> None:
        thread = threading.Thread(target=ran.append, args=(True,))
        thread.start()
        thread.join(10.0)

    ran: list[bool] = []
    with World(seed=1) as world:
        with pytest.raises(NotImplementedError, match="has no threads"):
            world.run(by_the_loop())
        world.run(past_the_loop())
    assert ran == [True]


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path) -> None:
    for name, source in SAVED.items():
        (tmp_path / f"{name}.py").write_text(block(*source))
    type_check(tmp_path, PROGRAM)
