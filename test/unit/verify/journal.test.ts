import { expect, test } from 'vitest';
import { Journal } from '../../../src/verify/harness/journal.ts';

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

test('a request is new once after each progress, and a login stays new until it is answered', () => {
  let now = 0;
  const journal = new Journal({ now: () => now, sleep: async () => {} });
  const poll = () => journal.recordStatementTime('SELECT * FROM outbox');
  const startLogin = () => journal.newRequests.onLoginStart();
  const endLogin = () => journal.recordLogin();
  const progress = () => journal.markActive();
  const idleTimes = [startLogin, endLogin, poll, startLogin, endLogin, poll, progress, poll].map((step) => {
    step();
    now += 10;
    journal.recordPoll(10);
    return journal.newRequests.idleFor;
  });
  expect(idleTimes).toEqual([0, 10, 10, 20, 30, 40, 50, 10]);
});
