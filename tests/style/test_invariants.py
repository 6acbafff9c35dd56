"""docs/internals/invariants.md names tests that exist."""

from __future__ import annotations

import ast
import re
from pathlib import Path

from tests.style.sources import ROOT, tree

PAGE = (ROOT / "docs" / "internals" / "invariants.md").read_text()


def rows() -> dict[int, str]:
    """Map each number to the rest of its row."""
    found = re.findall(r"^\| I-(\d+) \| (.+)\|$", PAGE, re.MULTILINE)
    assert len({number for number, _ in found}) == len(found), "a number has two rows"
    return {int(number): rest for number, rest in found}


def functions(path: Path) -> set[str]:
    return {
        node.name
        for node in ast.walk(tree(path))
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)
    }


def test_every_listed_test_exists() -> None:
    missing = []
    for number, rest in rows().items():
        named = re.findall(r"`([\w/]+\.py)::(\w+)`", rest)
        if not named and "cannot happen" not in rest:
            missing.append(f"I-{number} has neither a test nor a reason")
        for path, name in named:
            # The contract of lease stores is part of the package.
            file = Path(path) if path == "lease/conformance.py" else Path("tests") / path
            if not (ROOT / file).exists() or name not in functions(file):
                missing.append(f"I-{number}: there is no {file}::{name}")
    assert not missing, "\n".join(missing)
