"""Strike members that have a crash guard, and count the acts beside a successor. Requires root."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path

from bench.reporting.pages import Page
from bench.workers.acts import KINDS
from bench.workers.campaigns import BaseCampaign, Command, Measure
from bench.workers.containers import Containers
from bench.workers.guard_cluster import FAULTS, GuardCluster

PAGE = Page("crash-guard.md", "The crash guard under faults", "Acts beside a successor.")


class Campaign(BaseCampaign):
    def cluster(
        self, directory: Path, network: Containers, arguments: Sequence[str], rng: random.Random
    ) -> GuardCluster:
        return GuardCluster(
            directory,
            network,
            arguments,
            preset=self.preset,
            rng=rng,
            ignores_lock=self.is_sabotaged,
        )


def _measures(found: Sequence[Counter[str]]) -> Iterator[Measure]:
    total = sum(found, Counter[str]())
    notes = [f"{total[kind]} by {kind}s" for kind in KINDS if total[kind]]
    notes += [f"{total['begun']} more had begun before the pause"] if total["begun"] else []
    notes += [f"{total['proven']} with an exit report"] if total["proven"] else []
    yield "late acts", "; ".join(notes), [sum(each[kind] for kind in KINDS) for each in found]
    yield "other exits", "", [each["exits"] for each in found]


COMMAND = Command(
    "guard-faults", PAGE, FAULTS, Campaign, _measures, "sidecars that ignore the lock"
)
add_arguments, run = COMMAND.add_arguments, COMMAND.run
