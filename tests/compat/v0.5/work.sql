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
                        AND s.seq = 0 AND (SELECT 1 FROM "stored_work".tenure_journal_receipts x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_reminders x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_values x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_holds x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_snapshots x WHERE x.stream = s.id LIMIT 1) IS NULL AND (SELECT 1 FROM "stored_work".tenure_journal_marks x WHERE x.stream = s.id LIMIT 1) IS NULL
                    FOR UPDATE SKIP LOCKED) l))
            RETURNING id, epoch, version),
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
8151244448388726469	1	1	1	{2}	{1}	{1}
1328490200656867984	0	8	1	{3}	{2}	{2}
1328490200656867984	0	9	1	{4}	{2}	{2}
1328490200656867984	0	11	1	{7}	{2}	{2}
8151244448388726469	1798544780928953	7	1	{8}	{1}	{1}
8151244448388726469	1798544780928954	10	1	{5}	{2}	{2}
1328490200656867984	0	12	1	{7}	{3}	{3}
1328490200656867984	0	13	1	{7}	{4}	{4}
1328490200656867984	0	14	1	{7}	{5}	{5}
1328490200656867984	0	18	1	{12}	{1}	{1}
1328490200656867984	0	24	1	{16}	{1}	{1}
1328490200656867984	0	36	1	{24}	{1}	{1}
5180975036218959721	0	41	1	{21}	{1}	{1}
1328490200656867984	0	43	1	{30}	{1}	{1}
3462698540054181922	0	46	1	{36}	{1}	{1}
1328490200656867984	0	47	1	{38}	{1}	{1}
8151244448388726469	1798544822821388	15	1	{9}	{1}	{1}
1653097064859489166	1798544822830428	19	1	{11}	{1}	{1}
1653097064859489166	1798544822830429	20	1	{13}	{1}	{1}
1653097064859489166	1798544822830430	25	1	{10}	{2}	{2}
6118991916730684039	1798544822834020	28	1	{15}	{4}	{4}
6118991916730684039	1798544822834022	30	1	{17}	{2}	{2}
6118991916730684039	1798544822834017	23	2	{0,14}	{1,3}	{1,3}
6060878076564989852	1798544822839761	34	1	{22}	{1}	{1}
6060878076564989852	1798544822839762	35	1	{23}	{1}	{1}
6060878076564989852	1798544822839763	37	1	{25}	{1}	{1}
6060878076564989852	1798544822839764	38	1	{26}	{1}	{1}
6060878076564989852	1798544822839765	39	1	{27}	{1}	{1}
6060878076564989852	1798544822839766	40	1	{28}	{1}	{1}
6060878076564989852	1798544822839767	42	1	{29}	{1}	{1}
6060878076564989852	1798544822839769	44	2	{32,31}	{1,1}	{1,1}
6060878076564989852	1798544822839770	45	1	{35}	{1}	{1}
1328490200656867984	0	48	1	{39}	{1}	{1}
3462698540054181922	0	49	1	{40}	{1}	{1}
1328490200656867984	0	52	1	{43}	{1}	{1}
1328490200656867984	0	53	1	{44}	{1}	{1}
1328490200656867984	0	54	1	{45}	{1}	{1}
1328490200656867984	0	64	1	{51}	{1}	{1}
1328490200656867984	0	65	1	{52}	{1}	{1}
1328490200656867984	0	69	1	{54}	{1}	{1}
3662140319945989431	1798544805759356	68	1	{53}	{3}	{3}
1328490200656867984	0	71	1	{54}	{2}	{2}
1328490200656867984	0	72	1	{56}	{1}	{1}
1328490200656867984	0	74	1	{56}	{2}	{2}
1328490200656867984	0	75	1	{52}	{2}	{2}
6118991916730684039	1798544822834025	33	1	{19}	{2}	{2}
1465777953338461795	1798544822837637	58	1	{42}	{6}	{6}
6060878076564989852	1798544822839772	60	1	{46}	{2}	{2}
6060878076564989852	1798544822839774	62	1	{47}	{2}	{2}
5921205386598708629	1798544822841965	73	1	{49}	{2}	{2}
3662140319945989431	1798544805759359	76	1	{53}	{4}	{4}
3662140319945989431	1798544805759360	77	1	{53}	{5}	{5}
9020087166027186593	0	78	1	{57}	{1}	{1}
1328490200656867984	0	79	1	{58}	{1}	{1}
7219476626195983703	0	80	1	{61}	{1}	{1}
9020087166027186593	0	81	1	{60}	{1}	{1}
1328490200656867984	0	82	1	{64}	{1}	{1}
7219476626195983703	0	83	1	{67}	{1}	{1}
5329749118707119097	0	84	1	{48}	{1}	{1}
1328490200656867984	0	85	1	{68}	{1}	{1}
7219476626195983703	0	86	1	{72}	{1}	{1}
1328490200656867984	0	87	1	{75}	{1}	{1}
\.

COPY stored_work.tenure_journal_claims (stream, epoch, ended, version) FROM stdin;
1	1798544774776835	0	0
2	1798544774783497	0	0
3	1798544774883997	0	0
4	1798544774892711	0	0
5	1798544774899595	0	0
6	1798544774912175	0	0
7	1798544774984637	0	0
1	1798544780664543	1798544774776835	1
8	1798544780691731	0	0
5	1798544780783059	1798544774899595	5
3	1798544780857561	1798544774883997	1
4	1798544780892209	1798544774892711	1
7	1798544780908121	1798544774984637	1
7	1798544780964712	1798544780908121	2
7	1798544781068302	1798544780964712	3
7	1798544781179303	1798544781068302	4
9	1798544783170946	0	0
6	1798544783203119	1798544774912175	2
6	1798544783261709	1798544783203119	4
10	1798544783261709	0	0
11	1798544783318837	0	0
12	1798544783323265	0	0
13	1798544783341102	0	0
14	1798544783341102	0	0
15	1798544783370858	0	0
16	1798544783378780	0	0
17	1798544783424414	0	0
18	1798544783439318	0	0
18	1798544783473667	1798544783439318	2
19	1798544783473667	0	0
19	1798544783496218	1798544783473667	2
20	1798544783510896	0	0
20	1798544783626569	1798544783510896	0
20	1798544783637121	1798544783626569	0
20	1798544784550922	1798544783637121	0
20	1798544784999108	1798544784550922	0
21	1798544788833010	0	0
22	1798544788833010	0	0
23	1798544788913654	0	0
24	1798544788923283	0	0
21	1798544794054417	1798544788833010	0
25	1798544794054417	0	0
22	1798544794127824	1798544788833010	1
23	1798544794178683	1798544788913654	1
21	1798544798448719	1798544794054417	0
26	1798544798456626	0	0
22	1798544798534281	1798544794127824	4
25	1798544798534281	1798544794054417	1
23	1798544798594035	1798544794178683	1
21	1798544803060556	1798544798448719	0
27	1798544803060556	0	0
22	1798544803138742	1798544798534281	7
25	1798544803138742	1798544798534281	4
26	1798544803138742	1798544798456626	1
28	1798544803155784	0	0
29	1798544803172555	0	0
30	1798544803200561	0	0
32	1798544803204036	0	0
31	1798544803204036	0	0
33	1798544803220797	0	0
34	1798544803220797	0	0
35	1798544803229631	0	0
36	1798544803242607	0	0
37	1798544803253808	0	0
38	1798544803260098	0	0
39	1798544803263472	0	0
41	1798544803264826	0	0
40	1798544803264826	0	0
42	1798544803310526	0	0
21	1798544803310526	1798544803060556	1
43	1798544803332117	0	0
44	1798544803333954	0	0
45	1798544803335567	0	0
46	1798544803353906	0	0
47	1798544803363655	0	0
21	1798544804139635	1798544803310526	1
48	1798544805629402	0	0
50	1798544805629402	0	0
49	1798544805629402	0	0
51	1798544805701872	0	0
52	1798544805707204	0	0
53	1798544805745392	0	0
54	1798544805749135	0	0
55	1798544805754713	0	0
54	1798544805765504	1798544805749135	1
56	1798544805775044	0	0
56	1798544820814786	1798544805775044	1
52	1798544820815743	1798544805707204	1
55	1798544822810862	1798544805754713	1
55	1798544822812739	1798544822810862	1
55	1798544822850065	1798544822812739	1
57	1798544822894816	0	0
58	1798544822902036	0	0
59	1798544822904027	0	0
60	1798544822908644	0	0
61	1798544822915381	0	0
62	1798544822915381	0	0
63	1798544822926044	0	0
64	1798544822930187	0	0
65	1798544822935592	0	0
66	1798544822941921	0	0
67	1798544822945786	0	0
68	1798544822958425	0	0
69	1798544822960634	0	0
70	1798544822963697	0	0
62	1798544823028437	1798544822915381	2
63	1798544823038876	1798544822926044	2
65	1798544823041793	1798544822935592	1
67	1798544823055060	1798544822945786	1
48	1798544823063391	1798544805629402	1
69	1798544823071535	1798544822960634	4
67	1798544823912712	1798544823055060	1
63	1798544823961546	1798544823038876	4
69	1798544823977651	1798544823071535	6
62	1798544824006853	1798544823028437	4
65	1798544824066783	1798544823041793	3
48	1798544824174923	1798544823063391	1
71	1798544824968541	0	0
72	1798544824978911	0	0
67	1798544825742594	1798544823912712	1
63	1798544825797407	1798544823961546	6
69	1798544825972031	1798544823977651	8
73	1798544825988242	0	0
74	1798544825991918	0	0
75	1798544826001241	0	0
62	1798544826051020	1798544824006853	6
\.

