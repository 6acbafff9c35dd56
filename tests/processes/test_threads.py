"""Real threads on real members, through a rebalance and a partition."""

from collections import defaultdict
from contextlib import ExitStack
from itertools import pairwise

import pytest

from bench.harness.cluster import Cluster
from bench.harness.proxies import open_network
from tests.conftest import loop_name
from tests.processes.threads_app import DEVICES

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.linux("needs 127.0.1.*")]

TIMEOUT_S = 90.0


def threads_by_subject(path):
    """Return the times of each thread's effects, oldest thread first."""
    times = defaultdict(lambda: defaultdict(list))
    for line in path.read_text().split("\n")[:-1]:
        what, thread, at = line.split()
        times[what][thread].append(float(at))
    return {what: sorted(threads.values()) for what, threads in times.items()}


def test_threads_are_told_to_stop_before_their_successors_act(tmp_path):
    """I-1172."""
    effects = tmp_path / "effects"
    effects.touch()
    flags = [
        *("--app", "tests.processes.threads_app:setup"),
        *("--protection", "downing", "--journal", f"sqlite://{tmp_path}/journal.db"),
    ]

    def replaced():
        found = threads_by_subject(effects).items()
        return {what for what, threads in found if len(threads) > 1 and len(threads[-1]) >= 10}

    with ExitStack() as stack:
        network = open_network(stack, "proxies", 3)
        variables = {"EFFECTS": str(effects)}
        cluster = Cluster(
            tmp_path, network, flags, spare=2, loop=loop_name(), environment=variables
        )
        stack.enter_context(cluster)
        cluster.restarts = False
        cluster.poll_s = 0.2
        cluster.start_one(0)
        cluster.wait("all act", lambda: len(threads_by_subject(effects)) == DEVICES + 2, TIMEOUT_S)
        cluster.start_one(1)
        cluster.start_one(2)
        cluster.hosts = range(3)
        cluster.settle(TIMEOUT_S)
        cluster.wait("a rebalance", replaced, TIMEOUT_S)
        cluster.cut_apart([0], [1, 2])
        cluster.wait("all have moved", lambda: len(replaced()) == DEVICES + 2, TIMEOUT_S)

    overlaps = {
        what: older[-1] - newer[0]
        for what, threads in threads_by_subject(effects).items()
        for older, newer in pairwise(threads)
        if older[-1] >= newer[0]
    }
    assert overlaps == {}
