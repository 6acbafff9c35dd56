"""The table of what a deploy may change is right, in the rows that no feature's test covers."""

import pytest

from node.testkit import World
from tests.node.persistence.tenants import Releases
from tests.scenarios.jobs.repeats.releases import released

ORDER = """
class Declined(DomainError):
    pass

class Busy(Exception):
    pass

@dataclass
class Label:
    text: str

@dataclass
class Basket:
    cents: int = 0

def charge():
    raise Declined

def reserve():
    raise Busy

def print_label() -> Label:
    return Label("sent")

class Order(Entity[Basket], name="deploy-table"):
    @command
    def begin(self, cents: int) -> None:
        self.state.cents = cents
        self.ship.start("ship", cents)

    @job
    async def ship(self, run: Run, amount: int) -> str:
        try:
            await run.step("charge", charge)
        except Declined:
            await run.step("invoice", str)
        try:
            await run.step("reserve", reserve)
        except Busy:
            await run.step("order more", str)
        label = await run.step("label", print_label)
        await run.sleep("packing", 60)
        return f"{label.text} {amount} {self.state.cents}"

T = Order
"""
UNANNOTATED = ORDER.replace(" -> Label", "")
JOB_RENAMED = ORDER.replace("def ship", "def send").replace("self.ship", "self.send")
ERROR_RENAMED = ORDER.replace("Declined", "Refused")
# The old release, a change that parks its job, and a text whose replacement declares that change.
CHANGES = {
    "job": (ORDER, JOB_RENAMED, "@job", '@job(name="ship")'),
    "parameter": (ORDER, ORDER.replace("amount", "due"), "@job", '@job(former={"amount": "due"})'),
    "refusal": (ORDER, ERROR_RENAMED, "(DomainError)", '(DomainError, name="released.Declined")'),
    "exception": (ORDER, ORDER.replace("Busy", "Full"), "T = ", "Busy = Full\nT = "),
    "result": (UNANNOTATED, UNANNOTATED.replace("Label", "Tag"), "T = ", "Label = Tag\nT = "),
}


@pytest.fixture
def releases(tmp_path):
    with World(seed=1, nodes="a") as world:
        yield Releases(world, tmp_path)


def begin(releases, source):
    releases.deploy(source)
    releases.call("7", "begin", 500)
    releases.world.run_for(s=2)


def result(releases):
    world = releases.world
    world.skip(s=90)
    order = world.system().entities(releases.app.T)["7"]
    job = order.ship if hasattr(releases.app.T, "ship") else order.send
    return world.run(job.result("ship", timeout_s=5))


def test_the_classes_of_an_actor_its_state_and_an_annotated_result_may_be_renamed(releases):
    begin(releases, ORDER)
    releases.deploy(
        ORDER.replace("Order", "Sale").replace("Basket", "Cart").replace("Label", "Tag")
    )
    assert result(releases) == "sent 500 500"


@pytest.mark.parametrize("subject", CHANGES)
def test_a_rename_parks_the_job_until_it_is_declared(releases, subject, caplog, expect_warning):
    expect_warning("stored work is parked")
    old, new, undeclared, declared = CHANGES[subject]
    begin(releases, old)
    releases.deploy(new)
    releases.world.skip(s=90)
    assert "parked" in caplog.text
    releases.deploy(new.replace(undeclared, declared))
    assert result(releases) == "sent 500 500"


def test_a_renamed_wait_starts_again():
    def waiting_at(name):
        return lambda code: code.run.sleep(name, 600)

    with released(waiting_at("old")) as app:
        app.world.skip(s=400)
        app.deploy(waiting_at("new"))
        assert (app.finish(s=500), app.finish(s=200)) == ("", "done")


def test_a_step_that_is_renamed_while_it_runs_is_repeated():
    with released(lambda code: code.step("charge", takes_s=20)) as app:
        app.deploy("bill")
        assert (app.finish(), app.effects) == ("done", ["charge", "bill"])
