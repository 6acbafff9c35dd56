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
1328490200656867984	0	10	1	{7}	{2}	{2}
1328490200656867984	0	11	1	{3}	{3}	{3}
1328490200656867984	0	12	1	{4}	{2}	{2}
1328490200656867984	0	14	1	{3}	{4}	{4}
8151244448388726469	1798801200492511	9	1	{9}	{1}	{1}
8151244448388726469	1798801200492512	13	1	{5}	{2}	{2}
1328490200656867984	0	15	1	{7}	{3}	{3}
1328490200656867984	0	16	1	{7}	{4}	{4}
1328490200656867984	0	17	1	{7}	{5}	{5}
1328490200656867984	0	22	1	{13}	{1}	{1}
1328490200656867984	0	28	1	{18}	{1}	{1}
1328490200656867984	0	39	1	{24}	{1}	{1}
1328490200656867984	0	40	1	{25}	{1}	{1}
1328490200656867984	0	41	1	{26}	{1}	{1}
1328490200656867984	0	42	1	{24}	{2}	{2}
1328490200656867984	0	43	1	{24}	{3}	{3}
1328490200656867984	0	44	1	{27}	{1}	{1}
1328490200656867984	0	45	1	{28}	{1}	{1}
1328490200656867984	0	49	1	{30}	{1}	{1}
8151244448388726469	1798801319846611	18	1	{10}	{1}	{1}
1653097064859489166	1798801319875263	21	1	{12}	{1}	{1}
1653097064859489166	1798801319875264	23	1	{14}	{1}	{1}
1653097064859489166	1798801319875265	27	1	{11}	{2}	{2}
6118991916730684039	1798801319884400	26	1	{15}	{3}	{3}
960225137990675555	1798801319889001	46	1	{23}	{3}	{3}
1882804658230494396	1798801319897073	48	1	{29}	{2}	{2}
1882804658230494396	1798801319897074	50	1	{31}	{1}	{1}
1328490200656867984	0	59	1	{42}	{1}	{1}
1328490200656867984	0	60	1	{26}	{2}	{2}
1328490200656867984	0	61	1	{42}	{2}	{2}
1328490200656867984	0	62	1	{43}	{1}	{1}
1328490200656867984	0	70	1	{47}	{1}	{1}
804696994614097809	0	71	1	{48}	{1}	{1}
1328490200656867984	0	72	1	{49}	{1}	{1}
804696994614097809	0	74	1	{50}	{1}	{1}
1328490200656867984	0	76	1	{51}	{1}	{1}
804696994614097809	0	77	1	{52}	{1}	{1}
804696994614097809	0	79	1	{53}	{1}	{1}
804696994614097809	0	81	1	{54}	{1}	{1}
804696994614097809	0	83	1	{55}	{1}	{1}
804696994614097809	0	85	1	{56}	{1}	{1}
804696994614097809	0	86	1	{57}	{1}	{1}
804696994614097809	0	87	1	{58}	{1}	{1}
804696994614097809	0	88	1	{59}	{1}	{1}
804696994614097809	0	89	1	{60}	{1}	{1}
1771267937646906231	0	90	1	{61}	{1}	{1}
1328490200656867984	0	92	1	{64}	{1}	{1}
1328490200656867984	0	94	1	{66}	{1}	{1}
1328490200656867984	0	95	1	{67}	{1}	{1}
1328490200656867984	0	97	1	{69}	{1}	{1}
1328490200656867984	0	99	1	{26}	{3}	{3}
1328490200656867984	0	101	1	{72}	{1}	{1}
135540189845862912	1798801249214678	91	1	{63}	{1}	{1}
1882804658230494396	1798801319897075	51	1	{32}	{1}	{1}
1882804658230494396	1798801319897076	52	1	{33}	{1}	{1}
1882804658230494396	1798801319897077	53	1	{34}	{1}	{1}
5735809406767404057	1798801319905082	65	1	{41}	{4}	{4}
5735809406767404057	1798801319905084	67	1	{44}	{2}	{2}
3235728092565730194	1798801319912384	82	1	{45}	{7}	{7}
3235728092565730194	1798801319912385	84	1	{46}	{3}	{3}
8421785309294047176	1798801319920396	98	1	{70}	{1}	{1}
1328490200656867984	0	102	1	{66}	{2}	{2}
1328490200656867984	0	104	1	{74}	{1}	{1}
1328490200656867984	0	105	1	{75}	{1}	{1}
1328490200656867984	0	106	1	{66}	{3}	{3}
135540189845862912	1798801249214679	93	1	{65}	{1}	{1}
135540189845862912	1798801249214680	96	1	{68}	{1}	{1}
1328490200656867984	0	109	1	{69}	{2}	{2}
1328490200656867984	0	110	1	{66}	{4}	{4}
1328490200656867984	0	111	1	{77}	{1}	{1}
1328490200656867984	0	112	1	{69}	{3}	{3}
1328490200656867984	0	115	1	{81}	{1}	{1}
5180975036218959721	0	120	1	{78}	{1}	{1}
1328490200656867984	0	122	1	{87}	{1}	{1}
3462698540054181922	0	125	1	{93}	{1}	{1}
1328490200656867984	0	126	1	{95}	{1}	{1}
1328490200656867984	0	127	1	{97}	{1}	{1}
3462698540054181922	0	128	1	{98}	{1}	{1}
1328490200656867984	0	131	1	{100}	{1}	{1}
1328490200656867984	0	132	1	{101}	{1}	{1}
1328490200656867984	0	133	1	{102}	{1}	{1}
1328490200656867984	0	143	1	{108}	{1}	{1}
1328490200656867984	0	144	1	{109}	{1}	{1}
3662140319945989431	1798801302608062	147	1	{110}	{3}	{3}
1328490200656867984	0	148	1	{111}	{1}	{1}
8421785309294047176	1798801319920399	107	1	{71}	{2}	{2}
8421785309294047176	1798801319920400	108	1	{73}	{2}	{2}
6060878076564989852	1798801319935220	113	1	{79}	{1}	{1}
6060878076564989852	1798801319935221	114	1	{80}	{1}	{1}
6060878076564989852	1798801319935222	116	1	{82}	{1}	{1}
6060878076564989852	1798801319935223	117	1	{83}	{1}	{1}
6060878076564989852	1798801319935224	118	1	{84}	{1}	{1}
6060878076564989852	1798801319935225	119	1	{85}	{1}	{1}
1328490200656867984	0	150	1	{113}	{1}	{1}
1328490200656867984	0	151	1	{111}	{2}	{2}
1328490200656867984	0	153	1	{113}	{2}	{2}
1328490200656867984	0	154	1	{108}	{2}	{2}
6118991916730684039	1798801319884403	31	1	{16}	{4}	{4}
6118991916730684039	1798801319884405	33	1	{19}	{2}	{2}
6118991916730684039	1798801319884408	36	1	{21}	{2}	{2}
1882804658230494396	1798801319897078	54	1	{35}	{1}	{1}
1882804658230494396	1798801319897079	55	1	{36}	{1}	{1}
1882804658230494396	1798801319897080	56	1	{37}	{1}	{1}
1882804658230494396	1798801319897081	57	1	{40}	{1}	{1}
1465777953338461795	1798801319928425	137	1	{99}	{6}	{6}
6060878076564989852	1798801319935226	121	1	{86}	{1}	{1}
6060878076564989852	1798801319935228	123	2	{88,89}	{1,1}	{1,1}
6060878076564989852	1798801319935229	124	1	{90}	{1}	{1}
6060878076564989852	1798801319935231	139	1	{103}	{2}	{2}
6060878076564989852	1798801319935233	141	1	{104}	{2}	{2}
5921205386598708629	1798801319948578	152	1	{106}	{2}	{2}
3662140319945989431	1798801302608065	155	1	{110}	{4}	{4}
3662140319945989431	1798801302608066	156	1	{110}	{5}	{5}
9020087166027186593	0	157	1	{114}	{1}	{1}
1328490200656867984	0	158	1	{116}	{1}	{1}
7219476626195983703	0	159	1	{118}	{1}	{1}
9020087166027186593	0	160	1	{117}	{1}	{1}
1328490200656867984	0	161	1	{121}	{1}	{1}
7219476626195983703	0	162	1	{124}	{1}	{1}
5329749118707119097	0	163	1	{105}	{1}	{1}
1328490200656867984	0	164	1	{125}	{1}	{1}
7219476626195983703	0	165	1	{129}	{1}	{1}
1328490200656867984	0	166	1	{132}	{1}	{1}
\.

COPY stored_work.tenure_journal_claims (stream, epoch, ended, version) FROM stdin;
1	1798801191033237	0	0
2	1798801191033237	0	0
3	1798801191189178	0	0
4	1798801191197299	0	0
5	1798801191209739	0	0
6	1798801191239867	0	0
7	1798801191332367	0	0
8	1798801191376220	0	0
3	1798801191406699	1798801191189178	1
1	1798801199938380	1798801191033237	1
9	1798801200061007	0	0
5	1798801200176356	1798801191209739	5
7	1798801200278195	1798801191332367	1
3	1798801200325168	1798801191406699	2
4	1798801200345888	1798801191197299	1
3	1798801200430017	1798801200325168	3
7	1798801200539018	1798801200278195	2
7	1798801200660335	1798801200539018	3
7	1798801200821877	1798801200660335	4
10	1798801202800982	0	0
6	1798801202841189	1798801191239867	2
6	1798801202932666	1798801202841189	4
11	1798801202932666	0	0
12	1798801202984426	0	0
13	1798801203000349	0	0
14	1798801203035178	0	0
15	1798801203108429	0	0
16	1798801203128270	0	0
17	1798801203160224	0	0
18	1798801203171383	0	0
17	1798801203192979	1798801203160224	0
19	1798801203223949	0	0
20	1798801203245480	0	0
20	1798801203272369	1798801203245480	2
21	1798801203272369	0	0
22	1798801203308330	0	0
21	1798801203316124	1798801203272369	2
22	1798801203432356	1798801203308330	0
22	1798801203444252	1798801203432356	0
22	1798801204372353	1798801203444252	0
22	1798801204397195	1798801204372353	0
23	1798801214572194	0	0
24	1798801214733014	0	0
24	1798801214929335	1798801214733014	0
25	1798801214961612	0	0
26	1798801215098209	0	0
24	1798801215232262	1798801214929335	1
24	1798801215235023	1798801215232262	1
24	1798801215326737	1798801215235023	2
27	1798801215388493	0	0
28	1798801215855548	0	0
23	1798801215937803	1798801214572194	2
23	1798801215976256	1798801215937803	3
29	1798801216115709	0	0
30	1798801216171064	0	0
31	1798801216183803	0	0
32	1798801216201232	0	0
33	1798801216232524	0	0
34	1798801216256201	0	0
35	1798801216282810	0	0
36	1798801216328230	0	0
37	1798801216350103	0	0
38	1798801216382775	0	0
38	1798801216396303	1798801216382775	0
39	1798801216402730	0	0
40	1798801216419897	0	0
41	1798801232292417	0	0
42	1798801232813357	0	0
26	1798801232984346	1798801215098209	1
42	1798801233064346	1798801232813357	1
43	1798801233186615	0	0
41	1798801233640419	1798801232292417	1
41	1798801233677441	1798801233640419	2
41	1798801233840285	1798801233677441	3
41	1798801233863972	1798801233840285	4
44	1798801234026756	0	0
45	1798801234098381	0	0
46	1798801234144976	0	0
47	1798801234148235	0	0
48	1798801234180706	0	0
49	1798801234215690	0	0
50	1798801234252955	0	0
51	1798801234280355	0	0
52	1798801234290599	0	0
53	1798801234350196	0	0
54	1798801234396457	0	0
55	1798801234437597	0	0
56	1798801234481166	0	0
57	1798801234505263	0	0
58	1798801234528321	0	0
59	1798801234548354	0	0
60	1798801234587769	0	0
61	1798801248137675	0	0
62	1798801248137675	0	0
63	1798801248467206	0	0
64	1798801248516813	0	0
65	1798801248580304	0	0
66	1798801248632321	0	0
67	1798801248665291	0	0
68	1798801248762825	0	0
69	1798801248837384	0	0
70	1798801248845319	0	0
26	1798801248924363	1798801232984346	2
71	1798801248998123	0	0
72	1798801249019455	0	0
66	1798801249080275	1798801248632321	1
73	1798801249118426	0	0
74	1798801249184253	0	0
75	1798801249186365	0	0
66	1798801249197177	1798801249080275	2
69	1798801259222101	1798801248837384	1
61	1798801259764833	1798801248137675	1
62	1798801259764833	1798801248137675	1
76	1798801259987964	0	0
70	1798801259987964	1798801248845319	4
66	1798801260014058	1798801249197177	3
71	1798801260094203	1798801248998123	8
77	1798801260161259	0	0
73	1798801260202269	1798801249118426	7
69	1798801260332389	1798801259222101	2
78	1798801272533649	0	0
79	1798801272533649	0	0
80	1798801272734187	0	0
81	1798801272753018	0	0
78	1798801281194054	1798801272533649	0
82	1798801281194054	0	0
79	1798801281413422	1798801272533649	1
80	1798801281548473	1798801272734187	1
78	1798801289418160	1798801281194054	0
83	1798801289418160	0	0
79	1798801289544403	1798801281413422	4
82	1798801289544403	1798801281194054	1
80	1798801289634968	1798801281548473	1
78	1798801298882078	1798801289418160	0
84	1798801298882078	0	0
79	1798801299101585	1798801289544403	7
82	1798801299101585	1798801289544403	4
83	1798801299101585	1798801289418160	1
85	1798801299141505	0	0
86	1798801299193408	0	0
87	1798801299240794	0	0
89	1798801299279177	0	0
88	1798801299279177	0	0
91	1798801299359423	0	0
92	1798801299359423	0	0
90	1798801299359423	0	0
78	1798801299368305	1798801298882078	1
94	1798801299402225	0	0
93	1798801299402225	0	0
95	1798801299448503	0	0
96	1798801299456262	0	0
97	1798801299462089	0	0
98	1798801299464077	0	0
99	1798801299612548	0	0
100	1798801299655809	0	0
101	1798801299663057	0	0
102	1798801299665548	0	0
103	1798801299723213	0	0
104	1798801299756473	0	0
78	1798801300294557	1798801299368305	1
105	1798801302254924	0	0
107	1798801302254924	0	0
106	1798801302254924	0	0
108	1798801302449265	0	0
109	1798801302480490	0	0
110	1798801302585157	0	0
111	1798801302605856	0	0
112	1798801302624964	0	0
113	1798801302686203	0	0
111	1798801302692862	1798801302605856	1
113	1798801317792721	1798801302686203	1
108	1798801317804328	1798801302449265	1
112	1798801319793749	1798801302624964	1
112	1798801319813126	1798801319793749	2
112	1798801319968047	1798801319813126	2
114	1798801320102210	0	0
115	1798801320111192	0	0
116	1798801320113902	0	0
117	1798801320122211	0	0
118	1798801320135141	0	0
119	1798801320135141	0	0
120	1798801320154198	0	0
121	1798801320173959	0	0
122	1798801320178215	0	0
123	1798801320196453	0	0
124	1798801320208053	0	0
125	1798801320246751	0	0
126	1798801320254528	0	0
119	1798801320258419	1798801320135141	2
127	1798801320273485	0	0
120	1798801320284744	1798801320154198	2
122	1798801320299619	1798801320178215	1
124	1798801320332584	1798801320208053	1
105	1798801320346383	1798801302254924	1
126	1798801320402296	1798801320254528	4
119	1798801321233549	1798801320258419	4
120	1798801321292747	1798801320284744	4
122	1798801321357506	1798801320299619	3
124	1798801321380925	1798801320332584	1
105	1798801321397531	1798801320346383	1
126	1798801321477465	1798801320402296	6
128	1798801322264458	0	0
129	1798801322284155	0	0
119	1798801322974068	1798801321233549	6
105	1798801323112351	1798801321397531	1
124	1798801323169256	1798801321380925	1
130	1798801323300349	0	0
131	1798801323306772	0	0
132	1798801323324347	0	0
120	1798801323376479	1798801321292747	6
122	1798801323472692	1798801321357506	5
\.

COPY stored_work.tenure_journal_erasures (stream, seq, type, "position") FROM stdin;
6	2	8151244448388726469	1798801319846610
20	1	6118991916730684039	1798801319884395
21	1	6118991916730684039	1798801319884396
112	1	3662140319945989431	1798801302608064
\.

