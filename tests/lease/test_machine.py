"""The lease machine, one transition at a time."""

from __future__ import annotations

import math
from dataclasses import replace

import pytest

from lease.effects import ReadStore, WatchRecord, WriteStore
from lease.events import (
    AcquireWanted,
    LeaseAtRisk,
    LeaseAwaited,
    LeaseDenied,
    LeaseGranted,
    LeaseLost,
    LeaseReleased,
    LeaseRenewed,
    LeaseUnknown,
    RecordChanged,
    RecordRead,
    RecordWritten,
    StoreAnswers,
    StoreFailed,
    WatchWanted,
)
from lease.machine import ANSWERS_IN_A_ROW, PENDING_MAX, RETRY_MAX_S, LeaseMachine, State
from lease.record import MAX_TTL_S, LeaseRecord
from tests.lease.pieces import DRAIN_S, NAME, RENEWAL_S, TTL_S, VALID_S, Desk, record, settings

# -- idle → acquiring


def test_machine_starts_idle() -> None:
    desk = Desk()
    assert desk.machine.deadline == math.inf
    assert desk.tick(1e9) == []
    assert desk.order is None


def test_acquisition_reads_before_it_writes() -> None:
    desk = Desk()
    assert desk.want(1.0) == []
    assert isinstance(desk.order, ReadStore)
    assert desk.machine.state is State.ACQUIRING


def test_missing_record_is_created() -> None:
    desk = Desk()
    desk.want(1.0)
    desk.read(None, 1.1)
    assert desk.write().if_version is None
    assert desk.write().record.token is None
    assert desk.write().record.holder == "me#n1"


def test_free_record_is_replaced_on_its_version() -> None:
    desk = Desk()
    desk.want(1.0)
    desk.read(record("4", holder=""), 1.1)
    assert desk.write().if_version == "4"


# -- acquiring → held


def test_validity_counts_from_when_the_write_was_sent() -> None:
    """I-8."""
    desk = Desk()
    desk.want(0.0)
    desk.read(None, 1.0)
    assert desk.written("7", 4.0) == [LeaseGranted(NAME, 7, 1.0 + VALID_S)]
    assert desk.machine.held(1.0 + VALID_S - 1e-6)
    assert not desk.machine.held(1.0 + VALID_S)


def test_reply_after_the_validity_grants_nothing() -> None:
    """I-8, I-19: the next write asks for a new token."""
    desk = Desk(ttl_s=60.0)
    desk.want(0.0)
    desk.read(None, 0.0)
    late = desk.write()
    desk.tick(5.0)
    desk.tick(6.0)
    assert desk.read(desk.stored("7", late), 51.0) == []
    assert desk.machine.state is State.ACQUIRING
    assert desk.write().record.token is None
    assert desk.write().if_version == "7"


def test_contender_asks_a_silent_store_once_per_retry_interval() -> None:
    desk = Desk(acquire_retry_interval_s=5.0)
    sent_at = 0.0
    desk.want(sent_at)
    for _ in range(8):
        desk.tick(desk.machine.deadline)
        assert 5.0 < desk.machine.deadline - sent_at < 5.6
        sent_at = desk.machine.deadline
        desk.tick(sent_at)


def test_lost_reply_is_recovered_by_a_read() -> None:
    """The write is recognized by its id and counts from when it was sent."""
    desk = Desk()
    desk.want(0.0)
    desk.read(None, 1.0)
    first = desk.write()
    assert desk.failed(1.5) == [LeaseUnknown(NAME, "down")]
    desk.tick(2.5)
    assert desk.read(desk.stored("7", first), 3.0) == [LeaseGranted(NAME, 7, 1.0 + VALID_S)]


def test_retries_keep_the_base_of_a_write_that_may_still_land() -> None:
    """Only one of the two can land, and either is recognized."""
    desk = Desk()
    desk.want(0.0)
    desk.read(record("4", holder=""), 1.0)
    first = desk.write()
    desk.failed(1.5)
    desk.tick(2.5)
    desk.read(record("4", holder=""), 3.0)
    second = desk.write()
    assert first.if_version == second.if_version == "4"
    assert first.record.write_id != second.record.write_id
    assert desk.refused(desk.stored("7", first), 3.5) == [LeaseGranted(NAME, 7, 1.0 + VALID_S)]


