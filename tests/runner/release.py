"""Run the parts of the release check that have not passed on this commit, and print the table.

The exit code is 0 if all selected parts have passed, 1 if not, and 2 if the run was refused.
"""

# ruff: noqa: T201
from __future__ import annotations

import argparse
import fcntl
import os
import re
import signal
import subprocess
import sys
import time
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

from tests.runner import durations, keeper

FOLDER = Path("build/release-check")
MAKE = ("make", "--no-print-directory", "--file", "tests/runner/parts.mk")
# These would reach the parts, and change which tests they run.
HIDDEN = "MAKEFLAGS MAKELEVEL ONLY PYTEST_ADDOPTS TENURE_TEST_LOOP POSTGRESQL_BIN"
ENVIRONMENT = {name: value for name, value in os.environ.items() if name not in HIDDEN.split()}
# A test that is skipped for any other reason lacks something, and makes its part incomplete.
INAPPLICABLE = (
    # The store lacks an optional feature of its contract.
    "this journal's tests do not implement",
    "the store cannot be shared between processes",
    "restart_server is not implemented",
    "delete_record is not implemented",
    "damage_record is not implemented",
    "edit_metadata is not implemented",
    "back_up is not implemented",
)


class RefusedError(Exception):
    """The run cannot start. The message says what to do."""


class Try(NamedTuple):
    """A line of the record. `result` is passed, failed, incomplete, interrupted or void."""

    commit: str
    part: str
    result: str
    seconds: str
    log: str
    note: str


def output_of(*command: str) -> str:
    done = subprocess.run(command, env=ENVIRONMENT, capture_output=True, text=True)
    if done.returncode:
        raise RefusedError(f"`{' '.join(command)}` failed: {done.stderr.strip()}")
    return done.stdout.rstrip()


def changes() -> str:
    return output_of("git", "status", "--porcelain", "--untracked-files=normal")


def read(record: Path, commit: str) -> list[Try]:
    """Return the commit's tries, oldest first. The lines may be in any order, and repeated."""
    tries: dict[str, Try] = {}
    lines = record.read_text("utf-8").splitlines() if record.exists() else []
    for number, line in enumerate(lines, 1):
        if not re.fullmatch(r"(\S+\t){3}\d*\t\S+\t[^\t]*", line):
            raise RefusedError(f"line {number} of {record} is damaged: remove it")
        each = Try(*line.split("\t"))
        if each.commit == commit and (each.seconds or each.log not in tries):
            tries[each.log] = each
    return [tries[log] for log in sorted(tries)]


def append(record: Path, each: Try) -> None:
    with record.open("a", encoding="utf-8") as file:
        print(*each, sep="\t", file=file)


def has_passed(part: str, tries: list[Try]) -> bool:
    return [each.result for each in tries if each.part == part][-1:] == ["passed"]


def summary(label: str, items: list[str]) -> str:
    more = f", and {len(items) - 5} more" if len(items) > 5 else ""
    return " ".join(f"{label}: {', '.join(items[:5])}{more}".split()) if items else ""


def judge(code: int, folder: Path) -> tuple[str, str]:
    """Return the result and its note, from a part's exit code and its reports."""
    try:
        cases = durations.read([folder])
    except ElementTree.ParseError as error:
        return "failed", f"damaged report: {error}"
    if code:
        return "failed", summary("failed", [case.test for case in cases if case.has_failed])
    reasons = {case.skip_reason for case in cases if case.skip_reason is not None}
    if lacking := sorted(reason for reason in reasons if not reason.startswith(INAPPLICABLE)):
        return "incomplete", summary("skipped", lacking)
    return "passed", ""


