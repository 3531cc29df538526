import { expect, test } from 'vitest';
import type { Journal } from '../../../src/verify/harness/journal.ts';
import { missingSubscription } from '../../../src/verify/harness/subscriptions.ts';
import { type Checkpoint, findPausedTopics } from '../../../src/verify/model/checkpoint.ts';

test('a topic is paused if its record waits for a later input in both runs', () => {
  const read = { lagging: [] } as unknown as Checkpoint;
  const unread = { lagging: [{ topic: 'views', isFetched: false }] } as unknown as Checkpoint;
  const find = (...runs: Checkpoint[][]) => findPausedTopics(runs.map((checkpoints) => ({ checkpoints })));
  expect([find([unread, read], [unread, read]), find([unread, read], [read, read]), find([unread], [unread])]).toEqual([
    ['views'],
    [],
    [],
  ]);
});

test('a restarted consumer of a paused topic is ready once it has joined its group', () => {
  const missing = (pausedTopics: string[], isStable: boolean) => {
    const journal = {
      timeline: [{ kind: 'input' }],
      kafka: { fetchedTopics: () => [], isStable: () => isStable },
      slots: { findUnread() {} },
    };
    const subscriptions = { readers: [{ group: 'sink', topic: 'views' }], topics: ['views'], slots: [], pausedTopics };
    return missingSubscription(subscriptions, [], journal as unknown as Journal)?.what;
  };
  expect([missing(['views'], true), missing(['views'], false), missing([], true)]).toEqual([
    undefined,
    'group',
    'topic',
  ]);
});
