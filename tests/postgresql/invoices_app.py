"""Books that note the calls of SQL transactions, and jobs that write invoices in SQL.

The members share `DIRECTORY` with the test. A *gate* is a file there, which holds a step at a
chosen point while it exists. The empty name is no gate.
"""

import asyncio
import contextlib
import functools
import importlib
import os
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

lazy import psycopg

from bench.harness.facts import exit_with_parent
from node import DomainError, Entity, Run, SqlOutbox, command, job, query

TABLES = """
CREATE TABLE books (book text PRIMARY KEY, count integer NOT NULL DEFAULT 0);
CREATE TABLE entries (book text, position integer, value integer);
CREATE TABLE invoices (step text, number text);"""
# No constraint stops a second invoice, and each run of a function draws another number.
INVOICE = "INSERT INTO invoices VALUES (%s, %s)"
BILL_EVERY, REFUSE_EVERY = 7, 3
HOLD_MAX_S, HOLD_POLL_S = 150.0, 0.02
STALL_POLL_S = 0.1
THREADS = 32


def file(name):
    return Path(os.environ["DIRECTORY"], name)


def holds(gate):
    """Yield pauses while the file `gate` exists, and note that this process is held there."""
    for turn in range(int(HOLD_MAX_S / HOLD_POLL_S)):
        if not file(gate).is_file():
            return
        if not turn:
            file(f"{gate}.{os.getpid()}").touch()
        yield HOLD_POLL_S


async def hold(gate):
    for pause_s in holds(gate):
        await asyncio.sleep(pause_s)


def hold_blocking(gate):
    pauses = holds(gate)
    while pause_s := next(pauses, 0):
        time.sleep(pause_s)


@contextlib.asynccontextmanager
async def begin(before="", after=""):
    await hold(before)
    async with await psycopg.AsyncConnection.connect(file("database").read_text()) as connection:
        yield connection
    await hold(after)


@contextlib.contextmanager
def begin_blocking(before="", after="", ended=""):
    hold_blocking(before)
    try:
        with psycopg.connect(file("database").read_text()) as connection:
            yield connection
        hold_blocking(after)
    finally:
        hold_blocking(ended)


def new_number():
    return f"{os.getpid()}/{uuid.uuid4().hex}"


def ending(how, number):
    if how == "refuses":
        raise DomainError("sold out")
    if how == "fails":
        raise LookupError("no address")
    return number


async def write(connection, step: str, how: str, inside: str = "") -> str:
    number = new_number()
    await connection.execute(INVOICE, (step, number))
    await hold(inside)
    return ending(how, number)


def write_blocking(connection, step: str, how: str, inside: str = "") -> str:
    number = new_number()
    connection.execute(INVOICE, (step, number))
    hold_blocking(inside)
    return ending(how, number)


async def outcome_of(step):
    try:
        return await step
    except DomainError:
        return "refused"
    except LookupError:
        return "failed"


def is_refused(value):
    return value % REFUSE_EVERY == 0


class Book(Entity[list[int]], name="invoices-book"):
    @command
    def enter(self, value: int) -> None:
        self.state.append(value)
        if value % BILL_EVERY == 0:
            self.bill.start(str(value), value)

    @query
    def values(self) -> list[int]:
        return list(self.state)

    # Each step opens a connection, so a backlog without a limit would take all of the server's.
    @job(attempts=None, backoff_s=[0.2, 1], running_max=16)
    async def bill(self, run: Run, value: int) -> list[str]:
        held = functools.partial(begin, after="committed")
        first = await run.transaction("first", held, write, f"{value}/first", "writes")
        how = "refuses" if is_refused(value) else "writes"
        second = run.transaction("second", begin_blocking, write_blocking, f"{value}/second", how)
        return [first, await outcome_of(second)]


class Contest(Entity[None], name="invoices-contest"):
    """A case is KIND-POINT-OLD-NEW: the kind of function, the point at which the first member's run
    is held, and how the function ends there and on the successor."""

    @command
    def begin(self, cases: list[str]) -> None:
        for case in cases:
            self.bill.start(case, case)

    @job
    async def bill(self, run: Run, case: str) -> str:
        kind, point, old, new = case.split("-")
        is_old = is_first_host()
        gates = {point: case} if is_old else {}
        how = old if is_old else new
        inside = gates.pop("inside", "")
        if kind == "async":
            block, function = functools.partial(begin, **gates), write
        else:
            ended = f"{case}.ended" if is_old else ""
            block = functools.partial(begin_blocking, **gates, ended=ended)
            function = write_blocking
        return await outcome_of(run.transaction("invoice", block, function, case, how, inside))


def stall_on_request():
    """While the file `loop.PID` exists, block the event loop, so that it cancels no step."""
    hold_blocking(f"loop.{os.getpid()}")
    asyncio.get_running_loop().call_later(STALL_POLL_S, stall_on_request)


def is_first_host():
    with contextlib.suppress(FileExistsError), file("first").open("x") as first:
        first.write(str(os.getpid()))
    return file("first").read_text() == str(os.getpid())


def setup(system):
    importlib.import_module("psycopg")  # or the first job would block the event loop for it
    loop = asyncio.get_running_loop()
    loop.set_default_executor(ThreadPoolExecutor(THREADS))  # each held step has a thread
    exit_with_parent(loop, os.getppid())
    stall_on_request()
    system.host(Book)
    system.host(Contest)
    system.host(SqlOutbox)
