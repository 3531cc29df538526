import { pluralize } from '../common/messages/pluralize.en.ts';
import type { Broker } from '../servers/kafka/broker/broker.ts';
import type { BrokerEvent, GroupView } from '../servers/kafka/broker/broker-event.ts';
import type { PartitionLog } from '../servers/kafka/broker/partition-log.ts';
import { decodeAssignment } from '../servers/kafka/protocol/consumer-protocol.ts';
import type { BatchRecord } from '../servers/kafka/protocol/record-batch.ts';
import type { ConsumerHistory } from './consumer-history.ts';
import { checkTopicName } from './kafka-options.ts';
import type { KafkaRecord } from './server-types.ts';

const maxListedPartitions = 8;

/** Reads the broker's state for a test, and describes it when a wait times out. */
export class BrokerReader {
  private readonly broker: Broker;
  private readonly history: ConsumerHistory;
  readonly #topics: Set<string>;

  constructor(broker: Broker, history: ConsumerHistory, topics: readonly string[]) {
    this.broker = broker;
    this.history = history;
    this.#topics = new Set(topics);
  }

  observe(event: BrokerEvent): void {
    if (event.kind === 'topic-created') this.#topics.add(event.topic);
    if (event.kind === 'topic-deleted') this.#topics.delete(event.topic);
  }

  /** @throws RangeError if the topic does not exist, so that a typo cannot pass for an empty topic. */
  logs(topic: string): readonly PartitionLog[] {
    const [missingTopicMessage] = this.describeMissingTopic(checkTopicName('topic', topic));
    if (missingTopicMessage) throw new RangeError(missingTopicMessage);
    return this.broker.partitions(topic);
  }

  records(topic: string, encoding: BufferEncoding): KafkaRecord[] {
    const decode = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString(encoding);
    return this.logs(topic).flatMap((log) =>
      readStable(log).map(({ offset, key, value, headers }) => ({
        partition: log.partition,
        offset,
        key: decode(key),
        value: decode(value),
        headers: Object.fromEntries(headers.map((header) => [header.key, decode(header.value)])),
      })),
    );
  }

  hasRecords(topic: string, count: number): boolean {
    // Offsets give an upper bound without decoding any batch.
    const maxRecordCount = this.broker
      .partitions(topic)
      .reduce((sum, log) => sum + log.lastStableOffset - log.start, 0);
    return maxRecordCount >= count && this.logs(topic).flatMap(readStable).length >= count;
  }

  committedOffsets(group: string, topic: string): (number | null)[] {
    return this.logs(topic).map((log) => this.#committedOffset(group, log));
  }

  /** A missing topic or group is not caught up, because its name may be a typo. */
  isCaughtUp(group: string, topic: string): boolean {
    if (!this.#topics.has(topic) || !this.#findGroup(group)) return false;
    return !this.logs(topic).some((log) => this.#isBehind(group, log));
  }

  describeMissingTopic(topic: string): string[] {
    return this.#topics.has(topic) ? [] : [describeMissing('topic', topic, [...this.#topics])];
  }

  describeMissingPartition(topic: string, partition = 0): string[] {
    if (!this.#topics.has(topic)) return this.describeMissingTopic(topic);
    const count = this.logs(topic).length;
    if (partition < count) return [];
    const partitionCountText = `The topic "${topic}" has ${pluralize(count, 'partition')}, numbered from 0.`;
    return [`Partition ${partition} does not exist. ${partitionCountText}`];
  }

  describeRecords(topic: string): string[] {
    if (!this.#topics.has(topic)) return this.describeMissingTopic(topic);
    const logs = this.logs(topic);
    return [
      `It has ${pluralize(logs.flatMap(readStable).length, 'record')}.`,
      ...(logs.some((log) => log.firstUnstableOffset !== null) ? ['An open transaction hides further records.'] : []),
    ];
  }

  /** Describes the members and the lag of a group. By default, covers all groups and their assigned topics. */
  describeGroups(group?: string, topic?: string): string[] {
    const names = this.broker.groups().map((view) => view.group);
    if (group === undefined)
      return names.length === 0
        ? ['No consumer has joined a group.']
        : names.flatMap((name) => this.describeGroups(name, topic));
    const view = this.#findGroup(group);
    if (!view) return [describeMissing('group', group, names)];
    const assignedTopics = new Set(view.members.flatMap(({ assignment }) => [...decodeAssignment(assignment).keys()]));
    const topics = topic === undefined ? [...assignedTopics] : [topic];
    const laggingLogs = topics
      .flatMap((name) => this.broker.partitions(name))
      .filter((log) => this.#isBehind(group, log));
    const reasons = laggingLogs
      .filter((log) => assignedTopics.has(log.topic))
      .flatMap((log) => this.history.explainLag(view, log, this.#committedOffset(group, log)));
    const lines = [describeMembers(view, [...assignedTopics])];
    for (const log of laggingLogs.slice(0, maxListedPartitions)) {
      const committedOffset = this.#committedOffset(group, log) ?? 'none';
      lines.push(
        `  ${log.topic} partition ${log.partition}: committed offset ${committedOffset}, end offset ${log.end}`,
      );
    }
    if (laggingLogs.length > maxListedPartitions) lines.push(`  and ${laggingLogs.length - maxListedPartitions} more`);
    return [...lines, ...new Set(reasons)];
  }

  #findGroup(name: string): GroupView | undefined {
    return this.broker.groups().find(({ group }) => group === name);
  }

  #committedOffset(group: string, { topic, partition }: PartitionLog): number | null {
    return this.broker.committed(group, topic, partition)?.offset ?? null;
  }

  /** The end offset cannot decide this, because a consumer need not commit past markers and aborted records. */
  #isBehind(group: string, log: PartitionLog): boolean {
    const firstUncommitted = Math.max(log.start, this.#committedOffset(group, log) ?? 0);
    const [uncommittedRecord] = readBackward(log, firstUncommitted);
    return uncommittedRecord !== undefined;
  }
}

type StoredRecord = BatchRecord & { readonly offset: number };

function readStable(log: PartitionLog): StoredRecord[] {
  const end = log.lastStableOffset;
  return [...readBackward(log, log.start)].filter(({ offset }) => offset < end).reverse();
}

/** Yields the records that were not aborted, newest first, so that a transaction's marker precedes its records. */
function* readBackward(log: PartitionLog, from: number): Generator<StoredRecord> {
  const outcomeByProducer = new Map<number, string>();
  for (const { batch } of log.between(from).toReversed()) {
    if (batch.marker) outcomeByProducer.set(batch.producerId, batch.marker.outcome);
    if (batch.isTransactional && outcomeByProducer.get(batch.producerId) === 'abort') continue;
    for (const record of batch.records.toReversed()) {
      const offset = batch.baseOffset + record.offsetDelta;
      if (offset >= from) yield { ...record, offset };
    }
  }
}

function describeMissing(kind: 'topic' | 'group', name: string, existingNames: readonly string[]): string {
  const choices =
    existingNames.length === 0 ? `There are no ${kind}s.` : `The ${kind}s are: ${existingNames.join(', ')}.`;
  return `The ${kind} "${name}" does not exist. ${choices}`;
}

function describeMembers({ group, state, members }: GroupView, topics: readonly string[]): string {
  if (members.length === 0) return `The group "${group}" has no members.`;
  const clients = members.map(({ clientId }) => clientId).join(', ');
  const activity = state === 'Stable' ? `reads ${topics.join(', ') || 'no topic'}` : 'is rebalancing';
  return `The group "${group}" has ${pluralize(members.length, 'member')} (${clients}) and ${activity}.`;
}
