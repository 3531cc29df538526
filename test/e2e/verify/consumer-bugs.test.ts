// @module-tag posix

// Buggy consumers that only a busy schedule catches, and their fixed versions.

import { describe } from 'vitest';
import { timeout, useOwnServer } from './own-server.js';
import { records, testServicePairs } from './service-pairs.js';

describe('a busy consumer', { tags: 'slow' }, () => {
  const { verdicts } = useOwnServer();

  describe.concurrent('and its fixed version', { timeout }, () => {
    testServicePairs(verdicts, [
      ['lost-update', records, 'race-1', 'lost'],
      ['batch', records, 'backlog-2', 'lost'],
      ['sigterm', records, 'deploy-1', 'lost'],
      ['swallow', records, 'statement-2', 'lost'],
      ['declines', records, 'statement-5', 'different'],
      ['background-send', records, 'hold-1', 'lost'],
      ['blocks', records, 'poison-2', 'blocks', 'parks'],
      ['dead-letter-write', records, 'outage-1+1d', 'lost', 'parked'],
    ]);
  });
});
