"""A job that changes `self.state` itself fails, and no other job is blamed."""

import asyncio

import pytest

from node import Entity, JobEnded, Run, command, job, on, query
from node.testkit import World


class Notebook(Entity[list[str]], name="notebook", shard_count=1):
    def __init__(self, entity_id, seen):
        self.state = ["first"]
        self.seen = seen

    @command
    def begin(self, how: str, padding: int) -> None:
        self.state.append("x" * padding)
        self.read.start("reader")
        self.write.start("writer", how)

    @job
    async def read(self, run: Run) -> None:
        for _ in range(40):
            await asyncio.sleep(0)

    @job(attempts=3)
    async def write(self, run: Run, how: str) -> None:
        self.seen["attempt"] = run.attempt
        if how == "callback":
            asyncio.get_running_loop().call_soon(self.state.insert, 0, "lost")
            await asyncio.sleep(0)
        elif how == "late":
            for _ in range(30):
                await asyncio.sleep(0)
            self.state.insert(0, "lost")
        elif self.state[-1]:  # only the top level of a large state is compared
            self.state.insert(0, "lost")
        else:
            self.state[0] = "lost"
        if how in ("sleep", "commit"):
            await (asyncio.sleep(0) if how == "sleep" else run.commit(self.clear.message()))
            self.seen["continued"] = True

    @command
    def clear(self) -> None:
        self.state[0] = ""

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.seen[ended.key] = f"{ended.outcome}: {ended.error}"

    @query
    def first(self) -> str:
        return self.state[0]


def play(how, padding=0):
    seen = {}
    with World(1, "a", setup=lambda system: system.host(Notebook, seen)) as world:
        notebook = world.until_all_up().client("web").entities(Notebook)["n"]
        world.run(notebook.begin(how, padding), node="web")
        world.run_for(s=2)
        assert world.run(notebook.first(), node="web") == "first"
        assert len(world.failures) == 1
    return seen


@pytest.mark.parametrize("padding", [0, 5000])
@pytest.mark.parametrize("how", ["return", "sleep", "commit", "late"])
def test_a_job_that_changes_the_state_fails_without_another_attempt(how, padding):
    seen = play(how, padding)
    writer = seen.pop("writer")
    assert writer.startswith("failed")
    assert "'writer' changed self.state" in writer
    assert seen == {"attempt": 1, "reader": "done: None"}


def test_a_change_between_the_steps_of_jobs_fails_none_of_them():
    assert play("callback") == {"attempt": 1, "reader": "done: None", "writer": "done: None"}
