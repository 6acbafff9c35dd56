"""`tenure simulate`: run many seeded simulations and report their violations.

The exit code is 0 if there is no violation, or if an injected bug is detected, and 1 otherwise.
"""

import argparse
import contextlib
import dataclasses
import functools
import json
import logging
import multiprocessing
import os
import statistics
import time
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import Any

from downing.strategies import LeaseMajority, StaticQuorum, StoreDecides
from lease.terminal import note
from node.base.exit_codes import FAILED, OK, USAGE
from node.errors import SettingsError
from node.settings.model import LEASED_LEVEL, LEVELS, Settings
from node.settings.spellings import strategy_text
from node.testkit.campaigns import feeds, operations, persistence, sharded, stand_ins
from node.testkit.campaigns.outcome import Run
from node.testkit.campaigns.partition import run_partition
from node.testkit.campaigns.sabotage import (
    OF_DISCOVERY,
    OF_FEEDS,
    OF_PERSISTENCE,
    OF_SHARDING,
    OF_STAND_INS,
    SABOTAGES,
    UNDER_A_LEASE,
    sabotage,
)
from node.testkit.campaigns.sharded import run_sharded
from node.testkit.campaigns.urls import STORE_URL

NODES_MIN, NODES_MAX = 3, 24  # two more may join during a run
COVERED = (
    "takeover", "suspension", "heal near a decision", "minority host", "restart", "one-way",
    "relay", "pause", "leave", "join", "order", "two candidates", "move", "one host",
    "members replaced", "new address", "supervised", "rejecting firewall", "healthy majority",
    "early pruning", "crash guard", "block", operations.DEPLOY, operations.KILLED,
)  # fmt: skip
PLAYERS = {
    "singleton": run_partition,
    "sharding": run_sharded,
    "persistence": persistence.run_persistent,
    "feeds": feeds.run_feeds,
}
SUBJECTS = tuple(PLAYERS)
COVERED_LEASED = ("store outage", "lost answers", "late writes", "unheard renewal")
COVERED_WITH_STORE = (*COVERED_LEASED, "store in a partition")
COVERED_SHARE_MIN = 0.02
VIOLATIONS_SHOWN_MAX = 10


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the command's flags."""
    parser.add_argument(
        "--scenario", choices=("partition",), default="partition", help="scenario (partition)"
    )
    parser.add_argument(
        "--subject",
        choices=SUBJECTS,
        help="what to check (singleton, or what --sabotage needs)",
    )
    parser.add_argument(
        "--stand-ins",
        action="store_true",
        help="with persistence or feeds: short runs with stand-ins and false alarms",
    )
    parser.add_argument("--nodes", type=_nodes, metavar="N", help="3 to 24 members (3 to 12)")
    parser.add_argument(
        "--downing",
        type=strategy_text,
        metavar="STRATEGY",
        help="strategy (witness-majority with a lease store, else keep-majority, as with "
        "--sabotage)",
    )
    parser.add_argument(
        "--protection",
        type=str.lower,
        choices=LEVELS,
        help="protection level (downing+lease if the strategy or the discovery needs a lease "
        "store, else downing, or what --sabotage needs); downing+lease adds lease store faults; "
        "none needs --subject persistence, feeds or sharding (it only counts overlaps)",
    )
    parser.add_argument(
        "--discovery",
        type=str.lower,
        choices=("seeds", "lease"),
        help="how members find each other (seeds, or what --sabotage needs); with lease, "
        "partitions include the stores, and settings vary between restarts",
    )
    parser.add_argument("--preset", type=str.lower, default="lan", help="timing preset (lan)")
    parser.add_argument("--seeds", type=_count, default=100, metavar="K", help="run count (100)")
    parser.add_argument("--first", type=int, default=0, metavar="SEED", help="the first seed (0)")
    parser.add_argument(
        "--sabotage",
        choices=tuple(SABOTAGES),
        metavar="NAME",
        help="inject a bug that the checks must detect: "
        + "; ".join(f"{name}: {text}" for name, (text, _) in SABOTAGES.items()),
    )
    parser.add_argument("--jobs", type=_count, metavar="J", help="processes (one per core)")
    parser.add_argument("--json", type=Path, metavar="FILE", help="write the results here")


def _count(text: str) -> int:
    value = int(text) if text.isdecimal() else 0
    if not 0 < value <= 10_000_000:
        raise argparse.ArgumentTypeError(f"{text!r}: expected an integer from 1 to 10000000")
    return value


def _nodes(text: str) -> int:
    value = int(text) if text.isdecimal() else 0
    if not NODES_MIN <= value <= NODES_MAX:
        raise argparse.ArgumentTypeError(
            f"{text!r}: expected {NODES_MIN} to {NODES_MAX}; with fewer, no side is a majority"
        )
    return value


