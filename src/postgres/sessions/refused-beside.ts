import { SERVER_ONLY } from '../../model/refusal.js';
import { describeStatement } from '../sql/statement.js';

/** What shows the server's own view of its sessions, which here is another one than on a server. */
const views =
  /\bpg_(?:locks|lock_status|blocking_pids|prepared_xacts?|stat_activity|stat_get_\w+|isolation_test\w*)\b/i;

/** Words of statements that may be refused for {@link SERVER_ONLY}; most have none of them and need no closer look. */
const mayNeedSession = /advisory|currval|lastval|prepare|execute|deallocate|\bhold\b/i;

/** The words of `text` that need a session of its own; null for most statements. */
export function needsOwnSession(text: string): string | null {
  const { refusal } = mayNeedSession.test(text) ? describeStatement(text) : { refusal: null };
  return refusal && SERVER_ONLY.includes(refusal.code) ? refusal.words : null;
}

/** Why a statement is refused as long as another session has a transaction open; null for most statements. */
export function refusedBeside(text: string): 'views' | null {
  return views.test(text) ? 'views' : null;
}
