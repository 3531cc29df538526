// @module-tag posix

// Services whose design verify does not recognize, and stress schedules.

import { describe, expect, test } from 'vitest';
import { replayId } from '../../../src/verify/model/schedule.ts';
import { verdictsOf } from '../../support/verify/shop.ts';
import { useOwnServer } from './own-server.ts';
import { pairedService, patient, records, requests } from './service-pairs.ts';

const timeout = 480_000;

describe('a job queue in a plain table', { tags: 'slow' }, () => {
  const { verdicts } = useOwnServer();

  test.concurrent.each<[string, Record<string, string>]>([
    ['find-then-claim', { duplicated: 'two-copies-1' }],
    ['find-then-claim fixed', { same: 'two-copies-1 backlog-1 slow-1' }],
    ['page-backwards', { reordered: 'backlog-1' }],
    ['page-backwards fixed', { same: 'backlog-1' }],
  ])('%s ends with %o', { timeout }, async (name, expected) => {
    expect(await verdicts(pairedService(name, requests(), patient), Object.values(expected).join(' '))).toEqual(
      expected,
    );
  });
});

describe('a stress schedule', { tags: 'slow' }, () => {
  const { verify } = useOwnServer();
  const options = { replay: ['stress'], budget: timeout - 10_000 };

  test.concurrent.each(['stock-limit', 'running-balance', 'last-writer-wins'])(
    'does not fail %s, whose result depends on the order of its jobs',
    { timeout },
    async (name) => {
      const verification = await verify(pairedService(name, requests(), patient), options);
      // The replies to two commits may reach the journal in the other order.
      expect([{ same: 'stress-1' }, { 'no-occasion stress-order': 'stress-1' }]).toContainEqual(
        verdictsOf(verification),
      );
    },
  );

  test.concurrent('finds a bug that needs more inputs than were given, and shrinks it', { timeout }, async () => {
    const verification = await verify(pairedService('small-buffer', records, patient), options);
    expect(verdictsOf(verification)).toEqual({ lost: 'stress-1' });
    const { schedule } = verification.results[0]!;
    const summary = schedule.workload.way === 'stress' ? schedule.workload.summary : undefined;
    expect(summary).toMatchObject({ canUseCopies: true, reproduced: { runs: 3 } });
    expect(summary?.inputs).toBeLessThan(20);
    expect(replayId(schedule)).toMatch(/^stress-1_\w+$/);
  });
});
