"""Run a coroutine as if slow `asyncio.to_thread` calls had taken all threads."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor

from tests.support.waiting import PATIENCE_S


def run_with_full_executor(coroutine):
    """It uses asyncio's own loop, because uvloop has other threads for resolving names."""
    done = threading.Event()
    executor = ThreadPoolExecutor(1)
    with asyncio.Runner(loop_factory=asyncio.SelectorEventLoop) as runner:
        runner.get_loop().set_default_executor(executor)
        executor.submit(done.wait)
        try:
            return runner.run(asyncio.wait_for(coroutine, PATIENCE_S))
        finally:
            done.set()
