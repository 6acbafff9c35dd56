SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

CREATE SCHEMA release_stores;

ALTER SCHEMA release_stores OWNER TO app;

CREATE PROCEDURE release_stores.tenure_entities_load_v1(IN of_type bytea, IN of_shard integer, INOUT reply json)
    LANGUAGE plpgsql
    AS $$
DECLARE
    found_format integer;
BEGIN
    -- The isolation level can only be set at the start of a transaction.
    COMMIT;
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    IF current_setting('transaction_read_only')::boolean THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby or read-only';
    END IF;
    IF current_setting('synchronous_commit') IN ('off', 'local') THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    SET LOCAL lock_timeout = '1s';
    -- A commit that did not reach a synchronous standby is reported only as a warning.
    SET LOCAL client_min_messages = warning;
    SELECT f.version INTO found_format FROM "release_stores".tenure_formats f
        WHERE f.component = 'entities';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for entities';
    ELSIF found_format <> 1 THEN
        RAISE 'the entities tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;

    SELECT json_build_array(pg_relation_filenode('"release_stores".tenure_entities'), coalesce(json_agg(encode(entity_id, 'hex')), '[]')) INTO reply
    FROM "release_stores".tenure_entities WHERE type_name = of_type AND shard = of_shard;
    COMMIT;
END $$;

ALTER PROCEDURE release_stores.tenure_entities_load_v1(IN of_type bytea, IN of_shard integer, INOUT reply json) OWNER TO app;

CREATE PROCEDURE release_stores.tenure_entities_update_v1(IN of_type bytea, IN of_shard integer, IN added text[], IN removed text[], IN ids_max integer, INOUT reply json)
    LANGUAGE plpgsql
    AS $$
DECLARE
    found_format integer;
BEGIN
    -- The isolation level can only be set at the start of a transaction.
    COMMIT;
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    IF current_setting('transaction_read_only')::boolean THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby or read-only';
    END IF;
    IF current_setting('synchronous_commit') IN ('off', 'local') THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    SET LOCAL lock_timeout = '1s';
    -- A commit that did not reach a synchronous standby is reported only as a warning.
    SET LOCAL client_min_messages = warning;
    SELECT f.version INTO found_format FROM "release_stores".tenure_formats f
        WHERE f.component = 'entities';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for entities';
    ELSIF found_format <> 1 THEN
        RAISE 'the entities tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;

    PERFORM pg_advisory_xact_lock(
        hashtextextended('"release_stores".tenure_entities/' || encode(of_type, 'hex'), of_shard));
    DELETE FROM "release_stores".tenure_entities WHERE type_name = of_type AND shard = of_shard
        AND entity_id = ANY (ARRAY(SELECT decode(id, 'hex') FROM unnest(removed) AS id));
    INSERT INTO "release_stores".tenure_entities (type_name, shard, entity_id)
        SELECT of_type, of_shard, decode(id, 'hex') FROM unnest(added) AS id
        ON CONFLICT DO NOTHING;
    IF FOUND AND ids_max < (
        SELECT count(*) FROM "release_stores".tenure_entities
        WHERE type_name = of_type AND shard = of_shard
    ) THEN
        reply := json_build_array(pg_relation_filenode('"release_stores".tenure_entities'), false);
        ROLLBACK;
        RETURN;
    END IF;
    -- A repeated update may change no row. This lock writes WAL, so the commit still waits until
    -- the first attempt has reached the synchronous standbys.
    PERFORM FROM "release_stores".tenure_formats WHERE component = 'entities' FOR KEY SHARE;
    reply := json_build_array(pg_relation_filenode('"release_stores".tenure_entities'), true);
    COMMIT;
END $$;

ALTER PROCEDURE release_stores.tenure_entities_update_v1(IN of_type bytea, IN of_shard integer, IN added text[], IN removed text[], IN ids_max integer, INOUT reply json) OWNER TO app;

