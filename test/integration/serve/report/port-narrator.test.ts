import { expect, test } from 'vitest';
import { LANGUAGES, type Language } from '../../../../src/common/model/text.ts';
import { createPalette } from '../../../../src/common/text/paint.ts';
import { PortNarrator } from '../../../../src/serve/report/port-narrator.ts';
import { renderServeLine } from '../../../../src/serve/report/serve-line.ts';
import type { BrokerEvent } from '../../../../src/servers/kafka/broker/broker-event.ts';
import { encodeAssignment } from '../../../../src/servers/kafka/protocol/consumer-protocol.ts';
import { createBatch, textToBytes } from '../../../../src/servers/kafka/protocol/record-text.ts';
import type { LinkFault, RequestSummary } from '../../../../src/servers/wire/kafka/faults/fault-rule.ts';
import type { BrokerOutcome, PortEvent, PortRejection } from '../../../../src/servers/wire/kafka/port-event.ts';
import { portLimits } from '../../../../src/servers/wire/kafka/port-limits.ts';

type WithoutTime<Event> = Event extends unknown ? Omit<Event, 'at'> : never;
type Content = string | Uint8Array | null;

const noon = new Date(2026, 0, 1, 12).getTime();
const place = { topic: 'orders', partition: 0 };
const broker = (event: WithoutTime<BrokerEvent>): PortEvent => ({ kind: 'broker', event: { ...event, at: 0 } });
const refused = (rejection: PortRejection, clientId: string | null = 'app'): PortEvent => ({
  kind: 'refused',
  clientId,
  rejection,
});

function stored(baseOffset: number, contents: readonly (readonly [Content, Content])[], clientId = 'app'): PortEvent {
  const bytes = (content: Content) => (typeof content === 'string' ? textToBytes(content) : content);
  const records = contents.map(([key, value], offsetDelta) => ({
    offsetDelta,
    timestamp: 0,
    key: bytes(key),
    value: bytes(value),
    headers: [],
  }));
  const batch = { ...createBatch({ key: null, value: null, headers: [] }, 0), baseOffset, records };
  return broker({ kind: 'batch-appended', clientId, ...place, batch });
}

const committed = (previous: number | null, offset: number) =>
  broker({ kind: 'offset-committed', clientId: 'app', group: 'billing', ...place, previous, offset });
const member = (memberId: string) => ({ group: 'billing', memberId, clientId: 'app', instanceId: null });

function group(
  state: 'Stable' | 'PreparingRebalance' | 'Dead',
  shares: Record<string, Record<string, number[]>>,
  protocolName = 'range',
): PortEvent {
  const members = Object.entries(shares).map(([memberId, share]) => ({
    ...member(memberId),
    assignment: encodeAssignment(new Map(Object.entries(share))),
  }));
  const view = { group: 'billing', generation: 2, protocolType: 'consumer', protocolName, leader: null };
  return broker({ kind: 'group-changed', ...view, state, members });
}

const transaction = { transactionalId: 'copier-1', transaction: 1 };
const producer = { clientId: 'app', producerId: 1, producerEpoch: 0 };

function replicas(leader: number | null, inSync: number[], election: 'clean' | 'unclean' | null = null): PortEvent {
  const view = (leads: number | null, nodes: number[]) => ({
    leader: leads,
    leaderEpoch: 0,
    heldAt: null,
    replicas: [2, 3, 1].map((node) => ({
      node,
      end: null,
      isInSync: nodes.includes(node),
      isEligible: false,
      state: 'running' as const,
    })),
  });
  return broker({
    kind: 'replicas-changed',
    ...place,
    ...view(leader, inSync),
    previous: view(1, [1, 2, 3]),
    election,
  });
}

const requests = {
  end: { operation: 'commit-transaction', clientId: 'app', group: null, partitions: [] },
  offsets: { operation: 'send-offsets', clientId: 'app', group: 'billing', partitions: [{ ...place, offset: 2 }] },
  produce: { operation: 'produce', clientId: 'app', group: null, partitions: [{ ...place, offset: null }] },
  commit: { operation: 'commit-offset', clientId: 'app', group: 'billing', partitions: [{ ...place, offset: 2 }] },
  fetch: {
    operation: 'fetch',
    clientId: 'app',
    group: null,
    partitions: [0, 1, 2, 3, 4].map((partition) => ({ ...place, partition, offset: 7 })),
  },
  join: { operation: 'join', clientId: 'app', group: 'billing', partitions: [] },
} satisfies Record<string, RequestSummary>;

function fault(request: RequestSummary, met: LinkFault, side: BrokerOutcome, clientWaits?: boolean): PortEvent {
  const common = { rule: { operation: request.operation, fault: met }, request, broker: side };
  return clientWaits === undefined ? { kind: 'fault', ...common } : { kind: 'released', clientWaits, ...common };
}

