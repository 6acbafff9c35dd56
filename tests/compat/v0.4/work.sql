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
            this_server := concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
            (SELECT oid FROM pg_database WHERE datname = current_database()),
            pg_relation_filenode('"stored_work".tenure_journal_types'), (SELECT xmin FROM "stored_work".tenure_journal_meta));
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

CREATE PROCEDURE stored_work.tenure_journal_oldest_snapshot_v1(IN journal text, INOUT reply bytea)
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
        SELECT decode('93d3', 'hex') || int8send(xid::text::bigint) || decode('d3', 'hex') || int8send(age(xid)::bigint) || decode('d3', 'hex') || int8send(coalesce(pid,0)::bigint)
        INTO reply FROM (
            SELECT backend_xid, pid, true FROM pg_stat_activity
            UNION ALL SELECT backend_xmin, pid, false FROM pg_stat_activity
            WHERE coalesce(datname = current_database(), true)
                AND pid NOT IN (SELECT pid FROM pg_stat_progress_vacuum)
            UNION ALL SELECT xmin, active_pid, true FROM pg_replication_slots
            UNION ALL SELECT transaction, NULL, true FROM pg_prepared_xacts) s (xid, pid, is_cause)
        WHERE xid IS NOT NULL ORDER BY age(xid) DESC, is_cause DESC LIMIT 1;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_oldest_snapshot_v1(IN journal text, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_open2_v1(IN journal text, IN may_write boolean, IN is_first boolean, INOUT reply bytea)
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
            AND pronamespace = '"stored_work"'::regnamespace AND strpos(prosrc, 'pg_database') > 0)
        THEN
            RAISE undefined_function USING MESSAGE =
                'tenure_journal_open2_v1 found the procedures of an earlier release';
        END IF;
        IF is_first AND has_table_privilege('"stored_work".tenure_journal_meta', 'UPDATE')
            AND EXISTS (SELECT FROM "stored_work".tenure_journal_types)
        THEN
            UPDATE "stored_work".tenure_journal_meta SET journal_id = journal_id
            WHERE one = (SELECT one FROM "stored_work".tenure_journal_meta FOR NO KEY UPDATE SKIP LOCKED);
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

ALTER PROCEDURE stored_work.tenure_journal_open2_v1(IN journal text, IN may_write boolean, IN is_first boolean, INOUT reply bytea) OWNER TO app;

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
                'tenure_journal_open_v1 found the procedures of an earlier release';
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
            this_server := concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
            (SELECT oid FROM pg_database WHERE datname = current_database()),
            pg_relation_filenode('"stored_work".tenure_journal_types'), (SELECT xmin FROM "stored_work".tenure_journal_meta));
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
            this_server := concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
            (SELECT oid FROM pg_database WHERE datname = current_database()),
            pg_relation_filenode('"stored_work".tenure_journal_types'), (SELECT xmin FROM "stored_work".tenure_journal_meta));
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
5180975036218959721	0	3	1	{1}	{1}	{1}
1328490200656867984	0	4	1	{10}	{1}	{1}
3462698540054181922	0	6	1	{16}	{1}	{1}
1328490200656867984	0	7	1	{19}	{1}	{1}
3462698540054181922	0	8	1	{20}	{1}	{1}
1328490200656867984	0	9	1	{21}	{1}	{1}
1328490200656867984	0	12	1	{23}	{1}	{1}
1328490200656867984	0	13	1	{24}	{1}	{1}
1328490200656867984	0	14	1	{25}	{1}	{1}
1328490200656867984	0	23	1	{31}	{1}	{1}
1328490200656867984	0	24	1	{32}	{1}	{1}
1328490200656867984	0	28	1	{34}	{1}	{1}
3662140319945989431	1798441432382225	27	1	{33}	{3}	{3}
1328490200656867984	0	30	1	{36}	{1}	{1}
1328490200656867984	0	32	1	{34}	{2}	{2}
1328490200656867984	0	34	1	{36}	{2}	{2}
1328490200656867984	0	35	1	{32}	{2}	{2}
1465777953338461795	1798441449544342	18	1	{22}	{6}	{6}
6060878076564989852	1798441449565689	1	1	{3}	{1}	{1}
6060878076564989852	1798441449565690	5	1	{12}	{1}	{1}
6060878076564989852	1798441449565692	20	1	{26}	{2}	{2}
6060878076564989852	1798441449565693	21	1	{27}	{1}	{1}
5921205386598708629	1798441449570895	33	1	{29}	{3}	{3}
3662140319945989431	1798441432382228	36	1	{33}	{4}	{4}
3662140319945989431	1798441432382229	37	1	{33}	{5}	{5}
9020087166027186593	0	38	1	{37}	{1}	{1}
1328490200656867984	0	39	1	{38}	{1}	{1}
7219476626195983703	0	40	1	{41}	{1}	{1}
9020087166027186593	0	41	1	{40}	{1}	{1}
1328490200656867984	0	42	1	{44}	{1}	{1}
7219476626195983703	0	43	1	{47}	{1}	{1}
5329749118707119097	0	44	1	{28}	{1}	{1}
1328490200656867984	0	45	1	{48}	{1}	{1}
7219476626195983703	0	46	1	{52}	{1}	{1}
1328490200656867984	0	47	1	{55}	{1}	{1}
\.

COPY stored_work.tenure_journal_claims (stream, epoch, ended, version) FROM stdin;
1	1798441408844916	0	0
2	1798441408844916	0	0
3	1798441408969528	0	0
4	1798441408987140	0	0
1	1798441416110254	1798441408844916	0
5	1798441416135313	0	0
2	1798441416182018	1798441408844916	1
3	1798441416230509	1798441408969528	1
1	1798441422276196	1798441416110254	0
6	1798441422335275	0	0
2	1798441422391023	1798441416182018	4
5	1798441422391023	1798441416135313	1
3	1798441422529368	1798441416230509	1
1	1798441429005989	1798441422276196	0
7	1798441429055859	0	0
2	1798441429115063	1798441422391023	7
5	1798441429115063	1798441422391023	4
6	1798441429115063	1798441422335275	1
8	1798441429186972	0	0
9	1798441429241866	0	0
10	1798441429257114	0	0
12	1798441429270776	0	0
11	1798441429270776	0	0
13	1798441429284005	0	0
14	1798441429284005	0	0
15	1798441429296359	0	0
16	1798441429321450	0	0
17	1798441429341258	0	0
1	1798441429354708	1798441429005989	1
18	1798441429354708	0	0
19	1798441429359498	0	0
20	1798441429366242	0	0
21	1798441429376181	0	0
22	1798441429523157	0	0
23	1798441429564932	0	0
24	1798441429572995	0	0
25	1798441429577464	0	0
26	1798441429617324	0	0
27	1798441429645125	0	0
1	1798441430284274	1798441429354708	1
28	1798441432002817	0	0
30	1798441432023794	0	0
29	1798441432023794	0	0
31	1798441432155920	0	0
32	1798441432314169	0	0
33	1798441432373804	0	0
34	1798441432400700	0	0
35	1798441432410483	0	0
36	1798441432417571	0	0
34	1798441432440689	1798441432400700	1
36	1798441447529292	1798441432417571	1
30	1798441432023795	1798441432023794	0
32	1798441447548246	1798441432314169	1
35	1798441449518305	1798441432410483	1
35	1798441449521950	1798441449518305	1
35	1798441449587173	1798441449521950	1
37	1798441449682834	0	0
38	1798441449695039	0	0
39	1798441449698832	0	0
40	1798441449706318	0	0
41	1798441449718483	0	0
42	1798441449718483	0	0
43	1798441449737365	0	0
44	1798441449745765	0	0
45	1798441449755002	0	0
46	1798441449765535	0	0
47	1798441449771920	0	0
48	1798441449797094	0	0
49	1798441449800724	0	0
50	1798441449806978	0	0
42	1798441449841571	1798441449718483	2
43	1798441449859112	1798441449737365	2
45	1798441449863513	1798441449755002	1
47	1798441449885032	1798441449771920	1
28	1798441449896846	1798441432002817	1
49	1798441449922206	1798441449800724	3
42	1798441450705341	1798441449841571	4
47	1798441450781901	1798441449885032	1
28	1798441450919333	1798441449896846	1
43	1798441450930282	1798441449859112	4
45	1798441450949625	1798441449863513	3
49	1798441450995924	1798441449922206	5
51	1798441451808650	0	0
52	1798441451814248	0	0
42	1798441452422290	1798441450705341	6
47	1798441452521357	1798441450781901	1
43	1798441452763420	1798441450930282	6
45	1798441452767584	1798441450949625	5
53	1798441452820712	0	0
54	1798441452824407	0	0
55	1798441452834853	0	0
49	1798441452846475	1798441450995924	7
\.

