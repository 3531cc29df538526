import { on } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RecordBatch } from '../../kafka/protocol/record-batch.ts';
import { createBatch } from '../../kafka/protocol/record-text.ts';
import type { Address, Cluster } from './cluster.ts';
import { encodeBatches } from './codec/batches.ts';
import { type ErrorName, errorName } from './codec/error-codes.ts';
import { decodeReply, encodeRequest } from './codec/frames.ts';
import { coordinatorTypes, type Draft, type ReplyBody, type RequestBody } from './codec/messages.ts';
import { FrameSplitter } from './frame-splitter.ts';

/** Distinguishes our requests from the service's. An empty id would not, because some clients use one. */
export const internalClientId = 'inbox-sim-input';

/** The newest API versions that identify topics and groups the way this client does. */
const newestVersions = {
  CreateTopics: 7,
  Metadata: 9,
  Produce: 9,
  DeleteRecords: 2,
  FindCoordinator: 3,
  OffsetCommit: 8,
  InitProducerId: 4,
  AddPartitionsToTxn: 3,
  EndTxn: 3,
} as const;

/** Errors returned while a new topic or the first group waits for a leader. Nothing was stored, so a retry is safe. */
const retriableErrors: readonly ErrorName[] = [
  'CONCURRENT_TRANSACTIONS',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'LEADER_NOT_AVAILABLE',
  'NOT_COORDINATOR',
  'NOT_LEADER_OR_FOLLOWER',
  'UNKNOWN_TOPIC_OR_PARTITION',
];
const noLeaderEpoch = -1;
/** How long the broker may take to execute a request. */
const brokerMilliseconds = 20_000;
const retryDeadlineMilliseconds = 20_000;
const replyMilliseconds = 30_000;
const retryMilliseconds = 100;

interface Result {
  readonly errorCode: number;
  readonly errorMessage?: string | null;
}

/** A failed write. The message is Kafka's or Node's error. */
export class KafkaWriteFailed extends Error {
  readonly topic: string;
  /** The name of Kafka's error code, if the broker answered. */
  readonly code: string | null;

  constructor(topic: string, message: string, code: string | null = null) {
    super(message);
    this.topic = topic;
    this.code = code;
  }
}

/**
 * A minimal Kafka client that creates topics, produces records and commits offsets through our own port. Its methods
 * throw `KafkaWriteFailed`.
 */
export class InternalClient {
  readonly bootstrapAddress: Address;
  readonly versions: Cluster['versions'];
  readonly signal: AbortSignal;
  readonly clientId: string;

  constructor(
    bootstrapAddress: Address,
    versions: Cluster['versions'],
    signal: AbortSignal,
    clientId = internalClientId,
  ) {
    this.bootstrapAddress = bootstrapAddress;
    this.versions = versions;
    this.signal = signal;
    this.clientId = clientId;
  }

  createTopic(topic: {
    readonly name: string;
    readonly partitions: number;
    readonly replicas?: number | null;
    readonly config?: object;
  }): Promise<void> {
    const configs = Object.entries(topic.config ?? {}).map(([name, value]) => ({ name, value: String(value) }));
    const topics = [
      { name: topic.name, numPartitions: topic.partitions, replicationFactor: topic.replicas ?? -1, configs },
    ];
    return this.#retry(
      topic.name,
      async () =>
        (await this.#request(this.bootstrapAddress, 'CreateTopics', { topics, timeoutMs: brokerMilliseconds }))
          .topics[0],
    );
  }

