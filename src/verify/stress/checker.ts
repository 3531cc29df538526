import type { Baseline } from '../baseline/baseline.ts';
import { batchingQuestions } from '../compare/batching.ts';
import type { Difference } from '../compare/difference.ts';
import { batchedShare } from '../kinds/long-backlog/driver.ts';
import { inputValues } from '../model/inputs.ts';
import type { State } from '../model/state.ts';
import { StressUndecided } from '../model/stress.ts';
import { hasMoreDeadLetters } from '../run/dead-letters.ts';
import type { ControlResult, StressControls } from './control.ts';
import { findStableDifferences } from './evidence.ts';
import { type StressInput, shareOrderingKey } from './input-source.ts';
import type { ObservedCommits } from './observed-order.ts';
import { closestOrder, listAllOrders, listExtremeOrders } from './orders.ts';

export type StressVerdict =
  | { readonly kind: 'same' }
  /** No order of the inputs can explain the differences. */
  | { readonly kind: 'differs'; readonly differences: readonly Difference[] }
  /** The control runs agree, but the order in which the service worked is unknown. Fewer inputs may decide it. */
  | { readonly kind: 'suspect'; readonly differences: readonly Difference[] }
  /** The state differs only in values that also differ between the control runs. */
  | { readonly kind: 'order-dependent' };

/** The observed order is tried for this many of the differing tables. */
const maxOrderedTables = 2;

/**
 * Compares a stress run's state with control runs of the inputs that took effect.
 * @throws StressUndecided
 */
export async function checkStressState(
  baseline: Baseline,
  controls: Pick<StressControls, 'run'>,
  { state, applied, commits }: { state: State; applied: readonly StressInput[]; commits: ObservedCommits },
): Promise<StressVerdict> {
  const { checker } = baseline;
  const matchesControl = (control: ControlResult) => checker.compare(control.state, state).length === 0;
  const sentOrderControl = await controls.run(applied);
  const differences = checker.compare(sentOrderControl.state, state);
  if (differences.length === 0) return { kind: 'same' };
  if (hasMoreDeadLetters(checker, sentOrderControl.state, state)) throw new StressUndecided('stress-parked');

  const tables = [...new Set(differences.flatMap(({ sink }) => (sink.kind === 'table' ? sink.name : [])))];
  const orderedTables = tables.slice(0, maxOrderedTables);
  const observedOrders = [
    commits.order(applied, 'first'),
    commits.order(applied, 'last'),
    ...orderedTables.map((table) => commits.order(applied, 'last', table)),
  ].map((order) => closestOrder(order, applied, shareOrderingKey));
  const allOrders = listAllOrders(applied);
  const orders = allOrders ?? [...observedOrders, ...listExtremeOrders(applied)];
  const otherControls = await Promise.all(orders.map((order) => controls.run(order)));
  if (otherControls.some(matchesControl)) return { kind: 'same' };
  if (mayBeBatched(baseline, differences, { applied, commits, control: sentOrderControl }))
    throw new StressUndecided('stress-batching');

  const stableDifferences = findStableDifferences(
    checker,
    [sentOrderControl, ...otherControls].map((control) => control.state),
    state,
  );
  if (allOrders)
    return { kind: 'differs', differences: stableDifferences.length > 0 ? stableDifferences : differences };
  if (stableDifferences.length === 0) return { kind: 'order-dependent' };
  const isOrderKnown = ({ sink }: Difference) =>
    sink.kind === 'table'
      ? orderedTables.includes(sink.name) && commits.showsOrderOf(sink.name)
      : commits.showsOrderOf(null);
  return { kind: stableDifferences.some(isOrderKnown) ? 'differs' : 'suspect', differences: stableDifferences };
}

function mayBeBatched(
  { resources: { service } }: Baseline,
  differences: readonly Difference[],
  { applied, commits, control }: { applied: readonly StressInput[]; commits: ObservedCommits; control: ControlResult },
): boolean {
  const countInControl = (table: string) =>
    control.sideEffects.filter(({ rows }) => rows.some((row) => row.table === table)).length;
  const tables = differences.map(({ sink }) => sink.name);
  const rarelyWritten = new Set(
    tables.filter((table) => commits.countCommits(table) < batchedShare * countInControl(table)),
  );
  const values = [...new Set(applied.flatMap(({ content }) => inputValues(content)))];
  const questions = batchingQuestions(differences, { values, inputs: applied.length, rarelyWritten });
  return questions?.every(({ entry }) => !service.compare.includes(entry)) ?? false;
}
