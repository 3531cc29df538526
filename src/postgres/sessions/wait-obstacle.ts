import type { WaitObstacle } from '../../model/refusal.js';
import { isPlainCall } from '../sql/plain-sql.js';
import { isOperator, isWord, splitStatements } from '../sql/split.js';
import { formWithQueries } from './frozen-queries.js';
import type { DatabaseFacts } from './table-facts.js';

/** Every SELECT has a FROM, so that word is blamed last. */
const clauses = ['join', 'using', 'union', 'group', 'having', 'distinct', 'from'];

/** The first thing in `text` for which it may not wait. `found` says that a subquery could not stand alone. */
export function obstacleIn(text: string, facts: DatabaseFacts, found?: 'query'): WaitObstacle | undefined {
  const tokens = splitStatements(text)[0]?.tokens ?? [];
  const [first] = tokens;
  if (isWord(first, 'with')) return { kind: 'clause', words: 'WITH' };
  if (!isWord(first, 'insert', 'update', 'delete', 'select')) {
    return { kind: 'statement', words: first?.text.toUpperCase() ?? '' };
  }
  if (found) return { kind: found, words: 'SELECT' };
  const call = tokens.findIndex(
    (token, index) =>
      index > 2 && isOperator(token, '(') && !isPlainCall(tokens[index - 1]) && tokens[index - 2]?.value !== 'into',
  );
  const form = formWithQueries(text);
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
  if (!table.isPlain) return { kind: 'table', words: table.name };
  const column = 'setColumns' in form ? form.setColumns.find((name) => table.keyColumns.has(name)) : undefined;
  if (column !== undefined) return { kind: 'key-column', words: column };
  return table.key.length === 0 ? { kind: 'no-key', words: table.name } : { kind: 'rows', words: table.name };
}
