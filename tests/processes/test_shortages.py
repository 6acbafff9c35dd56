"""A cluster recovers from shortages of descriptors, threads and processes by itself.

Each seed puts five shortages on a new cluster, so `--long --postgresql` runs 100. Set
`TENURE_TEST_SOURCE` to the directory of another checkout to run its members instead.
"""

import contextlib
import os
import random

import pytest

from bench.harness.processes import ROOT
from tests.conftest import loop_name
from tests.processes.shortages import Shortages
from tests.support.marks import seeds
from tests.support.servers.postgresql import PASSWORD, Postgresql

pytestmark = pytest.mark.linux("finds a supervisor's member in /proc")


@pytest.fixture(scope="module")
def server():
    with Postgresql(tcp=True) as started:
        yield started


def run_shortages(members, seed, store):
    source = os.environ.get("TENURE_TEST_SOURCE", ROOT)
    members.poll_s = 0.05
    cluster = Shortages(members, random.Random(seed), store, source, loop_name())
    with contextlib.closing(cluster):
        cluster.at_the_start()
        cluster.during_a_join()
        cluster.under_load()
        cluster.during_a_change_of_keys()
        cluster.during_a_restart()
        cluster.stop_one_without_threads()


@pytest.mark.parametrize("seed", seeds(ci=1, test_all=3, long=10))
def test_members_on_sqlite_recover(members, seed, tmp_path):
    run_shortages(members, seed, f"sqlite:{tmp_path}/store.db")


@pytest.mark.postgresql
@pytest.mark.parametrize("seed", seeds(ci=1, test_all=2, long=10))
def test_members_on_postgresql_recover(members, seed, tmp_path, server):
    (tmp_path / "password").write_text(PASSWORD)
    query = f"schema=shortage_{seed}&password_file={tmp_path}/password"
    run_shortages(members, 100 + seed, f"postgresql://app@127.0.0.1:{server.port}/app?{query}")
