// After one failed operation, a service's Kafka client may have moved past a record that was never handled. The final
// restart of a search redelivers that record. In production, the commit for the next record comes first, and loses it.

import { limits } from '../../../common/base/limits.js';
import { isEntryConsumer } from '../../../common/model/program-module.js';
import { createFault } from '../../free-run/move.js';
import type { PlanContext, Subtest, SubtestOutcome } from '../subtest.js';
import { createRunSubtest, type Runner } from './runner.js';
import { listFirstOperations, Traffic } from './traffic.js';

const situation = {
  en: 'One operation failed, and another input arrived afterwards.',
  ru: 'Одна операция завершилась ошибкой, а потом пришёл ещё один запрос или запись.',
};

/** Empty unless an entry consumes records. */
export function planSingleErrors(plan: PlanContext): Subtest[] {
  if (!plan.workload.scenario.processes.some(isEntryConsumer)) return [];
  return [createRunSubtest(plan, { id: 'errors', tested: null, needs: ['faults'], isExtra: true }, trySingleErrors)];
}

async function trySingleErrors(runner: Runner): Promise<SubtestOutcome> {
  const { workload } = runner.plan;
  const traffic = await Traffic.plan(runner);
  const baseline = await traffic.runBaseline(runner);
  if (runner.hasFailed(baseline)) return runner.tolerate(baseline);
  const consumers = workload.scenario.processes.filter(isEntryConsumer).map(({ name }) => name);
  const writes = [...listFirstOperations(workload, baseline)].filter(
    ([, { actor, name }]) => consumers.includes(actor) && (name === 'sql' || name === 'produce'),
  );
  for (const [index, { name }] of writes.slice(0, limits.outage.operations)) {
    const interruption = traffic.interruptAt(baseline, index + 1);
    const { before, laterInputs } = interruption;
    if (laterInputs.length === 0) continue;
    const fault = createFault('error', name, { form: name === 'produce' ? 'lasting' : undefined });
    const script = traffic.toScript(before, function* (world) {
      yield* before.slice(0, -1);
      world.chooseFault = () => fault;
      yield* before.slice(-1);
      world.chooseFault = null;
      yield* traffic.resume(world, interruption);
    });
    const result = await runner.run(script);
    if (runner.hasFailed(result)) return runner.fail(result, [situation], 1);
  }
  return runner.pass(baseline);
}
