"""The machine of the strategy `store`, one event at a time. It runs on the member `a`."""

from dataclasses import replace

import pytest

from downing.events import ContactWanted, DownRequested, NothingRuns
from downing.messages import RecordAck, RecordPing, Stopped
from downing.settings import DowningSettings
from downing.store.machine import StoreMachine
from downing.store.record import MembershipRecord, RecordReturned, RequestRecord
from downing.store.registration import EVICTED, FOREIGN
from downing.store.stalls import LONG_PAUSES_MAX
from downing.strategies import parse
from gossip.effects import Paused, PeerMessage, Send
from gossip.events import Exit
from tests.singleton.worlds import A, B, C, view

SETTINGS = DowningSettings()
VIEW = view("a")
LISTED = MembershipRecord(5, VIEW.cluster_id, wait_s=5.0, members=(A.uid, B.uid, C.uid))
WITHOUT_A = replace(LISTED, revision=6, members=(B.uid, C.uid))


def started(record=LISTED):
    """Return a machine that has sent its first pings and read `record`, both at the time 0."""
    machine = StoreMachine(A, parse("store"), SETTINGS)
    machine.handle(VIEW, 0.0)
    read(machine, record, 0.0)
    return machine


def read(machine, record, now):
    return machine.handle(RecordReturned(RequestRecord(now), record, "version"), now)


def ack(machine, peer, now, has_store=True):
    return machine.handle(PeerMessage(peer, RecordAck(1, 0.0, has_store, False)), now)


def recipients(effects, kind):
    return [each.to for each in effects if type(each) is Send and type(each.message) is kind]


def writes(effects):
    return [each.write for each in effects if isinstance(each, RequestRecord) and each.write]


def test_joiner_reads_again_as_soon_as_the_last_member_has_replied():
    machine = started(WITHOUT_A)
    assert ack(machine, B, 0.1) == []
    assert ack(machine, C, 0.2) == [RequestRecord(0.2)]
    assert ack(machine, C, 0.3) == []


def test_joiner_writes_nothing_to_a_store_without_the_record_of_its_cluster_and_exits():
    machine = started(MembershipRecord())
    assert writes(read(machine, MembershipRecord(), 0.1)) == []
    effects = read(machine, MembershipRecord(), SETTINGS.down_after_s)
    assert any(isinstance(each, Exit) and FOREIGN in each.reason for each in effects)


@pytest.mark.parametrize("doubt", ["suspects", "unreachable"])
def test_doubt_of_the_failure_detector_begins_a_survey_at_once(doubt):
    machine = started()
    ack(machine, C, 0.1)
    assert recipients(machine.tick(0.5), RecordPing) == [C]
    effects = machine.handle(replace(VIEW, **{doubt: frozenset({B})}), 0.6)
    assert recipients(effects, RecordPing) == [B, C]


def test_marker_that_stops_leaves_its_marks_to_the_other_members():
    machine = started(replace(LISTED, marks=((C.uid, 5),), marker=A.uid))
    (record,) = writes(machine.handle(NothingRuns(), 0.1))
    assert record == replace(WITHOUT_A, marks=((C.uid, 5),), marker=0)


def test_member_withdraws_the_mark_of_a_stopped_marker_and_sets_no_other():
    marked = replace(LISTED, marks=((A.uid, 5),), marker=0)
    machine = started(marked)
    machine.tick(0.5)
    ack(machine, B, 0.6)
    ack(machine, C, 0.6)
    assert writes(read(machine, marked, 0.9)) == [replace(LISTED, revision=6)]


@pytest.mark.parametrize("cause", ["order", "eviction", "leave"])
def test_only_an_ordered_stop_is_confirmed_to_the_peers(cause):
    """They record an operator's order as the cause when they receive `Stopped`."""
    machine = started()
    if cause == "order":
        machine.handle(DownRequested(A), 0.1)
    elif cause == "eviction":
        read(machine, WITHOUT_A, 0.1)
    effects = machine.handle(NothingRuns(), 0.2)
    assert recipients(effects, Stopped) == ([B, C] if cause == "order" else [])


@pytest.mark.parametrize("needs_contact", [True, False])
@pytest.mark.parametrize("peer_has_store", [True, False])
def test_stalling_member_exits_only_if_its_actors_could_run_on_a_peer(
    needs_contact, peer_has_store
):
    machine = started()
    effects = machine.handle(ContactWanted(needs_contact), 0.0)
    for number in range(1, LONG_PAUSES_MAX + 2):  # The first pause began with contact.
        now = number * SETTINGS.down_after_s
        effects += machine.handle(Paused(SETTINGS.down_after_s), now)
        effects += ack(machine, B, now, peer_has_store)
    assert any(isinstance(each, Exit) for each in effects) is (needs_contact and peer_has_store)


def test_explanation_follows_the_contact_and_the_exit():
    machine = started()
    assert "lists this member" in machine.explain(0.1)
    assert "does not return" in machine.explain(SETTINGS.contact_s)
    read(machine, WITHOUT_A, 3.0)
    assert EVICTED in machine.explain(3.0)
