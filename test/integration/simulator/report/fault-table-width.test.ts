import { expect, test } from 'vitest';
import { renderTextTable } from '../../../../src/common/text/table.ts';
import { fitMatrix } from '../../../../src/explore/report/matrix.ts';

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

test("a module's long labels take one line each, below the name of their file", () => {
  const labels = [
    'fetch',
    'transactional-outbox.repository.ts:120 BEGIN',
    'typeorm/PostgresQueryRunner.js:184 SELECT version',
    'transactional-outbox.repository.ts:131 UPDATE transactional_outbox_messages',
  ];
  const rows = [{ cells: ['operation', 'error'] }, ...labels.map((label) => ({ cells: [label, 'ok'] }))];
  expect(renderTextTable(fitMatrix(rows, 0, 36), 0, 36)).toEqual([
    '  operation                    error',
    '  fetch                        ok',
    '  transactional-out…sitory.ts',
    '  :120 BEGIN                   ok',
    '  :131 UPDATE trans…_messages  ok',
    '  typeorm/PostgresQ…Runner.js',
    '  :184 SELECT version          ok',
  ]);
});
