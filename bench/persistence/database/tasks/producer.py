"""The blocking process that enqueues for a side, as a web worker would. Standard library only."""

from __future__ import annotations

import json
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from bench.harness.session import say

THREADS = 8
INTERVAL_S = 0.02

Enqueue = Callable[[int], object]


def serve(**pools: Enqueue) -> None:
    """Answer the benchmark's requests. Each keyword says where its function's tasks run."""
    say(ready=True)
    for request in map(json.loads, sys.stdin):
        enqueue = pools[request["pool"]]
        numbers = range(request["first"], request["first"] + request["count"])
        if request["row"] == "fill":
            with ThreadPoolExecutor(THREADS) as threads:
                say(count=len(list(threads.map(enqueue, numbers))))
        else:
            say(waits_s=[_paced(enqueue, number) for number in numbers])


def _paced(enqueue: Enqueue, number: int) -> float:
    began_s = time.perf_counter()
    enqueue(number)
    wait_s = time.perf_counter() - began_s
    time.sleep(max(0.0, INTERVAL_S - wait_s))
    return wait_s
