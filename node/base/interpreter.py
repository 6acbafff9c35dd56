"""Answer the questions for which Python has no API, from CPython's and asyncio's internals.

No other module reads live frames, reference counts, the collector's graph or the private state of
tasks. When such a detail changes, most reads give a wrong answer instead of an error, so
`node.actors.gating.interpreter_check` tests each assumption at startup, under the name that it has
here.

Without these, a task can run beside the next instance of its actor:

- *returned calls*: the collector tracks a frame only once its call has returned.
- *task starters*: only the frames of asyncio and `_AGENTS` lie between `loop.create_task` and the
  code that wants the task. A coroutine's frame has its arguments before it starts. The eager task
  factory is a closure over the task constructor.
- *task awaiters*: `TaskGroup`, `shield` and `wait` call a task's `add_done_callback` from their own
  modules, and the future of `gather` lists its `_children`.
- *attributes*: an object's referents lead to its attributes. The collector tracks each task, and
  whatever holds one.

The others affect cleanup, timeouts, jobs, initial states and diagnostics:

- *stacks*: a suspended call names what it awaits, and a wrapper has the call among its referents.
- *cleanup*: the last referent of a suspended call is the exception that it is handling.
- *with blocks*: its referents include the exit method of each open block. `contextlib` keeps what
  it has entered in `gen` and `_exit_callbacks`.
- *task joiners*: a method of `TaskGroup` starts its tasks, and the group knows its `_parent_task`.
  `wait_for` starts a task itself only if its `timeout` is not positive.
- *timed waits*: `wait` has the variables `timeout_handle` and `waiter`. `wait_for` uses `timeout`.
- *timers*: `sleep`, `wait` and `timeout` set their timers themselves, without a context. The
  callback is a method of the timeout or takes the future first, and works if it is called early.
  `_callback`, `_args`, `_task` and `_callbacks` lead from a timer to its task.
- *overdue timeouts*: a `timeout` whose deadline has passed expires in the loop's next iteration.
- *awaited futures*: a task waits for its `_fut_waiter`, `wait` for its `fs`, a task group for its
  `_tasks`, and a semaphore's user in `Semaphore.acquire`.
- *unretrieved errors*: a task's `_log_traceback` is true until its exception has been retrieved.
- *reference counts*: each referent or variable accounts for one reference in `sys.getrefcount`.
- *running code*: each running call has a frame, which shows its module and its variables.
"""

import asyncio
import contextlib
import functools
import gc
import inspect
import itertools
import sys
import traceback
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from types import (
    AsyncGeneratorType,
    CellType,
    CoroutineType,
    FrameType,
    FunctionType,
    GeneratorType,
    MethodType,
)
from typing import Any, Literal, NamedTuple, NewType

from node.errors import AuthorityLost

Call = Any
"""A coroutine, generator or async generator."""
Invocation = NewType("Invocation", object)
"""One call of an async function, to be passed to `has_returned`."""

SCALARS = frozenset({type(None), bool, int, float, str, bytes})
_CALLS = (CoroutineType, GeneratorType, AsyncGeneratorType)
_PREFIXES = {CoroutineType: "cr", GeneratorType: "gi", AsyncGeneratorType: "ag"}
_RAISE_LATER = ("__aexit__", "greenlet_spawn")  # of task groups, and of SQLAlchemy
# Monitoring agents wrap asyncio's functions here. `gating.wrappers` warns of any other wrapper.
_AGENTS = ("opentelemetry.instrumentation.asyncio", "ddtrace.profiling._asyncio", "wrapt.wrappers")
_WRAPT_PARAMETERS = ("instance", "args", "kwargs")  # They follow the wrapped function.
_ASYNC = inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR
_LOOP_MODULES = ("asyncio.events", "asyncio.base_events", "asyncio.runners")
_CLOSES_MAX = 3
_CONTEXTS_MAX = 100
_IGNORED_ON_CLOSE = (Exception, BaseExceptionGroup, asyncio.CancelledError, AuthorityLost)
_STACK_MAX = 1_000
_EXITS = ("__exit__", "__aexit__")
_BUILT_IN = 1 << 8  # Py_TPFLAGS_IMMUTABLETYPE, which no class statement sets


class Location(NamedTuple):
    """A line of code. `function` is a qualified name."""

    module: str
    function: str
    file: str
    line: int

    @property
    def is_sleep(self) -> bool:
        """Whether the line is in `asyncio.sleep`."""
        return (self.module, self.function) == ("asyncio.tasks", "sleep")