COPY stored_work.tenure_journal_erasures (stream, seq, type, "position") FROM stdin;
35	1	3662140319945989431	1798441432382227
\.

COPY stored_work.tenure_journal_events (stream, seq, kind, checksum, data) FROM stdin;
3	1	5309964915363708512	3208603751	\\x91929192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
4	1	163620015970503917	1868380598	\\x7b2263326132646534666466626361663263223a205b22373736393734366536353733373332303666363632303730366637333734373036663665363536343264366136663632222c20315d7d
1	1	9177894670973780159	2930522040	\\x9101
10	1	163620015970503917	48580734	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
12	1	5309964915363708512	1317662829	\\x91929192a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
16	1	1587189963601968083	2082561962	\\x91c0
19	1	163620015970503917	3492230992	\\x7b2236333066666438333635306666396334223a205b223636373536633663222c20315d7d
20	1	1587189963601968083	389414064	\\x91c0
21	1	163620015970503917	3134367202	\\x7b2235333137336436303165663564613539223a205b223636373536633663222c20305d7d
23	1	163620015970503917	2076692485	\\x7b2233623731376436616133616137363637223a205b223634222c20315d7d
24	1	163620015970503917	3403913118	\\x7b2261396266356661353364633230336239223a205b223634222c20305d7d
25	1	163620015970503917	4263044702	\\x7b2231353530373339343933373862626665223a205b223634222c20315d7d
22	6	2522453973822713543	2969393314	\\x9195af312d36363361633436386535616435af322d36363361633436386535616435af332d36363361633436386535616435af342d36363361633436386535616435af352d36363361633436386535616435
26	2	5309964915363708512	772167648	\\x91929292a56b65796564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000092a76f726465722037c090
27	1	5309964915363708512	2533671024	\\x9192909193a56669727374a4646f6e6501
31	1	163620015970503917	926154498	\\x7b2232653730646437383965656534373063223a205b22222c20315d7d
32	1	163620015970503917	3064446817	\\x7b22756964223a2031303334353038333139353030373036333230332c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
33	3	9177894670973780159	3135460997	\\x9103
34	1	163620015970503917	200789775	\\x7b2232656563363530633365333039616636223a205b223664222c20315d7d
36	1	163620015970503917	1871819714	\\x7b22756964223a2031303334353038333139353030373036333230332c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
34	2	163620015970503917	3410799732	\\x7b2231313465346161346632633132393934223a205b223664222c20305d2c202232656563363530633365333039616636223a205b223664222c20315d7d
29	3	6839045491422094988	4112432200	\\x9192d9316d6574657220696e206a6f75726e616c203634333335613563363132303463386139376261356466646163656231303835cf000663ac46b9fb12
36	2	163620015970503917	4113126992	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
32	2	163620015970503917	3678595733	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
33	4	9177894670973780159	1808160225	\\x9104
33	5	9177894670973780159	98194486	\\x9105
37	1	1973645563259887776	1027970590	\\x9195dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090809080
38	1	163620015970503917	3756336530	\\x7b2264373537303135623539643764333831223a205b2237333734363137343635222c20315d7d
41	1	9177894670973780159	1765290320	\\x9114
40	1	1973645563259887776	2392259914	\\x9195c09192bb6a6f622d34302d643232613763663762313738343236373535313692fb14809080
44	1	163620015970503917	1612265534	\\x7b2232656563363530633365333039616636223a205b223733363136373631222c20315d7d
47	1	9177894670973780159	355895007	\\x9101
28	1	9177894670973780159	2772712290	\\x9101
48	1	163620015970503917	2543596462	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
52	1	9177894670973780159	4180637624	\\x9108
55	1	163620015970503917	2264118278	\\x7b2238623264396265333739653437653339223a205b223636363536353634222c20315d7d
\.

COPY stored_work.tenure_journal_gaps (type, following, last, server) FROM stdin;
0	0	0	1798441281.049795 16385 16643 778
3662140319945989431	1798441432382222	0	1798441281.049795 16385 16643 903
1465777953338461795	1798441449544336	0	1798441281.049795 16385 16643 903
6060878076564989852	1798441449565688	0	1798441281.049795 16385 16643 903
5921205386598708629	1798441449570892	0	1798441281.049795 16385 16643 903
\.

COPY stored_work.tenure_journal_holds (stream, at_us, holder, key, holder_key) FROM stdin;
3	1798441408978443	2	\\x6a6f622d322d31653364373238363235303730356539626130352f6e6f7465	\\xff4a1e3d7286250705e9ba05
2	1798441429249850	2	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
5	1798441429249850	5	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
6	1798441429249850	6	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
9	1798441429257022	9	\\xff414b728eb6a9df1328d9138f8fb51482e2	\\xff4a5719dd08f0ed2438d738
2	1798441429270699	2	\\xff412bbba57f3fb3251a2856bfd460a68a0b	\\xff4a1e3d7286250705e9ba05
5	1798441429270699	5	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
6	1798441429270699	6	\\xff41986d30c8e007306a3d5387e4bdd91cbb	\\xff4a4ef3bef91dbcb312a65f
6	1798441429270699	6	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
12	1798441429283684	9	\\x6a6f622d392d35373139646430386630656432343338643733382f6e6f7465	\\xff4a5719dd08f0ed2438d738
11	1798441429324673	11	\\xff414a9da0ba4739d98d9f2367119752e2bd	\\xff4a720f29117f1ab2dccca3
15	1798441429343338	15	\\xff419873881d5a361a944fdb60fa68fa3f02	\\xff4a0be312d5b567c959f2df
27	1798441429652722	27	\\xff413e6d7feeeb4f04d69f085a8cbf455d2c	\\xff4a3032607a8dd85df62973
27	1798441429661137	27	\\xff412cfa7b59beca84274f82867e1082140a	\\xff4aeec5204aaabc3975dfb9
8	1798441430285075	8	\\xff414cf5a87b65d6cb3c84f3b37ddc3fbcc8	\\xff4f000663ac4689399c0000000000000001
40	1798441449709518	40	\\xff417c02a1739caad47c2699c80b1956aaec	\\xff4ad22a7cf7b17842675516
41	1798441449723024	40	\\xff52cb481519bf9539e44bad5e2f5b26c0aa	\\xff4ad22a7cf7b17842675516
42	1798441449723024	42	\\xff41bd49e006b63ae362903b438683b5b165	\\xff4a4b98cfb1f1b9d287fa80
41	1798441449733623	40	\\x6a6f622d34302d64323261376366376231373834323637353531362f637265646974	\\xff4ad22a7cf7b17842675516
43	1798441449743586	43	\\xff4194f3134c5ad70bc4f1a537f7de3df068	\\xff4a45338f64cd2135c34775
42	1798441452017120	42	\\xff415f30a5faaee73d017898bcc23cd4fa14	\\xff454b98cfb1f1b9d287fa80
46	1798441452117169	46	\\xff41cefbd4598e51f1e00a80714fa3668000	\\xff4f000663ac47c33a9f0000000000000001
43	1798441452356547	43	\\xff418cdae8e71d2b764fd986568ed43837e2	\\xff4545338f64cd2135c34775
45	1798441452360895	45	\\xff410ca06037f4965262fbca2fa5343162a8	\\xff45e7ef0edfebe54a0c8768
49	1798441452436054	49	\\xff41f11c7c9e1a041d378aaccc5fd2e89373	\\xff55000663ac47c3c4140000000000000006
46	1798441452673788	46	\\xff417b77f4f327d08d5b5a0f0fea5996c42e	\\xff4f000663ac47c33a9f0000000000000004
\.

