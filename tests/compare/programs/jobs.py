"""Single jobs: steps, retries, timeouts and cancellation."""

import asyncio

from node import Entity, JobEnded, Run, command, job, on, query
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import outcome_of


class Order(Entity[str], name="compare.order", shard_count=3):
    @command
    def place(self) -> None:
        self.fulfil.start("order")

    @job
    async def fulfil(self, run: Run) -> None:
        outside.note_attempt(run)
        await run.step("reserve", outside.call, "reserve")
        await run.step("charge", outside.call, "charge")
        await run.step("ship", outside.call, "ship")

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.state += ended.outcome

    @query
    def status(self) -> str:
        return self.state


@program(Order, during="charge")
async def steps_in_turn(client):
    """Stored steps are not repeated, and the entity gets one `JobEnded`."""
    order = client.entities(Order)["ann"]
    await order.place()
    await order.fulfil.result("order")
    return await order.status()


class Webhook(Entity[None], name="compare.webhook", shard_count=3):
    @command
    def send(self, fails: float) -> None:
        self.post.start("post", fails)

    @job(attempts=4, backoff_s=[0.2])
    async def post(self, run: Run, fails: float) -> str:
        outside.note_attempt(run)
        return await outside.call("post", s=0.8, fails=fails)


@program(Webhook, during="post")
async def retried_job(client):
    """A job without steps succeeds after two failures."""
    webhook = client.entities(Webhook)["ann"]
    await webhook.send(2)
    return await outcome_of(webhook.post, "post")


@program(Webhook, during="post")
async def job_that_always_fails(client):
    """A job makes as many calls as it has attempts."""
    webhook = client.entities(Webhook)["ann"]
    await webhook.send(outside.ALWAYS)
    return await outcome_of(webhook.post, "post")


class Backup(Entity[None], name="compare.backup", shard_count=3):
    @command
    def begin(self) -> None:
        self.send.start("backup")

    @command
    def try_again(self) -> bool:
        return self.jobs.resume("backup")

    @job(attempts=1)
    async def send(self, run: Run) -> str:
        outside.note_attempt(run)
        await run.step("pack", outside.call, "pack")
        return await run.step("upload", outside.call, "upload", fails=1)


@program(Backup, during="upload")
async def resumed_job(client):
    """A job with one attempt fails, and is resumed at the step that failed."""
    backup = client.entities(Backup)["ann"]
    await backup.begin()
    outcomes = [await outcome_of(backup.send, "backup")]
    for _ in range(2):
        if not await backup.try_again():
            break
        outcomes.append(await outcome_of(backup.send, "backup"))
    return outcomes


class Export(Entity[None], name="compare.export", shard_count=3):
    @command
    def begin(self) -> None:
        self.write.start("export")

    @command
    def cancel(self) -> bool:
        return self.jobs.cancel("export")

    @job(attempts=2, timeout_s=3)
    async def write(self, run: Run) -> None:
        outside.note_attempt(run)
        await run.step("write", outside.call, "write", s=600)

    @on(JobEnded)
    async def ended(self, ended: JobEnded) -> None:
        await outside.call("delete", s=0.1)


@program(Export, during="write")
async def job_that_times_out(client):
    """`timeout_s` ends each attempt of a step that hangs."""
    export = client.entities(Export)["ann"]
    await export.begin()
    return await outcome_of(export.write, "export")


@program(Export, during="write")
async def cancelled_job(client):
    """A command cancels a running step, and the handler of `JobEnded` cleans up."""
    export = client.entities(Export)["ann"]
    await export.begin()
    await asyncio.sleep(2)
    return await export.cancel(), await outcome_of(export.write, "export")


class Scan(Entity[None], name="compare.scan", shard_count=3):
    @command
    def begin(self, takes_s: float) -> None:
        self.read.start("text", takes_s)

    @job
    def read(self, run: Run, takes_s: float) -> str:
        outside.note_attempt(run)
        return outside.blocking_call("recognize", s=takes_s)


@program(Scan, during="recognize")
async def short_plain_def_job(client):
    """A plain `def` job ends within `drain_s`."""
    scan = client.entities(Scan)["ann"]
    await scan.begin(3)
    return await outcome_of(scan.read, "text")


@program(Scan, during="recognize")
async def long_plain_def_job(client):
    """A plain `def` job outlasts `drain_s`."""
    scan = client.entities(Scan)["ann"]
    await scan.begin(13)
    return await outcome_of(scan.read, "text")


class Mailing(Entity[None], name="compare.mailing", shard_count=3):
    @command
    def begin(self, count: int, commit_s: float) -> None:
        for number in range(count):
            self.send.start(str(number), number, commit_s)

    @job(attempts=1)
    async def send(self, run: Run, number: int, commit_s: float) -> None:
        await outside.call(f"mail {number}")
        outside.slow_down_journal(commit_s)


async def outcomes_of(mailing, count, commit_s):
    await mailing.begin(count, commit_s)
    await asyncio.sleep(3)
    return await asyncio.gather(*(outcome_of(mailing.send, str(each)) for each in range(count)))


@program(Mailing, after="mail")
async def jobs_that_return_together(client):
    """The event follows the return of ten jobs by five commits."""
    outcomes = await outcomes_of(client.entities(Mailing)["ann"], 10, 0.1)
    return "some failed" if any(outcomes) else "none failed"


class ReportedMailing(Mailing, name="compare.reported-mailing", shard_count=3):
    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        outside.mark(f"report {ended.key}")


@program(ReportedMailing, after="mail")
async def handled_jobs_that_return_together(client):
    """The event strikes before the first end is stored, and repeats at most one plain handler."""
    await outcomes_of(client.entities(ReportedMailing)["ann"], 4, 0.8)
    await outside.until(lambda: len(set(outside.marked("report"))) == 4)
    return len(outside.marked("report")) - 4
