"""Members in containers, with a crash guard beside each, and the faults that strike them.

Each host has a guard directory. Requires root.
"""

from __future__ import annotations

import random
import signal
from collections import Counter
from collections.abc import Sequence
from pathlib import Path

from bench.harness.cluster import Life
from bench.harness.facts import boottime_s
from bench.harness.processes import Process
from bench.workers.acts import ALL_KINDS, KINDS, Acts
from bench.workers.containers import (
    INIT_DEPTH,
    MAIN_DEPTH,
    ContainerCluster,
    Containers,
    send,
    send_to_member,
)
from bench.workers.faults import NO_FENCING, SUBJECTS, TIMEOUT_S

FAULTS = ("kill", "kill-paused", "pause", "stall", "partition", "crash-loop", "sidecar", "deploy")
STALL_S = {"lan": 2.0, "fast": 0.7}  # a member keeps its authority for longer
TAKEOVER_S = {"lan": 12.0, "fast": 4.0}  # about as long as a failover without a proof
CRASHES = 3  # of the restarts in a crash loop
_READY = "guarding the members of a directory"


class GuardCluster(ContainerCluster):
    """Three members, some of them supervised, whose tasks, threads and workers act.

    With `ignores_lock`, the struck host's sidecar takes its member for dead as each fault begins.
    """

    def __init__(
        self,
        directory: Path,
        network: Containers,
        arguments: Sequence[str],
        *,
        preset: str,
        rng: random.Random,
        ignores_lock: bool = False,
    ) -> None:
        super().__init__(directory, network, [*arguments, NO_FENCING], preset=preset, rng=rng)
        self.acts = Acts(KINDS)
        self._ignores_lock = ignores_lock
        self._sidecars: dict[int, Process] = {}
        self._struck: set[Process] = set()
        self._counted: Counter[str] = Counter()

    def variables(self, host: int, name: str) -> dict[str, str]:
        own = {ALL_KINDS: "1", "TENURE_CRASH_GUARD_DIR": str(self._guard_dir(host))}
        return super().variables(host, name) | own

    def start(self) -> None:
        for host in self.hosts:
            self._start_sidecar(host)
        super().start()

    def start_one(self, host: int) -> Life:
        self._trigger(host).unlink(missing_ok=True)
        return super().start_one(host)

    def inject(self, fault: str) -> Counter[str]:
        hosts, began_s = self._wait_until_whole(), boottime_s()
        others = sorted(set(hosts.values()) - {hosts["pump"]})
        # A member without the singleton holds no lease, so only a report hastens its successors.
        name = self._rng.choice(others) if self._rng.random() < 0.25 and others else hosts["pump"]
        life = next(each for each in self.running if each.member.name == name)
        self._victim = life.host
        self._struck.add(life.member)
        if self._ignores_lock:
            self._trigger(life.host).touch()
        {
            "kill": self._kill,
            "kill-paused": self._kill_paused,
            "pause": self._pause,
            "stall": self._stall,
            "partition": self._partition,
            "crash-loop": self._crash_loop,
            "sidecar": self._kill_sidecar,
            "deploy": self._deploy,
        }[fault](life)
        self._victim = None
        self._wait_until_whole()
        if life.running:
            self._struck.remove(life.member)
        counts = self._totals() - self._counted
        self._counted += counts
        counts["proven"] = int(bool(self.proven_crashes(began_s)))
        return counts

    def _totals(self) -> Counter[str]:
        exits = sum(not one.running and one not in self._struck for one in self.processes)
        return self.acts.late_by_kind + Counter(begun=self.acts.begun, exits=exits)

    def _kill(self, life: Life) -> None:
        """Kill the container or only the member. The restart comes too late to be the guard."""
        if self._rng.random() < 2 / 3:
            send(life.member, INIT_DEPTH, signal.SIGKILL)
        else:
            send_to_member(life, signal.SIGKILL)
        self.wait("a guard takes the file", lambda: not self._files(life.host), TIMEOUT_S)
        self._wait_until_replaced(life)

    def _kill_paused(self, life: Life) -> None:
        send_to_member(life, signal.SIGSTOP)
        self._sleep(0, TAKEOVER_S[self._preset])
        self._kill(life)

    def _pause(self, life: Life) -> None:
        send_to_member(life, signal.SIGSTOP)
        self._wait_for_acts(without=life.member.name)
        self._resume(life)
        self._wait_until_replaced(life)

    def _stall(self, life: Life) -> None:
        """Pause the member so briefly that it resumes with authority, and needs no successor."""
        send_to_member(life, signal.SIGSTOP)
        self._sleep(STALL_S[self._preset] / 2, STALL_S[self._preset])
        self._resume(life)

    def _resume(self, life: Life) -> None:
        # A guard deletes the file before it acts, and after that no act has an excuse.
        if self._files(life.host):
            with (self.directory / "acts").open("a") as file:
                file.write(f"resume - - {life.member.name}\n")
        send_to_member(life, signal.SIGCONT)

    def _partition(self, life: Life) -> None:
        with self._partitioned(life):
            self._wait_for_acts(without=life.member.name)
        self._wait_until_replaced(life)

    def _crash_loop(self, first: Life) -> None:
        """Kill each restart too, while it starts, joins or takes over shards."""
        life = first
        for _ in range(CRASHES):
            send(life.member, INIT_DEPTH, signal.SIGKILL)
            self.wait_end(life.member, TIMEOUT_S)
            life = self._restart_until_locked(life.host)
            self._sleep(0, 3)
            if life.running:
                self._struck.add(life.member)
        send(life.member, INIT_DEPTH, signal.SIGKILL)
        self._wait_until_replaced(life)

    def _restart_until_locked(self, host: int) -> Life:
        earlier = self._files(host)
        life = self.start_one(host)
        self.wait("a new file", lambda: self._files(host) - earlier or not life.running, TIMEOUT_S)
        return life

    def _kill_sidecar(self, life: Life) -> None:
        """Replace the sidecar of a living member. Then kill both, the sidecar a moment later."""
        self._stop_sidecar(life.host, INIT_DEPTH, signal.SIGKILL)
        self._start_sidecar(life.host)
        self._sleep(0.5, 1.5)
        send(life.member, INIT_DEPTH, signal.SIGKILL)
        self._sleep(0, 0.15)
        self._stop_sidecar(life.host, INIT_DEPTH, signal.SIGKILL)
        self.wait_end(life.member, TIMEOUT_S)
        self.start_one(life.host)
        self._wait_until_replaced(life)
        self._start_sidecar(life.host)

    def _deploy(self, life: Life) -> None:
        send(life.member, MAIN_DEPTH, signal.SIGTERM)
        self._wait_until_replaced(life)
        self._stop_sidecar(life.host, MAIN_DEPTH, signal.SIGTERM)
        self._start_sidecar(life.host)

    def _start_sidecar(self, host: int) -> None:
        sabotage = ["bench.workers.lock_ignored", str(self._trigger(host))]
        program = [*(sabotage if self._ignores_lock else ["node"]), "crash-guard"]
        command = [*self._containers.command(host, program), *self._flags]
        command += ["--crash-guard-dir", str(self._guard_dir(host))]
        sidecar = self._sidecars[host] = self.spawn(f"h{host}s{len(self.processes)}", command)
        self.wait(f"{sidecar.name} is ready", lambda: _READY in sidecar.log(), TIMEOUT_S)

    def _stop_sidecar(self, host: int, depth: int, number: signal.Signals) -> None:
        self._struck.add(self._sidecars[host])
        send(self._sidecars[host], depth, number)
        self.wait_end(self._sidecars[host], TIMEOUT_S)

    def _wait_until_replaced(self, life: Life) -> None:
        self._wait_for_acts(without=life.member.name)
        self.wait_end(life.member, TIMEOUT_S)

    def _wait_until_whole(self) -> dict[str, str]:
        """Return the member of each subject, once all act and each member has the only file."""

        def is_whole() -> bool:
            names = {life.member.name for life in self.running}
            acting = sum(name in names for name in self.acts.hosts().values())
            return acting == SUBJECTS and all(len(self._files(host)) == 1 for host in self.hosts)

        self.settle(TIMEOUT_S)
        self.wait("every subject acts, and each host has one guard file", is_whole, TIMEOUT_S)
        return self.acts.hosts()

    def _guard_dir(self, host: int) -> Path:
        return self.directory / f"h{host}.guards"

    def _files(self, host: int) -> set[Path]:
        return set(self._guard_dir(host).glob("*.guard"))

    def _trigger(self, host: int) -> Path:
        return self.directory / f"h{host}.sabotage"
