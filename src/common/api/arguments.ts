// Checks the arguments of the public API, which may come from untyped JavaScript.

import { isObject } from '../base/is-object.ts';
import { escapeControlChars } from '../text/visible.ts';
import { findSimilarNames } from '../yaml/nearest.ts';

/** @throws TypeError if the value has the wrong type, and RangeError if it is not one of the valid choices. */
export type Check = (value: unknown, name: string) => void;

export type OptionChecks<Options> = Readonly<Record<keyof Options, Check>>;

const maxListedKeys = 5;
const postgresUrlStart = /^\s*postgres(?:ql)?:\/\//;

/** Rejects objects such as a Map, a URL or a promise. They have no keys, so they would pass for an empty object. */
export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return isObject(value) && ['Object', 'Module'].includes(typeTag(value));
}

function typeTag(value: object): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** Avoids `instanceof`, because a test environment may replace the global `URL`. */
export function isFileUrl(value: unknown): value is URL {
  return isObject(value) && value.protocol === 'file:';
}

/** The message never quotes a string or an object, which could contain a password. */
export function wrongType(name: string, expected: string, value: unknown): TypeError {
  return new TypeError(`${name} must be ${expected}, but it is ${describeValue(value)}`);
}

function describeValue(value: unknown): string {
  if (value === null || ['undefined', 'number', 'boolean'].includes(typeof value)) return String(value);
  if (!isObject(value)) return Array.isArray(value) ? 'an array' : `a ${typeof value}`;
  if ('href' in value) return 'a URL object';
  if (!isRecord(value)) return `an instance of ${escapeControlChars(typeTag(value))}`;
  const keys = escapeControlChars(Object.keys(value).slice(0, maxListedKeys).join(', '));
  return keys === '' ? 'an object' : `{ ${keys} }`;
}

export const checkBoolean: Check = (value, name) => {
  if (typeof value !== 'boolean') throw wrongType(name, 'true or false', value);
};

export const checkSignal: Check = (value, name) => {
  if (!isObject(value) || typeof value.throwIfAborted !== 'function') throw wrongType(name, 'an AbortSignal', value);
};

export function stringCheck(expected: string, isValid: (text: string) => boolean = () => true): Check {
  return (value, name) => {
    if (typeof value !== 'string') throw wrongType(name, expected, value);
    if (!isValid(value)) throw new RangeError(`${name} must be ${expected}`);
  };
}

export const checkPostgres = stringCheck(
  '"local" or a string such as "postgres://user:password@host/database"',
  (text) => text === 'local' || postgresUrlStart.test(text),
);

/** The range is inclusive. */
export function integerCheck(min: number, max: number, unit?: string): Check {
  const expected = `a whole number ${unit ? `of ${unit} ` : ''}from ${min} to ${max}`;
  return (value, name) => {
    if (typeof value !== 'number') throw wrongType(name, expected, value);
    if (!Number.isInteger(value) || value < min || value > max)
      throw new RangeError(`${name} must be ${expected}, but it is ${value}`);
  };
}

export function choiceCheck(choices: readonly string[]): Check {
  const expected = `one of ${choices.join(', ')}`;
  return (value, name) => {
    if (typeof value !== 'string') throw wrongType(name, expected, value);
    if (!choices.includes(value))
      throw new RangeError(`${name} must be ${expected}, but it is "${escapeControlChars(value)}"`);
  };
}

export function arrayCheck(expected: string, checkItem: Check): Check {
  return (value, name) => {
    if (!Array.isArray(value)) throw wrongType(name, expected, value);
    for (const [index, item] of value.entries()) checkItem(item, `${name}[${index}]`);
  };
}

/** Accepts an object that has exactly the keys of one of the shapes. */
export function shapeCheck(...shapes: readonly Readonly<Record<string, Check>>[]): Check {
  const keysOf = (object: object) => Object.keys(object).sort().join();
  const expected = shapes.map((shape) => `{ ${Object.keys(shape).join(', ')} }`).join(' or ');
  return (value, name) => {
    const shape = isObject(value) && shapes.find((candidate) => keysOf(candidate) === keysOf(value));
    if (!shape) throw wrongType(name, expected, value);
    for (const [key, check] of Object.entries(shape)) check(value[key], `${name}.${key}`);
  };
}

/** Checks each option that is not `undefined`. An unknown option is a TypeError. */
export function checkOptions<Options>(options: Options, checks: OptionChecks<Options>): void {
  if (!isRecord(options)) throw wrongType('options', 'an object', options);
  const knownNames = Object.keys(checks);
  for (const name of Object.keys(options)) if (!knownNames.includes(name)) rejectUnknownOption(name, knownNames);
  for (const [name, check] of Object.entries<Check>(checks))
    if (options[name] !== undefined) check(options[name], name);
}

/** `parent` names the argument that contains the option, unless that is the options object itself. */
export function rejectUnknownOption(name: string, knownNames: readonly string[], parent = 'options'): never {
  const similarNames = findSimilarNames(name, knownNames);
  const hint = similarNames.length > 0 ? ` (did you mean ${similarNames.join(' or ')}?)` : '';
  const parentSuffix = parent === 'options' ? '' : ` in ${parent}`;
  throw new TypeError(
    `there is no option "${escapeControlChars(name)}"${parentSuffix}${hint}; the options are ${knownNames.join(', ')}`,
  );
}
