"""A member refuses an internal method from any program that connects as a client."""

import asyncio
import os
import sys

import pytest

from bench.harness.ports import free_port
from node import ActorSystem, Entity, command
from node.cli import main
from tests.compat import release

pytestmark = pytest.mark.slow

CLIENT = """
import sys
from node import BlockingClient, Entity, UnhandledMessageError, command

class Meter(Entity[int], name="compat-meter"):
    @command
    def tick(self) -> int: ...

with BlockingClient(seeds=[sys.argv[1]], cluster_key="cluster.key", connect_timeout_s=60) as client:
    try:
        client.entities(Meter)["1"].tick()
    except UnhandledMessageError as error:
        print(error)
"""


class Meter(Entity[int], name="compat-meter"):
    @command(internal=True)
    def tick(self) -> int:
        self.state += 1
        return self.state


@pytest.mark.parametrize("version", [release.LATEST, "this"])
async def test_even_from_one_with_the_cluster_key_and_another_declaration(version, tmp_path):
    async def output_of(*words):
        process = await asyncio.create_subprocess_exec(
            sys.executable,
            *words,
            cwd=tmp_path,
            env=os.environ | release.environment(source),
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.STDOUT,
        )
        return (await process.communicate())[0].decode()

    source = release.ROOT if version == "this" else release.extract(tmp_path, version)
    key, port = str(tmp_path / "cluster.key"), free_port()
    seed, journal = f"127.0.0.1:{port}", f"sqlite:{tmp_path}/journal.db"
    assert main(["keygen", "--cluster-key", key]) == 0
    async with ActorSystem(port=port, seeds=[seed], journal=journal, cluster_key=key) as system:
        system.host(Meter)
        meter = system.entities(Meter)["1"]
        assert await meter.tick() == 1
        ask = "ask", "compat-meter/1", "tick", "--seed", seed, "--cluster-key", key
        for words in (("-c", CLIENT, seed), ("-m", "node", *ask, "--timeout-s", "60")):
            assert "may not call compat-meter.tick" in await output_of(*words)
        assert await meter.tick() == 2
