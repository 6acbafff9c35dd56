"""Count the Python calls of a coroutine in a world."""

from bench.persistence.database.counting import CallCounter


def calls(world, coroutine):
    counter = CallCounter()
    counter.switch(is_on=True)
    try:
        world.run(coroutine)
    finally:
        count = counter.switch(is_on=False)
    return count
