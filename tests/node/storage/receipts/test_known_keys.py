"""A new key needs no lookup, and a used one is found whatever the owner knows."""

import datetime
import enum
import random
import uuid
from dataclasses import field

import pytest

from node import ActorFailedError, Ask, message
from node.actors.calls.digests import digest_of
from node.storage.receipts import known_keys
from node.storage.receipts.fingerprints import fingerprint_of, hashes_of
from node.storage.receipts.known_keys import KeyFilter
from tests.node.persistence.accounts import Balance, Ledger, Pay, account, ask, restart, start
from tests.support.marks import slow_after_first


def lookups(world):
    return world.system().counters().get("journal: key lookups", 0)


def pay(world, ref, keys):
    asks = [start(world, ref, Pay(str(key), 1)) for key in keys]
    world.run_for(s=0.5)
    return [each.result() for each in asks]


def test_a_filter_has_every_key_and_few_others():
    keys = KeyFilter()
    for number in range(20_000):
        keys.add(b"order-%d" % number)
    assert all(b"order-%d" % number in keys for number in range(20_000))
    assert sum(b"order-%d" % number in keys for number in range(20_000, 40_000)) < 10


def test_only_a_used_key_is_looked_up_once_the_keys_are_known(world):
    ref = account(world)
    pay(world, ref, range(50))
    assert lookups(world) == 0
    ref = restart(world, ref)
    pay(world, ref, range(50, 60))
    before = lookups(world)
    pay(world, ref, range(60, 100))
    assert lookups(world) == before > 0
    assert pay(world, ref, [0, 55, 99]) == [1, 56, 100]


def test_a_refusal_is_known_after_the_keys_are_loaded(world):
    log = []
    ref = account(world, log)
    with pytest.raises(ActorFailedError):
        ask(world, ref, Pay("unlucky", 13))
    pay(world, ref, range(10))
    pay(world, ref, range(10, 20))
    assert ask(world, ref, Pay("unlucky", 1)) == 21


@pytest.mark.parametrize("seed", slow_after_first(range(4)))
def test_no_handler_runs_for_a_used_key(world, monkeypatch, seed):
    """The filter fills up, is loaded during commits, fails to load, or has too much to load."""
    monkeypatch.setattr(known_keys, "KEYS_MAX", 256)
    monkeypatch.setattr(known_keys, "LOADED_MAX", 300)
    monkeypatch.setattr(known_keys, "_ADDED_TOGETHER", 7)
    dice, log, asks = random.Random(seed), [], []
    ref, faults = account(world, log), world.journal_faults()
    for step in range(500):
        key = step if dice.random() < 0.7 else step - int(dice.expovariate(0.03))
        asks.append((key, start(world, ref, Pay(str(key), 1), timeout_s=60)))
        faults.delay_s = dice.uniform(0, 0.02)
        faults.lost_replies += dice.random() < 0.02
        world.run_for(s=dice.choice([0, 0.001, 0.02]))
        if dice.random() < 0.004 * seed:
            world.run_until(asks[-1][1].done)
            ref = restart(world, ref, log)
    world.run_for(s=10)
    handled = [int(key) for what, key in log if what == "pay"]
    assert handled == list(dict.fromkeys(key for key, _ in asks))
    assert all(each.result() == handled.index(key) + 1 for key, each in asks)


def test_the_commit_refuses_a_key_that_the_owner_took_for_new(world, monkeypatch):
    ref = account(world)
    ask(world, ref, Pay("a", 1))
    monkeypatch.setattr(KeyFilter, "__contains__", lambda _self, _key: False)
    assert ask(world, ref, Pay("a", 1)) == 1
    assert ask(world, ref, Balance()) == 1


class Colour(enum.Enum):
    RED = "r"


@message("keys.varied", idempotency_key="key")
class Varied(Ask[None]):
    key: str | bytes | int | uuid.UUID
    k: float = 1.0
    key_2: bool | None = None
    ledgers: list[Ledger] = field(default_factory=list)
    colour: Colour | None = None
    at: datetime.date = field(default_factory=datetime.date.today)

    __former_fields__ = {"old": "k"}  # noqa: RUF012


@pytest.mark.parametrize(
    "command",
    [
        Pay('it\'s "é" \ud800', -(2**63)),
        Varied(b"\xff'", at=datetime.date(2020, 1, 2)),
        Varied(7, 1, False, [Ledger(), Ledger(1, [2])], Colour.RED, datetime.date.min),
        Varied(uuid.UUID(int=5), 0.5, True, at=datetime.date.max),
    ],
)
def test_the_quick_hashes_are_the_stored_ones(command):
    assert hashes_of(command) == (digest_of(command), fingerprint_of(command))
