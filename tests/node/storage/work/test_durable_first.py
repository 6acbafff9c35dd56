"""Stored work has no effect before its commit is durable, and a finished attempt is not repeated.

Each test holds the commits of one actor while those of the others proceed.
"""

import asyncio

import pytest

from node import Restart, Stop
from node.journal.store import Name
from tests.node.persistence.accounts import Run, RunAsync, start
from tests.node.persistence.workers import Endless, NoError, Note, Script, Task, do, texts, worker
from tests.node.storage.work.sending import refuse_x, send

SENDER = Name("tenure", "worker", b"a")


def test_a_round_posts_no_message_whose_commit_is_pending(world):
    seen = []
    a = worker(world, Script())
    b = worker(world, Script(check=lambda _actor, note: seen.append(note.text)), "b")
    world.journal_faults().delay_s = 0.01
    send(world, a, b, ["1", "2"])
    world.journal_faults().busy = {SENDER}
    start(world, a, Run(lambda actor: actor.outbox.send(b, Note("pending"))))
    world.run_for(s=3.0)
    assert seen == ["1", "2"]
    world.journal_faults().busy = set()
    world.run_until(lambda: seen == ["1", "2", "pending"])


def test_a_refusal_is_stored_before_the_next_message_is_posted(world):
    def spawn():
        return worker(world, Script()), worker(world, Script(check=refuse_x), "b")

    a, b = spawn()
    world.journal_faults().delay_s = 0.01
    send(world, a, b, ["x1", "2"])
    world.journal_faults().busy = {SENDER}
    world.run_for(s=1.0)
    world.crash(0)
    world.journal_faults().busy = set()
    world.start(0)
    a, b = spawn()
    world.run_for(s=2.0)
    assert (texts(world, a), texts(world, b)) == (["x1 refused"], ["2"])


def test_a_job_runs_until_its_cancellation_is_durable(world):
    ends = []

    async def work(_actor, _request, _run):
        try:
            await asyncio.sleep(1000)
        finally:
            ends.append(world.now)

    a = worker(world, Script(work=work))
    do(world, a, lambda actor: actor.jobs.start("job", Endless()))
    world.run_for(s=0.1)
    world.journal_faults().busy = {SENDER}
    start(world, a, Run(lambda actor: actor.jobs.cancel("job")))
    world.run_for(s=3.0)
    assert ends == []
    world.journal_faults().busy = set()
    world.run_for(s=3.0)
    assert len(ends) == 1


@pytest.mark.parametrize("supervision", [Restart(), Stop()], ids=["restart", "stop"])
@pytest.mark.parametrize("outcome", ["done", "failed"])
def test_an_attempt_that_finished_behind_a_failing_handler_is_not_repeated(
    world, supervision, outcome
):
    attempts = []

    async def work(_actor, _request, run):
        attempts.append(run.attempt)
        await asyncio.sleep(1.0)
        if outcome == "failed":
            raise NoError("no")

    async def fail_later(_actor):
        await asyncio.sleep(2.0)
        raise RuntimeError("on purpose")

    script = Script(work=work)
    a = worker(world, script, supervision=supervision)
    do(world, a, lambda actor: actor.jobs.start("job", Task()))
    start(world, a, RunAsync(fail_later))
    world.run_for(s=5.0)
    if isinstance(supervision, Stop):
        a = worker(world, script)
        world.run_for(s=5.0)
    assert (attempts, texts(world, a)) == ([1], [f"job {outcome}"])