COPY stored_work.tenure_journal_erasures (stream, seq, type, "position") FROM stdin;
6	2	8151244448388726469	1798544822821387
18	1	6118991916730684039	1798544822834012
19	1	6118991916730684039	1798544822834013
55	1	3662140319945989431	1798544805759358
\.

COPY stored_work.tenure_journal_events (stream, seq, kind, checksum, data) FROM stdin;
2	1	1235147928798238711	3936559278	\\x919101
3	1	163620015970503917	589016620	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d7d
4	1	163620015970503917	20834174	\\x7b2234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
7	1	163620015970503917	3476021769	\\x7b22756964223a2031333033373630373330313036323439333838342c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
8	1	5657184847695845478	3982581674	\\x9291ccfa03
3	2	163620015970503917	3731869913	\\x7b2230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d7d
4	2	163620015970503917	1178945	\\x7b2264343037323262323836623837613663223a205b22366536353737222c20305d2c202234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
5	2	5657184847695845478	1752278542	\\x9291ccc803
7	2	163620015970503917	373511766	\\x7b22756964223a20302c20226c6f7374223a20312c2022756e74696c223a20302c202272657472795f6174223a20302e307d
7	3	163620015970503917	2034398869	\\x7b22756964223a20333232383738363237393736343933393934352c20226c6f7374223a20312c2022756e74696c223a20313739383534343738303932383935342c202272657472795f6174223a20302e307d
7	4	163620015970503917	394128827	\\x7b22756964223a20333232383738363237393736343933393934352c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
7	5	163620015970503917	3363775964	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
9	1	5657184847695845478	1683802098	\\x9291cd01c203
12	1	163620015970503917	44627759	\\x7b2233623731376436616133616137363637223a205b2237333734363537303733222c20315d7d
11	1	2522453973822713543	1317684227	\\x9190
13	1	2522453973822713543	3764707294	\\x9190
14	3	2522453973822713543	3182800366	\\x9193a5696e6e6572a5696e6e6572a76f776e206b6579
16	1	163620015970503917	1204380487	\\x7b2233623731376436616133616137363637223a205b223638363136653634366336353732222c20315d7d
10	2	2522453973822713543	1901633687	\\x9191a6636f6d6d6974
15	4	2522453973822713543	3568604555	\\x9194a463616c6ca5696e6e6572a5696e6e6572a76f776e206b6579
17	2	2522453973822713543	3300871237	\\x9192a96175746f6d61746963a56b65796564
19	2	2522453973822713543	3963521205	\\x9191ab7365636f6e64206c696665
22	1	5309964915363708512	2394586122	\\x91929090
23	1	5309964915363708512	3359179746	\\x91929192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
24	1	163620015970503917	3349470485	\\x7b2263326132646534666466626361663263223a205b223730366637333734373036663665363536343264366136663632222c20315d7d
25	1	5309964915363708512	1257331319	\\x91929090
26	1	5309964915363708512	1175609978	\\x91929090
27	1	5309964915363708512	4212876322	\\x91929090
28	1	5309964915363708512	3896435006	\\x91929090
21	1	9177894670973780159	291325489	\\x9101
29	1	5309964915363708512	929606351	\\x91929090
30	1	163620015970503917	1541925066	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
32	1	5309964915363708512	402673934	\\x91929192a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
31	1	5309964915363708512	1909673409	\\x91929090
35	1	5309964915363708512	3061447835	\\x91929090
36	1	1587189963601968083	1613711246	\\x91c0
38	1	163620015970503917	1762782626	\\x7b2236333066666438333635306666396334223a205b223636373536633663222c20315d7d
39	1	163620015970503917	4119822431	\\x7b2235333137336436303165663564613539223a205b223636373536633663222c20305d7d
40	1	1587189963601968083	4057447801	\\x91c0
43	1	163620015970503917	2095479683	\\x7b2233623731376436616133616137363637223a205b223634222c20315d7d
44	1	163620015970503917	1567618553	\\x7b2261396266356661353364633230336239223a205b223634222c20305d7d
45	1	163620015970503917	2773946585	\\x7b2231353530373339343933373862626665223a205b223634222c20315d7d
42	6	2522453973822713543	2677300403	\\x9195af312d36363363343538316432626265af322d36363363343538316432626265af332d36363363343538316432626265af342d36363363343538316432626265af352d36363363343538316432626265
46	2	5309964915363708512	1524803231	\\x91929292a56b65796564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000092a76f726465722037c090
47	2	5309964915363708512	2844579998	\\x9192909193a56669727374a4646f6e6501
51	1	163620015970503917	3902210523	\\x7b2232653730646437383965656534373063223a205b22222c20315d7d
52	1	163620015970503917	4169415488	\\x7b22756964223a2031343936363531363239363134383230343639372c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
53	3	9177894670973780159	3380999325	\\x9103
54	1	163620015970503917	3773467330	\\x7b2232656563363530633365333039616636223a205b223664222c20315d7d
54	2	163620015970503917	3744663475	\\x7b2231313465346161346632633132393934223a205b223664222c20305d2c202232656563363530633365333039616636223a205b223664222c20315d7d
56	1	163620015970503917	3884604290	\\x7b22756964223a2031343936363531363239363134383230343639372c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
49	2	6839045491422094988	2064423929	\\x9192d9316d6574657220696e206a6f75726e616c203031633762303539393639393465396438616166326335636537623032626266cf000663c45842897d
56	2	163620015970503917	56501635	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
52	2	163620015970503917	3478564469	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
53	4	9177894670973780159	3497623025	\\x9104
53	5	9177894670973780159	3194321958	\\x9105
57	1	1973645563259887776	543055901	\\x9195dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090809080
58	1	163620015970503917	1422407275	\\x7b2264373537303135623539643764333831223a205b2237333734363137343635222c20315d7d
61	1	9177894670973780159	2203519722	\\x9114
60	1	1973645563259887776	2923372135	\\x9195c09192bb6a6f622d36302d663265393236313433366264626633613736323192fb14809080
64	1	163620015970503917	3200868127	\\x7b2232656563363530633365333039616636223a205b223733363136373631222c20315d7d
67	1	9177894670973780159	800172838	\\x9101
48	1	9177894670973780159	3442512099	\\x9101
68	1	163620015970503917	2822339749	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
72	1	9177894670973780159	2305427494	\\x9108
75	1	163620015970503917	3079831750	\\x7b2238623264396265333739653437653339223a205b223636363536353634222c20315d7d
\.

COPY stored_work.tenure_journal_gaps (type, following, last, server) FROM stdin;
0	0	0	1798544690.443712 16385 16652 767
8151244448388726469	1798544780928952	3	1798544690.443712 16385 16652 800
3662140319945989431	1798544805759353	0	1798544690.443712 16385 16652 1026
8151244448388726469	1798544822821386	1798544780928954	1798544690.443712 16385 16652 1026
1653097064859489166	1798544822830426	0	1798544690.443712 16385 16652 1026
6118991916730684039	1798544822834011	0	1798544690.443712 16385 16652 1026
1465777953338461795	1798544822837631	0	1798544690.443712 16385 16652 1026
6060878076564989852	1798544822839760	0	1798544690.443712 16385 16652 1026
5921205386598708629	1798544822841963	0	1798544690.443712 16385 16652 1026
\.

