import { pluralize } from './pluralize.js';

/** Texts of `check`. */
export const grade = {
  help: {
    about: 'grade your own consumer on the lessons of the course',
    details:
      'Your program connects to DATABASE_URL and reads records from standard input, one JSON object per line. It answers each with one line: applied, already-applied or unknown: TEXT.\n\nIt passes a lesson if it keeps every invariant that the built-in inbox variant keeps under the same failures. For a program to start from, run: inbox-sim new --template go',
    command: "the command that starts your program, in quotes: 'go run ./history'",
    lessons: 'ids of lessons (default: all about the history consumer)',
    everyFault:
      'repeat each lesson with each single fault at each operation (slow: the whole course takes thousands of runs)',
    bail: 'stop at the first lesson that does not pass',
  },
  noCommand: "the command of your program comes first, in quotes: inbox-sim check 'go run ./history'",
  unquoted: (word: string, command: string) =>
    `there is no lesson "${word}". If it is part of your command, put the command in quotes:\n  ${command}`,
  misspelt: (word: string, near: string) => `there is no lesson "${word}"; did you mean ${near}?`,
  notGraded: (id: string) => `${id} does not test the history consumer. check plays these lessons:`,
  isFile: (command: string) => `check plays only lessons. To play your own scenario, run:\n  ${command}`,
  playing: (id: string, number: number, planned: number) => `${id}: schedule ${number} of ${planned}`,
  violated: (invariant: string, evidence: string) => `${invariant} is violated: ${evidence}`,
  addedFault: (step: number, fault: string) => `The fault added in step ${step}: ${fault}.`,
  lastUnknown: (reason: string) => `The program answered "unknown: ${reason}".`,
  lastLines: 'Its last lines:',
  parted: (step: number) => `A second run ended differently. The runs parted in step ${step} (- first, + second):`,
  nothing: '(no statement and no answer)',
  toChange: 'What to change',
  remarks: 'Worth changing, though no lesson fails because of it',
  totals: (passed: number, all: number, schedules: number) =>
    `Passed ${passed} of ${pluralize(all, 'lesson')} (${pluralize(schedules, 'schedule')} played).`,
};
