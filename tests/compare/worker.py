"""Observe programs in a process of one version: `worker SOURCE SUBJECT SEED PROGRAM/EVENT…`.

It prints one line of JSON for each run.
"""

import gc
import json
import sys
import traceback

from tests.compare.catalog import programs_of
from tests.compare.observe import observe
from tests.compat.release import loaded_sources


def main(source, subject, seed, *runs):
    programs = {each.name: each for each in programs_of(subject)}
    # Otherwise a finalizer of one run could log a warning in the next.
    gc.disable()
    for run in runs:
        name, event = run.split("/")
        try:
            observation = observe(programs[name], event, int(seed))
        except Exception:  # noqa: BLE001 - the report shows it, and the other runs continue
            observation = {"error": traceback.format_exc()}
        gc.collect()
        sys.stdout.write(json.dumps(observation) + "\n")
    if loaded_sources() != {source}:
        sys.exit(f"expected the product of {source}, but imported {sorted(loaded_sources())}")


if __name__ == "__main__":
    main(*sys.argv[1:])
