"""Name a database so that every address of it gives the same name, and no copy does."""

from __future__ import annotations

import hashlib
import json
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from lease.connections.postgresql_client import PostgresqlClient

_SERVER_RUN = "pg_postmaster_start_time(), current_database()::text"


def fingerprint_of(*facts: object) -> str:
    """Return a short hash, which can be shown to any peer."""
    return hashlib.sha256(json.dumps(facts).encode()).hexdigest()[:16]


def file_fingerprint(path: Path) -> str:
    """Name a file by its device and inode; empty if it is missing. Raises OSError."""
    try:
        found = path.stat()
    except FileNotFoundError:
        return ""
    return fingerprint_of(found.st_dev, found.st_ino)


class PostgresqlFingerprint:
    """Names a schema and its database on the present run of their server."""

    def __init__(self, client: PostgresqlClient, schema: str) -> None:
        self._client = client
        self._schema = schema
        self._is_allowed = True  # each refused request would add an error to the server's log

    async def read(self, timeout_s: float) -> str:
        """Return "" if the role may not ask. Raises what the client does."""
        if not self._is_allowed:
            return ""
        await self._client.give_way()
        found = await self._client.ask_primary(_SERVER_RUN, timeout_s=timeout_s)
        if found is None:
            self._is_allowed = False
            return ""
        started_at, database = found
        return fingerprint_of(started_at.isoformat(), database, self._schema)
