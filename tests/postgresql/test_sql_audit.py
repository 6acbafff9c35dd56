"""`send_in` and `run.transaction` on real members, judged by the application's own tables."""

import contextlib
import http.client
import json
import os
import random
import signal
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from threading import Event

import pytest
lazy import psycopg

from bench.harness.ports import free_port
from bench.persistence.failovers import SCHEMA, SYNCHRONOUS, Servers
from node import BlockingClient
from node.storage.sql.tables import READER, table_name
from tests.postgresql.invoices_app import BILL_EVERY, TABLES, Book, Contest, is_refused
from tests.postgresql.production_site import child_of
from tests.processes.conftest import members
from tests.support.waiting import PATIENCE_S

__all__ = ["members"]

pytestmark = [pytest.mark.postgresql, pytest.mark.linux("finds a supervisor's child in /proc")]

APP = "tests.postgresql.invoices_app:setup"
CLUSTER = "audit"
SEED = 1
BOOKS = "abcdefghijkl"
WRITERS = 4
WRITES_MAX = 20_000  # of each writer
PAUSE_S = 0.15
ROLLED_BACK = 0.15
CALLS = table_name("postgresql", CLUSTER, "outbox")
MARKS = table_name("postgresql", CLUSTER, "outbox_reader")
BLOCKED_BY = "FROM pg_stat_activity WHERE %s = ANY (pg_blocking_pids(pid))"


class Office:
    """Members that share their database with the application."""

    def __init__(self, members, store, database, count, *flags):
        self.members = members
        self.database = database
        members.poll_s = 0.1  # most conditions ask the database
        self.file("database").write_text(database)
        self.sql(TABLES)
        flags = ["--store", store, "--cluster-name", CLUSTER, *flags]
        for name in "abc"[:count]:
            members.start(name, port=free_port(), seeds=None, app=APP, http=True, arguments=flags)
        self.settled_reader()
        self.wait_for("the tables", f"SELECT FROM {MARKS}")
        seeds = [each.address for each in members.members]
        self.client = BlockingClient(
            seeds=seeds, cluster_name=CLUSTER, connect_timeout_s=PATIENCE_S
        )

    def file(self, name):
        return self.members.directory / name

    def sql(self, text, *values):
        with psycopg.connect(self.database) as connection:
            cursor = connection.execute(text, values or None)
            return cursor.fetchall() if cursor.description is not None else None

    def wait_for(self, what, query, *values):
        def has_rows():
            with contextlib.suppress(psycopg.OperationalError, psycopg.ProgrammingError):
                return self.sql(f"SELECT 1 WHERE EXISTS ({query})", *values)
            return False

        self.members.wait(what, has_rows)

    def settled_reader(self):
        """Wait until all members are up and agree on that, and return the reader's host."""
        everyone = self.members.members

        def host():
            states = [_state_of(each) for each in everyone]
            is_settled = all(state and _is_settled(state, len(everyone)) for state in states)
            return is_settled and self.members.host_now(READER)

        return self.members.wait("agreed members, and a host of the reader", host)

    def invoices(self):
        """Return the numbers that each step has committed."""
        found = defaultdict(list)
        for step, number in self.sql("SELECT step, number FROM invoices"):
            found[step].append(number)
        return dict(found)


def _state_of(member):
    with (
        contextlib.suppress(OSError, http.client.HTTPException),
        contextlib.closing(http.client.HTTPConnection(member.http, timeout=PATIENCE_S)) as link,
    ):
        link.request("GET", "/cluster")
        return json.load(link.getresponse())
    return None


def _is_settled(state, count):
    is_up = [member["status"] for member in state["members"]] == ["up"] * count
    return is_up and state["converged"] and state["downing"]["agreed_members"] == count


def write_entries(office, writer, is_done):
    """Each transaction sends first, and then waits for the book's row. So the positions follow the
    order of commits, and the inserts of the calls do not."""
    rng = random.Random(f"{SEED}/{writer}")
    books = office.client.entities(Book)
    connection = psycopg.connect(office.database, autocommit=True)
    for turn in range(WRITES_MAX):
        if is_done.wait(rng.uniform(0, PAUSE_S)):
            break
        # The first book is hot, so that its transactions overlap.
        book = rng.choice((BOOKS[0], rng.choice(BOOKS)))
        value = turn * WRITERS + writer
        # After a lost connection, only the table knows what has committed.
        with contextlib.suppress(psycopg.OperationalError, psycopg.Rollback):
            if connection.closed:
                connection = psycopg.connect(office.database, autocommit=True)
            with connection.transaction():
                office.client.send_in(connection, books[book].enter.message(value))
                connection.execute("SELECT pg_sleep(%s)", [rng.uniform(0, PAUSE_S)])
                connection.execute(
                    "WITH b AS (INSERT INTO books VALUES (%s) ON CONFLICT (book) DO UPDATE "
                    "SET count = books.count + 1 RETURNING *) "
                    "INSERT INTO entries SELECT book, count, %s FROM b",
                    (book, value),
                )
                if rng.random() < ROLLED_BACK:
                    raise psycopg.Rollback
    connection.close()


