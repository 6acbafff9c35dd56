"""Projections through crashes, partitions, failing handlers, erasures and retention."""

import asyncio
import contextlib
import random
from collections import Counter
from unittest import mock

import pytest

from node import (
    Actor,
    Changed,
    DurableActor,
    ProjectionError,
    SettingsError,
    TenureError,
    on,
)
from node.journal.store import Name
from node.management.metrics import exposition
from node.services.projections import runner
from tests.node.persistence.accounts import Account, Deposit, Ledger, Pay
from tests.node.services.projections import views
from tests.scenarios.persistence.banks import STORE, Bank, Forgetting
from tests.support.marks import slow_after_first_row


@pytest.mark.slow
def test_a_commit_on_any_member_wakes_an_idle_projection_that_hardly_polls():
    seen = []
    with Bank("a b", store=None, reset=None, handler=seen.extend).until_all_up() as bank:
        for number in range(8):
            bank.run_for(s=1.3)
            bank.deposit(str(number), 1)
            bank.run_until(lambda count=number + 1: len(seen) == count, within_s=0.05)
        bank.run_for(s=10)
        (host,) = bank.hosts()
        journal = bank.system(host).runtime.persistence().client.journal
        journal.read = mock.Mock(wraps=journal.read)
        bank.run_for(s=10)
        assert 9 <= journal.read.call_count <= 11
        assert bank.dead_letters == bank.failures == []


def test_a_source_without_events_that_no_member_hosts_is_reported(caplog):
    with Bank("a b").until_all_up() as bank:
        projections = bank.system("a").cluster.projections
        typo = bank["a"].call(projections.start, name="typo", source="acount", handler=print)
        bank.run(typo.caught_up())
        assert "did you mean 'account'?" in bank.run(typo.status()).warning
        assert (bank.totals(), bank.status().warning) == ({}, "")
        assert sum("nothing to read" in record.message for record in caplog.records) == 1
        bank.run(bank.spawn(Account, persistence_id="acount/1", node="b").ask(Deposit(1)), node="b")
        bank.run(typo.caught_up())
        assert bank.run(typo.status()).warning == ""


async def slowly(page, database):
    await views.add(page, database)
    await asyncio.sleep(0.2)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, *(pytest.param(n, marks=pytest.mark.slow) for n in (2, 3))])
def test_each_entry_counts_once_through_crashes_and_two_instances(seed):
    rng, expected = random.Random(seed), {}
    with Bank("a b c", "none", seed=seed, handler=slowly, page_size=2).until_all_up() as bank:

        def pay(node, count):
            for _ in range(count):
                entity_id, key = str(rng.randrange(5)), str(rng.random())
                bank.run(bank.accounts[node][entity_id].ask(Pay(key, 1), 90), node=node)
                expected[entity_id] = expected.get(entity_id, 0) + 1
                bank.run_for(s=rng.random() / 10)

        pay("a", 10)
        (host,) = bank.hosts()
        others = [name for name in "abc" if name != host]
        bank.partition(f"{host} | {' '.join(others)}")
        bank.run_for(s=2)
        bank.run_until(lambda: len(bank.hosts()) == 2, within_s=90)
        writer = bank.spawn(Account, persistence_id="account/spawned", node=host)
        for _ in range(20):  # both instances read these
            expected["spawned"] = bank.run(writer.ask(Deposit(1)), node=host)
            bank.run_for(s=0.15)
        bank.heal_all()
        bank.run_until(lambda: len(bank.hosts()) == 1, within_s=90)
        pay(others[0], 10)
        (host,) = bank.hosts()
        assert bank.stored() != expected  # so it dies inside a transaction
        bank.crash(host)
        bank.restart(host)
        assert bank.until_all_up(within_s=90).totals() == expected


