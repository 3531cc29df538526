import { afterAll, expect, test } from 'vitest';
import { codeScenario, exploreCode, listReplies } from '../../../../support/inline-code.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const loop = 'SELECT generate_series(1, 3) AS n; for each row';

test.each([
  ['SELECT * FROM accounts WHERE false; SELECT 1/0', 'SELECT :balance, :id', ['SELECT 0', '22012', 'null|e1']],
  ['SELECT 1/0 AS n', 'SELECT :n, pg_typeof(:n)', ['22012', 'null|integer']],
  ['SELECT 1/0 AS n; if row; SELECT :n * :rate AS m; end', 'SELECT :m, pg_typeof(:m)', ['22012', 'null|numeric']],
  ['SELECT -:absent AS n', 'SELECT :n', ['42601', 'null']],
  ['SELECT 1/0', 'SELECT 1 AS n WHERE false; SELECT :n', ['22012', 'SELECT 0', 'null']],
  ['SELECT 1/0 AS n', 'SELECT :typo AS typo', ['22012', '42601']],
  ['SELECT 1 AS n WHERE false; SELECT :n', 'SELECT 2', ['SELECT 0', '42601', '2']],
  [`${loop}; SELECT 1/(2 - :n) AS m; end`, 'SELECT :n, :m', ['1; 2; 3', '1', '22012', '2|null']],
  [`${loop}; SELECT -:n AS m; SELECT 1/(2 - :n); end`, 'SELECT :n, :m', ['1; 2; 3', '-1', '1', '-2', '22012', '2|-2']],
  [`${loop}; SELECT 1/(2 - :n); end`, 'SELECT 7 AS n; SELECT :n', ['1; 2; 3', '1', '22012', '7', '7']],
  [
    `${loop}; SELECT 0 AS m WHERE :n = 2; for each row; SELECT 1/:m; end; end`,
    'SELECT :n, :m',
    ['1; 2; 3', 'SELECT 0', '0', '22012', '2|0'],
  ],
])('after %j, the error handler runs %j', async (main, handler, replies) => {
  expect(await listReplies(server, codeScenario(`${main}; on any error; ${handler}`))).toEqual(replies);
});

test('a search goes on when a fault hits the statement that returns a column', async () => {
  const code = 'SELECT token FROM accounts; on any error; DELETE FROM accounts WHERE token = :token';
  const source = `${codeScenario(code)}invariants:
  - { name: kept, sql: SELECT 1 WHERE NOT EXISTS (TABLE accounts), message: The account was deleted. }`;
  expect(await exploreCode(server, source)).toEqual({ complete: true, violated: [] });
});
