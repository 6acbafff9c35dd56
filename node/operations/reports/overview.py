"""Merge the members' reports and the local view into the document that the dashboard shows.

A report older than `STALE_S` is never taken as evidence that something runs now.
"""

from __future__ import annotations

import asyncio
import math
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any

from gossip.membership import Status
from node.actors.reporting.meters import ASK_BOUNDS_S
from node.operations.reports.absences import (
    after_departure,
    find_absences,
    furthest,
    singleton_rows,
)
from node.operations.reports.busy import busy_in_cluster
from node.operations.reports.collector import Collector, Peer
from node.operations.reports.losses import LOSSES_MAX
from node.operations.reports.problems import find_problems
from node.operations.reports.report import (
    ROWS_MAX,
    LeaseRow,
    LossRow,
    Report,
    ShardsRow,
    SingletonRow,
    block_urgency,
    loss_rows,
)
from node.services.limits.status import urgency
from node.settings.model import LEVELS
from sharding.settings import COORDINATOR_PREFIX
from singleton.state import State

if TYPE_CHECKING:
    from gossip.membership import Member, NodeId
    from node.operations.reporter import Reporter

STALE_S = 3.0  # The totals omit a member whose last report is older.
LATE_S = 2.0
POLL_S = 0.5
LISTED_MAX = 10  # mailboxes, dead letters and blocking handlers
FAILURES_MAX, EXAMPLES_MAX = 20, 3
UNKNOWN, NOT_RUNNING = "unknown", "not running"

Json = dict[str, Any]


class Overview:
    """The whole cluster as one member can see it."""

    def __init__(self, reporter: Reporter, collector: Collector | None = None) -> None:
        self._sources = reporter.sources
        self._troubled_s = reporter.failovers.troubled_s
        self._collector = collector or Collector(reporter)

    async def read(self) -> Json:
        """Refresh the reports, and return the document. It waits less than a second."""
        await self._collector.refresh()
        sources, peers = self._sources, self._collector.peers
        settings, view, now = sources.settings, sources.cluster.view, sources.runtime.clock()
        state, members = sources.cluster.state(), () if view is None else view.members
        down = {member.id for member in members if member.status >= Status.DOWN}
        present = {sources.cluster.self_id, *(member.id for member in members)} - down
        fresh = self._fresh_reports(present, now)
        rows: list[Json] = [
            _member(row, member, peers.get(member.id, Peer()), now)
            | {"troubled_s": self._troubled_s(member.id)}
            for row, member in zip(state["members"], members, strict=True)
        ]
        silent = {row["address"] for row in rows if row["report"] != "fresh"}
        reports = {address: report for address, (_, report) in fresh.items()}
        is_complete = len(fresh) == len(present)
        singletons = _singletons(fresh, silent, is_complete)
        failing = sorted(_rows(fresh, "failing_work"), key=lambda row: -row["failures"])
        warnings, failures = _warnings(fresh), _failures(fresh)
        busy = dict.fromkeys(silent) | {address: each.busy for address, (_, each) in fresh.items()}
        problems = find_problems(reports, is_complete=is_complete)
        level = 2 if settings.leases_singletons else int(settings.strategy() is not None)
        return {
            **{key: state[key] for key in ("cluster", "self", "leader", "converged", "explain")},
            "protection": LEVELS[level],
            "downing": {key: state["downing"][key] for key in ("strategy", "explain", "warnings")},
            "links": state["links"][:LISTED_MAX],
            "members": rows,
            "lost": _lost(loss_rows(sources), fresh),
            "singletons": singletons[:ROWS_MAX],
            "sharded": _sharded(fresh, singletons, self._unreported_shards(set(fresh)))[:ROWS_MAX],
            "truncated": len(singletons) > ROWS_MAX
            or any(report.is_truncated for _, report in fresh.values()),
            "mailboxes": sorted(_rows(fresh, "mailboxes"), key=lambda row: -row["depth"])[
                :LISTED_MAX
            ],
            "dead_letters": _first(fresh, "dead_letters", lambda row: row.ago_s),
            "blocks": _first(fresh, "blocks", block_urgency),
            "warnings": warnings[:ROWS_MAX],
            "has_more_warnings": len(warnings) > ROWS_MAX
            or any(report.warning_count > len(report.warnings) for _, report in fresh.values()),
            "failovers": sorted(self._failovers(now), key=lambda row: row["ago_s"]),
            "failures": _most_frequent(failures),
            "failures_last_minute": sum(map(_failures_last_minute, reports.values())),
            "busy": busy_in_cluster(busy),
            "work": _work(fresh),
            "failing_work": failing[:FAILURES_MAX],
            "projections": sorted(_rows(fresh, "projections"), key=lambda row: row["name"]),
            "limits": _limits(reports),
            "totals": {
                "failures": _failure_total(reports, len(failures)),
                "blocks": _total(reports, "blocks"),
                "limits": _total(reports, "limits"),
                "links": {"count": len(state["links"]), "is_exact": True},
            },
            "stores": [*_outage(fresh, "journal"), *_outage(fresh, "lease_store")],
            "problems": [each._asdict() for each in problems],
        }

    async def problems(self) -> Json:
        """Return the `problems`, and the `omitted` members. One that stalls gets `LATE_S` more."""
        clock = self._sources.runtime.clock
        until = clock() + LATE_S
        while True:
            found = await self.read()
            omitted = [row for row in found["members"] if row["report"] != "fresh"]
            is_awaited = any(row["reachable"] and row["status"] == "up" for row in omitted)
            if not is_awaited or clock() >= until:
                addresses = [row["address"] for row in omitted]
                return {"problems": found["problems"], "omitted": addresses}
            await asyncio.sleep(POLL_S)

    def _fresh_reports(self, present: set[NodeId], now: float) -> Fresh:
        """Return the reports that count as evidence: the recent ones of `present` members."""
        departed_s = self._sources.vacancies.departed_s
        return {
            node.address: (now - peer.received_at, after_departure(peer.report, departed_s))
            for node, peer in self._collector.peers.items()
            if peer.report is not None and now - peer.received_at < STALE_S and node in present
        }

    def _unreported_shards(self, reported: set[str]) -> dict[str, dict[str, int]]:
        """Count the shards that the local regions believe to be on members without a report."""
        view = self._sources.cluster.view
        silent = {m.id for m in (view.members if view else ()) if m.id.address not in reported}
        found: dict[str, dict[str, int]] = {}
        for name, machine in self._sources.core.regions.items() if silent else ():
            counts = found[name] = {}
            for node in machine.homes().values():
                if node in silent:
                    counts[node.address] = counts.get(node.address, 0) + 1
        return found

    def _failovers(self, now: float) -> Iterator[Json]:
        for (node, _), (at, row) in self._collector.failovers.items():
            yield {**row._asdict(), "ago_s": now - at, "member": node.address}


