"""`euros` after its migration. The types stay, so a skipped or repeated migration would show."""

from node import ActorSystem
from tests.compat.euros import ENTITIES_MAX, Account, Euros


def to_cents(old: Account) -> Account:
    return Account(100 * old.price, old.payments)


class Cents(Euros, upgrades=[to_cents]):
    unit = 100


def setup(system: ActorSystem) -> None:
    system.host(Cents, entities_max=ENTITIES_MAX)
