"""A cluster running the `subject` application, with partitions and automatic restarts.

The cluster has converged when every running member sees exactly the running members up and
reachable.
"""

from __future__ import annotations

import contextlib
import math
import os
import signal
import sys
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from subprocess import Popen
from typing import Protocol

from bench.harness.facts import boottime_s
from bench.harness.namespaces import Hosts
from bench.harness.processes import Line, Member, NotSeenError, ProcessGroup
from bench.harness.step_writer import STEPS
from bench.harness.steps import Instance, StepsFile
from bench.harness.subject import COUNTERS, EACH_HOSTS
from gossip.membership import Cause

APP = "bench.harness.subject:setup"
PORT = 25520
SEEDS_MAX = 5
PROVEN = Cause.CRASHED.name.lower()
NO_PROOF = ("--crash-evidence", "never")
NO_SEEDS = "--discovery=lease"
SETTLE_TIMEOUT_S = 60.0
ACTING_S = 0.5  # An instance is active if it started a step this recently.
# A member that knows of no agreed view may not make a downing decision. One that misses the
# announcement learns it from the contact pings, which appear in no history, so wait this long.
STABLE_S = 1.0

Link = tuple[int, int]  # Source host and target host.


class Network(Protocol):
    """Hosts whose traffic can be dropped per direction."""

    @property
    def addresses(self) -> Sequence[str]:
        """One `host:port` per host."""

    def command(self, host: int) -> Sequence[str]:
        """Return the start of a member's command line, including its address flags."""

    def cut(self, source: int, target: int) -> None:
        """Start dropping traffic from `source` to `target`."""

    def heal(self, source: int, target: int) -> None:
        """Undo `cut`."""


class NamespaceNetwork:
    """One network namespace per host. `numbers` selects some of the hosts."""

    def __init__(self, hosts: Hosts, numbers: range | None = None) -> None:
        self.hosts = hosts
        self._numbers = numbers or range(len(hosts.addresses))
        self.addresses = [f"{hosts.addresses[number]}:{PORT}" for number in self._numbers]

    def command(self, host: int) -> Sequence[str]:
        # The members share a PID namespace, so a pidfd would prove a crash across a partition,
        # unlike on a real network. `--insecure` is safe because the bridge is private.
        number = self._numbers[host]
        own = [sys.executable, "-m", "node", "--host", self.hosts.addresses[number]]
        return [*self.hosts.prefix(number), *own, "--port", str(PORT), "--insecure", *NO_PROOF]

    def cut(self, source: int, target: int) -> None:
        self.hosts.cut(self._numbers[source], self._numbers[target])

    def heal(self, source: int, target: int) -> None:
        self.hosts.heal(self._numbers[source], self._numbers[target])


class LoopbackNetwork:
    """All members on 127.0.0.1, where the kernel proves crashes and partitions are impossible."""

    def __init__(self, ports: Sequence[int]) -> None:
        self._ports = list(ports)
        self.addresses = [f"127.0.0.1:{port}" for port in ports]

    def command(self, host: int) -> Sequence[str]:
        return [sys.executable, "-m", "node", "--port", str(self._ports[host])]

    def cut(self, source: int, target: int) -> None:
        raise NotImplementedError("cannot partition loopback: use network namespaces or proxies")

    heal = cut


