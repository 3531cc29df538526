// Realistic server errors for injected commit and statement faults.
// test/integration/servers/wire/postgres-proxy/real-errors.test.ts compares them with a real server's errors, except
// for the disk-full error.

import type { Commit } from './commit-rule.ts';

/**
 * Placeholders that a rule can use instead of a SQLSTATE, which is then chosen per commit. `passing` is a transient
 * error that is gone by the next attempt; `lasting` is a persistent one.
 */
export const errorCategories = { passing: 'passing', lasting: 'lasting' } as const;

export interface InjectedError {
  /** The server closes the connection after a FATAL error. */
  readonly severity: 'ERROR' | 'FATAL';
  readonly code: string;
  readonly message: string;
  readonly detail?: string;
  readonly hint?: string;
  /** Whether the error is the reply to the last write statement, replacing that statement's rows and command tag. */
  readonly isStatementError: boolean;
}

export interface CommitContext extends Commit {
  /** The value of `transaction_isolation`. */
  readonly isolation: string;
  /**
   * - `statement`: there is no transaction block, and the client has not received the write statement's command tag.
   * - `pipeline`: the same, but the server already ran later requests, which it would skip after an ERROR.
   * - `commit`: the statements succeeded, so only the commit can fail.
   */
  readonly place: 'statement' | 'pipeline' | 'commit';
}

const statementError = { severity: 'ERROR', isStatementError: true } as const;

const serializationPivot: InjectedError = {
  severity: 'ERROR',
  code: '40001',
  message: 'could not serialize access due to read/write dependencies among transactions',
  detail: 'Reason code: Canceled on identification as a pivot, during commit attempt.',
  hint: 'The transaction might succeed if retried.',
  isStatementError: false,
};
const concurrentUpdate = {
  ...statementError,
  code: '40001',
  message: 'could not serialize access due to concurrent update',
};
const canceledStatement = { ...statementError, code: '57014', message: 'canceling statement due to user request' };
const diskFull = {
  ...statementError,
  code: '53100',
  message: 'could not extend file "base/16384/16385": No space left on device',
  hint: 'Check free disk space.',
};
const terminated = {
  severity: 'FATAL',
  code: '57P01',
  message: 'terminating connection due to administrator command',
} as const;

const plainError = { severity: 'ERROR', isStatementError: false } as const;

/** Errors for a statement that has not run yet, a login and an idle session. */
export const serverErrors = {
  deadlock: { ...plainError, code: '40P01', message: 'deadlock detected', hint: 'See server log for query details.' },
  timeout: { ...plainError, code: '57014', message: 'canceling statement due to statement timeout' },
  readOnly: (verb: string) => ({
    ...plainError,
    code: '25006',
    message: `cannot execute ${verb} in a read-only transaction`,
  }),
  badText: { ...plainError, code: '22021', message: 'invalid byte sequence for encoding "UTF8": 0x00' },
  badNumber: { ...plainError, code: '22003', message: 'integer out of range' },
  shutdown: { ...terminated, isStatementError: false },
  startingUp: {
    severity: 'FATAL',
    code: '57P03',
    message: 'the database system is starting up',
    isStatementError: false,
  },
} as const;

/**
 * Chooses the error to inject. `code` is either a SQLSTATE, which is returned unchanged at commit, or one of
 * {@link errorCategories}. Below SERIALIZABLE, a commit checks only deferred constraints, and a full disk at commit
 * stops the whole server. Such a commit can realistically fail only by losing its session, as in a shutdown or
 * failover.
 */
export function injectedError(code: string, { rows, isolation, place }: CommitContext): InjectedError {
  if (!Object.hasOwn(errorCategories, code))
    return { severity: 'ERROR', code, message: 'injected by inbox-sim', isStatementError: false };
  const isTransient = code === errorCategories.passing;
  if (isTransient && isolation === 'serializable') return serializationPivot;
  if (place !== 'statement') return { ...terminated, isStatementError: place === 'pipeline' };
  const lastWriteKind = rows.at(-1)?.kind;
  if (isTransient)
    return isolation === 'repeatable read' && lastWriteKind === 'update' ? concurrentUpdate : canceledStatement;
  return lastWriteKind === 'insert' || lastWriteKind === 'update' ? diskFull : canceledStatement;
}
