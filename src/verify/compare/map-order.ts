// Without a schema, a Protobuf map, whose order is undefined, looks the same as an ordered list of pairs.

import { compareStrings } from '../../common/base/compare.js';
import { type Cell, normalizeCell } from './facts.js';
import { groupBy } from './groups.js';

/** Sorts the pairs of each field that `isMap` accepts. It sorts by normalized content, because a key may be generated. */
export function sortMaps(cells: readonly Cell[], isMap: (field: string) => boolean, depth = 0): readonly Cell[] {
  const pairAt = (cell: Cell | undefined) => cell?.leaf.pairs?.[depth];
  if (!cells.some(pairAt)) return cells;
  const fields = [...groupBy(cells, (cell) => pairAt(cell)?.message ?? cell).values()].flatMap((message) => [
    ...groupBy(message, (cell) => pairAt(cell)?.field),
  ]);
  return fields.flatMap(([field, fieldCells]) => {
    const pairs = [...groupBy(fieldCells, pairAt).values()].map((pair) => sortMaps(pair, isMap, depth + 1));
    if (field === undefined || !isMap(field)) return pairs.flat();
    return pairs
      .map((pair) => ({ pair, content: JSON.stringify(pair.map((cell) => [cell.leaf.path, normalizeCell(cell)])) }))
      .sort((one, other) => compareStrings(one.content, other.content))
      .flatMap(({ pair }) => pair);
  });
}
