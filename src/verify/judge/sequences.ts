import type { Table } from '../state.js';
import { holdsMessages } from './bookkeeping.js';
import { type Leaf, placeKey } from './entries.js';
import type { Given } from './given.js';
import { addTo, isSameBag } from './groups.js';
import { isAmountName, isIdName, isKindName, withoutSchema, wordsOf } from './names.js';
import { type Cell, type Fact, type Part, renamed, shapeOfCell } from './renaming.js';
import type { Seed } from './seed.js';

/** A column that may take its values from a sequence, with the new values that it has in each state. */
interface Source {
  readonly table: string;
  readonly column: string;
  readonly isSure: boolean;
  readonly holdsMessages: boolean;
  readonly seeded: ReadonlySet<string | null>;
  readonly ranks: readonly ReadonlyMap<string, number>[];
}

/** The integers at one position of one field, in each state. */
interface Slot {
  readonly fact: Fact;
  readonly cell: Cell;
  readonly part: Part;
  readonly values: readonly Set<string>[];
}

const plain = (digits: string): string => digits.replace(/^0+(?=\d)/, '');
const singular = (word: string): string => word.replace(/ies$/, 'y').replace(/e?s$|e$/, '');
const stemOf = (name: string): string =>
  wordsOf(name)
    .filter((word) => !isIdName(word))
    .map(singular)
    .join('_');

/** Whether `name` is one row of the table with this stem, as `order` and `last_order` are. A number in `orders` is a count. */
function namesRow({ name, path }: Leaf, table: string): boolean {
  const isCount = /[^su]s$/i.test(name) && !path.endsWith(']');
  const stem = stemOf(name);
  return !isCount && [stem, stem.replace(/^(first|last|latest|current|previous|prev|parent)_/, '')].includes(table);
}

/** What the integers of a slot may be; null for what they say. */
type Reading = Source | null;

/** Above so many facts times open slots, only the likeliest reading of each slot is tried. */
const MAX_SEARCHED = 8000;
/** A text with more integers keeps them as they are, because each slot is named by the whole text. */
const MAX_INTEGERS = 64;

/** Values of an unknown sequence, which are renamed within their slot only. */
const ownSource = (slot: string): Source => ({
  table: slot,
  column: '',
  isSure: false,
  holdsMessages: false,
  seeded: new Set(),
  ranks: [],
});

/**
 * Renames the integers that come from sequences, and returns the result of `compare` with the least `cost`. Small
 * numbers are equal by chance all the time, and a clean run cannot tell `key: 1` from the input's 1 or from another
 * table's 1. So a field keeps every reading that fits the expected state, and the found state picks among them.
 */
export function compareWithSequences<T extends { readonly cost: number }>(
  sides: readonly (readonly Fact[])[],
  { tables, seed, given }: { tables: readonly Table[]; seed: Seed; given: Given },
  compare: (sides: readonly (readonly Fact[])[]) => T,
): T {
  const slots = new Map<string, Slot>();
  for (const [side, facts] of sides.entries()) {
    for (const fact of facts) {
      mapIntegers(fact, (part, key, cell) => {
        const slot = slots.get(key) ?? { fact, cell, part, values: sides.map(() => new Set<string>()) };
        slots.set(key, slot);
        slot.values[side]?.add(plain(part.text));
        return part;
      });
    }
  }
  const sources = sourcesOf(sides, tables, seed, given);
  const readings = [...slots].map(([key, slot]) => ({ key, slot, all: readingsOf(key, slot, sources, given) }));
  const chosen = new Map(
    readings.map(({ key, slot, all }) => [
      key,
      all[
        Math.max(
          0,
          all.findIndex((each) => keepsRanks(slot, each)),
        )
      ],
    ]),
  );
  const rename = (part: Part, key: string): Part => {
    const source = chosen.get(key);
    const value = plain(part.text);
    if (!source || source.seeded.has(value) || value === '0') return part;
    return renamed('sequence', part.text, `${source.table} ${source.column} ${value}`);
  };
  const attempt = () => compare(sides.map((facts) => facts.map((fact) => mapIntegers(fact, rename))));
  const first = attempt();
  const open = readings.filter(({ all }) => all.length > 1);
  if (first.cost === 0 || open.length === 0 || sides.flat().length * open.length > MAX_SEARCHED) return first;

  // With all other slots read in the loosest way, a wrong reading of one slot shows by itself.
  for (const { key } of open) chosen.set(key, ownSource(key));
  let best = attempt();
  for (const { key, all } of open) {
    const tried: { reading: Reading; result: T }[] = [];
    for (const reading of all) {
      chosen.set(key, reading);
      const result = attempt();
      tried.push({ reading, result });
      if (result.cost <= best.cost) break;
    }
    const { reading, result } = tried.reduce((one, other) => (other.result.cost < one.result.cost ? other : one));
    chosen.set(key, reading);
    best = result;
  }
  return best.cost <= first.cost ? best : first;
}

