// At-least-once delivery lets Kafka return any record that a group has already read. A replay returns all of them, as
// an offset reset does, so it catches a consumer that forgets events too early, whatever makes it forget.

import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import { explainFailedCopy } from '../gaps.ts';
import { toSteps } from '../inputs.ts';
import type { ConditionPlan, PlanContext, SubtestOutcome } from '../subtest.ts';
import { describeBacklog, findWorkingBacklog, tryBacklog } from './backlog.ts';
import { type Copier, createConfiguredCopier, listCopiers } from './copies.ts';
import { listDeliveries, measureReplayAge, type ReplayOptions, ReplayScript } from './replay-script.ts';
import { createRunSubtest, type Runner } from './runner.ts';
import type { ScriptRun } from './script.ts';
import { listUsefulWaits, listWaits } from './workers.ts';

const texts = {
  noConsumer: { en: 'No process consumes a topic.', ru: 'Ни один процесс не читает топик.' },
  noRecord: {
    en: 'No record reached a consumer. Add a step with "request" or "produce".',
    ru: 'До консьюмеров не дошло ни одной записи. Добавьте шаг с "request" или "produce".',
  },
  tested: { en: 'all records again, at once and a day later', ru: 'все записи заново, сразу и через сутки' },
  noNewInput: {
    en: 'No new event arrived before the replay, because no copy of an input was accepted.',
    ru: 'Перед повторной доставкой не было нового события: не удалось сделать копию, которую примет код.',
  },
};

function describeReplay({ times, hasNewInput }: ReplayOptions): LocalText {
  const { en, ru } = hasNewInput ? { en: ', after a new event', ru: ', после нового события' } : { en: '', ru: '' };
  if (times === 'at-once')
    return {
      en: 'Right after the first delivery, the offsets were reset, so Kafka delivered all records again.',
      ru: 'Сразу после первой доставки offset группы сбросили, и Kafka заново доставила все записи.',
    };
  if (times === 'day-later')
    return {
      en: `A day later${en}, the offsets were reset, so Kafka delivered all records again.`,
      ru: `Через сутки${ru && `${ru},`} offset группы сбросили, и Kafka заново доставила все записи.`,
    };
  return {
    en: `The offsets were reset twice, so Kafka delivered all records again: at once, and a day later${en}.`,
    ru: `Offset группы сбрасывали дважды, и Kafka заново доставляла все записи: сразу и через сутки${ru}.`,
  };
}

export function planReplay(plan: PlanContext): ConditionPlan {
  const { workload, overrides, conditions } = plan;
  if (!workload.scenario.processes.some(({ consumer }) => consumer))
    return { kind: 'not-applicable', why: texts.noConsumer };
  const isConfigured = overrides.replay !== undefined;
  const ofInputs = createRunSubtest(
    plan,
    { id: 'inputs', tested: texts.tested, needs: ['faults'], isConfigured },
    replayInputs,
  );
  const ofBacklog = createRunSubtest(
    plan,
    {
      id: 'backlog',
      tested: null,
      needs: ['faults', 'backlog'],
      isExtra: true,
      isConfigured: overrides.backlog !== undefined,
    },
    replayBacklog,
  );
  return { kind: 'subtests', subtests: conditions.includes('backlog') ? [ofInputs, ofBacklog] : [ofInputs], notes: [] };
}

/** A plain run of the scenario's inputs shows how long the code needs to deliver them. */
function runInputs(runner: Runner): Promise<ScriptRun> {
  const { workload, overrides } = runner.plan;
  if (!overrides.replay) return runner.runShared({ steps: toSteps(workload, workload.inputs) });
  const steps = workload.branch.steps.flatMap((step, index) =>
    step.action === 'produce' || (step.action === 'run' && step.request) ? { step: index } : [],
  );
  return runner.runShared({ steps });
}

async function replayInputs(runner: Runner): Promise<SubtestOutcome> {
  const { plan } = runner;
  const { workload, overrides } = plan;
  const plain = await runInputs(runner);
  if (runner.hasFailed(plain)) return runner.tolerate(plain);
  if (overrides.replay)
    return tryReplay(runner, plain, createConfiguredCopier(plan, overrides.replay), plain.script.steps.length);
  if (listDeliveries(plain.run.trace).length === 0) return { kind: 'untested', why: texts.noRecord };
  const { length } = workload.inputs;
  const copiers = listCopiers(workload);
  const working = await findWorkingBacklog(runner, length + 1, copiers);
  const outcome = await tryReplay(runner, plain, working?.copier ?? copiers[0], length);
  return outcome.kind === 'held' && !working ? { ...outcome, note: texts.noNewInput } : outcome;
}