const everyEvent: readonly PortEvent[] = [
  broker({ kind: 'topic-created', clientId: '', topic: 'orders', partitions: 3 }),
  broker({ kind: 'topic-created', clientId: 'app', topic: 'audit', partitions: 1 }),
  broker({ kind: 'partitions-added', topic: 'audit', from: 1, to: 2 }),
  stored(0, [['anna', '{"id":"e1","city":"Москва"}']], ''),
  stored(1, [
    [null, ''],
    ['anna', null],
    [Uint8Array.of(0, 0, 0, 7), Uint8Array.of(0xff, 0xfe)],
    ['long', `x${'я'.repeat(500)}`],
    ['long', new Uint8Array(1000).fill(0xab)],
  ]),
  stored(6, Array(500).fill(['k', 'v'])),
  broker({ kind: 'batch-repeated', clientId: 'app', ...place, baseOffset: 6 }),
  broker({ kind: 'member-joined', ...member('m1') }),
  broker({ kind: 'member-joined', ...member('m2') }),
  group('PreparingRebalance', { m1: {}, m2: {} }),
  group('Stable', { m2: { orders: [] }, m1: { orders: [2, 0, 1], audit: [0] } }),
  group('Stable', { m1: { orders: [0, 1, 2] } }, 'cooperative-sticky'),
  group('Stable', { m1: { orders: [0, 1] }, m2: {} }, 'cooperative-sticky'),
  group('Stable', { m1: { orders: [0, 1] }, m2: { orders: [2] } }, 'cooperative-sticky'),
  broker({ kind: 'producer-initialized', transactionalId: 'copier-1', ...producer, previousClientId: null }),
  broker({ kind: 'transaction-began', ...transaction, ...producer }),
  broker({
    kind: 'batch-appended',
    clientId: 'app',
    ...place,
    batch: createBatch({ key: 'k', value: 'v', headers: [] }, 0),
    ...transaction,
  }),
  broker({ kind: 'offset-sent', clientId: 'app', group: 'billing', ...place, offset: 1, ...transaction }),
  broker({ kind: 'transaction-ended', ...transaction, ...producer, outcome: 'commit', cause: 'producer' }),
  broker({ kind: 'marker-appended', ...place, offset: 1, outcome: 'commit', ...transaction }),
  ...(['producer', 'timeout', 'fenced'] as const).map((cause) =>
    broker({ kind: 'transaction-ended', ...transaction, ...producer, outcome: 'abort', cause }),
  ),
  broker({ kind: 'marker-appended', ...place, offset: 3, outcome: 'abort', ...transaction }),
  broker({
    kind: 'producer-initialized',
    transactionalId: 'copier-1',
    ...producer,
    producerEpoch: 2,
    previousClientId: 'old',
  }),
  broker({ kind: 'transactional-id-expired', transactionalId: 'copier-1' }),
  broker({
    kind: 'log-compacted',
    ...place,
    removed: (['superseded', 'superseded', 'tombstone', 'aborted', 'marker'] as const).map((cause, offset) => ({
      offset,
      cause,
    })),
  }),
  broker({ kind: 'node-changed', node: 2, state: 'stalled' }),
  replicas(1, [1, 2, 3]),
  replicas(1, [1, 3]),
  replicas(2, [2, 3], 'clean'),
  replicas(null, []),
  replicas(3, [3], 'unclean'),
  fault(requests.end, { kind: 'lost-reply' }, { did: 'applied' }),
  fault(requests.offsets, { kind: 'lost-reply' }, { did: 'applied' }),
  committed(null, 5),
  committed(5, 5),
  committed(5, 2),
  broker({ kind: 'member-removed', ...member('m2'), cause: 'session-timeout' }),
  broker({ kind: 'member-removed', ...member('m1'), cause: 'left' }),
  broker({ kind: 'log-start-moved', ...place, from: 0, to: 6, cause: 'delete-records' }),
  broker({ kind: 'log-truncated', ...place, from: 506, to: 500 }),
  broker({ kind: 'offset-expired', group: 'billing', ...place, offset: 2 }),
  ...[{ 'retention.ms': '1000', 'cleanup.policy': 'compact' }, {}, null].map((settings) =>
    broker({ kind: 'topic-altered', clientId: 'app', topic: 'audit', settings }),
  ),
  broker({ kind: 'topic-deleted', clientId: 'app', topic: 'audit' }),
  group('Dead', {}),
  {
    kind: 'fault',
    rule: { operation: 'produce', partition: 1, fault: { kind: 'partition-error', code: 'MESSAGE_TOO_LARGE' } },
    request: { ...requests.produce, partitions: [0, 1].map((partition) => ({ ...place, partition, offset: null })) },
    broker: { did: 'partly' },
  },
  fault(requests.produce, { kind: 'lost-request' }, { did: 'nothing' }),
  fault(requests.produce, { kind: 'lost-reply' }, { did: 'applied' }),
  fault(requests.commit, { kind: 'lost-reply' }, { did: 'applied' }),
  fault(requests.commit, { kind: 'lost-reply' }, { did: 'refused', error: 'UNKNOWN_MEMBER_ID' }),
  fault(requests.join, { kind: 'error', code: 'NOT_COORDINATOR' }, { did: 'nothing' }),
  fault(requests.commit, { kind: 'delay', milliseconds: null }, { did: 'nothing' }),
  fault(requests.commit, { kind: 'delay', milliseconds: null }, { did: 'applied' }, false),
  fault(requests.fetch, { kind: 'late-reply', milliseconds: 5000 }, { did: 'applied' }),
  fault(requests.fetch, { kind: 'late-reply', milliseconds: 5000 }, { did: 'applied' }, true),
  refused({ reason: 'certificate' }, null),
  refused({ reason: 'tls-abandoned' }, null),
  refused({ reason: 'tls-failed', detail: 'unsupported protocol' }, null),
  refused({ reason: 'sasl-mechanism', mechanism: 'OAUTHBEARER' }),
  refused({ reason: 'sasl-username', username: 'anna' }),
  refused({ reason: 'sasl-password', username: 'inbox_sim' }),
  refused({ reason: 'sasl-exchange', detail: 'the first SCRAM message is malformed' }),
  refused({ reason: 'unsupported-api', api: 'CreateAcls' }),
  refused({ reason: 'not-kafka' }, null),
  ...(['other-settings', 'consumer-protocol', 'streams-protocol', 'share-groups'] as const).map((reason) =>
    refused({ reason }),
  ),
  refused({ reason: 'mixed-protocols', group: 'billing', protocol: 'classic' }),
  refused({ reason: 'unsupported-request', api: 'DescribeAcls', version: 3 }),
  refused({ reason: 'broken-request', detail: 'the message ends too early' }),
  refused({ reason: 'broken-batch', detail: 'the CRC of a batch is wrong' }),
  ...(Object.keys(portLimits) as (keyof typeof portLimits)[]).map((limit) => refused({ reason: 'limit', limit })),
  refused({ reason: 'topic-setting', topic: 'users', setting: 'cleanup.policy=compact' }),
  refused({ reason: 'foreign', what: 'topic', name: 'payments' }),
  refused({ reason: 'foreign', what: 'group', name: 'payments' }),
  { kind: 'cluster-unreachable', address: 'kafka:9093', detail: 'connect ECONNREFUSED' },
  { kind: 'bug', error: new Error('oops') },
];

