"""Accounts that store versions of a record in their state, events, snapshots or feed."""

import enum
from dataclasses import make_dataclass

from node import Ask, DurableActor, Feed, PersistentActor, message, on
from node.testkit import World


def plan(*tiers, **defaults):
    """Return a version of a record class."""
    tier = enum.Enum("Tier", ["BASIC", *tiers])
    fields = [("tier", tier, tier.BASIC), *((k, type(v), v) for k, v in defaults.items())]
    return make_dataclass("Plan", fields)


@message("readable.buy")
class Buy(Ask[None]):
    tier: str = "BASIC"
    seats: int = 0


def bought(cls, command):
    seats = {"seats": command.seats} if command.seats else {}
    return cls(type(cls.tier)[command.tier], **seats)


def in_state(cls):
    class Account(DurableActor[list[cls]]):
        @on(Buy)
        def buy(self, command):
            self.state = [bought(cls, command)]

    return Account


def in_events(cls, is_retained=False):
    fields = [("plan", str if is_retained else cls)]  # then only the snapshot has the class
    event = message("readable.bought")(make_dataclass("Bought", fields))

    class Account(PersistentActor[list[cls]]):
        snapshot_every, retain_events = (1, 0) if is_retained else (None, None)

        def __init__(self, _entity_id):
            self.state = []

        def apply(self, event):
            self.state = [bought(cls, Buy(event.plan)) if is_retained else event.plan]

        @on(Buy)
        def buy(self, command):
            self.persist(event(command.tier if is_retained else bought(cls, command)))

    return Account


def in_snapshots(cls):
    return in_events(cls, is_retained=True)


def in_feed(cls, keep=2):
    class Account(DurableActor[int]):
        plans = Feed[cls](keep=keep)

        @on(Buy)
        def buy(self, command):
            self.plans.publish(bought(cls, command))

    return Account


class Accounts(World):
    def __init__(self, actor, nodes=1, **options):
        self.actor = actor
        super().__init__(seed=1, nodes=nodes, setup=self.set_up, **options)

    def set_up(self, system):
        start = system.cluster.sharding.start
        self.accounts = start(type_name="account", actor=self.actor, shard_count=2)

    def buy(self, *commands):
        """Send one command to each of the first accounts."""
        self.until_all_up()
        for number, command in enumerate(commands):
            self.run(self.accounts[str(number)].ask(command))
        self.run_for(s=0.5)

    def deploy(self, actor):
        """Restart with other code, and return why the member is not ready."""
        self.crash(0)
        self.actor = actor
        self.restart(0)
        self.until_all_up()
        self.run_for(s=1)
        is_ready, why = self.system().ready()
        return "" if is_ready else why
