import { assertDefined } from '../../../common/base/assert.ts';
import { earliest, type Instant } from '../../../common/base/time.ts';
import type { PartitionOffset } from '../../../common/model/record.ts';
import { requireTopic, TopicMetadata } from '../client/topic-metadata.ts';
import { partitionName, partitionNumbers, type TopicPartition } from '../client/topic-partition.ts';
import { KafkaRejection } from '../errors.ts';
import { specialTimestamps } from '../protocol/list-offsets.ts';
import { AssignedPartition } from './assigned-partition.ts';
import type { ConsumerEvent } from './consumer-event.ts';
import type { Fetcher } from './fetcher.ts';
import type { ParsedReset } from './offset-reset.ts';

/**
 * The partitions that a consumer believes it owns. A revoked partition loses its position and paused state (rule G13).
 */
export class Assignment {
  /** One fetcher per topic, in subscription order. */
  readonly fetchers: ReadonlyMap<string, Fetcher>;
  readonly reset: ParsedReset;
  readonly emit: (event: ConsumerEvent) => void;
  /** The partitions, keyed by name, in topic order. */
  #partitions = new Map<string, AssignedPartition>();
  /** Empty unless the consumer discovers partitions. */
  #metadata: readonly TopicMetadata[] = [];
  /** What `latest` means for the next assignment, by partition name; see `rememberLogEnds`. */
  readonly #logEnds = new Map<string, number>();

  constructor(fetchers: ReadonlyMap<string, Fetcher>, reset: ParsedReset, emit: (event: ConsumerEvent) => void) {
    this.fetchers = fetchers;
    this.reset = reset;
    this.emit = emit;
  }

