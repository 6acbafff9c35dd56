"""The SQL of `run.transaction`, on the simulator's database."""

import asyncio
import contextlib
import logging
import sqlite3
from dataclasses import dataclass
from functools import partial

import anyio
import pytest

from node import ActorFailedError, DomainError, SqlOutbox
from node.client.sql_outbox import reader
from node.jobs.steps import transactions
from node.storage.sql import sqlite
from node.testkit import World
from tests.support.sql_app import Order, app, billed


@dataclass
class Invoice:
    number: int


class SoldOutError(DomainError, name="sql.sold-out"):
    pass


@pytest.fixture(autouse=True)
def _tended_as_in_production(monkeypatch):
    monkeypatch.setattr(reader, "SIMULATED_TEND_EVERY_S", reader.TEND_EVERY_S)


def setup(system):
    system.host(Order)
    system.host(SqlOutbox)


def write(connection) -> Invoice:
    return Invoice(connection.execute("INSERT INTO invoices DEFAULT VALUES").lastrowid)


def refuse(connection):
    write(connection)
    raise SoldOutError("sold out")


def fail(connection):
    write(connection)
    raise KeyError("a bug")


class Books:
    """The application's database. `after_commit` has what happens after the next commits."""

    def __init__(self, world):
        self.world = world
        self.database = world.until_all_up().database()
        self.after_commit = []
        self.is_down = False
        self.database.execute("CREATE TABLE invoices (id INTEGER PRIMARY KEY)")

    @contextlib.contextmanager
    def begin(self):
        if self.is_down:
            raise ConnectionError("no route")
        self.database.execute("BEGIN")
        with self.database:
            yield self.database
        if self.after_commit:
            self.after_commit.pop(0)()

    def run(self, script):
        return self.world.run(billed(self.world.system(), script))

    def invoices(self):
        return [number for (number,) in self.database.execute("SELECT id FROM invoices")]

    def steps(self):
        return self.database.execute("SELECT count(*) FROM tenure_tenure_steps").fetchall()[0][0]


@pytest.fixture
def books(caplog):
    caplog.set_level(logging.CRITICAL)
    with World(seed=1, nodes="a", setup=setup) as world:
        yield Books(world)


def lose_reply():
    raise ConnectionError("the connection was lost")


def compensating(books, function):
    """A job as a hurried user writes it."""

    async def script(run):
        try:
            return await run.transaction("invoice", books.begin, function)
        except Exception as error:  # noqa: BLE001
            return f"undone after {type(error).__name__}"

    return script


@pytest.mark.parametrize("seed", range(6))
def test_interrupted_jobs_commit_each_step_once(seed, caplog):
    """Covers I-1965."""

    async def script(run):
        return [(await run.transaction(name, books.begin, write)).number for name in "abc"]

    caplog.set_level(logging.CRITICAL)
    with World(seed=seed, nodes="a", setup=setup, interrupt=True) as world:
        books = Books(world)
        assert books.run(script) == "[1, 2, 3]"
        assert books.invoices() == [1, 2, 3]


def test_a_commit_whose_reply_is_lost_gives_its_result(books):
    """Covers I-1965."""
    books.after_commit = [lose_reply]
    assert books.run(compensating(books, write)) == "Invoice(number=1)"
    assert books.invoices() == [1]


def test_a_job_cannot_catch_a_failure_after_which_the_outcome_is_unknown(books):
    """Covers I-1965."""

    def crash():
        books.is_down = True
        lose_reply()

    async def script(run):
        books.is_down = run.attempt == 2
        return await compensating(books, write)(run)

    books.after_commit = [crash]
    assert books.run(script) == "Invoice(number=1)"
    assert books.invoices() == [1]


def test_a_committed_result_that_a_release_cannot_read_parks_the_job(books):
    """Covers I-1965."""

    def as_text(connection) -> str:
        return str(write(connection))

    def crash():
        books.is_down = True
        lose_reply()

    async def script(run):
        books.is_down = False
        return await compensating(books, write if run.attempt == 1 else as_text)(run)

    books.after_commit = [crash]
    app.script = script
    world = books.world
    world.run(world.system().entities(Order)["1"].begin())
    world.run_for(s=5)
    assert world.system()._work()["totals"]["job"]["pending"] == 1

    app.script = compensating(books, write)
    world.deploy(setup)
    order = world.system().entities(Order)["1"]
    assert world.run(order.bill.result("bill", timeout_s=90)) == "Invoice(number=1)"
    assert books.invoices() == [1]


