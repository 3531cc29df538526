import type { FaultKind } from '../../common/model/fault.ts';
import { faultNames } from './fault-names.ts';

/** Messages about a run that the reader modified in the browser. */
export const edits = {
  expectationDropped: 'The run continues without this expectation.',
  fault: (fault: FaultKind, operation: string) => `${operation}: ${faultNames.en[fault].toLowerCase()}`,
  noFault: (operation: string) => `${operation}: no fault`,
  wait: 'wait a minute',
  before: (operation: string) => `before ${operation}`,
  beforeStep: (step: number) => `before step ${step} of the original`,
  atEnd: 'after the last step',
  editSkipped: (edit: string, reason: string) => `The change "${edit}" was skipped. ${reason}`,
  why: {
    'no-point': 'This run never reaches that point.',
    impossible: 'It is not possible at that point in this run.',
    'follows-left-out': 'It depends on another change that was skipped.',
  },
  summary: {
    holds: 'The program survived: no invariant is violated.',
    violated: 'Your changes broke the program.',
    'still-violated': 'The program fails both with and without your changes.',
    fixed: 'With your changes, no invariant is violated any more.',
    unchecked: 'This run has nothing to check. The tables show what happened.',
    stopped: 'The run stopped early, so the invariants are not fully checked.',
    recovering: 'No invariant is violated so far, but the work is not finished.',
    incomplete: 'No invariant is violated so far, but a step or a fault did not take place.',
  },
  recovering: (names: readonly string[]) =>
    `${names.join(', ')} ${names.length > 1 ? 'have' : 'has'} yet to recover. After the last step, restart what has crashed, and let it run.`,
  skipped: (steps: readonly number[]) =>
    `With your changes, ${steps.length > 1 ? 'steps' : 'step'} ${steps.join(', ')} could not run as written.`,
  scriptedActors: (actors: string) =>
    `The steps of ${actors} are a fixed script that does not react to your changes. A real program might retry or stop.`,
  savedButNotPassing:
    'Some steps cannot run as written, so this scenario replays your run but does not pass as a test.',
  invalid: (max: number) => `These changes cannot be read, or there are more than ${max} of them.`,
  noBranch: (name: string) => `The scenario has no branch "${name}".`,
  noDatabase: (name: string) => `The scenario has no database "${name}".`,
  notSql: 'Write one SQL statement, such as SELECT 1.',
  refusedSql: (statement: string, why: string) => `The console cannot run ${statement}: ${why}.`,
  noParameters: `The console accepts neither $1 nor ${'${...}'}. Write the value in the statement.`,
  longSql: (max: number) => `The statement is longer than ${max} characters.`,
  blocked: (sessions: string) => `At this moment the statement would wait for a lock held by ${sessions}.`,
  noQuery: 'The run stopped here. Run the query at an earlier moment.',
  cancelled: 'Canceled.',
};