/** The condition `backlog` reports it if there is no backlog to replay. */
async function replayBacklog(runner: Runner): Promise<SubtestOutcome> {
  const short = await findWorkingBacklog(runner);
  if (!short) return { kind: 'held' };
  const { copier } = short;
  const { scenario } = runner.plan.workload;
  let length = Math.max(copier.ownCount, chooseBacklogLength(scenario, runner.isConfigured));
  if (runner.hasFailed(await runner.runShared(copier.toScript(length)))) return tryBacklog(runner, copier, length);
  const runLength = async (size: number) => {
    const script = await createScript(runner, await runner.runShared(copier.toScript(size)), copier, size);
    return runReplay(runner, script, { times: 'both', hasNewInput: true });
  };
  if (!runner.isConfigured) {
    const result = await runLength(length);
    if (!runner.hasFailed(result)) return { kind: 'held' };
    const isCheap = length <= limits.backlog.inputs;
    if (isCheap) length = (await runner.minimize(copier.ownCount + 1, length, result, runLength)).size;
  }
  return tryReplay(runner, await runner.runShared(copier.toScript(length)), copier, length, [describeBacklog(length)]);
}

/** The new input is the copy that follows the `length` inputs of `plain`. */
async function createScript(runner: Runner, plain: ScriptRun, copier: Copier | undefined, length: number) {
  const findWaits = runner.isConfigured ? listWaits : listUsefulWaits;
  const steps = copier ? [assertDefined(copier.toScript(length + 1).steps.at(-1), 'copy')] : [];
  const newInput = { steps, waits: findWaits((await runInputs(runner)).run) };
  return new ReplayScript(runner.plan.workload.scenario, plain, findWaits(plain.run), newInput);
}

/** A failing run has only one replay if that is enough, and an invented input only if it needs one. */
async function tryReplay(
  runner: Runner,
  plain: ScriptRun,
  copier: Copier | undefined,
  length: number,
  situation: readonly LocalText[] = [],
): Promise<SubtestOutcome> {
  const script = await createScript(runner, plain, copier, length);
  const whole = await runReplay(runner, script, { times: 'both', hasNewInput: copier !== undefined });
  if (!runner.hasFailed(whole)) return runner.pass(whole);
  const listLate = (hasNewInput: boolean) => (['day-later', 'both'] as const).map((times) => ({ times, hasNewInput }));
  const candidates: ReplayOptions[] = [
    { times: 'at-once', hasNewInput: false },
    ...(runner.isConfigured ? [] : listLate(false)),
    ...(copier ? listLate(true) : []),
  ];
  for (const options of candidates) {
    const result = options === candidates.at(-1) ? whole : await runReplay(runner, script, options);
    if (!runner.hasFailed(result)) continue;
    const needsControl = !runner.isConfigured && options.times !== 'at-once';
    const control = needsControl && (await runner.run(script.write({ ...options, times: 'never' })));
    if (!control || !runner.hasFailed(control)) return runner.fail(result, [...situation, describeReplay(options)]);
    if (!options.hasNewInput || !copier?.newFields) return runner.tolerate(control);
    return runner.tolerate(control, explainFailedCopy(copier.newFields, runner.listViolated(control)));
  }
  return { kind: 'incomplete' };
}

/** A module's timers move the clock within a step. If that made a failed replay too late, it starts that much earlier. */
async function runReplay(runner: Runner, script: ReplayScript, options: ReplayOptions): Promise<ScriptRun> {
  for (let milliseconds: number = limits.replayMilliseconds; milliseconds > 0;) {
    const result = await runner.run(script.write(options, milliseconds));
    const excess = measureReplayAge(result) - limits.replayMilliseconds;
    if (excess <= 0 || !runner.hasFailed(result)) return result;
    milliseconds -= Math.max(excess, limits.replayMilliseconds - milliseconds);
  }
  return runner.stop();
}

/**
 * A consumer with room for only N events has N in its code or in a function. It may forget one long before it is full, as
 * a hash table does. A number that means something else only makes the run longer, so without `takesAnyNumber`, it counts
 * only if the SQL deletes rows or computes a remainder, and the backlog can exceed it.
 */
export function chooseBacklogLength({ processes, databases }: Scenario, takesAnyNumber = true): number {
  const consumers = processes.filter(({ consumer }) => consumer);
  const schemas = databases.flatMap(({ name, schema }) =>
    schema.kind === 'custom' && consumers.some(({ database }) => database === name) ? schema.sql : [],
  );
  const functions = schemas.flatMap(tokenize).filter(({ kind }) => kind === 'dollar-string');
  const sources = [
    ...consumers.map(({ programOptions, module }) => programOptions.code ?? [...(module?.statements ?? [])].join('\n')),
    ...functions.map(({ value }) => value),
  ];
  const tokens = sources.flatMap(tokenize);
  const numbers = tokens.flatMap(({ text }) => (/^\d+$/.test(text) ? Number(text) : []));
  const { inputs, batchRows } = limits.backlog;
  const mayForget = tokens.some(({ text }) => ['delete', 'truncate', 'mod', '%'].includes(text.toLowerCase()));
  const capacities = numbers.filter((number) => takesAnyNumber || (mayForget && number <= batchRows));
  return Math.max(inputs, ...capacities.map((number) => (number <= batchRows ? number + 1 : batchRows)));
}
