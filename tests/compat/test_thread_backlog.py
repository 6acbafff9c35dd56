"""Jobs that wait for a thread, through an upgrade, crashes and a rollback."""

import signal

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from node import Client
from tests.compat import backlog_app, release
from tests.compat.backlog_app import NEVER_HELD, THREADS, failed_among, file, noted, submit
from tests.support.rolling_upgrade import old_source
from tests.support.waiting import PATIENCE_S, until

__all__ = ["old_source"]

pytestmark = [pytest.mark.slow, pytest.mark.core]
JOBS = 180
ENDINGS = {"stopped": signal.SIGTERM, "killed": signal.SIGKILL}


@pytest.mark.parametrize(
    ("history", "last"),
    [("new killed, new killed", "new"), ("old stopped, new stopped, new killed", "old")],
)
async def test_only_the_jobs_that_ran_in_a_crash_fail(
    history, last, old_source, tmp_path, monkeypatch
):
    def start(version):
        source = old_source if version == "old" else release.ROOT
        for name, value in release.environment(source).items():
            monkeypatch.setenv(name, value)
        name, flags = str(len(members.members)), ["--journal", f"sqlite:{tmp_path}/journal.db"]
        return members.start(name, port=free_port(), app=backlog_app.__name__, arguments=flags)

    def client_of(member):
        return Client(seeds=[member.address], connect_timeout_s=PATIENCE_S)

    monkeypatch.setenv("BACKLOG", str(tmp_path))
    file("hold").touch()
    running = {"stopped": [], "killed": []}
    with Members(tmp_path) as members:
        for number, (version, ending) in enumerate(map(str.split, history.split(","))):
            member = start(version)
            pid = member.process.pid
            if number == 0:
                async with client_of(member) as client:
                    await submit(client, JOBS)
                    await until(lambda: len(noted("returned")) == NEVER_HELD, "the first jobs")
                    assert not await failed_among(client, noted("returned"))
            await until(lambda pid=pid: len(noted("held", pid)) == THREADS, "busy threads")
            member.signal(ENDINGS[ending])
            members.wait_end(member)
            running[ending] += noted("held", pid)
            assert ("abandons a job" in member.log()) == (ending == "stopped")
        file("hold").unlink()
        async with client_of(start(last)) as client:
            assert await failed_among(client, range(JOBS)) == set(running["killed"])
    assert sorted(noted("began")) == sorted([*range(JOBS), *running["stopped"]])
