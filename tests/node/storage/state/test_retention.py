"""`retain_events`: old events are deleted, and the snapshot is then data."""

import collections
from dataclasses import dataclass, field

import pytest

from node import ActorFailedError, PersistentActor
from node.journal.errors import JournalTrimmedError
from node.journal.store import Name
from node.testkit import World
from tests.node.persistence.accounts import (
    Account,
    Balance,
    Deposit,
    Deposited,
    Ledger,
    Pay,
    account,
    ask,
    restart,
)
from tests.node.persistence.wallets import Wallet

NAME = Name("tenure", "account", b"1")


class Trimmed(Account):
    snapshot_every, retain_events = 10, 3


class Newer(Account):
    snapshot_every, state_version = 10, 2


class Unsnapshotted(Account):
    snapshot_every = None


@dataclass
class Renamed:
    cents: int = 0
    amounts: list[int] = field(default_factory=list)
    currency: str = "EUR"

    __former_fields__ = {"balance": "cents", "rings": None}  # noqa: RUF012


@dataclass
class Lossy:
    balance: int = 0


def with_state(state_type, read):
    class Version(PersistentActor[state_type]):
        def __init__(self, *_):
            self.state = state_type()

        def apply(self, event: Deposited):
            pass

        def receive(self, _message):
            return read(self.state)

    return Version


def fill(world, ref, count):
    for _ in range(count):
        ask(world, ref, Deposit(1))
    world.run(world.journal.compact())
    return ref


def remaining(world):
    page = world.run(world.system().journal.read("account", skip_deleted=True))
    return [entry.seq for entry in page.entries]


def test_covered_events_are_deleted_and_a_reader_that_needs_them_gets_an_error(world):
    ref = account(world, cls=Trimmed)
    assert ask(world, ref, Pay("first", 1)) == 1
    fill(world, ref, 21)
    assert remaining(world) == [18, 19, 20, 21, 22]
    with pytest.raises(JournalTrimmedError):
        world.run(world.system().journal.read("account"))
    ref = restart(world, ref, cls=Trimmed)
    assert (ask(world, ref, Pay("first", 1)), ask(world, ref, Balance())) == (1, 22)


@pytest.mark.parametrize("cls", [Newer, Unsnapshotted])
def test_the_snapshot_counts_after_the_policy_has_ended(world, cls):
    ref = restart(world, fill(world, account(world, cls=Trimmed), 22), cls=cls)
    fill(world, ref, 20)
    assert remaining(world) == list(range(18, 43))
    for other in (Account, Newer, Trimmed):
        ref = restart(world, ref, cls=other)
        assert ask(world, ref, Balance()) == 42


def test_the_policy_can_start_on_an_existing_stream(world):
    ref = restart(world, fill(world, account(world, cls=Newer), 15), cls=Trimmed)
    fill(world, ref, 1)
    assert remaining(world) == [13, 14, 15, 16]  # its start took the snapshot
    assert ask(world, restart(world, ref), Balance()) == 16


def test_the_snapshot_evolves_like_an_event(world):
    ref = fill(world, account(world, cls=Trimmed), 20)
    with pytest.raises(ActorFailedError, match=r"events were deleted.*Lossy\.amounts"):
        ask(world, restart(world, ref, cls=with_state(Lossy, str)), Balance())
    world.run_for(s=1)
    assert ask(world, account(world, cls=with_state(Renamed, lambda s: s.cents)), Balance()) == 20


def test_a_damaged_snapshot_stops_the_recovery(world):
    ref = fill(world, account(world, cls=Trimmed), 20)
    world.journal.damage_snapshot(NAME)
    with pytest.raises(ActorFailedError, match="RecoveryError"):
        ask(world, restart(world, ref, cls=Trimmed), Balance())


def test_a_durable_actor_refuses_a_stream_that_is_only_a_snapshot(world):
    class Bare(Trimmed):
        retain_events = 0

    ref = fill(world, account(world, cls=Bare), 10)
    with pytest.raises(ActorFailedError, match="a PersistentActor wrote it"):
        ask(world, restart(world, ref, cls=Wallet), Balance())


def test_nothing_is_deleted_while_the_state_cannot_be_stored(world):
    class Spoilt(Trimmed):
        def apply(self, event):
            self.state.balance += 1
            self.state.amounts = collections.UserList()

    fill(world, account(world, cls=Spoilt), 20)
    assert remaining(world) == list(range(1, 21))
    assert world.system().counters()["journal: snapshots skipped"] == 2


def test_an_erased_stream_starts_afresh(world):
    ref = fill(world, account(world, cls=Trimmed), 22)
    world.stop(ref)
    world.run(world.system().journal.erase("account", "1"))
    ref = fill(world, account(world, cls=Trimmed), 11)
    assert ask(world, restart(world, ref, cls=Newer), Balance()) == 11


def test_an_invalid_policy_is_refused(world):
    for options in ({"retain_events": -1}, {"retain_events": True}, {"snapshot_every": None}):
        with pytest.raises(TypeError, match="retain_events"):
            type("Invalid", (Trimmed,), options)

    class Undeclared(PersistentActor):
        retain_events = 0

        def __init__(self, *_):
            self.state = Ledger()

    with pytest.raises(ActorFailedError, match="declare its state's type"):
        ask(world, account(world, cls=Undeclared), Balance())


def test_a_member_that_cannot_read_the_snapshots_is_not_ready():
    actors, refs = [Trimmed], []

    def setup(system):
        refs.append(system.cluster.singleton.start(type_name="account", actor=actors[0]))

    with World(seed=1, nodes=1, setup=setup) as world:
        fill(world.until_all_up(), refs[0], 20)
        world.run_for(s=1)
        for cls, text in ((with_state(Lossy, str), "Lossy.amounts"), (Newer, "")):
            world.crash(0)
            actors[0] = cls
            world.restart(0)
            world.run_for(s=10)
            problem = world.system().journal_state()["problem"]
            assert text in problem if text else not problem
