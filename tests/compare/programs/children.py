"""Jobs that await the jobs of other entities."""

import asyncio

from node import (
    Entity,
    Run,
    command,
    job,
)
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import BESIDE_ANN, outcome_of


class Build(Entity[None], name="compare.build", shard_count=3):
    @command
    def begin_part(self) -> None:
        self.compile.start("part")

    @command
    def begin_resting(self, children: list[str]) -> None:
        self.link.start("all", children)

    @command
    def begin_in_a_step(self, child: str) -> None:
        self.link_in_a_step.start("all", child)

    @job
    async def compile(self, run: Run) -> str:
        outside.note_attempt(run)
        return await run.step("compile", outside.call, f"compile {self.context.entity_id}")

    @job
    async def link(self, run: Run, children: list[str]) -> list[str]:
        async def build(child: str) -> str:
            part = self.context.entities(Build)[child]
            await run.step(f"begin/{child}", part.begin_part)
            return await run.result(f"end/{child}", part.compile, "part")

        outside.note_attempt(run)
        await run.step("configure", outside.call, "configure")
        parts = await asyncio.gather(*map(build, children))
        await run.step("link", outside.call, "link")
        return parts

    @job
    async def link_in_a_step(self, run: Run, child: str) -> str:
        async def build() -> str:
            await outside.call("configure")
            part = self.context.entities(Build)[child]
            await part.begin_part()
            return await part.compile.result("part")

        outside.note_attempt(run)
        return await run.step("build", build)


@program(Build, during="configure")
async def children_awaited_with_run_result(client):
    """A job rests until a child on its own member and one on another have ended."""
    build = client.entities(Build)["ann"]
    await build.begin_resting([BESIDE_ANN, "bob"])
    return await outcome_of(build.link, "all")


@program(Build, during="configure")
async def local_child_awaited_in_a_step(client):
    """A running step starts and awaits a job on its own member."""
    build = client.entities(Build)["ann"]
    await build.begin_in_a_step(BESIDE_ANN)
    return await outcome_of(build.link_in_a_step, "all")


@program(Build, during="compile")
async def remote_child_awaited_in_a_step(client):
    """A running step awaits a job on another member, which the event hits."""
    build = client.entities(Build)["ann"]
    await build.begin_in_a_step("bob")
    return await outcome_of(build.link_in_a_step, "all")
