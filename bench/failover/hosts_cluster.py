"""A cluster on emulated hosts, and the steps that its actors record. Requires root.

Each member is PID 1 in its own network and PID namespaces and has its own boot id, so no member
can prove the crash of another.
"""

from __future__ import annotations

import contextlib
import json
import os
import signal
import sys
import uuid
from collections import Counter
from collections.abc import Sequence
from pathlib import Path

from bench.failover import hosts_app
from bench.harness.namespaces import Hosts
from bench.harness.processes import ProcessGroup, Tail
from bench.harness.step_writer import STEPS
from bench.harness.steps import Instance, StepsFile

PORT = 25520
START_TIMEOUT_S = 90.0
_CONTAINER = ("setpriv", "--pdeathsig", "KILL", "unshare", "--pid", "--mount-proc", "--kill-child")
_OWN_BOOT_ID = ("sh", "-c", 'mount --bind "$0" /proc/sys/kernel/random/boot_id && exec "$@"')


class HostedCluster(ProcessGroup):
    """Members `m0`, `m1` and so on, on the hosts with the given `numbers`."""

    poll_s = 0.05

    def __init__(self, directory: Path, hosts: Hosts, numbers: Sequence[int]) -> None:
        super().__init__(directory)
        self.steps = StepsFile(directory / "steps")
        self.seed = f"{hosts.addresses[numbers[0]]}:{PORT}"
        self._hosts = hosts
        self._numbers = numbers
        self._is_unplugged = False

    def commands(self, app: str, flags: Sequence[str]) -> dict[str, tuple[str, ...]]:
        """Return the command of each member by its name. `app` is a module with a `setup`."""
        found = {}
        for index, number in enumerate(self._numbers):
            name = f"m{index}"
            boot_id = self.directory / f"{name}.boot"
            boot_id.write_text(f"{uuid.uuid4()}\n")
            found[name] = (
                *(*self._hosts.prefix(number), *_CONTAINER, *_OWN_BOOT_ID, str(boot_id)),
                *(sys.executable, "-m", "node", "--app", f"{app}:setup"),
                *("--cluster-name", self.directory.name, "--name", name, "--seed", self.seed),
                *("--host", self._hosts.addresses[number], "--port", str(PORT)),
                *("--history", str(self.directory / f"{name}.history"), *flags),
            )
        return found

    def start(self, flags: Sequence[str], *, asks: int = 1, awaits: bool = False) -> None:
        """Start the members, and wait until the singleton and all entities run."""
        environment = {
            STEPS: str(self.directory / "steps"),
            hosts_app.MEMBERS: str(len(self._numbers)),
            hosts_app.ASKS: str(asks),
            hosts_app.AWAITS: "1" if awaits else "",
        }
        for name, command in self.commands(hosts_app.__name__, flags).items():
            self.spawn(name, command, **environment)
        subjects = len(self._numbers) + 1
        self.wait("all actors run", lambda: len(self.latest()) == subjects, START_TIMEOUT_S)

    def poll(self) -> None:
        self.steps.read()

    def latest(self) -> dict[str, Instance]:
        """Return the newest instance of each subject."""
        return {subject: own[-1] for subject, own in self.steps.by_subject().items()}

    def events(self) -> Counter[str]:
        """Count the events in the members' histories."""
        files = self.directory.glob("*.history")
        return Counter(json.loads(line)["event"] for file in files for line in Tail(file).read())

    def kill_supervised(self, name: str = "m0") -> None:
        """Kill the process of a member and leave its supervisor running."""
        (container,) = (one for one in self.processes if one.name == name)
        os.kill(_child_of(_child_of(container.process.pid)), signal.SIGKILL)

    def kill(self) -> None:
        """Kill everything in the container of `m0`. Its host then refuses connections."""
        os.kill(_child_of(self.processes[0].process.pid), signal.SIGKILL)

    def lose(self) -> None:
        """Disconnect the host of `m0`, and kill its container."""
        self._is_unplugged = True
        self._hosts.plug(self._numbers[0], connected=False)
        self.kill()

    def close(self) -> None:
        """Kill the containers, and wait until they are empty so that the hosts can be reused."""
        for one in self.processes:
            if one.running:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(_child_of(one.process.pid), signal.SIGKILL)
                    self.wait_end(one)
        super().close()
        if self._is_unplugged:
            self._hosts.plug(self._numbers[0], connected=True)


def _child_of(pid: int) -> int:
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError, IndexError):
            if int(stat.read_text().rpartition(")")[2].split()[1]) == pid:
                return int(stat.parent.name)
    raise ProcessLookupError(f"process {pid} has no child")
