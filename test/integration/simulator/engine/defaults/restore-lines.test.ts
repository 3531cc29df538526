// For each default, the changelog has one line that restores the story of release 0.13.0.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { original } from '../../../../compat/stored.ts';
import { edited, runStory } from '../warnings/stories.ts';

const changelog = readFileSync(new URL('../../../../../CHANGELOG.md', import.meta.url), 'utf8');
const stored = (name: string) => original(`v0.12.0/scenarios/${name}.yaml`);

/** A story whose `end` has the rows that release 0.13.0 stored. */
const story = (reset: string, steps: readonly string[], rows: string) => `id: story
databases: { shop: { schema: CREATE TABLE seen (event_id text) } }
topics: { orders: { partitions: 1 } }
events: { e1: { topic: orders, value: { event_id: e1 } }, e2: { topic: orders, value: { event_id: e2 } } }
groups: { g: { topic: orders, reset: ${reset} } }
processes:
  NAME: { program: handler, database: shop, group: g, subscribe: true, code: "INSERT INTO seen VALUES (:event_id)\\ncommit offset" }
steps:
${steps.map((step) => `  - ${step}\n`).join('')}end: { tables: { shop.seen: ${rows} } }
`;

const send = 'publisher: { produce: e1 }';
const deniedPoll = '{ run: NAME, fault: { fetch: { error: TOPIC_AUTHORIZATION_FAILED } } }';

/** The line, the old story, and the text that the line goes into, with `LINE` as its place. */
test.each<[string, string, string, string]>([
  ['subscribe: false', stored('instances-no-subscribe'), 'group: g,', 'group: g, LINE,'],
  [
    'consumer: { max.poll.records: 1 }',
    story('earliest', ['publisher: { produce: [e1, e2] }', 'start: NAME', 'run: NAME', 'stop: NAME'], '[[e1]]'),
    'group: g,',
    'group: g, LINE,',
  ],
  [
    'consumer: { enable.auto.commit: false }',
    stored('auto-commit-interval-alone'),
    'consumer: { auto.commit.interval.ms: 1s }',
    'LINE',
  ],
  ['fault: { kind: lost-request, retries: fail }', stored('commit-offset-lost-request'), 'fault: lost-request', 'LINE'],
  [
    '- advance: 2m',
    original('v0.1.0/scenarios/case-b01-commit-no-event.yaml'),
    '      - broker: up',
    '      LINE\n      - broker: up',
  ],
  [
    'producer: { request.timeout.ms: 2h }',
    `id: late
topics: { orders: { partitions: 1 } }
actors: { shop: {} }
steps:
  - { shop: { produce: { topic: orders, value: { event_id: e1 } } }, fault: { delay: 1h } }
  - { advance: 59m, expect: { log: { orders: { 0: [] } } } }`,
    'shop: {}',
    'shop: { LINE }',
  ],
  [
    'producer: { enable.idempotence: false }',
    edited(stored('idempotent-delay'), [['0: [e2]', '0: [e2, e1]']]),
    'producer: { enable.idempotence: true }',
    'LINE',
  ],
  ['until: fetch', stored('idle-before-join'), 'until: idle }', 'LINE }'],
  ['- start: NAME', story('latest', [send, 'advance: 3s', 'run: NAME'], '[]'), '  - advance', '  LINE\n  - advance'],
  [
    '- restart: NAME',
    story('earliest', [send, 'advance: 3s', deniedPoll, 'run: NAME'], '[[e1]]'),
    '  - run: NAME\n',
    '  LINE\n  - run: NAME\n',
  ],
])('%s', async (line, oldStory, from, to) => {
  expect(changelog).toContain(`\`${line}\``);
  const restored = edited(oldStory, [[from, to.replace('LINE', line)]]);
  const verdicts = [(await runStory(oldStory)).verdict, (await runStory(restored)).verdict];
  expect(verdicts).toEqual(['not-as-expected', 'as-expected']);
});
