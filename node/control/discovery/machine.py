"""Discovery through the lease store, as a pure state machine run by
`node.control.discovery.driver`.

A process without a cluster reads the record and passes its addresses to gossip. Once the record has
been unchanged for long enough, the process *claims* it with a compare-and-swap and bootstraps. A
claim keeps the previous cluster's id and addresses, so a claim that lands late, or whose writer
dies, harms no cluster.

Members keep the record up to date. A member that finds another cluster in it stops only on proof
that this cluster has run: the record names ours as replaced, or it is renewed. Otherwise the member
writes the record again. No decision compares the clocks of two hosts.

A name's first claim is refused if the store has a record of its `former_name`. The application
may only have been renamed, and would then run twice.

At the downing levels the record is also the cluster's lease. Singletons and entities run for
`outage_s` after a renewal, and another cluster must first see the record unchanged for longer than
that (docs/internals/membership.md).
"""

import math
from collections.abc import Callable
from dataclasses import dataclass, replace

from downing.events import RecordRenewed
from gossip.events import BootstrapRequested, ClusterRecorded, ClusterReplaced
from gossip.membership import MembershipView, NodeId, Status
from lease.record import LeaseRecord
from node.control.discovery.record import (
    MEMBERS_MAX,
    REPLACED_MAX,
    UNREADABLE,
    ClusterRecord,
    decode,
    encode,
)

LOOKING_INTERVAL_S = 0.5
WRITER_INTERVAL_S = 1.0
FULL_RATE_READERS = 4  # the members behind these read less often, which bounds the store's load
READS_PER_OUTAGE = 4  # at least; a member needs two reads to see that it has to renew the record
# Fractions of the TTL or of `period_s`. Each leaves time for the previous step to be repeated.
RENEW_PART = 1 / 5  # the first member renews the record
STEP_IN_PART = 1 / 3  # another member renews it
CLAIM_VALID_PART = 1 / 2  # a claim is repeated if it is unconfirmed, or still needed, by then
RETAKE_PART = 2 / 3  # a member overwrites another cluster's idle record, ahead of any claim
_ASK_OPERATOR = (
    "with run_without_store_s=inf the previous cluster may still be running: if it is not, run "
    "`tenure bootstrap`"
)


@dataclass(frozen=True, slots=True)
class ReadRecord:
    """Effect: read the record. The reply is `RecordFound` or `StoreFailed`."""


@dataclass(frozen=True, slots=True)
class WriteRecord:
    """Effect: compare and swap. The reply is `RecordWritten`, `RecordFound` or `StoreFailed`."""

    record: LeaseRecord
    if_version: str | None


@dataclass(frozen=True, slots=True)
class ReadFormerRecord:
    """Effect: read another name's record. The reply is `FormerRecordFound` or `StoreFailed`."""

    name: str


Request = ReadRecord | WriteRecord | ReadFormerRecord


@dataclass(frozen=True, slots=True)
class RefuseName:
    """Effect: exit, because the store has a record of the former name, and none of this one."""


@dataclass(frozen=True, slots=True)
class FormerRecordFound:
    """Event: the result of `ReadFormerRecord`."""

    exists: bool


@dataclass(frozen=True, slots=True)
class RecordFound:
    """Event: the result of a read, or of a write that conflicted."""

    stored: LeaseRecord | None


@dataclass(frozen=True, slots=True)
class RecordWritten:
    """Event: the write was applied."""

    stored: LeaseRecord


@dataclass(frozen=True, slots=True)
class StoreFailed:
    """Event: the outcome of the request is unknown."""

    why: str
    retry_after_s: float = 0.0


@dataclass(frozen=True, slots=True, kw_only=True)
class DiscoverySettings:
    """`settle_s` is the time that a running cluster gets to restore a missing record, or to reply
    through the seeds. `remembers_cluster` says that the state directory names members.

    `outage_s` is how long the cluster runs without the store, and `quiet_s` the time after which
    it has certainly stopped. Both may be infinite. At level none, `outage_s` is None.
    """

    name: str
    ttl_s: float
    settle_s: float
    former_name: str | None = None
    has_seeds: bool = False
    remembers_cluster: bool = False
    outage_s: float | None = None
    quiet_s: float = 0.0

    @property
    def wait_s(self) -> float:
        """How long a record with these settings must stay unchanged before it is replaced."""
        return max(self.ttl_s, self.quiet_s)

    @property
    def period_s(self) -> float:
        """The time within which the members try to renew the record several times."""
        return min(self.ttl_s, (self.outage_s or math.inf) / 2)


