"""Three supervised members that are set up with the text of the production page."""

import contextlib
import http.client
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import ROOT, clean_environment
from node import Client
from node.cli import main
from tests.docs.pages import block
from tests.support.servers.postgresql import PASSWORD
from tests.support.waiting import PATIENCE_S, block_until

PAGE = "docs/production.md"
BACKUPS = "docs/journal-stores.md"
CLUSTER = tomllib.loads(block(PAGE, "settings"))["cluster_name"]
LOG = Path("members.log")
HOSTS = ("127.0.0.1", "127.0.0.2", "127.0.0.3")


@pytest.fixture
def shell(tmp_path, monkeypatch):
    """Start scripts in the test's directory. SIGTERM ends those that still run."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", str(Path(sys.executable).parent), prepend=os.pathsep)
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    started = []

    def start(script):
        started.append(subprocess.Popen(["bash", "-ec", script], env=clean_environment()))
        return started[-1]

    yield start
    for process in started:
        process.terminate()
    for process in started:
        process.wait(PATIENCE_S)
    if LOG.exists():
        sys.stderr.write(LOG.read_text())  # pytest shows it after a failure


class ProductionSite:
    """The page's files and commands, with a loopback address for each host."""

    def __init__(self, shell, url, capsys):
        self._shell = shell
        self._url = f"postgresql://app@{url.partition('@')[2]}"  # only the file has the password
        self._capsys = capsys
        self._port, self._data_port, self._http, self.spare_port = map(str, free_ports(4))
        self.supervisors = {}

    def shown(self, marker, host=HOSTS[0], page=PAGE):
        database = urlsplit(self._url)
        names = {"25520": self._port, "25521": self._data_port}
        names |= {"127.0.0.1:8550": f"{host}:{self._http}"}
        names |= {
            "10.0.0.1": host,
            "/dev/shm": str(Path.cwd()),
            "@db.example.com/": f"@{database.hostname}:{database.port}/",
            "PGHOST=db.example.com": f"PGHOST={database.hostname} PGPORT={database.port}",
        }
        if database.query:  # Tests that share a server each have their own schema.
            names["?schema=tenure"] = f"?{database.query}"
        text = re.sub("|".join(map(re.escape, names)), lambda m: names[m[0]], block(page, marker))
        assert not re.search(r"example\.com|10\.0\.0\.", text), "an address is not on loopback"
        return text

    def run(self, command, code=0):
        """Return the output of a `tenure` command. `code=None` accepts any exit code."""
        found = main(shlex.split(command)[1:])
        output = self._capsys.readouterr()
        assert code in (None, found), f"{command}\n{output.out}{output.err}"
        return output.out

    def save_password(self, password=PASSWORD):
        Path("db.password").write_text(f"{password}\n")

    def install(self, app):
        shutil.copy(app.__file__, "app.py")
        self.save_password()
        Path("cluster.toml").write_text(self.shown("settings") + self.shown("crash-guard"))
        assert self._shell(self.shown("secrets")).wait(PATIENCE_S) == 0

    def start(self, marker="start", page=PAGE):
        for host in HOSTS:
            self._start_on(host, marker, page)
        self.settled_host()

    def _start_on(self, host, marker="start", page=PAGE):
        command = self.shown(marker, host, page).splitlines()[-1]
        script = f"exec {command} --http {self.http(host)} 2>> {LOG}"
        self.supervisors[f"{host}:{self._port}"] = self._shell(script)

    def http(self, host):
        return f"{host}:{self._http}"

    def stop(self, *hosts):
        stopping = [self.supervisors[f"{host}:{self._port}"] for host in hosts]
        for each in stopping:
            each.terminate()
        assert {each.wait(PATIENCE_S) for each in stopping} == {0}

    def restart(self, host):
        """Follow steps 2 and 3 of "Deploy new code"."""
        self.stop(host)
        self._start_on(host)
        block_until(lambda: self.is_ready(host), f"{host} is ready", pause_min_s=0.1)

    def is_ready(self, host):
        connection = http.client.HTTPConnection(self.http(host), timeout=PATIENCE_S)
        try:
            with contextlib.closing(connection):
                connection.request("GET", "/health/ready")
                return connection.getresponse().status == 200
        except OSError:
            return False

    def verifications(self):
        return [f"{line} --timeout-s {PATIENCE_S}" for line in self.shown("verify").splitlines()]

    def settled_host(self):
        """Wait until all members agree, and return the supervisor of the singleton's host."""

        def is_settled():
            state.update(json.loads(self.run(f"{status} --json")))
            is_agreed = state["converged"] and state["downing"]["agreed_members"] == 3
            is_up = [member["status"] for member in state["members"]] == ["up"] * 3
            return is_agreed and is_up and state["singletons"][0]["host"]

        state = {}
        status, _ = self.verifications()
        block_until(is_settled, "three members and a leader", pause_min_s=0.1)
        return self.supervisors[state["singletons"][0]["host"]]

    def member_pids(self):
        return [child_of(each.pid) for each in self.supervisors.values()]

    def client(self, kind=Client):
        seeds = list(self.supervisors)
        options = {"cluster_name": CLUSTER, "client_key": "client.key"}
        return kind(seeds=seeds, connect_timeout_s=PATIENCE_S, **options)


def child_of(pid):
    for status in Path("/proc").glob("[0-9]*/status"):
        with contextlib.suppress(OSError):
            if f"\nPPid:\t{pid}\n" in status.read_text():
                return int(status.parent.name)
    raise AssertionError("the supervisor has no member")
