"""No clean-up makes a job store a wrong result: the job is right, or else it is refused."""

import asyncio
import contextlib
import itertools
import random
from collections import Counter

import pytest

from tests.scenarios.jobs.drains.shop import Shop
from tests.scenarios.jobs.parallel import programs
from tests.scenarios.jobs.parallel.outcomes import outcome_of
from tests.scenarios.jobs.parallel.programs import CLEAN_UPS, ITEMS, JOINED, PLAIN, Program

pytestmark = pytest.mark.asyncio_versions

BATCH = 50
FAMILIES = {
    "joined": (JOINED, ITEMS),
    "in a block": ([*map(programs.in_a_block, PLAIN)], ITEMS),
    "plain": (PLAIN, "refused"),
}


def outcomes_of(batch):
    """Run the programs side by side, and return the sorted result of each, or "refused"."""

    async def body(shop, run, actor, key):
        # Some programs never await their second failed task.
        asyncio.get_running_loop().set_exception_handler(lambda *_: None)
        runs[key] += 1
        results[key] = await programs.play(batch[int(key)], run, runs[key])

    def outcome(key):
        if key in shop.ends:
            return shop.ends[key].error or sorted(results[key], key=str)
        return "refused"

    def unsettled():
        parked = shop.system("a").counters().get("journal: work parked", 0)
        return len(batch) - len(shop.ends) - parked

    runs, results, keys = Counter(), {}, [*map(str, range(len(batch)))]
    with Shop(body, attempts=10, backoff_s=[0.2], optional=["alert/*", "optional/*"]) as shop:
        shop.journal_faults("a").delay_s = 0.001
        for key in keys:
            shop.begin(key, on=key)
        for _ in range(120):
            if unsettled():
                shop.run_for(s=1)
        assert not unsettled(), [batch[int(each)] for each in keys if each not in shop.ends]
        return [*map(outcome, keys)]


@pytest.mark.slow
@pytest.mark.parametrize("family", FAMILIES)
def test_no_generated_program_stores_a_wrong_result(family, how_many):
    joins, expected = FAMILIES[family]
    drawn = programs.all_programs(joins, random.Random(1))
    for first in range(0, how_many(short=2 * BATCH, long=len(drawn)), BATCH):
        batch = drawn[first : first + BATCH]
        found = zip(batch, outcomes_of(batch), strict=True)
        assert [(program, outcome) for program, outcome in found if outcome != expected] == []


def test_each_clean_up_is_safe_with_each_kind_of_join():
    joins = {
        programs.gathered: ITEMS,
        programs.grouped: ITEMS,
        programs.in_a_block(programs.asyncio_gather): ITEMS,
        programs.asyncio_gather: "refused",
    }
    batch = [
        Program(join, programs.one_step, clean_up, programs.in_the_method, "one step", [1] * 6)
        for join, clean_up in itertools.product(joins, CLEAN_UPS)
    ]
    assert outcomes_of(batch) == [joins[each.join] for each in batch]


async def awaited_after_the_clean_up(run, client):
    tasks = [asyncio.create_task(client.step(each)) for each in ITEMS]
    try:
        async with contextlib.aclosing(client):
            return await asyncio.gather(*tasks)
    finally:
        await asyncio.gather(*tasks, return_exceptions=True)


async def closed_inside_the_block(run, client):
    async with run.parallel(), contextlib.aclosing(client):
        return await asyncio.gather(*map(client.step, ITEMS))


@pytest.mark.parametrize(
    ("use", "expected"), [(awaited_after_the_clean_up, "refused"), (closed_inside_the_block, ITEMS)]
)
def test_a_misplaced_clean_up_after_a_steps_failure_stores_nothing_wrong(use, expected, caplog):
    def script(shop, run):
        program = Program(None, None, None, None, "one step", [1] * 6)
        return use(run, programs.Client(program, run, len(shop.attempts)))

    assert outcome_of(script, caplog)[0] == expected
