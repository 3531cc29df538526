// Generated services, whose pauses are searched with the reductions and without them.

import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { seededRandom } from '../../../src/common/base/random.ts';
import { deriveScenario } from '../../../src/explore/conditions/derive.ts';
import { pauseStep } from '../../../src/explore/conditions/pause-step.ts';
import { explore } from '../../../src/explore/explore.ts';
import { PauseTransitions } from '../../../src/explore/search/pause-transitions.ts';
import { InputHistory } from '../../../src/javascript/instance/input-history.ts';
import { withModules } from '../../../src/javascript/scope/loaded-module.ts';
import { loadEntries } from '../../../src/javascript/scope/named-entries.ts';
import { loadValidScenario } from '../../support/play.ts';
import { openServer } from '../../support/server.ts';
import { withWorker } from './postgres/services.ts';

const server = openServer({ limits: { scenarioMilliseconds: 600_000 } });
afterAll(() => server.close());
afterEach(() => vi.restoreAllMocks());

const notes = ['late', 'late-sql', 'timer', 'new-session'];
const invariants = notes.map(
  (note) => `  - { name: ${note}, message: seen, sql: "SELECT FROM notes WHERE note = '${note}'" }`,
);

/** Each invariant shows one way in which a service can notice where the pause came. */
const source = `
id: pauses
databases:
  app:
    schema: CREATE TABLE inbox (event_id text PRIMARY KEY); CREATE TABLE notes (note text);
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }] }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  worker: { program: handler, database: app, group: billing }
invariants:
${invariants.join('\n')}
steps:
  - run: { process: worker, until: idle }
`;

const actions = [
  "await client.query('SELECT count(*) FROM inbox');",
  'await client.query("INSERT INTO inbox VALUES (\'e1\') ON CONFLICT DO NOTHING");',
  "if (Date.now() > since) seen.push('late'); since = Date.now(); await client.query('SELECT 1');",
  'await client.query("INSERT INTO notes SELECT \'late-sql\' WHERE clock_timestamp() > now()");',
  "{ const timer = setTimeout(() => seen.push('timer'), 5000); await client.query('SELECT 2'); clearTimeout(timer); }",
  "{ const spare = await pool.connect(); if (spare !== (last ??= spare)) seen.push('new-session'); spare.release(); await client.query('SELECT 3'); }",
];

function generateService(seed: number, length: number): string {
  const random = seededRandom(seed);
  const body = Array.from({ length }, () => actions[random(actions.length)]);
  return `
    const pool = require('sweeping-pool')(pg, 0);
    await consume({ eachMessage: async () => {
      const seen = [];
      let since = Date.now();
      let last;
      const client = await pool.connect();
      await client.query('BEGIN');
      ${body.join('\n')}
      await client.query('INSERT INTO notes SELECT unnest($1::text[])', [seen]);
      await client.query('COMMIT');
      client.release();
    } });`;
}

function search(code: string, instances: number) {
  return withWorker(code, async ({ worker = '' }) => {
    const entries = await loadEntries([['worker', worker]], [], ({ en }) => new Error(en));
    return withModules(entries, true, async () => {
      const base = { source, scenario: loadValidScenario(source), branch: null, variant: null, processes: 1 };
      const derived = deriveScenario(base, { steps: [pauseStep(90_000_000)], instances: [['worker', instances]] });
      const bound = { faults: ['crash-after'], maxFaults: instances === 1 ? 1 : 0, crashes: 1 } as const;
      const options = { bound, shouldStop: () => false, signal: AbortSignal.abort() };
      const { complete, schedules, ends, executedSchedules } = await explore(derived, server, options);
      return { result: { complete, schedules, ends }, executedSchedules };
    });
  });
}

async function expectSameResult(seed: number, instances: number): Promise<void> {
  const code = generateService(seed, instances === 1 ? 4 : 2);
  const reduced = await search(code, instances);
  vi.spyOn(InputHistory.prototype, 'saveMemory').mockReturnValue(() => {});
  vi.spyOn(PauseTransitions.prototype, 'lookUp').mockReturnValue(null);
  const full = await search(code, instances);
  expect(reduced.result, code).toEqual({ ...full.result, complete: true });
  expect(reduced.executedSchedules).toBeLessThan(full.executedSchedules);
}

const firstSeed = Number(process.env.INBOX_SIM_SEED ?? 1);
const seeds = Array.from({ length: Number(process.env.INBOX_SIM_CASES ?? 2) }, (_, index) => firstSeed + index);

test.each(seeds)('one instance of service %i, with a crash', { tags: 'slow' }, (seed) => expectSameResult(seed, 1));
test.each(seeds)('two instances of service %i', { tags: 'slow' }, (seed) => expectSameResult(seed, 2));
