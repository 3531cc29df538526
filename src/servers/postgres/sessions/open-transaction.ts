import { assert } from '../../../common/base/assert.js';
import type { Instant } from '../../../common/base/time.js';
import type { SessionCall } from '../session-call.js';
import { someCodeToken } from '../sql/code.js';
import { isWord, splitStatements } from '../sql/split.js';
import type { TableLock, TransactionImage } from './transaction-image.js';
import { takesSnapshot } from './transaction-modes.js';

interface Savepoint {
  readonly name: string;
  /** Live writes made after the savepoint have this transaction id or a higher one. */
  xid: number;
}

/** Whether `text` has a clause such as FOR UPDATE. A statement without one may still lock rows in a function. */
export function hasLockingClause(text: string): boolean {
  return someCodeToken(
    text,
    (tokens, at) => isWord(tokens[at], 'for') && isWord(tokens[at + 1], 'update', 'no', 'share', 'key'),
  );
}

/** Whether `text` is a BEGIN without options. The `begin` call of a program has an empty text. */
function isPlainBegin(text: string): boolean {
  const tokens = splitStatements(text)[0]?.tokens ?? [];
  return tokens.every((token) => isWord(token, 'begin', 'start', 'transaction', 'work'));
}

/** Command tags of statements that create state that a `TransactionImage` cannot restore. */
const unrestorableTags = ['DECLARE CURSOR', 'SET CONSTRAINTS'];

/** Tracks a session's open transaction, active or parked, from its statements and their command tags. */
export class OpenTransaction {
  readonly savepoints: Savepoint[] = [];
  /** Set if unparking would lose state. Once parked, the transaction can then only commit or roll back. */
  canOnlyEnd = false;
  /** Whether nothing has run since a plain BEGIN, so that a new BEGIN is enough to restore the transaction. */
  isUntouched: boolean;
  /** The calls since BEGIN, as long as none was a query; null afterwards. */
  callsBeforeQuery: SessionCall[] | null = [];
  /** Whether the transaction may have changed settings, for example with SET LOCAL. */
  changesSettings = false;
  /**
   * Whether the transaction may have locked rows and then changed them. Finding those locks requires scanning every
   * page of a table.
   */
  locksRows = false;
  /** The table locks that the transaction held when it was last parked. */
  tableLocks: readonly TableLock[] = [];
  /** Orders transactions by when they were first prepared; null until then. */
  rank: number | null = null;
  /** Set while the transaction is parked. */
  image: TransactionImage | null = null;

  constructor(
    /** The lower bound for the ids of the transaction and its subtransactions. */
    public firstXid: number,
    /** The value of `now()`. */
    readonly clock: Instant,
    beginText: string,
  ) {
    this.isUntouched = isPlainBegin(beginText);
  }

  /** `tag` is the call's command tag, empty after an error. */
  recordCall(call: SessionCall, tag: string, nextXid: number): void {
    const { text } = call;
    if (takesSnapshot(call)) this.callsBeforeQuery = null;
    this.callsBeforeQuery?.push(call);
    this.isUntouched = false;
    if (unrestorableTags.includes(tag)) this.canOnlyEnd = true;
    if (tag === 'SAVEPOINT' || hasLockingClause(text)) this.locksRows = true;
    if (tag === 'SAVEPOINT') this.savepoints.push({ name: parseSavepointName(text), xid: nextXid });
    if (tag !== 'RELEASE' && tag !== 'ROLLBACK') return;
    const at = this.savepoints.findLastIndex(({ name }) => name === parseSavepointName(text));
    // The name was not recognized, for example because it has escapes.
    if (at < 0) this.canOnlyEnd = true;
    else this.savepoints.length = tag === 'RELEASE' ? at : at + 1;
  }

  /** The number of savepoints that were set before the writes of subtransaction `xid`. */
  levelOf(xid: number): number {
    return this.savepoints.filter((savepoint) => savepoint.xid <= xid).length;
  }
}

/** `text` is a SAVEPOINT, RELEASE or ROLLBACK TO. */
function parseSavepointName(text: string): string {
  const last = splitStatements(text)[0]?.tokens.at(-1);
  assert(last !== undefined, `no savepoint in ${text}`);
  return last.value;
}

/** Distinguishes ROLLBACK TO from other statements with the command tag ROLLBACK. */
export function isRollbackToSavepoint(text: string): boolean {
  return (
    splitStatements(text)[0]
      ?.tokens.slice(1, 3)
      .some((token) => isWord(token, 'to')) ?? false
  );
}

/** Recognizes a plain COMMIT or ROLLBACK. Null for anything else, including AND CHAIN and ROLLBACK TO. */
export function parseTransactionEnd({ kind, text }: SessionCall): 'COMMIT' | 'ROLLBACK' | null {
  if (kind === 'commit') return 'COMMIT';
  if (kind === 'rollback') return 'ROLLBACK';
  if (kind !== 'execute' || !/commit|end|rollback|abort/i.test(text)) return null;
  const [statement, second] = splitStatements(text);
  const [first, ...rest] = statement?.tokens ?? [];
  if (second || rest.some((token) => !isWord(token, 'work', 'transaction'))) return null;
  if (isWord(first, 'commit', 'end')) return 'COMMIT';
  return isWord(first, 'rollback', 'abort') ? 'ROLLBACK' : null;
}