COPY stored_work.tenure_journal_holds (stream, at_us, holder, key, holder_key) FROM stdin;
2	1798544774852823	2	\\xff412c89a5be8835b05bcaf10a62b5907120	\\xff4a878cafe316649a061483
5	1798544774903419	5	\\xff41bb4f6d2ad63b035782a7d8d05f2ceccf	\\xff4a8f3f8e016026d494486d
6	1798544774915924	6	\\xff4184d611c4aacc8f516630fa8b295cf22b	\\xff4aa21ef10293b9d7d45456
8	1798544780811055	8	\\xff41f19030f59b0452b2413187f43f806d02	\\xff4a4542853745087edd5947
8	1798544780878417	8	\\xff418a78f67fa4b9fb8c207df268b7dbb390	\\xff4a474cd3fd3b363cc98a01
5	1798544780938875	5	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
5	1798544780942828	5	\\xff4163b134d1f2c51b1dbce0b1ca09e9c39e	\\xff4a81a9f0a4d2c203432f56
9	1798544783178970	9	\\xff41ccb77b8aa3b2b2040d7605d15fe44a21	\\xff4a32563ddc1ab49018b258
10	1798544783283506	10	\\xff411a0931405e63084dbc8dc4ec5fff58d3	\\xff4a08e0a5a67a78fd300dd0
13	1798544783363230	13	\\xff41fdd96794905a97f90b3ea1ba1657be7e	\\xff4a557126f88a215b469a17
13	1798544783363230	13	\\xff414da4ab0a9575c953665bba98e600c103	\\xff4a93ccca9bfde87e272a49
13	1798544783363230	13	\\xff41d77387b0c9c646b69fa907b3b428514c	\\xff4a574d0c4850a12c24eeb8
15	1798544783381915	10	\\x6a6f622d31302d30386530613561363761373866643330306464302f63616c6c	\\xff4a08e0a5a67a78fd300dd0
10	1798544783396536	10	\\x6a6f622d31302d30386530613561363761373866643330306464302f636f6d6d6974	\\xff4a08e0a5a67a78fd300dd0
15	1798544783408379	10	\\x6a6f622d31302d30386530613561363761373866643330306464302d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\xff4a08e0a5a67a78fd300dd0
15	1798544783412201	10	\\x6a6f622d31302d30386530613561363761373866643330306464302d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\xff4a08e0a5a67a78fd300dd0
15	1798544783415027	10	\\x6a6f622d31302d30386530613561363761373866643330306464302d37353731343963306434396139613363363262362f6f776e	\\xff4a08e0a5a67a78fd300dd0
18	1798544784344385	18	\\xff41fb376b09668dc7c2114c910bf2e3b20b	\\xff4f000663c456edf5d60000000000000000
19	1798544784588846	19	\\xff41d05e179cf63b2b4743e3a8cfa9315987	\\xff4f000663c456ee7c030000000000000001
23	1798544788921030	22	\\x6a6f622d32322d30626336623431396131636230313434626137362f6e6f7465	\\xff4a0bc6b419a1cb0144ba76
29	1798544803183847	29	\\xff41d437453847f4149b11a13d2258da0e93	\\xff4af67f5bef37c33887ba55
22	1798544803202200	22	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
25	1798544803202200	25	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
26	1798544803202200	26	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
22	1798544803217672	22	\\xff41e080d0a8736118fa3de144ba2119720f	\\xff4a0bc6b419a1cb0144ba76
25	1798544803217672	25	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
26	1798544803217672	26	\\xff4159ac3c0933f7bd7c324ba1f6b1a9d88b	\\xff4ac3658ddd4ea989c0d3cf
26	1798544803217672	26	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
32	1798544803220286	29	\\x6a6f622d32392d66363766356265663337633333383837626135352f6e6f7465	\\xff4af67f5bef37c33887ba55
31	1798544803245179	31	\\xff4109503468f37de16f3c3706b62ced5cff	\\xff4ad5be82b3ab20d2490982
35	1798544803259393	35	\\xff4115bd2312bb3b2e9810f96502fa1cd1ca	\\xff4a20575222947c28125a1f
47	1798544803367251	47	\\xff4114f376440304f455284609cf6387ed1f	\\xff4a59aaf54d09dfd6e51093
47	1798544803370599	47	\\xff416054f31dda61300b51ca3423484a9f7c	\\xff4a4b8590c3a921bd6d1430
28	1798544804139051	28	\\xff4180706c8f5e4acde770fae50a97918ea0	\\xff4f000663c4581acf480000000000000001
61	1798544822917866	60	\\xff52307dcd904e57623bd2eca7c98c245d56	\\xff4af2e9261436bdbf3a7621
62	1798544822917866	62	\\xff410186b2f895ff515c4e81ad01de4afe3b	\\xff4a1b0b4c899796f8780c6a
61	1798544822924015	60	\\x6a6f622d36302d66326539323631343336626462663361373632312f637265646974	\\xff4af2e9261436bdbf3a7621
60	1798544822929520	60	\\xff41847c85904de50cc17e9b0f59668e5cfd	\\xff4af2e9261436bdbf3a7621
63	1798544822931243	63	\\xff41bd927e2907dbe274b07f1cb0e8e6e86b	\\xff4a9f0db906b42e6689ad63
63	1798544825390049	63	\\xff41c249879411711a1106eff1f626dea5a3	\\xff459f0db906b42e6689ad63
66	1798544825538357	66	\\xff416c6d1140e8358ba69caf0a853fd4c448	\\xff4f000663c45948b8e10000000000000001
69	1798544825564741	69	\\xff41e080e01b7174fc4baca334b59ac20cb9	\\xff55000663c4594901fa0000000000000006
62	1798544825638120	62	\\xff414f8b28f53b02eb4f87b20b8f22dd4b8b	\\xff451b0b4c899796f8780c6a
65	1798544825779396	65	\\xff418d4bc4625667ea9810c1024e1f76657b	\\xff45e57c1d3cb6a7349bb6ba
66	1798544825827432	66	\\xff412a8927c7cdbd59baad49e31f583318ff	\\xff4f000663c45948b8e10000000000000004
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
2522453973822713543	\\x74656e7572652e6368616e676564	\\x9301009195a5636c617373b24368616e6765645b6c6973745b7374725d5dc09192a5737461746592a46c697374a373747280
8901761643061985061	\\x62696c6c696e672d776f726b65722e7374657073	\\x9301009195a5636c617373ac576f726b65722e7374657073b462696c6c696e672d776f726b65722e73746570739080
8154473444426291855	\\x62696c6c696e672d776f726b65722e72696e67	\\x9301009295a5636c617373ab576f726b65722e72696e67b362696c6c696e672d776f726b65722e72696e679192af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
7340900118213846374	\\x62696c6c696e672d776f726b65722e656e64	\\x9301009195a5636c617373aa576f726b65722e656e64b262696c6c696e672d776f726b65722e656e649192a76f7574636f6d65a373747280
418704556070313640	\\x62696c6c696e672d6e6f7465626f6f6b2e6e6f7465	\\x9301009295a5636c617373ad4e6f7465626f6f6b2e6e6f7465b562696c6c696e672d6e6f7465626f6f6b2e6e6f74659392a474657874a373747292a963616e5f737469636ba4626f6f6c92af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c425929300a963616e5f737469636bc401c29300af6964656d706f74656e63795f6b6579c401c090
3351024469965786782	\\x63616c6c732d636c65726b2e776f726b	\\x9301009795a5636c617373aa436c65726b2e776f726bb063616c6c732d636c65726b2e776f726b9292a474657874a373747292a673616d706c65018095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c290
5309964915363708512	\\x74656e7572652e6368616e676564	\\x9301009895a5636c617373ac4368616e6765645b4c6f675dc09192a57374617465018095a5636c617373a34c6f67c09292a56e6f74657392a46c69737493a56669786564a373747293a5756e696f6e02a46e6f6e6592a5656e64656492a46c69737494a56669786564a3737472a373747293a5756e696f6ea3696e74a46e6f6e658095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720392a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740492a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273040392a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640592ac617263686976652e72616e670692a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da09192c417929301a56e6f746573c401909301a5656e646564c4019090
8867117226753139868	\\x63616c6c732d636c65726b2e72696e67	\\x9301009295a5636c617373aa436c65726b2e72696e67b063616c6c732d636c65726b2e72696e679192af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
4871803520124507900	\\x63616c6c732d636c65726b2e6e65775f6a6f62	\\x9301009195a5636c617373ad436c65726b2e6e65775f6a6f62b363616c6c732d636c65726b2e6e65775f6a6f629192a474657874a373747280
6579086379260840403	\\x63616c6c732d636c65726b2e6e65775f636f6d6d616e64	\\x9301009295a5636c617373b1436c65726b2e6e65775f636f6d6d616e64b763616c6c732d636c65726b2e6e65775f636f6d6d616e649292a474657874a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
5590617651790846972	\\x63616c6c732d636c65726b2e6e6f7465	\\x9301009895a5636c617373aa436c65726b2e6e6f7465b063616c6c732d636c65726b2e6e6f74659392a474657874a373747292a673616d706c6593a5756e696f6e01a46e6f6e6592af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c422929300a673616d706c65c401c09300af6964656d706f74656e63795f6b6579c401c090
658315379051997561	\\x63616c6c732d6c65646765722e626f6f6b	\\x9301009295a5636c617373aa4c65646765722e616464b163616c6c732d6c65646765722e626f6f6b9392a6616d6f756e74a3696e7492a963616e5f737469636ba4626f6f6c92af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e6581a563656e7473a6616d6f756e7493a4656e756da09192c425929300a963616e5f737469636bc401c29300af6964656d706f74656e63795f6b6579c401c090
9177894670973780159	\\x776f726b2e6164646564	\\x9301009195a5636c617373a54164646564aa776f726b2e61646465649192a6616d6f756e74a3696e7480
535814105853063469	\\x63616c6c732d636c65726b2e7265747279	\\x9301009195a5636c617373ab436c65726b2e7265747279b163616c6c732d636c65726b2e72657472799192a474657874a373747280
1587189963601968083	\\x74656e7572652e6368616e676564	\\x9301009195a5636c617373ad4368616e6765645b4e6f6e655dc09192a57374617465a46e6f6e6580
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
5	1	0	0	f	f
10	1	0	0	f	f
14	2	0	0	f	f
15	3	0	0	f	f
17	1	0	0	f	f
42	5	0	0	f	f
46	1	0	0	f	f
47	1	0	0	f	f
49	1	0	0	f	f
53	0	2	0	f	f
\.

COPY stored_work.tenure_journal_meta (one, journal_id) FROM stdin;
1	01c7b05996994e9d8aaf2c5ce7b02bbf
\.

COPY stored_work.tenure_journal_readers (type, "position", name) FROM stdin;
8151244448388726469	3	\\x7461626c652e62696c6c696e675f74656e616e7473
3662140319945989431	1798544805759357	\\x73746f726564
3662140319945989431	1798544805759357	\\x706c61696e
\.

