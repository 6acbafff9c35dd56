"""Planned moves that take their time, and members that leave in the middle of one."""

from __future__ import annotations

import asyncio
from itertools import groupby
from typing import Any

import pytest

from node import Actor, ActorRef, ActorSystem, message, on
from node.actors.supervision import StopReason
from node.settings.model import Settings
from node.testkit import World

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
    """Lets a child do the jobs."""

    def __init__(self, *id_and_shop: Any) -> None:
        self.shop: Shop = id_and_shop[-1]
        self.worker: ActorRef[Job] = self.context.spawn(Worker, self.shop)

    async def post_stop(self, reason: StopReason) -> None:
        await asyncio.sleep(self.shop.clean_up_s)
        self.shop.foremen_ended += 1

    @on(Job)
    def job(self, job: Job) -> None:
        self.worker.tell(job)


class Hoarder(Worker):
    """Puts jobs aside until a long one, of a negative number, is over."""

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


class LastWord(Actor):
    """Tells a job as it ends."""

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
        super().__init__(1, "a b c d", setup=self.furnish, settings=Settings(protection=level))
        self.until_all_up()
        self.run_for(s=2.0)

    def furnish(self, system: ActorSystem) -> None:
        ref = system.cluster.singleton.start(type_name=NAME, actor=Worker, args=(self,))
        self.refs[self.here().name] = ref

    @property
    def hosts(self) -> str:
        """Who acted, in turn."""
        return "".join(name for name, _ in groupby(self.steps))

    def tell(self, sender: str, *numbers: int) -> None:
        for number in numbers:
            self[sender].call(self.refs[sender].tell, Job(number))

    def pile_up(self, count: int) -> None:
        self.tell("d", *range(count))
        self.run_for(s=0.1)

    def hire_foremen(self, names: str) -> None:
        """These host entities, and tell their jobs to one of those."""
        for name in names:
            start = self[name].system.cluster.sharding.start
            foremen = self[name].call(start, type_name="foreman", actor=Foreman, args=(self,))
            self.refs[name] = foremen["x"]
        self.run_for(s=2.0)

    def acting_after_a_heal(self) -> set[str]:
        """Who acts when it is 3 s ago."""
        self.heal_all()
        self.run_for(s=3.0)
        self.steps.clear()
        self.run_for(s=2.0)
        return set(self.steps)

    def move(self, to: str, by: str = "a") -> asyncio.Task[str]:
        move = self[by].system.cluster.singleton.move
        order = move(type_name=NAME, to=self[to].address, timeout_s=60.0)
        return self[by].call(lambda: asyncio.create_task(order))


@pytest.mark.parametrize("level", ["none", "downing"])
@pytest.mark.parametrize("how", ["move", "stop"])
def test_nobody_starts_beside_one_that_works_off_a_long_mailbox(level: str, how: str) -> None:
    """I-26: who answers that it is stopping is not silent, however long that takes."""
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
def test_a_leaver_passes_on_what_it_has_no_time_for(is_moving: bool) -> None:
    """I-48: a long mailbox is no singleton that will not stop."""
    with Shop() as shop:
        shop.pile_up(60)
        if is_moving:
            shop.move("b", by="c")
            shop.run_for(s=0.1)
        assert shop.leave("a").exit_code == 0
        shop.run_for(s=25.0)
        assert shop.done == list(range(60))
        assert shop.began_with == [0, shop.steps.count("a") - 1]


def test_a_leaver_works_on_until_the_proxies_have_room_for_the_rest() -> None:
    with Shop(job_s=0.0025) as shop:
        shop.pile_up(5500)
        assert shop.leave("a").exit_code == 0
        shop.run_for(s=3.0)
        assert shop.done == list(range(5500))


def test_a_leaver_whose_singleton_ends_late_but_by_itself_leaves_in_order() -> None:
    """I-48."""
    with Shop(job_s=3.0) as shop:
        shop.clean_up_s = 3.5
        shop.pile_up(6)
        assert shop.leave("a").exit_code == 0
        shop.run_for(s=10.0)
        assert shop.done == list(range(6))


@pytest.mark.parametrize("is_entity", [False, True])
def test_the_mailbox_of_a_child_does_not_hold_up_a_leave(is_entity: bool) -> None:
    """What it had no time for is dead letters: nobody else is that child."""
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


def test_a_leaver_waits_one_stop_timeout_for_a_host_and_no_longer() -> None:
    with Shop() as shop:
        shop.pile_up(40)
        shop.move("b")
        shop.run_for(s=0.1)
        shop.tell("c", 40)
        begun = shop.now
        assert shop.leave("c").exit_code == 0
        assert 5.0 <= shop.now - begun < 6.0
        assert [letter.message for letter in shop.dead_letters] == [Job(40)]


def test_one_that_still_works_off_its_mailbox_ends_when_it_hears_of_its_successor() -> None:
    """Two act no longer than 3 s after the heal, and its state goes to nobody."""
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


@pytest.mark.parametrize("do_both_stop", [False, True])
def test_the_younger_of_two_ends_after_the_heal_though_it_was_stopping(do_both_stop: bool) -> None:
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


