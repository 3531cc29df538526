import { expect, test } from 'vitest';
import { watchTail } from '../../../../src/verify/baseline/wait-until-idle.ts';
import type { Harness } from '../../../../src/verify/harness/harness.ts';
import { Journal } from '../../../../src/verify/harness/journal.ts';
import { state, table } from '../compare/states.ts';

const tailStart = 20_000;
const idleState = state(table('outbox: id key'), table('leader: id key'));

/** Returns the longest pause that an 8 s tail finds if the service reads the table at these times. */
function findPause(name: string, pollTimes: readonly number[]): Promise<number> {
  let now = 0;
  const journal = new Journal({ now: () => now, sleep: async () => {} });
  const advance = () => {
    now += 1000;
    if (pollTimes.includes(now)) journal.recordStatementTime(`SELECT * FROM ${name}`);
  };
  while (now < tailStart) advance();
  const harness = {
    journal,
    get now() {
      return now;
    },
    state: async () => idleState,
    pause: async () => advance(),
  };
  return watchTail(harness as unknown as Harness, 8000, ['outbox']);
}

test('the polling interval of a relay is found, however its polls align with the tail', async () => {
  expect({
    twiceInTail: await findPause('outbox', [17_000, 22_000, 27_000]),
    onceInTail: await findPause('outbox', [19_000, 24_000]),
    rareCleanup: await findPause('outbox', [1000, 24_000]),
    unrelatedTable: await findPause('leader', [19_000, 24_000]),
  }).toEqual({ twiceInTail: 5000, onceInTail: 5000, rareCleanup: 0, unrelatedTable: 0 });
});
