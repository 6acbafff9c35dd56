"""`python -m bench partition`: isolate, pause and kill real members, one cluster at a time.

As root, each member runs in its own network namespace; otherwise members connect through proxies.
Crash evidence is off, as between hosts, except for the `crash` fault.
"""

from __future__ import annotations

import argparse
import json
import random
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from itertools import pairwise
from pathlib import Path

from bench.harness import flags
from bench.harness.cluster import Cluster
from bench.harness.facts import boottime_s
from bench.harness.namespaces import NotPossibleError, can_make_networks
from bench.harness.processes import NotSeenError
from bench.harness.proxies import open_network
from bench.harness.rounds import run_rounds
from bench.partition.results import PAGE, rows_of
from bench.partition.rounds import EVERY_ROUND, FAULTS, PartitionRounds
from bench.partition.virtual import frames_per_s, level_of, needs_store
from bench.reporting import report
from bench.reporting.report import Row, Samples

SWEPT = ("lone-host", "one-way", "side")
CLUSTERS_MAX = 4
FRAMES_S = 10.0
FRAMES_REAL_MAX = 50  # Larger clusters are simulated.
STALL_EVERY_S = 15.0
STALL_S = 1.0
JOIN_EVERY_S = 15.0
JOINERS = 5
LEAVE_TIMEOUT_S = 60.0
LITTLE_LOSS = 1.0


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument
    add("--experiment", choices=("faults", "flap", "frames"), default="faults",
        help="faults: rounds of faults (default); flap: how often a healthy host loses contact; "
        "frames: control traffic when every member hosts a singleton")  # fmt: skip
    add("--downing", default="keep-majority", metavar="STRATEGY", help="default keep-majority")
    add("--nodes", type=flags.sizes(3), default=(5,), metavar="N,…", help="cluster sizes (5)")
    add("--rounds", type=flags.above(0), metavar="K", help="rounds per fault (20)")
    add("--preset", choices=("lan", "wan"), default="lan", help="timing preset (lan)")
    add("--faults", type=flags.names(FAULTS), default=FAULTS, metavar="NAME,…",
        help=", ".join(FAULTS))  # fmt: skip
    add("--heal-sweep", action="store_true",
        help="repeat each partition, healing it within 0.3 s of the decision")  # fmt: skip
    add("--minutes", type=float, default=30.0, help="flap: duration (30)")
    add("--loss", type=float, default=0.0, metavar="PERCENT", help="flap: packet loss")
    add("--stall", action="store_true", help="flap: repeatedly pause another member for 1 s")
    add("--joins", action="store_true", help="flap: five members keep joining and leaving")
    add("--delay-ms", type=float, default=0.0, metavar="MS", help="flap: one-way delay")
    add("--seed", type=int, default=1, help="random seed for fault times and sides (1)")
    flags.add_quick(parser)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    rounds = 1 if arguments.quick else arguments.rounds or 20
    settings: dict[str, object] = {
        "experiment": arguments.experiment,
        "downing": arguments.downing,
        "preset": arguments.preset,
        "nodes": list(arguments.nodes),
        "rounds": rounds,
        "seed": arguments.seed,
        "quick": arguments.quick,
        "network": "namespaces" if can_make_networks() else "proxies",
    }
    rows: list[Row] = []
    for cell, found, notes in _cells(arguments, rounds):
        report.draw(f"bench partition: {cell}", found)
        for note in notes:
            print(note)
        rows += found
        if arguments.json is not None:
            # Save after each cell, so that an interrupted run keeps its results.
            report.write(arguments.json, report.report("partition", settings, rows))
        if arguments.results is not None:
            PAGE.write(arguments.results, cell, _command(arguments, rounds), found, notes)
    return report.publish(arguments.json, "partition", settings, rows)


Cell = tuple[str, list[Row], list[str]]


def _cells(arguments: argparse.Namespace, rounds: int) -> Iterator[Cell]:
    about = f"{arguments.downing}, {arguments.preset}"
    for members in arguments.nodes:
        if arguments.experiment == "flap":
            loss = f", {arguments.loss:g} % loss" if arguments.loss else ""
            stall = ", another member stalls" if arguments.stall else ""
            joins = ", a join storm" if arguments.joins else ""
            delay = f", {arguments.delay_ms:g} ms of delay" if arguments.delay_ms else ""
            title = f"flap{loss}{delay}{stall}{joins}, N={members}, {about}"
            yield title, *_flap(arguments, members)
            continue
        if arguments.experiment == "frames":
            yield f"frames, N={members}, {about}", *_frames(arguments, members)
            continue
        for fault in arguments.faults:
            takeovers_s: list[float] = []
            yield (
                f"{fault}, N={members}, {about}",
                *_rounds(arguments, fault, members, rounds, takeovers_s, sweep=False),
            )
            if arguments.heal_sweep and fault in SWEPT and takeovers_s:
                yield (
                    f"{fault} healed at the decision, N={members}, {about}",
                    *_rounds(arguments, fault, members, rounds, takeovers_s, sweep=True),
                )


