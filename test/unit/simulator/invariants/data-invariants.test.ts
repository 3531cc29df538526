import { afterAll, expect, test } from 'vitest';
import { diagnosticSentence } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { openServer } from '../../../support/server.ts';
import { commandOn, send, shop, verdictTexts } from '../../../support/shop.ts';

const server = openServer();
afterAll(() => server.close());

const copy = 'copy-matches-source: { copy: app.items, source: shop.items, key: id }';
const ofTopic = (keys = '') => `copy-matches-source: { copy: app.items, topic: orders, key: id, ${keys} }`;
const rows = 'once-per-fact: { table: app.done, fact: id }';
const calls = 'once-per-fact: { effect: charge, fact: order.id }';
const everyCall = 'once-per-fact: { effect: charge, fact: id, topic: orders }';
const everyRow = 'once-per-fact: { table: app.done, fact: { id: v }, topic: orders }';
const counter = (keys = 'add: n, key: id') =>
  `counter-matches-events: { counter: app.items.n, topic: orders, ${keys} }`;
const write = (values: string) => `W: INSERT INTO items VALUES ${values}`;
const set = (n: number) => `C: UPDATE items SET n = ${n}`;
const commit = (offset: number) => `C: { commit-offset: ${offset} }`;
const charge = (event: string) => `C: { effect: { name: charge, event: ${event} } }`;
const keyedCharge = 'C: { effect: { name: charge, event: e1, key: k } }';
const e1 = send('e1', 'id: 1, n: 0.1, v: 10');
const e2 = send('e2', 'id: 1, n: 0.2, v: 9');
const waits = (what: string) => ['not-exercised', `The data may still catch up: ${what}.`];
const unread = waits('group main has yet to process orders-0@0 and commit its offset');
const miscounted = (found: number) => [
  'violated',
  `app.items.n is ${found} for id=1, but should be 10.1 (initial value: 10, distinct events in topic orders: 1).`,
];

