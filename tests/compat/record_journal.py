"""Write the files in `journal-1/` through real actors: `python -m tests.compat.record_journal`.

This needs PostgreSQL. The files are checked in and must not change, so the script refuses to
overwrite them. A later journal format gets a directory of its own.
"""

from __future__ import annotations

import asyncio
import re
import sqlite3
import tempfile
from contextlib import closing
from pathlib import Path

from node import ActorSystem
from node.journal.store import FORMAT
from tests.compat.journal_app import CLUSTER, KEYED, STREAM, Archive, Note, Remind
from tests.support.servers.postgresql import Postgresql

DATA = Path(__file__).with_name("journal-1")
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


def main():
    assert FORMAT == 1
    DATA.mkdir()
    with tempfile.TemporaryDirectory() as folder:
        asyncio.run(write(f"sqlite://{folder}/journal.db"))
        with closing(sqlite3.connect(f"{folder}/journal.db")) as database:
            database.execute("VACUUM INTO ?", [str(DATA / "journal.sqlite")])
    with Postgresql(tcp=True) as server:
        asyncio.run(write(server.url(f"schema={SCHEMA}")))
        # Older versions of psql lack \restrict.
        dump = re.sub(r"(?m)^(\\(un)?restrict |--).*\n", "", server.dump(SCHEMA))
        (DATA / "postgresql.sql").write_text(re.sub(r"\n{3,}", "\n\n", dump).strip() + "\n")


if __name__ == "__main__":
    main()
