import type { Difference } from '../compare/difference.ts';
import type { AgedColumns } from '../model/aging.ts';
import { errorKey, type Failure } from '../model/failure.ts';
import type { FollowUp } from '../model/follow-up.ts';
import type { Finding, StuckDiagnosis } from '../model/result.ts';
import type { State } from '../model/state.ts';
import { retryLoopErrors } from '../model/timing.ts';
import { hasNoExternalState } from '../service-file/external-state.ts';
import { workQueues } from './aging/waiting-times.ts';
import type { InputOrder } from './control-run.ts';
import { diagnoseRewrites } from './endless-work.ts';
import type { ExpectedState, StateMatch } from './expected-state.ts';
import { reviewJumps } from './offset-jumps.ts';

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
  /** Set if the difference appeared after aging, and so needs a control run that is aged alike. */
  readonly aged?: AgedColumns;
  /** Set if a derived input was sent, which the control runs then need too. */
  readonly followUp?: FollowUp;
}

export interface RecoveryWait {
  /**
   * The signatures of differences after which the service sent no SQL for a full recovery timeout. Later runs skip the
   * wait for them.
   */
  readonly silentSignatures: Set<string>;
  /** Call this when the long wait starts. `getDeadline()` returns its current deadline. */
  onWaitStart(getDeadline: () => number): void;
}

/** Activity extends the wait for recovery, but by at most this many recovery timeouts. */
export const maxRecoveryTimeouts = 3;

/** The polling interval during a long wait, in milliseconds. */
export const recoveryPollInterval = 250;

/** Returns a key that is equal for findings with the same diagnosis, sinks and fields. */
export function findingSignature({ diagnosis, differences }: Finding): string {
  const differenceKey = (difference: Difference) =>
    JSON.stringify([
      difference.sink,
      difference.kind,
      difference.kind === 'changed' && difference.fields.map(({ field }) => field),
    ]);
  const name = diagnosis.name === 'stuck' ? diagnosis.how : diagnosis;
  return JSON.stringify([name, [...new Set(differences.map(differenceKey))].sort()]);
}

/** Waits up to the recovery timeout for a stalled service to recover without a restart. */
export async function waitForRecovery(expectedState: ExpectedState, recoveryWait: RecoveryWait): Promise<StateMatch> {
  const { harness, baseline } = expectedState;
  const { recoveryTimeout } = harness.service;
  const latestDeadline = harness.now + maxRecoveryTimeouts * recoveryTimeout;
  const getDeadline = () => Math.min(harness.journal.activeAt, latestDeadline) + recoveryTimeout;
  recoveryWait.onWaitStart(getDeadline);
  while (harness.now < getDeadline()) {
    if ((await expectedState.match()) !== 'stalled') return expectedState.reach(baseline.quietTime);
    await harness.pause(recoveryPollInterval);
  }
  return 'stalled';
}

/** An extra inbox or outbox row does not count, because it may still be deleted. */
export function isDuplicatedWork(expectedState: ExpectedState, { diagnosis, differences }: Finding): boolean {
  const messageTables = expectedState.baseline.checker.roles.tablesWithRole('inbox', 'outbox', 'unsent-outbox');
  return (
    diagnosis.name === 'duplicated' &&
    expectedState.isSurplusFinal(differences) &&
    differences.every(({ kind }) => kind !== 'missing') &&
    differences.some(({ sink }) => sink.kind !== 'table' || !messageTables.includes(sink.name))
  );
}

/** Reports duplicated work immediately, because waiting cannot undo it. */
export async function detectDuplicatedWork(
  expectedState: ExpectedState,
  before: State,
): Promise<UnconfirmedFinding | null> {
  const state = await expectedState.harness.state();
  const finding = buildFinding(expectedState, before, state);
  const isFinal = isDuplicatedWork(expectedState, finding) && (await expectedState.match()) === 'stalled';
  return isFinal ? { finding, state, hasWaited: false, mayBeUndone: expectedState.mayBeUndone } : null;
}

export type RecoveryResult = Exclude<StateMatch, 'stalled'> | UnconfirmedFinding;

/** Tells a finding from the string results, such as `handled`. */
export const isFinding = (result: string | UnconfirmedFinding): result is UnconfirmedFinding =>
  typeof result === 'object';

interface RestartHooks {
  /** Called if the state still differs when the long wait starts. */
  onRecoveryWait(candidate: UnconfirmedFinding): void;
  /** Called before each look at the stalled service. */
  onPoll(): Promise<void>;
}

