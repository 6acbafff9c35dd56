"""A member's report about itself. Its size and the time to build it are bounded.

Times are ages in seconds, because the members' clocks differ. A field that a later release adds
needs a default, as in any message.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple

from node.base.addresses import is_wildcard, parse_address
from node.operations.reports.backlog import Backlog, FailingRow, TotalRow, stopped_work
from node.operations.reports.busy import Busy, busy_here
from node.operations.reports.failures import KINDS_MAX
from node.operations.reports.monitor import BLOCKERS_MAX, Monitor
from node.operations.reports.texts import PATH_MAX, error_class, short, unquoted
from node.operations.work.stopped_projections import stopped_projections
from node.serialization.messages import message
from node.services.limits.status import Status, statuses
from sharding.settings import COORDINATOR_PREFIX

if TYPE_CHECKING:
    from node.operations.reports.sources import Sources
    from node.operations.reports.vacancies import Streak

ROWS_MAX = 250  # singletons, and sharded types
ROW_BYTES = 8_192  # the share of a frame that each row gets, so that a report always fits
MAILBOXES_MAX = 10
FAILURES_MAX = 20
BLOCKS_MAX = 10
RECENT_S = 60.0
SLOW_HANDLERS_MAX = 10
SLOW_HANDLER_S = 45.0
NAME_MAX = 80  # of a task or an exception class
WARNING_TEXT_MAX = 600  # the remedy comes last


class LeaseRow(NamedTuple):
    """A singleton's lease as one member sees it."""

    holder: str | None
    token: str | None
    valid_for_s: float | None  # None unless this member holds it
    at_risk: bool
    store_answers: bool | None


class SingletonRow(NamedTuple):
    """A singleton or shard coordinator as one member sees it."""

    name: str
    state: str
    host: str | None
    expects_host: bool
    explain: str
    running_for_s: float | None
    lease: LeaseRow | None


class CoordinatorRow(NamedTuple):
    """One member's evidence of a shard coordinator's absence; see
    `node.operations.reports.vacancies`."""

    name: str
    ran_ago_s: float  # since it ran here, or any member departed
    wanted_s: float  # for how long some member has been meant to run it
    candidate_s: float  # for how long this member has tried to start it
    timeout_s: float  # the longest timeout that a normal failover waits for


class StreakRow(NamedTuple):
    """A singleton's failures in a row. `during` and the class `error` describe the last."""

    during: str
    error: str
    repeats: int
    span_s: float


class VacancyRow(NamedTuple):
    """One member's evidence that a singleton does no work. It begins like a `CoordinatorRow`."""

    name: str
    ran_ago_s: float
    wanted_s: float
    candidate_s: float
    timeout_s: float
    starting_s: float  # for how long this member has hosted it without a started actor
    lease_wait_s: float | None  # until the lease that this member waits for expires
    last_failure: StreakRow | None  # while it is starting
    failing_task: StreakRow | None


class ShardsRow(NamedTuple):
    """One member's part of a sharded type."""

    name: str
    shard_count: int
    shards: int
    entities: int
    buffered: int
    explain: str


class MailboxRow(NamedTuple):
    """A mailbox that is not empty."""

    path: str
    depth: int


class DeadLetterRow(NamedTuple):
    """The recent dead letters of one class, recipient and reason."""

    ago_s: float
    message: str
    recipient: str
    why: str
    repeats: int


class FailoverRow(NamedTuple):
    """A failover that ended on the member; see `node.operations.reports.failovers`."""

    number: int
    ago_s: float
    name: str
    shards: int
    former: str
    cause: str
    took_s: float
    entities: int = 0


class LossRow(NamedTuple):
    """A member that was lost; see `node.operations.reports.losses`. `uid` tells its processes
    apart."""

    address: str
    uid: str
    name: str
    cause: str
    ago_s: float


class FailureRow(NamedTuple):
    """The exceptions of one class, from one type of actor and message. It has no error text."""

    actors: str
    during: str
    error: str
    repeats: int
    last_minute: int
    ago_s: float
    paths: tuple[str, ...]  # of the actors that failed last


class BlockRow(NamedTuple):
    """The times that one handler has blocked the event loop. `path` is the actor that did last."""

    handler: str
    path: str
    repeats: int
    longest_s: float
    ago_s: float


