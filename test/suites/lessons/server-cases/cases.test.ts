import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/common/base/limits.js';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.js';
import { overallVerdict } from '../../../../src/simulator/engine/run.js';
import { wordings } from '../../../../src/simulator/messages/wordings.js';
import { runFindings } from '../../../../src/simulator/stored/problems/run-findings.js';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.js';
import { openSharedServer } from '../../../support/embedded-server.js';
import { casesIn } from '../../../support/suite.js';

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