/**
 * Restarts a stalled service. First it gets its usual time to reach the expected state. If it stalls again and work may
 * still be pending, it gets the recovery timeout, so that its timers can fire.
 */
export async function restartAndWaitForRecovery(
  expectedState: ExpectedState,
  before: State,
  recoveryWait: RecoveryWait,
  hooks: RestartHooks,
): Promise<RecoveryResult> {
  const { harness, baseline } = expectedState;
  const { journal, service } = harness;
  await harness.instances.restart('stopped');
  const latestDeadline = harness.now + service.startTimeout + maxRecoveryTimeouts * service.recoveryTimeout;
  const getDeadline = () => Math.min(journal.activeAt, latestDeadline) + service.recoveryTimeout;
  const inspect = () => hooks.onPoll().then(() => inspectStall(expectedState, before, recoveryWait, getDeadline));

  const afterRestart = await expectedState.reach(baseline.quietTime);
  if (afterRestart !== 'stalled') return afterRestart;
  let stall = await inspect();
  if (stall.kind === 'pending') {
    if (stall.hasDifference) hooks.onRecoveryWait(stall.result);
    recoveryWait.onWaitStart(getDeadline);
  }

  const waitingSince = stall.kind === 'pending' ? harness.now : 0;
  while (stall.kind === 'pending') {
    await harness.pause(recoveryPollInterval);
    const stateMatch =
      (await expectedState.match()) === 'stalled' ? 'stalled' : await expectedState.reach(baseline.quietTime);
    if (stateMatch !== 'stalled') return stateMatch;
    stall = await inspect();
  }

  if (stall.kind === 'timed-out') {
    const isSilent = journal
      .statementTimesFor(stall.result.state.tables)
      .every(({ lastRunAt }) => lastRunAt < waitingSince);
    if (isSilent) recoveryWait.silentSignatures.add(findingSignature(stall.result.finding));
  }
  return stall.result;
}

/**
 * `settled` means that waiting would change nothing. `hasDifference` is false if only offsets or readiness are missing.
 */
type Stall =
  | { readonly kind: 'settled'; readonly result: RecoveryResult }
  | { readonly kind: 'timed-out'; readonly result: UnconfirmedFinding }
  | { readonly kind: 'pending'; readonly result: UnconfirmedFinding; readonly hasDifference: boolean };

async function inspectStall(
  expectedState: ExpectedState,
  before: State,
  recoveryWait: RecoveryWait,
  getDeadline: () => number,
): Promise<Stall> {
  const { harness, mayBeUndone } = expectedState;
  const { journal, service } = harness;
  const state = await harness.state();
  const match = await expectedState.match();
  const isReady = (await harness.readinessProblem()) === null;
  const isCrashing = harness.detectCrashLoop() !== null;
  const isStarting = !isReady && !isCrashing && journal.idleFor <= service.startTimeout;
  const isIdle = isReady && !isCrashing && journal.idleFor >= expectedState.stallTimeout;
  const hasTimedOut = harness.now >= getDeadline() && !isStarting;

  // A consumer may skip a duplicate without a commit. The next record's commit covers it.
  const mayBeRetrying = journal.sqlErrors >= (hasTimedOut ? retryLoopErrors : 1) || expectedState.isRewriting;
  if (match !== 'stalled' && isIdle && !mayBeRetrying) return { kind: 'settled', result: match };

  const finding = buildFinding(expectedState, before, state, { isDown: !isReady });
  const result = { finding, state, hasWaited: false, mayBeUndone };
  if (isIdle && expectedState.lags().length === 0 && !expectedState.isRewriting) {
    const wasSilentBefore = recoveryWait.silentSignatures.has(findingSignature(finding));
    if (wasSilentBefore || hasNoPendingWork(expectedState, before, state)) return { kind: 'settled', result };
  }
  if (hasTimedOut) return { kind: 'timed-out', result: { ...result, hasWaited: true } };
  return { kind: 'pending', result, hasDifference: match === 'stalled' };
}

/**
 * Whether the service is known to have no pending work. After a restart with all offsets committed, that is the case if
 * the tables equal a baseline checkpoint. Always false if the service may keep work or leases elsewhere, such as in
 * Redis.
 */
function hasNoPendingWork({ harness, baseline, after }: ExpectedState, before: State, state: State): boolean {
  const hasRowsOf = (baselineState: State) => baseline.checker.hasSameRows(baselineState, state);
  const isAllStateInTables = hasNoExternalState(harness.service) && harness.journal.slots.lags().length === 0;
  return isAllStateInTables && (hasRowsOf(after.state) || hasRowsOf(before));
}

