"""Slow planned moves, and members that leave during one."""

from __future__ import annotations

import asyncio
from itertools import groupby
from typing import Any

import pytest

from node import Actor, ActorRef, ActorSystem, message, on
from node.actors.supervision import StopReason
from node.settings.model import Settings
from node.testkit import World
from tests.support.marks import slow_after_first

NAME = "busy"
JOB_S = 0.5


@message("busy-story.job")
class Job:
    number: int


@message("busy-story.introduction")
class Introduction:
    worker: ActorRef[Job]


class Worker(Actor):
    """Takes `JOB_S` for a job, and hands over how many were done."""

    def __init__(self, shop: Shop) -> None:
        self.shop = shop
        self.count = 0

    def restore_from_hand_over(self, state: bytes, /) -> None:
        self.count = int(state)

    def serialize_for_hand_over(self) -> bytes | None:
        return str(self.count).encode() if self.count else None

    def pre_start(self) -> None:
        self.shop.steps.append(self.shop.here().name)
        self.shop.began_with.append(self.count)

    async def post_stop(self, reason: StopReason) -> None:
        await asyncio.sleep(self.shop.clean_up_s)

    @on(Job)
    async def job(self, job: Job) -> None:
        await asyncio.sleep(self.shop.job_s)
        self.count += 1
        self.shop.steps.append(self.shop.here().name)
        self.shop.done.append(job.number)


class Foreman(Actor):
    """Delegates the jobs to a child."""

    def __init__(self, *id_and_shop: Any) -> None:
        self.shop: Shop = id_and_shop[-1]
        self.worker: ActorRef[Job] = self.context.spawn(Worker, self.shop)

    async def post_stop(self, reason: StopReason) -> None:
        await asyncio.sleep(self.shop.clean_up_s)
        self.shop.foremen_ended += 1

    @on(Job)
    def job(self, job: Job) -> None:
        self.worker.tell(job)


class Stasher(Worker):
    """Stashes jobs until a long one, marked by a negative number, has ended."""

    is_ready = False

    @on(Job)
    async def job(self, job: Job) -> None:
        if job.number < 0:
            try:
                await asyncio.sleep(100.0)
            finally:
                self.is_ready = True
                self.context.unstash_all()
        elif self.is_ready:
            await super().job(job)
        else:
            self.context.stash()


class SendsOnStop(Actor):
    """Sends a job from post_stop."""

    def __init__(self, worker: ActorRef[Job], job: Job) -> None:
        self.worker, self.job = worker, job

    def post_stop(self, reason: StopReason) -> None:
        self.worker.tell(self.job)


class Shop(World):
    """Four members; a, the oldest, hosts."""

    def __init__(self, level: str = "none", job_s: float = JOB_S) -> None:
        self.job_s = job_s
        self.clean_up_s = 0.0
        self.foremen_ended = 0
        self.steps: list[str] = []
        self.done: list[int] = []
        self.began_with: list[int] = []
        self.refs: dict[str, ActorRef[Any]] = {}
        super().__init__(1, "a b c d", setup=self.start_type, settings=Settings(protection=level))
        self.until_all_up()
        self.run_for(s=2.0)

    def start_type(self, system: ActorSystem) -> None:
        ref = system.cluster.singleton.start(type_name=NAME, actor=Worker, args=(self,))
        self.refs[self.here().name] = ref

    @property
    def hosts(self) -> str:
        """The nodes that ran a step, in order."""
        return "".join(name for name, _ in groupby(self.steps))

    def tell(self, sender: str, *numbers: int) -> None:
        for number in numbers:
            self[sender].call(self.refs[sender].tell, Job(number))

    def pile_up(self, count: int) -> None:
        self.tell("d", *range(count))
        self.run_for(s=0.1)

    def hire_foremen(self, names: str) -> None:
        """Start the foreman type on these nodes and direct their jobs to one entity."""
        for name in names:
            start = self[name].system.cluster.sharding.start
            foremen = self[name].call(start, type_name="foreman", actor=Foreman, args=(self,))
            self.refs[name] = foremen["x"]
        self.run_for(s=2.0)

    def acting_after_a_heal(self) -> set[str]:
        """Heal the partition and return the nodes that still run steps 3 s later."""
        self.heal_all()
        self.run_for(s=3.0)
        self.steps.clear()
        self.run_for(s=2.0)
        return set(self.steps)

    def move(self, to: str, by: str = "a") -> asyncio.Task[str]:
        move = self[by].system.cluster.singleton.move
        order = move(type_name=NAME, to=self[to].address, timeout_s=60.0)
        return self[by].call(lambda: asyncio.create_task(order))


