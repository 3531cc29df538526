import type { Wording } from '../wording.js';
import { engineRefusalsEn, waitObstaclesEn } from './engine-refusals.js';

/** Errors that stop a run. `postgresSays` and `note` also appear in the `notes` of `runScenario()`. */
export const failure: Wording['failure'] = {
  postgresSays: (message) => `PostgreSQL says: ${message}`,
  refused: (words) => `${words} is refused`,
  changesSomething: (message) =>
    `an invariant must be read-only, but this statement writes; PostgreSQL says: ${message}`,
  noQuery: 'an invariant must be a query, but this statement has no result set',
  postgresRefuses: 'PostgreSQL rejects this SQL; see stderr for its message.',
  transactionLeftOpen: 'the schema leaves a transaction open',
  noTable: (table, known) => `there is no table "${table}"${known === '' ? '' : `; it has ${known}`}`,
  noColumn: (table, column, known) => `${table} has no column "${column}"; it has ${known}`,
  afterTheSteps: 'after the steps',
  note: (step) => `step ${step}`,
  engine: engineRefusalsEn,
  obstacles: waitObstaclesEn,
  stopped: {
    'statement-time': (limit) => `a statement took longer than ${limit}`,
    'scenario-time': (limit) => `the SQL of this scenario took longer than ${limit}`,
    memory: (limit) => `inbox-sim used more than ${limit} of memory`,
    'answer-rows': (limit) => `a statement returned more than ${limit} rows`,
    'answer-bytes': (limit) => `a statement returned more than ${limit}; select less data`,
    broken: () => 'PostgreSQL stopped responding: a statement ended its session or crashed the engine',
    'server-gone': () => 'the connection to the server was lost',
  },
  raise: (flag) => ` (${flag} raises the limit)`,
};
