-- A fenced write to PostgreSQL in one statement. It returns one row if the payment was written (now
-- or earlier), and none if a later holder has already written: stop in that case. `:token`,
-- `:payment` and `:cents` are psql variables; with a driver, use $1, $2 and $3.
--
-- Inside a longer transaction, set `idle_in_transaction_session_timeout`. Otherwise a paused holder
-- keeps the row of `fences` locked, and its successor waits.
--
--   CREATE TABLE payments (id text PRIMARY KEY, cents bigint NOT NULL);
--   CREATE TABLE fences (name text PRIMARY KEY, token bigint NOT NULL);

WITH fence AS (
    INSERT INTO fences VALUES ('payments', :token)
    ON CONFLICT (name) DO UPDATE SET token = excluded.token
        WHERE fences.token <= excluded.token
    RETURNING token
)
INSERT INTO payments
SELECT :'payment', :cents FROM fence
ON CONFLICT (id) DO UPDATE SET cents = payments.cents
RETURNING id;
