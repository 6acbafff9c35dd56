"""`tenure failover`: print the simulated failover windows for a member's settings."""

import argparse
import contextlib
import itertools
import json
import logging
import multiprocessing.pool
import os
import signal
import statistics
import sys
import time
from collections.abc import Generator, Mapping, Sequence
from typing import Any

from lease.terminal import show
from node.base.exit_codes import FAILED, INTERRUPTED, OK, OUTPUT_CLOSED, USAGE
from node.cli import admin
from node.cli.parser import FAILOVER, FAILOVER_TEXT, member_parser, unknown_flag
from node.cli.usage import Parser, fail
from node.errors import SettingsError
from node.settings.loader import load_values
from node.settings.model import LEASED_LEVEL, LEVELS, Settings, setting_types
from node.testkit.campaigns.failover import (
    FAULTS,
    OUTLASTS_S,
    PHASES,
    TICK_S,
    Window,
    measure,
    settings_at,
)
from node.testkit.campaigns.urls import STORE_URL
from node.testkit.timeline import WorldError

MEMBERS_MAX = 100
TIMEOUT_S = 50.0
WORKERS_MAX = 8
OWN_FLAGS = ("--members", "--json", "--timeout-s")

_CELLS = [(fault, level) for fault in FAULTS for level in LEVELS]
_LEGEND = f"""
The gap is the longest time in which the singleton ran nowhere. The overlap is the longest time in
which two instances ran at once; it lasts until the partition heals, here {OUTLASTS_S:g} s after the
takeover. With "no takeover", the singleton stays down while the fault lasts. The figures are
simulated in steps of {TICK_S:g} s, so add your actors' time to start and recover."""


def main(argv: Sequence[str], environ: Mapping[str, str]) -> int:
    """Return the exit code. argparse may raise `SystemExit`."""
    arguments, member_flags = _parser().parse_known_args(argv)
    flags, unknown = member_parser().parse_known_args(member_flags)
    if unknown and not unknown[0].startswith("-"):
        return fail(f"unexpected argument {unknown[0]!r}: pass a file with --config", USAGE)
    if unknown:
        return unknown_flag(unknown[0], FAILOVER, OWN_FLAGS)
    if flags.processes is not None:
        why = "the simulated members run on separate machines, without a supervisor"
        return fail(f"--processes does not apply, because {why}: use --members", USAGE)
    try:
        given = {name: getattr(flags, name) for name in setting_types()}
        values = load_values(given, environ, flags.config)
        settings = {level: Settings(**settings_at(level, values, STORE_URL)) for level in LEVELS}
        rounds = _report(settings, arguments)
    except SettingsError as error:
        return fail(error, USAGE)
    except WorldError as error:
        what = str(error).partition("\n")[0].partition(" (at ")[0].rstrip(":")
        return fail(f"the simulated cluster failed ({what}): try longer timings", FAILED)
    except KeyboardInterrupt:
        return INTERRUPTED
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())  # Python flushes at exit
        return OUTPUT_CLOSED
    if not rounds:
        what = f"a round of {arguments.members} members takes over {arguments.timeout_s:g} s"
        return fail(f"{what} with these timings: raise --timeout-s, or lower --members", FAILED)
    return OK


def _report(settings: Mapping[str, Settings], arguments: argparse.Namespace) -> int:
    """Print each result and then their summary. Return the number of complete rounds."""
    found: dict[tuple[str, str], list[Window]] = {}
    windows = _simulate(settings, arguments.members, arguments.timeout_s)
    with contextlib.closing(windows):
        for (fault, level), window in zip(itertools.cycle(_CELLS), windows):
            found.setdefault((fault, level), []).append(window)
            if not arguments.json:
                what = f"round {len(found[fault, level])}, {fault} at level {level}"
                gap = "no takeover" if window.gap_s is None else f"gap {window.gap_s:.2f} s"
                show(f"{what}: {gap}, overlap {window.overlap_s:.2f} s", flush=True)
    rounds = len(found.get(_CELLS[-1], ()))
    report = {
        "simulated": True,
        "members": arguments.members,
        "preset": settings["downing"].preset,
        "downing": str(settings["downing"].strategy()),
        "rounds": rounds,
        "windows": [
            _summary(fault, settings[level], each[: rounds or 1])
            for (fault, level), each in found.items()
        ],
    }
    text = json.dumps(report, indent=2) if arguments.json else f"\n{_table(report, settings)}"
    for line in text.split("\n") if found else ():
        show(line, flush=True)
    return rounds


