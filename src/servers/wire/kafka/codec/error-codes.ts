import { errorNumbers } from './generated/errors.ts';

export type ErrorName = keyof typeof errorNumbers;

const names = new Map<number, ErrorName>(
  Object.entries(errorNumbers).map(([name, number]) => [number, name as ErrorName]),
);

/** Returns the numeric error code, or 0 for null. */
export function errorNumber(name: ErrorName | null): number {
  return name === null ? 0 : errorNumbers[name];
}

/** Returns the error name, or null for 0. As in Kafka's client, an unknown code maps to UNKNOWN_SERVER_ERROR. */
export function errorName(number: number): ErrorName | null {
  return number === 0 ? null : (names.get(number) ?? 'UNKNOWN_SERVER_ERROR');
}
