"""A setup may yield once, wherever one is accepted."""

import asyncio
import contextlib
import contextvars
import os
import signal
import subprocess
import sys

import pytest

from node import Actor, Settings, embed
from node.system.setup import SetupError
from node.testkit import World, WorldError

LOCAL = Settings(port=0, found=True)
RUN = ["opened", "actor started", "actor stopped", "closed"]
POOL = contextvars.ContextVar("pool")


class User(Actor):
    def __init__(self, log):
        self.log = log
        log.append("actor started")

    def post_stop(self, reason):
        self.log.append("actor stopped")


def forms(log):
    def begin(system):
        log.append("opened")
        system.cluster.singleton.start(type_name="user", actor=User, args=(log,))
        return POOL.set("pool")

    def end(token):
        POOL.reset(token)  # raises in another context
        log.append("closed")

    def plain(system):
        token = begin(system)
        yield
        end(token)

    async def asynchronous(system):
        async with asyncio.TaskGroup():
            token = begin(system)
            yield {"ignored": True}
            await asyncio.sleep(0.01)
        end(token)

    class Manager:
        def __init__(self, system):
            self.system = system

        async def __aenter__(self):
            self.token = begin(self.system)

        async def __aexit__(self, *_):
            end(self.token)

    managed = contextlib.asynccontextmanager(asynchronous)
    return {
        "generator": plain,
        "async generator": asynchronous,
        "contextmanager": contextlib.contextmanager(plain),
        "asynccontextmanager": managed,
        "wrapper": lambda system: managed(system),
        "class": Manager,
    }


def never(system):
    yield from ()


@contextlib.asynccontextmanager
async def never_async(system):
    if system is None:
        yield


def twice(system):
    yield
    yield


async def twice_async(system):
    yield
    yield


async def raises(system):
    yield
    raise OSError("cannot close")


async def hangs(system):
    yield
    await asyncio.Event().wait()


@pytest.mark.parametrize("form", forms([]))
def test_world_runs_the_rest_after_the_actors_have_stopped(form):
    log = []
    with World(seed=1, nodes="a", setup=forms(log)[form]) as world:
        world.until_all_up().run_for(s=1)
        assert log == RUN[:2]
    assert log == RUN


def test_rest_runs_at_a_leave_but_not_at_a_crash():
    log = []

    def setup(system):
        yield
        log.append(system.settings.name)

    with World(seed=1, nodes="a b c", setup=setup) as world:
        world.until_all_up().leave("b")
        assert log == ["b"]
        world.crash("c")
    assert log == ["b", "a"]


@pytest.mark.parametrize("setup", [never, never_async])
def test_setup_that_does_not_reach_its_yield_fails_the_start(setup):
    failure = pytest.raises(WorldError, match="without reaching its yield")
    with World(seed=1, nodes="a", setup=setup) as world, failure:
        world.until_all_up()


@pytest.mark.parametrize(
    ("setup", "text"),
    [
        (twice, "a second time"),
        (twice_async, "a second time"),
        (raises, "cannot close"),
        (hangs, "stop_timeout_s=5"),
    ],
)
def test_mistake_after_the_yield_fails_the_test(setup, text):
    with pytest.raises(WorldError, match=text), World(seed=1, nodes="a", setup=setup) as world:
        world.until_all_up()


async def refresh():
    await asyncio.sleep(0.5)
    raise OSError("cannot refresh")


async def group_fails(system):
    async with asyncio.TaskGroup() as group:
        group.create_task(refresh())
        yield


async def group_fails_quietly(system):
    try:
        async with asyncio.TaskGroup() as group:
            group.create_task(refresh())
            yield
    except* OSError:
        pass


async def times_out(system):
    async with asyncio.timeout(0.5):
        yield


@pytest.mark.parametrize(
    ("setup", "text"),
    [
        (group_fails, "cannot refresh"),
        (group_fails_quietly, "ended while its member"),
        (times_out, "TimeoutError"),
    ],
)
def test_member_leaves_if_its_setup_ends_early(setup, text):
    world = World(seed=1, nodes="a", setup=setup)
    with contextlib.closing(world), pytest.raises(WorldError, match=text):
        world.run_for(s=20)


@pytest.mark.slow
async def test_embedded_member_ends_with_its_setup():
    ended = asyncio.Event()
    with pytest.raises(ExceptionGroup):
        async with embed(LOCAL, setup=group_fails, on_end=lambda _: ended.set()):
            await asyncio.wait_for(ended.wait(), 20)


def test_other_context_manager_is_reported_and_not_entered(caplog):
    with World(seed=1, setup=lambda system: contextlib.closing(None)) as world:
        world.system()
    assert "is not entered" in caplog.text


@pytest.mark.parametrize("form", ["generator", "asynccontextmanager"])
async def test_embed_runs_both_parts(form):
    log = []
    async with embed(LOCAL, setup=forms(log)[form]):
        async with asyncio.timeout(60):
            while log != RUN[:2]:
                await asyncio.sleep(0.01)
    assert log == RUN


async def test_embed_raises_the_mistakes():
    for setup, text in ((never, "without reaching"), (twice, "a second time")):
        with pytest.raises(SetupError, match=text):
            async with embed(LOCAL, setup=setup):
                pass


APP = """
import contextlib

@contextlib.asynccontextmanager
async def setup(system):
    print("opened", system.runtime.checks is not None, flush=True)
    yield
    print("closed", flush=True)
    {last}
"""


@pytest.mark.slow
@pytest.mark.parametrize(("last", "code", "dev"), [("pass", 0, ""), ("yield", 6, "1")])
def test_member_runs_a_lifespan(tmp_path, last, code, dev):
    (tmp_path / "app.py").write_text(APP.format(last=last))
    command = [sys.executable, "-m", "node", "--app", "app:setup", "--found", "--port", "0"]
    options = {"cwd": tmp_path, "text": True, "env": os.environ | {"_TENURE_DEV": dev}}
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    with subprocess.Popen([*command, "--log-level", "info"], **options, **pipes) as member:
        try:
            assert member.stdout.readline() == f"opened {bool(dev)}\n"
            assert any(" up" in line for line in member.stderr)
            member.send_signal(signal.SIGTERM)
            output, errors = member.communicate(timeout=60)
        finally:
            member.kill()
    assert (output, member.returncode) == ("closed\n", code)
    assert ("a second time" in errors) == bool(code)
