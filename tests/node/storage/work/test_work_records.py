"""What is stored about work stays true: attempts, backoffs and the size of a queue."""

import asyncio

from node.jobs import queues as job_queues
from node.journal.store import Commit, Span
from tests.node.jobs.scripts import NAME, adding, recording
from tests.node.persistence.workers import Do, Script, Sourced, Task, do, stop, worker


def test_finished_jobs_make_room_in_a_queue_that_never_empties(world, monkeypatch):
    monkeypatch.setattr(job_queues, "WAITING_BYTES_MAX", 5000)
    log, names = [], [letter * 1000 for letter in "abcdefghij"]
    ref = worker(world, recording(log))
    do(world, ref, adding(names[:3]))
    for name in names[3:]:
        world.run_for(s=1.0)
        do(world, ref, adding([name]))
    world.run_for(s=5.0)
    assert log == names


def test_a_reminder_that_another_writer_has_replaced_has_no_backoff(world):
    async def replace():
        (head,) = await world.journal.claim([NAME])
        (loaded,) = await world.journal.load([Span(head)])
        rows = {b"r": dict(loaded.reminders)[b"spare"]._replace(delay_s=0.0)}
        await world.journal.append(
            [Commit(head.id, head.epoch, head.version, head.seq, reminders=rows)]
        )

    def arrange(actor):
        actor.reminders.once("r", 1, Do("fail"))
        actor.reminders.once("spare", 3600, Do("work"))

    seen = []
    script = Script(steps={"fail": lambda _: 1 / 0, "work": lambda _: seen.append(world.now)})
    ref = worker(world, script, cls=Sourced)
    do(world, ref, arrange)
    world.run_until(lambda: len(world.failures) == 6, within_s=60)
    world.run(replace())
    world[0].call(ref.tell, Do("add"))
    script.steps["add"] = lambda actor: actor.add("fenced")
    world.run_until(lambda: seen, within_s=5)


def test_a_member_that_is_lost_after_the_actor_has_stopped_costs_no_attempt(world):
    async def work(_actor, _request, run):
        attempts.append(run.attempt)
        await asyncio.sleep(3600)

    attempts = []
    ref = worker(world, Script(work))
    do(world, ref, lambda actor: actor.jobs.start("job", Task()))
    world.run_for(s=1.0)
    stop(world, ref)
    world.run_for(s=1.0)
    world.crash(0)
    world.start(0)
    worker(world, Script(work))
    world.run_for(s=1.0)
    assert attempts == [1, 1]
