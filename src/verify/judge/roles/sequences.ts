// Small numbers are equal by chance all the time, so one run cannot tell the order 1 from the quantity 1. In the shifted
// run each sequence, and the offsets, begin higher by a step of their own, which shows where an integer comes from.

import type { Column, Shift, Table } from '../../state.js';
import type { Entry } from '../entries.js';
import { literal, type Part, renamed } from '../facts.js';
import { addTo, groupBy } from '../groups.js';
import { epochOf } from '../scan.js';
import { distinctEntries, type Observed } from './observed.js';
import { allWords, type Word } from './words.js';

/** `last` is the highest value that was there before the input. */
type Origin = { readonly kind: 'sequence'; readonly name: string; readonly last: bigint } | { readonly kind: 'offset' };

/** One integer of the shifted run. Its origin is null if it has the same value as in the first run. */
interface Example {
  readonly origin: Origin | null;
  readonly entry: Entry;
}

interface Integer {
  readonly slot: string;
  readonly value: bigint;
  readonly entry: Entry;
}

/** The most examples that are compared with a value, in a field that refers to several tables. */
const MAX_EXAMPLES = 40;
/** A word with more tokens keeps its integers as they are, because each slot is named by the whole word. */
const MAX_TOKENS = 64;

/** Two readings of a clock may be one step apart by chance. */
const isCountable = (text: string) => /^\d{1,30}$/.test(text) && (text.length < 13 || epochOf(text) === null);

function slotOf({ slot, tokens }: Word, at: number): string {
  return `${slot} ${tokens.map(({ kind, text }) => (kind === 'text' ? text : '#')).join('')} ${at}`;
}

function integersOf(entries: readonly Entry[]): Integer[] {
  return allWords(entries).flatMap((word) =>
    word.tokens.flatMap(({ kind, text }, at) =>
      kind === 'digits' && isCountable(text) && word.tokens.length <= MAX_TOKENS
        ? { slot: slotOf(word, at), value: BigInt(text), entry: word.entry }
        : [],
    ),
  );
}

/** Finds the integers that come from sequences and offsets. */
export class Sequences {
  /** Whether the service generates a numeric key that the shift of the sequences has not moved. */
  readonly hasUnshiftedKeys: boolean;
  private readonly examples = new Map<string, Example[]>();
  /** By table and column: the sequence of a key, or a name for its unknown source. */
  private readonly keys = new Map<string, string>();

  constructor(private readonly observed: Observed) {
    const { shifted } = observed.seen;
    if (shifted) this.learn(integersOf(distinctEntries(shifted.run, observed.seed)), shifted.shift);
    const unshifted = observed.tables.flatMap((table) => this.unshiftedKeyOf(table) ?? []);
    for (const name of unshifted) this.keys.set(name, name);
    this.hasUnshiftedKeys = unshifted.length > 0;
  }

  /** Whether the shifted run has shown where the integer at the start of this word comes from. */
  isKnown(word: Word): boolean {
    return this.examples.has(slotOf(word, 0));
  }

  /** For the token `at` of a word. Null if it comes from no sequence or offset. */
  partOf(word: Word, at: number): Part | null {
    const { text = '' } = word.tokens[at] ?? {};
    if (!/^\d{1,30}$/.test(text) || word.tokens.length > MAX_TOKENS) return null;
    const [value, slot] = [BigInt(text), slotOf(word, at)];
    const origin = this.originOf(slot, word.entry);
    if (origin?.kind === 'offset') return renamed('offset', text, `${slot} ${value}`);
    if (origin) return value > origin.last ? renamed('sequence', text, `${origin.name} ${value}`) : literal(text);
    const { column, field } = word.leaf;
    const isColumn = column !== null && field === column.name && word.tokens.length === 1;
    return isColumn ? this.declaredPart(word.entry.place.name, column, text) : null;
  }

  /** Uses the schema: the column has a sequence, is a key that the service generates, or refers to such a column. */
  private declaredPart(table: string, column: Column, text: string): Part | null {
    const { observed } = this;
    const target = column.references ?? { table, column: column.name };
    const columns = observed.tables.find(({ name }) => name === target.table)?.columns;
    const sequence =
      (column.references ? columns?.find(({ name }) => name === target.column) : column)?.sequence ??
      this.keys.get(`${target.table}.${target.column}`);
    if (!sequence || text === '0' || observed.seed.values(target.table, target.column).has(text)) return null;
    return renamed('sequence', text, `${sequence} ${text}`);
  }

  private originOf(slot: string, entry: Entry): Origin | null {
    const examples = this.examples.get(slot) ?? [];
    if (examples.length <= 1) return examples[0]?.origin ?? null;
    // `aggregate_id` points to another table for each type of event.
    const texts = new Set(entry.leaves.map(({ field, text }) => `${field}=${text}`));
    const fields = new Set(entry.leaves.map(({ field }) => field));
    const likeness = (example: Example) =>
      example.entry.leaves.reduce(
        (sum, { field, text }) =>
          sum + Number(fields.has(field)) + Number(!/\d/.test(text ?? '0') && texts.has(`${field}=${text}`)),
        example.origin ? 0.5 : 0,
      );
    return examples.reduce((best, other) => (likeness(other) > likeness(best) ? other : best)).origin;
  }

  private learn(shifted: readonly Integer[], shift: Shift): void {
    const origins = new Map<bigint, Origin>([[BigInt(shift.offsets), { kind: 'offset' }]]);
    for (const { name, last, steps } of shift.sequences) {
      const origin = { kind: 'sequence', name, last } as const;
      for (const step of steps) origins.set(BigInt(step), origin);
    }
    const plain = groupBy(integersOf(this.observed.entries[0] ?? []), ({ slot }) => slot);
    for (const [slot, integers] of groupBy(shifted, (integer) => integer.slot)) {
      const values = new Set(plain.get(slot)?.map(({ value }) => value));
      const byOrigin = new Map<Origin | null, Example[]>();
      for (const { value, entry } of integers) {
        const origin = values.has(value) ? null : [...origins].find(([step]) => values.has(value - step))?.[1];
        if (origin !== undefined) addTo(byOrigin, origin, { origin, entry });
      }
      const most = byOrigin.size > 1 ? Math.ceil(MAX_EXAMPLES / byOrigin.size) : 1;
      if (byOrigin.size > 0)
        this.examples.set(
          slot,
          [...byOrigin.values()].flatMap((examples) => examples.slice(0, most)),
        );
    }
  }

  /**
   * Finds an integer key that comes from neither a default, the input nor a shifted sequence. Hibernate may have
   * reserved a block.
   */
  private unshiftedKeyOf(table: Table): string | null {
    const { observed } = this;
    const [column, second] = table.columns.filter(({ isKey }) => isKey);
    if (!column || second || column.sequence || column.references || !/^(int[248]|numeric)$/.test(column.type))
      return null;
    const entries = (observed.newRows.get(table.name) ?? []).map(({ first }) => first);
    const words = allWords(entries).filter(({ leaf }) => leaf.column === column);
    const isOwn = (word: Word) =>
      !this.originOf(slotOf(word, 0), word.entry) && !observed.given.has(word.leaf.text ?? '');
    return words.some(isOwn) ? `${table.name}.${column.name}` : null;
  }
}