COPY stored_work.tenure_journal_kinds (id, name, shape) FROM stdin;
4543982682837336095	\\x63616c6c732d636c65726b2e776f726b	\\x9301009695a5636c617373aa436c65726b2e776f726bb063616c6c732d636c65726b2e776f726b9292a474657874a373747292a673616d706c65018095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
5309964915363708512	\\x74656e7572652e6368616e676564	\\x9301009895a5636c617373ac4368616e6765645b4c6f675dc09192a57374617465018095a5636c617373a34c6f67c09292a56e6f74657392a46c69737493a56669786564a373747293a5756e696f6e02a46e6f6e6592a5656e64656492a46c69737494a56669786564a3737472a373747293a5756e696f6ea3696e74a46e6f6e658095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720392a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740492a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273040392a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640592ac617263686976652e72616e670692a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da09192c417929301a56e6f746573c401909301a5656e646564c4019090
163620015970503917	\\x74656e7572652e636174616c6f67	\\x6a736f6e
8867117226753139868	\\x63616c6c732d636c65726b2e72696e67	\\x9301009295a5636c617373aa436c65726b2e72696e67b063616c6c732d636c65726b2e72696e679192af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
4871803520124507900	\\x63616c6c732d636c65726b2e6e65775f6a6f62	\\x9301009195a5636c617373ad436c65726b2e6e65775f6a6f62b363616c6c732d636c65726b2e6e65775f6a6f629192a474657874a373747280
6579086379260840403	\\x63616c6c732d636c65726b2e6e65775f636f6d6d616e64	\\x9301009295a5636c617373b1436c65726b2e6e65775f636f6d6d616e64b763616c6c732d636c65726b2e6e65775f636f6d6d616e649292a474657874a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
1892049798825881286	\\x63616c6c732d636c65726b2e6e6f7465	\\x9301009795a5636c617373aa436c65726b2e6e6f7465b063616c6c732d636c65726b2e6e6f74659392a474657874a373747292a673616d706c6593a5756e696f6e01a46e6f6e6592af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da09192c422929300a673616d706c65c401c09300af6964656d706f74656e63795f6b6579c401c090
658315379051997561	\\x63616c6c732d6c65646765722e626f6f6b	\\x9301009295a5636c617373aa4c65646765722e616464b163616c6c732d6c65646765722e626f6f6b9392a6616d6f756e74a3696e7492a963616e5f737469636ba4626f6f6c92af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e6581a563656e7473a6616d6f756e7493a4656e756da09192c425929300a963616e5f737469636bc401c29300af6964656d706f74656e63795f6b6579c401c090
9177894670973780159	\\x776f726b2e6164646564	\\x9301009195a5636c617373a54164646564aa776f726b2e61646465649192a6616d6f756e74a3696e7480
535814105853063469	\\x63616c6c732d636c65726b2e7265747279	\\x9301009195a5636c617373ab436c65726b2e7265747279b163616c6c732d636c65726b2e72657472799192a474657874a373747280
1587189963601968083	\\x74656e7572652e6368616e676564	\\x9301009195a5636c617373ad4368616e6765645b4e6f6e655dc09192a57374617465a46e6f6e6580
2522453973822713543	\\x74656e7572652e6368616e676564	\\x9301009195a5636c617373b24368616e6765645b6c6973745b7374725d5dc09192a5737461746592a46c697374a373747280
5440407918557450640	\\x63616c6c732d636c65726b2e717565756564	\\x9301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280
3605212118407868245	\\x74656e7572652e6a6f622d7175657565	\\x
6839045491422094988	\\x74656e7572652e6368616e676564	\\x9301009395a5636c617373b14368616e6765645b50726f67726573735dc09192a57374617465018095a5636c617373a850726f6772657373c09292a66f726967696ea373747292a8706f736974696f6ea3696e748093a4656e756da09192c41b929301a66f726967696ec401a09301a8706f736974696f6ec4010090
1973645563259887776	\\x74656e7572652e6368616e676564	\\x9301009995a5636c617373ad4368616e6765645b4465736b5dc09192a57374617465018095a5636c617373a44465736bc09592a673616d706c6593a5756e696f6e02a46e6f6e6592a5737465707392a46c6973740792a5656e64656493a36d6170a373747294a56669786564a373747293a5756e696f6e05a46e6f6e6593a5756e696f6ea3696e74a46e6f6e6592a77265667573656492a46c69737493a56669786564a3696e74a3696e7492a472616e6793a36d6170a373747293a56669786564a86461746574696d65a37374728095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720392a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740492a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273040392a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640592ac617263686976652e72616e670692a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728095a5636c617373a453746570a9776f726b2e737465709292a772756e5f6b6579a373747292a77265706c69657392a46c697374a3696e748093a4656e756da09192c43a959301a673616d706c65c401c09301a57374657073c401909301a5656e646564c401809301a772656675736564c401909301a472616e67c4018090
761621084834637549	\\x776f726b2e72696e67	\\x9301009195a5636c617373a452696e67a9776f726b2e72696e679192a36b6579a373747280
5792679049030117067	\\x776f726b2e73616761	\\x9301009195a5636c617373a453616761a9776f726b2e736167619192a474696c6ca373747280
5405052230813970533	\\x776f726b2e717569636b	\\x9301009195a5636c617373a5517569636baa776f726b2e717569636b9192a76f7574636f6d65a373747280
2407811713343587113	\\x776f726b2e616464	\\x9301009295a5636c617373a3416464a8776f726b2e6164649392a6616d6f756e74a3696e7492a36b657993a5756e696f6ea3737472a46e6f6e6592a963616e5f737469636ba4626f6f6c8093a4656e756da09192c419929300a36b6579c401c09300a963616e5f737469636bc401c290
\.

COPY stored_work.tenure_journal_marks (stream, superseded, released, garbage, is_pending, is_erasing) FROM stdin;
22	5	0	0	f	f
26	1	0	0	f	f
29	2	0	0	f	f
33	0	2	0	f	f
\.

COPY stored_work.tenure_journal_meta (one, journal_id) FROM stdin;
1	64335a5c61204c8a97ba5dfdaceb1085
\.

COPY stored_work.tenure_journal_readers (type, "position", name) FROM stdin;
3662140319945989431	1798441432382226	\\x706c61696e
3662140319945989431	1798441432382226	\\x73746f726564
\.

