import { parseRowCount } from '../../../common/model/sql.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { OperationDone, TraceEvent } from '../../trace/event.ts';
import type { ExpectationChecker } from './expectation-checker.ts';

/**
 * Checks `expect.blocked` and `expect.resumed`. Unlike other expectations, these do not wait for the step's reply.
 * `events` holds the events of this step only.
 */
export function checkWaits(checker: ExpectationChecker, step: Step, events: readonly TraceEvent[]): void {
  if (!step.expect) return;
  const operations = events.filter((event) => event.kind === 'operation');
  const { blocked, resumed } = step.expect;
  if (blocked) {
    const blockedOperation = operations.find(
      ({ actor, blockedBy }) => 'actor' in step && actor === step.actor && blockedBy,
    );
    const expected = printExpectedBlockers(blocked.value);
    const found = printBlockers(blockedOperation?.blockedBy, expected);
    checker.compare(blocked.line, 'blocked', [expected], [found]);
  }
  if (resumed) {
    const expectedSessions = resumed.value;
    // If the scenario only names a session, its result is not compared.
    const isNamedOnly = (session: string) =>
      expectedSessions.some((expectedSession) => expectedSession.session === session && expectedSession.rows === null);
    const found = operations.flatMap((operation) => {
      const { resumed: session } = operation;
      if (session === undefined) return [];
      return [isNamedOnly(session) ? session : `${session}: ${rowCountOrError(operation)}`];
    });
    const expected = expectedSessions.map(({ session, rows }) => (rows === null ? session : `${session}: ${rows}`));
    checker.compare(resumed.line, 'resumed', expected, found);
  }
}

/** An empty list expects any blocker, and ['false'] expects none. */
function printExpectedBlockers(sessions: readonly string[]): string {
  const names = sessions.join(', ');
  if (names === '') return 'yes';
  return names === 'false' ? 'no' : names;
}

/** Names the blockers only if the expectation does. */
function printBlockers(blockers: readonly string[] | undefined, expected: string): string {
  if (!blockers) return 'no';
  return expected === 'yes' ? 'yes' : blockers.join(', ');
}

function rowCountOrError({ result, error }: OperationDone): string {
  if (error) return error.code;
  const rows = result?.kind === 'sql' ? parseRowCount(result.tag) : null;
  return rows === null ? '-' : String(rows);
}
