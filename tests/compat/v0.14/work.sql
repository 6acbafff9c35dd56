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

CREATE PROCEDURE stored_work.tenure_journal_outcomes_v1(IN journal text, IN type_id bigint, IN only_id bytea, IN before_us bigint, IN before_stream bigint, IN before_key bytea, IN most bigint, IN digests_text text, IN blob bytea, INOUT reply bytea)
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
    DECLARE now_us bigint := (extract(epoch FROM clock_timestamp()) * 1e6)::bigint; digests bigint[] := digests_text; its bigint;
    BEGIN
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM "stored_work".tenure_journal_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE 'TJ001' USING MESSAGE = 'it has another journal id';
        END IF;
        SET LOCAL enable_incremental_sort = off;
        IF NOT pg_relation_size('"stored_work".tenure_journal_receipts') <= 67108864 AND 2 > (
            SELECT count(*) FROM pg_index WHERE indisvalid AND indexrelid IN (to_regclass('"stored_work".tenure_journal_outcomes'), to_regclass('"stored_work".tenure_journal_outcomes_of')))
        THEN
            reply := decode('90', 'hex');
        ELSIF only_id IS NULL THEN
            SELECT string_agg(decode('99d3', 'hex') || int8send(at_us) || decode('d3', 'hex') || int8send(stream) || decode('c6', 'hex') || int4send(length(key)) || key || decode('d3', 'hex') || int8send(now_us-at_us) || decode('c6', 'hex') || int4send(length(digest)) || digest || decode('c6', 'hex') || int4send(length(answer)) || answer || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(erased) || decode('d3', 'hex') || int8send(ok), '')
            INTO reply FROM (
                SELECT r.* FROM (SELECT place, substr(blob, digests[1][place]::int, digests[2][place]::int) AS wanted FROM generate_series(1, array_length(digests, 2)) place) w, LATERAL (
                    SELECT at_us, stream, key, digest, substr(answer, 1, 600) AS answer
                    FROM "stored_work".tenure_journal_receipts WHERE digest = wanted AND substr(key, 1, 2) = decode('ff44', 'hex') AND length(digest) = 16 AND at_us < 9223372036854775807 AND (at_us, stream, key) < (before_us, before_stream, before_key)
                    ORDER BY at_us DESC, stream DESC, key DESC LIMIT most) r
                ORDER BY at_us DESC, stream DESC, key DESC LIMIT most) n,
            LATERAL (
                SELECT entity_id, erased, (type = type_id AND (SELECT is_erasing FROM "stored_work".tenure_journal_marks m WHERE m.stream = n.stream) IS NOT TRUE)::int ok
                FROM "stored_work".tenure_journal_streams WHERE id = n.stream LIMIT 1) s;
        ELSE
            SELECT id INTO its FROM "stored_work".tenure_journal_streams WHERE type = type_id AND entity_id = only_id;
            SELECT string_agg(decode('99d3', 'hex') || int8send(at_us) || decode('d3', 'hex') || int8send(stream) || decode('c6', 'hex') || int4send(length(key)) || key || decode('d3', 'hex') || int8send(now_us-at_us) || decode('c6', 'hex') || int4send(length(digest)) || digest || decode('c6', 'hex') || int4send(length(answer)) || answer || decode('c6', 'hex') || int4send(length(entity_id)) || entity_id || decode('d3', 'hex') || int8send(erased) || decode('d3', 'hex') || int8send(ok), '')
            INTO reply FROM (
                SELECT r.* FROM (SELECT place, substr(blob, digests[1][place]::int, digests[2][place]::int) AS wanted FROM generate_series(1, array_length(digests, 2)) place) w, LATERAL (
                    SELECT at_us, stream, key, digest, substr(answer, 1, 600) AS answer
                    FROM "stored_work".tenure_journal_receipts WHERE digest = wanted AND substr(key, 1, 2) = decode('ff44', 'hex') AND octet_length(digest) = 16 AND at_us < 9223372036854775807 AND stream = its AND (at_us, key) < (before_us, before_key)
                    ORDER BY at_us DESC, stream DESC, key DESC LIMIT most) r
                ORDER BY at_us DESC, stream DESC, key DESC LIMIT most) n,
            LATERAL (
                SELECT entity_id, erased, (type = type_id AND (SELECT is_erasing FROM "stored_work".tenure_journal_marks m WHERE m.stream = n.stream) IS NOT TRUE)::int ok
                FROM "stored_work".tenure_journal_streams WHERE id = n.stream LIMIT 1) s;
        END IF;
    END;
    COMMIT;
END $$;

ALTER PROCEDURE stored_work.tenure_journal_outcomes_v1(IN journal text, IN type_id bigint, IN only_id bytea, IN before_us bigint, IN before_stream bigint, IN before_key bytea, IN most bigint, IN digests_text text, IN blob bytea, INOUT reply bytea) OWNER TO app;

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
1328490200656867984	0	9	1	{9}	{1}	{1}
1328490200656867984	0	11	1	{3}	{3}	{3}
1328490200656867984	0	12	1	{4}	{2}	{2}
1328490200656867984	0	13	1	{7}	{2}	{2}
1328490200656867984	0	15	1	{3}	{4}	{4}
8151244448388726469	1799419989185497	10	1	{10}	{1}	{1}
8151244448388726469	1799419989185498	14	1	{5}	{2}	{2}
1328490200656867984	0	16	1	{7}	{3}	{3}
1328490200656867984	0	17	1	{7}	{4}	{4}
1328490200656867984	0	18	1	{7}	{5}	{5}
1328490200656867984	0	23	1	{14}	{1}	{1}
1328490200656867984	0	27	1	{19}	{1}	{1}
1328490200656867984	0	39	1	{25}	{1}	{1}
1328490200656867984	0	41	1	{26}	{1}	{1}
1328490200656867984	0	42	1	{25}	{2}	{2}
1328490200656867984	0	43	1	{27}	{1}	{1}
1328490200656867984	0	44	1	{28}	{1}	{1}
1328490200656867984	0	45	1	{25}	{3}	{3}
1328490200656867984	0	46	1	{29}	{1}	{1}
1328490200656867984	0	50	1	{31}	{1}	{1}
8151244448388726469	1799420195671479	19	1	{11}	{1}	{1}
1653097064859489166	1799420195713209	22	1	{13}	{1}	{1}
1653097064859489166	1799420195713210	24	1	{15}	{1}	{1}
1653097064859489166	1799420195713211	29	1	{12}	{2}	{2}
6118991916730684039	1799420195729908	30	1	{16}	{3}	{3}
960225137990675555	1799420195738760	47	1	{24}	{3}	{3}
1882804658230494396	1799420195741064	49	1	{30}	{2}	{2}
1328490200656867984	0	61	1	{44}	{1}	{1}
1328490200656867984	0	64	1	{46}	{1}	{1}
1328490200656867984	0	67	1	{48}	{1}	{1}
1328490200656867984	0	73	1	{50}	{1}	{1}
1328490200656867984	0	74	1	{28}	{2}	{2}
1328490200656867984	0	75	1	{50}	{2}	{2}
1328490200656867984	0	76	1	{51}	{1}	{1}
804696994614097809	0	84	1	{55}	{1}	{1}
804696994614097809	0	86	1	{56}	{1}	{1}
1328490200656867984	0	87	1	{57}	{1}	{1}
804696994614097809	0	89	1	{58}	{1}	{1}
804696994614097809	0	91	1	{59}	{1}	{1}
804696994614097809	0	93	1	{60}	{1}	{1}
804696994614097809	0	95	1	{61}	{1}	{1}
804696994614097809	0	96	1	{62}	{1}	{1}
804696994614097809	0	98	1	{63}	{1}	{1}
804696994614097809	0	99	1	{64}	{1}	{1}
804696994614097809	0	100	1	{65}	{1}	{1}
804696994614097809	0	101	1	{66}	{1}	{1}
1771267937646906231	0	102	1	{67}	{1}	{1}
1882804658230494396	1799420195741065	51	1	{32}	{1}	{1}
7815896396040110425	1799420195751673	63	1	{45}	{1}	{1}
7815896396040110425	1799420195751674	66	1	{47}	{1}	{1}
7815896396040110425	1799420195751675	69	1	{43}	{2}	{2}
5735809406767404057	1799420195757225	79	1	{49}	{4}	{4}
5735809406767404057	1799420195757227	81	1	{52}	{2}	{2}
3235728092565730194	1799420195769138	71	1	{42}	{7}	{7}
1328490200656867984	0	104	1	{70}	{1}	{1}
1328490200656867984	0	106	1	{72}	{1}	{1}
1328490200656867984	0	107	1	{73}	{1}	{1}
1328490200656867984	0	109	1	{75}	{1}	{1}
1328490200656867984	0	112	1	{78}	{1}	{1}
1328490200656867984	0	114	1	{28}	{3}	{3}
1328490200656867984	0	115	1	{72}	{2}	{2}
1328490200656867984	0	116	1	{80}	{1}	{1}
1328490200656867984	0	117	1	{81}	{1}	{1}
1328490200656867984	0	118	1	{72}	{3}	{3}
135540189845862912	1799420060282044	103	1	{69}	{1}	{1}
135540189845862912	1799420060282045	105	1	{71}	{1}	{1}
135540189845862912	1799420060282046	108	1	{74}	{1}	{1}
1328490200656867984	0	121	1	{75}	{2}	{2}
1328490200656867984	0	122	1	{72}	{4}	{4}
1328490200656867984	0	123	1	{83}	{1}	{1}
1328490200656867984	0	124	1	{75}	{3}	{3}
9158699437890953081	0	125	1	{84}	{1}	{1}
1328490200656867984	0	126	1	{85}	{1}	{1}
2169892974022028307	0	127	1	{86}	{1}	{1}
1328490200656867984	0	128	1	{87}	{1}	{1}
1328490200656867984	0	130	1	{89}	{1}	{1}
1328490200656867984	0	131	1	{91}	{1}	{1}
1328490200656867984	0	132	1	{92}	{1}	{1}
1328490200656867984	0	134	1	{89}	{2}	{2}
3453330637035031283	0	135	1	{93}	{1}	{1}
1328490200656867984	0	136	1	{94}	{1}	{1}
1328490200656867984	0	137	1	{95}	{1}	{1}
1328490200656867984	0	139	1	{97}	{1}	{1}
5172241153998043596	0	140	1	{98}	{1}	{1}
5172241153998043596	0	141	1	{99}	{1}	{1}
1328490200656867984	0	142	1	{100}	{1}	{1}
5172241153998043596	0	143	1	{101}	{1}	{1}
5172241153998043596	0	144	1	{102}	{1}	{1}
5172241153998043596	0	145	1	{103}	{1}	{1}
5172241153998043596	0	146	1	{104}	{1}	{1}
5172241153998043596	0	147	1	{105}	{1}	{1}
5172241153998043596	0	148	1	{106}	{1}	{1}
5172241153998043596	0	149	1	{107}	{1}	{1}
5172241153998043596	0	150	1	{108}	{1}	{1}
5172241153998043596	0	151	1	{109}	{1}	{1}
5172241153998043596	0	152	1	{110}	{1}	{1}
5172241153998043596	0	153	1	{111}	{1}	{1}
8421785309294047176	1799420195776612	110	1	{76}	{1}	{1}
346778103259644812	1799420195784571	133	1	{88}	{2}	{2}
5172241153998043596	0	154	1	{112}	{1}	{1}
5172241153998043596	0	155	1	{113}	{1}	{1}
5172241153998043596	0	156	1	{114}	{1}	{1}
5172241153998043596	0	157	1	{115}	{1}	{1}
5172241153998043596	0	158	1	{116}	{1}	{1}
5172241153998043596	0	159	1	{117}	{1}	{1}
5172241153998043596	0	160	1	{118}	{1}	{1}
5172241153998043596	0	161	1	{119}	{1}	{1}
5172241153998043596	0	162	1	{120}	{1}	{1}
5172241153998043596	0	163	1	{121}	{1}	{1}
5172241153998043596	0	164	1	{122}	{1}	{1}
5172241153998043596	0	165	1	{123}	{1}	{1}
5172241153998043596	0	166	1	{124}	{1}	{1}
1328490200656867984	0	169	1	{128}	{1}	{1}
5180975036218959721	0	174	1	{125}	{1}	{1}
1328490200656867984	0	176	1	{134}	{1}	{1}
3462698540054181922	0	179	1	{140}	{1}	{1}
1328490200656867984	0	180	1	{143}	{1}	{1}
1328490200656867984	0	181	1	{144}	{1}	{1}
3462698540054181922	0	182	1	{145}	{1}	{1}
1328490200656867984	0	185	1	{147}	{1}	{1}
1328490200656867984	0	186	1	{148}	{1}	{1}
1328490200656867984	0	187	1	{149}	{1}	{1}
1328490200656867984	0	197	1	{155}	{1}	{1}
1328490200656867984	0	198	1	{156}	{1}	{1}
3662140319945989431	1799420178440254	201	1	{157}	{3}	{3}
1328490200656867984	0	202	1	{158}	{1}	{1}
1328490200656867984	0	204	1	{158}	{2}	{2}
1328490200656867984	0	205	1	{160}	{1}	{1}
6060878076564989852	1799420195804581	167	1	{126}	{1}	{1}
6060878076564989852	1799420195804582	168	1	{127}	{1}	{1}
6060878076564989852	1799420195804583	170	1	{129}	{1}	{1}
6060878076564989852	1799420195804584	171	1	{130}	{1}	{1}
6060878076564989852	1799420195804585	172	1	{131}	{1}	{1}
6060878076564989852	1799420195804586	173	1	{132}	{1}	{1}
1328490200656867984	0	207	1	{160}	{2}	{2}
1328490200656867984	0	208	1	{155}	{2}	{2}
6118991916730684039	1799420195729913	34	1	{20}	{2}	{2}
6118991916730684039	1799420195729916	37	1	{22}	{2}	{2}
6118991916730684039	1799420195729912	33	2	{0,17}	{1,4}	{1,4}
1882804658230494396	1799420195741066	52	1	{33}	{1}	{1}
1882804658230494396	1799420195741067	53	1	{34}	{1}	{1}
1882804658230494396	1799420195741068	54	1	{35}	{1}	{1}
1882804658230494396	1799420195741069	55	1	{36}	{1}	{1}
1882804658230494396	1799420195741070	56	1	{37}	{1}	{1}
1882804658230494396	1799420195741071	57	1	{38}	{1}	{1}
1882804658230494396	1799420195741072	58	1	{41}	{1}	{1}
3235728092565730194	1799420195769147	94	1	{53}	{7}	{7}
3235728092565730194	1799420195769148	97	1	{54}	{3}	{3}
8421785309294047176	1799420195776615	119	1	{77}	{2}	{2}
8421785309294047176	1799420195776616	120	1	{79}	{2}	{2}
1465777953338461795	1799420195798625	191	1	{146}	{6}	{6}
6060878076564989852	1799420195804587	175	1	{133}	{1}	{1}
6060878076564989852	1799420195804589	177	2	{135,136}	{1,1}	{1,1}
6060878076564989852	1799420195804590	178	1	{139}	{1}	{1}
6060878076564989852	1799420195804592	193	1	{150}	{2}	{2}
6060878076564989852	1799420195804594	195	1	{151}	{2}	{2}
5921205386598708629	1799420195813564	206	1	{153}	{2}	{2}
3662140319945989431	1799420178440257	209	1	{157}	{4}	{4}
3662140319945989431	1799420178440258	210	1	{157}	{5}	{5}
9020087166027186593	0	211	1	{161}	{1}	{1}
1328490200656867984	0	212	1	{163}	{1}	{1}
7219476626195983703	0	213	1	{165}	{1}	{1}
9020087166027186593	0	214	1	{164}	{1}	{1}
1328490200656867984	0	215	1	{168}	{1}	{1}
7219476626195983703	0	216	1	{171}	{1}	{1}
5329749118707119097	0	217	1	{152}	{1}	{1}
1328490200656867984	0	218	1	{172}	{1}	{1}
7219476626195983703	0	219	1	{176}	{1}	{1}
1328490200656867984	0	220	1	{179}	{1}	{1}
\.

COPY stored_work.tenure_journal_claims (stream, epoch, ended, version) FROM stdin;
1	1799419977556863	0	0
2	1799419977556863	0	0
3	1799419977777204	0	0
4	1799419977792557	0	0
5	1799419977822504	0	0
6	1799419977857674	0	0
7	1799419977926295	0	0
8	1799419978057463	0	0
3	1799419978105198	1799419977777204	1
1	1799419988513445	1799419977556863	1
9	1799419988602103	0	0
10	1799419988757205	0	0
5	1799419988868536	1799419977822504	5
3	1799419988929361	1799419978105198	2
4	1799419988969679	1799419977792557	1
7	1799419989016686	1799419977926295	1
3	1799419989084716	1799419988929361	3
7	1799419989272817	1799419989016686	2
7	1799419989444695	1799419989272817	3
7	1799419989837746	1799419989444695	4
11	1799419991824050	0	0
6	1799419991855042	1799419977857674	2
6	1799419991921507	1799419991855042	4
12	1799419991921507	0	0
13	1799419991967841	0	0
14	1799419991988481	0	0
15	1799419992027280	0	0
17	1799419992060685	0	0
16	1799419992060685	0	0
18	1799419992110613	0	0
19	1799419992129229	0	0
18	1799419992130696	1799419992110613	0
20	1799419992207479	0	0
21	1799419992224802	0	0
21	1799419992265602	1799419992224802	2
22	1799419992265602	0	0
23	1799419992294192	0	0
22	1799419992294192	1799419992265602	2
23	1799419992411220	1799419992294192	0
23	1799419992424650	1799419992411220	0
23	1799419993383990	1799419992424650	0
23	1799419993392596	1799419993383990	0
24	1799420006012181	0	0
25	1799420006094291	0	0
26	1799420006238300	0	0
25	1799420006328681	1799420006094291	1
27	1799420006478111	0	0
28	1799420006532699	0	0
25	1799420006582065	1799420006328681	2
24	1799420006608682	1799420006012181	2
29	1799420006637435	0	0
24	1799420006653948	1799420006608682	3
30	1799420006849956	0	0
31	1799420006917556	0	0
32	1799420006922023	0	0
33	1799420006935934	0	0
34	1799420006966961	0	0
35	1799420007016749	0	0
36	1799420007056683	0	0
37	1799420007096202	0	0
38	1799420007127012	0	0
39	1799420007147966	0	0
39	1799420007180768	1799420007147966	0
40	1799420007188737	0	0
41	1799420007202829	0	0
42	1799420023274025	0	0
43	1799420023389840	0	0
44	1799420023415448	0	0
45	1799420023432657	0	0
46	1799420023440599	0	0
47	1799420023496636	0	0
48	1799420023499999	0	0
49	1799420040621794	0	0
50	1799420040840519	0	0
42	1799420040869188	1799420023274025	8
28	1799420041134783	1799420006532699	1
50	1799420041163909	1799420040840519	1
51	1799420041215833	0	0
49	1799420041235243	1799420040621794	1
49	1799420041259814	1799420041235243	2
49	1799420041407420	1799420041259814	3
49	1799420041431114	1799420041407420	4
52	1799420041699090	0	0
53	1799420041850326	0	0
54	1799420041908205	0	0
55	1799420041976703	0	0
56	1799420042014222	0	0
57	1799420042064580	0	0
58	1799420042100709	0	0
59	1799420042128749	0	0
60	1799420042164428	0	0
61	1799420042191000	0	0
62	1799420042223763	0	0
63	1799420042242414	0	0
64	1799420042267317	0	0
65	1799420042288569	0	0
66	1799420042343384	0	0
68	1799420059629744	0	0
67	1799420059629744	0	0
69	1799420059897258	0	0
70	1799420059903849	0	0
71	1799420059954379	0	0
72	1799420059972518	0	0
73	1799420059976732	0	0
74	1799420059984860	0	0
75	1799420059986625	0	0
76	1799420059996491	0	0
77	1799420060049046	0	0
78	1799420060053850	0	0
79	1799420060095054	0	0
28	1799420060174592	1799420041134783	2
72	1799420060194218	1799420059972518	1
80	1799420060216799	0	0
72	1799420060248506	1799420060194218	2
81	1799420060252911	0	0
75	1799420070173154	1799420059986625	1
68	1799420070743574	1799420059629744	1
67	1799420070789312	1799420059629744	1
82	1799420070937083	0	0
76	1799420070937083	1799420059996491	4
72	1799420070967965	1799420060248506	3
77	1799420071020680	1799420060049046	7
79	1799420071086778	1799420060095054	7
83	1799420071100693	0	0
75	1799420071433134	1799420070173154	2
84	1799420088355007	0	0
85	1799420088553097	0	0
86	1799420111909865	0	0
87	1799420112060642	0	0
88	1799420112088877	0	0
89	1799420112120692	0	0
90	1799420112137590	0	0
90	1799420113274639	1799420112137590	3
90	1799420114131032	1799420113274639	5
90	1799420119082163	1799420114131032	5
90	1799420119391031	1799420119082163	8
91	1799420121373650	0	0
86	1799420121413156	1799420111909865	1
92	1799420121524693	0	0
88	1799420121540889	1799420112088877	1
89	1799420121649155	1799420112120692	1
93	1799420121685120	0	0
94	1799420121753140	0	0
95	1799420121758174	0	0
96	1799420121787851	0	0
97	1799420121842805	0	0
96	1799420121909374	1799420121787851	3
98	1799420121941197	0	0
99	1799420121972810	0	0
100	1799420121983560	0	0
101	1799420122005909	0	0
102	1799420122037724	0	0
103	1799420122088652	0	0
104	1799420122124571	0	0
105	1799420122353959	0	0
106	1799420122418780	0	0
107	1799420122476023	0	0
108	1799420122516855	0	0
109	1799420122539052	0	0
110	1799420122577180	0	0
111	1799420122604698	0	0
112	1799420122640688	0	0
113	1799420122676627	0	0
114	1799420122715280	0	0
115	1799420122749877	0	0
116	1799420122785248	0	0
117	1799420122809301	0	0
118	1799420122834196	0	0
119	1799420122865859	0	0
120	1799420122948790	0	0
121	1799420122986306	0	0
122	1799420123061474	0	0
123	1799420123134477	0	0
124	1799420123190489	0	0
90	1799420123251644	1799420119391031	10
125	1799420137273169	0	0
126	1799420137273169	0	0
127	1799420137452817	0	0
128	1799420137470181	0	0
125	1799420148525251	1799420137273169	0
129	1799420148574620	0	0
126	1799420148722999	1799420137273169	1
127	1799420148855117	1799420137452817	1
125	1799420161493654	1799420148525251	0
130	1799420161493654	0	0
126	1799420161699098	1799420148722999	4
129	1799420161699098	1799420148574620	1
127	1799420161875767	1799420148855117	1
125	1799420174550343	1799420161493654	0
131	1799420174550343	0	0
126	1799420174724745	1799420161699098	7
129	1799420174724745	1799420161699098	4
130	1799420174724745	1799420161493654	1
132	1799420174832290	0	0
133	1799420174944802	0	0
134	1799420174957322	0	0
137	1799420174988673	0	0
138	1799420174988673	0	0
136	1799420174988673	0	0
135	1799420174988673	0	0
139	1799420175049287	0	0
125	1799420175086964	1799420174550343	1
140	1799420175097499	0	0
141	1799420175097499	0	0
142	1799420175142143	0	0
143	1799420175160673	0	0
144	1799420175162023	0	0
145	1799420175164503	0	0
146	1799420175360680	0	0
147	1799420175420302	0	0
148	1799420175421595	0	0
149	1799420175422321	0	0
150	1799420175527748	0	0
151	1799420175576796	0	0
125	1799420176135200	1799420175086964	1
152	1799420178080764	0	0
154	1799420178080764	0	0
153	1799420178080764	0	0
155	1799420178256284	0	0
156	1799420178284977	0	0
157	1799420178409298	0	0
158	1799420178436133	0	0
159	1799420178449027	0	0
158	1799420178512609	1799420178436133	1
160	1799420178516524	0	0
160	1799420193613034	1799420178516524	1
155	1799420193616536	1799420178256284	1
159	1799420195612029	1799420178449027	1
159	1799420195629534	1799420195612029	2
159	1799420195837155	1799420195629534	2
161	1799420195984628	0	0
162	1799420196001918	0	0
163	1799420196007567	0	0
164	1799420196010386	0	0
165	1799420196027774	0	0
166	1799420196027774	0	0
167	1799420196050265	0	0
168	1799420196059244	0	0
169	1799420196069244	0	0
170	1799420196092244	0	0
171	1799420196106493	0	0
172	1799420196137338	0	0
173	1799420196143097	0	0
174	1799420196146835	0	0
166	1799420196151428	1799420196027774	2
167	1799420196177391	1799420196050265	2
169	1799420196188306	1799420196069244	1
171	1799420196220997	1799420196106493	1
152	1799420196237163	1799420178080764	1
173	1799420196265059	1799420196143097	4
171	1799420197058220	1799420196220997	1
169	1799420197088703	1799420196188306	3
166	1799420197113767	1799420196151428	4
167	1799420197138250	1799420196177391	4
152	1799420197328732	1799420196237163	1
173	1799420197351106	1799420196265059	6
175	1799420198149491	0	0
176	1799420198165989	0	0
167	1799420198930336	1799420197138250	6
171	1799420199040670	1799420197058220	1
169	1799420199065176	1799420197088703	5
152	1799420199125735	1799420197328732	1
177	1799420199170181	0	0
178	1799420199175774	0	0
179	1799420199204691	0	0
173	1799420199215331	1799420197351106	8
166	1799420199292719	1799420197113767	6
\.