COPY stored_work.tenure_journal_events (stream, seq, kind, checksum, data) FROM stdin;
2	1	1235147928798238711	3936559278	\\x919101
3	1	163620015970503917	589016620	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d7d
4	1	163620015970503917	20834174	\\x7b2234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
7	1	163620015970503917	2986843601	\\x7b22756964223a2031383234343936363738303435323234303335372c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
8	1	163620015970503917	598147062	\\x7b227365616c3a6d61726b733a64626664343563383337386562636634223a205b226666222c20315d7d
3	2	163620015970503917	3175382418	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a34383534323836366237653238323064223a205b226666222c20315d7d
9	1	5657184847695845478	585949787	\\x9291ccfa03
7	2	163620015970503917	373511766	\\x7b22756964223a20302c20226c6f7374223a20312c2022756e74696c223a20302c202272657472795f6174223a20302e307d
3	3	163620015970503917	2815054432	\\x7b2230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a34383534323836366237653238323064223a205b226666222c20315d7d
4	2	163620015970503917	1178945	\\x7b2264343037323262323836623837613663223a205b22366536353737222c20305d2c202234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
5	2	8947925049047052359	3243362348	\\x9291ccc803
3	4	163620015970503917	2061089857	\\x7b2263313635323663326137353539623432223a205b2236643639363737323631373436353634222c20325d2c202230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a34383534323836366237653238323064223a205b226666222c20315d7d
7	3	163620015970503917	939406425	\\x7b22756964223a2031343736353639333435353737373938303134392c20226c6f7374223a20312c2022756e74696c223a20313739383830313230303439323531322c202272657472795f6174223a20302e307d
7	4	163620015970503917	3254154084	\\x7b22756964223a2031343736353639333435353737373938303134392c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
7	5	163620015970503917	3363775964	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
10	1	5657184847695845478	2036471578	\\x9291cd01c203
12	1	2522453973822713543	597256132	\\x9190
13	1	163620015970503917	3510986499	\\x7b2233623731376436616133616137363637223a205b2237333734363537303733222c20315d7d
14	1	2522453973822713543	585230163	\\x9190
15	3	2522453973822713543	3671770198	\\x9193a5696e6e6572a5696e6e6572a76f776e206b6579
11	2	2522453973822713543	3413511849	\\x9191a6636f6d6d6974
18	1	163620015970503917	1178159932	\\x7b2233623731376436616133616137363637223a205b223638363136653634366336353732222c20315d7d
16	4	2522453973822713543	3135750417	\\x9194a463616c6ca5696e6e6572a5696e6e6572a76f776e206b6579
19	2	2522453973822713543	176882262	\\x9192a96175746f6d61746963a56b65796564
21	2	2522453973822713543	4228997149	\\x9191ab7365636f6e64206c696665
24	1	163620015970503917	166002922	\\x7b2237363662366130626635643537633864223a205b223730222c20315d7d
25	1	163620015970503917	1603446424	\\x7b2234643735383431383536363232656261223a205b223730222c20305d7d
26	1	163620015970503917	2661122768	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e307d
24	2	163620015970503917	3465158517	\\x7b2237363662366130626635643537633864223a205b223730222c20315d2c20227365616c3a686973746f72793a62616361313563363330386161623938223a205b226666222c20315d7d
24	3	163620015970503917	797319464	\\x7b2237363662366130626635643537633864223a205b223730222c20315d2c20227365616c3a686973746f72793a62616361313563363330386161623938223a205b226666222c20315d2c20227365616c3a636c61737365732d653631326637306463363831346265633a37616266336537353038313732643539223a205b226666222c20315d7d
27	1	163620015970503917	494661638	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a62616361313563363330386161623938222c20313739383830313231353236363637332c20313739383731343831353236363637332c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
28	1	163620015970503917	2229149870	\\x7b2264757479223a2022636c61737365732d65363132663730646336383134626563222c20227365616c223a20227365616c3a636c61737365732d653631326637306463363831346265633a37616266336537353038313732643539227d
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
42	1	163620015970503917	3744347140	\\x7b2265346437623363613739643562386365223a205b223634222c20315d7d
26	2	163620015970503917	1286557437	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e302c202261756374696f6e2d6465706f736974223a20333135333630303030302e307d
42	2	163620015970503917	2682317946	\\x7b2265346437623363613739643562386365223a205b223634222c20315d2c20227365616c3a686973746f72793a356263653333336230663961396235223a205b226666222c20315d7d
43	1	163620015970503917	1282443832	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a356263653333336230663961396235222c20313739383830313233333130313832312c20313739383731343833333130313832312c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
41	4	6581630609200806022	3782059189	\\x9105
44	2	6581630609200806022	350344588	\\x9102
47	1	163620015970503917	2897969098	\\x7b2237313165323736323737306531333262223a205b223631373536333734363936663665326437333633363136653733222c20315d7d
48	1	2522453973822713543	3310602136	\\x9190
49	1	163620015970503917	1241232982	\\x7b2233623731376436616133616137363637223a205b22363836663663363436353732222c20315d7d
50	1	2522453973822713543	1356110199	\\x9190
51	1	163620015970503917	3575855683	\\x7b2231326166613763656431343435393361223a205b223631373536333734363936663665326437333633363136653733222c20305d7d
52	1	2522453973822713543	892169223	\\x9190
53	1	2522453973822713543	2849364999	\\x9190
54	1	2522453973822713543	2255688312	\\x9190
45	7	1895817130847260421	3012749361	\\x91989305c0c0929301c0c0c29293c0c0c0c2010409cb41dacde1d48f92f8cb41dacde1d48f8abb
55	1	2522453973822713543	2318680043	\\x9190
46	3	1895817130847260421	2918814015	\\x91989305c0c09293c0c0c0c3929301c0c0c2000102cb0000000000000000cb0000000000000000
56	1	2522453973822713543	3146667770	\\x9191b9323230302d30312d30315430303a30303a30302b30303a3030
57	1	2522453973822713543	449962002	\\x9190
58	1	2522453973822713543	3273179797	\\x9190
59	1	2522453973822713543	2824109929	\\x9190
60	1	2522453973822713543	1462902959	\\x9191b7736c656570206661696c7572652073746570206c617374
61	1	2522453973822713543	404812668	\\x9190
63	1	4570593704664825501	781987521	\\x91919101
64	1	163620015970503917	1993664847	\\x7b2233623731376436616133616137363637223a205b223732222c20315d7d
65	1	4570593704664825501	2928871622	\\x91919101
66	1	163620015970503917	453119124	\\x7b2230373562356534316435336564306238223a205b223631222c20315d7d
67	1	163620015970503917	2442398604	\\x7b2234643735383431383536363232656261223a205b223631222c20305d7d
68	1	4570593704664825501	2987403157	\\x91919101
69	1	163620015970503917	1125442782	\\x7b22756964223a203834313733393335353939313235363732312c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
70	1	2750827676402982940	1261091026	\\x91a0
26	3	163620015970503917	1556340235	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e302c202261756374696f6e2d6465706f736974223a20333135333630303030302e302c202272656e74616c2d62696b65223a20333135333630303030302e307d
72	1	163620015970503917	2665338074	\\x7b2237646136663638616562333963643934223a205b223663363536363734222c20315d7d
66	2	163620015970503917	463258095	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a38353464393434313365656535616464223a205b226666222c20315d7d
74	1	163620015970503917	3744816111	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a38353464393434313365656535616464222c20313739383830313234393133333931322c20313739383731343834393133333931322c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
75	1	163620015970503917	1025301053	\\x7b227365616c3a6d61726b733a31313838376437633337346363356232223a205b226666222c20315d7d
66	3	163620015970503917	1722674823	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a38353464393434313365656535616464223a205b226666222c20315d2c20227365616c3a6d6170733a62623864313536666434366138353538223a205b226666222c20315d7d
71	2	2750827676402982940	45708058	\\x91b9323230302d30312d30315430303a30303a30302b30303a3030
73	2	2750827676402982940	1859364797	\\x91d920323032372d30312d30315431323a30303a34382e3935303534302b30303a3030
69	2	163620015970503917	2265151583	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
66	4	163620015970503917	92964436	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a38353464393434313365656535616464223a205b226666222c20315d2c20227365616c3a6d6170733a62623864313536666434366138353538223a205b226666222c20315d2c20227365616c3a636c61737365732d666165393730333866636230653838623a35326464353566633464653461656336223a205b226666222c20315d7d
77	1	163620015970503917	2276180317	\\x7b2264757479223a2022636c61737365732d66616539373033386663623065383862222c20227365616c223a20227365616c3a636c61737365732d666165393730333866636230653838623a35326464353566633464653461656336227d
69	3	163620015970503917	4242749461	\\x7b22756964223a20393535333736393339313438343632363631382c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
79	1	5309964915363708512	3912376546	\\x91929090
80	1	5309964915363708512	2435472976	\\x91929192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
81	1	163620015970503917	341645796	\\x7b2263326132646534666466626361663263223a205b223730366637333734373036663665363536343264366136663632222c20315d7d
82	1	5309964915363708512	1558687236	\\x91929090
83	1	5309964915363708512	3341903276	\\x91929090
84	1	5309964915363708512	3124078486	\\x91929090
85	1	5309964915363708512	723473273	\\x91929090
78	1	9177894670973780159	4022257830	\\x9101
86	1	5309964915363708512	2926799607	\\x91929090
87	1	163620015970503917	3269328717	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
88	1	5309964915363708512	1788972926	\\x91929090
89	1	5309964915363708512	2847423332	\\x91929192a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090
90	1	5309964915363708512	1006415149	\\x91929090
93	1	1587189963601968083	2183049307	\\x91c0
95	1	163620015970503917	2510080904	\\x7b2236333066666438333635306666396334223a205b223636373536633663222c20315d7d
97	1	163620015970503917	3039896297	\\x7b2235333137336436303165663564613539223a205b223636373536633663222c20305d7d
98	1	1587189963601968083	4283171510	\\x91c0
100	1	163620015970503917	817827548	\\x7b2233623731376436616133616137363637223a205b223634222c20315d7d
101	1	163620015970503917	154509498	\\x7b2261396266356661353364633230336239223a205b223634222c20305d7d
102	1	163620015970503917	2827851223	\\x7b2231353530373339343933373862626665223a205b223634222c20315d7d
99	6	2522453973822713543	2448059324	\\x9195af312d36363430303130376332333834af322d36363430303130376332333834af332d36363430303130376332333834af342d36363430303130376332333834af352d36363430303130376332333834
103	2	5309964915363708512	1165099443	\\x91929292a56b65796564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000092a76f726465722037c090
104	2	5309964915363708512	1849128678	\\x9192909193a56669727374a4646f6e6501
108	1	163620015970503917	1833367202	\\x7b22756964223a20383333353932333531313739333937353033302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
109	1	163620015970503917	428074883	\\x7b2232653730646437383965656534373063223a205b22222c20315d7d
110	3	9177894670973780159	3513207089	\\x9103
111	1	163620015970503917	765404933	\\x7b2232656563363530633365333039616636223a205b223664222c20315d7d
113	1	163620015970503917	1499916881	\\x7b22756964223a20383333353932333531313739333937353033302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
111	2	163620015970503917	3684223985	\\x7b2231313465346161346632633132393934223a205b223664222c20305d2c202232656563363530633365333039616636223a205b223664222c20315d7d
106	2	6839045491422094988	4054380324	\\x9192d9316d6574657220696e206a6f75726e616c203933303439353734623238393463346562376536333534353639626136313765cf0006640010a9d8bf
113	2	163620015970503917	1305964521	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
108	2	163620015970503917	3648022617	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
110	4	9177894670973780159	1444474323	\\x9104
110	5	9177894670973780159	171085446	\\x9105
114	1	1973645563259887776	850332989	\\x9195dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090809080
116	1	163620015970503917	1072086904	\\x7b2264373537303135623539643764333831223a205b2237333734363137343635222c20315d7d
118	1	9177894670973780159	1471173380	\\x9114
117	1	1973645563259887776	1301651443	\\x9195c09192bc6a6f622d3131372d636130323763623433613462353537346438643492fb14809080
121	1	163620015970503917	3630085866	\\x7b2232656563363530633365333039616636223a205b223733363136373631222c20315d7d
124	1	9177894670973780159	4167121246	\\x9101
105	1	9177894670973780159	67023809	\\x9101
125	1	163620015970503917	2425666446	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
129	1	9177894670973780159	3645299566	\\x9108
132	1	163620015970503917	2646224259	\\x7b2238623264396265333739653437653339223a205b223636363536353634222c20315d7d
\.

COPY stored_work.tenure_journal_gaps (type, following, last, server) FROM stdin;
0	0	0	1798800902.526966 16385 16664 868
8151244448388726469	1798801200492510	3	1798800902.526966 16385 16664 907
960225137990675555	1798801215792400	0	1798800902.526966 16385 16664 1004
5735809406767404057	1798801233525045	0	1798800902.526966 16385 16664 1082
135540189845862912	1798801249214677	0	1798800902.526966 16385 16664 1168
3662140319945989431	1798801302608059	0	1798800902.526966 16385 16664 1404
8151244448388726469	1798801319846609	1798801200492512	1798800902.526966 16385 16664 1404
1653097064859489166	1798801319875261	0	1798800902.526966 16385 16664 1404
6118991916730684039	1798801319884394	0	1798800902.526966 16385 16664 1404
960225137990675555	1798801319889000	1798801215792402	1798800902.526966 16385 16664 1404
1882804658230494396	1798801319897071	0	1798800902.526966 16385 16664 1404
5735809406767404057	1798801319905079	1798801233525046	1798800902.526966 16385 16664 1404
3235728092565730194	1798801319912375	0	1798800902.526966 16385 16664 1404
8421785309294047176	1798801319920395	0	1798800902.526966 16385 16664 1404
1465777953338461795	1798801319928419	0	1798800902.526966 16385 16664 1404
6060878076564989852	1798801319935219	0	1798800902.526966 16385 16664 1404
5921205386598708629	1798801319948576	0	1798800902.526966 16385 16664 1404
\.

