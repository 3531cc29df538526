// `explore` and `run` must agree on scenarios that nobody has tuned them to.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { exploreScenario, runScenario } from '../../../src/index.ts';

const insert = 'INSERT INTO payments VALUES (:event_id)';
const withInbox = `BEGIN\nINSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING\nif row\n${insert}\nend\nCOMMIT`;
const programs = [
  `${withInbox}\ncommit offset`,
  withInbox,
  `${withInbox}\ncommit offset\non any error\n  -- log and go on`,
  `commit offset\n${withInbox}`,
  `${insert}\ncommit offset`,
];

const send = (number: number) => ({ publisher: { produce: { topic: 'orders', value: { event_id: `e${number}` } } } });
const run = { run: 'billing' };

/** Each episode handles the input with this number, and leaves the consumer running. */
const episodes: readonly ((number: number) => object[])[] = [
  (number) => [send(number), run],
  (number) => [send(number), { ...run, fault: { sql: 'crash-after' } }, { restart: 'billing' }],
  (number) => [send(number), { ...run, fault: { sql: 'lost-request' } }],
  (number) => [send(number), run, { advance: '8d' }, { restart: 'billing' }],
  (number) => [{ stop: 'billing' }, { advance: '8d' }, send(number), { start: 'billing' }],
  (number) => [{ stop: 'billing' }, send(number), { advance: '8d' }, { start: 'billing' }],
  (number) => [send(number), send(number)],
];

const scenarios = fc
  .record({
    code: fc.constantFrom(...programs),
    reset: fc.constantFrom({ reset: 'earliest' }, { reset: 'latest' }, {}),
    committed: fc.constantFrom({ committed: { 0: 0 } }, {}),
    config: fc.constantFrom({ 'retention.ms': -1 }, {}),
    chosen: fc.array(fc.constantFrom(...episodes), { minLength: 1, maxLength: 2 }),
  })
  .map(({ code, reset, committed, config, chosen }) => ({
    id: 'random',
    databases: { shop: { schema: 'CREATE TABLE inbox (id text PRIMARY KEY); CREATE TABLE payments (event_id text)' } },
    topics: { orders: { partitions: 1, config } },
    groups: { billing: { topic: 'orders', ...reset, ...committed } },
    processes: { billing: { program: 'handler', database: 'shop', group: 'billing', code } },
    invariants: [{ 'once-per-fact': { table: 'shop.payments', fact: 'event_id', topic: 'orders' } }],
    steps: [...chosen.flatMap((episode, index) => episode(index + 1)), { run: { until: 'idle' } }],
  }));

type RandomScenario = typeof scenarios extends fc.Arbitrary<infer Value> ? Value : never;

async function listViolated(scenario: object): Promise<string[]> {
  const { trace } = await runScenario({ yaml: stringify(scenario) });
  return trace.invariants.flatMap(({ name, verdict }) => (verdict === 'violated' ? name : []));
}

/** Drops the expectations, and each setting of a process that neither the user nor the report names. */
function keepMentioned(saved: string, report: string, written: object): object {
  const { end: _, ...scenario } = parse(saved);
  const isMentioned = ([key, value]: [string, unknown]) => key in written || report.includes(`"${key}: ${value}"`);
  const keep = (settings: object = {}) => Object.fromEntries(Object.entries(settings).filter(isMentioned));
  const processes = Object.entries<{ consumer?: object }>(scenario.processes).map(([name, process]) => [
    name,
    { ...keep(process), consumer: keep(process.consumer) },
  ]);
  return { ...scenario, processes: Object.fromEntries(processes) };
}

async function checkAgreement(scenario: RandomScenario, quick: boolean) {
  const { verdict, violated, counterexample, text } = await exploreScenario(
    { yaml: stringify(scenario) },
    { quick, depth: 1 },
  );
  const report = text.replace(/\s+/g, ' ');
  const failedInRun = await listViolated(scenario);
  expect(violated).toEqual(expect.arrayContaining(failedInRun));
  if (failedInRun.length > 0) expect(verdict).toBe('violated');
  // Without a counterexample, the command exits with 0. Only retention justifies that here.
  if (failedInRun.length > 0 && !counterexample) expect(scenario.topics.orders.config).toEqual({});
  if (!counterexample) return;
  const saved = keepMentioned(counterexample.scenario, report, scenario.processes.billing);
  expect(await listViolated(saved)).toEqual(expect.arrayContaining([...counterexample.violated]));
}

test('explore passes nothing that run fails, and its counterexamples need no hidden setting', async () => {
  const property = fc.asyncProperty(scenarios, (scenario) => checkAgreement(scenario, true));
  await fc.assert(property, { numRuns: 20, seed: 1, endOnFailure: true });
});

test('the same holds with the default conditions', { tags: 'slow' }, async () => {
  const property = fc.asyncProperty(scenarios, (scenario) => checkAgreement(scenario, false));
  await fc.assert(property, { numRuns: 30, seed: 2, endOnFailure: true });
});
