// A dead loop is a bug only if Node keeps running. Otherwise the service is restarted.

import { expect, test } from 'vitest';
import { deadLoops, writeDeadLoop } from '../../../support/modules/dead-loops.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { jobs, judge } from './services.ts';

withSlowRows(test, { except: ['a pool with a minimum', 'a pool that allows an exit', 'a sweeping pool'] }).each(
  Object.entries(deadLoops),
)('a loop that has died beside %s', async (_, { setup, exits }) => {
  const code = `server.close(); ${writeDeadLoop(setup)}`;
  expect(await judge(code, jobs, { faults: ['error'] })).toBe(exits ? 'held' : 'drained');
});
