"""How long `lease acquire` waits, and which records it takes."""

import math
from dataclasses import replace

import pytest

from lease.events import LeaseAwaited, LeaseDenied, LeaseUnknown
from lease.patience import Patience
from lease.record import LeaseRecord, freed

HELD = LeaseRecord(name="job", holder="a#1", token=1, ttl_s=15.0, write_id="w", version="1")
RENEWED = replace(HELD, version="2")
RELEASED = replace(freed(HELD, "x"), version="2")
AWAITED, DENIED = LeaseAwaited("job", "a", 15.0), LeaseDenied("job", "a", 15.0)


@pytest.fixture
def patience():
    """It was asked to wait until 5, and has found a record of unknown age."""
    one = Patience("b#1", 5.0)
    one.note(AWAITED, HELD, 0.0)
    return one


def test_unchanged_record_is_watched_beyond_the_wait_and_taken(patience):
    patience.note(AWAITED, HELD, 10.0)
    assert (patience.ends_at, patience.may_take(HELD, 15.0)) == (math.inf, True)
    assert patience.may_take(replace(RENEWED, holder="b#1"), 20.0), "its own renewal"


@pytest.mark.parametrize(
    ("event", "record"),
    [(DENIED, RENEWED), (AWAITED, RENEWED), (LeaseUnknown("job", "withheld"), RELEASED)],
)
def test_any_write_after_the_wait_shows_a_live_holder(patience, event, record):
    assert not patience.may_take(record, 6.0)
    patience.note(event, record, 6.0)
    assert (patience.ends_at, patience.holder, patience.failure) == (6.0, "a", "")


def test_release_during_the_wait_is_taken(patience):
    assert patience.may_take(RELEASED, 4.0)


def test_holder_that_is_known_to_live_is_not_watched_beyond_the_wait(patience):
    patience.note(DENIED, RENEWED, 4.0)
    assert patience.ends_at == 5.0


def test_failing_store_is_not_watched_beyond_the_wait(patience):
    patience.note(LeaseUnknown("job", "refused"), HELD, 1.0)
    assert (patience.ends_at, patience.failure) == (5.0, "refused")
    patience.note(AWAITED, HELD, 2.0)
    assert (patience.ends_at, patience.failure) == (math.inf, "")
