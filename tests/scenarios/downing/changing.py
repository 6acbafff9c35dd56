"""A cluster whose faults can be timed to the steps of a membership change."""

from dataclasses import replace
from itertools import pairwise

from gossip.membership import MembershipView, Status
from node import Settings
from node.testkit import StepLog, World
from node.testkit.subject import Subject

DOWNING = {"protection": "downing"}
WITNESS = {**DOWNING, "downing": "witness-majority", "lease": "sqlite:leases.db"}
CHART = {**WITNESS, "protection": "downing+lease", "discovery": "lease"}


class Changing(World):
    """Addresses rise in the order of `nodes`. `seeds_of` maps a node to its only seeds."""

    def __init__(self, seed, nodes, settings=DOWNING, **options):
        self.seeds_of = {}
        if "discovery" in settings:
            options["seeds"] = ""
        super().__init__(seed, nodes, settings=Settings(**settings), setup=self.host, **options)
        self.log = StepLog(self)

    def settings_of(self, where):
        settings = super().settings_of(where)
        if names := self.seeds_of.get(self[where].name):
            return replace(settings, seeds=tuple(self[name].address for name in names.split()))
        return settings

    def host(self, system):
        system.cluster.singleton.start(type_name="subject", actor=Subject, args=(self.log,))

    def settle(self):
        self.until_all_up(within_s=90)
        self.run_for(s=2)

    def wait(self, at_most_s, holds):
        """Like `run_until`, but go on if `holds` stays false, as when a rule prevents that step."""
        self.timeline.run(self.now + at_most_s, holds)

    def begin_leave(self, names):
        for name in names.split():
            self[name].loop.create_task(self.system(name).leave())

    def before_leave_is_announced(self, name, action):
        actions = [action]

        def seen(view):
            if actions and view.by_id[view.self_id].status >= Status.LEAVING:
                actions.pop()()

        self.system(name).events.subscribe(MembershipView, seen)

    def status(self, viewer, name):
        """The status of `name` in the view of `viewer`, or None."""
        members = self[viewer].view.members if self[viewer].view else ()
        return next((m.status for m in members if m.name == name and m.status < Status.DOWN), None)

    def kill_container(self, name):
        """Kill a member together with its supervisor, as a memory limit does."""
        self.supervisors.pop(name, None)
        self.crash(name)

    @property
    def acting(self):
        """The nodes on which the singleton has acted within the last second."""
        return sorted({step.node for step in self.log.steps if step.at_s > self.now - 1})

    @property
    def downed(self):
        """The reason of each member that has exited with an error."""
        return {n.name: n.ended.reason for n in self if n.ended and n.ended.exit_code in (10, 12)}

    def longest_gap_s(self, since):
        times = [since, *(step.at_s for step in self.log.steps if step.at_s > since), self.now]
        return max(later - earlier for earlier, later in pairwise(times))


def miss_an_agreement_and_split(world):
    """c and d miss the agreement on the list with a, but hear that a leaves again."""
    world.start("a")
    world.run_until(lambda: all(world.status(name, "a") is Status.UP for name in "cd"))
    world.cut("a b", to="c d", severed=True)
    world.run_until(lambda: world["b"].view.agreed)
    world.before_leave_is_announced("a", lambda: world.heal("a", to="c d"))
    world.begin_leave("a")
    world.run_until(lambda: any(world.status(name, "a") is not Status.UP for name in "cd"))
    world.cut("a b", to="c d", severed=True)
    world.cut("c d", to="a b", severed=True, rejects=True)
    world.run_for(s=12)


def check_missed_agreement(seed):
    with Changing(seed, "a b c d", absent="a", into_cut="lost") as world:
        world.settle()
        miss_an_agreement_and_split(world)
        assert world.log.overlaps() == []