CREATE PROCEDURE release_stores.tenure_leases_confirm_v1(IN names json, INOUT reply json)
    LANGUAGE plpgsql
    AS $$
DECLARE
    found_format integer;
BEGIN
    -- The isolation level can only be set at the start of a transaction.
    COMMIT;
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    IF current_setting('transaction_read_only')::boolean THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby or read-only';
    END IF;
    IF current_setting('synchronous_commit') IN ('off', 'local') THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    SET LOCAL lock_timeout = '1s';
    -- A commit that did not reach a synchronous standby is reported only as a warning.
    SET LOCAL client_min_messages = warning;
    SELECT f.version INTO found_format FROM "release_stores".tenure_formats f
        WHERE f.component = 'leases';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for leases';
    ELSIF found_format <> 1 THEN
        RAISE 'the leases tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;

    SELECT json_agg(CASE WHEN stored.name IS NOT NULL THEN json_build_array(
            stored.holder, stored.token, stored.ttl_s, stored.write_id, stored.version,
            extract(epoch FROM stored.acquired_at)) END ORDER BY wanted.place) INTO reply
    FROM json_array_elements_text(names) WITH ORDINALITY AS wanted(name, place)
    LEFT JOIN LATERAL (
        SELECT * FROM "release_stores".tenure_leases WHERE name = wanted.name FOR KEY SHARE
    ) stored ON true;
    COMMIT;
END $$;

ALTER PROCEDURE release_stores.tenure_leases_confirm_v1(IN names json, INOUT reply json) OWNER TO app;

CREATE PROCEDURE release_stores.tenure_leases_poll_v1(IN names text[], IN versions text[], INOUT reply json)
    LANGUAGE plpgsql
    AS $$
DECLARE
    found_format integer;
BEGIN
    -- The isolation level can only be set at the start of a transaction.
    COMMIT;
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    IF current_setting('transaction_read_only')::boolean THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby or read-only';
    END IF;
    IF current_setting('synchronous_commit') IN ('off', 'local') THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    SET LOCAL lock_timeout = '1s';
    -- A commit that did not reach a synchronous standby is reported only as a warning.
    SET LOCAL client_min_messages = warning;
    SELECT f.version INTO found_format FROM "release_stores".tenure_formats f
        WHERE f.component = 'leases';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for leases';
    ELSIF found_format <> 1 THEN
        RAISE 'the leases tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;

    SELECT coalesce(json_agg(watched.place - 1), '[]') INTO reply
    FROM unnest(names, versions) WITH ORDINALITY AS watched(name, version, place)
    LEFT JOIN "release_stores".tenure_leases stored ON stored.name = watched.name
    WHERE stored.version::text IS DISTINCT FROM watched.version;
    COMMIT;
END $$;

ALTER PROCEDURE release_stores.tenure_leases_poll_v1(IN names text[], IN versions text[], INOUT reply json) OWNER TO app;

CREATE PROCEDURE release_stores.tenure_leases_read_v1(IN names json, INOUT reply json)
    LANGUAGE plpgsql
    AS $$
DECLARE
    found_format integer;
BEGIN
    -- The isolation level can only be set at the start of a transaction.
    COMMIT;
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    IF current_setting('transaction_read_only')::boolean THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby or read-only';
    END IF;
    IF current_setting('synchronous_commit') IN ('off', 'local') THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    SET LOCAL lock_timeout = '1s';
    -- A commit that did not reach a synchronous standby is reported only as a warning.
    SET LOCAL client_min_messages = warning;
    SELECT f.version INTO found_format FROM "release_stores".tenure_formats f
        WHERE f.component = 'leases';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for leases';
    ELSIF found_format <> 1 THEN
        RAISE 'the leases tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;

    SELECT json_agg(json_build_array(may_write, CASE WHEN stored.name IS NOT NULL THEN json_build_array(
            stored.holder, stored.token, stored.ttl_s, stored.write_id, stored.version,
            extract(epoch FROM stored.acquired_at)) END) ORDER BY wanted.place) INTO reply
    FROM json_array_elements_text(names) WITH ORDINALITY AS wanted(name, place)
    LEFT JOIN "release_stores".tenure_leases stored ON stored.name = wanted.name
    CROSS JOIN has_table_privilege('"release_stores".tenure_leases', 'UPDATE') AS may_write;
    COMMIT;