def main(argv: Sequence[str]) -> int:
    """Run the command and return its exit code. argparse may raise `SystemExit`."""
    parser = argparse.ArgumentParser(
        prog="tenure simulate",
        description="Inject random faults in virtual time and report violations: overlapping "
        "instances, a step after lease expiry, a wrongly downed member, slow recovery or views "
        "that do not converge. The same seed gives the same run.",
        allow_abbrev=False,
    )
    add_arguments(parser)
    arguments = parser.parse_args(argv)
    arguments.stand_ins |= arguments.sabotage in OF_STAND_INS
    if arguments.sabotage is not None and arguments.protection is None:
        needs_lease = arguments.sabotage in UNDER_A_LEASE
        usual = LEVELS[0] if arguments.sabotage in OF_PERSISTENCE else LEVELS[1]
        arguments.protection = LEASED_LEVEL if needs_lease else usual
    if arguments.sabotage is not None and arguments.downing is None:
        arguments.downing = "keep-majority"  # with which every bug is known to be detected
    if arguments.discovery is None:
        arguments.discovery = "lease" if arguments.sabotage in OF_DISCOVERY else "seeds"
    if arguments.subject is None and arguments.sabotage in OF_PERSISTENCE:
        arguments.subject = SUBJECTS[2]
    elif arguments.subject is None and arguments.sabotage in OF_FEEDS:
        arguments.subject = SUBJECTS[3]
    elif arguments.subject is None:
        arguments.subject = SUBJECTS[arguments.sabotage in OF_SHARDING]
    try:
        _fill_in_defaults(arguments)
        settings = _settings(arguments)
    except SettingsError as error:
        note(str(error))
        return USAGE
    begun = time.monotonic()
    runs = run_all(
        settings,
        range(arguments.first, arguments.first + arguments.seeds),
        nodes=arguments.nodes,
        planted=arguments.sabotage,
        leased=arguments.protection == LEASED_LEVEL,
        jobs=arguments.jobs or os.cpu_count() or 1,
        subject=arguments.subject,
        has_stand_ins=arguments.stand_ins,
    )
    result = summary(runs, arguments, time.monotonic() - begun)
    if arguments.json is not None:
        arguments.json.write_text(json.dumps(result, indent=2) + "\n")
    _show(runs, result)
    found = result["violations"] > 0
    return OK if found is (arguments.sabotage is not None) else FAILED


def _fill_in_defaults(arguments: argparse.Namespace) -> None:
    """Take the level and the strategy of a member that has a lease store only if it needs one."""
    given: dict[str, Any] = {"protection": arguments.protection}
    has_store = arguments.protection == LEASED_LEVEL or arguments.discovery == "lease"
    if arguments.protection != LEVELS[0] and arguments.downing is not None:
        given["downing"] = arguments.downing
        has_store |= _needs_store(Settings(downing=arguments.downing, lease=STORE_URL))
    member = Settings(**given, lease=STORE_URL if has_store else None)
    arguments.protection = str(member.protection)
    arguments.downing = str(member.downing)


def _needs_store(settings: Settings) -> bool:
    return isinstance(settings.strategy(), LeaseMajority | StoreDecides)


def _settings(arguments: argparse.Namespace) -> Settings:
    if arguments.stand_ins and arguments.subject not in stand_ins.WORLDS:
        raise SettingsError(
            "--stand-ins needs --subject persistence or feeds: only persistent actors have them"
        )
    if arguments.protection == LEVELS[0] and arguments.subject == SUBJECTS[0]:
        raise SettingsError(
            "protection='none' needs --subject sharding, persistence or feeds: at this level "
            "two instances of a singleton may run throughout a partition"
        )
    # At downing+lease, a run adds the leases itself, so that it can make their store faulty.
    level = "downing" if arguments.protection == LEASED_LEVEL else arguments.protection
    settings = Settings(
        protection=level, downing=arguments.downing, preset=arguments.preset, lease=STORE_URL
    )
    _check(settings, arguments.nodes)
    if _needs_store(settings) or arguments.discovery == "lease":
        return dataclasses.replace(settings, discovery=arguments.discovery)
    return dataclasses.replace(settings, lease=None)


def _check(settings: Settings, nodes: int | None) -> None:
    """Raise `SettingsError` for a strategy that cannot be simulated."""
    strategy = settings.strategy()
    if getattr(strategy, "role", ""):
        raise SettingsError(
            f"downing={settings.downing!r}: simulated members have no custom roles; omit the role"
        )
    if isinstance(strategy, StaticQuorum):
        least, most = strategy.quorum_size, strategy.members_max
        if least > (nodes or NODES_MAX) or most < (nodes or NODES_MIN):
            raise SettingsError(
                f"downing={settings.downing!r} runs only with {least} to {most} members: "
                "change --nodes or the quorum"
            )


def run_all(
    settings: Settings,
    seeds: Iterable[int],
    *,
    nodes: int | None,
    planted: str | None,
    jobs: int,
    leased: bool = False,
    subject: str = SUBJECTS[0],
    has_stand_ins: bool = False,
) -> list[Run]:
    """Run the seeds. With an injected bug (`planted`), stop once a run detects it."""
    play: Callable[..., Run] = PLAYERS[subject]
    if has_stand_ins:
        play = functools.partial(stand_ins.run_stand_ins, subject)
    work = functools.partial(
        _run_one, play=play, settings=settings, nodes=nodes, planted=planted, leased=leased
    )
    runs: list[Run] = []
    # A forked child could inherit a lock that another thread holds.
    spawn = multiprocessing.get_context("spawn")
    with spawn.Pool(jobs) if jobs > 1 else contextlib.nullcontext() as pool:
        for run in pool.imap(work, seeds, 1 if planted else 8) if pool else map(work, seeds):
            runs.append(run)
            if planted is not None and run.violations:
                break
    return sorted(runs, key=lambda run: run.seed)


