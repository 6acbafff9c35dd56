"""The verdicts of `make mutants`, on a project of three functions.

Nothing here compares the real entries with the source, so that an edit cannot fail CI.
"""

import json
import shutil

import pytest

from tests.mutants import catalog
from tests.mutants.__main__ import CHECKOUT, HINTS, main

SOURCE = """
LIMIT = 3
def is_allowed(count): return count < LIMIT
def doubled(count): return 2 * count
def halved(count): return count // 2
"""
TESTS = """
import product, pytest
leftovers = []
def test_leaves_something(): leftovers.append(1)
def test_fails_after_that(): assert not leftovers
def test_the(): assert False  # its name is a prefix of the next one
def test_the_limit(): assert not product.is_allowed(3)
def test_doubling(): assert product.doubled(0) == 0
@pytest.mark.slow
def test_slowly(): assert product.doubled(1) == 2
@pytest.mark.slow
@pytest.mark.core
def test_in_ci(request): assert not request.config.option.server or product.halved(6) == 3
"""
CONFTEST = """
def pytest_addoption(parser):
    parser.addoption("--hang-limit")
    parser.addoption("--server", action="store_true")
"""
BUGS = """
tests = ["tests/test_product.py"]
options = ["--server"]
third = {source = "product.py", old = "// 2", new = "// 3"}
off-by-one = {source = "product.py", old = "< LIMIT", new = "<= LIMIT"}
tripled = {source = "product.py", old = "2 * count", new = "3 * count"}
shifted = {source = "product.py", old = "// 2", new = ">> 1", survives = "it is equivalent"}
moved = {source = "product.py", old = "no such text", new = ""}
ambiguous = {source = "product.py", old = "count", new = "number"}
unimportable = {source = "product.py", old = "LIMIT = 3", new = "import missing"}
"""


@pytest.fixture
def project(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")  # it halves each start
    files = {"product.py": SOURCE, "tests/test_product.py": TESTS, "conftest.py": CONFTEST}
    files |= {"bugs/area.toml": BUGS, "tests/__init__.py": "", "pytest.ini": "[pytest]"}
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    (tmp_path / "tests/mutants").mkdir()
    shutil.copy(CHECKOUT / "tests/mutants/plugin.py", tmp_path / "tests/mutants")
    return tmp_path


def run(project, capsys, *arguments, suite=("--quick",)):
    code = main([*suite, *arguments], project, project / "bugs")
    lines = [line.split() for line in capsys.readouterr().out.splitlines() if " area: " in line]
    verdicts = {words[2]: words[0] for words in lines}
    assert all(verdicts[words[2]] == words[0] for words in lines), "a verdict was taken back"
    return code, verdicts


@pytest.mark.slow
def test_only_a_test_that_passes_without_the_bug_catches_it(project, capsys):
    verdicts = {"off-by-one": "caught", "tripled": "SURVIVED", "shifted": "excused"}
    assert run(project, capsys, *verdicts) == (1, verdicts)
    hints = json.loads((project / HINTS).read_text())
    assert hints == {"off-by-one": "tests/test_product.py::test_the_limit"}
    assert run(project, capsys, "off-by-one") == (0, {"off-by-one": "caught"})
    assert (project / "product.py").read_text() == SOURCE


@pytest.mark.slow
def test_ci_gets_no_credit_for_a_test_that_it_leaves_out(project, capsys):
    assert run(project, capsys, "tripled", suite=()) == (0, {"tripled": "caught"})
    verdicts = {"third": "caught", "tripled": "SURVIVED"}
    assert run(project, capsys, *verdicts, suite=["--ci"]) == (1, verdicts)


@pytest.mark.slow
def test_an_entry_that_cannot_be_judged_fails_the_run(project, capsys):
    verdicts = {"moved": "STALE", "ambiguous": "STALE", "unimportable": "BROKEN"}
    assert run(project, capsys, *verdicts) == (1, verdicts)


def test_the_entries_are_selected_by_unique_names_or_by_area():
    bugs = catalog.load()
    assert len({bug.name for bug in bugs}) == len(bugs)
    assert {bug.area for bug in catalog.select(bugs, ["leases"])} == {"leases"}
    assert catalog.select(bugs, [bugs[3].name]) == [bugs[3]]
    with pytest.raises(LookupError, match="'lease'"):
        catalog.select(bugs, ["lease"])
