import { expect, test } from 'vitest';
import { ProcessReaper } from '../../../../src/common/processes/process-reaper.ts';

test('reapers share one exit listener, and the last one removes it', async () => {
  const before = process.listenerCount('exit');
  const first = new ProcessReaper();
  const withOne = process.listenerCount('exit');
  const second = new ProcessReaper();
  const counts = [process.listenerCount('exit')];
  for (const reaper of [first, second]) {
    await reaper.close();
    counts.push(process.listenerCount('exit'));
  }
  expect(counts).toEqual([withOne, withOne, before]);
});
