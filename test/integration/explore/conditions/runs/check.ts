import { expect } from 'vitest';
import { assert, assertDefined } from '../../../../../src/common/base/assert.ts';
import type { Condition } from '../../../../../src/common/model/survives.ts';
import { planConditions } from '../../../../../src/explore/conditions/plan.ts';
import { loadScript } from '../../../../../src/explore/conditions/single-run.ts';
import type { SubtestContext, SubtestFailure } from '../../../../../src/explore/conditions/subtest.ts';
import { runGenerated } from '../../../../../src/explore/counterexample/generated-run.ts';
import { chooseLossRule } from '../../../../../src/explore/free-run/kafka-losses.ts';
import { planRecovery } from '../../../../../src/explore/plan-recovery.ts';
import { applyReplayToken, encodeReplayToken } from '../../../../../src/explore/replay.ts';
import type { DatabaseServer } from '../../../../../src/servers/postgres/database.ts';

export const lines = (...all: string[]) => all.join('\n');
export const produce = (value: object) => ({ web: { produce: { topic: 'orders', value } } });
const request = (fields: object) => ({ run: 'api', request: fields });

export function consumerScenario(code: string | undefined, changes: object = {}, extraSchema = ''): object {
  const schema = `CREATE TABLE payments (event_id text);
    CREATE TABLE inbox (id text PRIMARY KEY, n serial, at timestamptz DEFAULT now());
    CREATE TABLE tries (id text); ${extraSchema}`;
  return {
    databases: { shop: { schema } },
    topics: { orders: { partitions: 1 } },
    groups: { billing: { topic: 'orders', reset: 'earliest' } },
    processes: { billing: { program: 'handler', database: 'shop', group: 'billing', code } },
    invariants: [{ 'once-per-fact': { table: 'shop.payments', fact: 'event_id', topic: 'orders' } }],
    steps: [produce({ event_id: 'e1' }), produce({ event_id: 'e2' })],
    ...changes,
  };
}

export const chargedOnce = {
  invariants: [{ 'once-per-fact': { effect: 'charge', fact: 'event_id', topic: 'orders' } }],
};

export function workerScenario(code: string | undefined, changes: object = {}, extraSchema = ''): object {
  const schema = `CREATE TABLE jobs (n serial, event_id text UNIQUE, done boolean DEFAULT false, tries int DEFAULT 0,
    at timestamptz DEFAULT now()); CREATE TABLE results (event_id text PRIMARY KEY); ${extraSchema}`;
  const sql = 'SELECT event_id FROM jobs EXCEPT SELECT event_id FROM results ORDER BY 1';
  const accept = 'INSERT INTO jobs (event_id) VALUES (:event_id) ON CONFLICT DO NOTHING';
  return {
    databases: { shop: { schema } },
    topics: { orders: { partitions: 1 } },
    processes: {
      api: { program: 'endpoint', database: 'shop', code: accept },
      worker: { program: 'poller', database: 'shop', topic: 'orders', code },
    },
    invariants: [{ name: 'all-done', sql, message: 'A job is lost.', when: 'eventually' }],
    steps: [request({ event_id: 'e1' }), request({ event_id: 'e2' })],
    ...changes,
  };
}

/** Describes the result of a condition in one line. The token and the text of a failure must repeat it. */
export async function check(server: DatabaseServer, condition: Condition, definition: object): Promise<string> {
  const source = JSON.stringify({ id: 'test', ...definition }, null, 1);
  const { scenario } = loadScript(source);
  const base = await planRecovery({ source, scenario, branch: null, variant: null, processes: 1 }, server);
  const plan = assertDefined(planConditions(base, [condition, 'backlog']).get(condition), 'plan');
  if (plan.kind !== 'subtests') return `${plan.kind}: ${plan.why.en}`;
  const context: SubtestContext = {
    server,
    signal: new AbortController().signal,
    shouldContinue: async () => true,
    search: () => Promise.reject(new Error('a single run needs no search')),
  };
  const details: string[] = [];
  // `verdicts.test.ts` covers the searches with a later input.
  for (const subtest of plan.subtests.filter(({ id }) => !id.startsWith('later '))) {
    const outcome = await subtest.perform(context);
    if (outcome.kind === 'incomplete') return outcome.kind;
    if (outcome.kind === 'failed') return describeFailure(server, source, outcome.failure);
    if (outcome.kind !== 'held') {
      const label = outcome.kind === 'tolerated' ? 'excused' : outcome.kind;
      return `${label}: ${outcome.why.en.split('. ')[0]}`;
    }
    details.push(...[outcome.tested?.en ?? [], outcome.note?.en ?? []].flat());
  }
  return ['held', ...details].join('; ');
}

async function describeFailure(server: DatabaseServer, source: string, failure: SubtestFailure): Promise<string> {
  const example = assertDefined(failure.counterexample, 'counterexample');
  const token = encodeReplayToken(failure.base, example);
  const replayed = applyReplayToken(source, loadScript(source).scenario, token);
  assert('text' in replayed, 'the token is not accepted');
  expect(token.length).toBeLessThan(700);
  for (const text of [replayed.text, example.text]) {
    const { run } = await runGenerated(loadScript(text).scenario, server, chooseLossRule(failure.base));
    expect(run.invariants).toEqual(example.run.invariants);
    expect(run.verdict).toBe(run.uncaughtErrors ? 'not-as-expected' : 'as-expected');
  }
  const situation = failure.situation.map(({ en }) => en).join(' ');
  return `failed [${failure.violated}] in ${example.schedule.steps.length} steps: ${situation}`;
}
