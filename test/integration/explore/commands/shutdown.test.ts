import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { consumer, exploreJson, exploreText, idempotentInsert } from '../../../support/explore-file.ts';

const autoCommit = consumer(idempotentInsert, { settings: '{ enable.auto.commit: true }' });
const otherFaults = 'crash-before,crash-after,lost-request,lost-reply,error';
const actor = `id: actor
databases: { flows: { schema: CREATE TABLE workflows (event_id text PRIMARY KEY) } }
topics: { triggers: { partitions: 1, records: [{ value: { event_id: w1 } }] } }
groups: { starter: { topic: triggers, reset: earliest } }
invariants: [{ once-per-fact: { table: flows.workflows, fact: event_id, topic: triggers } }]
actors: { C: { database: flows, group: starter, consumer: { enable.auto.commit: true } } }
steps:
  - { C: fetch, as: batch }
  - { C: "INSERT INTO workflows VALUES (\${each.event}) ON CONFLICT DO NOTHING", each: batch }
  - C: { commit-offset: "\${batch.last.next}" }
`;

test('a shutdown in the middle of a record loses it with auto-commit', async () => {
  const { code, counterexample } = await exploreJson(autoCommit);
  expect([code, counterexample?.faults, counterexample?.steps]).toEqual([
    1,
    1,
    ['run starter until line 1', 'restart starter'],
  ]);
});

test('the report names the assumption, and the option that excludes it', async () => {
  const text = await exploreText(autoCommit);
  expect(text).toMatchSnapshot();
  expect(text).toContain(`--faults ${otherFaults}\n`);
  expect((await exploreJson(autoCommit, '--faults', otherFaults)).code).toBe(0);
});

test('where auto-commit is only the default, it finishes the batch, so an idempotent handler passes', async () => {
  expect((await exploreJson(consumer(idempotentInsert))).code).toBe(0);
});

test('a counterexample keeps its auto-commit, and drops the settings of the search that it does not need', async () => {
  const plainInsert = consumer('INSERT INTO workflows VALUES (:event_id)').replace(' PRIMARY KEY', '');
  const { code, counterexample } = await exploreJson(plainInsert);
  const { subscribe, consumer: settings } = parse(counterexample?.scenario ?? '').processes.starter;
  expect({ code, subscribe, settings }).toEqual({
    code: 1,
    subscribe: undefined,
    settings: { 'enable.auto.commit': true },
  });
});

test('it is not injected where it equals a crash', async () => {
  const { code, schedules } = await exploreJson(consumer(`${idempotentInsert}\ncommit offset`), '--faults', 'shutdown');
  expect([code, schedules]).toEqual([0, 1]);
});

test('it hits an actor between its steps', async () => {
  const { callSites, counterexample } = await exploreJson(actor, '--faults', 'shutdown');
  expect(callSites.map(({ step, verdict }) => `${step?.label} ${verdict}`)).toEqual([
    'fetch held',
    'INSERT workflows violated',
    'commit-offset held',
  ]);
  expect(counterexample?.faults).toBe(1);
});

test('a real server finds the same schedules', { tags: 'slow' }, async () => {
  const embedded = await exploreJson(autoCommit);
  const local = await exploreJson(autoCommit, '--postgres', 'local');
  expect([local.code, local.ends, local.matrix]).toEqual([1, embedded.ends, embedded.matrix]);
});
