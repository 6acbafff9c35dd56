"""Stored work through deploys and rollbacks: nothing due is dropped, and nothing blocks."""

import asyncio
import importlib.resources
import zoneinfo
from datetime import UTC, datetime, timedelta

import pytest

from node import message, on
from node.journal.store import Commit, Kind, Reminder, Span
from node.storage.work import schedules
from node.storage.work.attempts import read_record, record_key
from node.storage.work.life_cycle import Phase
from node.testkit import World
from tests.node.jobs.scripts import NAME, begin, wait_forever
from tests.node.persistence.workers import (
    Do,
    Durable,
    Note,
    Script,
    Sourced,
    Task,
    do,
    stop,
    texts,
    worker,
)

EVE = datetime(2027, 1, 31, 23, 59, 50, tzinfo=UTC)
MONTHLY = "0 0 1 * *"


@message("tests.deploys.unhandled")
class Unhandled:
    pass


class Starting(Durable):
    def pre_start(self):
        self.script.steps["start"](self.reminders)


def deploy(world, start, **steps):
    return worker(world, Script(steps={"start": start, **steps}), cls=Starting)


def every(interval_s):
    return lambda it, note: it.every("r", interval_s, note)


def cron(expression, zone="UTC"):
    return lambda it, note: it.cron("r", expression, note, zone=zone)


def once(delay_s):
    return lambda it, note: it.once("r", delay_s, note)


def at(after_s):
    return lambda it, note: it.at("r", EVE + timedelta(seconds=after_s), note)


# Reminders that `pre_start` sets


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (cron(MONTHLY), cron(MONTHLY), ["new"]),
        (cron(MONTHLY), cron("0 0 2 * *"), ["new"]),
        (cron(MONTHLY), cron(MONTHLY, "Asia/Tokyo"), ["new"]),
        (cron(MONTHLY), every(timedelta(days=30)), ["new"]),
        (every(20), every(20), ["new", "new"]),
        (every(20), every(3600), ["new"]),
        (every(20), cron(MONTHLY), ["new"]),
        (every(20), once(timedelta(seconds=15)), ["old", "new"]),
        (once(20), once(15), ["old", "new"]),
        (once(20), every(3600), ["old"]),
        (at(20), at(20), ["new"]),
        (at(20), at(40), ["old", "new"]),
    ],
)
def test_a_due_run_takes_place_whatever_pre_start_sets(before, after, expected):
    with World(seed=1, wall_time=EVE) as world:
        ref = deploy(world, lambda it: before(it, Note("old")))
        texts(world, ref)
        stop(world, ref)
        world.run_for(s=30.0)
        ref = deploy(world, lambda it: after(it, Note("new")))
        world.run_for(s=16.0)
        assert texts(world, ref) == expected
        assert world.failures == []


@pytest.mark.parametrize(("interval_s", "left_s"), [(20, 5), (30, 15)])
def test_a_deploy_does_not_restart_the_wait_of_a_repeating_reminder(world, interval_s, left_s):
    ref = deploy(world, lambda it: it.every("r", 20, Note("old")))
    world.run_for(s=15.0)
    stop(world, ref)
    ref = deploy(world, lambda it: it.every("r", interval_s, Note("new")))
    world.run_for(s=left_s - 0.5)
    assert texts(world, ref) == []
    world.run_for(s=1.0)
    assert texts(world, ref) == ["new"]


@pytest.mark.parametrize("after", [every(86_400), every(5), cron(MONTHLY), once(0), once(86_400)])
def test_a_postponed_run_keeps_its_time_whatever_pre_start_sets(world, after):
    runs = []

    async def hang(_actor):
        runs.append(round(world.now))
        await asyncio.sleep(3600 if len(runs) < 3 else 0)

    class Hanging(Starting):
        @on(Unhandled)
        def run(self, _):
            return hang(self)

    def start(timing):
        steps = {"start": lambda it: timing(it, Unhandled())}
        return worker(world, Script(steps=steps), cls=Hanging)

    start(every(20))
    world.run_for(s=20.0)
    for _ in range(2):
        world.run_for(s=1.0)
        world.crash(0)
        world.start(0)
        ref = start(every(20))
    world.run_for(s=1.0)
    stop(world, ref)
    start(after)
    world.run_for(s=125.0)
    assert runs[:3] == [20, 21, 142]


