"""A failed assertion shows its values, also outside a test file."""

import importlib
import os
import re
import subprocess
import sys

import pytest

import tests
from tests.style.sources import ROOT, WHEEL_PACKAGES, files

pytestmark = [pytest.mark.slow, pytest.mark.core]

USER_TESTS = """
import importlib
from lease import MemoryStore
from lease.conformance import LeaseStoreContract

class Forgetful(MemoryStore):
    async def read(self, name):
        return None

def test_rewritten():
    for name in {contracts}:
        assert importlib.import_module(name).__loader__ is __loader__, name

class TestForgetful(LeaseStoreContract):
    in_other_processes = False

    async def make_store(self):
        return Forgetful()
"""


@pytest.fixture(scope="module")
def contracts():
    """The modules of the product that define tests."""
    found = [
        ".".join(path.with_suffix("").parts)
        for path in files(*WHEEL_PACKAGES)
        if re.search(r"(?m)^class \w+Contract\b", (ROOT / path).read_text())
    ]
    assert "lease.backend_conformance" in found
    return found


def run_user_suite(folder, source, *early_plugins):
    (folder / "test_store.py").write_text(source)
    (folder / "pytest.ini").write_text(
        "[pytest]\nasyncio_mode = auto\nasyncio_default_fixture_loop_scope = function\n"
    )
    plugins = [f"-p{name}" for name in ("pytest_asyncio.plugin", *early_plugins, "pytest_tenure")]
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-xq", "--tb=short", "-Werror", *plugins],
        cwd=folder,
        env=os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTHONPATH": str(ROOT)},
        capture_output=True,
        text=True,
        timeout=280,
    )
    return done.stdout + done.stderr


def test_a_store_that_fails_its_contract_is_shown_the_values(tmp_path, contracts):
    output = run_user_suite(tmp_path, USER_TESTS.format(contracts=contracts))
    assert "FAILED test_store.py::TestForgetful" in output
    assert re.search(r"(?m)^E +assert None ", output), output


def test_a_contract_that_is_imported_before_the_plugin_causes_no_warning(tmp_path):
    (tmp_path / "early.py").write_text("import lease.conformance")
    assert "1 passed in" in run_user_suite(tmp_path, "def test_nothing(): pass", "early")


def test_a_module_in_a_new_folder_shows_its_values(tmp_path, monkeypatch):
    (tmp_path / "future").mkdir()
    (tmp_path / "future/__init__.py").write_text("hosts = 2\nassert hosts == 1")
    monkeypatch.setattr(tests, "__path__", [str(tmp_path)])
    with pytest.raises(AssertionError, match="assert 2 == 1"):
        importlib.import_module("tests.future")


def test_this_suite_rewrites_the_contracts_and_what_conftest_imports(contracts):
    support = [name for name in sys.modules if name.startswith("tests.support.")]
    assert "tests.support.hang_guard" in support
    for name in (*contracts, *support, "bench.harness.network"):
        assert importlib.import_module(name).__loader__ is __spec__.loader, name
