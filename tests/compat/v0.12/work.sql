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
1328490200656867984	0	181	1	{139}	{1}	{1}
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
8151244448388726469	1799087170701640	9	1	{9}	{1}	{1}
8151244448388726469	1799087170701641	11	1	{5}	{2}	{2}
1328490200656867984	0	15	1	{7}	{3}	{3}
1328490200656867984	0	16	1	{7}	{4}	{4}
1328490200656867984	0	17	1	{7}	{5}	{5}
1328490200656867984	0	22	1	{13}	{1}	{1}
1328490200656867984	0	27	1	{18}	{1}	{1}
1328490200656867984	0	39	1	{24}	{1}	{1}
1328490200656867984	0	41	1	{25}	{1}	{1}
1328490200656867984	0	42	1	{26}	{1}	{1}
1328490200656867984	0	43	1	{24}	{2}	{2}
1328490200656867984	0	44	1	{27}	{1}	{1}
1328490200656867984	0	45	1	{28}	{1}	{1}
1328490200656867984	0	46	1	{24}	{3}	{3}
1328490200656867984	0	50	1	{30}	{1}	{1}
1653097064859489166	1799087461281329	21	1	{12}	{1}	{1}
1653097064859489166	1799087461281330	23	1	{14}	{1}	{1}
1653097064859489166	1799087461281331	29	1	{11}	{2}	{2}
6118991916730684039	1799087461313935	28	1	{16}	{3}	{3}
960225137990675555	1799087461329715	47	1	{23}	{3}	{3}
1882804658230494396	1799087461358829	49	1	{29}	{2}	{2}
1882804658230494396	1799087461358830	51	1	{31}	{1}	{1}
1882804658230494396	1799087461358831	52	1	{32}	{1}	{1}
1328490200656867984	0	60	1	{42}	{1}	{1}
1328490200656867984	0	64	1	{45}	{1}	{1}
1328490200656867984	0	67	1	{47}	{1}	{1}
1328490200656867984	0	73	1	{49}	{1}	{1}
1328490200656867984	0	74	1	{26}	{2}	{2}
1328490200656867984	0	75	1	{49}	{2}	{2}
1328490200656867984	0	76	1	{50}	{1}	{1}
804696994614097809	0	84	1	{54}	{1}	{1}
804696994614097809	0	86	1	{55}	{1}	{1}
1328490200656867984	0	87	1	{56}	{1}	{1}
804696994614097809	0	89	1	{57}	{1}	{1}
804696994614097809	0	91	1	{58}	{1}	{1}
804696994614097809	0	93	1	{59}	{1}	{1}
804696994614097809	0	95	1	{60}	{1}	{1}
804696994614097809	0	96	1	{61}	{1}	{1}
804696994614097809	0	98	1	{62}	{1}	{1}
804696994614097809	0	99	1	{63}	{1}	{1}
804696994614097809	0	100	1	{64}	{1}	{1}
804696994614097809	0	101	1	{65}	{1}	{1}
1771267937646906231	0	102	1	{66}	{1}	{1}
1328490200656867984	0	104	1	{69}	{1}	{1}
1882804658230494396	1799087461358832	53	1	{33}	{1}	{1}
1882804658230494396	1799087461358833	54	1	{34}	{1}	{1}
7815896396040110425	1799087461400188	63	1	{44}	{1}	{1}
7815896396040110425	1799087461400189	66	1	{46}	{1}	{1}
7815896396040110425	1799087461400190	69	1	{43}	{2}	{2}
5735809406767404057	1799087461421454	79	1	{48}	{4}	{4}
5735809406767404057	1799087461421456	81	1	{51}	{2}	{2}
3235728092565730194	1799087461508526	71	1	{41}	{7}	{7}
1328490200656867984	0	106	1	{71}	{1}	{1}
1328490200656867984	0	107	1	{72}	{1}	{1}
1328490200656867984	0	108	1	{26}	{3}	{3}
1328490200656867984	0	111	1	{75}	{1}	{1}
1328490200656867984	0	112	1	{71}	{2}	{2}
1328490200656867984	0	114	1	{77}	{1}	{1}
1328490200656867984	0	116	1	{79}	{1}	{1}
1328490200656867984	0	117	1	{80}	{1}	{1}
1328490200656867984	0	118	1	{71}	{3}	{3}
135540189845862912	1799087243509767	103	1	{68}	{1}	{1}
135540189845862912	1799087243509768	105	1	{70}	{1}	{1}
135540189845862912	1799087243509769	109	1	{73}	{1}	{1}
1328490200656867984	0	121	1	{75}	{2}	{2}
1328490200656867984	0	122	1	{71}	{4}	{4}
1328490200656867984	0	123	1	{82}	{1}	{1}
1328490200656867984	0	124	1	{75}	{3}	{3}
9158699437890953081	0	125	1	{83}	{1}	{1}
1328490200656867984	0	126	1	{84}	{1}	{1}
1328490200656867984	0	129	1	{88}	{1}	{1}
5180975036218959721	0	134	1	{85}	{1}	{1}
1328490200656867984	0	136	1	{94}	{1}	{1}
3462698540054181922	0	139	1	{101}	{1}	{1}
1328490200656867984	0	140	1	{103}	{1}	{1}
3462698540054181922	0	141	1	{104}	{1}	{1}
1328490200656867984	0	142	1	{105}	{1}	{1}
1328490200656867984	0	145	1	{107}	{1}	{1}
1328490200656867984	0	146	1	{108}	{1}	{1}
1328490200656867984	0	147	1	{109}	{1}	{1}
8421785309294047176	1799087461533732	110	1	{74}	{1}	{1}
6060878076564989852	1799087461565023	127	1	{86}	{1}	{1}
6060878076564989852	1799087461565024	128	1	{87}	{1}	{1}
6060878076564989852	1799087461565025	130	1	{89}	{1}	{1}
6060878076564989852	1799087461565026	131	1	{90}	{1}	{1}
6060878076564989852	1799087461565027	132	1	{91}	{1}	{1}
6060878076564989852	1799087461565028	133	1	{92}	{1}	{1}
1328490200656867984	0	157	1	{115}	{1}	{1}
1328490200656867984	0	158	1	{116}	{1}	{1}
1328490200656867984	0	161	1	{118}	{1}	{1}
3662140319945989431	1799087443483973	162	1	{117}	{3}	{3}
1328490200656867984	0	164	1	{120}	{1}	{1}
1328490200656867984	0	166	1	{118}	{2}	{2}
1328490200656867984	0	168	1	{115}	{2}	{2}
1328490200656867984	0	169	1	{120}	{2}	{2}
8151244448388726469	1799087461142751	18	1	{10}	{1}	{1}
6118991916730684039	1799087461313938	32	1	{19}	{2}	{2}
6118991916730684039	1799087461313940	34	1	{17}	{4}	{4}
6118991916730684039	1799087461313943	37	1	{21}	{2}	{2}
1882804658230494396	1799087461358834	55	1	{35}	{1}	{1}
1882804658230494396	1799087461358835	56	1	{36}	{1}	{1}
1882804658230494396	1799087461358836	57	1	{37}	{1}	{1}
1882804658230494396	1799087461358837	58	1	{40}	{1}	{1}
3235728092565730194	1799087461508535	94	1	{52}	{7}	{7}
3235728092565730194	1799087461508536	97	1	{53}	{3}	{3}
8421785309294047176	1799087461533735	119	1	{76}	{2}	{2}
8421785309294047176	1799087461533736	120	1	{78}	{2}	{2}
1465777953338461795	1799087461551279	151	1	{106}	{6}	{6}
6060878076564989852	1799087461565029	135	1	{93}	{1}	{1}
6060878076564989852	1799087461565031	137	2	{95,96}	{1,1}	{1,1}
6060878076564989852	1799087461565032	138	1	{97}	{1}	{1}
6060878076564989852	1799087461565034	153	1	{110}	{2}	{2}
6060878076564989852	1799087461565036	155	1	{111}	{2}	{2}
5921205386598708629	1799087461587857	167	1	{113}	{3}	{3}
3662140319945989431	1799087443483976	170	1	{117}	{4}	{4}
3662140319945989431	1799087443483977	171	1	{117}	{5}	{5}
9020087166027186593	0	172	1	{121}	{1}	{1}
1328490200656867984	0	173	1	{123}	{1}	{1}
7219476626195983703	0	174	1	{125}	{1}	{1}
9020087166027186593	0	175	1	{124}	{1}	{1}
1328490200656867984	0	176	1	{128}	{1}	{1}
7219476626195983703	0	177	1	{131}	{1}	{1}
5329749118707119097	0	178	1	{112}	{1}	{1}
1328490200656867984	0	179	1	{132}	{1}	{1}
7219476626195983703	0	180	1	{136}	{1}	{1}
\.

COPY stored_work.tenure_journal_claims (stream, epoch, ended, version) FROM stdin;
1	1799087162961688	0	0
2	1799087162961688	0	0
3	1799087163135506	0	0
4	1799087163146582	0	0
5	1799087163172934	0	0
6	1799087163203270	0	0
7	1799087163250919	0	0
8	1799087163296971	0	0
3	1799087163327638	1799087163135506	1
1	1799087170447539	1799087162961688	1
9	1799087170475782	0	0
5	1799087170548727	1799087163172934	5
3	1799087170639283	1799087163327638	2
4	1799087170656097	1799087163146582	1
7	1799087170660234	1799087163250919	1
3	1799087170672458	1799087170639283	3
7	1799087170712820	1799087170660234	2
7	1799087170751653	1799087170712820	3
7	1799087170818451	1799087170751653	4
10	1799087172812426	0	0
6	1799087172832920	1799087163203270	2
6	1799087172848544	1799087172832920	4
11	1799087172848544	0	0
12	1799087172862601	0	0
13	1799087172868519	0	0
14	1799087172872890	0	0
15	1799087172904356	0	0
16	1799087172913197	0	0
15	1799087172915986	1799087172904356	0
17	1799087172915986	0	0
18	1799087172924681	0	0
19	1799087172939907	0	0
20	1799087172948192	0	0
20	1799087172955852	1799087172948192	2
21	1799087172955852	0	0
22	1799087172968537	0	0
21	1799087172968537	1799087172955852	2
22	1799087173075161	1799087172968537	0
22	1799087173080619	1799087173075161	0
22	1799087174022079	1799087173080619	0
22	1799087174039660	1799087174022079	0
23	1799087181715086	0	0
24	1799087181946955	0	0
25	1799087182200550	0	0
26	1799087182368248	0	0
24	1799087182496364	1799087181946955	1
24	1799087182534204	1799087182496364	1
27	1799087182730864	0	0
24	1799087182764764	1799087182534204	2
28	1799087182784528	0	0
23	1799087183396443	1799087181715086	2
23	1799087183433805	1799087183396443	3
29	1799087183609785	0	0
30	1799087183668885	0	0
31	1799087183679414	0	0
32	1799087183694252	0	0
33	1799087183743749	0	0
34	1799087183767486	0	0
35	1799087183793698	0	0
36	1799087183841218	0	0
37	1799087183881790	0	0
38	1799087183915923	0	0
39	1799087183926528	0	0
38	1799087183935393	1799087183915923	0
40	1799087183946818	0	0
41	1799087194467694	0	0
42	1799087194574368	0	0
43	1799087194581902	0	0
44	1799087194613460	0	0
45	1799087194616369	0	0
46	1799087194662149	0	0
47	1799087194672922	0	0
48	1799087209954019	0	0
49	1799087210601776	0	0
26	1799087210648346	1799087182368248	1
41	1799087210730361	1799087194467694	8
49	1799087210809602	1799087210601776	1
50	1799087211500231	0	0
48	1799087211672386	1799087209954019	1
48	1799087211717824	1799087211672386	2
48	1799087212053302	1799087211717824	3
48	1799087212136374	1799087212053302	4
51	1799087212452482	0	0
52	1799087212613513	0	0
53	1799087212698429	0	0
54	1799087212783048	0	0
55	1799087212870027	0	0
56	1799087212931205	0	0
57	1799087212977075	0	0
58	1799087213026374	0	0
59	1799087213085197	0	0
60	1799087213148534	0	0
61	1799087213219911	0	0
62	1799087213253907	0	0
63	1799087213333313	0	0
64	1799087213394664	0	0
65	1799087213520674	0	0
66	1799087240209466	0	0
67	1799087240209466	0	0
68	1799087241208787	0	0
69	1799087241492674	0	0
26	1799087241583856	1799087210648346	2
70	1799087241590022	0	0
71	1799087241672757	0	0
72	1799087241775058	0	0
73	1799087241842016	0	0
74	1799087242310734	0	0
71	1799087242348920	1799087241672757	1
75	1799087242389793	0	0
76	1799087242543856	0	0
77	1799087242576695	0	0
78	1799087242898480	0	0
79	1799087243071116	0	0
80	1799087243307430	0	0
71	1799087243412872	1799087242348920	2
75	1799087253253624	1799087242389793	1
66	1799087254661842	1799087240209466	1
67	1799087254661842	1799087240209466	1
71	1799087255153275	1799087243412872	3
81	1799087255255347	0	0
74	1799087255255347	1799087242310734	3
76	1799087255544716	1799087242543856	7
82	1799087255565775	0	0
78	1799087255753712	1799087242898480	7
75	1799087256236543	1799087253253624	2
83	1799087308986375	0	0
84	1799087310402095	0	0
85	1799087359554707	0	0
86	1799087359554707	0	0
87	1799087360734962	0	0
88	1799087360875117	0	0
85	1799087389416518	1799087359554707	0
89	1799087389416518	0	0
86	1799087389681759	1799087359554707	1
87	1799087389898941	1799087360734962	1
85	1799087411341821	1799087389416518	0
90	1799087411341821	0	0
86	1799087411723825	1799087389681759	4
89	1799087411723825	1799087389416518	1
87	1799087412092152	1799087389898941	1
85	1799087435590610	1799087411341821	0
91	1799087435590610	0	0
86	1799087436173514	1799087411723825	7
89	1799087436173514	1799087411723825	4
90	1799087436173514	1799087411341821	1
92	1799087436306944	0	0
93	1799087436455499	0	0
94	1799087436551693	0	0
96	1799087436719207	0	0
95	1799087436719207	0	0
85	1799087436873987	1799087435590610	1
97	1799087437022604	0	0
98	1799087437047219	0	0
99	1799087437047219	0	0
100	1799087437091844	0	0
101	1799087437233843	0	0
102	1799087437452910	0	0
103	1799087437513641	0	0
104	1799087437532190	0	0
105	1799087437557790	0	0
106	1799087438078749	0	0
85	1799087438243839	1799087436873987	1
107	1799087438308193	0	0
108	1799087438333549	0	0
109	1799087438337973	0	0
110	1799087438578876	0	0
111	1799087438694074	0	0
85	1799087440204658	1799087438243839	1
112	1799087442528249	0	0
114	1799087442528249	0	0
113	1799087442528249	0	0
115	1799087443077665	0	0
116	1799087443130735	0	0
117	1799087443420355	0	0
118	1799087443473697	0	0
119	1799087443585750	0	0
120	1799087443685363	0	0
118	1799087443739606	1799087443473697	1
115	1799087459031922	1799087443077665	1
120	1799087459067961	1799087443685363	1
119	1799087461007373	1799087443585750	1
119	1799087461022067	1799087461007373	2
119	1799087461684579	1799087461022067	2
121	1799087462275465	0	0
122	1799087462325794	0	0
123	1799087462358568	0	0
124	1799087462378637	0	0
125	1799087462419548	0	0
126	1799087462419548	0	0
127	1799087462606594	0	0
128	1799087462656962	0	0
129	1799087462706041	0	0
126	1799087462733793	1799087462419548	2
130	1799087462801780	0	0
131	1799087462844335	0	0
127	1799087462862899	1799087462606594	2
129	1799087462889901	1799087462706041	1
132	1799087462992900	0	0
131	1799087463029603	1799087462844335	1
133	1799087463046903	0	0
134	1799087463077002	0	0
112	1799087463103909	1799087442528249	1
133	1799087463274617	1799087463046903	4
126	1799087463715698	1799087462733793	4
129	1799087463840019	1799087462889901	3
127	1799087463937813	1799087462862899	4
112	1799087464083149	1799087463103909	1
131	1799087464083149	1799087463029603	1
133	1799087464314657	1799087463274617	6
135	1799087465074405	0	0
136	1799087465111560	0	0
126	1799087465492601	1799087463715698	6
112	1799087465886404	1799087464083149	1
131	1799087465908165	1799087464083149	1
129	1799087465908165	1799087463840019	5
127	1799087466038773	1799087463937813	6
137	1799087466184624	0	0
138	1799087466213013	0	0
139	1799087466316709	0	0
133	1799087466497700	1799087464314657	8
\.

COPY stored_work.tenure_journal_erasures (stream, seq, type, "position") FROM stdin;
6	2	8151244448388726469	1799087461142750
20	1	6118991916730684039	1799087461313930
21	1	6118991916730684039	1799087461313931
119	1	3662140319945989431	1799087443483975
\.

