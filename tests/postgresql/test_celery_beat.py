"""The real `celery beat` of docs/programs.md, through kills, pauses and deploys of `acquire`."""

import collections
import contextlib
import random
import time

import pytest

from tests.docs.beat_replicas import OVERDUE, PAGE, SCHEDULE, Replicas
from tests.docs.pages import block, quoted

pytestmark = [
    pytest.mark.postgresql,
    pytest.mark.dev_extra,
    pytest.mark.linux("the kernel must end the beat of a killed `acquire`"),
]
COMMAND = block(PAGE, "replica")
DIE_BEFORE_THE_SAVE = """
@signals.after_task_publish.connect
def die_once(sender, **_):
    if sender == "proj.yearly" and not os.path.exists("died"):
        open("died", "w").close()
        os.kill(os.getpid(), 9)
"""


@pytest.fixture
def start(url, tmp_path):
    with contextlib.ExitStack() as stack:

        def start_replicas(command=COMMAND, settings=OVERDUE):
            replicas = Replicas(tmp_path, url, command, settings)
            stack.callback(replicas.close)
            replicas.wait_for_ticks(2)
            return replicas

        yield start_replicas


def inject(replicas, rounds, seed):
    """Inject each fault `rounds` times, in a random order and at any moment between two ticks."""
    rng = random.Random(seed)
    faults = [replicas.kill, replicas.pause, replicas.deploy] * rounds
    rng.shuffle(faults)
    for fault in faults:
        due = time.monotonic() + rng.uniform(0, 0.5)
        replicas.wait(lambda due=due: time.monotonic() >= due, "the moment of the fault")
        fault()
        replicas.wait_for_ticks(rng.randint(1, 4))
    assert len({each.token for each in replicas.sent()}) > len(faults)


@pytest.mark.parametrize("rounds", [pytest.param(1, marks=pytest.mark.core), 10])
def test_no_task_is_sent_twice(start, rounds):
    replicas = start()
    inject(replicas, rounds, seed=1)
    expected = {"tick", "daily", "yearly", *(("poll", "report") if rounds > 1 else ())}
    replicas.wait(lambda: expected <= {each.task for each in replicas.sent()}, "every task")
    replicas.close()

    repeats, interrupted = replicas.repeats(), replicas.interrupted()
    counts = collections.Counter(each.task for each in replicas.sent())
    print(f"{counts}, {len(repeats)} repeats, {len(interrupted)} interrupted")  # noqa: T201
    assert replicas.overlaps() == []
    # The page names this exception, and a fault at a random moment can hit it.
    assert [(first, again) for first, again in repeats if first not in interrupted] == []
    # A beat ends only once, so a change of its log cannot excuse every repeat.
    assert len(interrupted) == len({each.token for each in interrupted})


def test_a_kill_between_the_send_and_the_save_repeats_that_task(start):
    replicas = start(settings=OVERDUE + DIE_BEFORE_THE_SAVE)
    replicas.wait(lambda: "yearly" in {one.task for one, _ in replicas.repeats()}, "the repeat")
    assert {first for first, _ in replicas.repeats()} <= replicas.interrupted()


def test_a_kill_repeats_tasks_without_beat_sync_every(start):
    replicas = start(settings=OVERDUE + "app.conf.beat_sync_every = 0\n")
    replicas.kill()
    replicas.wait_for_ticks(2)
    assert {first for first, _ in replicas.repeats()} - replicas.interrupted()


def test_a_graceful_stop_repeats_tasks_with_a_file_for_each_replica(start):
    replicas = start(COMMAND.replace(SCHEDULE, "schedule-$REPLICA"))
    process, token = replicas.holder()
    process.terminate()
    replicas.wait_for_ticks(2, after_token=token)
    assert {"daily", "yearly"} <= {first.task for first, _ in replicas.repeats()}


def test_no_task_is_sent_twice_without_a_file(start):
    command = COMMAND.replace(f"--schedule {SCHEDULE}", quoted(PAGE, "--scheduler "))
    replicas = start(command, settings="")
    inject(replicas, rounds=1, seed=2)
    assert replicas.repeats() == []
    assert list(replicas.folder.glob("schedule*")) == []
