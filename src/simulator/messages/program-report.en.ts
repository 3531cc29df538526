import { isolation } from '../../common/messages/isolation.en.ts';
import { describeTargets } from '../../common/messages/isolation-messages.ts';
import type { OutsideCalls } from '../../common/model/outside-calls.ts';
import type { Verdict } from '../../common/model/verdict.ts';
import { bugPatterns } from './bug-patterns.en.ts';

const answerFormatHint = 'Answer each record with one line: applied, already-applied or unknown: TEXT.';
const noMigrations =
  'The scenario has already created the tables, so turn off Flyway, Liquibase or any other migration at the start.';

/** Report messages about an external handler. */
export const programReport = {
  handlerRunsAs: (processes: string, command: string) => `Your handler runs as ${processes}: ${command}`,
  answersUnknown: (process: string, reason: string) => `${process} answers "unknown: ${reason}"`,
  verdict: {
    'as-expected': 'Your handler passes this scenario.',
    'not-as-expected': 'Your handler does not pass this scenario.',
    inconclusive: 'This run is inconclusive for your handler.',
  } satisfies Record<Verdict, string>,
  unavoidable: (names: string) => `Ignored because the correct built-in program fails here too: ${names}.`,
  faultUnused: (step: number, operation: string, fault: string) =>
    `Step ${step}: ${fault} never triggered, because your handler did not reach ${operation}.`,
  bugInStep: (step: number, name: string) => `Bug in step ${step}: ${name}.`,
  bugPatterns,
  log: (process: string) => `The last lines that ${process} printed:`,
  statements: (step: number) => `Your handler in step ${step}:`,
  compare: (variant: string) => `compare your handler with the correct variant ${variant}`,
  toSeeSteps: 'To see every step:',

  notStarted: 'The program could not be started.',
  notFound:
    'The command was not found (exit code 127). Check its spelling; a file in this folder needs "./" before its name.',
  notExecutable: 'The command cannot be executed (exit code 126). Name its interpreter, or make the file executable.',
  exitedEarly:
    'The program exited with code 0 and left a record unanswered. It must keep reading its standard input, line by line.',
  exited: (code: number) => `The program exited with code ${code} and left a record unanswered.`,
  killed: (signal: string) => `The program was killed by ${signal} and left a record unanswered.`,
  noAnswer: (limit: string) =>
    `The program did not answer within ${limit}. Flush standard output after each answer, and do not wait for the end of the input. If it is just slow, raise --program-timeout.`,
  stoppedAnswering: (limit: string) =>
    `The program answered earlier records, but not this one within ${limit}. Every path must print an answer and return its connection to the pool, also after a duplicate, an error or a failed ROLLBACK. If it is just slow, raise --program-timeout.`,
  notAnAnswer: (line: string) =>
    `The program printed "${line}" but no answer in time. ${answerFormatHint} Then flush the output. If it is just slow, raise --program-timeout.`,
  inexactAnswer: (line: string, expected: string) =>
    `The program printed "${line}", but the answer must be exactly "${expected}".`,
  cannotReject: (line: string) =>
    `The program printed "${line}", which is no answer here. "rejected: TEXT" is one only if the group has a dead-letter topic, which DEAD_LETTER_TOPIC then names, and only for an invalid record. Otherwise answer "unknown: TEXT".`,
  missingTable: (message: string) =>
    `At its start it asked for a table that the scenario does not have (${message}). ${noMigrations}`,
  refusedAtStart: `The program sent this before it handled a record, as migration tools do. ${noMigrations}`,
  buildFirst: (calls: OutsideCalls) =>
    `It tried to reach something outside the test, and isolation blocked that: ${describeTargets(calls, isolation)}. If the command downloads dependencies, build the program first. To allow the network, add --no-isolate.`,
  passVariable: (name: string) =>
    `Its log mentions ${name}, which it does not inherit from your shell. If it needs that variable, add --env ${name}.`,
  triesToReachBroker:
    'Its log mentions a Kafka broker, and there is none to connect to: records arrive on standard input. Write an entry point that passes each line to your handler and starts no Kafka client.',
  misplacedAnswer: (line: string) =>
    `The program printed "${line}", but not as an answer. Print exactly one answer for each record, on standard output, and end it with a line break.`,
  blocksItself: (statement: string) =>
    `The program waits for a lock that another of its own connections holds. Send the whole transaction over one connection, and end it before you answer. The waiting statement: ${statement}`,
  tooManyStatements: (count: number, statement: string) =>
    `The program sent ${count} statements for one record without answering. Limit its retries, then answer "unknown: TEXT". The last statement: ${statement}`,
};