COPY stored_work.tenure_journal_erasures (stream, seq, type, "position") FROM stdin;
6	2	8151244448388726469	1799420195671478
21	1	6118991916730684039	1799420195729903
22	1	6118991916730684039	1799420195729904
96	1	4368061993755879421	1799420195789513
159	1	3662140319945989431	1799420178440256
\.

COPY stored_work.tenure_journal_events (stream, seq, kind, checksum, data) FROM stdin;
2	1	1235147928798238711	3936559278	\\x919101
3	1	163620015970503917	589016620	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d7d
4	1	163620015970503917	20834174	\\x7b2234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
7	1	163620015970503917	3714300763	\\x7b22756964223a203536333732333530393931323833353935332c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
8	1	163620015970503917	3222354667	\\x7b227365616c3a6d61726b733a35323336663130336335393230366635223a205b226666222c20315d7d
3	2	163620015970503917	461039585	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a38373063636664336366333939323661223a205b226666222c20315d7d
9	1	163620015970503917	1489102409	\\x7b227570677261646573223a207b2231223a205b2266726f6d5f7631222c2022616438306537666437396666222c2022313330646534323833313738225d2c202232223a205b22746f5f63656e7473222c2022346432623963313666633563222c2022393738333363656236663134225d7d7d
10	1	5657184847695845478	2871815755	\\x9291ccfa03
3	3	163620015970503917	32819219	\\x7b2230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a38373063636664336366333939323661223a205b226666222c20315d7d
4	2	163620015970503917	1178945	\\x7b2264343037323262323836623837613663223a205b22366536353737222c20305d2c202234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
7	2	163620015970503917	373511766	\\x7b22756964223a20302c20226c6f7374223a20312c2022756e74696c223a20302c202272657472795f6174223a20302e307d
5	2	8947925049047052359	3243362348	\\x9291ccc803
3	4	163620015970503917	3706136114	\\x7b2263313635323663326137353539623432223a205b2236643639363737323631373436353634222c20325d2c202230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a38373063636664336366333939323661223a205b226666222c20315d7d
7	3	163620015970503917	3071643166	\\x7b22756964223a203738313730363838303737343830303233382c20226c6f7374223a20312c2022756e74696c223a20313739393431393938393138353439382c202272657472795f6174223a20302e307d
7	4	163620015970503917	2360420912	\\x7b22756964223a203738313730363838303737343830303233382c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
7	5	163620015970503917	3363775964	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
11	1	5657184847695845478	1668101326	\\x9291cd01c203
13	1	2522453973822713543	3764707294	\\x9190
14	1	163620015970503917	1604488959	\\x7b2233623731376436616133616137363637223a205b2237333734363537303733222c20315d7d
15	1	2522453973822713543	2241515368	\\x9190
19	1	163620015970503917	1365785157	\\x7b2233623731376436616133616137363637223a205b2237333734363537303733222c20315d7d
12	2	2522453973822713543	3739378482	\\x9191a6636f6d6d6974
16	3	2522453973822713543	226231752	\\x9193a5696e6e6572a5696e6e6572a76f776e206b6579
17	4	2522453973822713543	224107060	\\x9194a463616c6ca5696e6e6572a5696e6e6572a76f776e206b6579
20	2	2522453973822713543	3834082432	\\x9192a96175746f6d61746963a56b65796564
22	2	2522453973822713543	3580905137	\\x9191ab7365636f6e64206c696665
25	1	163620015970503917	2256407018	\\x7b227365616c3a636c61737365732d653631326637306463363831346265633a63383261373731653330613961396333223a205b226666222c20315d7d
26	1	163620015970503917	2803850862	\\x7b2234643735383431383536363232656261223a205b223730222c20305d7d
25	2	163620015970503917	2043286977	\\x7b2237363662366130626635643537633864223a205b223730222c20315d2c20227365616c3a636c61737365732d653631326637306463363831346265633a63383261373731653330613961396333223a205b226666222c20315d7d
27	1	163620015970503917	1198027497	\\x7b2264757479223a2022636c61737365732d65363132663730646336383134626563222c20227365616c223a20227365616c3a636c61737365732d653631326637306463363831346265633a63383261373731653330613961396333227d
28	1	163620015970503917	2639634265	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e307d
25	3	163620015970503917	2320341711	\\x7b2237363662366130626635643537633864223a205b223730222c20315d2c20227365616c3a636c61737365732d653631326637306463363831346265633a63383261373731653330613961396333223a205b226666222c20315d2c20227365616c3a686973746f72793a38306166326561653833626239663561223a205b226666222c20315d7d
29	1	163620015970503917	655187854	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a38306166326561653833626239663561222c20313739393432303030363539323130352c20313739393333333630363539323130352c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
24	3	7874694709447974187	1869076544	\\x91920692c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c646572
30	2	2522453973822713543	4224284442	\\x9192a7627920c3a46e6ea76279204e6f6e65
31	1	163620015970503917	1173596659	\\x7b2233623731376436616133616137363637223a205b22373236663735373436353634222c20315d7d
32	1	2522453973822713543	1369958552	\\x9191a56561726c79
33	1	2522453973822713543	4124885600	\\x9190
34	1	2522453973822713543	1527944414	\\x9190
35	1	2522453973822713543	849908347	\\x9190
36	1	2522453973822713543	3616038395	\\x9190
37	1	2522453973822713543	2524487142	\\x9191a67365636f6e64
38	1	2522453973822713543	1731834252	\\x9191a76f776e206b6579
41	1	2522453973822713543	531731529	\\x9191a9696e766f6963652030
44	1	163620015970503917	4191222641	\\x7b2237313165323736323737306531333262223a205b22366336353734373436353732326436333666373537323639363537323733222c20315d7d
45	1	2522453973822713543	154948539	\\x9190
46	1	163620015970503917	575070816	\\x7b2233623731376436616133616137363637223a205b22373036663733373436353634222c20315d7d
47	1	2522453973822713543	2413238846	\\x9190
48	1	163620015970503917	3447232669	\\x7b2231326166613763656431343435393361223a205b22366336353734373436353732326436333666373537323639363537323733222c20305d7d
43	2	2522453973822713543	2578453750	\\x9191a4706f7374
42	7	1895817130847260421	3096234449	\\x91989305c0c09293c0c0c0c39293c0c0c0c2000104cb0000000000000000cb0000000000000000
50	1	163620015970503917	781187333	\\x7b2265346437623363613739643562386365223a205b223634222c20315d7d
28	2	163620015970503917	855519977	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e302c202261756374696f6e2d6465706f736974223a20333135333630303030302e307d
50	2	163620015970503917	1033276445	\\x7b2265346437623363613739643562386365223a205b223634222c20315d2c20227365616c3a686973746f72793a34656161343932633464316566373039223a205b226666222c20315d7d
51	1	163620015970503917	2929267184	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a34656161343932633464316566373039222c20313739393432303034313138363039322c20313739393333333634313138363039322c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
49	4	6581630609200806022	3717016723	\\x9105
52	2	6581630609200806022	1658774875	\\x9102
55	1	2522453973822713543	2318680043	\\x9190
56	1	2522453973822713543	3932320666	\\x9190
57	1	163620015970503917	3523088286	\\x7b2233623731376436616133616137363637223a205b22363836663663363436353732222c20315d7d
58	1	2522453973822713543	3273179797	\\x9190
59	1	2522453973822713543	2824109929	\\x9190
60	1	2522453973822713543	1814896814	\\x9190
53	7	1895817130847260421	524931441	\\x91989305c0c0929301c0c0c29293c0c0c0c2010409cb41dad03e22825289cb41dad03e22824c0b
61	1	2522453973822713543	404812668	\\x9190
62	1	2522453973822713543	1822001339	\\x9191b9323230302d30312d30315430303a30303a30302b30303a3030
54	3	1895817130847260421	401495382	\\x91989305c0c09293c0c0c0c3929301c0c0c2000102cb0000000000000000cb0000000000000000
63	1	2522453973822713543	2376555949	\\x9190
64	1	2522453973822713543	2603656412	\\x9190
65	1	2522453973822713543	468255811	\\x9190
66	1	2522453973822713543	4215319832	\\x9191b7736c656570206661696c7572652073746570206c617374
67	1	2522453973822713543	2480488982	\\x9190
69	1	4570593704664825501	2977682840	\\x91919101
70	1	163620015970503917	1526139329	\\x7b2233623731376436616133616137363637223a205b223732222c20315d7d
71	1	4570593704664825501	1299124775	\\x91919101
72	1	163620015970503917	59837701	\\x7b2230373562356534316435336564306238223a205b223631222c20315d7d
73	1	163620015970503917	4233168002	\\x7b2234643735383431383536363232656261223a205b223631222c20305d7d
74	1	4570593704664825501	1093016705	\\x91919101
75	1	163620015970503917	2939459088	\\x7b22756964223a20343630313132313139313431383034373538362c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
76	1	2750827676402982940	4132191924	\\x91a0
78	1	163620015970503917	2482550324	\\x7b2237646136663638616562333963643934223a205b223663363536363734222c20315d7d
28	3	163620015970503917	1127879088	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e302c202261756374696f6e2d6465706f736974223a20333135333630303030302e302c202272656e74616c2d62696b65223a20333135333630303030302e307d
72	2	163620015970503917	2795570405	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a38393162376530303362306133366265223a205b226666222c20315d7d
80	1	163620015970503917	1621706170	\\x7b227365616c3a6d61726b733a62643734623532643538306138376336223a205b226666222c20315d7d
81	1	163620015970503917	1753256976	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a38393162376530303362306133366265222c20313739393432303036303231363532362c20313739393333333636303231363532362c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
72	3	163620015970503917	952953873	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a38393162376530303362306133366265223a205b226666222c20315d2c20227365616c3a6d6170733a36376564656439643463366135666538223a205b226666222c20315d7d
77	2	2750827676402982940	689758968	\\x91b9323230302d30312d30315430303a30303a30302b30303a3030
79	2	2750827676402982940	4153838755	\\x91d920323032372d30312d30385431353a35343a32302e3032363038382b30303a3030
75	2	163620015970503917	2500146132	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
72	4	163620015970503917	2314016115	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a38393162376530303362306133366265223a205b226666222c20315d2c20227365616c3a6d6170733a36376564656439643463366135666538223a205b226666222c20315d2c20227365616c3a636c61737365732d666165393730333866636230653838623a36326433373562316363343636333766223a205b226666222c20315d7d
83	1	163620015970503917	4158548637	\\x7b2264757479223a2022636c61737365732d66616539373033386663623065383862222c20227365616c223a20227365616c3a636c61737365732d666165393730333866636230653838623a36326433373562316363343636333766227d
75	3	163620015970503917	2641838508	\\x7b22756964223a2031383133393330363136323039353934343836332c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
84	1	1587189963601968083	271480527	\\x91c0
85	1	163620015970503917	446366737	\\x7b2236333066666438333635306666396334223a205b223633373236313733363836353634222c20315d7d
86	1	4847018795452145168	1978328457	\\x9191cd01f4
87	1	163620015970503917	3061947989	\\x7b2239643064383638646331363635643766223a205b223636222c20315d7d
89	1	163620015970503917	3389369591	\\x7b2265346437623363613739643562386365223a205b223730222c20315d7d
91	1	163620015970503917	2831988270	\\x7b2264656661756c7473223a207b2273746174652031204368616e6765645b50726963655d2e73746174652050726963652e63757272656e6379223a205b5b222745555227222c207b22366634396364626438306531223a205b22222c2022333635306561653562343764225d7d2c2066616c73655d5d7d7d
92	1	163620015970503917	3449479228	\\x7b227570677261646573223a207b2231223a205b22746f5f63656e7473222c2022383531376633353762393962222c2022393738333363656236663134225d2c202232223a205b226164645f666565222c2022386132333332613738643962222c2022663961656663353563613939225d7d7d
88	2	6453877212622977753	1886511545	\\x92cd01fb03
89	2	163620015970503917	698471385	\\x7b2262616231393036363431313565623532223a205b223730222c20325d2c202265346437623363613739643562386365223a205b223730222c20315d7d
93	1	7134516087901130216	3158887362	\\x919292c71e1000066a46da1f400000000000d693a400004575726f70652f4265726c696ec71e1000067bc765fc360000000000d693a400014575726f70652f4265726c696e91a574696d6573
94	1	163620015970503917	3293180978	\\x7b2261366264393733346434323263386363223a205b223734222c20315d7d
95	1	163620015970503917	4155035565	\\x7b2231373132386163316630303532386636223a205b223734222c20305d7d
97	1	163620015970503917	893138345	\\x7b2236333066666438333635306666396334223a205b223736222c20315d7d
98	1	6581630609200806022	4018203026	\\x9100
99	1	6581630609200806022	3020718500	\\x9100
100	1	163620015970503917	1441562784	\\x7b2265346437623363613739643562386365223a205b223633363137353637363837343566363636313639366337353732363532653732363537333734363936653637222c20315d7d
101	1	6581630609200806022	4166674283	\\x9100
102	1	6581630609200806022	1375388448	\\x9100
103	1	6581630609200806022	4191147615	\\x9100
104	1	6581630609200806022	1698167375	\\x9100
105	1	6581630609200806022	532373619	\\x9100
106	1	6581630609200806022	2694962590	\\x9100
107	1	6581630609200806022	993517414	\\x9100
108	1	6581630609200806022	3593720850	\\x9100
109	1	6581630609200806022	1805005617	\\x9100
110	1	6581630609200806022	1356820593	\\x9100
111	1	6581630609200806022	2697961454	\\x9100
112	1	6581630609200806022	3379943768	\\x9100
113	1	6581630609200806022	3834412193	\\x9100
114	1	6581630609200806022	3991939073	\\x9100
115	1	6581630609200806022	1896557424	\\x9100
116	1	6581630609200806022	3607869659	\\x9100
117	1	6581630609200806022	337604549	\\x9100
118	1	6581630609200806022	652256046	\\x9100
119	1	6581630609200806022	86409162	\\x9100
120	1	6581630609200806022	4120194118	\\x9100
121	1	6581630609200806022	902414734	\\x9100
122	1	6581630609200806022	3615543728	\\x9100
123	1	6581630609200806022	3611934663	\\x9100
124	1	6581630609200806022	1605408315	\\x9100
126	1	5309964915363708512	2158897157	\\x91929090
127	1	5309964915363708512	3759986359	\\x91929192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
128	1	163620015970503917	1608784388	\\x7b2263326132646534666466626361663263223a205b223730366637333734373036663665363536343264366136663632222c20315d7d
129	1	5309964915363708512	272650796	\\x91929090
130	1	5309964915363708512	2852273758	\\x91929090
131	1	5309964915363708512	2782146089	\\x91929090
132	1	5309964915363708512	3469574431	\\x91929090
125	1	9177894670973780159	1282821456	\\x9101
133	1	5309964915363708512	1889117819	\\x91929090
134	1	163620015970503917	3922610421	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
135	1	5309964915363708512	1688895907	\\x91929090
136	1	5309964915363708512	1735642087	\\x91929192a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
139	1	5309964915363708512	2242752874	\\x91929090
140	1	1587189963601968083	305858089	\\x91c0
143	1	163620015970503917	3587834958	\\x7b2236333066666438333635306666396334223a205b223636373536633663222c20315d7d
144	1	163620015970503917	3421280692	\\x7b2235333137336436303165663564613539223a205b223636373536633663222c20305d7d
145	1	1587189963601968083	2973508615	\\x91c0
147	1	163620015970503917	3868310564	\\x7b2233623731376436616133616137363637223a205b223634222c20315d7d
148	1	163620015970503917	3947080142	\\x7b2261396266356661353364633230336239223a205b223634222c20305d7d
149	1	163620015970503917	177255083	\\x7b2231353530373339343933373862626665223a205b223634222c20315d7d
146	6	2522453973822713543	2270563394	\\x9195af312d36363439303238356161326138af322d36363439303238356161326138af332d36363439303238356161326138af342d36363439303238356161326138af352d36363439303238356161326138
150	2	5309964915363708512	2862129600	\\x91929292a56b65796564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000092a76f726465722037c090
151	2	5309964915363708512	1740573947	\\x9192909193a56669727374a4646f6e6501
155	1	163620015970503917	2492414196	\\x7b22756964223a2031343435383937363230313235373439383039392c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
156	1	163620015970503917	2005020036	\\x7b2232653730646437383965656534373063223a205b22222c20315d7d
157	3	9177894670973780159	1691812605	\\x9103
158	1	163620015970503917	2683440100	\\x7b2232656563363530633365333039616636223a205b223664222c20315d7d
158	2	163620015970503917	2451636354	\\x7b2231313465346161346632633132393934223a205b223664222c20305d2c202232656563363530633365333039616636223a205b223664222c20315d7d
160	1	163620015970503917	2746069183	\\x7b22756964223a2031343435383937363230313235373439383039392c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
153	2	6839045491422094988	1056073620	\\x9192d9316d6574657220696e206a6f75726e616c203530313364643365623761303462316539323433623465366261363237646636cf000664902889a03f
160	2	163620015970503917	147135246	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
155	2	163620015970503917	474968326	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
157	4	9177894670973780159	938056128	\\x9104
157	5	9177894670973780159	1509267479	\\x9105
161	1	1973645563259887776	1645420853	\\x9195dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090809080
163	1	163620015970503917	1098547438	\\x7b2264373537303135623539643764333831223a205b2237333734363137343635222c20315d7d
165	1	9177894670973780159	1690823363	\\x9114
164	1	1973645563259887776	3203353642	\\x9195c09192bc6a6f622d3136342d633934623337313831323063343362623337333192fb14809080
168	1	163620015970503917	1960369821	\\x7b2232656563363530633365333039616636223a205b223733363136373631222c20315d7d
171	1	9177894670973780159	3490728326	\\x9101
152	1	9177894670973780159	1617065211	\\x9101
172	1	163620015970503917	3169445486	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
176	1	9177894670973780159	2768287581	\\x9108
179	1	163620015970503917	4158450188	\\x7b2238623264396265333739653437653339223a205b223636363536353634222c20315d7d
\.

COPY stored_work.tenure_journal_gaps (type, following, last, server) FROM stdin;
0	0	0	1799419713.741170 16385 16659 883
8151244448388726469	1799419989185496	3	1799419713.741170 16385 16659 918
960225137990675555	1799420006325583	0	1799419713.741170 16385 16659 1013
5735809406767404057	1799420041050472	0	1799419713.741170 16385 16659 1122
135540189845862912	1799420060282043	0	1799419713.741170 16385 16659 1211
3662140319945989431	1799420178440251	0	1799419713.741170 16385 16659 1628
8151244448388726469	1799420195671477	1799419989185498	1799419713.741170 16385 16659 1628
1653097064859489166	1799420195713207	0	1799419713.741170 16385 16659 1628
6118991916730684039	1799420195729902	0	1799419713.741170 16385 16659 1628
960225137990675555	1799420195738759	1799420006325585	1799419713.741170 16385 16659 1628
1882804658230494396	1799420195741062	0	1799419713.741170 16385 16659 1628
7815896396040110425	1799420195751671	0	1799419713.741170 16385 16659 1628
5735809406767404057	1799420195757222	1799420041050473	1799419713.741170 16385 16659 1628
3235728092565730194	1799420195769131	0	1799419713.741170 16385 16659 1628
8421785309294047176	1799420195776611	0	1799419713.741170 16385 16659 1628
346778103259644812	1799420195784569	0	1799419713.741170 16385 16659 1628
4368061993755879421	1799420195789512	0	1799419713.741170 16385 16659 1628
1465777953338461795	1799420195798619	0	1799419713.741170 16385 16659 1628
6060878076564989852	1799420195804580	0	1799419713.741170 16385 16659 1628
5921205386598708629	1799420195813562	0	1799419713.741170 16385 16659 1628
\.

