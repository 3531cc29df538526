// Detects when the service has finished its work during a baseline run.

import type { RowChange } from '../../common/model/sql.js';
import type { Harness } from '../harness/harness.js';
import type { Lag } from '../harness/kafka-view.js';
import { type Checkpoint, extractCommits, isBaselineLag } from '../model/checkpoint.js';
import { CannotVerify } from '../model/setup-error.js';
import { referencedTables } from '../model/statement.js';
import { timing } from '../model/timing.js';
import { neverIdleError } from './baseline-checks.js';

/** Thrown when the service keeps changing these tables without any input. */
export class BackgroundWritesError extends Error {
  constructor(
    readonly tables: readonly string[],
    readonly commits: readonly (readonly RowChange[])[],
  ) {
    super('restless tables');
  }
}

/**
 * Waits until the service is idle, and returns a checkpoint. A consumer with uncommitted records gets extra time,
 * unless it also lagged at the previous checkpoint.
 */
export async function waitForCheckpoint(
  harness: Harness,
  input: number,
  quietTime: number,
  lagging: readonly Lag[],
): Promise<Checkpoint> {
  const { journal, service } = harness;
  const startedAt = harness.now;
  const limit = 3 * quietTime + (input < 0 ? timing.tail : timing.tail + service.recoveryTimeout);
  let previous = await harness.state();
  let silence = 0;
  let longestPause = 0;
  for (let state = previous; ; state = await harness.state()) {
    const lags = journal.lags();
    const awaitsCommit = journal.kafka.hasOpenTransaction || lags.some((lag) => !isBaselineLag(lag, lagging));
    const exit = harness.detectCrashLoop();
    if (exit) throw new CannotVerify({ kind: 'exits', process: exit.process, status: exit.status });
    if (journal.idleFor < silence) longestPause = Math.max(longestPause, silence);
    silence = awaitsCommit ? 0 : journal.idleFor;
    const isSilent = journal.idleFor >= (awaitsCommit ? Math.max(quietTime, timing.tail) : quietTime);
    if (isSilent && !(await harness.readinessProblem())) {
      const milliseconds = Math.max(0, journal.activeAt - startedAt);
      return {
        state,
        changes: journal.takeChanges(),
        ...journal.takeStatements(),
        status: null,
        milliseconds,
        longestPause,
        lagging: lags,
      };
    }
    // On a busy machine, waiting for the quiet time may by itself exceed the limit.
    if ((isSilent ? harness.now : journal.activeAt) - startedAt > limit + (awaitsCommit ? service.startTimeout : 0)) {
      const changes = input < 0 ? journal.takeChanges() : [];
      const tables = tablesWritten(changes, 3);
      if (tables.length > 0) throw new BackgroundWritesError(tables, extractCommits(changes));
      throw neverIdleError(service, input, harness.checker.compare(previous, state));
    }
    if (harness.now - startedAt < limit / 2) previous = state;
    await harness.pause();
  }
}

/** Observes the service after its last input, and returns the longest pause before a state change or a poll. */
export async function watchTail(harness: Harness, tail: number, inputTables: readonly string[]): Promise<number> {
  const { journal } = harness;
  const end = harness.now + tail;
  let longest = 0;
  let activeAt = journal.activeAt;
  let state = await harness.state();
  const earlier = new Map(journal.statements);
  journal.statements.clear();
  while (harness.now < end) {
    await harness.pause();
    const next = await harness.state();
    if (next !== state && harness.checker.fingerprint(next) !== harness.checker.fingerprint(state)) {
      longest = Math.max(longest, harness.now - activeAt);
      activeAt = harness.now;
      // This change is delayed work for the input. Only later writes count as background writes.
      journal.takeChanges();
    }
    state = next;
  }
  const pauses = journal.statementTimesFor(state.tables).map(({ longestPause }) => longestPause);
  // A slow relay may poll only once in the tail, after its previous poll happened to send all the events.
  const singlePollPauses = [...journal.statements].flatMap(([shape, { last, longestPause }]) => {
    const pause = last - (earlier.get(shape)?.last ?? last);
    return longestPause === 0 && pause <= tail && referencedTables(shape, inputTables).length > 0 ? pause : [];
  });
  return Math.max(longest, ...pauses, ...singlePollPauses);
}

export function tablesWritten(changes: Checkpoint['changes'], times: number): string[] {
  const tables = changes.flatMap(({ change }) =>
    change.kind === 'commit' ? [...new Set(change.writes.map(({ table }) => table))] : [],
  );
  return [...new Set(tables)].filter((table) => tables.filter((other) => other === table).length >= times);
}
