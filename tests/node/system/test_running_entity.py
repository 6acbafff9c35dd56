"""An application's log records name the entity and the method."""

import asyncio
import io
import json
import logging

import pytest

from bench.harness.ports import free_port
from node import Actor, ActorSystem, Ask, Entity, Singleton, command, job, message, on, query
from node.logs import EntityFilter, configure_logging
from node.testkit import World

log = logging.getLogger("shop")


async def log_later(text):
    await asyncio.sleep(0.5)
    log.info(text)


class Order(Entity[int], name="logged-order"):
    def pre_start(self):
        log.info("hook")
        self.context.create_task(log_later("task of a hook"))

    @command
    def place(self) -> None:
        log.info("command")
        self.context.create_task(log_later("task"))
        with self.context.detached():
            self._shared = asyncio.create_task(log_later("detached"))
        self.ship.start("ship")
        self.reminders.once("due", 0.1, self.remind.message())

    @command
    def remind(self) -> None:
        log.info("reminder")

    @command
    async def wait(self) -> None:
        await asyncio.sleep(2)
        log.info("async command")

    @command
    def request(self) -> None:
        log.info("request", extra={"method": "GET"})
        logging.getLogger("node.journal").info("runtime")

    @command
    def stamp(self) -> None:
        self.print_label.start("label")

    @query
    def total(self) -> int:
        log.info("query")
        return 0

    @job
    async def ship(self, run) -> None:
        await log_later("job")
        await run.step("step", log_later, "step")

    @job
    def print_label(self, run) -> None:
        log.info("thread")


class Till(Singleton[int], name="logged-till"):
    stand_in = True

    @command
    def ring(self) -> None:
        log.info("singleton")


@message("logged.ping")
class Ping(Ask[None]):
    pass


class Plain(Actor):
    def __init__(self, entity_id):
        pass

    @on(Ping)
    async def ping(self, _ping):
        await log_later("handler")


@pytest.fixture
def stream():
    root = logging.getLogger()
    handlers, level, stream = root.handlers[:], root.level, io.StringIO()
    configure_logging("json", "info", stream)
    yield stream
    root.handlers[:] = handlers
    root.setLevel(level)


def named(stream):
    lines = map(json.loads, stream.getvalue().splitlines())
    return {line["event"]: (line.get("entity"), line.get("method")) for line in lines}


def test_each_kind_of_code_is_named(stream):
    async def use(system):
        order = system.entities(Order)["a/1"]
        await order.place()
        waiting = asyncio.ensure_future(order.wait())
        await log_later("caller")
        await order.total()  # it overtakes the command
        await waiting
        await order.request()
        await system.cluster.sharding.start(type_name="plain", actor=Plain)["p"].ask(Ping())

    with World(1, "a", setup=[Order]) as world:
        world.run(use(world.until_all_up().system("a")))
    entity = "logged-order/a/1"
    expected = {
        "hook": (entity, None),
        "task of a hook": (entity, None),
        "command": (entity, "Order.place"),
        "task": (entity, "Order.place"),
        "reminder": (entity, "Order.remind"),
        "async command": (entity, "Order.wait"),
        "query": (entity, "Order.total"),
        "job": (entity, "Order.ship"),
        "step": (entity, "Order.ship"),
        "request": (entity, "GET"),
        "handler": ("plain/p", "Ping"),
        "detached": (None, None),
        "caller": (None, None),
        "runtime": (None, None),
    }
    assert {event: named(stream)[event] for event in expected} == expected


@pytest.mark.slow
def test_a_stand_in_has_the_name_of_its_actor(stream):
    with World(1, "a b c", setup=[Till]) as world:
        world.until_all_up().run_for(s=3)
        till = world.client("web").singleton(Till)
        world.run(till.ring(), node="web")
        world.crash("a", silent=True)
        world.run(till.ring.options(timeout_s=2)(), node="web")
    lines = [json.loads(line) for line in stream.getvalue().splitlines()]
    assert [line["entity"] for line in lines if line["logger"] == "shop"] == 2 * ["logged-till"]


@pytest.mark.slow
async def test_a_job_in_a_thread_is_named(stream, tmp_path):
    port = free_port()
    settings = {"port": port, "seeds": [f"127.0.0.1:{port}"], "journal": f"sqlite:{tmp_path}/j.db"}
    async with ActorSystem(**settings) as system:
        system.host(Order)
        order = system.entities(Order)["1"]
        await order.stamp()
        await order.print_label.result("label")
    assert named(stream)["thread"] == ("logged-order/1", "Order.print_label")


def test_text_formats_escape_the_id_and_json_keeps_it(stream):
    root = logging.getLogger()
    structured = root.handlers[0]
    text = io.StringIO()
    configure_logging("text", "info", text)
    root.addHandler(structured)
    formats = {"%": "%(entity)s %(method)s %(message)s", "{": "{entity:1} {method} {message}"}
    own = [logging.StreamHandler(io.StringIO()) for _ in formats]
    for handler, style in zip(own, formats, strict=True):
        handler.setFormatter(logging.Formatter(formats[style], style=style))
        handler.addFilter(EntityFilter())
        root.addHandler(handler)
    with World(1, "a", setup=[Order]) as world:
        world.run(world.until_all_up().system("a").entities(Order)["\x1b\n"].total())
    log.info("outside")
    assert named(stream)["query"] == ("logged-order/\x1b\n", "Order.total")
    assert 'shop: query entity="logged-order/\\u001b\\n" method=Order.total\n' in text.getvalue()
    assert text.getvalue().endswith("shop: outside\n")
    for handler in own:
        assert "\nlogged-order/\\x1b\\n Order.total query\n" in handler.stream.getvalue()
        assert handler.stream.getvalue().endswith("\n- - outside\n")
