"""The Makefile's set-up works in a fresh clone, and refuses a Python that is too old."""

import os
import shutil
import subprocess
import sys
import tomllib
from importlib import metadata

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.docs.pages import output_of
from tests.style.sources import ROOT

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]


@pytest.fixture
def make(tmp_path):
    """Run make in an empty project. With `is_old`, every Python reports the version 3.14."""
    for name in ("Makefile", "pyproject.toml", "constraints.txt"):
        shutil.copy(ROOT / name, tmp_path)
    (tmp_path / "sitecustomize.py").write_text("import sys\nsys.version_info = (3, 14, 0)\n")

    def run(target, *, is_old):
        environment = {"PATH": os.environ["PATH"], "PIP_NO_INDEX": "1"}
        environment["PYTHONPATH"] = str(tmp_path) if is_old else ""
        command = ["make", "--silent", f"PYTHON={sys.executable}", target]
        return subprocess.run(
            command, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=300
        )

    return run


def test_an_old_python_leaves_no_environment_behind(make, tmp_path):
    refused = make("demo", is_old=True)
    assert refused.returncode != 0
    assert "Python 3.15 or later" in refused.stderr
    assert not (tmp_path / ".venv").exists()
    assert make(".venv/bin/python", is_old=False).returncode == 0
    assert (tmp_path / ".venv/bin/python").exists()


@pytest.mark.parametrize("target", ["demo", "test", "docs", "check", "constraints"])
def test_an_existing_old_environment_is_refused_but_not_deleted(make, tmp_path, target):
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", tmp_path / ".venv"], check=True)
    refused = make(target, is_old=True)
    assert refused.returncode != 0
    assert "older than 3.15" in refused.stderr
    assert "pip" not in refused.stderr
    assert (tmp_path / ".venv/bin/python").exists()


def libraries_of(extra):
    for each in map(Requirement, PROJECT["optional-dependencies"][extra]):
        if each.name == PROJECT["name"]:
            for included in each.extras:
                yield from libraries_of(included)
        else:
            yield canonicalize_name(each.name)


def test_the_sources_of_the_site_need_only_the_extra_docs():
    """CI builds the site with every extra installed, so this hides the other libraries."""
    absent = {*libraries_of("dev")} - {*libraries_of("docs")}
    absent -= {"anyio", "opentelemetry-sdk"}  # FastAPI installs modules of these names.
    hidden = [
        module
        for module, libraries in metadata.packages_distributions().items()
        if absent.intersection(map(canonicalize_name, libraries))
    ]
    assert {"django", "asyncpg", "pytest"} <= set(hidden)
    program = f"import sys\nsys.modules.update(dict.fromkeys({hidden}))\n"
    program += "from docs.site import sources\nprint(*sources.collect(sources.ROOT))"
    assert "docs/leader.md" in output_of(program).split()
