"""Judge what the singleton in `ticker.py` has printed."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import NamedTuple

from tests.support.containers.sandbox import PATIENCE_S, until

LEASE_TTL_S = 5 * PATIENCE_S
"""With this TTL, a test ends before a lease expires, so only a release lets a successor act."""
SUCCESSOR_ACTS = 50


class Act(NamedTuple):
    at_s: float
    token: int
    host: str


class Acts:
    def __init__(self, read_logs: Callable[[], str]) -> None:
        self._read_logs = read_logs
        self._seen: set[Act] = set()  # the log of a container may be deleted

    def _all(self) -> list[Act]:
        found = re.findall(r"act ([\d.]+) (\d+) ([\w-]+)\.", self._read_logs())
        self._seen |= {Act(float(at_s), int(token), host) for at_s, token, host in found}
        return sorted(self._seen)

    def check_failover(self, kill: Callable[[str], object]) -> str:
        """Kill the singleton's host, check that one successor acts alone, and return that host."""

        def has_successor() -> bool:
            return sum(act.token > former.token for act in self._all()) >= SUCCESSOR_ACTS

        former = until("an act", self._all)[-1]
        kill(former.host)
        until("the successor", has_successor)
        acts = self._all()
        tokens = [act.token for act in acts]
        assert tokens == sorted(tokens), "a former instance acted beside its successor"
        assert len({token for token in tokens if token > former.token}) == 1
        first = tokens.index(tokens[-1])
        gap_s = acts[first].at_s - acts[first - 1].at_s
        print(f"no act for {gap_s:.2f} s")  # noqa: T201 - pytest shows it with -rP
        return former.host
