"""`tenure state repair --since --until --method` in a simulated cluster."""

import asyncio
import itertools
import random
from datetime import datetime, timedelta

import pytest

from node import FeedGapError
from node.cli.state_repair import Repair
from node.management.states import _time_us
from node.operations.states.states import Keeper
from tests.node.operations.parcels import IN_KILOS, PARCELS, WITHOUT
from tests.node.operations.states.periods import SOURCE, undo
from tests.node.operations.states.periods import depot as depot
from tests.node.services.feeds.rooms import Listener
from tests.support.marks import slow_after_first

MODELS = """
from datetime import timedelta
import numpy as np
from pydantic import BaseModel

class Address(BaseModel, frozen=True):
    city: str = ""
    street: str = ""

@dataclass(eq=False)
class Line:
    price: float

@dataclass
class Sample:
    lines: list[Line] = field(default_factory=lambda: [Line(float("nan"))])
    vector: np.ndarray = field(default_factory=lambda: np.zeros(2))
    flag: int | bool = 1

class Profile(BaseModel, extra="allow", validate_assignment=True):
    plan: str = "trial"
    address: Address = Address()
    limits: dict[str, int] = {}

@dataclass
class Both:
    profile: Profile = field(default_factory=Profile)
    sample: Sample = field(default_factory=Sample)

class T(Entity[Both], name="profile", history=timedelta(days=1)):
    @command
    def good(self, street: str) -> None:
        profile = self.state.profile
        profile.address = profile.address.model_copy(update={"street": street})
        profile.limits[street] = profile.kept = len(street)

    @command
    def bad(self) -> None:
        profile = self.state.profile
        profile.address = profile.address.model_copy(update={"city": "wrong"})
        profile.plan = profile.added = "wrong"
        profile.limits.clear()
        profile.limits["wrong"] = 0
        self.state.sample.flag = True
        self.state.sample.vector = np.ones(2)

    @query
    def show(self) -> tuple[dict, dict, str]:
        profile = self.state.profile
        return profile.model_dump(), profile.model_dump(exclude_unset=True), repr(self.state.sample)
"""
CELLS = """
from datetime import timedelta

class T(Entity[dict[str, int]], name="cells", history=timedelta(days=1)):
    entries = DurableMap[str, int]()

    @command
    def good(self, key: str, value: int) -> None:
        target = self.entries if key.isupper() else self.state
        target[key] = value
        if not value:
            del target[key]

    @command
    def bad(self, key: str, value: int) -> None:
        self.good.inline(key, value)

    @query
    def show(self) -> dict[str, int]:
        return self.state | dict(self.entries.items())
"""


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
    undo(depot, times[2], times[3], "add", "undo:hundredth")
    undo(depot, times[0], times[1], "add", "undo:hundredth")
    assert "has created it" in undo(depot, times[0], times[4], "add", "undo:hundredth", code=1)
    undo(depot, times[0], times[4], "*", "undo:with_new")
    assert [depot.call(name, "show")[0] for name in ("ann", "bob", "new")] == [52, 7, 5]
    until = depot.now()
    assert "0 repaired," in undo(depot, times[5], until, "*")  # a repair is no method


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


def test_a_value_that_was_changed_and_changed_back_is_a_conflict(depot):
    since = depot.now()
    depot.call("ann", "reweigh", 1)
    depot.call("bob", "note", "key", "same")
    until = depot.now()
    for grams, user in [(2, "other"), (1, "same")]:
        depot.call("ann", "reweigh", grams)
        depot.call("bob", "note", "key", user)
    assert "2 skipped" in undo(depot, since, until, "*", code=1)
    assert (depot.call("ann", "show"), depot.call("bob", "noted")) == ((1, 0), (1, {"key": "same"}))


@pytest.mark.parametrize("seed", slow_after_first(range(10)))
def test_random_commits_are_taken_back_as_a_model_says(depot, seed):
    """The second run widens the period. Upper-case keys are in the map, and 0 deletes a key."""
    rng, times = random.Random(seed), []
    states = {str(number): {"first": 1} for number in range(12)}
    logs = {name: [] for name in states}
    depot.deploy(CELLS)
    for name in states:
        depot.call(name, "good", "first", 1)
    for phase in range(3):
        times.append(depot.now())
        for name in rng.choices(list(states), k=40):
            method, key, value = rng.choice(["good", "bad"]), rng.choice("abAB"), rng.randrange(3)
            depot.call(name, method, key, value)
            if (old := states[name].get(key, 0)) != value:
                logs[name].append((phase if method == "bad" else None, key, old))
                states[name][key] = value
            depot.call(name, "good", "first", states[name]["first"] + 1)  # ends a series
            states[name]["first"] += 1
    for phases in ([1], [0, 1]):
        skipped = 0
        for name, log in logs.items():
            pairs = itertools.combinations(log, 2)
            if any(a[1] == b[1] and a[0] in phases and b[0] not in phases for a, b in pairs):
                skipped += 1
            else:
                states[name] |= {key: old for phase, key, old in log[::-1] if phase in phases}
        text = undo(depot, times[phases[0]], times[2], "bad", code=int(skipped > 0))
        assert f" {skipped} skipped, 0 failed" in text
        for name, state in states.items():
            assert depot.call(name, "show") == {key: value for key, value in state.items() if value}


