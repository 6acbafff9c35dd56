"""Ask PostgreSQL whether it admits all members, and whether other roles may change their tables.

Both checks are skipped if the database cannot be asked, because its store's own check then fails.
"""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Collection
from typing import NamedTuple

from lease.connections.postgresql_dsn import is_postgresql, parse_dsn
from node.management.checklist.postgresql import session
from node.management.checklist.rules import Deployment, Finding, worst

LEASE_CONNECTIONS, JOURNAL_CONNECTIONS = 2, 3
LISTED_MAX = 5

_NO_DATABASE = Finding("skipped", "no checked store is PostgreSQL")
# -1 means no limit. Only `max_connections` binds a superuser.
_LIMITS = """
SELECT pg_backend_pid() AS pid,
       current_setting('max_connections')::int - CASE WHEN rolsuper THEN 0 ELSE
           current_setting('superuser_reserved_connections')::int
           + coalesce(current_setting('reserved_connections', true)::int, 0) END AS server,
       CASE WHEN rolsuper THEN -1 ELSE rolconnlimit END AS role,
       CASE WHEN rolsuper THEN -1 ELSE datconnlimit END AS database
FROM pg_roles, pg_database WHERE rolname = session_user AND datname = current_database()
"""
# A grant counts if a role can use it that is not a superuser, an owner or the members' own. A group
# through which the members have their access is their own. Grantee 0 is PUBLIC.
# A provider's administrator has CREATEROLE and pg_write_all_data in place of SUPERUSER.
# For a parameter of type name[], asyncpg would change a session setting with a query of its own.
_OTHER_WRITERS = r"""
WITH schema AS (SELECT oid FROM pg_namespace WHERE nspname = $1::text),
tables AS (
    SELECT c.oid, relname::text AS name, relowner AS owner, relacl FROM pg_class c, schema
    WHERE relnamespace = schema.oid AND relname LIKE 'tenure\_%' AND relkind IN ('r', 'p')),
lists AS (
    SELECT name, owner, relacl AS list FROM tables
    UNION ALL SELECT name, owner, attacl FROM tables JOIN pg_attribute ON attrelid = tables.oid
    UNION ALL SELECT NULL, defaclrole, defaclacl FROM pg_default_acl, schema
    WHERE defaclobjtype = 'r' AND defaclnamespace IN (0, schema.oid)
      AND pg_get_userbyid(defaclrole) = current_user AND NOT EXISTS (SELECT FROM tables)),
grants AS (
    SELECT name, owner, grantee FROM lists, aclexplode(list)
    WHERE privilege_type IN ('INSERT', 'UPDATE', 'DELETE', 'TRUNCATE')
    UNION SELECT name, owner, r.oid FROM tables, pg_roles r
    WHERE rolcanlogin AND NOT rolcreaterole
      AND pg_has_role(r.oid, to_regrole('pg_write_all_data'), 'MEMBER'))
SELECT name, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS role
FROM grants, schema
WHERE grantee = 0 OR (
    (pg_has_role(owner, 'USAGE') OR NOT pg_has_role(grantee, 'USAGE'))
    AND EXISTS (SELECT FROM pg_roles r
                WHERE pg_has_role(r.oid, grantee, 'MEMBER') AND rolname <> current_user
                  AND rolname <> ALL ($2::text[]::name[])
                  AND NOT pg_has_role(r.oid, owner, 'MEMBER')
                  AND has_schema_privilege(r.oid, schema.oid, 'USAGE')))
"""


class _Limit(NamedTuple):
    """One limit on connections. Stores that share it find equal values."""

    hosts: frozenset[tuple[str, int]]
    name: str
    connections: int
    is_pooled: bool


async def check_connections(deployment: Deployment, ignored: Collection[str]) -> Finding:
    """Count one more member, which a rolling update starts before it stops another."""
    if not (stores := _stores(deployment, ignored)):
        return _NO_DATABASE
    if deployment.members is None:
        return Finding("skipped", "pass --members, the size of the cluster")
    return await _unless_unavailable(_count(stores, max(1, len(deployment.members))))


