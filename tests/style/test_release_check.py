"""`make release-check` with short parts: failures, skips, interruptions and changed checkouts."""

import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from tests.style.repository import ENVIRONMENT, commit, create, git, make, write
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = pytest.mark.linux("the keeper adopts orphans")

# Each part notes its call, and then runs the script that a test has written for it.
PARTS = """
parts:
	@echo first second-1 second-2
first second-1 second-2:
	@echo $@ >>../calls
	@test ! -e ../$@.sh || REPORT=$(REPORTS)/$@.xml sh ../$@.sh
"""
PYTEST = 'PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 .venv/bin/python -m pytest --junitxml="$REPORT" ..'
# The orphan has its own session, and ignores the signals that can be ignored.
ORPHAN = """
(setsid sh -c 'trap "" INT TERM; echo $$ >../draft; mv ../draft ../orphan; exec sleep 600' &)
for _ in $(seq 6000); do test -e ../orphan && break; sleep 0.01; done
"""
HANG = """
trap 'touch ../cleaned; exit 1' INT
touch ../hangs
for _ in $(seq 6000); do sleep 0.1; done
"""
# The part's make leads its session, and the keeper is its parent.
KILL_KEEPER = """
read -r _ _ _ _ make _ </proc/$$/stat
read -r _ _ _ keeper _ </proc/$make/stat
grep -q keeper.py /proc/$keeper/cmdline && kill -KILL $keeper
exit 0
"""


@pytest.fixture
def checkout(tmp_path):
    return create(tmp_path / "checkout", {"tests/runner/parts.mk": PARTS})


def check(checkout, *words, **variables):
    """Return whether make succeeded, the parts that ran, and the table's results."""
    calls = checkout.parent / "calls"
    calls.write_text("")
    code, output = make(checkout, "release-check", *words, **variables)
    (checkout.parent / "output").write_text(output)
    results = re.findall(r"(?m)^(?:first|second-\d) +([a-z ]*[a-z])", output)
    return code == 0, calls.read_text().split(), results


def last_output(checkout):
    return (checkout.parent / "output").read_text()


ALL = ["first", "second-1", "second-2"]
PASSED = ["passed"] * 3


def test_a_part_runs_once_for_each_commit(checkout):
    assert check(checkout) == (True, ALL, PASSED)
    assert re.search(r"(?m)^first +passed +\d+:\d\d$", last_output(checkout))
    assert check(checkout) == (True, [], PASSED)
    commit(checkout)
    assert check(checkout, "ONLY=--table") == (False, [], ["not run"] * 3)
    assert check(checkout) == (True, ALL, PASSED)


def test_a_failure_ends_only_its_part_and_stays_in_the_table(checkout, tmp_path):
    write(tmp_path, {"first.sh": PYTEST, "test_it.py": "def test_bad(): assert 0, 'the cause'"})
    assert check(checkout) == (False, ALL, ["failed", "passed", "passed"])
    assert "NOT PASSED: 2 of 3" in last_output(checkout)
    (tmp_path / "first.sh").unlink()
    assert check(checkout) == (True, ["first"], ["passed on a rerun", "passed", "passed"])
    assert "test_it.py::test_bad" in last_output(checkout)
    log = re.search(r"failed, see (\S+)", last_output(checkout))[1]
    assert "the cause" in (checkout / log).read_text()


def test_a_failure_outside_tests_is_explained_by_the_end_of_its_log(checkout, tmp_path):
    write(tmp_path, {"first.sh": r"printf 'no\tsuch program\n'; exit 1"})
    assert check(checkout) == (False, ALL, ["failed", "passed", "passed"])
    assert "no such program" in last_output(checkout)


def test_a_part_whose_keeper_is_killed_fails(checkout, tmp_path):
    write(tmp_path, {"first.sh": KILL_KEEPER})
    assert check(checkout) == (False, ALL, ["failed", "passed", "passed"])


@pytest.mark.parametrize(
    ("reason", "result"),
    [("etcd: not installed", "incomplete"), ("back_up is not implemented", "passed")],
)
def test_a_skipped_test_counts_only_if_it_does_not_apply(checkout, tmp_path, reason, result):
    tests = f"import pytest\ndef test_a(): pass\ndef test_b(): pytest.skip({reason!r})"
    write(tmp_path, {"first.sh": PYTEST, "test_it.py": tests})
    assert check(checkout) == (result == "passed", ALL, [result, "passed", "passed"])
    assert (reason in last_output(checkout)) == (result == "incomplete")


def test_a_part_requires_its_programs_and_inherits_no_selection(checkout, tmp_path):
    write(
        tmp_path,
        {"first.sh": 'test "$REQUIRE_ALL $CI $WORKERS $ONLY$PYTEST_ADDOPTS" = "1 true 3 "'},
    )
    assert check(checkout, "ONLY=first", "WORKERS=3", PYTEST_ADDOPTS="-k nothing")[0]


