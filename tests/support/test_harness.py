"""The suite's own plugins: test selection, the CPU budget, loop detection and the hang guard."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness.processes import ROOT
from tests.support.costs import Cost, slow_tests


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
from tests.node.transport.zeromq.stage import on_both_loops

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


COSTLY = """
import time, pytest
from tests.support import costs

costs.LIMIT_CPU_S = 0.1

def burn():
    until = time.process_time() + 0.2 * costs._slowdown() + 0.2
    while time.process_time() < until: pass

@pytest.fixture(scope="module")
def shared(): burn()

def test_cheap(): pass
def test_costly(): burn()
@pytest.mark.quick
def test_essential(): burn()
def test_builds_the_fixture(shared): pass
def test_reuses_the_fixture(shared): pass
"""


def test_a_test_over_the_budget_fails_until_its_cost_is_recorded(tmp_path: Path) -> None:
    (tmp_path / "tests").mkdir()
    _, output = run_pytest(tmp_path, COSTLY, "--quick")
    assert "4 errors" in output
    assert "pytest --record-costs test_sample.py" in output
    run_pytest(tmp_path, COSTLY, "--record-costs", "--numprocesses=1")
    code, output = run_pytest(tmp_path, COSTLY, "--quick", "-rp")
    assert code == 0, output
    assert re.findall(r"PASSED \S*::(\w+)", output) == ["test_cheap", "test_essential"]


def test_the_cheapest_case_of_each_scenario_stays_quick() -> None:
    listed = {
        "tests/scenarios/a.py::test_all_listed[0]": Cost(0.9, 0.9),
        "tests/scenarios/a.py::test_all_listed[1]": Cost(0.3, 0.3),
        "tests/scenarios/a.py::test_one_cheap[0]": Cost(0.3, 0.3),
        "tests/scenarios/a.py::test_one_case": Cost(0.9, 0.9),
        "tests/scenarios/a.py::test_campaign": Cost(5.0, 5.0),
        "tests/node/a.py::test_no_scenario": Cost(0.3, 0.3),
    }
    assert slow_tests([*listed, "tests/scenarios/a.py::test_one_cheap[1]"], listed) == {
        "tests/scenarios/a.py::test_all_listed[0]",
        "tests/scenarios/a.py::test_one_cheap[0]",
        "tests/scenarios/a.py::test_campaign",
        "tests/node/a.py::test_no_scenario",
    }
