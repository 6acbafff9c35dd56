"""A limit keeps starting steps, and stays fair, while many join its queue.

Code costs no time in a `World`, so these tests count the requests that a start has to wait behind.
A slow journal makes the burst last.
"""

import pytest

from node.services.limits import ledger, queue
from node.services.limits.line import ASKING_MAX
from node.services.limits.requests import Request
from node.storage.maps import contents
from tests.scenarios.jobs.limits.scene import Scene, named

pytestmark = [pytest.mark.slow, pytest.mark.core]


@pytest.fixture
def backlogs(monkeypatch):
    """For each request to a ledger, the number of unanswered requests before it."""

    def send(request, *args):
        unanswered[:] = [each for each in unanswered if not each.future.done()]
        counts.append(len(unanswered))
        unanswered.append(plain_send(request, *args))
        return unanswered[-1]

    plain_send, unanswered, counts = Request._send, [], []
    monkeypatch.setattr(Request, "_send", send)
    return counts


async def by_name(scene, run, task):
    if task.name == "gather":
        await run.gather(*(scene.step(run, name) for name in named("x", 300)))
    else:
        await scene.step(run, task.name, priority=int(task.name.endswith("urgent")))


def slow_down(scene, delay_s):
    scene.load()
    for node in scene.world.running:
        scene.world.journal_faults(node).delay_s = delay_s


@pytest.mark.parametrize(
    ("nodes", "names", "bounds"),
    [
        ("a", named("x", 200), {"per_second": 10}),
        ("a b c", named("x", 200), {"running": 4}),
        ("a", ["gather"], {"per_second": 10}),
    ],
    ids=["rate", "three members", "gathered"],
)
def test_start_waits_behind_few_requests_of_a_burst(backlogs, nodes, names, bounds):
    with Scene(by_name, work_s=0.1, world={"nodes": nodes}, **bounds) as scene:
        slow_down(scene, 0.02)
        scene.send("begin", *names)
        scene.until(lambda: len(scene.calls) >= 21, 3)
        assert scene.load()[1] > 150
        assert max(backlogs) <= ASKING_MAX * len(nodes.split()) + 8  # those that hold a permit


def test_other_tenant_and_higher_priority_pass_a_burst(backlogs):
    with Scene(by_name, running=4, work_s=0.1) as scene:
        slow_down(scene, 0.1)
        scene.send("begin", *named("x", 400))
        scene.send("begin", "y", "x urgent")
        scene.until(lambda: {"y", "x urgent"} <= set(scene.names), 5)
        assert len(backlogs) < 400  # a part of the burst has yet to ask


@pytest.mark.parametrize("fault", ["cancel", "crash"])
def test_steps_that_leave_the_line_block_no_others(fault):
    with Scene(running=20, work_s=0.1) as scene:
        slow_down(scene, 0.1)
        scene.send("begin", *named("x", 80))
        if fault == "cancel":
            scene.send("cancel", *named("x", 60))
        else:
            scene.world.run_for(s=0.4)
            scene.world.crash("a")
            scene.world.restart("a")
        scene.finish(80)
        assert set(named("x", 80)[60:]) <= set(scene.ends.values())


def test_full_queue_fits_a_durable_map():
    with Scene(running=1) as scene:
        scene.change("pause")
        scene.send("begin", "x")
        scene.world.run_for(s=1)
        [host] = scene.world.system().runtime.persistence().limits
        assert (
            0
            < scene.world["a"].call(lambda: len(host.rows)) * queue.TICKETS_MAX
            <= contents.ENTRIES_MAX
        )


def test_steps_beyond_a_full_queue_wait_longer(monkeypatch, caplog):
    monkeypatch.setattr(queue, "TICKETS_MAX", 6)
    monkeypatch.setattr(queue, "TENANT_WAITING_MAX", 4)
    monkeypatch.setattr(contents, "ENTRIES_MAX", 30)
    with Scene(by_name, running=1, work_s=0.1) as scene:
        scene.change("pause")
        for names in (named("x", 8), ["y", "x urgent"], ["z"]):
            scene.send("begin", *names)
            scene.world.run_for(s=1)
        assert scene.load() == (0, 6)
        assert "the queue of a limit is full" in caplog.text
        scene.change("resume")
        scene.finish(6)
        assert set(scene.names[:2]) == {"y", "x urgent"}
        scene.world.skip(s=610)
        assert (list(scene.ends.values()), scene.peak()) == ([None] * 11, 1)


def test_large_tickets_fill_the_queue_earlier(monkeypatch):
    monkeypatch.setattr(contents, "BYTES_MAX", 12_000)
    monkeypatch.setattr(ledger, "ROWS_BYTES_MAX", 9_000)
    with Scene(running=1, work_s=0.1) as scene:
        scene.change("pause")
        scene.send("begin", *named("x" * 200, 16))
        scene.world.run_for(s=1)
        assert 0 < scene.load()[1] < 16
        scene.change("resume")
        scene.world.skip(s=610)
        assert len(scene.calls) == 16
