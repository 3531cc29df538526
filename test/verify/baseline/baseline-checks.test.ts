import { expect, test } from 'vitest';
import { neverIdleError } from '../../../src/verify/baseline/baseline-checks.js';
import { differs } from '../../output/report/verify/result-fixtures.js';
import { record, shop } from '../shop.js';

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
