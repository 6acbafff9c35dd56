"""The release after it. The types are the same, so a skipped or repeated migration would show."""

from bench.persistence.migration.euros import ENTITIES_MAX, Account, Euros
from node import ActorSystem


def to_cents(old: Account) -> Account:
    return Account(100 * old.price, old.payments)


class Cents(Euros, upgrades=[to_cents]):
    unit = 100


def setup(system: ActorSystem) -> None:
    system.host(Cents, entities_max=ENTITIES_MAX)
