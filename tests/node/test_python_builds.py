"""What a Python or its SQLite lacks is named, if nothing can replace it."""

from __future__ import annotations

import sqlite3
import sys

import pytest

from node.cli import main
from node.cli.application import ApplicationError, load_application
from node.entity_stores.sqlite import SqliteEntityStore
from node.journal.sqlite import SqliteJournal
from node.services.projections.sqlite import SqliteFileDatabase


@pytest.mark.parametrize(
    ("store", "least"),
    [(SqliteJournal, "3.35"), (SqliteEntityStore, "3.24"), (SqliteFileDatabase, "3.24")],
)
def test_old_sqlite_is_refused(monkeypatch, tmp_path, store, least):
    monkeypatch.setattr(sqlite3, "sqlite_version_info", (3, 22, 0))
    with pytest.raises(ValueError, match=f"SQLite {least}"):
        store(str(tmp_path / "store.db"))


def test_journal_refuses_sqlite_without_json(monkeypatch, tmp_path):
    class WithoutJson(sqlite3.Connection):
        def execute(self, statement, *parameters):
            return super().execute(statement.replace("json_", "missing_"), *parameters)

    monkeypatch.setattr(sqlite3, "connect", WithoutJson)
    with pytest.raises(ValueError, match="JSON"):
        SqliteJournal(tmp_path / "journal.db")


@pytest.mark.parametrize(("missing", "is_standard"), [("_sqlite3", True), ("numpy", False)])
def test_missing_standard_module_is_blamed_on_python(monkeypatch, tmp_path, missing, is_standard):
    (tmp_path / "needy.py").write_text(f"import {missing}")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setitem(sys.modules, missing, None)
    with pytest.raises(ApplicationError) as raised:
        load_application("needy")
    assert (f"built without {missing}" in str(raised.value)) == is_standard


@pytest.mark.linux("only its C library is called")
@pytest.mark.parametrize("flags", ["--found", "--processes 1"])
def test_a_python_without_ctypes_is_refused(monkeypatch, capsys, flags):
    monkeypatch.setitem(sys.modules, "ctypes", None)
    assert main(flags.split()) == 2
    assert "use a dynamically linked Python with ctypes" in capsys.readouterr().err