@pytest.mark.parametrize("level", slow_after_first(["none", "downing"]))
@pytest.mark.parametrize("how", slow_after_first(["move", "stop"]))
def test_no_successor_starts_while_a_long_mailbox_drains(level: str, how: str) -> None:
    """I-26: a host that replies that it is stopping is not silent, however long it takes."""
    with Shop(level) as shop:
        shop.move("b")
        shop.run_for(s=1.0)
        shop.pile_up(60)
        if how == "move":
            shop.move("c")
        else:
            shop["b"].call(lambda: shop["b"].system.cluster.singleton.stop(type_name=NAME))
        shop.run_for(s=35.0)
        assert shop.hosts == ("abc" if how == "move" else "aba")
        assert shop.began_with == [0, 0, 60]


@pytest.mark.parametrize("is_moving", [False, True])
def test_leaving_host_forwards_the_messages_it_has_no_time_for(is_moving: bool) -> None:
    """I-48: a long mailbox does not count as a hung singleton."""
    with Shop() as shop:
        shop.pile_up(60)
        if is_moving:
            shop.move("b", by="c")
            shop.run_for(s=0.1)
        assert shop.leave("a").exit_code == 0
        shop.run_for(s=25.0)
        assert shop.done == list(range(60))
        assert shop.began_with == [0, shop.steps.count("a") - 1]


@pytest.mark.slow
def test_leaving_host_passes_on_more_than_fits_the_proxies() -> None:
    with Shop(job_s=0.0025) as shop:
        shop.pile_up(5500)
        assert shop.leave("a").exit_code == 0
        shop.run_for(s=4.0)
        assert shop.done == list(range(5500))


def test_leave_is_graceful_if_the_singleton_stops_late_but_by_itself() -> None:
    """I-48."""
    with Shop(job_s=3.0) as shop:
        shop.clean_up_s = 3.5
        shop.pile_up(6)
        assert shop.leave("a").exit_code == 0
        shop.run_for(s=10.0)
        assert shop.done == list(range(6))


@pytest.mark.parametrize("is_entity", [False, True])
def test_the_mailbox_of_a_child_does_not_hold_up_a_leave(is_entity: bool) -> None:
    """A child has no successor, so its remaining messages become dead letters."""
    with Shop() as shop:
        cluster = shop["d"].system.cluster

        def start() -> ActorRef[Any]:
            if is_entity:
                return cluster.sharding.start(type_name="foreman", actor=Foreman, args=(shop,))["x"]
            return cluster.singleton.start(type_name="foreman", actor=Foreman, args=(shop,))

        shop.refs["d"] = shop["d"].call(start)
        shop.run_for(s=2.0)
        shop.pile_up(80)
        assert shop.leave("d").exit_code == 0
        assert len(shop.done) + len(shop.dead_letters) == 80


def test_leaving_member_waits_one_stop_timeout_for_a_host() -> None:
    with Shop() as shop:
        shop.pile_up(40)
        shop.move("b")
        shop.run_for(s=0.1)
        shop.tell("c", 40)
        begun = shop.now
        assert shop.leave("c").exit_code == 0
        assert 5.0 <= shop.now - begun < 6.0
        assert [letter.message for letter in shop.dead_letters] == [Job(40)]


def test_draining_instance_stops_when_it_learns_of_its_successor() -> None:
    """The overlap ends within 3 s of the heal, and its state is discarded."""
    with Shop() as shop:
        shop.move("b")
        shop.run_for(s=1.0)
        shop.pile_up(120)
        shop.move("a")
        shop.run_for(s=0.1)
        shop.partition("b | a c d")
        shop.run_for(s=20.0)
        shop.heal_all()
        shop.run_for(s=3.0)
        shop.steps.clear()
        shop.run_for(s=5.0)
        assert (shop.hosts, shop.began_with) == ("a", [0, 0, 0])


@pytest.mark.slow
@pytest.mark.parametrize("do_both_stop", [False, True])
def test_split_brain_ends_after_the_heal_even_if_an_instance_is_draining(
    do_both_stop: bool,
) -> None:
    with Shop() as shop:
        shop.partition("a | b c d")
        shop.run_for(s=25.0)
        stopping = shop.steps[-1] + ("a" if do_both_stop else "")
        shop.tell("a", *range(120, 240))
        shop.pile_up(120)
        for name in stopping:
            shop[name].call(shop[name].system.cluster.singleton.stop, type_name=NAME)
        shop.run_for(s=10.0)
        assert len(shop.acting_after_a_heal()) == 1


def test_stash_does_not_keep_the_losing_instance_running() -> None:
    with Shop() as shop:
        for node in shop:
            start = node.system.cluster.singleton.start
            shop.refs[node.name] = node.call(start, type_name="h", actor=Stasher, args=(shop,))
        shop.run_for(s=2.0)
        shop.partition("a | b c d")
        shop.run_for(s=25.0)
        shop.tell("d", *range(100), -1)
        shop.run_for(s=0.1)
        assert shop.acting_after_a_heal() == set()


