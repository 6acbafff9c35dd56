"""`tenure inspect` shows the stored steps of a job, and why it does not go on."""

import asyncio

from node.operations.states.trial import job_values
from tests.node.operations.reports.viewers import Viewer
from tests.scenarios.jobs.repeats.rig import ClosedError, cluster
from tests.scenarios.jobs.waits.rig import Desk, desks
from tests.support.branches import caught
from tests.support.entity_commands import Operator


def test_steps_are_listed_with_the_token_and_counted_without(tmp_path, monkeypatch, capsys):
    async def script(actor, run):
        await run.step("add\x1b[2J", actor.wallet.add, 5)
        await caught(run.step("take", actor.wallet.add, -9))
        await caught(run.step("mail", [].pop))
        await asyncio.sleep(100)

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
        text = operator.run("inspect", "repeats-scripted/x")
        assert ("done, 5" in text, '"take" refused' in text, "\x1b" in text) == (True, True, False)
        assert '"mail" failed' in text
        hidden = operator.inspect("repeats-scripted/x", token=False)
        assert hidden["steps"] == {"count": 2, "rows": []}


def test_a_refused_job_is_the_last_failure_of_its_entity(tmp_path, monkeypatch, capsys):
    async def script(desk, run):
        raise ClosedError

    with desks(script) as rig:
        rig.begin()
        rig.leave_memory()
        operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
        text = operator.run("inspect", "waits-desk/x")
        assert ("ClosedError in job work" in text, "outcome: refused" in text) == (True, True)
        assert not rig.world.failures
        overview = Viewer(rig.world, "a").read()
        assert [(row["repeats"], row["last_minute"]) for row in overview["failures"]] == [(1, 0)]
        assert [member["failures"] for member in overview["members"]] == [0]


def test_a_failing_replay_is_listed(tmp_path, monkeypatch, capsys):
    with desks(lambda _, run: run.sleep("pause", 100)) as rig:
        rig.begin("limited")
        rig.leave_memory()
        rig.script = lambda desk, _: desk.misspelt
        rig.call(rig.of().add("replay"))
        rig.world.run_for(s=10)
        operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
        text = operator.run("work", "list", "waits-desk", "--status=failing")
        assert "back at its wait: AttributeError" in text


def test_the_marks_of_started_and_awaited_jobs_are_readable():
    async def script(desk, run):
        await run.step("start", desk.other().begin, "child")
        loser = asyncio.create_task(run.sleep("loser", 100))
        await asyncio.wait([loser], timeout=1)
        loser.cancel()
        await run.result("child", desk.other().child, "child")

    async def problems():
        journal, found = rig.world["a"].system.runtime.persistence().client.journal, []
        for head in await journal.streams():
            ((_, rows),) = await journal.first_reminders(head, [(b"", b"\xff\xff")], 9)
            found += [why async for _, why in job_values(journal, Desk, head, rows)]
        return found

    with desks(script, child=lambda _, run: run.sleep("work", 100)) as rig:
        rig.begin()
        rig.world.run_for(s=2)
        assert set(rig.world.run(problems(), node="a")) == {""}
