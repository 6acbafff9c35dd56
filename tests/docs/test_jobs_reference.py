"""The examples of docs/jobs.md run."""

import asyncio
import re
from collections import Counter

import pytest

from node import ActorSystem, Client, DomainError, Entity, Jobs, Outbox, Run, command, job
from node.testkit import World
from tests.docs.pages import load, markers, page
from tests.support.waiting import PATIENCE_S

PAGE = "docs/jobs.md"
EXAMPLES = "export attempts blocking resume result queue other-cluster"


@pytest.fixture
def example():
    return load(PAGE)


def entity(world, cls):
    return world.until_all_up().system("a").entities(cls)["x"]


def test_every_example_is_covered():
    assert markers(PAGE, "python") == EXAMPLES.split()


def test_an_export_is_cleaned_up_however_it_ends(example):
    async def delete(name):
        deleted.append(name)

    async def use(export):
        assert await example.describe(export) == "no export in the last 24 hours"
        await export.begin()
        assert await export.cancel()
        assert await example.describe(export) == "cancelled"
        await export.begin()
        assert await example.describe(export) == "7 rows"
        assert not await export.cancel()

    deleted = []
    example.write_rows = lambda _name: asyncio.sleep(1, 7)
    example.delete_temporary_files = delete
    with World(1, "a", setup=[example.Export]) as world:
        world.run(use(entity(world, example.Export)))
    assert deleted == ["x", "x"]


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
        assert world.run(endpoint.drop_waiting()) == 97
        world.run(endpoint.deliver.result("deliveries"))
    assert posted == ["0", "1", "2"]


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
    with World(1, "a", setup=[example.ResumableBackup]) as world:
        backup = entity(world, example.ResumableBackup)
        world.run(backup.begin(files))
        world.skip(s=900)
        assert (tries["42"], tries["43"]) == ((3, 0) if broken else (1, 1))
        assert world.run(backup.try_again()) == bool(broken)
        world.skip(s=900)
        world.run(backup.send.result("files"))
    assert tries == {file: 1 + failures[file] for file in files}


def test_the_order_of_the_guide_survives_an_outage_of_ten_minutes(expect_warning):
    expect_warning("ConnectionError")
    guide = load("docs/jobs.md", "order")

    async def charge(cents, key):
        if world.now < 600:
            raise ConnectionError

    with World(1, "a", setup=lambda system: system.host(guide.Order, charge)) as world:
        order = world.until_all_up().system("a").entities(guide.Order)["7"]
        world.run(order.pay(500))
        world.skip(s=700)
        assert world.run(order.status()) == "paid"


def test_the_invitation_of_the_guide_repeats_only_the_failed_mail(expect_warning):
    expect_warning("ConnectionError")
    guide, mailed = load("docs/jobs.md", "order", "steps", "parallel"), []

    async def send_mail(to, text, key):
        mailed.append((to, key))
        if len(mailed) == 1:
            raise ConnectionError
        await asyncio.sleep(8)

    class Party(Entity[None], name="guide.party"):
        @command
        def begin(self) -> None:
            self.invite.start("mails")

        @job
        async def invite(self, run: Run) -> None:
            await guide.invite(run, ["ann", "bob"])

    guide.send_mail = send_mail
    with World(1, "a", setup=[Party]) as world:
        party = world.until_all_up().system("a").entities(Party)["7"]
        world.run(party.begin())
        world.run(party.invite.result("mails"))
    assert [to for to, _ in mailed] == ["ann", "bob", "ann"]
    assert mailed[0] == mailed[2]


def test_the_guide_and_the_reference_show_every_member():
    text = page("docs/jobs.md") + page(PAGE) + page("docs/steps.md")
    for owner, cls in (("jobs", Jobs), ("outbox", Outbox), ("run", Run)):
        shown = re.findall(rf"\b{owner}\.(\w+)", text)
        assert [name for name in dir(cls) if name[0] != "_" and name not in shown] == []


@pytest.mark.slow
@pytest.mark.core
async def test_a_step_calls_another_cluster_once_although_it_is_repeated(example):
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
            first = asyncio.create_task(example.credit(run, client, "ann", 5))
            await has_arrived.wait()
            first.cancel()
            await asyncio.wait([first])
            may_reply.set()
            await example.credit(run, client, "ann", 5)
            is_done.set()

    example.Account = Account
    options = {"port": 0, "found": True, "journal": "memory:"}
    async with ActorSystem(cluster_name="bank", **options) as bank, ActorSystem(**options) as shop:
        deposit = bank.host(Account)["ann"].deposit.options(timeout_s=PATIENCE_S)
        await bank.cluster.up(timeout_s=PATIENCE_S)
        async with Client(seeds=[bank.cluster.self_id.address], cluster_name="bank") as client:
            await shop.host(Refund)["one"].begin.options(timeout_s=PATIENCE_S)()
            await asyncio.wait_for(is_done.wait(), PATIENCE_S)
        assert await deposit(0) == 5
