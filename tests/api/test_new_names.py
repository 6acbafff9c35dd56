"""A public name on a public class becomes a promise, so adding one must be deliberate.

A member that the latest release did not have must be documented, in a section of the manual that
also names its class, or else be in `listed_names.txt` with a reason. A setting may be documented
as its flag.
"""

from __future__ import annotations

import importlib
import inspect
import re
from pathlib import Path

from node import Settings
from node.settings.loader import flag_name, setting_types
from tests.api import observed, promised, surface
from tests.api.promised import EXPORTS, NAMES
from tests.compat.release import ROOT

LISTED = Path(__file__).with_name("listed_names.txt")
REMEDY = (
    "Start the name with an underscore if only the runtime uses it. Otherwise document it in a "
    f"section of docs/ that names its class, or add it to {LISTED.relative_to(ROOT)}"
)


def manual_sections():
    pages = (path.read_text() for path in sorted((ROOT / "docs").glob("*.md")))
    return [section for page in pages for section in re.split(r"(?m)^(?=##+ )", page)]


def is_documented(cls, member, sections):
    """Whether a section has `member`, `member(…)` or `x.member`, and mentions a class with it."""
    owners = [each for each in cls.__mro__ if member in surface.describe(each)["members"]]
    owner = re.compile("|".join(rf"(?i:\b{each.__name__}s?\b)" for each in owners))
    spellings = [rf"`(await )?([^`\s]*\.)?{member}(`|[(=])"]
    if cls is Settings and member in setting_types():
        spellings.append(rf"`{flag_name(member)}[` =]")
    span = re.compile("|".join(spellings))
    return any(span.search(section) and owner.search(section) for section in sections)


def unexplained(classes, released, listed, sections):
    """The new members of `classes` as `Class.member`, each under the class that introduces it."""
    members = {cls: surface.describe(cls)["members"].keys() for cls in classes}
    return sorted(
        f"{cls.__name__}.{member}"
        for cls in classes
        for member in members[cls] - released.get(cls, set())
        if not member.startswith(("__", "test_"))  # a contract suite's tests are public for pytest
        and not any(member in members.get(base, ()) for base in cls.__mro__[1:])
        and f"{cls.__name__}.{member}" not in listed
        and not is_documented(cls, member, sections)
    )


def test_each_new_public_member_is_documented_or_listed():
    names = {*NAMES} | {
        f"{module}.{name}" for module in EXPORTS for name in importlib.import_module(module).__all__
    }
    values = {name: surface.resolve(name) for name in names} | observed.reachable_classes()
    classes = {name: value for name, value in values.items() if inspect.isclass(value)}
    record = promised.released()
    released = {
        classes[name]: {*old["members"], *old["undocumented"].split()}
        for name, old in (record["names"] | record["reachable"]).items()
        if name in classes and "members" in old
    }
    lines = [line.split() for line in LISTED.read_text().splitlines() if line[:1] not in "#"]
    assert [line for line in lines if len(line) < 2] == [], "give each name a reason"
    listed = {line[0] for line in lines}
    assert unexplained(set(classes.values()), released, listed, manual_sections()) == [], REMEDY


def test_checker_finds_the_members_that_nothing_explains():
    class Cart:
        def __init__(self):
            self.field = self._private = 0

        def old(self): ...
        def listed(self): ...
        def documented(self): ...
        def close(self): ...

    class Basket(Cart): ...

    sections = ["## Carts\n`await cart.documented(x)`", "## Files\n`close()`"]
    found = unexplained({Cart, Basket}, {Cart: {"old"}}, {"Cart.listed"}, sections)
    assert found == ["Cart.close", "Cart.field"]


def test_a_setting_may_be_documented_as_its_flag():
    sections = ["## Settings\n`--blocked-after-s`, `--seed HOST:PORT` and `--log-level`"]
    assert is_documented(Settings, "blocked_after_s", sections)
    assert is_documented(Settings, "seeds", sections)
    assert not is_documented(Settings, "log", sections)