def test_timeout_is_unknown() -> None:
    desk = Desk()
    desk.want(0.0)
    (unknown,) = desk.tick(desk.machine.deadline)
    assert isinstance(unknown, LeaseUnknown)
    assert "did not answer" in unknown.why
    desk.tick(desk.machine.deadline)
    assert isinstance(desk.order, ReadStore)
    assert desk.order.attempt == 2


def test_reply_to_an_abandoned_request_is_ignored() -> None:
    """I-5: the attempt number identifies it."""
    desk = Desk()
    desk.want(0.0)
    late = desk.order
    assert late is not None
    desk.tick(5.0)
    desk.tick(6.0)
    assert desk.tell(RecordRead(NAME, late.attempt, None), 6.1) == []
    assert isinstance(desk.order, ReadStore)
    assert desk.machine.counts["late-answers"] == 1


# -- acquiring while another holder has it


def test_record_of_unknown_age_is_awaited() -> None:
    desk = Desk()
    desk.want(0.0)
    assert desk.read(record("4"), 1.0) == [LeaseAwaited(NAME, "other", TTL_S)]
    assert desk.watched == "4"


def test_record_seen_to_change_is_denied() -> None:
    desk = Desk()
    desk.want(0.0)
    desk.read(record("4"), 1.0)
    desk.tell(RecordChanged(NAME, "4"), 2.0)
    assert desk.read(record("5"), 2.0) == [LeaseDenied(NAME, "other", TTL_S)]
    assert desk.watched == "5"


def test_change_proves_liveness_for_a_ttl_from_the_previous_read() -> None:
    """Read at 0 and changed by 20: it may have been written at 0 by a dead holder."""
    desk = Desk()
    desk.want(0.0)
    desk.read(record("4", ttl_s=30.0), 0.0)
    desk.tell(RecordChanged(NAME, "4"), 20.0)
    assert desk.read(record("5"), 20.0) == [LeaseAwaited(NAME, "other", TTL_S)]


def test_read_is_evidence_only_for_its_send_time() -> None:
    """Sent at 0 and received at 4: the change may have happened at any time from 0."""
    desk = Desk()
    desk.want(0.0)
    desk.read(record("4", ttl_s=30.0), 4.0)
    desk.tell(RecordChanged(NAME, "4"), 16.0)
    assert desk.read(record("5"), 16.0) == [LeaseAwaited(NAME, "other", TTL_S)]


def test_store_clock_is_trusted() -> None:
    desk = Desk()
    desk.want(0.0)
    assert desk.read(record("4"), 1.0, remaining_s=3.0) == [LeaseDenied(NAME, "other", 3.0)]
    assert desk.machine.deadline == 4.0
    desk.tick(4.0)
    assert desk.write().if_version == "4"


def test_the_store_cannot_prolong_a_record_beyond_its_ttl() -> None:
    """I-12: a timestamp far in the future is ignored."""
    desk = Desk()
    desk.want(0.0)
    assert desk.read(record("4"), 1.0, remaining_s=1e9) == [LeaseDenied(NAME, "other", TTL_S)]


def test_lost_races_are_retried_and_then_denied() -> None:
    """Another contender wins each time and releases immediately."""
    desk = Desk(acquire_retries=2)
    desk.want(0.0)
    desk.read(None, 0.0)
    assert desk.refused(record("1", holder=""), 0.1) == []
    assert desk.refused(record("2", holder=""), 0.2) == []
    assert desk.write().if_version == "2"
    assert desk.refused(record("3", holder=""), 0.3) == [
        LeaseDenied(NAME, "another contender", 5.0)
    ]


def test_winner_of_a_race_is_known_to_be_alive() -> None:
    desk = Desk()
    desk.want(0.0)
    desk.read(None, 0.0)
    assert desk.refused(record("1"), 0.1) == [LeaseDenied(NAME, "other", TTL_S)]