COPY stored_work.tenure_journal_receipts (stream, at_us, checksum, key, digest, answer) FROM stdin;
2	1798441408939720	1223368823	\\x3963303637366433303262653539383839363735386362623839336339386638	\\xb660dc45da07f633b96b1c4ff79885f1	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408ca24ad42a2232c6201c09090c0
3	9223372036854775807	1144687646	\\x6a6f622d322d31653364373238363235303730356539626130352f6e6f7465	\\xe757c863ef2e2e2311512c0b85d5e28d	\\x9300c504b5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659695a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c40859ef0dd555c2cf1c00c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4086ef6bfd0fcdd0c8501c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
5	1798441416188007	1010418879	\\x6237656630363131663633316433613735653265396535383630653336376637	\\xcec585faa624b47ca4a2c466dc54d923	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408448e90985df50d5001c09090c0
6	1798441422447288	2980246197	\\x3932323364663766333438346337353864336362636634333864663939646265	\\xa7a47c40e5b8f7e0292fe256716568b5	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c40868dfe5effe8fc77c01c09090c0
7	1798441429168802	1727235054	\\x6166613435336462653434323131343462366130663139333064663465393465	\\x478135983aa38855f8fce0fb45aeae1e	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408de9d0671602b017101c09090c0
8	1798441429215652	2321227411	\\x6339643131396165663738383163636462666634366435333632363235353666	\\x8cc77e3dd632ec3795c74c7f4512f119	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408b388da7195970c5901c09090c0
2	9223372036854775807	1909097172	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
5	9223372036854775807	3076758673	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
6	9223372036854775807	2102475798	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
9	1798441429257022	4259399870	\\x6161616161633266316130653664323766306461666564643539663538656361	\\x0172f8b1f7993e165faa1607ba0e22c9	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c4088e1b877cc6f8c66101c09090c0
9	9223372036854775807	2017953774	\\xff414b728eb6a9df1328d9138f8fb51482e2	\\x	\\xc1653a9c8b2a821800000000000000000000000000000000
2	9223372036854775807	1007752730	\\xff412bbba57f3fb3251a2856bfd460a68a0b	\\x9a03030003bc706f7374706f6e65643a206974206c6f73742033206d656d62657273cb41dacc827550ce4bc300c408452795bc458e0150c40cff4a1e3d7286250705e9ba05	\\x00000000000000000000000000000003dc16210553ed4744
5	9223372036854775807	3049342817	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9a03020002bc706f7374706f6e65643a206974206c6f73742032206d656d62657273cb41dacc827550d93bc300c400c40872656d696e646572	\\x00000000000000000000000000000002dc16210553ed4744
6	9223372036854775807	4042044490	\\xff41986d30c8e007306a3d5387e4bdd91cbb	\\x9a04010001d9824d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f6a6f62273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dacc827550dfb0c200c408452795bc458e0150c40cff4a4ef3bef91dbcb312a65f	\\x00000000000000000000000000000001dc16210553ed4744
6	9223372036854775807	743291103	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9a04010001d9864d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f636f6d6d616e64273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dacc827550e1c5c200c400c40872656d696e646572	\\x00000000000000000000000000000001dc16210553ed4744
11	1798441429283684	3103653841	\\x6539656136353561353634646263643633313462356261396231316137346234	\\xd065515d042e0303c49066382bbc02ab	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408129e96fa05cc24ed01c09090c0
12	9223372036854775807	3974914548	\\x6a6f622d392d35373139646430386630656432343338643733382f6e6f7465	\\xd15aafbe9b7fb0cc8230f0ac60f144a4	\\x9300c504b5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659695a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408b1ea5c5e3bf8d87200c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c408a08ad500e4328d1101c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
15	1798441429301124	2545635644	\\x3738353364613366663662383735313735613932306531613734633866313236	\\x670cc6ed1cf53325a1efe28744c37831	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408746c91c58b1d128401c09090c0
11	9223372036854775807	1794084768	\\xff414a9da0ba4739d98d9f2367119752e2bd	\\x9a03020200b5537475636b4572726f723a20617474656d70742032cb41dacc827552cccbc200c408452795bc458e0150c40cff4a720f29117f1ab2dccca3	\\x000000000000000000000002000000000000000000000000
16	1798441429341117	1577624937	\\x3362666532656461323431366338643932636638336432373034333562393236	\\xc3e3bb0961e74b03a653d1bbf93ddddd	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408c916bf6dfc9ae21000c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c4082a4b108d655a688300c000c0af6964656d706f74656e63795f6b657993c408e5896fef0c171fb001c09090c0
15	9223372036854775807	1736928419	\\xff419873881d5a361a944fdb60fa68fa3f02	\\x9a03020200b5537475636b4572726f723a20617474656d70742032cb41dacc8275540affc200c408452795bc458e0150c40cff4a0be312d5b567c959f2df	\\x000000000000000000000002000000000000000000000000
16	1798441429351909	351011289	\\x3734336163653735633937643336656261623466663762363163666333323230	\\x0d62278639585be34c242a13588e1b33	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408c916bf6dfc9ae21000c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c4081a2884a4097d73ce00c000c0af6964656d706f74656e63795f6b657993c408eaaaffc64d17655001c09090c0
20	1798441429375995	1187126469	\\x3638626336386161386333613732303333346632633062666536386661623533	\\x22d16e55c48324ba1cd8e8b163406ea3	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408c916bf6dfc9ae21000c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c40832b443e87615803b00c000c0af6964656d706f74656e63795f6b657993c40892431ebab086e8d501c09090c0
16	1798441429385205	1266223899	\\x6633346164323266343261386264353064373037333531383563666633643732	\\x0e2cff68c85654ad4edd3b0bf231ab9b	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408eb13734012263cf600c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c4082a4b108d655a688300c000c0af6964656d706f74656e63795f6b657993c408829fcee856a6df5001c09090c0
16	1798441429397334	3258771551	\\x3635623861316362656530636534346135333239393662303464623565653439	\\xf042729ca61546001abb4c5ab37eeae7	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408eb13734012263cf600c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c4086042d0c3d65f25dd00c000c0af6964656d706f74656e63795f6b657993c408ea2372e9df8dbde701c09090c0
20	1798441429403664	2756964877	\\x3035316466366166373963366139613033613164363637636234326638623462	\\x4e15a865e80b2b5ca96c13615e159651	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408eb13734012263cf600c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c40832b443e87615803b00c000c0af6964656d706f74656e63795f6b657993c408b5023561035136cc01c09090c0
16	1798441429409588	1396947810	\\x3135333463323739396165373030653466396534386139306466363439623137	\\x62bd4799e642cd1bea598b45eb6b97a0	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c4088a851ca9494703b400c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c4082a4b108d655a688300c000c0af6964656d706f74656e63795f6b657993c408d63c70e59afb647001c09090c0
16	1798441429414348	275856365	\\x3336393735353461393837366562303164303130346136386230336332313733	\\x496a7c5c6071ac5441125404a3f701dd	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c4088a851ca9494703b400c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c408a7994c89500a393200c000c0af6964656d706f74656e63795f6b657993c4081321863937024f8d01c09090c0
20	1798441429420962	131135544	\\x3633633466626239333362366330623166613834326238323736353265393862	\\x67199c2653bf162cf54193de1ae013e5	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c4088a851ca9494703b400c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c40832b443e87615803b00c000c0af6964656d706f74656e63795f6b657993c4084ec9c0cf36a1112f01c09090c0
16	1798441429424345	2284450518	\\x3465383334323063663435343261393134666431313836303037313761663736	\\x9e8315e54ecffdbea948b247bddb720d	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408a6dedaa7e8d5e16f00c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c4082a4b108d655a688300c000c0af6964656d706f74656e63795f6b657993c4080587e13b08e973b101c09090c0
16	1798441429430592	2937112064	\\x3832303335626539303632363062323662646630356464363364343438623734	\\xd007ae0ae6addfc05d805c7fa1742756	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408a6dedaa7e8d5e16f00c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c40893f0fc1ce6669c6900c000c0af6964656d706f74656e63795f6b657993c408ca3c719dbb7adf9001c09090c0
20	1798441429433975	334113031	\\x3136316338643065633638313230353961376566326166383362313638353831	\\xd4e1f522a50210036db6f2a064aa75bb	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408a6dedaa7e8d5e16f00c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c40832b443e87615803b00c000c0af6964656d706f74656e63795f6b657993c408757c1c72ed1968eb01c09090c0
16	1798441429438593	3137390775	\\x3337633462353036356636393164333763313733356130643932646565343932	\\x876fd29db08458e54c634e0c7965ca17	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408319369079242ca6a00c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c4082a4b108d655a688300c000c0af6964656d706f74656e63795f6b657993c408302eba79008df14c01c09090c0
16	1798441429447576	3867549974	\\x6564633761663765316631356432313565656535366364346531356265663438	\\x7ae0d9747b219ae71d2305058557c8e0	\\x9300c5029b9301a46e6f6e659193a4656e756da09192c502869293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408319369079242ca6a00c0a576616c75659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c000c0af6964656d706f74656e63795f6b657993c408ef5afbde22f5e01f01c09090c0
20	1798441429452345	1428989336	\\x3064393331323562306439333264633638616466653964633661643532623635	\\xb1651fad73d43412da92de57fdd91ad2	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408319369079242ca6a00c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c40832b443e87615803b00c000c0af6964656d706f74656e63795f6b657993c40871672a14e72470cf01c09090c0
16	1798441429460050	1644350378	\\x3834633531646366326635666431643362393466646230613563336564343938	\\x77198a95610ee8e4a07cea33831c9dc9	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c40834b3e6390b09392500c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c4082a4b108d655a688300c000c0af6964656d706f74656e63795f6b657993c40831e2ca992e30922601c09090c0
16	1798441429465763	2285293402	\\x3535653236383636306333346532373939643130366361633934353366643931	\\xa4f20034adc0cc68fabe2de4fe10de9d	\\x9300c4809301a46e6f6e659193a4656e756da09192c46c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c40834b3e6390b09392500c0a576616c756593c40829c2d74fa591bb3900c0af6964656d706f74656e63795f6b657993c40818b3dd2537f7ee9201c09090c0
20	1798441429473932	1710532290	\\x6634396338393830373866646431643339323465666265653938386462626364	\\x892a1fdc9485db10fb9f889e4815395d	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c40834b3e6390b09392500c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c40832b443e87615803b00c000c0af6964656d706f74656e63795f6b657993c40883dd09718221314c01c09090c0
20	1798441429480150	1050774478	\\x3034643331306631303135346634663635623934633033616632333530343333	\\x10be79285f8cc321dc1b05c31169ff1c	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d7368656c662e636c656172ab5368656c662e636c6561728081af6964656d706f74656e63795f6b657993c408e62d6a5bbc09f45401c09090c0
20	1798441429486731	57096554	\\x3561643366383537643134383566633539326337666132646133346633313964	\\xd81184ba7f2084189345b4bd336146fd	\\x9300c4ac9301a46e6f6e659193a4656e756da09192c4989293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a95368656c662e7075748083a2617493c408a6dedaa7e8d5e16f00c0a576616c75659393c408062a2562b0c31081909194ad617263686976652e6e6f746564a54e6f7465648081a47465787493c40893f0fc1ce6669c6900c000c0af6964656d706f74656e63795f6b657993c40858dae42746cb3c9801c09090c0
22	1798441429552567	2142985612	\\x6533393532376139643661386561303831326266653064393465303761306338	\\xfd3d5200624b20a6819c09abef874121	\\x9300c4739301a46e6f6e659193a4656e756da09192c45f9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465ab44696172792e77726974658082a47465787493c408f82ea669a0d4f9f700c0af6964656d706f74656e63795f6b657993c408ed434cfdbdd35e1101c09090c0
22	1798441429562784	925826800	\\x6666343962386135396132383634643138313462313731653365356634363634	\\xb82069889a567fe2efb79479e3521824	\\x9300c4739301a46e6f6e659193a4656e756da09192c45f9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570aa44696172792e6b6565708082a6637572736f7293c408afb2810349dde52701c0af6964656d706f74656e63795f6b657993c408f9e8acf28460e48801c09090c0
22	1798441429587223	509628973	\\x3562353632366266346231323835316131353137626535303433656330313339	\\xce54045fbeed81986e7d694e2b60034d	\\x9300c4739301a46e6f6e659193a4656e756da09192c45f9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465ab44696172792e77726974658082a47465787493c40863d704decd3e225700c0af6964656d706f74656e63795f6b657993c40828e1f92d54b62c5701c09090c0
22	1798441429590421	2353437872	\\x3864623864623262393936663436366163333531383134396163346630313565	\\x0229c7766b1620c96288eebe5ee3d0b2	\\x9300c4739301a46e6f6e659193a4656e756da09192c45f9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570aa44696172792e6b6565708082a6637572736f7293c408620396a00ce1679b01c0af6964656d706f74656e63795f6b657993c408ea90e6b56aa8ce8301c09090c0
22	1798441429593765	1990048356	\\x3663323430306630646333613363613730656263336133646362663537333432	\\x3b594bc568d03a615ddf57387da1f027	\\x9300c4739301a46e6f6e659193a4656e756da09192c45f9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465ab44696172792e77726974658082a47465787493c40870805f6405c760ee00c0af6964656d706f74656e63795f6b657993c4089b27be52ee34d78f01c09090c0
22	1798441429596741	3579000416	\\x3664643336336563306631623733333737626663313963313465623364343237	\\x2fe5ff34bee83fa2de9eea46cfdcfd8d	\\x9300c4739301a46e6f6e659193a4656e756da09192c45f9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570aa44696172792e6b6565708082a6637572736f7293c40895e2a60d713e8e3e01c0af6964656d706f74656e63795f6b657993c40823e763923b66a1a301c09090c0
22	1798441429599993	1562495249	\\x3536633536613364666366393233303464336233396235326165663235353531	\\x39276daeb05ddaa071140a6783390118	\\x9300c4739301a46e6f6e659193a4656e756da09192c45f9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465ab44696172792e77726974658082a47465787493c40808ecc0519a9d1bc800c0af6964656d706f74656e63795f6b657993c408637bccded026805f01c09090c0
22	1798441429603458	3321779711	\\x3165633064303062646433646233336530306465343230383939303133376364	\\x29352a7154e00a9d3d015e7ba84c695c	\\x9300c4739301a46e6f6e659193a4656e756da09192c45f9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570aa44696172792e6b6565708082a6637572736f7293c4088b140f451ba7184f01c0af6964656d706f74656e63795f6b657993c408df7ac977226ebafe01c09090c0
22	1798441429606353	4136291451	\\x6634333737373235663165656164393963656662386239376439633262313462	\\x733a698557c22a42961a4d804b7d1de0	\\x9300c4739301a46e6f6e659193a4656e756da09192c45f9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465ab44696172792e77726974658082a47465787493c40880da8e7ea9e1e8e000c0af6964656d706f74656e63795f6b657993c4083faddca9635f1a0a01c09090c0
22	1798441429609918	1647252380	\\x3462326539326637393636326664373932353633316634643165366335313362	\\x6f1c91b2e96add495a3928a157fd4ed5	\\x9300c4739301a46e6f6e659193a4656e756da09192c45f9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570aa44696172792e6b6565708082a6637572736f7293c40829c2d74fa591bb3902c0af6964656d706f74656e63795f6b657993c408300efca1affa0e1101c09090c0
8	9223372036854775807	3237102679	\\xff414cf5a87b65d6cb3c84f3b37ddc3fbcc8	\\x9a03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacc827559811cc200c400c412ff4f000663ac4689399c0000000000000001	\\x000000000000000000000002000000000000000000000000
26	1798441429626006	1488740546	\\x6f776e	\\xd3a1dce3a838ce7cf87fcd90672c116a	\\x9300c504b5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659695a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
26	1798441429636866	3149279447	\\x37	\\xd3a63dbed8d5e591d7cb17a2a5d247e8	\\x9300c4579301a3696e749193a4656e756da09192c4449293c408062a2562b0c31081909194b163616c6c732d636c65726b2e6f72646572ab436c65726b2e6f726465728081a66e756d62657293c4082fd45850d21b119800c0909002
27	1798441429652722	1421050214	\\x6631613736393733336333363362643032653331616263323763313136336434	\\xff39532f5df42cc7a86f3b7af73e2951	\\x9300c4769301a3696e749193a4656e756da09192c4639293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62ad436c65726b2e6164645f6a6f628082a47465787493c408bbec316b033e6e9b00c0af6964656d706f74656e63795f6b657993c4089cf0abeaf6a9c77501c0909001
27	9223372036854775807	286250359	\\xff413e6d7feeeb4f04d69f085a8cbf455d2c	\\x	\\xc1653a9c8b2a821800000000000000000000000000000000
27	1798441429661137	3734971607	\\x6634366139363163643933613763616262316134633131623664643336306462	\\x48c4b3589d2ce19d3aa78ed8175d07df	\\x9300c4769301a3696e749193a4656e756da09192c4639293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62ad436c65726b2e6164645f6a6f628082a47465787493c4082a29ab6cd00ca8b800c0af6964656d706f74656e63795f6b657993c4087faccd9abe27314701c0909001
27	9223372036854775807	165313913	\\xff412cfa7b59beca84274f82867e1082140a	\\x	\\xc1653a9c8b2a821800000000000000000000000000000000
27	1798441429669725	3427947270	\\x3830386436636162643030326337323065353533356132363239633637326531	\\xedb7e501d32a49a21aeed3de4a8e025f	\\x9300c4769301a3696e749193a4656e756da09192c4639293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62ad436c65726b2e6164645f6a6f628082a47465787493c408188591799005322100c0af6964656d706f74656e63795f6b657993c408f2d85b1a80756f3601c0909002
27	1798441429673977	4026631517	\\x3830306136623062326461363131393138393032303861373939343337303738	\\xa14afecd9c3f28c4f9b36474efdebb00	\\x9300c4769301a3696e749193a4656e756da09192c4639293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62ad436c65726b2e6164645f6a6f628082a47465787493c4085ce36acb065f0b8f00c0af6964656d706f74656e63795f6b657993c408a36bc77818cca0f201c0909003
40	9223372036854775807	1336965504	\\xff417c02a1739caad47c2699c80b1956aaec	\\x	\\x8f911e5af24254a300000000000000000000000000000000
41	9223372036854775807	1048816622	\\xff52cb481519bf9539e44bad5e2f5b26c0aa	\\xbc5d5b08a8ac707b2283ac180606df31	\\x9702aa53686f72744572726f72a96d697373696e673d3591aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c402910581ab66696e6765727072696e74c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c408570ea0e1073d7ea900c0a36b657993c408364399989b37c6ae01c0a963616e5f737469636b93c4088cf14439d39ff01202c090
42	9223372036854775807	408222387	\\xff41bd49e006b63ae362903b438683b5b165	\\x	\\x8f911e5af24254a300000000000000000000000000000000
41	9223372036854775807	4195858826	\\x6a6f622d34302d64323261376366376231373834323637353531362f637265646974	\\x21eca27abfd1726315eb1f46baf23487	\\x9300c46e9301a3696e749193a4656e756da09192c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c4084726fa77309377ce00c0a36b657993c408d3442b6b18d5b50b01c0a963616e5f737469636b93c4088cf14439d39ff01202c0909014
43	9223372036854775807	1399423467	\\xff4194f3134c5ad70bc4f1a537f7de3df068	\\x	\\x8f911e5af24254a300000000000000000000000000000000
42	9223372036854775807	2208744578	\\xff415f30a5faaee73d017898bcc23cd4fa14	\\x9a03030300ac537475636b4572726f723a20cb41dacc827a6eb8c7c200c400c40cff454b98cfb1f1b9d287fa80	\\x000000000000000000000003000000000000000000000000
46	9223372036854775807	608158712	\\xff41cefbd4598e51f1e00a80714fa3668000	\\x9a03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacc827a724460c200c400c412ff4f000663ac47c33a9f0000000000000001	\\x000000000000000000000003000000000000000000000000
43	9223372036854775807	2758256230	\\xff418cdae8e71d2b764fd986568ed43837e2	\\x9a03030300ac537475636b4572726f723a20cb41dacc827a700273c200c400c40cff4545338f64cd2135c34775	\\x000000000000000000000003000000000000000000000000
45	9223372036854775807	1084252660	\\xff410ca06037f4965262fbca2fa5343162a8	\\x9a03030300ac537475636b4572726f723a20cb41dacc827a707df3c200c400c40cff45e7ef0edfebe54a0c8768	\\x000000000000000000000003000000000000000000000000
49	9223372036854775807	3043900517	\\xff41f11c7c9e1a041d378aaccc5fd2e89373	\\x9a03030300ac537475636b4572726f723a20cb41dacc827a741b7dc200c400c412ff55000663ac47c3c4140000000000000006	\\x000000000000000000000003000000000000000000000000
46	9223372036854775807	4221891293	\\xff417b77f4f327d08d5b5a0f0fea5996c42e	\\x9a03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacc827a72e2c4c200c400c412ff4f000663ac47c33a9f0000000000000004	\\x000000000000000000000003000000000000000000000000
\.

