// @module-tag posix

// The outcomes of busy schedules, apart from those of the twins.

import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { timeout, useOwnServer } from '../own-server.js';
import { verdictsOf } from '../shop.js';
import { busy, patient, records, requests } from './services.js';

describe('a busy service', { tags: 'slow' }, () => {
  const { verdicts, verify } = useOwnServer();

  describe.concurrent('in its schedules', { timeout }, () => {
    test('loses an event if its relay dies alone', { tags: 'slow' }, async () =>
      expect(await verdicts(busy('hand-over-relay, hand-over', requests().slice(0, 1)), 'process-1 process-2')).toEqual(
        {
          'half-done lost': 'process-1',
          same: 'process-2',
        },
      ),
    );

    test('is told apart by what becomes of the record that it cannot handle', { tags: 'slow' }, async () => {
      const ends = ['blocks', 'drops', 'drops-batch', 'parks-one'].map((name) =>
        verdicts(busy(name, records), 'poison-1'),
      );
      expect(await Promise.all(ends)).toEqual([
        { blocks: 'poison-1' },
        { drops: 'poison-1' },
        { lost: 'poison-1' },
        { lost: 'poison-1' },
      ]);
    });

    test('blocks as long as it tries a refused record, even if its offsets are ahead', { tags: 'slow' }, async () =>
      expect(await verdicts(busy('blocks-in-memory', records), 'poison-2')).toEqual({ blocks: 'poison-2' }),
    );

    test(
      'gets a question for one summary row of a backlog, and has no second COMMIT for a fault',
      { tags: 'slow' },
      async () =>
        expect(await verdicts(busy('summary', records, patient), 'backlog-1 backlog-4')).toEqual({
          'question batches': 'backlog-1',
          'no-occasion': 'backlog-4',
        }),
    );

    test('gets only a warning if a request sees another between two of its transactions', { tags: 'slow' }, async () =>
      expect(await verdicts(busy('saga', requests(), patient), 'backlog-1')).toEqual({ interleaved: 'backlog-1' }),
    );

    test('may turn away one request of a race', { tags: 'slow' }, async () =>
      expect(await verdicts(busy('first-come', requests(), patient), 'race-1')).toEqual({ same: 'race-1' }),
    );

    test('goes on when a copy joins or leaves, and when Kafka restarts', { tags: 'slow' }, async () => {
      const ids = 'rebalance-1 rebalance-2 restart-kafka';
      expect(await verdicts(busy('batch fixed', records, { recoveryTimeout: 15_000 }), ids)).toEqual({ same: ids });
    });

    test('gets no second copy if its file says that it has none', { tags: 'slow' }, async () => {
      const service = busy('batch fixed', records, { allowsMultipleInstances: false });
      const { schedules } = await verify(service, { replay: ['none'] }).catch((error) => error);
      expect(JSON.stringify(schedules)).not.toMatch(/"copies":2|takeover|"join"/);
      expect(schedules).toContainEqual(expect.objectContaining({ id: 'backlog-1' }));
    });

    test('sits out a patience of an hour by the clock that it is given', { tags: 'slow' }, async () => {
      let skipped = 0;
      // Only the long wait pauses for a quarter of a second.
      const clock = {
        now: () => performance.now() + skipped,
        async sleep(milliseconds: number) {
          await sleep(milliseconds);
          if (milliseconds === 250) skipped += 600_000;
        },
      };
      const service = busy('blocks', records, { recoveryTimeout: 3_600_000 });
      const verification = await verify(service, { replay: ['poison-1'], clock });
      expect([verdictsOf(verification), verification.results[0]!.milliseconds > 3_600_000]).toEqual([
        { blocks: 'poison-1' },
        true,
      ]);
    });
  });
});
