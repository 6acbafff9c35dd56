"""Release 0.3 knows no maps. It keeps their entries, and its erasure deletes them."""

import asyncio
import os
import subprocess
import sys

import pytest

from tests.compat import release
from tests.node.persistence.notebooks import FILL, FILLED, See
from tests.node.persistence.state.maps.test_stored_maps import session

PROGRAM = """
import asyncio, sys
import node

assert not hasattr(node, "DurableMap")

@node.message("add")
class Add(node.Ask[None]):
    pass

class Notebook(node.DurableActor[int]):
    @node.on(Add)
    def add(self, _):
        self.state += 1

async def main():
    async with node.ActorSystem(journal=sys.argv[1]) as system:
        await system.spawn(Notebook, persistence_id="notebook/a").ask(Add(), 60)

asyncio.run(main())
"""


@pytest.mark.slow
async def test_a_map_outlasts_a_rollback_but_not_an_erasure(tmp_path):
    async def run_release(*arguments):
        command = [sys.executable, *arguments]
        await asyncio.to_thread(subprocess.run, command, env=variables, check=True, timeout=120)

    url = f"sqlite://{tmp_path}/journal.db"
    variables = os.environ | release.environment(release.extract(tmp_path, "0.3"))
    await session(url, FILL)
    await run_release("-c", PROGRAM, url)
    assert await session(url, See()) == [1, FILLED[1]]
    await run_release("-m", "node", "journal", "erase", "notebook/a", "--yes", "--journal", url)
    assert await session(url, See()) == [0, {}]
