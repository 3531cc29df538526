import type { TopicSetup } from '../config/topic-setup.ts';
import { batchBytes } from '../protocol/batch-size.ts';
import type { GroupProtocol } from '../protocol/join-group.ts';
import type { ConsumerGroup, ConsumerMember } from './consumer-group/consumer-group.ts';
import type { Group } from './group.ts';
import type { AnyGroup } from './group-coordinator.ts';
import type { OffsetStore } from './offset-store.ts';
import type { PartitionLog } from './partition-log.ts';
import type { Topic } from './topics.ts';
import type { TransactionMetadata } from './transactions/transaction-metadata.ts';

/** The memory overhead of each object in 64-bit V8, excluding its payload and names, rounded up. */
export const overhead = {
  topic: 1_500,
  setting: 100,
  partition: 1_500,
  segment: 150,
  batch: 700,
  producer: 1_000,
  group: 2_000,
  member: 2_000,
  pendingMember: 200,
  perPatternCharacter: 500,
  protocol: 500,
  /** A subscription is also stored as a set of topics, in which a two-byte name uses a hundred bytes. */
  perMetadataByte: 32,
  offset: 400,
  pendingOffset: 500,
  replica: 300,
  transactionalId: 1_500,
  /** Reserved for each partition in a transaction, because writing its marker must never fail. */
  marker: 2_200,
} as const;

export const memoryMessage = 'the simulated broker has reached its memory limit; delete records or topics';

/**
 * The fraction of memory available to records and topics. The rest is reserved for groups and offsets, so that
 * consumers keep working when the broker is full.
 */
const shareOfLogs = 15 / 16;

/**
 * Enforces the broker's memory limit. It sums the reservations, and measures the actual state only when the sum reaches
 * the limit, so callers never have to report freed memory.
 */
export class MemoryBudget {
  readonly measure: () => number;
  #limit: { readonly bytes: number; readonly onExceeded: () => void } | null = null;
  /** An upper bound for the current memory usage. */
  #reservedBytes = Number.POSITIVE_INFINITY;
  #isMeasured = false;

  constructor(measure: () => number) {
    this.measure = measure;
  }

  limit(bytes: number, onExceeded: () => void): void {
    this.#limit = { bytes, onExceeded };
  }

  /** Call this for each request. The state is measured at most once per request. */
  beginRequest(): void {
    this.#isMeasured = false;
  }

