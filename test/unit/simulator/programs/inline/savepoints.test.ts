import { afterAll, expect, test } from 'vitest';
import { runBranch } from '../../../../../src/simulator/engine/run.ts';
import { loadFile } from '../../../../../src/simulator/load/load.ts';
import { leavesTransactionOpen, parseCode } from '../../../../../src/simulator/programs/inline/code.ts';
import { eventsOf } from '../../../../../src/simulator/trace/steps.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

/** Returns the statements that the code sends for one request, with the SQLSTATE in place of each failed one. */
async function listStatements(code: string): Promise<string> {
  const text = `id: savepoints
databases: { d: { schema: CREATE TABLE t (n int) } }
topics: { t: { partitions: 1 } }
processes: { p: { program: endpoint, database: d, topic: t, code: "${code}" } }
steps: [{ run: { process: p, request: { n: 1 } } }]`;
  const { scenario } = loadFile({ target: '', path: '', name: '', text }, 'en');
  const { trace } = await runBranch(scenario, scenario.branches[0]!, server);
  return eventsOf(trace, 'operation')
    .map(({ name, sql, error }) => error?.code ?? (name === 'sql' ? sql?.text : name))
    .join('; ');
}

test.each([
  ['SAVEPOINT s; SELECT 1/0', 'ROLLBACK TO s; COMMIT', 'SAVEPOINT s; 22012; ROLLBACK TO s; commit'],
  ['SAVEPOINT s; SELECT 1/0', 'ROLLBACK TO s', 'SAVEPOINT s; 22012; ROLLBACK TO s; rollback'],
  ['SELECT 1/0; SAVEPOINT s', 'ROLLBACK TO s; COMMIT', '22012; 3B001; rollback'],
  ['SAVEPOINT s; RELEASE s; SELECT 1/0', 'ROLLBACK TO s; COMMIT', 'SAVEPOINT s; RELEASE s; 22012; 3B001; rollback'],
  ['SAVEPOINT s; SELECT 1/0', 'SELECT 2', 'SAVEPOINT s; 22012; rollback; SELECT 2'],
  ['SAVEPOINT s; SELECT 1/0', 'SELECT 2; ROLLBACK TO s', 'SAVEPOINT s; 22012; rollback; SELECT 2; 25P01'],
  [
    'SELECT 1/0',
    'BEGIN; SAVEPOINT s; ROLLBACK TO s; COMMIT',
    '22012; rollback; begin; SAVEPOINT s; ROLLBACK TO s; commit',
  ],
  [
    'SELECT 1; SAVEPOINT s; SELECT 1/0',
    'if row; ROLLBACK TO s; end; COMMIT',
    'SELECT 1; SAVEPOINT s; 22012; ROLLBACK TO s; commit',
  ],
  ['SAVEPOINT s; SELECT 1/0', 'if row; ROLLBACK TO s; end; SELECT 2', 'SAVEPOINT s; 22012; rollback; SELECT 2'],
])('%j with the error section %j', async (main, section, statements) => {
  expect(await listStatements(`BEGIN; ${main}; COMMIT; on bad data; ${section}`)).toBe(`begin; ${statements}`);
});

test('a section that returns to a savepoint must end the transaction', () => {
  const code = 'BEGIN; SAVEPOINT s; COMMIT; on bad data; ROLLBACK TO s';
  expect([code, `${code}; COMMIT`].map((text) => leavesTransactionOpen(parseCode(text, 'handler')))).toEqual([
    true,
    false,
  ]);
});
