// Argument checks that return the value with its type, for arguments that are converted while they are checked.

import { choiceCheck, integerCheck, isRecord, rejectUnknownOption, wrongType } from '../common/api/arguments.ts';
import { escapeControlChars } from '../common/text/visible.ts';

type Fields = Readonly<Record<string, unknown>>;

const maxInt32 = 2 ** 31 - 1;
const maxListedKeys = 4;

export function checkObject(name: string, value: unknown, expected = 'an object'): Fields {
  if (!isRecord(value)) throw wrongType(name, expected, value);
  return value;
}

/** Accepts an object that has no keys other than `knownKeys`. */
export function checkFields(name: string, value: unknown, knownKeys: readonly string[]): Fields {
  const expected = knownKeys.length > maxListedKeys ? 'an object' : `an object with { ${knownKeys.join(', ')} }`;
  const fields = checkObject(name, value, expected);
  for (const key of Object.keys(fields)) if (!knownKeys.includes(key)) rejectUnknownOption(key, knownKeys, name);
  return fields;
}

export function checkString(name: string, value: unknown): string {
  if (typeof value !== 'string') throw wrongType(name, 'a string', value);
  return value;
}

export function checkInteger(name: string, value: unknown, min: number, max = maxInt32): number {
  integerCheck(min, max)(value, name);
  return value as number;
}

export function checkMilliseconds(name: string, value: unknown, max = maxInt32): number {
  integerCheck(1, max, 'milliseconds')(value, name);
  return value as number;
}

export function checkPort(port: unknown = 0): number {
  return checkInteger('port', port, 0, 65_535);
}

export function checkChoice<Choice extends string>(name: string, value: unknown, choices: readonly Choice[]): Choice {
  choiceCheck(choices)(value, name);
  return value as Choice;
}

/** Returns a RangeError if the value has the expected `type`, and a TypeError otherwise. */
export function invalidArgument(name: string, value: unknown, expected: string, type?: string): Error {
  if (typeof value !== type) return wrongType(name, expected, value);
  return new RangeError(`${name} must be ${expected}, but it is ${escapeControlChars(JSON.stringify(value))}`);
}
