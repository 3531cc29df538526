import { expect, test } from 'vitest';
import { writesTable } from '../../../../src/verify/model/statement.ts';

test.each([
  ['INSERT INTO orders (id, updated_at) VALUES ($1, now())', ['insert']],
  ['INSERT INTO orders VALUES ($1) ON CONFLICT (id) DO UPDATE SET total = $2', ['insert', 'update']],
  ['UPDATE "orders" SET total = $1', ['update']],
  ['WITH old AS (DELETE FROM orders RETURNING *) INSERT INTO archive SELECT * FROM old', ['delete']],
  ['UPDATE stock SET reserved = (SELECT count(*) FROM orders FOR UPDATE)', []],
])('the writes to orders in %s', (statement, kinds) => {
  const allKinds = ['insert', 'update', 'delete'] as const;
  expect(allKinds.filter((kind) => writesTable(statement, kind, 'orders'))).toEqual(kinds);
});
