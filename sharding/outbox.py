"""The effects of a coordinator's current step, and its resend timer."""

import math
from typing import Any

from gossip.effects import Publish, Send
from gossip.membership import NodeId
from sharding.messages import BeginHandOff, HandOff, HostShards, Term

_Command = HostShards | BeginHandOff | HandOff


class Outbox:
    """`step` numbers the decisions, so that regions can put commands in order."""

    def __init__(self, retry_s: float) -> None:
        self.retry_s = retry_s
        self.step = 1
        self.resend_at = math.inf
        self._effects: list[object] = []
        self._commands: dict[tuple[Any, ...], tuple[int, set[int]]] = {}

    def send(self, to: NodeId, message: object) -> None:
        """Queue a message."""
        self._effects.append(Send(to, message))

    def command(
        self, to: NodeId, kind: type[_Command], about: tuple[str, Term], shard: int, *rest: object
    ) -> None:
        """Queue `kind(*about, (shard,), *rest)`, merged with the same for other shards."""
        key = (to, kind, about, rest)
        known = self._commands.get(key)
        if known is None:
            self._commands[key] = (len(self._effects), {shard})
            self._effects.append(None)  # filled in by `flush`
        else:
            known[1].add(shard)

    def publish(self, event: object) -> None:
        """Queue an event for local subscribers."""
        self._effects.append(Publish(event))

    def expect_reply(self, now: float) -> None:
        """Make a resend due within `retry_s`."""
        self.resend_at = min(self.resend_at, now + self.retry_s)

    def discard(self) -> None:
        """Drop unsent messages and stop the timer. Events are still published."""
        self._effects = [effect for effect in self._effects if isinstance(effect, Publish)]
        self._commands.clear()
        self.resend_at = math.inf

    def flush(self) -> list[object]:
        """End the step and return its effects."""
        effects, self._effects = self._effects, []
        for (to, kind, about, rest), (at, shards) in self._commands.items():
            effects[at] = Send(to, kind(*about, tuple(sorted(shards)), *rest))
        self._commands.clear()
        self.step += 1
        return effects
