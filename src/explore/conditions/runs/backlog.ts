// Inputs pile up before any poller or consumer runs. A second backlog is longer than the batch of the poller.

import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';
import { explainFailedCopy, findCopyGap } from '../gaps.ts';
import type { Workload } from '../inputs.ts';
import type { ConditionPlan, PlanContext, SubtestOutcome } from '../subtest.ts';
import { findBatchSize } from './batch-size.ts';
import { areCopiesAccepted, type Copier, createConfiguredCopier, listCopiers } from './copies.ts';
import { findRowInputGap, hasOnlyRowInputs, listRowCopiers } from './row-copies.ts';
import { createRunSubtest, type Runner } from './runner.ts';
import type { Script, ScriptRun } from './script.ts';
import { handleOneByOne, listUsefulWaits, listWorkers } from './workers.ts';

const { inputs: shortLength } = limits.backlog;

const texts = {
  noWorker: { en: 'No process consumes or polls.', ru: 'В сценарии нет ни консьюмера, ни поллера.' },
  tested: (count: number) => ({ en: `${count} inputs at once`, ru: `очередь длиной ${count}` }),
  laterInput: { en: 'One more event arrived later.', ru: 'Позже пришло ещё одно событие.' },
  rejected: (fields: string) => ({
    en: `The code ignored or rejected copies of an input with a new ${fields}. If another field must be unique, add a once-per-fact invariant with that field as its "fact". If a stock or a balance runs out, start with a larger one.`,
    ru: `Код пропустил или отклонил копии запроса или записи с новым ${fields}. Если уникальным должно быть ещё одно поле, добавьте инвариант once-per-fact с этим полем в "fact". Если кончается товар или баланс, увеличьте начальный запас.`,
  }),
};

export const describeBacklog = (count: number) => ({
  en: `This run began with a backlog of ${count} events.`,
  ru: `В этом прогоне сначала накопилась очередь (событий: ${count}).`,
});

const findBacklogGap = (workload: Workload) => findRowInputGap(workload) ?? findCopyGap(workload);

export function planBacklog(plan: PlanContext): ConditionPlan {
  const { workload, overrides } = plan;
  const isConfigured = overrides.backlog !== undefined;
  if (!isConfigured && listWorkers(workload.scenario).length === 0)
    return { kind: 'not-applicable', why: texts.noWorker };
  const gap = !isConfigured && !hasOnlyRowInputs(workload) && findBacklogGap(workload);
  if (gap) return gap;
  const details = { tested: null, needs: [], isConfigured };
  const subtests = [
    createRunSubtest(plan, { ...details, id: 'short' }, tryShort),
    createRunSubtest(plan, { ...details, id: 'long', isExtra: true }, tryLong),
  ];
  return { kind: 'subtests', subtests, notes: [] };
}

export async function listBacklogCopiers(runner: Runner): Promise<Copier[]> {
  const { plan } = runner;
  const { backlog } = plan.overrides;
  if (backlog) return [createConfiguredCopier(plan, backlog)];
  return hasOnlyRowInputs(plan.workload) ? listRowCopiers(runner) : listCopiers(plan.workload);
}

/** One kind of input that can pile up is enough. Another may be a cancellation, or invalid on purpose. */
async function tryShort(runner: Runner): Promise<SubtestOutcome> {
  const outcomes: SubtestOutcome[] = [];
  for (const copier of await listBacklogCopiers(runner)) {
    const outcome = await tryBacklog(runner, copier, shortLength);
    if (outcome.kind === 'failed') return outcome;
    outcomes.push(outcome);
  }
  return (
    outcomes.find(({ kind }) => kind === 'held') ??
    outcomes[0] ??
    assertDefined(findBacklogGap(runner.plan.workload), 'gap')
  );
}

async function tryLong(runner: Runner): Promise<SubtestOutcome> {
  const backlog = await findWorkingBacklog(runner);
  const batch = backlog ? await findBatchSize(runner, backlog.copier, backlog.result.run) : 0;
  return backlog && batch >= shortLength ? tryBacklog(runner, backlog.copier, batch + 1) : { kind: 'held' };
}

