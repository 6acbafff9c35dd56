"""Async jobs that block the event loop for longer than their singleton's contact lasts."""

import asyncio

from node import Run, Singleton, command, job
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import outcome_of


def render() -> None:
    """A world has no public way to let plain code take time."""
    asyncio.get_running_loop()._compute(3)


class Reports(Singleton[None], name="compare.reports"):
    @command
    def begin(self, method: str) -> None:
        getattr(self, method).start("report")

    @job(attempts=1)
    async def in_a_step(self, run: Run) -> str:
        await run.step("render", render)
        return "rendered"

    @job(attempts=1)
    async def flaky(self, run: Run) -> str:
        await outside.call("archive")
        render()
        if len(outside.done("archive")) < 3:
            raise TimeoutError("the printer does not reply")
        return "rendered"

    @command
    def file(self) -> None:
        outside.mark("filed")


async def report(client, method):
    """The event follows the job, because a fault beside a blocked member costs the majority."""
    reports = client.singleton(Reports)
    await reports.begin(method)
    outcome = await outcome_of(getattr(reports, method), "report")
    await asyncio.sleep(10)
    await reports.file()
    await asyncio.sleep(5)
    return outcome


@program(Reports, after="filed")
async def blocking_step(client):
    """A step's plain function blocks, and its job ends well with one attempt."""
    return await report(client, "in_a_step")


@program(Reports, after="filed")
async def blocking_job_that_raises(client):
    """A job with one attempt blocks and raises in its first two runs."""
    return await report(client, "flaky")
