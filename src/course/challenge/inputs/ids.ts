// The ids of one sequence differ as little as possible, so code that keeps only part of an id confuses two of them.

import { limits } from '../../../common/base/limits.ts';
import type { InputKind } from '../../../simulator/scenario/challenge-inputs.ts';
import type { Dealer } from './dealer.ts';

const { idCharacters } = limits.inputs;

/** The word that a field's plain ids start with, such as `order` for `order_id`. */
export function chooseIdPrefix(field: string, kinds: readonly InputKind[]): string {
  const kind = kinds.find(({ ids }) => ids.includes(field));
  const isIdOfKind = /^(event_?)?id$/i.test(field) && kind?.ids.length === 1;
  const word = /[a-z]{1,16}/i.exec(isIdOfKind ? kind.name : field)?.[0].toLowerCase();
  return word && word !== 'web' ? word : 'id';
}

/** Ids that share their number, start with each other, or differ only in case, a zero or a separator. */
function listNumberedIds(prefix: string): string[] {
  const capitalized = prefix.charAt(0).toUpperCase() + prefix.slice(1);
  return [
    `${prefix}-1`,
    `${prefix}-10`,
    `${prefix}-100`,
    `${prefix}-01`,
    `${prefix}_1`,
    `${capitalized}-1`,
    'web-1',
    '1',
  ];
}

/** UUIDs that differ in one character, an id without digits, one with more than a bigint holds, and a hash collision. */
function listLongIds(prefix: string, dealer: Dealer): string[] {
  const digits = '0123456789abcdef';
  const uuid = 'axxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxa'.replace(/x/g, () => digits.charAt(dealer.random(digits.length)));
  const uuids = [uuid, `b${uuid.slice(1)}`, `${uuid.slice(0, -1)}b`, uuid.replace('-8', '-9')];
  // PostgreSQL's hashtext() gives these two the same value.
  const collision = ['web-73573', 'web-87731'];
  return [...uuids, `eu:${prefix}`, `${prefix}-`.padEnd(idCharacters, '9'), ...collision];
}

/** Yields different ids without end. Odd sequences get the long ones. */
export function* generateIds(prefix: string, sequenceIndex: number, dealer: Dealer): Generator<string, never> {
  yield* dealer.shuffle(sequenceIndex % 2 === 0 ? listNumberedIds(prefix) : listLongIds(prefix, dealer));
  for (let number = 21; ; number++) yield `${prefix}-${number}`;
}