COPY stored_work.tenure_journal_holds (stream, at_us, holder, key, holder_key) FROM stdin;
2	1798801191138394	2	\\xff419086fa3439715e4847325665c1dfa3fd	\\xff4aa22fd67f04bd0f72ac49
5	1798801191213227	5	\\xff4127c1766e080a7aad66c682adc2d6013e	\\xff4ac9af0b49eb38b235b557
6	1798801191263747	6	\\xff4173f033ac349b791f7696c9e58dcf2318	\\xff4ab93a5177dc006934c629
9	1798801200252593	9	\\xff419f43bec96b6e1f84877ef6c71b430d53	\\xff4a5c3d3ed3c1d43fbc356d
9	1798801200343262	9	\\xff414c1a0ed3b8242fa9bd170d5d00a380da	\\xff4a9c823d4ba1e95b740501
5	1798801200431132	5	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
5	1798801200443423	5	\\xff418daf4a5c69619cc9939ac2ef5f98583f	\\xff4a7190a5ae4fa2b6dffbfa
10	1798801202812372	10	\\xff4166af25fba1b9f4e9281975cca2c8e8ab	\\xff4a4032226b1625ea1d9839
11	1798801202952395	11	\\xff41aad519b3c20fdcae0e1af31540f0c171	\\xff4a36af240be9786995db23
14	1798801203076480	14	\\xff415e37943c2f09255d67ddd06a4779a62a	\\xff4a0f5e7f6790de0df5cc3b
14	1798801203076480	14	\\xff4182c6318930c8c5972f1894c1a5763d61	\\xff4ac32bdc96fb48093ddb92
12	1798801203095174	12	\\xff415f58d890c2e89d7979faa0041b5eed93	\\xff42
16	1798801203148341	11	\\x6a6f622d31312d33366166323430626539373836393935646232332f63616c6c	\\xff4a36af240be9786995db23
14	1798801203158848	14	\\xff415b1fed82742b83284c69be640958db36	\\xff4aa659ce1e7351c49f7463
11	1798801203179594	11	\\x6a6f622d31312d33366166323430626539373836393935646232332f636f6d6d6974	\\xff4a36af240be9786995db23
16	1798801203212330	11	\\x6a6f622d31312d33366166323430626539373836393935646232332d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\xff4a36af240be9786995db23
16	1798801203220798	11	\\x6a6f622d31312d33366166323430626539373836393935646232332d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\xff4a36af240be9786995db23
16	1798801203223176	11	\\x6a6f622d31312d33366166323430626539373836393935646232332d37353731343963306434396139613363363262362f6f776e	\\xff4a36af240be9786995db23
21	1798801204268340	21	\\xff413cd99208b97083b50a5606885bc0eba0	\\xff4f000664000abe1ab10000000000000001
20	1798801204404315	20	\\xff41d42e8f679220a4fb61d69314f15857e2	\\xff4f000664000abdb1a80000000000000000
31	1798801216251767	32	\\x6a6f622d33322d34363836663735303564653434333062323538342f7374617274	\\xff4a4686f7505de4430b2584
31	1798801216251767	32	\\xff449294d07770814bfd84b45c0a4e146af4	\\xff4a4686f7505de4430b2584
34	1798801216267617	34	\\xff41aff58efd6692493754ee55b72b174504	\\xff4ab806670dc7f3e6a98066
33	1798801216280392	33	\\xff413e9ff78d4995a81b236c2a19d28b29b5	\\xff4a0a78c5b45cb6cd25827a
36	1798801216337148	34	\\x6a6f622d33342d62383036363730646337663365366139383036362f7365636f6e64	\\xff4ab806670dc7f3e6a98066
32	1798801216352360	32	\\xff412816e61f2f3bae8c7f744cce8e420b35	\\xff4a4686f7505de4430b2584
37	1798801216356337	35	\\x6a6f622d33352d62306239623139346566393866373861633161352f6f776e	\\xff4ab0b9b194ef98f78ac1a5
31	1798801216388374	31	\\xff4160acf8fd875827f11bb8732e7cbd26ee	\\xff4af700726a7de6176f7f78
35	1798801216388374	35	\\xff41621fb1de6f0efac6093f22f470f390fb	\\xff4ab0b9b194ef98f78ac1a5
39	1798801216407111	39	\\xff415f58d890c2e89d7979faa0041b5eed93	\\xff42
48	1798801234192471	48	\\xff413834dcb04aeb98a5b21c65c8938a8088	\\xff4aecf71a107143e3d6384a
50	1798801234352375	50	\\xff41f83b6d97d59d47bd3c3d5e5a2f6ca379	\\xff4ab7817743e61dfc04c647
52	1798801234382353	52	\\xff41a91e8ad9e734fdba712fb85beac0b0f4	\\xff4a0b0a4b734992baa9592e
53	1798801234440389	53	\\xff411f7bc06d562090aab15c88fca03172db	\\xff4ace01740030d32b26a035
54	1798801234458065	54	\\xff41508768f0d6f754d5b37c344e8ae44172	\\xff4ae68d6db1e48172bc0b85
55	1798801234500391	55	\\xff41594723beb87cc8cc8437369ce68bad60	\\xff4a82ffd24f03e0eb586eb8
58	1798801234560259	58	\\xff41fde3042aedb2688a849b0eb7708c0fee	\\xff4a7c3e73129935d30cb4d1
59	1798801234587566	59	\\xff41259963c58a074b5c90a69d19c8dd436f	\\xff4aed550be09bbe2a600d8d
56	1798801234600452	56	\\xff412b12155401e1a136714b911b53b7b2b5	\\xff4a03a8b8703dedfa50a0d5
60	1798801234608474	57	\\x6a6f622d35372d64396336646161313464373036373338346166332f616e6e6f756e6365	\\xff4ad9c6daa14d7067384af3
57	1798801234624429	57	\\xff41d0fa8119fc8f0753f86a99dbb4aaaeae	\\xff4ad9c6daa14d7067384af3
70	1798801260077614	70	\\xff41751e29e3a6eb7602eba1ed9ab08e164e	\\xff4a83f06afc35ffa12fc6dd
71	1798801264605742	71	\\xff4118578396a072c098eda2223ad48ed9de	\\xff4a6a598e9ce585922ce61f
73	1798801264732370	73	\\xff4154c897f93a5828b57bf94d5c8784b140	\\xff4a409f8bf0e7ed7097d9f3
80	1798801272748093	79	\\x6a6f622d37392d36613261643363613239393365356334643035632f6e6f7465	\\xff4a6a2ad3ca2993e5c4d05c
86	1798801299220369	86	\\xff41344a4280a1478cbf7598f60505e263f7	\\xff4a136be318d4da218452c3
79	1798801299288239	79	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
82	1798801299288239	82	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
83	1798801299288239	83	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
89	1798801299325915	86	\\x6a6f622d38362d31333662653331386434646132313834353263332f6e6f7465	\\xff4a136be318d4da218452c3
79	1798801299325915	79	\\xff4185407ccb578bdc0c5278f6b5381761ca	\\xff4a6a2ad3ca2993e5c4d05c
82	1798801299325915	82	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
83	1798801299325915	83	\\xff41b12ffb243bfad0206329488acb9b80a3	\\xff4ac3d656fa53ee71f87aea
83	1798801299325915	83	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
88	1798801299376968	88	\\xff41322d779713f75b467fc9461cf70439f0	\\xff4a28e329ebc209a10a85c9
90	1798801299446246	90	\\xff4115247dd07dc51e8a7e3335968cef2a0c	\\xff4ad6970e2a9bf33202e6b4
104	1798801299764565	104	\\xff41421714ebac61090a370d087fb5682478	\\xff4a6d9246bd37ddfe0aaeef
104	1798801299776595	104	\\xff41b0c040278e931114346fab801ddca1cc	\\xff4a38756db483a497a655b8
85	1798801300294536	85	\\xff41e3f8ecddf863f8042ecb471308bebdfb	\\xff4f000664001074f3810000000000000001
119	1798801320139609	119	\\xff419fc769ed8b4b8a9b3569c446f253712b	\\xff4afde1a7e35a96e034d934
118	1798801320139609	117	\\xff52d5cad6ad58caf997ff89ddc0bf8740cc	\\xff4aca027cb43a4b5574d8d4
118	1798801320156909	117	\\x6a6f622d3131372d63613032376362343361346235353734643864342f637265646974	\\xff4aca027cb43a4b5574d8d4
120	1798801320160338	120	\\xff41a939ef97208a1e330e7e7f21f4876f71	\\xff4a00363ca8b66d17938257
117	1798801320167623	117	\\xff410c857d9c57b0f3e83bc14c2db08e45cf	\\xff4aca027cb43a4b5574d8d4
119	1798801322568639	119	\\xff41e48fb4779687113d3023326a7c182264	\\xff45fde1a7e35a96e034d934
123	1798801322712499	123	\\xff4137e3cea4c3049e9df0c14ad8f7e80f4f	\\xff4f0006640011b639650000000000000004
123	1798801322768403	123	\\xff4128af14f657cbdddfea5be5c6073ab634	\\xff4f0006640011b639650000000000000001
120	1798801322960425	120	\\xff417381cb98708d3d80bdb9bc3b38c97939	\\xff4500363ca8b66d17938257
122	1798801323045967	122	\\xff41eeb99e2a40225ee5759be508b612548f	\\xff456fb0631a31a7228ea32d
126	1798801323232533	126	\\xff41ece4fe93b1addab05ab7cf5d77debd96	\\xff550006640011b71c400000000000000006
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
6581630609200806022	\\x74656e7572652e6368616e676564	\\x9301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
1570970005901775122	\\x74656e7572652e6c696d6974732e616476616e6365	\\x9301009395a5636c617373ae4c65646765722e616476616e6365b574656e7572652e6c696d6974732e616476616e63659192af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756dad74656e7572652e7365747465729192019093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
1895817130847260421	\\x74656e7572652e6368616e676564	\\x9301009595a5636c617373af4368616e6765645b546f74616c735dc09192a57374617465018095a5636c617373a6546f74616c73c09892a86465636c617265640292a86f766572726964650392a9696e686572697465640392a772756e6e696e67a3696e7492a777616974696e67a3696e7492ab6c6173745f6e756d626572a3696e7492aa6c6173745f6772616e74a5666c6f617492aa6c6173745f7374617274a5666c6f61748095a5636c617373a6426f756e6473c09392a772756e6e696e6793a5756e696f6ea3696e74a46e6f6e6592b272756e6e696e675f7065725f74656e616e7493a5756e696f6ea3696e74a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e658095a5636c617373a84f76657272696465c09292a6626f756e64730292a969735f706175736564a4626f6f6c8093a4656e756da09192c4e79d9301a86465636c61726564c40493c0c0c09301a86f76657272696465c4069293c0c0c0c29301a9696e68657269746564c4069293c0c0c0c29301a772756e6e696e67c401009301a777616974696e67c401009301ab6c6173745f6e756d626572c401009301aa6c6173745f6772616e74c409cb00000000000000009301aa6c6173745f7374617274c409cb00000000000000009302a772756e6e696e67c401c09302b272756e6e696e675f7065725f74656e616e74c401c09302aa7065725f7365636f6e64c401c09303a6626f756e6473c40493c0c0c09303a969735f706175736564c401c290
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
5	1	0	0	f	f
11	1	0	0	f	f
15	2	0	0	f	f
16	3	0	0	f	f
19	1	0	0	f	f
23	2	0	0	f	f
29	1	0	0	f	f
41	3	0	0	f	f
44	1	0	0	f	f
45	6	0	0	f	f
46	2	0	0	f	f
71	1	0	0	f	f
73	1	0	0	f	f
99	5	0	0	f	f
103	1	0	0	f	f
104	1	0	0	f	f
106	1	0	0	f	f
110	0	2	0	f	f
\.

COPY stored_work.tenure_journal_meta (one, journal_id) FROM stdin;
1	93049574b2894c4eb7e6354569ba617e
\.

COPY stored_work.tenure_journal_readers (type, "position", name) FROM stdin;
8151244448388726469	3	\\x7461626c652e62696c6c696e675f74656e616e7473
9148222212672026426	1798801215792402	\\x353537383737346662616165313831346434623166303432316164653939333732633065
2847372906272394092	1798801233525046	\\x353537383962656232386232613131313865326462373030373234623765656439356337
135540189845862912	1798801249214680	\\x7461626c652e72656e74616c5f62696b6573
3662140319945989431	1798801302608063	\\x73746f726564
3662140319945989431	1798801302608063	\\x706c61696e
\.

