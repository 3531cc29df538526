import type { Reply, Request } from '../../protocol/api.ts';
import type { DescribedConsumerGroup } from '../../protocol/consumer-group.ts';
import { toAssignment } from '../../protocol/consumer-protocol.ts';
import type { BrokerState } from '../broker-state.ts';
import type { ConsumerGroup } from '../consumer-group/consumer-group.ts';

const notFound = {
  errorCode: 'GROUP_ID_NOT_FOUND',
  errorMessage: 'There is no such consumer group.',
  groupState: '',
  groupEpoch: 0,
  assignmentEpoch: 0,
  assignorName: '',
  members: [],
} as const;

/** A classic group is not found, so a client asks for it again with DescribeGroups (rule G12). */
export function consumerGroupDescribe(
  { coordinator }: BrokerState,
  { body }: Request<'ConsumerGroupDescribe'>,
): Reply<'ConsumerGroupDescribe'> {
  const groups = [...new Set(body.groupIds)].map((groupId) => {
    const group = coordinator.group(groupId);
    return group?.type === 'consumer' ? describe(group) : { ...notFound, groupId };
  });
  return { groups };
}

function describe(group: ConsumerGroup): DescribedConsumerGroup {
  return {
    errorCode: null,
    errorMessage: null,
    groupId: group.id,
    groupState: group.state,
    groupEpoch: group.epoch,
    assignmentEpoch: group.assignmentEpoch,
    assignorName: group.assignor,
    members: [...group.members.values()].map((member) => ({
      memberId: member.memberId,
      instanceId: member.instanceId,
      memberEpoch: member.epoch,
      clientId: member.clientId,
      subscribedTopicNames: member.topicNames,
      subscribedTopicRegex: member.pattern?.source ?? '',
      assignment: toAssignment([...member.assigned, ...member.revoking]),
      targetAssignment: toAssignment(member.target),
    })),
  };
}