def test_record_unchanged_for_its_ttl_is_taken_over() -> None:
    """I-23: counted from its receipt, on the local clock."""
    desk = Desk()
    desk.want(0.0)
    desk.read(record("4"), 1.0)
    for due in (6.0, 11.0):
        assert desk.machine.deadline == due
        desk.tick(due)
        desk.read(record("4"), due)
    assert desk.machine.deadline == 1.0 + TTL_S
    desk.tick(1.0 + TTL_S)
    assert isinstance(desk.order, WriteStore)
    assert desk.write().if_version == "4"


def test_takeover_uses_the_ttl_in_the_record() -> None:
    """I-14: a challenger with a smaller ttl does not steal from a holder with a larger one."""
    desk = Desk(ttl_s=3.0)
    desk.want(0.0)
    assert desk.read(record("4", ttl_s=120.0), 1.0) == [LeaseAwaited(NAME, "other", 120.0)]


@pytest.mark.parametrize("ttl_s", [math.nan, math.inf, 0.0, -1.0, 68 * 365 * 86400.0])
def test_invalid_ttl_counts_as_the_maximum(ttl_s: float) -> None:
    """I-12, I-13: garbage neither frees the lease nor blocks it forever."""
    desk = Desk()
    desk.want(0.0)
    assert desk.read(record("4", ttl_s=ttl_s), 0.0) == [LeaseAwaited(NAME, "other", MAX_TTL_S)]


def test_the_same_owner_in_another_process_is_another_holder() -> None:
    """I-20."""
    desk = Desk()
    desk.want(0.0)
    assert desk.read(record("4", holder="me#n0"), 0.0) == [LeaseAwaited(NAME, "me", TTL_S)]


def test_a_watch_that_returns_too_early_makes_no_hot_loop() -> None:
    desk = Desk()
    desk.want(0.0)
    reads, now = 0, 0.0
    while now < 1.0 and reads < 1000:
        desk.read(record("4"), now)
        reads += 1
        desk.order = None
        desk.tell(RecordChanged(NAME, "4"), now)
        if desk.order is None:
            now = desk.machine.deadline
            desk.tick(now)
    assert 2 <= reads <= 51


def test_no_watch_starts_during_a_read() -> None:
    """It would report the same change repeatedly."""
    desk = Desk()
    desk.want(0.0)
    desk.read(record("4"), 0.0)
    desk.tell(RecordChanged(NAME, "4"), 1.0)
    assert [type(order) for order in desk.out] == [ReadStore]
    desk.read(record("4"), 1.1)
    assert desk.out[-1] == WatchRecord(NAME, "4")


@pytest.mark.parametrize("delivered", [None, record("4")], ids=["nothing", "same version"])
def test_watcher_reads_if_its_watch_delivers_no_new_record(delivered: LeaseRecord | None) -> None:
    desk = Desk()
    desk.tell(WatchWanted(NAME), 0.0)
    desk.read(record("4"), 0.0)
    desk.tell(RecordChanged(NAME, "4", delivered), 0.5)
    assert [type(order) for order in desk.out] == [ReadStore]


def test_change_from_an_old_watch_is_ignored() -> None:
    desk = Desk()
    desk.want(0.0)
    desk.read(record("5"), 0.0)
    desk.tell(RecordChanged(NAME, "4"), 1.0)
    assert desk.out == []


# -- held


def test_renewal_follows_a_third_of_the_ttl() -> None:
    """I-10: renewals do not overlap."""
    desk = Desk().hold()
    assert desk.machine.deadline == RENEWAL_S
    desk.tick(RENEWAL_S)
    assert desk.write().record.token == 7
    assert desk.write().if_version == "7"
    assert desk.written("8", 6.0) == [LeaseRenewed(NAME, 7, RENEWAL_S + VALID_S)]
    assert desk.machine.deadline == 2 * RENEWAL_S