test.each<[string, string, string[], string[]]>([
  ['an equal copy', copy, [write('(1, 10.0)')], ['holds']],
  [
    'a call that is repeated with its key',
    'once-per-fact: { effect: charge, fact: id }',
    [e1, keyedCharge, keyedCharge],
    ['holds'],
  ],
  [
    'a repeated call that counts',
    'once-per-fact: { effect: charge, fact: id, count-repeats: true }',
    [e1, keyedCharge, keyedCharge],
    ['violated', 'charge was called 2 times for id=1 (events: e1).'],
  ],
  [
    'stale, missing, extra and repeated rows',
    copy,
    [write('(1, null), (2, 2)'), 'C: INSERT INTO items VALUES (3, 3), (1, 1)'],
    [
      'violated',
      'app.items has n=10 for id=1, but the newest state in table shop.items is n=NULL.',
      'id=2 is in table shop.items, but has no row in table app.items.',
      'app.items has a row for id=3, which is deleted or never existed in table shop.items.',
      'app.items has more than one row for id=1.',
    ],
  ],
  ['a copy behind a topic', copy, [write('(1, 2)'), e1], unread],
  [
    'a copy behind an outbox',
    copy,
    ["W: INSERT INTO outbox VALUES ('e1')"],
    waits('e1 is waiting in shop.outbox to be published'),
  ],
  ['a copy in a transaction', copy, ['C: BEGIN'], waits('C has a transaction open or is waiting for a reply')],
  [
    'an empty source',
    copy,
    ['C: DELETE FROM items'],
    ['not-exercised', 'Nothing in table shop.items has a value for id.'],
  ],
  ['a copied deletion', copy, [write('(1, 1)'), 'W: DELETE FROM items', 'C: DELETE FROM items'], ['holds']],
  ['a late duplicate', ofTopic(), [e1, e2, e1, set(0.2), commit(3)], ['holds']],
  [
    'an older version',
    ofTopic('version: v'),
    [e1, e2, set(0.2), commit(2)],
    ['violated', 'app.items has n=0.2 for id=1, but the newest state in topic orders is n=0.1.'],
  ],
  [
    'an omitted field',
    ofTopic('columns: { n: v }'),
    [e2, send('e3'), commit(2)],
    ['violated', 'app.items has n=10 for id=1, but the newest state in topic orders is v=9.'],
  ],
  [
    'a tombstone',
    ofTopic('version: v'),
    [e1, e2, 'W: { produce: { topic: orders, key: k, value: null } }', 'C: DELETE FROM items'],
    ['holds'],
  ],
  ['a misspelt field', ofTopic('version: w'), [e1], ['not-exercised', 'Nothing in topic orders has a value for w.']],
  [
    'two rows for a fact',
    rows,
    ["C: INSERT INTO done VALUES ('e1', 1), ('e2', 1), ('e3', 2)"],
    ['violated', 'app.done has 2 rows for id=1 (events: e1, e2).'],
  ],
  [
    'rows without a fact',
    rows,
    ["C: INSERT INTO done VALUES ('e1'), ('e2')"],
    ['not-exercised', 'No row in app.done has a value for id.'],
  ],
  [
    'two calls for a fact',
    calls,
    [send('a', 'order: { id: 7 }'), send('b', 'order: { id: 7 }'), charge('a'), charge('b')],
    ['violated', 'charge was called 2 times for order.id=7 (events: a, b).'],
  ],
  [
    'calls for two facts',
    calls,
    [send('a', 'order: { id: 7 }'), send('b', 'order: { id: 8 }'), charge('a'), charge('b')],
    ['holds'],
  ],
  ['exactly one call', everyCall, [e1, e2, charge('e2'), commit(2)], ['holds']],
  ['a call that may still come', everyCall, [e1], unread],
  [
    'a lost call',
    everyCall,
    [e1, e2, commit(2)],
    ['violated', 'id=1 is in topic orders (events: e1, e2), but charge was never called for it.'],
  ],
  [
    'a lost row',
    everyRow,
    [e1, e2, "C: INSERT INTO done VALUES ('e1', 10)", commit(2)],
    ['violated', 'v=9 is in topic orders (events: e2), but has no row in table app.done.'],
  ],
  [
    'a topic without facts',
    everyRow,
    [send('a')],
    ['not-exercised', 'No new event in topic orders has a value for v.'],
  ],
  [
    'a call for a reused id',
    everyCall,
    [e1, send('e1', 'id: 2'), charge('e1'), commit(2)],
    ['not-exercised', expect.stringContaining('It is unclear')],
  ],
  ['an exact sum', counter(), [e1, e2, e1, set(10.3), commit(3)], ['holds']],
  ['a subtraction', counter('subtract: v'), [e1, e2, set(-9)], ['holds']],
  ['a count in an empty database', counter('').replace('app', 'shop'), [write('(1, 2)'), e1, e2], ['holds']],
  ['a double count before the commit', counter(), [e1, e1, set(10.2)], miscounted(10.2)],
  ['a skipped event', counter(), [e1, commit(1)], miscounted(10)],
  ['a counter that is behind', counter(), [e1], unread],
  ['no amounts', counter('add: m'), [e1], ['not-exercised', 'There is no event to count in topic orders with m.']],
  [
    'a custom invariant of the same name',
    '{ name: once-per-fact, database: app, sql: TABLE items, message: Mine. }',
    [e1],
    ['violated', 'Mine. (id=1, n=10)'],
  ],
])('checks %s', async (_, invariant, steps, expected) => {
  expect(await verdictTexts(server, shop(invariant, steps))).toEqual(expected);
});

test.each([
  ['is behind', [], waits('replica copy is behind its primary')],
  ['has caught up', ['replay: copy'], ['holds']],
])('checks a copy in a replica that %s', async (_, steps, expected) => {
  const text = shop(copy.replace('app.', 'copy.'), [write('(1, 2)'), ...steps]);
  const withReplica = text.replace('topics:', '  copy: { replica-of: shop, lag: manual }\ntopics:');
  expect(await verdictTexts(server, withReplica)).toEqual(expected);
});

const lacksTicket = ['violated', 'ticket_id=k is in table db.tickets, but has no row in table app.tickets.'];

