// A run without faults shows what the code writes to, and in which steps. An outage begins before each such step.

import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { sum } from '../../../common/base/sum.ts';
import { scenarioStart } from '../../../common/base/time.ts';
import { declaredName } from '../../../common/model/instance-name.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { OutageTarget } from '../../../simulator/scenario/challenge.ts';
import { findFirstInput } from '../../../simulator/scenario/first-input.ts';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';
import type { OperationDone, TraceEvent } from '../../../simulator/trace/event.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import { toStep, toSteps, type Workload } from '../inputs.ts';
import { describeLaterInput, inventLaterInput, planLaterInputs } from '../later-input.ts';
import type { ConditionPlan, PlanContext, SubtestOutcome } from '../subtest.ts';
import { listRejected, type Outage, writeOutageScript } from './outage-script.ts';
import { planRestarts } from './restarts.ts';
import { createRunSubtest, type Runner } from './runner.ts';
import { type ScriptRun, toAdvance } from './script.ts';
import { handleOneByOne } from './workers.ts';
import { listWrites, nameTarget, type Write, type WriteTarget } from './writes.ts';

const { attempts: maxAttempts, milliseconds: outageMilliseconds } = limits.outage;
const evenWaits: readonly number[] = Array(maxAttempts).fill(outageMilliseconds / maxAttempts);

const texts = {
  noWrites: {
    en: 'The code writes to no table, topic or external system.',
    ru: 'Код не пишет ни в таблицы, ни в топики, ни во внешние системы.',
  },
  tested: (names: string) => ({ en: `an hour without ${names}`, ru: `час без ${names}` }),
  testedFallbacks: (names: string) => ({ en: `also without ${names}`, ru: `в том числе без ${names}` }),
  fallbacksFailed: (names: string) => ({
    en: `The code then tried to write to ${names}, which failed too.`,
    ru: `После этого код пытался писать в ${names}, но тоже получал ошибку.`,
  }),
  notReached: (names: string) => ({
    en: `The code did not write to ${names} during the outage.`,
    ru: `Пока длился отказ, код не писал в ${names}.`,
  }),
};

export function planOutages(plan: PlanContext): ConditionPlan {
  const subtests = plan.overrides.outages?.map((target) => {
    const id = nameTarget(target);
    const details = { id, tested: texts.tested(id), needs: [], isConfigured: true };
    return createRunSubtest(plan, details, (runner) => tryConfigured(runner, target));
  }) ?? [
    createRunSubtest(plan, { id: 'writes', tested: null, needs: ['faults'] }, tryEveryWrite),
    createRunSubtest(
      plan,
      { id: 'fallbacks', tested: null, needs: ['faults'], isExtra: true, isOptional: true },
      tryFallbacks,
    ),
    ...(plan.overrides.isChallenge ? [] : planRestarts(plan)),
  ];
  const laterInputs = plan.overrides.isLenient ? [] : planLaterInputs(plan);
  // A single fault makes a shorter counterexample than an outage.
  return { kind: 'subtests', subtests: [...laterInputs, ...subtests], notes: [] };
}

async function tryConfigured(runner: Runner, target: OutageTarget): Promise<SubtestOutcome> {
  const { base, workload } = runner.plan;
  const input = assertDefined(findFirstInput(base.scenario), 'input');
  const steps = ['request' in input ? { run: input.actor, request: input.request } : { step: input.step }];
  const isSentBefore = 'topic' in target && !('request' in input);
  const outage: Outage = {
    target,
    before: isSentBefore ? steps : [],
    startsAfter: 0,
    during: isSentBefore ? [] : steps,
    after: [],
    waits: evenWaits,
    countAttempts: (events) => listRejected(events).length,
  };
  const result = await runner.run(writeOutageScript(workload, outage));
  return runner.hasFailed(result) ? runner.fail(result, [describeOutage(outage, result)], 1) : runner.pass(result);
}

function runBaseline(runner: Runner): Promise<ScriptRun> {
  const { workload } = runner.plan;
  return runner.runShared(handleOneByOne(workload, toSteps(workload, workload.inputs)), 'outage baseline');
}

function runOutage(runner: Runner, outage: Outage): Promise<ScriptRun> {
  return runner.runShared(writeOutageScript(runner.plan.workload, outage), JSON.stringify(outage));
}

async function tryEveryWrite(runner: Runner): Promise<SubtestOutcome> {
  const { workload } = runner.plan;
  const baseline = await runBaseline(runner);
  if (runner.hasFailed(baseline)) return runner.tolerate(baseline);
  const outages = listOutages(workload, baseline);
  if (outages.length === 0) return { kind: 'not-applicable', why: texts.noWrites };
  const reached = new Set<string>();
  for (const outage of outages) {
    const result = await runOutage(runner, outage);
    if (listRejected(result.run.trace).length === 0) continue;
    if (runner.hasFailed(result)) return reportShortest(runner, outage, result);
    const continued = await tryLaterInput(runner, outage, result);
    if (continued) return continued;
    reached.add(nameTarget(outage.target));
  }
  const missed = new Set(outages.map(({ target }) => nameTarget(target)).filter((name) => !reached.has(name)));
  if (missed.size > 0) return { kind: 'untested', why: texts.notReached([...missed].join(', ')) };
  return runner.pass(baseline, { tested: texts.tested([...reached].join(', ')) });
}

