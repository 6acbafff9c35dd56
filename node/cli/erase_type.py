"""`tenure journal erase-type`: have a member count and erase a type that is no longer hosted."""

import argparse
import json
import time
from collections import Counter
from collections.abc import Callable, Mapping
from typing import Any

from lease.terminal import note
from node.base.exit_codes import OK
from node.cli import admin
from node.cli.journal_access import named_target
from node.errors import SettingsError

PROGRESS_EVERY_S = 2.0

Json = dict[str, Any]
Post = Callable[[str, Json], Json]


def add_erase_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare the arguments."""
    add = parser.add_argument
    add("type", metavar="TYPE", help="the exact name of a type of entities, or of a singleton")
    add("--dry-run", action="store_true", help="count what would be erased; change nothing")
    add("--yes", action="store_true", help="confirm; this cannot be undone")
    add("--http", metavar="HOST:PORT", help="a running member; also TENURE_HTTP or --config")
    add("--token-file", metavar="FILE", help="its token; also TENURE_HTTP_TOKEN_FILE or --config")
    text = "how long to wait for the members at each step (30)"
    add("--timeout-s", metavar="S", type=admin.timeout, default=admin.DOWN_TIMEOUT_S, help=text)


def erase_type(arguments: argparse.Namespace, environ: Mapping[str, str]) -> int:
    """Count first even with `--yes`, so that a refused stream is met before any is erased."""

    def run(arguments: argparse.Namespace, member: admin.Connection) -> int:
        named = named_target(arguments, environ)
        post = admin.page_poster(arguments, member)
        found = _walk(post, arguments.type, "streams counted", is_dry=True)
        _check_target(named, found)
        if not arguments.dry_run:
            if not arguments.yes:
                raise SettingsError(f"this erases {_summary(found)}: pass --yes to confirm")
            progress = f"of {found['streams']} streams erased"
            found = _walk(post, arguments.type, progress, is_dry=False)
        print(json.dumps(found))
        return OK

    return admin.call_member("erase-type", run, arguments, environ)


def _check_target(named: Mapping[str, str], found: Json) -> None:
    """An operator who names a copy of the journal must not erase the member's original."""
    for key, value in named.items():
        if found[key] != value:
            raise SettingsError(
                f"these settings name the {key} {value}, but the member would erase in "
                f"{found[key]}: pass the --http of another member, or use this one's settings"
            )


def _walk(post: Post, type_name: str, progress: str, *, is_dry: bool) -> Json:
    counts = Counter(streams=0, with_work=0, limited_steps=0)
    order = {"type": type_name, "dry_run": is_dry}
    shown_at = time.monotonic()
    for part in ("streams", "limits"):
        after = None
        while True:
            page = post("/erase-type", order | {"part": part, "after": after})
            counts.update(page["counts"])
            if (after := page["next"]) is None:
                break
            if time.monotonic() >= shown_at + PROGRESS_EVERY_S:
                shown_at = time.monotonic()
                note(f"{counts['streams']} {progress}, and {counts['limited_steps']} limited steps")
    return {**order, "cluster": page["cluster"], "journal": page["journal"], **counts}


def _summary(found: Json) -> str:
    return (
        f"{found['streams']} streams of {found['type']!r} ({found['with_work']} with pending "
        f"work), and {found['limited_steps']} limited steps, permanently from {found['journal']}"
    )
