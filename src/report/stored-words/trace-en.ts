import { evidenceEn } from './invariants.js';
import type { TraceWords } from './words.js';

/** The sentences of traces in English. Never reword them: users compare stored traces with new ones. */
export const traceEn: TraceWords = {
  evidence: evidenceEn,
  unmetRows: (line, subject) => `line ${line}: ${subject} (- expected, + found):`,
  line: (line, what) => `line ${line}: ${what}`,
  unexpectedError: (found) => `no error expected, found ${found}`,
  unmet: (subject, expected, found) => `${subject}: expected ${expected}, found ${found}`,
  furtherItems: (count) => `... ${count} more`,
  unfired: (line, step, operation, kind, occurrence) =>
    `line ${line}: the fault ${kind} of step ${step} never fired: no ${operation} number ${occurrence} was sent`,
  skippedStep: (line, step, why) =>
    why === 'transaction-open'
      ? `line ${line}: step ${step}: the scenario's own invariants could not be asked, because a transaction was open`
      : why === 'item-in-transaction' || why === 'no-column'
        ? `line ${line}: what step ${step} writes or reads could not be judged`
        : `line ${line}: step ${step} was ${why === 'endless' ? 'stopped: it would go on for ever' : 'not taken'}`,
  stoppedStep: (line, step, why) =>
    line === '-' ? `stopped after the steps: ${why}` : `line ${line}: step ${step} was stopped: ${why}`,
  nothingJudged: 'nothing was judged: the scenario lists no invariant and expects nothing',
  subjects: {
    offset: (group, partition) => `offset of ${group} in ${partition}`,
    lag: (group, partition) => `lag of ${group} in ${partition}`,
    lsn: (database) => `LSN of ${database}`,
    members: (group) => `members of ${group}`,
  },
  failure: {
    stopped: {
      'statement-time': (limit) => `a statement took longer than ${limit}`,
      'scenario-time': (limit) => `PostgreSQL has worked longer than ${limit} for this scenario`,
      memory: (limit) => `the program took more than ${limit} of memory`,
      'answer-rows': (limit) => `a statement answered more than ${limit} rows`,
      'answer-bytes': (limit) => `a statement answered more than ${limit}; ask for less`,
      broken: () => 'PostgreSQL has stopped answering: a statement has ended its session or broken the engine',
      program: () => 'the program cannot continue',
      'server-gone': () => 'the connection to the server was lost',
    },
    raise: (flag) => ` (${flag} allows more)`,
  },
};
