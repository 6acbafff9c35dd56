"""The cleanup of a persistent actor that is cut off does not wait for the journal."""

import asyncio
import contextlib

import pytest

from node import Entity, Run, Settings, command, job, query
from node.testkit import World
from tests.support.marks import slow_after_first

SETTINGS = Settings(store="sqlite:app.db")


class Camera(Entity[int], name="cleanup.camera"):
    def __init__(self, _camera_id, member, recording):
        self.member = member
        self.recording = recording

    async def pre_start(self):
        cleanup = await self.context.enter(contextlib.AsyncExitStack())
        cleanup.callback(self.recording.remove, self.member)
        self.recording.append(self.member)

    @command
    def count_frames(self) -> None:
        self.context.timers.every("frame", 0.1, self.count_frame.message())

    @command
    def count_frame(self) -> None:
        self.state += 1

    @command
    def start_upload(self) -> None:
        self.upload.start("film")

    @job(attempts=1)
    async def upload(self, run: Run) -> None:
        await run.step("upload", asyncio.sleep, 20)

    @query
    def host(self) -> str:
        return self.member


@contextlib.contextmanager
def busy_camera(work):
    """Yield the world, the camera, and the members on which an instance has not cleaned up."""
    recording = []

    def setup(system):
        system.host(Camera, system.settings.name, recording)

    with World(seed=1, nodes="a b c", settings=SETTINGS, setup=setup) as world:
        camera = world.until_all_up().client("web").entities(Camera)["door"]
        world.run(getattr(camera, work)(), node="web")
        world.run_for(s=2)
        yield world, camera, recording


@pytest.mark.parametrize("work", slow_after_first(["count_frames", "start_upload"]))
def test_cleanup_precedes_the_successor_although_the_journal_is_cut_off_too(work):
    """Covers I-1872."""
    with busy_camera(work) as (world, camera, recording):
        [host] = recording
        world.cut(host)
        world.journal_faults(host).unavailable = True
        world.lease_store.cut_off.add(host)
        world.run_for(s=4.5)
        successor = world.run(camera.host(), node="web")
        assert recording == [successor] != [host]


@pytest.mark.slow
def test_a_job_keeps_its_attempt_if_the_journal_replies():
    with busy_camera("start_upload") as (world, camera, _):
        world.partition("a | b | c")
        world.run_for(s=5)
        world.heal_all()
        world.run(camera.upload.result("film", timeout_s=60), node="web")


class SlowCamera(Entity[int], name="cleanup.slow_camera"):
    def __init__(self, _camera_id, close):
        self.close = close

    @command
    def count_frames(self) -> None:
        self.context.timers.every("frame", 0.5, self.count_frame.message())

    @command
    def count_frame(self) -> None:
        self.state += 1

    def post_stop(self, _reason):
        self.close()


def test_the_event_loop_runs_between_the_cleanups_that_waited_for_the_journal():
    """Self-fencing would take them for one long block, and end the member."""
    events = []

    def close():
        events.append("close")
        asyncio.get_running_loop().call_soon(events.append, "loop")

    def setup(system):
        system.host(SlowCamera, close)

    with World(seed=1, nodes="a b c", settings=SETTINGS, setup=setup) as world:
        cameras = world.until_all_up().client("web").entities(SlowCamera)
        for number in range(12):
            world.run(cameras[str(number)].count_frames(), node="web")
        events.clear()
        runtime = world.system("a").runtime
        clock = runtime.clock
        runtime.clock = lambda: clock() + 0.02 * events.count("close")  # each one takes that long
        world.cut("a")
        world.journal_faults("a").unavailable = True
        world.run_for(s=4.5)
        assert events.count("close") > 1
        assert events == ["close", "loop"] * events.count("close")
