"""Snapshots, changed event classes, damaged rows, reading and erasing."""

import collections
from dataclasses import dataclass, field

import pytest

from node import ActorFailedError, DeadActorError, PersistentActor, RecoveryError, message
from node.journal.store import Name
from tests.node.network.remote.releases import releases
from tests.node.persistence.accounts import (
    Account,
    Balance,
    Deposit,
    Deposited,
    GetState,
    Ledger,
    Pay,
    Remind,
    Run,
    RunAsync,
    account,
    ask,
    restart,
    stored,
)

SHARED = [1]
NAME = Name("tenure", "account", b"1")


class Frequent(Account):
    snapshot_every = 10


def fill(world, count, **options):
    ref = account(world, **options)
    for _ in range(count):
        ask(world, ref, Deposit(1))
    return ref


def replayed(world, ref, **options):
    """Restart the actor; return its balance and the number of events that it replayed."""
    before = world.system().counters()["journal: events replayed"]
    balance = ask(world, restart(world, ref, **options), Balance())
    return balance, world.system().counters()["journal: events replayed"] - before


def test_recovery_starts_from_the_snapshot(world):
    assert replayed(world, fill(world, 25, cls=Frequent), cls=Frequent) == (25, 5)


def test_a_long_stream_is_replayed_in_pages_and_then_gets_a_snapshot(world):
    class Never(Account):
        snapshot_every = None

    ref = account(world, cls=Never)
    ask(world, ref, Run(lambda actor: actor.persist(*[Deposited(1)] * 2500)))
    ref = restart(world, ref)
    assert ask(world, ref, GetState()).amounts == [1] * 2500
    assert replayed(world, ref) == (2500, 0)


@pytest.mark.parametrize("change", ["version", "damage", "shape"])
def test_an_unusable_snapshot_is_ignored(world, change):
    @dataclass
    class Other:
        balance: int = 0
        amounts: list[int] = field(default_factory=list)
        note: str = ""

    class Changed(Frequent):
        state_version = 1 + (change == "version")

    class Reshaped(PersistentActor[Other]):
        apply, balance = Account.apply, Account.balance

        def __init__(self, *_):
            self.state = Other()

    ref = fill(world, 25, cls=Frequent)
    if change == "damage":
        world.journal.damage_snapshot(NAME)
    assert replayed(world, ref, cls=Reshaped if change == "shape" else Changed) == (25, 25)


@pytest.mark.parametrize(
    "value", [collections.defaultdict(list), dict.fromkeys("ab", SHARED), {"a": object()}]
)
def test_a_state_that_would_not_be_restored_as_it_is_gets_no_snapshot(world, value, caplog):
    @dataclass
    class Counts:
        extra: dict[str, list[int]]
        balance: int = 0
        amounts: list[int] = field(default_factory=list)

    class Odd(PersistentActor):
        snapshot_every = 2
        apply, balance, deposit = Account.apply, Account.balance, Account.deposit

        def __init__(self, *_):
            self.state = Counts(value)

    assert replayed(world, fill(world, 5, cls=Odd), cls=Odd) == (5, 5)
    assert "cannot take a snapshot" in caplog.text


@message("bank.closed")
class Closed:
    amounts: list[int]


def test_apply_sees_the_same_event_and_number_live_and_in_a_replay(world):
    class Closing(Account):
        def apply(self, event):
            if isinstance(event, Closed):
                self.state.amounts.clear()
            else:
                super().apply(event)
            self.log.append((self.sequence_number, repr(event)))

    live, replay = [], []
    ref = fill(world, 2, cls=Closing, log=live)
    ask(world, ref, Run(lambda actor: actor.persist(Closed(actor.state.amounts))))
    ask(world, restart(world, ref, replay, cls=Closing), Balance())
    assert live[1:] == replay[:-1]
    assert live[-1] == (3, "Closed(amounts=[1, 1])")


@pytest.mark.parametrize("flaw", ["attribute", "slot"])
def test_a_state_with_an_attribute_that_is_no_field_gets_no_snapshot(world, flaw):
    @dataclass
    class Flawed(Ledger):
        __slots__ = ("seen",) if flaw == "slot" else ()

        def __post_init__(self):
            self.seen = set()

    class Odd(PersistentActor[Flawed]):
        snapshot_every = 2
        apply, balance, deposit = Account.apply, Account.balance, Account.deposit

        def __init__(self, *_):
            self.state = Flawed()

    assert replayed(world, fill(world, 5, cls=Odd), cls=Odd) == (5, 5)


