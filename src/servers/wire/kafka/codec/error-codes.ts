import { errorNumbers } from './generated/errors.js';

export type ErrorName = keyof typeof errorNumbers;

const names = new Map<number, ErrorName>(
  Object.entries(errorNumbers).map(([name, number]) => [number, name as ErrorName]),
);

/** 0 for null. */
export function errorNumber(name: ErrorName | null): number {
  return name === null ? 0 : errorNumbers[name];
}

/** Null for 0. Like Kafka's client, it takes an unknown number for UNKNOWN_SERVER_ERROR. */
export function errorName(number: number): ErrorName | null {
  return number === 0 ? null : (names.get(number) ?? 'UNKNOWN_SERVER_ERROR');
}
