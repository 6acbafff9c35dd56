"""Have all members forget the failures of an erased actor, because any may have hosted it.

A notice is an inquiry, which is repeated until its member replies or is gone. The previous release
replies with an error, and keeps its records.
"""

from __future__ import annotations

import asyncio
import itertools
import json
from collections.abc import Callable
from typing import TYPE_CHECKING

from gossip.membership import NodeId, Status
from node.placement.entities.entity import PREFIX, escaped
from node.placement.singletons.declaration import SingletonType

if TYPE_CHECKING:
    from gossip.membership import MembershipView

TOPIC = "erased"
REPEAT_S = 2.0
BATCH_BYTES = 16_000  # with one more path, this fits the smallest frame
PENDING_MAX = 10_000  # paths for one member, which beyond that forgets the failures of all actors
_ALL = ""


def path_of(type_name: str, entity_id: str) -> str:
    """Return the path of an entity, or without an id that of a singleton."""
    if not entity_id:
        return SingletonType._tenure_prefix + type_name
    return f"{PREFIX}{type_name}/{escaped(entity_id)}"


class ErasureNotices:
    """`send` gets a member and the JSON of some paths, and returns the number of its inquiry.

    One notice per member is under way, so a burst of erasures needs few messages.
    """

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        view: Callable[[], MembershipView | None],
        send: Callable[[NodeId, str], int],
    ) -> None:
        self._loop = loop
        self._view = view
        self._send = send
        self._is_closed = False
        self._pending: dict[NodeId, dict[str, None]] = {}
        self._sent: dict[NodeId, tuple[int, list[str], asyncio.TimerHandle]] = {}

    def add(self, path: str) -> None:
        """Notify the other members."""
        for node in self._peers():
            self._queue(node, [path])
            if node not in self._sent:
                self._send_next(node)

    def replied(self, node: NodeId, number: int) -> None:
        """Note the reply to an inquiry, which need not be a notice."""
        if node in self._sent and self._sent[node][0] == number:
            _, _, timer = self._sent.pop(node)
            timer.cancel()
            self._send_next(node)

    def close(self) -> None:
        """Send no further notice."""
        self._is_closed = True
        for _, _, timer in self._sent.values():
            timer.cancel()

    def _peers(self) -> list[NodeId]:
        view = self._view()
        if view is None or self._is_closed:
            return []
        return [m.id for m in view.members if m.id != view.self_id and m.status < Status.DOWN]

    def _queue(self, node: NodeId, paths: list[str]) -> None:
        pending = self._pending.setdefault(node, {})
        pending.update(dict.fromkeys(paths))
        if len(pending) > PENDING_MAX:
            self._pending[node] = {_ALL: None}

    def _send_next(self, node: NodeId) -> None:
        pending = self._pending[node]
        if not pending:
            del self._pending[node]
            return
        sizes = itertools.accumulate((len(json.dumps(path)) for path in pending), initial=0)
        count = sum(1 for _ in itertools.takewhile(lambda size: size < BATCH_BYTES, sizes))
        paths = list(itertools.islice(pending, count))
        for path in paths:
            del pending[path]
        number = self._send(node, json.dumps({"paths": paths}))
        self._sent[node] = number, paths, self._loop.call_later(REPEAT_S, self._repeat, node)

    def _repeat(self, node: NodeId) -> None:
        _, paths, _ = self._sent.pop(node)
        if node in self._peers():
            self._queue(node, paths)
            self._send_next(node)
        else:
            del self._pending[node]
