"""The environment of a client, which needs none of a member's listeners."""

import asyncio
import random
from collections.abc import Callable

from lease.host_clock import boot_time_s
from node.control.environment.interface import ClientEnvironment
from node.network.zeromq.client_socket import ClientSockets


def client_environment(loop: asyncio.AbstractEventLoop) -> ClientEnvironment:
    """Return the environment of a client on `loop`. A simulated loop supplies its own, so that an
    application's `Client(…)` runs in a `World` unchanged."""
    simulated: Callable[[], ClientEnvironment] | None = getattr(loop, "client_environment", None)
    if simulated is not None:
        return simulated()
    return ClientEnvironment(boot_time_s, random.Random(), lambda: ClientSockets(loop))
