"""Clients and members inside the servers, task queues and notebooks that Python programs run in."""

import subprocess
import sys
import textwrap

import pytest

from bench.harness import programs
from bench.harness.ports import free_port
from bench.harness.processes import ROOT, Members, clean_environment
from node import BlockingClient
from tests.node.client.app import Add
from tests.processes.servers import APPS, LONG_S, get, request, running
from tests.processes.servers import listener as listener

pytestmark = pytest.mark.dev_extra


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """The processes, the address of their member, and its counter."""
    with Members(tmp_path_factory.mktemp("member")) as members:
        member = members.start("a", port=free_port(), app="tests.node.client.app:setup")
        members.wait("a is up", member.up_members, LONG_S)
        with BlockingClient(seeds=[member.address], connect_timeout_s=LONG_S) as client:
            yield members, f"localhost:{member.port}", client.singleton("counter")


@pytest.fixture
def seed(cluster):
    """The member's name and port. Its counter is at 0."""
    _, address, counter = cluster
    counter.ask(Add(-counter.ask(Add(0), LONG_S)), LONG_S)
    return address


def wait_for_total(cluster, total):
    members, _, counter = cluster
    members.wait(f"the total is {total}", lambda: counter.ask(Add(0), LONG_S) == total, LONG_S)


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.parametrize("options", ["-k gevent", "-k gevent --preload", "-k gthread --preload"])
def test_django_keeps_its_database_under_gunicorn(cluster, seed, listener, tmp_path, options):
    command = [sys.executable, "-m", "gunicorn", f"{APPS}:django_site()", *options.split()]
    command += ["--bind", f"fd://{listener.fileno()}", "--threads", "2", "--timeout", "0"]
    if options == "-k gevent --preload":  # Django itself must be imported after the patching
        (tmp_path / "gunicorn.conf.py").write_text("from gevent import monkey; monkey.patch_all()")
    with running(command, tmp_path, [listener], SEED=seed, ASK_AT_IMPORT="") as (_, log):
        assert get(listener) == "1"
        with request(listener, "/wait"):  # an ask in progress holds up no other request
            cluster[0].wait("the slow ask", lambda: "waiting" in log.read_text(), LONG_S)
            assert [get(listener) for _ in range(3)] == ["2", "3", "4"]


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.uwsgi
@pytest.mark.parametrize("options", ["--master --processes 2", "--processes 2 --threads 2"])
def test_uwsgi_workers_use_a_client_that_was_used_before_the_fork(
    seed, listener, tmp_path, options
):
    command = [programs.find("uwsgi"), "--module", f"{APPS}:wsgi", *options.split()]
    command += ["--http-socket", f"fd://{listener.fileno()}", "--virtualenv", sys.prefix]
    with running(command, tmp_path, [listener], SEED=seed, ASK_AT_IMPORT=""):
        assert [get(listener) for _ in range(6)] == list("123456")


@pytest.mark.linux("the kernel must prove a crash")
def test_recycled_celery_children_lose_no_tell(cluster, seed, tmp_path):
    (tmp_path / "broker").mkdir()
    variables = {"SEED": seed, "BROKER": str(tmp_path / "broker")}
    submit = f"from {APPS} import app\nfor _ in range(6): app.send_task('add')"
    with running([sys.executable, "-c", submit], tmp_path, **variables) as (submitting, _):
        assert submitting.wait(LONG_S) == 0
    command = [sys.executable, "-m", "celery", "-A", f"{APPS}:app", "worker", "-c", "2"]
    command += ["--max-tasks-per-child", "1", "--without-mingle", "--without-gossip"]
    with running(command, tmp_path, **variables):
        wait_for_total(cluster, 6)


