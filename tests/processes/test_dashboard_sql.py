"""The dashboard's rows for the calls of SQL transactions, on a real member."""

import contextlib
import sqlite3

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from node import BlockingClient, SqlOutbox
from tests.support.dashboard import WAIT_S, get, text_page
from tests.support.sql_app import FAILING, REFUSED, Book

pytestmark = [pytest.mark.core, pytest.mark.nodejs]
TABLE = "tenure_tenure_outbox"


def serve(system):
    system.host(Book)
    system.host(SqlOutbox)


def test_waiting_and_refused_calls_are_listed(tmp_path):
    """Covers I-1964."""
    path = tmp_path / "journal.db"
    flags = ["--journal", f"sqlite://{path}"]
    with contextlib.ExitStack() as stack:
        members = stack.enter_context(Members(tmp_path))
        app = f"{__name__}:serve"
        member = members.start("a", port=free_port(), app=app, http=True, arguments=flags)
        members.wait("the member is up", lambda: member.address in member.up_members(), WAIT_S)
        members.wait("the member serves", lambda: get(member, "/"), WAIT_S)
        database = stack.enter_context(contextlib.closing(sqlite3.connect(path, timeout=WAIT_S)))
        client = stack.enter_context(contextlib.closing(BlockingClient(seeds=[member.address])))
        books = client.entities(Book)
        with database:
            client.send_in(database, books["refused"].add.message(REFUSED))
            client.send_in(database, books["failing"].add.message(FAILING))
        members.wait("a call fails", lambda: b"ActorFailedError" in get(member, "/work")[1], WAIT_S)
        with database:
            client.send_in(database, books["failing"].add.message(1))
            database.execute(f"UPDATE {TABLE} SET at = at - 600")

        with text_page(members, member) as page:
            page.shows("work", f'1 call in the SQL table "{TABLE}"')
            page.shows("work", "overdue for 10 min")
            page.shows("work", "1 message for sql.book/refused")
            page.shows("work", "can be retried for")
