"""`tenure state repair` in a simulated cluster."""

import asyncio
import importlib
import threading
from types import SimpleNamespace

import pytest

from node.cli import admin
from node.storage.state.stored_states import StoredStates
from node.testkit import World
from tests.node.operations.parcels import IN_KILOS, PARCELS, WITHOUT, Depot
from tests.support.waiting import PATIENCE_S
from tests.support.work_commands import Operator


@pytest.fixture
def depot(request, tmp_path, monkeypatch, capsys):
    with World(seed=1, nodes=getattr(request, "param", "a")) as world:
        made = Depot(world, tmp_path, monkeypatch, capsys)
        made.deploy(PARCELS)
        made.call("ann", "reweigh", 7)
        yield made


def test_a_dry_run_shows_samples_and_changes_nothing(depot):
    depot.call("bob", "reweigh", 1)
    time = depot.now()
    depot.call("ann", "reweigh", 7000)
    depot.call("newer", "reweigh", 1)
    heads = depot.world.run(depot.world.journal.streams("tenure", "migrated"))
    text = depot.repair("undo", "--at", time, "--dry-run")
    assert "migrated/ann\n    state.grams: 7000 -> 7\n" in text
    assert "1 would be repaired, 2 unchanged" in text
    assert depot.world.run(depot.world.journal.streams("tenure", "migrated")) == heads
    assert "1 repaired, 2 unchanged" in depot.repair("mark_new", "--at", time)
    assert depot.call("newer", "show") == (5, 0)
    assert depot.changes("newer")[0]["call"].startswith("repair undo:mark_new at ")


def test_an_interrupted_repair_goes_on_without_applying_twice(depot, monkeypatch):
    """Covers I-1013."""

    def interrupt():
        calls.append(None)
        if len(calls) == 4:
            raise KeyboardInterrupt

    calls = []
    monkeypatch.setattr("node.storage.state.stored_states.PAGE_STREAMS", 2)
    monkeypatch.setattr("node.cli.migrate.PROGRESS_EVERY_S", 0)
    depot.deploy(WITHOUT)
    for name in "wxyz":
        depot.call(name, "reweigh", 7)
    importlib.import_module("undo").before_each = interrupt
    assert "2 repaired, 0 unchanged" in depot.repair("add", code=130)
    assert "3 repaired, 0 unchanged, 2 repaired before" in depot.repair("add")
    assert {depot.call(name, "show") for name in ("ann", *"wxyz")} == {(8, 0)}
    assert "5 repaired" in depot.repair("add", "--label", "once more")
    assert "5 skipped" in depot.repair("undo", "--at", depot.now(), code=1)


@pytest.mark.parametrize(
    "depot", ["a", pytest.param("a b c", marks=pytest.mark.slow)], indirect=True
)
def test_an_entity_that_never_rests_is_repaired_and_loses_no_message(depot):
    """Covers I-1013."""

    async def flood():
        while len(sent) < 2000 and not ended:
            sent.append(parcel.scan.message())
            parcel._tenure_ref.tell(sent[-1])
            await asyncio.sleep(0.009)

    world, sent, ended = depot.world, [], []
    for node in world.nodes:
        world.journal_faults(node).delay_s = 0.01
    parcel = world.system("a").entities(depot.app.T)["ann"]
    task = world["a"].loop.create_task(flood())
    world.run_for(s=0.1)
    importlib.import_module("undo").before_each = lambda: world.run_for(s=0.05)
    assert ["gap" in each for each in depot.changes("ann", "--limit", "2")] == [False] * 2
    assert "1 repaired" in depot.repair("add")
    assert not task.done()
    ended.append(True)
    world.run_until(task.done)
    assert depot.call("ann", "show") == (8, len(sent))


def test_a_change_just_before_the_claim_is_not_overwritten(depot, monkeypatch):
    """Covers I-1013."""

    async def late(*arguments):
        monkeypatch.setattr(StoredStates, "plan", plan)
        await parcel.scan()
        return await plan(*arguments)

    parcel = depot.world.system().entities(depot.app.T)["ann"]
    plan, export = StoredStates.plan, depot.get("ann")
    monkeypatch.setattr(StoredStates, "plan", late)
    assert "no longer has seq" in depot.set("ann", export, code=1)
    assert depot.call("ann", "show") == (7, 1)


