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
1328490200656867984	0	11	1	{4}	{2}	{2}
1328490200656867984	0	13	1	{7}	{2}	{2}
1328490200656867984	0	14	1	{3}	{4}	{4}
8151244448388726469	1798883088166876	9	1	{9}	{1}	{1}
8151244448388726469	1798883088166877	12	1	{5}	{2}	{2}
1328490200656867984	0	15	1	{7}	{3}	{3}
1328490200656867984	0	16	1	{7}	{4}	{4}
1328490200656867984	0	17	1	{7}	{5}	{5}
1328490200656867984	0	22	1	{13}	{1}	{1}
1328490200656867984	0	26	1	{17}	{1}	{1}
1328490200656867984	0	39	1	{24}	{1}	{1}
1328490200656867984	0	40	1	{25}	{1}	{1}
1328490200656867984	0	42	1	{26}	{1}	{1}
1328490200656867984	0	43	1	{24}	{2}	{2}
1328490200656867984	0	44	1	{24}	{3}	{3}
1328490200656867984	0	45	1	{27}	{1}	{1}
1328490200656867984	0	46	1	{28}	{1}	{1}
1328490200656867984	0	50	1	{30}	{1}	{1}
8151244448388726469	1798883250069469	18	1	{10}	{1}	{1}
1653097064859489166	1798883250133051	21	1	{12}	{1}	{1}
1653097064859489166	1798883250133052	23	1	{14}	{1}	{1}
1653097064859489166	1798883250133053	29	1	{11}	{2}	{2}
6118991916730684039	1798883250161053	28	1	{15}	{3}	{3}
960225137990675555	1798883250181020	47	1	{23}	{3}	{3}
1882804658230494396	1798883250220925	49	1	{29}	{2}	{2}
1328490200656867984	0	61	1	{43}	{1}	{1}
1328490200656867984	0	63	1	{45}	{1}	{1}
1328490200656867984	0	68	1	{47}	{1}	{1}
1328490200656867984	0	73	1	{25}	{2}	{2}
1328490200656867984	0	74	1	{49}	{1}	{1}
1328490200656867984	0	75	1	{49}	{2}	{2}
1328490200656867984	0	76	1	{50}	{1}	{1}
804696994614097809	0	84	1	{54}	{1}	{1}
804696994614097809	0	85	1	{55}	{1}	{1}
1328490200656867984	0	86	1	{56}	{1}	{1}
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
1882804658230494396	1798883250220926	51	1	{31}	{1}	{1}
7815896396040110425	1798883250269003	62	1	{44}	{1}	{1}
7815896396040110425	1798883250269004	66	1	{46}	{1}	{1}
7815896396040110425	1798883250269005	69	1	{42}	{2}	{2}
5735809406767404057	1798883250288124	79	1	{48}	{4}	{4}
5735809406767404057	1798883250288126	81	1	{51}	{2}	{2}
3235728092565730194	1798883250304971	71	1	{41}	{7}	{7}
1328490200656867984	0	104	1	{69}	{1}	{1}
1328490200656867984	0	106	1	{71}	{1}	{1}
1328490200656867984	0	107	1	{72}	{1}	{1}
1328490200656867984	0	108	1	{25}	{3}	{3}
1328490200656867984	0	111	1	{75}	{1}	{1}
1328490200656867984	0	112	1	{77}	{1}	{1}
1328490200656867984	0	114	1	{71}	{2}	{2}
1328490200656867984	0	116	1	{79}	{1}	{1}
1328490200656867984	0	117	1	{80}	{1}	{1}
1328490200656867984	0	118	1	{71}	{3}	{3}
135540189845862912	1798883176585696	103	1	{68}	{1}	{1}
135540189845862912	1798883176585697	105	1	{70}	{1}	{1}
135540189845862912	1798883176585698	109	1	{73}	{1}	{1}
1328490200656867984	0	121	1	{75}	{2}	{2}
1328490200656867984	0	122	1	{71}	{4}	{4}
1328490200656867984	0	123	1	{82}	{1}	{1}
1328490200656867984	0	124	1	{75}	{3}	{3}
1328490200656867984	0	127	1	{86}	{1}	{1}
5180975036218959721	0	132	1	{83}	{1}	{1}
1328490200656867984	0	134	1	{92}	{1}	{1}
3462698540054181922	0	137	1	{98}	{1}	{1}
1328490200656867984	0	138	1	{100}	{1}	{1}
3462698540054181922	0	139	1	{101}	{1}	{1}
1328490200656867984	0	140	1	{103}	{1}	{1}
1328490200656867984	0	143	1	{105}	{1}	{1}
1328490200656867984	0	145	1	{106}	{1}	{1}
1328490200656867984	0	146	1	{107}	{1}	{1}
8421785309294047176	1798883250318941	110	1	{74}	{1}	{1}
6060878076564989852	1798883250369060	125	1	{84}	{1}	{1}
6060878076564989852	1798883250369061	126	1	{85}	{1}	{1}
6060878076564989852	1798883250369062	128	1	{87}	{1}	{1}
6060878076564989852	1798883250369063	129	1	{88}	{1}	{1}
6060878076564989852	1798883250369064	130	1	{89}	{1}	{1}
6060878076564989852	1798883250369065	131	1	{90}	{1}	{1}
6060878076564989852	1798883250369066	133	1	{91}	{1}	{1}
6060878076564989852	1798883250369068	135	2	{93,94}	{1,1}	{1,1}
1328490200656867984	0	155	1	{113}	{1}	{1}
1328490200656867984	0	156	1	{114}	{1}	{1}
1328490200656867984	0	160	1	{116}	{1}	{1}
3662140319945989431	1798883232641534	159	1	{115}	{3}	{3}
1328490200656867984	0	162	1	{118}	{1}	{1}
1328490200656867984	0	163	1	{116}	{2}	{2}
1328490200656867984	0	166	1	{118}	{2}	{2}
1328490200656867984	0	167	1	{114}	{2}	{2}
6118991916730684039	1798883250161057	33	1	{19}	{2}	{2}
6118991916730684039	1798883250161058	34	1	{16}	{4}	{4}
6118991916730684039	1798883250161061	37	1	{21}	{2}	{2}
1882804658230494396	1798883250220927	52	1	{32}	{1}	{1}
1882804658230494396	1798883250220928	53	1	{33}	{1}	{1}
1882804658230494396	1798883250220929	54	1	{34}	{1}	{1}
1882804658230494396	1798883250220930	55	1	{35}	{1}	{1}
1882804658230494396	1798883250220931	56	1	{36}	{1}	{1}
1882804658230494396	1798883250220932	57	1	{37}	{1}	{1}
1882804658230494396	1798883250220933	58	1	{40}	{1}	{1}
3235728092565730194	1798883250304980	94	1	{52}	{7}	{7}
3235728092565730194	1798883250304981	97	1	{53}	{3}	{3}
8421785309294047176	1798883250318944	119	1	{76}	{2}	{2}
8421785309294047176	1798883250318945	120	1	{78}	{2}	{2}
1465777953338461795	1798883250341098	149	1	{104}	{6}	{6}
6060878076564989852	1798883250369069	136	1	{95}	{1}	{1}
6060878076564989852	1798883250369071	151	1	{108}	{2}	{2}
6060878076564989852	1798883250369073	153	1	{109}	{2}	{2}
5921205386598708629	1798883250387936	165	1	{111}	{3}	{3}
3662140319945989431	1798883232641537	168	1	{115}	{4}	{4}
3662140319945989431	1798883232641538	169	1	{115}	{5}	{5}
9020087166027186593	0	170	1	{119}	{1}	{1}
1328490200656867984	0	171	1	{121}	{1}	{1}
7219476626195983703	0	172	1	{123}	{1}	{1}
9020087166027186593	0	173	1	{122}	{1}	{1}
1328490200656867984	0	174	1	{127}	{1}	{1}
7219476626195983703	0	175	1	{129}	{1}	{1}
5329749118707119097	0	176	1	{110}	{1}	{1}
1328490200656867984	0	177	1	{130}	{1}	{1}
7219476626195983703	0	178	1	{134}	{1}	{1}
1328490200656867984	0	179	1	{137}	{1}	{1}
\.

COPY stored_work.tenure_journal_claims (stream, epoch, ended, version) FROM stdin;
1	1798883073953824	0	0
2	1798883073953824	0	0
3	1798883074533329	0	0
4	1798883074579036	0	0
5	1798883074604121	0	0
6	1798883074820153	0	0
7	1798883075121159	0	0
8	1798883075395365	0	0
3	1798883075537967	1798883074533329	1
1	1798883086674888	1798883073953824	1
9	1798883086867521	0	0
5	1798883087247169	1798883074604121	5
3	1798883087508649	1798883075537967	2
4	1798883087595052	1798883074579036	1
7	1798883087712331	1798883075121159	1
3	1798883087889009	1798883087508649	3
7	1798883088295019	1798883087712331	2
7	1798883088970872	1798883088295019	3
7	1798883089696281	1798883088970872	4
10	1798883091658252	0	0
6	1798883091809074	1798883074820153	2
6	1798883091965050	1798883091809074	4
11	1798883091965050	0	0
12	1798883092123814	0	0
13	1798883092140931	0	0
14	1798883092205305	0	0
15	1798883092389432	0	0
16	1798883092524541	0	0
17	1798883092577021	0	0
18	1798883092607519	0	0
18	1798883092638374	1798883092607519	0
19	1798883092765509	0	0
20	1798883092853727	0	0
20	1798883092949056	1798883092853727	2
21	1798883092949056	0	0
22	1798883093058789	0	0
21	1798883093075491	1798883092949056	2
22	1798883093203075	1798883093058789	0
22	1798883093261953	1798883093203075	0
22	1798883094213356	1798883093261953	0
22	1798883094245414	1798883094213356	0
23	1798883110430734	0	0
24	1798883111052600	0	0
25	1798883111379838	0	0
24	1798883111519255	1798883111052600	1
26	1798883111567686	0	0
24	1798883111912003	1798883111519255	2
27	1798883112285608	0	0
28	1798883112583860	0	0
23	1798883112852227	1798883110430734	2
23	1798883112922225	1798883112852227	3
29	1798883113285106	0	0
30	1798883113488266	0	0
31	1798883113511139	0	0
32	1798883113571131	0	0
33	1798883113651430	0	0
34	1798883113809013	0	0
35	1798883113905012	0	0
36	1798883114033713	0	0
37	1798883114077819	0	0
38	1798883114193068	0	0
38	1798883114245057	1798883114193068	0
39	1798883114257035	0	0
40	1798883114335151	0	0
41	1798883131190115	0	0
42	1798883131634552	0	0
43	1798883131687493	0	0
44	1798883131736704	0	0
45	1798883131761042	0	0
46	1798883131886621	0	0
47	1798883131960473	0	0
48	1798883152130790	0	0
25	1798883152814615	1798883111379838	1
49	1798883152954626	0	0
49	1798883153102096	1798883152954626	1
41	1798883153460164	1798883131190115	8
50	1798883153725676	0	0
48	1798883153957136	1798883152130790	1
48	1798883154041007	1798883153957136	2
48	1798883154350094	1798883154041007	3
48	1798883154418210	1798883154350094	4
51	1798883154765081	0	0
52	1798883154922784	0	0
53	1798883154981312	0	0
54	1798883155018385	0	0
55	1798883155062721	0	0
56	1798883155080988	0	0
57	1798883155157902	0	0
58	1798883155204789	0	0
59	1798883155284328	0	0
60	1798883155359891	0	0
61	1798883155427345	0	0
62	1798883155467207	0	0
63	1798883155510262	0	0
64	1798883155550019	0	0
65	1798883155642925	0	0
66	1798883175149880	0	0
67	1798883175149880	0	0
68	1798883175889471	0	0
69	1798883175945375	0	0
70	1798883176013392	0	0
25	1798883176038430	1798883152814615	2
71	1798883176045130	0	0
72	1798883176067097	0	0
73	1798883176089904	0	0
74	1798883176160821	0	0
75	1798883176205074	0	0
71	1798883176220589	1798883176045130	1
76	1798883176231910	0	0
77	1798883176245014	0	0
78	1798883176327760	0	0
79	1798883176385755	0	0
80	1798883176487878	0	0
71	1798883176545133	1798883176220589	2
75	1798883186649033	1798883176205074	1
66	1798883187981167	1798883175149880	1
67	1798883187981167	1798883175149880	1
71	1798883188389512	1798883176545133	3
81	1798883188512075	0	0
74	1798883188512075	1798883176160821	4
76	1798883188814836	1798883176231910	8
82	1798883188895272	0	0
78	1798883189273115	1798883176327760	7
75	1798883189781847	1798883186649033	2
83	1798883202254690	0	0
84	1798883202254690	0	0
85	1798883202625939	0	0
86	1798883202663928	0	0
83	1798883210619212	1798883202254690	0
87	1798883210619212	0	0
84	1798883210873286	1798883202254690	1
85	1798883211014245	1798883202625939	1
83	1798883219326620	1798883210619212	0
88	1798883219326620	0	0
84	1798883219656054	1798883210873286	4
87	1798883219656054	1798883210619212	1
85	1798883219817216	1798883211014245	1
83	1798883227785777	1798883219326620	0
89	1798883227785777	0	0
84	1798883228081039	1798883219656054	7
87	1798883228081039	1798883219656054	4
88	1798883228081039	1798883219326620	1
90	1798883228169000	0	0
91	1798883228246628	0	0
92	1798883228331364	0	0
94	1798883228357062	0	0
93	1798883228357062	0	0
83	1798883228490743	1798883227785777	1
95	1798883228505061	0	0
96	1798883228531264	0	0
97	1798883228531264	0	0
98	1798883228584445	0	0
99	1798883228608608	0	0
100	1798883228638772	0	0
102	1798883228653072	0	0
101	1798883228653072	0	0
103	1798883228655290	0	0
104	1798883228909335	0	0
105	1798883229009030	0	0
106	1798883229026137	0	0
107	1798883229036180	0	0
108	1798883229125200	0	0
109	1798883229202082	0	0
83	1798883229453537	1798883228490743	1
110	1798883232025803	0	0
112	1798883232025803	0	0
111	1798883232025803	0	0
113	1798883232421406	0	0
114	1798883232440989	0	0
115	1798883232601095	0	0
116	1798883232641005	0	0
117	1798883232670645	0	0
118	1798883232726865	0	0
116	1798883232749049	1798883232641005	1
118	1798883247991160	1798883232726865	1
114	1798883248045789	1798883232440989	1
117	1798883249994065	1798883232670645	1
117	1798883250013538	1798883249994065	2
117	1798883250451564	1798883250013538	2
119	1798883250805129	0	0
120	1798883250846418	0	0
121	1798883250857090	0	0
122	1798883250893586	0	0
123	1798883250953146	0	0
124	1798883250953146	0	0
125	1798883251031586	0	0
126	1798883251098141	0	0
127	1798883251122568	0	0
124	1798883251157490	1798883250953146	2
128	1798883251200794	0	0
125	1798883251207632	1798883251031586	2
129	1798883251238363	0	0
126	1798883251253577	1798883251098141	1
130	1798883251371167	0	0
129	1798883251414725	1798883251238363	1
131	1798883251429172	0	0
132	1798883251477994	0	0
110	1798883251492237	1798883232025803	1
131	1798883251636126	1798883251429172	4
124	1798883252095610	1798883251157490	4
125	1798883252225435	1798883251207632	4
126	1798883252371977	1798883251253577	3
110	1798883252434654	1798883251492237	1
129	1798883252457039	1798883251414725	1
131	1798883252684416	1798883251636126	6
133	1798883253475663	0	0
134	1798883253510723	0	0
124	1798883253977278	1798883252095610	6
110	1798883254149151	1798883252434654	1
125	1798883254326361	1798883252225435	6
126	1798883254395144	1798883252371977	5
131	1798883254478149	1798883252684416	8
135	1798883254545101	0	0
136	1798883254574034	0	0
137	1798883254622979	0	0
129	1798883254635344	1798883252457039	1
\.

COPY stored_work.tenure_journal_erasures (stream, seq, type, "position") FROM stdin;
6	2	8151244448388726469	1798883250069468
20	1	6118991916730684039	1798883250161048
21	1	6118991916730684039	1798883250161049
117	1	3662140319945989431	1798883232641536
\.