END $$;

ALTER PROCEDURE release_stores.tenure_leases_read_v1(IN names json, INOUT reply json) OWNER TO app;

CREATE PROCEDURE release_stores.tenure_leases_write_v1(IN requests json, INOUT reply json)
    LANGUAGE plpgsql
    AS $$
DECLARE
    found_format integer;
BEGIN
    -- The isolation level can only be set at the start of a transaction.
    COMMIT;
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    IF current_setting('transaction_read_only')::boolean THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby or read-only';
    END IF;
    IF current_setting('synchronous_commit') IN ('off', 'local') THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    SET LOCAL lock_timeout = '1s';
    -- A commit that did not reach a synchronous standby is reported only as a warning.
    SET LOCAL client_min_messages = warning;
    SELECT f.version INTO found_format FROM "release_stores".tenure_formats f
        WHERE f.component = 'leases';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for leases';
    ELSIF found_format <> 1 THEN
        RAISE 'the leases tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;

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
                hashtextextended('"release_stores".tenure_leases/' || request.name, 0));
            IF is_locked THEN
                -- Locking the row writes WAL, so even a conflict waits for synchronous standbys.
                SELECT * INTO stored FROM "release_stores".tenure_leases WHERE name = request.name
                    FOR NO KEY UPDATE SKIP LOCKED;
                is_locked := FOUND OR NOT EXISTS (
                    SELECT FROM "release_stores".tenure_leases WHERE name = request.name);
            END IF;
            IF NOT is_locked THEN
                results := results || json_build_array('busy', NULL);
                CONTINUE;
            END IF;
            outcome := 'conflict';
            IF stored.version::text IS NOT DISTINCT FROM request.if_version THEN
                outcome := 'written';
                INSERT INTO "release_stores".tenure_lease_counters AS c
                VALUES (request.name, (extract(epoch FROM clock_timestamp()) * 1e6)::bigint)
                ON CONFLICT (name) DO UPDATE SET counter = greatest(c.counter + 1, excluded.counter)
                RETURNING counter INTO drawn;
                INSERT INTO "release_stores".tenure_leases AS l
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
            results := results || json_build_array(outcome, CASE WHEN stored.name IS NOT NULL THEN json_build_array(
            stored.holder, stored.token, stored.ttl_s, stored.write_id, stored.version,
            extract(epoch FROM stored.acquired_at)) END);
        END LOOP;
        reply := to_json(results);
    END;
    COMMIT;
END $$;

ALTER PROCEDURE release_stores.tenure_leases_write_v1(IN requests json, INOUT reply json) OWNER TO app;

SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE release_stores.tenure_entities (
    type_name bytea NOT NULL,
    shard integer NOT NULL,
    entity_id bytea NOT NULL
);

ALTER TABLE release_stores.tenure_entities OWNER TO app;

CREATE TABLE release_stores.tenure_formats (
    component text NOT NULL,
    version integer NOT NULL
);

ALTER TABLE release_stores.tenure_formats OWNER TO app;

CREATE TABLE release_stores.tenure_lease_counters (
    name text NOT NULL COLLATE pg_catalog."C",
    counter bigint NOT NULL
);

ALTER TABLE release_stores.tenure_lease_counters OWNER TO app;

CREATE TABLE release_stores.tenure_leases (
    name text NOT NULL COLLATE pg_catalog."C",
    holder text NOT NULL,
    token bigint NOT NULL,
    ttl_s double precision NOT NULL,
    write_id text NOT NULL,
    version bigint NOT NULL,
    acquired_at timestamp with time zone
);

