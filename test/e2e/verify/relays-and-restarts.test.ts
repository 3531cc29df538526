// @module-tag posix

// Services in test/support/services/cases that need a dedicated outcome or special handling.

import { describe, expect, test } from 'vitest';
import { caseOf, verdictsOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';

describe('a service', { tags: 'slow' }, () => {
  const { verdicts, verify } = useOwnServer();

  describe.concurrent('gets a dedicated outcome', { timeout }, () => {
    test('if it recovers only after verify restarts it', async () =>
      expect(await verdicts(await caseOf('wedge'), '3b')).toEqual({ 'needs-restart': '3b' }));

    for (const ordered of [[], ['out']])
      test(`if its events change places, with ordered topics ${JSON.stringify(ordered)}`, async () => {
        const { results } = await verify(await caseOf('overtakes', { ordered }), { replay: ['4d'] });
        const diagnosis = { name: 'reordered', isForbidden: ordered.length > 0 };
        expect(results.map(({ outcome }) => outcome)).toMatchObject([{ kind: 'finding', finding: { diagnosis } }]);
      });

    test('if it fails to start because it detects the triggers that verify installs', async () =>
      expect(verdicts(await caseOf('reads-triggers', { recoveryTimeout: 1000 }), '1a')).rejects.toMatchObject({
        setupError: { kind: 'sees-triggers' },
      }));
  });

  // Any open transaction of another test would hold this relay back too.
  test('whose relay waits for the oldest transaction has a COMMIT or a send held only while no other schedule runs', {
    timeout,
  }, async () => {
    const spans = new Map<string, { from: number; to: number }>();
    const verification = await verify(await caseOf('xmin', { recoveryTimeout: 1500 }), {
      replay: ['5a', 'hold-1', 'hold-3', 'outage-1', 'outage-3'],
      onResult: ({ schedule, milliseconds }) =>
        spans.set(schedule.id, { from: performance.now() - milliseconds, to: performance.now() }),
    });
    expect(verdictsOf(verification)).toEqual({ same: '5a hold-1 hold-3 outage-1 outage-3' });
    for (const id of ['hold-1', 'hold-3', 'outage-3']) {
      expect(verification.results.find(({ schedule }) => schedule.id === id)?.schedule.faults).toMatchObject([
        { faultPoint: { change: { kind: id === 'hold-1' ? 'commit' : 'produce' } } },
      ]);
      const own = spans.get(id)!;
      const beside = [...spans].filter(([, { from, to }]) => from < own.to && to > own.from);
      expect(beside.map(([other]) => other)).toEqual([id]);
    }
  });
});