COPY stored_work.tenure_journal_events (stream, seq, kind, checksum, data) FROM stdin;
2	1	1235147928798238711	3936559278	\\x919101
3	1	163620015970503917	589016620	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d7d
4	1	163620015970503917	20834174	\\x7b2234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
7	1	163620015970503917	1725433268	\\x7b22756964223a2031333735383839303031313631303838353338362c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
8	1	163620015970503917	2133187862	\\x7b227365616c3a6d61726b733a39613734666362323030623538333930223a205b226666222c20315d7d
3	2	163620015970503917	2383347924	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a32376638646263386134313165343966223a205b226666222c20315d7d
9	1	5657184847695845478	585949787	\\x9291ccfa03
3	3	163620015970503917	2491494182	\\x7b2230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a32376638646263386134313165343966223a205b226666222c20315d7d
5	2	8947925049047052359	3243362348	\\x9291ccc803
4	2	163620015970503917	1178945	\\x7b2264343037323262323836623837613663223a205b22366536353737222c20305d2c202234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
7	2	163620015970503917	373511766	\\x7b22756964223a20302c20226c6f7374223a20312c2022756e74696c223a20302c202272657472795f6174223a20302e307d
3	4	163620015970503917	1234354439	\\x7b2263313635323663326137353539623432223a205b2236643639363737323631373436353634222c20325d2c202230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a32376638646263386134313165343966223a205b226666222c20315d7d
7	3	163620015970503917	3811413526	\\x7b22756964223a2031363335373533353634363730333932353231342c20226c6f7374223a20312c2022756e74696c223a20313739393038373137303730313634312c202272657472795f6174223a20302e307d
7	4	163620015970503917	108308046	\\x7b22756964223a2031363335373533353634363730333932353231342c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
7	5	163620015970503917	3363775964	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
10	1	5657184847695845478	2036471578	\\x9291cd01c203
12	1	2522453973822713543	597256132	\\x9190
13	1	163620015970503917	3510986499	\\x7b2233623731376436616133616137363637223a205b2237333734363537303733222c20315d7d
14	1	2522453973822713543	585230163	\\x9190
18	1	163620015970503917	1178159932	\\x7b2233623731376436616133616137363637223a205b223638363136653634366336353732222c20315d7d
16	3	2522453973822713543	226231752	\\x9193a5696e6e6572a5696e6e6572a76f776e206b6579
11	2	2522453973822713543	3413511849	\\x9191a6636f6d6d6974
19	2	2522453973822713543	176882262	\\x9192a96175746f6d61746963a56b65796564
17	4	2522453973822713543	224107060	\\x9194a463616c6ca5696e6e6572a5696e6e6572a76f776e206b6579
21	2	2522453973822713543	4228997149	\\x9191ab7365636f6e64206c696665
24	1	163620015970503917	547363352	\\x7b227365616c3a636c61737365732d653631326637306463363831346265633a31336136646463633138643761343963223a205b226666222c20315d7d
25	1	163620015970503917	1603446424	\\x7b2234643735383431383536363232656261223a205b223730222c20305d7d
26	1	163620015970503917	2661122768	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e307d
24	2	163620015970503917	1876527186	\\x7b227365616c3a636c61737365732d653631326637306463363831346265633a31336136646463633138643761343963223a205b226666222c20315d2c20227365616c3a686973746f72793a34386535366564623833306438303664223a205b226666222c20315d7d
27	1	163620015970503917	749663868	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a34386535366564623833306438303664222c20313739393038373138323630373637362c20313739393030303738323630373637362c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
28	1	163620015970503917	3893254585	\\x7b2264757479223a2022636c61737365732d65363132663730646336383134626563222c20227365616c223a20227365616c3a636c61737365732d653631326637306463363831346265633a31336136646463633138643761343963227d
24	3	163620015970503917	2916268351	\\x7b2237363662366130626635643537633864223a205b223730222c20315d2c20227365616c3a636c61737365732d653631326637306463363831346265633a31336136646463633138643761343963223a205b226666222c20315d2c20227365616c3a686973746f72793a34386535366564623833306438303664223a205b226666222c20315d7d
23	3	7874694709447974187	3970600730	\\x91920692c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c646572
29	2	2522453973822713543	411934359	\\x9192a7627920c3a46e6ea76279204e6f6e65
30	1	163620015970503917	1086315101	\\x7b2233623731376436616133616137363637223a205b22373236663735373436353634222c20315d7d
31	1	2522453973822713543	4249323040	\\x9191a56561726c79
32	1	2522453973822713543	3897324429	\\x9190
33	1	2522453973822713543	4124885600	\\x9190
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
26	2	163620015970503917	1286557437	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e302c202261756374696f6e2d6465706f736974223a20333135333630303030302e307d
49	2	163620015970503917	657796054	\\x7b2265346437623363613739643562386365223a205b223634222c20315d2c20227365616c3a686973746f72793a356636383564646530663332646639223a205b226666222c20315d7d
50	1	163620015970503917	497609455	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a356636383564646530663332646639222c20313739393038373231303936313230312c20313739393030303831303936313230312c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
48	4	6581630609200806022	1220759690	\\x9105
51	2	6581630609200806022	3447807481	\\x9102
54	1	2522453973822713543	2255688312	\\x9190
55	1	2522453973822713543	2318680043	\\x9190
56	1	163620015970503917	4117823620	\\x7b2233623731376436616133616137363637223a205b22363836663663363436353732222c20315d7d
57	1	2522453973822713543	449962002	\\x9190
58	1	2522453973822713543	3273179797	\\x9190
59	1	2522453973822713543	2824109929	\\x9190
52	7	1895817130847260421	101108066	\\x91989305c0c0929301c0c0c29293c0c0c0c2010409cb41dacef91b3a1bf9cb41dacef91b3988da
60	1	2522453973822713543	1814896814	\\x9190
61	1	2522453973822713543	789111226	\\x9191b9323230302d30312d30315430303a30303a30302b30303a3030
53	3	1895817130847260421	3718719321	\\x91989305c0c09293c0c0c0c3929301c0c0c2000102cb0000000000000000cb0000000000000000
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
26	3	163620015970503917	1556340235	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e302c202261756374696f6e2d6465706f736974223a20333135333630303030302e302c202272656e74616c2d62696b65223a20333135333630303030302e307d
73	1	4570593704664825501	3455792265	\\x91919101
74	1	2750827676402982940	1208015098	\\x91a0
75	1	163620015970503917	1445837313	\\x7b22756964223a20383334373430303533393435373538393632342c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
71	2	163620015970503917	2150549799	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a39343338353465346232643163643432223a205b226666222c20315d7d
77	1	163620015970503917	304994766	\\x7b2237646136663638616562333963643934223a205b223663363536363734222c20315d7d
79	1	163620015970503917	3897075171	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a39343338353465346232643163643432222c20313739393038373234323635353037392c20313739393030303834323635353037392c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
80	1	163620015970503917	740952490	\\x7b227365616c3a6d61726b733a65616666306639323033356635333035223a205b226666222c20315d7d
71	3	163620015970503917	540892985	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a39343338353465346232643163643432223a205b226666222c20315d2c20227365616c3a6d6170733a62636263323531643733393264666430223a205b226666222c20315d7d
76	2	2750827676402982940	1295745244	\\x91b9323230302d30312d30315430303a30303a30302b30303a3030
78	2	2750827676402982940	3794036935	\\x91d920323032372d30312d30345431393a32373a32322e3431393333362b30303a3030
75	2	163620015970503917	2500146132	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
71	4	163620015970503917	3075747210	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a39343338353465346232643163643432223a205b226666222c20315d2c20227365616c3a6d6170733a62636263323531643733393264666430223a205b226666222c20315d2c20227365616c3a636c61737365732d666165393730333866636230653838623a39373735383939663039336539323439223a205b226666222c20315d7d
82	1	163620015970503917	679780674	\\x7b2264757479223a2022636c61737365732d66616539373033386663623065383862222c20227365616c223a20227365616c3a636c61737365732d666165393730333866636230653838623a39373735383939663039336539323439227d
75	3	163620015970503917	1139147761	\\x7b22756964223a20373238393238323339343031303235383430382c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
83	1	1587189963601968083	2673682103	\\x91c0
84	1	163620015970503917	108652340	\\x7b2236333066666438333635306666396334223a205b223633373236313733363836353634222c20315d7d
86	1	5309964915363708512	2926799607	\\x91929090
87	1	5309964915363708512	498443868	\\x91929192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
88	1	163620015970503917	2322780460	\\x7b2263326132646534666466626361663263223a205b223730366637333734373036663665363536343264366136663632222c20315d7d
89	1	5309964915363708512	1977907537	\\x91929090
90	1	5309964915363708512	1006415149	\\x91929090
91	1	5309964915363708512	219543614	\\x91929090
92	1	5309964915363708512	1032447905	\\x91929090
85	1	9177894670973780159	767915013	\\x9101
93	1	5309964915363708512	438863600	\\x91929090
94	1	163620015970503917	210031707	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
95	1	5309964915363708512	3147789097	\\x91929090
96	1	5309964915363708512	3994042842	\\x91929192a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
97	1	5309964915363708512	690630491	\\x91929090
101	1	1587189963601968083	2057244669	\\x91c0
103	1	163620015970503917	1811802777	\\x7b2236333066666438333635306666396334223a205b223636373536633663222c20315d7d
104	1	1587189963601968083	3444550472	\\x91c0
105	1	163620015970503917	3253090612	\\x7b2235333137336436303165663564613539223a205b223636373536633663222c20305d7d
107	1	163620015970503917	1277166604	\\x7b2233623731376436616133616137363637223a205b223634222c20315d7d
108	1	163620015970503917	652894419	\\x7b2261396266356661353364633230336239223a205b223634222c20305d7d
109	1	163620015970503917	2015951912	\\x7b2231353530373339343933373862626665223a205b223634222c20315d7d
106	6	2522453973822713543	549051909	\\x9195af312d36363434326166616161333164af322d36363434326166616161333164af332d36363434326166616161333164af342d36363434326166616161333164af352d36363434326166616161333164
110	2	5309964915363708512	936714549	\\x91929292a56b65796564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000092a76f726465722037c090
111	2	5309964915363708512	4052801296	\\x9192909193a56669727374a4646f6e6501
115	1	163620015970503917	543111980	\\x7b22756964223a2031343733393732333436363234383334383038382c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
116	1	163620015970503917	3852313792	\\x7b2232653730646437383965656534373063223a205b22222c20315d7d
118	1	163620015970503917	2592414486	\\x7b2232656563363530633365333039616636223a205b223664222c20315d7d
117	3	9177894670973780159	3709820529	\\x9103
120	1	163620015970503917	2457724257	\\x7b22756964223a2031343733393732333436363234383334383038382c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
118	2	163620015970503917	3561331288	\\x7b2231313465346161346632633132393934223a205b223664222c20305d2c202232656563363530633365333039616636223a205b223664222c20315d7d
113	3	6839045491422094988	2375990188	\\x9192d9316d6574657220696e206a6f75726e616c206236343366326230353736393435383262663362623261396563643163383533cf00066442affd1d46
115	2	163620015970503917	1643140606	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
120	2	163620015970503917	1633550266	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
117	4	9177894670973780159	3303266077	\\x9104
117	5	9177894670973780159	2868893386	\\x9105
121	1	1973645563259887776	1448541433	\\x9195dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090809080
123	1	163620015970503917	271440770	\\x7b2264373537303135623539643764333831223a205b2237333734363137343635222c20315d7d
125	1	9177894670973780159	564898235	\\x9114
124	1	1973645563259887776	4139899922	\\x9195c09192bc6a6f622d3132342d366464663533323339396661313436323966613792fb14809080
128	1	163620015970503917	1660779130	\\x7b2232656563363530633365333039616636223a205b223733363136373631222c20315d7d
131	1	9177894670973780159	644982059	\\x9101
112	1	9177894670973780159	3687295302	\\x9101
132	1	163620015970503917	3236340897	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
136	1	9177894670973780159	2158630509	\\x9108
139	1	163620015970503917	2960631108	\\x7b2238623264396265333739653437653339223a205b223636363536353634222c20315d7d
\.

COPY stored_work.tenure_journal_gaps (type, following, last, server) FROM stdin;
0	0	0	1799086905.749199 16385 16664 837
8151244448388726469	1799087170701639	3	1799086905.749199 16385 16664 876
960225137990675555	1799087182490580	0	1799086905.749199 16385 16664 968
5735809406767404057	1799087211524040	0	1799086905.749199 16385 16664 1068
135540189845862912	1799087243509766	0	1799086905.749199 16385 16664 1161
3662140319945989431	1799087443483970	0	1799086905.749199 16385 16664 1404
8151244448388726469	1799087461142749	1799087170701641	1799086905.749199 16385 16664 1404
1653097064859489166	1799087461281327	0	1799086905.749199 16385 16664 1404
6118991916730684039	1799087461313929	0	1799086905.749199 16385 16664 1404
960225137990675555	1799087461329714	1799087182490582	1799086905.749199 16385 16664 1404
1882804658230494396	1799087461358827	0	1799086905.749199 16385 16664 1404
7815896396040110425	1799087461400186	0	1799086905.749199 16385 16664 1404
5735809406767404057	1799087461421451	1799087211524041	1799086905.749199 16385 16664 1404
3235728092565730194	1799087461508519	0	1799086905.749199 16385 16664 1404
8421785309294047176	1799087461533731	0	1799086905.749199 16385 16664 1404
1465777953338461795	1799087461551273	0	1799086905.749199 16385 16664 1404
6060878076564989852	1799087461565022	0	1799086905.749199 16385 16664 1404
5921205386598708629	1799087461587854	0	1799086905.749199 16385 16664 1404
\.