COPY stored_work.tenure_journal_reminders (stream, type, due_us, shard, kind, checksum, key, data) FROM stdin;
6	6060878076564989852	1798441422447288	3377693930	6579086379260840403	566178338	\\x72656d696e646572	\\x9292a872656d696e646572c0c0
6	6060878076564989852	1798441422447288	3377693930	4871803520124507900	810563283	\\xff4a4ef3bef91dbcb312a65f	\\x92c4036a6f62c40591a36a6f62
7	6060878076564989852	11798441429168192	1838332372	1892049798825881286	338732697	\\x6f6e6365	\\x9293a46f6e6365dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000c0c0
7	6060878076564989852	11798441429168384	1838332372	1892049798825881286	821141556	\\x6576657279	\\x9293a56576657279c0c0cb4202a05f20000000
7	6060878076564989852	7273794600096695	1838332372	1892049798825881286	3239147310	\\x6174	\\x9393a26174c0c0c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
8	6060878076564989852	1798441429215652	1793578352	658315379051997561	616057199	\\xff4f000663ac4689399c0000000000000001	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049302c3c0
8	6060878076564989852	1798441429215652	1793578352	658315379051997561	276288575	\\xff4f000663ac4689399c0000000000000002	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c40493f7c2c0
8	6060878076564989852	1798441429215652	1793578352	658315379051997561	2016164808	\\xff4f000663ac4689399c0000000000000003	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049303c2c0
9	6060878076564989852	1798441429257022	4225294584	4543982682837336095	1456114839	\\xff4a5719dd08f0ed2438d738	\\x92c4036a6f62c4b792a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
2	6060878076564989852	1798441549270666	932159352	4543982682837336095	1188936255	\\xff4a1e3d7286250705e9ba05	\\x92c4036a6f62c4c192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
5	6060878076564989852	1798441549270687	3425824623	8867117226753139868	3120733649	\\x72656d696e646572	\\x9291c0c0
11	6060878076564989852	1798444309550600	1021207972	535814105853063469	1837179653	\\xff4a720f29117f1ab2dccca3	\\x92c4036a6f62c40991a76661696c696e67
15	6060878076564989852	1798444555626004	4049942361	535814105853063469	3496338136	\\xff4a0be312d5b567c959f2df	\\x92c4036a6f62c40791a57370656e74
27	6060878076564989852	1798441429661137	2147319651	5440407918557450640	662315385	\\xff4aeec5204aaabc3975dfb9	\\x92c4057175657565c40991a772756e6e696e67
27	6060878076564989852	101798441429673817	2147319651	3605212118407868245	2197024095	\\xff516fbe06ea66eed19832dcd77e58aa454d	\\x94c40571756575650002ccad
39	9020087166027186593	7273794600001152	826006670	761621084834637549	1858141458	\\x6174	\\x9391a26174c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
39	9020087166027186593	1798765200001135	826006670	761621084834637549	545584574	\\x63726f6e	\\x9391a463726f6ec094cb41dacdbea4000000ad4575726f70652f4265726c696ea930203220312031202acb40ac200000000000
40	9020087166027186593	1798441449709518	30596567	5792679049030117067	1252767831	\\xff4ad22a7cf7b17842675516	\\x92c40473616761c40691a473616761
42	9020087166027186593	1798441449733623	271442091	5405052230813970533	228331336	\\xff454b98cfb1f1b9d287fa80	\\x94c404646f6e65a4646f6e65c4439401c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a4646f6e65ad617263686976652e6e6f746564c40691a4646f6e65
43	9020087166027186593	1798441449753079	2659951479	5405052230813970533	1790864181	\\xff4545338f64cd2135c34775	\\x94c4066661696c6564a66661696c6564c44f9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107c40891a66661696c6564
45	9020087166027186593	1798441449760346	4193647559	5405052230813970533	1291728007	\\xff45e7ef0edfebe54a0c8768	\\x94c40963616e63656c6c6564a963616e63656c6c6564c40c9300c4079301a3616e7990c0c40b91a963616e63656c6c6564
46	9020087166027186593	1798441449774358	1793578352	2407811713343587113	2253865902	\\xff4f000663ac47c33a9f0000000000000001	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049302c0c3
46	9020087166027186593	1798441449780697	1793578352	2407811713343587113	2033743308	\\xff4f000663ac47c33a9f0000000000000002	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049303c0c2
46	9020087166027186593	1798441449787705	1793578352	2407811713343587113	1078174685	\\xff4f000663ac47c33a9f0000000000000004	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049302c0c3
46	9020087166027186593	1798441449793585	1793578352	2407811713343587113	2879795406	\\xff4f000663ac47c33a9f0000000000000005	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049303c0c2
49	9020087166027186593	1798441449812145	4040408700	2407811713343587113	3632475395	\\xff55000663ac47c3c4140000000000000006	\\x93b42f7368617264696e672f74696c6c2f656d707479c44f9602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109c40493f7c0c2
51	9020087166027186593	1798441451811938	2824319936	2407811713343587113	1528759046	\\xff4f000663ac47e2678a0000000000000007	\\x93b32f7368617264696e672f74696c6c2f6f6e63659304c0c2c4049308c0c2
\.