def test_a_message_that_changes_at_each_start_keeps_the_backoff_of_its_failing_run(world):
    names = {str(number): lambda _: 1 / 0 for number in range(100)}
    numbers = iter(names)
    deploy(world, lambda it: it.every("r", 1, Do(next(numbers))), **names)
    world.run_for(s=12.0)
    assert len(world.failures) == 4


def test_pre_start_replaces_a_due_reminder_that_has_lost_its_handler(world):
    ref = deploy(world, lambda it: it.once("r", 1, Unhandled()))
    texts(world, ref)
    stop(world, ref)
    world.run_for(s=2.0)
    ref = deploy(world, lambda it: it.once("r", 1, Note("new")))
    world.run_for(s=2.0)
    assert texts(world, ref) == ["new"]


# Time zones


@pytest.fixture
def install_zone(tmp_path):
    """Give the zone Some/Place the rules of another one, or none, as a new image would."""

    def install(rules):
        (tmp_path / "Some").mkdir(exist_ok=True)
        (tmp_path / "Some/Place").unlink(missing_ok=True)
        if rules is not None:
            data = importlib.resources.files("tzdata").joinpath(f"zoneinfo/{rules}").read_bytes()
            (tmp_path / "Some/Place").write_bytes(data)
        zoneinfo.ZoneInfo.clear_cache(only_keys=["Some/Place"])
        schedules._zone_of.cache_clear()

    zoneinfo.reset_tzpath([str(tmp_path)])
    yield install
    install(None)
    zoneinfo.reset_tzpath()


@pytest.mark.parametrize("has_offset", [True, False])  # release 0.3 stored none
@pytest.mark.parametrize("rules", ["Etc/GMT-1", "Etc/GMT-3", "Etc/GMT-2"])
@pytest.mark.parametrize(("expression", "day"), [(MONTHLY, "03-01"), ("0 0 * * *", "02-02")])
def test_new_rules_of_a_zone_repeat_no_run(install_zone, has_offset, rules, expression, day):
    install_zone("Etc/GMT-2")
    run = schedules.recurring(expression, "Some/Place", EVE.timestamp() - 4 * 3600)
    install_zone(rules)
    if has_offset:
        assert run.due_at.isoformat() == "2027-02-01T00:00:00+02:00"
    else:
        run = run._replace(offset_s=None)
    assert run.following(run.at).due_at.isoformat().startswith(f"2027-{day}T00:00:00")


def test_a_schedule_waits_for_its_missing_zone(install_zone):
    with World(seed=1, wall_time=EVE) as world:
        install_zone("Etc/GMT")
        ref = worker(world, Script())
        do(world, ref, lambda actor: cron(MONTHLY, "Some/Place")(actor.reminders, Note("fee")))
        for rules, expected in ((None, []), ("Etc/GMT", ["fee"])):
            stop(world, ref)
            install_zone(rules)
            ref = worker(world, Script())
            world.run_for(s=15.0)
            assert texts(world, ref) == expected


# Work that cannot be read


def rewrite_rows(world, change):
    """Change the stored rows, as if another version of the code had written them."""

    async def rewrite():
        (head,) = await world.journal.claim([NAME])
        (page,) = await world.journal.load([Span(head, head.seq)])
        rows = {key: row._replace(delay_s=0.0) for key, row in page.reminders.items()}
        commit = Commit(head.id, head.epoch, head.version, head.seq, reminders=change(rows))
        await world.journal.append([commit])

    world.run(rewrite())


def renamed(suffix):
    def change(rows):
        names = {key: row.kind.name.removesuffix(".v2") + suffix for key, row in rows.items()}
        return {k: row._replace(kind=Kind(names[k], row.kind.shape)) for k, row in rows.items()}

    return change


