"""Jobs that sleep, or wait for a command."""

import asyncio

from node import (
    Entity,
    Run,
    command,
    job,
)
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import outcome_of


class Expense(Entity[bool], name="compare.expense", shard_count=3):
    @command
    def claim(self, patience_s: float) -> None:
        self.settle.start("claim", patience_s)

    @command
    def approve(self) -> None:
        self.state = True

    @job
    async def settle(self, run: Run, patience_s: float) -> str:
        outside.note_attempt(run)
        await run.step("ask", outside.call, "ask")
        if await run.wait("approval", lambda: self.state, patience_s):
            return await run.step("pay", outside.call, "pay")
        return await run.step("escalate", outside.call, "escalate")


@program(Expense, after="ask")
async def wait_for_approval(client):
    """A command ends a wait."""
    expense = client.entities(Expense)["ann"]
    await expense.claim(3600)
    await asyncio.sleep(4)
    await expense.approve()
    return await outcome_of(expense.settle, "claim")


@program(Expense, after="ask")
async def wait_that_expires(client):
    """A wait keeps its deadline on another member."""
    expense = client.entities(Expense)["ann"]
    await expense.claim(8)
    return await outcome_of(expense.settle, "claim")


class Course(Entity[None], name="compare.course", shard_count=3):
    @command
    def enrol(self) -> None:
        self.teach.start("lessons")

    @job
    async def teach(self, run: Run) -> None:
        outside.note_attempt(run)
        for lesson in range(3):
            await run.step(f"mail/{lesson}", outside.call, f"mail {lesson}", s=0.2)
            await run.sleep(f"pause/{lesson}", 2)


@program(Course, after="mail")
async def sleeps_between_steps(client):
    """A loop sends each mail once, however often it is replayed."""
    course = client.entities(Course)["ann"]
    await course.enrol()
    await course.teach.result("lessons")
    return outside.done("mail")
