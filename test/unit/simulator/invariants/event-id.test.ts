import { afterAll, describe, expect, test } from 'vitest';
import { extractEventId } from '../../../../src/common/model/event-id.ts';
import { defaultFaults } from '../../../../src/common/model/fault.ts';
import { violatedInvariants } from '../../../../src/explore/violations.ts';
import { renderDiagnostics } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { explored } from '../../../support/explore.ts';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { commandOn, verdictTexts } from '../../../support/shop.ts';

const server = openServer();
afterAll(() => server.close());

function messagesOf(text: string): string[] {
  const loaded = loadScenario(text);
  const all = loaded.kind === 'scenario' ? loaded.warnings : loaded.diagnostics;
  return renderDiagnostics('x.yaml', text, all, 'en').match(/(?<=^x\.yaml:\d+:\d+:? (?:warning|error) ).*/gm) ?? [];
}

function shop(topic: string, steps: readonly string[], { invariants = 'no-lost-event', group = '' } = {}): string {
  return `id: shop
databases:
  shop:
    schema: CREATE TABLE outbox (event_id text, payload jsonb, published_at timestamptz); CREATE TABLE done (event_id text)
    roles: { source: { table: outbox, pending: published_at }, effect: done }
topics:
  orders: { partitions: 1, ${topic} }
  retry: { partitions: 1 }
groups: { app: { topic: orders, reset: earliest, ${group} } }
actors: { C: { database: shop, group: app } }
invariants: [${invariants}]
steps:
${steps.map((step) => `  - ${step}\n`).join('')}`;
}

const send = (record: string) => `C: { produce: { topic: orders, ${record} } }`;
const fetch = '{ C: fetch, as: m }';
const apply = '{ C: "INSERT INTO done VALUES (${m.event})", concludes: applied }';
const commit = 'C: { commit-offset: 1 }';
const published = (id: string) => `C: "INSERT INTO outbox VALUES ('${id}', NULL, now())"`;

