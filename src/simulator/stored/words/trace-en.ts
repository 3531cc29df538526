import type { FaultKind } from '../../../common/model/fault.ts';
import type { Operation } from '../../../common/model/names.ts';
import type { Language, LocalText } from '../../../common/model/text.ts';
import type { StopReason } from '../../trace/end-event.ts';
import type { ProgramFailed } from '../../trace/program-event.ts';
import type { StepSkipped } from '../../trace/skip-event.ts';
import { evidenceEn } from './invariants.ts';

const stopped: Readonly<Record<StopReason, (limit: string) => string>> = {
  'statement-time': (limit) => `a statement took longer than ${limit}`,
  'scenario-time': (limit) => `PostgreSQL has worked longer than ${limit} for this scenario`,
  memory: (limit) => `the program took more than ${limit} of memory`,
  'answer-rows': (limit) => `a statement answered more than ${limit} rows`,
  'answer-bytes': (limit) => `a statement answered more than ${limit}; ask for less`,
  'loop-lines': (limit) => `the loops in the code ran more than ${limit} lines`,
  broken: () => 'PostgreSQL has stopped answering: a statement has ended its session or broken the engine',
  program: () => 'the program cannot continue',
  'server-gone': () => 'the connection to the server was lost',
};

/** The sentences of traces in English. */
export const traceEn = {
  evidence: evidenceEn,
  unmetRows: (line: number, subject: string) => `line ${line}: ${subject} (- expected, + found):`,
  line: (line: number, text: string) => `line ${line}: ${text}`,
  unexpectedError: (found: string) => `no error expected, found ${found}`,
  unmet: (subject: string, expected: string, found: string) => `${subject}: expected ${expected}, found ${found}`,
  furtherItems: (count: number) => `... ${count} more`,
  unfired: (line: number, step: number, operation: Operation, kind: FaultKind, occurrence: number) =>
    `line ${line}: the fault ${kind} of step ${step} never fired: no ${operation} number ${occurrence} was sent`,
  skippedStep: (line: string, step: number, why: StepSkipped['why']) => {
    if (why === 'transaction-open')
      return `line ${line}: step ${step}: the scenario's own invariants could not be asked, because a transaction was open`;
    return why === 'item-in-transaction' || why === 'no-column'
      ? `line ${line}: what step ${step} writes or reads could not be judged`
      : `line ${line}: step ${step} was ${why === 'endless' ? 'stopped: it would go on for ever' : 'not taken'}`;
  },
  stoppedStep: (line: string, step: number, why: string) =>
    line === '-' ? `stopped after the steps: ${why}` : `line ${line}: step ${step} was stopped: ${why}`,
  nothingChecked: 'nothing was judged: the scenario lists no invariant and expects nothing',
  subjects: {
    offset: (group: string, partition: string) => `offset of ${group} in ${partition}`,
    lag: (group: string, partition: string) => `lag of ${group} in ${partition}`,
    lsn: (database: string) => `LSN of ${database}`,
    members: (group: string) => `members of ${group}`,
    keyOf: (key: string, name: string) => `${key} of ${name}`,
    keyOfPartition: (key: string, partition: string) => `${key} of ${partition}`,
  },
  failure: {
    stopped,
    raise: (flag: string) => ` (${flag} allows more)`,
  },
};

/** The functions in `../problems` take these words, so that the reports can call them with words of their own. */
export type TraceWords = typeof traceEn & {
  /** Without it, an `assignment` that is unmet during a rebalance gets the plain difference. */
  readonly unmetInRebalance?: (rebalance: LocalText, expected: string, owners: string) => string;
  /** The language of texts that the run itself supplies. Default: English. */
  readonly language?: Language;
  /** Snapshots and `runScenario` never run an external handler, so they lack this text. */
  readonly programFailure?: (failed: ProgramFailed) => string;
};
