// A scratch row, such as a workflow's checkpoint, is created and deleted while the service handles one input.

import type { State } from '../../model/state.ts';
import { findDeletedRows } from '../deleted-rows.ts';
import type { Difference, Question } from '../difference.ts';
import type { Roles } from './roles.ts';

/**
 * Returns a question for each table if the work is done and only such rows remain, and otherwise nothing. Ask only
 * after the recovery timeout: until then, such a row may be a job that is about to run again.
 */
export function leftoverQuestions(
  roles: Roles,
  { expected, differences }: { readonly expected: State; readonly differences: readonly Difference[] },
  found: State,
): Question[] {
  const countCreated = (state: State, name: string) =>
    state.tables.flatMap((table) => (table.name === name ? [...table.rows, ...findDeletedRows(state, table)] : []))
      .length;
  const isLeftover = ({ kind, sink }: Difference) => {
    if (kind !== 'extra' || sink.kind !== 'table' || !roles.holdsScratchRows(sink.name)) return false;
    // If an outbox got more rows than in the baseline, one of them was never sent.
    return roles.kindOf(sink) !== 'outbox' || countCreated(found, sink.name) <= countCreated(expected, sink.name);
  };
  if (!differences.every(isLeftover)) return [];
  return [...Map.groupBy(differences, ({ sink }) => sink.name)].map(([entry, rows]) => ({
    entry,
    isByName: false,
    bookkeeping: 'scratch',
    differences: rows,
  }));
}
