# mypy: disable-error-code="import-not-found, misc, untyped-decorator"
"""Drain a DBOS queue of workflows with one empty step.

Usage: `python -m bench.persistence.peers.dbos_queue URL WAITING`.
"""

import json
import queue
import sys
import threading
import time

from dbos import DBOS

filled = threading.Event()
ends: queue.SimpleQueue[float] = queue.SimpleQueue()


@DBOS.step()
def work() -> None:
    filled.wait()
    ends.put(time.perf_counter())


@DBOS.workflow()
def limited() -> None:
    work()


def main(url: str, waiting: int) -> None:
    DBOS(
        config={
            "name": "bench",
            "system_database_url": url,
            "run_admin_server": False,
            "log_level": "WARNING",
        }
    )
    DBOS.launch()
    backlog = DBOS.register_queue("bench", global_concurrency=20, polling_interval_sec=0.01)
    handles = [backlog.enqueue(limited) for _ in range(waiting)]
    began_at = time.perf_counter()
    filled.set()
    took_s = max(ends.get() for _ in handles) - began_at
    for handle in handles:
        handle.get_result()
    DBOS.destroy()
    print(json.dumps({"dbos_steps": waiting / took_s}))


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