def location(frame: FrameType) -> Location:
    """Return the line that a frame has reached."""
    code = frame.f_code
    return Location(_module_of(frame), code.co_qualname, code.co_filename, frame.f_lineno)


def _module_of(frame: FrameType) -> str:
    return str(frame.f_globals.get("__name__", ""))


def _is_asyncio(frame: FrameType) -> bool:
    return str(frame.f_globals.get("__name__")).startswith("asyncio.")


def _is_own(frame: FrameType) -> bool:
    return _module_of(frame).startswith("node.")


def _is_async(frame: FrameType) -> bool:
    return bool(frame.f_code.co_flags & _ASYNC)


def _self_of(frame: FrameType | None) -> object:
    """Return the frame's `self`, which it may have from an enclosing method, or first argument."""
    if frame is None:
        return None
    code = frame.f_code
    if "self" in code.co_freevars:
        return frame.f_locals.get("self")
    return frame.f_locals.get(code.co_varnames[0]) if code.co_argcount else None


# Running code. A `depth` of 1 is the caller of the function that asks.


def caller(depth: int) -> Location:
    """Return the line from which the asking function was called, `depth` calls up."""
    return location(sys._getframe(depth + 1))


def variables_of_caller() -> Mapping[str, Any]:
    """Return the local variables of the code that called the asking function."""
    return sys._getframe(2).f_locals


def variables_around_class(depth: int) -> dict[str, Any]:
    """Return the variables beside the class statement that is running, unless they are globals."""
    frame = sys._getframe(depth + 1)
    while frame.f_code.co_name in ("__init_subclass__", "__new__") and frame.f_back is not None:
        frame = frame.f_back
    return {} if frame.f_locals is frame.f_globals else dict(frame.f_locals)


def is_called_by_generator(depth_max: int) -> bool:
    """Return whether one of the asking function's nearest callers is a generator."""
    nearest = itertools.islice(traceback.walk_stack(sys._getframe(1)), depth_max + 1)
    return any(frame.f_code.co_flags & inspect.CO_GENERATOR for frame, _ in nearest)


def package_of_callback(frame: FrameType | None) -> str:
    """Return the package of the function that the event loop has called on the way to `frame`."""
    package = "asyncio"
    while frame is not None and _module_of(frame) not in _LOOP_MODULES:
        package = _module_of(frame).partition(".")[0]
        frame = frame.f_back
    return package


def running_in(thread_id: int, calls_max: int) -> str:
    """Return the innermost calls of another thread as text. No other function reads its frames.

    That thread keeps running, so its variables are never read: `f_locals` can run finalizers, and
    writes to the frame.
    """
    lines: list[tuple[str, int, str, None]] = []
    frame = sys._current_frames().get(thread_id)
    while frame is not None and len(lines) < calls_max:
        code = frame.f_code
        lines.append((code.co_filename, frame.f_lineno or 0, code.co_name, None))
        frame = frame.f_back
    return "".join(traceback.format_list(lines[::-1]))


def user_of_asyncio(depth: int) -> tuple[object, bool, Invocation | None]:
    """Describe the nearest caller outside asyncio, such as the code that starts a task.

    Return its `self` or first argument, whether it is a method, and the async call in which it
    runs. For `__aenter__`, that is the call with the `async with`.
    """
    frame: FrameType | None = sys._getframe(depth + 1)
    while frame and (
        _is_asyncio(frame) or frame.f_code.co_name == "<genexpr>" or _module_of(frame) in _AGENTS
    ):
        frame = frame.f_back
    subject = _self_of(frame)
    is_method = frame is not None and frame.f_code.co_varnames[:1] == ("self",)
    while frame and (not _is_async(frame) or frame.f_code.co_name == "__aenter__"):
        frame = frame.f_back
    return subject, is_method, Invocation(frame) if frame else None


def joiner_of_new_task() -> object:
    """Tell the task hook which task joins a new one, through a task group or `wait_for`.

    For a group, that is the task with the `async with`, which need not be the current one.
    Return None for a task that anything else starts.
    """
    callers = _callers()
    # The search ends at the first coroutine, whose callers only await it or start it eagerly.
    for frame in itertools.dropwhile(lambda each: _is_own(each) and not _is_async(each), callers):
        if not _module_of(frame).startswith(("asyncio.", "anyio.", *_AGENTS)):
            break
        function = frame.f_code.co_qualname
        if function.startswith("TaskGroup."):
            return _host_of(_self_of(frame))
        if function == "wait_for" and _has_own_task(frame):
            return asyncio.current_task()
        if _is_async(frame):
            break
    return None


