import { type BrokerErrorName, KafkaRefusal } from '../errors.js';
import type { Group, MemberIdentity } from './group.js';

/** The identity of an administrator or a consumer with manually assigned partitions. */
export const noMember: MemberIdentity = { memberId: '', generation: -1, instanceId: null };

/**
 * Decides whether `member` may commit (rule 1.3), in the order of `OffsetMetadataManager.validateOffsetCommit` and
 * `ClassicGroup.validateOffsetCommit`. Partition ownership is not checked (rule C9).
 * @throws KafkaRefusal GROUP_ID_NOT_FOUND, COORDINATOR_NOT_AVAILABLE, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID,
 * ILLEGAL_GENERATION, REBALANCE_IN_PROGRESS
 */
export function checkOffsetCommit(group: Group | undefined, member: MemberIdentity): void {
  const { memberId, generation, instanceId } = member;
  if (!group) {
    if (generation < 0) return;
    throw brokerError('GROUP_ID_NOT_FOUND', 'the coordinator does not know the group');
  }
  if (group.state === 'Dead') throw brokerError('COORDINATOR_NOT_AVAILABLE', `group ${group.id} is Dead`);
  if (generation < 0 && group.state === 'Empty') return;
  if (generation < 0 && memberId === '' && instanceId === null)
    throw brokerError('UNKNOWN_MEMBER_ID', `group ${group.id} has members, so a non-member cannot commit for it`);
  const error = group.validateMember(member);
  if (error === 'FENCED_INSTANCE_ID')
    throw brokerError(error, `another member has taken the place of ${instanceId} in group ${group.id}`);
  if (error) throw brokerError(error, `${memberId} is not a member of group ${group.id}`);
  if (generation !== group.generation) {
    throw brokerError(
      'ILLEGAL_GENERATION',
      `group ${group.id} is in generation ${group.generation}, and ${memberId} in ${generation}`,
    );
  }
  if (group.state === 'CompletingRebalance')
    throw brokerError('REBALANCE_IN_PROGRESS', `group ${group.id} waits for its assignment`);
}

function brokerError(code: BrokerErrorName, message: string): KafkaRefusal {
  return new KafkaRefusal(code, message);
}
