"""The examples of docs/jobs.md run and type-check."""

import asyncio
import re
from collections import Counter

import pytest

from node import ActorSystem, Client, DomainError, Entity, Jobs, Outbox, Run, command, job
from node.testkit import World
from tests.docs.pages import block, load, markers, page, type_check
from tests.support.marks import slow_after_first
from tests.support.waiting import PATIENCE_S

PAGE = "docs/jobs.md"
EXAMPLES = "order attempts blocking queue outbox saga"


@pytest.fixture
def example():
    return load(PAGE)


def entity(world, cls):
    return world.until_all_up().system("a").entities(cls)["x"]


def test_every_example_is_covered():
    assert markers(PAGE, "python") == EXAMPLES.split()


def test_the_checkout_returns_once_the_order_is_paid():
    app = load(PAGE, "order")
    with World(1, "a", setup=app) as world:
        order = world.until_all_up().system("a").entities(app.Order)["7"]
        world.run(app.check_out(order))
        assert world.run(order.status()) == "paid"


def test_an_order_is_paid_after_a_restart():
    app = load(PAGE, "order")
    with World(1, "a", setup=app) as world:
        order = world.until_all_up().system("a").entities(app.Order)["7"]
        world.run(order.pay(500))
        assert world.run(order.status()) == "paying"
        world.restart("a")
        world.run_for(s=10)
        assert world.run(world.system("a").entities(app.Order)["7"].status()) == "paid"


def test_an_order_is_charged_once_however_often_it_is_paid():
    async def charge(cents, key):
        charges.append(cents)
        await asyncio.sleep(1)

    app, charges = load(PAGE, "order"), []
    with World(1, "a", setup=lambda system: system.host(app.Order, charge)) as world:
        order = world.until_all_up().system("a").entities(app.Order)["7"]
        for cents, pause_s in (500, 0), (500, 0), (900, 2), (900, 2):
            world.run(order.pay(cents))
            world.run_for(s=pause_s)
        assert (world.run(order.status()), charges) == ("paid", [500])


def test_a_failed_receipt_is_repeated_under_its_key_without_a_second_charge(expect_warning):
    async def charge(cents, key):
        charges.append(key)

    async def send_receipt(cents, key):
        receipts.append(key)
        if len(receipts) == 1:
            raise ConnectionError

    expect_warning("ConnectionError")
    app, charges, receipts = load(PAGE, "order"), [], []
    app.send_receipt = send_receipt
    with World(1, "a", setup=lambda system: system.host(app.Order, charge)) as world:
        world.run(app.check_out(entity(world, app.Order)))
    assert (charges, receipts) == (["order/x"], [receipts[0]] * 2)


def test_a_payment_keeps_its_key_when_a_restore_has_lost_its_job():
    async def charge_card(cents, key):
        keys.append(key)

    app, keys = load(PAGE, "order"), []
    app.charge_card = charge_card
    # The second world's empty journal stands for a backup from before the payments.
    for seed in (1, 2):
        with World(seed, "a", setup=app) as world:
            orders = world.until_all_up().system("a").entities(app.Order)
            for number in "78":
                world.run(app.check_out(orders[number]))
    assert keys[0] != keys[1]
    assert keys[2:] == keys[:2]


def test_the_order_survives_an_outage_of_ten_minutes(expect_warning):
    expect_warning("ConnectionError")
    app = load(PAGE, "order")

    async def charge(cents, key):
        if world.now < 600:
            raise ConnectionError

    with World(1, "a", setup=lambda system: system.host(app.Order, charge)) as world:
        order = world.until_all_up().system("a").entities(app.Order)["7"]
        world.run(order.pay(500))
        world.skip(s=700)
        assert world.run(order.status()) == "paid"


@pytest.mark.parametrize("broken", [None, "42"])
def test_a_backup_fails_only_at_a_broken_file_and_resumes_there(example, broken, expect_warning):
    def upload(file):
        tries[file] += 1
        if tries[file] <= failures[file]:
            raise ConnectionError

    expect_warning("ConnectionError")
    files = [str(number) for number in range(100)]
    failures = Counter(files[::10] + [broken] * 3)
    tries = Counter()
    example.upload = upload
    with World(1, "a", setup=[example.Backup]) as world:
        backup = entity(world, example.Backup)
        world.run(backup.begin(files))
        world.skip(s=900)
        assert (tries["42"], tries["43"]) == ((3, 0) if broken else (1, 1))
        assert world.run(backup.try_again()) == bool(broken)
        world.skip(s=900)
        world.run(backup.send.result("files"))
    assert tries == {file: 1 + failures[file] for file in files}


