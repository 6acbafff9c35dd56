"""tests/extended.toml names tests that exist, and takes no invariant's test out of CI."""

from tests.style.invariants import PAGE
from tests.style.sources import ROOT, functions
from tests.support.extended import LISTED


def test_every_listed_test_exists():
    for path, entries in LISTED.items():
        names = {name for name in entries if name.isidentifier()}
        assert names <= functions(ROOT / "tests" / path), path


def test_no_test_of_an_invariant_is_listed_as_a_whole():
    for path, entries in LISTED.items():
        whole = [name for name, cases in entries.items() if "*" in cases]
        assert [name for name in whole if f"`{path}::{name}`" in PAGE] == []
