// @module-tag posix

// A shop and its billing, with a database each: test/support/services/two-databases.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, test } from 'vitest';
import { parseServiceFile } from '../../../src/verify/api/load-service.ts';
import { DatabaseGroup } from '../../../src/verify/database/database-group.ts';
import { type Databases, openDatabases } from '../../../src/verify/database/databases.ts';
import type { PipelineOptions } from '../../../src/verify/model/result.ts';
import type { CannotVerify } from '../../../src/verify/model/setup-error.ts';
import { buildBugEntry } from '../../../src/verify/report/bug-entry.ts';
import { schedulePicture } from '../../../src/verify/report/page.ts';
import { scheduleText } from '../../../src/verify/report/phrases.ts';
import { setupErrorSentence } from '../../../src/verify/report/setup-error.ts';
import { ReportView } from '../../../src/verify/report/view.ts';
import type { Service } from '../../../src/verify/service-file/service.ts';
import { groupIntoBugs } from '../../../src/verify/verdict/bugs.ts';
import { inFolder } from '../../support/cli.ts';
import { type OwnServer, startServer } from '../../support/embedded-server.ts';
import { skipWithoutNamespaces } from '../../support/namespaces.ts';
import { ofFile } from '../../support/verify/result-fixtures.ts';
import { runTestVerification, verdictsOf } from '../../support/verify/shop.ts';
import { writeFiles } from '../../support/write-files.ts';
import { timeout } from './own-server.ts';
import { runProgram } from './run-program.ts';

const folder = fileURLToPath(new URL('../../support/services/two-databases', import.meta.url));
const path = join(folder, 'service.yaml');
const original = readFileSync(path, 'utf8').replaceAll('exec node', `exec "${process.execPath}"`);

function pair(...edits: [from: string, to: string][]): Service {
  const text = edits.reduce((edited, [from, to]) => edited.replace(from, () => to), original);
  const loaded = parseServiceFile({ path, text }, 'run');
  if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.service;
}

const hurried: [string, string] = ['recovery-timeout: 5s', 'recovery-timeout: 2s'];

