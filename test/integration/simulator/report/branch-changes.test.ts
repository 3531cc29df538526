import { expect, test } from 'vitest';
import { findParagraph, handler, printLines, storesEvent } from './story-report.ts';

const story = (overrides: string, steps = '{ run: a }') => `id: story
databases: { shop: { schema: "CREATE TABLE seen (event_id text); CREATE TABLE other (id int)" } }
topics: { orders: { partitions: 1, config: { retention.ms: 1000 }, records: [{ value: { event_id: e1 } }] } }
groups: { g: { topic: orders, reset: earliest }, h: { topic: orders, reset: earliest } }
processes: { a: ${handler()} }
actors: { P: { producer: { acks: 1 } } }
steps: [${steps}]
end: { tables: { shop.other: [] } }
branches:
  bug: {}
  fix: { always-shown: true, ${overrides} }
`;

const everySetting = `topics: { orders: { config: { retention.ms: 2000, segment.ms: 500 } } },
    groups: { h: { reset: latest } },
    processes: { a: { group: h, consumer: { isolation.level: read_committed } } },
    actors: { P: { producer: { acks: all } } },
    databases: { shop: { schema: "CREATE TABLE seen (event_id text UNIQUE); CREATE TABLE other (id int)" } }`;

test.each(['en', 'ru'])('a branch lists the settings and statements that it changes, in %s', async (lang) => {
  const lines = await printLines(story(everySetting), 'run', '--lang', lang);
  expect([findParagraph(lines, / 1 .* 2: bug/), findParagraph(lines, / 2 .* 2: fix/)]).toMatchSnapshot();
});

test('an override that repeats the declared value is not listed', async () => {
  const lines = await printLines(story('groups: { g: { reset: earliest } }, actors: { P: { producer: { acks: 1 } } }'));
  expect(findParagraph(lines, /^Branch 2/)).toEqual(['Branch 2 of 2: fix']);
});

test('a branch shows its changed code even if that runs only in folded steps', async () => {
  const overrides = `processes: { a: { code: "${storesEvent}\\non any error\\n  commit offset" } }`;
  const lines = await printLines(story(overrides));
  expect(findParagraph(lines.slice(lines.indexOf('Branch 2 of 2: fix')), /^Code of/)).toEqual([
    'Code of a, for each record',
    '1  INSERT INTO seen VALUES (:event_id)',
    '2  commit offset',
    '3  on any error',
    '4    commit offset',
  ]);
});