START = """
import atexit, os, signal, sys, threading
def late():
    counter.tell(Add(1), 120)
if sys.argv[1] == "registered first":
    atexit.register(late)
if sys.argv[1] == "greenlets":
    from gevent import monkey
    monkey.patch_all()
from tests.processes.server_apps import Add, Wait, client, counter
"""
SCRIPTS = {
    "os._exit": "counter.tell(Add(1), 120); os._exit(0)",
    "exit handler": "atexit.register(late); counter.ask(Add(0), 120)",
    "first use in an exit handler": "atexit.register(late)",
    "registered first": "counter.ask(Add(0), 120)",
    "no thread can start": """
        def refuse(self):
            raise RuntimeError("can't create new thread at interpreter shutdown")
        threading.Thread.start = refuse
        late()""",
    "thread that outlives the main one": """
        threading.Thread(target=lambda: (threading.main_thread().join(), late())).start()""",
    "interrupt": """
        signal.signal(signal.SIGALRM, signal.default_int_handler)
        counter.ask(Add(0), 120)
        try:
            signal.setitimer(signal.ITIMER_REAL, 0.1)
            client.entities("till")["interrupted"].ask(Wait(120), 240)
        except KeyboardInterrupt:
            late()""",
    "fork without Python's hooks": """
        import ctypes
        counter.ask(Add(0), 120)
        paused, resumed = threading.Event(), threading.Lock()
        resumed.acquire()
        sys.setswitchinterval(1000)  # the thread must have let go of the GIL, and not want it
        client.runtime.loop.call_soon_threadsafe(lambda: (paused.set(), resumed.acquire()))
        paused.wait()
        if ctypes.PyDLL(None).fork() == 0:
            late()
            os._exit(0)
        assert os.wait()[1] == 0
        resumed.release()""",
    "patched after the first call": """
        counter.ask(Add(0), 120)
        if os.fork() == 0:
            import asyncio, gevent.monkey
            gevent.monkey.patch_all()
            gevent.spawn(late).get()
            assert asyncio._get_running_loop() is None
            sys.exit()
        assert os.wait()[1] == 0""",
    "greenlets": """
        import asyncio, gevent
        asks = [gevent.spawn(counter.ask, Add(0), 120) for _ in range(200)]
        assert [each.get() for each in asks] == [0] * 200
        assert asyncio._get_running_loop() is None
        with gevent.Timeout(0.05, False):
            client.entities("till")["green"].ask(Wait(120), 240)
        if os.fork() == 0:
            counter.ask(Add(0), 120)
            sys.exit()
        assert os.wait()[1] == 0
        atexit.register(late)""",
}


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.parametrize("name", SCRIPTS)
def test_a_script_ends_and_its_last_tell_arrives(cluster, seed, tmp_path, name):
    command = [sys.executable, "-W", "ignore", "-c", START + textwrap.dedent(SCRIPTS[name]), name]
    with running(command, tmp_path, SEED=seed) as (script, log):
        assert (script.wait(LONG_S), log.read_text()) == (0, "")
    wait_for_total(cluster, 1)


SLOW_HUB = """
from gevent import hub, monkey
monkey.patch_all()
def destroy(self, destroy=hub.Hub.destroy):
    monkey.get_original("time", "sleep")(0.3)
    destroy(self)
    print("destroyed")
hub.Hub.destroy = destroy
from node.client import worker
worker.HUBS_S *= 60  # The machine may be busy.
from tests.processes.server_apps import Add, client, counter
counter.ask(Add(0), 120)
"""


@pytest.mark.core
@pytest.mark.parametrize("last", ["pass", "client.close()"])
def test_under_gevent_the_clients_thread_ends_before_the_interpreter(seed, tmp_path, last):
    """Otherwise greenlet can crash the exiting process."""
    command = [sys.executable, "-W", "ignore", "-c", SLOW_HUB + last]
    with running(command, tmp_path, SEED=seed) as (script, log):
        assert (script.wait(LONG_S), log.read_text()) == (0, "destroyed\n")


def test_the_ask_command_reads_utf_8_in_any_locale(seed):
    ascii_locale = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}

    def ask(recipient, fields, data=b""):
        command = [sys.executable, "-m", "node", "ask", "--seed", seed, "--timeout-s", "2m"]
        command += [recipient.encode(), "till.add", fields.encode()]
        environment = clean_environment() | ascii_locale
        done = subprocess.run(command, input=data, env=environment, capture_output=True, cwd=ROOT)
        return done.returncode, (done.stdout + done.stderr).decode()

    assert ask("till/Zoë", '{"amount": 2}') == (0, "2\n")
    with BlockingClient(seeds=[seed], connect_timeout_s=LONG_S) as client:
        assert client.entities("till").ask(Add(0, "Zoë"), LONG_S) == 2
    code, text = ask("counter", "-", '{"Zoë": 1}'.encode())
    assert (code, "no field 'Zo\\xeb'" in text) == (1, True), text
    code, text = ask("counter", "-", '{"Zoë": 1}'.encode("latin-1"))
    assert (code, "not UTF-8" in text) == (2, True), text


