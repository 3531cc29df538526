import { blankOut } from './blank-out.ts';
import { listCommands, readCommand } from './commands.ts';
import type { Span, Token } from './lexer.ts';
import { isName, skipModifiers } from './names.ts';
import { identifier } from './quote.ts';
import { isWord } from './split.ts';

/**
 * An extension is installed once per real database, so the engine installs it here for all of a scenario's databases.
 */
export const extensionSchema = 'inbox_sim_extensions';

/**
 * The extensions that PGlite ships, each with the name of its archive. `pg_stash_advice` is left out, because it needs a
 * library from another archive.
 */
export const extensionBundles: ReadonlyMap<string, string> = new Map([
  ...[
    'amcheck',
    'bloom',
    'btree_gin',
    'btree_gist',
    'citext',
    'cube',
    'dict_int',
    'dict_xsyn',
    'earthdistance',
    'file_fdw',
    'fuzzystrmatch',
    'hstore',
    'intarray',
    'isn',
    'lo',
    'ltree',
    'pageinspect',
    'pg_buffercache',
    'pg_freespacemap',
    'pg_logicalinspect',
    'pg_stat_statements',
    'pg_surgery',
    'pg_trgm',
    'pg_visibility',
    'pg_walinspect',
    'pgcrypto',
    'seg',
    'tablefunc',
    'tcn',
    'tsm_system_rows',
    'tsm_system_time',
    'unaccent',
    'uuid-ossp',
  ].map((name) => [name, name] as const),
  ...['autoinc', 'insert_username', 'moddatetime', 'refint'].map((name) => [name, 'spi'] as const),
]);

/** The owner of a database can install these in PostgreSQL 15 and later. */
export const trustedExtensions: readonly string[] = [
  'btree_gin',
  'btree_gist',
  'citext',
  'cube',
  'dict_int',
  'fuzzystrmatch',
  'hstore',
  'intarray',
  'isn',
  'lo',
  'ltree',
  'pg_trgm',
  'pgcrypto',
  'seg',
  'tablefunc',
  'tcn',
  'tsm_system_rows',
  'tsm_system_time',
  'unaccent',
  'uuid-ossp',
];

/** An extension, with the location of its CREATE EXTENSION statement. */
export interface Extension extends Span {
  readonly name: string;
}

/** The name in a CREATE EXTENSION; null for other statements. */
export function parseCreateExtension(tokens: readonly Token[]): Token | null {
  if (!isWord(tokens[0], 'create') || !isWord(tokens[1], 'extension')) return null;
  const name = tokens[skipModifiers(tokens, 2)];
  // Without a semicolon, the next statement would be removed together with this one.
  const includesNextStatement = tokens.slice(2).some((token) => isWord(token, 'create', 'table', 'into'));
  return isName(name) && !includesNextStatement ? name : null;
}

/** Separates the extensions, which the engine installs first, from the SQL that the database's owner may run. */
export function splitExtensions(
  definition: string,
  staysInSql: readonly string[] = [],
): { extensions: Extension[]; sql: string } {
  if (!/extension/i.test(definition)) return { extensions: [], sql: definition };
  const extensions = listCommands(definition).flatMap((command) => {
    const name = parseCreateExtension(readCommand(command))?.value;
    const runsNow =
      command.kind === 'statement' || (command.kind === 'body' && isWord(command.statement.tokens[0], 'do'));
    if (name === undefined || !runsNow || !extensionBundles.has(name) || staysInSql.includes(name)) return [];
    const { start, end } = command.toEdit(command, '');
    const withDependencies = name === 'earthdistance' ? ['cube', name] : [name];
    return withDependencies.map((extension) => ({ name: extension, start, end }));
  });
  return { extensions, sql: blankOut(definition, extensions) };
}

export function installExtensionSql(name: string): string {
  return `CREATE SCHEMA IF NOT EXISTS ${extensionSchema}; GRANT USAGE ON SCHEMA ${extensionSchema} TO PUBLIC;
    CREATE EXTENSION IF NOT EXISTS ${identifier(name)} SCHEMA ${extensionSchema}`;
}

export const dropExtensionsSql = `DROP SCHEMA IF EXISTS ${extensionSchema} CASCADE`;

/** Shadows the random UUIDs of `uuid-ossp` with repeatable ones in the schema `shared`. */
export function repeatableUuidSql(shared: string): string {
  return `CREATE OR REPLACE FUNCTION ${shared}.uuid_generate_v4() RETURNS uuid LANGUAGE sql VOLATILE
    RETURN ${shared}.gen_random_uuid()`;
}
