import { expect, test } from 'vitest';
import { canonicalJson } from '../../../../src/common/base/canonical.ts';
import { Broker } from '../../../../src/servers/kafka/broker/broker.ts';
import type { FingerprintScope } from '../../../../src/servers/kafka/broker/fingerprint.ts';
import { batch, WireClient } from '../../../support/kafka/wire-client.ts';

type Act = (client: WireClient, broker: Broker) => unknown;

const narrow: FingerprintScope = { timestamps: false, timers: false, commitTimes: false, retryingProducers: [] };
const wide: FingerprintScope = { timestamps: true, timers: true, commitTimes: true, retryingProducers: ['c'] };

function areEqual(acts: readonly Act[], scope: FingerprintScope): boolean {
  const [one, other] = acts.map((act) => {
    const broker = new Broker();
    for (const topic of ['t', 'u']) broker.createTopic(topic, 1);
    act(new WireClient(broker), broker);
    return canonicalJson(broker.fingerprint(scope));
  });
  return one === other;
}

const withHeader: (key: string) => Act = (key) => (client) => {
  const sent = batch(['a']);
  client.produce([
    { ...sent, records: sent.records.map((record) => ({ ...record, headers: [{ key, value: null }] })) },
  ]);
};
const numbered = (producerId: number, baseSequence: number) =>
  batch(['a'], { producerId, producerEpoch: 0, baseSequence });
const at = (now: number, broker: Broker) => new WireClient(broker, 'c', () => now);
const range = Uint8Array.of(1);

test.each<[string, Act, Act]>([
  ['a header', withHeader('x'), withHeader('y')],
  ['a gap', (_, broker) => broker.loadBatch('t', 0, batch(['a', undefined]), 0), (c) => c.produce([batch(['a'])])],
  ['a paused follower', (_, broker) => broker.pauseReplication('t'), () => {}],
  ['an outage', (_, broker) => Object.assign(broker.outages, { isDown: true }), () => {}],
  ["a member's metadata", (c) => c.join({ range }), (c) => c.join({ range: Uint8Array.of(2) })],
])('states that differ in %s always have different fingerprints', (_, ...acts) => {
  expect(areEqual(acts, narrow)).toBe(false);
});

test.each<[string, Act, Act]>([
  ['a timestamp', (c) => c.produce([batch(['a'], undefined, 1)]), (c) => c.produce([batch(['a'], undefined, 2)])],
  ['a sequence number', (c) => c.produce([numbered(1, 0)]), (c) => c.produce([numbered(1, 1)])],
  ['the time of a join', (_, broker) => at(1, broker).join({ range }), (c) => c.join({ range })],
  ['the time of a commit', (_, broker) => at(1, broker).commit(1), (c) => c.commit(1)],
])('states that differ in %s have different fingerprints where that matters', (_, ...acts) => {
  expect([areEqual(acts, narrow), areEqual(acts, wide)]).toEqual([true, false]);
});

test.each<[string, Act, Act]>([
  ['a producer id', (c) => c.produce([numbered(1, 0)]), (c) => c.produce([numbered(2, 0)])],
  ['the order of commits', (c) => [c.commit(1, 't'), c.commit(1, 'u')], (c) => [c.commit(1, 'u'), c.commit(1, 't')]],
])('states that differ only in %s have one fingerprint', (_, ...acts) => {
  expect(areEqual(acts, wide)).toBe(true);
});
