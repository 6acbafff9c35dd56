"""Members under the real `opentelemetry-instrument` and `ddtrace-run`."""

import pytest

from tests.support.agents import monitored
from tests.support.servers.postgresql import Postgresql
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = [pytest.mark.agents, pytest.mark.core]

PROGRAMS = "tests.processes.agents"


@pytest.fixture
def agents(tmp_path):
    with monitored(tmp_path) as started:
        yield started


@pytest.mark.parametrize(
    ("agent", "words"),
    [
        ("", ""),
        ("", "instrument"),
        ("opentelemetry", "uvloop"),
        ("ddtrace", "eager"),
        ("ddtrace", "profile uvloop"),
        ("opentelemetry profiler", ""),
    ],
)
def test_own_tasks_end_with_their_actor_and_shared_tasks_survive(agents, agent, words):
    agents.run(agent, "-m", f"{PROGRAMS}.task_kinds", *words.split())


@pytest.mark.parametrize(
    ("agent", "words"),
    [("opentelemetry", "eager"), ("profiler", "eager"), ("opentelemetry profiler", "uvloop")],
)
def test_exactly_the_steps_of_plain_tasks_are_refused(agents, agent, words):
    agents.run(agent, "-m", f"{PROGRAMS}.joined_tasks", *words.split())


@pytest.mark.parametrize("agent", ["opentelemetry", "profiler"])
def test_the_old_host_of_a_moved_singleton_acts_no_more(agents, agent):
    def start(number):
        options = (
            f"--seed 127.0.0.1:25520 --port 2552{number} --http 127.0.0.1:855{number} "
            f"--app {PROGRAMS}.poller --protection downing+lease --lease sqlite:leases.db"
        )
        return agents.start(agent, "-m", "node", *options.split(), log=f"{number}.log")

    def acts():
        assert old.poll() is None, (agents.folder / "0.log").read_text()
        return list(map(int, (agents.folder / "acts").read_text().split()))

    def move():
        command = "move agents.poller 127.0.0.1:25521 --http 127.0.0.1:8550"
        mover = agents.start("", "-m", "node", *command.split(), log="move.log")
        return mover.wait(PATIENCE_S) == 0

    (agents.folder / "acts").touch()
    old = start(0)
    block_until(acts, "the first instance")
    new = start(1)
    block_until(lambda: "member up" in (agents.folder / "1.log").read_text(), "the second member")
    block_until(move, "the move")
    block_until(lambda: acts().count(new.pid) > 20, "the second instance")
    seen = acts()
    assert old.pid not in seen[seen.index(new.pid) :]


BACKUP = """
import time
from node.journal.memory import MemoryDatabase
database = MemoryDatabase(time.time, "identity")
database.go_back_to(database.copy())
"""


def test_a_journal_in_memory_is_restored_through_proxies(agents):
    agents.run("opentelemetry ddtrace", "-c", BACKUP)


ACQUIRE = """
import asyncio, sys
from lease import from_url, postgresql
from lease.connections import postgresql_batch
from tests.postgresql.requests import PATIENCE_S, acquire
postgresql.REQUEST_TIMEOUT_S = postgresql_batch.REQUEST_TIMEOUT_S = PATIENCE_S
asyncio.run(acquire(from_url(sys.argv[1])))
"""


@pytest.mark.postgresql
def test_a_commit_that_no_standby_has_confirmed_fails_through_proxies(agents):
    """A commit whose wait is cancelled succeeds, and only a warning says what has happened."""

    def cancel_waits():
        server.ask("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event='SyncRep'")
        return writer.poll() is not None

    with Postgresql(tcp=True) as server:
        server.ask("ALTER SYSTEM SET synchronous_standby_names = '*'")
        server.restart()
        url = server.url(f"connect_timeout={PATIENCE_S:.0f}")
        writer = agents.start("opentelemetry ddtrace", "-c", ACQUIRE, url, log="log")
        block_until(cancel_waits, "the end of the write", pause_min_s=0.1)
    assert "may not be replicated" in (agents.folder / "log").read_text()
