"""Guards of a directory in clusters: who releases, and who reports.

The member that dies is a real process. Its peer runs in the test's process, and counts the reports.
"""

import asyncio
import json
import math
import os
import signal
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from bench.harness.ports import free_port
from lease import from_url
from node import ActorSystem
from node.control.crash_guard import rule
from node.control.discovery.record import decode, record_name
from node.network.transport import cluster_key
from tests.node.control.crash_guard import holder
from tests.node.control.crash_guard.machine import machine as machine
from tests.support.guard_directory import local_tmp_path as local_tmp_path
from tests.support.servers.lease_stores import url as url
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.linux("the lock gives the proof")]

LEASED = {"protection": "downing+lease", "downing": "witness-majority"}
LEASE = "tenure/singleton/leader"
# A busy machine must not end a member, or make it wait for a store's first reply in vain.
PATIENT = {"contact_s": 20, "down_after_s": 40, "leave_timeout_s": 1}
EMBED = f"""
import asyncio, node, {holder.__name__} as app
async def serve():
    async with node.embed(setup=app.setup):
        await asyncio.sleep(300)
asyncio.run(serve())
"""
LAUNCHES = {
    "plain": ("-m", "node"),
    "supervised": ("-m", "node", "--processes", "1", "--no-restart"),
    "embedded": ("-c", EMBED),
}


@pytest.fixture(autouse=True)
def stalls_spoil_no_witness(monkeypatch):
    monkeypatch.setattr(rule, "FRESH_S", math.inf)


async def leaders(machine, count):
    """Wait until so many instances have started, and return their pids."""
    file = machine.directory / "leaders"
    await until(lambda: file.exists() and file.read_text().count("\n") >= count, "a leader")
    return list(map(int, file.read_text().split()))


async def pair(machine, launch="plain", *, peer=(), **values):
    """Start the leader's process and its peer, and return them with the leader's pid."""
    port = free_port()
    values |= PATIENT | {"seeds": f"127.0.0.1:{port}"}
    process = machine.run(*LAUNCHES[launch], port=port, app=f"{holder.__name__}:setup", **values)
    (pid,) = await leaders(machine, 1)
    machine.end_later(pid)
    own = values | {"port": 0, "seeds": [values["seeds"]], "crash_guard_dir": None} | dict(peer)
    system = ActorSystem(**machine.values(**own))
    await system.open(before_join=lambda: holder.setup(system))
    machine.stack.push_async_callback(system.leave)
    await system.cluster.up(2, timeout_s=PATIENCE_S)
    if values.get("protection") != "none":
        await until(lambda: system.cluster.state()["downing"]["agreed_members"] == 2)
        await until(lambda: (system.cluster.state()["downing"]["contact"] or {}).get("held"))
    return process, system, pid


async def kill_container(process, pid):
    """A stopped supervisor cannot act between the two signals."""
    process.signal(signal.SIGSTOP)
    os.kill(pid, signal.SIGKILL)
    process.signal(signal.SIGKILL)
    await until(lambda: not process.running)


async def witness(machine, process, pid, **values):
    """Kill the member while a guard watches, and wait until that has acted."""
    guard, exits = machine.guard(**values)
    guard.poll()
    await kill_container(process, pid)
    await until(lambda: guard.poll() or exits.count)


def reports(peer):
    return peer.counters()["exit-reports"]


@pytest.mark.parametrize(
    ("launch", "level"),
    [
        *((launch, LEASED) for launch in LAUNCHES),
        ("plain", {"protection": "downing", "downing": "witness-majority"}),
        ("plain", {"protection": "none"}),
    ],
    ids=[*LAUNCHES, "downing", "none"],
)
async def test_sibling_reports_the_exit_and_takes_over(machine, launch, level):
    sibling = {"crash_guard_dir": machine.guard_dir}
    process, peer, pid = await pair(machine, launch, peer=sibling, **level)
    await kill_container(process, pid)
    await until(lambda: reports(peer))
    assert await leaders(machine, 2) == [pid, os.getpid()]
    assert len(machine.files()) == 1


async def test_sidecar_releases_in_each_store(url, machine):
    machine.url = url
    sidecar = machine.run("-m", "node", "crash-guard", app="no_such_module")
    process = await machine.holder()
    await until(lambda: "guarding the members" in sidecar.log())
    assert await machine.is_held()
    process.signal(signal.SIGKILL)
    await machine.until_released()
    sidecar.signal(signal.SIGTERM)
    assert machine.wait_end(sidecar) == 0
    assert machine.files() == []


async def test_sidecar_warns_of_a_store_that_it_cannot_read(machine):
    sidecar = machine.run("-m", "node", "crash-guard", lease=f"etcd://127.0.0.1:{free_port()}")
    await until(lambda: "cannot read the lease store" in sidecar.log())
    assert sidecar.running


# It finds the exit only when it is stopped, and then tries each lease once, over a slow network.
LATE_SIDECAR = """
import asyncio, dataclasses, sys
from node.cli import entry
from node.control.crash_guard import directory
from node.control.crash_guard import exits
from node.control.crash_guard import releases
async def slowly(guard, lease, give_back=releases.Guard.give_back):
    await asyncio.sleep(0.2)
    await give_back(guard, dataclasses.replace(lease, ttl_s=0))
releases.Guard.give_back = slowly
directory.POLL_S = exits.FINISH_S = 600
sys.exit(entry.main(["crash-guard"]))
"""


