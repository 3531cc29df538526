import type { Broker } from '../../../src/servers/kafka/broker/broker.ts';
import type { Api, Body, Reply } from '../../../src/servers/kafka/protocol/api.ts';
import type { JoinGroupRequest } from '../../../src/servers/kafka/protocol/join-group.ts';
import { type BatchIdentity, noProducer, type RecordBatch } from '../../../src/servers/kafka/protocol/record-batch.ts';
import { textToBytes } from '../../../src/servers/kafka/protocol/record-text.ts';

/** A client that knows only `handle`, as one behind a TCP port would. It works on partition 0 of the topic `t`. */
export class WireClient {
  readonly broker: Pick<Broker, 'handle'>;
  readonly clientId: string;
  readonly clock: () => number;
  memberId = '';
  generationId = -1;

  constructor(broker: Pick<Broker, 'handle'>, clientId = 'c', clock: () => number = () => 0) {
    this.broker = broker;
    this.clientId = clientId;
    this.clock = clock;
  }

  /** The reply is appended to the list when it arrives. */
  send<A extends Api>(api: A, body: Body<A>, apiVersion?: number): Reply<A>[] {
    const replies: Reply<A>[] = [];
    const request = { api, clientId: this.clientId, now: this.clock(), body };
    this.broker.handle(apiVersion === undefined ? request : { ...request, apiVersion }, (reply) => replies.push(reply));
    return replies;
  }

  produce(records: readonly RecordBatch[], acks = -1, timeoutMs = 30_000): Reply<'Produce'>[] {
    return this.send('Produce', {
      acks,
      timeoutMs,
      topicData: [{ name: 't', partitionData: [{ index: 0, records }] }],
    });
  }

  fetch(fetchOffset: number, { maxWaitMs = 500, minBytes = 1, maxBytes = 1_000_000 } = {}): Reply<'Fetch'>[] {
    const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: maxBytes }];
    return this.send('Fetch', { maxWaitMs, minBytes, maxBytes, topics: [{ topic: 't', partitions }] });
  }

  /** Repeats the request after MEMBER_ID_REQUIRED. */
  join(protocols: Readonly<Record<string, Uint8Array>>, fields: Partial<JoinGroupRequest> = {}): Reply<'JoinGroup'>[] {
    const replies = this.send('JoinGroup', { ...joinRequest(protocols), memberId: this.memberId, ...fields });
    if (replies[0]?.errorCode !== 'MEMBER_ID_REQUIRED') return replies;
    this.memberId = replies[0].memberId;
    return this.join(protocols, fields);
  }

  sync(joined: Reply<'JoinGroup'>, assigned: Readonly<Record<string, Uint8Array>> = {}): Reply<'SyncGroup'>[] {
    const { memberId, generationId, protocolType, protocolName } = joined;
    Object.assign(this, { memberId, generationId });
    const assignments = Object.entries(assigned).map(([id, assignment]) => ({ memberId: id, assignment }));
    const sender = { groupId: 'g', memberId, generationId, groupInstanceId: null };
    return this.send('SyncGroup', { ...sender, protocolType, protocolName, assignments });
  }

  commit(committedOffset: number, name = 't'): string | null | undefined {
    const [reply] = this.send('OffsetCommit', {
      groupId: 'g',
      generationIdOrMemberEpoch: this.generationId,
      memberId: this.memberId,
      groupInstanceId: null,
      topics: [{ name, partitions: [{ partitionIndex: 0, committedOffset, committedMetadata: null }] }],
    });
    return reply?.topics[0]?.partitions[0]?.errorCode;
  }
}

export function joinRequest(protocols: Readonly<Record<string, Uint8Array>>): JoinGroupRequest {
  return {
    groupId: 'g',
    sessionTimeoutMs: 45_000,
    rebalanceTimeoutMs: 300_000,
    memberId: '',
    groupInstanceId: null,
    protocolType: 'consumer',
    protocols: Object.entries(protocols).map(([name, metadata]) => ({ name, metadata })),
  };
}

/** A batch with a record for each value. An undefined value leaves a gap. */
export function batch(
  values: readonly (string | Uint8Array | undefined)[],
  identity: BatchIdentity = noProducer,
  timestamp = 0,
): RecordBatch {
  const records = values.flatMap((value, offsetDelta) => {
    if (value === undefined) return [];
    return {
      offsetDelta,
      timestamp,
      key: null,
      value: typeof value === 'string' ? textToBytes(value) : value,
      headers: [],
    };
  });
  return { baseOffset: 0, lastOffsetDelta: values.length - 1, timestampType: 'CreateTime', ...identity, records };
}

/** The offsets of the records in each batch of a reply. */
export function offsetsIn([reply]: readonly Reply<'Fetch'>[]): number[][] | undefined {
  const batches = reply?.responses[0]?.partitions[0]?.records;
  return batches?.map(({ baseOffset, records }) => records.map(({ offsetDelta }) => baseOffset + offsetDelta));
}
