"""A listed member reads a membership record that does not follow from the one that it holds."""

from dataclasses import replace

import pytest

from downing.settings import DowningSettings
from downing.store.record import MembershipRecord, RecordReturned, RequestRecord
from downing.store.registration import EVICTED, REPLACED, Registration

ME, PEER, OTHER = 1, 2, 3
HELD = MembershipRecord(revision=5, cluster_id=7, wait_s=5.0, members=(ME, PEER))


def read(record, sent_at=2.0, held=HELD):
    """Deliver `held` at the time 1, and then `record`. Return the refusal and the writes."""
    effects = []
    own = Registration(ME, 7, DowningSettings(), effects.append, is_founder=False)
    own.take(RecordReturned(RequestRecord(0.9), held, "first"), {PEER}, 1.0)
    own.take(RecordReturned(RequestRecord(sent_at), record, "second"), {PEER}, 2.1)
    return own.refusal, [each.write for each in effects if isinstance(each, RequestRecord)]


def test_lost_record_is_written_back_with_new_marks():
    held = replace(HELD, marks=((PEER, 5),), marker=ME)
    restored = replace(held, revision=6, marks=((PEER, 6),))
    assert read(MembershipRecord(), held=held) == ("", [restored])


@pytest.mark.parametrize("change", [{"members": (OTHER,)}, {"members": (PEER,), "evicted": (ME,)}])
def test_older_record_from_which_others_have_continued_is_not_overwritten(change):
    assert read(replace(HELD, revision=4, **change)) == (REPLACED, [])


def test_overtaken_reply_is_ignored():
    assert read(replace(HELD, revision=4, members=(OTHER,)), sent_at=0.4) == ("", [])


def test_member_exits_although_the_record_has_forgotten_its_eviction():
    assert read(replace(HELD, revision=900, members=(PEER,))) == (EVICTED, [])


def test_eviction_waits_for_a_read_that_missed_the_mark_while_our_own_was_under_way():
    effects, settings = [], DowningSettings()
    record = replace(HELD, wait_s=settings.quiet_needed_s)
    own = Registration(ME, 7, settings, effects.append, is_founder=False)
    peer = Registration(PEER, 7, settings, effects.append, is_founder=False)
    peer.take(RecordReturned(RequestRecord(2.8), record, "first"), {ME}, 2.9)
    marked = replace(record, revision=6, marks=((PEER, 6),), marker=ME)
    own.take(RecordReturned(RequestRecord(1.0), marked, "second"), {PEER}, 3.0)

    def evicted_at(now):
        own.update(marked, {PEER}, (), now)
        return [each.write.evicted for each in effects if isinstance(each, RequestRecord)]

    assert evicted_at(peer.contact_until + settings.grace_s) == []
    assert evicted_at(3.0 + record.wait_s) == [(PEER,)]


def test_older_read_of_a_peer_does_not_shorten_the_contact():
    settings = DowningSettings()
    own = Registration(ME, 7, settings, [].append, is_founder=False)
    own.take(RecordReturned(RequestRecord(2.0), HELD, "first"), {PEER}, 2.1)
    own.extend(1.0 + settings.contact_s)
    assert own.contact_until == 2.0 + settings.contact_s


@pytest.mark.parametrize(("read_at", "waits_from"), [(2.0, 1.0), (60.0, 60.0)])
def test_wait_for_an_eviction_begins_again_after_an_outage_of_the_store(read_at, waits_from):
    own = Registration(ME, 7, DowningSettings(), [].append, is_founder=False)
    marked = replace(HELD, marks=((PEER, 5),), marker=ME)
    for now in (1.0, read_at):
        own.take(RecordReturned(RequestRecord(now), marked, "first"), {PEER}, now)
    assert own.evictable_at((PEER, 5)) == waits_from + HELD.wait_s
