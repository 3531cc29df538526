// Small numbers are often equal by chance, so a single run cannot distinguish order id 1 from quantity 1. In the
// shifted run, the offsets and each sequence start higher by a unique amount, which reveals where an integer comes
// from.

import { addTo } from '../../../common/base/groups.ts';
import type { Column, Shift, Table } from '../../model/state.ts';
import type { Entry } from '../entries.ts';
import { idPart, literalPart, type ValuePart } from '../facts.ts';
import { parseEpoch } from '../scan.ts';
import { type BaselineAnalysis, distinctEntries } from './baseline-analysis.ts';
import { allWords, type Word } from './words.ts';

/** The source of an integer. `last` is the highest sequence value before the input. */
type Origin = { readonly kind: 'sequence'; readonly name: string; readonly last: bigint } | { readonly kind: 'offset' };

/** One integer of the shifted run. Its origin is null if it has the same value as in the first run. */
interface ShiftSample {
  readonly origin: Origin | null;
  readonly entry: Entry;
}

interface IntegerToken {
  readonly slot: string;
  readonly value: bigint;
  readonly entry: Entry;
}

/** The maximum number of examples compared with a value, for a field that refers to several tables. */
const MAX_EXAMPLES = 40;
/** Integers in a word with more tokens are compared literally, because each slot key contains the whole word. */
const MAX_TOKENS = 64;
const EPOCH_MILLIS_LENGTH = 13;
const INTEGER = /^\d{1,30}$/;

/**
 * Whether the integer could be a sequence value or an offset. Timestamps are excluded, because two of them may differ
 * by exactly a shift amount by chance.
 */
function mayBeCounter(text: string): boolean {
  const isTimestamp = text.length >= EPOCH_MILLIS_LENGTH && parseEpoch(text) !== null;
  return INTEGER.test(text) && !isTimestamp;
}

function tokenSlot({ slot, tokens }: Word, tokenIndex: number): string {
  return `${slot} ${tokens.map(({ kind, text }) => (kind === 'text' ? text : '#')).join('')} ${tokenIndex}`;
}

function extractIntegers(entries: readonly Entry[]): IntegerToken[] {
  return allWords(entries).flatMap((word) =>
    word.tokens.flatMap(({ kind, text }, tokenIndex) =>
      kind === 'digits' && mayBeCounter(text) && word.tokens.length <= MAX_TOKENS
        ? { slot: tokenSlot(word, tokenIndex), value: BigInt(text), entry: word.entry }
        : [],
    ),
  );
}

/**
 * Returns the origin whose shift amount turns a value of the first run into `value`. Returns null if the value was not
 * shifted, and undefined if no shift explains it.
 */
function explainValue(
  value: bigint,
  firstRunValues: ReadonlySet<bigint>,
  originsByShift: ReadonlyMap<bigint, Origin>,
): Origin | null | undefined {
  if (firstRunValues.has(value)) return null;
  for (const [shift, origin] of originsByShift) if (firstRunValues.has(value - shift)) return origin;
  return undefined;
}

/** Finds the integers that come from sequences and offsets. */
export class Sequences {
  private readonly observed: BaselineAnalysis;
  /** Whether the service generates a numeric key that was not affected by shifting the sequences. */
  readonly hasUnshiftedKeys: boolean;
  private readonly examples = new Map<string, ShiftSample[]>();
  /** Maps a `table.column` key to its sequence, or to a placeholder name if its source is unknown. */
  private readonly unshiftedKeys = new Map<string, string>();

  constructor(observed: BaselineAnalysis) {
    this.observed = observed;
    const { shifted } = observed.observations;
    if (shifted) this.learnOrigins(extractIntegers(distinctEntries(shifted.run, observed.seed)), shifted.shift);
    const keyNames = observed.tables.flatMap((table) => this.findUnshiftedKey(table) ?? []);
    for (const name of keyNames) this.unshiftedKeys.set(name, name);
    this.hasUnshiftedKeys = keyNames.length > 0;
  }

  /** Whether the shifted run revealed the origin of the integer at the start of this word. */
  isKnown(word: Word): boolean {
    return this.examples.has(tokenSlot(word, 0));
  }

