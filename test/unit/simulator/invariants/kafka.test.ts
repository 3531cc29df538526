import { afterAll, describe, expect, test } from 'vitest';
import {
  copiedOnce,
  copySteps,
  inTransaction,
  kafkaWorld,
  produce,
  rightCopier,
} from '../../../support/kafka-services.ts';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

type Options = Parameters<typeof kafkaWorld>[2];
/** The verdict of each invariant: `holds`, or the codes of its evidence or of its reason. */
type Row = [name: string, invariants: string, steps: string[], verdicts: string[], options?: Options];

async function check(...[, invariants, steps, verdicts, options]: Row): Promise<void> {
  const run = await play(server, kafkaWorld(invariants, steps, options));
  expect(run.trace.filter(({ kind }) => kind === 'step-skipped' || kind === 'fault-unfired')).toEqual([]);
  const codes = run.invariants.map(
    ({ verdict, evidence, reason }) => evidence.map(({ code }) => code).join() || reason?.code || verdict,
  );
  expect(codes).toEqual(verdicts);
}

const { init, fetch, begin, send, sendOffsets, commit, commitOffset, save } = copySteps;
const handle = [fetch, `{ ${save.replace('C: ', 'C: "')}", concludes: applied }`, commitOffset];
const initP = 'P: init-transactions';
const dirty = { isolation: 'read_uncommitted' } as const;
const consumed = 'no-lost-event, no-phantom-event, contiguous-checkpoint, drained';
const allHold = ['holds', 'holds', 'holds', 'holds'];
const history = (keys = '') => ({ processes: `h: { program: history, group: g, database: history, ${keys} }` });
const twoInSync = 'replicas: 2, config: { min.insync.replicas: 2 }';
const ofHistory = 'one-row-per-event, no-lost-event, contiguous-checkpoint, drained';

describe('a consumer of transactions', () => {
  test.each<Row>([
    [
      'need not handle aborted records and markers',
      consumed,
      [initP, ...inTransaction(1, 'abort'), ...inTransaction(2, 'commit'), ...handle, ...inTransaction(3, 'abort')],
      allHold,
    ],
    [
      'must handle a record before a marker that it has passed',
      consumed,
      [initP, ...inTransaction(1, 'commit'), fetch, 'C: fetch', 'C: { commit-offset: 2 }'],
      ['lost-behind-offset', 'holds', 'offset-over-unresolved', 'holds'],
    ],
    [
      'has work left behind an open transaction',
      'no-lost-event, drained',
      [initP, ...inTransaction(1), produce(2), 'C: fetch'],
      ['holds', 'unfinished,record-unresolved'],
    ],
    [
      'makes phantoms of an aborted record',
      'no-lost-event, no-phantom-event',
      [
        initP,
        ...inTransaction(1),
        ...handle,
        'C: { effect: { name: mail, event: e1 } }',
        init,
        begin,
        'C: { produce: { topic: out, value: { event_id: e1 } } }',
        commit,
        'P: abort-transaction',
      ],
      ['not-exercised', 'row-of-aborted,call-of-aborted,record-of-aborted'],
      dirty,
    ],
    [
      'makes one if the producer has crashed',
      'no-phantom-event',
      [initP, ...inTransaction(1), ...handle, 'crash: P'],
      ['row-of-aborted'],
      dirty,
    ],
    [
      'also if the producer has restarted since',
      'no-phantom-event',
      [initP, ...inTransaction(1), ...handle, 'crash: P', 'restart: P'],
      ['row-of-aborted'],
      dirty,
    ],
    [
      'also if the partition cannot take the abort marker yet',
      'no-phantom-event',
      [initP, ...inTransaction(1), ...handle, 'broker: { stop: 2 }', 'P: abort-transaction'],
      ['row-of-aborted'],
      { ...dirty, topic: twoInSync },
    ],
    [
      'makes none while the transaction may commit',
      'no-phantom-event',
      [initP, ...inTransaction(1), ...handle],
      ['holds'],
      dirty,
    ],
    [
      'makes none if the event is committed later',
      'no-phantom-event',
      [initP, ...inTransaction(1, 'abort'), ...handle, ...inTransaction(1, 'commit')],
      ['holds'],
      dirty,
    ],
    [
      'counts no aborted event',
      '{ counter-matches-events: { counter: db.latest.n, topic: in, add: n } }, { once-per-fact: { table: db.latest, fact: n, topic: in } }',
      [
        initP,
        ...inTransaction(1, 'abort'),
        ...inTransaction(2, 'commit'),
        fetch,
        "C: INSERT INTO latest VALUES ('k', ${r.value.n})",
        commitOffset,
      ],
      ['holds', 'holds'],
    ],
    [
      'is caught with an aborted event in its data',
      '{ counter-matches-events: { counter: db.latest.n, topic: in, add: n } }, { once-per-fact: { table: db.latest, fact: n, topic: in } }',
      [
        initP,
        ...inTransaction(1, 'abort'),
        produce(2),
        "C: INSERT INTO latest VALUES ('a', 1), ('b', 2)",
        'C: { commit-offset: 3 }',
      ],
      ['counter-differs', 'fact-of-aborted'],
    ],
    [
      'is served by the built-in program',
      ofHistory,
      [initP, ...inTransaction(1, 'commit'), ...inTransaction(2, 'abort'), ...inTransaction(3, 'commit')],
      allHold,
      history('consumer: { isolation.level: read_committed }'),
    ],
  ])('%s', check);
});

