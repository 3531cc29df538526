import type { Step } from './scenario.ts';

/**
 * These classes of SQLSTATE mean that the statement itself is wrong, so no retry helps. A cursor or a prepared statement
 * that already exists depends on the session's state instead.
 */
export const invalidStatementCodes = /^(?!42P0[35])(?:42|0A|3F)/;

/** The errors that the steps of a participant name under `expect`. */
export function listDeclaredErrors(participant: string, steps: readonly Step[]): string[] {
  return steps
    .filter((step) => 'actor' in step && step.actor === participant)
    .flatMap((step) => step.expect?.error?.value ?? []);
}
