"""`tenure inspect` shows the stored steps of a job."""

import asyncio

from tests.node.monitoring.test_inspection import Operator
from tests.scenarios.persistence.repeats.rig import cluster


def test_steps_are_listed_with_the_token_and_counted_without(tmp_path, monkeypatch, capsys):
    async def script(actor, run):
        await run.step("add\x1b[2J", actor.wallet.add, 5)
        await asyncio.gather(run.step("take", actor.wallet.add, -9), return_exceptions=True)
        await asyncio.gather(run.step("mail", [].pop), return_exceptions=True)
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
