"""Busy workers of three real members, with the recommended protection, through each fault."""

import pytest

from bench.workers.faults import FAULTS, worker_cluster

pytestmark = [pytest.mark.postgresql, pytest.mark.core, pytest.mark.linux("workers need Linux")]


def test_no_worker_acts_beside_a_successor_or_is_left_over(tmp_path, url):
    """I-1190."""
    with worker_cluster(tmp_path, url, "lan") as cluster:
        for fault in FAULTS:
            left = cluster.strike(fault, has_singleton=fault != "partition")
            assert (fault, cluster.acts.late, left) == (fault, 0, 0)
