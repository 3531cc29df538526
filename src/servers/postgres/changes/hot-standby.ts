import type { SessionResult } from '../database.ts';
import type { Token } from '../sql/lexer.ts';
import { isWord, splitStatements } from '../sql/split.ts';

/** An error that PostgreSQL raises on a standby, but not in an ordinary read-only transaction. */
interface StandbyError {
  readonly code: string;
  readonly message: string;
  /** If false, the statement runs first, because its own errors take precedence. */
  readonly isImmediate: boolean;
}

/** The lock modes that a standby allows. None of them blocks reads or replay. */
const allowedLockModes = [
  ['access', 'share'],
  ['row', 'share'],
  ['row', 'exclusive'],
] as const;

/**
 * Executes `text` in a replica's session. The session is merely read-only, so it accepts some statements that a real
 * standby rejects (PostgreSQL documentation, "Hot Standby", "User's Overview"). Such a statement gets the standby's
 * error through `raise`.
 */
export async function executeOnStandby(
  text: string,
  send: () => Promise<SessionResult>,
  raise: (code: string, message: string) => Promise<SessionResult>,
): Promise<SessionResult> {
  const error = findStandbyError(text);
  if (!error) return send();
  if (error.isImmediate) return raise(error.code, error.message);
  const result = await send();
  return result.answer.kind === 'done' ? raise(error.code, error.message) : result;
}

/** The standby's error for `text`; null if a standby accepts it, or if a read-only transaction already rejects it. */
function findStandbyError(text: string): StandbyError | null {
  const tokens = splitStatements(text)[0]?.tokens ?? [];
  const [first] = tokens;
  if (isWord(first, 'begin', 'start', 'set')) return checkTransactionMode(tokens);
  if (isWord(first, 'lock') && !hasAllowedLockMode(tokens)) {
    return { code: '25006', message: 'cannot execute LOCK TABLE during recovery', isImmediate: true };
  }
  if (isWord(first, 'listen', 'notify') || tokens.some((token) => isWord(token, 'pg_notify'))) {
    const command = isWord(first, 'listen') ? 'LISTEN' : 'NOTIFY';
    return { code: '25006', message: `cannot execute ${command} during recovery`, isImmediate: true };
  }
  if (tokens.some((token) => isWord(token, 'pg_current_xact_id'))) {
    return { code: '25006', message: 'cannot execute pg_current_xact_id() during recovery', isImmediate: true };
  }
  return null;
}

/** A standby rejects READ WRITE and SERIALIZABLE. For SET, the error "must be called before any query" comes first. */
function checkTransactionMode(tokens: readonly Token[]): StandbyError | null {
  const isImmediate = !isWord(tokens[0], 'set');
  const namesReadWrite = tokens.some((token, index) => isWord(token, 'read') && isWord(tokens[index + 1], 'write'));
  const setsSettingTo = (name: string, value: RegExp) =>
    tokens.slice(1, 3).some((token) => token.value === name) && value.test(tokens.at(-1)?.value ?? '');
  const disablesReadOnly = setsSettingTo('transaction_read_only', /^(?:off|false|no|0|f)$/i);
  // A standby accepts new defaults for later transactions.
  if (isWord(tokens[1], 'session') && isWord(tokens[2], 'characteristics')) return null;
  if (namesReadWrite || disablesReadOnly) {
    return { code: '0A000', message: 'cannot set transaction read-write mode during recovery', isImmediate };
  }
  const namesSerializable = tokens.some(
    (token, index) => isWord(token, 'level') && isWord(tokens[index + 1], 'serializable'),
  );
  if (!namesSerializable && !setsSettingTo('transaction_isolation', /^serializable$/i)) return null;
  return { code: '0A000', message: 'cannot use serializable mode in a hot standby', isImmediate };
}

function hasAllowedLockMode(tokens: readonly Token[]): boolean {
  const inIndex = tokens.findLastIndex((token) => isWord(token, 'in'));
  if (inIndex < 0) return false;
  const modeTokens = tokens.slice(inIndex + 1);
  return allowedLockModes.some((mode) => mode.every((word, index) => isWord(modeTokens[index], word)));
}
