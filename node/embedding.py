"""Run a member inside a service that owns the process, such as an ASGI application."""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import logging
import signal
from collections.abc import AsyncIterator, Callable

from node.management.server import HttpServer
from node.settings.loader import settings_from_environment
from node.settings.model import Settings
from node.system.actor_system import ActorSystem, Terminated
from node.system.setup import Application, Lifespan

logger = logging.getLogger(__name__)


@contextlib.asynccontextmanager
async def embed(
    settings: Settings | None = None,
    *,
    setup: Application | None = None,
    on_end: Callable[[Terminated], object] | None = None,
) -> AsyncIterator[ActorSystem]:
    """Run a member for the duration of an `async with` block, and then leave gracefully.

    The block starts while the member is joining; `await system.cluster.up()` waits for that. The
    HTTP API is served if the setting `http` is present::

        settings = Settings(port=0, found=True, journal="sqlite:bank.db")
        async with embed(settings, setup=[Account], on_end=terminate_process) as system:
            assert await system.entities(Account)["ann"].deposit(500) == 500

    Args:
        settings: The default is `settings_from_environment()`.
        setup: What to host: a module, a class, a list of classes, or a plain or async function that
            gets the system before the join. That may yield once: the rest runs after all actors
            have stopped, and its exception is raised here.
        on_end: Called if the member ends before the block does, for example because it was downed.
            Plain or async. `terminate_process` ends the whole service.

    Raises:
        SettingsError, AddressInUseError: The member cannot start.
    """
    settings = settings or settings_from_environment()
    system = ActorSystem(settings)
    http = None if settings.http is None else HttpServer(settings)
    lifespan = Lifespan(setup, system)

    async def before_join() -> None:
        if http is not None:
            http.open(system)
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
    watching = asyncio.create_task(_watch(system, on_end), name="wait for the member's end")
    try:
        yield system
    finally:
        watching.cancel()
        await system.leave()
    if lifespan.error is not None:
        raise lifespan.error


def terminate_process(ended: Terminated) -> None:
    """Send SIGTERM to this process, so that its server shuts down and is restarted."""
    logger.error("terminating the process with its member", extra={"reason": ended.reason})
    signal.raise_signal(signal.SIGTERM)


async def _watch(system: ActorSystem, on_end: Callable[[Terminated], object] | None) -> None:
    ended = await system.terminated
    try:
        if on_end is not None:
            await _call(on_end, ended)
    except Exception:
        logger.exception("on_end failed")


async def _call(function: Callable[..., object], argument: object) -> None:
    result = function(argument)
    if inspect.isawaitable(result):
        await result