COPY stored_work.tenure_journal_events (stream, seq, kind, checksum, data) FROM stdin;
2	1	1235147928798238711	3936559278	\\x919101
3	1	163620015970503917	589016620	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d7d
4	1	163620015970503917	20834174	\\x7b2234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
7	1	163620015970503917	623039821	\\x7b22756964223a2031343537373338303439393931393436323638312c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
8	1	163620015970503917	3958315226	\\x7b227365616c3a6d61726b733a64633135636539383662313664376134223a205b226666222c20315d7d
3	2	163620015970503917	1587850655	\\x7b2236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a633565313038616338383030303633223a205b226666222c20315d7d
9	1	5657184847695845478	585949787	\\x9291ccfa03
3	3	163620015970503917	174006923	\\x7b2230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a633565313038616338383030303633223a205b226666222c20315d7d
4	2	163620015970503917	1178945	\\x7b2264343037323262323836623837613663223a205b22366536353737222c20305d2c202234643735383431383536363232656261223a205b223634366637323664363136653734222c20305d7d
5	2	8947925049047052359	3243362348	\\x9291ccc803
7	2	163620015970503917	373511766	\\x7b22756964223a20302c20226c6f7374223a20312c2022756e74696c223a20302c202272657472795f6174223a20302e307d
3	4	163620015970503917	349031140	\\x7b2263313635323663326137353539623432223a205b2236643639363737323631373436353634222c20325d2c202230366234316565323838366237393233223a205b22366536353737222c20315d2c202236633861306531323565643531613830223a205b223634366637323664363136653734222c20315d2c20227365616c3a6d6170733a633565313038616338383030303633223a205b226666222c20315d7d
7	3	163620015970503917	2759840113	\\x7b22756964223a2031363834383137393231303338323535353934352c20226c6f7374223a20312c2022756e74696c223a20313739383838333038383136363837372c202272657472795f6174223a20302e307d
7	4	163620015970503917	2271336565	\\x7b22756964223a2031363834383137393231303338323535353934352c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
7	5	163620015970503917	3363775964	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
10	1	5657184847695845478	2036471578	\\x9291cd01c203
12	1	2522453973822713543	597256132	\\x9190
13	1	163620015970503917	3510986499	\\x7b2233623731376436616133616137363637223a205b2237333734363537303733222c20315d7d
14	1	2522453973822713543	585230163	\\x9190
17	1	163620015970503917	825067474	\\x7b2233623731376436616133616137363637223a205b223638363136653634366336353732222c20315d7d
15	3	2522453973822713543	3671770198	\\x9193a5696e6e6572a5696e6e6572a76f776e206b6579
11	2	2522453973822713543	3413511849	\\x9191a6636f6d6d6974
19	2	2522453973822713543	176882262	\\x9192a96175746f6d61746963a56b65796564
16	4	2522453973822713543	3135750417	\\x9194a463616c6ca5696e6e6572a5696e6e6572a76f776e206b6579
21	2	2522453973822713543	4228997149	\\x9191ab7365636f6e64206c696665
24	1	163620015970503917	3530329628	\\x7b227365616c3a636c61737365732d653631326637306463363831346265633a66313064643539313064316135633439223a205b226666222c20315d7d
25	1	163620015970503917	1712355878	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e307d
26	1	163620015970503917	2803850862	\\x7b2234643735383431383536363232656261223a205b223730222c20305d7d
24	2	163620015970503917	3065503537	\\x7b2237363662366130626635643537633864223a205b223730222c20315d2c20227365616c3a636c61737365732d653631326637306463363831346265633a66313064643539313064316135633439223a205b226666222c20315d7d
24	3	163620015970503917	2862717211	\\x7b2237363662366130626635643537633864223a205b223730222c20315d2c20227365616c3a636c61737365732d653631326637306463363831346265633a66313064643539313064316135633439223a205b226666222c20315d2c20227365616c3a686973746f72793a66326233336438343536343362656330223a205b226666222c20315d7d
27	1	163620015970503917	2801606158	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a66326233336438343536343362656330222c20313739383838333131323034353031362c20313739383739363731323034353031362c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
28	1	163620015970503917	2207517114	\\x7b2264757479223a2022636c61737365732d65363132663730646336383134626563222c20227365616c223a20227365616c3a636c61737365732d653631326637306463363831346265633a66313064643539313064316135633439227d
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
43	1	163620015970503917	4142142130	\\x7b2237313165323736323737306531333262223a205b22366336353734373436353732326436333666373537323639363537323733222c20315d7d
44	1	2522453973822713543	3950338933	\\x9190
45	1	163620015970503917	2253407745	\\x7b2233623731376436616133616137363637223a205b22373036663733373436353634222c20315d7d
46	1	2522453973822713543	446260614	\\x9190
47	1	163620015970503917	1035360527	\\x7b2231326166613763656431343435393361223a205b22366336353734373436353732326436333666373537323639363537323733222c20305d7d
42	2	2522453973822713543	2767204623	\\x9191a4706f7374
41	7	1895817130847260421	3204368508	\\x91989305c0c09293c0c0c0c39293c0c0c0c2000104cb0000000000000000cb0000000000000000
25	2	163620015970503917	1400553931	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e302c202261756374696f6e2d6465706f736974223a20333135333630303030302e307d
49	1	163620015970503917	622823249	\\x7b2265346437623363613739643562386365223a205b223634222c20315d7d
49	2	163620015970503917	2012942328	\\x7b2265346437623363613739643562386365223a205b223634222c20315d2c20227365616c3a686973746f72793a38396437313334316130316236653666223a205b226666222c20315d7d
50	1	163620015970503917	2771384678	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a38396437313334316130316236653666222c20313739383838333135333433363134302c20313739383739363735333433363134302c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
48	4	6581630609200806022	1220759690	\\x9105
51	2	6581630609200806022	3447807481	\\x9102
54	1	2522453973822713543	2255688312	\\x9190
55	1	2522453973822713543	2318680043	\\x9190
56	1	163620015970503917	4117823620	\\x7b2233623731376436616133616137363637223a205b22363836663663363436353732222c20315d7d
57	1	2522453973822713543	449962002	\\x9190
58	1	2522453973822713543	3273179797	\\x9190
59	1	2522453973822713543	2824109929	\\x9190
52	7	1895817130847260421	3872833224	\\x91989305c0c0929301c0c0c29293c0c0c0c2010409cb41dace31d4c6b277cb41dace31d4c6ab99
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
25	3	163620015970503917	2816086808	\\x7b22636c61696d732d706f6c696379223a20333135333630303030302e302c202261756374696f6e2d6465706f736974223a20333135333630303030302e302c202272656e74616c2d62696b65223a20333135333630303030302e307d
73	1	4570593704664825501	3455792265	\\x91919101
74	1	2750827676402982940	1208015098	\\x91a0
75	1	163620015970503917	3531796395	\\x7b22756964223a20313135363838393131313235323936303931372c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
77	1	163620015970503917	304994766	\\x7b2237646136663638616562333963643934223a205b223663363536363734222c20315d7d
71	2	163620015970503917	2579648383	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a66303365373738326435326430633835223a205b226666222c20315d7d
79	1	163620015970503917	2482409426	\\x7b2277616c6b73223a205b5b5b302c20315d2c2022333135333630303030302e302032207365616c3a686973746f72793a66303365373738326435326430633835222c20313739383838333137363331303530342c20313739383739363737363331303530342c20302c206e756c6c5d5d2c20226c656674223a205b5d7d
80	1	163620015970503917	1883976118	\\x7b227365616c3a6d61726b733a37616565383834393962613066663364223a205b226666222c20315d7d
71	3	163620015970503917	2452095453	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a66303365373738326435326430633835223a205b226666222c20315d2c20227365616c3a6d6170733a38356462306539333561663164373736223a205b226666222c20315d7d
76	2	2750827676402982940	1295745244	\\x91b9323230302d30312d30315430303a30303a30302b30303a3030
78	2	2750827676402982940	4062841376	\\x91d920323032372d30312d30325431303a34363a31362e3139323137322b30303a3030
75	2	163620015970503917	2500146132	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
71	4	163620015970503917	2427178579	\\x7b2230373562356534316435336564306238223a205b223631222c20315d2c20227365616c3a686973746f72793a66303365373738326435326430633835223a205b226666222c20315d2c20227365616c3a6d6170733a38356462306539333561663164373736223a205b226666222c20315d2c20227365616c3a636c61737365732d666165393730333866636230653838623a34346562666139613536356438643664223a205b226666222c20315d7d
82	1	163620015970503917	2937898624	\\x7b2264757479223a2022636c61737365732d66616539373033386663623065383862222c20227365616c223a20227365616c3a636c61737365732d666165393730333866636230653838623a34346562666139613536356438643664227d
75	3	163620015970503917	2402937647	\\x7b22756964223a2031373231323833323039313530303230313338392c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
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
95	1	5309964915363708512	3147789097	\\x91929090
98	1	1587189963601968083	4283171510	\\x91c0
100	1	163620015970503917	2423457112	\\x7b2236333066666438333635306666396334223a205b223636373536633663222c20315d7d
101	1	1587189963601968083	2057244669	\\x91c0
103	1	163620015970503917	1519735981	\\x7b2235333137336436303165663564613539223a205b223636373536633663222c20305d7d
105	1	163620015970503917	2329147484	\\x7b2233623731376436616133616137363637223a205b223634222c20315d7d
106	1	163620015970503917	954335239	\\x7b2261396266356661353364633230336239223a205b223634222c20305d7d
107	1	163620015970503917	738030984	\\x7b2231353530373339343933373862626665223a205b223634222c20315d7d
104	6	2522453973822713543	2017598698	\\x9195af312d36363431333233643966663137af322d36363431333233643966663137af332d36363431333233643966663137af342d36363431333233643966663137af352d36363431333233643966663137
108	2	5309964915363708512	1600762695	\\x91929292a56b65796564dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000092a76f726465722037c090
109	2	5309964915363708512	1060837777	\\x9192909193a56669727374a4646f6e6501
113	1	163620015970503917	3303976105	\\x7b2232653730646437383965656534373063223a205b22222c20315d7d
114	1	163620015970503917	1048535272	\\x7b22756964223a2031353935363334363633393135373137313830342c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
115	3	9177894670973780159	3890499533	\\x9103
116	1	163620015970503917	3077405244	\\x7b2232656563363530633365333039616636223a205b223664222c20315d7d
118	1	163620015970503917	3767646520	\\x7b22756964223a2031353935363334363633393135373137313830342c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
116	2	163620015970503917	2749211879	\\x7b2231313465346161346632633132393934223a205b223664222c20305d2c202232656563363530633365333039616636223a205b223664222c20315d7d
111	3	6839045491422094988	171141053	\\x9192d9316d6574657220696e206a6f75726e616c203464366364346631653435383438313362656463373935386239376638653437cf000664132412f1ff
118	2	163620015970503917	2017704878	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
114	2	163620015970503917	1448333723	\\x7b22756964223a20302c20226c6f7374223a20302c2022756e74696c223a20302c202272657472795f6174223a20302e307d
115	4	9177894670973780159	1387104685	\\x9104
115	5	9177894670973780159	1018267770	\\x9105
119	1	1973645563259887776	348792507	\\x9195dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe000000000000090809080
121	1	163620015970503917	1902160550	\\x7b2264373537303135623539643764333831223a205b2237333734363137343635222c20315d7d
123	1	9177894670973780159	861236797	\\x9114
122	1	1973645563259887776	2065788738	\\x9195c09192bc6a6f622d3132322d326235346130356365356636396361623566326192fb14809080
127	1	163620015970503917	1859280647	\\x7b2232656563363530633365333039616636223a205b223733363136373631222c20315d7d
129	1	9177894670973780159	2694472650	\\x9101
110	1	9177894670973780159	3945273282	\\x9101
130	1	163620015970503917	2909259137	\\x7b2232656563363530633365333039616636223a205b22222c20315d7d
134	1	9177894670973780159	3723738960	\\x9108
137	1	163620015970503917	3425480410	\\x7b2238623264396265333739653437653339223a205b223636363536353634222c20315d7d
\.

COPY stored_work.tenure_journal_gaps (type, following, last, server) FROM stdin;
0	0	0	1798882893.828910 16385 16664 836
8151244448388726469	1798883088166875	3	1798882893.828910 16385 16664 872
960225137990675555	1798883111851460	0	1798882893.828910 16385 16664 975
5735809406767404057	1798883153573887	0	1798882893.828910 16385 16664 1074
135540189845862912	1798883176585695	0	1798882893.828910 16385 16664 1169
3662140319945989431	1798883232641531	0	1798882893.828910 16385 16664 1405
8151244448388726469	1798883250069467	1798883088166877	1798882893.828910 16385 16664 1405
1653097064859489166	1798883250133049	0	1798882893.828910 16385 16664 1405
6118991916730684039	1798883250161047	0	1798882893.828910 16385 16664 1405
960225137990675555	1798883250181019	1798883111851462	1798882893.828910 16385 16664 1405
1882804658230494396	1798883250220923	0	1798882893.828910 16385 16664 1405
7815896396040110425	1798883250269001	0	1798882893.828910 16385 16664 1405
5735809406767404057	1798883250288121	1798883153573888	1798882893.828910 16385 16664 1405
3235728092565730194	1798883250304964	0	1798882893.828910 16385 16664 1405
8421785309294047176	1798883250318940	0	1798882893.828910 16385 16664 1405
1465777953338461795	1798883250341092	0	1798882893.828910 16385 16664 1405
6060878076564989852	1798883250369059	0	1798882893.828910 16385 16664 1405
5921205386598708629	1798883250387933	0	1798882893.828910 16385 16664 1405
\.

COPY stored_work.tenure_journal_holds (stream, at_us, holder, key, holder_key) FROM stdin;
2	1798883074320529	2	\\xff419729880dccc23f396aebb8ebeff578c0	\\xff4adef9ec00efeef5e41836
5	1798883074644427	5	\\xff419739072271a28543872dcc5105309c73	\\xff4ae356daaf6239cb3405a8
6	1798883074841669	6	\\xff417cd6de4dbf45d8c41d2fb17fe3071931	\\xff4a8b0e3bc20f3ccd9a9f82
9	1798883087300200	9	\\xff41dfdfe704d949016cb4bdec7021c238b0	\\xff4a295c97a1c93d46da5732
9	1798883087591106	9	\\xff4183663968f988e93faad91bb836e3e5fa	\\xff4a8eb14d5e3f0ec3ce3e11
5	1798883087928998	5	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
5	1798883087946414	5	\\xff4174871d1cff789d5eaa4b306cb08488d7	\\xff4aea86bcc5b6f5f506c8eb
10	1798883091697022	10	\\xff41ae9679dc4a8786e2d5c28a45bfe3f61c	\\xff4ad3d0689012dd55b341c6
11	1798883092013313	11	\\xff41f7c509262067dc1fc1625c873a1b7a8e	\\xff4a128cb9a9093e9321c469
12	1798883092286115	12	\\xff415f58d890c2e89d7979faa0041b5eed93	\\xff42
14	1798883092286115	14	\\xff4179fb12f048d5b3acde4ffa6031be2cb2	\\xff4aac4d9daa5f46c4c28733
14	1798883092286115	14	\\xff4111c1e6e6d448c0de25a603ac345dc6ea	\\xff4ad00741a7740cbc068b15
14	1798883092599726	14	\\xff410181c017a5a05f7c82c811e9dd57b57a	\\xff4a0ca31264b5db5cdee7e6
16	1798883092629764	11	\\x6a6f622d31312d31323863623961393039336539333231633436392f63616c6c	\\xff4a128cb9a9093e9321c469
11	1798883092724480	11	\\x6a6f622d31312d31323863623961393039336539333231633436392f636f6d6d6974	\\xff4a128cb9a9093e9321c469
16	1798883092788005	11	\\x6a6f622d31312d31323863623961393039336539333231633436392d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\xff4a128cb9a9093e9321c469
16	1798883092826064	11	\\x6a6f622d31312d31323863623961393039336539333231633436392d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\xff4a128cb9a9093e9321c469
16	1798883092840970	11	\\x6a6f622d31312d31323863623961393039336539333231633436392d37353731343963306434396139613363363262362f6f776e	\\xff4a128cb9a9093e9321c469
20	1798883094009131	20	\\xff4190c7537377a8a0e4f91e312de20b9361	\\xff4f000664131bbdf3df0000000000000000
21	1798883094238034	21	\\xff4115c00d8a14cf59d59e7636cd92d44465	\\xff4f000664131bbf68400000000000000001
31	1798883113653407	32	\\x6a6f622d33322d63653863363436336662656133323131623433302f7374617274	\\xff4ace8c6463fbea3211b430
31	1798883113653407	32	\\xff444e7cb65b49474a5b56570c0166dbf5eb	\\xff4ace8c6463fbea3211b430
33	1798883113834203	33	\\xff41131f7fe5eec93560b9eeaa2e1552875f	\\xff4ac0c418a339f1df03b9d9
34	1798883113869776	34	\\xff41b74414a0f4721b3b5f16740458c9ec9f	\\xff4a00503ec4c9ffa695bb10
32	1798883113993065	32	\\xff41ed8cc003faa5e1544e6d62c68123cda0	\\xff4ace8c6463fbea3211b430
31	1798883114025469	31	\\xff41aa31ab959319ba5f4216864362f51464	\\xff4a58a350eda1592ac2d5f9
36	1798883114069663	34	\\x6a6f622d33342d30303530336563346339666661363935626231302f7365636f6e64	\\xff4a00503ec4c9ffa695bb10
37	1798883114127038	35	\\x6a6f622d33352d63353964323464386538336539616461376666652f6f776e	\\xff4ac59d24d8e83e9ada7ffe
35	1798883114189533	35	\\xff41aef26fb601c346a41b2810677714ccd5	\\xff4ac59d24d8e83e9ada7ffe
39	1798883114288523	39	\\xff415f58d890c2e89d7979faa0041b5eed93	\\xff42
44	1798883133017703	44	\\xff4119e4e4500e2dedcce62b60ac840246f8	\\xff4a5f5a13a2b9a4df559246
46	1798883133025039	46	\\xff4170d8eccf1a52a19898f696eb8ae67773	\\xff4a78c85973fec845eeb93e
42	1798883136701579	42	\\xff413fbdabf6d6dd7fbb98cad0b69b241079	\\xff4a5f49c37d4fd9475701d4
42	1798883136736060	42	\\x6a6f622d34322d35663439633337643466643934373537303164342d63383565633862393938326564326231336630352f233835303238373834333366373335383431653937363665373038626537393461	\\xff4a5f49c37d4fd9475701d4
41	1798883153729480	41	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
54	1798883155041107	54	\\xff41f94a69ab1fa8eab0010ac0317cda34ac	\\xff4a2b0e6476bee3e9deb652
55	1798883155222541	55	\\xff41146fa7a5c0f40a9c125e3ffc276c61ff	\\xff4a1c54d21699311079e7f2
57	1798883155224982	57	\\xff419b439e10f90fc84d1075f67429e7f092	\\xff4a1e214a765d64cc7346b9
58	1798883155321108	58	\\xff412e9f0be825d529a6371d90f8e5b68a55	\\xff4ae6c9a9426d28f0467081
59	1798883155429011	59	\\xff418571c9ede8dae0d3e883ee3f7df9e258	\\xff4a244960a1ce6793c39072
60	1798883155497051	60	\\xff41498545940450daecdb62a4930dc2168a	\\xff4af3f40057a95ff75255f8
63	1798883155595894	63	\\xff41cd8ea75ca4e717c8914f4ff5aa6acef6	\\xff4ab3b9745fb32f1a11535d
64	1798883155628883	64	\\xff41935a6143f8c5ab31270461bccb5db0aa	\\xff4a19ed00bb7be3d1ea1c68
61	1798883155661056	61	\\xff41b6f88add25887c32ad1be1a6ab9d09f6	\\xff4a57d17418f5e0839e2c5d
65	1798883155676539	62	\\x6a6f622d36322d35356538633131353130613330333131626539652f616e6e6f756e6365	\\xff4a55e8c11510a30311be9e
62	1798883155717105	62	\\xff41880dc9d4bca98df62636f8b32be6e53f	\\xff4a55e8c11510a30311be9e
74	1798883188753705	74	\\xff418eadd814fddede79cf0913d867595ef7	\\xff4a1fefacfc57eab8781688
76	1798883193833740	76	\\xff41e11c89fa0be9f211c467a9cc8148f8ea	\\xff4a6f85766db0933d47870c
78	1798883193985207	78	\\xff41f5e1146f09ebd9134eddb25dd7a7d26a	\\xff4aee78fd6a8577d80e952f
85	1798883202661646	84	\\x6a6f622d38342d39663364653732656434373562373463636139312f6e6f7465	\\xff4a9f3de72ed475b74cca91
91	1798883228276859	91	\\xff4187ecd4b200468916838e98ce1775525c	\\xff4aa13c08a0aea42009308a
94	1798883228407737	91	\\x6a6f622d39312d61313363303861306165613432303039333038612f6e6f7465	\\xff4aa13c08a0aea42009308a
84	1798883228465799	84	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
87	1798883228465799	87	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
88	1798883228465799	88	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\xff53
84	1798883228500405	84	\\xff4172a8c3104d0c777f862256512f7efc24	\\xff4a9f3de72ed475b74cca91
87	1798883228500405	87	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
88	1798883228500405	88	\\xff41c6d63ec09e283a0b437fed219e8badd9	\\xff4a2dc2427de2dbdf5d23a5
88	1798883228500405	88	\\xff41ad73654cdac237444142db3a896f5c4e	\\x72656d696e646572
93	1798883228560270	93	\\xff41aac9bd74d1493a38ab722ac1c88bd042	\\xff4a19a3fe4fe90a84d65412
95	1798883228624952	95	\\xff41c2501612a80a08dbdc8b904002906aac	\\xff4ac6a866377191e668151e
109	1798883229219759	109	\\xff416d580ce921b8e86ec1cc2995508f90bf	\\xff4a24fbea80929924c2b45c
109	1798883229257074	109	\\xff413cf81b3d2f6957fbec688e0ebe8c5ed4	\\xff4a95131580c678d501ecbd
90	1798883231268709	90	\\xff417dae107374670f2f0c9eafd03d39a413	\\xff4f0006641323ceb3280000000000000001
124	1798883250974668	124	\\xff413136f6ba59cf9de9661c2095a393eecf	\\xff4a00d4e10cff0e5a8fea58
123	1798883250974668	122	\\xff52eb96257dad6dc20fc8e75659b3e80098	\\xff4a2b54a05ce5f69cab5f2a
123	1798883251047504	122	\\x6a6f622d3132322d32623534613035636535663639636162356632612f637265646974	\\xff4a2b54a05ce5f69cab5f2a
125	1798883251054519	125	\\xff4188ba099d93eb805534c819b583b4520c	\\xff4a3768c600d9a3b8a3c236
122	1798883251079644	122	\\xff410fad5608ed01cc21b8886bbbeb2311a1	\\xff4a2b54a05ce5f69cab5f2a
124	1798883253549083	124	\\xff41678071e44d49637fed02cc5eaccadbe1	\\xff4500d4e10cff0e5a8fea58
128	1798883253736498	128	\\xff41aa83ad312d8a651c2e0d88cf8cf439fc	\\xff4f00066413252e231a0000000000000004
125	1798883253902749	125	\\xff4132c9502d40bf96cf3fb5b6eec8fd2475	\\xff453768c600d9a3b8a3c236
126	1798883253965897	126	\\xff416ce128cff7c395bc8213dd5e5acf8304	\\xff459a38bad112f78517700a
131	1798883254043298	131	\\xff41da2ab5681b58bba40d34e2eb2a7878ee	\\xff550006641325319f340000000000000006
128	1798883254426903	128	\\xff41268a49f1a133f192c1c9f62ad465a65e	\\xff4f00066413252e231a0000000000000001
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
278460392145352104	\\x74656e7572652e6a6f622d77617463686572	\\x
2146935262722390574	\\x636c61696d732d636c61696d2e66616c6c6261636b	\\x9301009195a5636c617373ae436c61696d2e66616c6c6261636bb5636c61696d732d636c61696d2e66616c6c6261636b9080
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
52	6	0	0	f	f
53	2	0	0	f	f
76	1	0	0	f	f
78	1	0	0	f	f
104	5	0	0	f	f
108	1	0	0	f	f
109	1	0	0	f	f
111	2	0	0	f	f
115	0	2	0	f	f
5	1	0	0	f	f
11	1	0	0	f	f
15	2	0	0	f	f
16	3	0	0	f	f
19	1	0	0	f	f
23	2	0	0	f	f
29	1	0	0	f	f
41	6	0	0	f	f
42	1	0	0	f	f
48	3	0	0	f	f
51	1	0	0	f	f
\.

