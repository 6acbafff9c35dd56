"""Find a journal's unfinished jobs, and collect a verdict on each that has stored a step.

It reads the index of stored work, and then only the streams with jobs.
"""

import itertools
import time
from bisect import bisect_left
from collections.abc import Callable, Collection, Sequence

from node.cli.job_check.process import ReplayProcess
from node.cli.job_check.verdicts import Job, Optional, Tally, unchecked
from node.errors import MessageError
from node.jobs.ended import QUEUE_PREFIX
from node.jobs.steps import log as step_log
from node.journal.errors import JournalNotFoundError
from node.journal.scratch import StreamCopy, copy_streams
from node.journal.store import Journal, Kind, Name, WorkScan
from node.management.checklist.rules import Finding
from node.management.checklist.stored_data import stored_types
from node.persistence.work.rows import describe_row, is_resumable
from node.storage.formats.job_rows import JOB_PREFIX
from node.storage.work import payloads
from node.storage.work.attempts import record_key

STREAMS_PER_READ = 32
PROGRESS_S = 2.0
_AFTER_JOBS = JOB_PREFIX[:-1] + bytes([JOB_PREFIX[-1] + 1])


async def review_jobs(
    journal: Journal,
    cluster: str,
    process: ReplayProcess,
    optional: Optional,
    ignored_types: Collection[str],
    show_progress: Callable[[str], None],
) -> Finding:
    """Return the finding of the check `jobs`. Raises what the journal raises.

    `optional` has every type with a known class. Only another type can be ignored.
    """
    try:
        types = dict.fromkeys(each.name for each in await stored_types(journal, cluster))
    except JournalNotFoundError:
        return Finding("skipped", f"there is no journal at {journal.location}")
    if not types:
        return Finding("skipped", f"{journal.location} has no data of the cluster {cluster!r}")
    names = [
        name
        for type_name in types
        if type_name in optional or type_name not in ignored_types
        for name in await _streams_with_jobs(journal, cluster, type_name)
    ]
    tally, done, show_at = Tally(), 0, time.monotonic() + PROGRESS_S
    for group in itertools.batched(names, STREAMS_PER_READ, strict=False):
        for reached, (copy, jobs) in enumerate(await _read(journal, group, tally), done + 1):
            for job in jobs:
                tally.add(job, await process.verdict(job, copy))
                if time.monotonic() >= show_at:
                    show_at = time.monotonic() + PROGRESS_S
                    show_progress(f"replaying the jobs of entity {reached} of {len(names)}")
        done += len(group)
    return tally.finding(optional)


async def _streams_with_jobs(journal: Journal, cluster: str, type_name: str) -> list[Name]:
    """List them all at once, because a job can move behind the scan by becoming due."""
    found: dict[Name, None] = {}
    scan: WorkScan | None = WorkScan(cluster, type_name, JOB_PREFIX, _AFTER_JOBS)
    while scan is not None:
        page = await journal._scan_work(scan)
        assert page is not None  # every journal with a URL can scan
        found.update(dict.fromkeys(head.name for head in page.heads))
        scan = page.rest
    return sorted(found)


async def _read(
    journal: Journal, names: Sequence[Name], tally: Tally
) -> list[tuple[StreamCopy, list[Job]]]:
    """Return the jobs to replay, with their streams. Count the others."""
    found = []
    for name, copy in (await copy_streams(journal, names)).items():
        if isinstance(copy, str):
            tally.add(Job(name, b"", "", Kind(name.type_name, b"")), unchecked(copy))
        else:
            found.append((copy, _jobs_with_steps(copy, tally)))
    wanted = [(copy, record_key(job.row_key)) for copy, jobs in found for job in jobs]
    records = await journal.receipts([(copy.head, key) for copy, key in wanted]) if wanted else []
    for (copy, key), record in zip(wanted, records, strict=True):
        copy.receipts[key] = record
    return found


def _jobs_with_steps(copy: StreamCopy, tally: Tally) -> list[Job]:
    """A job without a stored step is not run: it cannot leave its path, and may be all effects."""
    keys, jobs = sorted(copy.values), []
    for key, row in copy.reminders.items():
        if key.startswith(QUEUE_PREFIX):
            tally.stepless += describe_row(key, row).get("waiting", 0)
        elif key.startswith(JOB_PREFIX) and not is_resumable(key, row):
            _, start, end, _ = step_log.range_of(copy.head, key)
            log = keys[bisect_left(keys, start) : bisect_left(keys, end)]
            if any(_is_step(copy.values[each]) for each in log):
                label = payloads.first_part(row.data, b"").decode(errors="replace")
                jobs.append(Job(copy.head.name, key, label, row.kind))
            else:
                tally.stepless += 1
    return jobs


def _is_step(value: bytes) -> bool:
    """Return whether a value is of a step or a wait. Only a replay can judge an unknown one."""
    try:
        logged = step_log.read_value(value)
    except MessageError:
        return True
    return isinstance(logged.label, str) or (logged.is_mark and logged.label != step_log.STARTER)
