"""The examples of docs/jobs-reference.md run."""

import asyncio
import re
from collections import Counter
from datetime import UTC, datetime, timedelta
from itertools import pairwise

import pytest

from node import ActorSystem, Client, DomainError, Entity, Jobs, Outbox, Run, command, job
from node.testkit import World
from tests.docs.pages import load, markers, page
from tests.scenarios.persistence.limits.scene import Scene, named
from tests.scenarios.persistence.waits.rig import desks
from tests.support.waiting import PATIENCE_S

PAGE = "docs/jobs-reference.md"
EXAMPLES = (
    "export attempts blocking quotes fallback resume result queue other-cluster until child crawl "
    "two-rates"
)


@pytest.fixture
def example():
    return load(PAGE)


def entity(world, cls):
    return world.until_all_up().system("a").entities(cls)["x"]


def result_of(script):
    """Run `script(run)` as a job, and return its result."""
    with desks(lambda _desk, run: script(run)) as rig:
        rig.call(rig.of().begin())
        return rig.result()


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


def test_a_parent_gets_the_result_of_its_child(example):
    class Parent(example.Export, name="export-parent"):
        @example.job
        async def write(self, run: Run) -> int:
            return await example.export_and_count(run, self.context.entities(example.Export)["y"])

    example.write_rows = lambda name: asyncio.sleep(1, {"y": 7}[name])
    example.delete_temporary_files = lambda _name: asyncio.sleep(0)
    with World(1, "a", setup=[example.Export, Parent]) as world:
        parent = entity(world, Parent)
        world.run(parent.begin())
        assert world.run(parent.write.result("export")) == 7


def test_the_result_of_a_blocking_job_becomes_the_state(example):
    example.recognize_text = str.upper
    with World(1, "a", setup=[example.Scan]) as world:
        world.run(entity(world, example.Scan).begin(["a", "b"]))
        world.run_for(s=2)
        entries = world.run(world.system("a").journal.read("scan")).entries
        assert entries[-1].event.state == ["A", "B"]


def test_a_slow_carrier_has_no_quote(example):
    example.fetch_price = lambda carrier: asyncio.sleep({"fast": 1, "slow": 11}[carrier], 5)
    assert result_of(lambda run: example.compare(run, ["slow", "fast"])) == [None, 5]


def test_the_sms_is_tried_again_only_until_the_mail_is_stored(example, expect_warning):
    def send(means):
        calls.append(means)
        if len(calls) < 4:
            raise ConnectionError

    async def script(run):
        runs.append(run)
        await example.notify(run, "ann")
        if len(runs) < 3:
            raise OSError

    expect_warning("ConnectionError")
    calls = []
    runs = []
    example.send_sms = lambda _user: send("sms")
    example.send_mail = lambda _user: send("mail")
    result_of(script)
    assert (calls, len(runs)) == (["sms", "mail", "sms", "mail"], 3)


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


def test_an_extended_loan_is_recalled_on_its_new_date(example):
    today = datetime(2030, 1, 1, tzinfo=UTC)
    days = []
    example.send_mail = lambda _user: days.append(round(world.now / 86_400))
    with World(1, "a", setup=[example.Loan], wall_time=today) as world:
        loan = entity(world, example.Loan)
        world.run(loan.lend(today + timedelta(days=1)))
        world.skip(s=3600)
        assert world.system("a").journal_state()["actors"] == 0
        world.run(loan.extend(today + timedelta(days=2)))
        world.skip(s=timedelta(days=3))
    assert days == [2]


def test_each_site_has_two_permits_and_urgent_pages_go_first(example):
    async def fetch(site, path):
        fetched.append(site + path)
        await asyncio.sleep(2 * int(path))

    async def crawl(run, position, name):
        await asyncio.sleep(position / 5)
        await example.crawl(run, *name, is_urgent=name == "a4")

    fetched = []
    example.fetch_page = fetch
    pages = list(enumerate(["a1", "a2", "a3", "a4", "b1"]))
    result_of(lambda run: asyncio.gather(*(crawl(run, *each) for each in pages)))
    assert fetched == ["a1", "a2", "b1", "a4", "a3"]


@pytest.mark.slow
@pytest.mark.core
def test_both_rates_hold_behind_a_backlog_and_through_retries(expect_warning):
    expect_warning("ConnectionError")
    scene = Scene(lambda _, run, task: example.post(run, task.name.partition("/")[0], task.name))
    example = load(PAGE)  # a new scene forgets the limits that were declared before it
    example.send_message = lambda _channel, text: scene.service(text, 0.1)
    with scene:
        scene.failures.update({"news/1": 3, "news/2": 1})
        scene.send("begin", *named("other", 40))
        scene.send("begin", *named("news/", 5))
        scene.until(lambda: len(scene.ends) == 45, 25)
        news = [each.start for each in scene.calls if each.name.startswith("news")]
        assert min(later - earlier for earlier, later in pairwise(news)) >= 1
        assert scene.most_starts(0.95) == 10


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
    text = page("docs/jobs.md") + page(PAGE)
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