COPY stored_work.tenure_journal_meta (one, journal_id) FROM stdin;
1	4d6cd4f1e4584813bedc7958b97f8e47
\.

COPY stored_work.tenure_journal_readers (type, "position", name) FROM stdin;
8151244448388726469	3	\\x7461626c652e62696c6c696e675f74656e616e7473
9148222212672026426	1798883111851462	\\x353537383737346662616165313831346434623166303432316164653939333732633065
2847372906272394092	1798883153573888	\\x353537383962656232386232613131313865326462373030373234623765656439356337
135540189845862912	1798883176585698	\\x7461626c652e72656e74616c5f62696b6573
3662140319945989431	1798883232641535	\\x73746f726564
3662140319945989431	1798883232641535	\\x706c61696e
\.

COPY stored_work.tenure_journal_receipts (stream, at_us, checksum, key, digest, answer) FROM stdin;
2	1798883074320529	906569080	\\x7265676973746572	\\x9784018e19ab7e5ceb4e7c56c81e51ad	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909101
48	1798883154098910	1816921602	\\x7e36623338633735327e37626436303865623238373331623766653031323037	\\xff00646174653662333863373532	\\x9300c45e9301a46e6f6e659193a4656e756da09192c44a9293c408062a2562b0c31081909194bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64a0808092a6616d6f756e74af6964656d706f74656e63795f6b657990c0
2	9223372036854775807	3659857384	\\xff419729880dccc23f396aebb8ebeff578c0	\\x	\\xca4d42549567e11900000000000000000000000000000000
2	1798883074474152	2992079959	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909101
5	1798883074644427	3765107293	\\x7265676973746572	\\xfba20e453f6f03adb706521bba943f1e	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4080cfb45293c7cd73800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909102
51	1798883154778985	3750053406	\\x74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339	\\xff7765629dff3ee3aee3d1ac20202020	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408bbec316b033e6e9b01c0af6964656d706f74656e63795f6b657993c408d504a6a6992e240101c0909001
5	9223372036854775807	384344051	\\xff419739072271a28543872dcc5105309c73	\\x	\\xca4d42549567e11900000000000000000000000000000000
5	1798883074706199	942783501	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102
6	1798883074841669	1898928369	\\x7265676973746572	\\x2454eeda1d144b3ae32aefe239af384a	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c40802f2c231361b6e3b00c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c090909103
51	1798883154864369	3264515810	\\x74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865	\\x500c8db9904e03113aa9c25b4ea1357a	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408bbec316b033e6e9b01c0af6964656d706f74656e63795f6b657993c4083233837edd295f5901c0909002
6	9223372036854775807	886774768	\\xff417cd6de4dbf45d8c41d2fb17fe3071931	\\x	\\xca4d42549567e11900000000000000000000000000000000
6	1798883074881451	587388606	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909103
5	1798883074967918	2299956544	\\x7e36623338633730347e37353864356166613565373765653661343239646562	\\xff00646174653662333863373034	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
52	1798883154946653	1614591684	\\x7e36623338633735337e39313962633833613431633962653465633730336334	\\xff00646174653662333863373533	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097ad61756374696f6e2d7363616e730000cb000000000000000081a772756e6e696e670191a772756e6e696e67c2
62	1798883155473462	3554201256	\\x7e36623338633735337e37316364666461623233616131313137326233323562	\\xff00646174653662333863373533	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
9	1798883087300200	2843112932	\\x7265676973746572	\\x0ac25906c44df0550157d860aa0acd6f	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c408a75024e95bc9573600c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091ccfa
9	9223372036854775807	660670345	\\xff41dfdfe704d949016cb4bdec7021c238b0	\\x	\\xe9d0c1b9f2f93b2900000000000000000000000000000000
9	1798883087428709	3415885554	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccfa
9	1798883087591106	2420951959	\\x7e36623338633731307e61626233373665306531656565613938363832353635	\\xff00646174653662333863373130	\\x9300c4529301a46e6f6e659193a4656e756da09192c43e9293c408062a2562b0c31081909194ba62696c6c696e672d74656e616e742e626567696e5f6175646974a0808091af6964656d706f74656e63795f6b657990c0
9	9223372036854775807	2691810387	\\xff4183663968f988e93faad91bb836e3e5fa	\\x	\\xe9d0c1b9f2f93b2900000000000000000000000000000000
5	9223372036854775807	3076758673	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
5	9223372036854775807	2748117911	\\xff4174871d1cff789d5eaa4b306cb08488d7	\\x9f02010001a0cb0000000000000000c200c400c40cff4aea86bcc5b6f5f506c8eb0090c40000c2	\\xe9d0c1b9f2f93b290000000000000001ca4d42549567e119
10	1798883091697022	1330462390	\\x7265676973746572	\\x1cc279093d6e15fb0a16ee1def3d2ce3	\\x9300c4d59301009395a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39093a4656e756da09192c46b9293c408062a2562b0c31081909194b762696c6c696e672d74656e616e742e7265676973746572af54656e616e742e72656769737465728082a6616d6f756e7493c4087f580c2ce39e1c5800c0af6964656d706f74656e63795f6b657993c408364f6865472d358c01c0909091cd01c2
10	9223372036854775807	3162340621	\\xff41ae9679dc4a8786e2d5c28a45bfe3f61c	\\x	\\xe9d0c1b9f2f93b2900000000000000000000000000000000
10	1798883091741138	3999560212	\\xff44ebd410fff6cd8fb4e087f8f63281a3bd	\\xf663c54d48baf37d54bbc0c753462233	\\x9303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091cd01c2
6	1798883091901735	671830819	\\x7e36623338633731347e61653231346561623962326161656232633234633266	\\xff00646174653662333863373134	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b562696c6c696e672d74656e616e742e64656c657465a0808091af6964656d706f74656e63795f6b657990c0
6	1798883091901735	5335157	\\xff418e362b7cd3af2e5f40078dfb3f3d6564	\\x	\\x000000000000000000000000000000000000000000000000
11	1798883092013313	2061803118	\\x7e36623338633731347e34313835333538353961343365323931643134323334	\\xff00646174653662333863373134	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
11	9223372036854775807	3831560547	\\xff41f7c509262067dc1fc1625c873a1b7a8e	\\x	\\xe9d0c1b9f2f93b2900000000000000000000000000000000
12	1798883092173012	52047836	\\x7e36623338633731347e34393362303061653566616530626365323032396164	\\xff00646174653662333863373134	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
12	1798883092173012	3244442376	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f02000000a0cb0000000000000000c200c400c4000090c40c1ac1b91d5a87f98a8e55b39400c2	\\xe9d0c1b9f2f93b2900000000000000000000000000000000
14	1798883092286115	3060262715	\\x7e36623338633731347e31313063353133306638643630643562373162643662	\\xff00646174653662333863373134	\\x9300c44c9301a46e6f6e659193a4656e756da09192c4389293c408062a2562b0c31081909194b462696c6c696e672d776f726b65722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
14	1798883092286115	1693326324	\\xff44ad5fb58fd3f0f05591aca795623bd385	\\xafcabc566b9508887970ae17c4cda543	\\x9602b14a6f6243616e63656c6c65644572726f72d921746865206a6f62202763616e63656c6c656427207761732063616e63656c6c656491b474656e7572652e6a6f622d63616e63656c6c6564c4209301009195a5636c617373b14a6f6243616e63656c6c65644572726f72c09080c40190
12	9223372036854775807	1994467302	\\xff415f58d890c2e89d7979faa0041b5eed93	\\x	\\xe9d0c1b9f2f93b2900000000000000000000000000000000
14	9223372036854775807	3805958171	\\xff4179fb12f048d5b3acde4ffa6031be2cb2	\\x	\\xe9d0c1b9f2f93b2900000000000000000000000000000000
14	9223372036854775807	4182190551	\\xff4111c1e6e6d448c0de25a603ac345dc6ea	\\x	\\xe9d0c1b9f2f93b2900000000000000000000000000000000
14	1798883092418964	4019864598	\\xff441a93f121283437c448af3dc2b6c8da13	\\xafcabc566b9508887970ae17c4cda543	\\x9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564
14	9223372036854775807	3388827647	\\xff410181c017a5a05f7c82c811e9dd57b57a	\\x9f05000100b4537475636b4572726f723a20666f7220676f6f64cb41dace31c523b58cc200c400c40cff4a0ca31264b5db5cdee7e60090c40000c2	\\x000000000000000000000000000000000000000000000000
39	9223372036854775807	3908542220	\\xff415f58d890c2e89d7979faa0041b5eed93	\\x	\\xc52482e13823e45500000000000000000000000000000000
40	1798883114346663	3122737896	\\x68616e646c65722d66666436313531303662386336313963666539616234646236633665316264372f233662353838346639373361373739656166383133643538626462613464613239	\\x6f533a48cf49fab5a2a5084e25dcbec7	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408a5038c613a1ebbf700c0af6964656d706f74656e63795f6b657993c408f72e797c5d1cd37401c0909001
15	1798883092471580	668079660	\\x68616e646c65722d39306137636433653038383362383461386163613438393935643036373566632f236463633131633739386232306236333735376434623435343262653334346334	\\xb097ab2e361c446316da8fefcb254d9d	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408b683f887a0c82e4101c0909001
14	1798883092471580	1901017156	\\xff440ebaa30997ac1814412fe6f4961c90e8	\\xafcabc566b9508887970ae17c4cda543	\\x9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107
15	1798883092599726	2496638521	\\x68616e646c65722d39306137636433653038383362383461386163613438393935643036373566632f236566333632656461623233333637633261656532653235353732396465386564	\\x9a09cea74105462bea61b6680fef1302	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408074cf6ad6cd2427b01c0909002
14	1798883092599726	955860586	\\xff44954e48b7da65ab00b0759761060b2493	\\xafcabc566b9508887970ae17c4cda543	\\x9302aa537475636b4572726f72a8666f7220676f6f64
98	1798883228714897	1089776245	\\x7e36623338633739647e63356433653534633661356562376561343365643735	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
16	9223372036854775807	1079919529	\\x6a6f622d31312d31323863623961393039336539333231633436392f63616c6c	\\x95235ad81ae499246db6995a51d1e912	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408be5ae97e6a88aab300c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4085e9328c93c2076ee01c0909001
15	1798883092641030	2465017167	\\x68616e646c65722d39306137636433653038383362383461386163613438393935643036373566632f6f776e	\\xd3d5fa5030f1b863842ecc1995928650	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4086ec12d4e22c839a201c0909003
11	9223372036854775807	2195459571	\\x6a6f622d31312d31323863623961393039336539333231633436392f636f6d6d6974	\\x2c995206896b5904620bde95f8aba071	\\x9300c4759301a46e6f6e659193a4656e756da09192c4619293c408062a2562b0c31081909194b362696c6c696e672d776f726b65722e6e6f7465ab576f726b65722e6e6f74658082a47465787493c408b7de657ef59bb1a000c0af6964656d706f74656e63795f6b657993c40881fe50be9e24f34801c09090c0
16	9223372036854775807	2964996416	\\x6a6f622d31312d31323863623961393039336539333231633436392d37353731343963306434396139613363363262362f236238646638396561633130383766623763363433653165396436316464386266	\\x15fa0016aa016963e1329284753f61f8	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c40842d2b0d0a24236cb01c0909002
19	1798883092818262	1035514477	\\x7e36623338633731357e31623231363133306132346230346335343761626166	\\xff00646174653662333863373135	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
62	9223372036854775807	1658626758	\\xff41880dc9d4bca98df62636f8b32be6e53f	\\x	\\x000000000000000000000000000000000000000000000000
16	9223372036854775807	3297804205	\\x6a6f622d31312d31323863623961393039336539333231633436392d37353731343963306434396139613363363262362f233234313563383139653435323961356463333861323739363333333163373266	\\x9b320753b1c2e60c173586b519cc5490	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408295cabaf9580a6b700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4084589c78d0223971001c0909003
19	1798883092830352	4221354461	\\x6f776e	\\xca6d856f4c0bd847552dd10e1349b4b6	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c0909002
16	9223372036854775807	1672941578	\\x6a6f622d31312d31323863623961393039336539333231633436392d37353731343963306434396139613363363262362f6f776e	\\xf9e741865643567b577aa0fe6b26b337	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408af3e890deb5b124700c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408b7ab5d4ecdef598401c0909004
20	1798883092865658	172433546	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
20	1798883092918184	1794007960	\\x64656c657465	\\xc5313e5e061a92445c1eae7e708c1a32656e6473	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c408bc632122ae2509a500c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
21	1798883092995428	234886480	\\x6e6f7465	\\xb55f83a36a5778c19d34d0e4a3f1f4cb	\\x9300c48f9301a3696e749193a4656e756da09192c47c9293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465ad4e6f7465626f6f6b2e6e6f74658083a47465787493c408ea2fc92030f1ff9200c0a963616e5f737469636b93c4088cf14439d39ff01202c0af6964656d706f74656e63795f6b657993c408a3ec31287163280101c0909001
21	1798883093059580	2221846024	\\x64656c657465	\\xa456f787f794223cb513777bb1ed84c8656e6473	\\x9300c486930192a46c697374a37374729193a4656e756da09192c46d9293c408062a2562b0c31081909194b762696c6c696e672d6e6f7465626f6f6b2e64656c657465af4e6f7465626f6f6b2e64656c6574658082a86661726577656c6c93c40891114179311d36ed00c0af6964656d706f74656e63795f6b657993c408da9ffd5b6773b7df01c0909091aa6669727374206c696665
21	1798883093114513	82607536	\\x7e36623338633731357e32363962383862656262303739366239613230363164	\\xff00646174653662333863373135	\\x9300c45b9301a3696e749193a4656e756da09192c4489293c408062a2562b0c31081909194b562696c6c696e672d6e6f7465626f6f6b2e6e6f7465a0808093a474657874a963616e5f737469636baf6964656d706f74656e63795f6b65799001
20	9223372036854775807	4189341086	\\xff4190c7537377a8a0e4f91e312de20b9361	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dace31c54634a0c200c400c412ff4f000664131bbdf3df00000000000000000090c40000c2	\\x000000000000000000000002000000000000000000000000
21	9223372036854775807	3929465075	\\xff4115c00d8a14cf59d59e7636cd92d44465	\\x9f03020200be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dace31c54f7ca8c200c400c412ff4f000664131bbf684000000000000000010090c40000c2	\\x000000000000000000000002000000000000000000000000
23	1798883111408337	3557930569	\\x3830613633306135616634313766623632303861343337303531336435646637	\\xafb3112adaf2796b3f3e8c369b1c0025	\\x9300c4739301a3696e749193a4656e756da09192c4609293c408062a2562b0c31081909194b1636c61696d732d706f6c6963792e616464aa506f6c6963792e6164648082a6616d6f756e7493c408d904f97e24baef8900c0af6964656d706f74656e63795f6b657993c4082aaac856541e6ea901c0909001
23	1798883111558678	2105999881	\\x7e36623338633732387e38633464366366636336326638393131346432303662	\\xff00646174653662333863373238	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b1636c61696d732d706f6c6963792e616464a0808092a6616d6f756e74af6964656d706f74656e63795f6b65799003
29	1798883113332448	428035242	\\x74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339	\\xff7765629e301c2679ec65af20202020	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408c8a87ee7274ba55a00c0af6964656d706f74656e63795f6b657993c408d504a6a6992e240101c0909001
29	1798883113457841	2777190401	\\x74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865	\\xff776562d786cf79d7ca510a20202020	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408019de7905f90f13b00c0af6964656d706f74656e63795f6b657993c4083233837edd295f5901c0909002
31	1798883113526642	389042190	\\x7e36623338633732617e32393330343233666433323466373630633134336439	\\xff00646174653662333863373261	\\x9300c44d9301a3696e749193a4656e756da09192c43a9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465a0808092a474657874af6964656d706f74656e63795f6b65799001
32	1798883113588107	3632585759	\\x7e36623338633732617e38303264383664306465646336313964326335626162	\\xff00646174653662333863373261	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
31	9223372036854775807	3987626440	\\x6a6f622d33322d63653863363436336662656133323131623433302f7374617274	\\x171469650ccea50cc52c5d24aeda9c1b	\\x9300c4629301a46e6f6e659193a4656e756da09192c44e9293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696eab436c61696d2e626567696e8081af6964656d706f74656e63795f6b657993c4080ca278a744b15dcf01c09090c0
31	9223372036854775807	1456307954	\\xff444e7cb65b49474a5b56570c0166dbf5eb	\\x	\\x000664131cfb486c
33	1798883113716102	3674401744	\\x7e36623338633732617e36383265383237663164633537626635323064663135	\\xff00646174653662333863373261	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
33	9223372036854775807	1340750708	\\xff41131f7fe5eec93560b9eeaa2e1552875f	\\x	\\x000000000000000000000000000000000000000000000000
34	1798883113869776	351176036	\\x7e36623338633732617e32373530313633613635396265303437313566373832	\\xff00646174653662333863373261	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
34	9223372036854775807	894594274	\\xff41b74414a0f4721b3b5f16740458c9ec9f	\\x	\\xc52482e13823e45500000000000000000000000000000000
35	1798883113954759	1215077629	\\x7e36623338633732617e31656465353465636139323261333266346139666464	\\xff00646174653662333863373261	\\x9300c44a9301a46e6f6e659193a4656e756da09192c4369293c408062a2562b0c31081909194b2636c61696d732d636c61696d2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
32	9223372036854775807	2632467900	\\xff41ed8cc003faa5e1544e6d62c68123cda0	\\x	\\x000000000000000000000000000000000000000000000000
31	9223372036854775807	1489499903	\\xff41aa31ab959319ba5f4216864362f51464	\\x	\\x000000000000000000000000000000000000000000000000
36	9223372036854775807	1932482750	\\x6a6f622d33342d30303530336563346339666661363935626231302f7365636f6e64	\\x1ea6b74782e9c5a579b64130e75abeeb	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408a1f5e31c25bee45900c0af6964656d706f74656e63795f6b657993c408ab9531bf29402d8901c0909001
37	9223372036854775807	2325177660	\\x6a6f622d33352d63353964323464386538336539616461376666652f6f776e	\\x945d1bfb1850cd65c2e651754fe14b9c	\\x9300c4719301a3696e749193a4656e756da09192c45e9293c408062a2562b0c31081909194b1636c61696d732d636c61696d2e6e6f7465aa436c61696d2e6e6f74658082a47465787493c408af3e890deb5b124700c0af6964656d706f74656e63795f6b657993c40864c6ff9e7a40d8da01c0909001
35	1798883114189533	3666269035	\\xff4450fc9375f9aa8f000963d08f05ee72e2	\\x41f63469ac0f1eb382ec5c7eff26874e	\\x9302aa537475636b4572726f72a7666f72206e6f77
35	9223372036854775807	722795438	\\xff41aef26fb601c346a41b2810677714ccd5	\\x9f05000100b3537475636b4572726f723a20666f72206e6f77cb41dace31ca89282dc200c400c40cff4ac59d24d8e83e9ada7ffe0090c40000c2	\\x000000000000000000000000000000000000000000000000
41	1798883131537257	2526391254	\\x7e36623338633733627e36623162376266626464316533306463336537393966	\\xff00646174653662333863373362	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097af6c65747465722d636f7572696572730000cb000000000000000081a772756e6e696e670590c3
42	1798883131670407	1412200559	\\x7e36623338633733637e66636431313837353237616264386139306631366434	\\xff00646174653662333863373363	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
53	1798883154993092	514674265	\\x7e36623338633735337e63313961326461383335333934336561356537633333	\\xff00646174653662333863373533	\\x9300c4d99301009295a5636c617373a6537461747573c09792a46e616d65a373747292a772756e6e696e67a3696e7492a777616974696e67a3696e7492a86f6c646573745f73a5666c6f617492a6626f756e647393a36d6170a3737472a5666c6f617492aa6f76657272696464656e92a57475706c65a373747292a969735f706175736564a4626f6f6c8093a4656e756da09192c4469293c408062a2562b0c31081909194b474656e7572652e6c696d6974732e6368616e6765a0808093a6616374696f6ea6626f756e6473af6964656d706f74656e63795f6b65799097b461756374696f6e2d7363616e732f7061757365640000cb000000000000000081a772756e6e696e670590c3
54	1798883155041107	874720932	\\x7e36623338633735337e35393233363234396235313739393437333033323132	\\xff00646174653662333863373533	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
44	1798883131840096	214632978	\\x7e36623338633733637e36316239373432626466396663323666303963336366	\\xff00646174653662333863373363	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
88	1798883219668674	3914564428	\\x3637336435333837636166363538303263626137613038323165663137626532	\\x416cab4c23e1ad9e2f95911f24d2d6de	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c4087de2792f0801448101c09090c0
54	9223372036854775807	2872603249	\\xff41f94a69ab1fa8eab0010ac0317cda34ac	\\x	\\x9728aefefeab665700000000000000000000000000000000
41	1798883131890948	2148187021	\\x7e36623338633733637e39383138633632383765663933313233646534303064	\\xff00646174653662333863373363	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
46	1798883131913985	2759020213	\\x7e36623338633733637e32383932326235356133333737393839616634643763	\\xff00646174653662333863373363	\\x9300c44b9301a46e6f6e659193a4656e756da09192c4379293c408062a2562b0c31081909194b36c65747465722d6c65747465722e626567696ea0808091af6964656d706f74656e63795f6b657990c0
55	1798883155107861	2860754506	\\x7e36623338633735337e39303234613766303636393330656164386464336163	\\xff00646174653662333863373533	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
41	1798883131913985	1212349002	\\x7e36623338633733637e30636165666631363633613461663632313064386230	\\xff00646174653662333863373363	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
41	1798883131958914	1882930651	\\x7e36623338633733637e30613134343833656231323032396166323538356639	\\xff00646174653662333863373363	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
52	1798883155160188	208079237	\\x7e36623338633735337e32636666313265343361323334666639396135316534	\\xff00646174653662333863373533	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c3cb0000000000000000c001
57	1798883155172713	613528867	\\x7e36623338633735337e64626661363335386562383364323836393761653635	\\xff00646174653662333863373533	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
44	9223372036854775807	109179974	\\xff4119e4e4500e2dedcce62b60ac840246f8	\\x9f02000000a0cb0000000000000000c200c400c4000090c40000c3	\\xa24efe077897c5c900000000000000000000000000000000
46	9223372036854775807	2648018180	\\xff4170d8eccf1a52a19898f696eb8ae67773	\\x9f02000000a0cb0000000000000000c200c400c4000090c40000c3	\\xa24efe077897c5c900000000000000000000000000000000
52	1798883155172713	2420562301	\\x7e36623338633735337e32616439653232363836326465653065343162393438	\\xff00646174653662333863373533	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
42	9223372036854775807	2998940142	\\xff413fbdabf6d6dd7fbb98cad0b69b241079	\\x	\\xa24efe077897c5c900000000000000000000000000000000
42	9223372036854775807	2110399791	\\x6a6f622d34322d35663439633337643466643934373537303164342d63383565633862393938326564326231336630352f233835303238373834333366373335383431653937363665373038626537393461	\\x01e91670220a9d81c02e75615aacd4b7	\\x9300c4779301a46e6f6e659193a4656e756da09192c4639293c408062a2562b0c31081909194b26c65747465722d6c65747465722e6e6f7465ab4c65747465722e6e6f74658082a76361727269657293c4082fcc36b3e5db58c500c0af6964656d706f74656e63795f6b657993c4083bc48a654df828fe01c09090c0
41	1798883136842610	4081621128	\\x7e36623338633734317e32656137333166346337633564623334316364323838	\\xff00646174653662333863373431	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e646f756274a0808092a4736c6f74af6964656d706f74656e63795f6b657990c0
41	1798883137004838	88106294	\\x7e36623338633734317e63636431303534373935346630626533633033326236	\\xff00646174653662333863373431	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e646f756274a0808092a4736c6f74af6964656d706f74656e63795f6b657990c0
48	1798883152735920	3068316415	\\x3464333936363662306635346663393163653166616264643261356634336261	\\x93c6684a9bccc63127eded07733691f1	\\x9300c48a9301a3696e749193a4656e756da09192c4779293c408062a2562b0c31081909194b361756374696f6e2d6465706f7369742e616464ab4465706f7369742e6164648083a6616d6f756e7493c408d904f97e24baef8900c0a6736f7572636593c408df496bba07b953fd02c0af6964656d706f74656e63795f6b657993c4084789a00544f0ee6f01c0909001
52	1798883155193352	2665040692	\\x7e36623338633735337e34303861376264626238393034383539663165373736	\\xff00646174653662333863373533	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
55	9223372036854775807	1806175671	\\xff41146fa7a5c0f40a9c125e3ffc276c61ff	\\x	\\x000000000000000000000000000000000000000000000000
58	1798883155224982	2893341342	\\x7e36623338633735337e30306439323539386633656665333535393731333030	\\xff00646174653662333863373533	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
41	9223372036854775807	2940266803	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
41	1798883153779242	1318257598	\\xff415052140c2ef1a1ca01137a3a4998ce61	\\x	\\x000000000000000000000000000000000000000000000000
57	9223372036854775807	2018664324	\\xff419b439e10f90fc84d1075f67429e7f092	\\x	\\x000000000000000000000000000000000000000000000000
52	1798883155269091	3439540259	\\x7e36623338633735337e34363437643931666436303363613165623563666432	\\xff00646174653662333863373533	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
59	1798883155293077	2330547560	\\x7e36623338633735337e62373661303165396365316261613461383334353365	\\xff00646174653662333863373533	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
58	9223372036854775807	1543264853	\\xff412e9f0be825d529a6371d90f8e5b68a55	\\x	\\x000000000000000000000000000000000000000000000000
52	1798883155359885	3727875969	\\x7e36623338633735337e30303262363765613431656166333533663335613732	\\xff00646174653662333863373533	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
60	1798883155363955	796168576	\\x7e36623338633735337e30363933613365646230383736663261306137356137	\\xff00646174653662333863373533	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
59	9223372036854775807	2664767563	\\xff418571c9ede8dae0d3e883ee3f7df9e258	\\x	\\x000000000000000000000000000000000000000000000000
61	1798883155453045	1949643634	\\x7e36623338633735337e37613335346137393361656433653233306462633035	\\xff00646174653662333863373533	\\x9300c44d9301a46e6f6e659193a4656e756da09192c4399293c408062a2562b0c31081909194b061756374696f6e2d6c6f742e6e6f7465a0808092a474657874af6964656d706f74656e63795f6b657990c0
53	1798883155461028	546093376	\\x7e36623338633735337e37323762373939366565343265346139343739306437	\\xff00646174653662333863373533	\\x9300c4dd9301009295a5636c617373a5456e747279c09492aa69735f6772616e746564a4626f6f6c92a764656c61795f7393a5756e696f6ea5666c6f6174a46e6f6e6592aa7065725f7365636f6e6493a5756e696f6ea5666c6f6174a46e6f6e6592a9746f6c6572616e6365a3696e748093a4656e756da09192c4649293c408062a2562b0c31081909194b374656e7572652e6c696d6974732e656e746572a0808096a67469636b6574a6626f756e6473a9696e68657269746564aa69735f726573756d6564a9746f6c6572616e6365af6964656d706f74656e63795f6b65799094c2c0c001
60	9223372036854775807	1088163055	\\xff41498545940450daecdb62a4930dc2168a	\\x	\\x000000000000000000000000000000000000000000000000
63	1798883155534737	1935494251	\\x7e36623338633735347e63616337316239336434666636343434653731316438	\\xff00646174653662333863373534	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
64	1798883155585093	1597330607	\\x7e36623338633735347e61303565616337613264346432663866633264653830	\\xff00646174653662333863373534	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
63	9223372036854775807	3425616245	\\xff41cd8ea75ca4e717c8914f4ff5aa6acef6	\\x	\\x000000000000000000000000000000000000000000000000
61	1798883155613082	3872112418	\\x7e36623338633735347e36393432333265663530616634323334356431663565	\\xff00646174653662333863373534	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b161756374696f6e2d6c6f742e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
64	9223372036854775807	507102256	\\xff41935a6143f8c5ab31270461bccb5db0aa	\\x	\\x000000000000000000000000000000000000000000000000
61	9223372036854775807	3880373898	\\xff41b6f88add25887c32ad1be1a6ab9d09f6	\\x	\\x000000000000000000000000000000000000000000000000
65	9223372036854775807	1891608860	\\x6a6f622d36322d35356538633131353130613330333131626539652f616e6e6f756e6365	\\x6e0097f51382e79485f41c1313b242ba	\\x9300c46f9301a46e6f6e659193a4656e756da09192c45b9293c408062a2562b0c31081909194b061756374696f6e2d6c6f742e6e6f7465a84c6f742e6e6f74658082a47465787493c4087df6f30e949a7ad400c0af6964656d706f74656e63795f6b657993c4084e128e96e2a929a601c09090c0
66	1798883175775681	1074004696	\\x3163376532313930343531333764396230323865613339643630643531376332	\\x7945b2b5e2291c2902feefb646fb32c5	\\x9300c46c9301a46e6f6e659193a4656e756da09192c4589293c408062a2562b0c31081909194b772656e74616c2d72656e7465722e737562736372696265b052656e7465722e7375627363726962658081af6964656d706f74656e63795f6b657993c40823ffc0c909f79ac001c09090c0
74	1798883176175729	720244357	\\x7e36623338633736387e63613836383934663938613031663731306333633865	\\xff00646174653662333863373638	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
87	9223372036854775807	831504523	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
76	1798883176273202	3346692717	\\x7e36623338633736387e61656238393664346437346131303064646436666439	\\xff00646174653662333863373638	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
76	1798883176309473	233372669	\\x7e36623338633736387e39333066623338663431636261396564316265353566	\\xff00646174653662333863373638	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
84	9223372036854775807	19659860	\\xff4172a8c3104d0c777f862256512f7efc24	\\x9f03030003bc706f7374706f6e65643a206974206c6f73742033206d656d62657273cb41dace31e71df6bcc300c400c40cff4a9f3de72ed475b74cca910090c40000c2	\\x0000000000000000000000000000000391016f0411020e2b
78	1798883176349888	2217721204	\\x7e36623338633736397e32393164646363633138313066653063363762373839	\\xff00646174653662333863373639	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
88	9223372036854775807	922033742	\\xff41c6d63ec09e283a0b437fed219e8badd9	\\x9f04010001d9824d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f6a6f62273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dace31e71f4e1fc200c400c40cff4a2dc2427de2dbdf5d23a50090c40000c2	\\x0000000000000000000000000000000191016f0411020e2b
88	9223372036854775807	3430070299	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f04010001d9864d6573736167654572726f723a20756e6b6e6f776e206d6573736167652074797065202763616c6c732d636c65726b2e6e65775f636f6d6d616e64273b20696d706f72742069747320636c6173732c207768696368206d757374206265206b65707420666f72206173206c6f6e6720617320612073747265616d20636f6e7461696e73206974cb41dace31e71f51bfc200c400c40872656d696e6465720090c40c94b085f43e66aabde232676600c2	\\x0000000000000000000000000000000191016f0411020e2b
78	1798883176381095	891395301	\\x7e36623338633736397e36303739336465396330356637323537396666623965	\\xff00646174653662333863373639	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194b372656e74616c2d72656e74616c2e626567696ea0808092a46e616d65af6964656d706f74656e63795f6b657990c0
101	1798883228722803	169113169	\\x7e36623338633739647e30303439393038396632323633313638393161666430	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798883228733047	1180968288	\\x7e36623338633739647e39363861373335306666333437633061346266396334	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798883228739548	3232216388	\\x7e36623338633739647e31346263653034346266326434623933396437303063	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1798883228742352	1848436759	\\x7e36623338633739647e63353861343966363735303764326231343734323732	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
76	1798883181412645	4136997300	\\x7e36623338633736657e65326335656531353463386363653465393463363464	\\xff00646174653662333863373665	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
98	1798883228762817	1535709028	\\x7e36623338633739647e31383538366337646132643438313734323034323462	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798883228777073	4118699966	\\x7e36623338633739647e62316638373663306235663539316635333264663732	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
78	1798883181473121	3136152083	\\x7e36623338633736657e33386361636465646461343165356431386464376165	\\xff00646174653662333863373665	\\x9300c4519301a46e6f6e659193a4656e756da09192c43d9293c408062a2562b0c31081909194b472656e74616c2d72656e74616c2e656e645f6174a0808092a474696d65af6964656d706f74656e63795f6b657990c0
74	1798883188753705	3248037137	\\x7e36623338633737347e32643238353962346131353831623734396434396338	\\xff00646174653662333863373734	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990a0
74	9223372036854775807	3104745780	\\xff418eadd814fddede79cf0913d867595ef7	\\x	\\x000000000000000000000000000000000000000000000000
76	1798883189189211	1355767567	\\x7e36623338633737357e66623733363831616432633835643463363330616662	\\xff00646174653662333863373735	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990b9323230302d30312d30315430303a30303a30302b30303a3030
78	1798883189410959	682002878	\\x7e36623338633737357e34363862643837383539653839633337666336336636	\\xff00646174653662333863373735	\\x9300c4499301a37374729193a4656e756da09192c4369293c408062a2562b0c31081909194b272656e74616c2d72656e74616c2e6c6f6f6ba0808091af6964656d706f74656e63795f6b657990d920323032372d30312d30325431303a34363a31362e3139323137322b30303a3030
76	9223372036854775807	514110448	\\xff41e11c89fa0be9f211c467a9cc8148f8ea	\\x9f03000500d93d6265666f726520697420776173206261636b2061742069747320776169743a20537475636b4572726f723a20746865207365636f6e64206465706c6f79cb41dace31dd4d0a09c200c400c40cff4a6f85766db0933d47870c0090c40000c2	\\x000000000000000000000000000000000000000000000000
78	9223372036854775807	3773479386	\\xff41f5e1146f09ebd9134eddb25dd7a7d26a	\\x9f03000500d93d6265666f726520697420776173206261636b2061742069747320776169743a20537475636b4572726f723a20746865207365636f6e64206465706c6f79cb41dace31dd5d2ecbc200c400c40cff4aee78fd6a8577d80e952f0090c40000c2	\\x000000000000000000000000000000000000000000000000
84	1798883202537534	3377452744	\\x6234363463363036366433626437656337373935396338646138656531623166	\\x6b2b504f81d5e123f1a7cad64548d1bf	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c4089d4403f112db004d01c09090c0
85	9223372036854775807	3338495142	\\x6a6f622d38342d39663364653732656434373562373463636139312f6e6f7465	\\x6adf8a43f07fde8cf3aae4d83d0ebe15	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c40859ef0dd555c2cf1c00c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c40872ca7ef0b3e3908701c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
87	1798883210859216	2433059643	\\x3863316538653331623031356239616664393332363861636339633832373563	\\x328c775d87c2d5c5d43d5658e157d05a	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c4085ab1daabd19c5d1a01c09090c0
89	1798883228067343	1883840656	\\x3832396437613035626261306535353032346638343332333238313535353534	\\xb16b3610b34b054831bcd38d83b8aae4	\\x9300c4619301a46e6f6e659193a4656e756da09192c44d9293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696eab436c65726b2e626567696e8081af6964656d706f74656e63795f6b657993c40850a039bd3a3eeb7601c09090c0
90	1798883228184992	4261196709	\\x7e36623338633739637e30333039643031376239333964303464653430313534	\\xff00646174653662333863373963	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
91	1798883228276859	2628599880	\\x7e36623338633739637e62313030653432383931653461326334636130303065	\\xff00646174653662333863373963	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
91	9223372036854775807	677724363	\\xff4187ecd4b200468916838e98ce1775525c	\\x	\\x461d43d07a38bd6600000000000000000000000000000000
93	1798883228407737	797977019	\\x7e36623338633739637e32633033633732636436333736303730363838333862	\\xff00646174653662333863373963	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
94	9223372036854775807	2346017750	\\x6a6f622d39312d61313363303861306165613432303039333038612f6e6f7465	\\x576e94a7a137de300b2ae50e44730ab8	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408b1ea5c5e3bf8d87200c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c40825ade202c6bae6e601c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
84	9223372036854775807	3118773715	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
88	9223372036854775807	2030125733	\\xff41feb7fcd3a83711fc981bf1b20acffaf2	\\x	\\x000000000000000000000000000000000000000000000000
87	9223372036854775807	423361061	\\xff41ad73654cdac237444142db3a896f5c4e	\\x9f03020002bc706f7374706f6e65643a206974206c6f73742032206d656d62657273cb41dace31e71dfcedc300c400c40872656d696e6465720090c40cea8513928d4b63e83eeff9f200c2	\\x0000000000000000000000000000000291016f0411020e2b
95	1798883228523000	2062425466	\\x7e36623338633739637e34643536336431376134333463653337656331333263	\\xff00646174653662333863373963	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d636c65726b2e626567696ea0808091af6964656d706f74656e63795f6b657990c0
93	9223372036854775807	3352811778	\\xff41aac9bd74d1493a38ab722ac1c88bd042	\\x9f03020200b5537475636b4572726f723a20617474656d70742032cb41dace31e71de4cec200c400c40cff4a19a3fe4fe90a84d654120090c40000c2	\\x000000000000000000000002000000000000000000000000
98	1798883228609025	2854784340	\\x7e36623338633739637e61663436363736636134383131306135643335653939	\\xff00646174653662333863373963	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798883228624952	3726993174	\\x7e36623338633739637e37653539653832656136663130633137346362643366	\\xff00646174653662333863373963	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
95	9223372036854775807	2584243371	\\xff41c2501612a80a08dbdc8b904002906aac	\\x9f03020200b5537475636b4572726f723a20617474656d70742032cb41dace31e724d6d5c200c400c40cff4ac6a866377191e668151e0090c40000c2	\\x000000000000000000000002000000000000000000000000
101	1798883228661606	176393999	\\x7e36623338633739637e61646665663832363130633766663932656538336534	\\xff00646174653662333863373963	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798883228666859	292303182	\\x7e36623338633739637e30376332346164366361343961653066333963383831	\\xff00646174653662333863373963	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798883228689013	3622540433	\\x7e36623338633739637e32613539633133616537386261623136316163353364	\\xff00646174653662333863373963	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1798883228694849	631681988	\\x7e36623338633739647e38373036303238333265306463666166613264363939	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798883228709034	3324074868	\\x7e36623338633739647e36303965363364323537376537313266366162333463	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
90	9223372036854775807	3453095015	\\xff417dae107374670f2f0c9eafd03d39a413	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dace31e721e7bfc200c400c412ff4f0006641323ceb32800000000000000010090c40000c2	\\x000000000000000000000003000000000000000000000000
124	9223372036854775807	954376764	\\xff413136f6ba59cf9de9661c2095a393eecf	\\x	\\xdd7054ba5bf6165c00000000000000000000000000000000
123	9223372036854775807	884542023	\\xff52eb96257dad6dc20fc8e75659b3e80098	\\xcfd48d44612cdf3156d2955442f78a30	\\x9702aa53686f72744572726f72a96d697373696e673d3591aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c402910581ab66696e6765727072696e74c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c408570ea0e1073d7ea900c0a36b657993c408e900ff6d9b8de7c601c0a963616e5f737469636b93c4088cf14439d39ff01202c090
122	9223372036854775807	3107227916	\\xff410fad5608ed01cc21b8886bbbeb2311a1	\\x9f02000000a0cb0000000000000000c200c400c4000091ce30e8d432c40000c2	\\xdd7054ba5bf6165c00000000000000000000000000000000
101	1798883228785074	209764028	\\x7e36623338633739647e64386634386262613462323465353566316239646238	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798883228793058	2666668290	\\x7e36623338633739647e66656336373735366638386365343462333731336436	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
98	1798883228809082	308227571	\\x7e36623338633739647e39316164363834313539356662313937383836633039	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1798883228814219	304658097	\\x7e36623338633739647e63393336386262643630643463333664623030653664	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
101	1798883228819713	3122945671	\\x7e36623338633739647e64353961393737373635396434663662336466366331	\\xff00646174653662333863373964	\\x9300c4499301a46e6f6e659193a4656e756da09192c4359293c408062a2562b0c31081909194b163616c6c732d7368656c662e636c656172a0808091af6964656d706f74656e63795f6b657990c0
101	1798883228837091	1284493973	\\x7e36623338633739647e39633739623030313066396164646130326338353261	\\xff00646174653662333863373964	\\x9300c4509301a46e6f6e659193a4656e756da09192c43c9293c408062a2562b0c31081909194af63616c6c732d7368656c662e707574a0808093a26174a576616c7565af6964656d706f74656e63795f6b657990c0
104	1798883228973093	3642642835	\\x7e36623338633739647e35353332636466663261366330363938633163633237	\\xff00646174653662333863373964	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
104	1798883228980583	3639157723	\\x7e36623338633739647e36313364373164333262316435336537623837616566	\\xff00646174653662333863373964	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
104	1798883229006486	598754268	\\x7e36623338633739647e39626661303036643066656338616431613932363733	\\xff00646174653662333863373964	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
104	1798883229032316	36627935	\\x7e36623338633739647e31313133383134326137613335643336383332356430	\\xff00646174653662333863373964	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
104	1798883229055879	1402655424	\\x7e36623338633739647e34303739653062643366633863386139383638396633	\\xff00646174653662333863373964	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
104	1798883229063579	2099711269	\\x7e36623338633739647e31313139663334613531393131366337373331343063	\\xff00646174653662333863373964	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
104	1798883229078613	3464983407	\\x7e36623338633739647e61313266356237303961653664353466646338343634	\\xff00646174653662333863373964	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
104	1798883229086474	3057651541	\\x7e36623338633739647e31623163313661393662333065353132333634353762	\\xff00646174653662333863373964	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
104	1798883229097100	281511850	\\x7e36623338633739647e61343939343835666337323138663362666363633633	\\xff00646174653662333863373964	\\x9300c44e9301a46e6f6e659193a4656e756da09192c43a9293c408062a2562b0c31081909194b163616c6c732d64696172792e7772697465a0808092a474657874af6964656d706f74656e63795f6b657990c0
104	1798883229106480	3946031711	\\x7e36623338633739647e35643035663266306161656365653035373932633661	\\xff00646174653662333863373964	\\x9300c44f9301a46e6f6e659193a4656e756da09192c43b9293c408062a2562b0c31081909194b063616c6c732d64696172792e6b656570a0808092a6637572736f72af6964656d706f74656e63795f6b657990c0
108	1798883229138796	1326193530	\\x6f776e	\\xd3a1dce3a838ce7cf87fcd90672c116a	\\x9300c505d5930193a56669786564a3696e7493a5756e696f6e00a46e6f6e659795a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a37374728093a4656e756da876657273696f6e739192c5010b9894a753616d706c6564b6746865206d6170206f662063616c6c732d7368656c6601c394a753616d706c6564b8746865207374617465206f662063616c6c732d636c65726b01c294a5506f696e74b6746865206d6170206f662063616c6c732d7368656c6601c294a5506f696e74b8746865207374617465206f662063616c6c732d636c65726b01c294a54e6f746564b6746865206d6170206f662063616c6c732d7368656c6601c394a54e6f746564b8746865207374617465206f662063616c6c732d636c65726b01c294a452616e67b6746865206d6170206f662063616c6c732d7368656c6601c294a452616e67b8746865207374617465206f662063616c6c732d636c65726b01c29093a4656e756da09192c5028b9293c408062a2562b0c31081909194b063616c6c732d636c65726b2e6e6f7465aa436c65726b2e6e6f74658083a47465787493c408a9ae2ff00d01cbd100c0a673616d706c659393c408062a2562b0c31081909194af617263686976652e73616d706c6564a753616d706c656480de0013a5636f756e7493c408e807ff6a9085f29c00c0a5726174696f93c40880118052e958f89100c0a4666c616793c408f17caa483cc6574000c0a372617793c40801c2fd725d0a3e5900c0a76d697373696e6793c40829c2d74fa591bb3900c0a6636f6c6f75729393c4080cfb45293c7cd73891920291a5475245454e9000c0a46d6f646593c4081208172bf86ff4cd00c0a2617493c40848ea48cabf1c05d700c0a364617993c408843c6e1b5a4a4b5e00c0a4746f6f6b93c408898cd4625638e3f400c0a5707269636593c4080a54c2b9f95f096900c0a375696493c40815d86a030e63d00700c0a6706f696e74739393c408b6138222f9ab006c909194c0a5506f696e748082a17893c408d904f97e24baef8900c0a17993c408440168b7cdf634f000c000c0a47061697293c4083c95fa4ca2bec46800c0a47461677393c408e356d3a18df4800000c0a762795f6e616d6593c40865dd20b50d769c4e00c0a862795f706f696e749393c40801885f8918f647a991920191a35245449194c0a5506f696e748082a17893c408ac00623085bf099c00c0a17993c40832112aa9551ed03f00c000c0a66569746865729393c408062a2562b0c31081909194ac617263686976652e72616e67a452616e678081a36b657993c4089fc9204950bd6de100c000c0a8616e797468696e6793c408dae62e466d7acae000c001c0af6964656d706f74656e63795f6b657993c4087db5632c3a0ea3cf01c090909201dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
108	1798883229177628	446545253	\\x37	\\xd3a63dbed8d5e591d7cb17a2a5d247e8	\\x9300c4579301a3696e749193a4656e756da09192c4449293c408062a2562b0c31081909194b163616c6c732d636c65726b2e6f72646572ab436c65726b2e6f726465728081a66e756d62657293c4082fd45850d21b119800c0909002
109	1798883229219759	216268734	\\x7e36623338633739647e63616331623536356538303835376631326535313739	\\xff00646174653662333863373964	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
109	9223372036854775807	977241363	\\xff416d580ce921b8e86ec1cc2995508f90bf	\\x	\\x461d43d07a38bd6600000000000000000000000000000000
109	1798883229257074	3786727606	\\xff4463443d1cdd40407072edfe1cb80625bc	\\x8e873563cd1064a5e027c0f4c8d00f78	\\x9300c4079301a3616e799001
109	1798883229257074	3052964666	\\x7e36623338633739647e38366138323162376632623635343334646664386163	\\xff00646174653662333863373964	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799001
109	9223372036854775807	3474774560	\\xff413cf81b3d2f6957fbec688e0ebe8c5ed4	\\x	\\x461d43d07a38bd6600000000000000000000000000000000
109	1798883229283490	1460120731	\\x7e36623338633739647e34643763383436303136303238383835383537333936	\\xff00646174653662333863373964	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799002
109	1798883229289085	2358811240	\\x7e36623338633739647e64363964343735343161396363666434666563646163	\\xff00646174653662333863373964	\\x9300c44f9301a3696e749193a4656e756da09192c43c9293c408062a2562b0c31081909194b363616c6c732d636c65726b2e6164645f6a6f62a0808092a474657874af6964656d706f74656e63795f6b65799003
123	9223372036854775807	2082004209	\\x6a6f622d3132322d32623534613035636535663639636162356632612f637265646974	\\xa95766a1a6f58e0e9a1305fad41df933	\\x9300c46e9301a3696e749193a4656e756da09192c45b9293c408062a2562b0c31081909194a8776f726b2e616464a34164648083a6616d6f756e7493c4084726fa77309377ce00c0a36b657993c408d6e5946769b3122401c0a963616e5f737469636b93c4088cf14439d39ff01202c0909014
125	9223372036854775807	560289397	\\xff4188ba099d93eb805534c819b583b4520c	\\x	\\xdd7054ba5bf6165c00000000000000000000000000000000
124	9223372036854775807	2683460897	\\xff41678071e44d49637fed02cc5eaccadbe1	\\x9f03030300ac537475636b4572726f723a20cb41dace31ecc048bfc200c400c40cff4500d4e10cff0e5a8fea580090c40000c2	\\x000000000000000000000003000000000000000000000000
128	9223372036854775807	1953868006	\\xff41aa83ad312d8a651c2e0d88cf8cf439fc	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dace31ecd858b8c200c400c412ff4f00066413252e231a00000000000000040090c40000c2	\\x000000000000000000000003000000000000000000000000
125	9223372036854775807	716480403	\\xff4132c9502d40bf96cf3fb5b6eec8fd2475	\\x9f03030300ac537475636b4572726f723a20cb41dace31ecc4fa22c200c400c40cff453768c600d9a3b8a3c2360090c40000c2	\\x000000000000000000000003000000000000000000000000
126	9223372036854775807	1410497081	\\xff416ce128cff7c395bc8213dd5e5acf8304	\\x9f03030300ac537475636b4572726f723a20cb41dace31ecc77f75c200c400c40cff459a38bad112f78517700a0090c40000c2	\\x000000000000000000000003000000000000000000000000
131	9223372036854775807	750382890	\\xff41da2ab5681b58bba40d34e2eb2a7878ee	\\x9f03030300ac537475636b4572726f723a20cb41dace31ece10a28c200c400c412ff550006641325319f3400000000000000060090c40000c2	\\x000000000000000000000003000000000000000000000000
128	9223372036854775807	366686271	\\xff41268a49f1a133f192c1c9f62ad465a65e	\\x9f03030300be4163746f724661696c65644572726f723a20537475636b4572726f723a20cb41dace31ecdc6cd4c200c400c412ff4f00066413252e231a00000000000000010090c40000c2	\\x000000000000000000000003000000000000000000000000
\.