def _host_of(group: object) -> object:
    """Return the task that has entered a task group of asyncio or anyio."""
    scope = getattr(group, "cancel_scope", None)
    return getattr(group, "_parent_task", None) or getattr(scope, "_host_task", None)


def _has_own_task(wait_for: FrameType) -> bool:
    """Otherwise `wait_for` just awaits its coroutine, which has no frame if it is compiled."""
    timeout = wait_for.f_locals.get("timeout")
    return timeout is not None and timeout <= 0


def starter_of_new_task(module: str) -> Location | None:
    """Tell the task hook which line starts a task. Prefer one in the package of `module`."""

    def is_plumbing(frame: FrameType) -> bool:
        return _is_own(frame) or _module_of(frame).startswith(("asyncio.", *_AGENTS))

    callers = itertools.dropwhile(is_plumbing, _callers())
    frames = list(itertools.takewhile(lambda each: not is_plumbing(each), callers))
    package = module.partition(".")[0]
    preferred = (each for each in frames if _module_of(each).partition(".")[0] == package)
    return next(map(location, itertools.chain(preferred, frames)), None)


def _callers() -> Iterator[FrameType]:
    """Yield the running calls, from the one that iterates over this generator outwards."""
    frame: FrameType | None = sys._getframe(1)
    while frame is not None:
        yield frame
        frame = frame.f_back


def has_returned(call: Invocation) -> bool:
    """Return whether a call is over, as opposed to running or suspended."""
    return gc.is_tracked(call)  # until then, the collector reaches its variables through the call


def how_awaited() -> tuple[Literal["group", "shield", "wait", "other"], object]:
    """Tell a task's `add_done_callback` what has called it, and the task group if there is one.

    "wait" includes `gather` and `as_completed`.
    """
    frame = sys._getframe(2)
    function = frame.f_code.co_qualname
    if function.startswith("TaskGroup."):  # of asyncio or anyio
        return "group", _self_of(frame)
    if frame.f_globals is not vars(asyncio.tasks):
        return "other", None
    return "shield" if function == "shield" else "wait", None


# Suspended coroutines


def stack_of(coroutine: object) -> list[Call]:
    """Return the coroutine, the call it awaits, the call that one awaits, and so on."""
    stack: list[Call] = []
    call: Any = coroutine
    for _ in range(_STACK_MAX):
        kind = type(call)
        if kind is CoroutineType:
            stack.append(call)
            call = call.cr_await
        elif call is None:
            break
        elif kind is GeneratorType or kind is AsyncGeneratorType:
            stack.append(call)
            call = call.gi_yieldfrom if kind is GeneratorType else call.ag_await
        else:
            # `anext()` and `__await__()` return wrappers that do not expose what they wrap.
            wrapper, call = call, None
            for each in gc.get_referents(wrapper):
                if isinstance(each, _CALLS):
                    call = each
                    break
    return stack


def _innermost_frame(stack: list[Call]) -> FrameType | None:
    """Return the frame of the last coroutine on a stack."""
    for call in reversed(stack):
        if type(call) is CoroutineType:
            return call.cr_frame
    return None


def _frame_of(call: object) -> FrameType | None:
    """Return the frame of a call, or None if the call has finished or has no Python frame."""
    frame: FrameType | None = getattr(call, f"{_PREFIXES.get(type(call), 'cr')}_frame", None)
    return frame


def await_chain(coroutine: object) -> list[object]:
    """Return a coroutine and the objects that it awaits, down to a future or a wrapper."""
    chain: list[object] = []
    while coroutine is not None:
        chain.append(coroutine)
        inner = getattr(coroutine, "cr_await", None)
        coroutine = inner if inner is not None else getattr(coroutine, "gi_yieldfrom", None)
    return chain


def _frames_of(stack: list[Call]) -> list[FrameType]:
    return list(filter(None, map(_frame_of, stack)))


def suspended_at(coroutine: object) -> list[Location]:
    """Return the line at which each call on a coroutine's stack waits, outermost first."""
    return list(map(location, _frames_of(stack_of(coroutine))))


