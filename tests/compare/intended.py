"""Read the intended differences, and match them with the observed ones."""

import json
import tomllib
from pathlib import Path
from typing import NamedTuple

from tests.compare.catalog import all_programs
from tests.compare.differences import ASPECTS, ITEMIZED
from tests.compare.events import EVENTS

PATH = Path(__file__).with_name("intended.toml")
RISKS = ("data", "other")


class InvalidEntryError(Exception):
    """The file of intended differences has a mistake."""


class Entry(NamedTuple):
    program: str
    event: str
    aspect: str
    direction: str = ""
    of: str = ""
    to: object = ""

    @classmethod
    def describing(cls, found):
        to = "" if found.direction else found.new
        return cls(found.program, found.event, found.aspect, found.direction, found.of, to)

    def matches(self, found):
        of = found.of[: len(self.of)] if self.aspect == "warnings" else found.of
        to = "" if self.to == "" else found.new
        return self == (found.program, found.event, found.aspect, found.direction, of, to)

    def __str__(self):
        pairs = [(key, value) for key, value in self._asdict().items() if value != ""]
        fields = [f"{key} = {json.dumps(value, ensure_ascii=False)}" for key, value in pairs]
        return "{ " + ", ".join(fields) + " },"


class Change(NamedTuple):
    heading: str
    risk: str
    what: str
    reason: str
    advice: str
    differences: list


def read_changes(path=PATH):
    document = tomllib.loads(path.read_text())
    if unknown := document.keys() - {"change"}:
        raise InvalidEntryError(f"unknown tables {sorted(unknown)}: expected only [[change]]")
    return [_change(table) for table in document.get("change", [])]


def _change(table):
    if table.keys() != set(Change._fields) or not all(table.values()):
        raise InvalidEntryError(f"invalid change {table}: expected a value for {Change._fields}")
    if table["risk"] not in RISKS:
        raise InvalidEntryError(f"invalid risk {table['risk']!r}: expected one of {RISKS}")
    entries = [_entry(each) for each in table["differences"]]
    return Change(**table | {"differences": entries})


def _entry(table):
    aspect = table.get("aspect")
    choices = {
        "program": [each.name for each in all_programs()],
        "event": list(EVENTS),
        "aspect": list(ASPECTS),
        "direction": ASPECTS.get(aspect) or [None],
    }
    for key, allowed in choices.items():
        if table.get(key) not in allowed:
            raise InvalidEntryError(f"invalid {key} in {table}: expected one of {allowed}")
    if unknown := table.keys() - set(Entry._fields):
        raise InvalidEntryError(f"unknown keys {sorted(unknown)} in {table}")
    if bool(table.get("of")) != (aspect in ITEMIZED):
        raise InvalidEntryError(f"invalid `of` in {table}: exactly the aspects {ITEMIZED} need it")
    if aspect == "replies" and not table.get("to"):
        raise InvalidEntryError(f"missing `to` in {table}: add the new replies")
    return Entry(**table)
