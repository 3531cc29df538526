import { scenarioStart } from '../../common/base/time.ts';

export interface DatabaseRoles {
  /** Runs the definition and owns the objects that it creates. */
  readonly owner: string;
  /** The role of the sessions. It may read and write rows, but owns nothing. */
  readonly session: string;
}

/** Creates both roles. Default privileges give the session role access to the objects that the owner creates later. */
export function roleSql({ owner, session }: DatabaseRoles): string {
  const grant = `ALTER DEFAULT PRIVILEGES FOR ROLE ${owner} GRANT`;
  return `CREATE ROLE ${owner} NOLOGIN; CREATE ROLE ${session} NOLOGIN;
    ${grant} USAGE ON SCHEMAS TO ${session};
    ${grant} SELECT, INSERT, UPDATE, DELETE, TRUNCATE ON TABLES TO ${session};
    ${grant} USAGE, SELECT, UPDATE ON SEQUENCES TO ${session};`;
}

/** Creates the deterministic replacement for `gen_random_uuid()` in `schema`. */
export function uuidSql(schema: string): string {
  return `CREATE SEQUENCE ${schema}.uuid;
CREATE FUNCTION ${schema}.gen_random_uuid() RETURNS uuid LANGUAGE sql VOLATILE SECURITY DEFINER
RETURN (overlay(overlay(md5(nextval('${schema}.uuid'::regclass)::text) PLACING '4' FROM 13) PLACING '8' FROM 17))::uuid;
${seededFunctionsSql(schema)}`;
}

const originalPrefix = 'inbox_sim_original_';

/** The built-in function that {@link replaceBuiltInsSql} has replaced. */
export function originalFunction(name: string): string {
  return `pg_catalog.${originalPrefix}${name}`;
}

/**
 * Makes every search path find the simulator's functions in `schema`: the seeded ones, and those that replace a built-in
 * function. That one gets another name. This needs a superuser, and a database that nothing else uses.
 */
export function replaceBuiltInsSql(schema: string): string {
  return `DO $$ DECLARE own pg_proc; BEGIN
  FOR own IN SELECT * FROM pg_proc WHERE pronamespace = '${schema}'::regnamespace ORDER BY oid LOOP
    UPDATE pg_proc SET proname = '${originalPrefix}' || proname
      WHERE (proname, proargtypes, pronamespace) = (own.proname, own.proargtypes, 'pg_catalog'::regnamespace::oid);
    CONTINUE WHEN NOT FOUND AND own.proname !~ '^seeded_';
    EXECUTE format('CREATE FUNCTION pg_catalog.%1$I(%2$s) RETURNS %3$s LANGUAGE sql %4$s RETURN ${schema}.%1$I(%5$s)',
      own.proname, pg_get_function_arguments(own.oid), pg_get_function_result(own.oid),
      CASE own.provolatile WHEN 's' THEN 'STABLE' ELSE 'VOLATILE' END,
      (SELECT string_agg('$' || n, ', ') FROM generate_series(1, own.pronargs) n));
  END LOOP;
END $$;
CREATE FUNCTION ${schema}.replace_uuids() RETURNS event_trigger LANGUAGE plpgsql SECURITY DEFINER
SET search_path = pg_catalog, pg_temp AS $$ DECLARE name regprocedure; BEGIN
  FOR name IN SELECT p.oid FROM pg_proc p JOIN pg_language l ON l.oid = prolang
    WHERE proname IN ('gen_random_uuid', 'uuid_generate_v4') AND lanname = 'c' LOOP
    EXECUTE format('CREATE OR REPLACE FUNCTION %s RETURNS uuid LANGUAGE sql RETURN ${schema}.gen_random_uuid()', name);
  END LOOP;
END $$;
CREATE EVENT TRIGGER inbox_sim_uuids ON ddl_command_end WHEN TAG IN ('CREATE EXTENSION')
  EXECUTE FUNCTION ${schema}.replace_uuids();`;
}

/** Undoes the rest of {@link replaceBuiltInsSql}, once its schema has been dropped. */
export const restoreBuiltInsSql = `UPDATE pg_catalog.pg_proc SET proname = substr(proname, ${originalPrefix.length + 1})
  WHERE proname ~ '^${originalPrefix}' AND pronamespace = 'pg_catalog'::regnamespace`;

/** These draw on the same sequence, which is part of a saved state. */
function seededFunctionsSql(schema: string): string {
  const define = (signature: string, type: string, value: string) =>
    `CREATE FUNCTION ${schema}.seeded_${signature} RETURNS ${type} LANGUAGE sql VOLATILE SECURITY DEFINER RETURN ${value};`;
  const next = `nextval('${schema}.uuid'::regclass)`;
  const random = `${schema}.seeded_random()`;
  const startTime = scenarioStart.toString(16).padStart(12, '0');
  return [
    define('random()', 'float8', `('x' || left(md5(${next}::text), 12))::bit(48)::bigint / 2::float8 ^ 48`),
    ...['integer', 'bigint'].map((type) =>
      define(`random(min ${type}, max ${type})`, type, `$1 + floor(${random} * ($2::numeric - $1 + 1))`),
    ),
    define(
      'random(min numeric, max numeric)',
      'numeric',
      `round($1 + ${random}::numeric * ($2 - $1), greatest(scale($1), scale($2)))`,
    ),
    define('uuidv4()', 'uuid', `${schema}.gen_random_uuid()`),
    define(
      'uuidv7(shift interval DEFAULT NULL)',
      'uuid',
      `('${startTime}70008000' || lpad(to_hex(${next}), 12, '0'))::uuid`,
    ),
  ].join('\n');
}
