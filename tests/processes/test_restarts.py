"""A supervisor whose members cannot be launched, or fail to start."""

import asyncio
import contextlib
import os
import re
import resource
import signal
import threading
from pathlib import Path

import pytest

from lease.child_process import ChildProcess
from node import Actor
from node.cli import supervisor
from node.control.crash_guard.exit_report import FINAL_LINE, STARTED_LINE
from node.settings.model import Settings
from tests.processes.supervision import supervised  # noqa: F401
from tests.support.task_limits import family, task_shortage
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.linux("limits tasks"), pytest.mark.slow, pytest.mark.core]

STARTS = f"echo '{STARTED_LINE.decode().strip()}' > /dev/fd/$0; "
HAS_LEFT = STARTS + f"echo '{FINAL_LINE.decode().strip()}' > /dev/fd/$0; "
CRASHES = STARTS + "kill -9 $$"
LEAVES = STARTS + "exit 0"


class Scripted:
    """A supervisor in this process. Each process of a member runs that member's next script."""

    def __init__(self, *scripts, restarts=True):
        self.scripts = [list(each) for each in scripts]
        self.processes = []
        self.supervisor = supervisor.Supervisor(
            [], Settings(), len(scripts), restarts=restarts, launch=self._launch
        )

    def _launch(self, number, _command, descriptors):
        command = ["sh", "-c", self.scripts[number][0], str(descriptors[0])]
        self.processes.append(supervisor._launch(number, command, descriptors))
        del self.scripts[number][0]
        return self.processes[-1]

    async def run(self):
        async with asyncio.timeout(PATIENCE_S):
            return await self.supervisor.run(handles_signals=False)


@pytest.fixture(autouse=True)
def short_backoff(monkeypatch):
    monkeypatch.setattr(supervisor, "BACKOFF_S", 0.01)
    monkeypatch.setattr(supervisor, "BACKOFF_MAX_S", 0.05)
    monkeypatch.setattr(supervisor, "_become_subreaper", lambda: None)  # pytest reaps no orphans


@pytest.mark.parametrize(
    ("scripts", "code"),
    [
        ([[CRASHES, "exit 2", "exit 6", "exit 5", "exit 1", "exit 127", LEAVES]], 0),
        ([["exit 2", "exit 5", LEAVES], [f"sleep 0.1; {LEAVES}"]], 0),
        ([["exit 70", "exit 2"]], 2),
        ([["exit 2"], ["sleep 0.1; exit 6"], ["exit 5"]], 6),
        ([["exit 2"], ["sleep 0.1; exit 0"]], 2),
        ([[CRASHES, "exit 0"]], 0),
        ([[CRASHES, "exit 143"]], 143),
        *(([[CRASHES, f"{STARTS} exit {code}"]], code) for code in (3, 11, 130, 143)),
    ],
)
async def test_a_failed_start_is_repeated_once_any_start_has_worked(scripts, code):
    members = Scripted(*scripts)
    assert await members.run() == code
    assert not any(members.scripts)


@pytest.mark.parametrize("code", [1, 2, 6, 13, 134, 255])
async def test_any_failure_after_the_start_restarts_a_member(code):
    members = Scripted([f"{STARTS} exit {code}", LEAVES])
    assert await members.run() == 0
    assert not any(members.scripts)


@pytest.mark.parametrize(("end", "code"), [("exit 6", 6), ("kill -9 $$", 137)])
async def test_a_member_that_has_left_on_request_stays_away(end, code):
    assert await Scripted([HAS_LEFT + end]).run() == code


async def test_no_restart_also_holds_for_a_failed_start():
    assert await Scripted(["exit 5"], [LEAVES], restarts=False).run() == 5


async def test_a_stop_ends_the_wait_for_the_start_of_another_member():
    members = Scripted(["exit 2"], ["exec sleep 600"])
    running = asyncio.create_task(members.run())
    await until(lambda: members.processes and members.processes[0].returncode)
    members.supervisor.stop()
    assert await running == 128 + signal.SIGTERM


