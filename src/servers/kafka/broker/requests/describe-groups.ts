import type { Reply, Request } from '../../protocol/api.ts';
import type { DescribedGroup } from '../../protocol/describe-groups.ts';
import type { BrokerState } from '../broker-state.ts';
import { type Group, noBytes } from '../group.ts';
import { metadataOf } from '../group-protocols.ts';

/** From this version on, an unknown group is an error and not only `Dead` (KIP-1043). */
const unknownGroupErrorVersion = 6;
const maxQuotedIdLength = 1000;

/** Describes groups and their members (rule G12, `GroupMetadataManager.describeGroups`). */
export function describeGroups(
  { coordinator }: BrokerState,
  { body, apiVersion = Number.POSITIVE_INFINITY }: Request<'DescribeGroups'>,
): Reply<'DescribeGroups'> {
  const groups = [...new Set(body.groups)].map((groupId): DescribedGroup => {
    const group = coordinator.classicGroup(groupId);
    if (group) return describe(group);
    const dead = { groupId, groupState: 'Dead', protocolType: '', protocolData: '', members: [] };
    if (apiVersion < unknownGroupErrorVersion) return { errorCode: null, errorMessage: null, ...dead };
    return {
      errorCode: 'GROUP_ID_NOT_FOUND',
      errorMessage: `Group ${groupId.slice(0, maxQuotedIdLength)} not found.`,
      ...dead,
    };
  });
  return { groups };
}

function describe(group: Group): DescribedGroup {
  const isStable = group.state === 'Stable';
  return {
    errorCode: null,
    errorMessage: null,
    groupId: group.id,
    groupState: group.state,
    protocolType: group.protocolType ?? '',
    protocolData: isStable ? (group.protocolName ?? '') : '',
    members: [...group.members.values()].map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.instanceId,
      clientId: member.clientId,
      memberMetadata: isStable ? metadataOf(group, member) : noBytes,
      memberAssignment: member.assignment,
    })),
  };
}
