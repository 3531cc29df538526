import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../support/cli.ts';
import { writeFiles } from '../../../support/write-files.ts';

const toOneLine = (text: string) => text.replace(/\s+/g, ' ');
const runLesson = (...flags: string[]) => cli(['run', 'commit-lost-in-network', ...flags]);
const readEnd = (out: string) => /What you saw\n(.*?)\n\n/s.exec(out)?.[1];

test('an undeclared variant is an experiment, with the exit code and the JSON of a failed test', async () => {
  const { code, out, err } = await runLesson('--variant', 'no-inbox');
  expect([code, err]).toEqual([1, '']);
  expect(readEnd(out)).toMatchInlineSnapshot(`
    "   ✗ Invariant one-row-per-event is violated:
         step 5: event-ticket-900 has 2 rows in history.history_events.
       ✗ Invariant marker-with-row is violated:
         step 2: event-ticket-900 has a row in history.history_events but is not
         marked as processed.
       ✓ 4 other invariants hold.
       history_events: 2 rows here, but 1 row with the default variant.
       This variant has no table inbox.
       This run is an experiment: the steps were written for another variant."
  `);
  const trace = JSON.parse((await runLesson('--variant', 'no-inbox', '--format', 'json')).out);
  expect([trace.verdict, trace.picture.end.problems[0].en, 'differences' in trace.picture.end]).toEqual([
    'not-as-announced',
    'Line 71: history.inbox: expected ["event-ticket-900"], found -.',
    false,
  ]);
  const { out: markdown } = await runLesson('--variant', 'no-inbox', '--format', 'markdown');
  expect([/2 rows here, but 1 row/.test(markdown), /expected/.test(markdown)]).toEqual([true, false]);
});

test.each([
  ['unknown-advances', 'commits offset 1 anyway', 'before it knew the outcome of record 0'],
  ['offset-first', 'offset 1 was already committed', 'before record 0 of tickets.status.v1 partition 1 was processed'],
])('the sentences about the offset of %s follow the order of its operations', async (variant, note, evidence) => {
  const out = toOneLine((await runLesson('--variant', variant)).out);
  expect([note, evidence].filter((text) => !out.includes(text))).toEqual([]);
});

test('a later failure does not call a confirmed COMMIT unconfirmed, and a count has its own step', async () => {
  const { out } = await cli(['run', 'select-then-insert-race', '--variant', 'split-history-first']);
  expect(toOneLine(out).match(/no confirmed \w+|step \d: event-ticket-900 has \d rows|foreign key/g)).toEqual([
    'no confirmed success',
    'no confirmed success',
    'no confirmed success',
    'step 8: event-ticket-900 has 3 rows',
  ]);
});

test.each([
  ['republish-not-acked', 'xmin', ['The default variant has no table relay_cursor']],
  [
    'reserved-twice',
    'processed-events',
    ['effect.inventory.reserved (product_id = product-7): 2 here, but 4 with the default variant'],
  ],
])('the tables of %s with %s are compared by the columns that both have', async (lesson, variant, differences) => {
  const { out } = await cli(['run', lesson, '--variant', variant]);
  expect(toOneLine(out).match(/\S+ \([^)]*\): [^.]*default variant|The default variant has no table \w+/g)).toEqual(
    differences,
  );
});

const billing = (reset: string) => `id: a
databases: { shop: { schema: CREATE TABLE payments (event_id text PRIMARY KEY) } }
topics: { orders: { partitions: 1 } }
groups: { billing: { topic: orders, reset: ${reset} } }
processes:
  billing:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO payments VALUES (:event_id) ON CONFLICT DO NOTHING
      commit offset
invariants: [{ once-per-fact: { table: shop.payments, fact: event_id, topic: orders } }]
events:
  e1: { topic: orders, value: { event_id: e1 } }
`;

const runFile = (text: string, ...args: string[]) =>
  inFolder((cwd) => {
    writeFiles(cwd, { 'a.yaml': text });
    return cli([args[0] ?? 'run', 'a.yaml', ...args.slice(1)], { cwd });
  });