@pytest.mark.parametrize(("function", "error"), [(refuse, "SoldOutError"), (fail, "KeyError")])
def test_no_earlier_run_commits_once_the_job_has_got_a_failure(books, monkeypatch, function, error):
    """Covers I-1965."""
    result, rivals = transactions._Run.result, []

    async def with_rival(self):
        # An old instance has begun the same step, and is paused before its transaction.
        rivals.append(
            rival := transactions._Run(self._attempt, books.begin, partial(write), (), {})
        )
        rival._number, self._number = self._number, rival._number
        return await result(self)

    monkeypatch.setattr(transactions._Run, "result", with_rival)
    assert books.run(compensating(books, function)) == f"undone after {error}"
    transactions._result_of(rivals[0]._decide())
    assert books.invoices() == []


def test_a_failed_step_runs_again(books):
    functions = [fail, write]

    async def script(run):
        return await run.transaction("invoice", books.begin, functions.pop(0))

    assert books.run(script) == "Invoice(number=1)"
    assert books.invoices() == [1]


def test_an_async_function_has_an_async_block(books):
    @contextlib.asynccontextmanager
    async def begin():
        with books.begin() as connection:
            yield connection

    async def slow(connection, *, times: int) -> list[Invoice]:
        await asyncio.sleep(1)
        return [write(connection) for _ in range(times)]

    found = books.run(lambda run: run.transaction("invoice", begin, slow, times=2))
    assert found == "[Invoice(number=1), Invoice(number=2)]"


@pytest.mark.parametrize(
    ("is_commit_slow", "result"), [(True, "Invoice(number=1)"), (False, "late")]
)
def test_a_job_catches_a_timeout_only_if_nothing_is_committed(books, is_commit_slow, result):
    """Covers I-1965."""
    delays_s = [0 if is_commit_slow else 60, 60]

    @contextlib.asynccontextmanager
    async def begin():
        with books.begin() as connection:
            yield connection
        if is_commit_slow and delays_s:
            await asyncio.sleep(delays_s.pop())

    async def slow(connection):
        await asyncio.sleep(delays_s.pop(0))
        return write(connection)

    async def script(run):
        try:
            async with asyncio.timeout(5):
                return await run.transaction("invoice", begin, slow)
        except TimeoutError:
            return await run.step("give up", lambda: "late")

    assert books.run(script) == result
    assert books.invoices() == [1] * is_commit_slow


def slow_to_confirm(books, *delays_s):
    """Return a `begin` whose first commits are confirmed after these delays."""
    delays_s = [*delays_s]

    @contextlib.asynccontextmanager
    async def begin():
        with books.begin() as connection:
            yield connection
        await asyncio.sleep(delays_s.pop(0) if delays_s else 0.01)

    return begin


async def within_5_s(run, begin):
    try:
        async with asyncio.timeout(5):
            return await run.transaction("invoice", begin, awaiting)
    except TimeoutError:
        return await run.step("give up", lambda: "late")


@pytest.mark.parametrize("trouble", ["other steps", "crash", "slow journal"])
def test_no_timeout_is_stored_for_a_step_that_has_committed(books, trouble):
    """Covers I-1965."""
    world = books.world
    begin = slow_to_confirm(books, *([4] if trouble == "slow journal" else [20, 2]))

    async def others(run):
        for number in range(10 if trouble == "other steps" else 0):
            await run.step(str(number), asyncio.sleep, 1)

    async def script(run):
        return (await run.gather(within_5_s(run, begin), others(run)))[0]

    app.script = script
    world.run(world.system().entities(Order)["1"].begin())
    world.run_for(s=3)
    world.journal_faults("a").unavailable = trouble == "slow journal"
    world.run_for(s=3)
    world.journal_faults("a").unavailable = False
    if trouble == "crash":
        world.crash("a")
        world.restart("a")
    order = world.until_all_up().system().entities(Order)["1"]
    assert world.run(order.bill.result("bill", timeout_s=60)) == "Invoice(number=1)"
    assert books.invoices() == [1]