def test_the_listed_times_and_every_name_of_a_method_select_its_commits(depot):
    for method in ("zero", "tare", "migrated.tare"):
        depot.call("ann", "zero")
        since, until = depot.changes("ann")[0]["at"], depot.now()
        assert "no call of 'zeor'" in undo(depot, since, until, "zeor", code=1)
        assert "0 repaired," in undo(depot, since, until, "scan")
        undo(depot, since, since, method)
        assert depot.call("ann", "show") == (7, 0)


@pytest.mark.parametrize(("function", "grams"), [([], 7), (["undo:hundredth"], 17)])
def test_a_commit_after_a_run_does_not_count_as_repaired(depot, function, grams):
    since = depot.now()
    until = (datetime.fromisoformat(since) + timedelta(seconds=50)).isoformat()
    for _ in range(2):
        depot.call("ann", "add", 500)
        assert "1 repaired," in undo(depot, since, until, "add", *function)
    assert depot.call("ann", "show") == (grams, 0)


def test_models_and_values_without_equality_end_as_if_the_call_had_not_run(depot):
    depot.deploy(MODELS)
    since = depot.now()
    for name in ("hit", "spared"):
        depot.call(name, "good", "first")
    depot.call("hit", "bad")
    for name in ("hit", "spared"):
        depot.call(name, "good", "second")
    undo(depot, since, depot.now(), "bad")
    assert depot.call("hit", "show") == depot.call("spared", "show")


def test_a_cleared_map_returns_in_the_type_of_the_fix(depot):
    depot.call("ann", "note", "key", "old")
    since = depot.now()
    depot.call("ann", "wipe")
    depot.call("ann", "note", "added", "bad")
    depot.deploy(SOURCE.replace("repr=False)\n", "repr=False)\n    visits: int = 0\n"))
    undo(depot, since, depot.now(), "wipe note")
    assert depot.call("ann", "noted") == (1, {"key": "old"})


def test_a_function_leaves_the_map_with_a_warning(depot):
    since = depot.now()
    depot.call("ann", "note", "key", "bad")
    assert "ann: its map has changed" in undo(depot, since, depot.now(), "note", "undo:hundredth")
    assert depot.call("ann", "noted") == (1, {"key": "bad"})


def test_tables_feeds_and_waits_follow_a_repair(depot):
    def rows():
        world.run_for(s=5)
        query = "SELECT state ->> 'grams', key FROM parcels JOIN parcels_map USING (id)"
        return [tuple(each) for each in world.database().execute(query)]

    world = depot.world
    depot.deploy(SOURCE + "def setup(system):\n    system.host(T, table='parcels')")
    depot.call("ann", "note", "kept", "good")
    since, right = depot.now(), rows()
    depot.call("ann", "reweigh", 1)
    depot.call("ann", "wipe")
    depot.call("ann", "note", "added", "bad")
    depot.call("ann", "await_weight", 7)
    parcel = world.system().entities(depot.app.T)["ann"]
    listener = Listener(world, "a", parcel.subscribe(depot.app.T.lines))
    assert rows() != right
    undo(depot, since, depot.now(), "*")
    assert rows() == right
    assert depot.get("ann")["state"]["scans"] == ["depot"]  # no call has woken the job
    assert isinstance(listener.error, FeedGapError)


@pytest.mark.parametrize(("function", "grams"), [([], 7), (["undo:hundredth"], 207)])
@pytest.mark.slow
def test_a_busy_entity_is_repaired_although_its_history_outlasts_a_pause(
    depot, monkeypatch, function, grams
):
    async def flood():
        while len(sent) < 5000 and not ended:
            sent.append(await parcel.scan())
            await asyncio.sleep(0.2)

    world, sent, ended = depot.world, [], []
    for module in ("periods", "undo"):
        monkeypatch.setattr(f"node.operations.states.{module}.PAGE_RECORDS", 1)
    since = depot.now()
    for _ in range(200):
        depot.call("ann", "add", 100)
        depot.call("ann", "scan")
    until = depot.now()
    world.journal_faults("a").delay_s = 0.01
    parcel = world.system().entities(depot.app.T)["ann"]
    task = world["a"].loop.create_task(flood())
    undo(depot, since, until, "add", *function)
    assert not task.done()
    ended.append(True)
    world.run_until(task.done)
    assert depot.call("ann", "show") == (grams, 200 + len(sent))


