// @module-tag posix

// End-to-end verifications of a small service. They mostly wait, so they run in parallel.

import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Databases, openDatabases } from '../../../src/verify/database/databases.ts';
import type { Input } from '../../../src/verify/service-file/service.ts';
import { sharedServer } from '../../support/embedded-server.ts';
import { withSlowRows } from '../../support/slow.ts';
import { record, runTestVerification, shop, verdictsOf } from '../../support/verify/shop.ts';
import { timeout } from './own-server.ts';

let databases: Databases;
beforeAll(async () => {
  databases = await openDatabases((await sharedServer()).url);
});
const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-verify-'));
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await databases.close();
});

/** A shard without any schedule. */
const nothing = { index: 1000, count: 1000 };

describe.concurrent('a schedule', { timeout }, () => {
  withSlowRows(test, {
    except: [
      'right',
      'two-transactions',
      'commit-first',
      'select-then-insert',
      'call-without-key',
      'kafka-first',
      'dead-letter',
    ],
  }).each([
    ['right', '1a', 'same'],
    ['notes-starts', '1a', 'same'],
    ['migrates', 'two-copies-1', 'same'],
    ['two-transactions', '1a', 'lost'],
    ['skip', '1d', 'lost'],
    ['commit-first', 'hold-1', 'lost'],
    ['drop', 'outage-1', 'lost'],
    ['dead-letter', 'outage-1', 'parked'],
    ['select-then-insert', 'two-copies-1', 'duplicated'],
    ['call-without-key', '2c', 'duplicated'],
    ['db-first', '1a', 'half-done lost'],
    ['kafka-first', '1b', 'half-done phantom'],
    ['marks-first', '2a', 'half-done lost'],
    ['new-id', '3a', 'duplicated'],
    ['copier', '2a', 'same'],
    ['copier-without-inbox', '2a', 'duplicated'],
    ['reads-uncommitted', '2a', 'half-done phantom'],
  ])('in mode %s, %s, has the outcome %s', async (mode, replay, verdict) => {
    const service = shop(mode, verdict === 'same' ? { recoveryTimeout: 3000 } : {});
    expect(verdictsOf(await runTestVerification(service, databases, { replay: [replay] }))).toEqual({
      [verdict]: replay,
    });
  });

  for (const [what, mode] of [
    ['polls rarely, which are no idle writes', 'outbox 2500'],
    ['is slow only at first', 'cold-outbox'],
  ] as const)
    test(`meets the commits of a relay that ${what}`, { tags: 'slow' }, async () => {
      const { baselineSummary } = await runTestVerification(shop(mode, { recoveryTimeout: 8000 }), databases, {
        shard: nothing,
      });
      expect(baselineSummary?.faultPoints.filter(({ input }) => input === 0).map(({ change }) => change)).toEqual([
        { kind: 'commit', writes: ['orders', 'outbox'].map((table) => ({ table, kind: 'insert' })) },
        { kind: 'produce', topic: 'order-events' },
        { kind: 'commit', writes: [{ table: 'outbox', kind: 'update' }] },
      ]);
    });

  test('triggers its fault even if the service is slow to reach it', { tags: 'slow' }, async () => {
    const file = join(folder, 'slow');
    const service = shop('slows-down', { env: { SLOW_FILE: file, SLOW_MILLISECONDS: '4500' }, recoveryTimeout: 6000 });
    const verification = await runTestVerification(service, databases, {
      replay: ['3a'],
      onBaseline: () => writeFileSync(file, ''),
    });
    expect(verdictsOf(verification)).toEqual({ same: '3a' });
    expect(verification.results[0]?.timeline.flatMap((event) => (event.kind === 'service' ? event.what : []))).toEqual([
      'killed',
      'restarted',
    ]);
  });

  test('sustains an outage while the machine is stalled', { tags: 'slow' }, async () => {
    const file = join(folder, 'failed');
    let skipped = 0;
    const clock = {
      now: () => performance.now() + skipped,
      async sleep(milliseconds: number) {
        await sleep(milliseconds);
        if (existsSync(file)) skipped += 20_000;
        rmSync(file, { force: true });
      },
    };
    const service = shop('drop-aloud', { env: { FAILED_FILE: file }, parallel: false });
    const verification = await runTestVerification(service, databases, {
      replay: ['outage-1'],
      clock,
      budget: 3_600_000,
    });
    expect(verdictsOf(verification)).toEqual({ lost: 'outage-1' });
  });

  test('is not run if the only input fails, and the error includes the log', { tags: 'slow' }, async () => {
    const service = shop('swallow', { input: [{ ...record('e1', 2), value: '{"id":"e1"}' } as Input] });
    await expect(runTestVerification(service, databases)).rejects.toMatchObject({
      setupError: { kind: 'inputs-fail', failure: { code: '23502' } },
      log: expect.arrayContaining([expect.stringContaining('violates not-null constraint')]),
    });
  });

  test('injects its fault into a produce to a topic that the client does not create', { tags: 'slow' }, async () => {
    const service = shop('outbox', { env: { CREATES_TOPICS: 'no' }, recoveryTimeout: 3000 });
    const verification = await runTestVerification(service, databases, { replay: ['3a'] });
    expect(verification.results.map(({ schedule, outcome }) => [schedule, outcome])).toMatchObject([
      [{ faults: [{ faultPoint: { change: { kind: 'produce', topic: 'order-events' } } }] }, { kind: 'same' }],
    ]);
  });
});
