-- List the entities whose state differs between a replaced schema and the restored one, for a type
-- with table="wallets". Wait until the restored table is current.
-- The replaced table can lack the last changes before the members stopped. For those, and for a
-- type without a table, compare `tenure journal events` and `entries` on both journals.
SELECT id, replaced.state AS replaced, restored.state AS restored
FROM tenure_replaced.wallets replaced FULL JOIN tenure.wallets restored USING (id)
WHERE replaced.state IS DISTINCT FROM restored.state ORDER BY id;
