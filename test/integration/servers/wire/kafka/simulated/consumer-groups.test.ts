// What `test/suites/conformance/kafka/requests/consumer-groups.ts` cannot record: timers, limits and our own log.

import { afterEach, expect, test, vi } from 'vitest';
import { errorName } from '../../../../../../src/servers/wire/kafka/codec/error-codes.ts';
import type { WireRequest } from '../../../../../../src/servers/wire/kafka/codec/frames.ts';
import { summarizeRequest } from '../../../../../../src/servers/wire/kafka/faults/request-summary.ts';
import { attached } from './attached.ts';

afterEach(() => void vi.useRealTimers());

const api = 'ConsumerGroupHeartbeat';
const join = (memberId: string, fields: object = {}) => ({
  groupId: 'g',
  memberId,
  rebalanceTimeoutMs: 10_000,
  subscribedTopicNames: ['t'],
  topicPartitions: [],
  ...fields,
});

test('a member that keeps a revoked partition is removed after its rebalance timeout', async () => {
  vi.useFakeTimers();
  const { ask } = attached({}, { 'group.consumer.assignment.interval.ms': 0 }).connect();
  await ask(api, 1, join('a'));
  await ask(api, 1, join('b'));
  const beat = async () => errorName((await ask(api, 1, { groupId: 'g', memberId: 'a', memberEpoch: 2 })).errorCode);
  const errors = [await beat()];
  for (const milliseconds of [9_000, 2_000]) {
    await vi.advanceTimersByTimeAsync(milliseconds);
    errors.push(await beat());
  }
  expect(errors).toEqual([null, null, 'UNKNOWN_MEMBER_ID']);
});

test('a pattern picks up a new topic, and cannot take exponential time', async () => {
  const { ask } = attached({}, { 'group.consumer.assignment.interval.ms': 0 }).connect();
  const { memberEpoch } = await ask(api, 1, join('a', { subscribedTopicNames: [], subscribedTopicRegex: '(a+)+b' }));
  const topics = ['aab', 'a'.repeat(200)].map((name) => ({ name, numPartitions: 1, replicationFactor: 1 }));
  const [created] = (await ask('CreateTopics', 7, { topics })).topics;
  const { assignment } = await ask(api, 1, { groupId: 'g', memberId: 'a', memberEpoch });
  expect(assignment).toEqual({ topicPartitions: [{ topicId: created?.topicId, partitions: [0] }] });
});

test('a client with the other protocol is reported', async () => {
  const { connect, events } = attached();
  const { ask } = connect();
  const classic = { sessionTimeoutMs: 60_000, protocolType: 'consumer', protocols: [{ name: 'range' }] };
  await ask(api, 1, join('a'));
  await ask('JoinGroup', 3, { ...classic, groupId: 'g' });
  await ask('JoinGroup', 3, { ...classic, groupId: 'h' });
  await ask(api, 1, join('a', { groupId: 'h' }));
  expect(events.flatMap((event) => (event.kind === 'refused' ? event.rejection : []))).toEqual([
    { reason: 'mixed-protocols', group: 'g', protocol: 'consumer' },
    { reason: 'mixed-protocols', group: 'h', protocol: 'classic' },
  ]);
});

test('the fault rules for join and leave match the heartbeats that do so', () => {
  const findOperation = (memberEpoch: number) =>
    summarizeRequest(
      { api, version: 1, clientId: 'app', body: { groupId: 'g', memberEpoch } } as WireRequest,
      () => null,
    )?.operation;
  expect([0, 2, -1, -2].map(findOperation)).toEqual(['join', undefined, 'leave', 'leave']);
});
