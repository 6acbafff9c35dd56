"""`make test` covers every folder. CI runs each of its tests once, and tests every invariant.

The release check runs every test once.
"""

import itertools
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest
import yaml

from tests.conftest import SERVERS
from tests.mutants.campaign import SUITES
from tests.runner.release import MAKE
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
        "--junitxml=",  # or this would replace the stage's report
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


# One process collects for all commands, because pytest's start takes most of the time.
COLLECT_EACH = """
import json, sys, pytest

class Selection:
    def pytest_collection_finish(self, session):
        found.append([item.nodeid for item in session.items])

found = []
for options in json.loads(sys.argv[1]):
    options += ["--collect-only", "--skip-unavailable", "--junitxml=", "-p", "no:cacheprovider"]
    assert pytest.main(options, [Selection()]) in (0, 5), options
print("\\n", json.dumps(found))
"""


def release_commands(*parts):
    """Yield the environment and the options of each run of pytest in these parts."""
    for line in output_of(*MAKE, "--dry-run", *parts).replace("\\\n", "").splitlines():
        if match := re.search(r"\.venv/(\S*?)/?bin/python -m pytest([^;]*)", line):
            variants = re.findall(r"LOOP=(asyncio)|install.sh (postgresql\d+)", line)
            environment = " ".join([match[1] or "pinned", *map("".join, variants)])
            yield environment, tuple(shlex.split(match[2]))


def collect_each(root, commands, *options):
    lists = json.dumps([[*each, *options] for each in commands])
    environment = os.environ | {"PYTHONPATH": str(ROOT)}
    command = [sys.executable, "-c", COLLECT_EACH, lists]
    done = subprocess.run(command, cwd=root, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    return dict(zip(commands, json.loads(done.stdout.splitlines()[-1]), strict=True))


def write_sample(path, *choices):
    """Write a test for each way to pick one of each choice. A pick is any number of markers."""
    source = "import pytest\n"
    for picks in itertools.product(*choices):
        markers = " ".join(picks).split()
        source += "".join(f"@pytest.mark.{each}\n" for each in markers)
        source += f"def test_{'_'.join(markers)}(): pass\n"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(source)


def test_the_release_check_runs_each_test_once_in_each_environment(tmp_path):
    runs = list(release_commands(*output_of(*MAKE, "parts").split()))
    tiers = ("", "core", "slow", "slow core", "core extended")
    servers = {*SERVERS, "etcd postgresql", "etcd kubernetes"} - {"deployment", "containers"}
    samples = {
        FAILOVER: [tiers, ("", "real_loop")],
        "tests/test_servers.py": [tiers[2:], ("", "alone"), ("", *sorted(servers))],
        "tests/node/actors/test_loop.py": [tiers, ["asyncio_versions real_loop"]],
        "tests/style/test_style.py": [("", "slow")],
        "tests/deployment/test_chart.py": [("", "deployment", "deployment alone")],
        "tests/deployment/engine/test_node.py": [["containers"]],
        "tests/docs/test_shell_commands.py": [("", "slow")],
    }
    for number in range(8):  # enough files for a test in each shard
        samples[f"tests/scenarios/test_simulated_{number}.py"] = [(*tiers, "alone")]
        samples[f"tests/test_real_{number}.py"] = [("slow", "alone")]
    for path in {word for _, options in runs for word in options if word.startswith("tests/")}:
        if path.endswith(".py"):
            samples.setdefault(path, [("", "slow")])
        else:
            (tmp_path / path).mkdir(parents=True, exist_ok=True)
    for path, choices in samples.items():
        write_sample(tmp_path / path, *choices)
    shutil.copy(ROOT / "pyproject.toml", tmp_path)

    everything = tuple(f"--{server}" for server in SERVERS)
    quick = ("--quick", "--ignore", "tests/style")
    ((_, stock_loop),) = release_commands("test-stock-loop")
    ((_, contracts),) = release_commands("test-postgresql-contracts")
    commands = {everything, quick, stock_loop, contracts, *(each for _, each in runs)}
    found = collect_each(tmp_path, sorted(commands), "-p", "tests.conftest")
    assert [options for _, options in runs if not found[options]] == []
    ran = Counter((environment, test) for environment, options in runs for test in found[options])
    assert [each for each, count in ran.items() if count > 1] == []

    required = [
        ("pinned", everything),
        ("pinned asyncio", stock_loop),
        ("pinned postgresql14", contracts),
        ("pinned postgresql18", contracts),
        ("lowest", quick),
    ]
    expected = {(environment, test) for environment, each in required for test in found[each]}
    assert sorted(expected - ran.keys()) == []


def test_the_release_check_has_the_commands_of_ci_and_of_a_release():
    parts = output_of(*MAKE, "parts").split()
    assert {"demo", "check", "docs", "dist", *STAGES.values()} <= set(parts)
    assert ".ci/release v" in output_of(*MAKE, "--dry-run", "dist")


@pytest.mark.linux("sets the affinity")
@pytest.mark.parametrize("cores", [1, 2])
def test_the_number_of_workers_follows_the_cores(cores):
    allowed = sorted(os.sched_getaffinity(0))[:cores]
    confined = ("taskset", "--cpu-list", ",".join(map(str, allowed)))
    make = ("env", "-u", "WORKERS", "OMP_NUM_THREADS=7", "make", "--dry-run", *STAGES.values())
    workers = re.findall(r"--numprocesses (\d+)", output_of(*confined, *make))
    assert list(map(int, workers)) == [len(allowed), len(allowed), 2 * len(allowed)]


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


@pytest.mark.parametrize("program", ["promtool", "chromium", "redis"])
def test_ci_installs_a_program_and_runs_its_tests(program):
    (installed,) = re.findall(r"(?s)install\.sh (.*?)&", (ROOT / ".ci/run").read_text())
    assert program in installed.split()
    assert f"--{program}" in recipe(STAGES["processes"])[-1].split()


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


def test_the_workflow_runs_all_tests_weekly_with_their_programs():
    (schedule,) = WORKFLOW[True]["schedule"]  # YAML reads the key `on` as a boolean.
    assert re.fullmatch(r"\d+ \d+ \* \* \d", schedule["cron"])
    *_, install, tests = WORKFLOW["jobs"]["weekly"]["steps"]
    assert set().union(*PROGRAMS.values()) <= set(install["run"].split())
    assert re.search("make test-all .*REQUIRE_ALL=1", tests["run"])
