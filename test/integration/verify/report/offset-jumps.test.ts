import { expect, test } from 'vitest';
import { explain } from '../../../../src/verify/causes/explain.ts';
import { made, service } from '../../../support/verify/result-fixtures.ts';
import { jump, sketches } from '../../../support/verify/sketches.ts';

const sketch = sketches['ignores-offset'];

test('a jump is attributed to auto.offset.reset only if the group had no committed offset', () => {
  const fixes = [0, null].map((committed) => {
    const { result, baselineSummary } = made({ ...sketch, more: { skipped: { ...jump, committed } } });
    return explain(result, baselineSummary, service)?.cause;
  });
  expect(fixes).toEqual(['ignores-offset', 'starts-at-latest']);
});

test('a jump is not blamed for the missing work of another process', () => {
  const { result, baselineSummary } = made(sketch);
  const faultPoints = baselineSummary.faultPoints.map((faultPoint) => ({
    ...faultPoint,
    process: faultPoint.change.kind === 'commit' ? 'stock' : 'cache',
  }));
  expect(explain(result, { ...baselineSummary, faultPoints }, service)).toBeNull();
});
