"""An older version of the account, which cannot read the current events."""

from node import PersistentActor, on
from tests.node.persistence.accounts import Balance, Deposit, Deposited


class Old(PersistentActor[int]):
    def __init__(self, _entity_id=""):
        self.state = 0

    def apply(self, event: Deposited):
        self.state += event.amount

    @on(Deposit)
    def deposit(self, command):
        self.persist(Deposited(command.amount))
        return self.state

    @on(Balance)
    def balance(self, _query):
        return self.state
