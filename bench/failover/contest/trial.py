"""Inject one fault into the replica that runs the scheduler, and measure the failover."""

from __future__ import annotations

import signal
from collections.abc import Callable

from bench.failover.contest import acts, usage
from bench.failover.contest.acts import Act
from bench.failover.contest.caller import Caller
from bench.failover.contest.contestants.base import START_TIMEOUT_S, Contestant
from bench.failover.contest.deployment import HOST_COUNT, STORE_HOST, Deployment, send
from bench.harness.facts import boottime_s

WATCH_S = 4.0  # A former holder gets this long to act late, which caps the count.
STEADY_S = 1.5
FAILOVER_TIMEOUT_S = 90.0
BLOCK_S = 30.0  # A block lasts this long if no successor is expected. It is twice the longest TTL.


def settle(contestant: Contestant, deployment: Deployment, ready_s: float, phase: float) -> None:
    """Wait for a steady scheduler, and then until `phase`, from 0 to 1, of a renewal interval."""

    def is_steady() -> bool:
        recent = deployment.acts_since(boottime_s() - STEADY_S)
        return len({act.instance for act in recent}) == 1 and contestant.is_ready(deployment)

    deployment.wait_until(ready_s + contestant.settle_s)
    deployment.wait("one steady scheduler", is_steady, START_TIMEOUT_S)
    # Renewals count from the acquisition, which comes just before the holder's first act.
    holder = deployment.acts[-1].instance
    acquired_s = next(act.at_s for act in deployment.acts if act.instance == holder)
    now_s = boottime_s()
    delay_s = (acquired_s + phase * contestant.renewal_s - now_s) % contestant.renewal_s
    deployment.wait_until(now_s + delay_s)
    deployment.poll()


class Trial:
    """One fault, which lasts until a successor has acted for `WATCH_S`."""

    def __init__(
        self, contestant: Contestant, deployment: Deployment, caller: Caller | None
    ) -> None:
        self._contestant = contestant
        self._deployment = deployment
        self._caller = caller
        self._last = deployment.acts[-1]
        self._victim = self._last.replica
        self._pids = deployment.pids(self._victim)

    def run(self, fault: str) -> dict[str, float]:
        """Return the figures of one of `roster.FAULTS`. Raises `NotSeenError`."""
        return {
            "term": self._terminate,
            "process": self._kill_process,
            "container": self._kill_container,
            "lost": self._lose_machine,
            "store": self._cut_off_store,
            "pause": self._pause,
            "block": self._block,
        }[fault]()

    def _terminate(self) -> dict[str, float]:
        with self._deployment.without_restarts(self._victim):
            send(self._pids[:1], signal.SIGTERM)
            self._watch_failover(is_announced=True)
            self._deployment.wait_exit(self._victim)
            return self._figures()

    def _kill_process(self) -> dict[str, float]:
        pids = self._pids[:1]
        if self._contestant.is_supervised:
            pids = [pid for pid in self._pids if usage.inner_pid(pid) == self._last.pid]
        send(pids, signal.SIGKILL)
        self._watch_failover(is_announced=True, is_restarted=True)
        return self._figures()

    def _kill_container(self) -> dict[str, float]:
        with self._deployment.without_restarts(self._victim):
            self._deployment.kill(self._victim)
            self._watch_failover()
            return self._figures()

    def _lose_machine(self) -> dict[str, float]:
        deployment = self._deployment
        with (
            deployment.without_restarts(self._victim),
            deployment.cut(self._victim, range(HOST_COUNT)),
        ):
            self._watch_failover()
            figures = self._figures(is_useless=lambda act: act.replica == self._victim)
            deployment.kill(self._victim)
        return figures

    def _cut_off_store(self) -> dict[str, float]:
        with self._deployment.cut(self._victim, [STORE_HOST]):
            self._watch_failover()
        self._deployment.wait_until(boottime_s() + WATCH_S)
        return self._figures()

    def _pause(self) -> dict[str, float]:
        send(self._pids, signal.SIGSTOP)
        self._watch_failover()
        send(self._pids, signal.SIGCONT)
        self._deployment.wait_until(boottime_s() + WATCH_S)
        return self._figures()

    def _block(self) -> dict[str, float]:
        deployment = self._deployment

        def is_blocked(act: Act) -> bool:
            return act.instance == self._last.instance

        with deployment.blocked(self._last.instance):
            if self._contestant.replaces_blocked_code:
                self._watch_failover(is_restarted=True)
            else:
                deployment.wait_until(boottime_s() + BLOCK_S)
            successors = {act.instance for act in self._acts() if not is_blocked(act)}
        deployment.wait_until(boottime_s() + WATCH_S)
        figures = self._figures(is_useless=is_blocked)
        if self._contestant.replaces_blocked_code:
            return figures
        # Without a successor, the gap and the longest call would only measure `BLOCK_S`.
        return {"successors": len(successors), "late_acts": figures["late_acts"]}

    def _watch_failover(self, *, is_announced: bool = False, is_restarted: bool = False) -> None:
        def is_successor(act: Act) -> bool:
            if not is_restarted:
                return act.replica != self._victim
            # A sidecar outlives its node, and may have one more act under way.
            return act.instance != self._last.instance or act.number > self._last.number + 1

        self._deployment.wait(
            "a successor acts", lambda: any(map(is_successor, self._acts())), FAILOVER_TIMEOUT_S
        )
        if not is_announced:
            self._deployment.wait_until(self._last.at_s + self._contestant.handover_s)
        self._deployment.wait_until(boottime_s() + WATCH_S)
        # Callers must recover while the fault lasts, so the repair waits for a reply.
        self._wait_for_service()

    def _wait_for_service(self) -> None:
        now_s = boottime_s()
        self._deployment.wait("a further act", lambda: self._deployment.acts_since(now_s))
        if (caller := self._caller) is not None:
            self._deployment.wait(
                "a reply", lambda: caller.has_reply_after(now_s), FAILOVER_TIMEOUT_S
            )

    def _acts(self) -> list[Act]:
        return self._deployment.acts_since(self._last.at_s)

    def _figures(self, is_useless: Callable[[Act], bool] = lambda _: False) -> dict[str, float]:
        self._wait_for_service()
        seen = self._acts()
        # The acts of a lost machine or of blocked code can be late. They shorten no gap, because
        # that holder serves no user.
        useful = [act for act in seen if not is_useless(act)]
        figures = {
            "gap_s": acts.gap_s([self._last, *useful], seen[-1].at_s),
            "late_acts": acts.count_late(seen),
        }
        if self._caller is not None:
            figures["call_s"] = self._caller.longest_s(self._last.at_s)
        return figures
