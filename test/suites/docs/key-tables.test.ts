import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FAULT_KINDS } from '../../../src/common/model/fault.ts';
import { readText, root } from '../../support/pages.ts';
import { missingFromTables, pagesWithTables, withCurrentTables } from './key-tables.ts';

test.each(pagesWithTables)(
  'the tables in %s match the grammar; `npm run test:update` regenerates them',
  async (page) => {
    await expect(withCurrentTables(page)).toMatchFileSnapshot(join(root, page));
  },
);

test('every key, option and Kafka setting is in a table', () => {
  expect(missingFromTables(), 'name the key in the comment above a table in docs/reference').toEqual([]);
});

test('the table of faults is complete', () => {
  const [table] = readText('docs/reference/scenarios/faults.md').match(/^\| Fault .*?\n\n/ms) ?? [''];
  expect(table.match(/(?<=^\| `\{?)[a-z-]+/gm)).toEqual([...FAULT_KINDS]);
});
