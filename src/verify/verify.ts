import { mergeOutsideCalls, type OutsideCalls } from '../common/model/outside-calls.ts';
import type { Baseline } from './baseline/baseline.ts';
import { recordBaseline } from './baseline/record-baseline.ts';
import { summarizeStatements } from './baseline/statement-summary.ts';
import { DatabaseGroup } from './database/database-group.ts';
import type { Databases } from './database/databases.ts';
import type { SharedResources } from './harness/servers.ts';
import { planRecoveries } from './kinds/recovery/plan.ts';
import { openServiceLauncher } from './launch/service-launcher.ts';
import { realClock } from './model/clock.ts';
import type {
  BaselineSummary,
  PipelineOptions,
  ScheduleResult,
  UndecodedRecords,
  Verification,
} from './model/result.ts';
import type { Schedule } from './model/schedule.ts';
import type { RejectedRequest } from './model/setup-error.ts';
import { planSchedules } from './plan/plan.ts';
import { selectQuickSchedules } from './plan/quick.ts';
import { isRequested, prioritizeSchedules, selectRecoveries, selectSchedules } from './plan/selection.ts';
import { collapseBackgroundCommits } from './run/background-commits.ts';
import { adaptToLoad, computeConcurrencyLimits } from './run/concurrency.ts';
import { withoutContinuedTopics } from './run/continued-topics.ts';
import { InstancePool, mayReuse } from './run/instance-pool.ts';
import { reportProgress } from './run/progress.ts';
import { RunExecutor } from './run/run-executor.ts';
import { RunQueue } from './run/run-queue.ts';
import { outOfTimeResult, type RecoveryPlan, ScheduleRunner } from './run/schedule-runner.ts';
import { schedulesSharePort } from './service-file/fixed-ports.ts';
import type { Service } from './service-file/service.ts';
import { isBug } from './stress/choices.ts';
import { isStressName, selectStressSchedules } from './stress/selection.ts';
import { StressRunner } from './stress/stress-runner.ts';
import { entryKey } from './verdict/bugs.ts';
import { OverlayErrors } from './verdict/overlay-errors.ts';

const outOfTimeReason = new Error('the time budget ran out');
const finishedReason = new Error('the verification finished');
const maxRejections = 20;
/** The longest delay that `setTimeout` accepts. */
const maxTimerDelay = 2 ** 31 - 1;

/** The results of a verification so far. */
interface VerificationState {
  baselineSummary: BaselineSummary | null;
  /** The schedules that the user requested. */
  schedules: readonly Schedule[];
  readonly results: Map<string, ScheduleResult>;
  instancePool: InstancePool | null;
  outsideCalls: OutsideCalls | null;
  readonly overlayErrors: OverlayErrors;
}

/**
 * Records a fault-free baseline, then runs each planned schedule and any recovery schedules that they lead to.
 * @throws CannotVerify, UnknownSchedule
 */
export async function verify(
  service: Service,
  databases: Databases | null,
  options: PipelineOptions,
): Promise<Verification> {
  const endController = new AbortController();
  const signal = AbortSignal.any([options.signal, endController.signal]);
  const budgetTimer = setTimeout(() => endController.abort(outOfTimeReason), Math.min(options.budget, maxTimerDelay));
  const launcher = await openServiceLauncher();
  const run: VerificationState = {
    baselineSummary: null,
    schedules: [],
    results: new Map(),
    instancePool: null,
    outsideCalls: null,
    overlayErrors: new OverlayErrors(),
  };
  const rejectedRequests = new Map<string, RejectedRequest>();
  const onRejected = (request: RejectedRequest) => {
    // The details of a malformed request may vary between retries.
    const key = 'detail' in request.rejection ? request.rejection.reason : JSON.stringify(request.rejection);
    // A server that is shutting down rejects everything.
    if (rejectedRequests.size < maxRejections && !signal.aborted)
      rejectedRequests.set(`${request.server} ${key}`, request);
  };
  const undecoded = new Map<string, UndecodedRecords>();
  const onUndecoded = (records: UndecodedRecords) => {
    const field = `${records.topic}.${records.part}`;
    const isIgnored = service.ignore.includes(records.topic) || service.ignore.includes(field);
    if (!isIgnored && !undecoded.has(field)) undecoded.set(field, records);
  };
  let baseline: Baseline | null = null;
  try {
    options.onProgress({ phase: 'setup' });
    const postgres = databases && { databases, template: await DatabaseGroup.createTemplates(service, databases) };
    const resources: SharedResources = {
      service,
      launcher,
      postgres,
      realKafka: options.kafka,
      signal,
      onRejected,
      onUndecoded,
      onOutsideCalls(calls) {
        run.outsideCalls = mergeOutsideCalls(run.outsideCalls, calls);
      },
      onOverlayError: (line) => run.overlayErrors.record(line),
      clock: options.clock ?? realClock,
    };
    baseline = await recordBaseline(resources, runsInParallel(service, options), options.onProgress);
    await runPlan(planSchedules(service, baseline), baseline, run, options, (reason) => endController.abort(reason));
    signal.throwIfAborted();
  } catch (error) {
    options.signal.throwIfAborted();
    const reason = endController.signal.aborted ? endController.signal.reason : error;
    if (reason !== outOfTimeReason && reason !== finishedReason) throw run.overlayErrors.explain(reason);
  } finally {
    clearTimeout(budgetTimer);
    const checker = baseline?.checker;
    options.onCompared({
      ignoredItems: checker?.ignoredItems() ?? [],
      unusedEntries: checker?.roles.unusedEntries() ?? [],
      refused: [...rejectedRequests.values()],
      ...(undecoded.size > 0 && { undecoded: [...undecoded.values()] }),
      ...(run.outsideCalls && { outsideCalls: run.outsideCalls }),
      reuses: run.instancePool?.reuseCount ?? 0,
    });
    await launcher.close();
  }
  const reportOutOfTime = (schedule: Schedule): ScheduleResult => {
    const result = outOfTimeResult(schedule, options.replay);
    options.onResult(result);
    return result;
  };
  return {
    baselineSummary: run.baselineSummary,
    results: run.schedules.map((schedule) => run.results.get(schedule.id) ?? reportOutOfTime(schedule)),
  };
}

