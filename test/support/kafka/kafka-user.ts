import { expect, onTestFinished, vi } from 'vitest';
import { type BatchIdentity, noProducer } from '../../../src/servers/kafka/protocol/record-batch.ts';
import { createBatch } from '../../../src/servers/kafka/protocol/record-text.ts';
import type { TransactionalProducer } from '../../../src/servers/kafka/protocol/transactions.ts';
import type { Address } from '../../../src/servers/wire/kafka/cluster.ts';
import { encodeBatches } from '../../../src/servers/wire/kafka/codec/batches.ts';
import { errorName } from '../../../src/servers/wire/kafka/codec/error-codes.ts';
import type { ApiName, Draft, ReplyBody, RequestBody } from '../../../src/servers/wire/kafka/codec/messages.ts';
import { forwardedCluster } from '../../../src/servers/wire/kafka/forward/forwarded-cluster.ts';
import { openKafkaPort } from '../../../src/servers/wire/kafka/port.ts';
import type { PortEvent } from '../../../src/servers/wire/kafka/port-event.ts';
import { rawClient } from './scripted-cluster.ts';

/** A proxy in front of the cluster at `address`. */
export async function forwardingPort(address: Address) {
  const events: PortEvent[] = [];
  const cluster = await forwardedCluster(address);
  const port = await openKafkaPort({ port: 0, cluster, onEvent: (event) => events.push(event) });
  onTestFinished(async () => {
    await port.close();
    expect(events.filter(({ kind }) => kind === 'bug')).toEqual([]);
  });
  return { port, cluster, events, user: new KafkaUser(port.address) };
}

export function recordsOf(value: string, producer: BatchIdentity = noProducer): Uint8Array {
  return encodeBatches([createBatch({ key: null, value, headers: [] }, Date.now(), producer)]);
}

