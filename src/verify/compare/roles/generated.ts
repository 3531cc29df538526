import { isBinary } from '../binary.js';
import { type Entry, fieldKey, type Leaf } from '../entries.js';
import { anyTimePart, cellIds, idPart, literalPart, normalizeCell, type ValuePart, wildcardPart } from '../facts.js';
import { addTo, groupBy, isSameMultiset } from '../groups.js';
import { DAY } from '../known-values.js';
import { normalizeId, parseEpoch, type Token } from '../scan.js';
import { matchTimes } from '../times.js';
import type { BaselineAnalysis } from './baseline-analysis.js';
import { isIdName } from './names.js';
import { Sequences } from './sequences.js';
import { allWords, type Word, wordsIn, wordText } from './words.js';

type ParsedWord = Word & { readonly parts: readonly ValuePart[] };

const isEnumWord = (word: string): boolean =>
  /^\P{L}?([\p{Lu}_.-]+|(\p{Lu}?[\p{Ll}_.-]{2,})+|\p{Ll})\P{L}?$/u.test(word) && !/\d/.test(word);

/** Detects generated ids and times in a value, from their format and from what varies between the baseline runs. */
export class GeneratedValues {
  readonly sequences: Sequences;
  /** The kind learned for each slot (a word position in a field) that cannot be classified by format alone. */
  private readonly kindBySlot = new Map<string, 'id' | 'varies'>();
  /**
   * The id lengths seen in each slot. A random hexadecimal id may happen to contain only digits, and is then recognized
   * by its length.
   */
  private readonly idLengths = new Set<string>();
  /** The fields whose times, or numbers that look like times, are the same in every run. */
  private readonly fixedTimes = new Set<string>();
  private readonly startedAt: number;

  constructor(
    private readonly observed: BaselineAnalysis,
    private readonly clock: () => number,
  ) {
    this.startedAt = clock();
    this.sequences = new Sequences(observed);
    if (observed.entries.length < 2) return;
    const runs = observed.entries.map(allWords);
    this.learnFixedTimes(runs);
    this.learnWords(runs);
  }

  splitValue(entry: Entry, leaf: Leaf): ValuePart[] {
    const { knownValues } = this.observed;
    return wordsIn(entry, leaf).flatMap((word) => {
      const kind = this.kindBySlot.get(word.slot);
      const text = wordText(word);
      const parts = this.splitByFormat(word);
      if (kind !== undefined && isBinary(text)) return [...parts.filter(({ id }) => id !== null), wildcardPart(text)];
      if (kind === 'varies') return [wildcardPart(text)];
      const isId = kind === 'id' || (parts[0]?.kind !== 'id' && this.idLengths.has(`${word.slot} ${text.length}`));
      return isId && !knownValues.has(text) && !knownValues.has(normalizeId(text))
        ? [idPart('id', text, normalizeId(text))]
        : parts;
    });
  }

  private splitByFormat(word: Word): ValuePart[] {
    const { knownValues } = this.observed;
    return word.tokens.map((token, at) => {
      const { text } = token;
      if (token.kind === 'time') return this.timePart(word, text, token.instant, token.isDate);
      if (token.kind === 'id') return knownValues.has(token.id) ? literalPart(text) : idPart('id', text, token.id);
      if (token.kind === 'text') return literalPart(text);
      const isLong = text.length >= 8 && !knownValues.has(text);
      return this.sequences.classifyToken(word, at) ?? (isLong ? this.longNumberPart(word, at) : literalPart(text));
    });
  }

