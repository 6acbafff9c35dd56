"""Plant bugs one at a time in a copy of the checkout, and report those that the tests miss."""

# ruff: noqa: T201 - a command prints its report

import argparse
import json
import sys
import tempfile
from collections import Counter
from pathlib import Path

from tests.mutants import catalog
from tests.mutants.campaign import Campaign, Result
from tests.mutants.tree import Tree

CHECKOUT = Path(__file__).parents[2]
HINTS = Path("build/mutants.json")


def main(argv=None, checkout=CHECKOUT, folder=catalog.FOLDER):
    parser = argparse.ArgumentParser(prog="python -m tests.mutants", description=__doc__)
    parser.add_argument("names", nargs="*", help="bugs or areas (default: all)")
    parser.add_argument("--list", action="store_true", help="list the bugs, and find stale ones")
    suites = parser.add_mutually_exclusive_group()
    suites.add_argument("--quick", action="store_true", help="leave out an area's slow tests")
    suites.add_argument("--ci", action="store_true", help="use only the tests that CI runs")
    parser.add_argument(
        "--hang-limit", type=float, default=180.0, metavar="SECONDS", help="for one test"
    )
    arguments = parser.parse_args(argv)
    try:
        bugs = catalog.select(catalog.load(folder), arguments.names)
    except LookupError as error:
        parser.error(str(error))
    if arguments.list:
        return _list(bugs, checkout)
    results = _run(bugs, checkout, arguments)
    counts = Counter(result.verdict.lower() for result in results.values())
    print(f"\n{len(bugs)} bugs:", ", ".join(f"{count} {name}" for name, count in counts.items()))
    failed = [bug for bug in bugs if results[bug.name].verdict not in ("caught", "excused")]
    for bug in failed:
        _show(bug, results[bug.name])
    return int(bool(failed))


def _list(bugs, checkout):
    stale = 0
    for bug in bugs:
        try:
            print(f"{bug.area}: {bug.name} in {bug.mutate(checkout)[0].relative_to(checkout)}")
        except catalog.StaleError as error:
            _show(bug, Result("STALE", str(error)))
            stale += 1
    return int(bool(stale))


def _run(bugs, checkout, arguments):
    file = checkout / HINTS
    file.parent.mkdir(exist_ok=True)
    try:
        hints = json.loads(file.read_text("utf-8"))
    except FileNotFoundError, ValueError:
        hints = {}

    def report(bug, result):
        _show(bug, result)
        file.write_text(json.dumps(hints, indent=0), "utf-8")

    with tempfile.TemporaryDirectory(prefix="tenure-mutants-") as temporary:
        tree = Tree(checkout, Path(temporary), arguments.hang_limit)
        suite = "quick" if arguments.quick else "ci" if arguments.ci else "all"
        return Campaign(tree, hints, report, suite).run(bugs)


def _show(bug, result):
    print(f"{result.verdict:8} {bug.area}: {bug.name}  {result.detail}".rstrip(), flush=True)


if __name__ == "__main__":
    sys.exit(main())