COPY stored_work.tenure_journal_holds (stream, at_us, holder, key, holder_key) FROM stdin;
2	1799419977705280	2	\\xff41195619d94ea7cc85ef95adff7b8b5441	\\xff4a98277400d8fa41ec3682
5	1799419977835866	5	\\xff41cf8158063926e1da7cfabf374be09eed	\\xff4ae586a0045b3ec10c1db4
6	1799419977868798	6	\\xff41525448829053840dc4e594f4b26af51b	\\xff4a061c35d573184d04b9ec
10	1799419988853884	10	\\xff41ffa8f9b832556ec9522457161add77a7	\\xff4a0eec407258ea5066f95a
10	1799419988944158	10	\\xff4162586fa171af3f1edb8f8354446db878	\\xff4ab40f5a863ae43afe3784
5	1799419989117339	5	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
5	1799419989155890	5	\\xff41b7f4a462406935ebbeeaa9ee61eea185	\\xff4a49af202288edcc22449b
11	1799419991832438	11	\\xff411e6bc14f3f1d17781bab4bde3e6695ec	\\xff4a683de4e6d3131d1e873f
12	1799419991926790	12	\\xff41829992d5eda42400ac25eeb60c0b5bd6	\\xff4a18213f8516531eeddb64
13	1799419992027477	13	\\xff415f58d890c2e89d7979faa0041b5eed93	\\xff42
15	1799419992060782	15	\\xff419583853d111b07de78261ae45efa5683	\\xff4ab63e77ad96aeaf9a6ce5
15	1799419992060782	15	\\xff410b5c847e667367f914ffc4911911c88f	\\xff4a6621e60180355d1dde36
17	1799419992113209	12	\\x6a6f622d31322d31383231336638353136353331656564646236342f63616c6c	\\xff4a18213f8516531eeddb64
15	1799419992120929	15	\\xff41f7a22c0aec4df2b9498bd113de5e743f	\\xff4aefb8d598851c6768b267
12	1799419992164916	12	\\x6a6f622d31322d31383231336638353136353331656564646236342f636f6d6d6974	\\xff4a18213f8516531eeddb64
17	1799419992194560	12	\\x6a6f622d31322d31383231336638353136353331656564646236342d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\xff4a18213f8516531eeddb64
17	1799419992206177	12	\\x6a6f622d31322d31383231336638353136353331656564646236342d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\xff4a18213f8516531eeddb64
17	1799419992209611	12	\\x6a6f622d31322d31383231336638353136353331656564646236342d37353731343963306434396139613363363262362f6f776e	\\xff4a18213f8516531eeddb64
21	1799419993181812	21	\\xff41b9103df8597a753511aa72a4b672c720	\\xff4f000664901d7034220000000000000000
22	1799419993392715	22	\\xff411f27494de56b09b90dd38e029e9a2553	\\xff4f000664901d70d3820000000000000001
126	1799420174920693	126	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
32	1799420007014297	33	\\x6a6f622d33332d30373763636464663866643531396531353564332f7374617274	\\xff4a077ccddf8fd519e155d3
32	1799420007014297	33	\\xff44eda560d2130cf14973e1339862f52284	\\xff4a077ccddf8fd519e155d3
129	1799420174920693	129	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
35	1799420007040688	35	\\xff41c841585ba66677552e65887873b15ada	\\xff4a7fa9243cf7b7a69d271b
34	1799420007050530	34	\\xff414505ed8e17ebb9fb8740764f4141aae3	\\xff4a9557f8cdd1efa98f1199
130	1799420174920693	130	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
37	1799420007111901	35	\\x6a6f622d33352d37666139323433636637623761363964323731622f7365636f6e64	\\xff4a7fa9243cf7b7a69d271b
126	1799420174961393	126	\\xff4172323f398402aefb321468e0f12f076e	\\xff4a23e7237020996d31c502
33	1799420007128221	33	\\xff4117453627a4bc41073877295d3aa9d1b2	\\xff4a077ccddf8fd519e155d3
129	1799420174961393	129	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
38	1799420007142606	36	\\x6a6f622d33362d63343737316638373561383239343563323331302f6f776e	\\xff4ac4771f875a82945c2310
32	1799420007152286	32	\\xff4172df87bfa21b824c8f1aa580d31748f7	\\xff4ab11271ed22f40920dde8
36	1799420007161490	36	\\xff41d84e459b7551e063d3b2ef3ee69e2f2a	\\xff4ac4771f875a82945c2310
40	1799420007200890	40	\\xff415f58d890c2e89d7979faa0041b5eed93	\\xff42
130	1799420174961393	130	\\xff41d6649adae5a0de21a1b921469cc45341	\\xff4a278b2a59e17930794444
45	1799420024560644	45	\\xff413e421dcf7836958df280fd60b01ac365	\\xff4a244992d5d192feb39d1f
47	1799420024566196	47	\\xff411b2f1c62c37511e89219b565c40db78a	\\xff4afb2038ae3bdce9780397
43	1799420028423113	43	\\xff41ef040eedaaa6ada2c5001149ec5a1d68	\\xff4aa4353f4f76b31352425f
43	1799420028425880	43	\\x6a6f622d34332d61343335336634663736623331333532343235662d63383565633862393938326564326231336630352f233835303238373834333366373335383431653937363665373038626537393461	\\xff4aa4353f4f76b31352425f
42	1799420041013001	42	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
55	1799420041993563	55	\\xff4125234d53eed140b213c189f8bd484726	\\xff4a4c128de7576c54ddc9c1
56	1799420042126373	56	\\xff418e5be847f3d8faabc7c6fc2104e8033c	\\xff4a9f5eff34ea19f33879cf
58	1799420042165853	58	\\xff41bd39d642d2b03015420afaae768dcf8a	\\xff4ad8519f031ced7cba7604
59	1799420042188988	59	\\xff41f85cfdd8500b7bc6a6bf4a31c98d55ad	\\xff4aca8a229e40dae196e426
60	1799420042221179	60	\\xff4187c4b306a21adab6ab4c78d447de5db7	\\xff4ab70407a8dffa26cfddf3
61	1799420042280562	61	\\xff4134b4de306f89ccf0512c29f6b1077738	\\xff4ae546311d2a0677f6fd3c
64	1799420042312541	64	\\xff416046166912af6eaf3d1e0be4251fbf47	\\xff4a05a5375c2018d091b026
65	1799420042349502	65	\\xff419f5dfa0c28b302a2bbc69bc5c7a3d6c1	\\xff4a701c9c005a2caa140752
62	1799420042372607	62	\\xff4134e8ede0a50f21f06a5e547093aab7ef	\\xff4a135897960243b59e6751
66	1799420042377053	63	\\x6a6f622d36332d33386163363134396565613566643138616461332f616e6e6f756e6365	\\xff4a38ac6149eea5fd18ada3
63	1799420042390668	63	\\xff4152e87a41edc2e7f22cedd2ad5731c9f9	\\xff4a38ac6149eea5fd18ada3
76	1799420071008182	76	\\xff4189f5c5eecd192bd3e9985f33d55942fc	\\xff4a3cb3b527f012389e7960
77	1799420075432798	77	\\xff41584e7de9c06a7ab1c12daba247dc8c8d	\\xff4a56ec0a21322e1101a4b9
79	1799420075730553	79	\\xff41f8eac47923e5177be97d02020ad3b556	\\xff4a4f869e6ead433115842c
84	1799420088534747	84	\\xff41554e77b3b88c3e1bc053dee963d3794a	\\xff4adea6c840b2499dd23d5b
96	1799420121817467	96	\\xff413c0f0bb78deb562f67cc9f804a3089d7	\\xff4ac1cea604383d71df38e9
93	1799420121838147	93	\\xff4132bf8087fbd1590f5896d9ef19815f80	\\xff4aa3d4527517e2112f5d3a
99	1799420121981559	99	\\xff4155841d2bc1cf6f9ed19e6f0254a51aef	\\xff4aaf32ae816e7994aedea1
102	1799420122061046	102	\\xff4142a829d886705bf9cf682f882f4f4820	\\xff4a0c5c072198695b58831a
98	1799420122061046	98	\\xff416a8773d9d4bb95e9f190a81c5aa25183	\\xff4ae5a673ca34d273dcdccf
101	1799420122122186	101	\\xff41a6e0d9853511bbe4b6747db6f3b5abda	\\xff4a35e6d7460fd3bacf3187
104	1799420122332202	104	\\xff41b451221bc63ae48625ceb81bfc253451	\\xff4a1428638ef41716cd2886
106	1799420122468673	106	\\xff41b3f8dd2acdfb0837261023e63a1ab52a	\\xff4a3858f49bc8eeb819221d
103	1799420122472206	103	\\xff41e06cb637ef4de73154d63e6f988ae4e1	\\xff4a21d8274a4a695db24577
108	1799420122522342	108	\\xff41bb31935a9cf7d6ac6829bb04449a2b86	\\xff4a267502825b317f284056
110	1799420122592710	110	\\xff411db0467ee8ca657372ffb976c34dbc0b	\\xff4a741a3e277eb94431ee0b
112	1799420122654505	112	\\xff41c6d1ecd919b3f8623ed094373119d0fb	\\xff4a8f96c64739f71c598a91
109	1799420122673507	109	\\xff419c2a30759d719c9511a4c3e0a47f0067	\\xff4a3a73528106221b6e4433
114	1799420122727282	114	\\xff4181104a961bee250599b122467ab221f7	\\xff4a5575e4fde43e06b8008a
111	1799420122742472	111	\\xff41c27c43968b48eb761b5eae79e5661104	\\xff4a97cf4408d886dbb9a219
116	1799420122792848	116	\\xff416aaa928279720c36bd8d10d250605a48	\\xff4a30cf2ff786f3efdd2d27
118	1799420122852413	118	\\xff41403e6b79326001d72ecf8545da4e7b7c	\\xff4a38d7f3846cd0a34ba0b4
90	1799420123017485	90	\\xff41c385e3861065f27afa972556096be82f	\\x666565
113	1799420123164712	113	\\xff415c712c55babc77c07c4d9b7e62c28f95	\\xff4a3730dcf89d8174dab2ff
115	1799420123197321	115	\\xff41fb50f7b0739ecec6b6157416c73b1399	\\xff4afe631f5d5be2d03f5207
120	1799420123228868	120	\\xff4116cbaa775324568bfb40185e92b605aa	\\xff4a85e8b7f32ea47705eee8
119	1799420123258408	119	\\xff416a39bffd56d4301d4d65e4f599f0d4f5	\\xff4aae7f9c26fe478dcadc0a
117	1799420123272634	117	\\xff41076f030b99dde0957c6383316e95a512	\\xff4a626d829b2a63d422cf03
123	1799420123373975	123	\\xff41d9f78f08b18d6b5837a1100133ff87ae	\\xff4ad4c24ba0b10a36b390b5
124	1799420123395852	124	\\xff4134c5b84050baeb96327424e28e5a22c2	\\xff4a9ba59eed97cd0c5fb4fb
105	1799420123536687	105	\\xff41550bcb7062b0be68ae52ac3f361cf544	\\xff4ae9eda4cf34b96bf4d3c0
121	1799420123574817	121	\\xff41cd4a781305563e079450bd415352d731	\\xff4aee79f2c04898ab8ce34f
107	1799420123589713	107	\\xff41fb9aa9de4b2f3fa7631ebb68e09e7107	\\xff4aa92c19706aae288da9ab
122	1799420123596669	122	\\xff416e10529f32d0001baa659fc8382185c4	\\xff4aa73fc63d8fc882f81aa5
127	1799420137470056	126	\\x6a6f622d3132362d32336537323337303230393936643331633530322f6e6f7465	\\xff4a23e7237020996d31c502
130	1799420174961393	130	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
133	1799420174961393	133	\\xff411014d29213c899e8c6e412936b3c939f	\\xff4acd7f1ab10ee73a2e8011
136	1799420175028700	133	\\x6a6f622d3133332d63643766316162313065653733613265383031312f6e6f7465	\\xff4acd7f1ab10ee73a2e8011
135	1799420175074158	135	\\xff412603e13bdb4c927cd62b35e112d0063f	\\xff4a16d88bd8655409287db6
139	1799420175136726	139	\\xff418933f1ebc86211a8ac2a7febd7377090	\\xff4a76cac7ef82dffe474b6d
151	1799420175584731	151	\\xff41d07938446fc9c0e0724f3c5ec3db1468	\\xff4aa900d82c88132836d2e2
151	1799420175596678	151	\\xff41ff00355eb36c8c414abc0af8b3018c68	\\xff4ad6cdd9b1812edd53a599
132	1799420176134399	132	\\xff415b9f6db613998689a04998a2f50feaf5	\\xff4f00066490285292a20000000000000001
166	1799420196030374	166	\\xff416c1fc7eb5798cf73f250cf847ae19a94	\\xff4af13fc56e1c64aa44c7f1
165	1799420196030374	164	\\xff529917bdf8ac83bb976b4a12e7cfc36e24	\\xff4ac94b3718120c43bb3731
165	1799420196047516	164	\\x6a6f622d3136342d63393462333731383132306334336262333733312f637265646974	\\xff4ac94b3718120c43bb3731
164	1799420196056793	164	\\xff41c7edffb5661278cbc73c0fa8f5f6e77d	\\xff4ac94b3718120c43bb3731
167	1799420196058616	167	\\xff41dbf8d66a33d3790cfd05718ece498c69	\\xff4af6a8da8fa0721e158e6c
167	1799420198519667	167	\\xff416c7458aaa5bfb0a928bfaedb11428aa2	\\xff45f6a8da8fa0721e158e6c
169	1799420198651763	169	\\xff4130577da21da1f195f2a47bf1f9af2d0c	\\xff450b86bc9562a46e613a7b
170	1799420198716092	170	\\xff41d8ee9c472dcc808fc412b9127812d376	\\xff4f000664902996f9540000000000000004
173	1799420198792693	173	\\xff41ef2bda897a911e98be1ee22e9f65d4ca	\\xff55000664902997bff90000000000000006
170	1799420198833571	170	\\xff41df01d8fea3be0d0dab35f0883bbc3273	\\xff4f000664902996f9540000000000000001
166	1799420198884806	166	\\xff413cb10f12de47c3ac49ffc0036de23fb2	\\xff45f13fc56e1c64aa44c7f1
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
8885680594832430632	\\x636c61696d732d636c61696d2e736c656570696e67	\\x9301009195a5636c617373ae436c61696d2e736c656570696e67b5636c61696d732d636c61696d2e736c656570696e679080
2993042887667834904	\\x636c61696d732d636c61696d2e77616974696e67	\\x9301009195a5636c617373ad436c61696d2e77616974696e67b4636c61696d732d636c61696d2e77616974696e679080
2146935262722390574	\\x636c61696d732d636c61696d2e66616c6c6261636b	\\x9301009195a5636c617373ae436c61696d2e66616c6c6261636bb5636c61696d732d636c61696d2e66616c6c6261636b9080
7657412352691857474	\\x636c61696d732d636c61696d2e6661696c6564	\\x9301009195a5636c617373ac436c61696d2e6661696c6564b3636c61696d732d636c61696d2e6661696c65649080
278460392145352104	\\x74656e7572652e6a6f622d77617463686572	\\x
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
4847018795452145168	\\x74656e7572652e6368616e676564	\\x9301009395a5636c617373ae4368616e6765645b50726963655dc09192a57374617465018095a5636c617373a55072696365c09192a563656e7473a3696e748093a4656e756da09192c40c919301a563656e7473c4010090
2736959791039306785	\\x74726970732d726f6f6d2e636861726765	\\x9301009395a5636c617373ab526f6f6d2e636861726765b174726970732d726f6f6d2e6368617267659192af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756dad74656e7572652e7365747465729192029093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
6453877212622977753	\\x74656e7572652e6368616e676564	\\x9301009295a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e748093a4656e756daf74656e7572652e726577726974657391920190
7134516087901130216	\\x74656e7572652e6368616e676564	\\x9301009395a5636c617373ad4368616e6765645b506c616e5dc09192a57374617465018095a5636c617373a4506c616ec09292a574696d657392a46c697374a86461746574696d6592b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658093a4656e756da09192c40c919301a574696d6573c4019090
8210251050945955892	\\x74726970732d747269702e74726176656c	\\x9301009195a5636c617373ab547269702e74726176656cb174726970732d747269702e74726176656c9192a574696d657392a46c697374a86461746574696d6580
6785634346047778932	\\x74726970732d76697369742e6772656574	\\x9301009195a5636c617373ab56697369742e6772656574b174726970732d76697369742e67726565749192a474657874a373747280
6929046458291863864	\\x7469636b6574732d7469636b65742e73656c6c	\\x9301009195a5636c617373ab5469636b65742e73656c6cb37469636b6574732d7469636b65742e73656c6c9192a57475726e73a3696e7480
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
52	1	0	0	f	f
53	6	0	0	f	f
54	2	0	0	f	f
77	1	0	0	f	f
79	1	0	0	f	f
88	1	0	0	f	f
146	5	0	0	f	f
150	1	0	0	f	f
151	1	0	0	f	f
153	1	0	0	f	f
157	0	2	0	f	f
5	1	0	0	f	f
12	1	0	0	f	f
16	2	0	0	f	f
17	3	0	0	f	f
20	1	0	0	f	f
24	2	0	0	f	f
30	1	0	0	f	f
42	6	0	0	f	f
43	1	0	0	f	f
49	3	0	0	f	f
\.

COPY stored_work.tenure_journal_meta (one, journal_id) FROM stdin;
1	5013dd3eb7a04b1e9243b4e6ba627df6
\.

COPY stored_work.tenure_journal_readers (type, "position", name) FROM stdin;
8151244448388726469	3	\\x7461626c652e62696c6c696e675f74656e616e7473
9148222212672026426	1799420006325585	\\x353537383737346662616165313831346434623166303432316164653939333732633065
2847372906272394092	1799420041050473	\\x353537383962656232386232613131313865326462373030373234623765656439356337
135540189845862912	1799420060282046	\\x7461626c652e72656e74616c5f62696b6573
3662140319945989431	1799420178440255	\\x73746f726564
3662140319945989431	1799420178440255	\\x706c61696e
\.

