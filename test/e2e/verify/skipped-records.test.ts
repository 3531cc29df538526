// @module-tag posix

// A consumer that resumes past a record, and the correct designs that look similar.

import { describe, expect, test } from 'vitest';
import type { Schedule } from '../../../src/verify/model/schedule.ts';
import type { Service } from '../../../src/verify/service-file/service.ts';
import { verdictsOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';
import { pairedService, patient, records } from './service-pairs.ts';

const text = `
  CREATE TABLE receipts (id text PRIMARY KEY, amount int);
  CREATE TABLE consumer_offsets (next_offset bigint);
  INSERT INTO consumer_offsets VALUES (0);`;

function pipeline(modes: string, ledgerModes = ''): Service {
  const service = pairedService('', records, patient);
  const createProcess = (name: string, args: string) => ({
    ...service.processes[0]!,
    name,
    run: `exec "${process.execPath}" resume.mjs ${name} ${args}`,
  });
  return {
    ...service,
    setup: [...service.setup, { kind: 'sql', files: [{ path: 'receipts.sql', text }] }],
    topics: [{ name: 'booked', partitions: 1 }],
    processes: [createProcess('ledger', ledgerModes), createProcess('receipts', modes)],
  };
}

describe('a consumer', { tags: 'slow' }, () => {
  const { verify, verdicts } = useOwnServer();
  const position = { group: 'receipts', topic: 'booked', partition: 0 };

  describe.concurrent('that is restarted', { timeout }, () => {
    test.each(['seeks-to-end', 'seeks-to-end auto-commit'])(
      'loses its record in a quick run in the mode %s',
      async (mode) => {
        // In the other schedules, the ledger's retry races with the seek.
        const scheduleFilter = ({ id }: Schedule) => id === 'hold-2';
        const { results } = await verify(
          { ...pipeline(mode), input: records.slice(0, 1) },
          { isQuick: true, scheduleFilter },
        );
        const skipped = { ...position, offset: 0, resumedAt: 1, committed: 0 };
        expect(results).toMatchObject([
          { outcome: { kind: 'finding', finding: { diagnosis: { name: 'lost' }, skipped } } },
        ]);
      },
    );

    test('passes the kills of a quick run if it resumes at its committed offset', async () => {
      const scheduleFilter = ({ kind }: Schedule) => kind === 'kill' || kind === 'hold';
      expect(verdictsOf(await verify(pipeline(''), { isQuick: true, scheduleFilter }))).toEqual({
        same: '1a 2a hold-1 hold-2 hold-3 hold-4',
      });
    });

    test('gets a warning if it skips a record whose work is invisible', async () => {
      // If the ledger's retry came before the seek, the consumer would skip a second record.
      const { results } = await verify(pipeline('seeks-to-end prints', 'starts-last'), { replay: ['6a'] });
      const warning = { name: 'skips-records', jump: { ...position, offset: 1, committed: 1 } };
      expect(results).toMatchObject([{ outcome: { kind: 'policy', warning, isAccepted: false } }]);
    });

    test.each([
      ['own-offsets', '7a 8a hold-2'],
      ['seeks-to-end prints never-commits', '5a'],
    ])('passes in the mode %s', async (modes, ids) =>
      expect(await verdicts(pipeline(modes), ids)).toEqual({ same: ids }),
    );
  });
});
