// Covers behavior that recordings cannot show. The broker's replies are compared with Kafka's in
// test/suites/conformance/kafka/requests.test.ts.

import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ConnectionLost } from '../../../../../../src/servers/wire/kafka/cluster.ts';
import { decodeBatches, encodeBatches } from '../../../../../../src/servers/wire/kafka/codec/batches.ts';
import { errorName } from '../../../../../../src/servers/wire/kafka/codec/error-codes.ts';
import { gzipped } from '../../../../../support/kafka/edited-batches.ts';
import { batch } from '../../../../../support/kafka/wire-client.ts';
import { attached } from './attached.ts';

const fresh = (...values: string[]) => batch(values, undefined, Date.now());
const full = { reason: 'limit', limit: 'storedBytes' };

describe('the events', () => {
  it('are reported before the reply, with the sender', async () => {
    const { client, events } = attached();
    const twice = batch(['a'], { producerId: 1, producerEpoch: 0, baseSequence: 0 }, Date.now());
    await client.ask('CreateTopics', 7, { topics: [{ name: 'u', numPartitions: 3, replicationFactor: 3 }] });
    expect([await client.produce('u', twice), await client.produce('u', twice)]).toEqual([[0], [0]]);
    await client.ask('DeleteTopics', 5, { topicNames: ['u'] });
    const common = { clientId: 'app', topic: 'u', at: expect.any(Number) };
    expect(events.map((event) => event.kind === 'broker' && event.event)).toEqual([
      { kind: 'topic-created', ...common, partitions: 3 },
      { kind: 'batch-appended', ...common, partition: 0, batch: { ...twice, encoded: expect.anything() } },
      { kind: 'batch-repeated', ...common, partition: 0, baseOffset: 0 },
      { kind: 'topic-deleted', ...common },
    ]);
  });

  it('name a setting only if Kafka might accept it', async () => {
    const { client, told } = attached();
    const topic = (name: string, ...pairs: string[][]) => ({
      name,
      numPartitions: 1,
      replicationFactor: 1,
      configs: pairs.map(([setting, value]) => ({ name: setting, value })),
    });
    const compact = ['cleanup.policy', 'compact'];
    const topics = [topic('a', compact), topic('b', ['remote.storage.enable', 'true']), topic('c', ['x', '1'])];
    const reply = await client.ask('CreateTopics', 7, { topics });
    expect(reply.topics.map(({ errorCode }) => errorName(errorCode))).toEqual([
      null,
      'INVALID_CONFIG',
      'INVALID_CONFIG',
    ]);
    expect(told()).toEqual([
      'topic-created',
      { reason: 'topic-setting', topic: 'b', setting: 'remote.storage.enable' },
    ]);
  });
});

describe('on first use, a topic', () => {
  it.each([
    [{ 'num.partitions': 3 }, 3],
    [{ 'auto.create.topics.enable': false }, 0],
  ])('follows the setting %o', async (settings, partitions) => {
    const { client, broker } = attached({}, settings);
    await client.ask('Metadata', 9, { topics: [{ name: 'new' }] });
    expect(broker.partitions('new').length).toBe(partitions);
  });
});

