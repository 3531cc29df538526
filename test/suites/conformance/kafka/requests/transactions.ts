import { vi } from 'vitest';
import { textToBytes } from '../../../../../src/servers/kafka/protocol/record-text.ts';
import { rawClient } from '../../../../support/kafka/scripted-cluster.ts';
import { type Interview, strangeId } from './interview.ts';
import { create, ended, initialized, keyed, type Producer, produceOf, readLog, type Topic, writeOf } from './writer.ts';

/** The last versions of the older protocol. */
const older = { Produce: 11, EndTxn: 4 };
const timeout = { transactionTimeoutMs: 60_000 };

export async function transactions(broker: Interview): Promise<void> {
  await starting(broker);
  await version2(broker);
  await olderProtocol(broker);
  await reading(broker);
  await fencing(broker);
  await offsets(broker);
  await groupFencing(broker);
  await timingOut(broker);
}

function additionOf({ transactionalId, producerId, producerEpoch }: Producer, name: string, partitions = [0]) {
  return {
    v3AndBelowTransactionalId: transactionalId,
    v3AndBelowProducerId: producerId,
    v3AndBelowProducerEpoch: producerEpoch,
    v3AndBelowTopics: [{ name, partitions }],
  };
}

function offsetOf(producer: Producer, groupId: string, topic: Topic, committedOffset: number, fields: object = {}) {
  return {
    ...producer,
    groupId,
    topics: [{ ...topic, partitions: [{ partitionIndex: 0, committedOffset }] }],
    ...fields,
  };
}

async function starting(broker: Interview): Promise<void> {
  const first = await initialized(broker, 'first');
  await vi.waitUntil(async () => (await broker.send('FindCoordinator', { key: 'g' }, 3)).errorCode === 0, 30_000);
  await broker.askInAll('a transaction', 'FindCoordinator', { keyType: 1, key: 't', coordinatorKeys: ['t'] }, 1);
  await broker.askInAll('a new transactional id', 'InitProducerId', (v) => ({
    transactionalId: `new-${v}`,
    ...timeout,
  }));
  await broker.ask('an empty transactional id', 'InitProducerId', { transactionalId: '', ...timeout });
  for (const transactionTimeoutMs of [0, 900_000, 900_001])
    await broker.ask(`a timeout of ${transactionTimeoutMs}`, 'InitProducerId', {
      transactionalId: 'slow',
      transactionTimeoutMs,
    });
  const second = await broker.ask('a second session', 'InitProducerId', { transactionalId: 'first', ...timeout });
  await broker.note('InitProducerId, the second session keeps the id', second.producerId === first.producerId);
  await broker.askInAll('the fenced session', 'InitProducerId', { ...first, ...timeout }, 3);
  const own = { ...first, producerEpoch: 1, ...timeout };
  await broker.ask('the own next epoch', 'InitProducerId', own);
  await broker.ask('the own next epoch again', 'InitProducerId', own);
  await broker.ask('a wrong producer id', 'InitProducerId', { ...own, producerId: 99_999, producerEpoch: 2 });
  await broker.ask('a forgotten transactional id', 'InitProducerId', { ...own, transactionalId: 'forgotten' });
}

