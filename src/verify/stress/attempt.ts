// Runs a stress plan once, and decides what the run shows.

import type { Harness } from '../harness/harness.ts';
import { type PolicyWarning, warnOfSkippedRecord } from '../model/policy.ts';
import type { Finding } from '../model/result.ts';
import type { Fault, Schedule } from '../model/schedule.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { State } from '../model/state.ts';
import { type StressProblem, StressUndecided } from '../model/stress.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import { findDeferredWork } from '../plan/deferred-work.ts';
import { interleaves } from '../plan/footprint.ts';
import { diagnoseInterleaving } from '../run/interleaving.ts';
import type { UnconfirmedFinding } from '../run/recovery.ts';
import type { RunExecutor, UnfinishedRun } from '../run/run-executor.ts';
import { checkStressState } from './checker.ts';
import type { StressControls } from './control.ts';
import { StressDriver, type StressEnd } from './driver.ts';
import type { InputSource } from './input-source.ts';
import type { StressPlan } from './plan.ts';
import { listInputs } from './plan-parts.ts';

export type AttemptVerdict =
  | { readonly kind: 'same' }
  | { readonly kind: 'undecided'; readonly problem: StressProblem }
  /** Only `differs` and `needs-restart` count. A smaller plan may turn the other two into `differs`. */
  | { readonly kind: 'differs' | 'needs-restart' | 'suspect' | 'order-dependent'; readonly finding: Finding };

export interface Attempt {
  readonly plan: StressPlan;
  readonly verdict: AttemptVerdict;
  readonly firedFaults: readonly Fault[];
  readonly hadSecondInstance: boolean;
  readonly start: State | null;
  readonly timeline: readonly TimelineEvent[];
  /** Counts only if the verdict is `same`. */
  readonly warning?: PolicyWarning | null;
}

export interface AttemptOptions {
  /** Aborting ends the attempt without a verdict. */
  readonly signal?: AbortSignal;
  /** Replaces a longer recovery timeout. The verdict is then only a hint for the shrinking. */
  readonly recoveryTimeout?: number;
}

export class AttemptRunner {
  readonly executor: RunExecutor;
  readonly inputs: InputSource;
  readonly controls: StressControls;
  readonly #startedAttempts: Promise<unknown>[] = [];

  constructor(executor: RunExecutor, inputs: InputSource, controls: StressControls) {
    this.executor = executor;
    this.inputs = inputs;
    this.controls = controls;
  }

  run(schedule: Schedule, plan: StressPlan, options: AttemptOptions = {}): Promise<Attempt> {
    const attempt = this.#run(schedule, plan, options);
    this.#startedAttempts.push(attempt.then(() => {}).catch(() => {}));
    return attempt;
  }

  /** Waits for all attempts and control runs. Abort the verification's signal first. */
  async close(): Promise<void> {
    await Promise.all(this.#startedAttempts);
    await this.controls.close();
  }

  async #run(schedule: Schedule, plan: StressPlan, options: AttemptOptions): Promise<Attempt> {
    const { baseline, queue, runs } = this.executor;
    const trackedRun: UnfinishedRun = { schedule };
    let attempt: Omit<Attempt, 'verdict'> = {
      plan,
      firedFaults: [],
      hadSecondInstance: false,
      start: null,
      timeline: [],
    };
    runs.add(trackedRun);
    try {
      const inputs = listInputs(plan);
      if (queue.limits.live === 1) await this.controls.run(inputs);
      // The control run is known beforehand if all inputs are records, which cannot fail.
      else if (!baseline.runs[0].readsSnapshots && inputs.every(({ content }) => content.kind === 'send'))
        void this.controls.run(inputs);
      const end = await this.#drive(plan, options, trackedRun, (record) => {
        attempt = { plan, ...record };
      });
      return { ...attempt, verdict: await this.#decide(end) };
    } catch (error) {
      baseline.resources.signal.throwIfAborted();
      return { ...attempt, verdict: { kind: 'undecided', problem: classifyError(error, options) } };
    } finally {
      runs.delete(trackedRun);
    }
  }

  #drive(
    plan: StressPlan,
    { signal, recoveryTimeout = Number.POSITIVE_INFINITY }: AttemptOptions,
    trackedRun: UnfinishedRun,
    onEnd: (record: Omit<Attempt, 'plan' | 'verdict'>) => void,
  ): Promise<StressEnd> {
    const { baseline, queue, pool } = this.executor;
    const { service } = baseline.resources;
    const resources = {
      ...baseline.resources,
      service: { ...service, recoveryTimeout: Math.min(recoveryTimeout, service.recoveryTimeout) },
      signal: AbortSignal.any([baseline.resources.signal, ...(signal ? [signal] : [])]),
    };
    const onWaitStart = (end: () => number) => {
      trackedRun.waitEnd = end;
    };
    return queue.withPermit(
      'first',
      (permit) => {
        const run = async (harness: Harness, start: State) => {
          const driver = new StressDriver(harness, {
            baseline,
            inputs: this.inputs,
            controls: this.controls,
            canRunControlsInParallel: !permit.isExclusive,
            onFaultsEnd: () => permit.markWaiting(),
            waiting: { silentSignatures: new Set(), onWaitStart },
          });
          return driver.run(plan).finally(() => {
            const { firedFaults, hadSecondInstance, timeline } = driver;
            const warning = warnOfSkippedRecord(harness.journal.kafka.positions.findJumps(), service);
            onEnd({ firedFaults, hadSecondInstance, start, timeline, warning });
          });
        };
        return pool.runTask(permit, { run, isPlainPass: () => false }, resources);
      },
      { signal: resources.signal },
    );
  }

  async #decide(end: StressEnd): Promise<AttemptVerdict> {
    const { baseline } = this.executor;
    const { candidate, fixedByRestart } = end;
    if (candidate?.finding.diagnosis.name === 'parked') throw new StressUndecided('stress-parked');
    if (candidate?.finding.diagnosis.name === 'stuck') return { kind: 'differs', finding: candidate.finding };
    const verdict = await checkStressState(baseline, this.controls, end);
    if (verdict.kind === 'same') return fixedByRestart ? { kind: 'needs-restart', finding: fixedByRestart } : verdict;
    // Without a candidate, the service did not get its recovery timeout.
    if (!candidate)
      throw new StressUndecided(verdict.kind === 'order-dependent' ? 'stress-order' : 'stress-unknown-request');
    const { finding, aged } = candidate;
    if (verdict.kind === 'order-dependent') return { kind: verdict.kind, finding };
    if (this.#mayHaveInterleaved(candidate)) throw new StressUndecided('stress-order');
    if (aged && (await this.executor.controls.isChangedByAging(finding, aged)))
      throw new StressUndecided('stress-timers');
    return { kind: verdict.kind, finding: { ...finding, differences: verdict.differences } };
  }

  /** Inputs that take several transactions may correctly end in a state that no order of them gives. */
  #mayHaveInterleaved(candidate: UnconfirmedFinding): boolean {
    const { baseline } = this.executor;
    const { sources } = this.inputs;
    const queues = [...baseline.checker.roles.tablesWithRole('queue'), ...findDeferredWork(baseline).queues];
    if (candidate.finding.pending || !interleaves(baseline, [...sources, ...sources], queues)) return false;
    return diagnoseInterleaving(baseline, candidate) !== candidate;
  }
}

function classifyError(error: unknown, { signal }: AttemptOptions): StressProblem {
  if (signal?.aborted) return 'stress-out-of-time';
  if (error instanceof StressUndecided) return error.problem;
  if (error instanceof CannotVerify) return 'stress-no-start';
  throw error;
}