COPY stored_work.tenure_journal_reminders (stream, type, due_us, shard, kind, checksum, key, data) FROM stdin;
2	8151244448388726469	11798883074302605	3026895981	6560205910321110625	80458876	\\x72656d696e64	\\x92929101c0c0
88	6060878076564989852	1798883219668674	3377693930	6579086379260840403	218062129	\\x72656d696e646572	\\x9292a872656d696e646572c0c0
5	8151244448388726469	11798883074644019	607552817	6560205910321110625	779653852	\\x72656d696e64	\\x92929102c0c0
88	6060878076564989852	1798883219668674	3377693930	4871803520124507900	3298903195	\\xff4a2dc2427de2dbdf5d23a5	\\x92c4036a6f62c40591a36a6f62
89	6060878076564989852	11798883228050309	1838332372	5590617651790846972	3033540553	\\x6f6e6365	\\x9293a46f6e6365dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000c0c0
89	6060878076564989852	11798883228050447	1838332372	8681002713710703308	1359783877	\\x6576657279	\\x9293a56576657279c0c0cb4202a05f20000000
89	6060878076564989852	7273794600137886	1838332372	5590617651790846972	3690279224	\\x6174	\\x9393a26174c0c0c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
5	8151244448388726469	1798883075005114	607552817	1095758099769593153	1397748048	\\xff4aea86bcc5b6f5f506c8eb	\\x93c4056175646974a57374657073c40190
9	8151244448388726469	11798883087293032	1810056261	7842023678847861194	96831149	\\x72656d696e64	\\x929291ccfac0c0
90	6060878076564989852	1798883228184992	1793578352	658315379051997561	1787240717	\\xff4f0006641323ceb3280000000000000001	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049302c3c0
9	8151244448388726469	1798883087655435	1810056261	1095758099769593153	4204163635	\\xff4a8eb14d5e3f0ec3ce3e11	\\x93c4056175646974a57374657073c40190
10	8151244448388726469	11798883091696634	1865031573	7842023678847861194	3830269721	\\x72656d696e64	\\x929291cd01c2c0c0
90	6060878076564989852	1798883228184992	1793578352	658315379051997561	4189287749	\\xff4f0006641323ceb3280000000000000002	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c40493f7c2c0
90	6060878076564989852	1798883228184992	1793578352	658315379051997561	2447940274	\\xff4f0006641323ceb3280000000000000003	\\x93b72f73696e676c65746f6e2f63616c6c732d6c656467657291c0c4049303c2c0
11	1653097064859489166	1798883092126857	874646130	8901761643061985061	2831275210	\\xff4a128cb9a9093e9321c469	\\x93c4036a6f62a57374657073c40190
12	1653097064859489166	1798883092173012	2476152269	8154473444426291855	1324565556	\\x72656d696e646572	\\x9291c0c0
12	1653097064859489166	1798883092286115	2476152269	8154473444426291855	4153297549	\\xff42	\\x99ab576f726b65722e72696e67c408e31373066485fe32ce6b38c71491d9334e6f7465626f6f6b2e6e6f7465206f6e202f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f68616e646c6572c290c40872656d696e646572c400c400
91	6060878076564989852	1798883228276859	4225294584	3351024469965786782	3348478062	\\xff4aa13c08a0aea42009308a	\\x92c4036a6f62c4b792a36a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
84	6060878076564989852	1798883348500389	932159352	3351024469965786782	949454054	\\xff4a9f3de72ed475b74cca91	\\x92c4036a6f62c4c192ad706f7374706f6e65642d6a6f62dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000
87	6060878076564989852	1798883348500394	3425824623	8867117226753139868	3277387289	\\x72656d696e646572	\\x9291c0c0
14	1653097064859489166	1799487892599695	2678318100	7340900118213846374	2153761752	\\xff4a0ca31264b5db5cdee7e6	\\x94c407ff6661696c6564a66661696c6564a0c40891a66661696c6564
20	6118991916730684039	1798883092918184	3985764393	418704556070313640	1236456242	\\xff4f000664131bbdf3df0000000000000000	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a6657261736564c3c0
21	6118991916730684039	1798883093059580	3277656554	418704556070313640	3122274939	\\xff4f000664131bbf68400000000000000001	\\x93bf2f7368617264696e672f62696c6c696e672d6e6f7465626f6f6b2f686569729302c0c2c40a93a67265626f726ec3c0
93	6060878076564989852	1798886641684233	1021207972	535814105853063469	3340840478	\\xff4a19a3fe4fe90a84d65412	\\x92c4036a6f62c40991a76661696c696e67
95	6060878076564989852	1798886743029648	4049942361	535814105853063469	3653085660	\\xff4ac6a866377191e668151e	\\x92c4036a6f62c40791a57370656e74
109	6060878076564989852	1798883229257074	2147319651	5440407918557450640	1135824967	\\xff4a95131580c678d501ecbd	\\x92c4057175657565c40991a772756e6e696e67
109	6060878076564989852	101798883229288957	2147319651	3605212118407868245	2236888698	\\xff516fbe06ea66eed19832dcd77e58aa454d	\\x94c40571756575650002ccad
33	1882804658230494396	1798886713752792	110226366	8885680594832430632	343902662	\\xff4ac0c418a339f1df03b9d9	\\x94c4036a6f62a577616974739194a57061757365c2cb41dace31ca738d5bcb41dace354e70003fc40190
120	9020087166027186593	7273794600020900	826006670	761621084834637549	3152833101	\\x6174	\\x9391a26174c094cb41fb18d4c2800000ad4575726f70652f4265726c696ec0cb40bc200000000000
120	9020087166027186593	1830301200020784	826006670	6816714181973691115	2618235336	\\x63726f6e	\\x9391a463726f6ec094cb41db460b84000000ad4575726f70652f4265726c696ea930203220312031202acb40ac200000000000
31	1882804658230494396	101798883113869760	1759153582	278460392145352104	787473778	\\xff5779c2bbbcfccc028843ea63fce34153f0	\\x97c4036a6f62b4636c61696d732d636c61696d2e77616974696e67bd2f7368617264696e672f636c61696d732d636c61696d2f706172656e749302c0c2c40cff4ace8c6463fbea3211b430a56368696c64c400
34	1882804658230494396	1798883113922417	823753282	2146935262722390574	3113827502	\\xff4a00503ec4c9ffa695bb10	\\x93c4036a6f62a57374657073c40190
122	9020087166027186593	1798883250913191	30596567	5792679049030117067	4054361851	\\xff4a2b54a05ce5f69cab5f2a	\\x92c40473616761c40691a473616761
32	1882804658230494396	1798969513936557	1032740943	6339794339473094029	1778908470	\\xff4ace8c6463fbea3211b430	\\x94c4036a6f62a577616974739194a56368696c64c2cb41dace31ca739cddc0c40190
31	1882804658230494396	1798969514025433	1759153582	2993042887667834904	951033829	\\xff4a58a350eda1592ac2d5f9	\\x94c4036a6f62a577616974739194a8617070726f76616cc3cb41dace31ca7e61c8c0c40190
35	1882804658230494396	1799487914189503	2659951479	7657412352691857474	32434327	\\xff4ac59d24d8e83e9ada7ffe	\\x94c404ff6a6f62a66661696c6564a57374657073c40190
39	1882804658230494396	1798883114288523	2633156680	8079380621031606027	2341942841	\\xff42	\\x99ad436c61696d2e696e766f696365c408b8756065051fc82fce6b38c72a91d92e436c61696d2e6e6f7465206f6e202f7368617264696e672f636c61696d732d636c61696d2f626567756e2d6c6f67c293ae74656e7572652e6368616e676564c4329301009195a5636c617373b24368616e6765645b6c6973745b7374725d5dc09192a5737461746592a46c697374a373747280c4029190c400c410fc42a4d626d2176078042a75db30f565c40f92a7696e766f696365a56f72646572
42	7815896396040110425	1798883131941208	3651516835	8614982155587501148	1125710287	\\xff4a5f49c37d4fd9475701d4	\\x94c4036a6f62a5776169747390c40190
44	7815896396040110425	1798883131958914	424668491	8614982155587501148	538727352	\\xff4a5f5a13a2b9a4df559246	\\x94c4036a6f62a5776169747390c40190
46	7815896396040110425	1798883131979253	450549739	8614982155587501148	4004353636	\\xff4a78c85973fec845eeb93e	\\x94c4036a6f62a5776169747390c40190
41	3235728092565730194	1798883163778927	45520431	1570970005901775122	303260633	\\x7374617274	\\x9291c0cb4024000000000000
52	3235728092565730194	1798883164945858	593151892	1570970005901775122	525861125	\\x7374617274	\\x9291c0cb4024000000000000
53	3235728092565730194	1798883164992765	2225394346	1570970005901775122	3527066424	\\x7374617274	\\x9291c0cb4024000000000000
54	804696994614097809	1798883155065024	3601361085	2002325512582347811	2714248739	\\xff4a2b0e6476bee3e9deb652	\\x93c4036a6f62a57374657073c40190
55	804696994614097809	1798883755138571	1173336884	2002325512582347811	3637615008	\\xff4a1c54d21699311079e7f2	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dace31d4c7adbfc0c40190
57	804696994614097809	1798883755178635	468174887	2002325512582347811	973670079	\\xff4a1e214a765d64cc7346b9	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dace31d4cb4eacc0c40190
58	804696994614097809	1798883755269085	767867651	2002325512582347811	2620761510	\\xff4ae6c9a9426d28f0467081	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dace31d4cf0627c0c40190
59	804696994614097809	1798883755331994	3646436640	2002325512582347811	341613289	\\xff4a244960a1ce6793c39072	\\x94c4036a6f62a577616974739194bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73c2cb41dace31d4d42308c0c40190
60	804696994614097809	1798883755450987	1186025115	8638093573036388988	3493985783	\\xff4af3f40057a95ff75255f8	\\x94c4036a6f62a577616974739194d9237363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564c2cb41dace31d4db3e72c0c40190
63	804696994614097809	1798886755560068	3742343818	5237868938793345198	1951847456	\\xff4ab3b9745fb32f1a11535d	\\x94c4036a6f62a577616974739194a5636c6f7365c2cb41dace31d4e52f4dcb41dace3558e2f0bfc40190
64	804696994614097809	1798969555628854	1916933845	6326372840076684336	1371596576	\\xff4a19ed00bb7be3d1ea1c68	\\x94c4036a6f62a577616974739194a4736f6c64c3cb41dace31d4e80a90cb41fb09e190000000c40190
61	804696994614097809	1798969555661018	1908379107	9102064508127763161	3609797301	\\xff4a57d17418f5e0839e2c5d	\\x94c4036a6f62a577616974739194a5636c6f7365c3cb41dace31d4e91592cb41fb09e190000000c40190
62	804696994614097809	1798969555717074	3664755631	5328674308816723983	1749255973	\\xff4a55e8c11510a30311be9e	\\x94c4036a6f62a577616974739194a4736f6c64c3cb41dace31d4ecaa05c0c40190
66	1771267937646906231	1835362800361393	1812594589	8509294814129607710	2011658151	\\x7374617274	\\x9392a57374617274c0c094cb41db595a7c000000aa417369612f546f6b796faa3020302032392032202acb40dfa40000000000
66	1771267937646906231	1830419175775503	1812594589	3019668129541821871	3058454574	\\x68616e646c6572	\\x9292a768616e646c6572c0cb417e133800000000
66	1771267937646906231	1830419176145385	1812594589	512139194675541362	2309232427	\\x666f726d6572	\\x9292a6666f726d6572c0cb417e133800000000
74	8421785309294047176	1798886788752666	2053629800	2875429051934914507	436840646	\\xff4a1fefacfc57eab8781688	\\x94c4036a6f62a577616974739194a3656e64c2cb41dace31dd2ce294cb41dace35612cddadc40190
76	8421785309294047176	1798883189241103	633176447	4628048987771037834	2197467459	\\xff4a6f85766db0933d47870c	\\x94c4036a6f62a5776169747390c40190
78	8421785309294047176	1798883189501090	126574017	4628048987771037834	2315169941	\\xff4aee78fd6a8577d80e952f	\\x94c4036a6f62a5776169747390c40190
124	9020087166027186593	1798883251029899	271442091	5405052230813970533	2975000262	\\xff4500d4e10cff0e5a8fea58	\\x94c404646f6e65a4646f6e65c4759401c45d9301009295a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728093a4656e756da876657273696f6e739192c41e9194a54e6f746564b3746865207374617465206f66204f666669636501c29091a4646f6e65ad617263686976652e6e6f746564c40691a4646f6e65
125	9020087166027186593	1798883251098916	2659951479	5405052230813970533	1045455853	\\xff453768c600d9a3b8a3c236	\\x94c4066661696c6564a66661696c6564c44f9602aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107c40891a66661696c6564
126	9020087166027186593	1798883251138070	4193647559	5405052230813970533	1325722744	\\xff459a38bad112f78517700a	\\x94c40963616e63656c6c6564a963616e63656c6c6564c40c9300c4079301a3616e7990c0c40b91a963616e63656c6c6564
128	9020087166027186593	1798883251237690	1793578352	2407811713343587113	2587906838	\\xff4f00066413252e231a0000000000000001	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049302c0c3
128	9020087166027186593	1798883251264973	1793578352	2407811713343587113	2164521709	\\xff4f00066413252e231a0000000000000002	\\x93b42f7368617264696e672f74696c6c2f70617965659304c0c2c4049303c0c2
128	9020087166027186593	1798883251328024	1793578352	2407811713343587113	399226324	\\xff4f00066413252e231a0000000000000004	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049302c0c3
128	9020087166027186593	1798883251370643	1793578352	2407811713343587113	1622872680	\\xff4f00066413252e231a0000000000000005	\\x93b02f73696e676c65746f6e2f7661756c7491c0c4049303c0c2
131	9020087166027186593	1798883251495153	4040408700	2407811713343587113	3957465327	\\xff550006641325319f340000000000000006	\\x93b42f7368617264696e672f74696c6c2f656d707479c44f9602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109c40493f7c0c2
133	9020087166027186593	1798883253497156	2824319936	2407811713343587113	936296046	\\xff4f000664132550d94f0000000000000007	\\x93b32f7368617264696e672f74696c6c2f6f6e63659304c0c2c4049308c0c2
\.

