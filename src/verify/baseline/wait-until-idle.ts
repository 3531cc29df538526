// Detects when the service has finished its work during a baseline run.

import type { RowChange } from '../../common/model/sql.ts';
import type { Harness } from '../harness/harness.ts';
import type { Lag } from '../harness/kafka-view.ts';
import { beforeFirstInput, type Checkpoint, extractCommits, isBaselineLag } from '../model/checkpoint.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { State } from '../model/state.ts';
import { referencedTables } from '../model/statement.ts';
import { timing } from '../model/timing.ts';
import { neverIdleError } from './baseline-checks.ts';
import { findFailingWork } from './failing-work.ts';

/** Thrown when the service keeps changing these tables without any input. */
export class BackgroundWritesError extends Error {
  readonly tables: readonly string[];
  readonly commits: readonly (readonly RowChange[])[];

  constructor(tables: readonly string[], commits: readonly (readonly RowChange[])[]) {
    super('restless tables');
    this.tables = tables;
    this.commits = commits;
  }
}

/** Late polls extend the time limit by at most this factor, because a service that floods us also makes them late. */
const maxSlowdown = 4;

interface CheckpointWait {
  readonly quietTime: number;
  readonly isSecondRun: boolean;
  readonly previousLags?: readonly Lag[];
  /** The state before the first input, once it is known. */
  readonly start?: State | undefined;
}

/**
 * On a busy machine, the round trips before a side effect may outlast the quiet times of both runs, which would then
 * agree on unfinished work. Only the second run waits for them, so that the runs differ and the quiet time grows.
 */
function mayBeWorking({ journal }: Harness, { quietTime, isSecondRun }: CheckpointWait): boolean {
  const hasNewRequest = journal.newRequests.idleFor < timing.afterNewRequest;
  return isSecondRun && hasNewRequest && journal.idleFor < quietTime + timing.tail;
}

/**
 * Waits until the service is idle, and returns a checkpoint. A consumer with uncommitted records gets extra time,
 * unless it also lagged at the previous checkpoint.
 */
export async function waitForCheckpoint(harness: Harness, input: number, wait: CheckpointWait): Promise<Checkpoint> {
  const { quietTime, previousLags = [] } = wait;
  const { journal, service } = harness;
  const startedAt = harness.now;
  const observedAtStart = journal.observedTime;
  const isBeforeInput = input === beforeFirstInput;
  const timeLimit = 3 * quietTime + (isBeforeInput ? timing.tail : timing.tail + service.recoveryTimeout);
  let midwayState = await harness.state();
  let lastIdleTime = 0;
  let longestPause = 0;
  for (let state = midwayState; ; state = await harness.state()) {
    const lags = journal.lags();
    const awaitsCommit = journal.kafka.hasOpenTransaction || lags.some((lag) => !isBaselineLag(lag, previousLags));
    const exit = harness.detectCrashLoop();
    if (exit) throw new CannotVerify({ kind: 'exits', process: exit.process, status: exit.status });
    if (journal.idleFor < lastIdleTime) longestPause = Math.max(longestPause, lastIdleTime);
    lastIdleTime = awaitsCommit ? 0 : journal.idleFor;
    const isQuiet = journal.idleFor >= (awaitsCommit ? Math.max(quietTime, timing.tail) : quietTime);
    const isIdle = isQuiet && !mayBeWorking(harness, wait);
    if (isIdle && !(await harness.readinessProblem())) {
      const milliseconds = Math.max(0, journal.activeAt - startedAt);
      return {
        // The checker tells checkpoints apart by identity, even if an input changed nothing.
        state: { ...state },
        sideEffects: journal.drainSideEffects(),
        ...journal.drainStatements(),
        transactions: journal.transactions.drain(),
        failures: journal.failures.drain(),
        status: null,
        milliseconds,
        longestPause,
        lagging: lags,
      };
    }
    const busyTime = Math.max(
      journal.observedTime - (isIdle ? 0 : journal.idleFor) - observedAtStart,
      ((isIdle ? harness.now : journal.activeAt) - startedAt) / maxSlowdown,
    );
    const commitAllowance = awaitsCommit ? service.startTimeout : 0;
    if (busyTime > timeLimit + commitAllowance) {
      const idleEffects = isBeforeInput ? journal.drainSideEffects() : [];
      const tables = tablesWritten(idleEffects, { minCommits: 3 });
      if (tables.length > 0) throw new BackgroundWritesError(tables, extractCommits(idleEffects));
      if (wait.start) requireNoFailingWork(harness, wait.start, state, startedAt);
      throw neverIdleError(service, input, harness.checker.compare(midwayState, state));
    }
    if (busyTime < timeLimit / 2) midwayState = state;
    await harness.pause();
  }
}

/** @throws CannotVerify if the service never becomes idle because it retries a request that keeps failing. */
function requireNoFailingWork(
  { journal, service, checker, now }: Harness,
  start: State,
  end: State,
  from: number,
): void {
  const tail = { failures: journal.failures.all, from, to: now };
  const period = { start, end, tail, lags: journal.lags(), polled: journal.queriedTables(end.tables) };
  const failingWork = findFailingWork(period, service, checker.roles);
  if (failingWork) throw new CannotVerify(failingWork);
}

/** Observes the service after its last input, and returns the longest pause before a state change or a poll. */
export async function watchTail(harness: Harness, tailTime: number, inputTables: readonly string[]): Promise<number> {
  const { journal } = harness;
  const deadline = harness.now + tailTime;
  let longestChangePause = 0;
  let activeAt = journal.activeAt;
  let state = await harness.state();
  const earlierStatements = new Map(journal.statementTimes);
  journal.statementTimes.clear();
  while (harness.now < deadline) {
    await harness.pause();
    const nextState = await harness.state();
    if (nextState !== state && harness.checker.fingerprint(nextState) !== harness.checker.fingerprint(state)) {
      longestChangePause = Math.max(longestChangePause, harness.now - activeAt);
      activeAt = harness.now;
      // This change is delayed work for the input. Only later writes count as background writes.
      journal.drainSideEffects();
    }
    state = nextState;
  }
  const pauses = journal.statementTimesFor(state.tables).map(({ longestPause }) => longestPause);
  // A slow relay may poll only once in the tail, after its previous poll happened to send all the events.
  const singlePollPauses = [...journal.statementTimes].flatMap(([shape, { lastRunAt, longestPause }]) => {
    const pause = lastRunAt - (earlierStatements.get(shape)?.lastRunAt ?? lastRunAt);
    return longestPause === 0 && pause <= tailTime && referencedTables(shape, inputTables).length > 0 ? pause : [];
  });
  return Math.max(longestChangePause, ...pauses, ...singlePollPauses);
}

export function tablesWritten(sideEffects: Checkpoint['sideEffects'], { minCommits = 1 } = {}): string[] {
  const tables = sideEffects.flatMap(({ effect }) =>
    effect.kind === 'commit' ? [...new Set(effect.writes.map(({ table }) => table))] : [],
  );
  return [...new Set(tables)].filter((table) => tables.filter((other) => other === table).length >= minCommits);
}