COPY stored_work.tenure_journal_receipts (stream, at_us, checksum, key, digest, answer) FROM stdin;
2	1799419977705280	906569080	\\x7265676973746572	\\x9784018e19ab7e5ceb4e7c56c81e51ad	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909101
49	1799420040766873	2996945910	\\x3964386633333863396663616235643031643634333531316164353634393236	\\xf7d0bd4187777e45e42bdce86e01a241	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408df496bba07b953fd02c0af6964656d706f74656e63795f6b657993c408aab704a97c6934d401c0909001
2	9223372036854775807	2878667836	\\xff41195619d94ea7cc85ef95adff7b8b5441	\\x	\\x07d2bf8ba7e4177100000000000000000000000000000000
2	1799419977781203	2992079959	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909101
5	1799419977835866	3765107293	\\x7265676973746572	\\xfba20e453f6f03adb706521bba943f1e	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4080cfb45293c7cd73800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909102
86	1799420111995144	834979884	\\x3230633262396331333834313638373335633266663136616263303739366635	\\x0aae86eef8224ebbc2d1ce4118602e1f	\\x9300c46e9301a46e6f6e659193a4656e756da09192c45a9293c408062a2562b0c31081909194ae74726970732d666172652e736574a8466172652e7365748082a563656e747393c4085158031f31a2777700c0af6964656d706f74656e63795f6b657993c4088cc986ce05f76cc501c09090c0
5	9223372036854775807	3079832747	\\xff41cf8158063926e1da7cfabf374be09eed	\\x	\\x07d2bf8ba7e4177100000000000000000000000000000000
5	1799419977839182	942783501	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102
6	1799419977868798	1898928369	\\x7265676973746572	\\x2454eeda1d144b3ae32aefe239af384a	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c40802f2c231361b6e3b00c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909103
6	9223372036854775807	1107323106	\\xff41525448829053840dc4e594f4b26af51b	\\x	\\x07d2bf8ba7e4177100000000000000000000000000000000
6	1799419977881829	587388606	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909103
5	1799419977897756	1623050367	\\x7e36623430663834617e38373133663364646463313933386639303730663033	\\xff00646174653662343066383461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
10	1799419988853884	690994631	\\x7265676973746572	\\x0ac25906c44df0550157d860aa0acd6f	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408a75024e95bc9573600c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091ccfa
42	9223372036854775807	2182079460	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
10	9223372036854775807	182627103	\\xff41ffa8f9b832556ec9522457161add77a7	\\x	\\x0ad92e44330f836e00000000000000000000000000000000
10	1799419988921891	3636863500	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccfa
49	1799420041280585	4042689624	\\x7e36623430663838397e33396330626139656230363832653936646333653331	\\xff00646174653662343066383839	\\x9300c45e9301a46e6f6e659193a4656e756da09192c44a9293c408062a2562b0c31081909194bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64a0808092a6616d6f756e74af6964656d706f74656e63795f6b657990c0
10	1799419988944158	1946212259	\\x7e36623430663835357e61373564626232666538623831643335383236313931	\\xff00646174653662343066383535	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
52	1799420041716955	2339114178	\\x74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339	\\xff7765629dff3ee3aee3d1ac20202020	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408bbec316b033e6e9b01c0af6964656d706f74656e63795f6b657993c408d504a6a6992e240101c0909001
10	9223372036854775807	51279454	\\xff4162586fa171af3f1edb8f8354446db878	\\x	\\x0ad92e44330f836e00000000000000000000000000000000
5	9223372036854775807	3076758673	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
42	1799420043384150	1675364713	\\xff415052140c2ef1a1ca01137a3a4998ce61	\\x	\\x000000000000000000000000000000000000000000000000
5	9223372036854775807	1506762222	\\xff41b7f4a462406935ebbeeaa9ee61eea185	\\x9f02010001a0cb0000000000000000c200c400c40cff4a49af202288edcc22449b0090c40000c2	\\x0ad92e44330f836e000000000000000107d2bf8ba7e41771
11	1799419991832438	3356851683	\\x7265676973746572	\\x1cc279093d6e15fb0a16ee1def3d2ce3	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4087f580c2ce39e1c5800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091cd01c2
67	1799420059838828	3678716587	\\x6639626236323735303834313736323762653462313735646263626363353264	\\x53dea14655e3672d031a2b4b1420db6e	\\x9300c46c9301a46e6f6e659193a4656e756da09192c4589293c408062a2562b0c31081909194b772656e74616c2d72656e7465722e737562736372696265b052656e7465722e7375627363726962658081af6964656d706f74656e63795f6b657993c408e8ec34f2ad6d056f01c09090c0
11	9223372036854775807	988015080	\\xff411e6bc14f3f1d17781bab4bde3e6695ec	\\x	\\x0ad92e44330f836e00000000000000000000000000000000
11	1799419991835264	2970951721	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091cd01c2
6	1799419991890145	744593914	\\x7e36623430663835387e66353331366131313765383130663332383263333462	\\xff00646174653662343066383538	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b562696c6c696e672d74656e616e742e64656c657465a0808091af6964656d706f74656e63795f6b657990c0
6	1799419991890145	5335157	\\xff418e362b7cd3af2e5f40078dfb3f3d6564	\\x	\\x000000000000000000000000000000000000000000000000
12	1799419991926790	4252390487	\\x7e36623430663835387e39613638316539373831633938366130373433303765	\\xff00646174653662343066383538	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
76	1799420060008207	2105258650	\\x7e36623430663839637e39353631356332656334316232356362313431636564	\\xff00646174653662343066383963	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
12	9223372036854775807	4246040991	\\xff41829992d5eda42400ac25eeb60c0b5bd6	\\x	\\x0ad92e44330f836e00000000000000000000000000000000
13	1799419991990992	3250435484	\\x7e36623430663835387e34386264646535663261646562666564323464373834	\\xff00646174653662343066383538	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
13	1799419991990992	2299337749	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f02000000a0cb0000000000000000c200c400c4000090c40c9b54f47f34cb286d85b1b9e100c2	\\x0ad92e44330f836e00000000000000000000000000000000
13	9223372036854775807	4272702311	\\xff415f58d890c2e89d7979faa0041b5eed93	\\x	\\x0ad92e44330f836e00000000000000000000000000000000
15	1799419992060782	2623658639	\\x7e36623430663835387e32663538396366323863353030393431373933353061	\\xff00646174653662343066383538	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
15	1799419992060782	1675756648	\\xff44ad5fb58fd3f0f05591aca795623bd385	\\xafcabc566b9508887970ae17c4cda543	\\x9602b14a6f6243616e63656c6c65644572726f72d921746865206a6f62202763616e63656c6c656427207761732063616e63656c6c656491b474656e7572652e6a6f622d63616e63656c6c6564c4209301009195a5636c617373b14a6f6243616e63656c6c65644572726f72c09080c40190
15	9223372036854775807	70192556	\\xff419583853d111b07de78261ae45efa5683	\\x	\\x0ad92e44330f836e00000000000000000000000000000000
15	9223372036854775807	2665035674	\\xff410b5c847e667367f914ffc4911911c88f	\\x	\\x0ad92e44330f836e00000000000000000000000000000000
15	1799419992113209	3048589409	\\xff441a93f121283437c448af3dc2b6c8da13	\\xafcabc566b9508887970ae17c4cda543	\\x9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564
15	1799419992113209	1471791602	\\xff440ebaa30997ac1814412fe6f4961c90e8	\\xafcabc566b9508887970ae17c4cda543	\\x9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107
15	9223372036854775807	3265290133	\\xff41f7a22c0aec4df2b9498bd113de5e743f	\\x9f05000100b4537475636b4572726f723a20666f7220676f6f64cb41dad03e16066422c200c400c40cff4aefb8d598851c6768b2670090c40000c2	\\x000000000000000000000000000000000000000000000000
52	1799420041804758	2524433396	\\x74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865	\\x500c8db9904e03113aa9c25b4ea1357a	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408bbec316b033e6e9b01c0af6964656d706f74656e63795f6b657993c4083233837edd295f5901c0909002
17	9223372036854775807	339359042	\\x6a6f622d31322d31383231336638353136353331656564646236342f63616c6c	\\xd3493adafd6c10536b5640e5f06001aa	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408be5ae97e6a88aab300c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408181e6bb4f108a47801c0909001
16	1799419992120929	1380724639	\\x68616e646c65722d34653338393163316238336235303165343732323535366532326533343133612f236463633131633739386232306236333735376434623435343262653334346334	\\x07d23ee791461e97b5552cfc20a75776	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4088f21c390f67faa2401c0909001
15	1799419992120929	3556837263	\\xff44954e48b7da65ab00b0759761060b2493	\\xafcabc566b9508887970ae17c4cda543	\\x9302aa537475636b4572726f72a8666f7220676f6f64
16	1799419992148693	1780194734	\\x68616e646c65722d34653338393163316238336235303165343732323535366532326533343133612f236566333632656461623233333637633261656532653235353732396465386564	\\x32834003f325c0ace3269bfff1d90840	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408d9e206688e889a3101c0909002
12	9223372036854775807	306551227	\\x6a6f622d31322d31383231336638353136353331656564646236342f636f6d6d6974	\\xa4a655230647d1e1470538662d7a8002	\\x9300c4759301a46e6f6e659193a4656e756da09192c4619293c408062a2562b0c31081909194b362696c6c696e672d776f726b65722e6e6f7465ab576f726b65722e6e6f74658082a47465787493c408b7de657ef59bb1a000c0af6964656d706f74656e63795f6b657993c4089aada126928fcaaf01c09090c0
16	1799419992172673	1217267869	\\x68616e646c65722d34653338393163316238336235303165343732323535366532326533343133612f6f776e	\\x76ea1dee50b08a6d1c641e1089350374	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4089d7118ae3c8b936401c0909003
17	9223372036854775807	588259109	\\x6a6f622d31322d31383231336638353136353331656564646236342d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\x401e839d20bac881f19aad8a9810eb58	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40853c64716723218a501c0909002
17	9223372036854775807	592281212	\\x6a6f622d31322d31383231336638353136353331656564646236342d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\x95531f62bd0f324e12c9f40121eb0eed	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408c52683d5f8c1602e01c0909003
20	1799419992209611	143781159	\\x7e36623430663835387e39353535613931343162663039356337373736363134	\\xff00646174653662343066383538	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
17	9223372036854775807	1186270465	\\x6a6f622d31322d31383231336638353136353331656564646236342d37353731343963306434396139613363363262362f6f776e	\\x7afd195f99c77e12fef5c03d5af11b28	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408d050f969721e731301c0909004
20	1799419992212747	2191023043	\\x6f776e	\\xca6d856f4c0bd847552dd10e1349b4b6	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c0909002
21	1799419992229537	234886480	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
21	1799419992242845	3952624045	\\x64656c657465	\\xc5313e5e061a92445c1eae7e708c1a32656e6473	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c408bc632122ae2509a500c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
22	1799419992271779	1757774926	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
22	1799419992277968	1882998075	\\x64656c657465	\\xa456f787f794223cb513777bb1ed84c8656e6473	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c40891114179311d36ed00c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
22	1799419992308678	1873711208	\\x7e36623430663835387e36313030353664323834306565306631663932306464	\\xff00646174653662343066383538	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
21	9223372036854775807	1916458056	\\xff41b9103df8597a753511aa72a4b672c720	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dad03e1613d832c200c400c412ff4f000664901d70342200000000000000000090c40000c2	\\x000000000000000000000002000000000000000000000000
22	9223372036854775807	3011096207	\\xff411f27494de56b09b90dd38e029e9a2553	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dad03e161af1b4c200c400c412ff4f000664901d70d38200000000000000010090c40000c2	\\x000000000000000000000002000000000000000000000000
24	1799420006147923	600463190	\\x6638633435383237636231313061626336646638653065363936363734626237	\\xa52a2cef73b1bf02c59d517f4c7608be	\\x9300c4739301a3696e749193a4656e756da09192c4609293c408062a2562b0c31081909194b1636c61696d732d706f6c6963792e616464aa506f6c6963792e6164648082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c408aa5d6e9aed5ec0c801c0909001
24	1799420006185875	584670852	\\x7e36623430663836367e35373364626536643864356136376633326262323062	\\xff00646174653662343066383636	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b1636c61696d732d706f6c6963792e616464a0808092a6616d6f756e74af6964656d706f74656e63795f6b65799003
30	1799420006864763	2901769530	\\x74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339	\\xff7765629e301c2679ec65af20202020	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408c8a87ee7274ba55a00c0af6964656d706f74656e63795f6b657993c408d504a6a6992e240101c0909001
30	1799420006916751	1024161085	\\x74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865	\\xff776562d786cf79d7ca510a20202020	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408019de7905f90f13b00c0af6964656d706f74656e63795f6b657993c4083233837edd295f5901c0909002
32	1799420006926158	874187992	\\x7e36623430663836377e63333539666366623630663334333261386465613931	\\xff00646174653662343066383637	\\x9300c44d9301a3696e749193a4656e756da09192c43a9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465a0808092a474657874af6964656d706f74656e63795f6b65799001
33	1799420006956745	600204899	\\x7e36623430663836377e66313237376166396537623530666362306633613863	\\xff00646174653662343066383637	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
34	1799420006999575	3833542621	\\x7e36623430663836377e34323661363237313739663930346266643261323531	\\xff00646174653662343066383637	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
32	9223372036854775807	3734321636	\\x6a6f622d33332d30373763636464663866643531396531353564332f7374617274	\\x3bbad70960916110238cb1716a388f89	\\x9300c4629301a46e6f6e659193a4656e756da09192c44e9293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696eab436c61696d2e626567696e8081af6964656d706f74656e63795f6b657993c4087f11297acbe8a8c901c09090c0
32	9223372036854775807	2275018945	\\xff44eda560d2130cf14973e1339862f52284	\\x	\\x000664901e519e47
35	1799420007040688	1769624793	\\x7e36623430663836377e31373739393834643838343532633661666338613738	\\xff00646174653662343066383637	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
35	9223372036854775807	718351693	\\xff41c841585ba66677552e65887873b15ada	\\x	\\x0b282ab55edc4fd500000000000000000000000000000000
34	9223372036854775807	687095915	\\xff414505ed8e17ebb9fb8740764f4141aae3	\\x	\\x000000000000000000000000000000000000000000000000
36	1799420007069686	2029386564	\\x7e36623430663836377e30373861613231613439333832393237333364373934	\\xff00646174653662343066383637	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
37	9223372036854775807	1268063035	\\x6a6f622d33352d37666139323433636637623761363964323731622f7365636f6e64	\\x4668eb70415eb176eb032e522643edd2	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408a1f5e31c25bee45900c0af6964656d706f74656e63795f6b657993c4087da836941fd46d3b01c0909001
33	9223372036854775807	2862974792	\\xff4117453627a4bc41073877295d3aa9d1b2	\\x	\\x000000000000000000000000000000000000000000000000
38	9223372036854775807	3409089569	\\x6a6f622d33362d63343737316638373561383239343563323331302f6f776e	\\x6daefe36e131952ff3faa488b3635419	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408af3e890deb5b124700c0af6964656d706f74656e63795f6b657993c408c8093a5bfa4b7a1501c0909001
32	9223372036854775807	229077748	\\xff4172df87bfa21b824c8f1aa580d31748f7	\\x	\\x000000000000000000000000000000000000000000000000
36	1799420007161490	2459238999	\\xff4450fc9375f9aa8f000963d08f05ee72e2	\\x41f63469ac0f1eb382ec5c7eff26874e	\\x9302aa537475636b4572726f72a7666f72206e6f77
36	9223372036854775807	1105594363	\\xff41d84e459b7551e063d3b2ef3ee69e2f2a	\\x9f05000100b3537475636b4572726f723a20666f72206e6f77cb41dad03e19c965e6c200c400c40cff4ac4771f875a82945c23100090c40000c2	\\x000000000000000000000000000000000000000000000000
40	9223372036854775807	1968898605	\\xff415f58d890c2e89d7979faa0041b5eed93	\\x	\\x0b282ab55edc4fd500000000000000000000000000000000
41	1799420007208622	16927363	\\x68616e646c65722d66666436313531303662386336313963666539616234646236633665316264372f233662353838346639373361373739656166383133643538626462613464613239	\\x6f533a48cf49fab5a2a5084e25dcbec7	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408a5038c613a1ebbf700c0af6964656d706f74656e63795f6b657993c408f72e797c5d1cd37401c0909001
42	1799420023355846	3864608204	\\x7e36623430663837377e35383730373933306331343535323734366466373366	\\xff00646174653662343066383737	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097af6c65747465722d636f7572696572730000cb000000000000000081a772756e6e696e670590c3
43	1799420023409031	4217232215	\\x7e36623430663837377e30646435333735303032316362393039333730643765	\\xff00646174653662343066383737	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
53	1799420041876819	2054370159	\\x7e36623430663838617e34366532383635323434353539313632396133373939	\\xff00646174653662343066383861	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097ad61756374696f6e2d7363616e730000cb000000000000000081a772756e6e696e670191a772756e6e696e67c2
54	1799420041917563	2372947261	\\x7e36623430663838617e38336664656630613931306635646331313235353536	\\xff00646174653662343066383861	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097b461756374696f6e2d7363616e732f7061757365640000cb000000000000000081a772756e6e696e670590c3
45	1799420023467990	622268400	\\x7e36623430663837377e31363633643434356537656234313739666532316266	\\xff00646174653662343066383737	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
55	1799420041993563	2111374348	\\x7e36623430663838617e61306662653436373164346434613738323132323066	\\xff00646174653662343066383861	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
42	1799420023467990	2270460307	\\x7e36623430663837377e32323730616232356131346161386364313237313632	\\xff00646174653662343066383737	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
88	1799420112096865	336264104	\\x7e36623430663864307e63643166313131363234653835623539396662636438	\\xff00646174653662343066386430	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194af74726970732d70757273652e736574a0808092a6616d6f756e74af6964656d706f74656e63795f6b657990c0
42	1799420023499103	693868011	\\x7e36623430663837377e30623738303932396132663131633234393965663031	\\xff00646174653662343066383737	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
47	1799420023506187	3668273407	\\x7e36623430663837377e35306434663633656230343236663333356330663566	\\xff00646174653662343066383737	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
55	9223372036854775807	137333547	\\xff4125234d53eed140b213c189f8bd484726	\\x	\\x43d54ea4f988d3a400000000000000000000000000000000
53	1799420042061560	2167175102	\\x7e36623430663838617e34623364313038343035336362363732643862346332	\\xff00646174653662343066383861	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c3cb0000000000000000c001
42	1799420023521114	2374710847	\\x7e36623430663837377e34303365303337663464376233393231356565653765	\\xff00646174653662343066383737	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
56	1799420042061560	1591445521	\\x7e36623430663838617e39643565363239663462346538393766333062393365	\\xff00646174653662343066383861	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
45	9223372036854775807	389094351	\\xff413e421dcf7836958df280fd60b01ac365	\\x9f02000000a0cb0000000000000000c200c400c4000090c40000c3	\\xab471aee7d0531ec00000000000000000000000000000000
53	1799420042098948	277634152	\\x7e36623430663838617e63343233333639643461313664363662366361313663	\\xff00646174653662343066383861	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
47	9223372036854775807	2553466673	\\xff411b2f1c62c37511e89219b565c40db78a	\\x9f02000000a0cb0000000000000000c200c400c4000090c40000c3	\\xab471aee7d0531ec00000000000000000000000000000000
58	1799420042107213	2227237358	\\x7e36623430663838617e31623333376562313731663563313263656435313365	\\xff00646174653662343066383861	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
43	9223372036854775807	2881091681	\\xff41ef040eedaaa6ada2c5001149ec5a1d68	\\x	\\xab471aee7d0531ec00000000000000000000000000000000
43	9223372036854775807	479415949	\\x6a6f622d34332d61343335336634663736623331333532343235662d63383565633862393938326564326231336630352f233835303238373834333366373335383431653937363665373038626537393461	\\x2566fad67f2a9c97af00763dd681bfd4	\\x9300c4779301a46e6f6e659193a4656e756da09192c4639293c408062a2562b0c31081909194b26c65747465722d6c65747465722e6e6f7465ab4c65747465722e6e6f74658082a76361727269657293c4082fcc36b3e5db58c500c0af6964656d706f74656e63795f6b657993c408ead2b5513f264f5701c09090c0
42	1799420028537060	1010565144	\\x7e36623430663837637e37376664646639363930306266343832633566633762	\\xff00646174653662343066383763	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e646f756274a0808092a4736c6f74af6964656d706f74656e63795f6b657990c0
42	1799420028586153	717980248	\\x7e36623430663837637e66646238633436633030323231383733353339653263	\\xff00646174653662343066383763	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e646f756274a0808092a4736c6f74af6964656d706f74656e63795f6b657990c0
56	9223372036854775807	1161003075	\\xff418e5be847f3d8faabc7c6fc2104e8033c	\\x	\\x000000000000000000000000000000000000000000000000
53	1799420042129394	2498803819	\\x7e36623430663838617e33666236396334636363383432633639636530316466	\\xff00646174653662343066383861	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
59	1799420042140609	670915022	\\x7e36623430663838617e62383237663862356361626433633663373663626439	\\xff00646174653662343066383861	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
53	1799420042162264	3889850277	\\x7e36623430663838617e36633236313765356530303736633164396431626336	\\xff00646174653662343066383861	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
58	9223372036854775807	1974507625	\\xff41bd39d642d2b03015420afaae768dcf8a	\\x	\\x000000000000000000000000000000000000000000000000
60	1799420042168373	2593454979	\\x7e36623430663838617e62613762323136323564383662373533383639663061	\\xff00646174653662343066383861	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
53	1799420042188988	1909266439	\\x7e36623430663838617e36373235626436623366623734653765616238633566	\\xff00646174653662343066383861	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
59	9223372036854775807	693374356	\\xff41f85cfdd8500b7bc6a6bf4a31c98d55ad	\\x	\\x000000000000000000000000000000000000000000000000
61	1799420042202805	142030603	\\x7e36623430663838617e32303063303231373565663237303134346466323262	\\xff00646174653662343066383861	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
60	9223372036854775807	1952512053	\\xff4187c4b306a21adab6ab4c78d447de5db7	\\x	\\x000000000000000000000000000000000000000000000000
62	1799420042235355	1704985625	\\x7e36623430663838617e35303335653136633437376561653665383136303935	\\xff00646174653662343066383861	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b061756374696f6e2d6c6f742e6e6f7465a0808092a474657874af6964656d706f74656e63795f6b657990c0
61	9223372036854775807	4073158776	\\xff4134b4de306f89ccf0512c29f6b1077738	\\x	\\x000000000000000000000000000000000000000000000000
77	1799420060055517	3818093490	\\x7e36623430663839637e61626462303535343863633336633064333531376564	\\xff00646174653662343066383963	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
76	9223372036854775807	4235862753	\\xff4189f5c5eecd192bd3e9985f33d55942fc	\\x	\\x000000000000000000000000000000000000000000000000
54	1799420042244056	2791634863	\\x7e36623430663838617e65363064636534316563313237303032623465653037	\\xff00646174653662343066383861	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
63	1799420042260566	590226782	\\x7e36623430663838617e31303437623562363638366132636130353261306636	\\xff00646174653662343066383861	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
130	1799420161718872	3875471027	\\x3938393038346239353163306339666638326434383932303465353266383266	\\x3c725c0e1bad7ccfcf9c9d3fae1edef8	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408ad5fa288a13d6c4f01c09090c0
64	1799420042280562	1063685765	\\x7e36623430663838617e34653137663335353165323238646330303862386266	\\xff00646174653662343066383861	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
65	1799420042308563	2426868998	\\x7e36623430663838617e37373237393930396132636238343030663338333861	\\xff00646174653662343066383861	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
64	9223372036854775807	159326607	\\xff416046166912af6eaf3d1e0be4251fbf47	\\x	\\x000000000000000000000000000000000000000000000000
62	1799420042324609	3884418883	\\x7e36623430663838617e38303135616232663933356437633538663931656136	\\xff00646174653662343066383861	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
65	9223372036854775807	3661432088	\\xff419f5dfa0c28b302a2bbc69bc5c7a3d6c1	\\x	\\x000000000000000000000000000000000000000000000000
62	9223372036854775807	1947621747	\\xff4134e8ede0a50f21f06a5e547093aab7ef	\\x	\\x000000000000000000000000000000000000000000000000
115	1799420122761585	3931689009	\\x7e36623430663864617e32613862326662363937383563323938346333343430	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
66	9223372036854775807	1836532041	\\x6a6f622d36332d33386163363134396565613566643138616461332f616e6e6f756e6365	\\xf72342057f260a7eb52718d54e3b65d1	\\x9300c46f9301a46e6f6e659193a4656e756da09192c45b9293c408062a2562b0c31081909194b061756374696f6e2d6c6f742e6e6f7465a84c6f742e6e6f74658082a47465787493c4087df6f30e949a7ad400c0af6964656d706f74656e63795f6b657993c408f46cce5321fb29f301c09090c0
63	9223372036854775807	1161158154	\\xff4152e87a41edc2e7f22cedd2ad5731c9f9	\\x	\\x000000000000000000000000000000000000000000000000
116	1799420122792848	290329107	\\x7e36623430663864617e33636465373337373366643261616139363436326661	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
116	9223372036854775807	2476009786	\\xff416aaa928279720c36bd8d10d250605a48	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
117	1799420122823037	3350268389	\\x7e36623430663864617e65353237386336316637646234393433666135626236	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
118	1799420122852413	4027155232	\\x7e36623430663864617e31663732383234333533353937333233626335303936	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
118	9223372036854775807	3571913701	\\xff41403e6b79326001d72ecf8545da4e7b7c	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
119	1799420122886614	2995929461	\\x7e36623430663864627e65353961353465373834663237313039326435316664	\\xff00646174653662343066386462	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
120	1799420122960899	3015724144	\\x7e36623430663864627e33333137646435393339373533373834366363313566	\\xff00646174653662343066386462	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
126	9223372036854775807	182603779	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
121	1799420123017485	857323238	\\x7e36623430663864627e34623064333439613636393432656536316664636231	\\xff00646174653662343066386462	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
129	9223372036854775807	1489278243	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
90	9223372036854775807	3677312505	\\xff41c385e3861065f27afa972556096be82f	\\x9f03040400d921436f6e6e656374696f6e4572726f723a207468652062616e6b20697320646f776ecb41dc36fd2802ff39c200c400c4036665650090c40cc78605b57a8bd555fe41eb3700c2	\\x000000000000000000000004000000000000000000000000
126	9223372036854775807	1428593742	\\xff4172323f398402aefb321468e0f12f076e	\\x9f03030003bc706f7374706f6e65643a206974206c6f73742033206d656d62657273cb41dad03e43bc3c41c300c400c40cff4a23e7237020996d31c5020090c40000c2	\\x0000000000000000000000000000000345df116901e71319
122	1799420123100599	3369625496	\\x7e36623430663864627e61353162396133346534383861643330623938396238	\\xff00646174653662343066386462	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
129	9223372036854775807	4110030129	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f03020002bc706f7374706f6e65643a206974206c6f73742032206d656d62657273cb41dad03e43bc4245c300c400c40872656d696e6465720090c40cb97b29eabc58d2675ee9d31d00c2	\\x0000000000000000000000000000000245df116901e71319
130	9223372036854775807	3299388604	\\xff41d6649adae5a0de21a1b921469cc45341	\\x9f04010001d9824d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f6a6f62273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dad03e43bc45efc200c400c40cff4a278b2a59e179307944440090c40000c2	\\x0000000000000000000000000000000145df116901e71319
123	1799420123164712	1104430283	\\x7e36623430663864627e34316639666333646539623263376638613237656563	\\xff00646174653662343066386462	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
115	9223372036854775807	406982095	\\xff41fb50f7b0739ecec6b6157416c73b1399	\\x	\\x000000000000000000000000000000000000000000000000
124	1799420123228868	56931909	\\x7e36623430663864627e38353966613065386637376534613239386239623438	\\xff00646174653662343066386462	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
120	9223372036854775807	2891074627	\\xff4116cbaa775324568bfb40185e92b605aa	\\x9f02010100a0cb41dad03e36c5ab46c201c400c40cff4a85e8b7f32ea47705eee80290c40000c2	\\xf2708f378e6fb3c200000000000000000000000000000000
119	9223372036854775807	2065689492	\\xff416a39bffd56d4301d4d65e4f599f0d4f5	\\x	\\x000000000000000000000000000000000000000000000000
117	9223372036854775807	3614620723	\\xff41076f030b99dde0957c6383316e95a512	\\x	\\x000000000000000000000000000000000000000000000000
123	9223372036854775807	3540679434	\\xff41d9f78f08b18d6b5837a1100133ff87ae	\\x	\\x000000000000000000000000000000000000000000000000
124	9223372036854775807	4280470784	\\xff4134c5b84050baeb96327424e28e5a22c2	\\x9f02010100a0cb41dad03e36d46168c201c400c40cff4a9ba59eed97cd0c5fb4fb0290c40000c2	\\xf2708f378e6fb3c200000000000000000000000000000000
121	9223372036854775807	316966793	\\xff41cd4a781305563e079450bd415352d731	\\x	\\x000000000000000000000000000000000000000000000000
122	9223372036854775807	1146150115	\\xff416e10529f32d0001baa659fc8382185c4	\\x9f02010100a0cb41dad03e36dfbfaec201c400c40cff4aa73fc63d8fc882f81aa50390c40000c2	\\xf2708f378e6fb3c200000000000000000000000000000000
126	1799420137409439	2484195139	\\x6364326439346266653033363162613032313731613662623334326537646366	\\x25cb0d61973a743fa99305f2a237856f	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408697e9457f48d4a1501c09090c0
129	1799420148744095	3354991256	\\x6234393336373963393566663432633661306437386236663635393931353739	\\xec0c941234e4d6a7e6583b8824e88ce7	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c4083146c8fa3242a4d901c09090c0
77	1799420060091239	1925400829	\\x7e36623430663839637e30613462303132363066393464356234373431353566	\\xff00646174653662343066383963	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
93	1799420121719972	1297149072	\\x706c616e	\\xb946e509c46573229760a80087427dda	\\x9300c47a930192a46c697374a86461746574696d659193a4656e756da09192c45c9293c408062a2562b0c31081909194af74726970732d747269702e706c616ea9547269702e706c616e8082a574696d657393c408d3579a816a72fa1400c0af6964656d706f74656e63795f6b657993c408a3dbe4242878d34201c0909092c71e1000066a46da1f400000000000d693a400004575726f70652f4265726c696ec71e1000067bc765fc360000000000d693a400014575726f70652f4265726c696e
140	1799420175256570	3438388593	\\x7e36623430663930667e31383939656639393532643134616663643532323733	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
79	1799420060112560	2632030585	\\x7e36623430663839637e63376538333166356238303132643364376462353537	\\xff00646174653662343066383963	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
96	1799420121817467	3634710213	\\x7e36623430663864397e63383930653933633365363831396135333632643665	\\xff00646174653662343066386439	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b174726970732d76697369742e626567696ea0808092a474657874af6964656d706f74656e63795f6b657990c0
79	1799420060120502	3813377499	\\x7e36623430663839637e35366235303536383337313531313162373030313665	\\xff00646174653662343066383963	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
96	9223372036854775807	3731675828	\\xff413c0f0bb78deb562f67cc9f804a3089d7	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
93	9223372036854775807	1435166372	\\xff4132bf8087fbd1590f5896d9ef19815f80	\\x	\\x000000000000000000000000000000000000000000000000
77	1799420065123658	2263834619	\\x7e36623430663861317e38386437336530396463333239313538616133613836	\\xff00646174653662343066386131	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
96	1799420121841312	367385196	\\xff4450fc9375f9aa8f000963d08f05ee72e2	\\xad1322a84967dbaa2524def81bc0db43	\\x9300c4079301a3616e7990a6657261736564
96	1799420121873173	1232158469	\\x7e36623430663864617e39393530376265396665343964653963373866613835	\\xff00646174653662343066386461	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b274726970732d76697369742e64656c657465a0808091af6964656d706f74656e63795f6b657990c0
79	1799420065148705	3047975973	\\x7e36623430663861317e30613832333939383130663132383237396436636139	\\xff00646174653662343066386131	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
98	1799420121958503	134521798	\\x7e36623430663864617e32613032356130366236626231626565383936386137	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
99	1799420121981559	2575422782	\\x7e36623430663864617e33626138653536323161353534633764663930643132	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
99	9223372036854775807	1902837962	\\xff4155841d2bc1cf6f9ed19e6f0254a51aef	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
76	1799420071008182	2823535560	\\x7e36623430663861377e34306433323630616264663163616365363539386438	\\xff00646174653662343066386137	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990a0
77	1799420071080838	837163598	\\x7e36623430663861377e30383236363432333338383434303638626139396563	\\xff00646174653662343066386137	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990b9323230302d30312d30315430303a30303a30302b30303a3030
101	1799420122018032	670237129	\\x7e36623430663864617e61666430656631336661616163336339393565356565	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
79	1799420071136651	1354476086	\\x7e36623430663861377e64346466393038333339643735393062333030623365	\\xff00646174653662343066386137	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990d920323032372d30312d30385431353a35343a32302e3032363038382b30303a3030
102	1799420122061046	3412274465	\\x7e36623430663864617e66666538373732613233373538373533613437326461	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
102	9223372036854775807	3207881454	\\xff4142a829d886705bf9cf682f882f4f4820	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
98	9223372036854775807	4028141166	\\xff416a8773d9d4bb95e9f190a81c5aa25183	\\x	\\x000000000000000000000000000000000000000000000000
103	1799420122104713	462364877	\\x7e36623430663864617e30323236393230386162663334613034303431613139	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
101	9223372036854775807	3296707064	\\xff41a6e0d9853511bbe4b6747db6f3b5abda	\\x	\\x000000000000000000000000000000000000000000000000
104	1799420122332202	2801178513	\\x7e36623430663864617e34346262636630656136663138643930356639366232	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
104	9223372036854775807	3326854395	\\xff41b451221bc63ae48625ceb81bfc253451	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
105	1799420122376637	3747243374	\\x7e36623430663864617e66656333396132336230656632616631366565663535	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
106	1799420122468673	1744633688	\\x7e36623430663864617e61653061333231393136636465643831613736663963	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
106	9223372036854775807	3259188774	\\xff41b3f8dd2acdfb0837261023e63a1ab52a	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
103	9223372036854775807	1683770127	\\xff41e06cb637ef4de73154d63e6f988ae4e1	\\x	\\x000000000000000000000000000000000000000000000000
107	1799420122494352	4076861127	\\x7e36623430663864617e33356531666265366662303639346664633565363063	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
108	1799420122522342	732617395	\\x7e36623430663864617e38613362623430623331383432373632343761616537	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
108	9223372036854775807	948362974	\\xff41bb31935a9cf7d6ac6829bb04449a2b86	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
109	1799420122553656	2257570789	\\x7e36623430663864617e64633032626132643563303531613037663464613866	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
77	9223372036854775807	3534202204	\\xff41584e7de9c06a7ab1c12daba247dc8c8d	\\x9f03000500d93d6265666f726520697420776173206261636b2061742069747320776169743a20537475636b4572726f723a20746865207365636f6e64206465706c6f79cb41dad03e29c41a76c200c400c40cff4a56ec0a21322e1101a4b90090c40000c2	\\x000000000000000000000000000000000000000000000000
110	1799420122592710	3218394118	\\x7e36623430663864617e35616432346338633331333739666236613866333464	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
79	9223372036854775807	2877519637	\\xff41f8eac47923e5177be97d02020ad3b556	\\x9f03000500d93d6265666f726520697420776173206261636b2061742069747320776169743a20537475636b4572726f723a20746865207365636f6e64206465706c6f79cb41dad03e29c8216fc200c400c40cff4a4f869e6ead433115842c0090c40000c2	\\x000000000000000000000000000000000000000000000000
84	1799420088534747	3930035071	\\x3265343835303430633032613761636364323165306164633564666136323536	\\xe58b4ee7bbef76218e1dad6ea1c70b58	\\x9300c45e9301a46e6f6e659193a4656e756da09192c44a9293c408062a2562b0c31081909194af7363616e2d7363616e2e626567696eaa5363616e2e626567696e8081af6964656d706f74656e63795f6b657993c408a9a774dc15fdfadf01c09090c0
84	9223372036854775807	287881273	\\xff41554e77b3b88c3e1bc053dee963d3794a	\\x	\\x885e0161428fd46f00000000000000000000000000000000
110	9223372036854775807	363389620	\\xff411db0467ee8ca657372ffb976c34dbc0b	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
111	1799420122621269	276366517	\\x7e36623430663864617e39633637306636366332393364636566393763393837	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
112	1799420122654505	2145156139	\\x7e36623430663864617e35383664373365373930323366343936616263623833	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
112	9223372036854775807	4104264909	\\xff41c6d1ecd919b3f8623ed094373119d0fb	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
109	9223372036854775807	2533861167	\\xff419c2a30759d719c9511a4c3e0a47f0067	\\x	\\x000000000000000000000000000000000000000000000000
113	1799420122696100	2329295975	\\x7e36623430663864617e33663637313835656331623862373030376633646462	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
114	1799420122727282	2395749099	\\x7e36623430663864617e63393032383161326533636662373961633235333230	\\xff00646174653662343066386461	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194b47469636b6574732d7469636b65742e626567696ea0808092a57475726e73af6964656d706f74656e63795f6b657990c0
114	9223372036854775807	3349297024	\\xff4181104a961bee250599b122467ab221f7	\\x	\\xf2708f378e6fb3c200000000000000000000000000000000
111	9223372036854775807	2740672868	\\xff41c27c43968b48eb761b5eae79e5661104	\\x	\\x000000000000000000000000000000000000000000000000
113	9223372036854775807	541968328	\\xff415c712c55babc77c07c4d9b7e62c28f95	\\x	\\x000000000000000000000000000000000000000000000000
105	9223372036854775807	1681186135	\\xff41550bcb7062b0be68ae52ac3f361cf544	\\x	\\x000000000000000000000000000000000000000000000000
107	9223372036854775807	759612094	\\xff41fb9aa9de4b2f3fa7631ebb68e09e7107	\\x	\\x000000000000000000000000000000000000000000000000
131	1799420174804263	3780338641	\\x3530343531343963656632326339303730353232623535333038313131373765	\\x3ebf8f10381190e89e3f861b4403a804	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c40899bcb33ec0d580ba01c09090c0
127	9223372036854775807	1379159433	\\x6a6f622d3132362d32336537323337303230393936643331633530322f6e6f7465	\\x49a7f94c0600be29f977352414ceea3f	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c40859ef0dd555c2cf1c00c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4083ee963c219ec8adb01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
132	1799420174880605	2860314516	\\x7e36623430663930667e64303438346232373139616238613337346261626564	\\xff00646174653662343066393066	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
130	9223372036854775807	2287853816	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
133	1799420174961393	3668950342	\\x7e36623430663930667e33356139613162383930313565366236386266373364	\\xff00646174653662343066393066	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
130	9223372036854775807	1715170885	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f04010001d9864d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f636f6d6d616e64273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dad03e43bc47e1c200c400c40872656d696e6465720090c40c3c5ad6455dcf399d9ee22d5f00c2	\\x0000000000000000000000000000000145df116901e71319
133	9223372036854775807	865887716	\\xff411014d29213c899e8c6e412936b3c939f	\\x	\\x6f0f9aa20ad49e5e00000000000000000000000000000000
135	1799420175028700	203492351	\\x7e36623430663930667e64666636383033303532343337666137383966616535	\\xff00646174653662343066393066	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
136	9223372036854775807	1070088826	\\x6a6f622d3133332d63643766316162313065653733613265383031312f6e6f7465	\\xa7374567763434754bf3c74286e1884a	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408b1ea5c5e3bf8d87200c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4083c108d4caff115dc01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
139	1799420175060535	2285485751	\\x7e36623430663930667e34363265623764363164306534356638303162383838	\\xff00646174653662343066393066	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
135	9223372036854775807	3938251727	\\xff412603e13bdb4c927cd62b35e112d0063f	\\x9f03020200b5537475636b4572726f723a20617474656d70742032cb41dad03e43c24451c200c400c40cff4a16d88bd8655409287db60090c40000c2	\\x000000000000000000000002000000000000000000000000
140	1799420175124720	3857031132	\\x7e36623430663930667e32373437613230373565623466306431333234656364	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
139	9223372036854775807	1757030776	\\xff418933f1ebc86211a8ac2a7febd7377090	\\x9f03020200b5537475636b4572726f723a20617474656d70742032cb41dad03e43c57a9ac200c400c40cff4a76cac7ef82dffe474b6d0090c40000c2	\\x000000000000000000000002000000000000000000000000
140	1799420175141665	2537258323	\\x7e36623430663930667e33303865626561393238666431663333346235343135	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
145	1799420175171427	1183599983	\\x7e36623430663930667e62666534613066323466313338653561303562623439	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
140	1799420175184759	469830611	\\x7e36623430663930667e32316337363163646530623061623236393562643037	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
140	1799420175191599	2742291872	\\x7e36623430663930667e30633834333466616664636564383130376433326536	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
145	1799420175199670	3870293284	\\x7e36623430663930667e30313164613531663464643734666233316364323265	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
140	1799420175207751	499546634	\\x7e36623430663930667e30353839623466383130376461646664376435646235	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
140	1799420175220713	2842271767	\\x7e36623430663930667e63663334356464663364323735383833623232616464	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
145	1799420175224090	8545668	\\x7e36623430663930667e31343761386333636431303435653661333736656265	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
140	1799420175232765	4110006753	\\x7e36623430663930667e34303735346636306332376332316365633334366261	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
140	1799420175244709	3190100102	\\x7e36623430663930667e36613064376363346265623437396366376366343166	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
145	1799420175252708	185733693	\\x7e36623430663930667e63346131646537613562306562653763373530306165	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
166	9223372036854775807	1882767028	\\xff416c1fc7eb5798cf73f250cf847ae19a94	\\x	\\xc8a89a3f83c7b5f300000000000000000000000000000000
164	9223372036854775807	65076153	\\xff41c7edffb5661278cbc73c0fa8f5f6e77d	\\x9f02000000a0cb0000000000000000c200c400c4000091ce9d579735c40000c2	\\xc8a89a3f83c7b5f300000000000000000000000000000000
140	1799420175258180	567005846	\\x7e36623430663930667e34343338663961653766666436353365383666373961	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
145	1799420175268777	3284003131	\\x7e36623430663930667e35643335653938616433666332643730323563656662	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
140	1799420175276725	936691567	\\x7e36623430663930667e61366639386637653635636635663334343863393132	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
140	1799420175288726	1769807448	\\x7e36623430663930667e33323266313839666336643063653336663735653261	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
145	1799420175296678	3851905902	\\x7e36623430663930667e32636564363464616264663430663339346239636235	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
145	1799420175306948	3973828791	\\x7e36623430663930667e39633366623732346137643064393235396436636365	\\xff00646174653662343066393066	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d7368656c662e636c656172a0808091af6964656d706f74656e63795f6b657990c0
145	1799420175309276	3223051867	\\x7e36623430663930667e64393965653839646165336230633436643839376333	\\xff00646174653662343066393066	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
146	1799420175392733	4231207733	\\x7e36623430663930667e39616138653764343262373230323130363266303930	\\xff00646174653662343066393066	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
146	1799420175420732	3756593250	\\x7e36623430663930667e39353661663638636239353537376530636533626663	\\xff00646174653662343066393066	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
146	1799420175450976	2139747793	\\x7e36623430663930667e30356462656531653161303931613135616539326263	\\xff00646174653662343066393066	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
146	1799420175464655	1770534823	\\x7e36623430663930667e34343834383463373636333435383562336338623434	\\xff00646174653662343066393066	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
146	1799420175468455	381547295	\\x7e36623430663930667e30623639333739343930343266356337313036393364	\\xff00646174653662343066393066	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
146	1799420175480670	2122506767	\\x7e36623430663930667e34396239353835353164666537633462336439376632	\\xff00646174653662343066393066	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
146	1799420175492715	916994962	\\x7e36623430663930667e33336166313164316135333734666233313664333338	\\xff00646174653662343066393066	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
146	1799420175496581	1275565664	\\x7e36623430663930667e37643733613439613834643637616531643230323839	\\xff00646174653662343066393066	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
146	1799420175508277	603573386	\\x7e36623430663930667e38343939353961313239663164363064363164666132	\\xff00646174653662343066393066	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
146	1799420175513439	3797049656	\\x7e36623430663930667e35393761646365333930646132663337373966316238	\\xff00646174653662343066393066	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
150	1799420175530520	3936777397	\\x6f776e	\\xd3a1dce3a838ce7cf87fcd90672c116a	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
150	1799420175553325	3196789837	\\x37	\\xd3a63dbed8d5e591d7cb17a2a5d247e8	\\x9300c4579301a3696e749193a4656e756da09192c4449293c408062a2562b0c31081909194b163616c6c732d636c65726b2e6f72646572ab436c65726b2e6f726465728081a66e756d62657293c4082fd45850d21b119800c0909002
151	1799420175584731	2395611874	\\x7e36623430663930667e33323631663035616636663430396564343135386638	\\xff00646174653662343066393066	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
151	9223372036854775807	2130046754	\\xff41d07938446fc9c0e0724f3c5ec3db1468	\\x	\\x6f0f9aa20ad49e5e00000000000000000000000000000000
151	1799420175596678	1689841873	\\xff4463443d1cdd40407072edfe1cb80625bc	\\x8e873563cd1064a5e027c0f4c8d00f78	\\x9300c4079301a3616e799001
151	1799420175596678	822898055	\\x7e36623430663930667e35623566313038623230346662386637363837323964	\\xff00646174653662343066393066	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
151	9223372036854775807	330528380	\\xff41ff00355eb36c8c414abc0af8b3018c68	\\x	\\x6f0f9aa20ad49e5e00000000000000000000000000000000
151	1799420175606434	514106862	\\x7e36623430663930667e31653164636631313631393464666666646339613430	\\xff00646174653662343066393066	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799002
151	1799420175608086	2758541363	\\x7e36623430663930667e34666664316663316332366339316661643031646539	\\xff00646174653662343066393066	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799003
132	9223372036854775807	1354892037	\\xff415b9f6db613998689a04998a2f50feaf5	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dad03e43c85042c200c400c412ff4f00066490285292a200000000000000010090c40000c2	\\x000000000000000000000002000000000000000000000000
165	9223372036854775807	2155670214	\\xff529917bdf8ac83bb976b4a12e7cfc36e24	\\xc36d36f37a7be111d00018021b5b89f0	\\x9702aa53686f72744572726f72a96d697373696e673d3591aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c402910581ab66696e6765727072696e74c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c408570ea0e1073d7ea900c0a36b657993c408e51b4539cfa2f5c701c0a963616e5f737469636b93c4088cf14439d39ff01202c090
166	1799420196047516	673673046	\\xff441a93f121283437c448af3dc2b6c8da130000000000000000	\\x4532b8d2af0b3d837559c5f7139557ba	\\x9300c4079301a3616e7990c0
165	9223372036854775807	3211889097	\\x6a6f622d3136342d63393462333731383132306334336262333733312f637265646974	\\x3ec9dde248209aa0cc13051adeceac21	\\x9300c46e9301a3696e749193a4656e756da09192c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c4084726fa77309377ce00c0a36b657993c408f9672be23d147ddf01c0a963616e5f737469636b93c4088cf14439d39ff01202c0909014
167	9223372036854775807	3921272669	\\xff41dbf8d66a33d3790cfd05718ece498c69	\\x	\\xc8a89a3f83c7b5f300000000000000000000000000000000
167	1799420196069927	2605494326	\\xff44954e48b7da65ab00b0759761060b24930000000000000000	\\x4532b8d2af0b3d837559c5f7139557ba	\\x9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107
169	1799420196084752	2646069608	\\xff44ad5fb58fd3f0f05591aca795623bd3850000000000000000	\\x4532b8d2af0b3d837559c5f7139557ba	\\x9602b14a6f6243616e63656c6c65644572726f72d921746865206a6f62202763616e63656c6c656427207761732063616e63656c6c656491b474656e7572652e6a6f622d63616e63656c6c6564c4209301009195a5636c617373b14a6f6243616e63656c6c65644572726f72c09080c40190
167	9223372036854775807	4229188709	\\xff416c7458aaa5bfb0a928bfaedb11428aa2	\\x9f03030300ac537475636b4572726f723a20cb41dad03e4903e9eec200c400c40cff45f6a8da8fa0721e158e6c0090c40000c2	\\x000000000000000000000003000000000000000000000000
169	9223372036854775807	2396605220	\\xff4130577da21da1f195f2a47bf1f9af2d0c	\\x9f03030300ac537475636b4572726f723a20cb41dad03e4904acc7c200c400c40cff450b86bc9562a46e613a7b0090c40000c2	\\x000000000000000000000003000000000000000000000000
170	9223372036854775807	939020536	\\xff41d8ee9c472dcc808fc412b9127812d376	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dad03e49085e99c200c400c412ff4f000664902996f95400000000000000040090c40000c2	\\x000000000000000000000003000000000000000000000000
173	9223372036854775807	2289725877	\\xff41ef2bda897a911e98be1ee22e9f65d4ca	\\x9f03030300ac537475636b4572726f723a20cb41dad03e4909ebf4c200c400c412ff55000664902997bff900000000000000060090c40000c2	\\x000000000000000000000003000000000000000000000000
170	9223372036854775807	3152819505	\\xff41df01d8fea3be0d0dab35f0883bbc3273	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dad03e490e9916c200c400c412ff4f000664902996f95400000000000000010090c40000c2	\\x000000000000000000000003000000000000000000000000
166	9223372036854775807	3097710407	\\xff413cb10f12de47c3ac49ffc0036de23fb2	\\x9f03030300ac537475636b4572726f723a20cb41dad03e490248e5c200c400c40cff45f13fc56e1c64aa44c7f10090c40000c2	\\x000000000000000000000003000000000000000000000000
\.

