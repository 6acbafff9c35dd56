"""Read tests/INVARIANTS.md."""

import re

from tests.style.sources import ROOT

PAGE = (ROOT / "tests" / "INVARIANTS.md").read_text()


def rows() -> dict[int, str]:
    """Map each number to the rest of its row."""
    found = re.findall(r"^\| I-(\d+) \| (.+)\|$", PAGE, re.MULTILINE)
    assert len({number for number, _ in found}) == len(found), "a number has two rows"
    return {int(number): rest for number, rest in found}


def named_in(row: str) -> list[tuple[str, str]]:
    """Return the path in the repository and the name of each test in a row."""
    return [
        # The contract of lease stores is part of the package.
        (path if path == "lease/conformance.py" else f"tests/{path}", name)
        for path, name in re.findall(r"`([\w/]+\.py)::(\w+)`", row)
    ]