  /** Reserves memory, or returns false if the limit would be exceeded. */
  reserve(bytes: number, purpose: 'logs' | 'groups'): boolean {
    if (!this.#limit || bytes <= 0) return true;
    const usableShare = purpose === 'logs' ? shareOfLogs : 1;
    const maxReserved = this.#limit.bytes * usableShare - bytes;
    if (this.#reservedBytes > maxReserved && !this.#isMeasured) {
      this.#reservedBytes = this.measure();
      this.#isMeasured = true;
    }
    const fits = this.#reservedBytes <= maxReserved;
    if (fits) this.#reservedBytes += bytes;
    else this.#limit.onExceeded();
    return fits;
  }
}

const maxBytesPerCharacter = 2;

export function memoryOfText(...texts: readonly (string | null)[]): number {
  return sum(texts, (text) => maxBytesPerCharacter * (text?.length ?? 0));
}

export function memoryOfTopic(name: string, setup: TopicSetup, partitions: number, replicas: number | null): number {
  const partitionBytes = overhead.partition + overhead.segment + (replicas ?? 0) * overhead.replica;
  return memoryOfEmptyTopic(name, setup) + partitions * partitionBytes;
}

export function memoryOfEmptyTopic(name: string, { explicitSettings }: TopicSetup): number {
  const settingBytes = sum(explicitSettings, (setting) => overhead.setting + memoryOfText(...setting));
  return overhead.topic + memoryOfText(name) + settingBytes;
}

export function memoryOfMember(names: readonly (string | null)[], protocols: readonly GroupProtocol[]): number {
  return overhead.member + memoryOfText(...names) + memoryOfProtocols(protocols);
}

export function memoryOfProtocols(protocols: readonly GroupProtocol[]): number {
  return sum(
    protocols,
    ({ name, metadata }) => overhead.protocol + memoryOfText(name) + metadata.length * overhead.perMetadataByte,
  );
}

/** The topic name counts twice, because it is also part of the key. */
export function memoryOfOffset(topic: string, metadata: string): number {
  return overhead.offset + memoryOfText(topic, topic, metadata);
}

export function memoryOfState(topics: readonly Topic[], groups: readonly AnyGroup[], offsets: OffsetStore): number {
  const offsetBytes = (group: AnyGroup) =>
    sum(offsets.forGroup(group.id), (offset) => memoryOfOffset(offset.topic, offset.metadata));
  return (
    sum(topics, ({ name, setup, logs }) => memoryOfEmptyTopic(name, setup) + sum(logs, memoryOfLog)) +
    sum(
      groups,
      (group) => (group.type === 'consumer' ? memoryOfConsumerGroup(group) : memoryOfGroup(group)) + offsetBytes(group),
    )
  );
}

/** The group name counts twice, because it is also part of the key. */
export function memoryOfPendingOffset(group: string, topic: string, metadata: string): number {
  return overhead.pendingOffset + memoryOfText(group, group) + memoryOfOffset(topic, metadata);
}

export function memoryOfTransactions(producers: Iterable<TransactionMetadata>, { pending }: OffsetStore): number {
  return sum(producers, ({ transactionalId, clientId, logs, groups, firstAttempts }) => {
    const groupBytes = sum(groups, (group) => overhead.setting + memoryOfText(group));
    const offsetBytes = sum(pending.forTransaction(transactionalId), ({ group, topic, metadata }) =>
      memoryOfPendingOffset(group, topic, metadata),
    );
    return (
      overhead.transactionalId +
      memoryOfText(transactionalId, clientId) +
      logs.size * overhead.marker +
      firstAttempts.size * overhead.setting +
      groupBytes +
      offsetBytes
    );
  });
}

function memoryOfLog(log: PartitionLog): number {
  const { batches, bytes } = log.size;
  const producerBytes =
    log.producers.count * overhead.producer + maxBytesPerCharacter * log.producers.totalClientIdLength;
  const replicaBytes = sum(
    log.replicas?.all ?? [],
    ({ divergedBatches }) => overhead.replica + sum(divergedBatches, ({ batch }) => overhead.batch + batchBytes(batch)),
  );
  return (
    overhead.partition +
    log.segments().length * overhead.segment +
    batches * overhead.batch +
    bytes +
    producerBytes +
    replicaBytes
  );
}

function memoryOfGroup({ id, protocolType, protocolName, members, pendingMembers }: Group): number {
  const memberBytes = sum(members.values(), ({ memberId, clientId, instanceId, protocols, assignment }) => {
    return memoryOfMember([memberId, clientId, instanceId], protocols) + assignment.length;
  });
  const pendingMemberBytes = sum(pendingMembers.keys(), (memberId) => overhead.pendingMember + memoryOfText(memberId));
  return overhead.group + memoryOfText(id, protocolType, protocolName) + memberBytes + pendingMemberBytes;
}

function sum<Item>(items: Iterable<Item>, bytesOf: (item: Item) => number): number {
  let total = 0;
  for (const item of items) total += bytesOf(item);
  return total;
}

export function memoryOfSubscription({ topicNames, pattern }: Pick<ConsumerMember, 'topicNames' | 'pattern'>): number {
  const patternBytes = (pattern?.source.length ?? 0) * overhead.perPatternCharacter;
  return sum(topicNames, (name) => overhead.setting + memoryOfText(name)) + patternBytes;
}

function memoryOfConsumerGroup({ id, members }: ConsumerGroup): number {
  const memberBytes = sum(members.values(), (member) => {
    const { memberId, clientId, instanceId, target, assigned } = member;
    const partitionBytes = (target.length + assigned.length) * overhead.setting;
    return memoryOfMember([memberId, clientId, instanceId], []) + memoryOfSubscription(member) + partitionBytes;
  });
  return overhead.group + memoryOfText(id) + memberBytes;
}