Fresh = dict[str, tuple[float, Report]]  # by address, with the report's age


def _member(row: Json, member: Member, peer: Peer, now: float) -> Json:
    report, age_s = peer.report, now - peer.received_at
    row = {key: value for key, value in row.items() if key != "types"}
    if report is None:
        return row | {"report": "missing"}
    is_fresh = age_s < STALE_S and member.status < Status.DOWN
    return row | {
        "report": "fresh" if is_fresh else "stale",
        "age_s": age_s,
        "uptime_s": report.uptime_s,
        "http": report.http,
        "ready": report.ready,
        "reason": report.reason,
        "actors": report.actors,
        "saturation": report.saturation,
        "saturated_by": report.saturated_by,
        "timers_held_s": report.timers_held_s,
        "dead_letters": report.dead_letter_count,
        "failures": report.failure_count,
        "rates": _rates(peer.previous, report) if is_fresh and peer.previous else None,
    }


def _lost(own: tuple[LossRow, ...], fresh: Fresh) -> list[Json]:
    """Add the others' losses, because a restarted member has not seen that of its predecessor."""
    reported = (
        row._replace(ago_s=row.ago_s + age_s)
        for age_s, report in fresh.values()
        for row in report.losses
    )
    oldest_first = sorted([*own, *reported], key=lambda row: -row.ago_s)
    losses: dict[tuple[str, str], Json] = {}
    for row in oldest_first:
        losses.setdefault((row.address, row.uid), row._asdict())
    return list(losses.values())[-LOSSES_MAX:]


