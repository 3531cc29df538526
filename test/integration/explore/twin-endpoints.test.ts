import { expect, test } from 'vitest';
import { exploreScenario } from '../../../src/index.ts';

const insert = 'INSERT INTO payments VALUES (:id) ON CONFLICT DO NOTHING';

test.each([
  [`${insert}; respond 200`, 'held', []],
  [`respond 200; ${insert}`, 'violated', ['redirect-is-paid', 'webhook-is-paid']],
])('two endpoints with the code "%s" each get their own invariant', async (code, verdict, violated) => {
  const yaml = `id: twins
databases: { shop: { schema: CREATE TABLE payments (id text PRIMARY KEY) } }
processes:
  redirect: { program: endpoint, database: shop, code: "${code}" }
  webhook: { program: endpoint, database: shop, code: "${code}" }
invariants:
  - once-per-fact: { name: redirect-is-paid, table: shop.payments, fact: id, endpoint: redirect }
  - once-per-fact: { name: webhook-is-paid, table: shop.payments, fact: id, endpoint: webhook }
steps:
  - { run: redirect, request: { id: o1 } }
  - { run: webhook, request: { id: o1 } }
`;
  const result = await exploreScenario({ yaml }, { quick: true, maxFaults: 2 });
  expect([result.verdict, result.violated.toSorted()]).toEqual([verdict, violated]);
});