def test_failed_renewals_are_repeated_until_the_deadline() -> None:
    """I-11: errors alone do not end the lease."""
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    tries, now, facts = 0, RENEWAL_S, list[object]()
    while desk.machine.state is State.HELD:
        if desk.is_asking:
            tries += 1
            facts += desk.failed(now)
        now = desk.machine.deadline
        facts += desk.tick(now)
    assert facts == [
        LeaseAtRisk(NAME, DRAIN_S, "down"),
        LeaseLost(NAME, "no renewal was confirmed for 12.5 s: down"),
    ]
    assert now == VALID_S
    assert tries > 10


def test_renewals_outlast_a_slow_store() -> None:
    """Each waits for another lease's commit of 2 s, and then for its own."""
    desk = Desk().hold()
    for number in range(1, 4):
        sent_at = number * RENEWAL_S
        desk.tick(sent_at)
        assert desk.tick(sent_at + 4) == []
        facts = desk.written(str(7 + number), sent_at + 4)
        assert facts == [LeaseRenewed(NAME, 7, sent_at + VALID_S)]


@pytest.mark.parametrize("ttl_s", [1.0, 4.0, 15.0, 60.0])
def test_retry_precedes_the_risk_and_takes_a_quarter_of_the_remaining_time(ttl_s: float) -> None:
    desk = Desk(ttl_s=ttl_s).hold()
    for _ in ("renewal", "timeout", "retry"):
        now = desk.machine.deadline
        assert desk.tick(now) == []
    assert desk.write().timeout_s == min((desk.machine.valid_until - now) / 4, 5.0)


def test_retry_after_a_prompt_failure_is_not_patient() -> None:
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    desk.failed(RENEWAL_S)
    now = desk.machine.deadline
    desk.tick(now)
    assert desk.write().timeout_s == (VALID_S - now) / 4


def test_retry_discovers_an_unconfirmed_renewal() -> None:
    """The renewal that landed counts from its own send time."""
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    lost = desk.write()
    desk.tick(desk.machine.deadline)
    again_at = desk.machine.deadline
    desk.tick(again_at)
    assert desk.write().if_version == lost.if_version
    facts = desk.refused(desk.stored("8", lost), again_at)
    assert facts == [LeaseRenewed(NAME, 7, RENEWAL_S + VALID_S)]


def test_own_write_of_unknown_age_does_not_extend_the_lease() -> None:
    """The deadline stays, and a renewal follows."""
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    unknown = record("8", holder="me#n1", token=7)
    assert desk.refused(unknown, 6.0) == []
    assert desk.machine.valid_until == VALID_S
    desk.tick(desk.machine.deadline)
    assert desk.write().if_version == "8"


@pytest.mark.parametrize(
    ("current", "why"),
    [
        (record("9"), "other has taken it"),
        (record("9", holder="", token=7), "another process released it"),
        (record("9", holder=""), "another holder has taken it and released it since"),
        (None, "its record was deleted"),
        (record("9", holder="me#n1", token=9), "its record has token 9, ours is 7"),
    ],
)
def test_foreign_record_ends_the_holding_immediately(current: LeaseRecord | None, why: str) -> None:
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    assert desk.refused(current, 5.5) == [LeaseLost(NAME, why)]
    assert not desk.machine.held(5.5)
    assert desk.machine.state is State.IDLE


def test_expiry_is_handled_first_after_a_pause() -> None:
    """I-8: the deadline is checked before any event."""
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    assert desk.written("8", 40.0) == [
        LeaseLost(
            NAME,
            "no renewal was confirmed for 40.0 s: this process was paused",
            late_s=40.0 - VALID_S,
        )
    ]
    assert desk.machine.deadline == math.inf


# -- at risk


def until_risk(desk: Desk) -> list[object]:
    """Fail renewals until the lease is at risk, and return the events."""
    facts = list[object]()
    now = desk.machine.deadline
    while not desk.machine.is_at_risk:
        facts += desk.tick(now)
        if desk.is_asking:
            facts += desk.failed(now)
        now = desk.machine.deadline
    return facts


