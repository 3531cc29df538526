// A scratch row, such as a workflow's checkpoint, is created and deleted while the service handles one input. An
// unrelated row, such as a metric that is flushed at shutdown, belongs to no input at all.

import type { State } from '../../model/state.js';
import { findDeletedRows } from '../deleted-rows.js';
import type { Difference, Question } from '../difference.js';
import { type Leaf, rowEntry } from '../entries.js';
import { groupBy } from '../groups.js';
import { isIdName } from './names.js';
import type { Roles } from './roles.js';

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
  const isLeftover = ({ kind, place, item }: Difference) => {
    if (kind !== 'extra' || place.kind !== 'table') return false;
    if (!roles.holdsScratchRows(place.name)) return isUnrelatedRow(roles, { place, item }, found);
    // If an outbox got more rows than in the baseline, one of them was never sent.
    return roles.kindOf(place) !== 'outbox' || countCreated(found, place.name) <= countCreated(expected, place.name);
  };
  if (!differences.every(isLeftover)) return [];
  return [...groupBy(differences, ({ place }) => place.name)].map(([entry, rows]) => ({
    entry,
    isByName: false,
    bookkeeping: roles.holdsScratchRows(entry) ? 'scratch' : 'unrelated',
    differences: rows,
  }));
}

/** Whether the row is in a table that is empty in the baseline, has no input data, and refers to no business row. */
function isUnrelatedRow(roles: Roles, { place, item }: Pick<Difference, 'place' | 'item'>, found: State): boolean {
  const { knownValues, writtenPlaces, tables } = roles.evidence.observed;
  const isUsed = (name: string) =>
    writtenPlaces.has(`table ${name}`) || tables.some((table) => table.name === name && table.rows.length > 0);
  const table = found.tables.find(({ name }) => name === place.name);
  if (!table || isUsed(table.name)) return false;
  const role = roles.placeRole(place, table);
  if (role.kind !== 'work' || role.source === 'user') return false;
  const backgroundTables = roles.tablesWithRole('background', 'tooling');
  const workTables = found.tables.filter(({ name }) => isUsed(name) && !backgroundTables.includes(name));
  const keys = new Set(
    workTables.flatMap(({ columns, rows }) =>
      rows.flatMap((row) => row.filter((_, index) => columns[index]?.isKey || columns[index]?.isUnique)),
    ),
  );
  const isRelated = ({ name, text, type, column }: Leaf) => {
    if (text === null || column?.sequence || column?.type.includes('timestamp')) return false;
    if (column?.references) return workTables.some((workTable) => workTable.name === column.references?.table);
    // A count may equal an input number or a key by chance.
    const isArrayOfCounts = /^_(?:int|float|numeric)/.test(column?.type ?? '') && !isIdName(name);
    if (type !== 'text' || isArrayOfCounts)
      return knownValues.isInputAs(name, text) || (isIdName(name) && (keys.has(text) || knownValues.isInput(text)));
    // A plain word inside a text may equal a key by chance too.
    const isReference = (word: string) => knownValues.isInput(word) || (/\d/.test(word) && keys.has(word));
    return keys.has(text) || [text, ...text.split(/[^\p{L}\d_-]+/u)].filter(Boolean).some(isReference);
  };
  return !rowEntry(
    table,
    item.map(([, value]) => value),
  ).leaves.some(isRelated);
}
