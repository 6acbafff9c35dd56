"""Django's connections on a member, and the Django example through faults."""

import contextlib
import os
import signal
import threading
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest

from bench.harness.ports import free_port, free_ports
from bench.harness.processes import Members
from node import BlockingClient, DomainError
from tests.docs.django_site import DjangoProject, libpq_variables
from tests.docs.pages import quoted
from tests.postgresql.django_app import Querier
from tests.support.servers.postgresql import Postgresql
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.postgresql, pytest.mark.dev_extra]

OPEN = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'django'"
PAUSED_HOST = """
import os, signal
from django.db import connection, transaction
from billing.tasks import write_report
with transaction.atomic():
    setting = connection.cursor().execute("SHOW idle_in_transaction_session_timeout")
    assert setting.fetchone() == ("15s",)
    write_report("2030-01-01", 7)
    connection.cursor().execute("{}")
    os.kill(os.getpid(), signal.SIGSTOP)
"""
SUCCESSOR = "from billing.tasks import write_report; write_report('2030-01-02', 9)"
# Faults then mostly find queued jobs, and a running one that has committed and will be repeated.
SLOW_BILLING = """

import time

def bill(connection, order_id, bill=bill):
    bill(connection, order_id)
    transaction.on_commit(lambda: time.sleep(0.1))
"""
UNBILLED = "SELECT id FROM billing_order WHERE id NOT IN (SELECT order_id FROM billing_invoice)"


@pytest.fixture
def database():
    """A server that the test may restart."""
    with Postgresql(tcp=True) as server:
        yield server


def rows(server, sql):
    return server.ask(f"\\connect app\n{sql}")


@pytest.mark.parametrize("pool", ["no pool", "pool"])
@pytest.mark.parametrize("jobs", [pytest.param(20, marks=pytest.mark.core), 1000])
def test_no_connection_outlives_its_job_or_step(jobs, pool, database, tmp_path, monkeypatch):
    for name, value in {**libpq_variables(database), "POOL": pool}.items():
        monkeypatch.setenv(name, value)
    with Members(tmp_path) as members:
        app, flags = "tests.postgresql.django_app", ["--journal", f"sqlite:{tmp_path}/journal.db"]
        member = members.start("a", port=free_port(), app=app, arguments=flags)
        with BlockingClient(seeds=[member.address], connect_timeout_s=PATIENCE_S) as client:
            querier = client.entities(Querier)["x"]
            querier.submit(jobs)
            for number in range(jobs):
                with pytest.raises(DomainError) if number % 2 else contextlib.nullcontext():
                    querier.blocking.result(str(number))
            if pool == "no pool":  # A pool's threads do not survive a fork.
                querier.fork()
                querier.forking.result("fork")
            kept = ["2" if pool == "pool" else "0"]
            members.wait("closed connections", lambda: database.ask(OPEN) == kept)
            for number in range(10):
                if number == 5:
                    database.restart()
                querier.begin()
                querier.stepping.result("steps")


@pytest.mark.core
def test_a_host_that_is_paused_in_a_fenced_write_does_not_block_its_successor(database, tmp_path):
    advice = quoted("docs/leases.md", "SET LOCAL idle")
    with DjangoProject(tmp_path, **libpq_variables(database)) as site:
        site.run("manage.py", "migrate")
        program = PAUSED_HOST.format(advice.replace("15s", "2s"))
        former = site.start("former", "manage.py", "shell", "-c", program)
        event = os.waitid(os.P_PID, former.process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        assert event.si_code == os.CLD_STOPPED, former.log()
        site.run("manage.py", "shell", "-c", SUCCESSOR)
        former.signal(signal.SIGCONT)
        assert site.wait_end(former) == 1
    assert rows(database, "SELECT day FROM billing_report") == ["2030-01-02"]


@pytest.mark.core
def test_the_tests_of_the_example_pass(database, tmp_path):
    database.ask("ALTER ROLE app CREATEDB")
    with DjangoProject(tmp_path, **libpq_variables(database)) as site:
        assert "8 passed" in site.run("-m", "pytest", "-p", "no:asyncio", "-p", "no:schemathesis")


def test_orders_are_billed_once_and_in_order_through_faults(database, tmp_path):
    def start_member():
        port, http = free_ports(2)
        flags = f"--app proj.member --port {port} --http 127.0.0.1:{http}".split()
        flags += ["--store", database.url("schema=tenure"), "--cluster-name", "tenure"]
        member = site.start(f"member-{port}", "-m", "node", *flags)
        ready = f"curl -fso /dev/null 127.0.0.1:{http}/health/ready && echo ready"
        site.wait("a ready member", lambda: site.curl(ready), 3 * PATIENCE_S)
        site.variables["TENURE_SEEDS"] = f"127.0.0.1:{port}"
        return member

    def place_orders():
        with httpx.Client(base_url=f"http://{site.web}", trust_env=False, timeout=None) as web:
            for number in range(20_000):
                with contextlib.suppress(httpx.HTTPError):
                    reply = web.post(f"/customers/{number % 6}/orders", data={"cents": 1})
                    accepted.append(str(reply.raise_for_status().json()["order"]))
                if stopped.wait(0.02):
                    return

    def wait_for_billing():
        """Wait until 60 more orders have been placed and billed."""
        wanted = len(accepted) + 60
        site.wait("more orders", lambda: len(accepted) >= wanted, PATIENCE_S)
        unbilled = f"{UNBILLED} AND id <= {accepted[-1]}"
        site.wait("their invoices", lambda: not rows(database, unbilled), 3 * PATIENCE_S)

    accepted, stopped = [], threading.Event()
    with (
        ThreadPoolExecutor(1) as thread,
        DjangoProject(tmp_path, **libpq_variables(database)) as site,
    ):
        with (site.project / "billing/tasks.py").open("a") as tasks:
            tasks.write(SLOW_BILLING)
        site.run("manage.py", "migrate")
        members = [start_member() for _ in range(3)]
        site.variables["HOME"] = str(tmp_path)  # for gunicorn's control socket
        gunicorn = site.start("web", "-m", "gunicorn", "-w2", "-b", site.web, "proj.wsgi")
        orders = thread.submit(place_orders)
        try:
            wait_for_billing()
            assert "cents" in site.curl("curl -L -d '' 127.0.0.1:8000/customers/1/statements")
            members[0].signal(signal.SIGKILL)  # the oldest member hosts SqlOutbox
            wait_for_billing()
            members[0] = start_member()
            for old in members:
                old.signal(signal.SIGTERM)
                assert site.wait_end(old) == 0
                start_member()
            gunicorn.signal(signal.SIGHUP)
            wait_for_billing()
            database.restart()
            wait_for_billing()
        finally:
            stopped.set()
        orders.result(PATIENCE_S)
        site.wait("the last invoices", lambda: not rows(database, UNBILLED), 3 * PATIENCE_S)
    placed = rows(database, "SELECT id FROM billing_order ORDER BY customer, id")
    invoices = "billing_invoice i JOIN billing_order o ON o.id = order_id"
    assert rows(database, f"SELECT order_id FROM {invoices} ORDER BY customer, i.id") == placed
    assert set(accepted) <= set(placed)
