import { expect, test } from 'vitest';
import { changesValues } from '../../../../src/app/challenge/feedback/row-cause.js';
import type { Write } from '../../../../src/app/challenge/feedback/writes.js';
import type { Row } from '../../../../src/common/model/sql.js';

test.each<[Row | null, Row | null, boolean]>([
  [[null], ['NULL'], true],
  [['a, b', 'c'], ['a', 'b, c'], true],
  [null, [''], true],
  [[''], null, true],
  [['a', null], ['a', null], false],
])('a write from %j to %j changes the values: %s', (before, after, expected) => {
  expect(changesValues({ change: { before, after } } as Write)).toBe(expected);
});
