// @module-tag posix

// The services in test/support/services/cases that duplicate their side effects.

import { describe, expect, test } from 'vitest';
import { caseOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';

describe('a service', () => {
  const { verdicts } = useOwnServer();

  describe.concurrent('that duplicates its side effects', { timeout }, () => {
    const names = `baggage russian failed-attempts expiry-hours expiry-days expiry-epoch card-auth card-charge with-job
      with-job-at-start duration leases offsets payment_attempts only-ids protobuf-new-id`;
    for (const name of names.split(/\s+/))
      test(`is caught: ${name}`, { tags: name === 'baggage' ? [] : 'slow' }, async () =>
        expect(await verdicts(await caseOf(name, { recoveryTimeout: 1000 }), 'twice')).toEqual({ duplicated: 'twice' }),
      );

    for (const [name, entry] of [
      ['attempts-upsert', 'exam_progress.attempts'],
      ['version', 'contracts.version'],
    ] as const)
      test(
        `gets a question if only a name speaks for it: ${name}`,
        { tags: name === 'version' ? [] : 'slow' },
        async () => expect(await verdicts(await caseOf(name), '1a')).toEqual({ [`question ${entry}`]: '1a' }),
      );

    test('is caught after the user answers the question', { tags: 'slow' }, async () =>
      expect(
        await verdicts(await caseOf('version', { compare: ['contracts.version'], recoveryTimeout: 1000 }), '1a'),
      ).toEqual({
        duplicated: '1a',
      }),
    );
  });
});
