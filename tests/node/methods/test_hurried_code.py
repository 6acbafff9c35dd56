"""Code that looks right, and would otherwise fail silently or obscurely."""

import pytest

from node import Entity, Run, fail_fast, job
from node.actors.overload.waiting import FAILS_FAST
from node.testkit import World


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