function narrate(lang: Language, now = () => noon) {
  const narrator = new PortNarrator({ lang, now, bugText: (error) => `bug:\n${error}` });
  return (...events: readonly PortEvent[]) =>
    events
      .flatMap((event) => narrator.describe(event)?.() ?? [])
      .flatMap((line) => renderServeLine(line, createPalette(0), (text) => [text]));
}

test.each(LANGUAGES)('every kind of line, in %s', async (lang) => {
  await expect(`${narrate(lang)(...everyEvent).join('\n')}\n`).toMatchFileSnapshot(`lines.${lang}.txt`);
});

test('logs each unsupported request once, whichever client sends it', () => {
  let now = noon;
  const tell = narrate('en', () => now);
  const count = (clientId: string, api: string) => tell(refused({ reason: 'unsupported-api', api }, clientId)).length;
  const first = [count('a', 'CreateAcls'), count('b', 'CreateAcls'), count('b', 'DeleteAcls')];
  now += 3_600_000;
  expect([...first, count('a', 'CreateAcls')]).toEqual([1, 0, 1, 0]);
});

test('logs a rejection once a minute per client, regardless of its details', () => {
  let now = noon;
  const tell = narrate('en', () => now);
  const count = (clientId: string, detail: string) =>
    tell(refused({ reason: 'broken-request', detail }, clientId)).length;
  expect([count('a', 'x'), count('a', 'y'), count('b', 'x')]).toEqual([1, 0, 1]);
  now += 59_000;
  expect(count('a', 'x')).toBe(0);
  now += 1000;
  expect([count('a', 'x'), count('a', 'x')]).toEqual([1, 0]);
});

test('client text is escaped, and line length is limited', () => {
  const hostile = '\u001b[2J\r\n\u202e';
  const escaped = '\\u{1b}[2J\\u{d}\\u{a}\\u{202e}';
  const tell = narrate('en');
  expect(
    tell(
      stored(0, [[hostile, hostile]], hostile),
      broker({ kind: 'member-joined', ...member('m'), group: hostile, clientId: 'c'.repeat(30_000) }),
    ),
  ).toEqual([
    `12:00:00 + record 0 of orders partition 0 from ${escaped}: key ${escaped}, value ${escaped}`,
    `12:00:00 · ${'c'.repeat(249)}… joins group ${escaped}`,
  ]);
  const [line] = tell(group('Stable', { m: { orders: Array.from({ length: 1000 }, (_, index) => index) } }));
  expect(line).toHaveLength('12:00:00 · '.length + 2001);
});
