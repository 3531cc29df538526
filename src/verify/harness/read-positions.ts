// A fetch names no group, and only its client id links it to one. So a record counts as jumped over only if no client
// with that id could still process it.

import type { BrokerEvent } from '../../servers/kafka/broker/broker-event.ts';
import { consumerProtocolType, decodeAssignment } from '../../servers/kafka/protocol/consumer-protocol.ts';
import type { OffsetJump } from '../model/resumption.ts';
import { isInput } from '../model/side-effect.ts';

interface PartitionPosition {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** Consecutive fetches of one partition over one connection. Times are values of `ReadPositions.#now`. */
interface Read {
  readonly connection: object;
  readonly clientId: string;
  readonly start: number;
  readonly startedAt: number;
  readonly lastStopAt: number;
  /** The last side effect that may come from a process that had stopped by then. */
  readonly lastWorkAt: number;
  /** The groups that the client may read for, with their committed offsets at the start. */
  readonly groups: ReadonlyMap<string, number | null>;
  /** The last offset of each reply. */
  readonly deliveries: { readonly offset: number; readonly at: number }[];
}

interface PartitionLog {
  readonly topic: string;
  readonly partition: number;
  logStart: number;
  /** The records that a consumer can still read. `transaction` is set until their transaction commits. */
  records: { readonly offset: number; transaction: number | undefined }[];
  reads: Read[];
  readonly committed: Map<string, number>;
  /** For each group, the client that is assigned the partition or, if the group has no members, that commits for it. */
  readonly owners: Map<string, string>;
}

/** Bounds the search. Beyond it, a delivery could go unrecorded, so the partition is not checked. */
const maxReads = 500;

const nextOffset = ({ start, deliveries }: Read): number => Math.max(start, (deliveries.at(-1)?.offset ?? -1) + 1);

/** Tracks where the consumers read, to find a group that resumed past a record without having committed it. */
export class ReadPositions {
  readonly #logs = new Map<string, PartitionLog>();
  readonly #groupsWithMembers = new Set<string>();
  readonly #closeTimes = new WeakMap<object, number>();
  /** A counter that orders the events. */
  #now = 0;
  #lastStopAt = 0;
  #lastWorkAt = 0;
  #hasReadSinceStop = false;
  #lastWorkBeforeRestartAt = 0;