@pytest.mark.slow
@pytest.mark.parametrize("level", ["none", "downing"])
def test_the_totals_are_right_after_random_faults_and_rebuilds(level, how_many):
    for seed in range(how_many(short=1, long=50)):
        with Bank("a b c", level, seed=seed, handler=slowly, page_size=1) as bank:
            rng = random.Random(seed)
            bank.until_all_up()
            for _ in range(8):
                name, other = rng.sample("abc", 2)
                victim = rng.choice([name, *bank.hosts()])
                for entity_id in rng.choices("12345", k=5):
                    bank[other].call(bank.accounts[other][entity_id].tell, Deposit(1))
                if rng.random() < 0.2:
                    with contextlib.suppress(TenureError):
                        bank.run(bank.handles[other].rebuild(5), node=other)
                bank.run_for(s=rng.random())
                fault = rng.choice([bank.crash, bank.isolate, bank.pause, None])
                if fault is None:
                    bank.journal_faults(victim).lost_replies = 3
                else:
                    fault(victim, **({"s": 2.0} if fault == bank.pause else {}))
                bank.run_for(s=rng.choice([2.5, 4, 9]))
                bank.heal_all()
                bank.run_for(s=10)
                for node in bank:
                    if not node.running:
                        bank.restart(node)
                bank.until_all_up(within_s=120)
            entries = bank.run(bank.system("a").journal.read("account")).entries
            assert bank.totals() == Counter(entry.entity_id for entry in entries), seed


def test_a_step_that_loses_its_authority_is_repeated():
    handler = views.Flawed(views.hangs)
    with Bank("a b c", handler=handler, timeout_s=600).until_all_up() as bank:
        bank.deposit("1", 5)
        bank.run_until(lambda: not handler.flaws)
        (host,) = bank.hosts()
        bank.isolate(host)
        bank.run_until(lambda: handler.was_interrupted)
        bank.heal_all()
        bank.run_until(lambda: bank.stored() == {"1": 5})  # without a nudge


async def forgets_to_await(database):
    database.execute("DELETE FROM totals")


async def is_cancelled(database):
    raise asyncio.CancelledError


async def exits(database):
    raise SystemExit(3)


async def commits(database):
    await database.execute("COMMIT")


@pytest.mark.parametrize(
    ("flaw", "text"),
    slow_after_first_row(
        [
            (views.raises, "ValueError: on purpose"),
            (is_cancelled, "CancelledError"),
            (exits, "SystemExit"),
            (views.hangs, "more than timeout_s=2"),
            (views.rolls_back, "tried to end its transaction"),
            (commits, "tried to end its transaction"),
            (views.hides_an_error, "rolled the transaction back"),
            (forgets_to_await, "did not await"),
        ]
    ),
)
def test_a_failing_page_is_reported_and_repeated(flaw, text):
    handler = views.Flawed(*[flaw] * 100)
    with Bank(handler=handler, timeout_s=2).until_all_up() as bank:
        bank.deposit("1", 5)
        with pytest.raises(TimeoutError, match=text):
            bank.run(bank.handles["a"].caught_up(8))
        status, metrics = bank.status(), bank["a"].call(exposition, bank.system("a")).decode()
        assert (text in status.error, status.lag_s >= 8, bank.stored()) == (True, True, {})
        assert 2 <= status.failures == len(bank.failures) <= 8  # nudges do not shorten the backoff
        assert 'tenure_projection_failing{projection="totals"} 1.0' in metrics
        handler.flaws.clear()
        assert (bank.totals(), bank.status().error) == ({"1": 5}, "")


@pytest.mark.slow
def test_without_a_store_each_entry_comes_at_least_once():
    seen = []

    async def note(page):
        seen.extend(entry.seq for entry in page)
        await asyncio.sleep(1)

    with Bank("a b c", store=None, reset=seen.clear, handler=note).until_all_up() as bank:
        bank.deposit("1", 1)
        bank.run_for(s=2)
        bank.deposit("1", 1)
        bank.run_until(lambda: seen == [1, 2])
        (host,) = bank.hosts()
        bank.crash(host)
        bank.restart(host)
        bank.run(bank.until_all_up(within_s=90).handles["a"].caught_up(90))
        assert seen == [1, 2, 2]
        bank.deposit("1", 1)
        bank.run_until(lambda: 3 in seen)
        (host,) = bank.hosts()
        bank.leave(host)  # which waits for the page
        other = bank.running[0].name
        bank.run(bank.handles[other].caught_up(), node=other)
        assert seen == [1, 2, 2, 3]
        bank.run(bank.handles[other].rebuild(), node=other)
        bank.run(bank.handles[other].caught_up(), node=other)
        assert seen == [1, 2, 3]