COPY stored_work.tenure_journal_receipts (stream, at_us, checksum, key, digest, answer) FROM stdin;
2	1798544774852823	906569080	\\x7265676973746572	\\x9784018e19ab7e5ceb4e7c56c81e51ad	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909101
2	9223372036854775807	4093047242	\\xff412c89a5be8835b05bcaf10a62b5907120	\\x	\\xb4eee2c39cde86bc00000000000000000000000000000000
2	1798544774883828	2992079959	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909101
5	1798544774903419	3765107293	\\x7265676973746572	\\xfba20e453f6f03adb706521bba943f1e	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4080cfb45293c7cd73800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909102
5	9223372036854775807	106759892	\\xff41bb4f6d2ad63b035782a7d8d05f2ceccf	\\x	\\xb4eee2c39cde86bc00000000000000000000000000000000
5	1798544774908222	942783501	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102
6	1798544774915924	1898928369	\\x7265676973746572	\\x2454eeda1d144b3ae32aefe239af384a	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c40802f2c231361b6e3b00c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909103
6	9223372036854775807	2026083039	\\xff4184d611c4aacc8f516630fa8b295cf22b	\\x	\\xb4eee2c39cde86bc00000000000000000000000000000000
6	1798544774919784	587388606	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909103
5	1798544774927070	73457805	\\x7e36623333396438377e37626638326231323963623233313436623938666335	\\xff00646174653662333339643837	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
8	1798544780811055	3806720299	\\x7265676973746572	\\x0ac25906c44df0550157d860aa0acd6f	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408a75024e95bc9573600c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091ccfa
8	9223372036854775807	1577960521	\\xff41f19030f59b0452b2413187f43f806d02	\\x	\\x2ccef403bd0b54a900000000000000000000000000000000
8	1798544780846970	2076374812	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccfa
8	1798544780878417	1726724521	\\x7e36623333396438647e39343931326562656661373061323236346533363437	\\xff00646174653662333339643864	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
8	9223372036854775807	1563003812	\\xff418a78f67fa4b9fb8c207df268b7dbb390	\\x	\\x2ccef403bd0b54a900000000000000000000000000000000
5	9223372036854775807	3076758673	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
5	9223372036854775807	755046564	\\xff4163b134d1f2c51b1dbce0b1ca09e9c39e	\\x9d02010001a0cb0000000000000000c200c400c40cff4a81a9f0a4d2c203432f560090c400	\\x2ccef403bd0b54a90000000000000001b4eee2c39cde86bc
9	1798544783178970	752376410	\\x7265676973746572	\\x1cc279093d6e15fb0a16ee1def3d2ce3	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4087f580c2ce39e1c5800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091cd01c2
9	9223372036854775807	2855124645	\\xff41ccb77b8aa3b2b2040d7605d15fe44a21	\\x	\\x2ccef403bd0b54a900000000000000000000000000000000
9	1798544783187798	3027431787	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091cd01c2
6	1798544783233392	3296905898	\\x7e36623333396438667e34313361633137386330633365336638626135323764	\\xff00646174653662333339643866	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b562696c6c696e672d74656e616e742e64656c657465a0808091af6964656d706f74656e63795f6b657990c0
6	1798544783233392	5335157	\\xff418e362b7cd3af2e5f40078dfb3f3d6564	\\x	\\x000000000000000000000000000000000000000000000000
10	1798544783283506	1980059617	\\x7e36623333396438667e30303237343462343132666131353261323239386235	\\xff00646174653662333339643866	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
10	9223372036854775807	2651755164	\\xff411a0931405e63084dbc8dc4ec5fff58d3	\\x	\\x2ccef403bd0b54a900000000000000000000000000000000
11	1798544783330764	4244571269	\\x7e36623333396438667e30363135313438336338373933633466636339653833	\\xff00646174653662333339643866	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
11	1798544783330764	2175841389	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9d02000000a0cb0000000000000000c200c400c4000090c40c910ff12ae610f299f70502c6	\\x2ccef403bd0b54a900000000000000000000000000000000
13	1798544783363230	2797240801	\\x7e36623333396438667e66356162306134363561613439323736316465646338	\\xff00646174653662333339643866	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
13	1798544783363230	3449501052	\\xff44ad5fb58fd3f0f05591aca795623bd385	\\xafcabc566b9508887970ae17c4cda543	\\x9602b14a6f6243616e63656c6c65644572726f72d921746865206a6f62202763616e63656c6c656427207761732063616e63656c6c656491b474656e7572652e6a6f622d63616e63656c6c6564c4209301009195a5636c617373b14a6f6243616e63656c6c65644572726f72c09080c40190
14	1798544783363230	3613803075	\\x68616e646c65722d31326433326531633864393230323634643330633438656235306163643233372f236463633131633739386232306236333735376434623435343262653334346334	\\x4cecbf48168b0e397c3e2832a5897cc6	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408ccbb77883141b19201c0909001
13	9223372036854775807	2832795552	\\xff41fdd96794905a97f90b3ea1ba1657be7e	\\x	\\x2ccef403bd0b54a900000000000000000000000000000000
13	9223372036854775807	1458470610	\\xff414da4ab0a9575c953665bba98e600c103	\\x	\\x2ccef403bd0b54a900000000000000000000000000000000
13	9223372036854775807	2688629908	\\xff41d77387b0c9c646b69fa907b3b428514c	\\x	\\x2ccef403bd0b54a900000000000000000000000000000000
13	1798544783377005	39245242	\\xff441a93f121283437c448af3dc2b6c8da13	\\xafcabc566b9508887970ae17c4cda543	\\x9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564
14	1798544783377005	2032498713	\\x68616e646c65722d31326433326531633864393230323634643330633438656235306163643233372f236566333632656461623233333637633261656532653235353732396465386564	\\x2374abcde0337f9a5bac298a50df41e1	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40892134155ff03511401c0909002
13	1798544783381915	232646809	\\xff440ebaa30997ac1814412fe6f4961c90e8	\\xafcabc566b9508887970ae17c4cda543	\\x9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107
14	1798544783381915	644746892	\\x68616e646c65722d31326433326531633864393230323634643330633438656235306163643233372f6f776e	\\xc8cbc31267fc863d69eab7817c19a4ad	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4084a1282ba3ffc1fea01c0909003
15	9223372036854775807	1317840212	\\x6a6f622d31302d30386530613561363761373866643330306464302f63616c6c	\\x916c07757992d80ae5babad3d2c0ce18	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408be5ae97e6a88aab300c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4087d66f4ffcdf8d9e001c0909001
13	1798544783390229	2183744994	\\xff44954e48b7da65ab00b0759761060b2493	\\xafcabc566b9508887970ae17c4cda543	\\x9302aa537475636b4572726f72a8666f7220676f6f64
10	9223372036854775807	3112845098	\\x6a6f622d31302d30386530613561363761373866643330306464302f636f6d6d6974	\\x79bf7ab51ccecfc7e49230a0688c04e0	\\x9300c4759301a46e6f6e659193a4656e756da09192c4619293c408062a2562b0c31081909194b362696c6c696e672d776f726b65722e6e6f7465ab576f726b65722e6e6f74658082a47465787493c408b7de657ef59bb1a000c0af6964656d706f74656e63795f6b657993c408e156dbb7cd5b034501c09090c0
15	9223372036854775807	869858393	\\x6a6f622d31302d30386530613561363761373866643330306464302d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\xff4b38acf7ea26edf8d7b539686e0f7d	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40803313d941729123601c0909002
15	9223372036854775807	3210675928	\\x6a6f622d31302d30386530613561363761373866643330306464302d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\x550f5cc54931bb16b8c7fd9931b02b33	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40805661ddf35249dea01c0909003
15	9223372036854775807	252527853	\\x6a6f622d31302d30386530613561363761373866643330306464302d37353731343963306434396139613363363262362f6f776e	\\x71eca849042d8e690625887f0e292180	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408840bf2c61dfd713a01c0909004
17	1798544783428817	3957670516	\\x7e36623333396438667e61336465643863353435393037666439386432633663	\\xff00646174653662333339643866	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
17	1798544783436487	513344011	\\x6f776e	\\xca6d856f4c0bd847552dd10e1349b4b6	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c0909002
18	1798544783442850	1345234317	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
18	1798544783455203	664069559	\\x64656c657465	\\xc5313e5e061a92445c1eae7e708c1a32	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c408bc632122ae2509a500c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
19	1798544783483310	2930767600	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
19	1798544783491430	1653351020	\\x64656c657465	\\xa456f787f794223cb513777bb1ed84c8	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c40891114179311d36ed00c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
19	1798544783518814	3302853782	\\x7e36623333396438667e37623763613833633964326333363661316530303039	\\xff00646174653662333339643866	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
18	9223372036854775807	1078630256	\\xff41fb376b09668dc7c2114c910bf2e3b20b	\\x9d03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacce763e1b1b3c200c400c412ff4f000663c456edf5d600000000000000000090c400	\\x000000000000000000000002000000000000000000000000
19	9223372036854775807	18024047	\\xff41d05e179cf63b2b4743e3a8cfa9315987	\\x9d03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacce763e8ac5fc200c400c412ff4f000663c456ee7c0300000000000000010090c400	\\x000000000000000000000002000000000000000000000000
22	1798544788892489	3944389010	\\x3936323032616535613161323538623232643861373239363633653237613861	\\xa26d9c9c318f67761526b176b8e9920c	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408f85de6ede8b5c33401c09090c0
22	9223372036854775807	3588621189	\\xff41e080d0a8736118fa3de144ba2119720f	\\x9d03030003bc706f7374706f6e65643a206974206c6f73742033206d656d62657273cb41dacce768cd0fcfc300c400c40cff4a0bc6b419a1cb0144ba760090c400	\\x000000000000000000000000000000031f11022cde445aab
36	1798544803282391	763808351	\\x7e36623333396461337e63643764373238326462396638386539336431316332	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
40	1798544803283850	4092853663	\\x7e36623333396461337e64333931336461623835343838336438623866393231	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
36	1798544803285317	235813395	\\x7e36623333396461337e31613063396537636432366362643063353234383063	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
36	1798544803287340	4074836536	\\x7e36623333396461337e35363763633139363238316533363330346634313633	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
40	1798544803288779	4120508556	\\x7e36623333396461337e39616264613834666638613739363139366532376134	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
36	1798544803290133	1356678465	\\x7e36623333396461337e66633931623064306636616632303462663135623961	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
36	1798544803291462	3831768892	\\x7e36623333396461337e64646262333830333931326166656333333237663335	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
40	1798544803294110	546967303	\\x7e36623333396461337e65666431636138626164383536643931383438336134	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
40	1798544803296917	3808670426	\\x7e36623333396461337e38643237356532643634393336653263643162643336	\\xff00646174653662333339646133	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d7368656c662e636c656172a0808091af6964656d706f74656e63795f6b657990c0
40	1798544803298509	1209075725	\\x7e36623333396461337e39316265383330323338356230306530376264363235	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
42	1798544803326776	1742209357	\\x7e36623333396461337e65326331396438666463313734373361376335323030	\\xff00646174653662333339646133	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
42	1798544803331637	3666765562	\\x7e36623333396461337e31623434646236336330316264623535613462376231	\\xff00646174653662333339646133	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
42	1798544803340507	4169131487	\\x7e36623333396461337e31333831393864613036663533643264353631646661	\\xff00646174653662333339646133	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
42	1798544803342215	1119608935	\\x7e36623333396461337e39323232343036626166366437323138316238313031	\\xff00646174653662333339646133	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
42	1798544803343739	2499102941	\\x7e36623333396461337e33613361333438356532393563303431336435323065	\\xff00646174653662333339646133	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
42	1798544803345228	3453294455	\\x7e36623333396461337e38323863633737633031666663373235386465373831	\\xff00646174653662333339646133	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
42	1798544803346533	3144219562	\\x7e36623333396461337e33653066333536386234383634643230316438383161	\\xff00646174653662333339646133	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
23	9223372036854775807	2885778981	\\x6a6f622d32322d30626336623431396131636230313434626137362f6e6f7465	\\xc662e104c181fb98c44dde3fb77ae879	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c40859ef0dd555c2cf1c00c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c408478d4f82034904fc01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
25	1798544794133207	3579145515	\\x6433343661326138623363313466336239373133313931663230393630653535	\\xa527862fa6ebfef24711d98c59bea6b5	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408c035ac712002b04501c09090c0
26	1798544798550707	455549330	\\x6130616562313138393432303339646539323136343934363031666638313133	\\x54c0fdffa535ed126ecde8176d8e509b	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c40858fa004b9a49d24101c09090c0
27	1798544803147627	145060017	\\x6631333433613836306237333035663165663230633634376666666236356637	\\x55584d5e29c3528313edbe925ecba453	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408ca7ce31afd3beede01c09090c0
28	1798544803161896	4052832208	\\x7e36623333396461337e66353634396532393963633236316566386364386663	\\xff00646174653662333339646133	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
29	1798544803183847	3478337470	\\x7e36623333396461337e30383266653064323539616237353433633130396162	\\xff00646174653662333339646133	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
29	9223372036854775807	3841927878	\\xff41d437453847f4149b11a13d2258da0e93	\\x	\\xb17054d0e2fdafa800000000000000000000000000000000
22	9223372036854775807	639752569	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
25	9223372036854775807	3786333031	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
26	9223372036854775807	2066030650	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
25	9223372036854775807	1606235125	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9d03020002bc706f7374706f6e65643a206974206c6f73742032206d656d62657273cb41dacce768cd1b4ac300c400c40872656d696e6465720090c40c94086c9060d3e62a3b3501de	\\x000000000000000000000000000000021f11022cde445aab
26	9223372036854775807	477446109	\\xff4159ac3c0933f7bd7c324ba1f6b1a9d88b	\\x9d04010001d9824d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f6a6f62273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dacce768cd24bac200c400c40cff4ac3658ddd4ea989c0d3cf0090c400	\\x000000000000000000000000000000011f11022cde445aab
26	9223372036854775807	3056546013	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9d04010001d9864d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f636f6d6d616e64273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dacce768cd2863c200c400c40872656d696e6465720090c40c2b391c86a0f60b8ce10b5c46	\\x000000000000000000000000000000011f11022cde445aab
42	1798544803347944	2166397887	\\x7e36623333396461337e33656136623938373964306239333834376435646235	\\xff00646174653662333339646133	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
42	1798544803349176	1837463807	\\x7e36623333396461337e62396238623130653963663237653735656134353332	\\xff00646174653662333339646133	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
31	1798544803220286	2355261091	\\x7e36623333396461337e32343461326163306438643563613531373363626438	\\xff00646174653662333339646133	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
32	9223372036854775807	2604195067	\\x6a6f622d32392d66363766356265663337633333383837626135352f6e6f7465	\\xbf9159c1ea27a3000c0069c8a765793c	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408b1ea5c5e3bf8d87200c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c408ab242bfdf83b481c01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
35	1798544803232533	3646500786	\\x7e36623333396461337e37613961383230363039613337393530626161663635	\\xff00646174653662333339646133	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
31	9223372036854775807	913300475	\\xff4109503468f37de16f3c3706b62ced5cff	\\x9d03020200b5537475636b4572726f723a20617474656d70742032cb41dacce768ce8e5dc200c400c40cff4ad5be82b3ab20d24909820090c400	\\x000000000000000000000002000000000000000000000000
36	1798544803254635	882133089	\\x7e36623333396461337e38323732326231336164323062313931363436353031	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
36	1798544803259393	558864288	\\x7e36623333396461337e35313531373936313033346131356665323761376537	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
35	9223372036854775807	1879153111	\\xff4115bd2312bb3b2e9810f96502fa1cd1ca	\\x9d03020200b5537475636b4572726f723a20617474656d70742032cb41dacce768cf5311c200c400c40cff4a20575222947c28125a1f0090c400	\\x000000000000000000000002000000000000000000000000
40	1798544803267718	3436860991	\\x7e36623333396461337e63636633313731376663383063323765353932633364	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
36	1798544803270643	584972129	\\x7e36623333396461337e39353134643964336264386662663465623934393361	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
36	1798544803272618	825127937	\\x7e36623333396461337e37623034353764643231633432623761316635353736	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
40	1798544803274293	3564763678	\\x7e36623333396461337e36316261656366626534636632336365326338653966	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
36	1798544803275971	3095544446	\\x7e36623333396461337e39333335663039666138323932373765613765326332	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
36	1798544803277583	2441912962	\\x7e36623333396461337e64323435623335653763316564663031613161646362	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
40	1798544803279338	2420586997	\\x7e36623333396461337e31396434643265383261613739666666383561623633	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
36	1798544803280973	2962188967	\\x7e36623333396461337e66376562643730336465306564613461393631356433	\\xff00646174653662333339646133	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
42	1798544803350533	1651902748	\\x7e36623333396461337e36633465343239376261313764613732643264366430	\\xff00646174653662333339646133	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
46	1798544803357015	1042623038	\\x6f776e	\\xd3a1dce3a838ce7cf87fcd90672c116a	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
46	1798544803360723	2831992833	\\x37	\\xd3a63dbed8d5e591d7cb17a2a5d247e8	\\x9300c4579301a3696e749193a4656e756da09192c4449293c408062a2562b0c31081909194b163616c6c732d636c65726b2e6f72646572ab436c65726b2e6f726465728081a66e756d62657293c4082fd45850d21b119800c0909002
47	1798544803367251	1967542749	\\x7e36623333396461337e38356338643531346662353361306633343436363438	\\xff00646174653662333339646133	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
47	9223372036854775807	1299354874	\\xff4114f376440304f455284609cf6387ed1f	\\x	\\xb17054d0e2fdafa800000000000000000000000000000000
47	1798544803370599	694430248	\\xff4463443d1cdd40407072edfe1cb80625bc	\\x8e873563cd1064a5e027c0f4c8d00f78	\\x9300c4079301a3616e799001
47	1798544803370599	1769657985	\\x7e36623333396461337e36363464363862643739636131383738376464383061	\\xff00646174653662333339646133	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
47	9223372036854775807	3705035554	\\xff416054f31dda61300b51ca3423484a9f7c	\\x	\\xb17054d0e2fdafa800000000000000000000000000000000
47	1798544803373408	1793674825	\\x7e36623333396461337e34363237626462323732353132316564663461373766	\\xff00646174653662333339646133	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799002
47	1798544803374747	4202661436	\\x7e36623333396461337e35623336326263613732636265386635323061633739	\\xff00646174653662333339646133	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799003
28	9223372036854775807	2434920017	\\xff4180706c8f5e4acde770fae50a97918ea0	\\x9d03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacce768d4ea0fc200c400c412ff4f000663c4581acf4800000000000000010090c400	\\x000000000000000000000002000000000000000000000000
61	9223372036854775807	3036574509	\\xff52307dcd904e57623bd2eca7c98c245d56	\\xbfd4bcec93d2d7d202eeb8ba8408c6f8	\\x9702aa53686f72744572726f72a96d697373696e673d3591aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c402910581ab66696e6765727072696e74c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c408570ea0e1073d7ea900c0a36b657993c4085943a97eb7aa3f5d01c0a963616e5f737469636b93c4088cf14439d39ff01202c090
62	9223372036854775807	2783175688	\\xff410186b2f895ff515c4e81ad01de4afe3b	\\x	\\xcfb3bf467d023c9900000000000000000000000000000000
61	9223372036854775807	1965277763	\\x6a6f622d36302d66326539323631343336626462663361373632312f637265646974	\\x0548bee3f5df9f77497a8f2b74e4c631	\\x9300c46e9301a3696e749193a4656e756da09192c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c4084726fa77309377ce00c0a36b657993c4083aee2ac2a55089b701c0a963616e5f737469636b93c4088cf14439d39ff01202c0909014
60	9223372036854775807	1420500189	\\xff41847c85904de50cc17e9b0f59668e5cfd	\\x9d02000000a0cb0000000000000000c200c400c4000091ce6b534d2ac400	\\xcfb3bf467d023c9900000000000000000000000000000000
63	9223372036854775807	3614819736	\\xff41bd927e2907dbe274b07f1cb0e8e6e86b	\\x	\\xcfb3bf467d023c9900000000000000000000000000000000
63	9223372036854775807	2591875481	\\xff41c249879411711a1106eff1f626dea5a3	\\x9d03030300ac537475636b4572726f723a20cb41dacce76dbbba41c200c400c40cff459f0db906b42e6689ad630090c400	\\x000000000000000000000003000000000000000000000000
66	9223372036854775807	4237458196	\\xff416c6d1140e8358ba69caf0a853fd4c448	\\x9d03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacce76dc3ed76c200c400c412ff4f000663c45948b8e100000000000000010090c400	\\x000000000000000000000003000000000000000000000000
69	9223372036854775807	2845957599	\\xff41e080e01b7174fc4baca334b59ac20cb9	\\x9d03030300ac537475636b4572726f723a20cb41dacce76dbdf252c200c400c412ff55000663c4594901fa00000000000000060090c400	\\x000000000000000000000003000000000000000000000000
62	9223372036854775807	1549220286	\\xff414f8b28f53b02eb4f87b20b8f22dd4b8b	\\x9d03030300ac537475636b4572726f723a20cb41dacce76dbb0703c200c400c40cff451b0b4c899796f8780c6a0090c400	\\x000000000000000000000003000000000000000000000000
65	9223372036854775807	2648237809	\\xff418d4bc4625667ea9810c1024e1f76657b	\\x9d03030300ac537475636b4572726f723a20cb41dacce76dbc05ecc200c400c40cff45e57c1d3cb6a7349bb6ba0090c400	\\x000000000000000000000003000000000000000000000000
66	9223372036854775807	2574652618	\\xff412a8927c7cdbd59baad49e31f583318ff	\\x9d03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacce76dbd3fcdc200c400c412ff4f000663c45948b8e100000000000000040090c400	\\x000000000000000000000003000000000000000000000000
\.

