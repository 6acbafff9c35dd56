"""Get the observations of a release or of this checkout, from processes that import only it."""

import json
import os
import subprocess
import sys
import tempfile
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tests.compare.cache import Cache
from tests.compat.release import COMMITS, ROOT, environment, extract

CHECKOUT = "checkout"
HANG_S = 1800


class WorkerError(Exception):
    """A process could not run the programs."""


def observations_of(version, runs, *, seed, workers, use_cache):
    """Observe pairs of a `Program` and an event. The result has their names as its keys."""
    by_subject = defaultdict(list)
    for program, event in runs:
        by_subject[program.subject].append((program.name, event))
    with tempfile.TemporaryDirectory() as directory, ThreadPoolExecutor(workers) as pool:
        source = ROOT if version == CHECKOUT else extract(Path(directory).resolve(), version)

        def observe_subject(subject):
            wanted = by_subject[subject]
            if version == CHECKOUT or not use_cache:
                return _run_worker(source, subject, seed, wanted)
            cache = Cache(COMMITS[version], subject, seed)
            known = {run: cache.get(run) for run in wanted}
            fresh = _run_worker(source, subject, seed, [run for run in wanted if not known[run]])
            for run, observation in fresh.items():
                cache.put(run, observation)
            return known | fresh

        parts = pool.map(observe_subject, by_subject)
        return {run: observation for part in parts for run, observation in part.items()}


def _run_worker(source, subject, seed, runs):
    if not runs:
        return {}
    command = [sys.executable, "-m", "tests.compare.worker", str(source), subject, str(seed)]
    variables = {"PYTHONHASHSEED": "0", "PYTHONDONTWRITEBYTECODE": ""}
    ended = subprocess.run(
        [*command, *map("/".join, runs)],
        env=os.environ | environment(source) | variables,
        capture_output=True,
        text=True,
        timeout=HANG_S,
        check=False,
    )
    if ended.returncode:
        raise WorkerError(f"the programs of {subject} did not run:\n{ended.stderr}")
    return dict(zip(runs, map(json.loads, ended.stdout.splitlines()), strict=True))
