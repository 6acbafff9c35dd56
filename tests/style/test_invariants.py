"""tests/INVARIANTS.md names tests that exist."""

from tests.style.invariants import named_in, rows
from tests.style.sources import ROOT, functions


def test_every_listed_test_exists() -> None:
    missing = []
    for number, rest in rows().items():
        named = named_in(rest)
        if not named and "cannot happen" not in rest:
            missing.append(f"I-{number} has neither a test nor a reason")
        for path, name in named:
            if not (ROOT / path).exists() or name not in functions(ROOT / path):
                missing.append(f"I-{number}: there is no {path}::{name}")
    assert not missing, "\n".join(missing)
