"""Choose the slow tests for the changes since the merge base with BASE, and print the reasons.

    python -m tests.runner.changed BASE FOLDER

It writes two lists of test files for the Makefile. FOLDER/edited has the changed ones, of which all
slow tests run. FOLDER/areas has the others, of which the slow tests of CI run.
"""

# ruff: noqa: T201
from __future__ import annotations

import functools
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from tests.mutants import catalog
from tests.style.sources import WHEEL_PACKAGES

# What neither the folders nor the planted bugs show.
ALSO = {
    "gossip/": ["tests/scenarios/membership"],
    "node/actors/flow/": ["tests/scenarios/flow", "tests/scenarios/overload"],
    "node/services/cluster/": ["tests/scenarios/membership"],
    "node/placement/entities/": ["tests/scenarios/sharding"],
    "node/entity_stores/": ["tests/scenarios/sharding"],
    "node/control/environment/": ["tests/faults"],
    "node/journal/": ["tests/compat/test_journal_format.py", "tests/postgresql/test_journal.py"],
    "node/control/leases/": ["tests/scenarios/leases"],
    "node/jobs/": ["tests/scenarios/jobs", "tests/scenarios/persistence"],
    "node/methods/": ["tests/scenarios/jobs", "tests/scenarios/persistence"],
    "node/persistence/": ["tests/scenarios/jobs", "tests/scenarios/persistence"],
    "node/storage/": ["tests/scenarios/jobs", "tests/scenarios/persistence"],
    "node/storage/formats/": ["tests/compat"],
    "node/serialization/": ["tests/compat"],
    "node/placement/singletons/": ["tests/scenarios/singletons"],
    "node/testkit/": ["tests/scenarios/days"],
    "node/network/transport/": ["tests/faults", "tests/compat/test_rolling_upgrade.py"],
    "examples/": ["tests/docs", "tests/deployment"],
    "docs/site/": ["tests/docs/test_site.py"],
    "pytest_tenure.py": ["tests/node/testkit"],
}
EVERYWHERE = ("Makefile", "pyproject.toml", "constraints.txt", "tests/conftest.py", ".ci/run")


def git(*words: str) -> str:
    done = subprocess.run(["git", *words], capture_output=True, text=True)
    if done.returncode:
        reason = done.stderr.strip() or "there is no common commit"
        sys.exit(f"`git {' '.join(words)}` failed: {reason}\nName a branch or commit with BASE=")
    return done.stdout.strip("\n")


def is_test(path: Path) -> bool:
    return path.parts[0] == "tests" and path.match("test_*.py")


def tests_in(path: Path) -> set[Path]:
    return {path} if path.is_file() else set(path.rglob("test_*.py"))


@functools.cache
def bugs() -> list[catalog.Bug]:
    return catalog.load(Path("tests/mutants/bugs"))


@functools.cache
def texts() -> dict[Path, str]:
    return {path: path.read_text("utf-8") for path in Path("tests").rglob("*.py")}


@functools.cache
def areas_in(folder: Path) -> dict[str, set[Path]]:
    """Return the files of this folder in which each area plants a bug."""
    found: dict[str, set[Path]] = {}
    for bug in bugs():
        source = Path(bug.source)
        if source.parent == folder and not source.is_dir():
            found.setdefault(bug.area, set()).add(source)
        elif source.is_dir() and folder.is_relative_to(source):
            for file in folder.glob("*.py"):
                if bug.old in file.read_text("utf-8"):
                    found.setdefault(bug.area, set()).add(file)
    return found