def _rates(before: Report, after: Report) -> Json:
    """Return the rates per second between two reports, and a bound for the ask latency."""
    span_s = after.uptime_s - before.uptime_s
    asks = [new - old for new, old in zip(after.ask_counts, before.ask_counts, strict=False)]
    return {
        "messages": (after.handled - before.handled) / span_s,
        "asks": sum(asks) / span_s,
        "timeouts": (after.ask_timeouts - before.ask_timeouts) / span_s,
        "dead_letters": (after.dead_letter_count - before.dead_letter_count) / span_s,
        "failures": (after.failure_count - before.failure_count) / span_s,
        "refused": (after.refused_calls - before.refused_calls) / span_s,
        "ask_p99_s": _bound_of(asks, 0.99),
    }


def _bound_of(counts: list[int], share: float) -> float | None:
    """Return the upper bound of the bucket that contains a quantile, if it has one."""
    left = sum(counts) * share
    for count, bound in zip(counts, ASK_BOUNDS_S, strict=False):
        left -= count
        if count and left <= 0:
            return bound
    return None


def _singletons(fresh: Fresh, silent: set[str], is_complete: bool) -> list[Json]:
    reports = {address: report for address, (_, report) in fresh.items()}
    absences = find_absences(reports, is_complete=is_complete)
    waits_s, failing = {}, set()
    for age_s, report in fresh.values():
        for row in report.vacancies:
            if row.lease_wait_s is not None:
                waits_s[row.name] = max(0.0, row.lease_wait_s - age_s)
            if row.failing_task is not None:
                failing.add(row.name)
    return [
        _singleton(name, seen, silent)
        | {
            "absent_s": absences[name].absent_s if name in absences else None,
            "lease_wait_s": waits_s.get(name),
            "is_failing": name in failing,
        }
        for name, seen in sorted(singleton_rows(reports).items())
    ]


def _singleton(name: str, seen: list[tuple[str, SingletonRow]], silent: set[str]) -> Json:
    """Combine the members' rows. The first row is this member's, if it knows the singleton."""
    address, row = furthest(seen)
    running = [where for where, each in seen if each.state == State.RUNNING]
    state, host, explain = row.state, address, row.explain
    if state in (State.LATCHED, State.STANDBY):
        presumed = next((each.host for _, each in seen if each.host in silent), None)
        if presumed is None:
            # An elected member that is out of reach may well be running it.
            is_elected = any(each.expects_host for _, each in seen)
            state, host = UNKNOWN if is_elected else NOT_RUNNING, ""
        else:
            state, host = UNKNOWN, presumed
            address, explain = "", f"the members route to {presumed}, which does not report"
    elif len(running) > 1:
        address, explain = "", f"it runs on several members: {', '.join(running)}"
    leases = [each.lease for _, each in seen if each.lease is not None]
    return {
        "name": name,
        "state": state,
        "host": host or None,
        "instances": len(running),
        "running_for_s": row.running_for_s,
        "explain": explain,
        "explained_by": address or None,
        "lease": _lease(row.lease or leases[0]) if leases else None,
    }


def _lease(lease: LeaseRow) -> Json:
    is_endless = lease.valid_for_s == math.inf  # a custom backend; JSON has no infinity
    return (lease._replace(valid_for_s=None) if is_endless else lease)._asdict()


def _sharded(
    fresh: Fresh, singletons: list[Json], unreported: dict[str, dict[str, int]]
) -> list[Json]:
    seen: dict[str, dict[str, ShardsRow]] = {}
    for address, (_, report) in fresh.items():
        for row in report.sharded:
            seen.setdefault(row.name, {})[address] = row
    hosts = {each["name"]: each["host"] for each in singletons if each["instances"]}
    types = []
    for name, rows in sorted(seen.items()):
        coordinator = hosts.get(COORDINATOR_PREFIX + name)
        main = rows.get(coordinator or "") or next(iter(rows.values()))
        parts: list[Json] = [
            {"member": address, "shards": row.shards, "entities": row.entities}
            for address, row in rows.items()
        ]
        parts += (
            {"member": address, "shards": count, "entities": None}
            for address, count in unreported.get(name, {}).items()
        )
        types.append(
            {
                "name": name,
                "shard_count": main.shard_count,
                "coordinator": coordinator,
                "buffered": sum(row.buffered for row in rows.values()),
                "explain": main.explain,
                "members": sorted(parts, key=lambda part: part["member"]),
            }
        )
    return types


def _rows(fresh: Fresh, field: str) -> Iterator[Json]:
    for address, (_, report) in fresh.items():
        for row in getattr(report, field):
            yield {**row._asdict(), "member": address}