def arguments_of(coroutine: object, starter: object = None) -> Mapping[str, Any]:
    """Return the arguments and closure variables of a coroutine that has not started.

    For a decorator's coroutine, they include the arguments that it passes on. The static and class
    methods of `starter` get no `self`, as without a decorator.
    """
    call = coroutine
    while (frame := _frame_of(call)) and _module_of(frame) in _AGENTS and "coro" in frame.f_locals:
        call = frame.f_locals["coro"]  # OpenTelemetry wraps each task's coroutine.
    if frame is None:
        return {}
    code, variables = frame.f_code, frame.f_locals
    name = getattr(call, "__qualname__", code.co_qualname)
    has_self = code.co_varnames[:1] == ("self",)
    if name != code.co_qualname:  # `functools.wraps` has given it the decorated function's name.
        is_own = any(name.rpartition(".")[0] == cls.__qualname__ for cls in type(starter).__mro__)
        is_method = has_self or ("." in name.rpartition("<locals>.")[2] and not is_own)
        passed = code.co_varnames[code.co_argcount + code.co_kwonlyargcount :][:2]
    elif code.co_varnames[has_self + 1 : code.co_argcount][-3:] == _WRAPT_PARAMETERS:
        instance = variables.get("instance")
        is_method = instance is not None and instance is not type(starter)
        passed = _WRAPT_PARAMETERS[1:]
    else:
        return variables
    found = dict(variables)
    for each in map(variables.get, passed):
        values = each.values() if type(each) is dict else each if type(each) is tuple else ()
        found |= {f"*{id(value)}": value for value in values}
    if not is_method:
        found["*self"] = found.pop("self", None)  # This `self` is the decorator's.
    elif call is not coroutine:  # Without an agent, programs may rely on this task's being gated.
        found.setdefault("self", None)
    return found


def methods_on(stack: list[Call], module: str) -> list[tuple[str, object]]:
    """Return the qualified name and the `self` of each call of a module's code on a stack."""
    frames = [frame for frame in _frames_of(stack) if _module_of(frame) == module]
    return [(frame.f_code.co_qualname, _self_of(frame)) for frame in frames]


def local_objects(coroutines: Iterable[object]) -> set[int]:
    """Return the ids of the variables on these stacks, except asyncio's and modules' globals."""
    frames = (frame for each in coroutines for frame in _frames_of(stack_of(each)))
    own = [frame for frame in frames if not _is_asyncio(frame)]
    modules = {id(frame.f_globals): frame.f_globals for frame in own}
    shared = {id(value) for each in modules.values() for value in each.values()}
    return {id(value) for frame in own for value in frame.f_locals.values()} - shared


def blocked_on(coroutine: object) -> tuple[Literal["semaphore", "tasks", "signal", "other"], Any]:
    """Return which of asyncio's primitives a coroutine is suspended in.

    "semaphore" comes with the semaphore, and "tasks" with the futures that were given to `wait`.
    "signal" is an event, lock or queue, or a library's task group. A sleep counts as "other".
    """
    frames = _frames_of(stack_of(coroutine))
    if frames and _module_of(frames[-1]) == "asyncio.futures":
        frames.pop()  # nest_asyncio installs the futures that are written in Python
    if not frames or (at := location(frames[-1])).is_sleep:
        return "other", None
    if (at.module, at.function) == ("asyncio.locks", "Semaphore.acquire"):
        return "semaphore", _self_of(frames[-1])
    if at.module in ("asyncio.tasks", "asyncio.taskgroups"):
        return "tasks", frames[-1].f_locals.get("fs", ())
    if at.module in ("asyncio.locks", "asyncio.queues") or at.function.startswith("TaskGroup."):
        return "signal", None
    return "other", None


def is_cleaning_up(coroutine: object, cancelled: list[Call]) -> bool:
    """Return True while a coroutine handles a cancellation, and False once it has swallowed it.

    `cancelled` is the stack into which the cancellation was thrown. It is being handled while the
    coroutine is suspended in an `except`, `finally` or `__aexit__` that the cancellation entered,
    or in a call that is known to store it and raise it later.
    """
    if any(_handles_cancellation(call) for call in stack_of(coroutine)):
        return True
    catcher = next(filter(None, map(_frame_of, reversed(cancelled))), None)
    return catcher is not None and catcher.f_code.co_name in _RAISE_LATER


def _handles_cancellation(call: Call) -> bool:
    # A suspended call reports the exception it is handling to the garbage collector last.
    error = gc.get_referents(call)[-1]
    for _ in range(_CONTEXTS_MAX):
        if not isinstance(error, BaseException):
            break
        if isinstance(error, asyncio.CancelledError | AuthorityLost):
            return True
        if isinstance(error, BaseExceptionGroup) and error.subgroup(AuthorityLost) is not None:
            return True
        error = error.__context__
    return False


