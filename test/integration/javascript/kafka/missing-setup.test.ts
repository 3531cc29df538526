import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { exploreScenario, runScenario } from '../../../../src/index.ts';
import { shop } from './services.ts';

type Entries = Readonly<Record<string, string>>;

const scenario = (...values: string[]) => `id: shop
databases: { shop: { schema: CREATE TABLE payments (event_id text PRIMARY KEY), roles: { effect: payments } } }
topics: { orders: { partitions: 1 } }
groups: { billing: { topic: orders, reset: earliest } }
processes: { billing: { program: handler, database: shop, group: billing, expected-errors: "23505" } }
invariants: [no-lost-event]
steps:
${values.map((value) => `  - web: { produce: { topic: orders, value: ${value} } }`).join('\n')}
  - run: { process: billing, until: idle }`;

const valid = scenario('{ event_id: e1 }');
const withPoison = scenario('{ event_id: e1 }', 'not json');

const readRejection = (yaml: string, entries: Entries) =>
  runScenario({ yaml }, { entries }).then(String, (error: Error) => error.message);

/** Does what the message says, and runs the result. */
function followAdvice(yaml: string, entries: Entries, message: string) {
  const merged = parse(yaml);
  const lines = message.split('\n').filter((line) => line.startsWith('  '));
  for (const [section, added] of Object.entries<object>(parse(lines.join('\n'))))
    for (const [name, keys] of Object.entries(added)) merged[section][name] = { ...merged[section][name], ...keys };
  for (const [, name = '', key = ''] of message.matchAll(/^ +(\S+): .* # remove "(.*)"$/gm))
    delete merged.groups[name][key];
  for (const [, name = ''] of message.matchAll(/Remove the group "(.*?)"/g)) delete merged.groups[name];
  const added = [...message.matchAll(/--entry ([\w-]+)=(\S+)/g)].map(([, name, file]) => [name, file]);
  merged.steps.push(...added.map(([name]) => ({ run: name })));
  return runScenario({ yaml: stringify(merged) }, { entries: { ...entries, ...Object.fromEntries(added) } });
}

test('the first run names all that the scenario lacks, and the second passes', async () => {
  const entries = shop();
  const message = await readRejection(withPoison, entries);
  expect(message).toMatchInlineSnapshot(`
    "billing reads orders, refunds, orders.paid in the groups "billing", "mailer", but the scenario does not say so.
    Merge these lines into the scenario. Where a name exists, update it and keep its other keys:
      topics:
        refunds: { partitions: 1 }
        orders.paid: { partitions: 1 }
        orders.dlq: { partitions: 1 }
        emails: { partitions: 1 }
      groups:
        billing: { topics: [orders, refunds], reset: earliest, dead-letter: orders.dlq } # remove "topic"
        mailer: { topic: orders.paid, reset: earliest }
      processes:
        billing-consumer: { program: handler, database: shop, group: mailer }
    Give each new process a step, such as "run: billing-consumer", and pass --entry billing-consumer=test/integration/javascript/kafka/shop.cjs"
  `);
  const { verdict, trace } = await followAdvice(withPoison, entries, message);
  expect([verdict, trace.final.parked?.length]).toEqual(['as-announced', 1]);
});

test('explore names the same', async () => {
  const entries = shop();
  const message = await readRejection(withPoison, entries);
  await expect(exploreScenario({ yaml: withPoison }, { entries, quick: true })).rejects.toThrow(message);
});

test.each<[string, string, Entries, string[]]>([
  ['a dead-letter topic that only a fault reaches', valid, {}, ['dead-letter: orders.dlq']],
  ['a dead-letter topic with any name, after a fault', valid, { PARKED: 'later' }, ['dead-letter: later']],
  ['a dead-letter topic with any name, for poison', withPoison, { PARKED: 'on' }, ['dead-letter: on']],
  ['a name that YAML takes for something else', withPoison, { PARKED: 'null' }, ['dead-letter: "null"']],
  ['the topics that it creates', valid, { CREATES: 'orders,audit' }, ['audit: { partitions: 1 }']],
  ['a dead-letter topic that it only creates', valid, { CREATES: 'mailer-dlt' }, ['dead-letter: mailer-dlt']],
  ['a pattern that matches a new topic', valid, { PATTERN: 'paid$' }, ['mailer: { topic: orders.paid,', 'emails:']],
  [
    'another group for its process',
    withPoison,
    { GROUP: 'billing-server' },
    ['billing: { program: handler, database: shop, group: billing-server }', 'dead-letter: orders.dlq'],
  ],
])('one message is enough for %s', { tags: 'slow' }, async (_name, yaml, variables, phrases) => {
  const entries = shop(variables);
  const message = await readRejection(yaml, entries);
  for (const phrase of phrases) expect(message).toContain(phrase);
  expect((await followAdvice(yaml, entries, message)).verdict).toBe('as-announced');
});
