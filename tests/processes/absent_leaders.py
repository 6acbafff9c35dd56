"""A leader that works, and two that do not."""

import math

from node import Actor
from tests.support.leaders import Hanging, Poller


def setup(system):
    start = system.cluster.singleton.start
    start(type_name="scheduler", actor=Actor)
    # Without a lease, the TTL neither delays their failovers nor their reports.
    start(type_name="importer", actor=Hanging, lease=False)
    start(type_name="poller", actor=Poller, args=(1.0, math.inf, []), lease=False)
