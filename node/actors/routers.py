"""Routers, which distribute the messages sent to one reference over a pool of actors.

    workers = system.spawn(Router, Pool(Worker, ("db",), count=4), RoundRobin(), name="workers")

A router is an ordinary actor and its routees are its children. Each message costs one more turn.
"""

import bisect
import hashlib
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from node.actors.actor import Actor, checked_by, on
from node.actors.events import Terminated
from node.actors.mailbox import WhenFull
from node.actors.ref import ActorRef
from node.actors.supervision import Supervision

ROUTEES_MAX = 10_000
POINTS = 100  # per routee on the hash ring; shares then differ by about a tenth

Key = str | bytes | int


@dataclass(frozen=True, slots=True)
class Pool:
    """A router's routees: `count` instances of `actor(*args)`, spawned with these options.

    Raises `TypeError` for a wrong argument type, and `ValueError` unless `count` is 1 to 10,000.
    """

    actor: type[Actor]
    args: tuple[object, ...] = ()
    count: int = 1
    supervision: Supervision | None = None
    mailbox_max: int | None = None
    when_full: WhenFull | None = None

    def __post_init__(self) -> None:
        if not (isinstance(self.actor, type) and issubclass(self.actor, Actor)):
            raise TypeError(f"Pool: actor={self.actor!r} must be an Actor class: Pool(Worker)")
        if not isinstance(self.args, tuple):
            raise TypeError(f"Pool: args={self.args!r} must be a tuple: Pool(Worker, ('db',))")
        if not isinstance(self.count, int) or isinstance(self.count, bool):
            raise TypeError(f"Pool: count={self.count!r} must be an integer")
        if not 1 <= self.count <= ROUTEES_MAX:
            raise ValueError(f"Pool: count={self.count} must be from 1 to {ROUTEES_MAX}")


@dataclass(frozen=True, slots=True)
class RoundRobin:
    """Send each message to the next routee in turn."""


@dataclass(frozen=True, slots=True)
class RandomChoice:
    """Send each message to a routee chosen with `Context.rng`."""


@dataclass(frozen=True, slots=True)
class Broadcast:
    """Send each message to all routees. The first reply or failure completes an ask."""


@dataclass(frozen=True, slots=True)
class ConsistentHash:
    """Send messages with equal keys to the same routee. If a routee stops, only its keys move.

    `key` takes a message and returns a `str`, `bytes` or `int`. If it raises or returns another
    type, the message is dropped, its ask fails and the error is reported; the router keeps running.
    Raises `TypeError` if `key` is not callable.
    """

    key: Callable[[Any], Key]

    def __post_init__(self) -> None:
        if not callable(self.key):
            raise TypeError(
                f"ConsistentHash: key={self.key!r} must be a function of a message, "
                f"such as lambda msg: msg.user"
            )


Routing = RoundRobin | RandomChoice | Broadcast | ConsistentHash


def _check(pool: object, routing: object) -> None:
    if not isinstance(pool, Pool):
        raise TypeError(f"Router: pool={pool!r} must be a Pool, such as Pool(Worker, count=4)")
    if not isinstance(routing, Routing):
        raise TypeError(
            f"Router: routing={routing!r} must be RoundRobin(), RandomChoice(), Broadcast() "
            f"or ConsistentHash(key)"
        )


class Router(Actor):
    """Forwards each message to routees of `pool`, as chosen by `routing`. The routee replies.

    A routee that stops is not replaced, and the router stops after the last one. Restarting the
    router recreates all routees. `spawn` raises `TypeError` for an invalid `pool` or `routing`.
    """

    @checked_by(_check)
    def __init__(self, pool: Pool, routing: Routing) -> None:
        _check(pool, routing)  # a subclass may pass arguments that `spawn` has not checked
        self._pool = pool
        self._routing = routing
        self._next = 0
        self._routees: list[ActorRef[Any]] = []
        self._ring = Ring(())

    def pre_start(self) -> None:
        """Spawn the routees."""
        pool = self._pool
        for index in range(pool.count):
            routee = self.context.spawn(
                pool.actor,
                *pool.args,
                name=str(index),
                supervision=pool.supervision,
                mailbox_max=pool.mailbox_max,
                when_full=pool.when_full,
            )
            self.context.watch(routee)
            self._routees.append(routee)
        if isinstance(self._routing, ConsistentHash):
            self._ring = Ring(self._routees)

    @on(Terminated)
    def ended(self, msg: Terminated) -> None:
        """Remove a routee that has stopped."""
        self._routees.remove(msg.ref)
        if isinstance(self._routing, ConsistentHash):
            self._ring = Ring(self._routees)
        if not self._routees:
            self.context.stop(self.context.self, drain=False)

    def receive(self, message: Any, /) -> None:
        """Forward the message."""
        routing, routees = self._routing, self._routees
        if isinstance(routing, RoundRobin):
            self._next = (self._next + 1) % len(routees)
            self.context.forward(routees[self._next - 1])
        elif isinstance(routing, RandomChoice):
            self.context.forward(self.context.rng.choice(routees))
        elif isinstance(routing, Broadcast):
            self.context.forward_all(routees)
        else:
            try:
                routee = self._ring.find(routing.key(message))
            except Exception as error:  # noqa: BLE001 - a bad key must not restart the routees
                self.context.fail(error)
            else:
                self.context.forward(routee)


class Ring:
    """A consistent hash ring. A key belongs to the routee at the next point after its hash."""

    __slots__ = ("_owners", "_points")

    def __init__(self, routees: Iterable[ActorRef[Any]]) -> None:
        # Hash names rather than list positions, so that the remaining routees keep their points.
        circle = sorted(
            (_hash(f"{routee.path.rpartition('/')[2]}#{point}".encode()), routee.path, routee)
            for routee in routees
            for point in range(POINTS)
        )
        self._points = [point for point, _, _ in circle]
        self._owners = [routee for _, _, routee in circle]

    def find(self, key: Key) -> ActorRef[Any]:
        """Return the routee for `key`. Raises `TypeError` for an unsupported key type."""
        if isinstance(key, str):
            at = _hash(key.encode("utf-8", "surrogatepass"))
        elif isinstance(key, bytes):
            at = _hash(key)
        elif isinstance(key, int):
            at = _hash(b"%d" % key)
        else:
            raise TypeError(f"invalid key type {type(key).__name__}: return a str, bytes or int")
        return self._owners[bisect.bisect(self._points, at) % len(self._owners)]


def _hash(data: bytes) -> int:
    return int.from_bytes(hashlib.blake2b(data, digest_size=8).digest(), "big")
