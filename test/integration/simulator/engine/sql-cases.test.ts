import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import type { Run } from '../../../../src/simulator/engine/run.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { openSharedServer } from '../../../support/embedded-server.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';

const folder = new URL('sql-cases/', import.meta.url);
const embedded = openServer();
let server: DatabaseServer;
beforeAll(async () => {
  server = await openSharedServer();
});
afterAll(() => Promise.all([server.close(), embedded.close()]));

function outcomeOf({ branch, verdict, trace }: Run) {
  const problems = trace.filter(
    (event) => event.kind === 'step-skipped' || (event.kind === 'expectation' && !event.met),
  );
  return { branch: branch.name, verdict, problems };
}

withSlowRows(test, { except: ['kill-blocked.yaml', 'current-timestamp.yaml'] }).each(readdirSync(folder))(
  '%s produces the expected result, with the same trace on a server',
  async (name) => {
    const scenario = loadValidScenario(readFileSync(new URL(name, folder), 'utf8'));
    const real = await runAllBranches(scenario, server);
    expect(real.map(outcomeOf)).toEqual(
      scenario.branches.map((branch) => ({ branch: branch.name, verdict: 'as-expected', problems: [] })),
    );
    const runs = await runAllBranches(scenario, embedded);
    expect(runs.map(({ trace }) => trace)).toEqual(real.map(({ trace }) => trace));
  },
);
