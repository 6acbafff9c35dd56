"""A cluster on emulated hosts, and the steps that its actors record. Requires root.

Each member is PID 1 in its own network and PID namespaces and has its own boot id, so no member
can prove the crash of another. Siblings share a boot id, but only a crash guard gives them a proof.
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
from typing import Literal

from bench.failover import hosts_app
from bench.harness.namespaces import Hosts
from bench.harness.processes import Process, ProcessGroup, Tail
from bench.harness.step_writer import STEPS
from bench.harness.steps import Instance, StepsFile

PORT = 25520
START_TIMEOUT_S = 90.0
SIDECAR_READY = "guarding the members of a directory"  # This is in the sidecar's log.
_CONTAINER = ("setpriv", "--pdeathsig", "KILL", "unshare", "--pid", "--mount-proc", "--kill-child")
_OWN_BOOT_ID = ("sh", "-c", 'mount --bind "$0" /proc/sys/kernel/random/boot_id && exec "$@"')

CrashGuard = Literal["sidecar", "sibling"]
"""What acts for a killed container: a sidecar on its host, or the other members of one host."""


def container_prefix(hosts: Hosts, number: int, boot_id: Path) -> tuple[str, ...]:
    """Return the command prefix of a container on that host. A missing `boot_id` is created."""
    if not boot_id.exists():
        boot_id.write_text(f"{uuid.uuid4()}\n")
    return (*hosts.prefix(number), *_CONTAINER, *_OWN_BOOT_ID, str(boot_id))


class HostedCluster(ProcessGroup):
    """Members `m0`, `m1` and so on, on the hosts with the given `numbers`."""

    poll_s = 0.05

    def __init__(self, directory: Path, hosts: Hosts, numbers: Sequence[int]) -> None:
        super().__init__(directory)
        self.steps = StepsFile(directory / "steps")
        self.replies = StepsFile(directory / "replies")
        self.addresses = [f"{hosts.addresses[number]}:{PORT}" for number in numbers]
        self.seed = self.addresses[0]
        self._hosts = hosts
        self._numbers = {f"m{index}": number for index, number in enumerate(numbers)}
        self._repairs = contextlib.ExitStack()

    def prefix(self, name: str) -> tuple[str, ...]:
        """Return the command prefix that runs a program on the host of a member."""
        return self._hosts.prefix(self._numbers[name])

    def commands(
        self,
        app: str,
        flags: Sequence[str],
        *,
        has_seed: bool = True,
        guard: CrashGuard | None = None,
    ) -> dict[str, tuple[str, ...]]:
        """Return the command of each container by its name. `app` is a module with a `setup`."""
        found = {}
        for name, number in self._numbers.items():
            machine = self.directory / ("siblings" if guard == "sibling" else name)
            prefix = container_prefix(self._hosts, number, machine.with_suffix(".boot"))
            state = self.directory / f"{name}.state"
            tenure = (*prefix, sys.executable, "-m", "node")
            settings = (
                *("--app", f"{app}:setup", "--cluster-name", self.directory.name, "--name", name),
                *(("--seed", self.seed, "--state-dir", str(state)) if has_seed else ()),
                *("--host", self._hosts.addresses[number], "--port", str(PORT)),
                *(("--crash-guard-dir", str(machine)) if guard else ()),
                *("--history", str(self.directory / f"{name}.history"), *flags),
            )
            found[name] = (*tenure, *settings)
            if guard == "sidecar":
                found[f"{name}-sidecar"] = (*tenure, "crash-guard", *settings)
        return found

    def start(
        self,
        flags: Sequence[str],
        *,
        asks: int = 1,
        guard: CrashGuard | None = None,
    ) -> None:
        """Start the members and any sidecars, and wait until the singleton and all entities run."""
        environment = {
            STEPS: str(self.directory / "steps"),
            hosts_app.REPLIES: str(self.directory / "replies"),
            hosts_app.MEMBERS: str(len(self._numbers)),
            hosts_app.ASKS: str(asks),
        }
        for name, command in self.commands(hosts_app.__name__, flags, guard=guard).items():
            self.spawn(name, command, **environment)
        subjects = len(self._numbers) + 1
        self.wait("all actors run", lambda: len(self.latest()) == subjects, START_TIMEOUT_S)
        sidecars = [one for one in self.processes if one.name not in self._numbers]
        self.wait("the sidecars are ready", lambda: all(SIDECAR_READY in s.log() for s in sidecars))

    def poll(self) -> None:
        self.steps.read()
        self.replies.read()

    def latest(self) -> dict[str, Instance]:
        """Return the newest instance of each subject."""
        return {subject: own[-1] for subject, own in self.steps.by_subject().items()}

    def events(self) -> Counter[str]:
        """Count the events in the members' histories."""
        files = self.directory.glob("*.history")
        return Counter(json.loads(line)["event"] for file in files for line in Tail(file).read())

    def kill_supervised(self, name: str = "m0") -> None:
        """Kill the process of a member and leave its supervisor running."""
        os.kill(_child_of(_child_of(self._container(name).process.pid)), signal.SIGKILL)

    def kill(self, name: str = "m0") -> None:
        """Kill everything in a member's container. Its host then refuses connections."""
        os.kill(_child_of(self._container(name).process.pid), signal.SIGKILL)

    def terminate(self, name: str) -> None:
        """Stop a member gracefully, and wait for its exit."""
        container = self._container(name)
        os.kill(_child_of(container.process.pid), signal.SIGTERM)
        self.wait_end(container)

    def lose(self, name: str = "m0") -> None:
        """Disconnect the host of a member, and kill its container."""
        self._hosts.plug(self._numbers[name], connected=False)
        self._repairs.callback(self._hosts.plug, self._numbers[name], connected=True)
        self.kill(name)

    def cut_off_store(self, name: str) -> None:
        """Silently drop a member's packets to host 0, which has the stores."""
        self._hosts.cut(self._numbers[name], 0)
        self._repairs.callback(self._hosts.heal, self._numbers[name], 0)

    def _container(self, name: str) -> Process:
        return next(one for one in reversed(self.processes) if one.name == name)

    def close(self) -> None:
        """Kill the containers, and wait until they are empty so that the hosts can be reused."""
        for one in self.processes:
            if one.running:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(_child_of(one.process.pid), signal.SIGKILL)
                    self.wait_end(one)
        super().close()
        self._repairs.close()


def _child_of(pid: int) -> int:
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError, IndexError):
            if int(stat.read_text().rpartition(")")[2].split()[1]) == pid:
                return int(stat.parent.name)
    raise ProcessLookupError(f"process {pid} has no child")
