"""An application whose import blocks."""

from __future__ import annotations

from node import ActorSystem
from tests.processes.apps import hold

hold()


def setup(system: ActorSystem) -> None:
    """Never reached."""
