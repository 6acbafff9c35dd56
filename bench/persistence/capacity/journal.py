"""A PostgreSQL journal that grows by copies of one order."""

from __future__ import annotations

from typing import TYPE_CHECKING

from node.journal.rows import type_id

if TYPE_CHECKING:
    from tests.support.servers.postgresql import Postgresql

CLUSTER = "tenure"
ID_DIGITS = 9
COPIES_PER_REQUEST = 100_000

# A checksum covers the lowest 32 bits of its stream's number, so it is valid for these copies.
_COPY = f"""
CREATE TEMPORARY TABLE copies AS
SELECT n, id AS original, id + (n::bigint << 32) AS copy, lpad(n::text, {ID_DIGITS}, '0') AS label
FROM tenure_journal_streams, generate_series(:first, :last) n
WHERE type = :type AND entity_id = :'original';
INSERT INTO tenure_journal_streams
SELECT copy, type, epoch, version, seq, erased, erased_by, label::bytea
FROM copies JOIN tenure_journal_streams ON id = original;
INSERT INTO tenure_journal_events SELECT copy, seq, kind, checksum, data
FROM copies JOIN tenure_journal_events ON stream = original;
INSERT INTO tenure_journal_values SELECT copy, checksum, key, data
FROM copies, LATERAL (SELECT * FROM tenure_journal_values WHERE stream = original ORDER BY key) v;
INSERT INTO tenure_journal_marks SELECT copy, superseded, released, 0, false, false
FROM copies JOIN tenure_journal_marks ON stream = original;
INSERT INTO tenure_journal_batches (type, position, count, streams, firsts, lasts)
SELECT :type, n, 1, ARRAY[copy], ARRAY[seq], ARRAY[seq]
FROM copies JOIN tenure_journal_events ON stream = original;"""

# A compaction has just passed the copies, as it would have passed real orders.
_SETTLE = """
INSERT INTO tenure_journal_sweeps (type, garbage, at_us, horizon, reached, newest, kept, supersedes)
SELECT id, 0, extract(epoch FROM now()) * 1e6, position, position, position, :count, true
FROM tenure_journal_types WHERE id = :type
ON CONFLICT (type) DO UPDATE SET kept = excluded.kept;
VACUUM ANALYZE;"""


def order_id(number: int) -> str:
    return f"{number:0{ID_DIGITS}}"


class GrownJournal:
    """A database for the orders 0 to `size - 1`."""

    def __init__(self, server: Postgresql, name: str, size: int, type_name: str) -> None:
        self.name = name
        self.size = size
        self._server = server
        self._type_name = type_name
        self._type = type_id(CLUSTER, type_name)

    def reserve_positions(self) -> None:
        """Leave room for the copies before the first order, so that the table has read them."""
        row = f"{self._type}, '{CLUSTER}', '{self._type_name}', {self.size}"
        self.ask(f"INSERT INTO tenure_journal_types VALUES ({row})")

    def copy_first_order(self) -> None:
        """Add the other orders while none is in use. They have no receipts, as after a day."""
        for first in range(1, self.size, COPIES_PER_REQUEST):
            last = min(first + COPIES_PER_REQUEST, self.size) - 1
            self.ask(_COPY, type=self._type, original=order_id(0), first=first, last=last)
        self.ask(_SETTLE, type=self._type, count=self.size)

    def ask(self, sql: str, **variables: object) -> list[str]:
        return self._server.ask(f"\\connect {self.name}\n{sql}", **variables)
