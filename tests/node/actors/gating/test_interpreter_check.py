"""Each probe passes on this Python, and notices a simulated change in CPython or asyncio."""

import asyncio
import contextlib
import gc
import inspect
import os
import re
import subprocess
import sys
import textwrap
import types
from asyncio import tasks
from unittest.mock import AsyncMock

import pytest

from node import Actor, Settings, SettingsError
from node.actors.gating import interpreter_check
from node.actors.gating.interpreter_check import PROBES, check_interpreter, failed_assumptions
from node.base import interpreter
from node.testkit import World, WorldError

pytestmark = pytest.mark.asyncio_versions


@pytest.fixture(autouse=True)
def _probe_again():
    failed_assumptions.cache_clear()
    yield
    failed_assumptions.cache_clear()


def replaced(module, **functions):
    """Give only `node.base.interpreter` another `gc` or `sys`."""
    changed = types.SimpleNamespace(**vars(module) | functions)
    return lambda patch: patch.setattr(interpreter, module.__name__, changed)


def referents(change, of):
    def get_referents(*values):
        found = gc.get_referents(*values)
        return change(found) if of(values[0]) else found

    return replaced(gc, get_referents=get_referents)


def edited(function, old, new):
    """Edit the source of a function of the standard library."""

    def apply(patch):
        source, count = re.subn(old, new, textwrap.dedent(inspect.getsource(function)))
        assert count
        scope = {}
        exec(source, function.__globals__, scope)
        code = scope[function.__name__].__code__.replace(co_qualname=function.__qualname__)
        patch.setattr(function, "__code__", code)

    return apply


def renamed(old, *functions):
    """Rename a variable or an attribute."""

    def apply(patch):
        for function in functions:
            code = function.__code__
            names = {
                kind: tuple("renamed" if each == old else each for each in getattr(code, kind))
                for kind in ("co_names", "co_varnames", "co_cellvars")
            }
            patch.setattr(function, "__code__", code.replace(**names))

    return apply


def hidden(module, cls, attribute):
    """Remove an attribute from a class that is written in C."""
    changed = type(cls, (getattr(module, cls),), {attribute: property()})
    return lambda patch: patch.setattr(module, cls, changed)


def moved(name):
    """Move a function of `asyncio.tasks` out of that package."""
    function = getattr(tasks, name)
    copy = types.FunctionType(function.__code__, vars(tasks) | {"__name__": "_tasks"})
    copy.__defaults__, copy.__kwdefaults__ = function.__defaults__, function.__kwdefaults__
    return lambda patch: patch.setattr(tasks, name, copy)


def methods(cls):
    return filter(inspect.isfunction, vars(cls).values())


def without_routines(found):
    return [each for each in found if not inspect.isroutine(each)]


def is_wrapper(value):
    return type(value).__name__ == "async_generator_asend"


FRAMES_ARE_TRACKED = replaced(gc, is_tracked=lambda it: inspect.isframe(it) or gc.is_tracked(it))
REFERENTS_ARE_REVERSED = referents(lambda found: found[::-1], of=inspect.iscoroutine)
CHANGES = [
    ("returned calls", FRAMES_ARE_TRACKED),
    ("returned calls", replaced(gc, is_tracked=lambda it: not inspect.isframe(it))),
    ("task starters", moved("create_task")),
    ("task awaiters", moved("shield")),
    ("task awaiters", renamed("_children", *methods(tasks._GatheringFuture))),
    ("attributes", referents(lambda _: [], of=lambda it: type(it) is asyncio.Queue)),
    ("attributes", replaced(gc, is_tracked=lambda it: type(it) is not tuple and gc.is_tracked(it))),
    ("stacks", referents(lambda _: [], of=is_wrapper)),
    ("cleanup", REFERENTS_ARE_REVERSED),
    ("with blocks", referents(without_routines, of=inspect.iscoroutine)),
    (
        "with blocks",
        renamed(
            "_exit_callbacks",
            *methods(contextlib._BaseExitStack),
            *methods(contextlib.AsyncExitStack),
        ),
    ),
    ("task joiners", renamed("_parent_task", *methods(asyncio.TaskGroup))),
    ("task joiners", renamed("timeout", tasks.wait_for)),
    ("task joiners", moved("ensure_future")),
    ("timed waits", renamed("timeout_handle", tasks._wait)),
    ("timers", moved("sleep")),
    (
        "timers",
        edited(tasks.sleep, r"future, result\)", "future, result, context=contextvars.Context())"),
    ),
    (
        "timers",
        edited(
            asyncio.Timeout.reschedule,
            r"when, self._on_timeout",
            "when, lambda: self._on_timeout()",
        ),
    ),
    ("overdue timeouts", edited(asyncio.Timeout.reschedule, r"call_soon\(", "call_at(when, ")),
    ("awaited futures", hidden(tasks, "Task", "_fut_waiter")),
    ("awaited futures", renamed("fs", tasks._wait)),
    ("awaited futures", renamed("_tasks", *methods(asyncio.TaskGroup))),
    ("unretrieved errors", hidden(asyncio.futures, "Future", "_log_traceback")),
    ("reference counts", replaced(sys, getrefcount=lambda _: 1)),
    ("running code", replaced(sys, _getframe=lambda depth: sys._getframe(depth))),
]


