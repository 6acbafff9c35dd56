"""Reminders and schedules."""

from datetime import timedelta

from node import Entity, Run, command, job
from tests.compare import outside
from tests.compare.catalog import program


class Auction(Entity[int], name="compare.auction", shard_count=3):
    @command
    def bid(self, cents: int) -> None:
        outside.mark("bid")
        self.state = cents
        self.reminders.once("close", 4, self.close.message())

    @command(internal=True)
    async def close(self) -> None:
        await outside.call(f"sell {self.state}")


@program(Auction, after="bid")
async def replaced_reminder(client):
    """A reminder that is set again under its key runs once."""
    auction = client.entities(Auction)["ann"]
    await auction.bid(100)
    await auction.bid(200)
    await outside.until(lambda: outside.done("sell"))
    return outside.done("sell")


class Loan(Entity[None], name="compare.loan", shard_count=3):
    @command
    def lend(self) -> None:
        due = self.context.wall_time() + timedelta(seconds=1)
        self.reminders.at("due", due, self.remind.message())

    @command(internal=True)
    async def remind(self) -> None:
        await outside.call("mail", fails=1)


@program(Loan, during="mail")
async def failing_reminder(client):
    """A reminder is repeated until its command succeeds."""
    await client.entities(Loan)["ann"].lend()
    await outside.until(lambda: outside.done("mail"))
    return outside.done("mail")


class Rental(Entity[int], name="compare.rental", shard_count=3):
    @command
    def begin(self) -> None:
        self.reminders.cron("fee", "*/2 * * * * *", self.bill.message())

    @command(internal=True)
    def bill(self) -> None:
        self.state += 1
        self.collect.enqueue("fees", self.state)
        if self.state == 3:
            self.reminders.cancel("fee")

    @job
    async def collect(self, run: Run, number: int) -> None:
        outside.note_attempt(run)
        await run.step("charge", outside.call, f"charge {number}")


@program(Rental, during="charge")
async def schedule_that_starts_jobs(client):
    """Each run of a cron schedule starts a job, and the third cancels the schedule."""
    await client.entities(Rental)["ann"].begin()
    await outside.until(lambda: "charge 3" in outside.done("charge"))
    return outside.done("charge")


class Mailbox(Entity[int], name="compare.mailbox", shard_count=3):
    def pre_start(self) -> None:
        if not self.exists:
            self.reminders.every("sync", 2, self.sync.message())

    @command
    def open(self) -> None:
        self.state = 1

    @command(internal=True)
    async def sync(self) -> None:
        await outside.call(f"sync {self.state}")
        self.state += 1
        if self.state > 3:
            self.reminders.cancel("sync")


@program(Mailbox, during="sync")
async def schedule_set_at_creation(client):
    """A schedule that `pre_start` sets only `if not self.exists` continues after a move."""
    await client.entities(Mailbox)["ann"].open()
    await outside.until(lambda: "sync 3" in outside.done("sync"))
    return outside.done("sync")
