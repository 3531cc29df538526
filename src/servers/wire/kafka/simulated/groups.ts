// Converters for group membership and group administration requests.

import { errorNumber } from '../codec/error-codes.ts';
import { type Converter, copyBytes, withErrorNumber } from './exchange.ts';
import { authorizedOperations } from './nodes.ts';

/** Before this version, LeaveGroup has a single member, whose error is returned at the top level. */
const batchedLeaveVersion = 3;

export const joinGroup: Converter<'JoinGroup'> = async (body, { callBroker, reportRejection }) => {
  const protocols = body.protocols.map(({ name, metadata }) => ({ name, metadata: copyBytes(metadata) }));
  const reply = await callBroker('JoinGroup', { ...body, protocols });
  if (reply.errorCode === 'INCONSISTENT_GROUP_PROTOCOL') {
    const { groups } = await callBroker('ConsumerGroupDescribe', { groupIds: [body.groupId] });
    if (groups[0]?.members.length)
      reportRejection({ reason: 'mixed-protocols', group: body.groupId, protocol: 'consumer' });
  }
  return withErrorNumber(reply);
};

export const syncGroup: Converter<'SyncGroup'> = async (body, { callBroker }) => {
  const assignments = body.assignments.map(({ memberId, assignment }) => ({
    memberId,
    assignment: copyBytes(assignment),
  }));
  return withErrorNumber(await callBroker('SyncGroup', { ...body, assignments }));
};

export const leaveGroup: Converter<'LeaveGroup'> = async ({ groupId, memberId, members }, { callBroker, version }) => {
  if (version >= batchedLeaveVersion) {
    const reply = await callBroker('LeaveGroup', { groupId, members });
    return { ...withErrorNumber(reply), members: reply.members.map(withErrorNumber) };
  }
  const reply = await callBroker('LeaveGroup', { groupId, members: [{ memberId, groupInstanceId: null }] });
  const memberError = reply.members[0]?.errorCode ?? null;
  return { errorCode: errorNumber(reply.errorCode ?? memberError) };
};

export const describeGroups: Converter<'DescribeGroups'> = async (body, { callBroker, host }) => ({
  groups: (await callBroker('DescribeGroups', body)).groups.map((group) => ({
    ...withErrorNumber(group),
    members: group.members.map((member) => ({ ...member, clientHost: `/${host.address.host}` })),
    authorizedOperations: authorizedOperations('group', body.includeAuthorizedOperations && !group.errorCode),
  })),
});

export const deleteGroups: Converter<'DeleteGroups'> = async (body, { callBroker }) => ({
  results: (await callBroker('DeleteGroups', body)).results.map((result) => ({
    ...withErrorNumber(result),
    errorMessage: null,
  })),
});