COPY stored_work.tenure_journal_snapshots (stream, seq, checksum, shape, data) FROM stdin;
33	3	3986869610	\\x72657461696e6564	\\x92c4669301009395a5636c617373b04368616e6765645b416d6f756e74735dc09192a57374617465018095a5636c617373a7416d6f756e7473c09192a7616d6f756e747392a46c697374a3696e748093a4656e756da09192c40e919301a7616d6f756e7473c4019090c406919193010203
\.

COPY stored_work.tenure_journal_streams (id, type, epoch, version, seq, erased, erased_by, entity_id) FROM stdin;
4	1328490200656867984	1798441408987140	1	1	0	0	\\x656e7469746965732f63616c6c732d636c65726b
11	6060878076564989852	1798441429270776	4	0	0	0	\\x6661696c696e67
17	6291244048524675155	1798441429341258	0	0	0	0	\\x6661696c696e67
9	6060878076564989852	1798441429241866	1	0	0	0	\\x6a6f62
10	1328490200656867984	1798441429257114	1	1	0	0	\\x73696e676c65746f6e2f63616c6c732d6c6564676572
2	6060878076564989852	1798441429115063	10	0	0	0	\\x706f7374706f6e65642d6a6f62
5	6060878076564989852	1798441429115063	7	0	0	0	\\x706f7374706f6e65642d72656d696e646572
6	6060878076564989852	1798441429115063	4	0	0	0	\\x7061726b6564
15	6060878076564989852	1798441429296359	4	0	0	0	\\x7370656e74
22	1465777953338461795	1798441429523157	10	6	0	0	\\x64
12	6060878076564989852	1798441429270776	1	1	0	0	\\x7769746e657373206f66206a6f62
3	6060878076564989852	1798441422529368	1	1	0	0	\\x7769746e657373206f6620706f7374706f6e65642d6a6f62
18	6291244048524675155	1798441429354708	0	0	0	0	\\x7370656e74
19	1328490200656867984	1798441429359498	1	1	0	0	\\x656e7469746965732f63616c6c732d7368656c66
7	6060878076564989852	1798441429055859	1	0	0	0	\\x72656d696e64657273
13	6291244048524675155	1798441429284005	0	0	0	0	\\x706f7374706f6e65642d6a6f62
14	6291244048524675155	1798441429284005	0	0	0	0	\\x706f7374706f6e65642d72656d696e646572
1	5180975036218959721	1798441430284274	1	1	0	0	\\x
8	6060878076564989852	1798441429186972	5	0	0	0	\\x6f7574626f78
16	3462698540054181922	1798441429321450	12	1	0	0	\\x66756c6c
21	1328490200656867984	1798441429376181	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d7368656c66
20	3462698540054181922	1798441429366242	8	1	0	0	\\x636c6561726564
34	1328490200656867984	1798441432440689	2	2	0	0	\\x656e7469746965732f6d65746572
29	5921205386598708629	1798441432023794	3	3	0	0	\\x
23	1328490200656867984	1798441429564932	1	1	0	0	\\x656e7469746965732f63616c6c732d6469617279
24	1328490200656867984	1798441429572995	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d6469617279
25	1328490200656867984	1798441429577464	1	1	0	0	\\x666565642f6e6577732f656e7469746965732f63616c6c732d6469617279
32	1328490200656867984	1798441447548246	2	2	0	0	\\x70726f6a656374696f6e2f73746f726564
26	6060878076564989852	1798441429617324	2	2	0	0	\\x7265636569707473
33	3662140319945989431	1798441432373804	5	5	0	0	\\x6d
27	6060878076564989852	1798441429645125	4	1	0	0	\\x7175657565
28	5329749118707119097	1798441450919333	1	1	0	0	\\x
31	1328490200656867984	1798441432155920	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e706c61696e
36	1328490200656867984	1798441447529292	2	2	0	0	\\x70726f6a656374696f6e2f706c61696e
35	3662140319945989431	1798441449587173	1	1	1	1798441449518305	\\x676f6e65
37	9020087166027186593	1798441449682834	1	1	0	0	\\x7374617465
38	1328490200656867984	1798441449695039	1	1	0	0	\\x656e7469746965732f6f6666696365
39	9020087166027186593	1798441449698832	1	0	0	0	\\x7363686564756c6573
41	7219476626195983703	1798441449718483	2	1	0	0	\\x73616761
42	9020087166027186593	1798441452422290	6	0	0	0	\\x646f6e65
40	9020087166027186593	1798441449706318	2	1	0	0	\\x73616761
43	9020087166027186593	1798441452763420	6	0	0	0	\\x6661696c6564
45	9020087166027186593	1798441452767584	5	0	0	0	\\x63616e63656c6c6564
44	1328490200656867984	1798441449745765	1	1	0	0	\\x656e7469746965732f74696c6c
46	9020087166027186593	1798441449765535	15	0	0	0	\\x6f7574626f78
54	8499593708331218226	1798441452824407	0	0	0	0	\\x66656564
48	1328490200656867984	1798441449797094	1	1	0	0	\\x73696e676c65746f6e2f7661756c74
55	1328490200656867984	1798441452834853	1	1	0	0	\\x666565642f6e6f7465732f656e7469746965732f6f6666696365
50	7219476626195983703	1798441449806978	1	0	0	0	\\x656d707479
49	9020087166027186593	1798441452846475	7	0	0	0	\\x72656675736564
53	9020087166027186593	1798441452820712	6	0	0	0	\\x66656564
51	9020087166027186593	1798441451808650	1	0	0	0	\\x726570656174
52	7219476626195983703	1798441451814248	1	1	0	0	\\x6f6e6365
47	7219476626195983703	1798441452521357	1	1	0	0	\\x7061796565
\.

