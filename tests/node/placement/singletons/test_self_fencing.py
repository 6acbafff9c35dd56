"""Self-fencing ends a real process, so each test runs a sole member in a process of its own."""

import signal
import sqlite3
import sys
from contextlib import closing

import pytest

from bench.harness.ports import free_port
from node.base.exit_codes import SELF_FENCED
from tests.node.placement.singletons.fencing import has_timer_fired, python

pytestmark = [
    pytest.mark.linux("self-fencing needs its timers"),
    pytest.mark.slow,
    pytest.mark.core,
]


@pytest.fixture
def play(tmp_path):
    def run(scene, prefix=()):
        done = python(
            tmp_path, "-m", "tests.node.placement.singletons.fenced_member", scene, prefix=prefix
        )
        lines = [line.split() for line in done.stdout.splitlines()]
        done.words = [line[0] for line in lines if line[0] != "act"]
        done.acts = [(float(line[1]), float(line[2])) for line in lines if line[0] == "act"]
        sys.stderr.write(done.stderr)  # pytest shows it after a failure
        return done

    return run


class TestTheLeaseExpires:
    @pytest.mark.parametrize(
        ("scene", "last_word"),
        [
            ("the_constructor_blocks", "blocking"),
            ("post_stop_blocks", "stopping"),
            ("post_stop_waits_in_a_store_outage", "stopping"),
            ("a_block_follows_the_stop_of_another_singleton", "blocking"),
            ("a_block_follows_the_stop_of_an_earlier_singleton", "blocking"),
            ("a_block_follows_a_restart", "blocking"),
            ("a_block_follows_a_regained_lease", "blocking"),
        ],
    )
    def test_the_process_ends_before_a_takeover_is_possible(self, play, scene, last_word):
        done = play(scene)
        assert has_timer_fired(done)
        assert done.words[-1] == last_word
        acted_at, takeover_at = done.acts[-1]
        assert acted_at < takeover_at

    def test_a_held_gil_does_not_delay_the_exit(self, play):
        done = play("the_gil_is_held")
        assert has_timer_fired(done)
        assert done.words == ["started", "blocking"]

    def test_a_paused_process_is_killed(self, play):
        done = play("the_process_is_paused")
        assert (done.returncode, done.words) == (-signal.SIGKILL, ["started", "blocking"])

    def test_a_paused_host_of_sixty_singletons_lives_until_then(self, play):
        done = play("sixty_singletons_are_paused")
        assert done.returncode == -signal.SIGKILL
        assert done.words == [*["started"] * 60, "stopped", "released"]

    def test_a_release_from_outside_leaves_only_the_margin(self, play):
        done = play("post_stop_waits_after_a_release_from_outside")
        assert has_timer_fired(done)
        assert done.words == ["started", "stopping"]
        assert "has lost its lease, so self-fencing ends this process" in done.stderr

    @pytest.mark.parametrize(
        "scene", ["the_loop_is_blocked", "the_loop_is_blocked_for_less_than_is_reported"]
    )
    def test_the_log_names_the_blocking_line_beforehand(self, play, scene):
        done = play(scene)
        assert has_timer_fired(done)
        assert "self-fencing will end this process with code 13" in done.stderr
        assert "# the blocking line" in done.stderr

    @pytest.mark.namespaces
    def test_process_1_is_warned_and_exits(self, play):
        done = play("the_loop_is_blocked", ["unshare", "--pid", "--fork", "--kill-child"])
        assert (done.returncode, done.words) == (SELF_FENCED, ["started", "blocking"])
        assert "process 1 ignores SIGKILL" in done.stderr


@pytest.mark.parametrize(
    "scene",
    [
        "the_loop_computes_beside_subprocesses",
        "post_stop_waits_beside_subprocesses",
        "post_stop_is_cancelled_beside_subprocesses",
    ],
)
def test_the_exit_ends_the_subprocesses_and_nothing_else_in_the_group(play, scene):
    """`play` returns only once no process has the member's output open."""
    script = 'sleep 600 >&- 2>&- & "$@"; echo "exited-$?"; kill $!; wait $!; echo "sibling-$?"'
    done = play(scene, ["sh", "-c", script, "sh"])
    assert done.words[-2:] == [f"exited-{SELF_FENCED}", f"sibling-{128 + signal.SIGTERM}"]