class Faults:
    """An *aimed* fault finds the reader between the commit that takes a page and the deletion of
    its rows, and a job of its host between the commit of its SQL and the storing of that step."""

    def __init__(self, office, servers):
        self._office = office
        self._members = office.members
        self._servers = servers

    def inject(self, name, *, is_aimed):
        self._host = self._office.settled_reader()
        self._pid = child_of(self._host.process.pid)
        with contextlib.ExitStack() as self._holds:
            getattr(self, name)(self._aim if is_aimed else self._see_progress)
        self._see_progress()

    def kill(self, prepare):
        prepare()
        os.kill(self._pid, signal.SIGKILL)

    def pause(self, prepare):
        prepare()
        os.kill(self._pid, signal.SIGSTOP)
        try:
            self._holds.close()
            self._members.host_of(READER, but=[self._host])
            self._see_progress()
        finally:
            with contextlib.suppress(ProcessLookupError):  # it has fenced itself
                os.kill(self._pid, signal.SIGCONT)

    def crash(self, prepare):
        prepare()
        self._servers.primary.restart()

    def fail_over(self, prepare):
        self._servers.fail_over(self._members.wait, prepare)

    def _aim(self):
        gate = self._office.file("committed")
        held = self._office.file(f"committed.{self._pid}")
        held.unlink(missing_ok=True)
        gate.touch()
        self._holds.callback(gate.unlink)
        self._members.wait("a job has committed its SQL on the reader's host", held.exists)
        lock = psycopg.connect(self._office.database)
        self._holds.callback(lock.close)
        lock.execute(f"SELECT FROM {MARKS} FOR UPDATE")
        holder = lock.info.backend_pid
        self._office.wait_for("the reader has taken a page", f"SELECT {BLOCKED_BY}", holder)
        # Otherwise the server would finish the deletion for a reader that is gone.
        end = f"SELECT pg_terminate_backend(pid, 60000) {BLOCKED_BY}"
        self._holds.callback(self._office.sql, end, holder)

    def _see_progress(self):
        """Wait until a transaction that has yet to commit has led to a job's first invoice."""
        self._office.wait_for("the database", "SELECT")
        ((newest,),) = self._office.sql("SELECT coalesce(max(value), -1) FROM entries")
        query = "SELECT FROM entries, invoices WHERE value > %s AND step = value || '/first'"
        self._office.wait_for("a new call and its job", query, newest)


def audit(office):
    """Compare what the actors did with what the transactions have committed."""
    books = office.client.entities(Book)
    entries = defaultdict(list)
    for book, value in office.sql("SELECT book, value FROM entries ORDER BY position"):
        entries[book].append(value)
    office.wait_for("an empty outbox", f"SELECT WHERE NOT EXISTS (SELECT FROM {CALLS})")
    office.members.wait(
        "each book's last call",
        lambda: all(values[-1] in books[book].values() for book, values in entries.items()),
    )
    assert {book: books[book].values() for book in BOOKS} == {book: entries[book] for book in BOOKS}

    expected = {}
    for book, values in entries.items():
        for value in (each for each in values if each % BILL_EVERY == 0):
            first, second = books[book].bill.result(str(value))
            expected[f"{value}/first"] = [first]
            assert (second == "refused") == is_refused(value)
            if not is_refused(value):
                expected[f"{value}/second"] = [second]
    assert office.invoices() == expected


FAULTS = ("kill", "pause", "crash", "fail_over")
SHORT = [(name, True) for name in FAULTS]
LONG = [(name, is_aimed) for is_aimed in (True, False) for name in (*FAULTS, "kill", "kill")]


