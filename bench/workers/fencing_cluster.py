"""Members in containers with `--self-fencing`, and the faults that strike their leader."""

from __future__ import annotations

import contextlib
import fcntl
import itertools
import json
import random
import signal
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path

from bench.harness.cluster import Life
from bench.harness.facts import boottime_s
from bench.workers.acts import TASK, THREAD, Acts
from bench.workers.containers import (
    MAIN_DEPTH,
    STORE_HOST,
    ContainerCluster,
    Containers,
    send,
    send_to_member,
)
from bench.workers.faults import TIMEOUT_S
from bench.workers.fencing_app import LEADER, NO_TIMERS, Order, order_path
from bench.workers.fencing_exits import judge, outcome
from node import Settings

FREEZES = ("block", "gil", "pause")  # no leader can stop during these
FAULTS = (*FREEZES, "partition", "outage", "move", "deploy")
KINDS = (TASK, THREAD)
QUICK_S = {"lan": 0.9, "fast": 0.2}  # about half of the time that a lost lease leaves
SLOW_S = 2 * TIMEOUT_S  # a slow join lasts until the fault is over
JOINS = tuple(itertools.product((True, False), repeat=2))  # whether it is quick, and is awaited


class FencingCluster(ContainerCluster):
    """Three members that run `fencing_app.py`. Without `has_timers`, it disables the timers."""

    def __init__(
        self,
        directory: Path,
        network: Containers,
        arguments: Sequence[str],
        *,
        preset: str,
        rng: random.Random,
        has_timers: bool = True,
    ) -> None:
        arguments = [*arguments, "--self-fencing", "--app", "bench.workers.fencing_app:setup"]
        super().__init__(directory, network, arguments, preset=preset, rng=rng)
        self.acts = Acts(KINDS)
        self._has_timers = has_timers
        self._ttl_s = Settings(preset=preset).lease_ttl_s
        self._joins = {fault: itertools.cycle(rng.sample(JOINS, len(JOINS))) for fault in FAULTS}
        self._judged: set[Life] = set()  # those that have exited
        self._late: Counter[str] = Counter()

    def variables(self, host: int, name: str) -> dict[str, str]:
        return super().variables(host, name) | ({} if self._has_timers else {NO_TIMERS: "1"})

    def inject(self, fault: str) -> Counter[str]:
        is_quick, awaits = next(self._joins[fault])
        join_s = self._rng.uniform(0, QUICK_S[self._preset]) if is_quick else SLOW_S
        self._sleep(0, self._ttl_s / 3)  # spreads the faults over the renewal interval
        life = self._wait_until_whole()
        instance = self.acts.last_on[life.member.name]
        self._victim = life.host
        with self._ordered(instance, Order(fault, join_s, awaits)):
            self._strike(fault, life, instance)
        self._wait_until_ended(fault, life, instance)
        self._victim = None
        self._wait_until_whole()
        counts = self.acts.late_by_kind - self._late
        self._late += counts
        code = life.member.process.poll()
        counts[outcome(code)] += 1
        can_stop, has_stopped = is_quick and fault not in FREEZES, instance in self.acts.stopped
        verdicts = [judge(fault, code, can_stop=can_stop, has_stopped=has_stopped)]
        verdicts += [
            judge("", other.member.process.poll(), can_stop=True, has_stopped=True)
            for other in self.lives
            if not other.running and other is not life and other not in self._judged
        ]
        self._judged = {each for each in self.lives if not each.running}
        counts.update(filter(None, verdicts))
        self._record(life, instance, Order(fault, join_s, awaits), counts)
        return counts

    @contextlib.contextmanager
    def _ordered(self, instance: str, order: Order) -> Iterator[None]:
        path, draft = order_path(self.directory, instance), self.directory / "draft"
        draft.write_text(json.dumps(order))
        with draft.open() as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            draft.rename(path)
            yield
            path.unlink()

    def _strike(self, fault: str, life: Life, instance: str) -> None:
        """Keep up the fault until a successor acts. The order alone causes `block` and `gil`."""
        with contextlib.ExitStack() as repairs:
            match fault:
                case "pause":
                    send_to_member(life, signal.SIGSTOP)
                    repairs.callback(send_to_member, life, signal.SIGCONT)
                case "partition":
                    repairs.enter_context(self._partitioned(life))
                case "outage":  # no successor can start before the store is back
                    with self._isolated(STORE_HOST, self._containers.numbers):
                        self._sleep(self._ttl_s, 1.2 * self._ttl_s)
                case "move":
                    others = [each for each in self.running if each is not life]
                    send_to_member(self._rng.choice(others), signal.SIGUSR1)
                case "deploy":
                    send(life.member, MAIN_DEPTH, signal.SIGTERM)
            self.wait("a successor acts", lambda: self._leader(but=instance), TIMEOUT_S)

    def _wait_until_ended(self, fault: str, life: Life, instance: str) -> None:
        """Wait for the instance's end, and then for as long as a left-over timer could fire."""

        def has_ended() -> bool:
            return not life.running or instance in self.acts.stopped

        self.wait(f"the leader that met the fault {fault} ends", has_ended, TIMEOUT_S)
        until_s = boottime_s() + self._ttl_s
        self.wait("a TTL passes", lambda: not life.running or boottime_s() > until_s, TIMEOUT_S)

    def _wait_until_whole(self) -> Life:
        """Return the leader's process, once all members are up and the leader acts."""
        self.settle(TIMEOUT_S)
        life: Life = self.wait("the leader acts", self._leader, TIMEOUT_S)
        return life

    def _leader(self, but: str = "") -> Life | None:
        """Return the process of the newest instance, if that has acted and has not ended."""
        name = self.acts.hosts().get(LEADER)
        if name is None or (instance := self.acts.last_on[name]) == but:
            return None
        life = next((each for each in self.running if each.member.name == name), None)
        return None if instance in self.acts.stopped else life

    def _record(self, life: Life, instance: str, order: Order, counts: Counter[str]) -> None:
        """Append a line to the file `faults`, which tells whose log explains a failure."""
        with (self.directory / "faults").open("a") as file:
            print(life.member.name, instance, order, dict(counts), file=file)
