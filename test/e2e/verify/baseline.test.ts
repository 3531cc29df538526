// @module-tag posix

// The services in test/support/services/cases that test the baseline checks.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { ComparisonSummary } from '../../../src/verify/model/result.ts';
import type { Service } from '../../../src/verify/service-file/service.ts';
import { caseOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';

describe('a service', () => {
  const { verdicts, verify } = useOwnServer();
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-cases-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  const baseline = async (name: string, changed: Partial<Service> = {}) => {
    let compared: ComparisonSummary | undefined;
    const { baselineSummary } = await verify(await caseOf(name, changed), {
      replay: [],
      onCompared: (summary) => (compared = summary),
    });
    return { ...baselineSummary, ...compared };
  };

  describe.concurrent('without any fault', { timeout }, () => {
    for (const name of ['no-relay', 'marks-only'])
      test(
        `gets a warning if nothing leaves its outbox: ${name}`,
        { tags: name === 'no-relay' ? [] : 'slow' },
        async () =>
          expect((await baseline(name)).warnings).toEqual([
            { kind: 'unsent-outbox', table: 'outbox', isRead: name === 'marks-only' },
          ]),
      );

    test('gets a warning if it sends the same event repeatedly', { tags: 'slow' }, async () =>
      expect((await baseline('never-marks')).warnings).toEqual([
        { kind: 'sent-again', topic: 'out', copies: expect.any(Number) },
      ]),
    );

    test(
      'gets a warning if it never commits, which lists the requests that Kafka rejected',
      { tags: 'slow' },
      async () =>
        expect(await baseline('old-commit')).toMatchObject({
          warnings: [{ kind: 'uncommitted', group: 'cases', topic: 'in', hasCommitted: false }],
          refused: [{ server: 'kafka', rejection: { reason: 'unsupported-request', api: 'OffsetCommit', version: 1 } }],
        }),
    );

    for (const name of ['no-relay', 'old-commit'])
      test(`gets none if its file says that this happens elsewhere: ${name}`, { tags: 'slow' }, async () =>
        expect((await baseline(name, { elsewhere: { relay: true, offsets: true } })).warnings).toEqual([]),
      );

    test('has a topic created for it if the name appears only in the service file', { tags: 'slow' }, async () =>
      expect(await baseline('topic-in-env', { env: { EVENTS: 'order-events' } })).toMatchObject({
        hints: [{ kind: 'topic-created', topic: 'order-events' }],
        warnings: [],
      }),
    );

    for (const name of ['crashes-without-topic', 'gives-up-on-topic'])
      test(`has a topic created in advance if it does not retry an unknown topic: ${name}`, {
        tags: 'slow',
      }, async () => {
        const { hints, faultPoints = [] } = await baseline(name);
        const producingInputs = faultPoints.flatMap(({ change, input }) => (change.kind === 'produce' ? input : []));
        expect({ hints, producingInputs }).toEqual({
          hints: [{ kind: 'topic-created', topic: 'out' }],
          producingInputs: [0, 1],
        });
      });

    test('needs no input for a topic that it reads only at startup', { tags: 'slow' }, async () =>
      expect((await baseline('reads-at-start', { topics: [{ name: 'snapshots', partitions: 1 }] })).hints).toEqual([]),
    );

    test('gets a note that it produces with acks=0', { tags: 'slow' }, async () =>
      expect((await baseline('cleanup', { env: { ACKS: '0' } })).hints).toContainEqual({
        kind: 'no-acks',
        topic: 'out',
      }),
    );

    test('may take longer than its start timeout, as long as it is busy', { tags: 'slow' }, async () =>
      expect(await verdicts(await caseOf('slow-start', { startTimeout: 2500 }), '1a')).toEqual({ same: '1a' }),
    );

    for (const [name, setupError, changed] of [
      ['topic-in-code', { kind: 'unknown-topic' }, {}],
      ['replication', { kind: 'refused', server: 'postgres', rejection: { reason: 'physical-replication' } }, {}],
      ['poison', { kind: 'unhandled', input: 1, group: 'cases', topic: 'in' }, {}],
      ['by-chance', { kind: 'work-varies' }, { env: { MARK_FILE: join(folder, 'count') }, recoveryTimeout: 1500 }],
      ['copies-for-ever', { kind: 'work-repeats', input: 0 }, { recoveryTimeout: 1000 }],
      ['endless-start', { kind: 'still-starting' }, { startTimeout: 1500 }],
    ] as const)
      test(`stops as ${setupError.kind}: ${name}`, { tags: name === 'poison' ? [] : 'slow' }, () =>
        expect(baseline(name, changed)).rejects.toMatchObject({ setupError }),
      );
  });
});
