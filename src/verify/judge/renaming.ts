import type { SetAside } from './difference.js';
import { type Entry, isBinary, type Leaf, placeKey } from './entries.js';
import { DAY, type Given } from './given.js';
import { addTo, isSameBag } from './groups.js';
import { isAmountName, isIdName, isStatusName, isTimeName, isTokenName, named } from './names.js';
import { epochOf, scan, spellingOf, type Token } from './scan.js';

/** A piece of a value. Two pieces are alike if their `shape` is; an `id` must also be renamed consistently. */
export interface Part {
  readonly kind: 'text' | 'integer' | 'id' | 'sequence' | 'time' | 'varies';
  readonly text: string;
  readonly shape: string;
  readonly id: string | null;
}

export interface Cell {
  readonly leaf: Leaf;
  readonly parts: readonly Part[];
}

/** An entry as it is compared. */
export interface Fact {
  readonly entry: Entry;
  readonly cells: readonly Cell[];
  /** How many equal events, or deliveries of one, it stands for. */
  readonly copies: number;
}

/** Starts each shape that is not the value itself. */
const MARK = '\u0000';
const literal = (text: string): Part => ({ kind: 'text', text, shape: text, id: null });
export const renamed = (kind: 'id' | 'sequence', text: string, id: string): Part => ({
  kind,
  text,
  shape: `${MARK}id`,
  id,
});
export const varying = (text: string): Part => ({ kind: 'varies', text, shape: `${MARK}any`, id: null });

export const shapeOfCell = ({ parts }: Cell): string => parts.map(({ shape }) => shape).join('');
export const shapeOf = ({ entry, cells }: Fact): string =>
  `${placeKey(entry.place)}\n${cells.map((cell) => `${cell.leaf.path}${MARK}=${shapeOfCell(cell)}`).join('\n')}`;
export const idsOfCell = ({ parts }: Cell): string[] => parts.flatMap(({ id }) => id ?? []);
export const whyOf = ({ kind }: Part): SetAside['why'] | null => (kind === 'text' || kind === 'integer' ? null : kind);

/** Longer than any verification and shorter than a day, and no usual lifetime of anything. */
const SAME_MOMENT = 10.5 * 3_600_000;
const isProcessName = named(
  /(^|_)(worker|host(name)?|instance|node|pod|pid|thread|consumer|producer|publisher|relay|processor|member|run|boot|app)(_(id|name))?$|_by$/,
);
const isRequestName = named(/^(x_)?(request|correlation)_?id$/);
const isEnumWord = (word: string): boolean =>
  /^\P{L}?([\p{Lu}_.-]+|(\p{Lu}?[\p{Ll}_.-]{2,})+|\p{Ll})\P{L}?$/u.test(word) && !/\d/.test(word);

/** Finds the generated ids and the times in a value, by their form and by what varies between the clean runs. */
export class Renaming {
  /** What stands at a word of a field, if its form does not tell. */
  private readonly learnt = new Map<string, 'id' | 'varies'>();
  /** The lengths of the ids that fill a word, since a random hexadecimal id may have digits only. */
  private readonly idLengths = new Set<string>();
  private readonly fixedTimes = new Set<string>();
  private readonly moments = new Map<string, number[]>();
  private readonly startedAt: number;

  constructor(
    private readonly given: Given,
    private readonly clock: () => number,
  ) {
    this.startedAt = clock();
  }

  /** `runs` has the entries of all checkpoints of each clean run. */
  learn(runs: readonly (readonly Entry[])[]): void {
    if (runs.length < 2) return;
    this.learnFixedTimes(runs);
    const words = runs.map((entries) => this.wordsBySlot(entries));
    const keys = new Set(
      runs.flat().flatMap(({ leaves }) => leaves.filter((leaf) => leaf.column?.isKey).map(({ text }) => text)),
    );
    for (const [slot, first] of words[0] ?? []) {
      const all = words.map((each) => each.get(slot) ?? []);
      const leaf = first[0]?.leaf;
      if (leaf === undefined || all.some(({ length }) => length !== first.length)) continue;
      const differ = (of: (word: Word) => string) => all.some((each) => !isSameBag(each.map(of), first.map(of)));
      if (!differ(textOf)) continue;
      const texts = [...new Set(all.flat().map(textOf))].filter((text) => !this.given.has(text));
      const hasId = first.some(({ parts }) => parts.some(({ id }) => id !== null));
      // One value for a whole run that is no row's key names the process, and changes with a restart.
      const isOfProcess =
        !isIdName(leaf.name) &&
        all.every((each) => new Set(each.map(textOf)).size === 1) &&
        new Set(first.map(({ entry }) => JSON.stringify(entry.item))).size > 1 &&
        !texts.some((text) => keys.has(text));
      if (!differ(({ parts }) => parts.map(({ shape }) => shape).join(''))) {
        if (hasId && isOfProcess) this.learnt.set(slot, 'varies');
        for (const { parts } of first) {
          if (parts.length === 1 && parts[0]?.kind === 'id') this.idLengths.add(`${slot} ${parts[0].text.length}`);
        }
      } else {
        const kind = kindOfVarying(leaf, texts);
        if (kind !== null) this.learnt.set(slot, isOfProcess ? 'varies' : kind);
      }
    }
  }