ONE_FILE = """
import contextlib, sys
import uvicorn
from fastapi import FastAPI, Request
from node import Actor, Ask, Client, DomainError, Settings, embed, message, on

@message("site.visit")
class Visit(Ask[int]):
    pass

class ClosedError(DomainError, name="site.closed"):
    pass

class Visits(Actor):
    @on(Visit)
    def visit(self, msg):
        raise ClosedError(str(type(msg) is Visit))

@contextlib.asynccontextmanager
async def lifespan(app):
    async with embed(Settings(port=0, found=True)) as system:
        system.cluster.singleton.start(type_name="visits", actor=Visits)
        async with Client(seeds=[system.cluster.self_id.address], connect_timeout_s=120) as client:
            yield {"visits": client.singleton("visits")}

app = FastAPI(lifespan=lifespan)

@app.get("/")
async def visit(request: Request):
    try:
        await request.state.visits.ask(Visit(), 120)
    except ClosedError as error:
        return str(error)

if __name__ == "__main__":
    import app as imported
    uvicorn.run("app:app" if sys.argv[2] == "by name" else app, fd=int(sys.argv[1]))
"""


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.parametrize("how", ["by name", "as an object"])
def test_a_script_that_is_imported_again_receives_its_own_classes(listener, tmp_path, how):
    (tmp_path / "app.py").write_text(ONE_FILE)
    command = [sys.executable, "app.py", str(listener.fileno()), how]
    with running(command, tmp_path, [listener]):
        assert get(listener) == '"True"'


DEFINITIONS = """
from node import *
@message("note.add")
class Add(Ask[int]):
    pass
class Counter(Actor):
    total = 0
    @on(Add)
    def add(self, msg):
        self.total += 1
        return self.total
"""
NOTEBOOK = f"""
from jupyter_client.manager import KernelManager

manager = KernelManager(transport="ipc", ip="kernel")  # another test could take a chosen port
manager.start_kernel()
kernel = manager.client()
kernel.start_channels()
kernel.wait_for_ready(120)
for cell in [
    {DEFINITIONS!r},
    "system = await ActorSystem.start(port=0, found=True)",
    "counter = system.cluster.singleton.start(type_name='counter', actor=Counter)",
    "assert await counter.ask(Add(), 120) == 1",
    {DEFINITIONS!r},
    "assert await counter.ask(Add(), 120) == 2",
    "import asyncio; client = BlockingClient(seeds=[system.cluster.self_id.address])",
    "assert await asyncio.to_thread(client.singleton('counter').ask, Add(), 120) == 3",
]:
    assert kernel.execute_interactive(cell)["content"]["status"] == "ok", cell
manager.shutdown_kernel(now=True)
"""


@pytest.mark.linux("the kernel must prove a crash")
def test_a_notebook_runs_a_cell_again(tmp_path):
    with running([sys.executable, "-c", NOTEBOOK], tmp_path) as (script, _):
        assert script.wait(2 * LONG_S) == 0


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.parametrize(
    ("hiding", "code"),
    [
        ("lease.py", "from node import ActorSystem"),
        ("singleton.py", "from node import Client"),
        ("sharding/__init__.py", "from node.testkit import World"),
        ("gossip.py", "from node.cli import main; main([])"),
        ("downing.py", "from node import message; from node import embed"),
    ],
)
def test_a_module_that_hides_a_package_is_named(tmp_path, hiding, code):
    (tmp_path / hiding).parent.mkdir(exist_ok=True)
    (tmp_path / hiding).touch()
    with running([sys.executable, "-c", code], tmp_path) as (script, log):
        assert script.wait(LONG_S) == 1
    last = log.read_text().splitlines()[-1]
    assert str(tmp_path / hiding.removesuffix("/__init__.py")) in last
    assert "rename" in last
