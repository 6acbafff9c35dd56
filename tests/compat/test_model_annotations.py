"""Pydantic models in every kind of annotation, between this version and earlier releases."""

import base64
import json
import os
import pickle
import subprocess
import sys
from pathlib import Path

import pytest

from node.errors import MessageError
from node.jobs.forms import results
from tests.compat import release
from tests.node.serialization.model_cases import CASES, content, load, restored, stored

pytestmark = [pytest.mark.slow, pytest.mark.core]

# The data of 0.5 names no class, so the other twin fits, and an extra value may be a renamed field.
UNDECIDABLE = {("twins", "undeclared"), ("lookalikes", "undeclared"), ("has extras", "added")}


@pytest.fixture
def run_release(tmp_path):
    source = release.extract(tmp_path / "release")
    environment = os.environ | release.environment(source)
    return lambda *a: subprocess.check_output([sys.executable, *a], env=environment, timeout=200)


def test_each_release_reads_the_states_of_the_other(run_release, tmp_path):
    """Covers I-970."""
    modules = {name: load(case.source()) for name, case in CASES.items()}
    path = tmp_path / "states"
    path.write_bytes(pickle.dumps({name: stored(module) for name, module in modules.items()}))
    run_release("-m", "tests.node.serialization.model_cases", path)
    found = pickle.loads(path.read_bytes())
    assert {name: outcome for name, (outcome, _) in found.items()} == dict.fromkeys(CASES, True)
    check_states({name: row for name, (_, row) in found.items()})


def test_the_states_of_0_5_are_read():
    recorded = json.loads((Path(__file__).with_name("rare") / "model-states.json").read_text())
    rows = {name: tuple(map(base64.b64decode, row)) for name, row in recorded.items()}
    check_states(rows, UNDECIDABLE)
    with pytest.raises(MessageError, match="tip"):
        restored(load(CASES["has extras"].source("added")), rows["has extras"])


def check_states(rows, undecidable=()):
    """Read the rows with their own classes, and with changed ones."""
    for name, row in rows.items():
        module = load(CASES[name].source())
        assert content(restored(module, row)) == content(module.value), name
        for version in ("added", "renamed", "undeclared"):
            if (name, version) in undecidable:
                continue
            reader = load(CASES[name].source(version))
            if version == "undeclared" or (version == "renamed" and CASES[name].limit):
                with pytest.raises(MessageError, match=r"credit_?[lL]eft"):
                    restored(reader, row)
            else:
                assert content(restored(reader, row)) == content(reader.value), (name, version)

    source = CASES["has extras"].source("added")
    reader = load(source.replace("note:", "__former_defaults__ = {'note': 'n'}; note:"))
    assert restored(reader, rows["has extras"]) == reader.value


def test_the_release_reads_a_step_that_returned_the_values_of_libraries(run_release):
    from tests.node.jobs.library_values import response, row

    script = (
        "import sys; import tests.node.jobs.library_values as v;"
        "from tests.compat.internals import internal;"
        "replay = internal('node.jobs.forms.results').replay;"
        "print(replay(bytes.fromhex(sys.argv[1]), None) == [v.response(), v.row()])"
    )
    data = results.encode_step([response(), row()], None)
    assert run_release("-c", script, data.hex()).strip() == b"True"
