"""Judge what the client in `shop.py` has printed."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Callable

from tests.deployment.engine.shop import ACCOUNTS
from tests.support.containers.sandbox import until

ACTORS = ["takings", *(f"account/{number}" for number in range(ACCOUNTS))]


class Calls:
    def __init__(self, read_log: Callable[[], str]) -> None:
        self._read_log = read_log

    def _values(self, kind: str) -> dict[str, list[int]]:
        """Return each actor's values of one kind, and check that no call has failed."""
        found = defaultdict(list)
        for line in self._read_log().split("\n")[:-1]:
            if line.startswith('{"kind"'):
                record = json.loads(line)
                assert record["kind"] != "error", line
                if record["kind"] == kind:
                    found[record["actor"]].append(record["value"])
        return found

    def wait_for_progress(self) -> None:
        """Wait until every actor has replied to a call that began after now."""
        before = self._values("reply")

        def has_progressed() -> bool:
            now = self._values("reply")
            return all(len(now[name]) >= len(before[name]) + 2 for name in ACTORS)

        until("replies from every actor", has_progressed)

    def audit(self) -> dict[str, int]:
        """Check that each call of the stopped client took effect once, and return the totals."""
        until("the totals", lambda: len(self._values("total")) == len(ACTORS))
        totals = {name: total for name, (total,) in self._values("total").items()}
        assert self._values("reply") == {name: [*range(1, totals[name] + 1)] for name in ACTORS}
        print(f"audited {sum(totals.values())} calls")  # noqa: T201 - pytest shows it with -rP
        return totals
