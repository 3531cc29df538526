import { describe, expect, test } from 'vitest';
import { runStory } from './stories.ts';

const setup = `id: story
databases:
  shop: { schema: CREATE TABLE payments (event_id text) }
  outbox: { schema: tickets, rows: { outbox: [{ event_id: e1, ticket_id: t1, payload: '{}' }] } }
topics:
  t: { partitions: 1, records: [{ value: { event_id: r1 } }, { value: { event_id: r2 } }] }
groups:
  g: { topic: t, reset: earliest }
`;
const handler = (keys = '') =>
  `processes:\n  h: { program: handler, database: shop, group: g, ${keys} code: "INSERT INTO payments VALUES (:event_id)\\ncommit offset" }`;
const relay = (keys = '') => `processes:\n  relay: { program: relay, database: outbox, topic: t, ${keys} }`;
const actors = (keys: string, otherKeys = keys) => `actors:\n  A: { ${keys} }\n  B: { ${otherKeys} }`;
const send = (id: string, fault = '') =>
  `{ A: { produce: { topic: t, value: { event_id: ${id} } } }${fault && `, fault: ${fault}`} }`;
const consumers = actors('group: g');
const members = actors('group: g, subscribe: true');
const retrying = actors('producer: { retries: 3 }', '');
const enqueue = '{ A: { enqueue: { topic: t, value: { event_id: e1 } } }, as: q }';
const shortOutage = '{ broker: down }, { A: { ack: q } }, { advance: 5s }, { broker: up }';
const growth = '{ add-partitions: { topic: t, partitions: 2 } }';
const refuse = '{ broker: { refuse: { event: e1, error: MESSAGE_TOO_LARGE } } }';

/** The participants, the steps, and a part of each warning. */
type Row = readonly [name: string, participants: string, steps: string, ...warnings: string[]];

