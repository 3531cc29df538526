// @module-tag posix

// Each service pauses where a busy machine could delay it. The pause must not change the verdict.

import { describe, expect, test, vi } from 'vitest';
import type { PipelineOptions } from '../../../src/verify/model/result.ts';
import { firstFaultPoint } from '../../../src/verify/model/schedule.ts';
import { shop } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';
import { pairedService, requests, testServicePairs } from './service-pairs.ts';

describe.concurrent('a slow service', { tags: 'slow', timeout }, () => {
  const { verdicts, verify } = useOwnServer();

  test.each([
    { mode: 'drop-after-pause', verdict: 'lost' },
    { mode: 'retry-after-pause', verdict: 'same' },
  ])('that pauses beyond its Kafka session timeout in an outage: $mode', async ({ mode, verdict }) => {
    expect(await verdicts(shop(mode, { recoveryTimeout: 3000 }), 'outage-1')).toEqual({ [verdict]: 'outage-1' });
  });

  test.each([
    { relay: 'hand-over-relay', verdict: 'half-done lost' },
    { relay: 'hand-over-relay fixed', verdict: 'same' },
  ])('whose relay is notified long before the reply to COMMIT: $relay', async ({ relay, verdict }) => {
    const service = pairedService(`${relay}, late-commit-reply`, requests().slice(0, 1), { recoveryTimeout: 3000 });
    expect(await verdicts(service, 'process-1')).toEqual({ [verdict]: 'process-1' });
  });

  test('whose relay waits for its login for longer than the quiet time has its event in the baseline', async () => {
    const service = pairedService('slow-login-relay, hand-over', requests().slice(0, 1));
    const onBaseline = vi.fn<PipelineOptions['onBaseline']>();
    await verify(service, { isListOnly: true, onBaseline });
    const schedules = onBaseline.mock.lastCall![2].filter(({ id }) => /^\d+a$/.test(id));
    expect(schedules.map((schedule) => firstFaultPoint(schedule)?.change.kind)).toEqual([
      'commit',
      'commit',
      'produce',
    ]);
  });

  test.each([
    { name: 'late-retry', verdict: 'duplicated' },
    { name: 'late-retry fixed', verdict: 'same' },
  ])('that retries from a timer after its response: $name', async ({ name, verdict }) => {
    expect(await verdicts(pairedService(name, requests(), { watchTime: 5000 }), '2c')).toEqual({ [verdict]: '2c' });
  });

  testServicePairs(verdicts, [['slow-overdraft', requests(), 'race-1', 'duplicated']]);
});
