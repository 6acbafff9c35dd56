"""The examples in docs/testing-reference.md run, are well typed and print what is shown."""

from __future__ import annotations

import asyncio
import re
import threading
from collections.abc import Callable
from pathlib import Path

import pytest

from node.testkit import World, WorldError
from tests.docs.pages import blocks, load, type_check

PAGE = "docs/testing-reference.md"
BLOCKS = blocks(PAGE, "python")


@pytest.fixture(scope="module")
def examples():
    return load(PAGE)


TESTS = re.findall(r"^def (test_\w+)\(", "\n".join(BLOCKS), re.MULTILINE)
WARNINGS = {
    "test_a_closed_till_takes_no_orders": "dead letter",
    "test_a_till_restarts_after_a_failure": "actor failed",
    "test_a_singleton_stops_during_a_store_outage_and_returns": "a lease store is unavailable",
    "test_likes_survive_a_crash": "unreachable",
}


@pytest.mark.parametrize("name", TESTS)
def test_examples_pass(examples, name: str, expect_warning) -> None:
    expect_warning(WARNINGS.get(name, ""))
    test: Callable[[], None] = getattr(examples, name)
    test()


def test_every_block_but_the_till_has_a_test() -> None:
    assert len(TESTS) == 6
    assert all("def test_" in block or "class Till" in block for block in BLOCKS)


def test_a_failed_expectation_reads_as_shown(examples, expect_warning) -> None:
    expect_warning("dead letter")
    with World(seed=1) as world:
        bank, customer = world.probe("bank"), world.probe("customer")
        till = world.spawn(examples.Till, bank.ref, customer.ref, name="till")
        world.stop(bank.ref)
        world.run_for(s=1.0)
        till.tell(examples.Pay("7"))
        with pytest.raises(WorldError) as caught:
            customer.expect(examples.Paid, within_s=4.0)
    shown = blocks(PAGE, "text")[0].splitlines()
    lines = str(caught.value).splitlines()[: len(shown)]
    assert lines[0] == shown[0].replace("within 5 s", "within 4 s")
    for line, pattern in zip(lines[1:], shown[1:], strict=True):
        assert re.fullmatch(re.escape(pattern).replace("…", ".*"), line), line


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