COPY stored_work.tenure_journal_reminders (stream, type, due_us, shard, kind, checksum, key, data) FROM stdin;
2	8151244448388726469	11798544774850427	3026895981	6560205910321110625	80458876	\\x72656d696e64	\\x92929101c0c0
5	8151244448388726469	11798544774903005	607552817	6560205910321110625	779653852	\\x72656d696e64	\\x92929102c0c0
5	8151244448388726469	1798544774930613	607552817	1095758099769593153	3332056750	\\xff4a81a9f0a4d2c203432f56	\\x93c4056175646974a57374657073c40190
8	8151244448388726469	11798544780808869	1810056261	7842023678847861194	1476535187	\\x72656d696e64	\\x929291ccfac0c0
8	8151244448388726469	1798544780890072	1810056261	1095758099769593153	638233773	\\xff4a474cd3fd3b363cc98a01	\\x93c4056175646974a57374657073c40190
9	8151244448388726469	11798544783178456	1865031573	7842023678847861194	829423658	\\x72656d696e64	\\x929291cd01c2c0c0
10	1653097064859489166	1798544783315668	874646130	8901761643061985061	18417771	\\xff4a08e0a5a67a78fd300dd0	\\x93c4036a6f62a57374657073c40190
11	1653097064859489166	1798544783330764	2476152269	8154473444426291855	849141604	\\x72656d696e646572	\\x9291c0c0
18	6118991916730684039	1798544783455203	3985764393	418704556070313640	3880932765	\\xff4f000663c456edf5d60000000000000000	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a6657261736564c3c0
19	6118991916730684039	1798544783491430	3277656554	418704556070313640	1290454202	\\xff4f000663c456ee7c030000000000000001	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a67265626f726ec3c0
26	6060878076564989852	1798544798550707	3377693930	6579086379260840403	2155104295	\\x72656d696e646572	\\x9292a872656d696e646572c0c0
26	6060878076564989852	1798544798550707	3377693930	4871803520124507900	1648659021	\\xff4ac3658ddd4ea989c0d3cf	\\x92c4036a6f62c40591a36a6f62
27	6060878076564989852	11798544803147053	1838332372	5590617651790846972	3238655391	\\x6f6e6365	\\x9293a46f6e6365dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000c0c0
27	6060878076564989852	11798544803147225	1838332372	5590617651790846972	1542011289	\\x6576657279	\\x9293a56576657279c0c0cb4202a05f20000000
27	6060878076564989852	7273794600043437	1838332372	5590617651790846972	309798451	\\x6174	\\x9393a26174c0c0c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
28	6060878076564989852	1798544803161896	1793578352	658315379051997561	2873587075	\\xff4f000663c4581acf480000000000000001	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049302c3c0
28	6060878076564989852	1798544803161896	1793578352	658315379051997561	1347037203	\\xff4f000663c4581acf480000000000000002	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c40493f7c2c0
28	6060878076564989852	1798544803161896	1793578352	658315379051997561	1090307377	\\xff4f000663c4581acf480000000000000003	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049303c2c0
29	6060878076564989852	1798544803183847	4225294584	3351024469965786782	2657544793	\\xff4af67f5bef37c33887ba55	\\x92c4036a6f62c4b792a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
22	6060878076564989852	1798544923217642	932159352	3351024469965786782	2186379409	\\xff4a0bc6b419a1cb0144ba76	\\x92c4036a6f62c4c192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
25	6060878076564989852	1798544923217653	3425824623	8867117226753139868	996282681	\\x72656d696e646572	\\x9291c0c0
31	6060878076564989852	1798548255850437	1021207972	535814105853063469	1711246887	\\xff4ad5be82b3ab20d2490982	\\x92c4036a6f62c40991a76661696c696e67
35	6060878076564989852	1798547982080650	4049942361	535814105853063469	634332732	\\xff4a20575222947c28125a1f	\\x92c4036a6f62c40791a57370656e74
47	6060878076564989852	1798544803370599	2147319651	5440407918557450640	3325244619	\\xff4a4b8590c3a921bd6d1430	\\x92c4057175657565c40991a772756e6e696e67
47	6060878076564989852	101798544803374667	2147319651	3605212118407868245	2564506724	\\xff516fbe06ea66eed19832dcd77e58aa454d	\\x94c40571756575650002ccad
59	9020087166027186593	7273794600000655	826006670	761621084834637549	2657151140	\\x6174	\\x9391a26174c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
59	9020087166027186593	1798765200000563	826006670	761621084834637549	3974045749	\\x63726f6e	\\x9391a463726f6ec094cb41dacdbea4000000ad4575726f70652f4265726c696ea930203220312031202acb40ac200000000000
60	9020087166027186593	1798544822910404	30596567	5792679049030117067	2137064984	\\xff4af2e9261436bdbf3a7621	\\x92c40473616761c40691a473616761
62	9020087166027186593	1798544822924015	271442091	5405052230813970533	2753146455	\\xff451b0b4c899796f8780c6a	\\x94c404646f6e65a4646f6e65c4759401c45d9301009295a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728093a4656e756da876657273696f6e739192c41e9194a54e6f746564b3746865207374617465206f66204f666669636501c29091a4646f6e65ad617263686976652e6e6f746564c40691a4646f6e65
63	9020087166027186593	1798544822936269	2659951479	5405052230813970533	2301781884	\\xff459f0db906b42e6689ad63	\\x94c4066661696c6564a66661696c6564c44f9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107c40891a66661696c6564
65	9020087166027186593	1798544822939144	4193647559	5405052230813970533	4077372398	\\xff45e57c1d3cb6a7349bb6ba	\\x94c40963616e63656c6c6564a963616e63656c6c6564c40c9300c4079301a3616e7990c0c40b91a963616e63656c6c6564
66	9020087166027186593	1798544822945078	1793578352	2407811713343587113	2952338439	\\xff4f000663c45948b8e10000000000000001	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049302c0c3
66	9020087166027186593	1798544822947657	1793578352	2407811713343587113	1352018533	\\xff4f000663c45948b8e10000000000000002	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049303c0c2
66	9020087166027186593	1798544822952621	1793578352	2407811713343587113	871470636	\\xff4f000663c45948b8e10000000000000004	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049302c0c3
66	9020087166027186593	1798544822956178	1793578352	2407811713343587113	373619095	\\xff4f000663c45948b8e10000000000000005	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049303c0c2
69	9020087166027186593	1798544822966243	4040408700	2407811713343587113	588383772	\\xff55000663c4594901fa0000000000000006	\\x93b42f7368617264696e672f74696c6c2f656d707479c44f9602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109c40493f7c0c2
71	9020087166027186593	1798544824971916	2824319936	2407811713343587113	4022531000	\\xff4f000663c45967a55d0000000000000007	\\x93b32f7368617264696e672f74696c6c2f6f6e63659304c0c2c4049308c0c2
\.

