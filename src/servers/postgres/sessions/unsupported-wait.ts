import type { UnsupportedWait } from '../../../common/model/refusal.js';
import { isPlainCall } from '../sql/plain-sql.js';
import { isOperator, isWord, splitStatements } from '../sql/split.js';
import { mayWaitOn } from './classify-wait.js';
import { formIgnoringSubqueries } from './inline-subqueries.js';
import type { DatabaseFacts } from './table-facts.js';

/** FROM comes last: every locking SELECT has one, so it is the least likely cause. */
const clauses = ['join', 'using', 'union', 'group', 'having', 'distinct', 'from'];

/** Finds the part of a statement to name when its wait is rejected. Pass `knownKind` if inlining a subquery failed. */
export function findUnsupportedPart(
  text: string,
  facts: DatabaseFacts,
  knownKind?: 'query',
): UnsupportedWait | undefined {
  const tokens = splitStatements(text)[0]?.tokens ?? [];
  const [first] = tokens;
  if (isWord(first, 'with')) return { kind: 'clause', words: 'WITH' };
  if (!isWord(first, 'insert', 'update', 'delete', 'select')) {
    return { kind: 'statement', words: first?.text.toUpperCase() ?? '' };
  }
  if (knownKind) return { kind: knownKind, words: 'SELECT' };
  const call = tokens.findIndex(
    (token, index) =>
      index > 2 && isOperator(token, '(') && !isPlainCall(tokens[index - 1]) && tokens[index - 2]?.value !== 'into',
  );
  const form = formIgnoringSubqueries(text);
  if (!form) {
    if (call >= 0) return { kind: 'function', words: tokens[call - 1]?.text ?? '' };
    const has = (word: string) => tokens.some((token) => isWord(token, word));
    if (has('offset') || has('ties')) return { kind: 'range', words: has('offset') ? 'OFFSET' : 'WITH TIES' };
    const clause = clauses.find(has);
    return clause ? { kind: 'clause', words: clause.toUpperCase() } : undefined;
  }
  const table = 'table' in form ? facts.byName.get(form.table) : undefined;
  if (!table && 'table' in form) return { kind: 'view', words: form.table };
  if (!table) return { kind: 'statement', words: first?.text.toUpperCase() ?? '' };
  if (!mayWaitOn(table, form, facts)) return { kind: 'table', words: table.name };
  const column = 'setColumns' in form ? form.setColumns.find((name) => table.uniqueColumns.has(name)) : undefined;
  if (column !== undefined) return { kind: 'key-column', words: column };
  return table.key.length === 0 ? { kind: 'no-key', words: table.name } : { kind: 'rows', words: table.name };
}
