"""Simulated packet loss (S5) and concurrent failures (S6).

Under packet loss no member fails, so every verdict is false. In the concurrent failures, one member
in a hundred crashes, is repeatedly isolated or loses most frames. Verdicts about those members
should not flap, and healthy members should get none.
"""

from __future__ import annotations

import random
import statistics
from collections.abc import Sequence
from functools import partial

from bench.gossip.checker import Checker
from bench.gossip.experiments import Experiment, Outcome, Results, Run, Scale
from bench.gossip.network import Network
from bench.reporting import plots
from bench.reporting.report import Row
from gossip.membership import Status

SETTLE_S = 5.0

# Packet loss


def _plan_s5(scale: Scale) -> list[Run]:
    return [
        Run(
            experiment="S5", members=size, seed=seed,
            cell={"loss": loss, "for_s": scale.pick(quick=20.0, usual=600.0, full=600.0)},
        )
        for size in reversed(scale.sizes(quick=(17,), usual=(17, 128), full=(17, 128)))
        for loss in (0.25, 0.10)
        for seed in scale.seeds_of(usual=5 if size < 64 else 1, full=20)
    ]  # fmt: skip


def _simulate_s5(run: Run) -> Outcome:
    network = Network(run.members, seed=run.seed)
    network.warm_up()
    checker = Checker(network)
    network.run_for(SETTLE_S)
    network.lose_everywhere(run.cell["loss"])
    network.run_for(run.cell["for_s"])
    sizes = []
    for index in network.living():
        view = network.machine(index).view
        members = () if view is None else view.reachable()
        sizes.append(sum(member.status is Status.UP for member in members))
    return {
        "episodes": sum(checker.episodes.values()),
        "declarations": len(checker.declarations),
        "size": min(sizes),
        "hours": run.cell["for_s"] / 3600.0,
    }


def _rows_s5(results: Results) -> list[Row]:
    rows: list[Row] = []
    for size in results.sizes():
        for loss in (0.10, 0.25):
            cell = {"members": size, "loss": loss}
            episodes = results.values("episodes", **cell)
            if not episodes:
                continue
            note = f"N={size}, {loss:.0%} loss"
            hours = sum(results.values("hours", **cell))
            false_target = 0 if loss < 0.2 else None
            rows += [
                results.row("s5_false", "", episodes, target=false_target,
                            note=f"{note}; times a member was marked unreachable"),
                results.row("s5_size", "", results.values("size", **cell), at_least=True,
                            target=size if size == 17 and loss < 0.2 else None,
                            note=f"{note}; up and reachable at the end, in the worst view"),
            ]  # fmt: skip
            if loss > 0.2:
                # The target is one per hour per 128 members.
                rate = [sum(episodes) / hours * 128 / size]
                rows.append(
                    results.row("s5_false_per_hour", "/h", rate, target=1,
                                note=f"{note}; per hour and 128 members, {hours:.2f} h simulated")
                )  # fmt: skip
    return rows


def _plot_s5(results: Results) -> str | None:
    groups = {
        f"N={size}, {loss:.0%}": {
            "false verdicts per run": statistics.fmean(
                results.values("episodes", members=size, loss=loss)
            )
        }
        for size in results.sizes()
        for loss in (0.10, 0.25)
        if results.values("episodes", members=size, loss=loss)
    }
    return plots.bars("False verdicts under packet loss", "count", groups)


S5 = Experiment(
    _plan_s5, _simulate_s5, _rows_s5, _plot_s5,
    "A lost frame never arrives. TCP would retransmit it (after 200 ms, then doubling), so this is "
    "harsher than real packet loss.",
)  # fmt: skip

# Concurrent failures

CRASH, ONE_WAY, LOSS_OUT, LOSS_BOTH = "crash", "one-way", "loss-out", "loss-both"
FAULTS = {
    CRASH: "simultaneous host loss",
    ONE_WAY: "input dropped for 20 s out of every 40 s",
    LOSS_OUT: "80 % outgoing loss",
    LOSS_BOTH: "80 % loss in both directions",
}
SLUGS = {CRASH: "crash", ONE_WAY: "oneway", LOSS_OUT: "lossout", LOSS_BOTH: "lossboth"}
LOST = 0.8
CYCLE_S = 20.0


