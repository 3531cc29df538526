import { limits } from '../../base/limits.js';
import type { Instant } from '../../base/time.js';
import {
  type BrokerConfig,
  type BrokerOverrides,
  brokerSettings,
  type TopicOverrides,
  topicSettings,
} from '../config/broker-config.js';
import { configure } from '../config/settings.js';
import { KafkaRefusal } from '../errors.js';
import type { ClusterEvent, Emit, GroupView } from './cluster-event.js';
import type { MemberIdentity } from './group.js';
import { GroupCoordinator } from './group-coordinator.js';
import { checkOffsetCommit, noMember } from './offset-commit.js';
import { type CommittedOffset, OffsetStore, unusedSince } from './offset-store.js';
import { PartitionLog } from './partition-log.js';

/** A client with a background thread. `Cluster.tick` drives it on the broker's clock. */
export interface BackgroundClient {
  /** When the client next needs a tick; null if it has no timer running. */
  nextInstant(): Instant | null;
  tick(now: Instant): void;
}

export interface CommitOptions {
  readonly metadata?: string;
  /** Absent for an administrator or a consumer with manually assigned partitions. */
  readonly member?: MemberIdentity;
  readonly now?: Instant;
}

/** Which offset ListOffsets asks for (rule L8). */
export type OffsetSpec = 'earliest' | 'latest' | { readonly timestamp: Instant };

/**
 * The simulated broker: topics, groups and committed offsets. It is synchronous, and time passes only in `tick`.
 * Comments cite the rules of docs/kafka-rules.md; class names in parentheses refer to Apache Kafka's source.
 */
export class Cluster {
  readonly config: BrokerConfig;
  readonly coordinator: GroupCoordinator;
  readonly #topics = new Map<string, readonly PartitionLog[]>();
  readonly #offsets = new OffsetStore();
  readonly #clients = new Set<BackgroundClient>();
  readonly #startedAt: Instant;
  #events: ClusterEvent[] = [];
  #now: Instant;
  #lastProducerId = 0;

