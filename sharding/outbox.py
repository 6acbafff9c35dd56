"""The effects of a coordinator's current step, and its resend timer."""

from __future__ import annotations

import math
from dataclasses import replace

from gossip.effects import Publish, Send
from gossip.membership import NodeId
from sharding.messages import BeginHandOff, HandOff, HostShards

_Command = HostShards | BeginHandOff | HandOff


class Outbox:
    """`step` numbers the decisions, so that regions can put commands in order."""

    def __init__(self, retry_s: float) -> None:
        self.retry_s = retry_s
        self.step = 1
        self.resend_at = math.inf
        self._effects: list[object] = []
        self._commands: dict[tuple[NodeId, _Command], tuple[int, set[int]]] = {}

    def send(self, to: NodeId, message: object) -> None:
        """Queue a message, or merge it into an earlier command that differs only in its shards."""
        if not isinstance(message, _Command):
            self._effects.append(Send(to, message))
            return
        key = (to, replace(message, shards=()))
        _, shards = self._commands.setdefault(key, (len(self._effects), set()))
        if not shards:
            self._effects.append(None)  # filled in by `flush`
        shards.update(message.shards)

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
        for (to, command), (at, shards) in self._commands.items():
            effects[at] = Send(to, replace(command, shards=tuple(sorted(shards))))
        self._commands.clear()
        self.step += 1
        return effects
