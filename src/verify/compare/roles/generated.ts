import { addTo, isSameMultiset } from '../../../common/base/groups.ts';
import { isBinary } from '../binary.ts';
import { type Entry, fieldKey, type Leaf } from '../entries.ts';
import { anyTimePart, cellIds, idPart, literalPart, normalizeCell, type ValuePart, wildcardPart } from '../facts.ts';
import { DAY } from '../known-values.ts';
import { normalizeId, parseEpoch, type Token } from '../scan.ts';
import { matchTimes } from '../times.ts';
import type { BaselineAnalysis } from './baseline-analysis.ts';
import { isIdName } from './names.ts';
import { Sequences } from './sequences.ts';
import { allWords, type Word, wordsIn, wordText } from './words.ts';

type ParsedWord = Word & { readonly parts: readonly ValuePart[] };

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
/** The digits of a compact date such as `20261003`, and of Unix time in milliseconds. */
const COMPACT_DATE_LENGTH = 8;
const EPOCH_MILLIS_LENGTH = 13;
/** A shorter random value could repeat by chance. */
const MIN_ID_LENGTH = 6;

const SNOWFLAKE_ID = /^\d{15,}$/;
const DECIMAL_NUMBER = /^-?[\d.]+(e[+-]?\d+)?$/i;
/** A measurement such as `12ms`. */
const NUMBER_WITH_UNIT = /^[\d.]+\p{L}{1,2}\.?$/u;
/** The letters before the number in an id such as `order_1790000000000`. */
const ID_PREFIX = /\p{L}{1,20}[_-]?$/u;

/** All uppercase, or lowercase words with optional capitals, and at most one other character at each end. */
const ENUM_SPELLING = /^\P{L}?([\p{Lu}_.-]+|(\p{Lu}?[\p{Ll}_.-]{2,})+|\p{Ll})\P{L}?$/u;

/** Whether the word is spelled like an enum constant: `PAID`, `paid` or `PaymentFailed`. */
const isEnumWord = (word: string): boolean => ENUM_SPELLING.test(word) && !/\d/.test(word);

/** Detects generated ids and times in a value, from their format and from what varies between the baseline runs. */
export class GeneratedValues {
  private readonly observed: BaselineAnalysis;
  private readonly clock: () => number;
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