async def check_privileges(deployment: Deployment, ignored: Collection[str]) -> Finding:
    """Before the tables exist, their default privileges are judged."""
    if not (stores := _stores(deployment, ignored)):
        return _NO_DATABASE
    trials = (_writers(url, _stores(deployment, ())) for url in stores)
    return worst(await asyncio.gather(*map(_unless_unavailable, trials)))


def _stores(deployment: Deployment, ignored: Collection[str]) -> dict[str, int]:
    """Return the connections of one member, by PostgreSQL URL."""
    settings, found = deployment.settings, Counter[str]()
    if settings.lease and "lease-store" not in ignored:
        found[settings.lease] += LEASE_CONNECTIONS
    if deployment.uses_journal and "journal" not in ignored:
        found[settings.journal] += JOURNAL_CONNECTIONS
    return {url: count for url, count in found.items() if is_postgresql(url.partition(":")[0])}


async def _unless_unavailable(trial: Awaitable[Finding]) -> Finding:
    try:
        return await trial
    except Exception as error:  # noqa: BLE001 - asyncpg's errors have no common base class
        return Finding("skipped", f"the database cannot be asked ({type(error).__name__})")


async def _count(stores: dict[str, int], members: int) -> Finding:
    needed = Counter[_Limit]()
    for url, limits in zip(stores, await asyncio.gather(*map(_limits, stores)), strict=True):
        for limit in limits:
            needed[limit] += stores[url] * (members + 1)

    def urgency(limit: _Limit) -> tuple[bool, int]:
        missing = needed[limit] - limit.connections
        return missing > 0 and not limit.is_pooled, missing

    tightest = max(needed, key=urgency)
    noun = "members" if members > 1 else "member"
    text = (
        f"{members} {noun} and one more need {needed[tightest]} connections, "
        f"and {tightest.name} allows {tightest.connections}"
    )
    if needed[tightest] <= tightest.connections:
        caveat = "; the pooler's own limits are unknown" if tightest.is_pooled else ""
        return Finding("ok", text + caveat)
    if tightest.is_pooled:
        return Finding("skipped", f"{text}, but a pooler may share them: check its limits")
    return Finding("failed", f"{text}: raise that limit, or use a pooler in transaction mode")


async def _limits(url: str) -> list[_Limit]:
    dsn = parse_dsn(url)
    async with session(dsn) as server:
        (found,) = await server.rows(_LIMITS)
        is_pooled = found["pid"] != server.announced_pid
    names = {
        "server": "max_connections, less the reserved ones,",
        "role": f"the CONNECTION LIMIT of role {dsn.user!r}",
        "database": f"the CONNECTION LIMIT of database {dsn.database!r}",
    }
    hosts = frozenset(dsn.hosts)
    return [_Limit(hosts, names[key], found[key], is_pooled) for key in names if found[key] >= 0]


async def _writers(url: str, own_urls: Collection[str]) -> Finding:
    dsn = parse_dsn(url)
    own_roles = [parse_dsn(each).user for each in own_urls]
    async with session(dsn) as server:
        rows = await server.rows(_OTHER_WRITERS, dsn.schema, own_roles)
    if not rows:
        return Finding("ok", f"{dsn.identity} lets no other role change the tables")
    roles = _listed({row["role"] for row in rows})
    if tables := {row["name"] for row in rows if row["name"]}:
        flaw = f"lets {roles} change {_listed(tables)}: REVOKE that"
    else:
        flaw = f"would let {roles} change new tables: use schema=NAME or ALTER DEFAULT PRIVILEGES"
    return Finding("failed", f"{dsn.identity} {flaw}, or pass --ignore privileges if it is meant")


def _listed(names: Collection[str]) -> str:
    more = f" and {len(names) - LISTED_MAX} more" if len(names) > LISTED_MAX else ""
    return ", ".join(sorted(names)[:LISTED_MAX]) + more
