"""Members of release 0.6 delay their votes, and take those of this release for established."""

import importlib

import pytest

from node.control.core import LabelChanged
from tests.explorer import rules
from tests.scenarios.downing.changing import DOWNING, WITNESS, Changing

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def previous(tmp_path_factory):
    return rules.previous(tmp_path_factory.mktemp("previous"))


class Mixed(Changing):
    """The members in `older` choose their labels with the code of release 0.6."""

    def __init__(self, previous, older, nodes, settings, absent):
        super().__init__(1, nodes, settings, absent=absent, seeds=nodes)
        self.previous = previous
        self.older = older.split()
        self.seeds_of = dict.fromkeys(set(nodes.split()) - set(absent.split()), "a")

    def host(self, system):
        super().host(system)
        node, core = self.here(), system.cluster._core
        if node.name not in self.older:
            return
        votes = importlib.import_module(".votes", self.previous.machine.__package__)
        vote = votes.OwnVote(self.previous.strategies.parse(str(core.downing.strategy)), 0.2)

        def show_label():
            vote.update(node.view, self.now, has_base=core.downing._state.contact.base is not None)
            system.cluster._feed(LabelChanged("the vote", vote.label))
            node.loop.call_later(0.2, show_label)

        show_label()

    def without_vote(self, viewer):
        rows = self.system(viewer).cluster.state()["members"]
        return [row["name"] for row in rows if row["awaits_vote"]]


def test_member_without_a_vote_is_shown_and_not_counted(previous):
    with Mixed(previous, "p q", "a p q", DOWNING, absent="p q") as world:
        world.settle()
        world.start("p q")
        world.settle()
        assert world.without_vote("a") == ["p", "q"]
        world.partition("a | p q")
        world.run_until(lambda: len(world.running) == 1)
        assert sorted(world.downed) == ["p", "q"]
        assert world.acting == ["a"]


@pytest.mark.parametrize(("settings", "surges"), [(DOWNING, False), (WITNESS, True)])
@pytest.mark.parametrize("older", ["a b c", "p q"], ids=["upgrade", "rollback"])
def test_three_members_keep_their_votes_in_a_quick_deploy(previous, older, settings, surges):
    """The last old member is lost instead of leaving. In a rollback, only it is established."""
    with Mixed(previous, older, "a b c p q", settings, absent="p q") as world:
        world.settle()
        for old, new in ("ap", "bq"):
            if surges:
                world.start(new)
                world.settle()
            world.leave(old)
            if not surges:
                world.start(new)
            world.settle()
            assert world.without_vote("c") == []
        world.crash("c", silent=True)
        world.run_until(lambda: world.acting == ["p"])
        assert world.downed == {}
