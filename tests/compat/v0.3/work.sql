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

CREATE SCHEMA stored_work;

ALTER SCHEMA stored_work OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_append2_v1(IN journal text, IN heads_text text, IN checks_text text, IN kinds_text text, IN events_text text, IN receipts_text text, IN cancelled_text text, IN reminders_text text, IN snapshots_text text, IN holds_text text, IN cleared_text text, IN stored_text text, IN marks_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; heads bigint[] := heads_text; checks bigint[] := checks_text; kinds bigint[] := kinds_text; events bigint[] := events_text; receipts bigint[] := receipts_text; cancelled bigint[] := cancelled_text; reminders bigint[] := reminders_text; snapshots bigint[] := snapshots_text; holds bigint[] := holds_text; cleared bigint[] := cleared_text; stored bigint[] := stored_text; marks bigint[] := marks_text; done bigint[]; fresh bigint[]; all_fresh boolean; its_type bigint; used bigint;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        reply := '';
        IF array_length(receipts, 1) = 9 THEN
            -- With an impossible seq, a commit that has a used key can only match as a repeat.
            FOR used IN SELECT stream FROM (SELECT place, receipts[1][place] AS stream, substr(blob, receipts[2][place]::int, receipts[3][place]::int) AS key, receipts[4][place] AS checksum, substr(blob, receipts[5][place]::int, receipts[6][place]::int) AS digest, substr(blob, receipts[7][place]::int, receipts[8][place]::int) AS answer, receipts[9][place] AS is_unused FROM generate_series(1, array_length(receipts, 2)) place) w WHERE is_unused = 1 AND (
                SELECT 1 FROM "stored_work".tenure_journal_receipts r WHERE r.stream = w.stream AND r.key = w.key) = 1
            LOOP
                heads[4][(SELECT place FROM (SELECT place, heads[1][place] AS stream, heads[2][place] AS epoch, heads[3][place] AS version, heads[4][place] AS seq, heads[5][place] AS last FROM generate_series(1, array_length(heads, 2)) place) w WHERE stream = used)] := -1;
            END LOOP;
        END IF;
        IF array_length(heads, 2) = 1 THEN
            -- A shortcut for a lone fresh commit, whose latency the general statement would raise.
            UPDATE "stored_work".tenure_journal_streams SET version = version + 1, seq = heads[5][1] WHERE ctid = (
                SELECT ctid FROM "stored_work".tenure_journal_streams WHERE id = heads[1][1]
                    AND (epoch, version, seq) = (heads[2][1], heads[3][1], heads[4][1])
                FOR NO KEY UPDATE SKIP LOCKED)
            RETURNING type, ARRAY[id], true INTO its_type, fresh, all_fresh;
            IF FOUND AND events IS NOT NULL THEN
                INSERT INTO "stored_work".tenure_journal_batches (type, count, streams, firsts, lasts) VALUES (its_type,
                    heads[5][1] - heads[4][1], fresh, ARRAY[heads[4][1] + 1], ARRAY[heads[5][1]]);
            END IF;
        END IF;
        IF heads IS NOT NULL AND fresh IS NULL THEN
            WITH moved AS (
                UPDATE "stored_work".tenure_journal_streams u SET version = w.version + 1, seq = w.last
                FROM (SELECT place, heads[1][place] AS stream, heads[2][place] AS epoch, heads[3][place] AS version, heads[4][place] AS seq, heads[5][place] AS last FROM generate_series(1, array_length(heads, 2)) place) w, LATERAL (
                    SELECT s.ctid AS tid, s.version = w.version AS is_fresh FROM "stored_work".tenure_journal_streams s
                    WHERE s.id = w.stream AND s.epoch = w.epoch AND (s.version = w.version AND s.seq = w.seq
                        OR s.version = w.version + 1 AND s.seq = w.last)
                    FOR NO KEY UPDATE SKIP LOCKED) l
                WHERE u.ctid = l.tid
                RETURNING u.id, u.type, w.seq, w.last, l.is_fresh),
            -- The id is drawn while the streams are locked, so it ascends within each stream.
            recorded AS (
                INSERT INTO "stored_work".tenure_journal_batches (type, count, streams, firsts, lasts)
                SELECT type, sum(last - seq), array_agg(id), array_agg(seq + 1), array_agg(last)
                FROM moved WHERE is_fresh AND last > seq GROUP BY type)
            SELECT array_agg(id), array_agg(id) FILTER (WHERE is_fresh) INTO done, fresh FROM moved;
            all_fresh := cardinality(fresh) = array_length(heads, 2);
            IF coalesce(cardinality(done), 0) < array_length(heads, 2) THEN
                SELECT string_agg(decode('92d3', 'hex') || int8send(stream) || decode('d3', 'hex') || int8send(is_busy), '') INTO reply FROM (
                    SELECT stream, (SELECT count(*) FROM "stored_work".tenure_journal_streams s WHERE s.id = w.stream AND s.epoch = w.epoch AND (s.version = w.version AND s.seq = w.seq
                        OR s.version = w.version + 1 AND s.seq = w.last)) AS is_busy
                    FROM (SELECT place, heads[1][place] AS stream, heads[2][place] AS epoch, heads[3][place] AS version, heads[4][place] AS seq, heads[5][place] AS last FROM generate_series(1, array_length(heads, 2)) place) w WHERE (stream = ANY (done)) IS NOT TRUE) refused;
            END IF;
        END IF;
        IF checks IS NOT NULL THEN
            SELECT reply || coalesce(string_agg(decode('92d3', 'hex') || int8send(stream) || decode('d3', 'hex') || int8send(0), ''), '') INTO reply
            FROM (SELECT place, checks[1][place] AS stream, checks[2][place] AS epoch, checks[3][place] AS confirmed FROM generate_series(1, array_length(checks, 2)) place) w WHERE (SELECT s.epoch = w.epoch AND s.version >= coalesce(confirmed, 0)
                FROM "stored_work".tenure_journal_streams s WHERE id = w.stream) IS NOT TRUE;
        END IF;
        IF fresh IS NOT NULL AND kinds IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_kinds SELECT id, name, shape
            FROM (SELECT place, kinds[1][place] AS id, substr(blob, kinds[2][place]::int, kinds[3][place]::int) AS name, substr(blob, kinds[4][place]::int, kinds[5][place]::int) AS shape FROM generate_series(1, array_length(kinds, 2)) place) w ON CONFLICT DO NOTHING;
        END IF;
        IF fresh IS NOT NULL AND events IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_events SELECT stream, seq, kind, checksum, data
            FROM (SELECT place, events[1][place] AS stream, events[2][place] AS seq, events[3][place] AS kind, events[4][place] AS checksum, substr(blob, events[5][place]::int, events[6][place]::int) AS data FROM generate_series(1, array_length(events, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh));
        END IF;
        IF fresh IS NOT NULL AND receipts IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer
            FROM (SELECT place, receipts[1][place] AS stream, substr(blob, receipts[2][place]::int, receipts[3][place]::int) AS key, receipts[4][place] AS checksum, substr(blob, receipts[5][place]::int, receipts[6][place]::int) AS digest, substr(blob, receipts[7][place]::int, receipts[8][place]::int) AS answer, receipts[9][place] AS is_unused FROM generate_series(1, array_length(receipts, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))
            ON CONFLICT (stream, key) DO UPDATE SET at_us = now_us, checksum = excluded.checksum,
                digest = excluded.digest, answer = excluded.answer;
        END IF;
        IF fresh IS NOT NULL AND cancelled IS NOT NULL THEN
            DELETE FROM "stored_work".tenure_journal_reminders WHERE ctid = ANY (ARRAY(
                SELECT (SELECT ctid FROM "stored_work".tenure_journal_reminders r
                    WHERE r.stream = w.stream AND r.key = w.key)
                FROM (SELECT place, cancelled[1][place] AS stream, substr(blob, cancelled[2][place]::int, cancelled[3][place]::int) AS key FROM generate_series(1, array_length(cancelled, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))));
        END IF;
        IF fresh IS NOT NULL AND reminders IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_reminders
            SELECT stream, (SELECT type FROM "stored_work".tenure_journal_streams WHERE id = w.stream), now_us + delay_us,
                shard, kind, checksum, key, data
            FROM (SELECT place, reminders[1][place] AS stream, substr(blob, reminders[2][place]::int, reminders[3][place]::int) AS key, reminders[4][place] AS delay_us, reminders[5][place] AS shard, reminders[6][place] AS kind, reminders[7][place] AS checksum, substr(blob, reminders[8][place]::int, reminders[9][place]::int) AS data FROM generate_series(1, array_length(reminders, 2)) place) w
            WHERE (all_fresh OR w.stream = ANY (fresh))
            ON CONFLICT (stream, key) DO UPDATE SET due_us = excluded.due_us,
                shard = excluded.shard, kind = excluded.kind, checksum = excluded.checksum,
                data = excluded.data;
        END IF;
        IF fresh IS NOT NULL AND snapshots IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_snapshots SELECT stream, seq, checksum, shape, data
            FROM (SELECT place, snapshots[1][place] AS stream, snapshots[2][place] AS seq, snapshots[3][place] AS checksum, substr(blob, snapshots[4][place]::int, snapshots[5][place]::int) AS shape, substr(blob, snapshots[6][place]::int, snapshots[7][place]::int) AS data FROM generate_series(1, array_length(snapshots, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))
            ON CONFLICT (stream) DO UPDATE SET seq = excluded.seq, checksum = excluded.checksum,
                shape = excluded.shape, data = excluded.data;
        END IF;
        IF fresh IS NOT NULL AND holds IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_holds SELECT stream, now_us, holder, key, holder_key
            FROM (SELECT place, holds[1][place] AS stream, substr(blob, holds[2][place]::int, holds[3][place]::int) AS key, holds[4][place] AS holder, substr(blob, holds[5][place]::int, holds[6][place]::int) AS holder_key FROM generate_series(1, array_length(holds, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))
            ON CONFLICT (stream, key) DO UPDATE
            SET at_us = now_us, holder = excluded.holder, holder_key = excluded.holder_key;
            UPDATE "stored_work".tenure_journal_receipts SET at_us = 9223372036854775807 WHERE ctid = ANY (ARRAY(
                SELECT (SELECT ctid FROM "stored_work".tenure_journal_receipts r
                    WHERE r.stream = w.stream AND r.key = w.key)
                FROM (SELECT place, holds[1][place] AS stream, substr(blob, holds[2][place]::int, holds[3][place]::int) AS key, holds[4][place] AS holder, substr(blob, holds[5][place]::int, holds[6][place]::int) AS holder_key FROM generate_series(1, array_length(holds, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))));
        END IF;
        IF fresh IS NOT NULL AND cleared IS NOT NULL THEN
            DELETE FROM "stored_work".tenure_journal_values WHERE ctid = ANY (ARRAY(
                SELECT v.ctid FROM (SELECT place, cleared[1][place] AS stream, substr(blob, cleared[2][place]::int, cleared[3][place]::int) AS low, substr(blob, cleared[4][place]::int, cleared[5][place]::int) AS high FROM generate_series(1, array_length(cleared, 2)) place) w, LATERAL (
                    SELECT ctid FROM "stored_work".tenure_journal_values x
                    WHERE x.stream = w.stream AND key >= low AND key < high OFFSET 0) v
                WHERE (all_fresh OR w.stream = ANY (fresh))));
        END IF;
        IF fresh IS NOT NULL AND stored IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_values SELECT stream, checksum, key, data
            FROM (SELECT place, stored[1][place] AS stream, substr(blob, stored[2][place]::int, stored[3][place]::int) AS key, stored[4][place] AS checksum, substr(blob, stored[5][place]::int, stored[6][place]::int) AS data FROM generate_series(1, array_length(stored, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))
            ON CONFLICT (stream, key) DO UPDATE
            SET checksum = excluded.checksum, data = excluded.data;
        END IF;
        IF fresh IS NOT NULL AND marks IS NOT NULL THEN
            -- The lower bound keeps the scan off the index entries of rows deleted before.
            DELETE FROM "stored_work".tenure_journal_events WHERE ctid = ANY (ARRAY(
                SELECT e.ctid FROM (SELECT place, marks[1][place] AS stream, marks[2][place] AS superseded, marks[3][place] AS released FROM generate_series(1, array_length(marks, 2)) place) w, LATERAL (
                    SELECT ctid FROM "stored_work".tenure_journal_events x WHERE x.stream = w.stream AND seq <= superseded
                    AND seq > coalesce(
                        (SELECT m.superseded FROM "stored_work".tenure_journal_marks m WHERE m.stream = w.stream), 0)
                    OFFSET 0) e
                WHERE (all_fresh OR w.stream = ANY (fresh))));
            INSERT INTO "stored_work".tenure_journal_marks AS m (stream, superseded, released, garbage)
            SELECT stream, superseded, covered, covered FROM (
                SELECT *, CASE released WHEN 0 THEN 0 ELSE least(released, coalesce(
                    (SELECT seq FROM "stored_work".tenure_journal_snapshots p WHERE p.stream = w.stream), 0)) END AS covered
                FROM (SELECT place, marks[1][place] AS stream, marks[2][place] AS superseded, marks[3][place] AS released FROM generate_series(1, array_length(marks, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))) w
            ON CONFLICT (stream) DO UPDATE SET
                superseded = greatest(m.superseded, excluded.superseded),
                released = greatest(m.released, excluded.released),
                garbage = m.garbage + greatest(0, excluded.released - m.released),
                is_pending = m.is_pending OR excluded.released > m.released OR m.superseded = 0;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_append2_v1(IN journal text, IN heads_text text, IN checks_text text, IN kinds_text text, IN events_text text, IN receipts_text text, IN cancelled_text text, IN reminders_text text, IN snapshots_text text, IN holds_text text, IN cleared_text text, IN stored_text text, IN marks_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_append_v1(IN journal text, IN heads_text text, IN checks_text text, IN kinds_text text, IN events_text text, IN receipts_text text, IN cancelled_text text, IN reminders_text text, IN snapshots_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; heads bigint[] := heads_text; checks bigint[] := checks_text; kinds bigint[] := kinds_text; events bigint[] := events_text; receipts bigint[] := receipts_text; cancelled bigint[] := cancelled_text; reminders bigint[] := reminders_text; snapshots bigint[] := snapshots_text; done bigint[]; fresh bigint[]; all_fresh boolean; its_type bigint; used bigint;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        reply := '';
        IF array_length(receipts, 1) = 9 THEN
            -- With an impossible seq, a commit that has a used key can only match as a repeat.
            FOR used IN SELECT stream FROM (SELECT place, receipts[1][place] AS stream, substr(blob, receipts[2][place]::int, receipts[3][place]::int) AS key, receipts[4][place] AS checksum, substr(blob, receipts[5][place]::int, receipts[6][place]::int) AS digest, substr(blob, receipts[7][place]::int, receipts[8][place]::int) AS answer, receipts[9][place] AS is_unused FROM generate_series(1, array_length(receipts, 2)) place) w WHERE is_unused = 1 AND (
                SELECT 1 FROM "stored_work".tenure_journal_receipts r WHERE r.stream = w.stream AND r.key = w.key) = 1
            LOOP
                heads[4][(SELECT place FROM (SELECT place, heads[1][place] AS stream, heads[2][place] AS epoch, heads[3][place] AS version, heads[4][place] AS seq, heads[5][place] AS last FROM generate_series(1, array_length(heads, 2)) place) w WHERE stream = used)] := -1;
            END LOOP;
        END IF;
        IF array_length(heads, 2) = 1 THEN
            -- A shortcut for a lone fresh commit, whose latency the general statement would raise.
            UPDATE "stored_work".tenure_journal_streams SET version = version + 1, seq = heads[5][1] WHERE ctid = (
                SELECT ctid FROM "stored_work".tenure_journal_streams WHERE id = heads[1][1]
                    AND (epoch, version, seq) = (heads[2][1], heads[3][1], heads[4][1])
                FOR NO KEY UPDATE SKIP LOCKED)
            RETURNING type, ARRAY[id], true INTO its_type, fresh, all_fresh;
            IF FOUND AND events IS NOT NULL THEN
                INSERT INTO "stored_work".tenure_journal_batches (type, count, streams, firsts, lasts) VALUES (its_type,
                    heads[5][1] - heads[4][1], fresh, ARRAY[heads[4][1] + 1], ARRAY[heads[5][1]]);
            END IF;
        END IF;
        IF heads IS NOT NULL AND fresh IS NULL THEN
            WITH moved AS (
                UPDATE "stored_work".tenure_journal_streams u SET version = w.version + 1, seq = w.last
                FROM (SELECT place, heads[1][place] AS stream, heads[2][place] AS epoch, heads[3][place] AS version, heads[4][place] AS seq, heads[5][place] AS last FROM generate_series(1, array_length(heads, 2)) place) w, LATERAL (
                    SELECT s.ctid AS tid, s.version = w.version AS is_fresh FROM "stored_work".tenure_journal_streams s
                    WHERE s.id = w.stream AND s.epoch = w.epoch AND (s.version = w.version AND s.seq = w.seq
                        OR s.version = w.version + 1 AND s.seq = w.last)
                    FOR NO KEY UPDATE SKIP LOCKED) l
                WHERE u.ctid = l.tid
                RETURNING u.id, u.type, w.seq, w.last, l.is_fresh),
            -- The id is drawn while the streams are locked, so it ascends within each stream.
            recorded AS (
                INSERT INTO "stored_work".tenure_journal_batches (type, count, streams, firsts, lasts)
                SELECT type, sum(last - seq), array_agg(id), array_agg(seq + 1), array_agg(last)
                FROM moved WHERE is_fresh AND last > seq GROUP BY type)
            SELECT array_agg(id), array_agg(id) FILTER (WHERE is_fresh) INTO done, fresh FROM moved;
            all_fresh := cardinality(fresh) = array_length(heads, 2);
            IF coalesce(cardinality(done), 0) < array_length(heads, 2) THEN
                SELECT string_agg(decode('92d3', 'hex') || int8send(stream) || decode('d3', 'hex') || int8send(is_busy), '') INTO reply FROM (
                    SELECT stream, (SELECT count(*) FROM "stored_work".tenure_journal_streams s WHERE s.id = w.stream AND s.epoch = w.epoch AND (s.version = w.version AND s.seq = w.seq
                        OR s.version = w.version + 1 AND s.seq = w.last)) AS is_busy
                    FROM (SELECT place, heads[1][place] AS stream, heads[2][place] AS epoch, heads[3][place] AS version, heads[4][place] AS seq, heads[5][place] AS last FROM generate_series(1, array_length(heads, 2)) place) w WHERE (stream = ANY (done)) IS NOT TRUE) refused;
            END IF;
        END IF;
        IF checks IS NOT NULL THEN
            SELECT reply || coalesce(string_agg(decode('92d3', 'hex') || int8send(stream) || decode('d3', 'hex') || int8send(0), ''), '') INTO reply
            FROM (SELECT place, checks[1][place] AS stream, checks[2][place] AS epoch, checks[3][place] AS confirmed FROM generate_series(1, array_length(checks, 2)) place) w WHERE (SELECT s.epoch = w.epoch AND s.version >= coalesce(confirmed, 0)
                FROM "stored_work".tenure_journal_streams s WHERE id = w.stream) IS NOT TRUE;
        END IF;
        IF fresh IS NOT NULL AND kinds IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_kinds SELECT id, name, shape
            FROM (SELECT place, kinds[1][place] AS id, substr(blob, kinds[2][place]::int, kinds[3][place]::int) AS name, substr(blob, kinds[4][place]::int, kinds[5][place]::int) AS shape FROM generate_series(1, array_length(kinds, 2)) place) w ON CONFLICT DO NOTHING;
        END IF;
        IF fresh IS NOT NULL AND events IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_events SELECT stream, seq, kind, checksum, data
            FROM (SELECT place, events[1][place] AS stream, events[2][place] AS seq, events[3][place] AS kind, events[4][place] AS checksum, substr(blob, events[5][place]::int, events[6][place]::int) AS data FROM generate_series(1, array_length(events, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh));
        END IF;
        IF fresh IS NOT NULL AND receipts IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer
            FROM (SELECT place, receipts[1][place] AS stream, substr(blob, receipts[2][place]::int, receipts[3][place]::int) AS key, receipts[4][place] AS checksum, substr(blob, receipts[5][place]::int, receipts[6][place]::int) AS digest, substr(blob, receipts[7][place]::int, receipts[8][place]::int) AS answer, receipts[9][place] AS is_unused FROM generate_series(1, array_length(receipts, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))
            ON CONFLICT (stream, key) DO UPDATE SET at_us = now_us, checksum = excluded.checksum,
                digest = excluded.digest, answer = excluded.answer;
        END IF;
        IF fresh IS NOT NULL AND cancelled IS NOT NULL THEN
            DELETE FROM "stored_work".tenure_journal_reminders WHERE ctid = ANY (ARRAY(
                SELECT (SELECT ctid FROM "stored_work".tenure_journal_reminders r
                    WHERE r.stream = w.stream AND r.key = w.key)
                FROM (SELECT place, cancelled[1][place] AS stream, substr(blob, cancelled[2][place]::int, cancelled[3][place]::int) AS key FROM generate_series(1, array_length(cancelled, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))));
        END IF;
        IF fresh IS NOT NULL AND reminders IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_reminders
            SELECT stream, (SELECT type FROM "stored_work".tenure_journal_streams WHERE id = w.stream), now_us + delay_us,
                shard, kind, checksum, key, data
            FROM (SELECT place, reminders[1][place] AS stream, substr(blob, reminders[2][place]::int, reminders[3][place]::int) AS key, reminders[4][place] AS delay_us, reminders[5][place] AS shard, reminders[6][place] AS kind, reminders[7][place] AS checksum, substr(blob, reminders[8][place]::int, reminders[9][place]::int) AS data FROM generate_series(1, array_length(reminders, 2)) place) w
            WHERE (all_fresh OR w.stream = ANY (fresh))
            ON CONFLICT (stream, key) DO UPDATE SET due_us = excluded.due_us,
                shard = excluded.shard, kind = excluded.kind, checksum = excluded.checksum,
                data = excluded.data;
        END IF;
        IF fresh IS NOT NULL AND snapshots IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_snapshots SELECT stream, seq, checksum, shape, data
            FROM (SELECT place, snapshots[1][place] AS stream, snapshots[2][place] AS seq, snapshots[3][place] AS checksum, substr(blob, snapshots[4][place]::int, snapshots[5][place]::int) AS shape, substr(blob, snapshots[6][place]::int, snapshots[7][place]::int) AS data FROM generate_series(1, array_length(snapshots, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))
            ON CONFLICT (stream) DO UPDATE SET seq = excluded.seq, checksum = excluded.checksum,
                shape = excluded.shape, data = excluded.data;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_append_v1(IN journal text, IN heads_text text, IN checks_text text, IN kinds_text text, IN events_text text, IN receipts_text text, IN cancelled_text text, IN reminders_text text, IN snapshots_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_backlog_v1(IN journal text, IN type_id bigint, IN after bigint, IN most bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT decode('91d3', 'hex') || int8send(least(most,coalesce(sum(count),0))::bigint) INTO reply FROM (
            (SELECT least(CASE WHEN 0 = ANY (streams) THEN (SELECT sum(last - first + 1)::bigint
                FROM unnest(streams, firsts, lasts) c (stream, first, last) WHERE stream <> 0)
            ELSE count END, position - after) AS count
                FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position > after)
            UNION ALL (SELECT count FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position = 0) LIMIT most) b;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_backlog_v1(IN journal text, IN type_id bigint, IN after bigint, IN most bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_claim_v1(IN journal text, IN types_text text, IN names_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; types bigint[] := types_text; names bigint[] := names_text; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        INSERT INTO "stored_work".tenure_journal_types (id, cluster, type_name)
        SELECT id, cluster, type_name FROM (SELECT place, types[1][place] AS id, substr(blob, types[2][place]::int, types[3][place]::int) AS cluster, substr(blob, types[4][place]::int, types[5][place]::int) AS type_name FROM generate_series(1, array_length(types, 2)) place) w
        WHERE (SELECT 1 FROM "stored_work".tenure_journal_types t WHERE t.id = w.id) IS NULL
        ORDER BY id ON CONFLICT DO NOTHING;
        INSERT INTO "stored_work".tenure_journal_streams (type, entity_id) SELECT type, entity_id FROM (SELECT place, names[1][place] AS type, substr(blob, names[2][place]::int, names[3][place]::int) AS entity_id FROM generate_series(1, array_length(names, 2)) place) w
        WHERE (SELECT 1 FROM "stored_work".tenure_journal_streams s
            WHERE s.type = w.type AND s.entity_id = w.entity_id) IS NULL
        ORDER BY type, entity_id ON CONFLICT DO NOTHING;
        WITH locked AS MATERIALIZED (
            SELECT l.* FROM (SELECT place, names[1][place] AS type, substr(blob, names[2][place]::int, names[3][place]::int) AS entity_id FROM generate_series(1, array_length(names, 2)) place) w, LATERAL (
                SELECT id, epoch, version FROM "stored_work".tenure_journal_streams s
                WHERE s.type = w.type AND s.entity_id = w.entity_id AND (s.erased_by = 0
                    OR s.erased_by = (SELECT erased_by FROM "stored_work".tenure_journal_streams x WHERE x.id = s.id)
                    AND (SELECT is_erasing FROM "stored_work".tenure_journal_marks m WHERE m.stream = s.id) IS NOT TRUE)
                FOR NO KEY UPDATE SKIP LOCKED) l),
        logged AS (
            INSERT INTO "stored_work".tenure_journal_claims SELECT id, greatest(epoch + 1, now_us), epoch, version
            FROM locked ON CONFLICT DO NOTHING),
        claimed AS (
            UPDATE "stored_work".tenure_journal_streams SET epoch = greatest(epoch + 1, now_us)
            WHERE id = ANY (ARRAY(SELECT id FROM locked)) RETURNING *)
        SELECT string_agg(decode('97d3', 'hex') || int8send(type) || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(id) || decode('d3', 'hex') || int8send(epoch) || decode('d3', 'hex') || int8send(version) || decode('d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(erased), '') INTO reply FROM claimed;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_claim_v1(IN journal text, IN types_text text, IN names_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_discard_v1(IN journal text, IN heads_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; heads bigint[] := heads_text; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        WITH discarded AS (
            DELETE FROM "stored_work".tenure_journal_streams WHERE id = ANY (ARRAY(
                SELECT l.id FROM (SELECT place, heads[1][place] AS stream, heads[2][place] AS epoch FROM generate_series(1, array_length(heads, 2)) place) w, LATERAL (
                    SELECT id FROM "stored_work".tenure_journal_streams s
                    WHERE s.id = w.stream AND s.epoch = w.epoch AND s.version = 0
                    FOR UPDATE SKIP LOCKED) l))
            RETURNING id, epoch)
        INSERT INTO "stored_work".tenure_journal_claims SELECT id, epoch + 1, epoch, 0 FROM discarded
        ON CONFLICT DO NOTHING;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_discard_v1(IN journal text, IN heads_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_due_v1(IN journal text, IN type_id bigint, IN after_us bigint, IN after_stream bigint, IN every_shard boolean, IN shard_count bigint, IN most bigint, IN shards_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; shards bigint[] := shards_text; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT string_agg(decode('93d3', 'hex') || int8send(due_us) || decode('d3', 'hex') || int8send(stream) || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id, '') INTO reply FROM (
            SELECT DISTINCT due_us, stream FROM "stored_work".tenure_journal_reminders
            WHERE type = type_id AND due_us <= now_us
                AND (due_us, stream) > (after_us, after_stream)
                AND (every_shard
                    OR coalesce(shard % shard_count, shard) IN (SELECT unnest(shards)))
            ORDER BY due_us, stream LIMIT most) d,
        LATERAL (SELECT entity_id FROM "stored_work".tenure_journal_streams WHERE id = d.stream LIMIT 1) s;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_due_v1(IN journal text, IN type_id bigint, IN after_us bigint, IN after_stream bigint, IN every_shard boolean, IN shard_count bigint, IN most bigint, IN shards_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_endings_v1(IN journal text, IN heads_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; heads bigint[] := heads_text; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT string_agg(decode('94d3', 'hex') || int8send(w.stream) || decode('d3', 'hex') || int8send(coalesce(c.ended,s.epoch,0)) || decode('d3', 'hex') || int8send(coalesce(c.version,s.version,0)) || decode('d3', 'hex') || int8send(now_us), '') INTO reply FROM (SELECT place, heads[1][place] AS stream, heads[2][place] AS epoch FROM generate_series(1, array_length(heads, 2)) place) w
        LEFT JOIN LATERAL (SELECT * FROM "stored_work".tenure_journal_streams WHERE id = w.stream LIMIT 1) s ON true
        LEFT JOIN LATERAL (SELECT * FROM "stored_work".tenure_journal_claims x
            WHERE x.stream = w.stream AND x.epoch > w.epoch ORDER BY x.epoch LIMIT 1) c ON true;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_endings_v1(IN journal text, IN heads_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_erase2_v1(IN journal text, IN stream_id bigint, IN claimed bigint, IN most bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; done bigint := 0; deleted bigint; its record; erasing boolean; last_erased bigint;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT * INTO its FROM "stored_work".tenure_journal_streams
        WHERE id = stream_id AND claimed IN (epoch, erased_by) FOR NO KEY UPDATE SKIP LOCKED;
        IF NOT FOUND THEN
            SELECT decode('92d3', 'hex') || int8send(stream_id) || decode('d3', 'hex') || int8send(count(*)) INTO reply FROM "stored_work".tenure_journal_streams
            WHERE id = stream_id AND claimed IN (epoch, erased_by);
        ELSE
            last_erased := its.erased;
            IF its.epoch = claimed THEN
                UPDATE "stored_work".tenure_journal_streams
                SET erased = seq, erased_by = epoch, epoch = greatest(epoch + 1, now_us)
                WHERE id = stream_id RETURNING erased INTO last_erased;
                INSERT INTO "stored_work".tenure_journal_claims VALUES
                    (stream_id, greatest(claimed + 1, now_us), claimed, its.version)
                ON CONFLICT DO NOTHING;
                DELETE FROM "stored_work".tenure_journal_snapshots WHERE stream = stream_id;
                DELETE FROM "stored_work".tenure_journal_reminders WHERE stream = stream_id;
                INSERT INTO "stored_work".tenure_journal_marks AS m (stream, garbage, is_erasing)
                VALUES (stream_id, its.seq - its.erased, true)
                ON CONFLICT (stream) DO UPDATE
                SET garbage = m.garbage + excluded.garbage, is_pending = true, is_erasing = true;
                IF its.seq > its.erased THEN
                    DELETE FROM "stored_work".tenure_journal_erasures WHERE ctid = ANY (ARRAY(SELECT ctid FROM "stored_work".tenure_journal_erasures
                        WHERE stream = stream_id FOR UPDATE SKIP LOCKED));
                    INSERT INTO "stored_work".tenure_journal_erasures VALUES (stream_id, its.seq, its.type, 0);
                END IF;
            END IF;
            SELECT is_erasing INTO erasing FROM "stored_work".tenure_journal_marks WHERE stream = stream_id FOR UPDATE;
            
            IF erasing THEN
            DELETE FROM "stored_work".tenure_journal_receipts WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_receipts WHERE stream = stream_id LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
                
            DELETE FROM "stored_work".tenure_journal_holds WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_holds WHERE stream = stream_id LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
                
            DELETE FROM "stored_work".tenure_journal_values WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_values WHERE stream = stream_id AND NOT substr(key, 1, 1) = decode('23', 'hex') LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
                UPDATE "stored_work".tenure_journal_marks SET is_erasing = false WHERE stream = stream_id AND done < most;
            END IF;
            DELETE FROM "stored_work".tenure_journal_events WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_events WHERE stream = stream_id AND seq <= last_erased LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
            IF done >= most THEN
                reply := decode('92d3', 'hex') || int8send(stream_id) || decode('d3', 'hex') || int8send(2);
            END IF;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_erase2_v1(IN journal text, IN stream_id bigint, IN claimed bigint, IN most bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_erase_v1(IN journal text, IN stream_id bigint, IN claimed bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; done bigint := 0; deleted bigint; its record; erasing boolean; last_erased bigint; most bigint := 1e18;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT * INTO its FROM "stored_work".tenure_journal_streams
        WHERE id = stream_id AND claimed IN (epoch, erased_by) FOR NO KEY UPDATE SKIP LOCKED;
        IF NOT FOUND THEN
            SELECT decode('92d3', 'hex') || int8send(stream_id) || decode('d3', 'hex') || int8send(count(*)) INTO reply FROM "stored_work".tenure_journal_streams
            WHERE id = stream_id AND claimed IN (epoch, erased_by);
        ELSE
            last_erased := its.erased;
            IF its.epoch = claimed THEN
                UPDATE "stored_work".tenure_journal_streams
                SET erased = seq, erased_by = epoch, epoch = greatest(epoch + 1, now_us)
                WHERE id = stream_id RETURNING erased INTO last_erased;
                INSERT INTO "stored_work".tenure_journal_claims VALUES
                    (stream_id, greatest(claimed + 1, now_us), claimed, its.version)
                ON CONFLICT DO NOTHING;
                DELETE FROM "stored_work".tenure_journal_snapshots WHERE stream = stream_id;
                DELETE FROM "stored_work".tenure_journal_reminders WHERE stream = stream_id;
                INSERT INTO "stored_work".tenure_journal_marks AS m (stream, garbage, is_erasing)
                VALUES (stream_id, its.seq - its.erased, true)
                ON CONFLICT (stream) DO UPDATE
                SET garbage = m.garbage + excluded.garbage, is_pending = true, is_erasing = true;
                IF its.seq > its.erased THEN
                    DELETE FROM "stored_work".tenure_journal_erasures WHERE ctid = ANY (ARRAY(SELECT ctid FROM "stored_work".tenure_journal_erasures
                        WHERE stream = stream_id FOR UPDATE SKIP LOCKED));
                    INSERT INTO "stored_work".tenure_journal_erasures VALUES (stream_id, its.seq, its.type, 0);
                END IF;
            END IF;
            SELECT is_erasing INTO erasing FROM "stored_work".tenure_journal_marks WHERE stream = stream_id FOR UPDATE;
            
            IF erasing THEN
            DELETE FROM "stored_work".tenure_journal_receipts WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_receipts WHERE stream = stream_id LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
                
            DELETE FROM "stored_work".tenure_journal_holds WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_holds WHERE stream = stream_id LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
                
            DELETE FROM "stored_work".tenure_journal_values WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_values WHERE stream = stream_id AND NOT substr(key, 1, 1) = decode('23', 'hex') LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
                UPDATE "stored_work".tenure_journal_marks SET is_erasing = false WHERE stream = stream_id AND done < most;
            END IF;
            DELETE FROM "stored_work".tenure_journal_events WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_events WHERE stream = stream_id AND seq <= last_erased LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
            IF done >= most THEN
                reply := decode('92d3', 'hex') || int8send(stream_id) || decode('d3', 'hex') || int8send(2);
            END IF;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_erase_v1(IN journal text, IN stream_id bigint, IN claimed bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_expire_v1(IN journal text, IN age_us bigint, IN most bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; done bigint := 0; deleted bigint;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        DELETE FROM "stored_work".tenure_journal_claims WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM "stored_work".tenure_journal_claims WHERE epoch <= now_us - 3600000000
            ORDER BY epoch LIMIT most FOR UPDATE SKIP LOCKED));
        GET DIAGNOSTICS done = ROW_COUNT;
        DELETE FROM "stored_work".tenure_journal_receipts WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM "stored_work".tenure_journal_receipts WHERE at_us <= now_us - age_us
            ORDER BY at_us LIMIT most FOR UPDATE SKIP LOCKED));
        GET DIAGNOSTICS done = ROW_COUNT;
        WITH ended AS (
            DELETE FROM "stored_work".tenure_journal_holds WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_holds h WHERE at_us <= now_us - age_us AND (SELECT 1
                    FROM "stored_work".tenure_journal_reminders r WHERE r.stream = h.holder AND r.key = h.holder_key) IS NULL
                ORDER BY at_us LIMIT most - done FOR UPDATE SKIP LOCKED))
            RETURNING stream, key)
        DELETE FROM "stored_work".tenure_journal_receipts WHERE ctid = ANY (ARRAY(
            SELECT (SELECT ctid FROM "stored_work".tenure_journal_receipts r
                WHERE r.stream = e.stream AND r.key = e.key AND r.at_us + 0 = 9223372036854775807)
            FROM ended e));
        GET DIAGNOSTICS deleted = ROW_COUNT;
        reply := decode('91d3', 'hex') || int8send(done+deleted);
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_expire_v1(IN journal text, IN age_us bigint, IN most bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_identity_v1(IN unused boolean, INOUT reply json)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;

    SELECT to_json(journal_id) INTO reply FROM "stored_work".tenure_journal_meta;
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_journal_meta is empty';
    END IF;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_identity_v1(IN unused boolean, INOUT reply json) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_kinds_v1(IN journal text, IN ids_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; ids bigint[] := ids_text; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT string_agg(decode('93d3', 'hex') || int8send(id) || decode('c6', 'hex') || int4send(length(name)) || name || decode('c6', 'hex') || int4send(length(shape)) || shape, '') INTO reply FROM "stored_work".tenure_journal_kinds
        WHERE id = ANY (ids);
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_kinds_v1(IN journal text, IN ids_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_load2_v1(IN journal text, IN spans_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; spans bigint[] := spans_text; span record; parts bytea[]; total bigint := 0;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        FOR span IN SELECT *, 1048576 / greatest(count, 1) AS share FROM (SELECT place, spans[1][place] AS stream, spans[2][place] AS after, spans[3][place] AS last, spans[4][place] AS count, spans[5][place] AS wants_reminders, spans[6][place] AS wants_snapshot, substr(blob, spans[7][place]::int, spans[8][place]::int) AS shape FROM generate_series(1, array_length(spans, 2)) place) w LOOP
            SELECT decode('96d3', 'hex') || int8send(coalesce(s.erased,0)) || decode('d3', 'hex') || int8send(coalesce(beyond.seq,0)) || decode('d3', 'hex') || int8send(coalesce(s.epoch,0)) || decode('d3', 'hex') || int8send(coalesce(s.seq,0)) || decode('d3', 'hex') || int8send(coalesce(m.superseded,0)) || decode('d3', 'hex') || int8send(coalesce(m.released,0))
                || coalesce(decode('94d3', 'hex') || int8send(p.seq) || decode('d3', 'hex') || int8send(p.checksum) || decode('c6', 'hex') || int4send(length(p.shape)) || p.shape || decode('c6', 'hex') || int4send(length(p.data)) || p.data, decode('c0', 'hex'))
                || (SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('96c6', 'hex') || int4send(length(key)) || key || decode('d3', 'hex') || int8send(due_us-now_us) || decode('d3', 'hex') || int8send(shard) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE true), '') FROM (
                    SELECT * FROM "stored_work".tenure_journal_reminders r
                    WHERE r.stream = span.stream AND span.wants_reminders = 1 ORDER BY key) r)
                || coalesce(
                    (SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('94d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE length(data) <= span.share), '')
                        FROM (SELECT * FROM "stored_work".tenure_journal_events e
                        WHERE e.stream = span.stream AND e.seq > coalesce(p.seq, greatest(span.after, m.superseded))
                        AND e.seq <= least(span.last, coalesce(p.seq, greatest(span.after, m.superseded)) + span.count) ORDER BY seq) e
                        HAVING coalesce(max(length(data)), 0) <= span.share),
                    (SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('94d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE true), '') FROM (
                        SELECT *, sum(length(data)) OVER (ORDER BY seq) AS size FROM "stored_work".tenure_journal_events e
                        WHERE e.stream = span.stream AND e.seq > coalesce(p.seq, greatest(span.after, m.superseded))
                        AND e.seq <= least(span.last, coalesce(p.seq, greatest(span.after, m.superseded)) + span.count)
                        ) e WHERE size - length(data) < 1048576))
            INTO reply
            FROM (SELECT) one
            LEFT JOIN "stored_work".tenure_journal_streams s ON s.id = span.stream
            LEFT JOIN "stored_work".tenure_journal_marks m ON m.stream = span.stream
            LEFT JOIN LATERAL (SELECT e.seq FROM "stored_work".tenure_journal_events e
                WHERE e.stream = span.stream AND e.seq > s.seq
                ORDER BY e.seq LIMIT 1) beyond ON true
            LEFT JOIN "stored_work".tenure_journal_snapshots p ON p.stream = span.stream AND span.wants_snapshot = 1 AND (
                p.shape = span.shape AND p.seq BETWEEN greatest(span.after, m.superseded) AND span.last
                OR m.released > greatest(span.after, m.superseded) AND span.after < span.last);
            EXIT WHEN array_length(spans, 2) = 1;
            parts := array_append(parts, reply);
            total := total + length(reply);
            EXIT WHEN total >= 33554432;
        END LOOP;
        IF parts IS NOT NULL THEN
            SELECT string_agg(p, '') INTO reply FROM unnest(parts) p;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_load2_v1(IN journal text, IN spans_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_load_v1(IN journal text, IN spans_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; spans bigint[] := spans_text; span record; parts bytea[]; total bigint := 0;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        FOR span IN SELECT *, 1048576 / greatest(count, 1) AS share FROM (SELECT place, spans[1][place] AS stream, spans[2][place] AS after, spans[3][place] AS last, spans[4][place] AS count, spans[5][place] AS wants_reminders, spans[6][place] AS wants_snapshot, substr(blob, spans[7][place]::int, spans[8][place]::int) AS shape FROM generate_series(1, array_length(spans, 2)) place) w LOOP
            SELECT decode('92d3', 'hex') || int8send(coalesce(s.erased,0)) || decode('d3', 'hex') || int8send(coalesce(beyond.seq,0))
                || coalesce(decode('94d3', 'hex') || int8send(p.seq) || decode('d3', 'hex') || int8send(p.checksum) || decode('c6', 'hex') || int4send(length(p.shape)) || p.shape || decode('c6', 'hex') || int4send(length(p.data)) || p.data, decode('c0', 'hex'))
                || (SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('96c6', 'hex') || int4send(length(key)) || key || decode('d3', 'hex') || int8send(due_us-now_us) || decode('d3', 'hex') || int8send(shard) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE true), '') FROM (
                    SELECT * FROM "stored_work".tenure_journal_reminders r
                    WHERE r.stream = span.stream AND span.wants_reminders = 1 ORDER BY key) r)
                || coalesce(
                    (SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('94d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE length(data) <= span.share), '')
                        FROM (SELECT * FROM "stored_work".tenure_journal_events e
                        WHERE e.stream = span.stream AND e.seq > coalesce(p.seq, span.after)
                        AND e.seq <= least(span.last, coalesce(p.seq, span.after) + span.count) ORDER BY seq) e
                        HAVING coalesce(max(length(data)), 0) <= span.share),
                    (SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('94d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE true), '') FROM (
                        SELECT *, sum(length(data)) OVER (ORDER BY seq) AS size FROM "stored_work".tenure_journal_events e
                        WHERE e.stream = span.stream AND e.seq > coalesce(p.seq, span.after)
                        AND e.seq <= least(span.last, coalesce(p.seq, span.after) + span.count)
                        ) e WHERE size - length(data) < 1048576))
            INTO reply
            FROM (SELECT) one
            LEFT JOIN "stored_work".tenure_journal_streams s ON s.id = span.stream
            LEFT JOIN "stored_work".tenure_journal_marks m ON m.stream = span.stream
            LEFT JOIN LATERAL (SELECT e.seq FROM "stored_work".tenure_journal_events e
                WHERE e.stream = span.stream AND e.seq > s.seq
                ORDER BY e.seq LIMIT 1) beyond ON true
            LEFT JOIN "stored_work".tenure_journal_snapshots p ON p.stream = span.stream AND span.wants_snapshot = 1 AND (
                p.shape = span.shape AND p.seq BETWEEN span.after AND span.last
                OR false);
            EXIT WHEN array_length(spans, 2) = 1;
            parts := array_append(parts, reply);
            total := total + length(reply);
            EXIT WHEN total >= 33554432;
        END LOOP;
        IF parts IS NOT NULL THEN
            SELECT string_agg(p, '') INTO reply FROM unnest(parts) p;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_load_v1(IN journal text, IN spans_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_number_v1(IN journal text, IN type_id bigint, IN chunk bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; numbered bigint; newest bigint; assigned bigint := 0; this_server text;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        IF (EXISTS (SELECT FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position = 0) OR EXISTS (SELECT FROM "stored_work".tenure_journal_erasures WHERE type = type_id AND position = 0)) THEN
            SELECT position INTO numbered FROM "stored_work".tenure_journal_types WHERE id = type_id FOR NO KEY UPDATE;
        IF (EXISTS (SELECT FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position = 0) OR EXISTS (SELECT FROM "stored_work".tenure_journal_erasures WHERE type = type_id AND position = 0)) THEN
            this_server := extract(epoch FROM pg_postmaster_start_time()) || ' '
            || pg_relation_filenode('"stored_work".tenure_journal_types');
            IF this_server IS DISTINCT FROM coalesce(
                (SELECT server FROM "stored_work".tenure_journal_gaps WHERE type = type_id ORDER BY following DESC LIMIT 1),
                (SELECT server FROM "stored_work".tenure_journal_gaps WHERE type = 0 LIMIT 1))
            THEN
                INSERT INTO "stored_work".tenure_journal_gaps
                VALUES (type_id, greatest(numbered + 1, now_us), numbered, this_server);
                numbered := greatest(numbered + 1, now_us);
            END IF;
            WITH next AS (
                SELECT tid, is_batch,
                    numbered + sum(count) OVER (ORDER BY is_batch, id, seq) AS position
                FROM ((SELECT ctid AS tid, false AS is_batch, stream AS id, seq, 1 AS count
                        FROM "stored_work".tenure_journal_erasures WHERE type = type_id AND position = 0 LIMIT chunk)
                    UNION ALL (SELECT ctid, true, id, 0, count FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position = 0 ORDER BY id LIMIT chunk)
                    ORDER BY is_batch, id, seq LIMIT chunk) p),
            batches AS (UPDATE "stored_work".tenure_journal_batches u SET position = n.position
                FROM next n WHERE n.is_batch AND u.ctid = n.tid),
            erasures AS (UPDATE "stored_work".tenure_journal_erasures u SET position = n.position
                FROM next n WHERE NOT n.is_batch AND u.ctid = n.tid)
            SELECT max(position), count(*) INTO newest, assigned FROM next;
            numbered := coalesce(newest, numbered);
            UPDATE "stored_work".tenure_journal_types SET position = numbered WHERE id = type_id;
        END IF;
        END IF;
        reply := decode('91d3', 'hex') || int8send(assigned);
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_number_v1(IN journal text, IN type_id bigint, IN chunk bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_open_v1(IN journal text, IN may_write boolean, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; its record; unchecked bigint := 0;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        IF may_write AND NOT EXISTS (SELECT FROM pg_proc WHERE proname = 'tenure_journal_read_v1'
            AND pronamespace = '"stored_work"'::regnamespace AND strpos(prosrc, '_gaps') > 0)
        THEN
            RAISE undefined_function USING MESSAGE =
                'tenure_journal_open_v1 found the procedures of release 0.2';
        END IF;
        FOR its IN SELECT pg_get_serial_sequence(name, 'id') AS name, highest FROM (VALUES
            ('"stored_work".tenure_journal_streams', (SELECT max(id) FROM "stored_work".tenure_journal_streams)),
            ('"stored_work".tenure_journal_batches', (SELECT max((SELECT max(id) FROM "stored_work".tenure_journal_batches
                WHERE type = t.id AND position = 0)) FROM "stored_work".tenure_journal_types t))) s (name, highest)
            WHERE may_write
        LOOP
            IF NOT has_sequence_privilege(its.name, 'SELECT, USAGE') THEN
                unchecked := unchecked + 1;
            ELSIF coalesce(pg_sequence_last_value(its.name), 0) < its.highest THEN
                PERFORM FROM "stored_work".tenure_journal_meta FOR UPDATE;
                PERFORM setval(its.name, its.highest)
                WHERE coalesce(pg_sequence_last_value(its.name), 0) < its.highest;
            END IF;
        END LOOP;
        reply := decode('91d3', 'hex') || int8send(unchecked);
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_open_v1(IN journal text, IN may_write boolean, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_purge_v1(IN journal text, IN most bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; done bigint := 0; deleted bigint; its record; erasing boolean; last_erased bigint; mark record; stream_id bigint; type_id bigint;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        DELETE FROM "stored_work".tenure_journal_claims WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM "stored_work".tenure_journal_claims WHERE epoch <= now_us - 3600000000
            ORDER BY epoch LIMIT most FOR UPDATE SKIP LOCKED));
        GET DIAGNOSTICS done = ROW_COUNT;
        IF pg_try_advisory_xact_lock(hashtextextended(journal, 0)) THEN
            WHILE done < most LOOP
                SELECT * INTO mark FROM "stored_work".tenure_journal_marks WHERE is_pending
                ORDER BY stream LIMIT 1 FOR UPDATE SKIP LOCKED;
                EXIT WHEN NOT FOUND;
                stream_id := mark.stream;
                erasing := mark.is_erasing;
                SELECT type, erased INTO type_id, last_erased FROM "stored_work".tenure_journal_streams WHERE id = stream_id;
                
            IF erasing THEN
            DELETE FROM "stored_work".tenure_journal_receipts WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_receipts WHERE stream = stream_id LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
                
            DELETE FROM "stored_work".tenure_journal_holds WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_holds WHERE stream = stream_id LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
                
            DELETE FROM "stored_work".tenure_journal_values WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_values WHERE stream = stream_id AND NOT substr(key, 1, 1) = decode('23', 'hex') LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
                UPDATE "stored_work".tenure_journal_marks SET is_erasing = false WHERE stream = stream_id AND done < most;
            END IF;
            DELETE FROM "stored_work".tenure_journal_events WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM "stored_work".tenure_journal_events WHERE stream = stream_id AND seq <= last_erased LIMIT greatest(most - done, 0)));
            GET DIAGNOSTICS deleted = ROW_COUNT;
            done := done + deleted;
                EXIT WHEN done >= most;
                INSERT INTO "stored_work".tenure_journal_sweeps AS s (type, garbage, supersedes)
                SELECT type_id, mark.garbage, mark.superseded > 0 WHERE type_id IS NOT NULL
                ON CONFLICT (type) DO UPDATE SET garbage = s.garbage + excluded.garbage,
                    supersedes = s.supersedes OR excluded.supersedes;
                IF greatest(mark.superseded, mark.released) > last_erased THEN
                    UPDATE "stored_work".tenure_journal_marks SET garbage = 0, is_pending = false WHERE stream = stream_id;
                ELSE
                    DELETE FROM "stored_work".tenure_journal_marks WHERE stream = stream_id;
                END IF;
                done := done + 10;
            END LOOP;
        END IF;
        SELECT decode('91d3', 'hex') || int8send(done) || coalesce(string_agg(decode('91d3', 'hex') || int8send(type), ''), '') INTO reply FROM "stored_work".tenure_journal_sweeps
        WHERE garbage > 0 OR supersedes OR held > 0 OR reached < newest;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_purge_v1(IN journal text, IN most bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_read2_v1(IN journal text, IN type_id bigint, IN after bigint, IN most bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; numbered bigint; newest bigint; assigned bigint := 0; this_server text; chunk bigint := greatest(most, 1000); room bigint := chunk; upto bigint; has_more integer; valid bigint; trimmed bigint; batch record;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT position INTO numbered FROM "stored_work".tenure_journal_types WHERE id = type_id;
        upto := after;
        IF coalesce(numbered, 0) <> after OR (EXISTS (SELECT FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position = 0) OR EXISTS (SELECT FROM "stored_work".tenure_journal_erasures WHERE type = type_id AND position = 0)) THEN
            SELECT position INTO numbered FROM "stored_work".tenure_journal_types WHERE id = type_id FOR NO KEY UPDATE;
            valid := CASE WHEN after > coalesce(numbered, 0) THEN coalesce(numbered, 0) ELSE (
                SELECT CASE WHEN last < after THEN last END FROM "stored_work".tenure_journal_gaps
                WHERE type = type_id AND following > after ORDER BY following LIMIT 1) END;
            IF valid IS NULL AND numbered IS NOT NULL THEN
        IF (EXISTS (SELECT FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position = 0) OR EXISTS (SELECT FROM "stored_work".tenure_journal_erasures WHERE type = type_id AND position = 0)) THEN
            this_server := extract(epoch FROM pg_postmaster_start_time()) || ' '
            || pg_relation_filenode('"stored_work".tenure_journal_types');
            IF this_server IS DISTINCT FROM coalesce(
                (SELECT server FROM "stored_work".tenure_journal_gaps WHERE type = type_id ORDER BY following DESC LIMIT 1),
                (SELECT server FROM "stored_work".tenure_journal_gaps WHERE type = 0 LIMIT 1))
            THEN
                INSERT INTO "stored_work".tenure_journal_gaps
                VALUES (type_id, greatest(numbered + 1, now_us), numbered, this_server);
                numbered := greatest(numbered + 1, now_us);
            END IF;
            WITH next AS (
                SELECT tid, is_batch,
                    numbered + sum(count) OVER (ORDER BY is_batch, id, seq) AS position
                FROM ((SELECT ctid AS tid, false AS is_batch, stream AS id, seq, 1 AS count
                        FROM "stored_work".tenure_journal_erasures WHERE type = type_id AND position = 0 LIMIT chunk)
                    UNION ALL (SELECT ctid, true, id, 0, count FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position = 0 ORDER BY id LIMIT chunk)
                    ORDER BY is_batch, id, seq LIMIT chunk) p),
            batches AS (UPDATE "stored_work".tenure_journal_batches u SET position = n.position
                FROM next n WHERE n.is_batch AND u.ctid = n.tid),
            erasures AS (UPDATE "stored_work".tenure_journal_erasures u SET position = n.position
                FROM next n WHERE NOT n.is_batch AND u.ctid = n.tid)
            SELECT max(position), count(*) INTO newest, assigned FROM next;
            numbered := coalesce(newest, numbered);
            UPDATE "stored_work".tenure_journal_types SET position = numbered WHERE id = type_id;
        END IF;
                upto := numbered;
            END IF;
        END IF;
        -- This bounds the work even where all events were deleted.
        IF upto - after > room THEN
            upto := least(upto, (SELECT position FROM "stored_work".tenure_journal_erasures
                WHERE type = type_id AND position > after ORDER BY position OFFSET room LIMIT 1));
            FOR batch IN SELECT position, least(CASE WHEN 0 = ANY (streams) THEN (SELECT sum(last - first + 1)::bigint
                FROM unnest(streams, firsts, lasts) c (stream, first, last) WHERE stream <> 0)
            ELSE count END, position - after) AS count
                FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position > after ORDER BY position
            LOOP
                room := room - batch.count;
                IF room <= 0 THEN
                    upto := least(upto, batch.position + room);
                    EXIT;
                END IF;
            END LOOP;
        END IF;
        has_more := (assigned = chunk OR upto < numbered)::int;
        reply := '';
        IF upto > after THEN
            SELECT coalesce(string_agg(decode('93d3', 'hex') || int8send(position) || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(seq), ''), '') INTO reply FROM (
                SELECT position, seq, (SELECT entity_id FROM "stored_work".tenure_journal_streams WHERE id = e.stream)
                FROM "stored_work".tenure_journal_erasures e WHERE type = type_id AND position > after AND position <= upto
                ORDER BY position) e;
        END IF;
        IF upto > after THEN
            SELECT reply || coalesce(string_agg(coalesce(
                decode('97d3', 'hex') || int8send(position) || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(stream) || decode('d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data,
                decode('94d3', 'hex') || int8send(position) || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(stream) || decode('d3', 'hex') || int8send(seq)), ''), '')
            INTO reply FROM (
                SELECT *, sum(length(data)) OVER (ORDER BY position ROWS UNBOUNDED PRECEDING) size
                FROM (
                    SELECT w.*, s.entity_id, e.kind, e.checksum, e.data FROM (
                        SELECT ends - last + seq AS position, stream, seq
                        FROM "stored_work".tenure_journal_batches b, LATERAL (SELECT c.*,
                b.position - b.count + sum(last - first + 1) OVER (ORDER BY place)::bigint AS ends
            FROM unnest(b.streams, b.firsts, b.lasts)
                WITH ORDINALITY c (stream, first, last, place)) c, generate_series(
                            greatest(first, last - (ends - after) + 1),
                            least(last, last - (ends - upto))) seq
                        WHERE b.type = type_id AND b.position > after AND b.position <= coalesce((
                            SELECT position FROM "stored_work".tenure_journal_batches
                            WHERE type = type_id AND position >= upto ORDER BY position LIMIT 1),
                            upto) AND stream <> 0
                        ORDER BY 1 OFFSET 0) w
                    CROSS JOIN LATERAL (SELECT entity_id FROM "stored_work".tenure_journal_streams
                        WHERE id = w.stream AND erased < w.seq LIMIT 1) s
                    LEFT JOIN LATERAL (SELECT * FROM "stored_work".tenure_journal_events x
                        WHERE x.stream = w.stream AND x.seq = w.seq LIMIT 1) e ON true
                    WHERE e.seq IS NOT NULL OR (SELECT w.seq <= greatest(superseded, released)
                        FROM "stored_work".tenure_journal_marks m WHERE m.stream = w.stream) IS NOT TRUE
                    ORDER BY position LIMIT most) found
                ) page WHERE coalesce(size - length(data), 0) < 1048576;
            SELECT floor INTO trimmed FROM "stored_work".tenure_journal_sweeps WHERE type = type_id;
        END IF;
        reply := decode('94d3', 'hex') || int8send(upto) || decode('d3', 'hex') || int8send(coalesce(has_more,0)) || decode('d3', 'hex') || int8send(coalesce(valid,-1)) || decode('d3', 'hex') || int8send(coalesce(trimmed,0))
            || reply;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_read2_v1(IN journal text, IN type_id bigint, IN after bigint, IN most bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_read_v1(IN journal text, IN type_id bigint, IN after bigint, IN most bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; numbered bigint; newest bigint; assigned bigint := 0; this_server text; chunk bigint := greatest(most, 1000); room bigint := chunk; upto bigint; has_more integer; valid bigint; trimmed bigint; batch record;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT position INTO numbered FROM "stored_work".tenure_journal_types WHERE id = type_id;
        upto := after;
        IF coalesce(numbered, 0) <> after OR (EXISTS (SELECT FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position = 0) OR EXISTS (SELECT FROM "stored_work".tenure_journal_erasures WHERE type = type_id AND position = 0)) THEN
            SELECT position INTO numbered FROM "stored_work".tenure_journal_types WHERE id = type_id FOR NO KEY UPDATE;
            valid := CASE WHEN after > coalesce(numbered, 0) THEN coalesce(numbered, 0) ELSE (
                SELECT CASE WHEN last < after THEN last END FROM "stored_work".tenure_journal_gaps
                WHERE type = type_id AND following > after ORDER BY following LIMIT 1) END;
            IF valid IS NULL AND numbered IS NOT NULL THEN
        IF (EXISTS (SELECT FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position = 0) OR EXISTS (SELECT FROM "stored_work".tenure_journal_erasures WHERE type = type_id AND position = 0)) THEN
            this_server := extract(epoch FROM pg_postmaster_start_time()) || ' '
            || pg_relation_filenode('"stored_work".tenure_journal_types');
            IF this_server IS DISTINCT FROM coalesce(
                (SELECT server FROM "stored_work".tenure_journal_gaps WHERE type = type_id ORDER BY following DESC LIMIT 1),
                (SELECT server FROM "stored_work".tenure_journal_gaps WHERE type = 0 LIMIT 1))
            THEN
                INSERT INTO "stored_work".tenure_journal_gaps
                VALUES (type_id, greatest(numbered + 1, now_us), numbered, this_server);
                numbered := greatest(numbered + 1, now_us);
            END IF;
            WITH next AS (
                SELECT tid, is_batch,
                    numbered + sum(count) OVER (ORDER BY is_batch, id, seq) AS position
                FROM ((SELECT ctid AS tid, false AS is_batch, stream AS id, seq, 1 AS count
                        FROM "stored_work".tenure_journal_erasures WHERE type = type_id AND position = 0 LIMIT chunk)
                    UNION ALL (SELECT ctid, true, id, 0, count FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position = 0 ORDER BY id LIMIT chunk)
                    ORDER BY is_batch, id, seq LIMIT chunk) p),
            batches AS (UPDATE "stored_work".tenure_journal_batches u SET position = n.position
                FROM next n WHERE n.is_batch AND u.ctid = n.tid),
            erasures AS (UPDATE "stored_work".tenure_journal_erasures u SET position = n.position
                FROM next n WHERE NOT n.is_batch AND u.ctid = n.tid)
            SELECT max(position), count(*) INTO newest, assigned FROM next;
            numbered := coalesce(newest, numbered);
            UPDATE "stored_work".tenure_journal_types SET position = numbered WHERE id = type_id;
        END IF;
                upto := numbered;
            END IF;
        END IF;
        -- This bounds the work even where all events were deleted.
        IF upto - after > room THEN
            upto := least(upto, (SELECT position FROM "stored_work".tenure_journal_erasures
                WHERE type = type_id AND position > after ORDER BY position OFFSET room LIMIT 1));
            FOR batch IN SELECT position, least(CASE WHEN 0 = ANY (streams) THEN (SELECT sum(last - first + 1)::bigint
                FROM unnest(streams, firsts, lasts) c (stream, first, last) WHERE stream <> 0)
            ELSE count END, position - after) AS count
                FROM "stored_work".tenure_journal_batches WHERE type = type_id AND position > after ORDER BY position
            LOOP
                room := room - batch.count;
                IF room <= 0 THEN
                    upto := least(upto, batch.position + room);
                    EXIT;
                END IF;
            END LOOP;
        END IF;
        has_more := (assigned = chunk OR upto < numbered)::int;
        reply := '';
        IF upto > after THEN
            SELECT reply || coalesce(string_agg(coalesce(
                decode('97d3', 'hex') || int8send(position) || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(stream) || decode('d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data,
                decode('94d3', 'hex') || int8send(position) || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(stream) || decode('d3', 'hex') || int8send(seq)), ''), '')
            INTO reply FROM (
                SELECT *, sum(length(data)) OVER (ORDER BY position ROWS UNBOUNDED PRECEDING) size
                FROM (
                    SELECT w.*, s.entity_id, e.kind, e.checksum, e.data FROM (
                        SELECT ends - last + seq AS position, stream, seq
                        FROM "stored_work".tenure_journal_batches b, LATERAL (SELECT c.*,
                b.position - b.count + sum(last - first + 1) OVER (ORDER BY place)::bigint AS ends
            FROM unnest(b.streams, b.firsts, b.lasts)
                WITH ORDINALITY c (stream, first, last, place)) c, generate_series(
                            greatest(first, last - (ends - after) + 1),
                            least(last, last - (ends - upto))) seq
                        WHERE b.type = type_id AND b.position > after AND b.position <= coalesce((
                            SELECT position FROM "stored_work".tenure_journal_batches
                            WHERE type = type_id AND position >= upto ORDER BY position LIMIT 1),
                            upto) AND stream <> 0
                        ORDER BY 1 OFFSET 0) w
                    CROSS JOIN LATERAL (SELECT entity_id FROM "stored_work".tenure_journal_streams
                        WHERE id = w.stream AND erased < w.seq LIMIT 1) s
                    LEFT JOIN LATERAL (SELECT * FROM "stored_work".tenure_journal_events x
                        WHERE x.stream = w.stream AND x.seq = w.seq LIMIT 1) e ON true
                    WHERE e.seq IS NOT NULL OR (SELECT w.seq <= greatest(superseded, released)
                        FROM "stored_work".tenure_journal_marks m WHERE m.stream = w.stream) IS NOT TRUE
                    ORDER BY position LIMIT most) found
                ) page WHERE coalesce(size - length(data), 0) < 1048576;
            SELECT floor INTO trimmed FROM "stored_work".tenure_journal_sweeps WHERE type = type_id;
        END IF;
        IF valid IS NOT NULL THEN
            RAISE data_exception USING MESSAGE = 'the journal went back to position ' || valid;
        ELSIF trimmed > after THEN
            RAISE data_exception USING MESSAGE = 'events were deleted up to position ' || trimmed;
        END IF;
        reply := decode('92d3', 'hex') || int8send(upto) || decode('d3', 'hex') || int8send(coalesce(has_more,0)) || reply;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_read_v1(IN journal text, IN type_id bigint, IN after bigint, IN most bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_readers_v1(IN journal text, IN type_id bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT string_agg(decode('92c6', 'hex') || int4send(length(name)) || name || decode('d3', 'hex') || int8send(position), '') INTO reply FROM "stored_work".tenure_journal_readers WHERE type = type_id;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_readers_v1(IN journal text, IN type_id bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_receipt_keys_v1(IN journal text, IN most bigint, IN heads_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; heads bigint[] := heads_text; span record; parts bytea[]; total bigint := 0;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        FOR span IN SELECT * FROM (SELECT place, heads[1][place] AS stream FROM generate_series(1, array_length(heads, 2)) place) w LOOP
            SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('91c6', 'hex') || int4send(length(key)) || key, '') FILTER (WHERE true), '') INTO reply FROM (
                SELECT key FROM "stored_work".tenure_journal_receipts WHERE stream = span.stream LIMIT most) r
            WHERE (SELECT is_erasing FROM "stored_work".tenure_journal_marks m WHERE m.stream = span.stream) IS NOT TRUE;
            parts := array_append(parts, reply);
            total := total + length(reply);
            EXIT WHEN total >= 33554432;
        END LOOP;
        IF parts IS NOT NULL THEN
            SELECT string_agg(p, '') INTO reply FROM unnest(parts) p;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_receipt_keys_v1(IN journal text, IN most bigint, IN heads_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_receipts_v1(IN journal text, IN keys_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; keys bigint[] := keys_text; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT string_agg(decode('94d3', 'hex') || int8send(place) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(digest)) || digest || decode('c6', 'hex') || int4send(length(answer)) || answer, '') INTO reply
        FROM (SELECT place, keys[1][place] AS stream, substr(blob, keys[2][place]::int, keys[3][place]::int) AS key FROM generate_series(1, array_length(keys, 2)) place) w, LATERAL (
            SELECT * FROM "stored_work".tenure_journal_receipts r WHERE r.stream = w.stream AND r.key = w.key
                AND (SELECT is_erasing FROM "stored_work".tenure_journal_marks m WHERE m.stream = r.stream) IS NOT TRUE LIMIT 1) r;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_receipts_v1(IN journal text, IN keys_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_reminders_v1(IN journal text, IN ranges_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; ranges bigint[] := ranges_text; span record; parts bytea[]; total bigint := 0;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        FOR span IN SELECT * FROM (SELECT place, ranges[1][place] AS stream, substr(blob, ranges[2][place]::int, ranges[3][place]::int) AS low, substr(blob, ranges[4][place]::int, ranges[5][place]::int) AS high, ranges[6][place] AS count FROM generate_series(1, array_length(ranges, 2)) place) w LOOP
            SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('97d3', 'hex') || int8send(n) || decode('c6', 'hex') || int4send(length(key)) || key || decode('d3', 'hex') || int8send(due_us-now_us) || decode('d3', 'hex') || int8send(shard) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE true), '') INTO reply FROM (
                SELECT *, sum(length(data)) OVER (ORDER BY key) AS size,
                    (SELECT count(*) FROM "stored_work".tenure_journal_reminders WHERE stream = span.stream AND key >= span.low AND key < span.high) AS n
                FROM (SELECT * FROM "stored_work".tenure_journal_reminders WHERE stream = span.stream AND key >= span.low AND key < span.high ORDER BY key LIMIT span.count) r
                ) r WHERE size - length(data) < 1048576;
            
            parts := array_append(parts, reply);
            total := total + length(reply);
            EXIT WHEN total >= 33554432;
        END LOOP;
        IF parts IS NOT NULL THEN
            SELECT string_agg(p, '') INTO reply FROM unnest(parts) p;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_reminders_v1(IN journal text, IN ranges_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_set_reader_v1(IN journal text, IN type_id bigint, IN reader bytea, IN reached bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        IF reached IS NULL THEN
            DELETE FROM "stored_work".tenure_journal_readers WHERE type = type_id AND name = reader;
        ELSE
            INSERT INTO "stored_work".tenure_journal_readers VALUES (type_id, reached, reader)
            ON CONFLICT (type, name) DO UPDATE SET position = reached;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_set_reader_v1(IN journal text, IN type_id bigint, IN reader bytea, IN reached bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_streams_v1(IN journal text, IN only_cluster bytea, IN only_type bytea, IN first_cluster bytea, IN first_type bytea, IN first_id bytea, IN most bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; its record;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        FOR its IN SELECT * FROM "stored_work".tenure_journal_types
            WHERE cluster = coalesce(only_cluster, cluster)
                AND type_name = coalesce(only_type, type_name)
                AND (cluster, type_name) >= (first_cluster, first_type)
            ORDER BY cluster, type_name
        LOOP
            IF (its.cluster, its.type_name) > (first_cluster, first_type) THEN
                first_id := '';
            END IF;
            SELECT coalesce(reply, '')
                || coalesce(string_agg(decode('98c6', 'hex') || int4send(length(its.cluster)) || its.cluster || decode('c6', 'hex') || int4send(length(its.type_name)) || its.type_name || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(id) || decode('d3', 'hex') || int8send(epoch) || decode('d3', 'hex') || int8send(version) || decode('d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(erased), ''), ''),
                most - count(*)
            INTO reply, most
            FROM (SELECT * FROM "stored_work".tenure_journal_streams WHERE type = its.id AND entity_id >= first_id
                ORDER BY entity_id LIMIT most) s;
            EXIT WHEN most = 0;
        END LOOP;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_streams_v1(IN journal text, IN only_cluster bytea, IN only_type bytea, IN first_cluster bytea, IN first_type bytea, IN first_id bytea, IN most bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_sweep_v1(IN journal text, IN type_id bigint, IN most bigint, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; done bigint := 0; deleted bigint; sweep "stored_work".tenure_journal_sweeps; batch record; numbered bigint; bound bigint; credit bigint; upto bigint;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT * INTO sweep FROM "stored_work".tenure_journal_sweeps WHERE type = type_id AND pg_try_advisory_xact_lock(hashtextextended(journal, 0)) FOR UPDATE;
        SELECT position INTO numbered FROM "stored_work".tenure_journal_types WHERE id = type_id;
        SELECT least(numbered, min(position)) INTO bound FROM "stored_work".tenure_journal_readers WHERE type = type_id;
        credit := sweep.garbage + sweep.supersedes::int * (numbered - sweep.newest)
            + least(sweep.held, greatest(0, bound - sweep.horizon));
        IF sweep.reached = sweep.newest AND credit > 0 AND (credit >= sweep.kept / 8
            OR sweep.kept <= most OR sweep.at_us <= now_us - 86400000000)
        THEN
            SELECT 0, numbered, bound, 0, 0, 0, now_us INTO sweep.reached, sweep.newest,
                sweep.horizon, sweep.garbage, sweep.kept, sweep.held, sweep.at_us;
        END IF;
        IF sweep.reached < sweep.newest THEN
            upto := sweep.newest;
            sweep.horizon := least(sweep.horizon, bound);
            FOR batch IN SELECT position, CASE WHEN 0 = ANY (streams) THEN (SELECT sum(last - first + 1)::bigint
                FROM unnest(streams, firsts, lasts) c (stream, first, last) WHERE stream <> 0)
            ELSE count END AS count FROM "stored_work".tenure_journal_batches
                WHERE type = type_id AND position > sweep.reached AND position <= sweep.newest
                ORDER BY position
            LOOP
                done := done + batch.count;
                IF done >= most THEN
                    upto := batch.position;
                    EXIT;
                END IF;
            END LOOP;
            WITH parts AS MATERIALIZED (
                SELECT *, CASE stream WHEN 0 THEN last
                    ELSE least(last, greatest(first - 1, gone, free)) END AS cut FROM (
                    SELECT b.ctid AS tid, c.*, greatest(0, s.erased, m.superseded) AS gone,
                        least(last, coalesce(m.released, 0)) AS released,
                        least(last, coalesce(m.released, 0), last - (ends - bound)) AS free
                    FROM "stored_work".tenure_journal_batches b CROSS JOIN LATERAL (SELECT c.*,
                b.position - b.count + sum(last - first + 1) OVER (ORDER BY place)::bigint AS ends
            FROM unnest(b.streams, b.firsts, b.lasts)
                WITH ORDINALITY c (stream, first, last, place)) c
                    LEFT JOIN LATERAL (SELECT erased FROM "stored_work".tenure_journal_streams
                        WHERE id = c.stream LIMIT 1) s ON true
                    LEFT JOIN LATERAL (SELECT * FROM "stored_work".tenure_journal_marks x
                        WHERE x.stream = c.stream LIMIT 1) m ON true
                    WHERE b.type = type_id
                        AND b.position > sweep.reached AND b.position <= upto) p),
            events AS (
                DELETE FROM "stored_work".tenure_journal_events WHERE ctid = ANY (ARRAY(
                    SELECT e.ctid FROM parts p, LATERAL (SELECT ctid FROM "stored_work".tenure_journal_events x
                        WHERE x.stream = p.stream
                            AND x.seq BETWEEN greatest(first, gone + 1) AND free OFFSET 0) e
                    WHERE free >= greatest(first, gone + 1)))),
            pieces AS (
                SELECT tid, stream, v.*, count(*) FILTER (WHERE NOT is_dead)
                    OVER (PARTITION BY tid ORDER BY v.place) AS run
                FROM parts p, LATERAL (VALUES (2 * place, first, cut, true),
                    (2 * place + 1, cut + 1, last, false)) v (place, first, last, is_dead)
                WHERE v.first <= v.last),
            runs AS (
                SELECT tid, min(place) AS place, bool_or(is_dead AND stream <> 0) AS has_died,
                    CASE WHEN is_dead THEN 0 ELSE min(stream) END AS stream,
                    CASE WHEN is_dead THEN 1 ELSE min(first) END AS first,
                    CASE WHEN is_dead THEN sum(last - first + 1)::bigint ELSE min(last) END AS last
                FROM pieces GROUP BY tid, run, is_dead),
            changed AS (
                SELECT tid, max(stream) > 0 AS is_live, array_agg(stream ORDER BY place) AS streams,
                    array_agg(first ORDER BY place) AS firsts,
                    array_agg(last ORDER BY place) AS lasts
                FROM runs GROUP BY tid HAVING bool_or(has_died)),
            dropped AS (DELETE FROM "stored_work".tenure_journal_batches
                WHERE ctid = ANY (ARRAY(SELECT tid FROM changed WHERE NOT is_live))),
            shortened AS (UPDATE "stored_work".tenure_journal_batches u
                SET streams = c.streams, firsts = c.firsts, lasts = c.lasts
                FROM changed c WHERE c.is_live AND u.ctid = c.tid)
            UPDATE "stored_work".tenure_journal_sweeps u SET floor = greatest(u.floor, t.floor), reached = upto,
                kept = sweep.kept + t.kept, held = sweep.held + t.held, garbage = sweep.garbage,
                newest = sweep.newest, horizon = sweep.horizon, at_us = sweep.at_us
            FROM (SELECT
                max(ends - last + free) FILTER (WHERE free >= greatest(first, gone + 1)) AS floor,
                coalesce(sum(last - cut), 0) AS kept,
                coalesce(sum(greatest(0, released - cut)), 0) AS held
                FROM parts) t
            WHERE u.type = type_id;
        END IF;
        reply := decode('91d3', 'hex') || int8send(done);
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_sweep_v1(IN journal text, IN type_id bigint, IN most bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_values_v1(IN journal text, IN ranges_text text, IN blob bytea, INOUT reply bytea)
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
    SELECT f.version INTO found_format FROM "stored_work".tenure_formats f
        WHERE f.component = 'journal';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for journal';
    ELSIF found_format <> 1 THEN
        RAISE 'the journal tables have format %, and this release supports format 1: '
            'upgrade tenure or use another schema', found_format;
    END IF;
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; ranges bigint[] := ranges_text; span record; parts bytea[]; total bigint := 0;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        FOR span IN SELECT * FROM (SELECT place, ranges[1][place] AS stream, substr(blob, ranges[2][place]::int, ranges[3][place]::int) AS low, substr(blob, ranges[4][place]::int, ranges[5][place]::int) AS high, ranges[6][place] AS count FROM generate_series(1, array_length(ranges, 2)) place) w LOOP
            SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('93c6', 'hex') || int4send(length(key)) || key || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE true), '') INTO reply FROM (
                SELECT *, sum(length(data)) OVER (ORDER BY key) AS size FROM (
                    SELECT * FROM "stored_work".tenure_journal_values
                    WHERE stream = span.stream AND key >= span.low AND key < span.high
                    ORDER BY key LIMIT span.count) v
                ) v WHERE size - length(data) < 1048576 AND (SELECT is_erasing FROM "stored_work".tenure_journal_marks m WHERE m.stream = span.stream) IS NOT TRUE;
            
            parts := array_append(parts, reply);
            total := total + length(reply);
            EXIT WHEN total >= 33554432;
        END LOOP;
        IF parts IS NOT NULL THEN
            SELECT string_agg(p, '') INTO reply FROM unnest(parts) p;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_values_v1(IN journal text, IN ranges_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE stored_work.seen (
    till text,
    seq integer
);

ALTER TABLE stored_work.seen OWNER TO app;

CREATE TABLE stored_work.tenure_formats (
    component text NOT NULL,
    version integer NOT NULL
);

ALTER TABLE stored_work.tenure_formats OWNER TO app;

CREATE TABLE stored_work.tenure_journal_batches (
    type bigint NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    id bigint NOT NULL,
    count bigint NOT NULL,
    streams bigint[] NOT NULL,
    firsts bigint[] NOT NULL,
    lasts bigint[] NOT NULL
);

ALTER TABLE stored_work.tenure_journal_batches OWNER TO app;

ALTER TABLE stored_work.tenure_journal_batches ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME stored_work.tenure_journal_batches_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE stored_work.tenure_journal_claims (
    stream bigint NOT NULL,
    epoch bigint NOT NULL,
    ended bigint NOT NULL,
    version bigint NOT NULL
);

ALTER TABLE stored_work.tenure_journal_claims OWNER TO app;

CREATE TABLE stored_work.tenure_journal_erasures (
    stream bigint NOT NULL,
    seq bigint NOT NULL,
    type bigint NOT NULL,
    "position" bigint NOT NULL
);

ALTER TABLE stored_work.tenure_journal_erasures OWNER TO app;

CREATE TABLE stored_work.tenure_journal_events (
    stream bigint NOT NULL,
    seq bigint NOT NULL,
    kind bigint NOT NULL,
    checksum bigint NOT NULL,
    data bytea NOT NULL
);

ALTER TABLE stored_work.tenure_journal_events OWNER TO app;

CREATE TABLE stored_work.tenure_journal_gaps (
    type bigint NOT NULL,
    following bigint NOT NULL,
    last bigint NOT NULL,
    server text NOT NULL
);

ALTER TABLE stored_work.tenure_journal_gaps OWNER TO app;

CREATE TABLE stored_work.tenure_journal_holds (
    stream bigint NOT NULL,
    at_us bigint NOT NULL,
    holder bigint NOT NULL,
    key bytea NOT NULL,
    holder_key bytea NOT NULL
);

ALTER TABLE stored_work.tenure_journal_holds OWNER TO app;

CREATE TABLE stored_work.tenure_journal_kinds (
    id bigint NOT NULL,
    name bytea NOT NULL,
    shape bytea NOT NULL
);

ALTER TABLE stored_work.tenure_journal_kinds OWNER TO app;

CREATE TABLE stored_work.tenure_journal_marks (
    stream bigint NOT NULL,
    superseded bigint DEFAULT 0 NOT NULL,
    released bigint DEFAULT 0 NOT NULL,
    garbage bigint NOT NULL,
    is_pending boolean DEFAULT true NOT NULL,
    is_erasing boolean DEFAULT false NOT NULL
)
WITH (fillfactor='50');

ALTER TABLE stored_work.tenure_journal_marks OWNER TO app;

CREATE TABLE stored_work.tenure_journal_meta (
    one integer NOT NULL,
    journal_id text NOT NULL,
    CONSTRAINT tenure_journal_meta_one_check CHECK ((one = 1))
);

ALTER TABLE stored_work.tenure_journal_meta OWNER TO app;

CREATE TABLE stored_work.tenure_journal_readers (
    type bigint NOT NULL,
    "position" bigint NOT NULL,
    name bytea NOT NULL
);

ALTER TABLE stored_work.tenure_journal_readers OWNER TO app;

CREATE TABLE stored_work.tenure_journal_receipts (
    stream bigint NOT NULL,
    at_us bigint NOT NULL,
    checksum bigint NOT NULL,
    key bytea NOT NULL,
    digest bytea NOT NULL,
    answer bytea NOT NULL
);

ALTER TABLE stored_work.tenure_journal_receipts OWNER TO app;

CREATE TABLE stored_work.tenure_journal_reminders (
    stream bigint NOT NULL,
    type bigint NOT NULL,
    due_us bigint NOT NULL,
    shard bigint NOT NULL,
    kind bigint NOT NULL,
    checksum bigint NOT NULL,
    key bytea NOT NULL,
    data bytea NOT NULL
);

ALTER TABLE stored_work.tenure_journal_reminders OWNER TO app;

CREATE TABLE stored_work.tenure_journal_snapshots (
    stream bigint NOT NULL,
    seq bigint NOT NULL,
    checksum bigint NOT NULL,
    shape bytea NOT NULL,
    data bytea NOT NULL
);

ALTER TABLE stored_work.tenure_journal_snapshots OWNER TO app;

CREATE TABLE stored_work.tenure_journal_streams (
    id bigint NOT NULL,
    type bigint NOT NULL,
    epoch bigint DEFAULT 0 NOT NULL,
    version bigint DEFAULT 0 NOT NULL,
    seq bigint DEFAULT 0 NOT NULL,
    erased bigint DEFAULT 0 NOT NULL,
    erased_by bigint DEFAULT 0 NOT NULL,
    entity_id bytea NOT NULL
)
WITH (fillfactor='50');

ALTER TABLE stored_work.tenure_journal_streams OWNER TO app;

ALTER TABLE stored_work.tenure_journal_streams ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME stored_work.tenure_journal_streams_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE stored_work.tenure_journal_sweeps (
    type bigint NOT NULL,
    floor bigint DEFAULT 0 NOT NULL,
    garbage bigint NOT NULL,
    at_us bigint DEFAULT 0 NOT NULL,
    horizon bigint DEFAULT 0 NOT NULL,
    reached bigint DEFAULT 0 NOT NULL,
    newest bigint DEFAULT 0 NOT NULL,
    kept bigint DEFAULT 0 NOT NULL,
    held bigint DEFAULT 0 NOT NULL,
    supersedes boolean NOT NULL
);

ALTER TABLE stored_work.tenure_journal_sweeps OWNER TO app;

CREATE TABLE stored_work.tenure_journal_types (
    id bigint NOT NULL,
    cluster bytea NOT NULL,
    type_name bytea NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL
);

ALTER TABLE stored_work.tenure_journal_types OWNER TO app;

CREATE TABLE stored_work.tenure_journal_values (
    stream bigint NOT NULL,
    checksum bigint NOT NULL,
    key bytea NOT NULL,
    data bytea NOT NULL
);

ALTER TABLE stored_work.tenure_journal_values OWNER TO app;

CREATE TABLE stored_work.tenure_projections (
    cluster text NOT NULL,
    name text NOT NULL,
    origin text NOT NULL,
    "position" bigint NOT NULL
);

ALTER TABLE stored_work.tenure_projections OWNER TO app;

COPY stored_work.seen (till, seq) FROM stdin;
m	1
m	2
m	3
gone	1
\.

COPY stored_work.tenure_formats (component, version) FROM stdin;
journal	1
\.

COPY stored_work.tenure_journal_batches (type, "position", id, count, streams, firsts, lasts) FROM stdin;
1328490200656867984	0	2	1	{4}	{1}	{1}
1328490200656867984	0	6	1	{6}	{1}	{1}
3662140319945989431	3	5	1	{5}	{3}	{3}
1328490200656867984	0	10	1	{6}	{2}	{2}
5921205386598708629	3	9	1	{2}	{3}	{3}
3662140319945989431	6	11	1	{5}	{4}	{4}
3662140319945989431	7	12	1	{5}	{5}	{5}
9020087166027186593	0	13	1	{8}	{1}	{1}
1328490200656867984	0	14	1	{10}	{1}	{1}
7219476626195983703	0	15	1	{12}	{1}	{1}
9020087166027186593	0	16	1	{11}	{1}	{1}
1328490200656867984	0	17	1	{15}	{1}	{1}
7219476626195983703	0	18	1	{18}	{1}	{1}
5329749118707119097	0	19	1	{1}	{1}	{1}
1328490200656867984	0	20	1	{19}	{1}	{1}
7219476626195983703	0	21	1	{23}	{1}	{1}
\.

COPY stored_work.tenure_journal_claims (stream, epoch, ended, version) FROM stdin;
1	1798328653952742	0	0
3	1798328653978116	0	0
2	1798328653978116	0	0
4	1798328654318757	0	0
5	1798328654589682	0	0
6	1798328654692450	0	0
7	1798328654724169	0	0
6	1798328654827603	1798328654692450	1
3	1798328653978117	1798328653978116	0
7	1798328672169043	1798328654724169	1
7	1798328672191367	1798328672169043	1
7	1798328672341624	1798328672191367	1
8	1798328672609847	0	0
9	1798328672645743	0	0
10	1798328672655060	0	0
11	1798328672680995	0	0
12	1798328672721718	0	0
13	1798328672721718	0	0
14	1798328672781796	0	0
15	1798328672801882	0	0
16	1798328672811190	0	0
17	1798328672857161	0	0
18	1798328672893439	0	0
13	1798328672899984	1798328672721718	2
14	1798328672944592	1798328672781796	2
16	1798328672980811	1798328672811190	1
19	1798328673034709	0	0
20	1798328673074933	0	0
18	1798328673074933	1798328672893439	1
21	1798328673113063	0	0
1	1798328673140232	1798328653952742	1
20	1798328673297967	1798328673074933	3
13	1798328674018416	1798328672899984	4
14	1798328674085585	1798328672944592	4
16	1798328674095173	1798328672980811	3
18	1798328674198095	1798328673074933	1
1	1798328674299405	1798328673140232	1
20	1798328674452231	1798328673297967	5
22	1798328675123074	0	0
23	1798328675137655	0	0
24	1798328676167129	0	0
13	1798328676278990	1798328674018416	6
14	1798328676334161	1798328674085585	6
16	1798328676406411	1798328674095173	5
18	1798328676464713	1798328674198095	1
\.

COPY stored_work.tenure_journal_erasures (stream, seq, type, "position") FROM stdin;
7	1	3662140319945989431	5
\.

COPY stored_work.tenure_journal_events (stream, seq, kind, checksum, data) FROM stdin;
4	1	163620015970503917	962851772	\\x7b2232653730646437383965656534373063223a205b22222c20315d7d
5	3	9177894670973780159	1826943001	\\x9103
6	1	163620015970503917	10213891	\\x7b2232656563363530633365333039616636223a205b223664222c20315d7d
2	3	6839045491422094988	3195558425	\\x9192d9316d6574657220696e206a6f75726e616c20663032396332326564383366346335653838653562393436363331336264333304
6	2	163620015970503917	1819373746	\\x7b2231313465346161346632633132393934223a205b223664222c20305d2c202232656563363530633365333039616636223a205b223664222c20315d7d
5	4	9177894670973780159	1964538229	\\x9104
5	5	9177894670973780159	453277858	\\x9105
8	1	1973645563259887776	528806914	\\x9195dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090809080
10	1	163620015970503917	3930898954	\\x7b2264373537303135623539643764333831223a205b2237333734363137343635222c20315d7d
12	1	9177894670973780159	3213081751	\\x9114
11	1	1973645563259887776	1860035027	\\x9195c09192bb6a6f622d31312d316634336366646530366130386363326439623692fb14809080
15	1	163620015970503917	246442063	\\x7b2232656563363530633365333039616636223a205b223733363136373631222c20315d7d
18	1	9177894670973780159	1435979900	\\x9101
1	1	9177894670973780159	2930522040	\\x9101
19	1	163620015970503917	161059174	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
23	1	9177894670973780159	2155310482	\\x9108
\.

COPY stored_work.tenure_journal_gaps (type, following, last, server) FROM stdin;
0	0	0	1798328602.101269 16624
\.

COPY stored_work.tenure_journal_holds (stream, at_us, holder, key, holder_key) FROM stdin;
11	1798328672692852	11	\\xff4153379ab02904d080dfe1445808b1011e	\\xff4a1f43cfde06a08cc2d9b6
12	1798328672732223	11	\\xff529b99d19f0dab67e3a3675bd202ca0354	\\xff4a1f43cfde06a08cc2d9b6
13	1798328672732223	13	\\xff41030b873fc45a739faaba88ceec7daf48	\\xff4ad31405bde57673887bb1
12	1798328672776507	11	\\x6a6f622d31312d31663433636664653036613038636332643962362f637265646974	\\xff4a1f43cfde06a08cc2d9b6
14	1798328672792336	14	\\xff41b03aa4111dd1aeb42ed4c339c2eff986	\\xff4ac5755c6f9ea83e89ea20
13	1798328675829660	13	\\xff417271c4b87aa023ae55ecd711ccbf363a	\\xff45d31405bde57673887bb1
14	1798328675876795	14	\\xff41a3023ed24165c7fae26ff0892fdc610c	\\xff45c5755c6f9ea83e89ea20
16	1798328675931783	16	\\xff4140d0ba2b92c7e24c8a0adec263a55a86	\\xff45996c9b3c78d4cd2d6c7f
17	1798328676140224	17	\\xff4194874931a5ac42cf8d76d89ba941e1b5	\\xff4f0006639205bc2c490000000000000004
17	1798328676252594	17	\\xff41f4f9e9cbc09e9e6f0fb02f693ea88a89	\\xff4f0006639205bc2c490000000000000001
20	1798328676277295	20	\\xff41da5d11fd653a8cf6bccd36b66f42c5ba	\\xff550006639205bf7ef50000000000000006
\.

COPY stored_work.tenure_journal_kinds (id, name, shape) FROM stdin;
6839045491422094988	\\x74656e7572652e6368616e676564	\\x9301009395a5636c617373b14368616e6765645b50726f67726573735dc09192a57374617465018095a5636c617373a850726f6772657373c09292a66f726967696ea373747292a8706f736974696f6ea3696e748093a4656e756da09192c41b929301a66f726967696ec401a09301a8706f736974696f6ec4010090
163620015970503917	\\x74656e7572652e636174616c6f67	\\x6a736f6e
9177894670973780159	\\x776f726b2e6164646564	\\x9301009195a5636c617373a54164646564aa776f726b2e61646465649192a6616d6f756e74a3696e7480
1973645563259887776	\\x74656e7572652e6368616e676564	\\x9301009995a5636c617373ad4368616e6765645b4465736b5dc09192a57374617465018095a5636c617373a44465736bc09592a673616d706c6593a5756e696f6e02a46e6f6e6592a5737465707392a46c6973740792a5656e64656493a36d6170a373747294a56669786564a373747293a5756e696f6e05a46e6f6e6593a5756e696f6ea3696e74a46e6f6e6592a77265667573656492a46c69737493a56669786564a3696e74a3696e7492a472616e6793a36d6170a373747293a56669786564a86461746574696d65a37374728095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720392a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740492a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273040392a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640592ac617263686976652e72616e670692a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728095a5636c617373a453746570a9776f726b2e737465709292a772756e5f6b6579a373747292a77265706c69657392a46c697374a3696e748093a4656e756da09192c43a959301a673616d706c65c401c09301a57374657073c401909301a5656e646564c401809301a772656675736564c401909301a472616e67c4018090
761621084834637549	\\x776f726b2e72696e67	\\x9301009195a5636c617373a452696e67a9776f726b2e72696e679192a36b6579a373747280
5792679049030117067	\\x776f726b2e73616761	\\x9301009195a5636c617373a453616761a9776f726b2e736167619192a474696c6ca373747280
5405052230813970533	\\x776f726b2e717569636b	\\x9301009195a5636c617373a5517569636baa776f726b2e717569636b9192a76f7574636f6d65a373747280
2407811713343587113	\\x776f726b2e616464	\\x9301009295a5636c617373a3416464a8776f726b2e6164649392a6616d6f756e74a3696e7492a36b657993a5756e696f6ea3737472a46e6f6e6592a963616e5f737469636ba4626f6f6c8093a4656e756da09192c419929300a36b6579c401c09300a963616e5f737469636bc401c290
\.

COPY stored_work.tenure_journal_marks (stream, superseded, released, garbage, is_pending, is_erasing) FROM stdin;
2	2	0	0	f	f
5	0	2	0	f	f
\.

COPY stored_work.tenure_journal_meta (one, journal_id) FROM stdin;
1	f029c22ed83f4c5e88e5b9466313bd33
\.

COPY stored_work.tenure_journal_readers (type, "position", name) FROM stdin;
3662140319945989431	4	\\x73746f726564
3662140319945989431	4	\\x706c61696e
\.

COPY stored_work.tenure_journal_receipts (stream, at_us, checksum, key, digest, answer) FROM stdin;
11	9223372036854775807	1909030730	\\xff4153379ab02904d080dfe1445808b1011e	\\x	\\xedfe03cb9310b2dd00000000000000000000000000000000
12	9223372036854775807	734281637	\\xff529b99d19f0dab67e3a3675bd202ca0354	\\x89aa98a5e9a1fef3f714d78e31acacc0	\\x9702aa53686f72744572726f72a96d697373696e673d3591aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c402910581ab66696e6765727072696e74c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c408570ea0e1073d7ea900c0a36b657993c408d91b6b245041b0a501c0a963616e5f737469636b93c4088cf14439d39ff01202c090
13	9223372036854775807	949430025	\\xff41030b873fc45a739faaba88ceec7daf48	\\x	\\xedfe03cb9310b2dd00000000000000000000000000000000
12	9223372036854775807	1924474496	\\x6a6f622d31312d31663433636664653036613038636332643962362f637265646974	\\x1eb6733649e2e23f674b447bfed2868d	\\x9300c46e9301a3696e749193a4656e756da09192c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c4084726fa77309377ce00c0a36b657993c408625b849a89161d5201c0a963616e5f737469636b93c4088cf14439d39ff01202c0909014
14	9223372036854775807	2683728052	\\xff41b03aa4111dd1aeb42ed4c339c2eff986	\\x	\\xedfe03cb9310b2dd00000000000000000000000000000000
13	9223372036854775807	3073214962	\\xff417271c4b87aa023ae55ecd711ccbf363a	\\x	\\x000000000000000000000000000000000000000000000000
14	9223372036854775807	486389486	\\xff41a3023ed24165c7fae26ff0892fdc610c	\\x	\\x000000000000000000000000000000000000000000000000
16	9223372036854775807	942517052	\\xff4140d0ba2b92c7e24c8a0adec263a55a86	\\x	\\x000000000000000000000000000000000000000000000000
17	9223372036854775807	2784477422	\\xff4194874931a5ac42cf8d76d89ba941e1b5	\\x	\\x000000000000000000000000000000000000000000000000
17	9223372036854775807	3916503083	\\xff41f4f9e9cbc09e9e6f0fb02f693ea88a89	\\x	\\x000000000000000000000000000000000000000000000000
20	9223372036854775807	1403694335	\\xff41da5d11fd653a8cf6bccd36b66f42c5ba	\\x	\\x000000000000000000000000000000000000000000000000
\.

COPY stored_work.tenure_journal_reminders (stream, type, due_us, shard, kind, checksum, key, data) FROM stdin;
9	9020087166027186593	7273794600011384	826006670	761621084834637549	77566598	\\x6174	\\x9391a26174c093cb41fb18d4c2800000ad4575726f70652f4265726c696ec0
9	9020087166027186593	1798765200011392	826006670	761621084834637549	3308387529	\\x63726f6e	\\x9391a463726f6ec093cb41dacdbea4000000ad4575726f70652f4265726c696ea930203220312031202a
11	9020087166027186593	1798328672692852	30596567	5792679049030117067	1034229331	\\xff4a1f43cfde06a08cc2d9b6	\\x92c40473616761c40691a473616761
13	9020087166027186593	1798328672776507	271442091	5405052230813970533	1309939119	\\xff45d31405bde57673887bb1	\\x94c404646f6e65a4646f6e65c4439401c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a4646f6e65ad617263686976652e6e6f746564c40691a4646f6e65
14	9020087166027186593	1798328672810224	2659951479	5405052230813970533	2711437916	\\xff45c5755c6f9ea83e89ea20	\\x94c4066661696c6564a66661696c6564c44f9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107c40891a66661696c6564
16	9020087166027186593	1798328672836187	4193647559	5405052230813970533	1082385567	\\xff45996c9b3c78d4cd2d6c7f	\\x94c40963616e63656c6c6564a963616e63656c6c6564c40c9300c4079301a3616e7990c0c40b91a963616e63656c6c6564
17	9020087166027186593	1798328672896141	1793578352	2407811713343587113	3165359708	\\xff4f0006639205bc2c490000000000000001	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049302c0c3
17	9020087166027186593	1798328672909626	1793578352	2407811713343587113	1294160111	\\xff4f0006639205bc2c490000000000000002	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049303c0c2
17	9020087166027186593	1798328672969839	1793578352	2407811713343587113	4199923430	\\xff4f0006639205bc2c490000000000000004	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049302c0c3
17	9020087166027186593	1798328673009860	1793578352	2407811713343587113	2053849427	\\xff4f0006639205bc2c490000000000000005	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049303c0c2
20	9020087166027186593	1798328673147646	4040408700	2407811713343587113	3078449400	\\xff550006639205bf7ef50000000000000006	\\x93b42f7368617264696e672f74696c6c2f656d707479c44f9602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109c40493f7c0c2
22	9020087166027186593	1798328675128688	2824319936	2407811713343587113	1463367762	\\xff4f0006639205debf820000000000000007	\\x93b32f7368617264696e672f74696c6c2f6f6e63659304c0c2c4049308c0c2
\.

COPY stored_work.tenure_journal_snapshots (stream, seq, checksum, shape, data) FROM stdin;
5	3	1678569138	\\x72657461696e6564	\\x92c4669301009395a5636c617373b04368616e6765645b416d6f756e74735dc09192a57374617465018095a5636c617373a7416d6f756e7473c09192a7616d6f756e747392a46c697374a3696e748093a4656e756da09192c40e919301a7616d6f756e7473c4019090c406919193010203
\.

COPY stored_work.tenure_journal_streams (id, type, epoch, version, seq, erased, erased_by, entity_id) FROM stdin;
1	5329749118707119097	1798328674299405	1	1	0	0	\\x
4	1328490200656867984	1798328654318757	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e706c61696e
2	5921205386598708629	1798328653978116	3	3	0	0	\\x
6	1328490200656867984	1798328654827603	2	2	0	0	\\x656e7469746965732f6d65746572
5	3662140319945989431	1798328654589682	5	5	0	0	\\x6d
7	3662140319945989431	1798328672341624	1	1	1	1798328672169043	\\x676f6e65
8	9020087166027186593	1798328672609847	1	1	0	0	\\x7374617465
9	9020087166027186593	1798328672645743	1	0	0	0	\\x7363686564756c6573
10	1328490200656867984	1798328672655060	1	1	0	0	\\x656e7469746965732f6f6666696365
11	9020087166027186593	1798328672680995	2	1	0	0	\\x73616761
12	7219476626195983703	1798328672721718	2	1	0	0	\\x73616761
17	9020087166027186593	1798328672857161	14	0	0	0	\\x6f7574626f78
20	9020087166027186593	1798328674452231	7	0	0	0	\\x72656675736564
13	9020087166027186593	1798328676278990	6	0	0	0	\\x646f6e65
15	1328490200656867984	1798328672801882	1	1	0	0	\\x656e7469746965732f74696c6c
24	9020087166027186593	1798328676167129	6	0	0	0	\\x66656564
14	9020087166027186593	1798328676334161	6	0	0	0	\\x6661696c6564
16	9020087166027186593	1798328676406411	5	0	0	0	\\x63616e63656c6c6564
18	7219476626195983703	1798328676464713	1	1	0	0	\\x7061796565
19	1328490200656867984	1798328673034709	1	1	0	0	\\x73696e676c65746f6e2f7661756c74
22	9020087166027186593	1798328675123074	1	0	0	0	\\x726570656174
21	7219476626195983703	1798328673113063	1	0	0	0	\\x656d707479
23	7219476626195983703	1798328675137655	1	1	0	0	\\x6f6e6365
\.

COPY stored_work.tenure_journal_sweeps (type, floor, garbage, at_us, horizon, reached, newest, kept, held, supersedes) FROM stdin;
5921205386598708629	0	0	1798328672297071	3	3	3	1	0	t
3662140319945989431	2	0	1798328672331958	4	7	7	3	0	f
\.

COPY stored_work.tenure_journal_types (id, cluster, type_name, "position") FROM stdin;
5329749118707119097	\\x636f6d706174	\\x7661756c74	0
7678830328460105303	\\x636f6d706174	\\x70726f6a656374696f6e2e73746f726564	0
1328490200656867984	\\x636f6d706174	\\x	0
5921205386598708629	\\x636f6d706174	\\x70726f6a656374696f6e2e706c61696e	3
3662140319945989431	\\x636f6d706174	\\x6d65746572	7
9020087166027186593	\\x636f6d706174	\\x6f6666696365	0
7219476626195983703	\\x636f6d706174	\\x74696c6c	0
\.

COPY stored_work.tenure_journal_values (stream, checksum, key, data) FROM stdin;
18	3959164762	\\x49e3693a465d8d3b7697aae2fdf61b6655	\\x0006639205bc2c490000000000000000
1	3303923008	\\x49b66193c8d0ce7d76a55907d8928078ea	\\x0006639205bc2c490000000000000003
21	1870320468	\\x4935c8a76207a28e62c5217dd856a57f42	\\x0006639205bf7ef500000000000000069602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109
23	704514812	\\x4969873922847cb8eb8b0fe921dd53eeab	\\x0006639205debf820000000000000007
24	2669658074	\\x466e6f746573006e616e6e	\\x
24	2624405211	\\x466e6f74657300690000000000000003	\\x0006639205eeadd90006639205eeadd993ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a163
24	1964646285	\\x466e6f74657300690000000000000004	\\x0006639205eeadd90006639205eeadd993ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a164
24	2290510815	\\x466e6f74657300690000000000000005	\\x0006639205eeadd90006639205eeadd993ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a165
24	59889470	\\x23466e6f746573	\\x00000000000000050006639205eeadd9
\.

COPY stored_work.tenure_projections (cluster, name, origin, "position") FROM stdin;
compat	stored	meter in journal f029c22ed83f4c5e88e5b9466313bd33	4
\.

SELECT pg_catalog.setval('stored_work.tenure_journal_batches_id_seq', 21, true);

SELECT pg_catalog.setval('stored_work.tenure_journal_streams_id_seq', 24, true);

ALTER TABLE ONLY stored_work.tenure_formats
    ADD CONSTRAINT tenure_formats_pkey PRIMARY KEY (component);

ALTER TABLE ONLY stored_work.tenure_journal_batches
    ADD CONSTRAINT tenure_journal_batches_pkey PRIMARY KEY (type, "position", id);

ALTER TABLE ONLY stored_work.tenure_journal_claims
    ADD CONSTRAINT tenure_journal_claims_pkey PRIMARY KEY (stream, epoch);

ALTER TABLE ONLY stored_work.tenure_journal_erasures
    ADD CONSTRAINT tenure_journal_erasures_pkey PRIMARY KEY (stream, seq);

ALTER TABLE ONLY stored_work.tenure_journal_events
    ADD CONSTRAINT tenure_journal_events_pkey PRIMARY KEY (stream, seq);

ALTER TABLE ONLY stored_work.tenure_journal_gaps
    ADD CONSTRAINT tenure_journal_gaps_pkey PRIMARY KEY (type, following);

ALTER TABLE ONLY stored_work.tenure_journal_holds
    ADD CONSTRAINT tenure_journal_holds_pkey PRIMARY KEY (stream, key);

ALTER TABLE ONLY stored_work.tenure_journal_kinds
    ADD CONSTRAINT tenure_journal_kinds_pkey PRIMARY KEY (id);

ALTER TABLE ONLY stored_work.tenure_journal_marks
    ADD CONSTRAINT tenure_journal_marks_pkey PRIMARY KEY (stream);

ALTER TABLE ONLY stored_work.tenure_journal_meta
    ADD CONSTRAINT tenure_journal_meta_pkey PRIMARY KEY (one);

ALTER TABLE ONLY stored_work.tenure_journal_readers
    ADD CONSTRAINT tenure_journal_readers_pkey PRIMARY KEY (type, name);

ALTER TABLE ONLY stored_work.tenure_journal_receipts
    ADD CONSTRAINT tenure_journal_receipts_pkey PRIMARY KEY (stream, key);

ALTER TABLE ONLY stored_work.tenure_journal_reminders
    ADD CONSTRAINT tenure_journal_reminders_pkey PRIMARY KEY (stream, key);

ALTER TABLE ONLY stored_work.tenure_journal_snapshots
    ADD CONSTRAINT tenure_journal_snapshots_pkey PRIMARY KEY (stream);

ALTER TABLE ONLY stored_work.tenure_journal_streams
    ADD CONSTRAINT tenure_journal_streams_pkey PRIMARY KEY (id);

ALTER TABLE ONLY stored_work.tenure_journal_streams
    ADD CONSTRAINT tenure_journal_streams_type_entity_id_key UNIQUE (type, entity_id);

ALTER TABLE ONLY stored_work.tenure_journal_sweeps
    ADD CONSTRAINT tenure_journal_sweeps_pkey PRIMARY KEY (type);

ALTER TABLE ONLY stored_work.tenure_journal_types
    ADD CONSTRAINT tenure_journal_types_pkey PRIMARY KEY (id);

ALTER TABLE ONLY stored_work.tenure_journal_values
    ADD CONSTRAINT tenure_journal_values_pkey PRIMARY KEY (stream, key);

ALTER TABLE ONLY stored_work.tenure_projections
    ADD CONSTRAINT tenure_projections_pkey PRIMARY KEY (cluster, name);

CREATE INDEX tenure_journal_claims_at ON stored_work.tenure_journal_claims USING btree (epoch);

CREATE INDEX tenure_journal_erasures_at ON stored_work.tenure_journal_erasures USING btree (type, "position");

CREATE INDEX tenure_journal_holds_at ON stored_work.tenure_journal_holds USING btree (at_us);

CREATE INDEX tenure_journal_marks_pending ON stored_work.tenure_journal_marks USING btree (stream) WHERE is_pending;

CREATE INDEX tenure_journal_receipts_at ON stored_work.tenure_journal_receipts USING btree (at_us);

CREATE INDEX tenure_journal_reminders_due ON stored_work.tenure_journal_reminders USING btree (type, due_us, stream);
