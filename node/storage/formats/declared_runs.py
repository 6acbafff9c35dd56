"""A declared schedule, and the message in its row, which is part of the journal's format.

The row names its command and does not contain the call, so only code with the declaration can run
it. Release 0.14 does not know the message. It parks the row, and keeps the row's next run if its
own code sets a schedule under that key.
"""

from collections.abc import Callable
from typing import NamedTuple

from node.serialization.messages import message

DECLARED_RUN = "tenure.declared-schedule"


class Declared(NamedTuple):
    """A command's message class, and either its cron expression and zone or its interval."""

    call: Callable[[], object]
    cron: str | None
    zone: str
    every_s: float | None


@message(DECLARED_RUN)
class DeclaredRun:
    """`command` is a wire name. `skipped_since` is when code without it first skipped a run."""

    command: str
    skipped_since: float | None
