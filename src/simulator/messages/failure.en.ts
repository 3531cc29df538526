import { errorNote } from '../stored/words/warnings.ts';
import type { StopReason } from '../trace/end-event.ts';
import { adviseOnTransactionId } from './transaction-id-advice.ts';
import { renamedSchema, unsupportedReasons } from './unsupported-reasons.en.ts';
import { unsupportedSql } from './unsupported-sql.en.ts';

const stopped: Readonly<Record<StopReason, (limit: string) => string>> = {
  'statement-time': (limit) => `a statement took longer than ${limit}`,
  'scenario-time': (limit) => `the SQL of this scenario took longer than ${limit}`,
  memory: (limit) => `inbox-sim used more than ${limit} of memory`,
  'answer-rows': (limit) => `a statement returned more than ${limit} rows`,
  'answer-bytes': (limit) => `a statement returned more than ${limit}; select less data`,
  'loop-lines': (limit) => `the loops in the code ran more than ${limit} lines`,
  broken: () => 'PostgreSQL stopped responding: a statement ended its session or crashed the engine',
  program: () => 'the program cannot continue',
  'server-gone': () => 'the connection to the server was lost',
};

/** Errors that stop a run. */
export const failure = {
  ...errorNote,
  refused: (statement: string) => `${statement} is not allowed`,
  invariantWrites: (message: string) =>
    `an invariant must be read-only, but this statement writes; PostgreSQL says: ${message}`,
  noQuery: 'an invariant must be a query, but this statement has no result set',
  /** Replaces `postgresSays` at the end of an aborted report. */
  postgresRefuses: 'PostgreSQL rejects this SQL; see stderr for its message.',
  extensionInUse: (extension: string, schema: string) =>
    `the server has the extension ${extension} in the schema ${schema}, next to objects that a scenario must not touch; give --postgres an empty database`,
  renamedSchema,
  transactionLeftOpen: 'the schema leaves a transaction open',
  noTable: (table: string, knownNames: string) =>
    `there is no table "${table}"${knownNames === '' ? '' : `; it has ${knownNames}`}`,
  noColumn: (table: string, column: string, knownNames: string) =>
    `${table} has no column "${column}"; it has ${knownNames}`,
  dataError: (code: string) =>
    `If the SQL is valid and the data causes this error, add "expected-errors: ${code}" to the process.`,
  caughtError: (code: string) =>
    `If your code catches this error on purpose, add "expected-errors: ${code}" to the process.`,
  engineCrash: 'the embedded PostgreSQL stopped during this statement:',
  tryRealServer: 'To use a real server, add --postgres local to "run" or "test".',
  afterTheSteps: 'after the steps',
  engine: unsupportedReasons,
  unsupportedSql,
  transactionIdAdvice: (name: string) => adviseOnTransactionId(name).en,
  stopped,
  raise: (flag: string) => ` (${flag} raises the limit)`,
};
