"""What a member does when its journal went back, as after a restore or an asynchronous failover."""

import logging
import math
from collections.abc import Mapping

from node.actors.runtime import Runtime
from node.journal.store import Journal, Name
from node.persistence.instance.executor import PersistentExecutor

SAME_LOSS_S = 10.0
WENT_BACK = "journal: went back"


class Losses:
    """Reports lost commits, and makes all `executors` recover.

    An actor whose own stream is intact may have had a reply that rested on a lost commit. Its job
    would then skip a step, or its outbox delete a message, that the journal has no trace of.
    """

    def __init__(
        self, runtime: Runtime, journal: Journal, executors: Mapping[Name, PersistentExecutor]
    ) -> None:
        self._runtime = runtime
        self._location = journal.location
        self._executors = executors
        self._recovered_at = -math.inf
        runtime.count(WENT_BACK, 0)  # an alert on its increase needs the zero

    def found(self, name: Name, seq: int, *, is_new: bool) -> None:
        """Handle a stream that lacks a claim, or the commit that brought it to `seq`.

        Unless `is_new`, this may be a further trace of a loss that has just been handled.
        """
        runtime = self._runtime
        runtime.count(WENT_BACK)
        runtime.log(
            "the journal went back: it has lost a claim or commits that it had confirmed",
            self._location,
            level=logging.ERROR,
            stream=str(name),
            confirmed_seq=seq,
        )
        if is_new or runtime.clock() - self._recovered_at >= SAME_LOSS_S:
            self._recovered_at = runtime.clock()
            executors = list(self._executors.values())
            runtime.outcomes.forget_actors({each.cell.path for each in executors})
            for each in executors:
                if (claim := each.writer.claim) is not None and not claim.is_fenced:
                    each.writer.went_back()