/** If only the final restart has repaired the outage, another input may arrive before it. Returns null if that does no harm. */
async function tryLaterInput(runner: Runner, outage: Outage, { run }: ScriptRun): Promise<SubtestOutcome | null> {
  const { workload, overrides } = runner.plan;
  const { inputs } = workload;
  const input = inputs.at(-1);
  if (overrides.isLenient || !input || outage.after.length > 0 || !worksAfterRestart(run.trace)) return null;
  const copy = await inventLaterInput(runner, { input, inputs });
  if (!copy) return null;
  const continued = { ...outage, after: [toStep(copy)] };
  const result = await runOutage(runner, continued);
  if (!runner.hasFailed(result)) return null;
  const control = await runner.run(handleOneByOne(workload, toSteps(workload, [...inputs, copy])));
  return runner.hasFailed(control) ? null : reportShortest(runner, continued, result, [describeLaterInput]);
}

function worksAfterRestart(trace: readonly TraceEvent[]): boolean {
  const drain = trace.slice(trace.findIndex(({ kind }) => kind === 'drain-began'));
  const restartIndex = drain.findIndex((event) => event.kind === 'process' && event.state === 'started');
  return restartIndex >= 0 && listWrites(drain.slice(restartIndex)).length > 0;
}

/** Repeats each outage that the code survived by writing somewhere else, while that target fails too. */
async function tryFallbacks(runner: Runner): Promise<SubtestOutcome> {
  const baseline = await runBaseline(runner);
  if (runner.hasFailed(baseline)) return runner.tolerate(baseline);
  const usualWrites = listWrites(baseline.run.trace);
  const pending = listOutages(runner.plan.workload, baseline).map((outage) => ({ outage, known: usualWrites }));
  if (pending.length === 0) return { kind: 'not-applicable', why: texts.noWrites };
  const reached = new Set<string>();
  // The list grows, because a fallback may have one of its own.
  for (const { outage, known } of pending) {
    const survived = await runOutage(runner, outage);
    if (runner.hasFailed(survived)) continue;
    const writes = listWrites(survived.run.trace);
    const rejectedBefore = new Set(listRejected(survived.run.trace).map(identifyWrite));
    for (const fallback of listFallbacks(runner.plan.workload, outage, writes, known)) {
      const wider = { ...outage, fallbacks: [...(outage.fallbacks ?? []), fallback] };
      const result = await runOutage(runner, wider);
      if (listRejected(result.run.trace).every((write) => rejectedBefore.has(identifyWrite(write)))) continue;
      if (runner.hasFailed(result)) return reportShortest(runner, wider, result);
      reached.add(nameTarget(fallback));
      pending.push({ outage: wider, known: [...known, ...writes] });
    }
  }
  return runner.pass(baseline, reached.size > 0 ? { tested: texts.testedFallbacks([...reached].join(', ')) } : {});
}

/** The targets that work during the outage, and that a process writes to in `writes` but not in `known`. */
function listFallbacks(
  { scenario }: Workload,
  { target: failing, fallbacks = [] }: Outage,
  writes: readonly Write[],
  known: readonly Write[],
): WriteTarget[] {
  // Another instance may take over the usual work.
  const programs = new Map(scenario.processes.map((spec) => [spec.name, declaredName(spec)]));
  const toKey = ({ target, actor }: Write) => JSON.stringify([target, programs.get(actor)]);
  const knownKeys = new Set(known.map(toKey));
  const newWrites = writes.filter((write) => programs.has(write.actor) && !knownKeys.has(toKey(write)));
  const targets = new Map(newWrites.map(({ target }) => [JSON.stringify(target), target]));
  for (const target of [failing, ...fallbacks]) targets.delete(JSON.stringify(target));
  return [...targets.values()];
}