  /**
   * Interprets a long number as a time, or as an id like `order_1790000000000`. Snowflake ids are learned from the
   * baseline instead.
   */
  private longNumberPart(word: Word, at: number): ValuePart {
    const { text = '' } = word.tokens[at] ?? {};
    const instant = compactInstant(text) ?? parseEpoch(text);
    if (instant === null || this.fixedTimes.has(fieldKey(word.entry, word.leaf))) return literalPart(text);
    const distance = Math.abs(instant - this.startedAt);
    const isRecent = distance < 2 * DAY;
    if (text.length === 8) return isRecent ? this.timePart(word, text, instant, true) : literalPart(text);
    const prefix = /\p{L}{1,20}[_-]?$/u.exec(word.tokens[at - 1]?.text ?? '')?.[0] ?? '';
    if (isRecent && (prefix !== '' || word.leaf.column?.isKey || isIdName(word.leaf.name))) {
      // Time-based ids may collide if they have second precision, or millisecond precision and no prefix.
      const isUnique = text.length > 13 || (prefix !== '' && text.length === 13);
      return { ...idPart('id', text, prefix + text), ...(!isUnique && { id: null }) };
    }
    // A Snowflake id also parses as micro- or nanoseconds. Treat such a number as a time only if it is recent or a
    // whole number of days from now.
    const isTime = isRecent || !/^\d{15,}$/.test(text) || (distance + 60_000) % DAY < 120_000;
    return isTime ? this.timePart(word, text, instant, false) : literalPart(text);
  }

  private timePart({ entry, leaf }: Word, text: string, instant: number, isDate: boolean): ValuePart {
    const { knownValues } = this.observed;
    if (Number.isNaN(instant)) return knownValues.has(text) ? literalPart(text) : anyTimePart(text);
    // Go uses the zero time in place of null.
    if (knownValues.hasInstant(instant) || instant < DAY || this.fixedTimes.has(fieldKey(entry, leaf)))
      return literalPart(text);
    if (isDate) return this.hasMidnightPassed() ? anyTimePart(text) : literalPart(text);
    return { ...anyTimePart(text), instant };
  }

  /** Whether the date has changed since the baseline runs, in UTC or in the local time zone. */
  private hasMidnightPassed(): boolean {
    const from = new Date(this.startedAt - 3_600_000);
    const to = new Date(this.clock());
    return from.getUTCDate() !== to.getUTCDate() || from.getDate() !== to.getDate();
  }

  /**
   * Finds the fields whose timestamps are the same in every run. These are either derived from the input, such as a
   * subscription end date, or amounts that only look like timestamps.
   */
  private learnFixedTimes(runs: readonly (readonly Word[])[]): void {
    const { knownValues, deltas } = this.observed;
    const [first, ...others] = runs.map((words) => {
      const tokens = new Map<string, Token[]>();
      for (const word of words)
        for (const token of word.tokens)
          if (token.kind === 'time' ? !token.isDate : token.kind === 'digits' && parseEpoch(token.text) !== null)
            addTo(tokens, fieldKey(word.entry, word.leaf), token);
      return tokens;
    });
    const textsOf = (tokens: readonly Token[] = []) => tokens.map(({ text }) => text);
    for (const [field, tokens] of first ?? []) {
      const isFarFromStart = (instant: number) => Math.abs(instant - this.startedAt) > DAY;
      const isAddedTo = deltas.get(field)?.some((step) => knownValues.isInput(String(Math.abs(step))));
      // The runs send their input at different seconds, but the minute may be the same, and one timestamp may match by
      // chance.
      const isSteady = (instant: number) =>
        isFarFromStart(instant) || (new Set(textsOf(tokens)).size > 1 && instant % 60_000 !== 0);
      const isFixed = (token: Token) =>
        token.kind === 'time'
          ? knownValues.isMinuteAligned(token.instant) && isFarFromStart(token.instant)
          : isAddedTo || isSteady(compactInstant(token.text) ?? parseEpoch(token.text) ?? 0);
      if (tokens.every(isFixed) && others.every((other) => isSameMultiset(textsOf(other.get(field)), textsOf(tokens))))
        this.fixedTimes.add(field);
    }
  }

