"""mypy and pyright reject exactly the marked lines of `program.py`."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness import programs
from tests.style.sources import ROOT

PROGRAM = Path(__file__).with_name("program.py")
LINES = PROGRAM.read_text().splitlines()
EXPECTED = {number for number, line in enumerate(LINES, 1) if line.endswith("# error")}

pytestmark = pytest.mark.dev_extra


def output_of(*command):
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=280)
    assert done.returncode == 1, done.stdout + done.stderr
    return done.stdout


def check(rejected, output):
    assert [f"{number}: {LINES[number - 1]}" for number in EXPECTED - rejected] == []
    assert rejected == EXPECTED, output


def test_mypy():
    output = output_of(sys.executable, "-m", "mypy", "--follow-imports=silent", PROGRAM)
    check({int(number) for number in re.findall(r"program\.py:(\d+): error", output)}, output)


@pytest.mark.nodejs
def test_pyright():
    import pyright

    # The package's own command would look for newer versions on the network.
    checker = Path(pyright.__file__).with_name("dist") / "index.js"
    options = ("--outputjson", "--pythonpath", sys.executable)
    output = output_of(programs.find("node"), checker, *options, PROGRAM)
    errors = [
        each for each in json.loads(output)["generalDiagnostics"] if each["severity"] == "error"
    ]
    check({each["range"]["start"]["line"] + 1 for each in errors}, output)
