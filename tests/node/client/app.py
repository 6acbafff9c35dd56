"""The application that the clients' tests call."""

from __future__ import annotations

import asyncio
import os
import threading
from typing import Any

import node
from node import Actor, ActorRef, Ask, message, on


@message("till.add", entity_id="till_id")
class Add(Ask[int]):
    amount: int
    till_id: str = "main"


@message("till.where")
class Where(Ask[str]):
    pass


@message("till.keyed-where", **({"idempotency_key": "key"} if hasattr(node, "Client") else {}))
class KeyedWhere(Ask[str]):
    key: str


@message("till.poison", **({"idempotency_key": "key"} if hasattr(node, "Client") else {}))
class Poison(Ask[None]):
    key: str
    blocks: bool


@message("till.note")
class Note:
    number: int


@message("till.notes")
class Notes(Ask[list[int]]):
    pass


@message("till.echo")
class Echo(Ask[bytes]):
    data: bytes
    times: int = 1


@message("till.wait")
class Wait(Ask[str]):
    seconds: float


@message("till.crash")
class Crash(Ask[None]):
    pass


@message("till.lie")
class Lie(Ask[list[int]]):
    pass


@message("till.unhandled")
class Unhandled(Ask[None]):
    pass


@message("till.reflect")
class Reflect(Ask[ActorRef[Any]]):
    ref: ActorRef[Any]


class Till(Actor):
    def __init__(self, *_ids_and_address):
        self.address = _ids_and_address[-1]
        self.total = 0
        self.notes = []

    @on(Add)
    def add(self, msg):
        self.total += msg.amount
        return self.total

    @on(Where)
    def where(self, msg):
        return self.address

    @on(KeyedWhere)
    def keyed_where(self, msg):
        return self.address

    @on(Poison)
    def poison(self, msg):
        os.write(2, b"poisoned\n")
        if msg.blocks:
            threading.Event().wait(600)
        os._exit(1)

    @on(Note)
    def note(self, msg):
        self.notes.append(msg.number)

    @on(Notes)
    def list_notes(self, msg):
        return self.notes

    @on(Echo)
    def echo(self, msg):
        return msg.data * msg.times

    @on(Wait)
    async def wait(self, msg):
        await asyncio.sleep(msg.seconds)
        return self.address

    @on(Crash)
    def crash(self, msg):
        raise ZeroDivisionError("on purpose")

    @on(Lie)
    def lie(self, msg):
        return ["not a number"]

    @on(Reflect)
    def reflect(self, msg):
        return msg.ref


def setup(system, till=Till):
    cluster = system.cluster
    args = (cluster.self_id.address,)
    cluster.singleton.start(type_name="counter", actor=till, args=args)
    cluster.sharding.start(type_name="till", actor=till, args=args, shard_count=6)
