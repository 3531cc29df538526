import { expect, test } from 'vitest';
import type { Baseline } from '../../../../src/verify/baseline/baseline.ts';
import { diagnoseInterleaving } from '../../../../src/verify/run/interleaving.ts';
import type { UnconfirmedFinding } from '../../../../src/verify/run/recovery.ts';
import { made } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';

test('interleaving may explain a missing row whose event went through an outbox, but not an unsent event', () => {
  const baseline = { checker: { roles: { tablesWithRole: () => ['outbox'] } } } as unknown as Baseline;
  const diagnoses = [sketches['outbox-first'], sketches['marks-first']].map((sketch) => {
    const candidate = { finding: made(sketch).finding } as UnconfirmedFinding;
    return diagnoseInterleaving(baseline, candidate).finding.diagnosis;
  });
  expect(diagnoses).toEqual([{ name: 'interleaved' }, { name: 'half-done', event: 'lost' }]);
});
