"""`make test-changed` finds every change, and chooses tests for every source file."""

import contextlib
from pathlib import Path

import pytest

from tests.runner import changed
from tests.style.repository import commit, create, git, make, write
from tests.style.sources import ROOT, WHEEL_PACKAGES, files

TESTS = """
import pytest

@pytest.fixture(autouse=True)
def note(request):
    with open("../ran", "a") as ran:
        print(request.node.nodeid, file=ran)

@pytest.mark.slow
@pytest.mark.core
def test_core(): pass

@pytest.mark.slow
def test_other(): pass

@pytest.mark.alone
def test_alone(): pass
"""
FILES = {
    "lease/machine.py": "ttl = 1",
    "lease/store.py": "",
    "gossip/view.py": "",
    "tests/lease/test_lease.py": TESTS,
    "tests/gossip/test_gossip.py": TESTS,
    "tests/scenarios/test_expiry.py": TESTS,
    "tests/support/clock.py": "",
    "tests/support/site.py": "from tests.support import (\n    clock,\n)",
    "tests/web/test_web.py": "# from tests.support.site import Site",
    "tests/mutants/bugs/expiry.toml": """
        tests = ["tests/scenarios/test_expiry.py"]
        late = {source = "lease", old = "ttl = 1", new = "ttl = 2"}
    """,
}
LEASES = ["tests/lease/test_lease.py", "tests/scenarios/test_expiry.py"]
# These stand for `make check test-quick`, and for the options of the project's conftest.py.
WITHOUT_CHECKS = "MAKE=true"
PLUGIN = {"PYTEST_ADDOPTS": "-p tests.conftest", "WORKERS": "0"}


@pytest.fixture
def checkout(tmp_path):
    folder = create(tmp_path / "checkout", FILES)
    git(folder, "switch", "--create", "work")
    return folder


def choose(checkout, *words):
    """Return the output, the changed test files and the other chosen ones."""
    code, output = make(checkout, "test-changed", WITHOUT_CHECKS, "run_chosen=", *words)
    assert code == 0, output
    lists = [(checkout / "build/changed" / name).read_text() for name in ("edited", "areas")]
    return output, *map(str.split, lists)


def test_committed_uncommitted_and_untracked_changes_count_but_not_those_of_main(checkout):
    git(checkout, "switch", "main")
    write(checkout, {"gossip/view.py": "changed"})
    commit(checkout)
    git(checkout, "switch", "work")
    write(checkout, {"lease/machine.py": "ttl = 1  # changed"})
    commit(checkout)
    write(checkout, {"tests/support/clock.py": "changed", "tests/test_new.py": ""})
    output, edited, areas = choose(checkout)
    assert (edited, areas) == (["tests/test_new.py"], [*LEASES, "tests/web/test_web.py"])
    assert "the area expiry plants a bug in it" in output
    assert choose(checkout, "BASE=HEAD")[2] == ["tests/web/test_web.py"]


def test_a_removed_file_without_a_planted_bug_gets_the_area_of_its_folder(checkout):
    (checkout / "lease/store.py").unlink()
    (checkout / "tests/gossip/test_gossip.py").unlink()
    assert choose(checkout)[1:] == ([], LEASES)


def test_it_says_what_it_does_not_cover(checkout):
    write(checkout, {"notes.txt": "", ".ci/run": ""})
    output, edited, areas = choose(checkout)
    assert edited == areas == []
    assert "only uncommitted changes count" in output
    assert "notes.txt\n    no slow test is known" in output
    assert ".ci/run\n    NOT COVERED" in output
    assert "No slow test is chosen" in output


def test_an_unknown_base_is_refused(checkout):
    code, output = make(checkout, "test-changed", WITHOUT_CHECKS, "BASE=nowhere")
    assert code != 0
    assert "BASE=" in output


@pytest.mark.slow
def test_the_chosen_tests_run_once_and_decide_the_verdict(checkout, tmp_path):
    write(checkout, {"lease/store.py": "changed", "tests/gossip/test_gossip.py": TESTS + "\n"})
    code, output = make(checkout, "test-changed", WITHOUT_CHECKS, **PLUGIN)
    assert code == 0, output
    assert sorted((tmp_path / "ran").read_text().split()) == [
        *(f"tests/gossip/test_gossip.py::test_{name}" for name in ("alone", "core", "other")),
        *(f"{path}::test_core" for path in LEASES),
    ]
    write(checkout, {"tests/gossip/test_gossip.py": TESTS.replace("pass", "assert False")})
    assert make(checkout, "test-changed", WITHOUT_CHECKS, **PLUGIN)[0] != 0


def test_each_source_file_has_tests():
    sources = [*files(*WHEEL_PACKAGES, "bench", "examples"), Path("pytest_tenure.py")]
    with contextlib.chdir(ROOT):
        unmapped = [path for path in sources if not any(tests for _, tests in changed.rules(path))]
    assert unmapped == [], "add a rule to tests/runner/changed.py"


def test_each_extra_rule_names_paths_that_exist():
    named = [*changed.EVERYWHERE, *changed.ALSO]
    named += [path for paths in changed.ALSO.values() for path in paths]
    assert [path for path in named if not (ROOT / path).exists()] == []