  private learnWords(runs: readonly (readonly Word[])[]): void {
    const timed = runs.map((words, run) => {
      const period = this.observed.observations.runs[run]?.at(-1)?.period ?? { from: 0, to: 0 };
      return words.map((word) => ({ ...word, field: word.slot, period, parts: this.splitByFormat(word) }));
    });
    const matched = matchTimes(timed.flat());
    const bySlot = timed.map((words) =>
      groupBy(
        words.map((word): ParsedWord => ({ ...word, parts: word.parts.map(matched) })),
        ({ slot }) => slot,
      ),
    );
    const keys = new Set(runs.flat().flatMap((word) => (word.leaf.column?.isKey ? wordText(word) : [])));
    for (const [slot, first] of bySlot[0] ?? []) {
      const all = bySlot.map((slots) => slots.get(slot) ?? []);
      const differ = (of: (word: ParsedWord) => string) =>
        all.some((samples) => !isSameMultiset(samples.map(of), first.map(of)));
      if (all.some(({ length }) => length !== first.length) || !differ(wordText)) continue;
      // A value that is constant within a run and is not a row key identifies the process, so it changes on restart.
      const identifiesProcess =
        all.every((words) => new Set(words.map(wordText)).size === 1) &&
        this.spansInputs(first) &&
        !all.flat().some((word) => keys.has(wordText(word)) || word.parts.some(({ kind }) => kind === 'sequence'));
      if (differ(normalizeCell)) {
        const kind = this.classifyVaryingWord(all);
        if (kind !== null) this.kindBySlot.set(slot, identifiesProcess ? 'varies' : kind);
        continue;
      }
      if (identifiesProcess && first.some((word) => cellIds(word).length > 0)) this.kindBySlot.set(slot, 'varies');
      for (const { parts } of first)
        if (parts.length === 1 && parts[0]?.kind === 'id') this.idLengths.add(`${slot} ${parts[0].text.length}`);
    }
  }

  /** Whether the words occur in several entries that are not just versions of one row. */
  private spansInputs(words: readonly Word[]): boolean {
    const identityOf = ({ entry }: Word) => {
      const keys = entry.leaves.filter(({ column }) => column?.isKey).map(({ text }) => text);
      return JSON.stringify(keys.length > 0 ? keys : entry.item);
    };
    return new Set(words.map(identityOf)).size > 1;
  }

  /**
   * Classifies a word that differs between the baseline runs. Returns null if it must not differ: a status, or a number
   * that the input sets or increments.
   */
  private classifyVaryingWord(runs: readonly (readonly ParsedWord[])[]): 'id' | 'varies' | null {
    const { knownValues, deltas } = this.observed;
    const words = runs.flat();
    const texts = [...new Set(words.map(wordText))].filter((text) => !knownValues.has(text));
    const [word] = words;
    if (!word || texts.length === 0 || word.leaf.type === 'word') return null;
    const { name, column } = word.leaf;
    const isId = isIdName(name) || Boolean(column?.isKey || column?.references);
    const isLong = texts.every((text) => text.length >= 6);
    if (texts.every((text) => /^\d{15,}$/.test(text))) return 'id';
    if (
      words.some(({ parts }) => parts.some(({ kind }) => kind === 'time')) &&
      words.every(({ parts }) => parts.length === 1)
    )
      return isId ? 'id' : 'varies';
    if (texts.every((text) => /^-?[\d.]+(e[+-]?\d+)?$/i.test(text))) {
      const isAddedTo = deltas
        .get(fieldKey(word.entry, word.leaf))
        ?.some((step) => step !== 0 && knownValues.isInput(String(Math.abs(step))));
      const isCopied = runs.some((run) => run.every(({ leaf }) => knownValues.isFromInput(leaf)));
      if (isAddedTo || isCopied) return null;
      if (isId && isLong) return 'id';
      return column?.isKey || column?.references ? null : 'varies';
    }
    if (texts.every(isEnumWord) && !(isId && isLong)) return null;
    return isLong && !texts.some((text) => /^[\d.]+\p{L}{1,2}\.?$/u.test(text)) ? 'id' : 'varies';
  }
}

/** Parses a compact date such as `20261003`, optionally followed by the time of day. */
function compactInstant(digits: string): number | null {
  const match = /^(20\d\d)([01]\d)([0-3]\d)(?:([0-2]\d)([0-5]\d)([0-5]\d)\d*)?$/.exec(digits);
  if (match === null) return null;
  const [year = 0, month = 1, day = 1, ...clock] = match.slice(1).map((number) => Number(number ?? 0));
  return Date.UTC(year, month - 1, day, ...clock);
}
