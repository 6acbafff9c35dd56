"""A backlog of blocking jobs on three supervised members, which are killed five times."""

import asyncio
import os
import signal
import sys
from collections import Counter

import pytest

from tests.compat import backlog_app
from tests.compat.backlog_app import THREADS, failed_among, file, noted, submit
from tests.postgresql import metered_backlog_app
from tests.postgresql.metered_backlog_app import COMMIT
from tests.postgresql.production_site import HOSTS, ProductionSite, shell
from tests.support.waiting import block_until

__all__ = ["shell"]

pytestmark = [pytest.mark.postgresql, pytest.mark.linux("binds a second loopback address")]
JOBS, KILLS, BETWEEN_KILLS = 2000, 5, 100
# The commits that can follow a job's return without its end: one is in flight, and another can
# leave while the result passes through its actor's mailbox.
COMMITS_MAX = 2


async def test_no_job_is_lost_or_fails_without_a_thread(shell, url, capsys, tmp_path, monkeypatch):
    def busy_members():
        return [pid for pid in site.member_pids() if len(noted("held", pid)) == THREADS]

    def kill_and_work():
        # While all its threads are held, no job of a member is between its record and its code.
        block_until(busy_members, "a member without a free thread", pause_min_s=0.1)
        victim = busy_members()[0]
        os.kill(victim, signal.SIGKILL)
        block_until(lambda: not os.path.exists(f"/proc/{victim}"), "the member's end")
        killed.update(noted("held", victim))
        began_on_victims.update(noted("began", victim))
        block_until(lambda: all(map(site.is_ready, HOSTS)), "ready members", pause_min_s=0.1)
        site.settled_host()
        wanted = len(noted("began")) + BETWEEN_KILLS
        file("hold").unlink()
        block_until(lambda: len(noted("began")) >= wanted, "further jobs")
        file("held").write_text("")
        file("hold").touch()

    monkeypatch.setenv("BACKLOG", str(tmp_path))
    killed, began_on_victims = set(), set()
    site = ProductionSite(shell, url, capsys)
    site.install(backlog_app)
    await asyncio.to_thread(site.start)
    file("hold").touch()
    async with site.client() as client:
        await submit(client, JOBS)
        for _ in range(KILLS):
            await asyncio.to_thread(kill_and_work)
        file("hold").unlink()
        failed = await failed_among(client, range(JOBS))
    assert set(noted("began")) == set(range(JOBS))
    assert failed & killed
    assert failed <= began_on_victims


async def test_only_jobs_that_run_or_have_just_returned_fail(
    shell, url, capsys, tmp_path, monkeypatch
):
    def kill_at_full_speed(wave):
        def advanced():
            return [pid for pid in pids if len(set(noted("returned", pid)) & wave) >= 2 * THREADS]

        pids = site.member_pids()
        file("meter").touch()
        file("hold").unlink()
        block_until(advanced, "a member whose threads have each ended two jobs")
        victim = advanced()[0]
        os.kill(victim, signal.SIGKILL)
        file("meter").unlink()
        block_until(lambda: not os.path.exists(f"/proc/{victim}"), "the member's end")
        block_until(lambda: all(map(site.is_ready, HOSTS)), "ready members", pause_min_s=0.1)
        site.settled_host()
        return noted("returned", victim), noted("metered", victim)

    monkeypatch.setenv("BACKLOG", str(tmp_path))
    site = ProductionSite(shell, url, capsys)
    site.install(metered_backlog_app)
    await asyncio.to_thread(site.start)
    size, all_failed, all_metered, report = JOBS // KILLS, set(), set(), []
    async with site.client() as client:
        for start in range(0, JOBS, size):
            wave = set(range(start, start + size))
            file("hold").touch()
            await submit(client, size, start)
            returned, metered = await asyncio.to_thread(kill_at_full_speed, wave)
            failed = await failed_among(client, wave)
            lost = wave - failed - set(noted("returned"))
            running = failed - set(returned)
            by_commits = Counter(
                metered[at:].count(COMMIT) for at, job in enumerate(metered) if job in failed
            )
            report.append(f"failed: {len(running)} running; returned, by commits: {by_commits}")
            assert not lost
            assert len(running) <= THREADS, report
            assert len(failed - running) < 2 * THREADS, "the victim has stored no job's end"
            assert max(by_commits, default=0) <= COMMITS_MAX, report
            all_failed |= failed
            all_metered |= set(metered)
    assert all_failed, "no kill has struck a job"
    assert all_metered - {COMMIT}, "the meter has seen no job"
    sys.stdout.write("\n".join(report))  # `pytest -rP` shows it
