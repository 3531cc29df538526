import type { UnsupportedWait } from '../../../common/model/refusal.js';
import { mayCall, someCodeToken } from '../sql/code.js';
import { isWord } from '../sql/split.js';
import { heldAdvisoryLocks } from './classify-wait.js';
import type { SessionServices } from './session-services.js';
import type { PartialWork, SessionState } from './session-state.js';

/** A retry has a new transaction id. */
const transactionIdFunctions = ['pg_current_xact_id', 'txid_current'];

/** Finds something that a statement did before its wait, and that a retry may not repeat even with the same snapshots. */
export function findUnsupportedPart(
  { sessions, stateOf }: SessionServices,
  session: SessionState,
  { queries, caughtError }: PartialWork,
  statement: string,
  context: string,
): UnsupportedWait | null {
  const started = [...new Set(queries.map(({ text }) => text))];
  const hasWords = (first: string, second?: string) =>
    started.some((text) =>
      someCodeToken(text, (tokens, at) => isWord(tokens[at], first) && (!second || isWord(tokens[at + 1], second))),
    );
  if (hasWords('skip', 'locked')) return { kind: 'clause', words: 'SKIP LOCKED' };
  if (caughtError && hasWords('nowait')) return { kind: 'clause', words: 'NOWAIT' };
  const idFunction = transactionIdFunctions.find((name) => hasWords(name));
  if (idFunction) return { kind: 'function', words: idFunction };
  // PL/pgSQL evaluates simple expressions and SET without starting a query, so search the functions' source too.
  const sources = [statement, stateOf(session.database).definition];
  const mayFailToLock = [...sessions.values()].some(
    (other) => other !== session && heldAdvisoryLocks(other).length > 0,
  );
  if (mayFailToLock && sources.some((text) => /pg_try/i.test(text) && mayCall(text, /^pg_try_advisory/)))
    return { kind: 'function', words: 'pg_try_advisory_xact_lock' };
  // The simulator does not see a timeout that a function sets. The `= 0` at the top of a dump sets none.
  if (/^(?:PL\/pgSQL|SQL) function/m.test(context) && sources.some((text) => /lock_timeout(?! = 0;)/i.test(text)))
    return { kind: 'clause', words: 'lock_timeout' };
  return null;
}
