import type { Difference, Item } from './difference.ts';
import { isData, sinkKey } from './entries.ts';
import { type Cell, cellIds, type Fact, normalizeCell, normalizeFact } from './facts.ts';
import type { Matching } from './matching.ts';

export interface ChangedField {
  readonly path: string;
  readonly expected: Cell | undefined;
  readonly found: Cell | undefined;
}

/** A difference, with the facts that it is about. */
export type Mismatch =
  | { readonly kind: 'missing'; readonly fact: Fact }
  | { readonly kind: 'extra'; readonly fact: Fact; readonly isCopy: boolean }
  | {
      readonly kind: 'changed';
      readonly fact: Fact;
      readonly expected: Fact;
      readonly changes: readonly ChangedField[];
    };

/** The maximum number of candidates tried for one unpaired fact. */
const MAX_TRIES = 50;

/** Converts unpaired facts to mismatches. Changed items are recognized first by primary key, then by similarity. */
export function findMismatches({ pairs, missing, extra, renames }: Matching, expected: readonly Fact[]): Mismatch[] {
  const mismatches: Mismatch[] = pairs.flatMap(([expectedFact, foundFact]) =>
    Array.from(
      { length: expectedFact.copies - foundFact.copies },
      () => ({ kind: 'missing', fact: expectedFact }) as const,
    ),
  );
  if (missing.length === 0 && extra.length === 0) return mismatches;
  const mappedFoundIds = new Set(renames.values());
  const isSameCell = (expectedCell: Cell, foundCell: Cell): boolean => {
    const ids = cellIds(foundCell);
    const isRenamed = (id: string, index: number) =>
      renames.has(id) ? renames.get(id) === ids[index] : !mappedFoundIds.has(ids[index] ?? '');
    return normalizeCell(expectedCell) === normalizeCell(foundCell) && cellIds(expectedCell).every(isRenamed);
  };
  const unpaired = new Set(extra);
  const byKey = Map.groupBy(unpaired, (fact) => primaryKey(fact, (id) => (mappedFoundIds.has(id) ? id : undefined)));
  const bySink = Map.groupBy(unpaired, ({ entry }) => sinkKey(entry.sink));
  const pairAsChanged = (expectedFact: Fact, foundFact: Fact | undefined): boolean => {
    if (foundFact === undefined || !unpaired.delete(foundFact)) return false;
    const changes = findChangedFields(expectedFact, foundFact, isSameCell);
    // If all cells look equal, the facts differ in which ids they share with other facts, so report the cells with ids.
    const reportedChanges =
      changes.length > 0 ? changes : findChangedFields(expectedFact, foundFact, (cell) => cellIds(cell).length === 0);
    mismatches.push({ kind: 'changed', fact: foundFact, expected: expectedFact, changes: reportedChanges });
    return true;
  };
  const unmatchedByKey = missing.filter((expectedFact) => {
    const key = primaryKey(expectedFact, (id) => renames.get(id));
    return key === null || !pairAsChanged(expectedFact, byKey.get(key)?.pop());
  });
  for (const expectedFact of unmatchedByKey) {
    const candidates = bySink.get(sinkKey(expectedFact.entry.sink)) ?? [];
    while (candidates.length > 0 && !unpaired.has(candidates.at(-1) as Fact)) candidates.pop();
    const maxChanges = Math.max(1, expectedFact.entry.leaves.length / 2);
    const [best] = candidates
      .slice(-MAX_TRIES)
      .filter((foundFact) => unpaired.has(foundFact))
      .map((foundFact) => ({ foundFact, changes: findChangedFields(expectedFact, foundFact, isSameCell) }))
      .filter(({ changes }) => changes.length <= maxChanges && !changes.some(isKeyChange))
      .sort((one, other) => one.changes.length - other.changes.length);
    if (!pairAsChanged(expectedFact, best?.foundFact))
      for (let copy = 0; copy < expectedFact.copies; copy++) mismatches.push({ kind: 'missing', fact: expectedFact });
  }
  const shapes = new Set(expected.map(normalizeFact));
  for (const fact of unpaired) mismatches.push({ kind: 'extra', fact, isCopy: shapes.has(normalizeFact(fact)) });
  return mismatches;
}

/**
 * If an extra event is a duplicate that differs in a field that `isField` accepts, returns it as a change to that
 * field.
 */