def stored_phases(world):
    async def read():
        head = await world.journal.head(NAME)
        (page,) = await world.journal.load([Span(head, head.seq)])
        found = await world.journal.receipts([(head, record_key(key)) for key in page.reminders])
        return [read_record(each).status.phase for each in found]

    return world.run(read())


def leave_one_of_each(world):
    """Stop a worker that has a reminder, a job and an undelivered `JobEnded`."""

    class Stuck(Durable):
        def ended(self, _ended):
            raise OSError

    ref = worker(world, Script(wait_forever), cls=Stuck)
    do(world, ref, lambda actor: actor.reminders.once("r", 100, Note("rang")))
    for key in ("running", "ended"):
        begin(world, ref, key=key)
    do(world, ref, lambda actor: actor.jobs.cancel("ended"))
    stop(world, ref)


def test_work_that_cannot_be_read_is_parked_until_it_can(world, caplog):
    async def work(*_):
        pass

    leave_one_of_each(world)
    rewrite_rows(world, renamed(".v2"))
    ref = worker(world, Script(work))
    world.run_for(s=1.0)
    version = world.run(world.journal.head(NAME)).version
    world.run_for(s=130.0)
    assert texts(world, ref) == []
    assert world.run(world.journal.head(NAME)).version == version
    assert stored_phases(world) == [Phase.PARKED] * 3
    failing = world.system().runtime.persistence().work()["failing"]
    assert [(row["status"], ".v2" in row["error"]) for row in failing] == [("parked", True)] * 3
    assert "stored work is parked" in caplog.text
    stop(world, ref)
    rewrite_rows(world, renamed(""))
    ref = worker(world, Script(work))
    world.run_for(s=1.0)
    assert sorted(texts(world, ref)) == ["ended cancelled", "rang", "running done"]
    assert world.system().runtime.persistence().work()["failing"] == []


def test_pre_start_can_set_again_what_is_parked(world):
    class Resetting(Durable):
        def pre_start(self):
            self.reminders.every("r", 1, Note("new"))
            self.jobs.start("running", Task())

    leave_one_of_each(world)
    rewrite_rows(world, renamed(".v2"))
    ref = worker(world, Script(), cls=Resetting)
    world.run_for(s=1.5)
    assert texts(world, ref) == ["new"]
    assert do(world, ref, lambda actor: actor.jobs.cancel("running"))
    world.run_for(s=1.0)
    assert stored_phases(world).count(Phase.PARKED) == 2


@pytest.mark.parametrize("prefix", [b"", b"\xffJ", b"\xffE", b"\xffO", b"\xffU", b"\xffZ"])
@pytest.mark.parametrize("data", [b"\xc1", b"\x90", b"\x95\x01\x02\x03\x04\x05"])
def test_a_row_in_an_unknown_form_is_kept_and_blocks_nothing(world, prefix, data):
    ref = worker(world, Script())
    do(world, ref, lambda actor: actor.add("first"))
    stop(world, ref)
    rewrite_rows(world, lambda _: {prefix + b"key": Reminder(Kind("later", b""), data, 0.0)})
    ref = worker(world, Script())
    do(world, ref, lambda actor: actor.reminders.once("r", 0, Note("rang")))
    world.run_for(s=1.0)
    assert texts(world, ref) == ["first", "rang"]
    assert stored_phases(world) == [Phase.PARKED]
    assert len(world.system().runtime.persistence().work()["failing"]) == 1


# A bug in one handler


@pytest.mark.slow
def test_a_job_outlasts_a_reminder_whose_failure_restarts_its_actor(world):
    class Unsaved(Sourced):
        snapshot_every = None

    async def work(*_):
        await asyncio.sleep(200)

    def fail(actor):
        actor.add("never")
        raise ValueError("a bug")

    script = Script(work, steps={"r": fail})
    ref = worker(world, script, cls=Unsaved)
    begin(world, ref)
    do(world, ref, lambda actor: actor.reminders.once("r", 1, Do("r")))
    world.run_for(s=timedelta(seconds=800))
    script.steps["r"] = lambda actor: actor.add("fixed")
    assert texts(world, ref) == ["k done"]
    world.run_for(s=800)
    assert texts(world, ref) == ["k done", "fixed"]
