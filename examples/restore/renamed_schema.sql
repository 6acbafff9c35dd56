-- Define tenure's procedures again after ALTER SCHEMA ... RENAME. Run it as the tables' owner.
-- It changes only the procedures of one schema, and is harmless if they are already right.
-- See docs/journal-stores.md#a-renamed-schema.
DO $$
DECLARE
  renamed text := 'tenure_replaced';  -- the schema's present name
  definition text;
  former text;
BEGIN
  FOR definition, former IN
    SELECT pg_get_functiondef(oid), substring(prosrc FROM '("[^"]+")\.tenure_formats') FROM pg_proc
    WHERE pronamespace = quote_ident(renamed)::regnamespace AND proname LIKE 'tenure\_%'
  LOOP
    CONTINUE WHEN former IS NULL;
    EXECUTE replace(definition, former, format('"%s"', renamed));
  END LOOP;
END $$;