/** Runs the selected schedules. `end` must abort `resources.signal`. Nothing is still running when this settles. */
async function runPlan(
  plan: ReturnType<typeof planSchedules>,
  baseline: Baseline,
  run: VerificationState,
  options: PipelineOptions,
  end: (reason: unknown) => void,
): Promise<void> {
  const { service, signal } = baseline.resources;
  const prioritized = prioritizeSchedules(plan.schedules, plan.baselineSummary, service);
  const stressSchedules = selectStressSchedules(options);
  const selection = { ...options, replay: options.replay?.filter((name) => !isStressName(name)) ?? null };
  const quickSchedules = selectQuickSchedules(prioritized, plan.planning);
  const selected = selectSchedules(plan.schedules, quickSchedules, selection);
  const requested = [...selected.filter((schedule) => isRequested(schedule, options)), ...stressSchedules];
  const overlayHints = run.overlayErrors.endBaseline();
  const reusesInstances = mayReuse(baseline, options.reuse);
  const isParallel = runsInParallel(service, options);
  const queue = new RunQueue(
    isParallel
      ? computeConcurrencyLimits(baseline, options.workers, reusesInstances)
      : { live: 1, working: 1, starting: 1 },
  );
  run.instancePool = new InstancePool(baseline, reusesInstances);
  const executor = new RunExecutor(baseline, queue, run.instancePool);
  const baselineHints = await withoutContinuedTopics(plan.baselineSummary.hints, plan.planning, executor.controls);
  const hints = [...overlayHints, ...baselineHints];
  run.baselineSummary = { ...plan.baselineSummary, hints, statements: summarizeStatements(baseline.runs) };
  run.schedules = options.isListOnly ? [] : requested;
  options.onBaseline(run.baselineSummary, requested, plan.schedules);
  if (options.isListOnly) return;
  const backgroundTables = baseline.checker.roles
    .tablesWithRole('background', 'tooling', 'ignored')
    .filter((name) => baseline.idleWrites.includes(name));
  const background = { ...baseline, idleWrites: backgroundTables };
  const bugFound = new AbortController();
  const onResult = (
    result: ScheduleResult,
    { shouldReport } = { shouldReport: isRequested(result.schedule, options) },
  ) => {
    const objection = run.overlayErrors.findObjection(result);
    if (objection) return end(objection);
    const collapsed = collapseBackgroundCommits(result, background);
    run.results.set(collapsed.schedule.id, collapsed);
    if (isBug(collapsed)) bugFound.abort();
    if (shouldReport) options.onResult(collapsed);
  };
  const onSuspected = (result: ScheduleResult) => {
    if (run.overlayErrors.findObjection(result)) return;
    if (isRequested(result.schedule, options)) options.onSuspected(collapseBackgroundCommits(result, background));
  };
  const runner = new ScheduleRunner(executor, {
    entryKey: (result) => entryKey(collapseBackgroundCommits(result, background), plan.baselineSummary, service),
    onResult,
    onSuspected,
    fail: end,
  });
  // Report immediately, because the caller may not wait for the cleanup to finish.
  signal.addEventListener('abort', () => {
    for (const result of runner.unconfirmed.values()) onResult(result);
  });
  const findRecoveries = () => {
    if (signal.aborted) return [];
    const results = selected.flatMap(({ id }) => run.results.get(id) ?? []);
    const replaysRecovery = options.replay?.some((name) => name.includes('+')) ?? false;
    return selectRecoveries(
      planRecoveries(results, plan.baselineSummary, baseline, replaysRecovery),
      plan.schedules,
      options,
    );
  };
  const recoveries: RecoveryPlan = {
    // A replayed id would count as unknown until its parent has finished.
    predict: () => (options.replay ? [] : findRecoveries()),
    finalize() {
      const recoverySchedules = findRecoveries();
      run.schedules = [...run.schedules, ...recoverySchedules];
      if (recoverySchedules.length > 0) options.onFollowUps(recoverySchedules);
      return recoverySchedules;
    },
  };
  const finished = runner.run(
    prioritized.filter((schedule) => selected.includes(schedule)),
    recoveries,
    options.replay ? [] : quickSchedules,
  );
  const otherSchedules = {
    finished,
    bugFound: bugFound.signal,
    results: () => selected.flatMap(({ id }) => run.results.get(id) ?? []),
  };
  const stress = new StressRunner(plan.planning, runner.executor, otherSchedules, options, {
    onAdded(schedule) {
      run.schedules = [...run.schedules, schedule];
      options.onFollowUps([schedule]);
    },
    onResult: (result) => onResult(result, { shouldReport: true }),
  });
  const timers = [reportProgress(runner, run, options.onProgress), ...(options.workers ? [] : [adaptToLoad(queue)])];
  await Promise.all([finished, stress.run(stressSchedules).catch(end)]);
  for (const timer of timers) clearInterval(timer);
  end(finishedReason);
  await stress.close();
  await runner.executor.end();
}

/** Schedules cannot run in parallel if they would share a fixed port or the topics of a real cluster. */
function runsInParallel(service: Service, options: PipelineOptions): boolean {
  return service.parallel && !schedulesSharePort(service) && options.kafka === null && options.workers !== 1;
}
