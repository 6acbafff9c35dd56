"""Measure entities during rolling restarts, crashes and the loss of the coordinator's lease.

Members use level downing or higher, so entities run only with contact. The client hosts nothing and
never fails.
"""

from __future__ import annotations

import math
import time
from collections import Counter
from collections.abc import Callable
from itertools import count, islice
from pathlib import Path
from typing import Any

from bench.harness.child import NotMeasuredError
from bench.harness.fleet import SHARDS, Fleet, Node
from bench.harness.steps import Instance, longest_gap_s
from bench.harness.stores import SqliteFile
from bench.reporting.report import Samples
from node.system.history import boottime_s
from sharding.settings import shard_of

WARM_S = 2.0
REST_S = 1.0
WATCHED_S = 2.0
ANSWERS_S = 120.0
HOSTS_ASK = 0.1
NUMBERS_EACH = 10_000_000
"""The size of each asker's range of message numbers."""


def _fleet(directory: Path, hosts: int, flags: tuple[str, ...] = ()) -> Fleet:
    fleet = Fleet(directory, "walker", flags=flags)
    try:
        for _ in range(hosts):
            fleet.start_host()
        fleet.all_up()
    except BaseException:
        fleet.close()
        raise
    return fleet


def _shards(ids: int) -> set[int]:
    return {shard_of(f"w{number}", SHARDS) for number in range(ids)}


def _pause_s(own: list[Instance], since_s: float, until_s: float) -> float:
    """Return the longest time in which an entity handled no message."""
    return longest_gap_s((at_s for one in own for at_s in one.handled_at), since_s, until_s)


def _check(samples: Samples, fleet: Fleet, metric: str) -> None:
    """Count overlapping entities, and confirm that the checker detects an injected overlap."""
    fleet.steps.read()
    found = fleet.steps.coexisting()
    samples.add(metric, len(found))
    for older, younger in found[:3]:
        samples.note(metric, f"{older.subject}: {older.name} and {younger.name}")
    if not fleet.steps.detects_injected_overlap():
        samples.fail("the checker missed an injected overlap", metric)


def rolling(
    directory: Path,
    *,
    hosts: int,
    ids: int,
    per_s: float,
    restarts: int,
    share: float,
    timings: tuple[str, ...],
    samples: Samples,
    advance: Callable[[], None],
) -> None:
    """Replace each host in turn under load, starting the new one before the old one leaves.

    The next replacement waits until the new host has `share` of an even share of the shards. The
    client asks at `per_s`, and the hosts together add a tenth of that.
    """
    with _fleet(directory, hosts, timings) as fleet:
        answers = list[dict[str, Any]]()
        own_per_s = per_s * HOSTS_ASK / hosts
        fleet.first.ask("load", ids=ids, per_s=per_s)
        for number, host in enumerate(fleet.hosts, 1):
            host.ask("load", ids=ids, per_s=own_per_s, first=number * NUMBERS_EACH)
        time.sleep(WARM_S)
        fleet.settle(shards=len(_shards(ids)))
        enough = max(1, int(share * len(_shards(ids)) / hosts))
        begun_s = boottime_s()
        for number, old in enumerate(fleet.hosts[:restarts], hosts + 1):
            new = fleet.start_host()
            new.ask("load", ids=ids, per_s=own_per_s, first=number * NUMBERS_EACH)
            fleet.all_up()
            answers.append(old.ask("end_load"))
            fleet.leave(old)
            _wait_for_share(fleet, new, enough)
            advance()
        time.sleep(REST_S)
        until_s = boottime_s()
        answers += [host.ask("end_load") for host in (fleet.first, *fleet.hosts)]
        _record_rolling(samples, fleet, answers, (begun_s, until_s))
        client = answers[restarts]
        asked = sum(one["asked"] for one in answers)
        samples.note(
            "rolling_restart_lost",
            f"{hosts} nodes, {restarts} restarts, {ids} ids; {asked} asks, "
            f"{asked - client['asked']} of them from the hosts",
        )
        samples.add("rolling_restart_hosts", client["fewest_hosts"])
        if client["fewest_hosts"] < hosts:
            samples.fail(f"fewer than {hosts} hosts were up", "rolling_restart_hosts")
        samples.add("rolling_restart_asks_per_s", client["per_s"])
        samples.note(
            "rolling_restart_asks_per_s",
            f"{per_s:g} wanted; late by {client['late_s']:.2g} s at most",
        )


def _wait_for_share(fleet: Fleet, new: Node, enough: int) -> None:
    what = f"{new.name} has at least {enough} shards"
    fleet.wait(what, lambda: len(new.shards("walker")) >= enough, 60.0)
    time.sleep(REST_S)


def _record_rolling(
    samples: Samples,
    fleet: Fleet,
    answers: list[dict[str, Any]],
    during: tuple[float, float],
) -> None:
    lives = fleet.lives()
    times = Counter(one.number for one in fleet.steps.handled)
    lost = sum(one["asked"] - one["answered"] for one in answers)
    samples.add("rolling_restart_lost", lost)
    for one in answers:
        if one["unanswered"]:
            samples.note("rolling_restart_lost", f"{one['unanswered']} {one['examples']}")
    unhandled = sum(
        number not in times
        for one in answers
        for number in range(one["first"], one["first"] + one["asked"])
    )
    if unhandled > lost:
        samples.fail(f"{unhandled} asks were never handled", "rolling_restart_lost")
    samples.add("rolling_restart_handled_twice", sum(many > 1 for many in times.values()))
    still = {entity: _pause_s(own, *during) for entity, own in lives.items()}
    samples.add("rolling_restart_pause_s", max(still.values()))
    samples.add("rolling_restart_slowest_ask_s", max(one["slowest_s"] or 0.0 for one in answers))
    moves = sum(len(own) - 1 for own in lives.values())
    samples.note("rolling_restart_pause_s", f"{moves} entity moves")
    _check(samples, fleet, "rolling_restart_overlaps")