COPY stored_work.tenure_journal_holds (stream, at_us, holder, key, holder_key) FROM stdin;
2	1799087163077247	2	\\xff415ccec374d29cda7243ca4adae7a5c1de	\\xff4a1e57e3a0639a3ef59b79
5	1799087163184227	5	\\xff41e4d70231e29db6f4b792da00e9a3c90d	\\xff4ae4f4e19414f7c8d8eaf2
6	1799087163209892	6	\\xff41578ad726ad6895b997b6c88ab96a7e25	\\xff4ac06b9ba79fbce96e95ce
9	1799087170568140	9	\\xff41d044e7c263c0d8e3918e4d6930742279	\\xff4a1a4f72ac26bd5d61a7fe
9	1799087170650290	9	\\xff41b90c963cd6316d941bf3f7b8a23942aa	\\xff4af26ecaf57757bfa28ba6
5	1799087170677535	5	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
5	1799087170686973	5	\\xff4181b3d2e4094c0caf1bd9f947fa1c0e9f	\\xff4aa55569af92688f799f84
10	1799087172819831	10	\\xff418167628c5dbb016555dffa58f4c25088	\\xff4a0e7c705ee3f94ac1f569
11	1799087172853021	11	\\xff4169df7187d6b83d8ab7013e9b6c3460dd	\\xff4a36934a1469d84c20cdc0
14	1799087172883584	14	\\xff41248117b0c805efc0b01e09302b508acc	\\xff4acfb1d28f7d7430e62245
14	1799087172883584	14	\\xff41b0fa53232b7f801503d9c48f2f5279d3	\\xff4af6249282227e758412de
12	1799087172890403	12	\\xff415f58d890c2e89d7979faa0041b5eed93	\\xff42
14	1799087172903618	14	\\xff4194206f825301cd18564c0012413945e1	\\xff4a59614ce8be87c2cc9557
17	1799087172919651	11	\\x6a6f622d31312d33363933346131343639643834633230636463302f63616c6c	\\xff4a36934a1469d84c20cdc0
11	1799087172935474	11	\\x6a6f622d31312d33363933346131343639643834633230636463302f636f6d6d6974	\\xff4a36934a1469d84c20cdc0
17	1799087172942904	11	\\x6a6f622d31312d33363933346131343639643834633230636463302d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\xff4a36934a1469d84c20cdc0
17	1799087172947107	11	\\x6a6f622d31312d33363933346131343639643834633230636463302d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\xff4a36934a1469d84c20cdc0
17	1799087172949087	11	\\x6a6f622d31312d33363933346131343639643834633230636463302d37353731343963306434396139613363363262362f6f776e	\\xff4a36934a1469d84c20cdc0
20	1799087173920174	20	\\xff4154f396dbc1dd21487f92a0451c5b3e24	\\xff4f000664429fdd10e00000000000000000
21	1799087174032478	21	\\xff4117133a2f45d6da0e60a2fbd1ac8597e8	\\xff4f000664429fdd2ecc0000000000000001
31	1799087183758984	32	\\x6a6f622d33322d64343264343261343833343363386364373064352f7374617274	\\xff4ad42d42a48343c8cd70d5
31	1799087183758984	32	\\xff440c83049ba417a621eeb3a08a6c915676	\\xff4ad42d42a48343c8cd70d5
33	1799087183787058	33	\\xff4154260a76cef5f3825575e962eb6cd7e8	\\xff4a10fb8dc6b504ca4661e9
34	1799087183787058	34	\\xff41bec70fed409fce690b9336ace1c066a2	\\xff4afa05cd46dcd271db9705
36	1799087183864078	34	\\x6a6f622d33342d66613035636434366463643237316462393730352f7365636f6e64	\\xff4afa05cd46dcd271db9705
32	1799087183864078	32	\\xff41d5b7058f18a7f0cb534ae7c377d65b81	\\xff4ad42d42a48343c8cd70d5
31	1799087183883366	31	\\xff4176a20060e55f5976bbf5210c6616d7f5	\\xff4a600f226b34af631d042b
37	1799087183888173	35	\\x6a6f622d33352d32373539346136663965393631363937313961302f6f776e	\\xff4a27594a6f9e96169719a0
35	1799087183912495	35	\\xff41749d3d292c1fbab8ed2a3a44153176a2	\\xff4a27594a6f9e96169719a0
39	1799087183936229	39	\\xff415f58d890c2e89d7979faa0041b5eed93	\\xff42
44	1799087195734428	44	\\xff41d0b29268ebc22b870dd12eab5f5eecae	\\xff4aec5766642674f27b338f
46	1799087195740218	46	\\xff414e62dc8cf806468110600c22619427e8	\\xff4a168928c2663ef1e9558a
43	1799087199606344	43	\\xff414d60ef25bcb8b9ea27f40739bd368d9d	\\xff4a5673917d9d6e154abcc5
43	1799087199621366	43	\\x6a6f622d34332d35363733393137643964366531353461626363352d63383565633862393938326564326231336630352f233835303238373834333366373335383431653937363665373038626537393461	\\xff4a5673917d9d6e154abcc5
41	1799087211464697	41	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
54	1799087212814350	54	\\xff41c26edba0353462d45ee48b0611709128	\\xff4a332a0f43be157233f07d
55	1799087213030062	55	\\xff41378d2a1da97e015c34fb647c89b49b5b	\\xff4a0cdbc25b89da14202e65
57	1799087213067430	57	\\xff415aee05d945424d1d09791663d41d2f06	\\xff4a0ddafb847e162e3bff87
58	1799087213149726	58	\\xff410bfa54ec05be1fafc65297c4b45e28c2	\\xff4ae04120ed9025ad0206c1
59	1799087213222323	59	\\xff413abff614db84f0f2d5012592c3329fef	\\xff4a7162204bfec3ced5f223
60	1799087213344723	60	\\xff41e416a7fa5af000b855c0d284b0dda051	\\xff4a4121dfb59d648b1ee9b6
63	1799087213452553	63	\\xff412e70a45c72d28f67aee87110e2cffb16	\\xff4aaaafbcf42faa07572a47
64	1799087213516952	64	\\xff41e5fa859813c12e28bbe44bbc5e76ea79	\\xff4a21c0c1fc288b700a9d58
61	1799087213545808	61	\\xff41242d50cdccbf48f024f2349376683d40	\\xff4a9de7a3f5b50ce31b903e
65	1799087213554945	62	\\x6a6f622d36322d61656561653565333730363664616561373532302f616e6e6f756e6365	\\xff4aaeeae5e37066daea7520
62	1799087213591557	62	\\xff41261f1e33a9e421748e934a855b81e891	\\xff4aaeeae5e37066daea7520
74	1799087255492999	74	\\xff41eaf9886a41a0f0f1738cf92b0e86b005	\\xff4a9a37248d3a0c7749b0c0
76	1799087260048171	76	\\xff41cc4dec0abe96b88da99f187d4e16fda2	\\xff4aba742b9b249d9cb63023
78	1799087260178119	78	\\xff413e2c69290aae7b031a7be2eee6cc5faa	\\xff4a46691464a05f3b783d3f
83	1799087310238739	83	\\xff4163c250d0b77e3df78d55811b4e5e9beb	\\xff4a974beaf59dcaee56e53d
87	1799087360877344	86	\\x6a6f622d38362d37323963653865633664373532373538326530392f6e6f7465	\\xff4a729ce8ec6d7527582e09
93	1799087436500272	93	\\xff415009bab18021d6a9d3baf35b0f64aa9b	\\xff4a40e442d69e926127f798
86	1799087436744149	86	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
89	1799087436744149	89	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
90	1799087436744149	90	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
96	1799087436866605	93	\\x6a6f622d39332d34306534343264363965393236313237663739382f6e6f7465	\\xff4a40e442d69e926127f798
86	1799087436938658	86	\\xff41ac7c71e94aa52c079a2587acbd9e455e	\\xff4a729ce8ec6d7527582e09
89	1799087436938658	89	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
90	1799087436938658	90	\\xff41549d0036a1dfcda35b15571d5e46d598	\\xff4aa827fe58b6c6c95fbe6f
90	1799087436938658	90	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
95	1799087437027929	95	\\xff410b22bb45120a0b6f6b92c3e64f1b07d5	\\xff4a5313b56d7c1cbf3f63f3
97	1799087437424007	97	\\xff414964e1d277b0b9b29cb0c09849757b4d	\\xff4aa70e98cf8b5d8cd4b531
111	1799087438746362	111	\\xff415fecd70ed60c5d47431342a05f3a002f	\\xff4a0643cfacfe37d846de16
111	1799087438798631	111	\\xff41b77f45798574485e4d1ca48c4fbd7a57	\\xff4acbaeb572f0d3d22afcf4
92	1799087439985834	92	\\xff41a7d3e30c8b4acb7222440746a6383868	\\xff4f00066442af8f9a000000000000000001
126	1799087462504538	126	\\xff41e0587ccc4dd82971fda78bff9d86456d	\\xff4a29c6e92acc1a4b80c258
125	1799087462504538	124	\\xff52cd2f385af899c6da372de8846a292d63	\\xff4a6ddf532399fa14629fa7
125	1799087462615477	124	\\x6a6f622d3132342d36646466353332333939666131343632396661372f637265646974	\\xff4a6ddf532399fa14629fa7
127	1799087462650981	127	\\xff41ecdbe562dd62629d65e2aff9e5cd24e4	\\xff4a79f6c0bbb32216123da9
124	1799087462671919	124	\\xff413df12401814583e0363a82c8801b42a9	\\xff4a6ddf532399fa14629fa7
126	1799087465041095	126	\\xff41613a1e409ff0e45caa95162073be5148	\\xff4529c6e92acc1a4b80c258
130	1799087465477626	130	\\xff41c6ebf4d7237be8708b51315489af6986	\\xff4f00066442b123e1740000000000000004
129	1799087465477626	129	\\xff4158804e3c1079c00768dd88b268dea50f	\\xff457d3ef0b14cd966c451aa
130	1799087465496452	130	\\xff419075ec455c38cc59c17566519e262285	\\xff4f00066442b123e1740000000000000001
127	1799087465594961	127	\\xff4159ed744dd2241eb778709e69c9ce77eb	\\xff4579f6c0bbb32216123da9
133	1799087466063786	133	\\xff416d62084115c1170b012ab661dba45628	\\xff5500066442b1279ef70000000000000006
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
1587189963601968083	\\x74656e7572652e6368616e676564	\\x9301009195a5636c617373ad4368616e6765645b4e6f6e655dc09192a57374617465a46e6f6e6580
6732818367741071622	\\x7363616e2d7363616e2e72656164	\\x9301009195a5636c617373a95363616e2e72656164ae7363616e2d7363616e2e726561649080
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
52	6	0	0	f	f
53	2	0	0	f	f
76	1	0	0	f	f
78	1	0	0	f	f
106	5	0	0	f	f
110	1	0	0	f	f
111	1	0	0	f	f
113	2	0	0	f	f
117	0	2	0	f	f
5	1	0	0	f	f
11	1	0	0	f	f
16	2	0	0	f	f
17	3	0	0	f	f
19	1	0	0	f	f
23	2	0	0	f	f
29	1	0	0	f	f
41	6	0	0	f	f
43	1	0	0	f	f
48	3	0	0	f	f
51	1	0	0	f	f
\.

COPY stored_work.tenure_journal_meta (one, journal_id) FROM stdin;
1	b643f2b057694582bf3bb2a9ecd1c853
\.

COPY stored_work.tenure_journal_readers (type, "position", name) FROM stdin;
8151244448388726469	3	\\x7461626c652e62696c6c696e675f74656e616e7473
9148222212672026426	1799087182490582	\\x353537383737346662616165313831346434623166303432316164653939333732633065
2847372906272394092	1799087211524041	\\x353537383962656232386232613131313865326462373030373234623765656439356337
135540189845862912	1799087243509769	\\x7461626c652e72656e74616c5f62696b6573
3662140319945989431	1799087443483974	\\x73746f726564
3662140319945989431	1799087443483974	\\x706c61696e
\.