describe('in real time', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  async function isPending(promise: Promise<unknown>): Promise<boolean> {
    const pending = Symbol();
    await vi.advanceTimersByTimeAsync(0);
    return (await Promise.race([promise, pending])) === pending;
  }

  it('a fetch waits for its maximum wait time', async () => {
    const fetched = attached().client.fetch(0, 500);
    await vi.advanceTimersByTimeAsync(499);
    expect(await isPending(fetched)).toBe(true);
    await vi.advanceTimersByTimeAsync(1);
    expect(await isPending(fetched)).toBe(false);
  });

  it('a fetch ends when its topic is deleted', async () => {
    const { client, connect } = attached();
    const fetched = connect().fetch(0, 500);
    await client.ask('DeleteTopics', 5, { topicNames: ['t'] });
    expect(errorName((await fetched)?.errorCode ?? 0)).toBe('UNKNOWN_TOPIC_ID');
  });

  it('the fetch of a closed connection is dropped, and no other', async () => {
    const { client, connect, broker } = attached();
    void client.fetch(0, 500);
    void connect().fetch(0, 900);
    client.close();
    expect([broker.nextInstant(), broker.partition('t', 0).watchers.size]).toEqual([Date.now() + 900, 1]);
    await expect(client.fetch(0, 0)).rejects.toThrow(ConnectionLost);
  });

  it('a silent member is removed without any request', async () => {
    const { client, cluster, told } = attached();
    const { memberId } = await client.join('g');
    await client.ask('SyncGroup', 3, { groupId: 'g', memberId, generationId: 1 });
    told();
    await vi.advanceTimersByTimeAsync(9_999);
    expect([told(), cluster.members()]).toEqual([[], [{ group: 'g', memberId, clientId: 'app' }]]);
    await vi.advanceTimersByTimeAsync(1);
    expect([told(), cluster.members()]).toEqual([['member-removed', 'group-changed', 'group-changed'], []]);
  });

  it('a member can be expired at once, even while it waits for its assignment', async () => {
    const { client, connect, cluster } = attached();
    const leader = await client.join('g');
    const second = connect('second');
    const joining = second.join('g');
    await client.join('g', leader.memberId);
    const { memberId, generationId } = await joining;
    const synced = second.ask('SyncGroup', 3, { groupId: 'g', memberId, generationId });
    await cluster.expire({ group: 'g', memberId, clientId: 'second' });
    expect(errorName((await synced).errorCode)).toBe('UNKNOWN_MEMBER_ID');
    expect(cluster.members().map(({ clientId }) => clientId)).toEqual(['app']);
  });

  it('old records expire only at the next retention check, however long the broker was idle, and records without a timestamp are kept', async () => {
    const { client, broker } = attached();
    await vi.advanceTimersByTimeAsync(400_000);
    await client.produce('t', batch(['old'], undefined, 0), batch(['timeless'], undefined, -1));
    const starts = () => broker.partitions('t').map(({ start }) => start);
    await vi.advanceTimersByTimeAsync(199_999);
    expect(starts()).toEqual([0, 0]);
    await vi.advanceTimersByTimeAsync(1);
    expect(starts()).toEqual([1, 0]);
  });

  it("uses one timer, even for a deadline beyond Node's timer limit, and none after close", async () => {
    const { client, cluster, broker } = attached();
    broker.createTopic('long', 1, { 'retention.ms': 2 ** 40 });
    await client.produce('long', fresh('a'));
    await vi.advanceTimersByTimeAsync(10);
    const ticks = vi.spyOn(broker, 'tick');
    await vi.advanceTimersByTimeAsync(50_000);
    expect([vi.getTimerCount(), ticks.mock.calls.length]).toEqual([1, 0]);
    await cluster.close();
    await cluster.expire({ group: 'g', memberId: 'm', clientId: 'app' });
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe('a batch', () => {
  it('is served in the bytes that were sent, and the log can still read its records', async () => {
    const { client, broker } = attached();
    const sent = fresh('a', 'b');
    await client.produce('t', gzipped(sent));
    expect(Buffer.from((await client.fetch(0, 0))?.records ?? [])).toEqual(gzipped(sent));
    expect(broker.partition('t', 0).batches()[0]?.records).toEqual(sent.records);
  });

  it('of a scenario is served too, with the epoch of its leader', async () => {
    const { client, broker } = attached();
    broker.failOver('t', Date.now());
    const loaded = fresh('a');
    broker.loadBatch('t', 0, loaded, Date.now());
    const bytes = new Uint8Array((await client.fetch(0, 0))?.records ?? []);
    expect([await decodeBatches(bytes, 1000), Buffer.from(bytes).readInt32BE(12)]).toEqual([[loaded], 1]);
  });

  it('that is corrupt fails without affecting other batches', async () => {
    const { client, told } = attached();
    const broken = Buffer.from(encodeBatches([fresh('a')])).fill(0, 17, 21);
    expect(await client.produce('t', broken, fresh('b'))).toEqual(['CORRUPT_MESSAGE', 0]);
    expect(told()).toEqual([{ reason: 'broken-batch', detail: 'the CRC of a batch is wrong' }, 'batch-appended']);
  });

  it('counts against the unpacked size of its whole request', async () => {
    const { client, told } = attached({ unpackedBytes: 10_000 });
    const packed = gzipped(fresh('x'.repeat(6000)));
    expect(await client.produce('t', packed, packed)).toEqual([0, 'MESSAGE_TOO_LARGE']);
    expect(told()).toEqual([{ reason: 'limit', limit: 'unpackedBytes' }, 'batch-appended']);
  });
});

describe('a full broker', () => {
  it('rejects records and topics, serves its consumers, and has room again after a deletion', async () => {
    const { client, told } = attached({ storedBytes: 200_000 });
    const numbered = (baseSequence: number) =>
      batch(['x'.repeat(60_000)], { producerId: 1, producerEpoch: 0, baseSequence }, Date.now());
    const send = async (sequence: number) => (await client.produce('t', numbered(sequence)))[0];
    expect([await send(0), await send(1), await send(2)]).toEqual([0, 1, 'POLICY_VIOLATION']);
    expect(told()).toEqual(['batch-appended', 'batch-appended', full]);
    const created = await client.ask('CreateTopics', 7, {
      topics: [{ name: 'u', numPartitions: 50, replicationFactor: 1 }],
    });
    expect([errorName(created.topics[0]?.errorCode ?? 0), await send(1), told()]).toEqual([
      'POLICY_VIOLATION',
      1,
      [full, 'batch-repeated'],
    ]);
    expect((await client.join('g')).errorCode).toBe(0);
    await client.ask('DeleteRecords', 2, { topics: [{ name: 't', partitions: [{ partitionIndex: 0, offset: 1 }] }] });
    expect(await send(2)).toBe(2);
  });

  it('eventually rejects new members and offsets, but still overwrites an existing offset', async () => {
    const { client, told } = attached({ storedBytes: 12_000 });
    const commit = async (groupId: string) => {
      const topics = [{ name: 't', partitions: [{ partitionIndex: 0, committedOffset: 1 }] }];
      return errorName(
        (await client.ask('OffsetCommit', 8, { groupId, topics })).topics[0]?.partitions[0]?.errorCode ?? -1,
      );
    };
    const errors = [await commit('a'), await commit('b'), await commit('c'), await commit('a')];
    expect([...errors, errorName((await client.join('d')).errorCode)]).toEqual([
      null,
      null,
      'INVALID_COMMIT_OFFSET_SIZE',
      null,
      'GROUP_MAX_SIZE_REACHED',
    ]);
    expect(told()).toEqual(['offset-committed', 'offset-committed', full, 'offset-committed', full]);
  });

  it('stays within its memory limit regardless of what filled it', { tags: 'slow' }, async () => {
    const script = fileURLToPath(new URL('./fill.mjs', import.meta.url));
    const { stdout } = await promisify(execFile)(process.execPath, [
      '--expose-gc',
      '--no-concurrent-recompilation',
      script,
    ]);
    const shares = Object.entries(JSON.parse(stdout) as Record<string, number>);
    expect([shares.length, shares.filter(([, share]) => share > 1 || share < 0.2)]).toEqual([13, []]);
  });
});