COPY stored_work.tenure_journal_snapshots (stream, seq, checksum, shape, data) FROM stdin;
53	3	1861956672	\\x72657461696e6564	\\x92c4669301009395a5636c617373b04368616e6765645b416d6f756e74735dc09192a57374617465018095a5636c617373a7416d6f756e7473c09192a7616d6f756e747392a46c697374a3696e748093a4656e756da09192c40e919301a7616d6f756e7473c4019090c406919193010203
\.

COPY stored_work.tenure_journal_streams (id, type, epoch, version, seq, erased, erased_by, entity_id) FROM stdin;
4	1328490200656867984	1798544780892209	2	2	0	0	\\x6d61702f656e7469746965732f62696c6c696e672d74656e616e74
2	8151244448388726469	1798544774783497	2	1	0	0	\\x646f726d616e74
5	8151244448388726469	1798544780783059	9	2	0	0	\\x6d69677261746564
10	1653097064859489166	1798544783261709	9	2	0	0	\\x7374657073
7	1328490200656867984	1798544781179303	5	5	0	0	\\x70726f6a656374696f6e2f7461626c652e62696c6c696e675f74656e616e7473
9	8151244448388726469	1798544783170946	2	1	0	0	\\x6c617465
1	4281495794064714820	1798544780664543	1	0	0	0	\\x
6	8151244448388726469	1798544783261709	4	2	2	0	\\x657261736564
3	1328490200656867984	1798544780857561	2	2	0	0	\\x656e7469746965732f62696c6c696e672d74656e616e74
8	8151244448388726469	1798544780691731	5	1	0	0	\\x6e6577
12	1328490200656867984	1798544783323265	1	1	0	0	\\x656e7469746965732f62696c6c696e672d776f726b6572
11	1653097064859489166	1798544783318837	1	1	0	0	\\x68616e646c6572
21	5180975036218959721	1798544804139635	1	1	0	0	\\x
18	6118991916730684039	1798544783473667	6	1	1	0	\\x657261736564
19	6118991916730684039	1798544783496218	7	2	1	0	\\x7265626f726e
20	6118991916730684039	1798544784999108	0	0	0	0	\\x68656972
14	6118991916730684039	1798544783341102	3	3	0	0	\\x68616e646c6572
16	1328490200656867984	1798544783378780	1	1	0	0	\\x656e7469746965732f62696c6c696e672d6e6f7465626f6f6b
13	1653097064859489166	1798544783341102	4	1	0	0	\\x726573756c7473
15	6118991916730684039	1798544783370858	4	4	0	0	\\x7374657073
23	6060878076564989852	1798544798594035	1	1	0	0	\\x7769746e657373206f6620706f7374706f6e65642d6a6f62
17	6118991916730684039	1798544783424414	2	2	0	0	\\x6461746564
31	6060878076564989852	1798544803204036	4	1	0	0	\\x6661696c696e67
24	1328490200656867984	1798544788923283	1	1	0	0	\\x656e7469746965732f63616c6c732d636c65726b
30	1328490200656867984	1798544803200561	1	1	0	0	\\x73696e676c65746f6e2f63616c6c732d6c6564676572
22	6060878076564989852	1798544803138742	10	1	0	0	\\x706f7374706f6e65642d6a6f62
25	6060878076564989852	1798544803138742	7	1	0	0	\\x706f7374706f6e65642d72656d696e646572
26	6060878076564989852	1798544803138742	4	1	0	0	\\x7061726b6564
27	6060878076564989852	1798544803060556	1	1	0	0	\\x72656d696e64657273
32	6060878076564989852	1798544803204036	1	1	0	0	\\x7769746e657373206f66206a6f62
37	6291244048524675155	1798544803253808	0	0	0	0	\\x6661696c696e67
33	6291244048524675155	1798544803220797	0	0	0	0	\\x706f7374706f6e65642d6a6f62
34	6291244048524675155	1798544803220797	0	0	0	0	\\x706f7374706f6e65642d72656d696e646572
35	6060878076564989852	1798544803229631	4	1	0	0	\\x7370656e74
29	6060878076564989852	1798544803172555	1	1	0	0	\\x6a6f62
38	1328490200656867984	1798544803260098	1	1	0	0	\\x656e7469746965732f63616c6c732d7368656c66
36	3462698540054181922	1798544803242607	12	1	0	0	\\x66756c6c
39	1328490200656867984	1798544803263472	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d7368656c66
28	6060878076564989852	1798544803155784	5	1	0	0	\\x6f7574626f78
47	6060878076564989852	1798544803363655	4	2	0	0	\\x7175657565
41	6291244048524675155	1798544803264826	0	0	0	0	\\x7370656e74
49	5921205386598708629	1798544805629402	3	2	0	0	\\x
61	7219476626195983703	1798544822915381	2	1	0	0	\\x73616761
40	3462698540054181922	1798544803264826	8	1	0	0	\\x636c6561726564
60	9020087166027186593	1798544822908644	2	1	0	0	\\x73616761
56	1328490200656867984	1798544820814786	2	2	0	0	\\x70726f6a656374696f6e2f706c61696e
51	1328490200656867984	1798544805701872	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e706c61696e
52	1328490200656867984	1798544820815743	2	2	0	0	\\x70726f6a656374696f6e2f73746f726564
43	1328490200656867984	1798544803332117	1	1	0	0	\\x656e7469746965732f63616c6c732d6469617279
44	1328490200656867984	1798544803333954	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d6469617279
45	1328490200656867984	1798544803335567	1	1	0	0	\\x666565642f6e6577732f656e7469746965732f63616c6c732d6469617279
50	7678830328460105303	1798544805629402	1	0	0	0	\\x
53	3662140319945989431	1798544805745392	5	5	0	0	\\x6d
48	5329749118707119097	1798544824174923	1	1	0	0	\\x
42	1465777953338461795	1798544803310526	10	6	0	0	\\x64
46	6060878076564989852	1798544803353906	2	2	0	0	\\x7265636569707473
55	3662140319945989431	1798544822850065	1	1	1	1798544822810862	\\x676f6e65
57	9020087166027186593	1798544822894816	1	1	0	0	\\x7374617465
54	1328490200656867984	1798544805765504	2	2	0	0	\\x656e7469746965732f6d65746572
58	1328490200656867984	1798544822902036	1	1	0	0	\\x656e7469746965732f6f6666696365
59	9020087166027186593	1798544822904027	1	0	0	0	\\x7363686564756c6573
63	9020087166027186593	1798544825797407	6	0	0	0	\\x6661696c6564
66	9020087166027186593	1798544822941921	16	0	0	0	\\x6f7574626f78
69	9020087166027186593	1798544825972031	8	0	0	0	\\x72656675736564
64	1328490200656867984	1798544822930187	1	1	0	0	\\x656e7469746965732f74696c6c
74	8499593708331218226	1798544825991918	0	0	0	0	\\x66656564
75	1328490200656867984	1798544826001241	1	1	0	0	\\x666565642f6e6f7465732f656e7469746965732f6f6666696365
73	9020087166027186593	1798544825988242	6	0	0	0	\\x66656564
62	9020087166027186593	1798544826051020	6	0	0	0	\\x646f6e65
71	9020087166027186593	1798544824968541	1	0	0	0	\\x726570656174
68	1328490200656867984	1798544822958425	1	1	0	0	\\x73696e676c65746f6e2f7661756c74
72	7219476626195983703	1798544824978911	1	1	0	0	\\x6f6e6365
70	7219476626195983703	1798544822963697	1	0	0	0	\\x656d707479
67	7219476626195983703	1798544825742594	1	1	0	0	\\x7061796565
65	9020087166027186593	1798544824066783	5	0	0	0	\\x63616e63656c6c6564
\.