COPY stored_work.tenure_journal_sweeps (type, floor, garbage, at_us, horizon, reached, newest, kept, held, supersedes) FROM stdin;
1465777953338461795	0	0	1798441449552264	1798441449544342	1798441449544342	1798441449544342	1	0	t
6060878076564989852	0	0	1798441449568156	1798441449565693	1798441449565693	1798441449565693	4	0	t
5921205386598708629	0	0	1798441449573161	1798441449570895	1798441449570895	1798441449570895	1	0	t
3662140319945989431	1798441432382224	0	1798441449577429	1798441432382226	1798441432382229	1798441432382229	3	0	f
\.

COPY stored_work.tenure_journal_types (id, cluster, type_name, "position") FROM stdin;
5180975036218959721	\\x636f6d706174	\\x63616c6c732d6c6564676572	0
1328490200656867984	\\x636f6d706174	\\x	0
6291244048524675155	\\x636f6d706174	\\x6661696c696e672f63616c6c732d636c65726b	0
3462698540054181922	\\x636f6d706174	\\x63616c6c732d7368656c66	0
5329749118707119097	\\x636f6d706174	\\x7661756c74	0
7678830328460105303	\\x636f6d706174	\\x70726f6a656374696f6e2e73746f726564	0
1465777953338461795	\\x636f6d706174	\\x63616c6c732d6469617279	1798441449544342
6060878076564989852	\\x636f6d706174	\\x63616c6c732d636c65726b	1798441449565693
5921205386598708629	\\x636f6d706174	\\x70726f6a656374696f6e2e706c61696e	1798441449570895
3662140319945989431	\\x636f6d706174	\\x6d65746572	1798441432382229
9020087166027186593	\\x636f6d706174	\\x6f6666696365	0
7219476626195983703	\\x636f6d706174	\\x74696c6c	0
8499593708331218226	\\x636f6d706174	\\x70726573656e63652f6f6666696365	0
\.

