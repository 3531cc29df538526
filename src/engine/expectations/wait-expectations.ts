import { rowCountOf } from '../../model/sql.js';
import type { Step } from '../../scenario/scenario.js';
import type { OperationDone, TraceEvent } from '../../trace/event.js';
import type { Judge } from '../expectations.js';

/**
 * Compares who waits, and who has gone on because of a step, with what the scenario says of it: at once, since that is known
 * when the step has been taken. `events` is what happened in it.
 */
export function checkWaits(checker: Judge, step: Step, events: readonly TraceEvent[]): void {
  if (!step.expect) return;
  const operations = events.filter((event) => event.kind === 'operation');
  const { blocked, resumed } = step.expect;
  if (blocked) {
    const blockers = operations.find(
      ({ actor, blockedBy }) => 'actor' in step && actor === step.actor && blockedBy,
    )?.blockedBy;
    const expectedBlockers = blocked.value.join(', ') || 'yes';
    const found = blockers ? (expectedBlockers === 'yes' ? 'yes' : blockers.join(', ')) : 'no';
    checker.compare(blocked.line, 'blocked', [expectedBlockers === 'false' ? 'no' : expectedBlockers], [found]);
  }
  if (resumed) {
    const expectedSessions = resumed.value;
    // What is not said of a session is not compared.
    const isNamedOnly = (session: string) =>
      expectedSessions.some((each) => each.session === session && each.rows === null);
    const found = operations.flatMap((operation) => {
      const { resumed: session } = operation;
      if (session === undefined) return [];
      return [isNamedOnly(session) ? session : `${session}: ${rowCountOrError(operation)}`];
    });
    const expected = expectedSessions.map(({ session, rows }) => (rows === null ? session : `${session}: ${rows}`));
    checker.compare(resumed.line, 'resumed', expected, found);
  }
}

/** The rows that a statement has touched or answered, or the error that it has ended in. */
function rowCountOrError({ result, error }: OperationDone): string {
  if (error) return error.code;
  const rows = result?.kind === 'sql' ? rowCountOf(result.tag) : null;
  return rows === null ? '-' : String(rows);
}
