"""A journal of format 1 opens whole. `record_journal.py` wrote the files in `FOLDERS`."""

from __future__ import annotations

import asyncio
import json
import shutil
import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from typing import NamedTuple

import pytest

from node import ActorFailedError, ActorSystem
from node.cli import entry as cli
from node.journal import postgresql_tables
from tests.compat import journal_app as app
from tests.compat.journal_app import EVENTS, KEYED, Archive, Inspect, Note, Noted, Rang
from tests.compat.record_journal import SCHEMA, restore

pytestmark = pytest.mark.core

FOLDERS = [
    "v0.14", "v0.13", "v0.12", "v0.11", "v0.10", "v0.9", "v0.8", "v0.7", "v0.6", "v0.5", "v0.4",
    "v0.3", "v0.2", "journal-1",
]  # fmt: skip
DUMP = "postgresql.sql"


class Stored(NamedTuple):
    url: str
    execute: Callable[[str], object]

    def system(self):
        return ActorSystem(journal=self.url, cluster_name=app.CLUSTER)


class Replayed(Archive):
    snapshot_every = None


@pytest.fixture(params=FOLDERS)
def folder(request):
    return Path(__file__).with_name(request.param)


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def stored(request, folder, tmp_path):
    """A copy of the recorded journal."""
    if request.param == "sqlite":
        path = shutil.copy(folder / "journal.sqlite", tmp_path)
        with closing(sqlite3.connect(path, isolation_level=None)) as database:
            yield Stored(f"sqlite://{path}", database.execute)
        return
    running = request.getfixturevalue("server")

    def execute(sql):
        return running.ask(f"\\connect app\nSET search_path = {SCHEMA};\n{sql}")

    yield Stored(restore(running, SCHEMA, folder / DUMP), execute)


@pytest.mark.parametrize(("actor", "replayed"), [(Archive, 1), (Replayed, 4)])
async def test_state_recovers_with_and_without_the_snapshot(stored, actor, replayed):
    async with stored.system() as system:
        archive = system.spawn(actor, persistence_id=app.STREAM)
        assert await archive.ask(Inspect(), 60) == (EVENTS, 4, ["once", "every"])
        assert system.counters()["journal: events replayed"] == replayed


async def test_repeats_are_answered_from_each_kind_of_receipt(stored):
    async with stored.system() as system:
        archive = system.spawn(Archive, persistence_id=app.STREAM)
        assert await archive.ask(KEYED[0], 60) == app.SAMPLE.points
        assert await archive.ask(KEYED[1], 60) == Noted("keyed")
        with pytest.raises(ActorFailedError, match="took effect before"):
            await archive.ask(KEYED[2], 60)
        assert (await archive.ask(Inspect(), 60))[0] == EVENTS


async def test_both_reminders_fire_and_only_the_repeating_one_remains(stored):
    stored.execute("UPDATE tenure_journal_reminders SET due_us = 0")  # recorded centuries ahead
    async with stored.system() as system, asyncio.timeout(60):
        archive = system.spawn(Archive, persistence_id=app.STREAM)
        while (found := await archive.ask(Inspect(), 60))[1] < 6:
            await asyncio.sleep(0.01)
        assert found == ([*EVENTS, Rang("every"), Rang("once")], 6, ["every"])


async def test_a_reader_gets_the_old_events_and_then_new_ones(stored):
    async with stored.system() as system:
        page = await system.journal.read("archive")
        assert page.entries == [(app.ENTITY_ID, seq, e) for seq, e in enumerate(EVENTS, 1)]
        await system.spawn(Archive, persistence_id=app.STREAM).ask(Note(None, "new"), 60)
        page = await system.journal.read("archive", page.position)
        assert page.entries == [(app.ENTITY_ID, 5, Noted("new"))]


async def test_an_erased_stream_is_empty_and_keeps_its_sequence_number(stored):
    async with stored.system() as system:
        erased = system.spawn(Archive, persistence_id="erased")
        assert await erased.ask(Inspect(), 60) == ([], 1, [])


def test_the_command_prints_every_field_type(stored, folder, capsys):
    if stored.url.startswith("postgresql:") and "open4" not in (folder / DUMP).read_text():
        stored.execute(f"SET ROLE app; {postgresql_tables.SCHEMA.script(SCHEMA)}")
    flags = ["--journal", stored.url, "--cluster-name", app.CLUSTER]
    assert cli.main(["journal", "read", "archive", *flags]) == 0
    first, *rest = map(json.loads, capsys.readouterr().out.splitlines())
    assert [line["data"] for line in rest] == [{"text": event.text} for event in EVENTS[1:]]
    assert (first["entity_id"], first["event"]) == (app.ENTITY_ID, "archive.sampled")
    assert first["data"] == {
        "count": -(2**63),
        "ratio": "Infinity",
        "flag": True,
        "raw": "AP8=",
        "missing": None,
        "colour": "GREEN",
        "mode": "off",
        "at": "2024-02-29T12:00:00.000005+02:00",
        "day": "1999-12-31",
        "took": 60.5,
        "price": "19.90",
        "uid": "00000000-0000-0000-0000-000000000007",
        "points": [{"x": 1, "y": 2.5}],
        "pair": [1, "é"],
        "tags": ["only"],
        "by_name": {"a": 1},
        "by_point": [[{"x": 0, "y": 0.5}, "RED"]],
        "either": {"$type": "archive.rang", "key": "nested"},
        "anything": {"list": [1, None, 0.5]},
    }