def test_losing_instance_forwards_its_whole_mailbox_regardless_of_the_buffer_size() -> None:
    """Only the cancelled job is lost."""
    with Shop() as shop:
        shop.partition("a | b c d")
        shop.run_for(s=25.0)
        shop.pile_up(2000)
        assert shop.acting_after_a_heal() == {"a"}
        shop.job_s = 0.0
        shop.run_for(s=2.0)
        assert len(shop.done) == 1999


def test_draining_entity_stops_at_once_when_another_node_owns_its_shard() -> None:
    with Shop() as shop:
        shop.hire_foremen("a")
        shop.tell("a", *range(200, 400))
        shop.run_for(s=1.0)
        shop.hire_foremen("bcd")
        shop.partition("a | b c d")
        shop.run_for(s=25.0)
        shop.pile_up(200)
        shop.run_for(s=2.0)
        shop["a"].call(shop["a"].system.cluster.sharding.stop, type_name="foreman")
        shop.run_for(s=0.5)
        assert len(shop.acting_after_a_heal()) == 1


@pytest.mark.slow
def test_a_shard_that_moves_waits_for_the_mailboxes_of_children() -> None:
    """Children have no successors. The entity still gets its full time for `post_stop`."""
    with Shop() as shop:
        shop.clean_up_s = 1.5
        shop.hire_foremen("d")
        shop.pile_up(120)
        shop.hire_foremen("abc")
        shop["d"].call(shop["d"].system.cluster.sharding.stop, type_name="foreman")
        shop.run_for(s=30.0)
        shop.tell("a", 120)
        shop.run_for(s=35.0)
        assert (shop.done, shop.foremen_ended) == (list(range(121)), 1)


def test_a_shard_does_not_wait_for_each_message_of_a_child_that_hangs() -> None:
    with Shop(job_s=1000.0) as shop:
        shop.hire_foremen("d")
        shop.pile_up(120)
        shop.hire_foremen("abc")
        shop["d"].call(shop["d"].system.cluster.sharding.stop, type_name="foreman")
        shop.run_for(s=21.0)
        assert (len(shop.dead_letters), shop.foremen_ended) == (120, 1)


@pytest.mark.slow
def test_one_slow_message_does_not_make_a_leaver_give_up() -> None:
    with Shop(job_s=0.02) as shop:
        shop.clean_up_s = 0.1
        shop.pile_up(5500)
        shop.after(9.9, setattr, shop, "job_s", 0.7)
        shop.after(10.1, setattr, shop, "job_s", 0.0005)
        assert shop.leave("a").exit_code == 0
        shop.run_for(s=3.0)
        assert shop.done == list(range(5500))


@pytest.mark.parametrize("by", ["a", "b"])
def test_failed_move_is_not_retried(by: str) -> None:
    """Each attempt costs seconds without an instance."""
    with Shop() as shop:
        shop.cut("c", from_="a")
        move = shop.move("c", by=by)
        shop.run_for(s=20.0)
        assert len(shop.began_with) == 2
        assert isinstance(move.exception(), LookupError)


@pytest.mark.slow
def test_slow_leaving_host_reserves_time_for_its_stop() -> None:
    """I-48: handling one more message would cost the state and the clean exit code."""
    with Shop(job_s=2.7) as shop:
        shop.clean_up_s = 4.0
        shop.pile_up(700)
        assert shop.leave("a").exit_code == 0
        shop.job_s = 0.0
        shop.run_for(s=5.0)
        assert (shop.done, shop.began_with) == (list(range(700)), [0, 4])


@pytest.mark.parametrize("sender", slow_after_first(["b", "c"]))
@pytest.mark.parametrize("is_sent_on_stop", slow_after_first([False, True]))
def test_member_that_leaves_during_a_move_delivers_its_messages(
    sender: str, is_sent_on_stop: bool
) -> None:
    with Shop() as shop:
        shop.pile_up(4)
        move = shop.move("b")
        shop.run_for(s=0.1)
        if is_sent_on_stop:
            shop.spawn(SendsOnStop, shop.refs[sender], Job(4), node=sender)
        else:
            shop.tell(sender, 4)
        assert shop.leave(sender).exit_code == 0
        shop.run_for(s=8.0)
        assert (move.exception() is None) is (sender != "b")
        assert shop.done == list(range(5))


