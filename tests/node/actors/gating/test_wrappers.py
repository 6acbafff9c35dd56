"""An unknown wrapper of asyncio gets one warning if it hides who starts a task."""

import asyncio
import functools
from unittest import mock

import pytest

from node import Entity, Settings, Singleton, command, embed
from node.testkit import World

pytestmark = pytest.mark.asyncio_versions


class Mailer(Singleton[None], name="wrappers.mailer"):
    @command
    async def send(self) -> None:
        await asyncio.create_task(asyncio.sleep(0))


class Letter(Entity[None], name="wrappers.letter"):
    @command
    async def send(self) -> None:
        await asyncio.create_task(asyncio.sleep(0))


def passing_on(function):
    return lambda *arguments, **options: function(*arguments, **options)


def member(folder):
    settings = Settings(port=0, found=True, protection="downing", journal=f"sqlite:{folder}/j.db")
    return embed(settings, setup=[Mailer, Letter])


async def send_all(system):
    await system.singleton(Mailer).send()
    await system.entities(Letter)["a"].send()
    for _ in range(50):  # A probe needs turns of the loop, and no time.
        await asyncio.sleep(0)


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
async def test_a_wrapper_before_the_start(name, wrapper, is_hiding, monkeypatch, tmp_path, caplog):
    monkeypatch.setattr(asyncio, name, wrapper(getattr(asyncio, name)))
    async with member(tmp_path) as system:
        await send_all(system)
    warned = [each.functions for each in caplog.records if "context.create_task" in each.message]
    assert warned == [name] * is_hiding


async def test_a_spy_after_the_start_sees_no_probe(tmp_path):
    calls = []

    def spy(coroutine):
        calls.append(coroutine.__name__)
        return asyncio.tasks.create_task(coroutine)

    async with member(tmp_path) as system:
        with mock.patch("asyncio.create_task", spy):
            await send_all(system)
    assert calls == ["sleep", "sleep"]


def test_a_spy_in_a_simulation_sees_no_probe(monkeypatch):
    calls = []

    def spy(coroutine):
        calls.append(coroutine.__name__)
        return asyncio.tasks.create_task(coroutine)

    monkeypatch.setattr(asyncio, "create_task", spy)
    with World(1, "a", setup=[Mailer], settings=Settings(protection="downing")) as world:
        mailer = world.until_all_up().client("web").singleton(Mailer)
        world.run(mailer.send(), node="web")
        world.run_for(s=0.01)
        assert calls == ["sleep"]