COPY stored_work.tenure_journal_receipts (stream, at_us, checksum, key, digest, answer) FROM stdin;
2	1798801191138394	906569080	\\x7265676973746572	\\x9784018e19ab7e5ceb4e7c56c81e51ad	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909101
41	1798801232639665	1319032537	\\x3935333363613534636163376366383635313565616133393830303536363233	\\x9f93e2d1720a2665a9597cc50b138cf8	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408df496bba07b953fd02c0af6964656d706f74656e63795f6b657993c408c794e46a79388fb601c0909001
2	9223372036854775807	3874316308	\\xff419086fa3439715e4847325665c1dfa3fd	\\x	\\xfd33249eefa87be500000000000000000000000000000000
2	1798801191187502	2992079959	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909101
5	1798801191213227	3765107293	\\x7265676973746572	\\xfba20e453f6f03adb706521bba943f1e	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4080cfb45293c7cd73800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909102
41	1798801233715420	2096376442	\\x7e36623337383735327e37396462303334633031616365643965666538316135	\\xff00646174653662333738373532	\\x9300c45e9301a46e6f6e659193a4656e756da09192c44a9293c408062a2562b0c31081909194bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64a0808092a6616d6f756e74af6964656d706f74656e63795f6b657990c0
5	9223372036854775807	953178502	\\xff4127c1766e080a7aad66c682adc2d6013e	\\x	\\xfd33249eefa87be500000000000000000000000000000000
5	1798801191220421	942783501	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102
6	1798801191263747	1898928369	\\x7265676973746572	\\x2454eeda1d144b3ae32aefe239af384a	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c40802f2c231361b6e3b00c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909103
44	1798801234029528	3556174565	\\x74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339	\\xff7765629dff3ee3aee3d1ac20202020	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408bbec316b033e6e9b01c0af6964656d706f74656e63795f6b657993c408d504a6a6992e240101c0909001
6	9223372036854775807	2755876549	\\xff4173f033ac349b791f7696c9e58dcf2318	\\x	\\xfd33249eefa87be500000000000000000000000000000000
6	1798801191277730	587388606	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909103
5	1798801191297051	1134597391	\\x7e36623337383732377e61633263323432353935643936366466393566376661	\\xff00646174653662333738373237	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
44	1798801234062436	2362112227	\\x74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865	\\x500c8db9904e03113aa9c25b4ea1357a	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408bbec316b033e6e9b01c0af6964656d706f74656e63795f6b657993c4083233837edd295f5901c0909002
70	1798801260077614	2652399649	\\x7e36623337383736637e35346536336431393465613862343962613662656462	\\xff00646174653662333738373663	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990a0
9	1798801200252593	2843112932	\\x7265676973746572	\\x0ac25906c44df0550157d860aa0acd6f	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408a75024e95bc9573600c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091ccfa
9	9223372036854775807	2831327144	\\xff419f43bec96b6e1f84877ef6c71b430d53	\\x	\\xccea47f74df4def500000000000000000000000000000000
9	1798801200310198	3415885554	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccfa
9	1798801200343262	4253192341	\\x7e36623337383733307e38346431393031343035323861323062353833663136	\\xff00646174653662333738373330	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
9	9223372036854775807	3929359948	\\xff414c1a0ed3b8242fa9bd170d5d00a380da	\\x	\\xccea47f74df4def500000000000000000000000000000000
5	9223372036854775807	3076758673	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
5	9223372036854775807	3046969436	\\xff418daf4a5c69619cc9939ac2ef5f98583f	\\x9f02010001a0cb0000000000000000c200c400c40cff4a7190a5ae4fa2b6dffbfa0090c40000c2	\\xccea47f74df4def50000000000000001fd33249eefa87be5
10	1798801202812372	1330462390	\\x7265676973746572	\\x1cc279093d6e15fb0a16ee1def3d2ce3	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4087f580c2ce39e1c5800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091cd01c2
10	9223372036854775807	2849410498	\\xff4166af25fba1b9f4e9281975cca2c8e8ab	\\x	\\xccea47f74df4def500000000000000000000000000000000
10	1798801202824577	3999560212	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091cd01c2
6	1798801202889753	3064373629	\\x7e36623337383733337e64636264666666633964656161323961656563653763	\\xff00646174653662333738373333	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b562696c6c696e672d74656e616e742e64656c657465a0808091af6964656d706f74656e63795f6b657990c0
6	1798801202889753	5335157	\\xff418e362b7cd3af2e5f40078dfb3f3d6564	\\x	\\x000000000000000000000000000000000000000000000000
11	1798801202952395	2229973178	\\x7e36623337383733337e35656233306439643332653965646663366666323862	\\xff00646174653662333738373333	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
11	9223372036854775807	2295961925	\\xff41aad519b3c20fdcae0e1af31540f0c171	\\x	\\xccea47f74df4def500000000000000000000000000000000
12	1798801203002129	3873428330	\\x7e36623337383733337e35626164656232326365313433666238336332323062	\\xff00646174653662333738373333	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
12	1798801203035913	2391557823	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f02000000a0cb0000000000000000c200c400c4000090c40c95623ab68ac0cf6f9d93670600c2	\\xccea47f74df4def500000000000000000000000000000000
14	1798801203076480	1170945483	\\x7e36623337383733337e64373866383932363332616532623361346330346638	\\xff00646174653662333738373333	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
14	1798801203076480	1693326324	\\xff44ad5fb58fd3f0f05591aca795623bd385	\\xafcabc566b9508887970ae17c4cda543	\\x9602b14a6f6243616e63656c6c65644572726f72d921746865206a6f62202763616e63656c6c656427207761732063616e63656c6c656491b474656e7572652e6a6f622d63616e63656c6c6564c4209301009195a5636c617373b14a6f6243616e63656c6c65644572726f72c09080c40190
14	9223372036854775807	3007091581	\\xff415e37943c2f09255d67ddd06a4779a62a	\\x	\\xccea47f74df4def500000000000000000000000000000000
14	9223372036854775807	4174513853	\\xff4182c6318930c8c5972f1894c1a5763d61	\\x	\\xccea47f74df4def500000000000000000000000000000000
12	9223372036854775807	2251827691	\\xff415f58d890c2e89d7979faa0041b5eed93	\\x	\\xccea47f74df4def500000000000000000000000000000000
14	1798801203109318	4019864598	\\xff441a93f121283437c448af3dc2b6c8da13	\\xafcabc566b9508887970ae17c4cda543	\\x9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564
14	9223372036854775807	757884917	\\xff415b1fed82742b83284c69be640958db36	\\x9f05000100b4537475636b4572726f723a20666f7220676f6f64cb41dacde1ccca0126c200c400c40cff4aa659ce1e7351c49f74630090c40000c2	\\x000000000000000000000000000000000000000000000000
35	9223372036854775807	1101606909	\\xff41621fb1de6f0efac6093f22f470f390fb	\\x9f05000100b3537475636b4572726f723a20666f72206e6f77cb41dacde1d017f3efc200c400c40cff4ab0b9b194ef98f78ac1a50090c40000c2	\\x000000000000000000000000000000000000000000000000
39	9223372036854775807	992310330	\\xff415f58d890c2e89d7979faa0041b5eed93	\\x	\\x8f672633000dcdba00000000000000000000000000000000
40	1798801216424338	3122737896	\\x68616e646c65722d66666436313531303662386336313963666539616234646236633665316264372f233662353838346639373361373739656166383133643538626462613464613239	\\x6f533a48cf49fab5a2a5084e25dcbec7	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408a5038c613a1ebbf700c0af6964656d706f74656e63795f6b657993c408f72e797c5d1cd37401c0909001
15	1798801203126037	1637775690	\\x68616e646c65722d37323063353336326462343862356664333261353135653761383038383561372f236463633131633739386232306236333735376434623435343262653334346334	\\x7c223f034f3e7eb161bd388105d88959	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40892c5cf7a0b895e5101c0909001
45	1798801234128259	1660203272	\\x7e36623337383735327e38353163306631666535646330303930663739663632	\\xff00646174653662333738373532	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097ad61756374696f6e2d7363616e730000cb000000000000000081a772756e6e696e670191a772756e6e696e67c2
14	1798801203148341	1901017156	\\xff440ebaa30997ac1814412fe6f4961c90e8	\\xafcabc566b9508887970ae17c4cda543	\\x9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107
15	1798801203148341	4102108902	\\x68616e646c65722d37323063353336326462343862356664333261353135653761383038383561372f236566333632656461623233333637633261656532653235353732396465386564	\\xfcb12389a433e8e6b0f727a980ae05af	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408dfa87332cabbdd1801c0909002
16	9223372036854775807	3277111165	\\x6a6f622d31312d33366166323430626539373836393935646232332f63616c6c	\\x333cb06353a3127b37dd0fc75b5f8fc2	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408be5ae97e6a88aab300c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40842b35e80ab9d175001c0909001
14	1798801203158848	955860586	\\xff44954e48b7da65ab00b0759761060b2493	\\xafcabc566b9508887970ae17c4cda543	\\x9302aa537475636b4572726f72a8666f7220676f6f64
15	1798801203158848	353354068	\\x68616e646c65722d37323063353336326462343862356664333261353135653761383038383561372f6f776e	\\x3865fbf72a69d30de6cc9154d444989c	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40863a9b6ccc911414b01c0909003
11	9223372036854775807	2777246032	\\x6a6f622d31312d33366166323430626539373836393935646232332f636f6d6d6974	\\x7739b0e576ba4955d70eab37d2889a0f	\\x9300c4759301a46e6f6e659193a4656e756da09192c4619293c408062a2562b0c31081909194b362696c6c696e672d776f726b65722e6e6f7465ab576f726b65722e6e6f74658082a47465787493c408b7de657ef59bb1a000c0af6964656d706f74656e63795f6b657993c408e37169e8ad5a327501c09090c0
16	9223372036854775807	1381622558	\\x6a6f622d31312d33366166323430626539373836393935646232332d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\xf7d01266a6c972f6b253e228cd7eed03	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40855ea53f1ea7cc07101c0909002
16	9223372036854775807	3966387484	\\x6a6f622d31312d33366166323430626539373836393935646232332d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\x14fb238aec051d342cf76ff4570529f1	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408f28a06403c6d8ecc01c0909003
16	9223372036854775807	122952060	\\x6a6f622d31312d33366166323430626539373836393935646232332d37353731343963306434396139613363363262362f6f776e	\\xf5f3c6067948b1fc97755078be09a72e	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4087a912c933e44a28501c0909004
19	1798801203234062	2514710695	\\x7e36623337383733337e35396236356264633336656531316134623534633737	\\xff00646174653662333738373333	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
19	1798801203242802	4221354461	\\x6f776e	\\xca6d856f4c0bd847552dd10e1349b4b6	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c0909002
20	1798801203247488	172433546	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
20	1798801203264479	1794007960	\\x64656c657465	\\xc5313e5e061a92445c1eae7e708c1a32656e6473	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c408bc632122ae2509a500c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
21	1798801203290233	234886480	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
21	1798801203303777	2221846024	\\x64656c657465	\\xa456f787f794223cb513777bb1ed84c8656e6473	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c40891114179311d36ed00c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
21	1798801203329957	204215334	\\x7e36623337383733337e62663861653361613366353861613863373566353731	\\xff00646174653662333738373333	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
21	9223372036854775807	599820420	\\xff413cd99208b97083b50a5606885bc0eba0	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacde1ccdc35c3c200c400c412ff4f000664000abe1ab100000000000000010090c40000c2	\\x000000000000000000000002000000000000000000000000
20	9223372036854775807	1797530242	\\xff41d42e8f679220a4fb61d69314f15857e2	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacde1ccd511dec200c400c412ff4f000664000abdb1a800000000000000000090c40000c2	\\x000000000000000000000002000000000000000000000000
23	1798801214878848	3487285661	\\x3131613266633634636631336164353265366230396630333362393537313637	\\x4de46b315e42db602fcfed06a016bb9d	\\x9300c4739301a3696e749193a4656e756da09192c4609293c408062a2562b0c31081909194b1636c61696d732d706f6c6963792e616464aa506f6c6963792e6164648082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c40831afd33939f9ede401c0909001
23	1798801214952356	1384606529	\\x7e36623337383733667e66333130386239623534383266623765303463393863	\\xff00646174653662333738373366	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b1636c61696d732d706f6c6963792e616464a0808092a6616d6f756e74af6964656d706f74656e63795f6b65799003
29	1798801216126472	428035242	\\x74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339	\\xff7765629e301c2679ec65af20202020	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408c8a87ee7274ba55a00c0af6964656d706f74656e63795f6b657993c408d504a6a6992e240101c0909001
29	1798801216172309	2777190401	\\x74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865	\\xff776562d786cf79d7ca510a20202020	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408019de7905f90f13b00c0af6964656d706f74656e63795f6b657993c4083233837edd295f5901c0909002
31	1798801216188386	2626015643	\\x7e36623337383734307e39623237386239356132663065373663313065376265	\\xff00646174653662333738373430	\\x9300c44d9301a3696e749193a4656e756da09192c43a9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465a0808092a474657874af6964656d706f74656e63795f6b65799001
32	1798801216216389	901269737	\\x7e36623337383734307e61353730343166303066373232653261613030396263	\\xff00646174653662333738373430	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
33	1798801216248447	2720268879	\\x7e36623337383734307e31383265383930396631313766346630633561323631	\\xff00646174653662333738373430	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
31	9223372036854775807	3542172112	\\x6a6f622d33322d34363836663735303564653434333062323538342f7374617274	\\x33606cc547edbc5941f9aa0970cf404a	\\x9300c4629301a46e6f6e659193a4656e756da09192c44e9293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696eab436c61696d2e626567696e8081af6964656d706f74656e63795f6b657993c40885783463f389219801c09090c0
31	9223372036854775807	1357806749	\\xff449294d07770814bfd84b45c0a4e146af4	\\x	\\x000664000b8419bf
34	1798801216267617	106016252	\\x7e36623337383734307e65326662373862633736316239336331393934303233	\\xff00646174653662333738373430	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
34	9223372036854775807	1215839790	\\xff41aff58efd6692493754ee55b72b174504	\\x	\\x8f672633000dcdba00000000000000000000000000000000
33	9223372036854775807	588203376	\\xff413e9ff78d4995a81b236c2a19d28b29b5	\\x	\\x000000000000000000000000000000000000000000000000
35	1798801216303093	2705059865	\\x7e36623337383734307e31353030626237623665663131326539666163636563	\\xff00646174653662333738373430	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
36	9223372036854775807	677872605	\\x6a6f622d33342d62383036363730646337663365366139383036362f7365636f6e64	\\x4ea8e63072e4df85e1e9b266639b8aca	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408a1f5e31c25bee45900c0af6964656d706f74656e63795f6b657993c40898aca0421d00e5c901c0909001
32	9223372036854775807	3404788392	\\xff412816e61f2f3bae8c7f744cce8e420b35	\\x	\\x000000000000000000000000000000000000000000000000
37	9223372036854775807	1583367867	\\x6a6f622d33352d62306239623139346566393866373861633161352f6f776e	\\x5286aebe1a1ed9f91122b7dea426e4a7	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408af3e890deb5b124700c0af6964656d706f74656e63795f6b657993c40896f2ffecc393a77101c0909001
35	1798801216388374	3666269035	\\xff4450fc9375f9aa8f000963d08f05ee72e2	\\x41f63469ac0f1eb382ec5c7eff26874e	\\x9302aa537475636b4572726f72a7666f72206e6f77
31	9223372036854775807	1402518487	\\xff4160acf8fd875827f11bb8732e7cbd26ee	\\x	\\x000000000000000000000000000000000000000000000000
46	1798801234156416	742373763	\\x7e36623337383735327e63626165323663663932656264653963313233613565	\\xff00646174653662333738373532	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097b461756374696f6e2d7363616e732f7061757365640000cb000000000000000081a772756e6e696e670590c3
48	1798801234192471	4294913118	\\x7e36623337383735327e35303933366439346337353039313833373663373136	\\xff00646174653662333738373532	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
83	1798801289547196	15435107	\\x3165363037656533383336623739636566366438316261653366313137656666	\\x9f6b2bf1f732b31a6602f13da761f815	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408f5b5b16131a6a2ce01c09090c0
48	9223372036854775807	1803311970	\\xff413834dcb04aeb98a5b21c65c8938a8088	\\x	\\x9c5a8d908f3407c700000000000000000000000000000000
45	1798801234256388	1876850668	\\x7e36623337383735327e31313534653736646536333532356130646166396230	\\xff00646174653662333738373532	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c3cb0000000000000000c001
50	1798801234269108	1406809892	\\x7e36623337383735327e30633434313431623166303130643738633937313962	\\xff00646174653662333738373532	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
45	1798801234297108	410861723	\\x7e36623337383735327e63313661383966396164643133633332353535326539	\\xff00646174653662333738373532	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
52	1798801234312439	1699283103	\\x7e36623337383735327e30333062363432343639633731393735646265663633	\\xff00646174653662333738373532	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
45	1798801234345297	3623078404	\\x7e36623337383735327e34393530393534323765353434636130376264626438	\\xff00646174653662333738373532	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
50	9223372036854775807	3788390128	\\xff41f83b6d97d59d47bd3c3d5e5a2f6ca379	\\x	\\x000000000000000000000000000000000000000000000000
53	1798801234366789	197998773	\\x7e36623337383735327e61336465323136383964303732313732653734323137	\\xff00646174653662333738373532	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
52	9223372036854775807	2681499893	\\xff41a91e8ad9e734fdba712fb85beac0b0f4	\\x	\\x000000000000000000000000000000000000000000000000
45	1798801234397347	2727068710	\\x7e36623337383735327e62373635366465663562643664636166353765643736	\\xff00646174653662333738373532	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
54	1798801234412460	1803183644	\\x7e36623337383735327e65616339346236666432383937383035386130643238	\\xff00646174653662333738373532	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
45	1798801234432432	353233494	\\x7e36623337383735327e63313861646137666364383266663362343135633966	\\xff00646174653662333738373532	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
53	9223372036854775807	796195684	\\xff411f7bc06d562090aab15c88fca03172db	\\x	\\x000000000000000000000000000000000000000000000000
55	1798801234443005	3405497055	\\x7e36623337383735327e33626235653636343230303638313864363766323236	\\xff00646174653662333738373532	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
54	9223372036854775807	2235094999	\\xff41508768f0d6f754d5b37c344e8ae44172	\\x	\\x000000000000000000000000000000000000000000000000
46	1798801234470937	1915385644	\\x7e36623337383735327e39306462363961313035373530336234323737326662	\\xff00646174653662333738373532	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
56	1798801234486638	3289563423	\\x7e36623337383735327e37353266363162636464623066363265303162356331	\\xff00646174653662333738373532	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b061756374696f6e2d6c6f742e6e6f7465a0808092a474657874af6964656d706f74656e63795f6b657990c0
55	9223372036854775807	1413158422	\\xff41594723beb87cc8cc8437369ce68bad60	\\x	\\x000000000000000000000000000000000000000000000000
57	1798801234515422	3091663657	\\x7e36623337383735327e33343236393635393266616434393365656437366632	\\xff00646174653662333738373532	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
58	1798801234540383	1137434256	\\x7e36623337383735327e34663463633238303730623762646531383265323362	\\xff00646174653662333738373532	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
59	1798801234560259	1964836212	\\x7e36623337383735327e31303765303566646239666238316135646362366165	\\xff00646174653662333738373532	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
58	9223372036854775807	4240527881	\\xff41fde3042aedb2688a849b0eb7708c0fee	\\x	\\x000000000000000000000000000000000000000000000000
56	1798801234569744	3165387227	\\x7e36623337383735327e61396435666339313139373865366236313464303731	\\xff00646174653662333738373532	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
59	9223372036854775807	4046379062	\\xff41259963c58a074b5c90a69d19c8dd436f	\\x	\\x000000000000000000000000000000000000000000000000
56	9223372036854775807	120367528	\\xff412b12155401e1a136714b911b53b7b2b5	\\x	\\x000000000000000000000000000000000000000000000000
60	9223372036854775807	2338932835	\\x6a6f622d35372d64396336646161313464373036373338346166332f616e6e6f756e6365	\\x93a67d87873172f0128f344fc5c8c3a8	\\x9300c46f9301a46e6f6e659193a4656e756da09192c45b9293c408062a2562b0c31081909194b061756374696f6e2d6c6f742e6e6f7465a84c6f742e6e6f74658082a47465787493c4087df6f30e949a7ad400c0af6964656d706f74656e63795f6b657993c408f070af91ef171b8d01c09090c0
57	9223372036854775807	1721798470	\\xff41d0fa8119fc8f0753f86a99dbb4aaaeae	\\x	\\x000000000000000000000000000000000000000000000000
61	1798801248429180	1198104176	\\x6661633436663635326439343734636361326162636331386635643234646134	\\x26d4d1c1bfad5e7ee3789b19b94a9fff	\\x9300c46c9301a46e6f6e659193a4656e756da09192c4589293c408062a2562b0c31081909194b772656e74616c2d72656e7465722e737562736372696265b052656e7465722e7375627363726962658081af6964656d706f74656e63795f6b657993c408cd28efe748fbdb7e01c09090c0
70	1798801248928333	1910165292	\\x7e36623337383736317e63316664336638323738383037396262353437663233	\\xff00646174653662333738373631	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
71	1798801249020114	672861365	\\x7e36623337383736317e61373333323131353939316662633936643362643938	\\xff00646174653662333738373631	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
71	1798801249079264	1382992704	\\x7e36623337383736317e37326466306562646239343434343535623530656165	\\xff00646174653662333738373631	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
73	1798801249140884	3580275690	\\x7e36623337383736317e35653531393634333565663639326536353932326435	\\xff00646174653662333738373631	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
73	1798801249149927	3821531635	\\x7e36623337383736317e35616366313566366661643634623430366663353361	\\xff00646174653662333738373631	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
71	1798801254168668	2383284456	\\x7e36623337383736367e37326638633361336265643439343132646562326362	\\xff00646174653662333738373636	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
73	1798801254188340	1173447363	\\x7e36623337383736367e65666565343134613138363364663534363764633561	\\xff00646174653662333738373636	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
70	9223372036854775807	66035219	\\xff41751e29e3a6eb7602eba1ed9ab08e164e	\\x	\\x000000000000000000000000000000000000000000000000
71	1798801260166966	1589572315	\\x7e36623337383736637e37326234306463393635303333623262653862653130	\\xff00646174653662333738373663	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990b9323230302d30312d30315430303a30303a30302b30303a3030
73	1798801260245959	2898974497	\\x7e36623337383736637e62623466376334623339373135316530303231316232	\\xff00646174653662333738373663	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990d920323032372d30312d30315431323a30303a34382e3935303534302b30303a3030
82	9223372036854775807	3480745647	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
79	9223372036854775807	1010355759	\\xff4185407ccb578bdc0c5278f6b5381761ca	\\x9f03030003bc706f7374706f6e65643a206974206c6f73742033206d656d62657273cb41dacde1e4d457fdc300c400c40cff4a6a2ad3ca2993e5c4d05c0090c40000c2	\\x000000000000000000000000000000034a92dbb9495c8094
89	9223372036854775807	3301081386	\\x6a6f622d38362d31333662653331386434646132313834353263332f6e6f7465	\\x95a37b50c85e1d26245b9f7320bf6bc8	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408b1ea5c5e3bf8d87200c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c408bd548f8833ae78fb01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
90	1798801299376968	1109383357	\\x7e36623337383739337e34633337376632663736653735316165346432323362	\\xff00646174653662333738373933	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
93	1798801299437934	1289899188	\\x7e36623337383739337e37356561316563363764323430663034643938643034	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
90	9223372036854775807	3905905161	\\xff4115247dd07dc51e8a7e3335968cef2a0c	\\x9f03020200b5537475636b4572726f723a20617474656d70742032cb41dacde1e4d937f1c200c400c40cff4ad6970e2a9bf33202e6b40090c40000c2	\\x000000000000000000000002000000000000000000000000
93	1798801299448833	3909912319	\\x7e36623337383739337e63626164316266333838326634356363323536353033	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798801299484472	907590917	\\x7e36623337383739337e39623934316335353061656639393536366134653030	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
71	9223372036854775807	1378416880	\\xff4118578396a072c098eda2223ad48ed9de	\\x9f03000500d93d6265666f726520697420776173206261636b2061742069747320776169743a20537475636b4572726f723a20746865207365636f6e64206465706c6f79cb41dacde1db0bc810c200c400c40cff4a6a598e9ce585922ce61f0090c40000c2	\\x000000000000000000000000000000000000000000000000
93	1798801299488018	431521364	\\x7e36623337383739337e66313435383262646131366238383530643631313836	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
93	1798801299490713	2621863983	\\x7e36623337383739337e33363863623863373361353835323034616439613538	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798801299502896	1108522885	\\x7e36623337383739337e31623939386532643231306133363935663034356465	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
73	9223372036854775807	1223246244	\\xff4154c897f93a5828b57bf94d5c8784b140	\\x9f03000500d93d6265666f726520697420776173206261636b2061742069747320776169743a20537475636b4572726f723a20746865207365636f6e64206465706c6f79cb41dacde1db1107a7c200c400c40cff4a409f8bf0e7ed7097d9f30090c40000c2	\\x000000000000000000000000000000000000000000000000
79	1798801272671469	1393391785	\\x3134663132323837343336643036346462303736636138356430346634636236	\\xbd3771e54603ba045c4b6307b1b5b2f0	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c40846cbf54ecc4f825201c09090c0
93	1798801299508581	3279503885	\\x7e36623337383739337e61316533616265323135663765636538643036633337	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
93	1798801299518167	394833975	\\x7e36623337383739337e36333661393336316563613861613164393733393632	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798801299520320	2287738004	\\x7e36623337383739337e33383165393735346363313036353634653836343134	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
93	1798801299527212	3242938175	\\x7e36623337383739337e62336264363433663531396563626165313762363961	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
93	1798801299532321	3765539328	\\x7e36623337383739337e34666262363537343637643037323235313766313836	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
85	9223372036854775807	3514034496	\\xff41e3f8ecddf863f8042ecb471308bebdfb	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacde1e4dc0181c200c400c412ff4f000664001074f38100000000000000010090c40000c2	\\x000000000000000000000002000000000000000000000000
80	9223372036854775807	3313373550	\\x6a6f622d37392d36613261643363613239393365356334643035632f6e6f7465	\\xb53b6879cc7d6015d7ada02fe7f79f97	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c40859ef0dd555c2cf1c00c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c40826be6cbe9cfbf21401c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
82	1798801281456787	951612749	\\x3261333865323262633636323936303833326338303464336335376166346230	\\x20745f1a3072f0f989aa3c02de5a4a04	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408a319ad4393749a9e01c09090c0
84	1798801299095380	1574456795	\\x6539663561623765633365613662333264363163376531363839383533623138	\\x336d5f92935d8ff88acdf678a8b250b7	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c408773065107d38b73701c09090c0
85	1798801299158297	3862855121	\\x7e36623337383739337e39363862333132373161303264623635623534626261	\\xff00646174653662333738373933	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
86	1798801299220369	2814414466	\\x7e36623337383739337e30366130323062333563626466633639646133613631	\\xff00646174653662333738373933	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
86	9223372036854775807	3795563214	\\xff41344a4280a1478cbf7598f60505e263f7	\\x	\\xddbdcbcf108c29ba00000000000000000000000000000000
79	9223372036854775807	1508661986	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
83	9223372036854775807	227404387	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
88	1798801299325915	893220895	\\x7e36623337383739337e33646562623337663132386466643464633961393662	\\xff00646174653662333738373933	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
82	9223372036854775807	1232640039	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f03020002bc706f7374706f6e65643a206974206c6f73742032206d656d62657273cb41dacde1e4d46737c300c400c40872656d696e6465720090c40c452eccf09a99d97ee50a702600c2	\\x000000000000000000000000000000024a92dbb9495c8094
83	9223372036854775807	392204179	\\xff41b12ffb243bfad0206329488acb9b80a3	\\x9f04010001d9824d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f6a6f62273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dacde1e4d47412c200c400c40cff4ac3d656fa53ee71f87aea0090c40000c2	\\x000000000000000000000000000000014a92dbb9495c8094
83	9223372036854775807	1392082808	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f04010001d9864d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f636f6d6d616e64273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dacde1e4d4798fc200c400c40872656d696e6465720090c40c40a0588d776f87e5b52cf85e00c2	\\x000000000000000000000000000000014a92dbb9495c8094
88	9223372036854775807	135500974	\\xff41322d779713f75b467fc9461cf70439f0	\\x9f03020200b5537475636b4572726f723a20617474656d70742032cb41dacde1e4d621c2c200c400c40cff4a28e329ebc209a10a85c90090c40000c2	\\x000000000000000000000002000000000000000000000000
98	1798801299537796	3408153332	\\x7e36623337383739337e31393463353738636363333232353139326664326661	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
93	1798801299539613	2073198761	\\x7e36623337383739337e61373830303134336331646165376630653937323236	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
93	1798801299546284	3538802197	\\x7e36623337383739337e38356262376161643033373131383737393736396533	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798801299552304	2645357978	\\x7e36623337383739337e64363661633932666463396537663666393465313061	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
93	1798801299557884	796872646	\\x7e36623337383739337e33356363623765333331386634613338306137386233	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
93	1798801299559703	1949950772	\\x7e36623337383739337e31653862656536346133633261613336623661383535	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798801299565765	2861028396	\\x7e36623337383739337e62373531643162613630656363613837653538616130	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798801299580362	655915423	\\x7e36623337383739337e34333666373034643535323661636431653837316338	\\xff00646174653662333738373933	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d7368656c662e636c656172a0808091af6964656d706f74656e63795f6b657990c0
98	1798801299582652	1799429845	\\x7e36623337383739337e30626166313535313935386564653435386633613563	\\xff00646174653662333738373933	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
99	1798801299641349	2657395373	\\x7e36623337383739337e38343566356236373234663862666131326431636234	\\xff00646174653662333738373933	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
99	1798801299650410	834477506	\\x7e36623337383739337e32666539396263396439313465363033363639373634	\\xff00646174653662333738373933	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
99	1798801299666951	308387869	\\x7e36623337383739337e32623332626535623333326530633239376432373934	\\xff00646174653662333738373933	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
99	1798801299684269	2884962949	\\x7e36623337383739337e61356631366164333564643437373235343638646636	\\xff00646174653662333738373933	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
99	1798801299686380	3728780833	\\x7e36623337383739337e39396435633636633863353634386664623461633938	\\xff00646174653662333738373933	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
99	1798801299696620	2658577319	\\x7e36623337383739337e64383761336664633835336361303466363433643864	\\xff00646174653662333738373933	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
99	1798801299698838	2982085521	\\x7e36623337383739337e63643761376665643736316235346161343737373138	\\xff00646174653662333738373933	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
99	1798801299704310	2672358180	\\x7e36623337383739337e35393564353438316566323238633261383330633535	\\xff00646174653662333738373933	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
99	1798801299706381	289024104	\\x7e36623337383739337e65653666633034636231366137663934626639646531	\\xff00646174653662333738373933	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
99	1798801299712808	3454725816	\\x7e36623337383739337e39306166313734656138373537633164336262643931	\\xff00646174653662333738373933	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
103	1798801299736503	3510596869	\\x6f776e	\\xd3a1dce3a838ce7cf87fcd90672c116a	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
103	1798801299745098	173759134	\\x37	\\xd3a63dbed8d5e591d7cb17a2a5d247e8	\\x9300c4579301a3696e749193a4656e756da09192c4449293c408062a2562b0c31081909194b163616c6c732d636c65726b2e6f72646572ab436c65726b2e6f726465728081a66e756d62657293c4082fd45850d21b119800c0909002
104	1798801299764565	1921761729	\\x7e36623337383739337e32343165333333393636323461653233623661613933	\\xff00646174653662333738373933	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
104	9223372036854775807	1768959110	\\xff41421714ebac61090a370d087fb5682478	\\x	\\xddbdcbcf108c29ba00000000000000000000000000000000
104	1798801299776595	1880701034	\\xff4463443d1cdd40407072edfe1cb80625bc	\\x8e873563cd1064a5e027c0f4c8d00f78	\\x9300c4079301a3616e799001
104	1798801299776595	1821015828	\\x7e36623337383739337e34326662363363363136336539306434653061663232	\\xff00646174653662333738373933	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
104	9223372036854775807	2969140190	\\xff41b0c040278e931114346fab801ddca1cc	\\x	\\xddbdcbcf108c29ba00000000000000000000000000000000
104	1798801299788801	2736356041	\\x7e36623337383739347e33373664343539323964313666333966343231353630	\\xff00646174653662333738373934	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799002
104	1798801299791151	3433865583	\\x7e36623337383739347e39316330336563373064643931333937336635323661	\\xff00646174653662333738373934	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799003
119	9223372036854775807	838568210	\\xff419fc769ed8b4b8a9b3569c446f253712b	\\x	\\x73af2644b34e7ef600000000000000000000000000000000
118	9223372036854775807	1067534379	\\xff52d5cad6ad58caf997ff89ddc0bf8740cc	\\x9b5f3bbdf8ce564cafa92c481108e833	\\x9702aa53686f72744572726f72a96d697373696e673d3591aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c402910581ab66696e6765727072696e74c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c408570ea0e1073d7ea900c0a36b657993c40809e41ff3daaa11c501c0a963616e5f737469636b93c4088cf14439d39ff01202c090
118	9223372036854775807	3859988595	\\x6a6f622d3131372d63613032376362343361346235353734643864342f637265646974	\\x8c8059357cacfce54654b60684b4107c	\\x9300c46e9301a3696e749193a4656e756da09192c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c4084726fa77309377ce00c0a36b657993c408f441af2c602a2b1f01c0a963616e5f737469636b93c4088cf14439d39ff01202c0909014
120	9223372036854775807	2192416459	\\xff41a939ef97208a1e330e7e7f21f4876f71	\\x	\\x73af2644b34e7ef600000000000000000000000000000000
117	9223372036854775807	4010109879	\\xff410c857d9c57b0f3e83bc14c2db08e45cf	\\x9f02000000a0cb0000000000000000c200c400c4000091ce461c574cc40000c2	\\x73af2644b34e7ef600000000000000000000000000000000
119	9223372036854775807	425847466	\\xff41e48fb4779687113d3023326a7c182264	\\x9f03030300ac537475636b4572726f723a20cb41dacde1ea097057c200c400c40cff45fde1a7e35a96e034d9340090c40000c2	\\x000000000000000000000003000000000000000000000000
123	9223372036854775807	2426379007	\\xff4137e3cea4c3049e9df0c14ad8f7e80f4f	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacde1ea0fadfcc200c400c412ff4f0006640011b6396500000000000000040090c40000c2	\\x000000000000000000000003000000000000000000000000
123	9223372036854775807	3433511600	\\xff4128af14f657cbdddfea5be5c6073ab634	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dacde1ea0e8746c200c400c412ff4f0006640011b6396500000000000000010090c40000c2	\\x000000000000000000000003000000000000000000000000
120	9223372036854775807	1534377272	\\xff417381cb98708d3d80bdb9bc3b38c97939	\\x9f03030300ac537475636b4572726f723a20cb41dacde1ea0a95ccc200c400c40cff4500363ca8b66d179382570090c40000c2	\\x000000000000000000000003000000000000000000000000
122	9223372036854775807	1590949719	\\xff41eeb99e2a40225ee5759be508b612548f	\\x9f03030300ac537475636b4572726f723a20cb41dacde1ea0ba353c200c400c40cff456fb0631a31a7228ea32d0090c40000c2	\\x000000000000000000000003000000000000000000000000
126	9223372036854775807	343091315	\\xff41ece4fe93b1addab05ab7cf5d77debd96	\\x9f03030300ac537475636b4572726f723a20cb41dacde1ea128384c200c400c412ff550006640011b71c4000000000000000060090c40000c2	\\x000000000000000000000003000000000000000000000000
\.

