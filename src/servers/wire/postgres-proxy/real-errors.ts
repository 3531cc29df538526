// The errors that a real server can send where a commit or a statement meets a fault. test/servers/wire/postgres-proxy/real-errors.test.ts
// provokes them on a server, apart from the full disk, and compares.

import type { Commit } from './commit-rule.js';

/** Stand in a rule for a SQLSTATE, which is then chosen for each commit. A `passing` trouble is over by the next attempt. */
export const troubles = { passing: 'passing', lasting: 'lasting' } as const;

export interface InjectedError {
  /** The server closes the connection after a FATAL one. */
  readonly severity: 'ERROR' | 'FATAL';
  readonly code: string;
  readonly message: string;
  readonly detail?: string;
  readonly hint?: string;
  /** It is the answer to the statement that wrote last, and takes the place of that statement's rows and tag. */
  readonly isOfStatement: boolean;
}

export interface CommitMoment extends Commit {
  /** As `transaction_isolation` shows it. */
  readonly isolation: string;
  /**
   * `statement`: there is no transaction block, and the client has not got the tag of the statement that wrote.
   * `pipeline`: the same, but the server has run further requests, which it would skip after an ERROR.
   * `commit`: the statements have succeeded, so only the commit can fail.
   */
  readonly place: 'statement' | 'pipeline' | 'commit';
}

const ofStatement = { severity: 'ERROR', isOfStatement: true } as const;

const pivot: InjectedError = {
  severity: 'ERROR',
  code: '40001',
  message: 'could not serialize access due to read/write dependencies among transactions',
  detail: 'Reason code: Canceled on identification as a pivot, during commit attempt.',
  hint: 'The transaction might succeed if retried.',
  isOfStatement: false,
};
const concurrentUpdate = {
  ...ofStatement,
  code: '40001',
  message: 'could not serialize access due to concurrent update',
};
const cancelled = { ...ofStatement, code: '57014', message: 'canceling statement due to user request' };
const diskFull = {
  ...ofStatement,
  code: '53100',
  message: 'could not extend file "base/16384/16385": No space left on device',
  hint: 'Check free disk space.',
};
const terminated = {
  severity: 'FATAL',
  code: '57P01',
  message: 'terminating connection due to administrator command',
} as const;

const inPlace = { severity: 'ERROR', isOfStatement: false } as const;

/** The errors of a statement that has not run, of a login and of an idle session. */
export const serverErrors = {
  deadlock: { ...inPlace, code: '40P01', message: 'deadlock detected', hint: 'See server log for query details.' },
  timeout: { ...inPlace, code: '57014', message: 'canceling statement due to statement timeout' },
  readOnly: (verb: string) => ({
    ...inPlace,
    code: '25006',
    message: `cannot execute ${verb} in a read-only transaction`,
  }),
  badText: { ...inPlace, code: '22021', message: 'invalid byte sequence for encoding "UTF8": 0x00' },
  badNumber: { ...inPlace, code: '22003', message: 'integer out of range' },
  shutdown: { ...terminated, isOfStatement: false },
  startingUp: { severity: 'FATAL', code: '57P03', message: 'the database system is starting up', isOfStatement: false },
} as const;

/**
 * `code` is a SQLSTATE, which comes at the commit as it is, or one of {@link troubles}. Below SERIALIZABLE, a commit
 * checks nothing but the user's deferred constraints, and a disk that is too full for it stops the whole server. So
 * such a commit fails only with its session, as at a shutdown or a failover.
 */
export function injectedError(code: string, { rows, isolation, place }: CommitMoment): InjectedError {
  if (!Object.hasOwn(troubles, code))
    return { severity: 'ERROR', code, message: 'injected by inbox-sim', isOfStatement: false };
  const isPassing = code === troubles.passing;
  if (isPassing && isolation === 'serializable') return pivot;
  if (place !== 'statement') return { ...terminated, isOfStatement: place === 'pipeline' };
  const write = rows.at(-1)?.kind;
  if (isPassing) return isolation === 'repeatable read' && write === 'update' ? concurrentUpdate : cancelled;
  return write === 'insert' || write === 'update' ? diskFull : cancelled;
}
