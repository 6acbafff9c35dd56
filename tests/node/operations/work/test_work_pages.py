"""`tenure work` finds all stored work, at a cost that dormant entities do not raise."""

import asyncio
import logging
from types import SimpleNamespace

import pytest

from node import Entity, Run, Settings, command, job
from node.cli import work, work_bulk
from node.journal.memory import MemoryJournal
from node.journal.store import Journal
from node.operations.work import troubles, work_candidates
from node.persistence.work.wait_markers import WaitMarkers
from node.testkit import World
from tests.support.work_commands import ODD, Operator

pytestmark = [pytest.mark.slow, pytest.mark.core]
WAITING = ("paged-order", "--status", "waiting")
IDS = [*(f"w{number}" for number in range(19)), ODD]


class Order(Entity[bool], name="paged-order", shard_count=8):
    @command
    def place(self, jobs: int, fails: bool) -> None:
        self.reminders.once("expiry", 90 * 86_400, self.place.message(0, False))
        for number in range(jobs):
            self.settle.start(str(number), fails)

    @job(attempts=1)
    async def settle(self, run: Run, fails: bool) -> None:
        if fails:
            raise ValueError("declined")
        await run.wait("approval", lambda: self.state)


@pytest.fixture
def operator(tmp_path, monkeypatch, capsys, caplog):
    caplog.set_level(logging.CRITICAL)
    settings = Settings(downing="keep-majority")
    with World(
        seed=1, nodes="a b c", setup=lambda s: s.host(Order, idle_s=5), settings=settings
    ) as world:
        clock = SimpleNamespace(monotonic=lambda: world.now, sleep=lambda s: world.run_for(s=s))
        monkeypatch.setattr(work_bulk, "time", clock)
        yield Operator(world.until_all_up(), "a", tmp_path, monkeypatch, capsys)


def place(operator, ids, jobs=1, fails=False, then_s=30):
    async def calls():
        orders = system.entities(Order)
        await asyncio.gather(*(orders[each].place(jobs, fails) for each in ids))

    system = operator.world.system("a")
    operator.world.run(calls(), node="a")
    operator.world.skip(s=then_s)


def ids_of(rows):
    return sorted(row["name"].partition("/")[2] for row in rows)


def test_finished_entities_neither_hide_waiting_jobs_nor_cost_a_request(operator, monkeypatch):
    def spy(journal, method, *arguments, **options):
        requests.append(method)
        return run(journal, method, *arguments, **options)

    def cost():
        requests.clear()
        assert ids_of(operator.items(*WAITING)) == sorted(IDS)
        return sorted(each for each in requests if each != "due")  # the pollers make those

    requests, run = [], MemoryJournal._run
    monkeypatch.setattr(MemoryJournal, "_run", spy)
    monkeypatch.setattr(troubles, "STREAMS_MAX", 2)
    monkeypatch.setattr(work_candidates, "PAGE", 25)
    place(operator, IDS)
    cost()  # the first search also compares the journals of the members
    before = cost()
    place(operator, map(str, range(200)), jobs=0)
    assert cost() == before


@pytest.mark.parametrize("page_s", [0.0, troubles.PAGE_S])
def test_pages_have_each_item_once_although_a_member_leaves(operator, monkeypatch, page_s):
    monkeypatch.setattr(troubles, "PAGE_S", page_s)
    monkeypatch.setattr(work_candidates, "PAGE", 7)
    place(operator, IDS)
    place(operator, ["w1 runs"], jobs=9, then_s=1)
    path, rows = "/work?status=waiting&limit=4", []
    cursor = operator.get(path)[1]["first_page"]
    for number in range(100):
        page = operator.get(f"{path}&after={cursor}")[1]
        assert (len(page["items"]) <= 4, page["incomplete"]) == (True, [])
        rows += page["items"]
        if (cursor := page["next"]) is None:
            break
        if number == 4:
            operator.world.leave("c")
            operator.world.run_for(s=15)
    assert (ids_of(rows), cursor) == (sorted(IDS + ["w1 runs"] * 9), None)
    assert len({(row["name"], row["key"]) for row in rows}) == len(rows)
    assert operator.get(f"{path}&after=nonsense")[0] == 400


def test_a_search_that_runs_out_of_time_is_finished_in_pages(operator):
    place(operator, map(str, range(200)))
    for name in "abc":
        operator.world.journal_faults(name).delay_s = 0.5
    assert operator.get("/work?status=waiting")[1]["incomplete"]
    assert "these are 100 of 200 items" in operator.run("work", "list", *WAITING)


def test_a_bulk_command_reaches_the_items_behind_those_that_keep_their_status(
    operator, monkeypatch
):
    monkeypatch.setattr(work, "LIMIT_MAX", 3)
    place(operator, IDS)
    assert ids_of(operator.items(*WAITING, "--limit", "all")) == sorted(IDS)
    assert "20 done" in operator.run("work", "retry", *WAITING, "--all")


def test_failed_jobs_are_found_without_their_markers(operator, monkeypatch):
    monkeypatch.setattr(WaitMarkers, "add", lambda *_: None)
    place(operator, IDS, fails=True)
    assert ids_of(operator.items("--status", "failed")) == sorted(IDS)


def test_a_journal_that_cannot_scan_is_walked(operator, monkeypatch):
    monkeypatch.setattr(MemoryJournal, "_scan_work", Journal._scan_work)
    monkeypatch.setattr(troubles, "STREAMS_MAX", 1)
    place(operator, IDS)
    assert "read only 1 actors" in operator.get("/work?status=waiting")[1]["incomplete"][0]["why"]
    assert ids_of(operator.items(*WAITING)) == sorted(IDS)
