"""Workers that the gate does not stop, and that ask for authority as a thread would."""

import asyncio
import functools

from node import Entity, Singleton, command
from tests.compare import outside
from tests.compare.catalog import program


async def pulse(authority, delays_s):
    for number, delay_s in enumerate(delays_s):
        await asyncio.sleep(delay_s)
        if authority.held:
            await outside.call(f"device {number}", s=0.1)


class Sensor(Entity[None], name="compare.authority.sensor"):
    __transient__ = ("worker",)

    @command
    def connect(self) -> None:
        with self.context.detached():
            self.worker = asyncio.create_task(pulse(self.context.authority, [0, 1]))
        self.context.timers.once("rest", 0.5, self.rest.message())

    @command
    def rest(self) -> None:
        self.context.passivate()

    @command
    def read(self) -> None:
        outside.mark("read")


@program(Sensor, after="read")
async def worker_outlives_its_entity(client):
    """A worker polls `held`, and its entity is passivated."""
    sensor = client.entities(Sensor)["1"]
    await sensor.connect()
    await asyncio.sleep(2)
    await sensor.read()
    await asyncio.sleep(2)
    return outside.done("device")


class Offsets(Singleton[None], name="compare.authority.offsets"):
    @command
    def read(self) -> None:
        outside.mark("read")

    @command
    def close(self) -> None:
        self.context.stop(self.context.self)

    async def post_stop(self, reason) -> None:
        async with self.context.authority.at_least(1.0):
            await outside.call("broker", s=0.1)


@program(Offsets, after="read")
async def last_write_in_post_stop(client):
    """A singleton saves its position as it stops."""
    offsets = client.singleton(Offsets)
    await offsets.read()
    await asyncio.sleep(20)
    await offsets.close()
    await asyncio.sleep(2)
    return bool(outside.done("broker"))


UPLOADS = set()


def traced(function):
    @functools.wraps(function)
    async def wrapper(*arguments):
        return await function(*arguments)

    return wrapper


@traced
async def upload(service, actor):
    await asyncio.sleep(1)
    await outside.call(service, s=0.1)


def in_background(coroutine):
    task = asyncio.create_task(coroutine)
    UPLOADS.add(task)
    task.add_done_callback(UPLOADS.discard)


class Camera(Entity[None], name="compare.authority.camera"):
    @command
    def close(self) -> None:
        in_background(upload("archive", self))
        with self.context.detached():
            in_background(upload("mirror", self))
        self.context.passivate()

    @command
    def read(self) -> None:
        outside.mark("read")


@program(Camera, after="read")
async def decorated_task_outlives_its_entity(client):
    """Two tasks of a decorated function receive an entity that is passivated. One is detached."""
    camera = client.entities(Camera)["1"]
    await camera.close()
    await asyncio.sleep(3)
    await camera.read()
    await asyncio.sleep(2)
    return bool(outside.done("mirror"))
