"""Load and set up the application named by `--app`."""

from __future__ import annotations

import asyncio
import importlib
import logging
import os
import sys
from collections.abc import Callable
from pathlib import Path
from types import FunctionType, ModuleType
from typing import TYPE_CHECKING

from lease.typos import nearest
from node.cli.signals import InterruptedBySignalError, Signals
from node.errors import SettingsError, TenureError

if TYPE_CHECKING:
    from node.system.actor_system import ActorSystem
    from node.system.setup import Lifespan

logger = logging.getLogger(__name__)


# Tracebacks are searched for a line outside these paths: tenure and the standard library.
_ROOT = Path(__file__).parents[2]
NOT_APPLICATION = (
    *(f"{_ROOT / name}{os.sep}" for name in ("node", "downing", "gossip", "lease", "singleton")),
    f"{Path(os.__file__).parent}{os.sep}",
    "<frozen ",
)


class ApplicationError(TenureError):
    """The application given with --app could not be imported, or its setup raised."""


def import_application(spec: str) -> ModuleType:
    """Import the module of `module:function` or `module`, searching the working directory first.

    Raises `SettingsError` if `spec` is malformed and `ApplicationError` if loading fails.
    """
    module_name, colon, function_name = spec.partition(":")
    if not module_name or (not function_name if colon else "/" in spec or spec.endswith(".py")):
        raise SettingsError(
            f"invalid app={spec!r}: expected MODULE:FUNCTION or MODULE, e.g. jobs.app:setup"
        )
    if "" not in sys.path and os.getcwd() not in sys.path:
        sys.path.insert(0, os.getcwd())
    try:
        return importlib.import_module(module_name)
    except ModuleNotFoundError as error:
        if error.name is None or not f"{module_name}.".startswith(f"{error.name}."):
            raise _application_error(spec, "cannot be imported", error) from error
        raise ApplicationError(
            f"app={spec!r}: there is no module {error.name!r} in {os.getcwd()} or among the "
            "installed packages: start in the directory that contains it, or install it"
        ) from None
    except InterruptedBySignalError:
        raise
    except BaseException as error:
        raise _application_error(spec, "cannot be imported", error) from error


def load_application(spec: str) -> Callable[[ActorSystem], object]:
    """Return the setup that `spec` names. Raises like `import_application`."""
    from node.methods.hosting import setup_of

    module = import_application(spec)
    module_name, colon, function_name = spec.partition(":")
    function = getattr(module, function_name, None)
    if callable(function) or not colon:
        try:
            return setup_of(function if colon else module)
        except (SettingsError, TypeError) as error:
            raise ApplicationError(f"app={spec!r}: {error}") from None
    guess = nearest(function_name, _functions_of(module))
    raise ApplicationError(
        f"app={spec!r}: {module_name} has no function {function_name!r}: "
        + (f"did you mean {module_name}:{guess}?" if guess else "define `def setup(system)` there")
    )


def _functions_of(module: object) -> list[str]:
    """List the public functions that a module defines, without those it imports."""
    name = getattr(module, "__name__", "")
    return [
        key
        for key, value in vars(module).items()
        if key[0] != "_" and isinstance(value, FunctionType) and value.__module__ == name
    ]


async def set_up(
    application: Callable[[ActorSystem], object],
    spec: str,
    system: ActorSystem,
    signals: Signals,
) -> Lifespan:
    """Run the application's setup function up to its yield, if it has one.

    Any exception becomes an `ApplicationError`, except a cancellation that a signal caused.
    """
    from node.system.setup import Lifespan

    lifespan = Lifespan(application, system)
    try:
        await lifespan.start(signals.interrupting)
    except InterruptedBySignalError:
        raise
    except BaseException as error:
        if isinstance(error, asyncio.CancelledError) and signals.first is not None:
            raise
        raise _application_error(spec, "raised in its setup", error, application) from error
    return lifespan


def shutdown_error(spec: str, error: BaseException) -> ApplicationError:
    """Describe what a setup has raised after its yield."""
    return _application_error(spec, "failed after the yield of its setup", error)


def _application_error(
    spec: str, what: str, error: BaseException, application: object = None
) -> ApplicationError:
    """Build an error that points to the application's failing line."""
    from node.actors.supervision import failure_text

    logger.debug("the application failed", exc_info=error)
    text = f"{type(error).__name__}: {failure_text(error)}".removesuffix(": ")
    where = _raised_at(error) or _defined_at(application)
    advice = "--log-level debug shows the traceback"
    if isinstance(error, ModuleNotFoundError) and error.name in sys.stdlib_module_names:
        advice = f"this Python was built without {error.name}: use one that has it"
    if _is_django_query_on_loop(error):
        advice = (
            "a member imports and sets up the application on its event loop, where Django allows "
            "no query: move the query into a function, and call that in a blocking job, or with "
            f"`await asyncio.to_thread(function)` in an async setup or handler; {advice}"
        )
    return ApplicationError(f"app={spec!r} {what}: {text}{where}; {advice}")


def _is_django_query_on_loop(error: BaseException) -> bool:
    exceptions = sys.modules.get("django.core.exceptions")
    return exceptions is not None and isinstance(error, exceptions.SynchronousOnlyOperation)


def _raised_at(error: BaseException) -> str:
    """Return `, file:line` of the innermost application frame, or else of an installed package."""
    if isinstance(error, SyntaxError) and error.filename is not None:
        return f", {error.filename}:{error.lineno}"
    places, trace = [], error.__traceback__
    while trace is not None:
        places.append((trace.tb_frame.f_code.co_filename, trace.tb_lineno))
        trace = trace.tb_next
    installed = [place for place in places if "site-packages" in place[0]]
    others = [place for place in places if not place[0].startswith(NOT_APPLICATION)]
    own = [place for place in others if place not in installed]
    for file, line in (own or installed)[-1:]:
        return f", {file}:{line}"
    return ""


def _defined_at(application: object) -> str:
    """Return `, file:line` of a function's definition, or "" for other objects."""
    function = getattr(application, "__wrapped__", application)
    if not isinstance(function, FunctionType):
        return ""
    code = function.__code__
    return f", {code.co_filename}:{code.co_firstlineno}"
