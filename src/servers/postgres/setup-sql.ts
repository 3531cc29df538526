import { scenarioStart } from '../../common/base/time.js';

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
