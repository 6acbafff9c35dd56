"""docs/django.md and its example. Django's settings are global, so it runs in other processes."""

import asyncio
import shlex
import signal
import socket
import subprocess
import sys

import pytest

from bench.harness.ports import free_port, ports_in_a_row
from bench.harness.processes import clean_environment
from node import Settings, embed
from tests.docs.django_site import EXAMPLE, Site
from tests.docs.pages import block, blocks, load, markers
from tests.support.servers.postgresql import Postgresql

PAGE = "docs/django.md"
FORECAST = """
from billing.actors import Forecast
from proj.cluster import client

client.entities(Forecast)["7"].begin("year", 7)
print("forecast", client.entities(Forecast)["7"].simulate.result("year"))
"""
TESTS_OF_THE_CHORD = """
import time

import pytest

from billing.models import Order
from node import ActorFailedError, JobNotFoundError
from proj import member

member.Audit = Audit
member.__all__.append("Audit")

def test_chord(cluster):
    for customer, cents in ((1, 10), (2, 30), (3, 20)):
        tasks.bill(Order.objects.create(customer=customer, cents=cents).id)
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


@pytest.fixture
def site(tmp_path):
    with Site(tmp_path) as copy:
        yield copy


def edit(path, old, new):
    assert old in path.read_text()
    path.write_text(path.read_text().replace(old, new))


def test_the_code_is_that_of_the_example():
    *files, chord, sqlalchemy = markers(PAGE, "python")
    assert (chord, sqlalchemy) == ("chord", "sqlalchemy")
    for file, code in zip(files, blocks(PAGE, "python"), strict=False):
        for part in code.split("\n\n" if "settings" in file else "\n\n\n"):
            assert part in (EXAMPLE / file).read_text()


@pytest.mark.core
@pytest.mark.dev_extra
def test_the_tests_of_the_example_and_the_chord_pass(site):
    (site.project / "test_chord.py").write_text(block(PAGE, "chord") + TESTS_OF_THE_CHORD)
    assert "10 passed" in site.run("-m", "pytest", "-p", "no:asyncio", "-p", "no:schemathesis")
    site.run("manage.py", "makemigrations", "--check")


@pytest.mark.core
@pytest.mark.dev_extra
def test_one_command_runs_the_site_and_its_schedule(site):
    edit(site.project / "billing/actors.py", "0 2 * * *", "* * * * * *")
    port = ports_in_a_row(6)[0]
    site.variables["TENURE_SEEDS"] = f"127.0.0.1:{port}"
    run = site.start("run", "run.py", site.web, "--port", port, "--http", f"127.0.0.1:{port + 3}")
    order, statement = block(PAGE, "requests").splitlines()
    assert site.wait("the site", lambda: site.curl(order)) == '{"order": 1}'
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
def test_a_breakpoint_stops_a_job_of_a_single_member(site):
    edit(site.project / "billing/actors.py", "tasks.bill(order_id)", "breakpoint(); pass")
    site.run("manage.py", "migrate")
    place = "Due.objects.create(order=Order.objects.create(id=41, customer=7, cents=5))"
    site.run("manage.py", "shell", "-c", place)
    port = str(free_port())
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
            site.wait("the debugger's reply", lambda: "(Pdb) 42" in output.read_text())
        finally:
            member.kill()


@pytest.mark.core
@pytest.mark.dev_extra
@pytest.mark.postgresql
async def test_sqlalchemy_steps_do_not_fail_after_a_database_restart(monkeypatch):
    shown = load(PAGE, "sqlalchemy")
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