  partsOf(entry: Entry, leaf: Leaf): Part[] {
    const isIncidental =
      isProcessName(leaf.name) || (isRequestName(leaf.name) && !leaf.column?.isKey && entry.table !== null);
    return this.wordsOf(entry, leaf).flatMap((word) => {
      const kind = this.learnt.get(word.slot);
      const text = textOf(word);
      if (kind !== undefined && isBinary(text)) return [...word.parts.filter(({ id }) => id !== null), varying(text)];
      const isId = kind === 'id' || (word.parts[0]?.kind !== 'id' && this.idLengths.has(`${word.slot} ${text.length}`));
      if (kind === 'varies') return [varying(text)];
      const parts =
        isId && !this.given.has(text) && !this.given.has(spellingOf(text))
          ? [renamed('id', text, spellingOf(text))]
          : word.parts;
      return isIncidental && !leaf.column?.references
        ? parts.map((part) => (part.id === null ? part : varying(part.text)))
        : parts;
    });
  }

  private wordsOf(entry: Entry, leaf: Leaf): Word[] {
    if (leaf.text === null) return [];
    const field = `${placeKey(entry.place)} ${leaf.field}`;
    const words = splitWords(leaf);
    return words.map((tokens, index) => ({
      entry,
      leaf,
      slot: `${field} ${index}/${words.length}`,
      tokens,
      parts: tokens.map((token, at) => this.partOf(token, field, leaf, tokens[at - 1]?.text ?? '')),
    }));
  }

  private partOf(token: Token, field: string, leaf: Leaf, before: string): Part {
    const { text } = token;
    if (token.kind === 'time') return this.timePart(text, token.instant, token.isDate, field);
    if (token.kind === 'id') return this.given.has(token.id) ? literal(text) : renamed('id', text, token.id);
    if (token.kind === 'text' || isAmountName(leaf.name)) return literal(text);
    const long = text.length >= 8 && !this.given.has(text) ? this.longNumberPart(text, field, leaf, before) : null;
    if (long !== null) return long;
    return /^\d+$/.test(text) ? { kind: 'integer', text, shape: text, id: null } : literal(text);
  }

  /** A time, a snowflake or the clock inside an id such as `order_1790000000000`; null for any other number. */
  private longNumberPart(text: string, field: string, { name }: Leaf, before: string): Part | null {
    const instant = epochOf(text) ?? compactInstant(text);
    const isRecent = instant !== null && Math.abs(instant - this.startedAt) < 2 * DAY;
    if (text.length === 8) return isRecent ? this.timePart(text, instant, true, field) : null;
    const prefix = /[A-Za-z]{1,20}[_-]?$/.exec(before)?.[0] ?? '';
    const isId = isIdName(name) || (prefix !== '' && !isTimeName(name));
    if (isId && /^\d{15,}$/.test(text)) return renamed('id', text, text);
    if (instant === null || !(isRecent || isTimeName(name))) return null;
    if (!isId) return this.timePart(text, instant, false, field);
    // Two ids of one second, or of one millisecond without a prefix, may be equal by chance.
    return { ...renamed('id', text, prefix + text), ...((prefix === '' || text.length < 13) && { id: null }) };
  }

  /** Times are not told apart by equality, which is chance, but by their distance: in 30 days is not in 60 days. */
  private timePart(text: string, instant: number, isDate: boolean, field: string): Part {
    const time = (label: string | number): Part => ({ kind: 'time', text, shape: `${MARK}time ${label}`, id: null });
    if (Number.isNaN(instant)) return this.given.has(text) ? literal(text) : time('');
    // Go's zero time is its null.
    if (this.given.hasInstant(instant) || instant < DAY || this.fixedTimes.has(field)) return literal(text);
    if (isDate && !this.hasMidnightPassed()) return literal(text);
    if (isDate) return time(0);
    const moments = this.moments.get(field) ?? [];
    this.moments.set(field, moments);
    const index = moments.findIndex((moment) => Math.abs(moment - instant) < SAME_MOMENT);
    return time(index < 0 ? moments.push(instant) - 1 : index);
  }

