// After a rate limit or a timeout, a correct service may leave out a call that matters little, or wait to learn its outcome.

import type { Difference } from '../compare/difference.ts';
import { rowEntry } from '../compare/entries.ts';
import type { StateChecker } from '../compare/state-checker.ts';
import type { PolicyWarning } from '../model/policy.ts';
import { firstFaultPoint } from '../model/schedule.ts';
import { externalTarget } from '../model/side-effect.ts';
import type { State } from '../model/state.ts';
import type { ToleranceContext } from './schedule-driver.ts';

export function tolerateAbandonedCall({ candidate, schedule, baseline }: ToleranceContext): PolicyWarning | null {
  const { diagnosis, differences } = candidate.finding;
  const change = firstFaultPoint(schedule)?.change;
  const hasCopy = differences.some((difference) => difference.kind === 'extra' && difference.isCopy);
  if (!change || hasCopy || !['lost', 'half-done', 'different'].includes(diagnosis.name)) return null;
  const lacksOnlyCall =
    differences.length === 1 &&
    differences.every(
      ({ kind, sink }) => kind === 'missing' && sink.kind === 'stub' && sink.name === externalTarget(change),
    );
  if (lacksOnlyCall) return { name: 'gives-up', isPending: false, differences };
  const pending = differences.filter((difference) => staysPending(difference, candidate.state, baseline.checker));
  if (pending.length === 0) return null;
  return { name: 'gives-up', isPending: true, differences: [...new Set([...pending, ...differences])] };
}

/** Whether a row has a status that the baseline only passes through, or whose name says that it waits. */
function staysPending(difference: Difference, state: State, { roles }: StateChecker): boolean {
  const table = state.tables.find(({ name }) => name === difference.sink.name);
  if (difference.kind !== 'changed' || difference.sink.kind !== 'table' || !table) return false;
  const isUnfinished = (field: string, text: string | null) =>
    table.rows.some((row) => {
      const entry = rowEntry(table, row);
      const leaf = entry.leaves.find(({ path }) => path === field);
      return leaf?.text === text && leaf.type !== 'number' && roles.isUnfinished(entry, leaf);
    });
  const isOutcome = ({ found, expected }: (typeof difference.fields)[number]) =>
    [found, expected].every((text) => text !== null && /^[\p{L}_ -]+$/u.test(text));
  // Beside a final status such as "declined", an empty `paid_at` does not wait for anything.
  const statuses = difference.fields.filter(isOutcome);
  return (statuses.length > 0 ? statuses : difference.fields).some(
    ({ field, found }) => roles.isPendingStatus(found ?? '') || isUnfinished(field, found),
  );
}
