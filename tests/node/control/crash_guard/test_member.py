"""A member's own file, what it costs, and how an operator sees it."""

import asyncio
import json
import logging
import os
import shutil
import signal

import pytest

from bench.harness.ports import free_port
from node import Actor, ActorSystem, Settings, embed
from node.cli.entry import main
from node.control.crash_guard.guard_file import LEASES_MAX
from node.control.crash_guard.releases import Guard, Reported
from node.management.metrics import exposition
from tests.support.waiting import until

pytestmark = [pytest.mark.core, pytest.mark.linux("the lock gives the proof")]


def warnings(caplog):
    return [record for record in caplog.records if record.levelno >= logging.WARNING]


async def test_file_is_private_names_no_store_and_ends_with_a_graceful_leave(machine):
    umask = os.umask(0o277)
    try:
        machine.guard_dir.mkdir()
        machine.guard_dir.chmod(0o700)
        system = await ActorSystem.start(**machine.values())
    finally:
        os.umask(umask)
    lease = system.lease("job")
    (file,) = machine.files()
    assert file.stat().st_mode & 0o777 == 0o600
    assert json.loads(file.read_text())["leases"] == [["job", lease.holder, lease.settings.ttl_s]]
    assert "leases.db" not in file.read_text()
    await system.leave()
    assert machine.files() == []


async def test_leave_that_times_out_keeps_its_held_lease_in_the_file(machine):
    """The member may not release it beside a running actor, so a guard must after the exit."""
    began = asyncio.Event()

    class Stuck(Actor):
        async def pre_start(self):
            began.set()

        async def post_stop(self, reason):
            await asyncio.Event().wait()

    system = await ActorSystem.start(**machine.values(shutdown_timeout_s=0.2))
    lease = system.lease("job")
    assert await lease.acquire()
    system.spawn(Stuck)
    await began.wait()
    await system.leave()
    assert await machine.is_held()
    (file,) = machine.files()
    assert json.loads(file.read_text())["leases"] == [["job", lease.holder, lease.settings.ttl_s]]


async def test_closed_leases_make_room_in_the_file(machine):
    async with ActorSystem(**machine.values()) as system:
        for lease in [system.lease(f"job/{n}") for n in range(LEASES_MAX)]:
            await lease.close()
        system.lease("last")
        (file,) = machine.files()
        assert [name for name, *_ in json.loads(file.read_text())["leases"]] == ["last"]


@pytest.mark.slow
async def test_only_the_first_leases_in_the_systems_store_are_released(machine):
    machine.kill(await machine.holder("hold_many"))
    assert machine.finds_exit()
    await machine.until_released(f"job/{LEASES_MAX - 2}")
    assert await machine.is_held(f"job/{LEASES_MAX - 1}")
    assert await machine.is_held("elsewhere", f"{machine.url}.other")


@pytest.mark.slow
async def test_crash_loop_gets_its_lease_back_and_leaves_one_file(machine):
    for _ in range(3):
        machine.kill(await machine.holder())
        assert len(machine.files()) == 1


@pytest.mark.slow
async def test_restart_that_fails_still_releases(machine, monkeypatch):
    def fail():
        raise LookupError

    machine.kill(await machine.holder())
    monkeypatch.setattr("node.control.crash_guard.exits.FINISH_S", 6.0)  # this machine may stall
    with pytest.raises(LookupError):
        await ActorSystem.start(before_join=fail, **machine.values())
    assert not await machine.is_held()


async def test_members_that_fail_in_one_process_leave_one_file(machine):
    async with ActorSystem(port=0, found=True) as other:
        await other.cluster.up()
        values = machine.values(port=0, seeds=[other.cluster.self_id.address], cluster_name="wrong")
        for _ in range(3):
            system = await ActorSystem.start(**values)
            assert (await system.terminated).exit_code == 3
            (file,) = machine.files()
            assert json.loads(file.read_text())["has_ended"]


