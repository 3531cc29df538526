import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { diagnosticBlocks } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { perRunSetupSteps } from '../../../../src/verify/database/database-group.ts';
import { addressValues, valueFor } from '../../../../src/verify/launch/addresses.ts';
import { referencedTables } from '../../../../src/verify/model/statement.ts';
import { addresses } from '../../../support/verify/launch.ts';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.ts';

const files = { 'shop/a.sql': 'SELECT 1' };
const two = 'databases: {shop: {}, billing: {}}';
const api = (keys: string) => `processes: {api: {run: ./api, ${keys}}}`;

async function serviceOf(part: string) {
  const loaded = await loadAmong(serviceAround(part), files);
  if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.service;
}

test("each setup step belongs to a database, and steps are repeated starting from that database's first command", async () => {
  const service = await serviceOf(`databases:
  shop: {setup: [a.sql, {run: migrate}, a.sql]}
  billing: {setup: [a.sql, {run: copy, database: shop}]}
${api('database: billing')}`);
  const shown = (steps: typeof service.setup) => steps.map(({ kind, database }) => `${kind} ${database}`);
  expect(shown(service.setup)).toEqual(['sql shop', 'run shop', 'sql shop', 'sql billing', 'run shop']);
  expect(shown(perRunSetupSteps(service))).toEqual(['run shop', 'sql shop', 'run shop']);
});

test.each([
  [`databases: {shop:}\n${api('env: {A: "${postgres.url}"}')}`, 'shop'],
  [`${two}\n${api('database: billing')}`, 'billing'],
  [`${two}\n${api('database: none, env: {A: "${postgres.address}"}')}`, null],
  [`${two}\n${api('env: {A: "${databases.shop.jdbc}"}')}`, null],
])('the database of the process in %j is %s', async (part, database) => {
  expect((await serviceOf(part)).processes[0]?.database).toBe(database);
});

test("a command's templates resolve to its database", () => {
  const values = addressValues(addresses, new Map(), { databases: ['shop', 'billing'], kafka: { port: null } });
  expect([
    valueFor('postgres.jdbc', 'billing', values),
    valueFor('databases.shop.database', 'billing', values),
    valueFor('postgres.url', null, values),
    valueFor('postgres.port', null, values),
  ]).toEqual(['jdbc:postgresql://127.0.0.1:1/billing', 'shop', undefined, '1']);
});

test('a statement names only tables of its own database', () => {
  const tables = ['shop/outbox', 'billing/outbox', 'billing/audit.log'];
  expect(referencedTables(['billing: SELECT FROM outbox', 'shop: SELECT log'], tables)).toEqual(['billing/outbox']);
  expect(referencedTables('SELECT FROM "in/out"', ['in/out'])).toEqual(['in/out']);
});

const mistakes = [
  two,
  `${two}\n${api('database: biling')}`,
  `${two}\n${api('database: none, env: {A: "${postgres.url}"}')}`,
  `${two}\n${api('database: shop, env: {A: "${databases.biling.url}", B: "${databases.shop.uri}"}')}`,
  `${two}\n${api('database: shop')}\nfiles: {a: "\${postgres.jdbc}"}`,
  'databases: {shop: {setup: {run: migrate, database: billing}}}',
  'databases: {shop: {}}\nsetup: a.sql',
  'databases: {shop: {}}\npostgres: none',
  'databases: {}',
  'databases: [shop, billing]',
  'databases: {shop: ./migrations}',
  'databases: {none: {}}',
  'databases: {my.shop: {}}',
  api('database: shop'),
  'env: {A: "${databases.shop.dsn}"}',
];

test.each(LANGUAGES)('diagnostics for database configuration errors in %s', async (language) => {
  const said: string[] = [];
  for (const text of mistakes.map(serviceAround)) {
    const loaded = await loadAmong(text, files);
    const diagnostics = loaded.kind === 'service' ? [] : loaded.diagnostics;
    expect(diagnostics, text).not.toEqual([]);
    said.push(diagnosticBlocks('service.yaml', text, diagnostics, language, { columns: 80, wraps: true }).join('\n'));
  }
  await expect(`${said.join('\n\n')}\n`).toMatchFileSnapshot(`databases.${language}.txt`);
});
