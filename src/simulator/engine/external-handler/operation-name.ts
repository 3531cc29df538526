// Derives operation names from an external handler's SQL.

import type { SqlOperation } from '../../../common/model/names.ts';
import type { TableInfo } from '../../../common/model/sql.ts';
import { blockTokens } from '../../../servers/postgres/sql/code.ts';
import type { Token } from '../../../servers/postgres/sql/lexer.ts';
import { isName } from '../../../servers/postgres/sql/names.ts';
import { isOperator, isWord, splitStatements } from '../../../servers/postgres/sql/split.ts';
import { describeStatement } from '../../../servers/postgres/sql/statement.ts';
import { isQuery, listSqlWrites } from '../../../servers/postgres/sql/writes.ts';
import type { Program } from '../../programs/program.ts';

const housekeepingCommands = ['set', 'reset', 'show', 'discard', 'deallocate', 'unlisten', 'close'];

/** Function names and keywords that precede a parenthesis in a driver's pings and server metadata queries. */
const housekeepingCalls = /^(?:select|values|cast|varchar|version|now|set_config|current_\w+|to_reg\w+)$/;

/**
 * Infers a statement's operation name. Returns null for driver housekeeping, whose timing depends on the pool. A
 * statement that writes both an inbox row and a business row is `tryInbox`. `statements` come from the replaced
 * built-in program, because the scenario's faults refer to their names.
 */
export function inferOperationName(
  text: string,
  tables: readonly TableInfo[],
  statements: Program['statements'],
): SqlOperation | null {
  const [statement] = splitStatements(text);
  if (!statement) return null;
  const { kind } = describeStatement(text);
  if (kind === 'begin' || kind === 'commit' || kind === 'rollback') return kind;
  const tokens = [...statement.tokens, ...blockTokens(statement)];
  if (isWord(tokens[0], ...housekeepingCommands) && !isWord(tokens[1], 'constraints')) return null;
  if (isQuery(text)) return isServerMetadataQuery(tokens, tables) ? null : 'sql';
  if (isWord(tokens[0], 'prepare', 'explain', 'delete')) return 'sql';
  const targetTables = listSqlWrites(text).map(({ table }) => table);
  const roles = tables.filter(({ name }) => targetTables.includes(name)).map(({ binding }) => binding?.role);
  if (roles.includes('marker')) return 'tryInbox';
  if (roles.includes('effect') && Object.hasOwn(statements, 'saveHistory')) return 'saveHistory';
  return roles.length > 0 && Object.hasOwn(statements, 'reserve') ? 'reserve' : 'sql';
}

/** Whether a query is a ping or reads only the catalog. */
function isServerMetadataQuery(tokens: readonly Token[], tables: readonly TableInfo[]): boolean {
  const names = tokens.filter(isName).map(({ value }) => value);
  if (tables.some(({ name }) => names.includes(name))) return false;
  if (names.some((name) => name.includes('_advisory_') && name !== 'pg_advisory_unlock_all')) return false;
  if (names.includes('pg_xact_status')) return false;
  if (names.some((name) => name.startsWith('pg_') || name === 'information_schema')) return true;
  const calls = tokens.filter((token, index) => isName(token) && isOperator(tokens[index + 1], '('));
  return !names.includes('from') && calls.every(({ value }) => housekeepingCalls.test(value));
}
