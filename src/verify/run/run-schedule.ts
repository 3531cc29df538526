import { assertDefined } from '../../common/base/assert.ts';
import type { Baseline } from '../baseline/baseline.ts';
import type { Question } from '../compare/difference.ts';
import type { Harness } from '../harness/harness.ts';
import type { SharedResources } from '../harness/servers.ts';
import { kindDefinitions } from '../kinds/kinds.ts';
import { cannotApply } from '../kinds/requirements.ts';
import { beforeFirstInput } from '../model/checkpoint.ts';
import { type CannotApplyReason, type Evidence, NotTested, notTested } from '../model/evidence.ts';
import { withMigratedColumns } from '../model/migrated-columns.ts';
import { warnOfSkippedRecord } from '../model/policy.ts';
import type { Finding, PoisonHandling } from '../model/result.ts';
import { isOverlapWorkload, isPoison, type Schedule } from '../model/schedule.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { State } from '../model/state.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import { poisonOutcomeNames } from '../verdict/severity.ts';
import { ExpectedState } from './expected-state.ts';
import type { InstancePool } from './instance-pool.ts';
import { OverlapDriver } from './overlap-driver.ts';
import type { UnconfirmedFinding } from './recovery.ts';
import type { RunPermit } from './run-queue.ts';
import { type DriverContext, type ScheduleDriver, SentTooEarly, type ToleratedDifference } from './schedule-driver.ts';
import { SerialDriver } from './serial-driver.ts';

export interface ScheduleContext extends DriverContext {
  readonly pool: InstancePool;
  readonly permit: RunPermit;
  /** The resources for a fresh instance, or null if the run may reuse one. */
  readonly freshResources: SharedResources | null;
  /** The `entry` of each question already raised by a run on a fresh instance. */
  readonly knownQuestions: ReadonlySet<string>;
  /** Called when the state still differs after the restart and the recovery timeout starts. */
  onUnconfirmed(run: ScheduleRun): void;
}

export interface ScheduleRun {
  readonly end: 'same' | UnconfirmedFinding;
  /** What the run proves, provided that it found no difference. */
  readonly evidence: Evidence;
  /** False if the run ended before it injected a fault or varied the input. */
  readonly hasFired: boolean;
  /** How many of the schedule's faults fired. */
  readonly firedCount: number;
  /** A difference that went away only when we restarted the service. */
  readonly fixedByRestart: Finding | null;
  /** The difference behind an outcome that the service file can declare as intended. */
  readonly toleratedFinding: UnconfirmedFinding | null;
  readonly poisonHandling: PoisonHandling | null;
  readonly questions: readonly Question[];
  readonly start: State;
  readonly timeline: readonly TimelineEvent[];
}

/** Runs a schedule once: sends the inputs as it specifies, and injects its faults. */
export async function runSchedule(schedule: Schedule, context: ScheduleContext): Promise<ScheduleRun> {
  const { baseline, pool, permit } = context;
  const runOnHarness = async (harness: Harness, start: State) => {
    const driver =
      kindDefinitions[schedule.kind].createDriver?.(harness, schedule, context) ??
      createWorkloadDriver(harness, schedule, context);
    driver.onUnconfirmed = (candidate) => context.onUnconfirmed(toScheduleRun(driver, start, candidate));
    try {
      return toScheduleRun(driver, start, await driver.run());
    } catch (error) {
      if (!(error instanceof NotTested)) throw error;
      return { ...toScheduleRun(driver, start, 'same'), fixedByRestart: null, evidence: notTested(error.reason) };
    }
  };
  const isPlainPass = (run: ScheduleRun) => {
    const { evidence } = run;
    if (run.end !== 'same' || run.fixedByRestart || run.poisonHandling?.name === 'blocks') return false;
    if (evidence.kind === 'not-tested') return false;
    if (evidence.kind === 'tested' && evidence.warning) return false;
    const hasFiredAll = run.hasFired && run.firedCount === schedule.faults.length;
    return hasFiredAll && run.questions.every(({ entry }) => context.knownQuestions.has(entry));
  };
  // A run with a poison record never reaches its expected state directly, so it always needs a fresh instance.
  const freshResources = context.freshResources ?? (isPoison(schedule.faults[0]) ? baseline.resources : null);
  const service = kindDefinitions[schedule.kind].adaptService?.(schedule, baseline, context.failedAttempts);
  const resources = service ? { ...(freshResources ?? baseline.resources), service } : freshResources;
  try {
    return await pool.runTask(permit, { run: runOnHarness, isPlainPass }, resources);
  } catch (error) {
    if (service && error instanceof CannotVerify) return inapplicableRun(baseline, 'fixed-partitions');
    if (error instanceof SentTooEarly)
      return runSchedule(schedule, {
        ...context,
        freshResources: freshResources ?? baseline.resources,
        maySendAhead: false,
      });
    throw error;
  }
}

