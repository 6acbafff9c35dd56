"""Keep the observations of releases outside the checkout."""

import hashlib
import json
import os
import sys
from pathlib import Path

from tests.compat.release import ROOT
from tests.docs.pages import block

HARNESS = (
    "constraints.txt",
    "tests/compare/catalog.py",
    "tests/compare/events.py",
    "tests/compare/logged.py",
    "tests/compare/observe.py",
    "tests/compare/outside.py",
    "tests/compare/programs/__init__.py",
    "tests/compare/sides.py",
    "tests/compare/worker.py",
    "tests/compat/release.py",
    "tests/scenarios/days/app.py",
    "tests/scenarios/days/fleet.py",
)


class Cache:
    """The runs of one subject on one commit. A change to any of their inputs empties it."""

    def __init__(self, commit, subject, seed, root=ROOT):
        paths = (*HARNESS, f"tests/compare/programs/{subject}.py")
        sources = [(root / path).read_text() for path in paths]
        inputs = [commit, sys.version, seed, block("docs/production.md", "settings"), *sources]
        key = hashlib.sha256(json.dumps(inputs).encode()).hexdigest()
        home = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
        self._directory = home / "tenure" / "compare" / key

    def get(self, run):
        try:
            return json.loads(self._path(run).read_text())
        except (FileNotFoundError, ValueError):  # an interrupted write leaves invalid JSON
            return None

    def put(self, run, observation):
        if "error" not in observation:
            self._directory.mkdir(parents=True, exist_ok=True)
            self._path(run).write_text(json.dumps(observation))

    def _path(self, run):
        program, event = run
        return self._directory / f"{program}.{event}.json"
