"""A benchmark with default options changes no file that git tracks or would offer to add."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from bench import __main__ as main
from bench.harness.processes import ROOT
from bench.messaging import command as messaging
from bench.messaging.rounds import Plan


def published() -> dict[Path, int]:
    return {path: path.stat().st_mtime_ns for path in (ROOT / "bench" / "results").rglob("*")}


@pytest.mark.parametrize(
    "words",
    [
        "gossip simulate --experiment S2 --members 4 --seeds 1 --jobs 1",
        pytest.param("messaging", marks=pytest.mark.slow),
    ],
)
def test_a_full_run_writes_nothing_unless_asked(
    words: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """These are the benchmarks that maintain a page in `bench/results`, run without `--quick`."""
    small = Plan(rounds=1, for_s=0.05, only=frozenset(["local_tell"]))
    monkeypatch.setattr(messaging, "plan_of", lambda _arguments: small)
    monkeypatch.setattr(sys, "argv", ["bench", *words.split()])
    monkeypatch.chdir(tmp_path)
    before = published()
    main.main()
    assert words.split()[0] in capsys.readouterr().out, "the results are printed"
    assert published() == before
    assert list(tmp_path.iterdir()) == []


@pytest.mark.skipif(
    not (shutil.which("git") and shutil.which("make") and (ROOT / ".git").exists()),
    reason="needs make and a git checkout",
)
def test_git_ignores_every_default_output_of_the_make_targets() -> None:
    def run(*command: str) -> str:
        return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=60).stdout

    targets = re.findall(r"^((?:bench|demo)[a-z-]*):", (ROOT / "Makefile").read_text(), re.M)
    commands = run("make", "--dry-run", *targets)
    outputs = re.findall(r"(?:--json |sqlite:)(\S+)", commands)
    outputs += [f"{folder}/page.md" for folder in re.findall(r"--(?:out|results) (\S+)", commands)]
    assert "smoke.json" in outputs
    assert run("git", "check-ignore", "--no-index", *outputs).split() == outputs
