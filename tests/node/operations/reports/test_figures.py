"""The figures per method, as the metrics and `tenure status` show them."""

import asyncio
import contextlib
import json
import logging
from datetime import timedelta

import pytest

from node import DomainError, DurableActor, Entity, Run, Settings, TenureError, command, job, query
from node.management.metrics import families
from node.testkit import World
from tests.support.entity_commands import Operator

HOT = "a/b [bold]\x1b\u202e"


class FullError(DomainError, name="figures.full"):
    pass


class Parcel(Entity[int], name="crate", shard_count=4):
    @command
    def scan(self) -> None:
        self.state += 1

    @query
    def scans(self) -> int:
        return self.state

    @command
    async def redirect(self, how: str) -> None:
        await asyncio.sleep(1.5)
        end(how)

    @command
    def weigh(self, how: str) -> None:
        end(how)
        self.state = "no number" if how == "unstorable" else 1

    @command
    def send(self, how: str) -> None:
        self.ship.start("ship", how)

    @job(attempts=2)
    async def ship(self, run: Run, how: str) -> None:
        async def in_step():
            await run.sleep("inner", timedelta(days=1))

        await run.step("label", asyncio.sleep, 2)
        match how:
            case "sleeps":
                await run.sleep("pause", timedelta(hours=1))
            case "sleeps in a step":
                await run.step("outer", in_step)
            case "waits in memory":
                async with asyncio.timeout(86_400):
                    await run.wait("approval", lambda: self.state)
            case "advances":
                for number in range(100):
                    await run.step(str(number), asyncio.sleep, 5)
            case "hangs":
                await asyncio.Event().wait()
            case "hangs beside a wait":
                hang = run.step("call", asyncio.Event().wait)
                await run.gather(hang, run.sleep("pause", timedelta(days=1)))
        end(how)


def end(how):
    if how in ("refuses", "raises"):
        raise FullError if how == "refuses" else ConnectionError


@pytest.fixture
def world(caplog):
    caplog.set_level(logging.CRITICAL)
    with World(1, "a", setup=[Parcel]) as world:
        yield world.until_all_up()


def call(world, entity_id, method, *arguments, key=None):
    async def ask():
        bound = getattr(world["a"].system.entities(Parcel)[entity_id], method)
        with contextlib.suppress(TenureError):
            await (bound.options(key=key) if key else bound)(*arguments)

    world.run(ask(), node="a")


def metric(world, name):
    found = world["a"].call(families, world.system("a"))
    samples = (each for family in found for each in family.samples if each.name == f"tenure_{name}")
    return {" ".join(each.labels.values()): round(each.value, 1) for each in samples}


def test_each_run_counts_once_with_its_outcome_and_time(world):
    for how in ("returns", "refuses", "raises"):
        call(world, how, "redirect", how)
        call(world, how, "weigh", how)
    call(world, "odd", "weigh", "unstorable")
    for _ in range(2):
        call(world, "one", "scan", key="the same")
        call(world, "one", "scans")
    assert metric(world, "method_calls_total") == {
        **{f"crate redirect command {outcome}": 1 for outcome in ("ok", "refused", "failed")},
        **{f"crate weigh command {outcome}": 1 for outcome in ("ok", "refused")},
        "crate weigh command failed": 2,
        "crate scan command ok": 1,
        "crate scan command failed": 0,
        "crate scans query ok": 2,
        "crate scans query failed": 0,
    }
    spent = metric(world, "method_duration_seconds_sum")
    assert {name: value for name, value in spent.items() if value} == {
        f"crate redirect command {outcome}": 1.5 for outcome in ("ok", "refused", "failed")
    }


def test_no_label_holds_an_id(world):
    """Covers I-1020."""

    class Session(DurableActor[int]):
        def receive(self, message):
            self.state += 1

    def spawn(number):
        world["a"].system.spawn(Session, persistence_id=f"user-{number}").tell("hello")

    for number in range(3):
        world["a"].call(spawn, number)
        call(world, f"id-{number}", "scan")
    world.run_for(s=1)
    assert metric(world, "method_duration_seconds_count") == {
        "Session str command ok": 3,
        "crate scan command ok": 3,
    }


def test_a_job_counts_its_attempts_without_its_waits(world):
    assert metric(world, "jobs_gave_up_total") == {"": 0}
    for how in ("sleeps", "refuses", "raises"):
        call(world, how, "send", how)
    world.run_for(s=10)
    world.skip(timedelta(hours=1))
    world.run_for(s=10)
    runs, spent = (metric(world, f"method_duration_seconds_{each}") for each in ("count", "sum"))
    jobs = {name.split()[-1]: (runs[name], spent[name]) for name in runs if "ship job" in name}
    assert jobs == {"waiting": (1, 2), "ok": (1, 0), "refused": (1, 2), "failed": (2, 2)}
    assert metric(world, "jobs_gave_up_total") == {"": 1}


@pytest.mark.parametrize(
    "how",
    ["hangs", "hangs beside a wait", "advances", "sleeps", "sleeps in a step", "waits in memory"],
)
def test_only_a_job_that_neither_advances_nor_waits_is_stuck(world, how):
    """Covers I-1022."""
    call(world, "one", "send", how)
    world.run_for(s=22)
    step_s = metric(world, "job_step_seconds")[""]
    assert 19 < step_s < 21 if "hangs" in how else step_s <= 5


def test_status_names_the_slow_method_and_the_hot_entity(tmp_path, monkeypatch, capsys):
    def setup(system):
        if system.settings.name != "gate":
            system.host(Parcel)

    with World(1, "a b gate", setup=setup, settings=Settings(down_after_s=600)) as world:
        operator = Operator(world.until_all_up(), "gate", tmp_path, monkeypatch, capsys)
        assert "methods by time" not in operator.run("status")
        for number in range(12):
            call(world, str(number), "redirect", "returns")
        for _ in range(30):
            call(world, HOT, "scan")
        busy = json.loads(operator.run("status", "--json", token=False))["busy"]
        slow, fast = busy["methods"]
        assert (slow["method"], slow["spent_s"] / slow["calls"]) == ("redirect", pytest.approx(1.5))
        assert fast["calls"] / slow["calls"] == pytest.approx(30 / 12, rel=0.1)
        assert (busy["entities"][0]["name"], busy["omitted"]) == (f"crate/{HOT}", [])
        assert busy["entities"][0]["share"] > 0.7
        text = operator.run("status")
        assert text.index("crate.redirect") < text.index("crate.scan") < text.index("[bold]")
        assert not {"\x1b", "\u202e"} & set(text)

        world.pause("b", s=20)
        world.run_for(s=4)
        assert "these figures omit" in operator.run("status")
