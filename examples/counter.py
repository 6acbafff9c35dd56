"""A counter that runs as a cluster singleton.

Start several members with `--app examples.counter:setup`. One of them hosts the counter, and
another takes over when that process exits. The total is kept in memory, so it then restarts at
`start`.
"""

from __future__ import annotations

from node import Actor, ActorSystem, Ask, message, on


@message("counter.add")  # the wire name stays the same if the class is renamed
class Add(Ask[int]):
    """Add `amount`. The reply is the new total."""

    amount: int


class Counter(Actor):
    """Keeps one number. Handlers run one at a time, so it needs no lock."""

    def __init__(self, start: int = 0) -> None:
        self.total = start

    @on(Add)
    def add(self, msg: Add) -> int:
        """A plain `def` is the fastest kind of handler. Its return value is the reply."""
        self.total += msg.amount
        return self.total


def setup(system: ActorSystem) -> None:
    """Offer to host the counter. Called once on each member, before it joins.

    The result of `start` works on every member: `await counter.ask(Add(2))` reaches the counter
    wherever it runs, and waits while it moves.
    """
    system.cluster.singleton.start(type_name="counter", actor=Counter)
