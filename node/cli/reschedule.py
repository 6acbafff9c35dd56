"""`tenure reschedule`: give the declared schedules to all stored entities of a type."""

import argparse
from collections import Counter
from collections.abc import Callable
from typing import Any

from node.base.exit_codes import FAILED, OK
from node.cli.migrate import paced, print_line


def add_reschedule_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare the arguments."""
    add = parser.add_argument
    add("type", metavar="TYPE", help="the sharded type, as `status` shows it")
    add("--after", metavar="ID", help="continue an interrupted run, as its last report says")


def run_reschedule(
    arguments: argparse.Namespace, page_after: Callable[[str | None], dict[str, Any]]
) -> int:
    """Print each failure, and then the totals. Returns 1 unless all entities have the same."""
    schedules = Counter[str]()
    started = failed = 0

    def progress() -> str:
        return f"{started} started, {failed} failed"

    for page in paced(page_after, progress, arguments.after):
        schedules.update(page["schedules"])
        started += page["started"]
        failed += len(page["failed"])
        for entity_id, why in sorted(page["failed"].items()):
            name = f"{arguments.type}/{entity_id}"
            print_line(arguments, {"name": name, "error": why}, f"{name}: {why}")
    found = dict(sorted(schedules.items()))
    counts = ", ".join(f"{count} have {name}" for name, count in found.items())
    lines = [f"{arguments.type}: {progress()}; {counts or 'none has a declared schedule'}"]
    if is_mixed := any(count != started for count in found.values()):
        lines.append("their hosts declare different schedules: finish the deploy, and repeat this")
    print_line(arguments, {"started": started, "failed": failed, "schedules": found}, *lines)
    return FAILED if failed or is_mixed else OK
