# mypy: disable-error-code="import-not-found, import-untyped, misc, untyped-decorator"
"""Celery's prefork pool, with Redis as the broker and for results.

Usage: `python -m MODULE produce`, or `python -m MODULE work NAME`.
"""

import os
import sys

from celery import Celery, signals

from bench.persistence.database.tasks import producer, task

app = Celery("bench", broker=f"{os.environ[task.STORE]}/0", backend=f"{os.environ[task.STORE]}/1")
# By default, a task dies with the process that runs it.
app.conf.task_acks_late = True
app.conf.task_reject_on_worker_lost = True
# Celery's guide to optimizing advises a large prefetch for short tasks.
app.conf.worker_prefetch_multiplier = 64


@app.task(name="perform")
def perform(number: int) -> int:
    return task.perform(number)


@signals.worker_ready.connect
def report_ready(**_: object) -> None:
    task.report_ready()


def enqueue(number: int) -> None:
    # A kept `AsyncResult` would stay subscribed to its result.
    perform.delay(number)


if __name__ == "__main__":
    if sys.argv[1] == "produce":
        producer.serve(processes=enqueue)
    else:
        app.worker_main(["worker", f"--concurrency={task.SLOTS}", f"--hostname={sys.argv[2]}"])