@pytest.mark.slow
async def test_member_releases_over_its_own_store_and_counts_the_exit(machine, monkeypatch):
    holder = await machine.holder()
    async with ActorSystem(**machine.values()) as system:
        lease = system.lease("job")
        assert not await lease.acquire()
        assert b"\ntenure_crash_guard_exits_total 0.0\n" in exposition(system)
        monkeypatch.setattr("lease.from_url", None)  # so that it cannot open another
        holder.signal(signal.SIGKILL)
        await machine.until_released()
        assert b"\ntenure_crash_guard_exits_total 1.0\n" in exposition(system)
    assert not [task for task in asyncio.all_tasks() if task.get_name() == "crash guard"]


async def test_unavailable_store_costs_one_warning_for_all_leases_and_tries(tmp_path, caplog):
    guard, url = Guard(), f"sqlite://{tmp_path}/no/such/leases.db"
    tries = asyncio.gather(*(guard.give_back(Reported(url, f"{n}", "x", 600)) for n in range(21)))
    await until(lambda: guard.looks > 21)
    tries.cancel()
    await asyncio.gather(tries, return_exceptions=True)
    await guard.close()
    assert len(warnings(caplog)) == 1


async def test_unusable_directory_costs_one_warning_with_the_remedy(machine, caplog):
    machine.guard_dir.touch()
    async with ActorSystem(**machine.values(port=0, found=True)) as system:
        await system.cluster.up()
        assert await system.lease("job").acquire()
    (warning,) = [each for each in warnings(caplog) if "guard" in each.message]
    assert "mount a volume" in warning.error


async def test_member_never_writes_to_a_file_that_replaced_its_own(machine, caplog):
    async with ActorSystem(**machine.values()) as system:
        (file,) = machine.files()
        (other := machine.directory / "other").write_text("other")
        file.unlink()
        file.hardlink_to(other)
        assert await system.lease("job").acquire()
        system.lease("second")
        assert other.read_text() == "other"
        assert machine.files() == []
        assert ["replaced" in each.error for each in warnings(caplog)] == [True]


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["off", "none", "deleted", "replaced", "shared", "unusable"])
async def test_status_and_check_say_whether_the_file_is_in_place(machine, fault, capsys):
    if fault == "unusable":
        machine.guard_dir.touch()
    directory = None if fault == "off" else machine.guard_dir
    http = f"127.0.0.1:{free_port()}"
    settings = Settings(port=0, found=True, http=http, crash_guard_dir=directory)
    system = await machine.stack.enter_async_context(embed(settings))
    await until(lambda: system.ready()[0])
    if fault == "deleted":
        machine.files()[0].unlink()
    if fault == "shared":
        machine.files()[0].chmod(0o660)
    if fault == "replaced":
        shutil.copy2(machine.files()[0], machine.directory / "copy").replace(machine.files()[0])

    async def output(*words):
        await asyncio.to_thread(main, [*words, "--http", http])
        return capsys.readouterr().out

    lines = [line for line in (await output("status")).splitlines() if "crash guard" in line]
    rows = json.loads(await output("check", "--json"))
    statuses = [row["status"] for row in rows if row["check"] == "crash-guard"]
    expected = {"off": ([], []), "none": ([True], ["ok"])}.get(fault, ([False], ["warning"]))
    assert (["file is in place" in line for line in lines], statuses) == expected


@pytest.mark.parametrize(("name", "status"), [("new/guard", "ok"), ("/proc/guard", "warning")])
def test_check_tries_a_planned_directory_without_creating_it(name, status, local_tmp_path, capsys):
    flags = ["--found", "--ignore", "journal", "--crash-guard-dir", str(local_tmp_path / name)]
    assert main(["check", "--json", *flags]) == 0
    rows = json.loads(capsys.readouterr().out)
    assert [row["status"] for row in rows if row["check"] == "crash-guard"] == [status]
    assert list(local_tmp_path.iterdir()) == []


@pytest.mark.parametrize(
    ("flags", "text"),
    [([], "--crash-guard-dir"), (["--crash-guard-dir", "/proc/x"], "/proc/x"), (["--x"], "--x")],
)
def test_sidecar_refuses_to_start_without_a_usable_directory(flags, text, capsys):
    assert main(["crash-guard", *flags]) == 2
    assert text in capsys.readouterr().err
