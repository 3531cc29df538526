// The waits of the baseline, on a machine where each poll comes 300 ms after the previous one.

import { expect, test } from 'vitest';
import { waitForCheckpoint } from '../../../src/verify/baseline/wait-until-idle.ts';
import { Harness } from '../../../src/verify/harness/harness.ts';
import type { Journal } from '../../../src/verify/harness/journal.ts';
import { startService } from '../../../src/verify/harness/start-service.ts';
import { shop } from '../../support/verify/shop.ts';

/** A harness without servers or processes. `onPoll` acts as the service. */
function slowHarness(onPoll: (journal: Journal, now: number) => void, { readyAt = 0, isRunnable = false } = {}) {
  let now = 0;
  const clock = {
    now: () => now,
    async sleep() {
      now += 300;
      onPoll(harness.journal, now);
    },
  };
  const resources = { service: shop('right', { startTimeout: 1500 }), clock, signal: new AbortController().signal };
  const checker = { fingerprint: () => '', compare: () => [] };
  const harness: Harness = new Harness(resources as never, checker as never, { readers: [], topics: [], slots: [] });
  const instance = { start() {}, processorTime: () => 0, isRunnable: () => isRunnable };
  harness.instances.all.push({ instance } as never);
  harness.readinessProblem = async () => (now < readyAt ? { what: 'login', name: '' } : null);
  return harness;
}

const outcomeOf = (wait: Promise<unknown>) => wait.then(() => 'done').catch(({ message }: Error) => message);

test.each([
  { worksUntil: 15_000, outcome: 'done' },
  { worksUntil: Number.POSITIVE_INFINITY, outcome: 'never-quiet' },
])('work on an input that lasts $worksUntil ms ends as $outcome', async ({ worksUntil, outcome }) => {
  const harness = slowHarness((journal, now) => now < worksUntil && journal.markActive());
  expect(await outcomeOf(waitForCheckpoint(harness, 0, { quietTime: 400, isSecondRun: false }))).toBe(outcome);
});

test.each([
  { awaited: 'the CPU', readyAt: 15_000, outcome: 'done' },
  { awaited: 'its login', readyAt: 15_000, outcome: 'done' },
  { awaited: 'something else', readyAt: 15_000, outcome: 'no-postgres' },
  { awaited: 'the CPU', readyAt: Number.POSITIVE_INFINITY, outcome: 'still-starting' },
])('a start that waits $readyAt ms for $awaited ends as $outcome', async ({ awaited, readyAt, outcome }) => {
  const harness = slowHarness(() => {}, { readyAt, isRunnable: awaited === 'the CPU' });
  if (awaited === 'its login') harness.journal.newRequests.onLoginStart();
  expect(await outcomeOf(startService(harness))).toBe(outcome);
});
