"""Create and cache a virtual environment for each *peer*, a library measured for comparison."""

from __future__ import annotations

import fcntl
import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

CACHE = Path("~/.cache/tenure-bench")
INSTALL_TIMEOUT_S = 300.0
ASK_TIMEOUT_S = 20.0
UVLOOP = "uvloop>=0.24,<0.25"
# Runs a command in a new network namespace that has only loopback.
ISOLATED = ("unshare", "--map-root-user", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "")

Version = tuple[int, int]


class NotAvailableError(Exception):
    """A peer cannot be installed. The message says why."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Peer:
    """A library and how to run it.

    `parts` are the modes of its adapter; without "receive", the driver starts the second process.
    `rows` restricts its remote workloads (empty: all). A peer that uses CPU while idle runs
    `alone`, after the others. One that contacts other hosts by itself runs `isolated`, in a network
    namespace that has only loopback.

    `requirement` holds pip's requirements, separated by spaces; a peer without any needs no
    environment. `npm` is a package that is installed beside them. `programs` must be on the PATH.
    `python` is the version to use if the peer has no build for that of this interpreter.
    """

    name: str
    requirement: str = ""
    npm: str = ""
    programs: tuple[str, ...] = ()
    python: Version = sys.version_info[:2]
    parts: tuple[str, ...] = ("receive", "drive", "local")
    rows: tuple[str, ...] = ()
    alone: bool = False
    isolated: bool = False

    @property
    def installed(self) -> tuple[str, ...]:
        return (*self.requirement.split(), UVLOOP)

    def command(self, python: Path, module: str) -> list[str]:
        """Return the command that runs an adapter, in a namespace if the peer needs one."""
        return [*(ISOLATED if self.isolated else ()), str(python), "-m", module]


PEERS = {
    peer.name: peer
    for peer in (
        Peer(name="casty", requirement="casty>=0.30.2,<0.31"),
        Peer(name="xoscar", requirement="xoscar>=0.13.2,<0.14"),
        Peer(
            name="ray",
            requirement="ray>=2.61,<3",
            python=(3, 14),
            parts=("drive",),
            alone=True,
            isolated=True,
        ),
        Peer(
            name="thespian",
            requirement="thespian>=4.0.1,<5",
            parts=("drive", "local"),
            rows=("ask1", "tell_100", "tell_1k", "tell_64k", "tell_1m"),
            alone=True,
        ),
        Peer(name="pykka", requirement="pykka>=4.6,<5", parts=("local",)),
        Peer(name="erlang", programs=("erl", "erlc"), parts=("drive",), alone=True, isolated=True),
    )
}


def interpreter_of(peer: Peer, directory: Path) -> Path:
    """Return the peer's interpreter, creating its environment under `directory` if necessary.

    Raises `NotAvailableError` if its Python is missing, the installation fails, or this machine
    lacks a program or the namespace that the peer needs.
    """
    if missing := [name for name in peer.programs if shutil.which(name) is None]:
        raise NotAvailableError(f"{peer.name} needs {' and '.join(missing)} on the PATH")
    if peer.isolated and (reason := _failure_of([*ISOLATED, "true"])):
        raise NotAvailableError(
            f"{peer.name} only runs in a network namespace, which could not be created: {reason}. "
            "Install unshare and iproute2, and run as root or allow unprivileged user namespaces"
        )
    if not peer.requirement:
        return Path(sys.executable)
    version = ".".join(map(str, peer.python))
    contents = [f"python{version}", *peer.installed, *peer.npm.split()]
    home = directory.expanduser() / peer.name
    python = home / "bin" / "python"
    stamp = home / "installed.json"
    home.parent.mkdir(parents=True, exist_ok=True)
    with _locked(home.with_name(f"{peer.name}.lock")):
        if stamp.exists() and json.loads(stamp.read_text()) == contents:
            return python
        base = find_python(peer.python)
        if base is None:
            raise NotAvailableError(
                f"{peer.name} needs Python {version}: install it as "
                f"python{version} on the PATH or with pyenv"
            )
        _run(peer, [str(base), "-m", "venv", "--clear", str(home)])
        _run(peer, [str(python), "-m", "pip", "install", "--quiet", *peer.installed])
        if peer.npm:
            # Installation scripts would report the installation to the package's vendor.
            flags = ["--ignore-scripts", "--no-audit", "--no-fund", "--prefix", str(home)]
            _run(peer, ["npm", "install", *flags, peer.npm])
        stamp.write_text(json.dumps(contents))
    return python


def find_python(wanted: Version) -> Path | None:
    """Return this interpreter if it has the wanted version, else a match on PATH or in pyenv."""
    if sys.version_info[:2] == wanted:
        return Path(sys.executable)
    name = f"python{wanted[0]}.{wanted[1]}"
    on_path = [Path(found)] if (found := shutil.which(name)) else []
    pyenv = Path(os.environ.get("PYENV_ROOT", "~/.pyenv")).expanduser() / "versions"
    for candidate in (*on_path, *sorted(pyenv.glob(f"*/bin/{name}"))):
        # A pyenv shim can be on PATH and still refuse to run.
        if _version(candidate) == wanted:
            return candidate
    return None


def _version(python: Path) -> Version:
    try:
        answer = subprocess.run(
            [str(python), "-c", "import sys; print(*sys.version_info[:2])"],
            capture_output=True,
            text=True,
            timeout=ASK_TIMEOUT_S,
            check=True,
        )
        major, minor = answer.stdout.split()
    except OSError, ValueError, subprocess.SubprocessError:
        return (0, 0)
    return (int(major), int(minor))


def _run(peer: Peer, command: list[str]) -> None:
    if reason := _failure_of(command):
        needed = ", ".join([*peer.installed, *peer.npm.split()])
        raise NotAvailableError(f"{peer.name} was not installed: {reason}. Requires {needed}")


def _failure_of(command: list[str]) -> str | None:
    """Run a command, and return its last line of errors if it fails."""
    try:
        done = subprocess.run(
            command, capture_output=True, text=True, timeout=INSTALL_TIMEOUT_S, check=False
        )
    except (OSError, subprocess.SubprocessError) as error:
        return str(error)
    if not done.returncode:
        return None
    return (done.stderr.strip().splitlines() or ["no output"])[-1].strip()


@contextmanager
def _locked(lock: Path) -> Iterator[None]:
    with lock.open("w") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield
