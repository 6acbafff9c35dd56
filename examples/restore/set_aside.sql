-- Rename tenure's schema before a dump is restored, and print its new name.
-- Its procedures are defined again, because they contain the schema's name.
-- See docs/journal-stores.md#dumps.
DO $$
DECLARE
  live text := 'tenure';  -- the schema of your URL
  aside text := live || '_replaced';
  number integer := 1;
  definition text;
BEGIN
  WHILE EXISTS (SELECT FROM pg_namespace WHERE nspname = aside) LOOP
    number := number + 1;
    aside := live || '_replaced_' || number;
  END LOOP;
  EXECUTE format('ALTER SCHEMA %I RENAME TO %I', live, aside);
  FOR definition IN SELECT pg_get_functiondef(oid) FROM pg_proc
    WHERE pronamespace = quote_ident(aside)::regnamespace AND proname LIKE 'tenure\_%'
  LOOP
    EXECUTE replace(definition, format('"%s"', live), format('"%s"', aside));
  END LOOP;
  RAISE NOTICE 'the replaced data is in the schema %', aside;
END $$;
