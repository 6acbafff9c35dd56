"""The examples of docs/retries.md run."""

from node import Entity, Run, command, job
from node.testkit import World
from tests.docs.pages import load, markers

PAGE = "docs/retries.md"


def test_every_example_is_covered():
    assert markers(PAGE, "python") == ["top-up", "chat", "job-keys"]


def test_a_restore_keeps_the_key_of_the_payment_but_not_that_of_the_mail():
    page = load(PAGE)
    charges = set()
    receipts = set()
    page.charge_card = lambda _cents, key: charges.add(key)
    page.send_receipt = lambda _cents, key: receipts.add(key)
    with World(1, "a", setup=[page.Prepaid], interrupt=True) as world:
        backup = world.until_all_up().journal.backup()
        for count in 1, 2:
            wallet = world.until_all_up().system("a").entities(page.Prepaid)["ann"]
            world.run(wallet.top_up("p-1", 500))
            world.run(wallet.collect.result("p-1"))
            assert (charges, len(receipts)) == ({"purchase/p-1"}, count)
            world.crash("a")
            world.journal.restore(backup)
            world.restart("a")


def test_an_interrupted_job_charges_each_account_once():
    page = load(PAGE)

    class Fees(Entity[None], name="running-again-fees"):
        @command
        def begin(self) -> None:
            self.collect.start("fees")

        @job
        async def collect(self, run: Run) -> None:
            accounts = self.context.entities(page.Credits)
            await page.charge_both(run, accounts["ann"], accounts["bob"])

    with World(1, "a", setup=[page.Credits, Fees], interrupt=True) as world:
        system = world.until_all_up().system("a")
        world.run(system.entities(Fees)["may"].begin())
        world.run(system.entities(Fees)["may"].collect.result("fees"))
        entries = world.run(system.journal.read("credits")).entries
        assert [entry.event.state for entry in entries] == [1, 1]


def test_an_interrupted_command_charges_one_credit():
    page = load(PAGE)
    with World(1, "a", setup=page, interrupt=True) as world:
        system = world.until_all_up().system("a")
        world.run(system.entities(page.Chat)["ann"].say("why?"))
        (entry,) = world.run(system.journal.read("credits")).entries
        assert entry.event.state == 1