def test_only_selects_parts(checkout):
    assert check(checkout, "ONLY=second") == (True, ALL[1:], ["not run", "passed", "passed"])
    assert "NOT PASSED: 2 of 3" in last_output(checkout)
    assert check(checkout, "ONLY=third") == (False, [], [])
    assert "unknown part 'third'" in last_output(checkout)


def test_the_records_of_two_machines_can_be_joined(checkout, tmp_path):
    check(checkout, "ONLY=first", "RECORD=../one")
    check(checkout, "ONLY=second-2", "RECORD=../two")
    lines = ((tmp_path / "one").read_text() + (tmp_path / "two").read_text()).splitlines(True)
    (tmp_path / "both").write_text("".join(lines + lines[::-1]))
    assert check(checkout, "RECORD=../both") == (True, ["second-1"], PASSED)
    (tmp_path / "both").write_text(lines[1][:50])
    assert check(checkout, "RECORD=../both") == (False, [], [])
    assert "line 1 of ../both is damaged" in last_output(checkout)


@pytest.mark.parametrize("name", ["constraints.txt", "untracked.py"])
def test_a_dirty_checkout_is_refused(checkout, name):
    write(checkout, {name: "changed"})
    assert check(checkout) == (False, [], [])
    assert name in last_output(checkout)


@pytest.mark.parametrize(
    "change", ["touch new", "git -c user.name=a -c user.email=b commit --allow-empty -m c"]
)
def test_a_change_during_a_part_voids_it_and_ends_the_run(checkout, tmp_path, change):
    before = git(checkout, "rev-parse", "HEAD")
    write(tmp_path, {"second-1.sh": change})
    assert check(checkout) == (False, ALL[:2], ["passed", "void", "not run"])
    (tmp_path / "second-1.sh").unlink()
    git(checkout, "reset", "--hard", before)
    git(checkout, "clean", "--force")
    assert check(checkout)[:2] == (True, ALL[1:])


def is_alive(pid_file):
    return Path("/proc", pid_file.read_text().strip()).exists()


def test_a_part_that_passes_leaves_no_process(checkout, tmp_path):
    write(tmp_path, {"first.sh": ORPHAN})
    assert check(checkout) == (True, ALL, PASSED)
    assert not is_alive(tmp_path / "orphan")


@pytest.mark.parametrize(
    ("send", "number"),
    [
        (os.killpg, signal.SIGINT),
        (os.kill, signal.SIGTERM),
        (os.kill, signal.SIGKILL),
        (os.killpg, signal.SIGKILL),
    ],
)
def test_an_interrupted_run_leaves_no_process_and_resumes(checkout, tmp_path, send, number):
    write(tmp_path, {"second-1.sh": ORPHAN + HANG})
    command = ["make", "release-check"]
    with subprocess.Popen(command, cwd=checkout, env=ENVIRONMENT, start_new_session=True) as run:
        try:
            block_until((tmp_path / "hangs").exists, "the part has started")
        finally:
            send(run.pid, number)
        assert run.wait(PATIENCE_S) != 0
    block_until(lambda: not is_alive(tmp_path / "orphan"), "the orphan has ended")
    assert (tmp_path / "cleaned").exists()
    assert check(checkout, "ONLY=--table") == (False, [], ["passed", "interrupted", "not run"])
    (tmp_path / "second-1.sh").unlink()
    assert check(checkout) == (True, ALL[1:], PASSED)


def test_durations_are_summed_by_file_and_by_function(tmp_path):
    cases = [
        ("tests.a.test_x", "test_seeds[1.5]", 2),
        ("tests.a.test_x", "test_seeds[2]", 3),
        ("tests.a.test_x.TestStore", "test_one", 1),
        ("tests.test_y", "test_one", 4),
    ]
    rows = "".join(f'<testcase classname="{a}" name="{b}" time="{c}"/>' for a, b, c in cases)
    write(tmp_path, {"build/reports/test.xml": f"<testsuite>{rows}</testsuite>"})
    command = [sys.executable, "-m", "tests.runner.durations"]
    output = subprocess.check_output(command, cwd=tmp_path, env=ENVIRONMENT, text=True)
    assert [line.split() for line in output.splitlines() if ".py" in line] == [
        ["6.0", "3", "3.0", "tests/a/test_x.py"],
        ["4.0", "1", "4.0", "tests/test_y.py"],
        ["5.0", "2", "3.0", "tests/a/test_x.py::test_seeds"],
        ["4.0", "1", "4.0", "tests/test_y.py::test_one"],
        ["1.0", "1", "1.0", "tests/a/test_x.py::TestStore::test_one"],
    ]
