"""Run a member inside a service that owns the process, such as an ASGI application."""

import asyncio
import contextlib
import inspect
import logging
import os
import signal
from collections.abc import AsyncIterator, Callable

from node.base.exit_codes import APPLICATION_FAILED
from node.logs import shut_down_logging
from node.settings.loader import settings_from_environment
from node.settings.model import Settings
from node.settings.process_ends import may_end_by_default
from node.system.actor_system import ActorSystem
from node.system.setup import Application, Lifespan
lazy from node.system.shutdown import Terminated

logger = logging.getLogger(__name__)

BLOCK_ENDS_S = 1.0  # A block that awaits the member's end, or fails of it, gets this long to end.

_TERMINATE = sentinel("_TERMINATE", repr="<terminate on failure>")


@contextlib.asynccontextmanager
async def embed(
    settings: Settings | None = None,
    *,
    setup: Application | None = None,
    on_end: Callable[[Terminated], object] | _TERMINATE | None = _TERMINATE,
) -> AsyncIterator[ActorSystem]:
    """Run a member for the duration of an `async with` block, and then leave gracefully.

    The block starts while the member is joining; `await system.cluster.up()` waits for that. The
    HTTP API is served if the setting `http` is present::

        settings = Settings(port=0, found=True, journal="sqlite:bank.db")
        async with embed(settings, setup=[Account]) as system:
            assert await system.entities(Account)["ann"].deposit(500) == 500

    Args:
        settings: The default is `settings_from_environment()`.
        setup: What to host: a module, a class, a list of classes, or a plain or async function that
            gets the system before the join. That may yield once: the rest runs after all actors
            have stopped, and its exception is raised here.
        on_end: Called if the member ends before the block does, for example because it was downed.
            Plain or async. By default, a member that has failed ends the service with
            `terminate_process`, unless the block ends within a second. None turns that off, and
            so does tenure's pytest plugin.

    Raises:
        SettingsError, AddressInUseError: The member cannot start.
    """
    settings = settings or settings_from_environment()
    system = ActorSystem(settings)
    http = None
    if settings.http is not None:
        from node.management.server import HttpServer  # slow, because of aiohttp

        http = HttpServer(settings)
    lifespan = Lifespan(setup, system)

    async def before_join() -> None:
        if http is not None:
            await http.open(system)
        await lifespan.start()

    async def before_close() -> None:
        await lifespan.stop()
        if http is not None:
            await http.close()

    try:
        await system.open(before_join=before_join, before_close=before_close)
    except BaseException:
        if http is not None:
            await http.close()
        raise
    reaction = _Reaction(system, lifespan, on_end)
    try:
        yield system
    finally:
        await reaction.close()
        await system.leave()
    if lifespan.error is not None:
        raise lifespan.error


def terminate_process(ended: Terminated) -> None:
    """Send SIGTERM to this process, so that its server shuts down and is restarted.

    A process that would ignore the signal exits at once, with the member's exit code.
    """
    logger.error("terminating the process with its member", extra={"reason": ended.reason})
    handler = signal.getsignal(signal.SIGTERM)
    # The kernel discards a signal for which a container's first process has no handler.
    if handler is signal.SIG_IGN or (handler is signal.SIG_DFL and os.getpid() == 1):
        shut_down_logging()
        os._exit(ended.exit_code)
    # `raise_signal` would address this thread, and so not wake a main thread that is waiting.
    os.kill(os.getpid(), signal.SIGTERM)


class _Reaction:
    """Reacts to the member's end until `close`.

    It waits with a callback and a timer, because code that cancels all tasks causes such an end.
    """

    def __init__(
        self,
        system: ActorSystem,
        lifespan: Lifespan,
        on_end: Callable[[Terminated], object] | _TERMINATE | None,
    ) -> None:
        self._loop = asyncio.get_running_loop()
        self._lifespan = lifespan
        self._on_end = on_end
        self._is_closed = False
        self._timer: asyncio.TimerHandle | None = None
        self._task: asyncio.Task[None] | None = None
        asyncio.ensure_future(system.terminated).add_done_callback(self._ended)

    async def close(self) -> None:
        self._is_closed = True
        if self._timer is not None:
            self._timer.cancel()
        if self._task is not None:
            self._loop.call_soon(self._task.cancel)
            await asyncio.sleep(0)  # `on_end` may not have begun yet

    def _ended(self, terminated: asyncio.Future[Terminated]) -> None:
        if self._is_closed or self._on_end is None:
            return
        ended = terminated.result()
        if self._on_end is not _TERMINATE:
            self._task = self._loop.create_task(_call(self._on_end, ended), name="on_end")
        elif may_end_by_default() and (failure := self._failure(ended)) is not None:
            self._timer = self._loop.call_later(BLOCK_ENDS_S, terminate_process, failure)

    def _failure(self, ended: Terminated) -> Terminated | None:
        if ended.exit_code:
            return ended
        if self._lifespan.error is not None:  # the member has left because of it
            return Terminated("setup failed after its yield", APPLICATION_FAILED)
        return None


async def _call(on_end: Callable[[Terminated], object], ended: Terminated) -> None:
    try:
        if inspect.isawaitable(result := on_end(ended)):
            await result
    except Exception:
        logger.exception("on_end failed")
