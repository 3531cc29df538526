import { expect, test } from 'vitest';
import { realClock } from '../../src/verify/clock.js';
import { Harness } from '../../src/verify/harness/harness.js';
import type { Judge } from '../../src/verify/judge/judge.js';
import { openLauncher } from '../../src/verify/launch/launcher.js';
import { shop } from './shop.js';

// A service may make the change of an armed kill only while it shuts down.
test('a kill in the middle of a restart leaves one running service', { timeout: 30_000 }, async () => {
  const plain = shop('');
  const service = { ...plain, processes: plain.processes.map((each) => ({ ...each, run: 'exec sleep 60' })) };
  const launcher = await openLauncher();
  const { signal } = new AbortController();
  const resources = { service, launcher, postgres: null, realKafka: null, signal, onRefused() {}, clock: realClock };
  const restartTwice = async (harness: Harness) => {
    harness.first.startAll();
    await Promise.all([harness.restart('stopped'), harness.restart('killed')]);
    return harness.first.isRunning;
  };
  const isRunning = Harness.with(resources, {} as Judge, { readers: [], topics: [], slots: [] }, restartTwice);
  expect(await isRunning.finally(() => launcher.close())).toBe(true);
});
