import { afterEach, expect, test, vi } from 'vitest';
import type { Finding, ScheduleResult } from '../../../src/verify/model/result.ts';
import type { KnownBug } from '../../../src/verify/service-file/service.ts';
import { RepeatedFindings } from '../../../src/verify/verdict/repeated-findings.ts';
import { shop } from '../../support/verify/shop.ts';

afterEach(() => void vi.useRealTimers());

const findingOf = (name: string) => ({ diagnosis: { name }, differences: [] }) as unknown as Finding;
const result = { schedule: { id: 'poison-1' } } as ScheduleResult;

test.each<[string, string, KnownBug[], boolean[]]>([
  ['a confirmed failure waits for one recovery timeout', 'lost', [], [false, true]],
  ['another failure is not cut short', 'duplicated', [], [false, false]],
  [
    'a confirmed failure is not cut short if it may be known',
    'lost',
    [{ is: ['lost'], in: [], after: ['kill'] }],
    [false, false],
  ],
])('a schedule that shows %s', async (_, name, known, expected) => {
  vi.useFakeTimers();
  const service = shop('', { known, recoveryTimeout: 70_000 });
  const repeats = new RepeatedFindings({ service, signal: new AbortController().signal });
  let isOverdue = false;
  void repeats.whenOverdue(result.schedule).then(() => (isOverdue = true));
  repeats.onSuspected({ result, finding: findingOf(name), entryKey: '' });
  repeats.onConfirmed({ ...result.schedule, id: '1a' }, { finding: findingOf('lost'), entryKey: '' });
  const seen = [];
  for (const milliseconds of [69_999, 1]) {
    await vi.advanceTimersByTimeAsync(milliseconds);
    seen.push(isOverdue);
  }
  expect(seen).toEqual(expected);
});
