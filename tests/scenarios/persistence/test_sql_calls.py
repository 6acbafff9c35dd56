"""The calls of SQL transactions, on the simulator's database."""

import logging
import random
import sqlite3
from collections import defaultdict
from datetime import timedelta

import pytest

from node import SqlOutbox
from node.client.sql_outbox import intake, reader
from node.management.routes import Routes
from node.storage.formats.records import encode_message
from node.storage.sql.sqlite import StandInTables
from node.storage.sql.tables import DatabaseError
from node.storage.work import outbox
from node.testkit import World
from tests.support.sql_app import FAILING, REFUSED, Book, Tally, app
from tests.support.work_commands import Operator

TABLE = "tenure_tenure_outbox"


@pytest.fixture(autouse=True)
def _uncured(caplog):
    app.is_cured = False
    caplog.set_level(logging.ERROR)


@pytest.fixture(autouse=True)
def _tended_as_in_production(monkeypatch):
    monkeypatch.setattr(reader, "SIMULATED_TEND_EVERY_S", reader.TEND_EVERY_S)


def without_reader(system):
    system.host(Book)
    system.host(Tally)


def setup(system):
    without_reader(system)
    system.host(SqlOutbox)


class Shop:
    """A web process beside the members."""

    def __init__(self, world):
        self.world = world
        self.database = world.database()
        self.client = world.until_all_up().client("web")
        self.books = self.client.entities(Book)

    def send(self, *calls, end="COMMIT"):
        async def transact():
            self.database.execute("BEGIN")
            for name, value in calls:
                await self.client.send_in(self.database, self.books[name].add.message(value))
            self.database.execute(end)

        self.world.run(transact(), node="web")

    def values(self, name):
        return self.world.run(self.books[name].values(), node="web")

    def waiting(self):
        return self.database.execute(f"SELECT count(*) FROM {TABLE}").fetchall()[0][0]

    def expect(self, expected, within_s=5):
        for _ in range(within_s):
            self.world.run_for(s=1)
            if all(self.values(name) == values for name, values in expected.items()):
                break
        assert {name: self.values(name) for name in expected} == expected


@pytest.fixture
def shop():
    with World(seed=1, nodes="a", setup=setup) as world:
        yield Shop(world)


@pytest.fixture
def operator(shop, tmp_path, monkeypatch, capsys):
    return Operator(shop.world, "a", tmp_path, monkeypatch, capsys)


def reconnect(operator):
    operator.routes = Routes(operator.world.system("a"), str(operator.token_file))


@pytest.fixture
def small_shares(monkeypatch):
    monkeypatch.setattr(intake, "SHARE", intake.Load(5, 1 << 20))
    monkeypatch.setattr(intake, "CROWDED", intake.Load(20, 1 << 20))
    monkeypatch.setattr(intake, "SMALL_SHARE", intake.Load(2, 1 << 20))


@pytest.mark.usefixtures("small_shares")
@pytest.mark.parametrize("seed", range(4))
def test_committed_calls_are_handled_once_and_in_order_through_faults(seed):
    """Covers I-1960."""
    rng, expected = random.Random(seed), defaultdict(list)
    with World(seed=seed, nodes="a b c", setup=setup) as world:
        shop, numbers = Shop(world), iter(range(10_000))
        for turn in range(120):
            calls = [(rng.choice("xxxyz"), next(numbers)) for _ in range(rng.choice((1, 2, 30)))]
            if turn == 50:
                calls.append(("y", FAILING))
            commits = turn == 50 or rng.random() < 0.8
            shop.send(*calls, end="COMMIT" if commits else "ROLLBACK")
            for name, value in calls * commits:
                expected[name].append(value)
            world.run_for(s=rng.choice((0.001, 0.01, 0.03, 0.3)))
            if turn % 30 == 10:
                world.until_all_up()
                shop.send(*(more := [("x", next(numbers)) for _ in range(20)]))
                expected["x"] += [value for _, value in more]
                world.run_for(s=rng.uniform(0, 0.25))
                host = reader_host(world)
                if rng.random() < 0.5:
                    world.crash(host)
                    world.restart(host, after_s=1)
                else:
                    world.journal_faults(host).unavailable = True
                    world.run_for(s=rng.uniform(0, 15))
                    world.journal_faults(host).unavailable = False
        app.is_cured = True
        world.run_for(s=30)
        shop.expect(expected, within_s=90)
        assert shop.waiting() == 0


