"""Run a command where it can start a container engine and a kubelet, and clean up afterwards.

    python -m tests.support.engine [--require] COMMAND...

The command gets its own namespaces, which `confine.sh` sets up, and cgroups below the caller's.
Its processes, mounts, networks and images end with those namespaces, however it exits.
"""

from __future__ import annotations

import argparse
import contextlib
import fcntl
import os
import platform
import shutil
import signal
import subprocess
import sys
import tomllib
from pathlib import Path

from tests.style.sources import ROOT
from tests.support.engine import cgroups
from tests.support.engine.docker import CACHE

HERE = Path(__file__).parent
PROGRAMS = ("etcd", "kube-apiserver", "kubectl", "helm", "docker-compose")
NAMESPACES = ("--net", "--uts", "--ipc", "--cgroup")
REFUSED = 77  # the exit code of confine.sh
LIMIT_S = 3600


class UnavailableError(Exception):
    """This machine cannot run the tests. The message gives the reason."""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--require", action="store_true", help="fail instead of skipping")
    parser.add_argument("command", nargs=argparse.REMAINDER)
    arguments = parser.parse_args()
    on_interruption(interrupt)
    try:
        check_machine()
        return run_confined(arguments.command)
    except UnavailableError as reason:
        verdict = "FAILED" if arguments.require else "SKIPPED"
        sys.stderr.write(f"{verdict}: cannot run containers: {reason}\n")
        return int(arguments.require)


def on_interruption(handler) -> None:
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, handler)


def interrupt(number: int, _frame) -> None:
    on_interruption(signal.SIG_IGN)  # a second Ctrl-C must not end the cleanup
    sys.exit(128 + number)


def check_machine() -> None:
    if sys.platform != "linux" or os.geteuid() != 0:
        raise UnavailableError("namespaces and cgroups need root on Linux")
    if platform.freedesktop_os_release().get("VERSION_CODENAME") != "bookworm":
        raise UnavailableError("the engine is unpacked from Debian 12, and needs that system")
    if "memory" not in cgroups.own():
        raise UnavailableError("the tests can confine the engine only with cgroup v1")
    if shutil.which("micromamba") is None:
        raise UnavailableError("the image's Python comes from conda-forge, and needs micromamba")
    probe = subprocess.run([*unshare(*NAMESPACES), "true"], capture_output=True, text=True)
    if probe.returncode:
        raise UnavailableError(probe.stderr.strip())


def run_confined(command: list[str]) -> int:
    with contextlib.ExitStack() as stack:
        try:
            groups = stack.enter_context(cgroups.subtree())
        except OSError as error:
            raise UnavailableError(f"cannot create a cgroup: {error}") from error
        stack.callback(on_interruption, signal.SIG_IGN)
        prepare()
        code = subprocess.call(
            [*unshare(*NAMESPACES), HERE / "confine.sh", CACHE / "engine", *command],
            preexec_fn=lambda: cgroups.join(groups),
            stdin=subprocess.DEVNULL, start_new_session=True, timeout=LIMIT_S,
        )  # fmt: skip
    if code == REFUSED:
        raise UnavailableError("this machine refused the command above")
    return code


def prepare() -> None:
    """Download what the cache lacks. No later step can reach a network."""
    install = [ROOT / "tests/support/install.sh", *PROGRAMS]
    if subprocess.call(install, stdout=subprocess.DEVNULL, timeout=LIMIT_S):
        raise UnavailableError("a program could not be installed, as reported above")
    config = tomllib.loads((ROOT / "pyproject.toml").read_text())
    requirements = [
        *config["build-system"]["requires"],
        *config["project"]["dependencies"],
        *config["project"]["optional-dependencies"]["postgresql"],
    ]
    variables = {"PYTHON": sys.executable, "CONSTRAINTS": str(ROOT / "constraints.txt")}
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        try:
            subprocess.check_call(
                [*unshare("--ipc"), HERE / "prepare.sh", *requirements],
                cwd=CACHE, env=os.environ | variables, timeout=LIMIT_S,
            )  # fmt: skip
        finally:
            shutil.rmtree(CACHE / "partial", ignore_errors=True)


def unshare(*namespaces: str) -> list[str]:
    """Return a prefix under which no process or mount outlives the command or its caller."""
    processes = ("--pid", "--kill-child", "--mount-proc")
    return ["setpriv", "--pdeathsig=KILL", "unshare", *processes, *namespaces]


if __name__ == "__main__":
    sys.exit(main())
