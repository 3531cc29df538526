import type { SqlOperation } from '../../common/model/names.ts';
import { codeTokens, functionNameAt } from '../../servers/postgres/sql/code.ts';
import { isOperator, isWord } from '../../servers/postgres/sql/split.ts';
import { describeStatement } from '../../servers/postgres/sql/statement.ts';
import { summarizeSql } from '../../servers/postgres/sql/summary.ts';
import { withSeededFunctions } from '../../servers/postgres/sql/unrepeatable.ts';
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
  const verb = codeTokens(text).find((token) => token.kind === 'word')?.value ?? 'sql';
  return {
    operation: isControl ? kind : 'sql',
    label: isControl
      ? kind.toUpperCase()
      : `${verb.toUpperCase()} ${summarizeSql(text).table ?? findFunctionName(text)}`.trim(),
    sentText: withSeededFunctions(text),
    isSessionLocal: isSessionLocal(text),
  };
}
