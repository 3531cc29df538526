// @module-tag posix

// The correct services in test/support/services/cases.

import { describe, expect, test } from 'vitest';
import { caseOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';

describe('a service', () => {
  const { verdicts } = useOwnServer();

  describe.concurrent('that is correct', { timeout }, () => {
    // Schedule 1b leaves a gap in each sequence. The others resend an event, retry a call or repeat the startup.
    for (const [name, ids] of Object.entries({
      'hash-of-serial': '1b',
      'number-of-serial': '1b',
      audit: '1b',
      partitions: '1b',
      'row-security': '1b',
      protobuf: '1b 3a',
      'protobuf-serial': '1b 3a',
      ids: '1b 3a',
      'outbox-delete': '1b 3a',
      chislo_popytok: '4a 4d',
      versuche: '4d',
      ishodyashie: '4d',
      cleanup: '2a 5a',
      'cleanup-timer': '5a',
      login: '1a 2c',
    }))
      test(`passes without a question: ${name}`, { tags: name === 'audit' ? [] : 'slow' }, async () =>
        expect(await verdicts(await caseOf(name), ids)).toEqual({ same: ids }),
      );
  });
});
