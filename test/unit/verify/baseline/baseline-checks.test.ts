import { expect, test } from 'vitest';
import { findBaselineWarnings, neverIdleError } from '../../../../src/verify/baseline/baseline-checks.ts';
import type { StateChecker } from '../../../../src/verify/compare/state-checker.ts';
import type { BaselineRun } from '../../../../src/verify/model/checkpoint.ts';
import { differs } from '../../../support/verify/result-fixtures.ts';
import { record, shop } from '../../../support/verify/shop.ts';

test('repeated work is attributed to the first input that it belongs to, whichever input was awaited', () => {
  const service = shop('right', { input: [record('e1', 100), record('e2', 200)] });
  const diagnose = (awaited: number, ...copiedIds: string[]) => {
    const copies = copiedIds.map((id) => differs.extra('table', 'orders', [['id', id]]));
    return neverIdleError(service, awaited, copies).setupError;
  };
  expect({
    first: diagnose(0, 'e1'),
    both: diagnose(1, 'e1', 'e2'),
    second: diagnose(1, 'e2'),
    unrelated: diagnose(1, 'heartbeat'),
  }).toMatchObject({
    first: { kind: 'work-repeats', input: 0 },
    both: { kind: 'work-repeats', input: 0 },
    second: { kind: 'work-repeats', input: 1 },
    unrelated: { kind: 'never-quiet', input: 1 },
  });
});

test('the warning about uncommitted offsets quotes a commit error from the log', () => {
  const service = shop('right', { input: [record('e1', 100)], elsewhere: { relay: true, offsets: false } });
  const lags = [{ group: 'stock', topic: 'orders', partition: 0, records: 1, hasCommitted: false }];
  const fullLog = ['commit: context canceled', 'ERROR no cache', 'committed order e1'];
  const run = { checkpoints: [{ lagging: [] }, { lagging: lags }], lags, end: { records: [] }, fullLog };
  expect(findBaselineWarnings(service, run as unknown as BaselineRun, {} as StateChecker)).toMatchObject([
    { kind: 'uncommitted', log: ['commit: context canceled'] },
  ]);
});
