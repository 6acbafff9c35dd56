"""Job queues: one job at a time, in order, and without loading those that wait."""

import asyncio
import random

import pytest

from node import PersistError, message
from node.jobs import entry as jobs
from node.jobs import queues as job_queues
from node.journal.memory import MemoryJournal
from node.journal.store import Commit, Range
from node.persistence.reader import erase_stream
from node.storage.work import payloads
from tests.node.jobs.scripts import (
    NAME,
    adding,
    both,
    ended,
    recording,
    slow_reads,
    stored_work,
    wait_forever,
)
from tests.node.persistence.accounts import Run, RunAsync, ask, start
from tests.node.persistence.workers import Durable, NoError, Script, Task, do, stop, worker


@message("tests.job-queues.jobless")
class Jobless:
    pass


def values(world):
    async def read():
        return (await world.journal.values([Range(await world.journal.head(NAME), b"Q", b"R")]))[0]

    return world.run(read())


def set_values(world, changes):
    async def write():
        (head,) = await world.journal.claim([NAME])
        commit = Commit(head.id, head.epoch, head.version, head.seq, values=changes)
        await world.journal.append([commit])

    world.run(write())


def stopped_with(world, names):
    ref = worker(world, Script(wait_forever))
    do(world, ref, adding(names))
    stop(world, ref)


@both
def test_a_queue_runs_in_order_beside_other_queues_and_leaves_nothing_behind(world, cls):
    log = []
    script = recording(log)
    ref = worker(world, script, cls=cls)
    assert do(world, ref, adding("aab")) == 3
    assert do(world, ref, adding("xy", key="\N{SNOWMAN}" * 256)) == 2
    assert do(world, ref, adding("c")) == 4
    world.run_for(s=0.5)
    assert log == [*"ax"]
    assert world.system()._work()["totals"]["job"]["pending"] == 6
    world.run_for(s=1.0)
    assert do(world, ref, lambda actor: (actor.jobs.pending("q"), actor.jobs.is_active("q"))) == (
        3,
        True,
    )
    assert len(values(world)) == 2
    world.run_for(s=3.0)
    assert [each.request.name for each in script.ended if each.key == "q"] == [*"aabc"]
    assert (sorted(log), stored_work(world), values(world)) == ([*"aabcxy"], [], [])
    assert do(world, ref, adding("")) == 0


def test_a_handler_that_raises_neither_adds_nor_clears(world):
    def refuse(actor):
        adding("x")(actor)
        actor.jobs.clear("q")
        adding("y")(actor)
        raise NoError("no")

    log = []
    ref = worker(world, recording(log))
    do(world, ref, adding("ab"))
    with pytest.raises(NoError):
        do(world, ref, refuse)
    assert do(world, ref, adding("c")) == 3
    world.run_for(s=4.0)
    assert log == [*"abc"]


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2])
def test_order_holds_through_crashes_at_any_moment(world, seed, how_many):
    rng, log, confirmed = random.Random(seed), [], []
    script = recording(log, takes_s=0.002)
    for lap in range(how_many(short=40, long=1000)):
        ref = worker(world, script)
        confirmed += [f"{lap:04}{each}" for each in "abc"]
        do(world, ref, adding(confirmed[-3:]))
        world.run_for(s=rng.uniform(0, 0.03))
        world.crash(0)
        world.start(0)
    ref = worker(world, script)
    world.run_for(s=30.0)
    texts = do(world, ref, lambda actor: list(actor.state.texts))
    assert len(texts) == len(confirmed)
    assert list(dict.fromkeys(ended(script))) == confirmed
    assert log == sorted(log)
    assert len(log) > len(set(log))  # some were interrupted
    assert (stored_work(world), values(world)) == ([], [])


def test_a_crash_between_two_jobs_neither_stalls_nor_postpones_the_queue(world, monkeypatch):
    slow_reads(monkeypatch, 0.5)
    log = []
    script = recording(log, takes_s=0.1)
    do(world, worker(world, script), adding("abcdef"))
    for count in range(1, 6):
        world.run_until(lambda count=count: len(script.ended) == count, within_s=2.0)
        world.run_for(s=0.2)
        world.crash(0)
        world.start(0)
        worker(world, script)
    world.run_for(s=1.0)
    assert log == ended(script) == [*"abcdef"]


@pytest.mark.slow
def test_a_stream_of_new_jobs_does_not_hold_up_the_queue(world, monkeypatch):
    slow_reads(monkeypatch, 0.01)
    log = []
    ref = worker(world, recording(log, takes_s=0))
    names = [f"{number:03}" for number in range(100)]
    do(world, ref, adding(names[:10]))
    for name in names[10:]:
        start(world, ref, Run(adding([name])))
        world.run_for(s=0.003)
    assert len(log) > 5
    world.run_for(s=10.0)
    assert log == names


def test_a_job_that_ends_while_a_handler_awaits_is_followed_once(world):
    async def slowly(actor):
        actor.jobs.enqueue("q", Task("c"))
        await asyncio.sleep(2.0)
        actor.jobs.enqueue("q", Task("d"))

    log = []
    ref = worker(world, recording(log))
    do(world, ref, adding("ab"))
    ask(world, ref, RunAsync(slowly))
    world.run_for(s=4.0)
    assert log == [*"abcd"]


