"""`constraints.txt` pins what the Makefile installs, and works with any package index."""

import re
import tomllib
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

ROOT = Path(__file__).parents[2]
TEXT = (ROOT / "constraints.txt").read_text()
PINS = [Requirement(line) for line in TEXT.splitlines() if not line.startswith("#")]


def test_each_line_is_one_version_without_a_host():
    assert "://" not in TEXT
    assert all([each.operator for each in pin.specifier] == ["=="] for pin in PINS)


def test_each_dependency_is_pinned_within_its_range():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    extras = project["optional-dependencies"]
    for line in (*project["dependencies"], *extras["test"], *extras["dev"], *extras["docs"]):
        wanted = Requirement(line)
        if wanted.name == project["name"]:
            continue
        pins = [pin for pin in PINS if pin.name == canonicalize_name(wanted.name)]
        fits = [each.version in wanted.specifier for pin in pins for each in pin.specifier]
        assert set(fits) == {True}, f"{line} has no pin that fits: run `make constraints`"


def test_each_upper_bound_has_a_reason_beside_it():
    lines = (ROOT / "pyproject.toml").read_text().splitlines()
    bounded = [line for line in lines if re.search(r'"[^" ]+(<=?|~=|==)\d', line)]
    assert bounded
    assert [line for line in bounded if "  # " not in line] == []
