import { pluralize } from '../../common/messages/pluralize.en.ts';

export interface Count {
  readonly passed: number;
  readonly all: number;
}

/** Messages for `check`. */
export const grade = {
  help: {
    about: 'test your handler against the course lessons',
    details:
      'Your handler connects to DATABASE_URL and reads records from standard input, one JSON object per line. It answers each with one line: applied, already-applied or unknown: TEXT.\n\nIt passes a lesson if it stores the same rows as the built-in inbox variant, and satisfies every invariant that this variant satisfies under the same faults. The lessons are followed by trials: extra scenarios for cases that the lessons do not cover. To create a starter project, run: inbox-sim new --template go',
    command: "the command that starts your handler, in quotes: 'go run ./history'",
    lessons:
      'ids of lessons or trials, or your own scenario files and folders (default: all lessons about the history consumer, and all trials)',
    everyFault:
      'rerun each lesson with every fault at every operation, one at a time (slow: the whole course takes thousands of runs)',
    budget: (race: number, faults: number) =>
      `the maximum number of schedules in each search of a fix challenge (default: ${race} without faults, ${faults} with faults)`,
    bail: 'stop at the first lesson that does not pass',
  },
  noCommand:
    "the first argument must be the command that starts your handler, in quotes: inbox-sim check 'go run ./history'",
  unquoted: (word: string, command: string) =>
    `there is no lesson "${word}". If it is part of your command, put the command in quotes:\n  ${command}`,
  misspelled: (word: string, nearestName: string) => `there is no lesson "${word}"; did you mean ${nearestName}?`,
  notGraded: (id: string) => `${id} does not test the history consumer. check runs these lessons and trials:`,
  noConsumer: (file: string) =>
    `${file} has no process that your handler can replace. It needs a process with "program: history", or consumers that all run one program.`,
  progress: (id: string, number: number, total: number) => `${id}: schedule ${number} of ${total}`,
  violated: (invariant: string, evidence: string) => `${invariant} is violated: ${evidence}`,
  rowDiffers: (event: string, table: string) =>
    `The row of ${event} in ${table}, from the built-in variant (-) and from your handler (+):`,
  invariantAdvice: (invariant: string, explanation: string | undefined) =>
    `The invariant ${invariant} must hold. ${explanation ?? 'The scenario defines it.'}\nRun the command below, and change what your handler does in the step that violates it.`,
  keepRunning:
    'The program must start with the given command, and run until its input ends.\nFix the error shown at the end of its output. If a record fails, answer "unknown: TEXT" and keep reading.',
  notChecked:
    'Your handler was not checked: it processed no record successfully, or no invariant had anything to check. The scenario needs "invariants" and roles for its tables, because its expectations describe only the built-in programs.',
  seenIn: (name: string, otherCount: number) => `Seen in ${name}${otherCount > 0 ? ` and ${otherCount} more` : ''}:`,
  addedFault: (step: number, fault: string) => `Fault injected in step ${step}: ${fault}.`,
  pausedWrite: (step: number) => `The handler was paused in step ${step}, between an autocommit write and its commit.`,
  lastUnknown: (reason: string) => `The handler answered "unknown: ${reason}".`,
  lastLines: 'Last lines of output:',
  diverged: (step: number) =>
    `A confirmation run had a different result. The runs diverged at step ${step} (- first, + second):`,
  nothing: '(no statement and no answer)',
  searches: {
    faults: (maxFaults: number) => (maxFaults === 0 ? 'no faults' : `up to ${pluralize(maxFaults, 'fault')}`),
    status: {
      passed: (count: number) => `passed (${pluralize(count, 'schedule')})`,
      failed: () => 'failed',
      'out-of-budget': (count: number) => `not finished after ${pluralize(count, 'schedule')}`,
      diverged: () => 'not finished: the handler acted differently in two runs of one schedule',
      refused: () => 'not finished: some schedules need a real server (--postgres)',
      endless: () => 'not finished: some schedules did not end',
      'not-run': () => 'not run',
    },
    progress: (search: string, number: number, budget: number) => `${search}: schedule ${number} of at most ${budget}`,
    shortening: 'shortening the failing schedule',
    undecided: 'No violation was found, but a pass needs these searches:',
    raiseBudget: 'An unfinished search may have missed a bug. --budget allows more schedules.',
    conditions: 'Conditions such as outages are tested only with inline code or a module.',
    innerRaces: 'Races inside a single statement or function were not tested.',
    unsolvable: {
      'other-code': (processes: string) =>
        `The searches cannot run: the challenge needs a fix in ${processes}, and your handler replaces only a consumer.`,
      'several-consumers': (processes: string) =>
        `The searches cannot run: one handler cannot replace different consumers (${processes}).`,
      'not-only-sql': (processes: string) =>
        `The searches cannot run: ${processes} must send a record or call a service, and the simulator sees only your handler's SQL.`,
    },
    starterSchema: (databases: string) =>
      `This challenge also lets you change the schema of ${databases}. Your handler uses the schema in the file, so edit it in a copy of the file.`,
    schedule: 'The failing schedule:',
    waits: 'waits for a lock',
  },
  suggestedFix: 'Suggested fix',
  noVerdict: 'Why there is no verdict',
  notRun: 'not run',
  warningsHeading: 'Warnings (these do not fail any lesson)',
  totals: (lessons: Count, testCases: Count, schedules: number) => {
    const score = ({ passed, all }: Count, word: string) => `${passed} of ${pluralize(all, word)}`;
    const parts: string[] = [];
    if (lessons.all > 0) parts.push(score(lessons, 'lesson'));
    if (testCases.all > 0) parts.push(score(testCases, 'trial'));
    return `Passed ${parts.join(' and ')} (${pluralize(schedules, 'schedule')} run).`;
  },
  notTested: 'Not tested: several records at a time, and your own consumer loop.',
};
