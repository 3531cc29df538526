// Converts between dates and times as people write them, and the numbers that Avro stores.

import type { LogicalType } from './types.ts';

export type TimeType = Exclude<LogicalType, { name: 'decimal' }>;

const millisecondsPerDay = 86_400_000;
const dateAndClock = /^(\d{4}-\d\d-\d\d)(?:[T ]([\d:.]+) ?(Z|[+-]\d\d(?::?\d\d)?)?)?$/i;
const clockPattern = /^([01]\d|2[0-3]):([0-5]\d)(?::([0-5]\d)(?:\.(\d{1,9}))?)?$/;

/** Returns null if the text is not such a time. A time without a zone is in UTC, and extra decimal places are dropped. */
export function parseTime(text: string, type: TimeType): bigint | null {
  if (type.name === 'time') return parseClock(text, type.digits);
  const [, date = '', clock, zone = 'Z'] = dateAndClock.exec(text) ?? [];
  const midnight = Date.parse(`${date}T00:00:00Z`);
  // JavaScript turns February 30 into March 2.
  if (Number.isNaN(midnight) || !new Date(midnight).toISOString().startsWith(date)) return null;
  if (!('digits' in type)) return clock === undefined ? BigInt(midnight / millisecondsPerDay) : null;
  const sinceMidnight = parseClock(clock ?? '00:00', type.digits);
  const offset = type.name === 'timestamp' ? parseZone(zone) : 0;
  return sinceMidnight === null ? null : BigInt(midnight / 1000 - offset) * unitsPerSecond(type.digits) + sinceMidnight;
}

const unitsPerSecond = (digits: number): bigint => 10n ** BigInt(digits);

function parseClock(text: string, digits: number): bigint | null {
  const [, hours, minutes, seconds = '0', fraction = ''] = clockPattern.exec(text) ?? [];
  if (hours === undefined) return null;
  const wholeSeconds = Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds);
  return BigInt(wholeSeconds) * unitsPerSecond(digits) + BigInt(fraction.padEnd(digits, '0').slice(0, digits));
}

/** Returns the offset from UTC in seconds. */
function parseZone(zone: string): number {
  const [, sign, hours = '0', minutes = '0'] = /^([+-])(\d\d):?(\d\d)?$/.exec(zone) ?? [];
  return (sign === '-' ? -1 : 1) * (Number(hours) * 3600 + Number(minutes) * 60);
}

/** Returns null if the number is outside the years 0 to 9999, or outside one day for a time of day. */
export function formatTime(count: bigint, type: TimeType): string | null {
  if (!('digits' in type)) return toIso(Number(count) * millisecondsPerDay)?.slice(0, 10) ?? null;
  const unit = unitsPerSecond(type.digits);
  const fraction = ((count % unit) + unit) % unit;
  const dateTime = toIso(Number((count - fraction) / unit) * 1000);
  if (dateTime === null) return null;
  const text = `${dateTime}.${String(fraction).padStart(type.digits, '0')}`;
  if (type.name === 'time') return /^1970-01-01T(.*)/.exec(text)?.[1] ?? null;
  return type.name === 'timestamp' ? `${text}Z` : text;
}

function toIso(milliseconds: number): string | null {
  return /^\d{4}-.{14}/.exec(new Date(milliseconds).toJSON() ?? '')?.[0] ?? null;
}
