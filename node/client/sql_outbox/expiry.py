"""Delete the row of a step a day after its job is gone, so that no late rival can commit again."""

from collections.abc import Callable, Sequence

from node.journal.store import Journal, Name
from node.storage.receipts.run_keys import hold_of
from node.storage.sql.tables import StepRow, Tables

PAGES_MAX = 100  # in one sweep


async def expire_steps(
    tables: Tables, journal: Journal, cluster: str, wall_clock: Callable[[], float]
) -> None:
    """Judge the rows that are due. Raises `DatabaseError` or `JournalError`."""
    alive: list[str] = []
    gone: list[str] = []
    for _ in range(PAGES_MAX):
        if not (rows := await tables.expire_steps(wall_clock(), alive, gone)):
            return
        alive = await _with_jobs(journal, cluster, rows)
        gone = sorted({row.key for row in rows}.difference(alive))


async def _with_jobs(journal: Journal, cluster: str, rows: Sequence[StepRow]) -> list[str]:
    """Return the keys of the steps whose jobs are running, waiting or resumable."""
    by_actor: dict[Name, dict[str, bytes]] = {}
    for key, type_name, entity_id in rows:
        if hold := hold_of(key.encode()):
            by_actor.setdefault(Name(cluster, type_name, entity_id), {})[key] = hold.key
    alive: list[str] = []
    for head, jobs in zip(await journal.heads([*by_actor]), by_actor.values(), strict=True):
        if head is not None:
            ranges = [(job, job + b"\0") for job in jobs.values()]
            found = await journal.first_reminders(head, ranges, 1)
            alive += [key for key, (count, _) in zip(jobs, found, strict=True) if count]
    return alive
