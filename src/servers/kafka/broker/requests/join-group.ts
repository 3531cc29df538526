import type { BrokerErrorName } from '../../errors.ts';
import type { Request, Respond } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import { type Member, noBytes } from '../group.ts';
import { supportsProtocols } from '../group-protocols.ts';
import { memoryOfMember, memoryOfProtocols, memoryOfText, overhead } from '../memory.ts';
import { joinErrorReply } from '../rebalancer.ts';

/** From this version on, a new dynamic member first gets its id and then joins with it (KIP-394). */
const memberIdRequiredVersion = 4;
/** From this version on, the reply can tell a leader to keep the assignment (KIP-814). */
const skipAssignmentVersion = 9;

/** Replies when the join phase ends (`GroupMetadataManager.classicGroupJoin`). */
export function joinGroup(state: BrokerState, request: Request<'JoinGroup'>, respond: Respond<'JoinGroup'>): void {
  const { coordinator, replies } = state;
  const { rebalancer } = coordinator;
  const { body, clientId, now, apiVersion = Number.POSITIVE_INFINITY } = request;
  let error = findJoinError(state, request);
  if (!error && !reserveMemory(state, request)) error = 'GROUP_MAX_SIZE_REACHED';
  if (error) {
    replies.queue(() => respond(joinErrorReply(error, body.memberId), now));
    return;
  }
  const group = coordinator.ensureClassicGroup(body.groupId, now);
  const memberId = body.memberId || coordinator.newMemberId(body.groupInstanceId ?? clientId);
  const isNewDynamicMember = body.memberId === '' && body.groupInstanceId === null;
  if (isNewDynamicMember && apiVersion >= memberIdRequiredVersion) {
    group.pendingMembers.set(memberId, now + body.sessionTimeoutMs);
    respond(joinErrorReply('MEMBER_ID_REQUIRED', memberId), now);
    return;
  }
  const member = newMember(request, memberId, respond);
  const existingMember = group.members.get(memberId);
  const replaced = group.staticMember(body.groupInstanceId);
  group.protocolType = body.protocolType;
  if (existingMember) rebalancer.rejoin(group, existingMember, member, now);
  else if (!replaced) rebalancer.addMember(group, member, now);
  else {
    // Hide the leadership from an older client, or it would compute an assignment that the group ignores.
    if (apiVersion < skipAssignmentVersion) {
      member.awaitingJoin = (reply, repliedAt) =>
        respond(
          reply.skipAssignment ? { ...reply, leader: replaced.memberId, skipAssignment: false, members: [] } : reply,
          repliedAt,
        );
    }
    rebalancer.replace(group, replaced, member, now);
  }
}

function findJoinError({ config, coordinator }: BrokerState, { body }: Request<'JoinGroup'>): BrokerErrorName | null {
  const { groupId, memberId, sessionTimeoutMs: timeout } = body;
  const group = coordinator.classicGroup(groupId);
  if (groupId === '') return 'INVALID_GROUP_ID';
  if (timeout < config['group.min.session.timeout.ms'] || timeout > config['group.max.session.timeout.ms'])
    return 'INVALID_SESSION_TIMEOUT';
  if (!group && coordinator.group(groupId)?.members.size) return 'INCONSISTENT_GROUP_PROTOCOL';
  if (!group && memberId !== '') return 'UNKNOWN_MEMBER_ID';
  if (!supportsProtocols(group, body)) return 'INCONSISTENT_GROUP_PROTOCOL';
  if (memberId === '') return null;
  const isPendingMember = body.groupInstanceId === null && group?.pendingMembers.has(memberId);
  if (isPendingMember) return null;
  return group?.validateMember(body) ?? null;
}

/** Reserves memory for a member. A rejoining member needs only the increase in the size of its protocols. */
function reserveMemory({ coordinator, memory }: BrokerState, { body, clientId }: Request<'JoinGroup'>): boolean {
  const { groupId, memberId, groupInstanceId, protocolType, protocols } = body;
  const group = coordinator.classicGroup(groupId);
  const existingMember = group?.members.get(memberId);
  if (existingMember)
    return memory.reserve(memoryOfProtocols(protocols) - memoryOfProtocols(existingMember.protocols), 'groups');
  const memberIdPrefix = groupInstanceId ?? clientId;
  const memberBytes = memoryOfMember([memberIdPrefix, clientId, groupInstanceId, protocolType], protocols);
  const newGroupBytes = group ? 0 : overhead.group + memoryOfText(groupId);
  return memory.reserve(memberBytes + newGroupBytes, 'groups');
}

function newMember(
  { body, clientId, now }: Request<'JoinGroup'>,
  memberId: string,
  respond: Respond<'JoinGroup'>,
): Member {
  return {
    memberId,
    clientId,
    instanceId: body.groupInstanceId,
    sessionTimeout: body.sessionTimeoutMs,
    rebalanceTimeout: body.rebalanceTimeoutMs < 0 ? body.sessionTimeoutMs : body.rebalanceTimeoutMs,
    protocols: body.protocols,
    assignment: noBytes,
    awaitingJoin: respond,
    awaitingSync: null,
    heartbeats: null,
    lastSeen: now,
  };
}
