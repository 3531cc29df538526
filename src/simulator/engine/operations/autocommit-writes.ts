// Recognizes the statements whose implicit commit matters to other sessions.

import { codeTokens, functionNameAt, someCodeToken } from '../../../servers/postgres/sql/code.ts';
import { isOperator, isWord } from '../../../servers/postgres/sql/split.ts';
import type { Scenario } from '../../scenario/scenario.ts';

const resultsByScenario = new WeakMap<Scenario, Map<string, boolean>>();

/**
 * Whether a statement may write or lock, and behaves the same between BEGIN and COMMIT as in autocommit mode. A false
 * positive only makes a search longer.
 */
export function canDeferCommit(statement: string, scenario: Scenario): boolean {
  const results = resultsByScenario.get(scenario) ?? new Map<string, boolean>();
  resultsByScenario.set(scenario, results);
  const result = results.get(statement) ?? analyzeStatement(statement, scenario);
  results.set(statement, result);
  return result;
}

function analyzeStatement(statement: string, { databases }: Scenario): boolean {
  const schemas = databases.flatMap(({ schema }) => (schema.kind === 'custom' ? schema.sql : []));
  const tokens = codeTokens(statement);
  const verb = tokens.find((token) => !isOperator(token, '('));
  if (isWord(verb, 'insert', 'update', 'delete', 'merge')) return true;
  if (isWord(verb, 'call', 'do')) return ![statement, ...schemas].some(hasTransactionControl);
  if (!isWord(verb, 'select', 'with', 'values')) return false;
  const userFunctions = schemas.flatMap(listFunctions);
  return tokens.some((token, index) => {
    const calledFunction = functionNameAt(tokens, index);
    // UPDATE and SHARE also match a locking clause.
    const writesOrLocks = isWord(token, 'insert', 'update', 'delete', 'merge', 'share');
    return writesOrLocks || calledFunction.includes('advisory_xact') || userFunctions.includes(calledFunction);
  });
}

/** A procedure or DO block that ends its own transaction fails inside a transaction block. */
function hasTransactionControl(sql: string): boolean {
  return someCodeToken(sql, (tokens, index, isBody) => isBody && isWord(tokens[index], 'commit', 'rollback'));
}

export function listFunctions(schema: string): string[] {
  const tokens = codeTokens(schema);
  return tokens.flatMap((token, index) => {
    if (!isWord(token, 'function')) return [];
    // FUNCTION name, or FUNCTION schema.name.
    const isQualified = isOperator(tokens[index + 2], '.');
    const name = functionNameAt(tokens, isQualified ? index + 3 : index + 1);
    return name ? [name] : [];
  });
}
