import type { ErrorCode } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';

/** Removes members, which starts a rebalance. An administrator may name a static member by its instance id alone. */
export function leaveGroup({ coordinator }: BrokerState, { body, now }: Request<'LeaveGroup'>): Reply<'LeaveGroup'> {
  const { rebalancer } = coordinator;
  const group = coordinator.group(body.groupId);
  if (body.groupId === '') return { errorCode: 'INVALID_GROUP_ID', members: [] };
  const leave = (memberId: string, groupInstanceId: string | null): ErrorCode => {
    if (!group) return 'UNKNOWN_MEMBER_ID';
    if (group.type === 'classic' && group.pendingMembers.has(memberId)) {
      rebalancer.removePending(group, memberId, now);
      return null;
    }
    const error = group.validateMember({ memberId, groupInstanceId });
    if (!error) coordinator.removeMember(group, memberId, 'left', now);
    return error;
  };
  const findStaticMemberId = (instanceId: string | null) => group?.staticMember(instanceId)?.memberId ?? '';
  const members = body.members.map(({ memberId, groupInstanceId }) => ({
    memberId,
    groupInstanceId,
    errorCode: leave(memberId || findStaticMemberId(groupInstanceId), groupInstanceId),
  }));
  return { errorCode: null, members };
}
