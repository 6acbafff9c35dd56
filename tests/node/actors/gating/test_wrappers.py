"""An unknown wrapper of asyncio gets one warning if it hides who starts a task."""

import asyncio
import functools
from unittest import mock

import pytest

from node import Settings, Singleton, command, embed
from node.testkit import World

pytestmark = pytest.mark.asyncio_versions


class Mailer(Singleton[None], name="wrappers.mailer"):
    @command
    async def send(self) -> None:
        await asyncio.create_task(asyncio.sleep(0))


def passing_on(function):
    return lambda *arguments, **options: function(*arguments, **options)


async def warnings_after(wrap, folder, caplog):
    """Run a protected member, and call `wrap` before each of two commands."""
    settings = Settings(port=0, found=True, protection="downing", journal=f"sqlite:{folder}/j.db")
    async with embed(settings, setup=Mailer) as system:
        await system.singleton(Mailer).send()
        for _ in range(2):
            wrap()
            await system.singleton(Mailer).send()
            for _ in range(50):  # A probe needs turns of the loop, and no time.
                await asyncio.sleep(0)
    return [each.functions for each in caplog.records if "context.create_task" in each.message]


@pytest.mark.parametrize(
    ("name", "wrapper", "is_hiding"),
    [
        *(
            (name, passing_on, True)
            for name in ("create_task", "ensure_future", "gather", "shield")
        ),
        ("create_task", functools.partial, False),
        ("create_task", lambda function: mock.Mock(wraps=function), False),
    ],
)
async def test_a_wrapper_after_the_start(name, wrapper, is_hiding, monkeypatch, tmp_path, caplog):
    def wrap():
        monkeypatch.setattr(asyncio, name, wrapper(getattr(asyncio, name)))

    assert await warnings_after(wrap, tmp_path, caplog) == [name] * is_hiding


async def test_a_wrapper_before_the_start_is_not_refused(monkeypatch, tmp_path, caplog):
    monkeypatch.setattr(asyncio, "create_task", passing_on(asyncio.create_task))
    assert await warnings_after(lambda: None, tmp_path, caplog) == ["create_task"]


def test_a_spy_in_a_simulation_sees_no_probe(monkeypatch):
    calls = []

    def spy(coroutine):
        calls.append(coroutine.__name__)
        return asyncio.tasks.create_task(coroutine)

    with World(1, "a", setup=[Mailer], settings=Settings(protection="downing")) as world:
        mailer = world.until_all_up().client("web").singleton(Mailer)
        monkeypatch.setattr(asyncio, "create_task", spy)
        world.run(mailer.send(), node="web")
        world.run_for(s=0.01)
        assert calls == ["sleep"]
