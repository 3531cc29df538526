import { expect, test } from 'vitest';
import { commandOn, shop } from '../../../support/shop.ts';

test('the report says that a step with an empty "each" sent nothing', async () => {
  const steps = ['{ C: TABLE done, as: fresh }', '{ C: DELETE FROM items, each: fresh }'];
  const { out } = await commandOn('run', shop('', steps));
  expect(out).toMatch(/^2 +C skips DELETE FROM items +a step above returned nothing$/m);
  expect(out.match(/DELETE FROM/g)).toHaveLength(1);
});

test('a step with "unless" is sent only if the variable is empty', async () => {
  const check = (id: number) => [
    `{ C: SELECT 1 FROM (VALUES (1)) AS known (id) WHERE id = ${id}, as: found }`,
    `{ C: DELETE FROM items WHERE ${id} < 0, unless: found }`,
  ];
  const { out } = await commandOn('run', shop('', [...check(1), ...check(2)]));
  expect(out).toMatch(/^2 +C skips DELETE FROM items +skipped: already found$/m);
  expect(out.match(/(?<!skips )DELETE FROM.*/g)).toEqual(['DELETE FROM items WHERE 2 < 0']);
});
