"""The fault benchmark excuses only the losses that a failover explains."""

from bench.persistence.failovers import Gap, excuse, unreported
from node.testkit.campaigns.persistence_checker import Call, Event, check, checksum_after

GAP = Gap(10.0, 20.0)
KEPT = checksum_after(0, "kept")
STORED = [Event("s", 1, "kept"), Event("s", 2, "later")]
LOST_REPLY = 2, checksum_after(KEPT, "lost")


def anomalies(*calls, stored=STORED):
    judged, lost = excuse([Call("s", "kept", 1, 2, (1, KEPT)), *calls], stored, [GAP])
    return dict(check(judged, stored).anomalies), lost


def test_a_reply_of_the_old_server_may_be_lost():
    calls = Call("s", "lost", 11, 12, LOST_REPLY), Call("s", "", 19, 21, LOST_REPLY)
    assert anomalies(*calls) == ({}, [{"lost"}])


def test_a_reply_before_or_after_the_gap_may_not():
    assert anomalies(Call("s", "lost", 8, 9, LOST_REPLY)) == ({"lost": 1}, [set()])
    assert anomalies(Call("s", "", 21, 22, LOST_REPLY)) == ({"not_durable": 1}, [set()])


def test_a_lost_event_that_is_stored_again_leaves_the_reads_between_older():
    again = 2, checksum_after(KEPT, "later")
    older = Call("s", "", 21, 22, (1, KEPT))
    write, read = Call("s", "later", 11, 12, again), Call("s", "", 11, 12, again)
    assert anomalies(write, older, Call("s", "later", 23, 24, again))[0] == {}
    assert anomalies(read, older, stored=[Event("s", 1, "kept", "later"), STORED[1]])[0] == {}
    # Nothing stores this command again, so the new server had it.
    assert anomalies(write, older)[0] == {"stale": 1}
    # This reply is the new server's.
    assert anomalies(Call("s", "later", 19, 20.5, again), older)[0] == {"stale": 1}


def test_a_key_may_not_take_effect_twice():
    assert anomalies(stored=[*STORED, Event("s", 3, "later")])[0] == {"repeated": 1}


def test_each_loss_needs_its_own_report():
    gaps = [GAP, Gap(30, 40), Gap(50, 60)]
    assert unreported(gaps, [{"a"}, {"b"}, set()], [21, 41]) == 0
    assert unreported(gaps, [{"a"}, {"b"}, set()], [5, 41, 42]) == 1
    assert unreported([], [], []) == 0
