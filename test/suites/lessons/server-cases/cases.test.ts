import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/common/base/limits.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { overallVerdict } from '../../../../src/simulator/engine/run.ts';
import { wordings } from '../../../../src/simulator/messages/wordings.ts';
import { runFindings } from '../../../../src/simulator/stored/problems/run-findings.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { openSharedServer } from '../../../support/embedded-server.ts';
import { casesIn } from '../../../support/suite.ts';

let server: DatabaseServer;
beforeAll(async () => {
  server = await openSharedServer();
});
afterAll(() => server.close());

/** The parts of the cases that need a server, such as isolation levels above READ COMMITTED. */
test.each(casesIn(new URL('./', import.meta.url)))('$name', async ({ scenario }) => {
  const runs = await runAllBranches(scenario, server);
  expect([overallVerdict(runs), runFindings(runs, wordings.en, limits.report)]).toEqual(['as-expected', []]);
});