/** One outage for each target, process and path through its code. */
function listOutages({ scenario }: Workload, { taken, run: { trace } }: ScriptRun): Outage[] {
  const steps = taken.map(({ step }) => step);
  const isInput = (step: ScheduledStep) => !('run' in step) || step.request !== undefined;
  const pathsByWriter = new Map<string, Set<string>>();
  const isNew = ({ target, actor }: Write, path: string, maxPaths: number) => {
    const key = JSON.stringify([target, actor]);
    const paths = pathsByWriter.get(key) ?? new Set();
    if (paths.has(path) || paths.size >= maxPaths) return false;
    pathsByWriter.set(key, paths.add(path));
    return scenario.processes.some(({ name }) => name === actor);
  };
  const toOutage = ({ target }: Write, index: number, startedAt: number, delay = 0): Outage => ({
    target,
    before: [...steps.slice(0, index), ...(delay > 0 ? [toAdvance(delay)] : [])],
    startsAfter: startedAt + delay - scenarioStart,
    during: steps.slice(index, index + 1).filter(isInput),
    after: steps.slice(index + 1).filter(isInput),
    waits: evenWaits,
    countAttempts: countRepeats,
  });
  const inSteps = taken.flatMap(({ step, events, startedAt }, index) => {
    const path = [...new Set(eventsOf(events, 'operation').map(({ name, codeLine }) => codeLine ?? name))].join();
    const writes = 'run' in step ? listWrites(events) : [];
    return writes.flatMap((write) =>
      isNew(write, path, limits.outage.paths) ? toOutage(write, index, startedAt) : [],
    );
  });
  // Work that waits for the clock happens only after the last step.
  const drainIndex = trace.findIndex(({ kind }) => kind === 'drain-began');
  const drainedAt = eventsOf(trace.slice(0, drainIndex), 'clock-advanced').at(-1)?.clock ?? scenarioStart;
  const inDrain = listWrites(trace.slice(drainIndex))
    .filter((write) => isNew(write, 'drain', Number.POSITIVE_INFINITY))
    .map((write) => toOutage(write, steps.length, drainedAt, (write.clock ?? drainedAt) - drainedAt));
  return [...inSteps, ...inDrain];
}

function identifyWrite({ subject, sql }: OperationDone): string {
  return JSON.stringify([subject, sql]);
}

/** The attempts at the write that failed most often. Each row of a batch has its own. */
function countRepeats(events: readonly TraceEvent[]): number {
  const counts = new Map<string, number>();
  for (const key of listRejected(events).map(identifyWrite)) counts.set(key, (counts.get(key) ?? 0) + 1);
  return Math.max(0, ...counts.values());
}

/** Drops the later inputs, and then the time or the attempts, whichever does not matter. */
async function reportShortest(
  runner: Runner,
  whole: Outage,
  failed: ScriptRun,
  details: readonly LocalText[] = [],
): Promise<SubtestOutcome> {
  let outage = whole;
  let result = failed;
  const runWith = (changes: Partial<Outage>) =>
    runner.run(writeOutageScript(runner.plan.workload, { ...outage, ...changes }));
  const adopt = async (changes: Partial<Outage>) => {
    const shorter = await runWith(changes);
    if (!runner.hasFailed(shorter) || listRejected(shorter.run.trace).length === 0) return false;
    outage = { ...outage, ...changes };
    result = shorter;
    return true;
  };
  const needsLaterInputs = async () =>
    runner.hasFailed(await runner.run({ steps: [...whole.before, ...whole.during] }));
  if (whole.after.length > 0 && !(await needsLaterInputs())) await adopt({ after: [] });
  if (!(await adopt({ waits: evenWaits.map(() => 0) }))) await adopt({ waits: [outageMilliseconds, 0] });
  const { waits } = outage;
  const shortest = await runner.minimize(1, waits.length, result, (size) => runWith({ waits: waits.slice(0, size) }));
  const situation = describeOutage({ ...outage, waits: waits.slice(0, shortest.size) }, shortest.result);
  const fallbacks = whole.fallbacks ? [texts.fallbacksFailed(whole.fallbacks.map(nameTarget).join(', '))] : [];
  return runner.fail(shortest.result, [situation, ...fallbacks, ...details], 1);
}

function describeOutage({ target, fallbacks, waits }: Outage, { run }: ScriptRun): LocalText {
  const milliseconds = sum(waits);
  const { en, ru } = describeLength(milliseconds);
  const count = listRejected(run.trace).length;
  const showsCount = !fallbacks && (!('table' in target) || milliseconds < outageMilliseconds);
  const end = showsCount ? { en: ` (attempts: ${count}).`, ru: ` (попыток: ${count}).` } : { en: '.', ru: '.' };
  if ('topic' in target)
    return {
      en: `Kafka rejected every send to ${target.topic} ${en}${end.en}`,
      ru: `${ru} Kafka отклоняла отправку в ${target.topic}${end.ru}`,
    };
  if ('effect' in target)
    return {
      en: `Every call to ${target.effect} failed ${en}${end.en}`,
      ru: `${ru} любой вызов ${target.effect} завершался ошибкой${end.ru}`,
    };
  return {
    en: `Every write to ${target.table} failed ${en}${end.en}`,
    ru: `${ru} любая запись в ${target.table} завершалась ошибкой${end.ru}`,
  };
}

function describeLength(milliseconds: number): LocalText {
  if (milliseconds === outageMilliseconds) return { en: 'for an hour', ru: 'Целый час' };
  if (milliseconds === 0) return { en: 'for a while', ru: 'Некоторое время' };
  const minutes = milliseconds / 60_000;
  return { en: `for ${minutes} minutes`, ru: `В течение ${minutes} мин` };
}
