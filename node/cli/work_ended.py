"""`tenure work list --status ended`: print the jobs that have ended, newest first."""

import argparse
import json
import sys
from datetime import UTC, datetime
from typing import Any

from lease.shell import shell_option
from lease.terminal import note, printable
from node.base.exit_codes import OK, USAGE
from node.cli.inspection import Get, route, span
from node.cli.usage import fail

ENDED = "ended"
PAGE_S = 20.0  # a member may have to find another that hosts the type
PAGE_MAX = 1_000


def list_ended(arguments: argparse.Namespace, get: Get, limit_default: int) -> int:
    """Print up to `--limit` jobs, and then how to go on and how far back the list reaches."""
    if problem := _why_invalid(arguments):
        return fail(problem, USAGE)
    type_name, _, entity_id = arguments.name.partition("/")
    query = {"type": type_name, "id": entity_id, "job": arguments.job or ""}
    # A member of release 0.14 refuses these parameters, even if they are empty.
    query |= {each: value for each in ("key", "outcome") if (value := getattr(arguments, each))}
    limit = sys.maxsize if arguments.limit == "all" else int(arguments.limit or limit_default)
    page: dict[str, Any] = {"next": arguments.after or ""}
    count = 0
    while page["next"] is not None and count < limit:
        size = min(limit - count, PAGE_MAX)
        page = get(route("/work/ended", **query, limit=size, after=page["next"]), PAGE_S)
        if page["items"] and not count and not arguments.json:
            print(f"{'NAME':<28} {'JOB':<16} {'OUTCOME':<9} ENDED")
        for row in page["items"]:
            print(json.dumps(row) if arguments.json else "\n".join(map(printable, _lines(row))))
        sys.stdout.flush()
        count += len(page["items"])
    if page["next"] is not None:
        note(f"for older jobs, pass {shell_option('--after', page['next'])} or --limit all")
    elif not count:
        note("no such job is known to have ended")
    if count and page["restricted"]:
        note(f"the text of errors is hidden; {page['restricted']}")
    if count > 1 and not arguments.key:
        note("to see how the job under one key has ended, pass --key KEY")
    note(page["reach"])
    return OK


def _why_invalid(arguments: argparse.Namespace) -> str:
    limit = arguments.limit
    if arguments.action != "list":
        return f"{arguments.action} takes no --status ended; for a failed job, pass --status failed"
    if arguments.name is None:
        return "--status ended needs a TYPE or TYPE/ID; `tenure status` shows the types"
    if arguments.kind not in (None, "job") or arguments.schedule or arguments.long_s:
        return "--status ended lists only jobs, and takes only --job, --key and --outcome"
    if "" in (arguments.key, arguments.outcome):  # an unset shell variable must not select all
        return "--key or --outcome is empty: pass a job's key, or done, failed or cancelled"
    if limit not in (None, "all") and not (limit.isdecimal() and len(limit) < 19 and int(limit)):
        return f"invalid limit {limit!r:.40}: expected 1 or more, or all"
    return ""


def _lines(row: dict[str, Any]) -> list[str]:
    at = f"{datetime.fromtimestamp(row['ended_at'], UTC):%Y-%m-%d %H:%M:%S} UTC"
    line = f"{row['name']:<28} {row['job']:<16} {row['outcome']:<9} {at}, {span(row['ago_s'])} ago"
    return [line, f"    {row['error']}"] if row["error"] else [line]
