import { expect, test, vi } from 'vitest';
import { createBatch } from '../../../src/servers/kafka/protocol/record-text.ts';
import type { StateChecker } from '../../../src/verify/compare/state-checker.ts';
import { Harness } from '../../../src/verify/harness/harness.ts';
import type { KafkaView } from '../../../src/verify/harness/kafka-view.ts';
import { ServiceClock } from '../../../src/verify/harness/service-clock.ts';
import { mayLackRelay } from '../../../src/verify/harness/start-service.ts';
import { fetchKind } from '../../../src/verify/kinds/fetch.ts';
import { openServiceLauncher } from '../../../src/verify/launch/service-launcher.ts';
import { realClock } from '../../../src/verify/model/clock.ts';
import type { InjectionContext } from '../../../src/verify/run/faults/injection.ts';
import { startPendingFetch } from '../../support/kafka/scripted-cluster.ts';
import { shop } from '../../support/verify/shop.ts';

const timeout = 30_000;

async function withStarted(run: string, use: (harness: Harness) => Promise<void>): Promise<void> {
  const plain = shop('');
  const postgres = { ...plain.postgres, connects: 'later' } as const;
  const service = { ...plain, postgres, processes: plain.processes.map((process) => ({ ...process, run })) };
  const launcher = await openServiceLauncher();
  const { signal } = new AbortController();
  const resources = { service, launcher, postgres: null, realKafka: null, signal, onRejected() {}, clock: realClock };
  await Harness.with(resources, {} as StateChecker, { readers: [], topics: [], slots: [] }, (harness) => {
    harness.first.startAll();
    return use(harness);
  }).finally(() => launcher.close());
}

// The side effect that triggers an armed kill may not occur until the service shuts down.
test('a kill in the middle of a restart leaves one running service', { tags: 'posix', timeout }, () =>
  withStarted('exec sleep 60', async (harness) => {
    await Promise.all([harness.instances.restart('stopped'), harness.instances.restart('killed')]);
    expect(harness.first.isRunning).toBe(true);
  }),
);

test("the log of a fault ends before verify's own SIGTERM", { tags: 'posix', timeout }, () =>
  withStarted('exec sleep 60', async (harness) => {
    const { faultLog } = harness.journal;
    const lines = ['ERROR from the fault'];
    const { instance } = harness.first;
    vi.spyOn(instance, 'followLog').mockReturnValue(() => [...lines]);
    faultLog.begin(instance);
    // A fast service logs its shutdown before the call that sent the signal has returned.
    const stop = harness.first.stop.bind(harness.first);
    vi.spyOn(harness.first, 'stop').mockImplementation((...args) => {
      lines.push('ERROR context canceled');
      return stop(...args);
    });
    await harness.instances.restart('stopped');
    expect(faultLog.linesNotIn([])).toEqual(['ERROR from the fault']);
  }),
);

test('the pending fetch of a killed instance does not use up a fetch fault', { tags: 'posix', timeout }, () =>
  withStarted('exec sleep 60', async (harness) => {
    const { servers } = harness;
    await servers.client.createTopic({ name: 'late', partitions: 1 });
    await servers.client.produce('late', 0, createBatch({ key: null, value: 'a', headers: [] }, Date.now()));
    const context = { harness, onFired() {} } as InjectionContext;
    const injection = fetchKind.inject({ kind: 'fetch', input: 0, topic: 'late', code: null }, context);
    servers.fetchGate.close();
    (await startPendingFetch(servers.port.address, 'late')).socket.destroy();
    servers.fetchGate.open();
    // The broker answers the fetch during this round trip.
    await servers.client.createTopic({ name: 'other', partitions: 1 });
    const hasFiredEarly = injection.hasFired;
    const reply = await (await startPendingFetch(servers.port.address, 'late')).frame();
    expect([hasFiredEarly, reply, injection.hasFired]).toEqual([false, null, true]);
  }),
);

test('a line that repeats does not push the cause out of the log', { tags: 'posix', timeout }, () =>
  withStarted('echo cause; yes polling | head -n 50; echo end; exec sleep 60', async (harness) => {
    await harness.waitWhile(() => !harness.log().includes('end'), timeout);
    expect(harness.log()).toEqual(['cause', 'polling', 'end']);
  }),
);

test('assumes that a relay may not have started while a consumer has received no records, regardless of other topics', () => {
  const records = [{ topic: 'audit' }] as KafkaView['records'];
  const withEvents = (counts: number[]) => ({ records, fetchedTopics: () => ['events'], recordsIn: () => counts });
  expect([mayLackRelay(withEvents([0, 0])), mayLackRelay(withEvents([0, 1]))]).toEqual([true, false]);
});

test('the service clock excludes a suspension of up to a minute', () => {
  let now = 0;
  const clock = new ServiceClock({ ...realClock, now: () => now });
  const readAfter = (milliseconds: number, isSuspended: boolean) => {
    clock.setSuspended(isSuspended);
    now += milliseconds;
    return clock.now();
  };
  expect({ suspended: readAfter(7000, true), resumed: readAfter(100, false), stuck: readAfter(61_000, true) }).toEqual({
    suspended: 0,
    resumed: 100,
    stuck: 1100,
  });
});
