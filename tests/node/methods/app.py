"""An application without a setup function."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass

from node import (
    DomainError,
    Entity,
    Feed,
    PersistentSingleton,
    Undeliverable,
    command,
    message,
    on,
    query,
)


class OverdrawnError(DomainError, name="purse.overdrawn"):
    pass


class Purse(Entity[int], name="purse", shard_count=6):
    changes = Feed[int]()

    @command
    def add(self, cents: int, *, times: int = 1) -> int:
        if self.state + cents < 0:
            raise OverdrawnError
        self.state += cents * times
        self.changes.publish(cents)
        return self.state

    @command(key="voucher")
    def redeem(self, voucher: str | None) -> int:
        return self.add.inline(10)

    @query
    def total(self) -> int:
        return self.state

    @query(from_memory=True)
    def glance(self) -> Statement:  # a type that is defined later
        return Statement(self.context.entity_id, self.state)

    @command
    async def sleep(self, for_s: float) -> None:
        await asyncio.sleep(for_s)

    @command
    async def report(self, other: str) -> list[str]:
        total = await self.context.entities(Purse)[other].total()
        return await self.context.singleton(Log).note(f"{other} has {total}")

    @command
    def save(self, cents: int, every_s: float) -> None:
        self.reminders.every("save", every_s, self.add.message(cents))

    @command
    def give(self, other: str, cents: int) -> int:
        recipient = self.context.entities(Purse)[other]
        self.outbox.send(recipient, recipient.add.message(cents))
        return self.outbox.pending(recipient)

    @on(Undeliverable)
    def refused(self, returned: Undeliverable) -> None:
        if self.add.matches(returned.message) and not self.give.matches(returned.message):
            text = f"refused {returned.message.cents}"
            self.outbox.send(self.context.singleton(Log), Log.note.message(text))

    @command
    def call_self(self) -> int:
        return self.total()


@dataclass
class Statement:
    owner: str
    cents: int


@message("purse-noted")
class Noted:
    text: str


@message("purse_log_length")
class Length:
    """Its wire name looks like a method."""


class Log(PersistentSingleton[list[str]], name="purse-log"):
    def __init__(self) -> None:
        self.state = []

    def apply(self, event: Noted) -> None:
        self.state.append(event.text)

    @command
    def note(self, text: str) -> list[str]:
        self.persist(Noted(text))
        return self.state

    @on(Length)
    def length(self, _request: Length) -> int:
        return len(self.state)