def test_an_actor_cannot_erase_itself(world):
    journal = world.system().journal
    with pytest.raises(ActorFailedError, match="cannot erase its own stream"):
        ask(world, fill(world, 1), RunAsync(lambda _actor: journal.erase("account", "1")))


WRITER = '@message("bank.paid")\nclass Paid:\n    cents: int\n    fee: int\n'


class Recorder(Account):
    def apply(self, event):
        self.log.append(event)


def recover_with(world, reader):
    """Store Paid(cents=500, fee=3) as event 2, and replay it with another version of the class."""
    log = []
    with releases() as registry:
        old = registry.load(WRITER)
        ref = account(world, cls=Recorder)
        ask(world, ref, Run(lambda actor: actor.persist(Deposited(1), old.Paid(500, 3))))
    with releases() as registry:
        registry.by_loop[world[0].loop] = registry.load(reader)
        ask(world, restart(world, ref, log, cls=Recorder), Balance())
    return log[1]


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ("fee: int; cents: int", "Paid(fee=3, cents=500)"),
        ("cents: int; fee: int; note: str = ''", "Paid(cents=500, fee=3, note='')"),
        ("cents: int; __former_fields__ = {'fee': None}", "Paid(cents=500)"),
        ("cents: int; tax: int; __former_fields__ = {'fee': 'tax'}", "Paid(cents=500, tax=3)"),
    ],
)
def test_a_compatible_event_class_is_read_by_field_name(world, fields, expected):
    assert repr(recover_with(world, f'@message("bank.paid")\nclass Paid: {fields}')) == expected


@pytest.mark.parametrize(
    ("source", "culprit"),
    [
        ('@message("bank.paid")\nclass Paid: cents: int', "Paid.fee"),
        ('@message("bank.paid")\nclass Paid: cents: int; fee: str', "Paid.fee"),
        ('@message("bank.paid")\nclass Paid: cents: int; fee: int; to: str', "Paid.to"),
        ('@message("bank.paid")\nclass Paid: cents: int; tax: int = 0', "Paid.tax"),
        ("", "'bank.paid'"),
    ],
)
def test_an_incompatible_event_stops_the_actor_and_names_the_cause(world, source, culprit):
    with pytest.raises(ActorFailedError, match=f"tenure/account/1 at event 2: .*{culprit}"):
        recover_with(world, source)
    assert [(each.during, each.outcome) for each in world.failures] == [("recovery", "stop")]
    assert stored(world) == ["bank.deposited", "bank.paid"]


def test_a_damaged_event_stops_only_its_actor_and_its_readers(world):
    ref, other = fill(world, 3), fill(world, 1, name="account/2")
    world.journal.damage_event(NAME, 2)
    ref = restart(world, ref)
    with pytest.raises(ActorFailedError, match="tenure/account/1 at event 2"):
        ask(world, ref, Balance())
    with pytest.raises(DeadActorError, match="at event 2"):
        ask(world, ref, Balance())
    assert ask(world, other, Balance()) == 1
    page = world.run(world.system().journal.read("account"))
    assert page.entries == [("1", 1, Deposited(1))]
    with pytest.raises(RecoveryError, match="at event 2"):
        world.run(world.system().journal.read("account", page.position))


def test_a_reader_gets_every_event_once(world):
    fill(world, 3), fill(world, 2, name="account/2"), fill(world, 1, name="other")
    journal, position, seen = world.system().journal, 0, []
    while (page := world.run(journal.read("account", position, limit=2))).entries:
        seen += [(entity_id, seq) for entity_id, seq, _ in page.entries]
        position = page.position
    assert seen == [("1", 1), ("1", 2), ("1", 3), ("2", 1), ("2", 2)]


def test_erase_deletes_everything_and_resets_the_running_actor(world):
    log = []
    ref, other = fill(world, 12, cls=Frequent, log=log), fill(world, 1, name="account/2")
    ask(world, ref, Pay("key", 1)), ask(world, ref, Remind("later", 5.0))
    assert world.run(world.system().journal.erase("account", "1"))
    assert not world.run(world.system().journal.erase("account", "absent"))
    world.run_for(s=10.0)
    assert (stored(world), log[-1]) == ([], ("start", 0))
    assert (ask(world, ref, Pay("key", 2)), ask(world, other, Balance())) == (2, 1)
    assert replayed(world, ref, cls=Frequent) == (2, 1)
