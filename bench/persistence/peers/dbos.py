# mypy: disable-error-code="import-not-found, misc, untyped-decorator"
"""DBOS workflows, called directly: a queue would add its polling interval.

Usage: `python -m bench.persistence.peers.dbos URL`.
"""

import sys

import uvloop
from dbos import DBOS, SetWorkflowID

from bench.persistence.database.workloads import JOB_STEPS, new_key, serve
from bench.persistence.timing import require


@DBOS.step()
async def advance(step: int) -> int:
    return step + 1


@DBOS.workflow()
async def fulfil() -> int:
    step = 0
    for _ in range(JOB_STEPS):
        step = await advance(step)
    return step


async def run_job(_number: int) -> int:
    with SetWorkflowID(new_key()):
        require("the steps", await fulfil(), JOB_STEPS)
    return JOB_STEPS


async def main(url: str) -> None:
    DBOS(config={"name": "bench", "system_database_url": url, "run_admin_server": False})
    DBOS.launch()
    await serve({"job": run_job})


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
