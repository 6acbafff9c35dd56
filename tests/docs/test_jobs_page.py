"""The examples of docs/jobs.md run, and its limits are those of the code."""

import pytest

from node import Jobs, Outbox, Run
from node.persistence.work import job_queues, jobs, outbox, threads
from node.persistence.work import pending as work
from node.testkit import World
from tests.docs.pages import block, load, markers, output_of, section, type_check

PAGE = "docs/jobs.md"
ONE_PROGRAM = ("progress", "saga", "outbox", "queue", "approval")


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


def test_a_newsletter_is_sent_in_order(page, capsys):
    with World(1) as world:
        ref = world.spawn(page.Newsletter, persistence_id="newsletter")
        for text in "abc":
            world[0].call(ref.tell, page.Notify(text))
        world.run_for(s=1.0)
    assert capsys.readouterr().out.split()[1::2] == [*"abc"]


@pytest.mark.parametrize(
    ("steps", "builds"),
    [
        ("build 2 yes yes build 5", 1),
        ("yes 9 build build 5", 1),
        ("build 4 yes", 0),
        ("no build yes", 0),
    ],
)
def test_an_approval_waits_for_days_without_memory(page, capsys, steps, builds):
    def setup(system):
        start = system.cluster.sharding.start
        handles.append(start(type_name="approval", actor=page.Approval, shard_count=1))

    handles = []
    messages = {"build": page.Build(7), "yes": page.Decide(True), "no": page.Decide(False)}
    with World(1, "a", setup=setup) as world:
        world.until_all_up()
        for step in steps.split():
            if step in messages:
                world.run(handles[-1]["x"].ask(messages[step]))
            else:
                world.skip(s=int(step) * 86_400)
                assert world.system("a").journal_state()["actors"] == 0
        world.run_for(s=1.0)
    assert capsys.readouterr().out == "building 7\n" * builds


def test_the_limits_and_the_reference_are_those_of_the_code():
    limits, reference = section(PAGE, "Limits"), section(PAGE, "Reference")
    for value in (
        f"{jobs.JOBS_MAX:,}",
        f"{job_queues.WAITING_MAX:,} and {job_queues.WAITING_BYTES_MAX >> 30} GiB",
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