function mapIntegers(fact: Fact, map: (part: Part, slot: string, cell: Cell) => Part): Fact {
  // `aggregate_id` points to another table for each type of event.
  const kind = fact.cells
    .filter(({ leaf }) => isKindName(leaf.name))
    .map(shapeOfCell)
    .join(' ');
  const cells = fact.cells.map((cell) => {
    const integers = cell.parts.filter((part) => part.kind === 'integer').length;
    if (integers === 0 || integers > MAX_INTEGERS) return cell;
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
      return [
        {
          table: table.name,
          column: column.name,
          isSure: column.sequence !== null || !isGiven,
          holdsMessages: holdsMessages(table),
          seeded,
          ranks,
        },
      ];
    }),
  );
}

const ranksIn = ({ values }: Slot, source: Source, side: number) =>
  [...(values[side] ?? [])].map(
    (value) => source.ranks[side]?.get(value) ?? (source.seeded.has(value) || value === '0' ? `=${value}` : -1),
  );

/** Whether the slot has, say, the first and the third value of the source in both states. */
function keepsRanks(slot: Slot, reading: Reading): boolean {
  if (reading === null) return isSameBag([...(slot.values[0] ?? [])], [...(slot.values[1] ?? [])]);
  return isSameBag(ranksIn(slot, reading, 0), ranksIn(slot, reading, 1));
}

/** The likeliest comes first. A number that is not named like an id or a table is never renamed. */
function readingsOf(key: string, slot: Slot, sources: readonly Source[], given: Given): Reading[] {
  const { leaf, parts } = slot.cell;
  const { place } = slot.fact.entry;
  const expected = [...(slot.values[0] ?? [])];
  const column = leaf.field === leaf.column?.name ? leaf.column : null;
  const target = column && (column.references ?? { table: place.name, column: column.name });
  const declared = sources.find((source) => source.table === target?.table && source.column === target.column);
  if (declared && (column?.sequence || column?.references)) return [declared];

  const stem = stemOf(leaf.name);
  const stemOfTable = ({ table }: Source) => stemOf(withoutSchema(table));
  const fitting = sources.filter((source) => !ranksIn(slot, source, 0).includes(-1));
  const named = fitting.filter((source) => stem !== '' && `_${stem}`.endsWith(`_${stemOfTable(source)}`));
  if (declared) return [...named.filter((each) => each !== declared), ...(declared.isSure ? [] : [null]), declared];

  const isId =
    isIdName(leaf.name) ||
    leaf.field === 'value' ||
    Boolean(column?.references) ||
    named.some((each) => namesRow(leaf, stemOfTable(each)));
  const isOwnId =
    place.kind !== 'table' && isId && /^(|x|ce|event|message|msg|outbox)$/.test(stem) && leaf.field !== 'key';
  // The row that gave the value may be gone, as in an outbox that deletes what it has sent.
  const isDrained = sources.some(
    (source) => source.holdsMessages && !/inbox|processed/i.test(source.table) && (source.ranks[0]?.size ?? 0) === 0,
  );
  // A record's whole value may be an amount, so only a table can show that it is an id.
  const own =
    isId && leaf.field !== 'value' && (isDrained || isOwnId || (place.kind !== 'table' && fitting.length === 0))
      ? [ownSource(key)]
      : [];
  if (parts.length > 1) {
    const wordBefore =
      wordsOf(
        parts
          .slice(0, parts.indexOf(slot.part))
          .map(({ text }) => text)
          .join('')
          .slice(-40),
      ).at(-1) ?? '';
    return leaf.type === 'number' || isAmountName(wordBefore) || (wordBefore === '' && !isIdName(leaf.name))
      ? [null]
      : [null, ...fitting, ...own];
  }
  if (!isId) return [null];

  const isGivenAs = (...names: string[]) =>
    expected.length > 0 && expected.every((value) => names.some((name) => given.isInputAs(name, value)));
  // The input's `id` may come out as `orderId`, but its `quantity` does not.
  if (named.length > 0 && !isOwnId) return isGivenAs('', 'id', stem, leaf.name) ? [...named, null] : named;
  const isGiven = expected.length > 0 && expected.every((value) => given.isInput(value));
  if (isGiven && fitting.length === 0 && !expected.includes('1')) return [null];
  if (isGivenAs(leaf.name) && stem !== '' && !isOwnId) return [null];
  const isEventId = isOwnId && (stem !== '' || leaf.field.startsWith('headers.'));
  const likely = fitting.filter((source) => source.holdsMessages || !(isEventId || isDrained));
  likely.sort((one, other) => Number(other.holdsMessages) - Number(one.holdsMessages));
  return [
    ...likely,
    ...(isGiven || (fitting.length === 0 && own.length === 0) ? [null] : []),
    ...own,
    ...(likely.length === 0 && !isGiven ? fitting : []),
  ];
}
