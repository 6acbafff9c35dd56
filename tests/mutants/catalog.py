"""The bugs to plant. Each file in `bugs/` is an area:

    tests = ["tests/downing"]           # must catch every bug of the area
    options = ["--postgresql"]          # optional: what pytest needs to run those tests

    [grant-counts-from-its-reply]       # the bug's name says what goes wrong
    source = "downing/contact.py"       # a file or a package, in which `old` occurs once
    old = "max(sent_at, granted_at)"
    new = "max(now, granted_at)"
    first = ["tests/downing/test_contact.py"]  # optional: tried before the area's tests
    survives = "…"                      # optional: why no test can or should catch it

Write a bug from the source, before you look at the tests. It must be one that a careful author
could write, and must change behaviour that users can observe.
"""

from __future__ import annotations

import tomllib
from dataclasses import dataclass
from pathlib import Path

FOLDER = Path(__file__).parent / "bugs"


class StaleError(Exception):
    """An entry no longer matches the source or the tests."""


@dataclass(frozen=True)
class Bug:
    name: str
    area: str
    tests: list[str]
    source: str
    old: str
    new: str
    first: list[str] | tuple[()] = ()
    survives: str = ""
    options: list[str] | tuple[()] = ()

    def mutate(self, root: Path) -> tuple[Path, str]:
        """Return the file that gets the bug, and its new text. Raises `StaleError`."""
        for path in (self.source, *self.first, *self.tests):
            if not (root / path).exists():
                raise StaleError(f"{path} does not exist")
        source = root / self.source
        files = sorted(source.rglob("*.py")) if source.is_dir() else [source]
        texts = {file: file.read_text("utf-8") for file in files}
        found = [file for file, text in texts.items() for _ in range(text.count(self.old))]
        if len(found) != 1:
            raise StaleError(f"{self.old!r} occurs {len(found)} times in {self.source}")
        text = texts[found[0]].replace(self.old, self.new)
        try:
            if found[0].suffix == ".py":
                compile(text, found[0].name, "exec")
        except SyntaxError as error:
            raise StaleError(f"the result is not valid Python: {error}") from None
        return found[0], text


def load(folder: Path = FOLDER) -> list[Bug]:
    bugs = []
    for file in sorted(folder.glob("*.toml")):
        entries = tomllib.loads(file.read_text("utf-8"))
        tests = entries.pop("tests")
        options = entries.pop("options", ())
        for name, entry in entries.items():
            bugs.append(Bug(name, file.stem, tests, options=options, **entry))
    return bugs


def select(bugs: list[Bug], names: list[str]) -> list[Bug]:
    """Return the bugs with these names or areas, or all. Raises `LookupError`."""
    known = {bug.name for bug in bugs} | {bug.area for bug in bugs}
    if unknown := sorted(set(names) - known):
        raise LookupError(f"unknown bug or area {unknown[0]!r}; --list shows them")
    return [bug for bug in bugs if not names or bug.name in names or bug.area in names]