def test_a_repeated_step_does_not_wait_for_a_timeout_that_waits_for_it(caplog):
    caplog.set_level(logging.CRITICAL)
    with World(seed=1, nodes="a", setup=setup, interrupt=True) as world:
        books = Books(world)
        begin = slow_to_confirm(books, 4)
        found = books.run(lambda run: asyncio.wait_for(run.transaction("a", begin, awaiting), 0.1))
        assert found == "Invoice(number=1)"


def test_a_timeout_ends_a_series_of_steps_between_two_of_them(books):
    begin = slow_to_confirm(books, *[2, 0] * 10)

    async def script(run):
        done = 0
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(5):
                while done < 10:
                    await run.transaction(str(done), begin, awaiting)
                    done += 1
        await run.sleep("replay", 30)
        return done

    app.script = script
    world = books.world
    world.run(world.system().entities(Order)["1"].begin())
    world.run_for(s=15)
    world.deploy(setup)
    assert world.run(world.system().entities(Order)["1"].bill.result("bill", timeout_s=60)) == "3"
    assert books.invoices() == [1, 2, 3]


def test_overlapping_steps_do_not_put_off_a_timeout(books):
    begin = slow_to_confirm(books, *[1] * 80)
    got = []

    async def series(run, name, delay_s):
        await run.sleep(name, delay_s)
        for number in range(20):
            invoice = await run.transaction(f"{name} {number}", begin, awaiting)
            got.append(invoice)

    async def script(run):
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(5):
                await run.gather(series(run, "a", 0.1), series(run, "b", 0.8))
        return len(got)

    assert books.run(script) == "6"
    assert books.invoices() == [1, 2, 3, 4, 5, 6]


def test_a_function_that_ends_while_its_timeout_is_stored_commits_nothing(books):
    """Covers I-1965."""
    faults = books.world.journal_faults("a")

    async def slow(connection):
        faults.unavailable = True
        await asyncio.sleep(6)
        faults.unavailable = False
        return write(connection)

    async def script(run):
        try:
            async with asyncio.timeout(5):
                return await run.transaction("invoice", slow_to_confirm(books), slow)
        except TimeoutError:
            return "late"

    assert books.run(script) == "late"
    assert books.invoices() == []


def test_a_step_gives_up_if_its_timeout_takes_long_to_store(books):
    """Covers I-1965."""
    world = books.world

    async def slow(connection):
        await asyncio.sleep(5.1)
        return write(connection)

    app.script = lambda run: asyncio.wait_for(run.transaction("a", slow_to_confirm(books), slow), 5)
    world.run(world.system().entities(Order)["1"].begin())
    world.run_for(s=4.9)
    world.journal_faults("a").unavailable = True
    world.run_for(s=6)
    assert books.invoices() == []


@pytest.mark.parametrize("how", ["polling", "another step"])
def test_a_timeout_that_does_not_cancel_a_step_lets_it_commit(books, how):
    async def slow(connection):
        await asyncio.sleep(7.2)
        return write(connection)

    async def script(run):
        async with asyncio.TaskGroup() as tasks:
            task = tasks.create_task(run.transaction("invoice", slow_to_confirm(books, 1), slow))
            while how == "polling" and not task.done():
                await asyncio.wait([task], timeout=0.5)
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(run.step("rate", asyncio.sleep, 9), 1)
        return task.result().number, run.attempt

    assert books.run(script) == "(1, 1)"
    assert books.invoices() == [1]


@pytest.mark.parametrize("how", ["suppressed", "shielded"])
def test_a_function_that_outlives_its_cancellation_commits_nothing(books, how):
    """Covers I-1965."""

    async def slow(connection):
        with anyio.CancelScope(shield=True), contextlib.suppress(asyncio.CancelledError):
            await asyncio.sleep(7)
        if how == "suppressed":
            await asyncio.sleep(1)
        return write(connection)

    async def script(run):
        step = partial(run.transaction, "invoice", slow_to_confirm(books), slow)
        with contextlib.suppress(TimeoutError):
            if how == "suppressed":
                return await asyncio.wait_for(step(), 5)
            with anyio.fail_after(5):
                return await step()
        return "late"

    assert books.run(script) == "late"
    assert books.invoices() == []