  /** Returns the part for the word's token at `tokenIndex`, or null if it does not come from a sequence or an offset. */
  classifyToken(word: Word, tokenIndex: number): ValuePart | null {
    const { text = '' } = word.tokens[tokenIndex] ?? {};
    if (!INTEGER.test(text) || word.tokens.length > MAX_TOKENS) return null;
    const value = BigInt(text);
    const slot = tokenSlot(word, tokenIndex);
    const origin = this.findOrigin(slot, word.entry);
    if (origin?.kind === 'offset') return idPart('offset', text, `${slot} ${value}`);
    if (origin) return value > origin.last ? idPart('sequence', text, `${origin.name} ${value}`) : literalPart(text);
    const { column, field } = word.leaf;
    const isColumn = column !== null && field === column.name && word.tokens.length === 1;
    return isColumn ? this.classifyBySchema(word.entry.sink.name, column, text) : null;
  }

  /** Uses the schema: the column has a sequence, is a key that the service generates, or refers to such a column. */
  private classifyBySchema(table: string, column: Column, text: string): ValuePart | null {
    const { observed } = this;
    const target = column.references ?? { table, column: column.name };
    const columns = observed.tables.find(({ name }) => name === target.table)?.columns;
    const targetColumn = column.references ? columns?.find(({ name }) => name === target.column) : column;
    const sequence = targetColumn?.sequence ?? this.unshiftedKeys.get(`${target.table}.${target.column}`);
    if (!sequence || text === '0' || observed.seed.values(target.table, target.column).has(text)) return null;
    return idPart('sequence', text, `${sequence} ${text}`);
  }

  private findOrigin(slot: string, entry: Entry): Origin | null {
    const examples = this.examples.get(slot) ?? [];
    if (examples.length <= 1) return examples[0]?.origin ?? null;
    // Pick the most similar example, because a field like `aggregate_id` refers to a different table for each event
    // type.
    const texts = new Set(entry.leaves.map(({ field, text }) => `${field}=${text}`));
    const fields = new Set(entry.leaves.map(({ field }) => field));
    const similarity = (example: ShiftSample) => {
      const { leaves } = example.entry;
      const sharedFields = leaves.filter(({ field }) => fields.has(field));
      const sharedWords = leaves.filter(
        ({ field, text }) => text !== null && !/\d/.test(text) && texts.has(`${field}=${text}`),
      );
      const tieBreaker = example.origin ? 0.5 : 0;
      return sharedFields.length + sharedWords.length + tieBreaker;
    };
    return examples.reduce((best, other) => (similarity(other) > similarity(best) ? other : best)).origin;
  }

  private learnOrigins(shifted: readonly IntegerToken[], shift: Shift): void {
    const origins = new Map<bigint, Origin>([[BigInt(shift.offsets), { kind: 'offset' }]]);
    for (const { name, last, steps } of shift.sequences) {
      const origin = { kind: 'sequence', name, last } as const;
      for (const step of steps) origins.set(BigInt(step), origin);
    }
    const firstRunIntegers = Map.groupBy(extractIntegers(this.observed.entries[0] ?? []), ({ slot }) => slot);
    for (const [slot, integers] of Map.groupBy(shifted, (integer) => integer.slot)) {
      const values = new Set(firstRunIntegers.get(slot)?.map(({ value }) => value));
      const byOrigin = new Map<Origin | null, ShiftSample[]>();
      for (const { value, entry } of integers) {
        const origin = explainValue(value, values, origins);
        if (origin !== undefined) addTo(byOrigin, origin, { origin, entry });
      }
      const maxPerOrigin = byOrigin.size > 1 ? Math.ceil(MAX_EXAMPLES / byOrigin.size) : 1;
      if (byOrigin.size > 0)
        this.examples.set(
          slot,
          [...byOrigin.values()].flatMap((examples) => examples.slice(0, maxPerOrigin)),
        );
    }
  }

  /**
   * Finds an integer key that does not come from a default, the input or a shifted sequence. For example, Hibernate may
   * have reserved a block of ids.
   */
  private findUnshiftedKey(table: Table): string | null {
    const { observed } = this;
    const [column, secondKeyColumn] = table.columns.filter(({ isKey }) => isKey);
    if (!column || secondKeyColumn) return null;
    const isInteger = /^(int[248]|numeric)$/.test(column.type);
    if (!isInteger || column.sequence || column.references) return null;
    const entries = (observed.newRows.get(table.name) ?? []).map(({ first }) => first);
    const words = allWords(entries).filter(({ leaf }) => leaf.column === column);
    const isGenerated = (word: Word) =>
      !this.findOrigin(tokenSlot(word, 0), word.entry) && !observed.knownValues.has(word.leaf.text ?? '');
    return words.some(isGenerated) ? `${table.name}.${column.name}` : null;
  }
}