COPY stored_work.tenure_journal_receipts (stream, at_us, checksum, key, digest, answer) FROM stdin;
2	1799087163077247	906569080	\\x7265676973746572	\\x9784018e19ab7e5ceb4e7c56c81e51ad	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909101
66	1799087241010645	2175655411	\\x3662626561383531333832383036356465343639393237373961333465643062	\\x23e2ec5cb34543137a920529f9c7ebf0	\\x9300c46c9301a46e6f6e659193a4656e756da09192c4589293c408062a2562b0c31081909194b772656e74616c2d72656e7465722e737562736372696265b052656e7465722e7375627363726962658081af6964656d706f74656e63795f6b657993c408738209096d1b98ce01c09090c0
2	9223372036854775807	3059999060	\\xff415ccec374d29cda7243ca4adae7a5c1de	\\x	\\xbef165915dbcad0a00000000000000000000000000000000
2	1799087163131215	2992079959	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909101
5	1799087163184227	3765107293	\\x7265676973746572	\\xfba20e453f6f03adb706521bba943f1e	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4080cfb45293c7cd73800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909102
5	9223372036854775807	3666472845	\\xff41e4d70231e29db6f4b792da00e9a3c90d	\\x	\\xbef165915dbcad0a00000000000000000000000000000000
5	1799087163196776	942783501	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102
6	1799087163209892	1898928369	\\x7265676973746572	\\x2454eeda1d144b3ae32aefe239af384a	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c40802f2c231361b6e3b00c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909103
6	9223372036854775807	787966004	\\xff41578ad726ad6895b997b6c88ab96a7e25	\\x	\\xbef165915dbcad0a00000000000000000000000000000000
6	1799087163219837	587388606	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909103
5	1799087163228464	2018799976	\\x7e36623362653433627e61316566366333396261333035366536386237306537	\\xff00646174653662336265343362	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
9	1799087170568140	2843112932	\\x7265676973746572	\\x0ac25906c44df0550157d860aa0acd6f	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408a75024e95bc9573600c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091ccfa
9	9223372036854775807	78956088	\\xff41d044e7c263c0d8e3918e4d6930742279	\\x	\\xe301a4013693b7de00000000000000000000000000000000
9	1799087170630648	3415885554	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccfa
9	1799087170650290	162191697	\\x7e36623362653434327e65666163623163623238663331326434643663623837	\\xff00646174653662336265343432	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
9	9223372036854775807	2196125505	\\xff41b90c963cd6316d941bf3f7b8a23942aa	\\x	\\xe301a4013693b7de00000000000000000000000000000000
5	9223372036854775807	3076758673	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
5	9223372036854775807	597757051	\\xff4181b3d2e4094c0caf1bd9f947fa1c0e9f	\\x9f02010001a0cb0000000000000000c200c400c40cff4aa55569af92688f799f840090c40000c2	\\xe301a4013693b7de0000000000000001bef165915dbcad0a
10	1799087172819831	1330462390	\\x7265676973746572	\\x1cc279093d6e15fb0a16ee1def3d2ce3	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4087f580c2ce39e1c5800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091cd01c2
10	9223372036854775807	2757718047	\\xff418167628c5dbb016555dffa58f4c25088	\\x	\\xe301a4013693b7de00000000000000000000000000000000
10	1799087172827754	3999560212	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091cd01c2
6	1799087172843020	2495332685	\\x7e36623362653434347e35646464346337323635383535353664663634383466	\\xff00646174653662336265343434	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b562696c6c696e672d74656e616e742e64656c657465a0808091af6964656d706f74656e63795f6b657990c0
6	1799087172843020	5335157	\\xff418e362b7cd3af2e5f40078dfb3f3d6564	\\x	\\x000000000000000000000000000000000000000000000000
11	1799087172853021	3619068516	\\x7e36623362653434347e61316435396461373534363432613530613264646133	\\xff00646174653662336265343434	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
11	9223372036854775807	3909609570	\\xff4169df7187d6b83d8ab7013e9b6c3460dd	\\x	\\xe301a4013693b7de00000000000000000000000000000000
12	1799087172868913	939107722	\\x7e36623362653434347e34323666623034333838316230663236626266313831	\\xff00646174653662336265343434	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
12	1799087172881031	3240030221	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f02000000a0cb0000000000000000c200c400c4000090c40ce61c255dc2ef68778fb98a1700c2	\\xe301a4013693b7de00000000000000000000000000000000
14	1799087172883584	1169115631	\\x7e36623362653434347e34346332336334323939643263333433353530326562	\\xff00646174653662336265343434	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
14	1799087172883584	1693326324	\\xff44ad5fb58fd3f0f05591aca795623bd385	\\xafcabc566b9508887970ae17c4cda543	\\x9602b14a6f6243616e63656c6c65644572726f72d921746865206a6f62202763616e63656c6c656427207761732063616e63656c6c656491b474656e7572652e6a6f622d63616e63656c6c6564c4209301009195a5636c617373b14a6f6243616e63656c6c65644572726f72c09080c40190
14	9223372036854775807	1851416286	\\xff41248117b0c805efc0b01e09302b508acc	\\x	\\xe301a4013693b7de00000000000000000000000000000000
14	9223372036854775807	4222843804	\\xff41b0fa53232b7f801503d9c48f2f5279d3	\\x	\\xe301a4013693b7de00000000000000000000000000000000
12	9223372036854775807	1643649482	\\xff415f58d890c2e89d7979faa0041b5eed93	\\x	\\xe301a4013693b7de00000000000000000000000000000000
14	1799087172903618	4019864598	\\xff441a93f121283437c448af3dc2b6c8da13	\\xafcabc566b9508887970ae17c4cda543	\\x9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564
14	1799087172903618	1901017156	\\xff440ebaa30997ac1814412fe6f4961c90e8	\\xafcabc566b9508887970ae17c4cda543	\\x9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107
14	1799087172903618	955860586	\\xff44954e48b7da65ab00b0759761060b2493	\\xafcabc566b9508887970ae17c4cda543	\\x9302aa537475636b4572726f72a8666f7220676f6f64
14	9223372036854775807	1150083623	\\xff4194206f825301cd18564c0012413945e1	\\x9f05000100b4537475636b4572726f723a20666f7220676f6f64cb41dacef911398e8ac200c400c40cff4a59614ce8be87c2cc95570090c40000c2	\\x000000000000000000000000000000000000000000000000
16	1799087172917203	3885637501	\\x68616e646c65722d63613038373932333134646333326138366363613662356233383237663064622f236463633131633739386232306236333735376434623435343262653334346334	\\x28e37103f1df68c924941a76acc60479	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a8ecb68bb108784e01c0909001
17	9223372036854775807	2357387275	\\x6a6f622d31312d33363933346131343639643834633230636463302f63616c6c	\\xea86b5006ef3963f1a96f844736f1bd2	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408be5ae97e6a88aab300c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4085746e3c5326cb2c601c0909001
16	1799087172922620	2224476639	\\x68616e646c65722d63613038373932333134646333326138366363613662356233383237663064622f236566333632656461623233333637633261656532653235353732396465386564	\\x2dc8bd2cccb90805d463e3b1679da404	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40807b03d897dfa746101c0909002
16	1799087172933629	3053539103	\\x68616e646c65722d63613038373932333134646333326138366363613662356233383237663064622f6f776e	\\x93a79bede741a0cf098056a893390564	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40864baf901015e1a2201c0909003
11	9223372036854775807	2790187306	\\x6a6f622d31312d33363933346131343639643834633230636463302f636f6d6d6974	\\x0ea68f89ed52b1d60f12d174f59d98d3	\\x9300c4759301a46e6f6e659193a4656e756da09192c4619293c408062a2562b0c31081909194b362696c6c696e672d776f726b65722e6e6f7465ab576f726b65722e6e6f74658082a47465787493c408b7de657ef59bb1a000c0af6964656d706f74656e63795f6b657993c40852b01cc0265a25c201c09090c0
19	1799087172941989	888598057	\\x7e36623362653434357e32353235643665356237383833333930303136333766	\\xff00646174653662336265343435	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
74	1799087242392171	1230730111	\\x7e36623362653438627e37626631373836316365353464326631653135386236	\\xff00646174653662336265343862	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
17	9223372036854775807	712836315	\\x6a6f622d31312d33363933346131343639643834633230636463302d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\x02fb6b13d71bec75b61d181e42bc15d6	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a5a4bcc189e52ee301c0909002
19	1799087172945898	4221354461	\\x6f776e	\\xca6d856f4c0bd847552dd10e1349b4b6	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c0909002
17	9223372036854775807	2174390606	\\x6a6f622d31312d33363933346131343639643834633230636463302d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\x73dbe6d9782f8954dd65ffe1eeb7d9ad	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408463e8d12505ad28701c0909003
17	9223372036854775807	1832862152	\\x6a6f622d31312d33363933346131343639643834633230636463302d37353731343963306434396139613363363262362f6f776e	\\x2574e2728a5ce4810a32fff6c4a5fc1a	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4085319491e4b64566601c0909004
20	1799087172949934	172433546	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
20	1799087172953181	1794007960	\\x64656c657465	\\xc5313e5e061a92445c1eae7e708c1a32656e6473	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c408bc632122ae2509a500c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
21	1799087172958397	234886480	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
21	1799087172960276	2221846024	\\x64656c657465	\\xa456f787f794223cb513777bb1ed84c8656e6473	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c40891114179311d36ed00c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
21	1799087172971762	1307146110	\\x7e36623362653434357e31636664626664366165656663363036383736383437	\\xff00646174653662336265343435	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
20	9223372036854775807	3610498610	\\xff4154f396dbc1dd21487f92a0451c5b3e24	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacef9113e4598c200c400c412ff4f000664429fdd10e000000000000000000090c40000c2	\\x000000000000000000000002000000000000000000000000
21	9223372036854775807	1536198203	\\xff4117133a2f45d6da0e60a2fbd1ac8597e8	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacef911451ae7c200c400c412ff4f000664429fdd2ecc00000000000000010090c40000c2	\\x000000000000000000000002000000000000000000000000
23	1799087182039293	3946813338	\\x6461383866333861303163373166303230306232376635666337656664333530	\\x3a76efe89a9ab78bcfd71f68458e3d30	\\x9300c4739301a3696e749193a4656e756da09192c4609293c408062a2562b0c31081909194b1636c61696d732d706f6c6963792e616464aa506f6c6963792e6164648082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c408ca86bf744a5df50401c0909001
23	1799087182227781	3303576406	\\x7e36623362653434657e33393331636166396531373365633133353039363163	\\xff00646174653662336265343465	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b1636c61696d732d706f6c6963792e616464a0808092a6616d6f756e74af6964656d706f74656e63795f6b65799003
29	1799087183620584	428035242	\\x74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339	\\xff7765629e301c2679ec65af20202020	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408c8a87ee7274ba55a00c0af6964656d706f74656e63795f6b657993c408d504a6a6992e240101c0909001
29	1799087183666799	2777190401	\\x74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865	\\xff776562d786cf79d7ca510a20202020	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408019de7905f90f13b00c0af6964656d706f74656e63795f6b657993c4083233837edd295f5901c0909002
31	1799087183685676	61896397	\\x7e36623362653434667e63626566356161623236623230343664663838353062	\\xff00646174653662336265343466	\\x9300c44d9301a3696e749193a4656e756da09192c43a9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465a0808092a474657874af6964656d706f74656e63795f6b65799001
32	1799087183712699	3591436999	\\x7e36623362653435307e32636164613664396137316636346139666531626632	\\xff00646174653662336265343530	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
33	1799087183758984	1522984770	\\x7e36623362653435307e61643834363063313866393332646133646433313334	\\xff00646174653662336265343530	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
31	9223372036854775807	1510937809	\\x6a6f622d33322d64343264343261343833343363386364373064352f7374617274	\\xc43fef2c450ae37b112ae37644e0382e	\\x9300c4629301a46e6f6e659193a4656e756da09192c44e9293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696eab436c61696d2e626567696e8081af6964656d706f74656e63795f6b657993c4086d8f9150f1c4bdec01c09090c0
31	9223372036854775807	4172966290	\\xff440c83049ba417a621eeb3a08a6c915676	\\x	\\x00066442a081eca0
34	1799087183787058	2473378591	\\x7e36623362653435307e36663736343435613164633633656437363466616162	\\xff00646174653662336265343530	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
33	9223372036854775807	1047256078	\\xff4154260a76cef5f3825575e962eb6cd7e8	\\x	\\x000000000000000000000000000000000000000000000000
34	9223372036854775807	2310082880	\\xff41bec70fed409fce690b9336ace1c066a2	\\x	\\xfa34e159abd9855500000000000000000000000000000000
35	1799087183818273	3038196007	\\x7e36623362653435307e37646366636233653831373736393366623233393831	\\xff00646174653662336265343530	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
36	9223372036854775807	655852505	\\x6a6f622d33342d66613035636434366463643237316462393730352f7365636f6e64	\\xd81e2e411d6fd15abf03c3d3b8671e9f	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408a1f5e31c25bee45900c0af6964656d706f74656e63795f6b657993c4087d6fbc454731e69101c0909001
32	9223372036854775807	1531443251	\\xff41d5b7058f18a7f0cb534ae7c377d65b81	\\x	\\x000000000000000000000000000000000000000000000000
31	9223372036854775807	3442618751	\\xff4176a20060e55f5976bbf5210c6616d7f5	\\x	\\x000000000000000000000000000000000000000000000000
37	9223372036854775807	3579935750	\\x6a6f622d33352d32373539346136663965393631363937313961302f6f776e	\\x76e6e0021b209ff507de2f8c539e2b42	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408af3e890deb5b124700c0af6964656d706f74656e63795f6b657993c4088e2fbc086d6c852e01c0909001
35	1799087183912495	3666269035	\\xff4450fc9375f9aa8f000963d08f05ee72e2	\\x41f63469ac0f1eb382ec5c7eff26874e	\\x9302aa537475636b4572726f72a7666f72206e6f77
35	9223372036854775807	2461743825	\\xff41749d3d292c1fbab8ed2a3a44153176a2	\\x9f05000100b3537475636b4572726f723a20666f72206e6f77cb41dacef913f9d228c200c400c40cff4a27594a6f9e96169719a00090c40000c2	\\x000000000000000000000000000000000000000000000000
39	9223372036854775807	2284099083	\\xff415f58d890c2e89d7979faa0041b5eed93	\\x	\\xfa34e159abd9855500000000000000000000000000000000
40	1799087183950661	3122737896	\\x68616e646c65722d66666436313531303662386336313963666539616234646236633665316264372f233662353838346639373361373739656166383133643538626462613464613239	\\x6f533a48cf49fab5a2a5084e25dcbec7	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408a5038c613a1ebbf700c0af6964656d706f74656e63795f6b657993c408f72e797c5d1cd37401c0909001
41	1799087194548330	2246086243	\\x7e36623362653435617e63356436626630316638326634363761336431656564	\\xff00646174653662336265343561	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097af6c65747465722d636f7572696572730000cb000000000000000081a772756e6e696e670590c3
43	1799087194589710	842001921	\\x7e36623362653435617e63396137383236346361616163653930346230353061	\\xff00646174653662336265343561	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
44	1799087194635601	2142729559	\\x7e36623362653435617e37313037383432323433626433653637663032316566	\\xff00646174653662336265343561	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
44	9223372036854775807	1630507829	\\xff41d0b29268ebc22b870dd12eab5f5eecae	\\x9f02000000a0cb0000000000000000c200c400c4000090c40000c3	\\x3b2deee2983bce6800000000000000000000000000000000
43	9223372036854775807	1456086655	\\xff414d60ef25bcb8b9ea27f40739bd368d9d	\\x	\\x3b2deee2983bce6800000000000000000000000000000000
41	1799087194635601	1549915726	\\x7e36623362653435617e35663233343763636637643337633236326333663765	\\xff00646174653662336265343561	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
41	1799087194670963	1807669290	\\x7e36623362653435617e33343938633637623836343333623937663534646437	\\xff00646174653662336265343561	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
46	1799087194673829	1238371751	\\x7e36623362653435617e66663761393539383466626136333330623931333437	\\xff00646174653662336265343561	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
76	1799087242652806	1161760315	\\x7e36623362653438627e61303832663537623133326632663133333964353962	\\xff00646174653662336265343862	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
41	1799087194700858	3835079692	\\x7e36623362653435617e30623364636233366364653439316437623336366634	\\xff00646174653662336265343561	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
46	9223372036854775807	410145448	\\xff414e62dc8cf806468110600c22619427e8	\\x9f02000000a0cb0000000000000000c200c400c4000090c40000c3	\\x3b2deee2983bce6800000000000000000000000000000000
43	9223372036854775807	169908592	\\x6a6f622d34332d35363733393137643964366531353461626363352d63383565633862393938326564326231336630352f233835303238373834333366373335383431653937363665373038626537393461	\\x56c75aa28083fd1f3733025853d5deee	\\x9300c4779301a46e6f6e659193a4656e756da09192c4639293c408062a2562b0c31081909194b26c65747465722d6c65747465722e6e6f7465ab4c65747465722e6e6f74658082a76361727269657293c4082fcc36b3e5db58c500c0af6964656d706f74656e63795f6b657993c408bf27d3bde1ec883701c09090c0
41	1799087199717966	3536613565	\\x7e36623362653435667e31393135623735306439363866373532646530356266	\\xff00646174653662336265343566	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e646f756274a0808092a4736c6f74af6964656d706f74656e63795f6b657990c0
41	1799087199757830	2913650346	\\x7e36623362653435667e36656464626534333337656463636631646336653639	\\xff00646174653662336265343566	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e646f756274a0808092a4736c6f74af6964656d706f74656e63795f6b657990c0
48	1799087210433874	3049802605	\\x6665613335303561373363313263323364656663353331656536303439333465	\\x1c9aae511d9eb217b383ef84d221eb66	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408df496bba07b953fd02c0af6964656d706f74656e63795f6b657993c408bf409c27c83ccb2601c0909001
41	9223372036854775807	2940266803	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
48	1799087211747393	1592814681	\\x7e36623362653436627e63616139613338366463333433393732356464666136	\\xff00646174653662336265343662	\\x9300c45e9301a46e6f6e659193a4656e756da09192c44a9293c408062a2562b0c31081909194bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64a0808092a6616d6f756e74af6964656d706f74656e63795f6b657990c0
51	1799087212463416	3750053406	\\x74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339	\\xff7765629dff3ee3aee3d1ac20202020	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408bbec316b033e6e9b01c0af6964656d706f74656e63795f6b657993c408d504a6a6992e240101c0909001
51	1799087212539813	3264515810	\\x74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865	\\x500c8db9904e03113aa9c25b4ea1357a	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408bbec316b033e6e9b01c0af6964656d706f74656e63795f6b657993c4083233837edd295f5901c0909002
52	1799087212660796	425351068	\\x7e36623362653436637e31393238313836336132393731386632626232366261	\\xff00646174653662336265343663	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097ad61756374696f6e2d7363616e730000cb000000000000000081a772756e6e696e670191a772756e6e696e67c2
53	1799087212717053	3827445194	\\x7e36623362653436637e34373432303130323162663461613537623132636332	\\xff00646174653662336265343663	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097b461756374696f6e2d7363616e732f7061757365640000cb000000000000000081a772756e6e696e670590c3
54	1799087212814350	3434757200	\\x7e36623362653436647e30623232313433636261633162333662613931393464	\\xff00646174653662336265343664	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
54	9223372036854775807	894735972	\\xff41c26edba0353462d45ee48b0611709128	\\x	\\x6b6e9997187c66fb00000000000000000000000000000000
52	1799087212919576	633099736	\\x7e36623362653436647e62346362336561316364646465636131326364313764	\\xff00646174653662336265343664	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c3cb0000000000000000c001
55	1799087212936781	2359200618	\\x7e36623362653436647e35346563373634643233306339656631306533376666	\\xff00646174653662336265343664	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
52	1799087212977732	2129832031	\\x7e36623362653436647e37386265343838626639643865353435373634306339	\\xff00646174653662336265343664	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
57	1799087212987808	1495843028	\\x7e36623362653436647e35313466623063656633343163646433626336323230	\\xff00646174653662336265343664	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
52	1799087213021984	237319290	\\x7e36623362653436647e63643135333430623166306138636537626662333665	\\xff00646174653662336265343664	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
55	9223372036854775807	2401771569	\\xff41378d2a1da97e015c34fb647c89b49b5b	\\x	\\x000000000000000000000000000000000000000000000000
58	1799087213049462	2548156661	\\x7e36623362653436647e64353861326139386364306631383939383664326431	\\xff00646174653662336265343664	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
57	9223372036854775807	3282815692	\\xff415aee05d945424d1d09791663d41d2f06	\\x	\\x000000000000000000000000000000000000000000000000
52	1799087213085803	3328018325	\\x7e36623362653436647e31626166633831343365326135666130306564313238	\\xff00646174653662336265343664	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
59	1799087213105120	3384229495	\\x7e36623362653436647e63303536396537393633373865646630353166396565	\\xff00646174653662336265343664	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
52	1799087213140726	3861668345	\\x7e36623362653436647e62346661373166386437656130373430646232343961	\\xff00646174653662336265343664	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
58	9223372036854775807	546899762	\\xff410bfa54ec05be1fafc65297c4b45e28c2	\\x	\\x000000000000000000000000000000000000000000000000
60	1799087213180562	1338709164	\\x7e36623362653436647e30656566643766386230383561326335343366313535	\\xff00646174653662336265343664	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
59	9223372036854775807	3967015140	\\xff413abff614db84f0f2d5012592c3329fef	\\x	\\x000000000000000000000000000000000000000000000000
61	1799087213226895	3705637471	\\x7e36623362653436647e62316261303935336162303939383364396662363233	\\xff00646174653662336265343664	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b061756374696f6e2d6c6f742e6e6f7465a0808092a474657874af6964656d706f74656e63795f6b657990c0
60	9223372036854775807	3125783855	\\xff41e416a7fa5af000b855c0d284b0dda051	\\x	\\x000000000000000000000000000000000000000000000000
41	1799087214579941	1318257598	\\xff415052140c2ef1a1ca01137a3a4998ce61	\\x	\\x000000000000000000000000000000000000000000000000
53	1799087213287143	1658729566	\\x7e36623362653436647e64346533656638613365313563323430393465376139	\\xff00646174653662336265343664	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
62	1799087213287143	1338119471	\\x7e36623362653436647e32366630306333636538376137333764383634633331	\\xff00646174653662336265343664	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
76	1799087242845774	1176565533	\\x7e36623362653438627e61323764326666356235653935356230343831646465	\\xff00646174653662336265343862	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
63	1799087213376297	883572695	\\x7e36623362653436647e63343966366363316137393432346664643732336331	\\xff00646174653662336265343664	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
64	1799087213452553	3365414443	\\x7e36623362653436647e31303934353730343461383265663765323366386638	\\xff00646174653662336265343664	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
78	1799087242956864	4264354292	\\x7e36623362653438637e61336233386132393865623465633766313566623438	\\xff00646174653662336265343863	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
63	9223372036854775807	69508013	\\xff412e70a45c72d28f67aee87110e2cffb16	\\x	\\x000000000000000000000000000000000000000000000000
61	1799087213483655	2081779226	\\x7e36623362653436647e63636165326338326265353931346538366365313036	\\xff00646174653662336265343664	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
78	1799087242991835	3108552120	\\x7e36623362653438637e35383865333832343035303963343566316663623362	\\xff00646174653662336265343863	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
64	9223372036854775807	995050893	\\xff41e5fa859813c12e28bbe44bbc5e76ea79	\\x	\\x000000000000000000000000000000000000000000000000
61	9223372036854775807	1424137016	\\xff41242d50cdccbf48f024f2349376683d40	\\x	\\x000000000000000000000000000000000000000000000000
65	9223372036854775807	1991701744	\\x6a6f622d36322d61656561653565333730363664616561373532302f616e6e6f756e6365	\\x542b0a018f4e3fc7885d5d47ae5e692d	\\x9300c46f9301a46e6f6e659193a4656e756da09192c45b9293c408062a2562b0c31081909194b061756374696f6e2d6c6f742e6e6f7465a84c6f742e6e6f74658082a47465787493c4087df6f30e949a7ad400c0af6964656d706f74656e63795f6b657993c408f2829d40f19d31b401c09090c0
76	1799087248064343	3047024944	\\x7e36623362653439317e34346337346637613339633733343139636431396338	\\xff00646174653662336265343931	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
62	9223372036854775807	528068006	\\xff41261f1e33a9e421748e934a855b81e891	\\x	\\x000000000000000000000000000000000000000000000000
78	1799087248147081	3705562870	\\x7e36623362653439317e31663234643034653061343838363164633737373164	\\xff00646174653662336265343931	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
74	1799087255492999	3678201034	\\x7e36623362653439377e32626465306364636531373262373231386532333732	\\xff00646174653662336265343937	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990a0
74	9223372036854775807	69359521	\\xff41eaf9886a41a0f0f1738cf92b0e86b005	\\x	\\x000000000000000000000000000000000000000000000000
76	1799087255743771	3475039728	\\x7e36623362653439377e39326164306261383463353630316165613730656663	\\xff00646174653662336265343937	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990b9323230302d30312d30315430303a30303a30302b30303a3030
78	1799087255859772	2222885575	\\x7e36623362653439387e32383930343738653564646337636136363939366334	\\xff00646174653662336265343938	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990d920323032372d30312d30345431393a32373a32322e3431393333362b30303a3030
76	9223372036854775807	2426677339	\\xff41cc4dec0abe96b88da99f187d4e16fda2	\\x9f03000500d93d6265666f726520697420776173206261636b2061742069747320776169743a20537475636b4572726f723a20746865207365636f6e64206465706c6f79cb41dacef925edd6a4c200c400c40cff4aba742b9b249d9cb630230090c40000c2	\\x000000000000000000000000000000000000000000000000
78	9223372036854775807	2648666526	\\xff413e2c69290aae7b031a7be2eee6cc5faa	\\x9f03000500d93d6265666f726520697420776173206261636b2061742069747320776169743a20537475636b4572726f723a20746865207365636f6e64206465706c6f79cb41dacef925f69ae2c200c400c40cff4a46691464a05f3b783d3f0090c40000c2	\\x000000000000000000000000000000000000000000000000
83	1799087310238739	3649656544	\\x3265396463316263656232666231366335333630303863623433663938616436	\\x9f3166b8059899a9a2c2ea6d8effbdbd	\\x9300c45e9301a46e6f6e659193a4656e756da09192c44a9293c408062a2562b0c31081909194af7363616e2d7363616e2e626567696eaa5363616e2e626567696e8081af6964656d706f74656e63795f6b657993c408234a2424ac71723301c09090c0
83	9223372036854775807	4252987461	\\xff4163c250d0b77e3df78d55811b4e5e9beb	\\x	\\x08c6ed092b827b9f00000000000000000000000000000000
86	1799087360580937	1398573394	\\x3562326563623963383938323031626337666232623764306337643435643361	\\x95e47273be6cae5438aaf32ce9ea5afc	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c40888a92cffdc27cc2101c09090c0
89	1799087389724109	1359783141	\\x6631613634643131653666633037333537323139396563303634393065336638	\\xf3765898787497f9bfb5dfe9d605b995	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c40838ee42fc3de4661501c09090c0
90	1799087411800567	1617627381	\\x3835613963323661656530626436656437633465646438623834333764303932	\\xa30f66c821cecb2a758885444042ae5b	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408357a8e6116c6a82701c09090c0
91	1799087436184897	2951929414	\\x6634303631653962353964333435393563343561643739393333353734623862	\\x202110c15d499948249d395eb082b680	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408146d077873aa9aac01c09090c0
92	1799087436325456	3707861125	\\x7e36623362653534637e38633133666539623564393865366462613033366537	\\xff00646174653662336265353463	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
93	1799087436500272	1840760899	\\x7e36623362653534647e38666361336234626539333737616539393137343430	\\xff00646174653662336265353464	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
93	9223372036854775807	1821986013	\\xff415009bab18021d6a9d3baf35b0f64aa9b	\\x	\\x07d2d0ec4342ef6200000000000000000000000000000000
86	9223372036854775807	3918808316	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
89	9223372036854775807	535344787	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
90	9223372036854775807	1385673003	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
95	1799087436866605	980614672	\\x7e36623362653534647e61353363643663623532313835623838346564666562	\\xff00646174653662336265353464	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
86	9223372036854775807	4173842781	\\xff41ac7c71e94aa52c079a2587acbd9e455e	\\x9f03030003bc706f7374706f6e65643a206974206c6f73742033206d656d62657273cb41dacef95337026ec300c400c40cff4a729ce8ec6d7527582e090090c40000c2	\\x00000000000000000000000000000003bc86666842b574c5
89	9223372036854775807	2467939166	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f03020002bc706f7374706f6e65643a206974206c6f73742032206d656d62657273cb41dacef95337097dc300c400c40872656d696e6465720090c40c4510b367380e2a0471be4bad00c2	\\x00000000000000000000000000000002bc86666842b574c5
95	9223372036854775807	2908704575	\\xff410b22bb45120a0b6f6b92c3e64f1b07d5	\\x9f03020200b5537475636b4572726f723a20617474656d70742032cb41dacef9533b5ff5c200c400c40cff4a5313b56d7c1cbf3f63f30090c40000c2	\\x000000000000000000000002000000000000000000000000
101	1799087437773775	4034337145	\\x7e36623362653534657e38653333316233386431343735306332313765363937	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1799087437803641	3984286645	\\x7e36623362653534657e63386361313662313330646630326232366461333430	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
104	1799087437813937	1538361293	\\x7e36623362653534657e64313339623964303733366564346662616230386464	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1799087437836217	1869154622	\\x7e36623362653534657e61316438363433316461356235613632346432343738	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
124	9223372036854775807	4044774573	\\xff413df12401814583e0363a82c8801b42a9	\\x9f02000000a0cb0000000000000000c200c400c4000091ce7af833bbc40000c2	\\xcc8e0465ed38e1b800000000000000000000000000000000
87	9223372036854775807	3315880268	\\x6a6f622d38362d37323963653865633664373532373538326530392f6e6f7465	\\xcbfadeb813a2bf3806a24c9d89a8fd85	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c40859ef0dd555c2cf1c00c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4085279a8094a4d366201c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
96	9223372036854775807	3305313311	\\x6a6f622d39332d34306534343264363965393236313237663739382f6e6f7465	\\x7d82ad1e67c0a65c6890a2e83e3904c3	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408b1ea5c5e3bf8d87200c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c40822e311c44685c26501c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
90	9223372036854775807	2777061384	\\xff41549d0036a1dfcda35b15571d5e46d598	\\x9f04010001d9824d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f6a6f62273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dacef953370e79c200c400c40cff4aa827fe58b6c6c95fbe6f0090c40000c2	\\x00000000000000000000000000000001bc86666842b574c5
90	9223372036854775807	994242696	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f04010001d9864d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f636f6d6d616e64273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dacef9533710fcc200c400c40872656d696e6465720090c40c02f90dae03d9fb7b5bd2b1b800c2	\\x00000000000000000000000000000001bc86666842b574c5
97	1799087437077239	2201498848	\\x7e36623362653534647e30383535336164373433653234653036353962636661	\\xff00646174653662336265353464	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
101	1799087437388866	1050363178	\\x7e36623362653534647e64373366666462363735643863646464353038326136	\\xff00646174653662336265353464	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
97	9223372036854775807	1565887932	\\xff414964e1d277b0b9b29cb0c09849757b4d	\\x9f03020200b5537475636b4572726f723a20617474656d70742032cb41dacef95347fc75c200c400c40cff4aa70e98cf8b5d8cd4b5310090c40000c2	\\x000000000000000000000002000000000000000000000000
101	1799087437454101	29009357	\\x7e36623362653534657e64316135326166386233643433366637326432346537	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
104	1799087437572263	3971365258	\\x7e36623362653534657e66316164633865373761636365336465323437653961	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1799087437608502	1710023953	\\x7e36623362653534657e61636438346430623838336366663763373664363864	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1799087437615469	3222700751	\\x7e36623362653534657e35316236373335616239333564373233323166373239	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
104	1799087437633117	981007375	\\x7e36623362653534657e33653466373461643835333230313263313637366639	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1799087437659945	3074543919	\\x7e36623362653534657e66326438646165303864376531306633626633313835	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1799087437682545	96512707	\\x7e36623362653534657e62343933303631333666336536663230666636343766	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
104	1799087437699424	1084241157	\\x7e36623362653534657e64626336313632616164373635393938376635336230	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1799087437718528	2227798861	\\x7e36623362653534657e32356365623539663438663765316666623161376537	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1799087437745771	2821512777	\\x7e36623362653534657e65313264316433666633326232346139653932396161	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
104	1799087437753072	1392820850	\\x7e36623362653534657e36323164353063376263663833386632653062363135	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
92	9223372036854775807	1887384861	\\xff41a7d3e30c8b4acb7222440746a6383868	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacef953416b2dc200c400c412ff4f00066442af8f9a0000000000000000010090c40000c2	\\x000000000000000000000003000000000000000000000000
101	1799087437860954	2330123090	\\x7e36623362653534657e33623435653739376635376638653932663734643731	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
104	1799087437885873	3075690008	\\x7e36623362653534657e37363161623737383639383261666436653539646333	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
104	1799087437920567	4202644879	\\x7e36623362653534657e35636535333365383561613766346631633633356363	\\xff00646174653662336265353465	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d7368656c662e636c656172a0808091af6964656d706f74656e63795f6b657990c0
104	1799087437930691	1117735515	\\x7e36623362653534657e62316431366665653061326666376463356534306532	\\xff00646174653662336265353465	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
106	1799087438215688	4251310410	\\x7e36623362653534657e66373833373331623934643135643337343966326536	\\xff00646174653662336265353465	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
106	1799087438288111	3077216336	\\x7e36623362653534657e33623165303461643339663665313633363135663334	\\xff00646174653662336265353465	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
106	1799087438337526	2814221215	\\x7e36623362653534657e33376230326633373739313832386663623661646564	\\xff00646174653662336265353465	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
106	1799087438374977	3590978347	\\x7e36623362653534657e38313632653231353035663261323635353830656233	\\xff00646174653662336265353465	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
106	1799087438407605	3207762727	\\x7e36623362653534667e30366430303136363263333366323661613639323130	\\xff00646174653662336265353466	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
106	1799087438411911	2460796139	\\x7e36623362653534667e64626533336234363064393636643133353439396438	\\xff00646174653662336265353466	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
106	1799087438441368	2970789763	\\x7e36623362653534667e62363763396133306533666262376532313461313738	\\xff00646174653662336265353466	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
106	1799087438462351	1396158124	\\x7e36623362653534667e38396336363431623937363063663433363135663833	\\xff00646174653662336265353466	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
106	1799087438495725	2957484370	\\x7e36623362653534667e63386430326165643136396238353861663232366438	\\xff00646174653662336265353466	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
106	1799087438539475	90061019	\\x7e36623362653534667e38386164333063623961363930376436653538643436	\\xff00646174653662336265353466	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
110	1799087438632769	3348202372	\\x6f776e	\\xd3a1dce3a838ce7cf87fcd90672c116a	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
110	1799087438658144	678601072	\\x37	\\xd3a63dbed8d5e591d7cb17a2a5d247e8	\\x9300c4579301a3696e749193a4656e756da09192c4449293c408062a2562b0c31081909194b163616c6c732d636c65726b2e6f72646572ab436c65726b2e6f726465728081a66e756d62657293c4082fd45850d21b119800c0909002
111	1799087438746362	2608065144	\\x7e36623362653534667e36386538373337653063373963663333613165333931	\\xff00646174653662336265353466	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
111	9223372036854775807	2058198604	\\xff415fecd70ed60c5d47431342a05f3a002f	\\x	\\x07d2d0ec4342ef6200000000000000000000000000000000
111	1799087438798631	395229501	\\xff4463443d1cdd40407072edfe1cb80625bc	\\x8e873563cd1064a5e027c0f4c8d00f78	\\x9300c4079301a3616e799001
111	1799087438798631	968473491	\\x7e36623362653534667e39663162346233633930393233616636656632353633	\\xff00646174653662336265353466	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
111	9223372036854775807	4100179736	\\xff41b77f45798574485e4d1ca48c4fbd7a57	\\x	\\x07d2d0ec4342ef6200000000000000000000000000000000
111	1799087438836013	3798727975	\\x7e36623362653534667e33653266626430306330306531626437393961316563	\\xff00646174653662336265353466	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799002
111	1799087438847275	4186992640	\\x7e36623362653534667e33336534663161393661396564613831363938643233	\\xff00646174653662336265353466	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799003
133	9223372036854775807	3782192201	\\xff416d62084115c1170b012ab661dba45628	\\x9f03030300ac537475636b4572726f723a20cb41dacef959c99a43c200c400c412ff5500066442b1279ef700000000000000060090c40000c2	\\x000000000000000000000003000000000000000000000000
126	9223372036854775807	445775693	\\xff41e0587ccc4dd82971fda78bff9d86456d	\\x	\\xcc8e0465ed38e1b800000000000000000000000000000000
125	9223372036854775807	245777663	\\xff52cd2f385af899c6da372de8846a292d63	\\x0516a4d6b62286efe1ca2083f74d5225	\\x9702aa53686f72744572726f72a96d697373696e673d3591aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c402910581ab66696e6765727072696e74c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c408570ea0e1073d7ea900c0a36b657993c4087e981e57203a67bf01c0a963616e5f737469636b93c4088cf14439d39ff01202c090
125	9223372036854775807	319723320	\\x6a6f622d3132342d36646466353332333939666131343632396661372f637265646974	\\x4df94d748399f1c0584ce7c4df567e4c	\\x9300c46e9301a3696e749193a4656e756da09192c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c4084726fa77309377ce00c0a36b657993c408dae04346fa5592db01c0a963616e5f737469636b93c4088cf14439d39ff01202c0909014
127	9223372036854775807	1719938816	\\xff41ecdbe562dd62629d65e2aff9e5cd24e4	\\x	\\xcc8e0465ed38e1b800000000000000000000000000000000
126	9223372036854775807	2803256935	\\xff41613a1e409ff0e45caa95162073be5148	\\x9f03030300ac537475636b4572726f723a20cb41dacef959a4ab54c200c400c40cff4529c6e92acc1a4b80c2580090c40000c2	\\x000000000000000000000003000000000000000000000000
130	9223372036854775807	3439120628	\\xff41c6ebf4d7237be8708b51315489af6986	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacef959bf87dac200c400c412ff4f00066442b123e17400000000000000040090c40000c2	\\x000000000000000000000003000000000000000000000000
129	9223372036854775807	2073850990	\\xff4158804e3c1079c00768dd88b268dea50f	\\x9f03030300ac537475636b4572726f723a20cb41dacef959aeda71c200c400c40cff457d3ef0b14cd966c451aa0090c40000c2	\\x000000000000000000000003000000000000000000000000
130	9223372036854775807	3681467616	\\xff419075ec455c38cc59c17566519e262285	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacef959bab2bac200c400c412ff4f00066442b123e17400000000000000010090c40000c2	\\x000000000000000000000003000000000000000000000000
127	9223372036854775807	4241139250	\\xff4159ed744dd2241eb778709e69c9ce77eb	\\x9f03030300ac537475636b4572726f723a20cb41dacef959aa2420c200c400c40cff4579f6c0bbb32216123da90090c40000c2	\\x000000000000000000000003000000000000000000000000
\.

