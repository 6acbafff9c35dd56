"""The values in docs/limits.md are those of the code."""

import re

from node.actors.calls import outcomes
from node.limits import ledger, queue
from node.persistence import service
from node.persistence.commits import queue as commits
from node.persistence.commits import transaction
from node.persistence.commits.transaction import COMMIT_BYTES_MAX
from node.persistence.receipts import keys as receipts
from node.persistence.receipts import known_keys
from node.persistence.state.maps import contents, keys
from node.persistence.work import outbox, reminders
from node.persistence.work import pending as work
from node.persistence.work.job import entry as jobs
from node.persistence.work.job import queues as job_queues
from node.persistence.work.job import run_result, threads
from tests.docs.pages import section

PAGE = "docs/limits.md"


def test_the_limits_are_those_of_the_code():
    tables = section(PAGE, "State") + section("docs/internals/persistence.md", "Limits of a member")
    assert re.findall(r"(?m)^\| [^|]+ \| (\d[^|]*) \|", tables) == [
        f"{transaction.COMMIT_BYTES_MAX >> 20} MiB",
        f"{contents.START_BYTES_MAX >> 20} MiB",
        f"{reminders.REMINDERS_MAX:,}",
        *{f"{n} characters" for n in (receipts.KEY_MAX, reminders.KEY_MAX, service.ID_MAX)},
        f"{commits.STREAM_CHANGES_MAX:,} messages or {commits.STREAM_BYTES_MAX >> 20} MiB",
        f"{commits.PENDING_BYTES_MAX >> 20} MiB",
        f"{outcomes.BYTES_MAX >> 20} MiB",
        f"{known_keys.LOADED_MAX:,} and {known_keys.KEYS_MAX:,}",
        f"{service.RECOVERIES_MAX}",
    ]


def test_jobs():
    limits = section(PAGE, "Jobs")
    for value in (
        f"{jobs.JOBS_MAX:,}",
        f"{job_queues.WAITING_MAX:,} and {job_queues.WAITING_BYTES_MAX >> 30} GiB",
        f"{jobs.RESUMABLE_MAX}, each for {jobs.RESUMABLE_S / 86_400:g} days",
        f"{work.KEY_MAX} characters",
        threads.THREADS_MAX,
        f"{queue.TICKETS_MAX:,} and {ledger.ROWS_BYTES_MAX >> 20} MiB",
        f"{queue.TENANT_WAITING_MAX:,}",
        f"{run_result.WATCHERS_MAX:,}",
        f"{outbox.QUEUE_MESSAGES_MAX:,} and {outbox.QUEUE_BYTES_MAX >> 20} MiB",
        f"{outbox.MESSAGES_MAX:,} and {outbox.BYTES_MAX >> 20} MiB",
    ):
        assert f"| {value} |" in limits


def test_maps():
    assert re.findall(r"(?m)^\| [^|]+ \| (\d[^|]*) \|", section(PAGE, "Maps")) == [
        f"{contents.ENTRIES_MAX:,}",
        f"{contents.BYTES_MAX >> 20} MiB",
        f"{COMMIT_BYTES_MAX >> 20} MiB",
        f"{keys.KEY_BYTES_MAX:,} bytes",
    ]