async def test_every_assumption_holds_and_the_callers_task_goes_on(caplog):
    before = asyncio.current_task(), asyncio.get_running_loop(), sys.get_asyncgen_hooks()
    assert failed_assumptions() == ()
    assert before == (asyncio.current_task(), asyncio.get_running_loop(), sys.get_asyncgen_hooks())
    await asyncio.sleep(0)
    assert not caplog.records


async def test_an_applications_mocks_and_tracer_fail_no_probe(monkeypatch):
    tracer = sys.gettrace()
    with monkeypatch.context() as patch:
        for name in ("sleep", "create_task", "gather", "wait", "wait_for", "shield", "timeout"):
            patch.setattr(asyncio, name, AsyncMock())
        sys.settrace(lambda *_: None)
        try:
            assert failed_assumptions() == ()
        finally:
            sys.settrace(tracer)


async def test_the_python_futures_that_nest_asyncio_installs_fail_no_probe(monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(asyncio, "Future", asyncio.futures._PyFuture)
        patch.setattr(asyncio.futures, "Future", asyncio.futures._PyFuture)
        assert failed_assumptions() == ()


async def test_the_refusal_of_a_patched_asyncio_names_that_cause(monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(asyncio, "current_task", lambda: None)  # as under nest_asyncio
        with pytest.raises(SettingsError, match="nest_asyncio"):
            check_interpreter(Settings(), has_lease=True)


def test_each_listed_assumption_has_a_probe_and_a_simulated_change():
    listed = re.findall(r"^- \*(.+?)\*:", interpreter.__doc__, re.MULTILINE)
    assert listed == list(PROBES) == list(dict(CHANGES))


@pytest.mark.parametrize(("name", "change"), CHANGES, ids=[name for name, _ in CHANGES])
async def test_a_probe_notices_its_change(name, change, monkeypatch):
    with monkeypatch.context() as patch:
        change(patch)
        assert name in failed_assumptions()


@pytest.mark.parametrize(
    "options",
    [{}, {"downing": "keep-oldest"}, {"protection": "none", "lease": "sqlite:leases.db"}],
)
def test_a_protected_member_refuses_to_start_if_tasks_could_escape(options, monkeypatch):
    FRAMES_ARE_TRACKED(monkeypatch)
    with (
        pytest.raises(WorldError, match=r"returned calls.*--allow-unsupported-python"),
        World(nodes="a", settings=Settings(**options)) as world,
    ):
        world.until_all_up()


@pytest.mark.parametrize("options", [{}, {"protection": "none", "allow_unsupported_python": True}])
def test_a_member_refuses_threads_that_inherit_their_context(options, monkeypatch):
    flags = types.SimpleNamespace(thread_inherit_context=1)
    monkeypatch.setattr(interpreter_check, "sys", types.SimpleNamespace(flags=flags))
    with (
        pytest.raises(WorldError, match="PYTHON_THREAD_INHERIT_CONTEXT=0"),
        World(nodes="a", settings=Settings(**options)) as world,
    ):
        world.until_all_up()


@pytest.mark.slow
@pytest.mark.parametrize("inherits", [0, 1])
def test_the_named_variable_decides_whether_a_member_starts(inherits):
    program = "from node.testkit import World\nwith World(nodes='a') as world: world.until_all_up()"
    variables = os.environ | {"PYTHON_THREAD_INHERIT_CONTEXT": str(inherits)}
    command = [sys.executable, "-c", program]
    done = subprocess.run(command, env=variables, capture_output=True, text=True, timeout=120)
    assert (done.returncode, "INHERIT_CONTEXT=0" in done.stderr) == (inherits, bool(inherits))


async def test_a_local_system_only_warns(monkeypatch, caplog):
    FRAMES_ARE_TRACKED(monkeypatch)
    check_interpreter(Settings())
    assert "returned calls" in caplog.records[0].failed_checks


def test_a_singleton_with_its_own_lease_is_refused_too(monkeypatch, tmp_path):
    async def start(system):
        await system.cluster.singleton.start(
            actor=Actor, type_name="one", lease=f"sqlite:{tmp_path}/l.db"
        )

    FRAMES_ARE_TRACKED(monkeypatch)
    with World(nodes="a", settings=Settings(protection="none")) as world:
        system = world.until_all_up().system()
        with pytest.raises(SettingsError, match="returned calls"):
            world.run(start(system))


@pytest.mark.parametrize(
    ("change", "options", "failed"),
    [
        (FRAMES_ARE_TRACKED, {"protection": "none"}, "returned calls"),
        (
            FRAMES_ARE_TRACKED,
            {"protection": "downing", "allow_unsupported_python": True},
            "returned calls",
        ),
        (REFERENTS_ARE_REVERSED, {"protection": "downing"}, "cleanup"),
    ],
)
def test_any_other_member_warns_and_starts(change, options, failed, monkeypatch, caplog):
    change(monkeypatch)
    with World(nodes="a", settings=Settings(**options)) as world:
        world.until_all_up()
    [record] = [each for each in caplog.records if hasattr(each, "failed_checks")]
    assert failed in record.failed_checks
