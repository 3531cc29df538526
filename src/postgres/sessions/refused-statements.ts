import { SERVER_ONLY } from '../../model/refusal.js';
import { describeStatement } from '../sql/statement.js';

/** System views and functions that would show one backend and prepared transactions instead of the sessions. */
const sessionViews =
  /\bpg_(?:locks|lock_status|blocking_pids|prepared_xacts?|stat_activity|stat_get_\w+|isolation_test\w*)\b/i;

/** A quick filter for {@link SERVER_ONLY}, so that most statements need no parsing. */
const mayNeedSession = /advisory|currval|lastval|prepare|execute|deallocate|\bhold\b/i;

/** Pools send this when they take a connection back. It is harmless, because no session can hold such a lock. */
const unlockAll = /^\s*select\s+(?:pg_catalog\.)?pg_advisory_unlock_all\(\)[\s;]*$/i;

/** The words in `text` that need a dedicated backend, such as `currval`; null if there are none. */
export function findServerOnlyWords(text: string, isDriver = false): string | null {
  if (isDriver && unlockAll.test(text)) return null;
  const { refusal } = mayNeedSession.test(text) ? describeStatement(text) : { refusal: null };
  return refusal && SERVER_ONLY.includes(refusal.code) ? refusal.words : null;
}

/** The reason to refuse a statement while another session has an open transaction; null if it may run. */
export function concurrencyRefusalOf(text: string): 'views' | null {
  return sessionViews.test(text) ? 'views' : null;
}
