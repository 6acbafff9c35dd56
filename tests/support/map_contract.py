"""Tests of maps for every database. A test file imports them, and defines the fixture `url`."""

import asyncio
import json

import pytest

from node import ActorSystem
from node.cli import journal
from tests.node.persistence.notebooks import FILL, FILLED, Do, Notebook, See, notebook
from tests.support.waiting import PATIENCE_S


async def session(url, *messages, cls=Notebook):
    """Send messages to a new system, and return the last reply."""
    async with ActorSystem(journal=url) as system:
        ref = system.spawn(cls, persistence_id="notebook/a")
        return [await ref.ask(each, 4 * PATIENCE_S) for each in messages][-1]


@pytest.mark.slow
async def test_a_map_holds_100_000_entries_and_64_mib(url):
    cls = notebook(int, bytes)
    fill = "for n in range({}, 100_000, 100): self.lines[n] = n.to_bytes(4) * 168"
    await session(url, *(Do(fill.format(first)) for first in range(100)), cls=cls)
    check = Do("assert self.lines.range() == [(n, n.to_bytes(4) * 168) for n in range(100_000)]")
    await session(url, check, Do("self.lines.clear(); self.lines[7] = b''"), cls=cls)
    assert await session(url, See("dict(self.lines)"), cls=cls) == {7: b""}


async def test_the_commands_copy_print_and_erase_a_map(url, tmp_path, capsys):
    async def run(*arguments):
        capsys.readouterr()
        assert await asyncio.to_thread(journal.main, arguments, {}) == 0
        return [json.loads(line) for line in capsys.readouterr().out.splitlines()]

    source = f"sqlite://{tmp_path}/source.db"
    await session(source, FILL)
    await run("copy", source, url)
    assert await session(url, See()) == FILLED
    await session(url, Do("del self.lines[1]"))
    stream = "notebook/a", "--journal", url
    assert await run("entries", *stream) == [{"key": 2, "value": {"text": "b", "tags": []}}]
    await run("erase", *stream, "--yes")
    assert await run("entries", *stream) == []
    assert await session(url, See()) == [0, {}]