const rows: readonly Row[] = [
  ['one consumer takes over from a crashed one', consumers, '{ A: fetch }, { crash: A }, { B: fetch }'],
  ['one takes over from a frozen one', consumers, '{ A: fetch }, { freeze: A }, { B: fetch }', 'B is not a member'],
  ['two list their partitions', actors('group: g, partitions: [0]'), '{ A: fetch }, { B: fetch }'],
  [
    'only one lists them',
    actors('group: g', 'group: g, partitions: [0]'),
    '{ A: fetch }, { B: fetch }',
    'A is not a member',
  ],
  ['a rebalance of idle members', members, '{ A: join }, { B: join }, { advance: 6s }, { rebalance: g }'],
  [
    'a rebalance before the next poll',
    members,
    '{ A: join }, { advance: 3s }, { A: fetch }, { rebalance: { group: g, without: [B] } }, { A: fetch }',
  ],
  [
    'a rebalance before a commit',
    members,
    '{ A: join }, { advance: 3s }, { A: fetch }, { rebalance: { group: g, without: [B] } }, { A: { commit-offset: { partition: 0, offset: 2 } } }',
    'A rejoins in the middle',
  ],
  [
    'a rebalance in a batch',
    handler('subscribe: true, consumer: { max.poll.records: 2 },'),
    '{ advance: 3s }, { run: h }, { rebalance: g }',
    'h rejoins in the middle',
  ],
  ['a run waits for the group to form', handler('subscribe: true,'), '{ advance: 1s }, { run: h }'],
  [
    'a run pauses before its poll',
    handler('subscribe: true,'),
    '{ advance: 1s }, { run: h, until: fetch }, { run: h }',
  ],
  [
    'a run waits for its own dead member',
    handler('subscribe: true,'),
    '{ advance: 3s }, { crash: h }, { restart: h }, { run: h, until: idle }',
  ],
  [
    'a dead member of a stable group still has the partition',
    handler('subscribe: true, instances: 2,'),
    '{ advance: 6s }, { crash: h-1 }, { run: h-2 }',
    'Put "advance: 48s"',
  ],
  [
    'the story shows that, and then waits',
    handler('subscribe: true, instances: 2,'),
    '{ advance: 6s }, { crash: h-1 }, { run: h-2 }, { run: { until: idle } }',
  ],
  [
    'a member has not noticed that another one has left',
    handler('subscribe: true, instances: 2,'),
    '{ advance: 6s }, { stop: h-1 }, { run: h-2 }',
    'still rebalancing, for another 3 s',
  ],
  [
    'another member has the partition',
    handler('subscribe: true, instances: 2,'),
    '{ advance: 6s }, { run: h-2, until: { line: 2 } }',
    'has given the partition with records to h-1',
  ],
  ['a crash does not keep a member out', handler('subscribe: true,'), '{ crash: h }', 'name it first with "start: h"'],
  ['no process to run', consumers, '{ run: { until: idle } }', 'it runs only processes'],
  ['a restart between records', handler('consumer: { max.poll.records: 2 },'), '{ run: h }, { restart: h }'],
  ['a restart of a frozen process', handler(), '{ run: h, until: sql }, { freeze: h }, { restart: h }'],
  ['the default interval of a relay', relay(), '{ advance: 1h }, { check: { ledger: [] } }'],
  [
    'a relay runs before anybody looks',
    relay('interval: 1s'),
    '{ advance: 1h }, { run: relay }, { check: { ledger: [] } }',
  ],
  ['a relay has nothing to do', relay('interval: 1s'), '{ run: relay }, { advance: 1h }, { check: { ledger: [] } }'],
  [
    'a member has read everything',
    handler('subscribe: true, consumer: { max.poll.interval.ms: 10s },'),
    '{ advance: 3s }, { run: h, until: idle }, { advance: 1m }',
  ],
  ['a loss with default settings', relay(), '{ run: relay, fault: { produce: lost-reply } }'],
  [
    'a loss that outlasts the retries',
    relay('producer: { enable.idempotence: true }'),
    '{ run: relay, fault: { produce: { kind: lost-reply, retries: fail } } }',
  ],
  [
    'an error that no client retries',
    relay('producer: { retries: 3 }'),
    '{ run: relay, fault: { produce: { error: MESSAGE_TOO_LARGE } } }',
  ],
  ['a short outage', relay(), '{ broker: down }, { run: relay }, { advance: 5s }, { broker: up }'],
  ['a delay within the delivery timeout', actors(''), `${send('e1', '{ delay: 2m }')}, { advance: 1h }`],
  [
    'a delayed record may be overtaken',
    actors('producer: { acks: 1 }', ''),
    `${send('e1', '{ delay: 5s }')}, ${send('e2')}, { advance: 5s }`,
  ],
  [
    'but not with acks=0',
    actors('producer: { acks: 0 }', ''),
    `${send('e1', '{ delay: 5s }')}, ${send('e2')}`,
    'overtakes',
  ],
  [
    'a new producer overtakes',
    actors(''),
    `${send('e1', '{ delay: 5s }')}, { crash: A }, { restart: A }, ${send('e2')}`,
  ],
  ['a refuse step rejects a record', actors(''), `${refuse}, ${send('e1')}, { broker: { accept: { event: e1 } } }`],
  ['a refuse step is repeated', actors(''), `${refuse}, ${refuse}, ${send('e1')}`],
  [
    'a refuse step ends too early',
    actors(''),
    `${refuse}, { broker: { accept: { event: e1 } } }, ${send('e1')}`,
    'no record of e1',
  ],
  ['the broker goes down twice', actors(''), '{ broker: down },\n{ broker: down }', 'already down'],
  [
    'replication pauses twice',
    actors(''),
    '{ broker: { pause-replication: t } },\n{ broker: { pause-replication: t } }',
    'already paused',
  ],
  ['an enqueued record is sent later', actors(''), `${enqueue}, { advance: 5s }, { A: { ack: q } }`],
  ['an enqueued record dies at once', actors(''), `${enqueue}, { crash: A }, { advance: 5s }`],
  [
    'an enqueued record waits for the broker',
    actors(''),
    `{ broker: down }, ${enqueue}, { advance: 5s }, { crash: A }`,
  ],
  ['an enqueued record is never sent', actors(''), `${enqueue}, { advance: 5s }, { crash: A }`, 'never sent'],
  ['an enqueued record is overtaken', actors(''), `${enqueue}, ${send('e2')}`, 'overtakes one in the buffer'],
  ['an ack follows a short outage', retrying, `${enqueue}, ${shortOutage}, { A: { ack: q } }`],
  ['an error that a client retries', actors(''), send('e1', '{ error: NOT_ENOUGH_REPLICAS }'), 'fails the whole call'],
  ['too few replicas for acks=all', actors(''), send('e1', '{ error: NOT_ENOUGH_REPLICAS, retries: fail }')],
  ['retention deletes a record that a healthy consumer would have read', handler(), '{ advance: 8d }', 'would have'],
  ['a stopped consumer would not', handler(), '{ run: h }, { stop: h }, { advance: 8d }'],
  [
    'too few replicas for acks=1',
    actors('producer: { acks: 1 }', ''),
    send('e1', '{ error: NOT_ENOUGH_REPLICAS }'),
    'only for "acks: all"',
  ],
  ['a producer misses added partitions', actors(''), `${send('e1')}, ${growth}, ${send('e2')}`],
  [
    'also after a leader change',
    actors(''),
    `${send('e1')}, ${growth}, { broker: { fail-over: t } }, ${send('e2')}`,
    'old partition count',
  ],
  ['a new producer knows them', actors(''), `${growth}, { broker: { fail-over: t } }, ${send('e2')}`],
  [
    'a paused follower outlasts the allowed lag',
    `${actors('')}\nbroker: { replica.lag.time.max.ms: 5s }`,
    `{ broker: { pause-replication: t } }, ${send('e1')}, { advance: 1m }`,
    'it needs a topic with 2 or more',
    'stays in sync',
  ],
  [
    'a relay repeats the default limit of requests',
    relay('producer: { max.in.flight.requests.per.connection: 5 }'),
    '{ run: relay }',
  ],
  ['records are deleted', actors(''), '{ delete-records: { topic: t, partition: 0, before: end } }'],
  ['PostgreSQL restarts', actors(''), '{ postgres: down },\n{ postgres: starting },\n{ postgres: up }'],
];

