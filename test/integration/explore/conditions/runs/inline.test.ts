import { afterAll, expect, test } from 'vitest';
import { openServer } from '../../../../support/server.ts';
import { chargedOnce, check, consumerScenario, lines, produce, workerScenario } from './check.ts';

const server = openServer();
afterAll(() => server.close());

const pay = `WITH new AS (INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING RETURNING id)
INSERT INTO payments SELECT id FROM new`;
const handle = (...work: string[]) => lines(...work, 'commit offset');
const tryAtMost = (count: number, work: string) =>
  lines(
    'INSERT INTO tries VALUES (:event_id)',
    `SELECT FROM tries WHERE id = :event_id HAVING count(*) <= ${count}`,
    'if row',
    work,
    'end',
  );
const store = 'INSERT INTO results VALUES (:event_id) ON CONFLICT DO NOTHING';
const work = (condition: string) =>
  lines(
    `UPDATE jobs SET tries = tries + 1 WHERE NOT done AND ${condition} RETURNING event_id`,
    'for each row',
    store,
    'UPDATE jobs SET done = true WHERE event_id = :event_id',
    'end',
  );
const addJob = "INSERT INTO jobs (event_id) VALUES ('e1')";
const charge = 'effect charge key :event_id';
const initialRecord = {
  topics: { orders: { partitions: 1, records: [{ value: { event_id: 'e1' } }] } },
  steps: [{ run: 'billing' }],
};
const history = (variant: string) =>
  consumerScenario(undefined, {
    databases: { shop: { schema: 'history' } },
    processes: { billing: { program: 'history', variant, database: 'shop', group: 'billing' } },
    invariants: ['no-lost-event', 'one-row-per-event'],
    steps: [
      produce({ event_id: 'e1', ticket_id: 't', from_status: 'a', to_status: 'b', changed_at: '2026-01-01T00:00:00Z' }),
    ],
  });

test.each(
  Object.entries({
    'three attempts at a call': consumerScenario(handle(tryAtMost(3, charge)), chargedOnce),
    '21 attempts at a call': consumerScenario(handle(tryAtMost(21, charge)), chargedOnce),
    'an initial record': consumerScenario(handle(tryAtMost(3, pay)), initialRecord),
    'a write by a function': consumerScenario(
      handle(tryAtMost(2, 'SELECT pay(:event_id)')),
      {},
      'CREATE FUNCTION pay(text) RETURNS void LANGUAGE sql AS $$ INSERT INTO payments VALUES ($1) $$',
    ),
    'a table in another schema': consumerScenario(
      handle('INSERT INTO audit."Log" VALUES (1)', pay),
      {},
      'CREATE SCHEMA audit; CREATE TABLE audit."Log" (n int)',
    ),
    'a path that only the second input takes': consumerScenario(
      handle("SELECT WHERE :event_id = 'e1'", 'if row', pay, 'else', tryAtMost(2, pay), 'end'),
    ),
    'a deadline after the request was accepted': workerScenario(work("at > now() - interval '30 minutes'")),
    'a deadline of two hours': workerScenario(work("at > now() - interval '2 hours'")),
    'work that is due in three hours': workerScenario(work("tries < 3 AND at < now() - interval '3 hours'")),
    'only a seed row': workerScenario(work('tries < 3'), { steps: [{ run: 'worker' }] }, addJob),
    'only the SQL of an actor': workerScenario(work('tries < 3'), {
      actors: { app: { database: 'shop' } },
      steps: [{ app: 'BEGIN' }, { app: addJob }, { app: 'COMMIT' }],
    }),
    'a correct built-in program': history('inbox'),
    'a buggy built-in program': history('split-inbox-first'),
  }),
)('outages: %s', async (_, definition) => {
  expect(await check(server, 'outages', definition)).toMatchSnapshot();
});

const markAll = (limit: string) =>
  lines(
    `SELECT event_id FROM jobs WHERE NOT done ORDER BY n LIMIT ${limit}`,
    'for each row',
    store,
    'end',
    'UPDATE jobs SET done = true WHERE NOT done',
  );
const uniqueOrder = consumerScenario(
  handle('INSERT INTO orders VALUES (:event_id, :code) ON CONFLICT (id) DO NOTHING', pay),
  { steps: [produce({ event_id: 'e1', code: 'a' })] },
  'CREATE TABLE orders (id text PRIMARY KEY, code text UNIQUE)',
);

test.each(
  Object.entries({
    'a batch of 5 that marks every row': workerScenario(markAll('5')),
    'a batch of 40 that marks every row': workerScenario(markAll('40')),
    'an initial record': consumerScenario(handle(pay), initialRecord),
    'a unique field that the copies share': uniqueOrder,
    'stock that runs out': consumerScenario(
      handle('UPDATE stock SET n = n - 1', pay),
      {},
      'CREATE TABLE stock (n int CHECK (n >= 0)); INSERT INTO stock VALUES (10)',
    ),
    'copies that are ignored': workerScenario(work('true'), {}, 'CREATE UNIQUE INDEX ON jobs (left(event_id, 2))'),
    'one job per minute': workerScenario(work("at < now() - n * interval '1 minute'"), { recovery: '5min' }),
  }),
)('backlog: %s', async (_, definition) => {
  expect(await check(server, 'backlog', definition)).toMatchSnapshot();
});

const forgetAfter = (hours: number) => `DELETE FROM inbox WHERE at < now() - interval '${hours} hours'`;
const paidTwice = { name: 'once', sql: 'SELECT FROM payments OFFSET 1', message: 'Paid twice.' };

test.each(
  Object.entries({
    'an inbox of 24 hours': consumerScenario(handle(forgetAfter(24), pay)),
    'an inbox of 25 hours': consumerScenario(handle(forgetAfter(25), pay)),
    'a cleanup that only a new event starts': consumerScenario(handle(pay, forgetAfter(1)), initialRecord),
    'an inbox of 5 rows': consumerScenario(
      handle(pay, 'DELETE FROM inbox WHERE n NOT IN (SELECT n FROM inbox ORDER BY n DESC LIMIT 5)'),
    ),
    'a record that cannot be copied': consumerScenario(handle("INSERT INTO payments VALUES ('x')"), {
      invariants: [paidTwice],
      steps: [produce({ amount: 1 })],
    }),
    'a failed copy, and a failed repeat': consumerScenario(handle(forgetAfter(1), pay), {
      ...initialRecord,
      invariants: [paidTwice],
    }),
    'a failed copy alone': uniqueOrder,
    'no consumer': workerScenario(work('true')),
  }),
)('replay: %s', async (_, definition) => {
  expect(await check(server, 'replay', definition)).toMatchSnapshot();
});
