"""Describe the stored steps of an actor's jobs from the journal: their number and the newest."""

from __future__ import annotations

import contextlib

from node.errors import MessageError
from node.journal.errors import JournalDamagedError
from node.journal.store import Head, Journal
from node.monitoring.inspection.preview import preview
from node.monitoring.inspection.stored import MESSAGE_BYTES, Json
from node.monitoring.texts import PATH_MAX, short
from node.persistence.receipts.run_keys import JOB_PREFIX, RUN_ID_BYTES
from node.persistence.work import payloads
from node.persistence.work.job import results
from node.persistence.work.job.step_log import Logged, range_of, read_value

RESULT_BYTES_MAX = 16 << 10  # a larger one is not decoded
_JOBS = JOB_PREFIX, JOB_PREFIX + b"\xff" * (RUN_ID_BYTES + 1)


async def stored_steps(journal: Journal, head: Head, rows_max: int, *, is_private: bool) -> Json:
    """Return the `steps` of the first jobs or a `problem`. Names are the application's data too."""
    if journal.revision < 2:
        return {}
    count, rows = 0, []
    try:
        ((_, jobs),) = await journal.first_reminders(head, [_JOBS], rows_max)
        for key, job in jobs.items():
            (page,) = await journal.values([range_of(head, key, max(1, rows_max // len(jobs)))])
            if isinstance(page, JournalDamagedError):
                raise page
            entries = [read_value(data) for _, data in reversed(page)]
            count += entries[-1].steps if entries else 0
            name = payloads.first_part(job.data, b"").decode(errors="replace")
            rows += [_row(name, each) for each in entries if is_private and type(each.label) is str]
    except (JournalDamagedError, MessageError) as error:
        return {"problem": f"its jobs cannot be read: {error}"}
    return {"steps": {"count": count, "rows": rows}} if count else {}


def _row(job: str, step: Logged) -> Json:
    value, error = f"<{len(step.outcome)} bytes>", None
    with contextlib.suppress(MessageError):  # only the step's function may know the type
        if len(step.outcome) <= RESULT_BYTES_MAX:
            value, error = results.decode(step.outcome, None)
    return {
        "key": short(job, PATH_MAX),
        "name": short(str(step.label), PATH_MAX),
        "status": "done" if error is None else "refused",
        "data": preview(value if error is None else type(error).__name__, MESSAGE_BYTES),
    }
