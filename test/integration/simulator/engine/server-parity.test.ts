import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { normalizeSource } from '../../../../src/common/yaml/normalize-source.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { traceDocument } from '../../../../src/simulator/report/json-trace.ts';
import type { Scenario } from '../../../../src/simulator/scenario/scenario.ts';
import { renderSnapshot } from '../../../../src/simulator/stored/snapshot/snapshot.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { compactJson } from '../../../support/compact-json.ts';
import { openSharedServer } from '../../../support/embedded-server.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { casesIn, realFailures } from '../../../support/suite.ts';

const embedded = openServer();
let server: DatabaseServer;
beforeAll(async () => {
  server = await openSharedServer();
});
afterAll(() => Promise.all([server.close(), embedded.close()]));

function stored(path: string): string {
  return normalizeSource(readFileSync(new URL(path, import.meta.url), 'utf8'));
}

const programsPlayed = new Set<string>();

/**
 * Whether a scenario has a replica, or programs that have not been run yet. test/integration/servers/postgres/server
 * compares the forms of an author's statements on a server.
 */
function coversSomethingNew({ databases, processes }: Scenario): boolean {
  const programs = [...new Set(processes.map(({ program, variant }) => `${program} ${variant}`))].sort().join();
  const isNew = !programsPlayed.has(programs);
  programsPlayed.add(programs);
  return isNew || databases.some(({ replica }) => replica !== null);
}

const cases = [...casesIn(new URL('../../../../scenarios/', import.meta.url)), ...realFailures()].filter(
  ({ scenario, variant }) => variant === null && scenario.databases.length > 0 && coversSomethingNew(scenario),
);

withSlowRows(test, { except: ['cdc-relay'] }).each(cases)(
  '$name produces the same snapshot on a server as on PGlite',
  async (suiteCase) => {
    const snapshotOn = async (engine: DatabaseServer) =>
      renderSnapshot(suiteCase, await runAllBranches(suiteCase.scenario, engine));
    expect(await snapshotOn(server)).toBe(await snapshotOn(embedded));
  },
);

/** The scenarios of `test/integration/simulator/report/transcripts` show every kind of result that a run can have. */
const transcripts = ['outbox-by-hand', 'members-by-hand', 'processes-and-replicas', 'other-than-announced'];

withSlowRows(test, { except: ['processes-and-replicas'] }).each(transcripts)(
  '%s produces the same trace on a server as on PGlite',
  async (name) => {
    const scenario = loadValidScenario(stored(`../report/scenarios/${name}.yaml`));
    const runs = await runAllBranches(scenario, server);
    const trace = traceDocument({ scenario, runs, options: { target: name, variant: null, lang: 'en' } });
    expect(`${compactJson(trace)}\n`).toBe(stored(`../report/transcripts/${name}.json`));
  },
);