COPY stored_work.tenure_journal_reminders (stream, type, due_us, shard, kind, checksum, key, data) FROM stdin;
2	8151244448388726469	11799087163075573	3026895981	6560205910321110625	80458876	\\x72656d696e64	\\x92929101c0c0
5	8151244448388726469	11799087163183955	607552817	6560205910321110625	779653852	\\x72656d696e64	\\x92929102c0c0
66	1771267937646906231	1835362800398709	1812594589	8509294814129607710	2011658151	\\x7374617274	\\x9392a57374617274c0c094cb41db595a7c000000aa417369612f546f6b796faa3020302032392032202acb40dfa40000000000
66	1771267937646906231	1830623241010491	1812594589	3019668129541821871	3058454574	\\x68616e646c6572	\\x9292a768616e646c6572c0cb417e133800000000
5	8151244448388726469	1799087163233727	607552817	1095758099769593153	3813216283	\\xff4aa55569af92688f799f84	\\x93c4056175646974a57374657073c40190
9	8151244448388726469	11799087170562430	1810056261	7842023678847861194	96831149	\\x72656d696e64	\\x929291ccfac0c0
9	8151244448388726469	1799087170653716	1810056261	1095758099769593153	225308372	\\xff4af26ecaf57757bfa28ba6	\\x93c4056175646974a57374657073c40190
10	8151244448388726469	11799087172815979	1865031573	7842023678847861194	3830269721	\\x72656d696e64	\\x929291cd01c2c0c0
11	1653097064859489166	1799087172862270	874646130	8901761643061985061	3276210988	\\xff4a36934a1469d84c20cdc0	\\x93c4036a6f62a57374657073c40190
12	1653097064859489166	1799087172868913	2476152269	8154473444426291855	1324565556	\\x72656d696e646572	\\x9291c0c0
12	1653097064859489166	1799087172890403	2476152269	8154473444426291855	936582062	\\xff42	\\x99ab576f726b65722e72696e67c4081d129b3dc05522ecce6b3be44491d9334e6f7465626f6f6b2e6e6f7465206f6e202f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f68616e646c6572c290c40872656d696e646572c400c400
14	1653097064859489166	1799691972903601	2678318100	7340900118213846374	1986159978	\\xff4a59614ce8be87c2cc9557	\\x94c407ff6661696c6564a66661696c6564a0c40891a66661696c6564
20	6118991916730684039	1799087172953181	3985764393	418704556070313640	826046185	\\xff4f000664429fdd10e00000000000000000	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a6657261736564c3c0
21	6118991916730684039	1799087172960276	3277656554	418704556070313640	1366890019	\\xff4f000664429fdd2ecc0000000000000001	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a67265626f726ec3c0
66	1771267937646906231	1830623241420214	1812594589	512139194675541362	2309232427	\\x666f726d6572	\\x9292a6666f726d6572c0cb417e133800000000
33	1882804658230494396	1799090783764396	110226366	8885680594832430632	1964736726	\\xff4a10fb8dc6b504ca4661e9	\\x94c4036a6f62a577616974739194a57061757365c2cb41dacef913f15f63cb41dacefc97f0bc59c40190
74	8421785309294047176	1799090855488079	2053629800	2875429051934914507	1214657461	\\xff4a9a37248d3a0c7749b0c0	\\x94c4036a6f62a577616974739194a3656e64c2cb41dacef925d9993ecb41dacefca9d950b9c40190
76	8421785309294047176	1799087255743771	633176447	4628048987771037834	1629506221	\\xff4aba742b9b249d9cb63023	\\x94c4036a6f62a5776169747390c40190
78	8421785309294047176	1799087255859772	126574017	4628048987771037834	749650636	\\xff4a46691464a05f3b783d3f	\\x94c4036a6f62a5776169747390c40190
34	1882804658230494396	1799087183810774	823753282	2146935262722390574	3490672219	\\xff4afa05cd46dcd271db9705	\\x93c4036a6f62a57374657073c40190
31	1882804658230494396	101799087183818257	1759153582	278460392145352104	2549959565	\\xff57d9f7fe03a734d5bd8979ba4f64ca9557	\\x97c4036a6f62b4636c61696d732d636c61696d2e77616974696e67bd2f7368617264696e672f636c61696d732d636c61696d2f706172656e749302c0c2c40cff4ad42d42a48343c8cd70d5a56368696c64c400
83	9158699437890953081	1799087310383946	2828129400	6732818367741071622	2590823157	\\xff4a974beaf59dcaee56e53d	\\x93c4036a6f62a57374657073c40190
32	1882804658230494396	1799173583843324	1032740943	6339794339473094029	3918071543	\\xff4ad42d42a48343c8cd70d5	\\x94c4036a6f62a577616974739194a56368696c64c2cb41dacef913f2fd7fc0c40190
31	1882804658230494396	1799173583883340	1759153582	2993042887667834904	87134000	\\xff4a600f226b34af631d042b	\\x94c4036a6f62a577616974739194a8617070726f76616cc3cb41dacef913f797c9c0c40190
35	1882804658230494396	1799691983912470	2659951479	7657412352691857474	3523012500	\\xff4a27594a6f9e96169719a0	\\x94c404ff6a6f62a66661696c6564a57374657073c40190
39	1882804658230494396	1799087183936229	2633156680	8079380621031606027	4236953489	\\xff42	\\x99ad436c61696d2e696e766f696365c4082853035b0bcfd318ce6b3be44f91d92e436c61696d2e6e6f7465206f6e202f7368617264696e672f636c61696d732d636c61696d2f626567756e2d6c6f67c293ae74656e7572652e6368616e676564c4329301009195a5636c617373b24368616e6765645b6c6973745b7374725d5dc09192a5737461746592a46c697374a373747280c4029190c400c4104b840605c55b2e2c324e90edd0d45926c40f92a7696e766f696365a56f72646572
90	6060878076564989852	1799087411800567	3377693930	6579086379260840403	969983550	\\x72656d696e646572	\\x9292a872656d696e646572c0c0
90	6060878076564989852	1799087411800567	3377693930	4871803520124507900	2807814700	\\xff4aa827fe58b6c6c95fbe6f	\\x92c4036a6f62c40591a36a6f62
91	6060878076564989852	11799087436184347	1838332372	5590617651790846972	4050816568	\\x6f6e6365	\\x9293a46f6e6365dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000c0c0
91	6060878076564989852	11799087436184465	1838332372	8681002713710703308	2962406887	\\x6576657279	\\x9293a56576657279c0c0cb4202a05f20000000
43	7815896396040110425	1799087194670963	3651516835	8614982155587501148	3823723636	\\xff4a5673917d9d6e154abcc5	\\x94c4036a6f62a5776169747390c40190
91	6060878076564989852	7273794600253168	1838332372	5590617651790846972	1125916152	\\x6174	\\x9393a26174c0c0c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
44	7815896396040110425	1799087194698282	424668491	8614982155587501148	1254419505	\\xff4aec5766642674f27b338f	\\x94c4036a6f62a5776169747390c40190
46	7815896396040110425	1799087194702163	450549739	8614982155587501148	275827318	\\xff4a168928c2663ef1e9558a	\\x94c4036a6f62a5776169747390c40190
52	3235728092565730194	1799087222660203	593151892	1570970005901775122	525861125	\\x7374617274	\\x9291c0cb4024000000000000
53	3235728092565730194	1799087222716769	2225394346	1570970005901775122	3527066424	\\x7374617274	\\x9291c0cb4024000000000000
92	6060878076564989852	1799087436325456	1793578352	658315379051997561	4056056927	\\xff4f00066442af8f9a000000000000000001	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049302c3c0
54	804696994614097809	1799087212853903	3601361085	2002325512582347811	2746026398	\\xff4a332a0f43be157233f07d	\\x93c4036a6f62a57374657073c40190
92	6060878076564989852	1799087436325456	1793578352	658315379051997561	516381379	\\xff4f00066442af8f9a000000000000000002	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c40493f7c2c0
92	6060878076564989852	1799087436325456	1793578352	658315379051997561	1989981492	\\xff4f00066442af8f9a000000000000000003	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049303c2c0
93	6060878076564989852	1799087436500272	4225294584	3351024469965786782	2400631353	\\xff4a40e442d69e926127f798	\\x92c4036a6f62c4b792a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
55	804696994614097809	1799087812971062	1173336884	2002325512582347811	4268082129	\\xff4a0cdbc25b89da14202e65	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dacef91b3d1470c0c40190
86	6060878076564989852	1799087556938640	932159352	3351024469965786782	3843881878	\\xff4a729ce8ec6d7527582e09	\\x92c4036a6f62c4c192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
57	804696994614097809	1799087813021533	468174887	2002325512582347811	1068105049	\\xff4a0ddafb847e162e3bff87	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dacef91b400788c0c40190
89	6060878076564989852	1799087556938648	3425824623	8867117226753139868	150284529	\\x72656d696e646572	\\x9291c0c0
95	6060878076564989852	1799090568093826	1021207972	535814105853063469	1059276629	\\xff4a5313b56d7c1cbf3f63f3	\\x92c4036a6f62c40991a76661696c696e67
58	804696994614097809	1799087813079989	767867651	2002325512582347811	2981259536	\\xff4ae04120ed9025ad0206c1	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dacef91b43f2c8c0c40190
97	6060878076564989852	1799090791558932	4049942361	535814105853063469	2161489010	\\xff4aa70e98cf8b5d8cd4b531	\\x92c4036a6f62c40791a57370656e74
59	804696994614097809	1799087813145361	3646436640	2002325512582347811	3259372978	\\xff4a7162204bfec3ced5f223	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dacef91b47f278c0c40190
111	6060878076564989852	1799087438798631	2147319651	5440407918557450640	3299472986	\\xff4acbaeb572f0d3d22afcf4	\\x92c4057175657565c40991a772756e6e696e67
111	6060878076564989852	101799087438847163	2147319651	3605212118407868245	72595751	\\xff516fbe06ea66eed19832dcd77e58aa454d	\\x94c40571756575650002ccad
60	804696994614097809	1799087813236177	1186025115	8638093573036388988	1968100939	\\xff4a4121dfb59d648b1ee9b6	\\x94c4036a6f62a577616974739194d9237363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564c2cb41dacef91b4e5aa3c0c40190
122	9020087166027186593	7273794600008700	826006670	761621084834637549	853907599	\\x6174	\\x9391a26174c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
122	9020087166027186593	1830301200008617	826006670	6816714181973691115	4026356001	\\x63726f6e	\\x9391a463726f6ec094cb41db460b84000000ad4575726f70652f4265726c696ea930203220312031202acb40ac200000000000
63	804696994614097809	1799090813414213	3742343818	5237868938793345198	3186199349	\\xff4aaaafbcf42faa07572a47	\\x94c4036a6f62a577616974739194a5636c6f7365c2cb41dacef91b59903bcb41dacefc9f587f80c40190
124	9020087166027186593	1799087462406806	30596567	5792679049030117067	2922214078	\\xff4a6ddf532399fa14629fa7	\\x92c40473616761c40691a473616761
64	804696994614097809	1799173613516925	1916933845	6326372840076684336	3873373822	\\xff4a21c0c1fc288b700a9d58	\\x94c4036a6f62a577616974739194a4736f6c64c3cb41dacef91b5f93f7cb41fb09e190000000c40190
61	804696994614097809	1799173613545771	1908379107	9102064508127763161	849344279	\\xff4a9de7a3f5b50ce31b903e	\\x94c4036a6f62a577616974739194a5636c6f7365c3cb41dacef91b614a65cb41fb09e190000000c40190
62	804696994614097809	1799173613591515	3664755631	5328674308816723983	1024426369	\\xff4aaeeae5e37066daea7520	\\x94c4036a6f62a577616974739194a4736f6c64c3cb41dacef91b64e659c0c40190
41	3235728092565730194	1799087224563269	45520431	1570970005901775122	303260633	\\x7374617274	\\x9291c0cb4024000000000000
126	9020087166027186593	1799087462615477	271442091	5405052230813970533	3493582324	\\xff4529c6e92acc1a4b80c258	\\x94c404646f6e65a4646f6e65c4759401c45d9301009295a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728093a4656e756da876657273696f6e739192c41e9194a54e6f746564b3746865207374617465206f66204f666669636501c29091a4646f6e65ad617263686976652e6e6f746564c40691a4646f6e65
127	9020087166027186593	1799087462736039	2659951479	5405052230813970533	2636249534	\\xff4579f6c0bbb32216123da9	\\x94c4066661696c6564a66661696c6564c44f9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107c40891a66661696c6564
129	9020087166027186593	1799087462762983	4193647559	5405052230813970533	2750897122	\\xff457d3ef0b14cd966c451aa	\\x94c40963616e63656c6c6564a963616e63656c6c6564c40c9300c4079301a3616e7990c0c40b91a963616e63656c6c6564
130	9020087166027186593	1799087462851020	1793578352	2407811713343587113	701413270	\\xff4f00066442b123e1740000000000000001	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049302c0c3
130	9020087166027186593	1799087462888047	1793578352	2407811713343587113	848109165	\\xff4f00066442b123e1740000000000000002	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049303c0c2
130	9020087166027186593	1799087462944636	1793578352	2407811713343587113	2243499984	\\xff4f00066442b123e1740000000000000004	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049302c0c3
130	9020087166027186593	1799087462983800	1793578352	2407811713343587113	4073304172	\\xff4f00066442b123e1740000000000000005	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049303c0c2
133	9020087166027186593	1799087463123439	4040408700	2407811713343587113	189268454	\\xff5500066442b1279ef70000000000000006	\\x93b42f7368617264696e672f74696c6c2f656d707479c44f9602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109c40493f7c0c2
135	9020087166027186593	1799087465103718	2824319936	2407811713343587113	4256536754	\\xff4f00066442b1468ee50000000000000007	\\x93b32f7368617264696e672f74696c6c2f6f6e63659304c0c2c4049308c0c2
\.

