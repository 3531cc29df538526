import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../support/cli.ts';

const select = 'SELECT event_id FROM outbox WHERE NOT sent';
const mark = 'UPDATE outbox SET sent = true WHERE event_id = :event_id';
const relay = (...lines: string[]) => JSON.stringify([select, 'for each row', ...lines, 'end'].join('\n'));

// With lost requests only, marking first loses the event only if the client's retries fail too.
const challenge = (producer: string) => `id: retried
challenge:
  goal: Publish each row.
  faults: [lost-request]
  solution: { code: { relay: ${relay('send to orders', mark)} } }
  must-lose:
    marks-first: { code: { relay: ${relay(mark, 'send to orders')} } }
databases:
  shop:
    schema: CREATE TABLE outbox (event_id text, sent boolean DEFAULT false); INSERT INTO outbox VALUES ('e1')
    roles: { source: { table: outbox, pending: { sent: false } } }
topics: { orders: { partitions: 1 } }
processes:
  relay: { program: poller, database: shop, producer: { ${producer} }, code: ${relay(mark)} }
invariants: [no-lost-event]
steps: [{ run: relay }]
end: { violates: [no-lost-event] }
`;

test.each([
  ['retries hide no bug from the grader', 'retries: 3', 0, /1 passed/],
  ['with acks=0, no solution wins', 'acks: 0', 1, /solution.*(lose|not win)/],
])('%s', (_, producer, exitCode, text) =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'retried.yaml'), challenge(producer));
    const { code, out } = await cli(['test', 'retried.yaml', '--no-snapshots'], { cwd });
    expect({ code, out }).toEqual({ code: exitCode, out: expect.stringMatching(text) });
  }),
);