COPY stored_work.tenure_journal_reminders (stream, type, due_us, shard, kind, checksum, key, data) FROM stdin;
2	8151244448388726469	11799419977704190	3026895981	6560205910321110625	80458876	\\x72656d696e64	\\x92929101c0c0
5	8151244448388726469	11799419977835526	607552817	6560205910321110625	779653852	\\x72656d696e64	\\x92929102c0c0
90	5350416152703241106	1799420119243609	1812594589	2736959791039306785	682127409	\\x666565	\\x9391c0c095cb41dc36fd28000000a3555443a9302033202a202a202acb0000000000000000cb41dc3700ac000000
5	8151244448388726469	1799419977907801	607552817	1095758099769593153	2742067680	\\xff4a49af202288edcc22449b	\\x93c4056175646974a57374657073c40190
10	8151244448388726469	11799419988840144	1810056261	7842023678847861194	685503590	\\x72656d696e64	\\x929291ccfac0c0
93	3453330637035031283	1799506521838111	2238339752	8210251050945955892	1569240523	\\xff4aa3d4527517e2112f5d3a	\\x94c4036a6f62a577616974739194a9646570617274757265c3cb41dad03e36741226c0c4449192c71e1000066a46da1f400000000000d693a400004575726f70652f4265726c696ec71e1000067bc765fc360000000000d693a400014575726f70652f4265726c696e
10	8151244448388726469	1799419988975233	1810056261	1095758099769593153	3524873975	\\xff4ab40f5a863ae43afe3784	\\x93c4056175646974a57374657073c40190
11	8151244448388726469	11799419991832116	1865031573	7842023678847861194	1468037404	\\x72656d696e64	\\x929291cd01c2c0c0
12	1653097064859489166	1799419991964743	874646130	8901761643061985061	286724363	\\xff4a18213f8516531eeddb64	\\x93c4036a6f62a57374657073c40190
13	1653097064859489166	1799419991990992	2476152269	8154473444426291855	2366979078	\\x72656d696e646572	\\x9291c0c0
13	1653097064859489166	1799419992027477	2476152269	8154473444426291855	1985547822	\\xff42	\\x99ab576f726b65722e72696e67c4086761cddcaf947344ce6b40f85891d9334e6f7465626f6f6b2e6e6f7465206f6e202f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f68616e646c6572c290c40872656d696e646572c400c400
99	5172241153998043596	1799420121981559	2881010438	6929046458291863864	709234020	\\xff4aaf32ae816e7994aedea1	\\x93c4036a6f62a57374657073c4029102
102	5172241153998043596	1799420122061046	1111788186	6929046458291863864	2445396878	\\xff4a0c5c072198695b58831a	\\x93c4036a6f62a57374657073c4029102
15	1653097064859489166	1800024792120882	2678318100	7340900118213846374	1409008085	\\xff4aefb8d598851c6768b267	\\x94c407ff6661696c6564a66661696c6564a0c40891a66661696c6564
21	6118991916730684039	1799419992242845	3985764393	418704556070313640	3027052730	\\xff4f000664901d7034220000000000000000	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a6657261736564c3c0
22	6118991916730684039	1799419992277968	3277656554	418704556070313640	127541535	\\xff4f000664901d70d3820000000000000001	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a67265626f726ec3c0
98	5172241153998043596	1799506522061013	263871829	6929046458291863864	724259892	\\xff4ae5a673ca34d273dcdccf	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e368291e3c0c4029102
101	5172241153998043596	1799506522122165	3863375049	6929046458291863864	2432361609	\\xff4a35e6d7460fd3bacf3187	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e3686dab6c0c4029102
104	5172241153998043596	1799420122332202	2819363154	6929046458291863864	2379292418	\\xff4a1428638ef41716cd2886	\\x93c4036a6f62a57374657073c4029102
34	1882804658230494396	1799423607014134	110226366	8885680594832430632	2794965041	\\xff4a9557f8cdd1efa98f1199	\\x94c4036a6f62a577616974739194a57061757365c2cb41dad03e19c262a6cb41dad0419dc0165dc40190
35	1882804658230494396	1799420007066013	823753282	2146935262722390574	365613554	\\xff4a7fa9243cf7b7a69d271b	\\x93c4036a6f62a57374657073c40190
106	5172241153998043596	1799420122468673	1009453805	6929046458291863864	357866395	\\xff4a3858f49bc8eeb819221d	\\x93c4036a6f62a57374657073c4029102
103	5172241153998043596	1799506522472172	202307329	6929046458291863864	107467457	\\xff4a21d8274a4a695db24577	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e369c8ad6c0c4029102
32	1882804658230494396	101799420007093267	1759153582	278460392145352104	1597535256	\\xff574be8b069f79a45ffdbfbb292392a8a00	\\x97c4036a6f62b4636c61696d732d636c61696d2e77616974696e67bd2f7368617264696e672f636c61696d732d636c61696d2f706172656e749302c0c2c40cff4a077ccddf8fd519e155d3a56368696c64c400
33	1882804658230494396	1799506407112182	1032740943	6339794339473094029	3813040286	\\xff4a077ccddf8fd519e155d3	\\x94c4036a6f62a577616974739194a56368696c64c2cb41dad03e19c4885cc0c40190
32	1882804658230494396	1799506407152262	1759153582	2993042887667834904	1653986565	\\xff4ab11271ed22f40920dde8	\\x94c4036a6f62a577616974739194a8617070726f76616cc3cb41dad03e19c911fbc0c40190
36	1882804658230494396	1800024807161463	2659951479	7657412352691857474	3148621174	\\xff4ac4771f875a82945c2310	\\x94c404ff6a6f62a66661696c6564a57374657073c40190
40	1882804658230494396	1799420007200890	2633156680	8079380621031606027	4126179885	\\xff42	\\x99ad436c61696d2e696e766f696365c408969210cbe1e68da6ce6b40f86791d92e436c61696d2e6e6f7465206f6e202f7368617264696e672f636c61696d732d636c61696d2f626567756e2d6c6f67c293ae74656e7572652e6368616e676564c4329301009195a5636c617373b24368616e6765645b6c6973745b7374725d5dc09192a5737461746592a46c697374a373747280c4029190c400c410e376cf21c66e0b07ac9904429cecfcccc40f92a7696e766f696365a56f72646572
108	5172241153998043596	1799420122564678	1110206745	6929046458291863864	3107572793	\\xff4a267502825b317f284056	\\x94c4036a6f62a5776169747390c4029102
110	5172241153998043596	1799420122592710	596663394	6929046458291863864	1504080986	\\xff4a741a3e277eb94431ee0b	\\x93c4036a6f62a57374657073c4029102
112	5172241153998043596	1799420122654505	877613327	6929046458291863864	192130499	\\xff4a8f96c64739f71c598a91	\\x93c4036a6f62a57374657073c4029102
43	7815896396040110425	1799420023499103	3651516835	8614982155587501148	3307639875	\\xff4aa4353f4f76b31352425f	\\x94c4036a6f62a5776169747390c40190
45	7815896396040110425	1799420023519461	424668491	8614982155587501148	542432465	\\xff4a244992d5d192feb39d1f	\\x94c4036a6f62a5776169747390c40190
47	7815896396040110425	1799420023525500	450549739	8614982155587501148	1346875827	\\xff4afb2038ae3bdce9780397	\\x94c4036a6f62a5776169747390c40190
109	5172241153998043596	1799506522673485	2274540081	6929046458291863864	2969326046	\\xff4a3a73528106221b6e4433	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e36aa4f4cc0c4029102
53	3235728092565730194	1799420051876258	593151892	1570970005901775122	2340748655	\\x7374617274	\\x9291c0cb4024000000000000
54	3235728092565730194	1799420051917185	2225394346	1570970005901775122	4020917631	\\x7374617274	\\x9291c0cb4024000000000000
55	804696994614097809	1799420042013326	3601361085	2002325512582347811	2454035058	\\xff4a4c128de7576c54ddc9c1	\\x93c4036a6f62a57374657073c40190
114	5172241153998043596	1799420122727282	1826224154	6929046458291863864	2782775058	\\xff4a5575e4fde43e06b8008a	\\x93c4036a6f62a57374657073c4029102
111	5172241153998043596	1799506522742446	2421012316	6929046458291863864	1062712503	\\xff4a97cf4408d886dbb9a219	\\x94c4036a6f62a577616974739194b564656c697665722f3020e286922070617573652f30c3cb41dad03e36ae7eb8c0c4029102
56	804696994614097809	1799420642097768	1173336884	2002325512582347811	787692179	\\xff4a9f5eff34ea19f33879cf	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dad03e228500c2c0c40190
58	804696994614097809	1799420642125958	468174887	2002325512582347811	43115307	\\xff4ad8519f031ced7cba7604	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dad03e22870812c0c40190
59	804696994614097809	1799420642145435	767867651	2002325512582347811	1183083781	\\xff4aca8a229e40dae196e426	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dad03e228917c8c0c40190
116	5172241153998043596	1799420122833662	4155382382	6929046458291863864	570031217	\\xff4a30cf2ff786f3efdd2d27	\\x94c4036a6f62a5776169747390c4029102
60	804696994614097809	1799420642174586	3646436640	2002325512582347811	484726134	\\xff4ab70407a8dffa26cfddf3	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dad03e228ae1fec0c40190
113	5172241153998043596	1799506523164685	3369803337	6929046458291863864	2102792373	\\xff4a3730dcf89d8174dab2ff	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e36c88c9cc0c4029102
115	5172241153998043596	1799506523197293	1403845693	6929046458291863864	2919976201	\\xff4afe631f5d5be2d03f5207	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e36cb9898c0c4029102
117	5172241153998043596	1799506523272604	3468569031	6929046458291863864	2575137271	\\xff4a626d829b2a63d422cf03	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e36d012bac0c4029102
61	804696994614097809	1799420642225689	1186025115	8638093573036388988	333428232	\\xff4ae546311d2a0677f6fd3c	\\x94c4036a6f62a577616974739194d9237363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564c2cb41dad03e228e3846c0c40190
107	5172241153998043596	1799506523589683	3861811018	6929046458291863864	1162489411	\\xff4aa92c19706aae288da9ab	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e36e47b61c0c4029102
64	804696994614097809	1799423642286408	3742343818	5237868938793345198	538151853	\\xff4a05a5375c2018d091b026	\\x94c4036a6f62a577616974739194a5636c6f7365c2cb41dad03e2293b1d0cb41dad041a6920b4ec40190
65	804696994614097809	1799506442349475	1916933845	6326372840076684336	3372657884	\\xff4a701c9c005a2caa140752	\\x94c4036a6f62a577616974739194a4736f6c64c3cb41dad03e22951ddecb41fb09e190000000c40190
62	804696994614097809	1799506442372577	1908379107	9102064508127763161	1915325059	\\xff4a135897960243b59e6751	\\x94c4036a6f62a577616974739194a5636c6f7365c3cb41dad03e2296ec3ecb41fb09e190000000c40190
63	804696994614097809	1799506442390642	3664755631	5328674308816723983	2852031422	\\xff4a38ac6149eea5fd18ada3	\\x94c4036a6f62a577616974739194a4736f6c64c3cb41dad03e22984bb0c0c40190
42	3235728092565730194	1799420053381990	45520431	1570970005901775122	1259964507	\\x7374617274	\\x9291c0cb4024000000000000
67	1771267937646906231	1835362800105800	1812594589	8509294814129607710	3896141558	\\x7374617274	\\x9392a57374617274c0c094cb41db595a7c000000aa417369612f546f6b796faa3020302032392032202acb40dfa40000000000
67	1771267937646906231	1830956059838703	1812594589	3019668129541821871	2568607930	\\x68616e646c6572	\\x9292a768616e646c6572c0cb417e133800000000
67	1771267937646906231	1830956059923046	1812594589	512139194675541362	2153072407	\\x666f726d6572	\\x9292a6666f726d6572c0cb417e133800000000
76	8421785309294047176	1799423671007547	2053629800	2875429051934914507	953366778	\\xff4a3cb3b527f012389e7960	\\x94c4036a6f62a577616974739194a3656e64c2cb41dad03e29be479dcb41dad041adbe4435c40190
77	8421785309294047176	1799420071080838	633176447	4628048987771037834	4285587319	\\xff4a56ec0a21322e1101a4b9	\\x94c4036a6f62a5776169747390c40190
79	8421785309294047176	1799420071136651	126574017	4628048987771037834	3512927916	\\xff4a4f869e6ead433115842c	\\x94c4036a6f62a5776169747390c40190
84	9158699437890953081	1799420088565216	2828129400	6732818367741071622	287575276	\\xff4adea6c840b2499dd23d5b	\\x93c4036a6f62a57374657073c40190
118	5172241153998043596	1799420122946039	1790758804	6929046458291863864	2320969059	\\xff4a38d7f3846cd0a34ba0b4	\\x94c4036a6f62a5776169747390c4029102
120	5172241153998043596	1799420122960899	3205449589	6929046458291863864	3543104918	\\xff4a85e8b7f32ea47705eee8	\\x93c4036a6f62a57374657073c4029102
122	5172241153998043596	1799420123100599	1312429948	6929046458291863864	3661581392	\\xff4aa73fc63d8fc882f81aa5	\\x93c4036a6f62a57374657073c4029102
124	5172241153998043596	1799420123228868	3034615747	6929046458291863864	513905373	\\xff4a9ba59eed97cd0c5fb4fb	\\x93c4036a6f62a57374657073c4029102
119	5172241153998043596	1799506523258382	453878054	6929046458291863864	1683595065	\\xff4aae7f9c26fe478dcadc0a	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e36cebf25c0c4029102
123	5172241153998043596	1799506523373946	283273616	6929046458291863864	2632674850	\\xff4ad4c24ba0b10a36b390b5	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e36d725d8c0c4029102
105	5172241153998043596	1799506523536657	2552884414	6929046458291863864	2892822690	\\xff4ae9eda4cf34b96bf4d3c0	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e36e0ac35c0c4029102
121	5172241153998043596	1799506523574787	3929600303	6929046458291863864	157633617	\\xff4aee79f2c04898ab8ce34f	\\x94c4036a6f62a577616974739194a770617573652f30c3cb41dad03e36e322e9c0c4029102
130	6060878076564989852	1799420161718872	3377693930	6579086379260840403	1138177181	\\x72656d696e646572	\\x9292a872656d696e646572c0c0
130	6060878076564989852	1799420161718872	3377693930	4871803520124507900	2209790751	\\xff4a278b2a59e17930794444	\\x92c4036a6f62c40591a36a6f62
131	6060878076564989852	11799420174787585	1838332372	5590617651790846972	2848121154	\\x6f6e6365	\\x9293a46f6e6365dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000c0c0
131	6060878076564989852	11799420174787699	1838332372	8681002713710703308	3662169599	\\x6576657279	\\x9293a56576657279c0c0cb4202a05f20000000
131	6060878076564989852	7273794600159420	1838332372	5590617651790846972	3155648320	\\x6174	\\x9393a26174c0c0c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
132	6060878076564989852	1799420174880605	1793578352	658315379051997561	2614429859	\\xff4f00066490285292a20000000000000001	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049302c3c0
132	6060878076564989852	1799420174880605	1793578352	658315379051997561	3623327526	\\xff4f00066490285292a20000000000000002	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c40493f7c2c0
132	6060878076564989852	1799420174880605	1793578352	658315379051997561	3342957060	\\xff4f00066490285292a20000000000000003	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049303c2c0
126	6060878076564989852	1799420294961373	932159352	3351024469965786782	2986924472	\\xff4a23e7237020996d31c502	\\x92c4036a6f62c4c192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
129	6060878076564989852	1799420294961383	3425824623	8867117226753139868	1452997356	\\x72656d696e646572	\\x9291c0c0
133	6060878076564989852	1799420174961393	4225294584	3351024469965786782	4111054736	\\xff4acd7f1ab10ee73a2e8011	\\x92c4036a6f62c4b792a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
135	6060878076564989852	1799423551493560	1021207972	535814105853063469	1367349225	\\xff4a16d88bd8655409287db6	\\x92c4036a6f62c40991a76661696c696e67
139	6060878076564989852	1799423016623267	4049942361	535814105853063469	1048907821	\\xff4a76cac7ef82dffe474b6d	\\x92c4036a6f62c40791a57370656e74
151	6060878076564989852	1799420175596678	2147319651	5440407918557450640	2023167261	\\xff4ad6cdd9b1812edd53a599	\\x92c4057175657565c40991a772756e6e696e67
151	6060878076564989852	101799420175607974	2147319651	3605212118407868245	4162008035	\\xff516fbe06ea66eed19832dcd77e58aa454d	\\x94c40571756575650002ccad
162	9020087166027186593	7273794600003314	826006670	761621084834637549	3328683692	\\x6174	\\x9391a26174c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
162	9020087166027186593	1830301200003249	826006670	6816714181973691115	3349375541	\\x63726f6e	\\x9391a463726f6ec094cb41db460b84000000ad4575726f70652f4265726c696ea930203220312031202acb40ac200000000000
164	9020087166027186593	1799420196019760	30596567	5792679049030117067	2863960035	\\xff4ac94b3718120c43bb3731	\\x92c40473616761c40691a473616761
166	9020087166027186593	1799420196047516	271442091	5405052230813970533	1341521877	\\xff45f13fc56e1c64aa44c7f1	\\x94c404646f6e65a4646f6e65c4759401c45d9301009295a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728093a4656e756da876657273696f6e739192c41e9194a54e6f746564b3746865207374617465206f66204f666669636501c29091a4646f6e65ad617263686976652e6e6f746564c40691a4646f6e65
167	9020087166027186593	1799420196069927	2659951479	5405052230813970533	1152147313	\\xff45f6a8da8fa0721e158e6c	\\x94c4066661696c6564a66661696c6564c44f9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107c40891a66661696c6564
169	9020087166027186593	1799420196084752	4193647559	5405052230813970533	2346574377	\\xff450b86bc9562a46e613a7b	\\x94c40963616e63656c6c6564a963616e63656c6c6564c40c9300c4079301a3616e7990c0c40b91a963616e63656c6c6564
170	9020087166027186593	1799420196098759	1793578352	2407811713343587113	2565325301	\\xff4f000664902996f9540000000000000001	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049302c0c3
170	9020087166027186593	1799420196108197	1793578352	2407811713343587113	1737029527	\\xff4f000664902996f9540000000000000002	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049303c0c2
170	9020087166027186593	1799420196118401	1793578352	2407811713343587113	4119108650	\\xff4f000664902996f9540000000000000004	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049302c0c3
170	9020087166027186593	1799420196129286	1793578352	2407811713343587113	3856418242	\\xff4f000664902996f9540000000000000005	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049303c0c2
173	9020087166027186593	1799420196153388	4040408700	2407811713343587113	1805068515	\\xff55000664902997bff90000000000000006	\\x93b42f7368617264696e672f74696c6c2f656d707479c44f9602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109c40493f7c0c2
175	9020087166027186593	1799420198155408	2824319936	2407811713343587113	3146013592	\\xff4f0006649029b65d730000000000000007	\\x93b32f7368617264696e672f74696c6c2f6f6e63659304c0c2c4049308c0c2
\.