class Run:
    """Holds the checkout's lock, so that the parts of two runs never overlap."""

    def __init__(self, record: Path, commit: str) -> None:
        self._record = record
        self._commit = commit
        self._keeper: subprocess.Popen[bytes] | None = None
        self._is_stopped = False
        FOLDER.mkdir(parents=True, exist_ok=True)
        self._lock = os.open(FOLDER / "lock", os.O_CREAT | os.O_RDWR)
        try:
            fcntl.flock(self._lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            print("waiting for another release check in this checkout to end", flush=True)
            fcntl.flock(self._lock, fcntl.LOCK_EX)

    def run(self, parts: list[str]) -> None:
        self._record.parent.mkdir(parents=True, exist_ok=True)
        self._record.touch()  # so that a record which git does not ignore is refused at once
        if dirty := changes():
            raise RefusedError(
                f"results belong to a commit, but the checkout has changes:\n{dirty}\n"
                "commit or remove them, or use a fresh clone"
            )
        signal.signal(signal.SIGINT, self._stop)
        signal.signal(signal.SIGTERM, self._stop)
        for part in parts:
            if not self._is_stopped and not has_passed(part, read(self._record, self._commit)):
                self._try(part)

    def _stop(self, *_: object) -> None:
        self._is_stopped = True
        if self._keeper:
            self._keeper.terminate()

    def _try(self, part: str) -> None:
        now = time.time()
        name = time.strftime("%Y%m%d-%H%M%S", time.gmtime(now)) + f".{int(now % 1 * 1000):03}"
        log = FOLDER / self._commit[:12] / part / name / "log"
        log.parent.mkdir(parents=True)
        started = Try(self._commit, part, "interrupted", "", str(log), "")
        append(self._record, started)  # stands if this process is killed
        print(f"{part}: running, see {log}", flush=True)
        began = time.monotonic()
        result, note = judge(self._make(part, log), log.parent)
        seconds = f"{time.monotonic() - began:.0f}"
        if self._is_stopped and result == "failed":
            result = "interrupted"
        if result == "failed" and not note:  # the record may go to a machine that lacks the log
            note = summary("the log ends", log.read_text("utf-8", "replace").splitlines()[-2:])
        if (dirty := changes()) or output_of("git", "rev-parse", "HEAD") != self._commit:
            result = "void"
            note = summary("the checkout changed", dirty.splitlines() or ["another commit"])
            self._is_stopped = True
        append(self._record, started._replace(result=result, seconds=seconds, note=note))
        print(f"{part}: {result} after {seconds} s", flush=True)

    def _make(self, part: str, log: Path) -> int:
        command = [*MAKE, part, "REQUIRE_ALL=1", f"REPORTS={log.parent}"]
        with log.open("wb") as output:
            self._keeper = subprocess.Popen(
                [sys.executable, "-I", keeper.__file__, str(os.getpid()), *command],
                env=ENVIRONMENT | {"CI": "true"},  # as in .ci/run
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                start_new_session=True,
                pass_fds=[self._lock],
            )
        if self._is_stopped:
            self._keeper.terminate()
        return self._keeper.wait()


def print_table(parts: list[str], tries: list[Try], commit: str) -> None:
    print(f"\n{'part':22}{'result':20}{'time':>7}")
    setbacks = [t for t in tries if t.note or t.result not in ("passed", "interrupted")]
    total_s = 0
    for part in parts:
        own = [each for each in tries if each.part == part]
        result = own[-1].result if own else "not run"
        if result == "passed" and any(each in setbacks for each in own):
            result = "passed on a rerun"
        shown = ""
        if own and own[-1].seconds:
            seconds = int(own[-1].seconds)
            total_s += seconds
            shown = f"{seconds // 60}:{seconds % 60:02}"
        print(f"{part:22}{result:20}{shown:>7}".rstrip())
        for each in own:
            if each in setbacks:
                print(f"    {each.result}, see {each.log}\n      {each.note}".rstrip())
    passed = sum(has_passed(part, tries) for part in parts)
    verdict = "PASSED" if passed == len(parts) else "NOT PASSED"
    print(f"\n{verdict}: {passed} of {len(parts)} parts on {commit[:12]}, {total_s / 60:.0f} min")


def select(parts: list[str], names: list[str]) -> list[str]:
    """A name also selects the parts that add a number to it."""
    known = {part: {part, re.sub(r"-[\d.]+$", "", part)} for part in parts}
    if unknown := set(names).difference(*known.values()):
        raise RefusedError(f"unknown part {min(unknown)!r}: expected one of {' '.join(parts)}")
    return [part for part in parts if not names or known[part].intersection(names)]


def main() -> int:
    parser = argparse.ArgumentParser(prog="make release-check", description=__doc__)
    parser.add_argument("names", nargs="*", help="the parts to run (default: all)")
    parser.add_argument("--table", action="store_true", help="run nothing")
    parser.add_argument("--record", type=Path, default=FOLDER / "record.tsv")
    arguments = parser.parse_args()
    keeper.terminate_with_parent()  # or the run would continue after its make is killed
    try:
        parts = output_of(*MAKE, "parts").split()
        selected = select(parts, arguments.names)
        commit = output_of("git", "rev-parse", "HEAD")
        if not arguments.table:
            Run(arguments.record, commit).run(selected)
        tries = read(arguments.record, commit)
    except (RefusedError, OSError) as error:
        print(f"release-check: {error}", file=sys.stderr)
        return 2
    print_table(parts, tries, commit)
    return 0 if all(has_passed(part, tries) for part in selected) else 1


if __name__ == "__main__":
    sys.exit(main())