COPY stored_work.tenure_journal_snapshots (stream, seq, checksum, shape, data) FROM stdin;
117	3	2367401723	\\x72657461696e6564	\\x92c4669301009395a5636c617373b04368616e6765645b416d6f756e74735dc09192a57374617465018095a5636c617373a7416d6f756e7473c09192a7616d6f756e747392a46c697374a3696e748093a4656e756da09192c40e919301a7616d6f756e7473c4019090c406919193010203
\.

COPY stored_work.tenure_journal_streams (id, type, epoch, version, seq, erased, erased_by, entity_id) FROM stdin;
18	1328490200656867984	1799087172924681	1	1	0	0	\\x656e7469746965732f62696c6c696e672d6e6f7465626f6f6b
2	8151244448388726469	1799087162961688	2	1	0	0	\\x646f726d616e74
9	8151244448388726469	1799087170475782	5	1	0	0	\\x6e6577
16	6118991916730684039	1799087172913197	3	3	0	0	\\x68616e646c6572
4	1328490200656867984	1799087170656097	2	2	0	0	\\x6d61702f656e7469746965732f62696c6c696e672d74656e616e74
74	8421785309294047176	1799087255255347	5	1	0	0	\\x6c656674
13	1328490200656867984	1799087172868519	1	1	0	0	\\x656e7469746965732f62696c6c696e672d776f726b6572
3	1328490200656867984	1799087170672458	4	4	0	0	\\x656e7469746965732f62696c6c696e672d74656e616e74
5	8151244448388726469	1799087170548727	9	2	0	0	\\x6d69677261746564
11	1653097064859489166	1799087172848544	9	2	0	0	\\x7374657073
23	960225137990675555	1799087183433805	3	3	0	0	\\x70
12	1653097064859489166	1799087172862601	3	1	0	0	\\x68616e646c6572
71	1328490200656867984	1799087255153275	4	4	0	0	\\x656e7469746965732f72656e74616c2d62696b65
8	1328490200656867984	1799087163296971	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473
14	1653097064859489166	1799087172872890	2	1	0	0	\\x726573756c7473
7	1328490200656867984	1799087170818451	5	5	0	0	\\x70726f6a656374696f6e2f7461626c652e62696c6c696e675f74656e616e7473
1	4281495794064714820	1799087170447539	1	0	0	0	\\x
19	6118991916730684039	1799087172939907	2	2	0	0	\\x6461746564
10	8151244448388726469	1799087172812426	2	1	0	0	\\x6c617465
15	2625236485904278513	1799087172915986	0	0	0	0	\\x726573756c7473
72	1328490200656867984	1799087241775058	1	1	0	0	\\x6d61702f656e7469746965732f72656e74616c2d62696b65
17	6118991916730684039	1799087172915986	4	4	0	0	\\x7374657073
6	8151244448388726469	1799087172848544	4	2	2	0	\\x657261736564
68	135540189845862912	1799087241208787	1	1	0	0	\\x61
20	6118991916730684039	1799087172955852	6	1	1	0	\\x657261736564
69	1328490200656867984	1799087241492674	1	1	0	0	\\x656e7469746965732f72656e74616c2d72656e746572
21	6118991916730684039	1799087172968537	7	2	1	0	\\x7265626f726e
22	6118991916730684039	1799087174039660	0	0	0	0	\\x68656972
66	1771267937646906231	1799087254661842	2	1	0	0	\\x72
70	135540189845862912	1799087241590022	1	1	0	0	\\x62
76	8421785309294047176	1799087255544716	16	2	0	0	\\x657874656e646564
73	135540189845862912	1799087241842016	1	1	0	0	\\x63
75	1328490200656867984	1799087256236543	3	3	0	0	\\x70726f6a656374696f6e2f7461626c652e72656e74616c5f62696b6573
78	8421785309294047176	1799087255753712	16	2	0	0	\\x73686f7274656e6564
77	1328490200656867984	1799087242576695	1	1	0	0	\\x656e7469746965732f72656e74616c2d72656e74616c
138	8499593708331218226	1799087466213013	0	0	0	0	\\x66656564
67	7196671869894614605	1799087254661842	1	0	0	0	\\x
137	9020087166027186593	1799087466184624	6	0	0	0	\\x66656564
33	1882804658230494396	1799087183743749	3	1	0	0	\\x736c656570696e67
26	1328490200656867984	1799087241583856	3	3	0	0	\\x686973746f7279
25	1328490200656867984	1799087182200550	1	1	0	0	\\x6d61702f656e7469746965732f636c61696d732d706f6c696379
87	6060878076564989852	1799087412092152	1	1	0	0	\\x7769746e657373206f6620706f7374706f6e65642d6a6f62
79	1328490200656867984	1799087243071116	1	1	0	0	\\x686973746f72792d77616c6b732f72656e74616c2d62696b65
80	1328490200656867984	1799087243307430	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e7461626c652e72656e74616c5f62696b6573
27	1328490200656867984	1799087182730864	1	1	0	0	\\x686973746f72792d77616c6b732f636c61696d732d706f6c696379
32	1882804658230494396	1799087183694252	7	1	0	0	\\x706172656e74
28	1328490200656867984	1799087182784528	1	1	0	0	\\x73656172636865732f656e7469746965732f636c61696d732d706f6c696379
24	1328490200656867984	1799087182764764	3	3	0	0	\\x656e7469746965732f636c61696d732d706f6c696379
86	6060878076564989852	1799087436173514	10	1	0	0	\\x706f7374706f6e65642d6a6f62
29	1882804658230494396	1799087183609785	2	2	0	0	\\x726f75746564
31	1882804658230494396	1799087183679414	11	1	0	0	\\x77616974696e67
30	1328490200656867984	1799087183668885	1	1	0	0	\\x656e7469746965732f636c61696d732d636c61696d
91	6060878076564989852	1799087435590610	1	1	0	0	\\x72656d696e64657273
97	6060878076564989852	1799087437022604	4	1	0	0	\\x7370656e74
139	1328490200656867984	1799087466316709	1	1	0	0	\\x666565642f6e6f7465732f656e7469746965732f6f6666696365
88	1328490200656867984	1799087360875117	1	1	0	0	\\x656e7469746965732f63616c6c732d636c65726b
95	6060878076564989852	1799087436719207	3	1	0	0	\\x6661696c696e67
93	6060878076564989852	1799087436455499	1	1	0	0	\\x6a6f62
98	6291244048524675155	1799087437047219	0	0	0	0	\\x706f7374706f6e65642d6a6f62
99	6291244048524675155	1799087437047219	0	0	0	0	\\x706f7374706f6e65642d72656d696e646572
94	1328490200656867984	1799087436551693	1	1	0	0	\\x73696e676c65746f6e2f63616c6c732d6c6564676572
92	6060878076564989852	1799087436306944	7	1	0	0	\\x6f7574626f78
85	5180975036218959721	1799087440204658	1	1	0	0	\\x
96	6060878076564989852	1799087436719207	1	1	0	0	\\x7769746e657373206f66206a6f62
100	6291244048524675155	1799087437091844	0	0	0	0	\\x6661696c696e67
45	1328490200656867984	1799087194616369	1	1	0	0	\\x656e7469746965732f6c65747465722d6c6574746572
41	3235728092565730194	1799087210730361	14	7	0	0	\\x6c65747465722d636f757269657273
81	6812560287193208010	1799087255255347	0	0	0	0	\\x72
47	1328490200656867984	1799087194672922	1	1	0	0	\\x6d61702f656e7469746965732f74656e7572652e6c696d697473
36	1882804658230494396	1799087183841218	1	1	0	0	\\x66616c6c6261636b2d6c6f67
34	1882804658230494396	1799087183767486	4	1	0	0	\\x66616c6c6261636b
37	1882804658230494396	1799087183881790	1	1	0	0	\\x6661696c65642d6c6f67
35	1882804658230494396	1799087183793698	4	1	0	0	\\x6661696c6564
82	1328490200656867984	1799087255565775	1	1	0	0	\\x73656172636865732f656e7469746965732f72656e74616c2d62696b65
49	1328490200656867984	1799087210809602	2	2	0	0	\\x656e7469746965732f61756374696f6e2d6465706f736974
38	7553286514938625602	1799087183935393	0	0	0	0	\\x6661696c6564
39	1882804658230494396	1799087183926528	1	0	0	0	\\x626567756e
40	1882804658230494396	1799087183946818	1	1	0	0	\\x626567756e2d6c6f67
46	7815896396040110425	1799087194662149	3	1	0	0	\\x70617469656e74
42	1328490200656867984	1799087194574368	1	1	0	0	\\x656e7469746965732f74656e7572652e6c696d697473
50	1328490200656867984	1799087211500231	1	1	0	0	\\x686973746f72792d77616c6b732f61756374696f6e2d6465706f736974
101	3462698540054181922	1799087437233843	12	1	0	0	\\x66756c6c
48	5735809406767404057	1799087212136374	4	4	0	0	\\x64
43	7815896396040110425	1799087194581902	9	2	0	0	\\x706f73746564
89	6060878076564989852	1799087436173514	7	1	0	0	\\x706f7374706f6e65642d72656d696e646572
44	7815896396040110425	1799087194613460	5	1	0	0	\\x65787069726564
51	5735809406767404057	1799087212452482	2	2	0	0	\\x726f75746564
102	6291244048524675155	1799087437452910	0	0	0	0	\\x7370656e74
53	3235728092565730194	1799087212698429	2	3	0	0	\\x61756374696f6e2d7363616e732f706175736564
54	804696994614097809	1799087212783048	2	1	0	0	\\x686f6c646572
104	3462698540054181922	1799087437532190	8	1	0	0	\\x636c6561726564
84	1328490200656867984	1799087310402095	1	1	0	0	\\x656e7469746965732f7363616e2d7363616e
56	1328490200656867984	1799087212931205	1	1	0	0	\\x656e7469746965732f61756374696f6e2d6c6f74
60	804696994614097809	1799087213148534	4	1	0	0	\\x706175736564
83	9158699437890953081	1799087308986375	4	1	0	0	\\x63726173686564
106	1465777953338461795	1799087438078749	10	6	0	0	\\x64
55	804696994614097809	1799087212870027	3	1	0	0	\\x6f6c646572
63	804696994614097809	1799087213333313	3	1	0	0	\\x647565
57	804696994614097809	1799087212977075	3	1	0	0	\\x6e65776572
113	5921205386598708629	1799087442528249	4	3	0	0	\\x
90	6060878076564989852	1799087436173514	4	1	0	0	\\x7061726b6564
52	3235728092565730194	1799087212613513	6	7	0	0	\\x61756374696f6e2d7363616e73
64	804696994614097809	1799087213394664	3	1	0	0	\\x64697374616e74
58	804696994614097809	1799087213026374	3	1	0	0	\\x757267656e74
107	1328490200656867984	1799087438308193	1	1	0	0	\\x656e7469746965732f63616c6c732d6469617279
59	804696994614097809	1799087213085197	3	1	0	0	\\x6f74686572
103	1328490200656867984	1799087437513641	1	1	0	0	\\x656e7469746965732f63616c6c732d7368656c66
110	6060878076564989852	1799087438578876	2	2	0	0	\\x7265636569707473
61	804696994614097809	1799087213219911	4	1	0	0	\\x666f6c6c6f77696e67
65	804696994614097809	1799087213520674	1	1	0	0	\\x726163652d6c6f67
62	804696994614097809	1799087213253907	8	1	0	0	\\x72616365
105	1328490200656867984	1799087437557790	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d7368656c66
108	1328490200656867984	1799087438333549	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d6469617279
109	1328490200656867984	1799087438337973	1	1	0	0	\\x666565642f6e6577732f656e7469746965732f63616c6c732d6469617279
112	5329749118707119097	1799087465886404	1	1	0	0	\\x
111	6060878076564989852	1799087438694074	4	2	0	0	\\x7175657565
114	7678830328460105303	1799087442528249	1	0	0	0	\\x
116	1328490200656867984	1799087443130735	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e706c61696e
118	1328490200656867984	1799087443739606	2	2	0	0	\\x656e7469746965732f6d65746572
115	1328490200656867984	1799087459031922	2	2	0	0	\\x70726f6a656374696f6e2f73746f726564
120	1328490200656867984	1799087459067961	2	2	0	0	\\x70726f6a656374696f6e2f706c61696e
117	3662140319945989431	1799087443420355	5	5	0	0	\\x6d
119	3662140319945989431	1799087461684579	2	1	1	1799087461007373	\\x676f6e65
121	9020087166027186593	1799087462275465	1	1	0	0	\\x7374617465
122	9020087166027186593	1799087462325794	1	0	0	0	\\x7363686564756c6573
127	9020087166027186593	1799087466038773	6	0	0	0	\\x6661696c6564
123	1328490200656867984	1799087462358568	1	1	0	0	\\x656e7469746965732f6f6666696365
125	7219476626195983703	1799087462419548	2	1	0	0	\\x73616761
124	9020087166027186593	1799087462378637	2	1	0	0	\\x73616761
128	1328490200656867984	1799087462656962	1	1	0	0	\\x656e7469746965732f74696c6c
126	9020087166027186593	1799087465492601	6	0	0	0	\\x646f6e65
130	9020087166027186593	1799087462801780	13	0	0	0	\\x6f7574626f78
129	9020087166027186593	1799087465908165	5	0	0	0	\\x63616e63656c6c6564
132	1328490200656867984	1799087462992900	1	1	0	0	\\x73696e676c65746f6e2f7661756c74
131	7219476626195983703	1799087465908165	1	1	0	0	\\x7061796565
133	9020087166027186593	1799087466497700	8	0	0	0	\\x72656675736564
134	7219476626195983703	1799087463077002	1	0	0	0	\\x656d707479
135	9020087166027186593	1799087465074405	1	0	0	0	\\x726570656174
136	7219476626195983703	1799087465111560	1	1	0	0	\\x6f6e6365
\.