  constructor(observed: BaselineAnalysis, clock: () => number) {
    this.observed = observed;
    this.clock = clock;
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
      if (!isId) return parts;
      const isKnownValue = knownValues.has(text) || knownValues.has(normalizeId(text));
      return isKnownValue ? parts : [idPart('id', text, normalizeId(text))];
    });
  }

  private splitByFormat(word: Word): ValuePart[] {
    const { knownValues } = this.observed;
    return word.tokens.map((token, tokenIndex) => {
      const { text } = token;
      if (token.kind === 'time') return this.timePart(word, token);
      if (token.kind === 'id') return knownValues.has(token.id) ? literalPart(text) : idPart('id', text, token.id);
      if (token.kind === 'text') return literalPart(text);
      const isLong = text.length >= COMPACT_DATE_LENGTH && !knownValues.has(text);
      return (
        this.sequences.classifyToken(word, tokenIndex) ??
        (isLong ? this.longNumberPart(word, tokenIndex) : literalPart(text))
      );
    });
  }

  /**
   * Interprets a long number as a time, or as an id like `order_1790000000000`. Snowflake ids are learned from the
   * baseline instead.
   */
  private longNumberPart(word: Word, tokenIndex: number): ValuePart {
    const { text = '' } = word.tokens[tokenIndex] ?? {};
    const instant = parseCompactDate(text) ?? parseEpoch(text);
    if (instant === null || this.fixedTimes.has(fieldKey(word.entry, word.leaf))) return literalPart(text);
    const distance = Math.abs(instant - this.startedAt);
    const isRecent = distance < 2 * DAY;
    if (text.length === COMPACT_DATE_LENGTH)
      return isRecent ? this.timePart(word, { text, instant, isDate: true }) : literalPart(text);
    const prefix = ID_PREFIX.exec(word.tokens[tokenIndex - 1]?.text ?? '')?.[0] ?? '';
    if (isRecent && (prefix !== '' || word.leaf.column?.isKey || isIdName(word.leaf.name))) {
      // Time-based ids may collide if they have second precision, or millisecond precision and no prefix.
      const isUnique = text.length > EPOCH_MILLIS_LENGTH || (prefix !== '' && text.length === EPOCH_MILLIS_LENGTH);
      const part = idPart('id', text, prefix + text);
      return isUnique ? part : { ...part, id: null };
    }
    // A Snowflake id also parses as micro- or nanoseconds. Treat such a number as a time only if it is recent or a
    // whole number of days from now.
    const isWholeDaysAway = (distance + MINUTE) % DAY < 2 * MINUTE;
    const isTime = isRecent || !SNOWFLAKE_ID.test(text) || isWholeDaysAway;
    return isTime ? this.timePart(word, { text, instant, isDate: false }) : literalPart(text);
  }

  private timePart(
    { entry, leaf }: Word,
    { text, instant, isDate }: { text: string; instant: number; isDate: boolean },
  ): ValuePart {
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
    const from = new Date(this.startedAt - HOUR);
    const to = new Date(this.clock());
    return from.getUTCDate() !== to.getUTCDate() || from.getDate() !== to.getDate();
  }

  /**
   * Finds the fields whose timestamps are the same in every run. These are either derived from the input, such as a
   * subscription end date, or amounts that only look like timestamps.
   */
  private learnFixedTimes(runs: readonly (readonly Word[])[]): void {
    const { knownValues, deltas } = this.observed;
    const [firstRun, ...otherRuns] = runs.map((words) => {
      const tokens = new Map<string, Token[]>();
      for (const word of words)
        for (const token of word.tokens) if (isTimestamp(token)) addTo(tokens, fieldKey(word.entry, word.leaf), token);
      return tokens;
    });
    const textsOf = (tokens: readonly Token[] = []) => tokens.map(({ text }) => text);
    for (const [field, tokens] of firstRun ?? []) {
      const isFarFromStart = (instant: number) => Math.abs(instant - this.startedAt) > DAY;
      const isIncrementedByInput = deltas.get(field)?.some((step) => knownValues.isInput(String(Math.abs(step))));
      // The runs send their input at different seconds, but the minute may be the same, and one timestamp may match by
      // chance.
      const cannotMatchByChance = (instant: number) =>
        isFarFromStart(instant) || (new Set(textsOf(tokens)).size > 1 && instant % MINUTE !== 0);
      const isFixed = (token: Token) =>
        token.kind === 'time'
          ? knownValues.isMinuteAligned(token.instant) && isFarFromStart(token.instant)
          : isIncrementedByInput || cannotMatchByChance(parseCompactDate(token.text) ?? parseEpoch(token.text) ?? 0);
      if (
        tokens.every(isFixed) &&
        otherRuns.every((other) => isSameMultiset(textsOf(other.get(field)), textsOf(tokens)))
      )
        this.fixedTimes.add(field);
    }
  }

  private learnWords(runs: readonly (readonly Word[])[]): void {
    const timedRuns = runs.map((words, run) => {
      const period = this.observed.observations.runs[run]?.at(-1)?.period ?? { from: 0, to: 0 };
      return words.map((word) => ({ ...word, field: word.slot, period, parts: this.splitByFormat(word) }));
    });
    const labelTime = matchTimes(timedRuns.flat());
    const bySlot = timedRuns.map((words) =>
      Map.groupBy(
        words.map((word): ParsedWord => ({ ...word, parts: word.parts.map(labelTime) })),
        ({ slot }) => slot,
      ),
    );
    const rowKeys = new Set(runs.flat().flatMap((word) => (word.leaf.column?.isKey ? wordText(word) : [])));
    const identifiesRow = (word: ParsedWord) =>
      rowKeys.has(wordText(word)) || word.parts.some(({ kind }) => kind === 'sequence');
    for (const [slot, firstRunWords] of bySlot[0] ?? []) {
      const wordsByRun = bySlot.map((slots) => slots.get(slot) ?? []);
      const differsBetweenRuns = (toText: (word: ParsedWord) => string) =>
        wordsByRun.some((samples) => !isSameMultiset(samples.map(toText), firstRunWords.map(toText)));
      if (wordsByRun.some(({ length }) => length !== firstRunWords.length) || !differsBetweenRuns(wordText)) continue;
      // A value that is constant within a run and is not a row key identifies the process, so it changes on restart.
      const identifiesProcess =
        wordsByRun.every((words) => new Set(words.map(wordText)).size === 1) &&
        this.spansInputs(firstRunWords) &&
        !wordsByRun.flat().some(identifiesRow);
      if (differsBetweenRuns(normalizeCell)) {
        const kind = this.classifyVaryingWord(wordsByRun);
        if (kind !== null) this.kindBySlot.set(slot, identifiesProcess ? 'varies' : kind);
        continue;
      }
      if (identifiesProcess && firstRunWords.some((word) => cellIds(word).length > 0))
        this.kindBySlot.set(slot, 'varies');
      for (const { parts } of firstRunWords)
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
    const isLong = texts.every((text) => text.length >= MIN_ID_LENGTH);
    if (texts.every((text) => SNOWFLAKE_ID.test(text))) return 'id';
    const hasTime = words.some(({ parts }) => parts.some(({ kind }) => kind === 'time'));
    if (hasTime && words.every(({ parts }) => parts.length === 1)) return isId ? 'id' : 'varies';
    if (texts.every((text) => DECIMAL_NUMBER.test(text))) {
      const isIncrementedByInput = deltas
        .get(fieldKey(word.entry, word.leaf))
        ?.some((step) => step !== 0 && knownValues.isInput(String(Math.abs(step))));
      const isCopiedFromInput = runs.some((run) => run.every(({ leaf }) => knownValues.isFromInput(leaf)));
      if (isIncrementedByInput || isCopiedFromInput) return null;
      if (isId && isLong) return 'id';
      return column?.isKey || column?.references ? null : 'varies';
    }
    if (texts.every(isEnumWord) && !(isId && isLong)) return null;
    return isLong && !texts.some((text) => NUMBER_WITH_UNIT.test(text)) ? 'id' : 'varies';
  }
}

function isTimestamp(token: Token): boolean {
  if (token.kind === 'time') return !token.isDate;
  return token.kind === 'digits' && parseEpoch(token.text) !== null;
}

/** Parses a compact date such as `20261003`, optionally followed by the time of day. */
function parseCompactDate(digits: string): number | null {
  const match = /^(20\d\d)([01]\d)([0-3]\d)(?:([0-2]\d)([0-5]\d)([0-5]\d)\d*)?$/.exec(digits);
  if (match === null) return null;
  const [year = 0, month = 1, day = 1, ...timeOfDay] = match.slice(1).map((number) => Number(number ?? 0));
  return Date.UTC(year, month - 1, day, ...timeOfDay);
}