describe('a transactional producer', () => {
  const source = { roles: 'source: { table: outbox, pending: sent }' };
  const row = (number: number, sent = '1') => `P: INSERT INTO outbox VALUES ('e${number}', ${sent})`;
  const both = 'no-lost-event, no-phantom-event';
  test.each<Row>([
    ['publishes by its commit', both, [initP, row(1), ...inTransaction(1, 'commit')], ['holds', 'holds'], source],
    [
      'loses a marked row by an abort',
      both,
      [initP, row(1), ...inTransaction(1, 'abort')],
      ['lost-in-transaction', 'holds'],
      source,
    ],
    ['or by a crash', both, [initP, row(1), ...inTransaction(1), 'crash: P'], ['lost-in-transaction', 'holds'], source],
    [
      'has published before the partition takes the commit marker',
      '{ once-per-fact: { output: in, fact: n } }',
      [initP, produce(1), ...inTransaction(1), 'broker: { stop: 2 }', 'P: commit-transaction'],
      ['records-of-one-fact'],
      { topic: twoInSync },
    ],
    ['loses no pending row', both, [initP, row(1, 'NULL'), ...inTransaction(1, 'abort')], ['holds', 'holds'], source],
    [
      'needs a row only for a committed record',
      'no-phantom-event',
      [initP, ...inTransaction(1, 'abort'), ...inTransaction(2, 'commit')],
      ['event-without-fact'],
      source,
    ],
    [
      'breaks the order by a late second try',
      'key-order',
      [initP, ...inTransaction(1, 'abort'), produce(2), ...inTransaction(1, 'commit')],
      ['later-before-earlier'],
    ],
    [
      'keeps it by a late commit',
      'key-order',
      [initP, ...inTransaction(1), produce(2), 'P: commit-transaction'],
      ['holds'],
    ],
    [
      'keeps it by aborting an early record',
      'key-order',
      [initP, row(1), row(2), ...inTransaction(2, 'abort'), produce(1), produce(2)],
      ['holds'],
      source,
    ],
  ])('%s', check);
});

describe('a copier', () => {
  const judged = `contiguous-checkpoint, ${copiedOnce}`;
  const plain = { database: '' };
  const copy = rightCopier.slice(1);
  const aborted = [produce(1), produce(2), init, fetch, begin, send, 'C: abort-transaction'];
  const seekBack = 'C: { seek: { offset: 0 } }';
  const crash = ['crash: C', 'restart: C'];
  test.each<Row>([
    [
      'copies once across a crash',
      judged,
      [produce(1), ...rightCopier.slice(0, -1), ...crash, ...rightCopier],
      ['holds', 'holds'],
      plain,
    ],
    [
      'is not judged before its commit',
      judged,
      [produce(1), ...rightCopier.slice(0, -1)],
      ['not-exercised', 'waits-for-offset'],
      plain,
    ],
    [
      'copies twice if the offset is outside the transaction',
      copiedOnce,
      [produce(1), init, fetch, begin, send, commit, ...crash, init, fetch, begin, send, commit, commitOffset],
      ['records-of-one-fact'],
    ],
    [
      'loses the input of an aborted transaction unless it reads it again',
      judged,
      [...aborted, ...copy],
      ['offset-over-unresolved', 'fact-without-record'],
      plain,
    ],
    ['may seek back after an abort', judged, [...aborted, seekBack, ...copy, ...copy], ['holds', 'holds'], plain],
    ['even after another fetch', judged, [...aborted, fetch, seekBack, ...copy, ...copy], ['holds', 'holds'], plain],
    ['or send again from its memory', judged, [...aborted, ...copy.slice(1), ...copy], ['holds', 'holds'], plain],
    [
      'must not send the offset of a record that it has not read',
      judged,
      [produce(1), produce(2), init, fetch, begin, send, 'C: { send-offsets: 2 }', commit],
      ['offset-over-unresolved', 'fact-without-record'],
      plain,
    ],
    [
      'loses nothing by an offset that was aborted',
      'no-lost-event',
      [produce(1), init, fetch, begin, sendOffsets, 'C: abort-transaction'],
      ['holds'],
    ],
    [
      'loses a row by an offset that was committed',
      'no-lost-event',
      [produce(1), init, fetch, begin, sendOffsets, commit],
      ['lost-behind-offset'],
    ],
  ])('%s', check);
});