class SlowHandlerRow(NamedTuple):
    """The slow runs of one handler that have not ended. `path` and `running_s` are the oldest's."""

    handler: str
    runs: int
    path: str
    running_s: float


class WarningRow(NamedTuple):
    """A method or class that may give wrong results, and the remedy."""

    subject: str
    text: str


class ProjectionRow(NamedTuple):
    """A projection that runs on the member. `error` is the class of its current exception."""

    name: str
    source: str
    lag_s: float
    has_caught_up: bool
    failures: int
    error: str


class Totals(NamedTuple):
    """What a member has counted before it cut the lists of its report."""

    failures_last_minute: int
    failures: int  # this and the following count the rows of the field with the same name
    blocks: int
    limits: int
    forgotten: tuple[str, ...]  # the fields of which the member itself may have dropped rows


@message("tenure.report")
class Report:
    """The reply to a `ReportRequest`. Counts are totals since the member started."""

    uptime_s: float
    ready: bool
    reason: str
    actors: int
    handled: int
    ask_counts: tuple[int, ...]  # by the bounds of `ASK_BOUNDS_S`
    ask_timeouts: int
    dead_letter_count: int
    singletons: tuple[SingletonRow, ...]
    sharded: tuple[ShardsRow, ...]
    is_truncated: bool
    mailboxes: tuple[MailboxRow, ...]
    dead_letters: tuple[DeadLetterRow, ...]
    failovers: tuple[FailoverRow, ...]
    failure_count: int = 0
    failures: tuple[FailureRow, ...] = ()
    journal_problem: str = ""
    lease_store_problem: str = ""
    work: tuple[TotalRow, ...] = ()
    failing_work: tuple[FailingRow, ...] = ()
    projections: tuple[ProjectionRow, ...] = ()
    blocks: tuple[BlockRow, ...] = ()
    warnings: tuple[WarningRow, ...] = ()
    warning_count: int = 0
    saturation: float | None = None
    saturated_by: str = ""
    refused_calls: int = 0
    busy: Busy | None = None
    timers_held_s: float = 0.0
    limits: tuple[Status, ...] = ()
    stalls: int = 0
    coordinators: tuple[CoordinatorRow, ...] = ()
    vacancies: tuple[VacancyRow, ...] = ()
    journal_failing_s: float = 0.0
    slow_handlers: tuple[SlowHandlerRow, ...] = ()
    losses: tuple[LossRow, ...] = ()
    http: str = ""  # the `HOST:PORT` of its dashboard, if that is known
    stopped_work: tuple[FailingRow, ...] = ()
    totals: Totals | None = None  # release 0.14 sends none

    # Otherwise this release and 0.14 would each take a field of the other for a renamed one.
    __former_fields__: ClassVar[dict[str, str | None]] = {"revision": None}


