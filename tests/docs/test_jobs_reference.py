"""The examples of docs/jobs-reference.md run."""

from collections import Counter
from itertools import pairwise

import pytest

from node import Entity, JobEnded, Jobs, Outbox, Run, command, job, on
from node.testkit import World
from tests.docs.pages import load, markers, section
from tests.scenarios.persistence.limits.scene import Scene, named

PAGE = "docs/jobs-reference.md"


def test_every_example_is_covered():
    assert markers(PAGE, "python") == ["two-rates"]


@pytest.mark.slow
@pytest.mark.core
def test_both_rates_hold_behind_a_backlog_and_through_retries(expect_warning):
    expect_warning("ConnectionError")
    scene = Scene(lambda _, run, task: example.post(run, task.name.partition("/")[0], task.name))
    example = load(PAGE, "two-rates")
    example.send_message = lambda _channel, text: scene.service(text, 0.1)
    with scene:
        scene.failures.update({"news/1": 3, "news/2": 1})
        scene.send("begin", *named("other", 40))
        scene.send("begin", *named("news/", 5))
        scene.until(lambda: len(scene.ends) == 45, 25)
        news = [each.start for each in scene.calls if each.name.startswith("news")]
        assert min(later - earlier for earlier, later in pairwise(news)) >= 1
        assert scene.most_starts(0.95) == 10


@pytest.mark.parametrize(("broken", "outcome"), [(None, "done"), (42, "failed")])
def test_an_upload_that_advances_gets_its_attempts_back(broken, outcome, expect_warning):
    expect_warning("ConnectionError")
    tries = Counter()
    outcomes = []

    def upload(number):
        tries[number] += 1
        if number == broken or (number % 10 == 0 and tries[number] == 1):
            raise ConnectionError

    class Uploader(Entity[None], name=f"uploader-{outcome}"):
        @command
        def begin(self) -> None:
            self.send.start("files")

        @job(attempts=3)
        async def send(self, run: Run) -> None:
            for number in range(100):
                await run.step(str(number), upload, number)

        @on(JobEnded)
        def ended(self, ended: JobEnded) -> None:
            outcomes.append(ended.outcome)

    with World(1, "a", setup=[Uploader]) as world:
        world.run(world.until_all_up().system("a").entities(Uploader)["x"].begin())
        world.skip(s=300)
    assert outcomes == [outcome]
    assert tries[42] == (3 if broken else 1)


def test_the_order_of_the_guide_survives_an_outage_of_ten_minutes(expect_warning):
    expect_warning("ConnectionError")
    guide = load("docs/jobs.md", "order")

    async def charge(cents, key):
        if world.now < 600:
            raise ConnectionError

    with World(1, "a", setup=lambda system: system.host(guide.Order, charge)) as world:
        order = world.until_all_up().system("a").entities(guide.Order)["7"]
        world.run(order.pay(500))
        world.skip(s=700)
        assert world.run(order.status()) == "paid"


def test_the_reference_lists_every_member():
    reference = section(PAGE, "Reference")
    for owner, cls in (("jobs", Jobs), ("outbox", Outbox), ("run", Run)):
        assert [n for n in dir(cls) if n[0] != "_" and f"`{owner}.{n}" not in reference] == []
