"""`tenure work list --status ended` and `GET /work/ended`, and the dashboard's list of work."""

import asyncio
import json
import logging
import re
from datetime import UTC, datetime

import pytest

from node import (
    DomainError,
    Entity,
    JobNotFoundError,
    PersistentEntity,
    Run,
    Settings,
    command,
    job,
    message,
)
from node.journal.store import Name
from node.operations.work import work_ended
from node.persistence.reader import erase_stream
from node.testkit import World
from tests.support import work_commands
from tests.support.work_commands import ODD, Operator

STARTS = []


class UnpaidError(DomainError, name="ended-jobs.unpaid"):
    pass


class Bill(Entity[None], name="ended-bill", shard_count=4):
    def pre_start(self):
        STARTS.append(self.context.entity_id)

    @command
    def subscribe(self) -> None:
        self.reminders.cron("nightly", "0 2 * * *", self.begin.message("night", "send"), zone="UTC")

    @command
    def begin(self, key: str, what: str) -> None:
        self.send.start(key, what)

    @command
    def begin_many(self, count: int) -> None:
        for number in range(count):
            self.send.start(str(number), "send")

    @command
    def delegate(self, child: str, what: str) -> None:
        self.oversee.start("parent", child, what)

    @command
    def stop(self, key: str) -> None:
        self.jobs.cancel(key)

    @command
    def forget(self) -> None:
        self.erase()

    @job
    async def send(self, run: Run, what: str) -> str:
        if what == "hang":
            await asyncio.Event().wait()
        if what == "refuse":
            raise UnpaidError("private reason")
        if what != "send":
            raise ValueError(what)
        return "private result"

    @job(attempts=1)
    async def oversee(self, run: Run, child: str, what: str) -> None:
        other = self.context.entities(Bill)[child]
        await run.step("begin", other.begin, "child", what)
        await run.result("result", other.send, "child")
        await run.sleep("rest", 3 * 86_400)


@message("ended-jobs.note")
class Note:
    pass


class Log(PersistentEntity[int], name="ended-log", shard_count=4):
    def __init__(self, entity_id):
        self.state = 0

    def apply(self, event):
        self.state += 1

    @command
    def begin(self) -> None:
        self.persist(Note())
        self.flush.start("flush")

    @command
    def begin_without_event(self) -> None:
        self.flush.start("flush")

    @command
    def forget(self) -> None:
        self.erase()

    @job
    async def flush(self, run: Run) -> None:
        pass


def setup(system):
    work_commands.setup(system)
    if system.settings.name != "gate":
        system.host(Bill, idle_s=5)
        system.host(Log)


class BillOperator(Operator):
    def call(self, entity_id, method, *arguments, cls=Bill):
        entities = self.world.system("a").entities

        async def send():
            await getattr(entities(cls)[entity_id], method)(*arguments)

        self.world.run(send(), node="a")
        self.world.run_for(s=1)

    def ended(self, name="ended-bill", *arguments, **options):
        return self.items(name, "--status", "ended", *arguments, **options)

    def outcomes(self, *arguments, **options):
        rows = self.ended(*arguments, **options)
        return [(row["name"].partition("/")[2], row["outcome"], row["error"]) for row in rows]


@pytest.fixture
def start(tmp_path, monkeypatch, capsys, caplog):
    """The member `gate` hosts no type and has no journal."""
    caplog.set_level(logging.CRITICAL)
    vars(work_commands.app).update(
        starts=[], seen=[], attempts=0, is_broken=True, cannot_start=False
    )
    worlds = []

    def start_site(nodes):
        world = World(seed=1, nodes=nodes, setup=setup, settings=Settings(downing="keep-majority"))
        worlds.append(world.__enter__())
        return BillOperator(world.until_all_up(), nodes.split()[-1], tmp_path, monkeypatch, capsys)

    yield start_site
    worlds.pop().__exit__(None, None, None)


@pytest.fixture
def site(start):
    return start("a")


def test_last_nights_job_is_listed_without_starting_its_entity(site):
    site.call("acme", "subscribe")
    assert "no such job" in site.run("work", "list", "ended-bill", "--status", "ended")
    now = site.world.system("a").runtime.wall_clock()
    site.world.skip(s=(2 * 3600 - now) % 86_400)
    due_at = datetime.fromtimestamp(site.world.run(site.world.journal._clock_us()) / 1e6, UTC)
    site.world.run_for(s=30)
    site.world.skip(s=7 * 3600)
    STARTS.clear()
    text = site.run("work", "list", "ended-bill/acme", "--status", "ended")
    assert re.search(rf"acme +send +done +{due_at:%Y-%m-%d %H:%M}:\d\d UTC, 7 h ago", text), text
    assert "24 hours" in text
    assert "JobEnded" in text
    site.world.run_for(s=1)
    assert STARTS == []