describe.each([
  ['value.eventId', 'key: k, value: { eventId: e1, event_id: 5 }', 'e1'],
  ['value.meta.id', 'key: k, value: { meta: { id: e1, at: 1 } }', 'e1'],
  ['value.event_id', 'key: k, value: { event_id: 900 }', '900'],
  ['value.id', `key: k, value: '{"id": 9007199254740993}'`, '9007199254740993'],
  ['header.ce_id', 'key: k, value: text, headers: [{ ce_id: old }, { ce_id: e1 }]', 'e1'],
  ['headers.trace.id', 'key: k, value: { n: 1 }, headers: [{ trace.id: e1 }]', 'e1'],
  ['key', 'key: e1, value: { n: 1 }', 'e1'],
])('event-id: %s', (place, record, id) => {
  const topic = `event-id: ${place}`;

  test('gives the id to expressions, effects, expectations and invariants', async () => {
    const state = `{ log: { orders: { 0: ["${id}"] } }, ledger: [[mail, "${id}"]], tables: { shop.done: [["${id}"]] } }`;
    const steps = [published(id), send(record), fetch, apply, 'C: { effect: mail }', commit, `check: ${state}`];
    const text = shop(topic, steps, { invariants: 'no-lost-event, no-phantom-event, honest-outcome, effect-once' });
    expect([(await play(server, text)).verdict, messagesOf(text)]).toEqual(['as-expected', []]);
  });

  test('shows the loss of an initial record', async () => {
    expect(await verdictTexts(server, shop(`${topic}, records: [{ ${record} }]`, [commit]))).toEqual([
      'violated',
      `group app never applied ${id}: it continues from offset 1 and skips orders-0@0.`,
    ]);
  });

  test('numbers the ids of a count, also in a queued record', async () => {
    const steps = [`{ C: { enqueue: { topic: orders, ${record}, count: 2 } }, as: q }`, 'C: { ack: q }'];
    const { world } = await play(server, shop(`${topic}, records: [{ ${record}, count: 2 }]`, steps));
    expect(world.partition('orders', 0).records.map(({ event }) => event)).toEqual(
      [1, 2, 1, 2].map((n) => `${id}-${n}`),
    );
  });

  test.each([
    ['as it is', 'key: "${m.key}", value: "${m.value}"'],
    ['wrapped', 'value: { event_id: "${m.event}" }'],
  ])('finds a record that is dead-lettered %s', async (_, copy) => {
    const steps = [send(record), fetch, `C: { produce: { topic: retry, ${copy} } }`, commit];
    expect(await verdictTexts(server, shop(topic, steps, { group: 'dead-letter: retry' }))).toEqual(['holds']);
  });

  test('is where the built-in programs write and read the id', async () => {
    const payload =
      '{"ticket_id": "k", "from_status": "a", "to_status": "b", "changed_at": "2026-10-03T08:00:00Z", "product_id": "p1", "quantity": 1}';
    const run = await play(
      server,
      `id: programs
databases:
  tickets: { schema: tickets, rows: { outbox: [{ event_id: e1, ticket_id: k, payload: '${payload}' }] } }
  history: { schema: history }
  billing: { schema: billing }
  stock: { schema: inventory, rows: { inventory: [{ product_id: p1, reserved: 0 }] } }
  orders: { schema: orders }
topics: { t: { partitions: 1, ${topic} }, placed: { partitions: 1, ${topic} } }
groups: { h: { topic: t, reset: earliest }, b: { topic: t, reset: earliest }, i: { topic: t, reset: earliest } }
processes:
  relay: { program: relay, database: tickets, topic: t }
  history: { program: history, database: history, group: h }
  billing: { program: billing, database: billing, group: b }
  stock: { program: inventory, database: stock, group: i }
  service: { program: order-service, database: orders, topic: placed, write: dual-db-first }
invariants: [no-lost-event, drained]
steps: [run: { process: service, request: { order_id: o1, customer_id: anna } }]
end:
  log: { t: { 0: [e1] }, placed: { 0: [o1] } }
  ledger: [[charge, e1]]
  tables: { history.inbox: [[e1]], stock.processed_events: [{ event_id: e1 }] }`,
    );
    expect(run.verdict).toBe('as-expected');
  });
});

test.each([null, '5', '[]', '{"id": null}', '{"id": true}', '{"id": {}}', '{"id": "\\ud800"}', '{"a": 1'])(
  'the value %s has no id',
  (value) => expect(extractEventId({ key: 'k', value, headers: [] }, ['value.id'])).toBeNull(),
);

test('records that differ only in a header id are dead-lettered separately', async () => {
  const record = (id: string) => `value: same, headers: [{ id: ${id} }]`;
  const steps = [
    send(record('e1')),
    send(record('e2')),
    `C: { produce: { topic: retry, ${record('e1')} } }`,
    'C: { commit-offset: 2 }',
  ];
  expect(await verdictTexts(server, shop('event-id: header.id', steps, { group: 'dead-letter: retry' }))).toEqual([
    'violated',
    'group app never applied e2: it continues from offset 2 and skips orders-0@1.',
  ]);
});

test('key-order follows the id into a dead-letter topic, and explore distinguishes header ids', async () => {
  const record = (id: string) => `key: k, value: same, headers: [{ id: ${id} }]`;
  const done = (id: string) => `C: "INSERT INTO done VALUES ('${id}')"`;
  const steps = [
    send(record('e1')),
    send(record('e2')),
    `C: { produce: { topic: retry, ${record('e1')} } }`,
    done('e2'),
    done('e1'),
  ];
  const options = { invariants: 'key-order', group: 'dead-letter: retry' };
  expect(await verdictTexts(server, shop('event-id: header.id', steps, options))).toEqual([
    'violated',
    'e1 went through topic retry and was applied after e2, although it happened first; both have the key k.',
  ]);
  const text = shop(
    `event-id: header.id, records: [{ ${record('e1')} }]`,
    [fetch, apply, 'C: { commit-offset: "${m.next}" }'],
    {
      invariants: 'no-lost-event, one-row-per-event',
    },
  );
  const bound = { faults: defaultFaults, maxFaults: 1, crashes: 1 };
  expect(violatedInvariants(await explored(server, text, { bound }))).toEqual(['one-row-per-event']);
});