async function version2(broker: Interview): Promise<void> {
  const topic = await create(broker, 'newer');
  const first = await initialized(broker, 'newer');
  const end = (what: string, producer: Producer, committed: boolean) => ended(broker, producer, committed, what);
  const write = (what: string, producer: Producer, sequence: number) =>
    broker.ask(what, 'Produce', writeOf(producer, topic, sequence, 'k=v'));
  await end('a commit before any write', first, true);
  await end('an unknown transactional id', { ...first, transactionalId: 'none' }, true);
  await end('an empty transactional id', { ...first, transactionalId: '' }, true);
  await end('a wrong producer id', { ...first, producerId: 99_999 }, true);
  await write('in a transaction, with a wrong producer id', { ...first, producerId: 99_999 }, 0);
  await write('in a transaction, from a future epoch', { ...first, producerEpoch: 7 }, 0);
  await broker.ask('in a transaction, without its id', 'Produce', {
    ...writeOf(first, topic, 0, 'k=v'),
    transactionalId: null,
  });
  await write('the first of a transaction', first, 0);
  await write('the first of a transaction again', first, 0);
  const { transactionalId: _, ...identity } = first;
  await broker.ask(
    'outside the open transaction',
    'Produce',
    produceOf(topic, { ...keyed('k=v'), ...identity, baseSequence: 1 }),
  );
  const second = await end('a commit', first, true);
  await end('the commit again', first, true);
  await end('an abort after the commit', first, false);
  await end('a commit of nothing', second, true);
  await write('late, after its commit', first, 1);
  await write('the next transaction, not from 0', second, 1);
  await write('the next transaction', second, 0);
  await end('the old commit during the next transaction', first, true);
  const third = await end('an abort', second, false);
  await end('the abort again', second, false);
  await end('a commit after the abort', second, true);
  const fourth = await end('an abort of nothing', third, false);
  await broker.ask(
    'to a new partition, not from 0',
    'Produce',
    writeOf(fourth, await create(broker, 'unseen'), 3, 'k=v'),
  );
  await end('a commit after a refused write', fourth, true);
  await broker.note('the log in version 2', await readLog(broker, topic, 1));
}

async function olderProtocol(broker: Interview): Promise<void> {
  const topic = await create(broker, 'older');
  const producer = await initialized(broker, 'older');
  const end = (what: string, committed: boolean) =>
    broker.ask(`older, ${what}`, 'EndTxn', { ...producer, committed }, older.EndTxn);
  const write = (what: string, sequence: number, version = older.Produce) =>
    broker.ask(`older, ${what}`, 'Produce', writeOf(producer, topic, sequence, 'k=v'), version);
  await end('an abort of nothing', false);
  await write('not announced', 0);
  await write('not announced, v10', 0, 10);
  await broker.ask('an unknown partition', 'AddPartitionsToTxn', additionOf(producer, topic.name, [0, 1]));
  await broker.ask(
    'a wrong producer id',
    'AddPartitionsToTxn',
    additionOf({ ...producer, producerId: 99_999 }, topic.name),
  );
  await broker.askInAll('a partition', 'AddPartitionsToTxn', additionOf(producer, topic.name));
  await write('announced', 0);
  await end('a commit', true);
  await end('the commit again', true);
  await end('an abort after the commit', false);
  await write('late, after its commit', 1);
  await write('a retry after its commit', 0);
  await broker.send('AddPartitionsToTxn', additionOf(producer, topic.name));
  await write('ahead of a batch that was turned away', 1);
  await end('a commit without records', true);
  await broker.send('AddPartitionsToTxn', additionOf(producer, topic.name));
  await write('the next transaction goes on counting', 1);
  await end('an abort', false);
  await broker.note('the log in the older protocol', await readLog(broker, topic, 1));
}

