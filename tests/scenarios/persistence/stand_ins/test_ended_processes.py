"""A container is killed whole and returns at its address. Its work in flight may be the cause."""

import pytest

from node import AskTimeoutError, Entity, HostLostError, command
from tests.scenarios.persistence.stand_ins.clerks import BOSS, Clerks, actor

pytestmark = pytest.mark.slow
REMOVAL_S = 2.5  # no member is removed sooner without a proof of its exit


@pytest.mark.parametrize("back_after_s", [0.05, 1.5])
@pytest.mark.parametrize("role", ["singleton", "entity"])
def test_stand_ins_outlast_a_restart_at_the_same_address(role, back_after_s):
    with Clerks() as site:
        name, host = site.pick(role)
        items = site.follow(name)
        site.call(name, "remind", "reminder", 0.3)
        site.kill_container(host, back_after_s)
        site.run_until(lambda: items == ["reminder"], within_s=2)
        for text in map(str, range(30)):
            site.call(name, "note", text)
            site.call(name, "lines", caller=site.besides(host))
            site.run_for(s=0.4)
            assert items[-1] == text


@pytest.mark.parametrize("route", ["direct", "gateway", "member"])
def test_a_call_ends_no_second_member_before_the_first_is_removed(route):
    with Clerks(3 if route != "member" else 5) as site:
        name, host = site.pick("entity")
        caller = site.others[-1] if route == "member" else "web"
        if route == "gateway":
            site.cut("web", from_=host)
            site.run_for(s=4)
        task = site.start_task(site.calling(name, "explode", caller=caller, within_s=60), caller)
        site.run_for(s=0.2)
        assert site.call(name, "note", "later calls are not held back") != host
        site.run_until(task.done, within_s=40)
        assert isinstance(task.exception(), HostLostError)
        site.run_for(s=10)
        first, second = site.times("explosion")
        assert second - first > REMOVAL_S
        assert len(site.running) == len(site.nodes)


@pytest.mark.parametrize("is_member", [False, True])
def test_a_caller_that_repeats_its_key_after_a_timeout_is_held_back_too(is_member):
    with Clerks() as site:
        name, _ = site.pick("entity")
        caller = site.oldest if is_member else "web"
        explode = site[caller].call(actor, site.source(caller), name).explode
        for _ in range(2):
            with pytest.raises(AskTimeoutError):
                site.run(explode.options(key="once", timeout_s=1)(), node=caller)
        assert len(site.times("explosion")) == 1


@pytest.mark.parametrize("how", ["reminder", "job", "own post", "post"])
def test_neither_does_stored_work(how):
    with Clerks() as site:
        name, host = site.pick("entity")
        site.call(BOSS if how == "post" else name, "plant", how, name)
        site.run_for(s=0.3)
        site.call(name, "remind", "innocent", 0.1)
        site.run_until(lambda: site.places("innocent"), within_s=2)
        site.run_until(lambda: len(site.times("explosion")) == 2, within_s=20)
        first, second = site.times("explosion")
        assert site.places("explosion")[0] == host
        assert second - first > REMOVAL_S


@pytest.mark.parametrize("recipient", ["same member", "other member"])
def test_handled_posts_hold_up_no_later_one(recipient):
    with Clerks() as site:
        name, host = site.pick("entity")
        target = name if recipient == "same member" else BOSS
        for text in "abc":
            site.call(name, "post", target, text)
        site.run_for(s=0.05)
        site.kill_container(host)
        site.run_for(s=0.2)
        site.call(name, "post", target, "later")
        site.run_until(lambda: site.places("later"), within_s=2)
        assert site.call(target, "lines") == [*"abc", "later"]


def test_neither_do_posts_that_wait_for_a_surviving_member():
    with Clerks() as site:
        name, host = site.pick("entity")
        site.start_task(site.calling(BOSS, "linger", 0.5), "web")
        for text in "abc":
            site.call(name, "post", BOSS, text)
        site.run_for(s=0.05)
        site.kill_container(host)
        site.run_for(s=0.2)
        site.call(name, "post", BOSS, "later")
        site.run_until(lambda: site.places("later"), within_s=2)
        assert site.call(BOSS, "lines") == [*"abc", "later"]


def test_a_fatal_post_still_waits_between_a_handled_and_a_later_one():
    with Clerks() as site:
        name, _ = site.pick("entity")
        site.call(name, "post", name, "handled")
        site.call(name, "plant", "own post", name)
        site.run_for(s=0.3)
        site.call(name, "post", name, "later")
        site.run_until(lambda: len(site.times("explosion")) == 2, within_s=20)
        first, second = site.times("explosion")
        assert second - first > REMOVAL_S
        assert not site.places("later")


@pytest.mark.parametrize("how", ["reminder", "job"])
def test_work_that_hangs_machines_ends_no_more_of_them_than_without_stand_ins(how):
    with Clerks(7) as site:
        site.blow = site.lose
        site.call(BOSS, "plant", how, BOSS)
        site.run_for(s=25)
        assert len(site.times("explosion")) == 2
        assert len(site.running) == 5


class Brittle(Entity[int], name="stand-ins-brittle", shard_count=1):
    stand_in = True

    def __init__(self, _entity_id):
        site = Clerks.current
        if site.places("armed"):
            site.journal_faults(site.here().name).delay_s = 1  # so that the start never ends
            site.explode()

    @command
    def arm(self) -> str:
        self.reminders.once("wake", 0.5, self.arm.message())
        return Clerks.current.did("armed")


def test_a_start_that_hangs_machines_ends_only_one_deputy():
    with Clerks(7, more=[Brittle]) as site:
        site.blow = site.lose
        site.lose(site.run(site["web"].call(site.web.entities, Brittle)["x"].arm(), node="web"))
        site.run_for(s=4)  # until just before the takeover, whose host starts it too
        assert len(site.times("explosion")) == 1
