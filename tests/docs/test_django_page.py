"""docs/django.md and its example. Django's settings are global, so it runs in other processes."""

import asyncio
import importlib
import shlex
import signal
import socket
import subprocess
import sys

import pytest

from bench.harness.ports import free_port, ports_in_a_row
from bench.harness.processes import clean_environment
from node import Settings, embed
from tests.docs.django_site import EXAMPLE, DjangoProject
from tests.docs.pages import block, blocks, markers
from tests.support.servers.postgresql import Postgresql

PAGE = "docs/django.md"
EXCERPTS = ("settings.py", "actors.py")  # The page omits some paragraphs of these files.
FORECAST = """
from billing.actors import Forecast
from proj.cluster import client

client.entities(Forecast)["7"].begin("year", 7)
print("forecast", client.entities(Forecast)["7"].simulate.result("year"))
"""
SUBMIT = """
from billing.actors import Billing
from node import BlockingClient

client = BlockingClient.from_environment(connect_timeout_s=60)
client.entities(Billing)["7"].submit(41)
"""
TESTS_OF_THE_CHORD = """
import time

import pytest

from billing.actors import Statement
from billing.audit import Audit
from billing.models import Invoice, Order
from node import ActorFailedError, JobNotFoundError
from proj import member

member.ACTORS.append(Audit)

def test_chord(cluster):
    for customer, cents in ((1, 10), (2, 30), (3, 20)):
        Invoice.objects.create(order=Order.objects.create(customer=customer, cents=cents))
    audit = cluster.entities(Audit)["x"]
    audit.schedule([1, 2, 3], 0.1)
    for _ in range(600):
        try:
            assert audit.check.result("audit") == 60
            break
        except JobNotFoundError:
            time.sleep(0.1)
    assert cluster.entities(Statement)["2"].add_up.result("audit") == 30

def test_failure(cluster, caplog):
    audit = cluster.entities(Audit)["x"]
    audit.begin([])
    with pytest.raises(ActorFailedError, match="ValueError"):
        audit.check.result("audit")
    for _ in range(600):
        if "audit failed" in caplog.text:
            break
        time.sleep(0.1)
    assert "audit failed: ValueError" in caplog.text
"""
TESTS_OF_THE_ADVICE = """
import threading

import pytest

from billing import tasks
from node import ActorFailedError, DomainError
from shortcuts import Statement, start_statement

def result_of(cluster, customer):
    start_statement(customer, "task")
    return cluster.entities(Statement)[str(customer)].add_up.result("task")

def test_a_repeated_job_starts_its_task_once(cluster, monkeypatch):
    runs = []

    def total(order__customer):
        runs.append(order__customer)
        if order__customer == 1:
            with pytest.raises(TypeError, match="needs a key"):
                cluster.entities(Statement)["2"].begin("task", 2)
            result_of(cluster, 2)
            assert runs.count(1) > 1
        return 0

    monkeypatch.setattr(tasks, "total", total)
    assert result_of(cluster, 1) == 0
    assert runs == [1, 2, 1]

def test_a_hung_task_leaves_slots_and_a_domain_error_is_not_retried(cluster, monkeypatch):
    runs, over = [], threading.Event()

    def total(order__customer):
        runs.append(order__customer)
        if order__customer == 1:
            over.wait(300)
        raise DomainError("no retry")

    monkeypatch.setattr(tasks, "total", total)
    with pytest.raises(ActorFailedError, match="TimeoutError"):
        result_of(cluster, 1)
    with pytest.raises(DomainError):
        result_of(cluster, 2)
    over.set()
    assert runs == [1, 1, 1, 2]
"""


@pytest.fixture
def site(tmp_path):
    with DjangoProject(tmp_path) as copy:
        yield copy


def edit(path, old, new):
    assert old in path.read_text()
    path.write_text(path.read_text().replace(old, new))


def test_the_code_is_that_of_the_example():
    marked = list(zip(markers(PAGE, "python"), blocks(PAGE, "python"), strict=True))
    assert [name for name, _ in marked if ".py" not in name] == ["helper"]
    for file, code in [each for each in marked if ".py" in each[0]]:
        for part in code.split("\n\n" if file.endswith(EXCERPTS) else "\n\n\n"):
            assert part in (EXAMPLE / file).read_text()


@pytest.mark.core
@pytest.mark.dev_extra
def test_the_tests_of_the_example_and_the_chord_pass(site):
    (site.project / "test_chord.py").write_text(TESTS_OF_THE_CHORD)
    assert "10 passed" in site.run("-m", "pytest", "-p", "no:asyncio", "-p", "no:schemathesis")
    site.run("manage.py", "makemigrations", "--check")


