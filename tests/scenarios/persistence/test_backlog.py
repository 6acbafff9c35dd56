"""A backlog of due work: it stays within `entities_max`, yields to callers, and still ends."""

from collections import Counter

import pytest

from node.placement.entities import waking
from node.storage.due import poller, turns
from tests.scenarios.persistence.subscriptions import DUE_S, LIMIT, Cancel, Herd, Wait
from tests.support.marks import slow_after_first


@pytest.fixture(autouse=True)
def _small_pages(monkeypatch):
    monkeypatch.setattr(poller, "PAGE", 50)


@pytest.mark.parametrize("kind", slow_after_first(["reminder", "job", "outbox"]))
def test_a_backlog_stays_within_the_limit_and_starts_each_entity_once(kind, how_many):
    count = how_many(short=160, long=20_000)
    with Herd(kind, count) as herd:
        herd.run_until(herd.is_done, within_s=5 + count / 100)
        assert set(herd.done.values()) == {1}
        assert herd.peak <= LIMIT
        assert herd.starts == count * (2 if kind == "outbox" else 1)


@pytest.mark.slow
@pytest.mark.parametrize(("type_name", "limit"), [("cart", None), ("subscription", LIMIT)])
def test_a_query_waits_for_one_window_at_most(type_name, limit, monkeypatch):
    monkeypatch.setattr(turns, "WINDOW", 16)
    with Herd("reminder", 200, limit=limit) as herd:
        herd.run_until(lambda: herd.done)
        assert herd.run(herd.query(type_name)) <= 16
        assert herd.is_done()
        assert herd.peak <= (limit or 1000)


def test_the_timers_of_running_entities_take_turns_and_can_be_cancelled_meanwhile(monkeypatch):
    monkeypatch.setattr(turns, "WINDOW", 8)
    with Herd("reminder", 0, limit=None) as herd:
        herd.until_all_up().names = [str(number) for number in range(100)]
        herd.run(herd.arrange("reminder", [*herd.names, "last"]))
        herd.skip(s=DUE_S - 1)
        herd.run_until(lambda: herd.done)
        cancelling = herd["a"].loop.create_task(herd.entity("subscription", "last").ask(Cancel()))
        assert herd.run(herd.query("cart")) <= 4 * 8  # a window for each request to the journal
        herd.run_for(s=1)
        assert (cancelling.result(), herd.done) == (None, Counter(herd.names))


@pytest.mark.slow
def test_the_survivor_of_a_failover_finishes_the_backlog_within_the_limit():
    with Herd("reminder", 300, "a b") as herd:
        herd.run_until(lambda: len(herd.done) > 50)
        herd.crash("b")
        herd.run_until(herd.is_done, within_s=20)
        assert herd.peak <= LIMIT


@pytest.mark.slow
def test_callers_that_keep_the_limit_busy_do_not_starve_the_backlog():
    with Herd("reminder", 100, limit=10) as herd:
        herd.system()
        for number in range(15):
            herd["a"].call(herd.entity("subscription", f"busy-{number}").tell, Wait(600))
        herd.run_until(herd.is_done, within_s=10)
        assert herd.peak <= 15 + 10


def test_jobs_that_never_end_delay_the_others_for_a_bounded_time(caplog):
    with Herd("job", 15, limit=10, job_s=1e6) as herd:
        herd.run_for(s=waking.STALLED_S - 1)
        assert len(herd.exporting) == herd.peak == 9
        herd.run_until(lambda: len(herd.exporting) == 15, within_s=5)
        assert "beyond entities_max" in caplog.text