COPY stored_work.tenure_journal_reminders (stream, type, due_us, shard, kind, checksum, key, data) FROM stdin;
2	8151244448388726469	11798801191136534	3026895981	6560205910321110625	80458876	\\x72656d696e64	\\x92929101c0c0
83	6060878076564989852	1798801289547196	3377693930	6579086379260840403	1337482918	\\x72656d696e646572	\\x9292a872656d696e646572c0c0
5	8151244448388726469	11798801191212795	607552817	6560205910321110625	779653852	\\x72656d696e64	\\x92929102c0c0
83	6060878076564989852	1798801289547196	3377693930	4871803520124507900	3685802855	\\xff4ac3d656fa53ee71f87aea	\\x92c4036a6f62c40591a36a6f62
84	6060878076564989852	11798801299094266	1838332372	5590617651790846972	3006295012	\\x6f6e6365	\\x9293a46f6e6365dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000c0c0
84	6060878076564989852	11798801299094478	1838332372	8681002713710703308	2529151668	\\x6576657279	\\x9293a56576657279c0c0cb4202a05f20000000
84	6060878076564989852	7273794600091717	1838332372	5590617651790846972	2454684779	\\x6174	\\x9393a26174c0c0c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
5	8151244448388726469	1798801191300831	607552817	1095758099769593153	3948645499	\\xff4a7190a5ae4fa2b6dffbfa	\\x93c4056175646974a57374657073c40190
9	8151244448388726469	11798801200250205	1810056261	7842023678847861194	96831149	\\x72656d696e64	\\x929291ccfac0c0
85	6060878076564989852	1798801299158297	1793578352	658315379051997561	977681097	\\xff4f000664001074f3810000000000000001	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049302c3c0
9	8151244448388726469	1798801200367592	1810056261	1095758099769593153	793957688	\\xff4a9c823d4ba1e95b740501	\\x93c4056175646974a57374657073c40190
10	8151244448388726469	11798801202812018	1865031573	7842023678847861194	3830269721	\\x72656d696e64	\\x929291cd01c2c0c0
85	6060878076564989852	1798801299158297	1793578352	658315379051997561	2712233860	\\xff4f000664001074f3810000000000000002	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c40493f7c2c0
85	6060878076564989852	1798801299158297	1793578352	658315379051997561	2971634342	\\xff4f000664001074f3810000000000000003	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049303c2c0
11	1653097064859489166	1798801202979800	874646130	8901761643061985061	3239166620	\\xff4a36af240be9786995db23	\\x93c4036a6f62a57374657073c40190
12	1653097064859489166	1798801203002129	2476152269	8154473444426291855	1324565556	\\x72656d696e646572	\\x9291c0c0
86	6060878076564989852	1798801299220369	4225294584	3351024469965786782	1153291896	\\xff4a136be318d4da218452c3	\\x92c4036a6f62c4b792a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
79	6060878076564989852	1798801419325874	932159352	3351024469965786782	794072467	\\xff4a6a2ad3ca2993e5c4d05c	\\x92c4036a6f62c4c192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
82	6060878076564989852	1798801419325884	3425824623	8867117226753139868	1517541552	\\x72656d696e646572	\\x9291c0c0
12	1653097064859489166	1798801203095174	2476152269	8154473444426291855	284030597	\\xff42	\\x99ab576f726b65722e72696e67c408ffe2b29879dbdb72ce6b37873391d9334e6f7465626f6f6b2e6e6f7465206f6e202f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f68616e646c6572c290c40872656d696e646572c400c400
14	1653097064859489166	1799406003158818	2678318100	7340900118213846374	3640697980	\\xff4aa659ce1e7351c49f7463	\\x94c407ff6661696c6564a66661696c6564a0c40891a66661696c6564
20	6118991916730684039	1798801203264479	3985764393	418704556070313640	626880826	\\xff4f000664000abdb1a80000000000000000	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a6657261736564c3c0
21	6118991916730684039	1798801203303777	3277656554	418704556070313640	2509997657	\\xff4f000664000abe1ab10000000000000001	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a67265626f726ec3c0
88	6060878076564989852	1798804187486903	1021207972	535814105853063469	2078789838	\\xff4a28e329ebc209a10a85c9	\\x92c4036a6f62c40991a76661696c696e67
90	6060878076564989852	1798804149424037	4049942361	535814105853063469	2249063778	\\xff4ad6970e2a9bf33202e6b4	\\x92c4036a6f62c40791a57370656e74
104	6060878076564989852	1798801299776595	2147319651	5440407918557450640	3666784722	\\xff4a38756db483a497a655b8	\\x92c4057175657565c40991a772756e6e696e67
104	6060878076564989852	101798801299791023	2147319651	3605212118407868245	4235614636	\\xff516fbe06ea66eed19832dcd77e58aa454d	\\x94c40571756575650002ccad
115	9020087166027186593	7273794600001465	826006670	761621084834637549	2197003359	\\x6174	\\x9391a26174c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
33	1882804658230494396	1798804816263364	110226366	8885680594832430632	3757741975	\\xff4a0a78c5b45cb6cd25827a	\\x94c4036a6f62a577616974739194a57061757365c2cb41dacde1d01114d0cb41dacde554100b94c40190
115	9020087166027186593	1830301200001279	826006670	6816714181973691115	3889660489	\\x63726f6e	\\x9391a463726f6ec094cb41db460b84000000ad4575726f70652f4265726c696ea930203220312031202acb40ac200000000000
34	1882804658230494396	1798801216282853	823753282	2146935262722390574	4280158899	\\xff4ab806670dc7f3e6a98066	\\x93c4036a6f62a57374657073c40190
117	9020087166027186593	1798801320125861	30596567	5792679049030117067	688478529	\\xff4aca027cb43a4b5574d8d4	\\x92c40473616761c40691a473616761
31	1882804658230494396	101798801216314916	1759153582	278460392145352104	3933710528	\\xff574f916bd4fd3a41fe699d840402548480	\\x97c4036a6f62b4636c61696d732d636c61696d2e77616974696e67bd2f7368617264696e672f636c61696d732d636c61696d2f706172656e749302c0c2c40cff4a4686f7505de4430b2584a56368696c64c400
119	9020087166027186593	1798801320151193	271442091	5405052230813970533	4077972050	\\xff45fde1a7e35a96e034d934	\\x94c404646f6e65a4646f6e65c4759401c45d9301009295a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728093a4656e756da876657273696f6e739192c41e9194a54e6f746564b3746865207374617465206f66204f666669636501c29091a4646f6e65ad617263686976652e6e6f746564c40691a4646f6e65
32	1882804658230494396	1798887616334172	1032740943	6339794339473094029	2471999025	\\xff4a4686f7505de4430b2584	\\x94c4036a6f62a577616974739194a56368696c64c2cb41dacde1d0125702c0c40190
120	9020087166027186593	1798801320176170	2659951479	5405052230813970533	2552627813	\\xff4500363ca8b66d17938257	\\x94c4066661696c6564a66661696c6564c44f9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107c40891a66661696c6564
31	1882804658230494396	1798887616388340	1759153582	2993042887667834904	519003917	\\xff4af700726a7de6176f7f78	\\x94c4036a6f62a577616974739194a8617070726f76616cc3cb41dacde1d01727f7c0c40190
35	1882804658230494396	1799406016388296	2659951479	7657412352691857474	2659800132	\\xff4ab0b9b194ef98f78ac1a5	\\x94c404ff6a6f62a66661696c6564a57374657073c40190
39	1882804658230494396	1798801216407111	2633156680	8079380621031606027	981905225	\\xff42	\\x99ad436c61696d2e696e766f696365c4081a819a7d47a7916cce6b37874091d92e436c61696d2e6e6f7465206f6e202f7368617264696e672f636c61696d732d636c61696d2f626567756e2d6c6f67c293ae74656e7572652e6368616e676564c4329301009195a5636c617373b24368616e6765645b6c6973745b7374725d5dc09192a5737461746592a46c697374a373747280c4029190c400c410c3e0e154b96b5d62e8643c310ef025cbc40f92a7696e766f696365a56f72646572
45	3235728092565730194	1798801244123311	593151892	1570970005901775122	1835484330	\\x7374617274	\\x9291c0cb4024000000000000
46	3235728092565730194	1798801244155993	2225394346	1570970005901775122	3192438583	\\x7374617274	\\x9291c0cb4024000000000000
48	804696994614097809	1798801234219343	3601361085	2002325512582347811	92555451	\\xff4aecf71a107143e3d6384a	\\x93c4036a6f62a57374657073c40190
50	804696994614097809	1798801834283648	1173336884	2002325512582347811	2544040024	\\xff4ab7817743e61dfc04c647	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dacde1d491b5c1c0c40190
52	804696994614097809	1798801834334061	468174887	2002325512582347811	76066195	\\xff4a0b0a4b734992baa9592e	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dacde1d49453c1c0c40190
53	804696994614097809	1798801834384446	767867651	2002325512582347811	2821416401	\\xff4ace01740030d32b26a035	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dacde1d497f3aac0c40190
54	804696994614097809	1798801834423084	3646436640	2002325512582347811	1060901653	\\xff4ae68d6db1e48172bc0b85	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dacde1d49a96a1c0c40190
55	804696994614097809	1798801834474010	1186025115	8638093573036388988	155274454	\\xff4a82ffd24f03e0eb586eb8	\\x94c4036a6f62a577616974739194d9237363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564c2cb41dacde1d49d6f48c0c40190
58	804696994614097809	1798804834546206	3742343818	5237868938793345198	487458428	\\xff4a7c3e73129935d30cb4d1	\\x94c4036a6f62a577616974739194a5636c6f7365c2cb41dacde1d4a38f3acb41dacde558a2de65c40190
59	804696994614097809	1798887634587528	1916933845	6326372840076684336	2702298685	\\xff4aed550be09bbe2a600d8d	\\x94c4036a6f62a577616974739194a4736f6c64c3cb41dacde1d4a4e483cb41fb09e190000000c40190
56	804696994614097809	1798887634600410	1908379107	9102064508127763161	2347698294	\\xff4a03a8b8703dedfa50a0d5	\\x94c4036a6f62a577616974739194a5636c6f7365c3cb41dacde1d4a5bd91cb41fb09e190000000c40190
57	804696994614097809	1798887634624398	3664755631	5328674308816723983	1567117809	\\xff4ad9c6daa14d7067384af3	\\x94c4036a6f62a577616974739194a4736f6c64c3cb41dacde1d4a758c9c0c40190
61	1771267937646906231	1835362800135108	1812594589	8509294814129607710	3771820084	\\x7374617274	\\x9392a57374617274c0c094cb41db595a7c000000aa417369612f546f6b796faa3020302032392032202acb40dfa40000000000
61	1771267937646906231	1830337248428930	1812594589	3019668129541821871	1498444207	\\x68616e646c6572	\\x9292a768616e646c6572c0cb417e133800000000
61	1771267937646906231	1830337248567112	1812594589	512139194675541362	261795275	\\x666f726d6572	\\x9292a6666f726d6572c0cb417e133800000000
70	8421785309294047176	1798804860076273	2053629800	2875429051934914507	3186124264	\\xff4a83f06afc35ffa12fc6dd	\\x94c4036a6f62a577616974739194a3656e64c2cb41dacde1db03aaafcb41dacde55f03a5e8c40190
71	8421785309294047176	1798801260202129	633176447	4628048987771037834	511339529	\\xff4a6a598e9ce585922ce61f	\\x94c4036a6f62a5776169747390c40190
73	8421785309294047176	1798801260276306	126574017	4628048987771037834	811331898	\\xff4a409f8bf0e7ed7097d9f3	\\x94c4036a6f62a5776169747390c40190
122	9020087166027186593	1798801320188594	4193647559	5405052230813970533	1866256075	\\xff456fb0631a31a7228ea32d	\\x94c40963616e63656c6c6564a963616e63656c6c6564c40c9300c4079301a3616e7990c0c40b91a963616e63656c6c6564
123	9020087166027186593	1798801320210105	1793578352	2407811713343587113	595455012	\\xff4f0006640011b639650000000000000001	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049302c0c3
123	9020087166027186593	1798801320220059	1793578352	2407811713343587113	3252489188	\\xff4f0006640011b639650000000000000002	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049303c0c2
123	9020087166027186593	1798801320236629	1793578352	2407811713343587113	2699128526	\\xff4f0006640011b639650000000000000004	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049302c0c3
123	9020087166027186593	1798801320241692	1793578352	2407811713343587113	2236875125	\\xff4f0006640011b639650000000000000005	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049303c0c2
126	9020087166027186593	1798801320280105	4040408700	2407811713343587113	3736386741	\\xff550006640011b71c400000000000000006	\\x93b42f7368617264696e672f74696c6c2f656d707479c44f9602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109c40493f7c0c2
128	9020087166027186593	1798801322276299	2824319936	2407811713343587113	3284146388	\\xff4f0006640011d5c78a0000000000000007	\\x93b32f7368617264696e672f74696c6c2f6f6e63659304c0c2c4049308c0c2
\.