function inapplicableRun({ runs }: Baseline, reason: CannotApplyReason): ScheduleRun {
  return {
    end: 'same',
    evidence: cannotApply(reason),
    hasFired: false,
    firedCount: 0,
    fixedByRestart: null,
    toleratedFinding: null,
    poisonHandling: null,
    questions: [],
    start: assertDefined(runs[0].checkpoints[0], 'checkpoint').state,
    timeline: [],
  };
}

function createWorkloadDriver(harness: Harness, schedule: Schedule, context: DriverContext): ScheduleDriver {
  const { workload } = schedule;
  return isOverlapWorkload(workload)
    ? new OverlapDriver(harness, schedule, context, workload)
    : new SerialDriver(harness, schedule, context);
}

const isPoisonHandling = (tolerated: ToleratedDifference): tolerated is PoisonHandling =>
  tolerated.name in poisonOutcomeNames;

function toScheduleRun(driver: ScheduleDriver, start: State, result: ScheduleRun['end']): ScheduleRun {
  const { harness, context, schedule, hasFired, fixedByRestart } = driver;
  const { baseline } = context;
  const findToleratedDifference = (candidate: UnconfirmedFinding) =>
    hasFired ? context.definition.tolerate?.({ candidate, schedule, baseline }) : null;
  const tolerated = result === 'same' ? driver.tolerated : findToleratedDifference(result);
  const end = tolerated ? 'same' : result;
  const poisonHandling = tolerated && isPoisonHandling(tolerated) ? tolerated : null;
  const finding = result === 'same' ? driver.toleratedFinding : result;
  // A difference that exists before the first input has nothing to do with the faults.
  const initialQuestions = baseline.checker
    .questions(new ExpectedState(harness, baseline, beforeFirstInput).after.state, start)
    .map(({ entry }) => entry);
  const questions = [...driver.questions.values()].filter(
    ({ entry }) => ![...initialQuestions, ...baseline.unstableEntries].includes(entry),
  );
  const firedCount = driver.faults?.firedCount ?? 0;
  const timeline = [...harness.journal.timeline];
  const { observations } = harness.journal;
  const record = { schedule, firedFaults: firedCount, timeline, observations, isExtended: context.isExtended };
  // A run that differed before its fault did not finish its inputs, even if a control run explains the difference.
  const isCutShort = end !== 'same' && !hasFired;
  const kindEvidence = isCutShort
    ? notTested({ name: 'not-fired' })
    : kindDefinitions[schedule.kind].checkEvidence(record);
  // Skipping a poison record has its own outcome.
  const warning = tolerated ?? warnOfSkippedRecord(harness.journal.kafka.positions.findJumps(), harness.service);
  const evidence =
    warning && !isPoisonHandling(warning) && kindEvidence.kind === 'tested'
      ? { ...kindEvidence, warning }
      : kindEvidence;
  const shownStart = withMigratedColumns(start, harness.latestTables);
  return {
    end,
    evidence,
    hasFired,
    firedCount,
    fixedByRestart,
    toleratedFinding: tolerated ? finding : null,
    poisonHandling,
    questions,
    start: shownStart,
    timeline,
  };
}
