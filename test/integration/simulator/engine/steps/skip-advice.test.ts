import { describe, expect, test } from 'vitest';
import { wordings } from '../../../../../src/simulator/messages/wordings.ts';
import { branchDocument } from '../../../../../src/simulator/stored/trace-document.ts';
import { eventsOf } from '../../../../../src/simulator/trace/steps.ts';
import { runStory } from '../warnings/stories.ts';

const setup = `id: story
databases: { shop: { schema: "CREATE TABLE seen (event_id text)" } }
topics: { orders: { partitions: 1, records: [{ value: { event_id: e1 } }] } }
groups: { g: { topic: orders, reset: earliest } }
`;
const storesEvent = 'INSERT INTO seen VALUES (:event_id)\\ncommit offset';
const handler = (code = storesEvent, keys = 'subscribe: false') =>
  `{ program: handler, database: shop, group: g, ${keys}, code: "${code}" }`;
const member = handler(storesEvent, 'subscribe: true');
const staticMember = handler(storesEvent, 'subscribe: true, consumer: { group.instance.id: a }');
const lock = '{ L: BEGIN }, { L: LOCK TABLE seen }';
const reset = '{ reset-offsets: { group: g, to: earliest } }';
const idle = '{ run: { until: idle } }';

async function listSkips(process: string, steps: string) {
  const actors = 'actors: { L: { database: shop }, C: { group: g, subscribe: true } }';
  const { runs } = await runStory(`${setup}${actors}\nprocesses: { a: ${process} }\nsteps: [${steps}]`);
  return runs.flatMap(({ trace }) => eventsOf(trace, 'step-skipped'));
}

async function describeSkips(process: string, steps: string): Promise<string[]> {
  const skips = await listSkips(process, steps);
  return skips.flatMap((skip) =>
    [wordings.en, wordings.ru].map(({ step }) => step.skipped[skip.why](skip.subject, skip)),
  );
}

describe('a reset of a group with members', () => {
  const cases = [
    ['a running member', member, '{ start: a }', '{ stop: a }'],
    ['a running static member', staticMember, '{ start: a }', `{ stop: a }, ${idle}`],
    ['a stopped static member', staticMember, '{ start: a }, { stop: a }', idle],
    ['a crashed member', member, '{ start: a }, { crash: a }', idle],
    ['a frozen member', member, '{ start: a }, { freeze: a }', idle],
    ['a member that stops behind a lock', member, `{ start: a }, ${lock}, { run: a }, { stop: a }`, '{ L: COMMIT }'],
    ['an actor', member, '{ start: a }, { stop: a }, { C: join }, { advance: 5s }', '{ C: leave }'],
  ];

  test.each(cases)('says how to remove %s', async (_, process, steps) => {
    expect(await describeSkips(process, `${steps}, ${reset}`)).toMatchSnapshot();
  });

  test.each(cases)('succeeds after the advice for %s', async (_, process, steps, advisedSteps) => {
    expect(await listSkips(process, `${steps}, ${advisedSteps}, ${reset}`)).toEqual([]);
  });
});

test.each([
  ['running', '{ run: a }'],
  ['frozen', '{ freeze: a }'],
  ['stopping behind a lock', `${lock}, { run: a }, { stop: a }`],
  ['stopping before a reply', '{ run: a, fault: { sql: { late-reply: 5s } } }, { stop: a }'],
])('a start of a process that is %s says so', async (_, steps) => {
  expect(await describeSkips(handler(), `${steps}, { start: a }`)).toMatchSnapshot();
});

test.each([
  ['keeps failing', 'SELECT 1 / 0\\ncommit offset', 'attemptsPerRecord'],
  ['sends to its own topic', 'send to orders\\ncommit offset', 'requeues'],
  ['sends to its own topic, and then fails', 'send to orders\\nSELECT 1 / 0\\ncommit offset', 'attemptsPerRecord'],
])('a handler that %s is told the limit that it has reached', async (_, code, limit) => {
  expect((await listSkips(handler(code), idle)).map(({ details }) => details)).toEqual([{ limit }]);
  expect(await describeSkips(handler(code), idle)).toMatchSnapshot();
});

test('the details of a skip stay out of stored results', async () => {
  const { runs } = await runStory(`${setup}processes: { a: ${handler()} }\nsteps: [{ run: a }, { start: a }]`);
  expect(runs.flatMap(({ trace }) => eventsOf(trace, 'step-skipped'))).toEqual([
    { kind: 'step-skipped', why: 'running', subject: 'a', details: { activity: 'running' } },
  ]);
  const stored = runs.map((run) => branchDocument(run, 'en', wordings.en.programFailure));
  expect(JSON.stringify(stored)).not.toMatch(/details|activity/);
});
