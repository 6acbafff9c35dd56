"""A persistent account and helpers, shared by the tests of persistence."""

import asyncio
from dataclasses import dataclass, field

from node import ActorRef, Ask, PersistentActor, message, on
from node.journal.store import Name, Span


@dataclass
class Ledger:
    balance: int = 0
    amounts: list[int] = field(default_factory=list)
    rings: int = 0


@message("bank.deposited")
class Deposited:
    amount: int


@message("bank.rang")
class Rang:
    pass


@message("bank.deposit")
class Deposit(Ask[int]):
    amount: int
    notify: ActorRef | None = None


@message("bank.pay", idempotency_key="request_id")
class Pay(Ask[int]):
    request_id: str | None
    amount: int


@message("bank.balance")
class Balance(Ask[int]):
    pass


@message("bank.state")
class GetState(Ask[Ledger]):
    pass


@message("bank.remind")
class Remind(Ask[None]):
    key: str
    delay_s: float
    repeats: bool = False


@message("bank.ring")
class Ring:
    key: str


@dataclass
class Run(Ask[object]):
    """Runs `work(actor)` in a plain handler."""

    work: object


@dataclass
class RunAsync(Ask[object]):
    """Awaits `work(actor)` in an async handler."""

    work: object


class Account(PersistentActor[Ledger]):
    """Appends what its handlers and hooks do to `log`."""

    def __init__(self, name="", log=None):
        self.state = Ledger()
        self.log = [] if log is None else log

    def apply(self, event: Deposited | Rang):
        match event:
            case Deposited(amount):
                if amount == 13:
                    self.state.balance = -1
                    raise ValueError("unlucky")
                self.state.balance += amount
                self.state.amounts.append(amount)
            case Rang():
                self.state.rings += 1

    def pre_start(self):
        self.log.append(("start", self.state.balance))

    @on(Deposit)
    def deposit(self, command):
        if command.notify is not None:
            command.notify.tell(Deposited(command.amount))
        self.persist(Deposited(command.amount))
        return self.state.balance

    @on(Pay)
    def pay(self, command):
        self.log.append(("pay", command.request_id))
        self.persist(Deposited(command.amount))
        return self.state.balance

    @on(Balance)
    def balance(self, _query):
        return self.state.balance

    @on(GetState)
    def get_state(self, _query):
        return self.state

    @on(Remind)
    def remind(self, command):
        schedule = self.reminders.every if command.repeats else self.reminders.once
        schedule(command.key, command.delay_s, Ring(command.key))

    @on(Ring)
    def ring(self, reminder):
        self.log.append(("ring", reminder.key))
        self.persist(Rang())

    @on(Run)
    def run(self, command):
        return command.work(self)

    @on(RunAsync)
    async def run_async(self, command):
        return await command.work(self)


def account(world, log=None, name="account/1", cls=Account, node=0, **options):
    return world.spawn(cls, "", log, persistence_id=name, node=node, **options)


def ask(world, ref, command, node=0, timeout_s=5.0):
    return world.run(ref.ask(command, timeout_s), node=node, within_s=timeout_s + 5)


def start(world, ref, command, node=0, timeout_s=5.0):
    """Start an ask and return its task."""
    task = world[node].call(lambda: asyncio.ensure_future(ref.ask(command, timeout_s)))
    task.add_done_callback(lambda done: done.cancelled() or done.exception())
    return task


def restart(world, ref, log=None, **options):
    """Stop a spawned account and spawn its successor."""
    world.stop(ref)
    world.run(world.system().runtime.stopped(ref))
    return account(world, log, **options)


def stored(world, type_name="account", entity_id="1", node=0):
    """Return the wire names of a stream's events, read directly from the store."""

    async def read():
        head = await world.journal.head(Name("tenure", type_name, entity_id.encode()))
        if head is None:
            return []
        (page,) = await world.journal.load([Span(head)])
        return [kind.name for kind, _ in page.events]

    return world.run(read(), node=node)
