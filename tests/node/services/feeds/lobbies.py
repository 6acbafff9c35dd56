"""A room that tracks its subscribers."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field

from node import DurableActor, Feed, Joined, Left, on
from tests.node.services.feeds.rooms import Say, Who


@dataclass
class Online:
    names: list[str] = field(default_factory=list)


class Lobby(DurableActor[Online]):
    """Its state follows the reports. `Left` takes 2 s for "slow", and fails for "bad"."""

    lines = Feed[str]()

    def __init__(self, _name: str, log: list[str]) -> None:
        self.state, self.log = Online(), log

    @on(Joined)
    def joined(self, joined: Joined) -> None:
        self.state.names.append(joined.name)

    @on(Left)
    async def left(self, left: Left) -> None:
        self.log.append(f"-{left.name}")
        await asyncio.sleep(2 if left.name == "slow" else 0)
        if left.name == "bad":
            raise RuntimeError("a bug in the handler")
        self.state.names.remove(left.name)

    @on(Who)
    def who(self, _who: Who) -> list[str]:
        return self.state.names

    @on(Say)
    async def stop(self, _say: Say) -> None:
        await asyncio.sleep(1)
        self.context.stop(self.context.self)
