// Without a schema, a Protobuf map, whose order is undefined, looks the same as an ordered list of pairs.

import { compareStrings } from '../../common/base/compare.ts';
import type { Pair } from './entries.ts';
import { type Cell, normalizeCell } from './facts.ts';

const withoutIndexes = (cell: Cell): Cell => ({
  ...cell,
  leaf: { ...cell.leaf, path: cell.leaf.path.replace(/\[\d+\]/g, '[]') },
});

/** Sorts the pairs of each field that `isMap` accepts. It sorts by normalized content, because a key may be generated. */
export function sortMaps(cells: readonly Cell[], isMap: (pair: Pair) => boolean, depth = 0): readonly Cell[] {
  const pairAt = (cell: Cell | undefined) => cell?.leaf.pairs?.[depth];
  if (!cells.some(pairAt)) return cells;
  const fields = [...Map.groupBy(cells, (cell) => pairAt(cell)?.message ?? cell).values()].flatMap((message) => [
    ...Map.groupBy(message, (cell) => pairAt(cell)?.field),
  ]);
  return fields.flatMap(([, fieldCells]) => {
    const firstPair = pairAt(fieldCells[0]);
    const pairs = [...Map.groupBy(fieldCells, pairAt).values()].map((pair) => sortMaps(pair, isMap, depth + 1));
    if (firstPair === undefined || !isMap(firstPair)) return pairs.flat();
    return pairs
      .map((pair) => pair.map(withoutIndexes))
      .map((pair) => ({ pair, content: JSON.stringify(pair.map((cell) => [cell.leaf.path, normalizeCell(cell)])) }))
      .sort((one, other) => compareStrings(one.content, other.content))
      .flatMap(({ pair }) => pair);
  });
}
