"""A release has the tracked files and no secrets, and its tag names its version."""

import os
import shutil
import subprocess

import pytest
from hatchling.builders.sdist import SdistBuilder

from tests.style.sources import ROOT

# The manual's commands create these in the working directory.
SECRETS = ("cluster.key", "client.key", "next.key", "new.secret", "db.password", "http.token")


def git(folder, *words):
    identity = ("-c", "user.name=test", "-c", "user.email=test@example.invalid")
    command = ["git", "-C", folder, *identity, *words]
    return subprocess.check_output(command, env={"PATH": os.environ["PATH"]}, text=True).split()


def packed(folder):
    return {each.relative_path for each in SdistBuilder(str(folder)).recurse_included_files()}


@pytest.fixture
def checkout(tmp_path):
    for name in ("lease", ".ci"):
        (tmp_path / name).mkdir()
    for name in ("pyproject.toml", ".gitignore", "README.md", "LICENSE", ".ci/release"):
        shutil.copy(ROOT / name, tmp_path / name)
    (tmp_path / "lease/version.py").write_text('VERSION = "1.2.3"\n')
    (tmp_path / "CHANGELOG.md").write_text("## 1.2.3 (unreleased)\n")
    git(tmp_path, "init")
    git(tmp_path, "add", ".")
    git(tmp_path, "commit", "--message", "Begin")
    return tmp_path


@pytest.mark.parametrize("folder", [".", "examples/docker"])
def test_neither_git_nor_the_source_archive_takes_a_secret(checkout, folder):
    before = packed(checkout)
    assert "lease/version.py" in before
    (checkout / folder).mkdir(parents=True, exist_ok=True)
    for name in SECRETS:
        (checkout / folder / name).touch()
    assert git(checkout, "status", "--porcelain") == []
    (checkout / "notes.txt").touch()
    assert packed(checkout) == before


def test_the_source_archive_has_every_tracked_file_but_those_of_ci():
    left_out = {path.split("/")[0] for path in set(git(ROOT, "ls-files")) - packed(ROOT)}
    always_added = {"pyproject.toml", ".gitignore", "README.md", "LICENSE"}
    assert left_out - always_added == {".ci", ".github"}


@pytest.mark.parametrize(
    ("tag", "reason"),
    [("1.2.3", "invalid tag"), ("v1.2.4", "not version 1.2.4"), ("v1.2.3", "no dated entry")],
)
def test_a_tag_that_does_not_fit_the_last_commit_builds_nothing(checkout, tag, reason):
    (checkout / "lease/version.py").write_text('VERSION = "1.2.4"\n')  # This is not committed.
    done = subprocess.run([checkout / ".ci/release", tag], capture_output=True, text=True)
    assert done.returncode == 1
    assert reason in done.stderr
    assert not (checkout / "dist").exists()


# This stands in for Python and for each program that the release installs.
TOOL = """#!/bin/sh
case "${0##*/} $*" in
  "$FAILING"*) exit 1 ;;
  "python -m build"*) mkdir "$4" && touch "$4/tenure.whl" ;;
  "python -m venv"*)
    for venv in "$3" "$4"; do
      mkdir -p "$venv/bin"
      for name in python pip twine tenure; do cp "$0" "$venv/bin/$name"; done
    done ;;
esac
"""


@pytest.mark.parametrize("failing", ["nothing", "twine check", "tenure demo"])
def test_only_a_build_that_passes_its_checks_reaches_dist(checkout, failing):
    (checkout / "CHANGELOG.md").write_text("## 1.2.3 (2027-01-01)\n")
    git(checkout, "commit", "--all", "--message", "Date the release")
    python = checkout / "python"
    python.write_text(TOOL)
    python.chmod(0o755)
    environment = {"PATH": os.environ["PATH"], "PYTHON": str(python), "FAILING": failing}
    done = subprocess.run([checkout / ".ci/release", "v1.2.3"], env=environment)
    assert (done.returncode == 0) == (failing == "nothing")
    assert (checkout / "dist/tenure.whl").exists() == (failing == "nothing")
