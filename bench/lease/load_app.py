"""The application that the members of `python -m bench lease-load` run."""

from __future__ import annotations

import os
from pathlib import Path

from examples.counter import Counter
from node import ActorSystem


def setup(system: ActorSystem) -> None:
    """Start as many singletons as the benchmark wrote to its directory."""
    count = int(Path(os.environ["DIRECTORY"], "singletons").read_text())
    for number in range(count):
        system.cluster.singleton.start(type_name=f"job-{number:03d}", actor=Counter)
