import type { LogRecord } from '../../common/model/record.ts';
import type { BrokerEvent } from '../../servers/kafka/broker/broker-event.ts';
import { consumerProtocolType, decodeAssignment } from '../../servers/kafka/protocol/consumer-protocol.ts';
import { lastOffsetOf } from '../../servers/kafka/protocol/record-batch.ts';
import { toLogRecord } from '../../servers/kafka/protocol/record-text.ts';
import { internalClientId } from '../../servers/wire/kafka/internal-client.ts';
import { ReadPositions } from './read-positions.ts';
import { TopicRequests } from './topic-requests.ts';

/** A consumer group and a topic that it reads. */
export interface GroupSubscription {
  readonly group: string;
  readonly topic: string;
}

export interface Lag extends GroupSubscription {
  /**
   * Set for a replication slot. Then `group` is empty, `topic` is the slot's source, and `records` counts transactions.
   */
  readonly isSlot?: true;
  readonly partition: number;
  readonly records: number;
  /** Whether the consumer has fetched the uncommitted records. */
  readonly isFetched: boolean;
  /** Whether the group has ever committed an offset of the topic. */
  readonly hasCommitted: boolean;
}

interface PartitionState {
  /** The offset after the last record that must be handled. Transaction markers and aborted records do not count. */
  end: number;
  /**
   * The last offset delivered to a `read_uncommitted` consumer. It is compared with the offset of the first aborted
   * record.
   */
  lastDirtyRead: number;
  firstAborted: number;
  readonly committed: Map<string, number>;
  /** The range of fetch offsets requested since the service last started; null before the first fetch. */
  fetchRange: { lowest: number; highest: number } | null;
  /** The groups that had a committed offset when the service last started. */
  resumedGroups: ReadonlySet<string>;
}

type BatchAppended = Extract<BrokerEvent, { kind: 'batch-appended' }>;

