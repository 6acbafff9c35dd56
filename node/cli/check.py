"""`tenure check`: verify the production checklist against settings or a running member."""

from __future__ import annotations

import argparse
import asyncio
import json
from collections.abc import Mapping, Sequence
from urllib.parse import urlencode

from node.cli import admin
from node.cli.member_settings import member_settings
from node.cli.parser import CHECK, CHECK_TEXT, member_parser, unknown_flag
from node.cli.usage import Parser, fail, printable
from node.errors import SettingsError
from node.exit_codes import FAILED, INTERRUPTED, OK, USAGE
from node.management.checklist.replication import TIMEOUT_S
from node.management.checklist.report import CHECKS, parse_grace_period, planned, run_checks

MEMBERS_MAX = 1000


def main(argv: Sequence[str], environ: Mapping[str, str]) -> int:
    """Return 1 if a check fails. argparse may raise `SystemExit`."""
    arguments, member_flags = _parser().parse_known_args(argv)
    if arguments.http is not None:
        if member_flags or arguments.members:
            flag = member_flags[0].partition("=")[0] if member_flags else "--members"
            return fail(
                f"--http checks a running member, which has its own settings: remove {flag}, or "
                "remove --http to check a configuration",
                USAGE,
            )
        return admin.call_member(CHECK, _check_member, arguments, environ)
    flags, unknown = member_parser().parse_known_args(member_flags)
    if unknown:
        return unknown_flag(unknown[0], CHECK, ("--members", "--grace-period-s", "--ignore"))
    try:
        settings = member_settings(flags, environ)
        per_host = flags.processes or 1
        deployment = planned(settings, arguments.members, per_host, arguments.grace_period_s)
        return _report(asyncio.run(run_checks(deployment, arguments.ignore)), arguments)
    except SettingsError as error:
        return fail(error, USAGE)
    except KeyboardInterrupt:
        return INTERRUPTED


def _check_member(arguments: argparse.Namespace, member: admin.Connection) -> int:
    query = {"grace_period_s": arguments.grace_period_s or "", "ignore": ",".join(arguments.ignore)}
    member.cluster()  # another server's reply must not pass for an empty list of failures
    rows = admin.getter(arguments, member)(f"/check?{urlencode(query)}", TIMEOUT_S)
    return _report(rows, arguments)


def _report(rows: list[dict[str, str]], arguments: argparse.Namespace) -> int:
    statuses = [row["status"] for row in rows]
    if arguments.json:
        print(json.dumps(rows, indent=2))
    else:
        for row in rows:
            print(printable(f"{row['status']:<8} {row['check']:<13} {row['explain']}"))
        print(", ".join(f"{statuses.count(each)} {each}" for each in ("ok", "failed", "skipped")))
    return FAILED if "failed" in statuses else OK


def _parser() -> Parser:
    parser = Parser(
        prog=f"tenure {CHECK}",
        description=f"{CHECK_TEXT}. Without --http, it takes a member's flags, TENURE_* variables "
        "and --config FILE. It exits with 1 if a check fails.",
        allow_abbrev=False,
    )
    add = parser.add_argument
    add("--http", metavar="HOST:PORT", help="check the running member at this HTTP address")
    add("--members", metavar="N", type=_members, help="the planned number of voting members")
    text = "the time that the process manager allows between SIGTERM and SIGKILL"
    add("--grace-period-s", metavar="S", type=_grace_period, help=text)
    text = f"skip one of {', '.join(CHECKS)}; repeatable"
    add("--ignore", metavar="CHECK", choices=CHECKS, action="append", default=[], help=text)
    add("--json", action="store_true", help="print JSON")
    text = f"with --http: how long to wait for the member ({admin.TIMEOUT_S:g})"
    add("--timeout-s", metavar="S", type=admin.timeout, default=admin.TIMEOUT_S, help=text)
    add("--token-file", metavar="FILE", help="with --http: the bearer token, to see error texts")
    parser.set_defaults(config=None)
    return parser


def _grace_period(text: str) -> float:
    try:
        return parse_grace_period(text)
    except ValueError as error:
        raise argparse.ArgumentTypeError(str(error)) from None


def _members(text: str) -> int:
    if not (text.isdecimal() and 0 < int(text) <= MEMBERS_MAX):
        raise argparse.ArgumentTypeError(f"invalid count {text!r:.40}: expected 1 to {MEMBERS_MAX}")
    return int(text)
