"""Describe the stored steps of an actor's jobs from the journal: their number and the newest."""

from __future__ import annotations

import contextlib
from typing import TYPE_CHECKING, cast

from node.errors import MessageError
from node.jobs.entry import JobEntry
from node.jobs.forms import exceptions, results
from node.jobs.steps.failures import Kept
from node.jobs.steps.log import Logged, range_of, read_value
from node.journal.errors import JournalDamagedError
from node.journal.store import Head, Journal
from node.operations.inspection.actor_inquiries import StepRow, StreamReply
from node.operations.inspection.preview import preview
from node.operations.inspection.stored import MESSAGE_BYTES
from node.operations.reports.texts import PATH_MAX, short
from node.storage.formats.job_rows import JOB_PREFIX
from node.storage.receipts.run_keys import RUN_ID_BYTES

if TYPE_CHECKING:
    from node.jobs.actor_work import ActorWork

# A larger result is not decoded.
RESULT_BYTES_MAX = 16 << 10
_JOBS = JOB_PREFIX, JOB_PREFIX + b"\xff" * (RUN_ID_BYTES + 1)


async def stored_steps(
    journal: Journal, head: Head, rows_max: int, *, is_private: bool
) -> StreamReply:
    """Return the `steps` of the first jobs or a `problem`. Names are the application's data too."""
    count = 0
    rows: list[StepRow] = []
    try:
        ((_, jobs),) = await journal.first_reminders(head, [_JOBS], rows_max)
        for key, job in jobs.items():
            (page,) = await journal.values([range_of(head, key, max(1, rows_max // len(jobs)))])
            if isinstance(page, JournalDamagedError):
                raise page
            entries = [read_value(data) for _, data in reversed(page)]
            count += entries[-1].steps if entries else 0
            name = JobEntry.read(cast("ActorWork", None), key, job, 0.0).label
            rows += filter(None, (_row(name, each) for each in entries if is_private))
    except (JournalDamagedError, MessageError) as error:
        return {"problem": f"its jobs cannot be read: {error}"}
    return {"steps": {"count": count, "rows": rows}} if count else {}


def _row(job: str, step: Logged) -> StepRow | None:
    """Return None for a call, and for a failure that was dropped."""
    key = short(job, PATH_MAX)
    name = short(step.failed_step or str(step.label), PATH_MAX)
    if step.failed_step and (errors := Kept.read(step.outcome).errors):
        data = preview(exceptions.class_name(errors[-1]), MESSAGE_BYTES)
        return {"key": key, "name": name, "status": "failed", "data": data}
    if type(step.label) is not str:
        return None
    value = f"<{len(step.outcome)} bytes>"
    error = None
    with contextlib.suppress(MessageError):  # only the step's function may know the type
        if len(step.outcome) <= RESULT_BYTES_MAX:
            value, error = results.decode(step.outcome, None)
    return {
        "key": key,
        "name": name,
        "status": "done" if error is None else "refused",
        "data": preview(value if error is None else type(error).__name__, MESSAGE_BYTES),
    }