def test_incomplete_arguments_change_nothing(depot):
    since, until = depot.now(), depot.now()
    assert "--method NAME" in undo(depot, since, until, "", code=2)
    assert "after --until" in undo(depot, until, since, "add", code=2)
    assert "--method NAME" in undo(depot, since, until, "add", "--at", since, code=2)
    text = undo(depot, since, until, "add", "undo:undo", code=2)
    assert "before: State | None, after: State" in text
    assert "with a function" in undo(depot, since, until, "add", "--include-changed", code=2)
    assert "future" in undo(depot, since, "2999-01-01T00:00:00Z", "add", code=2)


@pytest.mark.parametrize("depot", ["a b c"], indirect=True)
@pytest.mark.parametrize("seed", slow_after_first(range(8)))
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


def set_grams(depot, name, grams):
    found = depot.get(name)
    found["state"]["grams"] = grams
    depot.set(name, found)


@pytest.mark.parametrize("way", ["set", "set in the period", "no period", "label"])
def test_a_function_skips_what_an_operator_has_corrected_in_another_way(depot, way):
    since = depot.now()
    set_grams(depot, "bob", 8)  # precedes its bad commit, so it has corrected nothing
    depot.call("ann", "add", 500)
    if way == "set in the period":
        set_grams(depot, "ann", 12)
        depot.call("ann", "add", 100)
    middle = depot.now()
    depot.call("bob", "add", 100)
    until = depot.now()
    if way == "set":
        set_grams(depot, "ann", 12)
    elif way == "no period":
        depot.run("state", "repair", depot.name("").type_name, "undo:lighten")
    elif way == "label":
        undo(depot, since, middle, "add", "undo:hundredth", "--label", "first")
    depot.call("ann", "scan")
    corrected = depot.call("ann", "show")
    for flags in (["--dry-run"], []):
        text = undo(depot, since, until, "add", "undo:hundredth", *flags, code=1)
        assert "ann: skipped" in text
        assert "--include-changed" in text
    assert [depot.call(name, "show") for name in ("ann", "bob")] == [corrected, (9, 0)]
    undo(depot, since, until, "add", "undo:hundredth", "--include-changed")
    assert depot.call("ann", "show") < corrected
    assert depot.call("bob", "show") == (9, 0)


def test_a_correction_between_two_attempts_is_not_repeated(depot, monkeypatch):
    def correct_first(repair, *arguments):
        monkeypatch.setattr(Repair, "_apply", apply)
        set_grams(depot, "ann", 12)
        return apply(repair, *arguments)

    since, apply = depot.now(), Repair._apply
    depot.call("ann", "add", 500)
    until = depot.now()
    depot.call("ann", "scan")  # closes the period, so the second attempt does not read it again
    monkeypatch.setattr(Repair, "_apply", correct_first)
    assert "state set" in undo(depot, since, until, "add", "undo:hundredth", code=1)
    assert depot.call("ann", "show") == (12, 1)


@pytest.mark.parametrize("is_recorded_again", [False, True])
def test_a_later_gap_may_hide_a_correction(depot, is_recorded_again):
    since = depot.now()
    depot.call("ann", "add", 500)
    depot.call("bob", "note", "key", "bad")
    until = depot.now()
    for name in ("ann", "bob"):
        depot.call(name, "scan")
    depot.deploy(WITHOUT)
    set_grams(depot, "ann", 12)
    depot.call("bob", "note", "key", "good")
    depot.deploy(SOURCE if is_recorded_again else WITHOUT)
    depot.call("ann", "scan")
    assert "ann: skipped" in undo(depot, since, until, "add", "undo:hundredth", code=1)
    assert depot.call("ann", "show") == (12, 2)
    assert "bob: skipped: an entry of its map" in undo(depot, since, until, "note", code=1)


def test_a_commit_whose_entries_were_not_kept_is_skipped(depot, monkeypatch):
    monkeypatch.setattr("node.persistence.instance.history.COMMIT_BYTES_MAX", 1)
    since = depot.now()
    depot.call("ann", "note", "key", "bad")
    assert "ann: skipped: its history lacks" in undo(depot, since, depot.now(), "note", code=1)


def test_a_run_does_not_forget_the_period_of_one_that_overtakes_it(depot, monkeypatch):
    async def overtaken(keeper, entity_id, *arguments, **order):
        monkeypatch.setattr(Keeper, "_store", store)
        await keeper._undo(entity_id, [_time_us(since), _time_us(until), ["add"]], **order)
        return await store(keeper, entity_id, *arguments, **order)

    since, store = depot.now(), Keeper._store
    depot.call("ann", "add", 500)
    depot.call("ann", "scan")
    until = depot.now()
    monkeypatch.setattr(Keeper, "_store", overtaken)
    assert "run the command again" in undo(depot, since, until, "scan", code=1)
    undo(depot, since, until, "scan")
    undo(depot, since, until, "add", "undo:hundredth")
    assert depot.call("ann", "show") == (7, 0)
