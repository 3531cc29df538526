// Reads what a definition has created, and prepares it for sessions.

import { assertDefined } from '../../../common/base/assert.ts';
import type { Row } from '../../../common/model/sql.ts';
import { listCommands } from '../sql/commands.ts';
import { identifier, literal } from '../sql/quote.ts';
import { schemaOidsSql } from '../table.ts';
import type { NameKind } from './hidden-names.ts';
import type { SchemaMap } from './schema-map.ts';

/** Yields SQL for the admin connection, and gets the rows of its last statement. */
export type AdminSteps<Result = void> = Generator<string, Result, readonly Row[]>;

/** The catalogs of the objects that SQL can qualify, with the prefixes of their columns. */
const objectCatalogs = Object.entries({
  pg_class: 'rel',
  pg_proc: 'pro',
  pg_type: 'typ',
  pg_operator: 'opr',
  pg_opclass: 'opc',
  pg_ts_dict: 'dict',
  pg_ts_template: 'tmpl',
});

/** `oids` is a list for IN. */
function* listObjects(oids: string): AdminSteps<(readonly [schema: string, name: string])[]> {
  const selects = objectCatalogs.map(
    ([catalog, prefix]) =>
      `SELECT nspname, ${prefix}name FROM ${catalog} JOIN pg_namespace n ON n.oid = ${prefix}namespace WHERE n.oid IN (${oids})`,
  );
  const rows = yield selects.join(' UNION ALL ');
  return rows.map(([schema, name]) => [assertDefined(schema, 'schema'), assertDefined(name, 'name')]);
}

export function* learnExtensions(schemas: SchemaMap): AdminSteps {
  const [shared] = schemas.registry.systemPath;
  if (schemas.extensionPath.size > 0) {
    const oids = [...schemas.extensionPath].map((schema) => `to_regnamespace(${literal(schema)})`);
    for (const [schema, name] of yield* listObjects(oids.join(', '))) schemas.extensionObjects.set(name, schema);
  }
  for (const name of ['gen_random_uuid', 'uuid_generate_v4']) {
    if (!schemas.keepsNames || schemas.extensionObjects.has(name)) schemas.extensionObjects.set(name, shared);
  }
}

/** Adds the schemas whose names dynamic SQL has computed. */
export function* learnSchemas(schemas: SchemaMap, owner: string): AdminSteps {
  const rows = yield `SELECT nspname FROM pg_namespace WHERE nspowner = ${literal(owner)}::regrole ORDER BY oid`;
  const known = new Set(schemas.all);
  for (const [name] of rows) {
    if (name && !known.has(name)) schemas.realNames.set(name, schemas.registry.claim(name));
  }
}

export function* learnObjects(schemas: SchemaMap): AdminSteps {
  const objects = yield* listObjects(schemaOidsSql([...schemas.realNames.values()]));
  schemas.setObjects(objects.map(([schema, name]) => [schemas.writtenName(schema), name]));
}

/**
 * Records the names that only a schema outside the search path has. A function that uses one gets that schema on its
 * own path. A procedure could then not commit, so its caller gets the schema.
 */