  /** In UTC or here, since the clean runs. */
  private hasMidnightPassed(): boolean {
    const [from, to] = [new Date(this.startedAt - 3_600_000), new Date(this.clock())];
    return from.getUTCDate() !== to.getUTCDate() || from.getDate() !== to.getDate();
  }

  /** A time that is computed from a given one, such as the end of a subscription, is the same in every run. */
  private learnFixedTimes(runs: readonly (readonly Entry[])[]): void {
    const [first, ...others] = runs.map((entries) => {
      const instants = new Map<string, number[]>();
      for (const { place, leaves } of entries) {
        for (const { field, text } of leaves) {
          for (const token of scan(text ?? '')) {
            if (token.kind === 'time' && !token.isDate) addTo(instants, `${placeKey(place)} ${field}`, token.instant);
          }
        }
      }
      return instants;
    });
    for (const [field, instants] of first ?? []) {
      const isRound = instants.every(
        (instant) => this.given.hasSecondOf(instant) && Math.abs(instant - this.startedAt) > DAY,
      );
      if (isRound && others.every((other) => isSameBag(other.get(field) ?? [], instants))) this.fixedTimes.add(field);
    }
  }

  private wordsBySlot(entries: readonly Entry[]): Map<string, Word[]> {
    const slots = new Map<string, Word[]>();
    for (const entry of entries) {
      for (const leaf of entry.leaves) for (const word of this.wordsOf(entry, leaf)) addTo(slots, word.slot, word);
    }
    return slots;
  }
}

/** What varies is learnt word by word, so that a random word does not hide the amount next to it. */
interface Word {
  readonly entry: Entry;
  readonly leaf: Leaf;
  readonly slot: string;
  readonly tokens: readonly Token[];
  readonly parts: readonly Part[];
}

const textOf = ({ tokens }: Word): string => tokens.map(({ text }) => text).join('');

function splitWords({ text, type, field }: Leaf): Token[][] {
  if (text === null || text === '') return [];
  if (type === 'word') return [[{ kind: 'text', text }]];
  const tokens = scan(text);
  if (isBinary(text)) return [tokens];
  const isPath = field === 'request' || /^(https?:\/)?\/[^+=]*$/.test(text);
  const gaps = isPath ? /([\s/]+)/ : /([\s,;"'()<>{}]+)/;
  const words: Token[][] = [[]];
  for (const token of tokens) {
    if (token.kind !== 'text') words.at(-1)?.push(token);
    else {
      for (const [index, piece] of token.text.split(gaps).entries()) {
        if (index % 2 === 1) words.push([{ kind: 'text', text: piece }], []);
        else if (piece !== '') words.at(-1)?.push({ kind: 'text', text: piece });
      }
    }
  }
  return words.filter(({ length }) => length > 0);
}

/** Null for what must not vary: a status, another enumerated word, an amount or a sequence value. */
function kindOfVarying({ name, type, column, field }: Leaf, texts: readonly string[]): 'id' | 'varies' | null {
  if (texts.length === 0 || type === 'word' || isStatusName(name) || isAmountName(name)) return null;
  if (column?.sequence && field === column.name) return null;
  const isId = isIdName(name) || isTokenName(name);
  if (texts.every((text) => /^-?[\d.]+(e[+-]?\d+)?$/i.test(text))) {
    if (!isIdName(name) && !column?.references) return 'varies';
    return texts.every((text) => text.length >= 6) ? 'id' : null;
  }
  if (texts.every(isEnumWord) && !(isId && texts.every((text) => text.length >= 6)) && !isProcessName(name))
    return null;
  return texts.every((text) => text.length >= 6 && !/^[\d.]+\p{L}{1,2}\.?$/u.test(text)) ? 'id' : 'varies';
}

/** `20261003`, or with the time of day. */
function compactInstant(digits: string): number | null {
  const match = /^(20\d\d)([01]\d)([0-3]\d)(?:([0-2]\d)([0-5]\d)([0-5]\d)\d*)?$/.exec(digits);
  if (match === null) return null;
  const [year = 0, month = 1, day = 1, ...clock] = match.slice(1).map((number) => Number(number ?? 0));
  return Date.UTC(year, month - 1, day, ...clock);
}
