"""Open a copy of a release's recorded journal, with the clock set relative to its work."""

from __future__ import annotations

import asyncio
import json
import math
import secrets
import shutil
import sqlite3
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from types import SimpleNamespace

import pytest

from node.cli import entry as cli
from node.cli.journal_copy import copy
from tests.compat import claims_app, work_app
from tests.compat.record_journal import restore
from tests.compat.record_work import SCHEMA


@pytest.fixture
def due_us():
    """The schedules lie in the future, and so does all work if this machine's clock is behind."""
    return 0


@pytest.fixture
def wall_clock():
    return time.time


def clock_after_schedules():
    """Return a clock by which the recorded runs of `at` and `cron` may begin."""
    ahead_s = work_app.DEADLINE.timestamp() + 1 - time.time()
    return lambda: time.time() + ahead_s


schedules_are_due = pytest.mark.parametrize("wall_clock", [clock_after_schedules()], ids=["later"])


@pytest.fixture(
    params=[
        "sqlite",
        pytest.param("postgresql", marks=pytest.mark.postgresql),
        pytest.param("copied to postgresql", marks=pytest.mark.postgresql),
    ]
)
def stored(request, folder, due_us, tmp_path):
    """The URLs of a copy of the journal and the read model, and a way to read the latter."""
    set_due = f"UPDATE tenure_journal_reminders SET due_us = {due_us}"
    if request.param == "postgresql":
        running = request.getfixturevalue("server")
        url = restore(running, SCHEMA, folder / "work.sql")

        def execute(sql):
            return running.ask(f"\\connect app\nSET search_path = {SCHEMA};\n{sql}")

        execute(set_due)
        return SimpleNamespace(journal=url, view=url, select=execute)

    def execute(path, sql):
        with closing(sqlite3.connect(path, isolation_level=None)) as database:
            return [value for (value,) in database.execute(sql)]

    journal, view = (shutil.copy(folder / f"{name}.sqlite", tmp_path) for name in ("work", "view"))
    if request.param == "restored":
        journal = tmp_path / "restored.sqlite"
        backup = shutil.copy(folder / "backup.sqlite", tmp_path)
        arguments = ["journal", "restore", backup, f"--journal=sqlite://{journal}"]
        with ThreadPoolExecutor(1) as thread:
            assert thread.submit(cli.main, arguments).result() == 0
    execute(journal, set_due)
    url = f"sqlite://{journal}"
    if request.param == "copied to postgresql":
        source, url = url, request.getfixturevalue("server").url(f"schema=c{secrets.token_hex(4)}")
        with ThreadPoolExecutor(1) as thread:  # `asyncio.run` would unset the test's event loop
            thread.submit(asyncio.run, copy(source, url)).result()
    return SimpleNamespace(journal=url, view=f"sqlite://{view}", select=lambda s: execute(view, s))


nothing_is_due = pytest.mark.parametrize("due_us", [10**16], ids=["not due"])


def clock_after_sleep(folder):
    """By this time of day the sleep has just ended, and the begun command is not yet too old."""
    ahead_s = (
        json.loads((folder / "recorded-at.json").read_text()) + claims_app.SLEEP_S - time.time()
    )
    return lambda: time.time() + ahead_s


@pytest.fixture
def any_date(monkeypatch):
    """Let commands name the recorded times, which can be ahead of the database's clock."""
    monkeypatch.setattr("node.operations.states.states.AHEAD_US", math.inf)
