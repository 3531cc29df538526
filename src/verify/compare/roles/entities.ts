// Decides whether an event is about a row.

import type { Entry, Leaf } from '../entries.ts';
import { isWholeColumn } from '../entries.ts';
import { isIdName } from './names.ts';

/**
 * Returns the row's identifier, such as `id=o1`, if the event contains it. That is the primary key, or else a unique id
 * column, as in a table with a surrogate key.
 */
export function findRowReference(event: Entry, row: Entry): string | null {
  const cells = row.leaves.filter((leaf) => isWholeColumn(leaf) && leaf.text !== null);
  // A number may equal an amount or a version by chance.
  const isIdField = ({ name }: Leaf, cell: Leaf) =>
    isIdName(name) || name === cell.name || row.sink.name.includes(name);
  const isInEvent = (cell: Leaf) =>
    event.leaves.some((leaf) => leaf.text === cell.text && (/\D/.test(leaf.text ?? '') || isIdField(leaf, cell)));
  const isUnique = ({ name, text }: Leaf) => {
    const columnIndex = row.table?.columns.findIndex((column) => column.name === name) ?? -1;
    return (row.table?.rows ?? []).filter((cells) => cells[columnIndex] === text).length <= 1;
  };
  const primaryKey = cells.filter(({ column }) => column?.isKey);
  const isOwnIdColumn = (cell: Leaf) => !primaryKey.includes(cell) && !cell.column?.references && isIdName(cell.name);
  const isAlternateKey = (cell: Leaf) => isOwnIdColumn(cell) && isInEvent(cell) && isUnique(cell);
  const idCells = primaryKey.every(isInEvent) ? primaryKey : cells.filter(isAlternateKey).slice(0, 1);
  return idCells.length > 0 ? idCells.map(({ name, text }) => `${name}=${text}`).join(', ') : null;
}