COPY stored_work.tenure_journal_snapshots (stream, seq, checksum, shape, data) FROM stdin;
157	3	212203777	\\x72657461696e6564	\\x92c4669301009395a5636c617373b04368616e6765645b416d6f756e74735dc09192a57374617465018095a5636c617373a7416d6f756e7473c09192a7616d6f756e747392a46c697374a3696e748093a4656e756da09192c40e919301a7616d6f756e7473c4019090c406919193010203
\.

COPY stored_work.tenure_journal_streams (id, type, epoch, version, seq, erased, erased_by, entity_id) FROM stdin;
27	1328490200656867984	1799420006478111	1	1	0	0	\\x73656172636865732f656e7469746965732f636c61696d732d706f6c696379
18	2625236485904278513	1799419992130696	0	0	0	0	\\x726573756c7473
2	8151244448388726469	1799419977556863	2	1	0	0	\\x646f726d616e74
6	8151244448388726469	1799419991921507	4	2	2	0	\\x657261736564
19	1328490200656867984	1799419992129229	1	1	0	0	\\x656e7469746965732f62696c6c696e672d6e6f7465626f6f6b
23	6118991916730684039	1799419993392596	0	0	0	0	\\x68656972
10	8151244448388726469	1799419988757205	5	1	0	0	\\x6e6577
22	6118991916730684039	1799419992294192	7	2	1	0	\\x7265626f726e
4	1328490200656867984	1799419988969679	2	2	0	0	\\x6d61702f656e7469746965732f62696c6c696e672d74656e616e74
16	6118991916730684039	1799419992060685	3	3	0	0	\\x68616e646c6572
12	1653097064859489166	1799419991921507	9	2	0	0	\\x7374657073
3	1328490200656867984	1799419989084716	4	4	0	0	\\x656e7469746965732f62696c6c696e672d74656e616e74
8	1328490200656867984	1799419978057463	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473
5	8151244448388726469	1799419988868536	9	2	0	0	\\x6d69677261746564
14	1328490200656867984	1799419991988481	1	1	0	0	\\x656e7469746965732f62696c6c696e672d776f726b6572
1	4281495794064714820	1799419988513445	1	0	0	0	\\x
9	1328490200656867984	1799419988602103	1	1	0	0	\\x6d65616e696e67732f656e7469746965732f62696c6c696e672d74656e616e74
13	1653097064859489166	1799419991967841	2	1	0	0	\\x68616e646c6572
7	1328490200656867984	1799419989837746	5	5	0	0	\\x70726f6a656374696f6e2f7461626c652e62696c6c696e675f74656e616e7473
17	6118991916730684039	1799419992060685	4	4	0	0	\\x7374657073
11	8151244448388726469	1799419991824050	2	1	0	0	\\x6c617465
25	1328490200656867984	1799420006582065	3	3	0	0	\\x656e7469746965732f636c61696d732d706f6c696379
26	1328490200656867984	1799420006238300	1	1	0	0	\\x6d61702f656e7469746965732f636c61696d732d706f6c696379
15	1653097064859489166	1799419992027280	3	1	0	0	\\x726573756c7473
20	6118991916730684039	1799419992207479	2	2	0	0	\\x6461746564
30	1882804658230494396	1799420006849956	2	2	0	0	\\x726f75746564
21	6118991916730684039	1799419992265602	6	1	1	0	\\x657261736564
31	1328490200656867984	1799420006917556	1	1	0	0	\\x656e7469746965732f636c61696d732d636c61696d
29	1328490200656867984	1799420006637435	1	1	0	0	\\x686973746f72792d77616c6b732f636c61696d732d706f6c696379
28	1328490200656867984	1799420060174592	3	3	0	0	\\x686973746f7279
24	960225137990675555	1799420006653948	3	3	0	0	\\x70
32	1882804658230494396	1799420006922023	9	1	0	0	\\x77616974696e67
42	3235728092565730194	1799420040869188	14	7	0	0	\\x6c65747465722d636f757269657273
60	804696994614097809	1799420042164428	3	1	0	0	\\x6f74686572
43	7815896396040110425	1799420023389840	9	2	0	0	\\x706f73746564
58	804696994614097809	1799420042100709	3	1	0	0	\\x6e65776572
34	1882804658230494396	1799420006966961	3	1	0	0	\\x736c656570696e67
45	7815896396040110425	1799420023432657	5	1	0	0	\\x65787069726564
44	1328490200656867984	1799420023415448	1	1	0	0	\\x656e7469746965732f74656e7572652e6c696d697473
57	1328490200656867984	1799420042064580	1	1	0	0	\\x656e7469746965732f61756374696f6e2d6c6f74
46	1328490200656867984	1799420023440599	1	1	0	0	\\x656e7469746965732f6c65747465722d6c6574746572
49	5735809406767404057	1799420041431114	4	4	0	0	\\x64
37	1882804658230494396	1799420007096202	1	1	0	0	\\x66616c6c6261636b2d6c6f67
33	1882804658230494396	1799420006935934	7	1	0	0	\\x706172656e74
35	1882804658230494396	1799420007016749	4	1	0	0	\\x66616c6c6261636b
38	1882804658230494396	1799420007127012	1	1	0	0	\\x6661696c65642d6c6f67
36	1882804658230494396	1799420007056683	4	1	0	0	\\x6661696c6564
39	7553286514938625602	1799420007180768	0	0	0	0	\\x6661696c6564
40	1882804658230494396	1799420007188737	1	0	0	0	\\x626567756e
48	1328490200656867984	1799420023499999	1	1	0	0	\\x6d61702f656e7469746965732f74656e7572652e6c696d697473
41	1882804658230494396	1799420007202829	1	1	0	0	\\x626567756e2d6c6f67
52	5735809406767404057	1799420041699090	2	2	0	0	\\x726f75746564
53	3235728092565730194	1799420041850326	6	7	0	0	\\x61756374696f6e2d7363616e73
59	804696994614097809	1799420042128749	3	1	0	0	\\x757267656e74
47	7815896396040110425	1799420023496636	3	1	0	0	\\x70617469656e74
62	804696994614097809	1799420042223763	4	1	0	0	\\x666f6c6c6f77696e67
64	804696994614097809	1799420042267317	3	1	0	0	\\x647565
50	1328490200656867984	1799420041163909	2	2	0	0	\\x656e7469746965732f61756374696f6e2d6465706f736974
51	1328490200656867984	1799420041215833	1	1	0	0	\\x686973746f72792d77616c6b732f61756374696f6e2d6465706f736974
56	804696994614097809	1799420042014222	3	1	0	0	\\x6f6c646572
55	804696994614097809	1799420041976703	2	1	0	0	\\x686f6c646572
54	3235728092565730194	1799420041908205	2	3	0	0	\\x61756374696f6e2d7363616e732f706175736564
61	804696994614097809	1799420042191000	4	1	0	0	\\x706175736564
63	804696994614097809	1799420042242414	9	1	0	0	\\x72616365
65	804696994614097809	1799420042288569	3	1	0	0	\\x64697374616e74
66	804696994614097809	1799420042343384	1	1	0	0	\\x726163652d6c6f67
75	1328490200656867984	1799420071433134	3	3	0	0	\\x70726f6a656374696f6e2f7461626c652e72656e74616c5f62696b6573
86	2169892974022028307	1799420121413156	1	1	0	0	\\x66
85	1328490200656867984	1799420088553097	1	1	0	0	\\x656e7469746965732f7363616e2d7363616e
69	135540189845862912	1799420059897258	1	1	0	0	\\x61
70	1328490200656867984	1799420059903849	1	1	0	0	\\x656e7469746965732f72656e74616c2d72656e746572
93	3453330637035031283	1799420121685120	5	1	0	0	\\x74
84	9158699437890953081	1799420088355007	4	1	0	0	\\x63726173686564
71	135540189845862912	1799420059954379	1	1	0	0	\\x62
92	1328490200656867984	1799420121524693	1	1	0	0	\\x6d65616e696e67732f656e7469746965732f74726970732d7075727365
73	1328490200656867984	1799420059976732	1	1	0	0	\\x6d61702f656e7469746965732f72656e74616c2d62696b65
68	7196671869894614605	1799420070743574	1	0	0	0	\\x
74	135540189845862912	1799420059984860	1	1	0	0	\\x63
96	4368061993755879421	1799420121909374	3	1	1	0	\\x76
87	1328490200656867984	1799420112060642	1	1	0	0	\\x656e7469746965732f74726970732d66617265
67	1771267937646906231	1799420070789312	2	1	0	0	\\x72
82	6812560287193208010	1799420070937083	0	0	0	0	\\x72
88	346778103259644812	1799420121540889	2	2	0	0	\\x70
94	1328490200656867984	1799420121753140	1	1	0	0	\\x656e7469746965732f74726970732d74726970
78	1328490200656867984	1799420060053850	1	1	0	0	\\x656e7469746965732f72656e74616c2d72656e74616c
72	1328490200656867984	1799420070967965	4	4	0	0	\\x656e7469746965732f72656e74616c2d62696b65
76	8421785309294047176	1799420070937083	6	1	0	0	\\x6c656674
80	1328490200656867984	1799420060216799	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e7461626c652e72656e74616c5f62696b6573
77	8421785309294047176	1799420071020680	16	2	0	0	\\x657874656e646564
81	1328490200656867984	1799420060252911	1	1	0	0	\\x686973746f72792d77616c6b732f72656e74616c2d62696b65
79	8421785309294047176	1799420071086778	16	2	0	0	\\x73686f7274656e6564
83	1328490200656867984	1799420071100693	1	1	0	0	\\x73656172636865732f656e7469746965732f72656e74616c2d62696b65
89	1328490200656867984	1799420121649155	2	2	0	0	\\x656e7469746965732f74726970732d7075727365
97	1328490200656867984	1799420121842805	1	1	0	0	\\x656e7469746965732f74726970732d7669736974
91	1328490200656867984	1799420121373650	1	1	0	0	\\x6d65616e696e67732f656e7469746965732f74726970732d66617265
95	1328490200656867984	1799420121758174	1	1	0	0	\\x6d61702f656e7469746965732f74726970732d74726970
100	1328490200656867984	1799420121983560	1	1	0	0	\\x656e7469746965732f7469636b6574732d7469636b6574
99	5172241153998043596	1799420121972810	4	1	0	0	\\x6361756768745f6661696c7572652e72756e6e696e67
98	5172241153998043596	1799420121941197	7	1	0	0	\\x6361756768745f6661696c7572652e72657374696e67
90	5350416152703241106	1799420123251644	10	0	0	0	\\x72
166	9020087166027186593	1799420199292719	6	0	0	0	\\x646f6e65
114	5172241153998043596	1799420122715280	4	1	0	0	\\x726163655f776974685f615f737465702e72756e6e696e67
113	5172241153998043596	1799420122676627	6	1	0	0	\\x726163655f776974685f615f737465702e72657374696e67
109	5172241153998043596	1799420122539052	8	1	0	0	\\x6661696c65645f6f757465725f737465702e72657374696e67
110	5172241153998043596	1799420122577180	6	1	0	0	\\x6661696c65645f6f757465725f737465702e72756e6e696e67
102	5172241153998043596	1799420122037724	4	1	0	0	\\x6361756768745f7265667573616c2e72756e6e696e67
101	5172241153998043596	1799420122005909	6	1	0	0	\\x6361756768745f7265667573616c2e72657374696e67
159	3662140319945989431	1799420195837155	2	1	1	1799420195612029	\\x676f6e65
161	9020087166027186593	1799420195984628	1	1	0	0	\\x7374617465
105	5172241153998043596	1799420122353959	6	1	0	0	\\x6361756768745f74696d656f75742e72657374696e67
154	7678830328460105303	1799420178080764	1	0	0	0	\\x
158	1328490200656867984	1799420178512609	2	2	0	0	\\x656e7469746965732f6d65746572
104	5172241153998043596	1799420122124571	4	1	0	0	\\x6361756768745f687474705f6572726f722e72756e6e696e67
103	5172241153998043596	1799420122088652	6	1	0	0	\\x6361756768745f687474705f6572726f722e72657374696e67
106	5172241153998043596	1799420122418780	4	1	0	0	\\x6361756768745f74696d656f75742e72756e6e696e67
156	1328490200656867984	1799420178284977	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e706c61696e
107	5172241153998043596	1799420122476023	7	1	0	0	\\x74696d656f75745f6f665f615f776169742e72657374696e67
108	5172241153998043596	1799420122516855	6	1	0	0	\\x74696d656f75745f6f665f615f776169742e72756e6e696e67
112	5172241153998043596	1799420122640688	6	1	0	0	\\x6f757465725f73746570732e72756e6e696e67
111	5172241153998043596	1799420122604698	8	1	0	0	\\x6f757465725f73746570732e72657374696e67
153	5921205386598708629	1799420178080764	3	2	0	0	\\x
151	6060878076564989852	1799420175576796	4	2	0	0	\\x7175657565
162	9020087166027186593	1799420196001918	1	0	0	0	\\x7363686564756c6573
160	1328490200656867984	1799420193613034	2	2	0	0	\\x70726f6a656374696f6e2f706c61696e
155	1328490200656867984	1799420193616536	2	2	0	0	\\x70726f6a656374696f6e2f73746f726564
168	1328490200656867984	1799420196059244	1	1	0	0	\\x656e7469746965732f74696c6c
157	3662140319945989431	1799420178409298	5	5	0	0	\\x6d
163	1328490200656867984	1799420196007567	1	1	0	0	\\x656e7469746965732f6f6666696365
165	7219476626195983703	1799420196027774	2	1	0	0	\\x73616761
167	9020087166027186593	1799420198930336	6	0	0	0	\\x6661696c6564
164	9020087166027186593	1799420196010386	2	1	0	0	\\x73616761
170	9020087166027186593	1799420196092244	16	0	0	0	\\x6f7574626f78
169	9020087166027186593	1799420199065176	5	0	0	0	\\x63616e63656c6c6564
152	5329749118707119097	1799420199125735	1	1	0	0	\\x
124	5172241153998043596	1799420123190489	8	1	0	0	\\x7265706f727465645f6661696c7572652e72756e6e696e67
120	5172241153998043596	1799420122948790	8	1	0	0	\\x726574726965645f6661696c7572652e72756e6e696e67
131	6060878076564989852	1799420174550343	1	1	0	0	\\x72656d696e64657273
134	1328490200656867984	1799420174957322	1	1	0	0	\\x73696e676c65746f6e2f63616c6c732d6c6564676572
119	5172241153998043596	1799420122865859	10	1	0	0	\\x726574726965645f6661696c7572652e72657374696e67
117	5172241153998043596	1799420122809301	7	1	0	0	\\x726163655f776974685f615f736c6565702e72657374696e67
132	6060878076564989852	1799420174832290	5	1	0	0	\\x6f7574626f78
121	5172241153998043596	1799420122986306	10	1	0	0	\\x706172616c6c656c5f73746570732e72657374696e67
118	5172241153998043596	1799420122834196	6	1	0	0	\\x726163655f776974685f615f736c6565702e72756e6e696e67
125	5180975036218959721	1799420176135200	1	1	0	0	\\x
122	5172241153998043596	1799420123061474	8	1	0	0	\\x706172616c6c656c5f73746570732e72756e6e696e67
135	6060878076564989852	1799420174988673	4	1	0	0	\\x6661696c696e67
128	1328490200656867984	1799420137470181	1	1	0	0	\\x656e7469746965732f63616c6c732d636c65726b
123	5172241153998043596	1799420123134477	10	1	0	0	\\x7265706f727465645f6661696c7572652e72657374696e67
115	5172241153998043596	1799420122749877	7	1	0	0	\\x726163655f776974685f615f776169742e72657374696e67
116	5172241153998043596	1799420122785248	6	1	0	0	\\x726163655f776974685f615f776169742e72756e6e696e67
127	6060878076564989852	1799420161875767	1	1	0	0	\\x7769746e657373206f6620706f7374706f6e65642d6a6f62
126	6060878076564989852	1799420174724745	10	1	0	0	\\x706f7374706f6e65642d6a6f62
129	6060878076564989852	1799420174724745	7	1	0	0	\\x706f7374706f6e65642d72656d696e646572
137	6291244048524675155	1799420174988673	0	0	0	0	\\x706f7374706f6e65642d6a6f62
138	6291244048524675155	1799420174988673	0	0	0	0	\\x706f7374706f6e65642d72656d696e646572
141	6291244048524675155	1799420175097499	0	0	0	0	\\x6661696c696e67
136	6060878076564989852	1799420174988673	1	1	0	0	\\x7769746e657373206f66206a6f62
130	6060878076564989852	1799420174724745	4	1	0	0	\\x7061726b6564
133	6060878076564989852	1799420174944802	1	1	0	0	\\x6a6f62
139	6060878076564989852	1799420175049287	4	1	0	0	\\x7370656e74
142	6291244048524675155	1799420175142143	0	0	0	0	\\x7370656e74
140	3462698540054181922	1799420175097499	12	1	0	0	\\x66756c6c
143	1328490200656867984	1799420175160673	1	1	0	0	\\x656e7469746965732f63616c6c732d7368656c66
144	1328490200656867984	1799420175162023	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d7368656c66
145	3462698540054181922	1799420175164503	8	1	0	0	\\x636c6561726564
147	1328490200656867984	1799420175420302	1	1	0	0	\\x656e7469746965732f63616c6c732d6469617279
148	1328490200656867984	1799420175421595	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d6469617279
149	1328490200656867984	1799420175422321	1	1	0	0	\\x666565642f6e6577732f656e7469746965732f63616c6c732d6469617279
146	1465777953338461795	1799420175360680	10	6	0	0	\\x64
150	6060878076564989852	1799420175527748	2	2	0	0	\\x7265636569707473
172	1328490200656867984	1799420196137338	1	1	0	0	\\x73696e676c65746f6e2f7661756c74
174	7219476626195983703	1799420196146835	1	0	0	0	\\x656d707479
175	9020087166027186593	1799420198149491	1	0	0	0	\\x726570656174
176	7219476626195983703	1799420198165989	1	1	0	0	\\x6f6e6365
171	7219476626195983703	1799420199040670	1	1	0	0	\\x7061796565
178	8499593708331218226	1799420199175774	0	0	0	0	\\x66656564
179	1328490200656867984	1799420199204691	1	1	0	0	\\x666565642f6e6f7465732f656e7469746965732f6f6666696365
177	9020087166027186593	1799420199170181	6	0	0	0	\\x66656564
173	9020087166027186593	1799420199215331	8	0	0	0	\\x72656675736564
\.

COPY stored_work.tenure_journal_sweeps (type, floor, garbage, at_us, horizon, reached, newest, kept, held, supersedes) FROM stdin;
8151244448388726469	0	0	1799420195690881	3	1799420195671480	1799420195671480	4	0	t
1653097064859489166	0	0	1799420195715752	1799420195713211	1799420195713211	1799420195713211	3	0	t
6118991916730684039	0	0	1799420195731265	1799420195729916	1799420195729916	1799420195729916	4	0	t
960225137990675555	0	0	1799420195739969	1799420195738760	1799420195738760	1799420195738760	1	0	t
1882804658230494396	0	0	1799420195748723	1799420195741072	1799420195741072	1799420195741072	9	0	t
7815896396040110425	0	0	1799420195752533	1799420195751675	1799420195751675	1799420195751675	3	0	t
5735809406767404057	0	0	1799420195764672	1799420195757227	1799420195757227	1799420195757227	2	0	t
3235728092565730194	0	0	1799420195773080	1799420195769148	1799420195769148	1799420195769148	3	0	t
8421785309294047176	0	0	1799420195781021	1799420195776616	1799420195776616	1799420195776616	3	0	t
346778103259644812	0	0	1799420195787287	1799420195784571	1799420195784571	1799420195784571	1	0	t
4368061993755879421	0	0	1799420195797523	1799420195789514	1799420195789514	1799420195789514	0	0	f
1465777953338461795	0	0	1799420195799418	1799420195798625	1799420195798625	1799420195798625	1	0	t
6060878076564989852	0	0	1799420195812323	1799420195804594	1799420195804594	1799420195804594	12	0	t
5921205386598708629	0	0	1799420195817512	1799420195813564	1799420195813564	1799420195813564	1	0	t
3662140319945989431	1799420178440253	0	1799420195830755	1799420178440255	1799420178440258	1799420178440258	3	0	f
\.

