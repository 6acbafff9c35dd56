"""Stored work and subscribers resume within two seconds, and a false alarm repeats nothing."""

import asyncio

import pytest

from node import Entity, Feed, command, job
from tests.scenarios.persistence.stand_ins.clerks import BOSS, Clerks, Duties, actor

pytestmark = pytest.mark.slow
ROLES = ["singleton", "entity", "coordinator's entity"]


@pytest.mark.parametrize("nodes", [3, 2])
@pytest.mark.parametrize("role", ROLES)
def test_all_work_resumes_without_a_call_to_its_actor(role, nodes):
    with Clerks(nodes) as site:
        name, host = site.pick(role)
        other = site.besides(host)
        feeds = [site.follow(name), site.follow(name, other, "bob")]
        site.call(name, "remind", "reminder", 0.2)
        site.call(name, "begin", "shared", 2)
        site.call(name, "begin", "exclusive", 2)
        site.lose(host)
        before_takeover = site.now + 4
        site.call(site.ids[other], "post", name, "post")
        expected = ["post", "reminder", "shared done"]
        site.run_until(lambda: all(sorted(each) == expected for each in feeds), within_s=2)
        site.run_for(s=before_takeover - site.now)
        assert set(site.places("exclusive")) == {host}

        site.run_until(lambda: all("exclusive done" in each for each in feeds), within_s=20)
        site.run_for(s=4)
        assert sorted(site.call(name, "lines")) == ["+ann", "+bob", "exclusive done", *expected]
        assert not any(each.system.runtime.stand_ins.running() for each in site.running)


@pytest.mark.parametrize("role", ["singleton", "entity"])
@pytest.mark.parametrize("level", ["none", "downing"])
def test_due_work_alone_starts_a_stand_in(role, level):
    with Clerks(protection=level) as site:
        name, host = site.pick(role)
        site.call(name, "remind", "soon", 0.1)
        site.call(name, "remind", "later", 5.5)
        site.lose(host)
        site.run_until(lambda: site.places("soon"), within_s=2)
        site.run_until(lambda: site.places("later"), within_s=5.5)


def test_a_backlog_of_due_work_is_done_once():
    with Clerks() as site:

        async def remind_all():
            await asyncio.gather(*(actor(site.web, f"n{n}").remind("due", 0.5) for n in range(450)))

        site.run(remind_all(), node="web")
        site.lose(site.oldest)
        site.run_until(lambda: len(site.places("due")) == 450, within_s=2)
        site.run_for(s=16)
        assert len(site.places("due")) == 450


def test_a_client_that_only_subscribes_and_knows_only_the_lost_member():
    with Clerks(protection="downing") as site:
        lone = site.client("lone", seeds=[site[site.oldest].address])
        items = site.follow(BOSS, "lone", source=lone)
        site.call(BOSS, "remind", "reminder", 1.1)
        site.run_for(s=1)
        site.lose(site.oldest)
        site.run_until(lambda: items == ["reminder"], within_s=2)


def test_work_and_subscribers_leave_a_stand_in_that_is_lost_too():
    with Clerks(5) as site:
        items = site.follow(BOSS)
        site.lose(site.oldest)
        site.run_for(s=1.6)
        site.call(BOSS, "remind", "reminder", 0.2)
        site.lose(site.call(BOSS, "where"))
        site.run_until(lambda: items == ["reminder"], within_s=2)


def test_a_member_that_joins_without_a_coordinator_does_its_share():
    with Clerks() as site:
        newcomer = site.others[0]
        site.leave(newcomer)
        site.run_for(s=1)
        site.lose(site.oldest)
        site.start(newcomer)
        names = [BOSS, *(f"x/{n}" for n in range(8))]
        for number in range(8):
            caller = newcomer if site.views().get(newcomer) and number > 1 else "web"
            for name in names:
                site.call(name, "remind", str(number), 0.1, caller=caller)
            site.run_for(s=1.6)
            assert len(site.places(str(number))) == len(names)


def test_a_member_that_cannot_commit_is_no_deputy():
    with Clerks(protection="downing") as site:
        names = [f"x/{n}" for n in range(16) if site.call(f"x/{n}", "where") == site.oldest]
        broken, healthy = site.others
        site.journal_faults(broken).unavailable = True
        site.run_for(s=3)
        site.lose(site.oldest)
        assert {site.call(name, "where") for name in [BOSS, *names]} == {healthy}