export function buildFinding(
  expectedState: ExpectedState,
  before: State,
  found: State,
  { isDown = false } = {},
): Finding {
  const { harness, baseline, input } = expectedState;
  const { expected, differences } = expectedState.compare(found);
  const diagnosed = differences.length > 0 ? baseline.checker.diagnose({ before, expected, found }) : null;
  const review = reviewJumps(expectedState, diagnosed, differences);
  const stateDiagnosis = review.diagnosis;
  const exit = harness.detectCrashLoop();
  const [lag] = review.lags;
  let stuckDiagnosis: StuckDiagnosis | null = null;
  if (exit) stuckDiagnosis = { name: 'stuck', how: 'crash-loop', process: exit.process };
  else if (isDown) stuckDiagnosis = { name: 'stuck', how: 'no-start' };
  else if (lag?.isSlot) stuckDiagnosis = { name: 'stuck', how: 'slot', source: lag.topic, transactions: lag.records };
  else if (lag)
    stuckDiagnosis = { name: 'stuck', how: 'lag', group: lag.group, topic: lag.topic, records: lag.records };
  // Missing work may just be a symptom of being stuck, so `stuck` takes precedence. Duplicated work is permanent, so it
  // takes precedence over `stuck`.
  const isDuplicated =
    stateDiagnosis?.name === 'duplicated' || (stateDiagnosis?.name === 'half-done' && stateDiagnosis.isOfFailedRequest);
  const rewrites = stuckDiagnosis || isDuplicated ? null : diagnoseRewrites(harness, baseline);
  const mainDiagnosis = rewrites ?? (stuckDiagnosis && !isDuplicated ? stuckDiagnosis : stateDiagnosis);
  const repeatedFailure = findRepeatedFailure(expectedState);
  const baseDiagnosis = mainDiagnosis ?? { name: 'different' };
  const { startsAtLatest, hasReadAborted } = harness.journal.kafka;
  const isPhantom = hasReadAborted && (baseDiagnosis.name === 'duplicated' || baseDiagnosis.name === 'different');
  const diagnosis: Finding['diagnosis'] = isPhantom ? { name: 'half-done', event: 'phantom' } : baseDiagnosis;
  const mayIgnore = stuckDiagnosis || rewrites ? [] : baseline.checker.suggestIgnoreEntries(expected, found);
  const { faultLog } = harness.journal;
  const { processes } = harness.service;
  const baselineLog = baseline.runs.flatMap(({ fullLog }) => fullLog);
  const pending = workQueues(baseline.checker.roles).filter((table) =>
    differences.some(({ sink, kind }) => sink.kind === 'table' && sink.name === table && kind !== 'missing'),
  );
  const isUnfinished = pending.length > 0 && (diagnosis.name === 'lost' || diagnosis.name === 'half-done');
  const finding = {
    diagnosis,
    input,
    differences,
    startsAtLatest,
    ...(review.skipped && { skipped: review.skipped }),
    ...(repeatedFailure && { repeatedFailure }),
    hasReadAborted,
    mayIgnore,
    ...(baseline.checker.lacksInputData(differences, [expected, found]) && { lacksInputData: true as const }),
    log: harness.log(),
    newLogLines: faultLog.linesNotIn(baselineLog),
    ...(processes.length > 1 && {
      newProcessLines: processes.flatMap(({ name }) => faultLog.processLinesNotIn(baselineLog, name)),
    }),
  };
  const { attempts = 0, retryMilliseconds = 0 } = harness.journal.observations.outage ?? {};
  if (diagnosis.name === 'parked' && attempts > 1) return { ...finding, outageMilliseconds: retryMilliseconds };
  return isUnfinished ? { ...finding, pending } : finding;
}

function findRepeatedFailure({ harness, baseline }: ExpectedState): Failure | undefined {
  const failures = harness.journal.failures.all.map(({ failure }) => failure);
  const last = failures.at(-1);
  if (!last) return undefined;
  const isSame = (failure: Failure) => errorKey(failure) === errorKey(last);
  const isInBaseline = baseline.runs[0].checkpoints.some((checkpoint) =>
    checkpoint.failures.some(({ failure }) => isSame(failure)),
  );
  return !isInBaseline && failures.filter(isSame).length >= retryLoopErrors ? last : undefined;
}