test('the broker rejects an event by the id that its topic names', async () => {
  const steps = [
    'broker: { refuse: { event: first, error: INVALID_RECORD } }',
    '{ C: { produce: first }, expect: { error: INVALID_RECORD } }',
  ];
  const text = `${shop('event-id: value.id', steps, { invariants: '' })}events: { first: { topic: orders, value: { id: e1 } } }`;
  expect((await play(server, text)).verdict).toBe('as-expected');
});

describe('a topic without ids', () => {
  const warning = (place: string, advice: string) =>
    `topic-without-ids: no record of orders has an event id in ${place}, and no-lost-event needs one; ${advice}`;
  const guess = (place: string) => `if the id is in ${place}, write "event-id: ${place}" in the topic`;
  const general =
    'say in the topic where it is, as in "event-id: value.eventId", "event-id: header.ce_id" or "event-id: key"';

  test.each([
    ['', 'value: { id: 7, eventId: e1 }', [warning('value.event_id', guess('value.eventId'))]],
    ['', 'value: { meta: { id: "${m.key}" } }', [warning('value.event_id', guess('value.meta.id'))]],
    ['', 'value: text, headers: [{ ce_id: e1 }]', [warning('value.event_id', guess('header.ce_id'))]],
    ['', 'key: e1, value: text', [warning('value.event_id', general)]],
    ['event-id: value.eventID', 'value: { eventId: e1 }', [warning('value.eventID', guess('value.eventId'))]],
    ['event-id: header.id', 'value: "${m.value}"', [warning('header.id', general)]],
    ['', 'value: "${m.value}"', []],
    ['', 'value: { event_id: "${m.key}" }', []],
    ['', 'key: k, value: ~', []],
    ['records: [{ value: { event_id: e1 } }]', 'value: not json', []],
  ])('{%s} with %s', (topic, record, messages) => {
    expect(messagesOf(shop(topic, [fetch, send(record)]))).toEqual(messages);
  });

  test('is accepted if no invariant needs ids', () => {
    expect(messagesOf(shop('', [send('value: { eventId: e1 }')], { invariants: 'drained' }))).toEqual([]);
  });

  test('is named in the report if it is detected only at run time', async () => {
    const insert = `{ C: "INSERT INTO outbox VALUES ('e1', '{\\"eventId\\": \\"e1\\"}', now()) RETURNING payload", as: row }`;
    const { out } = await commandOn('run', shop('', [insert, send('value: "${row}"')]));
    expect(out.replace(/\s+/g, ' ')).toContain(
      'No record of orders has an event id in value.event_id. Set its location on the topic, as in "event-id: value.eventId".',
    );
  });
});

test.each(['eventId', 'values', 'value.', 'value..id', 'header', 'key.id', '"${m.key}"'])(
  '%s is not a valid id location',
  (place) => {
    expect(messagesOf(shop(`event-id: ${place}`, [fetch]))).toEqual([
      expect.stringContaining('expected the location of the event id, such as value.eventId'),
    ]);
  },
);

test('an expression keeps every digit of a 64-bit id', async () => {
  const steps = [
    send(`value: '{"id": 9007199254740993}'`),
    fetch,
    'C: INSERT INTO done VALUES (${m.value.id})',
    commit,
  ];
  expect(await verdictTexts(server, shop('event-id: value.id', steps))).toEqual(['holds']);
});

test('show prints the id location', async () => {
  expect((await commandOn('show', shop('event-id: key', [fetch]))).out).toContain('orders: 1 partition, event-id key');
});