  /** @throws KafkaRefusal ConfigException */
  constructor(config: BrokerOverrides = {}, now: Instant = 0) {
    this.config = configure(brokerSettings, config);
    this.coordinator = new GroupCoordinator(this.config, this.#emit);
    this.#startedAt = now;
    this.#now = now;
  }

  /** The time of the latest `tick`. */
  get now(): Instant {
    return this.#now;
  }

  /** @throws KafkaRefusal ConfigException */
  createTopic(topic: string, partitions: number, config: TopicOverrides = {}): void {
    const configured = configure(topicSettings, config);
    this.#topics.set(
      topic,
      Array.from({ length: partitions }, (_, partition) => new PartitionLog(topic, partition, configured, this.#now)),
    );
  }

  /** @throws KafkaRefusal UNKNOWN_TOPIC_OR_PARTITION */
  partitions(topic: string): readonly PartitionLog[] {
    const partitions = this.#topics.get(topic);
    if (!partitions) throw new KafkaRefusal('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic ${topic}`);
    return partitions;
  }

  /** @throws KafkaRefusal UNKNOWN_TOPIC_OR_PARTITION */
  partition(topic: string, partition: number): PartitionLog {
    const log = this.partitions(topic)[partition];
    if (!log) throw new KafkaRefusal('UNKNOWN_TOPIC_OR_PARTITION', `${topic} has no partition ${partition}`);
    return log;
  }

  /**
   * CreatePartitions: grows the topic to `total` partitions. Existing records do not move (rule L11).
   * @throws KafkaRefusal INVALID_PARTITIONS unless `total` exceeds the current count.
   */
  addPartitions(topic: string, total: number, now: Instant = this.#now): void {
    const logs = this.partitions(topic);
    if (total <= logs.length) {
      throw new KafkaRefusal(
        'INVALID_PARTITIONS',
        `topic ${topic} currently has ${logs.length} partitions, and can only get more than that, not ${total}`,
      );
    }
    const added = Array.from(
      { length: total - logs.length },
      (_, index) => new PartitionLog(topic, logs.length + index, logs[0]?.config, now),
    );
    this.#topics.set(topic, [...logs, ...added]);
    this.#emit({ kind: 'partitions-added', topic, from: logs.length, to: total }, now);
  }

  /**
   * DeleteRecords: advances the log start to `offset`, or to the high watermark for -1 (rule R6).
   * @returns the new log start, which Kafka's reply calls the low watermark.
   * @throws KafkaRefusal OFFSET_OUT_OF_RANGE above the high watermark or below -1; UNKNOWN_TOPIC_OR_PARTITION
   */
  deleteRecords(topic: string, partition: number, offset: number, now: Instant = this.#now): number {
    const log = this.partition(topic, partition);
    if (offset < -1) throw new KafkaRefusal('OFFSET_OUT_OF_RANGE', `${offset} is no offset; -1 is the high watermark`);
    const from = log.start;
    log.deleteBefore(offset === -1 ? log.highWatermark : offset);
    if (log.start !== from)
      this.#emit({ kind: 'log-start-moved', topic, partition, from, to: log.start, cause: 'delete-records' }, now);
    return log.start;
  }

  /** ListOffsets (rule L8). Returns null if all records are older than the timestamp. */
  listOffset(topic: string, partition: number, spec: OffsetSpec): number | null {
    const log = this.partition(topic, partition);
    if (spec === 'earliest') return log.start;
    return spec === 'latest' ? log.highWatermark : log.offsetForTimestamp(spec.timestamp);
  }

  /** The follower of each partition stops fetching, without leaving the in-sync replicas (rule P3). */
  pauseReplication(topic: string): void {
    for (const log of this.partitions(topic)) log.pauseReplication();
  }

  resumeReplication(topic: string): void {
    for (const log of this.partitions(topic)) log.resumeReplication();
  }

  /** Promotes the follower of each partition to leader. Unreplicated records are lost (rule P3). */
  failOver(topic: string, now: Instant = this.#now): void {
    for (const log of this.partitions(topic)) {
      const from = log.end;
      if (log.failOver() > 0)
        this.#emit({ kind: 'log-truncated', topic, partition: log.partition, from, to: log.end }, now);
    }
  }

  /** The next offset that `group` will read (rule C1); null if nothing is committed. */
  committed(group: string, topic: string, partition: number): number | null {
    return this.committedOffset(group, topic, partition)?.offset ?? null;
  }

  /** Like `committed`, but with the metadata and the commit time. */
  committedOffset(group: string, topic: string, partition: number): CommittedOffset | null {
    return this.#offsets.get(group, topic, partition);
  }

  /**
   * OffsetCommit: overwrites the offset, ignoring its old value, the log's bounds and ownership (rules C8, C9).
   * @returns the previously committed offset, or null.
   * @throws KafkaRefusal UNKNOWN_TOPIC_OR_PARTITION, OFFSET_METADATA_TOO_LARGE or an error of `checkOffsetCommit`.
   */
  commitOffset(
    group: string,
    topic: string,
    partition: number,
    offset: number,
    { metadata = '', member = noMember, now = this.#now }: CommitOptions = {},
  ): number | null {
    this.partition(topic, partition); // Throws if the partition does not exist.
    checkOffsetCommit(this.coordinator.group(group), member);
    if (metadata.length > limits.offsetMetadataChars) {
      throw new KafkaRefusal(
        'OFFSET_METADATA_TOO_LARGE',
        `the metadata of a commit has at most ${limits.offsetMetadataChars} characters`,
      );
    }
    const sender = this.coordinator.ensureGroup(group, now).members.get(member.memberId);
    if (sender) sender.lastSeen = Math.max(sender.lastSeen, now);
    const previous = this.committed(group, topic, partition);
    this.#offsets.set(group, { topic, partition, offset, metadata, committedAt: now });
    return previous;
  }

  /** All groups, in creation order. */
  groups(): readonly GroupView[] {
    return this.coordinator.groups().map((group) => group.view());
  }

  /** InitProducerId: each producer session gets a new id. */
  newProducerId(): number {
    return ++this.#lastProducerId;
  }

  /** Starts ticking the client's background thread. */
  attach(client: BackgroundClient): void {
    this.#clients.add(client);
  }

  detach(client: BackgroundClient): void {
    this.#clients.delete(client);
  }

  /** When the next timer of the broker or a client fires; null if none fires by `limit`. */
  nextInstant(limit: Instant): Instant | null {
    const instants = [
      this.coordinator.nextInstant(),
      this.#nextCheck('log.retention.check.interval.ms', this.#nextDeletion()),
      this.#nextCheck('offsets.retention.check.interval.ms', this.#nextExpiry()),
      ...[...this.#clients].map((client) => client.nextInstant()),
    ].filter((instant) => instant !== null);
    const first = Math.min(...instants);
    return first <= limit ? first : null;
  }

  /** Advances the clock to `now` and fires each timer on the way at its due time. */
  tick(now: Instant): void {
    for (let next = this.nextInstant(now); next !== null; next = this.nextInstant(now)) {
      const at = Math.max(next, this.#now);
      for (const client of [...this.#clients]) client.tick(at);
      this.coordinator.tick(at);
      if (this.#nextCheck('log.retention.check.interval.ms', this.#nextDeletion()) === at) this.#deleteOldSegments(at);
      if (this.#nextCheck('offsets.retention.check.interval.ms', this.#nextExpiry()) === at) this.#expireOffsets(at);
      this.#now = at;
    }
    this.#now = Math.max(this.#now, now);
  }

  /** Returns the events since the last call, in order. */
  takeEvents(): ClusterEvent[] {
    const events = this.#events;
    this.#events = [];
    return events;
  }

  readonly #emit: Emit = (event, at) => {
    this.#events.push({ ...event, at });
  };

  /** The next periodic check at or after `due`. Checks run at multiples of their interval from the broker's start. */
  #nextCheck(
    interval: 'log.retention.check.interval.ms' | 'offsets.retention.check.interval.ms',
    due: Instant | null,
  ): Instant | null {
    if (due === null) return null;
    const milliseconds = this.config[interval];
    const checksDone = Math.floor((this.#now - this.#startedAt) / milliseconds);
    const dueCheck = Math.ceil((due - this.#startedAt) / milliseconds);
    return this.#startedAt + Math.max(checksDone + 1, dueCheck) * milliseconds;
  }

  #nextDeletion(): Instant | null {
    let first: Instant | null = null;
    for (const log of [...this.#topics.values()].flat()) {
      const due = log.nextDeletion();
      if (due !== null && due < (first ?? Number.POSITIVE_INFINITY)) first = due;
    }
    return first;
  }

  #deleteOldSegments(now: Instant): void {
    for (const log of [...this.#topics.values()].flat()) {
      const { topic, partition } = log;
      for (const move of log.deleteOldSegments(now))
        this.#emit({ kind: 'log-start-moved', topic, partition, ...move }, now);
    }
  }

  /** When the next offset expires, or a group without members and offsets can be deleted (rule C14). */
  #nextExpiry(): Instant | null {
    let first: Instant | null = null;
    for (const group of this.coordinator.groups()) {
      const offsets = this.#offsets.of(group.id);
      const instants = offsets.map((offset) => this.#expiryOf(unusedSince(group, offset)));
      if (offsets.length === 0 && group.state === 'Empty') instants.push(Number.NEGATIVE_INFINITY);
      for (const due of instants) if (due !== null && due < (first ?? Number.POSITIVE_INFINITY)) first = due;
    }
    return first;
  }

  #expiryOf(since: Instant | null): Instant | null {
    return since === null ? null : since + this.config['offsets.retention.minutes'] * 60_000;
  }

  #expireOffsets(now: Instant): void {
    for (const group of this.coordinator.groups()) {
      for (const committed of this.#offsets.of(group.id)) {
        const due = this.#expiryOf(unusedSince(group, committed));
        if (due === null || due > now) continue;
        this.#offsets.delete(group.id, committed);
        const { topic, partition, offset } = committed;
        this.#emit({ kind: 'offset-expired', group: group.id, topic, partition, offset }, now);
      }
      if (group.state === 'Empty' && this.#offsets.of(group.id).length === 0) this.coordinator.deleteGroup(group, now);
    }
  }
}
