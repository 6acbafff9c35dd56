"""Three members with the recommended settings, their database, and one client."""

from __future__ import annotations

import asyncio
import contextlib
import uuid
from collections import Counter
from collections.abc import AsyncIterator

from bench.harness.databases import Store
from bench.harness.facts import cpu_s
from bench.harness.ports import free_ports
from bench.harness.processes import Members
from bench.persistence.capacity import app
from bench.persistence.capacity.journal import GrownJournal, order_id
from bench.persistence.database.sides import create_keys, server_cpu_s
from bench.persistence.database.workloads import PRODUCTION_MEMBERS, RECOMMENDED
from bench.persistence.timing import TIMEOUT_S, require
from bench.reporting.report import Metric
from node import Client
from node.settings.loader import flag_name

RECEIPTS_PER_ENTITY = 10
FIRST_WRITES = 2  # the second gives an entity its row of marks

# No call has these keys, so their checksums are never read. The index is rebuilt with the free
# space that random insertions would have left.
_COPY_RECEIPTS = f"""
ALTER TABLE tenure_journal_receipts DROP CONSTRAINT tenure_journal_receipts_pkey;
INSERT INTO tenure_journal_receipts
SELECT id, at_us + row_number() OVER (), checksum,
    substr(sha512(int8send(id + n)), 1, length(key)), digest, answer
FROM (SELECT * FROM tenure_journal_receipts LIMIT 1) r, tenure_journal_streams,
    generate_series(1, {RECEIPTS_PER_ENTITY}) n;
ALTER TABLE tenure_journal_receipts ADD PRIMARY KEY (stream, key) WITH (fillfactor = 70);
VACUUM ANALYZE tenure_journal_receipts;"""

Sample = tuple[Metric, float]


class Cluster:
    def __init__(self, store: Store, group: Members, client: Client, url: str) -> None:
        assert store.server is not None
        self.client = client
        self.url = url
        self.pids = [member.process.pid for member in group.members]
        self._group = group
        self._store = store
        self._server = store.server
        self._sales = client.entities(app.Sale)
        self._copies = 0
        self._sent: Counter[int] = Counter()
        self._highest: Counter[int] = Counter()

    async def write(self, number: int, items: int = app.SMALL_ITEMS) -> None:
        """Change or create one order, with a key of the caller's own."""
        ship = self._sales[order_id(number)].ship
        self._sent[number] += 1
        shipped = await ship.options(key=str(uuid.uuid4()), timeout_s=TIMEOUT_S)(number, items)
        self._highest[number] = max(self._highest[number], shipped)

    def check_writes(self) -> None:
        """Reject a run in which a write was lost or doubled."""
        for number, count in self._sent.items():
            copied = FIRST_WRITES if 0 < number < self._copies else 0
            require(f"the writes of order {number}", self._highest[number], copied + count)

    async def fill(self, entities: int) -> None:
        """Write the first order, and copy it and a receipt in SQL."""
        journal = GrownJournal(self._server, self._store.latest, entities, app.TYPE_NAME)
        journal.reserve_positions()
        for _ in range(FIRST_WRITES):
            await self.write(0)
        await asyncio.to_thread(journal.copy_first_order)
        await asyncio.to_thread(journal.ask, _COPY_RECEIPTS)
        self._copies = entities

    async def number(self, query: str) -> float:
        return await asyncio.to_thread(self._store.number, query)

    async def restart_checkpoints(self, every_s: float) -> None:
        """Make a checkpoint now, from which the server counts its intervals."""
        setting = f"ALTER SYSTEM SET checkpoint_timeout = {max(30, round(every_s))}"
        await asyncio.to_thread(self._server.ask, f"{setting}; SELECT pg_reload_conf(); CHECKPOINT")

    def checkpoints(self) -> int:
        """Count those that began on schedule. The view for this differs among server versions."""
        return (self._server.folder / "data/log").read_text().count("checkpoint starting: time")

    def failures(self) -> int:
        return sum(each.log().count("a journal request failed") for each in self._group.members)

    def members_cpu_s(self) -> list[float]:
        return [cpu_s(pid) for pid in self.pids]

    def database_cpu_s(self) -> float:
        return server_cpu_s(self._server.pid)


@contextlib.asynccontextmanager
async def running(store: Store, setup: str) -> AsyncIterator[Cluster]:
    """Start a cluster on a new database. `setup` names a function of `app`."""
    url = store.new_url()
    cluster_key, client_key = create_keys(store.directory)
    flags = ["--store", url, "--cluster-key", cluster_key]
    flags += [f"{flag_name(setting)}={value}" for setting, value in RECOMMENDED.items()]
    application = f"{app.__name__}:{setup}"
    directory = store.directory / store.latest
    directory.mkdir()
    with Members(directory) as group:
        for port in free_ports(PRODUCTION_MEMBERS):
            group.start(str(port), port=port, seeds=None, app=application, arguments=flags)
        group.wait_all_up(group.members)
        seeds = [member.address for member in group.members]
        async with Client(
            seeds=seeds, client_key=client_key, connect_timeout_s=TIMEOUT_S
        ) as client:
            cluster = Cluster(store, group, client, url)
            yield cluster
            cluster.check_writes()