COPY stored_work.tenure_journal_values (stream, checksum, key, data) FROM stdin;
1	3227755733	\\x496ed7a70b0952b09c3baab8a752576e64	\\x000663ac4689399c0000000000000000
16	796981305	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
16	2274543169	\\x4d6b6100ffc3a90000ffffffffffffffff7a0000ffffffffffffffffffffffffffffffff	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a46c617374
20	1408474339	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
53	1617709769	\\x466e6f74657300690000000000000003	\\x000663ac47f1d8e8000663ac47f1d8e893ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a163
16	2745343510	\\x4d6b610000800000000000000aff000000000000000000000000000000000003	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374656e
53	4210537884	\\x466e6f74657300690000000000000004	\\x000663ac47f1d8e8000663ac47f1d8e893ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a164
16	2354442376	\\x4d6b610000800000000000000200ff000000000000000000000000000000000002	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374776f
53	1488313395	\\x466e6f74657300690000000000000005	\\x000663ac47f1d8e8000663ac47f1d8e893ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a165
53	2947177877	\\x23466e6f746573	\\x0000000000000005000663ac47f1d8e8
16	4119460953	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
16	2852420017	\\x4d6b00000000000000000000000000000000000000000000000000000000	\\x3582da7d85d3eca69192af617263686976652e73616d706c6564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
16	168731119	\\x4d7a	\\x930005cd01eb
20	390397928	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
20	1006005792	\\x4d7a	\\x93000144
22	2349902474	\\x4d6b8000000000000001	\\xa13405ae9c53991491a161
22	2899137137	\\x4d66a13405ae9c539914	\\x9391a3696e74c2c4269301009195a5636c617373ac4368616e6765645b7374725dc09192a57374617465a373747280
22	1089990683	\\x4d6b8000000000000002	\\xa13405ae9c53991491a162
22	3501419265	\\x466e65777300690000000000000003	\\x000663ac468e5ad5000663ac468e5ad593a0c4079301a373747290a163
22	479002464	\\x4d6b8000000000000003	\\xa13405ae9c53991491a163
22	1603994072	\\x466e65777300690000000000000004	\\x000663ac468e5ad5000663ac468e5ad593a0c4079301a373747290a164
22	2921085581	\\x4d6b8000000000000004	\\xa13405ae9c53991491a164
22	3122665444	\\x466e65777300690000000000000005	\\x000663ac468e5ad5000663ac468e5ad593a0c4079301a373747290a165
22	19360907	\\x23466e657773	\\x0000000000000005000663ac468e5ad5
22	1451975674	\\x4d6b8000000000000005	\\xa13405ae9c53991491a165
22	1061049479	\\x4d7a	\\x93000569
27	4003946210	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000000	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40791a57468697264
27	2112113401	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000001	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40891a6666f75727468
47	1708160608	\\x49e3693a465d8d3b7697aae2fdf61b6655	\\x000663ac47c33a9f0000000000000000
28	3490255491	\\x49b66193c8d0ce7d76a55907d8928078ea	\\x000663ac47c33a9f0000000000000003
50	1139256371	\\x4935c8a76207a28e62c5217dd856a57f42	\\x000663ac47c3c41400000000000000069602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109
52	3942034677	\\x4969873922847cb8eb8b0fe921dd53eeab	\\x000663ac47e2678a0000000000000007
53	2555797125	\\x466e6f746573006e616e6e	\\x
\.

COPY stored_work.tenure_projections (cluster, name, origin, "position") FROM stdin;
compat	stored	meter in journal 64335a5c61204c8a97ba5dfdaceb1085	1798441432382226
\.

SELECT pg_catalog.setval('stored_work.tenure_journal_batches_id_seq', 47, true);

SELECT pg_catalog.setval('stored_work.tenure_journal_streams_id_seq', 55, true);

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
