import { afterAll, expect, it } from 'vitest';
import { findBugPatterns } from '../../../../src/simulator/bug-patterns/bug-patterns.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { bundledText } from '../../../support/bundled.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

it.each([
  ['inbox', 'concurrent-duplicate', [[], [], []]],
  ['split-inbox-first', 'split-transaction-bug', [['two-transactions at 2']]],
  ['split-history-first', 'history-first-refused', [['no-inbox at 2']]],
  ['no-inbox', 'duplicate-900', [['no-inbox at 5']]],
  ['no-rows-is-error', 'duplicate-900', [['no-rows-is-error at 6']]],
  ['save-after-false', 'duplicate-900', [['saves-duplicate at 6']]],
  ['check-then-insert', 'select-then-insert-race', [['select-then-insert at 8'], ['select-then-insert at 8']]],
])('identifies the bugs of %s in %s', async (variant, lesson, expected) => {
  const runs = await runAllBranches(loadValidScenario(bundledText(lesson)), server, { variant });
  expect(runs.map((run) => findBugPatterns(run).map(({ kind, step }) => `${kind} at ${step}`))).toEqual(expected);
});