def test_an_entity_goes_on_if_the_command_ends_while_it_is_paused(depot):
    def interrupt():
        raise KeyboardInterrupt

    def interfere():
        depot.call("ann", "scan")
        undo.before_each = interrupt

    undo = importlib.import_module("undo")
    undo.before_each = interfere
    depot.repair("add", code=130)
    assert depot.call("ann", "show", timeout_s=4) == (7, 1)


def test_both_states_are_migrated_for_the_function(depot):
    time = depot.now()
    depot.call("ann", "reweigh", 8)
    depot.deploy(IN_KILOS)
    assert "state.grams: 80 -> 70" in depot.repair("undo", "--at", time, "--dry-run")
    depot.repair("undo", "--at", time)
    assert depot.call("ann", "show") == (70, 0)


@pytest.mark.parametrize("depot", ["a b"], indirect=True)
def test_a_repair_waits_for_the_end_of_a_deploy(depot):
    def same(old: depot.app.Details) -> depot.app.Details:
        return old

    depot.world.leave("b")
    depot.world.setup = type("New", (depot.app.T,), {}, upgrades=[same])
    depot.world.restart("b")
    depot.world.until_all_up().run_for(s=3)
    assert "finish the deploy" in depot.repair("add", "--timeout-s", "0.1", code=1)
    assert depot.stored("ann") == (1, 1)


def test_an_entity_with_a_begun_command_is_skipped_and_reported(depot):
    """Covers I-1014."""
    world, export = depot.world, depot.get("ann")
    parcel = world.system().entities(depot.app.T)["ann"]
    call = world["a"].call(lambda: asyncio.ensure_future(parcel.hand_over("bob", 8)))
    world.run_for(s=1)
    assert "it has begun T.hand_over" in depot.set("ann", export, code=1)
    for flags in (["--dry-run"], []):
        assert "migrated/ann: skipped: it has begun" in depot.repair("add", *flags, code=1)
    assert depot.app.starts.count("/sharding/migrated/ann") == 1
    world.run_until(call.done)
    assert "ann: skipped: it has changed since" in depot.repair("add", code=1)
    assert "1 repaired, 0 unchanged, 1 repaired before" in depot.repair("add", "--include-changed")
    assert [depot.call(name, "show") for name in ("ann", "bob")] == [(8, 1), (1, 1)]


def test_set_mentions_the_begun_command_of_an_unreadable_state(depot):
    world, export = depot.world, depot.get("ann")
    parcel = world.system().entities(depot.app.T)["ann"]
    call = world["a"].call(lambda: asyncio.ensure_future(parcel.hand_over("bob", 3)))
    world.run_for(s=1)
    world.journal.damage_event(depot.name("ann"), export["seq"])
    assert "it had begun T.hand_over, which runs again" in depot.set("ann", export)
    world.run_until(call.done)
    assert [depot.call(name, "show") for name in ("ann", "bob")] == [(7, 1), (0, 1)]


@pytest.mark.parametrize("flags", [[], ["--include-changed"]])
def test_a_second_run_skips_what_has_changed_since_the_first_began(depot, flags):
    depot.repair("raises", "--label", "x", "--dry-run", code=1)  # this is not a first run
    for name in ("changed", "damaged", "idle"):
        depot.call(name, "reweigh", 7)
    depot.world.journal.damage_event(depot.name("damaged"), 1)
    assert "4 failed" in depot.repair("raises", "--label", "x", *flags, code=1)
    for name in ("changed", "new"):
        depot.call(name, "reweigh", 50)
    for _ in range(2):
        text = depot.repair("add", "--label", "x", code=1)
        assert text.count("--include-changed") == 2
        assert [depot.call(name, "show")[0] for name in ("changed", "new", "idle")] == [50, 50, 8]


def test_an_earlier_state_comes_with_warnings(depot):
    time = depot.now()
    depot.call("ann", "note", "key", "user")
    later = depot.now()
    depot.call("ann", "reweigh", 8)
    for at in (time, later):
        text = depot.repair("undo", "--at", at, "--dry-run")
        assert "also reverts the correct changes" in text
        assert ("ann: its map has changed" in text) == (at == time)
        assert ("its map has changed" in depot.at("ann", at, code=0)) == (at == time)