COPY stored_work.tenure_journal_snapshots (stream, seq, checksum, shape, data) FROM stdin;
115	3	2308208628	\\x72657461696e6564	\\x92c4669301009395a5636c617373b04368616e6765645b416d6f756e74735dc09192a57374617465018095a5636c617373a7416d6f756e7473c09192a7616d6f756e747392a46c697374a3696e748093a4656e756da09192c40e919301a7616d6f756e7473c4019090c406919193010203
\.

COPY stored_work.tenure_journal_streams (id, type, epoch, version, seq, erased, erased_by, entity_id) FROM stdin;
17	1328490200656867984	1798883092577021	1	1	0	0	\\x656e7469746965732f62696c6c696e672d6e6f7465626f6f6b
2	8151244448388726469	1798883073953824	2	1	0	0	\\x646f726d616e74
18	2625236485904278513	1798883092638374	0	0	0	0	\\x726573756c7473
9	8151244448388726469	1798883086867521	5	1	0	0	\\x6e6577
4	1328490200656867984	1798883087595052	2	2	0	0	\\x6d61702f656e7469746965732f62696c6c696e672d74656e616e74
15	6118991916730684039	1798883092389432	3	3	0	0	\\x68616e646c6572
13	1328490200656867984	1798883092140931	1	1	0	0	\\x656e7469746965732f62696c6c696e672d776f726b6572
3	1328490200656867984	1798883087889009	4	4	0	0	\\x656e7469746965732f62696c6c696e672d74656e616e74
5	8151244448388726469	1798883087247169	9	2	0	0	\\x6d69677261746564
12	1653097064859489166	1798883092123814	2	1	0	0	\\x68616e646c6572
11	1653097064859489166	1798883091965050	9	2	0	0	\\x7374657073
23	960225137990675555	1798883112922225	3	3	0	0	\\x70
8	1328490200656867984	1798883075395365	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473
7	1328490200656867984	1798883089696281	5	5	0	0	\\x70726f6a656374696f6e2f7461626c652e62696c6c696e675f74656e616e7473
1	4281495794064714820	1798883086674888	1	0	0	0	\\x
19	6118991916730684039	1798883092765509	2	2	0	0	\\x6461746564
10	8151244448388726469	1798883091658252	2	1	0	0	\\x6c617465
16	6118991916730684039	1798883092524541	4	4	0	0	\\x7374657073
6	8151244448388726469	1798883091965050	4	2	2	0	\\x657261736564
14	1653097064859489166	1798883092205305	5	1	0	0	\\x726573756c7473
20	6118991916730684039	1798883092949056	6	1	1	0	\\x657261736564
21	6118991916730684039	1798883093075491	7	2	1	0	\\x7265626f726e
22	6118991916730684039	1798883094245414	0	0	0	0	\\x68656972
38	7553286514938625602	1798883114245057	0	0	0	0	\\x6661696c6564
33	1882804658230494396	1798883113651430	3	1	0	0	\\x736c656570696e67
48	5735809406767404057	1798883154418210	4	4	0	0	\\x64
26	1328490200656867984	1798883111567686	1	1	0	0	\\x6d61702f656e7469746965732f636c61696d732d706f6c696379
39	1882804658230494396	1798883114257035	1	0	0	0	\\x626567756e
24	1328490200656867984	1798883111912003	3	3	0	0	\\x656e7469746965732f636c61696d732d706f6c696379
27	1328490200656867984	1798883112285608	1	1	0	0	\\x686973746f72792d77616c6b732f636c61696d732d706f6c696379
28	1328490200656867984	1798883112583860	1	1	0	0	\\x73656172636865732f656e7469746965732f636c61696d732d706f6c696379
40	1882804658230494396	1798883114335151	1	1	0	0	\\x626567756e2d6c6f67
29	1882804658230494396	1798883113285106	2	2	0	0	\\x726f75746564
30	1328490200656867984	1798883113488266	1	1	0	0	\\x656e7469746965732f636c61696d732d636c61696d
44	7815896396040110425	1798883131736704	5	1	0	0	\\x65787069726564
32	1882804658230494396	1798883113571131	7	1	0	0	\\x706172656e74
31	1882804658230494396	1798883113511139	9	1	0	0	\\x77616974696e67
47	1328490200656867984	1798883131960473	1	1	0	0	\\x6d61702f656e7469746965732f74656e7572652e6c696d697473
51	5735809406767404057	1798883154765081	2	2	0	0	\\x726f75746564
43	1328490200656867984	1798883131687493	1	1	0	0	\\x656e7469746965732f74656e7572652e6c696d697473
36	1882804658230494396	1798883114033713	1	1	0	0	\\x66616c6c6261636b2d6c6f67
50	1328490200656867984	1798883153725676	1	1	0	0	\\x686973746f72792d77616c6b732f61756374696f6e2d6465706f736974
34	1882804658230494396	1798883113809013	4	1	0	0	\\x66616c6c6261636b
37	1882804658230494396	1798883114077819	1	1	0	0	\\x6661696c65642d6c6f67
35	1882804658230494396	1798883113905012	4	1	0	0	\\x6661696c6564
45	1328490200656867984	1798883131761042	1	1	0	0	\\x656e7469746965732f6c65747465722d6c6574746572
41	3235728092565730194	1798883153460164	12	7	0	0	\\x6c65747465722d636f757269657273
25	1328490200656867984	1798883176038430	3	3	0	0	\\x686973746f7279
46	7815896396040110425	1798883131886621	3	1	0	0	\\x70617469656e74
49	1328490200656867984	1798883153102096	2	2	0	0	\\x656e7469746965732f61756374696f6e2d6465706f736974
54	804696994614097809	1798883155018385	2	1	0	0	\\x686f6c646572
42	7815896396040110425	1798883131634552	9	2	0	0	\\x706f73746564
55	804696994614097809	1798883155062721	3	1	0	0	\\x6f6c646572
56	1328490200656867984	1798883155080988	1	1	0	0	\\x656e7469746965732f61756374696f6e2d6c6f74
52	3235728092565730194	1798883154922784	6	7	0	0	\\x61756374696f6e2d7363616e73
53	3235728092565730194	1798883154981312	2	3	0	0	\\x61756374696f6e2d7363616e732f706175736564
62	804696994614097809	1798883155467207	8	1	0	0	\\x72616365
57	804696994614097809	1798883155157902	3	1	0	0	\\x6e65776572
58	804696994614097809	1798883155204789	3	1	0	0	\\x757267656e74
59	804696994614097809	1798883155284328	3	1	0	0	\\x6f74686572
60	804696994614097809	1798883155359891	4	1	0	0	\\x706175736564
63	804696994614097809	1798883155510262	3	1	0	0	\\x647565
64	804696994614097809	1798883155550019	3	1	0	0	\\x64697374616e74
61	804696994614097809	1798883155427345	4	1	0	0	\\x666f6c6c6f77696e67
77	1328490200656867984	1798883176245014	1	1	0	0	\\x656e7469746965732f72656e74616c2d72656e74616c
65	804696994614097809	1798883155642925	1	1	0	0	\\x726163652d6c6f67
75	1328490200656867984	1798883189781847	3	3	0	0	\\x70726f6a656374696f6e2f7461626c652e72656e74616c5f62696b6573
68	135540189845862912	1798883175889471	1	1	0	0	\\x61
69	1328490200656867984	1798883175945375	1	1	0	0	\\x656e7469746965732f72656e74616c2d72656e746572
70	135540189845862912	1798883176013392	1	1	0	0	\\x62
72	1328490200656867984	1798883176067097	1	1	0	0	\\x6d61702f656e7469746965732f72656e74616c2d62696b65
67	7196671869894614605	1798883187981167	1	0	0	0	\\x
73	135540189845862912	1798883176089904	1	1	0	0	\\x63
66	1771267937646906231	1798883187981167	2	1	0	0	\\x72
71	1328490200656867984	1798883188389512	4	4	0	0	\\x656e7469746965732f72656e74616c2d62696b65
81	6812560287193208010	1798883188512075	0	0	0	0	\\x72
79	1328490200656867984	1798883176385755	1	1	0	0	\\x686973746f72792d77616c6b732f72656e74616c2d62696b65
74	8421785309294047176	1798883188512075	6	1	0	0	\\x6c656674
80	1328490200656867984	1798883176487878	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e7461626c652e72656e74616c5f62696b6573
76	8421785309294047176	1798883188814836	18	2	0	0	\\x657874656e646564
82	1328490200656867984	1798883188895272	1	1	0	0	\\x73656172636865732f656e7469746965732f72656e74616c2d62696b65
78	8421785309294047176	1798883189273115	17	2	0	0	\\x73686f7274656e6564
96	6291244048524675155	1798883228531264	0	0	0	0	\\x706f7374706f6e65642d6a6f62
86	1328490200656867984	1798883202663928	1	1	0	0	\\x656e7469746965732f63616c6c732d636c65726b
91	6060878076564989852	1798883228246628	1	1	0	0	\\x6a6f62
97	6291244048524675155	1798883228531264	0	0	0	0	\\x706f7374706f6e65642d72656d696e646572
93	6060878076564989852	1798883228357062	4	1	0	0	\\x6661696c696e67
92	1328490200656867984	1798883228331364	1	1	0	0	\\x73696e676c65746f6e2f63616c6c732d6c6564676572
105	1328490200656867984	1798883229009030	1	1	0	0	\\x656e7469746965732f63616c6c732d6469617279
99	6291244048524675155	1798883228608608	0	0	0	0	\\x6661696c696e67
94	6060878076564989852	1798883228357062	1	1	0	0	\\x7769746e657373206f66206a6f62
108	6060878076564989852	1798883229125200	2	2	0	0	\\x7265636569707473
95	6060878076564989852	1798883228505061	4	1	0	0	\\x7370656e74
85	6060878076564989852	1798883219817216	1	1	0	0	\\x7769746e657373206f6620706f7374706f6e65642d6a6f62
89	6060878076564989852	1798883227785777	1	1	0	0	\\x72656d696e64657273
102	6291244048524675155	1798883228653072	0	0	0	0	\\x7370656e74
110	5329749118707119097	1798883254149151	1	1	0	0	\\x
100	1328490200656867984	1798883228638772	1	1	0	0	\\x656e7469746965732f63616c6c732d7368656c66
84	6060878076564989852	1798883228081039	10	1	0	0	\\x706f7374706f6e65642d6a6f62
87	6060878076564989852	1798883228081039	7	1	0	0	\\x706f7374706f6e65642d72656d696e646572
88	6060878076564989852	1798883228081039	4	1	0	0	\\x7061726b6564
106	1328490200656867984	1798883229026137	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d6469617279
107	1328490200656867984	1798883229036180	1	1	0	0	\\x666565642f6e6577732f656e7469746965732f63616c6c732d6469617279
103	1328490200656867984	1798883228655290	1	1	0	0	\\x6d61702f656e7469746965732f63616c6c732d7368656c66
109	6060878076564989852	1798883229202082	4	2	0	0	\\x7175657565
98	3462698540054181922	1798883228584445	12	1	0	0	\\x66756c6c
104	1465777953338461795	1798883228909335	10	6	0	0	\\x64
101	3462698540054181922	1798883228653072	8	1	0	0	\\x636c6561726564
83	5180975036218959721	1798883229453537	1	1	0	0	\\x
90	6060878076564989852	1798883228169000	6	1	0	0	\\x6f7574626f78
113	1328490200656867984	1798883232421406	1	1	0	0	\\x73696e676c65746f6e2f70726f6a656374696f6e2e706c61696e
112	7678830328460105303	1798883232025803	1	0	0	0	\\x
116	1328490200656867984	1798883232749049	2	2	0	0	\\x656e7469746965732f6d65746572
111	5921205386598708629	1798883232025803	4	3	0	0	\\x
118	1328490200656867984	1798883247991160	2	2	0	0	\\x70726f6a656374696f6e2f706c61696e
114	1328490200656867984	1798883248045789	2	2	0	0	\\x70726f6a656374696f6e2f73746f726564
115	3662140319945989431	1798883232601095	5	5	0	0	\\x6d
117	3662140319945989431	1798883250451564	2	1	1	1798883249994065	\\x676f6e65
119	9020087166027186593	1798883250805129	1	1	0	0	\\x7374617465
120	9020087166027186593	1798883250846418	1	0	0	0	\\x7363686564756c6573
121	1328490200656867984	1798883250857090	1	1	0	0	\\x656e7469746965732f6f6666696365
130	1328490200656867984	1798883251371167	1	1	0	0	\\x73696e676c65746f6e2f7661756c74
133	9020087166027186593	1798883253475663	1	0	0	0	\\x726570656174
123	7219476626195983703	1798883250953146	2	1	0	0	\\x73616761
122	9020087166027186593	1798883250893586	2	1	0	0	\\x73616761
132	7219476626195983703	1798883251477994	1	0	0	0	\\x656d707479
134	7219476626195983703	1798883253510723	1	1	0	0	\\x6f6e6365
137	1328490200656867984	1798883254622979	1	1	0	0	\\x666565642f6e6f7465732f656e7469746965732f6f6666696365
127	1328490200656867984	1798883251122568	1	1	0	0	\\x656e7469746965732f74696c6c
129	7219476626195983703	1798883254635344	1	1	0	0	\\x7061796565
135	9020087166027186593	1798883254545101	6	0	0	0	\\x66656564
124	9020087166027186593	1798883253977278	6	0	0	0	\\x646f6e65
125	9020087166027186593	1798883254326361	6	0	0	0	\\x6661696c6564
126	9020087166027186593	1798883254395144	5	0	0	0	\\x63616e63656c6c6564
128	9020087166027186593	1798883251200794	16	0	0	0	\\x6f7574626f78
131	9020087166027186593	1798883254478149	8	0	0	0	\\x72656675736564
136	8499593708331218226	1798883254574034	0	0	0	0	\\x66656564
\.

