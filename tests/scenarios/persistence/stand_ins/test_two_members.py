"""The survivor of two members has no contact for some seconds. Only fenced code runs meanwhile."""

import contextlib

import pytest

from node import AskTimeoutError, DeadActorError, Singleton, query
from tests.scenarios.persistence.stand_ins.clerks import BOSS, Clerks
from tests.support.marks import slow


class Unique(Singleton[int], name="stand-ins-unique"):
    @query
    def get(self) -> int:
        return self.state


@pytest.mark.parametrize("role", [slow("singleton"), "entity"])
def test_calls_and_feeds_go_on_even_beside_a_job_that_needs_contact(role):
    with Clerks(2) as site:
        _, lost = site.pick(role)
        names = [BOSS, *site.ids.values()]
        feeds = [site.follow(name) for name in names]
        for name in names:
            site.call(name, "begin", "exclusive", 50)
        site.lose(lost)
        site.run_for(s=1.5)
        for text in map(str, range(30)):
            for name in names:
                site.call(name, "note", text)
            site.run_for(s=0.4)
            assert all(text in items for items in feeds)
        site.run_until(lambda: all("exclusive done" in items for items in feeds), within_s=10)


@pytest.mark.slow
def test_a_type_without_stand_ins_is_suspended_as_before():
    with Clerks(2, more=[Unique]) as site:
        site.lose(site.others[0])
        site.run_for(s=3)
        assert site.call(BOSS, "where") == site.oldest
        get = site["web"].call(site.web.singleton, Unique).get
        with pytest.raises(AskTimeoutError):
            site.run(get.options(timeout_s=1)(), node="web")


@pytest.mark.slow
@pytest.mark.parametrize("starts_after_s", [0, 3])
@pytest.mark.parametrize("is_busy", [False, True])
def test_in_a_partition_an_exclusive_job_never_runs_without_contact(starts_after_s, is_busy):
    with Clerks(2) as site:
        host, cut_at = site.oldest, site.now

        async def keep_busy():
            with contextlib.suppress(DeadActorError):  # either side may lose the tie
                await site.calling(BOSS, "linger", 4.0, caller=host, within_s=30)

        site.cut(host, from_=site.others)
        site.run_for(s=starts_after_s)
        site.call(BOSS, "begin", "exclusive", 60, caller=host)
        if is_busy:  # so the instance cannot be replaced in time
            site.start_task(keep_busy(), host)
        site.run_until(lambda: site.places("exclusive done"), within_s=30)
        assert not [at for at in site.times("exclusive") if 2.5 < at - cut_at < 5]


@pytest.mark.slow
def test_an_isolated_member_of_three_gets_no_reprieve():
    with Clerks() as site:
        site.cut(site.oldest, from_=site.others)
        site.run_for(s=3)
        with pytest.raises(AskTimeoutError):
            site.call(BOSS, "where", caller=site.oldest)
