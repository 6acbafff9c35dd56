"""`make test` covers every folder. CI runs each of its tests once, and tests every invariant."""

import itertools
import os
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.conftest import SERVERS
from tests.mutants.campaign import SUITES
from tests.style import invariants
from tests.style.sources import ROOT, files
from tests.support import basic
from tests.support.servers.requirements import PROGRAMS

WITHOUT_BASIC_TESTS = {
    "tests/deployment/engine",  # needs a container engine
    "tests/explorer",  # only slow searches
    "tests/explorer/store",
    "tests/postgresql/first_year",  # needs a server
    "tests/style",  # part of `make check`
    "tests/support",  # only slow tests of the suite's plugins
}
FAILOVER = "tests/processes/test_cluster.py"
STAGES = dict(re.findall(r"(?m)^in_part (\w+) .* make (\S+)", (ROOT / ".ci/run").read_text()))
WORKFLOW = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())


def output_of(*command):
    environment = os.environ | {"MAKEFLAGS": "", "MAKELEVEL": "0"}  # or an outer make's flags apply
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def recipe(target):
    return output_of("make", "--dry-run", target, "REQUIRE_ALL=").replace("\\\n", "").splitlines()


def collect(root, *options):
    output = output_of(
        *(sys.executable, "-m", "pytest", "-p", "tests.conftest", "-p", "no:cacheprovider"),
        *("-c", "pyproject.toml", "--rootdir", root, root, "--collect-only", *options),
    )
    return [line for line in output.splitlines() if "::" in line]


def test_every_basic_file_exists():
    assert sorted(path for path in basic.FILES if not (ROOT / path).is_file()) == []


def test_every_folder_has_a_basic_file():
    folders = {str(path.parent) for path in files("tests") if path.match("test_*.py")}
    covered = {str(Path(path).parent) for path in basic.FILES}
    assert folders - covered == WITHOUT_BASIC_TESTS, "add a file to tests/basic.txt"


def test_the_failover_of_real_processes_is_basic():
    assert FAILOVER in basic.FILES


def test_the_stages_run_each_test_of_ci_once(tmp_path):
    """The sample has each combination of markers, in a basic file and in another."""
    source = "import pytest\n"
    markers = ("slow", "core", "extended", "virtual_time")
    for choice in itertools.product((False, True), repeat=len(markers)):
        chosen = list(itertools.compress(markers, choice))
        source += "".join(f"@pytest.mark.{each}\n" for each in chosen)
        source += f"def test_{'_'.join(chosen)}(): pass\n"
    source += "@pytest.mark.core\n@pytest.mark.postgresql\ndef test_server(): pass\n"
    listed = tmp_path / FAILOVER
    listed.parent.mkdir(parents=True)
    listed.write_text(source)
    listed.with_name("test_unlisted.py").write_text(source)

    staged = []
    for target in STAGES.values():
        staged += collect(tmp_path, *shlex.split(recipe(target)[-1].partition("-m pytest")[2]))
    expected = collect(tmp_path, "--postgresql", "--skip-unavailable", "-m", SUITES["ci"])
    assert sorted(staged) == sorted(expected)


def run_ci(folder, part, failing=""):
    """Run .ci/run with stubs, and return its exit code and the first argument of each call."""
    shutil.copytree(ROOT / ".ci", folder / ".ci")
    (folder / "tests/support").mkdir(parents=True)
    record = f'echo "$1" >>calls; test "$1" != "{failing}"'
    stubs = dict.fromkeys(("git", "openssl", "python3"), "true")  # so that it installs nothing
    for name, body in (stubs | {"make": record, "tests/support/install.sh": record}).items():
        (folder / name).write_text(f"#!/bin/sh\n{body}\n")
        (folder / name).chmod(0o755)
    environment = {"PATH": f"{folder}:{os.environ['PATH']}"}
    done = subprocess.run([folder / ".ci/run", *part.split()], env=environment, timeout=60)
    return done.returncode, sorted((folder / "calls").read_text().split())


@pytest.mark.parametrize(
    ("part", "calls"),
    [
        ("", "check docs postgresql test test-core test-core-processes"),
        ("lint", "check docs"),
        ("basic", "test"),
        ("core", "test-core"),
        ("processes", "postgresql test-core-processes"),
    ],
)
def test_each_part_of_ci_runs_its_commands(tmp_path, part, calls):
    assert run_ci(tmp_path, part) == (0, sorted(["setup-all", *calls.split()]))


@pytest.mark.parametrize("failing", ["check", "docs", "postgresql", *STAGES.values()])
def test_any_failing_command_fails_ci(tmp_path, failing):
    assert run_ci(tmp_path, "", failing)[0] == 1


def test_ci_installs_promtool_and_runs_its_tests():
    (installed,) = re.findall(r"(?s)install\.sh (.*?)&", (ROOT / ".ci/run").read_text())
    assert "promtool" in installed.split()
    assert "--promtool" in recipe(STAGES["processes"])[-1].split()


def test_every_invariant_has_a_test_in_ci():
    listed = {number: invariants.named_in(row) for number, row in invariants.rows().items()}
    paths = {path for tests in listed.values() for path, _ in tests if path.startswith("tests/")}
    options = recipe(STAGES["processes"])[-1].split()
    output = output_of(
        *(sys.executable, "-m", "pytest", "-p", "no:cacheprovider", "--collect-only"),
        *(f"--{server}" for server in SERVERS if f"--{server}" in options),
        *("--skip-unavailable", "-m", f"({SUITES['ci']}) and not alone", *sorted(paths)),
    )
    selected = set(re.findall(r"(?m)^(\S+?\.py)::(?:Test\w+::)?(\w+)", output))
    missing = [
        f"I-{number} has no test in CI: mark one as core, and keep it out of tests/extended.toml"
        for number, tests in listed.items()
        if tests and selected.isdisjoint(tests)
    ]
    assert not missing, "\n".join(missing)


def test_the_workflow_has_each_stage_and_the_oldest_and_newest_python():
    jobs = WORKFLOW["jobs"]
    assert jobs["ci"]["strategy"]["matrix"]["part"] == ["lint", *STAGES]
    versions = re.search(r"(?m)^VERSIONS := (.*)", (ROOT / "Makefile").read_text())[1].split()
    assert jobs["python"]["strategy"]["matrix"]["version"] == [f"{versions[0]}.0", versions[-1]]


def test_the_workflow_compares_every_change_with_the_latest_release():
    job = WORKFLOW["jobs"]["compare"]
    assert "if" not in job
    assert job["steps"][-1]["run"] == "make compare"


def test_the_workflow_runs_all_tests_weekly_with_their_programs():
    (schedule,) = WORKFLOW[True]["schedule"]  # YAML reads the key `on` as a boolean.
    assert re.fullmatch(r"\d+ \d+ \* \* \d", schedule["cron"])
    *_, install, tests = WORKFLOW["jobs"]["weekly"]["steps"]
    assert set().union(*PROGRAMS.values()) <= set(install["run"].split())
    assert re.search("make test-all .*REQUIRE_ALL=1", tests["run"])