export function* learnHiddenNames(schemas: SchemaMap): AdminSteps {
  const { hiddenNames, visible } = schemas;
  const own = [...schemas.realNames.values()];
  if (own.every((schema) => visible.includes(schema))) return;
  const searched = schemaOidsSql([...visible, 'pg_catalog']);
  const names = yield `WITH objects (kind, name, namespace) AS (
      SELECT 'relation', relname, relnamespace FROM pg_class WHERE relkind NOT IN ('i', 'I')
      UNION SELECT 'type', typname, typnamespace FROM pg_type WHERE typrelid = 0
      UNION SELECT 'type', cfgname, cfgnamespace FROM pg_ts_config
      UNION SELECT 'function', proname, pronamespace FROM pg_proc)
    SELECT kind, name, nspname FROM objects JOIN pg_namespace n ON n.oid = namespace
    WHERE namespace IN (${schemaOidsSql(own)})
      AND (kind, name) NOT IN (SELECT kind, name FROM objects WHERE namespace IN (${searched}))
    ORDER BY n.oid`;
  for (const [kind, name, schema] of names)
    hiddenNames.add(kind as NameKind, assertDefined(name, 'name'), [assertDefined(schema, 'schema')]);
  const routines = yield `SELECT p.oid::regprocedure, proname, prokind, prosrc
    FROM pg_proc p JOIN pg_language l ON l.oid = prolang
    WHERE pronamespace IN (${schemaOidsSql(own)}) AND lanname IN ('sql', 'plpgsql')
      AND coalesce(proconfig::text, '') !~ '[{,"]search_path=' ORDER BY prokind <> 'p', p.oid`;
  const statements: string[] = [];
  for (const [signature, name, kind, body] of routines) {
    const needed = hiddenNames.findSchemas(listCommands(`DO ${literal(body ?? '')}`));
    if (needed.length === 0) continue;
    if (kind === 'p') hiddenNames.add('needs-path', assertDefined(name, 'name'), needed);
    else statements.push(`ALTER FUNCTION ${signature} SET search_path = ${schemas.widen(schemas.searchPath, needed)}`);
  }
  if (statements.length > 0) yield statements.join('; ');
}

/** A renamed database has `pg_catalog` at the end of its search path, whereas a server searches it first. */
export function* learnBuiltInNamesakes(schemas: SchemaMap): AdminSteps {
  if (schemas.keepsNames || schemas.writtenPath.includes('pg_catalog')) return;
  const [shared] = schemas.registry.systemPath;
  const isIn = (schema: string) => `EXISTS (SELECT FROM pg_proc
    WHERE (proname, proargtypes, pronamespace) = (p.proname, p.proargtypes, ${schemaOidsSql([schema])}::oid))`;
  const rows = yield `SELECT proname, bool_and(${isIn(shared)}) FROM pg_proc p
    WHERE pronamespace IN (${schemaOidsSql(schemas.all)}) GROUP BY proname HAVING bool_and(${isIn('pg_catalog')})`;
  for (const [name, isReplaced] of rows)
    schemas.builtInNamesakes.set(assertDefined(name, 'name'), isReplaced === 't' ? shared : 'pg_catalog');
}

export function* createHelperSchema(schemas: SchemaMap): AdminSteps<string> {
  const name = schemas.claimHelperSchema();
  yield `CREATE SCHEMA IF NOT EXISTS ${identifier(name)}; GRANT USAGE ON SCHEMA ${identifier(name)} TO PUBLIC`;
  return name;
}

/**
 * Makes a session see rows as their owner does, without the owner's right to change the schema: policies stay only on
 * tables with FORCE. They let every row through if the SQL condition `seesEveryRow` holds. Unlike BYPASSRLS, that needs
 * no superuser, and works through a view.
 */
export function* applyOwnerRowSecurity(schemas: SchemaMap, seesEveryRow: string): AdminSteps {
  const secured = `relrowsecurity AND relnamespace IN (${schemaOidsSql(schemas.all)})`;
  const condition = literal(seesEveryRow);
  const clause = (keywords: string, column: string) =>
    `'${keywords} (CASE WHEN ' || ${condition} || ' THEN true ELSE ' || pg_get_expr(${column}, polrelid) || ' END)'`;
  const rows = yield `SELECT format(CASE WHEN relforcerowsecurity THEN 'CREATE POLICY "!inbox_sim" ON %s USING (%s)'
        ELSE 'ALTER TABLE %s DISABLE ROW LEVEL SECURITY' END, oid::regclass, ${condition})
      FROM pg_class WHERE ${secured}
    UNION ALL SELECT format('ALTER POLICY %I ON %s %s %s', polname, polrelid::regclass,
        ${clause('USING', 'polqual')}, ${clause('WITH CHECK', 'polwithcheck')})
      FROM pg_policy JOIN pg_class c ON c.oid = polrelid WHERE relforcerowsecurity AND ${secured}`;
  if (rows.length > 0) yield rows.join('; ');
}