/** The first of `copiers` whose inputs the code accepts, and handles correctly. */
export async function findWorkingBacklog(
  runner: Runner,
  length: number = shortLength,
  copiers?: readonly Copier[],
): Promise<{ readonly copier: Copier; readonly result: ScriptRun } | null> {
  for (const copier of copiers ?? (await listBacklogCopiers(runner))) {
    const result = await runner.runShared(copier.toScript(length));
    if (!runner.hasFailed(result) && (await isAccepted(runner, copier, result, length))) return { copier, result };
  }
  return null;
}

async function isAccepted(runner: Runner, copier: Copier, { run }: ScriptRun, length: number): Promise<boolean> {
  if (!copier.newFields) return true;
  const plain = await runner.runShared(copier.toScript(0));
  return areCopiesAccepted(runner.plan.workload, plain.run, run, length - copier.ownCount);
}

export async function tryBacklog(runner: Runner, copier: Copier, length: number): Promise<SubtestOutcome> {
  const { workload } = runner.plan;
  const { newFields } = copier;
  const result = await runner.runShared(copier.toScript(length));
  const held = runner.pass(result, { tested: texts.tested(length) });
  if (!newFields) return runner.hasFailed(result) ? runner.fail(result, [describeBacklog(length)]) : held;
  if (runner.hasFailed(result)) return (await examineFailure(runner, copier, length, result, false)) ?? held;
  if (!(await isAccepted(runner, copier, result, length)))
    return { kind: 'untested', why: texts.rejected(newFields.join(', ') || 'id') };
  if (!workload.scenario.processes.some(({ consumer }) => consumer)) return held;
  const continued = await runner.run(withLaterInput(workload, copier, length));
  return (runner.hasFailed(continued) && (await examineFailure(runner, copier, length, continued, true))) || held;
}

/** The final restart redelivers the records that a consumer has dropped, unless it commits the offset of a later one. */
function withLaterInput({ scenario }: Workload, copier: Copier, length: number): Script {
  const script = copier.toScript(Math.max(length, copier.ownCount) + 1);
  const work = listWorkers(scenario).map(({ name }): ScheduledStep => ({ run: name, until: 'idle' }));
  return { ...script, steps: [...script.steps.toSpliced(-1, 0, ...work), ...work] };
}

/** Shortens a failed backlog of invented inputs, and finds out what caused the failure. Returns null if it is none. */
async function examineFailure(
  runner: Runner,
  copier: Copier,
  length: number,
  result: ScriptRun,
  hasLaterInput: boolean,
): Promise<SubtestOutcome | null> {
  const { workload } = runner.plan;
  const plain = await runner.runShared(copier.toScript(0));
  if (runner.hasFailed(plain)) return runner.tolerate(plain);
  if (await isOnlySlow(runner, result, length)) return null;
  const runLength = (size: number) =>
    runner.run(hasLaterInput ? withLaterInput(workload, copier, size) : copier.toScript(size));
  // A long backlog is expensive, and is usually just long enough.
  const isShortest = length > shortLength && !runner.hasFailed(await runLength(length - 1));
  const shortest = await runner.minimize(isShortest ? length : copier.ownCount + 1, length, result, runLength);
  const situation = [describeBacklog(shortest.size), ...(hasLaterInput ? [texts.laterInput] : [])];
  const { steps, setup } = copier.toScript(Math.max(shortest.size, copier.ownCount) + (hasLaterInput ? 1 : 0));
  const oneByOne = handleOneByOne(workload, steps, listUsefulWaits(plain.run));
  const control = await runner.run({ ...oneByOne, setup: { writers: setup?.writers ?? [] } });
  if (!runner.hasFailed(control)) return runner.fail(shortest.result, situation);
  const why = explainFailedCopy(copier.newFields ?? [], runner.listViolated(control));
  return runner.tolerate(shortest.result, why, situation);
}

/** The recovery time was chosen for the scenario's own inputs. A rate-limited worker needs it once for each copy. */
async function isOnlySlow(runner: Runner, { script }: ScriptRun, length: number): Promise<boolean> {
  const { base } = runner.plan;
  if (!base.recovery) return false;
  const milliseconds = Math.min(base.recovery.milliseconds * length, limits.backlog.recoveryMilliseconds);
  return !runner.hasFailed(await runner.run(script, { ...base, recovery: { ...base.recovery, milliseconds } }));
}
