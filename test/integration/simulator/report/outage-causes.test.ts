import { expect, test } from 'vitest';
import { printLines } from './story-report.ts';

const story = `id: story
databases: { shop: { schema: orders } }
topics: { orders: { partitions: 1 } }
actors: { A: { database: shop } }
processes: { connector: { program: relay, database: shop, topic: orders, strategy: cdc } }
steps:
  - postgres: down
  - { A: SELECT 1, expect: { client: no-reply } }
  - run: connector
`;

test.each([
  ['en', 'PostgreSQL is down'],
  ['ru', 'PostgreSQL недоступен'],
])('a statement and a slot read name PostgreSQL as the server that is down, in %s', async (lang, cause) => {
  const failures = (await printLines(story, 'run', '--lang', lang)).filter((line) => line.startsWith('✗'));
  expect(failures).toEqual([`✗ SELECT: ${cause}`, `✗ read-changes: ${cause}`]);
});
