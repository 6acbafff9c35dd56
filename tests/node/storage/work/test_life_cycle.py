"""The life cycle of stored work as a state machine, and its stored record."""

import random
import struct

import pytest

from node.journal.store import KEY_BYTES_MAX, Receipt
from node.storage.work.attempts import encode_record, read_record
from node.storage.work.life_cycle import NEW, STEADY_S, Phase, Rules

THREE = Rules(lost_max=3, attempts=3)


def fail(status, rules=THREE, spread=0.0):
    return status.failed(rules, "OSError: down", 100.0, spread)


def test_the_backoff_doubles_up_to_a_minute_and_jitter_spreads_it():
    status, waits_s = NEW, []
    for _ in range(9):
        status = fail(status.due().started(Rules()), Rules())
        waits_s.append(status.wait_s)
    assert waits_s == [1, 2, 4, 8, 16, 32, 60, 60, 60]
    assert (status.phase, status.failures, status.since) == (Phase.BACKING_OFF, 9, 100.0)
    assert fail(status, Rules(), spread=1.0).wait_s == 45


def test_only_a_steady_attempt_that_advances_clears_the_lost_members():
    status = NEW.was_lost(THREE, 7, 0.0).was_lost(THREE, 8, 0.0).changed(5)
    assert status.changed(-5).progressed(STEADY_S).was_lost(THREE, 9, 0.0).phase is Phase.ENDED
    assert status.progressed(1.0).was_lost(THREE, 9, 0.0).is_postponed
    steady = status.progressed(STEADY_S).was_lost(THREE, 9, 0.0)
    assert (steady.phase, steady.lost, steady.attempt) == (Phase.DUE, 1, 2)


def test_a_deploy_that_lowers_the_limit_ends_a_job_that_has_reached_it():
    status = fail(fail(NEW)).due()
    assert status.started(THREE).phase is Phase.RUNNING
    assert status.started(Rules(attempts=2)).phase is Phase.ENDED


def test_parking_uses_no_attempt_and_its_error_ends_with_it():
    status = NEW.parked("unknown class", 5.0).parked("unknown class", 65.0)
    assert (status.phase, status.since, status.attempt) == (Phase.PARKED, 5.0, 1)
    assert status.due().error == ""


def test_any_history_is_stored_whole_and_release_0_3_reads_its_attempts():
    rng, status = random.Random(1), NEW
    for _ in range(300):
        change, ran_s = rng.getrandbits(70), rng.choice([0.0, STEADY_S])
        status = rng.choice(
            [
                status.failed(Rules(), "é" * 300, 1.5, 0.5),
                status.was_lost(Rules(), 2**64 - 1, 1.5),
                status.changed(change).progressed(ran_s),
                status.due().started(Rules()),
                status.parked("why", 1.5),
            ]
        )
        receipt = encode_record(b"k" * 256, status, 42)
        assert len(receipt.digest) <= KEY_BYTES_MAX
        if status.used or status.error:
            assert read_record(receipt).status == status._replace(wait_s=0.0)
        uid, failed, lost, _ = struct.unpack(">QIIQ", receipt.answer)
        assert (uid == 42, failed + lost + 1) == (status.phase is Phase.RUNNING, status.attempt)


def test_a_long_error_and_key_fit_the_record():
    status = NEW.failed(Rules(), "\ud800€" * 2000, 1.5, 0.5)._replace(run_id=bytes(12))
    for key in (b"k" * 256, b"k" * 1024):
        assert len(encode_record(key, status, 1).digest) <= KEY_BYTES_MAX
    for digest in range(2**32 - 100, 2**32):
        status = status.with_commit(digest)
    receipt = encode_record(b"a job's short key", status, 1)
    assert len(receipt.digest) <= KEY_BYTES_MAX
    assert read_record(receipt).status.commits == status.commits


@pytest.mark.parametrize("digest", [b"", b"\x91\x63", b"\xc1"])
def test_the_counts_hold_without_readable_details(digest):
    record = read_record(Receipt(digest, struct.pack(">QIIQ", 5, 1, 2, 4)))
    assert (record.uid, record.status.attempt, record.status.lost) == (5, 4, 2)


def test_a_job_that_seems_idle_but_keeps_losing_members_is_ended():
    def phases(idle_s):
        rules, status = Rules(lost_max=3, attempts=1), NEW
        for uid in range(1, 7):
            status = status.due().started(rules).idled(idle_s).was_lost(rules, uid, 0.0)
            yield status.phase

    assert list(phases(60)) == [Phase.DUE] * 6
    assert list(phases(5)) == [Phase.DUE] * 2 + [Phase.BACKING_OFF] * 3 + [Phase.ENDED]
