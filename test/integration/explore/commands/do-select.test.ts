// INSERT ... ON CONFLICT DO SELECT counts an existing row as if it had inserted it.

import { expect, test } from 'vitest';
import { exploreJsonWith, exploreTextWith } from '../../../support/explore-file.ts';
import { onScenario } from '../../../support/on-scenario.ts';

const steps = `databases: { shop: { schema: "CREATE TABLE keys (id text PRIMARY KEY, owner text)" } }
actors: { A: { database: shop }, B: { database: shop } }
steps:
  - A: BEGIN
  - A: INSERT INTO keys VALUES ('k', 'A') ON CONFLICT (id) DO SELECT RETURNING owner
    expect: { rows: [[A]] }
  - B: INSERT INTO keys VALUES ('k', 'B') ON CONFLICT (id) DO SELECT RETURNING owner
  - A: COMMIT
  - B: INSERT INTO keys VALUES ('k', 'B') ON CONFLICT (id) DO SELECT FOR UPDATE RETURNING owner
    expect: { rows: [[A]], tables: { shop.keys: [[k, A]] } }
`;

/** A consumer that pays for an existing order. Its INSERT starts at line 17. */
function payingConsumer(action: string): string {
  return `id: pay
databases:
  shop:
    schema: |
      CREATE TABLE orders (id text PRIMARY KEY, paid boolean NOT NULL DEFAULT false);
      CREATE TABLE payments (id text);
      INSERT INTO orders VALUES ('o1');
topics: { orders: { partitions: 1, records: [{ value: { id: o1 } }] } }
groups: { billing: { topic: orders, reset: earliest } }
processes:
  billing:
    program: handler
    database: shop
    group: billing
    code: |
      BEGIN
      INSERT INTO orders VALUES (:id) ON CONFLICT (id)
      ${action.replaceAll('\n', '\n      ')}
      RETURNING paid
      if row
        INSERT INTO payments VALUES (:id)
        UPDATE orders SET paid = true WHERE id = :id
      end
      COMMIT
      commit offset
invariants: [{ once-per-fact: { table: shop.payments, fact: id, topic: orders } }]
survives: [duplicates, races]
steps: [{ run: billing }]
`;
}

test('a step waits for the row, returns it, and is not described as a change', async () => {
  const text = await onScenario(steps, 'run');
  const json = await onScenario(steps, 'run', '--format', 'json');
  expect({ code: text.code, err: text.err }).toEqual({ code: 0, err: '' });
  expect(text.out).toContain('B: INSERT INTO keys stops waiting → 1 row → owner A');
  expect(json.out).not.toMatch(/The change is committed|Changed, not committed yet/);
});

test.each([
  { action: 'DO SELECT FOR UPDATE WHERE NOT orders.paid', failed: [] },
  { action: 'DO\nSELECT\nFOR UPDATE\nWHERE NOT orders.paid', failed: [] },
  { action: 'DO SELECT WHERE NOT orders.paid', failed: ['races'] },
  { action: 'DO SELECT FOR UPDATE', failed: ['duplicates', 'races'] },
])('inline code with $action fails $failed', async ({ action, failed }) => {
  const { code, conditions } = await exploreJsonWith(payingConsumer(action), []);
  const failedNames = conditions?.filter(({ status }) => status === 'failed').map(({ condition }) => condition);
  expect({ code, failed: failedNames }).toEqual({ code: failed.length > 0 ? 1 : 0, failed });
});

test('the explanation does not claim that a row was inserted', async () => {
  const report = await exploreTextWith(payingConsumer('DO SELECT'), []);
  expect(report.replace(/\s+/g, ' ')).toContain(
    'Line 17 returned a row for the duplicate, so line 21 wrote to payments again.',
  );
});
