// Finds the SQL whose result may differ from a server's, because it can see how the simulator stores its databases.

import { functionNameAt, isString } from '../sql/code.ts';
import { findNameType, type SqlCommand } from '../sql/commands.ts';
import { findExecuted } from '../sql/dynamic-sql.ts';
import type { Span, Token } from '../sql/lexer.ts';
import { isName } from '../sql/names.ts';
import { clearsPath } from '../sql/path-setting.ts';
import { isOperator, isWord } from '../sql/split.ts';
import { findCatalogs, findSchemaStrings, schemaColumn } from './catalog-edits.ts';
import type { SchemaMap } from './schema-map.ts';

export interface Exposure extends Span {
  /**
   * - `renamed`: a real schema name, or an object of another database.
   * - `own-objects`: an object of the simulator.
   * - `database-name`: the name of the real database.
   */
  readonly why: 'renamed' | 'own-objects' | 'database-name';
  /** The catalog, column, function or type that can show it. */
  readonly word: string;
}

/** These describe the server or a session, and no schema. */
const serverCatalog =
  /^pg_(?:locks|settings|cursors|prepared_\w+|roles|user|database|timezone_\w+|replication_slots|stat_(?:activity|database|replication\w*|wal_receiver))$/;
const nameFunction = /^(?:current_schemas?|tg_table_schema|to_regnamespace|regnamespace|pg_get_\w+|pg_\w+_object)$/;
/** These print a schema's name only if the search path lacks it. */
const qualifyingName = /^(?:(?:to_)?reg(?:class|type|proc|procedure)|format_type|pg_typeof)$/;

/** The first place in the SQL of a session. Only a definition has filtered catalogs. It may name a table of `databases`. */
export function findExposureInSession(
  commands: readonly SqlCommand[],
  schemas: SchemaMap,
  databases: readonly SchemaMap[],
): Exposure | null {
  for (const command of commands) {
    const catalogs = findCatalogs(command, databases).flatMap((index) => command.tokens[index] ?? []);
    const catalog = catalogs.find(({ value }) => !serverCatalog.test(value));
    if (catalog && !schemas.keepsNames) return toExposure('renamed', command, catalog);
    if (catalog && !selectsByValue(command.tokens)) return toExposure('own-objects', command, catalog);
    const exposure = findExposedName(command, schemas);
    if (exposure) return exposure;
  }
  return null;
}

export function findExposureInDefinition(schemas: SchemaMap): Exposure | null {
  // With renamed schemas, the path that a dump clears stays the default.
  const hasOtherPath = !schemas.keepsNames && schemas.commands.some(({ tokens }) => clearsPath(tokens));
  for (const command of schemas.commands) {
    const runsNow = !isWord(command.statement.tokens[0], 'create');
    const currentSchema = command.tokens.find((token) => isWord(token, 'current_schema'));
    if (hasOtherPath && runsNow && currentSchema) return toExposure('renamed', command, currentSchema);
    const exposure = findExposedName(command, schemas);
    if (exposure) return exposure;
  }
  return null;
}

function findExposedName(command: SqlCommand, schemas: SchemaMap): Exposure | null {
  const schemaName = schemas.keepsNames ? undefined : findShownName(command, schemas);
  if (schemaName) return toExposure('renamed', command, schemaName);
  const { tokens } = command;
  const databaseName = tokens.find((token) => isWord(token, 'current_database', 'current_catalog'));
  const onlyFindsDatabase = findCatalogs(command, [schemas]).length > 0 || findExecuted(tokens).length > 0;
  return databaseName && !onlyFindsDatabase ? toExposure('database-name', command, databaseName) : null;
}

function toExposure(why: Exposure['why'], { toEdit }: SqlCommand, token: Token): Exposure {
  const { start, end } = toEdit(token, '');
  return { start, end, why, word: token.value };
}

/** Whether a condition asks for certain objects. One that only excludes some lets the simulator's through. */
function selectsByValue(tokens: readonly Token[]): boolean {
  let isInCondition = false;
  let isNegated = false;
  return tokens.some((token, index) => {
    if (isWord(token, 'where', 'on', 'and', 'or')) {
      isInCondition = true;
      isNegated = false;
    }
    isNegated ||= isWord(token, 'not') || (token.kind === 'operator' && /^(?:<>|!)/.test(token.value));
    const isValue = isString(token) || isWord(token, 'current_schema') || isOperator(tokens[index - 1], ':');
    return isInCondition && !isNegated && (isValue || /^\$/.test(token.text));
  });
}

