"""A stopped persistent actor is freed by reference counting, as a frozen heap requires."""

import gc

from node.persistence.instance.executor import PersistentExecutor
from tests.node.persistence.accounts import Deposit, Remind, account, ask


def cells():
    return sum(issubclass(type(each), PersistentExecutor) for each in gc.get_objects())


def run_and_stop(world, number):
    ref = account(world, name=f"account/{number}")
    ask(world, ref, Deposit(1))
    ask(world, ref, Remind("later", 1000.0))
    world[0].call(world.system(0).runtime.stop, ref)


def test_stopped_actors_leave_no_reference_cycle(world):
    gc.collect()
    before = cells()
    gc.disable()
    try:
        for number in range(10):
            run_and_stop(world, number)
        world.run_for(s=10)
        assert cells() <= before + 1  # the latest request may still refer to its actor
    finally:
        gc.enable()
