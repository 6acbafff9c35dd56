"""A `BlockingClient(store=)` in each server that the manual promises, with a verified host name."""

import sys

import pytest

from bench.harness import programs
from bench.harness.ports import free_port
from bench.harness.processes import Members
from node import BlockingClient
from tests.node.client.app import Add
from tests.processes.servers import APPS, LONG_S, get, running
from tests.processes.servers import listener as listener
from tests.support.waiting import block_until

pytestmark = [
    pytest.mark.postgresql,
    pytest.mark.dev_extra,
    pytest.mark.linux("the kernel must prove a crash"),
]


@pytest.fixture(scope="module")
def store(server):
    tls = f"host=localhost&sslmode=verify-full&sslrootcert={server.folder}/server.crt"
    return server.url(f"schema=servers&{tls}")


@pytest.fixture(scope="module")
def total(store, tmp_path_factory):
    """Start a member, and yield a function that reads its counter."""
    with Members(tmp_path_factory.mktemp("member")) as members:
        app, flags = "tests.node.client.app:setup", ["--store", store, "--cluster-name", "tenure"]
        member = members.start("a", port=free_port(), seeds=None, app=app, arguments=flags)
        members.wait("a is up", member.up_members, LONG_S)
        with BlockingClient(seeds=[member.address], connect_timeout_s=LONG_S) as client:
            yield lambda: client.singleton("counter").ask(Add(0), LONG_S)


def serves(command, listener, total, folder, **variables):
    before = total()
    with running(command, folder, [listener], **variables):
        return get(listener) == str(before + 1)


def gunicorn(listener, options):
    command = [sys.executable, "-m", "gunicorn", f"{APPS}:wsgi", *options.split()]
    return [*command, "--bind", f"fd://{listener.fileno()}", "--timeout", "0"]


@pytest.mark.core
@pytest.mark.parametrize("preload", ["", "--preload"])
@pytest.mark.parametrize("worker", ["sync", "gthread", "gevent"])
def test_gunicorn(store, total, listener, tmp_path, worker, preload):
    command = gunicorn(listener, f"-k {worker} {preload}")
    assert serves(command, listener, total, tmp_path, STORE=store)


@pytest.mark.core
def test_gevent_patches_a_client_that_was_used_before_the_fork(store, total, listener, tmp_path):
    command = gunicorn(listener, "-k gevent --preload")
    assert serves(command, listener, total, tmp_path, STORE=store, ASK_AT_IMPORT="")


@pytest.mark.uwsgi
@pytest.mark.parametrize("options", ["--master --processes 2", "--processes 2 --threads 2"])
def test_uwsgi(store, total, listener, tmp_path, options):
    command = [programs.find("uwsgi"), "--module", f"{APPS}:wsgi", *options.split()]
    command += ["--http-socket", f"fd://{listener.fileno()}", "--virtualenv", sys.prefix]
    assert serves(command, listener, total, tmp_path, STORE=store, ASK_AT_IMPORT="")


@pytest.mark.core
def test_celery(store, total, tmp_path):
    before = total()
    (tmp_path / "broker").mkdir()
    variables = {"STORE": store, "BROKER": str(tmp_path / "broker")}
    submit = f"from {APPS} import app; app.send_task('add')"
    with running([sys.executable, "-c", submit], tmp_path, **variables) as (submitting, _):
        assert submitting.wait(LONG_S) == 0
    command = [sys.executable, "-m", "celery", "-A", f"{APPS}:app", "worker", "-c", "1"]
    with running([*command, "--without-mingle", "--without-gossip"], tmp_path, **variables):
        block_until(lambda: total() == before + 1, "the task's message")
