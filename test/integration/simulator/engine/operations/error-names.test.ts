import { afterAll, expect, test } from 'vitest';
import { play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const send = 'C: { produce: { topic: t, value: x } }';

test.each([
  ['', 'C: { produce: { topic: t, partition: "${far}", value: x } }', 'UNKNOWN_TOPIC_OR_PARTITION', 'TimeoutException'],
  ['', `${send}, fault: { error: MESSAGE_TOO_LARGE }`, 'MESSAGE_TOO_LARGE', 'RecordTooLargeException'],
  ['broker: down,', send, 'REQUEST_TIMED_OUT', 'TimeoutException'],
  [
    '',
    'C: { commit-offset: 0 }, fault: { error: GROUP_AUTHORIZATION_FAILED }',
    'GROUP_AUTHORIZATION_FAILED',
    'GroupAuthorizationException',
  ],
  ['C: { seek: { offset: 9 } },', 'C: fetch', 'OFFSET_OUT_OF_RANGE', 'OffsetOutOfRangeException'],
])('%s %s fails with %s, also called %s', async (before, step, ...names) => {
  const verdicts = [];
  for (const name of [...names, 'KafkaStorageException', 'KAFKA_STORAGE_ERROR']) {
    const text = `id: names
topics: { t: { partitions: 1 } }
groups: { g: { topic: t, reset: none, committed: { 0: 0 } } }
actors: { C: { group: g, memory: { far: 5 } } }
steps: [${before} { ${step}, expect: { error: ${name} } }]`;
    verdicts.push((await play(server, text)).verdict);
  }
  expect(verdicts).toEqual(['as-expected', 'as-expected', 'not-as-expected', 'not-as-expected']);
});