async function reading(broker: Interview): Promise<void> {
  const topic = await create(broker, 'mixed');
  const one = await initialized(broker, 'one');
  const other = await initialized(broker, 'other');
  const look = async (what: string) => {
    for (const isolationLevel of [0, 1]) {
      await broker.note(`${what}, isolation ${isolationLevel}`, await readLog(broker, topic, isolationLevel));
      for (const timestamp of [-1, 5000]) {
        const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, timestamp }] }];
        await broker.ask(`${timestamp}, ${what}, isolation ${isolationLevel}`, 'ListOffsets', {
          replicaId: -1,
          isolationLevel,
          topics,
        });
      }
    }
  };
  await broker.send('Produce', produceOf(topic, keyed('plain=1', 1000)));
  await broker.send('Produce', writeOf(one, topic, 0, 'one=1 one=2'));
  await broker.send('Produce', writeOf(other, topic, 0, 'other=1'));
  await broker.send('Produce', produceOf(topic, keyed('plain=2')));
  await look('two open transactions');
  await broker.note('above the last stable offset', await readLog(broker, topic, 1, 4));
  await ended(broker, other, true);
  await look('the later one committed');
  const partitions = [{ partition: 0, fetchOffset: 1, partitionMaxBytes: 1 }];
  const fetch = { isolationLevel: 1, maxWaitMs: 5000, minBytes: 1, topics: [{ topicId: topic.topicId, partitions }] };
  const waiting = (await rawClient(broker.address)).ask('Fetch', fetch);
  await ended(broker, one, false);
  await broker.note('Fetch, waiting for the end of a transaction', await waiting);
  await look('the earlier one aborted');
  await broker.note('from inside an aborted transaction', await readLog(broker, topic, 1, 3));
  await broker.note('after an abort marker', await readLog(broker, topic, 1, 7));
  await broker.send('Produce', writeOf({ ...one, producerEpoch: 1 }, topic, 0, 'one=3 one=4'));
  await broker.ask('inside an open transaction', 'DeleteRecords', {
    topics: [{ name: topic.name, partitions: [{ offset: 8 }] }],
  });
  await broker.note('an open transaction below the log start', await readLog(broker, topic, 1, 8));
}

async function fencing(broker: Interview): Promise<void> {
  const topic = await create(broker, 'fenced');
  const other = await create(broker, 'aside');
  const zombie = await initialized(broker, 'zombie');
  await broker.send('Produce', writeOf(zombie, topic, 0, 'zombie=1'));
  await broker.ask('during a transaction', 'InitProducerId', { transactionalId: 'zombie', ...timeout });
  await broker.ask('after the abort', 'InitProducerId', { transactionalId: 'zombie', ...timeout });
  await broker.askInAll('fenced', 'Produce', writeOf(zombie, topic, 1, 'zombie=2'));
  await broker.askInAll('fenced, to another partition', 'Produce', writeOf(zombie, other, 0, 'zombie=2'));
  await broker.askInAll('fenced', 'AddPartitionsToTxn', additionOf(zombie, topic.name));
  await broker.askInAll('fenced', 'AddOffsetsToTxn', { ...zombie, groupId: 'fenced' });
  await broker.askInAll('fenced', 'TxnOffsetCommit', offsetOf(zombie, 'fenced', topic, 1));
  await broker.askInAll('fenced', 'EndTxn', { ...zombie, committed: true });
  await ended(broker, zombie, false, 'fenced, an abort');
  await broker.note('the log after fencing', await readLog(broker, topic, 1));
}

