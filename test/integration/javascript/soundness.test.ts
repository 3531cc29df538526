// The caches and the merging of states must not change the result. So each search is compared with one that runs every
// schedule on PostgreSQL.

import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, test } from 'vitest';
import type { FaultBound } from '../../../src/explore/search/bound.ts';
import type { Endpoint, Handler, Poller, Programs } from '../../../src/index.ts';
import { withModules } from '../../../src/javascript/scope/loaded-module.ts';
import { explored as exploreGraph, naively, noFaults } from '../../support/exhaustive.ts';
import { explored } from '../../support/explore.ts';
import { openServer } from '../../support/server.ts';
import { withSlowRows } from '../../support/slow.ts';

const server = openServer({ limits: { scenarioMilliseconds: 600_000 } });
afterAll(() => server.close());

const createScenario = (process: string, steps: string) => `
id: counter
databases:
  app: { schema: "CREATE TABLE counter (n int); INSERT INTO counter VALUES (0)" }
topics:
  jobs: { partitions: 1, records: [{ value: { event_id: e1 } }] }
groups:
  workers: { topic: jobs, reset: earliest }
processes:
  worker: { database: app, ${process} }
invariants:
  - { name: is-two, message: wrong count, sql: SELECT n FROM counter WHERE n <> 2 }
steps: ${steps}
`;

const consumer = createScenario('program: handler, group: workers', '[{ run: worker }]').replace('<>', '>');
const request = '{ run: { process: worker, request: { id: 1 } } }';
const service = createScenario('program: endpoint', `[${request}, ${request}]`).replace(/^groups:\n.*\n/m, '');
const daemon = createScenario('program: poller', '[{ run: worker }]').replace(/^groups:\n.*\n/m, '');

const remembersReplyOrder: Handler =
  ({ pool }) =>
  async (record) => {
    const order: number[] = [];
    await Promise.all([1, 2].map((value) => pool.query('SELECT 1').then(() => order.push(value))));
    await pool.query('UPDATE counter SET n = n + $1', [order[0]]);
    await record.commitOffset();
  };

const readsThenWrites: Endpoint =
  ({ pool }) =>
  async () => {
    const { rows } = await pool.query('SELECT n, $1::float FROM counter', [Math.random()]);
    await pool.query('UPDATE counter SET n = $1', [rows[0].n + 1]);
  };

const racesWithTimer: Poller = async ({ pool }) => {
  const timer = setTimeout(() => pool.query('UPDATE counter SET n = 5'), 1000);
  await pool.query('UPDATE counter SET n = 1 WHERE n = 0');
  clearTimeout(timer);
  await sleep(500);
  await pool.query('UPDATE counter SET n = 2 WHERE n = 1');
};

const oneFault: FaultBound = { faults: ['crash-after', 'lost-reply'], maxFaults: 1, crashes: 1 };

const cases: readonly (readonly [string, string, Programs[string], FaultBound, number])[] = [
  ['concurrent queries whose order stays in memory', consumer, remembersReplyOrder, oneFault, 1],
  ['two instances with random values', service, readsThenWrites, noFaults, 2],
  ['a timer that races with a write', daemon, racesWithTimer, { ...noFaults, maxFaults: 1 }, 1],
];

withSlowRows(test, { except: ['a timer that races with a write'] }).each(cases)(
  '%s',
  (_, source, worker, bound, processes) =>
    withModules({ worker }, true, async () => {
      const { ends } = await explored(server, source, { bound, processes });
      expect(ends).toEqual((await exploreGraph(source, bound, naively(server), processes)).ends);
      expect(ends.map(({ violated }) => violated)).toEqual([[], ['is-two']]);
    }),
);
