import { expect, test } from 'vitest';
import type { ReadFile } from '../../../../../src/common/yaml/read-file.js';
import { withRequestedCommits } from '../../../../../src/servers/postgres/migrations/transactions.js';

const readFile: ReadFile = (name) =>
  name === 'V2__b.sql.conf' ? { text: 'executeInTransaction=false\n' } : { problem: 'missing' };
const statements = 'SELECT 1;\nSELECT 2;\nBEGIN; SELECT 3; COMMIT;\nSELECT 4';
const committed = 'SELECT 1;\nCOMMIT; SELECT 2;\nCOMMIT; BEGIN; SELECT 3; COMMIT;\nCOMMIT; SELECT 4';

test.each([
  '-- +goose NO TRANSACTION',
  '-- +migrate Up notransaction',
  '-- migrate:up transaction:false',
  '---- tern: disable-tx ----',
  '-- transactional: false',
  '-- no-transaction',
  '--! no-transaction',
  '-- atlas:txmode none',
  '--changeset anna:1 runInTransaction:false',
])('%s commits each statement outside a transaction', (directive) => {
  expect(withRequestedCommits(`${directive}\n${statements}`, '1.sql', readFile)).toBe(`${directive}\n${committed}`);
});

test("Flyway's setting applies only to its own migration", () => {
  const scripts = ['V2__b.sql', 'V1__a.sql'].map((name) => withRequestedCommits(statements, name, readFile));
  expect(scripts).toEqual([committed, statements]);
});

test('a comment about transactions changes nothing', () => {
  const sql = `-- no transaction is needed here\n${statements}`;
  expect(withRequestedCommits(sql, '1.sql', readFile)).toBe(sql);
});