class DiscoveryMachine:
    """Finds, claims and renews one cluster's record, with at most one request in flight.

    `nonce` is unique to this process. `may_bootstrap(now)` is False while a running cluster
    replies. `may_be_downed()` is True while this member must not speak for its cluster. The effects
    are requests to the store and events for `NodeCore`.
    """

    def __init__(
        self,
        settings: DiscoverySettings,
        nonce: str,
        may_bootstrap: Callable[[float], bool],
        may_be_downed: Callable[[], bool],
    ) -> None:
        self.deadline = -math.inf
        self._settings = settings
        self._nonce = nonce
        self._may_bootstrap = may_bootstrap
        self._may_be_downed = may_be_downed
        self._out: list[object] = []
        self._view: MembershipView | None = None
        self._members: tuple[str, ...] = ()  # the addresses that we would record
        self._rank: int | None = None  # our place in `_members`' order; None while leaving
        self._writes = 0
        self._request: Request | None = None
        self._requested_at = -math.inf
        self._has_ended = False
        self._former_name = settings.former_name  # None once it cannot be this application's
        self._reported: ClusterRecorded | None = None
        # The latest observation.
        self._stored: LeaseRecord | None = None
        self._record: ClusterRecord | None = None
        self._observed_at: float | None = None  # None after a failure
        self._current_at = -math.inf  # the record had this version at that time or later
        self._unchanged_s = 0.0  # counts only the time in which we could read the record
        self._is_renewed = False  # its last change was a renewal by the same cluster
        self._has_failed = False
        self._expects_record = settings.remembers_cluster
        # What we know about our own cluster, or about the one that we have claimed.
        self._replaced: tuple[int, ...] = ()
        self._renewals = 0
        self._provisional_until: float | None = None
        self._is_forced = False  # an operator bootstrapped it, and it has not been recorded yet
        self._runs_until = math.inf if settings.outage_s is None else -math.inf
        self._promised_until = -math.inf  # earlier renewals forbid a replacement until then

    def handle(self, event: object, now: float) -> list[object]:
        """Handle the store's reply or a `MembershipView`."""
        if self._has_ended:
            return []
        match event:
            case MembershipView():
                self._view_changed(event, now)
            case RecordFound():
                was_read = isinstance(self._request, ReadRecord)
                self._observe(event.stored, now)
                self._decide(now, may_write=was_read)  # after a conflict, wait for the next read
            case RecordWritten():
                self._written(event.stored, now)
            case FormerRecordFound():
                self._former_found(event.exists, now)
            case StoreFailed():
                self._failed(event, now)
        return self._take_out()

    def tick(self, now: float) -> list[object]:
        """Read the record when that is due."""
        if now >= self.deadline:
            self._send(ReadRecord(), now)
        return self._take_out()

    @property
    def may_be_last(self) -> bool:
        """True if this process is a member, and all others that it knows are leaving or down."""
        view = self._view
        is_alone = view is not None and set(_admitters(view)) <= {view.self_id}
        return is_alone and not self._may_be_downed()

    def last_write(self, stored: LeaseRecord | None) -> WriteRecord | None:
        """Return the write that marks the cluster as stopped, if no other member may be running.

        Call it with the current record, after all actors of this member have stopped.
        """
        view, record = self._view, decode(stored)
        if view is None or stored is None or record is None or record.is_stopped:
            return None
        if not self.may_be_last:
            return None
        if not self._is_own_write(stored):
            known = {node.address for node in (*view.by_id, *view.gone)}
            if record.cluster_id != view.cluster_id or not known.issuperset(record.members):
                return None
        stopped = ClusterRecord(view.cluster_id, is_stopped=True)
        return self._write_of(stopped, stored, stored.token)

    # observing

    def _observe(self, stored: LeaseRecord | None, now: float) -> None:
        self._request = None
        self.deadline = now + self._interval_s()
        if _version(stored) != _version(self._stored):
            before, record = self._record, decode(stored)
            self._is_renewed = _is_renewal(before, record)
            self._stored = stored
            self._record = record
            self._unchanged_s = 0.0
            self._expects_record |= record is not None
            self._former_name = None  # this name has started before
            self._count_renewal(before, now)
        elif self._observed_at is not None:
            # A pause of this process may have been a pause of the members or the store as well.
            self._unchanged_s += min(now - self._observed_at, 2 * self._interval_s())
        self._observed_at = now
        self._current_at = self._requested_at

    def _count_renewal(self, before: ClusterRecord | None, now: float) -> None:
        """Extend this member's time if the new version is a renewal by its cluster.

        It was written after `_current_at`, so no wait for it can have begun earlier.
        """
        view, record, own_s = self._view, self._record, self._settings.outage_s
        if view is None or record is None or own_s is None or record.cluster_id != view.cluster_id:
            return
        if record.is_renewal or _is_renewal(before, record):
            self._promised_until = max(self._promised_until, now + record.ttl_s)
            until = self._current_at + min(own_s, record.outage_s or own_s)
            if self._current_at > -math.inf and until > self._runs_until:
                self._runs_until = until
                self._out.append(RecordRenewed(until))

    def _failed(self, event: StoreFailed, now: float) -> None:
        if self._view is None and isinstance(self._request, WriteRecord):
            self._unchanged_s = 0.0  # the store may have rejected the members' writes too
        self._request = None
        self._observed_at = None
        self._has_failed = True
        self.deadline = now + max(self._interval_s(), min(event.retry_after_s, self._renew_s))
        if self._view is None:
            self._report(f"the lease store does not reply ({event.why})")

    def _written(self, stored: LeaseRecord, now: float) -> None:
        is_fresh = now - self._requested_at < CLAIM_VALID_PART * self._settings.ttl_s
        self._current_at = self._requested_at
        self._observe(stored, now)
        if self._view is not None:
            self._decide(now, may_write=False)
        elif is_fresh:
            self._out.append(BootstrapRequested())

    def _former_found(self, exists: bool, now: float) -> None:
        if exists and self._view is None:
            self._has_ended = True
            self._out.append(RefuseName())
        else:
            self._former_name = None
            self._send(ReadRecord(), now)  # a claim directly follows a read

    def _view_changed(self, view: MembershipView, now: float) -> None:
        is_first = self._view is None
        self._view = view
        if is_first:
            self._is_renewed = False  # that cluster may have stopped before ours began
            self._is_forced = len(view.members) == 1 and not self._is_own_write(self._stored)
            self._inherit(view, now)
        nodes = _admitters(view)
        members = tuple(node.address for node in nodes[:MEMBERS_MAX])
        rank = nodes.index(view.self_id) if view.self_id in nodes else None
        is_due = is_first or (rank == 0 and (members, rank) != (self._members, self._rank))
        self._members = members
        self._rank = rank
        if is_due and self._request is None:
            self.deadline = now

    def _inherit(self, view: MembershipView, now: float) -> None:
        """Learn our cluster's history from its record, or from our claim."""
        record = self._record
        if record and (record.cluster_id == view.cluster_id or self._is_own_write(self._stored)):
            self._learn(record, view, now)
            self._report_history(view)

    def _learn(self, record: ClusterRecord, view: MembershipView, now: float) -> None:
        self._add_replaced(record.replaced, view)
        self._renewals = max(self._renewals, record.renewals)
        self._is_forced = False
        if record.cluster_id == view.cluster_id and self._promised_until == -math.inf:
            self._promised_until = now + record.ttl_s
        if not record.is_provisional:
            self._provisional_until = -math.inf
        elif self._provisional_until is None:
            self._provisional_until = now + self._settings.ttl_s

    def _add_replaced(self, cluster_ids: tuple[int, ...], view: MembershipView) -> None:
        merged = dict.fromkeys((*cluster_ids, *self._replaced))
        self._replaced = tuple(i for i in merged if i not in (0, view.cluster_id))[:REPLACED_MAX]

    # deciding

    def _decide(self, now: float, *, may_write: bool) -> None:
        view, record = self._view, self._record
        if view is None:
            self._report(self._waits_for())
            if may_write and self._unchanged_s >= self._wait_s() and self._may_bootstrap(now):
                if self._former_name is None:
                    self._claim(now)
                else:
                    self._send(ReadFormerRecord(self._former_name), now)
            return
        if may_write and self._must_repeat_claim(view):
            self._claim(now)
            return
        may_write &= self._rank is not None and not self._may_be_downed()
        if record is not None and record.cluster_id == view.cluster_id:
            self._learn(record, view, now)
            is_due = self._is_renewal_due(record)
        elif record is None or record.is_stopped or self._is_own_write(self._stored):
            is_due = True
        elif view.cluster_id in record.replaced:
            self._stop(record, "has replaced this one")
            return
        elif self._takes_precedence(record, now):
            is_due = True
        elif self._is_renewed:
            self._stop(record, "is running")
            return
        else:
            is_due = self._unchanged_s >= self._retake_s(record, now)
        if is_due and may_write:
            self._renew(view, now)
        self._report_history(view)

    def _must_repeat_claim(self, view: MembershipView) -> bool:
        """Under the strategy `store`, a founder may renew the record only after it has evicted its
        predecessors. If its claim expired meanwhile, another process would bootstrap too."""
        settings, record = self._settings, self._record
        if record is None or record.is_renewal or not self._is_own_write(self._stored):
            return False
        is_evicting = settings.outage_s is None and len(view.members) == 1 and self._may_be_downed()
        return is_evicting and self._unchanged_s >= CLAIM_VALID_PART * settings.ttl_s

    def _is_renewal_due(self, record: ClusterRecord) -> bool:
        if record.is_stopped or not record.members or self._runs_until == -math.inf:
            return True
        if self._rank != 0:
            return self._unchanged_s >= STEP_IN_PART * self._settings.period_s
        return record.members != self._members or self._unchanged_s >= 0.9 * self._renew_s

    def _takes_precedence(self, other: ClusterRecord, now: float) -> bool:
        """True if the other cluster is in the record only because ours was lost from the store."""
        if now >= self._runs_until:  # it may have started because our time was over
            return False
        if other.cluster_id in self._replaced:
            return True
        return other.is_provisional and not self._is_provisional(now)

    def _retake_s(self, other: ClusterRecord, now: float) -> float:
        """Return how long another cluster's record must be idle before a member overwrites it."""
        if now >= self._runs_until and not self._is_forced:
            return self._wait_s()  # like a starting process, since that cluster may be running
        ttl_s = other.ttl_s if other.outage_s is None else 0.0
        return RETAKE_PART * max(self._settings.ttl_s, ttl_s)

    def _is_provisional(self, now: float) -> bool:
        return self._provisional_until is not None and now < self._provisional_until

    def _wait_s(self) -> float:
        """Return how long the record must stay unchanged before this process claims it."""
        settings, record = self._settings, self._record
        if record is None:
            if self._expects_record:
                return max(settings.settle_s, settings.wait_s)
            return max(settings.settle_s, settings.ttl_s if self._has_failed else 0.0)
        if record.is_stopped:
            return settings.settle_s if settings.has_seeds or self._has_failed else 0.0
        if self._is_own_write(self._stored):
            return 0.0
        is_first_claim = not record.renewals and record != UNREADABLE  # nothing has run under it
        return max(settings.ttl_s if is_first_claim else settings.wait_s, record.ttl_s)

    def _claim(self, now: float) -> None:
        ttl_s, record = self._settings.ttl_s, self._record or ClusterRecord()
        if self._is_own_write(self._stored):
            is_provisional = record.is_provisional
        else:
            is_provisional = self._record is None or record.is_stopped
        claim = replace(
            record, is_provisional=is_provisional, ttl_s=ttl_s, is_renewal=False, is_stopped=False
        )
        self._send(self._write_of(claim, self._stored, None), now)

    def _renew(self, view: MembershipView, now: float) -> None:
        before, stored, token = self._record, self._stored, None
        replaced = self._replaced
        if before is not None and before.cluster_id == view.cluster_id:
            token = None if stored is None or stored.free else stored.token
        elif before is not None and before.cluster_id:
            replaced = tuple(dict.fromkeys((before.cluster_id, *replaced)))
        record = ClusterRecord(
            cluster_id=view.cluster_id,
            members=self._members,
            replaced=replaced,
            renewals=self._renewals,
            is_provisional=self._is_provisional(now),
            # A member with a shorter setting must not cut the time of the others.
            ttl_s=max(self._settings.wait_s, round(self._promised_until - now, 3)),
            outage_s=self._settings.outage_s,
            is_renewal=True,
        )
        if record != before:
            record = replace(record, renewals=self._renewals + 1)
        self._send(self._write_of(record, stored, token), now)

    def _stop(self, other: ClusterRecord, what: str) -> None:
        self._has_ended = True
        self.deadline = math.inf
        reason = (
            f"the lease store records another cluster of this name, {other.cluster_id:016x} at "
            f"{_listed(other.members)}, which {what}"
        )
        self._out.append(ClusterReplaced(other.cluster_id, other.members, reason))

    # output

    def _waits_for(self) -> str:
        record, wait_s = self._record, self._wait_s()
        if record is None or record.is_stopped:
            then = _ASK_OPERATOR if wait_s == math.inf else f"bootstrapping after {wait_s:g} s"
            return f"the lease store records no running cluster; {then}"
        if self._is_running:
            return (
                f"the lease store records a running cluster, but no answer yet from "
                f"{_listed(record.members)}; check the network, the keys and each member's --host, "
                "and that no other application on this store has the same --cluster-name"
            )
        if record == UNREADABLE:
            what = "the cluster's record in the lease store is unreadable"
        elif record.members:
            what = f"no answer yet from {_listed(record.members)}, which the lease store records"
        else:
            what = "a member is about to bootstrap"
        if wait_s == math.inf:
            return f"{what}; {_ASK_OPERATOR}"
        return f"{what}; bootstrapping if the record stays unchanged for {wait_s:g} s"

    @property
    def _is_running(self) -> bool:
        return self._is_renewed and self._unchanged_s < RETAKE_PART * self._settings.ttl_s

    def _report(self, explain: str) -> None:
        record = self._record or ClusterRecord()
        is_expiring = self._observed_at is not None and not self._is_running
        is_expiring &= self._wait_s() < math.inf
        self._emit_once(
            ClusterRecorded(
                record.cluster_id, record.members, record.replaced, explain, is_expiring
            )
        )

    def _report_history(self, view: MembershipView) -> None:
        self._emit_once(ClusterRecorded(view.cluster_id, replaced=self._replaced))

    def _emit_once(self, event: ClusterRecorded) -> None:
        if event != self._reported:
            self._reported = event
            self._out.append(event)

    def _write_of(
        self, record: ClusterRecord, over: LeaseRecord | None, token: int | None
    ) -> WriteRecord:
        self._writes += 1
        stored = encode(self._settings.name, record, f"{self._nonce}.{self._writes}", token)
        return WriteRecord(stored, _version(over))

    def _is_own_write(self, stored: LeaseRecord | None) -> bool:
        return stored is not None and stored.write_id.startswith(f"{self._nonce}.")

    def _send(self, request: Request, now: float) -> None:
        self._request = request
        self._requested_at = now
        self.deadline = math.inf
        self._out.append(request)

    @property
    def _renew_s(self) -> float:
        return RENEW_PART * self._settings.period_s

    def _interval_s(self) -> float:
        if self._view is None:
            return min(LOOKING_INTERVAL_S, self._renew_s)
        if not self._rank:
            return min(WRITER_INTERVAL_S, self._renew_s)
        interval_s = self._renew_s * max(1.0, self._rank / FULL_RATE_READERS)
        # Any member may be the only one that still reaches the store.
        recorded_s = self._record.outage_s if self._record else None
        outage_s = min(self._settings.outage_s or math.inf, recorded_s or math.inf)
        return min(interval_s, outage_s / READS_PER_OUTAGE)

    def _take_out(self) -> list[object]:
        effects, self._out = self._out, []
        return effects


def _admitters(view: MembershipView) -> list[NodeId]:
    """Return the members that can admit a joiner: the reachable ones first, then by age."""
    members = (member for member in view.members if member.status < Status.LEAVING)
    ordered = sorted(members, key=lambda m: (m.id in view.unreachable, not m.up_number, m.age_key))
    return [member.id for member in ordered]


def _is_renewal(before: ClusterRecord | None, after: ClusterRecord | None) -> bool:
    if before is None or after is None or not after.cluster_id:
        return False
    is_by_member = after.is_renewal or after.renewals > before.renewals
    return after.cluster_id == before.cluster_id and is_by_member


def _version(stored: LeaseRecord | None) -> str | None:
    return None if stored is None else stored.version


def _listed(addresses: tuple[str, ...]) -> str:
    more = f" and {len(addresses) - 3} more" if len(addresses) > 3 else ""
    return (", ".join(addresses[:3]) or "no address") + more
