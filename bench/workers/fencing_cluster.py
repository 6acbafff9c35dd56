"""Members in containers with the default protection, and the faults that strike them."""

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
from typing import NamedTuple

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
from bench.workers.fencing_app import ENTITY, LEADER, SUBJECTS, UNLEASED, Order, order_path
from bench.workers.fencing_exits import judge, outcome
from node import Settings

FREEZES = ("block", "gil", "pause")  # no leader can stop during these
# These spare the leader.
BLOCKS = {"block-entity": ENTITY, "block-unleased": UNLEASED, "block-isolated": ENTITY}
FAULTS = (*FREEZES, *BLOCKS, "partition", "outage", "move", "deploy")
KINDS = (TASK, THREAD)
QUICK_S = {"lan": 0.9, "fast": 0.2}  # about half of the time that a lost lease leaves
QUICK_BLOCK_S = {"lan": 10.0, "fast": 1.5}  # at most two thirds of the limit for a block
SLOW_S = 2 * TIMEOUT_S  # a slow join or block lasts until the fault is over
JOINS = tuple(itertools.product((True, False), repeat=2))  # whether it is quick, and is awaited


class Acting(NamedTuple):
    life: Life
    instance: str


class FencingCluster(ContainerCluster):
    """Three members that run `fencing_app.py`."""

    def __init__(
        self,
        directory: Path,
        network: Containers,
        arguments: Sequence[str],
        *,
        preset: str,
        rng: random.Random,
    ) -> None:
        arguments = [*arguments, "--app", "bench.workers.fencing_app:setup"]
        super().__init__(directory, network, arguments, preset=preset, rng=rng)
        self.acts = Acts(KINDS)
        self._ttl_s = Settings(preset=preset).lease_ttl_s
        self._joins = {fault: itertools.cycle(rng.sample(JOINS, len(JOINS))) for fault in FAULTS}
        self._judged: set[Life] = set()  # those that have exited
        self._late: Counter[str] = Counter()

    def inject(self, fault: str) -> Counter[str]:
        is_quick, awaits = next(self._joins[fault])
        is_quick &= fault != "block-isolated"
        quick_s = (QUICK_BLOCK_S if fault in BLOCKS else QUICK_S)[self._preset]
        order = Order(fault, self._rng.uniform(0, quick_s) if is_quick else SLOW_S, awaits)
        self._sleep(0, self._ttl_s / 3)  # spreads the faults over the renewal interval
        life, instance = self._choose_victim(BLOCKS.get(fault, LEADER))
        self._victim = life.host
        if fault in BLOCKS:
            has_stopped = self._block(life, instance, order)
        else:
            has_stopped = self._strike_leader(life, instance, order)
        self._wait_for_left_over_timer(life)
        self._victim = None
        self._wait_until_whole()
        counts = self.acts.late_by_kind - self._late
        self._late += counts
        code = life.member.process.poll()
        counts[outcome(code)] += 1
        can_stop = is_quick and fault not in FREEZES
        verdicts = [judge(fault, code, can_stop=can_stop, has_stopped=has_stopped)]
        verdicts += [
            judge("", other.member.process.poll(), can_stop=True, has_stopped=True)
            for other in self.lives
            if not other.running and other is not life and other not in self._judged
        ]
        self._judged = {each for each in self.lives if not each.running}
        counts.update(filter(None, verdicts))
        self._record(life, instance, order, counts)
        return counts

    def _choose_victim(self, subject: str) -> Acting:
        """The leader moves away from another subject, because its timer would end that first."""
        self._wait_until_whole()
        leader, victim = self._wait_for(LEADER), self._wait_for(subject)
        if subject != LEADER and leader.life is victim.life:
            self._move_leader(leader.life)
            self._wait_for(LEADER, but=leader.instance)
        return self._wait_for(subject)

    def _block(self, life: Life, instance: str, order: Order) -> bool:
        """Block a subject other than the leader. Return whether its block has ended by itself."""
        with self._ordered(instance, order) as path, contextlib.ExitStack() as repairs:
            if order.fault == "block-isolated":
                self._sleep(0, QUICK_BLOCK_S[self._preset])
                repairs.enter_context(self._partitioned(life))
            if order.for_s < SLOW_S:
                self.wait("a block ends", lambda: not (path.exists() and life.running), TIMEOUT_S)
                return not path.exists()
            self._wait_for(BLOCKS[order.fault], but=instance)
        self.wait_end(life.member, TIMEOUT_S)
        return False

    def _strike_leader(self, life: Life, instance: str, order: Order) -> bool:
        """Return whether the leader's `post_stop` has ended."""

        def has_ended() -> bool:
            return not life.running or instance in self.acts.stopped

        with self._ordered(instance, order):
            self._strike(order.fault, life, instance)
        self.wait(f"the leader that met the fault {order.fault} ends", has_ended, TIMEOUT_S)
        return instance in self.acts.stopped

    @contextlib.contextmanager
    def _ordered(self, instance: str, order: Order) -> Iterator[Path]:
        path, draft = order_path(self.directory, instance), self.directory / "draft"
        draft.write_text(json.dumps(order))
        with draft.open() as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            draft.rename(path)
            yield path
            path.unlink(missing_ok=True)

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
                    self._move_leader(life)
                case "deploy":
                    send(life.member, MAIN_DEPTH, signal.SIGTERM)
            self._wait_for(LEADER, but=instance)

    def _move_leader(self, life: Life) -> None:
        others = [each for each in self.running if each is not life]
        send_to_member(self._rng.choice(others), signal.SIGUSR1)

    def _wait_for_left_over_timer(self, life: Life) -> None:
        until_s = boottime_s() + self._ttl_s
        self.wait("a TTL passes", lambda: not life.running or boottime_s() > until_s, TIMEOUT_S)

    def _wait_until_whole(self) -> None:
        """Wait until all members are up, and all subjects act."""
        self.settle(TIMEOUT_S)
        for subject in SUBJECTS:
            self._wait_for(subject)

    def _wait_for(self, subject: str, but: str = "") -> Acting:
        """Wait until the subject's newest instance has acted, has not ended, and is not `but`."""

        def find() -> Acting | None:
            kinds = KINDS if subject == LEADER else [TASK]
            instance, name = self.acts.acting(subject, kinds) or (but, "")
            life = next((each for each in self.running if each.member.name == name), None)
            has_ended = instance == but or instance in self.acts.stopped
            return None if life is None or has_ended else Acting(life, instance)

        found: Acting = self.wait(f"the {subject} acts", find, TIMEOUT_S)
        return found

    def _record(self, life: Life, instance: str, order: Order, counts: Counter[str]) -> None:
        """Append a line to the file `faults`, which tells whose log explains a failure."""
        with (self.directory / "faults").open("a") as file:
            print(life.member.name, instance, order, dict(counts), file=file)