COPY stored_work.tenure_journal_snapshots (stream, seq, checksum, shape, data) FROM stdin;
110	3	2744683872	\\x72657461696e6564	\\x92c4669301009395a5636c617373b04368616e6765645b416d6f756e74735dc09192a57374617465018095a5636c617373a7416d6f756e7473c09192a7616d6f756e747392a46c697374a3696e748093a4656e756da09192c40e919301a7616d6f756e7473c4019090c406919193010203
\.

COPY stored_work.tenure_journal_streams (id, type, epoch, version, seq, erased, erased_by, entity_id) FROM stdin;
2	8151244448388726469	1798801191033237	2	1	0	0	\\x646f726d616e74
24	1328490200656867984	1798801215326737	3	3	0	0	\\x656e7469746965732f636c61696d732d706f6c696379
9	8151244448388726469	1798801200061007	5	1	0	0	\\x6e6577
4	1328490200656867984	1798801200345888	2	2	0	0	\\x6d61702f656e7469746965732f62696c6c696e672d74656e616e74
18	1328490200656867984	1798801203171383	1	1	0	0	\\x656e7469746965732f62696c6c696e672d6e6f7465626f6f6b
13	1328490200656867984	1798801203000349	1	1	0	0	\\x656e7469746965732f62696c6c696e672d776f726b6572
17	2625236485904278513	1798801203192979	0	0	0	0	\\x726573756c7473
5	8151244448388726469	1798801200176356	9	2	0	0	\\x6d69677261746564
3	1328490200656867984	1798801200430017	4	4	0	0	\\x656e7469746965732f62696c6c696e672d74656e616e74
11	1653097064859489166	1798801202932666	9	2	0	0	\\x7374657073
12	1653097064859489166	1798801202984426	3	1	0	0	\\x68616e646c6572
8	1328490200656867984	1798801191376220	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473
7	1328490200656867984	1798801200821877	5	5	0	0	\\x70726f6a656374696f6e2f7461626c652e62696c6c696e675f74656e616e7473
1	4281495794064714820	1798801199938380	1	0	0	0	\\x
16	6118991916730684039	1798801203128270	4	4	0	0	\\x7374657073
27	1328490200656867984	1798801215388493	1	1	0	0	\\x686973746f72792d77616c6b732f636c61696d732d706f6c696379
10	8151244448388726469	1798801202800982	2	1	0	0	\\x6c617465
19	6118991916730684039	1798801203223949	2	2	0	0	\\x6461746564
6	8151244448388726469	1798801202932666	4	2	2	0	\\x657261736564
25	1328490200656867984	1798801214961612	1	1	0	0	\\x6d61702f656e7469746965732f636c61696d732d706f6c696379
14	1653097064859489166	1798801203035178	6	1	0	0	\\x726573756c7473
28	1328490200656867984	1798801215855548	1	1	0	0	\\x73656172636865732f656e7469746965732f636c61696d732d706f6c696379
15	6118991916730684039	1798801203108429	3	3	0	0	\\x68616e646c6572
21	6118991916730684039	1798801203316124	7	2	1	0	\\x7265626f726e
26	1328490200656867984	1798801248924363	3	3	0	0	\\x686973746f7279
23	960225137990675555	1798801215976256	3	3	0	0	\\x70
22	6118991916730684039	1798801204397195	0	0	0	0	\\x68656972
20	6118991916730684039	1798801203272369	6	1	1	0	\\x657261736564
29	1882804658230494396	1798801216115709	2	2	0	0	\\x726f75746564
30	1328490200656867984	1798801216171064	1	1	0	0	\\x656e7469746965732f636c61696d732d636c61696d
31	1882804658230494396	1798801216183803	10	1	0	0	\\x77616974696e67
35	1882804658230494396	1798801216282810	5	1	0	0	\\x6661696c6564
38	7553286514938625602	1798801216396303	0	0	0	0	\\x6661696c6564
51	1328490200656867984	1798801234280355	1	1	0	0	\\x6d61702f656e7469746965732f74656e7572652e6c696d697473
39	1882804658230494396	1798801216402730	1	0	0	0	\\x626567756e
44	5735809406767404057	1798801234026756	2	2	0	0	\\x726f75746564
40	1882804658230494396	1798801216419897	1	1	0	0	\\x626567756e2d6c6f67
33	1882804658230494396	1798801216232524	3	1	0	0	\\x736c656570696e67
50	804696994614097809	1798801234252955	3	1	0	0	\\x6f6c646572
42	1328490200656867984	1798801233064346	2	2	0	0	\\x656e7469746965732f61756374696f6e2d6465706f736974
43	1328490200656867984	1798801233186615	1	1	0	0	\\x686973746f72792d77616c6b732f61756374696f6e2d6465706f736974
47	1328490200656867984	1798801234148235	1	1	0	0	\\x656e7469746965732f74656e7572652e6c696d697473
45	3235728092565730194	1798801234098381	6	7	0	0	\\x61756374696f6e2d7363616e73
46	3235728092565730194	1798801234144976	2	3	0	0	\\x61756374696f6e2d7363616e732f706175736564
36	1882804658230494396	1798801216328230	1	1	0	0	\\x66616c6c6261636b2d6c6f67
32	1882804658230494396	1798801216201232	7	1	0	0	\\x706172656e74
34	1882804658230494396	1798801216256201	4	1	0	0	\\x66616c6c6261636b
37	1882804658230494396	1798801216350103	1	1	0	0	\\x6661696c65642d6c6f67
48	804696994614097809	1798801234180706	2	1	0	0	\\x686f6c646572
49	1328490200656867984	1798801234215690	1	1	0	0	\\x656e7469746965732f61756374696f6e2d6c6f74
41	5735809406767404057	1798801233863972	4	4	0	0	\\x64
57	804696994614097809	1798801234505263	9	1	0	0	\\x72616365
52	804696994614097809	1798801234290599	3	1	0	0	\\x6e65776572
53	804696994614097809	1798801234350196	3	1	0	0	\\x757267656e74
54	804696994614097809	1798801234396457	3	1	0	0	\\x6f74686572
55	804696994614097809	1798801234437597	4	1	0	0	\\x706175736564
58	804696994614097809	1798801234528321	3	1	0	0	\\x647565
59	804696994614097809	1798801234548354	3	1	0	0	\\x64697374616e74
56	804696994614097809	1798801234481166	4	1	0	0	\\x666f6c6c6f77696e67
60	804696994614097809	1798801234587769	1	1	0	0	\\x726163652d6c6f67
79	6060878076564989852	1798801299101585	10	1	0	0	\\x706f7374706f6e65642d6a6f62
82	6060878076564989852	1798801299101585	7	1	0	0	\\x706f7374706f6e65642d72656d696e646572
63	135540189845862912	1798801248467206	1	1	0	0	\\x61
64	1328490200656867984	1798801248516813	1	1	0	0	\\x656e7469746965732f72656e74616c2d72656e746572
69	1328490200656867984	1798801260332389	3	3	0	0	\\x70726f6a656374696f6e2f7461626c652e72656e74616c5f62696b6573
65	135540189845862912	1798801248580304	1	1	0	0	\\x62
78	5180975036218959721	1798801300294557	1	1	0	0	\\x
67	1328490200656867984	1798801248665291	1	1	0	0	\\x6d61702f656e7469746965732f72656e74616c2d62696b65
68	135540189845862912	1798801248762825	1	1	0	0	\\x63
81	1328490200656867984	1798801272753018	1	1	0	0	\\x656e7469746965732f63616c6c732d636c65726b
80	6060878076564989852	1798801289634968	1	1	0	0	\\x7769746e657373206f6620706f7374706f6e65642d6a6f62
62	7196671869894614605	1798801259764833	1	0	0	0	\\x
61	1771267937646906231	1798801259764833	2	1	0	0	\\x72
72	1328490200656867984	1798801249019455	1	1	0	0	\\x656e7469746965732f72656e74616c2d72656e74616c
76	6812560287193208010	1798801259987964	0	0	0	0	\\x72
66	1328490200656867984	1798801260014058	4	4	0	0	\\x656e7469746965732f72656e74616c2d62696b65
74	1328490200656867984	1798801249184253	1	1	0	0	\\x686973746f72792d77616c6b732f72656e74616c2d62696b65
75	1328490200656867984	1798801249186365	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e7461626c652e72656e74616c5f62696b6573
70	8421785309294047176	1798801259987964	6	1	0	0	\\x6c656674
71	8421785309294047176	1798801260094203	18	2	0	0	\\x657874656e646564
77	1328490200656867984	1798801260161259	1	1	0	0	\\x73656172636865732f656e7469746965732f72656e74616c2d62696b65
73	8421785309294047176	1798801260202269	17	2	0	0	\\x73686f7274656e6564
105	5329749118707119097	1798801323112351	1	1	0	0	\\x
98	3462698540054181922	1798801299464077	8	1	0	0	\\x636c6561726564
95	1328490200656867984	1798801299448503	1	1	0	0	\\x656e7469746965732f63616c6c732d7368656c66
84	6060878076564989852	1798801298882078	1	1	0	0	\\x72656d696e64657273
96	6291244048524675155	1798801299456262	0	0	0	0	\\x7370656e74
86	6060878076564989852	1798801299193408	1	1	0	0	\\x6a6f62
103	6060878076564989852	1798801299723213	2	2	0	0	\\x7265636569707473
87	1328490200656867984	1798801299240794	1	1	0	0	\\x73696e676c65746f6e2f63616c6c732d6c6564676572
97	1328490200656867984	1798801299462089	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d7368656c66
107	7678830328460105303	1798801302254924	1	0	0	0	\\x
89	6060878076564989852	1798801299279177	1	1	0	0	\\x7769746e657373206f66206a6f62
83	6060878076564989852	1798801299101585	4	1	0	0	\\x7061726b6564
91	6291244048524675155	1798801299359423	0	0	0	0	\\x706f7374706f6e65642d6a6f62
92	6291244048524675155	1798801299359423	0	0	0	0	\\x706f7374706f6e65642d72656d696e646572
88	6060878076564989852	1798801299279177	4	1	0	0	\\x6661696c696e67
109	1328490200656867984	1798801302480490	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e706c61696e
94	6291244048524675155	1798801299402225	0	0	0	0	\\x6661696c696e67
100	1328490200656867984	1798801299655809	1	1	0	0	\\x656e7469746965732f63616c6c732d6469617279
90	6060878076564989852	1798801299359423	4	1	0	0	\\x7370656e74
104	6060878076564989852	1798801299756473	4	2	0	0	\\x7175657565
101	1328490200656867984	1798801299663057	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d6469617279
102	1328490200656867984	1798801299665548	1	1	0	0	\\x666565642f6e6577732f656e7469746965732f63616c6c732d6469617279
111	1328490200656867984	1798801302692862	2	2	0	0	\\x656e7469746965732f6d65746572
85	6060878076564989852	1798801299141505	5	1	0	0	\\x6f7574626f78
93	3462698540054181922	1798801299402225	12	1	0	0	\\x66756c6c
106	5921205386598708629	1798801302254924	3	2	0	0	\\x
99	1465777953338461795	1798801299612548	10	6	0	0	\\x64
108	1328490200656867984	1798801317804328	2	2	0	0	\\x70726f6a656374696f6e2f73746f726564
110	3662140319945989431	1798801302585157	5	5	0	0	\\x6d
119	9020087166027186593	1798801322974068	6	0	0	0	\\x646f6e65
113	1328490200656867984	1798801317792721	2	2	0	0	\\x70726f6a656374696f6e2f706c61696e
124	7219476626195983703	1798801323169256	1	1	0	0	\\x7061796565
112	3662140319945989431	1798801319968047	2	1	1	1798801319793749	\\x676f6e65
114	9020087166027186593	1798801320102210	1	1	0	0	\\x7374617465
126	9020087166027186593	1798801321477465	8	0	0	0	\\x72656675736564
115	9020087166027186593	1798801320111192	1	0	0	0	\\x7363686564756c6573
116	1328490200656867984	1798801320113902	1	1	0	0	\\x656e7469746965732f6f6666696365
125	1328490200656867984	1798801320246751	1	1	0	0	\\x73696e676c65746f6e2f7661756c74
131	8499593708331218226	1798801323306772	0	0	0	0	\\x66656564
118	7219476626195983703	1798801320135141	2	1	0	0	\\x73616761
117	9020087166027186593	1798801320122211	2	1	0	0	\\x73616761
121	1328490200656867984	1798801320173959	1	1	0	0	\\x656e7469746965732f74696c6c
128	9020087166027186593	1798801322264458	1	0	0	0	\\x726570656174
127	7219476626195983703	1798801320273485	1	0	0	0	\\x656d707479
129	7219476626195983703	1798801322284155	1	1	0	0	\\x6f6e6365
132	1328490200656867984	1798801323324347	1	1	0	0	\\x666565642f6e6f7465732f656e7469746965732f6f6666696365
130	9020087166027186593	1798801323300349	6	0	0	0	\\x66656564
120	9020087166027186593	1798801323376479	6	0	0	0	\\x6661696c6564
122	9020087166027186593	1798801323472692	5	0	0	0	\\x63616e63656c6c6564
123	9020087166027186593	1798801320196453	15	0	0	0	\\x6f7574626f78
\.