@pytest.mark.parametrize("delay_s", slow_after_first([0.001, 0.02, 0.04]))
def test_host_that_leaves_right_after_a_move_forwards_late_messages(delay_s: float) -> None:
    with Shop(job_s=0.0) as shop:
        shop.pile_up(1)
        shop.shape(delay_s=(delay_s, delay_s))
        for number in range(1, 60):
            shop.after(number * 0.02, shop.tell, "d", number)
        shop.run_for(s=0.5)
        shop.move("c")
        shop.leave("a")
        shop.run_for(s=5.0)
        assert shop.done == list(range(60))


def test_move_whose_target_leaves_fails_and_keeps_the_state() -> None:
    with Shop() as shop:
        shop.pile_up(4)
        move = shop.move("b", by="c")
        shop.run_for(s=0.1)
        shop.leave("b")
        shop.run_for(s=8.0)
        with pytest.raises(LookupError, match="is no longer eligible"):
            move.result()
        assert (shop.hosts, shop.began_with) == ("a", [0, 4])


@pytest.mark.parametrize("lead_s", slow_after_first([-0.1, 0.0, 0.01]))
@pytest.mark.parametrize("does_leave", slow_after_first([False, True]))
def test_move_does_not_wait_for_a_target_that_stopped_the_type(
    lead_s: float, does_leave: bool
) -> None:
    """The host may learn of the stop before or after the move request."""
    with Shop() as shop:
        shop.pile_up(1)
        shop.shape(delay_s=(0.004, 0.04))
        stop = shop["c"].system.cluster.singleton.stop
        shop.after(0.1 - lead_s, lambda: shop["c"].call(stop, type_name=NAME))
        shop.run_for(s=0.1)
        move = shop.move("c", by="a")
        if does_leave:
            shop["a"].call(lambda: asyncio.create_task(shop["a"].system.leave()))
        shop.run_for(s=1.0)
        assert shop.began_with == [0, 1]
        assert isinstance(move.exception(), LookupError)


@pytest.mark.parametrize("level", slow_after_first(["none", "downing"]))
@pytest.mark.parametrize("does_join", slow_after_first([False, True]))
def test_no_message_is_routed_to_a_leaving_host_while_its_successor_waits(
    level: str, does_join: bool
) -> None:
    """b waits for c's reply for longer than a keeps forwarding."""
    with Shop(level, job_s=0.0) as shop:
        if does_join:
            shop.leave("d")
            shop.run_for(s=2.0)
        shop.shape(delay_s=(0.01, 0.01))
        shop.pause("c", s=2.0)
        shop["a"].call(lambda: asyncio.create_task(shop["a"].system.leave()))
        if does_join:
            shop.start("d")
        shop.run_for(s=0.01)
        for number in range(500):
            shop.after(number * 0.005, shop.tell, "d", number)
        shop.run_for(s=8.0)
        assert shop.done == list(range(500))


def test_move_requested_before_the_next_host_has_started_succeeds() -> None:
    with Shop() as shop:
        shop.pile_up(2)
        shop["a"].call(shop["a"].system.cluster.singleton.stop, type_name=NAME)
        shop.run_for(s=0.1)
        move = shop.move("d")
        shop.run_for(s=3.0)
        assert move.result() == shop["d"].address
        assert shop.began_with == [0, 2, 2]


@pytest.mark.slow
def test_state_from_a_split_brain_is_not_handed_over() -> None:
    """The other instance kept running, so the state is stale."""
    with Shop() as shop:
        shop.partition("a | b c d")
        shop.run_for(s=25.0)
        shop.pile_up(2)
        shop.run_for(s=2.0)
        shop.heal_all()
        shop.run_for(s=10.0)
        shop.leave("a")
        shop.run_for(s=2.0)
        assert shop.began_with == [0, 0, 0]


def test_received_singleton_ref_does_not_depend_on_its_sender() -> None:
    with Shop() as shop:
        probe = shop.probe("inbox", node="c")
        inbox = shop["b"].system.resolve(f"{shop['c'].address}/user/inbox")
        shop["b"].call(inbox.tell, Introduction(shop.refs["b"]))
        worker = probe.expect(Introduction).worker
        shop.pause("b", s=60.0)
        shop["c"].call(worker.tell, Job(0))
        shop.run_for(s=1.0)
        assert shop.done == [0]


@pytest.mark.parametrize(("each", "dead"), [(1000, 0), (1500, 2000)])
def test_next_host_buffers_as_much_as_all_proxies_together(each: int, dead: int) -> None:
    """All members send to it while it waits for the leaving host. The limit is per member."""
    with Shop(job_s=3.0) as shop:
        shop.pile_up(1)
        shop.job_s = 0.0
        shop["a"].call(lambda: asyncio.create_task(shop["a"].system.leave()))
        shop.run_for(s=0.1)
        for sender in "abcd":
            shop.tell(sender, *range(each))
        shop.run_for(s=5.0)
        assert (len(shop.done), len(shop.dead_letters)) == (1 + 4000, dead)
