// @module-tag posix

// Buggy endpoints and relays that only a busy schedule catches, and their fixed versions.

import { describe, expect, test } from 'vitest';
import { timeout, useOwnServer } from './own-server.ts';
import { pairedService, patient, requests, testServicePairs } from './service-pairs.ts';

describe('a busy service with requests', { tags: 'slow' }, () => {
  const { verdicts } = useOwnServer();

  describe.concurrent('and its fixed version', { timeout }, () => {
    testServicePairs(verdicts, [
      ['overtakes', requests(), 'backlog-4', 'reordered'],
      ['listen', requests(), 'restart-postgres', 'needs-restart'],
      ['wake-up', requests(), 'race-3', 'needs-restart'],
      ['overdraft', requests(), 'race-1', 'duplicated'],
      ['repeat', requests(true), 'race-3', 'duplicated'],
    ]);
  });

  // A COMMIT held by another test would block the fixed version's relay.
  test('whose relay skips a late row is caught, and its fixed version passes', { timeout }, async () => {
    expect(await verdicts(pairedService('cursor', requests()), 'race-1')).toEqual({ 'half-done lost': 'race-1' });
    expect(await verdicts(pairedService('cursor fixed', requests(), patient), 'race-1')).toEqual({ same: 'race-1' });
  });
});
