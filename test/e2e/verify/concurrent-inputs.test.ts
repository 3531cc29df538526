// @module-tag posix

// Outcomes of busy schedules, other than those of the buggy/fixed service pairs.

import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { verdictsOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';
import { pairedService, patient, records, requests } from './service-pairs.ts';

describe('a busy service', { tags: 'slow' }, () => {
  const { verdicts, verify } = useOwnServer();

  describe.concurrent('in its schedules', { timeout }, () => {
    test('loses an event if only its relay crashes', async () =>
      expect(
        await verdicts(
          pairedService('hand-over-relay, hand-over', requests().slice(0, 1), patient),
          'process-1 process-2',
        ),
      ).toEqual({
        'half-done lost': 'process-1',
        same: 'process-2',
      }));

    test('is classified by what happens to a poison record', async () => {
      const ends = ['blocks', 'drops', 'drops-batch', 'parks-one'].map((name) =>
        verdicts(pairedService(name, records), 'poison-1'),
      );
      expect(await Promise.all(ends)).toEqual([
        { blocks: 'poison-1' },
        { drops: 'poison-1' },
        { lost: 'poison-1' },
        { lost: 'poison-1' },
      ]);
    });

    test('is reported as blocked while it retries a rejected record, even if its offsets have advanced', async () =>
      expect(await verdicts(pairedService('blocks-in-memory', records), 'poison-2')).toEqual({ blocks: 'poison-2' }));

    test('raises a question if it writes one summary row per backlog, and has no second COMMIT to inject a fault into', async () =>
      expect(await verdicts(pairedService('summary', records, patient), 'backlog-1 backlog-4')).toEqual({
        'question batches': 'backlog-1',
        'no-occasion batched': 'backlog-4',
      }));

    test("gets only a warning if one request sees the state between another request's transactions", async () =>
      expect(await verdicts(pairedService('saga', requests(), patient), 'backlog-1')).toEqual({
        interleaved: 'backlog-1',
      }));

    test('may reject one of the racing requests', async () =>
      expect(await verdicts(pairedService('first-come', requests(), patient), 'race-1')).toEqual({ same: 'race-1' }));

    test('keeps working when an instance joins or leaves, and when Kafka restarts', async () => {
      const ids = 'rebalance-1 rebalance-2 restart-kafka';
      expect(await verdicts(pairedService('batch fixed', records, { recoveryTimeout: 15_000 }), ids)).toEqual({
        same: ids,
      });
    });

    test('gets no second instance if its service file allows only one', async () => {
      const service = pairedService('batch fixed', records, { allowsMultipleInstances: false });
      const { schedules } = await verify(service, { replay: ['none'] }).catch((error) => error);
      expect(JSON.stringify(schedules)).not.toMatch(/"copies":2|takeover|"join"/);
      expect(schedules).toContainEqual(expect.objectContaining({ id: 'backlog-1' }));
    });

    test('waits for a one-hour recovery timeout on the injected clock', async () => {
      let skipped = 0;
      // Only the long wait pauses for a quarter of a second.
      const clock = {
        now: () => performance.now() + skipped,
        async sleep(milliseconds: number) {
          await sleep(milliseconds);
          if (milliseconds === 250) skipped += 600_000;
        },
      };
      const service = pairedService('blocks', records, { recoveryTimeout: 3_600_000 });
      const verification = await verify(service, { replay: ['poison-1'], clock });
      expect([verdictsOf(verification), verification.results[0]!.milliseconds > 3_600_000]).toEqual([
        { blocks: 'poison-1' },
        true,
      ]);
    });
  });
});