async def test_sidecar_that_is_stopped_after_its_member_still_releases(machine):
    sidecar = machine.run("-c", LATE_SIDECAR)
    await until(lambda: "guarding the members" in sidecar.log())
    machine.kill(await machine.holder())
    sidecar.signal(signal.SIGTERM)
    assert machine.wait_end(sidecar) == 0
    assert "a guarded member has exited" in sidecar.log()
    assert not await machine.is_held()
    assert machine.files() == []


async def test_report_does_not_use_the_applications_executor(machine):
    process, peer, pid = await pair(machine)
    executor = ThreadPoolExecutor(1)
    executor.shutdown()  # it refuses all work
    asyncio.get_running_loop().set_default_executor(executor)
    try:
        await witness(machine, process, pid)
        await until(lambda: reports(peer))
    finally:
        asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor())


def why_not_reported(caplog):
    (record,) = [each for each in caplog.records if each.message == "a guarded member has exited"]
    assert "reporting the exit" not in caplog.text
    return record.not_reported


@pytest.mark.parametrize("killed", ["lease-majority", "witness-majority"])
async def test_no_report_while_the_cluster_follows_lease_majority(machine, killed, caplog):
    caplog.set_level("INFO", "node.control.crash_guard")
    level = LEASED | {"downing": killed}
    process, peer, pid = await pair(machine, peer={"downing": "lease-majority"}, **level)
    await witness(machine, process, pid)
    assert await leaders(machine, 2) == [pid, os.getpid()]
    assert "lease-majority" in why_not_reported(caplog)
    assert not reports(peer)


@pytest.mark.parametrize("guard", ["restart", "stalled", "without the key"])
async def test_guard_that_cannot_report_only_releases(machine, guard, caplog, monkeypatch):
    caplog.set_level("INFO", "node.control.crash_guard")
    cluster_key.generate_file(key := machine.directory / "key")
    process, peer, pid = await pair(machine, cluster_key=key, **LEASED)
    if guard == "restart":
        await kill_container(process, pid)
        await until(lambda: machine.finds_exit(cluster_key=key))
    elif guard == "stalled":
        monkeypatch.setattr(rule, "FRESH_S", 1e-6)
        await witness(machine, process, pid, cluster_key=key)
    else:
        await witness(machine, process, pid)
    assert await leaders(machine, 2) == [pid, os.getpid()]
    assert ("key" if "key" in guard else "did not see") in why_not_reported(caplog)
    assert not reports(peer)


async def test_no_other_guard_acts_while_the_supervisor_lives(machine):
    process, _, pid = await pair(machine, "supervised", **LEASED)
    process.signal(signal.SIGSTOP)
    os.kill(pid, signal.SIGKILL)
    status = Path(f"/proc/{pid}/status")
    await until(lambda: "zombie" in (text := status.read_text()) and "Threads:\t1\n" in text)
    assert not machine.finds_exit()
    assert await machine.is_held(LEASE)
    process.signal(signal.SIGCONT)
    assert await leaders(machine, 2) == [pid, os.getpid()]
    await until(lambda: not process.running)
    assert machine.files() == []


async def test_member_that_has_lost_its_supervisor_is_still_guarded(machine):
    sibling = {"crash_guard_dir": machine.guard_dir}
    process, _, pid = await pair(machine, "supervised", peer=sibling, **LEASED)
    os.kill(pid, signal.SIGSTOP)  # It would otherwise leave, and release its lease itself.
    process.signal(signal.SIGKILL)
    await until(lambda: not process.running)
    os.kill(pid, signal.SIGKILL)
    assert await leaders(machine, 2) == [pid, os.getpid()]


async def test_supervisor_acts_for_a_predecessor_before_its_member_has_started(machine):
    machine.kill(await machine.holder())
    supervisor = machine.run(*LAUNCHES["supervised"], port=free_port(), app="no_such_module")
    await until(lambda: not supervisor.running)
    assert "a guarded member has exited" in supervisor.log()


async def test_restart_of_the_only_member_waits_for_no_record_and_no_lease(machine):
    values = {"port": free_port(), "store": machine.url, "run_without_store_s": "inf", **LEASED}
    machine.kill(await machine.holder(**values))
    await machine.holder(**values)
    assert await machine.is_held()


async def test_only_member_that_was_downed_is_not_recorded_as_a_stopped_cluster(machine):
    """Another cluster may have replaced it, whose end the record must not claim."""
    values = {"store": machine.url, **LEASED}
    machine.kill(await machine.holder(port=free_port(), **values))
    (file,) = machine.files()
    (kept := machine.directory / "kept").hardlink_to(file)
    store = from_url(machine.url)
    machine.stack.push_async_callback(store.close)

    async def is_stopped():
        return decode(await store.read(record_name("tenure"))).is_stopped

    text = file.read_text()
    file.write_text(json.dumps(json.loads(text) | {"has_ended": True}))
    guard, exits = machine.guard(port=0, **values)
    guard.poll()
    await machine.until_released()
    await exits.finish()
    assert not await is_stopped()
    kept.write_text(text)
    file.hardlink_to(kept)
    guard.poll()
    async with asyncio.timeout(PATIENCE_S):
        while not await is_stopped():
            await asyncio.sleep(0.05)
