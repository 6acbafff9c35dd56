"""`tenure check` replays the jobs that a crashed member has left in SQLite."""

import asyncio
import socket

import pytest

from node.cli.job_check import process, review
from tests.node.journal.copies import opened
from tests.support import stored_jobs
from tests.support.stored_jobs import EXTEND, before, counts, declared

pytestmark = [pytest.mark.slow, pytest.mark.core]

FIRST = 'await run.step("extend"'
UNCHECKED = "could not be checked, because "


@pytest.fixture(scope="module")
def journal(tmp_path_factory):
    folder = tmp_path_factory.mktemp("stored")
    stored_jobs.fill(folder, f"sqlite://{folder}/j.db")
    return folder / "j.db"


@pytest.fixture
def run(journal, tmp_path, monkeypatch, capsys):
    async def heads():
        async with opened(f"sqlite://{journal}") as its:
            return await its.streams()

    stored = asyncio.run(heads())
    yield stored_jobs.checker(tmp_path, f"sqlite://{journal}", monkeypatch, capsys)
    assert asyncio.run(heads()) == stored


def test_unchanged_code_passes(run):
    stored_jobs.check_unchanged_code_passes(run)


def test_each_kind_of_job_fails_for_a_new_first_step(run):
    stored_jobs.check_each_kind_of_job_fails_for_a_new_first_step(run)


def test_wrapping_ending_raising_and_unreadable_steps_fail(run):
    wrapped = f"        async def authorise():\n    {EXTEND}"
    wrapped += '        await run.step("authorise", authorise)\n'
    row = run(
        (EXTEND, wrapped),
        before('await run.step("before"', "return"),
        before('await run.step(f"bill', "{}['tariff']"),
        ("def number() -> int:", "def number() -> str:"),
        (
            "async def asking(self, run) -> None:",
            "def asking(self, run) -> None:\n        note('ran')\n    async def old(self, run):",
        ),
    )
    assert row["status"] == "failed"
    assert counts(row, "would begin 'authorise' and skip the stored 'extend'") == {
        "Order.checkout": 40
    }
    assert counts(row, "would end and skip the stored") == {"Desk.failing": 1, "Desk.asking": 1}
    assert counts(row, "would be parked, because the stored step 'stored'") == {"Desk.parked": 1}
    raising = "would not reach the stored 'bill 2133', but raise KeyError: 'tariff'"
    assert counts(row, raising) == {"Meter.bill": 1, "Diary.bill": 1}


def test_removed_step_and_an_error_just_before_the_wait_fail(run):
    row = run(
        (EXTEND, ""),
        before('await run.sleep("month"', "{}['month']"),
        ('        await run.sleep("offer", DAYS)\n', ""),  # a job may skip a wait
    )
    assert row["status"] == "failed"
    removed = "would wait at 'paid' and skip the stored 'extend'"
    assert counts(row, removed) == {"Order.checkout": 40}
    raising = "would not reach the stored 'month', but raise KeyError"
    assert counts(row, raising) == {"Meter.bill": 1, "Diary.bill": 1}
    assert "6 of 48 jobs" in row["explain"]


def test_declared_changes_do_not_fail_and_unneeded_entries_are_named(run):
    row = run(
        (EXTEND, ""),
        declared("extend", "old/*"),
        before('await run.step(f"bill', 'await run.step("screen", note, "screen")'),
        (
            "    @job\n    async def bill",
            '    @job(optional=["screen", "other"])\n    async def bill',
        ),
    )
    assert row["status"] == "skipped"
    partly = "could be checked only up to the optional step 'screen'"
    assert counts(row, partly) == {"Meter.bill": 1, "Diary.bill": 1}
    assert "46 of 48 jobs" in row["explain"]
    assert "No unfinished job needs optional=['old/*'] of Order.checkout: remove" in row["explain"]


def test_harmless_changes_do_not_fail(run):
    row = run(
        # No audit hook would stop this step.
        before('await run.limited(SEATS).step("hang"', 'await run.step("appended", os._exit, 9)'),
        # The setup replaces this default.
        (EXTEND, f"        if self.is_mailed:\n    {EXTEND}"),
        before('await run.step(f"bill', "await asyncio.sleep(7200)"),
        ('"left", note, "left"), run.step("right"', '"right", note, "left"), run.step("left"'),
        before('await run.step("unstorable"', "note('after the last stored step')"),
    )
    assert row["status"] == "skipped"
    assert counts(row, f"{UNCHECKED}it needs a value from the setup") == {"Order.checkout": 40}
    assert "8 of 48 jobs" in row["explain"]