def _plan_s6(scale: Scale) -> list[Run]:
    return [
        Run(
            experiment="S6", members=size, seed=seed,
            cell={
                "fault": fault, "faulty": max(1, size // 100),
                "for_s": scale.pick(quick=20.0, usual=60.0, full=120.0)
                * (2 if fault == ONE_WAY else 1),
            },
        )
        for size in scale.sizes(quick=(24,), usual=(1000,), full=(1000,))
        for seed in scale.seeds_of(usual=1, full=5)
        for fault in (ONE_WAY, LOSS_BOTH, LOSS_OUT, CRASH)
    ]  # fmt: skip


def _simulate_s6(run: Run) -> Outcome:
    rng = random.Random(f"S6 {run.seed}")
    network = Network(run.members, seed=run.seed)
    network.warm_up()
    checker = Checker(network)
    network.run_for(SETTLE_S + rng.random())
    faulty = rng.sample(range(run.members), run.cell["faulty"])
    healthy = [index for index in range(run.members) if index not in faulty]
    began, for_s, fault = network.now, run.cell["for_s"], run.cell["fault"]
    for member in faulty:
        _break(network, member, fault, for_s)
    network.run_for(for_s)
    removed_s, never = [], 0
    for member in faulty:
        times = checker.declared_at(member, healthy, began)
        if len(times) == len(healthy):
            removed_s.append(times[-1] - began)
        else:
            never += 1
    changes = [
        sorted(checker.changes[observer, member] for observer in healthy) for member in faulty
    ]
    return {
        "removed_s": removed_s,
        "never": never,
        "wrong": checker.false(faulty, at_healthy=True),
        "wrong_anywhere": checker.false(faulty),
        "wrong_subjects": len({one.subject for one in checker.declarations} - set(faulty)),
        "changes_median": [statistics.median(one) for one in changes],
        "changes_max": [one[-1] for one in changes],
    }


def _break(network: Network, member: int, fault: str, for_s: float) -> None:
    if fault == CRASH:
        network.crash(member, sockets_close=False)
    elif fault == LOSS_OUT:
        network.lose(member, egress=LOST)
    elif fault == LOSS_BOTH:
        network.lose(member, egress=LOST, ingress=LOST)
    else:
        at, is_deaf = 0.0, True
        while at < for_s:
            network.after(at, partial(network.deafen, member, is_deaf=is_deaf))
            at, is_deaf = at + CYCLE_S, not is_deaf


def _rows_s6(results: Results) -> list[Row]:
    rows: list[Row] = []
    for size in results.sizes():
        for fault, words in FAULTS.items():
            cell = {"members": size, "fault": fault}
            outcomes = results.of(size, fault=fault)
            if not outcomes:
                continue
            note = f"N={size}; {words}"
            rows += _rows_of_fault(results, SLUGS[fault], note, cell)
    return rows


def _rows_of_fault(results: Results, slug: str, note: str, cell: dict[str, object]) -> list[Row]:
    removed, never = results.values("removed_s", **cell), sum(results.values("never", **cell))
    rows: list[Row] = []
    if removed:
        rows.append(
            results.row(f"s6_{slug}_removed_s", "s", removed, target=20,
                        note=f"{note}; detected by all healthy members")
        )  # fmt: skip
    most: Sequence[float] = results.values("changes_max", **cell)
    return [
        *rows,
        results.row(f"s6_{slug}_never", "", [never], target=0,
                    note=f"{note}; faulty members not detected by all"),
        results.row(f"s6_{slug}_wrong", "", [sum(results.values("wrong", **cell))], target=0,
                    note=f"{note}; verdicts about healthy members at healthy observers (about "
                    f"{sum(results.values('wrong_subjects', **cell))} members; at any observer "
                    f"{sum(results.values('wrong_anywhere', **cell))})"),
        results.row(f"s6_{slug}_flips", "",
                    [max(0.0, one - 1) for one in results.values("changes_median", **cell)],
                    target=2,
                    note=f"{note}; changes of the verdict after the first, at the median observer "
                    f"(the most at any: {max(0.0, max(most, default=1) - 1):g})"),
    ]  # fmt: skip


def _plot_s6(results: Results) -> str | None:
    groups: dict[str, dict[str, float]] = {}
    for fault, slug in SLUGS.items():
        removed = results.values("removed_s", fault=fault)
        if removed:
            groups[slug] = {"median": statistics.median(removed), "last": max(removed)}
    return plots.bars("Time until all healthy members detect a faulty one", "s", groups, 20)


S6 = Experiment(
    _plan_s6, _simulate_s6, _rows_s6, _plot_s6,
    "One member in a hundred fails, all at the same time. `wrong` counts verdicts by healthy "
    "members about healthy members and must stay 0.",
)  # fmt: skip
