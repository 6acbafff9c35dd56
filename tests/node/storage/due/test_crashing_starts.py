"""Starts that no caller has asked for: one that fails or ends its member harms only its actor."""

from collections import Counter

import pytest

from node import Ask, PersistentActor, message, on
from node.testkit import World


@message("tests.starts.set")
class Set(Ask[None]):
    pass


@message("tests.starts.tick")
class Tick:
    pass


@message("tests.starts.count", read_only=True)
class Count(Ask[int]):
    pass


class Fragile(PersistentActor[int]):
    def __init__(self, name, rig):
        self.state, self.name, self.rig = 0, name, rig
        rig.reach(name, "constructor")

    def apply(self, _event):
        self.rig.reach(self.name, "replay")
        self.state += 1

    def pre_start(self):
        self.rig.reach(self.name, "pre_start")

    @on(Set)
    def set(self, _):
        self.persist(Tick())
        self.reminders.once("r", 20, Tick())

    @on(Tick)
    def tick(self, _):
        self.rig.reach(self.name, "handler")
        self.rig.ticks[self.name] += 1

    @on(Count)
    def count(self, _):
        return self.state


class Rig(World):
    """One member that is restarted whenever the actors in `bad` end it at `place`."""

    def __init__(self, kind, **options):
        super().__init__(seed=1, nodes=1, setup=self.offer)
        self.kind, self.options = kind, options
        self.place, self.bad, self.raises = "", {"0"}, False
        self.crashes, self.ticks, self.reached = 0, Counter(), Counter()

    def offer(self, system):
        cluster, common = system.cluster, {"type_name": "t", "actor": Fragile}
        if self.kind == "singleton":
            cluster.singleton.start(**common, args=("0", self))
        elif self.kind == "daemon":
            cluster.sharding.start_daemons(**common, args=(self,), count=1)
        else:
            remember = "sqlite:ids.db" if self.kind == "remembered" else None
            options = {"shard_count": 2, "remember": remember, **self.options}
            cluster.sharding.start(**common, args=(self,), **options)

    def ask(self, message, name="0"):
        cluster = self.until_all_up().system().cluster
        if self.kind == "singleton":
            return self.run(cluster.singleton.start_proxy(type_name="t").ask(message, 30))
        return self.run(cluster.sharding.get("t")[name].ask(message, 30))

    def reach(self, name, place):
        self.reached[place] += 1
        if name in self.bad and place == self.place and self.running:
            if self.raises:
                raise ValueError("a bug")
            self.crashes += 1
            self.crash(0)
        if not self.running:
            raise ValueError("a simulated crash cannot end the code that is running")

    def deploy(self, place, count=1):
        """Store work for `count` actors, and deploy a bug once it is due."""
        for number in range(count):
            self.ask(Set(), str(number))
        self.leave(0)
        self.place = place
        self.run_for(s=21)

    def live(self, s):
        end = self.now + s
        while self.now < end:
            if not self.running:
                self.restart(0)
            self.skip(s=2)


KINDS = ("entity", "singleton", "daemon", "remembered")


@pytest.mark.slow
@pytest.mark.parametrize("place", ["constructor", "replay", "pre_start"])
@pytest.mark.parametrize("kind", KINDS)
def test_a_start_that_ends_its_members_is_postponed_and_then_resumes_by_itself(kind, place):
    with Rig(kind) as rig:
        rig.deploy(place)
        rig.live(s=20)
        assert rig.crashes == 2
        rig.leave(0)
        rig.place = ""
        rig.live(s=20)
        assert rig.ticks == {}  # the wait is stored
        rig.skip(s=220)
        assert rig.ticks == {"0": 1}


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["entity", "daemon"])
def test_a_message_ends_the_wait_and_a_successful_start_clears_the_count(kind):
    with Rig(kind) as rig:
        rig.deploy("constructor")
        rig.live(s=10)
        rig.place, began = "", rig.now
        assert rig.ask(Count()) == 1
        assert rig.now - began < 0.5
        rig.deploy("constructor")
        rig.live(s=20)
        assert rig.crashes == 4


def test_a_remembered_entity_stays_remembered_while_its_work_is_postponed():
    with Rig("remembered") as rig:
        rig.deploy("handler")
        rig.live(s=20)
        assert rig.crashes == 2
        rig.leave(0)
        rig.reached.clear()
        rig.live(s=10)
        assert rig.reached["pre_start"] == 1


@pytest.mark.slow
def test_a_crash_in_a_handler_or_an_error_in_a_start_does_not_postpone_the_start():
    with Rig("singleton") as rig:
        rig.deploy("handler")
        rig.live(s=10)
        assert (rig.crashes, rig.reached["pre_start"]) == (2, 4)
        for place in ("constructor", "replay", "pre_start", ""):
            rig.leave(0)
            rig.place, rig.raises = place, True
            rig.reached.clear()
            rig.live(s=4)
            assert rig.reached[place or "pre_start"]


@pytest.mark.slow
@pytest.mark.parametrize("place", ["constructor", "handler"])
def test_the_neighbours_of_work_that_ends_its_members_get_their_turn(place):
    with Rig("entity") as rig:
        rig.deploy(place, count=6)
        rig.live(s=420)
        rig.ticks.clear()
        rig.leave(0)
        rig.place = ""
        rig.restart(0)
        rig.skip(s=2000)
        assert rig.ticks == {"0": 1}  # the others had been committed


@pytest.mark.slow
@pytest.mark.parametrize("place", ["constructor", "pre_start"])
def test_entities_that_fail_to_start_leave_room_for_the_rest_of_a_backlog(place):
    with Rig("entity", entities_max=4) as rig:
        rig.bad, rig.raises = {str(number) for number in range(8)}, True
        rig.deploy(place, count=12)
        rig.live(s=10)
        assert sorted(map(int, rig.ticks)) == [8, 9, 10, 11]
        rig.place = ""
        rig.live(s=30)
        assert len(rig.ticks) == 12


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["entity", "singleton"])
def test_a_skip_repeats_a_failing_recovery_as_often_as_a_wait(kind):
    counts = []
    for how in ("run_for", "skip"):
        with Rig(kind) as rig:
            rig.raises = True
            rig.deploy("replay")
            rig.restart(0)
            getattr(rig, how)(s=280)
            counts.append(rig.reached["replay"])
    assert abs(counts[0] - counts[1]) <= 1
