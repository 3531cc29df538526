import { expect, test } from 'vitest';
import { renderTextTable } from '../../../src/common/text/table.js';
import { fitMatrix } from '../../../src/output/report/explore/matrix.js';

test.each([
  [24, ['  operation      crash-', '                 before', '  INSERT orders  ok']],
  [19, ['  operation  crash-', '             before', '· INSERT     ok', '  orders']],
])('an operation reads as one row in %i columns', (columns, lines) => {
  const rows = [{ cells: ['operation', 'crash-before'] }, { cells: ['INSERT orders', 'ok'] }];
  expect(renderTextTable(fitMatrix(rows, 0, columns), 0, columns)).toEqual(lines);
});

test('the fault list wraps when the operation name cannot', () => {
  const rows = [{ cells: ['operation', 'crash-before'] }, { cells: ['commit-transaction', 'ok'] }];
  expect(renderTextTable(fitMatrix(rows, 0, 28), 0, 28)).toEqual([
    '  operation           crash-',
    '                      before',
    '  commit-transaction  ok',
  ]);
});
