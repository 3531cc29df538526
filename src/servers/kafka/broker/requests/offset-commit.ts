import { limits } from '../../../../common/base/limits.ts';
import type { ErrorCode } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import { mapPartitions } from '../../protocol/by-topic.ts';
import type { MemberIdentity } from '../../protocol/heartbeat.ts';
import type { OffsetCommitRequest } from '../../protocol/offset-commit.ts';
import type { BrokerState } from '../broker-state.ts';
import { findEpochError } from '../consumer-group/commit-check.ts';
import type { Group } from '../group.ts';
import { memoryOfOffset, memoryOfText, overhead } from '../memory.ts';

/** Overwrites offsets, ignoring their old values, the bounds of the logs and ownership (rules C8, C9). */
export function offsetCommit(state: BrokerState, request: Request<'OffsetCommit'>): Reply<'OffsetCommit'> {
  const { coordinator, offsets, emit } = state;
  const { body, clientId, now } = request;
  const { groupId: group, memberId } = body;
  const senderError = findSenderError(state, request);
  const commit = (
    topic: string,
    partition: number,
    offset: number,
    leaderEpoch: number,
    metadata: string,
  ): ErrorCode => {
    if (!state.topics.partition(topic, partition)) return 'UNKNOWN_TOPIC_OR_PARTITION';
    if (senderError) return senderError;
    if (metadata.length > limits.offsetMetadataChars) return 'OFFSET_METADATA_TOO_LARGE';
    const previousCommit = offsets.get(group, topic, partition);
    const addedBytes =
      memoryOfOffset(topic, metadata) - (previousCommit ? memoryOfOffset(topic, previousCommit.metadata) : 0);
    const newGroupBytes = coordinator.group(group) ? 0 : overhead.group + memoryOfText(group);
    if (!state.memory.reserve(addedBytes + newGroupBytes, 'groups')) return 'INVALID_COMMIT_OFFSET_SIZE';
    coordinator.ensureGroup(group, now);
    const sender = coordinator.classicGroup(group)?.members.get(memberId);
    if (sender) sender.lastSeen = Math.max(sender.lastSeen, now);
    const previous = previousCommit?.offset ?? null;
    offsets.pending.supersede(group, { topic, partition });
    offsets.set(group, { topic, partition, offset, leaderEpoch, metadata, committedAt: now });
    emit({ kind: 'offset-committed', clientId, group, topic, partition, previous, offset }, now);
    return null;
  };
  const topics = mapPartitions(body.topics, (topic, partition) => {
    const { partitionIndex, committedOffset, committedLeaderEpoch = -1, committedMetadata } = partition;
    return { errorCode: commit(topic, partitionIndex, committedOffset, committedLeaderEpoch, committedMetadata ?? '') };
  });
  return { topics };
}

/** Earlier versions have no member epoch. */
const memberEpochVersion = 9;

function findSenderError(
  state: BrokerState,
  { body, apiVersion = memberEpochVersion }: Request<'OffsetCommit'>,
): ErrorCode {
  const { generationIdOrMemberEpoch: generationId, memberId, groupInstanceId } = body;
  const sender = { generationId, memberId, groupInstanceId };
  const group = state.coordinator.group(body.groupId);
  if (group?.type !== 'consumer') return findCommitError(group, sender);
  if (group.members.has(memberId) && apiVersion < memberEpochVersion) return 'UNSUPPORTED_VERSION';
  return findEpochError(group, sender, listKnownPartitions(state, body));
}

export function listKnownPartitions(state: BrokerState, { topics }: Pick<OffsetCommitRequest, 'topics'>) {
  return topics
    .flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex }) => ({ topic: name, partition: partitionIndex })),
    )
    .filter(({ topic, partition }) => state.topics.partition(topic, partition));
}

/**
 * Decides whether `sender` may commit to a classic group (rule 1.3), in the order of `OffsetMetadataManager.validateOffsetCommit` and
 * `ClassicGroup.validateOffsetCommit`.
 */
export function findCommitError(group: Group | undefined, sender: MemberIdentity): ErrorCode {
  const isNonMember = sender.generationId < 0;
  if (!group) return isNonMember ? null : 'GROUP_ID_NOT_FOUND';
  if (group.state === 'Dead') return 'COORDINATOR_NOT_AVAILABLE';
  if (isNonMember && group.state === 'Empty') return null;
  const memberError = group.validateGeneration(sender);
  if (memberError) return memberError;
  return group.state === 'CompletingRebalance' ? 'REBALANCE_IN_PROGRESS' : null;
}
