import { afterAll, expect, test } from 'vitest';
import { FAULT_KINDS } from '../../../src/common/model/fault.ts';
import type { FaultBound } from '../../../src/explore/search/bound.ts';
import { bundledText } from '../../support/bundled.ts';
import { explored } from '../../support/explore.ts';
import {
  copiedOnce,
  copySteps,
  inTransaction,
  kafkaWorld,
  produce,
  rightCopier,
} from '../../support/kafka-services.ts';
import { openServer } from '../../support/server.ts';
import { withSlowRows } from '../../support/slow.ts';

const server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
afterAll(() => server.close());

const { init, fetch, begin, send, sendOffsets, commit, commitOffset, save } = copySteps;
const bound: FaultBound = { faults: FAULT_KINDS, maxFaults: 1, crashes: 1 };
const two = [produce(1), produce(2)];
const writer = ['P: init-transactions', ...inTransaction(1, 'commit')];
/** The first branch of a lesson, up to but excluding its scripted crash. */
function withoutCrash(id: string): string {
  const text = bundledText(id);
  return text.slice(0, text.indexOf('        fault: crash-before'));
}

const source = { roles: 'source: outbox' };

withSlowRows(test, { except: ['a right copier', 'the lesson on a database, without its crash'] }).each([
  ['the lesson on a copier', bundledText('consume-transform-produce'), []],
  ['the lesson on a database, without its crash', withoutCrash('exactly-once-and-a-database'), ['one-row-per-event']],
  ['a right copier', kafkaWorld(copiedOnce, [...two, ...rightCopier]), []],
  [
    'one that begins before it fetches',
    kafkaWorld(copiedOnce, [...two, init, begin, fetch, send, sendOffsets, commit]),
    [],
  ],
  ['one whose transaction may time out', kafkaWorld(copiedOnce, [produce(1), ...rightCopier, 'advance: 2m']), []],
  [
    'two that fence each other',
    kafkaWorld(copiedOnce, [produce(1), ...rightCopier, ...rightCopier.map((step) => step.replace('C:', 'D:'))]),
    [],
  ],
  [
    'one that commits its offset after the transaction',
    kafkaWorld(copiedOnce, [produce(1), init, fetch, begin, send, commit, commitOffset]),
    ['once-per-fact'],
  ],
  [
    'one that writes a row',
    kafkaWorld('one-row-per-event', [produce(1), init, fetch, begin, save, send, sendOffsets, commit]),
    ['one-row-per-event'],
  ],
  [
    'a read_committed consumer',
    kafkaWorld('no-phantom-event, no-lost-event', [...writer, fetch, save, commitOffset]),
    [],
  ],
  [
    'a read_uncommitted consumer',
    kafkaWorld('no-phantom-event', [...writer, fetch, save, commitOffset], { isolation: 'read_uncommitted' }),
    ['no-phantom-event'],
  ],
  [
    'a writer of a row and a transaction',
    kafkaWorld('no-lost-event', ["P: INSERT INTO outbox VALUES ('e1')", ...writer], source),
    ['no-lost-event'],
  ],
  [
    'a relay that marks after the commit',
    kafkaWorld(
      'no-lost-event',
      [
        "C: INSERT INTO outbox VALUES ('e1')",
        'P: init-transactions',
        'P: begin-transaction',
        '{ P: SELECT event_id FROM outbox WHERE sent IS NULL, as: rows }',
        '{ P: { produce: { topic: out, value: { event_id: "${each.event_id}" } } }, each: rows }',
        'P: commit-transaction',
        '{ P: "UPDATE outbox SET sent = 1 WHERE event_id = ${each.event_id}", each: rows }',
      ],
      { roles: 'source: { table: outbox, pending: sent }' },
    ),
    [],
  ],
  [
    'a consumer of a compacted topic',
    kafkaWorld('no-lost-event', [...two, 'advance: 2m', produce(3), 'advance: 1m', fetch, save, commitOffset], {
      topic: 'config: { cleanup.policy: compact, segment.ms: 1m }',
    }),
    ['no-lost-event'],
  ],
] as const)(
  'explore checks %s',
  async (name, world, violated) => {
    const hasFaults = !['two that fence each other', 'a consumer of a compacted topic'].includes(name);
    const result = await explored(server, world, { bound: { ...bound, maxFaults: hasFaults ? 1 : 0 } });
    expect([...new Set(result.ends.flatMap((end) => end.violated))]).toEqual(violated);
    expect(result.counterexample?.violated ?? []).toEqual(violated);
    expect(result).toMatchObject({ complete: true, endless: 0 });
  },
  120_000,
);

test('explore lets a member poll for a rebalance, and so finds the record that it has kept', {
  tags: 'slow',
}, async () => {
  const source = bundledText('second-consumer-joins');
  const violations = async (branch: string) => {
    const { ends, complete } = await explored(server, source, { branch, bound });
    return [[...new Set(ends.flatMap(({ violated }) => violated))], complete];
  };
  // In some orders the script polls too few times to reach the record, which is not a design bug.
  expect(await violations('queue-kept')).toEqual([['one-row-per-event'], true]);
  expect(await violations('queue-dropped')).toEqual([[], true]);
});