def test_a_failing_head_holds_up_its_queue_until_it_fails_or_is_cancelled(world):
    async def work(_actor, request, _run):
        log.append(request.name)
        if request.name != "c":
            raise OSError

    log = []
    script = Script(work)
    ref = worker(world, script)
    do(world, ref, adding("abc"))
    world.run_until(lambda: "b" in log)
    assert do(world, ref, lambda actor: actor.jobs.cancel("q"))
    world.run_for(s=1.0)
    assert log == [*"aaabc"]
    assert [each.outcome for each in script.ended] == ["failed", "cancelled", "done"]


@pytest.mark.parametrize("how", ["raises", "stashes"])
def test_the_next_job_waits_until_job_ended_is_handled(world, how):
    class Stuck(Durable):
        def ended(self, ended):
            if world.now > until:
                return Durable.ended(self, ended)
            if how == "raises":
                raise OSError
            adding("x")(self)
            return self.context.stash()

    log, until = [], world.now + 1.5
    script = recording(log)
    ref = worker(world, script, cls=Stuck)
    do(world, ref, adding("ab"))
    world.run_for(s=1.5)
    assert log == ["a"]
    world.run_for(s=5.0)
    assert log == ended(script) == [*("ab" if how == "raises" else "abx")]


def test_clear_deletes_the_waiting_jobs_and_start_cannot_overtake_them(world):
    def refill(actor):
        assert [actor.jobs.clear("q"), actor.jobs.clear("q")] == [3, 0]
        return adding("x")(actor)

    def overtake(actor):
        actor.jobs.cancel("q")
        with pytest.raises(PersistError, match="overtake"):
            actor.jobs.start("q", Task())

    log = []
    ref = worker(world, recording(log))
    do(world, ref, adding("abcd"))
    assert do(world, ref, refill) == 2
    assert len(values(world)) == 1
    do(world, ref, overtake)
    world.run_for(s=3.0)
    assert (log, stored_work(world), values(world)) == ([*"ax"], [], [])


@pytest.mark.slow
def test_a_recovery_reads_no_waiting_job(world, monkeypatch):
    async def counting(journal, ranges):
        pages = await read(journal, ranges)
        loaded.extend(row for page in pages for row in page)
        return pages

    read, loaded, log = MemoryJournal.values, [], []
    monkeypatch.setattr(MemoryJournal, "values", counting)
    stopped_with(world, map(str, range(2000)))
    ref = worker(world, recording(log))
    assert (do(world, ref, adding("")), loaded) == (2000, [])
    assert [(row["state"], row.get("waiting")) for row in stored_work(world)] == [
        ("pending", None),
        ("queue", 1999),
    ]
    world.run_for(s=2.5)
    assert (log, len(loaded)) == ([*"012"], 2)


def test_a_job_that_cannot_be_read_is_parked_in_its_place(world):
    stopped_with(world, "abc")
    key, value = values(world)[0]
    _, shape, payload = payloads.split(value, str, bytes, bytes)
    set_values(world, {key: payloads.join("tests.job-queues.later", shape, payload)})
    log = []
    ref = worker(world, recording(log))
    world.run_for(s=100.0)
    [failing] = world.system()._work()["failing"]
    assert (failing["key"], failing["status"], failing["pending"]) == ("q", "parked", 2)
    assert (log, do(world, ref, adding(""))) == (["a"], 2)

    @message("tests.job-queues.later")
    class Later(Task):
        pass

    world.run_for(s=70.0)
    assert log == [*"abc"]


@pytest.mark.parametrize("value", [None, b"\xc1"])
def test_a_damaged_job_is_parked_and_deleting_it_lets_the_queue_go_on(world, value):
    stopped_with(world, "abc")
    set_values(world, {values(world)[0][0]: value})
    log = []
    ref = worker(world, recording(log))
    world.run_for(s=5.0)
    work = do(world, ref, lambda actor: [actor.context._cell.executor.work].pop)()
    [head] = work.failing.values()
    assert (log, head.kind.name) == (["a"], "tenure.damaged-job")
    world[0].call(lambda: work.write({head.key: None}))
    world.run_for(s=2.0)
    assert log == [*"ac"]


def test_an_erasure_deletes_the_queue(world):
    log = []
    ref = worker(world, recording(log))
    do(world, ref, adding("abc"))
    world.run(erase_stream(world.journal, NAME))
    world.run_for(s=20.0)
    assert (log, stored_work(world), values(world)) == (["a"], [], [])
    assert do(world, ref, adding("xy")) == 2
    world.run_for(s=3.0)
    assert log == [*"axy"]


@pytest.mark.parametrize(
    ("module", "limit", "value", "add", "text"),
    [
        (job_queues, "WAITING_MAX", 2, adding("x"), "is full: 2 jobs"),
        (job_queues, "WAITING_BYTES_MAX", 1000, adding(["x" * 900]), "is full: 2 jobs"),
        (jobs, "JOBS_MAX", 2, adding("x", key="other"), "2 jobs, which is the limit"),
        (jobs, "JOBS_MAX", 2, adding(["x" * (1 << 20)]), "would write"),
        (jobs, "JOBS_MAX", 2, lambda actor: actor.jobs.enqueue("q", Jobless()), "no job for"),
    ],
)
def test_a_refused_job_changes_nothing(world, monkeypatch, module, limit, value, add, text):
    def refused(actor):
        with pytest.raises(PersistError, match=text):
            add(actor)

    monkeypatch.setattr(module, limit, value)
    log = []
    ref = worker(world, recording(log))
    do(world, ref, adding("abc"))
    do(world, ref, refused)
    world.run_for(s=4.0)
    assert (log, values(world)) == ([*"abc"], [])