/** A token that gives or takes a schema's name, unless the command only uses that name to find an object. */
function findShownName(command: SqlCommand, schemas: SchemaMap): Token | undefined {
  const { tokens } = command;
  const readsCatalog = findCatalogs(command, [schemas]).length > 0;
  const replaced = new Set(findSchemaStrings(command, schemas));
  const executed = findExecuted(tokens);
  const quotesValues = executed.some(({ value }) => /%[\d$]*L|''|^quote_(?:literal|nullable)$/.test(value));
  const onlyNamesObjects = new Set(quotesValues ? [] : executed);
  const hasOtherSchemas = schemas.realNames.size > 1;
  return tokens.find((token, index) => {
    if (token.value === 'search_path') return readsSetting(tokens, index);
    if (!isName(token) || onlyNamesObjects.has(token)) return false;
    const hasConstant = isString(tokens[index + 2]) && findNameType(tokens, index + 2) !== null;
    const isLookup = token.value.startsWith('to_reg') && functionNameAt(tokens, index) !== '';
    if (isLookup && !(hasConstant && isOperator(tokens[index + 3], ')'))) return true;
    if (qualifyingName.test(token.value)) return hasOtherSchemas && !onlyFindsObject(tokens, index);
    const isSchemaName = nameFunction.test(token.value) || (readsCatalog && schemaColumn.test(token.value));
    return isSchemaName && !isComparedWithName(tokens, index, replaced) && !onlyFindsObject(tokens, index);
  });
}

function readsSetting(tokens: readonly Token[], index: number): boolean {
  return (
    isWord(tokens[index - 1], 'show') ||
    functionNameAt(tokens, index - 2) === 'current_setting' ||
    (isString(tokens[index]) && isOperator(tokens[index - 1], '='))
  );
}

/** As in `nextval('s'::regclass)`, `conrelid = 't'::regclass` and `to_regclass('t') IS NULL`. */
function onlyFindsObject(tokens: readonly Token[], index: number): boolean {
  if (tokens[index]?.value === 'pg_get_serial_sequence')
    return /^(?:next|set|curr)val$/.test(functionNameAt(tokens, index - 2));
  const isCall = tokens[index]?.value.startsWith('to_reg') ?? false;
  const constantIndex = isCall ? index + 2 : index - 2;
  if (!isString(tokens[constantIndex]) || !(isCall || isOperator(tokens[index - 1], '::'))) return false;
  const start = Math.min(index, constantIndex);
  const next = tokens[isCall ? index + 4 : index + 1];
  if (isOperator(next, '::')) return false;
  const isArgument = /^(?:(?:next|set|curr)val|pg_\w+)$/.test(functionNameAt(tokens, start - 2));
  return isArgument || isWord(next, 'is') || isOperator(next, '=') || isOperator(tokens[start - 1], '=');
}

/** Whether the name at `index` is compared with a replaced string, or with another name from the catalogs. */
function isComparedWithName(tokens: readonly Token[], index: number, replaced: ReadonlySet<Token>): boolean {
  const isSchemaName = (token: Token | undefined) => isName(token) && schemaColumn.test(token.value);
  const operandIndex = (start: number) => (isOperator(tokens[start + 1], '.') ? start + 2 : start);
  const afterIndex = isOperator(tokens[index + 1], '(') ? index + 3 : index + 1;
  const beforeIndex = isOperator(tokens[index - 1], '.') ? index - 3 : index - 1;
  if (isOperator(tokens[afterIndex], '=') && isSchemaName(tokens[operandIndex(afterIndex + 1)])) return true;
  if (isOperator(tokens[beforeIndex], '=') && isSchemaName(tokens[beforeIndex - 1])) return true;
  const operand = tokens
    .slice(afterIndex, afterIndex + 4)
    .find((token) => !isWord(token, 'not', 'in') && token.kind !== 'operator');
  return operand !== undefined && replaced.has(operand);
}
