import { isServerOnly } from '../../../common/model/refusal.js';
import { EngineRefusal } from '../database.js';
import type { SessionCall } from '../session-call.js';
import { codeTokens, someCodeToken } from '../sql/code.js';
import { isName } from '../sql/defined-tables.js';
import type { Token } from '../sql/lexer.js';
import { describeStatement } from '../sql/statement.js';
import type { SessionState } from './session-state.js';

/** System views and functions that would show one backend and prepared transactions instead of the sessions. */
const sessionViews =
  /^pg_(?:locks|lock_status|blocking_pids|prepared_xacts?|stat_activity|stat_get_\w+|isolation_test\w*)$/;

/** A quick filter for {@link isServerOnly}, so that most statements need no parsing. */
const mayNeedSession = /advisory|currval|lastval|prepare|execute|deallocate|\bhold\b/i;

/** Pools send this when a connection is returned. It is harmless, because no session can hold such a lock. */
const unlockAll = /^select (?:pg_catalog \. )?pg_advisory_unlock_all \( \)(?: ;)*$/i;

/** @throws EngineRefusal if the statement's result would show that the sessions share a backend. */
export function checkSupported(session: SessionState, call: SessionCall, sessions: Iterable<SessionState>): void {
  if (call.kind !== 'execute') return;
  const words = findServerOnlyWords(call.text, session.isDriver);
  if (words !== null) throw new EngineRefusal('server-only', [session.name, words]);
  const other = [...sessions].find((each) => each !== session && each.transaction);
  const reason = other && checkConcurrentStatement(call.text);
  if (reason) throw new EngineRefusal(reason, [session.name, other.name]);
}

/** The words in `text` that need a dedicated backend, such as `currval`; null if there are none. */
export function findServerOnlyWords(text: string, isDriver = false): string | null {
  if (!mayNeedSession.test(text)) return null;
  if (
    isDriver &&
    unlockAll.test(
      codeTokens(text)
        .map((token) => token.text)
        .join(' '),
    )
  )
    return null;
  const { refusal } = describeStatement(text);
  return refusal && isServerOnly(refusal.code) ? refusal.words : null;
}

/** The reason to reject a statement while another session has an open transaction; null if it may run. */
export function checkConcurrentStatement(text: string): 'views' | null {
  const isView = (token: Token | undefined) => isName(token) && sessionViews.test(token.value);
  return /pg_/i.test(text) && someCodeToken(text, (tokens, index) => isView(tokens[index])) ? 'views' : null;
}