def test_unrenewed_lease_is_at_risk_before_it_ends() -> None:
    desk = Desk().hold()
    assert until_risk(desk) == [LeaseAtRisk(NAME, DRAIN_S, "down")]
    assert desk.machine.held(VALID_S - DRAIN_S), "under authority all the same"
    assert desk.machine.counts["at risk"] == 1


def test_a_renewal_ends_the_risk() -> None:
    desk = Desk().hold()
    until_risk(desk)
    now = desk.machine.deadline
    assert desk.tick(now) == []
    assert desk.written("8", now) == [LeaseRenewed(NAME, 7, now + VALID_S)]
    assert not desk.machine.is_at_risk
    assert desk.machine.deadline == now + RENEWAL_S


def test_late_renewal_leaves_the_lease_at_risk() -> None:
    desk = Desk(ttl_s=60.0).hold()
    desk.tick(20.0)
    late = desk.write()
    desk.tick(desk.machine.deadline)
    while not desk.machine.is_at_risk:
        desk.tick(desk.machine.deadline)
    if desk.machine._request is None:
        desk.tick(desk.machine.deadline)
    now = desk.machine.deadline - 0.01
    assert desk.machine.held(now)
    facts = desk.refused(desk.stored("8", late), now)
    assert facts == [LeaseRenewed(NAME, 7, 70.0)]
    desk.tick(60.0)
    assert desk.machine.is_at_risk, "and it is told again when it comes to that"
    assert desk.machine.counts["at risk"] == 2


def test_late_grant_is_at_risk_from_the_start() -> None:
    desk = Desk()
    desk.want(0.0)
    desk.read(None, 0.0)
    late = desk.write()
    desk.tick(5.0)
    desk.tick(6.0)
    facts = desk.read(desk.stored("7", late), 10.5)
    assert facts == [
        LeaseGranted(NAME, 7, VALID_S),
        LeaseAtRisk(NAME, 2.0, "no renewal was confirmed in time"),
    ]


def test_loss_or_release_clears_the_risk() -> None:
    for is_lost in (True, False):
        desk = Desk().hold()
        until_risk(desk)
        while not desk.is_asking:
            desk.tick(desk.machine.deadline)
        if is_lost:
            desk.refused(None, 11.0)
        else:
            desk.unwant(11.0)
        assert not desk.machine.is_at_risk


# -- store health


def test_store_is_available_after_its_first_reply() -> None:
    desk = Desk()
    desk.want(1.0)
    assert desk.health == []
    desk.read(None, 1.5)
    assert desk.health == [StoreAnswers(NAME, True, 1.0)]
    desk.written("7", 2.0)
    assert desk.health[1:] == [], "it is told when it changes"


def test_one_failure_makes_the_store_unavailable() -> None:
    """`heard_at` is the send time of the last answered request."""
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    desk.tick(desk.machine.deadline)
    told = desk.health[-1]
    assert (told.answers, told.heard_at) == (False, 0.0)
    assert "did not answer within" in told.why


def test_silence_counts_from_the_first_request_if_never_answered() -> None:
    desk = Desk()
    desk.want(3.0)
    desk.failed(3.5)
    assert desk.health == [StoreAnswers(NAME, False, 3.0, "down")]


def test_three_replies_make_the_store_available_again() -> None:
    """A standby reads every second during recovery, and less often during the outage."""
    desk = Desk()
    desk.tell(WatchWanted(NAME), 0.0)
    desk.failed(0.0)
    now = 0.0
    for found in ("1", "2", None, "3", "4", "5"):
        waited_s, now = desk.machine.deadline - now, desk.machine.deadline
        assert 5.0 <= waited_s <= 6.25 if found in ("1", "3") else waited_s <= RETRY_MAX_S + 1e-9
        desk.tick(now)
        assert desk.health[1:] == []
        if found is None:
            desk.failed(now)
        else:
            desk.read(record("4"), now)
    assert ANSWERS_IN_A_ROW == 3
    assert desk.health[1:] == [StoreAnswers(NAME, True, now)]
    desk.tick(now + RETRY_MAX_S)
    assert desk.machine.deadline == now + 5.0