export function asChangedDuplicate(
  mismatch: Mismatch,
  found: readonly Fact[],
  isField: (cell: Cell) => boolean,
): Mismatch {
  const { fact } = mismatch;
  if (mismatch.kind !== 'extra' || fact.entry.table !== null) return mismatch;
  const isSame = (one: Cell, other: Cell) => one.leaf.text === other.leaf.text;
  const [closest] = found
    .filter((other) => other !== fact && sinkKey(other.entry.sink) === sinkKey(fact.entry.sink))
    .slice(-MAX_TRIES)
    .map((expected) => ({ expected, changes: findChangedFields(expected, fact, isSame) }))
    .sort((one, other) => one.changes.length - other.changes.length);
  const changes = closest?.changes.filter(({ expected, found: cell }) =>
    [expected, cell].some((side) => side && isField(side)),
  );
  return closest && changes?.length ? { kind: 'changed', fact, expected: closest.expected, changes } : mismatch;
}

const isKeyChange = ({ expected, found }: ChangedField): boolean =>
  Boolean(expected?.leaf.column?.isKey) &&
  expected !== undefined &&
  found !== undefined &&
  normalizeCell(expected) !== normalizeCell(found);

/**
 * Returns the fact's primary key with its ids translated. Returns null if it has no key, or if an id has no known
 * counterpart.
 */
function primaryKey({ entry, cells }: Fact, rename: (id: string) => string | undefined): string | null {
  const keys = cells.filter(({ leaf }) => leaf.column?.isKey);
  const ids = keys.flatMap(cellIds).map(rename);
  if (keys.length === 0 || ids.includes(undefined)) return null;
  return JSON.stringify([entry.sink.name, keys.map(normalizeCell), ids]);
}

function findChangedFields(
  expectedFact: Fact,
  foundFact: Fact,
  isSame: (expected: Cell, found: Cell) => boolean,
): ChangedField[] {
  const left = Map.groupBy(expectedFact.cells, ({ leaf }) => leaf.path);
  const right = Map.groupBy(foundFact.cells, ({ leaf }) => leaf.path);
  return [...new Set([...left.keys(), ...right.keys()])].flatMap((path) => {
    const expectedCells = left.get(path) ?? [];
    const foundCells = right.get(path) ?? [];
    return Array.from({ length: Math.max(expectedCells.length, foundCells.length) }, (_, index) => ({
      path,
      expected: expectedCells[index],
      found: foundCells[index],
    })).filter(({ expected, found }) => expected === undefined || found === undefined || !isSame(expected, found));
  });
}

/** Maps each id of the expected state to its text in the found state. Order 1 of one run may be order 2 of the other. */
export function mapIdsToFound({ pairs }: Matching): Map<string, string> {
  const idsOf = ({ cells }: Fact) => cells.flatMap(({ parts }) => parts.filter(({ id }) => id !== null));
  return new Map(
    pairs.toReversed().flatMap(([expectedFact, foundFact]) => {
      const foundParts = idsOf(foundFact);
      return idsOf(expectedFact).map(({ id, text }, index) => {
        const counterpart = foundParts[index];
        const foundText = counterpart?.kind === 'sequence' ? counterpart.text.replace(/^0+/, '') : counterpart?.text;
        return [id ?? '', foundText ?? text] as const;
      });
    }),
  );
}

/** Returns the text of an expected cell, with the ids that the found state has in their place. */
export const textInFound = ({ parts }: Cell, counterparts: ReadonlyMap<string, string>): string =>
  parts.map(({ id, text }) => counterparts.get(id ?? '') ?? text).join('');

export function toDifference(
  mismatch: Mismatch,
  count: Difference['count'],
  counterparts: ReadonlyMap<string, string>,
): Difference {
  const { sink, item } = mismatch.fact.entry;
  if (mismatch.kind === 'missing') return { sink, kind: 'missing', item, count };
  if (mismatch.kind === 'extra') return { sink, kind: 'extra', item, isCopy: mismatch.isCopy, count };
  const fields = mismatch.changes.map(({ path, found, expected }) => ({
    field: path,
    found: found?.leaf.text ?? null,
    expected: expected ? textInFound(expected, counterparts) : null,
  }));
  return { sink, kind: 'changed', item: identifyingFields(mismatch.fact, mismatch.changes), fields, count };
}

function identifyingFields({ cells }: Fact, changes: readonly ChangedField[]): Item {
  const unchangedCells = cells.filter(
    (cell) => cell.leaf.text !== null && isData(cell.leaf) && !changes.some(({ found }) => found === cell),
  );
  const choices = [
    cells.filter(({ leaf }) => leaf.column?.isKey),
    unchangedCells
      .filter((cell) => ['request', 'key'].includes(cell.leaf.field) || cellIds(cell).length > 0)
      .slice(0, 2),
    unchangedCells.slice(0, 1),
  ];
  return (choices.find(({ length }) => length > 0) ?? []).map(({ leaf }) => [leaf.path, leaf.text]);
}