/** Tracks topics and groups from the Kafka port's events. Works with both the simulated cluster and a real one. */
export class KafkaView {
  /** The records that the service produced. Transactional records are added when their transaction commits. */
  readonly records: LogRecord[] = [];
  /** Whether a client requested the list of all topics. Such a client may never send the name of a missing topic. */
  listsTopics = false;
  /** The topics that have been fetched since this set was last cleared. */
  readonly recentlyFetched = new Set<string>();
  /** The topics whose offsets or records the service has ever requested. */
  readonly inspectedTopics = new Set<string>();
  /** The topics to which the service produces with acks=0. */
  readonly topicsWithoutAcks = new Set<string>();
  /** The session timeout of each group, except for static members, which get their partitions back on a restart. */
  readonly sessionTimeouts = new Map<string, number>();
  readonly topicRequests = new TopicRequests((topic) => this.#topics.has(topic));
  readonly positions = new ReadPositions();
  readonly #topics = new Map<string, PartitionState[]>();
  readonly #readers = new Map<string, GroupSubscription>();
  readonly #stableGroups = new Set<string>();
  /** The batches of each open transaction. */
  readonly #openTransactions = new Map<number, BatchAppended[]>();
  #hasSkipped = false;

  /** Applies a broker event. Returns true if a committed offset advanced, which counts as progress. */
  apply(event: BrokerEvent): boolean {
    this.positions.apply(event);
    switch (event.kind) {
      case 'topic-created':
        this.#ensurePartition(event.topic, event.partitions - 1);
        break;
      case 'partitions-added':
        this.#ensurePartition(event.topic, event.to - 1);
        break;
      case 'topic-deleted':
        this.#topics.delete(event.topic);
        break;
      case 'batch-appended':
        if (event.transaction === undefined) this.#store(event);
        else {
          const earlierBatches = this.#openTransactions.get(event.transaction) ?? [];
          this.#openTransactions.set(event.transaction, [...earlierBatches, event]);
        }
        break;
      case 'transaction-ended':
        for (const appended of this.#openTransactions.get(event.transaction) ?? []) {
          const partitionState = this.#ensurePartition(appended.topic, appended.partition);
          if (event.outcome === 'commit') this.#store(appended);
          else partitionState.firstAborted = Math.min(partitionState.firstAborted, appended.batch.baseOffset);
        }
        this.#openTransactions.delete(event.transaction);
        break;
      case 'offset-committed': {
        const advancesOffset = this.advancesOffset(event.group, event);
        this.#ensurePartition(event.topic, event.partition).committed.set(event.group, event.offset);
        return advancesOffset;
      }
      case 'group-changed':
        if (event.state === 'Stable') this.#stableGroups.add(event.group);
        else this.#stableGroups.delete(event.group);
        if (event.state !== 'Stable' || event.protocolType !== consumerProtocolType) break;
        if (event.members.every(({ clientId }) => clientId === internalClientId)) break;
        for (const topic of event.members.flatMap(({ assignment }) => [...decodeAssignment(assignment).keys()]))
          this.#readers.set(JSON.stringify([event.group, topic]), { group: event.group, topic });
        break;
    }
    return false;
  }

  advancesOffset(
    group: string,
    position: { readonly topic: string; readonly partition: number; readonly offset: number | null },
  ) {
    const committedOffset = this.#topics.get(position.topic)?.[position.partition]?.committed.get(group) ?? 0;
    return (position.offset ?? 0) > committedOffset;
  }

  recordFetchOffset(topic: string, partition: number, offset: number): void {
    const partitionState = this.#topics.get(topic)?.[partition];
    if (!partitionState) return;
    this.recentlyFetched.add(topic);
    this.inspectedTopics.add(topic);
    const { lowest = offset, highest = offset } = partitionState.fetchRange ?? {};
    partitionState.fetchRange = { lowest: Math.min(lowest, offset), highest: Math.max(highest, offset) };
  }

  recordDirtyRead(lastRecord: {
    readonly topic: string;
    readonly partition: number;
    readonly offset: number | null;
  }): void {
    const partitionState = this.#partitionsOf(lastRecord.topic)[lastRecord.partition];
    if (partitionState) partitionState.lastDirtyRead = Math.max(partitionState.lastDirtyRead, lastRecord.offset ?? -1);
  }

  get hasReadAborted(): boolean {
    return [...this.#topics.values()]
      .flat()
      .some((partitionState) => partitionState.lastDirtyRead >= partitionState.firstAborted);
  }

  /** Whether a transaction has records that may still commit. */
  get hasOpenTransaction(): boolean {
    return this.#openTransactions.size > 0;
  }

  /** Clears the consumer positions. */
  onServiceStart(): void {
    this.#hasSkipped = this.startsAtLatest;
    for (const partitionState of [...this.#topics.values()].flat()) {
      partitionState.fetchRange = null;
      partitionState.resumedGroups = new Set(partitionState.committed.keys());
    }
  }

  hasCommitted(group: string, topic: string): boolean {
    return this.#partitionsOf(topic).some(({ committed }) => committed.has(group));
  }

  /** Mirrors a broker reset: drops all records, and the committed offsets for which `shouldKeepOffsets` returns false. */
  reset(shouldKeepOffsets: (group: string, topic: string) => boolean): void {
    this.records.length = 0;
    this.positions.reset(shouldKeepOffsets);
    this.#hasSkipped = false;
    for (const [topic, partitionStates] of this.#topics)
      for (const partitionState of partitionStates) {
        for (const group of partitionState.committed.keys())
          if (!shouldKeepOffsets(group, topic)) partitionState.committed.delete(group);
        partitionState.fetchRange &&= { lowest: partitionState.end, highest: partitionState.fetchRange.highest };
        // A consumer that keeps running across the reset has not skipped any records.
        partitionState.resumedGroups = new Set(this.readers().map(({ group }) => group));
        partitionState.lastDirtyRead = -1;
        partitionState.firstAborted = Number.POSITIVE_INFINITY;
      }
  }

  /** Whether a group without a committed offset started reading past records that it never handled. */
  get startsAtLatest(): boolean {
    const hasSkippedRecords = (group: string, { fetchRange, resumedGroups }: PartitionState) =>
      !resumedGroups.has(group) && (fetchRange?.lowest ?? 0) > 0;
    return (
      this.#hasSkipped ||
      this.readers().some(({ group, topic }) =>
        this.#partitionsOf(topic).some((partitionState) => hasSkippedRecords(group, partitionState)),
      )
    );
  }

  /** Returns every group and topic pair that has ever had a partition assignment. */
  readers(): GroupSubscription[] {
    return [...this.#readers.values()];
  }

  isStable(group: string): boolean {
    return this.#stableGroups.has(group);
  }

  partitionCount(topic: string): number {
    return this.#partitionsOf(topic).length;
  }

  recordsIn(topic: string): number[] {
    return this.#partitionsOf(topic).map(({ end }) => end);
  }

  /** Whether a consumer's position is past the last record in every partition. */
  isReadToEnd(topic: string): boolean {
    return this.#partitionsOf(topic).every(({ end, fetchRange }) => (fetchRange?.highest ?? 0) >= end);
  }

  /** The topics in which a consumer has a position in every partition. */
  fetchedTopics(): string[] {
    return [...this.#topics]
      .filter(([, partitionStates]) => partitionStates.every(({ fetchRange }) => fetchRange !== null))
      .map(([topic]) => topic);
  }

  /**
   * Returns the lag of each group in each partition. If a group never committed, its lag counts from its first fetch
   * offset.
   */
  lags(): Lag[] {
    return this.readers().flatMap((reader) =>
      this.#partitionsOf(reader.topic).flatMap(({ end, committed, fetchRange }, partition) => {
        const records = end - (committed.get(reader.group) ?? fetchRange?.lowest ?? 0);
        const hasCommitted = this.hasCommitted(reader.group, reader.topic);
        const isFetched = (fetchRange?.highest ?? 0) >= end;
        return records > 0 ? [{ ...reader, partition, records, isFetched, hasCommitted }] : [];
      }),
    );
  }

  #store({ topic, partition, batch, clientId }: BatchAppended): void {
    const partitionState = this.#ensurePartition(topic, partition);
    partitionState.end = Math.max(partitionState.end, lastOffsetOf(batch) + 1);
    if (clientId === internalClientId) return;
    for (const record of batch.records) this.records.push(toLogRecord(topic, partition, batch, record));
  }

  #partitionsOf(topic: string): readonly PartitionState[] {
    return this.#topics.get(topic) ?? [];
  }

  /** Returns the partition's state. Creates it, and those of all lower partitions, on first use. */
  #ensurePartition(topic: string, partition: number): PartitionState {
    const partitionStates = this.#topics.get(topic) ?? [];
    this.#topics.set(topic, partitionStates);
    for (;;) {
      const partitionState = partitionStates[partition];
      if (partitionState) return partitionState;
      partitionStates.push({
        end: 0,
        lastDirtyRead: -1,
        firstAborted: Number.POSITIVE_INFINITY,
        committed: new Map(),
        fetchRange: null,
        resumedGroups: new Set(),
      });
    }
  }
}