async function offsets(broker: Interview): Promise<void> {
  const topic = await create(broker, 'copied');
  const groupId = 'copier';
  let producer = await initialized(broker, 'copier');
  const fetchOf = (requireStable: boolean) => {
    const topics = [{ ...topic, partitionIndexes: [0] }];
    return { requireStable, groupId, topics, groups: [{ groupId, topics }] };
  };
  const commit = (committedOffset: number) =>
    broker.send('OffsetCommit', { groupId, topics: [{ ...topic, partitions: [{ committedOffset }] }] });
  for (const version of [3, 4])
    await broker.ask(`not announced, v${version}`, 'TxnOffsetCommit', offsetOf(producer, groupId, topic, 1), version);
  await broker.askInAll('a group', 'AddOffsetsToTxn', { ...producer, groupId });
  await broker.askInAll('an offset', 'TxnOffsetCommit', offsetOf(producer, groupId, topic, 1));
  await broker.askInAll(
    'unknown topic',
    'TxnOffsetCommit',
    offsetOf(producer, groupId, { name: 'none', topicId: strangeId }, 1),
  );
  const long = [{ ...topic, partitions: [{ committedOffset: 1, committedMetadata: 'x'.repeat(4097) }] }];
  await broker.ask('long metadata', 'TxnOffsetCommit', { ...producer, groupId, topics: long });
  await broker.ask('pending', 'OffsetFetch', fetchOf(false));
  await broker.askInAll('pending, stable only', 'OffsetFetch', fetchOf(true), 7);
  const all = { requireStable: true, groups: [{ groupId, topics: null }] };
  await broker.ask('all, the first is pending', 'OffsetFetch', all);
  producer = await ended(broker, producer, true);
  await broker.ask('after the commit', 'OffsetFetch', fetchOf(true));
  await broker.send('TxnOffsetCommit', offsetOf(producer, groupId, topic, 2));
  await broker.ask('all, the next is pending', 'OffsetFetch', all);
  producer = await ended(broker, producer, false);
  await broker.ask('after the abort', 'OffsetFetch', fetchOf(true));
  await broker.send('TxnOffsetCommit', offsetOf(producer, groupId, topic, 3));
  await commit(4);
  producer = await ended(broker, producer, true);
  await broker.ask('a plain commit came during the transaction', 'OffsetFetch', fetchOf(true));
  const rival = await initialized(broker, 'rival');
  await broker.send('TxnOffsetCommit', offsetOf(producer, groupId, topic, 5));
  await broker.send('TxnOffsetCommit', offsetOf(rival, groupId, topic, 6));
  await ended(broker, rival, true);
  await broker.ask('one of two transactions is open', 'OffsetFetch', fetchOf(true));
  await ended(broker, producer, true);
  await broker.ask('the earlier offset was committed last', 'OffsetFetch', fetchOf(true));
}

async function groupFencing(broker: Interview): Promise<void> {
  const topic = await create(broker, 'shared');
  const producer = await initialized(broker, 'member');
  const groupId = 'members';
  const protocols = [{ name: 'turns', metadata: textToBytes('offer') }];
  const join = { groupId, groupInstanceId: 'one', sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000 };
  const { memberId, generationId } = await broker.send('JoinGroup', { ...join, protocolType: 'work', protocols });
  const member = { memberId, generationIdOrMemberEpoch: generationId };
  const senders = {
    'a member, before SyncGroup': member,
    'no member': {},
    'an old generation': { ...member, generationIdOrMemberEpoch: 0 },
    'an unknown member': { ...member, memberId: 'stranger' },
    'a replaced static member': { ...member, memberId: 'stranger', groupInstanceId: 'one' },
    'an unknown group': { ...member, groupId: 'none' },
  };
  await broker.send('AddOffsetsToTxn', { ...producer, groupId });
  await broker.send('AddOffsetsToTxn', { ...producer, groupId: 'none' });
  for (const [what, fields] of Object.entries(senders))
    await broker.askInAll(what, 'TxnOffsetCommit', offsetOf(producer, groupId, topic, 1, fields), 3);
}

async function timingOut(broker: Interview): Promise<void> {
  const topic = await create(broker, 'abandoned');
  const newer = await initialized(broker, 'late', 50);
  const old = await initialized(broker, 'late-older', 50);
  const endsAt = (offset: number) =>
    vi.waitUntil(async () => (await readLog(broker, topic, 1)).stable === offset, { timeout: 30_000, interval: 10 });
  await broker.send('Produce', writeOf(newer, topic, 0, 'late=1'));
  await endsAt(2);
  await broker.ask('after the timeout', 'Produce', writeOf(newer, topic, 1, 'late=2'));
  await ended(broker, newer, true, 'a commit after the timeout');
  await ended(broker, newer, false, 'an abort after the timeout');
  await broker.send('AddPartitionsToTxn', additionOf(old, topic.name));
  await endsAt(3);
  await broker.ask('older, an abort after the timeout', 'EndTxn', { ...old, committed: false }, older.EndTxn);
  await broker.ask('the own next epoch after the timeout', 'InitProducerId', { ...old, ...timeout });
  await broker.note('the log after timeouts', await readLog(broker, topic, 1));
}
