"""A member refuses a client's call of an internal method, and nothing else changes."""

import json
import shlex
import uuid

import pytest

from node import (
    AskTimeoutError,
    Entity,
    JobNotFoundError,
    Singleton,
    UnhandledMessageError,
    command,
    job,
    message,
    query,
    ref_of,
)
from node.client.permissions import forbidden_in, needs_search
from node.client.protocol import JsonAsk, JsonCall
from node.services.feeds.topics import publication
from node.testkit import World
from tests.support.marks import slow_after_first

REFUSED = "refused: internal method from a client"


class Ledger:
    @command(internal=True)
    def credit(self, cents: int) -> int:
        self.state += cents
        return self.state

    @query
    def balance(self) -> int:
        return self.state


class Purse(Ledger, Entity[int], name="internal-purse"):
    @command
    async def earn(self) -> None:
        treasury = self.context.singleton(Treasury)
        await treasury.credit(1)
        self.outbox.send(treasury, treasury.credit.message(10))
        self.reminders.once("bonus", 1, self.credit.message(1))
        self.audit.start("audit")
        self.credit.inline(10)

    @job(internal=True)
    async def audit(self, run) -> str:
        await run.step("fee", run.commit, self.credit.message(100))
        return "secret"

    @query(internal=True)
    def pin(self) -> int:
        return 1234


class HostedPurse(Purse):
    @command
    def credit(self, cents: int) -> int:
        return super().credit.inline(cents)


class Treasury(Ledger, Singleton[int], name="internal-treasury"):
    stand_in = True


class Renamed(Purse, name="internal-renamed"):
    @command(former={"amount": "cents"})
    def credit(self, cents: int) -> int:
        return -1


class Opened(Purse, name="internal-opened"):
    @command(internal=False)
    def credit(self, cents: int) -> int:
        return cents

    @job(internal=False)
    async def audit(self, run) -> str:
        return "public"


class Closed(Opened, name="internal-closed"):
    @command(internal=True)
    def credit(self, cents: int) -> int:
        return -1

    @job(internal=True)
    async def audit(self, run) -> str:
        return "secret"


class HostedClosed(Closed):
    pass


Credit = type(Purse.credit.message(1))


@message("internal.envelope")
class Envelope:
    calls: list[Credit]


@pytest.fixture
def world():
    with World(1, "a b c", setup=[HostedPurse, Treasury, Renamed, Opened, HostedClosed]) as world:
        yield world.until_all_up()


def refusals(world):
    return sum(node.system.counters().get(REFUSED, 0) for node in world.running if node.system)


def assert_refused(world, call):
    with pytest.raises(UnhandledMessageError, match=r"may not call internal-.*internal=True"):
        world.run(call, node="web")


@pytest.mark.parametrize("gateway", slow_after_first(range(3)))
def test_every_way_of_a_client_is_refused_once(world, gateway):
    client = world.client("web", seeds=[world.addresses[gateway]])
    purse, credit = client.entities(Purse)["ann"], Purse.credit.message(5)
    ref = ref_of(purse)
    calls = [
        purse.credit(5),
        purse.credit.options(key="k")(5),
        purse.pin(),
        purse.audit.result("audit"),
        client.singleton(Treasury).credit(5),
        client.entities(Renamed)["ann"].credit(5),
        client.entities(Closed)["ann"].credit(5),
        ref.ask(credit),
        ref.send(credit),
        ref.ask(Envelope([credit])),
        ref.ask(JsonCall("credit", '{"cents": 5}', uuid.UUID(int=1).hex)),
        ref.ask(JsonAsk("internal-purse.credit", '{"cents": 5}')),
    ]
    for call in calls:
        assert_refused(world, call)

    async def tell():
        ref.tell(credit)

    world.run(tell(), node="web")
    world.run_for(s=5)
    assert world.run(purse.balance(), node="web") == 0
    assert refusals(world) == len(calls) + 1


def test_reminders_jobs_actors_and_members_can_call_it(world):
    client = world.client("web")
    world.run(client.entities(Purse)["ann"].earn(), node="web")
    world.run_for(s=5)
    assert world.run(client.singleton(Treasury).balance(), node="web") == 11
    for name in "abc":
        purse = world.system(name).entities(Purse)["ann"]
        assert world.run(purse.credit(0), node=name) == 111
        assert world.run(purse.audit.result("audit"), node=name) == "secret"
    assert refusals(world) == 0


@pytest.mark.slow
def test_a_stand_in_does_not_answer_it(world):
    world.run_for(s=3)
    treasury = world.client("web").singleton(Treasury)
    world.run(treasury.balance(), node="web")
    world.crash("a", silent=True)
    # The first copy went to the lost member, so the caller cannot know that it was refused.
    with pytest.raises(AskTimeoutError, match="internal=True"):
        world.run(treasury.credit.options(timeout_s=2)(5), node="web")
    assert_refused(world, treasury.credit(5))
    assert world.run(treasury.balance.options(timeout_s=2)(), node="web") == 0


def test_an_override_can_open_it_and_the_open_call_of_a_base_does_not_reach_it(world):
    client = world.client("web")
    assert world.run(client.entities(Opened)["ann"].credit(5), node="web") == 5
    closed = client.entities(Closed)["ann"]
    world.run(closed.earn(), node="web")
    world.run_for(s=5)
    with pytest.raises(UnhandledMessageError):
        world.run(ref_of(closed).ask(Opened.credit.message(5)), node="web")
    result = Opened._tenure_methods["audit"].result("audit")
    with pytest.raises(JobNotFoundError):
        world.run(ref_of(closed).ask(result), node="web")


def test_the_methods_that_a_client_is_offered_are_not_internal(world):
    ref = ref_of(world.client("web").entities(Purse)["ann"])
    with pytest.raises(UnhandledMessageError, match=r"methods: balance, earn$"):
        world.run(ref.ask(JsonCall("credt", "{}", "k")), node="web")


def test_the_name_of_an_open_job_is_answered_with_the_way_to_its_result(world):
    opened = world.client("web").entities(Opened)["ann"]
    world.run(opened.earn(), node="web")
    with pytest.raises(UnhandledMessageError, match="is a job") as refusal:
        world.run(ref_of(opened).ask(JsonCall("audit", "{}", "k")), node="web")
    name, fields = shlex.split(str(refusal.value).partition("ask for ")[2])
    advised = ref_of(opened).ask(JsonAsk(name, fields.replace("KEY", "audit")))
    result = world.run(opened.audit.result("audit"), node="web")
    assert json.loads(world.run(advised, node="web")) == result


def test_a_topic_does_not_carry_it():
    assert forbidden_in(publication(Purse.credit.message(5))) == "internal-purse.credit"


def test_other_methods_are_not_searched():
    assert not needs_search(type(Purse.earn.message()))


def test_an_implementation_cannot_differ_from_what_other_members_enforce():
    with pytest.raises(TypeError, match="declare options in the base class"):

        class Stricter(Purse):
            @query(internal=True)
            def balance(self) -> int:
                return 0


def test_invalid_declarations():
    def method(self) -> None: ...

    with pytest.raises(TypeError, match="internal='no'"):
        command(internal="no")(method)
    with pytest.raises(TypeError, match="takes no internal="):
        job(Envelope, internal=True)
