// A transaction call is resent, and times out, as any other call does.

import { expect, test } from 'vitest';
import { runScenario } from '../../../../../src/index.ts';

const begin = `
  - W1: begin-transaction
  - W1: { produce: { topic: orders, value: { event_id: e1 } } }`;

const findProblems = async (producer: string, steps: string) => {
  const yaml = `id: late
topics: { orders: { partitions: 1 } }
actors: { W1: { producer: { transactional.id: shop, transaction.timeout.ms: 10m, ${producer} } } }
steps:
  - W1: init-transactions${begin}${steps}`;
  const { verdict, problems } = await runScenario({ yaml });
  return { verdict, problems };
};

test.each(['delay', 'late-reply'])(
  'after the fault %s, a retry commits, and the first attempt harms nothing',
  async (fault) => {
    const steps = `
  - W1: commit-transaction
    fault: { ${fault}: 90s }
    expect: { client: ok }
  - advance: 31s
    expect: { transactions: { shop: committed } }${begin}
  - advance: 1m
  - W1: { produce: { topic: orders, value: { event_id: e2 } } }
    expect: { client: ok }
  - W1: abort-transaction
    expect: { client: ok, transactions: { shop: aborted } }`;
    expect(await findProblems('', steps)).toEqual({ verdict: 'as-announced', problems: [] });
  },
);

test('the call times out if max.block.ms ends first, and can then be repeated', async () => {
  const steps = `
  - W1: commit-transaction
    fault: { delay: 20s }
    expect: { error: TimeoutException }
  - advance: 25s
    expect: { transactions: { shop: committed } }
  - W1: begin-transaction
    expect: { error: IllegalStateException }
  - W1: commit-transaction
    expect: { client: ok }`;
  expect(await findProblems('max.block.ms: 10s', steps)).toEqual({ verdict: 'as-announced', problems: [] });
});