def _simulate(settings: Mapping[str, Settings], members: int, for_s: float) -> Generator[Window]:
    """Yield the windows that finish within `for_s`, round by round, in the order of the cells."""
    until = time.monotonic() + for_s
    tasks = [
        (settings[level], members, fault, number)
        for number in range(len(PHASES))
        for fault, level in _CELLS
    ]
    with _start_workers() as pool, contextlib.suppress(multiprocessing.TimeoutError):
        windows = pool.imap(_measure, tasks)
        for _ in tasks:
            yield windows.next(max(0.0, until - time.monotonic()))


def _start_workers() -> multiprocessing.pool.Pool:
    # A forked child could inherit a lock that another thread holds.
    spawn = multiprocessing.get_context("spawn")
    # The workers inherit this, so they ignore Ctrl-C from their start. The parent ends them.
    handler = signal.signal(signal.SIGINT, signal.SIG_IGN)
    try:
        return spawn.Pool(min(os.cpu_count() or 1, WORKERS_MAX), logging.disable)
    finally:
        signal.signal(signal.SIGINT, handler)


def _measure(task: tuple[Settings, int, str, int]) -> Window:
    return measure(*task)


def _summary(fault: str, settings: Settings, windows: Sequence[Window]) -> dict[str, Any]:
    """The gaps are None if any round had no takeover."""
    gaps = [window.gap_s for window in windows if window.gap_s is not None]
    has_gaps = len(gaps) == len(windows)
    return {
        "fault": fault,
        "level": settings.protection,
        "downing": str(settings.strategy() or "none"),
        "median_gap_s": round(statistics.median(gaps), 2) if has_gaps else None,
        "worst_gap_s": round(max(gaps), 2) if has_gaps else None,
        "overlap_s": round(max(window.overlap_s for window in windows), 2),
    }


def _table(report: Mapping[str, Any], settings: Mapping[str, Settings]) -> str:
    rows = [("Fault", "Level", "Median gap", "Worst gap", "Overlap")]
    for each in report["windows"]:
        fault = FAULTS[each["fault"]] if each["level"] == LEVELS[0] else ""
        gaps = [each["median_gap_s"], each["worst_gap_s"]]
        median, worst = ("no takeover" if s is None else f"{s:.2f} s" for s in gaps)
        overlap = f"{each['overlap_s']:.2f} s" if each["overlap_s"] else "-"
        rows.append((fault, each["level"], median, worst, overlap))
    title = (
        "Simulated failover of a singleton: {members} members on separate machines, preset "
        "{preset}, {rounds} of {all} rounds\n"
    ).format(**report, all=len(PHASES))
    lines = ["{:<26}{:<14}{:>12}{:>13}{:>9}".format(*row) for row in rows]
    return "\n".join([title, *lines, _LEGEND, "", _strategy_note(settings)])


def _strategy_note(settings: Mapping[str, Settings]) -> str:
    plain, leased = (str(settings[level].strategy()) for level in ("downing", LEASED_LEVEL))
    if plain == leased:
        return f"Both levels with downing ran the strategy {plain}."
    return f"Level downing ran the strategy {plain}, and {LEASED_LEVEL} ran {leased}."


def _parser() -> argparse.ArgumentParser:
    parser = Parser(
        prog=f"tenure {FAILOVER}",
        description=f"{FAILOVER_TEXT}. It takes the timings and the downing strategy from a "
        "member's flags, TENURE_* variables and --config FILE, and connects to nothing. The "
        "default strategy is witness-majority with a lease store, and keep-majority without.",
        allow_abbrev=False,
    )
    add = parser.add_argument
    text = "the size of the cluster (3); above 10, or on a busy machine, raise --timeout-s"
    add("--members", metavar="N", type=_members, default=3, help=text)
    add("--json", action="store_true", help="print JSON")
    text = f"summarize what has finished after this time ({TIMEOUT_S:g})"
    add("--timeout-s", metavar="S", type=admin.timeout, default=TIMEOUT_S, help=text)
    return parser


def _members(text: str) -> int:
    if not (text.isdecimal() and 2 <= int(text) <= MEMBERS_MAX):
        raise argparse.ArgumentTypeError(f"invalid count {text!r:.40}: expected 2 to {MEMBERS_MAX}")
    return int(text)