def test_the_result_of_a_blocking_job_becomes_the_state(example):
    example.recognize_text = str.upper
    with World(1, "a", setup=[example.Scan]) as world:
        world.run(entity(world, example.Scan).begin(["a", "b"]))
        world.run_for(s=2)
        entries = world.run(world.system("a").journal.read("scan")).entries
        assert entries[-1].event.state == ["A", "B"]


def test_a_queue_delivers_in_order_and_refuses_when_it_is_full(example):
    async def post(body):
        posted.append(body)
        await asyncio.sleep(5)

    posted = []
    example.post_webhook = post
    with World(1, "a", setup=[example.Endpoint]) as world:
        endpoint = entity(world, example.Endpoint)
        for number in range(100):
            world.run(endpoint.submit(str(number)))
        with pytest.raises(DomainError):
            world.run(endpoint.submit("more"))
        world.run_until(lambda: len(posted) == 3)
    assert posted == ["0", "1", "2"]


@pytest.mark.parametrize("means", slow_after_first(["outbox", "saga"]))
def test_refused_points_return(example, means):
    with World(1, "a", setup=[example.Card, example.Exchange]) as world:
        system = world.until_all_up().system("a")
        cards = system.entities(example.Card)
        world.run(cards["ann"].add(100))
        world.run(cards["full"].add(1000))
        for target in ("full", "bob"):
            if means == "outbox":
                for _click in range(2):
                    world.run(cards["ann"].give.options(key=target)(target, 30))
            else:
                exchange = system.entities(example.Exchange)[target]
                with pytest.raises(DomainError):
                    world.run(exchange.begin("ann", target, -30))
                world.run(exchange.begin("ann", target, 30))
                with pytest.raises(DomainError):
                    world.run(exchange.begin("ann", target, 30))
        world.run_for(s=2)
        assert [world.run(cards[name].add(0)) for name in ("ann", "bob", "full")] == [70, 30, 1000]


def test_the_guides_show_every_member():
    text = page(PAGE) + page("docs/steps.md") + page("docs/actors.md")
    for owner, cls in (("jobs", Jobs), ("outbox", Outbox), ("run", Run)):
        shown = re.findall(rf"\b{owner}\.(\w+)", text)
        assert [name for name in dir(cls) if name[0] != "_" and name not in shown] == []


@pytest.mark.slow
@pytest.mark.core
async def test_a_step_calls_another_cluster_once_although_it_is_repeated():
    has_arrived, may_reply, is_done = asyncio.Event(), asyncio.Event(), asyncio.Event()

    class Account(Entity[int], name="other-cluster.account"):
        @command
        async def deposit(self, cents: int) -> int:
            has_arrived.set()
            await may_reply.wait()
            self.state += cents
            return self.state

    class Refund(Entity[int], name="other-cluster.refund"):
        @command
        def begin(self) -> None:
            self.pay.start("pay")

        @job
        async def pay(self, run: Run) -> None:
            first = asyncio.create_task(credit(run))
            await has_arrived.wait()
            first.cancel()
            await asyncio.wait([first])
            may_reply.set()
            await credit(run)
            is_done.set()

    async def credit(run):
        await run.step("credit", client.entities(Account)["ann"].deposit, 5)

    options = {"port": 0, "found": True, "journal": "memory:"}
    async with ActorSystem(cluster_name="bank", **options) as bank, ActorSystem(**options) as shop:
        deposit = bank.host(Account)["ann"].deposit.options(timeout_s=PATIENCE_S)
        await bank.cluster.up(timeout_s=PATIENCE_S)
        async with Client(seeds=[bank.cluster.self_id.address], cluster_name="bank") as client:
            await shop.host(Refund)["one"].begin.options(timeout_s=PATIENCE_S)()
            await asyncio.wait_for(is_done.wait(), PATIENCE_S)
        assert await deposit(0) == 5


@pytest.mark.slow
def test_the_complete_examples_are_well_typed(tmp_path):
    program = "\n\n".join(block(PAGE, name) for name in ("order", "outbox", "saga"))
    type_check(tmp_path, f"from node import DomainError\n{program}")