COPY stored_work.tenure_journal_sweeps (type, floor, garbage, at_us, horizon, reached, newest, kept, held, supersedes) FROM stdin;
8151244448388726469	0	0	1798801319858191	3	1798801319846612	1798801319846612	4	0	t
1653097064859489166	0	0	1798801319877109	1798801319875265	1798801319875265	1798801319875265	3	0	t
6118991916730684039	0	0	1798801319886562	1798801319884408	1798801319884408	1798801319884408	4	0	t
960225137990675555	0	0	1798801319892305	1798801319889001	1798801319889001	1798801319889001	1	0	t
1882804658230494396	0	0	1798801319898901	1798801319897081	1798801319897081	1798801319897081	9	0	t
5735809406767404057	0	0	1798801319906918	1798801319905084	1798801319905084	1798801319905084	2	0	t
3235728092565730194	0	0	1798801319914305	1798801319912385	1798801319912385	1798801319912385	2	0	t
8421785309294047176	0	0	1798801319922269	1798801319920400	1798801319920400	1798801319920400	3	0	t
1465777953338461795	0	0	1798801319930406	1798801319928425	1798801319928425	1798801319928425	1	0	t
6060878076564989852	0	0	1798801319940402	1798801319935233	1798801319935233	1798801319935233	12	0	t
5921205386598708629	0	0	1798801319950529	1798801319948578	1798801319948578	1798801319948578	1	0	t
3662140319945989431	1798801302608061	0	1798801319956311	1798801302608063	1798801302608066	1798801302608066	3	0	f
\.

COPY stored_work.tenure_journal_types (id, cluster, type_name, "position") FROM stdin;
4281495794064714820	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473	0
1328490200656867984	\\x636f6d706174	\\x	0
2625236485904278513	\\x636f6d706174	\\x6661696c696e672f62696c6c696e672d776f726b6572	0
7553286514938625602	\\x636f6d706174	\\x6661696c696e672f636c61696d732d636c61696d	0
804696994614097809	\\x636f6d706174	\\x61756374696f6e2d6c6f74	0
1771267937646906231	\\x636f6d706174	\\x72656e74616c2d72656e746572	0
7196671869894614605	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e72656e74616c5f62696b6573	0
135540189845862912	\\x636f6d706174	\\x72656e74616c2d62696b65	1798801249214680
6812560287193208010	\\x636f6d706174	\\x6661696c696e672f72656e74616c2d72656e746572	0
5180975036218959721	\\x636f6d706174	\\x63616c6c732d6c6564676572	0
6291244048524675155	\\x636f6d706174	\\x6661696c696e672f63616c6c732d636c65726b	0
3462698540054181922	\\x636f6d706174	\\x63616c6c732d7368656c66	0
5329749118707119097	\\x636f6d706174	\\x7661756c74	0
7678830328460105303	\\x636f6d706174	\\x70726f6a656374696f6e2e73746f726564	0
8151244448388726469	\\x636f6d706174	\\x62696c6c696e672d74656e616e74	1798801319846612
1653097064859489166	\\x636f6d706174	\\x62696c6c696e672d776f726b6572	1798801319875265
6118991916730684039	\\x636f6d706174	\\x62696c6c696e672d6e6f7465626f6f6b	1798801319884408
960225137990675555	\\x636f6d706174	\\x636c61696d732d706f6c696379	1798801319889001
1882804658230494396	\\x636f6d706174	\\x636c61696d732d636c61696d	1798801319897081
5735809406767404057	\\x636f6d706174	\\x61756374696f6e2d6465706f736974	1798801319905084
3235728092565730194	\\x636f6d706174	\\x74656e7572652e6c696d697473	1798801319912385
8421785309294047176	\\x636f6d706174	\\x72656e74616c2d72656e74616c	1798801319920400
1465777953338461795	\\x636f6d706174	\\x63616c6c732d6469617279	1798801319928425
6060878076564989852	\\x636f6d706174	\\x63616c6c732d636c65726b	1798801319935233
5921205386598708629	\\x636f6d706174	\\x70726f6a656374696f6e2e706c61696e	1798801319948578
3662140319945989431	\\x636f6d706174	\\x6d65746572	1798801302608066
9020087166027186593	\\x636f6d706174	\\x6f6666696365	0
7219476626195983703	\\x636f6d706174	\\x74696c6c	0
8499593708331218226	\\x636f6d706174	\\x70726573656e63652f6f6666696365	0
\.