COPY stored_work.tenure_journal_sweeps (type, floor, garbage, at_us, horizon, reached, newest, kept, held, supersedes) FROM stdin;
8151244448388726469	0	0	1798544822825029	3	1798544822821389	1798544822821389	4	0	t
1653097064859489166	0	0	1798544822832227	1798544822830430	1798544822830430	1798544822830430	3	0	t
6118991916730684039	0	0	1798544822835776	1798544822834025	1798544822834025	1798544822834025	4	0	t
1465777953338461795	0	0	1798544822838698	1798544822837637	1798544822837637	1798544822837637	1	0	t
6060878076564989852	0	0	1798544822840753	1798544822839774	1798544822839774	1798544822839774	12	0	t
5921205386598708629	0	0	1798544822842803	1798544822841965	1798544822841965	1798544822841965	1	0	t
3662140319945989431	1798544805759355	0	1798544822844549	1798544805759357	1798544805759360	1798544805759360	3	0	f
\.

COPY stored_work.tenure_journal_types (id, cluster, type_name, "position") FROM stdin;
4281495794064714820	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473	0
1328490200656867984	\\x636f6d706174	\\x	0
5180975036218959721	\\x636f6d706174	\\x63616c6c732d6c6564676572	0
6291244048524675155	\\x636f6d706174	\\x6661696c696e672f63616c6c732d636c65726b	0
3462698540054181922	\\x636f6d706174	\\x63616c6c732d7368656c66	0
5329749118707119097	\\x636f6d706174	\\x7661756c74	0
7678830328460105303	\\x636f6d706174	\\x70726f6a656374696f6e2e73746f726564	0
8151244448388726469	\\x636f6d706174	\\x62696c6c696e672d74656e616e74	1798544822821389
1653097064859489166	\\x636f6d706174	\\x62696c6c696e672d776f726b6572	1798544822830430
6118991916730684039	\\x636f6d706174	\\x62696c6c696e672d6e6f7465626f6f6b	1798544822834025
1465777953338461795	\\x636f6d706174	\\x63616c6c732d6469617279	1798544822837637
6060878076564989852	\\x636f6d706174	\\x63616c6c732d636c65726b	1798544822839774
5921205386598708629	\\x636f6d706174	\\x70726f6a656374696f6e2e706c61696e	1798544822841965
3662140319945989431	\\x636f6d706174	\\x6d65746572	1798544805759360
9020087166027186593	\\x636f6d706174	\\x6f6666696365	0
7219476626195983703	\\x636f6d706174	\\x74696c6c	0
8499593708331218226	\\x636f6d706174	\\x70726573656e63652f6f6666696365	0
\.

