"""Judge what the callers in `meters.py` have printed."""

from __future__ import annotations

import re
import time
from collections import defaultdict
from collections.abc import Callable, Collection

from bench.harness.steps import longest_gap_s
from tests.deployment.engine.meters import METERS
from tests.support.containers.sandbox import until

REPLIES_IN_A_ROW = 10  # about a second


class Replies:
    def __init__(self, read_logs: Callable[[], str]) -> None:
        self._read_logs = read_logs

    def _since(self, since_s: float, callers: Collection[str]) -> list[list[tuple[float, str]]]:
        """Return the time and the host of each reply, for each caller and entity."""
        found = defaultdict(list)
        lines = re.findall(r"reply ([\d.]+) ([\w-]+) (\d+) ([\w-]+)\.", self._read_logs())
        for at_s, caller, meter, host in lines:
            if float(at_s) >= since_s:
                found[caller, int(meter)].append((float(at_s), host))
        return [sorted(found[caller, meter]) for caller in callers for meter in range(METERS)]

    def longest_wait_s(self, host: str, callers: Collection[str], kill: Callable[[], object]):
        """Kill `host` once it runs an entity, and return the longest time between two replies."""

        def latest_hosts(since_s: float) -> set[str]:
            series = self._since(since_s, callers)
            is_steady = all(len(each) >= REPLIES_IN_A_ROW for each in series)
            return {each[-1][1] for each in series} if is_steady else set()

        began_s = time.monotonic()
        until("an entity on the host", lambda: host in latest_hosts(began_s))
        killed_s = time.monotonic()
        kill()
        dead_s = time.monotonic()
        until("the successors", lambda: latest_hosts(dead_s))
        waits_s = []
        for series in self._since(began_s, callers):
            times = [at_s for at_s, _ in series]
            last_s = max(at_s for at_s in times if at_s < killed_s)
            # Later replies also wait for the shards that the restarted member takes.
            end_s = [at_s for at_s in times if at_s > dead_s][1]
            waits_s.append(longest_gap_s(times, last_s, end_s))
        return max(waits_s)