test.each([
  ['has yet to poll', 0, '', 'advance: 1s', waits('e1 is waiting in db.outbox to be published')],
  ['has sent the event', 0, '', 'run: relay', lacksTicket],
  ['skips the event even in the drain', 1, 'drained, ', 'run: relay', lacksTicket],
])('checks a copy whose cursor relay %s', async (_, cursor, drained, step, expected) => {
  const text = `id: own
databases: { db: { schema: tickets }, app: { schema: tickets } }
topics: { t: { partitions: 1 } }
processes: { relay: { program: relay, database: db, topic: t, strategy: id-cursor, start-after-seq: ${cursor} } }
actors: { W: { database: db } }
invariants: [${drained}copy-matches-source: { copy: app.tickets, source: db.tickets, key: ticket_id }]
steps:
  - W: INSERT INTO tickets VALUES ('k', 'new')
  - W: INSERT INTO outbox(event_id, ticket_id, payload) VALUES ('e1', 'k', '{}')
  - ${step}`;
  expect((await verdictTexts(server, text)).slice(-2)).toEqual(expected);
});

test.each([
  ['adds only the unread record', [set(10.1), commit(2)], ['holds']],
  ['adds the old record again', [set(15.1), commit(2)], miscounted(15.1)],
  ['ignores a duplicate of the old record', [send('old', 'id: 1, n: 5'), set(10.1), commit(3)], ['holds']],
  ['is behind', [set(10)], waits('group main has yet to process orders-0@1 and commit its offset')],
])('checks a counter that starts at a committed offset and %s', async (_, steps, expected) => {
  const records = '{ value: { event_id: old, id: 1, n: 5 } }, { value: { event_id: e1, id: 1, n: 0.1 } }';
  const text = shop(counter(), steps)
    .replace('partitions: 1', `partitions: 1, records: [${records}]`)
    .replace('reset: earliest', 'reset: earliest, committed: { 0: 1 }');
  expect(await verdictTexts(server, text)).toEqual(expected);
});

test('a fact before the initial offset needs no call', async () => {
  const text = shop(everyCall, [e1, charge('e1'), commit(2)])
    .replace('partitions: 1', 'partitions: 1, records: [{ value: { event_id: old, id: 5 } }]')
    .replace('reset: earliest', 'reset: earliest, committed: { 0: 1 }');
  expect(await verdictTexts(server, text)).toEqual(['holds']);
});

test.each([
  ['validate', 'once-per-fact', 'settings after the name'],
  ['validate', rows.replace('fact:', 'fakt:'), 'once-per-fact'],
  ['validate', rows.replace('per-fact', 'per-fakt'), 'did you mean once-per-fact?'],
  ['validate', rows.replace('done', 'don'), 'app.done'],
  ['validate', 'once-per-fact: { fact: id }', '"table" or "effect" or "output" is required'],
  ['validate', `${rows}, ${calls}`, 'a different "name"'],
  ['run', rows.replace('id', 'idd'), 'event_id, id'],
])('%s rejects %s', async (command, invariants, message) => {
  const { code, out, err } = await commandOn(command, shop(invariants, [e1]));
  expect(code).not.toBe(0);
  expect((out + err).replace(/\s+/g, ' ')).toContain(message);
});

test.each(['sql', 'custom'])('the unknown kind %s gets only an error with the form for SQL', (kind) => {
  const text = `${shop(`${kind}: { name: mine, query: SELECT 1 }`, [e1])}\nend: { violates: [mine] }`;
  const result = loadScenario(text);
  const diagnostics = result.kind === 'diagnostics' ? result.diagnostics : [];
  expect(diagnostics.map((diagnostic) => diagnosticSentence(diagnostic, 'en'))).toEqual([
    `unknown key "${kind}"; available: copy-matches-source, once-per-fact, counter-matches-events, one-row-per-event, marker-with-row, no-lost-event, no-phantom-event, effect-once, key-order, read-your-writes, monotonic-reads, contiguous-checkpoint, honest-outcome, repository-contract, drained. For your own SQL, write "- { name: my-rule, sql: SELECT ..., message: What went wrong }"; the query must return no rows`,
  ]);
});

test('explore finds the order that leaves a copy stale, and accepts the fix', async () => {
  const explore = async (guard: string) => {
    const steps = [write('(1, 12)'), `C: UPDATE items SET n = 11 ${guard}`, 'R: UPDATE items SET n = 12'];
    return (await commandOn('explore', shop(`${copy}, ${rows}`, steps), ['--faults', 'none'])).out;
  };
  expect(await explore('')).toContain('app.items has n=11 for id=1');
  expect(await explore('WHERE n < 11')).not.toContain('✗');
});
