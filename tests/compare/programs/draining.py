"""Jobs that are shorter or longer than the time that a leaving member gives them."""

import asyncio

from node import (
    Entity,
    Run,
    command,
    job,
)
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import IDS, outcome_of

PATIENT = {"shutdown_timeout_s": 50}


class Report(Entity[None], name="compare.report", shard_count=3):
    @command
    def begin(self, key: str, parts: int, part_s: float) -> None:
        self.write.start(key, f"{self.context.entity_id}/{key}", parts, part_s)

    @job
    async def write(self, run: Run, title: str, parts: int, part_s: float) -> int:
        outside.note_attempt(run)
        await outside.call(f"announce {title}", s=0.1)
        for part in range(parts):
            await run.step(f"part/{part}", outside.call, f"write {title}/{part}", s=part_s)
        return parts


@program(Report, during="write")
async def short_jobs_with_unstored_code(client):
    """Jobs that end within `drain_s` run their code outside steps once."""
    reports = [client.entities(Report)[each] for each in IDS]
    for report in reports:
        await report.begin("daily", 3, 1)
    return [await outcome_of(report.write, "daily") for report in reports]


@program(Report, during="write")
async def long_job_of_short_steps(client):
    """A job outlasts `drain_s`, although none of its steps does."""
    report = client.entities(Report)["ann"]
    await report.begin("yearly", 2, 4)
    return await outcome_of(report.write, "yearly")


@program(Report, during="write")
async def long_step_without_drain(client):
    """One step takes much longer than the default `drain_s`."""
    report = client.entities(Report)["ann"]
    await report.begin("yearly", 1, 14)
    return await outcome_of(report.write, "yearly")


@program(Report, during="write")
async def short_jobs_keep_arriving(client):
    """Short jobs overlap, so their entity is never idle."""
    report = client.entities(Report)["ann"]
    for key in "12345":
        await report.begin(key, 1, 3)
        await asyncio.sleep(2)
    return [await outcome_of(report.write, key) for key in "12345"]


class Chat(Entity[None], name="compare.chat", shard_count=3):
    @command
    def ask(self, question: str) -> None:
        self.answer.start(question, question)

    @job(drain_s=15)
    async def answer(self, run: Run, question: str) -> str:
        outside.note_attempt(run)
        return await run.step("model", outside.call, f"model {question}", s=12)


@program(Chat, during="model", settings=PATIENT, outage_s=20)
async def long_step_with_drain(client):
    """`drain_s` and the shutdown timeout cover a long step."""
    chat = client.entities(Chat)["ann"]
    await chat.ask("why")
    return await outcome_of(chat.answer, "why")


@program(Chat, during="model", settings=PATIENT)
async def long_jobs_keep_arriving(client):
    """Long jobs with a sufficient `drain_s` arrive while others run."""
    chat = client.entities(Chat)["ann"]
    for question in "123":
        await chat.ask(question)
        await asyncio.sleep(5)
    return [await outcome_of(chat.answer, question) for question in "123"]


class Image(Entity[None], name="compare.image", shard_count=3):
    @command
    def upload(self, key: str) -> None:
        self.scale.start(key, f"{self.context.entity_id}/{key}")

    @job(running_max=1, drain_s=2)
    async def scale(self, run: Run, title: str) -> str:
        return await run.step("scale", outside.call, f"scale {title}", s=1)


@program([Chat, Image], during="model", settings=PATIENT)
async def throttled_jobs_beside_a_long_drain(client):
    """Quick jobs need the `running_max` slots of all members, including one that drains."""
    chat, images = client.entities(Chat)["ann"], [client.entities(Image)[each] for each in IDS]
    await chat.ask("why")
    await asyncio.sleep(9)
    for image in images:
        await image.upload("cover")
    return [await outcome_of(image.scale, "cover") for image in images]