test.each(rows)('%s', async (_, participants, steps, ...parts) => {
  const { warnings } = await runStory(`${setup}${participants}\nsteps: [${steps.replaceAll('\n', '\n  ')}]\n`);
  expect(warnings).toEqual(parts.map((part) => expect.stringContaining(part)));
});

describe('a shared step or setting', () => {
  const shared = (first: string, second: string) =>
    `${setup}actors:\n  A: {}\nsteps:\n  - ${refuse}\nbranches:\n  one:\n    steps: [${send(first)}]\n  two:\n    steps: [${send(second)}]\n`;

  test.each([
    ['e1', 'e2'],
    ['e2', 'e1'],
  ])('is needed if one branch needs it: %s, %s', async (first, second) => {
    expect((await runStory(shared(first, second))).warnings).toEqual([]);
  });

  test('gets one warning if no branch needs it', async () => {
    expect((await runStory(shared('e2', 'e3'))).warnings).toEqual([expect.stringContaining('no record of e1')]);
  });

  test('is needed if a declared variant needs it', async () => {
    const text = `${setup}${relay()}\ninvariants: [no-lost-event]\nsteps:\n  - recreate-slot: relay\n  - run: relay\nend:\n  violates: { cdc: [no-lost-event] }\n`;
    expect([(await runStory(text)).warnings, (await runStory(text, 'en', 'claim')).warnings]).toEqual([[], []]);
  });

  test('is checked in each branch in which it applies', async () => {
    const withBranches = (override: string) =>
      `${setup}${handler('consumer: { auto.commit.interval.ms: 1s },')}\nsteps: [{ run: h }]\nbranches:\n  one: { steps: [] }\n  two: { steps: [], processes: { h: { consumer: { ${override} } } } }\n`;
    expect((await runStory(withBranches('enable.auto.commit: true'))).warnings).toEqual([]);
    expect((await runStory(withBranches('enable.auto.commit: true, auto.commit.interval.ms: 2s'))).warnings).toEqual([
      expect.stringMatching(/^10 no-effect: auto.commit.interval.ms/),
    ]);
  });
});