@contextlib.contextmanager
def no_descriptors():
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (3, limits[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, limits)


def count_pipes():
    return sum(path.is_fifo() for path in Path("/proc/self/fd").iterdir())


@pytest.mark.parametrize("shortage", [no_descriptors, lambda: task_shortage(os.getpid())])
async def test_a_failed_launch_is_repeated_and_spares_the_other_members(shortage, caplog):
    members = Scripted(*[["exec sleep 600"] * 2] * 2)
    running = asyncio.create_task(members.run())
    await until(lambda: len(members.processes) == 2)
    healthy, victim = members.processes
    pipes = count_pipes()
    with shortage():
        victim.kill()
        await until(lambda: caplog.text.count("cannot launch a member") >= 3)
    await until(lambda: len(members.processes) == 3)
    assert healthy.returncode is None
    assert count_pipes() <= pipes
    members.supervisor.stop()
    await running


@pytest.mark.asyncio_versions
@pytest.mark.parametrize("free", [0, 1])
async def test_no_child_is_left_without_an_owner(free):
    before, children = set(family(os.getpid())), []
    with task_shortage(os.getpid(), free=free), contextlib.suppress(BlockingIOError):
        children.append(ChildProcess(["sleep", "600"]))  # an ending thread may have made room
    assert set(family(os.getpid())) - before == {child.pid for child in children}
    for child in children:
        child.kill()
        await child.wait()


def set_up(system):
    """Fail once for each file that asks for it, as in an outage of the application's database."""
    with contextlib.suppress(FileNotFoundError):
        Path(os.environ["DIRECTORY"], "outage").unlink()
        raise ConnectionError("the database is down")


def test_real_members_outlast_a_shortage_and_a_failed_setup(supervised, tmp_path):  # noqa: F811
    two = supervised(2, "--app", f"{__name__}:set_up")

    def members_up():
        return [row["status"] for row in two.ask(0, "/cluster")["members"]].count("up")

    two.wait("both are up", lambda: members_up() == 2)
    healthy, victim = two.pid(0), two.pid(1)
    (tmp_path / "outage").touch()
    with task_shortage(two.process.pid):
        os.kill(victim, signal.SIGKILL)
        two.wait("the launch fails", lambda: "cannot launch a member" in two.log.read_text())
    two.wait("the exit is reported", lambda: members_up() == 1)
    two.wait("it is back", lambda: members_up() == 2)
    assert two.pid(0) == healthy
    assert two.end() == 0
    log = two.log.read_text()
    assert re.search(r"member=1 exit_code=6 starts_again=True", log)
    assert "reporting the exit of a member" in log
    assert "Traceback" not in log.partition("cannot launch a member")[0]


async def with_listener(_system):
    """Lose a connection when a file asks for it, and fail in every clean-up."""

    async def listen():
        blip = Path(os.environ["DIRECTORY"], "blip")
        await until(blip.exists)
        await asyncio.to_thread(blip.unlink)
        raise ConnectionResetError("the broker has restarted")

    async with asyncio.TaskGroup() as tasks:
        listener = tasks.create_task(listen())
        yield
        listener.cancel()
    raise ConnectionResetError("the pool was closed already")


def test_a_failed_setup_restarts_its_member_unless_that_was_leaving(supervised, tmp_path):  # noqa: F811
    one = supervised(1, "--app", f"{__name__}:with_listener")

    def is_up():
        return [row["status"] for row in one.ask(0, "/cluster")["members"]] == ["up"]

    one.wait("it is up", is_up)
    (tmp_path / "blip").touch()
    one.wait("it has failed", lambda: "exit_code=6 starts_again=True" in one.log.read_text())
    one.wait("it is back", is_up)
    os.kill(one.pid(0), signal.SIGTERM)
    assert one.process.wait(PATIENCE_S) == 6
    assert "exit_code=6 starts_again=False" in one.log.read_text()


class Waiter(Actor):
    def pre_start(self):
        self.context.create_task(asyncio.to_thread(threading.Event().wait, 3 * PATIENCE_S))


def with_thread(system):
    system.cluster.singleton.start(type_name="waiter", actor=Waiter, lease=False)


def test_a_leave_that_a_thread_outlasts_is_not_undone(supervised):  # noqa: F811
    two = supervised(2, "--app", f"{__name__}:with_thread", "--stop-timeout-s", "0.2")

    def statuses():
        return [row["status"] for row in two.ask(0, "/cluster")["members"]]

    def states():
        return [two.ask(each, "/singletons")[0]["state"] for each in (0, 1)]

    two.wait("both are up", lambda: statuses() == ["up", "up"])
    two.wait("it runs", lambda: "running" in states())
    os.kill(two.pid(states().index("running")), signal.SIGTERM)
    two.wait("it has ended", lambda: "exit_code=13 starts_again" in two.log.read_text())
    assert "exit_code=13 starts_again=False" in two.log.read_text()


class FailingWaiter(Waiter):
    """Makes its member fail when a file asks for it, as the end of a task of tenure does."""

    def __init__(self, system):
        self.system = system

    def pre_start(self):
        super().pre_start()
        self.context.create_task(self.fail())

    async def fail(self):
        blip = Path(os.environ["DIRECTORY"], "blip")
        await until(blip.exists)
        await asyncio.to_thread(blip.unlink)
        self.system.runtime.diagnostics.note_ended_task("a task has ended")


def with_failure(system):
    start = system.cluster.singleton.start
    start(type_name="waiter", actor=FailingWaiter, args=(system,), lease=False)


def test_a_failed_member_restarts_although_a_thread_outlasts_its_leave(supervised, tmp_path):  # noqa: F811
    two = supervised(2, "--app", f"{__name__}:with_failure", "--stop-timeout-s", "0.2")

    def statuses():
        return [row["status"] for row in two.ask(0, "/cluster")["members"]]

    two.wait("both are up", lambda: statuses() == ["up", "up"])
    (tmp_path / "blip").touch()
    two.wait("it has ended", lambda: "exit_code=13 starts_again" in two.log.read_text())
    assert "exit_code=13 starts_again=True" in two.log.read_text()


class Slowpoke(Actor):
    async def post_stop(self, _reason):
        await asyncio.sleep(3 * PATIENCE_S)


def with_slow_stop(system):
    system.cluster.singleton.start(type_name="slowpoke", actor=Slowpoke, lease=False)


def test_a_leave_that_times_out_is_not_undone(supervised):  # noqa: F811
    one = supervised(1, "--app", f"{__name__}:with_slow_stop", "--shutdown-timeout-s", "1")
    one.wait("it runs", lambda: one.ask(0, "/singletons")[0]["state"] == "running")
    os.kill(one.pid(0), signal.SIGTERM)
    one.wait("it has ended", lambda: "starts_again" in one.log.read_text())
    assert "starts_again=False" in one.log.read_text()
    assert one.process.wait(PATIENCE_S) == 70
