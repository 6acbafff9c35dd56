"""A singleton or entity that blocks and keeps acting exits before its successor acts.

The leader is a real process. A successor in the test's own process has no self-fencing, which
changes nothing on that side.
"""

import asyncio
import math
import os
import re
import signal
from pathlib import Path

import pytest

from bench.harness.namespaces import Hosts
from bench.harness.ports import free_port, free_ports, ports_in_a_row
from node import ActorSystem
from node.base.exit_codes import SELF_FENCED
from node.control.crash_guard import rule
from tests.node.control.crash_guard.machine import machine as machine
from tests.processes import blocking_leader
from tests.processes.blocking_leader import acts
from tests.support.guard_directory import local_tmp_path as local_tmp_path
from tests.support.servers.lease_stores import url as url
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.linux("the kernel's timers fence")]

SETTINGS = {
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
SUCCESSOR_ACTS, AGREEMENT_ACTS = 50, 200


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
    options = {"found": True, "crash_guard_dir": None, "cluster_name": "tenure"}
    process, _ = await start(machine, monkeypatch, launch, **options)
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


# A stall of 4 s downs no member.
UNLEASED = {"preset": "local", "crash_guard_dir": None, "lease": None, "seed_stable_s": 0.1}
# Without the proof of the exit, the successor starts when it would beside a blocked member.
UNPROVEN = UNLEASED | {"crash_evidence": "never"}


@pytest.mark.parametrize(("app", "has_store"), [("setup", False), ("daemon", True)])
async def test_blocked_instance_without_a_lease_exits_before_it_is_downed(
    machine, monkeypatch, app, has_store
):
    monkeypatch.setenv("DIRECTORY", str(machine.directory))
    ports = free_ports(3)
    seeds = {"seeds": f"127.0.0.1:{ports[0]}"}
    values = UNPROVEN | ({"store": machine.url, "lease_ttl_s": 10} if has_store else seeds)
    members = [machine.run(*NODE[:-1], f"{NODE[-1]}:{app}", port=port, **values) for port in ports]
    await until_agreed(machine, members)
    await block_until_replaced(machine)
    (ended,) = [each for each in members if not each.running]
    assert ended.process.returncode == SELF_FENCED
    assert "because a successor is about to start" in ended.log()


@pytest.mark.namespaces
async def test_instance_that_blocks_in_a_partition_exits_before_it_is_downed(machine, monkeypatch):
    """The other side takes over after about 5 s, while a connected member may block for 12 s."""
    monkeypatch.setenv("DIRECTORY", str(machine.directory))
    with Hosts(3) as hosts:
        values = UNPROVEN | {"preset": "lan", "port": 25520, "insecure": True}
        values["seeds"] = f"{hosts.addresses[0]}:25520"
        members = [
            machine.run(
                *NODE,
                prefix=hosts.prefix(number),
                host=address,
                state_dir=machine.directory / str(number),
                **values,
            )
            for number, address in enumerate(hosts.addresses)
        ]
        await until_agreed(machine, members)
        host = [each.process.pid for each in members].index(acts(machine.directory)[-1].pid)
        hosts.plug(host, connected=False)
        await block_until_replaced(machine)
        await check_exit(members[host], "plain")


async def test_supervised_leader_fails_over_without_any_flag(machine, monkeypatch):
    monkeypatch.setenv("DIRECTORY", str(machine.directory))
    values = dict.fromkeys(("lease", "lease_ttl_s", "crash_guard_dir"))
    process = machine.run(*NODE, "--processes", "3", port=ports_in_a_row(3)[0], **values)
    machine.stack.callback(end, process)
    await until(lambda: process.log().count("member up") >= 6 and acts(machine.directory))
    count = len(acts(machine.directory))
    await until(lambda: len(acts(machine.directory)) > count + AGREEMENT_ACTS)
    leader = acts(machine.directory)[-1].pid
    os.kill(leader, signal.SIGKILL)
    await until(lambda: acts(machine.directory)[-1].pid != leader, "the successor")


async def test_newcomer_replaces_a_sole_member_that_hangs(machine, monkeypatch):
    monkeypatch.setenv("DIRECTORY", str(machine.directory))
    values = UNLEASED | {"store": machine.url, "lease_ttl_s": 6, "run_without_store_s": 6}
    sole = machine.run(*NODE, port=free_port(), **values)
    await until(lambda: acts(machine.directory), "the leader")
    replaced = asyncio.ensure_future(block_until_replaced(machine))
    await until(lambda: acts(machine.directory)[-1].is_blocking)
    machine.run(*NODE, port=free_port(), **values)
    await replaced
    await check_exit(sole, "plain")


async def until_agreed(machine, members):
    """Wait until all members are up, and one instance has acted while they agree on that."""
    await until(lambda: all(each.log().count("member up") >= 2 for each in members), "the members")
    count = len(acts(machine.directory))

    def is_settled():
        latest = acts(machine.directory)[count:][-AGREEMENT_ACTS:]
        return len(latest) == AGREEMENT_ACTS and len({act.pid for act in latest}) == 1

    await until(is_settled, "the instance")


async def start(machine, monkeypatch, launch, **values):
    """Return the leader's process once it acts, and the system of its successor."""
    monkeypatch.setenv("DIRECTORY", str(machine.directory))
    monkeypatch.setattr(rule, "FRESH_S", math.inf)  # a stall must not keep a guard from reporting
    values |= SETTINGS
    process = machine.run(*LAUNCHES[launch], port=free_port(), **values)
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
    def since():
        return acts(machine.directory)[count:]

    count = len(acts(machine.directory)) - 1
    leader = since()[0].pid
    (machine.directory / f"block-{leader}").touch()
    await until(lambda: sum(act.pid != leader for act in since()) >= SUCCESSOR_ACTS, "a successor")
    recorded = since()
    assert any(act.is_blocking for act in recorded)
    order = [(act.pid != leader, act.token) for act in recorded]
    assert order == sorted(order), "the blocked instance acted beside its successor"


async def check_exit(process, launch):
    if launch == "supervised":
        await until(lambda: process.log().count("event_log: bound") > 1, "the restart")
        exited = re.findall(r"member exited.*", process.log())[0]
        assert f"exit_code={SELF_FENCED}" in exited
        assert "self-fencing" in exited
    else:
        await until(lambda: not process.running, "the exit")
        assert process.process.returncode == SELF_FENCED
