"""Code that looks right, and would otherwise fail silently or obscurely."""

import asyncio

import pytest

from node import Entity, Run, command, fail_fast, job
from node.actors.overload.waiting import FAILS_FAST
from node.testkit import World


class Order(Entity[int], name="hurried-order"):
    @command
    def add(self) -> None:
        self.state += 1

    @command
    def begin(self, how: str) -> None:
        self.pay.start("pay", how)

    @job
    async def pay(self, run: Run, how: str) -> None:
        add = self.context.entities(Order)["other"].add

        async def forget_call():
            add()

        match how:
            case "run.step":
                run.step("forgotten", add)
                await run.step("next", add)
            case "run.sleep":
                run.sleep("forgotten", 5)
            case "run.commit":
                run.commit(self.add.message())
            case "Order.add":
                await run.step("outer", forget_call)
            case "nothing":
                await run.gather(run.step("first", add), run.step("second", add))
                run.step("unwanted", add).close()
                self.task = asyncio.create_task(add.options(key=run.key)())


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
@pytest.mark.parametrize("how", ["run.step", "run.sleep", "run.commit", "Order.add", "nothing"])
def test_a_job_that_forgets_an_await_is_reported(how, caplog):
    with World(1, "a", setup=[Order]) as world:
        order = world.until_all_up().system("a").entities(Order)["one"]
        world.run(order.begin(how))
        world.run(order.pay.result("pay"))
    found = [
        each.getMessage() for each in caplog.records if "without awaiting" in each.getMessage()
    ]
    assert [text.partition("(")[0] for text in found] == (
        [] if how == "nothing" else [f"Order.pay has ended as done without awaiting {how}"]
    )


@pytest.mark.parametrize("has_stand_ins", [False, True])
def test_a_job_for_stand_ins_needs_a_class_that_has_them(has_stand_ins, caplog):
    class Mailer(Entity[int], name=f"hurried-mailer-{has_stand_ins:d}"):
        stand_in = has_stand_ins

        @job(stand_in=True)
        async def send(self, run: Run) -> None:
            pass

    with World(1, "a", setup=[Mailer]) as world:
        world.until_all_up()
    assert ("Mailer.send has stand_in=True" in caplog.text) != has_stand_ins


def test_an_option_of_the_host_in_the_class_statement_is_explained():
    with pytest.raises(TypeError, match=r"system\.host\(Customer, table='customers'\)"):

        class Customer(Entity[int], name="hurried-customer", table="customers"):
            pass

    with pytest.raises(TypeError, match="write stand_in = True in the body"):

        class Mailer(Entity[int], name="hurried-mailer", stand_in=True):
            pass


async def test_fail_fast_works_in_async_with_and_as_a_decorator():
    @fail_fast()
    def nested(depth):
        return nested(depth - 1) if depth else FAILS_FAST.get()

    async with fail_fast():
        assert FAILS_FAST.get()
    assert (nested(2), FAILS_FAST.get()) == (True, False)