COPY stored_work.tenure_journal_sweeps (type, floor, garbage, at_us, horizon, reached, newest, kept, held, supersedes) FROM stdin;
8151244448388726469	0	0	1798883250106221	3	1798883250069470	1798883250069470	4	0	t
1653097064859489166	0	0	1798883250145002	1798883250133053	1798883250133053	1798883250133053	3	0	t
6118991916730684039	0	0	1798883250168816	1798883250161061	1798883250161061	1798883250161061	4	0	t
960225137990675555	0	0	1798883250197000	1798883250181020	1798883250181020	1798883250181020	1	0	t
1882804658230494396	0	0	1798883250249062	1798883250220933	1798883250220933	1798883250220933	9	0	t
7815896396040110425	0	0	1798883250286585	1798883250269005	1798883250269005	1798883250269005	3	0	t
5735809406767404057	0	0	1798883250291237	1798883250288126	1798883250288126	1798883250288126	2	0	t
3235728092565730194	0	0	1798883250313242	1798883250304981	1798883250304981	1798883250304981	3	0	t
8421785309294047176	0	0	1798883250329006	1798883250318945	1798883250318945	1798883250318945	3	0	t
1465777953338461795	0	0	1798883250349190	1798883250341098	1798883250341098	1798883250341098	1	0	t
6060878076564989852	0	0	1798883250379458	1798883250369073	1798883250369073	1798883250369073	12	0	t
5921205386598708629	0	0	1798883250399758	1798883250387936	1798883250387936	1798883250387936	1	0	t
3662140319945989431	1798883232641533	0	1798883250421267	1798883232641535	1798883232641538	1798883232641538	3	0	f
\.

