"""Share the `members` fixture, which starts real processes."""

from tests.processes.conftest import members

__all__ = ["members"]