  apply(event: BrokerEvent): void {
    switch (event.kind) {
      case 'batch-appended': {
        const { batch, transaction } = event;
        for (const { offsetDelta } of batch.records)
          this.#logOf(event).records.push({ offset: batch.baseOffset + offsetDelta, transaction });
        if (!isInput(event)) this.onWork();
        break;
      }
      case 'transaction-ended':
        for (const record of [...this.#logs.values()].flatMap(({ records }) => records))
          if (event.outcome === 'commit' && record.transaction === event.transaction) record.transaction = undefined;
        break;
      case 'log-start-moved':
        this.#logOf(event).logStart = event.to;
        break;
      case 'log-compacted':
      case 'log-truncated':
        this.#logOf(event).records = [];
        break;
      case 'topic-deleted':
        for (const [key, { topic }] of this.#logs) if (topic === event.topic) this.#logs.delete(key);
        break;
      case 'offset-committed':
        if (!isInput(event)) this.#onCommit(event);
        break;
      case 'group-changed':
        this.#groupsWithMembers.add(event.group);
        for (const { owners } of this.#logs.values()) owners.delete(event.group);
        // With the consumer group protocol, members go on reading during a rebalance.
        if ((event.state !== 'Stable' && !event.groupType) || event.protocolType !== consumerProtocolType) break;
        for (const { clientId, assignment } of event.members)
          for (const [topic, partitions] of decodeAssignment(assignment))
            for (const partition of partitions) this.#logOf({ topic, partition }).owners.set(event.group, clientId);
        break;
    }
  }

  /** Some clients seek by committing. So a commit between a restart and the first fetch acknowledges no record. */
  #onCommit(commit: Extract<BrokerEvent, { kind: 'offset-committed' }>): void {
    const { group, clientId, offset } = commit;
    const { reads, owners, committed } = this.#logOf(commit);
    if (!this.#groupsWithMembers.has(group)) owners.set(group, clientId);
    const ownReads = reads.filter((read) => read.groups.has(group) || read.clientId === clientId);
    const isCurrent = ({ connection, startedAt }: Read) =>
      startedAt > this.#lastStopAt || !this.#closeTimes.has(connection);
    if (offset >= 0 && (ownReads.length === 0 || ownReads.some(isCurrent))) committed.set(group, offset);
  }

  onFetch(connection: object, clientId: string, position: PartitionPosition): void {
    const { reads, owners, committed } = this.#logOf(position);
    const { offset } = position;
    const latest = reads.findLast((read) => read.connection === connection);
    const continues = latest && latest.start <= offset && offset <= nextOffset(latest);
    if (continues || reads.length >= maxReads) return;
    // A stopped process's last commit can arrive late, but not after a restarted consumer has begun to read.
    if (!this.#hasReadSinceStop) this.#lastWorkBeforeRestartAt = this.#lastWorkAt;
    this.#hasReadSinceStop = true;
    const groups = [...owners].flatMap(([group, owner]) => (owner === clientId ? group : []));
    reads.push({
      connection,
      clientId,
      start: offset,
      startedAt: ++this.#now,
      lastStopAt: this.#lastStopAt,
      lastWorkAt: this.#lastWorkBeforeRestartAt,
      groups: new Map(groups.map((group) => [group, committed.get(group) ?? null])),
      deliveries: [],
    });
  }

  /** Records the last record in the reply to a fetch. A connection handles one request at a time. */
  onDelivery(connection: object, lastRecord: PartitionPosition): void {
    const { offset } = lastRecord;
    const read = this.#logOf(lastRecord).reads.findLast((candidate) => candidate.connection === connection);
    if (read && offset >= nextOffset(read)) read.deliveries.push({ offset, at: ++this.#now });
  }

  onClose(connection: object): void {
    this.#closeTimes.set(connection, ++this.#now);
  }

  /** Call this after a process of the service has ended, and before its successor connects. */
  onStop(): void {
    this.#lastStopAt = ++this.#now;
    this.#hasReadSinceStop = false;
  }

  /** Call this for each database commit and external call, because it may be the work of a delivered record. */
  onWork(): void {
    this.#lastWorkAt = ++this.#now;
  }

  /** Mirrors a broker reset, like `KafkaView.reset`. */
  reset(shouldKeepOffsets: (group: string, topic: string) => boolean): void {
    for (const log of this.#logs.values()) {
      log.records = [];
      log.reads = log.reads.filter(({ connection }) => !this.#closeTimes.has(connection));
      for (const group of log.committed.keys()) if (!shouldKeepOffsets(group, log.topic)) log.committed.delete(group);
    }
  }

  findJumps(): OffsetJump[] {
    return [...this.#logs.values()]
      .filter(({ reads }) => reads.length < maxReads)
      .flatMap((log) =>
        log.reads.flatMap((read) => [...read.groups.keys()].flatMap((group) => this.#findJump(log, read, group) ?? [])),
      );
  }

  #findJump(log: PartitionLog, read: Read, group: string): OffsetJump | null {
    const { topic, partition, logStart } = log;
    const committed = read.groups.get(group) ?? null;
    const isOwn = ({ groups }: Read) => groups.has(group);
    // A group without members is known only from its first commit on.
    const isEarlierOwn = (other: Read) =>
      isOwn(other) || (!this.#groupsWithMembers.has(group) && other.clientId === read.clientId);
    const firstStart = log.reads.find(isEarlierOwn)?.start ?? read.start;
    const clientIds = log.reads.filter(isOwn).map(({ clientId }) => clientId);
    const reads = log.reads.filter(({ clientId }) => clientIds.includes(clientId));
    const currentReads = reads.filter(({ connection }) => !this.#hasDied(connection, reads, read));
    const concurrentReads = currentReads.filter(({ lastStopAt }) => lastStopAt <= read.lastStopAt);
    // Unless each group with this client id has a connection, the read may belong to another one.
    if (new Set(concurrentReads.map(({ connection }) => connection)).size < read.groups.size) return null;
    const deliveryTimes = (offset: number, among: readonly Read[]) =>
      among.flatMap(({ start, deliveries }) =>
        start <= offset ? (deliveries.find((delivery) => delivery.offset >= offset)?.at ?? []) : [],
      );
    const lowest = Math.max(firstStart, logStart, committed ?? 0);
    const jumped = log.records
      .filter(({ offset, transaction }) => transaction === undefined && lowest <= offset && offset < read.start)
      .filter(({ offset }) => deliveryTimes(offset, currentReads).length === 0)
      .map(({ offset }) => {
        const deliveredAt = Math.min(...deliveryTimes(offset, reads));
        return { offset, isDelivered: Number.isFinite(deliveredAt), mayBeProcessed: deliveredAt < read.lastWorkAt };
      });
    const record =
      jumped.find(({ isDelivered }) => !isDelivered) ??
      jumped.find(({ mayBeProcessed }) => !mayBeProcessed) ??
      jumped[0];
    if (!record) return null;
    return {
      group,
      topic,
      partition,
      ...record,
      resumedAt: read.start,
      committed: committed !== null && committed >= logStart ? committed : null,
      commitsOffsets: log.committed.has(group),
    };
  }

  /** Whether the connection was closed, and a process stopped while it was open or later, before `resumption` started. */
  #hasDied(connection: object, reads: readonly Read[], resumption: Read): boolean {
    const closedAt = this.#closeTimes.get(connection) ?? Number.POSITIVE_INFINITY;
    const openedAt = reads.find((read) => read.connection === connection)?.startedAt ?? 0;
    return closedAt < resumption.startedAt && openedAt < resumption.lastStopAt;
  }

  #logOf({ topic, partition }: Omit<PartitionPosition, 'offset'>): PartitionLog {
    const key = `${topic} ${partition}`;
    const log: PartitionLog = this.#logs.get(key) ?? {
      topic,
      partition,
      logStart: 0,
      records: [],
      reads: [],
      committed: new Map(),
      owners: new Map(),
    };
    this.#logs.set(key, log);
    return log;
  }
}
