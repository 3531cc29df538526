import { expect, test } from 'vitest';
import type { Baseline } from '../../../../src/verify/baseline/baseline.js';
import { diagnoseInterleaving } from '../../../../src/verify/run/interleaving.js';
import type { UnconfirmedFinding } from '../../../../src/verify/run/recovery.js';
import { made } from '../../../support/verify/result-fixtures.js';
import { sketches } from '../../../support/verify/sketches.js';

test('interleaving may explain a missing row whose event went through an outbox, but not an unsent event', () => {
  const baseline = { checker: { roles: { tablesWithRole: () => ['outbox'] } } } as unknown as Baseline;
  const diagnoses = [sketches['outbox-first'], sketches['marks-first']].map((sketch) => {
    const candidate = { finding: made(sketch).finding } as UnconfirmedFinding;
    return diagnoseInterleaving(baseline, candidate).finding.diagnosis;
  });
  expect(diagnoses).toEqual([{ name: 'interleaved' }, { name: 'half-done', event: 'lost' }]);
});
