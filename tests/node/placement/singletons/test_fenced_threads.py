"""Self-fencing covers the threads of jobs and of `to_thread`. Each test runs a real process."""

import sqlite3
import sys
from contextlib import closing

import pytest

from node.base.exit_codes import SELF_FENCED
from tests.node.placement.singletons.fencing import has_timer_fired, python

pytestmark = [
    pytest.mark.linux("self-fencing needs its timers"),
    pytest.mark.slow,
    pytest.mark.core,
]


@pytest.fixture
def play(tmp_path):
    def run(scene, loop):
        done = python(
            tmp_path, "-m", "tests.node.placement.singletons.threaded_member", scene, loop
        )
        lines = [line.split() for line in done.stdout.splitlines()]
        done.words = [line[0] for line in lines if line[0] not in ("act", "started", "began")]
        done.acts = [(float(line[1]), float(line[2])) for line in lines if line[0] == "act"]
        sys.stderr.write(done.stderr)  # pytest shows it after a failure
        return done

    return run


@pytest.mark.parametrize(
    ("scene", "loop", "name"),
    [
        ("a_plain_job_outlasts_a_stop", "asyncio", "the job 'work'"),
        ("a_step_outlasts_a_leave", "asyncio", "threads=work"),
        ("a_step_outlasts_a_leave", "uvloop", "threads=work"),
        ("the_shutdown_abandons_a_thread", "uvloop", "work_for_ever"),
        ("the_thread_of_an_earlier_instance_outlasts_a_stop", "uvloop", "work_for_ever"),
    ],
)
def test_the_process_exits_instead_of_releasing_the_lease(play, tmp_path, scene, loop, name):
    done = play(scene, loop)
    assert done.returncode == SELF_FENCED
    assert "because the wait for a thread was cut short" in done.stderr
    assert name in done.stderr
    with closing(sqlite3.connect(tmp_path / "leases.db")) as database:
        holders = database.execute("SELECT holder FROM tenure_leases WHERE name = 'a'").fetchall()
    assert [holder.partition("#")[0] for (holder,) in holders] == ["me"]


def test_the_process_ends_before_its_lost_lease_can_pass_on(play):
    done = play("a_thread_outlasts_the_lease", "uvloop")
    assert has_timer_fired(done)
    assert "threads=work_for_ever" in done.stderr
    acted_at, takeover_at = done.acts[-1]
    assert acted_at < takeover_at


@pytest.mark.parametrize(
    ("scene", "loop", "words"),
    [
        ("a_thread_asks_its_authority", "asyncio", "stopped ended released"),
        ("a_thread_asks_its_authority", "uvloop", "stopped ended released"),
        ("a_thread_asks_its_authority_in_a_store_outage", "uvloop", "ended"),
        ("a_job_asks_whether_it_is_cancelled_in_a_leave", "uvloop", "stopped ended end"),
        ("post_stop_wakes_a_thread", "asyncio", "stopped ended released"),
        ("a_thread_is_detached", "uvloop", "stopped released"),
        ("a_call_has_not_begun", "asyncio", "released"),
        ("the_job_of_an_entity_outlasts_a_leave", "uvloop", "end"),
    ],
)
def test_the_process_lives(play, scene, loop, words):
    done = play(scene, loop)
    assert done.returncode == 0
    assert words in " ".join(done.words)
    assert "end" in done.words
    assert "queued" not in done.words
