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
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; heads bigint[] := heads_text; checks bigint[] := checks_text; kinds bigint[] := kinds_text; events bigint[] := events_text; receipts bigint[] := receipts_text; cancelled bigint[] := cancelled_text; reminders bigint[] := reminders_text; snapshots bigint[] := snapshots_text; holds bigint[] := holds_text; cleared bigint[] := cleared_text; stored bigint[] := stored_text; marks bigint[] := marks_text; done bigint[]; fresh bigint[]; all_fresh boolean; its_type bigint; used bigint; is_one_new_key boolean;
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
        IF array_length(receipts, 2) = 1 AND receipts[9][1] = 1 THEN
            PERFORM FROM (SELECT receipts[1][1] AS stream, substr(blob, receipts[2][1]::int, receipts[3][1]::int) AS key, receipts[4][1] AS checksum, substr(blob, receipts[5][1]::int, receipts[6][1]::int) AS digest, substr(blob, receipts[7][1]::int, receipts[8][1]::int) AS answer, receipts[9][1] AS is_unused) w JOIN "stored_work".tenure_journal_receipts r USING (stream, key);
            is_one_new_key := NOT FOUND;
        END IF;
        IF array_length(receipts, 1) = 9 AND is_one_new_key IS NOT TRUE THEN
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
        -- The client cannot know that a kind is stored, because a failover may have lost its row.
        IF array_length(kinds, 2) = 1 THEN
            PERFORM FROM "stored_work".tenure_journal_kinds WHERE id = kinds[1][1];
            IF FOUND THEN
                kinds := NULL;
            END IF;
        END IF;
        IF fresh IS NOT NULL AND kinds IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_kinds SELECT id, name, shape
            FROM (SELECT place, kinds[1][place] AS id, substr(blob, kinds[2][place]::int, kinds[3][place]::int) AS name, substr(blob, kinds[4][place]::int, kinds[5][place]::int) AS shape FROM generate_series(1, array_length(kinds, 2)) place) w ON CONFLICT DO NOTHING;
        END IF;
        IF all_fresh AND array_length(events, 2) = 1 THEN
            INSERT INTO "stored_work".tenure_journal_events SELECT stream, seq, kind, checksum, data FROM (SELECT events[1][1] AS stream, events[2][1] AS seq, events[3][1] AS kind, events[4][1] AS checksum, substr(blob, events[5][1]::int, events[6][1]::int) AS data) w;
        ELSIF fresh IS NOT NULL AND events IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_events SELECT stream, seq, kind, checksum, data FROM (SELECT place, events[1][place] AS stream, events[2][place] AS seq, events[3][place] AS kind, events[4][place] AS checksum, substr(blob, events[5][place]::int, events[6][place]::int) AS data FROM generate_series(1, array_length(events, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh));
        END IF;
        -- The first step has looked for the unused keys, which ON CONFLICT would do again.
        IF all_fresh AND is_one_new_key THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer FROM (SELECT receipts[1][1] AS stream, substr(blob, receipts[2][1]::int, receipts[3][1]::int) AS key, receipts[4][1] AS checksum, substr(blob, receipts[5][1]::int, receipts[6][1]::int) AS digest, substr(blob, receipts[7][1]::int, receipts[8][1]::int) AS answer, receipts[9][1] AS is_unused) w;
        ELSIF fresh IS NOT NULL AND array_length(receipts, 1) = 9 AND 1 = ALL (receipts[9:9]) THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer FROM (SELECT place, receipts[1][place] AS stream, substr(blob, receipts[2][place]::int, receipts[3][place]::int) AS key, receipts[4][place] AS checksum, substr(blob, receipts[5][place]::int, receipts[6][place]::int) AS digest, substr(blob, receipts[7][place]::int, receipts[8][place]::int) AS answer, receipts[9][place] AS is_unused FROM generate_series(1, array_length(receipts, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh));
        ELSIF fresh IS NOT NULL AND receipts IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer FROM (SELECT place, receipts[1][place] AS stream, substr(blob, receipts[2][place]::int, receipts[3][place]::int) AS key, receipts[4][place] AS checksum, substr(blob, receipts[5][place]::int, receipts[6][place]::int) AS digest, substr(blob, receipts[7][place]::int, receipts[8][place]::int) AS answer, receipts[9][place] AS is_unused FROM generate_series(1, array_length(receipts, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))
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
        IF all_fresh AND array_length(marks, 2) = 1 AND marks[3][1] = 0 THEN
            -- A shortcut for one mark that releases nothing. If the stream had no superseded event
            -- before, the general statement must also make it pending.
            DELETE FROM "stored_work".tenure_journal_events x USING (SELECT marks[1][1] AS stream, marks[2][1] AS superseded) w WHERE x.stream = w.stream AND x.seq <= w.superseded AND x.seq > coalesce(
                (SELECT m.superseded FROM "stored_work".tenure_journal_marks m WHERE m.stream = w.stream), 0);
            UPDATE "stored_work".tenure_journal_marks SET superseded = greatest(superseded, marks[2][1])
            WHERE stream = marks[1][1] AND superseded > 0;
            IF FOUND THEN
                marks := NULL;
            END IF;
        END IF;
        IF fresh IS NOT NULL AND marks IS NOT NULL THEN
            DELETE FROM "stored_work".tenure_journal_events WHERE ctid = ANY (ARRAY(
                SELECT e.ctid FROM (SELECT place, marks[1][place] AS stream, marks[2][place] AS superseded, marks[3][place] AS released FROM generate_series(1, array_length(marks, 2)) place) w, LATERAL (
                    SELECT ctid FROM "stored_work".tenure_journal_events x WHERE x.stream = w.stream AND x.seq <= w.superseded AND x.seq > coalesce(
                (SELECT m.superseded FROM "stored_work".tenure_journal_marks m WHERE m.stream = w.stream), 0) OFFSET 0) e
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

CREATE PROCEDURE stored_work.tenure_journal_append3_v1(IN journal text, IN heads_text text, IN checks_text text, IN kinds_text text, IN events_text text, IN receipts_text text, IN cancelled_text text, IN reminders_text text, IN snapshots_text text, IN holds_text text, IN cleared_text text, IN stored_text text, IN marks_text text, IN erasures_text text, IN blob bytea, INOUT reply bytea)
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
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; heads bigint[] := heads_text; checks bigint[] := checks_text; kinds bigint[] := kinds_text; events bigint[] := events_text; receipts bigint[] := receipts_text; cancelled bigint[] := cancelled_text; reminders bigint[] := reminders_text; snapshots bigint[] := snapshots_text; holds bigint[] := holds_text; cleared bigint[] := cleared_text; stored bigint[] := stored_text; marks bigint[] := marks_text; erasures bigint[] := erasures_text; done bigint[]; fresh bigint[]; all_fresh boolean; its_type bigint; used bigint; is_one_new_key boolean; its record; stream_id bigint;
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
        IF array_length(receipts, 2) = 1 AND receipts[9][1] = 1 THEN
            PERFORM FROM (SELECT receipts[1][1] AS stream, substr(blob, receipts[2][1]::int, receipts[3][1]::int) AS key, receipts[4][1] AS checksum, substr(blob, receipts[5][1]::int, receipts[6][1]::int) AS digest, substr(blob, receipts[7][1]::int, receipts[8][1]::int) AS answer, receipts[9][1] AS is_unused) w JOIN "stored_work".tenure_journal_receipts r USING (stream, key);
            is_one_new_key := NOT FOUND;
        END IF;
        IF array_length(receipts, 1) = 9 AND is_one_new_key IS NOT TRUE THEN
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
        -- The client cannot know that a kind is stored, because a failover may have lost its row.
        IF array_length(kinds, 2) = 1 THEN
            PERFORM FROM "stored_work".tenure_journal_kinds WHERE id = kinds[1][1];
            IF FOUND THEN
                kinds := NULL;
            END IF;
        END IF;
        IF fresh IS NOT NULL AND kinds IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_kinds SELECT id, name, shape
            FROM (SELECT place, kinds[1][place] AS id, substr(blob, kinds[2][place]::int, kinds[3][place]::int) AS name, substr(blob, kinds[4][place]::int, kinds[5][place]::int) AS shape FROM generate_series(1, array_length(kinds, 2)) place) w ON CONFLICT DO NOTHING;
        END IF;
        IF all_fresh AND array_length(events, 2) = 1 THEN
            INSERT INTO "stored_work".tenure_journal_events SELECT stream, seq, kind, checksum, data FROM (SELECT events[1][1] AS stream, events[2][1] AS seq, events[3][1] AS kind, events[4][1] AS checksum, substr(blob, events[5][1]::int, events[6][1]::int) AS data) w;
        ELSIF fresh IS NOT NULL AND events IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_events SELECT stream, seq, kind, checksum, data FROM (SELECT place, events[1][place] AS stream, events[2][place] AS seq, events[3][place] AS kind, events[4][place] AS checksum, substr(blob, events[5][place]::int, events[6][place]::int) AS data FROM generate_series(1, array_length(events, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh));
        END IF;
        -- The first step has looked for the unused keys, which ON CONFLICT would do again.
        IF all_fresh AND is_one_new_key THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer FROM (SELECT receipts[1][1] AS stream, substr(blob, receipts[2][1]::int, receipts[3][1]::int) AS key, receipts[4][1] AS checksum, substr(blob, receipts[5][1]::int, receipts[6][1]::int) AS digest, substr(blob, receipts[7][1]::int, receipts[8][1]::int) AS answer, receipts[9][1] AS is_unused) w;
        ELSIF fresh IS NOT NULL AND array_length(receipts, 1) = 9 AND 1 = ALL (receipts[9:9]) THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer FROM (SELECT place, receipts[1][place] AS stream, substr(blob, receipts[2][place]::int, receipts[3][place]::int) AS key, receipts[4][place] AS checksum, substr(blob, receipts[5][place]::int, receipts[6][place]::int) AS digest, substr(blob, receipts[7][place]::int, receipts[8][place]::int) AS answer, receipts[9][place] AS is_unused FROM generate_series(1, array_length(receipts, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh));
        ELSIF fresh IS NOT NULL AND receipts IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer FROM (SELECT place, receipts[1][place] AS stream, substr(blob, receipts[2][place]::int, receipts[3][place]::int) AS key, receipts[4][place] AS checksum, substr(blob, receipts[5][place]::int, receipts[6][place]::int) AS digest, substr(blob, receipts[7][place]::int, receipts[8][place]::int) AS answer, receipts[9][place] AS is_unused FROM generate_series(1, array_length(receipts, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))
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
        IF all_fresh AND array_length(marks, 2) = 1 AND marks[3][1] = 0 THEN
            -- A shortcut for one mark that releases nothing. If the stream had no superseded event
            -- before, the general statement must also make it pending.
            DELETE FROM "stored_work".tenure_journal_events x USING (SELECT marks[1][1] AS stream, marks[2][1] AS superseded) w WHERE x.stream = w.stream AND x.seq <= w.superseded AND x.seq > coalesce(
                (SELECT m.superseded FROM "stored_work".tenure_journal_marks m WHERE m.stream = w.stream), 0);
            UPDATE "stored_work".tenure_journal_marks SET superseded = greatest(superseded, marks[2][1])
            WHERE stream = marks[1][1] AND superseded > 0;
            IF FOUND THEN
                marks := NULL;
            END IF;
        END IF;
        IF fresh IS NOT NULL AND marks IS NOT NULL THEN
            DELETE FROM "stored_work".tenure_journal_events WHERE ctid = ANY (ARRAY(
                SELECT e.ctid FROM (SELECT place, marks[1][place] AS stream, marks[2][place] AS superseded, marks[3][place] AS released FROM generate_series(1, array_length(marks, 2)) place) w, LATERAL (
                    SELECT ctid FROM "stored_work".tenure_journal_events x WHERE x.stream = w.stream AND x.seq <= w.superseded AND x.seq > coalesce(
                (SELECT m.superseded FROM "stored_work".tenure_journal_marks m WHERE m.stream = w.stream), 0) OFFSET 0) e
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
        FOR stream_id IN SELECT stream FROM (SELECT place, erasures[1][place] AS stream FROM generate_series(1, array_length(erasures, 2)) place) w
            WHERE stream = ANY (fresh)
        LOOP
            SELECT * INTO its FROM "stored_work".tenure_journal_streams WHERE id = stream_id;
            UPDATE "stored_work".tenure_journal_streams SET erased = seq WHERE id = stream_id;
            INSERT INTO "stored_work".tenure_journal_marks AS m (stream, garbage) VALUES (stream_id, its.seq - its.erased)
            ON CONFLICT (stream) DO UPDATE
            SET garbage = m.garbage + excluded.garbage, is_pending = true;
            DELETE FROM "stored_work".tenure_journal_snapshots WHERE stream = stream_id;
            DELETE FROM "stored_work".tenure_journal_events WHERE ctid = ANY (ARRAY(SELECT ctid FROM "stored_work".tenure_journal_events
                WHERE stream = stream_id LIMIT 1000 FOR UPDATE SKIP LOCKED));
            
                IF its.seq > its.erased THEN
                    DELETE FROM "stored_work".tenure_journal_erasures WHERE ctid = ANY (ARRAY(SELECT ctid FROM "stored_work".tenure_journal_erasures
                        WHERE stream = stream_id FOR UPDATE SKIP LOCKED));
                    INSERT INTO "stored_work".tenure_journal_erasures VALUES (stream_id, its.seq, its.type, 0);
                END IF;
        END LOOP;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_append3_v1(IN journal text, IN heads_text text, IN checks_text text, IN kinds_text text, IN events_text text, IN receipts_text text, IN cancelled_text text, IN reminders_text text, IN snapshots_text text, IN holds_text text, IN cleared_text text, IN stored_text text, IN marks_text text, IN erasures_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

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
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; heads bigint[] := heads_text; checks bigint[] := checks_text; kinds bigint[] := kinds_text; events bigint[] := events_text; receipts bigint[] := receipts_text; cancelled bigint[] := cancelled_text; reminders bigint[] := reminders_text; snapshots bigint[] := snapshots_text; done bigint[]; fresh bigint[]; all_fresh boolean; its_type bigint; used bigint; is_one_new_key boolean;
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
        IF array_length(receipts, 2) = 1 AND receipts[9][1] = 1 THEN
            PERFORM FROM (SELECT receipts[1][1] AS stream, substr(blob, receipts[2][1]::int, receipts[3][1]::int) AS key, receipts[4][1] AS checksum, substr(blob, receipts[5][1]::int, receipts[6][1]::int) AS digest, substr(blob, receipts[7][1]::int, receipts[8][1]::int) AS answer, receipts[9][1] AS is_unused) w JOIN "stored_work".tenure_journal_receipts r USING (stream, key);
            is_one_new_key := NOT FOUND;
        END IF;
        IF array_length(receipts, 1) = 9 AND is_one_new_key IS NOT TRUE THEN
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
        -- The client cannot know that a kind is stored, because a failover may have lost its row.
        IF array_length(kinds, 2) = 1 THEN
            PERFORM FROM "stored_work".tenure_journal_kinds WHERE id = kinds[1][1];
            IF FOUND THEN
                kinds := NULL;
            END IF;
        END IF;
        IF fresh IS NOT NULL AND kinds IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_kinds SELECT id, name, shape
            FROM (SELECT place, kinds[1][place] AS id, substr(blob, kinds[2][place]::int, kinds[3][place]::int) AS name, substr(blob, kinds[4][place]::int, kinds[5][place]::int) AS shape FROM generate_series(1, array_length(kinds, 2)) place) w ON CONFLICT DO NOTHING;
        END IF;
        IF all_fresh AND array_length(events, 2) = 1 THEN
            INSERT INTO "stored_work".tenure_journal_events SELECT stream, seq, kind, checksum, data FROM (SELECT events[1][1] AS stream, events[2][1] AS seq, events[3][1] AS kind, events[4][1] AS checksum, substr(blob, events[5][1]::int, events[6][1]::int) AS data) w;
        ELSIF fresh IS NOT NULL AND events IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_events SELECT stream, seq, kind, checksum, data FROM (SELECT place, events[1][place] AS stream, events[2][place] AS seq, events[3][place] AS kind, events[4][place] AS checksum, substr(blob, events[5][place]::int, events[6][place]::int) AS data FROM generate_series(1, array_length(events, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh));
        END IF;
        -- The first step has looked for the unused keys, which ON CONFLICT would do again.
        IF all_fresh AND is_one_new_key THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer FROM (SELECT receipts[1][1] AS stream, substr(blob, receipts[2][1]::int, receipts[3][1]::int) AS key, receipts[4][1] AS checksum, substr(blob, receipts[5][1]::int, receipts[6][1]::int) AS digest, substr(blob, receipts[7][1]::int, receipts[8][1]::int) AS answer, receipts[9][1] AS is_unused) w;
        ELSIF fresh IS NOT NULL AND array_length(receipts, 1) = 9 AND 1 = ALL (receipts[9:9]) THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer FROM (SELECT place, receipts[1][place] AS stream, substr(blob, receipts[2][place]::int, receipts[3][place]::int) AS key, receipts[4][place] AS checksum, substr(blob, receipts[5][place]::int, receipts[6][place]::int) AS digest, substr(blob, receipts[7][place]::int, receipts[8][place]::int) AS answer, receipts[9][place] AS is_unused FROM generate_series(1, array_length(receipts, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh));
        ELSIF fresh IS NOT NULL AND receipts IS NOT NULL THEN
            INSERT INTO "stored_work".tenure_journal_receipts SELECT stream, now_us, checksum, key, digest, answer FROM (SELECT place, receipts[1][place] AS stream, substr(blob, receipts[2][place]::int, receipts[3][place]::int) AS key, receipts[4][place] AS checksum, substr(blob, receipts[5][place]::int, receipts[6][place]::int) AS digest, substr(blob, receipts[7][place]::int, receipts[8][place]::int) AS answer, receipts[9][place] AS is_unused FROM generate_series(1, array_length(receipts, 2)) place) w WHERE (all_fresh OR w.stream = ANY (fresh))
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

CREATE PROCEDURE stored_work.tenure_journal_check_v1(IN journal text, IN checks_text text, INOUT reply bytea)
    LANGUAGE plpgsql
    SET lock_timeout TO '1s'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    SELECT (SELECT decode('c3', 'hex')
        FROM "stored_work".tenure_journal_meta, (SELECT checks_text::bigint[] AS checks OFFSET 0) parsed
        WHERE one = 1 AND journal_id = journal
            AND NOT EXISTS (SELECT FROM (SELECT place, checks[1][place] AS stream, checks[2][place] AS epoch, checks[3][place] AS confirmed FROM generate_series(1, array_length(checks, 2)) place) w WHERE (SELECT s.epoch = w.epoch AND s.version >= coalesce(confirmed, 0)
                FROM "stored_work".tenure_journal_streams s WHERE id = w.stream) IS NOT TRUE)) INTO reply FROM "stored_work".tenure_formats f
    WHERE f.component = 'journal' AND f.version = 1
        AND NOT current_setting('transaction_read_only')::boolean;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_check_v1(IN journal text, IN checks_text text, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_claim_and_load_v1(IN journal text, IN types_text text, IN names_text text, IN keys_text text, IN ranges_text text, IN blob bytea, INOUT reply bytea)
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
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; types bigint[] := types_text; names bigint[] := names_text; keys bigint[] := keys_text; ranges bigint[] := ranges_text; used bigint[]; ids bigint[]; span record; parts bytea[]; total bigint := 0;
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
        SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('97d3', 'hex') || int8send(type) || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(id) || decode('d3', 'hex') || int8send(epoch) || decode('d3', 'hex') || int8send(version) || decode('d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(erased), '') FILTER (WHERE true), ''), array_agg(id) FILTER (WHERE version > 0)
        INTO reply, used FROM claimed;
        IF used IS NOT NULL THEN
            parts := ARRAY[reply];
            SELECT array_agg((SELECT CASE WHEN id = ANY (used) THEN id END FROM "stored_work".tenure_journal_streams s
                WHERE s.type = w.type AND s.entity_id = w.entity_id) ORDER BY place)
            INTO ids FROM (SELECT place, names[1][place] AS type, substr(blob, names[2][place]::int, names[3][place]::int) AS entity_id FROM generate_series(1, array_length(names, 2)) place) w;
            IF keys IS NOT NULL THEN
                SELECT coalesce(string_agg(coalesce(decode('93d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(digest)) || digest || decode('c6', 'hex') || int4send(length(answer)) || answer, decode('c0', 'hex')), '' ORDER BY place), '') INTO reply FROM (
                    SELECT place, r.*, sum(length(answer)) OVER (ORDER BY place
                        ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS size
                    FROM (SELECT place, keys[1][place] AS request, substr(blob, keys[2][place]::int, keys[3][place]::int) AS key FROM generate_series(1, array_length(keys, 2)) place) w
                    LEFT JOIN LATERAL (SELECT * FROM "stored_work".tenure_journal_receipts x
                        WHERE x.stream = ids[request] AND x.key = w.key LIMIT 1) r ON true
                    WHERE ids[request] IS NOT NULL) r
                WHERE coalesce(size, 0) < 1048576;
            parts := array_append(parts, reply);
            total := total + length(reply);
            END IF;
            IF ranges IS NOT NULL THEN
                FOR span IN SELECT *, ids[request] AS stream
                    FROM (SELECT place, ranges[1][place] AS request, substr(blob, ranges[2][place]::int, ranges[3][place]::int) AS low, substr(blob, ranges[4][place]::int, ranges[5][place]::int) AS high, ranges[6][place] AS count FROM generate_series(1, array_length(ranges, 2)) place) w
                    WHERE ids[request] IS NOT NULL ORDER BY place
                LOOP
                    EXIT WHEN total >= 1048576;
            SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('93c6', 'hex') || int4send(length(key)) || key || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE true), '') INTO reply FROM (
                SELECT *, sum(length(data)) OVER (ORDER BY key) AS size FROM (
                    SELECT * FROM "stored_work".tenure_journal_values
                    WHERE stream = span.stream AND key >= span.low AND key < span.high
                    ORDER BY key LIMIT span.count) v
                ) v WHERE size - length(data) < 1048576
                    AND (SELECT is_erasing FROM "stored_work".tenure_journal_marks m WHERE m.stream = span.stream) IS NOT TRUE;
            parts := array_append(parts, reply);
            total := total + length(reply);
                END LOOP;
            END IF;
            -- One cursor reads all pages, because starting their query costs more than running it.
            FOR reply IN SELECT (
            SELECT decode('96d3', 'hex') || int8send(coalesce(s.erased,0)) || decode('d3', 'hex') || int8send(coalesce(beyond.seq,0)) || decode('d3', 'hex') || int8send(coalesce(s.epoch,0)) || decode('d3', 'hex') || int8send(coalesce(s.seq,0)) || decode('d3', 'hex') || int8send(coalesce(m.superseded,0)) || decode('d3', 'hex') || int8send(coalesce(m.released,0))
                || coalesce(decode('94d3', 'hex') || int8send(p.seq) || decode('d3', 'hex') || int8send(p.checksum) || decode('c6', 'hex') || int4send(length(p.shape)) || p.shape || decode('c6', 'hex') || int4send(length(p.data)) || p.data, decode('c0', 'hex'))
                || (SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('96c6', 'hex') || int4send(length(key)) || key || decode('d3', 'hex') || int8send(due_us-now_us) || decode('d3', 'hex') || int8send(shard) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE true), '') FROM (
                    SELECT * FROM "stored_work".tenure_journal_reminders r
                    WHERE r.stream = wanted.stream AND wanted.wants_reminders = 1 ORDER BY key) r)
                || coalesce(
                    (SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('94d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE length(data) <= wanted.share), '')
                        FROM (SELECT * FROM "stored_work".tenure_journal_events e
                        WHERE e.stream = wanted.stream AND e.seq > coalesce(p.seq, greatest(wanted.after, m.superseded))
                        AND e.seq <= least(wanted.last, coalesce(p.seq, greatest(wanted.after, m.superseded)) + wanted.count) ORDER BY seq) e
                        HAVING coalesce(max(length(data)), 0) <= wanted.share),
                    (SELECT decode('dd', 'hex') || int4send(count(*)::int) || coalesce(string_agg(decode('94d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(kind) || decode('d3', 'hex') || int8send(checksum) || decode('c6', 'hex') || int4send(length(data)) || data, '') FILTER (WHERE true), '') FROM (
                        SELECT *, sum(length(data)) OVER (ORDER BY seq) AS size FROM "stored_work".tenure_journal_events e
                        WHERE e.stream = wanted.stream AND e.seq > coalesce(p.seq, greatest(wanted.after, m.superseded))
                        AND e.seq <= least(wanted.last, coalesce(p.seq, greatest(wanted.after, m.superseded)) + wanted.count)
                        ) e WHERE size - length(data) < 1048576))
            FROM (SELECT) one
            LEFT JOIN "stored_work".tenure_journal_streams s ON s.id = wanted.stream
            LEFT JOIN "stored_work".tenure_journal_marks m ON m.stream = wanted.stream
            LEFT JOIN LATERAL (SELECT e.seq FROM "stored_work".tenure_journal_events e
                WHERE e.stream = wanted.stream AND e.seq > s.seq
                ORDER BY e.seq LIMIT 1) beyond ON true
            LEFT JOIN "stored_work".tenure_journal_snapshots p ON p.stream = wanted.stream AND wanted.wants_snapshot = 1 AND (
                p.shape = wanted.shape AND p.seq BETWEEN greatest(wanted.after, m.superseded) AND wanted.last
                OR m.released > greatest(wanted.after, m.superseded) AND wanted.after < wanted.last)) FROM (
                SELECT *, 1 AS wants_reminders, 1048576 / greatest(count, 1) AS share FROM (SELECT place, names[1][place] AS type, substr(blob, names[2][place]::int, names[3][place]::int) AS entity_id, names[4][place] AS wants_page, names[5][place] AS wants_snapshot, substr(blob, names[6][place]::int, names[7][place]::int) AS shape FROM generate_series(1, array_length(names, 2)) place) w, LATERAL (
                    SELECT id AS stream, seq AS last, least(seq, 1000) AS count,
                        greatest(erased, CASE wants_snapshot WHEN 0 THEN seq - 1 END) AS after
                    FROM "stored_work".tenure_journal_streams WHERE id = ids[place] AND wants_page = 1 LIMIT 1) s
                WHERE total < 1048576 ORDER BY place OFFSET 0) wanted ORDER BY place
            LOOP
            parts := array_append(parts, reply);
            total := total + length(reply);
                EXIT WHEN total >= 1048576;
            END LOOP;
            SELECT string_agg(p, '') INTO reply FROM unnest(parts) p;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_claim_and_load_v1(IN journal text, IN types_text text, IN names_text text, IN keys_text text, IN ranges_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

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
            WHERE id = ANY (ARRAY(SELECT id FROM locked)) RETURNING *) SELECT string_agg(decode('97d3', 'hex') || int8send(type) || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(id) || decode('d3', 'hex') || int8send(epoch) || decode('d3', 'hex') || int8send(version) || decode('d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(erased), '') INTO reply FROM claimed;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_claim_v1(IN journal text, IN types_text text, IN names_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_clock_v1(IN journal text, INOUT reply bytea)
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
        END IF;reply := decode('91d3', 'hex') || int8send(now_us);
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_clock_v1(IN journal text, INOUT reply bytea) OWNER TO app;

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

CREATE PROCEDURE stored_work.tenure_journal_due_kinds_v1(IN journal text, IN type_id bigint, IN listed_text text, IN blob bytea, INOUT reply bytea)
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
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; listed bigint[] := listed_text; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT string_agg(decode('93d3', 'hex') || int8send(place) || decode('c6', 'hex') || int4send(length(prefix)) || prefix || decode('c6', 'hex') || int4send(length(name)) || name, '') INTO reply FROM (
            SELECT DISTINCT place, prefix,
                coalesce((SELECT name FROM "stored_work".tenure_journal_kinds k WHERE k.id = r.kind), '') AS name
            FROM (SELECT place, listed[1][place] AS due_us, listed[2][place] AS stream FROM generate_series(1, array_length(listed, 2)) place) w, LATERAL (
                SELECT DISTINCT kind,
                    substr(key, 1, CASE WHEN key >= decode('ff', 'hex') THEN 2 ELSE 0 END) AS prefix
                FROM "stored_work".tenure_journal_reminders x
                WHERE x.type = type_id AND x.due_us = w.due_us AND x.stream = w.stream) r) d;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_due_kinds_v1(IN journal text, IN type_id bigint, IN listed_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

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

CREATE PROCEDURE stored_work.tenure_journal_expire2_v1(IN journal text, IN age_us bigint, IN most bigint, IN width bigint, IN until_us bigint, INOUT reply bytea)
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
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; done bigint := 0; deleted bigint; examined bigint; live tid[]; dead tid[];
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
        until_us := least(until_us, now_us - age_us);
        SELECT count(*), array_agg(tid) FILTER (WHERE NOT has_ended),
            array_agg(tid) FILTER (WHERE has_ended) INTO examined, live, dead
        FROM (SELECT ctid AS tid, (SELECT 1 FROM "stored_work".tenure_journal_reminders r
                    WHERE r.stream = h.holder AND r.key = h.holder_key) IS NULL AS has_ended
            FROM "stored_work".tenure_journal_holds h WHERE at_us <= until_us AND done < most
            ORDER BY at_us LIMIT width FOR UPDATE SKIP LOCKED) oldest;
        UPDATE "stored_work".tenure_journal_holds SET at_us = greatest(now_us, until_us + 1) WHERE ctid = ANY (live);
        WITH ended AS (
            DELETE FROM "stored_work".tenure_journal_holds WHERE ctid = ANY (dead[:least(examined, most - done)])
            RETURNING stream, key)
        DELETE FROM "stored_work".tenure_journal_receipts WHERE ctid = ANY (ARRAY(
            SELECT (SELECT ctid FROM "stored_work".tenure_journal_receipts r
                WHERE r.stream = e.stream AND r.key = e.key AND r.at_us + 0 = 9223372036854775807)
            FROM ended e));
        GET DIAGNOSTICS deleted = ROW_COUNT;
        reply := decode('93d3', 'hex') || int8send(done+deleted) || decode('d3', 'hex') || int8send(examined) || decode('d3', 'hex') || int8send(until_us);
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_expire2_v1(IN journal text, IN age_us bigint, IN most bigint, IN width bigint, IN until_us bigint, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_expire_digests_v1(IN journal text, IN low bytea, IN high bytea, IN after_us bigint, IN until_us bigint, IN most bigint, INOUT reply bytea)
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
        until_us := coalesce((SELECT at_us FROM "stored_work".tenure_journal_receipts
            WHERE at_us > after_us AND at_us <= until_us
            ORDER BY at_us OFFSET most - 1 LIMIT 1), until_us);
        DELETE FROM "stored_work".tenure_journal_receipts WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM "stored_work".tenure_journal_receipts WHERE at_us > after_us AND at_us <= until_us
                AND digest >= low AND digest < high AND length(digest) = length(high)
            FOR UPDATE SKIP LOCKED));
        reply := decode('91d3', 'hex') || int8send(until_us);
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_expire_digests_v1(IN journal text, IN low bytea, IN high bytea, IN after_us bigint, IN until_us bigint, IN most bigint, INOUT reply bytea) OWNER TO app;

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
                SELECT ctid FROM "stored_work".tenure_journal_holds h WHERE at_us <= now_us - age_us AND (SELECT 1 FROM "stored_work".tenure_journal_reminders r
                    WHERE r.stream = h.holder AND r.key = h.holder_key) IS NULL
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

CREATE PROCEDURE stored_work.tenure_journal_heads_v1(IN journal text, IN names_text text, IN blob bytea, INOUT reply bytea)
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
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; names bigint[] := names_text; 
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SELECT string_agg(decode('96d3', 'hex') || int8send(place) || decode('d3', 'hex') || int8send(id) || decode('d3', 'hex') || int8send(epoch) || decode('d3', 'hex') || int8send(version) || decode('d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(erased), '') INTO reply FROM (SELECT place, names[1][place] AS type, substr(blob, names[2][place]::int, names[3][place]::int) AS entity_id FROM generate_series(1, array_length(names, 2)) place) w, LATERAL (
            SELECT * FROM "stored_work".tenure_journal_streams s
            WHERE s.type = w.type AND s.entity_id = w.entity_id LIMIT 1) s;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_heads_v1(IN journal text, IN names_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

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
            FROM (SELECT) one
            LEFT JOIN "stored_work".tenure_journal_streams s ON s.id = span.stream
            LEFT JOIN "stored_work".tenure_journal_marks m ON m.stream = span.stream
            LEFT JOIN LATERAL (SELECT e.seq FROM "stored_work".tenure_journal_events e
                WHERE e.stream = span.stream AND e.seq > s.seq
                ORDER BY e.seq LIMIT 1) beyond ON true
            LEFT JOIN "stored_work".tenure_journal_snapshots p ON p.stream = span.stream AND span.wants_snapshot = 1 AND (
                p.shape = span.shape AND p.seq BETWEEN greatest(span.after, m.superseded) AND span.last
                OR m.released > greatest(span.after, m.superseded) AND span.after < span.last)
            INTO reply;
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
            FROM (SELECT) one
            LEFT JOIN "stored_work".tenure_journal_streams s ON s.id = span.stream
            LEFT JOIN "stored_work".tenure_journal_marks m ON m.stream = span.stream
            LEFT JOIN LATERAL (SELECT e.seq FROM "stored_work".tenure_journal_events e
                WHERE e.stream = span.stream AND e.seq > s.seq
                ORDER BY e.seq LIMIT 1) beyond ON true
            LEFT JOIN "stored_work".tenure_journal_snapshots p ON p.stream = span.stream AND span.wants_snapshot = 1 AND (
                p.shape = span.shape AND p.seq BETWEEN span.after AND span.last
                OR false)
            INTO reply;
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

CREATE PROCEDURE stored_work.tenure_journal_open3_v1(IN journal text, IN may_write boolean, IN is_first boolean, INOUT reply bytea)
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
                'tenure_journal_open3_v1 found the procedures of an earlier release';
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

ALTER PROCEDURE stored_work.tenure_journal_open3_v1(IN journal text, IN may_write boolean, IN is_first boolean, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_open4_v1(IN journal text, IN may_write boolean, IN is_first boolean, INOUT reply bytea)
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
                'tenure_journal_open4_v1 found the procedures of an earlier release';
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

ALTER PROCEDURE stored_work.tenure_journal_open4_v1(IN journal text, IN may_write boolean, IN is_first boolean, INOUT reply bytea) OWNER TO app;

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

CREATE PROCEDURE stored_work.tenure_journal_peek_values_v1(IN journal text, IN low bytea, IN high bytea, IN most bigint, IN heads_text text, IN blob bytea, INOUT reply bytea)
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
        SELECT string_agg(decode('93d3', 'hex') || int8send(w.stream) || decode('c6', 'hex') || int4send(length(key)) || key || decode('c6', 'hex') || int4send(length(beginning)) || beginning, '') INTO reply
        FROM (SELECT place, heads[1][place] AS stream FROM generate_series(1, array_length(heads, 2)) place) w, LATERAL (
            SELECT key, substr(data, 1, most::int) AS beginning FROM "stored_work".tenure_journal_values v
            WHERE v.stream = w.stream AND key >= low AND key < high ORDER BY key LIMIT 1) v
        WHERE (SELECT is_erasing FROM "stored_work".tenure_journal_marks m WHERE m.stream = w.stream) IS NOT TRUE;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_peek_values_v1(IN journal text, IN low bytea, IN high bytea, IN most bigint, IN heads_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_prune_erased_v1(IN journal text, IN heads_text text, IN blob bytea, INOUT reply bytea)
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
        WITH pruned AS (
            DELETE FROM "stored_work".tenure_journal_streams WHERE id = ANY (ARRAY(
                SELECT l.id FROM (SELECT place, heads[1][place] AS stream, heads[2][place] AS epoch, heads[3][place] AS version FROM generate_series(1, array_length(heads, 2)) place) w, LATERAL (
                    SELECT id FROM "stored_work".tenure_journal_streams s
                    WHERE s.id = w.stream AND s.epoch = w.epoch AND s.version = w.version
                        AND (s.seq = 0 OR s.seq = s.erased AND (SELECT garbage = 0 AND reached = newest
                            FROM "stored_work".tenure_journal_sweeps x WHERE x.type = s.type) IS NOT FALSE) AND (SELECT 1 FROM "stored_work".tenure_journal_receipts x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_reminders x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_values x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_holds x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_snapshots x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_marks x WHERE x.stream = s.id LIMIT 1) IS NULL
                    FOR UPDATE SKIP LOCKED) l))
            RETURNING id, epoch, version),
        notices AS (DELETE FROM "stored_work".tenure_journal_erasures WHERE stream = ANY (ARRAY(SELECT id FROM pruned))),
        logged AS (
            INSERT INTO "stored_work".tenure_journal_claims SELECT id, greatest(epoch + 1, now_us), epoch, version
            FROM pruned ON CONFLICT DO NOTHING)
        SELECT decode('91d3', 'hex') || int8send(count(*)) INTO reply FROM pruned;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_prune_erased_v1(IN journal text, IN heads_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

CREATE PROCEDURE stored_work.tenure_journal_prune_v1(IN journal text, IN heads_text text, IN blob bytea, INOUT reply bytea)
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
        WITH pruned AS (
            DELETE FROM "stored_work".tenure_journal_streams WHERE id = ANY (ARRAY(
                SELECT l.id FROM (SELECT place, heads[1][place] AS stream, heads[2][place] AS epoch, heads[3][place] AS version FROM generate_series(1, array_length(heads, 2)) place) w, LATERAL (
                    SELECT id FROM "stored_work".tenure_journal_streams s
                    WHERE s.id = w.stream AND s.epoch = w.epoch AND s.version = w.version
                        AND (s.seq = 0) AND (SELECT 1 FROM "stored_work".tenure_journal_receipts x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_reminders x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_values x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_holds x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_snapshots x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_marks x WHERE x.stream = s.id LIMIT 1) IS NULL
                    FOR UPDATE SKIP LOCKED) l))
            RETURNING id, epoch, version),
        notices AS (DELETE FROM "stored_work".tenure_journal_erasures WHERE stream = ANY (ARRAY(SELECT id FROM pruned))),
        logged AS (
            INSERT INTO "stored_work".tenure_journal_claims SELECT id, greatest(epoch + 1, now_us), epoch, version
            FROM pruned ON CONFLICT DO NOTHING)
        SELECT decode('91d3', 'hex') || int8send(count(*)) INTO reply FROM pruned;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_prune_v1(IN journal text, IN heads_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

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

CREATE PROCEDURE stored_work.tenure_journal_scan_work_v1(IN journal text, IN low bytea, IN high bytea, IN type_id bigint, IN within_us bigint, IN after_us bigint, IN after_stream bigint, IN most bigint, INOUT reply bytea)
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
        SELECT string_agg(coalesce(decode('97d3', 'hex') || int8send(due_us) || decode('d3', 'hex') || int8send(stream) || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(epoch) || decode('d3', 'hex') || int8send(version) || decode('d3', 'hex') || int8send(seq) || decode('d3', 'hex') || int8send(erased),
            decode('92d3', 'hex') || int8send(due_us) || decode('d3', 'hex') || int8send(stream)), '')
        INTO reply FROM (
            SELECT due_us, stream, bool_or(low <= key AND key < high) AS is_wanted
            FROM "stored_work".tenure_journal_reminders
            WHERE type = type_id AND due_us <= now_us + within_us
                AND (due_us, stream) > (after_us, after_stream)
            GROUP BY due_us, stream ORDER BY due_us, stream LIMIT most) d
        LEFT JOIN LATERAL (
            SELECT * FROM "stored_work".tenure_journal_streams WHERE is_wanted AND id = d.stream LIMIT 1) s ON true;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_scan_work_v1(IN journal text, IN low bytea, IN high bytea, IN type_id bigint, IN within_us bigint, IN after_us bigint, IN after_stream bigint, IN most bigint, INOUT reply bytea) OWNER TO app;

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
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; done bigint := 0; deleted bigint; sweep "stored_work".tenure_journal_sweeps; batch record; numbered bigint; bound bigint; added bigint; unwanted bigint; credit bigint; upto bigint;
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
        SELECT numbered - sweep.newest - coalesce(sum(following - last), 0) INTO added
        FROM "stored_work".tenure_journal_gaps WHERE type = type_id AND following > sweep.newest;
        unwanted := sweep.garbage + least(sweep.held, greatest(0, bound - sweep.horizon));
        credit := unwanted + sweep.supersedes::int * greatest(0, added);
        IF sweep.reached = sweep.newest AND credit > 0 AND (credit >= sweep.kept / 8
            OR sweep.kept <= most OR (unwanted > 0 AND sweep.at_us <= now_us - 86400000000))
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
                ) v WHERE size - length(data) < 1048576
                    AND (SELECT is_erasing FROM "stored_work".tenure_journal_marks m WHERE m.stream = span.stream) IS NOT TRUE;
            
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

CREATE TABLE stored_work.billing_tenants (
    id text NOT NULL,
    seq bigint,
    state jsonb,
    error text
);

ALTER TABLE stored_work.billing_tenants OWNER TO app;

CREATE TABLE stored_work.billing_tenants_map (
    id text NOT NULL,
    key text NOT NULL,
    value jsonb
);

ALTER TABLE stored_work.billing_tenants_map OWNER TO app;

CREATE TABLE stored_work.rental_bikes (
    id text NOT NULL,
    seq bigint,
    state jsonb,
    error text
);

ALTER TABLE stored_work.rental_bikes OWNER TO app;

CREATE TABLE stored_work.rental_bikes_map (
    id text NOT NULL,
    key text NOT NULL,
    value jsonb
);

ALTER TABLE stored_work.rental_bikes_map OWNER TO app;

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

CREATE TABLE stored_work.tenure_projections_marks (
    cluster text NOT NULL,
    name text NOT NULL,
    entity_id bytea NOT NULL,
    form text NOT NULL,
    log bigint NOT NULL,
    changes bigint NOT NULL,
    has_moved boolean NOT NULL
);

ALTER TABLE stored_work.tenure_projections_marks OWNER TO app;

COPY stored_work.billing_tenants (id, seq, state, error) FROM stdin;
new	1	{"amount": 250}	\N
migrated	2	{"amount": 200}	\N
dormant	1	{"amount": 100}	\N
erased	1	{"amount": 300}	\N
\.

COPY stored_work.billing_tenants_map (id, key, value) FROM stdin;
new	registered	250
migrated	registered	200
dormant	registered	100
erased	registered	300
\.

COPY stored_work.rental_bikes (id, seq, state, error) FROM stdin;
a	1	[{"size": "SMALL"}]	\N
b	1	[{"size": "SMALL"}]	\N
c	1	[{"size": "SMALL"}]	\N
\.

COPY stored_work.rental_bikes_map (id, key, value) FROM stdin;
a	wheels	2
b	wheels	2
c	wheels	2
\.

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
1328490200656867984	0	2	1	{3}	{1}	{1}
1328490200656867984	0	3	1	{4}	{1}	{1}
1328490200656867984	0	6	1	{7}	{1}	{1}
1328490200656867984	0	7	1	{8}	{1}	{1}
1328490200656867984	0	8	1	{3}	{2}	{2}
8151244448388726469	1	1	1	{2}	{1}	{1}
1328490200656867984	0	10	1	{3}	{3}	{3}
1328490200656867984	0	12	1	{4}	{2}	{2}
1328490200656867984	0	13	1	{7}	{2}	{2}
1328490200656867984	0	14	1	{3}	{4}	{4}
8151244448388726469	1798936927150392	9	1	{9}	{1}	{1}
8151244448388726469	1798936927150393	11	1	{5}	{2}	{2}
1328490200656867984	0	15	1	{7}	{3}	{3}
1328490200656867984	0	16	1	{7}	{4}	{4}
1328490200656867984	0	17	1	{7}	{5}	{5}
1328490200656867984	0	22	1	{13}	{1}	{1}
1328490200656867984	0	27	1	{18}	{1}	{1}
1328490200656867984	0	37	1	{24}	{1}	{1}
1328490200656867984	0	39	1	{25}	{1}	{1}
1328490200656867984	0	40	1	{24}	{2}	{2}
1328490200656867984	0	41	1	{26}	{1}	{1}
1328490200656867984	0	44	1	{28}	{1}	{1}
1328490200656867984	0	46	1	{29}	{1}	{1}
1328490200656867984	0	48	1	{24}	{3}	{3}
1328490200656867984	0	51	1	{33}	{1}	{1}
1653097064859489166	1798937014681852	21	1	{12}	{1}	{1}
1653097064859489166	1798937014681853	23	1	{14}	{1}	{1}
1653097064859489166	1798937014681854	28	1	{11}	{2}	{2}
6118991916730684039	1798937014683895	26	1	{15}	{3}	{3}
960225137990675555	1798937014685997	42	1	{23}	{3}	{3}
1882804658230494396	1798937014687760	45	1	{27}	{2}	{2}
1882804658230494396	1798937014687761	47	1	{30}	{1}	{1}
1882804658230494396	1798937014687762	49	1	{31}	{1}	{1}
1882804658230494396	1798937014687763	50	1	{32}	{1}	{1}
1882804658230494396	1798937014687764	52	1	{34}	{1}	{1}
1328490200656867984	0	58	1	{42}	{1}	{1}
1328490200656867984	0	62	1	{45}	{1}	{1}
1328490200656867984	0	65	1	{47}	{1}	{1}
1328490200656867984	0	71	1	{49}	{1}	{1}
1328490200656867984	0	77	1	{28}	{2}	{2}
1328490200656867984	0	79	1	{49}	{2}	{2}
1328490200656867984	0	81	1	{53}	{1}	{1}
804696994614097809	0	82	1	{54}	{1}	{1}
804696994614097809	0	84	1	{55}	{1}	{1}
1328490200656867984	0	85	1	{56}	{1}	{1}
804696994614097809	0	87	1	{57}	{1}	{1}
804696994614097809	0	89	1	{58}	{1}	{1}
804696994614097809	0	91	1	{59}	{1}	{1}
804696994614097809	0	93	1	{60}	{1}	{1}
804696994614097809	0	94	1	{61}	{1}	{1}
804696994614097809	0	96	1	{62}	{1}	{1}
804696994614097809	0	97	1	{63}	{1}	{1}
804696994614097809	0	98	1	{64}	{1}	{1}
804696994614097809	0	99	1	{65}	{1}	{1}
1771267937646906231	0	100	1	{66}	{1}	{1}
1328490200656867984	0	102	1	{69}	{1}	{1}
1328490200656867984	0	104	1	{71}	{1}	{1}
135540189845862912	1798936963043040	101	1	{68}	{1}	{1}
1882804658230494396	1798937014687765	53	1	{35}	{1}	{1}
1882804658230494396	1798937014687766	54	1	{36}	{1}	{1}
7815896396040110425	1798937014689701	61	1	{44}	{1}	{1}
7815896396040110425	1798937014689702	64	1	{46}	{1}	{1}
7815896396040110425	1798937014689703	67	1	{43}	{2}	{2}
5735809406767404057	1798937014691538	74	1	{48}	{4}	{4}
5735809406767404057	1798937014691540	76	1	{50}	{2}	{2}
3235728092565730194	1798937014693338	69	1	{41}	{7}	{7}
1328490200656867984	0	105	1	{72}	{1}	{1}
1328490200656867984	0	106	1	{73}	{1}	{1}
1328490200656867984	0	110	1	{77}	{1}	{1}
1328490200656867984	0	112	1	{79}	{1}	{1}
1328490200656867984	0	113	1	{71}	{2}	{2}
135540189845862912	1798936963043041	103	1	{70}	{1}	{1}
135540189845862912	1798936963043042	107	1	{74}	{1}	{1}
1328490200656867984	0	114	1	{28}	{3}	{3}
1328490200656867984	0	115	1	{71}	{3}	{3}
1328490200656867984	0	116	1	{80}	{1}	{1}
1328490200656867984	0	119	1	{73}	{2}	{2}
1328490200656867984	0	120	1	{71}	{4}	{4}
1328490200656867984	0	121	1	{82}	{1}	{1}
1328490200656867984	0	122	1	{73}	{3}	{3}
1328490200656867984	0	125	1	{86}	{1}	{1}
5180975036218959721	0	130	1	{83}	{1}	{1}
1328490200656867984	0	132	1	{92}	{1}	{1}
3462698540054181922	0	135	1	{98}	{1}	{1}
1328490200656867984	0	136	1	{100}	{1}	{1}
3462698540054181922	0	137	1	{101}	{1}	{1}
1328490200656867984	0	138	1	{103}	{1}	{1}
1328490200656867984	0	141	1	{105}	{1}	{1}
1328490200656867984	0	142	1	{106}	{1}	{1}
1328490200656867984	0	143	1	{107}	{1}	{1}
1328490200656867984	0	153	1	{113}	{1}	{1}
1328490200656867984	0	154	1	{114}	{1}	{1}
8421785309294047176	1798937014695837	108	1	{75}	{1}	{1}
6060878076564989852	1798937014699830	123	1	{84}	{1}	{1}
6060878076564989852	1798937014699831	124	1	{85}	{1}	{1}
6060878076564989852	1798937014699832	126	1	{87}	{1}	{1}
6060878076564989852	1798937014699833	127	1	{88}	{1}	{1}
6060878076564989852	1798937014699834	128	1	{89}	{1}	{1}
6060878076564989852	1798937014699835	129	1	{90}	{1}	{1}
1328490200656867984	0	158	1	{116}	{1}	{1}
3662140319945989431	1798936997604574	157	1	{115}	{3}	{3}
1328490200656867984	0	160	1	{116}	{2}	{2}
1328490200656867984	0	161	1	{118}	{1}	{1}
1328490200656867984	0	163	1	{118}	{2}	{2}
1328490200656867984	0	164	1	{114}	{2}	{2}
8151244448388726469	1798937014672846	18	1	{10}	{1}	{1}
6118991916730684039	1798937014683900	32	1	{19}	{2}	{2}
6118991916730684039	1798937014683903	35	1	{21}	{2}	{2}
6118991916730684039	1798937014683899	31	2	{0,16}	{1,4}	{1,4}
1882804658230494396	1798937014687767	55	1	{37}	{1}	{1}
1882804658230494396	1798937014687768	56	1	{40}	{1}	{1}
3235728092565730194	1798937014693347	92	1	{51}	{7}	{7}
3235728092565730194	1798937014693348	95	1	{52}	{3}	{3}
8421785309294047176	1798937014695840	117	1	{76}	{2}	{2}
8421785309294047176	1798937014695841	118	1	{78}	{2}	{2}
1465777953338461795	1798937014697870	147	1	{104}	{6}	{6}
6060878076564989852	1798937014699836	131	1	{91}	{1}	{1}
6060878076564989852	1798937014699838	133	2	{93,94}	{1,1}	{1,1}
6060878076564989852	1798937014699839	134	1	{97}	{1}	{1}
6060878076564989852	1798937014699841	149	1	{108}	{2}	{2}
6060878076564989852	1798937014699843	151	1	{109}	{2}	{2}
5921205386598708629	1798937014702376	162	1	{111}	{2}	{2}
3662140319945989431	1798936997604577	165	1	{115}	{4}	{4}
3662140319945989431	1798936997604578	166	1	{115}	{5}	{5}
9020087166027186593	0	167	1	{119}	{1}	{1}
1328490200656867984	0	168	1	{121}	{1}	{1}
7219476626195983703	0	169	1	{123}	{1}	{1}
9020087166027186593	0	170	1	{122}	{1}	{1}
1328490200656867984	0	171	1	{127}	{1}	{1}
7219476626195983703	0	172	1	{129}	{1}	{1}
5329749118707119097	0	173	1	{110}	{1}	{1}
1328490200656867984	0	174	1	{130}	{1}	{1}
7219476626195983703	0	175	1	{134}	{1}	{1}
1328490200656867984	0	176	1	{137}	{1}	{1}
\.

COPY stored_work.tenure_journal_claims (stream, epoch, ended, version) FROM stdin;
1	1798936922412009	0	0
2	1798936922412009	0	0
3	1798936922480500	0	0
4	1798936922487752	0	0
5	1798936922495281	0	0
6	1798936922505390	0	0
7	1798936922581843	0	0
8	1798936922598585	0	0
3	1798936922610322	1798936922480500	1
1	1798936926969148	1798936922412009	1
9	1798936926989757	0	0
5	1798936927051742	1798936922495281	5
3	1798936927101823	1798936922610322	2
4	1798936927107327	1798936922487752	1
7	1798936927115232	1798936922581843	1
3	1798936927122292	1798936927101823	3
7	1798936927163595	1798936927115232	2
7	1798936927193888	1798936927163595	3
7	1798936927270238	1798936927193888	4
10	1798936929270353	0	0
6	1798936929281544	1798936922505390	2
6	1798936929303235	1798936929281544	4
11	1798936929303235	0	0
12	1798936929321098	0	0
13	1798936929325175	0	0
14	1798936929335193	0	0
15	1798936929359698	0	0
16	1798936929365191	0	0
17	1798936929376562	0	0
18	1798936929378026	0	0
17	1798936929383280	1798936929376562	0
19	1798936929399285	0	0
20	1798936929407209	0	0
20	1798936929420091	1798936929407209	2
21	1798936929420091	0	0
22	1798936929430637	0	0
21	1798936929435004	1798936929420091	2
22	1798936929537717	1798936929430637	0
22	1798936929543417	1798936929537717	0
22	1798936930537043	1798936929543417	0
22	1798936930540954	1798936930537043	0
23	1798936934609057	0	0
24	1798936934666810	0	0
25	1798936934772338	0	0
24	1798936934816990	1798936934666810	1
26	1798936934886768	0	0
23	1798936935049905	1798936934609057	2
23	1798936935061776	1798936935049905	3
27	1798936935110926	0	0
28	1798936935116891	0	0
29	1798936935130586	0	0
30	1798936935131945	0	0
24	1798936935134554	1798936934816990	2
31	1798936935138811	0	0
32	1798936935151853	0	0
33	1798936935156377	0	0
34	1798936935163732	0	0
35	1798936935178576	0	0
36	1798936935190908	0	0
37	1798936935196201	0	0
38	1798936935203747	0	0
38	1798936935210055	1798936935203747	0
39	1798936935211090	0	0
40	1798936935215105	0	0
41	1798936943526242	0	0
42	1798936943595800	0	0
43	1798936943599000	0	0
44	1798936943615386	0	0
45	1798936943625364	0	0
46	1798936943636535	0	0
47	1798936943638732	0	0
48	1798936954016272	0	0
49	1798936954174272	0	0
41	1798936954346575	1798936943526242	8
48	1798936954412842	1798936954016272	1
48	1798936954422062	1798936954412842	2
48	1798936954476767	1798936954422062	3
48	1798936954484660	1798936954476767	4
50	1798936954532616	0	0
28	1798936954552458	1798936935116891	1
51	1798936954565261	0	0
49	1798936954567513	1798936954174272	1
52	1798936954579198	0	0
53	1798936954585756	0	0
54	1798936954589954	0	0
55	1798936954603819	0	0
56	1798936954614197	0	0
57	1798936954623696	0	0
58	1798936954631150	0	0
59	1798936954638917	0	0
60	1798936954646645	0	0
61	1798936954655707	0	0
62	1798936954664003	0	0
63	1798936954672440	0	0
64	1798936954679571	0	0
65	1798936954691639	0	0
66	1798936962804576	0	0
67	1798936962804576	0	0
68	1798936962955258	0	0
69	1798936962962969	0	0
70	1798936962973779	0	0
71	1798936962975970	0	0
72	1798936962977762	0	0
73	1798936962980357	0	0
74	1798936962981701	0	0
75	1798936962988471	0	0
76	1798936963004124	0	0
77	1798936963008160	0	0
78	1798936963021447	0	0
79	1798936963025726	0	0
71	1798936963037692	1798936962975970	1
28	1798936963306851	1798936954552458	2
71	1798936963311244	1798936963037692	2
80	1798936963318147	0	0
73	1798936973067574	1798936962980357	1
66	1798936973257659	1798936962804576	1
67	1798936973257659	1798936962804576	1
71	1798936973299453	1798936963311244	3
81	1798936973317329	0	0
75	1798936973317329	1798936962988471	4
82	1798936973353888	0	0
76	1798936973361663	1798936963004124	7
78	1798936973383715	1798936963021447	7
73	1798936973430041	1798936973067574	2
83	1798936981195843	0	0
84	1798936981195843	0	0
85	1798936981305482	0	0
86	1798936981317661	0	0
83	1798936985733566	1798936981195843	0
87	1798936985733566	0	0
84	1798936985796031	1798936981195843	1
85	1798936985839727	1798936981305482	1
83	1798936990342354	1798936985733566	0
88	1798936990342354	0	0
84	1798936990399956	1798936985796031	4
87	1798936990399956	1798936985733566	1
85	1798936990437804	1798936985839727	1
83	1798936994930267	1798936990342354	0
89	1798936994930267	0	0
84	1798936994985790	1798936990399956	7
87	1798936994985790	1798936990399956	4
88	1798936994985790	1798936990342354	1
90	1798936995007303	0	0
91	1798936995042003	0	0
92	1798936995050809	0	0
95	1798936995059938	0	0
96	1798936995059938	0	0
94	1798936995059938	0	0
93	1798936995059938	0	0
97	1798936995074240	0	0
98	1798936995084042	0	0
99	1798936995096681	0	0
100	1798936995098264	0	0
102	1798936995100319	0	0
101	1798936995100319	0	0
103	1798936995101946	0	0
104	1798936995159292	0	0
83	1798936995159292	1798936994930267	1
105	1798936995175978	0	0
106	1798936995177774	0	0
107	1798936995179797	0	0
108	1798936995200516	0	0
109	1798936995214623	0	0
83	1798936996105900	1798936995159292	1
110	1798936997481457	0	0
112	1798936997481457	0	0
111	1798936997481457	0	0
113	1798936997549017	0	0
114	1798936997553001	0	0
115	1798936997590326	0	0
116	1798936997594455	0	0
117	1798936997599781	0	0
116	1798936997614521	1798936997594455	1
118	1798936997621984	0	0
118	1798937012663124	1798936997621984	1
114	1798937012664111	1798936997553001	1
117	1798937014661058	1798936997599781	1
117	1798937014663695	1798937014661058	2
117	1798937014708442	1798937014663695	2
119	1798937014751551	0	0
120	1798937014755924	0	0
121	1798937014757322	0	0
122	1798937014760977	0	0
123	1798937014768185	0	0
124	1798937014768185	0	0
125	1798937014777375	0	0
126	1798937014783290	0	0
127	1798937014784567	0	0
128	1798937014789099	0	0
129	1798937014792292	0	0
130	1798937014801534	0	0
131	1798937014804004	0	0
132	1798937014806644	0	0
124	1798937014880997	1798937014768185	2
125	1798937014887585	1798937014777375	2
126	1798937014889724	1798937014783290	1
129	1798937014899303	1798937014792292	1
110	1798937014901989	1798936997481457	1
131	1798937014914753	1798937014804004	4
125	1798937015782934	1798937014887585	4
110	1798937015808960	1798937014901989	1
126	1798937015878669	1798937014889724	3
129	1798937015887367	1798937014899303	1
124	1798937015889209	1798937014880997	4
131	1798937015924555	1798937014914753	6
133	1798937016808893	0	0
134	1798937016813452	0	0
110	1798937017664483	1798937015808960	1
131	1798937017674877	1798937015924555	8
125	1798937017802770	1798937015782934	6
135	1798937017817981	0	0
136	1798937017820283	0	0
137	1798937017825381	0	0
\.

COPY stored_work.tenure_journal_erasures (stream, seq, type, "position") FROM stdin;
6	2	8151244448388726469	1798937014672845
20	1	6118991916730684039	1798937014683890
21	1	6118991916730684039	1798937014683891
117	1	3662140319945989431	1798936997604576
\.

COPY stored_work.tenure_journal_events (stream, seq, kind, checksum, data) FROM stdin;
2	1	1235147928798238711	3936559278	\\x919101
3	1	163620015970503917	589016620	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d7d
4	1	163620015970503917	20834174	\\x7b2234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
7	1	163620015970503917	3435185272	\\x7b22756964223a2031373439373830353735313931323339323233362c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
8	1	163620015970503917	3592514084	\\x7b227365616c3a6d61726b733a61623961656565626436613836303066223a205b226666222c20315d7d
3	2	163620015970503917	1151075521	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a31396666383937336362373633616234223a205b226666222c20315d7d
9	1	5657184847695845478	585949787	\\x9291ccfa03
3	3	163620015970503917	1578249011	\\x7b2230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a31396666383937336362373633616234223a205b226666222c20315d7d
5	2	8947925049047052359	3243362348	\\x9291ccc803
4	2	163620015970503917	1178945	\\x7b2264343037323262323836623837613663223a205b22366536353737222c20305d2c202234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
7	2	163620015970503917	373511766	\\x7b22756964223a20302c20226c6f7374223a20312c2022756e74696c223a20302c202272657472795f6174223a20302e307d
3	4	163620015970503917	2197931282	\\x7b2263313635323663326137353539623432223a205b2236643639363737323631373436353634222c20325d2c202230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a31396666383937336362373633616234223a205b226666222c20315d7d
7	3	163620015970503917	970756583	\\x7b22756964223a2031323537313937303536323030323930303630372c20226c6f7374223a20312c2022756e74696c223a20313739383933363932373135303339332c202272657472795f6174223a20302e307d
7	4	163620015970503917	1440417060	\\x7b22756964223a2031323537313937303536323030323930303630372c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
7	5	163620015970503917	3363775964	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
10	1	5657184847695845478	2036471578	\\x9291cd01c203
12	1	2522453973822713543	597256132	\\x9190
13	1	163620015970503917	3510986499	\\x7b2233623731376436616133616137363637223a205b2237333734363537303733222c20315d7d
14	1	2522453973822713543	585230163	\\x9190
15	3	2522453973822713543	3671770198	\\x9193a5696e6e6572a5696e6e6572a76f776e206b6579
18	1	163620015970503917	1178159932	\\x7b2233623731376436616133616137363637223a205b223638363136653634366336353732222c20315d7d
11	2	2522453973822713543	3413511849	\\x9191a6636f6d6d6974
16	4	2522453973822713543	3135750417	\\x9194a463616c6ca5696e6e6572a5696e6e6572a76f776e206b6579
19	2	2522453973822713543	176882262	\\x9192a96175746f6d61746963a56b65796564
21	2	2522453973822713543	4228997149	\\x9191ab7365636f6e64206c696665
24	1	163620015970503917	2325932070	\\x7b227365616c3a636c61737365732d653631326637306463363831346265633a38333938313461643234336234393862223a205b226666222c20315d7d
25	1	163620015970503917	1603446424	\\x7b2234643735383431383536363232656261223a205b223730222c20305d7d
24	2	163620015970503917	4000954635	\\x7b2237363662366130626635643537633864223a205b223730222c20315d2c20227365616c3a636c61737365732d653631326637306463363831346265633a38333938313461643234336234393862223a205b226666222c20315d7d
26	1	163620015970503917	8535306	\\x7b2264757479223a2022636c61737365732d65363132663730646336383134626563222c20227365616c223a20227365616c3a636c61737365732d653631326637306463363831346265633a38333938313461643234336234393862227d
23	3	7874694709447974187	3970600730	\\x91920692c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c646572
28	1	163620015970503917	2639634265	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e307d
27	2	2522453973822713543	3798292222	\\x9192a7627920c3a46e6ea76279204e6f6e65
29	1	163620015970503917	3538901865	\\x7b2233623731376436616133616137363637223a205b22373236663735373436353634222c20315d7d
30	1	2522453973822713543	1543448900	\\x9191a56561726c79
24	3	163620015970503917	2584651893	\\x7b2237363662366130626635643537633864223a205b223730222c20315d2c20227365616c3a636c61737365732d653631326637306463363831346265633a38333938313461643234336234393862223a205b226666222c20315d2c20227365616c3a686973746f72793a61326338363937356163633563626232223a205b226666222c20315d7d
31	1	2522453973822713543	2481674933	\\x9190
32	1	2522453973822713543	3897324429	\\x9190
33	1	163620015970503917	2413450075	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a61326338363937356163633563626232222c20313739383933363933353133393731382c20313739383835303533353133393731382c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
34	1	2522453973822713543	1527944414	\\x9190
35	1	2522453973822713543	849908347	\\x9190
36	1	2522453973822713543	2652669447	\\x9191a67365636f6e64
37	1	2522453973822713543	3034133249	\\x9191a76f776e206b6579
40	1	2522453973822713543	4210476138	\\x9191a9696e766f6963652030
42	1	163620015970503917	2398646882	\\x7b2237313165323736323737306531333262223a205b22366336353734373436353732326436333666373537323639363537323733222c20315d7d
44	1	2522453973822713543	3950338933	\\x9190
45	1	163620015970503917	2253407745	\\x7b2233623731376436616133616137363637223a205b22373036663733373436353634222c20315d7d
46	1	2522453973822713543	446260614	\\x9190
47	1	163620015970503917	1035360527	\\x7b2231326166613763656431343435393361223a205b22366336353734373436353732326436333666373537323639363537323733222c20305d7d
43	2	2522453973822713543	2578453750	\\x9191a4706f7374
41	7	1895817130847260421	3204368508	\\x91989305c0c09293c0c0c0c39293c0c0c0c2000104cb0000000000000000cb0000000000000000
49	1	163620015970503917	622823249	\\x7b2265346437623363613739643562386365223a205b223634222c20315d7d
48	4	6581630609200806022	1220759690	\\x9105
50	2	6581630609200806022	801673556	\\x9102
28	2	163620015970503917	855519977	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e302c202261756374696f6e2d6465706f736974223a20333135333630303030302e307d
49	2	163620015970503917	2391535668	\\x7b2265346437623363613739643562386365223a205b223634222c20315d2c20227365616c3a686973746f72793a37303034326662326261623962326365223a205b226666222c20315d7d
53	1	163620015970503917	760039716	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a37303034326662326261623962326365222c20313739383933363935343537353239372c20313739383835303535343537353239372c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
54	1	2522453973822713543	2255688312	\\x9190
55	1	2522453973822713543	2318680043	\\x9190
56	1	163620015970503917	4117823620	\\x7b2233623731376436616133616137363637223a205b22363836663663363436353732222c20315d7d
57	1	2522453973822713543	449962002	\\x9190
58	1	2522453973822713543	3273179797	\\x9190
59	1	2522453973822713543	2824109929	\\x9190
51	7	1895817130847260421	3603887726	\\x91989305c0c0929301c0c0c29293c0c0c0c2010409cb41dace665ea72e08cb41dace665ea72700
60	1	2522453973822713543	1814896814	\\x9190
61	1	2522453973822713543	789111226	\\x9191b9323230302d30312d30315430303a30303a30302b30303a3030
52	3	1895817130847260421	2042888217	\\x91989305c0c09293c0c0c0c3929301c0c0c2000102cb0000000000000000cb0000000000000000
62	1	2522453973822713543	2228958605	\\x9190
63	1	2522453973822713543	2376555949	\\x9190
64	1	2522453973822713543	2603656412	\\x9190
65	1	2522453973822713543	1648277074	\\x9191b7736c656570206661696c7572652073746570206c617374
66	1	2522453973822713543	2703658637	\\x9190
68	1	4570593704664825501	2987403157	\\x91919101
69	1	163620015970503917	3933273268	\\x7b2233623731376436616133616137363637223a205b223732222c20315d7d
70	1	4570593704664825501	3665996056	\\x91919101
71	1	163620015970503917	4139966412	\\x7b2230373562356534316435336564306238223a205b223631222c20315d7d
72	1	163620015970503917	3354989824	\\x7b2234643735383431383536363232656261223a205b223631222c20305d7d
73	1	163620015970503917	1760935386	\\x7b22756964223a20393034303031343536383230363331353331382c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
74	1	4570593704664825501	1093016705	\\x91919101
75	1	2750827676402982940	1362612972	\\x91a0
77	1	163620015970503917	304994766	\\x7b2237646136663638616562333963643934223a205b223663363536363734222c20315d7d
79	1	163620015970503917	2204204972	\\x7b227365616c3a6d61726b733a39306538376366616564636264383366223a205b226666222c20315d7d
71	2	163620015970503917	68568226	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a6d6170733a36353635336239666364376139653937223a205b226666222c20315d7d
28	3	163620015970503917	1127879088	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e302c202261756374696f6e2d6465706f736974223a20333135333630303030302e302c202272656e74616c2d62696b65223a20333135333630303030302e307d
71	3	163620015970503917	2507630711	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a6d6170733a36353635336239666364376139653937223a205b226666222c20315d2c20227365616c3a686973746f72793a66323637656137653034383262393932223a205b226666222c20315d7d
80	1	163620015970503917	3085693775	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a66323637656137653034383262393932222c20313739383933363936333331333830302c20313739383835303536333331333830302c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
76	2	2750827676402982940	1295745244	\\x91b9323230302d30312d30315430303a30303a30302b30303a3030
78	2	2750827676402982940	2099615756	\\x91d920323032372d30312d30335430313a34323a34322e3939393638362b30303a3030
73	2	163620015970503917	2399774532	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
71	4	163620015970503917	2841327765	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a6d6170733a36353635336239666364376139653937223a205b226666222c20315d2c20227365616c3a686973746f72793a66323637656137653034383262393932223a205b226666222c20315d2c20227365616c3a636c61737365732d666165393730333866636230653838623a38363965323530303634366332393763223a205b226666222c20315d7d
82	1	163620015970503917	313321979	\\x7b2264757479223a2022636c61737365732d66616539373033386663623065383862222c20227365616c223a20227365616c3a636c61737365732d666165393730333866636230653838623a38363965323530303634366332393763227d
73	3	163620015970503917	770426859	\\x7b22756964223a20313639333236333536393930313738303038372c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
84	1	5309964915363708512	3124078486	\\x91929090
85	1	5309964915363708512	4236140993	\\x91929192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
86	1	163620015970503917	3073128383	\\x7b2263326132646534666466626361663263223a205b223730366637333734373036663665363536343264366136663632222c20315d7d
87	1	5309964915363708512	2960630064	\\x91929090
88	1	5309964915363708512	1788972926	\\x91929090
89	1	5309964915363708512	1977907537	\\x91929090
90	1	5309964915363708512	1006415149	\\x91929090
83	1	9177894670973780159	3063858980	\\x9101
91	1	5309964915363708512	219543614	\\x91929090
92	1	163620015970503917	396217984	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
93	1	5309964915363708512	438863600	\\x91929090
94	1	5309964915363708512	3875662217	\\x91929192a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
97	1	5309964915363708512	690630491	\\x91929090
98	1	1587189963601968083	4283171510	\\x91c0
100	1	163620015970503917	2423457112	\\x7b2236333066666438333635306666396334223a205b223636373536633663222c20315d7d
101	1	1587189963601968083	2057244669	\\x91c0
103	1	163620015970503917	1519735981	\\x7b2235333137336436303165663564613539223a205b223636373536633663222c20305d7d
105	1	163620015970503917	2329147484	\\x7b2233623731376436616133616137363637223a205b223634222c20315d7d
106	1	163620015970503917	954335239	\\x7b2261396266356661353364633230336239223a205b223634222c20305d7d
107	1	163620015970503917	738030984	\\x7b2231353530373339343933373862626665223a205b223634222c20315d7d
104	6	2522453973822713543	397813963	\\x9195af312d36363431666138393164636663af322d36363431666138393164636663af332d36363431666138393164636663af342d36363431666138393164636663af352d36363431666138393164636663
108	2	5309964915363708512	1600762695	\\x91929292a56b65796564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000092a76f726465722037c090
109	2	5309964915363708512	1060837777	\\x9192909193a56669727374a4646f6e6501
113	1	163620015970503917	3303976105	\\x7b2232653730646437383965656534373063223a205b22222c20315d7d
114	1	163620015970503917	1062526174	\\x7b22756964223a20353833363530343439313330393739313434322c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
115	3	9177894670973780159	3890499533	\\x9103
116	1	163620015970503917	3077405244	\\x7b2232656563363530633365333039616636223a205b223664222c20315d7d
116	2	163620015970503917	2749211879	\\x7b2231313465346161346632633132393934223a205b223664222c20305d2c202232656563363530633365333039616636223a205b223664222c20315d7d
118	1	163620015970503917	1779681587	\\x7b22756964223a20353833363530343439313330393739313434322c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
111	2	6839045491422094988	3571004046	\\x9192d9316d6574657220696e206a6f75726e616c206463633162353534323462333462363761633462313535333131613166303736cf0006641fa8b72cdf
118	2	163620015970503917	2017704878	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
114	2	163620015970503917	1448333723	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
115	4	9177894670973780159	1387104685	\\x9104
115	5	9177894670973780159	1018267770	\\x9105
119	1	1973645563259887776	348792507	\\x9195dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090809080
121	1	163620015970503917	1902160550	\\x7b2264373537303135623539643764333831223a205b2237333734363137343635222c20315d7d
123	1	9177894670973780159	861236797	\\x9114
122	1	1973645563259887776	939881832	\\x9195c09192bc6a6f622d3132322d643139383162303736306432613039353131653592fb14809080
127	1	163620015970503917	1859280647	\\x7b2232656563363530633365333039616636223a205b223733363136373631222c20315d7d
129	1	9177894670973780159	2694472650	\\x9101
110	1	9177894670973780159	3945273282	\\x9101
130	1	163620015970503917	2909259137	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
134	1	9177894670973780159	3723738960	\\x9108
137	1	163620015970503917	3425480410	\\x7b2238623264396265333739653437653339223a205b223636363536353634222c20315d7d
\.

COPY stored_work.tenure_journal_gaps (type, following, last, server) FROM stdin;
0	0	0	1798936765.275665 16385 16664 839
8151244448388726469	1798936927150391	3	1798936765.275665 16385 16664 877
960225137990675555	1798936934795388	0	1798936765.275665 16385 16664 973
5735809406767404057	1798936954354306	0	1798936765.275665 16385 16664 1074
135540189845862912	1798936963043039	0	1798936765.275665 16385 16664 1163
3662140319945989431	1798936997604571	0	1798936765.275665 16385 16664 1406
8151244448388726469	1798937014672844	1798936927150393	1798936765.275665 16385 16664 1406
1653097064859489166	1798937014681850	0	1798936765.275665 16385 16664 1406
6118991916730684039	1798937014683889	0	1798936765.275665 16385 16664 1406
960225137990675555	1798937014685996	1798936934795390	1798936765.275665 16385 16664 1406
1882804658230494396	1798937014687758	0	1798936765.275665 16385 16664 1406
7815896396040110425	1798937014689699	0	1798936765.275665 16385 16664 1406
5735809406767404057	1798937014691535	1798936954354307	1798936765.275665 16385 16664 1406
3235728092565730194	1798937014693331	0	1798936765.275665 16385 16664 1406
8421785309294047176	1798937014695836	0	1798936765.275665 16385 16664 1406
1465777953338461795	1798937014697864	0	1798936765.275665 16385 16664 1406
6060878076564989852	1798937014699829	0	1798936765.275665 16385 16664 1406
5921205386598708629	1798937014702374	0	1798936765.275665 16385 16664 1406
\.

COPY stored_work.tenure_journal_holds (stream, at_us, holder, key, holder_key) FROM stdin;
2	1798936922461647	2	\\xff41c734f907129fef7d3631cee089972633	\\xff4aa7de4a36a03ceaac21e7
5	1798936922498162	5	\\xff4133791da1c860d44b0474b1215118f2a1	\\xff4abdb236ffcdb8f116e48d
6	1798936922508359	6	\\xff41a7b87e7a2bf9b414f98f8e6ff26f4507	\\xff4a6728d0f7e333aedc6803
9	1798936927064295	9	\\xff41122f51622a28dbd49579e8c15fdcaf8a	\\xff4a11c2181468c298eaf703
9	1798936927095224	9	\\xff41058991592e31dd1556aa12c7cccff02b	\\xff4ade398885f8ebc4a9fa6a
5	1798936927128376	5	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
5	1798936927140848	5	\\xff41f01c175851c658a64a9c6b6d88f2db27	\\xff4a297e0f5b39639defc3cb
10	1798936929273718	10	\\xff41c967b5591274c3b7c9bc6930d0e07652	\\xff4a6b0b599cf53f510ccfcf
11	1798936929309905	11	\\xff418828f3f6eb31e93c8045c0918457a480	\\xff4a7fe7d0c18ad488115ee2
12	1798936929346689	12	\\xff415f58d890c2e89d7979faa0041b5eed93	\\xff42
14	1798936929346689	14	\\xff41a83ad0eb3edcbd9facbcf567cb8aed57	\\xff4a29cd6e2db4fd0d67224d
14	1798936929346689	14	\\xff41bad5f9c4d7d2026d1a49da47aa45c12a	\\xff4a6f79fd3114e3d167757c
16	1798936929376276	11	\\x6a6f622d31312d37666537643063313861643438383131356565322f63616c6c	\\xff4a7fe7d0c18ad488115ee2
14	1798936929376276	14	\\xff4169b0c746cd8544a366bfa6ecf9184df4	\\xff4a9c835f8b6e1cc6a8e460
11	1798936929388425	11	\\x6a6f622d31312d37666537643063313861643438383131356565322f636f6d6d6974	\\xff4a7fe7d0c18ad488115ee2
16	1798936929396233	11	\\x6a6f622d31312d37666537643063313861643438383131356565322d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\xff4a7fe7d0c18ad488115ee2
16	1798936929398978	11	\\x6a6f622d31312d37666537643063313861643438383131356565322d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\xff4a7fe7d0c18ad488115ee2
16	1798936929401746	11	\\x6a6f622d31312d37666537643063313861643438383131356565322d37353731343963306434396139613363363262362f6f776e	\\xff4a7fe7d0c18ad488115ee2
20	1798936930334203	20	\\xff41ae31812c60c81a4764737541b5588989	\\xff4f0006641fa4a690e90000000000000000
21	1798936930540559	21	\\xff41704028881880a58b89c981c6e354fe81	\\xff4f0006641fa4a6c33b0000000000000001
30	1798936935155619	31	\\x6a6f622d33312d66346231633431613832383931663631333232622f7374617274	\\xff4af4b1c41a82891f61322b
30	1798936935155619	31	\\xff4488bbb7d89917ece5b7706d7632745c80	\\xff4af4b1c41a82891f61322b
34	1798936935171258	34	\\xff41653af7619cca5378e0c4a50ce479a067	\\xff4ac27a0ee657d36f9e4622
32	1798936935174108	32	\\xff41cf4b25e9b73e62bda633e13f499627e1	\\xff4ab5fdc90efb0fc5cef697
31	1798936935192253	31	\\xff41144c6204c14e10e850d206977899a957	\\xff4af4b1c41a82891f61322b
36	1798936935193602	34	\\x6a6f622d33342d63323761306565363537643336663965343632322f7365636f6e64	\\xff4ac27a0ee657d36f9e4622
37	1798936935198140	35	\\x6a6f622d33352d35616261333032383439643666303531373365622f6f776e	\\xff4a5aba302849d6f05173eb
35	1798936935205826	35	\\xff411d5c23f64fc18fd2cf8a3fbe239500bb	\\xff4a5aba302849d6f05173eb
30	1798936935207786	30	\\xff418ae9e753c33c35adfd3cd5014480b940	\\xff4a1df01e9c949378d6f83d
39	1798936935213442	39	\\xff415f58d890c2e89d7979faa0041b5eed93	\\xff42
44	1798936944673543	44	\\xff41af111e8ec3c9cef63ad8ded86b1f1157	\\xff4a527bc7e36fae56e9431a
46	1798936944676815	46	\\xff410fe93d18e76f5003992eaf80ddfdd7b7	\\xff4ac74c52270ffd6f6940bd
43	1798936948612656	43	\\xff4172050fca3c89801d8a5738cf3a8addb7	\\xff4acee482efa53e290c3b9b
43	1798936948616796	43	\\x6a6f622d34332d63656534383265666135336532393063336239622d63383565633862393938326564326231336630352f233835303238373834333366373335383431653937363665373038626537393461	\\xff4acee482efa53e290c3b9b
41	1798936954378600	41	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
54	1798936954595409	54	\\xff4147c96a85803c62bab7e399d0ce5c2172	\\xff4a15ceacd3ff6f84ab6248
55	1798936954629558	55	\\xff41b98d6eea42902800bf616690819345fd	\\xff4a2ba58d514b07667b2328
57	1798936954640223	57	\\xff41d647cfc9d003e2d2e28f152907e5298c	\\xff4a90566ec01acbbbc5c865
58	1798936954646379	58	\\xff41f72853328b53ad24e57f930d42b7e44d	\\xff4a77d03d410fa304662e48
59	1798936954658489	59	\\xff41070cf10477c236daef527e0a579d793f	\\xff4a6e35902a59b3b8b63934
60	1798936954672086	60	\\xff41f208a37510bbc45b548ee0834616eb8a	\\xff4a4a5f4536b1151e61c73d
63	1798936954682874	63	\\xff410c23fab6b8c74ab69f4f10368dded732	\\xff4a92fbfe497ef887e2e963
64	1798936954691320	64	\\xff4193ffdb051e8a91fa80526941a4198581	\\xff4a63adebfaabe3feb6b74b
61	1798936954695017	61	\\xff41aded5b0ac6302b4f1b3cea9d49fa753c	\\xff4ab64434a5df838e3565a1
65	1798936954738638	62	\\x6a6f622d36322d39633738663764353763666264366435353833382f616e6e6f756e6365	\\xff4a9c78f7d57cfbd6d55838
62	1798936954743435	62	\\xff4104a83c2a7ae09d7d7b5612c96a0a1e6f	\\xff4a9c78f7d57cfbd6d55838
75	1798936973353041	75	\\xff41b01cd346164a34772355d86b88c32577	\\xff4a3602c1f94c0ad679eb8c
76	1798936977371156	76	\\xff4172a3a4e3bcb75c92daa73c17d3448720	\\xff4a6b5a1fde48d992319b38
78	1798936977607284	78	\\xff414b3aaa368737d97f4274b3026a1d93bb	\\xff4a984cbd3d14a913bd5733
85	1798936981316950	84	\\x6a6f622d38342d30316638353034303461333834363935646532652f6e6f7465	\\xff4a01f850404a384695de2e
84	1798936995040722	84	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
87	1798936995040722	87	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
88	1798936995040722	88	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
91	1798936995050867	91	\\xff41af346887d69203163c26faf065c84385	\\xff4abd1d8ba741a011b3d18a
84	1798936995050867	84	\\xff41ddcf010fb3291384038e1bb9e5676581	\\xff4a01f850404a384695de2e
87	1798936995050867	87	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
88	1798936995050867	88	\\xff413a607fda941b4a40fe062ffe2da4dfa8	\\xff4a1241678eed20aa86686b
88	1798936995050867	88	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
94	1798936995068156	91	\\x6a6f622d39312d62643164386261373431613031316233643138612f6e6f7465	\\xff4abd1d8ba741a011b3d18a
93	1798936995094335	93	\\xff41ecdcb9d6e46593943d540f087fec19e6	\\xff4a96c14a1956182da661a1
97	1798936995096251	97	\\xff41a137f1421195de97e6fdcd3f458a3e1b	\\xff4a889ffe496bdd2eb5bc63
109	1798936995219096	109	\\xff410a31aed6132f9fe1bdb2ddda078f569b	\\xff4af4fb89e63b2a5aa54fcf
109	1798936995224314	109	\\xff41a58df895761665e493216b0f403183f6	\\xff4a23936038a5b5a9b01ced
90	1798936996105335	90	\\xff41b43c17d5469b3f186fd8fdd17ce57bdb	\\xff4f0006641fa88f8b470000000000000001
124	1798937014770657	124	\\xff412b60213f68c9ab0ca63cd9c3de5d7097	\\xff4a63f7e4ff37b2c9dfc819
123	1798937014770657	122	\\xff52bc26718a73f5683c17ceabbd80fba2eb	\\xff4ad1981b0760d2a09511e5
123	1798937014777030	122	\\x6a6f622d3132322d64313938316230373630643261303935313165352f637265646974	\\xff4ad1981b0760d2a09511e5
125	1798937014779522	125	\\xff4103a73f9922dab0b8c3343af2ae30ded1	\\xff4a6c756f9a1b87efb69698
122	1798937014780969	122	\\xff4101e314e0b37b00bed7a55b812c81e98f	\\xff4ad1981b0760d2a09511e5
128	1798937017261264	128	\\xff4124fecda4579ddda6039ce6a169d4a717	\\xff4f0006641fa9bd63eb0000000000000004
131	1798937017268194	131	\\xff414038b1c1d752b2e6c912a5d829b94f4f	\\xff550006641fa9bd9e240000000000000006
125	1798937017397558	125	\\xff41843ab81d984cdfd46710d4a9150ed010	\\xff456c756f9a1b87efb69698
124	1798937017532870	124	\\xff419ca28d07006aa547b1d9dc8a195137b1	\\xff4563f7e4ff37b2c9dfc819
126	1798937017553679	126	\\xff417acd09dfd6ec5da3c8128899d7b6f23c	\\xff45d9ea94e5d7641abaa6a7
128	1798937017676138	128	\\xff414eaaca55622e4b5b3da3a02ffbf84abd	\\xff4f0006641fa9bd63eb0000000000000001
\.

COPY stored_work.tenure_journal_kinds (id, name, shape) FROM stdin;
1235147928798238711	\\x74656e7572652e6368616e676564	\\x9301009395a5636c617373b04368616e6765645b4163636f756e745dc09192a57374617465018095a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da09192c40d919301a6616d6f756e74c4010090
6560205910321110625	\\x62696c6c696e672d74656e616e742e72656d696e64	\\x9301009495a5636c617373ad54656e616e742e72656d696e64b562696c6c696e672d74656e616e742e72656d696e649292a76163636f756e740192af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658095a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c422929300af6964656d706f74656e63795f6b6579c401c09301a6616d6f756e74c4010090
9072831598792923206	\\x62696c6c696e672d74656e616e742e71756f7465	\\x9301009495a5636c617373ac54656e616e742e71756f7465b462696c6c696e672d74656e616e742e71756f74659192a76163636f756e74018095a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c40d919301a6616d6f756e74c4010090
163620015970503917	\\x74656e7572652e636174616c6f67	\\x6a736f6e
1095758099769593153	\\x62696c6c696e672d74656e616e742e6175646974	\\x9301009195a5636c617373ac54656e616e742e6175646974b462696c6c696e672d74656e616e742e61756469749080
2671911968743557735	\\x62696c6c696e672d74656e616e742e71756f7465	\\x9301009495a5636c617373ac54656e616e742e71756f7465b462696c6c696e672d74656e616e742e71756f74659192a76163636f756e74018095a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c40d919301a6616d6f756e74c4010090
5657184847695845478	\\x74656e7572652e6368616e676564	\\x9301009395a5636c617373b04368616e6765645b4163636f756e745dc09292a573746174650192a776657273696f6e92a76c69746572616c9203a3696e748095a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da09192c40d919301a6616d6f756e74c4010090
7842023678847861194	\\x62696c6c696e672d74656e616e742e72656d696e64	\\x9301009495a5636c617373ad54656e616e742e72656d696e64b562696c6c696e672d74656e616e742e72656d696e649292a76163636f756e740192af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658095a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c422929300af6964656d706f74656e63795f6b6579c401c09301a6616d6f756e74c4010090
8947925049047052359	\\x74656e7572652e6368616e676564	\\x9301009495a5636c617373b04368616e6765645b4163636f756e745dc09292a573746174650192a776657273696f6e92a76c69746572616c9203a3696e748095a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756daf74656e7572652e72657772697465739192019093a4656e756da09192c40d919301a6616d6f756e74c4010090
2522453973822713543	\\x74656e7572652e6368616e676564	\\x9301009195a5636c617373b24368616e6765645b6c6973745b7374725d5dc09192a5737461746592a46c697374a373747280
8901761643061985061	\\x62696c6c696e672d776f726b65722e7374657073	\\x9301009195a5636c617373ac576f726b65722e7374657073b462696c6c696e672d776f726b65722e73746570739080
8154473444426291855	\\x62696c6c696e672d776f726b65722e72696e67	\\x9301009295a5636c617373ab576f726b65722e72696e67b362696c6c696e672d776f726b65722e72696e679192af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
7340900118213846374	\\x62696c6c696e672d776f726b65722e656e64	\\x9301009195a5636c617373aa576f726b65722e656e64b262696c6c696e672d776f726b65722e656e649192a76f7574636f6d65a373747280
418704556070313640	\\x62696c6c696e672d6e6f7465626f6f6b2e6e6f7465	\\x9301009295a5636c617373ad4e6f7465626f6f6b2e6e6f7465b562696c6c696e672d6e6f7465626f6f6b2e6e6f74659392a474657874a373747292a963616e5f737469636ba4626f6f6c92af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c425929300a963616e5f737469636bc401c29300af6964656d706f74656e63795f6b6579c401c090
7874694709447974187	\\x74656e7572652e6368616e676564	\\x9301009795a5636c617373ae4368616e6765645b436f7665725dc09192a57374617465018095a5636c617373a5436f766572c09292a6616d6f756e74a3696e7492a77061727469657393a5756e696f6e02a46e6f6e658095a5636c617373a750617274696573c09292a6686f6c646572a3616e7992b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a53a6a736f6ea1329192a6686f6c64657292a5756e696f6e93a674616767656492a6506572736f6e0392a44669726d048093a4656e756da09192c41a929301a6616d6f756e74c401009301a770617274696573c401c090
6339794339473094029	\\x636c61696d732d636c61696d2e706172656e74	\\x9301009195a5636c617373ac436c61696d2e706172656e74b3636c61696d732d636c61696d2e706172656e749080
2993042887667834904	\\x636c61696d732d636c61696d2e77616974696e67	\\x9301009195a5636c617373ad436c61696d2e77616974696e67b4636c61696d732d636c61696d2e77616974696e679080
8885680594832430632	\\x636c61696d732d636c61696d2e736c656570696e67	\\x9301009195a5636c617373ae436c61696d2e736c656570696e67b5636c61696d732d636c61696d2e736c656570696e679080
2146935262722390574	\\x636c61696d732d636c61696d2e66616c6c6261636b	\\x9301009195a5636c617373ae436c61696d2e66616c6c6261636bb5636c61696d732d636c61696d2e66616c6c6261636b9080
278460392145352104	\\x74656e7572652e6a6f622d77617463686572	\\x
7657412352691857474	\\x636c61696d732d636c61696d2e6661696c6564	\\x9301009195a5636c617373ac436c61696d2e6661696c6564b3636c61696d732d636c61696d2e6661696c65649080
8079380621031606027	\\x636c61696d732d636c61696d2e696e766f696365	\\x9301009295a5636c617373ad436c61696d2e696e766f696365b4636c61696d732d636c61696d2e696e766f6963659292a474657874a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
1570970005901775122	\\x74656e7572652e6c696d6974732e616476616e6365	\\x9301009395a5636c617373ae4c65646765722e616476616e6365b574656e7572652e6c696d6974732e616476616e63659192af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756dad74656e7572652e7365747465729192019093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
1895817130847260421	\\x74656e7572652e6368616e676564	\\x9301009595a5636c617373af4368616e6765645b546f74616c735dc09192a57374617465018095a5636c617373a6546f74616c73c09892a86465636c617265640292a86f766572726964650392a9696e686572697465640392a772756e6e696e67a3696e7492a777616974696e67a3696e7492ab6c6173745f6e756d626572a3696e7492aa6c6173745f6772616e74a5666c6f617492aa6c6173745f7374617274a5666c6f61748095a5636c617373a6426f756e6473c09392a772756e6e696e6793a5756e696f6ea3696e74a46e6f6e6592b272756e6e696e675f7065725f74656e616e7493a5756e696f6ea3696e74a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e658095a5636c617373a84f76657272696465c09292a6626f756e64730292a969735f706175736564a4626f6f6c8093a4656e756da09192c4e79d9301a86465636c61726564c40493c0c0c09301a86f76657272696465c4069293c0c0c0c29301a9696e68657269746564c4069293c0c0c0c29301a772756e6e696e67c401009301a777616974696e67c401009301ab6c6173745f6e756d626572c401009301aa6c6173745f6772616e74c409cb00000000000000009301aa6c6173745f7374617274c409cb00000000000000009302a772756e6e696e67c401c09302b272756e6e696e675f7065725f74656e616e74c401c09302aa7065725f7365636f6e64c401c09303a6626f756e6473c40493c0c0c09303a969735f706175736564c401c290
8614982155587501148	\\x6c65747465722d6c65747465722e64656c69766572	\\x9301009195a5636c617373ae4c65747465722e64656c69766572b56c65747465722d6c65747465722e64656c697665729080
6581630609200806022	\\x74656e7572652e6368616e676564	\\x9301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
2002325512582347811	\\x61756374696f6e2d6c6f742e717565756564	\\x9301009195a5636c617373aa4c6f742e717565756564b261756374696f6e2d6c6f742e7175657565649080
8638093573036388988	\\x61756374696f6e2d6c6f742e706175736564	\\x9301009195a5636c617373aa4c6f742e706175736564b261756374696f6e2d6c6f742e7061757365649080
5328674308816723983	\\x61756374696f6e2d6c6f742e72616365	\\x9301009195a5636c617373a84c6f742e72616365b061756374696f6e2d6c6f742e726163659080
5237868938793345198	\\x61756374696f6e2d6c6f742e647565	\\x9301009195a5636c617373a74c6f742e647565af61756374696f6e2d6c6f742e6475659080
6326372840076684336	\\x61756374696f6e2d6c6f742e64697374616e74	\\x9301009195a5636c617373ab4c6f742e64697374616e74b361756374696f6e2d6c6f742e64697374616e749080
9102064508127763161	\\x61756374696f6e2d6c6f742e666f6c6c6f77696e67	\\x9301009195a5636c617373ad4c6f742e666f6c6c6f77696e67b561756374696f6e2d6c6f742e666f6c6c6f77696e679080
3019668129541821871	\\x72656e74616c2d72656e7465722e62696c6c	\\x9301009395a5636c617373ab52656e7465722e62696c6cb272656e74616c2d72656e7465722e62696c6c9292a36b6579a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756dad74656e7572652e7365747465729192019093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
8509294814129607710	\\x72656e74616c2d72656e7465722e62696c6c	\\x9301009395a5636c617373ab52656e7465722e62696c6cb272656e74616c2d72656e7465722e62696c6c9292a36b6579a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756dad74656e7572652e7365747465729192029093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
4570593704664825501	\\x74656e7572652e6368616e676564	\\x9301009395a5636c617373b44368616e6765645b6c6973745b4672616d655d5dc09192a5737461746592a46c697374018095a5636c617373a54672616d65c09192a473697a65028093a4656e756da453697a6592920191a5534d414c4c920291a54c41524745
2750827676402982940	\\x74656e7572652e6368616e676564	\\x9301009195a5636c617373ac4368616e6765645b7374725dc09192a57374617465a373747280
2875429051934914507	\\x72656e74616c2d72656e74616c2e6c656176696e67	\\x9301009195a5636c617373ae52656e74616c2e6c656176696e67b572656e74616c2d72656e74616c2e6c656176696e679080
4628048987771037834	\\x72656e74616c2d72656e74616c2e6d6f76696e67	\\x9301009195a5636c617373ad52656e74616c2e6d6f76696e67b472656e74616c2d72656e74616c2e6d6f76696e679080
512139194675541362	\\x72656e74616c2d72656e7465722e62696c6c	\\x9301009395a5636c617373ab52656e7465722e62696c6cb272656e74616c2d72656e7465722e62696c6c9292a36b6579a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756dad74656e7572652e7365747465729192039093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
3351024469965786782	\\x63616c6c732d636c65726b2e776f726b	\\x9301009795a5636c617373aa436c65726b2e776f726bb063616c6c732d636c65726b2e776f726b9292a474657874a373747292a673616d706c65018095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c290
5309964915363708512	\\x74656e7572652e6368616e676564	\\x9301009895a5636c617373ac4368616e6765645b4c6f675dc09192a57374617465018095a5636c617373a34c6f67c09292a56e6f74657392a46c69737493a56669786564a373747293a5756e696f6e02a46e6f6e6592a5656e64656492a46c69737494a56669786564a3737472a373747293a5756e696f6ea3696e74a46e6f6e658095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720392a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740492a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273040392a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640592ac617263686976652e72616e670692a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da09192c417929301a56e6f746573c401909301a5656e646564c4019090
8867117226753139868	\\x63616c6c732d636c65726b2e72696e67	\\x9301009295a5636c617373aa436c65726b2e72696e67b063616c6c732d636c65726b2e72696e679192af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
4871803520124507900	\\x63616c6c732d636c65726b2e6e65775f6a6f62	\\x9301009195a5636c617373ad436c65726b2e6e65775f6a6f62b363616c6c732d636c65726b2e6e65775f6a6f629192a474657874a373747280
6579086379260840403	\\x63616c6c732d636c65726b2e6e65775f636f6d6d616e64	\\x9301009295a5636c617373b1436c65726b2e6e65775f636f6d6d616e64b763616c6c732d636c65726b2e6e65775f636f6d6d616e649292a474657874a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
5590617651790846972	\\x63616c6c732d636c65726b2e6e6f7465	\\x9301009895a5636c617373aa436c65726b2e6e6f7465b063616c6c732d636c65726b2e6e6f74659392a474657874a373747292a673616d706c6593a5756e696f6e01a46e6f6e6592af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c422929300a673616d706c65c401c09300af6964656d706f74656e63795f6b6579c401c090
8681002713710703308	\\x63616c6c732d636c65726b2e6e6f7465	\\x9301009995a5636c617373aa436c65726b2e6e6f7465b063616c6c732d636c65726b2e6e6f74659392a474657874a373747292a673616d706c6593a5756e696f6e01a46e6f6e6592af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756dad74656e7572652e7365747465729192019093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c422929300a673616d706c65c401c09300af6964656d706f74656e63795f6b6579c401c090
658315379051997561	\\x63616c6c732d6c65646765722e626f6f6b	\\x9301009295a5636c617373aa4c65646765722e616464b163616c6c732d6c65646765722e626f6f6b9392a6616d6f756e74a3696e7492a963616e5f737469636ba4626f6f6c92af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e6581a563656e7473a6616d6f756e7493a4656e756da09192c425929300a963616e5f737469636bc401c29300af6964656d706f74656e63795f6b6579c401c090
9177894670973780159	\\x776f726b2e6164646564	\\x9301009195a5636c617373a54164646564aa776f726b2e61646465649192a6616d6f756e74a3696e7480
535814105853063469	\\x63616c6c732d636c65726b2e7265747279	\\x9301009195a5636c617373ab436c65726b2e7265747279b163616c6c732d636c65726b2e72657472799192a474657874a373747280
1587189963601968083	\\x74656e7572652e6368616e676564	\\x9301009195a5636c617373ad4368616e6765645b4e6f6e655dc09192a57374617465a46e6f6e6580
5440407918557450640	\\x63616c6c732d636c65726b2e717565756564	\\x9301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280
3605212118407868245	\\x74656e7572652e6a6f622d7175657565	\\x
6839045491422094988	\\x74656e7572652e6368616e676564	\\x9301009395a5636c617373b14368616e6765645b50726f67726573735dc09192a57374617465018095a5636c617373a850726f6772657373c09292a66f726967696ea373747292a8706f736974696f6ea3696e748093a4656e756da09192c41b929301a66f726967696ec401a09301a8706f736974696f6ec4010090
1973645563259887776	\\x74656e7572652e6368616e676564	\\x9301009995a5636c617373ad4368616e6765645b4465736b5dc09192a57374617465018095a5636c617373a44465736bc09592a673616d706c6593a5756e696f6e02a46e6f6e6592a5737465707392a46c6973740792a5656e64656493a36d6170a373747294a56669786564a373747293a5756e696f6e05a46e6f6e6593a5756e696f6ea3696e74a46e6f6e6592a77265667573656492a46c69737493a56669786564a3696e74a3696e7492a472616e6793a36d6170a373747293a56669786564a86461746574696d65a37374728095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720392a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740492a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273040392a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640592ac617263686976652e72616e670692a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728095a5636c617373a453746570a9776f726b2e737465709292a772756e5f6b6579a373747292a77265706c69657392a46c697374a3696e748093a4656e756da09192c43a959301a673616d706c65c401c09301a57374657073c401909301a5656e646564c401809301a772656675736564c401909301a472616e67c4018090
761621084834637549	\\x776f726b2e72696e67	\\x9301009195a5636c617373a452696e67a9776f726b2e72696e679192a36b6579a373747280
6816714181973691115	\\x776f726b2e72696e67	\\x9301009295a5636c617373a452696e67a9776f726b2e72696e679192a36b6579a37374728093a4656e756dad74656e7572652e73657474657291920190
5792679049030117067	\\x776f726b2e73616761	\\x9301009195a5636c617373a453616761a9776f726b2e736167619192a474696c6ca373747280
5405052230813970533	\\x776f726b2e717569636b	\\x9301009195a5636c617373a5517569636baa776f726b2e717569636b9192a76f7574636f6d65a373747280
2407811713343587113	\\x776f726b2e616464	\\x9301009295a5636c617373a3416464a8776f726b2e6164649392a6616d6f756e74a3696e7492a36b657993a5756e696f6ea3737472a46e6f6e6592a963616e5f737469636ba4626f6f6c8093a4656e756da09192c419929300a36b6579c401c09300a963616e5f737469636bc401c290
\.

COPY stored_work.tenure_journal_marks (stream, superseded, released, garbage, is_pending, is_erasing) FROM stdin;
52	2	0	0	f	f
76	1	0	0	f	f
78	1	0	0	f	f
104	5	0	0	f	f
108	1	0	0	f	f
109	1	0	0	f	f
111	1	0	0	f	f
115	0	2	0	f	f
5	1	0	0	f	f
11	1	0	0	f	f
15	2	0	0	f	f
16	3	0	0	f	f
19	1	0	0	f	f
23	2	0	0	f	f
27	1	0	0	f	f
41	6	0	0	f	f
43	1	0	0	f	f
48	3	0	0	f	f
50	1	0	0	f	f
51	6	0	0	f	f
\.

COPY stored_work.tenure_journal_meta (one, journal_id) FROM stdin;
1	dcc1b55424b34b67ac4b155311a1f076
\.

COPY stored_work.tenure_journal_readers (type, "position", name) FROM stdin;
8151244448388726469	3	\\x7461626c652e62696c6c696e675f74656e616e7473
9148222212672026426	1798936934795390	\\x353537383737346662616165313831346434623166303432316164653939333732633065
2847372906272394092	1798936954354307	\\x353537383962656232386232613131313865326462373030373234623765656439356337
135540189845862912	1798936963043042	\\x7461626c652e72656e74616c5f62696b6573
3662140319945989431	1798936997604575	\\x73746f726564
3662140319945989431	1798936997604575	\\x706c61696e
\.

COPY stored_work.tenure_journal_receipts (stream, at_us, checksum, key, digest, answer) FROM stdin;
2	1798936922461647	906569080	\\x7265676973746572	\\x9784018e19ab7e5ceb4e7c56c81e51ad	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909101
76	1798936968034709	1320548482	\\x7e36623339393938387e33353964346532643835663133653234653733383662	\\xff00646174653662333939393838	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
2	9223372036854775807	2251780267	\\xff41c734f907129fef7d3631cee089972633	\\x	\\xf2d4b19fbf86662c00000000000000000000000000000000
2	1798936922478495	2992079959	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909101
5	1798936922498162	3765107293	\\x7265676973746572	\\xfba20e453f6f03adb706521bba943f1e	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4080cfb45293c7cd73800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909102
78	1798936968042427	3775679180	\\x7e36623339393938387e35643665306532346263316464663132333432323035	\\xff00646174653662333939393838	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
5	9223372036854775807	3264028976	\\xff4133791da1c860d44b0474b1215118f2a1	\\x	\\xf2d4b19fbf86662c00000000000000000000000000000000
5	1798936922501834	942783501	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102
6	1798936922508359	1898928369	\\x7265676973746572	\\x2454eeda1d144b3ae32aefe239af384a	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c40802f2c231361b6e3b00c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909103
87	1798936985805733	3837704085	\\x6164393062333966333838353238663863666335303736373430303839303264	\\x1c7c14d09d66aecc6e48a2cd35e0c1d7	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408914730ab962efdef01c09090c0
6	9223372036854775807	3152502954	\\xff41a7b87e7a2bf9b414f98f8e6ff26f4507	\\x	\\xf2d4b19fbf86662c00000000000000000000000000000000
6	1798936922511500	587388606	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909103
5	1798936922516537	1937618473	\\x7e36623339393935617e34316461653438323962633531303532343565336462	\\xff00646174653662333939393561	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
9	1798936927064295	2843112932	\\x7265676973746572	\\x0ac25906c44df0550157d860aa0acd6f	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408a75024e95bc9573600c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091ccfa
9	9223372036854775807	3832860503	\\xff41122f51622a28dbd49579e8c15fdcaf8a	\\x	\\xae789c9df2d9d67f00000000000000000000000000000000
9	1798936927086282	3415885554	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccfa
9	1798936927095224	1925243394	\\x7e36623339393935667e39343963636439303731303164346163393337663238	\\xff00646174653662333939393566	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
9	9223372036854775807	2421584249	\\xff41058991592e31dd1556aa12c7cccff02b	\\x	\\xae789c9df2d9d67f00000000000000000000000000000000
5	9223372036854775807	3076758673	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
5	9223372036854775807	2250444398	\\xff41f01c175851c658a64a9c6b6d88f2db27	\\x9f02010001a0cb0000000000000000c200c400c40cff4a297e0f5b39639defc3cb0090c40000c2	\\xae789c9df2d9d67f0000000000000001f2d4b19fbf86662c
10	1798936929273718	1330462390	\\x7265676973746572	\\x1cc279093d6e15fb0a16ee1def3d2ce3	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4087f580c2ce39e1c5800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091cd01c2
10	9223372036854775807	1760193407	\\xff41c967b5591274c3b7c9bc6930d0e07652	\\x	\\xae789c9df2d9d67f00000000000000000000000000000000
10	1798936929277020	3999560212	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091cd01c2
6	1798936929294616	1710921415	\\x7e36623339393936317e38633137623763653662336334333137653762316635	\\xff00646174653662333939393631	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b562696c6c696e672d74656e616e742e64656c657465a0808091af6964656d706f74656e63795f6b657990c0
6	1798936929294616	5335157	\\xff418e362b7cd3af2e5f40078dfb3f3d6564	\\x	\\x000000000000000000000000000000000000000000000000
11	1798936929309905	1285248715	\\x7e36623339393936317e34343235653664643439346130306565336361663833	\\xff00646174653662333939393631	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
11	9223372036854775807	2171387439	\\xff418828f3f6eb31e93c8045c0918457a480	\\x	\\xae789c9df2d9d67f00000000000000000000000000000000
12	1798936929328851	2602432256	\\x7e36623339393936317e34306330326236336363633933636263373438336561	\\xff00646174653662333939393631	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
12	1798936929328851	540756108	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f02000000a0cb0000000000000000c200c400c4000090c40c8d8eea796598474bd8efc27900c2	\\xae789c9df2d9d67f00000000000000000000000000000000
14	1798936929346689	1228486537	\\x7e36623339393936317e30343138636639393161666631666439643739633432	\\xff00646174653662333939393631	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
14	1798936929346689	1693326324	\\xff44ad5fb58fd3f0f05591aca795623bd385	\\xafcabc566b9508887970ae17c4cda543	\\x9602b14a6f6243616e63656c6c65644572726f72d921746865206a6f62202763616e63656c6c656427207761732063616e63656c6c656491b474656e7572652e6a6f622d63616e63656c6c6564c4209301009195a5636c617373b14a6f6243616e63656c6c65644572726f72c09080c40190
12	9223372036854775807	218354288	\\xff415f58d890c2e89d7979faa0041b5eed93	\\x	\\xae789c9df2d9d67f00000000000000000000000000000000
14	9223372036854775807	813263015	\\xff41a83ad0eb3edcbd9facbcf567cb8aed57	\\x	\\xae789c9df2d9d67f00000000000000000000000000000000
14	9223372036854775807	3045061691	\\xff41bad5f9c4d7d2026d1a49da47aa45c12a	\\x	\\xae789c9df2d9d67f00000000000000000000000000000000
14	1798936929362667	4019864598	\\xff441a93f121283437c448af3dc2b6c8da13	\\xafcabc566b9508887970ae17c4cda543	\\x9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564
15	1798936929367926	896494007	\\x68616e646c65722d34636662373831383066316330626232343534646331353930366264376239352f236463633131633739386232306236333735376434623435343262653334346334	\\xa5ac234caff5fefbe93c045315f7bfd0	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408c029b635ebc5ec9301c0909001
14	1798936929367926	1901017156	\\xff440ebaa30997ac1814412fe6f4961c90e8	\\xafcabc566b9508887970ae17c4cda543	\\x9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107
14	1798936929376276	955860586	\\xff44954e48b7da65ab00b0759761060b2493	\\xafcabc566b9508887970ae17c4cda543	\\x9302aa537475636b4572726f72a8666f7220676f6f64
15	1798936929376276	2912274883	\\x68616e646c65722d34636662373831383066316330626232343534646331353930366264376239352f236566333632656461623233333637633261656532653235353732396465386564	\\x8f645db703a6fcb310fe1d3f9b56d092	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4085869b279bdd1d83c01c0909002
16	9223372036854775807	1300968095	\\x6a6f622d31312d37666537643063313861643438383131356565322f63616c6c	\\x2377247fce568ce2eeac56c5866f7756	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408be5ae97e6a88aab300c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40812505ccf311ff35c01c0909001
14	9223372036854775807	4201589650	\\xff4169b0c746cd8544a366bfa6ecf9184df4	\\x9f05000100b4537475636b4572726f723a20666f7220676f6f64cb41dace665857e95ec200c400c40cff4a9c835f8b6e1cc6a8e4600090c40000c2	\\x000000000000000000000000000000000000000000000000
15	1798936929380447	3170386696	\\x68616e646c65722d34636662373831383066316330626232343534646331353930366264376239352f6f776e	\\x0690c4bc8b284ac184827c839f7e8d92	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40810477488f96fcfda01c0909003
75	1798936973353041	125317437	\\x7e36623339393938647e33663361613063393439633431636634643037306264	\\xff00646174653662333939393864	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990a0
11	9223372036854775807	1685088805	\\x6a6f622d31312d37666537643063313861643438383131356565322f636f6d6d6974	\\x9bcfbf3f9bbb943cefd8506f5192c95c	\\x9300c4759301a46e6f6e659193a4656e756da09192c4619293c408062a2562b0c31081909194b362696c6c696e672d776f726b65722e6e6f7465ab576f726b65722e6e6f74658082a47465787493c408b7de657ef59bb1a000c0af6964656d706f74656e63795f6b657993c4086ca01424ddec331501c09090c0
76	1798936973375422	2804890777	\\x7e36623339393938647e33356133656563306531376665653937346239626233	\\xff00646174653662333939393864	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990b9323230302d30312d30315430303a30303a30302b30303a3030
16	9223372036854775807	192196203	\\x6a6f622d31312d37666537643063313861643438383131356565322d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\x29a024e55be012e6c5e771194e2111f5	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4082c3ab81c89b9159f01c0909002
78	1798936973395629	169804704	\\x7e36623339393938647e62306131616264396661386635346131643030393738	\\xff00646174653662333939393864	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990d920323032372d30312d30335430313a34323a34322e3939393638362b30303a3030
16	9223372036854775807	2619983507	\\x6a6f622d31312d37666537643063313861643438383131356565322d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\x94327bac11f2a07896539eb4611f0d57	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4088f4c63326b2959cb01c0909003
19	1798936929401746	3601756762	\\x7e36623339393936317e39393230356561386365353164373930396161396366	\\xff00646174653662333939393631	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
16	9223372036854775807	1167180012	\\x6a6f622d31312d37666537643063313861643438383131356565322d37353731343963306434396139613363363262362f6f776e	\\x5cf05d5215699cc9db6b4d82559a71ca	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4084e78c1d8f773106601c0909004
19	1798936929405150	4221354461	\\x6f776e	\\xca6d856f4c0bd847552dd10e1349b4b6	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c0909002
20	1798936929409133	172433546	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
20	1798936929414704	1794007960	\\x64656c657465	\\xc5313e5e061a92445c1eae7e708c1a32656e6473	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c408bc632122ae2509a500c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
21	1798936929424366	234886480	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
21	1798936929430348	2221846024	\\x64656c657465	\\xa456f787f794223cb513777bb1ed84c8656e6473	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c40891114179311d36ed00c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
21	1798936929438534	3093109279	\\x7e36623339393936317e62353633363437346461653732356435326566393866	\\xff00646174653662333939393631	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
20	9223372036854775807	1808848928	\\xff41ae31812c60c81a4764737541b5588989	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dace66585bddb9c200c400c412ff4f0006641fa4a690e900000000000000000090c40000c2	\\x000000000000000000000002000000000000000000000000
21	9223372036854775807	3487321072	\\xff41704028881880a58b89c981c6e354fe81	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dace665862ac6ec200c400c412ff4f0006641fa4a6c33b00000000000000010090c40000c2	\\x000000000000000000000002000000000000000000000000
23	1798936934753531	394645319	\\x3361373633663539633638323031333531376539376266396639613264316236	\\x4b43660ae6ac32c53274a04ec2c3d8d4	\\x9300c4739301a3696e749193a4656e756da09192c4609293c408062a2562b0c31081909194b1636c61696d732d706f6c6963792e616464aa506f6c6963792e6164648082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c4087ceaee76173b657501c0909001
23	1798936934775297	3619242244	\\x7e36623339393936367e38336139333935323862356263643238666337363033	\\xff00646174653662333939393636	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b1636c61696d732d706f6c6963792e616464a0808092a6616d6f756e74af6964656d706f74656e63795f6b65799003
27	1798936935115876	656991931	\\x74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339	\\xff7765629e301c2679ec65af20202020	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408c8a87ee7274ba55a00c0af6964656d706f74656e63795f6b657993c408d504a6a6992e240101c0909001
27	1798936935128785	3408075386	\\x74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865	\\xff776562d786cf79d7ca510a20202020	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408019de7905f90f13b00c0af6964656d706f74656e63795f6b657993c4083233837edd295f5901c0909002
30	1798936935134086	3908529879	\\x7e36623339393936377e36633035616364343435306661366335616233653635	\\xff00646174653662333939393637	\\x9300c44d9301a3696e749193a4656e756da09192c43a9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465a0808092a474657874af6964656d706f74656e63795f6b65799001
31	1798936935145479	2850626379	\\x7e36623339393936377e63353763636164633438333431363665393363363065	\\xff00646174653662333939393637	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
30	9223372036854775807	2700807483	\\x6a6f622d33312d66346231633431613832383931663631333232622f7374617274	\\x6fbb0c8fa2fa1667d667824eee3f7836	\\x9300c4629301a46e6f6e659193a4656e756da09192c44e9293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696eab436c61696d2e626567696e8081af6964656d706f74656e63795f6b657993c4086a246336fa6db12d01c09090c0
30	9223372036854775807	2400239942	\\xff4488bbb7d89917ece5b7706d7632745c80	\\x	\\x0006641fa4fe4276
32	1798936935160356	1309049503	\\x7e36623339393936377e32653334316337313735303231663961623466643063	\\xff00646174653662333939393637	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
34	1798936935171258	1079942208	\\x7e36623339393936377e31393163353165636338633339643366373136323537	\\xff00646174653662333939393637	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
34	9223372036854775807	286792436	\\xff41653af7619cca5378e0c4a50ce479a067	\\x	\\x4b41e7d88327a04f00000000000000000000000000000000
32	9223372036854775807	782159954	\\xff41cf4b25e9b73e62bda633e13f499627e1	\\x	\\x000000000000000000000000000000000000000000000000
35	1798936935183316	871684047	\\x7e36623339393936377e61363563326464376232383134653330613136346131	\\xff00646174653662333939393637	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
31	9223372036854775807	233720748	\\xff41144c6204c14e10e850d206977899a957	\\x	\\x000000000000000000000000000000000000000000000000
36	9223372036854775807	2958538456	\\x6a6f622d33342d63323761306565363537643336663965343632322f7365636f6e64	\\x5e66550ee12367162736f1d64e411a4f	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408a1f5e31c25bee45900c0af6964656d706f74656e63795f6b657993c408ab9042a0a470ff7301c0909001
37	9223372036854775807	2920633557	\\x6a6f622d33352d35616261333032383439643666303531373365622f6f776e	\\x2528f5965809d11edf7c9464fa2898bb	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408af3e890deb5b124700c0af6964656d706f74656e63795f6b657993c408d0018a32e71f5d1101c0909001
35	1798936935205826	3666269035	\\xff4450fc9375f9aa8f000963d08f05ee72e2	\\x41f63469ac0f1eb382ec5c7eff26874e	\\x9302aa537475636b4572726f72a7666f72206e6f77
35	9223372036854775807	394558334	\\xff411d5c23f64fc18fd2cf8a3fbe239500bb	\\x9f05000100b3537475636b4572726f723a20666f72206e6f77cb41dace6659ccf63dc200c400c40cff4a5aba302849d6f05173eb0090c40000c2	\\x000000000000000000000000000000000000000000000000
30	9223372036854775807	1462524769	\\xff418ae9e753c33c35adfd3cd5014480b940	\\x	\\x000000000000000000000000000000000000000000000000
39	9223372036854775807	3937103269	\\xff415f58d890c2e89d7979faa0041b5eed93	\\x	\\x4b41e7d88327a04f00000000000000000000000000000000
40	1798936935216744	3122737896	\\x68616e646c65722d66666436313531303662386336313963666539616234646236633665316264372f233662353838346639373361373739656166383133643538626462613464613239	\\x6f533a48cf49fab5a2a5084e25dcbec7	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408a5038c613a1ebbf700c0af6964656d706f74656e63795f6b657993c408f72e797c5d1cd37401c0909001
41	1798936943581192	649904836	\\x7e36623339393936667e37336336643439656435666433306339326530623837	\\xff00646174653662333939393666	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097af6c65747465722d636f7572696572730000cb000000000000000081a772756e6e696e670590c3
43	1798936943604912	801188226	\\x7e36623339393936667e34376332646261313466386162653664323564383665	\\xff00646174653662333939393666	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
84	1798936981279097	2064828640	\\x3965373063663033376136616133656362343030356339393335643264393837	\\x4ef2c5912900e629610864cebfd2ac22	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c4089564ef6490eac3da01c09090c0
41	1798936943626374	3227230766	\\x7e36623339393936667e38666330613461363937646563636362663438323462	\\xff00646174653662333939393666	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
44	1798936943626374	4144473555	\\x7e36623339393936667e62333131333239323933316264393339386436303837	\\xff00646174653662333939393666	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
41	1798936943636887	4034999760	\\x7e36623339393936667e62616332616131306462303130396236643835653965	\\xff00646174653662333939393666	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
46	1798936943639555	3036339077	\\x7e36623339393936667e64366634383864366262326135393664636137363730	\\xff00646174653662333939393666	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
41	1798936943645077	4256836537	\\x7e36623339393936667e66316635643531663862373839326563366262363961	\\xff00646174653662333939393666	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
44	9223372036854775807	1697431728	\\xff41af111e8ec3c9cef63ad8ded86b1f1157	\\x9f02000000a0cb0000000000000000c200c400c4000090c40000c3	\\xb55729e54f71ad1a00000000000000000000000000000000
46	9223372036854775807	1898434896	\\xff410fe93d18e76f5003992eaf80ddfdd7b7	\\x9f02000000a0cb0000000000000000c200c400c4000090c40000c3	\\xb55729e54f71ad1a00000000000000000000000000000000
43	9223372036854775807	1936350406	\\xff4172050fca3c89801d8a5738cf3a8addb7	\\x	\\xb55729e54f71ad1a00000000000000000000000000000000
43	9223372036854775807	3632623552	\\x6a6f622d34332d63656534383265666135336532393063336239622d63383565633862393938326564326231336630352f233835303238373834333366373335383431653937363665373038626537393461	\\xc67ed17d71c4a28c6c19f85212fe2c98	\\x9300c4779301a46e6f6e659193a4656e756da09192c4639293c408062a2562b0c31081909194b26c65747465722d6c65747465722e6e6f7465ab4c65747465722e6e6f74658082a76361727269657293c4082fcc36b3e5db58c500c0af6964656d706f74656e63795f6b657993c40825d53533934d34be01c09090c0
41	1798936948722038	1826361272	\\x7e36623339393937347e66613439386231353061306362306363326534643335	\\xff00646174653662333939393734	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e646f756274a0808092a4736c6f74af6964656d706f74656e63795f6b657990c0
41	1798936948739123	2560133824	\\x7e36623339393937347e64663730366663646630346133643562643231353065	\\xff00646174653662333939393734	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e646f756274a0808092a4736c6f74af6964656d706f74656e63795f6b657990c0
48	1798936954138016	106956209	\\x6365303663306233356138383930333766636362336262316161366664343132	\\x28a7d3cdb04a509918d1dd1078a60a9b	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408df496bba07b953fd02c0af6964656d706f74656e63795f6b657993c408ff55aca35bf6b51c01c0909001
41	9223372036854775807	2940266803	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
41	1798936954381115	1318257598	\\xff415052140c2ef1a1ca01137a3a4998ce61	\\x	\\x000000000000000000000000000000000000000000000000
48	1798936954428851	4168427945	\\x7e36623339393937617e62306632346362326631373932396231333733653861	\\xff00646174653662333939393761	\\x9300c45e9301a46e6f6e659193a4656e756da09192c44a9293c408062a2562b0c31081909194bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64a0808092a6616d6f756e74af6964656d706f74656e63795f6b657990c0
50	1798936954535053	2390600641	\\x74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339	\\xff7765629dff3ee3aee3d1ac20202020	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408bbec316b033e6e9b01c0af6964656d706f74656e63795f6b657993c408d504a6a6992e240101c0909001
50	1798936954551735	2319477387	\\x74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865	\\x500c8db9904e03113aa9c25b4ea1357a	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408bbec316b033e6e9b01c0af6964656d706f74656e63795f6b657993c4083233837edd295f5901c0909002
51	1798936954569905	2202186803	\\x7e36623339393937617e64663136646637333730643538653731653762646561	\\xff00646174653662333939393761	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097ad61756374696f6e2d7363616e730000cb000000000000000081a772756e6e696e670191a772756e6e696e67c2
52	1798936954582816	113223527	\\x7e36623339393937617e61663939373633343837373130306639306132663038	\\xff00646174653662333939393761	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097b461756374696f6e2d7363616e732f7061757365640000cb000000000000000081a772756e6e696e670590c3
54	1798936954595409	2392500703	\\x7e36623339393937617e66363134343361333363303335393930353837303938	\\xff00646174653662333939393761	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
54	9223372036854775807	2074324449	\\xff4147c96a85803c62bab7e399d0ce5c2172	\\x	\\x60457908e9a8670200000000000000000000000000000000
51	1798936954615219	455466247	\\x7e36623339393937617e39633265623438646238376564656131363430636432	\\xff00646174653662333939393761	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c3cb0000000000000000c001
55	1798936954615219	226903950	\\x7e36623339393937617e37623663363065313761353863396130383365396132	\\xff00646174653662333939393761	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
51	1798936954623589	3006530132	\\x7e36623339393937617e32326533633464313366326333383930363466643438	\\xff00646174653662333939393761	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
57	1798936954626725	4223870394	\\x7e36623339393937617e32366539613832303564366666326534366665306432	\\xff00646174653662333939393761	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
55	9223372036854775807	2704693699	\\xff41b98d6eea42902800bf616690819345fd	\\x	\\x000000000000000000000000000000000000000000000000
51	1798936954632290	4216116441	\\x7e36623339393937617e30643265353932336332636533663263356130656438	\\xff00646174653662333939393761	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
58	1798936954633624	1896044758	\\x7e36623339393937617e63343939363533313231373331393536306438393537	\\xff00646174653662333939393761	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
51	1798936954638544	3993444694	\\x7e36623339393937617e65313234336136613531616164343061613937363932	\\xff00646174653662333939393761	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
57	9223372036854775807	3525395031	\\xff41d647cfc9d003e2d2e28f152907e5298c	\\x	\\x000000000000000000000000000000000000000000000000
59	1798936954641398	4094434602	\\x7e36623339393937617e64626236323934393665393938386135666531633238	\\xff00646174653662333939393761	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
51	1798936954646379	1167921516	\\x7e36623339393937617e63656561613636323866316663376137613763643531	\\xff00646174653662333939393761	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
58	9223372036854775807	1439937848	\\xff41f72853328b53ad24e57f930d42b7e44d	\\x	\\x000000000000000000000000000000000000000000000000
59	9223372036854775807	1687116408	\\xff41070cf10477c236daef527e0a579d793f	\\x	\\x000000000000000000000000000000000000000000000000
60	1798936954649808	3662284819	\\x7e36623339393937617e64626265666336373837303763373733393564323839	\\xff00646174653662333939393761	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
61	1798936954659600	2671067469	\\x7e36623339393937617e63626235386265323138386362643965353130393362	\\xff00646174653662333939393761	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b061756374696f6e2d6c6f742e6e6f7465a0808092a474657874af6964656d706f74656e63795f6b657990c0
52	1798936954663427	1880080374	\\x7e36623339393937617e64303335653732336463376361643138636238616533	\\xff00646174653662333939393761	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
62	1798936954666998	29545627	\\x7e36623339393937617e66386135363261306630336532626237346665333634	\\xff00646174653662333939393761	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
60	9223372036854775807	2317440182	\\xff41f208a37510bbc45b548ee0834616eb8a	\\x	\\x000000000000000000000000000000000000000000000000
63	1798936954676584	1597868202	\\x7e36623339393937617e32663430353362633535633130313234333365636162	\\xff00646174653662333939393761	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
64	1798936954682874	3375344642	\\x7e36623339393937617e66623866396635613936633135653866623234323034	\\xff00646174653662333939393761	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
63	9223372036854775807	2250194190	\\xff410c23fab6b8c74ab69f4f10368dded732	\\x	\\x000000000000000000000000000000000000000000000000
75	9223372036854775807	708051106	\\xff41b01cd346164a34772355d86b88c32577	\\x	\\x000000000000000000000000000000000000000000000000
61	1798936954686680	699470655	\\x7e36623339393937617e33313563323061623632623363636666303534393531	\\xff00646174653662333939393761	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
64	9223372036854775807	978275139	\\xff4193ffdb051e8a91fa80526941a4198581	\\x	\\x000000000000000000000000000000000000000000000000
61	9223372036854775807	2823463672	\\xff41aded5b0ac6302b4f1b3cea9d49fa753c	\\x	\\x000000000000000000000000000000000000000000000000
65	9223372036854775807	3438239581	\\x6a6f622d36322d39633738663764353763666264366435353833382f616e6e6f756e6365	\\xd4f6b9e81bc599a6d65a3590d69d3b5d	\\x9300c46f9301a46e6f6e659193a4656e756da09192c45b9293c408062a2562b0c31081909194b061756374696f6e2d6c6f742e6e6f7465a84c6f742e6e6f74658082a47465787493c4087df6f30e949a7ad400c0af6964656d706f74656e63795f6b657993c408e2eb970af94061de01c09090c0
62	9223372036854775807	2060059250	\\xff4104a83c2a7ae09d7d7b5612c96a0a1e6f	\\x	\\x000000000000000000000000000000000000000000000000
66	1798936962928264	2472724610	\\x6133323032323235343234393833376531336565366136656632346231633230	\\x8e24b528fd9b67b765144c26656782bf	\\x9300c46c9301a46e6f6e659193a4656e756da09192c4589293c408062a2562b0c31081909194b772656e74616c2d72656e7465722e737562736372696265b052656e7465722e7375627363726962658081af6964656d706f74656e63795f6b657993c4087f7fe43be35b065c01c09090c0
75	1798936962993724	1078873518	\\x7e36623339393938337e37623937396631333235393934626263656537386662	\\xff00646174653662333939393833	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
76	1798936963009246	3808449704	\\x7e36623339393938337e66643265353731663839666662343532343534333830	\\xff00646174653662333939393833	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
76	1798936963016398	1737216117	\\x7e36623339393938337e30313563353665653434646530346238616563363034	\\xff00646174653662333939393833	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
78	1798936963025829	1571826502	\\x7e36623339393938337e37666262666431623539626134643932316131383261	\\xff00646174653662333939393833	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
78	1798936963029194	2754459914	\\x7e36623339393938337e31306665353938346366373463633033663135323961	\\xff00646174653662333939393833	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
76	9223372036854775807	509272841	\\xff4172a3a4e3bcb75c92daa73c17d3448720	\\x9f03000500d93d6265666f726520697420776173206261636b2061742069747320776169743a20537475636b4572726f723a20746865207365636f6e64206465706c6f79cb41dace66635864dac200c400c40cff4a6b5a1fde48d992319b380090c40000c2	\\x000000000000000000000000000000000000000000000000
78	9223372036854775807	962445990	\\xff414b3aaa368737d97f4274b3026a1d93bb	\\x9f03000500d93d6265666f726520697420776173206261636b2061742069747320776169743a20537475636b4572726f723a20746865207365636f6e64206465706c6f79cb41dace666359f716c200c400c40cff4a984cbd3d14a913bd57330090c40000c2	\\x000000000000000000000000000000000000000000000000
88	1798936990405549	1141057246	\\x3466333935636334383936353766393931306564356366316232623466316665	\\xf8dff54016670da054cbc9696aaa61f8	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c4083ab2df7770998cf601c09090c0
89	1798936994998739	3265846044	\\x6431636432386165386637646237653032343462356138376163303166353865	\\x68a9185ca333a59cc1c70d3a46f5e8c8	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408a37921f12fd1551d01c09090c0
90	1798936995016602	1408882090	\\x7e36623339393961337e30356137326465623430366139396463623265653232	\\xff00646174653662333939396133	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
84	9223372036854775807	3118773715	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
87	9223372036854775807	831504523	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
88	9223372036854775807	2030125733	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
91	1798936995050867	2831061147	\\x7e36623339393961337e39396336333765313731353665626639393734393637	\\xff00646174653662333939396133	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
91	9223372036854775807	8352279	\\xff41af346887d69203163c26faf065c84385	\\x	\\x80cf9d6cfe9353d000000000000000000000000000000000
84	9223372036854775807	1522313893	\\xff41ddcf010fb3291384038e1bb9e5676581	\\x9f03030003bc706f7374706f6e65643a206974206c6f73742033206d656d62657273cb41dace6668c30801c300c400c40cff4a01f850404a384695de2e0090c40000c2	\\x0000000000000000000000000000000332960ff521b7c701
87	9223372036854775807	129253174	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f03020002bc706f7374706f6e65643a206974206c6f73742032206d656d62657273cb41dace6668c30f8fc300c400c40872656d696e6465720090c40c54ffeaf173099368416d98e900c2	\\x0000000000000000000000000000000232960ff521b7c701
88	9223372036854775807	3846135182	\\xff413a607fda941b4a40fe062ffe2da4dfa8	\\x9f04010001d9824d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f6a6f62273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dace6668c3154cc200c400c40cff4a1241678eed20aa86686b0090c40000c2	\\x0000000000000000000000000000000132960ff521b7c701
88	9223372036854775807	1080383230	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f04010001d9864d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f636f6d6d616e64273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dace6668c317c8c200c400c40872656d696e6465720090c40c5d07ef033916e4fb426c046800c2	\\x0000000000000000000000000000000132960ff521b7c701
93	1798936995068156	54238376	\\x7e36623339393961337e64623336663361396366616465393564656635343030	\\xff00646174653662333939396133	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
93	9223372036854775807	4260526964	\\xff41ecdcb9d6e46593943d540f087fec19e6	\\x9f03020200b5537475636b4572726f723a20617474656d70742032cb41dace6668c4a90fc200c400c40cff4a96c14a1956182da661a10090c40000c2	\\x000000000000000000000002000000000000000000000000
124	9223372036854775807	238615638	\\xff412b60213f68c9ab0ca63cd9c3de5d7097	\\x	\\x50ff6de9667df8d200000000000000000000000000000000
123	9223372036854775807	2113467671	\\xff52bc26718a73f5683c17ceabbd80fba2eb	\\x5be451a1717e4864ad16544be6873158	\\x9702aa53686f72744572726f72a96d697373696e673d3591aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c402910581ab66696e6765727072696e74c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c408570ea0e1073d7ea900c0a36b657993c4085f5ce351f9e87f9501c0a963616e5f737469636b93c4088cf14439d39ff01202c090
123	9223372036854775807	2845552676	\\x6a6f622d3132322d64313938316230373630643261303935313165352f637265646974	\\xdcab61f8b9ae38f4f15034282126ae07	\\x9300c46e9301a3696e749193a4656e756da09192c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c4084726fa77309377ce00c0a36b657993c408e58a2cd5d087a4f001c0a963616e5f737469636b93c4088cf14439d39ff01202c0909014
125	9223372036854775807	612105018	\\xff4103a73f9922dab0b8c3343af2ae30ded1	\\x	\\x50ff6de9667df8d200000000000000000000000000000000
122	9223372036854775807	1403112443	\\xff4101e314e0b37b00bed7a55b812c81e98f	\\x9f02000000a0cb0000000000000000c200c400c4000091ce7ff7c4a0c40000c2	\\x50ff6de9667df8d200000000000000000000000000000000
126	9223372036854775807	2373531226	\\xff417acd09dfd6ec5da3c8128899d7b6f23c	\\x9f03030300ac537475636b4572726f723a20cb41dace666db23a72c200c400c40cff45d9ea94e5d7641abaa6a70090c40000c2	\\x000000000000000000000003000000000000000000000000
85	9223372036854775807	3153088909	\\x6a6f622d38342d30316638353034303461333834363935646532652f6e6f7465	\\xc9fa31b87f61c1a25e6698cf15513522	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c40859ef0dd555c2cf1c00c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c408d2fd803c4aa6fc7e01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
94	9223372036854775807	776029863	\\x6a6f622d39312d62643164386261373431613031316233643138612f6e6f7465	\\x1b21d09d0ab033c67695b96d7d8f9e27	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408b1ea5c5e3bf8d87200c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4084cbac27d41c38eb301c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
97	1798936995076710	467729284	\\x7e36623339393961337e63633964623938666136663431396464376235636236	\\xff00646174653662333939396133	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
98	1798936995091668	573235941	\\x7e36623339393961337e64303863383938396633353362623265396664616638	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995096251	4283110238	\\x7e36623339393961337e38623632326464303732666637393830313338636535	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
97	9223372036854775807	4110969977	\\xff41a137f1421195de97e6fdcd3f458a3e1b	\\x9f03020200b5537475636b4572726f723a20617474656d70742032cb41dace6668c53eb9c200c400c40cff4a889ffe496bdd2eb5bc630090c40000c2	\\x000000000000000000000002000000000000000000000000
101	1798936995102995	930593367	\\x7e36623339393961337e61386632333631313165393339623731336235306438	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995105832	3813728068	\\x7e36623339393961337e65356136336262626266383362633435303731646161	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995107496	1118073531	\\x7e36623339393961337e38643165343166656131656532343762373066363462	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1798936995109355	486687953	\\x7e36623339393961337e31643166663735346362623835653566343838326166	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995111066	3163043053	\\x7e36623339393961337e34663936646239643737386430373139623039343934	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995112855	3027942805	\\x7e36623339393961337e38313235303035306432353234356663633638626130	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1798936995114693	439231258	\\x7e36623339393961337e37336665623237313466633535373838613833636535	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995116693	569786035	\\x7e36623339393961337e34653163633061313038643130373966666235303831	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995118806	1827458001	\\x7e36623339393961337e31346262323336326636636234353530653836326431	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1798936995120631	1003307926	\\x7e36623339393961337e36623532376633663030383332346433323566383464	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995122345	503792196	\\x7e36623339393961337e33653565303233306239323736613432323737353831	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995125327	3241412476	\\x7e36623339393961337e34333565376363353830306663663763393737663638	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1798936995127131	620790103	\\x7e36623339393961337e30363235353338323264653430646436353662356361	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995129053	4007452313	\\x7e36623339393961337e38653066326164643536623039646261663737623562	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798936995130816	1584155349	\\x7e36623339393961337e36323861643932343864393166313862656130666366	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1798936995133319	4232835518	\\x7e36623339393961337e33356263373965623832663565366663323062653263	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1798936995137529	1885662153	\\x7e36623339393961337e31646234663739613934386439616463643431383663	\\xff00646174653662333939396133	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d7368656c662e636c656172a0808091af6964656d706f74656e63795f6b657990c0
101	1798936995139569	3942994911	\\x7e36623339393961337e64633438383538663535333839646131333334636235	\\xff00646174653662333939396133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
104	1798936995170797	1490058215	\\x7e36623339393961337e32393534613133316363393264633434666231613964	\\xff00646174653662333939396133	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
104	1798936995176643	1788509196	\\x7e36623339393961337e63396430336361313834346163613134643365336563	\\xff00646174653662333939396133	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
104	1798936995182185	2147746598	\\x7e36623339393961337e63666530333663383239646130353430303264333933	\\xff00646174653662333939396133	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
104	1798936995184518	1263531500	\\x7e36623339393961337e36346431396337666263306665306366323934363736	\\xff00646174653662333939396133	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
104	1798936995186337	2636459933	\\x7e36623339393961337e32343632373139323866386233343034383230633731	\\xff00646174653662333939396133	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
104	1798936995188195	1598614164	\\x7e36623339393961337e34316135636637666334373635366531623064306434	\\xff00646174653662333939396133	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
104	1798936995189889	3457799063	\\x7e36623339393961337e39313633353834353766393961326337333564386235	\\xff00646174653662333939396133	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
104	1798936995191962	2808290952	\\x7e36623339393961337e62333631393138653739623262306635363937353130	\\xff00646174653662333939396133	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
104	1798936995193684	388307512	\\x7e36623339393961337e64643038383331363061313531663033613636666131	\\xff00646174653662333939396133	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
104	1798936995195638	444334871	\\x7e36623339393961337e66643165613466323939356133383433316331333162	\\xff00646174653662333939396133	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
108	1798936995204828	1326193530	\\x6f776e	\\xd3a1dce3a838ce7cf87fcd90672c116a	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
108	1798936995209917	446545253	\\x37	\\xd3a63dbed8d5e591d7cb17a2a5d247e8	\\x9300c4579301a3696e749193a4656e756da09192c4449293c408062a2562b0c31081909194b163616c6c732d636c65726b2e6f72646572ab436c65726b2e6f726465728081a66e756d62657293c4082fd45850d21b119800c0909002
109	1798936995219096	2516355513	\\x7e36623339393961337e32653464316336646231366639636162373036633337	\\xff00646174653662333939396133	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
109	9223372036854775807	271276466	\\xff410a31aed6132f9fe1bdb2ddda078f569b	\\x	\\x80cf9d6cfe9353d000000000000000000000000000000000
109	1798936995224314	3786727606	\\xff4463443d1cdd40407072edfe1cb80625bc	\\x8e873563cd1064a5e027c0f4c8d00f78	\\x9300c4079301a3616e799001
109	1798936995224314	157474484	\\x7e36623339393961337e31643937643661383135363834623264333832636135	\\xff00646174653662333939396133	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
109	9223372036854775807	3140978656	\\xff41a58df895761665e493216b0f403183f6	\\x	\\x80cf9d6cfe9353d000000000000000000000000000000000
109	1798936995228311	2838618548	\\x7e36623339393961337e64346136393461633031626630303962663861383835	\\xff00646174653662333939396133	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799002
109	1798936995230217	3796162622	\\x7e36623339393961337e39366163613832383561653936343265386630626564	\\xff00646174653662333939396133	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799003
90	9223372036854775807	545049128	\\xff41b43c17d5469b3f186fd8fdd17ce57bdb	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dace6668caf2d0c200c400c412ff4f0006641fa88f8b4700000000000000010090c40000c2	\\x000000000000000000000002000000000000000000000000
128	9223372036854775807	661837174	\\xff4124fecda4579ddda6039ce6a169d4a717	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dace666db34cdcc200c400c412ff4f0006641fa9bd63eb00000000000000040090c40000c2	\\x000000000000000000000003000000000000000000000000
131	9223372036854775807	2281683420	\\xff414038b1c1d752b2e6c912a5d829b94f4f	\\x9f03030300ac537475636b4572726f723a20cb41dace666db3dd37c200c400c412ff550006641fa9bd9e2400000000000000060090c40000c2	\\x000000000000000000000003000000000000000000000000
125	9223372036854775807	955135089	\\xff41843ab81d984cdfd46710d4a9150ed010	\\x9f03030300ac537475636b4572726f723a20cb41dace666db20499c200c400c40cff456c756f9a1b87efb696980090c40000c2	\\x000000000000000000000003000000000000000000000000
124	9223372036854775807	835794071	\\xff419ca28d07006aa547b1d9dc8a195137b1	\\x9f03030300ac537475636b4572726f723a20cb41dace666db19b44c200c400c40cff4563f7e4ff37b2c9dfc8190090c40000c2	\\x000000000000000000000003000000000000000000000000
128	9223372036854775807	2599080349	\\xff414eaaca55622e4b5b3da3a02ffbf84abd	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dace666db9bb3dc200c400c412ff4f0006641fa9bd63eb00000000000000010090c40000c2	\\x000000000000000000000003000000000000000000000000
\.

COPY stored_work.tenure_journal_reminders (stream, type, due_us, shard, kind, checksum, key, data) FROM stdin;
2	8151244448388726469	11798936922459581	3026895981	6560205910321110625	80458876	\\x72656d696e64	\\x92929101c0c0
5	8151244448388726469	11798936922497792	607552817	6560205910321110625	779653852	\\x72656d696e64	\\x92929102c0c0
5	8151244448388726469	1798936922519068	607552817	1095758099769593153	669856368	\\xff4a297e0f5b39639defc3cb	\\x93c4056175646974a57374657073c40190
9	8151244448388726469	11798936927061859	1810056261	7842023678847861194	96831149	\\x72656d696e64	\\x929291ccfac0c0
66	1771267937646906231	1830472962969564	1812594589	512139194675541362	2309232427	\\x666f726d6572	\\x9292a6666f726d6572c0cb417e133800000000
75	8421785309294047176	1798940573351425	2053629800	2875429051934914507	3912818878	\\xff4a3602c1f94c0ad679eb8c	\\x94c4036a6f62a577616974739194a3656e64c2cb41dace666355e492cb41dace69e755dfa0c40190
9	8151244448388726469	1798936927100163	1810056261	1095758099769593153	2411191899	\\xff4ade398885f8ebc4a9fa6a	\\x93c4056175646974a57374657073c40190
10	8151244448388726469	11798936929273348	1865031573	7842023678847861194	3830269721	\\x72656d696e64	\\x929291cd01c2c0c0
76	8421785309294047176	1798936973382777	633176447	4628048987771037834	1331867465	\\xff4a6b5a1fde48d992319b38	\\x94c4036a6f62a5776169747390c40190
78	8421785309294047176	1798936973408214	126574017	4628048987771037834	4285473905	\\xff4a984cbd3d14a913bd5733	\\x94c4036a6f62a5776169747390c40190
11	1653097064859489166	1798936929320767	874646130	8901761643061985061	2072408800	\\xff4a7fe7d0c18ad488115ee2	\\x93c4036a6f62a57374657073c40190
12	1653097064859489166	1798936929328851	2476152269	8154473444426291855	1324565556	\\x72656d696e646572	\\x9291c0c0
12	1653097064859489166	1798936929346689	2476152269	8154473444426291855	4174982420	\\xff42	\\x99ab576f726b65722e72696e67c408b6eae7f4635a31cdce6b39996191d9334e6f7465626f6f6b2e6e6f7465206f6e202f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f68616e646c6572c290c40872656d696e646572c400c400
88	6060878076564989852	1798936990405549	3377693930	6579086379260840403	218062129	\\x72656d696e646572	\\x9292a872656d696e646572c0c0
88	6060878076564989852	1798936990405549	3377693930	4871803520124507900	2187637505	\\xff4a1241678eed20aa86686b	\\x92c4036a6f62c40591a36a6f62
14	1653097064859489166	1799541729376248	2678318100	7340900118213846374	2137701984	\\xff4a9c835f8b6e1cc6a8e460	\\x94c407ff6661696c6564a66661696c6564a0c40891a66661696c6564
20	6118991916730684039	1798936929414704	3985764393	418704556070313640	2052928485	\\xff4f0006641fa4a690e90000000000000000	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a6657261736564c3c0
21	6118991916730684039	1798936929430348	3277656554	418704556070313640	3191338771	\\xff4f0006641fa4a6c33b0000000000000001	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a67265626f726ec3c0
89	6060878076564989852	11798936994998117	1838332372	5590617651790846972	3033540553	\\x6f6e6365	\\x9293a46f6e6365dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000c0c0
89	6060878076564989852	11798936994998237	1838332372	8681002713710703308	1359783877	\\x6576657279	\\x9293a56576657279c0c0cb4202a05f20000000
89	6060878076564989852	7273794600035151	1838332372	5590617651790846972	3690279224	\\x6174	\\x9393a26174c0c0c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
90	6060878076564989852	1798936995016602	1793578352	658315379051997561	733504688	\\xff4f0006641fa88f8b470000000000000001	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049302c3c0
90	6060878076564989852	1798936995016602	1793578352	658315379051997561	1738210101	\\xff4f0006641fa88f8b470000000000000002	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c40493f7c2c0
90	6060878076564989852	1798936995016602	1793578352	658315379051997561	432592816	\\xff4f0006641fa88f8b470000000000000003	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049303c2c0
91	6060878076564989852	1798936995050867	4225294584	3351024469965786782	2560622716	\\xff4abd1d8ba741a011b3d18a	\\x92c4036a6f62c4b792a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
32	1882804658230494396	1798940535164766	110226366	8885680594832430632	1297838927	\\xff4ab5fdc90efb0fc5cef697	\\x94c4036a6f62a577616974739194a57061757365c2cb41dace6659caec6acb41dace69ddca5b81c40190
34	1882804658230494396	1798936935178931	823753282	2146935262722390574	736453046	\\xff4ac27a0ee657d36f9e4622	\\x93c4036a6f62a57374657073c40190
84	6060878076564989852	1798937115050851	932159352	3351024469965786782	3254429725	\\xff4a01f850404a384695de2e	\\x92c4036a6f62c4c192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
30	1882804658230494396	101798936935178915	1759153582	278460392145352104	2328030414	\\xff5707e6bb667f6109ea4fcece19c712696f	\\x97c4036a6f62b4636c61696d732d636c61696d2e77616974696e67bd2f7368617264696e672f636c61696d732d636c61696d2f706172656e749302c0c2c40cff4af4b1c41a82891f61322ba56368696c64c400
87	6060878076564989852	1798937115050855	3425824623	8867117226753139868	3277387289	\\x72656d696e646572	\\x9291c0c0
31	1882804658230494396	1799023335184878	1032740943	6339794339473094029	3627314593	\\xff4af4b1c41a82891f61322b	\\x94c4036a6f62a577616974739194a56368696c64c2cb41dace6659cb2c3cc0c40190
93	6060878076564989852	1798940532679075	1021207972	535814105853063469	1561128103	\\xff4a96c14a1956182da661a1	\\x92c4036a6f62c40991a76661696c696e67
35	1882804658230494396	1799541735205797	2659951479	7657412352691857474	2391957447	\\xff4a5aba302849d6f05173eb	\\x94c404ff6a6f62a66661696c6564a57374657073c40190
30	1882804658230494396	1799023335207758	1759153582	2993042887667834904	384166658	\\xff4a1df01e9c949378d6f83d	\\x94c4036a6f62a577616974739194a8617070726f76616cc3cb41dace6659cd1daec0c40190
39	1882804658230494396	1798936935213442	2633156680	8079380621031606027	2434128024	\\xff42	\\x99ad436c61696d2e696e766f696365c40877debf0ef9346db2ce6b39996791d92e436c61696d2e6e6f7465206f6e202f7368617264696e672f636c61696d732d636c61696d2f626567756e2d6c6f67c293ae74656e7572652e6368616e676564c4329301009195a5636c617373b24368616e6765645b6c6973745b7374725d5dc09192a5737461746592a46c697374a373747280c4029190c400c410a6dca4d5ef0bc773f8668fca802aee0ac40f92a7696e766f696365a56f72646572
97	6060878076564989852	1798940254898779	4049942361	535814105853063469	578562052	\\xff4a889ffe496bdd2eb5bc63	\\x92c4036a6f62c40791a57370656e74
109	6060878076564989852	1798936995224314	2147319651	5440407918557450640	862645646	\\xff4a23936038a5b5a9b01ced	\\x92c4057175657565c40991a772756e6e696e67
43	7815896396040110425	1798936943636887	3651516835	8614982155587501148	539606104	\\xff4acee482efa53e290c3b9b	\\x94c4036a6f62a5776169747390c40190
109	6060878076564989852	101798936995230073	2147319651	3605212118407868245	2236888698	\\xff516fbe06ea66eed19832dcd77e58aa454d	\\x94c40571756575650002ccad
44	7815896396040110425	1798936943643672	424668491	8614982155587501148	3006447681	\\xff4a527bc7e36fae56e9431a	\\x94c4036a6f62a5776169747390c40190
46	7815896396040110425	1798936943646472	450549739	8614982155587501148	4294422842	\\xff4ac74c52270ffd6f6940bd	\\x94c4036a6f62a5776169747390c40190
41	3235728092565730194	1798936963582804	45520431	1570970005901775122	303260633	\\x7374617274	\\x9291c0cb4024000000000000
51	3235728092565730194	1798936964569329	593151892	1570970005901775122	1384188094	\\x7374617274	\\x9291c0cb4024000000000000
52	3235728092565730194	1798936964582432	2225394346	1570970005901775122	3804557925	\\x7374617274	\\x9291c0cb4024000000000000
120	9020087166027186593	7273794600000870	826006670	761621084834637549	3152833101	\\x6174	\\x9391a26174c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
54	804696994614097809	1798936954603849	3601361085	2002325512582347811	3235284989	\\xff4a15ceacd3ff6f84ab6248	\\x93c4036a6f62a57374657073c40190
120	9020087166027186593	1830301200000770	826006670	6816714181973691115	2618235336	\\x63726f6e	\\x9391a463726f6ec094cb41db460b84000000ad4575726f70652f4265726c696ea930203220312031202acb40ac200000000000
122	9020087166027186593	1798937014762710	30596567	5792679049030117067	1889710918	\\xff4ad1981b0760d2a09511e5	\\x92c40473616761c40691a473616761
55	804696994614097809	1798937554622803	1173336884	2002325512582347811	2752799507	\\xff4a2ba58d514b07667b2328	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dace665ea7ae18c0c40190
57	804696994614097809	1798937554630073	468174887	2002325512582347811	465846823	\\xff4a90566ec01acbbbc5c865	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dace665ea83736c0c40190
58	804696994614097809	1798937554636238	767867651	2002325512582347811	1101698763	\\xff4a77d03d410fa304662e48	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dace665ea8a7d8c0c40190
59	804696994614097809	1798937554646288	3646436640	2002325512582347811	2921512958	\\xff4a6e35902a59b3b8b63934	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dace665ea92a1ac0c40190
60	804696994614097809	1798937554657835	1186025115	8638093573036388988	417655926	\\xff4a4a5f4536b1151e61c73d	\\x94c4036a6f62a577616974739194d9237363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564c2cb41dace665eaa0b00c0c40190
63	804696994614097809	1798940554678707	3742343818	5237868938793345198	4135604396	\\xff4a92fbfe497ef887e2e963	\\x94c4036a6f62a577616974739194a5636c6f7365c2cb41dace665eab8d16cb41dace69e2ab6195c40190
64	804696994614097809	1799023354691294	1916933845	6326372840076684336	2499132085	\\xff4a63adebfaabe3feb6b74b	\\x94c4036a6f62a577616974739194a4736f6c64c3cb41dace665eac0e40cb41fb09e190000000c40190
61	804696994614097809	1799023354694988	1908379107	9102064508127763161	47945364	\\xff4ab64434a5df838e3565a1	\\x94c4036a6f62a577616974739194a5636c6f7365c3cb41dace665eac4fa9cb41fb09e190000000c40190
62	804696994614097809	1799023354743404	3664755631	5328674308816723983	15004853	\\xff4a9c78f7d57cfbd6d55838	\\x94c4036a6f62a577616974739194a4736f6c64c3cb41dace665eaf784bc0c40190
66	1771267937646906231	1835362800093284	1812594589	8509294814129607710	2011658151	\\x7374617274	\\x9392a57374617274c0c094cb41db595a7c000000aa417369612f546f6b796faa3020302032392032202acb40dfa40000000000
66	1771267937646906231	1830472962928113	1812594589	3019668129541821871	3058454574	\\x68616e646c6572	\\x9292a768616e646c6572c0cb417e133800000000
124	9020087166027186593	1798937014777030	271442091	5405052230813970533	3661720033	\\xff4563f7e4ff37b2c9dfc819	\\x94c404646f6e65a4646f6e65c4759401c45d9301009295a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728093a4656e756da876657273696f6e739192c41e9194a54e6f746564b3746865207374617465206f66204f666669636501c29091a4646f6e65ad617263686976652e6e6f746564c40691a4646f6e65
125	9020087166027186593	1798937014783776	2659951479	5405052230813970533	1977905047	\\xff456c756f9a1b87efb69698	\\x94c4066661696c6564a66661696c6564c44f9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107c40891a66661696c6564
126	9020087166027186593	1798937014786257	4193647559	5405052230813970533	1447884374	\\xff45d9ea94e5d7641abaa6a7	\\x94c40963616e63656c6c6564a963616e63656c6c6564c40c9300c4079301a3616e7990c0c40b91a963616e63656c6c6564
128	9020087166027186593	1798937014792146	1793578352	2407811713343587113	1987028686	\\xff4f0006641fa9bd63eb0000000000000001	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049302c0c3
128	9020087166027186593	1798937014793176	1793578352	2407811713343587113	2298515628	\\xff4f0006641fa9bd63eb0000000000000002	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049303c0c2
128	9020087166027186593	1798937014796989	1793578352	2407811713343587113	4166640766	\\xff4f0006641fa9bd63eb0000000000000004	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049302c0c3
128	9020087166027186593	1798937014799936	1793578352	2407811713343587113	3892395414	\\xff4f0006641fa9bd63eb0000000000000005	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049303c0c2
131	9020087166027186593	1798937014808926	4040408700	2407811713343587113	1061722540	\\xff550006641fa9bd9e240000000000000006	\\x93b42f7368617264696e672f74696c6c2f656d707479c44f9602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109c40493f7c0c2
133	9020087166027186593	1798937016811433	2824319936	2407811713343587113	352243820	\\xff4f0006641fa9dc35bd0000000000000007	\\x93b32f7368617264696e672f74696c6c2f6f6e63659304c0c2c4049308c0c2
\.

COPY stored_work.tenure_journal_snapshots (stream, seq, checksum, shape, data) FROM stdin;
115	3	2308208628	\\x72657461696e6564	\\x92c4669301009395a5636c617373b04368616e6765645b416d6f756e74735dc09192a57374617465018095a5636c617373a7416d6f756e7473c09192a7616d6f756e747392a46c697374a3696e748093a4656e756da09192c40e919301a7616d6f756e7473c4019090c406919193010203
\.

COPY stored_work.tenure_journal_streams (id, type, epoch, version, seq, erased, erased_by, entity_id) FROM stdin;
17	2625236485904278513	1798936929383280	0	0	0	0	\\x726573756c7473
9	8151244448388726469	1798936926989757	5	1	0	0	\\x6e6577
2	8151244448388726469	1798936922412009	2	1	0	0	\\x646f726d616e74
81	6812560287193208010	1798936973317329	0	0	0	0	\\x72
11	1653097064859489166	1798936929303235	9	2	0	0	\\x7374657073
4	1328490200656867984	1798936927107327	2	2	0	0	\\x6d61702f656e7469746965732f62696c6c696e672d74656e616e74
101	3462698540054181922	1798936995100319	8	1	0	0	\\x636c6561726564
13	1328490200656867984	1798936929325175	1	1	0	0	\\x656e7469746965732f62696c6c696e672d776f726b6572
16	6118991916730684039	1798936929365191	4	4	0	0	\\x7374657073
3	1328490200656867984	1798936927122292	4	4	0	0	\\x656e7469746965732f62696c6c696e672d74656e616e74
5	8151244448388726469	1798936927051742	9	2	0	0	\\x6d69677261746564
82	1328490200656867984	1798936973353888	1	1	0	0	\\x73656172636865732f656e7469746965732f72656e74616c2d62696b65
12	1653097064859489166	1798936929321098	2	1	0	0	\\x68616e646c6572
8	1328490200656867984	1798936922598585	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473
1	4281495794064714820	1798936926969148	1	0	0	0	\\x
7	1328490200656867984	1798936927270238	5	5	0	0	\\x70726f6a656374696f6e2f7461626c652e62696c6c696e675f74656e616e7473
10	8151244448388726469	1798936929270353	2	1	0	0	\\x6c617465
14	1653097064859489166	1798936929335193	5	1	0	0	\\x726573756c7473
97	6060878076564989852	1798936995074240	4	1	0	0	\\x7370656e74
6	8151244448388726469	1798936929303235	4	2	2	0	\\x657261736564
99	6291244048524675155	1798936995096681	0	0	0	0	\\x6661696c696e67
15	6118991916730684039	1798936929359698	3	3	0	0	\\x68616e646c6572
100	1328490200656867984	1798936995098264	1	1	0	0	\\x656e7469746965732f63616c6c732d7368656c66
102	6291244048524675155	1798936995100319	0	0	0	0	\\x7370656e74
98	3462698540054181922	1798936995084042	12	1	0	0	\\x66756c6c
25	1328490200656867984	1798936934772338	1	1	0	0	\\x6d61702f656e7469746965732f636c61696d732d706f6c696379
18	1328490200656867984	1798936929378026	1	1	0	0	\\x656e7469746965732f62696c6c696e672d6e6f7465626f6f6b
19	6118991916730684039	1798936929399285	2	2	0	0	\\x6461746564
106	1328490200656867984	1798936995177774	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d6469617279
26	1328490200656867984	1798936934886768	1	1	0	0	\\x73656172636865732f656e7469746965732f636c61696d732d706f6c696379
107	1328490200656867984	1798936995179797	1	1	0	0	\\x666565642f6e6577732f656e7469746965732f63616c6c732d6469617279
23	960225137990675555	1798936935061776	3	3	0	0	\\x70
32	1882804658230494396	1798936935151853	3	1	0	0	\\x736c656570696e67
84	6060878076564989852	1798936994985790	10	1	0	0	\\x706f7374706f6e65642d6a6f62
27	1882804658230494396	1798936935110926	2	2	0	0	\\x726f75746564
29	1328490200656867984	1798936935130586	1	1	0	0	\\x656e7469746965732f636c61696d732d636c61696d
137	1328490200656867984	1798937017825381	1	1	0	0	\\x666565642f6e6f7465732f656e7469746965732f6f6666696365
86	1328490200656867984	1798936981317661	1	1	0	0	\\x656e7469746965732f63616c6c732d636c65726b
20	6118991916730684039	1798936929420091	6	1	1	0	\\x657261736564
31	1882804658230494396	1798936935138811	7	1	0	0	\\x706172656e74
24	1328490200656867984	1798936935134554	3	3	0	0	\\x656e7469746965732f636c61696d732d706f6c696379
21	6118991916730684039	1798936929435004	7	2	1	0	\\x7265626f726e
22	6118991916730684039	1798936930540954	0	0	0	0	\\x68656972
103	1328490200656867984	1798936995101946	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d7368656c66
30	1882804658230494396	1798936935131945	10	1	0	0	\\x77616974696e67
135	9020087166027186593	1798937017817981	6	0	0	0	\\x66656564
109	6060878076564989852	1798936995214623	4	2	0	0	\\x7175657565
83	5180975036218959721	1798936996105900	1	1	0	0	\\x
28	1328490200656867984	1798936963306851	3	3	0	0	\\x686973746f7279
85	6060878076564989852	1798936990437804	1	1	0	0	\\x7769746e657373206f6620706f7374706f6e65642d6a6f62
136	8499593708331218226	1798937017820283	0	0	0	0	\\x66656564
104	1465777953338461795	1798936995159292	10	6	0	0	\\x64
105	1328490200656867984	1798936995175978	1	1	0	0	\\x656e7469746965732f63616c6c732d6469617279
108	6060878076564989852	1798936995200516	2	2	0	0	\\x7265636569707473
33	1328490200656867984	1798936935156377	1	1	0	0	\\x686973746f72792d77616c6b732f636c61696d732d706f6c696379
123	7219476626195983703	1798937014768185	2	1	0	0	\\x73616761
117	3662140319945989431	1798937014708442	2	1	1	1798937014661058	\\x676f6e65
119	9020087166027186593	1798937014751551	1	1	0	0	\\x7374617465
36	1882804658230494396	1798936935190908	1	1	0	0	\\x66616c6c6261636b2d6c6f67
34	1882804658230494396	1798936935163732	4	1	0	0	\\x66616c6c6261636b
87	6060878076564989852	1798936994985790	7	1	0	0	\\x706f7374706f6e65642d72656d696e646572
37	1882804658230494396	1798936935196201	1	1	0	0	\\x6661696c65642d6c6f67
35	1882804658230494396	1798936935178576	4	1	0	0	\\x6661696c6564
38	7553286514938625602	1798936935210055	0	0	0	0	\\x6661696c6564
39	1882804658230494396	1798936935211090	1	0	0	0	\\x626567756e
40	1882804658230494396	1798936935215105	1	1	0	0	\\x626567756e2d6c6f67
43	7815896396040110425	1798936943599000	9	2	0	0	\\x706f73746564
130	1328490200656867984	1798937014801534	1	1	0	0	\\x73696e676c65746f6e2f7661756c74
116	1328490200656867984	1798936997614521	2	2	0	0	\\x656e7469746965732f6d65746572
42	1328490200656867984	1798936943595800	1	1	0	0	\\x656e7469746965732f74656e7572652e6c696d697473
44	7815896396040110425	1798936943615386	5	1	0	0	\\x65787069726564
127	1328490200656867984	1798937014784567	1	1	0	0	\\x656e7469746965732f74696c6c
113	1328490200656867984	1798936997549017	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e706c61696e
120	9020087166027186593	1798937014755924	1	0	0	0	\\x7363686564756c6573
41	3235728092565730194	1798936954346575	12	7	0	0	\\x6c65747465722d636f757269657273
121	1328490200656867984	1798937014757322	1	1	0	0	\\x656e7469746965732f6f6666696365
112	7678830328460105303	1798936997481457	1	0	0	0	\\x
111	5921205386598708629	1798936997481457	3	2	0	0	\\x
122	9020087166027186593	1798937014760977	2	1	0	0	\\x73616761
118	1328490200656867984	1798937012663124	2	2	0	0	\\x70726f6a656374696f6e2f706c61696e
114	1328490200656867984	1798937012664111	2	2	0	0	\\x70726f6a656374696f6e2f73746f726564
115	3662140319945989431	1798936997590326	5	5	0	0	\\x6d
124	9020087166027186593	1798937015889209	6	0	0	0	\\x646f6e65
129	7219476626195983703	1798937015887367	1	1	0	0	\\x7061796565
131	9020087166027186593	1798937017674877	8	0	0	0	\\x72656675736564
128	9020087166027186593	1798937014789099	16	0	0	0	\\x6f7574626f78
125	9020087166027186593	1798937017802770	6	0	0	0	\\x6661696c6564
126	9020087166027186593	1798937015878669	5	0	0	0	\\x63616e63656c6c6564
132	7219476626195983703	1798937014806644	1	0	0	0	\\x656d707479
110	5329749118707119097	1798937017664483	1	1	0	0	\\x
45	1328490200656867984	1798936943625364	1	1	0	0	\\x656e7469746965732f6c65747465722d6c6574746572
54	804696994614097809	1798936954589954	2	1	0	0	\\x686f6c646572
47	1328490200656867984	1798936943638732	1	1	0	0	\\x6d61702f656e7469746965732f74656e7572652e6c696d697473
46	7815896396040110425	1798936943636535	3	1	0	0	\\x70617469656e74
68	135540189845862912	1798936962955258	1	1	0	0	\\x61
59	804696994614097809	1798936954638917	3	1	0	0	\\x6f74686572
69	1328490200656867984	1798936962962969	1	1	0	0	\\x656e7469746965732f72656e74616c2d72656e746572
56	1328490200656867984	1798936954614197	1	1	0	0	\\x656e7469746965732f61756374696f6e2d6c6f74
52	3235728092565730194	1798936954579198	2	3	0	0	\\x61756374696f6e2d7363616e732f706175736564
61	804696994614097809	1798936954655707	5	1	0	0	\\x666f6c6c6f77696e67
55	804696994614097809	1798936954603819	3	1	0	0	\\x6f6c646572
48	5735809406767404057	1798936954484660	4	4	0	0	\\x64
66	1771267937646906231	1798936973257659	2	1	0	0	\\x72
50	5735809406767404057	1798936954532616	2	2	0	0	\\x726f75746564
60	804696994614097809	1798936954646645	4	1	0	0	\\x706175736564
49	1328490200656867984	1798936954567513	2	2	0	0	\\x656e7469746965732f61756374696f6e2d6465706f736974
65	804696994614097809	1798936954691639	1	1	0	0	\\x726163652d6c6f67
74	135540189845862912	1798936962981701	1	1	0	0	\\x63
53	1328490200656867984	1798936954585756	1	1	0	0	\\x686973746f72792d77616c6b732f61756374696f6e2d6465706f736974
62	804696994614097809	1798936954664003	10	1	0	0	\\x72616365
57	804696994614097809	1798936954623696	3	1	0	0	\\x6e65776572
51	3235728092565730194	1798936954565261	6	7	0	0	\\x61756374696f6e2d7363616e73
58	804696994614097809	1798936954631150	3	1	0	0	\\x757267656e74
71	1328490200656867984	1798936973299453	4	4	0	0	\\x656e7469746965732f72656e74616c2d62696b65
88	6060878076564989852	1798936994985790	4	1	0	0	\\x7061726b6564
73	1328490200656867984	1798936973430041	3	3	0	0	\\x70726f6a656374696f6e2f7461626c652e72656e74616c5f62696b6573
63	804696994614097809	1798936954672440	3	1	0	0	\\x647565
70	135540189845862912	1798936962973779	1	1	0	0	\\x62
75	8421785309294047176	1798936973317329	6	1	0	0	\\x6c656674
64	804696994614097809	1798936954679571	3	1	0	0	\\x64697374616e74
76	8421785309294047176	1798936973361663	17	2	0	0	\\x657874656e646564
72	1328490200656867984	1798936962977762	1	1	0	0	\\x6d61702f656e7469746965732f72656e74616c2d62696b65
133	9020087166027186593	1798937016808893	1	0	0	0	\\x726570656174
67	7196671869894614605	1798936973257659	1	0	0	0	\\x
134	7219476626195983703	1798937016813452	1	1	0	0	\\x6f6e6365
93	6060878076564989852	1798936995059938	4	1	0	0	\\x6661696c696e67
77	1328490200656867984	1798936963008160	1	1	0	0	\\x656e7469746965732f72656e74616c2d72656e74616c
79	1328490200656867984	1798936963025726	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e7461626c652e72656e74616c5f62696b6573
90	6060878076564989852	1798936995007303	5	1	0	0	\\x6f7574626f78
80	1328490200656867984	1798936963318147	1	1	0	0	\\x686973746f72792d77616c6b732f72656e74616c2d62696b65
78	8421785309294047176	1798936973383715	17	2	0	0	\\x73686f7274656e6564
89	6060878076564989852	1798936994930267	1	1	0	0	\\x72656d696e64657273
91	6060878076564989852	1798936995042003	1	1	0	0	\\x6a6f62
92	1328490200656867984	1798936995050809	1	1	0	0	\\x73696e676c65746f6e2f63616c6c732d6c6564676572
95	6291244048524675155	1798936995059938	0	0	0	0	\\x706f7374706f6e65642d6a6f62
96	6291244048524675155	1798936995059938	0	0	0	0	\\x706f7374706f6e65642d72656d696e646572
94	6060878076564989852	1798936995059938	1	1	0	0	\\x7769746e657373206f66206a6f62
\.

COPY stored_work.tenure_journal_sweeps (type, floor, garbage, at_us, horizon, reached, newest, kept, held, supersedes) FROM stdin;
8151244448388726469	0	0	1798937014676410	3	1798937014672847	1798937014672847	4	0	t
1653097064859489166	0	0	1798937014682820	1798937014681854	1798937014681854	1798937014681854	3	0	t
6118991916730684039	0	0	1798937014684808	1798937014683903	1798937014683903	1798937014683903	4	0	t
960225137990675555	0	0	1798937014686827	1798937014685997	1798937014685997	1798937014685997	1	0	t
1882804658230494396	0	0	1798937014688616	1798937014687768	1798937014687768	1798937014687768	9	0	t
7815896396040110425	0	0	1798937014690492	1798937014689703	1798937014689703	1798937014689703	3	0	t
5735809406767404057	0	0	1798937014692321	1798937014691540	1798937014691540	1798937014691540	2	0	t
3235728092565730194	0	0	1798937014694474	1798937014693348	1798937014693348	1798937014693348	3	0	t
8421785309294047176	0	0	1798937014696867	1798937014695841	1798937014695841	1798937014695841	3	0	t
1465777953338461795	0	0	1798937014698633	1798937014697870	1798937014697870	1798937014697870	1	0	t
6060878076564989852	0	0	1798937014700870	1798937014699843	1798937014699843	1798937014699843	12	0	t
5921205386598708629	0	0	1798937014703164	1798937014702376	1798937014702376	1798937014702376	1	0	t
3662140319945989431	1798936997604573	0	1798937014704804	1798936997604575	1798936997604578	1798936997604578	3	0	f
\.

COPY stored_work.tenure_journal_types (id, cluster, type_name, "position") FROM stdin;
4281495794064714820	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473	0
1328490200656867984	\\x636f6d706174	\\x	0
2625236485904278513	\\x636f6d706174	\\x6661696c696e672f62696c6c696e672d776f726b6572	0
7553286514938625602	\\x636f6d706174	\\x6661696c696e672f636c61696d732d636c61696d	0
804696994614097809	\\x636f6d706174	\\x61756374696f6e2d6c6f74	0
1771267937646906231	\\x636f6d706174	\\x72656e74616c2d72656e746572	0
7196671869894614605	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e72656e74616c5f62696b6573	0
135540189845862912	\\x636f6d706174	\\x72656e74616c2d62696b65	1798936963043042
6812560287193208010	\\x636f6d706174	\\x6661696c696e672f72656e74616c2d72656e746572	0
5180975036218959721	\\x636f6d706174	\\x63616c6c732d6c6564676572	0
6291244048524675155	\\x636f6d706174	\\x6661696c696e672f63616c6c732d636c65726b	0
3462698540054181922	\\x636f6d706174	\\x63616c6c732d7368656c66	0
5329749118707119097	\\x636f6d706174	\\x7661756c74	0
7678830328460105303	\\x636f6d706174	\\x70726f6a656374696f6e2e73746f726564	0
8151244448388726469	\\x636f6d706174	\\x62696c6c696e672d74656e616e74	1798937014672847
1653097064859489166	\\x636f6d706174	\\x62696c6c696e672d776f726b6572	1798937014681854
6118991916730684039	\\x636f6d706174	\\x62696c6c696e672d6e6f7465626f6f6b	1798937014683903
960225137990675555	\\x636f6d706174	\\x636c61696d732d706f6c696379	1798937014685997
1882804658230494396	\\x636f6d706174	\\x636c61696d732d636c61696d	1798937014687768
7815896396040110425	\\x636f6d706174	\\x6c65747465722d6c6574746572	1798937014689703
5735809406767404057	\\x636f6d706174	\\x61756374696f6e2d6465706f736974	1798937014691540
3235728092565730194	\\x636f6d706174	\\x74656e7572652e6c696d697473	1798937014693348
8421785309294047176	\\x636f6d706174	\\x72656e74616c2d72656e74616c	1798937014695841
1465777953338461795	\\x636f6d706174	\\x63616c6c732d6469617279	1798937014697870
6060878076564989852	\\x636f6d706174	\\x63616c6c732d636c65726b	1798937014699843
5921205386598708629	\\x636f6d706174	\\x70726f6a656374696f6e2e706c61696e	1798937014702376
3662140319945989431	\\x636f6d706174	\\x6d65746572	1798936997604578
9020087166027186593	\\x636f6d706174	\\x6f6666696365	0
7219476626195983703	\\x636f6d706174	\\x74696c6c	0
8499593708331218226	\\x636f6d706174	\\x70726573656e63652f6f6666696365	0
\.

COPY stored_work.tenure_journal_values (stream, checksum, key, data) FROM stdin;
2	3924043964	\\x4d6b726567697374657265640000	\\x79537f1d443388c09101
2	3777735762	\\x4d7a	\\x95000118cf0006641fa43bd3e901
2	772746946	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	2690104638	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	3251436971	\\x53297e0f5b39639defc3cbfffffffe	\\x94a472656164c4649303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102ce6b39995a01
1	4005116333	\\x47	\\x99a8968112a59e149cd4d9e09c2a2ef7
9	2154190419	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccfa03
9	2703753960	\\x4d7a	\\x9500011acf0006641fa481adbd01
9	1835975315	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
9	1469433938	\\x53de398885f8ebc4a9fa6afffffffe	\\x94a472656164c4659303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccface6b39995f01
5	3082653464	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccc803
5	1112497142	\\x4d7a	\\x9506011a0000
5	1367188176	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
10	388037294	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92cd01c203
10	2516067519	\\x4d7a	\\x9500011bcf0006641fa4a47a5101
10	4081384155	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
11	1612023314	\\x537fe7d0c18ad488115ee2fffffffe	\\x94a9616e6e6f7461746564c502cd9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564ce6b39996101
11	3583462440	\\x537fe7d0c18ad488115ee2fffffffd	\\x94a76279206e616d65c4469401c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a76279206e616d65ad617263686976652e6e6f746564ce6b39996102
11	2957440566	\\x537fe7d0c18ad488115ee2fffffffc	\\x94a772656675736564c4559702aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107a56b6e6f776ece6b39996103
11	221265041	\\x537fe7d0c18ad488115ee2fffffffb	\\x94a463616c6cc4109205c40c9300c4079301a3616e799001ce6b39996104
11	61715283	\\x537fe7d0c18ad488115ee2fffffffa	\\x94c410c6f2b5d411736053f68c0473838ab0bac40c9300c4079301a3616e7990c0ce6b39996104
11	962937011	\\x537fe7d0c18ad488115ee2fffffff9	\\x94a6636f6d6d6974c4109205c40c9300c4079301a3616e7990c0ce6b39996105
11	3331719702	\\x537fe7d0c18ad488115ee2fffffff8	\\x94b4756e66696e697368656420e2869220696e6e6572c40c9300c4079301a3616e799005ce6b39996106
23	2675876057	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
23	3160859036	\\x5566bd19734d339822b4	\\x92b1636c61696d732d706f6c6963792e616464c4799301009295a5636c617373aa506f6c6963792e616464b1636c61696d732d706f6c6963792e6164649292a6616d6f756e74a3696e7492af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
23	2611346764	\\x5572fff99be05b093848	\\x9b00ff0100a6636c69656e74a0a0c42cbd19734d339822b49201d9203361373633663539633638323031333531376539376266396639613264316236c09193c4084d6b6c6173740000c0c40a79537f1d443388c0910100
23	3335902083	\\x4d6b6c6173740000	\\x79537f1d443388c09102
23	495138473	\\x4d7a	\\x950001120000
23	2995692902	\\x556644e8535f5f09b22f	\\x92ae74656e7572652e6368616e676564c5017f9301009795a5636c617373ae4368616e6765645b436f7665725dc09192a57374617465018095a5636c617373a5436f766572c09292a6616d6f756e74a3696e7492a77061727469657393a5756e696f6e02a46e6f6e658095a5636c617373a750617274696573c09292a6686f6c646572a3616e7992b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a53a6a736f6ea1329192a6686f6c64657292a5756e696f6e93a674616767656492a6506572736f6e0392a44669726d048093a4656e756da09192c41a929301a6616d6f756e74c401009301a770617274696573c401c090
23	1777175681	\\x5572fff99be05b07ae2c	\\x9b01000200a6636c69656e74a0a0c42cbd19734d339822b49202d9207e36623339393936367e38336139333935323862356263643238666337363033c4d144e8535f5f09b22f91920192c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c6465729193c4084d6b6c6173740000c40a79537f1d443388c09101c40a79537f1d443388c0910200
23	1478896698	\\x5578774fbaae1814d4b1f0421ade99372c0e	\\x01
23	1510141471	\\x5572fff99be05b03356f	\\x9b02000300a86f70657261746f72a93132372e302e302e31d9257265706169722074657374732e636f6d7061742e636c61696d735f6170703a646f75626c65c0c4d144e8535f5f09b22f91920392c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c6465729000
30	1061265522	\\x531df01e9c949378d6f83dfffffffe	\\x94c40773746172746572c4216a6f622d33312d66346231633431613832383931663631333232622f7374617274ce6b39996700
31	2358946593	\\x53f4b1c41a82891f61322bfffffffe	\\x94a57374617274c4109205c40c9300c4079301a3616e7990c0ce6b39996701
30	3178954978	\\x531df01e9c949378d6f83dfffffffd	\\x94a56669727374c4129300c4079301a3616e7990a673746f726564ce6b39996701
32	1357676523	\\x53b5fdc90efb0fc5cef697fffffffe	\\x94c40e7374617274206f66207061757365c41392cb41dace6659caec6acb41dace69ddca5b81ce6b39996700
31	2601433441	\\x53f4b1c41a82891f61322bfffffffd	\\x94c40e7374617274206f66206368696c64c40b92cb41dace6659cb2c3cc0ce6b39996701
30	2653938384	\\x531df01e9c949378d6f83dfffffffc	\\x94a6706173736564c4119300c4079301a3616e7990a56561726c79ce6b39996702
31	2787623939	\\x53f4b1c41a82891f61322bfffffffc	\\x94c41077617463686564206279206368696c64c409cb41dace6659cbaf2ace6b39996701
30	3693911689	\\x531df01e9c949378d6f83dfffffffb	\\x94c4107374617274206f662065787069726564c41392cb41dace6659cc16e9cb41dace6659ccb7aece6b39996702
35	433188321	\\x535aba302849d6f05173ebfffffffe	\\x94a56669727374c4129300c4079301a3616e7990a673746f726564ce6b39996701
34	2590541094	\\x53c27a0ee657d36f9e4622fffffffe	\\x94c4106661696c757265206f66206669727374c46f9401c391c465969292b574657374732e636f6d7061742e776f726b5f617070aa537475636b4572726f7292a86275696c74696e73a9457863657074696f6ead666972737420697320646f776e91c4199300c4079301a3616e7990ad666972737420697320646f776e90c0c391920001ce6b39996700
34	3081166858	\\x53c27a0ee657d36f9e4622fffffffd	\\x94a67365636f6e64c4109205c40c9300c4079301a3616e799001ce6b39996701
30	745859922	\\x531df01e9c949378d6f83dfffffffa	\\x94a765787069726564c40c9300c4079301a3616e7990c0ce6b39996703
30	3275126311	\\x531df01e9c949378d6f83dfffffff9	\\x94c4117374617274206f6620617070726f76616cc40b92cb41dace6659cd1daec0ce6b39996703
41	3310047008	\\x4d6b73686172650000000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000102
41	2910525509	\\x4d6b6e6578740000000080000000000000008000000000000002	\\x26178ebaf5da239591a0
41	2044845267	\\x4d7a	\\x950005cd01d50000
41	2634093729	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
41	3516293881	\\x4d6b7469636b657400003733363333393239653736623032313562313535346437636563393635653535000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203733363333393239653736623032313562313535346437636563393635653535cf1e20cbb647f31a0dbf2f7368617264696e672f6c65747465722d6c65747465722f70617469656e749302c0c2c40cff4ac74c52270ffd6f6940bdd921636f757269657220e28692206c696d6974206c65747465722d636f757269657273a00004cb41dace665be91bf0c2c20000
41	3499111873	\\x4d6b71756575650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9203733363333393239653736623032313562313535346437636563393635653535
41	105559201	\\x4d6b6167650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9203733363333393239653736623032313562313535346437636563393635653535
46	2092963072	\\x53c74c52270ffd6f6940bdfffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dace665be90d3dcb41dace665be90d4dcb41dace66f1e90d4dce6b39996f00
43	986791901	\\x53cee482efa53e290c3b9bfffffffd	\\x94c4086578706972792030c419979200ffa0a7636f7572696572c2cb4013fffc4a467e000001ce6b39997400
43	997086039	\\x53cee482efa53e290c3b9bfffffffc	\\x94a4706f7374c4109205c40c9300c4079301a3616e7990c0ce6b39997401
44	4000170935	\\x53527bc7e36fae56e9431afffffffd	\\x94c4086578706972792030c419979200ffa0a7636f7572696572c2cb4013fffbcad5eb800001ce6b39997400
43	2023019559	\\x53cee482efa53e290c3b9bfffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dace665be7759ecb41dace665be775b1cb0000000000000000ce6b39996f00
44	2001391351	\\x53527bc7e36fae56e9431afffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dace665be879dbcb41dace665be879ebcb0000000000000000ce6b39996f00
48	977247343	\\x55667a05434b241c6bc3	\\x92b361756374696f6e2d6465706f7369742e616464c4949301009295a5636c617373ab4465706f7369742e616464b361756374696f6e2d6465706f7369742e6164649392a6616d6f756e74a3696e7492a6736f75726365a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c422929300a6736f75726365c401a09300af6964656d706f74656e63795f6b6579c401c090
48	1965372748	\\x5572fff99be059e17370	\\x9b00ff01ffa6636c69656e74a0a0c42d7a05434b241c6bc39301a0d9206365303663306233356138383930333766636362336262316161366664343132c09000
48	2015866560	\\x55789beb28b2a1118e2db700724b7eed95c7	\\x01
48	2958162630	\\x55660e6c3558c0b5f213	\\x92ae74656e7572652e6368616e676564c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
48	2984506888	\\x5572fff99be059dbd4bb	\\x9b01ff02ffa86f70657261746f72a93132372e302e302e31d9277265706169722074657374732e636f6d7061742e61756374696f6e735f6170703a646f75626c65c0c40a0e6c3558c0b5f21391019000
48	2295417944	\\x55668c7b5fe4c3843204	\\x92bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64c4949301009295a5636c617373b74465706f7369742e6164645f68756e64726564666f6c64bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c649292a6616d6f756e74a3696e7492af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
48	3098632174	\\x5572fff99be059dba535	\\x9b02ff03ffa6636c69656e74a0a0c42c8c7b5fe4c38432049203d9207e36623339393937617e62306632346362326631373932396231333733653861c40a0e6c3558c0b5f21391029000
48	3346122722	\\x55785cd08819ce264a27c08a6d41e511d596	\\x9193cf00035d013b37e000cf0006641fa6245aca92bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64b74465706f7369742e6164645f68756e64726564666f6c64
48	3067489462	\\x5572fff99be059dad67e	\\x9b03ff04ffa86f70657261746f72a93132372e302e302e31b2726570616972206f66206120706572696f64c0c40c0e6c3558c0b5f21391cd012e9000
50	2639916681	\\x55667a05434b241c6bc3	\\x92b361756374696f6e2d6465706f7369742e616464c4949301009295a5636c617373ab4465706f7369742e616464b361756374696f6e2d6465706f7369742e6164649392a6616d6f756e74a3696e7492a6736f75726365a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c422929300a6736f75726365c401a09300af6964656d706f74656e63795f6b6579c401c090
50	3681192746	\\x5572fff99be059da05cc	\\x9b00ff01ffa6636c69656e74a0a0c4607a05434b241c6bc39301a56669727374d94e74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339c09000
50	748840600	\\x55660e6c3558c0b5f213	\\x92ae74656e7572652e6368616e676564c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
50	748618369	\\x5572fff99be059d9c56a	\\x9b01ff02ffa6636c69656e74a0a0c4607a05434b241c6bc39301a56669727374d94e74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865c40a0e6c3558c0b5f21391019000
51	4011032509	\\x4d6b7469636b657400003464636338616131313930383636623938623563646230346634306431336535000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203464636338616131313930383636623938623563646230346634306431336535cf15c3812513e6078abc2f7368617264696e672f61756374696f6e2d6c6f742f686f6c6465729302c0c2c40cff4a15ceacd3ff6f84ab6248bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0001cb41dace665ea72700c3c30000
51	4200013583	\\x4d6b6772616e74656400003464636338616131313930383636623938623563646230346634306431336535000080000000000000008000000000000000	\\x26178ebaf5da239591d9203464636338616131313930383636623938623563646230346634306431336535
51	3895585824	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
51	1080067599	\\x4d6b7469636b657400003866323031323061373363633932393530303836323839636530396234353366000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203866323031323061373363633932393530303836323839636530396234353366cf60607eb37e2326debb2f7368617264696e672f61756374696f6e2d6c6f742f6f6c6465729302c0c2c40cff4a2ba58d514b07667b2328bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0004cb41dace665ea7c44dc2c20000
51	3339322697	\\x4d6b71756575650000c3a46e6e000080000000000000008000000000000004	\\x26178ebaf5da239591d9203866323031323061373363633932393530303836323839636530396234353366
51	2783415743	\\x4d6b6167650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9203866323031323061373363633932393530303836323839636530396234353366
58	1389846369	\\x5377d03d410fa304662e48fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dace665ea8a7d8cb41dace665ea8a7f4cb41dace66f4a8a7f4ce6b39997a00
55	4261514469	\\x532ba58d514b07667b2328fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dace665ea7ae18cb41dace665ea7ae26cb41dace66f4a7ae26ce6b39997a00
51	128848245	\\x4d7a	\\x950012cd07e70000
51	1233150759	\\x4d6b7469636b657400003866333337353432393939353730653938396231633065646632376534626433000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203866333337353432393939353730653938396231633065646632376534626433cf5da201bfbe7858fbbb2f7368617264696e672f61756374696f6e2d6c6f742f6e657765729302c0c2c40cff4a90566ec01acbbbc5c865bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0006cb41dace665ea84af9c2c20000
51	2001885257	\\x4d6b71756575650000c3a46e6e000080000000000000008000000000000006	\\x26178ebaf5da239591d9203866333337353432393939353730653938396231633065646632376534626433
51	3494458020	\\x4d6b6167650000000080000000000000008000000000000006	\\x26178ebaf5da239591d9203866333337353432393939353730653938396231633065646632376534626433
57	2577720037	\\x5390566ec01acbbbc5c865fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dace665ea83736cb41dace665ea83747cb41dace66f4a83747ce6b39997a00
51	2425951955	\\x4d6b73686172650000c3a46e6e000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593010305
51	2583786565	\\x4d6b6e6578740000000080000000000000018000000000000005	\\x26178ebaf5da239591a4c3a46e6e
51	2057025620	\\x4d6b7469636b657400006663393932326365666564366164663462373366336331633433333938326564000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206663393932326365666564366164663462373366336331633433333938326564cf16fd59b03b73c94dbc2f7368617264696e672f61756374696f6e2d6c6f742f757267656e749302c0c2c40cff4a77d03d410fa304662e48bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0507cb41dace665ea8ba6dc2c20000
51	3992483600	\\x4d6b71756575650000c3a46e6e00007ffffffffffffffb8000000000000007	\\x26178ebaf5da239591d9206663393932326365666564366164663462373366336331633433333938326564
51	3584642197	\\x4d6b6167650000000080000000000000008000000000000007	\\x26178ebaf5da239591d9206663393932326365666564366164663462373366336331633433333938326564
51	892592865	\\x4d6b6e6578740000000080000000000000008000000000000009	\\x26178ebaf5da239591a3626f62
51	2857182917	\\x4d6b73686172650000626f62000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000109
51	1058729604	\\x4d6b7469636b657400003863316561343338663662346431383735313730623236623235613936326439000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203863316561343338663662346431383735313730623236623235613936326439cf678bcfaea9bd4a43bb2f7368617264696e672f61756374696f6e2d6c6f742f6f746865729302c0c2c40cff4a6e35902a59b3b8b63934bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a3626f620008cb41dace665ea93a95c2c20000
51	25481985	\\x4d6b71756575650000626f62000080000000000000008000000000000008	\\x26178ebaf5da239591d9203863316561343338663662346431383735313730623236623235613936326439
51	824614164	\\x4d6b6167650000000080000000000000008000000000000008	\\x26178ebaf5da239591d9203863316561343338663662346431383735313730623236623235613936326439
59	1996099823	\\x536e35902a59b3b8b63934fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dace665ea92a1acb41dace665ea92a26cb41dace66f4a92a26ce6b39997a00
52	49100970	\\x4d6b6e6578740000000080000000000000008000000000000002	\\x26178ebaf5da239591a0
52	2480030435	\\x4d6b73686172650000000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000102
52	2711820222	\\x4d6b7469636b657400003365303738636433663764613961643636626664383763623761643436353830000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203365303738636433663764613961643636626664383763623761643436353830cf26a78587db802c96bc2f7368617264696e672f61756374696f6e2d6c6f742f7061757365649302c0c2c40cff4a4a5f4536b1151e61c73dd9237363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564a00001cb41dace665eaa59ecc2c20000
52	2520062603	\\x4d6b71756575650000000080000000000000008000000000000001	\\x26178ebaf5da239591d9203365303738636433663764613961643636626664383763623761643436353830
52	3393854834	\\x4d6b6167650000000080000000000000008000000000000001	\\x26178ebaf5da239591d9203365303738636433663764613961643636626664383763623761643436353830
52	2739949250	\\x4d7a	\\x950005cd01d40000
52	1468476829	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
60	3333388161	\\x534a5f4536b1151e61c73dfffffffe	\\x94c42a717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564c41c93cb41dace665eaa0b00cb41dace665eaa0b10cb41dace66f4aa0b10ce6b39997a00
62	3940611605	\\x539c78f7d57cfbd6d55838fffffffe	\\x94c40e7374617274206f6620736c656570c41392cb41dace665eab1886cb41dace665eab9088ce6b39997a00
63	2684761861	\\x5392fbfe497ef887e2e963fffffffe	\\x94c40e7374617274206f6620636c6f7365c41392cb41dace665eab8d16cb41dace69e2ab6195ce6b39997a00
62	1831366305	\\x539c78f7d57cfbd6d55838fffffffd	\\x94a5736c656570c40c9300c4079301a3616e7990c0ce6b39997a01
64	2727564338	\\x5363adebfaabe3feb6b74bfffffffe	\\x94c40d7374617274206f6620736f6c64c41392cb41dace665eac0e40cb41fb09e190000000ce6b39997a00
61	2679240951	\\x53b64434a5df838e3565a1fffffffe	\\x94c40e7374617274206f6620636c6f7365c41392cb41dace665eac4fa9cb41fb09e190000000ce6b39997a00
62	3145560236	\\x539c78f7d57cfbd6d55838fffffffb	\\x94a473746570c40c9300c4079301a3616e7990c0ce6b39997a02
62	1584693173	\\x539c78f7d57cfbd6d55838fffffffa	\\x94a46c617374c40c9300c4079301a3616e7990c0ce6b39997a03
62	39618182	\\x539c78f7d57cfbd6d55838fffffffc	\\x94c4126661696c757265206f66206661696c757265c4619401c391c457969292b574657374732e636f6d7061742e776f726b5f617070aa537475636b4572726f7292a86275696c74696e73a9457863657074696f6ea66f757462696491c4129300c4079301a3616e7990a66f757462696490c0c391920101ce6b39997a01
62	2797479783	\\x539c78f7d57cfbd6d55838fffffff9	\\x94a8616e6e6f756e6365c4109205c40c9300c4079301a3616e7990c0ce6b39997a04
62	2441481956	\\x539c78f7d57cfbd6d55838fffffff8	\\x94c40d7374617274206f6620736f6c64c40b92cb41dace665eaf784bc0ce6b39997a04
68	3382662513	\\x4d6b776865656c730000	\\x79537f1d443388c09102
68	332382011	\\x4d7a	\\x95000114cf0006641fa6a677fa01
68	398122346	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
68	4015754812	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
68	3857900562	\\x5572fff99be0595972ae	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
70	2998378009	\\x4d6b776865656c730000	\\x79537f1d443388c09102
70	1243603475	\\x4d7a	\\x95000114cf0006641fa6a6c05301
70	1869371923	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
70	2032136036	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
70	2170258534	\\x5572fff99be05959362b	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
74	2920162757	\\x4d6b776865656c730000	\\x79537f1d443388c09102
74	107383039	\\x4d7a	\\x95000114cf0006641fa6a6df4501
74	3507760565	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
74	1467150334	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
74	2180843742	\\x5572fff99be0595919d1	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
67	2770812987	\\x47	\\xaa681fb383a1accb719664aa1783dd5d
75	2584216674	\\x533602c1f94c0ad679eb8cfffffffe	\\x94c4117374617274206f6620617070726f76616cc40b92cb41dace6660c05861c0ce6b39998300
76	1112845866	\\x536b5a1fde48d992319b38fffffffe	\\x94c40c7374617274206f6620656e64c41392cb41dace6660c1835acb41dace69e4bffaa9ce6b39998300
78	3812004073	\\x53984cbd3d14a913bd5733fffffffe	\\x94c40c7374617274206f6620656e64c41392cb41dace6660c217edcb41fb09e190000000ce6b39998300
76	328174769	\\x536b5a1fde48d992319b38fffffffd	\\x94c40d64656c6179206f6620ff656e64c409cb41fb09e190000000ce6b39998800
78	2016791107	\\x53984cbd3d14a913bd5733fffffffd	\\x94c40d64656c6179206f6620ff656e64c409cb41dace69e4bffadbce6b39998800
75	2692932731	\\x533602c1f94c0ad679eb8cfffffffd	\\x94c40c7374617274206f6620656e64c41392cb41dace666355e492cb41dace69e755dfa0ce6b39998d00
75	3709300099	\\x533602c1f94c0ad679eb8cfffffffc	\\x94c41264656c6179206f6620ff617070726f76616cc409cbfff0000000000000ce6b39998d00
83	3120134740	\\x496ed7a70b0952b09c3baab8a752576e64	\\x0006641fa88f8b470000000000000000
98	2617457961	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
98	682473065	\\x4d6b6100ffc3a90000ffffffffffffffff7a0000ffffffffffffffffffffffffffffffff	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a46c617374
101	2506235933	\\x4d7a	\\x950001440000
101	3301838322	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
98	2626616001	\\x4d6b610000800000000000000aff000000000000000000000000000000000003	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374656e
98	838199553	\\x4d6b610000800000000000000200ff000000000000000000000000000000000002	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374776f
98	2374677646	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
98	3643375561	\\x4d6b00000000000000000000000000000000000000000000000000000000	\\x3582da7d85d3eca69192af617263686976652e73616d706c6564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
98	4050211250	\\x4d7a	\\x950005cd01eb0000
101	1284771877	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
104	3791781358	\\x4d6b8000000000000001	\\xa13405ae9c53991491a161
104	1302550809	\\x4d66a13405ae9c539914	\\x9391a3696e74c2c4269301009195a5636c617373ac4368616e6765645b7374725dc09192a57374617465a373747280
104	2315972979	\\x4d6b8000000000000002	\\xa13405ae9c53991491a162
104	3536702968	\\x466e65777300690000000000000003	\\x0006641fa891dcfc0006641fa891dcfc93a0c4079301a373747290a163
104	4093716435	\\x4d6b8000000000000003	\\xa13405ae9c53991491a163
104	4069302174	\\x466e65777300690000000000000004	\\x0006641fa891dcfc0006641fa891dcfc93a0c4079301a373747290a164
104	4131951036	\\x4d6b8000000000000004	\\xa13405ae9c53991491a164
104	2420832698	\\x466e65777300690000000000000005	\\x0006641fa891dcfc0006641fa891dcfc93a0c4079301a373747290a165
104	4216302177	\\x23466e657773	\\x00000000000000050006641fa891dcfc
104	4006751601	\\x4d6b8000000000000005	\\xa13405ae9c53991491a165
104	2078607871	\\x4d7a	\\x950005690000
109	1221587441	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000000	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40791a57468697264
109	1647402546	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000001	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40891a6666f75727468
111	3458280347	\\x47	\\x6e43dbc649d08328f071c72a62294e18
112	1474430332	\\x47	\\x57921f8f9f739cac8c88cd17dcfc54ae
117	4036430176	\\x2343	\\x0006641fa9bb6fc3
129	975492934	\\x49e3693a465d8d3b7697aae2fdf61b6655	\\x0006641fa9bd63eb0000000000000000
110	3974617795	\\x49b66193c8d0ce7d76a55907d8928078ea	\\x0006641fa9bd63eb0000000000000003
132	3938224653	\\x4935c8a76207a28e62c5217dd856a57f42	\\x0006641fa9bd9e2400000000000000069602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109
134	3518200781	\\x4969873922847cb8eb8b0fe921dd53eeab	\\x0006641fa9dc35bd0000000000000007
135	4044016268	\\x466e6f746573006e616e6e	\\x
135	1877709321	\\x466e6f74657300690000000000000003	\\x0006641fa9eb9b7d0006641fa9eb9b7d93ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a163
135	847978851	\\x466e6f74657300690000000000000004	\\x0006641fa9eb9b7d0006641fa9eb9b7d93ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a164
135	1242875111	\\x466e6f74657300690000000000000005	\\x0006641fa9eb9b7d0006641fa9eb9b7d93ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a165
135	1046977847	\\x23466e6f746573	\\x00000000000000050006641fa9eb9b7d
\.

COPY stored_work.tenure_projections (cluster, name, origin, "position") FROM stdin;
compat	table.billing_tenants	billing-tenant in journal dcc1b55424b34b67ac4b155311a1f076	1798936927150393
compat	table.rental_bikes	rental-bike in journal dcc1b55424b34b67ac4b155311a1f076	1798936963043042
compat	stored	meter in journal dcc1b55424b34b67ac4b155311a1f076	1798936997604575
\.

COPY stored_work.tenure_projections_marks (cluster, name, entity_id, form, log, changes, has_moved) FROM stdin;
compat	table.billing_tenants	\\xff6175646974	[null, false]	0	0	f
compat	table.billing_tenants	\\x6e6577	4397c6697669d1cc	1798936926989757	1	f
compat	table.billing_tenants	\\x6d69677261746564	4397c6697669d1cc	0	9	f
compat	table.billing_tenants	\\x646f726d616e74	4397c6697669d1cc/12a4f56f8076c34b	1798936922412009	1	f
compat	table.billing_tenants	\\x657261736564	4397c6697669d1cc/12a4f56f8076c34b	1798936922505390	1	f
compat	table.billing_tenants	\\xff726576696577	["4397c6697669d1cc/12a4f56f8076c34b seal:marks:ab9aeeebd6a8600f seal:maps:19ff8973cb763ab4", null, true]	0	0	f
compat	table.rental_bikes	\\xff6175646974	[null, false]	0	0	f
compat	table.rental_bikes	\\x61	ec6acf815f35cc27	1798936962955258	1	f
compat	table.rental_bikes	\\x62	ec6acf815f35cc27	1798936962973779	1	f
compat	table.rental_bikes	\\x63	ec6acf815f35cc27	1798936962981701	1	f
compat	table.rental_bikes	\\xff726576696577	["ec6acf815f35cc27/8500b44ece5f36d8 seal:marks:90e87cfaedcbd83f seal:maps:65653b9fcd7a9e97", null, true]	0	0	f
\.

SELECT pg_catalog.setval('stored_work.tenure_journal_batches_id_seq', 176, true);

SELECT pg_catalog.setval('stored_work.tenure_journal_streams_id_seq', 137, true);

ALTER TABLE ONLY stored_work.billing_tenants_map
    ADD CONSTRAINT billing_tenants_map_pkey PRIMARY KEY (id, key);

ALTER TABLE ONLY stored_work.billing_tenants
    ADD CONSTRAINT billing_tenants_pkey PRIMARY KEY (id);

ALTER TABLE ONLY stored_work.rental_bikes_map
    ADD CONSTRAINT rental_bikes_map_pkey PRIMARY KEY (id, key);

ALTER TABLE ONLY stored_work.rental_bikes
    ADD CONSTRAINT rental_bikes_pkey PRIMARY KEY (id);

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

ALTER TABLE ONLY stored_work.tenure_projections_marks
    ADD CONSTRAINT tenure_projections_marks_pkey PRIMARY KEY (cluster, name, entity_id);

ALTER TABLE ONLY stored_work.tenure_projections
    ADD CONSTRAINT tenure_projections_pkey PRIMARY KEY (cluster, name);

CREATE INDEX tenure_journal_claims_at ON stored_work.tenure_journal_claims USING btree (epoch);

CREATE INDEX tenure_journal_erasures_at ON stored_work.tenure_journal_erasures USING btree (type, "position");

CREATE INDEX tenure_journal_holds_at ON stored_work.tenure_journal_holds USING btree (at_us);

CREATE INDEX tenure_journal_marks_pending ON stored_work.tenure_journal_marks USING btree (stream) WHERE is_pending;

CREATE INDEX tenure_journal_receipts_at ON stored_work.tenure_journal_receipts USING btree (at_us);

CREATE INDEX tenure_journal_reminders_due ON stored_work.tenure_journal_reminders USING btree (type, due_us, stream);