def users(path: Path) -> set[Path]:
    """Return the test files that import or name `path`, also through helpers and fixtures."""
    found = {path}
    waiting = [path]
    while waiting:
        each = waiting.pop()
        *folders, name = each.with_suffix("").parts
        package = ".".join(folders)
        pattern = re.escape(str(each))
        if each.suffix == ".py":
            pattern += rf"|{package}\.{name}\b|from {package} import (\([^)]*|.*)\b{name}\b"
        for user, text in texts().items():
            if user not in found and name in text and re.search(pattern, text):
                found.add(user)
                waiting.append(user)
    fixtures = {each.parent for each in found if each.name == "conftest.py"} - {Path("tests")}
    return set(filter(is_test, found)).union(*map(tests_in, fixtures)) - {path}


def nearest_tests(path: Path) -> list[Path]:
    """Return the test files of the nearest folder that has the path's name, or that contains it."""
    mirrored = path if path.parts[0] == "tests" else "tests" / path
    for folder in mirrored.parents[:-2]:
        if tests := sorted(folder.glob("test_*.py")):
            return tests
    return []


def rules(path: Path) -> Iterator[tuple[str, set[Path]]]:
    """Yield each reason to run tests after a change of `path`, with the test files."""
    is_product = path.parts[0] in WHEEL_PACKAGES
    used_by = set() if is_product else users(path)
    if used_by:
        yield "tests import or name it", used_by
    if (is_product or not (used_by or is_test(path))) and (nearest := nearest_tests(path)):
        yield f"its tests are in {nearest[0].parent}/", set(nearest)
    nearby = areas_in(path.parent)
    areas = [area for area, files in nearby.items() if path in files]
    reason = "plants a bug in it"
    if is_product and nearby and not areas:
        areas = [max(nearby, key=lambda area: len(nearby[area]))]
        reason = "covers most of its folder"
    for area in areas:
        named = {each for bug in bugs() if bug.area == area for each in bug.tests}
        named.update(
            each
            for bug in bugs()
            if (bug.area, bug.source) == (area, str(path))
            for each in bug.first
        )
        yield f"the area {area} {reason}", set().union(*(tests_in(Path(each)) for each in named))
    for prefix, named_paths in ALSO.items():
        if str(path).startswith(prefix):
            for each in named_paths:
                yield f"{each} covers {prefix}", tests_in(Path(each))


def main(base: str, folder: Path) -> None:
    start = git("merge-base", base, "HEAD")
    print(f"Changes since {start[:12]}, the merge base with {base}:")
    if start == git("rev-parse", "HEAD"):
        print("That is HEAD, so only uncommitted changes count. BASE=HEAD~1 adds the last commit.")
    listed = git("diff", "--name-only", "--no-renames", "-z", start, "--")
    listed += git("ls-files", "--others", "--exclude-standard", "-z")
    edited: set[Path] = set()
    areas: set[Path] = set()
    for path in sorted({Path(name) for name in listed.split("\0") if name}):
        reasons = []
        if is_test(path) and path.exists():
            edited.add(path)
            reasons.append("it is a test file, so all its slow tests run")
        if str(path) in EVERYWHERE:
            reasons.append("NOT COVERED: it can affect any test, so run .ci/run")
        else:
            for reason, tests in rules(path):
                areas.update(tests)
                reasons.append(f"{reason} (test files: {len(tests)})")
        print(path, *(reasons or ["no slow test is known for it"]), sep="\n    ")
    # The style tests have no slow test in CI.
    areas = {path for path in areas - edited if not path.is_relative_to("tests/style")}
    folder.mkdir(parents=True, exist_ok=True)
    for name, paths in (("edited", edited), ("areas", areas)):
        (folder / name).write_text("".join(f"{path}\n" for path in sorted(paths)))
    if not edited and not areas:
        print("No slow test is chosen. Only `make check` and the quick tests run.")
        return
    print(f"\nChosen, and listed in {folder}/:")
    for parent in sorted({path.parent for path in edited | areas}):
        chosen = sorted(path.name for path in edited | areas if path.parent == parent)
        is_whole = len(chosen) == len(list(parent.glob("test_*.py"))) > 1
        print(f"    {parent}/:", *([f"all {len(chosen)} files"] if is_whole else chosen))


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
