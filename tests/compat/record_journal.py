"""Write a journal on SQLite and on PostgreSQL through real actors, for `record.py`."""

from __future__ import annotations

import asyncio
import re
import sqlite3
import tempfile
from contextlib import closing

from node import ActorSystem
from tests.compat.journal_app import CLUSTER, KEYED, STREAM, Archive, Note, Remind

SCHEMA = "journal_format_1"


async def write(url):
    async with ActorSystem(journal=url, cluster_name=CLUSTER) as system:
        archive = system.spawn(Archive, persistence_id=STREAM)
        await archive.ask(KEYED[0], 60)
        await archive.ask(KEYED[1], 60)
        await system.journal.read("archive")  # on PostgreSQL, only these events get a position
        archive.tell(KEYED[2])
        await archive.ask(Note(None, "after the snapshot"), 60)
        await archive.ask(Remind(), 60)
        erased = system.spawn(Archive, persistence_id="erased")
        await erased.ask(Note(None, "forgotten"), 60)
        await system.journal.erase("erased")


def record(server, directory):
    with tempfile.TemporaryDirectory() as folder:
        asyncio.run(write(f"sqlite://{folder}/journal.db"))
        copy_sqlite(f"{folder}/journal.db", directory / "journal.sqlite")
    asyncio.run(write(server.url(f"schema={SCHEMA}")))
    dump(server, SCHEMA, directory / "postgresql.sql")


def copy_sqlite(source, target):
    with closing(sqlite3.connect(source)) as database:
        database.execute("VACUUM INTO ?", [str(target)])


def dump(server, schema, path):
    # Older versions of psql lack \restrict.
    text = re.sub(r"(?m)^(\\(un)?restrict |--).*\n", "", server.dump(schema))
    path.write_text(re.sub(r"\n{3,}", "\n\n", text).strip() + "\n")


def restore(server, schema, path):
    """Replace `schema` with a dump of it, and return its URL."""
    server.ask(f"\\connect app\nDROP SCHEMA IF EXISTS {schema} CASCADE;\n{path.read_text()}")
    return server.url(f"schema={schema}")
