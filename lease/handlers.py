"""The `on_lost` handlers of one lease, isolated from each other."""

import asyncio
import inspect
import logging
from collections.abc import Awaitable, Callable

from lease.events import LeaseLost

log = logging.getLogger("lease.lease")

CLOSE_WAIT_S = 1.0


class LossHandlers:
    """Calls handlers in the order of subscription. Asynchronous ones continue as tasks."""

    def __init__(self) -> None:
        self._handlers: dict[object, Callable[[LeaseLost], object]] = {}
        self._tasks: dict[asyncio.Task[None], None] = {}

    def add(self, handler: Callable[[LeaseLost], object]) -> Callable[[], None]:
        """Subscribe `handler` and return a function that unsubscribes it."""
        if not callable(handler):
            raise TypeError(
                f"on_lost expects a function that takes a LeaseLost, got {type(handler).__name__}: "
                "pass the function without calling it"
            )
        key = object()
        self._handlers[key] = handler

        def unsubscribe() -> None:
            self._handlers.pop(key, None)

        return unsubscribe

    def call(self, lost: LeaseLost) -> None:
        """Call every handler. Never raises."""
        loop = asyncio.get_running_loop()
        for handler in list(self._handlers.values()):
            try:
                result = handler(lost)
            except (KeyboardInterrupt, SystemExit) as error:
                loop.call_soon(_raise, error)  # stops the loop, but only after the other handlers
            except BaseException as error:  # noqa: BLE001 - including a stray CancelledError
                _report(lost, error)
            else:
                if inspect.isawaitable(result):
                    task = loop.create_task(_finish(result, lost))
                    self._tasks[task] = None
                    task.add_done_callback(self._tasks.pop)

    async def wait(self) -> None:
        """Give running handlers `CLOSE_WAIT_S` to finish. They are not cancelled."""
        others = [task for task in self._tasks if task is not asyncio.current_task()]
        if others:
            await asyncio.wait(others, timeout=CLOSE_WAIT_S)


async def _finish(result: Awaitable[object], lost: LeaseLost) -> None:
    try:
        await result
    except Exception as error:  # noqa: BLE001 - user code
        _report(lost, error)


def _raise(error: BaseException) -> None:
    raise error


def _report(lost: LeaseLost, error: BaseException) -> None:
    extra = {"lease": lost.name, "error": repr(error)}
    log.error("a handler of a lost lease failed", extra=extra, exc_info=error)
