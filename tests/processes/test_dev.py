"""`tenure dev` with real members: a restart, a syntax error, and the commands beside it."""

import asyncio
import json
import logging
import os
import signal
import socket
import subprocess
import sys
import time
from contextlib import ExitStack
from types import SimpleNamespace

import pytest

from bench.harness.ports import ports_in_a_row
from node.cli import dev, dev_files, watching
from node.cli.entry import main
from node.cli.parser import member_parser
from node.settings.loader import load_settings
from tests.node.journal.starts import visit

WAIT_S = 120.0
APP = """
import os
from node import Ask, PersistentActor, message, on

@message("dev.add")
class Add(Ask[int]):
    pass

class Counter(PersistentActor[int]):
    def __init__(self, name="main"):
        self.state = 0

    def apply(self, event):
        self.state += 1

    @on(Add)
    def add(self, msg):
        self.persist(msg)
        return 100 + self.state

def setup(system):
    print("pid", os.getpid())
    system.cluster.sharding.start(type_name="counter", actor=Counter, shard_count=3)
"""


def wait_for(what, condition):
    until = time.monotonic() + WAIT_S
    while not condition():
        assert time.monotonic() < until, what()
        time.sleep(0.2)


@pytest.mark.slow
def test_members_restart_after_a_change_and_wait_out_a_syntax_error(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    app, log, ports = tmp_path / "app.py", tmp_path / "log", ports_in_a_row(6)
    app.write_text(APP)
    command = [sys.executable, "-m", "node", "dev", "app", "--port", str(ports[0])]
    command += ["--http", f"127.0.0.1:{ports[3]}"]

    def shows(text, times=1):
        wait_for(log.read_text, lambda: log.read_text().count(text) >= times)

    def add():
        ask = ["ask", "counter/a", "dev.add", "--timeout-s", str(WAIT_S)]  # it needs no seed
        assert main(ask) == 0, log.read_text()
        return int(capsys.readouterr().out)

    def edit(text):
        (tmp_path / "draft").write_text(text)
        (tmp_path / "draft").replace(app)

    environment = {**os.environ, "TENURE_STORE": "postgresql://127.0.0.1:1/production"}
    with log.open("w") as output:
        process = subprocess.Popen(command, stdout=output, stderr=output, env=environment)
    try:
        shows("3 members are up")
        for number in range(3):
            shows(f"dev-{number} | pid")
        shows("Counter(name=")  # the warning that this parameter receives the id
        assert add() == 101
        edit(APP + "def (")
        shows("No member is running")
        assert log.read_text().count("SyntaxError") == 1
        edit(APP.replace("100", "200"))
        shows("3 members are up", times=2)
        assert add() == 202

        def inspected():
            code = main(["inspect", "counter/a", "--json", "--replay"])  # it needs no other flag
            shown = capsys.readouterr().out
            return code == 0 and json.loads(shown).get("state") == 2

        wait_for(log.read_text, inspected)
        process.send_signal(signal.SIGINT)
        assert process.wait(WAIT_S) == 0
        assert dev_files.running_dev() is None
    finally:
        process.kill()
        process.wait()


@pytest.mark.parametrize(
    ("arguments", "code", "words"),
    [
        (["app.py"], 2, "MODULE:FUNCTION"),
        (["app:setup", "--watch", "missing"], 2, "does not exist"),
        (["app:setup", "--log-levle", "info"], 2, "did you mean --log-level"),
        (["app:setup", "--processes", "5"], 2, "supervises 3 members"),
        (["app:setup", "--port", "many"], 2, "many"),
        (["app:setup", "--port", "{port}"], 5, "pass another --port"),
    ],
)
def test_invalid_use_starts_nothing(arguments, code, words, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        assert dev.main([each.format(port=port) for each in arguments]) == code
    assert words in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.core
def test_members_start_afresh_after_the_journal_was_deleted(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    dev_files.DIRECTORY.mkdir()
    asyncio.run(visit("sqlite:.tenure/journal.db", lease="sqlite:.tenure/leases.db"))
    (tmp_path / ".tenure/journal.db").unlink()
    log, ports = tmp_path / "log", ports_in_a_row(6)
    (tmp_path / "app.py").write_text(APP)
    command = [sys.executable, "-m", "node", "dev", "app", "--port", str(ports[0])]
    with log.open("w") as output:
        process = subprocess.Popen([*command, f"--http=127.0.0.1:{ports[3]}"], stderr=output)
    try:
        wait_for(log.read_text, lambda: dev_files.dev_settings("seeds"))
        code = main(["ask", "counter/a", "dev.add", "--timeout-s", str(WAIT_S)])
        assert (code, capsys.readouterr().out.strip()) == (0, "101"), log.read_text()
        process.terminate()
        assert process.wait(WAIT_S) == 0
    finally:
        process.kill()
        process.wait()


@pytest.mark.parametrize(
    ("flags", "is_on"),
    [([], False), (["--self-fencing"], True), (["--config", "fencing.toml"], True)],
)
def test_members_fence_themselves_only_on_request(flags, is_on, tmp_path, monkeypatch):
    seen = []

    async def run(session):
        given = vars(member_parser().parse_args(session._given))
        own = load_settings({"self_fencing": given["self_fencing"]}, {}, given["config"])
        seen.extend([own.self_fencing, session._settings.self_fencing])
        assert session._settings.leases_singletons

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(dev._Session, "run", run)
    monkeypatch.setattr(logging.root, "handlers", [])
    (tmp_path / "fencing.toml").write_text("self_fencing = true")
    ports = ports_in_a_row(6)
    assert dev.main(["app", f"--port={ports[0]}", f"--http=127.0.0.1:{ports[3]}", *flags]) == 0
    assert seen == [is_on, is_on]


def test_second_one_in_a_directory_is_refused(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    with dev_files.occupy("127.0.0.1:1"):
        assert dev.main(["app:setup"]) == 2
        assert dev_files.running_dev() == ("127.0.0.1:1", ".tenure/token")
    assert "already runs" in capsys.readouterr().err


def test_ask_and_journal_find_it_unless_told_otherwise(tmp_path, monkeypatch, capsys):
    def error(*arguments):
        assert main(arguments) != 0
        return capsys.readouterr().err

    monkeypatch.chdir(tmp_path)
    ask = ("ask", "counter/a", "dev.add", "--timeout-s", "0.05")
    with dev_files.occupy("127.0.0.1:1"):
        dev_files.publish(seed="127.0.0.1:2", cluster_name="shop", journal="sqlite:dev.db")
        assert "127.0.0.1:2" in error(*ask)
        assert "127.0.0.1:2" not in error(*ask, "--seed", "127.0.0.1:3")
        assert "/dev.db" in error("journal", "streams")
        assert "/other.db" in error("journal", "streams", "--journal", "sqlite:other.db")
        with monkeypatch.context() as patch:
            patch.setenv("TENURE_STORE", "sqlite:other.db")
            assert "/journal.db" in error("journal", "streams")
    assert "needs seeds" in error(*ask)
    assert "/journal.db" in error("journal", "streams")


def test_ask_waits_for_one_that_is_starting(tmp_path, monkeypatch, capsys):
    def start(_pause_s):
        stack.enter_context(dev_files.occupy("127.0.0.1:1"))
        dev_files.publish(seed="127.0.0.1:2", cluster_name="shop", journal="sqlite:dev.db")

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(dev_files, "time", SimpleNamespace(monotonic=lambda: 0.0, sleep=start))
    with ExitStack() as stack:
        assert main(["ask", "counter/a", "dev.add", "--timeout-s", "0.05"]) == 69
    assert "127.0.0.1:2" in capsys.readouterr().err


async def test_only_sources_outside_environments_are_watched(tmp_path, monkeypatch):
    monkeypatch.setattr(watching, "POLL_S", 0.001)
    for folder in ("env", ".git", "shop"):
        (tmp_path / folder).mkdir()
    for name in ("env/pyvenv.cfg", "gone.py", "same.py"):
        (tmp_path / name).touch()
    watcher = watching.Watcher([str(tmp_path)])
    for name in ("env/library.py", ".git/hook.py", ".#lock.py", "journal.db", "shop/new.py"):
        (tmp_path / name).touch()
    (tmp_path / "gone.py").unlink()
    assert await watcher.changes() == [f"{tmp_path}/gone.py", f"{tmp_path}/shop/new.py"]
