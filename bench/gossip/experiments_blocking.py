"""Simulated pauses, after the interval test of the Lifeguard paper.

A *frozen* member does nothing, and its input waits. A *stalled* member has no I/O but its timers
run, so it keeps suspecting others. A verdict about a member that never paused is false. The
results are compared with plain SWIM under the same seeds.
"""

from __future__ import annotations

import math
import random
from dataclasses import replace
from functools import partial

from bench.gossip.checker import Checker
from bench.gossip.experiments import Experiment, Outcome, Results, Run, Scale
from bench.gossip.network import Conditions, Network
from bench.reporting import plots
from bench.reporting.report import Metric, Row
from gossip.settings import GossipSettings

SETTLE_S = 5.0
TAIL_S = 10.0
PLAIN, OURS = "plain SWIM", "ours"
FROZEN, STALLED = "frozen", "stalled"

LAN = GossipSettings()
DETECTORS = {
    PLAIN: replace(LAN, lifeguard=False),
    OURS: LAN,
}


def _network(run: Run) -> Network:
    detector = run.cell["detector"]
    return Network(
        run.members,
        settings=DETECTORS[detector],
        seed=run.seed,
        conditions=Conditions(measures_pauses=detector != PLAIN),
    )


def _figures(network: Network, checker: Checker, blocked: list[int]) -> Outcome:
    return {
        "false": checker.false(blocked),
        "false_healthy": checker.false(blocked, at_healthy=True),
        "frames": sum(network.frames_sent),
    }


def _plan_s3(scale: Scale) -> list[Run]:
    counts = scale.pick(quick=(4,), usual=(8, 16, 32), full=(1, 4, 8, 12, 16, 20, 24, 28, 32))
    blocked = scale.pick(
        quick=(8.192,), usual=(8.192, 16.384, 32.768),
        full=(0.128, 0.512, 2.048, 8.192, 16.384, 32.768),
    )  # fmt: skip
    pauses = scale.pick(
        quick=(0.004,), usual=(0.004, 1.024), full=(0.001, 0.004, 0.064, 1.024, 16.384)
    )
    for_s = scale.pick(quick=8.0, usual=60.0, full=120.0)
    stalled_s = scale.pick(quick=(8.192,), usual=(16.384, 32.768), full=blocked)
    seeds = scale.seeds_of(usual=10, full=10)
    return [
        Run(
            experiment="S3", members=size, seed=seed,
            cell={
                "C": count, "D": blocked_s, "I": pause_s, "for_s": for_s, "detector": detector,
                "kind": kind,
            },
        )
        for size in scale.sizes(quick=(24,), usual=(128,), full=(128,))
        for seed in seeds
        for count in reversed(counts) if count < size
        for blocked_s in blocked
        for pause_s in pauses
        for detector in (PLAIN, OURS)
        for kind in (FROZEN, STALLED)
        # Stalled plain-SWIM members suspect all others, which takes minutes to simulate.
        if kind == FROZEN or scale.is_full or (
            seed == 1 and count == counts[len(counts) // 2]
            and blocked_s in stalled_s and pause_s == pauses[0]
        )
    ]  # fmt: skip


def _simulate_s3(run: Run) -> Outcome:
    rng = random.Random(f"S3 {run.seed} {run.cell['C']}")
    network = _network(run)
    network.warm_up()
    checker = Checker(network)
    network.run_for(SETTLE_S)
    blocked = rng.sample(range(run.members), run.cell["C"])
    blocked_s, pause_s = run.cell["D"], run.cell["I"]
    rounds = math.ceil(run.cell["for_s"] / (blocked_s + pause_s))
    block = network.block if run.cell["kind"] == FROZEN else network.stall
    for number in range(rounds):
        for member in blocked:
            network.after(number * (blocked_s + pause_s), partial(block, member, blocked_s))
    network.run_for(rounds * (blocked_s + pause_s) + TAIL_S)
    return _figures(network, checker, blocked)


def _totals(results: Results, key: str, detector: str, **cell: object) -> dict[int, int]:
    """Sum a figure per seed, keeping only seeds that ran in every matching configuration."""
    by_seed: dict[int, list[int]] = {}
    for run, outcome in results.outcomes:
        if run.cell["detector"] == detector and cell.items() <= run.cell.items():
            by_seed.setdefault(run.seed, []).append(outcome[key])
    most = max(map(len, by_seed.values()), default=0)
    return {seed: sum(one) for seed, one in sorted(by_seed.items()) if len(one) == most}


def _percents(ours: dict[int, int], plain: dict[int, int]) -> list[float]:
    """Return tenure's figure as a percentage of plain SWIM's, per seed."""
    return [100.0 * ours[seed] / plain[seed] for seed in ours if plain.get(seed)]


def _rows_s3(results: Results) -> list[Row]:
    rows: list[Row] = []
    for metric, key, kind, at in (
        ("s3_fp", "false", FROZEN, "at any observer"),
        ("s3_fp_healthy", "false_healthy", FROZEN, "at healthy observers"),
        ("s3_stalled_fp", "false", STALLED, "at any observer"),
        ("s3_stalled_fp_healthy", "false_healthy", STALLED, "at healthy observers"),
    ):
        plain, ours = (_totals(results, key, detector, kind=kind) for detector in (PLAIN, OURS))
        shares = _percents(ours, plain)
        note = f"false verdicts {at}, relative to plain SWIM; members {kind}"
        rows += [
            results.row(f"{metric}_vs_swim", "%", shares, target=1.0, note=note)
            if shares
            else Metric(f"{metric}_vs_swim", "%", f"{note}: it had none").row((), 0),
            results.row(f"{metric}_ours", "", list(ours.values()), note=f"{at}; per seed"),
            results.row(f"{metric}_swim", "", list(plain.values()), note=f"{at}; per seed"),
        ]
    ours = _totals(results, "frames", OURS, kind=FROZEN)
    plain = _totals(results, "frames", PLAIN, kind=FROZEN)
    frames = _percents(ours, plain)
    rows.append(
        results.row("s3_frames_vs_swim", "%", frames, note="frames sent, relative to plain SWIM")
    )
    return rows


def _plot_s3(results: Results) -> str | None:
    groups: dict[str, dict[str, float]] = {}
    cells = sorted({(run.cell["kind"], run.cell["C"]) for run, _ in results.outcomes})
    for kind, count in cells:
        groups[f"{kind}, C={count}"] = {
            detector: sum(results.values("false", C=count, detector=detector, kind=kind))
            / len({run.seed for run, _ in results.outcomes if run.cell["kind"] == kind})
            for detector in (PLAIN, OURS)
        }
    return plots.bars("False verdicts per seed, by paused members", "count", groups, log=True)


S3 = Experiment(
    _plan_s3, _simulate_s3, _rows_s3, _plot_s3,
    "C members repeatedly pause for D seconds and run for I seconds. Plain SWIM uses the same "
    "preset with a fixed suspicion timeout and without local health, the buddy system, link "
    "evidence or pause detection, so its timers fire before it reads waiting frames. Frozen "
    "members do nothing. Stalled members keep probing while their frames are queued in both "
    "directions.",
)  # fmt: skip