def kill9(
    directory: Path,
    *,
    hosts: int,
    ids: int,
    per_s: float,
    rounds: int,
    samples: Samples,
    advance: Callable[[], None],
) -> None:
    """Kill and replace one host per round, the coordinator's in every other round."""
    with _fleet(directory, hosts) as fleet:
        fleet.first.ask("load", ids=ids, per_s=per_s)
        for number in range(rounds):
            time.sleep(WARM_S)
            fleet.settle(shards=len(_shards(ids)))
            coordinator = fleet.coordinator()
            victims = [host for host in fleet.hosts if (host.address == coordinator) != number % 2]
            quiet_s = boottime_s()
            time.sleep(WATCHED_S)
            at_s = fleet.kill(victims[0])
            time.sleep(WATCHED_S)
            _record_kill(samples, fleet, victims[0], (quiet_s, at_s))
            fleet.start_host()
            advance()
        answer = fleet.first.ask("end_load")
        note = f"{ids} ids, each asked every {ids / per_s * 1000:.0f} ms"
        for metric in ("kill9_others_pause_s", "kill9_undisturbed_pause_s"):
            samples.note(metric, f"{note} (included)")
        lost = answer["asked"] - answer["answered"]
        samples.note("kill9_entity_gap_s", f"{note}; {lost} of {answer['asked']} asks failed")
        _check(samples, fleet, "kill9_overlaps")


def _record_kill(samples: Samples, fleet: Fleet, victim: Node, times: tuple[float, float]) -> None:
    quiet_s, at_s = times
    lives = fleet.lives()
    hosts = {name: [one.node for one in own if one.steps[0] <= at_s] for name, own in lives.items()}
    its = {name for name, nodes in hosts.items() if nodes[-1:] == [victim.address]}
    if not its:
        raise NotMeasuredError(f"failed: {victim.name} had no entity")

    def recovered_at_s() -> float | None:
        current, firsts = fleet.lives(), []
        for name in its:
            elsewhere = (one for one in current[name] if one.node != victim.address)
            times_s = (s for one in elsewhere for s in one.handled_at if s >= at_s)
            firsts.append(min(times_s, default=math.inf))
        return None if math.inf in firsts else max(firsts)

    last_s = fleet.wait(f"the entities of {victim.name} recover", recovered_at_s)
    others = [own for name, own in lives.items() if name not in its]
    samples.add("kill9_entity_gap_s", last_s - at_s)
    samples.add(
        "kill9_others_pause_s",
        max(_pause_s(own, at_s, at_s + WATCHED_S) for own in others),
    )
    samples.add(
        "kill9_undisturbed_pause_s",
        max(_pause_s(own, quiet_s, at_s) for own in lives.values()),
    )


def lease_loss(
    directory: Path,
    *,
    hosts: int,
    ids: int,
    per_s: float,
    new_ids: int,
    ttl_s: float,
    lost_s: float,
    timings: tuple[str, ...],
    samples: Samples,
) -> None:
    """Lock the store until the coordinator has been without its lease for `lost_s`."""
    store = SqliteFile(directory / "leases.db")
    flags = ("--lease", store.url, "--lease-ttl-s", f"{ttl_s:g}")
    known = _shards(ids)
    new = islice((f"w{n}" for n in count(ids) if shard_of(f"w{n}", SHARDS) not in known), new_ids)
    with _fleet(directory, hosts, (*flags, *timings)) as fleet:
        client = fleet.first
        client.ask("load", ids=ids, per_s=per_s)
        time.sleep(WARM_S)
        fleet.settle(shards=len(known))
        begun_s = boottime_s()
        with store.outage():
            time.sleep(ttl_s)
            time.sleep(REST_S)
            client.ask("ask_each", ids=list(new), first=1_000_000_000)
            time.sleep(lost_s - REST_S)
            explained = [host.ask("state")["walker"]["explain"] for host in fleet.hosts]
            back_s = boottime_s()
        served = client.ask("answers", ANSWERS_S)
        time.sleep(REST_S)
        until_s = boottime_s()
        answer = client.ask("end_load")
        lives = {name: own for name, own in fleet.lives().items() if int(name[1:]) < ids}
    lost = answer["asked"] - answer["answered"]
    samples.add("lease_loss_failed_asks", lost)
    samples.note(
        "lease_loss_failed_asks",
        f"{answer['asked']} asks; ttl {ttl_s:g} s, lost for {lost_s:g} s of an outage of "
        f"{back_s - begun_s:.1f} s",
    )
    if lost:
        samples.note("lease_loss_failed_asks", f"{answer['unanswered']} {answer['examples']}")
    still = max(_pause_s(own, begun_s, until_s) for own in lives.values())
    samples.add("lease_loss_pause_s", still)
    samples.note("lease_loss_pause_s", f"each asked every {ids / per_s * 1000:.0f} ms")
    answered: list[float] = served["answered"]
    early = sum(at_s < back_s for at_s in answered)
    samples.add("lease_loss_new_served_early", early)
    if early:
        samples.note("lease_loss_new_served_early", " | ".join(explained))
    samples.add("lease_loss_new_unserved", new_ids - len(answered))
    samples.note("lease_loss_new_unserved", f"{new_ids} asks")
    if served["failures"]:
        samples.note("lease_loss_new_unserved", "; ".join(served["failures"][:3]))
    if answered:
        samples.add("lease_loss_new_after_s", max(answered) - back_s)
