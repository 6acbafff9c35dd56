"""Sum the durations in pytest's reports, by file and by test function.

The seconds are those of one worker, and include fixtures. The first test that uses a shared fixture
pays for it.
"""

# ruff: noqa: T201
from __future__ import annotations

import argparse
import re
import sys
from collections import defaultdict
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

CI_STAGES = ("check", "test", "test-core", "test-core-processes")


class Case(NamedTuple):
    test: str
    seconds: float
    has_failed: bool
    skip_reason: str | None


def read(paths: Iterable[Path]) -> list[Case]:
    """Read these reports, and all reports below these folders."""
    reports = [
        each for path in paths for each in (path.rglob("*.xml") if path.is_dir() else [path])
    ]
    return [_case(each) for path in reports for each in ElementTree.parse(path).iter("testcase")]


def _case(element: ElementTree.Element) -> Case:
    # The report joins the folders, the module and any classes with dots.
    module, *classes = re.split(r"\.(?=[A-Z])", element.get("classname", ""))
    name = element.get("name", "")
    test = "::".join([f"{module.replace('.', '/')}.py", *classes, name]) if module else name
    has_failed = any(child.tag in ("failure", "error") for child in element)
    skipped = element.find("skipped")
    reason = None if skipped is None else skipped.get("message", "")
    return Case(test, float(element.get("time", 0)), has_failed, reason)


def table(cases: list[Case], heading: str, key: Callable[[str], str], rows_max: int) -> str:
    groups = defaultdict(list)
    for case in cases:
        groups[key(case.test)].append(case.seconds)
    lines = [f"seconds  cases  longest  {heading}"]
    for name in sorted(groups, key=lambda name: -sum(groups[name]))[:rows_max]:
        times = groups[name]
        lines.append(f"{sum(times):7.1f}  {len(times):5}  {max(times):7.1f}  {name}")
    return "\n".join(lines)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.runner.durations", description=__doc__)
    stages = [Path(f"build/reports/{stage}.xml") for stage in CI_STAGES]
    parser.add_argument("paths", nargs="*", type=Path, help="reports or folders (default: CI's)")
    parser.add_argument("--top", type=int, default=30, help="rows of each table (default: 30)")
    parser.add_argument("--cases", action="store_true", help="also list single cases")
    arguments = parser.parse_args()
    paths = arguments.paths or [path for path in stages if path.exists()]
    try:
        cases = read(paths)
    except (OSError, ElementTree.ParseError) as error:
        sys.exit(f"cannot read a report: {error}")
    if not cases:
        sys.exit("no durations are recorded there: run `make test` or `.ci/run` first")
    print(table(cases, "file", lambda test: test.partition("::")[0], arguments.top), end="\n\n")
    print(table(cases, "function", lambda test: test.partition("[")[0], arguments.top), end="\n\n")
    if arguments.cases:
        print(table(cases, "case", str, arguments.top), end="\n\n")
    print(f"{sum(case.seconds for case in cases):.1f} s in {len(cases)} cases of", *paths)


if __name__ == "__main__":
    main()