def _rounds(
    arguments: argparse.Namespace,
    fault: str,
    members: int,
    rounds: int,
    takeovers_s: list[float],
    *,
    sweep: bool,
) -> tuple[list[Row], list[str]]:
    samples = Samples()
    samples.expect(*EVERY_ROUND, count=rounds)
    rng = random.Random(f"{arguments.seed}/{fault}/{members}/{sweep}")
    name = f"{fault} healed" if sweep else fault
    evicts = arguments.downing == "store"

    @contextmanager
    def open_rounds() -> Iterator[PartitionRounds]:
        with _cluster(arguments, members, one_host=fault == "crash") as cluster:
            yield PartitionRounds(
                cluster, rng, samples, fault, arguments.preset, takeovers_s, sweep, evicts
            )

    def advance(done: int) -> None:
        print(f"{name}, N={members}: {done} of {rounds}", file=sys.stderr, flush=True)

    try:
        run_rounds(rounds, CLUSTERS_MAX, open_rounds, advance)
    except NotPossibleError as error:
        samples.fail(error)
    for reason in samples.failures:  # A failure is an error even if no sample is missing.
        samples.fail(reason, "survivor_sides")
    network = "network namespaces" if can_make_networks() else "proxies"
    setup = "one host, crashes proven" if fault == "crash" else f"{network}, crash_evidence=never"
    notes = [f"Outcomes: {', '.join(f'{n} x {what}' for what, n in samples.outcomes.items())}."]
    return rows_of(samples, name, arguments.preset, members, setup), notes


def _flap(arguments: argparse.Namespace, members: int) -> tuple[list[Row], list[str]]:
    """Count how often a healthy host loses contact."""
    samples = Samples()
    samples.expect("contact_losses_per_hour")
    minutes = 0.2 if arguments.quick else arguments.minutes
    notes = [f"{minutes:g} minutes."]
    spare = JOINERS if arguments.joins else 0
    try:
        with _cluster(arguments, members, one_host=False, spare=spare) as cluster:
            cluster.start()
            cluster.restarts = False
            host = cluster.life_of(cluster.settle())
            other = next(life for life in reversed(cluster.running) if life is not host)
            if arguments.loss:
                _lose_packets(cluster, arguments.loss)
            begun_s = boottime_s()
            until_s = begun_s + 60.0 * minutes
            joined = 0
            while boottime_s() < until_s:
                for host_number in range(members, members + spare):
                    cluster.start_one(host_number)
                    joined += 1
                cluster.wait_until(
                    min(until_s, boottime_s() + (JOIN_EVERY_S if spare else STALL_EVERY_S))
                )
                for life in [life for life in cluster.running if life.host >= members]:
                    cluster.signal(life, signal.SIGTERM)
                if spare:
                    cluster.wait(
                        "the extra members leave",
                        lambda: all(life.host < members for life in cluster.running),
                        LEAVE_TIMEOUT_S,
                    )
                if arguments.stall and other.running:
                    cluster.signal(other, signal.SIGSTOP)
                    cluster.wait_until(boottime_s() + STALL_S)
                    cluster.signal(other, signal.SIGCONT)
            lost = sum(len(life.lines("authority_lost", begun_s)) for life in cluster.lives)
            samples.add("contact_losses_per_hour", lost / (minutes / 60.0))
            ended = [one.name for one in cluster.processes if not (one.running or one.was_stopped)]
            if ended:
                samples.fail(f"{', '.join(ended)} exited unexpectedly")
            steps = cluster.steps
            gaps = [
                later - earlier
                for one in steps.instances.values()
                for earlier, later in pairwise(one.steps)
                if earlier >= begun_s
            ]
            notes.append(
                f"{lost} losses, {len(ended)} exits, {len(steps.instances)} instance(s), longest "
                f"time without a step {max(gaps, default=0.0):.2f} s."
            )
            if joined:
                notes.append(f"{joined} joined and left.")
    except (NotSeenError, NotPossibleError) as error:
        samples.fail(error)
    trouble = "joins" if arguments.joins else "loss" if arguments.loss > LITTLE_LOSS else "calm"
    return rows_of(samples, f"flap, {trouble}", arguments.preset, members, notes[0]), notes