def test_a_stash_does_not_keep_the_loser_at_work() -> None:
    with Shop() as shop:
        for node in shop:
            start = node.system.cluster.singleton.start
            shop.refs[node.name] = node.call(start, type_name="h", actor=Hoarder, args=(shop,))
        shop.run_for(s=2.0)
        shop.partition("a | b c d")
        shop.run_for(s=25.0)
        shop.tell("d", *range(100), -1)
        shop.run_for(s=0.1)
        assert shop.acting_after_a_heal() == set()


def test_the_loser_passes_all_it_has_to_the_winner_whatever_the_buffer_holds() -> None:
    """All but the job that is cancelled."""
    with Shop() as shop:
        shop.partition("a | b c d")
        shop.run_for(s=25.0)
        shop.pile_up(2000)
        assert shop.acting_after_a_heal() == {"a"}
        shop.job_s = 0.0
        shop.run_for(s=2.0)
        assert len(shop.done) == 1999


def test_an_entity_that_is_stopping_ends_at_once_when_another_has_its_shard() -> None:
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


def test_a_shard_that_moves_waits_for_the_mailboxes_of_children() -> None:
    """Nobody could handle those in their place. The entity keeps its time for `post_stop`."""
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
def test_a_move_that_was_tried_in_vain_is_not_tried_again(by: str) -> None:
    """Each try costs seconds without an instance."""
    with Shop() as shop:
        shop.cut("c", from_="a")
        move = shop.move("c", by=by)
        shop.run_for(s=20.0)
        assert len(shop.began_with) == 2
        assert isinstance(move.exception(), LookupError)


def test_a_slow_leaver_keeps_its_time_for_the_stop() -> None:
    """I-48: to work on would save one message, and cost the state and the exit code."""
    with Shop(job_s=2.7) as shop:
        shop.clean_up_s = 4.0
        shop.pile_up(700)
        assert shop.leave("a").exit_code == 0
        shop.job_s = 0.0
        shop.run_for(s=5.0)
        assert (shop.done, shop.began_with) == (list(range(700)), [0, 4])


@pytest.mark.parametrize("sender", ["b", "c"])
@pytest.mark.parametrize("is_last_word", [False, True])
def test_who_leaves_during_a_move_delivers_what_it_told(sender: str, is_last_word: bool) -> None:
    with Shop() as shop:
        shop.pile_up(4)
        move = shop.move("b")
        shop.run_for(s=0.1)
        if is_last_word:
            shop.spawn(LastWord, shop.refs[sender], Job(4), node=sender)
        else:
            shop.tell(sender, 4)
        assert shop.leave(sender).exit_code == 0
        shop.run_for(s=8.0)
        assert (move.exception() is None) is (sender != "b")
        assert shop.done == list(range(5))


@pytest.mark.parametrize("delay_s", [0.001, 0.02, 0.04])
def test_a_host_that_leaves_right_after_a_move_passes_on_what_comes_late(delay_s: float) -> None:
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


def test_a_move_whose_target_leaves_keeps_the_state_and_says_so() -> None:
    with Shop() as shop:
        shop.pile_up(4)
        move = shop.move("b", by="c")
        shop.run_for(s=0.1)
        shop.leave("b")
        shop.run_for(s=8.0)
        with pytest.raises(LookupError, match="is no longer eligible"):
            move.result()
        assert (shop.hosts, shop.began_with) == ("a", [0, 4])


@pytest.mark.parametrize("lead_s", [-0.1, 0.0, 0.01])
@pytest.mark.parametrize("does_leave", [False, True])
def test_nobody_waits_for_a_target_that_stopped_the_type(lead_s: float, does_leave: bool) -> None:
    """The promise is void, whether the stop is heard of before the move or after."""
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


@pytest.mark.parametrize("level", ["none", "downing"])
@pytest.mark.parametrize("does_join", [False, True])
def test_nothing_goes_to_a_leaver_while_its_successor_waits(level: str, does_join: bool) -> None:
    """b waits for the answer of c, for longer than a passes on what comes."""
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


def test_a_move_that_is_ordered_before_the_next_host_has_begun_is_carried_out() -> None:
    with Shop() as shop:
        shop.pile_up(2)
        shop["a"].call(shop["a"].system.cluster.singleton.stop, type_name=NAME)
        shop.run_for(s=0.1)
        move = shop.move("d")
        shop.run_for(s=3.0)
        assert move.result() == shop["d"].address
        assert shop.began_with == [0, 2, 2]


def test_the_state_of_one_that_hosted_beside_another_goes_to_nobody() -> None:
    """The other one went on, so it is stale."""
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


def test_a_ref_that_was_sent_does_not_depend_on_who_sent_it() -> None:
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
def test_the_next_host_holds_as_much_as_the_proxies_of_all_would(each: int, dead: int) -> None:
    """They send to it while it waits for the leaver; the bound is per member, not for all."""
    with Shop(job_s=3.0) as shop:
        shop.pile_up(1)
        shop.job_s = 0.0
        shop["a"].call(lambda: asyncio.create_task(shop["a"].system.leave()))
        shop.run_for(s=0.1)
        for sender in "abcd":
            shop.tell(sender, *range(each))
        shop.run_for(s=5.0)
        assert (len(shop.done), len(shop.dead_letters)) == (1 + 4000, dead)
