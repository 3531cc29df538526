import type { Difference } from '../compare/difference.js';
import type { Finding, StuckDiagnosis } from '../model/result.js';
import type { State } from '../model/state.js';
import { retryLoopErrors } from '../model/timing.js';
import { hasNoExternalState } from '../service-file/external-state.js';
import type { InputOrder } from './control-run.js';
import type { Goal, GoalResult } from './goal.js';

/** A persistent difference. It becomes a finding when a confirmation run reproduces it. */
export interface UnconfirmedFinding {
  readonly finding: Finding;
  readonly state: State;
  /** True if the full recovery timeout elapsed. False if the wait was skipped because nothing could be pending. */
  readonly hasWaited: boolean;
  /** Whether the input is a request that failed. */
  readonly mayBeUndone: boolean;
  /** Set if the run ended early because it first needs control runs with these input orders. */
  readonly neededControlRuns?: readonly InputOrder[];
}

export interface RecoveryWait {
  /**
   * The signatures of differences after which the service sent no SQL for a full recovery timeout. Later runs skip the
   * wait for them.
   */
  readonly silentSignatures: Set<string>;
  /** Call this when the long wait starts. `end()` returns its current deadline. */
  onWaitStart(end: () => number): void;
}

/** Activity extends the wait for recovery, but by at most this many recovery timeouts. */
export const maxRecoveryTimeouts = 3;

/** Returns a key that is equal for findings with the same diagnosis, places and fields. */
export function findingSignature({ diagnosis, differences }: Finding): string {
  const differenceKey = (each: Difference) =>
    JSON.stringify([each.place, each.kind, each.kind === 'changed' && each.fields.map(({ field }) => field)]);
  const name = diagnosis.name === 'stuck' ? diagnosis.how : diagnosis;
  return JSON.stringify([name, [...new Set(differences.map(differenceKey))].sort()]);
}

/** Waits up to the recovery timeout for a stalled service to recover without a restart. */
export async function waitForRecovery(goal: Goal, waiting: RecoveryWait): Promise<GoalResult> {
  const { harness, baseline } = goal;
  const { recoveryTimeout } = harness.service;
  const latest = harness.now + maxRecoveryTimeouts * recoveryTimeout;
  const end = () => Math.min(harness.journal.activeAt, latest) + recoveryTimeout;
  waiting.onWaitStart(end);
  for (; harness.now < end(); await harness.pause(250))
    if ((await goal.match()) !== 'stalled') return goal.reach(baseline.quietTime);
  return 'stalled';
}

/**
 * Reports duplicated work immediately, because waiting cannot undo it. An extra inbox or outbox row does not count,
 * because it may still be deleted.
 */
export async function detectDuplicatedWork(goal: Goal, before: State): Promise<UnconfirmedFinding | null> {
  const { harness, baseline, mayBeUndone } = goal;
  const state = await harness.state();
  const finding = buildFinding(goal, before, state, false);
  const { diagnosis, differences } = finding;
  const messageTables = baseline.checker.roles.tablesWithRole('inbox', 'outbox', 'unsent-outbox');
  const isFinal =
    diagnosis.name === 'doubled' &&
    differences.every(({ kind }) => kind !== 'missing') &&
    differences.some(({ place }) => place.kind !== 'table' || !messageTables.includes(place.name));
  return isFinal && (await goal.match()) === 'stalled' ? { finding, state, hasWaited: false, mayBeUndone } : null;
}