def reader_host(world):
    def hosts():
        path = "/singleton/tenure.sql"
        return [each.name for each in world.running if each.system.runtime.cell_at(path, 0)]

    world.run_until(hosts)
    return hosts()[0]


@pytest.mark.parametrize("crashes", [False, True])
def test_a_page_that_is_stored_but_not_deleted_is_not_taken_again(shop, monkeypatch, crashes):
    """Covers I-1960."""
    exchange = StandInTables.exchange
    refused = []

    async def without_deletion(self, request):
        if request.taken_numbers:
            refused.append(request)
            raise DatabaseError("the connection was lost")
        return await exchange(self, request)

    with monkeypatch.context() as patch:
        patch.setattr(StandInTables, "exchange", without_deletion)
        shop.send(("x", 1))
        shop.world.run_until(lambda: refused)
    if crashes:
        shop.world.crash("a")
        shop.world.restart("a")
    shop.send(("x", 2))
    shop.expect({"x": [1, 2]}, within_s=30)


def test_calls_wait_while_no_member_runs(shop):
    """Covers I-1960."""
    shop.world.leave("a")
    shop.world.run_until(lambda: not shop.world["a"].running)
    shop.send(("x", 1), ("x", 2))
    shop.world.restart("a")
    shop.expect({"x": [1, 2]}, within_s=20)


def test_a_call_after_a_long_pause_is_handled_within_a_quarter_of_a_second(shop):
    shop.send(("x", 1))
    for number in range(2, 6):
        shop.world.run_for(s=30.037)
        shop.send(("x", number))
        shop.world.run_for(s=0.24)
        assert shop.values("x")[-1] == number


def test_the_reader_causes_no_warning_of_a_mistake(caplog):
    caplog.set_level(logging.WARNING)
    with World(seed=1, nodes="a", setup=setup) as world:
        shop = Shop(world)
        shop.send(("x", 1))
        world.run_for(s=61)
    assert [each.getMessage() for each in caplog.records if "mistakes" in each.name] == []


def test_an_idle_reader_polls_five_times_a_second(shop):
    shop.world.run_for(s=15)
    statements = []
    connection = shop.world["a"].environment.stand_in_database(shop.world.settings.journal)
    connection.set_trace_callback(statements.append)
    shop.world.run_for(s=10)
    assert 45 <= sum("outbox_reader" in each and "NOT is_held" in each for each in statements) <= 51


@pytest.mark.usefixtures("small_shares")
def test_failing_actors_stop_no_other_beyond_the_limits_of_an_outbox(shop, monkeypatch):
    """Covers I-1961."""
    monkeypatch.setattr(outbox, "MESSAGES_MAX", 30)
    failing = {f"failing {n}": [FAILING, *range(20)] for n in range(40)}
    shop.send(*((name, value) for name, values in failing.items() for value in values))
    shop.world.run_for(s=2)
    shop.send(*(("healthy", value) for value in range(50)))
    shop.expect({"healthy": [*range(50)]}, within_s=2)
    assert shop.waiting() >= 40 * 16

    shop.world.deploy(setup)  # the next instance has to find the held calls
    app.is_cured = True
    shop.expect(failing, within_s=30)
    assert shop.waiting() == 0


def test_an_operator_retries_and_discards_refused_and_failing_calls(shop, operator):
    """Covers I-1961."""
    troubles = {"retried": REFUSED, "dropped": REFUSED, "skipped": FAILING, "cancelled": FAILING}
    shop.send(*((name, v) for name, value in troubles.items() for v in (1, value, 2)))
    shop.expect({"retried": [1, 2], "dropped": [1, 2], "skipped": [1], "cancelled": [1]})
    shop.world.deploy(setup)
    shop.world.run_for(s=3)
    reconnect(operator)
    rows = {row["key"].rpartition("/")[2]: row for row in operator.items()}
    assert [rows[name]["status"] for name in troubles] == ["failed"] * 2 + ["failing"] * 2
    assert "no negatives" in rows["retried"]["error"]
    assert "sql.book.add" in operator.run("inspect", "tenure.sql")

    operator.act("discard", rows["dropped"])
    operator.act("discard", rows["skipped"])
    assert "kept as a refused call" in operator.act("cancel", rows["cancelled"])
    app.is_cured = True
    operator.act("retry", rows["retried"])
    shop.expect({"retried": [1, 2, -1], "dropped": [1, 2], "skipped": [1, 2], "cancelled": [1, 2]})
    assert [row["key"] for row in operator.items()] == [rows["cancelled"]["key"]]


