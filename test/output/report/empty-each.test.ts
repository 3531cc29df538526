import { expect, test } from 'vitest';
import { commandOn, shop } from '../../support/shop.js';

test('the report says that a step with an empty "each" sent nothing', async () => {
  const steps = ['{ C: TABLE done, as: fresh }', '{ C: DELETE FROM items, each: fresh }'];
  const { out } = await commandOn('run', shop('', steps));
  expect(out).toMatch(/^2 .* nothing sent: "fresh" is empty$/m);
  expect(out).not.toContain('DELETE FROM');
});
