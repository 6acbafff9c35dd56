"""The tables and procedures of the PostgreSQL lease store.

A write locks the lease's name and then draws a number, which becomes the record's version and, for
an acquisition, its fencing token. The number exceeds the name's counter and is at least the
server's clock in microseconds. The counter covers a deleted record and a clock that steps back.
The clock covers a counter that went back, as after a restore or an asynchronous failover, which a
sequence would not survive.

A write does not wait for the lock on a lease. It reports "busy", so that one locked lease cannot
delay the rest of its batch and two batches cannot deadlock.
"""

from dataclasses import replace

from lease.connections.postgresql_schema import Procedure, Schema

_TABLES = """
CREATE TABLE IF NOT EXISTS {schema}.tenure_leases (
    name text COLLATE "C" PRIMARY KEY,
    holder text NOT NULL,
    token bigint NOT NULL,
    ttl_s double precision NOT NULL,
    write_id text NOT NULL,
    version bigint NOT NULL,
    acquired_at timestamptz
);
CREATE TABLE IF NOT EXISTS {schema}.tenure_lease_counters (
    name text COLLATE "C" PRIMARY KEY,
    counter bigint NOT NULL
);"""

_RECORD = """CASE WHEN stored.name IS NOT NULL THEN json_build_array(
            stored.holder, stored.token, stored.ttl_s, stored.write_id, stored.version,
            extract(epoch FROM stored.acquired_at)) END"""

_READ = f"""
    SELECT json_agg(json_build_array(may_write, {_RECORD}) ORDER BY wanted.place) INTO reply
    FROM json_array_elements_text(names) WITH ORDINALITY AS wanted(name, place)
    LEFT JOIN {{schema}}.tenure_leases stored ON stored.name = wanted.name
    CROSS JOIN has_table_privilege('{{schema}}.tenure_leases', 'UPDATE') AS may_write;"""

# The row lock writes WAL, so the commit waits for synchronous standbys. It is the weakest kind,
# which blocks neither other readers nor a write. A missing row is not confirmed, and lets no
# member act.
_CONFIRM = f"""
    SELECT json_agg({_RECORD} ORDER BY wanted.place) INTO reply
    FROM json_array_elements_text(names) WITH ORDINALITY AS wanted(name, place)
    LEFT JOIN LATERAL (
        SELECT * FROM {{schema}}.tenure_leases WHERE name = wanted.name FOR KEY SHARE
    ) stored ON true;"""

_POLL = """
    SELECT coalesce(json_agg(watched.place - 1), '[]') INTO reply
    FROM unnest(names, versions) WITH ORDINALITY AS watched(name, version, place)
    LEFT JOIN {schema}.tenure_leases stored ON stored.name = watched.name
    WHERE stored.version::text IS DISTINCT FROM watched.version;"""

_WRITE = f"""
    DECLARE
        request record;
        stored record;
        is_locked boolean;
        outcome text;
        drawn bigint;
        results json[];
    BEGIN
        FOR request IN SELECT * FROM json_to_recordset(requests) AS r(
            name text, if_version text, holder text, token bigint, ttl_s float8, write_id text
        ) LOOP
            is_locked := pg_try_advisory_xact_lock(
                hashtextextended('{{schema}}.tenure_leases/' || request.name, 0));
            IF is_locked THEN
                -- Locking the row writes WAL, so even a conflict waits for synchronous standbys.
                SELECT * INTO stored FROM {{schema}}.tenure_leases WHERE name = request.name
                    FOR NO KEY UPDATE SKIP LOCKED;
                is_locked := FOUND OR NOT EXISTS (
                    SELECT FROM {{schema}}.tenure_leases WHERE name = request.name);
            END IF;
            IF NOT is_locked THEN
                results := results || json_build_array('busy', NULL);
                CONTINUE;
            END IF;
            outcome := 'conflict';
            IF stored.version::text IS NOT DISTINCT FROM request.if_version THEN
                outcome := 'written';
                INSERT INTO {{schema}}.tenure_lease_counters AS c
                VALUES (request.name, (extract(epoch FROM clock_timestamp()) * 1e6)::bigint)
                ON CONFLICT (name) DO UPDATE SET counter = greatest(c.counter + 1, excluded.counter)
                RETURNING counter INTO drawn;
                INSERT INTO {{schema}}.tenure_leases AS l
                    (name, holder, token, ttl_s, write_id, version, acquired_at)
                VALUES (
                    request.name, request.holder, coalesce(request.token, drawn), request.ttl_s,
                    request.write_id, drawn,
                    CASE WHEN request.token = stored.token THEN stored.acquired_at ELSE now() END)
                ON CONFLICT (name) DO UPDATE SET
                    holder = excluded.holder, token = excluded.token, ttl_s = excluded.ttl_s,
                    write_id = excluded.write_id, version = excluded.version,
                    acquired_at = excluded.acquired_at
                RETURNING l.* INTO stored;
            END IF;
            results := results || json_build_array(outcome, {_RECORD});
        END LOOP;
        reply := to_json(results);
    END;"""

LEASES_ONLY = Schema(
    component="leases",
    version=1,
    tables=_TABLES,
    procedures={
        "read": Procedure("names json", _READ),
        "poll": Procedure("names text[], versions text[]", _POLL),
        "write": Procedure("requests json", _WRITE),
    },
)
"""What a member needs unless it has `downing="store"`. Every release creates this much."""

SCHEMA = replace(
    LEASES_ONLY, procedures={**LEASES_ONLY.procedures, "confirm": Procedure("names json", _CONFIRM)}
)