def test_withheld_request_does_not_affect_store_health() -> None:
    desk = Desk()
    desk.want(0.0)
    desk.read(None, 0.0)
    refused = StoreFailed(NAME, desk.write().attempt, "no contact", asked=False)
    assert desk.tell(refused, 0.0) == [LeaseUnknown(NAME, "no contact")]
    assert desk.health == [StoreAnswers(NAME, True, 0.0)]
    assert desk.machine.counts["failures"] == 0


def test_loss_is_reported_once() -> None:
    """I-24."""
    desk = Desk().hold()
    assert len(desk.tick(VALID_S)) == 1
    assert desk.tick(VALID_S + 1) == []
    assert desk.unwant(VALID_S + 2) == [LeaseReleased(NAME, confirmed=True)]


def test_lost_lease_is_not_reacquired_automatically() -> None:
    """I-29."""
    desk = Desk().hold()
    desk.tick(VALID_S)
    desk.tick(1e6)
    assert desk.machine.state is State.IDLE


def test_reacquisition_gets_a_new_token() -> None:
    """I-19: even though the renewal landed and the record is still ours."""
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    landed = desk.stored("8")
    desk.tick(VALID_S)
    desk.want(13.0)
    assert desk.read(landed, 14.0) == []
    assert desk.write().record.token is None
    assert desk.written("9", 14.5) == [LeaseGranted(NAME, 9, 14.0 + VALID_S)]


def test_renewal_in_flight_at_a_loss_does_not_restore_the_lease() -> None:
    """I-19: its late reply belongs to the previous holding."""
    desk = Desk(renewal_s=6.0).hold()
    desk.tick(6.0)
    for _ in range(40):  # until a request is in flight at the deadline
        if desk.machine.deadline >= VALID_S:
            break
        desk.tick(desk.machine.deadline)
    last = desk.write()
    assert isinstance(desk.tick(VALID_S)[0], LeaseLost)
    desk.want(VALID_S)
    facts = desk.tell(RecordWritten(NAME, last.attempt, desk.stored("8", last)), VALID_S + 0.01)
    assert facts == []
    assert not desk.machine.held(VALID_S + 0.01)


def test_acquire_by_the_holder_makes_a_round_trip() -> None:
    """I-21: the result is not cached, and no second renewal starts."""
    desk = Desk().hold()
    assert desk.want(1.0) == []
    assert desk.write().record.token == 7
    assert desk.written("8", 1.1) == [LeaseGranted(NAME, 7, 1.0 + VALID_S)]
    assert desk.machine.deadline == 1.0 + RENEWAL_S


def test_earlier_renewal_does_not_confirm_a_later_acquire() -> None:
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    desk.want(5.1)
    assert desk.written("8", 5.2) == [LeaseRenewed(NAME, 7, RENEWAL_S + VALID_S)]
    assert desk.written("9", 5.3) == [LeaseGranted(NAME, 7, 5.2 + VALID_S)]


def test_failed_confirmation_is_unknown_and_keeps_the_lease() -> None:
    desk = Desk().hold()
    desk.want(1.0)
    assert desk.failed(1.1) == [LeaseUnknown(NAME, "down")]
    assert desk.machine.held(1.1)


# -- releasing


def test_release_ends_the_holding_before_the_store_replies() -> None:
    """I-2, I-17: the write is conditional, and the record is not deleted."""
    desk = Desk().hold()
    assert desk.unwant(1.0) == []
    assert not desk.machine.held(1.0)
    assert desk.write().record.free
    assert desk.write().record.token == 7
    assert desk.write().if_version == "7"
    assert desk.written("8", 1.1) == [LeaseReleased(NAME, confirmed=True)]
    assert desk.machine.deadline == math.inf


def test_release_by_a_non_holder_writes_nothing() -> None:
    """I-17: the successor already has the lease."""
    desk = Desk().hold()
    desk.unwant(1.0)
    assert desk.refused(record("9"), 1.1) == [LeaseReleased(NAME, confirmed=True)]
    assert Desk().unwant(0.0) == [LeaseReleased(NAME, confirmed=True)]