COPY stored_work.tenure_journal_sweeps (type, floor, garbage, at_us, horizon, reached, newest, kept, held, supersedes) FROM stdin;
8151244448388726469	0	0	1799087461193072	3	1799087461142752	1799087461142752	4	0	t
1653097064859489166	0	0	1799087461302130	1799087461281331	1799087461281331	1799087461281331	3	0	t
6118991916730684039	0	0	1799087461318933	1799087461313943	1799087461313943	1799087461313943	4	0	t
960225137990675555	0	0	1799087461354143	1799087461329715	1799087461329715	1799087461329715	1	0	t
1882804658230494396	0	0	1799087461363998	1799087461358837	1799087461358837	1799087461358837	9	0	t
7815896396040110425	0	0	1799087461408687	1799087461400190	1799087461400190	1799087461400190	3	0	t
5735809406767404057	0	0	1799087461437772	1799087461421456	1799087461421456	1799087461421456	2	0	t
3235728092565730194	0	0	1799087461522376	1799087461508536	1799087461508536	1799087461508536	3	0	t
8421785309294047176	0	0	1799087461543844	1799087461533736	1799087461533736	1799087461533736	3	0	t
1465777953338461795	0	0	1799087461555182	1799087461551279	1799087461551279	1799087461551279	1	0	t
6060878076564989852	0	0	1799087461578689	1799087461565036	1799087461565036	1799087461565036	12	0	t
5921205386598708629	0	0	1799087461600984	1799087461587857	1799087461587857	1799087461587857	1	0	t
3662140319945989431	1799087443483972	0	1799087461638818	1799087443483974	1799087443483977	1799087443483977	3	0	f
\.

COPY stored_work.tenure_journal_types (id, cluster, type_name, "position") FROM stdin;
4281495794064714820	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473	0
1328490200656867984	\\x636f6d706174	\\x	0
2625236485904278513	\\x636f6d706174	\\x6661696c696e672f62696c6c696e672d776f726b6572	0
7553286514938625602	\\x636f6d706174	\\x6661696c696e672f636c61696d732d636c61696d	0
804696994614097809	\\x636f6d706174	\\x61756374696f6e2d6c6f74	0
1771267937646906231	\\x636f6d706174	\\x72656e74616c2d72656e746572	0
7196671869894614605	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e72656e74616c5f62696b6573	0
135540189845862912	\\x636f6d706174	\\x72656e74616c2d62696b65	1799087243509769
6812560287193208010	\\x636f6d706174	\\x6661696c696e672f72656e74616c2d72656e746572	0
9158699437890953081	\\x636f6d706174	\\x7363616e2d7363616e	0
5180975036218959721	\\x636f6d706174	\\x63616c6c732d6c6564676572	0
6291244048524675155	\\x636f6d706174	\\x6661696c696e672f63616c6c732d636c65726b	0
3462698540054181922	\\x636f6d706174	\\x63616c6c732d7368656c66	0
5329749118707119097	\\x636f6d706174	\\x7661756c74	0
7678830328460105303	\\x636f6d706174	\\x70726f6a656374696f6e2e73746f726564	0
8151244448388726469	\\x636f6d706174	\\x62696c6c696e672d74656e616e74	1799087461142752
1653097064859489166	\\x636f6d706174	\\x62696c6c696e672d776f726b6572	1799087461281331
6118991916730684039	\\x636f6d706174	\\x62696c6c696e672d6e6f7465626f6f6b	1799087461313943
960225137990675555	\\x636f6d706174	\\x636c61696d732d706f6c696379	1799087461329715
1882804658230494396	\\x636f6d706174	\\x636c61696d732d636c61696d	1799087461358837
7815896396040110425	\\x636f6d706174	\\x6c65747465722d6c6574746572	1799087461400190
5735809406767404057	\\x636f6d706174	\\x61756374696f6e2d6465706f736974	1799087461421456
3235728092565730194	\\x636f6d706174	\\x74656e7572652e6c696d697473	1799087461508536
8421785309294047176	\\x636f6d706174	\\x72656e74616c2d72656e74616c	1799087461533736
1465777953338461795	\\x636f6d706174	\\x63616c6c732d6469617279	1799087461551279
6060878076564989852	\\x636f6d706174	\\x63616c6c732d636c65726b	1799087461565036
5921205386598708629	\\x636f6d706174	\\x70726f6a656374696f6e2e706c61696e	1799087461587857
3662140319945989431	\\x636f6d706174	\\x6d65746572	1799087443483977
9020087166027186593	\\x636f6d706174	\\x6f6666696365	0
7219476626195983703	\\x636f6d706174	\\x74696c6c	0
8499593708331218226	\\x636f6d706174	\\x70726573656e63652f6f6666696365	0
\.

