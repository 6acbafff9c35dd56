"""A real member's failures reach stderr and Sentry, however the application configures logging."""

import json
import os
import subprocess
import sys

import pytest

from bench.harness.processes import free_ports
from node.base.exit_codes import APPLICATION_FAILED, BUG, OK
from tests.conftest import loop_name
from tests.docs.pages import block
from tests.style.sources import ROOT
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.slow

IMPORTS = "import asyncio, logging.config, os, signal, sys, threading, time\n"
KEEP = "logging.config.dictConfig({'version': 1, 'disable_existing_loggers': False})\n"
DISABLE = "logging.config.dictConfig({'version': 1})\n"
REMEDY = "set disable_existing_loggers to False"
LINGERS = "threads keep its process alive"
# Without a flush, the log's thread then loses its race with the exit.
SLOW_WRITES = """
def write(fd, data, write=os.write):
    time.sleep(0.7 if b"misspelt" in data or b"cancellation" in data else 0)
    return write(fd, data)
os.write = write
"""
STUBBORN_TASK = """
async def stubborn():
    for _ in range(100):
        try:
            await asyncio.sleep(60)
        except asyncio.CancelledError:
            pass
task = asyncio.create_task(stubborn())
"""
FAILING_JOBS = """
from node import ActorFailedError, Entity, Run, Settings, command, embed, job

class Billing(Entity[None], name="billing"):
    @command
    def submit(self, key: str) -> None:
        (self.bill if key == "async" else self.bill_in_thread).start(key)

    @job(attempts=2, backoff_s=0.01)
    async def bill(self, run: Run) -> None:
        raise KeyError(run.attempt)

    @job(attempts=2, backoff_s=0.01)
    def bill_in_thread(self, run: Run) -> None:
        raise KeyError(run.attempt)

async def fail_jobs(system):
    await system.cluster.up()
    ann, bob = system.entities(Billing)["ann"], system.entities(Billing)["bob"]
    await ann.submit.options(timeout_s=60)("async")
    await bob.submit.options(timeout_s=60)("blocking")
    results = ann.bill.result("async"), bob.bill_in_thread.result("blocking")
    await asyncio.gather(*results, return_exceptions=True)

def setup(system):
    system.host(Billing)
    setup.task = asyncio.create_task(fail_jobs(system))
    setup.task.add_done_callback(lambda _: signal.raise_signal(signal.SIGTERM))

async def embedded(configure=""):
    async with embed(Settings(port=0, found=True, journal="memory:"), setup=[Billing]) as system:
        print("started", file=sys.stderr)
        exec(configure)
        await fail_jobs(system)
        print("failed", file=sys.stderr)
"""
LOCAL_TRANSPORT = """
import functools, json, sentry_sdk

class Printing(sentry_sdk.Transport):
    def capture_envelope(self, envelope):
        if event := envelope.get_event():
            print(json.dumps(event))
        if any(item.type == "log" for item in envelope.items):
            print("sent as Sentry Logs", file=sys.stderr)

os.environ["SENTRY_DSN"] = "http://key@127.0.0.1:1/1"
# The automatic integrations import every supported package, so only the embedded member has them.
sentry_sdk.init = functools.partial(
    sentry_sdk.init, transport=Printing, auto_enabling_integrations=__name__ == "__main__"
)
"""


def core(*values):
    return pytest.param(*values, marks=pytest.mark.core)


@pytest.fixture
def run(tmp_path):
    """Run an application to its end, with a pipe as its stderr, as in a container."""

    def run(source, *flags, code=OK, is_embedded=False):
        (tmp_path / "shop.py").write_text(IMPORTS + source)
        port = free_ports(1)[0]
        member = f"-m node --app shop:setup --port {port} --seed 127.0.0.1:{port}".split()
        member += ["--journal", "sqlite:journal.db", "--loop", loop_name(), *flags]
        done = subprocess.run(
            [sys.executable, *(["shop.py"] if is_embedded else member)],
            cwd=tmp_path,
            env={**os.environ, "PYTHONPATH": str(ROOT)},
            capture_output=True,
            text=True,
            timeout=3 * PATIENCE_S,  # Sentry imports large SDKs, perhaps without bytecode
        )
        assert done.returncode == code, done.stderr
        return done

    return run


@pytest.mark.parametrize("path", [core("import"), core("task"), "setup", "supervised"])
def test_failed_start_prints_its_cause_after_dict_config(run, path):
    source = KEEP + SLOW_WRITES + (STUBBORN_TASK if path == "task" else "")
    source += "def setup(system): import misspelt" if path == "setup" else "import misspelt"
    flags = ["--processes", "1", "--no-restart"] if path == "supervised" else []
    log = run(source, *flags, code=APPLICATION_FAILED).stderr
    assert "misspelt" in log
    assert ("ignore cancellation" in log) == (path == "task")
    assert REMEDY not in log