def test_release_waits_for_a_renewal_in_flight() -> None:
    """I-10: the release is based on the renewal's version."""
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    desk.unwant(5.1)
    assert not desk.write().record.free
    desk.written("8", 5.2)
    assert desk.write().record.free
    assert desk.write().if_version == "8"


def test_release_undoes_an_acquisition_in_flight() -> None:
    """I-3: the lease is never held."""
    desk = Desk()
    desk.want(0.0)
    desk.read(None, 0.0)
    assert desk.unwant(0.1) == []
    assert desk.machine.state is State.RELEASING
    assert desk.written("7", 0.2) == []
    assert desk.write().record.free
    assert desk.write().if_version == "7"
    assert desk.written("8", 0.3) == [LeaseReleased(NAME, confirmed=True)]


def test_release_preempts_an_unanswered_acquisition() -> None:
    """I-3, I-4: the free record replaces the version that the late write is based on."""
    desk = Desk()
    desk.want(0.0)
    desk.read(record("4", holder=""), 0.0)
    late = desk.write()
    desk.failed(0.1)
    desk.unwant(0.2)
    assert desk.write().record.free
    assert desk.write().if_version == late.if_version == "4"
    desk.refused(desk.stored("7", late), 0.3)
    assert desk.write().record.free
    assert desk.write().if_version == "7"


def test_no_acquisition_starts_during_a_release() -> None:
    """I-4, I-6."""
    desk = Desk().hold()
    desk.unwant(1.0)
    assert desk.want(1.1) == []
    assert desk.write().record.free
    desk.failed(1.2)
    desk.tick(desk.machine.deadline)
    assert desk.write().record.free
    assert desk.written("8", 3.0) == [LeaseReleased(NAME, confirmed=True)]
    assert desk.machine.state is State.ACQUIRING
    assert isinstance(desk.order, ReadStore)


def test_release_after_a_loss_frees_our_leftover_record() -> None:
    desk = Desk().hold()
    assert isinstance(desk.tick(20.0)[0], LeaseLost)
    desk.want(20.0)
    assert desk.unwant(20.1) == []
    desk.read(desk.machine.record, 20.2)
    assert desk.write().record.free
    assert desk.write().if_version == "7"


def test_release_ends_unconfirmed_when_the_store_stays_down() -> None:
    """I-2: it is retried until the record has expired."""
    desk = Desk().hold()
    desk.unwant(1.0)
    released: list[object] = []
    now = 1.0
    while not released:
        desk.failed(now) if desk.machine._request is not None else None
        now = desk.machine.deadline
        released = desk.tick(now)
    assert released == [LeaseReleased(NAME, confirmed=False, why="down")]
    assert TTL_S <= now <= TTL_S + 2.0


def test_release_without_a_prior_write_is_immediate() -> None:
    """I-7."""
    desk = Desk()
    desk.want(0.0)
    assert desk.unwant(0.1) == [LeaseReleased(NAME, confirmed=True)]
    assert desk.machine.state is State.IDLE
    assert desk.read(None, 0.2) == []
    assert desk.machine.deadline == math.inf


# -- watching


def test_watcher_takes_over_at_expiry() -> None:
    desk = Desk()
    desk.tell(WatchWanted(NAME), 0.0)
    desk.read(record("4"), 0.0)
    assert desk.watched == "4"
    desk.want(14.0)
    desk.read(record("4"), 14.1)
    assert desk.machine.deadline == TTL_S
    desk.tick(TTL_S)
    assert desk.write().if_version == "4"


def test_watcher_emits_and_writes_nothing() -> None:
    desk = Desk()
    desk.tell(WatchWanted(NAME), 0.0)
    assert desk.read(record("4", holder=""), 0.0) == []
    assert isinstance(desk.order, ReadStore)
    assert desk.machine.deadline == 5.0
    desk.tick(5.0)
    assert desk.failed(5.1) == []
    desk.tell(WatchWanted(NAME, wanted=False), 5.2)
    assert desk.machine.deadline == math.inf


# -- bounds and ownership


