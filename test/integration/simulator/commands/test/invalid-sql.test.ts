import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.ts';

const scenario = (declaration: string) => `id: typo
databases: { bank: { schema: CREATE TABLE accounts (balance int) } }
invariants: [{ name: no-overdraft, sql: SELECT 1 FROM accounts WHERE balance < 0, message: overdraft }]
steps: [{ run: api, request: { amount: 500 } }]
processes:
  api:
    program: endpoint
    database: bank
    code: |
      UPDATE acounts SET balance = balance - :amount
      on any error
        respond 500
    ${declaration}
`;

test('a typo in code fails `test` and `explore` at its line, but only warns if the snapshot has it', () =>
  inFolder(async (folder) => {
    const path = join(folder, 'typo.yaml');
    writeFileSync(path, scenario(''));
    const first = await cli(['test', path, '-u']);
    expect(first).toMatchObject({
      code: 1,
      out: expect.stringMatching(/typo\.yaml:10\b.*"acounts" does not exist/s),
    });
    expect(existsSync(join(folder, '__snapshots__'))).toBe(false);
    expect(await cli(['explore', path, '--quick'])).toMatchObject({
      code: 2,
      err: expect.stringContaining('typo.yaml:10: api:'),
    });

    writeFileSync(path, scenario('expected-errors: 42P01'));
    expect((await cli(['test', path, '-u'])).code).toBe(0);
    writeFileSync(path, scenario(''));
    const matched = await cli(['test', path]);
    expect(matched).toMatchObject({ code: 0, out: expect.stringContaining('line 10: PostgreSQL says: relation') });
  }));

test.each([
  ['data that looks like invalid SQL', "SELECT to_tsquery('red shoes')", [1, 1, 2], /expected-errors:\s+42601/],
  [
    'an engine crash',
    "SELECT convert_to('я', 'WIN1251')",
    [3, 3, 3],
    /statement:\s+SELECT convert_to.*--postgres\s+local/s,
  ],
])('%s gets a hint', { tags: 'slow' }, (_, sql, codes, hint) =>
  inFolder(async (folder) => {
    const path = join(folder, 'typo.yaml');
    writeFileSync(path, scenario('').replace(/UPDATE.*/, sql));
    const results = [];
    for (const command of ['run', 'test', 'explore']) {
      const { code, out, err } = await cli([command, path]);
      results.push([code, out + err]);
    }
    expect(results).toEqual(codes.map((code) => [code, expect.stringMatching(hint)]));
  }),
);
