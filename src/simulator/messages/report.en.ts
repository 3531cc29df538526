import { pluralize } from '../../common/messages/pluralize.en.ts';
import type { FaultKind } from '../../common/model/fault.ts';
import type { InvariantVerdict, Operation } from '../../common/model/names.ts';
import { formatLocation } from '../../common/model/place-text.ts';
import type { Language, LocalText } from '../../common/model/text.ts';
import type { Verdict } from '../../common/model/verdict.ts';
import { quoteBlank } from '../../common/text/visible.ts';
import type { ProgramFailed } from '../trace/program-event.ts';
import type { StepSkipped } from '../trace/skip-event.ts';
import { brokerFacts } from './broker.en.ts';
import { comparison } from './comparison.en.ts';
import { end, subjects } from './end.en.ts';
import { experiment } from './experiment.en.ts';
import { failure } from './failure.en.ts';
import { kafka } from './kafka.en.ts';
import { moments } from './moments.en.ts';
import { nextLesson } from './next-lesson.en.ts';
import { prediction } from './prediction.en.ts';
import { programFailureText } from './program-failure.ts';
import { programReport } from './program-report.en.ts';
import { readableEvidence } from './readable-evidence.ts';
import { runReport } from './run-report.en.ts';
import { step } from './step.en.ts';
import { suite } from './suite.en.ts';

