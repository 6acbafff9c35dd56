"""`tenure state repair --since --until --method` in a simulated cluster."""

import asyncio
import random

import pytest

from node.testkit import World
from tests.node.monitoring.parcels import IN_KILOS, PARCELS, UNDO, WITHOUT, Depot

MORE = """
    @command
    def add(self, grams: int) -> None:
        self.state.grams += grams

    @command
    def drop(self, key: str) -> None:
        self.notes.pop(key, None)

    @query
    def noted(self) -> tuple[int, dict[str, str]]:
        return len(self.notes), {key: each.user for key, each in self.notes.items()}

starts = []
"""
SOURCE = PARCELS.replace("\nstarts = []\n", MORE)
FUNCTIONS = """
def hundredth(state: Details, before: Details, after: Details) -> Details:
    state.grams -= (after.grams - before.grams) * 99 // 100
    return state

def with_new(state: Details, before: Details | None, after: Details) -> Details:
    return hundredth(state, before or Details(), after)
"""


@pytest.fixture
def depot(request, tmp_path, monkeypatch, capsys):
    with World(seed=1, nodes=getattr(request, "param", "a")) as world:
        made = Depot(world, tmp_path, monkeypatch, capsys)
        (tmp_path / "undo.py").write_text(UNDO + FUNCTIONS)
        made.deploy(SOURCE)
        for name in ("ann", "bob", "cy"):
            made.call(name, "reweigh", 7)
        yield made


def undo(depot, since, until, methods, *more, code=0):
    flags = [word for each in methods.split() for word in ("--method", each)]
    period = "--since", since, "--until", until, *flags
    return depot.run("state", "repair", "migrated", *more, *period, code=code)


def test_only_the_named_changes_go_and_a_later_one_is_a_conflict(depot):
    since = depot.now()
    for name in ("ann", "bob", "new"):
        depot.call(name, "reweigh", 1)
        depot.call(name, "scan")
        depot.call(name, "reweigh", 2)
    until = depot.now()
    depot.call("ann", "scan")
    for name in ("bob", "cy"):
        depot.call(name, "reweigh", 9)
    assert "state.grams: 2 -> 7" in undo(depot, since, until, "reweigh", "--dry-run", code=1)
    text = undo(depot, since, until, "reweigh", code=1)
    assert "bob: skipped: state.grams has changed again" in text
    assert "new: skipped: one of these calls has created it" in text
    shown = [depot.call(name, "show") for name in ("ann", "bob", "cy", "new")]
    assert shown == [(7, 2), (9, 1), (9, 0), (2, 1)]
    assert "0 repaired, 1 unchanged, 1 repaired before" in undo(
        depot, since, until, "reweigh", code=1
    )


def test_a_longer_period_or_another_function_corrects_no_change_twice(depot):
    times = []
    for name in ("ann", "ann", "ann", "new"):
        times.append(depot.now())
        depot.call(name, "add", 500)
    times.append(depot.now())
    depot.call("ann", "add", 30)
    times.append(depot.now())
    undo(depot, times[1], times[2], "add", "undo:hundredth")
    assert "has created it" in undo(depot, times[0], times[4], "add", "undo:hundredth", code=1)
    undo(depot, times[0], times[4], "*", "undo:with_new")
    assert [depot.call(name, "show")[0] for name in ("ann", "bob", "new")] == [52, 7, 5]
    until = depot.now()
    assert "0 repaired" in undo(depot, times[5], until, "*")  # a repair is no method


def test_the_map_goes_back_unless_an_entry_has_changed_again(depot):
    for name in ("ann", "bob"):
        depot.call(name, "note", "changed", "old")
        depot.call(name, "note", "dropped", "old")
    since = depot.now()
    for name in ("ann", "bob", "cy"):
        depot.call(name, "note", "changed", "bad")
        depot.call(name, "note", "changed", "worse")
        depot.call(name, "note", "added", "bad")
        depot.call(name, "drop", "dropped")
    until = depot.now()
    depot.call("ann", "note", "later", "good")
    depot.call("bob", "note", "added", "good")
    for flags in (["--dry-run"], []):
        text = undo(depot, since, until, "note drop", *flags, code=1)
        assert "bob: skipped: an entry of its map has changed again" in text
    for _ in range(2):
        assert [depot.call(name, "noted") for name in ("ann", "bob", "cy")] == [
            (3, {"changed": "old", "dropped": "old", "later": "good"}),
            (2, {"changed": "worse", "added": "good"}),
            (0, {}),
        ]
        depot.deploy(SOURCE)
    assert not any("gap" in each for each in depot.changes("ann"))
    depot.call("cy", "note", "next", "good")
    assert depot.call("cy", "noted") == (1, {"next": "good"})


def test_a_gap_matters_only_in_the_period_and_states_are_migrated(depot):
    since = depot.now()
    depot.call("ann", "reweigh", 1)
    depot.deploy(WITHOUT)
    depot.call("bob", "reweigh", 1)
    depot.deploy(PARCELS)
    depot.call("bob", "scan")
    until = depot.now()
    depot.deploy(IN_KILOS)
    assert "bob: skipped: its history has a gap" in undo(depot, since, until, "reweigh", code=1)
    assert depot.call("ann", "show") == (70, 0)


def test_incomplete_arguments_change_nothing(depot):
    since, until = depot.now(), depot.now()
    assert "--method NAME" in undo(depot, since, until, "", code=2)
    assert "before --until" in undo(depot, until, since, "add", code=2)
    assert "--method NAME" in undo(depot, since, until, "add", "--at", since, code=2)
    assert "before: State, after: State" in undo(depot, since, until, "add", "undo:undo", code=2)
    assert "future" in undo(depot, since, "2999-01-01T00:00:00Z", "add", code=2)


@pytest.mark.parametrize("depot", ["a b c"], indirect=True)
@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(n, marks=pytest.mark.slow) for n in range(1, 8))]
)
def test_sums_are_corrected_under_load_and_through_a_crash(depot, seed):
    async def add(name):
        for _ in range(10):
            await parcels[name].add(3)
            await asyncio.sleep(0.05)

    world, rng, right = depot.world, random.Random(seed), dict.fromkeys("abcdefghijkl", 30)
    since = depot.now()
    for name in rng.choices(list(right), k=30):
        depot.call(name, "add", 100 * (grams := rng.randrange(1, 9)))
        right[name] += grams
        if rng.random() < 0.5:
            depot.call(name, "scan")
    until = depot.now()
    for node in "abc":
        world.journal_faults(node).delay_s = 0.01
    parcels = world.system("a").entities(depot.app.T)
    tasks = [world["a"].loop.create_task(add(name)) for name in right]
    world.timeline.at(world.now + seed / 20, lambda: world.crash("c"))
    for _ in range(2):
        undo(depot, since, until, "add", "undo:with_new")
    world.run_until(lambda: all(each.done() for each in tasks))
    assert {name: depot.call(name, "show")[0] for name in right} == right
