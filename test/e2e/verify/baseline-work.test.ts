// @module-tag posix

// The services in test/support/services/cases/troubled.mjs.

import { describe, expect, test } from 'vitest';
import type { CannotVerify } from '../../../src/verify/model/setup-error.ts';
import type { Service } from '../../../src/verify/service-file/service.ts';
import { anyCall, caseOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';

const deadLetters = { kind: 'topic', name: 'in-dlq' };
const options = { timeout, tags: ['slow', 'linux'] };

describe.concurrent('a pass needs a baseline in which the service did its work', options, () => {
  const { verify } = useOwnServer();
  const setupErrorOf = async (service: Promise<Service>) =>
    verify(await service, { replay: [] }).then(
      () => null,
      (error: CannotVerify) => error.setupError,
    );

  test('so it stops if every input gets the same error', async () => {
    const message = 'column "costumer" of relation "orders" does not exist';
    expect(await setupErrorOf(caseOf('misspells-column'))).toEqual({
      kind: 'inputs-fail',
      failure: { kind: 'statement', code: '42703', message },
      sinks: [deadLetters],
    });
  });

  test('so it stops if every input is dead-lettered, unless `compare` lists that sink', async () => {
    const services = [caseOf('rejects-all'), caseOf('rejects-all', { compare: ['in-dlq'] })];
    expect(await Promise.all(services.map(setupErrorOf))).toEqual([
      { kind: 'inputs-dead-lettered', inputs: [0, 1].map((input) => ({ input, sink: deadLetters, failure: null })) },
      null,
    ]);
  });

  test('so it names an input that is dead-lettered, and its error', async () => {
    const { baselineSummary } = await verify(await caseOf('rejects-one'), { replay: [] });
    expect(baselineSummary?.deadLetteredInputs).toMatchObject([
      { input: 1, sink: deadLetters, failure: { code: '23514' } },
    ]);
  });

  test('so it stops if a call keeps failing while a row waits', async () => {
    const stubs = [{ name: 'payments', port: null, routes: [{ ...anyCall, status: 400 }] }];
    expect(await setupErrorOf(caseOf('sends-oldest-first', { stubs }))).toMatchObject({
      kind: 'keeps-failing',
      failure: { kind: 'call', stub: 'payments', request: 'POST /orders', status: 400 },
      work: { kind: 'row', table: 'outbox' },
    });
  });
});

describe.concurrent('after a fault', options, () => {
  const { verdicts } = useOwnServer();

  test('a call that the service makes at every start is no duplicate, but another call is', async () => {
    const names = ['registers', 'registers-and-charges'];
    const results = await Promise.all(names.map(async (name) => verdicts(await caseOf(name), '1a')));
    expect(results).toEqual([{ same: '1a' }, { duplicated: '1a' }]);
  });

  test('a service that keeps rewriting a row is stuck', async () => {
    expect(await verdicts(await caseOf('fails-row-forever', { watchTime: 3000 }), '3d')).toEqual({
      'stuck rewrites': '3d',
    });
  });
});