def test_each_outcome_is_listed_newest_first_and_texts_need_the_token(start):
    site = start("a gate")
    site.call("broken", "begin", "k", "private é" * 200)
    site.call("running", "begin", "k", "hang")
    site.world.run_for(s=300)
    site.call(ODD, "begin", "k", "send")
    site.call("unpaid", "begin", "k", "refuse")
    site.call("stopped", "begin", "it's \\", "hang")
    site.call("stopped", "stop", "it's \\")
    assert site.outcomes() == [
        ("stopped", "cancelled", None),
        ("unpaid", "failed", "UnpaidError: private reason"),
        (ODD, "done", None),
        ("broken", "failed", f"ValueError: {'private é' * 200}"[:299] + "…"),
    ]
    assert site.outcomes(f"ended-bill/{ODD}") == [(ODD, "done", None)]
    assert site.outcomes("ended-bill/nobody") == []
    errors = [error for *_, error in site.outcomes(token=False)]
    assert errors == [None, "UnpaidError", None, "ValueError"]
    text = site.run("work", "list", "ended-bill", "--status", "ended", token=False)
    assert "ValueError" in text
    assert not re.search("private|\x1b", text)


def test_a_job_that_another_has_started_is_listed_once_with_its_own_time(site):
    site.call("parent", "delegate", "child", "send")
    site.world.run_for(s=100)
    (row,) = site.ended()
    assert (row["name"], row["job"], row["outcome"]) == ("ended-bill/child", "send", "done")
    assert row["ago_s"] == pytest.approx(100, abs=2)


def test_a_job_fails_if_the_job_that_it_awaits_is_cancelled(site):
    site.call("parent", "delegate", "child", "hang")
    site.call("child", "stop", "child")
    assert sorted(row[:2] for row in site.outcomes()) == [
        ("child", "cancelled"),
        ("parent", "failed"),
    ]
    assert [row["job"] for row in site.ended("ended-bill", "--job", "oversee")] == ["oversee"]


def test_jobs_of_message_classes_and_of_singletons_are_listed(site):
    work_commands.app.is_broken = False
    site.do("ann", "call", then_s=1)
    site.do("office", "call", then_s=1)
    rows = site.ended("shop") + site.ended("office")
    assert [(row["name"], row["job"], row["outcome"]) for row in rows] == [
        ("shop/ann", "work-commands.call", "done"),
        ("office", "work-commands.call", "done"),
    ]


@pytest.mark.parametrize("is_by_operator", [False, True])
def test_an_erasure_hides_earlier_jobs_but_not_later_ones(site, is_by_operator):
    for life in ("first", "second"):
        site.call("ann", "begin", life, "refuse")
        site.call("ann", "begin", cls=Log)
        assert len(site.ended()) == len(site.ended("ended-log/ann")) == 1
        for cls, type_name in ((Bill, "ended-bill"), (Log, "ended-log")):
            if is_by_operator:
                site.world.run(erase_stream(site.world.journal, Name("tenure", type_name, b"ann")))
                site.world.run_for(s=30)
            else:
                site.call("ann", "forget", cls=cls)
            assert site.ended(type_name) == site.ended(f"{type_name}/ann") == []


def test_an_erasure_without_a_new_event_hides_earlier_jobs(site):
    log = site.world.system("a").entities(Log)["ann"]
    for begin in ("begin_without_event", "begin_without_event", "begin", "begin_without_event"):
        site.call("ann", begin, cls=Log)
        assert len(site.ended("ended-log")) == 1
        assert site.world.run(log.flush.result("flush"), node="a") is None
        site.call("ann", "forget", cls=Log)
        assert site.ended("ended-log") == site.ended("ended-log/ann") == []
        with pytest.raises(JobNotFoundError):
            site.world.run(log.flush.result("flush"), node="a")
    assert not site.world.run(site.world.journal.read("tenure", "ended-log")).entries


def test_pages_have_each_job_once_and_pass_over_erased_ones(site, monkeypatch):
    monkeypatch.setattr(work_ended, "BATCH", 2)
    for name, count in (("old", 7), ("erased", 20), ("new", 5)):
        site.call(name, "begin_many", count)
    site.call("erased", "forget")
    names = ["ended-bill/new"] * 5 + ["ended-bill/old"] * 7
    assert [row["name"] for row in site.ended("ended-bill", "--limit", "all")] == names
    for name, expected in (("ended-bill", names), ("ended-bill/old", names[5:])):
        found, after = [], []
        for _ in range(10):
            text = site.run("work", "list", name, "--status=ended", "--limit=3", "--json", *after)
            found += [json.loads(line)["name"] for line in text.splitlines() if line[0] == "{"]
            if not (after := re.findall(r"--after \S+", text)):
                break
            after = after[0].split()
        assert found == expected