def test_a_refused_call_expires_after_seven_days(shop, operator, monkeypatch):
    """Covers I-1963."""
    monkeypatch.setattr("node.storage.work.kept_refusals.KEPT_S", 100)
    shop.send(("x", REFUSED))
    shop.world.run_for(s=95)
    assert [row["status"] for row in operator.items()] == ["failed"]
    assert shop.world.system("a")._work()["totals"]["outbox"]["failing"] == 0
    shop.world.run_for(s=10)
    assert operator.items() == []


def test_only_the_latest_refused_calls_are_kept(shop, operator, monkeypatch):
    monkeypatch.setattr(outbox, "MESSAGES_MAX", 2)
    for name in "wxyz":
        shop.send((name, REFUSED))
        shop.world.run_for(s=1)
    shop.world.run_for(s=60)
    assert sorted(row["key"][-1] for row in operator.items()) == ["y", "z"]


def test_a_row_has_only_the_rights_of_a_client_and_a_garbled_one_stops_nothing(shop, operator):
    """Covers I-1961."""
    insert = f"INSERT INTO {TABLE} (recipient, name, shape, data) VALUES (?, ?, ?, ?)"
    kind, data = encode_message(shop.books["x"].secret.message())
    shop.database.execute(insert, ("/sharding/sql.book/x", *kind, data))
    for path, name in (
        ("/sharding/sql.book/garbled", "sql.book.add"),
        ("/sharding/unhosted/1", ""),
        ("/singleton/unhosted", "n" * 1024),
        ("/sharding/sql.book/" + "x" * 5000, "é"),
    ):
        shop.database.execute(insert, (path, name, b"\xc1" * 3000, b"\xc1"))
    for name in ("n" * 1025, "\0"):  # no journal could store these
        with pytest.raises(sqlite3.IntegrityError):
            shop.database.execute(insert, ("/singleton/a", name, b"", b""))
    shop.send(("x", 1))
    shop.expect({"x": [1]})
    (refused,) = operator.items("--status", "failed")
    assert "internal=True" in refused["error"]


def test_a_journal_that_went_back_stops_the_delivery_and_names_the_remedy(shop, operator, caplog):
    """Covers I-1962."""
    shop.send(("x", 1))
    shop.expect({"x": [1]})
    backup = shop.world.journal.backup()
    shop.world.run_for(s=130)  # even without a call, the mark moves on
    shop.world.leave("a")
    shop.world.run_until(lambda: not shop.world["a"].running)
    shop.world.journal.restore(backup)
    shop.send(("x", 2))
    shop.world.restart("a")
    shop.world.run_for(s=20)
    assert shop.values("x") == [1]
    reconnect(operator)
    (row,) = operator.items()
    assert (row["kind"], row["status"], row["pending"]) == ("sql", "failing", 1)
    assert any("DELETE FROM" in getattr(each, "error", "") for each in caplog.records)

    shop.database.execute(row["error"].partition("run: ")[2])
    shop.expect({"x": [1, 2]})
    assert operator.items() == []


def test_a_missing_reader_is_reported_as_an_unhosted_type(shop):
    """Covers I-1964."""
    shop.world.deploy(without_reader)
    shop.world.skip(s=timedelta(minutes=4))
    assert shop.world.system("a").journal_state()["unhosted"] == {"tenure.sql": 1}


def test_a_missing_reader_of_another_database_is_shown(tmp_path, monkeypatch, capsys):
    """Covers I-1964."""

    def apart(system):
        without_reader(system)
        system.host(SqlOutbox, "sqlite:shop.db")

    with World(seed=1, nodes="a", setup=apart) as world:
        world.until_all_up().run_for(s=1)
        world.deploy(without_reader)
        world.run_for(s=160)
        operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
        (row,) = operator.items()
        assert (row["kind"], row["status"]) == ("sql", "failing")
        assert "no member hosts SqlOutbox" in row["error"]
        assert "an unknown number of calls" in operator.run("work", "list")

        world.deploy(apart)
        reconnect(operator)
        assert operator.items("--kind", "sql") == []


def test_a_singleton_gets_its_calls_from_a_reader_that_does_not_host_it():
    def apart(system):
        system.host(SqlOutbox if system.settings.name == "a" else Tally)

    with World(seed=1, nodes="a b", setup=apart) as world:
        shop = Shop(world)
        tally = shop.client.singleton(Tally)
        shop.database.execute("BEGIN")
        world.run(shop.client.send_in(shop.database, tally.add.message(5)), node="web")
        shop.database.execute("COMMIT")
        world.run_for(s=5)
        assert world.run(tally.total(), node="web") == 5
