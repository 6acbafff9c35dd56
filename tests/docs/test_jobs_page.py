"""The examples of docs/jobs.md run, and its limits are those of the code."""

import pytest

from node import Jobs, Outbox, Run
from node.persistence.work import jobs, outbox, threads
from node.persistence.work import pending as work
from node.testkit import World
from tests.docs.pages import block, load, markers, output_of, section, type_check

PAGE = "docs/jobs.md"
ONE_PROGRAM = ("progress", "saga", "outbox")


@pytest.fixture(scope="module")
def page():
    return load(PAGE, *ONE_PROGRAM)


def test_every_example_is_covered():
    assert markers(PAGE, "python") == list(ONE_PROGRAM)


def test_the_saga_prints_what_the_page_shows(tmp_path):
    assert output_of(block(PAGE, "saga"), tmp_path) == block(PAGE, "output")


def test_a_report_goes_on_from_its_last_page(page):
    def setup(system):
        refs.append(system.cluster.singleton.start(type_name="report", actor=page.Report))

    async def stored():
        return (await world["a"].system.journal.read("report")).entries[-1].event.state

    refs = []
    with World(1, "a", setup=setup) as world:
        world.until_all_up()
        world.run(refs[0].ask(page.Build(4)))
        world.run_for(s=2.5)
        world.restart("a")
        world.run_for(s=10.0)
        assert world.run(stored()) == [f"page {number}" for number in range(4)]


def test_a_wallet_gets_a_refused_payment_back(page):
    def setup(system):
        sharding = system.cluster.sharding
        handles.append(sharding.start(page.ACCOUNT, actor=page.Account))
        handles.append(sharding.start(type_name="wallet", actor=page.Wallet, shard_count=1))

    handles = []
    with World(1, "a", setup=setup) as world:
        world.until_all_up()
        accounts, wallets = handles
        for target in ("closed", "bob"):
            world.run(wallets["w"].ask(page.Pay(target, 100)))
            world.run_for(s=1.0)
        assert world.run(accounts["bob"].ask(page.Add(0))) == 200


def test_the_limits_and_the_reference_are_those_of_the_code():
    limits, reference = section(PAGE, "Limits"), section(PAGE, "Reference")
    for value in (
        f"{jobs.JOBS_MAX:,}",
        f"{work.KEY_MAX} characters",
        threads.THREADS_MAX,
        f"{outbox.QUEUE_MESSAGES_MAX:,} and {outbox.QUEUE_BYTES_MAX >> 20} MiB",
        f"{outbox.MESSAGES_MAX:,} and {outbox.BYTES_MAX >> 20} MiB",
    ):
        assert f"| {value} |" in limits
    for owner, cls in (("jobs", Jobs), ("outbox", Outbox), ("run", Run)):
        assert [n for n in dir(cls) if n[0] != "_" and f"`{owner}.{n}" not in reference] == []


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path):
    type_check(tmp_path, "\n\n".join(block(PAGE, name) for name in ONE_PROGRAM))