COPY stored_work.tenure_journal_types (id, cluster, type_name, "position") FROM stdin;
4281495794064714820	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e62696c6c696e675f74656e616e7473	0
1328490200656867984	\\x636f6d706174	\\x	0
2625236485904278513	\\x636f6d706174	\\x6661696c696e672f62696c6c696e672d776f726b6572	0
7553286514938625602	\\x636f6d706174	\\x6661696c696e672f636c61696d732d636c61696d	0
804696994614097809	\\x636f6d706174	\\x61756374696f6e2d6c6f74	0
1771267937646906231	\\x636f6d706174	\\x72656e74616c2d72656e746572	0
7196671869894614605	\\x636f6d706174	\\x70726f6a656374696f6e2e7461626c652e72656e74616c5f62696b6573	0
135540189845862912	\\x636f6d706174	\\x72656e74616c2d62696b65	1798883176585698
6812560287193208010	\\x636f6d706174	\\x6661696c696e672f72656e74616c2d72656e746572	0
5180975036218959721	\\x636f6d706174	\\x63616c6c732d6c6564676572	0
6291244048524675155	\\x636f6d706174	\\x6661696c696e672f63616c6c732d636c65726b	0
3462698540054181922	\\x636f6d706174	\\x63616c6c732d7368656c66	0
5329749118707119097	\\x636f6d706174	\\x7661756c74	0
7678830328460105303	\\x636f6d706174	\\x70726f6a656374696f6e2e73746f726564	0
8151244448388726469	\\x636f6d706174	\\x62696c6c696e672d74656e616e74	1798883250069470
1653097064859489166	\\x636f6d706174	\\x62696c6c696e672d776f726b6572	1798883250133053
6118991916730684039	\\x636f6d706174	\\x62696c6c696e672d6e6f7465626f6f6b	1798883250161061
960225137990675555	\\x636f6d706174	\\x636c61696d732d706f6c696379	1798883250181020
1882804658230494396	\\x636f6d706174	\\x636c61696d732d636c61696d	1798883250220933
7815896396040110425	\\x636f6d706174	\\x6c65747465722d6c6574746572	1798883250269005
5735809406767404057	\\x636f6d706174	\\x61756374696f6e2d6465706f736974	1798883250288126
3235728092565730194	\\x636f6d706174	\\x74656e7572652e6c696d697473	1798883250304981
8421785309294047176	\\x636f6d706174	\\x72656e74616c2d72656e74616c	1798883250318945
1465777953338461795	\\x636f6d706174	\\x63616c6c732d6469617279	1798883250341098
6060878076564989852	\\x636f6d706174	\\x63616c6c732d636c65726b	1798883250369073
5921205386598708629	\\x636f6d706174	\\x70726f6a656374696f6e2e706c61696e	1798883250387936
3662140319945989431	\\x636f6d706174	\\x6d65746572	1798883232641538
9020087166027186593	\\x636f6d706174	\\x6f6666696365	0
7219476626195983703	\\x636f6d706174	\\x74696c6c	0
8499593708331218226	\\x636f6d706174	\\x70726573656e63652f6f6666696365	0
\.

