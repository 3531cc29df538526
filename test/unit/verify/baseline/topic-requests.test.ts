import { expect, test } from 'vitest';
import { TopicRequests } from '../../../../src/verify/harness/topic-requests.ts';

/** `ask` is a metadata request without automatic creation, and `auto` is one with it. `idle` ends the wait for retries. */
function findMissing(history: string) {
  const existing = new Set(['declared']);
  const requests = new TopicRequests((topic) => existing.has(topic));
  for (const [action, topic = ''] of history.split(', ').map((step) => step.split(' '))) {
    if (action === 'ask' || action === 'auto') requests.onMetadata(topic);
    if (action === 'create') requests.onCreate(topic);
    if (action === 'auto' || action === 'create') existing.add(topic);
    if (action === 'exit') requests.onExit();
    if (action === 'idle') requests.stopWaiting();
  }
  return [false, true].map((hasFailed) => requests.findMissing({ hasFailed }).join(' '));
}

test.each([
  ['a topic that is never created', 'ask a, ask a', 'a', 'a'],
  ['a client that retries', 'auto a, auto a, idle', '', ''],
  ['a request that fails at once', 'auto a', '', 'a'],
  ['a swallowed error, although the next input finds the topic', 'auto a, idle, auto a', 'a', 'a'],
  ['a crash for each topic', 'auto a, exit, auto a, auto b, exit', 'a b', 'a b'],
  ['a crash, although another process found the topic', 'auto a, auto a, exit', 'a', 'a'],
  ['a crash before the request', 'exit, auto a, auto a', '', ''],
  ['a service that creates the topic if it is unknown', 'ask a, create a, idle', '', ''],
  ['a crash before another process creates the topic', 'ask a, exit, create a', '', 'a'],
  ['existing, internal and invalid topics', 'ask declared, ask __consumer_offsets, ask a/b, ask .., exit', '', ''],
])('finds the missing topics of a finished and of a failed run: %s', (_, history, ifFinished, ifFailed) =>
  expect(findMissing(history)).toEqual([ifFinished, ifFailed]),
);
