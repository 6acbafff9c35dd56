"""Jobs that share one permit, through backoffs, long steps and timeouts."""

import asyncio

from node import (
    Entity,
    Limit,
    Run,
    command,
    job,
)
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import outcome_of

STAGING = Limit("compare-staging", running=1)
PRIMARY = Limit("compare-primary", running=1)


class Commit(Entity[None], name="compare.commit", shard_count=3):
    @command
    def push(self, fails: float) -> None:
        self.verify.start("verify", fails)

    @job(backoff_s=[14])
    async def verify(self, run: Run, fails: float) -> str:
        build = self.context.entity_id

        async def test() -> str:
            await outside.call(f"test {build}", fails=fails)
            return outside.done("install")[-1].removeprefix("install ")

        async def on_staging() -> str:
            await run.step("install", outside.call, f"install {build}")
            return await run.step("test", test)

        outside.note_attempt(run)
        return await run.limited(STAGING).step("staging", on_staging)


@program(Commit, during="install", jitter_s=3.5)
async def backoff_in_a_begun_step(client):
    """Two jobs install and test a build on one server. Each returns the build that it tested."""
    commits = client.entities(Commit)
    await commits["ann"].push(fails=1)
    await asyncio.sleep(0.2)
    await commits["bob"].push(fails=0)
    return {each: await outcome_of(commits[each].verify, "verify") for each in ("ann", "bob")}


class Sender(Entity[None], name="compare.sender", shard_count=3):
    @command
    def begin(self, takes_s: float, fails: float = 0) -> None:
        self.send.start("send", takes_s, fails)

    @command
    def begin_urgent(self) -> None:
        self.send_urgent.start("send")

    @job(backoff_s=[14])
    async def send(self, run: Run, takes_s: float, fails: float) -> str:
        outside.note_attempt(run)
        label = f"primary {self.context.entity_id}"
        return await run.limited(PRIMARY).step("send", outside.call, label, takes_s, fails)

    @job(backoff_s=[0.2])
    async def send_urgent(self, run: Run) -> str:
        outside.note_attempt(run)
        try:
            async with asyncio.timeout(2):
                sent = await run.limited(PRIMARY).step("send", outside.call, "primary", s=0.2)
        except TimeoutError:
            sent = await run.step("fallback", outside.call, "fallback")
        await run.step("log", outside.call, "log", fails=1)
        return sent


@program(Sender, during="primary", jitter_s=3.5)
async def backoff_of_a_plain_step(client):
    """A step without inner steps lets another job go first during a long backoff."""
    senders = client.entities(Sender)
    await senders["ann"].begin(1, fails=1)
    await asyncio.sleep(0.2)
    await senders["bob"].begin(1)
    await senders["ann"].send.result("send")
    await senders["bob"].send.result("send")
    return outside.done("primary")


@program(Sender, during="primary")
async def long_limited_step(client):
    """A step that outlasts `drain_s` holds the permit for which another job waits."""
    senders = client.entities(Sender)
    await senders["ann"].begin(14)
    await asyncio.sleep(0.2)
    await senders["bob"].begin(1)
    return [await outcome_of(senders[each].send, "send") for each in ("ann", "bob")]


@program(Sender, during="log")
async def timeout_around_a_permit(client):
    """A job gives up on a busy provider, uses another, and is then retried."""
    senders = client.entities(Sender)
    await senders["ann"].begin(3)
    await asyncio.sleep(0.2)
    await senders["bob"].begin_urgent()
    return await outcome_of(senders["bob"].send_urgent, "send")
