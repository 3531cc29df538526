// The services of test/support/services/cases that double their work.

import { describe, expect } from 'vitest';
import { slow } from '../../support/slow.js';
import { timeout, useOwnServer } from '../own-server.js';
import { caseOf } from '../shop.js';

slow.describe('a service', () => {
  const { verdicts } = useOwnServer();

  describe.concurrent('that doubles its work', { timeout }, () => {
    const names = `baggage russian failed-attempts expiry-hours expiry-days expiry-epoch card-auth card-charge with-job
      with-job-at-start duration leases offsets payment_attempts only-ids protobuf-new-id`;
    for (const name of names.split(/\s+/))
      slow.test(`is caught: ${name}`, async () =>
        expect(await verdicts(await caseOf(name, { patience: 1000 }), 'twice')).toEqual({ doubled: 'twice' }),
      );

    for (const [name, entry] of [
      ['attempts-upsert', 'exam_progress.attempts'],
      ['version', 'contracts.version'],
    ] as const)
      slow.test(`gets a question if only a name speaks for it: ${name}`, async () =>
        expect(await verdicts(await caseOf(name), '1a')).toEqual({ [`question ${entry}`]: '1a' }),
      );

    slow.test('is caught once the user has answered', async () =>
      expect(await verdicts(await caseOf('version', { compare: ['contracts.version'], patience: 1000 }), '1a')).toEqual(
        {
          doubled: '1a',
        },
      ),
    );
  });
});