def finish_closing(stack: list[Call]) -> None:
    """Close again each coroutine that awaited while it was handling `GeneratorExit`.

    The second `GeneratorExit` leaves the `except` or `finally` block, so outer blocks get to run.
    """
    for call in reversed(stack):
        for _ in range(_CLOSES_MAX):
            if type(call) is not CoroutineType or not call.cr_suspended:
                break
            if not isinstance(gc.get_referents(call)[-1], GeneratorExit):
                break
            with contextlib.suppress(*_IGNORED_ON_CLOSE):
                call.close()


def entered(stack: list[Call]) -> list[object]:
    """Return the managers of the open `with` blocks on a stack, and those they have entered."""
    managers = _managers_in(gc.get_referents(*stack))
    for manager in itertools.islice(managers, _STACK_MAX):  # grows while it is read
        if type(manager).__module__ == "contextlib":
            managers += _managers_in(_held_by(manager))
    return managers


def _managers_in(held: list[Any]) -> list[object]:
    """Return the managers whose exit methods are among the referents of some calls.

    Each queued resumption pays for this, so the variables that are not callable are skipped in C.
    """
    managers = []
    for index in itertools.compress(itertools.count(), map(callable, held)):
        each = held[index]
        if type(each) is FunctionType:
            # A `with` block keeps its exit method as two values: its function, then its manager.
            if each.__name__ in _EXITS and index + 1 < len(held):
                following = held[index + 1]
                if _defined_by(type(following), each.__name__) is each:
                    managers.append(following)
        elif type(each) is MethodType and getattr(each, "__name__", "") in _EXITS:
            managers.append(each.__self__)
    return managers


def _defined_by(kind: type, name: str) -> object:
    """Return an attribute of a class without calling a descriptor, or None."""
    for base in kind.__mro__:
        if name in (attributes := vars(base)):
            return attributes[name]
    return None


def _held_by(manager: Any) -> list[object]:
    """Return the referents of a `contextlib` manager's generator, or an exit stack's callbacks."""
    if hasattr(manager, "gen"):
        return gc.get_referents(*stack_of(manager.gen))
    return [callback for _, callback in getattr(manager, "_exit_callbacks", ())]


def expired_timeouts(coroutine: object) -> int:
    """Return how many expired `asyncio.timeout` blocks a suspended coroutine is inside."""
    managers = entered(stack_of(coroutine))
    return sum(type(each) is asyncio.Timeout and each.expired() for each in managers)


def timed_wait(stack: list[Call]) -> tuple[Any, asyncio.Future[None]] | None:
    """Return the timer of a `wait`, and the future that it ends.

    While its timer runs, such a call awaits that future itself, so it is the last coroutine.
    """
    frame = _innermost_frame(stack)
    if frame is None or frame.f_code.co_name != "_wait" or not _is_asyncio(frame):
        return None
    timer, waiter = frame.f_locals.get("timeout_handle"), frame.f_locals.get("waiter")
    if waiter is None or waiter.done() or not hasattr(timer, "when"):
        return None
    return timer, waiter


# Tasks and timers


def awaited_by(task: object) -> Any:
    """Return the future that a task waits for, or None if the task is running or about to."""
    return getattr(task, "_fut_waiter", None)


def gathered(future: object) -> list[object]:
    """Return the children of a `gather`; empty for any other future."""
    return getattr(future, "_children", []) if type(future).__name__ == "_GatheringFuture" else []


def needed_by(task: object, coroutine: object, modules: tuple[str, ...]) -> list[object]:
    """Return the objects that a task may be waiting for, also through `gather`, `wait` or a group.

    They include every variable of the calls on its stack whose modules start with one of `modules`.
    """
    values = [awaited_by(task)]
    for call in stack_of(coroutine):
        if (frame := _frame_of(call)) and _module_of(frame).startswith(modules):
            values += gc.get_referents(call)
    for value in values:  # grows while it is read
        if isinstance(value, asyncio.TaskGroup):
            values += getattr(value, "_tasks", ())
        elif type(value) is set:
            values += (each for each in value if isinstance(each, asyncio.Task))
        else:
            values += gathered(value)
    return values


def has_unretrieved_error(task: object) -> bool:
    """Return whether a finished task has an exception that no code has asked for."""
    return getattr(task, "_log_traceback", True)


