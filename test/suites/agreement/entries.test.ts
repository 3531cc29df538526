import { test } from 'vitest';
import { expectAgreement } from '../../support/entries/comparison.ts';

const tagsByService = {
  'relay-logs-failed-send': [],
  'message-upsert': ['slow'],
  'message-marks-afterwards': ['slow'],
};

for (const [name, tags] of Object.entries(tagsByService))
  test(`explore --entry --depth 1 agrees with verify on ${name}`, { tags }, (context) =>
    expectAgreement(name, context, 1),
  );