@dataclass(eq=False)
class Life:
    """One process lifetime on a host. `ended_at_s` is None until the exit is noticed."""

    host: int
    member: Member
    ended_at_s: float | None = None
    is_guarded: bool = False
    up: dict[str, str] = field(default_factory=dict)
    unreachable: set[str] = field(default_factory=set)
    has_agreed: bool = False  # since the last change of `up`
    _read: int = 0

    @property
    def running(self) -> bool:
        return self.ended_at_s is None

    @property
    def process(self) -> Popen[bytes]:
        return self.member.process

    @property
    def pid(self) -> int:
        """The member's own PID, not its supervisor's. Raises `NotSeenError` if it has exited."""
        if not self.is_guarded:
            return self.process.pid
        parent = self.process.pid
        try:
            (child,) = Path(f"/proc/{parent}/task/{parent}/children").read_text().split()
        except OSError, ValueError:
            raise NotSeenError(f"{self.member.name} has no process under its supervisor") from None
        return int(child)

    def lines(self, event: str, since_s: float) -> list[Line]:
        """Return the history events with this name from `since_s` on."""
        return [line for line in self.member.seen(event) if line.at_s >= since_s]

    def poll(self) -> None:
        """Apply new history events to `up` (address to uid) and `unreachable` (uids)."""
        lines = self.member.history()
        for line in lines[self._read :]:
            words = line.detail.split()
            match line.event:
                case "member_up":
                    self.up[words[0]] = words[1]
                    self.has_agreed = False
                case "downed" | "member_removed":
                    if self.up.get(words[0]) == words[1]:
                        del self.up[words[0]]
                        self.has_agreed = False
                    self.unreachable.discard(words[1])
                case "agreed":
                    self.has_agreed = True
                case "unreachable":
                    self.unreachable.add(words[1])
                case "reachable":
                    self.unreachable.discard(words[1])
        self._read = len(lines)


