"""What the jobs of all actors on a member share."""

from collections.abc import Iterable

from node.actors.runtime import Runtime
from node.jobs.declarations import declared_for
from node.jobs.drains import Drains
from node.jobs.threads import JobThreads
from node.jobs.waiting.permits import Permit
from node.journal.store import RowKind
from node.serialization.messages import message_class
from node.storage.due.slots import Slots
from node.storage.formats.job_rows import JOB_PREFIX
from node.storage.work.pending import PendingWork


class JobTables:
    """These tables outlast the actors. `working` has the actors that may have jobs."""

    def __init__(
        self, runtime: Runtime, working: Iterable[PendingWork], *, is_simulated: bool
    ) -> None:
        self.is_simulated = is_simulated  # a `World` has no threads
        self.drains = Drains(runtime, working)
        self.threads = JobThreads(runtime)
        # These are the wire names of the jobs that have had a step on this member.
        self.with_steps: set[str] = set()
        # By row, this says why each job stays parked for an operator, and until which Unix time.
        self.held: dict[bytes, tuple[str, float]] = {}
        # These are the permits of limited steps, by job row and wait.
        self.permits: dict[tuple[bytes, str], Permit] = {}
        # Each `@job` method with a `running_max` has its slots here.
        self._slots: dict[object, Slots] = {}
        self._loop = runtime.loop

    def slots_of(self, cls: type, kind: RowKind) -> Slots | None:
        """Return the slots of an actor class's rows, if those are jobs with a `running_max`."""
        if kind.prefix != JOB_PREFIX:
            return None
        declared = declared_for(cls, message_class(kind.name) or object)
        if declared is None or declared.running_max is None:
            return None
        method = getattr(cls, declared.name)
        if method not in self._slots:
            self._slots[method] = Slots(declared.running_max, self._loop.time)
        return self._slots[method]
