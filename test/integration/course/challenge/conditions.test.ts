// Time, outages, backlogs and partitions decide the grade of designs that differ from the reference solution.

import { afterAll, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { solutionTexts } from '../../../../src/course/challenge/soundness.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { gradePart } from './grade-part.ts';

const server = openServer();
afterAll(() => server.close());

const lines = (...all: string[]) => all.join('\n');

async function grade(id: string, texts: PartTexts, branches = ['main'], changes: object = {}): Promise<string> {
  const result = await gradePart(server, id, texts, branches, { replay: undefined, ...changes });
  return result.kind === 'won' ? 'won' : `${result.kind}: ${result.why.en}`;
}

const noFaults = { 'max-faults': 0 };
const shopSchema = (columns: string) => `CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
  CREATE TABLE outbox (event_id text PRIMARY KEY, customer text, amount integer, ${columns});`;
const deleteRow = 'DELETE FROM outbox WHERE event_id = :event_id';

function claimingRelay(delay: string, condition = 'true', release = deleteRow): PartTexts {
  return {
    'schema:shop': shopSchema(
      'attempts int DEFAULT 0, due timestamptz DEFAULT now(), created timestamptz DEFAULT now()',
    ),
    'code:relay': lines(
      `UPDATE outbox SET attempts = attempts + 1, due = now() + ${delay} * interval '1s' WHERE due <= now() AND ${condition} RETURNING event_id, customer, amount`,
      'for each row',
      'send',
      release,
      'end',
    ),
  };
}

const gaveUp = (attempts: number) =>
  `lost: Failed condition: outages. Kafka rejected every send to orders for an hour (attempts: ${attempts}). Line 1 committed a change to outbox at once (no transaction was open), and then line 3 failed with error NOT_ENOUGH_REPLICAS. No later poll picked up order-2. These lines are in the relay code.`;

withSlowRows(test, { except: ['20 attempts'] }).each([
  ['20 attempts', claimingRelay('0', 'attempts < 20'), gaveUp(20)],
  ['21 attempts', claimingRelay('0', 'attempts < 21'), 'won'],
  ['a deadline of ten minutes', claimingRelay('0', "created > now() - interval '10min'"), gaveUp(4)],
  ['exponential backoff', claimingRelay('10 ^ attempts'), 'won'],
  [
    'attempts counted in an error handler',
    {
      'schema:shop': shopSchema('attempts int DEFAULT 0'),
      'code:relay': lines(
        'SELECT * FROM outbox WHERE attempts < 10',
        'for each row',
        'send',
        deleteRow,
        'end',
        'on any error',
        'UPDATE outbox SET attempts = attempts + 1 WHERE event_id = :event_id',
      ),
    },
    expect.stringContaining(
      'lost: Failed condition: outages. Kafka rejected every send to orders for an hour (attempts: 10). Line 3 failed',
    ),
  ],
])('an outage of Kafka, and a relay with %s', async (_, texts, expected) => {
  expect(await grade('build-it-all', texts, ['main'], { ...noFaults, backlog: undefined })).toEqual(expected);
});

test('a challenge without the keys has no outage and no backlog', { tags: 'slow' }, async () => {
  const changes = { ...noFaults, outage: undefined, backlog: undefined };
  expect(await grade('build-it-all', claimingRelay('0', 'attempts < 3'), ['main'], changes)).toBe('won');
  expect(await grade('mend-the-relay', markingAll(10), ['main'], changes)).toBe('won');
});

test('a handler that gives up on a record loses in an outage of its table', async () => {
  const texts = {
    'schema:billing':
      'CREATE TABLE payments (event_id text UNIQUE, customer text, amount integer); CREATE TABLE failures (id text);',
    'code:billing': lines(
      'INSERT INTO failures VALUES (:event_id)',
      'SELECT FROM failures WHERE id = :event_id HAVING count(*) <= 5',
      'if row',
      'INSERT INTO payments VALUES (:event_id, :customer, :amount) ON CONFLICT DO NOTHING',
      'end',
      'commit offset',
    ),
  };
  expect(await grade('save-boris', texts, ['main'], noFaults)).toMatchInlineSnapshot(
    `"lost: Failed condition: outages. Every write to payments failed for a while (attempts: 5). Line 1 committed a change to failures at once (no transaction was open), and then line 4 failed with error 53100. On the next attempt, line 2 found no row, so line 4 was skipped."`,
  );
});

function markingAll(batch: number): PartTexts {
  return {
    'code:relay': lines(
      'BEGIN ISOLATION LEVEL REPEATABLE READ',
      `SELECT * FROM outbox WHERE NOT sent FETCH FIRST (${batch} + 0) ROWS ONLY`,
      'for each row',
      'send',
      'end',
      'UPDATE outbox SET sent = true WHERE NOT sent',
      'COMMIT',
    ),
  };
}

withSlowRows(test, { except: ['25'] }).each([
  ['10', 25],
  ['25', 26],
  ['100', 101],
  ['1000', 1001],
])('a backlog is longer than a batch of %s rows', async (batch, length) => {
  expect(await grade('mend-the-relay', markingAll(Number(batch)), ['main'], noFaults)).toBe(
    `lost: Failed condition: backlog. This run began with a backlog of ${length} events. Line 6 changed the outbox row of order-${Number(batch) + 1}, although it was never sent.`,
  );
});

test('a relay that deletes an unsent row is told so', async () => {
  expect(
    await grade('mend-the-relay', { 'code:relay': 'DELETE FROM outbox' }, ['main'], noFaults),
  ).toMatchInlineSnapshot(`"lost: Line 1 deleted order-2 from outbox, although it was never sent."`);
});

test('the batch is also measured if the requests cannot run in bulk', { tags: 'slow' }, async () => {
  const texts = {
    ...markingAll(30),
    'schema:shop': shopSchema('tag text, sent boolean DEFAULT false'),
    'code:shop': lines(
      'INSERT INTO orders VALUES (:event_id, :customer, :amount) RETURNING md5(event_id) AS tag',
      'INSERT INTO outbox VALUES (:event_id, :customer, :amount, :tag)',
      'respond',
    ),
  };
  expect(await grade('build-it-all', texts, ['main'], noFaults)).toBe(
    'lost: Failed condition: backlog. This run began with a backlog of 31 events. Line 6 changed the outbox row of order-31, although it was never sent. These lines are in the relay code.',
  );
});

const readThenWrite = (send: string) => ({
  'code:relay': lines('SELECT * FROM outbox', 'for each row', send, deleteRow, 'end'),
  'code:billing': lines(
    'BEGIN',
    'SELECT balance FROM accounts WHERE customer = :customer',
    'INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING',
    'if row',
    'UPDATE accounts SET balance = :balance - :amount WHERE customer = :customer',
    'end',
    'COMMIT',
    'commit offset',
  ),
});
const onlySearches = { outage: undefined, backlog: undefined };

test('two orders of one customer reach two instances, unless they have the same key', { tags: 'slow' }, async () => {
  const grades: Record<string, string> = {};
  for (const send of ['send', 'send key :event_id', 'send key :customer'])
    grades[send] = await grade('build-it-all', readThenWrite(send), ['two-partitions'], onlySearches);
  expect(grades).toMatchInlineSnapshot(`
    {
      "send": "lost: In billing, line 2 returned (balance=1000). That result became stale: in another instance, billing-2, line 5 changed (balance=1000) to (balance=700) in accounts. billing continued with the stale result, and line 5 changed (balance=700) to (balance=800) in accounts. These lines are in the billing code.",
      "send key :customer": "won",
      "send key :event_id": "lost: In billing, line 2 returned (balance=1000). That result became stale: in another instance, billing-2, line 5 changed (balance=1000) to (balance=700) in accounts. billing continued with the stale result, and line 5 changed (balance=700) to (balance=800) in accounts. These lines are in the billing code.",
    }
  `);
});

const afterDelay = "created < now() - interval '5s'";
const designs: [string, string[], PartTexts][] = [
  ['a lease', ['main'], claimingRelay('30')],
  ['a backoff with jitter', ['main'], claimingRelay('(1 + random() * random(1, 5))')],
  ['a lease that is never released', ['main', 'many-orders'], claimingRelay('30', 'true', '')],
  ['a delay', ['main'], claimingRelay('0', afterDelay)],
  ['a delay, and a single attempt', ['main'], claimingRelay('0', `${afterDelay} AND attempts = 0`)],
  [
    'a cursor that lags five seconds',
    ['concurrent-orders'],
    {
      'schema:shop': `${shopSchema('id serial, created timestamptz DEFAULT now()')} CREATE TABLE progress AS SELECT 0 AS last;`,
      'code:relay': lines(
        `SELECT * FROM outbox, progress WHERE id > last AND ${afterDelay} ORDER BY id`,
        'for each row',
        'send',
        'UPDATE progress SET last = :id',
        'end',
      ),
    },
  ],
  ['a key from uuidv7()', ['main'], { 'schema:shop': shopSchema('id uuid DEFAULT uuidv7()') }],
  [
    'a success for a repeat that is still in progress',
    ['concurrent-repeat'],
    {
      'code:shop': lines(
        'BEGIN',
        'SELECT 1 WHERE pg_try_advisory_xact_lock(hashtext(:event_id))',
        'if row',
        'WITH new AS (INSERT INTO orders VALUES (:event_id, :customer, :amount) ON CONFLICT DO NOTHING RETURNING *)',
        'INSERT INTO outbox SELECT * FROM new',
        'end',
        'COMMIT',
        'respond',
      ),
    },
  ],
];

test.each(designs)('the final challenge grades %s', { tags: 'slow' }, async (_, branches, texts) => {
  expect(await grade('build-it-all', texts, branches, onlySearches)).toMatchSnapshot();
});

/** Grades a handler that loses an update if two instances overlap. `records` are the keys of `produce` steps, after an optional `actor/`. */
async function gradeCounter(records: string[], condition: string, id = ':id', partitions = 1): Promise<string> {
  const code = JSON.stringify(
    lines(`INSERT INTO seen VALUES (${id})`, 'SELECT n FROM total', 'UPDATE total SET n = :n + 1', 'commit offset'),
  );
  const toStep = (record: string) => {
    const [keys, actor = 'shop'] = record.split('/').reverse();
    return `{ ${actor}: { produce: { topic: t, ${keys} } } }`;
  };
  const text = `id: counter
databases: { d: { schema: "CREATE TABLE seen (id bigint CHECK (id % 100 > 0)); CREATE TABLE total AS SELECT 0 AS n" } }
topics: { t: { partitions: ${partitions} } }
groups: { g: { topic: t, reset: earliest } }
processes: { h: { program: handler, database: d, group: g, code: commit offset } }
actors: { shop: {} }
invariants:
  - drained
  - { name: counted, sql: SELECT n FROM total WHERE n <> (SELECT count(DISTINCT id) FROM seen), message: Miscounted. }
challenge: { goal: Count., max-faults: 0, solution: { code: { h: ${code} } }, ${condition} }
branches:
  main:
    steps: [${records.map((record) => toStep(record))}, { run: h }]
`;
  const loaded = loadFile({ ...(await readScenario('mend-the-relay')), text }, 'en');
  return (await gradeCode(loaded, solutionTexts(assertDefined(loaded.scenario.challenge, 'challenge')), server)).kind;
}

const twoPartitions = 'searches: { main: { partitions: 2, instances: { h: 2 } } }';
const backlog = `backlog: { id: "\${n}" }`;
const keyed = (...keys: string[]) => keys.map((key, index) => `key: ${key}, value: { id: ${index + 1} }`);

test.each<[string, Parameters<typeof gradeCounter>, string]>([
  ['separates two keys although one repeats', [keyed('a', 'b', 'a'), twoPartitions], 'lost'],
  ['separates the records of two producers', [['web/value: { id: 1 }', 'app/value: { id: 2 }'], twoPartitions], 'lost'],
  [
    'separates the keys of two producers',
    [['web/key: a, value: { id: 1 }', 'app/key: b, value: { id: 2 }'], twoPartitions],
    'lost',
  ],
  [
    'keeps together one key of two producers',
    [['web/key: a, value: { id: 1 }', 'app/key: a, value: { id: 2 }'], twoPartitions],
    'won',
  ],
  ['keeps a partition that a step names', [['partition: 2, value: { id: 1 }'], twoPartitions, ':id', 3], 'won'],
  ['copies an escaped expression into a backlog', [[`value: { id: 1, note: "$\${x}" }`], backlog], 'won'],
  ['changes a key together with its field', [keyed('1'), backlog, ':key'], 'won'],
  ['keeps all digits of a bigint', [['value: { id: 1234567890123456789 }'], twoPartitions], 'won'],
])('grading a counter %s', { tags: 'slow' }, async (_, options, result) => {
  expect(await gradeCounter(...options)).toBe(result);
});

test.each([
  [{ outage: 'ordres' }, '"ordres" is neither a topic that a process sends to nor a table'],
  [{ outage: 'billing.paymets' }, '"billing.paymets" is neither a topic'],
  [{ backlog: { event_id: 'same' } }, 'the inputs of a backlog must differ'],
  [{ backlog: { event: `order-\${n}` } }, 'unknown key "event"'],
])('%j is rejected', async (changes, message) => {
  await expect(grade('mend-the-relay', {}, ['main'], changes)).rejects.toThrow(message);
});
