"""mypy and pyright reject exactly the marked lines of the programs in this folder."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness import programs
from tests.style.sources import ROOT

PROGRAMS = [
    Path(__file__).with_name(name)
    for name in ("program.py", "methods.py", "entry_points.py", "sql.py", "variance.py")
]
EXPECTED = {
    f"{program.name}:{number}": line
    for program in PROGRAMS
    for number, line in enumerate(program.read_text().splitlines(), 1)
    if line.endswith("# error")
}

pytestmark = pytest.mark.dev_extra


def output_of(*command):
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=280)
    assert done.returncode == 1, done.stdout + done.stderr
    return done.stdout


def check(rejected, output):
    assert [f"{place}: {EXPECTED[place]}" for place in EXPECTED.keys() - rejected] == []
    assert rejected == EXPECTED.keys(), output


@pytest.mark.core
def test_mypy():
    # Any further option would invalidate the cache that all type checks share.
    output = output_of(sys.executable, "-m", "mypy", *PROGRAMS)
    check(set(re.findall(r"(\w+\.py:\d+): error", output)), output)


@pytest.mark.nodejs
def test_pyright():
    import pyright

    # The package's own command would look for newer versions on the network.
    checker = Path(pyright.__file__).with_name("dist") / "index.js"
    options = ("--outputjson", "--pythonpath", sys.executable)
    output = output_of(programs.find("node"), checker, *options, *PROGRAMS)
    errors = [
        each for each in json.loads(output)["generalDiagnostics"] if each["severity"] == "error"
    ]
    check(
        {f"{Path(each['file']).name}:{each['range']['start']['line'] + 1}" for each in errors},
        output,
    )
