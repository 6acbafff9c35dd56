"""A `DurableActor` that takes the commands of the account in `accounts.py`."""

from typing import Generic, TypeVar

from node import (
    Ask,
    DomainError,
    DurableActor,
    message,
    on,
)
from tests.node.persistence.accounts import (
    Balance,
    Deposit,
    GetState,
    Ledger,
    Pay,
    Remind,
    Ring,
    Run,
    RunAsync,
)

S = TypeVar("S")


class RefusedError(DomainError, name="wallet.refused"):
    pass


@message("wallet.peek")
class Peek(Ask[str]):
    pass


class Holder(DurableActor[S], Generic[S]):
    def __init__(self, name="", log=None):
        self.log = [] if log is None else log

    @on(Run)
    def run(self, command):
        return command.work(self)

    @on(RunAsync)
    async def run_async(self, command):
        return await command.work(self)

    @on(Peek)
    def peek(self, _query):
        return repr(self.state)


class Wallet(Holder[Ledger]):
    @on(Deposit, Pay)
    def deposit(self, command):
        self.log.append(command.amount)
        self.state.balance += command.amount
        self.state.amounts.append(command.amount)
        if command.amount < 0:
            raise RefusedError
        return self.state.balance

    @on(Balance)
    def balance(self, _query):
        return self.state.balance

    @on(GetState)
    def get_state(self, _query):
        return self.state

    @on(Remind)
    def remind(self, command):
        self.reminders.once(command.key, command.delay_s, Ring(command.key))

    @on(Ring)
    def ring(self, _reminder):
        self.state.rings += 1
