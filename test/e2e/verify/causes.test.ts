// @module-tag posix

// Bugs whose cause lies in one of several processes: test/support/services/causes.

import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { parseServiceFile } from '../../../src/verify/api/load-service.ts';
import { buildBugEntry } from '../../../src/verify/report/bug-entry.ts';
import { ReportView } from '../../../src/verify/report/view.ts';
import { groupIntoBugs } from '../../../src/verify/verdict/bugs.ts';
import { ofFile } from '../../support/verify/result-fixtures.ts';
import { timeout, useOwnServer } from './own-server.ts';

const path = fileURLToPath(new URL('../../support/services/causes/service.yaml', import.meta.url));
const oneDatabase = { setup: ['./orders.sql', './outbox.sql', './payments.sql'] };
const run = (command: string, database?: string) => ({ run: `exec "${process.execPath}" ${command}`, database });

function createService(keys: object, { idempotent = false } = {}) {
  const input = [
    { key: 'k1', customer: 'anna', amount: 30 },
    { key: 'k2', customer: 'boris', amount: 50 },
  ].map((json) => ({ http: { to: 'orders', post: '/orders', json, idempotent } }));
  const loaded = parseServiceFile({ path, text: JSON.stringify({ ...keys, input, 'recovery-timeout': '2s' }) }, 'run');
  if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.service;
}

describe.concurrent('the report on several processes', { timeout, tags: ['slow', 'linux'] }, () => {
  const { verify } = useOwnServer();

  async function bugsOf(service: ReturnType<typeof createService>, ...replay: string[]) {
    const { baselineSummary, results } = await verify(service, { replay });
    const subject = { ...ofFile, service };
    return groupIntoBugs(results, baselineSummary, service).map((bug) => {
      const { name, facts } = buildBugEntry(bug, baselineSummary!, new ReportView(subject, 'en'));
      const advice = facts.filter(({ key }) => ['origin', 'shownBy', 'ifHarmless', 'accept'].includes(key));
      return [name, bug.explanation?.cause, ...advice.flatMap(({ lines }) => lines)];
    });
  }

  test('blames no relay if an order commits before its payment call', async () => {
    const processes = { orders: run('orders.mjs pays-after-commit'), relay: run('relay.mjs') };
    const keys = { ...oneDatabase, stubs: { provider: {} }, env: { PROVIDER_URL: '${stubs.provider.url}' }, processes };
    expect(await bugsOf(createService(keys, { idempotent: true }), '5d')).toEqual([
      [
        'Lost in orders',
        'dual-write',
        'POST to provider, in the process orders',
        '5d',
        '- { is: lost, in: [orders, outbox, paid-orders, provider], after: error }',
      ],
    ]);
  });

  test('calls an order without its outbox row half done, and does not offer to ignore it', async () => {
    const processes = { orders: run('orders.mjs splits'), relay: run('relay.mjs') };
    expect(await bugsOf(createService({ ...oneDatabase, processes }), '2d', 'backlog-2')).toEqual([
      [
        'Half done in orders',
        'split-transaction',
        'COMMIT (INSERT outbox), in the process orders',
        '2d, backlog-2',
        '- { is: half-done, in: [orders, outbox], after: error }',
      ],
    ]);
  });

  test('says that a handler skipped the record after an error', async () => {
    const payments = run('payments.mjs logs-and-continues latest');
    const processes = { orders: run('orders.mjs right'), relay: run('relay.mjs'), payments };
    expect(await bugsOf(createService({ ...oneDatabase, processes }), '1d')).toEqual([
      [
        'Lost in payments',
        'skipped',
        'COMMIT (INSERT inbox, outbox, payments), in the process payments',
        '1d',
        '- { is: lost, in: [inbox, outbox, payments], after: error }',
      ],
    ]);
  });

  test('has two bugs if two services each split a transaction', async () => {
    const databases = {
      orders: { setup: ['./orders.sql', './outbox.sql'] },
      payments: { setup: ['./payments.sql', './outbox.sql'] },
    };
    const processes = {
      orders: run('orders.mjs splits', 'orders'),
      relay: run('relay.mjs', 'orders'),
      payments: run('payments.mjs splits', 'payments'),
      'payments-relay': run('relay.mjs', 'payments'),
    };
    expect(await bugsOf(createService({ databases, processes }), '1a', '4a')).toEqual([
      [
        'Lost in orders/outbox',
        'split-transaction',
        'COMMIT (INSERT orders/outbox), in the process orders',
        '1a',
        '- { is: lost, origin: orders/outbox, after: kill }',
      ],
      [
        'Half done in payments/payments',
        'split-transaction',
        'COMMIT (INSERT payments/outbox, payments/payments), in the process payments',
        '4a',
        '- { is: half-done, origin: [payments/outbox, payments/payments], after: kill }',
      ],
    ]);
  });
});