def test_unanswered_writes_are_bounded() -> None:
    desk = Desk(ttl_s=3600.0)
    desk.want(0.0)
    now = 0.0
    for _ in range(4 * PENDING_MAX):
        if isinstance(desk.order, ReadStore):
            desk.read(None, now)
        desk.failed(now)
        now = desk.machine.deadline
        desk.tick(now)
    assert len(desk.machine._pending) <= PENDING_MAX


def test_conflict_on_the_current_version_is_unknown() -> None:
    desk = Desk()
    desk.want(0.0)
    desk.read(None, 0.0)
    (unknown,) = desk.refused(None, 0.1)
    assert isinstance(unknown, LeaseUnknown)
    assert 0.35 <= desk.machine.deadline <= 0.6


def test_repeated_false_conflicts_cause_no_hot_loop() -> None:
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    assert desk.refused(desk.machine.record, 5.1) == []
    assert desk.machine.deadline > 5.5
    assert desk.machine.held(5.1)


def test_unknown_event_is_an_assertion_error() -> None:
    with pytest.raises(AssertionError, match="unexpected event str"):
        LeaseMachine(settings(), "n").handle("nonsense", 0.0)


def test_explain_describes_each_state() -> None:
    desk = Desk()
    assert desk.machine.explain(0.0) == "not requested by this process"
    desk.want(0.0)
    assert desk.machine.explain(0.0) == "asking the store"
    desk.read(record("4"), 1.0)
    assert desk.machine.explain(9.0) == "waiting for the lease held by other for another 7.0 s"
    desk.tick(6.0)
    desk.failed(6.5)
    assert desk.machine.explain(7.0) == "unknown: down"
    held = Desk().hold()
    assert held.machine.explain(2.5) == "held here for another 10.0 s unless renewed"
    held.unwant(3.0)
    assert "being released" in held.machine.explain(3.0)


def test_every_write_has_a_unique_id() -> None:
    desk = Desk().hold()
    seen = {desk.write().record.write_id}
    for number in range(3):
        desk.tell(AcquireWanted(NAME), float(number))
        assert desk.write().record.write_id not in seen
        seen.add(desk.write().record.write_id)
        desk.written(str(10 + number), float(number))


def test_a_write_id_alone_does_not_make_a_record_ours() -> None:
    """A hostile record has our write id and another holder."""
    desk = Desk().hold()
    desk.tick(RENEWAL_S)
    forged = replace(desk.stored("8"), holder="other#1")
    assert desk.refused(forged, 5.1) == [LeaseLost(NAME, "other has taken it")]
    asking = Desk()
    asking.want(0.0)
    asking.read(None, 0.0)
    forged = replace(asking.stored("8"), holder="other#1")
    assert asking.refused(forged, 0.1) == [LeaseDenied(NAME, "other", TTL_S)]


# -- a slow store


def test_a_late_reply_lengthens_the_next_timeout_until_the_store_is_fast_again() -> None:
    desk = Desk()
    desk.tell(WatchWanted(NAME), 0.0)
    desk.tick(2.0)
    desk.read(None, 2.1)
    assert desk.machine.store_answers is False
    timeouts = []
    for reply_s in (4.0, 1.0, 0.01, 0.01):
        sent_at = desk.machine.deadline
        desk.tick(sent_at)
        timeouts.append(desk.order.timeout_s)
        desk.read(None, sent_at + reply_s)
    assert timeouts == pytest.approx([VALID_S / 2, VALID_S / 2, 4.0, 2.0])
    assert desk.machine.store_answers


def test_a_slow_store_gets_time_for_a_renewal_but_does_not_extend_the_lease() -> None:
    desk = Desk().hold()
    desk.tick(5.0)
    desk.written("8", 7.0)
    desk.tick(10.0)
    desk.tick(15.0)
    desk.written("9", 16.0)  # it has waited behind two other requests
    assert desk.machine.counts["timeouts"] == 0
    assert desk.machine.valid_until == 10.0 + VALID_S
    assert [type(each) for each in desk.tick(10.0 + VALID_S)] == [LeaseLost]
