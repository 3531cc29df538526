import { expect, test } from 'vitest';
import type { Row } from '../../../../src/common/model/sql.ts';
import { changesValues } from '../../../../src/explore/cause/row-cause.ts';
import type { Write } from '../../../../src/explore/cause/writes.ts';

test.each<[Row | null, Row | null, boolean]>([
  [[null], ['NULL'], true],
  [['a, b', 'c'], ['a', 'b, c'], true],
  [null, [''], true],
  [[''], null, true],
  [['a', null], ['a', null], false],
])('a write from %j to %j changes the values: %s', (before, after, expected) => {
  expect(changesValues({ change: { before, after } } as Write)).toBe(expected);
});