/** The names of all errors in a reply, each once. */
export function errorsIn(reply: unknown): string[] {
  const codes = [...JSON.stringify(reply).matchAll(/rrorCode":(-?\d+)/g)];
  return [...new Set(codes.flatMap(([, code]) => errorName(Number(code)) ?? []))];
}

/** Repeats a request that a real cluster may reject while it elects a leader or loads a coordinator. */
export function settled<Reply>(ask: () => Promise<Reply>): Promise<Reply> {
  const attempt = async () => {
    const reply = await ask();
    expect(errorsIn(reply)).toEqual([]);
    return reply;
  };
  return vi.waitFor(attempt, { timeout: 30_000, interval: 20 });
}

/** A client that sends single requests, and finds leaders and coordinators. */
export class KafkaUser {
  readonly address: Address;
  readonly clientId: string;
  readonly #sockets = new Map<number, ReturnType<typeof rawClient>>();

  constructor(address: Address, clientId = 'app') {
    this.address = address;
    this.clientId = clientId;
  }

  async askAt<A extends ApiName>(address: Address, api: A, body: Draft<RequestBody<A>>, version?: number) {
    const socket = this.#sockets.get(address.port) ?? rawClient(address, this.clientId);
    this.#sockets.set(address.port, socket);
    const reply = await (await socket).ask(api, body, version);
    if (reply === null) throw new Error(`the connection closed at ${api}`);
    return reply as ReplyBody<A>;
  }

  ask<A extends ApiName>(api: A, body: Draft<RequestBody<A>>, version?: number) {
    return this.askAt(this.address, api, body, version);
  }

  coordinatorOf(key: string, keyType = 0): Promise<Address> {
    return settled(() => this.ask('FindCoordinator', { key, keyType }, 3));
  }

  /** Creates the topic on first use only if `create` is set. */
  async topic(name: string, create = false) {
    const body = { topics: [{ name }], allowAutoTopicCreation: create };
    const { brokers, topics } = await settled(() => this.ask('Metadata', body));
    const { topicId, partitions } = topics[0]!;
    const leaders = partitions
      .toSorted((a, b) => a.partitionIndex - b.partitionIndex)
      .map(({ leaderId }) => brokers.find(({ nodeId }) => nodeId === leaderId)!);
    return { topicId, leaders };
  }

  async create(name: string, numPartitions = 1) {
    const topics = [{ name, numPartitions, replicationFactor: 1 }];
    await settled(() => this.ask('CreateTopics', { topics }));
    return this.topic(name);
  }

  async produce(name: string, records: Uint8Array, { index = 0, version = 7 } = {}) {
    const { topicId, leaders } = await this.topic(name);
    const body = { acks: -1, timeoutMs: 5000, topicData: [{ name, topicId, partitionData: [{ index, records }] }] };
    return settled(() => this.askAt(leaders[index]!, 'Produce', body, version));
  }

  async initTransactions(transactionalId: string): Promise<TransactionalProducer> {
    const coordinator = await this.coordinatorOf(transactionalId, 1);
    const body = { transactionalId, transactionTimeoutMs: 60_000 };
    const { producerId, producerEpoch } = await settled(() => this.askAt(coordinator, 'InitProducerId', body));
    return { transactionalId, producerId, producerEpoch };
  }

  async produceIn(
    { transactionalId, ...identity }: TransactionalProducer,
    name: string,
    value: string,
    baseSequence: number,
  ) {
    const { topicId, leaders } = await this.topic(name);
    const batch = createBatch({ key: null, value, headers: [] }, Date.now(), { ...identity, baseSequence });
    const partitionData = [{ index: 0, records: encodeBatches([{ ...batch, isTransactional: true }]) }];
    const body = { transactionalId, acks: -1, timeoutMs: 5000, topicData: [{ topicId, partitionData }] };
    return settled(() => this.askAt(leaders[0]!, 'Produce', body));
  }

  async commit(groupId: string, name: string, committedOffset: number, member: object = {}) {
    const coordinator = await this.coordinatorOf(groupId);
    const body = { groupId, ...member, topics: [{ name, partitions: [{ partitionIndex: 0, committedOffset }] }] };
    return settled(() => this.askAt(coordinator, 'OffsetCommit', body, 8));
  }

  /** Resolves when the join phase ends. Without a member id, as version 3 allows. */
  async join(groupId: string, memberId = '') {
    const timeouts = { sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000 };
    const body = { groupId, memberId, ...timeouts, protocolType: 'test', protocols: [{ name: 'range' }] };
    const coordinator = await this.coordinatorOf(groupId);
    return settled(() => this.askAt(coordinator, 'JoinGroup', body, 3));
  }

  /** The leader gives each member its position in the list as its assignment. */
  async sync(groupId: string, { memberId, generationId, members }: ReplyBody<'JoinGroup'>) {
    const assignments = members.map((member, index) => ({ ...member, assignment: Uint8Array.of(index) }));
    const body = { groupId, memberId, generationId, protocolType: 'test', protocolName: 'range', assignments };
    const coordinator = await this.coordinatorOf(groupId);
    return settled(() => this.askAt(coordinator, 'SyncGroup', body));
  }

  /** All topics but the internal ones with their offsets, and all groups with their members and offsets. */
  async state() {
    const { brokers, topics: listed } = await this.ask('Metadata', { topics: null });
    const topics: Record<string, unknown> = {};
    const groups: Record<string, unknown> = {};
    for (const { name } of listed.filter(({ isInternal }) => !isInternal)) {
      const { topicId, leaders } = await this.topic(name!);
      const offsets: number[] = [];
      for (const [partitionIndex, leader] of leaders.entries()) {
        for (const timestamp of [-2, -1]) {
          const body = { replicaId: -1, topics: [{ name: name!, partitions: [{ partitionIndex, timestamp }] }] };
          offsets.push((await settled(() => this.askAt(leader, 'ListOffsets', body))).topics[0]!.partitions[0]!.offset);
        }
      }
      topics[name!] = { topicId, offsets };
    }
    for (const broker of brokers) {
      for (const { groupId } of (await settled(() => this.askAt(broker, 'ListGroups', {}))).groups) {
        const described = await this.askAt(broker, 'DescribeGroups', { groups: [groupId] });
        const offsets = await this.askAt(broker, 'OffsetFetch', { groupId, topics: null }, 7);
        groups[groupId] = { described, offsets };
      }
    }
    return { topics, groups };
  }
}
