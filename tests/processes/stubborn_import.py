"""An application whose import blocks, and blocks again when interrupted."""

from __future__ import annotations

from node import ActorSystem
from tests.processes.apps import hold_on

hold_on()


def setup(system: ActorSystem) -> None:
    """Never reached."""