def test_a_repair_says_that_it_waits_for_a_member(depot, monkeypatch):
    def stalled(*arguments):
        monkeypatch.setattr(admin.Connection, "_ask_once", ask)
        assert has_reported.wait(PATIENCE_S)
        raise admin.RefusedError("b: no reply in time", 503)

    def note(text):
        if "0 repaired" in text and "overloaded" in text:
            has_reported.set()

    ask, has_reported = admin.Connection._ask_once, threading.Event()
    monkeypatch.setattr(admin.Connection, "_ask_once", stalled)
    monkeypatch.setattr(admin, "PAGE_RETRY_S", 0)
    for name, value in {"note": note, "REPORT_EVERY_S": 0.01, "BATCH_S": 0}.items():
        monkeypatch.setattr(f"node.cli.state_repair.{name}", value)
    assert "repeating a step that has failed: b: no reply" in depot.repair("add")
    assert depot.call("ann", "show") == (8, 0)


def test_a_singleton_is_repaired(depot):
    source = PARCELS.replace("Entity[", "Singleton[").replace('"migrated", shard_count=6', '"one"')
    depot.deploy(source)
    office = depot.world.system().singleton(depot.app.T)
    depot.world.run(office.reweigh(1))
    assert "one: 1 repaired" in depot.run("state", "repair", "one", "undo:add")
    assert depot.world.run(office.show()) == (2, 0)
    assert "state.grams: 1 -> 2" in depot.run("state", "history", "one")


def test_a_wrong_function_changes_nothing(depot):
    for function, code, error in [
        ("forgets_to_return", 1, "must return the state"),
        ("wrong_type", 1, "grams"),
        ("raises", 1, "migrated/ann: failed: the function raised ZeroDivisionError"),
        ("exits", 1, "the function raised SystemExit"),
        ("another_class", 1, "1 failed"),
        ("untyped", 2, "def untyped(state: State) -> State"),
        ("undo", 2, "without --at"),
        ("missing", 2, "missing"),
    ]:
        assert error in depot.repair(function, code=code)
    assert "token" in depot.repair("add", code=1, token=False)
    assert depot.stored("ann")[0] == 1


@pytest.mark.parametrize("depot", ["a b c"], indirect=True)
@pytest.mark.parametrize(
    "crash_s", [0.22, *(pytest.param(n / 20, marks=pytest.mark.slow) for n in range(12))]
)
def test_a_bad_change_is_undone_under_load_and_through_a_crash(depot, crash_s, monkeypatch):
    """Covers I-1013."""

    async def scan(name):
        for _ in range(10):
            await parcels[name].scan()
            await asyncio.sleep(0.05)

    monkeypatch.setattr("node.storage.state.stored_states.PAGE_STREAMS", 8)
    world, names = depot.world, [str(number) for number in range(20)]
    for name in names:
        depot.call(name, "reweigh", int(name))
    time = depot.now()
    for name in names:
        depot.call(name, "reweigh", -1)
    for node in "abc":
        world.journal_faults(node).delay_s = 0.01
    parcels = world.system("a").entities(depot.app.T)
    tasks = [world["a"].loop.create_task(scan(name)) for name in names]
    world.timeline.at(world.now + crash_s, lambda: world.crash("c"))
    began = world.now
    depot.repair("undo", "--at", time)
    assert world.now > began + crash_s
    world.run_until(lambda: all(each.done() for each in tasks))
    assert [depot.call(name, "show") for name in names] == [(int(name), 10) for name in names]
    for name in names:
        causes = [each.get("cause") for each in depot.changes(name)]
        assert (causes.count("operator"), causes.count("client"), len(causes)) == (1, 12, 13)


@pytest.mark.parametrize("command", ["state repair migrated undo:add", "migrate migrated"])
def test_a_command_waits_for_a_member_that_has_just_started(depot, monkeypatch, command):
    world = depot.world
    world.leave("a")
    world.journal_faults("a").delay_s = 1.0
    world.restart("a")
    world.until_all_up()
    clock = SimpleNamespace(monotonic=lambda: world.now, sleep=lambda s: world.run_for(s=s))
    monkeypatch.setattr(admin, "time", clock)
    text = Operator(world, "a", *depot.fixtures).run(*command.split())
    assert "still starting" in text
    assert "0 failed" in text
