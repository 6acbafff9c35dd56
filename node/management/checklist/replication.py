"""Ask PostgreSQL whether a crash or a failover can lose confirmed writes. It changes no data.

Every role sees the settings, the slots, and the name of each row in `pg_stat_replication`. That is
enough to find a fault. Only `pg_read_all_stats` shows whether a standby really confirms commits.
"""

import asyncio
import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from lease.connections.postgresql_dsn import Dsn, is_postgresql, parse_dsn
from node.management.checklist.postgresql import Session, session
from node.management.checklist.rules import Deployment, Finding, observe, worst

CONFIRM_S = 5.0
POLL_S = 0.1

Row = Mapping[str, Any]

# An idle slot may be a standby that is away.
_SERVER = r"""
SELECT current_setting('fsync') AS fsync,
       current_setting('synchronous_commit') AS commits,
       current_setting('synchronous_standby_names') AS names,
       EXISTS (SELECT FROM pg_replication_slots
               WHERE slot_type = 'physical' AND NOT active) AS has_idle_slot,
       (SELECT min(relname::text) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
        WHERE nspname = $1::text AND relname LIKE 'tenure\_%' AND relkind = 'r'
          AND relpersistence = 'u') AS unlogged
"""
# Logical subscribers and WAL archivers can confirm commits, but cannot be promoted. An archiver
# replays nothing, whatever its name. A base backup does neither.
_RECEIVERS = """
SELECT application_name AS name, host(client_addr) AS address, sync_state,
       (flush_lsn - '0/0')::bigint AS flushed,
       application_name <> 'pg_receivewal'
           AND NOT (write_lsn IS NOT NULL AND replay_lsn IS NULL)
           AND NOT EXISTS (SELECT FROM pg_replication_slots
                           WHERE active_pid = pid AND slot_type = 'logical') AS is_standby
FROM pg_stat_replication
WHERE application_name <> 'pg_basebackup' AND state IS DISTINCT FROM 'backup' ORDER BY 1, 2
"""
# A transaction id makes the server write a commit record, which this session does not wait for.
_EMPTY_COMMIT = """
SELECT (pg_current_wal_insert_lsn() - '0/0')::bigint AS position, txid_current(),
       set_config('synchronous_commit', 'off', true)
"""
_COUNTED = re.compile(r"\s*(?:(?:FIRST|ANY)\s+)?(\d+)\s*\((.*)\)\s*", re.IGNORECASE | re.DOTALL)
_NAME = re.compile(r'"((?:[^"]|"")*)"|([^\s,]+)')


class Required(NamedTuple):
    """The value of `synchronous_standby_names`: a commit waits for `number` of `names`."""

    number: int
    names: frozenset[str]

    @classmethod
    def parse(cls, text: str) -> Required:
        """Read a value that the server has accepted."""
        counted = _COUNTED.fullmatch(text)
        listed = _NAME.findall(counted[2] if counted else text)
        names = frozenset((bare or quoted.replace('""', '"')).lower() for quoted, bare in listed)
        return cls(int(counted[1]) if counted else 1, names)

    def lists(self, name: str) -> bool:
        """Return whether a receiver with this `application_name` can be synchronous."""
        return not self.names.isdisjoint({"*", name.lower()})


async def check_replication(deployment: Deployment) -> Finding:
    """Check the databases of the leases and the journal. One that cannot be asked fails."""
    settings = deployment.settings
    urls = (settings.lease or "", settings.journal if deployment.uses_journal else "")
    chosen = [url for url in dict.fromkeys(urls) if is_postgresql(url.partition(":")[0])]
    if not chosen:
        return Finding("skipped", "no store is PostgreSQL")
    return worst(await asyncio.gather(*(observe(url, _check(url)) for url in chosen)))


async def _check(url: str) -> Finding:
    dsn = parse_dsn(url)
    async with session(dsn) as server:
        status, explain = await _ask(server, dsn)
    return Finding(status, f"{dsn.identity} {explain}")


async def _ask(server: Session, dsn: Dsn) -> Finding:
    (facts,) = await server.rows(_SERVER, dsn.schema)
    if facts["fsync"] != "on":
        return Finding(
            "failed",
            "has fsync=off, so a crash loses confirmed writes, unless its provider makes commits "
            "durable below PostgreSQL: turn it on, or pass --ignore replication if the provider "
            "promises that",
        )
    if facts["unlogged"]:
        text = f"empties the unlogged table {facts['unlogged']} in a crash: ALTER it to SET LOGGED"
        return Finding("failed", text)
    receivers = await server.rows(_RECEIVERS)
    has_standby = (
        any(each["is_standby"] for each in receivers)
        or facts["has_idle_slot"]
        or len(dsn.hosts) > 1
    )
    if not facts["names"]:
        if not has_standby:
            return Finding("ok", "has fsync on, and shows no standby")
        return Finding(
            "failed",
            "has an asynchronous standby, whose promotion loses confirmed writes: set "
            "synchronous_standby_names, or pass --ignore replication if it is never promoted",
        )
    required = Required.parse(facts["names"])
    listed = [each for each in receivers if required.lists(each["name"])]
    if len(listed) < required.number:
        return _commits_wait(required, len(listed), "connected")
    others = [each for each in listed if not each["is_standby"]]
    if has_standby and len(others) >= required.number:
        return Finding(
            "failed",
            f"lets {_named(others)}, which cannot be promoted, confirm commits in place of a "
            f"standby: list only standbys in synchronous_standby_names",
        )
    # The stores raise `off` and `local` to `on`, and keep the other values.
    if facts["commits"] == "remote_write":
        return Finding(
            "failed",
            "has synchronous_commit=remote_write for this role, so a standby that loses power "
            "loses confirmed writes: set it to on",
        )
    if any(each["sync_state"] is None for each in listed):
        return Finding(
            "skipped",
            "does not show this role whether its standbys confirm commits: grant it "
            "pg_read_all_stats",
        )
    return await _watch_commit(server, required)


async def _watch_commit(server: Session, required: Required) -> Finding:
    """A standby that hangs or is cut off still shows as synchronous until `wal_sender_timeout`."""
    (commit,) = await server.rows(_EMPTY_COMMIT)
    loop = asyncio.get_running_loop()
    until = loop.time() + CONFIRM_S
    while True:
        receivers = await server.rows(_RECEIVERS)
        synchronous = [each for each in receivers if each["sync_state"] in ("sync", "quorum")]
        confirmed = [each for each in synchronous if each["flushed"] > commit["position"]]
        if len(confirmed) >= required.number:
            break
        if loop.time() > until:
            return _commits_wait(required, len(confirmed), f"answering within {CONFIRM_S:g} s")
        await asyncio.sleep(POLL_S)
    text = f"had a commit confirmed by {_named(confirmed)}"
    if behind := [each for each in receivers if each["is_standby"] and each not in synchronous]:
        text += f", but does not wait for {_named(behind)}"
    return Finding("ok", f"{text}; promote only a standby that has every confirmed write")


def _commits_wait(required: Required, found: int, how: str) -> Finding:
    count = f"only {found} of {required.number} synchronous standbys"
    return Finding(
        "failed",
        f"has {count if found else 'no synchronous standby'} {how}, so commits wait: start or "
        f"repair one that synchronous_standby_names lists",
    )


def _named(receivers: Sequence[Row]) -> str:
    return ", ".join(
        repr(each["name"]) + (f" at {each['address']}" if each["address"] else "")
        for each in receivers
    )
