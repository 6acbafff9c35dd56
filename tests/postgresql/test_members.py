"""Real member processes and the command line on a PostgreSQL store."""

from __future__ import annotations

import asyncio
import json
import os
import signal
import subprocess
import sys

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import ROOT, Members
from examples.carts import AddItem, Cart
from node import ActorSystem
from node.entity_stores.urls import entity_store_of
from node.system.history import boottime_s
from tests.conftest import loop_name
from tests.postgresql.requests import PATIENCE_S
from tests.processes.outputs import ask
from tests.processes.supervision import Supervised

pytestmark = pytest.mark.postgresql

TTL_S = 12.0


def test_a_singleton_fails_over_after_its_ttl(url, server, schema, tmp_path):
    flags = ("--cluster-name=shop", "--lease", url, "--lease-ttl-s", str(TTL_S))
    with Members(tmp_path, loop=loop_name()) as members:
        three = members.start_three(http=True, arguments=flags)
        members.wait_all_up(three)
        members.wait(
            "an agreed view",
            lambda: all(ask(one, "/cluster")["downing"]["agreed_members"] == 3 for one in three),
        )
        host = members.host_of("counter")
        (before,) = ask(host, "/leases")
        assert before["store"] == f"postgresql://localhost:{server.port}/app?schema={schema}"
        killed_s = members.end(host, signal.SIGKILL)
        (started,) = members.host_of("counter", but=[host]).seen("started", singleton="counter")
        # The last renewal is up to a third of the ttl old, or older if the host was stalled.
        assert started.at_s - killed_s > TTL_S / 3
        assert int(started.token) > int(before["token"])
        shown = subprocess.run(
            [sys.executable, "-m", "lease", "show", url, before["name"], "--json"],
            capture_output=True, text=True, timeout=60, check=True,
        ).stdout  # fmt: skip
        assert str(json.loads(shown)["token"]) == started.token
        assert "s3cret" not in shown + "".join(member.log() for member in three)


def test_the_crash_guard_releases_a_lease_through_pgbouncer(pooled_url, tmp_path):
    flags = ("--cluster-name=shop", "--lease", pooled_url, "--lease-ttl-s", "300")
    three = Supervised(tmp_path, 3, *flags)
    try:
        host = three.until_up()
        three.wait("the first start", lambda: three.events(0, "started"))
        killed_s = boottime_s()
        os.kill(three.pid(host), signal.SIGKILL)
        _, successor = three.wait("a takeover", lambda: three.events(killed_s, "started")[0])
        assert successor != host
    finally:
        three.end()
    assert "s3cret" not in three.log.read_text()


async def test_a_remembered_entity_starts_in_a_new_cluster_without_a_message(url, open_store):
    started = asyncio.Queue()

    class Reporting(Cart):
        def __init__(self, cart_id):
            super().__init__(cart_id)
            started.put_nowait(cart_id)

    store = open_store(url, entity_store_of)
    for is_first in (True, False):
        port = free_port()
        async with ActorSystem(port=port, seeds=[f"127.0.0.1:{port}"]) as system:
            carts = system.cluster.sharding.start(
                type_name="cart", actor=Reporting, shard_count=1, remember=url
            )
            async with asyncio.timeout(PATIENCE_S):
                if is_first:
                    carts.tell(AddItem("c-1", "book"))
                assert await started.get() == "c-1"
                while not await store.load("cart", 0):
                    await asyncio.sleep(0.02)


@pytest.mark.linux("reads the CPU clock of another process")
def test_the_recovery_benchmark_sees_the_coordinators_move(tmp_path):
    result = tmp_path / "result.json"
    flags = ["--quick", "--faults", "lost-member", "--json", result]
    command = [sys.executable, "-m", "bench", "recovery", *flags]
    subprocess.run(command, cwd=ROOT, check=True, timeout=500)
    values = {row["metric"]: row["median"] for row in json.loads(result.read_text())["rows"]}
    assert values["lost-member.coordinators"] > 0
