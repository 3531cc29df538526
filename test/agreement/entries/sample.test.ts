import { test } from 'vitest';
import { expectAgreement } from './comparison.js';

test.for(['relay-logs-failed-send', 'relay-sends-then-marks', 'produce-only-if-new'])(
  'explore --entry agrees with verify on %s',
  { tags: 'slow' },
  expectAgreement,
);
