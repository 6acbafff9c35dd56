"""What a rebalance, a restart and a backlog need to know about an actor's jobs."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, cast

from node.journal.store import RowKind
from node.storage.formats.job_rows import JOB_PREFIX
from node.storage.work.pending import PendingWork

if TYPE_CHECKING:
    from node.jobs.entry import JobEntry


def has_running_job(work: PendingWork | None) -> bool:
    """Return whether a restart of the actor would interrupt a job."""
    return work is not None and any(job.has_record for job in work.rows(JOB_PREFIX).values())


def waiting_jobs(work: PendingWork) -> set[RowKind]:
    """Return the kinds of the due jobs that wait for a slot, or may be about to ask for one."""
    jobs, now = cast("Iterable[JobEntry]", work.rows(JOB_PREFIX).values()), work.now()
    return {
        job.row_kind
        for job in jobs
        if job.is_throttled
        or (job.slot is None and job.is_starting and job.next_at <= now and not job.is_withheld)
    }


def busy_entities(working: Iterable[PendingWork]) -> dict[str, list[str]]:
    """Return the ids of the actors that run a job, by type."""
    busy = dict[str, list[str]]()
    for work in filter(has_running_job, working):
        busy.setdefault(work.name.type_name, []).append(work.name.entity_id.decode())
    return busy


def longest_step_s(work: PendingWork) -> float:
    """Return the longest time for which a job of the actor has worked without storing anything."""
    jobs = cast("Iterable[JobEntry]", work.rows(JOB_PREFIX).values())
    return max((each.step_s for each in jobs), default=0.0)
