import { limits } from '../../../../common/base/limits.ts';
import type { TopicPartition } from '../../client/topic-partition.ts';
import type { ErrorCode } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import { mapPartitions } from '../../protocol/by-topic.ts';
import type { MemberIdentity } from '../../protocol/heartbeat.ts';
import type { BrokerState } from '../broker-state.ts';
import { findEpochError } from '../consumer-group/commit-check.ts';
import type { AnyGroup } from '../group-coordinator.ts';
import { memoryOfPendingOffset, memoryOfText, overhead } from '../memory.ts';
import { verifyWithCoordinator } from '../transactions/admission.ts';
import type { PendingOffset } from '../transactions/pending-offsets.ts';
import { listKnownPartitions } from './offset-commit.ts';

/** Adds offsets to a transaction. They take effect only when it commits (rule X6). */
export function txnOffsetCommit(state: BrokerState, request: Request<'TxnOffsetCommit'>): Reply<'TxnOffsetCommit'> {
  const { topics, coordinator } = state;
  const { body, now } = request;
  const { groupId: group } = body;
  const knownPartitions = listKnownPartitions(state, body);
  const senderError =
    knownPartitions.length > 0
      ? (verifyWithCoordinator(state, request, body, { group }) ??
        findGroupError(coordinator.group(group), body, knownPartitions))
      : null;
  return {
    topics: mapPartitions(body.topics, (topic, committed) => {
      const { partitionIndex: partition, committedOffset: offset, committedLeaderEpoch: leaderEpoch = -1 } = committed;
      if (!topics.partition(topic, partition)) return { errorCode: 'UNKNOWN_TOPIC_OR_PARTITION' };
      const metadata = committed.committedMetadata ?? '';
      const pending = { group, topic, partition, offset, leaderEpoch, metadata, committedAt: now };
      return { errorCode: senderError ?? addPendingOffset(state, request, pending) };
    }),
  };
}

function addPendingOffset(
  state: BrokerState,
  { body, clientId, now }: Request<'TxnOffsetCommit'>,
  pending: PendingOffset,
): ErrorCode {
  const { coordinator, offsets, transactions, memory, emit } = state;
  const { group, topic, partition, offset, metadata } = pending;
  const producer = transactions.get(body.transactionalId);
  if (!producer) return 'INVALID_PRODUCER_ID_MAPPING';
  if (metadata.length > limits.offsetMetadataChars) return 'OFFSET_METADATA_TOO_LARGE';
  const newGroupBytes = coordinator.group(group) ? 0 : overhead.group + memoryOfText(group);
  if (!memory.reserve(memoryOfPendingOffset(group, topic, metadata) + newGroupBytes, 'groups'))
    return 'INVALID_COMMIT_OFFSET_SIZE';
  coordinator.ensureGroup(group, now);
  offsets.pending.add(body.transactionalId, pending);
  emit({ kind: 'offset-sent', clientId, group, topic, partition, offset, ...producer.transactionRef }, now);
  return null;
}

/**
 * Unlike a plain commit, a transactional commit is allowed without a member identity and during a rebalance
 * (`validateOffsetCommit`).
 */
function findGroupError(
  group: AnyGroup | undefined,
  sender: MemberIdentity,
  partitions: readonly TopicPartition[],
): ErrorCode {
  const { generationId, memberId, groupInstanceId } = sender;
  const hasNoGeneration = generationId < 0;
  if (!group) return hasNoGeneration ? null : 'GROUP_ID_NOT_FOUND';
  const isAnonymous = memberId === '' && groupInstanceId === null;
  if (hasNoGeneration && (group.state === 'Empty' || isAnonymous)) return null;
  return group.type === 'consumer' ? findEpochError(group, sender, partitions) : group.validateGeneration(sender);
}
