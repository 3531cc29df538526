// Runs the scripts of one subtest, checks them, and turns a failed one into a counterexample.

import { listUncaughtErrors } from '../../../common/model/program-module.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { processVariant } from '../../../simulator/engine/participants/variant.ts';
import { isProgress } from '../../../simulator/engine/recovery.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import { StepRefused } from '../../../simulator/engine/step-runner.ts';
import { listInvariants } from '../../../simulator/scenario/scenario.ts';
import { fetchedRecords } from '../../../simulator/trace/fetched-records.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import { type Counterexample, toScenario } from '../../counterexample/counterexample.ts';
import { runGenerated } from '../../counterexample/generated-run.ts';
import { scheduleToYaml } from '../../counterexample/schedule-yaml.ts';
import { chooseLossRule } from '../../free-run/kafka-losses.ts';
import { RunOverdue } from '../../search/search-limits.ts';
import { hasFailed, loadScript, writeScript } from '../single-run.ts';
import type { PlanContext, Subtest, SubtestContext, SubtestFailure, SubtestOutcome } from '../subtest.ts';
import { joinOperations, runScript, type Script, type ScriptRun, type TakenStep, toSchedule } from './script.ts';

const texts = {
  failsAnyway: (invariants: string) => ({
    en: `The inputs violate ${invariants} even without this condition, if they arrive at other times than in the steps.`,
    ru: `Если запросы и записи приходят не в то время, что в шагах, ${invariants} нарушается и без этого условия.`,
  }),
  nothingChecked: { en: 'No invariant had anything to check.', ru: 'Ни одному инварианту нечего было проверять.' },
};

class SubtestStopped extends Error {
  readonly run: Run | undefined;
  override readonly name = 'SubtestStopped';

  constructor(run?: Run) {
    super();
    this.run = run;
  }
}

export interface RunSubtestDetails extends Omit<Subtest, 'perform'> {
  /** Set if a challenge's key describes the runs. Nothing is invented then, so no failure is tolerated or shortened. */
  readonly isConfigured?: boolean;
}

export function createRunSubtest(
  plan: PlanContext,
  { isConfigured = false, ...details }: RunSubtestDetails,
  perform: (runner: Runner) => Promise<SubtestOutcome>,
): Subtest {
  return {
    ...details,
    perform: (context) =>
      perform(new Runner(plan, context, isConfigured)).catch((error: unknown) => {
        if (error instanceof SubtestStopped) return { kind: 'incomplete', ...(error.run && { run: error.run }) };
        if (error instanceof RunOverdue) return { kind: 'incomplete' };
        if (error instanceof StepRefused && !isConfigured) return { kind: 'incomplete' };
        throw error;
      }),
  };
}

const sharedRuns = new WeakMap<PlanContext, Map<string, Promise<ScriptRun>>>();

export class Runner {
  readonly plan: PlanContext;
  readonly context: SubtestContext;
  readonly isConfigured: boolean;
  readonly #knownErrors: readonly string[];
  /** What the built-in variants do not guarantee, if they are all correct. */
  readonly #exempt: readonly string[];

  constructor(plan: PlanContext, context: SubtestContext, isConfigured: boolean) {
    this.plan = plan;
    this.context = context;
    this.isConfigured = isConfigured;
    const { processes } = plan.workload.scenario;
    const variants = processes.map((spec) => processVariant(spec, plan.base.variant ?? undefined).variant);
    this.#exempt = variants.every(({ correct }) => correct)
      ? variants.flatMap(({ exemptFrom }) => exemptFrom ?? [])
      : [];
    this.#knownErrors = listUncaughtErrors(processes).map(({ id }) => id);
  }

  /** Ends the subtest as incomplete. */
  stop(run?: Run): never {
    throw new SubtestStopped(run);
  }

  async checkStop(): Promise<void> {
    if (this.context.signal.aborted || !(await this.context.shouldContinue())) this.stop();
  }

  async run(script: Script, base = this.plan.base): Promise<ScriptRun> {
    await this.checkStop();
    const result = await runScript(base, script, this.context);
    this.context.onRun?.(result.run);
    const isStopped = this.context.signal.aborted || eventsOf(result.run.trace, 'run-stopped').length > 0;
    if (isStopped) this.stop(result.run);
    return result;
  }

