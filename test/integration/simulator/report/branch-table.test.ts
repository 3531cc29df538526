import { expect, test } from 'vitest';
import { findParagraph, handler, printLines } from './story-report.ts';

const story = (bugCode: string, fixCode: string, bugSteps = '{ run: a }', fixSteps = bugSteps) => `id: story
databases:
  shop:
    schema: |
      CREATE TABLE stock (sku text PRIMARY KEY, name text, amount integer);
      INSERT INTO stock VALUES ('pen', 'Pen', 5), ('ink', 'Ink', 5), ('pad', 'Pad', 5);
topics: { orders: { partitions: 1, records: [{ value: { event_id: e1 } }] } }
groups: { g: { topic: orders, reset: earliest } }
processes: { a: ${handler(`${bugCode}\\ncommit offset`)}, b: ${handler(`${bugCode}\\ncommit offset`)} }
end: { offsets: { g: { orders: { 0: 1 } } } }
branches:
  bug: { steps: [${bugSteps}] }
  fix: { processes: { a: { code: "${fixCode}\\ncommit offset" } }, steps: [${fixSteps}] }
`;

async function printTable(...parameters: Parameters<typeof story>): Promise<string[]> {
  const lines = findParagraph(await printLines(story(...parameters)), /^All branches/);
  return lines.slice(1).map((line) => line.replace(/ {2,}/g, ' | '));
}

test('tables of the same size are told apart by the values that differ', async () => {
  expect(await printTable('SELECT 1', "UPDATE stock SET amount = 4 WHERE sku = 'pen'")).toEqual([
    'branch | at the end | invariants',
    '1 | bug | stock (pen, 5) | -',
    '2 | fix | stock (pen, 4) | -',
  ]);
});

test('equal final states get no label, whichever process ran last', async () => {
  expect(await printTable('SELECT 1', 'SELECT 2', '{ run: a }', '{ run: b }')).toEqual([
    'branch | invariants',
    '1 | bug | -',
    '2 | fix | -',
  ]);
});

test('a step that runs all processes uses their databases', async () => {
  const parameters = ['SELECT 1', 'DELETE FROM stock', '{ run: { until: idle } }'] as const;
  expect((await printLines(story(...parameters)))[1]).toBe('topic orders ──▶ a, b ──▶ stock');
  expect(await printTable(...parameters)).toEqual([
    'branch | at the end | invariants',
    '1 | bug | stock 3 rows | -',
    '2 | fix | stock empty | -',
  ]);
});
