import type { SqlValue } from '../../../common/model/sql.ts';
import type { TableRows } from '../database.ts';
import type { Token } from '../sql/lexer.ts';
import { nameAt } from '../sql/names.ts';
import { isWord, splitStatements } from '../sql/split.ts';
import { parseSet, type SettingAssignment, setConfigCalls } from './set-command.ts';

/** Token indexes in `CREATE object IF NOT EXISTS name [ON table]`. */
const nameIndex = 5;
const indexedTableIndex = 7;
/** The number of tokens in `set_config(name, value, is_local)`. */
const setConfigTokenCount = 8;

interface KnownNames {
  readonly realNames: ReadonlyMap<string, string>;
  readonly writtenPath: readonly string[];
  readonly tables: readonly TableRows[];
}

/**
 * Returns the command tag to fake for a statement that is not allowed here but would be a no-op on the handler's own
 * server. Connection pools and startup code send such statements. Returns null for any other statement.
 */
export function findSkippedTag(text: string, known: KnownNames): string | null {
  const [statement, secondStatement] = splitStatements(text);
  if (!statement || secondStatement) return null;
  const { tokens } = statement;
  const assignment = parseSet(tokens);
  const [command] = tokens;
  if (assignment && !changesNothing(assignment, known)) return null;
  if (assignment) return command?.value.toUpperCase() ?? null;
  const isTableAt = (index: number) => {
    const name = nameAt(tokens, index);
    if (!name || !known.realNames.has(name.schema)) return false;
    return known.tables.some(
      ({ table }) => table === name.token.value || table === `${name.schema}.${name.token.value}`,
    );
  };
  if (createsIfMissing(tokens, 'table') && isTableAt(nameIndex)) return 'CREATE TABLE';
  // An index that is not unique affects only speed.
  if (createsIfMissing(tokens, 'index') && isTableAt(indexedTableIndex)) return 'CREATE INDEX';
  return createsIfMissing(tokens, 'schema') && known.realNames.has(tokens[nameIndex]?.value ?? '')
    ? 'CREATE SCHEMA'
    : null;
}

/** Rewrites a standalone `SELECT set_config(...)` to just return its value, if the equivalent SET would be skipped. */
export function withoutSkippedSetConfig(text: string, parameters: readonly SqlValue[], known: KnownNames): string {
  const [statement, secondStatement] = splitStatements(text);
  if (!statement || secondStatement) return text;
  const { tokens } = statement;
  const [assignment] = setConfigCalls(tokens, parameters);
  const [call, _opening, name, _firstComma, value, _secondComma, isLocal] = tokens.slice(-setConfigTokenCount);
  const leadingWords = tokens.slice(0, -setConfigTokenCount).map((token) => token.value);
  const isStandalone =
    call?.value === 'set_config' && ['select', 'select pg_catalog .'].includes(leadingWords.join(' '));
  if (!isStandalone || !assignment || !changesNothing(assignment, known)) return text;
  // Every argument stays in the text, because it may be a parameter.
  return `SELECT (ARRAY[${name?.text}, ${value?.text}, ${isLocal?.text}::bool::text])[2] AS set_config`;
}

/** The name in a CREATE EXTENSION IF NOT EXISTS; null for any other text. */
export function findOptionalExtension(text: string): string | null {
  const [statement, secondStatement] = splitStatements(text);
  if (!statement || secondStatement || !createsIfMissing(statement.tokens, 'extension')) return null;
  return statement.tokens[nameIndex]?.value ?? null;
}

/** The names in a CREATE [UNIQUE] INDEX [CONCURRENTLY] IF NOT EXISTS; null for any other text. */
export function findOptionalIndex(
  text: string,
): { readonly index: string; readonly schema: string; readonly table: string } | null {
  const [statement, secondStatement] = splitStatements(text);
  if (!statement || secondStatement) return null;
  const tokens = statement.tokens.filter((token) => !isWord(token, 'unique', 'concurrently', 'only'));
  const table = createsIfMissing(tokens, 'index') && nameAt(tokens, indexedTableIndex);
  return table ? { index: tokens[nameIndex]?.value ?? '', schema: table.schema, table: table.token.value } : null;
}

function createsIfMissing(tokens: readonly Token[], object: string): boolean {
  return ['create', object, 'if', 'not', 'exists'].every((word, index) => isWord(tokens[index], word));
}

function changesNothing({ name, value }: SettingAssignment, { realNames, writtenPath, tables }: KnownNames): boolean {
  if (name === 'search_path') {
    // A unique name is found in any schema, and PostgreSQL ignores nonexistent ones. The path matters only for namesakes.
    const schemas = value.split(/[\s",]+/).filter((schema) => realNames.has(schema));
    const ownSchemas = writtenPath.filter((schema) => realNames.has(schema));
    if (value === 'default' || schemas.join() === ownSchemas.join()) return true;
    const hasNamesakes = (schema: string) => tables.some(({ table }) => table.startsWith(`${schema}.`));
    return schemas.length > 0 && ![...schemas, ...ownSchemas].some(hasNamesakes);
  }
  if (name === 'role' || name === 'session_authorization') return value === 'default' || value === 'none';
  // On a real server, the engine needs the notices to detect lock waits.
  return name === 'client_min_messages';
}