def test_erasures_and_a_rebuild():
    with Bank().until_all_up() as bank:
        for entity_id in "1231":
            bank.deposit(entity_id, 5)
        assert bank.totals() == {"1": 10, "2": 5, "3": 5}
        for entity_id in "12":
            bank.run(bank.system("a").journal.erase("account", entity_id))
        bank.deposit("1", 7)
        assert bank.totals() == {"1": 7, "3": 5}
        bank.database(STORE).execute("UPDATE totals SET cents = 0")
        bank.run(bank.handles["a"].rebuild())
        assert bank.totals() == {"1": 7, "3": 5}
        bank.database(STORE).executescript("DROP TABLE totals; DROP TABLE tenure_projections")
        bank.run_for(s=7)  # an idle projection notices an emptied store
        assert bank.stored() == {"1": 7, "3": 5}


def test_an_unreadable_event_and_a_foreign_position_stop_it():
    with Bank(page_size=10).until_all_up() as bank:
        bank.deposit("1", 1)
        bank.totals()
        bank.database(STORE).execute("UPDATE tenure_projections SET origin = 'cart in journal 7'")
        bank.run(bank.journal.set_reader("tenure", "cart", "totals", 1))
        bank.deposit("1", 1)
        with pytest.raises(TimeoutError, match=r"belongs to cart in journal 7.*rebuild"):
            bank.run(bank.handles["a"].caught_up(3))
        bank.journal.damage_event(Name("tenure", "account", b"1"), 2)
        bank.run(bank.handles["a"].rebuild())
        with pytest.raises(TimeoutError, match="account/1 at event 2"):
            bank.run(bank.handles["a"].caught_up(3))
        assert bank.stored() == {"1": 1}
        assert bank.run(bank.journal.readers("tenure", "cart")) == {}


def test_a_journal_that_went_back_stops_it_until_a_rebuild():
    with Bank().until_all_up() as bank:
        bank.deposit("1", 1)
        backup = bank.journal.backup()
        bank.deposit("1", 10)
        assert bank.totals() == {"1": 11}
        bank.crash("a")
        bank.journal.restore(backup)
        bank.restart("a")
        for _ in range(3):
            bank.until_all_up().deposit("1", 100)
        with pytest.raises(TimeoutError, match=r"journal has since lost.*rebuild it"):
            bank.run(bank.handles["a"].caught_up(3))
        bank.run(bank.handles["a"].rebuild())
        assert bank.totals() == {"1": 301}


class Plain(DurableActor[Ledger]):
    @on(Deposit)
    def deposit(self, command):
        self.state.balance += command.amount
        return self.state.balance


def test_a_durable_actor_yields_its_latest_state():
    seen = []
    with Bank(actor=Plain, store=None, reset=seen.clear, handler=seen.extend) as bank:
        for _ in range(3):
            bank.until_all_up().deposit("1", 5)
        bank.run(bank.handles["a"].rebuild())
        bank.run(bank.handles["a"].caught_up())
        assert [(each.entity_id, each.event) for each in seen] == [("1", Changed(Ledger(15)))]


def test_the_journal_learns_only_positions_that_are_stored(monkeypatch):
    monkeypatch.setattr(runner, "REGISTER_EVERY_S", 0.5)
    handler = views.Flawed(*[views.raises] * 100)
    with Bank(handler=handler).until_all_up() as bank:
        bank.deposit("1", 1)
        bank.run_for(s=3)
        assert bank.readers() == {"totals": 0}
        handler.flaws.clear()
        bank.totals()
        bank.run_for(s=2)
        assert bank.readers() == {"totals": bank.status().position}
        assert bank.status().position > 0


