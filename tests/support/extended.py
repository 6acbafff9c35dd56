"""Read `tests/extended.txt`, which lists the cases that CI leaves to `make test-all`."""

import functools
import re
from pathlib import Path

LIST = Path(__file__).parents[1] / "extended.txt"


def entries() -> list[str]:
    lines = LIST.read_text("utf-8").splitlines()
    return [line for line in lines if line and not line.startswith("#")]


@functools.cache
def _pattern() -> re.Pattern[str]:
    choices = "|".join(re.escape(entry).replace(r"\*", ".*") for entry in entries())
    return re.compile(rf"tests/(?:{choices})(?:\[.*\])?")


def is_listed(test_id: str) -> bool:
    """Return whether an entry names this case, or its test as a whole."""
    return _pattern().fullmatch(test_id) is not None