COPY stored_work.tenure_journal_types (id, cluster, type_name, "position") FROM stdin;
4281495794064714820	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473	0
1328490200656867984	\\x636f6d706174	\\x	0
2625236485904278513	\\x636f6d706174	\\x6661696c696e672f62696c6c696e672d776f726b6572	0
7553286514938625602	\\x636f6d706174	\\x6661696c696e672f636c61696d732d636c61696d	0
804696994614097809	\\x636f6d706174	\\x61756374696f6e2d6c6f74	0
1771267937646906231	\\x636f6d706174	\\x72656e74616c2d72656e746572	0
7196671869894614605	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e72656e74616c5f62696b6573	0
135540189845862912	\\x636f6d706174	\\x72656e74616c2d62696b65	1799420060282046
6812560287193208010	\\x636f6d706174	\\x6661696c696e672f72656e74616c2d72656e746572	0
9158699437890953081	\\x636f6d706174	\\x7363616e2d7363616e	0
2169892974022028307	\\x636f6d706174	\\x74726970732d66617265	0
5350416152703241106	\\x636f6d706174	\\x74726970732d726f6f6d	0
3453330637035031283	\\x636f6d706174	\\x74726970732d74726970	0
5172241153998043596	\\x636f6d706174	\\x7469636b6574732d7469636b6574	0
5180975036218959721	\\x636f6d706174	\\x63616c6c732d6c6564676572	0
6291244048524675155	\\x636f6d706174	\\x6661696c696e672f63616c6c732d636c65726b	0
3462698540054181922	\\x636f6d706174	\\x63616c6c732d7368656c66	0
5329749118707119097	\\x636f6d706174	\\x7661756c74	0
7678830328460105303	\\x636f6d706174	\\x70726f6a656374696f6e2e73746f726564	0
8151244448388726469	\\x636f6d706174	\\x62696c6c696e672d74656e616e74	1799420195671480
1653097064859489166	\\x636f6d706174	\\x62696c6c696e672d776f726b6572	1799420195713211
6118991916730684039	\\x636f6d706174	\\x62696c6c696e672d6e6f7465626f6f6b	1799420195729916
960225137990675555	\\x636f6d706174	\\x636c61696d732d706f6c696379	1799420195738760
1882804658230494396	\\x636f6d706174	\\x636c61696d732d636c61696d	1799420195741072
7815896396040110425	\\x636f6d706174	\\x6c65747465722d6c6574746572	1799420195751675
5735809406767404057	\\x636f6d706174	\\x61756374696f6e2d6465706f736974	1799420195757227
3235728092565730194	\\x636f6d706174	\\x74656e7572652e6c696d697473	1799420195769148
8421785309294047176	\\x636f6d706174	\\x72656e74616c2d72656e74616c	1799420195776616
346778103259644812	\\x636f6d706174	\\x74726970732d7075727365	1799420195784571
4368061993755879421	\\x636f6d706174	\\x74726970732d7669736974	1799420195789514
1465777953338461795	\\x636f6d706174	\\x63616c6c732d6469617279	1799420195798625
6060878076564989852	\\x636f6d706174	\\x63616c6c732d636c65726b	1799420195804594
5921205386598708629	\\x636f6d706174	\\x70726f6a656374696f6e2e706c61696e	1799420195813564
3662140319945989431	\\x636f6d706174	\\x6d65746572	1799420178440258
9020087166027186593	\\x636f6d706174	\\x6f6666696365	0
7219476626195983703	\\x636f6d706174	\\x74696c6c	0
8499593708331218226	\\x636f6d706174	\\x70726573656e63652f6f6666696365	0
\.

COPY stored_work.tenure_journal_values (stream, checksum, key, data) FROM stdin;
2	3924043964	\\x4d6b726567697374657265640000	\\x79537f1d443388c09101
2	1448412162	\\x4d7a	\\x95000118cf000664901c90637f01
2	772746946	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	2690104638	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	3415075620	\\x5349af202288edcc22449bfffffffe	\\x94a472656164c4649303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102ce6b40f84901
1	4115783658	\\x47	\\x0e9bfe36c6255c20ceee98cb91b8a1e3
10	4116311852	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccfa03
10	954236474	\\x4d7a	\\x9500011acf000664901d3b4ad501
10	4081384155	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
10	1436481777	\\x53b40f5a863ae43afe3784fffffffe	\\x94a472656164c4659303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccface6b40f85401
5	3082653464	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccc803
5	1112497142	\\x4d7a	\\x9506011a0000
5	1367188176	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
11	2741839686	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92cd01c203
11	2470098388	\\x4d7a	\\x9500011bcf000664901d6a16b201
11	3575126550	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
12	1414294082	\\x5318213f8516531eeddb64fffffffe	\\x94a9616e6e6f7461746564c502cd9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564ce6b40f85701
12	2781659407	\\x5318213f8516531eeddb64fffffffd	\\x94a76279206e616d65c4469401c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a76279206e616d65ad617263686976652e6e6f746564ce6b40f85702
12	2113965612	\\x5318213f8516531eeddb64fffffffc	\\x94a772656675736564c4559702aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107a56b6e6f776ece6b40f85803
12	2956149576	\\x5318213f8516531eeddb64fffffffb	\\x94a463616c6cc4109205c40c9300c4079301a3616e799001ce6b40f85804
12	823560021	\\x5318213f8516531eeddb64fffffffa	\\x94c4103049fded566dbd0c4f365aff5e44b44bc40c9300c4079301a3616e7990c0ce6b40f85804
12	2799878088	\\x5318213f8516531eeddb64fffffff9	\\x94a6636f6d6d6974c4109205c40c9300c4079301a3616e7990c0ce6b40f85805
12	711259576	\\x5318213f8516531eeddb64fffffff8	\\x94b4756e66696e697368656420e2869220696e6e6572c40c9300c4079301a3616e799005ce6b40f85806
24	1210076882	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
24	1581569703	\\x5566bd19734d339822b4	\\x92b1636c61696d732d706f6c6963792e616464c4799301009295a5636c617373aa506f6c6963792e616464b1636c61696d732d706f6c6963792e6164649292a6616d6f756e74a3696e7492af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
24	3329084592	\\x5572fff99b6fe1bc4723	\\x9b00ff0100a6636c69656e74a0a0c42cbd19734d339822b49201d9206638633435383237636231313061626336646638653065363936363734626237c09193c4084d6b6c6173740000c0c40a79537f1d443388c0910100
24	2925450618	\\x4d6b6c6173740000	\\x79537f1d443388c09102
24	2610633730	\\x4d7a	\\x950001120000
24	1072069515	\\x556644e8535f5f09b22f	\\x92ae74656e7572652e6368616e676564c5017f9301009795a5636c617373ae4368616e6765645b436f7665725dc09192a57374617465018095a5636c617373a5436f766572c09292a6616d6f756e74a3696e7492a77061727469657393a5756e696f6e02a46e6f6e658095a5636c617373a750617274696573c09292a6686f6c646572a3616e7992b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a53a6a736f6ea1329192a6686f6c64657292a5756e696f6e93a674616767656492a6506572736f6e0392a44669726d048093a4656e756da09192c41a929301a6616d6f756e74c401009301a770617274696573c401c090
24	2518933	\\x5572fff99b6fe1bb0a76	\\x9b01000200a6636c69656e74a0a0c42cbd19734d339822b49202d9207e36623430663836367e35373364626536643864356136376633326262323062c4d144e8535f5f09b22f91920192c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c6465729193c4084d6b6c6173740000c40a79537f1d443388c09101c40a79537f1d443388c0910200
24	4106027903	\\x5578774fbaae1814d4b1f0421ade99372c0e	\\x01
24	4121341368	\\x5572fff99b6fe1b3e260	\\x9b02000300a86f70657261746f72a93132372e302e302e31d9257265706169722074657374732e636f6d7061742e636c61696d735f6170703a646f75626c65c0c4d144e8535f5f09b22f91920392c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c6465729000
32	1151568428	\\x53b11271ed22f40920dde8fffffffe	\\x94c40773746172746572c4216a6f622d33332d30373763636464663866643531396531353564332f7374617274ce6b40f86600
33	2646929983	\\x53077ccddf8fd519e155d3fffffffe	\\x94a57374617274c4109205c40c9300c4079301a3616e7990c0ce6b40f86701
34	1103515859	\\x539557f8cdd1efa98f1199fffffffe	\\x94c40e7374617274206f66207061757365c41392cb41dad03e19c262a6cb41dad0419dc0165dce6b40f86700
32	2080181718	\\x53b11271ed22f40920dde8fffffffd	\\x94a56669727374c4129300c4079301a3616e7990a673746f726564ce6b40f86701
33	839313678	\\x53077ccddf8fd519e155d3fffffffd	\\x94c40e7374617274206f66206368696c64c40b92cb41dad03e19c4885cc0ce6b40f86701
32	2842946126	\\x53b11271ed22f40920dde8fffffffc	\\x94a6706173736564c4119300c4079301a3616e7990a56561726c79ce6b40f86702
33	137002363	\\x53077ccddf8fd519e155d3fffffffc	\\x94c41077617463686564206279206368696c64c409cb41dad03e19c61271ce6b40f86701
36	2290919035	\\x53c4771f875a82945c2310fffffffe	\\x94a56669727374c4129300c4079301a3616e7990a673746f726564ce6b40f86701
32	899522249	\\x53b11271ed22f40920dde8fffffffb	\\x94c4107374617274206f662065787069726564c41392cb41dad03e19c70c02cb41dad03e19c7ad93ce6b40f86702
35	3997153243	\\x537fa9243cf7b7a69d271bfffffffe	\\x94c4106661696c757265206f66206669727374c46f9401c391c465969292b574657374732e636f6d7061742e776f726b5f617070aa537475636b4572726f7292a86275696c74696e73a9457863657074696f6ead666972737420697320646f776e91c4199300c4079301a3616e7990ad666972737420697320646f776e90c0c391920001ce6b40f86700
35	3655876394	\\x537fa9243cf7b7a69d271bfffffffd	\\x94a67365636f6e64c4109205c40c9300c4079301a3616e799001ce6b40f86701
32	576422384	\\x53b11271ed22f40920dde8fffffffa	\\x94a765787069726564c40c9300c4079301a3616e7990c0ce6b40f86703
32	2219450145	\\x53b11271ed22f40920dde8fffffff9	\\x94c4117374617274206f6620617070726f76616cc40b92cb41dad03e19c911fbc0ce6b40f86703
42	1015933999	\\x4d6b73686172650000000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000102
42	3486434193	\\x4d6b6e6578740000000080000000000000008000000000000002	\\x26178ebaf5da239591a0
42	766071886	\\x4d7a	\\x950005cd01d50000
42	1101256073	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
42	1422133366	\\x4d6b7469636b657400006165376138626631373361616335373431313337616434316233386330663065000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206165376138626631373361616335373431313337616434316233386330663065cf644956f8e7b9e4ffbf2f7368617264696e672f6c65747465722d6c65747465722f70617469656e749302c0c2c40cff4afb2038ae3bdce9780397d921636f757269657220e28692206c696d6974206c65747465722d636f757269657273a00004cb41dad03e1de0a735c2c20000
42	737150331	\\x4d6b71756575650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9206165376138626631373361616335373431313337616434316233386330663065
42	3222862217	\\x4d6b6167650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9206165376138626631373361616335373431313337616434316233386330663065
47	2720255294	\\x53fb2038ae3bdce9780397fffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dad03e1de09c87cb41dad03e1de09c91cb41dad03eb3e09c91ce6b40f87700
43	817884868	\\x53a4353f4f76b31352425ffffffffd	\\x94c4086578706972792030c419979200ffa0a7636f7572696572c2cb4013fffd690813000001ce6b40f87c00
43	3707777557	\\x53a4353f4f76b31352425ffffffffc	\\x94a4706f7374c4109205c40c9300c4079301a3616e7990c0ce6b40f87c01
45	2107316885	\\x53244992d5d192feb39d1ffffffffd	\\x94c4086578706972792030c419979200ffa0a7636f7572696572c2cb4013fffd8f6af5000001ce6b40f87c00
43	1747608002	\\x53a4353f4f76b31352425ffffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dad03e1ddc1b40cb41dad03e1ddc1b50cb0000000000000000ce6b40f87700
45	1047547766	\\x53244992d5d192feb39d1ffffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dad03e1dded849cb41dad03e1dded85acb0000000000000000ce6b40f87700
49	2985682320	\\x55667a05434b241c6bc3	\\x92b361756374696f6e2d6465706f7369742e616464c4949301009295a5636c617373ab4465706f7369742e616464b361756374696f6e2d6465706f7369742e6164649392a6616d6f756e74a3696e7492a6736f75726365a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c422929300a6736f75726365c401a09300af6964656d706f74656e63795f6b6579c401c090
49	3761675317	\\x5572fff99b6fdfac53c7	\\x9b00ff01ffa6636c69656e74a0a0c42d7a05434b241c6bc39301a0d9203964386633333863396663616235643031643634333531316164353634393236c09000
49	1443856597	\\x55789beb28b2a1118e2db700724b7eed95c7	\\x01
49	4204162763	\\x55660e6c3558c0b5f213	\\x92ae74656e7572652e6368616e676564c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
49	932602229	\\x5572fff99b6fdfa3c553	\\x9b01ff02ffa86f70657261746f72a93132372e302e302e31d9277265706169722074657374732e636f6d7061742e61756374696f6e735f6170703a646f75626c65c0c40a0e6c3558c0b5f21391019000
49	429243730	\\x55668c7b5fe4c3843204	\\x92bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64c4949301009295a5636c617373b74465706f7369742e6164645f68756e64726564666f6c64bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c649292a6616d6f756e74a3696e7492af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
49	3907810185	\\x5572fff99b6fdfa34d02	\\x9b02ff03ffa6636c69656e74a0a0c42c8c7b5fe4c38432049203d9207e36623430663838397e33396330626139656230363832653936646333653331c40a0e6c3558c0b5f21391029000
49	3124809592	\\x55785cd08819ce264a27c08a6d41e511d596	\\x9193cf00035d013b37e000cf00066490205cb2fd92bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64b74465706f7369742e6164645f68756e64726564666f6c64
49	2182544606	\\x5572fff99b6fdfa121d7	\\x9b03ff04ffa86f70657261746f72a93132372e302e302e31b2726570616972206f66206120706572696f64c0c40c0e6c3558c0b5f21391cd012e9000
52	2332877455	\\x55667a05434b241c6bc3	\\x92b361756374696f6e2d6465706f7369742e616464c4949301009295a5636c617373ab4465706f7369742e616464b361756374696f6e2d6465706f7369742e6164649392a6616d6f756e74a3696e7492a6736f75726365a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c422929300a6736f75726365c401a09300af6964656d706f74656e63795f6b6579c401c090
52	1117975350	\\x5572fff99b6fdf9caaaf	\\x9b00ff01ffa6636c69656e74a0a0c4607a05434b241c6bc39301a56669727374d94e74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339c09000
52	833452388	\\x55660e6c3558c0b5f213	\\x92ae74656e7572652e6368616e676564c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
52	2469241117	\\x5572fff99b6fdf9b60d7	\\x9b01ff02ffa6636c69656e74a0a0c4607a05434b241c6bc39301a56669727374d94e74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865c40a0e6c3558c0b5f21391019000
53	3570589428	\\x4d6b7469636b657400006631613662633830633433393262613136363238656363343037653338316234000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206631613662633830633433393262613136363238656363343037653338316234cf043cb56cb9338937bc2f7368617264696e672f61756374696f6e2d6c6f742f686f6c6465729302c0c2c40cff4a4c128de7576c54ddc9c1bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0001cb41dad03e22824c0bc3c30000
53	1726229660	\\x4d6b6772616e74656400006631613662633830633433393262613136363238656363343037653338316234000080000000000000008000000000000000	\\x26178ebaf5da239591d9206631613662633830633433393262613136363238656363343037653338316234
53	357674589	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
53	4261434134	\\x4d6b7469636b657400003135313832373564316536666163636438613835356132313232613935666363000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203135313832373564316536666163636438613835356132313232613935666363cf712007ddb8376605bb2f7368617264696e672f61756374696f6e2d6c6f742f6f6c6465729302c0c2c40cff4a9f5eff34ea19f33879cfbc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0004cb41dad03e2285ae83c2c20000
53	1833250819	\\x4d6b71756575650000c3a46e6e000080000000000000008000000000000004	\\x26178ebaf5da239591d9203135313832373564316536666163636438613835356132313232613935666363
53	2021717529	\\x4d6b6167650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9203135313832373564316536666163636438613835356132313232613935666363
59	1084174493	\\x53ca8a229e40dae196e426fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dad03e228917c8cb41dad03e228917d1cb41dad03eb88917d1ce6b40f88a00
56	41560396	\\x539f5eff34ea19f33879cffffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dad03e228500c2cb41dad03e228500d7cb41dad03eb88500d7ce6b40f88a00
53	2548978204	\\x4d7a	\\x950012cd07e70000
53	2840210632	\\x4d6b7469636b657400003161323837346465623638303234666363316565623536303863666539336438000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203161323837346465623638303234666363316565623536303863666539336438cf00cef55da7e89841bb2f7368617264696e672f61756374696f6e2d6c6f742f6e657765729302c0c2c40cff4ad8519f031ced7cba7604bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0006cb41dad03e2287fd32c2c20000
53	1921421895	\\x4d6b71756575650000c3a46e6e000080000000000000008000000000000006	\\x26178ebaf5da239591d9203161323837346465623638303234666363316565623536303863666539336438
53	2104133148	\\x4d6b6167650000000080000000000000008000000000000006	\\x26178ebaf5da239591d9203161323837346465623638303234666363316565623536303863666539336438
58	3691729499	\\x53d8519f031ced7cba7604fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dad03e22870812cb41dad03e2287081dcb41dad03eb887081dce6b40f88a00
53	274311409	\\x4d6b73686172650000c3a46e6e000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593010305
53	1941753222	\\x4d6b6e6578740000000080000000000000018000000000000005	\\x26178ebaf5da239591a4c3a46e6e
53	393983811	\\x4d6b7469636b657400003732313039656438336539383633613565656661306139643433316537323237000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203732313039656438336539383633613565656661306139643433316537323237cf03c620b28df229dcbc2f7368617264696e672f61756374696f6e2d6c6f742f757267656e749302c0c2c40cff4aca8a229e40dae196e426bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0507cb41dad03e22892a36c2c20000
53	2030834414	\\x4d6b71756575650000c3a46e6e00007ffffffffffffffb8000000000000007	\\x26178ebaf5da239591d9203732313039656438336539383633613565656661306139643433316537323237
53	1156279601	\\x4d6b6167650000000080000000000000008000000000000007	\\x26178ebaf5da239591d9203732313039656438336539383633613565656661306139643433316537323237
53	1445822342	\\x4d6b6e6578740000000080000000000000008000000000000009	\\x26178ebaf5da239591a3626f62
53	2264029336	\\x4d6b73686172650000626f62000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000109
53	1718778576	\\x4d6b7469636b657400006532346531623632313537393030323763396561636538396364633563373837000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206532346531623632313537393030323763396561636538396364633563373837cf093fe89692824ae6bb2f7368617264696e672f61756374696f6e2d6c6f742f6f746865729302c0c2c40cff4ab70407a8dffa26cfddf3bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a3626f620008cb41dad03e228bd729c2c20000
53	1004279525	\\x4d6b71756575650000626f62000080000000000000008000000000000008	\\x26178ebaf5da239591d9206532346531623632313537393030323763396561636538396364633563373837
53	2760507426	\\x4d6b6167650000000080000000000000008000000000000008	\\x26178ebaf5da239591d9206532346531623632313537393030323763396561636538396364633563373837
60	3258790373	\\x53b70407a8dffa26cfddf3fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dad03e228ae1fecb41dad03e228ae208cb41dad03eb88ae208ce6b40f88a00
54	2800032330	\\x4d6b6e6578740000000080000000000000008000000000000002	\\x26178ebaf5da239591a0
54	1008317755	\\x4d6b73686172650000000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000102
54	2419113497	\\x4d6b7469636b657400003962333062636431383661316333633264653237626336643436663139333664000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203962333062636431383661316333633264653237626336643436663139333664cf1ec0c261535762ecbc2f7368617264696e672f61756374696f6e2d6c6f742f7061757365649302c0c2c40cff4ae546311d2a0677f6fd3cd9237363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564a00001cb41dad03e228f023fc2c20000
54	4166505772	\\x4d6b71756575650000000080000000000000008000000000000001	\\x26178ebaf5da239591d9203962333062636431383661316333633264653237626336643436663139333664
54	1135418837	\\x4d6b6167650000000080000000000000008000000000000001	\\x26178ebaf5da239591d9203962333062636431383661316333633264653237626336643436663139333664
54	2590999111	\\x4d7a	\\x950005cd01d40000
54	2538183251	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
61	3946099230	\\x53e546311d2a0677f6fd3cfffffffe	\\x94c42a717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564c41c93cb41dad03e228e3846cb41dad03e228e3852cb41dad03eb88e3852ce6b40f88a00
63	3791690267	\\x5338ac6149eea5fd18ada3fffffffe	\\x94c40e7374617274206f6620736c656570c41392cb41dad03e2291c875cb41dad03e22917c15ce6b40f88a00
63	100499321	\\x5338ac6149eea5fd18ada3fffffffd	\\x94a5736c656570c40c9300c4079301a3616e7990c0ce6b40f88a01
64	498641467	\\x5305a5375c2018d091b026fffffffe	\\x94c40e7374617274206f6620636c6f7365c41392cb41dad03e2293b1d0cb41dad041a6920b4ece6b40f88a00
63	384503492	\\x5338ac6149eea5fd18ada3fffffffb	\\x94a473746570c40c9300c4079301a3616e7990c0ce6b40f88a02
65	3069685706	\\x53701c9c005a2caa140752fffffffe	\\x94c40d7374617274206f6620736f6c64c41392cb41dad03e22951ddecb41fb09e190000000ce6b40f88a00
63	3928497736	\\x5338ac6149eea5fd18ada3fffffffa	\\x94a46c617374c40c9300c4079301a3616e7990c0ce6b40f88a03
62	2845191993	\\x53135897960243b59e6751fffffffe	\\x94c40e7374617274206f6620636c6f7365c41392cb41dad03e2296ec3ecb41fb09e190000000ce6b40f88a00
63	2527222382	\\x5338ac6149eea5fd18ada3fffffffc	\\x94c4126661696c757265206f66206661696c757265c4619401c391c457969292b574657374732e636f6d7061742e776f726b5f617070aa537475636b4572726f7292a86275696c74696e73a9457863657074696f6ea66f757462696491c4129300c4079301a3616e7990a66f757462696490c0c391920101ce6b40f88a01
63	3506832567	\\x5338ac6149eea5fd18ada3fffffff9	\\x94a8616e6e6f756e6365c4109205c40c9300c4079301a3616e7990c0ce6b40f88a04
63	1132878779	\\x5338ac6149eea5fd18ada3fffffff8	\\x94c40d7374617274206f6620736f6c64c40b92cb41dad03e22984bb0c0ce6b40f88a04
69	1126107462	\\x4d6b776865656c730000	\\x79537f1d443388c09102
69	4113806766	\\x4d7a	\\x95000114cf000664902178cdaa01
69	3898655832	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
69	1518692841	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
69	2580363392	\\x5572fff99b6fde871bf8	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
71	79324955	\\x4d6b776865656c730000	\\x79537f1d443388c09102
71	1136756836	\\x4d7a	\\x95000114cf000664902179accb01
71	651115447	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
71	483595985	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
71	1203104126	\\x5572fff99b6fde8627f1	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
74	2920162757	\\x4d6b776865656c730000	\\x79537f1d443388c09102
74	2593783734	\\x4d7a	\\x95000114cf00066490217a23dc01
74	3507760565	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
74	1467150334	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
74	2271864596	\\x5572fff99b6fde85d865	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
68	126866319	\\x47	\\xd03d915ed89d9e367564cfac2724bb31
76	2912106060	\\x533cb3b527f012389e7960fffffffe	\\x94c4117374617274206f6620617070726f76616cc40b92cb41dad03e27037a30c0ce6b40f89c00
77	3967801210	\\x5356ec0a21322e1101a4b9fffffffe	\\x94c40c7374617274206f6620656e64c41392cb41dad03e2706bf33cb41dad041ab01ab43ce6b40f89c00
79	1481603231	\\x534f869e6ead433115842cfffffffe	\\x94c40c7374617274206f6620656e64c41392cb41dad03e270885e6cb41fb09e190000000ce6b40f89c00
77	2488368045	\\x5356ec0a21322e1101a4b9fffffffd	\\x94c40d64656c6179206f6620ff656e64c409cb41fb09e190000000ce6b40f8a100
79	4079960547	\\x534f869e6ead433115842cfffffffd	\\x94c40d64656c6179206f6620ff656e64c409cb41dad041ab01ab6dce6b40f8a100
76	1379121117	\\x533cb3b527f012389e7960fffffffd	\\x94c40c7374617274206f6620656e64c41392cb41dad03e29be479dcb41dad041adbe4435ce6b40f8a600
76	2450460479	\\x533cb3b527f012389e7960fffffffc	\\x94c41264656c6179206f6620ff617070726f76616cc409cbfff0000000000000ce6b40f8a600
84	1088868908	\\x53dea6c840b2499dd23d5bfffffffe	\\x94c40f6661696c757265206f662072656164c4fd9401c391c4f3969392b36e6f64652e776f726b6572732e6572726f7273ab576f726b65724572726f7292ab6e6f64652e6572726f7273ab54656e7572654572726f7292a86275696c74696e73a9457863657074696f6ed94774686520776f726b6572206f6620726561645f70616765206861732064696564206f66205349474b494c4c2c207065726861707320666f72206c61636b206f66206d656d6f727991c4549300c4079301a3616e7990d94774686520776f726b6572206f6620726561645f70616765206861732064696564206f66205349474b494c4c2c207065726861707320666f72206c61636b206f66206d656d6f727990c0c391920001ce6b40f8bb00
84	48858490	\\x53dea6c840b2499dd23d5bfffffffd	\\x94a46e6f7465c4549300c4079301a3616e7990d94774686520776f726b6572206f6620726561645f70616765206861732064696564206f66205349474b494c4c2c207065726861707320666f72206c61636b206f66206d656d6f7279ce6b40f8bb01
93	2517683213	\\x4d6b8000000000000000	\\xd3e3125d9d2976ea91c71e1000066a46da1f400000000000d693a400004575726f70652f4265726c696e
93	3855594635	\\x4d6b8000000000000001	\\xd3e3125d9d2976ea91c71e1000067bc765fc360000000000d693a400014575726f70652f4265726c696e
93	4104315346	\\x4d7a	\\x950002680000
93	627046740	\\x4d66d3e3125d9d2976ea	\\x9391a3696e74c2c4309301009195a5636c617373b14368616e6765645b6461746574696d655dc09192a57374617465a86461746574696d6580
93	1183597070	\\x53a3d4527517e2112f5d3afffffffe	\\x94a7706c616e6e6564c4599303c412930192a46c697374a86461746574696d659092c71e1000066a46da1f400000000000d693a400004575726f70652f4265726c696ec71e1000067bc765fc360000000000d693a400014575726f70652f4265726c696ece6b40f8d901
93	811589928	\\x53a3d4527517e2112f5d3afffffffd	\\x94c4127374617274206f6620646570617274757265c40b92cb41dad03e36741226c0ce6b40f8d901
98	2351431655	\\x53e5a673ca34d273dcdccffffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8d901
99	3448464807	\\x53af32ae816e7994aedea1fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8d901
98	2519428686	\\x53e5a673ca34d273dcdccffffffffd	\\x94c4146661696c757265206f6620726573657276652f30c4859401c391c47b969392a86275696c74696e73af436f6e6e656374696f6e4572726f7292a86275696c74696e73a74f534572726f7292a86275696c74696e73a9457863657074696f6eb3746865207365727669636520697320646f776e91c41f9300c4079301a3616e7990b3746865207365727669636520697320646f776e90c0c391920101ce6b40f8d901
98	2453087258	\\x53e5a673ca34d273dcdccffffffffc	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8da02
101	1174238377	\\x5335e6d7460fd3bacf3187fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
99	3884111653	\\x53af32ae816e7994aedea1fffffffd	\\x94c4146661696c757265206f6620726573657276652f30c4859401c391c47b969392a86275696c74696e73af436f6e6e656374696f6e4572726f7292a86275696c74696e73a74f534572726f7292a86275696c74696e73a9457863657074696f6eb3746865207365727669636520697320646f776e91c41f9300c4079301a3616e7990b3746865207365727669636520697320646f776e90c0c391920101ce6b40f8da01
99	4217335785	\\x53af32ae816e7994aedea1fffffffc	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8da02
98	959923975	\\x53e5a673ca34d273dcdccffffffffb	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e368291e3c0ce6b40f8da02
101	3374311300	\\x5335e6d7460fd3bacf3187fffffffd	\\x94a9726573657276652f30c4489702ac536f6c644f75744572726f72a091b07469636b6574732e736f6c642d6f7574c41b9301009195a5636c617373ac536f6c644f75744572726f72c09080c40190a56b6e6f776ece6b40f8da02
102	3979726	\\x530c5c072198695b58831afffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
101	2387223772	\\x5335e6d7460fd3bacf3187fffffffc	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8da03
102	3814548180	\\x530c5c072198695b58831afffffffd	\\x94a9726573657276652f30c4489702ac536f6c644f75744572726f72a091b07469636b6574732e736f6c642d6f7574c41b9301009195a5636c617373ac536f6c644f75744572726f72c09080c40190a56b6e6f776ece6b40f8da02
102	1120552637	\\x530c5c072198695b58831afffffffc	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8da03
103	1464734036	\\x5321d8274a4a695db24577fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
101	259677900	\\x5335e6d7460fd3bacf3187fffffffb	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e3686dab6c0ce6b40f8da03
104	1087387458	\\x531428638ef41716cd2886fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
103	215776499	\\x5321d8274a4a695db24577fffffffd	\\x94c4146661696c757265206f6620726573657276652f30c501989401c391c5018d969392a56874747078af485454505374617475734572726f7292a56874747078a9485454504572726f7292a86275696c74696e73a9457863657074696f6ed99d436c69656e74206572726f722027343032205061796d656e742052657175697265642720666f722075726c2027687474703a2f2f3132372e302e302e313a3433383839270a466f72206d6f726520696e666f726d6174696f6e20636865636b3a2068747470733a2f2f646576656c6f7065722e6d6f7a696c6c612e6f72672f656e2d55532f646f63732f5765622f485454502f5374617475732f34303291c4aa9300c4079301a3616e7990d99d436c69656e74206572726f722027343032205061796d656e742052657175697265642720666f722075726c2027687474703a2f2f3132372e302e302e313a3433383839270a466f72206d6f726520696e666f726d6174696f6e20636865636b3a2068747470733a2f2f646576656c6f7065722e6d6f7a696c6c612e6f72672f656e2d55532f646f63732f5765622f485454502f5374617475732f34303290c0c291920101ce6b40f8da01
103	3113606676	\\x5321d8274a4a695db24577fffffffc	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8da02
105	351177456	\\x53e9eda4cf34b96bf4d3c0fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
104	1412790736	\\x531428638ef41716cd2886fffffffd	\\x94c4146661696c757265206f6620726573657276652f30c501989401c391c5018d969392a56874747078af485454505374617475734572726f7292a56874747078a9485454504572726f7292a86275696c74696e73a9457863657074696f6ed99d436c69656e74206572726f722027343032205061796d656e742052657175697265642720666f722075726c2027687474703a2f2f3132372e302e302e313a3433313431270a466f72206d6f726520696e666f726d6174696f6e20636865636b3a2068747470733a2f2f646576656c6f7065722e6d6f7a696c6c612e6f72672f656e2d55532f646f63732f5765622f485454502f5374617475732f34303291c4aa9300c4079301a3616e7990d99d436c69656e74206572726f722027343032205061796d656e742052657175697265642720666f722075726c2027687474703a2f2f3132372e302e302e313a3433313431270a466f72206d6f726520696e666f726d6174696f6e20636865636b3a2068747470733a2f2f646576656c6f7065722e6d6f7a696c6c612e6f72672f656e2d55532f646f63732f5765622f485454502f5374617475732f34303290c0c291920101ce6b40f8da01
104	1236713425	\\x531428638ef41716cd2886fffffffc	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8da02
103	1828307499	\\x5321d8274a4a695db24577fffffffb	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e369c8ad6c0ce6b40f8da02
106	2842155826	\\x533858f49bc8eeb819221dfffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
107	233611421	\\x53a92c19706aae288da9abfffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
108	2208267398	\\x53267502825b317f284056fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
107	4028353045	\\x53a92c19706aae288da9abfffffffd	\\x94c4127374617274206f66207061796d656e742f30c40b92cb41dad03e36a27774c0ce6b40f8da01
109	3837950863	\\x533a73528106221b6e4433fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
108	2740092364	\\x53267502825b317f284056fffffffd	\\x94c4127374617274206f66207061796d656e742f30c40b92cb41dad03e36a4a16ac0ce6b40f8da01
109	2819229228	\\x533a73528106221b6e4433fffffffd	\\x94b1626f6f6b2f3020e2869220686f6c642f30c4169205c4129300c4079301a3616e7990a6686f6c642f30ce6b40f8da02
110	1033414562	\\x53741a3e277eb94431ee0bfffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
109	3840979414	\\x533a73528106221b6e4433fffffffc	\\x94c41f6661696c757265206f6620626f6f6b2f3020e2869220726573657276652f30c4059400c29090ce6b40f8da02
110	2212871028	\\x53741a3e277eb94431ee0bfffffffd	\\x94b1626f6f6b2f3020e2869220686f6c642f30c4169205c4129300c4079301a3616e7990a6686f6c642f30ce6b40f8da02
111	869775029	\\x5397cf4408d886dbb9a219fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
109	4219642150	\\x533a73528106221b6e4433fffffffb	\\x94c4116661696c757265206f6620626f6f6b2f30c4859401c391c47b969392a86275696c74696e73af436f6e6e656374696f6e4572726f7292a86275696c74696e73a74f534572726f7292a86275696c74696e73a9457863657074696f6eb3746865207365727669636520697320646f776e91c41f9300c4079301a3616e7990b3746865207365727669636520697320646f776e90c0c391920202ce6b40f8da02
109	2180424935	\\x533a73528106221b6e4433fffffffa	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8da03
111	1465047276	\\x5397cf4408d886dbb9a219fffffffd	\\x94b1626f6f6b2f3020e2869220686f6c642f30c4169205c4129300c4079301a3616e7990a6686f6c642f30ce6b40f8da02
110	2724040186	\\x53741a3e277eb94431ee0bfffffffc	\\x94c41f6661696c757265206f6620626f6f6b2f3020e2869220726573657276652f30c4059400c29090ce6b40f8da02
112	2686804285	\\x538f96c64739f71c598a91fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
111	1187758312	\\x5397cf4408d886dbb9a219fffffffc	\\x94b4626f6f6b2f3020e2869220726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8da03
109	1301608320	\\x533a73528106221b6e4433fffffff9	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e36aa4f4cc0ce6b40f8da03
110	216525111	\\x53741a3e277eb94431ee0bfffffffb	\\x94c4116661696c757265206f6620626f6f6b2f30c4859401c391c47b969392a86275696c74696e73af436f6e6e656374696f6e4572726f7292a86275696c74696e73a74f534572726f7292a86275696c74696e73a9457863657074696f6eb3746865207365727669636520697320646f776e91c41f9300c4079301a3616e7990b3746865207365727669636520697320646f776e90c0c391920202ce6b40f8da02
110	2786495720	\\x53741a3e277eb94431ee0bfffffffa	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8da03
112	3239767290	\\x538f96c64739f71c598a91fffffffd	\\x94b1626f6f6b2f3020e2869220686f6c642f30c4169205c4129300c4079301a3616e7990a6686f6c642f30ce6b40f8da02
111	2253969557	\\x5397cf4408d886dbb9a219fffffffb	\\x94a6626f6f6b2f30c4109205c40c9300c4079301a3616e7990c0ce6b40f8da04
112	762556539	\\x538f96c64739f71c598a91fffffffc	\\x94b4626f6f6b2f3020e2869220726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8da03
113	3096221966	\\x533730dcf89d8174dab2fffffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
111	926905837	\\x5397cf4408d886dbb9a219fffffffa	\\x94b464656c697665722f3020e2869220736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8da05
112	1733844515	\\x538f96c64739f71c598a91fffffffb	\\x94a6626f6f6b2f30c4109205c40c9300c4079301a3616e7990c0ce6b40f8da04
112	1101989961	\\x538f96c64739f71c598a91fffffffa	\\x94b464656c697665722f3020e2869220736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8da05
111	2081491823	\\x5397cf4408d886dbb9a219fffffff9	\\x94c41e7374617274206f662064656c697665722f3020e286922070617573652f30c40b92cb41dad03e36ae7eb8c0ce6b40f8da05
114	1953422696	\\x535575e4fde43e06b8008afffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
115	2078422023	\\x53fe631f5d5be2d03f5207fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
116	1660660200	\\x5330cf2ff786f3efdd2d27fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
115	4239055142	\\x53fe631f5d5be2d03f5207fffffffd	\\x94c4147374617274206f662063616e63656c6c65642f30c40b92cb41dad03e36b30489c0ce6b40f8da01
117	3554730219	\\x53626d829b2a63d422cf03fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
116	1989228845	\\x5330cf2ff786f3efdd2d27fffffffd	\\x94c4147374617274206f662063616e63656c6c65642f30c40b92cb41dad03e36b57296c0ce6b40f8da01
118	3592124459	\\x5338d7f3846cd0a34ba0b4fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
117	4043717169	\\x53626d829b2a63d422cf03fffffffd	\\x94c4137374617274206f6620646561646c696e652f30c41392cb41dad03e36b778ffcb41dad03eccb63845ce6b40f8da01
119	3336163108	\\x53ae7f9c26fe478dcadc0afffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
118	2581770058	\\x5338d7f3846cd0a34ba0b4fffffffd	\\x94c4137374617274206f6620646561646c696e652f30c41392cb41dad03e36bc99f4cb41dad03eccb8a9b7ce6b40f8da01
119	2940833979	\\x53ae7f9c26fe478dcadc0afffffffd	\\x94a6686f6c642f30c4169205c4129300c4079301a3616e7990a6686f6c642f30ce6b40f8da02
120	1965601681	\\x5385e8b7f32ea47705eee8fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8da01
120	2640379860	\\x5385e8b7f32ea47705eee8fffffffd	\\x94a6686f6c642f30c4169205c4129300c4079301a3616e7990a6686f6c642f30ce6b40f8da02
113	492827448	\\x533730dcf89d8174dab2fffffffffd	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db02
119	2405563188	\\x53ae7f9c26fe478dcadc0afffffffc	\\x94c4146661696c757265206f6620726573657276652f30c4059400c29090ce6b40f8da02
121	3110905432	\\x53ee79f2c04898ab8ce34ffffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8db01
113	803538083	\\x533730dcf89d8174dab2fffffffffc	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db03
114	28478529	\\x535575e4fde43e06b8008afffffffd	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db02
120	3067800571	\\x5385e8b7f32ea47705eee8fffffffc	\\x94c4146661696c757265206f6620726573657276652f30c4059400c29090ce6b40f8db02
115	184648710	\\x53fe631f5d5be2d03f5207fffffffc	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db02
114	2509310245	\\x535575e4fde43e06b8008afffffffc	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db03
122	320965057	\\x53a73fc63d8fc882f81aa5fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8db01
119	1179292565	\\x53ae7f9c26fe478dcadc0afffffffb	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db03
113	2067970725	\\x533730dcf89d8174dab2fffffffffb	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e36c88c9cc0ce6b40f8db03
115	2236137899	\\x53fe631f5d5be2d03f5207fffffffb	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db03
116	3475006726	\\x5330cf2ff786f3efdd2d27fffffffc	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db02
119	2355174914	\\x53ae7f9c26fe478dcadc0afffffffa	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db04
120	4158524154	\\x5385e8b7f32ea47705eee8fffffffb	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db03
117	1498801080	\\x53626d829b2a63d422cf03fffffffc	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db02
123	3920416364	\\x53d4c24ba0b10a36b390b5fffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8db01
115	2449494992	\\x53fe631f5d5be2d03f5207fffffffa	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e36cb9898c0ce6b40f8db03
115	721486524	\\x53fe631f5d5be2d03f5207fffffff9	\\x94c4136c6f7373206f662063616e63656c6c65642f30c400ce6b40f8db03
116	32815806	\\x5330cf2ff786f3efdd2d27fffffffb	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db03
120	2766734164	\\x5385e8b7f32ea47705eee8fffffffa	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db04
117	3437762802	\\x53626d829b2a63d422cf03fffffffb	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db03
119	4189492499	\\x53ae7f9c26fe478dcadc0afffffff9	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e36cebf25c0ce6b40f8db04
124	2340878871	\\x539ba59eed97cd0c5fb4fbfffffffe	\\x94ac6669727374206d656d626572c40c9300c4079301a3616e7990a0ce6b40f8db01
123	1878914514	\\x53d4c24ba0b10a36b390b5fffffffc	\\x94a87265706f72742f30c4189205c4149300c4079301a3616e7990a87265706f72742f30ce6b40f8db02
118	3322917713	\\x5338d7f3846cd0a34ba0b4fffffffc	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db02
117	4185189377	\\x53626d829b2a63d422cf03fffffffa	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e36d012bac0ce6b40f8db03
117	4152866251	\\x53626d829b2a63d422cf03fffffff9	\\x94c4126c6f7373206f6620646561646c696e652f30c400ce6b40f8db03
123	3326476404	\\x53d4c24ba0b10a36b390b5fffffffd	\\x94c4146661696c757265206f6620726573657276652f30c4059400c29090ce6b40f8db01
118	3465007941	\\x5338d7f3846cd0a34ba0b4fffffffb	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db03
124	4136247545	\\x539ba59eed97cd0c5fb4fbfffffffc	\\x94a87265706f72742f30c4189205c4149300c4079301a3616e7990a87265706f72742f30ce6b40f8db02
124	1426456523	\\x539ba59eed97cd0c5fb4fbfffffffd	\\x94c4146661696c757265206f6620726573657276652f30c4059400c29090ce6b40f8db01
123	1996335746	\\x53d4c24ba0b10a36b390b5fffffffb	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db03
123	3809832531	\\x53d4c24ba0b10a36b390b5fffffffa	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db04
123	3491768600	\\x53d4c24ba0b10a36b390b5fffffff9	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e36d725d8c0ce6b40f8db04
124	998711602	\\x539ba59eed97cd0c5fb4fbfffffffb	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db03
121	3458382870	\\x53ee79f2c04898ab8ce34ffffffffc	\\x94a6686f6c642f30c4169205c4129300c4079301a3616e7990a6686f6c642f30ce6b40f8db02
124	9054277	\\x539ba59eed97cd0c5fb4fbfffffffa	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db04
121	3831307609	\\x53ee79f2c04898ab8ce34ffffffffd	\\x94c4146661696c757265206f6620726573657276652f30c4059400c29090ce6b40f8db01
105	949230701	\\x53e9eda4cf34b96bf4d3c0fffffffd	\\x94c4086578706972792030c423979200cb7ff0000000000000a0a9726573657276652f30c2cb3feffff002e570000001ce6b40f8db01
105	2141473355	\\x53e9eda4cf34b96bf4d3c0fffffffc	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8db02
121	1259758983	\\x53ee79f2c04898ab8ce34ffffffffb	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db03
122	3455908626	\\x53a73fc63d8fc882f81aa5fffffffc	\\x94a6686f6c642f30c4169205c4129300c4079301a3616e7990a6686f6c642f30ce6b40f8db02
122	859120771	\\x53a73fc63d8fc882f81aa5fffffffd	\\x94c4146661696c757265206f6620726573657276652f30c4059400c29090ce6b40f8db01
106	4134495298	\\x533858f49bc8eeb819221dfffffffd	\\x94c4086578706972792030c423979200cb7ff0000000000000a0a9726573657276652f30c2cb3feffff45675f8000001ce6b40f8db01
121	2790775146	\\x53ee79f2c04898ab8ce34ffffffffa	\\x94a66d61696c2f30c4169205c4129300c4079301a3616e7990a66d61696c2f30ce6b40f8db04
121	3059924851	\\x53ee79f2c04898ab8ce34ffffffff9	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db05
105	2718746938	\\x53e9eda4cf34b96bf4d3c0fffffffb	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e36e0ac35c0ce6b40f8db02
107	2521910638	\\x53a92c19706aae288da9abfffffffc	\\x94c4086578706972792030c423979200cb7ff0000000000000a0a97061796d656e742f30c2cb3feffff599a840000001ce6b40f8db01
106	1991305172	\\x533858f49bc8eeb819221dfffffffc	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8db02
107	335135138	\\x53a92c19706aae288da9abfffffffb	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8db02
121	1375592692	\\x53ee79f2c04898ab8ce34ffffffff8	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e36e322e9c0ce6b40f8db05
108	350779778	\\x53267502825b317f284056fffffffc	\\x94c4086578706972792030c423979200cb7ff0000000000000a0a97061796d656e742f30c2cb3feffff3cadfe0000001ce6b40f8db01
122	4242160199	\\x53a73fc63d8fc882f81aa5fffffffb	\\x94a9726573657276652f30c4199205c4159300c4079301a3616e7990a9726573657276652f30ce6b40f8db03
107	3038734532	\\x53a92c19706aae288da9abfffffffa	\\x94c4107374617274206f662070617573652f30c40b92cb41dad03e36e47b61c0ce6b40f8db02
107	3354938291	\\x53a92c19706aae288da9abfffffff9	\\x94c4116c6f7373206f66207061796d656e742f30c400ce6b40f8db02
122	444543265	\\x53a73fc63d8fc882f81aa5fffffffa	\\x94a66d61696c2f30c4169205c4129300c4079301a3616e7990a66d61696c2f30ce6b40f8db04
122	300113615	\\x53a73fc63d8fc882f81aa5fffffff9	\\x94a6736869702f30c4169205c4129300c4079301a3616e7990a6736869702f30ce6b40f8db05
108	1887368668	\\x53267502825b317f284056fffffffb	\\x94a8726566756e642f30c4189205c4149300c4079301a3616e7990a8726566756e642f30ce6b40f8db02
125	1255070887	\\x496ed7a70b0952b09c3baab8a752576e64	\\x00066490285292a20000000000000000
140	3282772529	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
140	3048121790	\\x4d6b6100ffc3a90000ffffffffffffffff7a0000ffffffffffffffffffffffffffffffff	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a46c617374
176	2744712053	\\x4969873922847cb8eb8b0fe921dd53eeab	\\x0006649029b65d730000000000000007
145	560398482	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
177	2923451936	\\x466e6f746573006e616e6e	\\x
140	593129622	\\x4d6b610000800000000000000aff000000000000000000000000000000000003	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374656e
140	2180289322	\\x4d6b610000800000000000000200ff000000000000000000000000000000000002	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374776f
177	1741532578	\\x466e6f74657300690000000000000003	\\x0006649029c5f0850006649029c5f08593ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a163
140	2988998703	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
177	3459892685	\\x466e6f74657300690000000000000004	\\x0006649029c5f0850006649029c5f08593ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a164
177	3064340553	\\x466e6f74657300690000000000000005	\\x0006649029c5f0850006649029c5f08593ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a165
140	3432975101	\\x4d6b00000000000000000000000000000000000000000000000000000000	\\x3582da7d85d3eca69192af617263686976652e73616d706c6564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
177	1840655395	\\x23466e6f746573	\\x00000000000000050006649029c5f085
140	210864920	\\x4d7a	\\x950005cd01eb0000
145	1756971828	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
145	1852059767	\\x4d7a	\\x950001440000
146	230544371	\\x4d6b8000000000000001	\\xa13405ae9c53991491a161
146	1373554877	\\x4d66a13405ae9c539914	\\x9391a3696e74c2c4269301009195a5636c617373ac4368616e6765645b7374725dc09192a57374617465a373747280
146	2073651239	\\x4d6b8000000000000002	\\xa13405ae9c53991491a162
146	3006261390	\\x466e65777300690000000000000003	\\x00066490285aa2a800066490285aa2a893a0c4079301a373747290a163
146	2709448843	\\x4d6b8000000000000003	\\xa13405ae9c53991491a163
146	2142845531	\\x466e65777300690000000000000004	\\x00066490285aa2a800066490285aa2a893a0c4079301a373747290a164
146	435470241	\\x4d6b8000000000000004	\\xa13405ae9c53991491a164
146	3164308478	\\x466e65777300690000000000000005	\\x00066490285aa2a800066490285aa2a893a0c4079301a373747290a165
146	4095678021	\\x23466e657773	\\x000000000000000500066490285aa2a8
146	524399653	\\x4d6b8000000000000005	\\xa13405ae9c53991491a165
146	1210114444	\\x4d7a	\\x950005690000
151	3041980371	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000000	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40791a57468697264
151	3963161250	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000001	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40891a6666f75727468
153	4186297850	\\x47	\\xcae070bb2a879b328dce6afd0612a189
154	3820710466	\\x47	\\xa7e5efe5300575812f0078cb473eeca2
159	509366913	\\x2343	\\x00066490298fa57e
171	3448751275	\\x49e3693a465d8d3b7697aae2fdf61b6655	\\x000664902996f9540000000000000000
152	4147597843	\\x49b66193c8d0ce7d76a55907d8928078ea	\\x000664902996f9540000000000000003
174	1369324550	\\x4935c8a76207a28e62c5217dd856a57f42	\\x000664902997bff900000000000000069602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109
\.

