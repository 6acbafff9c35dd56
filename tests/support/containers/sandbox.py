"""A private network, and the namespaces in which one container runs."""

from __future__ import annotations

import contextlib
import copy
import json
import os
import signal
import subprocess
import sys
import time
import urllib.error
import urllib.request
import uuid
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple, TypeVar

from bench.harness.namespaces import own_network
from tests.support.containers.image import Image

GATEWAY = "10.231.8.1"
"""The test's own address in the private network. Servers listen on it."""
PATIENCE_S = 90.0

T = TypeVar("T")


class Mount(NamedTuple):
    source: Path
    read_only: bool = True


def address(number: int) -> str:
    """Return the address of the sandbox `number`, counted from 0."""
    return f"10.231.8.{10 + number}"


@contextlib.contextmanager
def private_network() -> Iterator[None]:
    """Move this thread, and the threads and processes it starts, onto a bridge with no way out."""
    with own_network() as is_private:
        assert is_private, "cannot create a network namespace"
        # Without its own MAC address, a bridge takes that of a port and changes it with the ports.
        _ip(
            "link add br0 address 02:00:00:00:00:01 up type bridge",
            f"addr add {GATEWAY}/24 dev br0",
        )
        yield


class Sandbox:
    """A network namespace on the bridge. It has its own boot id, as a separate host would."""

    def __init__(self, folder: Path, name: str, number: int) -> None:
        self.name = name
        self.address = address(number)
        self.folder = folder
        self._log = folder / "log"
        self._link = f"v{number}"
        self._process: subprocess.Popen[bytes] | None = None
        (folder / "root").mkdir(parents=True)
        self._log.touch()
        self._boot_id = self.file("boot_id", f"{uuid.uuid4()}\n")
        self._hosts = self.file("hosts", f"127.0.0.1 localhost\n{self.address} {name}\n")
        # This process holds the namespace until its input closes, even if the test is killed.
        self._holder = subprocess.Popen(
            ["unshare", "--net", "sh", "-c", "echo; exec cat"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
        )
        self._holder.stdout.readline()
        self._enter = ("nsenter", f"--net=/proc/{self._holder.pid}/ns/net")
        peer = f"peer name eth0 netns {self._holder.pid}"
        _ip(f"link add {self._link} type veth {peer}", f"link set {self._link} master br0 up")
        links = ("link set lo up", "link set eth0 up")
        _ip(f"addr add {self.address}/24 dev eth0", *links, prefix=self._enter)

    @contextlib.contextmanager
    def neighbour(self) -> Iterator[Sandbox]:
        """Yield a second container with this host's network, boot id, files and log."""
        other = copy.copy(self)
        other._process = None
        try:
            yield other
        finally:
            other._kill()

    def file(self, name: str, content: str, mode: int = 0o644) -> Path:
        """Write a file that can be mounted."""
        path = self.folder / name
        path.write_text(content)
        path.chmod(mode)
        return path

    def start(
        self,
        image: Image,
        command: Sequence[str],
        environment: Mapping[str, str],
        mounts: Mapping[str, Mount],
        *,
        user: Sequence[int] | None = None,
        workdir: str | None = None,
    ) -> None:
        """Run `command` as PID 1 on a read-only root. `user` is the uid, gid and further groups.

        The container is killed when the calling thread ends.
        """
        own = {"/proc/sys/kernel/random/boot_id": self._boot_id, "/etc/hosts": self._hosts}
        fixed = {path: Mount(source) for path, source in (image.folders | own).items()}
        self._environment = image.environment | dict(environment)
        self._user = user or image.user
        spec = {
            "hostname": self.name,
            "root": self.folder / "root",
            "mounts": fixed | dict(mounts),
            "workdir": workdir or image.workdir,
            "user": self._user,
            "command": command,
            "environment": self._environment,
        }
        isolate = ("unshare", "--pid", "--mount", "--uts", "--kill-child")
        launch = (sys.executable, "-IS", Path(__file__).with_name("launch.py"))
        with self._log.open("ab") as log:
            self._process = subprocess.Popen(
                [*self._enter, "setpriv", "--pdeathsig=KILL", *isolate, *launch,
                 json.dumps(spec, default=str)],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True,
            )  # fmt: skip

    @property
    def exit_code(self) -> int | None:
        """The exit code of the last command, or None while it runs."""
        return self._process.poll()

    @property
    def log(self) -> str:
        return self._log.read_text()

    def lines(self) -> list[str]:
        """Return the complete lines of the log."""
        return self.log.split("\n")[:-1]

    def pids(self) -> list[int]:
        """Return PID 1 of the container and then its first descendants, as this machine's pids."""
        chain = [self._process.pid] if self._process and self.exit_code is None else []
        while chain and (children := _children(chain[-1])):
            chain.append(children[0])
        return chain[1:]

    def signal(self, number: signal.Signals) -> None:
        """Send a signal to PID 1."""
        for pid in self.pids()[:1]:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    def unplug(self) -> None:
        """Drop all packets from now on."""
        _ip(f"link set {self._link} down")

    def execute(self, *command: str) -> subprocess.CompletedProcess[str]:
        """Run a command in the container, as `kubectl exec` does."""
        enter = ("--target", str(self.pids()[0]), "--net", "--pid", "--mount", "--root", "--wd")
        user = ("--setuid", str(self._user[0]), "--setgid", str(self._user[1]))
        return subprocess.run(
            ["nsenter", *enter, *user, *command],
            env=self._environment, capture_output=True, text=True, timeout=PATIENCE_S,
        )  # fmt: skip

    def get(self, port: int, path: str, timeout_s: float = 5.0) -> tuple[int, bytes]:
        """Send a GET request to the container. The status is 0 if there is no response."""
        return http_get(f"http://{self.address}:{port}{path}", timeout_s)

    def close(self) -> None:
        """Kill the container and remove its network. Idempotent."""
        self._kill()
        if self._holder.returncode is None:
            self._holder.communicate()

    def _kill(self) -> None:
        if self._process is not None:
            self._process.kill()
            self._process.wait()


def http_get(url: str, timeout_s: float = 5.0) -> tuple[int, bytes]:
    """Return the status and body of the response. The status is 0 if there is none."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(url, timeout=timeout_s) as response:
            return response.status, response.read()
    except urllib.error.HTTPError as error:
        with error:
            return error.code, b""
    except OSError:
        return 0, b""


def until(what: str, condition: Callable[[], T], stages: int = 1) -> T:
    """Return the first true result of `condition`, or fail after `PATIENCE_S` for each stage."""
    give_up_at = time.monotonic() + stages * PATIENCE_S
    while not (result := condition()):
        assert time.monotonic() < give_up_at, f"timed out waiting for {what}"
        time.sleep(0.25)
    return result


def _children(pid: int) -> list[int]:
    found = []
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError, IndexError):
            if int(stat.read_text().rpartition(")")[2].split()[1]) == pid:
                found.append(int(stat.parent.name))
    return sorted(found)


def _ip(*commands: str, prefix: Sequence[str] = ()) -> None:
    command = [*prefix, "ip", "-batch", "-"]
    subprocess.run(command, input="\n".join(commands) + "\n", text=True, check=True, timeout=60)
