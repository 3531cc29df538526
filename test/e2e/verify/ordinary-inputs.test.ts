// @module-tag posix

// Bugs that must show although no input was chosen for them, and the correct services that resemble them.

import { describe, expect, test } from 'vitest';
import { firstFaultPoint, laggingTopicOf } from '../../../src/verify/model/schedule.ts';
import type { Input, Service } from '../../../src/verify/service-file/service.ts';
import { shop, verdictsOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';
import { pairedService, patient, records, requests } from './service-pairs.ts';

const oneRecord = records.slice(0, 1);
const priceTables = `CREATE TABLE prices (account text PRIMARY KEY, event_id text, amount int);
  CREATE TABLE shown_prices (account text PRIMARY KEY, event_id text, amount int, seq bigint);`;

function pricingService(name: string, settings: Partial<Service> = {}): Service {
  const service = pairedService(name, requests(), { ...patient, ...settings });
  return { ...service, setup: [...service.setup, { kind: 'sql', files: [{ path: 'prices.sql', text: priceTables }] }] };
}

describe('with ordinary inputs', { tags: 'slow', timeout }, () => {
  const { verify, verdicts } = useOwnServer();

  test.concurrent.each<[string, Record<string, string>, readonly Input[]]>([
    ['stays-degraded', { lost: '1d' }, oneRecord],
    ['stays-degraded fixed', { same: '1d' }, oneRecord],
    ['whole-batch', { 'stuck before-poison': 'poison-1' }, records],
    ['whole-batch fixed', { blocks: 'poison-1' }, records],
    ['sends-together', { same: 'error-1', blocks: 'refusal-1' }, requests()],
    ['marks-retries', { 'no-occasion refusal-evaded': 'refusal-1' }, requests()],
  ])('%s ends with %o', async (name, expected, input) => {
    expect(await verdicts(pairedService(name, input, patient), Object.values(expected).join(' '))).toEqual(expected);
  });

  test.concurrent.each([
    ['skips-one', 'lost', []],
    ['skips-known-id', 'needs-restart', [{ kind: 'no-second-record', topic: 'in' }]],
  ])('%s ends %s, and asks for a record only if the derived one does nothing', async (name, verdict, hints) => {
    const verification = await verify(pairedService(name, oneRecord, patient), { replay: ['1d'] });
    expect([verdictsOf(verification), verification.baselineSummary?.hints]).toEqual([{ [verdict]: '1d' }, hints]);
  });

  test.concurrent.each([
    ['impatient-pool', ['finding', 'finding']],
    ['impatient-pool fixed', ['same', 'same']],
  ])('%s, killed once it commits past a held call, ends %o', async (name, outcomes) => {
    const { env, stubs } = shop('call-');
    const { results } = await verify(pairedService(name, records, { ...patient, env, stubs }), {
      scheduleFilter: (schedule) =>
        schedule.kind === 'hold' &&
        schedule.workload.way !== 'serial' &&
        firstFaultPoint(schedule)?.change.kind === 'call',
    });
    expect(results.map(({ outcome }) => outcome.kind)).toEqual(outcomes);
  });

  test.concurrent.each([
    ['late-lock', ['finding']],
    ['late-lock fixed', ['same']],
  ])('%s, overtaken before it writes its row, ends %o', async (name, outcomes) => {
    const { results } = await verify(pricingService(name), {
      scheduleFilter: ({ faults }) =>
        faults.some((fault) => fault.kind === 'delay' && fault.shape?.startsWith('INSERT INTO prices')),
    });
    expect(results.map(({ outcome }) => outcome.kind)).toEqual(outcomes);
  });

  test.concurrent.each<[string, Partial<Service>, string[]]>([
    ['no-key', {}, ['reordered']],
    ['no-key fixed', {}, ['same']],
    ['own-partitioner', {}, ['no-occasion not-spread']],
    ['no-key', { unpartitioned: ['in'] }, []],
    ['no-key', { unordered: ['in'] }, []],
  ])('%s with %o and a lagging partition ends %o', async (name, settings, outcomes) => {
    const verification = await verify(pricingService(name, settings), {
      scheduleFilter: (schedule) => laggingTopicOf(schedule) !== undefined,
    });
    expect(Object.keys(verdictsOf(verification))).toEqual(outcomes);
  });

  test.concurrent('stress sends no transaction to a service that takes its marker for a record', async () => {
    const findTransactions = async (name: string) => {
      const { results } = await verify(pairedService(name, records, patient), { replay: ['stress-1'] });
      return results.map(
        ({ schedule: { workload } }) => workload.way === 'stress' && workload.summary?.hasTransactions,
      );
    };
    expect(await Promise.all(['reads-markers', 'reads-markers fixed'].map(findTransactions))).toEqual([
      [false],
      [true],
    ]);
  });
});