/** All report messages. */
export const en = {
  deliberateBug: 'deliberate bug',
  branch: (name: string, number: number, total: number) => `Branch ${number} of ${total}: ${name}`,
  /** The author's question before a step. */
  question: (text: string) => `Question: ${text}`,
  noRows: 'no rows',
  nothingCommitted: 'nothing in the log and nothing committed',
  /** Appended to truncated text. */
  furtherCharacters: (count: number) => `… (${count} more ${count === 1 ? 'character' : 'characters'})`,
  furtherPartitions: (count: number) => `... ${count} more partitions`,
  rowsAbove: (count: number) => `... ${count} more above`,
  furtherItems: (count: number) => `... ${count} more`,
  uncommitted: (session: string) => `not committed, visible only to ${session}:`,

  step,
  runReport,
  moments,
  language: 'en' as Language,
  kafka,
  programReport,
  programFailure: (failed: ProgramFailed) => programFailureText(failed, { programReport }),

  /** Background activity of servers and client libraries. */
  background: {
    queued: (place: string) => `queued for ${place}; not sent to the broker yet`,
    ...brokerFacts,
    membershipLost: (process: string, group: string, cause: string) => {
      if (cause === 'REBALANCE_IN_PROGRESS') return `group ${group} rebalances, so ${process} has to rejoin`;
      if (cause === 'ILLEGAL_GENERATION')
        return `${process} learns that group ${group} has a newer generation, and has to rejoin`;
      if (cause === 'max.poll.interval.ms')
        return `${process} did not poll within max.poll.interval.ms; its client leaves group ${group}`;
      return `${process} learns that it is no longer in group ${group}: ${cause}`;
    },
    /** `partitions` can be empty if the group has more members than partitions. */
    assigned: (process: string, partitions: string) => `${process} gets ${partitions || 'no partition'}`,
    partitionsReleased: (process: string, cause: 'revoked' | 'lost') =>
      cause === 'lost' ? `${process} lost its partitions` : `${process} releases its partitions`,
    committed: (process: string, partition: string, offset: number) =>
      `the client of ${process} commits offset ${offset} of ${partition} in the background`,
    commitRefused: (process: string, code: string, exception: string) =>
      `an offset commit by ${process} is rejected: ${code} (${exception})`,
    /** `timeout` names the PostgreSQL timeout setting that expired. */
    sessionEnded: (session: string, timeout: string | undefined) =>
      `the server ended the session of ${session}${timeout ? ` (${timeout})` : ''}; the client does not know yet`,
    brokerDown: 'the broker is down',
    postgresDown: 'PostgreSQL is down',
  },
  externalCalls: 'external calls',

  /** The reply to an operation, printed after its name. */
  reply: {
    error: (code: string) => `error ${code}`,
    changes: (count: number) => `${count} ${count === 1 ? 'transaction' : 'transactions'}`,
    confirmed: (position: number) => `position ${position}`,
    offset: (offset: number) => `offset ${offset}`,
    nothingNew: 'nothing new',
  },
  commitsPastRecord: (offset: number) => `the program commits offset ${offset} anyway, so the record is not retried`,
  alreadyCommitted: (offset: number) => `offset ${offset} was already committed, so a restart skips this record`,
  furtherRecords: (count: number, outcomes: string) => `... ${count} more records: ${outcomes}`,
  furtherAttempts: (count: number, records: number, outcomes: string) =>
    `... ${count} more attempts at ${pluralize(records, 'record')}: ${outcomes}`,
  repeatedAttempts: (process: string, record: string, count: number) =>
    `... ${process} tries ${record} ${pluralize(count, 'more time')}, with the same result`,
  furtherOperations: (count: number) => `... ${count} more operations`,

  verdict: { holds: 'holds', violated: 'violated', 'not-exercised': 'not exercised' } satisfies Record<
    InvariantVerdict,
    string
  >,
  notExpected: 'not expected',
  expectedViolationMissing: 'expected a violation, found none',
  atStep: (step: number) => (step === 0 ? '' : ` (step ${step})`),
  evidence: readableEvidence('en'),

  run: {
    'as-expected': 'The run ended as expected.',
    'not-as-expected': 'The run did not end as expected.',
    inconclusive: 'The run is inconclusive.',
  } satisfies Record<Verdict, string>,
  /** Replaces the verdict when the scenario expects the violation. */
  expectedFailure: 'The scenario is designed to show this failure.',
  unmetInRebalance: (rebalance: LocalText, expected: string, owners: string) =>
    `${rebalance.en} (expected ${expected}${owners && `; not yet revoked from ${owners}`}). Let it finish with "run: { until: idle }" or "advance"; each member must poll to rejoin.`,
  unmetRows: (line: number, subject: string) =>
    `line ${line}: ${formatLocation(subject, 'en', 'alone')} (- expected, + found):`,
  line: (line: number, problem: string) => `line ${line}: ${problem}`,
  subjects,
  /** `found` is an error code. */
  unexpectedError: (found: string) => `no error expected, found ${found}`,
  unmet: (subject: string, expected: string, found: string) =>
    `${formatLocation(subject, 'en', 'alone')}: expected ${quoteBlank(expected)}, found ${quoteBlank(found)}`,
  unfired: (line: number, step: number, operation: Operation, kind: FaultKind, occurrence: number) =>
    `line ${line}: the fault ${kind} of step ${step} never triggered: no ${operation} number ${occurrence} was sent`,
  skippedStep: (line: string, step: number, reason: StepSkipped['why']) => {
    if (reason === 'never-came') return `line ${line}: step ${step} did not reach the operation in "until"`;
    if (reason === 'transaction-open')
      return `line ${line}: step ${step}: custom invariants could not be checked because a transaction was open`;
    if (reason === 'item-in-transaction' || reason === 'no-column')
      return `line ${line}: the "writes" or "reads" of step ${step} could not be checked`;
    return `line ${line}: step ${step} was ${reason === 'endless' ? 'stopped: it would never finish' : 'skipped'}`;
  },
  nothingChecked: 'nothing to check: add "invariants", "end" or an "expect"',
  /** Reports a stopped step. `line` is `-` if all steps had finished; `why` is a message from `failure.stopped`. */
  stoppedStep: (line: string, step: number, reason: string) =>
    line === '-' ? `stopped after the steps: ${reason}` : `line ${line}: step ${step} was stopped: ${reason}`,
  atEnd: end,
  suite,
  comparison,
  experiment,
  nextLesson,
  prediction,
  failure,
  /** Labels that only `show` prints. */
  script: {
    databases: 'databases',
    builtIn: (schema: string) => `built-in schema ${schema}`,
    inlineSql: 'inline SQL',
    runsFile: 'runs',
    replicaOf: (primary: string) => `replica of ${primary}`,
    row: 'row of',
    topics: 'topics',
    partitions: (count: number) => `${count} ${count === 1 ? 'partition' : 'partitions'}`,
    broker: 'broker',
    events: 'events',
    tombstone: 'no value (a tombstone)',
    groups: 'groups',
    processes: 'processes',
    variants: 'variants (choose with --variant; * marks the default)',
    programOptions: 'options (set on the process; * marks the default)',
    actors: 'actors',
    record: 'record',
    subscribes: 'subscribes',
    customInvariants: 'custom invariants',
    steps: 'steps',
    committed: 'committed',
    expect: 'expect',
    invariants: 'invariants',
    violated: 'expected to be violated',
    end: 'at the end',
  },
};