ALTER TABLE release_stores.tenure_leases OWNER TO app;

COPY release_stores.tenure_entities (type_name, shard, entity_id) FROM stdin;
\\x63617274	0	\\x6e756c00696e73696465
\\x63617274	0	\\x632f32
\\x63617274	0	\\x78787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878
\\x63617274	0	\\x632d31
\\x63617274	0	\\x6772c3b6c39f652de8b4ade789a9e8bda6
\\x63617274	10	\\x6c6f6e652d737572726f676174652deda080
\\x63617274	10	\\x632d31
\\x636172742f31	0	\\x6f746865722d74797065
\\x63617274	2147483647	\\x6c6173742d7368617264
\.

COPY release_stores.tenure_formats (component, version) FROM stdin;
leases	1
entities	1
\.

COPY release_stores.tenure_lease_counters (name, counter) FROM stdin;
killed/discovery	1799419730430418
killed/singleton/counter	1799419730431920
stopped/singleton/counter	1799419737170154
stopped/discovery	1799419737177435
listed/singleton/counter	1799419791607391
listed/membership	1799419792015849
acquired	1799419792430606
tenure/singleton/Gr\\xf6\\xdfe	1799419792498762
released	1799419792515383
\.

COPY release_stores.tenure_leases (name, holder, token, ttl_s, write_id, version, acquired_at) FROM stdin;
killed/discovery	{"format":1,"cluster_id":"6b40f752bf2dad70","members":["127.0.0.1:25611"],"replaced":[],"renewals":1,"provisional":true,"ttl_s":32.844,"outage_s":30.0}	1799419730430418	3600	df07e36515cfda61.2.renewal	1799419730430418	2027-01-08 14:48:50.430227+00
killed/singleton/counter	127.0.0.1:25611#c7f220b6e3c26b3a	1799419730431920	15	c7f220b6e3c26b3a.5	1799419730431920	2027-01-08 14:48:50.431732+00
stopped/singleton/counter		1799419737115334	15	6d2ae7c322c78465.6	1799419737170154	2027-01-08 14:48:57.115157+00
stopped/discovery		1799419737113555	3600	stopped.6b40f75940fbf278.a37fe5eb787bbcf0.3	1799419737177435	2027-01-08 14:48:57.113363+00
listed/singleton/counter	127.0.0.1:25611#a7fc47ab72d75be3	1799419766608618	15	a7fc47ab72d75be3.9	1799419791607391	2027-01-08 14:49:26.605643+00
listed/membership	{"format":1,"revision":6,"cluster_id":7728449047263016841,"wait_s":4.7940000000000005,"members":[15400941550515489474,15244225046378883600],"marks":[[15244225046378883600,6]],"marker":15400941550515489474,"side_size":1,"evicted":[8667235716584321863]}	6	3600	6	1799419792015849	2027-01-08 14:49:52.01569+00
acquired	10.0.0.1:25520#n1	1799419792430606	15	w1	1799419792430606	2027-01-08 14:49:52.424048+00
tenure/singleton/Gr\\xf6\\xdfe	10.0.0.1:25520#n1	1799419792446917	2.5	w2	1799419792498762	2027-01-08 14:49:52.446686+00
released		1799419792510541	3600	w2	1799419792515383	2027-01-08 14:49:52.510297+00
\.

ALTER TABLE ONLY release_stores.tenure_entities
    ADD CONSTRAINT tenure_entities_pkey PRIMARY KEY (type_name, shard, entity_id);

ALTER TABLE ONLY release_stores.tenure_formats
    ADD CONSTRAINT tenure_formats_pkey PRIMARY KEY (component);

ALTER TABLE ONLY release_stores.tenure_lease_counters
    ADD CONSTRAINT tenure_lease_counters_pkey PRIMARY KEY (name);

ALTER TABLE ONLY release_stores.tenure_leases
    ADD CONSTRAINT tenure_leases_pkey PRIMARY KEY (name);
