import { expect, test } from 'vitest';
import { withMigratedColumns } from '../../../../src/verify/model/migrated-columns.ts';
import type { Table } from '../../../../src/verify/model/state.ts';

const tableOf = (names: string, rows: Table['rows'] = []): Table => ({
  name: 'events',
  columns: [...names].map((name) => ({ name, type: 'text', isKey: false, sequence: null, references: null })),
  rows,
});

test.each([
  ['nothing', 'abc', tableOf('abc', [['1', '2', '3']])],
  ['an added column', 'abcd', tableOf('abcd', [['1', '2', '3', null]])],
  ['a dropped column', 'ac', tableOf('a', [['1']])],
])('the names of the columns stay true after a migration with %s', (_, latest, expected) => {
  const tables = [tableOf('abc', [['1', '2', '3']])];
  const start = { tables, records: [], calls: [], deleted: [], period: { from: 0, to: 0 } };
  expect(withMigratedColumns(start, [tableOf(latest)]).tables).toEqual([expected]);
});
