"""Jobs in which one step fails while other tasks run or wait."""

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
from tests.support.branches import caught


async def send(run: Run, to: str, takes_s: float) -> str:
    if to == "bob":  # His server refuses the first mail, before the others have replied.
        return await run.step(to, outside.call, f"mail {to}", s=0.8, fails=1)
    return await run.step(to, outside.call, f"mail {to}", s=takes_s)


class Newsletter(Entity[None], name="compare.newsletter", shard_count=3):
    @command
    def begin(self, takes_s: float, return_exceptions: bool = False) -> None:
        self.mail.start("mail", takes_s, return_exceptions)

    @job(backoff_s=[0.2])
    async def mail(self, run: Run, takes_s: float, return_exceptions: bool) -> list[str]:
        outside.note_attempt(run)
        steps = [send(run, to, takes_s) for to in IDS]
        outcomes = await run.gather(*(map(caught, steps) if return_exceptions else steps))
        return [each for each in outcomes if isinstance(each, str)]


@program(Newsletter, during="mail")
async def gather_with_one_failure(client):
    """One step of a `gather` fails beside short steps."""
    newsletter = client.entities(Newsletter)["ann"]
    await newsletter.begin(2)
    return await outcome_of(newsletter.mail, "mail")


@program(Newsletter, during="mail")
async def failure_beside_long_steps(client):
    """One step of a `gather` fails beside steps that outlast `drain_s`."""
    newsletter = client.entities(Newsletter)["ann"]
    await newsletter.begin(14)
    return await outcome_of(newsletter.mail, "mail")


@program(Newsletter, during="mail")
async def gather_returning_exceptions(client):
    """A failure that its branch catches repeats nothing."""
    newsletter = client.entities(Newsletter)["ann"]
    await newsletter.begin(2, return_exceptions=True)
    return await outcome_of(newsletter.mail, "mail")


class Invitation(Entity[None], name="compare.invitation", shard_count=3):
    @command
    def begin(self) -> None:
        self.mail.start("mail")

    @job(backoff_s=[0.2])
    async def mail(self, run: Run) -> list[str]:
        outside.note_attempt(run)
        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(send(run, to, 2)) for to in IDS]
        return [task.result() for task in tasks]


@program(Invitation, during="mail")
async def task_group_with_one_failure(client):
    """A `TaskGroup` cancels the other steps when one fails."""
    invitation = client.entities(Invitation)["ann"]
    await invitation.begin()
    return await outcome_of(invitation.mail, "mail")


class Contract(Entity[bool], name="compare.contract", shard_count=3):
    @command
    def offer(self) -> None:
        self.close.start("close")

    @command
    def sign(self) -> None:
        self.state = True

    @job(backoff_s=[0.2])
    async def close(self, run: Run) -> bool:
        outside.note_attempt(run)
        async with asyncio.TaskGroup() as group:
            signature = group.create_task(run.wait("signature", lambda: self.state, 3600))
            group.create_task(run.step("mail", outside.call, "mail", fails=1))
        return signature.result()


@program(Contract, during="mail")
async def failure_beside_an_open_wait(client):
    """An open wait does not delay the retry of a step."""
    contract = client.entities(Contract)["ann"]
    await contract.offer()
    await outside.until(lambda: outside.done("mail"))
    await contract.sign()
    return await outcome_of(contract.close, "close")


class Video(Entity[int], name="compare.video", shard_count=3):
    @command
    def begin(self) -> None:
        self.encode.start("encode")

    @command(internal=True)
    def beat(self) -> None:
        self.state += 1

    @job(backoff_s=[0.2])
    async def encode(self, run: Run) -> str:
        async def heartbeat() -> None:
            for _ in range(100):
                await outside.call("heartbeat", s=0.1)
                await run.commit(self.beat.message(), progress=False)
                await asyncio.sleep(1.1)

        outside.note_attempt(run)
        beating = asyncio.create_task(heartbeat())
        result = await run.step("encode", outside.call, "encode", s=1.5, fails=1)
        beating.cancel()
        return result


@program(Video, during="encode")
async def failure_beside_a_heartbeat(client):
    """A failed attempt leaves its heartbeat task behind, which must stop."""
    video = client.entities(Video)["ann"]
    await video.begin()
    return await outcome_of(video.encode, "encode")


class Album(Entity[None], name="compare.album", shard_count=3):
    @command
    def begin(self) -> None:
        self.publish.start("publish")

    @job(backoff_s=[0.2])
    async def publish(self, run: Run) -> int:
        async def upload() -> int:
            await outside.call("upload", s=2)
            return len(files)

        files = ["a", "b", "c"]
        try:
            count, _ = await run.gather(run.step("upload", upload), send(run, "bob", 1))
        finally:
            files.clear()
        return count


@program(Album, during="upload")
async def clean_up_beside_a_step(client):
    """A failure deletes the files that another step uploads, but only after that step's end."""
    album = client.entities(Album)["ann"]
    await album.begin()
    return await outcome_of(album.publish, "publish")