class Cluster(ProcessGroup):
    """One member per host of `network`, each with the extra flags in `arguments`.

    With `each_hosts`, every member hosts its own singleton. The last `spare` hosts start only
    through `start_one`. With `guarded`, each member runs under a supervisor with the crash guard.
    """

    poll_s = 0.01

    def __init__(
        self,
        directory: Path,
        network: Network,
        arguments: Sequence[str],
        *,
        each_hosts: bool = False,
        spare: int = 0,
        loop: str = "uvloop",
        environment: Mapping[str, str] | None = None,
        guarded: bool = False,
    ) -> None:
        super().__init__(directory)
        self.guarded = guarded
        self.network = network
        self.hosts = range(len(network.addresses) - spare)
        self.lives: list[Life] = []
        self.steps = StepsFile(directory / "steps")
        self.restarts = True
        named = ["--cluster-name=tenure", *arguments]  # A lease server needs one. The last wins.
        self._arguments = [*named, "--loop", loop, "--log-level", "warning"]
        self._environment = {
            STEPS: str(directory / "steps"),
            COUNTERS: str(directory / "counters"),
            **({EACH_HOSTS: "1"} if each_hosts else {}),
            **(environment or {}),
        }

    @property
    def running(self) -> list[Life]:
        """The running processes, ordered by host."""
        return sorted((life for life in self.lives if life.running), key=lambda life: life.host)

    def start(self) -> None:
        """Start all members and wait for `settle`."""
        for host in self.hosts:
            self.start_one(host)
        # Many interpreters start slowly on few cores.
        self.settle(SETTLE_TIMEOUT_S + len(self.hosts))

    def start_one(self, host: int) -> Life:
        """Start a process on a host whose previous process has exited."""
        name = f"h{host}r{sum(life.host == host for life in self.lives)}"
        state = self.directory / f"h{host}.state"
        state.mkdir(exist_ok=True)
        command = [*self.network.command(host), "--name", f"h{host}", "--app", APP]
        if NO_SEEDS not in self._arguments:
            for seed in self.network.addresses[: min(SEEDS_MAX, len(self.hosts))]:
                command += ["--seed", seed]
        command += ["--state-dir", str(state), *self._arguments]
        if self.guarded:
            command += ["--processes", "1", "--no-restart"]
        address = self.network.addresses[host]
        member = Member(name, command, self.directory, address, **self.variables(host, name))
        self.processes.append(member)
        self.lives.append(Life(host, member, is_guarded=self.guarded))
        return self.lives[-1]

    def variables(self, host: int, name: str) -> dict[str, str]:
        """Return the environment variables of a new process."""
        return self._environment

    def signal(self, life: Life, number: signal.Signals) -> float:
        """Send a signal and return the time just before it. Only SIGTERM goes to a supervisor."""
        if number is signal.SIGCONT:
            self.steps.resumed(self.network.addresses[life.host], boottime_s())
        if number is signal.SIGTERM or not life.is_guarded:
            return life.member.signal(number)
        if number is signal.SIGCONT:  # self-fencing may have ended the paused process
            at_s = boottime_s()
            with contextlib.suppress(NotSeenError, ProcessLookupError):
                os.kill(life.pid, number)
            return at_s
        life.member.was_stopped |= number is signal.SIGKILL
        pid, at_s = life.pid, boottime_s()
        os.kill(pid, number)
        return at_s

    def close(self) -> None:
        for life in self.lives:
            if life.is_guarded and life.member.running:
                with contextlib.suppress(NotSeenError, ProcessLookupError):
                    os.kill(life.pid, signal.SIGKILL)
        super().close()

    def poll(self) -> None:
        """Read histories and steps. Restart members that exited, if `restarts` is set."""
        for life in self.running:
            if not life.member.running:
                life.ended_at_s = boottime_s()
                if self.restarts:
                    self.start_one(life.host)
            life.poll()
        self.steps.read()

    def is_converged(self) -> bool:
        lives = self.running
        held = [life.up for life in lives]
        addresses = {self.network.addresses[life.host] for life in lives}
        return (
            len(lives) == len(self.hosts)
            and held[0].keys() == addresses
            and all(one == held[0] for one in held)
            and not any(set(life.unreachable) & set(life.up.values()) for life in lives)
        )

    def acting(self, for_s: float = ACTING_S) -> Instance | None:
        """Return the newest instance that started a step in the last `for_s` seconds."""
        return next(iter(self.steps.acting(boottime_s() - for_s)), None)

    def life_of(self, instance: Instance) -> Life:
        """Return the running process on an instance's host."""
        host = list(self.network.addresses).index(instance.node)
        return next(life for life in self.running if life.host == host)

    def leader(self) -> int:
        """Return the host with the lowest address, which leads while all are reachable."""
        keys = [(*map(int, one.replace(":", ".").split(".")),) for one in self.network.addresses]
        return keys.index(min(keys))

    def settle(self, timeout_s: float = SETTLE_TIMEOUT_S) -> Instance:
        """Wait until the cluster has agreed on its view for `STABLE_S`. Return its instance."""
        converged_since_s = math.inf

        def settled() -> Instance | None:
            nonlocal converged_since_s
            now_s = boottime_s()
            is_agreed = self.is_converged() and any(life.has_agreed for life in self.running)
            converged_since_s = min(converged_since_s, now_s) if is_agreed else math.inf
            return self.acting() if now_s - converged_since_s >= STABLE_S else None

        what = "the cluster converges and its singleton runs"
        found: Instance = self.wait(what, settled, timeout_s)
        return found

    def cut(self, links: Iterable[Link]) -> float:
        """Drop the traffic on these links. Return the time just before the first is cut."""
        at_s = boottime_s()
        for link in links:
            self.network.cut(*link)
        return at_s

    def heal(self, links: Iterable[Link]) -> None:
        for link in links:
            self.network.heal(*link)

    def cut_apart(self, one: Sequence[int], other: Sequence[int]) -> float:
        return self.cut(links_between(one, other))

    def proven_crashes(self, since_s: float) -> list[Line]:
        """Return the history events in which a member was downed for a proven crash."""
        return [
            line
            for life in self.lives
            for line in life.lines("downed", since_s)
            if line.detail.split()[2] == PROVEN
        ]


def links_between(one: Sequence[int], other: Sequence[int]) -> list[Link]:
    """Return all links between two sides: outgoing from `one` at even indices, incoming at odd."""
    return [link for a in one for b in other for link in ((a, b), (b, a))]
