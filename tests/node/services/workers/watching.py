"""Wait for the processes of `functions.py`."""

from tests.node.services.workers.functions import is_alive, pids_in
from tests.support.waiting import block_until, until


async def begun(folder):
    await until(lambda: pids_in(folder), "the call begins")
    return pids_in(folder)


def living(pids):
    return list(filter(is_alive, pids))


def block_until_dead(pids):
    """The event loop does not run meanwhile, so it cannot be what kills them."""
    assert pids
    block_until(lambda: not living(pids), f"{pids} are dead")
