import type { State, Table } from '../state.js';
import { placeKey } from './entries.js';
import type { Given } from './given.js';
import { addTo, isSameBag } from './groups.js';
import { isIdName, isKindName, withoutSchema, wordsOf } from './names.js';
import { type Cell, type Fact, type Part, renamed, shapeOfCell } from './renaming.js';
import type { Seed } from './seed.js';

/** A column that may take its values from a sequence, with the new values that it has in each state. */
interface Source {
  readonly table: string;
  readonly column: string;
  readonly isSure: boolean;
  readonly seeded: ReadonlySet<string | null>;
  readonly ranks: readonly ReadonlyMap<string, number>[];
}

/** The integers at one position of one field, in each state. */
interface Slot {
  readonly fact: Fact;
  readonly cell: Cell;
  readonly values: string[][];
}

const plain = (digits: string): string => digits.replace(/^0+(?=\d)/, '');
const singular = (word: string): string => word.replace(/ies$/, 'y').replace(/e?s$|e$/, '');
const stemOf = (name: string): string =>
  wordsOf(name)
    .filter((word) => !isIdName(word))
    .map(singular)
    .join('_');

/**
 * Renames the integers that come from sequences. Small numbers are equal by chance all the time, and the clean runs
 * cannot tell `key: 1` from the input's 1 or from another table's 1. So a field keeps every source that fits the
 * expected state, and takes the first that also fits the found one.
 */
export function renameSequences(
  sides: readonly (readonly Fact[])[],
  states: readonly State[],
  seed: Seed,
  given: Given,
): Fact[][] {
  const slots = new Map<string, Slot>();
  for (const [side, facts] of sides.entries()) {
    for (const fact of facts) {
      mapIntegers(fact, (part, key, cell) => {
        const slot = slots.get(key) ?? { fact, cell, values: sides.map(() => []) };
        slots.set(key, slot);
        slot.values[side]?.push(plain(part.text));
        return part;
      });
    }
  }
  const sources = sourcesOf(sides, states[0]?.tables ?? [], seed, given);
  const chosen = new Map([...slots].map(([key, slot]) => [key, choose(key, slot, sources, given)]));
  return sides.map((facts) =>
    facts.map((fact) =>
      mapIntegers(fact, (part, key) => {
        const source = chosen.get(key);
        const value = plain(part.text);
        if (!source || source.seeded.has(value) || value === '0') return part;
        return renamed('sequence', part.text, `${source.table} ${source.column} ${value}`);
      }),
    ),
  );
}

function mapIntegers(fact: Fact, map: (part: Part, slot: string, cell: Cell) => Part): Fact {
  // `aggregate_id` points to another table for each type of event.
  const kind = fact.cells
    .filter(({ leaf }) => isKindName(leaf.name))
    .map(shapeOfCell)
    .join(' ');
  const cells = fact.cells.map((cell) => {
    if (!cell.parts.some((part) => part.kind === 'integer')) return cell;
    const { leaf } = cell;
    const form = cell.parts.map((part) => (part.kind === 'integer' ? '#' : part.shape)).join('');
    const slot = `${placeKey(fact.entry.place)} ${leaf.field} ${leaf.column?.isKey ? '' : kind} ${form}`;
    return {
      leaf,
      parts: cell.parts.map((part, index) => (part.kind === 'integer' ? map(part, `${slot} ${index}`, cell) : part)),
    };
  });
  return { ...fact, cells };
}

function ranksOf(values: Iterable<string>): Map<string, number> {
  const sorted = [...new Set(values)].sort((one, other) => one.length - other.length || (one < other ? -1 : 1));
  return new Map(sorted.map((value, rank) => [value, rank]));
}

