import { test } from 'vitest';
import { expectAgreement } from '../../support/entries/comparison.js';

test.for(['relay-logs-failed-send', 'message-upsert', 'message-marks-afterwards'])(
  'explore --entry --depth 1 agrees with verify on %s',
  { tags: 'slow' },
  (name, context) => expectAgreement(name, context, 1),
);
