import { expect, test } from 'vitest';
import { loadSuite } from '../../../../../src/cli/test/suite-files.ts';
import { runEntries } from '../../../../../src/cli/test/test-suite.ts';
import { Bug } from '../../../../../src/common/base/assert.ts';
import type { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import type { TestFlags } from '../../../../../src/simulator/commands/suite/test-flags.ts';
import { worstStatus } from '../../../../../src/simulator/report/reporters/reporter.ts';
import { exitCodeByStatus } from '../../../../../src/terminal/exit-codes.ts';

const quiet = { begin: () => '', caseEnded: () => '', end: () => '', finish: async () => {}, abandon: () => {} };

test('an internal error aborts one case, prints details for a bug report, and exits with 70', async () => {
  const reset = async () => {
    throw new Bug('the world is upside down');
  };
  const flags: TestFlags = { repeat: 1, workers: 1 };
  const { entries } = loadSuite(['two-events-901', 'history-first-refused'], flags, 'en');
  const broken = { reset } as unknown as PgliteServer;
  const { signal } = new AbortController();
  const { results, notRun } = await runEntries(entries, flags, 'en', [broken], quiet, signal);
  expect(results.map(({ name, status, snapshot }) => [name, status, snapshot])).toEqual([
    ['two-events-901', 'bug', null],
    ['history-first-refused', 'bug', null],
    ['history-first-refused.inbox', 'bug', null],
  ]);
  expect(results[0]?.findings).toEqual([
    {
      code: 'bug',
      line: null,
      text: expect.stringMatching(
        /^this is a bug in inbox-sim or its database engine: Bug: the world is upside down\nPlease report it with the command you ran and these versions: inbox-sim \d+\.\d+\.\d+, Node \S+, \w+\.$/,
      ),
      frame: [],
    },
  ]);
  expect([notRun, exitCodeByStatus[worstStatus(results)]]).toEqual([[], 70]);
});
