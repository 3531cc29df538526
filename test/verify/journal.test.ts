import { expect, test } from 'vitest';
import { Journal } from '../../src/verify/harness/journal.js';

test('idle time counts only while polls run on time', () => {
  let now = 0;
  const journal = new Journal({ now: () => now, sleep: async () => {} });
  const idleAfter = (planned: number, real: number) => {
    now += real;
    journal.recordPoll(planned);
    return journal.idleFor;
  };
  expect([idleAfter(25, 30), idleAfter(250, 260), idleAfter(25, 2000)]).toEqual([30, 290, 390]);
  now += 10;
  journal.markActive();
  expect([journal.idleFor, idleAfter(25, 15)]).toEqual([0, 15]);
});
