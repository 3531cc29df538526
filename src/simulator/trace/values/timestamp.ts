/** Captures the date, the hours, minutes, seconds and fraction, and then the UTC offset's sign, hours and minutes. */
const isoPattern =
  /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d):([0-5]\d)(?::([0-5]\d|60)(?:\.(\d+))?)? ?(?:Z|UTC|GMT|([+-])(\d\d)(?::?(\d\d))?)?)?$/i;

/**
 * Converts an ISO 8601 date or timestamp to UTC with microseconds, which sorts by time. A value without an offset is in
 * UTC, like every session. Returns null for any other text.
 */
export function canonicalTimestamp(text: string): string | null {
  const match = isoPattern.exec(text.trim());
  if (!match) return null;
  const [, day = '', hours, minutes, seconds, fraction = '', sign, offsetHours, offsetMinutes] = match;
  const midnight = Date.parse(day);
  // JavaScript would turn February 30 into a day in March.
  if (Number.isNaN(midnight) || !new Date(midnight).toISOString().startsWith(day)) return null;
  const time = toSeconds(hours, minutes, seconds);
  if (time > toSeconds('24')) return null;
  const offset = toSeconds(offsetHours, offsetMinutes) * (sign === '-' ? -1 : 1);
  const microseconds = roundToMicroseconds(fraction);
  const carry = microseconds === 1_000_000 ? 1 : 0;
  const instant = new Date(midnight + (time - offset + carry) * 1000);
  // The instant is a whole second, so its milliseconds are `000`.
  return instant.toISOString().replace('000Z', String(microseconds % 1_000_000).padStart(6, '0'));
}

function toSeconds(hours = '0', minutes = '0', seconds = '0'): number {
  return (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
}

/** Go and Java send nanoseconds. PostgreSQL reads them with `rint(fraction * 1e6)`, and a tie must round the same way. */
function roundToMicroseconds(fraction: string): number {
  if (fraction.length <= 6) return Number(fraction.padEnd(6, '0'));
  const scaled = Number(`0.${fraction}`) * 1_000_000;
  const rounded = Math.round(scaled);
  // Math.round rounds a tie up, and `rint` to the even number.
  const isTie = rounded - scaled === 0.5;
  return isTie ? rounded - (rounded % 2) : rounded;
}