  /**
   * Runs a script once for all subtests of the plan. A script with `follow` needs a `key`, because its steps do not
   * identify it.
   */
  runShared(script: Script, key = JSON.stringify(script.steps)): Promise<ScriptRun> {
    const runs = sharedRuns.get(this.plan) ?? new Map<string, Promise<ScriptRun>>();
    // The subtest that started the run may be stopped on its own.
    const result = runs.get(key)?.catch(() => this.run(script)) ?? this.run(script);
    sharedRuns.set(this.plan, runs.set(key, result));
    return result;
  }

  listViolated({ run, unavoidable }: Pick<ScriptRun, 'run' | 'unavoidable'>): string[] {
    const excluded = this.isConfigured ? [] : [...this.#exempt, ...unavoidable];
    return listAllViolated(run).filter((name) => !excluded.includes(name));
  }

  hasFailed(result: Pick<ScriptRun, 'run' | 'unavoidable'>): boolean {
    if (this.isConfigured) return hasFailed(result.run);
    const { uncaughtErrors = [] } = result.run;
    return this.listViolated(result).length > 0 || uncaughtErrors.some(({ id }) => !this.#knownErrors.includes(id));
  }

  /** Finds the smallest size from `min` that fails, if all larger ones do. `failed` has the size `max`. */
  async minimize(min: number, max: number, failed: ScriptRun, runSize: (size: number) => Promise<ScriptRun>) {
    let smallest = { size: max, result: failed };
    for (let low = min; low < smallest.size;) {
      const size = Math.floor((low + smallest.size) / 2);
      const result = await runSize(size);
      if (this.hasFailed(result)) smallest = { size, result };
      else low = size + 1;
    }
    return smallest;
  }

  /** A pass needs one of the user's invariants. A generated scenario also declares `drained`. */
  pass({ run }: ScriptRun, details: { readonly tested?: LocalText; readonly note?: LocalText } = {}): SubtestOutcome {
    const declared = listInvariants(this.plan.workload.branch);
    const isChecked = run.invariants.some(
      ({ name, verdict }) => verdict !== 'not-exercised' && declared.includes(name),
    );
    if (isChecked || this.isConfigured) return { kind: 'held', ...details };
    return { kind: 'untested', why: texts.nothingChecked };
  }

  async fail(result: ScriptRun, situation: readonly LocalText[], faults = 0): Promise<SubtestOutcome> {
    return { kind: 'failed', failure: await this.#describeFailure(result, situation, faults) };
  }

  /** `control` has failed without the condition. */
  async tolerate(control: ScriptRun, why?: LocalText, situation: readonly LocalText[] = []): Promise<SubtestOutcome> {
    const failure = await this.#describeFailure(control, situation, 0);
    if (this.isConfigured) return { kind: 'failed', failure };
    this.context.onTolerated?.(failure);
    return { kind: 'tolerated', why: why ?? texts.failsAnyway(failure.violated.join(', ')), failure };
  }

  async #describeFailure(result: ScriptRun, situation: readonly LocalText[], faults: number): Promise<SubtestFailure> {
    const violated = this.listViolated(result);
    const taken = joinOperations(result.taken);
    const busy = taken.filter((step) => this.isConfigured || !isIdle(step));
    for (const steps of busy.length < taken.length ? [busy, taken] : [taken]) {
      const { base, example } = await this.#rerun(result, steps);
      if (this.hasFailed(example) && String(this.listViolated(example)) === String(violated))
        return { base, counterexample: { ...example, faults }, violated, situation };
    }
    return this.stop(result.run);
  }

  async #rerun({ script, run }: ScriptRun, steps: readonly TakenStep[]) {
    const { server } = this.context;
    const { derived: base, schedule } = toSchedule(this.plan.base, script, steps);
    const withExpectations = this.isConfigured ? null : await toScenario(base, schedule, server);
    if (withExpectations) return { base, example: withExpectations };
    const violated = listAllViolated(run);
    const text = this.isConfigured
      ? writeScript(base, schedule.steps)
      : scheduleToYaml({ ...base, writesAutoCommit: true }, schedule, { violates: violated });
    const rerun = await runGenerated(loadScript(text).scenario, server, chooseLossRule(base));
    const example: Counterexample = { ...rerun, schedule, violated, faults: 0, text };
    return { base, example };
  }
}

function listAllViolated({ invariants }: Run): string[] {
  return invariants.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
}

/** Whether a worker only looked for work. A module's later `order` depends on such a step. */
function isIdle({ step, events }: TakenStep): boolean {
  if (!('run' in step) || step.request || step.order) return false;
  return !events.some((event) =>
    event.kind === 'operation'
      ? event.error !== null || event.name === 'wait' || fetchedRecords(event).length > 0
      : isProgress(event) || event.kind === 'clock-advanced',
  );
}
