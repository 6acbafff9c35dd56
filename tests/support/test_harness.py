"""The suite's own plugins: test selection, loop detection and the hang guard."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness import programs
from bench.harness.processes import ROOT

pytestmark = pytest.mark.slow


def run_pytest(folder: Path, source: str, *words: str, **environment: str) -> tuple[int, str]:
    """Run `source` as a test module with the project's configuration."""
    (folder / "test_sample.py").write_text(source)
    done = subprocess.run(
        [
            *(sys.executable, "-m", "pytest", "-p", "tests.conftest", "-p", "no:cacheprovider"),
            *("-c", ROOT / "pyproject.toml", "--rootdir", folder, folder, *words),
        ],
        cwd=ROOT,
        env=os.environ | environment,
        capture_output=True,
        text=True,
        timeout=120,
    )
    return done.returncode, done.stdout + done.stderr


LOOP_USERS = """
import pytest
from tests.conftest import loop_name
from tests.node.network.zeromq.stage import on_both_loops

def helper(): return loop_name()
TABLE = {"a": helper}
class Stage:
    def start(self): return helper()
@pytest.fixture
def inner(): return loop_name()
@pytest.fixture
def outer(inner): return inner

async def test_yes_coroutine(): pass
def test_yes_direct(): loop_name()
def test_yes_table(): TABLE["a"]()
def test_yes_class(): Stage().start()
def test_yes_fixture(outer): pass
def test_no_pure(): pass
@on_both_loops
async def test_no_already_on_both(): pass
def test_no_hidden(): globals()["helper"]()
"""


def test_only_tests_that_use_a_real_loop_are_repeated(tmp_path: Path) -> None:
    _, output = run_pytest(tmp_path, LOOP_USERS, "-m", "real_loop", "--collect-only")
    assert (output.count("::test_yes_"), output.count("::test_no_")) == (5, 0), output


def test_an_undetected_use_of_the_loop_fails(tmp_path: Path) -> None:
    _, output = run_pytest(tmp_path, LOOP_USERS)
    assert "1 failed, 8 passed" in output
    assert "@pytest.mark.real_loop" in output


HANGS = """
import asyncio, pytest, threading

@pytest.fixture
def resource():
    yield
    print("resource released")

async def waits_forever(): await asyncio.Event().wait()
async def test_coroutine(resource): await waits_forever()
def test_blocking(): threading.Event().wait(100)
def test_next(): pass
"""


@pytest.mark.parametrize("loop", ["uvloop", "asyncio"])
def test_a_hang_fails_with_its_stack_and_the_run_continues(tmp_path: Path, loop: str) -> None:
    flags = ("--hang-limit=5", "--tb=native", "-s")  # the other styles take long to build
    code, output = run_pytest(tmp_path, HANGS, *flags, TENURE_TEST_LOOP=loop)
    assert code == 1
    assert "2 failed, 1 passed" in output
    for expected in ("in waits_forever", "in test_blocking", "resource released"):
        assert expected in output


def test_a_hang_that_ignores_the_signal_ends_the_process(tmp_path: Path) -> None:
    source = """
import signal, threading
def test_stuck():
    signal.signal(signal.SIGALRM, signal.SIG_IGN)
    threading.Event().wait(100)
"""
    code, output = run_pytest(tmp_path, source, "--hang-limit=4")
    assert code == 1
    assert "in test_stuck" in output


def test_a_missing_server_is_an_error_unless_skipping_is_requested(tmp_path: Path) -> None:
    source = "import pytest\n@pytest.mark.etcd\ndef test_etcd(): assert False"
    nowhere = {"PATH": str(tmp_path), "XDG_CACHE_HOME": str(tmp_path)}
    code, output = run_pytest(tmp_path, source, "--etcd", **nowhere)
    assert code == pytest.ExitCode.USAGE_ERROR
    assert "install.sh etcd" in output
    code, output = run_pytest(tmp_path, source, "--etcd", "--skip-unavailable", "-rs", **nowhere)
    assert code == 0
    assert "1 skipped" in output
    assert "install.sh etcd" in output


@pytest.mark.parametrize(
    ("on_path", "installed", "chosen"),
    [(26, 26, "path"), (27, None, "path"), (25, 26, "cache"), (25, None, None), (None, 20, None)],
)
def test_only_a_recent_node_js_is_used(on_path, installed, chosen, tmp_path, monkeypatch) -> None:
    folders = {"path": tmp_path / "bin", "cache": tmp_path / "tenure/programs/node/bin"}
    for folder, major in zip(folders.values(), (on_path, installed), strict=True):
        folder.mkdir(parents=True)
        if major is not None:
            (folder / "node").write_text(f"#!/bin/sh\necho v{major}.1.0\n")
            (folder / "node").chmod(0o755)
    for tool in ("bash", "id", "dirname"):
        (folders["path"] / tool).symlink_to(shutil.which(tool))
    monkeypatch.setenv("PATH", str(folders["path"]))
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    expected = chosen and str(folders[chosen] / "node")
    assert programs.find("node") == expected
    command = [Path(__file__).with_name("install.sh"), "--find", "node"]
    done = subprocess.run(command, capture_output=True, text=True, timeout=60)
    assert (done.stdout.strip() or None, done.returncode) == (expected, 0 if chosen else 1)


MARKED = """
import pytest

def test_plain(): pass
@pytest.mark.slow
def test_slow(): pass
@pytest.mark.dev_extra
def test_implied(): pass
"""


@pytest.mark.parametrize(
    ("option", "selected"), [("--quick", ["plain"]), ("-mslow", ["slow", "implied"])]
)
def test_each_test_is_either_quick_or_slow(tmp_path: Path, option, selected) -> None:
    _, output = run_pytest(tmp_path, MARKED, option, "-rp")
    assert re.findall(r"PASSED \S*::test_(\w+)", output) == selected


@pytest.mark.parametrize(
    ("platform", "shown"), [("linux", "1 passed"), ("darwin", "needs Linux: reads /proc")]
)
def test_a_linux_test_is_skipped_elsewhere(tmp_path: Path, platform, shown) -> None:
    source = f"""
import sys, pytest
import tests.support.servers.requirements
sys.platform = {platform!r}
@pytest.mark.linux("reads /proc")
def test_linux(): pass
"""
    _, output = run_pytest(tmp_path, source, "-rs")
    assert shown in output
