import type { SqlOperation } from '../../common/model/names.ts';
import { codeTokens, functionNameAt } from '../../servers/postgres/sql/code.ts';
import { isOperator, isWord } from '../../servers/postgres/sql/split.ts';
import { describeStatement } from '../../servers/postgres/sql/statement.ts';
import { withSeededFunctions } from '../../servers/postgres/sql/unrepeatable.ts';
import { summarizeSql } from '../../simulator/scenario/sql-summary.ts';
import { isSessionLocal } from './session-local.ts';

/** What the text of a statement says. */
export interface StatementFacts {
  readonly operation: SqlOperation;
  readonly label: string;
  /** The text that PostgreSQL gets, with repeatable random functions. */
  readonly sentText: string;
  readonly isSessionLocal: boolean;
}

function findFunctionName(text: string): string {
  const tokens = codeTokens(text);
  const index = tokens.findIndex((token) => isOperator(token, '('));
  return isWord(tokens[0], 'select', 'call') && index > 1 ? functionNameAt(tokens, index - 1) : '';
}

export function analyzeStatement(text: string): StatementFacts {
  const { kind } = describeStatement(text);
  const isControl = kind === 'begin' || kind === 'commit' || kind === 'rollback';
  const verb = /[a-z]+/i.exec(text.replace(/--.*|\/\*.*?\*\//g, ''))?.[0] ?? 'sql';
  return {
    operation: isControl ? kind : 'sql',
    label: isControl
      ? kind.toUpperCase()
      : `${verb.toUpperCase()} ${summarizeSql(text).table ?? findFunctionName(text)}`.trim(),
    sentText: withSeededFunctions(text),
    isSessionLocal: isSessionLocal(text),
  };
}