  get all(): AssignedPartition[] {
    return [...this.#partitions.values()];
  }

  find(partition: TopicPartition): AssignedPartition | undefined {
    return this.#partitions.get(partitionName(partition));
  }

  /** @throws KafkaRejection IllegalStateException */
  require(partition: TopicPartition): AssignedPartition {
    const assigned = this.find(partition);
    if (assigned) return assigned;
    throw new KafkaRejection(
      'IllegalStateException',
      `No current assignment for partition ${partitionName(partition)}`,
    );
  }

  /** Applies the assignment from a rebalance. Retained partitions keep their state. */
  assign(
    partitions: readonly TopicPartition[],
    member: { readonly memberId: string; readonly generation: number; readonly cooperative: boolean },
    now: Instant,
  ): void {
    const added = partitions.filter((partition) => !this.find(partition));
    for (const topic of this.fetchers.keys()) {
      const numbers = { partitions: partitionNumbers(partitions, topic), added: partitionNumbers(added, topic) };
      this.emit({ kind: 'partitions-assigned', topic, ...numbers, ...member });
    }
    this.#replace(partitions, now);
    this.#logEnds.clear();
  }

  /** If the next assignment resets a position to `latest`, it uses the end that the log has now. Returns those ends. */
  rememberLogEnds(): PartitionOffset[] {
    if (this.reset.to !== 'latest') return [];
    const logEnds = [...this.fetchers.values()].flatMap((fetcher) =>
      Array.from({ length: requireTopic(fetcher.link, fetcher.topic) }, (_, partition) => ({
        topic: fetcher.topic,
        partition,
        offset: fetcher.offsetFor(partition, specialTimestamps.latest) ?? 0,
      })),
    );
    for (const logEnd of logEnds) this.#logEnds.set(partitionName(logEnd), logEnd.offset);
    return logEnds;
  }

  /** Revokes all partitions except `retainedPartitions`, and returns whether any were revoked. */
  revoke(
    retainedPartitions: readonly TopicPartition[],
    flags: { readonly lost: boolean; readonly cooperative: boolean },
  ): boolean {
    const keptNames = new Set(retainedPartitions.map(partitionName));
    const revoked = this.all.filter((partition) => !keptNames.has(partitionName(partition)));
    for (const partition of revoked) this.#partitions.delete(partitionName(partition));
    for (const topic of new Set(revoked.map((partition) => partition.topic))) {
      const numbers = { partitions: partitionNumbers(revoked, topic), kept: partitionNumbers(this.all, topic) };
      if (revoked.some((partition) => partition.topic === topic && partition.isPaused))
        this.#reportPaused(topic, 'rebalance');
      this.emit({ kind: 'partitions-revoked', topic, ...numbers, ...flags });
    }
    return revoked.length > 0;
  }

  /** Assigns before the first poll, so that a report can show where the consumer would start. */
  assignProvisionally(partitions: readonly TopicPartition[], now: Instant): void {
    this.#replace(partitions, now);
    this.#discover(now);
    for (const partition of this.all) partition.isProvisional = true;
  }

  /** Extends a manual assignment to each partition that a metadata refresh shows (rule L11). */
  discoverEvery(milliseconds: number): void {
    this.#metadata = [...this.fetchers.values()].map(({ link, topic }) => new TopicMetadata(link, topic, milliseconds));
  }

  paused(topic: string): number[] {
    return partitionNumbers(
      this.all.filter(({ isPaused }) => isPaused),
      topic,
    );
  }

  /** @throws KafkaRejection IllegalStateException at the first partition that is not assigned. */
  setPaused(partitions: readonly TopicPartition[], isPaused: boolean): void {
    const topics = new Set<string>();
    try {
      for (const partition of partitions) {
        this.require(partition).isPaused = isPaused;
        topics.add(partition.topic);
      }
    } finally {
      for (const topic of topics) this.#reportPaused(topic, isPaused ? 'pause' : 'resume');
    }
  }

  /** Replaces provisional positions with real ones, and asks again for pending offsets. */
  poll(now: Instant): void {
    const unstarted = this.all.filter(({ isProvisional, waitsFor }) => isProvisional || waitsFor === 'pending-offset');
    for (const partition of unstarted) partition.isProvisional = false;
    this.#start(unstarted, now);
    this.#discover(now);
  }

  /** When a consumer waiting in poll next discovers a partition or finds a position; null if never. */
  nextInstant(now: Instant): Instant | null {
    const waiting = this.#waitingForOffsets();
    const arePendingOffsetsResolved = waiting.length > 0 && !startingPoints(waiting).includes('pending');
    return earliest([
      arePendingOffsetsResolved ? now : null,
      ...this.all.map((partition) => partition.nextLookup(now)),
      ...this.#metadata.map((metadata) => (metadata.isOutdated() ? metadata.nextRefresh(now) : null)),
    ]);
  }

  /** Accounts for the refreshes and lookups that the consumer made while it waited in poll until `now`. */
  catchUp(now: Instant): void {
    this.#start(this.#waitingForOffsets(), now);
    this.#discover(now);
    for (const partition of this.#partitions.values()) partition.catchUp(now);
  }

  #waitingForOffsets(): AssignedPartition[] {
    return this.all.filter(({ waitsFor }) => waitsFor === 'pending-offset');
  }

  #replace(partitions: readonly TopicPartition[], now: Instant): void {
    const previousPartitions = this.#partitions;
    const create = ({ topic, partition }: TopicPartition) =>
      new AssignedPartition(assertDefined(this.fetchers.get(topic), topic), partition, this.reset, this.emit);
    this.#partitions = new Map(
      partitions.map((partition) => [partitionName(partition), this.find(partition) ?? create(partition)]),
    );
    const unstarted = this.all.filter(
      (partition) => !previousPartitions.has(partitionName(partition)) || partition.waitsFor === 'pending-offset',
    );
    this.#start(unstarted, now);
  }

  /** The client fetches all missing offsets in one request, so one pending offset delays the others (rule X7). */
  #start(partitions: readonly AssignedPartition[], now: Instant): void {
    const points = startingPoints(partitions);
    const isPending = points.includes('pending');
    for (const [index, partition] of partitions.entries()) {
      const point = points[index] ?? null;
      if (isPending || point === 'pending') partition.waitForOffset();
      else partition.start(point, now, this.#logEnds.get(partitionName(partition)));
    }
  }

  /**
   * Assigns newly discovered partitions. Existing partitions keep their positions, as with a second call to Java's
   * `assign`.
   */
  #discover(now: Instant): void {
    for (const metadata of this.#metadata) {
      const { topic } = metadata;
      const hasCountChanged = metadata.refreshIfExpired(now);
      if (!hasCountChanged || metadata.partitions === partitionNumbers(this.all, topic).length) continue;
      const partitions = Array.from({ length: metadata.partitions }, (_, partition) => partition);
      this.emit({ kind: 'partitions-discovered', topic, partitions });
      const numbersOf = (name: string) => (name === topic ? partitions : partitionNumbers(this.all, name));
      const topics = [...this.fetchers.keys()];
      this.#replace(
        topics.flatMap((name) => numbersOf(name).map((partition) => ({ topic: name, partition }))),
        now,
      );
    }
  }

  #reportPaused(topic: string, cause: 'pause' | 'resume' | 'rebalance'): void {
    this.emit({ kind: 'pause-changed', topic, partitions: this.paused(topic), cause });
  }
}

function startingPoints(partitions: readonly AssignedPartition[]) {
  return partitions.map(({ fetcher, partition }) => fetcher.startingPoint(partition));
}