describe('compaction', () => {
  const topic = 'config: { cleanup.policy: compact, segment.ms: 1m }';
  const compact = [produce(1), produce(2), 'advance: 2m', produce(3), 'advance: 1m'];
  const upsert = "C: INSERT INTO latest VALUES ('k', ${r.value.n}) ON CONFLICT (k) DO UPDATE SET n = excluded.n";
  const state = '{ copy-matches-source: { copy: db.latest, topic: in, key: { k: ticket_id } } }';
  test.each<Row>([
    [
      'loses an unread event, and leaves no work',
      ofHistory,
      compact,
      ['holds', 'lost-by-compaction', 'holds', 'holds'],
      { topic, ...history() },
    ],
    [
      'loses no event that was read',
      ofHistory,
      [produce(1), 'run: h', ...compact.slice(1)],
      allHold,
      { topic, ...history() },
    ],
    [
      'does not block a consumer that seeks back to a removed record',
      'contiguous-checkpoint',
      [produce(1), '{ run: h, fault: { begin: { error: "53300" } } }', ...compact.slice(1), 'run: h'],
      ['holds'],
      { topic, ...history('on-unknown: seek-back') },
    ],
    ['loses no state', state, [...compact, fetch, upsert, fetch, upsert, commitOffset], ['holds'], { topic }],
    ['excuses no stale state', state, [...compact, fetch, upsert, fetch, commitOffset], ['copy-differs'], { topic }],
  ])('%s', check);
});

describe('an unclean election', () => {
  const topic = 'replicas: 2, config: { unclean.leader.election.enable: true }';
  const elect = ['broker: { stop: 1 }', 'broker: { start: 2 }'];
  const alone = ['broker: { stop: 2 }', produce(1)];
  test.each<Row>([
    [
      'loses an acknowledged record',
      'no-lost-event',
      [...alone, ...elect, 'C: fetch'],
      ['lost-in-election'],
      { topic },
    ],
    [
      'also one that a commit took from the queue',
      'no-lost-event',
      [
        'broker: { stop: 2 }',
        initP,
        'P: begin-transaction',
        '{ P: { enqueue: e1 }, as: q }',
        'P: commit-transaction',
        ...elect,
      ],
      ['lost-in-election'],
      { topic },
    ],
    [
      'loses no aborted record whose reply comes in the next transaction',
      'no-lost-event',
      [
        initP,
        'P: begin-transaction',
        '{ P: { produce: e1 }, fault: { late-reply: 1s } }',
        'P: abort-transaction',
        ...inTransaction(2),
        'advance: 1s',
        'P: commit-transaction',
      ],
      ['holds'],
      { topic },
    ],
    ['also without a reader', 'no-lost-event', [...alone, ...elect], ['lost-in-election'], { topic }],
    ['loses no event that was handled', 'no-lost-event', [...alone, ...handle, ...elect], ['holds'], { topic }],
    ['loses no event that was sent again', 'no-lost-event', [...alone, ...elect, produce(1)], ['holds'], { topic }],
    [
      'loses no record without an acknowledgement',
      'no-lost-event',
      [
        produce(2),
        'broker: { stop: 2 }',
        `{ ${produce(1)}, fault: { kind: lost-reply, retries: fail } }`,
        ...elect,
        'C: fetch',
      ],
      ['holds'],
      { topic },
    ],
  ])('%s', check);
});

describe('a group with several topics', () => {
  const group = 'topics: [in, retry]';
  const retry =
    'publisher: { produce: { topic: retry, key: k, value: { event_id: e1, ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z" } } }';
  const checkpoint = 'contiguous-checkpoint';
  const unresolved = 'offset-over-unresolved';
  const pass = (topic: string) => `C: { commit-offset: { topic: ${topic}, partition: 0, offset: 1 } }`;
  test.each<Row>([
    [
      'has work left in the second',
      'no-lost-event, drained',
      [produce(1), retry, pass('in')],
      ['holds', 'record-unresolved'],
      { group },
    ],
    [
      'loses an event that it passes in both',
      'no-lost-event',
      [produce(1), retry, pass('in'), pass('retry')],
      ['lost-behind-offset'],
      { group },
    ],
    ['resolves a record by its copy in the second', checkpoint, [produce(1), retry, pass('in')], ['holds'], { group }],
    ['but not before it is stored', checkpoint, [produce(1), pass('in'), retry], [unresolved], { group }],
    ['nor the copy by the record', checkpoint, [produce(1), retry, pass('retry')], [unresolved], { group }],
    ['nor by a duplicate in the first', checkpoint, [produce(1), produce(1), pass('in')], [unresolved], { group }],
    [
      'nor by an aborted copy',
      checkpoint,
      [produce(1), initP, 'P: begin-transaction', retry.replace('publisher', 'P'), 'P: abort-transaction', pass('in')],
      [unresolved],
      { group },
    ],
    ['is served by the built-in program', ofHistory, [produce(1), retry, produce(2)], allHold, { group, ...history() }],
  ])('%s', check);
});
