"""Stand-ins in the metrics, the commands and the dashboard's document."""

import asyncio
import logging

import pytest

from node import Settings
from node.management.metrics import families
from tests.node.client.stand_ins import Counters, Notes
from tests.support.entity_commands import Operator


@pytest.fixture
def operator(tmp_path, monkeypatch, capsys, caplog):
    """No successor starts, so the stand-ins last as long as they are asked."""
    caplog.set_level(logging.CRITICAL)
    with Counters("a b c", Settings(hand_over_timeout_s=600)) as world:
        yield Operator(world.settle(), "b", tmp_path, monkeypatch, capsys)


def keep_asking(world, *refs):
    async def ask(ref):
        for _ in range(100):
            await ref.ask(Notes(), 30)
            await asyncio.sleep(0.5)

    for ref in refs:
        world.start_task(ask(ref), "b")
    world.run_for(s=1.5)


def total(world, name):
    metrics = (each for node in "bc" for each in families(world.system(node)))
    return sum(each.samples[0].value for each in metrics if each.name == f"tenure_stand_ins_{name}")


@pytest.mark.slow
def test_the_commands_and_metrics_show_a_stand_in_until_the_host_is_back(operator):
    world = operator.world
    entity_id, host = world.settle().entity_on("a"), world["a"].address
    name = f"covered/{entity_id}"
    world.cut("a")
    keep_asking(world, world.system("b").cluster.sharding.get("covered")[entity_id])
    # Both deputies watch the host.
    assert [total(world, each) for each in ("running", "silent_hosts", "started")] == [1, 2, 1]
    found = operator.inspect(name, code=1)  # the host cannot be asked
    assert (found["status"], found["stands_in_for"]) == ("stand-in", host)
    assert f"silent host:  {host}" in operator.run("inspect", name, code=1)
    rows = {row["id"]: row for row in operator.entities("covered", code=1)}
    assert (rows[entity_id]["status"], rows[entity_id]["member"]) == ("stand-in", found["member"])

    world.heal_all()
    world.run_for(s=15)
    assert [total(world, each) for each in ("running", "silent_hosts", "false_alarms")] == [0, 0, 2]
    found = operator.inspect(name)
    assert (found["status"], found["member"], found.get("stands_in_for")) == ("running", host, None)


def test_the_timeline_has_one_growing_entry_per_type_and_member(operator):
    world, cluster = operator.world, operator.world.system("b").cluster
    refs = [cluster.sharding.get("covered")[str(number)] for number in range(30)]
    for ref in refs:
        world.run(ref.ask(Notes()), node="b")
    lost = [ref for ref in refs if world.system("a").runtime.cell_at(ref.path, 0)]
    world.crash("a", silent=True)

    def timeline():
        rows = operator.get("/dashboard/state")[1]["failovers"]
        assert {(row["cause"], row["former"]) for row in rows} == {("stand-in", world["a"].address)}
        return sorted((row["name"], row["entities"]) for row in rows)

    keep_asking(
        world, lost[0], world["b"].call(lambda: cluster.singleton.start_proxy(type_name="one"))
    )
    assert timeline() == [("covered", 1), ("one", 0)]
    keep_asking(world, *lost[1:])
    rows = timeline()
    assert len(rows) == 3 < len(lost) == sum(count for _, count in rows)
