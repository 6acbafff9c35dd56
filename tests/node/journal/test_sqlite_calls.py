"""The journal avoids the forms of sqlite3 calls that some supported Python deprecates."""

from __future__ import annotations

import re

import pytest

from node.journal import memory, sqlite_statements, sqlite_tables
from node.journal.copying import sqlite as copying


@pytest.mark.parametrize("module", [sqlite_statements, sqlite_tables, memory, copying])
def test_no_statement_has_a_numbered_placeholder(module):
    """Only Python 3.12.0 to 3.12.3 warn of them, so running the statements would not show it."""
    constants = {name: value for name, value in vars(module).items() if name.isupper()}
    assert [name for name, value in constants.items() if re.search(r"\?\d", str(value))] == []