def test_a_clean_up_commits_while_its_canceller_polls(books):
    async def slow(connection):
        await asyncio.sleep(2.2)
        return write(connection)

    async def worker(run):
        try:
            await asyncio.Event().wait()
        finally:
            await run.transaction("refund", slow_to_confirm(books), slow)

    async def script(run):
        async with asyncio.TaskGroup() as tasks:
            task = tasks.create_task(worker(run))
            await asyncio.sleep(1)
            task.cancel()
            await asyncio.wait([task], timeout=1)
        return task.cancelled()

    assert books.run(script) == "True"
    assert books.invoices() == [1]


def commit(connection):
    write(connection)
    connection.commit()
    raise KeyError("a bug")


def roll_back(connection):
    write(connection)
    connection.rollback()
    connection.execute("BEGIN")
    return write(connection)


async def awaiting(connection) -> Invoice:
    return write(connection)


@contextlib.contextmanager
def without_commit(database):
    database.execute("BEGIN")
    yield database
    database.rollback()


@pytest.mark.parametrize(
    ("begin", "function", "remedy", "invoices"),
    [
        (Books.begin, commit, "remove its commit", [1]),
        (lambda books: without_commit(books.database), write, "Session.begin", []),
        (lambda books: books.database, write, "autocommit", []),
        (Books.begin, awaiting, "a plain def", []),
    ],
)
def test_a_misuse_fails_the_job_and_names_the_remedy(books, begin, function, remedy, invoices):
    async def script(run):
        with contextlib.suppress(Exception):
            return await run.transaction("invoice", lambda: begin(books), function)

    with pytest.raises(ActorFailedError, match=remedy):
        books.run(script)
    assert books.invoices() == invoices


@pytest.mark.parametrize(
    ("script", "remedy"),
    [
        (lambda books, run: run.transaction("a", books.begin, roll_back), "use a savepoint"),
        (lambda books, run: run.transaction("a", books.begin(), write), "needs two functions"),
        (lambda books, run: run.transaction("a", books.database, write), "needs two functions"),
        (lambda books, run: run.transaction("a", books.begin, lambda c: awaiting(c)), "async def"),
        (lambda books, run: run.transaction("a", books.begin, lambda c: [write(c), c]), "result"),
    ],
)
def test_a_wrong_function_commits_nothing(books, script, remedy):
    with pytest.raises(ActorFailedError, match=remedy):
        books.run(lambda run: script(books, run))
    assert books.invoices() == []


def test_without_the_tables_the_error_names_the_reader(books):
    with (
        contextlib.closing(sqlite3.connect(":memory:")) as other,
        pytest.raises(ActorFailedError, match=r"host\(SqlOutbox"),
    ):
        books.run(lambda run: run.transaction("invoice", lambda: other, write))


def test_the_row_of_a_step_lasts_until_a_day_after_its_job(books, monkeypatch):
    """Covers I-1963."""
    monkeypatch.setattr(transactions, "FIRST_CHECK_S", 1)
    monkeypatch.setattr(sqlite, "STEP_KEPT_S", 100)

    async def script(run):
        await run.transaction("invoice", books.begin, write)
        await run.sleep("rest", 300)

    app.script = script
    world = books.world
    world.run(world.system().entities(Order)["1"].begin())
    world.run_for(s=300 + 95)
    assert books.steps() == 1
    world.run_for(s=200)
    assert books.steps() == 0


def test_no_row_expires_while_the_tables_belong_to_another_journal(books, monkeypatch):
    """Covers I-1963."""
    monkeypatch.setattr(transactions, "FIRST_CHECK_S", 1)
    monkeypatch.setattr(sqlite, "STEP_KEPT_S", 1)
    books.run(lambda run: run.transaction("invoice", books.begin, write))
    books.database.execute("UPDATE tenure_tenure_outbox_reader SET mark = 'another'")
    books.world.run_for(s=130)
    assert books.steps() == 1


def test_a_refusal_outlasts_the_attempt_that_has_not_stored_it(books):
    """Covers I-1965."""

    async def script(run):
        return await compensating(books, refuse if run.attempt == 1 else write)(run)

    books.after_commit = [lose_reply]
    assert books.run(script) == "undone after SoldOutError"
    assert books.invoices() == []
