"""The table of URL parameters agrees with the parser."""

import re

from lease.connections.postgresql_dsn import CONNECT_TIMEOUT_S
from lease.connections.postgresql_parameters import IGNORED, KNOWN, LIBPQ_ONLY
from tests.docs.pages import section

TABLE = section("docs/postgresql.md", "URL parameters")
NOTES = {
    name: note
    for names, note in re.findall(r"(?m)^\| (`.+?) \| (.+) \|$", TABLE)
    for name in re.findall(r"`(\w+)`", names)
}


def test_the_parameters_are_those_that_the_parser_accepts():
    assert NOTES.keys() == KNOWN - set(LIBPQ_ONLY)
    assert {name for name, note in NOTES.items() if note.startswith("Ignored")} == set(IGNORED)


def test_the_default_timeout_is_that_of_the_parser():
    assert f"The default is {CONNECT_TIMEOUT_S:g}. " in NOTES["connect_timeout"]