COPY stored_work.tenure_projections (cluster, name, origin, "position") FROM stdin;
compat	table.billing_tenants	billing-tenant in journal 5013dd3eb7a04b1e9243b4e6ba627df6	1799419989185498
compat	table.rental_bikes	rental-bike in journal 5013dd3eb7a04b1e9243b4e6ba627df6	1799420060282046
compat	stored	meter in journal 5013dd3eb7a04b1e9243b4e6ba627df6	1799420178440255
\.

COPY stored_work.tenure_projections_marks (cluster, name, entity_id, form, log, changes, has_moved) FROM stdin;
compat	table.billing_tenants	\\xff6175646974	[null, false]	0	0	f
compat	table.billing_tenants	\\x6e6577	4397c6697669d1cc	1799419988757205	1	f
compat	table.billing_tenants	\\x6d69677261746564	4397c6697669d1cc	0	9	f
compat	table.billing_tenants	\\x646f726d616e74	4397c6697669d1cc/12a4f56f8076c34b	1799419977556863	1	f
compat	table.billing_tenants	\\x657261736564	4397c6697669d1cc/12a4f56f8076c34b	1799419977857674	1	f
compat	table.billing_tenants	\\xff726576696577	["4397c6697669d1cc/12a4f56f8076c34b seal:marks:5236f103c59206f5 seal:maps:870ccfd3cf39926a", null, true]	0	0	f
compat	table.rental_bikes	\\xff6175646974	[null, false]	0	0	f
compat	table.rental_bikes	\\x61	ec6acf815f35cc27	1799420059897258	1	f
compat	table.rental_bikes	\\x62	ec6acf815f35cc27	1799420059954379	1	f
compat	table.rental_bikes	\\x63	ec6acf815f35cc27	1799420059984860	1	f
compat	table.rental_bikes	\\xff726576696577	["ec6acf815f35cc27/8500b44ece5f36d8 seal:marks:bd74b52d580a87c6 seal:maps:67eded9d4c6a5fe8", null, true]	0	0	f
\.

SELECT pg_catalog.setval('stored_work.tenure_journal_batches_id_seq', 220, true);

SELECT pg_catalog.setval('stored_work.tenure_journal_streams_id_seq', 179, true);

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

CREATE INDEX tenure_journal_outcomes ON stored_work.tenure_journal_receipts USING btree (digest, at_us, stream, key) WHERE ((substr(key, 1, 2) = decode('ff44'::text, 'hex'::text)) AND (length(digest) = 16) AND (at_us < '9223372036854775807'::bigint));

CREATE INDEX tenure_journal_outcomes_of ON stored_work.tenure_journal_receipts USING btree (stream, digest, at_us, key) WHERE ((substr(key, 1, 2) = decode('ff44'::text, 'hex'::text)) AND (octet_length(digest) = 16) AND (at_us < '9223372036854775807'::bigint));

CREATE INDEX tenure_journal_receipts_at ON stored_work.tenure_journal_receipts USING btree (at_us);

CREATE INDEX tenure_journal_reminders_due ON stored_work.tenure_journal_reminders USING btree (type, due_us, stream);
