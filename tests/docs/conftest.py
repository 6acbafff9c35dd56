"""Fail an example that logs a warning, and share the `members` fixture of real processes."""

import logging

import pytest

from node.logs import TextFormatter
from tests.docs.pages import DISPLACED, check_warnings
from tests.processes.conftest import members

__all__ = ["members"]


@pytest.fixture(autouse=True)
def expect_warning(caplog):
    """A test that provokes a warning, or injects a fault, calls this with the warning's text."""
    expected = []
    yield expected.append
    records = [each for each in caplog.get_records("call") if each.levelno >= logging.WARNING]
    for text in expected or [""]:
        check_warnings("\n".join(map(TextFormatter().format, records)), text)


@pytest.fixture(autouse=True, scope="module")
def _return_wire_names():
    yield
    while DISPLACED:
        table, name, cls = DISPLACED.pop()
        table[name] = cls
