import { expect, test } from 'vitest';
import { exploreScenario, type Handler } from '../../../src/index.ts';

const yaml = `
id: restart
databases: { shop: { schema: CREATE TABLE t (id int) } }
topics: { orders: { partitions: 1, records: [{ value: { event_id: e1 } }] } }
groups: { sink: { topic: orders, reset: earliest } }
processes:
  sink: { program: handler, database: shop, group: sink }
invariants: [effect-once]
steps:
  - run: sink
`;

/** Only an instance that was not restarted repeats the call. */
const sink: Handler = ({ effect }) => {
  let calls = 0;
  return async ({ commitOffset }) => {
    if (++calls === 2) for (const id of ['e1', 'e1']) await effect('mail', id);
    await commitOffset();
  };
};

test('work before the final restart is shown before it', async () => {
  const { text } = await exploreScenario({ yaml }, { programs: { sink }, faults: ['lost-request'], quick: true });
  expect(text.match(/Then .*|sink: fetch e1|✗ sink.*/g)).toEqual([
    'Then the running processes continue.',
    'sink: fetch e1',
    'Then every process restarts and runs until idle.',
    '✗ sink repeated the external call mail for e1.',
  ]);
});