@pytest.mark.parametrize(
    ("source", "code", "cause"),
    [
        ("import misspelt", APPLICATION_FAILED, "misspelt"),
        core("def setup(system): asyncio.get_running_loop().stop()", BUG, "Event loop stopped"),
    ],
)
def test_failed_start_prints_its_cause_with_disabled_loggers(run, source, code, cause):
    log = run(DISABLE + source, code=code).stderr
    assert cause in log
    assert log.count(REMEDY) == 1


@pytest.mark.core
def test_internal_error_shows_no_password_with_disabled_loggers(run):
    source = """
def crash():
    raise KeyboardInterrupt("postgresql://ann:hunter2@127.0.0.1/shop")

def setup(system):
    asyncio.get_running_loop().call_soon(crash)
"""
    log = run(DISABLE + source, code=BUG).stderr
    assert "KeyboardInterrupt: postgresql://" in log
    assert "hunter2" not in log


def test_disabled_loggers_are_reported_once_and_stay_disabled(run):
    log = run(FAILING_JOBS + DISABLE).stderr
    assert log.count(REMEDY) == 1
    assert "KeyError" not in log


@pytest.mark.parametrize("before", [core("started"), "failed"])
def test_embedded_member_reports_disabled_loggers_once(run, before):
    early, late = (DISABLE, "") if before == "started" else ("", DISABLE)
    log = run(f"{FAILING_JOBS}{early}asyncio.run(embedded({late!r}))", is_embedded=True).stderr
    assert log.count(REMEDY) == log.partition(f"{before}\n")[0].count(REMEDY) == 1
    assert "KeyError" not in log


@pytest.mark.dev_extra
@pytest.mark.parametrize("is_embedded", [core(False), True])
def test_sentry_gets_one_event_for_each_failed_job(run, is_embedded):
    existing = "init(before_send=lambda event, _: event | {'scrubbed': True}, "
    recipe = block("docs/monitoring.md", "sentry").replace("init(", existing)
    source = LOCAL_TRANSPORT + recipe + FAILING_JOBS
    done = run(source + ("asyncio.run(embedded())" if is_embedded else ""), is_embedded=is_embedded)
    events = [json.loads(line) for line in done.stdout.splitlines()]
    events = [each for each in events if "a job has failed" in each["logentry"]["message"]]
    assert sorted(each["extra"]["key"] for each in events) == ["async", "blocking"]
    for event in events:
        (error,) = event["exception"]["values"]
        assert (error["type"], error["value"]) == ("KeyError", "2")
        assert error["stacktrace"]["frames"][-1]["function"].startswith("bill")
        assert event["extra"]["path"].endswith(("/ann", "/bob"))
        assert event["scrubbed"]
    assert "Sentry Logs" not in done.stderr
    assert LINGERS not in done.stderr


@pytest.mark.parametrize(
    "start",
    [
        core("asyncio.create_task(asyncio.to_thread(work))"),
        "threading.Thread(target=work).start()",
        "ThreadPoolExecutor().submit(work)",
    ],
)
def test_thread_that_outlives_the_member_is_logged_and_awaited(run, start):
    source = f"""
from concurrent.futures import ThreadPoolExecutor
logged = threading.Event()
handler = logging.Handler()
handler.emit = lambda record: {LINGERS!r} in record.msg and logged.set()
logging.getLogger().addHandler(handler)

def work():
    logged.wait({PATIENCE_S})
    print(threading.current_thread().name)

started = {start}
"""
    done = run(source + FAILING_JOBS)
    (line,) = [each for each in done.stderr.splitlines() if LINGERS in each]
    assert line.endswith((f"={done.stdout.strip()}", f'="{done.stdout.strip()}"'))


@pytest.mark.dev_extra
@pytest.mark.parametrize("place", [core(""), "def setup(system): "])
def test_query_at_import_time_gets_a_remedy(run, place):
    source = f"""
from django.conf import settings
from django.db import connection
database = dict(ENGINE="django.db.backends.sqlite3", NAME=":memory:")
settings.configure(DATABASES=dict(default=database))
{place}connection.cursor()
"""
    log = run(source, code=APPLICATION_FAILED).stderr
    assert "shop.py:7" in log
    assert "move the query into a function" in log


@pytest.mark.parametrize("path", [core("import"), core("task")])
def test_member_exits_although_a_thread_logs_faster_than_stderr_is_read(run, path):
    source = """
def write(fd, data, write=os.write):
    time.sleep(0.1 if b"chatter" in data else 0)
    return write(fd, data)
os.write = write

def chatter():
    for _ in range(100_000):
        logging.warning("chatter")
        time.sleep(0.01)
threading.Thread(target=chatter, daemon=True).start()
"""
    source += (STUBBORN_TASK if path == "task" else "") + "import misspelt"
    assert "misspelt" in run(source, code=APPLICATION_FAILED).stderr
