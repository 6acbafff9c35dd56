"""Which reports of its exited members let a supervisor mark their cluster as stopped."""

import asyncio
import shlex

import pytest

from lease import from_url
from node import Settings
from node.cli import supervisor
from node.control.crash_guard import exits
from node.control.crash_guard.exit_report import OUTDATED_LINE, STARTED_LINE
from node.control.discovery.record import ClusterRecord, decode, encode, record_name
from tests.node.control.crash_guard.machine import machine as machine
from tests.node.control.crash_guard.reports import report
from tests.support.guard_directory import local_tmp_path as local_tmp_path
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.linux("the supervisor needs it")]

RECORD = record_name("tenure")
CRASH = "kill -9 $$"
LEAVE = "exit 0"


def writes(*lines):
    text = b"".join((STARTED_LINE, *lines)).decode()
    return f"printf %s {shlex.quote(text)} > /dev/fd/$0; "


def waits_for(file):
    return f"for _ in $(seq 3000); do [ -e {file} ] && break; sleep 0.02; done; "


@pytest.fixture(autouse=True)
def patient_supervisor(monkeypatch):
    monkeypatch.setattr(exits, "FINISH_S", PATIENCE_S)
    monkeypatch.setattr(supervisor, "_become_subreaper", lambda: None)  # pytest reaps no orphans


async def is_stopped_after(machine, *scripts):
    """Supervise a shell for each script. The file `first` appears after the first exit."""
    store = from_url(machine.url)
    machine.stack.push_async_callback(store.close)
    writer = report("a", "a").member
    record = ClusterRecord(1, (writer.address,), ttl_s=600)
    await store.write(encode(RECORD, record, f"{writer.uid:016x}.1", 1), if_version=None)

    def launch(number, _command, descriptors):
        command = ["sh", "-c", scripts[number], str(descriptors[0])]
        return supervisor._launch(number, command, descriptors)

    settings = Settings(store=machine.url, port=0)
    running = supervisor.Supervisor([], settings, len(scripts), restarts=False, launch=launch)
    async with asyncio.timeout(PATIENCE_S), asyncio.TaskGroup() as tasks:
        tasks.create_task(running.run(handles_signals=False))
        await until(lambda: running._exits._last_views._reports, "the first exit")
        (machine.directory / "first").touch()
    return decode(await store.read(RECORD)).is_stopped


@pytest.mark.parametrize(("first", "second"), [(LEAVE, CRASH), (CRASH, LEAVE)])
async def test_a_crash_and_a_leave_stop_the_cluster_in_either_order(machine, first, second):
    """Covers I-2001."""
    a = writes(report("a", "ab").line()) + first
    b = writes(report("b", "ab").line()) + waits_for(machine.directory / "first") + second
    assert await is_stopped_after(machine, a, b)


@pytest.mark.parametrize("lines", [(), (OUTDATED_LINE,)])
async def test_a_voided_report_stops_no_cluster(machine, lines):
    """Covers I-2000."""
    script = writes(report("a", "a").line(), *lines) + CRASH
    assert await is_stopped_after(machine, script) == (not lines)


async def test_a_report_stops_no_cluster_while_its_pipe_is_open(machine):
    """Covers I-2000. A newer report may be unread."""
    escaped, done = (machine.directory / name for name in ("escaped", "first"))
    fork = f"setsid sh -c {shlex.quote(f'touch {escaped}; {waits_for(done)}')} & "
    script = writes(report("a", "a").line()) + fork + waits_for(escaped) + CRASH
    assert not await is_stopped_after(machine, script)