COPY stored_work.tenure_journal_values (stream, checksum, key, data) FROM stdin;
2	3924043964	\\x4d6b726567697374657265640000	\\x79537f1d443388c09101
2	3839545326	\\x4d7a	\\x95000118cf000664429f44af1801
2	772746946	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	2690104638	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	1629202239	\\x53a55569af92688f799f84fffffffe	\\x94a472656164c4649303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102ce6b3be43b01
1	569129314	\\x47	\\xce5789446f43a95be5fc1f5426d64b7a
9	2154190419	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccfa03
9	2917906014	\\x4d7a	\\x9500011acf000664429fb7570601
9	1835975315	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
9	644387323	\\x53f26ecaf57757bfa28ba6fffffffe	\\x94a472656164c4659303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccface6b3be44201
5	3082653464	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccc803
5	1112497142	\\x4d7a	\\x9506011a0000
5	1367188176	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
10	388037294	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92cd01c203
10	4228501030	\\x4d7a	\\x9500011bcf000664429fdafe8a01
10	4081384155	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
11	1040439637	\\x5336934a1469d84c20cdc0fffffffe	\\x94a9616e6e6f7461746564c502cd9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564ce6b3be44401
11	293789988	\\x5336934a1469d84c20cdc0fffffffd	\\x94a76279206e616d65c4469401c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a76279206e616d65ad617263686976652e6e6f746564ce6b3be44402
11	3580824290	\\x5336934a1469d84c20cdc0fffffffc	\\x94a772656675736564c4559702aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107a56b6e6f776ece6b3be44403
11	4020606847	\\x5336934a1469d84c20cdc0fffffffb	\\x94a463616c6cc4109205c40c9300c4079301a3616e799001ce6b3be44404
11	2167439225	\\x5336934a1469d84c20cdc0fffffffa	\\x94c4100199599e2452f6a61c1e9609e9cca506c40c9300c4079301a3616e7990c0ce6b3be44404
11	3859038004	\\x5336934a1469d84c20cdc0fffffff9	\\x94a6636f6d6d6974c4109205c40c9300c4079301a3616e7990c0ce6b3be44405
11	163100992	\\x5336934a1469d84c20cdc0fffffff8	\\x94b4756e66696e697368656420e2869220696e6e6572c40c9300c4079301a3616e799005ce6b3be44406
23	2675876057	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
23	3160859036	\\x5566bd19734d339822b4	\\x92b1636c61696d732d706f6c6963792e616464c4799301009295a5636c617373aa506f6c6963792e616464b1636c61696d732d706f6c6963792e6164649292a6616d6f756e74a3696e7492af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
23	2972554819	\\x5572fff99bbd5f9a37d6	\\x9b00ff0100a6636c69656e74a0a0c42cbd19734d339822b49201d9206461383866333861303163373166303230306232376635666337656664333530c09193c4084d6b6c6173740000c0c40a79537f1d443388c0910100
23	3335902083	\\x4d6b6c6173740000	\\x79537f1d443388c09102
23	495138473	\\x4d7a	\\x950001120000
23	2995692902	\\x556644e8535f5f09b22f	\\x92ae74656e7572652e6368616e676564c5017f9301009795a5636c617373ae4368616e6765645b436f7665725dc09192a57374617465018095a5636c617373a5436f766572c09292a6616d6f756e74a3696e7492a77061727469657393a5756e696f6e02a46e6f6e658095a5636c617373a750617274696573c09292a6686f6c646572a3616e7992b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a53a6a736f6ea1329192a6686f6c64657292a5756e696f6e93a674616767656492a6506572736f6e0392a44669726d048093a4656e756da09192c41a929301a6616d6f756e74c401009301a770617274696573c401c090
23	4110931223	\\x5572fff99bbd5f96abe8	\\x9b01000200a6636c69656e74a0a0c42cbd19734d339822b49202d9207e36623362653434657e33393331636166396531373365633133353039363163c4d144e8535f5f09b22f91920192c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c6465729193c4084d6b6c6173740000c40a79537f1d443388c09101c40a79537f1d443388c0910200
23	1478896698	\\x5578774fbaae1814d4b1f0421ade99372c0e	\\x01
23	4092881313	\\x5572fff99bbd5f83150b	\\x9b02000300a86f70657261746f72a93132372e302e302e31d9257265706169722074657374732e636f6d7061742e636c61696d735f6170703a646f75626c65c0c4d144e8535f5f09b22f91920392c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c6465729000
31	735479099	\\x53600f226b34af631d042bfffffffe	\\x94c40773746172746572c4216a6f622d33322d64343264343261343833343363386364373064352f7374617274ce6b3be44f00
32	1176802489	\\x53d42d42a48343c8cd70d5fffffffe	\\x94a57374617274c4109205c40c9300c4079301a3616e7990c0ce6b3be44f01
33	385510368	\\x5310fb8dc6b504ca4661e9fffffffe	\\x94c40e7374617274206f66207061757365c41392cb41dacef913f15f63cb41dacefc97f0bc59ce6b3be44f00
31	716493437	\\x53600f226b34af631d042bfffffffd	\\x94a56669727374c4129300c4079301a3616e7990a673746f726564ce6b3be44f01
32	3356474139	\\x53d42d42a48343c8cd70d5fffffffd	\\x94c40e7374617274206f66206368696c64c40b92cb41dacef913f2fd7fc0ce6b3be44f01
31	266596557	\\x53600f226b34af631d042bfffffffc	\\x94a6706173736564c4119300c4079301a3616e7990a56561726c79ce6b3be44f02
32	640994380	\\x53d42d42a48343c8cd70d5fffffffc	\\x94c41077617463686564206279206368696c64c409cb41dacef913f52c17ce6b3be44f01
31	1499895287	\\x53600f226b34af631d042bfffffffb	\\x94c4107374617274206f662065787069726564c41392cb41dacef913f59b87cb41dacef913f63cc5ce6b3be44f02
35	3744081786	\\x5327594a6f9e96169719a0fffffffe	\\x94a56669727374c4129300c4079301a3616e7990a673746f726564ce6b3be44f01
31	127048243	\\x53600f226b34af631d042bfffffffa	\\x94a765787069726564c40c9300c4079301a3616e7990c0ce6b3be44f03
34	2677790387	\\x53fa05cd46dcd271db9705fffffffe	\\x94c4106661696c757265206f66206669727374c46f9401c391c465969292b574657374732e636f6d7061742e776f726b5f617070aa537475636b4572726f7292a86275696c74696e73a9457863657074696f6ead666972737420697320646f776e91c4199300c4079301a3616e7990ad666972737420697320646f776e90c0c391920001ce6b3be44f00
34	3845630701	\\x53fa05cd46dcd271db9705fffffffd	\\x94a67365636f6e64c4109205c40c9300c4079301a3616e799001ce6b3be44f01
31	1590385923	\\x53600f226b34af631d042bfffffff9	\\x94c4117374617274206f6620617070726f76616cc40b92cb41dacef913f797c9c0ce6b3be44f03
41	3310047008	\\x4d6b73686172650000000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000102
41	2910525509	\\x4d6b6e6578740000000080000000000000008000000000000002	\\x26178ebaf5da239591a0
41	2044845267	\\x4d7a	\\x950005cd01d50000
41	2634093729	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
41	1493542735	\\x4d6b7469636b657400003363306636633663616134353034323766333433623864393538626534386339000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203363306636633663616134353034323766333433623864393538626534386339cf1527d146b1a759bdbf2f7368617264696e672f6c65747465722d6c65747465722f70617469656e749302c0c2c40cff4a168928c2663ef1e9558ad921636f757269657220e28692206c696d6974206c65747465722d636f757269657273a00004cb41dacef916ac744ac2c20000
41	1174626636	\\x4d6b71756575650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9203363306636633663616134353034323766333433623864393538626534386339
41	2430197804	\\x4d6b6167650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9203363306636633663616134353034323766333433623864393538626534386339
46	2275978860	\\x53168928c2663ef1e9558afffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dacef916ac6613cb41dacef916ac6622cb41dacef9acac6622ce6b3be45a00
43	1560896822	\\x535673917d9d6e154abcc5fffffffd	\\x94c4086578706972792030c419979200ffa0a7636f7572696572c2cb4013fffcc85f77000001ce6b3be45f00
43	4104638743	\\x535673917d9d6e154abcc5fffffffc	\\x94a4706f7374c4109205c40c9300c4079301a3616e7990c0ce6b3be45f01
44	106291954	\\x53ec5766642674f27b338ffffffffd	\\x94c4086578706972792030c419979200ffa0a7636f7572696572c2cb4013fffd251e0b800001ce6b3be45f00
43	1732852274	\\x535673917d9d6e154abcc5fffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dacef916a7a71ccb41dacef916a7a72ccb0000000000000000ce6b3be45a00
44	1998015068	\\x53ec5766642674f27b338ffffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dacef916a99abccb41dacef916a99ac8cb0000000000000000ce6b3be45a00
48	977247343	\\x55667a05434b241c6bc3	\\x92b361756374696f6e2d6465706f7369742e616464c4949301009295a5636c617373ab4465706f7369742e616464b361756374696f6e2d6465706f7369742e6164649392a6616d6f756e74a3696e7492a6736f75726365a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c422929300a6736f75726365c401a09300af6964656d706f74656e63795f6b6579c401c090
48	3315311221	\\x5572fff99bbd5deb19f8	\\x9b00ff01ffa6636c69656e74a0a0c42d7a05434b241c6bc39301a0d9206665613335303561373363313263323364656663353331656536303439333465c09000
48	2015866560	\\x55789beb28b2a1118e2db700724b7eed95c7	\\x01
48	2958162630	\\x55660e6c3558c0b5f213	\\x92ae74656e7572652e6368616e676564c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
48	1379109949	\\x5572fff99bbd5dd3c0e2	\\x9b01ff02ffa86f70657261746f72a93132372e302e302e31d9277265706169722074657374732e636f6d7061742e61756374696f6e735f6170703a646f75626c65c0c40a0e6c3558c0b5f21391019000
48	2295417944	\\x55668c7b5fe4c3843204	\\x92bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64c4949301009295a5636c617373b74465706f7369742e6164645f68756e64726564666f6c64bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c649292a6616d6f756e74a3696e7492af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
48	812929620	\\x5572fff99bbd5dd2e9d6	\\x9b02ff03ffa6636c69656e74a0a0c42c8c7b5fe4c38432049203d9207e36623362653436627e63616139613338366463333433393732356464666136c40a0e6c3558c0b5f21391029000
48	2086402880	\\x55785cd08819ce264a27c08a6d41e511d596	\\x9193cf00035d013b37e000cf00066442a22d162992bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64b74465706f7369742e6164645f68756e64726564666f6c64
48	3506381292	\\x5572fff99bbd5dcd34b5	\\x9b03ff04ffa86f70657261746f72a93132372e302e302e31b2726570616972206f66206120706572696f64c0c40c0e6c3558c0b5f21391cd012e9000
51	1917013678	\\x55667a05434b241c6bc3	\\x92b361756374696f6e2d6465706f7369742e616464c4949301009295a5636c617373ab4465706f7369742e616464b361756374696f6e2d6465706f7369742e6164649392a6616d6f756e74a3696e7492a6736f75726365a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c422929300a6736f75726365c401a09300af6964656d706f74656e63795f6b6579c401c090
51	4205001417	\\x5572fff99bbd5dc80d5f	\\x9b00ff01ffa6636c69656e74a0a0c4607a05434b241c6bc39301a56669727374d94e74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339c09000
51	1772914986	\\x55660e6c3558c0b5f213	\\x92ae74656e7572652e6368616e676564c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
51	2959791047	\\x5572fff99bbd5dc6e6e8	\\x9b01ff02ffa6636c69656e74a0a0c4607a05434b241c6bc39301a56669727374d94e74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865c40a0e6c3558c0b5f21391019000
52	2529747244	\\x4d6b7469636b657400006536623261393733313433336138363934386435333336306665663266303231000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206536623261393733313433336138363934386435333336306665663266303231cf5735f37042eae9dbbc2f7368617264696e672f61756374696f6e2d6c6f742f686f6c6465729302c0c2c40cff4a332a0f43be157233f07dbc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0001cb41dacef91b3988dac3c30000
52	1186060359	\\x4d6b6772616e74656400006536623261393733313433336138363934386435333336306665663266303231000080000000000000008000000000000000	\\x26178ebaf5da239591d9206536623261393733313433336138363934386435333336306665663266303231
52	1468476829	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
52	2682473083	\\x4d6b7469636b657400006139646166373031663735386132666236643130383831316132386635383737000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206139646166373031663735386132666236643130383831316132386635383737cf1d9c8c9ea3eff220bb2f7368617264696e672f61756374696f6e2d6c6f742f6f6c6465729302c0c2c40cff4a0cdbc25b89da14202e65bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0004cb41dacef91b3d2be6c2c20000
52	610794545	\\x4d6b71756575650000c3a46e6e000080000000000000008000000000000004	\\x26178ebaf5da239591d9206139646166373031663735386132666236643130383831316132386635383737
52	780309841	\\x4d6b6167650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9206139646166373031663735386132666236643130383831316132386635383737
58	1028781630	\\x53e04120ed9025ad0206c1fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dacef91b43f2c8cb41dacef91b43f2dacb41dacef9b143f2dace6b3be46d00
55	2932405466	\\x530cdbc25b89da14202e65fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dacef91b3d1470cb41dacef91b3d149dcb41dacef9b13d149dce6b3be46c00
52	3200612596	\\x4d7a	\\x950012cd07e70000
52	2593267591	\\x4d6b7469636b657400006165383236383937363165343336363532373731633332373435306630363161000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206165383236383937363165343336363532373731633332373435306630363161cf223eb4c0a86bf042bb2f7368617264696e672f61756374696f6e2d6c6f742f6e657765729302c0c2c40cff4a0ddafb847e162e3bff87bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0006cb41dacef91b40c4f0c2c20000
52	503545219	\\x4d6b71756575650000c3a46e6e000080000000000000008000000000000006	\\x26178ebaf5da239591d9206165383236383937363165343336363532373731633332373435306630363161
52	1687224837	\\x4d6b6167650000000080000000000000008000000000000006	\\x26178ebaf5da239591d9206165383236383937363165343336363532373731633332373435306630363161
57	2690615552	\\x530ddafb847e162e3bff87fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dacef91b400788cb41dacef91b400799cb41dacef9b1400799ce6b3be46d00
52	3378072652	\\x4d6b73686172650000c3a46e6e000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593010305
52	731319535	\\x4d6b6e6578740000000080000000000000018000000000000005	\\x26178ebaf5da239591a4c3a46e6e
52	1128477812	\\x4d6b7469636b657400006537366335363766356237626239633631323231353063336534313639303661000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206537366335363766356237626239633631323231353063336534313639303661cf4fe975e4b999fcbdbc2f7368617264696e672f61756374696f6e2d6c6f742f757267656e749302c0c2c40cff4ae04120ed9025ad0206c1bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0507cb41dacef91b443ab1c2c20000
52	1793842164	\\x4d6b71756575650000c3a46e6e00007ffffffffffffffb8000000000000007	\\x26178ebaf5da239591d9206537366335363766356237626239633631323231353063336534313639303661
52	450714350	\\x4d6b6167650000000080000000000000008000000000000007	\\x26178ebaf5da239591d9206537366335363766356237626239633631323231353063336534313639303661
52	3481744574	\\x4d6b6e6578740000000080000000000000008000000000000009	\\x26178ebaf5da239591a3626f62
52	2999734237	\\x4d6b73686172650000626f62000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000109
52	3868589333	\\x4d6b7469636b657400003734633666616333303630373062313763396236666630656332336462336333000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203734633666616333303630373062313763396236666630656332336462336333cf108203554754f651bb2f7368617264696e672f61756374696f6e2d6c6f742f6f746865729302c0c2c40cff4a7162204bfec3ced5f223bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a3626f620008cb41dacef91b4805bdc2c20000
52	2705280586	\\x4d6b71756575650000626f62000080000000000000008000000000000008	\\x26178ebaf5da239591d9203734633666616333303630373062313763396236666630656332336462336333
52	3127877702	\\x4d6b6167650000000080000000000000008000000000000008	\\x26178ebaf5da239591d9203734633666616333303630373062313763396236666630656332336462336333
59	2713388661	\\x537162204bfec3ced5f223fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dacef91b47f278cb41dacef91b47f2c8cb41dacef9b147f2c8ce6b3be46d00
53	1252920078	\\x4d6b6e6578740000000080000000000000008000000000000002	\\x26178ebaf5da239591a0
53	2424123747	\\x4d6b73686172650000000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000102
53	2973477804	\\x4d6b7469636b657400006663353533336464313135333661633438396431303363633836646633346331000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206663353533336464313135333661633438396431303363633836646633346331cf154f1fe3576a767fbc2f7368617264696e672f61756374696f6e2d6c6f742f7061757365649302c0c2c40cff4a4121dfb59d648b1ee9b6d9237363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564a00001cb41dacef91b505efbc2c20000
53	3900266606	\\x4d6b71756575650000000080000000000000008000000000000001	\\x26178ebaf5da239591d9206663353533336464313135333661633438396431303363633836646633346331
53	2145115745	\\x4d6b6167650000000080000000000000008000000000000001	\\x26178ebaf5da239591d9206663353533336464313135333661633438396431303363633836646633346331
53	2323342378	\\x4d7a	\\x950005cd01d40000
53	357674589	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
60	608278567	\\x534121dfb59d648b1ee9b6fffffffe	\\x94c42a717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564c41c93cb41dacef91b4e5aa3cb41dacef91b4e5ab1cb41dacef9b14e5ab1ce6b3be46d00
62	2121951564	\\x53aeeae5e37066daea7520fffffffe	\\x94c40e7374617274206f6620736c656570c41392cb41dacef91b560926cb41dacef91b55d89dce6b3be46d00
62	2701058528	\\x53aeeae5e37066daea7520fffffffd	\\x94a5736c656570c40c9300c4079301a3616e7990c0ce6b3be46d01
63	614412908	\\x53aaafbcf42faa07572a47fffffffe	\\x94c40e7374617274206f6620636c6f7365c41392cb41dacef91b59903bcb41dacefc9f587f80ce6b3be46d00
62	356588190	\\x53aeeae5e37066daea7520fffffffb	\\x94a473746570c40c9300c4079301a3616e7990c0ce6b3be46d02
64	751070573	\\x5321c0c1fc288b700a9d58fffffffe	\\x94c40d7374617274206f6620736f6c64c41392cb41dacef91b5f93f7cb41fb09e190000000ce6b3be46d00
62	2303103485	\\x53aeeae5e37066daea7520fffffffa	\\x94a46c617374c40c9300c4079301a3616e7990c0ce6b3be46d03
61	713897789	\\x539de7a3f5b50ce31b903efffffffe	\\x94c40e7374617274206f6620636c6f7365c41392cb41dacef91b614a65cb41fb09e190000000ce6b3be46d00
62	3313762521	\\x53aeeae5e37066daea7520fffffffc	\\x94c4126661696c757265206f66206661696c757265c4619401c391c457969292b574657374732e636f6d7061742e776f726b5f617070aa537475636b4572726f7292a86275696c74696e73a9457863657074696f6ea66f757462696491c4129300c4079301a3616e7990a66f757462696490c0c391920101ce6b3be46d01
62	3084162013	\\x53aeeae5e37066daea7520fffffff9	\\x94a8616e6e6f756e6365c4109205c40c9300c4079301a3616e7990c0ce6b3be46d04
62	1555983420	\\x53aeeae5e37066daea7520fffffff8	\\x94c40d7374617274206f6620736f6c64c40b92cb41dacef91b64e659c0ce6b3be46d04
68	3382662513	\\x4d6b776865656c730000	\\x79537f1d443388c09102
68	4216936887	\\x4d7a	\\x95000114cf00066442a3eea3d301
68	398122346	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
68	4015754812	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
68	3583757188	\\x5572fff99bbd5c103ac6	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
70	2998378009	\\x4d6b776865656c730000	\\x79537f1d443388c09102
70	1471292553	\\x4d7a	\\x95000114cf00066442a3f4750601
70	1869371923	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
70	2032136036	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
70	3136716902	\\x5572fff99bbd5c0a4c50	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
73	557503920	\\x4d6b776865656c730000	\\x79537f1d443388c09102
73	3613644373	\\x4d7a	\\x95000114cf00066442a3f84d6001
73	1827873562	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
73	60475646	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
73	1691199493	\\x5572fff99bbd5c070585	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
67	2352557129	\\x47	\\x69865b6efd74a66060335bf8fb24ff04
74	2832782044	\\x539a37248d3a0c7749b0c0fffffffe	\\x94c4117374617274206f6620617070726f76616cc40b92cb41dacef922a53065c0ce6b3be48a00
76	1163937928	\\x53ba742b9b249d9cb63023fffffffe	\\x94c40c7374617274206f6620656e64c41392cb41dacef922bbd8e6cb41dacefca69ad63dce6b3be48a00
78	905921021	\\x5346691464a05f3b783d3ffffffffe	\\x94c40c7374617274206f6620656e64c41392cb41dacef922c4785ecb41fb09e190000000ce6b3be48b00
76	2975613787	\\x53ba742b9b249d9cb63023fffffffd	\\x94c40d64656c6179206f6620ff656e64c409cb41fb09e190000000ce6b3be49000
78	2886059533	\\x5346691464a05f3b783d3ffffffffd	\\x94c40d64656c6179206f6620ff656e64c409cb41dacefca69ad667ce6b3be49000
74	4038890556	\\x539a37248d3a0c7749b0c0fffffffd	\\x94c40c7374617274206f6620656e64c41392cb41dacef925d9993ecb41dacefca9d950b9ce6b3be49700
74	4112376290	\\x539a37248d3a0c7749b0c0fffffffc	\\x94c41264656c6179206f6620ff617070726f76616cc409cbfff0000000000000ce6b3be49700
83	3548525932	\\x53974beaf59dcaee56e53dfffffffe	\\x94c40f6661696c757265206f662072656164c4fd9401c391c4f3969392b36e6f64652e776f726b6572732e6572726f7273ab576f726b65724572726f7292ab6e6f64652e6572726f7273ab54656e7572654572726f7292a86275696c74696e73a9457863657074696f6ed94774686520776f726b6572206f6620726561645f70616765206861732064696564206f66205349474b494c4c2c207065726861707320666f72206c61636b206f66206d656d6f727991c4549300c4079301a3616e7990d94774686520776f726b6572206f6620726561645f70616765206861732064696564206f66205349474b494c4c2c207065726861707320666f72206c61636b206f66206d656d6f727990c0c391920001ce6b3be4d700
83	278345939	\\x53974beaf59dcaee56e53dfffffffd	\\x94a46e6f7465c4549300c4079301a3616e7990d94774686520776f726b6572206f6620726561645f70616765206861732064696564206f66205349474b494c4c2c207065726861707320666f72206c61636b206f66206d656d6f7279ce6b3be4d701
85	4208207505	\\x496ed7a70b0952b09c3baab8a752576e64	\\x00066442af8f9a000000000000000000
101	3301838322	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
101	3990366943	\\x4d6b6100ffc3a90000ffffffffffffffff7a0000ffffffffffffffffffffffffffffffff	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a46c617374
101	4254205157	\\x4d7a	\\x950005cd01eb0000
104	3289533211	\\x4d7a	\\x950001440000
104	1310295656	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
101	860778961	\\x4d6b610000800000000000000aff000000000000000000000000000000000003	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374656e
101	3955506822	\\x4d6b610000800000000000000200ff000000000000000000000000000000000002	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374776f
101	1284771877	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
101	3184323486	\\x4d6b00000000000000000000000000000000000000000000000000000000	\\x3582da7d85d3eca69192af617263686976652e73616d706c6564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
104	2290807022	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
106	3571399684	\\x4d6b8000000000000001	\\xa13405ae9c53991491a161
106	3212985992	\\x4d66a13405ae9c539914	\\x9391a3696e74c2c4269301009195a5636c617373ac4368616e6765645b7374725dc09192a57374617465a373747280
106	1548333852	\\x4d6b8000000000000002	\\xa13405ae9c53991491a162
106	3785201859	\\x466e65777300690000000000000003	\\x00066442afaaa31d00066442afaaa31d93a0c4079301a373747290a163
106	3269453369	\\x4d6b8000000000000003	\\xa13405ae9c53991491a163
106	85918385	\\x466e65777300690000000000000004	\\x00066442afaaa31d00066442afaaa31d93a0c4079301a373747290a164
106	1884234708	\\x4d6b8000000000000004	\\xa13405ae9c53991491a164
106	420918270	\\x466e65777300690000000000000005	\\x00066442afaaa31d00066442afaaa31d93a0c4079301a373747290a165
106	3144837793	\\x23466e657773	\\x000000000000000500066442afaaa31d
106	275464765	\\x4d6b8000000000000005	\\xa13405ae9c53991491a165
106	2294682373	\\x4d7a	\\x950005690000
111	857405237	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000000	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40791a57468697264
111	4265840029	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000001	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40891a6666f75727468
113	1895067852	\\x47	\\xb21e87335e19108dd02ea61929a81825
114	4042021788	\\x47	\\x9dd487d1bfdcf88dad992848974b329d
119	1761720763	\\x2343	\\x00066442b108800e
131	1536283842	\\x49e3693a465d8d3b7697aae2fdf61b6655	\\x00066442b123e1740000000000000000
112	173972303	\\x49b66193c8d0ce7d76a55907d8928078ea	\\x00066442b123e1740000000000000003
134	562307205	\\x4935c8a76207a28e62c5217dd856a57f42	\\x00066442b1279ef700000000000000069602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109
136	3479235818	\\x4969873922847cb8eb8b0fe921dd53eeab	\\x00066442b1468ee50000000000000007
137	1928755141	\\x466e6f746573006e616e6e	\\x
137	959089462	\\x466e6f74657300690000000000000003	\\x00066442b1577fb000066442b1577fb093ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a163
137	2582195833	\\x466e6f74657300690000000000000004	\\x00066442b1577fb000066442b1577fb093ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a164
137	2066222831	\\x466e6f74657300690000000000000005	\\x00066442b1577fb000066442b1577fb093ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a165
137	347572436	\\x23466e6f746573	\\x000000000000000500066442b1577fb0
\.

COPY stored_work.tenure_projections (cluster, name, origin, "position") FROM stdin;
compat	table.billing_tenants	billing-tenant in journal b643f2b057694582bf3bb2a9ecd1c853	1799087170701641
compat	table.rental_bikes	rental-bike in journal b643f2b057694582bf3bb2a9ecd1c853	1799087243509769
compat	stored	meter in journal b643f2b057694582bf3bb2a9ecd1c853	1799087443483974
\.

COPY stored_work.tenure_projections_marks (cluster, name, entity_id, form, log, changes, has_moved) FROM stdin;
compat	table.billing_tenants	\\xff6175646974	[null, false]	0	0	f
compat	table.billing_tenants	\\x6e6577	4397c6697669d1cc	1799087170475782	1	f
compat	table.billing_tenants	\\x6d69677261746564	4397c6697669d1cc	0	9	f
compat	table.billing_tenants	\\x646f726d616e74	4397c6697669d1cc/12a4f56f8076c34b	1799087162961688	1	f
compat	table.billing_tenants	\\x657261736564	4397c6697669d1cc/12a4f56f8076c34b	1799087163203270	1	f
compat	table.billing_tenants	\\xff726576696577	["4397c6697669d1cc/12a4f56f8076c34b seal:marks:9a74fcb200b58390 seal:maps:27f8dbc8a411e49f", null, true]	0	0	f
compat	table.rental_bikes	\\xff6175646974	[null, false]	0	0	f
compat	table.rental_bikes	\\x61	ec6acf815f35cc27	1799087241208787	1	f
compat	table.rental_bikes	\\x62	ec6acf815f35cc27	1799087241590022	1	f
compat	table.rental_bikes	\\x63	ec6acf815f35cc27	1799087241842016	1	f
compat	table.rental_bikes	\\xff726576696577	["ec6acf815f35cc27/8500b44ece5f36d8 seal:marks:eaff0f92035f5305 seal:maps:bcbc251d7392dfd0", null, true]	0	0	f
\.

SELECT pg_catalog.setval('stored_work.tenure_journal_batches_id_seq', 181, true);

SELECT pg_catalog.setval('stored_work.tenure_journal_streams_id_seq', 139, true);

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
