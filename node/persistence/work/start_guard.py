"""Count `pre_start` as part of the attempts for which an entity was started.

Otherwise a `pre_start` that ends its process would do so before any attempt is recorded, and the
same due row would start the entity on one member after another.
"""

from __future__ import annotations

from node.persistence.work.life_cycle import Phase
from node.persistence.work.pending import PendingWork


async def record_due_attempts(work: PendingWork) -> bool:
    """Make the records of the due rows durable. Return False if they are all postponed."""
    now = work.now()
    due = [entry for entry in work if entry.due <= now]
    if not due:
        return True
    armed = [entry for entry in due if entry.timer is not None]  # the others wait behind these
    if unknown := [entry for entry in armed if entry.retry_at <= now]:
        await work.look_up(unknown)
    for entry in armed:
        if entry.status.phase is Phase.ENDED:
            entry.open()  # its end must be durable too
    settled = work.cell.runtime.loop.create_future()
    work.writer.when_settled(lambda: None if settled.done() else settled.set_result(None))
    await settled
    return not all(entry.status.is_postponed for entry in armed)
