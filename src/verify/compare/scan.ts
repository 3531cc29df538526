/** A segment of a string. `id` is lowercase and has no dashes. */
export type Token =
  | { readonly kind: 'text' | 'digits'; readonly text: string }
  | { readonly kind: 'id'; readonly text: string; readonly id: string }
  /** `instant` is NaN for a time of day. */
  | { readonly kind: 'time'; readonly text: string; readonly instant: number; readonly isDate: boolean };

const MONTHS = 'Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec';
const MONTH = `(?:${MONTHS})[a-z]{0,6}`;
const WEEKDAY = '(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]{0,6},? )?';
const CLOCK = String.raw`\d\d?:\d\d(?::\d\d(?:[.,]\d{1,9})?)?(?:\s[AP]M)?`;
/** Includes the suffixes of Java and Go: `[Europe/Moscow]` and ` MSK m=+0.01`. */
const ZONE = String.raw`(?:Z| ?[+-]\d\d(?::?\d\d)?(?!\d))?(?:\[[\w/+-]{1,40}\]| (?:UTC|GMT|MSK|[A-Z]{1,3}T)\b(?:[+-]\d{4})?)?(?: m=[+-][\d.]+)?`;
const wholeWord = (pattern: string) => `(?<![A-Za-z\\d])(?:${pattern})(?![A-Za-z\\d])`;

const FORMATS = {
  uuid: '[\\da-fA-F]{8}(?:-[\\da-fA-F]{4}){3}-[\\da-fA-F]{12}',
  iso: String.raw`(?<!\d)\d{4}[-/.]\d\d[-/.]\d\d(?:[T _]${CLOCK}${ZONE}|(?!\d))`,
  local: String.raw`(?<!\d)\d\d?[-/.]\d\d?[-/.]20\d\d(?:,? ${CLOCK}${ZONE}|(?!\d))`,
  spelledOut: String.raw`\b${WEEKDAY}(?:\d\d? ${MONTH} \d{4}|${MONTH} {1,2}\d\d?,? \d{4}),? ${CLOCK}${ZONE}|\b${WEEKDAY}${MONTH} {1,2}\d\d? ${CLOCK}${ZONE} \d{4}`,
  compact: String.raw`(?<![\da-fA-F])20\d\d[01]\d[0-3]\d[T_-][0-2]\d[0-5]\d[0-5]\d(?![\da-fA-F])`,
  clock: String.raw`(?<![\d:])\d\d:\d\d:\d\d(?:\.\d{1,9})?(?![\d:])`,
  hex: wholeWord('(?:0x)?(?=\\d*[a-fA-F])[\\da-fA-F]{16,}'),
  // A ULID in either case, a cuid or a KSUID. Ids in other formats are recognized because they differ between the
  // baseline runs.
  token: wholeWord(
    '0[\\dA-HJKMNP-TV-Z]{25}|0[\\da-hjkmnp-tv-z]{25}|c(?=[a-z]*\\d)[a-z\\d]{24}|[1-4](?=\\d*[A-Za-z])[A-Za-z\\d]{26}',
  ),
  digits: String.raw`\d+(?:\.\d+(?:[eE]\+?\d+)?)?`,
};
const FORMAT_NAMES = Object.keys(FORMATS) as (keyof typeof FORMATS)[];
const PATTERN = new RegExp(FORMAT_NAMES.map((name) => `(${FORMATS[name]})`).join('|'), 'g');

export const normalizeId = (id: string): string => id.replaceAll('-', '').toLowerCase();

/** Splits a string into ids, times, numbers and other text, based only on format. */
export function scanTokens(text: string): Token[] {
  const tokens: Token[] = [];
  let end = 0;
  PATTERN.lastIndex = 0;
  for (let match = PATTERN.exec(text); match !== null; match = PATTERN.exec(text)) {
    if (match.index > end) tokens.push({ kind: 'text', text: text.slice(end, match.index) });
    // Each format has one capture group, and groups are numbered from 1.
    const matchedGroup = match.indexOf(match[0], 1);
    tokens.push(toToken(FORMAT_NAMES[matchedGroup - 1], match[0]));
    end = match.index + match[0].length;
  }
  if (end < text.length) tokens.push({ kind: 'text', text: text.slice(end) });
  return tokens;
}

function toToken(format: keyof typeof FORMATS | undefined, text: string): Token {
  if (format === 'digits') return { kind: 'digits', text };
  if (format === 'uuid' || format === 'hex' || format === 'token') {
    return { kind: 'id', text, id: normalizeId(text) };
  }
  if (format === 'clock') return { kind: 'time', text, instant: Number.NaN, isDate: false };
  const dateTime = format === 'compact' ? compactToIso(text) : text;
  const date = parseDate(format === 'compact' ? 'iso' : format, dateTime);
  const clock = parseTimeOfDay(dateTime);
  const time = clock?.time ?? 0;
  return { kind: 'time', text, instant: date + time - (clock?.offset ?? 0), isDate: time === 0 };
}

/** Converts `20261003T090005` to `2026-10-03 09:00:05`. */
const compactToIso = (text: string): string => text.replace(/(....)(..)(..).(..)(..)(..)/, '$1-$2-$3 $4:$5:$6');

function parseDate(format: string | undefined, text: string): number {
  const [first = 0, second = 0, third = 0] = (text.match(/\d+/g) ?? []).map(Number);
  if (format === 'iso') return Date.UTC(first, second - 1, third);
  if (format === 'local') {
    const isMonthFirst = second > 12 || (text.includes('/') && first <= 12);
    return isMonthFirst ? Date.UTC(third, first - 1, second) : Date.UTC(third, second - 1, first);
  }
  const month = MONTHS.split('|').findIndex((name) => text.includes(name));
  return Date.UTC(Number(/ (\d{4})\b/.exec(text)?.[1]), month, first);
}

/** Matches `9:00`, `09:00:05.120 PM` or `09:00:05+03:00`. */
const TIME_OF_DAY = /(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?(?:\s([AP])M)?(?: ?([+-])(\d\d):?(\d\d)?)?/;

function parseTimeOfDay(text: string): { time: number; offset: number } | null {
  const match = TIME_OF_DAY.exec(text);
  if (match === null) return null;
  const [, hour, minute, second = 0, fraction = '', meridiem, sign, zoneHour = 0, zoneMinute = 0] = match;
  const afternoonHours = meridiem === 'P' ? 12 : 0;
  const hours = meridiem === undefined ? Number(hour) : (Number(hour) % 12) + afternoonHours;
  const seconds = (hours * 60 + Number(minute)) * 60 + Number(second);
  const milliseconds = Number(fraction.padEnd(3, '0').slice(0, 3));
  const zoneMinutes = Number(zoneHour) * 60 + Number(zoneMinute);
  return { time: seconds * 1000 + milliseconds, offset: (sign === '-' ? -1 : 1) * zoneMinutes * 60_000 };
}

/** Seconds, milliseconds, microseconds and nanoseconds. */
const UNITS_PER_MILLISECOND = [1e-3, 1, 1e3, 1e6];
/** Whether the Unix time lies between the years 2001 and 2096. */
const isPlausibleTime = (millis: number): boolean => millis >= 1e12 && millis < 4e12;

/**
 * Interprets a number as Unix time in seconds, milliseconds, microseconds or nanoseconds. Returns milliseconds, or null
 * if no unit gives a plausible date.
 */
export function parseEpoch(digits: string): number | null {
  const number = Number(digits);
  const unit = UNITS_PER_MILLISECOND.find((unit) => isPlausibleTime(number / unit));
  return unit === undefined ? null : Math.floor(number / unit);
}
