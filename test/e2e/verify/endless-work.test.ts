// @module-tag posix
// @module-tag slow

// Services whose bug shows only after a long time.

import { describe, expect, test } from 'vitest';
import type { CannotVerify } from '../../../src/verify/model/setup-error.ts';
import { timeout, useOwnServer } from './own-server.ts';
import { pairedService, patient, requests, testServicePairs } from './service-pairs.ts';

describe.concurrent('a long downtime', { timeout }, () => {
  const { verdicts, verify } = useOwnServer();
  testServicePairs(verdicts, [['pruned-worker', requests(), 'downtime-1', 'lost']]);

  test('is not planned for a service without a heartbeat', async () => {
    const service = pairedService('find-then-claim fixed', requests(), patient);
    const { results } = await verify(service, { scheduleFilter: ({ kind }) => kind === 'downtime' });
    expect(results).toEqual([]);
  });
});

describe.concurrent('a service that sends its events forever', { timeout }, () => {
  const { verify } = useOwnServer();
  const runBaseline = (name: string, ignore: string[] = []) =>
    verify(pairedService(name, requests(), { ...patient, ignore }), { replay: [] }).then(
      ({ baselineSummary }) => baselineSummary?.warnings.map(({ kind }) => kind),
      (error: CannotVerify) => error.setupError,
    );

  test('fails if it keeps rewriting its cursor', async () => {
    expect(await runBaseline('endless-feed')).toMatchObject({
      kind: 'events-repeat',
      topic: 'out',
      table: 'relay_position',
    });
  });

  test('gets a warning if it stores no progress', async () => {
    expect(await runBaseline('endless-feed fixed')).toEqual(['sent-again']);
  });

  test('passes if the service file allows the copies', async () => {
    expect(await runBaseline('endless-feed', ['copies of out'])).toEqual([]);
  });
});
