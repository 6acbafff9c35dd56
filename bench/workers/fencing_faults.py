"""Strike members with the defaults, and count late acts and needless exits. Requires root."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path

from bench.reporting.pages import Page
from bench.workers.campaigns import BaseCampaign, Command, Measure
from bench.workers.containers import Containers
from bench.workers.fencing_cluster import FAULTS, KINDS, FencingCluster
from bench.workers.fencing_exits import NEEDLESS, UNEXPECTED

STORES = ("sqlite", "postgresql", "etcd", "kubernetes")
PAGE = Page(
    "self-fencing.md",
    "Self-fencing under faults",
    "Acts beside a successor, and needless exits. The notes say what became of the struck members.",
)


class Campaign(BaseCampaign):
    def cluster(
        self, directory: Path, network: Containers, arguments: Sequence[str], rng: random.Random
    ) -> FencingCluster:
        arguments = [*arguments, "--no-self-fencing"] if self.is_sabotaged else arguments
        return FencingCluster(directory, network, arguments, preset=self.preset, rng=rng)


def _measures(found: Sequence[Counter[str]]) -> Iterator[Measure]:
    total = sum(found, Counter[str]())
    note = "; ".join(f"{total[kind]} by {kind}s" for kind in KINDS if total[kind])
    yield "late acts", note, [sum(each[kind] for kind in KINDS) for each in found]
    outcomes = sorted(total.keys() - {*KINDS, NEEDLESS, UNEXPECTED})
    note = "; ".join(f"{total[outcome]} {outcome}" for outcome in outcomes)
    yield NEEDLESS, note, [each[NEEDLESS] for each in found]
    yield UNEXPECTED, "", [each[UNEXPECTED] for each in found]


COMMAND = Command("fencing-faults", PAGE, FAULTS, Campaign, _measures, "self-fencing off", STORES)
add_arguments, run = COMMAND.add_arguments, COMMAND.run