class Lone(Duties, Entity[list[str]], name="stand-ins-lone", shard_count=1):
    stand_in = True
    notes = Feed[str]()


def test_a_deputy_without_shards_starts_all_work_as_soon_as_it_gets_one():
    with Clerks(2, more=[Lone]) as site:
        lone = site["web"].call(site.web.entities, Lone)
        host = site.run(lone["busy"].where(), node="web")
        site.run(lone["busy"].begin("shared", 300), node="web")
        for name in ("busy", "waiting"):
            site.run(lone[name].begin("exclusive", 5), node="web")
        site.lose(host)
        site.run_until(lambda: len(site.times("exclusive done")) == 2, within_s=30)
        first, second = site.times("exclusive done")
        assert second - first < 0.5


# False alarms


class Quiet(Entity[int], name="stand-ins-quiet", shard_count=6):
    items = Feed[int]()

    @command
    def touch(self) -> None:
        self.items.publish(0)


@pytest.mark.parametrize("is_member", [False, True])
@pytest.mark.parametrize("role", ["singleton", "entity"])
def test_a_false_alarm_repeats_nothing_and_reports_nobody_as_gone(role, is_member):
    with Clerks(more=[Quiet]) as site:
        name, host = site.pick(role)
        caller = site.besides(host) if is_member else "web"

        async def keep_link(number):
            """A feed without stand-ins keeps the subscriber's link to the paused host open."""
            async with site.source(caller).entities(Quiet)[str(number)].subscribe(Quiet.items):
                await asyncio.sleep(60)

        for number in range(12):
            site.start_task(keep_link(number), caller)
        items = site.follow(name, caller)
        site.follow(name, host, "local")
        site.call(name, "remind", "reminder", 0.2)
        site.call(name, "begin", "shared", 30)
        site.pause(host, s=2.2)
        site.run_until(lambda: items == ["reminder"], within_s=2)
        site.follow(name, caller, "late")
        site.run_for(s=15)
        assert items == ["reminder", "shared done"]
        assert sorted(site.call(name, "lines")) == ["+ann", "+late", "+local", *items]
        assert site.places("shared attempt 1") == [host, host]  # it has its attempt back


def test_a_subscriber_that_ends_on_a_stand_in_is_reported_by_the_host():
    with Clerks() as site:
        site.follow(BOSS)
        site.run_for(s=0.1)
        site.pause(site.oldest, s=2.2)
        site.run_for(s=1.9)
        assert site.total("stand-ins: promoted")
        site["web"].call(site.readers[0].cancel)
        site.run_for(s=14)
        assert site.call(BOSS, "lines") == ["+ann", "-ann"]


def test_a_short_pause_moves_no_work_and_no_subscriber():
    with Clerks() as site:
        items = site.follow(BOSS)
        site.call(BOSS, "remind", "reminder", 0.1)
        site.pause(site.oldest, s=0.8)
        site.run_for(s=2)
        assert (items, site.total("stand-ins: started")) == (["reminder"], 0)


def test_a_pause_does_not_interrupt_a_job_that_no_stand_in_would_run():
    with Clerks() as site:
        site.call(BOSS, "begin", "exclusive", 10)
        site.pause(site.oldest, s=2)
        site.run_for(s=4)
        assert site.places("exclusive attempt 1") == site.places("exclusive done") == [site.oldest]


def test_a_false_alarm_does_not_fail_a_job_in_its_last_attempt():
    with Clerks() as site:
        site.call(BOSS, "begin", "single", 10)
        site.pause(site.oldest, s=2)
        site.run_for(s=5)
        assert set(site.places("single")) == {site.oldest}
        assert site.call(BOSS, "lines") == ["single done"]


def test_the_option_of_a_job_is_checked():
    with pytest.raises(ValueError, match="stand_in='yes'"):
        job(int, stand_in="yes")


def test_routine_inquiries_do_not_slow_down_a_skip():
    with Clerks() as site:
        site.call(BOSS, "remind", "reminder", 30 * 86_400.0)
        site.skip(s=31 * 86_400)
        assert site.places("reminder") == [site.oldest]
        assert site.total("stand-ins: silences") == 0