COPY stored_work.tenure_journal_values (stream, checksum, key, data) FROM stdin;
2	3924043964	\\x4d6b726567697374657265640000	\\x79537f1d443388c09101
2	1951581807	\\x4d7a	\\x95000118cf000663c45669e20901
2	772746946	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	2690104638	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	3655137465	\\x5381a9f0a4d2c203432f56fffffffe	\\x94a472656164c4649303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102ce6b339d8601
1	2932056985	\\x47	\\x74f474871d07e38322d5e79b0b115c24
8	435042421	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccfa03
8	2785097090	\\x4d7a	\\x9500011acf000663c456c4091301
8	958427161	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
8	1741757795	\\x53474cd3fd3b363cc98a01fffffffe	\\x94a472656164c4659303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccface6b339d8c01
5	3082653464	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccc803
5	1112497142	\\x4d7a	\\x9506011a0000
5	1367188176	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
9	3081968881	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92cd01c203
9	498176503	\\x4d7a	\\x9500011bcf000663c456e9dd8201
9	1835975315	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
72	415747174	\\x4969873922847cb8eb8b0fe921dd53eeab	\\x000663c45967a55d0000000000000007
36	4163966220	\\x4d6b00000000000000000000000000000000000000000000000000000000	\\x3582da7d85d3eca69192af617263686976652e73616d706c6564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
10	1987260477	\\x5308e0a5a67a78fd300dd0fffffffe	\\x94a9616e6e6f7461746564c502cd9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564ce6b339d8f01
10	1286342589	\\x5308e0a5a67a78fd300dd0fffffffd	\\x94a76279206e616d65c4469401c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a76279206e616d65ad617263686976652e6e6f746564ce6b339d8f02
10	1176476334	\\x5308e0a5a67a78fd300dd0fffffffc	\\x94a772656675736564c44f9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107ce6b339d8f03
10	2031085239	\\x5308e0a5a67a78fd300dd0fffffffb	\\x94a463616c6cc4109205c40c9300c4079301a3616e799001ce6b339d8f04
10	258601477	\\x5308e0a5a67a78fd300dd0fffffffa	\\x94c41030772fbf0c7aed5ebddde1348340c14fc40c9300c4079301a3616e7990c0ce6b339d8f04
10	1965545156	\\x5308e0a5a67a78fd300dd0fffffff9	\\x94a6636f6d6d6974c4109205c40c9300c4079301a3616e7990c0ce6b339d8f05
10	3333387398	\\x5308e0a5a67a78fd300dd0fffffff8	\\x94b4756e66696e697368656420e2869220696e6e6572c40c9300c4079301a3616e799005ce6b339d8f06
21	1366177186	\\x496ed7a70b0952b09c3baab8a752576e64	\\x000663c4581acf480000000000000000
36	520904172	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
36	2624745386	\\x4d6b6100ffc3a90000ffffffffffffffff7a0000ffffffffffffffffffffffffffffffff	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a46c617374
42	88780535	\\x4d6b8000000000000002	\\xa13405ae9c53991491a162
40	1184654059	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
36	2924836205	\\x4d6b610000800000000000000aff000000000000000000000000000000000003	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374656e
73	1002109741	\\x466e6f746573006e616e6e	\\x
42	2335466475	\\x466e65777300690000000000000003	\\x000663c4581d2bbe000663c4581d2bbe93a0c4079301a373747290a163
36	2579344927	\\x4d6b610000800000000000000200ff000000000000000000000000000000000002	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374776f
36	2372044909	\\x4d7a	\\x950005cd01eb0000
36	3629712009	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
42	4259182464	\\x4d6b8000000000000003	\\xa13405ae9c53991491a163
42	2876584333	\\x466e65777300690000000000000004	\\x000663c4581d2bbe000663c4581d2bbe93a0c4079301a373747290a164
40	697130558	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
40	4037699339	\\x4d7a	\\x950001440000
42	1160505718	\\x4d6b8000000000000001	\\xa13405ae9c53991491a161
42	2198292195	\\x4d66a13405ae9c539914	\\x9391a3696e74c2c4269301009195a5636c617373ac4368616e6765645b7374725dc09192a57374617465a373747280
42	1330459245	\\x4d6b8000000000000004	\\xa13405ae9c53991491a164
73	2790512684	\\x466e6f74657300690000000000000004	\\x000663c459773492000663c45977349293ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a164
42	1322133425	\\x466e65777300690000000000000005	\\x000663c4581d2bbe000663c4581d2bbe93a0c4079301a373747290a165
42	1949809935	\\x23466e657773	\\x0000000000000005000663c4581d2bbe
42	117643416	\\x4d6b8000000000000005	\\xa13405ae9c53991491a165
42	741766975	\\x4d7a	\\x950005690000
47	3481268399	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000000	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40791a57468697264
47	3419035786	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000001	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40891a6666f75727468
49	991081204	\\x47	\\x06c5f2e8159f34133247c01d6a69711d
50	2213441267	\\x47	\\xed706f5c5315e23313ec7530c3f25ef3
67	2954509482	\\x49e3693a465d8d3b7697aae2fdf61b6655	\\x000663c45948b8e10000000000000000
48	1546980164	\\x49b66193c8d0ce7d76a55907d8928078ea	\\x000663c45948b8e10000000000000003
70	535395482	\\x4935c8a76207a28e62c5217dd856a57f42	\\x000663c4594901fa00000000000000069602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109
73	3581557864	\\x466e6f74657300690000000000000003	\\x000663c459773492000663c45977349293ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a163
73	68268419	\\x466e6f74657300690000000000000005	\\x000663c459773492000663c45977349293ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a165
73	531268991	\\x23466e6f746573	\\x0000000000000005000663c459773492
\.

COPY stored_work.tenure_projections (cluster, name, origin, "position") FROM stdin;
compat	table.billing_tenants	billing-tenant in journal 01c7b05996994e9d8aaf2c5ce7b02bbf	1798544780928954
compat	stored	meter in journal 01c7b05996994e9d8aaf2c5ce7b02bbf	1798544805759357
\.

COPY stored_work.tenure_projections_marks (cluster, name, entity_id, form, log, changes, has_moved) FROM stdin;
compat	table.billing_tenants	\\x6e6577	4397c6697669d1cc	1798544780691731	1	f
compat	table.billing_tenants	\\x6d69677261746564	4397c6697669d1cc	0	9	f
compat	table.billing_tenants	\\x646f726d616e74	4397c6697669d1cc/3228786279764939945	1798544774783497	1	f
compat	table.billing_tenants	\\x657261736564	4397c6697669d1cc/3228786279764939945	1798544774912175	1	f
\.

SELECT pg_catalog.setval('stored_work.tenure_journal_batches_id_seq', 87, true);

SELECT pg_catalog.setval('stored_work.tenure_journal_streams_id_seq', 75, true);

ALTER TABLE ONLY stored_work.billing_tenants_map
    ADD CONSTRAINT billing_tenants_map_pkey PRIMARY KEY (id, key);

ALTER TABLE ONLY stored_work.billing_tenants
    ADD CONSTRAINT billing_tenants_pkey PRIMARY KEY (id);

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