def build_report(monitor: Monitor, sources: Sources, backlog: Backlog) -> Report:
    """Describe this member."""
    runtime, core = sources.runtime, sources.core
    now, meters = runtime.clock(), runtime.meters
    rows_max = min(ROWS_MAX, sources.settings.frame_bytes_max // ROW_BYTES)
    ready, reason = sources.ready()
    persistence = sources.persistence()
    asks = zip(meters.local_asks.counts, meters.remote_asks.counts, strict=True)
    saturation = runtime.admission.saturation()
    cause = max(saturation, key=saturation.__getitem__)
    limits = statuses(persistence)
    return Report(
        uptime_s=now - monitor.started_at,
        ready=ready,
        reason=_explanation(reason),
        actors=runtime.actor_count,
        handled=meters.handled,
        ask_counts=tuple(local + remote for local, remote in asks),
        ask_timeouts=meters.ask_timeouts,
        dead_letter_count=sum(monitor.dead_letter_counts().values()),
        singletons=tuple(_singleton(sources, name) for name in sorted(core.singletons)[:rows_max]),
        sharded=tuple(_shards(sources, name) for name in sorted(core.regions)[:rows_max]),
        is_truncated=max(len(core.singletons), len(core.regions)) > rows_max,
        mailboxes=tuple(
            MailboxRow(short(cell.path, PATH_MAX), cell.waiting_count)
            for cell in monitor.waiting()[:MAILBOXES_MAX]
        ),
        dead_letters=tuple(
            DeadLetterRow(now - at, short(kind), short(recipient), why.name.lower(), repeats)
            for (kind, recipient, why), (at, repeats) in monitor.dead_letters.items()
        ),
        failovers=tuple(
            FailoverRow(each.number, now - each.at, *each[2:]) for each in monitor.failovers.recent
        ),
        failure_count=monitor.failures.count,
        failures=_failures(monitor, now, min(FAILURES_MAX, rows_max // 2)),
        journal_failing_s=persistence.client.failing_s if persistence else 0.0,
        journal_problem=_explanation(persistence.problem if persistence else ""),
        lease_store_problem=_explanation(sources.lease_store_problem()),
        work=backlog.totals,
        failing_work=backlog.failing[: rows_max // 2],
        projections=tuple(map(_projection, sources.cluster.projections.state()[:rows_max])),
        blocks=_blocks(monitor, now)[: min(BLOCKS_MAX, max(1, rows_max // 4))],
        warnings=tuple(
            WarningRow(short(subject), short(text, WARNING_TEXT_MAX))
            for subject, text in islice(runtime.diagnostics.warnings, max(1, rows_max // 2))
        ),
        warning_count=len(runtime.diagnostics.warnings),
        saturation=saturation[cause],
        saturated_by=cause,
        refused_calls=sum(runtime.counters.get(f"calls refused: {each}", 0) for each in saturation),
        busy=busy_here(runtime.figures, now, rows_max // 2),
        timers_held_s=runtime.held_s(),
        limits=tuple(limits[:rows_max]),
        stalls=sources.stalls.count(),
        coordinators=tuple(
            _coordinator(sources, name)
            for name in sorted(core.singletons)[:rows_max]
            if name.startswith(COORDINATOR_PREFIX)
        ),
        vacancies=tuple(_vacancy(sources, name) for name in sorted(core.singletons)[:rows_max]),
        slow_handlers=_slow_handlers(sources)[: min(SLOW_HANDLERS_MAX, rows_max)],
        losses=loss_rows(sources)[-max(1, rows_max // 2) :],
        http=_http_address(sources),
        stopped_work=tuple(islice(_stopped_work(sources), max(1, rows_max // 4))),
        totals=_totals(monitor, now, len(limits)),
    )


def _totals(monitor: Monitor, now: float, limits: int) -> Totals:
    kinds, blocks = len(monitor.failures.kinds), len(monitor.blocks)
    is_full = {"failures": kinds >= KINDS_MAX, "blocks": blocks >= BLOCKERS_MAX}
    forgotten = tuple(name for name in is_full if is_full[name])
    return Totals(monitor.failures.rate.last_minute(now), kinds, blocks, limits, forgotten)


def block_urgency(row: BlockRow) -> tuple[bool, float, float]:
    """Return the key that sorts the longest of the recent blocks first, and then the latest."""
    is_old = row.ago_s >= RECENT_S
    return is_old, 0.0 if is_old else -row.longest_s, row.ago_s


def _blocks(monitor: Monitor, now: float) -> tuple[BlockRow, ...]:
    rows = (
        BlockRow(short(handler), short(path, PATH_MAX), repeats, longest_s, now - at)
        for (_, handler), (path, repeats, longest_s, at) in monitor.blocks.items()
    )
    return tuple(sorted(rows, key=block_urgency))


def loss_rows(sources: Sources) -> tuple[LossRow, ...]:
    """Return the recent losses that this member has seen, oldest first."""
    now = sources.runtime.clock()
    return tuple(
        LossRow(node.address, str(node.uid), short(name), cause, now - at)
        for node, name, cause, at in sources.losses.recent()
    )


def _http_address(sources: Sources) -> str:
    if (address := sources.settings.http) is None:
        return ""
    host, port = parse_address("http", address)
    if port == 0:  # the kernel has chosen one
        return ""
    return sources.cluster.self_id._replace(port=port).address if is_wildcard(host) else address


def _slow_handlers(sources: Sources) -> tuple[SlowHandlerRow, ...]:
    """Return the oldest first."""
    persistence = sources.persistence()
    running = persistence.slow_handlers.running() if persistence else ()
    slow = [each for each in running if each.running_s >= SLOW_HANDLER_S]
    rows: dict[str, SlowHandlerRow] = {}
    for cell, name, running_s in sorted(slow, key=lambda each: -each.running_s):
        row = rows.get(name) or SlowHandlerRow(
            short(name), 0, short(cell.path, PATH_MAX), running_s
        )
        rows[name] = row._replace(runs=row.runs + 1)
    return tuple(rows.values())


def _coordinator(sources: Sources, name: str) -> CoordinatorRow:
    timeouts_s = [sources.settings.hand_over_timeout_s]
    if (lease := sources.leases.leases.get(name)) is not None:
        timeouts_s += (lease.settings.ttl_s, sources.settings.acquire_retry_interval_s)
        if lease.record is not None:  # The former holder may have had a longer TTL.
            timeouts_s.append(lease.record.ttl_s)
    return CoordinatorRow(name, *sources.vacancies.ages(name), float(max(timeouts_s)))


def _vacancy(sources: Sources, name: str) -> VacancyRow:
    vacancies = sources.vacancies
    return VacancyRow(
        *_coordinator(sources, name),
        starting_s=vacancies.starting_s(name),
        lease_wait_s=sources.leases.wait_s(name),
        last_failure=_streak(vacancies.last_failure(name)),
        failing_task=_streak(vacancies.failing_task(name)),
    )


def _streak(found: Streak | None) -> StreakRow | None:
    if found is None:
        return None
    during, error = short(found.during, NAME_MAX), short(found.error, NAME_MAX)
    return StreakRow(during, error, found.count, found.last_at - found.first_at)


def _explanation(text: str) -> str:
    """The member that shows a report may not know the exception classes that it quotes."""
    return short(unquoted(text))


def _projection(row: dict[str, Any]) -> ProjectionRow:
    values = {key: row[key] for key in ProjectionRow._fields}
    return ProjectionRow(**values)._replace(error=error_class(row["error"]))


def _stopped_work(sources: Sources) -> Iterator[FailingRow]:
    for row in stopped_projections(sources.cluster.projections, is_private=False):
        yield FailingRow(row["path"], row["kind"], row["key"], 1, row["failures"], row["error"])
    yield from stopped_work(sources.persistence())


def _failures(monitor: Monitor, now: float, limit: int) -> tuple[FailureRow, ...]:
    """Choose the kinds with the most failures in the last minute, and then the latest."""
    newest_first = reversed(monitor.failures.kinds.items())
    kinds = sorted(newest_first, key=lambda item: -item[1].rate.last_minute(now))
    return tuple(
        FailureRow(
            short(actors),
            short(during),
            short(error),
            kind.count,
            kind.rate.last_minute(now),
            now - kind.at,
            tuple(short(path, PATH_MAX) for path in kind.paths),
        )
        for (actors, during, error), kind in kinds[:limit]
    )


def _singleton(sources: Sources, name: str) -> SingletonRow:
    machine, lease = sources.core.singletons[name], sources.leases.leases.get(name)
    state, explain = sources.cluster.explain_singleton(name)
    running_for_s = (
        sources.runtime.gate.clock() - machine.started_at if machine.running_attempt else None
    )
    row = None
    if lease is not None:
        record, is_held = lease.record, lease.check_alive()
        token = lease.token if is_held else None if record is None else record.token
        row = LeaseRow(
            holder=None if record is None or record.free else short(record.owner),
            token=None if token is None else str(token),
            valid_for_s=lease.remaining_s() if is_held else None,
            at_risk=lease.is_at_risk,
            store_answers=lease.store_answers,
        )
    host = machine.host.address if machine.host else None
    explain = _explanation(explain)
    return SingletonRow(name, state, host, machine.expects_host, explain, running_for_s, row)


def _shards(sources: Sources, name: str) -> ShardsRow:
    machine, region = sources.core.regions[name], sources.regions.by_type[name]
    words = [machine.explain(), *region.lifecycle.troubles()]
    coordinator = sources.core.coordinators.get(name)
    singleton = sources.core.singletons.get(COORDINATOR_PREFIX + name)
    if coordinator is not None and singleton is not None and singleton.running_attempt:
        words = [coordinator.explain(sources.runtime.gate.clock()), *words[1:]]
    shards, entities = len(machine.owned()), region.lifecycle.entity_count
    return ShardsRow(
        name, region.count, shards, entities, region.buffer.count, _explanation("; ".join(words))
    )