def _lose_packets(cluster: Cluster, percent: float) -> None:
    """Drop incoming packets with iptables, inside each member's network namespace."""
    match = ("-m", "statistic", "--mode", "random", "--probability", f"{percent / 100:.4f}")
    for life in cluster.running:
        place = ("nsenter", f"--net=/proc/{life.process.pid}/ns/net")
        command = [*place, "iptables", "-A", "INPUT", "-i", "eth0", *match, "-j", "DROP"]
        done = subprocess.run(command, capture_output=True, text=True, timeout=10, check=False)
        if done.returncode:
            raise NotPossibleError(f"iptables failed: {done.stderr.strip()}")


def _frames(arguments: argparse.Namespace, members: int) -> tuple[list[Row], list[str]]:
    """Count the control frames per member and second while each member hosts a singleton."""
    samples = Samples()
    note = "each member hosts its own singleton"
    if members > FRAMES_REAL_MAX:
        samples.expect("frames_per_s")
        samples.add("frames_per_s", frames_per_s(members, arguments.downing, arguments.preset))
        return rows_of(samples, "frames", arguments.preset, members, f"{note}; in virtual time"), []
    samples.expect("frames_per_s", count=members)
    try:
        one_host = not can_make_networks()
        with _cluster(arguments, members, one_host=one_host, each_hosts=True) as cluster:
            cluster.start()
            cluster.wait(
                "all singletons run",
                lambda: len(cluster.steps.acting(boottime_s() - 0.5)) == members,
                60.0 + members,
            )
            cluster.wait_until(boottime_s() + 3.0)
            before = _frames_sent(cluster, 1)
            cluster.wait_until(boottime_s() + (2.0 if arguments.quick else FRAMES_S))
            for node, (at_s, frames) in _frames_sent(cluster, 2).items():
                begun_s, had = before[node]
                samples.add("frames_per_s", (frames - had) / (at_s - begun_s))
    except (NotSeenError, NotPossibleError) as error:
        samples.fail(error)
    return rows_of(samples, "frames", arguments.preset, members, note), []


def _frames_sent(cluster: Cluster, times: int) -> dict[str, tuple[float, int]]:
    """Request the counters for the `times`-th time. Return (time, frames) by address."""
    for life in cluster.running:
        cluster.signal(life, signal.SIGUSR1)
    path = cluster.directory / "counters"

    def lines() -> list[str] | None:
        found = path.read_text().splitlines() if path.exists() else []
        return found if len(found) == times * len(cluster.hosts) else None

    reports = [json.loads(one) for one in cluster.wait("all report their counters", lines, 10.0)]
    newest = sorted(reports, key=lambda one: float(one["at_s"]))
    return {
        one["node"]: (one["at_s"], one["counters"].get("control_frames_sent", 0)) for one in newest
    }


@contextmanager
def _cluster(
    arguments: argparse.Namespace,
    members: int,
    *,
    one_host: bool,
    each_hosts: bool = False,
    spare: int = 0,
) -> Iterator[Cluster]:
    """Yield an unstarted cluster. With `one_host` it runs on loopback, where crashes are proven."""
    kind = "proxies" if arguments.delay_ms or not can_make_networks() else "namespaces"
    options = ["--downing", arguments.downing, "--preset", arguments.preset]
    options += ["--protection", level_of(arguments.downing)]
    with tempfile.TemporaryDirectory(prefix="tenure-bench-") as name, ExitStack() as stack:
        if needs_store(arguments.downing):
            options += ["--lease", f"sqlite://{name}/leases.db"]  # every side reaches it
        delay_s = arguments.delay_ms / 1000.0
        network = open_network(stack, "loopback" if one_host else kind, members + spare, delay_s)
        yield stack.enter_context(
            Cluster(Path(name), network, options, each_hosts=each_hosts, spare=spare)
        )


def _command(arguments: argparse.Namespace, rounds: int) -> str:
    words = [f"python -m bench partition --downing {arguments.downing}"]
    words.append(f"--nodes {','.join(map(str, arguments.nodes))} --preset {arguments.preset}")
    match arguments.experiment:
        case "faults":
            words.append(f"--rounds {rounds} --faults {','.join(arguments.faults)}")
            if arguments.heal_sweep:
                words.append("--heal-sweep")
        case "flap":
            words.append(f"--experiment flap --minutes {arguments.minutes:g}")
            if arguments.loss:
                words.append(f"--loss {arguments.loss:g}")
            if arguments.delay_ms:
                words.append(f"--delay-ms {arguments.delay_ms:g}")
            if arguments.stall:
                words.append("--stall")
            if arguments.joins:
                words.append("--joins")
        case other:
            words.append(f"--experiment {other}")
    if arguments.quick:
        words.append("--quick")
    return " ".join(words)
