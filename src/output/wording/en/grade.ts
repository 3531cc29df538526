import { pluralize } from './pluralize.js';

export interface Count {
  readonly passed: number;
  readonly all: number;
}

/** Texts of `check`. */
export const grade = {
  help: {
    about: 'grade your own consumer on the lessons of the course',
    details:
      'Your program connects to DATABASE_URL and reads records from standard input, one JSON object per line. It answers each with one line: applied, already-applied or unknown: TEXT.\n\nIt passes a lesson if it stores the same rows as the built-in inbox variant, and keeps every invariant that this variant keeps under the same failures. After the lessons come trials of what they leave out. For a program to start from, run: inbox-sim new --template go',
    command: "the command that starts your program, in quotes: 'go run ./history'",
    lessons:
      'ids of lessons or trials, or your own scenario files and folders (default: all lessons about the history consumer, and all trials)',
    everyFault:
      'repeat each lesson with each single fault at each operation (slow: the whole course takes thousands of runs)',
    bail: 'stop at the first lesson that does not pass',
  },
  noCommand: "the command of your program comes first, in quotes: inbox-sim check 'go run ./history'",
  unquoted: (word: string, command: string) =>
    `there is no lesson "${word}". If it is part of your command, put the command in quotes:\n  ${command}`,
  misspelt: (word: string, near: string) => `there is no lesson "${word}"; did you mean ${near}?`,
  notGraded: (id: string) => `${id} does not test the history consumer. check plays these lessons and trials:`,
  noConsumer: (file: string) =>
    `${file} has no process that your program can replace. It needs a process with "program: history", or consumers that all run one program.`,
  playing: (id: string, number: number, planned: number) => `${id}: schedule ${number} of ${planned}`,
  violated: (invariant: string, evidence: string) => `${invariant} is violated: ${evidence}`,
  rowDiffers: (event: string, table: string) =>
    `The row of ${event} in ${table}, from the built-in variant (-) and from your program (+):`,
  keep: (invariant: string, explanation: string | undefined) =>
    `The invariant ${invariant} must hold. ${explanation ?? 'The scenario defines it.'}\nRun the command below, and change what your program does in the step that violates it.`,
  keepRunning:
    'The program must start with the given command, and run until its input ends.\nMend the error in its last lines. If a record fails, answer "unknown: TEXT" and keep reading.',
  notJudged:
    'Nothing has judged your program: it resolved no record, or no invariant had anything to check. The scenario needs "invariants" and roles for its tables, because its expectations describe only the built-in programs.',
  shownIn: (name: string, others: number) => `Seen in ${name}${others > 0 ? ` and ${others} more` : ''}:`,
  addedFault: (step: number, fault: string) => `The fault added in step ${step}: ${fault}.`,
  lastUnknown: (reason: string) => `The program answered "unknown: ${reason}".`,
  lastLines: 'Its last lines:',
  parted: (step: number) => `A second run ended differently. The runs parted in step ${step} (- first, + second):`,
  nothing: '(no statement and no answer)',
  toChange: 'What to change',
  noVerdict: 'Why there is no verdict',
  notPlayed: 'not played',
  remarks: 'Worth changing, though no lesson fails because of it',
  totals: (lessons: Count, trials: Count, schedules: number) => {
    const part = ({ passed, all }: Count, word: string) => (all > 0 ? `${passed} of ${pluralize(all, word)}` : []);
    const parts = [part(lessons, 'lesson'), part(trials, 'trial')].flat();
    return `Passed ${parts.join(' and ')} (${pluralize(schedules, 'schedule')} played).`;
  },
  notTested: 'Not tested: several records at a time, and your own consumer loop.',
};