COPY stored_work.tenure_journal_values (stream, checksum, key, data) FROM stdin;
2	3924043964	\\x4d6b726567697374657265640000	\\x79537f1d443388c09101
2	2248885513	\\x4d7a	\\x95000118cf000664000a03599501
2	772746946	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	2690104638	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	2113823969	\\x537190a5ae4fa2b6dffbfafffffffe	\\x94a472656164c4649303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102ce6b37872701
1	3821539043	\\x47	\\xbb748657f26c37a9496b127241c6f7af
9	2154190419	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccfa03
9	821184323	\\x4d7a	\\x9500011acf000664000a8d1a4f01
9	1835975315	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
9	4029294664	\\x539c823d4ba1e95b740501fffffffe	\\x94a472656164c4659303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccface6b37873001
5	3082653464	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccc803
5	1112497142	\\x4d7a	\\x9506011a0000
5	1367188176	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
10	388037294	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92cd01c203
10	3798710908	\\x4d7a	\\x9500011bcf000664000ab6e95601
10	4081384155	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
41	1389775964	\\x55789beb28b2a1118e2db700724b7eed95c7	\\x01
41	2744175546	\\x55660e6c3558c0b5f213	\\x92ae74656e7572652e6368616e676564c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
11	1832848573	\\x5336af240be9786995db23fffffffe	\\x94a9616e6e6f7461746564c502cd9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564ce6b37873201
11	1704370112	\\x5336af240be9786995db23fffffffd	\\x94a76279206e616d65c4469401c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a76279206e616d65ad617263686976652e6e6f746564ce6b37873302
11	4259308110	\\x5336af240be9786995db23fffffffc	\\x94a772656675736564c4559702aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107a56b6e6f776ece6b37873303
11	1093723398	\\x5336af240be9786995db23fffffffb	\\x94a463616c6cc4109205c40c9300c4079301a3616e799001ce6b37873304
11	1210297206	\\x5336af240be9786995db23fffffffa	\\x94c410bfdd4cd14b86a5b83755b8e663cc422dc40c9300c4079301a3616e7990c0ce6b37873304
11	1499665884	\\x5336af240be9786995db23fffffff9	\\x94a6636f6d6d6974c4109205c40c9300c4079301a3616e7990c0ce6b37873305
11	261097300	\\x5336af240be9786995db23fffffff8	\\x94b4756e66696e697368656420e2869220696e6e6572c40c9300c4079301a3616e799005ce6b37873306
23	2675876057	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
23	3160859036	\\x5566bd19734d339822b4	\\x92b1636c61696d732d706f6c6963792e616464c4799301009295a5636c617373aa506f6c6963792e616464b1636c61696d732d706f6c6963792e6164649292a6616d6f756e74a3696e7492af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
23	722392665	\\x5572fff99bfff4936ae3	\\x9b00ff0100a6636c69656e74a0a0c42cbd19734d339822b49201d9203131613266633634636631336164353265366230396630333362393537313637c09193c4084d6b6c6173740000c0c40a79537f1d443388c0910100
23	3335902083	\\x4d6b6c6173740000	\\x79537f1d443388c09102
23	495138473	\\x4d7a	\\x950001120000
23	2995692902	\\x556644e8535f5f09b22f	\\x92ae74656e7572652e6368616e676564c5017f9301009795a5636c617373ae4368616e6765645b436f7665725dc09192a57374617465018095a5636c617373a5436f766572c09292a6616d6f756e74a3696e7492a77061727469657393a5756e696f6e02a46e6f6e658095a5636c617373a750617274696573c09292a6686f6c646572a3616e7992b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a53a6a736f6ea1329192a6686f6c64657292a5756e696f6e93a674616767656492a6506572736f6e0392a44669726d048093a4656e756da09192c41a929301a6616d6f756e74c401009301a770617274696573c401c090
23	1547005307	\\x5572fff99bfff490572a	\\x9b01000200a6636c69656e74a0a0c42cbd19734d339822b49202d9207e36623337383733667e66333130386239623534383266623765303463393863c4d144e8535f5f09b22f91920192c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c6465729193c4084d6b6c6173740000c40a79537f1d443388c09101c40a79537f1d443388c0910200
23	1478896698	\\x5578774fbaae1814d4b1f0421ade99372c0e	\\x01
23	1509776008	\\x5572fff99bfff4805540	\\x9b02000300a86f70657261746f72a93132372e302e302e31d9257265706169722074657374732e636f6d7061742e636c61696d735f6170703a646f75626c65c0c4d144e8535f5f09b22f91920392c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c6465729000
31	3060275833	\\x53f700726a7de6176f7f78fffffffe	\\x94c40773746172746572c4216a6f622d33322d34363836663735303564653434333062323538342f7374617274ce6b37874000
32	462532686	\\x534686f7505de4430b2584fffffffe	\\x94a57374617274c4109205c40c9300c4079301a3616e7990c0ce6b37874001
33	2945824833	\\x530a78c5b45cb6cd25827afffffffe	\\x94c40e7374617274206f66207061757365c41392cb41dacde1d01114d0cb41dacde554100b94ce6b37874000
31	4235370207	\\x53f700726a7de6176f7f78fffffffd	\\x94a56669727374c4129300c4079301a3616e7990a673746f726564ce6b37874001
32	1737801932	\\x534686f7505de4430b2584fffffffd	\\x94c40e7374617274206f66206368696c64c40b92cb41dacde1d0125702c0ce6b37874001
31	1075362016	\\x53f700726a7de6176f7f78fffffffc	\\x94a6706173736564c4119300c4079301a3616e7990a56561726c79ce6b37874002
32	1102229892	\\x534686f7505de4430b2584fffffffc	\\x94c41077617463686564206279206368696c64c409cb41dacde1d014685cce6b37874001
35	3398821541	\\x53b0b9b194ef98f78ac1a5fffffffe	\\x94a56669727374c4129300c4079301a3616e7990a673746f726564ce6b37874001
31	4191127339	\\x53f700726a7de6176f7f78fffffffb	\\x94c4107374617274206f662065787069726564c41392cb41dacde1d01522d0cb41dacde1d015c17ece6b37874002
34	841254888	\\x53b806670dc7f3e6a98066fffffffe	\\x94c4106661696c757265206f66206669727374c46f9401c391c465969292b574657374732e636f6d7061742e776f726b5f617070aa537475636b4572726f7292a86275696c74696e73a9457863657074696f6ead666972737420697320646f776e91c4199300c4079301a3616e7990ad666972737420697320646f776e90c0c391920001ce6b37874000
34	567997469	\\x53b806670dc7f3e6a98066fffffffd	\\x94a67365636f6e64c4109205c40c9300c4079301a3616e799001ce6b37874001
31	2368029595	\\x53f700726a7de6176f7f78fffffffa	\\x94a765787069726564c40c9300c4079301a3616e7990c0ce6b37874003
31	1797936777	\\x53f700726a7de6176f7f78fffffff9	\\x94c4117374617274206f6620617070726f76616cc40b92cb41dacde1d01727f7c0ce6b37874003
41	3773749135	\\x55667a05434b241c6bc3	\\x92b361756374696f6e2d6465706f7369742e616464c4949301009295a5636c617373ab4465706f7369742e616464b361756374696f6e2d6465706f7369742e6164649392a6616d6f756e74a3696e7492a6736f75726365a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c422929300a6736f75726365c401a09300af6964656d706f74656e63795f6b6579c401c090
41	3815050195	\\x5572fff99bfff384d2fb	\\x9b00ff01ffa6636c69656e74a0a0c42d7a05434b241c6bc39301a0d9203935333363613534636163376366383635313565616133393830303536363233c09000
41	3789649567	\\x5572fff99bfff372462b	\\x9b01ff02ffa86f70657261746f72a93132372e302e302e31d9277265706169722074657374732e636f6d7061742e61756374696f6e735f6170703a646f75626c65c0c40a0e6c3558c0b5f21391019000
41	4032642867	\\x55668c7b5fe4c3843204	\\x92bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64c4949301009295a5636c617373b74465706f7369742e6164645f68756e64726564666f6c64bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c649292a6616d6f756e74a3696e7492af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
41	3325486395	\\x5572fff99bfff3716691	\\x9b02ff03ffa6636c69656e74a0a0c42c8c7b5fe4c38432049203d9207e36623337383735327e37396462303334633031616365643965666538316135c40a0e6c3558c0b5f21391029000
41	1487857253	\\x55785cd08819ce264a27c08a6d41e511d596	\\x9193cf00035d013b37e000cf000664000c8e996e92bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64b74465706f7369742e6164645f68756e64726564666f6c64
41	1436377336	\\x5572fff99bfff36f5c1e	\\x9b03ff04ffa86f70657261746f72a93132372e302e302e31b2726570616972206f66206120706572696f64c0c40c0e6c3558c0b5f21391cd012e9000
44	1185639465	\\x55667a05434b241c6bc3	\\x92b361756374696f6e2d6465706f7369742e616464c4949301009295a5636c617373ab4465706f7369742e616464b361756374696f6e2d6465706f7369742e6164649392a6616d6f756e74a3696e7492a6736f75726365a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c422929300a6736f75726365c401a09300af6964656d706f74656e63795f6b6579c401c090
44	1744821598	\\x5572fff99bfff36c979c	\\x9b00ff01ffa6636c69656e74a0a0c4607a05434b241c6bc39301a56669727374d94e74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339c09000
44	1856805402	\\x55660e6c3558c0b5f213	\\x92ae74656e7572652e6368616e676564c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
44	163631117	\\x5572fff99bfff36c1792	\\x9b01ff02ffa6636c69656e74a0a0c4607a05434b241c6bc39301a56669727374d94e74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865c40a0e6c3558c0b5f21391019000
45	1184065014	\\x4d6b7469636b657400003365376538653165323736333835376161363461663634313734366139383132000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203365376538653165323736333835376161363461663634313734366139383132cf4d7e881f32393407bc2f7368617264696e672f61756374696f6e2d6c6f742f686f6c6465729302c0c2c40cff4aecf71a107143e3d6384abc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0001cb41dacde1d48f8abbc3c30000
45	3993910584	\\x4d6b6772616e74656400003365376538653165323736333835376161363461663634313734366139383132000080000000000000008000000000000000	\\x26178ebaf5da239591d9203365376538653165323736333835376161363461663634313734366139383132
45	1076885643	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
57	1440391938	\\x53d9c6daa14d7067384af3fffffffc	\\x94c4126661696c757265206f66206661696c757265c4619401c391c457969292b574657374732e636f6d7061742e776f726b5f617070aa537475636b4572726f7292a86275696c74696e73a9457863657074696f6ea66f757462696491c4129300c4079301a3616e7990a66f757462696490c0c391920101ce6b37875201
45	4045331110	\\x4d6b7469636b657400003332326531643564613530356161643738306236323363396132363732383733000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203332326531643564613530356161643738306236323363396132363732383733cf43224f83e81398ffbb2f7368617264696e672f61756374696f6e2d6c6f742f6f6c6465729302c0c2c40cff4ab7817743e61dfc04c647bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0004cb41dacde1d491d59bc2c20000
45	527602323	\\x4d6b71756575650000c3a46e6e000080000000000000008000000000000004	\\x26178ebaf5da239591d9203332326531643564613530356161643738306236323363396132363732383733
45	3927765550	\\x4d6b6167650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9203332326531643564613530356161643738306236323363396132363732383733
57	3647148698	\\x53d9c6daa14d7067384af3fffffff9	\\x94a8616e6e6f756e6365c4109205c40c9300c4079301a3616e7990c0ce6b37875204
50	4162167497	\\x53b7817743e61dfc04c647fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dacde1d491b5c1cb41dacde1d491b5ebcb41dacde26a91b5ebce6b37875200
57	832562665	\\x53d9c6daa14d7067384af3fffffff8	\\x94c40d7374617274206f6620736f6c64c40b92cb41dacde1d4a758c9c0ce6b37875204
63	3985113883	\\x4d6b776865656c730000	\\x79537f1d443388c09102
45	1852566505	\\x4d6b7469636b657400006639306634353330303737623565626437323230383261326235623365383862000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206639306634353330303737623565626437323230383261326235623365383862cf4c0f2d865047700dbb2f7368617264696e672f61756374696f6e2d6c6f742f6e657765729302c0c2c40cff4a0b0a4b734992baa9592ebc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0006cb41dacde1d49467ddc2c20000
45	1675712716	\\x4d6b71756575650000c3a46e6e000080000000000000008000000000000006	\\x26178ebaf5da239591d9206639306634353330303737623565626437323230383261326235623365383862
45	65345565	\\x4d6b6167650000000080000000000000008000000000000006	\\x26178ebaf5da239591d9206639306634353330303737623565626437323230383261326235623365383862
63	199750807	\\x4d7a	\\x95000114cf000664000d6fb90601
52	2175147309	\\x530b0a4b734992baa9592efffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dacde1d49453c1cb41dacde1d49453d4cb41dacde26a9453d4ce6b37875200
45	4230202079	\\x4d6b73686172650000c3a46e6e000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593010305
45	2064136182	\\x4d6b6e6578740000000080000000000000018000000000000005	\\x26178ebaf5da239591a4c3a46e6e
45	1067266953	\\x4d6b7469636b657400006335626131326537353937323831643339646334376539356639323036313230000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206335626131326537353937323831643339646334376539356639323036313230cf31c3994bd025818abc2f7368617264696e672f61756374696f6e2d6c6f742f757267656e749302c0c2c40cff4ace01740030d32b26a035bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0507cb41dacde1d498609dc2c20000
45	2920695920	\\x4d6b71756575650000c3a46e6e00007ffffffffffffffb8000000000000007	\\x26178ebaf5da239591d9206335626131326537353937323831643339646334376539356639323036313230
45	1481106150	\\x4d6b6167650000000080000000000000008000000000000007	\\x26178ebaf5da239591d9206335626131326537353937323831643339646334376539356639323036313230
63	3236283795	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
53	1216079950	\\x53ce01740030d32b26a035fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dacde1d497f3aacb41dacde1d497f3cdcb41dacde26a97f3cdce6b37875200
45	340749988	\\x4d6b6e6578740000000080000000000000008000000000000009	\\x26178ebaf5da239591a3626f62
45	3207579406	\\x4d6b73686172650000626f62000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000109
45	4037531627	\\x4d6b7469636b657400003137383765636262613734363033313330616131326133306331313630363836000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203137383765636262613734363033313330616131326133306331313630363836cf3b30a18de058a24bbb2f7368617264696e672f61756374696f6e2d6c6f742f6f746865729302c0c2c40cff4ae68d6db1e48172bc0b85bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a3626f620008cb41dacde1d49b1208c2c20000
45	2662392459	\\x4d6b71756575650000626f62000080000000000000008000000000000008	\\x26178ebaf5da239591d9203137383765636262613734363033313330616131326133306331313630363836
45	1084667037	\\x4d6b6167650000000080000000000000008000000000000008	\\x26178ebaf5da239591d9203137383765636262613734363033313330616131326133306331313630363836
45	864519654	\\x4d7a	\\x950012cd07e70000
54	4209084341	\\x53e68d6db1e48172bc0b85fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dacde1d49a96a1cb41dacde1d49a96b3cb41dacde26a9a96b3ce6b37875200
46	1463608274	\\x4d6b6e6578740000000080000000000000008000000000000002	\\x26178ebaf5da239591a0
46	252279830	\\x4d6b73686172650000000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000102
46	2349767599	\\x4d6b7469636b657400006164363361656363363836323234323564336336313061356461346136616634000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206164363361656363363836323234323564336336313061356461346136616634cf12ef06e1b6775daebc2f7368617264696e672f61756374696f6e2d6c6f742f7061757365649302c0c2c40cff4a82ffd24f03e0eb586eb8d9237363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564a00001cb41dacde1d49e0959c2c20000
46	1177321096	\\x4d6b71756575650000000080000000000000008000000000000001	\\x26178ebaf5da239591d9206164363361656363363836323234323564336336313061356461346136616634
46	519878461	\\x4d6b6167650000000080000000000000008000000000000001	\\x26178ebaf5da239591d9206164363361656363363836323234323564336336313061356461346136616634
46	624605506	\\x4d7a	\\x950005cd01d40000
46	1336759141	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
55	2826998249	\\x5382ffd24f03e0eb586eb8fffffffe	\\x94c42a717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564c41c93cb41dacde1d49d6f48cb41dacde1d49d6f60cb41dacde26a9d6f60ce6b37875200
57	17950519	\\x53d9c6daa14d7067384af3fffffffe	\\x94c40e7374617274206f6620736c656570c41392cb41dacde1d4a1e017cb41dacde1d4a1da88ce6b37875200
57	523163424	\\x53d9c6daa14d7067384af3fffffffd	\\x94a5736c656570c40c9300c4079301a3616e7990c0ce6b37875201
58	2424672036	\\x537c3e73129935d30cb4d1fffffffe	\\x94c40e7374617274206f6620636c6f7365c41392cb41dacde1d4a38f3acb41dacde558a2de65ce6b37875200
57	1395845939	\\x53d9c6daa14d7067384af3fffffffb	\\x94a473746570c40c9300c4079301a3616e7990c0ce6b37875202
59	81691894	\\x53ed550be09bbe2a600d8dfffffffe	\\x94c40d7374617274206f6620736f6c64c41392cb41dacde1d4a4e483cb41fb09e190000000ce6b37875200
56	1057362670	\\x5303a8b8703dedfa50a0d5fffffffe	\\x94c40e7374617274206f6620636c6f7365c41392cb41dacde1d4a5bd91cb41fb09e190000000ce6b37875200
57	539249422	\\x53d9c6daa14d7067384af3fffffffa	\\x94a46c617374c40c9300c4079301a3616e7990c0ce6b37875203
63	148036210	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
63	3327544777	\\x5572fff99bfff28fcd41	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
65	3683500002	\\x4d6b776865656c730000	\\x79537f1d443388c09102
65	2847332757	\\x4d7a	\\x95000114cf000664000d7172d001
65	3285734498	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
65	2576593372	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
65	870336488	\\x5572fff99bfff28dcfd6	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
68	3382662513	\\x4d6b776865656c730000	\\x79537f1d443388c09102
68	3876503924	\\x4d7a	\\x95000114cf000664000d743bc901
68	398122346	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
68	4015754812	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
68	926853946	\\x5572fff99bfff28bbb99	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
62	3592525400	\\x47	\\x3d0601f90cc3c904edd7a29cfa238aad
70	3473117758	\\x5383f06afc35ffa12fc6ddfffffffe	\\x94c4117374617274206f6620617070726f76616cc40b92cb41dacde1d8411aa1c0ce6b37876100
71	4190859334	\\x536a598e9ce585922ce61ffffffffe	\\x94c40c7374617274206f6620656e64c41392cb41dacde1d84787f4cb41dacde55c3cd55ece6b37876100
73	1087711382	\\x53409f8bf0e7ed7097d9f3fffffffe	\\x94c40c7374617274206f6620656e64c41392cb41dacde1d84a5399cb41fb09e190000000ce6b37876100
71	4024994598	\\x536a598e9ce585922ce61ffffffffd	\\x94c40d64656c6179206f6620ff656e64c409cb41fb09e190000000ce6b37876600
73	3804085340	\\x53409f8bf0e7ed7097d9f3fffffffd	\\x94c40d64656c6179206f6620ff656e64c409cb41dacde55c3cd5a6ce6b37876600
70	3846661131	\\x5383f06afc35ffa12fc6ddfffffffd	\\x94c40c7374617274206f6620656e64c41392cb41dacde1db03aaafcb41dacde55f03a5e8ce6b37876c00
70	2296559781	\\x5383f06afc35ffa12fc6ddfffffffc	\\x94c41264656c6179206f6620ff617070726f76616cc409cbfff0000000000000ce6b37876c00
78	3931686976	\\x496ed7a70b0952b09c3baab8a752576e64	\\x000664001074f3810000000000000000
93	759995209	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
93	649581772	\\x4d6b6100ffc3a90000ffffffffffffffff7a0000ffffffffffffffffffffffffffffffff	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a46c617374
99	2924658597	\\x466e65777300690000000000000004	\\x00066400107c238400066400107c238493a0c4079301a373747290a164
98	2617457961	\\x4d663582da7d85d3eca6	\\x9394a3737472a3696e74a56279746573a455554944c3c502619301009695a5636c617373b84368616e6765645b53616d706c6564207c204e6f7465645dc09192a5737461746592a5756e696f6e93a674616767656492af617263686976652e73616d706c65640192ad617263686976652e6e6f746564048095a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720292a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740392a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273030292a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640492ac617263686976652e72616e670592a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280
130	3945710729	\\x23466e6f746573	\\x00000000000000050006640011e595fd
93	3251574105	\\x4d6b610000800000000000000aff000000000000000000000000000000000003	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374656e
99	3270924633	\\x4d6b8000000000000004	\\xa13405ae9c53991491a164
99	1286560262	\\x466e65777300690000000000000005	\\x00066400107c238400066400107c238493a0c4079301a373747290a165
93	4079231806	\\x4d6b610000800000000000000200ff000000000000000000000000000000000002	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a374776f
99	2108498935	\\x23466e657773	\\x000000000000000500066400107c2384
99	2327344044	\\x4d6b8000000000000005	\\xa13405ae9c53991491a165
99	238697402	\\x4d7a	\\x950005690000
93	2107400590	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
104	2928317228	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000000	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40791a57468697264
104	2396904013	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000001	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40891a6666f75727468
106	602800020	\\x47	\\xbd69beafa902dc56fdcbbc03b46192f1
93	3370877140	\\x4d6b00000000000000000000000000000000000000000000000000000000	\\x3582da7d85d3eca69192af617263686976652e73616d706c6564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
107	2884499030	\\x47	\\xaf10f49b129bbbd61a363058a726fd83
112	1056345925	\\x2343	\\x0006640011b01456
124	348495371	\\x49e3693a465d8d3b7697aae2fdf61b6655	\\x0006640011b639650000000000000000
93	3744918569	\\x4d7a	\\x950005cd01eb0000
105	1310509214	\\x49b66193c8d0ce7d76a55907d8928078ea	\\x0006640011b639650000000000000003
127	2282666996	\\x4935c8a76207a28e62c5217dd856a57f42	\\x0006640011b71c4000000000000000069602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109
98	2374677646	\\x4d6b6100007fffffffffffffff00ffff000000000000000000000000000000000001	\\x3582da7d85d3eca69192ad617263686976652e6e6f74656491a86e65676174697665
98	1768731517	\\x4d7a	\\x950001440000
99	4052391596	\\x4d6b8000000000000001	\\xa13405ae9c53991491a161
99	1004783300	\\x4d66a13405ae9c539914	\\x9391a3696e74c2c4269301009195a5636c617373ac4368616e6765645b7374725dc09192a57374617465a373747280
129	2272423426	\\x4969873922847cb8eb8b0fe921dd53eeab	\\x0006640011d5c78a0000000000000007
99	942192193	\\x4d6b8000000000000002	\\xa13405ae9c53991491a162
130	517698589	\\x466e6f746573006e616e6e	\\x
99	1125855606	\\x466e65777300690000000000000003	\\x00066400107c238400066400107c238493a0c4079301a373747290a163
99	3233804086	\\x4d6b8000000000000003	\\xa13405ae9c53991491a163
130	1019118301	\\x466e6f74657300690000000000000003	\\x0006640011e595fd0006640011e595fd93ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a163
130	2504714930	\\x466e6f74657300690000000000000004	\\x0006640011e595fd0006640011e595fd93ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a164
130	3281803288	\\x466e6f74657300690000000000000005	\\x0006640011e595fd0006640011e595fd93ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a165
\.

COPY stored_work.tenure_projections (cluster, name, origin, "position") FROM stdin;
compat	table.billing_tenants	billing-tenant in journal 93049574b2894c4eb7e6354569ba617e	1798801200492512
compat	table.rental_bikes	rental-bike in journal 93049574b2894c4eb7e6354569ba617e	1798801249214680
compat	stored	meter in journal 93049574b2894c4eb7e6354569ba617e	1798801302608063
\.

COPY stored_work.tenure_projections_marks (cluster, name, entity_id, form, log, changes, has_moved) FROM stdin;
compat	table.billing_tenants	\\xff6175646974	[null, false]	0	0	f
compat	table.billing_tenants	\\x6e6577	4397c6697669d1cc	1798801200061007	1	f
compat	table.billing_tenants	\\x6d69677261746564	4397c6697669d1cc	0	9	f
compat	table.billing_tenants	\\x646f726d616e74	4397c6697669d1cc/12a4f56f8076c34b	1798801191033237	1	f
compat	table.billing_tenants	\\x657261736564	4397c6697669d1cc/12a4f56f8076c34b	1798801191239867	1	f
compat	table.billing_tenants	\\xff726576696577	["4397c6697669d1cc/12a4f56f8076c34b seal:marks:dbfd45c8378ebcf4 seal:maps:48542866b7e2820d", null, true]	0	0	f
compat	table.rental_bikes	\\xff6175646974	[null, false]	0	0	f
compat	table.rental_bikes	\\x61	ec6acf815f35cc27	1798801248467206	1	f
compat	table.rental_bikes	\\x62	ec6acf815f35cc27	1798801248580304	1	f
compat	table.rental_bikes	\\x63	ec6acf815f35cc27	1798801248762825	1	f
compat	table.rental_bikes	\\xff726576696577	["ec6acf815f35cc27/8500b44ece5f36d8 seal:marks:11887d7c374cc5b2 seal:maps:bb8d156fd46a8558", null, true]	0	0	f
\.

SELECT pg_catalog.setval('stored_work.tenure_journal_batches_id_seq', 166, true);

SELECT pg_catalog.setval('stored_work.tenure_journal_streams_id_seq', 132, true);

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
