import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import { hasNewPartitions } from '../consumer-group/reconciler.ts';
import { findHeartbeatError } from '../group.ts';

/**
 * While a member has a heartbeat schedule, its session never expires. After that, the timeout counts from the last
 * heartbeat (rule G4).
 */
export function impliedHeartbeats(
  { coordinator, topics }: BrokerState,
  { body, now }: Request<'ImpliedHeartbeats'>,
): Reply<'ImpliedHeartbeats'> {
  const group = coordinator.group(body.groupId);
  const member = group?.members.get(body.memberId);
  if (member && body.schedule !== undefined) {
    if (member.heartbeats && body.schedule === null) {
      const { since, interval } = member.heartbeats;
      const elapsedIntervals = Math.floor(Math.max(0, now - since) / interval);
      const lastHeartbeatAt = since + elapsedIntervals * interval;
      member.lastSeen = Math.max(member.lastSeen, lastHeartbeatAt);
    }
    member.heartbeats = body.schedule;
  }
  if (group?.type !== 'consumer') return { errorCode: findHeartbeatError(group, body) };
  const isSettled = group.state === 'Stable' && !hasNewPartitions(group, topics);
  return { errorCode: group.validateMember(body) ?? (isSettled ? null : 'REBALANCE_IN_PROGRESS') };
}
