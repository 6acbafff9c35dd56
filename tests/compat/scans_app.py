"""The actor behind the recorded failure of a worker process.

Names, parameters and values must not change. Only with `is_stuck` does the worker die.
"""

import os
import signal

from node import Entity, Run, WorkerError, Workers, command, job
from tests.compat.billing_app import hang_if_stuck

WORKERS = Workers(1)


def read_page(is_stuck: bool) -> str:
    if is_stuck:
        os.kill(os.getpid(), signal.SIGKILL)
    return "the step ran again"


class Scan(Entity[None], name="scan-scan", shard_count=2):
    """The step after the failed one makes the journal keep the failure."""

    def __init__(self, entity_id, is_stuck):
        self.id = entity_id
        self.is_stuck = is_stuck

    @command
    def begin(self) -> None:
        self.read.start("job")

    @job(attempts=None, drain_s=0)
    async def read(self, run: Run) -> list[str]:
        try:
            return [await run.step("read", WORKERS.run, read_page, self.is_stuck)]
        except Exception as error:  # noqa: BLE001 - the test checks the class
            first_text = await run.step("note", str, error)
            await hang_if_stuck(self)
            name = "WorkerError" if isinstance(error, WorkerError) else repr(type(error))
            return [name, str(error), first_text]


def host(system, is_stuck):
    system.host(Scan, is_stuck)
