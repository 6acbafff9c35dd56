"""An application before its migration."""

from dataclasses import dataclass

from node import ActorSystem, Entity, command

ENTITIES_MAX = 1_000


@dataclass
class Account:
    price: int = 0
    payments: int = 0


class Euros(Entity[Account], name="compat-tenant"):
    unit = 1

    @command
    def pay(self) -> int:
        """Add one euro, and return the price in euros."""
        self.state.price += self.unit
        self.state.payments += 1
        return self.state.price // self.unit


def setup(system: ActorSystem) -> None:
    system.host(Euros, entities_max=ENTITIES_MAX)
