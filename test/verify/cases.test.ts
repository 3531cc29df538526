// The verdicts on the services of test/support/services/cases.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { type Databases, openDatabases } from '../../src/verify/database/databases.js';
import type { Compared } from '../../src/verify/result.js';
import type { Service } from '../../src/verify/service-file/service.js';
import { startServer } from '../support/embedded-server.js';
import { slow } from '../support/slow.js';
import { caseOf, verdictsOf, verified } from './shop.js';

slow.describe('a service', () => {
  let databases: Databases;
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-cases-'));
  beforeAll(async () => {
    const server = await startServer();
    databases = await openDatabases(server.url, { ownsServer: true });
    return () => databases.close().finally(() => server.stop());
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  const verdicts = async (name: string, ids: string, changed: Partial<Service> = {}) =>
    verdictsOf(await verified(await caseOf(name, changed), databases, { replay: ids.split(' ') }));
  const cleanRun = async (name: string, changed: Partial<Service> = {}) => {
    let compared: Compared | undefined;
    const { clean } = await verified(await caseOf(name, changed), databases, {
      replay: [],
      onCompared: (each) => (compared = each),
    });
    return { ...clean, ...compared };
  };
  const timeout = 240_000;

  describe.concurrent('that doubles its work', { timeout }, () => {
    const names = `baggage russian failed-attempts expiry-hours expiry-days expiry-epoch card-auth card-charge with-job
      with-job-at-start duration leases offsets payment_attempts only-ids protobuf-new-id`;
    for (const name of names.split(/\s+/))
      slow.test(`is caught: ${name}`, async () =>
        expect(await verdicts(name, 'twice', { patience: 1000 })).toEqual({ doubled: 'twice' }),
      );

    for (const [name, entry] of [
      ['attempts-upsert', 'exam_progress.attempts'],
      ['version', 'contracts.version'],
    ] as const)
      slow.test(`gets a question if only a name speaks for it: ${name}`, async () =>
        expect(await verdicts(name, '1a')).toEqual({ [`question ${entry}`]: '1a' }),
      );

    slow.test('is caught once the user has answered', async () =>
      expect(await verdicts('version', '1a', { compare: ['contracts.version'], patience: 1000 })).toEqual({
        doubled: '1a',
      }),
    );
  });

  describe.concurrent('that is right', { timeout }, () => {
    // 1b leaves a gap in each sequence. The others send an event or a call again, or run the start again.
    for (const [name, ids] of Object.entries({
      'hash-of-serial': '1b',
      'number-of-serial': '1b',
      audit: '1b',
      partitions: '1b',
      'row-security': '1b',
      protobuf: '1b 3a',
      'protobuf-serial': '1b 3a',
      ids: '1b 3a',
      'outbox-delete': '1b 3a',
      chislo_popytok: '4a 4d',
      versuche: '4d',
      ishodyashie: '4d',
      cleanup: '2a 5a',
      'cleanup-timer': '5a',
      login: '1a 2c',
    }))
      slow.test(`passes without a question: ${name}`, async () =>
        expect(await verdicts(name, ids)).toEqual({ same: ids }),
      );
  });

  describe.concurrent('without any fault', { timeout }, () => {
    for (const name of ['no-relay', 'marks-only'])
      slow.test(`gets a warning if nothing leaves its outbox: ${name}`, async () =>
        expect((await cleanRun(name)).warnings).toEqual([{ kind: 'unsent-outbox', table: 'outbox' }]),
      );

    slow.test('gets a warning if it sends one event again and again', async () =>
      expect((await cleanRun('never-marks')).warnings).toEqual([
        { kind: 'sent-again', topic: 'out', copies: expect.any(Number) },
      ]),
    );

    slow.test('gets a warning if it never commits, and is told what Kafka has refused', async () =>
      expect(await cleanRun('old-commit')).toMatchObject({
        warnings: [{ kind: 'uncommitted', group: 'cases', topic: 'in', hasCommitted: false }],
        refused: [{ server: 'kafka', refusal: { reason: 'unsupported-request', api: 'OffsetCommit', version: 1 } }],
      }),
    );

    for (const name of ['no-relay', 'old-commit'])
      slow.test(`gets none if its file says that this happens elsewhere: ${name}`, async () =>
        expect((await cleanRun(name, { elsewhere: { relay: true, offsets: true } })).warnings).toEqual([]),
      );

    slow.test('gets the topic that it does not name to the broker, if its file has the name', async () =>
      expect(await cleanRun('topic-in-env', { env: { EVENTS: 'order-events' } })).toMatchObject({
        hints: [{ kind: 'topic-created', topic: 'order-events' }],
        warnings: [],
      }),
    );

    slow.test('is not asked for input to a topic that only its start reads', async () =>
      expect((await cleanRun('reads-at-start')).hints).toEqual([]),
    );

    slow.test('is told that it produces with acks=0', async () =>
      expect((await cleanRun('cleanup', { env: { ACKS: '0' } })).hints).toContainEqual({
        kind: 'no-acks',
        topic: 'out',
      }),
    );

    slow.test('may take longer than its start timeout, as long as it is busy', async () =>
      expect(await verdicts('slow-start', '1a', { startTimeout: 2500 })).toEqual({ same: '1a' }),
    );

    for (const [name, obstacle, changed] of [
      ['topic-in-code', { kind: 'unknown-topic' }, {}],
      ['replication', { kind: 'refused', server: 'postgres', refusal: { reason: 'physical-replication' } }, {}],
      ['poison', { kind: 'unhandled', input: 1, group: 'cases', topic: 'in' }, {}],
      ['by-chance', { kind: 'work-varies' }, { env: { MARK_FILE: join(folder, 'count') }, patience: 1500 }],
      ['copies-for-ever', { kind: 'work-repeats', input: 0 }, { patience: 1000 }],
      ['endless-start', { kind: 'still-starting' }, { startTimeout: 1500 }],
    ] as const)
      slow.test(`stops as ${obstacle.kind}: ${name}`, () =>
        expect(cleanRun(name, changed)).rejects.toMatchObject({ obstacle }),
      );
  });

  describe.concurrent('gets its own outcome', { timeout }, () => {
    slow.test('if only our restart brings it back', async () =>
      expect(await verdicts('wedge', '3b')).toEqual({ 'needs-restart': '3b' }),
    );

    for (const ordered of [[], ['out']])
      slow.test(`if its events change places, with ordered topics ${JSON.stringify(ordered)}`, async () => {
        const { played } = await verified(await caseOf('overtakes', { ordered }), databases, { replay: ['4d'] });
        const diagnosis = { name: 'reordered', isForbidden: ordered.length > 0 };
        expect(played.map(({ outcome }) => outcome)).toMatchObject([{ kind: 'finding', finding: { diagnosis } }]);
      });

    slow.test('if it does not start because it sees our triggers', () =>
      expect(verdicts('reads-triggers', '1a', { patience: 1000 })).rejects.toMatchObject({
        obstacle: { kind: 'sees-triggers' },
      }),
    );
  });

  // Any open transaction of another test would hold this relay back too.
  slow.test(
    'whose relay waits for the oldest transaction has a COMMIT or a send held up only while nothing else plays',
    async () => {
      const spans = new Map<string, { from: number; to: number }>();
      const verification = await verified(await caseOf('xmin', { patience: 1500 }), databases, {
        replay: ['5a', 'hold-1', 'hold-3', 'outage-1', 'outage-3'],
        onPlayed: ({ schedule, milliseconds }) =>
          spans.set(schedule.id, { from: performance.now() - milliseconds, to: performance.now() }),
      });
      expect(verdictsOf(verification)).toEqual({ same: '5a hold-1 hold-3 outage-1 outage-3' });
      for (const id of ['hold-1', 'hold-3', 'outage-3']) {
        expect(verification.played.find(({ schedule }) => schedule.id === id)?.schedule.faults).toMatchObject([
          { site: { change: { kind: id === 'hold-1' ? 'commit' : 'produce' } } },
        ]);
        const own = spans.get(id)!;
        const beside = [...spans].filter(([, { from, to }]) => from < own.to && to > own.from);
        expect(beside.map(([other]) => other)).toEqual([id]);
      }
    },
    timeout,
  );
});