def eager_constructor(factory: Any) -> Any:
    """Return the task constructor of one of asyncio's eager factories, or None for any other."""
    # ddtrace replaces the code of the ready-made factory, and keeps its closure.
    code = asyncio.create_eager_task_factory(asyncio.Task).__code__
    is_eager = getattr(factory, "__code__", None) in (code, asyncio.eager_task_factory.__code__)
    return factory.__closure__[0].cell_contents if is_eager else None


def with_constructor(factory: Any, constructor: object) -> Any:
    """Copy an eager factory around another task constructor.

    anyio recognizes the factory by its code, which ddtrace replaces, so the copy keeps that code.
    """
    closure = (CellType(constructor), *factory.__closure__[1:])
    copy = FunctionType(factory.__code__, factory.__globals__, closure=closure)
    copy.__kwdefaults__ = factory.__kwdefaults__
    return copy


def only_sleeps(task: asyncio.Task[Any]) -> bool:
    """Return whether a task was created directly from `asyncio.sleep`."""
    return getattr(task.get_coro(), "cr_code", None) is asyncio.tasks.sleep.__code__


def ended_by(callback: object, args: tuple[object, ...], default: object = None) -> Any:
    """Return the timeout or the future that a timer with this callback and arguments ends."""
    return getattr(callback, "__self__", args[0] if args else default)


def callback_of(timer: Any) -> Any:
    """Return the function that an `asyncio.TimerHandle` calls, without `partial` wrappers."""
    callback = timer._callback
    while isinstance(callback, functools.partial):
        callback = callback.func
    return callback


def task_woken_by(timer: Any) -> asyncio.Task[Any] | None:
    """Return the task whose `asyncio.timeout`, `sleep` or `wait` has set this timer."""
    task: object = None
    if isinstance(owner := getattr(callback_of(timer), "__self__", None), asyncio.Timeout):
        task = owner._task  # type: ignore[attr-defined]
    elif timer._args and isinstance(future := timer._args[0], asyncio.Future):
        task = next((getattr(wake, "__self__", None) for wake, _ in future._callbacks or ()), None)
    return task if isinstance(task, asyncio.Task) else None


# Objects


def is_async(value: object) -> bool:
    """Return whether `value` is an `async def` function, or a function that wraps one."""
    for _ in range(_CONTEXTS_MAX):
        if not hasattr(type(value), "__get__") or not inspect.isfunction(value):
            return False
        if value.__code__.co_flags & _ASYNC or inspect.iscoroutinefunction(value):
            return True
        value = getattr(value, "__wrapped__", None)
    return False


def is_built_in(kind: type) -> bool:
    """Return whether a class is implemented in C rather than by a class statement."""
    return bool(kind.__flags__ & _BUILT_IN)


def parts_of(value: Any) -> list[object]:
    """Return a dict's keys and values, or what another object refers to, without running its code.

    Attributes may come as one dict. A function's parts are its closure and its defaults.
    """
    if issubclass(type(value), dict):
        return [*dict.values(value), *dict.keys(value)]
    if type(value) is FunctionType:
        return [value.__closure__, value.__defaults__, value.__kwdefaults__]
    return gc.get_referents(value)


def possible_holders(values: Iterable[object]) -> Iterator[object]:
    """Leave out the values that can neither be nor hold a task, such as a tuple of numbers."""
    return filter(gc.is_tracked, values)


def owned_by(root: object) -> set[int]:
    """Return the ids of the objects that only `root` keeps alive. A cycle counts as shared."""
    met: dict[int, object] = {0: object()}  # the first shows what counting itself adds
    references = Counter[int]()
    owned: set[int] = set()
    level = [root]
    while level:
        keys = _meet(level, met)
        references.update(keys)
        overhead = sys.getrefcount(met[0])
        found = {key for key in keys if sys.getrefcount(met[key]) - overhead == references[key]}
        owned |= found
        level = [met[key] for key in found]
    return owned


def _meet(level: list[object], met: dict[int, object]) -> list[int]:
    """Add the parts of `level` to `met`, and return their ids. No variable may outlast this."""
    parts = [each for each in gc.get_referents(*level) if type(each) not in SCALARS]
    met.update(zip(map(id, parts), parts, strict=True))
    return list(map(id, parts))


def is_only_in(holder: tuple[Any, ...]) -> bool:
    """Return whether nothing but this tuple refers to its first item."""
    alone = (object(),)  # the count includes temporary references, which vary with the version
    return sys.getrefcount(holder[0]) == sys.getrefcount(alone[0])
