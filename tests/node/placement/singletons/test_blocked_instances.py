"""Self-fencing of entities, and of singletons that no lease's timers cover."""

import pytest

from node.base.exit_codes import SELF_FENCED
from tests.node.placement.singletons.fencing import python

pytestmark = [pytest.mark.linux("the scenes use its libc"), pytest.mark.slow]


def core(*values):
    return pytest.param(*values, marks=pytest.mark.core)


@pytest.fixture
def play(tmp_path):
    def run(scene):
        done = python(tmp_path, "-m", "tests.node.placement.singletons.blocking_member", scene)
        print(done.stderr)  # noqa: T201 - pytest shows it on failure
        return done.returncode, " ".join(done.stdout.split())

    return run


@pytest.mark.parametrize(
    "scene",
    [
        core("a_handler"),
        "a_task",
        core("a_child"),
        core("a_job"),
        "no_lease",
        core("a_custom_lease"),
        "drain",
        core("the_log_is_locked"),
        "the_gil_was_held_past_the_limit",
        "the_peer_is_out_of_reach",
        core("the_peer_has_crashed"),
    ],
)
def test_a_block_without_grants_ends_the_process(play, scene):
    assert play(scene) == (SELF_FENCED, "blocking")


@pytest.mark.parametrize(
    ("scene", "words"),
    [
        core("other_code_blocks", "route actor"),
        core("exempt_singletons_block", "stand-ins leased"),
        core("a_projection_blocks", "projection"),
        core("blocks_end_in_time", "entity"),
        core("all_members_are_paused", "entity"),
        core("a_sole_member", "entity"),
        core("a_sole_member_without_a_store", "entity"),
        core("another_member_has_no_contact", "entity"),
        core("no_actor_has_run", "0"),
        ("level_none", "entity"),
        ("it_is_turned_off", "entity"),
    ],
)
def test_a_harmless_block_ends_no_process(play, scene, words):
    assert play(scene) == (0, f"{words} end")
