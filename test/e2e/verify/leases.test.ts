// @module-tag posix

import { describe, expect, test } from 'vitest';
import { request, shop } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';

const columns = ['outbox.claimed_at'];

// 2a kills the service after its claim, 4a after its produce. In 2c it keeps running, but never learns of its claim.
describe.concurrent('a claim that lasts an hour', { timeout }, () => {
  const { verify } = useOwnServer();

  test.each([
    { options: 'lease', replay: ['2a', '2c'], outcome: { kind: 'same' } },
    { options: 'lease new-id', replay: ['4a'], outcome: { name: 'duplicated' } },
    {
      options: 'never-reclaimed',
      replay: ['2a'],
      outcome: { name: 'half-done', event: 'lost', pending: ['outbox'], unreclaimed: columns },
    },
    {
      options: 'rare-sweeper',
      replay: ['2a'],
      outcome: { kind: 'not-tested', reason: { name: 'slow-sweeper', columns } },
    },
    {
      options: 'deadline',
      replay: ['2a'],
      outcome: { kind: 'not-tested', reason: { name: 'aging-interferes', columns } },
    },
  ])('$options', async ({ options, replay, outcome }) => {
    const service = shop(options, { input: [request('anna')] });
    const processes = service.processes.map((process) => ({
      ...process,
      run: process.run.replace('shop.mjs', 'leased-outbox.mjs'),
    }));
    const { results } = await verify({ ...service, processes }, { replay });
    const found = results.map(({ outcome, timeline }) => ({
      outcome:
        outcome.kind === 'finding'
          ? { ...outcome.finding.diagnosis, pending: outcome.finding.pending, unreclaimed: outcome.finding.unreclaimed }
          : outcome,
      aged: [...new Set(timeline.flatMap((event) => (event.kind === 'aged' ? event.columns : [])))],
    }));
    expect(found).toEqual(replay.map(() => ({ outcome, aged: columns })));
  });
});
