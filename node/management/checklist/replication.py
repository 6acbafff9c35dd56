"""Ask PostgreSQL whether a crash or a failover can lose confirmed writes. It changes nothing."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from typing import Any

from lease.postgresql_client import PostgresqlClient
from lease.postgresql_dsn import Dsn, is_postgresql, parse_dsn
from lease.postgresql_schema import Schema
from node.management.checklist.rules import Deployment, Finding

TIMEOUT_S = 15.0

_NO_TABLES = Schema(component="check", version=1, tables="", procedures={})
# Every role sees the rows of pg_stat_replication, but `sync_state` is NULL without pg_monitor.
# Logical subscribers and backups are never promoted. An idle slot may be a standby that is away.
_QUERY = """
SELECT current_setting('fsync') AS fsync,
       current_setting('synchronous_standby_names') AS names,
       ARRAY(SELECT sync_state FROM pg_stat_replication
             WHERE application_name NOT IN ('pg_basebackup', 'pg_receivewal')
               AND NOT EXISTS (SELECT FROM pg_replication_slots
                               WHERE active_pid = pid AND slot_type = 'logical')) AS standbys,
       EXISTS (SELECT FROM pg_replication_slots
               WHERE slot_type = 'physical' AND NOT active) AS has_idle_slot
"""


async def check_replication(deployment: Deployment) -> Finding:
    """Check the databases of the leases and the journal. One that cannot be asked fails."""
    settings = deployment.settings
    urls = (settings.lease or "", settings.journal if deployment.uses_journal else "")
    dsns = [parse_dsn(url) for url in dict.fromkeys(urls) if is_postgresql(url.partition(":")[0])]
    if not dsns:
        return Finding("skipped", "no store is PostgreSQL")
    found = await asyncio.gather(*map(_check, dsns))
    return Finding(
        "ok" if all(each.status == "ok" for each in found) else "failed",
        "; ".join(f"{dsn.identity} {each.explain}" for dsn, each in zip(dsns, found, strict=True)),
    )


async def _check(dsn: Dsn) -> Finding:
    client = PostgresqlClient(dsn, _NO_TABLES, ConnectionError)
    try:
        async with asyncio.timeout(TIMEOUT_S):
            connection = await client.connection()
            row = await (await connection.prepare(_QUERY, name="")).fetchrow()
    except Exception as error:  # noqa: BLE001 - asyncpg's errors have no common base class
        why = f"{type(error).__name__}: {error}" if str(error) else f"no reply in {TIMEOUT_S:g} s"
        remedy = "correct its URL and password, or pass --ignore replication"
        return Finding("failed", f"cannot be checked: {remedy} ({why})")
    finally:
        await client.close()
    return _judge(row, lists_standby=len(dsn.hosts) > 1)


def _judge(row: Mapping[str, Any], *, lists_standby: bool) -> Finding:
    standbys = row["standbys"]
    if row["fsync"] != "on":
        return Finding("failed", "has fsync=off, so a crash loses confirmed writes: turn it on")
    if not row["names"]:
        if not (standbys or row["has_idle_slot"] or lists_standby):
            return Finding("ok", "shows no standby")
        return Finding(
            "failed",
            "has an asynchronous standby, whose promotion loses confirmed writes: set "
            "synchronous_standby_names, or pass --ignore replication if it is never promoted",
        )
    if all(state == "async" for state in standbys):
        return Finding(
            "failed",
            "has no synchronous standby connected, so commits wait: start one that "
            "synchronous_standby_names lists",
        )
    return Finding("ok", "commits synchronously; promote only a standby that was synchronous")
