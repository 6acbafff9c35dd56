"""The application of `tenure demo`: a persistent singleton and persistent entities."""

import os

from node import ActorSystem, Ask, PersistentActor, message, on


@message("demo.ticket")
class Ticket:
    """A number, and the member and process that issued it."""

    number: int
    member: str
    pid: int


@message("demo.take-ticket", idempotency_key="key")
class TakeTicket(Ask[Ticket]):
    """Take the next number. A repeat with the same key gets the same ticket."""

    key: str


@message("demo.issued")
class Issued:
    """The event of a ticket."""


class Dispenser(PersistentActor[int]):
    """Issues consecutive numbers."""

    def __init__(self, _entity_id: str = "") -> None:
        self.state = 0

    def apply(self, event: Issued) -> None:
        """Count a ticket."""
        self.state += 1

    @on(TakeTicket)
    def take(self, msg: TakeTicket) -> Ticket:
        """Store the next number, and reply with it."""
        self.persist(Issued())
        return Ticket(self.state, self.context.self.node.address, os.getpid())


def setup(system: ActorSystem) -> None:
    """Start one dispenser for the cluster, and one per queue."""
    system.cluster.singleton.start(type_name="tickets", actor=Dispenser)
    system.cluster.sharding.start(type_name="queue", actor=Dispenser)
