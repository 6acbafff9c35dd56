"""With `self_fencing`, a leader that blocks and keeps acting exits before its successor acts.

The leader is a real process. Its successor runs in the test's process, and therefore without the
setting, which changes nothing on that side.
"""

import math
import os
import re
import signal
from pathlib import Path

import pytest

from bench.harness.ports import free_port
from node import ActorSystem
from node.crash_guard import rule
from node.exit_codes import SELF_FENCED
from tests.node.crash_guard.machine import machine as machine
from tests.processes import blocking_leader
from tests.processes.blocking_leader import acts
from tests.support.guard_directory import local_tmp_path as local_tmp_path
from tests.support.servers.lease_stores import url as url
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.linux("the kernel's timers fence")]

SETTINGS = {
    "protection": "downing+lease",
    "downing": "witness-majority",
    "lease_ttl_s": 10,  # a stall of 6 s does not end the leader early
    # A busy machine must not down a member.
    "contact_s": 20,
    "down_after_s": 40,
    "leave_timeout_s": 1,
}
NODE = ("-m", "node", "--app", blocking_leader.__name__)
LAUNCHES = {
    "plain": NODE,
    "supervised": (*NODE, "--processes", "1"),
    "embedded": ("-m", blocking_leader.__name__),
}
SUCCESSOR_ACTS = 50


def stores(*cases):
    """Mark each case with the server of its store, which is its first value."""
    return [
        pytest.param(*case, marks=[] if case[0] == "sqlite" else getattr(pytest.mark, case[0]))
        for case in cases
    ]


@pytest.mark.parametrize(
    ("url", "launch"),
    stores(
        ("sqlite", "plain"),
        ("postgresql", "supervised"),
        ("etcd", "embedded"),
        ("kubernetes", "plain"),
    ),
    indirect=["url"],
)
async def test_blocked_leader_exits_before_its_lease_passes_on(url, machine, launch, monkeypatch):
    """Each is a cluster of its own, so that only the lease holds the successor back."""
    machine.url = url
    process, _ = await start(machine, monkeypatch, launch, found=True, crash_guard_dir=None)
    await block_until_replaced(machine)
    await check_exit(process, launch)


@pytest.mark.parametrize("launch", ["plain", "supervised"])
async def test_peer_takes_over_from_a_guarded_leader_that_blocks(machine, launch, monkeypatch):
    def has_agreed():
        downing = peer.cluster.state()["downing"]
        return downing["agreed_members"] == 2 and (downing["contact"] or {}).get("held")

    def uids():
        return {each["uid"] for each in peer.cluster.state()["members"] if each["status"] == "up"}

    process, peer = await start(machine, monkeypatch, launch, store=machine.url)
    await until(has_agreed, "an agreed view")
    founders = uids()
    await block_until_replaced(machine)
    await check_exit(process, launch)
    assert peer.counters()["exit-reports"] == 1
    if launch == "supervised":
        await until(lambda: uids() - founders, "the restarted member")


async def start(machine, monkeypatch, launch, **values):
    """Return the leader's process once it acts, and the system of its successor."""
    monkeypatch.setenv("DIRECTORY", str(machine.directory))
    monkeypatch.setattr(rule, "FRESH_S", math.inf)  # a stall must not keep a guard from reporting
    values |= SETTINGS
    process = machine.run(*LAUNCHES[launch], port=free_port(), self_fencing=True, **values)
    machine.stack.callback(end, process)
    await until(lambda: acts(machine.directory), "the leader")
    successor = ActorSystem(**machine.values(port=0, **values))
    await successor.open(before_join=lambda: blocking_leader.setup(successor))
    machine.stack.push_async_callback(successor.leave)
    await successor.cluster.up(timeout_s=PATIENCE_S)
    return process, successor


def end(process):
    """Kill the member of a supervisor, which would outlive it."""
    if process.running:
        process.signal(signal.SIGSTOP)  # it must start no further member
        for file in Path(f"/proc/{process.process.pid}/task").glob("*/children"):
            for pid in file.read_text().split():
                os.kill(int(pid), signal.SIGKILL)
    print(process.log())  # noqa: T201 - pytest shows it on failure


async def block_until_replaced(machine):
    def is_replaced():
        return sum(act.pid != leader for act in acts(machine.directory)) >= SUCCESSOR_ACTS

    leader = acts(machine.directory)[0].pid
    (machine.directory / f"block-{leader}").touch()
    await until(is_replaced, "the successor")
    recorded = acts(machine.directory)
    assert any(act.is_blocking for act in recorded)
    tokens = [act.token for act in recorded]
    assert tokens == sorted(tokens), "the blocked leader acted beside its successor"


async def check_exit(process, launch):
    if launch == "supervised":
        await until(lambda: process.log().count("event_log: bound") > 1, "the restart")
        exited = re.findall(r"member exited.*", process.log())[0]
        assert f"exit_code={SELF_FENCED}" in exited
        assert "self-fencing" in exited
    else:
        await until(lambda: not process.running, "the exit")
        assert process.process.returncode == SELF_FENCED
