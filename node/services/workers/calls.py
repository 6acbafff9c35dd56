"""The pickled form of a call and of its outcome. The simulator uses it too."""

import contextlib
import functools
import inspect
import os
import pickle
import struct
import traceback
from typing import Any

from node.services.workers.errors import WorkerError, WorkerTraceback

HEADER = struct.Struct("Qd")  # the size of the pickle that follows, and when that was made
_RULE = (
    "a worker needs a plain def at the top level of an importable module, and arguments that can "
    "be pickled, such as ids and paths, and not an actor, its `run` or a lazy query"
)


def name_of(call: functools.partial[Any]) -> str:
    """Return the name of a call's function, for errors."""
    return getattr(call.func, "__qualname__", type(call.func).__name__)


def request_for(call: functools.partial[Any]) -> bytes:
    """Pickle a call. Raises `TypeError` if no worker could make it."""
    if inspect.iscoroutinefunction(call):
        raise TypeError(f"{name_of(call)} is async: {_RULE}")
    if getattr(call.func, "__module__", "") == "__main__":
        raise TypeError(f"{name_of(call)} is defined in the main script: {_RULE}")
    try:
        return pickle.dumps(call)
    except Exception as error:
        raise TypeError(
            f"cannot pickle the call of {name_of(call)} ({summary_of(error)}): {_RULE}"
        ) from error


def reply_to(request: bytes) -> bytes:
    """Make a pickled call. The reply has its result, or its error with a summary and traceback."""
    pid = os.getpid()
    try:
        return _result_of(request)
    except BaseException as error:
        if isinstance(error, KeyboardInterrupt) or os.getpid() != pid:  # a fork keeps its exit code
            raise
        return pickle.dumps((_pickled(error), summary_of(error), traceback.format_exc()))


def reply_with(result: object) -> bytes:
    """Return the reply to a call that has succeeded."""
    return pickle.dumps((result, "", ""))


def _pickled(error: BaseException) -> bytes:
    """Pickle an error in the first form that keeps its text, or else in any that loads."""
    loadable = b""
    for form in (error, _WithoutConstructor(error)):
        with contextlib.suppress(Exception):
            pickled = pickle.dumps(form)
            copy = pickle.loads(pickled)
            loadable = loadable or pickled
            if str(copy) == str(error):
                return pickled
    return loadable


class _WithoutConstructor:
    """By default, pickle passes an error's `args` to a constructor that may expect other ones."""

    def __init__(self, error: BaseException) -> None:
        self._error = error

    def __reduce__(self) -> tuple[Any, ...]:
        return _blank, (type(self._error),), {**vars(self._error), "args": self._error.args}


def _blank(cls: type[BaseException]) -> BaseException:
    return cls.__new__(cls)


def _result_of(request: bytes) -> bytes:
    try:
        call = pickle.loads(request)
    except Exception as error:
        raise TypeError(f"the worker cannot load a call ({summary_of(error)}): {_RULE}") from error
    result = call()
    try:
        return reply_with(result)
    except Exception as error:
        raise WorkerError(
            f"cannot pickle the result of {name_of(call)} ({summary_of(error)}): return plain data"
        ) from error


def outcome_of(reply: bytes | bytearray, name: str) -> Any:
    """Return the result in a reply, or raise its error with the worker's traceback as the cause."""
    try:
        value, summary, trace = pickle.loads(reply)
    except Exception as error:
        raise WorkerError(
            f"cannot unpickle the result of {name} ({summary_of(error)}): return plain data"
        ) from error
    if not trace:
        return value
    raise _error_from(value, name, summary) from WorkerTraceback(f"\n{trace.rstrip()}")


def _error_from(pickled: bytes, name: str, summary: str) -> Exception:
    with contextlib.suppress(Exception):
        if isinstance(error := pickle.loads(pickled), Exception):  # `SystemExit` would end a member
            return error
    return WorkerError(f"{name} raised an exception that cannot leave its worker: {summary}")


def summary_of(error: BaseException) -> str:
    """Return an error's type and text, without its notes or source line."""
    lines = traceback.format_exception_only(error)
    return next(line for line in lines if not line.startswith(" ")).strip()
