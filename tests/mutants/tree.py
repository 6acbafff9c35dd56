"""A temporary copy of the checkout, in which bugs are planted and tests run."""

from __future__ import annotations

import contextlib
import json
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from tests.mutants.catalog import Bug

RUN_LIMIT_S = 3600.0  # of one pytest process; the hang guard ends a single test much sooner
_NOT_COPIED = shutil.ignore_patterns(".venv", ".git", ".*_cache", ".hypothesis", "build", "dist")
_RAN = (pytest.ExitCode.OK, pytest.ExitCode.NO_TESTS_COLLECTED)


class BrokenError(Exception):
    """The tests could not run, so the bug is neither caught nor missed."""


class Tree:
    def __init__(self, checkout: Path, folder: Path, hang_limit_s: float) -> None:
        self.root = folder / "tree"
        self._log = folder / "outcomes"
        self._hang_limit_s = hang_limit_s
        shutil.copytree(checkout, self.root, ignore=_NOT_COPIED, symlinks=True)
        if (checkout / ".git").exists():  # the compatibility tests read the releases from it
            (self.root / ".git").symlink_to((checkout / ".git").resolve())

    @contextlib.contextmanager
    def planted(self, bug: Bug) -> Iterator[None]:
        """Plant a bug for the duration of the block. Raises `StaleError`."""
        file, mutated = bug.mutate(self.root)
        original = file.read_text("utf-8")
        _write(file, mutated)
        try:
            yield
        finally:
            _write(file, original)

    def run(self, arguments: Sequence[str]) -> dict[str, str]:
        """Run pytest, and return each test's outcome. Raises `BrokenError`."""
        self._log.write_text("")
        command = [sys.executable, "-m", "pytest", "-p", "tests.mutants.plugin", "--tb=line"]
        command += [f"--outcomes={self._log}", f"--hang-limit={self._hang_limit_s}", *arguments]
        # The copy must hide the installed checkout, also from the processes that tests start.
        environment = os.environ | {"PYTHONPATH": str(self.root)}
        environment.pop("PYTHONDONTWRITEBYTECODE", None)
        output = self._log.with_name("output")
        with output.open("w") as file:
            process = subprocess.Popen(
                command,
                cwd=self.root,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=file,
                stderr=file,
                start_new_session=True,
            )
        try:
            code = process.wait(RUN_LIMIT_S)
        except subprocess.TimeoutExpired:
            raise BrokenError(f"pytest did not finish within {RUN_LIMIT_S:g} s") from None
        finally:
            with contextlib.suppress(ProcessLookupError):  # a bug may leave members behind
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
        outcomes = dict(map(json.loads, self._log.read_text("utf-8").splitlines()))
        if "invalid" in outcomes.values() or not (code in _RAN or "failed" in outcomes.values()):
            last = output.read_text("utf-8", "replace").strip().splitlines()[-4:]
            raise BrokenError(f"pytest exited with {code}: {' | '.join(last)}")
        return outcomes


def _write(file: Path, text: str) -> None:
    file.write_text(text, "utf-8")
    # Bytecode is validated by size and whole seconds, which two versions may share.
    for compiled in file.parent.glob(f"__pycache__/{file.stem}.*.pyc"):
        compiled.unlink()
