import type { ErrorCode } from '../../errors.ts';
import type { Request, Respond } from '../../protocol/api.ts';
import type { SyncGroupRequest } from '../../protocol/sync-group.ts';
import type { BrokerState } from '../broker-state.ts';
import { findHeartbeatError, type Group, noBytes } from '../group.ts';
import { syncErrorReply } from '../rebalancer.ts';

/** The leader's request carries the assignments, and the followers' requests wait for it. */
export function syncGroup(
  state: BrokerState,
  { body, now }: Request<'SyncGroup'>,
  respond: Respond<'SyncGroup'>,
): void {
  const { rebalancer } = state.coordinator;
  const group = state.coordinator.classicGroup(body.groupId);
  const member = group?.members.get(body.memberId);
  let error = findSyncError(group, body);
  if (!error && !reserveMemory(state, body)) error = 'UNKNOWN_SERVER_ERROR';
  if (!group || !member || error) {
    state.replies.queue(() => respond(syncErrorReply(error ?? 'UNKNOWN_MEMBER_ID'), now));
    return;
  }
  member.lastSeen = now;
  member.awaitingSync = respond;
  group.pendingSync.delete(member.memberId);
  if (group.pendingSync.size === 0) group.syncDeadline = null;
  if (group.state === 'CompletingRebalance' && group.leader === member.memberId) {
    const assignments = new Map(body.assignments.map(({ memberId, assignment }) => [memberId, assignment]));
    for (const groupMember of group.members.values())
      groupMember.assignment = assignments.get(groupMember.memberId) ?? noBytes;
    rebalancer.transitionTo(group, 'Stable', now);
  }
  if (group.state !== 'Stable') return;
  const { protocolType, protocolName } = group;
  for (const groupMember of group.members.values())
    rebalancer.replyToSync(
      groupMember,
      { errorCode: null, protocolType, protocolName, assignment: groupMember.assignment },
      now,
    );
}

/** Reserves memory for the assignments. If it cannot store them, Kafka also returns UNKNOWN_SERVER_ERROR. */
function reserveMemory({ memory }: BrokerState, { assignments }: SyncGroupRequest): boolean {
  const bytes = assignments.reduce((sum, { assignment }) => sum + assignment.length, 0);
  return memory.reserve(bytes, 'groups');
}

function findSyncError(group: Group | undefined, request: SyncGroupRequest): ErrorCode {
  const error = findHeartbeatError(group, request);
  if (!group || (error && error !== 'REBALANCE_IN_PROGRESS')) return error;
  const { protocolType, protocolName } = group;
  const matchesType = (request.protocolType ?? protocolType) === protocolType;
  const matchesName = (request.protocolName ?? protocolName) === protocolName;
  return matchesType && matchesName ? error : 'INCONSISTENT_GROUP_PROTOCOL';
}