describe('with one database per service', { tags: 'slow' }, () => {
  let server: OwnServer;
  let databases: Databases;
  beforeAll(async () => {
    server = await startServer();
    databases = await openDatabases(server.url);
    return () => databases.close().finally(() => server.stop());
  });

  async function bugOf(service: Service, id: string) {
    const { baselineSummary, results } = await runTestVerification(service, databases, { replay: [id] });
    const subject = { ...ofFile, service };
    const [bug] = groupIntoBugs(results, baselineSummary, subject.service);
    const { name, facts } = buildBugEntry(bug!, baselineSummary!, new ReportView(subject, 'en'));
    const lines = Object.fromEntries(facts.map(({ key, lines }) => [key, lines[0]]));
    return {
      name,
      ...lines,
      fix: bug?.explanation?.cause,
      picture: schedulePicture(results[0]!, baselineSummary!, subject),
    };
  }

  describe.concurrent('a shop and a billing service', { timeout }, () => {
    test('pass on a reused instance, and each table has its own role', async () => {
      const service = pair(['recovery-timeout:', 'ignore: [billing/outbox.key, outbox.sent_at]\nrecovery-timeout:']);
      let compared: Parameters<PipelineOptions['onCompared']>[0] | undefined;
      let statements: string[] = [];
      const verification = await runTestVerification(service, databases, {
        replay: ['1c', '5a', 'statement-2'],
        workers: 1,
        reuse: true,
        onCompared: (summary) => (compared = summary),
        onBaseline(_, __, all) {
          const view = new ReportView({ ...ofFile, service }, 'en');
          statements = all.flatMap((schedule) => (schedule.kind === 'statement' ? scheduleText(schedule, view) : []));
        },
      });
      expect(verdictsOf(verification)).toEqual({ same: '1c 5a statement-2' });
      expect(verification.baselineSummary).toMatchObject({
        inboxes: ['billing/inbox'],
        outboxes: ['shop/outbox', 'billing/outbox'],
        senders: [
          { outbox: 'shop/outbox', to: 'orders' },
          { outbox: 'billing/outbox', to: 'payments' },
        ],
        warnings: [],
      });
      expect(compared).toMatchObject({ reuses: 2, unusedEntries: [{ list: 'ignore', entry: 'outbox.sent_at' }] });
      expect(statements.join().match(/\w+: BEGIN/g)).toEqual(['billing: BEGIN', 'shop: BEGIN']);
    });

    test('fail if billing ignores its inbox', async () => {
      const { picture, ...bug } = await bugOf(pair(['billing.mjs right', 'billing.mjs ignores-inbox'], hurried), '1a');
      expect(bug).toMatchObject({
        name: 'Duplicated in billing/payments',
        origin: 'COMMIT (INSERT billing/inbox, billing/outbox, billing/payments), in the process billing',
        sql: 'billing: INSERT INTO payments (order_id, amount) VALUES ($1, $2) RETURNING id',
        accept: '- { is: duplicated, in: [billing/payments, payments], after: kill }',
      });
      const servers = picture.cast.flatMap((node) =>
        node.kind === 'database' ? `${node.name}: ${node.tables.map(({ name }) => name).sort()}` : [],
      );
      expect(servers).toEqual(['shop: orders,outbox', 'billing: inbox,outbox,payments']);
      const commits = picture.moments.flatMap(({ message }) => (message?.operation === 'commit' ? message.to : []));
      expect([...new Set(commits)]).toEqual(['db:shop', 'db:billing']);
    });

    test('fail if the shop marks its row first, even though the symptom is a missing payment', async () =>
      expect(await bugOf(pair(['shop.mjs right', 'shop.mjs marks-first'], hurried), '4a')).toMatchObject({
        name: 'Half done in orders',
        origin: expect.stringMatching(/^produce to orders/),
        fix: 'marks-first',
      }));

    test.each([
      [
        'database: billing, env: { DATABASE_URL: "postgres://${postgres.address}/invoices" }',
        'it requests the database invoices, but "databases" lists only shop, billing',
      ],
      [
        'database: billing, env: { DATABASE_URL: "${databases.shop.url}" }',
        'no process connected to the test database billing',
      ],
    ])('get an error report for %s', async (keys, sentence) => {
      // A polling relay could be mistaken for an unfinished startup.
      const service = pair(
        ['database: billing', keys],
        ['recovery-timeout: 5s', 'start-timeout: 5s'],
        ['shop.mjs right', 'logs-in.mjs'],
        ['billing.mjs right', 'logs-in.mjs'],
      );
      const error = await runTestVerification(service, databases, { replay: ['1a'] }).catch(
        (thrown: unknown) => thrown,
      );
      expect(setupErrorSentence(error as CannotVerify, new ReportView({ ...ofFile, service }, 'en'))).toContain(
        sentence,
      );
    });

    test('pass in isolation, with a fixed port, names in their configs and setup commands, and leave nothing behind', (context) =>
      inFolder(async (cwd) => {
        skipWithoutNamespaces(context);
        const own = await startServer();
        const node = `exec "${process.execPath}"`;
        const migrate = `import { readFileSync } from 'node:fs';
            import { pool } from '${folder}/../database.mjs';
            await pool.query('CREATE ROLE accountant; CREATE DATABASE billing;' + readFileSync('${folder}/billing.sql'));
            await pool.end();`;
        writeFiles(cwd, {
          'migrate.mjs': migrate,
          'service.yaml': original
            .replace('./shop.sql', `"${folder}/shop.sql"`)
            .replace('./billing.sql', `{ run: '${node} migrate.mjs' }`)
            .replace('processes:', 'postgres: { port: 23432 }\nprocesses:')
            .replace(
              /database: (\w+)/g,
              `cwd: "${folder}", database: $1, env: { DATABASE_URL: "postgres://app@127.0.0.1:23432/$1" }`,
            ),
        });
        const args = ['service.yaml', '--isolate', '--replay', '1a', '--postgres', own.url, '--reporter', 'json'];
        const { code, out, err } = await runProgram(['verify', ...args], { cwd });
        const left = await own
          .ask(
            `SELECT datname FROM pg_database WHERE oid >= 16384 UNION SELECT rolname FROM pg_roles WHERE oid >= 16384`,
          )
          .finally(() => own.stop());
        expect({ code, err, left, report: JSON.parse(out || '{}') }).toMatchObject({
          code: 0,
          left: [],
          report: { totals: { passed: 1, skipped: 0 } },
        });
      }));
  });

  test('each sequence is shifted by a different amount', async () => {
    const sequences = await (await DatabaseGroup.createTemplates(pair(), databases)).shiftSequences();
    expect(sequences.map(({ name, steps }) => `${name} ${steps[0]}`)).toEqual([
      'shop/orders_id_seq 1009',
      'shop/outbox_id_seq 2018',
      'billing/payments_id_seq 3027',
    ]);
  });
});