@pytest.mark.parametrize(
    ("plan", "flags"),
    [
        pytest.param(SHORT, [], id="short", marks=pytest.mark.core),
        pytest.param(LONG, [], id="long"),
        # Only without self-fencing does a paused reader wake up beside its successor.
        pytest.param(LONG, ["--no-self-fencing"], id="long-unfenced"),
    ],
)
def test_calls_and_steps_are_exact_through_faults(members, plan, flags):
    """Covers I-1980."""
    is_done = Event()
    with Servers(SYNCHRONOUS) as servers, ThreadPoolExecutor(WRITERS) as pool:
        database = servers.url.replace(f"schema={SCHEMA}", "target_session_attrs=read-write")
        office = Office(members, servers.url, database, 3, "--processes", "1", *flags)
        with office.client:
            writers = [pool.submit(write_entries, office, n, is_done) for n in range(WRITERS)]
            try:
                faults = Faults(office, servers)
                for name, is_aimed in plan:
                    faults.inject(name, is_aimed=is_aimed)
            finally:
                is_done.set()
                for writer in writers:
                    writer.result()
            audit(office)


# The job's outcome for each case of `Contest`. "old" and "new" are invoices of these members.
RIVALS = {
    "blocking-before-writes-writes": "new",
    "blocking-before-writes-refuses": "refused",
    "blocking-before-writes-fails": "failed",
    "blocking-inside-writes-writes": "old",
    "blocking-inside-writes-refuses": "old",
    "blocking-inside-writes-fails": "old",
    "blocking-inside-refuses-writes": "new",
    "blocking-inside-fails-writes": "new",
    "blocking-inside-fails-refuses": "refused",
    "blocking-inside-refuses-fails": "failed",
    "blocking-after-writes-writes": "old",
    "blocking-after-writes-refuses": "old",
    "blocking-after-writes-fails": "old",
    # Unlike a thread, a coroutine is cancelled as soon as its member's event loop runs again.
    "async-before-writes-writes": "new",
    "async-before-writes-refuses": "refused",
    "async-before-writes-fails": "failed",
    "async-inside-writes-writes": "new",
    "async-inside-writes-refuses": "refused",
    "async-inside-writes-fails": "failed",
    "async-after-writes-writes": "old",
    "async-after-writes-refuses": "old",
    "async-after-writes-fails": "old",
}


@pytest.mark.core
def test_rival_runs_of_a_step_agree_with_the_database(members, new_database):
    """A paused member wakes up beside its successor, with a run of each step. Covers I-1981."""
    store = new_database()
    # Self-fencing would end the paused member before its successor starts.
    office = Office(members, store, store.partition("?")[0], 2, "--no-self-fencing")
    inside = [case for case in RIVALS if "-inside-" in case]
    blocking = [case for case in RIVALS if case.startswith("blocking")]
    ends = [f"{case}.ended" for case in blocking]
    for gate in (*RIVALS, *ends):
        office.file(gate).touch()

    def have(files):
        return lambda: all(office.file(name).exists() for name in files)

    with office.client:
        contest = office.client.entities(Contest)["0"]
        contest.begin([*RIVALS])
        members.wait("the first run", have(["first"]))
        pid = members.wait("its member", office.file("first").read_text)
        old, new = sorted(members.members, key=lambda each: str(each.process.pid) != pid)
        members.wait("each run is held", have([f"{case}.{pid}" for case in RIVALS]))
        office.file(f"loop.{pid}").touch()
        members.wait("the event loop is blocked", have([f"loop.{pid}.{pid}"]))
        old.signal(signal.SIGSTOP)

    with BlockingClient(seeds=[new.address], cluster_name=CLUSTER) as client:
        contest = client.entities(Contest)["0"]
        waiting = "FROM pg_locks WHERE locktype = 'transactionid' AND NOT granted"
        query = f"SELECT {waiting} HAVING count(*) = {len(inside)}"
        office.wait_for("the successor waits for each open transaction", query)
        for case in RIVALS.keys() - inside:
            contest.bill.result(case)

        for case in RIVALS:
            office.file(case).unlink()
        old.signal(signal.SIGCONT)
        members.wait("the old threads' transactions", have([f"{gate}.{pid}" for gate in ends]))
        # Otherwise an old run's refusal would race with the successor, and either may win.
        for case in blocking:
            contest.bill.result(case)
        for gate in (*ends, f"loop.{pid}"):
            office.file(gate).unlink()
        members.wait_end(old)
        results = {case: contest.bill.result(case) for case in RIVALS}

    writers = {pid: "old", str(new.process.pid): "new"}
    assert {case: writers.get(it.split("/")[0], it) for case, it in results.items()} == RIVALS
    assert office.invoices() == {case: [it] for case, it in results.items() if "/" in it}
