import { sum } from './sum.ts';

/** Milliseconds since 1970-01-01T00:00:00Z on the scenario's virtual clock. */
export type Instant = number;

/** The initial time of every scenario: shortly after the timestamps in the lessons' data. */
export const scenarioStart: Instant = Date.UTC(2026, 9, 3, 9, 0, 0);

/** ISO 8601 in UTC, without milliseconds if they are zero: `2026-10-03T09:00:00Z`. */
export function isoInstant(instant: Instant): string {
  return new Date(instant).toISOString().replace('.000Z', 'Z');
}

const unitMilliseconds = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000 } as const;

/** Formats a duration in the largest unit that divides it evenly: `5s`, `90min`, `8d`. */
export function formatDuration(milliseconds: number): string {
  const units = ['d', 'h', 'min', 's', 'ms'] as const;
  const unit = units.find((candidate) => milliseconds % unitMilliseconds[candidate] === 0) ?? 'ms';
  return milliseconds === 0 ? '0ms' : `${milliseconds / unitMilliseconds[unit]}${unit}`;
}

/** Parses `500ms`, `2s`, `10m`, `10min`, `3h` or `8d` to milliseconds; null if invalid. */
export function parseDuration(text: string): number | null {
  const match = /^(\d{1,9})(ms|s|m|min|h|d)$/.exec(text);
  if (!match) return null;
  return Number(match[1]) * unitMilliseconds[match[2] as keyof typeof unitMilliseconds];
}

/** Parses an ISO 8601 duration to milliseconds, as `java.time.Duration.parse` does; null if invalid. */
export function parseIsoDuration(text: string): number | null {
  const pattern =
    /^([+-])?P(?=.)(?:([+-]?\d+)D)?(?:T(?=.)(?:([+-]?\d+)H)?(?:([+-]?\d+)M)?(?:([+-]?\d+(?:[.,]\d{0,9})?)S)?)?$/i;
  const match = pattern.exec(text);
  if (!match) return null;
  const [, sign, days = '0', hours = '0', minutes = '0', seconds = '0'] = match;
  const toMilliseconds = (amount: string, unit: keyof typeof unitMilliseconds) =>
    Math.round(Number(amount.replace(',', '.')) * unitMilliseconds[unit]);
  const parts = [
    toMilliseconds(days, 'd'),
    toMilliseconds(hours, 'h'),
    toMilliseconds(minutes, 'min'),
    toMilliseconds(seconds, 's'),
  ];
  const milliseconds = sum(parts);
  // Subtracting from 0 avoids -0.
  return sign === '-' ? 0 - milliseconds : milliseconds;
}

/** Returns the earliest instant. Null means "never", both in the list and in the result. */
export function earliest(instants: readonly (Instant | null)[]): Instant | null {
  let first: Instant | null = null;
  for (const instant of instants) if (instant !== null && (first === null || instant < first)) first = instant;
  return first;
}
