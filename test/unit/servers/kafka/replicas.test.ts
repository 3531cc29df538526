import { expect, test } from 'vitest';
import { seededRandom } from '../../../../src/common/base/random.ts';
import { cluster } from './transactional-client.ts';

test('an unclean election can restore records lost in an earlier election, with their leader epoch', () => {
  const { client, setNode, log, broker } = cluster({ 'unclean.leader.election.enable': true }, 2);
  const user = client();
  user.put('a=both');
  setNode(2, 'stopped');
  user.put('a=first');
  setNode(1, 'stopped');
  setNode(2, 'running');
  user.put('a=second');
  const underSecond = user.read();
  setNode(2, 'stopped');
  broker.takeEvents();
  setNode(1, 'running');
  expect([
    underSecond,
    user.read(),
    log.epochs.endOffsetFor(0, log),
    broker.takeEvents().map(({ kind }) => kind),
  ]).toEqual([
    ['a=both', 'a=second'],
    ['a=both', 'a=first'],
    { leaderEpoch: 0, endOffset: 2 },
    ['node-changed', 'log-truncated', 'batch-appended', 'replicas-changed'],
  ]);
});

test('a marker that the new leader lacks is written again', () => {
  const { client, setNode, log } = cluster({}, 2);
  const user = client();
  user.init();
  user.write('a=1');
  setNode(2, 'stalled');
  const waiting = [user.end(true), user.read(), user.write('a=2')];
  setNode(1, 'stopped');
  expect([waiting, user.read(), log.end, user.write('a=2')]).toEqual([
    [null, [], 'CONCURRENT_TRANSACTIONS'],
    ['a=1'],
    2,
    null,
  ]);
});

test('a topic that is created while a node is stopped starts without it', () => {
  const { broker, setNode } = cluster({}, 3);
  setNode(1, 'stopped');
  broker.createTopic('u', 2, {}, 0, 2);
  const summary = (partition: number) => {
    const { leader, replicas } = broker.replication('u', partition)!;
    return [leader, replicas.map(({ node, isInSync }) => `${node} ${isInSync}`)];
  };
  expect([summary(0), summary(1)]).toEqual([
    [2, ['1 false', '2 true']],
    [2, ['2 true', '1 false']],
  ]);
});

/**
 * Stalls and stops nodes under plain writes and two transactional producers, while the log is compacted. Each value is
 * written once. A transaction's writes count only if the high watermark has passed them, as with acks=all.
 */
function chaos(seed: number, isUnclean: boolean): string[] {
  const pick = seededRandom(seed);
  const compaction = {
    'cleanup.policy': 'compact',
    'segment.ms': 5000,
    'min.cleanable.dirty.ratio': 0,
    'delete.retention.ms': 0,
  } as const;
  const config = {
    ...(pick(2) === 0 && compaction),
    'min.insync.replicas': 1 + pick(3),
    'unclean.leader.election.enable': isUnclean,
  };
  const { client, setNode, advance, log, broker } = cluster(config, 3);
  const user = client();
  const producers = [client('p'), client('q')];
  const problems: string[] = [];
  const puts: { record: string; result: () => string | number }[] = [];
  const inTransactions = new Map<string, { transaction: number; offset: number; isSafe: boolean }>();
  const committed = new Set<number>();
  const observe = () => {
    for (const event of broker.takeEvents())
      if (event.kind === 'transaction-ended' && event.outcome === 'commit') committed.add(event.transaction);
      else if (event.kind === 'log-truncated')
        for (const transaction of inTransactions.values())
          if (!transaction.isSafe && transaction.offset >= event.to) transaction.offset = Infinity;
    for (const transaction of inTransactions.values()) transaction.isSafe ||= transaction.offset < log.highWatermark;
  };
  for (let step = 0; step < 80; step++) {
    const producer = producers[pick(2)]!;
    const record = `${'abc'[pick(3)]}=${step}`;
    const before = log.highWatermark;
    const moves = [
      () => setNode(1 + pick(3), (['running', 'running', 'stalled', 'stopped'] as const)[pick(4)]!),
      () => advance(pick(30_000)),
      () => puts.push({ record, result: user.put(record) }),
      () => producer.end(pick(3) > 0) && producer.init(),
      () => {
        if (producer.write(record) !== null) return;
        const { transaction, offset } = log.between(log.end - 1)[0]!;
        inTransactions.set(record, { transaction: transaction!.transaction, offset, isSafe: false });
      },
    ];
    moves[Math.min(pick(6), 4)]!();
    observe();
    if (!isUnclean && log.highWatermark < before) problems.push(`step ${step}: the high watermark went back`);
    if (log.lastStableOffset > log.highWatermark || log.highWatermark > log.end)
      problems.push(`step ${step}: disorder`);
  }
  for (const node of [1, 2, 3]) setNode(node, 'running');
  advance(200_000);
  observe();
  const seen = user.read();
  const isUndecided = (record: string) =>
    inTransactions.has(record) && !committed.has(inTransactions.get(record)!.transaction);
  // An unclean election can lose a marker for good.
  if (isUnclean) return problems;
  if (log.lastStableOffset < log.end) problems.push('a transaction hangs');
  problems.push(...seen.filter(isUndecided).map((record) => `${record} was aborted`));
  const promised = [
    ...puts.flatMap(({ record, result }) => (typeof result() === 'number' ? record : [])),
    ...[...inTransactions].flatMap(([record, { isSafe }]) => (isSafe && !isUndecided(record) ? record : [])),
  ];
  const replaces = (later: string, record: string) =>
    'segment.ms' in config && later[0] === record[0] && Number(later.slice(2)) > Number(record.slice(2));
  const lost = promised.filter(
    (record) => !seen.some((seenRecord) => seenRecord === record || replaces(seenRecord, record)),
  );
  return [...problems, ...lost.map((record) => `${record} is lost`)];
}

function problemsOf(seeds: number): string[] {
  return Array.from({ length: seeds }, (_, seed) =>
    chaos(seed, seed % 4 === 3).map((text) => `${seed}: ${text}`),
  ).flat();
}

test('clean elections and compaction lose nothing that was acknowledged, and show nothing aborted', () => {
  expect(problemsOf(40)).toEqual([]);
});

test('clean elections and compaction stay safe over many more runs', { tags: 'slow' }, () =>
  expect(problemsOf(1000)).toEqual([]),
);
