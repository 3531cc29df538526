// Runs the probe of `npm run test:kafka` as an entry, and compares what it observes with the recordings of a real broker.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runScenario } from '../../../../src/index.ts';

const folder = new URL('../../../manual/kafka/rebalance/', import.meta.url);
const causes = { join: 'interrupt: [billing]', eviction: 'without: [billing], interrupt: [billing]' };

const writeScenario = (cause: keyof typeof causes) => `
id: rebalance
databases:
  shop: { schema: CREATE TABLE unused (id int) }
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }, { value: { event_id: e2 } }] }
  payments: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing: { program: handler, database: shop, group: billing }
steps:
  - run: { process: billing, until: produce }
  - rebalance: { group: billing, ${causes[cause]} }
  - run: { process: billing, until: idle }
`;

const cases = (['join', 'eviction'] as const).flatMap((cause) =>
  ['swallows', 'propagates', 'resolves'].map((handler) => ({ cause, handler })),
);

test.each(cases)(
  'after $cause, a handler that $handler sees what it does on a real broker',
  async ({ cause, handler }) => {
    vi.stubEnv('HANDLER', handler);
    vi.stubEnv('FIRST_RECORD_MS', '0');
    const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => {
      write.mockRestore();
      vi.unstubAllEnvs();
    });
    const entries = { billing: fileURLToPath(new URL('probe.cjs', folder)) };
    const { trace } = await runScenario({ yaml: writeScenario(cause) }, { entries });
    const observations = write.mock.calls.flatMap(([line]) => /^observed: (.*)/.exec(String(line))?.[1] ?? []);
    const committedOffset = trace.final.groups.billing?.orders?.[0]?.committed;
    const recorded = JSON.parse(readFileSync(new URL(`${cause}-${handler}.json`, folder), 'utf8'));
    expect({ observations, committedOffset }).toEqual(recorded);
  },
);