def test_a_transaction_may_come_from_the_setup(run):
    charge = 'run.transaction("charge", self.gateway.begin, self.gateway.charge)'
    row = run(('run.step("charge", self.gateway.charge, 5)', charge))
    assert row["status"] == "ok", row["explain"]


def test_a_value_from_the_setup_fails_no_job_that_catches_or_wraps_the_error(run):
    def swallowing(first, use):
        return before(first, f"try: {use}\n        except Exception: return")

    group = "async with asyncio.TaskGroup(): __import__('datetime').timedelta(mailer.days)"
    row = run(
        swallowing(FIRST, "run.limited(self.gateway.limit)"),
        swallowing('await run.step(f"bill', "asyncio.timeout(mailer.timeout_s)"),
        swallowing('await run.step(f"count', "await run.sleep('pause', mailer.pause_s)"),
        swallowing('await run.step("before"', "mailer.retries > 1"),
        before('await run.step("stored"', group),
    )
    assert row["status"] == "skipped", row["explain"]
    assert sum(counts(row, f"{UNCHECKED}it needs a value from the setup").values()) == 45


def test_effects_outside_steps_are_refused_even_if_the_job_catches_that(run, tmp_path):
    def swallowing(first, effect):
        return before(first, f"try: {effect}\n        except Exception: return")

    with socket.create_server(("127.0.0.1", 0)) as server:
        address = server.getsockname()
        row = run(
            (
                "import asyncio, os\n",
                "import asyncio, os, socket, subprocess\nLOG = open('log', 'w')\n",
            ),
            swallowing(FIRST, "note('outside')"),
            swallowing('await run.step(f"bill', f"socket.create_connection({address})"),
            swallowing('await run.step("before"', "subprocess.run(['touch', 'touched'])"),
            swallowing('await run.step(f"count', f"await asyncio.open_connection(*{address})"),
            swallowing('await run.step("stored"', "await asyncio.to_thread(note, 'thread')"),
            before("async def outer", "print('outside', file=LOG, flush=True)"),
            ("        return self.state\n\n@message", "        note('query')\n\n@message"),
        )
        server.setblocking(False)
        with pytest.raises(BlockingIOError):
            server.accept()
    assert row["status"] == "skipped"
    assert counts(row, f"{UNCHECKED}it writes a file") == {"Order.checkout": 40, "Desk.asking": 1}
    assert counts(row, f"{UNCHECKED}it starts a process") == {"Desk.failing": 1}
    users = {"Meter.bill", "Diary.bill", "Desk.running", "Desk.parked"}
    assert counts(row, f"{UNCHECKED}it uses the network").keys() == users
    assert (tmp_path / "log").read_text() == ""
    assert not (tmp_path / "touched").exists()


def test_job_that_hangs_or_exits_costs_only_its_own_method(run, monkeypatch):
    monkeypatch.setattr(process, "SILENCE_S", 5.0)
    row = run(
        before(FIRST, "os._exit(3)"),
        before('await run.step("before"', "import time; time.sleep(600)"),
        before('await run.step(f"bill', 'await run.step("new", note, "new")'),
    )
    assert row["status"] == "failed"
    exited = f"{UNCHECKED}the replay of 'checkout' of order/0 has ended its process"
    assert list(counts(row, exited).values()) == [40]
    assert "the replay of 'failing' of desk has taken more than 5 s" in row["explain"]
    assert counts(row, "would begin 'new'") == {"Meter.bill": 1, "Diary.bill": 1}


def test_entity_that_cannot_start_and_unknown_type_are_not_checked(run):
    row = run(
        ("        self.state = 0\n", "        self.state = 0\n        int(mailer.port)\n"),
        before(FIRST, "await asyncio.sleep(5)"),  # in which the failed entity could restart
        ('class Diary(Meter, name="diary")', 'class Diary(Meter, name="journal")'),
    )
    assert row["status"] == "skipped"
    start = f"{UNCHECKED}its entity does not start in the check: it needs a value from the setup"
    assert counts(row, start) == {"meter.bill": 1}
    assert "no class is known for the entity type diary" in row["explain"]
    assert "46 of 48 jobs" in row["explain"]


def test_check_shows_progress_and_can_be_ignored(run, monkeypatch):
    lines = []
    monkeypatch.setattr(review, "PROGRESS_S", 0.0)
    monkeypatch.setattr("node.cli.check_jobs.note", lines.append)
    edit = before(FIRST, 'await run.step("new", note, "new")')
    assert run(edit, flags=["--ignore=jobs"])["status"] == "skipped"
    assert lines == []
    assert run(edit, flags=["--ignore=stored-data"])["status"] == "failed"
    assert lines[-1] == "replaying the jobs of entity 43 of 43"