class TestAStopIsCutShort:
    @pytest.mark.parametrize(
        ("scene", "cause"),
        [
            ("post_stop_is_cancelled", "post_stop was cut short"),
            ("post_stop_swallows_its_cancellation", "post_stop was cut short"),
            ("post_stop_is_abandoned", "post_stop was cut short"),
            ("post_stop_is_cancelled_after_a_failure", "post_stop was cut short"),
            ("the_post_stop_of_a_child_is_cancelled", "post_stop was cut short"),
            ("the_exit_of_a_manager_is_cancelled", "the exit of a context manager was cut"),
            ("the_shutdown_abandons_post_stop", "post_stop was cut short"),
            ("the_shutdown_skips_post_stop", "post_stop was cut short"),
            (
                "the_shutdown_abandons_the_exit_of_a_manager",
                "the exit of a context manager was cut",
            ),
            ("a_second_interrupt_cancels_post_stop", "all tasks were cancelled"),
            ("a_second_interrupt_is_raised_in_post_stop", "Ctrl-C interrupted post_stop"),
        ],
    )
    def test_the_process_exits_and_releases_nothing(self, play, tmp_path, scene, cause):
        done = play(scene)
        assert done.returncode == SELF_FENCED
        assert f"self-fencing ends this process, because {cause}" in done.stderr
        assert done.words.count("started") == 1
        with closing(sqlite3.connect(tmp_path / "leases.db")) as database:
            holders = database.execute(
                "SELECT holder FROM tenure_leases WHERE name = 'a'"
            ).fetchall()
        assert [holder.partition("#")[0] for (holder,) in holders] == ["me"]


class TestTheInstanceStopsInTime:
    @pytest.mark.parametrize(
        ("scene", "words"),
        [
            ("post_stop_raises", "started released"),
            ("post_stop_raises_its_own_timeout", "started released"),
            ("post_stop_is_cancelled_in_a_restart", "started stopping started stopped released"),
            ("post_stop_awaits_for_longer_than_the_lease", "started stopped released"),
            ("post_stop_awaits_its_cancelled_task", "started stopped end"),
            ("a_leave_begins_as_the_lease_runs_out", "started stopped end"),
            ("a_restart_outlasts_the_lease", "started stopped started stopped end"),
            ("a_handler_is_cancelled", "started handling stopped released"),
            ("a_child_is_cut_short_while_the_singleton_runs", "started stopping released"),
            ("another_actor_is_cut_short", "started started stopped stopping"),
            ("a_task_swallows_its_cancellation_in_a_stop", "started stopped released"),
            ("a_task_swallows_its_cancellation_in_a_store_outage", "started stopped"),
            ("a_commit_waits_when_the_lease_is_lost", "started added stopped"),
            ("the_commit_of_a_child_waits_when_the_lease_is_lost", "started added stopped"),
            ("a_block_follows_a_failed_spawn", "started stopped released"),
            ("a_block_follows_the_stop", "started stopped released"),
            ("the_process_outlives_its_system", "started stopped"),
        ],
    )
    def test_the_process_lives(self, play, scene, words):
        done = play(scene)
        assert (done.returncode, done.words[-1]) == (0, "end")
        assert " ".join(done.words).startswith(words)

    def test_no_instance_starts_without_its_timers(self, play):
        done = play("no_timer_can_be_created_for_a_while")
        assert (done.returncode, done.words) == (0, ["allowed", "started", "stopped", "end"])
        assert "timer_create has failed" in done.stderr


class TestWithoutTimers:
    def test_the_supervisor_does_not_restart_an_application_that_exits_with_13(self, tmp_path):
        (tmp_path / "app.py").write_text("import os\ndef setup(system): os._exit(13)")
        flags = (
            "--processes",
            "1",
            "--port",
            str(free_port()),
            "--app",
            "app",
            "--no-self-fencing",
        )
        done = python(tmp_path, "-m", "node", *flags)
        assert done.returncode == 13
        assert "starts_again=False" in done.stderr
        assert "fencing" not in done.stderr
