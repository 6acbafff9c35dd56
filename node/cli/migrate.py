"""`tenure migrate`: bring all stored entities of a type to the current version, page by page.

It stores no position: each entity's own version shows whether it is done. `--after` only saves
reading those again.
"""

import argparse
import json
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from typing import Any

from lease.shell import shell_word
from lease.terminal import note, printable
from node.base.exit_codes import FAILED, OK

PROGRESS_EVERY_S = 2.0
PAUSE_MAX_S = 1.0

Json = dict[str, Any]


def add_migrate_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare the arguments."""
    add = parser.add_argument
    add("type", metavar="TYPE", help="the type of entities, or a singleton")
    add(
        "--dry-run",
        action="store_true",
        help="try each migration, and all work and feeds; change nothing",
    )
    add("--after", metavar="ID", help="continue an interrupted run, as its last report says")
    text = "for --dry-run before a deploy: import the type from here, and read the journal directly"
    add("--app", metavar="MODULE", help=text)
    add("--journal", metavar="URL", help="for --app; also TENURE_JOURNAL or --config")
    add("--cluster-name", metavar="NAME", help="for --app; also TENURE_CLUSTER_NAME or --config")


def run_pages(arguments: argparse.Namespace, page_after: Callable[[str | None], Json]) -> int:
    """Print each failure, and then the totals. Returns 1 if an entity has failed."""
    versions = Counter[str]()
    migrated = failed = 0
    verb = "can be migrated" if arguments.dry_run else "migrated"

    def progress() -> str:
        return f"{versions.total()} read, {migrated} {verb}, {failed} failed"

    for page in paced(page_after, progress, arguments.after):
        versions.update(page["versions"])
        migrated += page["migrated"]
        failed += len(page["failed"])
        for entity_id, why in sorted(page["failed"].items()):
            name = f"{arguments.type}/{entity_id}" if entity_id else arguments.type
            print_line(arguments, {"name": name, "error": why}, f"{name}: {why}")
    found = {version: versions[version] for version in sorted(versions, key=int)}
    counts = ", ".join(f"{count} of version {version}" for version, count in found.items())
    totals = {"version": page["version"], "versions": found, "migrated": migrated, "failed": failed}
    line = (
        f"found {counts or 'none'}; {migrated} {verb} to version {page['version']}, {failed} failed"
    )
    print_line(arguments, totals | {"dry_run": arguments.dry_run}, f"{arguments.type}: {line}")
    return FAILED if failed else OK


def paced(
    page_after: Callable[[str | None], Json],
    progress: Callable[[], str],
    after: str | None,
    is_caught_up: Callable[[], bool] = lambda: True,
) -> Iterator[Json]:
    """Yield the pages of a type, with reports and pauses between them.

    `is_caught_up` tells whether the caller has finished all pages so far.
    """
    finished = after
    shown_at = time.monotonic()
    if after is not None:
        note(f"this run and its totals leave out the ids up to {after!r}")
    while True:
        began_at = time.monotonic()
        yield (page := page_after(after))
        if (after := page["next"]) is None:
            return
        if is_caught_up():
            finished = after
        if (now := time.monotonic()) >= shown_at + PROGRESS_EVERY_S:
            shown_at = now
            hint = f"; if interrupted, pass --after={shell_word(finished)}" if finished else ""
            note(progress() + hint)
        time.sleep(min(now - began_at, PAUSE_MAX_S))  # callers have the journal to themselves


def print_line(arguments: argparse.Namespace, fields: Json, *lines: str) -> None:
    """Print one result, as JSON or for people."""
    print(json.dumps(fields) if arguments.json else "\n".join(map(printable, lines)))
    sys.stdout.flush()
