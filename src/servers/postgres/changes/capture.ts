/** Pins the output formats, so that captured rows match `tables()` regardless of the session's settings. */
const fixedFormats = `SET search_path = pg_catalog, pg_temp SET timezone = 'UTC' SET datestyle = 'ISO, MDY'
  SET intervalstyle = 'postgres' SET bytea_output = 'hex' SET extra_float_digits = 1`;

/**
 * Creates the trigger functions that capture row changes, in `schema`. A trigger on each table calls them, so the cost
 * of a step depends on the number of changes, not on the size of the tables.
 *
 * - `capture(database, table)` records OLD and NEW as text.
 * - `capture_listed(database, table, columns)` is for tables whose OLD and NEW differ from `SELECT *`: a partition may order its
 *   columns differently, and virtual generated columns are null in a trigger.
 * - `write_down(database, table, kind, before, after)` runs the engine's `recordChangeSql` for both. PostgreSQL
 *   caches a trigger function's plans per trigger and keeps them after the table is dropped, whereas this ordinary
 *   function is planned only once.
 */
export function captureSql(schema: string, recordChangeSql: string): string {
  return `
CREATE FUNCTION ${schema}.write_down(text, text, text, text, text) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  ${recordChangeSql}
  RETURN true;
END $$;

CREATE FUNCTION ${schema}.capture() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER ${fixedFormats} AS $$
DECLARE
  done boolean := ${schema}.write_down(TG_ARGV[0], TG_ARGV[1], TG_OP, OLD::text, NEW::text);
BEGIN
  RETURN NULL;
END $$;

CREATE FUNCTION ${schema}.capture_listed() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER ${fixedFormats} AS $$
DECLARE
  query text := format('SELECT ROW(%s)::text FROM (SELECT ($1).*) AS s', TG_ARGV[2]);
  before text;
  after text;
BEGIN
  IF TG_OP <> 'INSERT' THEN EXECUTE query INTO before USING OLD; END IF;
  IF TG_OP <> 'DELETE' THEN EXECUTE query INTO after USING NEW; END IF;
  PERFORM ${schema}.write_down(TG_ARGV[0], TG_ARGV[1], TG_OP, before, after);
  RETURN NULL;
END $$;

REVOKE EXECUTE ON FUNCTION ${schema}.write_down FROM PUBLIC;
`;
}
