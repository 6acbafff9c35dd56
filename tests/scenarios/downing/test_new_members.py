"""New members host at once, but vote only as far as the established ones can do without them."""

import pytest

from downing import votes
from tests.scenarios.downing.changing import CHART, DOWNING, Changing
from tests.support.marks import slow_after_first, slow_after_first_row


@pytest.fixture
def _established_sooner(monkeypatch):
    monkeypatch.setattr(votes, "ESTABLISHED_AFTER_S", 15.0)


def establish(world):
    world.settle()
    world.run_for(s=votes.ESTABLISHED_AFTER_S)


def without_vote(world, viewer):
    rows = world.system(viewer).cluster.state()["members"]
    return sorted(row["name"] for row in rows if row["awaits_vote"])


def start_and_kill(world, names, life_s):
    for number, name in enumerate(names.split()):
        world.after(0.5 * number, world.start, name)
        world.after(0.5 * number + life_s, world.kill_container, name)
    world.run_for(s=life_s + 15)


@pytest.mark.parametrize(
    ("settings", "nodes", "new", "life_s"),
    slow_after_first_row(
        [
            (CHART, "a b c p q r s", "p q r s", 4),
            (CHART, "p q r s a b c", "p q r s", 10),
            (DOWNING, "a p q r s t b c", "p q r s t", 2),
            (CHART, "p q r a b", "p q r", 4),
            (DOWNING, "p q a", "p q", 4),
        ]
    ),
)
@pytest.mark.usefixtures("_established_sooner")
def test_new_members_that_die_do_not_outvote_the_established(settings, nodes, new, life_s):
    """Covers I-944."""
    with Changing(1, nodes, settings, absent=new, supervised=True) as world:
        world.seeds_of = dict.fromkeys(nodes.split(), "a") if settings is DOWNING else {}
        establish(world)
        began = world.now
        start_and_kill(world, new, life_s)
        assert world.downed == {}
        assert world.longest_gap_s(began) < 2
        assert all(len(node.view.members) == len(world.running) for node in world.running)


@pytest.mark.slow
def test_members_that_are_outvoted_do_not_blame_failed_links():
    """No member is established yet, so all vote."""
    with Changing(1, "a b c p q r s", CHART, absent="p q r s", supervised=True) as world:
        world.settle()
        start_and_kill(world, "p q r s", 4)
        assert sorted(world.downed) == ["a", "b", "c"]
        for reason in world.downed.values():
            assert "3 of 7 members reachable" in reason or "too few of the 7 members" in reason
            assert "indirectly" not in reason


@pytest.mark.slow
@pytest.mark.usefixtures("_established_sooner")
def test_new_members_are_shown_without_a_vote_until_they_are_established():
    with Changing(1, "a b c p q r s", absent="p q r s") as world:
        establish(world)
        for name in "pqrs":
            world.start(name)
            world.settle()
        assert without_vote(world, "a") == without_vote(world, "s") == ["r", "s"]
        establish(world)
        assert without_vote(world, "a") == []
        world.crash("a b c", silent=True)
        world.run_until(lambda: world.acting == ["p"])
        assert world.downed == {}


@pytest.mark.slow
@pytest.mark.usefixtures("_established_sooner")
def test_member_without_a_vote_hosts():
    with Changing(1, "a b p q", absent="p q") as world:
        establish(world)
        for name in "pq":
            world.start(name)
            world.settle()
        assert without_vote(world, "a") == ["q"]
        move = world.system("q").cluster.singleton.move(type_name="subject", to=world["q"].address)
        world["q"].loop.create_task(move)
        world.run_until(lambda: world.acting == ["q"])
        assert without_vote(world, "a") == ["q"]


@pytest.mark.slow
@pytest.mark.parametrize("surges", [True, False])
def test_replacements_take_over_the_votes_in_a_quick_deploy(surges):
    with Changing(1, "a b c d e p q r s t", CHART, absent="p q r s t") as world:
        establish(world)
        began = world.now
        for old, new in zip("abcde", "pqrst", strict=True):
            if not surges:
                world.leave(old)
            world.start(new)
            world.settle()
            if surges:
                world.leave(old)
                world.settle()
            assert without_vote(world, new) == []
        assert world.now < began + votes.ESTABLISHED_AFTER_S


@pytest.mark.parametrize("pause_s", slow_after_first([8, 1, 5, 11]))
@pytest.mark.usefixtures("_established_sooner")
def test_replacements_take_over_the_votes_of_replacements(pause_s):
    """Some become established meanwhile, and must not then be the only voters."""
    names = "abcpqrstuv"
    with Changing(1, " ".join(names), CHART, absent=" ".join(names[3:])) as world:
        establish(world)
        for old, new in zip(names, names[3:], strict=False):
            world.run_for(s=pause_s)
            world.leave(old)
            world.start(new)
            world.settle()
            assert without_vote(world, new) == []
        world.crash("t", silent=True)
        world.run_until(lambda: world.acting == ["u"])
        assert world.downed == {}


@pytest.mark.slow
@pytest.mark.usefixtures("_established_sooner")
def test_second_replica_votes_at_once_under_witness_majority():
    with Changing(1, "a b", CHART, absent="b") as world:
        establish(world)
        world.start("b")
        world.settle()
        world.crash("a", silent=True)
        world.run_until(lambda: world.acting == ["b"], within_s=60)
