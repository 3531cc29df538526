// @module-tag posix

// Buggy consumers that only a busy schedule catches, and their fixed versions.

import { describe, expect, test } from 'vitest';
import { timeout, useOwnServer } from './own-server.ts';
import { pairedService, patient, records, testServicePairs } from './service-pairs.ts';

describe('a busy consumer', () => {
  const { verdicts } = useOwnServer();

  describe.concurrent('and its fixed version', { timeout }, () => {
    testServicePairs(verdicts, [
      ['lost-update', records, 'race-1', 'lost'],
      ['sigterm', records, 'deploy-1', 'lost'],
      ['swallow', records, 'statement-2', 'lost'],
    ]);

    testServicePairs(
      verdicts,
      [
        ['batch', records, 'backlog-2', 'lost'],
        ['declines', records, 'statement-5', 'different'],
        ['background-send', records, 'hold-1', 'lost'],
        ['blocks', records, 'poison-2', 'blocks', 'parks'],
        ['dead-letter-write', records, 'outage-1+1d', 'lost', 'parked'],
      ],
      { tags: 'slow' },
    );

    test('a dead letter in the baseline causes no false bug', { tags: 'slow' }, async () => {
      const input = [...records, { ...records[0]!, value: 'not a payment' }];
      const service = pairedService('dead-letter-envelope', input, patient);
      expect(await verdicts(service, 'twice outage-1 poison-2')).toEqual({
        'question copies of in.DLT': 'twice',
        parked: 'outage-1',
        parks: 'poison-2',
      });
    });
  });
});
