import type { RecordBatch } from '../protocol/record-batch.ts';
import { bytesToHex, bytesToText } from '../protocol/record-text.ts';
import type { BrokerState } from './broker-state.ts';
import type { ConsumerGroup } from './consumer-group/consumer-group.ts';
import type { Group } from './group.ts';
import type { PartitionLog } from './partition-log.ts';
import type { ReplicaSet } from './replicas/replica-set.ts';
import type { TransactionMetadata } from './transactions/transaction-metadata.ts';

/** Optional parts of the fingerprint that matter only in some runs. Including one makes more states distinct. */
export interface FingerprintScope {
  /** The timestamps of records, and the segments that they fill. */
  readonly timestamps: boolean;
  /** The timers of groups, members, transactions and stalled followers. */
  readonly timers: boolean;
  /** The commit times from which offsets expire. */
  readonly commitTimes: boolean;
  /** The client ids of the producers that may send a batch again, or out of order. */
  readonly retryingProducers: readonly string[];
}

/**
 * Returns the broker's state as plain data. Excludes delayed Fetch and Produce requests, and producer ids, whose values
 * are arbitrary. The result is only compared, never read back, so its parts are unnamed arrays, and a part that is out
 * of scope is `false`.
 */
export function fingerprintBroker(state: BrokerState, scope: FingerprintScope): unknown {
  const { topics, coordinator, offsets, outages } = state;
  const groups = coordinator.groups().map((group) => {
    // If a classic group ever had members, its offset retention starts when it becomes empty, not at commit time.
    const expiresFromCommitTime = scope.commitTimes && (group.type === 'consumer' || group.protocolType === null);
    const committed = offsets
      .forGroup(group.id)
      .map(({ topic, partition, offset, metadata, committedAt }) => [
        `${topic}-${partition}`,
        [offset, metadata, expiresFromCommitTime && committedAt],
      ]);
    const members =
      group.type === 'consumer'
        ? fingerprintConsumerGroup(group, scope)
        : group.protocolType !== null && fingerprintMembers(group, scope);
    return [group.id, [Object.fromEntries(committed), members]];
  });
  const logs = topics.logs().map((log) => fingerprintLog(log, scope));
  const transactions = state.transactions
    .all()
    .map((metadata) => [metadata.transactionalId, fingerprintTransaction(metadata, state, scope)]);
  return [
    logs,
    Object.fromEntries(groups),
    coordinator.memberCount,
    outages.fingerprint(),
    Object.fromEntries(transactions),
    scope.commitTimes && Object.fromEntries(offsets.keepers),
  ];
}

function fingerprintTransaction(
  producer: TransactionMetadata,
  { offsets }: BrokerState,
  { timers }: FingerprintScope,
): unknown {
  const { transactionalId, clientId, state, epoch, lastEpoch, timeoutMs, startedAt, updatedAt } = producer;
  const logs = [...producer.logs].map(([{ topic, partition }, marker]) => [`${topic}-${partition}`, marker]);
  return [
    [clientId, state, epoch, lastEpoch, timeoutMs, Object.fromEntries(logs), [...producer.groups].sort()],
    Object.fromEntries(
      [...producer.firstAttempts].map(([{ topic, partition }, firstTry]) => [`${topic}-${partition}`, firstTry]),
    ),
    offsets.pending.fingerprint(transactionalId),
    timers && [startedAt, updatedAt],
  ];
}

function fingerprintLog(log: PartitionLog, scope: FingerprintScope): unknown {
  const { retryingProducers } = scope;
  const isCompacted = log.config['cleanup.policy'] !== 'delete';
  const includesTimestamps = scope.timestamps || isCompacted;
  const batches = log.batches();
  return [
    [log.start, log.end, log.followerEnd],
    batches.map(serializeBatch),
    includesTimestamps && batches.map(({ records }) => records.map(({ timestamp }) => timestamp).join()),
    includesTimestamps &&
      log.segments().map((segment) => [segment.base, segment.bytes, segment.firstTimestamp, segment.largestTimestamp]),
    retryingProducers.map((clientId) => log.producers.fingerprint(clientId)),
    isCompacted && [log.cleanedUntil, batches.map(({ deleteHorizon }) => deleteHorizon ?? null)],
    log.transactions.isUsed && [
      log.firstUnstableOffset,
      log.between(log.start).map(({ transaction }) => transaction?.transactionalId ?? null),
      log.transactions.fingerprint(),
    ],
    log.replicas && fingerprintReplicas(log.replicas, scope),
  ];
}

function fingerprintReplicas(replicas: ReplicaSet, { timers }: FingerprintScope): unknown {
  const stateOutsideView = replicas.all.map(({ divergedBatches, caughtUpAt }) => [
    divergedBatches.map(({ batch }) => serializeBatch(batch)),
    timers && caughtUpAt,
  ]);
  return [replicas.view(), stateOutsideView];
}

/** Cached because stored batches are immutable, and `explore` fingerprints them after every move. */
const serializedBatches = new WeakMap<RecordBatch, string>();

function serializeBatch(batch: RecordBatch): string {
  const cached = serializedBatches.get(batch);
  if (cached !== undefined) return cached;
  const toText = (bytes: Uint8Array | null) => bytes && bytesToText(bytes);
  const records = batch.records.map(({ offsetDelta, key, value, headers }) => [
    [offsetDelta, toText(key), toText(value)],
    headers.map((header) => [header.key, toText(header.value)]),
  ]);
  const content = JSON.stringify([batch.baseOffset, batch.lastOffsetDelta, batch.marker?.outcome ?? records]);
  serializedBatches.set(batch, content);
  return content;
}

function fingerprintMembers(group: Group, { timers }: FingerprintScope): unknown {
  const members = [...group.members.values()].map((member) => [
    [member.memberId, member.clientId, member.instanceId, member.sessionTimeout, member.rebalanceTimeout],
    [member.protocols.map(({ name, metadata }) => [name, bytesToHex(metadata)]), bytesToHex(member.assignment)],
    [member.awaitingJoin !== null, member.awaitingSync !== null, group.pendingSync.has(member.memberId)],
    timers && [member.lastSeen, member.heartbeats],
  ]);
  const { state, previousState, generation, protocolType, protocolName, leader, pendingMembers } = group;
  const isFirstRebalance = state === 'PreparingRebalance' && previousState === 'Empty';
  return [
    [state, isFirstRebalance, generation, protocolType, protocolName, leader, [...pendingMembers.keys()]],
    members,
    timers && [
      group.stateSince,
      group.joinPhase,
      group.syncDeadline,
      group.newMemberAdded,
      [...pendingMembers.values()],
    ],
  ];
}

function fingerprintConsumerGroup(group: ConsumerGroup, { timers }: FingerprintScope): unknown {
  const members = [...group.members.values()].map((member) => [
    [member.memberId, member.clientId, member.instanceId, member.rebalanceTimeout, member.epoch, member.previousEpoch],
    [member.topics, member.assignor, member.target, member.assigned, member.revoking],
    timers && [member.lastSeen, member.heartbeats, member.revocationDeadline],
  ]);
  return [group.epoch, group.assignmentEpoch, [...group.partitionCounts], members, timers && group.assignedAt];
}