def _run_one(
    seed: int,
    *,
    play: Callable[..., Run],
    settings: Settings,
    nodes: int | None,
    planted: str | None,
    leased: bool,
) -> Run:
    logging.disable(logging.CRITICAL)
    try:
        with contextlib.nullcontext() if planted is None else sabotage(planted):
            return play(seed, settings, nodes, leased=leased)
    finally:
        logging.disable(logging.NOTSET)


def summary(runs: Sequence[Run], arguments: argparse.Namespace, took_s: float) -> dict[str, Any]:
    """Summarize the runs as the object that `--json` writes."""
    bad = [run for run in runs if run.violations]
    takeovers = [at_s for run in runs for at_s in run.takeovers_s[:1]]
    has_stand_ins = getattr(arguments, "stand_ins", False)
    result: dict[str, Any] = {
        "scenario": arguments.scenario,
        "subject": arguments.subject,
        "settings": {
            "nodes": arguments.nodes or ("3 to 5" if has_stand_ins else "3 to 12"),
            "stand_ins": has_stand_ins,
            "downing": arguments.downing,
            "protection": arguments.protection,
            "discovery": getattr(arguments, "discovery", "seeds"),
            "preset": arguments.preset,
            "first_seed": arguments.first,
            "sabotage": arguments.sabotage,
        },
        "runs": len(runs),
        "violations": len(bad),
        "first_bad_seed": min((run.seed for run in bad), default=None),
        "found": [
            {"seed": run.seed, "kind": run.kind, "nodes": run.nodes, "what": run.violations}
            for run in bad[:VIOLATIONS_SHOWN_MAX]
        ],
        "empty": sum(run.is_empty for run in runs),
        "acts_max_s": max((run.acts_s for run in runs if run.acts_s is not None), default=None),
        "well_max_s": max((run.well_s for run in runs if run.well_s is not None), default=None),
        "takeover_median_s": statistics.median(takeovers) if takeovers else None,
        "kinds": dict(sorted(Counter(run.kind for run in runs).items())),
        "took_s": round(took_s, 1),
    }
    return result | _coverage(runs, stand_ins.COVERED if has_stand_ins else _to_cover(arguments))


def _coverage(runs: Sequence[Run], situations: Sequence[str]) -> dict[str, float]:
    """Return the share of the runs that reached each situation, by its key in the summary."""
    covered = Counter(what for run in runs for what in run.covered)
    shares = {}
    for what in situations:
        key = f"coverage_{what.replace(' ', '_').replace('-', '_')}"
        shares[key] = covered[what] / len(runs) if runs else 0.0
    return shares


def _to_cover(arguments: argparse.Namespace) -> Sequence[str]:
    level = arguments.protection
    of_subject = sharded.covered(level) if arguments.subject == SUBJECTS[1] else COVERED
    if arguments.subject == SUBJECTS[2]:
        of_subject = persistence.COVERED
    elif arguments.subject == SUBJECTS[3]:
        of_subject = feeds.COVERED
    if getattr(arguments, "discovery", None) == "lease":
        return (*of_subject, *COVERED_WITH_STORE)
    return (*of_subject, *COVERED_LEASED) if level == LEASED_LEVEL else of_subject


def _show(runs: Sequence[Run], result: dict[str, Any]) -> None:
    settings = result["settings"]
    planted = f", injected bug {settings['sabotage']}" if settings["sabotage"] else ""
    print(
        f"{result['scenario']}, {result['subject']}: {result['runs']} runs of "
        f"{settings['nodes']} members, level {settings['protection']}, strategy "
        f"{settings['downing']}, preset {settings['preset']}{planted}: "
        f"{result['violations']} with a violation, {result['empty']} with no member left, "
        f"in {result['took_s']:.0f} s"
    )
    for found in result["found"]:
        print(f"  seed {found['seed']} ({found['kind']}, {found['nodes']} members): "
              f"{'; '.join(found['what'])}")  # fmt: skip
    shares = [
        f"{key.removeprefix('coverage_').replace('_', ' ')} {value:.0%}"
        for key, value in result.items()
        if key.startswith("coverage_")
    ]
    print(f"  covered: {', '.join(shares)}")
    if settings["sabotage"] is None and len(runs) >= 1 / COVERED_SHARE_MIN:
        for key, value in result.items():
            if key.startswith("coverage_") and value < COVERED_SHARE_MIN:
                print(f"  rarely covered: {key.removeprefix('coverage_')}")
    if settings["sabotage"] is not None:
        seed = result["first_bad_seed"]
        print("  the injected bug was NOT found" if seed is None else f"  found by seed {seed}")
