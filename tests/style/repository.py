"""Small Git repositories with the project's Makefile, for the tests of `tests/runner/`."""

import os
import shutil
import subprocess
import sys

from tests.style.sources import ROOT

ENVIRONMENT = {"PATH": os.environ["PATH"], "PYTHONPATH": str(ROOT)}


def git(folder, *words):
    identity = ("-c", "user.name=test", "-c", "user.email=test@example.invalid")
    command = ["git", "-C", folder, *identity, *words]
    return subprocess.check_output(command, env=ENVIRONMENT, text=True).strip()


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def commit(folder):
    git(folder, "add", ".")
    git(folder, "commit", "--allow-empty", "--message", "Change")


def create(folder, files):
    """Commit these files on `main`. The repository's `.venv` is set up, and runs this Python."""
    write(folder, {"pyproject.toml": "", "constraints.txt": "", **files})
    for name in ("Makefile", ".gitignore"):
        shutil.copy(ROOT / name, folder)
    write(folder, {".venv/bin/python": f'#!/bin/sh\nexec {sys.executable} "$@"\n'})
    (folder / ".venv/bin/python").chmod(0o755)
    write(folder, {".venv/.test-set-up": "", ".venv/.set-up": ""})
    git(folder, "init", "--initial-branch", "main")
    commit(folder)
    return folder


def make(folder, *words, **variables):
    """Return make's exit code and output."""
    done = subprocess.run(
        ["make", *words],
        cwd=folder,
        env=ENVIRONMENT | variables,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=300,
    )
    return done.returncode, done.stdout