COPY stored_work.tenure_journal_values (stream, checksum, key, data) FROM stdin;
2	3924043964	\\x4d6b726567697374657265640000	\\x79537f1d443388c09101
2	972735259	\\x4d7a	\\x95000118cf000664131a9d902001
2	772746946	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	2690104638	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
5	3158443731	\\x53ea86bcc5b6f5f506c8ebfffffffe	\\x94a472656164c4649303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7401c3909102ce6b38c70301
1	2825509866	\\x47	\\x19b32f7898c99570236827b266812fae
9	2154190419	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccfa03
9	488084118	\\x4d7a	\\x9500011acf000664131b629c4101
9	1835975315	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
9	4266517068	\\x538eb14d5e3f0ec3ce3e11fffffffe	\\x94a472656164c4659303c45e9301009295a5636c617373a74163636f756e74c09192a6616d6f756e74a3696e748093a4656e756da876657273696f6e739192c4289194a74163636f756e74bb746865207374617465206f662062696c6c696e672d74656e616e7403c39091ccface6b38c70f01
5	3082653464	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92ccc803
5	1112497142	\\x4d7a	\\x9506011a0000
5	1367188176	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
10	388037294	\\x4d6b726567697374657265640000	\\x8153efe5c828012b92cd01c203
10	3211667306	\\x4d7a	\\x9500011bcf000664131babb60c01
10	4081384155	\\x4d668153efe5c828012b	\\x9391a3737472c2c43e9301009195a5636c617373ac4368616e6765645b696e745dc09292a57374617465a3696e7492a776657273696f6e92a76c69746572616c9203a3696e7480
11	180502209	\\x53128cb9a9093e9321c469fffffffe	\\x94a9616e6e6f7461746564c502cd9401c502069301009595a5636c617373a753616d706c6564af617263686976652e73616d706c6564dc001392a5636f756e74a3696e7492a5726174696fa5666c6f617492a4666c6167a4626f6f6c92a3726177a5627974657392a76d697373696e6793a5756e696f6ea3737472a46e6f6e6592a6636f6c6f75720192a46d6f646593a76c69746572616c92a26f6ea373747292a36f6666a373747292a26174a86461746574696d6592a3646179a46461746592a4746f6f6ba974696d6564656c746192a57072696365a7646563696d616c92a3756964a47575696492a6706f696e747392a46c6973740292a47061697293a56669786564a3696e74a373747292a47461677392a966726f7a656e736574a373747292a762795f6e616d6593a36d6170a3737472a3696e7492a862795f706f696e7493a57061697273020192a665697468657292a5756e696f6e93a674616767656492ad617263686976652e6e6f7465640392ac617263686976652e72616e670492a8616e797468696e67a3616e798093a4656e756da6436f6c6f757292920191a3524544920291a5475245454e95a5636c617373a5506f696e74c09292a178a3696e7492a179a5666c6f61748095a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728095a5636c617373a452616e67ac617263686976652e72616e679192a36b6579a373747280dc0013d38000000000000000cb7ff0000000000000c3c40200ffc002a36f6666d810000612825288a80500000001ad274800d611000b2407c70c12000000000000003c0007a120c7051431392e3930d81300000000000000000000000000000007919201cb40040000000000009201a2c3a991a46f6e6c7981a1610191929200cb3fe00000000000000192ac617263686976652e72616e6791a66e657374656481a46c6973749301c0cb3fe0000000000000af617263686976652e73616d706c6564ce6b38c71401
11	482245099	\\x53128cb9a9093e9321c469fffffffd	\\x94a76279206e616d65c4469401c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a76279206e616d65ad617263686976652e6e6f746564ce6b38c71402
11	3958528125	\\x53128cb9a9093e9321c469fffffffc	\\x94a772656675736564c4559702aa53686f72744572726f72a96d697373696e673d3791aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029107a56b6e6f776ece6b38c71403
11	1291310286	\\x53128cb9a9093e9321c469fffffffb	\\x94a463616c6cc4109205c40c9300c4079301a3616e799001ce6b38c71404
11	2876927733	\\x53128cb9a9093e9321c469fffffffa	\\x94c4100a18b26fcf20091a180de6dd77d098b8c40c9300c4079301a3616e7990c0ce6b38c71404
11	2267635911	\\x53128cb9a9093e9321c469fffffff9	\\x94a6636f6d6d6974c4109205c40c9300c4079301a3616e7990c0ce6b38c71405
11	2897787897	\\x53128cb9a9093e9321c469fffffff8	\\x94b4756e66696e697368656420e2869220696e6e6572c40c9300c4079301a3616e799005ce6b38c71406
23	2675876057	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
23	3160859036	\\x5566bd19734d339822b4	\\x92b1636c61696d732d706f6c6963792e616464c4799301009295a5636c617373aa506f6c6963792e616464b1636c61696d732d706f6c6963792e6164649292a6616d6f756e74a3696e7492af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
23	2415406621	\\x5572fff99bece32db276	\\x9b00ff0100a6636c69656e74a0a0c42cbd19734d339822b49201d9203830613633306135616634313766623632303861343337303531336435646637c09193c4084d6b6c6173740000c0c40a79537f1d443388c0910100
23	3335902083	\\x4d6b6c6173740000	\\x79537f1d443388c09102
23	495138473	\\x4d7a	\\x950001120000
23	2995692902	\\x556644e8535f5f09b22f	\\x92ae74656e7572652e6368616e676564c5017f9301009795a5636c617373ae4368616e6765645b436f7665725dc09192a57374617465018095a5636c617373a5436f766572c09292a6616d6f756e74a3696e7492a77061727469657393a5756e696f6e02a46e6f6e658095a5636c617373a750617274696573c09292a6686f6c646572a3616e7992b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a53a6a736f6ea1329192a6686f6c64657292a5756e696f6e93a674616767656492a6506572736f6e0392a44669726d048093a4656e756da09192c41a929301a6616d6f756e74c401009301a770617274696573c401c090
23	2079570789	\\x5572fff99bece32656fb	\\x9b01000200a6636c69656e74a0a0c42cbd19734d339822b49202d9207e36623338633732387e38633464366366636336326638393131346432303662c4d144e8535f5f09b22f91920192c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c6465729193c4084d6b6c6173740000c40a79537f1d443388c09101c40a79537f1d443388c0910200
23	1478896698	\\x5578774fbaae1814d4b1f0421ade99372c0e	\\x01
23	1136470304	\\x5572fff99bece31044f5	\\x9b02000300a86f70657261746f72a93132372e302e302e31d9257265706169722074657374732e636f6d7061742e636c61696d735f6170703a646f75626c65c0c4d144e8535f5f09b22f91920392c4bb92c4a6930192a5756e696f6e93a674616767656492a6506572736f6e0092a44669726d019295a5636c617373a6506572736f6ec09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658095a5636c617373a44669726dc09292a46e616d65a373747292b06d6f64656c5f6669656c64735f73657493a5756e696f6e92a46c697374a3737472a46e6f6e658092a44669726d92a461636d6591a46e616d6591a6686f6c6465729000
31	1421827469	\\x5358a350eda1592ac2d5f9fffffffe	\\x94c40773746172746572c4216a6f622d33322d63653863363436336662656133323131623433302f7374617274ce6b38c72900
32	2392263918	\\x53ce8c6463fbea3211b430fffffffe	\\x94a57374617274c4109205c40c9300c4079301a3616e7990c0ce6b38c72901
31	2189735093	\\x5358a350eda1592ac2d5f9fffffffd	\\x94a56669727374c4129300c4079301a3616e7990a673746f726564ce6b38c72901
33	3892493361	\\x53c0c418a339f1df03b9d9fffffffe	\\x94c40e7374617274206f66207061757365c41392cb41dace31ca738d5bcb41dace354e70003fce6b38c72900
32	1648632641	\\x53ce8c6463fbea3211b430fffffffd	\\x94c40e7374617274206f66206368696c64c40b92cb41dace31ca739cddc0ce6b38c72901
31	3877998904	\\x5358a350eda1592ac2d5f9fffffffc	\\x94a6706173736564c4119300c4079301a3616e7990a56561726c79ce6b38c72902
32	2641048475	\\x53ce8c6463fbea3211b430fffffffc	\\x94c41077617463686564206279206368696c64c409cb41dace31ca796c36ce6b38c72901
31	1611359987	\\x5358a350eda1592ac2d5f9fffffffb	\\x94c4107374617274206f662065787069726564c41392cb41dace31ca7a845ccb41dace31ca7b2361ce6b38c72902
31	1181223478	\\x5358a350eda1592ac2d5f9fffffffa	\\x94a765787069726564c40c9300c4079301a3616e7990c0ce6b38c72903
31	3105177304	\\x5358a350eda1592ac2d5f9fffffff9	\\x94c4117374617274206f6620617070726f76616cc40b92cb41dace31ca7e61c8c0ce6b38c72903
35	1087584372	\\x53c59d24d8e83e9ada7ffefffffffe	\\x94a56669727374c4129300c4079301a3616e7990a673746f726564ce6b38c72a01
34	2719502148	\\x5300503ec4c9ffa695bb10fffffffe	\\x94c4106661696c757265206f66206669727374c46f9401c391c465969292b574657374732e636f6d7061742e776f726b5f617070aa537475636b4572726f7292a86275696c74696e73a9457863657074696f6ead666972737420697320646f776e91c4199300c4079301a3616e7990ad666972737420697320646f776e90c0c391920001ce6b38c72900
34	291259721	\\x5300503ec4c9ffa695bb10fffffffd	\\x94a67365636f6e64c4109205c40c9300c4079301a3616e799001ce6b38c72a01
41	3310047008	\\x4d6b73686172650000000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000102
41	2910525509	\\x4d6b6e6578740000000080000000000000008000000000000002	\\x26178ebaf5da239591a0
41	2044845267	\\x4d7a	\\x950005cd01d50000
41	2634093729	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
41	493229630	\\x4d6b7469636b657400003038306265623534376530326130633564303764666437353932333630303633000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203038306265623534376530326130633564303764666437353932333630303633cf0b53a096cda70515bf2f7368617264696e672f6c65747465722d6c65747465722f70617469656e749302c0c2c40cff4a78c85973fec845eeb93ed921636f757269657220e28692206c696d6974206c65747465722d636f757269657273a00004cb41dace31cefbdbf8c2c20000
41	76280163	\\x4d6b71756575650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9203038306265623534376530326130633564303764666437353932333630303633
41	3528552451	\\x4d6b6167650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9203038306265623534376530326130633564303764666437353932333630303633
46	3315805741	\\x5378c85973fec845eeb93efffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dace31cefbc444cb41dace31cefbc465cb41dace3264fbc465ce6b38c73b00
42	2559868229	\\x535f49c37d4fd9475701d4fffffffd	\\x94c4086578706972792030c419979200ffa0a7636f7572696572c2cb4013fffaf2ad8f000001ce6b38c74000
42	3666216614	\\x535f49c37d4fd9475701d4fffffffc	\\x94a4706f7374c4109205c40c9300c4079301a3616e7990c0ce6b38c74001
42	2489622279	\\x535f49c37d4fd9475701d4fffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dace31cef0f52bcb41dace31cef0f543cb0000000000000000ce6b38c73b00
44	2808209883	\\x535f5a13a2b9a4df559246fffffffd	\\x94c4086578706972792030c419979200ffa0a7636f7572696572c2cb4013fffdbecbf2000001ce6b38c74000
44	1250238096	\\x535f5a13a2b9a4df559246fffffffe	\\x94c42871756575656420636f757269657220e28692206c696d6974206c65747465722d636f757269657273c41c93cb41dace31cef6250dcb41dace31cef6251dcb0000000000000000ce6b38c73b00
48	977247343	\\x55667a05434b241c6bc3	\\x92b361756374696f6e2d6465706f7369742e616464c4949301009295a5636c617373ab4465706f7369742e616464b361756374696f6e2d6465706f7369742e6164649392a6616d6f756e74a3696e7492a6736f75726365a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c422929300a6736f75726365c401a09300af6964656d706f74656e63795f6b6579c401c090
48	369796426	\\x5572fff99bece0b7128e	\\x9b00ff01ffa6636c69656e74a0a0c42d7a05434b241c6bc39301a0d9203464333936363662306635346663393163653166616264643261356634336261c09000
48	2015866560	\\x55789beb28b2a1118e2db700724b7eed95c7	\\x01
48	2958162630	\\x55660e6c3558c0b5f213	\\x92ae74656e7572652e6368616e676564c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
48	2818255298	\\x5572fff99bece09d398a	\\x9b01ff02ffa86f70657261746f72a93132372e302e302e31d9277265706169722074657374732e636f6d7061742e61756374696f6e735f6170703a646f75626c65c0c40a0e6c3558c0b5f21391019000
48	2295417944	\\x55668c7b5fe4c3843204	\\x92bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64c4949301009295a5636c617373b74465706f7369742e6164645f68756e64726564666f6c64bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c649292a6616d6f756e74a3696e7492af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c416919300af6964656d706f74656e63795f6b6579c401c090
48	4184159061	\\x5572fff99bece09b8879	\\x9b02ff03ffa6636c69656e74a0a0c42c8c7b5fe4c38432049203d9207e36623338633735327e37626436303865623238373331623766653031323037c40a0e6c3558c0b5f21391029000
48	1775723566	\\x55785cd08819ce264a27c08a6d41e511d596	\\x9193cf00035d013b37e000cf000664131f64778692bf61756374696f6e2d6465706f7369742e6164645f68756e64726564666f6c64b74465706f7369742e6164645f68756e64726564666f6c64
48	1837570385	\\x5572fff99bece09710f2	\\x9b03ff04ffa86f70657261746f72a93132372e302e302e31b2726570616972206f66206120706572696f64c0c40c0e6c3558c0b5f21391cd012e9000
51	1917013678	\\x55667a05434b241c6bc3	\\x92b361756374696f6e2d6465706f7369742e616464c4949301009295a5636c617373ab4465706f7369742e616464b361756374696f6e2d6465706f7369742e6164649392a6616d6f756e74a3696e7492a6736f75726365a373747292af6964656d706f74656e63795f6b657993a5756e696f6ea3737472a46e6f6e658093a4656e756da09192c422929300a6736f75726365c401a09300af6964656d706f74656e63795f6b6579c401c090
51	3115433906	\\x5572fff99bece091366d	\\x9b00ff01ffa6636c69656e74a0a0c4607a05434b241c6bc39301a56669727374d94e74656e7572652d63616c6c65723a39323261386135666430333638666630393233666438386663343434653431373865373462396164643934303865306236653430316431626161623836353339c09000
51	1772914986	\\x55660e6c3558c0b5f213	\\x92ae74656e7572652e6368616e676564c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
51	3091086042	\\x5572fff99bece0901ec6	\\x9b01ff02ffa6636c69656e74a0a0c4607a05434b241c6bc39301a56669727374d94e74656e7572652d63616c6c65723a36373862393135633764613265353136373233666362303563623530383034646131626562656437373335313366663566396133346165336437303435643865c40a0e6c3558c0b5f21391019000
52	1431431653	\\x4d6b7469636b657400003139323631393963663235356363343736653132616662303337336330306235000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203139323631393963663235356363343736653132616662303337336330306235cf1389cbdf9f4bcf1dbc2f7368617264696e672f61756374696f6e2d6c6f742f686f6c6465729302c0c2c40cff4a2b0e6476bee3e9deb652bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0001cb41dace31d4c6ab99c3c30000
52	2325681378	\\x4d6b6772616e74656400003139323631393963663235356363343736653132616662303337336330306235000080000000000000008000000000000000	\\x26178ebaf5da239591d9203139323631393963663235356363343736653132616662303337336330306235
52	1468476829	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
52	3434575046	\\x4d6b7469636b657400003465323865303938326465313866343637353738313935353734626432613464000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203465323865303938326465313866343637353738313935353734626432613464cf7b3b8fb3322582f4bb2f7368617264696e672f61756374696f6e2d6c6f742f6f6c6465729302c0c2c40cff4a1c54d21699311079e7f2bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0004cb41dace31d4c912d7c2c20000
52	3436549514	\\x4d6b71756575650000c3a46e6e000080000000000000008000000000000004	\\x26178ebaf5da239591d9203465323865303938326465313866343637353738313935353734626432613464
52	3325099242	\\x4d6b6167650000000080000000000000008000000000000004	\\x26178ebaf5da239591d9203465323865303938326465313866343637353738313935353734626432613464
58	2017837053	\\x53e6c9a9426d28f0467081fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dace31d4cf0627cb41dace31d4cf0637cb41dace326acf0637ce6b38c75300
52	3200612596	\\x4d7a	\\x950012cd07e70000
52	2405741514	\\x4d6b7469636b657400003063613865663738303431316537653633323364346131313764306434653333000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203063613865663738303431316537653633323364346131313764306434653333cf358ee43085f1b6fabb2f7368617264696e672f61756374696f6e2d6c6f742f6e657765729302c0c2c40cff4a1e214a765d64cc7346b9bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0006cb41dace31d4cbe6fec2c20000
52	2923106558	\\x4d6b71756575650000c3a46e6e000080000000000000008000000000000006	\\x26178ebaf5da239591d9203063613865663738303431316537653633323364346131313764306434653333
52	3567873912	\\x4d6b6167650000000080000000000000008000000000000006	\\x26178ebaf5da239591d9203063613865663738303431316537653633323364346131313764306434653333
55	1179462633	\\x531c54d21699311079e7f2fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dace31d4c7adbfcb41dace31d4c7adcfcb41dace326ac7adcfce6b38c75300
57	433307340	\\x531e214a765d64cc7346b9fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dace31d4cb4eaccb41dace31d4cb4ebdcb41dace326acb4ebdce6b38c75300
52	3378072652	\\x4d6b73686172650000c3a46e6e000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593010305
52	731319535	\\x4d6b6e6578740000000080000000000000018000000000000005	\\x26178ebaf5da239591a4c3a46e6e
52	4054232941	\\x4d6b7469636b657400003635343666383362356235363535366337333832323735323466353866313666000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9203635343666383362356235363535366337333832323735323466353866313666cf45b0d067c01853c1bc2f7368617264696e672f61756374696f6e2d6c6f742f757267656e749302c0c2c40cff4ae6c9a9426d28f0467081bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a4c3a46e6e0507cb41dace31d4cf19a2c2c20000
52	1447207167	\\x4d6b71756575650000c3a46e6e00007ffffffffffffffb8000000000000007	\\x26178ebaf5da239591d9203635343666383362356235363535366337333832323735323466353866313666
52	645145061	\\x4d6b6167650000000080000000000000008000000000000007	\\x26178ebaf5da239591d9203635343666383362356235363535366337333832323735323466353866313666
52	3481744574	\\x4d6b6e6578740000000080000000000000008000000000000009	\\x26178ebaf5da239591a3626f62
52	2999734237	\\x4d6b73686172650000626f62000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000109
52	874219154	\\x4d6b7469636b657400006136666161323039353361613130653430386564343137373766636431336138000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206136666161323039353361613130653430386564343137373766636431336138cf5dd1a28390d816d9bb2f7368617264696e672f61756374696f6e2d6c6f742f6f746865729302c0c2c40cff4a244960a1ce6793c39072bc7363616e20e28692206c696d69742061756374696f6e2d7363616e73a3626f620008cb41dace31d4d43e5cc2c20000
52	3914288537	\\x4d6b71756575650000626f62000080000000000000008000000000000008	\\x26178ebaf5da239591d9206136666161323039353361613130653430386564343137373766636431336138
52	4062159765	\\x4d6b6167650000000080000000000000008000000000000008	\\x26178ebaf5da239591d9206136666161323039353361613130653430386564343137373766636431336138
59	2445789475	\\x53244960a1ce6793c39072fffffffe	\\x94c423717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e73c41c93cb41dace31d4d42308cb41dace31d4d42318cb41dace326ad42318ce6b38c75300
53	1252920078	\\x4d6b6e6578740000000080000000000000008000000000000002	\\x26178ebaf5da239591a0
53	2424123747	\\x4d6b73686172650000000080000000000000008000000000000000	\\x26178ebaf5da23959192b274656e7572652e6c696d69742e736861726593000102
53	928539977	\\x4d6b7469636b657400006565616164313466313133336662333962323432613339363136316462363163000080000000000000008000000000000000	\\x26178ebaf5da23959192b374656e7572652e6c696d69742e7469636b65749ed9206565616164313466313133336662333962323432613339363136316462363163cf4cae81723a5ae052bc2f7368617264696e672f61756374696f6e2d6c6f742f7061757365649302c0c2c40cff4af3f40057a95ff75255f8d9237363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564a00001cb41dace31d4dcd6b3c2c20000
53	3887772158	\\x4d6b71756575650000000080000000000000008000000000000001	\\x26178ebaf5da239591d9206565616164313466313133336662333962323432613339363136316462363163
53	1880635377	\\x4d6b6167650000000080000000000000008000000000000001	\\x26178ebaf5da239591d9206565616164313466313133336662333962323432613339363136316462363163
53	2323342378	\\x4d7a	\\x950005cd01d40000
53	357674589	\\x4d6626178ebaf5da2395	\\x9394a3737472a3737472a3696e74a3696e74c3c502169301009495a5636c617373bd4368616e6765645b737472207c205469636b6574207c2053686172655dc09192a5737461746593a5756e696f6ea373747293a674616767656492b374656e7572652e6c696d69742e7469636b65740192b274656e7572652e6c696d69742e7368617265028095a5636c617373a65469636b6574b374656e7572652e6c696d69742e7469636b65749e92a4736c6f74a373747292a5746f6b656ea3696e7492a470617468a373747292aa646972656374696f6e7392a46c697374a3616e7992a7726f775f6b6579a5627974657392a477616974a373747292a674656e616e74a373747292a87072696f72697479a3696e7492a66e756d626572a3696e7492a573696e6365a5666c6f617492aa69735f6772616e746564a4626f6f6c92a769735f75736564a4626f6f6c92a6636865636b73a3696e7492a56173696465a3696e748095a5636c617373a55368617265b274656e7572652e6c696d69742e73686172659392a772756e6e696e67a3696e7492a777616974696e67a3696e7492a47475726ea3696e748093a4656e756da09192c478999301a66e756d626572c401009301a573696e6365c409cb00000000000000009301aa69735f6772616e746564c401c29301a769735f75736564c401c29301a6636865636b73c401009301a56173696465c401009302a772756e6e696e67c401009302a777616974696e67c401009302a47475726ec4010090
60	93555855	\\x53f3f40057a95ff75255f8fffffffe	\\x94c42a717565756564207363616e20e28692206c696d69742061756374696f6e2d7363616e732f706175736564c41c93cb41dace31d4db3e72cb41dace31d4db3e85cb41dace326adb3e85ce6b38c75300
62	386835123	\\x5355e8c11510a30311be9efffffffe	\\x94c40e7374617274206f6620736c656570c41392cb41dace31d4e22adfcb41dace31d4e05936ce6b38c75300
62	1010776332	\\x5355e8c11510a30311be9efffffffd	\\x94a5736c656570c40c9300c4079301a3616e7990c0ce6b38c75301
63	1523488901	\\x53b3b9745fb32f1a11535dfffffffe	\\x94c40e7374617274206f6620636c6f7365c41392cb41dace31d4e52f4dcb41dace3558e2f0bfce6b38c75300
64	2095790866	\\x5319ed00bb7be3d1ea1c68fffffffe	\\x94c40d7374617274206f6620736f6c64c41392cb41dace31d4e80a90cb41fb09e190000000ce6b38c75300
62	2344964734	\\x5355e8c11510a30311be9efffffffb	\\x94a473746570c40c9300c4079301a3616e7990c0ce6b38c75302
61	3558441610	\\x5357d17418f5e0839e2c5dfffffffe	\\x94c40e7374617274206f6620636c6f7365c41392cb41dace31d4e91592cb41fb09e190000000ce6b38c75300
62	3279086500	\\x5355e8c11510a30311be9efffffffa	\\x94a46c617374c40c9300c4079301a3616e7990c0ce6b38c75303
62	591095877	\\x5355e8c11510a30311be9efffffffc	\\x94c4126661696c757265206f66206661696c757265c4619401c391c457969292b574657374732e636f6d7061742e776f726b5f617070aa537475636b4572726f7292a86275696c74696e73a9457863657074696f6ea66f757462696491c4129300c4079301a3616e7990a66f757462696490c0c391920101ce6b38c75301
62	1921056214	\\x5355e8c11510a30311be9efffffff9	\\x94a8616e6e6f756e6365c4109205c40c9300c4079301a3616e7990c0ce6b38c75304
62	2650698262	\\x5355e8c11510a30311be9efffffff8	\\x94c40d7374617274206f6620736f6c64c40b92cb41dace31d4ecaa05c0ce6b38c75304
68	3382662513	\\x4d6b776865656c730000	\\x79537f1d443388c09102
68	1891211753	\\x4d7a	\\x95000114cf0006641320b0fa3f01
68	398122346	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
68	4015754812	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
68	1892355749	\\x5572fff99becdf4e48df	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
70	2998378009	\\x4d6b776865656c730000	\\x79537f1d443388c09102
70	3784669739	\\x4d7a	\\x95000114cf0006641320b2de5001
70	1869371923	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
70	2032136036	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
70	191344148	\\x5572fff99becdf4cdde4	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
73	557503920	\\x4d6b776865656c730000	\\x79537f1d443388c09102
73	4196227208	\\x4d7a	\\x95000114cf0006641320b4093001
73	1827873562	\\x4d6679537f1d443388c0	\\x9391a3737472c2c4269301009195a5636c617373ac4368616e6765645b696e745dc09192a57374617465a3696e7480
73	60475646	\\x556611afd6380933df4a	\\x92af72656e74616c2d7265676973746572c4269301009195a5636c617373a85265676973746572af72656e74616c2d72656769737465729080
73	2908004585	\\x5572fff99becdf4be669	\\x9b00ff0100a6636c69656e74a0a0c40911afd6380933df4a90c09193c40a4d6b776865656c730000c0c40a79537f1d443388c0910200
74	576006305	\\x531fefacfc57eab8781688fffffffe	\\x94c4117374617274206f6620617070726f76616cc40b92cb41dace31da0e066cc0ce6b38c76800
67	395350094	\\x47	\\xed3c9df3184a72bca4995a2e4a8100a9
76	3702840964	\\x536f85766db0933d47870cfffffffe	\\x94c40c7374617274206f6620656e64c41392cb41dace31da15aaa4cb41dace355e0c4c55ce6b38c76800
78	3564683486	\\x53ee78fd6a8577d80e952ffffffffe	\\x94c40c7374617274206f6620656e64c41392cb41dace31da19de1ccb41fb09e190000000ce6b38c76800
76	3644454818	\\x536f85766db0933d47870cfffffffd	\\x94c40d64656c6179206f6620ff656e64c409cb41fb09e190000000ce6b38c76d00
78	3973114046	\\x53ee78fd6a8577d80e952ffffffffd	\\x94c40d64656c6179206f6620ff656e64c409cb41dace355e0c4c8cce6b38c76d00
74	3794269918	\\x531fefacfc57eab8781688fffffffd	\\x94c40c7374617274206f6620656e64c41392cb41dace31dd2ce294cb41dace35612cddadce6b38c77400
74	2910008635	\\x531fefacfc57eab8781688fffffffc	\\x94c41264656c6179206f6620ff617070726f76616cc409cbfff0000000000000ce6b38c77400
83	3710796503	\\x496ed7a70b0952b09c3baab8a752576e64	\\x0006641323ceb3280000000000000000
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
104	2211850852	\\x466e65777300690000000000000003	\\x0006641323d9ff170006641323d9ff1793a0c4079301a373747290a163
104	4093716435	\\x4d6b8000000000000003	\\xa13405ae9c53991491a163
104	2744612866	\\x466e65777300690000000000000004	\\x0006641323d9ff170006641323d9ff1793a0c4079301a373747290a164
104	4131951036	\\x4d6b8000000000000004	\\xa13405ae9c53991491a164
104	3243318822	\\x466e65777300690000000000000005	\\x0006641323d9ff170006641323d9ff1793a0c4079301a373747290a165
104	4078954163	\\x23466e657773	\\x00000000000000050006641323d9ff17
104	4006751601	\\x4d6b8000000000000005	\\xa13405ae9c53991491a165
104	2078607871	\\x4d7a	\\x950005690000
109	1221587441	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000000	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40791a57468697264
109	1647402546	\\x516fbe06ea66eed19832dcd77e58aa454d0000000000000001	\\x93b263616c6c732d636c65726b2e717565756564c4379301009195a5636c617373ac436c65726b2e717565756564b263616c6c732d636c65726b2e7175657565649192a474657874a373747280c40891a6666f75727468
111	2066210873	\\x47	\\x2181e93023e31bc6601d5139acdc07c3
112	3255676355	\\x47	\\x703c6ef4584c859c2800a2eea73ad2a7
117	469397961	\\x2343	\\x00066413251bb952
129	2593197040	\\x49e3693a465d8d3b7697aae2fdf61b6655	\\x00066413252e231a0000000000000000
110	1280444021	\\x49b66193c8d0ce7d76a55907d8928078ea	\\x00066413252e231a0000000000000003
132	3504692280	\\x4935c8a76207a28e62c5217dd856a57f42	\\x0006641325319f3400000000000000069602aa53686f72744572726f72a96d697373696e673d3991aa776f726b2e73686f7274c4269301009195a5636c617373aa53686f72744572726f72c09192a76d697373696e67a3696e7480c4029109
134	3336651244	\\x4969873922847cb8eb8b0fe921dd53eeab	\\x000664132550d94f0000000000000007
135	4044016268	\\x466e6f746573006e616e6e	\\x
135	2440229299	\\x466e6f74657300690000000000000003	\\x0006641325612acd0006641325612acd93ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a163
135	3423748825	\\x466e6f74657300690000000000000004	\\x0006641325612acd0006641325612acd93ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a164
135	3029182301	\\x466e6f74657300690000000000000005	\\x0006641325612acd0006641325612acd93ad617263686976652e6e6f746564c42b9301009195a5636c617373a54e6f746564ad617263686976652e6e6f7465649192a474657874a37374728091a165
135	2248526742	\\x23466e6f746573	\\x00000000000000050006641325612acd
\.

COPY stored_work.tenure_projections (cluster, name, origin, "position") FROM stdin;
compat	table.billing_tenants	billing-tenant in journal 4d6cd4f1e4584813bedc7958b97f8e47	1798883088166877
compat	table.rental_bikes	rental-bike in journal 4d6cd4f1e4584813bedc7958b97f8e47	1798883176585698
compat	stored	meter in journal 4d6cd4f1e4584813bedc7958b97f8e47	1798883232641535
\.

COPY stored_work.tenure_projections_marks (cluster, name, entity_id, form, log, changes, has_moved) FROM stdin;
compat	table.billing_tenants	\\xff6175646974	[null, false]	0	0	f
compat	table.billing_tenants	\\x6e6577	4397c6697669d1cc	1798883086867521	1	f
compat	table.billing_tenants	\\x6d69677261746564	4397c6697669d1cc	0	9	f
compat	table.billing_tenants	\\x646f726d616e74	4397c6697669d1cc/12a4f56f8076c34b	1798883073953824	1	f
compat	table.billing_tenants	\\x657261736564	4397c6697669d1cc/12a4f56f8076c34b	1798883074820153	1	f
compat	table.billing_tenants	\\xff726576696577	["4397c6697669d1cc/12a4f56f8076c34b seal:marks:dc15ce986b16d7a4 seal:maps:c5e108ac8800063", null, true]	0	0	f
compat	table.rental_bikes	\\xff6175646974	[null, false]	0	0	f
compat	table.rental_bikes	\\x61	ec6acf815f35cc27	1798883175889471	1	f
compat	table.rental_bikes	\\x62	ec6acf815f35cc27	1798883176013392	1	f
compat	table.rental_bikes	\\x63	ec6acf815f35cc27	1798883176089904	1	f
compat	table.rental_bikes	\\xff726576696577	["ec6acf815f35cc27/8500b44ece5f36d8 seal:marks:7aee88499ba0ff3d seal:maps:85db0e935af1d776", null, true]	0	0	f
\.

SELECT pg_catalog.setval('stored_work.tenure_journal_batches_id_seq', 179, true);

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