const newPartition = (
  steps: readonly string[],
) => `${billing('latest')}  e2: { topic: orders, partition: 1, value: { event_id: e2 } }
steps:
${steps.map((step) => `  - ${step}\n`).join('')}end: { violates: [once-per-fact] }
`;
const addPartition = 'add-partitions: { topic: orders, partitions: 2 }';

test('a record that a reset skips is marked at that step, and after the last question', async () => {
  const steps = [
    'publisher: { produce: e1 }',
    'run: billing',
    addPartition,
    'publisher: { produce: e2 }',
    'advance: 10m',
  ];
  const listMarks = async (lastStep: string) =>
    (await runFile(newPartition([...steps, lastStep]))).out
      .match(/^\d(?= {2}\S)|Question|(?:fails here|failed at step \d)/gm)
      ?.slice(-4);
  expect(await listMarks('run: { until: idle }')).toEqual(['4', '5', 'fails here', '6']);
  expect(await listMarks('{ run: { until: idle }, ask: Is e2 stored? }')).toEqual([
    '5',
    'Question',
    '6',
    'failed at step 5',
  ]);
});

test('an event cannot be sent before a step adds its partition', async () => {
  const { code, err } = await runFile(newPartition(['publisher: { produce: e2 }', addPartition]));
  expect([code, err]).toEqual([2, expect.stringMatching(/^a\.yaml:18:\d+ .*there is no partition "1"/m)]);
});

const retention = `${billing('latest')}  e2: { topic: orders, value: { event_id: e2 } }
steps:
  - publisher: { produce: e1 }
  - run: billing
  - stop: billing
  - publisher: { produce: e2 }
  - advance: 8d
  - start: billing
  - run: { until: idle }
branches:
  bug:
    end: { violates: [once-per-fact] }
  fix:
    always-shown: true
    broker: { offsets.retention.minutes: 20160 }
    end: { tables: { shop.payments: [[e1], [e2]] } }
`.replace('partitions: 1 }', 'partitions: 1, config: { retention.ms: -1 } }');

test('a branch changes the settings of the broker, also for explore', async () => {
  const { code, out, err } = await runFile(retention);
  expect([code, err, /This branch changes.*/.exec(out)?.[0]]).toEqual([
    0,
    '',
    'This branch changes the broker: offsets.retention.minutes=20160',
  ]);
  const explore = async (branch: string) =>
    (await runFile(retention, 'explore', '--branch', branch, '--faults', 'none', '--quick')).code;
  expect([await explore('bug'), await explore('fix')]).toEqual([1, 0]);
});

test('a stalled leader gets a warning, and a stalled follower does not', async () => {
  const stall = async (id: number) => {
    const text = `${billing('earliest')}steps:\n  - broker: { stall: ${id} }\n  - publisher: { produce: e1 }\n  - run: billing\n`;
    const { out } = await runFile(text.replace('partitions: 1 }', 'partitions: 1, replicas: 3 }'));
    return toOneLine(out).includes(`broker ${id} leads all of its partitions`);
  };
  expect([await stall(1), await stall(2)]).toEqual([true, false]);
});

test.each([
  ['outbox', true],
  ['dual-db-first', false],
])(
  'the producer settings of an order-service with the variant %s have no effect: %s',
  async (variant, isIneffective) => {
    const text = `id: a
databases: { shop: { schema: orders } }
topics: { orders: { partitions: 1 } }
processes:
  api: { program: order-service, variant: ${variant}, database: shop, topic: orders, producer: { acks: 1 } }
steps:
  - { run: api, request: { order_id: order-1, customer_id: anna } }
`;
    const { out, err } = await runFile(text, 'validate');
    expect(
      [/error/.test((out + err).replace('0 with errors', '')), /acks has no effect/.test(out + err)],
      out + err,
    ).toEqual([false, isIneffective]);
  },
);

test('a process that is not running is not said to run', async () => {
  const { out } = await cli(['play', '--plain'], { input: 'kill history\nrun history\nquit\n' });
  expect(/^2 .*\n.*/m.exec(out)?.[0]).toMatchInlineSnapshot(`
    "2  history cannot run
       skipped: history is not running; restart it first"
  `);
});