  produce(name: string, index: number, batch: RecordBatch, transactionalId: string | null = null): Promise<void> {
    return this.#retryAtLeader(name, index, async (leader) => {
      const topicData = [{ name, partitionData: [{ index, records: encodeBatches([batch], noLeaderEpoch) }] }];
      const { responses } = await this.#request(leader, 'Produce', {
        transactionalId,
        acks: -1,
        timeoutMs: brokerMilliseconds,
        topicData,
      });
      return responses[0]?.partitionResponses[0];
    });
  }

  /** Writes the batches, one for each partition, in a transaction that commits when `whileOpen` resolves. */
  async produceInTransaction(
    writes: readonly { readonly topic: string; readonly partition: number; readonly batch: RecordBatch }[],
    whileOpen: () => Promise<unknown>,
  ): Promise<void> {
    const transactionalId = this.clientId;
    const retryAtCoordinator = (attempt: (coordinator: Address) => Promise<Result | undefined>) =>
      this.#retry(writes[0]?.topic ?? '', async () => {
        const coordinator = await this.#request(this.bootstrapAddress, 'FindCoordinator', {
          key: transactionalId,
          keyType: coordinatorTypes.transaction,
        });
        return coordinator.errorCode === 0 ? attempt(coordinator) : coordinator;
      });
    let producer = { producerId: -1, producerEpoch: -1 };
    await retryAtCoordinator(async (coordinator) => {
      const request = { transactionalId, transactionTimeoutMs: replyMilliseconds };
      const reply = await this.#request(coordinator, 'InitProducerId', request);
      producer = { producerId: reply.producerId, producerEpoch: reply.producerEpoch };
      return reply;
    });
    for (const { topic, partition, batch } of writes) {
      await retryAtCoordinator(async (coordinator) => {
        const { resultsByTopicV3AndBelow } = await this.#request(coordinator, 'AddPartitionsToTxn', {
          v3AndBelowTransactionalId: transactionalId,
          v3AndBelowProducerId: producer.producerId,
          v3AndBelowProducerEpoch: producer.producerEpoch,
          v3AndBelowTopics: [{ name: topic, partitions: [partition] }],
        });
        const result = resultsByTopicV3AndBelow[0]?.resultsByPartition[0];
        return result && { errorCode: result.partitionErrorCode };
      });
      const transactional = { ...batch, ...producer, baseSequence: 0, isTransactional: true };
      await this.produce(topic, partition, transactional, transactionalId);
    }
    await whileOpen();
    await retryAtCoordinator((coordinator) =>
      this.#request(coordinator, 'EndTxn', { transactionalId, ...producer, committed: true }),
    );
  }

  /** Makes an empty partition start at `offset`, as if retention had deleted the earlier records. */
  async skipOffsets(name: string, partitionIndex: number, offset: number): Promise<void> {
    const batch = createBatch({ key: null, value: '', headers: [] }, Date.now());
    const records = batch.records.flatMap((record) =>
      Array.from({ length: offset }, (_, offsetDelta) => ({ ...record, offsetDelta })),
    );
    await this.produce(name, partitionIndex, { ...batch, records, lastOffsetDelta: offset - 1 });
    await this.deleteRecords(name, partitionIndex, offset);
  }

  /** Moves the log start to `offset`. As in Kafka, -1 means the high watermark. */
  deleteRecords(name: string, partitionIndex: number, offset = -1): Promise<void> {
    return this.#retryAtLeader(name, partitionIndex, async (leader) => {
      const topics = [{ name, partitions: [{ partitionIndex, offset }] }];
      return (await this.#request(leader, 'DeleteRecords', { topics, timeoutMs: brokerMilliseconds })).topics[0]
        ?.partitions[0];
    });
  }

  commitOffset(group: string, topic: string, partitionIndex: number, committedOffset: number): Promise<void> {
    return this.#retry(topic, async () => {
      const coordinator = await this.#request(this.bootstrapAddress, 'FindCoordinator', { key: group });
      if (coordinator.errorCode !== 0) return coordinator;
      const topics = [{ name: topic, partitions: [{ partitionIndex, committedOffset }] }];
      return (await this.#request(coordinator, 'OffsetCommit', { groupId: group, topics })).topics[0]?.partitions[0];
    });
  }

  #retryAtLeader(
    name: string,
    index: number,
    attempt: (leader: Address) => Promise<Result | undefined>,
  ): Promise<void> {
    return this.#retry(name, async () => {
      const { brokers, topics } = await this.#request(this.bootstrapAddress, 'Metadata', {
        topics: [{ name }],
        allowAutoTopicCreation: false,
      });
      const leaderId = topics[0]?.partitions.find(({ partitionIndex }) => partitionIndex === index)?.leaderId;
      const leader = brokers.find(({ nodeId }) => nodeId === leaderId);
      return leader && attempt(leader);
    });
  }

  /** Retries until the timeout. `attempt` returns undefined while the partition has no leader. */
  async #retry(topic: string, attempt: () => Promise<Result | undefined>): Promise<void> {
    const deadline = performance.now() + retryDeadlineMilliseconds;
    while (true) {
      this.signal.throwIfAborted();
      const result = await attempt().catch((error: Error) => {
        this.signal.throwIfAborted();
        throw new KafkaWriteFailed(topic, error.message);
      });
      const name = result ? errorName(result.errorCode) : 'LEADER_NOT_AVAILABLE';
      if (name === null) return;
      if (!retriableErrors.includes(name) || performance.now() > deadline)
        throw new KafkaWriteFailed(topic, result?.errorMessage ? `${name} (${result.errorMessage})` : name, name);
      await sleep(retryMilliseconds);
    }
  }

  /** Sends one request on a new connection. */
  async #request<A extends keyof typeof newestVersions>(
    address: Address,
    api: A,
    body: Draft<RequestBody<A>>,
  ): Promise<ReplyBody<A>> {
    const version = Math.min(newestVersions[api], this.versions.get(api)?.max ?? 0);
    const request = { api, version, correlationId: 1, clientId: this.clientId, body };
    const socket = connect(address.port, address.host);
    try {
      socket.setTimeout(replyMilliseconds, () => socket.destroy(new Error(`${api} got no reply`)));
      socket.on('end', () => socket.destroy(new Error(`the connection was closed during ${api}`)));
      socket.write(encodeRequest<A>(request));
      return decodeReply(request, await readFirstFrame(socket, this.signal));
    } finally {
      socket.destroy();
    }
  }
}

async function readFirstFrame(socket: Socket, signal: AbortSignal): Promise<Buffer> {
  const frames: Buffer[] = [];
  const splitter = new FrameSplitter(
    (size) => (size < 0 ? new Error(`a reply cannot have ${size} bytes`) : null),
    (frame) => frames.push(frame),
  );
  const chunks = on(socket, 'data', { signal });
  while (!frames[0]) {
    const [chunk] = (await chunks.next()).value as [Buffer];
    const problem = splitter.push(chunk);
    if (problem) throw problem;
  }
  await chunks.return?.();
  return frames[0];
}