/** Restarts a stalled service, and waits up to the recovery timeout so that its leases and backoffs can expire. */
export async function restartAndWaitForRecovery(
  goal: Goal,
  before: State,
  waiting: RecoveryWait,
  onRecoveryWait: (candidate: UnconfirmedFinding) => void,
): Promise<Exclude<GoalResult, 'stalled'> | UnconfirmedFinding> {
  const { harness, baseline, mayBeUndone } = goal;
  const { journal, service } = harness;
  await harness.restart('stopped');
  const restartedAt = harness.now;
  const end = () =>
    Math.min(journal.activeAt, restartedAt + service.startTimeout + maxRecoveryTimeouts * service.recoveryTimeout) +
    service.recoveryTimeout;
  let waitingSince: number | null = null;
  for (; ; await harness.pause(waitingSince === null ? 0 : 250)) {
    const goalResult =
      waitingSince !== null && (await goal.match()) === 'stalled' ? 'stalled' : await goal.reach(baseline.quietTime);
    if (goalResult !== 'stalled') return goalResult;
    const [state, match, notReady] = [await harness.state(), await goal.match(), await harness.readinessProblem()];
    const isIdle = !notReady && !harness.detectCrashLoop() && journal.idleFor >= goal.stallTimeout;
    const hasTimedOut =
      harness.now >= end() &&
      (!notReady || harness.detectCrashLoop() !== null || journal.idleFor > service.startTimeout);
    // A consumer may skip a duplicate without a commit. The next record's commit covers it.
    if (match !== 'stalled' && isIdle && journal.sqlErrors < (hasTimedOut ? retryLoopErrors : 1)) return match;
    const finding = buildFinding(goal, before, state, notReady !== null);
    const canSkipWait = () =>
      waiting.silentSignatures.has(findingSignature(finding)) || hasNoPendingWork(goal, before, state);
    if (isIdle && goal.lags().length === 0 && canSkipWait()) return { finding, state, hasWaited: false, mayBeUndone };
    if (hasTimedOut) {
      const isSilent = journal.statementTimesFor(state.tables).every(({ last }) => last < (waitingSince ?? 0));
      if (isSilent) waiting.silentSignatures.add(findingSignature(finding));
      return { finding, state, hasWaited: true, mayBeUndone };
    }
    if (waitingSince === null && match === 'stalled') onRecoveryWait({ finding, state, hasWaited: false, mayBeUndone });
    if (waitingSince === null) waiting.onWaitStart(end);
    waitingSince ??= harness.now;
  }
}

/**
 * Whether the service is known to have no pending work. After a restart with all offsets committed, that is the case if
 * the tables equal a baseline checkpoint. Always false if the service may keep work or leases elsewhere, such as in
 * Redis.
 */
function hasNoPendingWork({ harness, baseline, after }: Goal, before: State, state: State): boolean {
  const equals = (baselineState: State) => baseline.checker.hasSameRows(baselineState, state);
  const isInTables = hasNoExternalState(harness.service) && harness.journal.slots.lags().length === 0;
  return isInTables && (equals(after.state) || equals(before));
}

export function buildFinding(goal: Goal, before: State, found: State, isDown: boolean): Finding {
  const { harness, baseline, input } = goal;
  const [expected, differences] = [goal.after.state, ...goal.alternativeStates]
    .map((end) => [end, baseline.checker.compare(end, found)] as const)
    .reduce((closest, each) => (each[1].length < closest[1].length ? each : closest));
  const stateDiagnosis = differences.length > 0 ? baseline.checker.diagnose({ before, expected, found }) : null;
  const [exit, [lag]] = [harness.detectCrashLoop(), goal.lags()];
  let stuck: StuckDiagnosis | null = null;
  if (exit) stuck = { name: 'stuck', how: 'crash-loop', process: exit.process };
  else if (isDown) stuck = { name: 'stuck', how: 'no-start' };
  else if (lag?.isSlot) stuck = { name: 'stuck', how: 'slot', source: lag.topic, transactions: lag.records };
  else if (lag) stuck = { name: 'stuck', how: 'lag', group: lag.group, topic: lag.topic, records: lag.records };
  // Missing work may just be a symptom of being stuck, so `stuck` takes precedence. Duplicated work is permanent, so it
  // takes precedence over `stuck`.
  const baseDiagnosis = (stateDiagnosis?.name === 'doubled' ? stateDiagnosis : (stuck ?? stateDiagnosis)) ?? {
    name: 'different',
  };
  const { startsAtLatest, hasReadAborted } = harness.journal.kafka;
  const isPhantom = hasReadAborted && (baseDiagnosis.name === 'doubled' || baseDiagnosis.name === 'different');
  const diagnosis: Finding['diagnosis'] = isPhantom ? { name: 'half-done', event: 'phantom' } : baseDiagnosis;
  const mayIgnore = stuck ? [] : baseline.checker.suggestIgnoreEntries(expected, found);
  const news = harness.journal.faultLog.linesNotIn(baseline.runs.flatMap(({ fullLog }) => fullLog));
  return { diagnosis, input, differences, startsAtLatest, hasReadAborted, mayIgnore, log: harness.log(), news };
}