@pytest.mark.core
@pytest.mark.dev_extra
def test_the_advice_on_keys_slots_and_retries_holds(site):
    (site.project / "shortcuts.py").write_text(block(PAGE, "helper"))
    (site.project / "test_advice.py").write_text(TESTS_OF_THE_ADVICE)
    times = "backoff_s=2, timeout_s=60", "backoff_s=0.1, timeout_s=4"
    edit(site.project / "billing/actors.py", *times)
    plugins = "-p", "no:asyncio", "-p", "no:schemathesis"
    assert "2 passed" in site.run("-m", "pytest", *plugins, "test_advice.py")


@pytest.mark.core
@pytest.mark.dev_extra
def test_one_command_runs_the_site_and_its_schedule(site):
    edit(site.project / "billing/actors.py", "0 2 * * *", "* * * * * *")
    port = ports_in_a_row(6)[0]
    site.variables["TENURE_SEEDS"] = f"127.0.0.1:{port}"
    run = site.start("run", "run.py", site.web, "--port", port, "--http", f"127.0.0.1:{port + 3}")
    order, statement = block(PAGE, "requests").splitlines()
    site.wait("the site and its tables", lambda: site.curl(order) == '{"order": 1}')
    site.wait("the invoice", lambda: site.curl(statement) == '{"cents": 500}')
    assert "forecast 6000" in site.run("manage.py", "shell", "-c", FORECAST)
    has_report = ("manage.py", "shell", "-c", "print(Report.objects.exists())")
    site.wait("a report", lambda: "True" in site.run(*has_report))
    run.signal(signal.SIGTERM)
    assert site.wait_end(run) == 0
    site.wait("the site has stopped", lambda: not site.curl(order))
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection(("127.0.0.1", port))


@pytest.mark.dev_extra
def test_a_members_worker_starts_a_task_with_the_variables_of_gunicorn(site):
    (site.project / "shortcuts.py").write_text(block(PAGE, "helper"))
    start = "import shortcuts; shortcuts.start_statement(customer, 'next'); return statistics"
    edit(site.project / "billing/tasks.py", "return statistics", start)
    site.run("manage.py", "migrate")
    key = "--cluster-key", "cluster.key"
    site.run("-m", "node", "keygen", *key)
    site.run("-m", "node", "keygen", *key, "--client-key", "client.key")
    port = free_port()
    site.variables |= {"TENURE_SEEDS": f"127.0.0.1:{port}", "TENURE_CLIENT_KEY": "client.key"}
    flags = "--store", "sqlite:leases.db", "--journal", "sqlite:journal.db", "--port", port, *key
    member = site.start("member", "-m", "node", "--app", "proj.member", *flags)
    site.wait("the member is up", lambda: "member up" in member.log())
    assert "forecast 0" in site.run("manage.py", "shell", "-c", FORECAST)


@pytest.mark.dev_extra
def test_a_breakpoint_stops_a_job_of_a_single_member(site):
    task = "Invoice.objects.create(order_id=order_id)"
    edit(site.project / "billing/tasks.py", task, "breakpoint(); pass")
    site.run("manage.py", "migrate")
    port = str(free_port())
    site.variables["TENURE_SEEDS"] = f"127.0.0.1:{port}"
    _, *flags = shlex.split(block(PAGE, "debugger").replace("25520", port))
    output = site.directory / "terminal"
    with (
        output.open("w") as terminal,
        subprocess.Popen(
            [sys.executable, "-u", "-m", "node", *flags, "--port", port],
            cwd=site.project,
            env=clean_environment() | site.variables,
            stdin=subprocess.PIPE,
            stdout=terminal,
            bufsize=0,
        ) as member,
    ):
        try:
            member.stdin.write(b"p order_id + 1\n")
            site.run("manage.py", "shell", "-c", SUBMIT)
            site.wait("the debugger's reply", lambda: "(Pdb) 42" in output.read_text())
        finally:
            member.kill()


@pytest.mark.core
@pytest.mark.dev_extra
@pytest.mark.postgresql
async def test_sqlalchemy_steps_do_not_fail_after_a_database_restart(monkeypatch):
    shown = importlib.import_module("examples.invoicing")  # needs the extra `dev`
    with Postgresql(tcp=True) as server:
        server.ask("\\connect app\nSET ROLE app; CREATE TABLE invoices (order_id int UNIQUE)")
        monkeypatch.setenv("DATABASE_URL", server.url().replace("://", "+asyncpg://"))
        settings = Settings(port=0, found=True, journal="memory:")
        async with embed(settings, setup=shown.setup) as system:
            customer = system.entities(shown.Invoicing)["7"]
            await customer.submit(1)
            await customer.bill.result("orders")
            await asyncio.to_thread(server.restart)
            await customer.submit(1)
            await customer.submit(2)
            await customer.bill.result("orders")
        assert server.ask("\\connect app\nSELECT * FROM invoices ORDER BY 1") == ["1", "2"]
