"""Jobs keep to their paths through a rolling upgrade and a rollback, with real members."""

import asyncio

import pytest

from bench.harness.processes import Members
from node import Client
from tests.compat import tickets_app as app
from tests.postgresql.conftest import schema, url
from tests.support.rolling_upgrade import TIMEOUT_S, Deployment, old_source, version_of

__all__ = ["old_source", "schema", "url"]
pytestmark = [pytest.mark.postgresql, pytest.mark.core]

RESTARTS = [("a", "new"), ("b", "new"), ("a", "old"), ("b", "old")]
# The stages in which jobs begin and end, with the versions that run then. A job plays one turn in
# each stage before its last, so those of the stages 1 and 3 run in a mixed cluster.
SPANS = {(0, 2): ["old", "new"], (2, 4): ["new", "old"], (0, 4): ["old", "old"]}
# The checkout parks a job that would retry past an undeclared step of its `except` block.
KINDS = {"old": app.KINDS, "new": [each for each in app.KINDS if "reported" not in each]}


async def play(stage, seeds, ledger):
    async with Client(seeds=seeds, connect_timeout_s=TIMEOUT_S, ask_timeout_s=TIMEOUT_S) as client:
        tickets, playing = client.entities(app.Ticket), {}
        for (first, last), versions in SPANS.items():
            names = [f"{kind}.{first}-{last}" for kind in KINDS[versions[0]]]
            if stage == first:
                await asyncio.gather(*(tickets[each].begin(last - first) for each in names))
            if first <= stage < last:
                playing |= dict.fromkeys(names, stage - first)
            if stage == last:
                members = await app.finish(tickets, ledger, dict.fromkeys(names, last - first))
                assert all(list(map(version_of, each)) == versions for each in members.values())
        await app.play(tickets, ledger, playing)


def test_no_job_repeats_a_call_takes_both_paths_or_is_parked(old_source, url, tmp_path):
    ledger = app.Ledger(tmp_path)
    with Members(tmp_path) as members:
        flags = [f"--store={url}", "--cluster-name=tenure"]
        cluster = Deployment(
            members, old_source, flags, application=app, has_seeds=False, slots="ab"
        )
        seeds = [f"127.0.0.1:{port}" for port in cluster.ports.values()]
        for slot in "ab":
            cluster.start(slot, "old")
        asyncio.run(play(0, seeds, ledger))
        for stage, (slot, version) in enumerate(RESTARTS, 1):
            cluster.terminate(slot)
            cluster.start(slot, version)
            asyncio.run(play(stage, seeds, ledger))
        cluster.terminate("a", "b")
    assert [each.name for each in members.members if "is parked" in each.log()] == []
    assert {each["member"]: each["sources"] for each in cluster.named("exited")} == {
        each.name: [str(cluster.sources[version_of(each.name)])] for each in members.members
    }
