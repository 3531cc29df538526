import { afterAll, assert, beforeAll, expect, test } from 'vitest';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { checkExpectations } from '../../../../src/verify/baseline/expectations.ts';
import { DatabaseGroup } from '../../../../src/verify/database/database-group.ts';
import { type Databases, openDatabases } from '../../../../src/verify/database/databases.ts';
import { runReadOnlyQuery } from '../../../../src/verify/database/read-only-query.ts';
import { emptyComparisonSummary } from '../../../../src/verify/model/result.ts';
import { CannotVerify } from '../../../../src/verify/model/setup-error.ts';
import { toSuiteSummary } from '../../../../src/verify/report/cases.ts';
import { TextReport } from '../../../../src/verify/report/text-report.ts';
import { verificationStatus } from '../../../../src/verify/report/verdict.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import { sharedServer } from '../../../support/embedded-server.ts';
import { ofFile } from '../../../support/verify/result-fixtures.ts';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.ts';
import { call, event, state } from '../compare/states.ts';

const schema = "CREATE TABLE orders (id text, paid bool); INSERT INTO orders VALUES ('o1', true), ('o2', NULL)";

async function load(items: readonly string[]) {
  const text = `expect: [\n${items.map((item) => `  {${item}},\n`).join('')}  ]
stubs: {bank: {}, mail: {}}
databases: {billing: {}, shop: {setup: schema.sql}}
processes: {api: {run: ./api, database: shop}}`;
  const loaded = await loadAmong(serviceAround(text), { 'shop/schema.sql': schema });
  assert(loaded.kind === 'service', JSON.stringify(loaded));
  return { ...loaded.service, file: 'service.yaml' };
}

let databases: Databases;
let group: DatabaseGroup;
beforeAll(async () => {
  databases = await openDatabases((await sharedServer()).url);
  group = await DatabaseGroup.createTemplates(await load([]), databases);
});
afterAll(() => databases.close());

const query = (sql: string, result: string, database = 'shop') => `sql: "${sql}", ${result}, database: ${database}`;
const end = state(
  event('events', 'o1', 'paid'),
  call('POST /login'),
  call('POST /charges/1?live=1'),
  call('GET /charges/1'),
);

test('matching counts and rows meet their expectations', async () => {
  const service = await load([
    'topic: events, count: 1',
    'topic: dead-letters, count: 0',
    'stub: bank, count: 3',
    'stub: bank, route: /charges/*, count: 2',
    'stub: bank, route: POST /charges/*, count: 1',
    'stub: mail, count: 0',
    query('TABLE orders ORDER BY id;', 'rows: [[o1, t], {paid: ~}]'),
    query('/* none */ SELECT FROM orders WHERE NOT paid', 'rows: []'),
    query('SELECT generate_series(1, 5000)', 'count: 5000'),
  ]);
  expect(await checkExpectations(service, end, group)).toEqual([]);
});

test.each(
  Object.entries({
    failed: [
      'topic: events, count: 2',
      query('TABLE orders', 'rows: [{id: o2}, {id: o1}]'),
      query('TABLE orders ORDER BY id', 'rows: [[o1, t], [o2, ""]]'),
      query('TABLE orders ORDER BY id', 'rows: [[o1, t]]'),
      query('SELECT paid FROM orders WHERE false', 'rows: [[~]]'),
      query('SELECT count(*) FROM orders', 'count: 2'),
      'stub: bank, route: POST /charges/*, count: 2',
      'stub: mail, count: 1',
    ],
    invalid: [
      query('TABLE orders', 'count: 2', 'billing'),
      query('WITH gone AS (DELETE FROM orders) SELECT 1', 'count: 1'),
      query('SELECT 1; SELECT 2', 'count: 1'),
      query('TABLE orders', 'rows: [{payed: t}]'),
      query('TABLE orders', 'rows: [[o1]]'),
    ],
  }),
)('%s expectations are reported with their lines', async (status, items) => {
  const subject = { ...ofFile, service: await load(items) };
  const unmet = await checkExpectations(subject.service, end, group);
  const stoppedBy = new CannotVerify({ kind: 'unmet-expectations', unmet, effects: [] });
  const verification = { ...emptyComparisonSummary, baselineSummary: null, schedules: [], results: [], stoppedBy };
  expect(verificationStatus(verification, subject)).toBe(status);
  expect(toSuiteSummary(verification, new ReportView(subject, 'en')).results).toMatchObject(
    items.map((_, at) => ({ status, findings: [{ code: 'expectation', line: at + 2 }] })),
  );
  const reports = LANGUAGES.map((lang) => new TextReport(new ReportView(subject, lang)).end(verification));
  await expect(reports.join('')).toMatchFileSnapshot(`expectations.${status}.txt`);
});

test('a query is canceled after its timeout', async () => {
  expect(await runReadOnlyQuery(group.upstreams[0]!, 'SELECT pg_sleep(600)', 200)).toEqual({ kind: 'timeout' });
});
