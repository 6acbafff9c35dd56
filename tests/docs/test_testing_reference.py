"""The examples in docs/testing.md run, are well typed and report what is described."""

from __future__ import annotations

import asyncio
import re
import threading
from collections.abc import Callable
from pathlib import Path

import pytest

from node import Why
from node.testkit import World, WorldError
from tests.docs.pages import blocks, load, type_check

PAGE = "docs/testing.md"
BLOCKS = blocks(PAGE, "python")


@pytest.fixture(scope="module")
def examples():
    return load(PAGE)


TESTS = re.findall(r"^def (test_\w+)\(", "\n".join(BLOCKS), re.MULTILINE)
WARNINGS = {
    "test_a_singleton_returns_after_a_store_outage": "a lease store is unavailable",
    "test_a_till_fails_without_its_bank": "dead letter",
    "test_a_call_waits_for_the_journal": "journal",
}


@pytest.mark.parametrize("name", TESTS)
def test_examples_pass(examples, name: str, expect_warning) -> None:
    expect_warning(WARNINGS.get(name, ""))
    test: Callable[[], None] = getattr(examples, name)
    test()


def test_every_block_has_a_test() -> None:
    assert [block.count("def test_") for block in BLOCKS] == [1] * 6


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


@pytest.mark.slow
def test_the_blocks_are_well_typed(tmp_path: Path) -> None:
    type_check(tmp_path, "\n".join(BLOCKS))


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
