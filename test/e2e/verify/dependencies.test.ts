// @module-tag posix

// Services whose dependencies say "not now" or "never", or answer too late, and services that get unusual records.

import { describe, expect, test } from 'vitest';
import { firstFaultPoint } from '../../../src/verify/model/schedule.ts';
import { isLowPriority } from '../../../src/verify/plan/selection.ts';
import type { Input, Service } from '../../../src/verify/service-file/service.ts';
import { outcomeName } from '../../../src/verify/verdict/severity.ts';
import { shop } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';
import { pairedService, patient, records, requests } from './service-pairs.ts';

const { env, stubs } = shop('call-');
const withPeer = { env, stubs };

type Case = [name: string, outcomes: Record<string, string>, input: readonly Input[], settings: Partial<Service>];

function testOutcomes(cases: readonly Case[]): void {
  const { verify } = useOwnServer();
  test.concurrent.each(cases)('%s ends with %o', { timeout }, async (name, expected, input, settings) => {
    const service = pairedService(name, input, { ...patient, ...settings });
    const { results } = await verify(service, { replay: Object.keys(expected) });
    expect(Object.fromEntries(results.map((result) => [result.schedule.id, outcomeName(result)]))).toEqual(expected);
  });
}

describe('a service that calls an API', () => {
  testOutcomes([
    ['declines-429', { 'rate-limit-1': 'different' }, records, withPeer],
    ['declines-429 fixed', { 'rate-limit-1': 'same', 'refusal-1': 'contained' }, records, withPeer],
  ]);
});

describe('a service whose dependency is impolite', { tags: 'slow' }, () => {
  testOutcomes([
    ['declines-timeout', { 'late-reply-1': 'different' }, records, withPeer],
    ['declines-timeout fixed', { 'late-reply-1': 'same' }, records, withPeer],
    ['awaits-webhook', { 'rate-limit-1': 'gives-up', 'late-reply-1': 'gives-up' }, records, withPeer],
    [
      'best-effort',
      { 'rate-limit-1': 'gives-up', 'late-reply-1': 'same', 'refusal-1': 'ignores-refusal' },
      records,
      withPeer,
    ],
    ['second-path', { 'outage-2': 'same', 'outage-3': 'half-done' }, records, withPeer],
    ['second-path fixed', { 'hold-5': 'same', 'outage-3': 'same', 'rate-limit-2': 'same' }, records, withPeer],
    ['retries-400', { 'refusal-1': 'blocked' }, records, withPeer],
    ['skips-400', { 'refusal-1': 'drops-refused' }, records, withPeer],
    ['open-breaker', { 'refusal-1': 'lost' }, records, withPeer],
    ['unchecked-send', { 'refusal-1': 'drops-refused' }, requests(), {}],
    ['unchecked-send fixed', { 'refusal-1': 'contained' }, requests(), {}],
    ['too-large', { 'refusal-1': 'blocked' }, requests(), {}],
    ['too-large fixed', { 'refusal-1': 'contained' }, requests(), {}],
  ]);
});

describe('a service that gets unusual or late input', { tags: 'slow' }, () => {
  testOutcomes([
    ['no-validation', { 'poison-3': 'blocked', 'poison-4': 'blocked' }, records, {}],
    ['no-validation fixed', { 'poison-3': 'contained', 'poison-4': 'contained' }, records, {}],
    ['last-id', { twice: 'same', 'late-copy-1': 'duplicated' }, records, {}],
    ['last-id fixed', { 'late-copy-1': 'same' }, records, {}],
    ['last-id-in-row', { twice: 'same', 'late-copy-1': 'duplicated' }, records, {}],
    ['last-id-as-status', { 'late-copy-1': 'duplicated' }, records, {}],
    ['last-write-wins', { twice: 'same', 'late-copy-1': 'overwritten' }, records, {}],
    ['last-write-wins fixed', { 'late-copy-1': 'same' }, records, {}],
    ['webhook', { 'late-copy-1': 'not-idempotent' }, requests(), {}],
    ['webhook', { 'late-copy-1': 'duplicated' }, requests(true), {}],
    ['webhook fixed', { 'late-copy-1': 'same' }, requests(), {}],
    ['stale-write', { 'race-1': 'same', 'race-3': 'lost' }, requests(), {}],
    ['stale-write fixed', { 'race-1': 'same', 'race-3': 'same' }, requests(), {}],
  ]);
});

describe('a service that calls an API, as a whole', { tags: 'slow' }, () => {
  const { verify } = useOwnServer();

  test.concurrent('gets a late reply after 25 s, which is longer than its session timeout', { timeout }, async () => {
    const settings = { stubs, env: { ...env, CALL_TIMEOUT: '600000' } };
    const { results } = await verify(pairedService('declines-timeout', records, settings), {
      replay: ['late-reply-1'],
    });
    expect(results.map(({ outcome }) => outcome)).toEqual([
      { kind: 'same', bound: { name: 'no-timeout', milliseconds: 25_000 } },
    ]);
    expect(results[0]?.timeline.filter(({ kind }) => kind === 'call')).toHaveLength(records.length);
  });

  test.concurrent('times out while its call is held', { timeout }, async () => {
    const settings = { stubs, env: { ...env, CALL_TIMEOUT: '2000' } };
    const { results } = await verify(pairedService('declines-timeout fixed', records, settings), {
      scheduleFilter: (schedule) => schedule.kind === 'slow' && firstFaultPoint(schedule)?.change.kind === 'call',
    });
    const faults = results.map(({ timeline }) =>
      timeline.flatMap((event) => (event.kind === 'fault' ? event.fault : [])),
    );
    expect([results.map(outcomeName), faults]).toEqual([['same'], [['held', 'timed-out', 'released']]]);
  });

  test.concurrent('gets only one 429 and one 400 of the low-priority schedules in a quick run', {
    timeout,
  }, async () => {
    const service = pairedService('second-path fixed', records, { ...withPeer, ...patient });
    const { results } = await verify(service, {
      isQuick: true,
      scheduleFilter: isLowPriority,
    });
    expect(results.map(({ schedule }) => schedule.id)).toEqual(['rate-limit-1', 'refusal-1']);
  });
});