function sourcesOf(sides: readonly (readonly Fact[])[], tables: readonly Table[], seed: Seed, given: Given): Source[] {
  const values = sides.map((facts) => {
    const columns = new Map<string, string[]>();
    for (const { entry } of facts) {
      for (const { column, field, text } of entry.leaves) {
        if (text !== null && (column?.isKey || column?.sequence)) addTo(columns, `${entry.place.name} ${field}`, text);
      }
    }
    return columns;
  });
  return tables.flatMap((table) =>
    table.columns.flatMap((column) => {
      // Hibernate asks a sequence itself, so its key has no default.
      const isOnlyKey = column.isKey && table.columns.filter(({ isKey }) => isKey).length === 1;
      const mayBe = isOnlyKey && /^(int[248]|numeric)$/.test(column.type) && column.references === null;
      if (column.sequence === null && !mayBe) return [];
      const seeded = seed.values(table.name, column.name);
      const ranks = values.map((each) =>
        ranksOf((each.get(`${table.name} ${column.name}`) ?? []).filter((value) => !seeded.has(value))),
      );
      const expected = [...(ranks[0]?.keys() ?? [])];
      const isGiven = expected.length > 0 && expected.every((value) => given.isInput(value));
      const isFromInput =
        isGiven &&
        (Number(expected[0]) !== seeded.size + 1 ||
          (column.name !== 'id' && given.isInputAs(column.name, expected[0] ?? '')));
      if (column.sequence === null && isFromInput) return [];
      return [{ table: table.name, column: column.name, isSure: column.sequence !== null || !isGiven, seeded, ranks }];
    }),
  );
}

function choose(key: string, { fact, cell, values }: Slot, sources: readonly Source[], given: Given): Source | null {
  const { leaf } = cell;
  const { place } = fact.entry;
  const [expected = [], found = expected] = values;
  const isColumn = leaf.field === leaf.column?.name;
  const target = isColumn ? (leaf.column?.references ?? { table: place.name, column: leaf.name }) : null;
  const declared = sources.find(({ table, column }) => table === target?.table && column === target.column);
  const isWhole = cell.parts.length === 1;
  const stem = stemOf(leaf.name);
  const byName = sources.filter(({ table }) => stem !== '' && `_${stem}`.endsWith(`_${stemOf(withoutSchema(table))}`));
  const isNamed =
    isIdName(leaf.name) || leaf.field === 'value' || byName.some(({ table }) => stemOf(withoutSchema(table)) === stem);
  const isReference = isColumn && Boolean(leaf.column?.references);
  // A key that refers to another table without a constraint follows that table.
  if (declared?.isSure && (leaf.column?.sequence || isReference || byName.every((each) => each === declared)))
    return declared;
  if (!declared && !isNamed && !isReference && (isWhole || leaf.type === 'number')) return null;
  const isGivenHere = expected.length > 0 && expected.every((value) => given.isInputAs(leaf.name, value));
  if (isWhole && isGivenHere && stem !== '' && byName.length === 0 && !declared) return null;

  const ranksIn = (source: Source, side: number) =>
    [...new Set(values[side])].map(
      (value) => source.ranks[side]?.get(value) ?? (source.seeded.has(value) ? `=${value}` : -1),
    );
  const holds = (source: Source, side: number) => !ranksIn(source, side).includes(-1);
  const named = byName.filter((source) => holds(source, 0));
  const fitting = isWhole && named.length > 0 ? named : sources.filter((source) => holds(source, 0));
  const isUnchanged = isSameBag([...new Set(expected)], [...new Set(found)]);
  const mayBeLiteral = !isWhole || expected.every((value) => given.isInput(value));
  const agreeing = fitting.filter((source) => isSameBag(ranksIn(source, 0), ranksIn(source, 1)));
  if (isUnchanged && mayBeLiteral && !(named[0]?.isSure && agreeing.includes(named[0]))) return null;
  if (agreeing[0] !== undefined && expected.length > 0) return agreeing[0];
  if (isWhole && named[0]?.isSure && !isGivenHere) return named[0];
  if (isUnchanged || found.every((value) => given.isInput(value) || (!isWhole && expected.includes(value)))) {
    if (isUnchanged || mayBeLiteral) return null;
  }
  // The row that gave the value may be gone, as in an outbox that deletes what it has sent.
  const isDrained = sources.some(
    ({ ranks, seeded }) => seeded.size === 0 && (ranks[0]?.size ?? 0) < new Set(expected).size,
  );
  const mayBeFree =
    isNamed && (isDrained || (place.kind !== 'table' && fitting.length === 0)) && (isWhole || isIdName(leaf.name));
  const holding = fitting.find((source) => holds(source, 1));
  const free = { table: key, column: '', isSure: false, seeded: new Set<string>(), ranks: [] };
  if (mayBeFree && new Set(expected).size === new Set(found).size) return free;
  return holding ?? (isNamed ? fitting[0] : undefined) ?? (mayBeFree ? free : null);
}
