"""Report a long-running snapshot in the journal's database, which slows down every commit.

PostgreSQL keeps each version of a row that such a snapshot might see, and a commit steps over them.
"""

import asyncio
import contextlib
import logging

from node.actors.runtime import Runtime
from node.journal.errors import JournalError
from node.journal.store import Journal, OldestSnapshot

logger = logging.getLogger(__name__)

CHECK_EVERY_S = 10.0
WARN_AFTER_S = 30.0
WARN_TRANSACTIONS = 1000  # an old snapshot of an idle database costs nothing
WARN_EVERY_S = 600.0


class SnapshotWatch:
    """Polls the journal. Both ages are None while they are unknown or do not apply."""

    def __init__(self, runtime: Runtime, journal: Journal) -> None:
        self.age_s: float | None = None
        """Since this member first saw it: the server shows its start only to privileged roles."""
        self.age_transactions: int | None = None
        self._clock = runtime.clock
        self._journal = journal
        self._transaction: int | None = None
        self._seen_at = 0.0
        self._warned_at: float | None = None

    async def run(self) -> None:
        """Check periodically until cancelled, unless the store has no such snapshots."""
        while True:
            found = None
            with contextlib.suppress(JournalError):  # other requests report an outage
                if (found := await self._journal._oldest_snapshot()) is None:
                    return
            if found is None:
                self.age_s = self.age_transactions = None
            else:
                self._note(found)
            await asyncio.sleep(CHECK_EVERY_S)

    def _note(self, found: OldestSnapshot) -> None:
        now, fields = self._clock(), {"journal": self._journal.location}
        if found.transaction != self._transaction or not found.age:
            self._transaction = found.transaction
            self._seen_at = now
        self.age_s = now - self._seen_at
        self.age_transactions = found.age
        if found.age < WARN_TRANSACTIONS and self._warned_at is not None:
            self._warned_at = None
            logger.info("the old snapshot in the journal's database has ended", extra=fields)
        is_old = found.age >= WARN_TRANSACTIONS and self.age_s >= WARN_AFTER_S
        if is_old and (self._warned_at is None or now - self._warned_at >= WARN_EVERY_S):
            self._warned_at = now
            holder = "the replication slot or prepared transaction"
            if found.process:
                holder = f"the transaction of server process {found.process}"
            logger.warning(
                "an old snapshot in the journal's database slows down commits",
                extra={
                    **fields,
                    "age_s": round(self.age_s),
                    "age_transactions": found.age,
                    "fix": f"end {holder} (docs/postgresql.md#long-running-snapshots)",
                },
            )