def test_retention_waits_for_a_projection_and_then_bars_its_rebuild():
    handler = views.Flawed(*[views.raises] * 100)
    with Bank(actor=Forgetting, handler=handler).until_all_up() as bank:
        projections, seen = bank.system("a").cluster.projections, []

        def compact():
            bank.run_for(s=7)
            bank.run(bank.journal.compact())

        for _ in range(5):
            bank.deposit("1", 1)
        compact()
        handler.flaws.clear()
        assert bank.totals() == {"1": 5}
        compact()
        with pytest.raises(ProjectionError, match="retention policy has deleted"):
            bank.run(bank.handles["a"].rebuild())
        bank.deposit("1", 1)
        assert bank.totals() == {"1": 6}
        late = {"name": "late", "source": "account", "handler": seen.extend}
        with pytest.raises(TimeoutError, match="skip_deleted=True"):
            bank.run(bank["a"].call(projections.start, **late).caught_up(3))
        bank["a"].call(projections.stop, name="late")
        bank.run(bank["a"].call(projections.start, **late, skip_deleted=True).caught_up())
        assert [entry.seq for entry in seen] == [5, 6]


@pytest.mark.slow
def test_retention_ignores_a_lost_position_so_that_an_older_read_model_can_continue():
    with Bank(actor=Forgetting).until_all_up() as bank:
        database = bank.database(STORE)
        for _ in range(2):
            bank.deposit("1", 1)
        bank.totals()
        bank.run_for(s=7)
        bank.run(bank.journal.compact())
        position = bank.status().position
        for _ in range(2):
            bank.deposit("1", 10)
        backup = bank.journal.backup()
        bank.deposit("1", 100)
        assert bank.totals() == {"1": 122}
        bank.crash("a")
        bank.journal.restore(backup)
        bank.restart("a")
        with pytest.raises(TimeoutError, match=r"rebuild it, or restore its store .* at most \d"):
            bank.run(bank.until_all_up().handles["a"].caught_up(20))
        bank.run(bank.journal.compact())
        database.execute("DELETE FROM totals")
        database.execute("INSERT INTO totals VALUES ('1', 2)")
        database.execute("UPDATE tenure_projections SET position = ?", (position,))
        assert bank.totals() == {"1": 22}


def test_only_a_projection_that_no_member_offers_can_be_removed():
    with Bank("a b").until_all_up() as bank:
        bank.totals()
        ours, theirs = (bank.system(name).cluster.projections for name in "ab")
        bank["a"].call(ours.stop, name="totals")
        bank.run_for(s=3)
        with pytest.raises(ProjectionError, match=f"{bank['b'].address} would register it again"):
            bank.run(ours.remove(name="totals", source="account"))
        bank["b"].call(theirs.stop, name="totals")
        bank.run_for(s=3)
        assert bank.readers() == {"totals": 0}
        removals = [bank.run(ours.remove(name="totals", source="account")) for _ in range(2)]
        assert (removals, bank.readers()) == ([True, False], {})


class Forgetful(Actor):
    def __init__(self, entity_id):
        pass


@pytest.mark.parametrize(
    ("options", "error", "text"),
    [
        ({"name": "a/b"}, SettingsError, "name='a/b'"),
        ({"name": "totals", "page_size": 5}, SettingsError, "other arguments"),
        ({"source": Account}, SettingsError, "invalid source"),
        ({"source": "forgetful"}, SettingsError, "Forgetful stores nothing"),
        ({"page_size": 0}, SettingsError, "page_size=0"),
        ({"timeout_s": float("nan")}, SettingsError, "timeout_s=nan"),
        ({"store": "mysql://app:secret@db/views"}, SettingsError, r"^(?!.*secret).*invalid store"),
        ({"store": "sqlite::memory:"}, SettingsError, "invalid store"),
        ({"store": None}, TypeError, r"called as handler\(page\)"),
        ({"reset": views.add}, TypeError, r"called as reset\(database\)"),
        ({"handler": views.add_plainly}, TypeError, "async def"),
    ],
)
def test_invalid_arguments_are_refused(options, error, text):
    with Bank() as bank:
        cluster = bank.system("a").cluster
        bank["a"].call(cluster.sharding.start, type_name="forgetful", actor=Forgetful)
        valid = {"name": "other", "source": "account", **bank.options}
        with pytest.raises(error, match=text):
            bank["a"].call(cluster.projections.start, **valid | options)
        again = bank["a"].call(cluster.projections.start, **valid | {"name": "totals"})
        assert again is bank.handles["a"]