def _warnings(fresh: Fresh) -> list[Json]:
    members: dict[tuple[str, str], list[str]] = {}
    for row in _rows(fresh, "warnings"):
        members.setdefault((row["subject"], row["text"]), []).append(row["member"])
    return [
        {"subject": subject, "advice": text, "members": sorted(addresses)}
        for (subject, text), addresses in sorted(members.items())
    ]


def _work(fresh: Fresh) -> dict[str, Json]:
    totals: dict[str, Json] = {}
    for row in _rows(fresh, "work"):
        total = totals.setdefault(row["kind"], {"pending": 0, "failing": 0, "oldest_s": 0.0})
        total["pending"] += row["pending"]
        total["failing"] += row["failing"]
        total["oldest_s"] = max(total["oldest_s"], row["oldest_s"])
    return totals


def _first(fresh: Fresh, field: str, order: Callable[[Any], Any]) -> list[Json]:
    rows = [
        (row._replace(ago_s=row.ago_s + age_s), address)
        for address, (age_s, report) in fresh.items()
        for row in getattr(report, field)
    ]
    rows.sort(key=lambda each: order(each[0]))
    return [{**row._asdict(), "member": address} for row, address in rows[:LISTED_MAX]]


def _limits(reports: dict[str, Report]) -> list[Json]:
    rows = [(row, address) for address, report in reports.items() for row in report.limits]
    rows.sort(key=lambda each: urgency(each[0]))
    return [{**row._asdict(), "member": address} for row, address in rows]


def _row_count(report: Report, field: str) -> int:
    """Return how many rows a member had before it cut a list."""
    return getattr(report.totals, field) if report.totals else len(getattr(report, field))


def _is_counted(report: Report, field: str) -> bool:
    """Return whether `_row_count` is exact. A report without totals may have cut any list."""
    return field not in report.totals.forgotten if report.totals else not getattr(report, field)


def _total(reports: dict[str, Report], field: str) -> Json:
    """Count the rows of a list in which each row belongs to one member."""
    return {
        "count": sum(_row_count(report, field) for report in reports.values()),
        "is_exact": all(_is_counted(report, field) for report in reports.values()),
    }


def _failure_total(reports: dict[str, Report], reported: int) -> Json:
    """Count the kinds of failures. One that a member has left out may be that of another."""
    counts = [_row_count(report, "failures") for report in reports.values()]
    count = max([reported, *counts])
    left_out = sum(counts) - sum(len(report.failures) for report in reports.values())
    is_certain = count == reported + left_out
    return {"count": count, "is_exact": is_certain and _total(reports, "failures")["is_exact"]}


def _failures_last_minute(report: Report) -> int:
    if report.totals is None:
        return sum(row.last_minute for row in report.failures)
    return report.totals.failures_last_minute


def _most_frequent(kinds: list[Json]) -> list[Json]:
    """Choose by the failures of the last minute, and keep the most recent kind first."""
    chosen = sorted(kinds, key=lambda kind: -kind["last_minute"])[:FAILURES_MAX]
    return sorted(chosen, key=lambda kind: kind["ago_s"])


def _failures(fresh: Fresh) -> list[Json]:
    """Add up the members' rows of each kind, and put the most recent kind first."""
    rows = [
        (row.ago_s + age_s, address, row)
        for address, (age_s, report) in fresh.items()
        for row in report.failures
    ]
    kinds: dict[tuple[str, ...], Json] = {}
    for ago_s, address, row in sorted(rows):
        first = {"actors": row.actors, "during": row.during, "error": row.error, "ago_s": ago_s}
        empty = {"repeats": 0, "last_minute": 0, "examples": []}
        kind = kinds.setdefault((row.actors, row.during, row.error), first | empty)
        kind["repeats"] += row.repeats
        kind["last_minute"] += row.last_minute
        listed = {each["path"] for each in kind["examples"]}
        kind["examples"] += ({"path": p, "member": address} for p in row.paths if p not in listed)
        del kind["examples"][EXAMPLES_MAX:]
    return list(kinds.values())


def _outage(fresh: Fresh, store: str) -> Iterator[Json]:
    problems = {
        address: problem
        for address, (_, report) in fresh.items()
        if (problem := getattr(report, f"{store}_problem"))
    }
    if problems:
        yield {"store": store, "members": sorted(problems), "problem": problems[min(problems)]}
