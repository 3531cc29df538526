// PostgreSQL accepts SET TRANSACTION only before a transaction's first query, and the engine's internal queries count
// too. The engine therefore restarts such a transaction and replays the few statements that the session sent.

import type { Instant } from '../../../common/base/time.js';
import type { BackendIdentity } from '../pglite/backend-identity.js';
import type { ReplyLimits } from '../reply-reader.js';
import { type SessionCall, sendCall } from '../session-call.js';
import { isWord, splitStatements } from '../sql/split.js';

/** The statements that take no snapshot; see `PlannedStmtRequiresSnapshot` in PostgreSQL. */
const keywordsWithoutSnapshot = [
  ...['begin', 'start', 'savepoint', 'release', 'rollback', 'abort', 'commit', 'end'],
  ...['set', 'reset', 'show', 'lock'],
];

/** Whether PostgreSQL counts the call as a query. Describing a query counts too. */
export function takesSnapshot({ kind, text }: SessionCall): boolean {
  const [first] = kind === 'raise' ? [] : (splitStatements(text)[0]?.tokens ?? []);
  return first !== undefined && !isWord(first, ...keywordsWithoutSnapshot);
}

/** Whether the call may set the isolation level or another mode of the open transaction. */
export function maySetModes({ kind, text }: SessionCall): boolean {
  const [first, ...rest] = kind === 'execute' ? (splitStatements(text)[0]?.tokens ?? []) : [];
  if (isWord(first, 'begin', 'start')) return true;
  return isWord(first, 'set', 'reset') && rest.slice(0, 2).some(({ value }) => /^transaction(?:_|$)/i.test(value));
}

/** Replaces the active transaction with an equivalent new one, unless the session already ran a query in it. */
export function restartBeforeQuery(
  identity: BackendIdentity,
  {
    clock,
    callsBeforeQuery: calls,
  }: { readonly clock: Instant; readonly callsBeforeQuery: readonly SessionCall[] | null },
  limits: ReplyLimits,
): void {
  if (!calls) return;
  const { backend } = identity;
  backend.clock.now = clock;
  backend.runInternal('ROLLBACK AND CHAIN');
  for (const call of calls) {
    if (sendCall(backend, call, limits).results.at(-1)?.tag === 'RESET') identity.restoreAfterReset();
  }
}