def test_a_job_is_found_by_its_key_or_outcome_until_its_entity_is_erased(start, monkeypatch):
    """Covers I-1841."""
    monkeypatch.setattr(work_ended, "BATCH", 2)
    site = start("a gate")

    def found(name, *filters):
        return [(row.get("key"), row["outcome"]) for row in site.ended(name, *filters)]

    for _life in range(2):
        for key, what in (("monday", "refuse"), (ODD, "hang"), ("friday", "send")):
            site.call("ann", "begin", key, what)
        site.call("ann", "stop", ODD)
        site.call("ann", "begin_many", 12)
        for name in ("ended-bill", "ended-bill/ann"):
            for key, outcome in (("monday", "failed"), (ODD, "cancelled"), ("friday", "done")):
                assert found(name, f"--key={key}") == [(key, outcome)]
            assert found(name, "--key", "mon") == []
            assert found(name, "--key", "monday", "--outcome", "done") == []
            assert found(name, "--outcome", "failed") == [(None, "failed")]
            assert found(name, "--outcome", "done") == [(None, "done")] * 13
        assert "--key KEY" in site.run("work", "list", "ended-bill", "--status", "ended")
        site.call("ann", "forget")
        assert found("ended-bill/ann", "--key", "monday") == []


def test_a_failed_job_has_one_status_and_only_the_token_shows_its_item(site):
    site.call("ann", "begin", "k", "private")
    site.world.run_for(s=300)
    (row,) = site.items()
    assert f"k: {row['status']}," in site.run("inspect", "ended-bill/ann")
    assert site.get("/dashboard/state")[1]["work_list"]["items"][0]["item"] == row["item"]
    with site.without_token():
        routes = ("/dashboard/state", "/work", "/work?after=0.", "/work/ended?type=ended-bill")
        public = json.dumps([site.get(route) for route in routes])
    assert "ValueError" in public
    assert not re.search(f"private|{row['item']}", public)


def test_a_search_for_a_job_that_has_run_names_the_list_of_ended_jobs(site):
    site.call("ann", "begin", "k", "send")
    assert "--status ended" in site.run("work", "list", "ended-bill/ann")
    assert "--status ended" in site.run("work", "list", "ended-bill", "--status", "done", code=2)


def test_mistakes_and_outages_are_refused_with_their_cause(start):
    site = start("a gate")
    for words, code, text in (
        ("list", 2, "needs a TYPE"),
        ("retry ended-bill --all", 2, "--status failed"),
        ("list ended-bill --kind outbox", 2, "only jobs"),
        ("list ended-bill --limit 0", 2, "invalid limit '0'"),
        ("list ended-bill --after 1.2.x", 2, "invalid after='1.2.x'"),
        ("list ended-bill --key=", 2, "is empty"),
        (f"list ended-bill --key {'k' * 5000}", 2, "invalid job key"),
        ("list ended-bill --outcome fine", 2, "done, failed, cancelled"),
        ("list ended-bill --job sned", 2, "are oversee, send"),
        ("list ended-bil", 66, "did you mean 'ended-bill'"),
    ):
        assert text in site.run("work", *words.split(), "--status", "ended", code=code)
    assert "--status ended" in site.run("work", "cancel", "ended-bill", "--key", "k", code=2)
    site.world.journal_faults("a").unavailable = True
    status, found = site.get("/work/ended?type=ended-bill")
    assert (status, "injected fault" in found["error"]) == (503, True)


def test_dashboards_list_catches_up_in_seconds_after_a_search_has_timed_out(start):
    site = start("a gate")

    def summary():
        return site.get("/dashboard/state")[1]["work_list"]

    site.do("ann", "call")
    site.do("bob", "once", then_s=60)
    site.world.journal_faults("a").delay_s = 9
    summary()
    site.world.run_for(s=12)
    late = summary()
    assert late["incomplete"]
    assert late["age_s"] >= 12
    site.world.journal_faults("a").delay_s = 0
    for _ in range(10):
        site.world.run_for(s=1)
        found = summary()
    assert (found["incomplete"], found["age_s"] < 7) == ([], True)
    has_item = {row["kind"]: row["item"] is not None for row in found["items"]}
    assert has_item == {"job": True, "reminder": True}
