"""Read `tests/basic.txt`, which lists the files whose quick tests `make test` runs."""

from pathlib import Path

_LINES = (Path(__file__).parents[1] / "basic.txt").read_text("utf-8").splitlines()
FILES = frozenset(line for line in _LINES if line and not line.startswith("#"))
