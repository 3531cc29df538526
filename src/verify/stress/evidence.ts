// Decides which differences of a stress run cannot be the result of the order of its inputs.

import type { Difference } from '../compare/difference.ts';
import { listEntries, sinkKey } from '../compare/entries.ts';
import type { StateChecker } from '../compare/state-checker.ts';
import type { State } from '../model/state.ts';
import { workQueues } from '../run/aging/waiting-times.ts';

/** What varies in one table, topic or stub between the control runs. */
interface Variation {
  hasDifferentCount: boolean;
  /** Set if different items exist, so that only their number can be compared. */
  hasDifferentItems: boolean;
  readonly fields: Set<string>;
}

/** Returns the differences from the first control run in values on which all control runs agree, and stuck work. */
export function findStableDifferences(checker: StateChecker, controls: readonly State[], found: State): Difference[] {
  const [first = found, ...others] = controls;
  const variations = new Map<string, Variation>();
  for (const difference of others.flatMap((other) => checker.compare(first, other))) {
    const key = sinkKey(difference.sink);
    const variation = variations.get(key) ?? { hasDifferentCount: false, hasDifferentItems: false, fields: new Set() };
    variations.set(key, variation);
    variation.hasDifferentCount ||= difference.count.found !== difference.count.expected;
    variation.hasDifferentItems ||= difference.kind !== 'changed';
    for (const field of changedFields(difference)) variation.fields.add(field);
  }
  return checker.compare(first, found).filter((difference) => {
    const variation = variations.get(sinkKey(difference.sink));
    if (!variation || isStuckWork(checker, controls, difference)) return true;
    if (variation.hasDifferentCount) return false;
    // Where values vary, a row with several of them changed looks like a missing row and an extra one.
    if (difference.kind !== 'changed') return difference.count.found !== difference.count.expected;
    return !variation.hasDifferentItems && changedFields(difference).some((field) => !variation.fields.has(field));
  });
}

const changedFields = (difference: Difference): string[] =>
  difference.kind === 'changed' ? difference.fields.map(({ field }) => field.replace(/\[\d+\]/g, '')) : [];

/** Whether a job has a status that the baseline shows only in passing, and in which no control run leaves a job. */
function isStuckWork({ roles }: StateChecker, controls: readonly State[], difference: Difference): boolean {
  const { name } = difference.sink;
  if (difference.kind !== 'changed' || !workQueues(roles).includes(name)) return false;
  const entries = controls.flatMap((control) => listEntries(control, difference.sink));
  return difference.fields.some(({ field, found }) =>
    entries.every((entry) => {
      const leaf = entry.leaves.find(({ path }) => path === field);
      return (
        leaf && leaf.type !== 'number' && leaf.text !== found && roles.isUnfinished(entry, { ...leaf, text: found })
      );
    }),
  );
}
