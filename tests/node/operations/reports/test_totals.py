"""A total comes from all items, a cut list says so, and what needs attention comes first."""

import logging
import random

import pytest

from node import Limit
from node.operations.reports import failures, monitor, overview, report
from node.operations.work.work_ranking import foremost
from node.testkit import World
from tests.processes import busy_shop
from tests.processes.busy_shop import FAILED, HEALTHY, KEYS, LAST_KEY
from tests.support.work_commands import Operator


@pytest.fixture
def operator(tmp_path, monkeypatch, capsys, caplog):
    caplog.set_level(logging.CRITICAL)
    monkeypatch.setattr(busy_shop, "GATEWAY", Limit("gateway", running=1))  # declares it again
    with World(seed=1, nodes="a b", setup=busy_shop.host) as world:
        yield Operator(world.until_all_up(), "a", tmp_path, monkeypatch, capsys)


def play(operator, part, then_s=1):
    operator.world.run(part(operator.world.system("a")), node="a")
    operator.world.run_for(s=then_s)


def state_of(operator):
    operator.world.run_for(s=1)
    return operator.get("/dashboard/state")[1]


def raise_kinds(operator, node, names):
    failed = operator.world.system(node).runtime.diagnostics.actor_failed
    for name in names:
        operator.world[node].call(failed, "/user/oven", ValueError(), f"Bake{name}", "resume")


def test_failed_jobs_are_counted_by_method_and_name_no_key(operator):
    """Covers I-1840."""
    play(operator, busy_shop.fail)
    state = state_of(operator)
    rows = {(row["during"], row["error"]): row["last_minute"] for row in state["failures"]}
    assert rows.pop(("job ship", "ConnectionError")) == FAILED
    assert [(error, count) for (_, error), count in rows.items()] == [("ZeroDivisionError", 1)]
    assert state["failures_last_minute"] == FAILED + 1
    assert state["totals"]["failures"] == {"count": 2, "is_exact": True}
    assert "in job parcel-" in operator.run("inspect", "depot/0")
    operator.world.run_for(s=60)
    assert state_of(operator)["failures_last_minute"] == 0


@pytest.mark.parametrize(
    ("of_a", "of_b", "count", "is_exact"),
    [
        (range(15), range(10, 25), 25, True),
        (range(0), range(45), 45, True),
        (range(30), range(20, 50), 40, False),
        (range(0), range(failures.KINDS_MAX + 5), failures.KINDS_MAX, False),
    ],
)
def test_the_failures_of_kinds_without_a_row_are_counted(operator, of_a, of_b, count, is_exact):
    raise_kinds(operator, "a", of_a)
    raise_kinds(operator, "b", of_b)
    state = state_of(operator)
    assert state["failures_last_minute"] == len(of_a) + len(of_b)
    assert len(state["failures"]) == overview.FAILURES_MAX
    assert state["totals"]["failures"] == {"count": count, "is_exact": is_exact}


def test_rare_failures_do_not_push_out_a_frequent_one(operator):
    raise_kinds(operator, "b", ["Often"] * 3)
    for node in "ba":
        operator.world.run_for(s=1)
        raise_kinds(operator, node, [f"{node}{number}" for number in range(30)])
    assert "BakeOften" in [row["during"] for row in state_of(operator)["failures"]]


def test_slow_and_failed_jobs_are_all_counted_and_neither_hides_the_other(operator):
    """Covers I-1840."""
    play(operator, busy_shop.start_slow_jobs, then_s=40)
    play(operator, busy_shop.fail)
    summary = state_of(operator)["work_list"]
    assert summary["counts"] == {"failed": FAILED, "running": HEALTHY}
    assert [row["status"] for row in summary["items"]] == ["failed"] * 3 + ["running"] * 2
    assert [row["status"] for row in operator.items("--limit", "2")] == ["failed", "running"]
    listed = [row["status"] for row in operator.items("--limit", "all")]
    assert listed == ["failed"] * FAILED + ["running"] * HEALTHY
    assert "can be retried for 7 d" in operator.run("work", "list")


def test_a_choice_from_the_choices_of_members_is_the_choice_from_all_rows():
    rng = random.Random(1)
    statuses = ["failing", "parked", "failed", "running", "running", "running"]
    for limit in range(1, 30):
        rows = [
            {"status": rng.choice(statuses), "for_s": rng.random(), "name": "", "key": ""}
            for _ in range(60)
        ]
        parts = [*foremost(rows[:10], limit), *foremost(rows[10:], limit)]
        assert foremost(parts, limit) == foremost(rows, limit)
        assert len(foremost(rows, limit)) == limit


@pytest.mark.parametrize("rows_max", [report.ROWS_MAX, 4])
def test_a_paused_limit_comes_first_and_all_are_counted(operator, monkeypatch, rows_max):
    monkeypatch.setattr(report, "ROWS_MAX", rows_max)
    play(operator, busy_shop.start_slow_jobs, then_s=20)
    operator.run("limits", "pause", LAST_KEY)
    state = state_of(operator)
    keys = [row["name"] for row in state["limits"]]
    assert keys[0] == LAST_KEY
    count = KEYS + 1  # with the limit itself
    assert state["totals"]["limits"] == {"count": count, "is_exact": True}, keys
    assert (f"these are {len(keys)} of {count}" in operator.run("limits")) == (rows_max == 4)


@pytest.mark.parametrize("count", [25, monitor.BLOCKERS_MAX + 1])
def test_the_longest_recent_block_comes_first_and_all_are_counted(operator, count):
    world = operator.world
    blocked = world.system("b").runtime.loop_blocked  # no time passes in a simulated handler
    world["b"].call(blocked, "/user/oven", "Oven.old(Bake)", 9.0, 1)
    world.run_for(s=60)
    for number in range(1, count):
        world["b"].call(blocked, "/user/oven", f"Oven.step{number}(Bake)", 1 + 1 / number, 1)
    state = state_of(operator)
    handlers = [f"Oven.step{number}(Bake)" for number in range(1, 11)]
    assert [row["handler"] for row in state["blocks"]] == handlers
    kept = min(count, monitor.BLOCKERS_MAX)
    assert state["totals"]["blocks"] == {"count": kept, "is_exact": kept == count}


def test_a_likely_mistake_is_among_the_warnings_about_the_code(operator):
    gate = operator.world.system("a").entities(busy_shop.Gate)["front"]
    for visitor in ("ann", "bob"):
        operator.world.run(gate.enter(visitor), node="a")
    (row,) = state_of(operator)["warnings"]
    assert row["subject"] == "Gate"
    assert row["advice"].startswith("changed self.last_visitor")
    assert row["advice"].endswith("__transient__")
